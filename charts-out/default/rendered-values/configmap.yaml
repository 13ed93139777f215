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
  staged-settings.v1: |
    connect.config=dbaee051
    kafka.clientListener=a1aaebe5
    kafka.config=2a971ec9
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=6b1277dd
    kraft.clusterId=12ae32cb
    kraft.config=b691f7ba
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=53be90e3
    ksql.config=432a79c8
    ksql.storage=b3502c66
    metadata=b3a8ee7d
    nodes=99ca5acc
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=2a121b08
