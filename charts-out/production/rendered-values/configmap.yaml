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
    security:
      restrictJolokia: true
    kraft:
      quorum: dynamic
      resources:
        requests:
          cpu: 500m
    kafka:
      storage:
        disk0:
          size: 500Gi
      rollGate:
        closeBudget: true
      resources:
        requests:
          cpu: "2"
        limits:
          memory: 8Gi
    restProxy:
      enabled: false
    ksql:
      enabled: false
  staged-settings.v1: |
    connect.config=dbaee051
    kafka.clientListener=a1aaebe5
    kafka.config=f0ebac7c
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=e5a2d660
    kraft.clusterId=12ae32cb
    kraft.config=8537da7b
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=30bfb308
    metadata=5221c974
    nodes=81d1188f
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=7266ac2c
