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
    security:
      restrictJolokia: true
    zookeeper:
      resources:
        requests:
          cpu: 500m
    kafka:
      storage:
        disk0:
          size: 500Gi
        disk1:
          size: 500Gi
      rollGate:
        closeBudget: true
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
      resources:
        requests:
          cpu: 750m
  staged-settings.v1: |
    connect.config=dbaee051
    kafka.clientListener=a1aaebe5
    kafka.config=27198ecb
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=e24caba2
    kraft.clusterId=12ae32cb
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    ksql.config=432a79c8
    ksql.storage=0882a71a
    metadata=b64ae6b6
    nodes=15b4bc26
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=8d79e614
    zookeeper.storage=d4305596
