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
      replicas: 2
      storage:
        state:
          size: 50Gi
      resources:
        requests:
          cpu: 750m
    controlCenter:
      enabled: true
      storage:
        prometheus:
          size: 200Gi
      resources:
        requests:
          cpu: 1500m
  staged-settings.v1: |
    connect.config=dbaee051
    control-center.config=3845de25
    control-center.storage=711d8612
    kafka.clientListener=a1aaebe5
    kafka.config=354a0864
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=e5a2d660
    kraft.clusterId=12ae32cb
    kraft.config=b62cf496
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=30bfb308
    ksql.config=432a79c8
    ksql.storage=0882a71a
    metadata=5221c974
    nodes=81d1188f
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=7266ac2c
