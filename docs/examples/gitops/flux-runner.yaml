# The Kustomizations for values with `gitops.runner.tool: flux`. The GitRepository is in flux.yaml.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka-prod-runner
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 30s
  sourceRef: { kind: GitRepository, name: kafka }
  path: ./prod/runner
  # This ends the runner of the commit before.
  prune: true
  wait: true
  # Flux looks at a new commit only after this time. The runner goes on, and Flux waits for it again.
  timeout: 2m
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka-prod
  namespace: flux-system
spec:
  # With the same source, Flux waits until the runner has passed the same commit.
  dependsOn: [{ name: kafka-prod-runner }]
  interval: 10m
  retryInterval: 30s
  sourceRef: { kind: GitRepository, name: kafka }
  path: ./prod
  prune: true
  wait: true
  timeout: 20m
