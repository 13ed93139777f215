# yaml-language-server: $schema=values.schema.json
# Kafka for production on a trusted network: there is no TLS and no authentication, so every pod in the cluster can read and
# write every topic. The preset `secure` has both. Three controllers and three brokers on three nodes or more, community edition.
name: orders
namespace: streaming

platform:
  version: 8.3.2

security:
  restrictJolokia: true # other pods can read only the numbers that probes need

kraft:
  replicas: 3
  quorum: dynamic
  resources: { requests: { cpu: 500m } }
  storage: { metadata: { size: 10Gi } }

# Disks have the default StorageClass of the cluster. Add `class: NAME` beside a size for another one.
kafka:
  replicas: 3
  resources: { requests: { cpu: "2" }, limits: { memory: 8Gi } }
  rollGate: { closeBudget: true } # node drains wait while Kafka cannot spare a pod
  storage: { disk0: { size: 500Gi } }

schemaRegistry:
  replicas: 2

connect:
  replicas: 2

restProxy:
  enabled: false

ksql:
  enabled: false
