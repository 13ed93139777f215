cp-kafka: { enabled: false }
cp-zookeeper: { enabled: false }
cp-schema-registry: { enabled: false }
cp-kafka-rest: { enabled: false }
cp-control-center: { enabled: false }
cp-kafka-connect:
  kafka: { bootstrapServers: "SASL_SSL://k.example.com:9092" }
  cp-schema-registry: { url: sr.example.com }
  configurationOverrides:
    security.protocol: SASL_SSL
    sasl.mechanism: PLAIN
    value.converter.schema.registry.url: https://sr.example.com
cp-ksql-server:
  kafka: { bootstrapServers: "k.example.com:9092" }
  cp-schema-registry: { url: sr.example.com }
  configurationOverrides: { security.protocol: SASL_SSL, sasl.mechanism: PLAIN, ksql.schema.registry.url: "https://sr.example.com" }
