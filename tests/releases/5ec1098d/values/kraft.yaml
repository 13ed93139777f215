# proof/real/cases/upgrading.rs also runs this platform on real nodes.
name: orders
namespace: released
platform: { version: 8.3.0 }
kraft:
  quorum: dynamic
  resources: { requests: { cpu: 200m }, limits: { memory: 640Mi } }
  storage: { metadata: { size: 1Gi } }
  minReadySeconds: 3
kafka:
  resources: { requests: { cpu: 20m }, limits: { memory: 896Mi } }
  storage: { disk0: { size: 2Gi } }
  minReadySeconds: 3
  listeners:
    replication: { authentication: { plain: { secret: kafka-users } } }
    internal: { authentication: { plain: { secret: kafka-users } } }
    external:
      port: 9094
      authentication: { scramSha512: {} }
      expose: { nodePort: { first: 31090, advertise: { hostIP: {} } } }
  authorization: { superUsers: [admin] }
connect:
  replicas: 1
  resources: { requests: { cpu: 20m }, limits: { memory: 768Mi } }
  minReadySeconds: 3
schemaRegistry: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
topics:
  orders: { partitions: 6, config: { retention.ms: -1 } }
  lines: { partitions: 1 }
users:
  shop:
    authentication: { scramSha512: { secret: shop, key: password } }
    acls:
      - { topic: orders, operations: [Read, Write] }
      - { groupPrefix: reader-, operations: [Read] }
    quotas: { producerByteRate: 10Mi }
connectors:
  lines:
    config:
      connector.class: org.apache.kafka.connect.file.FileStreamSourceConnector
      value.converter: org.apache.kafka.connect.storage.StringConverter
      file: /etc/passwd
      topic: lines
teams:
  billing:
    owns: [billing.]
    topics:
      billing.accounts: { partitions: 2, config: { cleanup.policy: compact } }
