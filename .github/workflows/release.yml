# Publishes a release for a tag such as v0.1.0. The version in Cargo.toml and a section in CHANGELOG.md must exist.
# It uses no cache, so that no other run can influence what it publishes.
name: release
on:
  push: { tags: ["v*"] }
permissions: { contents: read }

jobs:
  build:
    strategy:
      matrix:
        include:
          - { platform: linux-amd64, runner: ubuntu-24.04, target: x86_64-unknown-linux-gnu }
          - { platform: linux-arm64, runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-gnu }
          - { platform: darwin-amd64, runner: macos-15-intel, target: x86_64-apple-darwin }
          - { platform: darwin-arm64, runner: macos-latest, target: aarch64-apple-darwin }
          - { platform: windows-amd64, runner: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults: { run: { shell: bash } }
    env: { TARGET: "${{ matrix.target }}" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - run: .ci/release/notes "$GITHUB_REF_NAME"
      - run: cargo build --bin cpgen --profile dist --locked --config .cargo/static.toml --target "$TARGET"
      - run: .ci/release/compare target/"$TARGET"/dist/cpgen
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.platform }}
          path: |
            target/${{ matrix.target }}/dist/cpgen
            target/${{ matrix.target }}/dist/cpgen.exe

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write # the release
      packages: write # the images
      id-token: write # the signature of the provenance
      attestations: write
    env:
      REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: { path: binaries }
      - run: .ci/release/licenses >"$RUNNER_TEMP/licenses"
      - run: .ci/release/pack binaries "$RUNNER_TEMP/licenses" "$REPOSITORY" dist
      - name: Write the bill of materials
        run: |
          cargo install --locked cargo-cyclonedx@0.5.10
          cargo cyclonedx --format json --target all
          mv cpgen.cdx.json dist/

      - name: Publish the images
        id: images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          # Debian's packages for arm64 are installed under emulation.
          sudo apt-get update
          sudo apt-get install --yes qemu-user-static
          docker buildx create --use
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          echo "name=$image" >>"$GITHUB_OUTPUT"
          version=${GITHUB_REF_NAME#v}
          # publish OUTPUT TARGET FLAG...
          publish() {
            docker buildx build . --file .ci/release/Containerfile --target "${@:2}" \
              --platform linux/amd64,linux/arm64 --label "org.opencontainers.image.source=$REPOSITORY" \
              --metadata-file "$1.json" --push
            echo "$1=$(jq -r '."containerimage.digest"' "$1.json")" >>"$GITHUB_OUTPUT"
          }
          publish binary binary --tag="$image":{"$version",latest}
          publish shell shell --tag="$image":{"$version"-,}shell
          publish runner-old runner --build-arg KUBECTL=v1.31.0 --tag="$image:$version"-runner-1.{30..32}
          publish runner-middle runner --build-arg KUBECTL=v1.34.0 --tag="$image:$version"-runner-1.{33..34}
          publish runner runner --build-arg KUBECTL=v1.36.0 --tag="$image:$version"-runner-1.{35..37} \
            --tag="$image":{"$version"-,}runner

      - name: Sign where the archives come from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with: { subject-checksums: dist/SHA256SUMS }
      - name: Sign the bill of materials
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with: { subject-checksums: dist/SHA256SUMS, sbom-path: dist/cpgen.cdx.json }
      - name: Sign where the image comes from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.images.outputs.name }}
          subject-digest: ${{ steps.images.outputs.binary }}
          push-to-registry: true
          create-storage-record: false
      - name: Sign where the image with a shell comes from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.images.outputs.name }}
          subject-digest: ${{ steps.images.outputs.shell }}
          push-to-registry: true
          create-storage-record: false
      - name: Sign where the image of the runner comes from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.images.outputs.name }}
          subject-digest: ${{ steps.images.outputs.runner }}
          push-to-registry: true
          create-storage-record: false
      - name: Sign where the image of the runner with the middle kubectl comes from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.images.outputs.name }}
          subject-digest: ${{ steps.images.outputs.runner-middle }}
          push-to-registry: true
          create-storage-record: false
      - name: Sign where the image of the runner with the old kubectl comes from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.images.outputs.name }}
          subject-digest: ${{ steps.images.outputs.runner-old }}
          push-to-registry: true
          create-storage-record: false

      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          .ci/release/notes "$GITHUB_REF_NAME" |
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file - dist/*

  # The documentation. docs/contributing/release.md says what the repository needs for it.
  site:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions: { contents: read, pages: write, id-token: write }
    environment: { name: github-pages, url: "${{ steps.site.outputs.page_url }}" }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - run: cargo install --locked mdbook@0.5.2
      - run: mdbook build docs
        env: { MDBOOK_OUTPUT__HTML__GIT_REPOSITORY_URL: "${{ github.server_url }}/${{ github.repository }}" }
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with: { path: target/book }
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        id: site
