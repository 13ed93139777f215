# Shows in a merge request how it changes the manifests: one comment, updated in place. Include this file:
#
#   include:
#     - local: gitlab.yml
#       inputs: { image: "REGISTRY/cpgen:0.6.0-shell", render: "-f kafka/values.yaml" }
#
# Comments need the CI/CD variable CPGEN_TOKEN: a project access token with the role Reporter and the scope `api`.
# Without it, and for merge requests of forks, the report is an artifact of the job.
spec:
  inputs:
    image:
      description: The image of cpgen that has a shell
    render:
      description: Flags of `cpgen render`, separated by spaces. By default it renders values.yaml
      default: ""
    kube-version:
      description: Kubernetes versions that must accept the manifests, such as `1.35..latest`
      default: latest
    fail-on:
      description: Changes for which the job fails. See `cpgen diff --help`
      default: refused
      options: [risk, refused, unstaged, restart, change]
    stage:
      default: test
---
cpgen:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: 0
    KUBE_VERSION: $[[ inputs.kube-version ]]
    FAIL_ON: $[[ inputs.fail-on ]]
    RENDER: $[[ inputs.render ]]
  script:
    # Merged results pipelines know the commit of the target branch. Others know where the branches parted.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    - printf '## Changes of the manifests\n\n' >cpgen.md
    - cpgen-review "$base" "$KUBE_VERSION" "$FAIL_ON" "$RENDER" >>cpgen.md
  after_script:
    - |
      if [ -z "$CPGEN_TOKEN" ] || [ "$CI_MERGE_REQUEST_SOURCE_PROJECT_ID" != "$CI_PROJECT_ID" ]; then exit; fi
      api() { curl --fail --silent --show-error --header "PRIVATE-TOKEN: $CPGEN_TOKEN" "$@"; }
      notes=$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes
      me=$(api "$CI_API_V4_URL/user" | jq .id)
      mine='map(select(.author.id == $me and (.body | startswith("## Changes of the manifests\n")))) | first.id // empty'
      note=$(api "$notes?sort=asc&per_page=100" | jq --argjson me "$me" "$mine")
      if [ -n "$note" ]; then set -- --request PUT "$notes/$note"; else set -- "$notes"; fi
      api "$@" --data-urlencode body@cpgen.md >/dev/null
  artifacts:
    when: always
    paths: [cpgen.md]
