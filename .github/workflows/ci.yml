name: ci
on:
  push: { branches: [main] }
  pull_request:
permissions: { contents: read }
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
env: { CARGO_INCREMENTAL: "0" }

# Pull requests use the caches of main, and save none.
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Install micromamba
        run: |
          conda create --yes --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
      - id: builds
        uses: ./.github/actions/builds
        with: { do: restore, name: gate }
      # The tests start a Kubernetes cluster, which needs root.
      - run: sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" .ci/run
      - if: steps.builds.outputs.is-current != 'true' && github.event_name == 'push'
        uses: ./.github/actions/builds
        with: { do: save, name: gate }

  # The gate runs on Linux only, but releases are for these systems too.
  builds:
    strategy:
      matrix: { runner: [macos-latest, windows-latest] }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - id: builds
        uses: ./.github/actions/builds
        with: { do: restore, name: "${{ matrix.runner }}" }
      - run: cargo build --locked
      - run: .ci/release/compare target/debug/cpgen
        shell: bash
      - if: steps.builds.outputs.is-current != 'true' && github.event_name == 'push'
        uses: ./.github/actions/builds
        with: { do: save, name: "${{ matrix.runner }}" }

  # The packages as cargo verifies them, with the oldest Rust that Cargo.toml names.
  # It has no cache, in which cargo would take an older package of the same version for this one.
  oldest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install --profile minimal "$version"
          cargo "+$version" package --locked --workspace --exclude 'cpgen-test*'
