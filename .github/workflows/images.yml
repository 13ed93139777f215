# Confluent's own images on kind. All other tests run images that are built from Apache Kafka.
name: images
on:
  schedule: [{ cron: "29 3 * * 2,5" }]
  workflow_dispatch:
permissions: { contents: read }
concurrency: { group: images }
env: { CARGO_INCREMENTAL: "0" }

jobs:
  kind:
    strategy:
      fail-fast: false
      # 7.9, the default version, that of `cpgen init`, and the newest line in src/model/part/lines.rs.
      matrix: { version: [7.9.11, 8.3.0, 8.3.2, 8.4.1] }
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env: { VERSION: "${{ matrix.version }}" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Make room for a copy of the images on each node
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - id: builds
        uses: ./.github/actions/builds
        with: { do: restore, name: images }
      - run: cargo test --locked --test proof --no-run
      # Each release of kind pins its node image by digest. This one has Kubernetes 1.37.
      - run: GOBIN=$RUNNER_TEMP go install sigs.k8s.io/kind@v0.33.0
      - if: steps.builds.outputs.is-current != 'true' && strategy.job-index == 0
        uses: ./.github/actions/builds
        with: { do: save, name: images }
      - name: Start kind
        run: |
          "$RUNNER_TEMP/kind" create cluster --wait 5m --config - <<END
          apiVersion: kind.x-k8s.io/v1alpha4
          kind: Cluster
          nodes:
            - { role: control-plane }
            - { role: worker, labels: { topology.kubernetes.io/zone: a } }
            - { role: worker, labels: { topology.kubernetes.io/zone: b } }
            - { role: worker, labels: { topology.kubernetes.io/zone: c } }
          END
          kubectl apply -f - <<END
          apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: fast }
          provisioner: rancher.io/local-path
          volumeBindingMode: WaitForFirstConsumer
          END
      - run: .ci/images "$VERSION"
