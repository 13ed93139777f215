# Copy this to .github/workflows/ and replace OWNER. It renders environments/ into the branch `rendered`, for Argo CD or
# Flux, and copies the folders in plans/ there. "Set it up" in docs/gitops.md creates that branch.
name: render
on:
  push: { branches: [main], paths: ["environments/**", "plans/**"] }
permissions: { contents: write }
concurrency: render

jobs:
  render:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with: { ref: rendered, path: rendered }
      - uses: OWNER/cpgen@v0.6.0 # After a push, it only installs cpgen.
      - run: |
          cpgen render --fleet environments --output-dir rendered --prune --kustomization
          rm -rf rendered/plans
          if [ -d plans ]; then cp -R plans rendered/plans; fi
          cd rendered
          git add --all
          if git diff --cached --quiet; then exit; fi
          git config user.name "$GITHUB_ACTOR"
          git config user.email "$GITHUB_ACTOR@users.noreply.github.com"
          git commit --message "Render $GITHUB_SHA"
          git push
