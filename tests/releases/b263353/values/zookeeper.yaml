name: legacy
namespace: streaming
platform: { version: 7.9.2 }
kafka:
  storage: { disk0: { size: 100Gi }, disk1: { size: 100Gi } }
  listeners:
    internal: { tls: { secret: kafka-tls }, authentication: { plain: { secret: kafka-users } } }
schemaRegistry: { enabled: false }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
