name: builds
description: Restores or saves what the tests build and download. No release uses it.
inputs:
  do: { description: "`restore` or `save`", required: true }
  name: { description: The name of the cache, required: true }
  commit: { description: Makes the cache that of one commit. Restoring falls back to that of another one, default: "" }
outputs:
  is-current: { description: "`true` if this very cache was restored", value: "${{ steps.restore.outputs.cache-hit }}" }
runs:
  using: composite
  steps:
    # With another compiler, dependency or recipe, the cache starts empty, so it does not grow.
    - id: cache
      shell: bash
      env: { NAME: "${{ inputs.name }}" }
      run: |
        inputs=$({
          rustc -vV
          git ls-files --stage Cargo.lock '*Cargo.toml' '*pom.xml' '*go.mod' .ci/tool proof/real/{build,go,images}
        } | git hash-object --stdin)
        printf '%s\n' "prefix=$NAME-$inputs-" 'paths<<END' target \
          \~/{.cargo/registry,.cache/cpgen,.cache/go-build,go/pkg/mod/cache/download} END >>"$GITHUB_OUTPUT"
    - if: inputs.do == 'restore'
      id: restore
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.cache.outputs.paths }}
        key: ${{ steps.cache.outputs.prefix }}${{ inputs.commit }}
        restore-keys: ${{ steps.cache.outputs.prefix }}
    # Cargo compares times, and a new checkout is newer than the build of the same commit.
    - if: inputs.commit != '' && steps.restore.outputs.cache-hit == 'true'
      shell: bash
      run: git ls-tree -r -t -z --name-only HEAD | xargs -0 touch --no-dereference --date 2020-01-01
    # The tests run as root, and the cache keeps no owners. Only the unpacked images need theirs, and are quick to make again.
    - if: inputs.do == 'save' && runner.os == 'Linux'
      shell: bash
      run: |
        sudo rm -rf target/tmp ~/.cache/cpgen/real/store
        for folder in target ~/{.cargo,.cache,go}; do
          [ ! -e "$folder" ] || sudo chown -R "$USER" "$folder"
        done
    - if: inputs.do == 'save'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.cache.outputs.paths }}
        key: ${{ steps.cache.outputs.prefix }}${{ inputs.commit }}
