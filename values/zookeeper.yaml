# yaml-language-server: $schema=values.schema.json
# Confluent Platform 7.9, the last with ZooKeeper. There is no TLS and no authentication, so every pod in the cluster can read
# and write every topic. Three ZooKeeper servers and three brokers with two disks each, on three nodes or more. For a new
# cluster, take the preset `production`.
name: orders
namespace: streaming

platform:
  version: 7.9.11
  metadata: zookeeper

security:
  restrictJolokia: true # other pods can read only the numbers that probes need

# Disks have the default StorageClass of the cluster. Add `class: NAME` beside a size for another one.
zookeeper:
  replicas: 3
  resources: { requests: { cpu: 500m } }
  storage:
    data: { size: 10Gi }
    log: { size: 10Gi }

kafka:
  replicas: 3
  resources: { requests: { cpu: "2" }, limits: { memory: 8Gi } }
  rollGate: { closeBudget: true } # node drains wait while Kafka cannot spare a pod
  storage:
    disk0: { size: 500Gi }
    disk1: { size: 500Gi }

schemaRegistry:
  replicas: 2

connect:
  replicas: 2

restProxy:
  replicas: 2

ksql:
  replicas: 2
  resources: { requests: { cpu: 750m } }
  storage: { state: { size: 50Gi } }
