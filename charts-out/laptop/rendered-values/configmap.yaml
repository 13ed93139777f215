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
      version: 8.3.2
    defaults:
      placement:
        hosts: none
        zones: none
    zookeeper:
      placement:
        hosts: none
        zones: none
    kraft:
      replicas: 1
      quorum: dynamic
      storage:
        metadata:
          size: 1Gi
      resources:
        requests:
          cpu: 120m
        limits:
          memory: 768Mi
      heap: 256Mi
      placement:
        hosts: none
        zones: none
    kafka:
      replicas: 1
      storage:
        disk0:
          size: 2Gi
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      placement:
        hosts: none
        zones: none
      minReadySeconds: 0
    schemaRegistry:
      enabled: false
      replicas: 1
      resources:
        requests:
          cpu: 120m
        limits:
          memory: 768Mi
      heap: 256Mi
      placement:
        hosts: none
        zones: none
    connect:
      enabled: false
      replicas: 1
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      placement:
        hosts: none
        zones: none
    restProxy:
      enabled: false
      resources:
        requests:
          cpu: 120m
        limits:
          memory: 768Mi
      heap: 256Mi
      placement:
        hosts: none
        zones: none
    ksql:
      enabled: false
      storage:
        state:
          size: 1Gi
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      placement:
        hosts: none
        zones: none
    controlCenter:
      placement:
        hosts: none
        zones: none
    provisioning:
      placement:
        hosts: none
        zones: none
  staged-settings.v1: |
    kafka.clientListener=a1aaebe5
    kafka.config=3f0aa78a
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=1eb4d823
    kraft.clusterId=12ae32cb
    kraft.config=fc7a29ca
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=18e386a6
    metadata=5221c974
    nodes=77563518
    security.issuer=a6336ae0
    version=7266ac2c
