# Source: cpgen/ksql/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-ksql-config
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: cp
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  ksql-server.properties: |
    bootstrap.servers=cp-kafka-0.cp-kafka-headless:9092,cp-kafka-1.cp-kafka-headless:9092,cp-kafka-2.cp-kafka-headless:9092
    ksql.service.id=cp-ksql_
    ksql.streams.state.dir=/var/lib/kafka-streams/state
    ksql.internal.topic.replicas=3
    ksql.internal.topic.min.insync.replicas=2
    ksql.streams.replication.factor=3
    ksql.streams.topic.min.insync.replicas=2
    ksql.streams.num.standby.replicas=0
    ksql.streams.producer.acks=all
    ksql.streams.producer.delivery.timeout.ms=2147483647
    ksql.streams.producer.max.block.ms=9223372036854775807
    ksql.logging.processing.topic.replication.factor=3
    ksql.streams.shutdown.timeout.ms=10000
    confluent.support.metrics.enable=false
    ksql.schema.registry.url=http://cp-schema-registry:8081
    listeners=http://0.0.0.0:8088
    ksql.connect.url=http://cp-connect:8083
  pod.properties: |
    ksql.advertised.listener=http://{pod}.cp-ksql-headless:8088
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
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
  checksum: "606e155a44c53e37b74ddde5209639c0"
