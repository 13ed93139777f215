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
      mode: strict
      networkPolicies: true
      restrictJolokia: true
    zookeeper:
      networkPolicy:
        enabled: true
    kraft:
      quorum: dynamic
      listeners:
        quorum:
          port: 9090
          tls:
            secret: orders-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=orders-node
        controller: null
      listener: quorum
      resources:
        requests:
          cpu: 500m
    kafka:
      storage:
        disk0:
          size: 500Gi
      listeners:
        replication:
          tls:
            secret: orders-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=orders-node
        internal:
          tls:
            secret: orders-kafka-tls
            reload: true
          authentication:
            scramSha512:
              secret: orders-logins
              perComponent: true
      authorization: {}
      rollGate:
        closeBudget: true
      resources:
        requests:
          cpu: "2"
        limits:
          memory: 8Gi
    schemaRegistry:
      tls:
        secret: orders-schema-registry-tls
      authentication:
        secret: orders-schema-registry-users
    connect:
      tls:
        secret: orders-connect-tls
      authentication:
        secret: orders-connect-users
    restProxy:
      enabled: false
      tls:
        secret: orders-rest-proxy-tls
      authentication:
        secret: orders-rest-proxy-users
    ksql:
      enabled: false
      tls:
        secret: orders-ksql-tls
      authentication:
        secret: orders-ksql-users
        clients: clients
    controlCenter:
      tls:
        secret: orders-control-center-tls
      authentication:
        secret: orders-control-center-users
  staged-settings.v1: |
    connect.config=dbaee051
    connect.tls=456da990
    kafka.clientListener=a1aaebe5
    kafka.config=394c2422
    kafka.listeners.internal=af4b33b2
    kafka.listeners.replication=21f74dba
    kafka.storage=e5a2d660
    kraft.clusterId=12ae32cb
    kraft.config=5a5fd919
    kraft.listener=04e7a5b3
    kraft.metadataVersion=0fc9e981
    kraft.storage=30bfb308
    metadata=5221c974
    nodes=81d1188f
    schema-registry.config=813ab090
    schemaRegistry.tls=8975a7f6
    security.issuer=a6336ae0
    version=7266ac2c
