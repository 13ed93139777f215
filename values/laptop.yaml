# yaml-language-server: $schema=values.schema.json
# Kafka on one small node, for trying it out: one pod for each component, no second copy of your data, and no TLS.
# Kafka takes 2.25 GiB of memory, and 1 GiB more with topics or users. With all components below, it is 6.75 GiB.
name: cp

platform:
  version: 8.3.2

defaults:
  placement: { hosts: none, zones: none }

kraft:
  replicas: 1
  quorum: dynamic
  resources: { requests: { cpu: 120m }, limits: { memory: 768Mi } }
  heap: 256Mi
  storage: { metadata: { size: 1Gi } }

kafka:
  replicas: 1
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi
  storage: { disk0: { size: 2Gi } }
  minReadySeconds: 0

# `enabled` turns each of these on or off.

schemaRegistry:
  enabled: false
  replicas: 1
  resources: { requests: { cpu: 120m }, limits: { memory: 768Mi } }
  heap: 256Mi

connect:
  enabled: false
  replicas: 1
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi

restProxy:
  enabled: false
  resources: { requests: { cpu: 120m }, limits: { memory: 768Mi } }
  heap: 256Mi

ksql:
  enabled: false
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi
  storage: { state: { size: 1Gi } }
