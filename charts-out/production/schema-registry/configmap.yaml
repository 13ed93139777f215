# Source: cpgen/schema-registry/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-schema-registry-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  schema-registry.properties: |
    listeners=http://0.0.0.0:8081
    kafkastore.bootstrap.servers=PLAINTEXT://orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,PLAINTEXT://orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,PLAINTEXT://orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    kafkastore.topic.replication.factor=3
    schema.registry.group.id=orders-schema-registry
    inter.instance.protocol=http
  pod.properties: |
    host.name={podIP}
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one Schema Registry. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure schema-registry.properties
    await_brokers
    attach SCHEMA_REGISTRY
    exec schema-registry-start /tmp/schema-registry.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "983d1426800a9c3ad90027a1b7bca976"
