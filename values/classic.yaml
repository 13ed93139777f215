# yaml-language-server: $schema=values.schema.json
# The six components of cp-helm-charts, for a test cluster with three nodes. There is no TLS and no authentication,
# so whoever reaches a node can read and write every topic.
name: cp
platform: { version: 7.9.11, metadata: zookeeper } # 7.9 is the last version with ZooKeeper

defaults:
  placement: { hosts: required } # anti-affinity: the pods of a component share no node
  exporter: { enabled: true } # the JMX exporter for Prometheus, on port 9404

zookeeper: { replicas: 3 }
kafka:
  replicas: 3
  storage: { disk0: { size: 10Gi } }
  listeners:
    external: { expose: { nodePort: { first: 31090 } } } # 31090, 31091 and 31092
schemaRegistry: { replicas: 1 }
connect: { replicas: 1 }
restProxy: { replicas: 1 }
ksql: { replicas: 1 }
