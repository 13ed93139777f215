# yaml-language-server: $schema=values.schema.json
# The enterprise edition with Control Center, on three nodes or more. There is no TLS and no authentication, so every pod in
# the cluster can read and write every topic. Put your license into a Secret, or remove `license` for a trial of 30 days.
# This edition has never run with cpgen, so try it on a test cluster first.
name: orders
namespace: streaming

platform:
  version: 8.3.2
  edition: enterprise
  license: { secret: confluent-license, key: license.txt }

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
  replicas: 2
  resources: { requests: { cpu: 750m } }
  storage: { state: { size: 50Gi } }

controlCenter:
  enabled: true
  resources: { requests: { cpu: 1500m } }
  storage:
    data: { size: 50Gi }
    prometheus: { size: 200Gi }
