name: cpgen
description: Shows how a pull request changes the Kubernetes manifests of a Confluent Platform. On a push, it installs cpgen
branding: { icon: layers, color: blue }

inputs:
  render:
    description: Flags of `cpgen render`, such as `--fleet environments -f base.yaml`. By default it renders values.yaml
    default: ""
  kube-version:
    description: Kubernetes versions that must accept the manifests, such as `1.35..latest`
    default: latest
  fail-on:
    description: Changes for which the job fails, `risk`, `refused`, `unstaged`, `restart` or `change`. See `cpgen diff --help`
    default: refused
  title:
    description: Heading of the comment. Each title has one comment, which is updated in place
    default: Changes of the manifests
  token:
    description: Token that writes the comment
    default: ${{ github.token }}

runs:
  using: composite
  steps:
    # Other events, such as pull_request_target, run files of strangers with write access.
    - name: Check the event
      if: github.event_name != 'pull_request' && github.event_name != 'push'
      shell: bash
      run: |
        echo "::error::cpgen runs on pull_request and push only, not on $GITHUB_EVENT_NAME"
        exit 1

    - name: Install cpgen
      shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        GH_REPO: ${{ github.action_repository }}
      run: |
        if command -v cpgen; then exit; fi
        version=$(sed -n 's/^version = "\(.*\)"/\1/p' "$GITHUB_ACTION_PATH/Cargo.toml")
        case $RUNNER_OS-$RUNNER_ARCH in
          Linux-X64) archive=cpgen-linux-amd64.tar.gz ;;
          Linux-ARM64) archive=cpgen-linux-arm64.tar.gz ;;
          macOS-X64) archive=cpgen-darwin-amd64.tar.gz ;;
          macOS-ARM64) archive=cpgen-darwin-arm64.tar.gz ;;
          *) echo "::error::There is no cpgen for $RUNNER_OS on $RUNNER_ARCH"; exit 1 ;;
        esac
        mkdir -p "$RUNNER_TEMP/cpgen"
        cd "$RUNNER_TEMP/cpgen"
        gh release download "v$version" --pattern "$archive" --pattern SHA256SUMS --clobber
        grep " $archive\$" SHA256SUMS | shasum -a 256 --check
        tar -xzf "$archive" cpgen
        echo "$PWD" >>"$GITHUB_PATH"

    - name: Compare with the base branch
      id: compare
      if: github.event_name == 'pull_request'
      shell: bash
      env:
        RENDER: ${{ inputs.render }}
        KUBE_VERSION: ${{ inputs.kube-version }}
        FAIL_ON: ${{ inputs.fail-on }}
        TITLE: ${{ inputs.title }}
      run: |
        # GitHub checks out a merge of the pull request. Its first parent is the base branch.
        if ! git rev-parse --quiet --verify HEAD^2; then
          echo "::error::The base branch is missing. Set fetch-depth: 2 for actions/checkout"
          exit 1
        fi
        report=$RUNNER_TEMP/cpgen.md
        echo "report=$report" >>"$GITHUB_OUTPUT"
        printf '## %s\n\n' "$TITLE" >"$report"
        refused=0
        "$GITHUB_ACTION_PATH/.ci/review" HEAD^ "$KUBE_VERSION" "$FAIL_ON" "$RENDER" >>"$report" || refused=1
        cat "$report" >>"$GITHUB_STEP_SUMMARY"
        exit $refused

    # The token of a fork cannot write, so its pull requests have only the summary of the job.
    - name: Write the comment
      if: >-
        !cancelled() && steps.compare.outputs.report
        && github.event.pull_request.head.repo.full_name == github.repository
      shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        GH_REPO: ${{ github.repository }}
        NUMBER: ${{ github.event.pull_request.number }}
        REPORT: ${{ steps.compare.outputs.report }}
        TITLE: ${{ inputs.title }}
      run: |
        mine='.comments[] | select(.viewerDidAuthor and (.body | startswith("## " + env.TITLE + "\n"))) | .url'
        url=$(gh pr view "$NUMBER" --json comments --jq "$mine" | head -n 1)
        if [ -n "$url" ]; then
          gh api --silent --method PATCH "repos/$GH_REPO/issues/comments/${url##*-}" --field body=@"$REPORT"
        else
          gh pr comment "$NUMBER" --body-file "$REPORT"
        fi
