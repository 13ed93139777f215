# Values of a release of cp-helm-charts.
cp-zookeeper:
  imageTag: 7.9.2
  servers: 3
  persistence: { dataDirStorageClass: fast, dataLogDirStorageClass: fast }
  prometheus: { jmx: { enabled: false } }
cp-kafka:
  image: confluentinc/cp-server
  imageTag: 7.9.2
  brokers: 3
  persistence: { storageClass: fast }
  nodeport: { enabled: true }
  prometheus: { jmx: { enabled: false } }
cp-schema-registry: { enabled: false }
cp-kafka-rest: { enabled: false }
cp-kafka-connect: { enabled: false }
cp-ksql-server: { enabled: false }
cp-control-center: { enabled: false }
