# The gate with all cluster cases, on both versions of Kubernetes: migration, takeover, TLS, upgrades.
name: long
on:
  schedule: [{ cron: "17 2 * * 1,4" }]
  workflow_dispatch:
permissions: { contents: read }
concurrency: { group: long }

jobs:
  all-cases:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    env: { CPGEN_REAL: all, CPGEN_REAL_LOGS: "1" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Install micromamba
        run: |
          conda create --yes --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
      # The tests start a Kubernetes cluster, which needs root.
      - run: sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" .ci/run
