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
    platform:
      version: 7.9.11
      metadata: zookeeper
    defaults:
      placement:
        hosts: required
      exporter:
        enabled: true
    kafka:
      storage:
        disk0:
          size: 10Gi
      listeners:
        external:
          expose:
            nodePort:
              first: 31090
    schemaRegistry:
      replicas: 1
      placement:
        hosts: required
    connect:
      replicas: 1
      placement:
        hosts: required
    restProxy:
      placement:
        hosts: required
    ksql:
      placement:
        hosts: required
    controlCenter:
      exporter:
        enabled: true
      placement:
        hosts: required
    provisioning:
      placement:
        hosts: required
  staged-settings.v1: |
    connect.config=dbaee051
    kafka.clientListener=a1aaebe5
    kafka.config=1f1d3264
    kafka.listeners.external=6231ac0b
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=b67a921d
    kraft.clusterId=12ae32cb
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    ksql.config=432a79c8
    ksql.storage=b3502c66
    metadata=b64ae6b6
    nodes=93fd0aa2
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=8d79e614
    zookeeper.storage=e724159a
