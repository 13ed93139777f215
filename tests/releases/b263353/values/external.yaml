name: cloud
external:
  kafka:
    bootstrap: kafka.example.com:9092
    tls: {}
    authentication: { plain: { secret: login, key: own-jaas } }
kafka: { enabled: false }
kraft: { enabled: false }
schemaRegistry: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
connect: { groupId: cloud-connect }
