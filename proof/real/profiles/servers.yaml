# A strict platform in which each server needs something of the provisioning Job.
name: orders
security: { mode: strict }
x-quick: &quick ["-XX:TieredStopAtLevel=1"]
defaults:
  resources: { requests: { cpu: 100m }, limits: { memory: 1Gi } }
kafka: { replicas: 1, roles: [broker, controller], minReadySeconds: 0 }
schemaRegistry: { replicas: 1, jvmOptions: *quick }
restProxy: { jvmOptions: *quick }
connect: { replicas: 1 }
ksql:
  replicas: 2
  jvmOptions: *quick
  minReadySeconds: 0
  config: { ksql.streams.auto.offset.reset: earliest, ksql.streams.num.stream.threads: 1 }
  queries:
    inline: |
      CREATE STREAM orders WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='AVRO');
      CREATE TABLE totals AS SELECT shop, SUM(amount) AS total FROM orders GROUP BY shop;
  clusters:
    copy:
      mode: headless
      replicas: 1
      queries:
        inline: |
          CREATE STREAM orders WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='AVRO');
          CREATE STREAM large AS SELECT * FROM orders WHERE amount > 2;
topics:
  orders: { partitions: 4 }
schemas:
  orders-value: { file: order.avsc }
connectors:
  out:
    config:
      connector.class: FileStreamSink
      topics: orders
      file: /tmp/orders.txt
      value.converter: io.confluent.connect.avro.AvroConverter
