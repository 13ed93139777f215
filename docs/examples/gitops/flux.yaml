# Flux applies what was rendered into the branch `rendered`.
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
  name: kafka-prod
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 30s
  sourceRef: { kind: GitRepository, name: kafka }
  path: ./prod
  prune: true
  wait: true
  timeout: 20m
