# Kafka alone, for the cases about combined nodes and pools.
name: orders
kafka:
  resources: { requests: { cpu: 20m }, limits: { memory: 896Mi } }
  minReadySeconds: 3
  storage: { disk0: { size: 10Gi, class: fast } }
  listeners: { external: { expose: { nodePort: { first: 31090, advertise: { hostIP: {} } } } } }
schemaRegistry: { enabled: false }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
