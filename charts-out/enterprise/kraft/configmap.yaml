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
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.bootstrap.servers=orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093,orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093,orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://:9093
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,REPLICATION:PLAINTEXT
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    inter.broker.listener.name=REPLICATION
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    confluent.balancer.enable=true
    confluent.balancer.topic.replication.factor=3
    confluent.cluster.link.metadata.topic.replication.factor=3
    confluent.license.topic.replication.factor=3
    confluent.metadata.topic.replication.factor=3
    confluent.security.event.logger.exporter.kafka.topic.replicas=3
    kafka.rest.enable=false
    metric.reporters=org.apache.kafka.common.metrics.JmxReporter,io.confluent.telemetry.reporter.TelemetryReporter
    confluent.telemetry.exporter.controlcenter.type=http
    confluent.telemetry.exporter.controlcenter.enabled=true
    confluent.telemetry.exporter.controlcenter.metrics.include=io.confluent.kafka.server.broker.topic.bytes.in.rate.1.min|io.confluent.kafka.server.broker.topic.bytes.out.rate.1.min|io.confluent.kafka.server.broker.topic.failed.fetch.requests.rate.1.min|io.confluent.kafka.server.broker.topic.failed.produce.requests.rate.1.min|io.confluent.kafka.server.broker.topic.total.fetch.requests.rate.1.min|io.confluent.kafka.server.broker.topic.total.produce.requests.rate.1.min|io.confluent.kafka.server.controller.active.broker.count|io.confluent.kafka.server.controller.active.controller.count|io.confluent.kafka.server.controller.leader.election.rate.(?!.*delta).*|io.confluent.kafka.server.controller.offline.partitions.count|io.confluent.kafka.server.controller.unclean.leader.elections.rate.1.min|io.confluent.kafka.server.controller.unclean.leader.elections.total|io.confluent.kafka.server.log.log.end.offset|io.confluent.kafka.server.log.log.start.offset|io.confluent.kafka.server.log.size|io.confluent.kafka.server.log.tier.size|io.confluent.kafka.server.partition.caught.up.replicas.count|io.confluent.kafka.server.partition.in.sync.replicas.count|io.confluent.kafka.server.partition.observer.replicas.count|io.confluent.kafka.server.partition.replicas.count|io.confluent.kafka.server.partition.under.min.isr|io.confluent.kafka.server.partition.under.replicated|io.confluent.kafka.server.replica.manager.leader.count|io.confluent.kafka.server.replica.manager.partition.count|io.confluent.kafka.server.request.(?!.*delta).*|io.confluent.kafka.server.request.handler.pool.request.handler.avg.idle.percent.rate.1.min|io.confluent.kafka.server.request.queue.size|io.confluent.kafka.server.request.total.time.ms.p50|io.confluent.kafka.server.request.total.time.ms.p95|io.confluent.kafka.server.request.total.time.ms.p99|io.confluent.kafka.server.request.total.time.ms.p999|io.confluent.kafka.server.server.broker.state|io.confluent.kafka.server.socket.server.network.processor.avg.idle.percent|io.confluent.kafka.server.tenant.consumer.lag.offsets|io.confluent.kafka.server.tier.archiver.total.lag|io.confluent.kafka.server.tier.fetcher.bytes.fetched.total|io.confluent.kafka.server.tier.tasks.num.partitions.in.error|io.confluent.telemetry.http.exporter.batches.dropped|io.confluent.telemetry.http.exporter.batches.failed|io.confluent.telemetry.http.exporter.items.succeeded|io.confluent.telemetry.http.exporter.items.total|io.confluent.telemetry.http.exporter.send.time.total.millis
    confluent.telemetry.exporter.controlcenter.client.base.url=http://orders-control-center.streaming.svc.cluster.local:9090/api/v1/otlp
    confluent.telemetry.exporter.controlcenter.client.compression=gzip
    confluent.telemetry.exporter.controlcenter.api.key=unused
    confluent.telemetry.exporter.controlcenter.api.secret=unused
    confluent.telemetry.exporter.controlcenter.buffer.pending.batches.max=80
    confluent.telemetry.exporter.controlcenter.buffer.batch.items.max=4000
    confluent.telemetry.exporter.controlcenter.buffer.inflight.submissions.max=10
    confluent.telemetry.metrics.collector.interval.ms=60000
    confluent.telemetry.remoteconfig._confluent.enabled=false
    confluent.consumer.lag.emitter.enabled=true
  pod.properties: |
    node.id={id}
    advertised.listeners=CONTROLLER://{pod}.orders-kraft-headless.streaming.svc.cluster.local:9093
  log4j2.properties: |
    name=cpgen-reloaded
    monitorInterval=5
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
  start.sh: |
    #!/usr/bin/env bash
    # Starts one KRaft controller of a dynamic quorum, which may be a broker too. SIGTERM must end the script while it is
    # still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/node.sh
    . /etc/cpgen/config/jolokia.sh

    # claims: prints why a new cluster could replace one that exists. Fails if a controller leads.
    claims() {
      local peer host leader offset end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
      while read -r peer; do
        host=${peer%:*}
        [[ $host != "$HOSTNAME".* ]] || continue
        if ! leader=$(value "$host" kafka.server:type=raft-metrics current-leader) || ! offset=$(value "$host" "$end"); then
          echo "$host does not answer"
          continue
        fi
        [ "$leader" -lt 0 ] || return 1
        [ "$offset" -eq 0 ] || echo "$host holds metadata up to offset $offset"
      done <"$live/quorum"
      while read -r peer; do
        host=${peer%:*}
        offset=$(value "$host" "$end") || continue
        [ "$offset" -eq 0 ] || echo "$host holds metadata up to offset $offset"
      done <"$live/brokers"
    }

    configure_node
    # A controller with an empty disk joins the cluster that is there. It cannot vote before it has all metadata.
    member=--no-initial-controllers
    # Only the first one can begin a new cluster. For that, all others must say that they are empty too.
    if [ "$ordinal" = 0 ] && [ -z "${CPGEN_ONLY_JOINS:-}" ] && ! is_formatted; then
      said=
      while found=$(claims); do
        if [ -z "$found" ] || [ -e /tmp/format ]; then
          member=--standalone
          break
        fi
        if [ "$said" != "$found" ]; then
          echo "waiting: a new cluster begins when all controllers have said that they hold no metadata"
          echo "$found"
          echo "Only if no metadata can come back, begin it now: kubectl exec $HOSTNAME -- touch /tmp/format"
          said=$found
        fi
        sleep 2
      done
    fi
    kafka-storage format --ignore-formatted "$member" --cluster-id "$CPGEN_CLUSTER_ID" --config "$properties"
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA
    [ ! -e "$live/stopping.jar" ] || KAFKA_OPTS+=" -javaagent:$live/stopping.jar=/tmp/all-stop"
    exec kafka-server-start "$properties"
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it: the rest serves their probes, hooks and restarts.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    is_open() { timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null; }
    is_serving() { [[ $(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null) == *"Mode: "* ]]; }
    [[ $0 == */start.sh ]] || return 0
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    # Without a copy, the server starts with the properties of its last start, and formats nothing.
    config=/etc/cpgen/config logging=-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties
    [ -e $config/log4j2.properties ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
    [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || KAFKA_OPTS+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
    for jar in /usr/share/java/cp-base-*/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar; do
      [[ -f $jar && -n ${CPGEN_JOLOKIA_PORT:-} ]] || continue
      KAFKA_OPTS+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false,policyLocation=file://$config/jolokia-access.xml"
      break
    done
    export KAFKA_OPTS KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:-${CPGEN_HEAP_OPTS:-}} KAFKA_LOG4J_OPTS=${KAFKA_LOG4J_OPTS:-$logging}
    [ ! -s /tmp/zookeeper.properties ] || EXTRA_ARGS='-name zookeeper' exec zookeeper-server-start /tmp/zookeeper.properties
    for file in /tmp/{server,controller}.properties; do
      [ ! -s "$file" ] || EXTRA_ARGS='-name kafkaServer' exec kafka-server-start "$file"
    done
    exit 1
  fallback.sh: |
    # Loads the shared file of this name.
    # shellcheck disable=SC1090 # the shared file, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
  node.sh: |
    # Loads the shared file of this name.
    # shellcheck disable=SC1090 # the shared file, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
  jolokia.sh: |
    # Functions that read the MBeans of a Kafka node through Jolokia.

    # answer HOST MBEAN [ATTRIBUTE]: prints what the process there replies, as JSON.
    answer() {
      timeout 4 bash -c '
        exec 3<>"/dev/tcp/$1/$2" || exit 1
        printf "GET /jolokia/read/%s/%s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$3" "$4" >&3
        cat <&3' - "$1" "$CPGEN_JOLOKIA_PORT" "$2" "${3:-Value}" 2>/dev/null
    }

    # value HOST MBEAN [ATTRIBUTE]: prints the number that the process there gives for it, cut to a whole one.
    value() {
      local reply
      reply=$(answer "$@")
      [[ $reply =~ \"value\":(-?[0-9]+) ]] && echo "${BASH_REMATCH[1]}"
    }
  jolokia-access.xml: |
    <?xml version="1.0" encoding="utf-8"?>
    <!-- Only what probes, start scripts, the Jobs of plans and `cpgen status` read. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands/>
      <allow>
        <mbean>
          <name>kafka.cluster:type=Partition,name=AtMinIsr,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.cluster:type=Partition,name=Under*,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.controller:type=KafkaController,name=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.cpgen:type=Clients,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
        <mbean>
          <name>kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.log:type=Log,name=Size,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.log:type=LogCleaner,name=DeadThreadCount</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.log:type=LogManager,name=OfflineLogDirectoryCount</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=FetcherLagMetrics,name=ConsumerLag,*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=KafkaServer,name=BrokerState</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=KafkaServer,name=ClusterId</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=MetadataLoader,name=CurrentMetadataVersion</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=ReplicaFetcherManager,name=*,clientId=Replica</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=ReplicaManager,name=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=app-info,id=*</name>
          <attribute mode="read">Version</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=raft-metrics</name>
          <attribute mode="read">current-leader</attribute>
          <attribute mode="read">current-state</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=replica-fetcher-metrics,*</name>
          <attribute mode="read">response-total</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: cd1a342241cfe68fa495ba671d6d88cd
