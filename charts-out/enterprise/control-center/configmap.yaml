# Source: cpgen/control-center/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-control-center-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.6.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  control-center.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    confluent.controlcenter.data.dir=/var/lib/confluent-control-center/data
    confluent.controlcenter.rest.listeners=http://0.0.0.0:9021
    confluent.controlcenter.internal.topics.replication=3
    confluent.controlcenter.command.topic.replication=3
    confluent.metrics.topic.replication=3
    confluent.monitoring.interceptor.topic.replication=3
    confluent.controlcenter.schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
    confluent.controlcenter.connect.connect.cluster=http://orders-connect.streaming.svc.cluster.local:8083
    confluent.controlcenter.ksql.ksql.url=http://orders-ksql.streaming.svc.cluster.local:8088
    confluent.controlcenter.ksql.ksql.advertised.url=http://orders-ksql.streaming.svc.cluster.local:8088
    confluent.controlcenter.prometheus.enable=true
    confluent.controlcenter.prometheus.url=http://localhost:9090
    confluent.controlcenter.prometheus.rules.file=/mnt/config/trigger_rules-generated.yml
    confluent.controlcenter.alertmanager.url=http://localhost:9093
    confluent.controlcenter.alertmanager.config.file=/mnt/config/alertmanager-generated.yml
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one Control Center. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure control-center.properties
    await_brokers
    mkdir -p /var/lib/confluent-control-center/data
    attach CONTROL_CENTER
    exec control-center-start /tmp/control-center.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "23f90d0cddc48bc61011b682140d1e20"
