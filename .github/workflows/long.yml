# The long run, with one job for each of its parts.
name: long
on:
  schedule: [{ cron: "17 2 * * 1,4" }]
  workflow_dispatch:
permissions: { contents: read }
concurrency: { group: long }

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs: { names: "${{ steps.list.outputs.names }}" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - id: list
        run: echo "names=$(grep -o '^[a-z0-9-]*' proof/long/parts.txt | jq -cRn '[inputs]')" >>"$GITHUB_OUTPUT"

  part:
    needs: parts
    strategy:
      fail-fast: false
      matrix: { name: "${{ fromJSON(needs.parts.outputs.names) }}" }
    runs-on: ubuntu-24.04
    # A part first builds cpgen and Kubernetes.
    timeout-minutes: 120
    env: { PART: "${{ matrix.name }}", CPGEN_REAL_LOGS: "1" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        # The part `semver` builds the earlier releases.
        with: { persist-credentials: false, fetch-depth: 0 }
      - name: Install micromamba
        run: |
          conda create --yes --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
      # The tests start a Kubernetes cluster, which needs root.
      - run: sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" .ci/long "$PART"
