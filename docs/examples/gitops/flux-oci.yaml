# Flux applies manifests from a registry. Push them with:
#
#   cpgen render -f environments/prod/values.yaml --output-dir rendered --prune --kustomization
#   flux push artifact oci://registry.example.com/kafka:prod --path rendered \
#     --source "$(git remote get-url origin)" --revision "$(git rev-parse HEAD)"
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: kafka
  namespace: flux-system
spec:
  interval: 5m
  url: oci://registry.example.com/kafka
  ref: { tag: prod }
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka-prod
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 30s
  sourceRef: { kind: OCIRepository, name: kafka }
  path: ./
  prune: true
  wait: true
  timeout: 20m
