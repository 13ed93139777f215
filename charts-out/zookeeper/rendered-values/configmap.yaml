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
      version: 7.9.11
      metadata: zookeeper
    kafka:
      storage:
        disk0:
          size: 500Gi
        disk1:
          size: 500Gi
      resources:
        requests:
          cpu: "2"
        limits:
          memory: 8Gi
    restProxy:
      replicas: 2
    ksql:
      replicas: 2
      storage:
        state:
          size: 50Gi
