# Known vulnerabilities and yanked crates. A new one is not the fault of a commit, so the gate leaves them out.
name: advisories
on:
  schedule: [{ cron: "43 4 * * *" }]
  pull_request: { paths: [Cargo.lock, deny.toml] }
  workflow_dispatch:
permissions: { contents: read }

jobs:
  crates:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Install micromamba
        run: |
          conda create --yes --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
      - run: .ci/tool cargo-deny --locked check advisories
