# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-rendered-values
  namespace: streaming
  labels:
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: orders
    namespace: streaming
    platform:
      version: 8.3.2
      edition: enterprise
      license:
        secret: confluent-license
        key: license.txt
    kraft:
      quorum: dynamic
    kafka:
      storage:
        disk0:
          size: 500Gi
      resources:
        requests:
          cpu: "2"
        limits:
          memory: 8Gi
    restProxy:
      enabled: false
    ksql:
      replicas: 2
      storage:
        state:
          size: 50Gi
    controlCenter:
      enabled: true
      storage:
        prometheus:
          size: 200Gi
