# Copy this to .github/workflows/ and replace OWNER. It writes one comment into each pull request, and updates it in place.
name: cpgen
on:
  pull_request: { paths: ["kafka/**"] }
permissions:
  contents: read
  pull-requests: write

jobs:
  manifests:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 2, persist-credentials: false } # The second commit is the base branch.
      - uses: OWNER/cpgen@v0.6.0
        with:
          render: -f kafka/values.yaml
          kube-version: 1.36..latest
          fail-on: unstaged
