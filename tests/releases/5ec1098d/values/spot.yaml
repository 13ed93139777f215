name: spot
namespace: released
platform: { version: 8.3.0 }
kubernetes: { mesh: linkerd }
security: { mode: strict }
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w, shutdownNoticeSeconds: 120 }
kafka:
  rollout: { batch: 2 }
  shutdownNoticeSeconds: 120
  listeners:
    external: { expose: { loadBalancer: { bootstrapIP: 203.0.113.9 } } }
  brokers:
    0: { advertise: { external: { loadBalancerIP: 203.0.113.10 } } }
    1: { advertise: { external: { loadBalancerIP: 203.0.113.11 } } }
    2: { advertise: { external: { loadBalancerIP: 203.0.113.12 } } }
schemaRegistry: { enabled: false }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
