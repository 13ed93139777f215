name: legacy
namespace: streaming
platform: { version: 7.9.2, metadata: zookeeper }
kafka:
  storage: { disk0: { size: 100Gi }, disk1: { size: 100Gi } }
connect: { enabled: false }
ksql:
  queries:
    inline: |
      CREATE STREAM orders (id BIGINT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'AVRO');
      CREATE STREAM recent AS SELECT * FROM orders WHERE id > 100 EMIT CHANGES;
topics:
  orders: { partitions: 6 }
  old: { state: absent }
schemas:
  orders-value: { file: order.avsc }
