# Proposes newer versions of actions, which are pinned to commits, of crates, and of Maven's artifacts.
version: 2
updates:
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
  - package-ecosystem: cargo
    directory: /
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    groups:
      compatible: { update-types: [minor, patch] }
  # After a change of pom.xml, run java/build.
  - package-ecosystem: maven
    directory: /java
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    groups:
      compatible: { update-types: [minor, patch] }
    # Kafka's images provide it, and the jars must run in the oldest.
    ignore: [{ dependency-name: "com.fasterxml.jackson.core:*" }]
