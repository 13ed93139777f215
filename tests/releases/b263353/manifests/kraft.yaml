---
# Source: cpgen/kraft/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-kraft
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: orders
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: orders
---
# Source: cpgen/schema-registry/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
      cpgen.dev/platform: orders
---
# Source: cpgen/connect/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-connect
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
---
# Source: cpgen/rest-proxy/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rest-proxy
      app.kubernetes.io/component: proxy
      cpgen.dev/platform: orders
---
# Source: cpgen/ksql/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ksql
      app.kubernetes.io/component: server
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-kraft
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/schema-registry/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/connect/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-connect
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/rest-proxy/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/ksql/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/control-center/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-control-center
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kraft/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kraft-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.voters=9990@orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093,9991@orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093,9992@orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://:9093
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
    log.dirs=/var/lib/kafka/metadata/logs
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    metric.reporters=org.apache.kafka.common.metrics.JmxReporter,io.confluent.telemetry.reporter.TelemetryReporter
    confluent.telemetry.exporter.controlcenter.type=http
    confluent.telemetry.exporter.controlcenter.enabled=true
    confluent.telemetry.exporter.controlcenter.metrics.include=io.confluent.kafka.server.*|io.confluent.kafka.controller.*|io.confluent.kafka.network.*|io.confluent.kafka.log.*|io.confluent.system.*|io.confluent.kafka.consumer_lag_offsets
    confluent.telemetry.exporter.controlcenter.client.base.url=http://orders-control-center.streaming.svc.cluster.local:9090/api/v1/otlp
    confluent.telemetry.exporter.controlcenter.client.compression=gzip
    confluent.telemetry.exporter.controlcenter.api.key=unused
    confluent.telemetry.exporter.controlcenter.api.secret=unused
    confluent.telemetry.exporter.controlcenter.buffer.pending.batches.max=80
    confluent.telemetry.exporter.controlcenter.buffer.batch.items.max=4000
    confluent.telemetry.metrics.collector.interval.ms=60000
  pod.properties: |
    node.id={id}
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one KRaft controller. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    # orphans: prints who holds metadata while no controller leads; nothing where an empty disk does no harm. Without a
    # leader empty disks would be a majority soon, elect one of them, and everything that others hold would be forgotten.
    orphans() {
      local peer host leader offset found=
      while read -r peer; do
        leader=$(value "${peer%:*}" kafka.server:type=raft-metrics current-leader) || continue
        [ "$leader" -lt 0 ] || return 0
      done <"$live/quorum"
      while read -r peer; do
        host=${peer%:*}
        offset=$(value "$host" kafka.server:type=raft-metrics log-end-offset) || continue
        [ "$offset" -le 0 ] || found+=" $host (up to offset $offset)"
      done < <(cat "$live/quorum" "$live/brokers")
      echo "$found"
    }

    configure controller.properties
    if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] && [ ! -f /var/lib/kafka/metadata/logs/meta.properties ]; then
      . "$config/jolokia.sh"
      said=
      while found=$(orphans) && [ -n "$found" ] && [ ! -e /tmp/format ]; do
        if [ "$said" != "$found" ]; then
          echo "waiting: this controller's disk is empty, no controller leads, and metadata is held by$found."
          echo "Bring back the disks of the other controllers. Where they are lost for good, let ONE empty controller join"
          echo "those that hold metadata: kubectl exec $HOSTNAME -- touch /tmp/format; the others follow by themselves."
          said=$found
        fi
        sleep 5
      done
    fi
    kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config /tmp/controller.properties
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA_OPTS
    exec kafka-server-start /tmp/controller.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
  jolokia.sh: |
    # value HOST MBEAN [ATTRIBUTE]: prints the number that the process there gives for it, cut to a whole one.
    value() {
      local reply
      reply=$(timeout 4 bash -c '
        exec 3<>"/dev/tcp/$1/$2" || exit 1
        printf "GET /jolokia/read/%s/%s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$3" "$4" >&3
        cat <&3' - "$1" "$CPGEN_JOLOKIA_PORT" "$2" "${3:-Value}" 2>/dev/null)
      [[ $reply =~ \"value\":(-?[0-9]+) ]] && echo "${BASH_REMATCH[1]}"
    }
  jolokia-access.xml: |
    <?xml version="1.0" encoding="utf-8"?>
    <!-- Numbers may be read, nothing else: no list, no write, no operation. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands>
        <command>read</command>
      </commands>
    </restrict>
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kraft-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  quorum: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/kraft/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kraft-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a KRaft controller: the cluster as it sees it, its event queue, the metadata quorum, and
    # the requests of brokers. Nothing is declared a counter, since newer agents would append _total to its name.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - kafka.controller:type=KafkaController,*
      - kafka.controller:type=ControllerEventManager,*
      - kafka.controller:type=ControllerStats,*
      - kafka.log:type=LogFlushStats,*
      - kafka.network:type=RequestChannel,name=*
      - kafka.network:type=RequestMetrics,name=ErrorsPerSec,*
      - kafka.network:type=RequestMetrics,name=RequestsPerSec,*
      - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=BrokerHeartbeat
      - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=AlterPartition
      - kafka.network:type=SocketServer,*
      - kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent
      - kafka.server:type=MetadataLoader,name=*
      - kafka.server:type=SnapshotEmitter,*
      - kafka.server:type=raft-metrics
      - kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*
    blacklistObjectNames:
      - kafka.network:type=RequestMetrics,name=ErrorsPerSec,error=NONE,*
    rules:
      # Gauges, the totals of meters, the counts and quantiles of histograms.
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+)(?:, (\w+)=([^,>]*))?(?:, (\w+)=([^,>]*))?><>Value:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", "$6": "$7" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+(?:PerSec|RateAndTimeMs))(?:, (\w+)=([^,>]*))?(?:, (\w+)=([^,>]*))?><>Count:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", "$6": "$7" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+(?<!RateAnd)TimeMs)(?:, (\w+)=([^,>]*))?><>Count:'
        name: kafka_$1_$2_$3_count
        labels: { "$4": "$5" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+)(?:, (\w+)=([^,>]*))?><>(50|95|99|999)thPercentile:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", quantile: "0.$6" }
      - pattern: '^kafka\.server<type=(\w+), name=(\w+IdlePercent)><>OneMinuteRate:'
        name: kafka_server_$1_$2_oneminuterate
      # The newer kind of metrics: one MBean, many attributes.
      - pattern: '^kafka\.server<type=raft-metrics><>current-state: (\w+)'
        name: kafka_server_raft_metrics_current_state
        value: 1
        labels: { state: $1 }
      - pattern: '^kafka\.server<type=raft-metrics><>([\w-]+): [-.\dEN]'
        name: kafka_server_raft_metrics_$1
      - pattern: '^kafka\.server<type=socket-server-metrics, listener=(.+), networkProcessor=(\d+)><>(connection-count|connection-creation-rate|failed-authentication-rate):'
        name: kafka_server_socketservermetrics_$3
        labels: { listener: $1, network_processor: $2 }
---
# Source: cpgen/kafka/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=9990@orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093,9991@orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093,9992@orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=REPLICATION://:9091,INTERNAL://:9092,EXTERNAL://:9094
    listener.security.protocol.map=REPLICATION:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    confluent.balancer.topic.replication.factor=3
    confluent.cluster.link.metadata.topic.replication.factor=3
    confluent.license.topic.replication.factor=3
    confluent.metadata.topic.replication.factor=3
    confluent.security.event.logger.exporter.kafka.topic.replicas=3
    metric.reporters=org.apache.kafka.common.metrics.JmxReporter,io.confluent.telemetry.reporter.TelemetryReporter
    confluent.telemetry.exporter.controlcenter.type=http
    confluent.telemetry.exporter.controlcenter.enabled=true
    confluent.telemetry.exporter.controlcenter.metrics.include=io.confluent.kafka.server.*|io.confluent.kafka.controller.*|io.confluent.kafka.network.*|io.confluent.kafka.log.*|io.confluent.system.*|io.confluent.kafka.consumer_lag_offsets
    confluent.telemetry.exporter.controlcenter.client.base.url=http://orders-control-center.streaming.svc.cluster.local:9090/api/v1/otlp
    confluent.telemetry.exporter.controlcenter.client.compression=gzip
    confluent.telemetry.exporter.controlcenter.api.key=unused
    confluent.telemetry.exporter.controlcenter.api.secret=unused
    confluent.telemetry.exporter.controlcenter.buffer.pending.batches.max=80
    confluent.telemetry.exporter.controlcenter.buffer.batch.items.max=4000
    confluent.telemetry.metrics.collector.interval.ms=60000
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.orders-kafka-headless.streaming.svc.cluster.local:9091,INTERNAL://{pod}.orders-kafka-headless.streaming.svc.cluster.local:9092,EXTERNAL://b{id}.orders.example.com:9094
    broker.rack={zone}
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one broker. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    id=$((CPGEN_FIRST_ID + ordinal))
    own=$config/broker-$id.properties
    pod_file=$config/pod-$id.properties
    [ -f "$pod_file" ] || pod_file=$config/pod.properties
    [ -f "$own" ] || own=
    configure server.properties $own
    if [ -n "${CPGEN_WAIT_ZOOKEEPER:-}" ]; then
      await "$CPGEN_WAIT_ZOOKEEPER" $live/quorum is_serving
    fi
    if [ -n "${CPGEN_WAIT_CONTROLLERS:-}" ]; then
      kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config /tmp/server.properties
      await "$CPGEN_WAIT_CONTROLLERS" $live/quorum is_open
    fi
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA_OPTS
    exec kafka-server-start /tmp/server.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
  jolokia-access.xml: |
    <?xml version="1.0" encoding="utf-8"?>
    <!-- Numbers may be read, nothing else: no list, no write, no operation. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands>
        <command>read</command>
      </commands>
    </restrict>
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  quorum: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9091
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9091
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9091
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this broker runs and no broker that can be reached has under-replicated partitions. Once that was so, only the
    # port counts until the process restarts; otherwise one bad broker would take all the others out of service.
    set -u
    . /etc/cpgen/live/gate.sh
    latch=/tmp/ready.latch
    read -ra process </proc/1/stat
    started=${process[21]} # the latch belongs to this process: /tmp may outlive it

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [ "$(cat $latch 2>/dev/null)" = "$started" ] && exit 0
    if [ -n "${CPGEN_GATE_SECONDS:-}" ]; then
      read -r uptime _ </proc/uptime
      [ $((${uptime%.*} - started / 100)) -ge "$CPGEN_GATE_SECONDS" ] && echo "$started" >$latch && exit 0
    fi
    state=$(value 127.0.0.1 kafka.server:type=KafkaServer,name=BrokerState)
    [ "$state" = 3 ] || { echo "broker state is ${state:-unknown}, not 3 (running)"; exit 1; }
    # To wait for a broker that is down would block the roll that may bring it back.
    open=$(reasons | while read -r reason; do [[ $reason == *": down" ]] || echo "$reason"; done)
    [ -z "$open" ] || { echo "$open"; exit 1; }
    echo "$started" >$latch
  gate.sh: |
    # What the readiness of a broker and its farewell share: how the brokers are.
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh

    # verdict HOST PORT: prints why the broker there is a reason to wait; nothing where it is not. One that starts answers
    # before it takes connections.
    verdict() {
      local partitions
      if ! is_open "$1" "$2"; then
        echo "$1: down"
      elif partitions=$(value "$1" kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions); then
        [ "$partitions" = 0 ] || echo "$1: $partitions under-replicated partitions"
      else
        echo "$1: port $CPGEN_JOLOKIA_PORT does not answer, though port $2 does"
      fi
    }

    # reasons: prints the verdict on every broker, all asked at once.
    reasons() {
      local peer
      while read -r peer; do verdict "${peer%:*}" "${peer##*:}" & done </etc/cpgen/live/brokers
      wait
    }
  jolokia.sh: |
    # value HOST MBEAN [ATTRIBUTE]: prints the number that the process there gives for it, cut to a whole one.
    value() {
      local reply
      reply=$(timeout 4 bash -c '
        exec 3<>"/dev/tcp/$1/$2" || exit 1
        printf "GET /jolokia/read/%s/%s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$3" "$4" >&3
        cat <&3' - "$1" "$CPGEN_JOLOKIA_PORT" "$2" "${3:-Value}" 2>/dev/null)
      [[ $reply =~ \"value\":(-?[0-9]+) ]] && echo "${BASH_REMATCH[1]}"
    }
  stop.sh: |
    #!/usr/bin/env bash
    # Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
    # stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
    # serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
    set -u
    . /etc/cpgen/live/gate.sh

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 0
    offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
    while [ "$SECONDS" -lt "$CPGEN_HOLD_SECONDS" ]; do
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting.
      held=$(reasons | while read -r reason; do
        if [ "${offline:-0}" = 0 ] || [[ $reason == *": down" ]]; then echo "$reason"; fi
      done)
      [ -z "$held" ] && exit 0
      sleep 2
    done
---
# Source: cpgen/kafka/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a broker: replication, request handling, log directories, traffic by topic, and the
    # controller, be it ZooKeeper's or KRaft's in the same process. Names are kafka_<domain>_<type>_<name>; nothing is
    # declared a counter, since newer agents would append _total to its name.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - kafka.controller:type=KafkaController,*
      - kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec
      - kafka.controller:type=ControllerStats,name=LeaderElectionRateAndTimeMs
      - kafka.controller:type=ControllerEventManager,*
      - kafka.coordinator.group:type=GroupMetadataManager,*
      - kafka.log:type=LogCleaner,name=DeadThreadCount
      - kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*
      - kafka.log:type=LogFlushStats,*
      - kafka.log:type=LogManager,*
      - kafka.network:type=RequestChannel,name=*
      - kafka.network:type=RequestMetrics,name=ErrorsPerSec,*
      - kafka.network:type=RequestMetrics,name=RequestsPerSec,*
      - kafka.network:type=RequestMetrics,name=*TimeMs,request=Produce
      - kafka.network:type=RequestMetrics,name=*TimeMs,request=Fetch*
      - kafka.network:type=SocketServer,*
      - kafka.server:type=BrokerTopicMetrics,name=*
      - kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=*
      - kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec,topic=*
      - kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=*
      - kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,*
      - kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent
      - kafka.server:type=KafkaServer,name=BrokerState
      - kafka.server:type=MetadataLoader,name=*
      - kafka.server:type=ReplicaFetcherManager,*
      - kafka.server:type=ReplicaManager,*
      - kafka.server:type=SessionExpireListener,*
      - kafka.server:type=ZooKeeperClientMetrics,*
      - kafka.server:type=broker-metadata-metrics
      - kafka.server:type=group-coordinator-metrics,*
      - kafka.server:type=raft-metrics
      - kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*
      - kafka.server:type=tenant-metrics,*
    blacklistObjectNames:
      - kafka.network:type=RequestMetrics,name=ErrorsPerSec,error=NONE,*
    rules:
      # Gauges, the totals of meters, the counts and quantiles of histograms.
      - pattern: '^kafka\.([\w.]+)<type=(\w+), name=([\w-]+)(?:, (\w+)="?([^",>]*)"?)?(?:, (\w+)="?([^",>]*)"?)?><>Value:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", "$6": "$7" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+(?:PerSec|RateAndTimeMs))(?:, (\w+)=([^,>]*))?(?:, (\w+)=([^,>]*))?><>Count:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", "$6": "$7" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+(?<!RateAnd)TimeMs)(?:, (\w+)=([^,>]*))?><>Count:'
        name: kafka_$1_$2_$3_count
        labels: { "$4": "$5" }
      - pattern: '^kafka\.(\w+)<type=(\w+), name=(\w+)(?:, (\w+)=([^,>]*))?><>(50|95|99|999)thPercentile:'
        name: kafka_$1_$2_$3
        labels: { "$4": "$5", quantile: "0.$6" }
      - pattern: '^kafka\.server<type=(\w+), name=(\w+IdlePercent)><>OneMinuteRate:'
        name: kafka_server_$1_$2_oneminuterate
      # The newer kind of metrics: one MBean, many attributes.
      - pattern: '^kafka\.server<type=raft-metrics><>current-state: (\w+)'
        name: kafka_server_raft_metrics_current_state
        value: 1
        labels: { state: $1 }
      - pattern: '^kafka\.server<type=socket-server-metrics, listener=(.+), networkProcessor=(\d+)><>(connection-count|connection-creation-rate|failed-authentication-rate):'
        name: kafka_server_socketservermetrics_$3
        labels: { listener: $1, network_processor: $2 }
      - pattern: '^kafka\.server<type=(broker-metadata-metrics|raft-metrics|group-coordinator-metrics)(?:, (\w+)=([^,>]*))?><>([\w-]+): [-.\dEN]'
        name: kafka_server_$1_$4
        labels: { "$2": "$3" }
      # Lag of consumer groups: Confluent Server with confluent.consumer.lag.emitter.enabled.
      - pattern: '^kafka\.server<type=tenant-metrics(?=.*\bconsumer-?[gG]roup="?([^",>]+))(?=.*\btopic="?([^",>]+))(?=.*\bpartition=(\d+)).*><>consumer-lag-offsets:'
        name: kafka_server_tenant_metrics_consumer_lag_offsets
        labels: { consumergroup: $1, topic: $2, partition: $3 }
---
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
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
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
    attach SCHEMA_REGISTRY_OPTS
    exec schema-registry-start /tmp/schema-registry.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
---
# Source: cpgen/schema-registry/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-schema-registry-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/schema-registry/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-schema-registry-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a Schema Registry: whether it is the one that writes, what it holds, and how it answers over
    # all endpoints together; errors are told apart by their HTTP status, the rate without one is their sum.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - kafka.schema.registry:type=master-slave-role,*
      - kafka.schema.registry:type=node-count,*
      - kafka.schema.registry:type=registered-count,*
      - kafka.schema.registry:type=deleted-count,*
      - kafka.schema.registry:type=api-*-count,*
      - kafka.schema.registry:type=*-schemas-created,*
      - kafka.schema.registry:type=*-schemas-deleted,*
      - kafka.schema.registry:type=jersey-metrics,*
      - kafka.schema.registry:type=jetty-metrics,*
    rules:
      - pattern: '^kafka\.schema\.registry<type=(\w+)-schemas-(created|deleted).*><>.*:'
        name: kafka_schema_registry_schemas_$2_count
        labels: { schema_type: $1 }
      - pattern: '^kafka\.schema\.registry<type=(master-slave-role|[a-z-]+-count).*><>.*:'
        name: kafka_schema_registry_$1
      # Attributes with a dot belong to a single endpoint.
      - pattern: '^kafka\.schema\.registry<type=jersey-metrics(?:.*http_status_code=(\w+))?.*><>(request-[a-z]+-rate|request-rate|request-latency-\w+|response-rate|response-byte-rate):'
        name: kafka_schema_registry_jersey_metrics_$2
        labels: { http_status_code: $1 }
      - pattern: '^kafka\.schema\.registry<type=jetty-metrics.*><>([\w-]+):'
        name: kafka_schema_registry_jetty_metrics_$1
---
# Source: cpgen/connect/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-connect-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  connect-distributed.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    group.id=orders-connect
    listeners=http://0.0.0.0:8083
    rest.advertised.port=8083
    plugin.path=/usr/share/java,/usr/share/confluent-hub-components
    config.storage.topic=orders-connect-configs
    config.storage.replication.factor=3
    offset.storage.topic=orders-connect-offsets
    offset.storage.replication.factor=3
    status.storage.topic=orders-connect-status
    status.storage.replication.factor=3
    key.converter=io.confluent.connect.avro.AvroConverter
    key.converter.schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
    value.converter=io.confluent.connect.avro.AvroConverter
    value.converter.schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
  pod.properties: |
    rest.advertised.host.name={podIP}
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
    logger.0.name=org.reflections
    logger.0.level=ERROR
  start.sh: |
    #!/usr/bin/env bash
    # Starts one Connect worker. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure connect-distributed.properties
    await_brokers
    export EXTRA_ARGS='-name connectDistributed'
    attach KAFKA_OPTS
    exec connect-distributed /tmp/connect-distributed.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
---
# Source: cpgen/connect/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-connect-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/connect/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-connect-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a Connect worker: the worker and its group, the state, errors and throughput of the
    # connectors and tasks it runs, and how far their consumers lag. Totals lose the suffix _total, since newer agents cut it
    # off and older ones do not.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - kafka.connect:type=connect-coordinator-metrics,*
      - kafka.connect:type=connect-worker-metrics,*
      - kafka.connect:type=connect-worker-rebalance-metrics
      - kafka.connect:type=connector-metrics,*
      - kafka.connect:type=connector-task-metrics,*
      - kafka.connect:type=sink-task-metrics,*
      - kafka.connect:type=source-task-metrics,*
      - kafka.connect:type=task-error-metrics,*
      - kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*
    rules:
      # States are text: the value is 1, the label says which.
      - pattern: '^kafka\.connect<type=(connector-metrics|connector-task-metrics), connector="?([^",>]+)"?(?:, task=(\d+))?><>status: ([\w-]+)'
        name: kafka_connect_$1
        value: 1
        labels: { connector: $2, task: $3, status: $4 }
      - pattern: '^kafka\.connect<type=(connect-worker(?:-rebalance)?-metrics|[a-z]+-task-metrics|task-error-metrics)(?:, connector="?([^",>]+)"?)?(?:, task=(\d+))?><>([\w-]+?)(?:-total)?: [-.\dEN]'
        name: kafka_connect_$1_$4
        labels: { connector: $2, task: $3 }
      - pattern: '^kafka\.connect<type=connect-coordinator-metrics, .*><>(assigned-connectors|assigned-tasks|failed-rebalance-rate-per-hour|last-heartbeat-seconds-ago|rebalance-rate-per-hour):'
        name: kafka_connect_connect_coordinator_metrics_$1
      - pattern: '^kafka\.consumer<type=consumer-fetch-manager-metrics, client-id="?([^",>]+)"?><>(records-lag-max|records-consumed-rate|bytes-consumed-rate):'
        name: kafka_consumer_consumer_fetch_manager_metrics_$2
        labels: { client_id: $1 }
---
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
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  kafka-rest.properties: |
    listeners=http://0.0.0.0:8082
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
    schema.registry.url=http://orders-schema-registry.streaming.svc.cluster.local:8081
  pod.properties: |
    id={pod}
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
    # Starts one REST Proxy. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure kafka-rest.properties
    await_brokers
    attach KAFKAREST_OPTS
    exec kafka-rest-start /tmp/kafka-rest.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
---
# Source: cpgen/rest-proxy/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-rest-proxy-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/rest-proxy/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-rest-proxy-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a REST Proxy: its connections and threads, and how it answers over all endpoints together;
    # errors are told apart by their HTTP status, the rate without one is their sum.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - kafka.rest:type=jersey-metrics,*
      - kafka.rest:type=jetty-metrics,*
    rules:
      # Attributes with a dot belong to a single endpoint.
      - pattern: '^kafka\.rest<type=jersey-metrics(?:.*http_status_code=(\w+))?.*><>(request-[a-z]+-rate|request-rate|request-latency-\w+|response-rate|response-byte-rate):'
        name: kafka_rest_jersey_metrics_$2
        labels: { http_status_code: $1 }
      - pattern: '^kafka\.rest<type=jetty-metrics.*><>([\w-]+):'
        name: kafka_rest_jetty_metrics_$1
---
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
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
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
    await_brokers
    mkdir -p /var/lib/kafka-streams/state
    attach KSQL_OPTS
    exec ksql-server-start /tmp/ksql-server.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
---
# Source: cpgen/ksql/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-ksql-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/ksql/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-ksql-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a ksqlDB server: its queries by state, the thread that runs commands, the memory of RocksDB,
    # the state of each Kafka Streams application, and how far consumers lag. Totals lose the suffix _total, since newer
    # agents cut it off and older ones do not.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats,*
      - io.confluent.ksql.metrics:type=_confluent-ksql-rest-app-command-runner,*
      - io.confluent.ksql.metrics:type=*ksql-rocksdb-aggregates,*
      - io.confluent.ksql.metrics:type=ksql-queries,*
      - kafka.streams:type=stream-metrics,*
      - kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*
    rules:
      - pattern: '^io\.confluent\.ksql\.metrics<type=_confluent-ksql-engine-query-stats.*\bksql_service_id="?([^",>]+)"?.*><>([\w-]+?)(?:-total)?:'
        name: ksql_ksql_engine_query_stats_$2
        labels: { ksql_service_id: $1 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=_?ksql-rocksdb-aggregates.*><>([\w-]+?)(?:-total)?: [-.\dEN]'
        name: ksql_ksql_rocksdb_aggregates_$1
      # States are text: the value is 1, the label says which. Agents of 0.18 cannot read that of Kafka Streams.
      - pattern: '^io\.confluent\.ksql\.metrics<type=_confluent-ksql-rest-app-command-runner.*><>status: (\w+)'
        name: ksql_ksql_rest_app_command_runner
        value: 1
        labels: { status: $1 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=ksql-queries.*\bstatus="?([^",>]+)"?.*><>(query-status|ksql-query-status|error-status): ([\w-]+)'
        name: ksql_ksql_metrics_ksql_queries_$2
        value: 1
        labels: { ksql_query: $1, status: $3 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=ksql-queries.*\bstatus="?([^",>]+)"?.*><>query-restart-total:'
        name: ksql_ksql_metrics_ksql_queries_query_restart
        labels: { ksql_query: $1 }
      - pattern: '^kafka\.streams<type=stream-metrics, client-id="?([^",>]+)"?.*><>state: (\w+)'
        name: kafka_streams_stream_metrics
        value: 1
        labels: { client_id: $1, state: $2 }
      - pattern: '^kafka\.streams<type=stream-metrics, client-id="?([^",>]+)"?><>(alive-stream-threads|failed-stream-threads):'
        name: kafka_streams_stream_metrics_$2
        labels: { client_id: $1 }
      - pattern: '^kafka\.consumer<type=consumer-fetch-manager-metrics, client-id="?([^",>]+)"?><>(records-lag-max|records-consumed-rate|bytes-consumed-rate):'
        name: kafka_consumer_consumer_fetch_manager_metrics_$2
        labels: { client_id: $1 }
---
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
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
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
    attach CONTROL_CENTER_OPTS
    exec control-center-start /tmp/control-center.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash, cat, mkdir, sleep and timeout, no more: newer images
    # carry neither curl nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "$1" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK: returns when COUNT of the HOST:PORT lines in FILE pass CHECK.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out.
    pod_properties() {
      local line
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/${CPGEN_POD_IP:-}}
        line=${line//"{hostIP}"/${CPGEN_HOST_IP:-}}
        line=${line//"{zone}"/${CPGEN_ZONE:-}}
        line=${line//"{ordinal}"/$ordinal}
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$((CPGEN_FIRST_ID + ordinal))}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # escaped TEXT: prints TEXT as a properties file carries it (Latin-1, backslash escapes).
    escaped() {
      local LC_ALL=C.UTF-8 text=$1 character code index
      for ((index = 0; index < ${#text}; index++)); do
        character=${text:index:1}
        printf -v code %d "'$character"
        case $character in
          \\) printf '\\\\' ;;
          $'\n') printf '\\n' ;;
          $'\r') printf '\\r' ;;
          $'\t') printf '\\t' ;;
          ' ') if [ "$index" = 0 ]; then printf '\\ '; else printf ' '; fi ;;
          *)
            if [ "$code" -lt 128 ]; then
              printf %s "$character"
            elif [ "$code" -lt 65536 ]; then
              printf '\\u%04x' "$code"
            else
              printf '\\u%04x\\u%04x' $((55296 + (code - 65536) / 1024)) $((56320 + (code - 65536) % 1024))
            fi
            ;;
        esac
      done
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is named after the property.
    secret_properties() {
      local file
      for file in /etc/cpgen/secrets/*; do
        [ -f "$file" ] || continue
        printf '%s=' "${file##*/}"
        escaped "$(cat "$file")"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        umask 077
        {
          cat "$config/$name" "$@"
          [ -f "$config/pod.properties" ] && pod_properties "${pod_file:-$config/pod.properties}"
          secret_properties
        } >"/tmp/$name"
      )
    }

    # agent PATTERN...: prints the first file that one of the patterns matches.
    agent() {
      local pattern file
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      echo "this image has none of: $*" >&2
      return 1
    }

    # attach NAME: adds the agents to the Java options in variable NAME. Only now, just before the process itself starts:
    # tools that ran before would have started them too, and clashed on their ports.
    attach() {
      local options=${!1:-} base=/usr/share/java jar
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar) || exit 1
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ]; then
        jar=$(agent $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar) || exit 1
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$1=$options"
    }
---
# Source: cpgen/control-center/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-control-center-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/control-center/configmap-monitoring.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-control-center-monitoring
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
data:
  prometheus-generated.yml: |
    # The Prometheus of Control Center. Brokers and controllers push to it by OTLP; which of their attributes become labels
    # is what Control Center's queries and the recording rules group by. The window takes batches that come late.
    global:
      scrape_interval: 60s
      evaluation_interval: 60s
    alerting:
      alertmanagers:
        - static_configs:
            - targets: [localhost:9093]
    rule_files:
      - recording_rules-generated.yml
      - trigger_rules-generated.yml
    otlp:
      promote_resource_attributes:
        - host.hostname
        - java.version
        - kafka.broker.id
        - kafka.cluster.id
        - kafka.version
        - type
    storage:
      tsdb:
        out_of_order_time_window: 10m
  recording_rules-generated.yml: |
    # What Control Center's pages ask for: figures of single partitions, added up ahead of time by broker, topic or cluster.
    groups:
      - name: control-center-pages
        rules:
          # Bytes on disk, without the log of the metadata quorum.
          - record: code:io_confluent_kafka_server_log_size_by_broker:total
            expr: sum by (kafka_broker_id, kafka_cluster_id) (io_confluent_kafka_server_log_size{topic!="__cluster_metadata"})
          - record: code:io_confluent_kafka_server_log_size_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_log_size{topic!="__cluster_metadata"})
          # Bytes in tiered storage: every replica reports the same ones, so topics and clusters count a partition once.
          - record: code:io_confluent_kafka_server_log_tier_size_by_broker:total
            expr: sum by (kafka_broker_id, kafka_cluster_id) (io_confluent_kafka_server_log_tier_size{topic!="__cluster_metadata"})
          - record: code:io_confluent_kafka_server_log_tier_size_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (max by (partition, topic, kafka_cluster_id) (io_confluent_kafka_server_log_tier_size))
          - record: code:io_confluent_kafka_server_log_tier_size_by_cluster:total
            expr: sum by (kafka_cluster_id) (max by (partition, topic, kafka_cluster_id) (io_confluent_kafka_server_log_tier_size))
          # Partitions and replicas.
          - record: code:io_confluent_kafka_server_partition_count_by_topic:total
            expr: count by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_replicas_count > 0)
          - record: code:io_confluent_kafka_server_partition_replicas_count_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_replicas_count)
          - record: code:io_confluent_kafka_server_partition_in_sync_replicas_count_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_in_sync_replicas_count)
          - record: code:io_confluent_kafka_server_partition_caught_up_replicas_count_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_caught_up_replicas_count)
          - record: code:io_confluent_kafka_server_partition_observer_replicas_count_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_observer_replicas_count)
          - record: code:io_confluent_kafka_server_partition_under_replicated_by_broker:total
            expr: sum by (kafka_broker_id, kafka_cluster_id) (io_confluent_kafka_server_partition_under_replicated)
          - record: code:io_confluent_kafka_server_partition_under_replicated_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_partition_under_replicated)
          - record: code:io_confluent_kafka_server_partition_under_min_isr_by_broker:total
            expr: sum by (kafka_broker_id, kafka_cluster_id) (io_confluent_kafka_server_partition_under_min_isr)
          # Fetch requests.
          - record: code:io_confluent_kafka_server_broker_topic_total_fetch_requests_rate_1_min_by_broker:total
            expr: sum by (kafka_broker_id, kafka_cluster_id) (io_confluent_kafka_server_broker_topic_total_fetch_requests_rate_1_min)
          - record: code:io_confluent_kafka_server_broker_topic_total_fetch_requests_rate_1_min_by_topic:total
            expr: sum by (topic, kafka_cluster_id) (io_confluent_kafka_server_broker_topic_total_fetch_requests_rate_1_min)
  trigger_rules-generated.yml: |
    # Alerts that users define in Control Center: it writes them here itself, and starts with none.
    groups:
      - name: c3-triggers
        rules: []
  alertmanager-generated.yml: |
    # The Alertmanager of Control Center, which adds receivers and routes as users define actions.
    global:
      resolve_timeout: 1m
      smtp_require_tls: false
    receivers:
      - name: default
    route:
      receiver: default
  web-config-prom.yml: |
    {}
  web-config-am.yml: |
    {}
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kraft
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
  ports:
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kraft/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kraft-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
  ports:
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service-external-0.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-0
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-0
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service-external-1.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-1
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-1
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service-external-2.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-2
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-2
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/schema-registry/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
  ports:
  - name: rest
    port: 8081
    protocol: TCP
    targetPort: rest
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/connect/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-connect
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
  ports:
  - name: rest
    port: 8083
    protocol: TCP
    targetPort: rest
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/rest-proxy/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
  ports:
  - name: rest
    port: 8082
    protocol: TCP
    targetPort: rest
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/rest-proxy/service-external.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-rest-proxy-external
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  selector:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
  ports:
  - name: rest
    port: 8082
    protocol: TCP
    targetPort: rest
---
# Source: cpgen/ksql/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
  ports:
  - name: rest
    port: 8088
    protocol: TCP
    targetPort: rest
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/ksql/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-ksql-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
  ports:
  - name: rest
    port: 8088
    protocol: TCP
    targetPort: rest
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/control-center/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-control-center
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
  ports:
  - name: http
    port: 9021
    protocol: TCP
    targetPort: http
  - name: prometheus
    port: 9090
    protocol: TCP
    targetPort: prometheus
---
# Source: cpgen/control-center/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-control-center-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
  ports:
  - name: http
    port: 9021
    protocol: TCP
    targetPort: http
  - name: prometheus
    port: 9090
    protocol: TCP
    targetPort: prometheus
---
# Source: cpgen/control-center/service-external.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-control-center-external
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  selector:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
  ports:
  - name: http
    port: 9021
    protocol: TCP
    targetPort: http
---
# Source: cpgen/schema-registry/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  minReadySeconds: 5
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: schema-registry
        app.kubernetes.io/component: registry
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: schema-registry
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "4bee150a32b91938fc13f7a7501aaf7a"
    spec:
      serviceAccountName: orders-schema-registry
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: schema-registry
                  app.kubernetes.io/component: registry
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: schema-registry
            app.kubernetes.io/component: registry
            cpgen.dev/platform: orders
      containers:
      - name: schema-registry
        image: confluentinc/cp-schema-registry:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: SCHEMA_REGISTRY_HEAP_OPTS
          value: "-Xms716m -Xmx716m"
        - name: SCHEMA_REGISTRY_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: SCHEMA_REGISTRY_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        ports:
        - name: rest
          containerPort: 8081
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /subjects
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: rest
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "250m"
            memory: "1Gi"
          limits:
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-schema-registry-config
      - name: live
        configMap:
          name: orders-schema-registry-live
      - name: exporter
        configMap:
          name: orders-schema-registry-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
---
# Source: cpgen/connect/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-connect
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  minReadySeconds: 30
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: orders
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "35e8c5cb8b7de99e5cbe83b7769a28a9"
    spec:
      serviceAccountName: orders-connect
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: connect
                  app.kubernetes.io/component: worker
                  cpgen.dev/platform: orders
                  cpgen.dev/cluster: main
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: connect
            app.kubernetes.io/component: worker
            cpgen.dev/platform: orders
            cpgen.dev/cluster: main
      containers:
      - name: connect
        image: confluentinc/cp-server-connect:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_HEAP_OPTS
          value: "-Xms1536m -Xmx1536m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        ports:
        - name: rest
          containerPort: 8083
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          httpGet:
            path: /health
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /health
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: rest
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "500m"
            memory: "2Gi"
          limits:
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-connect-config
      - name: live
        configMap:
          name: orders-connect-live
      - name: exporter
        configMap:
          name: orders-connect-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
---
# Source: cpgen/rest-proxy/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  minReadySeconds: 5
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: rest-proxy
      app.kubernetes.io/component: proxy
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rest-proxy
        app.kubernetes.io/component: proxy
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: rest-proxy
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "2a98d574032e8ecf3a0437d82802d7c5"
    spec:
      serviceAccountName: orders-rest-proxy
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: rest-proxy
                  app.kubernetes.io/component: proxy
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: rest-proxy
            app.kubernetes.io/component: proxy
            cpgen.dev/platform: orders
      containers:
      - name: rest-proxy
        image: confluentinc/cp-kafka-rest:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKAREST_HEAP_OPTS
          value: "-Xms716m -Xmx716m"
        - name: KAFKAREST_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: KAFKAREST_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        ports:
        - name: rest
          containerPort: 8082
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /v3/clusters
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: rest
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "250m"
            memory: "1Gi"
          limits:
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-rest-proxy-config
      - name: live
        configMap:
          name: orders-rest-proxy-live
      - name: exporter
        configMap:
          name: orders-rest-proxy-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
---
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-kraft
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 3
  serviceName: orders-kraft-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 20
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "69f9d33395138913544938a6a5a72df8"
    spec:
      serviceAccountName: orders-kraft
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: kraft
                app.kubernetes.io/component: controller
                cpgen.dev/platform: orders
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: orders
      containers:
      - name: kraft
        image: confluentinc/cp-server:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_HEAP_OPTS
          value: "-Xms1536m -Xmx1536m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_CLUSTER_ID
          value: c52Kpp1attqo4GUQCNFUBw
        - name: CPGEN_FIRST_ID
          value: "9990"
        - name: CPGEN_JOLOKIA_PORT
          value: "7777"
        ports:
        - name: controller
          containerPort: 9093
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        - name: jolokia
          containerPort: 7777
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: controller
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
            port: controller
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: controller
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "250m"
            memory: "2Gi"
          limits:
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: metadata
          mountPath: /var/lib/kafka/metadata
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-kraft-config
      - name: live
        configMap:
          name: orders-kraft-live
      - name: exporter
        configMap:
          name: orders-kraft-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: fast
      resources:
        requests:
          storage: "10Gi"
---
# Source: cpgen/kafka/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 3
  serviceName: orders-kafka-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 30
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "7245d1a5105f06071fa2ff280ead62e9"
    spec:
      serviceAccountName: orders-kafka
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 600
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: kafka
                app.kubernetes.io/component: broker
                cpgen.dev/platform: orders
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: orders
      containers:
      - name: kafka
        image: confluentinc/cp-server:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_HEAP_OPTS
          value: "-Xms4096m -Xmx4096m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_FIRST_ID
          value: "0"
        - name: CPGEN_CLUSTER_ID
          value: c52Kpp1attqo4GUQCNFUBw
        - name: CPGEN_WAIT_CONTROLLERS
          value: "2"
        - name: CPGEN_ZONE
          valueFrom:
            fieldRef:
              fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
        - name: CPGEN_JOLOKIA_PORT
          value: "7777"
        - name: CPGEN_READY_PORT
          value: "9092"
        - name: CPGEN_HOLD_SECONDS
          value: "180"
        ports:
        - name: replication
          containerPort: 9091
          protocol: TCP
        - name: internal
          containerPort: 9092
          protocol: TCP
        - name: external
          containerPort: 9094
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        - name: jolokia
          containerPort: 7777
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 9092
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 900
        readinessProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/ready.sh
          periodSeconds: 5
          timeoutSeconds: 10
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: 9092
          periodSeconds: 15
          timeoutSeconds: 10
          failureThreshold: 8
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /etc/cpgen/live/stop.sh
        resources:
          requests:
            cpu: "2"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: disk0
          mountPath: /var/lib/kafka/disk0
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-kafka-config
      - name: live
        configMap:
          name: orders-kafka-live
      - name: exporter
        configMap:
          name: orders-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: fast
      resources:
        requests:
          storage: "500Gi"
---
# Source: cpgen/ksql/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  serviceName: orders-ksql-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 15
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: ksql
      app.kubernetes.io/component: server
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: orders
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: ksql
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "27d094d815aa41bf38d5a946d1f10951"
    spec:
      serviceAccountName: orders-ksql
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: ksql
                  app.kubernetes.io/component: server
                  cpgen.dev/platform: orders
                  cpgen.dev/cluster: main
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: ksql
            app.kubernetes.io/component: server
            cpgen.dev/platform: orders
            cpgen.dev/cluster: main
      containers:
      - name: ksql
        image: confluentinc/cp-ksqldb-server:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KSQL_HEAP_OPTS
          value: "-Xms2457m -Xmx2457m"
        - name: KSQL_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: KSQL_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        ports:
        - name: rest
          containerPort: 8088
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /healthcheck
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: rest
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "500m"
            memory: "4Gi"
          limits:
            memory: "4Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: state
          mountPath: /var/lib/kafka-streams
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-ksql-config
      - name: live
        configMap:
          name: orders-ksql-live
      - name: exporter
        configMap:
          name: orders-ksql-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: state
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: orders
        cpgen.dev/cluster: main
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: fast
      resources:
        requests:
          storage: "50Gi"
---
# Source: cpgen/control-center/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-control-center
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.5.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
  serviceName: orders-control-center-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 5
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: control-center
      app.kubernetes.io/component: control-center
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: control-center
        cpgen.dev/config-checksum: ac0ee037e970e0ec8cc6c1e9ecf132fc
    spec:
      serviceAccountName: orders-control-center
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: control-center
                  app.kubernetes.io/component: control-center
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: control-center
            app.kubernetes.io/component: control-center
            cpgen.dev/platform: orders
      initContainers:
      - name: share-configuration
        image: confluentinc/cp-enterprise-control-center-next-gen:2.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        - "cp /etc/cpgen/monitoring/*.yml /mnt/config/"
        resources:
          requests:
            cpu: "1"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: monitoring
          mountPath: /etc/cpgen/monitoring
          readOnly: true
        - name: shared
          mountPath: /mnt/config
      containers:
      - name: control-center
        image: confluentinc/cp-enterprise-control-center-next-gen:2.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CONTROL_CENTER_HEAP_OPTS
          value: "-Xms6144m -Xmx6144m"
        - name: CONTROL_CENTER_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties"
        - name: CONTROL_CENTER_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        ports:
        - name: http
          containerPort: 9021
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 4
        livenessProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 8
        resources:
          requests:
            cpu: "1"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: data
          mountPath: /var/lib/confluent-control-center
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: monitoring
          mountPath: /etc/cpgen/monitoring
          readOnly: true
        - name: shared
          mountPath: /mnt/config
      - name: prometheus
        image: confluentinc/cp-enterprise-prometheus:2.5.0
        imagePullPolicy: IfNotPresent
        command:
        - prometheus-start
        workingDir: /var/lib/prometheus
        env:
        - name: CONFIG_PATH
          value: /mnt/config
        - name: SHOULD_LOG_TO_FILE
          value: "false"
        - name: LOG_FILE
          value: /dev/null
        - name: METRICS_RETENTION_DAYS
          value: "15d"
        ports:
        - name: prometheus
          containerPort: 9090
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /-/ready
            port: prometheus
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "500m"
            memory: "4Gi"
          limits:
            memory: "4Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: shared
          mountPath: /mnt/config
        - name: prometheus
          mountPath: /var/lib/prometheus
        - name: tmp-prometheus
          mountPath: /tmp
      - name: alertmanager
        image: confluentinc/cp-enterprise-alertmanager:2.5.0
        imagePullPolicy: IfNotPresent
        command:
        - alertmanager-start
        workingDir: /tmp
        env:
        - name: CONFIG_PATH
          value: /mnt/config
        - name: SHOULD_LOG_TO_FILE
          value: "false"
        - name: LOG_FILE
          value: /dev/null
        ports:
        - name: alertmanager
          containerPort: 9093
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /-/ready
            port: alertmanager
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "50m"
            memory: "256Mi"
          limits:
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: shared
          mountPath: /mnt/config
        - name: tmp-alertmanager
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-control-center-config
      - name: live
        configMap:
          name: orders-control-center-live
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent.license
      - name: monitoring
        configMap:
          name: orders-control-center-monitoring
      - name: shared
        emptyDir: {}
      - name: tmp-prometheus
        emptyDir: {}
      - name: tmp-alertmanager
        emptyDir: {}
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: fast
      resources:
        requests:
          storage: "50Gi"
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: prometheus
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: fast
      resources:
        requests:
          storage: "200Gi"
