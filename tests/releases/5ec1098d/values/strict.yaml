name: standby
namespace: released
platform: { version: 8.3.0 }
security: { mode: strict }
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }
kafka:
  roles: [broker, controller]
  storage: { disk0: { size: 2Gi } }
  pools:
    large: { replicas: 2, nodeIds: { first: 100 } }
ksql: { enabled: false }
monitoring: { enabled: true }
mirrors:
  orders:
    source: { bootstrap: "orders-kafka.streaming.svc.cluster.local:9092" }
