---
# Source: cpgen/zookeeper/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: legacy-zookeeper
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: zookeeper
      app.kubernetes.io/component: ensemble
      cpgen.dev/platform: legacy
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: legacy-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: legacy
---
# Source: cpgen/zookeeper/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-zookeeper
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/zookeeper/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-zookeeper-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  zookeeper.properties: |
    dataDir=/var/lib/zookeeper/data/zookeeper
    dataLogDir=/var/lib/zookeeper/log/zookeeper
    clientPort=2181
    tickTime=2000
    initLimit=10
    syncLimit=5
    maxClientCnxns=60
    autopurge.snapRetainCount=3
    autopurge.purgeInterval=24
    4lw.commands.whitelist=srvr,mntr,ruok
    admin.enableServer=false
    quorumListenOnAllIPs=true
    server.1=legacy-zookeeper-0.legacy-zookeeper-headless.streaming.svc.cluster.local:2888:3888
    server.2=legacy-zookeeper-1.legacy-zookeeper-headless.streaming.svc.cluster.local:2888:3888
    server.3=legacy-zookeeper-2.legacy-zookeeper-headless.streaming.svc.cluster.local:2888:3888
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
  start.sh: |
    #!/usr/bin/env bash
    # Starts one ZooKeeper server. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure zookeeper.properties
    while IFS='=' read -r key value; do
      case $key in
        dataDir) mkdir -p "$value" && echo $((ordinal + 1)) >"$value/myid" ;;
        dataLogDir) mkdir -p "$value" ;;
      esac
    done </tmp/zookeeper.properties
    export EXTRA_ARGS='-name zookeeper'
    attach KAFKA_OPTS
    exec zookeeper-server-start /tmp/zookeeper.properties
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
# Source: cpgen/zookeeper/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-zookeeper-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this server belongs to a quorum. One that has lost it says that it is not serving requests.
    reply=$(timeout 3 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && cat <&3' 2>/dev/null)
    [[ $reply == *"Mode: "* ]]
---
# Source: cpgen/zookeeper/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-zookeeper-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a ZooKeeper server: its load, its latency, its tree, and its part in the ensemble. The
    # MBeans of single connections are left out.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - org.apache.ZooKeeperService:*
    blacklistObjectNames:
      - org.apache.ZooKeeperService:name1=Connections,*
      - org.apache.ZooKeeperService:name3=Connections,*
    rules:
      # A server of an ensemble, as Leader, Follower or Observer, or one that stands alone.
      - pattern: '^org\.apache\.ZooKeeperService<name0=\w+(?:, name1=replica\.(\d+), name2=(\w+))?><>(OutstandingRequests|\w+RequestLatency|NumAliveConnections|MaxClientCnxnsPerHost|Packets\w+|FsyncThresholdExceedCount|AuthFailedCount|DataDirSize|LogDirSize|PendingRevalidationCount|ElectionTimeTaken):'
        name: zookeeper_$3
        labels: { server_id: $1, member_type: $2 }
      - pattern: '^org\.apache\.ZooKeeperService<name0=\w+(?:, name1=replica\.(\d+), name2=(\w+))?, name[13]=InMemoryDataTree><>(NodeCount|WatchCount):'
        name: zookeeper_inmemorydatatree_$3
        labels: { server_id: $1, member_type: $2 }
      - pattern: '^org\.apache\.ZooKeeperService<name0=ReplicatedServer_id(\d+)><>QuorumSize:'
        name: zookeeper_status_quorumsize
        labels: { server_id: $1 }
---
# Source: cpgen/kafka/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-kafka-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  server.properties: |
    zookeeper.connect=legacy-zookeeper-0.legacy-zookeeper-headless.streaming.svc.cluster.local:2181,legacy-zookeeper-1.legacy-zookeeper-headless.streaming.svc.cluster.local:2181,legacy-zookeeper-2.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
    listeners=REPLICATION://:9091,INTERNAL://:9092
    listener.security.protocol.map=REPLICATION:PLAINTEXT,INTERNAL:SASL_SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs,/var/lib/kafka/disk1/logs
    auto.create.topics.enable=false
    listener.name.internal.ssl.keystore.type=PEM
    listener.name.internal.ssl.client.auth=none
    listener.name.internal.sasl.enabled.mechanisms=PLAIN
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
  pod.properties: |
    broker.id={id}
    advertised.listeners=REPLICATION://{pod}.legacy-kafka-headless.streaming.svc.cluster.local:9091,INTERNAL://{pod}.legacy-kafka-headless.streaming.svc.cluster.local:9092
    broker.rack={zone}
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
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
  name: legacy-kafka-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  quorum: |
    legacy-zookeeper-0.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
    legacy-zookeeper-1.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
    legacy-zookeeper-2.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9091
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9091
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9091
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
  name: legacy-kafka-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
# Source: cpgen/zookeeper/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-zookeeper
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
  ports:
  - name: client
    port: 2181
    protocol: TCP
    targetPort: client
  - name: peer
    port: 2888
    protocol: TCP
    targetPort: peer
  - name: election
    port: 3888
    protocol: TCP
    targetPort: election
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/zookeeper/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-zookeeper-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
  ports:
  - name: client
    port: 2181
    protocol: TCP
    targetPort: client
  - name: peer
    port: 2888
    protocol: TCP
    targetPort: peer
  - name: election
    port: 3888
    protocol: TCP
    targetPort: election
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-kafka-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/zookeeper/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: legacy-zookeeper
  namespace: streaming
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 3
  serviceName: legacy-zookeeper-headless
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
      app.kubernetes.io/name: zookeeper
      app.kubernetes.io/component: ensemble
      cpgen.dev/platform: legacy
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/component: ensemble
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: zookeeper
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: e0b334f0e04be273af7bab4d34acc4bc
    spec:
      serviceAccountName: legacy-zookeeper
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
                app.kubernetes.io/name: zookeeper
                app.kubernetes.io/component: ensemble
                cpgen.dev/platform: legacy
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: zookeeper
            app.kubernetes.io/component: ensemble
            cpgen.dev/platform: legacy
      containers:
      - name: zookeeper
        image: confluentinc/cp-zookeeper:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_HEAP_OPTS
          value: "-Xms512m -Xmx512m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j.configuration=file:/etc/cpgen/config/log4j.properties"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        ports:
        - name: client
          containerPort: 2181
          protocol: TCP
        - name: peer
          containerPort: 2888
          protocol: TCP
        - name: election
          containerPort: 3888
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: client
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/ready.sh
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: client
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
        - name: data
          mountPath: /var/lib/zookeeper/data
        - name: log
          mountPath: /var/lib/zookeeper/log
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
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-zookeeper-config
      - name: live
        configMap:
          name: legacy-zookeeper-live
      - name: exporter
        configMap:
          name: legacy-zookeeper-exporter
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels:
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/component: ensemble
        cpgen.dev/platform: legacy
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "10Gi"
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: log
      labels:
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/component: ensemble
        cpgen.dev/platform: legacy
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "10Gi"
---
# Source: cpgen/kafka/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: legacy-kafka
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 3
  serviceName: legacy-kafka-headless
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
      cpgen.dev/platform: legacy
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "77b6b4bad2c2b1f620e7a7884d55c4f1"
    spec:
      serviceAccountName: legacy-kafka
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
                cpgen.dev/platform: legacy
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: legacy
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_HEAP_OPTS
          value: "-Xms2048m -Xmx2048m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j.configuration=file:/etc/cpgen/config/log4j.properties"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_FIRST_ID
          value: "0"
        - name: CPGEN_WAIT_ZOOKEEPER
          value: "1"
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
            cpu: "1"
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
        - name: disk0
          mountPath: /var/lib/kafka/disk0
        - name: disk1
          mountPath: /var/lib/kafka/disk1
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
          name: legacy-kafka-config
      - name: live
        configMap:
          name: legacy-kafka-live
      - name: exporter
        configMap:
          name: legacy-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-tls
              items:
              - key: tls.crt
                path: listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: kafka-tls
              items:
              - key: tls.key
                path: listener.name.internal.ssl.keystore.key
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: listener.name.internal.plain.sasl.jaas.config
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: legacy
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "100Gi"
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk1
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: legacy
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "100Gi"
