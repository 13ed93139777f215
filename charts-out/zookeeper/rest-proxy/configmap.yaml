# Source: cpgen/rest-proxy/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-rest-proxy-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  kafka-rest.properties: |
    listeners=http://0.0.0.0:8082
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
  pod.properties: |
    id={pod}
    host.name={podIP}
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
  start.sh: |
    #!/usr/bin/env bash
    # Starts one REST Proxy. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure kafka-rest.properties
    await_brokers
    attach KAFKAREST
    exec kafka-rest-start /tmp/kafka-rest.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: c2ea4bb97fa87b810831d806f39607c8
