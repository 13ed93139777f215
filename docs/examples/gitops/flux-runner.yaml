# The source and the Kustomizations for values with `gitops.runner: { tool: flux, alwaysRoll: true }`.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: kafka
  namespace: flux-system
spec:
  interval: 5m
  url: https://git.example.com/team/kafka.git
  ref: { branch: rendered }
---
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
  # A revert waits so long behind a pod that is not Ready. The runner has rolled the brokers before this time begins.
  timeout: 5m
