# Source: cpgen/ksql/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-ksql-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  ksql-server.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    ksql.service.id=orders-ksql_
    ksql.streams.state.dir=/var/lib/kafka-streams/state
    ksql.internal.topic.replicas=3
    ksql.internal.topic.min.insync.replicas=2
    ksql.streams.replication.factor=3
    ksql.streams.topic.min.insync.replicas=2
    ksql.streams.num.standby.replicas=1
    ksql.streams.producer.acks=all
    ksql.streams.producer.delivery.timeout.ms=2147483647
    ksql.streams.producer.max.block.ms=9223372036854775807
    ksql.logging.processing.topic.replication.factor=3
    ksql.streams.shutdown.timeout.ms=10000
    confluent.support.metrics.enable=false
    ksql.streams.metric.reporters=org.apache.kafka.common.metrics.JmxReporter
    ksql.schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
    listeners=http://0.0.0.0:8088
    ksql.connect.url=http://orders-connect.streaming.svc.cluster.local:8083
  pod.properties: |
    ksql.advertised.listener=http://{pod}.orders-ksql-headless.streaming.svc.cluster.local:8088
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one KSQL server. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure ksql-server.properties
    [ ! -e "$config/truststore.sh" ] || bash "$config/truststore.sh" >>/tmp/ksql-server.properties
    for file in /etc/cpgen/connect-login/*/*/*; do
      [ -f "$file" ] || continue
      login=$(<"$file") # name:password
      is_utf8 "$login" || { echo "the login for Connect must be UTF-8 text" >&2 && exit 1; }
      (
        end_on_failure
        umask 077
        name=$(escaped "${login%%:*}")
        password=$(escaped "${login#*:}")
        printf 'username=%s\npassword=%s\n' "$name" "$password" >/tmp/connect-login.properties
      )
    done
    await_brokers
    mkdir -p /var/lib/kafka-streams/state
    attach KSQL
    exec ksql-server-start /tmp/ksql-server.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: c22ab55fd516db3f96bc6d66eba1432a
