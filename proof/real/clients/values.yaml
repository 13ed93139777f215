# The users and topics of the case `status::clients`.
topics: { app-events: { partitions: 3 }, app-pictures: { partitions: 1 }, ledger: { partitions: 1 } }
users:
  shop:
    authentication: { scramSha512: { secret: shop, key: password } }
    acls:
      - { topic: numbers, operations: [Read, Write] }
      - { topicPrefix: app-, operations: [All] }
      - { groupPrefix: app-, operations: [All] }
      - { transactionalIdPrefix: app-, operations: [All] }
  audit:
    authentication: { scramSha512: { secret: audit, key: password } }
    acls: [{ topic: app-events, operations: [Write] }]
    quotas: { producerByteRate: 16Ki }
