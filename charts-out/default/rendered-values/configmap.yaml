# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-rendered-values
  labels:
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    {}
