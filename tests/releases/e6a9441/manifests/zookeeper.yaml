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
# Source: cpgen/schema-registry/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: legacy-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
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
# Source: cpgen/schema-registry/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/rest-proxy/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/ksql/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: legacy-provisioning
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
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
    numbers ordinal
    while IFS='=' read -r key value; do
      case $key in
        dataDir) mkdir -p "$value" && echo $((ordinal + 1)) >"$value/myid" ;;
        dataLogDir) mkdir -p "$value" ;;
      esac
    done </tmp/zookeeper.properties
    export EXTRA_ARGS='-name zookeeper'
    attach KAFKA
    exec zookeeper-server-start /tmp/zookeeper.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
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
    listener.security.protocol.map=REPLICATION:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs,/var/lib/kafka/disk1/logs
    auto.create.topics.enable=false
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

    own=$config/broker-$id.properties
    pod_file=$config/pod-$id.properties
    [ -f "$pod_file" ] || pod_file=$config/pod.properties
    [ -f "$own" ] || own=
    configure server.properties $own
    if [ -n "${CPGEN_WAIT_ZOOKEEPER:-}" ]; then
      await "$CPGEN_WAIT_ZOOKEEPER" $live/zookeeper is_serving
      # A migration to KRaft that was taken back leaves its metadata. The next try must not begin with it.
      [[ $(</tmp/server.properties) == *zookeeper.metadata.migration.enable=true* ]] ||
        rm -rf /var/lib/kafka/*/logs/__cluster_metadata-0
    fi
    if [ -n "${CPGEN_WAIT_CONTROLLERS:-}" ]; then
      kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config /tmp/server.properties
      await "$CPGEN_WAIT_CONTROLLERS" $live/controllers is_open
    fi
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA
    exec kafka-server-start /tmp/server.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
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
  zookeeper: |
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
    # port counts until the process restarts; otherwise one bad broker would take all the others out of service. The port is
    # all that counts where the image has no Jolokia.
    set -u
    . /etc/cpgen/live/gate.sh
    latch=/tmp/ready.latch
    read -ra process </proc/1/stat
    started=${process[21]} # the latch belongs to this process: /tmp may outlive it

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [ -e /tmp/without-jolokia ] && exit 0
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
  stop.sh: |
    #!/usr/bin/env bash
    # Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
    # stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
    # serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
    set -u
    . /etc/cpgen/live/gate.sh

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 0
    [ -e /tmp/without-jolokia ] && exit 0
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
      - kafka.log:type=Log,name=Size,*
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
  name: legacy-schema-registry-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  schema-registry.properties: |
    listeners=http://0.0.0.0:8081
    kafkastore.bootstrap.servers=PLAINTEXT://legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092,PLAINTEXT://legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092,PLAINTEXT://legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
    kafkastore.topic.replication.factor=3
    schema.registry.group.id=legacy-schema-registry
    inter.instance.protocol=http
  pod.properties: |
    host.name={podIP}
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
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
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
    }
---
# Source: cpgen/schema-registry/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-schema-registry-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/schema-registry/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-schema-registry-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
# Source: cpgen/rest-proxy/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-rest-proxy-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  kafka-rest.properties: |
    listeners=http://0.0.0.0:8082
    bootstrap.servers=legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
    schema.registry.url=http://legacy-schema-registry.streaming.svc.cluster.local:8081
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
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
    }
---
# Source: cpgen/rest-proxy/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-rest-proxy-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/rest-proxy/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-rest-proxy-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
  name: legacy-ksql-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  ksql-server.properties: |
    bootstrap.servers=legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
    ksql.service.id=legacy-ksql_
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
    ksql.schema.registry.url=http://legacy-schema-registry.streaming.svc.cluster.local:8081
    listeners=http://0.0.0.0:8088
  pod.properties: |
    ksql.advertised.listener=http://{pod}.legacy-ksql-headless.streaming.svc.cluster.local:8088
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
    for file in /etc/cpgen/connect-login/*/*/*; do
      [ -f "$file" ] || continue
      login=$(<"$file") # name:password
      (umask 077 && printf 'username=%s\npassword=%s\n' "$(escaped "${login%%:*}")" "$(escaped "${login#*:}")" \
        >/tmp/connect-login.properties)
    done
    await_brokers
    mkdir -p /var/lib/kafka-streams/state
    attach KSQL
    exec ksql-server-start /tmp/ksql-server.properties
  functions.sh: |
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
    }
---
# Source: cpgen/ksql/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-ksql-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
---
# Source: cpgen/ksql/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-ksql-exporter
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
# Source: cpgen/provisioning/configmap-program.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-provisioning-program
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAUAAQAZGV2L2NwZ2VuL0FjbHMuY2xhc3P+ygAAtVoJfBTl2f8/k2RndzOQsAFxQXGBAMkmYQEPaIJACIlEk4AQggHFTnYnycpmJ+5sgOBdqbZaD7xFa69P6VePCpWQhHrX2npUrdXa2lZ7aO/WXtaiyPe8M5Nks7tJNtjvR5h55533eZ/7emef+7j/MQCLpZPdkJAlI1tBDhyE/AvUbWogokbbAmtaLtCCcYJjaTgaji8jZBUVN7nghEuGW0EuFMLEkLYtEOxs06KBymDEIOSooY5wlDC3To+1BdRONdiuBbaqrVvVQDAS1qJxI2CuCFSKa4XYbqKCPOQznu1qNK6FCMV1Qb0j0KoacS22oyMSuEANbjX0aCCkxtWWcDQUOJOfGvSQZoJ7FBRgMoPHtE49xvR66oaIWmfOVcg4jjDJZK0rHo4EVqtGe73a6cYUZLngxTQZ0xWcgBMJpal06x0djF0NRgSPK5mAcLStJhxh6lgmlQ3NhPlpuB0ZqiIXJ8EnY6aCWZhNKMxEVAQlpBnBWLhFsyQdLBof0uKxNLIqYft1mtEViVe4MQdzZcxTUIRiwsJx78Bq2aZGujSmd15ROgosgs8SDzVd8a6YxjhLUCqjTMF8BAizM4BhNbRpjGsyo0i2X9b9Qn4zpPsqPRLh+bAezcUCnKzgFJxKcIZZRmpcZ5UeN7CLubzWnmelLcYSGZ9SUI4KtrLUJQS5XTUatB1x01c2CYjTFSwTbGRHeVrGCvaMzLTmxnKsVFCFVexULONYN2HRKCK0oIOaYVTpvFqPVAsYlmYNzpCxWkEtzmRDHR84wdUZC0eD4U41kize9XF+01bh4TBSp6AeDcL5OzsjDHTSMAm2dkVNcQdq7AGLci3OlrFOwXo0EiYMrWWnJOQxTZ1dca22tbLFYNYJVUWpeh0VQ1o7aBqGar0Wz8UGnKOgGZtYYWqIQ8+UNIiKN8k4l+13CDSoR4NdsRiTFqjeoQW7BMrqHUGtUwzc2IwtCs7Hp9mq2Cyr1C6DLXTqMOE1tsf07WpLRGOyWghLRlKLFovpMYNpZXzhePeqsCGAQoPIZISGBbbGmKaZgS2ILA8IbQraEWYvVIMCgrClqG54yE6UI0OO8ZhWryvDbDNGV4cZ2dZiq4IIOtgZWvVYNbNEmFU0BlhxkwDUFXQK15LDRnVHZ7zbzdE9psAA0+3UdoSNOBscszvMugRVHs5h2wSn2wkXfzIGPxn7HmShW8FOXERwm85QadQKAy5M7xGNOr8dNFoPsnGJgktxGccLNnxWbWkKN8Up2a1wnXYhR1gRra/AZ2RcqWAXPsupPHkhm0Gwna2PrfHcopEZHYG6kfEmssZexXzk4BIPHPic0MnnCfWZYEv23RGFLNi8VsEXcB2L6QJdpEZfMoJkC3HiBrahmGboXbGg5sZu3CTjZgW34Fb27AzLDUbXqcbZnk8vSo2DmRctAvvtCu4Q8dihGo2cGISl71FwF+5mKjm6GHFVWM3ctHhSpty4B1+S8WUFX8FXCWUjBZMB9ll/1qCxu5OZcrfG9A5rq6RIO4hyXDuysP+HnZhFxaLgcHgf9sr4uiDuf0cprwa3WmvBWbStPDZyEvZgau5nHju1WEfYMMz4/CAekvFNQdDDo0jLTsdrBwEtisYnoLSbcMzfTygYstDKWEztruP45sY+ZDlxgAnWO0VRwRCGsBcu03vRJ6NfUH2IUDQGwjUD0IRlx0LwILxpXI8qeEwEZlfY2BDdGtW3m1p9VEjyUUHYozKe5ricGCBauww14sYz+K6MZxV8D98f1lsMmJtsVodrWpNsfSDzpis3ZDyv4AXhKVM71K0ah4WgGt8YjrdX2X7DAnsKPxD9zEtJCX2A+yYZrxAWZGzVtjk58aoo5NQODiAv4zWB4XVCbOQ6PL17pBI0PoMubnLiDSakXRcGU4OfCkLeJFyehtVx4ErR/DiNurhJlKw/F8T8gqCNQyo2c2MhTKltRdXwNs6R8UtuRIe8STiSE7/muaLNatnO84qLNleWbTqv2Il3uEQtXHh+4SJhmL9V8Dv8nj2N+8aIGtQqI1ziLslIhmns0oU/4k8y/qzgL/jrgKlb5OhBNSJyx7o1axpFd5r8qkJQ8zcFf8c/CLlxfUMnq6BKFUXj3KLU1WkTwL/wvox/K3hVJJWJQwuqo10dYvv/KDhsb1+nb7e2l/FRSu3I6duND5ElKmOOOcu56+RgToRTRmk9RlQoWydlKZRNOUxUZ1IgXThmM5NsYZwlSVbISS6W5nY9FhJ1Vd1wZtOLp4ZyFVJoAocwfSgylo5NQWIcfJnyFMqnSSyT2LAEOhon6UOAiB/vix0nKzSFjmO9dCZmvQWZbJgYEly4j45XyEvTuH5Yu666pvac6lWjHUukz5R0AoH8TppBgBCaT8EbOJPth2YpNFt0SQ4u+dSI4eF65XkPXDSXQzHNyzj2/Jdm0ujYScUEqcIniC3h4pBKCSsSiapqV2PrRcEaDQ4LwWbz3pLer9gLaL5CAVrAnBvxmKZyWzN9WClvzQoAvlXk0iI6WaZTFDqVTuMENcI67jY7RKO7JG1flLYQHo7HTUvoUzKVK1RBS5mklHX2IQf3jkw5+zyHRMKMdJQPrjSJX6bQclrBeTloTQtbHA0mTZ/NnRytVKiK2ACzuI1PCqrDuveRkn3CVjUKiugMwvHDiB86xOGKwE213GgQR77AsHgZTupNBiWc0K5uoDpuV6k+qYdIXSqSzUm0RqG1dDYnjZAW0eL2SVxtUXrKMjhxG9hk4LyN1lOjTBvEeRsLLjBOeA9yaaOCejqHfX+0lijV1kRs3aTQZjqXDUY0VeIg9vRj7tvEYpE+tih0PomDkLg+cGI6WnAb4bR0LbUomE/BsatEe8pNGrXK1KZQu4BKSHLWAlbaxBgHg3BMa+CurCsS8UCh2lwsoDqh5ohCHcQZwh1ke//Eaq4a3GRQzZ1CzReOreFkUA8m0EZhtXGFumgbhzy9NflERLTgQmY7FOoWTqi0afE1sVVaq8obyHTRsLhUF45u1ULiPFykftpJl3ABR5cSvCNx2yTQX67QFfQZTqcxrUPfZtVOI0JsEtWELtPwM4kq8yjCRVfT52T6vELX0LXs5SmHDGu64mwcnBTlqtWVDWeItDYt9SjCXmWa8XUKXU/c7mfHzZPY2UVJsknbVUzE827aRTcJ7m8mVBaNjGPUDDVgk1wM76ZbxRn2rU66XTT65lGmmL1ToT1mN6UaK3U9oqlRIYS7FfqikIC8qrquurF6lQd5eN5JX2Y+2CtEE0hfVehrxK11VrtqjNDZbGIVIktIYa9CXyduuJ0tljMZQ8cww0jP9NSiODmyCjO4X6EHhBk41FCoUjhRPuqE6X1ToYdFuZAb5HpdDUeNs7RuN66g/Qp9ix5hllrVMFuMf/SqYfCUU3Rs1JPyBce02APIIoTSdRtpPjdlzG3qJ6TiJia7yjwFymOn0Rq6Olq0WKMoHQgT1sd5Kw569rN7kHRDpscGev3hTLEBrA+3RVXrA8aW5EPNpSOJZsCOl2YYRSuW8T/TU8WxdViQN3OUuG6mCua1oyhDehJnllUcExDjo3mZ4jsm/kdLXBlvlMnnq6V+gS4DXWayVwJYkx4O2Zrc/t9043FIUXzCS+q2BLdpwmnSie/4lJV2v7yI2tESUgutyqRwCWHtuGqTsYzJNHmPjWTQUwoXp5s8zfyKkoQ8Q/Yy+wSaDuuphIqU6jZjtGm5OyXd5MkEfYzwcAyP45b8IkLjsZAxRuOYFtfCoSIhTZc5SCjnHxt04FtUIfeF7vVmI11jBlaXqNTmCzAudTi5x7lhUjvrtXi7HjLyHPSmm35GP5fpFwq9RW8TZg0hDUe36Vu1QJ2JgSHUVlV0WN2cRDsSn15IpNQGshCsVqOhiGYU1un61q4x5DEMMPlUMvOXFsrRYYtT31apkcj6cFyryKcgS+XXol75jUKv02v54u+3SZFm5JaxKU+m3wvoPyj0Q3o1n/6UBDqKJTDoXwToXxV6mV7Jp78lnSaNZK359I8RvhPX5rnoX6Isel+hf9MH4iNeeKdm/hagNp8Os+mllKK1+biOCTkiCPlYoZfEkwR+kkih5/jJIYlqTspW6Hv0fX5yuCVZcsqSS8ELkptJThGuRbd1LF4zYDV3/P9bjb188+gNWrIFOCWFsMoMfr6Qrhm+qB73iU8Mvnh72PBVVtWV+2i+r0qPsb/GfeG44Rs4u/LpMd/QV5L5TmkiV88+8THLR04pnxsf8pFPj/KFiPIlzwhqa2KxThZCnqLQi/SDfGkqoSTTH9dY4F4BPk2h5+mFfOkEwprMwTNKCHkuaUYu3qb78yVfOjNqYstTndJsrkRZYoaPy3EtVC7EMIdzpzllNWpikumdJ+gtUuhH9BqLqTYa1WJVEdUwNEOWStJ1YfanXhbw0Mjuh2QpQJiTkXXJEofaGaMv5WbCWowFcEICkAWP+LEZj0RPlG/eCzCZ75P4fw71gqiPR0t5dTbfJ/sPgvwlByD7Sw9ggr/sACbt43mifr4ehxy+FvLKOXBhLjd+83i3Ip4zEOdeQuz0BOMUO7UdwpTmg5ha538E8n4c34cZEnpQ2AP/E1jQB05S9aV94ILgTpTyYCkx6PKGkrIeVPaguh9nAX1Yk8WzG8r6sFHCxr1HX9mL/PrSHpz3JNQ9yCl9vORhcJsmfoqCzZBMIucyaUApzwZwGguiDguxDot4zWm86mQ041RoWEyHeFUBso9gtoy1MhYfxsKVMjYr9G1+kc0cP0qP80iiJ5j9J+kpm7/XIPPWwC6bv4ZDCPJdK88u9ZeVeLP70SoIv0CCN7sPUcFe9j5/Dy4szxlY6RgYyN5svzenxOso88r96LLhWGCTvI5+7AD8/bgYLLXLN5qT8sDkVdbkPpM+wfR81rLQohOns2aXYSbOZBGcxWzXoQL1WIUGZrwZUXwaV6LNZD4XdET8WoyZX5vC9NNwiwMtHgmmy1mpWXyfZjNd7y8t6cfVNsGlvbjm4UEjmWiu3MqkRDAFHfZ+3+H9uKe29uN93aaWXi3xXN+DG3twWy/u7MUX60s8X0t4vrehxPONhOcHyrMPYR8T8K3ynBLPI+abnnKH12Hb0S4xMg1pN8tWHgA7WO5km/n2Hkxj43p8Dwq82T14Yg9yvc4ePHknJh/CU80lvfhOP54DDuLFx72sq+XNh/Byc2mJ54cWBWUH8aNDqGn2l3h+bM14nd7sg/jJQfysD2+Z9rnDm/PwoE5qTB+7kMURY88z2Nji8LGWZ2Mbm+R2FuoONtputGMnK/Qi3I5LcC8uZQIuw7M8fhGX42Vu/IWuSpB9FNWQZTwjY7eMe2TcJ+NBGW+z5QJHsMKc7s3/AEtsiT/DMr4Ld9sOPo/JIL7n+T2/8vymB+/uxx968N6Q2hzm66tYTU5y2WqfzVFBzOay/f7TBPggGeAaG9t3GfB6usHW7/WsfREqbjuED1ldR+r8ffg4weG7hxyeVXK0PNtye5J6yWGN3DxiNdFE++4Rl4L9NPU+uApo+l44CuhEa+lJ/NxDM+8UL07cizx7tp8KgX6aI4zUih67CqiopJf8QypaZIZGQe0NmIUbOZTtxim4CWfgZmzBLewut7LSbsNnef5aVtD1uMNUx0NwHEGejA0s/aPsZjnmUDzJWC6z1qyJZwb/jrIkUxY5khaZ66ZkuC43dZ2cuo7/PsAEW0fP5rtFJWRbxBL2dxGoff7Ssj4q47zdRwsl9NLiPjpdYt283UeVWdi4L0njkXxJVFe2iVwnGOP72bZj1vMu1QQzvjeU2eqeUWare0N5tje7tJ9Ws1LoLAl7j74l0kNpHzVwcqB1HP77qQlMRPOQkqyso7KSWpjoIEe4EPuWZipiIqQjmGy5wWHMHgpjzCoXFDarc5lIkQ0n+kt66Lw+UgV7JcmmrDEM1zA2TKENo1gwpoMni6KFRfHSoChCduZbOlwUpc29FNrYT2HBsxXeBcNbBcM6M2y/jg1ynZhrNzHXmzED57IvnscRfUsCh5KovS1qycdZSZjy0yWlHAMFg71k9NF2M32WOw/RzmavfJAuLnd5XV5nH13G3HhdfXQlYQ9mlXkdh2hX8366yuvqpS/0042A13WQdlsWYEI7BbTb62b92RhsOS6wdmO2JngdPXRLAd0mwiPdwQ65n+5iT+V9y3O97gFs3hwLnZfnTGz3MDb3ILahpObnCAasYVGs5YR2NgfBdZy716OR/53P+bwbTWxcG/EUzjGNYbrI5o2WV3wkXGLDSpmu/gh+vrK0uMmxpVXAmhJbP2gSzYHlFpFECuhLPfSVPfCIoc3DHk7egv2DdC9nFHOJlXScLEXLuGeKkZ10XF6ZuWMZ3tdH3zBjzpsl3px+enColvHK1qtSLg/oIYk3mFjmzRazgvm9mF4uJ7wy0z6/7aF9+9jk5nAcuoX5TZTPcg4FK/jNSi4Cqtg9VnEqqeZ1q3llDceuM/AAak35nADHR5jDieIIpliB4zDmHUYZlz1PTWXj54rWNn6fHfjZcA4w7weTXWUVr3493WpTUsmrF3Dp9GNTq2/QT/h+BybRT3nul/QresccvUu/oz/aoz/Te+bo7/RP+o85+pA+4v/W6Kg9eleS6D0pByTlmtcJ5jVPvJMmSQXScRYG6Xhpuj13onSSPTdTmm6unmVeC+3ZufSOVCxqHF7txxVSqcNJV/O9bMXx0nxpgbQI3v8DUEsHCBPN9yyYEwAA+jEAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFgAAAGRldi9jcGdlbi9DaGFuZ2UuY2xhc3OVUttKAlEUXUfNSR3T1MzsXj6oXYxeghQphCCQhBTfRz3YiM7IOEq/1YMEPfQBfVS0xgmkzIc4cPZiX9baZ+/z8fn2DuAKmSA88CrwqViBXyDa0yZaoa8Z3UKt1ZNtW8Bf0g3dLgt4s7lmAKsIKAiqCEFlekdOCu1hVxqFyhOLpIBiju22OSBKV+fRRzk0LTtTc2NFh2ZNRQRRAZ8tnykTq86l67alG91ZVkxFHAlmDTXrV5bbYFEgUNe7hmaPLYp6Gw16brPLtRd1FjlzTSpWzA4JI1XdkA/jQUtaDa3Vp+fyX+Tsx2HLlhrXizrlv54TrJtjqy3vdEcs5M713MkTUO8NQ1qVvjYayZGCA4HUslYUHP3Yjxvlfr7juOB0PfwEXkSdZRJFnYXMLEcOgQ1iD5JE4O/YJE4RlWh9tIn8K0T+ZAolfzpFOH82xfoL/QJbvJOsAHl9ZA4gjDWeOPldzjRVXbSNnZndxR5tkNX7OMTxTeoLUEsHCDgvUqd1AQAAowIAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFgAAAGRldi9jcGdlbi9DbGllbnQuY2xhc3N1U8tu01AQPTdxcovj5llKQyh98MqzZofAiE1FJaS0qZSqEmJ1Y19aF9e2/Gj5IyRWsGkRCNix4I/YUMYOVAkEW565njkzczwz/v7z4xcAD6CryCDLoWjIIc9QPhInQneEe6APRkfSjBjyj23Xjp4wZJutfY45hoUUFEe2o+8Gni+DyJahCp4kKjAspW7X9vSXtiP1gS/dgR/ZnqtiHkWOkoYyKgy1adwWiZCh6MrTZ64fR8MokOKYYavZnwbuiujQeNH/XxWjNXaRZyKPkfCraVjAVQbF8YRFRJszka19FdewxFHXcD1pSm0GiiFnOl4oOW78AaRd2zsMvFMxcqSKBm5qWMEqw7ywrGHs+4EMQzlReDrCSNq7TjOw5Ilu+gfS1TcdW7o0A2XTsyRDqW+7cic+HslgL4kgB3GhhN2ZPfrdiL8GZRCfYSTMV9vCT7NwtBiq/8YzqE9fmzJtasjRnWzE4NJDqKEXB6ZM5sdQGFPeSJC4jzVar+TK0E0LBoZb9LZMmpHOtc/B3tOB4TbJfGosYA53cJcCEujbNBB4+An8+Tmu9NvZz1A/QNvudM9Q7X7DKunFN6jv0Lk6PhceKb26cobl3tfOO0pQwSIxaVDSNnqkM2k5mi3JIpUrEaJMmAqhSvRXVHGPPDqUCzLQUjc5OKedYByNCyKoXJrIkFr5D+LepiCFdIeeXvrRG78AUEsHCJuBNZoRAgAAaQMAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAIgAAAGRldi9jcGdlbi9Db25uZWN0b3JzJFZpc2l0b3IuY2xhc3OFkLFOwzAQhv8LbdyGQgtlZOwACxlBCmKpQCBFMETqboIVuYrsynYino2BB+ChEJeAyIKEl/vv7vNv3318vr0DuMRSICKcvqg2LXeVMunaGqPKYJ1fbbTXLARGhMVWtjKtpanSp+ctA4Rx2/UJq7N8uF4o1yqX5T3eBF1zJWTnG0Jy+1qqXdDWeIEpYTk4/nYI00JXRobGKcLVv8bX+WBSBKdNld18P1bYxpXqTtfsMx9muuh4wuRR+XBvfRBYEE7+mp4we2Dt1rX0XnEqftYRA4Q9dId4MWPEiCA4G3F9goRVhH0mZr06wGEf5zjimDDDH8JxnHwBUEsHCBR+szH3AAAAgwEAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAGgAAAGRldi9jcGdlbi9Db25uZWN0b3JzLmNsYXNzvVoLfBTV9T5nstmZbAYIG16LCgsETHY3WcQCNgEEQoBgCEhCENDqJJkkC5vduA8erY/WtrZaW7VPwUeptaUPW8FqCKG1tlptrX3Z2pdabWtr3+9aq1D+37k7yW6SDQb7tz/I7Myde88999zvfOecu/vYf/ofIKLF2iUe0qhAJ5dJheRmKtlh7bLCUSvWGd7QusNuSzG5l0RikdQypoLyihadDKaJqlM6FYmG11rJrvVWj4d0KiiiYjJ1GmfSeJrANKnd3hVu6+m0Y+HaeCwGWfFEEuJ6olabjZsJDVkxEFEjwyea5JWxelsXVLCT0jbJpMnSZiTsZMpKpFTjVJOmkQ/SdluxlN3OVNHQFu8Od1jJlJ3Y0x0N77DadibjsXC7lbJaI7H28Do8NcbbbTXPGSadqeZJ2olddkKJnGHSTPJDZMLuiSewcG9DdgWbVFtNMc2mOTqVmTSX5jGNG7ICqGjHUom9TTYGTyyvyFkfmjC2nCp0CpgUpNCQsWqAEYHmFmzENGXI2HqnHQKqKKzTfJPOoQVQb2QXLKjLSjbae1Jqt7bJiDeYtJAWMbliqnnSgOycPa7R6Tym0iGLKauTpRTTYqo2qUYEGJ12qsWKpm2dlgIoWds0KRt6YMLzTVpOKzC3FY0yLS1vGN6pZuzb5KFaWqVTnUmrxVxnj3Eck6cjYkfbG61uO+kFxteaVE/rsK1WW5vdAwusy1Uri8yahjzrr8ndiI50rC0ViatByXS3ndmRBpPWUyMM0hFP1FltXZvsbgsOE+tk8pefcrR408YR3gQwCMo2mdQkEHPvtAVQHtpAm8VHW5h8uWJr49GorQRDntjsIpO20jbsd4+V6lKbkN3uplQCip3GJhh0MVRIOhtcS28y6VK6TIyZbFZwmpdX/IgmnVqHLLQ5YduKNiwhH3sI72SGiA06TeqiCODUaQ+fygFuHiwLDneaFKVupkLFNUzn5dFyTHp7iSluUg9dDmFWT090L9PM8rygWO3cKI5ImpSiNDgOhu5Jp+z6jhWtSZADU22eVZxSXJ4lCpPsNmkP7RVXawf7Tc5nm23ivW8x6QrxXjdseIENh76KrtbprSa9ja5hOjOfJ5S1RJIRxSaFu+SOqSyPJw9jt4oWg94BddbUNRt0LdP08+09PVasfWkk1hGf59yDv1PppOzQu026jq4HSmEV6N826gSn3rJ8iBguqGxFLLkb8oroBnqvTu8z6Ua6iWnqKP0E70pNJq7X6f0DxBiJh+s31O0RDsG2GPRBcKljM38SVoj6M9HJQzfTh8VTPzJsWwZQBi+9gfaZtJ9uxfo743Gs/4zyU+t9u0l3SLhztcbb93oRsg+Y9DFxxKnd1k4barRZqS2RVJdwSwoREVosoY+Lje9iunBM6D8dU8oKPmnSQfoUIg54Nml12sNDy6AHFdBnBG2fZVo0CvNW5G0egKHy6M+Z9Hm6B0GodW9GFab55cMgeGopGXY8LJSyTazzBeHJy7zkogMG9QqlKQ+VTn0mHZUIW2QlV8bjUduKSesxk74oreMiyfWRZBKLE4osogfoyzo9aNJX6KtM04anDGUb0imQAMyjr6prqGuuWwXfGJFYDPQC4T6Mnu121EZW4wWKHjHpUfo6dr5NxdS6MTlKLkG1ARzpRAJLC9dChNUaldj6GH1Tp8dN+hZ9e0gs3+TkPu5MAsZ0Wfnoyo4dVqNqUrHNoO/KdPFYR6RTzPyESd+nH2Cn2227pzbeA44Llo89Yun0Q6aqV+kdQ08H5TLIoB9LfoSMwUNP0k9NeoqeBpWBuJlaxhg6Tm9G7PPPQK9CNJj9OWx5Ih2TpEHg9AuTfilY0ms31a0AYAz6lWTECdtSmHDTC4KJ3zC9a2yseZqqvRY4FdPvTPo9/WEwc2+XLHakpG0SJv4EY0tUkGF/Memv9Dem4vZIR4cNsao06Cgf836PuWMebpJI/Q+T/ilxtBgLSyFxSyJIeuhf9JJO/zbpZXplaG6yFxMhsTBiVizeHBG3Rp69TqcTTOOz3RriMWD5OJ00mURCURQNKncuREaqNRc/Tx5qZ5fJhcIoeiRZ192TwryPsW6yIaFDT9gq+HpRWR2QF8UmmzwOpuuwIiCCs8eGyxYAiieYXJIB1NoVjWvqVnnJoANeKuJSAIknMaVfFyC9GmwMuhEQ4KkmT2Of8gZbeH2MucCYAZIPhGL9M0w+U3bebV+etqJJg2cIt6PUjVjRS5VnFrGfZ+k82+Q5XDaAA7WchjjoGJvv2rRhQ7NUisNf1cgM80w+m8uBrVR8c0+Pnai1knY2j83tnR+cHDA5yCh+tHgH05WjZo6vR0vu5kl1bnAVlrtxQ1OzwfOBalnfApPP5TfAGwZ8RxKZHFG1XVaiCdYVrxamZ+ShBRs3N3sx+oDObxxREkihw+dRgYeX8FKdl5l8vuT/Ob0y2mGi8QkIjiTsRmxzOhr1AkgrUOnxSrD/8MTg1EWcl0xeZXIdr8YCU3YSpJ94/fhnqBIbE3Z7BLmbLTk9rzW5ntepk47u+C4UDUyz8paQ2WFi1QYAJOSXDWk0eQOjpHTtiEdiTMtH3YycdnV20Jofg+Aw3mRyEwPj+i7hrw3QqbR8XW5fITuF1hYETt4yrNp6NYDlNhm8FVzZNpC7Gbwd1fzmxhVNTfVrGutWyQovMflNjks1xHdnXMpgJMKedMxCUtYZs9sNRrHpcU6LsAyDEY1WxOL+3fHETjvhR6hN+iMp/147VeVviMd3+q2UP9Vl+6PxzqQ/3uEfSOsjHWiOJP1RbG+ySki4w+ROIeFCa7cVSRkMcLqFj2XSnbBRGLMCVAZ3y0GXlU7Kizjuw+rB4MvlzCkVBxvgBWBcGJYnL43jtGT03V4az7uFlfcwbXmNRdEYwjW/2eS38BVQRrRPJ2x1UPBfhFIPX8VX6/xWAcvbBjw2g69Yyu601alWfe5Ap71GzvvejhKb3yFoz+slKyO5xTVfa/K7+N2wHbxXUtQtp0GMowrOd5KANV1v8nv4Bjmdi2UOv1TArzf4fcCglU7FN2Vg5qUSCakT5eKVSyk9YjBqxHECrEFIi+k/bPJH+BZ1zmjBokwb8oXy/2IvDN4P46Ss5M6kJNQVBt8Ohoi044E/Kgc4n/LSJFQ9fCeUWL2ivgEpJt8lQxJWGzD6SfS+eJN426dM/jR/RkJzT1TOAfIlHRXb82lwN8xTq/Dvb91brcjp8ybfw4fgmZk6WcrVUSrkbdL9XpO/wPeBD5Lp1qR6Ib3r85aYkzntpSmSJxVznxQ113tpKqdlwcdM/qLMWtBlJb00LdPnyyY/yF+RskMl1Uxv+59l0qOV1AY/BH0yJaKo+DWTH+FHJZ+Od/dY4qAb/3/zoooWnb8BT82t7jrSSSsqPPdNSTYfZwqcOsscPA5R0lBJjs9KuyAiBzuFTc0rNiF6SFgbN3A64TiSsalOvW0qQFJcgJ1uAn1bKcVGC4emH0vyqDHCGMtqxjRuRIuMO/d0xqmIJ6MWnc6oAcKTgetPI8EYmoeN/E6iogUBv1YdfU9oiMTsxnR3q51oFqpnSr7WicZo8fzqGPaeSDKlXHZcUwozQqCjkGcQM0mdfz5wuDYUTUxzh397kkcdseOq8jF0e7VzISAvYUugjIiC3hHZY8uwnH20ecQHUJWX5iFEeEbU6m5tt8pUkVN2nsqSxn6SkxuWhstaPOwrjdPPFIZKn+RIz6nIy5C4d74OOXE+7ked5SjgMF/ZQqau17NAHbr84bOjvnnz//ac5dT6nAuIOk2DqC1bACJ3GgcOSMvOYZoz+rczg/DOjhxw2rL5WeIf9nVYvhMG+HRTPJ1os1cr/5mQ9bEq6Y1EoBE50npbWAkZb8nKeDyFgG71rLdTXfH25AQ3/8fDJzXSNTY1TUMkmJ2dJhLbFd9phxuUihhhdVgiW05sunOfHs9dqjMoM8FaK9YeBYYl00/3nNovhgxs3ttjv7aXmSlPPbZi5FvJ0JsiqOpKtMJRvtNpmaBrOvIDzTD5X/xSCX2khCIT3JopbeNM/ie/WMIvoqHEo03UvLpWirJCm8RUNmK2zOoz3x2sHjDjLa+/GZ3u2/Os7hQmMbQpTGa4LftLghK6BsbwycKnm/wPusbQzkTmGsaLRTDATHnhN/nv/Ds8zZanOSb/lf9maHOZWiKppD9z6JxOWBJ0/Bm+S/qtTisSq/Zzlb8pDoh1QVm/HU0ii8/8JkFKx1Q8Xu2P2il/PBbdi4vtb4/7k/EqQzsbBBqzdw+VDWnQoUJ0CJj8Z/6LoYUQdcIcznSbUES7Smgv+syXPueY/Ef+UwkfMjSwj5sxnRKwSF4uNvn3/IcS3oKGapQoWo2pLdGWIsNF5YmEq7y+vqK+RDufqSZ3LweyjzxN+aoyQ1vBtAQ2qI2jepRaOBXyAwF+p6z2Dylr/PifhDVyCiKYohZBDhLOHRiThInb/bF4yt9lR3tgv9FLb4yugyGdgXZ7yN9qt0k5oeywRuyw1uTf8u8MTb7al1rHz4bWAFZgf6Ygr5aGRqYghx0x50dibdF0u90sldHSVCJtz5PtW626q2dD2wgEMQZuQhIzsDvAXT20StRGrWRSjqcLFRkiNx/8otQ98N2h7nw3omtbkcWMyZV0bTvTjFN3xQyZzjSfikkj5m+RQdP5O/xd3H9PDpWZ8fwE3TT4/H2SeseHe6/82AXtP1DtT+J5JvlV+/ic9h+SlK7Z5x/haXLO848hjaiQf4L7n+IuQgXkwufCwBHiwDHStx6hovvJk70tyd6WBoL305RA6H6aHqi8n846jIHMT+E6GwshqOOiMzDZWTSdZtBcmkUBvAnTHHoDlTkKPI0Rz9A8lAoy/bWYXgqHCwP30fSjNIvpKMH5GoJHqZJpHwVxg1j5IC1eHzpKb5S7JX20rJdWBkL9tIbQ/QKNDp584hht2AoZnqN0IdMRaj6kJntK2UfWVw5FKmgphWg5JP8MLdiB4zRBp6qXaT4/iwYXNHvO0fIX2J4odaNFtAzIz6tEFGaYEuylLd7tuIR66ZJDgxZwE+O6AD0/T/c4q/ub/BwLn7cfIwsWbGsMqtVVu3wuZ31L5E4tsL26sDLgK5Q1+AqPUocmbb20o59isspEAZ7L5c0ujbYcPPlgZdZaOfIWDspbXF0YEqPKkDdLRyVxiTwqM5YfpSsLYLlHDw9aah4V4VqNrazB/RJaB3ttpGXUROfTLthtH62g22ilst5Ucp2gEp1mKwOuPC6/GcNNzQhL/pI88nMiB27NeKfJVAHv273v5D56V0PwPnrPRP7gARp3jG7e6v3AEfrQl2HjW+6j27KbOF7ZfzVkrQGy1ioVDOLjNEOnG7Jz4v11dL0z1xa0yTc1FYEgsPJRospeulNspSbcd4BKZEKfq5c+IXP6XMOna8BnIyyxITvdvOHTfWtwujloE6QVY7pKLAxLGI6OppyhzM/zrxyclGM6sYoZCAb66dNEvXR31rc86t1FAOxlI6z7a/w9wo9mVODfoK8Hn7WCU8DzULUr1Ef39tN92NZCn8t7P2DbS0f20WzYon8fuQ6j51n30pdC3oeCvsJ++prM/Y0th9H3O6rv9x6kJ6vdPrf3R5D3ky1of0bw/yywX61nhMwKhDJSfh7yPh8M+dw+vZ9+rQT10m8PV3r/KCNEnM/dR3+uNtC7BN78dw2Imt1HLzrPCqDHe+k/9iTmD95GuusguQoWFfmMXi7YTxMnF+2DhTBTqJfdh51Wf66wUvXWZ/QzgNzLnoFOZY6GPF69nEiExfrc/ewd0FL2rJQni4765KJenpL1ih0gM6I2+a4ETGqDRzpACJ0AdRdgvQMespO2giw6QRcx/HsPxekGupzuoATQkaSfUpp+Af/5Je2hl2gv63QlG3Q1Epy3cpCu4Sp8nkPv5pV0ncLZHDJOUECnWp3ap5ygdTo9ibvjtBTX5YDgVC4rz4WgHII5ELyBdMU3myuxQTx9P1V7fxT0fidUymdV3ssze3luH1dUuwKljMWGfS6gFLAohAOgRy+fs5+K5OmWQ+ixMCjI4cVEoSyYMxaZriZ5L9jifTSFboRD3gRevRkW+YBaQSHxK7R8iJv8FVyY4dKYw/irj/F5W49w9foAyDy0tY9rtvTzcofQg3naQoFgP9figdeAAUv5glAfr8962BTl67fATfchUO5HiL0V1HUHfOf39Adn7gboI3PPPHN/BvolWOSLfXzhUd5cQFsEI0HB1rDYcSdEfxwT3IWVfkKtsIC4EF2msc/xvOdhDPG8uqy/uWHjiwT54jClvA0eo/bg4mrdp5fypWqDxsuthdt9NEGBt5Tbetk+7NPBS9Jhk3ToUrdrvM+W8o5SjpZyrJR7SjmB3RS+z8QK+FUW5RjezynBuVsQv2vQG+HAz6rpPJV9vPcguQGEakP5yT64WOE+8NeAi+GmNOTq4yv7+Rqx+ztd9CBf1cvXLSoaIJhSfm+GUvbT5EHnu1E530Gqnlzkviun/SanffZQd7xZqdnP7x9UctD+HSrz+TSo7zNIJz6LuHQ3gsDnEATuoYvpEDzsMF1B92LLES3w+VFA5QAdg5wv0gP0Jfomro/DOC/QV+gV+iqPo4e4lB7mufQIL6Ov8wp8rqJvqz2dRZ4TVAMnw//iV+iikpXK7abgSscB56kzhnjdW/gKB1XXOSlUQyl/IJDZ8z7+UANu94lt+FZJXTLZTMgJzrWNQWXwqcDIbarTHf18ABFKBiKbCWadLYPrJxCKvg8n+wGW/iQC8w+VyhOo4AT5lMpVlS8D6h75UsJRqx/PkpTZQYVATFHKH1NAAqLCh4Kl/PGB5k/08sH1oYIFjSEJjw8sKixY5J7snlx4J83xuSa7F2QQ+9le/hzg4dNLinv5cOM73Hzw5NOByn6+nyir7wxwEIH0ptBTdDY9TUF6hlbRzxCNn6FL6Dml90xyTTmJq65Ur9X5BbnhF5D9kv8lKizxSFXgkNrZTsowQWgLFNALN+vjI8Nj6+PZ3cFwFFfO8HLH50sUp4X6+Wj+8X1DxqNyc8y43eGrUAA+gWg3N5j5PCsg+If5gs6n8qpMzLp7GIHcCm64Dfe3wxq3OhSpBZYzJkIZmbPOAmedC7HOLwnzjtTz2iF6ohJ2hvud9MNQ6Qc/MHxcbMi4vw+ad7ZjXg+m/Wown2U6c0ZqUqI7Ix9ysts2kOiyxtDwVHRmbmobQMCtlNgCwD188OQzByk8csSZQ0aAITCmlx87ePK5w0rFc2kRooz65K8PiUXboMp2tL8JPS6mxQBaK12qDD2DCk/QOBVNq/5Nc1fq/NwJMnBVz7OHGOWf/KKz6X6pzsSYTpAabpIlMMS/+CWnd7MDkXAgFFTJdiZzz9wrWEyVtD77MhNusjSXyfACVIU61wkvVeTif6sOLyOYKh3pKkR/oofJxyeoQHNpbq1I3Xm0Ym28hhpPm6yep2rT8CfPZ6jns7QZ2lnO3Sz8yZsydZ3ntJY7rUFHcqUjuUoLawvUm3OdngsdSedpb9SWqTfL1XWluq5yeq125NWr6wXqul5dN6jrhVqTWnAh9mq21uwuoquoWNvslp+kLtFaUKM+QI9pW5ZP0y7StmkXk+//AFBLBwgbIQioORYAAOsyAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABUAAABkZXYvY3BnZW4vRGlza3MuY2xhc3O1WHl4HGUZ/33Z2UyymZI0TdNsKGVoA9mk2WwPoJBgtbnIhm1amzQV8Jrsfrs73dmZdWY2bURFDSDggQcqVBRP6oXaqmkSpFTUqoi3xfu+77/1ebS+3+ym2SRbGngwf+x88857fb/3+r488d+5kwB24J8BVMAnQ1LgRyVD3UFtQosYmpmK7Bk/yOMuQ+V1uqm7Oxl8obaxalShWkZAQQ2URewjk47Ls8TFbZthbcz7oluRvbZuuiOuzbVsdxUuYgjvd7QU71ITfKIznktxs7NPdzKO2huL9g+PhgeisX51YF9/f3hkcNe+/gDqsFpGvYI1aGBYU0Ytg5wTb4ZJdkOxEpdcIqe628YC5HWjgnVoYpD4YZ12JYWigt6Mi2WsV3AJNizaTZ+VHzc4Q01Osx0+/1ZWe58MdTES3ocabMQmGS0KLscVDPXed5M8T+oGj+zV3DRDhZVk6C6j9OYydmLLNXQHEEKbjHYFm9FBThCmEQ/TSK+hc1PskxBKMHSEyokXdeZd3SBArRy3XZ073TXoRETGFgVbsY2hxbJTES2nxdM8ktGSGS0S95Q7ES2R1c3ILvFLeRInUy6htDNUXm1bbCWKumVcybB6QcOg5qR3a7kAtsMnPNuh4Bpcy1Cb4E7c1sd5r5Gn1KOkuyZ0QRN9i2X2cSdvuARjN66T8TwFO/F8hiufjRIGv2mRSwytZd2wslnLjNwgXgbybt7mZHUXemT0KuhDP8OmFchQeaU4mWoItcWWVioBdz19WQCu1zIMouuWWYMBRBUM4QaGKp1c1lyL8GoMlSZAtEin8O/GsIw9CvbihfOZu4iFKi6tOcP8sOt1hZuExIiCUbENySSyjDGG9efb0DDhFMB+vEjBjbiJykBPeHqiAbwYL5HxUgUvw8vnk8DbYtR0eUrEWJ7QjDzfkxTeR0tBKHJ0C8XjCuIgnVLacpahVaynGiSRkpFWoOMgw6qFXVKykTu5vCsyajnMyyllYiG0GwqyEIWR4ZMjImqrF+FNJK/ScgpeAbskn2NWqk+3KZGGSwtpIZoXLqS+xZrOZbmLvIwJBYeeSZYvUkJuaoZR+JQTzjj1NEcmFbwSt9BOtXic54hpa6nnhGd3X+nOk3nT20ikR+8lDfkstz3AXq3gNbiVYpy07H7yi2Fj6AJibWMCwtcpeL2YXv64YTlcxm3zg8ILyWjatg5p1MADmMIdCt6AOyneWiIxks/lbO44nFKlqTTS5yRIv4y7F2nrPyy2SG6IUfgmBW8Wc9Bn5d0A7sFbZbxNwdvxDgr2Qi8etYvzo1JLTOhxWrSdx9ryNK0HwzsVvAvvZliX1TKcth7X3AO6mxYguBoFjOGKcoNpOSmA+3FExnsUPID3Mmy5QAYUIl8SbIaAa7ma0TPpikbXvCif93gsmhGzPEsP4v0yPqDgg6KHNJZno1DrTn82504Kzz6s4CPCrZq8I9DwjAg9RxV8FB9jqKbWt8spyFG3GKqno8snBDSfZAiVAWBoqCyePnxKpOunGfqWZmmZdrKixD0mWvjxJWE4f3Ooh4TPCcc/v6TDFH1cYSxPYEbGrII5POJ1j/l0845TohjSPJ5hGCxn4ZlGnnCgji71UucmWzHd5MP57Di3RzUvsaWsJo4AjaFyBxcSXDXiavEMQezxy3icSqoMKzEaWnY8obUIfS1bGa5a1kjKxGgJi2ewVM8WhoMrCfVzgZMwHhix8nacD+gCmoAXjk6hmg5oPZblOq6t5XZzN20lnNpKfCOAJ/FNGd9S8G18h3reghe6OWFleCTm7YUktKQWp/E7STWSLX17sjTERaGCgUHNTBjcaYlZViafK5NZ5xMcnczxZ/exYPLpZduWf+2luTJCZ5PuOnxPnKFWNHjHCL8fiEo4o+BL+HIdfshweWglKUKCPw7gJ/ipjJ+JUvw5nXOX+VTAqNBxB+bBvu//D3aZW0CZbrIUuCr8kmGDm+ZqwrtQxTXTtFx1nKteJ+CJLpVV4dcM+5lKxzeVqbv1HtXgSbdDJc9Vk/MEUbvUFM0j1U3rjqeoQ7Vs1bAOcVsVum3uUgFQqqtWUjU0O8VV18rpcZHKvxWh+J2Cr+B0Hf7AcP1z0nraxqrwJ+ox5BljUKKmye1eQ6O57cj4KwV8ReGQ8XdC5+lZaUIXmOnic4Kmi/jz05OuxjSGv0Bvl9CTCWr7CbBjtGB4lH4rPaKCapzEYwVWdid1eZmoT7Wf9D+I2uOQ61dNo9Y/g7Xt0rYZBAfbfdt8j+LSGVw2g9YZhIcfwfYbT+CqLik8i6sZptE1jRecwsAsBhm6/EH/LGKMJmWrWO1jOIX9XZVBKVg5jQMzuFk8tVlwHw4cPXsmHJRmQf1/FlYFqXI8Vcmg1DqHwyDqqyoQPo1WMvVahqPYQFZPY+38q0LmpKB/GrcHpceOYs3wcbwxPIO3zOFekLbaYzRH23GEOKfwMD5LpCkE8TiF/i4CTGDShYvot5awqaPVatTTDT6IBpJaS1e5RjqEriP5ZtLQQHLrSbIZp3ExzhDIp0hyENX1Z3E1/DK+6JPRKSMp0z0D/0b4LCLinxYeGUzG1FmyIJ3jm/JoVf9CBV2v7qpFQIzIYgBvJ3+q6Dm0eRr3TeN9R7CKVh+i1f2QjhWWD9U13LJDKjA8dHcoc494r2yUGivvfQBrCIh2sZ7Dx4tIoLjjZtINXEb720i/myiJWnAtXf+jdEsXO6qGrwH/wXZJqguIdlV0qYPyy0/PuqDUHqboPFyMzkJ6BbxcbCIwgyRJ1VWU3EIpJkw2tW+exWcqyMilQWmOooGgPzSD6aUJ2kRB+6rn7tfwdXqGyO4TRPsuvo+n8CPi+YX3+6si9Tf4vff+R/zZ84LhL/gb/oHg/wBQSwcIoqEFbGcIAABAEgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAdAAAAZGV2L2NwZ2VuL0dyb3VwcyRCZWhpbmQuY2xhc3NdjztPwzAUhc9tmrikgZa3hMTGAAykGwtioBIvoTKA2J3kqqQKdmUn/V9MSAz8AH4U4jZlwpL9+Zwj3cf3z+cXgHPsxeggUOgmCBERhjO90GmlzTR9zGac14ToojRlfUkIjk9eFHqE/YIXaT6fsklvnG3m/uiKX0tTEJTj3LrCE+heVMEV1yx+aLSx4nbHtmDC4KE0PGneMnbPOqvEiZ9s43K+Lpeiv6p6tpyF0Juwr2+trxW2ZcD/vQnJnTHsxpX2nkVGq2EwgpLdgEDuGmIsT/+PSUuSXLYWros6FJIwPP0AvbfxhrxRa3opMxB2MMRmyy3sCGNJlfx3cfALUEsHCHJsFpH9AAAAVAEAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFgAAAGRldi9jcGdlbi9Hcm91cHMuY2xhc3O1Wgl8U/Ud//7aJC9JHxBaKEZASqmYpi0VRMEWQShXaynMVrCI4mv62kZy1CTlUOc5j3lOxXveOtzwoBuUtkxxTnFzbu7STZ1zm7vc6eZO57Hf7+UlbY4eVJWPyf/83ec/feHD/qcALMjJcSIHuQosKqywEVznaFu1yoAWaq9c23KO7osRbIv8IX9sMSHXU7pegZ0w0TjUFfMHKldr0Y41WqcTCnIdyIOqYJyK8ZjAoFr1rZW+znY9VLkqEu7qjBIcHf5oLBzx6zyeUD8AhSFU52Ei8hUUqJiEyYRxKbuEnHAbI/aUpt0SnFNUHCEIbdGYFolF7TiSANmYpmI6jiJYOrV2nZBfP8BcYyziD7Ub14tUzEQxQfG3h8IRvZUpH4Sknik2jpWoOBqz+VhnJNwS0IOEwbT4wiFfVySih2KVK7brPl4Lh1Zs9+mdMqh28n2PilJ4mZiIrjGOKk99ONJeqXVqvg69covWtkWr9AX8DCBaqbUG/aHKpfJZXZpJtEArV1GBOQwtwPQRFhweNIPkRj1mgDpWxVzMY+X4wsGgPxYTCawcJbw0cOnaUTA/w1r4nBPHIVf0vUDFQpzImtuqBbrEKI5IUXBNOBBgExQJ5rO1VqtYhJP4tOYTwRLmeIbB39YVMq4ylFC0K6hH2MKW4GQFS1UsQw1hUjZErN+2cGQFs00o8gwLrnS9EyuwUsEqFatRy/YwgsjWtrVF9Vhjp+5jHgJaTBfNVTDHo75n6OsUFfVYw4SGjXWW2rlj09Zh4E1XrHC+VsU6YduuaxG+F2W1nopGBU0qTsP6lFDSuCMaE4+xh7RQuMkf1I1gUicmcLqKZmxkgWzRdzBR6T4udOZhE85UcJaKzTg7JTIYFxwRPab5Q0sDAYLbk918Sjfmg9AiBsTCn++pT49N1XVZbWeZf5D1TIQupsNxqDirZQw6LIGyIyUErtHZeX12nEMo2cLS5QubDaFv9pmXNrcLJZuDerBFj3AUY3as7VpXu24Hm+WkNfH1onBbUaxDLzIOO9GOTonc5xJO9GRGitGslK7PQxQxBV0qtmIbkzcaWyIUtupRX8TfoieYTgT504bSwUj2tjwrwFP1aFdAItUOnKfgfBUXSHqo/hiwOPckaG+Nr+dzErxQjOMiwoosxlGfrsfskWaQAdhxCeHYYRUdC3f6fZs7OWX55fbmgNZux2VsnafqvnCkNanp5AmeabEB5Rd1aNGiUDhWJAnFjssJs0eBz8ByJdOWhsXYHR7D5xmDIYQhIW+OMtBQKxvvNYTaleFIUUd4W1EgHGo3gIYDLHeBJpiHw2VMWnRdWNYj7ADXEbzDoG7VAzrnrc1xyIz+BsLCBIMGnm0Mpsg8xpA5xutpuA28vBTMRy5uFGO4iXBnNmNIDYVp07pMWxnbykgW5sRO3KLgVhW34fbUaGs4NicII6uu5Xg1e3BsiNd12QqLfFhwp4q78EXClKC2RbzHp8U2+GMdgjamhSTbhMYYaEYVjDKXJDrdo+Je3McVnFQ76fGmeuQMWp9xLRlVHsCDCh5S8TC+xGXUGOFwpGZZ+7lwOiYrMVxYsfJOkcnKrlhXRGfEj+DLCr6iYjceJcwaxR3Ome2S7yZ5SjO1KYw8ruIJ4cKmRyLhSFTKnW4VX8XXOPH6Y3pE49Kb43ZKfq0111nM+9CjYL+KXvSxpDOPsEGxnzTo22NG9t4oNw6o+LrQbwnxsoKnCAUDpDV1RMLbNK6VFTzNkhllsezEQTwjOe2bUg7WZwFnZNfnCMeNoK0UTYnq2Jzy8Dy+peDbKl7AdwjjUwt9o4fgQMClytQUMcVXxST5i/3Eiu+q+B5eYs7jZdxpI5Zg2ajJ7uTruAnxs9/prJQf4IcKfqTix3iZfXIIgrgGCoVD+hotJmXrzKzFyQDQ0o1OPIufqPgpXmWdGhGwtjXdrpLetwmvq/gZ3mCla618bHK2WLLRjjcJ5JWg9EsVv8JbUhdyJpDYkXYn4eob5fBvVPwWv5N6WA+1y1G2rFrZeFvFH/BH5iza1RI1A1qhp7Y2az+0E39W8RdB6oz3gIJWlt9R8Tch3aaf26UFosJNt4J/jFw/ZHh6vBiOSjXsxLvx9uXfKv6D/zLNnV1sAguzCGb4sGsuKfhfSpfUFNF1o6d+L47mQxUfiU8q/uiKYGdsB0dEIpVyKJc9JCMirk10Bes8aanp8MOkCSsRLMlKNoUUlezkIJz0saARpicLm2hTOL63NNTK2U9r1WJa9oJ2tME1j/I4srKQcEo2x8y8MipF5cNG47kyoAlcP2VKd/h8rdBETsRD0dIkdcy6hEBEwwUqTSKudPNEw0ml1oxJqel6nEJHKORW6UiaypwcLgCun5OqS6ysHVrMqayNUoUKTSesPFzKSjJWakNtYSdNoxkqFUlTaos3zU4qplkKlXDxREcn0oCh6vqwRJoCT91g/csik3QM4aiBxdoQJ8ZIVydXlAPJi0rJq1CZSuVUkVKUcfYy3n3GmZkvMU+NuvHVagFTqdKx8iLn8CfwOGkezVDouOEyX6I8rsxwKHGK41U6gRZwJAlKqpAHl2NGVcxJ+6zQiWL6VYTLD7soHkWNPFQpOKQ/5cNOi4Sikwj+bFx8KlW3nZZwZov3Hv5WOy3llBPvQUJaUHdQDS1XaIVKK2kV5+t0MZUs0zv8Ida6YnYqnDPruImnWk6xVEfweJafkU0UGXQKpnqV1ggaq7yqRK2QJ7I7X4BsfUalU2VLMVseTiPUJBHxtJGbgURFSS7aoNLpUiRYDRbzGfRGlc6gTbyidXYGdhBmeLJKbKU5kFcTOkulzXQ2Rw32c86Uem3b0pYoW+tANMtMmUOAy0pnMbWo5BPvdkiruV66Hifp1KZQu0od5E9xcK6SpMwIatuZC09dnfEMRVtUCkgqV7nEXhtZrrdpHDwUCnFiHpD9auP1eoeTgtSp0rkC2Br1h3y6yCqqUkwqGUcyNjppK21TaLtKO+i8RIZPho52nStqeyyc6NYme7LVNna6gIkaeCTwtzqpBrkKXTRyt5KSfOMPImaQupAuUelSeXlVzOcmbhbocypdLhxYov7z9Hw4aaNwepWY5udNWa3nFSlKNtG1Kl0nr3E2LgqNpzdHo789pMUblZK0B/RFmYwtribUp8aFRaNNIfUZKjHA1Y4VXFqgF1gFnjQWuOlgydSEW3X56cIf0hu6RHBN0pAMhNHhORYQLHAtagipdLRv9nxrXGNM821hpkx8zmTGiSp0V0rXldwZovYZ+VeBIbS1f0yvzNkFka6pIXLQJ6BKofzlMVI+SqSLP8ZL+scy0tWLmqoyA+LiUVW8i5qaGAZ/lPL/8rKiBVtatZLkb0AlHBzC6cXmqIkdQ30St3OTDKl5SxYS6sbWVmerYAaAS4lVwlXQNRnsfUpPeSOZdwrrBnUnELZ+YjXNsHBSCpNMQo4nXDeCmMZS3I3V6jPomy+/oA1fMaVymHafi+l6z8eieHDXkkHePMIiT90nxu1c7roPo9HKTJNp8I5Ney0yfhXMNE1nY7gr4tNX+iX15MXlOUeO8axBj8bMn6a431kWDseisYjWyXLsCLdGJ9ioz0n9dEChr6v0JD1FKB5g0h/aGt6iV9YbFEkcaNN8QiaDDQ6evThYw+alOILVWqg1oEdL6sPhLV2dwz8xp1xs2tGpj20zjnL4u6WZuzVaINDoj+nVLnp6iEe09SytZ6RN+6ZKX6Wvueg5jssZ/f56Fz2f1rcN/di0foJC3xaQL6j0OD3hohflvXzs9sjgvifgXlLpUXrMRT8w/pBhrM7C0H4k0H6s0kP0sIte4cpxyH50kARYTj910qv0mkKvq7iLfsb3MgQevxz/BWNlwpJu//QtyTx+RhZtDGMVdvo5l9gk/7nwBjP4SxHMr1R6gB504S1e+I0s/Fal++h+F/2ecPbo1Ti2bMza+YPg/KNKj9CXmYI/y+wvKn2JdrnonYE/vxhlZnHRaQzkXQHyD5W+QrtdtJsX/i0L/1FpD3W7qJubndpQSI/UBLRoVB4oJmd90uG+Iw5XoQ8JR49Kp0oOUt5vsh1luPHDOBZ5yOGO2op8+fMgEF3Psxy6gefjMSE5/wKfOmLQ/EaeH43ZPF4mf3zE3wUChW7ivZt51IBcA26xdz/IewBK83449sHp7YVrHwq9+e59mOot24cZ3XyKaCd/Hgkbf86EBdMY03QUYgaPinlllon1Fv6cjlf5/M3GiPgfY/XuxdQ9STA2Y/EYnt5Kt5nkXMXEWPi7zEv7MCvfvcZb1oNj1njLmYpdHN2NQcVBBjTrEOzydbCbwdhZBoUGZgE8Gw7+LGdZVfBOJe/NZa7n8Ym5TOc8lsJx8GI+3c6npiD3I97IVZCnIKpgJ0jBk0oe3cGbFqb0TqaolI8b9FErnAwOZBe6ypi68h5UNhzAcSy246ssFX3gUslt6UcV0IfFOfCWuS29WN6Duiphv7DK5o0vNfASC7gXn1mg8IazDxvkZh/OyMEGt9VbqPRDEyCtOTiA9uZ8f/6W/OB+hKscZeV9iOSgB9u9bkc/Pjv41MV86lI55TSmn+PpFTLNM6ZX8fRqmarG9FqeXi/TcRVet9VtK1TcTneeW3WP68cXTKhuRy9udufJh1M+VPkYxx/9YBENaLMO8jdRC1irCzEOJ7JMq+BBNeZjMY+WYDVOxhosxVlsiEGswAVYiZv51gNsgt1Yh6fRhJdwOt5GOEX2FZiDXMM23uU1hb/vKuvD3YQ1LPr7e7DraSxp4OFj8WEf9nAOsIgg9xJTOENG/cTgn2QFHMDBZrd1P77BxrXrozcG602uWd1W89oCGRnXnmWN7cWMPhxi9dj68aLI5fs5fMbltrhtPXilD6+xynZ99Jzbsidpg8VsecB5TPD5LJgLUMtqOhUXohMX4RZcjNtxiWF/R8H6IWYpeEDBEgX73sPRH8ClYBOPq95jWElRmJ71RTjlzdT0rHVs4+K9M735P+/BL+7A5DJvrrcHv7a09uD3PfjTLtjLeP7XR5OE5Rv+dTm7yBWYiitRhMsNQhjQ1OXE0Oayh8SNfQYfdfJWtxkWGtju/p4i3eKkdHdWWSvc1gN4lw/+sw//yhWJvHYA7/H8fUPAH8gFG8uorKJP8FRZTXA2t80Et1pGJjjFRFplF9NUeoh9xtVDzqcxscrhdrjt/TQuYaIWt+K2J5DuHayGE9gWgWtYGdeyTV7Htnc929sN2MD23YUbWSE34TK2wxvZ8e/FbdjNinkcdxgSKYLV0MVEQy+e9zGJx7JCVmOlwVTJ3cxMPdt2PIK9YwptZ4J+i8nmgHFNTxgXuZh5NqKKBO1vcmjoo3wRTuK6zbyuuBXzepWMzOuGcOw9VEgiGpomojmEyW6b2+529NBRvTQzAfsZt21PWoi8mz/vwfHM+RLcxx56P9rYH7fhQZbSQyyThxMm+oEIIS6HWR/iSIWmxKcniYnGpXAPS2E3qaYU2sw4XshhcteeBm8FO1z5noZe8vTQnPI9htFa2OYOGt/jaLZJ11GGh+/mnUc5kjzGSe9x1uATHHP3YBK6DXqcyFmh4OAqhWabuO91OaUOMZ3iRIaYy9+Tyg8hXyI0zU2KoTspAadBwy2cGG41oOaCChgM1zcmmJl8QI44xIFe6aX5j6ZlrotcOVInmsdPZ1mq/D0/YfN5bidH+rzymawhRz8tTBhrHhuvTQy2n6rNtYHUGvfOZoa1kZNqByeqEBPFFY6JJcySEQmtUp7EzubcAlrc2GzxNjZbC+jkxmY2psYqW5nbupeWXc2xiVZvKJfJKZOoIWguVMjCOnMygLgQ8mDv55BwDoftLSzEAAfoILPIxVYcOc1nslx86vUy9jZqzGELLK5yup3Pw9JdLla4vp+amSU6M5e3aqryHG5nD2liiJreS60LVHdeM5NWqGr7aJkxXueocNsdoh46Ry4VDz7Pp9YVqo6d96Cy0CI5Mok2aJwptPRQWF8wnkWax0wWjuc7++gUoSTSS11V4zmjqVe7bINE5VYGZCUENzYrBXR+Y7PdPb4xIZC4fcwztHkGW98mtpEzWShnsVA2c+Y6m8WjIYIWjiM+9h8dj7C9v4Z2w44mIOd9FChU/AGuVqjGwurj2tJUXxFyDNOxH6Ca5v302fRi6EyWNzcy5ukzWdWilUpvRdy9L5TQewgzOUr00MV9dBnhSusg7srTeBhv+MEq9qLVnEVrDfrsoPcxR6ELGRW3YCaq+YxIUE0TMVf00xVJNQYFlzajh67sTiO2hlnjKjmTtSCzdnU6a3Kau0jz9GzTucZ7y4zCp4+uycGGdAxVsNBeg5t91GMmwhraz6MAF+m9XBccpG/Qs8boEH2LvmOOvkvfN0c/pJfpJ3zrDWP+Jv2C3jJ3fk2/M0dvJ+/9if5qjP5Gf6d/mqN/0X/pPaPozaVpNIX+Jz9oMfb3cSR9QB/lcFXwf1BLBwhrBw3G3RIAAL4wAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABcAAABkZXYvY3BnZW4vSGlzdG9yeS5jbGFzc1VS22oTURRdJzOTy2TSJmnSi7am8UYSsCPFy4tKJKBmsBdICWhfepI5tFPTSZlMKhF8E/wBH1SKiC998iFgUUT8AJ/8Dj9BirrPZKLIwJx11t6z91qL+fbr81cA13FRRwRKDKoBDVGG9C4/4GaHu9vmWmtXtH2G6A3HdfxbDEqp3IwhzpCxxYHZ3t8WrnnP6fldb5BADLqBJAwGVbh2jyGyaUl2wsCkZDXf2RM9yWQMZDFFfT3niWBgdR15TMcwY2AWc2MJfd/pmLc9jw9oltFyXO4NGoJ77R2GeGnTqtetcp3Era/VVzcaDKla1+353PWbvNMXCpmr0opa16YVk/cdV6z291rC2+CtDjEKt23SVLKscpO+bfi8/WiF74dVree4bRHWLQa90e17bXHHkUUjtLwkZeIyGYrQMhWn6JkCw2m6RTBPHikNwlnpP+DINZ1SGkVNnQuErhLP6MxXPoJV0tUvyWMkwjM1pALDGXpPBJ9FaU2ChumEC1gMR/wIxgGvKh+QfoPZAp0JiVXbfHGIeEU5RnpUy/1Xew11KHG6+ha1ygNCWodalWtaXpP8O1yS7cElQdyOumWuE04FTGrMPNPY0e/v48GFoCOY9lDdonHF9WHgXtpYokyANKWTwRXK4yYlchc5NOgPEJjGY8JPMYfnlOVLSrJI3Umo8zMnyLOfWKbrWZwLfXOKXvpelquVYLfOPyEn5R9Cz2u+av+zkhoJN4+gFt//FTTKtUByFmlmMViYgHKCBZatqrTofNB64Q9QSwcIHomYR0QCAAAwAwAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL0tpbmQuY2xhc3ONjzFuwkAQRf8YgrEJxIQzgOyGLVOA0iVNLKWwlN5ZRtYia43sNeJsKTgAh0LZdQGSlSJTzfz/543mcv05A3jB3IdHmO34KOShYC0+lN75GBKifX7MRZnrQnx+71kawphPqjFKF4R5nKRdoDWqFBmbDSF8O0k+GFXpxkdAWNwJN4cQZKrQuWlrJiz7lG1638lMbU9tXi05qFlWWqrS7jzHvcPJF2EV/4PjgmFWtbXk9w4VuGfXLjkCCAO48uzvDxjBg2+nodXHCJ2OiXUeMf3Dmdn+qeuiX1BLBwiwKoNn1wAAAFoBAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABkAAABkZXYvY3BnZW4vTGF0ZW5jaWVzLmNsYXNzbVNLTxNRFP5uO51ph+FVZnxSQeXRltYRnxHUaqiaannYIqTBBIfpSKplSspUo25Z+Qt8xMS4MW5MfKBoCHHtyo17XfgnjIpnLi0oMIt7vnz3nnO/890zn/98XAZwHGMyPPBKEBT4IDI03TBuGXrRsKf14akblukwiCcLdsE5zeANR8YC8CMgQVZQB4WhJW/d0s3ZacvW04Zj2WbBmqOMdGowNZpl8Ewk3YQGBY1oIt4sVWxnzuUvunxQQQtUBh/nGRhntynYjh103VxlhrikjF3YLaFVQQh7agorTqGony2XjTtzvO7sneHrDJHwRHpjA/2pyBakhHZS/+9G1ikX7Ol+P/aRvqIlowOdEroUdCP8ny/JUmWqaDH4ndJqDoMWTka2KhVlkCanKuZNy5ERQ1zCAQU6DlK9deMGLTpuUr9GPs/QF95cKLmFzkh6YwW67xCD0JOyr/txhNAkGejHMfJnkhssJpy73y+8VO+JifkaeMi/R2LiRQ18qIEv4J+Y+FYFZ4QaUGugowaOrAK6daCUJ3Ma0wXbGqrMTFnlUYPbJZBHYwz1Wccwbw4as1Xad7tccCiGw5sb2qptKuE/aRarIylnS5WyaZ0vuKUa1kbwgJuHgzRMHhIl0ADRtBIKunNI0ePOHY80afwE3PEn+YOEeohnFBuj78GiryEtL9UtoP4V72+IVpmXFSktgHZ6z+Fq4gzngD43R8ifDj1GqJtwqPfBE7RE36I+dFWXjZF578rzlR/R3Fs0y8YCml2kdZsL0F5xUUNcqlupAZ0kWSfRJ9CMEWIC8PyCxH7Sz/AUl5GpXr1I+n0U7Vhs2XdtETs/oW0oHlsO7s16jwma4Cp6hjAxwjXCmtC7iP3ZnmDEVaUJ+v34O/SMzwvs+cpXfijYW91t5lvBwwS1mIuOctKF4+tyu0gYyFMFGknfhj3kbJy8PUV4gPy/hN1kTytvQYHnNzQJbdRFnN4ou+Z8kfcAjDYpS1LOq+J4JieoOJHJ+VT0Z3KiilOZnKQikcn5VZzN5JqIGqAgNdJC1DkKARUXKMgqUhTqVFzKvIG0/nwif12J1lGu/8pfUEsHCFhI+ZAqAwAADgUAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFgAAAGRldi9jcGdlbi9NZXRyaWMuY2xhc3ONVFlPE1EYPbftdIZhkHGgYlGxosJQliLuIqAsrkVJSmiMxDC0E6zCUJtiNMbEBxMTX3w0McYHE0N8EhIpiSb8AH+SMeq5U3CjGB7mruee73znfne+fP+0BuAkkjoCCKoIGVAQFjDvOPedxKzjzSSuT99xM0WB8Nmclyv2CwTttgkVmkDDb1CqWMh5M4MLudmsW9ChIliFahgqagzsQC0Js+79RCY/43qJUZfgjECo6D4gbzS5BU2vpNhpwEIdwZ4z5wpYm8C9GiIC6sHYpZHkWEyGbjCwG1EKdvJ518sKdNqbT7VtGVVS7JEUewX22kNbAzU0+YHHb4yNxDTEBKBTcbOBgzhEm5wsY5+pEHv4ZiU9/xpE/haBQF+zBltATGqIczo5qaMDnSq6DCTQ/ddNlamoqeDmZ50M7Rr+M/rQbaeQcu8tuF7G7d1qfXO61NHD+JRxTMZnf4JTXcMpOfWkXWekXb3Sriv/97VPAvslcPj/wHMGzmNQQCvOb2RVb1fQJnC6gsHbWWmbYFENzWfpUm0y57nXFuam3cK4Mz3LFdve5h0J1KSKTubuqJP3j6q4LFBX4ayAnppfKGTcCzkZoLp8vkvi0M2qCfAZBljqLHaOLPlo2If4KRgCb5Kjhwj6K6PxVYj4Z6g3VlG1Aj3evgIz/hG6VV/CrnZ+ZqyExk450DlI+3v7/tzr+LW3TEKBEbaNCLPVGCLM4FWoZzlLaUkYeMKavrAu4wAlSRlVcWt/K4McWPpFEWYPmD78UBkujviEwLJUwc9c15EOnlAiSmgqGlp7i5TcjCivoJmPFqGY1NcYDUWUHgKtwxItAXIlNNVjtVptJbRbR6yjsjtunWQnE2qWCT1VAos/3pP1DWrkIfPxhgV+5mnbfvH85auyYfaLEk6nF2H4kxLOlnFl05b8K5FpDTIl0A8TEezDLvSjAaOs5HFEcZO+3eI8gz2Y4f4cEY/RhGeI4TW9eodmfKAdF8nQAvUbf2ZpFeoPuqOoqFbRwd/uJT4lLoqvGKht0rjF4l93O8ZemqpJZSUM/Gu2zfaKr/TqT1BLBwg3mQTQGgMAAM4FAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABwAAABkZXYvY3BnZW4vTW9uaXRvciRUYXNrLmNsYXNzZU7LrgFREKxmzGGu6xGJL7BgY5b3A8QNCyyI/TE6MkzOkTmH+DYLH3A/SvTcCAu96KpKVafr7369AfhBW6FE6G75HCfHHZt4Zk3qbd5baXdQCAitvT7rONNmFy82e048oZyfjOz+YE2IxpeEjz61xinUCJ13/OVIamlPecK/acaE+vPHsIgSqnN2fmKdV2gQ2h9V5GBqDOejTDvHjhAU3UJAKqAYkpYVhKKVqECwKk4kvIQv1P/xG03BSDwS3gqjB1BLBwhknPvIwQAAAAIBAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABcAAABkZXYvY3BnZW4vTW9uaXRvci5jbGFzc7VaCXxU1bn/fzeT3MnkQsIEkLA5xgiTdQBRMAGUBJDEhCAJYMSW3szcJENmc+YOiwu21q0utWpbi+3rah+vdNWWIUBr+7po99p9sa3drF1tX19tq7Xy/ufOZJ+EPH/v8TNzzz3n+77zne/8v+Wc65dfPvUYgDXaVR5oKNDhMlCIIkHZPnO/GYiYsf5AZ+8+K2gLitaFY2F7g6DAX72rGG4U6/AYKIEhmBOy9geCiX4rFuiIkyqeJH0wErZiZJzf7ghL2+FIYHsynrCSdthKNemYzXlGGS9PxtOJlAezUKaUmCMo94/hbA+n7KbsxOUG5mIeZ+h3WATe9oliKP0cQeloNyfutTyYjwolfKGgwp9frewUiw0swVJBYULxcYHtE0Q1ueETeOrrU5Zth2P9VLwS5+uoMnABlo0zYJedJAHVta5NmxGqOy839RjzNlVfXQI/qnXUGKhFHdfkkMTC8UBfOGIFtpv2gECL9wmaxrJnhTftmdxV3T5ZArVuELjr67N748YKqlVfn4gnbQ9W4UIdqw1chIu54FF5rTHb6re4o+6EmUxZrWpP5+XRobq1GGtxiY5GA01YN94Gh1K2FSV2rCQFzcsyU7Pt5LTJb5lR6kZwNe9Mmf1Wo4/mbnDM3ZADlC+rpm97545u36jZfVta2zf7hhfkvHlwGTbqaDbQgk1EUZ65BHpCvUViUyxll4dL2WLgcmwVuKyDYa7Z5W9V4GjDFTraDXRg2ziEddmmTaS42ro6OVDfHoxHA30ml508GI0E9pnBwVQ8FgiZttkbjoVy+95hJgi8Jg+240odOwx0oXtY5ZGd28Ifwsag5qGNkUjzIVu9LvDn2+DqPc0e7MJuHVcZ6MHVgtr/hSLcYzVJd9LiSur9e5qrz7aMNr5ti4csOtw1grn5XMqDPShwY69gYdSyTcXakLSC8f1W8lBDyk7SbP2H3DAFJUmrNx63VV9CcQUNhEBNChJp2n9tHrfJ40iTu9yg980PWX1mOmI3mIlwgx2OWvG03RBNuRGml69awX9uDNLtkvRSK2WPIyFeClcqEg/iSOi41kASqXHRqyUX7FzKfoK6/JuTP+SopaYN7McBeiOXyj2mImPjE3eHmNRxaBgbTu/GZNI8pOKiBweVhW8QzAr3x+JJKzQcTA/jJh2vNfA63CxYPsO95CoSTrhZn881ZowILzPLLQZuxW1clhkMWgnaJzA5po/p6EvHgnaY0lrisVQ66njGYdxh4A24kz7bF09uNoNUzOeflkm5rxt3q0h/j6B6ikg/ObkornsNvEk5fWHKSu633FiiNHjAwJvxFnpHODWcDpkFr3bjQRLa8UQ4qKiOGHgIb1eLTXVbB0kz11892YBu/JvjZolIOGg6W/QuA+/GeyjJTDnBlaJblSrvU0noYUI3zzYwFLnx70xjHZaZSqsuXzC3fF82LRYi+2+pB8fwQR0fMvBhfGQ4sSh4Bzal6Xy0nKA43tdFl4yFiOpz/G05tccRcSs+hkd0PGrg4/jEcIZwzJe1CVlnK+8JJ61thEBaoXhZvlQ3ucsLQcbACQxx9cl0TAWf9kk1BTkn9VV1m6nBJmWtUwZO45O0Pk1rmTTjxjxmy7euqYRm8fCYgU/jM2pzQtEwFfNzT+PJ/oCZIBKtwKDZN2gGstknFXBoAhvVb1MJPovP6fi8gS/gcUHVTJichJIKJsO9VkskrVxMhb2zTrhpPM8OK8VAR6N8EV/S8WUDX8FXBatfiRCuO0Zf5tYuz6tGPBql412hXrak7XTS4qxfxzd0PGngm/iW4PwZ8HDP+61J7pKDhioIv2Pgu/geA0DUAbvl+PSMNiFbzf3AwA/xI5Zr4VRLPJqIWCpRy9U6fsxJJxR23Vlvfgo/VeHjYS/r4p8pZP5ccGU+TObBWD6J41C/Ix2Lmb0Ry8HtLw38Cs+ogGObSVu5Xz7K6l1eFOBZpclvnBJwJprknVPH78aVZt0DKmV58Fv8Qa34GdV6TulUpEz3ZwX//6Ijzxz0/23gr3heHQAoWFl6w1Sl9sxkuvF3Ac8ZL+BFHf9UFihy0nk+p9Xxr+EU6Sxu80GVdujlHryEMzypiDD4Em0tZjplKWOPtRFNET+Q2xhNCgxxSWGOPGKmUupEMpbc6WzyiC5uXYoN8ajgXzphnKgl/zYzannEkFm6zDakVMrGnZm6GbA5q8ocof3hoDWasyaolSedeOESryHlMperiZqDFrNg0LR3h+0BlQ9tM6YC89opY+FUeMl1eWS+nKPLAkMqVDE9puLZYal6nL6bMg/x8COLDFmscqQeTm2OJuxDXhTKUqXYuRPSwDST4ZicZ0ilnE+r2/GOcCQSTjn5sC2XzQp+45Hl4tel2pAaqWXGGRXS4dQsBVHzIJ3J39ZW3UYoS70hDRJQ7hWxrISq4ttYSclKwdLxR5xkMp2wrdAIYnS5kBVrtoqzbJJYdlc8OGjZG0OhpJVKeWSVXKQ8ZqtH1shaXS4h7qVRcJ4qkFLpmMM2YNsJp5JIBray2eU0ecwZrg/zSWZybz+rDO7MOlmvywZDLpXLhlfjuBjzeDCdTNKRiH8rmKZzqENyzDqwJXzQCmUdfns8HlE4ax1bf+XhVLMRkk1qkc2GtAhRUMLT1/C4oNI/vQTGLrds4Y4GWP4nw8GUlw681ZBWaSPiB8xYSEH/kvwJfxo7bHU4k45m7YZ0CI9ds7Ixh8i3nQrsmny4n4HMaSfOSVcT4zmPXCk7dOkypFt2Eumj00XNGI+yUWWKjpHmFjPIhbGOL2VU6LCibHdc1WyZTP0XjAsuY7nHkDWVyG65SpceQ66WPQTbWTm485xqq2Umsr3OAZv1yPSzOVSc7FXyal32GvIa4fnsnFEGhvEgobo1t3t6btMFi8bJHUfmiAsaEhJ1xAjH+uKqkp+SvKqVFOTplwFdwobsE57PFk9HzPhkx20z0pJIj5a28/1jEd7p+LYZaSpmrIkaEhNyua7evKOTpUDeqleulaQuKUNsVfV6J4siiHkuiaQsBYX9hhwQBqAy2pwpV8ka3oZlU1l8HB0XfJ1cr8sNhtyo4mDl2VkEBmfrUuVDNzt1uWlcoO5wvM4tr2M4S2RtttepNfYqEXtT2brfLa9nkOw30/2WW24VLNg9YMV89oDly/H4HB4r5JHDcjvjntzhOO0M0kq++5Wiy+69zInoStzdhtwjb2TsNkMhVWFvynudNXFFTSrrvMmQ++R+AnC/GUlbnX1nP3IMH8PkzTw9DdsjmEgPG2KvAyG3vFWhOp5WmcEtb6NBWrbv9CmL+VLhWNByTOOYRK3gIUPerrI/s1ZWvlt4ypu3b390b9Txp7296tZmL4uOkFvexaGsm1GKafvaqJyPQ8wp75H36vI+Qx5We+87m4Nmi4udjlAeBl0mo59b/oOtAfq7W46pK5mJOjBBuuVDXNAkFaLmIaWG0uIjhnxUqVCkwpRieITVzyDLMUJ+r3VQpX4ruTfNOT4uWLHSF+5zDMKKx/axmomFfLlaPeQzI5GJZ1MW9XLckIwymSvBhXgwX457octJVTGcEtz/CpH1f9WTtzpxy/Fi+ZQ8psunDfmM/Odw+FW3PMEBdTlqq2vAWMhMhlqy70y8hTu7t+xdS+drn0ScI3KQ/DlDPi9fyJabuSu+pf6pWdRFnzwhX9TlS4Z8Wb7Co9Y0KYtVDROtAoxKBjzbJbghFpNCyFK1QaV/6oSXpaG/fI1xxkl9Mbu++1CCYeIbdFaVCQOJiMlC3Uf6FPGxfkXDiobVTb6cyuvTdl/9Wo98U76ly7cN+Y58l0ubfjpVVqoj4fKZ1a27lCm+b8gP5IeEacqKhSYtsdDf2pale8qQH8tPshl4mKw5HjqkrlSrR26mO9N2Ij18Ne2Rp+VnuvzckF/IL4evOScQcYoDybA67xSqi9NdiucZQ36tTiuFwUg8xcD8m3GHk5G63iPPyu8M+b38gRUMY2BXOpFQhaAVGr3mnXgS4HnQLUu9KJY/8UgkfxbU+id9pJjywsTLuLt0+IbI40WJPK+k/E3QkvdoOcWRdsrrmKfkH4a8IC8KitVVbywYVlXCmpme2idcfaro8JIh/1IXpAUMUCVyRoOu8Tx1j/rWMnv8RR5DSotzi1naHo5Z29LRXivZbTrnq+KucH/MzN45rJ/ZteC6yXDbQOtzkqgZdsqLfMmK47MYCYKDVN+ZW9c83Ps8pALPyJEjpWuzxnywaO0cGeEiI2a0N2RWOX5StVqlyelq1GGHV9fG2hyBtqd5VIbzUavqwokdqxwMzfQ+Y9dE9pXOR7UpiWfliJXZqlYI1k26CZ7xzbIS5+mKp5NBa4sDLCMHvwYlkeeTbVZKFde9jueXNQ9/U2DdMBAPpUqLtKUe7VzNp2vnGVqlNr7KCsf2xwetQLujLTnMvuGSvSQ69u2rY02VY8pOkK1IU1Xt8fhgOjF9uhnHqKLqKxvMFdjT8lZPHm1hbu5izGoq0y6Y4rvkLlprOVOf5je0c7QFZVqN83Vj5ltVhqJSXatXIhrUPZ56W6HeVhpauTaXbxeqt9WG5sUmTnaxR1ujrdW1S1gJaDxOV03SOmvF7D3HyHnqbf//25HnW2ue+nKiad3aOqJVfH1mOJJq9Ilb20DPEd+BeHIw5TP76Q4NZVop7bBR2aHZ0GZrpW6Nx2xdsv/cGk/Ps3cwk6lr/r5kPOqT0kJtK8Oi1mpobSrDuBjUYm6tnSjtZh3mfJMgla5tU0I7DW2eNp9+0hqLWUnnXkrVFy4VrflQZydd6+YRdEYm1LVd425P8pGycswSYyXc0JhlCuFV/7MAW171+d55LsFSPjV1xchns7ql5XM2ewpxDzRN8bXBhQI+K2tOQGpqj0OvOY1ZPXUnUHocXrbn99SewILjWPQIqURTtPOhcttici5BMeeYh3NxHnyaS82mFaJYK9L0rHx5hrTFfC6Xduko2FBwsWuey/Wamsfei66aea5V3nMzOO8I5tSo3lUFn0LlEJa3OyP1eUY6nJGAMzIrOzKElRtucWlHzxyrfRwldY9DX/IQSh/FGu/6DC4tHMLmR9FaO4TODHY2uk5jT88JvKqxsKLQ+2rvazLo3c1Wn3cg19rnjWRbdUOIZWCfxkHSX9dYVOHyXp/BjRVFp/B6IIPbT8PdU1FYUXQCdzXqFfqSDN5ImvtI0+iucGdw/xEsrtAr3N63siuDt7H1Dqf1zgzeW6F73z8XR4fwgQq9Zwgf3X0Kx5XUk484JlRG3oeF/D2fm1VFQ1+AIizjli5HHfzYgmpcw/de1CLGnv2ox3UI4DaswL1YhSO4EO/DanwYF1HoxQTAGjyJtfgJLsEv0Yg/oAl/xTqZhfWyDBs0N2daB/cZ7lShrhXr8PM/EaKiYt6LKCwpOYP7UTw6ouOwjj26nNHhZpsql1CCC4KXqC+DUA5ct6v/7YXPFQXrajL41Emwps/giQy+trvmE0QX+zL4tmtdzaLj+P5RlHQ4jbpPP0JJGkG1fMQayxSIsJG9m2iFzQTeFo5vpW1aSbWV62/l+tuclcyBdoadhKBbILo8q49TbwkeJo6VepvYpzDrO42nemoXn8BPttXU1p/C08AQflFTewq/dlqjyPc69B3wYBtR30kVtrP9KzyTk+jncmk2GKfx2x561O8z+OMot8fx1C76aTcq1XevHNc69iuuc2iUPz2B2TV86kP4y3H8SfV8bMQKWQFXUY0eZ6WcTH1BOY1PZiVJPfVTA3d5/9bo4l9h/Un8Q3AUTURwUQYvPwF3RdFR9cMXhduMaBkpUv5Q4aJbPYQ5tRX6kJSckjlcu8yrKMzIwiOYy1FZ+BCM2lOyJDfQ6MoNeuoy4juKWeoxV6qGZNmQ1B1FUWPRI0fP3EAF3Qw6c2j8PtyMW2VFbjUbUMrfXqocIkUfaQZJ1Y9yDHD7wgxt+7irEVJEORonbxK3IkFUXYs7kMqh1vMSXDoqzzD2FTlwrNRxTMcLTqOS+4+XXsJs/m4iEl7E+Qu8ra7Nuqx4kXpp6mN0DqvbaU2llf+0rOpZdEJWFwzJxR11tEVTRjbWlcvmmlNyOZ1UrtjNhXZODIcHMAsHCYpD9NnXUf+bh0GnGdDUWTy3RQ9yF4s48vKQbD8pDPXtQ3LNSekVnJQ+waMSyUjiMzhGW97ZOiTpk8L0u8Z1Wg73lMtry+XmcrnlhNw233XnXHlDXMXFjNw1JPdmCR4ol7eUy4Mk8I8ZzsiR7PA7HP53crg2I+++s5DDPQXl8v6uHle5HO0aK+kDDukHs6Qfnpb0Yw7poyQlXL9/BHrpUbhmj6qmfD0jn+BjUUZOnJIhYBTTzSjj763079u4hbcTAXegAm+ga91J774LDbibeHgjsXEvbsJ9OIYH8B28Bc/hrXgeD+JfuNtBwqXK659WWHDr8p4CFyOZg4Dcf3L4jNqOkdGiCaMFZZqqDHJgeJIbpzbpypqMnH5UPpmRz3bQDI+Xy1fL5esZebJ2Dr5Y99itGfkeu3+0rZ6I+Gn94zi/PiO/OorFjS6+lGdfDDqX4ym/rXAxsmlODF8jz2I949kmPrN2qHQc9zoGh+uxADfw/UZSHibtTYzeNxKfr3XWeRFcZ9iRXckTulamy9NOlFMeUDi2l33OgPsFTjECRq6TlWAu8qwmdNVzMYOd/BEKfWqXsilJnhtJSVmgFzlRqpMSWFnmJKygBDW2QElgmTFX/sKsVlN3Sv6al3sbuVks5eys4qV6lqlZa518IH/PyD8ncY1G8DKPKpRzs1c5Tsx4W1PLFHtSXtaweyIvbaVVOHBbqC3KSXlBW8xWHwxtCQq0Km2ZVu20arU6/mVbgZHWKv5dRJlNzu96p/dS7TL+qfcW53dzjvbyHO0VufcO/m3nXAu50hdYK15Z5JF+eZW2o6hY69J2artR8T9QSwcIg9xYMDUUAAAnKgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAZAAAAZGV2L2NwZ2VuL1Bhc3N3b3Jkcy5jbGFzc71ZCVwb15n/fyA0QgwYizjxOLHDYmyDOGQ7ieMK2zGnTSJwAhgH20k8SAOMkTTKjISNczVpUzfpsemZ2D3TuHXSpm6SrcFAj7R7eDeb3WSPbrtX9r7vbXe36W5MvzcSSCBxubv7A6Q3b953vO/4v+97vHZl8lsAbqWX3MhDvgSHjAI4CaXH1RHVF1ajg74D/ce1YJzg3KVH9fgeQn5VdW8hXCiU4JZRBJlQFtJGfMHYoBb13ala1gnDDFmEAjUU0aOEzQHDHPSpMTU4pPmG1YFh1RcM61o0bvnsFb5G8dkgeJbIWIVSFnZCjca1EKE6EDQivgHVimvmyUjYd1wNDltG1BdS42q/Hg35buenTiOk2eQeGWW4hsnDxqAeZRXWB+yNJOJ62DeQiAbjOtO2pQY2ybUyrsNaJjG1mGHyPj2B9Ga67LkGCesIq9Oc9qvWUIcac0NBfhHWY4OEG2WU4+cIlcvZKuGGkGYFTb1fO2hpZnfQVCPNphbidboaZrVbq6qXslnLIgy6NCsRjje4sRGVEjbJ2IwthMafmSP7Xg2HCVtyqmdEImzcO8RDWyKeMDVWoBpeCTUyalFH2LgMGhYxqLGga1jE/BhkP/gIxWk/sA88HL7bZGzHTexCNRjUYky8tSowZ1FDda4waNKbjaiViGhmQxHqcYuMHZwJkAYMs5V1JFRULUFW3SvhXXMio8fUNDsydorIqMcuGbvBOeMc1ka7xb5WV2XqwlMsey8aJTTJaEbLnO3ZBC6dI1+NGybh2jm07al5ZtCGfRL2y2jH7Ry/2Ut4U0Oq1amdjNvZe1hQBGR0CKc4ojwt4cCcnO+Om3p00I270CWhW7ivh72+zEwk7K4KzOfVsPxEdqGXscMSESg0uFtGnxDviKnxIReOCD/3WxyX4uU9Mu4Vmy5UrSbDCGtqVMwek6GK2WLd6tAti8ULxm7O9qCMEFhDl3ZSt+L8Yr5HRLS4MCjsokY04UJdbP84o1hVdkDmiFEXOEGc94ok8rvAqQ43OhGTcT/YDzKjTFgNam26abEzduYwVC7TZU2JXcZlJDAizGH12K7dnNPsWVMeEE7KGBW010XUYY3jOajGD+nxIRHZcUZeS8IDWYjH4ejGqWRcPyzjEbyb98PJesBs0QZUGx525rDRMq32GDsxogWH1Khu2X5/r9je4/ORYHb/p/F+CU/IeBIfINQtAW02nHXMcOedDZhG+rmTPU1ozmm9FTG2c/lDMj6Mn7cPlIgxwozX5Aqcwy58hM0XS52WbXqY4/Nj+LiET8j4pHDNqvQxJIKJTwWnpQVNjZP1GULDEorlAPGDMZ4TECbhLGH7cnaWJm6PDhhunMGnRYHwGcJNVSs0TXt1rxtP43OC/vOEI7kif+Uq5coWBuUvMJqlzdfMKgxqhTiHL0r4kozzeJ6wdv4pX3kgEWeIYodJzV2tjT2tDMbrsmqBmVV2BH5ZxldEiBZHMkPJw6XUySJcwNckvCTjZbxCKEmnUkAXmZ9nDHCxsDCkzC5lQc/i68JqF/kIr1pYoUWRZIZ5r0jecRmXRPLmxxJxAYqTMqbwDQbFoBoNGIPtDFq9K3XvsnDssPDBt2R8WzhAat7f2LmvtcWF73AiRLUT5TPJIOEXOUUzNzqQsNSwhF9mjFu0hmg9KQoADnE3LuNXJfyajNfw63OCoStV5jkGVJ2R2rs4As8ytMPqN7jSTXun0TTVUeEiN14XtfObBP/Ks7JFC2tJjd/Abws3/w6h5WqTI+0P4ekL+J6M3xNYlK+GQuL5BzJ+XxyMkm61RmLxUeGPP5TxR7Y/WloDrT3CH29xRNsFdHkSwkIe5ONPZfwZ/pzgVmOx8Gij1R6NiwDOWVn1GPx2tsr2wIG/lPFX+Gu2Oh/cXNVvy4zj2Y6BYz8ruru0+xOanQWX8bcy/g5/zzgYtBOacHR+nbe0MgtLyK7L6vGPMv4J/8wSR9QwL2LUmLPhZiMc1pJ83fhX/JuEf5fxQ1EsZBydydRj2hKTJemm1sl1TiIc9rCv/0NUrv9J8FXNz/qcds2oV3+MtyX8RJSs/81HZC6VCOU569eM6lX0Lu/IuIJpgqKGuTLL3Y505VBvqT5nIW4zvQkR5UmULwzMntzzs7HzcM9awLYkbl1vWyQoltULkIsKJXLLVCQ8ef0iDaRocUU2cCNIxZy7VMLld1bv0SsRd7TehYAraEQHdE5z1Qo320PLRR6OFosn6mcPFhdxW1tqzx1XVas+ScXoTdfKdJ1dBt6fMOIiVyVSRHVnSnR9zjohKZZtyfbTT6nJ/Y/GNRvPuAlMvdBMN61jXKMNHJ8LuieYMlsSf2eM6Kb1VC4Mwh3xqSx/LE+lTE2uiobjmzZSpUSbZNosgiyHC+bvYmYDjHNhjvMeI6YHLcGmSqZqcTFSEAwbliZRzcxRYGN0z5BpnFD7uYYjL9XJVE+iUWXQ7U7EYqZmWeIqY20mqs9S2PGxjbBjoR1qpmmYlq8xER8SMR+0dzp7LrmIG1866qJbuKY4epR7DbpVpp3EbamU6jXmnSdcDZndAvOiwTlFw5z5HCW3ixpYUoWLdgtJFR4uHESVQ3u5P6JGUea252rZqZmwa+XHop3w9lbd1EStMrWJQsuRsERw7ad2iW6X6Q4KLA0duVAjedURS+bwquCcktISOZxVhYnTs5ELYDogc6typzjCrqY5+B4HVntPa1djT/uBzm62ZzvHyUzX1SsOmXyglBu0wm59MKomb0QGFrvE2rVQ/TKTbwsuyHTTHv4hPLpk1Ze8qVt2K7/o7Vv2PVs1N/6OZvsKYVVAj2qdiUi/ZvaINCG89v+p3P+eVXPv0j2bwJZE987Bktk3BG3+1cTianHVsmuFMZn0e6GpMQIGdWHm4u44W4xl2WaXKMhdUFpoV4LzJKJl6LizaiWGSc3ssY1QYJcc8+qU+Ue0eCa8sVwpsxm7pCUWBR3bMMsw/jJuNDPJeg09lLJ5SViN9IfUStsGldvS9w8L1S1L7ti26eoU25n7rcqthFBuzivpLpYA0WRMdxsJU1xtiTAqma3q64Uwrl2aDCNuxU011qHFh4yQtcpJMTfdT1ynWDLFKUGoSOulR0eMYc0XsHfDFOqAGowb5iihKJL59Hrm0ZYiSgrYr0ZDYc2qDBjGcGJh82UT9ozGtKt7mRS5OG119ttmNRzu1uNaQymdEJfry7pD62X7jYr675RMx2m4lB4kHLyKvnFpz7Kgh930CL1boke5sKTHuO/L2kNSWvImsW3GOc/83zsntfzI4reM8w3tovdywWzf0XK1/z4uXrgGULl6ri1PNr4n9PhQOZft71/g+q59VSE9KaqfD8j0QfqQaGy55rRv19tLiTvusuyWiV8MrJLoo8JpH5NJo4FS+sQC/HuZ/9OC/zMynaGz4pI3FGoU/3tRMhlnNKDVh0vp0znlCgd+Vgj9nExDpJfSs4RNC157ZBK66DnCIQ6g+mQA1dsBVJ/EuHpLCyZMPT5ab1/V19tBFBDW6zBCibBWnmp3Q+WiaBO36btp9opnN7EPvsj2qqAKgtwejWpmc5hfiiZbSl1pSfRCrnu6VMPO61IjiV7kHS0r0iS6QNiw+FI2dnIxtnKNmwdwo76OuqgbRD38lEcH4RH/9+SxR/y70v4uwzX8vtd+f4ifr8NaHrsENd3Nc308amNuBfy9zjsO8tZchOStvYhib91FrPYqjotY8zK/JTos1sDJn5vhwBYUogolqGYZXiioSUk5wp8haMi3ee9j3kLXLVNQ+sZxfcD7dUgTuIEwhooxVL2K+ppJ3hEmcHMeal6aFVQCLjnhY1W3YhNuoaP85OB396TE3McLj1FJUkz+w5B4y6AfUccUdrIgf2fq2++omQAfbBO4jeAvUAom0EpcMD8nRncQXkWn38lKFSvOMdzpOTiGQ34p/XyYn8dwdIdLkcZw3xkUrXGdhfP89GTtZbi8Y+jvUCTPAC+qUZwTGMoT/DzDnsgYjDFY/sJapXASJ4ApnGJtHpzAQ/m8ZK/fLfhcYNpHbQHvuYT3+YsUt1I0gQ/m4Swkx3k48nfIvOKpmRUf9RdP4ek+pXAKZ/qUotWlGMenlOJxfNZfskY+g6o6xTmFZ/tewXNK0RhemMSLgFJyCV8dxy9MYCwfh87D61WKlEKleAwTZ7F+luKbnlfnryz1F7Md1ihOsfhXpvA6b+A3hZJJU8qKnDQlNomRbcrT/mKlaApv9AkJ4/itCfxuHrOa/r7Y1/fFWuf5K48ojqTUNa4zKHwFf3AeTqHAHytFaelX+oTsukn8CeCdxF+A4+VvDtn6OOZNvswB9iZ3LAF8N/X9SxwfIoaeRAV/vovf++FGAwfqLuzAbg74PejDbdC59THRiKfQhBfQzL1UC15BK77JK97EfhbTjh/jDryDABXiTirDXaTwuAJd5EM3teMQSztInejlKOyjfhymp3GEzuEoXcY99BrupbdwH/0Qx0hlTX6AVdMoh1OCS0J9xm8bcAX7JXRKLMF1BYft4V4Jp/fSFRYkHqnpbWxukqj/bcjvYLWEC0z3E9TI05zWcjbLFLcZThfgsOc7XfQ8/06zUZZDVJBJJOHcNKdZwTw6zrv52RniPz5JUgAzwrksAKYtFUQdnJL/QKjtu4R/OTSJH4ns/688CGioncD/5GGM0JkCDM5fxVE3SY4URCiONEZs4KwHgowRIR5r2IgB1GIQt2CIvXk8pcsgb3UK32Aa1oVxo4CBC3hC8GeJq2s4UyZIEplbP06y36E4yig5a4eieCyrvURr6vhvktYKPcT8FK3rG6cb/AVTtL6PQ5qhZZxu9DsZB8ThccixQxLDLXyUSi/6Z8bnIfsZSxTXGNUq0rf9zvwX2XB38yYi5IXBphrl73Ycx+O0FRE8bn8nw3mPgDgOWAUWI2+cDT+C7Qwufh7vxUmmGmVOp3AMDzC/B5nHA8xhlHk8iNN4yA7BY3BM86Rku/C07edO4UVaJ9FGkETeaT5DXDlf80t7hUsEjzN7iXi5FW5x75c0Nrax44m/FW8ZbS+jm8doRxn5y2gXDyZpD5D2pdNe+FipWxQDKfJb2Vfsd9zora2py5+g29hJ1DRGLSmkrU564uV5THRmwrVniskjrIM4s/alILizdoz2TVAHQxi7OgVhG8TIhrAz/oI6pWCMOifoLhu73vLW2AhelxaWdIfH1m0bR9927MRNnMQ32yYuQd47KLPzh/Ozkk+osE0ToSh/B1BIBs+N0El6gB5iJd9jfz5uz56mJ+jD9ugp+gj/idHH6ZP0qRTNZ+jz9uov2J/n6Ev2kZyPc7hM5/eupef5+8tOF32Fvkpfg/JTUEsHCPAlxribDwAASSUAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAGQAAAGRldi9jcGdlbi9QbGFjZW1lbnQuY2xhc3OlVwl8FFcZ/7/dTSbZvCTLEo40HAVC2YSE5ShXllJIKLIlBCQpSKTqZHeSDJmd2c7MAqkX1nrW1ltpPapYjVbUVltIgj2sWmytVq22nq1XPeutVa7S781OsrvZTQj190t23rx53/X//u9733v0heH7AaxmJX544JXg4yhCMUNgn7xfDmuy3hPe3rVPidkMxetUXbXXM3hDdbsklDBMcRalbFULb5Gt3m1y0g8J3lKUgUso56hAJcPUuLI/HEv2KHp4hybHlISik7YiU471WQyVrRklpCAihKdwBIVkkWbIcasMVZgmYTrHDMxkqMqsbzE0jVxTDZ2hRLUVU7YNk2F6qC5LadSdj5ThEtRImMUxG3MYgvlLGKRe2WpTDtpOkJ1C4lKOeZjP4NOd6aoR3VnQRCTUMswyzJ6wnJRjvUq4T+7uk8MxI5Ew9HCbEVf8WIDLOBYhxOBR4476qB/1WCyhgaMRS0bQdPRGdVvpUYQ/+2UtpWzvFkFFsy27KyJC8VKOZVhOLgpIx7rYbpuq3kPBX46VElZxrMYahvIc0MmdZIqCWxPKjy1/piAATQzhfAA0lXJtheV4QtXDHUZSjW1SrJipJkXO/FiLdRxXgCjlT8qmrYpZokQwJ3+tqmWT+xsEBzYyVOR+kdDCUD8e9I7JHSOqo3q34UczruLYLIyWmEpSU2Oy5SfObeGI4mpCQo2TC6FQayGaRfIcEzls5dgmElui6vYuka8gbantHDvwcuKwnExq/QzzcoLqTumOwnCzutkdOilq5+jANSSVUMwehWH3pDJyAcUFE7abNmZGbKNpyv0iID92wSvQ7uR4JfYSHnKc6DqtgB91nQLMV3G8WoDpVS3TDxldEmIccSg55SEtQsBWmMp1KdVU2gy9LaVpDJcV0pw/FQRDj4C0l2FJaEzNKIhsFq770CdB40hAH1M/EsS79M4vjTkvtFcYVoYmVFjXWkiFw9Ekx3WCCj5LvV4RExaHjRQVT8s2FTnBUJPDg/Ss2KT0IA0HcFBCP8f1eC3DjHHWCfV9Ku3aWaGrx1cWpIL+eoHYG2hrhsbydmLIgvDikJB9E8OmUGuBAh65OIUiB2/muFEkoNzuVfSWEbTFl7eKL28bk9gsZMcF/ADewfFO3ET0S8gHGRomoWC7U3xkjbbuzbhFwrs53iMKfDB/CUOZYV6lWUpHr2kcEOl8H8f7xa4oNpWEsV8RW/aDHB/Ch2mqT+lvV6iKTsnJME2Ro7fCknBbTt2lD0H48FGOj+HjlFJbsUh46eQytcNU4lS5bMUB4RMcn8QRcqFb1WxxbKwtSOCM0ESsKcIhofPTHJ9JA6vqIszPcnxObGpvj0JF9/M5HUL6jAmiGF8Q0XyRYUth0kTzD6ZJhHcXx934MtVXWe/fJtuxXlFNLxBgp6hF93Dci2OEC9UcWaPqs2hyB1ynOBAGOYYwTEeT1SubirXTPVujefmh1V/FfRLuF+f4AznneLNhaIqsi9O7M7uoufNOyfgax0OCUiUxQ7dlVRyApe1qjy7bKZPwXpVb69YV6AHyQV0fYVh9UYIjU0IyPM7hN86RuIvI20I9jujlVF1pSyW6FLND7tJoprzdJtzIvPt+Q2HV61onap7IqUlLTdhxkCLh7bUv0Ymxh38hSAV+HoP6tStD46rL70oi0bzGgqHj/9Mwnnd1eRQuvLKukzoETU50xeXazBaovTxLQzblCugQGspcDUZ37YpMg5kJs5BYgY2So2h5pmuYWFGu/WU5b0tpZ7cbKTOmbFYFMytGq9QSoYnqG9m2qTjKyW2K3WvErcpi/NyPX+BpCc9w/BK/YpifMarq+40+JdzqGCAJuVuO0dFDnV9ZIvvtsewS5AqlDWyR9bimWLWthtGXShbY1eMJdvQnlZf2MW1yYtm6/K8tsqa1030rEsAaQuW3ogl+luN3+D2dD1aKGpSiUDRaFw3gjwyR0OQqT6HbTQBKZSkGAvhLpiW/oBB59DdRwP/O8RSeCOCfk5Ad4VmlhH8L2f9wPClk95Ky/4mJUxw/xI8COCNqeUGukeg5sfIFjh/giUqJ+IUyxji+h+8z8KiuK2aLJluWYknMx7BwUjSQGF3G50y8lA649GIsJfseunx46P5Md2/qmb/uvH2D3oNZ799EKT2L8DCNTwLMokZEzDxXfxys/gSkPcdRei/8mWFg8RCmMrQ1DqGaUTuzngZzGR7EgiZf/T3wV/uOYeEg6sQzPIQVXuym6cDItJf+07MD5x9oyFXVP6JqbZNPrI8M4UqGpqLqInfBNWLkrGhuKq4uPoZNg3hZepFULbmLGsXIWVR/DFtXlQjr00rIrI/+h9EGOs13+oT9xwfODwycv/FuB4lv0e8qlNPvVMIgQBhNoUt/FVZiGloxHV2YAQUzcQjVOEJfnkUN/oBZ+DNm4xGSWouS85gHn4QyCVXO3yXAabScRTENz2GuhLXOoFZCMw1OYcUpeE6T6XQqHkWJuHimEwGVnj56rjyBXQT8K1rrHay2NbhRzmkYgb1tcWMa2iHs8Yiwnll812hEFdS/A5eS6nlYgfmOpxXwnAORdAM5cRoLXPPfpt/H8B2XBzeTcYlmzixOg9xGz2vp6eQ4sGcQr9k9jG5gEGpTEaXNoDvIHYjRiJpO/xD2e1HtG8brnBX1jcN4o4D9Bg9EBt/iofHbPTiGd7lJKm6cVuxE8F5Pmi7Oq2dswm51LR1BXFBtCB9g9O0wAxn4iFh2uwfC2Kccs6Om7ihoak+2qTxuHG7MgNhNKQcWEYghIkUdaqnKLUEDUaMRG2m0FWHspC23m8Z7sQw9WA6L4L6JuuVbaNVhItZRrCaf1uA+IspD9DyJJqoOETyNdXgeV+AU1jvJqYL3BcGQDc7fvjNQz9C9KJ2i70JEM+wyRKEUCYYsE1DUOCENeIgQd7Y1PozZDU4m6msIjaMiqi95iDSSbwA+79HRwIKOgmYKqoUYvolCaHGc8MNzFmEJd24YqROPBzyifFHdOOlIpMk5l5i3teZ2zBQuNDr2GwbxlXxDxSQIMvCIU2w8szcw0kfF0dW3kFgqeFpe30AKiWrHB3FC4M+ypNcE/KLyuiIrSLMocIF6qkcPenDbODZXj9iscGw+eXE2w2TzqVGRVa7NqWNsuoLZZpdkmSUzP3Y+/wQ/pecW2lg/o7lf4zdUQMToT1REnnNHf8U/3NG/3NHz+C+VkfTc2dG58zjNPE6qGPOyIiah+kVQSwcIiRSS3nUJAADDFQAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAcAAAAZGV2L2NwZ2VuL1Byb2JlJENvdW50cy5jbGFzc41RUU/UQBD+9u5ooaxyiodwKiJyAqexvvmAMdFTwKQBEw2Jj712vCwpW7LdHr/LB0KiiT/AH2Wc3SNpYnzwpd+305lvvpn59fv7TwAv8SxCC+0QHYk5BALd03SaxkWqJ/Hx+JQyKxC8UlrZ1wLtnd2TEPMCA59UW1XEWamz2hjSNk5teaayOCn15E2ek4kQor2ARcgQNyRuYklgJadpnJ1PSMcfTTmmrVFZa1sJdCqWENhO/kt6z8nekrjtNIOvqSood6E7Ej0XmjeUkZrOgnclVl2wU5SVDdEXWG5cJKklnSmqIqzN3D6QWMdDlr0wyhJb6yX/SPcOHklsutQ5a9S5G2JU5iSwlChNR/XZmMzndFxwJPpU1iajfeUffvLnblB2ekSVPfTGdrnyr/UIyA9akxkVaVU5L8FsX3jB3Vt8wABdt1hmXbcMj71rXL1GnsbjpkfBdXxpxsf8ukCbGXAwvIIY/kD45QoLl4ga2m3ockNXmK4xvXeJ+w3d+OYbbPF3nY8PvEUHI7bxDn28xwD7bPwAezjktgP+38ITbHvcwZAx4upF5k/R/wNQSwcIF4Ch0qsBAACiAgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAaAAAAZGV2L2NwZ2VuL1Byb2JlJFNlbnQuY2xhc3NdUFFLG0EYnE1izpzX5tRoq5a2WqvJPRiF1lLQUrGUphQtRBR8uyQfYSXZk7tV6F/ofylFqFb60B9Q8C8V55ZQqA+7s3sz8+3M/fn76zeAV4g8FBSqPTlvdk/7Ypqf06QjPkoY81AO4GFcITyJz+PmIDb95n7nRLpWobyljbZvFIr1xqEPHxMeggD3cP8/eftLZmWoMG5ikxzooTjDxwpCTHqYCjCNmkLtzvPLbTF8o2SdQTn5bIAHeKhQOY1Tq61ODJmWT2Y+wEL+bDHuS3nn5kZYDBTq7CjV1kouPOa0eqtxSNhNehxa/aSN7J0NO5IexJ0Bv3iZdBPTy1zCdwp+OzlLu/Je56Tvcq3lxVhmTzL7IckYMWgZI+nuIM4yobOUB8c6Q5WYoUhkZp7CvCfxLR7jiWPAP/uUKRd5esl7gTgZ/UQxukblEtVo4RIzF67IEvcpN/AF9w1M0BBik3fWHo1YJKOIFbqjH6jKt3/WsiNecz3D8ki+NJL70RXmvtbwKPl+R7/NTM+JBaxg1aFCPXcQQ64G5m8BUEsHCK09glCZAQAARAIAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFQAAAGRldi9jcGdlbi9Qcm9iZS5jbGFzc71aCWAU5fX/vexmZ7MMEBIEFhEWTTB38KpKECUBNBiCJTEYUoXJ7iRZs7uz7sxyeNt631at4IHVarHWW3Ki1morau192MNaa621h6W1h62i/t+bnU02ZBOOf1sgM9/13ve+3zu+9ya8/PHgMwCOzXEpyCFMDunrq4PxTj1WfVrCaNd9cCNXgUeFAi8h/2xtvVYd0WKd1Svbz9aDFsGzMBwLW4sIrpLSFh98mKBAVTERkwjz7OVJKxypDhqxYDKR0GNWdXNXQtdCDUZQi6zSYiEjSlCcOUJZSWnDvlHVyGb5KqaggOCN6RutBiPWacuxPA+EqSoOwjTmHU8YQd00CbRcwYyxpKobap6imV0rtLgP05ErjA5WMQuHENxGXI8xRBny8bIaBXNY7L3wbOoOxxvCpmXznZ3ie6iKw4SvJ2gkY5Y5AcWYp+BwFSUoJUwcsQshx+ggTBmBjuwujMpVVAgjX1xLWGErbMRMGa5SUY35wj8StrGdlkHL2o3rvFo3a2TjI1UchaMZrLC5NBq3NtkwrsmF/cf1jg/H4XgFC1TUYOEIM0iphZBrRnSdxXSXLBczICxScaKYjKfDiESMDT4sRq2COhVLRF8ZHJo2mZYeFRVqMaM5HNXtXWtufxlyiFNU1GM5zzKsZjKqJwgVDUais1qLa8Euvbpb6+jWqlMnNKvTiwR5u8GHa8AKBY0qVuI01tO+kzKemmmGO2NRG7yR0DfpFrNehSYFzSpOR8sIhfEsSxy29IRmGcxo2gjaemecGZyBVgVrVLQJ9gWjl7BCujSzkW1b1p6p4iysZYzF2NnA01wz/JGtUWMLH31KIxo1YtXNRjwcPC1tJaKmoIoQdOZp6jFWY3lJFnCz0daIljvRpSCs4mx0p8W3WIHVS5IsPS9i8Y2ORlYrO990NoyG0UtsBUVVxGCwEHG2FUJ9SbaFpfuh9lV60EiETA4R54iKGMcj9ptYAWM8f3/JBNP1KjZgIx8+oQf18HpG95hssI7PiAEWxzxXxXk4n91ovRZJ6ozjjBG2VMeAsdoFnwL2mgtVXISLGUhLN1n6I0oa9ojnNZnEHcmYTcpTeigc1CydtfFZfE7BpSouw+VsYtl2YtNO6FFjvV7PEWluyfgMS9eIF1+p4ipczYQci0PJ4F68OL1IRLYbbNXXjhBmOHr5cA1y5XGDihtxEwMVT1qLxYoKSvYIlaUtXtzM2GjBbtOLWznEaZGIkN6mYjO2cJ9JCceVjPaq0SNZXM+LO3hXPaa1R/SqcEiPxg1LjwV1L+7i+NihRUxu3k0oDOkRtorEpioxcCNpVUX5GPfgXgVfUnEf7udgM8y8PmbpnQKYYlvAyg4JJ/WZ2zsreP9tvH9CP4ftxMrg7cVXCHmRcIwX2d2vEtSotrGqPWIEu3lEwcOE6r2r41QZTutEwaOE48cKFqaeCGuR8Lm261bXbrL0xYmEtqnJGdYTPjwiensIT0hq8SThgpLst9OY8WjkFsOcD4BCLKNnWHda0jKqhCZsedHH2rAHjI4OU7eqEjo/vRhgS4to4mYKdoyH3pB72+ilfVzB04Sa/URviW5m4PeU4DeIZwW/rxMu+f/hl8n7gGhS4ep5Fd+Qe9bTrbOyLbkiX1CxEy8SJjASlhaOmbZ3+kuyR7HSNQpeTjuAPSnpGLPy4SW8Imf99jjELbLhd1V8Tzb0aKEQ7yUXzA9U/FAIPakbvYBD0o9V/ASvylAwqMfZ7xePDpZ7XPhZY2dtOCPXKMbPVPwcv2Bv7TASSxlATvOyRsgMstIWCZG/VPG6pKueWDLaLgbyBmHSsJNLbuvDm/iNgrdU/BZvcxyxZ2Nhw7aQ2mRHh4QJLwc1Q0KvXBXpODFyUY0wekfF7/EHSY+TTuI8Y+iGzrL8TyrexZ85jmliiZLnlbZxPvcXDst7oFbUxHbvwzq8p+Jv+DuHnqG01M4q633YhX+KJt8XNvWSSPwK/5bI9wEfakiIoWPbuN6m4KPxruNRd0b6Ol6HT1RO/YlFtySD2TNvarISHBk5j95FLhaY3LyYRdxNUvOQQmgoGb06S/Tdp0ujpYCLrDyVfDSBY7ARqzOi8YiegqYli/1lg7Zm+TiZ0BAMdWwG7XzT1UygiTRJocmc51H+eAnwKATtmLy/gGeLHWPKNkaptyxpJRM6m51JBSoVSsqba19+Ch3EhVBbLRskTVdpBvnZgjYkpDzyl7TVjmm9dLBKs6TsUDp129jZomi2SnMowA6XSmY4a85y8We55jnDIy7dSugwLg3Fw/ZUUp1dztXkUTHNU+hwlUqI67lp2ZfZyZSdJXL2fXh2PLgSiIaDti8sDoXkSFROFQpVqlQlJVbxPlGxI4ZjQT4sT4ps81U6go4Ut0iE4yzHQRkHadAkc5Hrg52VjlbpGPoUo2eyimMh03bjJT46jo5XaIFKNbTQzmpGUUuKFQqJly8R03fRIpVOpJMkisTjEY4ic0qyxtRlTkM8n2pVqqMlXHfzHcSxirPOxe2mXZLVjZmpjcEuW9JGy1j27miYrSa2lmugtZZhvxQ6hcvU4UOt0BmnYAHctFylU6mBK5qo1q1Lia9Zq8NWl8RzS7NVOi9LyMgSc7zUKJ8+xA70hJf42qxu5oQikEgVIAGrS7MCG/SEHtiQCFuMaUXASAR4fSQUiBlWoF330cm0SuJUE+di48epMUdEM7m03Etcw84bvX/mdmk5CuARglZ2gCwEWlQPiHsXsFy86jOEo8c/VkCLhQKhcGoX1nKa3Cvk7Px5XWHTMjoTWtRLXN3OkY8EAQYtHAloDtfABs0cli5PCNnuDsm2MkM+H3VwFkB8912XGXxTqq75743sLZHwUZjOVqib70SKjPxYYuts77HK0W0BJlBMzJWL64sP0D4O0Kqymfs5fOkNJQNrw3w730OmSpbczl7LSK2T2LRepQ0SNOWrhCXRbpNK50oAdzFAYvTnS9S5gFBSsqQt2+ajIBeuF6l0sXD1dGjhiB6Soc+q9Dl7o4hh2lHxMpUul6joEWPi8pKD3JUqXUVcvObaQ7LnaPbZhGjxUbF86dtF16l0Pd0gAdhcnbJRTjLWcK5KN6n0ebo59XnLTo45DmdT7RrOkehWlb4gIORFOKa3yIXIuS1tVmkL3W5jpXdzXb3PX3DsD3W76E6V7rKh1TrtT2/uB6a/yPmop2lp3cpGjrsT04HN3pE1uHpVffPStSvqGxrqm1zA4ZxVuBtWNjWzYE2cXGtyeROOHVl9L9wzqcue2yyqISwcm3Io2RrjzhXy+j3J9xGOPQUUXkfuR/6zsK22rXYvRKO+9QwR+cco30o5KrvrjJAuH57DMb3Rrg6apU5llSVNfThB/Q+c2N6N9cf2ObHJ4hjJ7Jy9fEs3Sp0kH5cV2k6YPVIriUQybumhoUVc3e7/Ny8HDVuKOJsjSxHRou0hrUh6RUcTbv+fxun9sDyReYIjrNFRdBShsiQL+ZjZ4vBR5UNsEUcgbVQ94KT/+2CTKTj5FFpIs7TMcwwpyJZ4srNn6ht90RGE5ZnGJEXvgRqTsE8fSSyqaL5t5FmPVLqG7avJSCaC+rKwbWz2ZJWwZFgbOXtYoYvdc3jMrzUMy7Q46efjdRkhc7KHXvDRTnpRoZdUepm+xSX3sCzh2HqjW+eUVAQRQDq0oGUkOPecEM3svZKpLYcotcEpnJ1EdLOowTC6k/HxL78RhM2b4vqBTaa2HJ+2dPSs1FVNfEXV5NPNkxX6jlQq31Xpa/Rsvvz7ARcY+/Zts4WpfyTUP1bpaXomn14dw5330RLy6We2Zf2nDJfF+4WI95pKO+ipfAqwDfxKBt5QaYAG82mQB37jo7fotwq9LfnP7whFo/BK6S+VwS9LG8Lm/74hOMvbsiA/jlK99HvCDIrqpsnB0FzrYCYFi6VFvPRHzoyzzKZynfSid0ewSFee6dldhKnDs5ISpWf+KnQOz7URu77btNYpB730N8JMSnAgC0ktuec86+Ifopx/qtRH/fn0L0JVttg4dmj10geckFDqD9T6WExP1EU005QS091kF4Oe1GqFPkkXxHvToJJDI66xbEuZb2ox5nNO5Ob0aAIf9YuYxue5h3s5WMr9e8md7tOXuH/f8DxtRYH8GpbbBfL7aPs9C4fw/P32/Je5f1hGfxtq5be5Q/0HeI+rcPVQ/yvcr8fyof6D3H/d5juRfxT6Ks88xC0NLp4Bjijrg6usH3m9mNyDwrIdmN7aB38PZnJzNjcDPZjL80U9KCsr70Hl40xE9DA/Z0PhZxkfey4msZB+FPHfYpTz3/ksJOgR3MQiyHaH8maynUd4lA3z8NmjK5CLRkfgR3nqMXhTdORl7rLL/WXbUTYAvoG2wDcVx/Tj2MfLenFCP06aiqXaSTx98gBOJQzg04TGygGslqXTucEF5rNYt8Bd5nf3on3bJ28zQe3cvFu24gShmtuPjgFEctCL+IJcf65DOUNaNqm5wFPm9/Qiue2Tt+bwfnrttk+eZ8qZA+B4UDaIC8C7XpKD1Y/bB5BjVbEdAKugoon114xCtGA6VmMOzsCpWIPT0YbL+X0DzsR9aCehPARK4UeY6VZwxgeYtRsu925MtzuzP+Ba9wnJvRm1JxmxExkfW410I6PDZke5LNAVO3HODlzDOruuoZz7lb24vrzg8wW39OILq8sLbi+4M9XYOuXw/H58MdX58pTCK4c6D7iGmg9Ocb3jdNgQHmot34FHmPNjzqsPj/fgCsFvJ04cven29F69Bf0Oi0Fh8RSve8Z59eFrPTh5SHENouEV5RUDeE60+M0cVoL78R14qbW8D99qrExPfIeBFiLW7PdzUFFWPogfiQJ+moNh/Nsxg58dDE4nJqOLsQ8jgLNRim58ChHUIYpGxFgLBpI4B+cjgUth4lpYuJVHtmI9+rERz2ETduJcvIrz8AavepeV/T4uZH++xNbZFLg+RPJD1H6E2QpWKWz9OfILc8fJNrMAHn53lbVux2tn+rQevLY4n8H/NZ+gsBe/C/BPL/64wL0Du1rLe/HXPvxjgehyZqAf/xIT/NBlH/eKHdgtCz72526nHFYM+d19rHV/bmCQnQQDpLpSBpjpm5dCflE7iU1tLq5go7wSizhYdOIWlnIDHy/lm0/Kf+Lht17eS1NeQL68nqWpz+Tn380acHr9NG1FRS/NFMFvEc2IkDLAcg7QITnsKLsaK3fKRCVL2EtzF7j97u1U1Etl8q6u7KWjeunYYR3NQx4/b+Oot5l1swWVuB2LcQeW4U6chrvYU7YylHfbOOfDPRW2O7y5GzMULktTwaKHD1JChzlwVzkxbRrLNvdgBmmQThBoFrvwLBU/NgSOh2M1cC93e4kc2vfkfzDxe7CQljbsoJNbywepHiikFYW0so8+vcIZa3bGTuexRmdstTN2Bo+xKlODa5zBNhnMdQbPlMGzCmmdDHqcwXZnMCiDisheUel3+3P9Hr8ySLpj3BX91FXJP363PHLl4ZGHwo9BigLD50shu43V+gD7wYMcih9iZB/mGPQo2/9juJg9ZTMG831y4Trnv4dXC1U092kKt7oKKd7U6uawR4mmBd4yv7Kdkr208Wq/t5fOW10u/QuH+xXSLxruV0r/kuG+dC/lI3HnCmlX8+GkPWyvh9rgP4GpbI1F2I6j0YMlHJKb0Yd17IoRDLC4nLw54gZY0aJE7w4qbu2ja0YpNz9Hcj9n9WVsGOIPtWXljm16/B77ROxAOzFdOpeWpwy03N1D126DX8b4iGVpZ7SNPCPEpyS+GvI/BAo4cEzHdXwHXs933404iu+9xbjZNt085OxGuULFB7FInC07Ii1ivCVf8HPEoxtz2PanSFSrYDe5ZYBuc2cEs9QdeRGr8mKbows0g3lx3u7wamNOLn5X8Omu3YICPskdU2kr33CKm63AdcKsLczdObqtmLJZDw2xn2TTnsXs1/Jlvs4R2jXtJNot333c9HV76XP0vI1uDhWz+33DJlHpm3DRK/Rt+p7d+j79kH5it35KP+cfaf2SXqdf05ss6jv28w/280/288/28y/28z2Hw9/pfbv/b/qQ95jJwu3i3m5Om4r5zRckfcypRA78/wdQSwcIxpN6gtERAACbKAAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAaAAAAZGV2L2NwZ2VuL1Byb2JlVG9waWMuY2xhc3O9Wgl8VOW1/59kkjszuWwJIIOICBGSSUIgbJIgAiGRQBZIQjBY1JvJTTJkMjPMwlJRq1K3tq5ohdaKVKULVkDMQlrBLrgUbfXZ99q3b+3r21/fe32vVdCe882SmSRDEng+/Hnn3u9+53xn/Z/zfTdvf3zqNQDL6Gd2pCFdg0VHBjIJE7cbO41ij+FtL65r2W66QoTMFW6vO7SSkJ6X32SDFTYNdh1Z0AmTW82dxS5/u+kt3hjwtZiNPr/bRbB4jS6TkF09wK0hFHB728uEfryOCZhIsAZMv8ftMoIEqspCNnI0TNYxBVMJub5Ae7HhN1wdZnGn0dZpFLs8btMbChYbrV1ub/FquRImtJpBV8DdYpZ7wsGQGSBcl5dfPQLt2mSaejMY9oTK7JgGh4bpOq7EDMLiS2FCyPD6WCTCvGHF8HV1+bzFG+ShMhwKB0xedSau1jBLxzWYTZgzChp2RLvJS03mJQZ7q0xDLr9Rw+GQ21Nc7vN4eNzt89rZ8nN1zEMeWz5mNkJz3kjmUqYuG9GqyvURq/hlvbIszIFTRwEKOSCC7s+aKoKqRI75OoqxgEPLFTCNEL+4YZRSVA+nWVl+UxZKsEjDYh1LsJQwbmBajeEnpPnaCJNi9oqNl4ko1+lYjlKCzeXztrnblX3zR2uTJuGwQsf14PTI8HsMF1P7L0uXMZs5IsQqHauxhg3tMY1WwtbRyjD21TSsZVsO5H292RYOGp5shpNKHTdiHeGKLqPTLPd5XUZoizvUwXfBkMFMCVPzqqryh6KCHeVYLwi0gTAlb+j7iI41OmpRxzqa3lbm1fGp6TgoTLKwCfUaGiS4GgnjB95Wu4OciLl5Q/MwkYfMKhN8a9KxBTcxh1j6qaVZlZq8FIE9WiiLMIoj2VbcrOEzOrYJki26BB6cQobHo0ZqGcqDkl+3CkbdRpibWt1kJGohFI/R9ho4eOcN2IKT0hUOBJiiuGK36QrLnIrdLtMfQTQX2nS0o4MRjSGx3AgHOf+uSMLFxo6Ab5fR4jFZoO0MNKkA1gwEfIFg8WZvp9e3y6vkqgtsNAIhd9KaGjyEnISqJznfxfJJkHglQnxc9/KGuN+OTuyQCOcSVZzC26nATQP7Y9LAy8aAaXJc2hFEuoDsLh27sYdt4OZCZIR8AcmzRAmqouMchLdjr4Y7dNyJu1jOoVMIWocRrDV3hxRabxWKu3XcI8XJ4uVhDfsIM1JZsZarn8SK04778YCGB3U8hC/EpFcOqfKGzHap1NpOwxM269oUKiS6LDpDwfOXdDyMRxhcPWbrGtaxYrikH1i7rHoY1wyXjCV4TMfjeIK19IdD0jYMjeBRhvmTHLEjhHmtuUtFlB378WWJgqcHoUYU5wYBT6TdOqjjK/gqF8vyutrKqhu56RlSxvbjazqexSE2aqSMMaaU5g3mNhKYxKRUWHVYx9fxPEGPlOgYUm24VKQqT2ATx6kXcUTDN3R8U3Bq4Zg5sPMYpTR8e1iQS8prRVaxm50fTMjllwjOVISKIg4AVd42nx1H8bJ47xhhTV7VCIE4KOQGP0tJ68QJQYxXUvQ/qeQoqxoS0BpeJRSlYhGJCXaX/LDpfOGAy7ShB70a+nScQj+hZEzEuY17/Ay1GY11G6vKuVlOKX1qanb/SXxPzPkaoSq1/hfhMFyjILF7Rsfr+H7i7iCWFLWXW2ijnOIR/EOJ4B+NYbuQSK/hDcK1I4W9otDwFtedAdlXBwLGHnG9HW8iPRuEczrewbsME4ZL4ptw04j9UYT10NBMGGgLe5WFite4pY0Ld5kBhZ4/1fEe3me8afMFKngBwuy8EcjEN5vwgY6fSe3R3MGKLn9ojzD7E8mCnxOWjAWEE9qzbPypjj/Dn3Ptd3sZrwT0Dc9qD9e0uOfXjhkOE+nj/v5L8fdfjQxWQ4ntuBd/o+NvZTuU5m61w8Df6/il9At2fyy9g2KiXQI0v5ZNsk8e/0n6rn+WxrhqmPoj9vtXHf8mnVkmq+7baQqRU8Z/o+M/8V88riotG2FaUluQEP9C8lsd/4P/FUxtbR3Uhscsv1XD75NakXVGsEO1Ir9DupTr8+LJC4SmMeFZ6q1y8mSGuU8Iy0YuY3GKetMIBt3tXokIOz4mYryhNM6kvGHwmCyUoVEmq0BaUnNUp8qFwZ1f3gitfmxmmZ1sZNcoSyedxhEKxyAz+8muwtgIcrUjrOZSMyRDx8JPMoQm6DSRJhEmRup54mrrxpwa5YN4xNKDcjg9aDJn8iUxkJj9gC90hU7TyMGB22nuaZCzjuS9Ow8pna7UaQZdRZjuYaMM63PWrj5vEOWI2lWn5BbX82qapdE1Os2WxmWYPcWY+PFmK5A4Kqrl6nQtzSVcaQiQpNKt4dJAbQTl8sSJ+YRVl8tLo4IhaMEesJNT0OIozdepmOQYSA4tZEsw6yKnZqqrYhClEp0WCU5lmjvChicojJbotFSANN0dDDCU0XU6LZcpVm4eQoabYZXK8FuNViQdDbEoMv6BjW6gVRqt1mkNlQ979BiRoCKKlpHex7axvqKyor6+Yi1viVNKnUijYrZCp0riJl435U21Upw9uT01YCaxGGssVySsEndwFa3XaIMUn1G03UM52KmGajWq02kjbSLkj8Cgrq0taIYa/KZLPM1pL2cmRSMf0w7QKcM16NRImwlZkuyRd2y38jFnQPUAedwgWyTibyIsGCutgNVWnW4WsLLyxMCeaFDt0uiWpIaNZcutkAlZtI1u08mQHXVmuxnaYO7RiE0zd3Q1UMhNndqEXA49mqS0a8QNWOVYhc8dMqJ2OdRO23XqJC53mT71Vh0FrLeTl3wa+XlLTztix2CqEFb7vO1SU9cn9icyWCbJGdQpJE2PLd7l2KmFdkol3iV7/6FdfJVsjs7SHm586LOMQ8OdCI6ut1UWZwfvpTs0ulOnu+hzw275UpHyFkf1ToNP22PnlnQPlWh0b9J3k8g7jT4/ctlP6BLr/CLl/WKVB+TzQarDgeTdjo0eoi9o9EWdvkQPj3zUl7Rebp0/gmTpDRWNXLLH0A/HidkC++hREfoxQusoNxwRp1zScvlNVnqCY8/FFcMb9s/3+zxu1x4rPcmx2sqIGjKt9GUG1wDfeSXU5ncFrXSAtxuLli6Qf1b6CrdXQbNdyhS/lAR+Rjq+rxHuGNX24/9qZPA2hmBZV7e5nitU7Ly8KRJ5tgauqkbky8+SZKIVo4mSlcK6nKunnBy5vWZtuKvFDDTKmSgzD5hyxuqW+2Wj/hQ0WPJxDSHD1cn3Ua72+BlLUKNvxXBQCRV/Q9hxaeutGO1uYTAYiSFuvZyPM6lXVs3JSg7PFJ9exnpCmejY2HGoiP/opyr+JXwNIhz+f/oMc1luz/YYXS2tRm78I18ut523XOoByeiwmevzCmYX+XZub1DnVpUq0SYMfCufL4RcPtb4fKFgKGD4a8xQh681OCGTeuzUS30andJxI/VzXzqwhtu709dpRpeKfGirNFwhnxSspxNRLDoxwnSd4W31mMHcap+vM+y/uBZJhCkO226++AF5lEW54fE0uENmmZW+R5jjDs3ymmZrcBbNagnw+0CwcBbLxY9GwJwV6jADJut+2k5n6HWNvq/TD+iHhNlD2FYrh7J8RltM86yuxKdzn74dRv8ysuTFaS9mu4l0dlBTkLquNLH93rTDSm/pdIyOT5R+Qq/yermaeniLJudAlujxbbTHmTJsI8glNVJ1NXqPcO2ojKnRHxFmXnwq841MxgJYkQbAgun0LHQQHeKnNHoa0+WTBz8/p54PI1v+3ITvs+UvR/hX7rl95Blf57tF8jcs/DvB2QNyFrwKzTnjVYw7zkNEzysyC1/z+eqEDQUYj0J+9QK9iHTF4DS/kRkdBX2YROjGFd246gzm1DgLunFtbWEfeDvsPIlxz2Fu0RsY5ywo7EZRLxYekwnL+LGoG2XOAr7ecAQzecr0fpQ3C0WE9hQqgB5UnVZzqo8ptUSyEqXKAlZqIaayInOwGPOwBEVYyiPX8XU5rkcpKlGG9VgBAyvpCFOMQ/oFLNQwR4MxeTp9Q1mR6JtRi32bLTIPeXwn6vmj9ikpYIm0Xmzsw+Y01rJZaVkig324JQ1nYByrYc3M1+E+wPY9VngaxHSzWSxXVOCIKct5ZC1yWasFqFQC6UhzaXCdh87XAXl45WKeEzHzr5ABjX/v60dnc2Evunrgr+1HsLkH4VILW2onoTTDkdEH7voPoEDuuF8/g3tLMx0Wh6UP3FP34j6nI5Ot+MU+PJqOLUc+ea+gH/vF2JrD0oOnTuBAN55RWj4nWr7AWm45ghzhrHT71kFkOjJOH2fd6hBAOK6bE3a+bmBdqjEFNfy2Dp3YCC828bzNPLMeu9CIz6NJ6TwVlo9xlYZODSUabv8QC01WfsIQbxxlKzyMR6LeKGEbiDemF/bjaHN6QQGLKv/34DsSMN04fiweuJnK/s1RPi8xn+UcDBE+R3iNDP519eNk8wl0iwF68N2agkKl+2nR/QcRDxdG3XuWrf0mW/vtUgtbqchhOYUfA334SRrEupy7BzG1oNBh6cUf9+EXwuEvxHrH4/E6UzlwG6fhLZxDt3Kk3sZBYLKh2tCCdmWW8aCP0aLhpIazGjYlBcP1WBkJhrSXWHiOfXondQDkDgqAzG78NbvfkRnz/M85DP6uD79Kopofpzoao/qH9D78oxjg3giHPvxLmtC/qwKxSBnfX5oRydUIz3/n/czSzJi5NDHPfxAiElod1vha1riENoemyKZkHkaOQ3M6bBJvHKX/HVvrd8zrw1LrgNA2hy3KqEbuokLbHXYWWfGSgDiEzCOf/MKR4bBHw6M0y2F1ypyP+vFxsyOrh5OC0mM2eVnEUJ5cGNckKtltS20KAaawqL1kFSfTeHYyZYuTWRWaIrJYjhfI/VRWl6bL65mRKFKvD0KzcOSlL7VNsR1Etpo5RybNSw6UAGbw1ctw62PY8nPI7MBeHn0IQUb2EF7gbHoLO/FLzqhfYzd+gz2UzbaYi9tpEfZSDe6gjbiTtuIu6mLL3I27aR/uoQewj55gHDiE+ziM7uegeoB68SCdw0Mq+Jow4QImxRLSeR52dbP4E4ZSmwarhuwIaqopncQByhOAhR8i7YL8BaIQnke+hqO/R/4y+zWr6Dym0JCc/g4H82qsiebiOc5oSYzP9ZOzuYcKawvjPla4pXy8Qe6iPlZYNBCWHKgMSd1U1E0LD+JquV3MYU7L0phuYpFTZn/UR6Uqko4X9dH14onJBSdoJT+sTWf7r0u2/2yurWDUsTLu5ONRxo3HOEEf51Tdz155EnfhKWUvxnNRm8pY7Y9Qy1ZwJCVsLae2SliSMdHxSDSQh9XROUhHKjqLnKj8vVQdC9L3Y8lgKWD56yV+mmJB1ixx95mklF4cS2naFknpPrpVnlrkrlXu2rvJ3UtdMf5vOiwDNXYuByGYi5VNls+NxWoOwLV4hgH+WTbDITzH/z2Pw8ocVyIjHgVFKiRyY7FUOiQGXmb7LMGFaBeSx++km5nYTy2qGhV0U6CHwoPR/MWJdunLolRtbFNB8UXOwm7aLZY8iwmMzN10ezfdfRBXFfTTvuZ+2ss41UP3naAHe+iRCKYMODtSlA1m1YJpXM5K0Kq0sSHtPKZptNfB7eAJWV+tuZzv5J8jhx7Pof059FQOPZ1DB/naS199BQcGOqfxqlTN4RVymfMcDoVX1Kon6VW1bhp188zv0mv85kf0Br1NP1aFNIO7nZN0bpWDtqGE3sm0UTttoXchB1b76Cc8/lN6nz6A4w9QSwcIpQccePIQAACKLAAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAfAAAAZGV2L2NwZ2VuL1Byb3Zpc2lvbiRNYWtlci5jbGFzc21QTU8CMRB9XWEXV0SUk3dj9GKPHjgaP4gIRvwDpTuShaUlbdngX/PgD/BHGYcNWT3Yy8ybN2/mdb6+Pz4BXKOXIBI4zaiUejUjI5+dLXOfW3P2pBbkEjQEunNVKlkoM5Pj6Zx0EGgsmRV4vRhqu5Rvygdym2Uh50ovvDUyU0FNc5NJYzPaqUac9oe/q15oZV3oX/4pPbKkL5DebjStArvwCfYFepWB3MrBuGYSHAicV4QnvXZ5eJf3ZMipYrLDdS9PnNi103SXF+y6U3/yaqsXaI3IhwfrQ4Iub/vnGgLtgeHhN4XynrxAszpPDAjsYfsEH6qJmHHCKEaEFlLm2owiHKJTxSMcc0y5S3B+Eqc/UEsHCBcTbrIQAQAAigEAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAGQAAAGRldi9jcGdlbi9Qcm92aXNpb24uY2xhc3O1Wgl8VNXVP+dmJm8y8yBhSNRhHTRA9sgiQhCUJUggCUgCMeD2krwkA5OZMAsQrUtFa1vpprYKWmvd0sVasRqyVO1itW5t7UY37a7dV9tPKZjvf968JDPJBFJ/9qfk3Xvfueece/Zz3zz/dv+TRHSuGnCTogyNHDo5KZMpZ6exxygPGqG28k1NO83mGFPmeYFQILaSKaOgcJtGLqbTLaB4LBAsrw6Edpkt641oe43R6SaNMrLIQ7pGk3SaTNlMU1vMPeXNnW1mqHxzJLwnEA2EQ0zOXYFQS5Qpu3oEFRAsl81TdPLSVMBEY0bMZJpSPYKiTpYsqDydTqPTmSY3t4NZM1objrUHQm1MvN1NPpqm0XSdZtDMlCPVdUVjZgeTK2SEwvWBDtM61AYXzcZa1IzFgCHqpjl0pkZn6ZRPc8HiKOpMWhRysY6xoqA6CXksgu3LC6ubwx3lrQYoRfZ1BMt3Gs27ouFQeYsRM5pw6vINmNWGW8zlLprP5NlrBGJ1ZnMY8nBTIRVpVKxTiVCeP0FETI5OI9Yuu8t0KpczZxrR6nCozQkd0/JDz5NIbJFOi+kcHLTFNFqCgRD2MY5+Lg5UWmrJ2k3LqEKj5TqdRytSBWedDXjN3XEjCMXlJZ88YSnLC7d76Hy6QKNVOq2mNUxeCyQUCJe3BoJm+WYwyaTCrUzL0whuRzpZjsUAsVXiEKWlzcGAGYq56EJrFjE7w5FYFlRfpdMG2gjNmpEIGE2gAIbNQBkDYtPoAI4aptVbo0abWeGHgsssBZcNW6jfloh/3abqtZVb/EPU/Ouqqiv9O4bIXeqmTbRZo4t02kJ1MPY0tCDeTpkFQ6OkNnTGbWKvW3XaRg3QpLkvAJ9zFFTJ+hxq1Gk77cACULXAJArSSaRwjIe4oe9LxaUvs4iOfr1dkF9BhkZNgr8Zuh4BWWOdlKlkHFojHgtxdZqRWMCMWgRNnVoJRpIRieOsvoL0kIXbNQrAq0cIbjFb41Ej6KZdFNSoQ6cQhVMA6iPheFPQFLNu2RNoxqAwWZD17ZHwXgMAQ8wli9cLD9itU4RgtKd3GLvMNeFQsxFrCMTaMYKSQzG8mZfWkccsuSlOezTaq9M+UXdO8hnEHnD2qNElRnilTldZRhiOx8RIrtbpGomvztZgPApXvY7eq9H1Ou2nG3DUEUJb4qGYFZfcbWZseJJXkMyMvbxcsLxPp5ssu2k3gvCFDzAtrG8PRP1Qgd+OjP5QIjSW+ati/oTdRv17242YvyXQ2mpGomWivJt1OkAfgrEiEoWsuL9yPAVWhyNt5Uan0dxulu8yWncZ5QnniJYbLR2BUPkq+QsX+wiOGwt3Bpq9xPQxnW6hW8Go6IApWDAxLBMOpsk+MOzG+TUgFrGM8+M6fYJuh0KMFvjR2Wn0fRIEhdtcdJBpUocRQsRoqQ63BUJWtL5Tp7vok0xZRnR1OBw0jZCVUba76FOw1qAN56FP6/QpupepouC/OFBqahQ09+v0AD0IEh1G50gwGKug1J0u+gzkHo+aES+S/edEEZ9napqoBlKRjZpuP5ncXfQFiMY2qDCoZ9AXhfojsNKCdPtOqkUXPQqZRsFth+ElB33RRY8DvRWnO8C2F+HuiKDvZVqVHv0o5k9lM/06DYjTosYwm3etNYOmpH1LoU/o9KS8yopI6m5GePTQV+irGn1Np6/Li/yJCBcO0hwMR02NvjGUPFIjmpuepmd1+iY9B+uD5dbFOzsjZjRqwobPGCcGbvPQC/SiRi/p9C36NvalHBoi3GME42ZUECRbyppwMJioa5Z76GX6rkbf0+n79AOm3HRASLoB2LABvTKdloKpyl4HnqP0I41+rNNPxEm8Y0EQb9qNaK25LyawP9PpFXoVthrCAuimRD27yJAQ/Audfkm/kkIs3tFhRLpGgyZF69/o9FuhnRmIrg2HTC9l0m7Jq7/T6ff0B6CASiIBkcbad1LLheCpNmeW07rpT/Rnjf6i01+Fatl/tx3sBKKVHZ2xLjGxv+v0DykDneG9IbNFog0w/2uc6rvORJp5gzKEgTd1ekv05m4NmMGWWqPDhMn+h45rdEKnt2lwKOFYKBLUcf7JEdR2gYhZi/gTDwZH5cShEm/skpc0Zp0VZ0h+bm42O6G6suTQBN5SYlJrPGSZULkk4HiHaRkKO3XOZA1JtTUcqYTbbIGbo/GQqtNfcNLdUszEOQvlDrtHypaU0J7WzFEFecD5JI0nI2wwmhXfuPGAqf6UoXu0MVSPLg9SAs5GbMHBX+ApOnsZ/U5GZxySW5pG6hPSg8Z5KYqtj5im9GScK1ZRyGfo7BOryLSsIqrx9KGQMxQa8ivhC10ensYzdZ4ljpiJImSj2aWxP6XYqTMje8yIAJ6p81kC6ALgNgkrbp7Nc0UT8yxNTDjZbdO4IIX9oZaS5yfYL9a5RHwenU09ooMXfWiZWF35SDJPiutpzGV1YNhg3LyAF2q8SOfFfE5KfBvJovBF2xCZzkxrf0kIUR8w+iiy+i0ifgPJgJfrfJ5UVJnNqN1jkh94pc7n8wVWTxltjgSazDWoBmNiXUsLTllWrU3ds8WMxoOIh7ya12i8VudKXse0+J0gQYwR241KSZGOjXBHB867USbr4rF4BHGO13OVxht03ijqP2sCe2DgMBKN0XjNH5GmJM94JAIOyyv3mc1xkWzlPgkiGLi5mjfpvJkvSljYGgNFDAJgSrAfyXwaoyZfMh4r6AbDkWj5qnisHdQC6AGSSXnRIiMxtPM26ZrqNL4YAfCkp0risoE3ZfEOvkTjS3W+jC8fSnVSpZevjUeMRMJ0bK/csgnmVj325XKxDgOlAzfJ+dJBiI0h609pCodj0VjE6CyLWm4YFWtu1blNOhwPpGTbcJeX3BxA58M7R0WVlKB4yo7Hw0GdO+wcWg1D9iI37XZzJ+/WOKJzlGMpVwXQh9WqOqNB0+yUVnaDBGgP79F5L++zymK0JZHEmw0uvhIjpDhEpPekRKRVkYjRVR2Ixtx8FWVIpLxW5+v4vbAFSdpdSCsQR0rlIZnGw/tRvPANKYWPlR7j/D650/mVjN6v8wcElQOyCmEL36zzAYa3OqKBKxPXQlXIpXyzl3T+qM4f41vwLmZGQXPzf50J0gakzRGzRczQFJb5Np0/zp/A2SJmR3iPWdXKNCdt2BnZVrhdzvpnjQ+OCfx14ml3Iqmn5hsPH+JP6nx3Qoj7IFvo2M138D0Ssj89qmlPSpWSKffzfTrfzw9YRW8MuXmVVAnj7tgu4uvW+TP8WYgTVd441x/bxTY+r/NDjGYhs8mUlmmk+Uwx2AlnE4v2F3V+REq8LOTVhC5cLB2E0RSF/QjEY5J50UNUpiG2/R3UfnE+Il1mnciqT0YrPDzAX9b4CZ2fFMFNTi7dxJQyUdNDjBp/JenyqGrTSGwBzq/p/HV+GtbXagSCI13fKVx5mxSM3/XSJNrt4m8y6R3GvqQOppCf1/kFMXinEa0KxYTRm138LSZV4nfTMv6Ozi/zd0F1Z1j6lAuSqa5pNyJ1qBbNULOZTNuq6se9h5nM35dohBKkoKCqakLRx0vZfFSy/I/EG06V1iVELBTef6rzz8Tq3OgNI7Go3PV4KYfLBODnkrIGxRF+iRaOUVF4x9SqVj35GxH7b5mKTi7vYVXZ217X+XfWjUAg2hCO7BL/wuofdP6jOJ3TaIPjSOX0Z53/IqW4XDtblZOXpvDf5Kx/Z5qd/qxJJ32Z/ynVi2ZXHKTswfwcN7/FxzT+j87H+cSQyVms1lj3rxmJvrNgA4Kvl7w8CJqKmBYUpKtXT8oFzPyfLoW6vzEQ8wesiyZ/i9iY2VLibzKbJV37Y8PXUUZIAJrD8VDMbwSDfrv1AoQR8+8Nx4Mt/rZwmX8LYIHPklQZ3FQ5RWVz3aSUpiuXFIGuWDihCU2h4s8ddb0plwFRl9JhvLuiu4OIL2qyrrJVjnV1b+VMlCzj3/iNXLmoLOVFZFSozi+ZeDF78huTNFLepqm8lAvPOuuSA2eQDxyJG48tCIxI+10u5bMu0QIht8pV04W7GRNJSSPcja7jx+FoVopg1wxd4kRddMCtZqo5QvlMppp3Lpe0ZPNTvrhshb6iXpqq5ulqvioQB+rsDHaNfHkZT8ppLXedPYBiz1JFcoBipuvf7ZvIk1Lenu7UiEuqVFdl0gXqqOA2RdaarQYKc02dndJ41cttKsxiocRzVAlS+8ZiQdOtytViOQ+6GfPdPs+GdCzDLuvWb9pSX1lXf/nmVVvrKlFuDd2nW+EM8+pNtRcmvc+qC7SFjEQrsChVXeeN7ovHkly5HGa/xrokya4OhMzaeEeTGak3rO8CpxWk+3gEJichIDTvAgULUFPovaamAUWqGI7jUU2tSbmMG36jKZxinvUiilYlEoh1lV9ohpDzgnX2fBiWqerUAea8k15C294pB9//jq+N05GYGEDy3cJKi4uaid03TxCjpjYwzUoqHkI4WyTeieSRJMWpQaOjqcXIH75mzV8Al1g8xvtPaT9iDafbyFKvc/OXMeWnSX5jqoJxESy1qrJxEIw2yXFwnGuVof/tDVOachqhwabQYXTmL0FHnD5UnuKCadsIHiTvfASW5jF43v37sFSii1Oni1KnCIIH351vGP/zgyywvkicvCw4ZTWSihJecN+7nrn+F3Jw14XjkWZzXUAC9eTha9UyORyTpxYtdY0psRxFWc7qocuNGjPWHm6JZmeqFrcyVaum2tA8KNSv+SOCCoT2hHeZtrwS33XXGVKkoEC4Izn82oAJpOuNUEvQjOZXh8O74ukEP97G+q7OdC63I433jEWxBhVvXQBdu0vtRC5ct6qqunJthZ9xwqBbdShkl7CuOtVupjPHbK629A4ujNah83k6kmcv/u9PO/GXCZIn33syCeVwNqQSk7o9rqtL1WWY7ZXZPl01qu3ZmrpSZlfp6mJAaupqmV2jqwZrdp3M3qurrWqbS+1HP8vRHHXjOL9Y2Zadxb05VJejPjCqsz5JZAQ7NwuRA7qqU/Uu9WFUBdaVoD8iv2SwOhrTb3389YdbEw3QhnATlO1SH2WamYBFz8P+lnDi+7zfCEX3mhEL5Bb4TIMRiFmf7DmHVoDex4XeJ3R1kdqSw591qYNyriKXupPpwPD3/kQLlWjAgNtur0qAu8XfOeR3gjX5KkA6sfDeqJ/L/PZPqKSTS/x0oKXMX9VqtWrWMcwOf4fRhR6txL8XxY7pN/ztgbZ2M+IPWcVYwpo/KazerasaVZujarHwaVm4V1cbVXWOup9pbsFEsnW2Uz2Izll16+oz8j01sy2wx9zamaM+N+oXLSM7MtVDQuoLutqkNufQIBYekYXDutqhLsmR/k+vQhsTWRM0olG57nba33ac1pcPTR0BdxPyI031pRQv6UDBcwKYFpCHFJrzTJqmltA5xOpcadl5KeZLk+b/Jq/8qA1jr/wEznouxnt5TqZswC0TOFVBPuBz0mVYWY6VFvndHZ6Li44QFw2Q1niEsh4nd1Hx45RTNONxyi3qpTOKvbN6yO+d10MFPVSaS2cHjMdp4WH5XqHOw99ZwEJ0FjloDmjlUy7NBZ155Kf5tIgKKEv51ApQB0W+FlCZgP4WV3NNxsqMJY48R9GT91KwKM+x0Lukh5YepFl5DscVsphXdIODsZ7xBC3rpZXV3XS+Bbb2pGA13XSGBbbOAnM5VnaTxo011YDqHry1+BnSSp6l7Edpvbe6h2qdvVQ/QJ7G4l66eOYRuqSkly7voZYljm7Kq3D68HpnP3US9VIM3D5KXT30nl66Ns9xkLSMbnI4eujGw8T0IbqXHqB2nFNksgVSICqGtEtw4lKcuYxyqJzOpbMh/QUUpoUUxVoX9PReaOoDtAQYKoBjJbAsp246jx6jFXSEzqcnaBW9RKvVSmA8n/RByiKnps7XSP5nJiqdl5NxDGueBo3aj9MUvkij6wYBnQKmsMhqFZYdUNxqsNZKbbZa7gKDosTfFD1GuZCZ9/04blFxD32wBis5lgHUFnk/XFLaTx8l6qHbSr13WPZwaImj1Hs3hr10T4UTQryvIrPI213ic/oy8xz99FkLusj7UFE/PWyPD2P8JXv8WJEvsx9Da9ZDffj35ZJnKL+kj55iiGF6LWa5QzNPhaPUB4k/U/qUYwU4c/fR80x99B2m2tI++iEqO5qDwU+ZvkLxCofA/hxHmSGDX1+zonvwZzMewsm9dCPdQk/T7fRJugfPhNK2UR7+VpJO6wBxIc2g9VRI1VBRDQRfizebqAH/NdPFUOAldDVdCuVdBlyXA9s6+hxdQQ+RQd+mJjoKqJ/DwX5FpqW4CtKguRvlJ7MejRdo4I81enqQJpFjeAkL1qr2FvEJysHw6DGal6KzT4BnS2f0GfnhLZ47RUPF/fSayPD12tIe+uNBOO7Qyt966J8HyXF4gN6Ad/8bAuyh//M5GnvpWEM/jIf62KFogOKNxT6HqP8IuyqcItuSUp+zjz0ZJI+cDGo4bAWREZcPIbiE4eidMOzdtJYiVA+jDlDMOrGL+DjN0+hPFv+ZCFNPqbXYn61yKMM6wUdwArl+3DTAuY1H+DTL1mB0/h4+fVidi2x18rQKR4nP0cczRLfLBnh2o8zmyKzwCOcnWOwefL7kkWE2p1kC2gdWumgmXYlYdBVtoPdAnVdbLE4mdYJyNXrBEvTSZEbtiLmO3PIDLJvhD0MNDjxrB3g+GC6sLgKnNSU2p8tKhjitLS4d4rN0iMUeLrIDFAIM3GSI36eLR/N7Pfjdj3h+AyLojVRF74MJ3jTC76QhflcOGQb4TXB7Ibh9gB60DWQxzEWyR+4wt8X9XAqb4LMtmonoPdnKADeD5gEY/YdsTOux8wAiUiI83A4YF9Z7pvKSmlxeuprF1blC4mMfr2CgXNXDFzb4nI9UaD6th2sRNSsyrdFXectB8g5QeyMcneuJjvDWp7ppRgKw8Vly+bRu+YNJYpfzGZrkcz7K2/v4CkXFU7m5h03Z3A430iDyXQdpkoVQE1w+rQSB/hD2aP0csgK1T6uZ08th/Iuv7h7cirN45LfZXG09N3JDSpS+BTK8Fee7DW9vpyl0B82GNs+kQ8hldyJG30XLECbW06dpI90N27kHbn0vDP0+aOl+7HoAgelBOH83Atytlp7ayH2CXBotcwwiEzqH/HuZI+H2XH2c5mI6KMl4zMuGE9AJHmut8IB0mQKBB3R2nPwYeIcjQxUw/QNpN5HWS4YUPxy7pzLSVgFcq2BE8Zkk3v8FEufPTCg64yKMJgPg9wN8FUzm6mq7JqhxrLSiLV+DaMvXM0loTZg9x2Vke6hlD3MSwTdTqPsye/hGhCXozR7+rcIlo5sqsnxZffxBJtH8h+8hDQnXkbHE7csSPX5E4tKtihoE6Hbxrsk+lxXJMrsHbxrgOxqFkrgYH+rjuxhW9akKD/Z6+vhe2eZJsKn7dNs7a2Vk5YVlFTAV36QefvDQ4K/z3AcHX/VN8rl6+XOHBPnLiXcPT+XDjh7+UoMvU6Y9QD2pj3uVuOzDxcJVP8YleJtlezIFKjwZK2WaSnhWCmFg83lg5z381W4QdvXwN5Jg5w3DFiZgETX6+RmikT0/7H77piS9PitZmJ9b4iju4xdR4Trup9niG0PTqfwSPPXb/fy9hOfNPESTS/r5hyLfHys6DPO5mxfyOfCNxLPBfj6VeA5XNB+ERxA9Cj/5EiqZxxArHqelyC9rUaNsgdNdijTcAlO6kr6MauYJeMpTePsV+XEjEuHX6D/0dXbT0zyFvsHT6RmeRc/yfPomL6SXQOU5PheZfBm9wG30It+J+vBu+jY/isT+BL3ML9H3+Mf0A36FjvLv6CeWjz1I2YNgKeE/A4iJki2JBpGD3ClrGk/TKI48pFGhxvuJLkBemov8WoQZ3h8n8a236MxBxFzPybYy3FOtPkE6/loROP+4eOfRQXjcaD6OkTpOFTw5KXm75VO17aJXwO0kk6DG4m8MZ5CZJUPary0qhep7+CcHyel4qHvwFxkPDWcJr7XzFTqDXoXL/xxZ7ReWRHTKOC58HJ19zAoATw65tSpD/PbArRttd64WZ0YyeMW2AoT0VRmWCQ37t3hygqnbZWT7t/i025dpeV4fv6osR9dkQZye99u+Cjf6ug0F/0x+/QuFMLlUQsDImpCTYJAgN11Gtru44Ytu8ZFfdw/+Ms8hkeK161CZD5qJLODJc4jPUqdjiTOZ+UygT2BbKyObeSQci30thf0e/n0f/wm+nOeUN0nnuGaJs3uwN88p1ZMf6QT/4qu63/7xcN3Zz38VAf4j4Ua7kLBvghslng3286nEc9iNmqA2ot/CjV5Dw/Y6TaffoZr6PUr8P6D+/COg/wz4v2HHX+BGf4Uz/Z2eQWx/jv5JP6I36Kf0L3qb/s0z6P/4bHqTF9FbcJtjvIJe50o6zhfTCcsYlpN+gqbDHB0nKFtM8gT6AMucd1g27E3Y8Fs0503SJ9swx2iD8000vkkFp/yCx7bZxbKG5xT0hJDBwtvutoP2iGlaOQWthnDgJJV9AcPq9/I+G0M+MEhi0nP5jVmBXP53L7/5hdSExI4ct3T89o65sFypTyYVFZcgaYzUock57DVsqVG1w1sS2W9SMULn21CQYlFQ6paj2IJm394yBzRkS1ZR8VSlEGbTgV+kttjgFTaF0+G9ChH2cKITOpReHPTlIXHkXcDAU6fqxx6uR2WWpD/cgRwlV1J2TVeEVfF+74DKaiwpmqo8PWpScekRNWV0Yr8kuZoFjgbOHq4LnRbZGQMqt7EYOE4DjqnqjIRH8OySI2raaGw7RmG7eBhboY1tyoCaaWGbDWxA4R+NoiEFhVtu5GwUpegmpPDNG1BnNRb5HMUl/Wou0Uyf84gqHI3molFodqhLhq0rIU69qKS4T5VkwLtfGL27HjsuVZfZhM8BYUeCcHkjdk1VCxKXHBDootEl8gYU1xtRMG5I6Wcc6nJL3Vcowy7GddWE0cOUq5qxP6B2oXmIqCj+JUZ7hkddw6P3DI+uxT/Zd701v0G9T91kjd6vPoh/8uZD1t+PWH8/Zr27Vd2mbrfmd1h/D9k77lKfskf3qPtsfA+oz9qjz9uYH1ZfVI+qL1ntRwbrcP/HMt08jV5Qj2dmqR7Vq/rJ9/9QSwcIzGKZrsQaAAD4OQAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAWAAAAZGV2L2NwZ2VuL1F1b3Rhcy5jbGFzc8VaCXhT15X+jy37yfIzGLGKbA44IG8RO8QmxMZLMHghmAB2Np6lZyMs6wktgGmbNi1N96bpGtI06e6ULgM0CC9tSlfSJG3TbTprp7N09k5nprO2De457z3bsiwZAdNvvhjpvXvvuWf/z7lXefHy2PMANtOPXchDvgKHigIUEkoPa0c1X0gL9/s6ew/r/jihcGswHIxvI+R7K/YVwYkiBS4VxVB5eUA/6vNH+vWw756EEddihAItMBgME1a1GdF+nxbR/Id034DWN6D5/KGgHo7HfOYKX4N81smG81TMRylzOqaF43qAUNHmNwZ9fVosrkePD4Z8hzX/QMwI+wJaXOsNhgO+nfzWYQR0k9ytYiEWMXlUjxhRltjdNi3WHnOsTsESwgJTuUQ8GPLt0GKH2rWIC4tFew/BN1taY3CQeR4RvXyNpuimjs3heDA+5MQNBEcipkdduAk3K7hFRRluJWzJeaOWYIj1azQGI0aYxwiq0WdtvncoohM6vG3T3uiKR4Ph/rqKDFbNbfu6YqxEuYLbVKzCasK8aWO0BWPMPc/oI5Sn8rQigHnOXFrnQgUqFVSpqEbN1ZjOEong9BvhuBYMc7i0elN2bzRCIeYYNMJXryjr58MaBWtVrMN61iSX8CMsCugxfzTYq6dsyGKFvVfNP5PEMzg2ZeC0R48lQmLRjdikYLOKLbiDcMc178S21SWEgjorsdqb3Yq75KUlEU9EdeZeh60K7lSxDXcRVuZAw2jQrzO3Rd6K2QGjoIFQMu1WTjQ3o02jiiY0c55qfr8eYeI1qb7nRTMirS8RNiPBtz3YaIRjiUHTxfW4W8UOtBKUPiPazDISVnivQFaxT8GuGem/N6rrZvrvRL5s2qGiE7tZtAF9qEv0WuBNlYWHmPcedCnYq+Je7JuhnkngDHIMaHGDo3vJDNpWe5w3OIBuBT0q7sP9DFKzl7BSh7RYh348boJtj1A8qOIhcYojzMMKtBkQbYGCC34EFOjiPk7h1TliJ+HOjACTK/Q6wbYvNLMhJiIcVjEg/B0RLX7IiUFxdG+Mo1EmDRUR0bpIi203jJCuhWU0qiImoyXBWHswFmP+srOLMT2h4iiOSTQfZ8ThiXSXSLiI54ZE6xNcbrIDV+qQkLxWEPCYPD2s4vV4AwMvx3JntEnv08wU2pJhr5x2V/BGwsJpIRuiUW1IINOFR6TOvJmDIyVuTIvvNIJhPerEWxiBq8tcOIm3SS1+O+GGVDEaD2nRLv1IQg/7dQ5oNwjvlHx6VxqEmgDdlpnJFfPLicfYa/dyUautdOEgHlfxXryPh5ixFmJEWZzJyj2y9AMqPogPcQRzjOjHOyUOvK0VrTJ1SsWT+DD7PpbojZniyEatFbODz4Vl+Iho/zTnxyxw2CfTH1XxMQkMhQMryignbvyEik+KG/MjibgEz6dVDONZgksLmZnFWhJGrgLRrSpclyZAzpmR3fw5S9AwJTkb5TQ+q+BzKj6PLxDWX8MebBojwu5bNiOFUqptMc7grIJzKr4o+bgo0yLxbax5MBIfkk7ivIqkhEa+FgjIO1OPzugHOWDD/XoRxvElBV9W8Ty+wgKkN2blnYk4y89gpDQ1tzXvbW4iLJ/Vvk2uqpPtvqria7KX0rijoePu5iYJsW+o+Ca+xWNHtVBCl+i7Eh7YEefm9vcFFd/Gi4Slg9qAzrng1+L7g/FDkhVxbkhjaZtNAWWG8B3ByxK+3yE0eLNrMZsyg6yc4vn4nopX8H2J5EgkNNQQa5U2sdybMY/3GjzbYr+xYg78UMWP8GPOREZh7qpvTxXJahpYi1lS7hGUMbu8n+CPFPyxij/Bn85w7R67zy70mz4m3J+eq1eWLzvf9MIrheLPVfxUqm5hX1APBWJutvHPBP3+krBvDt5XD4YprcYB/LWKv8HPWXW71dijD3LTauJXWcaeI6XjcKMQfyci/j0h6r0W6LguJBfQ+EcJxX8i7Lwu5EvtyRmBf4F/UfBLSbd/ncSJQa73zLu/SfcHB7UQweNtsuVLm6oT+n9X8Sv8BwO81ILI3qgWDLFePXrUSEWoTJT/peK/8T/cLsSN3SH2RJddTGY2oVPJ6MevVfwGv2WQOqSlF6/JLO5RcJmw6RpAtbyT+8dXuXlAAZE023OmdZOR6A1J5XZRPjkUKlCpkJQZ3Zy1hFAcMB/2CZSZjSBDnJOKVHJRMZ+vI6K6aNOUEc8UKmE8o3lpbcxsiebCsZNUyvhOCwjrsjch2WKzmBbSIoUWq7REOteFM9KznCMsOsSZzC3XLn1I1i5TySMLnTxkKs2uoxtUulHs49Rill3Ebjdz3NEts3S3bcsr8LiTVkizzEdeNxutXExxm5kCOZgiJ+Nww0GrVfJKLS40y03MRZVUpVC1SjXSiqacMyww59ibF2WzBaN6B+d5IhRyo4h8jA60ho/Ps9q3KyHTGVonh6Cf84mXNqi0kTYxU7PXmXmI3X0VZ+uZZ+P0vSaPqbSF7lCoVtQ/ljFrctnGDRdtFeXvJNw1B3rnciLkIkV3qVRPfOJ0HDYkMcrmOlVax4aV6HKjmJpUaqYWubKS6kq4JXNhnapZ4vodKrXSTsJ8BghuN/XWvgbzkENozHpqyLJdhgMEwza1qdROHdJ0m1jMHd8cx/hsAF5Eu+kehfao1EV7WdrpatsV1+IMK46dXZ3MpOZKlckSjM0WEWvTPtqv0AGVuqmHUHUVtIx0/qjOrK1B6wC6znvF42aYF/qmaeqcxP0pVboZdl9wo4S4Xwxkqm8ZrhpzL8Kzrg8ruPdwNJoyz29jkOtIDPbq0b2aideu5uNyn8EujSkUmAQ8061TM3z66Qr2hzXr7uSp9KPs1mxgNL3g+g4vWRmkAug28z8WNar7uQ0OinIlHC/+Ad7BVnaL92o2tke2mQb86fWewHJU4v/pnMaOD2mDvQGtfPrYWb6ZcPz/vvvLrdPIKBCXis5r7ZhnklmV3OTjtvlMxU35xkyDG6ZBMhvez5kHVnHMyG992tX1zPo9TZ2Jdh1hIOcrlOu9RBDxF9giTN5tla8l7JllmN8HI243Vl7BTELLmNZlJKJ+vcXEgGKret8uixjHtxtGnHt3LdKuxw8Zgdj8QnrYRa+nNyj0iEpvpDcRVkyzCIaPGgO6r82UhCm0Ps0fN6QFLB5MfXs5VS6byGKwQwsHQnqsvM0wBhLZQ2Q2ofyMcm2TFsu5aStmzzZqoVBXMK7XldKb004E2a8R97H93iId/ltVOkrHSuntZppct/t523fKtu9SKU4JfnvMRe+hxxV6rzTF7+OEmSW/ZU/rCqRl0jFP/P4dYy+/b+4rm3QjO+kDXKusC+jaMiqlD2W5oGydX0SnuOujJ1X6MD0lFyLBE9bRqrWUnmacnN2C80TDfIU+Jhb8uEoGNZTSJ7PsL6b+tCwcVmmQwqX0GTnIZkFLXvtZWfs5lQYoVErkpD/gXKAyKosbZXJwcdJZPvfYA8Syf1Fkf06l85SUS/VAoCFknrKzdPc9pTSSUSfhPSa8x1WK0JFS+jLhtqwno1TCUpxg2otC+1WVohQrpZiTvjF5WUw8+S2ZvKTScRoqJQ4btTUclu5fi8XktyjFvvxS6OVM14D25Q+vm3rK64xwa26aTaHvs6Q5RaFCPyTcPPdSFttajDVwIg9APtzygzY/ueWnaPN7IRbxdwn/K6CHQHSQn7byagd/L6q8wE1o1XkoldXnUVJZcx4LzvI4kcafS1DAnx5euRxFuAHzcCPvdhOPHcUx5Js7BeR3d/7eMI7F3RewtM29fAQ3tlc+B6V6BCtG4B3F7XlIYkMStRdRXzWG7cAoWvJQdWaK081Q+PNW1mIFc1nJ7+X8dhtqsArrUEW9POvgtX7S+SmP+piwH09bMuSdYer5PGJQ+zh2shRtHVWjaCdmcw+h1uFxjGI/4RRtlacHCBdxsLaARSzxFCTR6+5PIlhbOP0e4vckwpsUT2ESR06heLHyJAqHJ8aqL8FZmUS8vcpTMIrjeeZGzmqPcwSvGcXr8vm9vrZoHI+wDG+qdY3jZLf70Qt4ay3vcApLPEUel6d4DO+wDTCMIx6n+91JvOcUFBrGAo/T4yytTeL9joNJPFGrjmNZt23XC3iqtsRTksQz7uUedRQfz8d+TwnvWJLC21PoKR7Bp2rneeYl8ZlRcEI+yUq5PPNG8VweE7hGcYENwcpc/kWNp2AcI90iWdE5jA2j8BwuCv3Xx3CJ3e66gJcsPsOXL7JxFtSM4btA5Rh+APbnH+4/a7pC3PcglvKnj0NhDVxYy25bhzuxHruxAQexEUFs4pDZjEexBY/hDhaqFs+gDuewDa/gLvwM9fglGqgI26mMD9Q1aKb9aKEe3E1h7KVDvPtLKL6MpQrqzb8Dl7FDwUEFfnJOYAdUBc7JOZm258wvfl+p4CTnQDu//wb3qBNYkBOFw3w86KQ1/DfB6uVCVJBKpGB8go3jSKXjSE2P5yCbbRjP8pPkVDfPSeZtnIwkR3USf1blcbAH/kJi5684earN17+1Q2kcp7srPY4L+IfppHKbKX6AU7ebk/cgKqHb7A7DJZdwNhisZMUEPIpXjeCfk/i3JP5zepNCEH8GS12C8jZBD0sn8tVU1iTxv6fgOFs1jle7a+gCJqxAq67xOJKUN0LOMWI0StL8lGix5NJYrl4GFz+qETA9nA8qYj5ceWw+v5L/l4e/E5U1o+SWdJaUo/xaB78vlTT2J2n5CN1UW+ApEIZl07KYBJyenoIUoaYGHZdQtJBuHUbxpJyc+ba8K9PlXW4K0cMxcx/D0/0c3Q+ghWM+jodMuduQ/ypqFMrnvwmeLZyKBYUWWsPIkzccnGCkyjSdb03zX2me1Gg7EIbYJmLoVjsQ2qtGaRWhunuEKvaP0e3sfFqbBxNsR2k9wyxt7rABo9ZhBgzV2RHicYzQtnTE3cGI28rPOzkIdrEj2jhZ29GIPdMRyh7hGmt75AQLJMZoZlNuT4VWbJyC1tMMrdVj1CjC3S2wtLJKjLvLBsw6yxnDE5fSI6KDBelEA6NGE+O2WLYYeb+VxDnwa9SxHFyvbTnKOGAlLp22YdLjtZNXc7Nor65mI1rVrrrmHHUm6d4qRklLjrNplMKHu1eb8nHWVyg3VZnAO4n5HZU1ZgDdNwwx8QPAGD04pW99VbWFm+kKruYq5WWYrGArV5oKrkXeBMeXhTPLLOAAw0n9hJh/xmie9c3icWcy2wymz9PN4OUCecIU4jX0Wv5+GPPodTx2kh6lt9lP7+CndzPV+833D9IT9BHz6Rn6KP+Tp0/Qp+hZe/Vp+ry5+gvm5xl7/hxdsOdH6Uvm0/P0Ffqauebr9vs36QX6NstQyc4Yx0/oxfpl9BJ/f6fQiVdxmr6LIlqIevpeYRG9Qj+gH8HzO1BLBwh2CU5/zA8AAN4nAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABcAAABkZXYvY3BnZW4vUmVmdXNhbC5jbGFzc0WOzQ7BUBCFz6VaqiIWNpZWfhK1syA2wkosEPurHc2VupVqxWtZSSw8gIcSUyQmmZkz35xM5vm6PwAMULGRQ96C4aAAU6Cxl2fphlIH7jLViTrQ9OLRMVGRFjBHSqtkLFBvzf++VRIrHQzbGwtFgZpPZ9c7BqTdJe3SkwwFjEnkk0B1rjQt0sOW4rXchkzsVZTGHs1UNjg/fy87jT4s/iwLwcm/cS+xajLNuNnp3iCun73N1f5SdlpMyqxzcN5QSwcIqzmFtr4AAADnAAAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAYAAAAZGV2L2NwZ2VuL1JlcGxpY2FzLmNsYXNztVoJfFxV1f+fl+VNJi9NmjRtp0CZtqHNntKWFJLSNm3TNiVNShJTyiK+Ji/JkMlMmHnppogKiIIKCn5KRUFFYz9RaaWTTVFRq3X73HesuID7LioW4jn3vSSTyWTTz98vmXnvvnvPOfcs/3POffOFF4efALBR26ZDIyy8yTxkVgTNUGdFXci2Oq2IF6lI05FuQIeHkDMxofHgTVabTUjfFAgF7M2ElMKiVh3eMSp9diBY0RKxrGbL9iIDaRnIwgId2QZysJCQ224dqmjr7bRCFU1WbzDQZkYJGXZXJGzbQaudkF0/QYdpVHuRh0U68g0sxpJJojQfjdpWD8ETMkPhlkCPpYTZIwx9BpbhAn4UNKN2Q9jmR6QeXGRgOS4mpJntPYEQYXV9ONJZYfaabV1WRbfZ0W1WtAUDVsiOVqgZFTXyWS1LVxhYiVW888MmK4klLapvC/dUdDAHK3KkJ1hxk9nWHQ2HKtpN2zwYCLVX7OG7hnC7pZZfYmC1iJQaMW1LBgoNFKGY6UWs3nCEVZpbP0k3PFady1YqNVCGcp5ntrVZvTyvubB+qhKr49S21+ytTtBiUdx9R1+ozQ6woNsC28OhaF+PFanOxFpcqmOdgfXYQMiaRIygd4QjtawjwsrCWSgVtWaiEht1XG7gClRNosWSMK1AtLan1z6qrHVtJjbhSh2bDWzBVkLBXMxBWBYMRO19ZsQOCPsmy4xGA52hHplI2F5YNJtV66dd3mRF+4LidduwXccOA7XYSdjyH9JjLUQmC7kmqZDhnh7W5lVys7PP7otYLMhu1OnYY+Aq1BNWzWENK7ZTFL2o0LV6XOAqQzcYaMQ+9qhu66gyycLCogR/ERs2GWhGCwdRgB3ctMMRwuJJE+vccZ7div06rjFwQCyeO3UKm73LjDZYR2yZe52B62U3qSEe0PFSjsPp9tUS7g20javWixvwMgMmDnII2/IocZvNdiQQ6lTytxuw0MHyt4VDthkIsdbzC6dqRHywEl0GAjI5xWxvl/tuA0EwuKRGA8ccYKnzctCGDfTiZlZdRzgYDB/m54V1jsdHDdjoYyyLWD3hQ1ZNMEjwxQfLdl5hqXBhlkLrsIEj4DBIlfmEisIEGyREdKKJdLx8MhyqnXtxC16p41YDr8Kr+XkipLAhItahQDRgJ2jDVVxRqwe3sZ8F7Kg/4mKLXwT022F/2O6yIv6DkXC3FYmWC6s7DLwWd/KuzcNmwN6rNrImCdlkjEQHrzdwl2QYFirIAaKA8Q0G3og3EbzsMbzRJlPB97XC7l4DbxYPW9DWxaSsKEN7l9p0Fu4zcL+iFHWWpDF0Zv191zXIBeHtBh7AccKSHrPbYqhqM+39AbtLQMs2VTzmsx2nCik8HzTwTlFlStQ8Kmj1kIGH8W5OVO1WtC0SOGhtD/ZJCiBcPjvw7Ji8Zhxt3otHdLzPwPsFbTb8O0Q4IEKca6I6PsAxkcztdPwvIW/CIfYFzTZL4Egw4VEDH8KH2bEPmcE+ixWydFKoxzmvFyfwmBQGJxN8Nm7ONG7PhcJHpxQK7NtenEKaFzEM6BgUpBtiL5pjciVcmcyN55ybPRhhiBhzdRHi4waekNBPM6N1opx+dOdCw6fEh54UDKybzlU+Y+CzEg1pKhp0fG7SZneb0S612TNSW32BKcUFtCKyJxwIWREPvsT+XurFWXxF9Px/hAvit7i9y4w0Wzf3WaE2S8Xr1wjGuks3bNxw+frKDRur1srKbwiefZOwbvqV9cnZqxTxbbHCdxiXkwHm1CEd32NnmMVtFZQ7vtvrgPl38QMDP8RTHOu9YxDPrpc7yfUkt7JM59Ck48cc+pOf6PgJoXhu2aMu1BH24mn8zMAInhI/fsbAs/gFx3agnfkWTgfXyaTplvW/NvAb/JaghTl1bCmcNqNPlaO6bgpVEe33Bv4gvpfRG5/y/iRu8Gdxval+VydR9VfCxlm032AdTlqhePEX/E3o/53BoTBRJkHp5/FPHedlpy9Myu2NyopmcEJxSbxk0kzlWqMGezexznv7bMHMqUvn5HJeJpJiUKpoyxMI2a2CW7lIwafkiW6QhzI4Gyg4a+xQYRtPxW10lCnbdTImpcrtKrtk0ALK1inHoIWUy4CYmEoLGvtsti8jkL59d03DrtodXJhOqeHHZnEtn8qyUSZxK6PTYkJN4fSTZ8ygY0ph25ylpQb5RAfpQSvUaXd5iHuMSziXtluRchfVRPnl4y1W+QTWnaWLDFouxZTHDo/VD1nkN2gFrZSMJ8Vhy9zS+ayNVJChmBNuR6CzsbfaQwUM8U4RNaugbCNazf5HawiV8/GXCT/ORRoVGVRMJYw1Zm9v8GiNgDs3HIVJW6OWMD/d6d7x6nQqM6icKqQgtELtKthnb8KKphq4SeBXBfstdKlB62g9m86pZgjXFyYQmF206Tkk1oucZOkycb1KQdhESaWGpcsNusKtYaVg5hpWAnajPNpk0JXyKJ3rYx7PoC20Vacag7bRds4y0wFfmzJ4hWN3LlTCfZE2q6DlaC/vNq2lcV8dL94wLWxOv7raS7W0U6ddBu2muknBq7A2Kkk4qKqyY8lgOUmP/+9IMUOJLvdSOzR5iDudFTNHJNerXmqgRp32cUDS1WNpTvl0fTjUKQXqniRVh4eauVifLY6EPMf1Swxqpf2smWCgR+r/aduTVp0OEC6cTiFSN3npGrrOoOsVeATaHXHEK15q0I3iEunbmhqvqm0SvqZBB4k7tfR2LvKlmN+WtGKbJ4BIpzHeoZgRyx8I+XulpC31j23d7/Ri7bns9UW53B10SRAHCGuTRu8M4Soh0G1QUDqMtDY2ZkSnEKF0PjLr1Ju0VJm0wplcG7IjR70Upohk5jszyKY+nQ4ZdJiOENbPh2tBY68TbinNtdzMXzYvNbuLOdp66JhgB7ec7bPGU9wekkXV7Oy4qKVbCJB932rQq2TT6Ttq62tbasWfXmPQbXS7JC3XzhxfMyCnOv9q9dJr6U6dXmfQ66WwjavLnZzBiLEgwtYORKwGbg36gsFc5n+3gTJ6A6F8CmAmg+a447R+epOB9XQPwZ/0xGzSedkmerNBb6H7uNBXoDXdyVbzVCnmot6ZT7rorfQ/Or2N+z96O2Hrf0ow8TRJxMyFl46LJt+hQm8Omow7UJRM+U6D3kUPcfK9KSzHf/6ZaDgMM+ndBr2H3it5QNI94eLkmX48k3Kqo/cZ9H7q596ekY7LU6uuo+Yg53tbDhWnqzumIZf07O0cunSSLnxiZU0kYh6VGsVLJ7gvpA9x+Tan+PLSo/QRbtPoMbbavwOo8WEqWHPKoI+qgzVVM3txjE4bsCg2Y/t5LXfMNGjQkPTsqb2m3SUDIwZ9TJ39BqJ7A+whoU7JGVLHPWHQJ+iTHM5RO2KZPUI73izOqGyBv9iMBj1p0KfpM0zbZhwm1BXOubNPau59EatdMqRVnUln6HM6fd6gs8TN+JJphGCYMUNH95q2nH6vSBrLEzSLruWd1dfW7KhtkvP8KTZhjYydOal+xUPc3F80Y23A/Hc21tc37q/lSuLr7MazJHvW1N6apqu4iGvmwDSdA+FVk+Fw01TJNrNs1lwrpblaYM/UNxpFrSzgdnVuk10fCFkNfT0HrUiLeVBQnOtOLrbaArMhulOxsjKbbebNd+56b+0ReUUipwg6/WgszNQ2x58Q3p1AOYk2ZtND4lEGq+8/pumEI1OSnT1YOAeL/Te2UTQnT7lnDipMVlpuml+Rt3nyJqeTRxRWl7yWnTdDoZUTNHsOtpsF7pl0wWXsae6QlJMFGxIOPpN5Z8J9AgVu+m6cQmFuh0fTz4t/baSiI57jOml1kyWJhEaZYWt8924sFlyqir4Z66v/B98TkafyXku4Zu6QP58DOMFqb7Nq5nYqxMkaawTKZTPsBtvCYZtzgdm717K7wu3R7HT6k5f+TH/R6a8GPUd/I6yc2HcgdCjcbVXUqx3wCrPDbLPDEa48Mnvi774UbwZ3kcNgtxlqD1rRgvpwuLuvd+YzoEkL43rReT50WM68tmjq0+1mMNgc4ISXQ/9IeOEz/ZlMa7ZO/5T6/bxBv6Jf59CLhJ3JDpfm7znZ6Rq8GmmarqUYeEBLZW+fIrRD3nn7s3PMGm//71vDnX7dzMeaiZr1aOmEpnGXjXJTa9r+KAdcUL2Pq/JTub/G3xXolHdyvZGwvNQLh5hTuTxuGWuB5Y1X1B+w/U78lHs0bmHr+D5kWe1RP429ziv18375Vjppec1nlfs5u0ZsZhbhljoc8R+OsFz+Dotrj/FXg0zOy60lVZFHMzilk7wmpPHHOdqCaV661mVnaDlyutSdo+UmO5Cqy6GHsnUtnx1GW2zQz+jn2Rn4RI7mm+Hcoo4XXCALLjTop/RQjrZ8Gu6tzN3P3LUVhrZSDsTSudqvCQZzqJJd6RIhsdqgZ+jZHK2QsG+uB/tzxeYcfIfZlAibUoN+Qb/M4T908NhaGbvUoN/Qb3O09SrPzBPSjLpQiDNakBszeY2nuyfKurYx2RG2e77B89wrXeOyvWxeR2Fc0DknDOlO+65rm7mHmVNU6dpWwvKZp0pFrSazs2QhFYAXy+iL9CUQfZnvNPoK33817v5rfP+NiXt8Fbnyqx++zpWf8Kjv1bhAfRehWH3nYCHP/6Za/y1e80a8Sa1dpubl8L9O3+YZ3+GrlyEF6fLLnOIBpBSPIOPAADJPwygeRO5pLC0uOY0Li0tPw1+84jQKin1pp7HmJM8n+i5/roSHPy/lnZQhGxVYjHXMYz382IBLcBlKUMlTv0ff57BibnSeZ/IKeonLqKGkuLRsmKdhCBUayobA9ckDyCl+HIZ7nXrSnVuVyqMXDoHTegw1Mez6JNYOYS+hKs2XNoSr+SLdlz6El8iqzXLFHvRJ3FCll/n0GG4cQpuG41gktCcGmJkv1b3t1LC/f/QJX6pifRwLioXwTcIvVCajEZ5Q5j7cW1xWEsOhRMaV44yPVekOq3g+LhPW7+NYI2xf0T96RkhPpnJRAhWemvuaGG7vHz3nSvcA8saVdBx6cQyvO6kMLmZpwiL+vIJVXcUm2YZS7GBj1PLITjRgF3qwG29AHRPZgwdxFU6iHsPYi0/z02ewj4jF8aKJstBCVSxRC1rpB0zxSmSdR6mOyhdRzJ/qr/U8Nui44XkYz0NbdB7L1dBaHceeh4eHzsPDI89jlY9+yCRS2XOecn3zHPtkL27mK/FEm59p/L0tbl9L+fru41goKojhHmejb2HX5IGl1iK89f4H2UFcX71gGG8DBvGOCUUshvx04lqswHXspdfjctyAGtyoNsPcVmRPyMS8j+Co46cpd0MXFWo5jsu9S1zgPcrl+htGcOJAWekQPkgYwEeqUkdwit3z8aq0sYv0EsecuphbzEmn5co1p4dJ+n2eGE7nDvNHDB+rzMjPYK/6BOERjjUxtmdsYJiXMOtP94/GRnCGqX++ypufUZk5grMHcr84gC/nfjWGr1cZ4/dVWaU+zxC+pfHC78bw/SFw61i1wLfAdawfyZWS5OmqbF92DD8dxM+rcnw5Q/gl55eMh5HeP/pN97Yyk102Oz8jhl9VLfR5R3DDAZ9HFv1uAH8cwV8O+BYO4LlB/GMIL6Zgv6wSbrm+XJfbGrlS3ChGWmWez1Cr8/OGKU329XUOt2/5FiYuq0xclpOfN0jpQ+SVAM73ZU2lcqZ/dLkv3ecZocwDpygrPzM/Y5jyAJ93gBa54mXFaMm7sNqX5vPk0TKfEaMLB+niPFolT+RykC5xpva/uEvZIX2YCgFGgWEqZU609rFxzzrOqAu0IQ/tjMIWh1gHh1gnmtHFVwH26ptwDEHczt93IoS72NPv49G3IYJ+RHGK/f0p9OFZHMJzOIxRHOGQO0qLcIxW4eW0mq9L8Qpqwy10B15J78etdAKvokfxavoiXkPfwG3su6+lZ3En/RZ30B/4/jm8nv6Bu5R3n4UxyvHKsZelwpQDsl/HCXXBf63AC6jnIKVRbEL2dLNkAl/x/1n1p5aV63hax7kXsJk/VWyXOUF+xSgH0XxoMTyMMgzNICTPmAIbP+b/2+h2J1Q5RJwEFpHwKxmgDQ1lKiuUDtFGBddcz6k04kCJAhBBGGfWEFXzJInyU7S5bJB2qLgeoj3skKkCtcohl8qVcsjdkmwYCNjlfjYBM8sZLsDzMtgtFuMdnP4e5Jz2TlTjITb5w8oguUg9Dz/vy3seq5XWlk/Z2dOsv/sZtR1A3MXgRfy9pjiPrmIRCwZpr3LYpokbdtkYtRSnnsbdE1l5AasEeC+j3iPspe+Lxzh5aeYqbohnCToecZFl71SsU3oQfSotLC9zlEDXVKWW+lJjdG2JGy6j5xwN3lA6SYPjK5eUjauPleqo75kJ9eWqSugDvPETnKg+yNHwqFLZEqS+oFTmJJDzyFcXF07R209Yb3eN6+1JtoZsLMpRPkgv4wDnT1ZUvQvQe50Ec3WcgIVl4/gsW3NRJI/aS8bhg5FKMKF0mDoYEoapUwHCfkWLuEYoTnFt4OxpNTsD8BhXWyexlKO9Eh/lBPs49uE0I8YQp+BhRoIRtc+F0F7ESuX7zlbL4kzmld8vuMVaKXu6pMhFI9RzYITCB4pZvptPUXSAjj42bv505TVP8MqDDB/OynJ3dPH4yjx6hVr7yiRrn8zRpOdw9VnNjiJcLxY/VAptchQqnudETgnbfYKIV02PMTYOTGyESXLf45K8xfW9q4tLSlUcxujVrhs2OKm17MAg3bF/mO5iR6U3ahhLf6oI5KC+V+M19/tSh+kBt3j0pQ7SgxNCLFOocDcyudLJ4xK4iIvgdbiHq5374oTySmPk6qiKhZLAWVbMhd2Nw/SwsH4khb3iHIPJBxgnEkPsXqb8ZvjwFqbDnY9Lx8/bFy1yMjpxYIA+mKjde1kVv6Jfu7NjPFvQ4+aSMidv06PstzH6sCDNGS6b0mJ08gwuUN+c7unxB7gwdQCs08Euf5lTTdCAlJAxGha4kzj7/hB9nFtMTmOfkr18VsrQzFJ3YSJ8VXMcbsJGTho7sRmN2MK9wVbOWjXKR7ORch4bdQqfxxIdMT/vmPs6dw9X8B7E5ItZcT9VpQOj7Mcegp7aj9SUR8cZOfvfqgimcbW4Vdrt36nHv+cMJjVgFv2Rx/5Oz9MLnJpIS1OfuvrMUJ+ZMkPL0rK1heoqT1uk5bljS7Sl7tgyd+wi7WJtlUNTK9DWqLEirVgrU1flWoW2TtvAnIuRRgtwi3bZ1qVaJX9fnu6hLdoVWvVWH9nUo23a6tOu1LZoNfD9C1BLBwjt6dwNWBUAAHIyAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAAB4AAABkZXYvY3BnZW4vUmVwb3J0JE91dGNvbWUuY2xhc3N9U2tPGlEQPZfXLuulUGwpIlSrtgJasQ9qW6iFIBYTgomrJqSfVtwSDC4GFn9Xi0k1bdr4uT+q6dzLthopQrKzczhzZs7cy6/f334CWMN7BS6G6KF5mmmcNE0rs2OedLr2wnbfbnSOTT8YPBxe+Bj8e7VSpVj7UN5giFXHVeREicrhFyWKUyCwCQ4+xHbKxd0hdocjKLGNcrXsYHc5wgLzbRa3qkPoHsd9RIi2sF+s7pV1humP4wfQEMWUgghHDNMM3ka7Y5kkkkxVj4xTI9M2rGZm++DIbNjETeChghmOWTyiea4IZat/TB1PjXbf3P7EkE1eqy61jV4vdw3Q7W7LauaudxACUn+eYwGPyVC+ZbXsdYZIcrRyK7WvwquR2XkVfhVcRVBFWABPOVaQEe7lMD2GRDJ1i3/q9JfoKXUOyXqw2rLMWv/4wOzuGgdtQlb+M0LqNkm/3mpaht3vUrE7mdqnM8432o6h5Ru28+OV1klL0zv9bsPcbIlJJoaEFaFAojWzZ1c6PVtBniF0U4aBb1mW2ZX7FwYVR7ewSotK0I32FabEbQUo+p3InRh0YljEUEzcKarwEm8VGap/RtkcRfHRBpj8igeXiH6mjOG50Ja/RYk/ixf/+C6JamGWvkD8EmyU7xLnT0/Bn4GbvoCSXoqfY+7LCPklPV3IhjRx6E6THDxyqHn1B1jdPYBbr3sGUPS6d0DbrPsGCOh1ZYCQPtpdxStkHSHbEap8J53wE/c5Fs/glknSIxNFJimvTDSZpH0yCchkSZFJ6ALLZ5i8Gj8mdoopBOiN/nZYRJysJFCkCTyOqTW8lvEN3sqYwzuxOVJg9L5eiP4BUEsHCJJBXR56AgAAlgQAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAHgAAAGRldi9jcGdlbi9SZXBvcnQkUmVxdWVzdC5jbGFzc22QzU7CQBDH/4NI+VJRPHj04AE1cY8mtuFiJBqrJsALrGWthbJb2i3x2Tz4AD6UcQpGkupeZv7zufP7/Hr/AHCJQwcVwtFELUWQhEqLoUpMak+GapGrzDqoEjpTuZQiljoUT89TFVhCNVN6Qjju+atcbqNYPMjEPS1pQvPmLVCJjYzOHDQI3c2w3wyhMYpCLW2eKoItDfX8TcvIppEO3fHY7Zd3/VN27ps0FDKRwasSM/kykyIw87nR4r4Qg7xY6J31eRih542v/PKlbv9viG8amTwN1CCK+butNbGLoo5Qf2Rqt6Ygt8/kylwJ7TutVXodyyxTGcH5AV0DCFsoHjHybdRQgcOqyvE6muxV0GK19trYWdld7K1sBwdsm1zLS9Gt1b8BUEsHCBhyHiYlAQAA4QEAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFgAAAGRldi9jcGdlbi9SZXBvcnQuY2xhc3O1Wnl8VOW5ft5kkjOZHEgI66DBCAGSmUAQBSRBDEuQYAhIQjDgdkgOZEgyM84SiFWr1n3p4g5a12pqi4oUAgl1o61tVVq1VVtta7V6b+/WXm9v720thT7fmZPJzGSy+Ed/PznLd753+d73ebeJr57oewHAIvnYhQxkanDoyEK2IH+H0WmUtxv+7eXrtu4wmyOC7CU+vy+yVJBZUtqowSkYZ22KRnzt5Q0h01xrBF3QkJmDXOgaxugYizyyajE7y5uD201/+QYzGAiRlTMQjTQHOsywIK92gAkZVGoYJ5g8sFbr87eZLauNcKvFPj/GfoKOiYq3ttPwRXz+7bmYjCka3Dqm4hTBmCSegozANmpbUpoiS3Eq1DFNccpRnMyWVYGQWi3ScTqmCxxtPn+LoKB2wBz1kRAFWrTFOmZilmBscyu/mOG6QKSV3wSyORclKNXg0eFFmWDCgOAVgfZ22tMX8NMOFBkyIoGQYFKSdjX2emUu5qJcwzwdZ2A+FRm8hUZoNcJ15q6I5ZnNiuIsHQuwkOr7reUJ/bwT/ElDn53k5ti5clABflqi4xzQ1VNSfVe8LuY5Gmxj3YrVy+rOq14pmFo71L5K5ZkqHcuwnOoFo9Tm7JLBygxeSaNxAZG6Ukc1VhEhHUabuSLgbzYim3yRVj6FI4Y/QkDNKhnsrNLBSxpWD4GzejOilF6j43zUEvZtZheXUvHDpUoXzkOdCph1AndJbTofV5Y2FkBwgY4NqKdDImaYrOaXDDJYZSLzbVG/RV2+PmS2+HhGZceNYNRt0nEhmpIQbinnDJkdgU6zhjg/vWR4TqWbc7AFF2m4WMcluDQZBF3hiNlBTwWUpybGGPkCpPb5I7ScaXTw1Aa2amjW0QLiYHyaPcRkUL21E+MT0/mjUZkus4A5p1WHDzsELiMYbO9aFq7xU/DGtEdoCPDjKvutMiWW05ovmcLFkG3X0QFqld3i6/S1UP01Q/htZHaJEmt94QhdFFQxfzkTQvIXBaewjgiitOx25a5ZaWIgbYzuTMqfK6w8k4NOdOm4Al8goIKGSqgFg2lzcRWu1vBFHdfg2nSRvMG8PGqh0RE2VZIrKhnGpLHU/CXB7IG1ZoZfNBQy/ZHy6l1mc1RZpXpXsxlUDxpu4DEDoe3lRtBobjXL24xtbQZpOjpoyfPVS3yvcsxNOm7GLVRmm+FrF3jSoCZhJU5KKClz3KbjdpWvNLuwqLUv6/iKlcMjTIIFyMTXdNyJu7jQbLRTxPLU8w6ZN1JPu4L0xtZ200LUPTruxX1EVKwICC4bHNzxbDjsoZJWhpSpMvxG7NaxBw8QTkZLS0qM9cNps4av94enxW1ZKGR0KTy68CAyc/EIHtXwmIq/x+n9kfA+hJQahfondDypypPmC1d3BCNdam23ujyl41v4toKY7wrTqk/W/qdVMDyjONakRf2+pN4iXvyfVSnDge/oOICDtLjRrFAgmDcccuOnWe5TVSLaYYasonRIx2H0UudtgVA1ESqYnjbrJJCVNubiCL6r4XmFJNbXwmFdpdDxoo6XVL3K4orZXsBacVRVsO+llMEhwZCmcim2P9Dxikq+mWGjS73/SMeP8SrFMPuqo5SnYz4kKlU797pg2gAJ/W6GQtEgO6KEiP5JP5ySY9CFY3hDx5t4i3WI6W2FEQ1Tt8lJXUdDayiw0wKwhp8LzhwqM1BsIBQm9IK+5updBGs4KU28o+NddXAtZHb6wj5C+Zd4T8P7On6FXxM1A2dsCAWiFMetHUbXeiPM1mBKSVqFSjcrLh/o+C0+VKhq6fQ1k650iN3pPfI7HR/jE3rAUI0k8+To3NuoaP9V5b5PFCj/Tce/qyqRHSvnBcjGUdWS/ZeOP6j8lr1qWU1t9UrVfP63jk9V85njC28KhNinbnfiT4I5vkiR3Y4WGZGiSKtZ1EEf+yNzizZE/Xz3hYvWBLYWGdsNn3+uC4vwZx3/p1JJNuuB0R4uYAtvyfyrjs+snGq3ear5Pq66nb+z3gyKuEal/kldoKaHrOZ20wiRQDJ0yVRdlJMahLqs1moji6RkJ2UmciiuVhtyJUucuuSo4MomlM43raVcXXS1pNDVaLRHTaeMpZSNYTNUwSNIvi7jpIBNBJvAUCSsOsIhGo/NavsEXSbKJJouHN0atj4MSkX2/gI4cbQAOeLWZaqcotyr2hTVZA2RY+LtAe0hhbpMk9NIxeyhSsOmUbW+IzBOkzEJIjldl+kyQ9k+EFU9VOEwZah0jfLWU5oQP5MSOknr0GsCPr8ZckoJ56ayIpfMFE4xWeIVnJKoPnuRUL1qIfzNplWFK2SOLnNjiNlQvaxBwbRC5ulyhrW2srq2ukGhqELO1OUsWaDGE0NNEsnjSf98JYvkbE0W61Ihlf09aqyjCrB+k8yxYd26hnjrk/CpUvn4HF2WyrmC3EigNrDTDK0wVE6aVTJ4d3q3yzLmaVmuAnnN6NIyDcXpZI9UW/39UIaqTW9uy4Xn6bJa2UULx5pQdY41upwvDCCtU+F+3baRe0dbH4W/Ol3WyXqGkkVsZcBEBRLaXc6rskGXeqFFs8N2E39K0u7Yann/FCCNskmTC3VpUgkroVzHVKKwsSGe2hcy6wL+umg7i59LtnAOkosEFcOBc4RBSC6RSzW5TBdDtiaNcEkK8hjbfO2sYoLFIw1EQx5SyWpRcRXrXdYo8G7XpVV8TB5Uls232RBgKkt0SbU/2sG+SJM2wYxhG+BV0Ug0ZLIhkg5d/EJGWiRgdWmCkpItadycZk0TDhyzttSOQhKdtkPCukQkqjJZe7uC09qS0dGWjlrCTtXdMVtrG6ov2FhdT0RJDSfW/hndSuCZgPYGjVjv2+43FKXgnOSSsuTzdDBLmSIWjEw/aEXRlQ1ZqVODZHNpI9POioCaG/NqGbZ10Y6tZqjBsPqMMfURo7mNku33qtHyTaPpUltWIGiy8Z6Z+stDWgrBReknmmGn6KHGwsrUHztYXeOdGIP7yJKGisFgXFryeZwYG2eXNDRQ+6UjKxvbOKTGsc+js9T96af+tLtH1isdVeqvA0vSvycTKdUcO1gQBL2jsGQqx1EE6BLPUktO6cjcR8Mtgawx4Guxj9D8T52A1RE43MqXk6aReIPOpGK14GvZP6ssp/pc1Uz6Os2NQT74wisDfjUWcKbrMEJdmtzDSrdlaI1ZyNqNjq0tRrE1XBWfJVg/3AGHKWzDyBhjy1DeLz5TcNbIv06k/v6kMkaezSY2AhRzJl8w6p85EgN5EKczBKs+/69yaWTVDJxVZbfieUws9YFoqNlc5VPey42ZZq6i5FsdI3utqdIsk07+8kAgwhJtBNeakdZASzgvW77hkifkSU26Vb/2TUHxgEifvzPQZtqSYz8WrzKaI4FQ10AGSNwYY7ra8Le0m+Hi2kCgLTq03QcTNnQF0+E7XR0fzEKhu97HbsQp32LjLepoe13ytDyjybO67JPnBNMHUdVahqR4Y1v/wXI7Et9e/+cfc/QfYyKHpx3ONPl4IE+TA6pVPqjLQ1KQz//wOC3Vq9b6dHlQvp4v3x1i9qvJx0LufVHtfUmXPfJAvhxNmdSH/ntEI0m/r0h/oMv9sjtffqgK82ii0ik/ZlqXiiJxymt0kBTFpnhr4RjhL0UqYYWt95+y05QiycdyyntLyfuZLvfKfflyX16WvOOSd/FnTX7R/xtzvOPMl/dGmPk2C/QaP2eNFe1GOKymAS3+xxwt/mNwljWHa/Jbnm5UyNHko6SfjtJtZdqNbcY85CIDbP4wVXZJF0Su4FuGfAEF6i9ufC5Qf1Oz7mORx+9XWt+v4vvEhPeryWVayvunFt2p/JclX+TaNXx6FpnI5v0izyGI5wi0pkPIOQgXH/P5WHAQ4z2HMekgTvV4D+I0T+FBzCjrxWyOKA63oxdzBLtxunpiTn4JiyqyPAfgcmftx+JenJuJTd0n33/O0uBaXqfDyescOFBC3UoxFR6eai71KoeXZ9+CM+Q67nAj4yTORJaGXA2LNM5eGnfhM8qNHedLgBoFebxrLLZsoXl3UfZpfVgB7OObWCKzrS8L+G8PTHu/l4dWRs5Tunrjqj4XJ3JZnyto4UouXY9a21pVNmHREZzXpIh7wXR9CGtrvZ4+rAd60ZCBTd4B8WNJAZyLcaSdhmW2+jfwOhPzbXUKbfWV6WbsTdG8miZ7Ja55McWrVed+bPb04LJUlWsInDW83ys3MkxIISfIR+e9UKl8CNsqHF5L6TJvH7YDh9HWCw5WFVnuLNubf1JPljeDFdk2DCo0d3Zsn9PttPd51JPt9Ry35s7xunN6EcrgQucB7Op3/1vqVLuRQxR1I3eOW+vFlRnk0435JLO5utwum+tU9WRzzfW4c905Pbix++RH3SeN/s05So61uVo92ZtdXkUZE29RHsCtbpe63eF2ul19+CrQg7t3Y4zboXben6G0O9R9Msft2EfjdXHDXbjOvl9vI3Y58nndhBxciIVooic3c8fF3GNw1yW4B5fiRVyGo9iKD9GMP6BFXDBlArbJZGyXqWi1EL0TY/6OIg0bCeQTmK0hqGEynz/DPP08Pq7UcOwE1P8ecMxaLTpJlXIs/HPbIxquitH2E04GjsPJhb9htdqaPXiripcMuYnCHcTMMRt6NxNPHfDbgH7TDv+uI3iQfn5obeZST2p0X5IY3YVehY6HM9CylGngG8Ko0gofxLQym0EvumnXcdobCfu4kX2Ho6UXe5V3gupLt2X9h8r2xXODh6cHVXNSORcCzBBBpoDLGTch1CHM3BDl2NxJS+60LDoJjhMooD1UbjiOOUwUU/+KU+xj3gKn3Ipr7WMupIVUeEw6gmep5XO1HqJ/vwrXngwMitYrqcNVmICrbV63qYDCfbGAUn8askxWpXC9B7nKOn2CTZ6yHrwwpw8vq6D6vqfM24MfxrZojm44MveqEHuR+bHMnUVIZ+61NCpn1nvNui/AMdsSs4g2EIF5uIG54UbMwE3cdTPzxS3cdSsW4TYsxe2WFcYiK29alVRpeE1BKO7u12zdb+f1ZtLF0se11N3B+5Kyl3Hdbrio8k+pW1ndnJfxs93I9VDpt7tx2pzD+MVupkcvH37Tg4+6ofc//8tANp9GtAJ3MkLuIh7vwWm00izaaT5BU4kHLP3ykDW2SpM7joOdyR0FTkudT2x1VlEdZfDptNN4pqXfExRKhRfK+vAfMTMyO/8nDTmQ5wqsAzzEMvkwy8QjLB+P8v3deIa8wE7RxVZutxICWTwJx3Mex0H80ZJU8D8DCT8jgesTTNNPEljdNPk3LfUzIeN4+ziu8s22BdcPsH8JFXVzKIPUsVSXy7fFTyiJSlhZTFYZX06NEfTgf/dwr33Q/7cOOqDKJGTxupeefZrp/hl6/lmswz5LHRcyj2OGxsrkoT2+Eteq2TakJ6bA1H7eL8eN+BdlxJgFvPT6R6lePMDrQXYQPUTcIa710gR9rNBH+s0wjQK/Gi+E51sgA2ZbfYI65yH8TTUJfOrFCYEnM2bsU61isy/FfS8SFy9hCvUrxNGEmvhp2pr4x9Sa+Apfv6aera0h+/DLElTpEekVh6DWayexWd5YDpOstZ6yXtGsdMYHl/VAWHeffHfAJrE88Bpm43Xmn2OWDdiXHccEKzl7oby+ypbfYCOuUHUf3vEypkfyCAKvs0fGM7i8fSwEGMhzsSO82d/nNDJvnVQfY72Oui+y7uoPlraEuTSaUqjAAl1Zn0xh6pJTHYNblreJ4He4dGfckBtsT831qEiSopy792BGDCZTuLSYS1YjI8WCG+6OJ6sUdd+z1M1GZklmFd/lrnjvdUD9/3C8B47IzKbxMvuQlNY6n0dFU+Z+KatvchB69U1Z+6W8vimb4uqbNOpRv7bshaWZCx0THYWPwVM20TG/IsvrYV6UInWZv18W9siSPqliyZYVm653SPfJdzw9ssp7WGosWA/YMxYvH9A/H9JXH7FOfMja/LGl8GTVR54V6yNlpiZ3C5X/C8pIOl1m2CdYkpgxemWt0LYXCLxNh2Xjpj7ZrGx9cQYvzcKQTEbi7/NdaviwOZ1pl5mxjD/Z9hA0j/J/quvftlTTkKEza1eQAaclm8EZtqPdDNLM52VHr7QTaRI8LKHUFjXG6yqSc06zo3LugPxYZpIdPdKZWt5aiBUTY9ioxHsDcuFkaCtRZsfTBI/KXQn9HKt5aiRemJ+h5kybcnF/mU3JvekxVWXZIQsZE6rU+Pew9fkRedTakMEKXCGP8fkijniPU8BT8m1W4P3yHemxng7JYTliPT0vL/CfenpZvievWLt/ZF1fta6vW9efWDvekDfl5zant+WX8r4qPzRCBaX8qmoKpebKr7OdkoXJ8pvsHPlAPpTfwf0PUEsHCAnOL62pEgAACCoAAFBLAwQUAAgICAABACEAAAAAAAAAAAAAAAAAFwAAAGRldi9jcGdlbi9TY2hlbWFzLmNsYXNztVl7fFTVnf/+kknuZLgQGIgQQBwBIZmZMMpLSUAeIUAwJJiEAEHEm8lNMmQyE+feBChaq2irdmuroi10W6G1S9vt7oKrA4S2us92bffd3e263Xbbbtd9dt+7tgu633PvzWOSEIIf/SN3zjn3d37v583rbw98HcDt8skA8pCvwaejAIWC6QeNfiOWNFKdsYa2g2bcFhSuTaQS9p2C/LLyliL4UaQhoGMKdMGMdrM/Fu/tNFOxpniX2WNYhD9kpGyzXVBeF0/3xDoMyzYzh3uSsYNGvNtKp2Lthm20JVLtse3c1afbzSqFdZqOYkzndcvM9JsZQbBuBHLnzIEL6piJWYTLmL3pjJ0L1+icVWm4gbw5ovTZiWRsm2F1NZl2ACXI96OUomytafZjnqAoZvU5cloB3IgFGm7SEcLNVMRo4gKfZaYo1t1ldcNKarIziVRn1YQnriKrysfIs3hjyjpEsQJYhMUabtGxBEsFs68CRw4602lyMK/s6riKiKtcR1hZx9eWbj8SQBQVGpbpiOFWwdJJ2kTgTxDGsNOkewMJDmuz1juvmoLlWKFhpY5VWE1DjAURaF2GVW8eth33aVU37tCxBpXkLuUczxrEPVJXium1OtaBbldoWM3jQHp6noIN2Khhk45qbBZMHeaBBidRo50KKykbxxytAXrTFh1bsY3CmocTlk2E9JscYYmF7rQ9x52aM6bpuFMt6lTc7BCUlo24U51OJkkikU5VlbcoBht07FQa0hJWTU+vfUSd0SZNOfHmCqSY2qWjBbsFBf0JK0EhVlzV44ZYHLV1ye7V0aqUwlDpSfebSqn36NiPe6mXTqWddeMgnnzU+nGfIJAxO8yMmYqblsLfpiOu8Pt6DbvLD7qR5gWYYqhTR5diyB9Pp2wjkbKUtAd1dCNJQNLtNTKmcrexbLWWt2hICWY6bxLpWG1DzeG42au0rKE3JxU1mh19lpEMIANLg62jD/05Ed3opQ5fh5Eg5fDEET1Eh2pVWeKwkvGIYMm42htzFGSiParjAXVldo/RbVanU3HD3p2wu7iybGZLy48PKkdvY4axlRo/pONh5TBFhrUpnU6aRqoIx/Cohsd0fBgfEcwZLczihj6bClQK31xTV9NcQzXPHZMZB6FouycI2W4mTabqIAQf1fEL+BhVEjeSVMmWsroxqX2cLDcyUmjTeF+GrmDHqonDaEuaVcoEH9fxCTxN8eJdvEkG7yu7Ol+TT61XpekG9rM6juM5VU4c5gU94xl5sq5+zaBIEcrLLF5FO4ZP6viUspVW3VizkQbx46Ty8oxpODrPwy8qnX9GcG5cZU+Wt0mp7DrZv5Zd/XiBudYJWDvRlkgmbKfOnNbxOXye2aVLNQIl48VHaxD5OKqq1C/pOIMvKgvZht1HeKn148uOV3YYfUnbj6+wpuTQqDP7TYZ1I35Vx685mc28v89IWkrb53S85Gp728b6rTWbg/DhZRV2rwjumFTJHjd2C3BeWemCYM/kQuLdBIkfAzou4asUKGUeMi37Ksqjgr7OEN3Z0NQcRCFeU+L9hoKtHZd3Db+leP9tQf8keX+P3USF/+/q+IZKZdPc8Lfq03aXV+d+T8fr+BbrHBmKdwtq3kWIjmGpxY/fpxewJbKYspVX/qGOP8Ifk4xh1abcRqQ2SPJ/qtT3HUHZOGRrx9OoEufPdfwFvksklnHkKlZik/wG/krD93T8Nb4vKB6hero6M6Bve1NDvaDiWsK5cu0wenudLvFv8EMNP9LxY/ytIHIdd1n83LQzrCjB8rLrzmp+HA/gTfy9hn/Q8Y/4J8Gy68Og9KYaj473NRmP6FD+hR2KWwGaj/SafvwrlW9zpcT4dx3/gf9kN9LbZ2/MZJQ9q99NQ+TI6CBwiCqX+28d/4P/Jep20+ytTvcSdeTa6h7iW3F3Wj3agijC0QDSuKwaze8GEcDRIGevdxjYzJi4uWwSMSh5uuQrp9UyptNSErUU6FIoGg1C6ccPvdrr9o+AFElAkylsxoXzR8V1KU7QWvYeF+RhowSh46hfiinvzl3NU2SGBDWZqcssKckZGhgvgrx0h2DVODPDeENdzl3SmarozGEmd9swznYyV5d5KgH54mQlH3jx++p0gS43qflG6zEty+ikS/bgchDT1P1FZCphHRgsfknVuwvnw4dlCdGUtZa3+qWM7uVdZR/dKGFdIhJVqc9I9pkNHaMa1FyGcwtFsfKxjMTYKYuaESdXLtkM+2W5LitkJVnJmJ0JZQ3B/vcijU8wLPtltS63yx0kymTi9ASC9ZMs8ROhrdSlStbSdG5fTAceNx1cDYUmtOa04bd3JdTngqL6huYDWxp21avpdLDhb1EmoifIcabmxpotNY019dU1B2r21DY1cyrcOflAGPuRZOznkPIWOk21E2LFdYmUWd/X02ZmmlV6IE+sSfFu+q63DwyNO5YmtYMDV+4gRKmaEp0ptm1qXLtl9MC8dqzW7qzinYypElRCUQmW5V5xeFxSNgk8CnDfNQfica9OEntx0uhpazcWu3VjMZ17unfiTaiLVwha3hMnHxOeY2ktfzft61Wx3SZ4+jqc6/0bLSZm89ZrT9dDdwNN6b5M3Nzi+JXuNbfLFCDxcnq2LTtj9O4w7a50u1VcKPsDcq8c0OQ+tn9CmMXDOBOp/nS36VFzx/QtRtxOZ1i/PzWSHw/QRbrNSLUnTWtxXTrd3dc7sdJyLqqWZBzwfRNnbQ+FKvBNCZtNjsQFU4a+Y8aEMpoB6ZBOTbp0SchBwcIx1+schZMPo2NQwik9I3fffv/lnfxLl+TEdyfS0XRUFmvSo5J8Spfdsoe7XrW7X5dd0uIXS30KZnbqSHTGxC99glk5k2dIQnY6JLx2SF07rEuTNPvlA4J5nNhC3rQRMjoYBkM7Bf6AAn9Ql7ul0S8PCZrcrBKSymGwUMIKqbkvE7I5I/Fhhtxv6CEXOBo61JWIdymwoTvLQps4SIVYTY4s88vDbF0Tdsj5Fmc5nA7eUcjc0pw5EmpPm6SUtkNdRr+5LLSxvT3EWwR36Vh+Ocb0532h8IRR7vSYEuLDuuxEpV8ep8wjvC3msWRR8zZHV788yZgcPvYLG9XVsRxtTnB9PfdtactcZ2f6TL88JajNEeFQui/ZrgTts0wyX6k0UZ1mzxu3HVk99aYzfGmFcqguY3qoTaXMTHXSsCxT/ati8MO65n1/0uRZ1rNJ+b0mzwkWTAxKCi4wbuW8mQeRdezi58p6fJHrDQDyZCP3m0bs50P19zrXqi+b7vzOxCz+qnWBVBNyM1dric/H31nh85Bw5BVo4egrmBqueAUzzvFcpIbPG0gPmEPIUk4Sc9ldziO2+ZwctmIb8h1MfXyrMG28hJK95zG7LvwypgbnBOdKFvOzWPgyyrKI7IheBKvHCczj4nbBa4jWRyqyqLqI9XnYfeadH0XOOgIostPA5gYhCn0z1mOhbHHO8q6o/7Bs0LD85wjJVp75yOY22e7cu4vrOtnhMWV6TMXCWdTsuITavZHzuKu+4iI4OJ/E3DBXdws8Vhorolk0n3nnx+eGWAg615dS/jKSLscyhB02dMXGNIeNDTeNYaKeWm3Bbo+Jr/FdIX/bopGL2JNHur5zVI4WyWJf8EAWBvVS6Sv1eZpZqFauaioLwqUFwXYHpCpa4TD3RjhSQTwdecgicQbFlT7imhEp9WVx/znS3YJG7OIQ4P6mPTkWUokg91MQwwr60RYs5/tVhFhBPlfCwGpHrhkomHIZMxzlltVrsm3KGOEaSKQbSa4oXF6MDhGgnyQHJaqPXMChAXwAqPRVBB90eH/oBBbMP4FSxelLeCQSfDxc6hvAk6AMT+0+F1Ye8ExlQWnBN6ia+SexwAV8PhI8Ea6gaKUFA/i0B+xbXVgR/GwWp06g31nso24qNdfbXNovkh86XaW/1P8yvjBDjp+CP/ilM5hZ6ncdMfjLrkori0qLSrUsfuUkFrkkz0bUyQB+HQhH1CLrkD0BzXcGvvzVhWHKeHG1S+5rirNRhNYM4inh5VeJxeX+N13u1cssfucE1pcUnkAlSfD+N8/g1iHOvu1w9gcl2ucwjzgU4qHDAfwJcAF/Nuye/biRzzW0QSWDu4qxspardVytRzU2oBYbsQOb0MlA7eKuG9th4y48hDoc55sXUE9tNZC3nXgDd+NNOsNPsQdXsFf8aJVbsE/uxD3ShP2i/uPTxd9u3Oe4yiroV1CpIarRky5jqoY3F7yNKuFWw6IG/lxGhM/8DfIW5Apa+GZRdNid6EbH8ZzrRvI4I4xuhB++hL/M4gf1FcGfRIM/cYz7d7srgv8cDf50aMOQ+bdKX3QodOg3Xui8qFZe6BSWFmbxX6/hzUqtVFMafOskjnDFaPqZMr0/rHR+cXVRSZHrcJranzqJ4CWk95b6B/Bz4Dz+71X1fumQ4W4cdE0FcQUYwNuuaeWsApzqBGNWRM4qqiVFWfHtpgtoWfEzu+2pGM5uLSjhsx0as9QsdDDHdTLBdNFCCTTjIO6ltQ4yzjIM5mNI4Rncj9PcXYSFS0y3r9H638QhvI4j+A6O4nt4AD/Ag45t1qDwbaykRTQpYiy/g/0IaPA7pokOHXtrTv1A2bSfoegtltyR9rmEr7r2ISM+JxkvHxFnMtWNsx3RQefX8s8gGM315K8MCexWkUco7DEswKPMSY/hNhxzGA4g7zIW0kHqZSQHakD3OFA1T3GgDDB1pkwbCvXgZ6MXZLpbZM4OlSy3djzBgvUkC9UTOUhXyEoPadQTa5Ybz5EBuYGHo3EVstABT+Xg4Ijv4WjxcJS5jM2OuDrJSulMmX8KxZfQs5e7G89L6NWoh3dkfXsWUxkGi/C8owg/5DIWURE5hngd3/KoPelVtM0ex44hbh5iur6Cqp8pC6l7X1YWn3BLzYyIe7yUxxekfEAq6LOybDiPLGEGAVOshs+wQfg0i/sLmI1T9MfTjPPPM5OcZj75wjCH5TkcTg+ops7jcK6jLYV5tAYzI27kqV7Wu3ET9aA0oYUjVNRto6+15lxjxzzutVWjr+3Kucb+3LtWyzPliKGIV0aC4WhksJAQz+5wBYupy8ZIO1VTR5vZBNU4WsiHzMkhwHHAI7CABstTbLBWyJrRbK0dYdh82esQaZV9TjKfLvfwvE3a+aZbkvxzV2n+qTcZ52l7p/3e6RFvf9Tbf9B5fsh5PuK9e9R79xHn+YTz/Kjz/Jh83DFaPl3wRvkEBTxGQz29YY48I8fleZT+P1BLBwhcOYp2Xg8AAOYjAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAAB0AAABkZXYvY3BnZW4vU2VydmVyJEFuc3dlci5jbGFzc41U21MbVRj/nRDYJV0gpHdpcdXQhpSSatVeoC00lRIMFJtI7UXryeYQFjZ7Mns2aftnOL7ok44vfelDnbHpDM7ou3+U43c2mYKYOnnYs+fy/b7L77v89ffuHwAuoZpADAMG4hYGMcSQ3OYtnvO4X8vdqWwLJ2QYmnd9N7zOMJCZ3hiGiWEDCQuHYDEcr4pWzmnUhJ8riaAlgvSir56IgFAq5GFTMbCCxoxaGEOSIV6R1WcM00VH1nObXIUieFr3ctvc2VHSz1V5yCuuX82t0GlNVsWciRRDQgSBDB47dJHAERw1cMzCcZxgONunHrLc4OEWw7VMcS/EUhi4fm2uf2+09XcsTOAUwyBXBT+MaCmYmGQw6kIpXhMpYta28B7eJ4LqfEfkpe/w8J4bbtGOePFD4uVopjD9X1e0gbSFKZwhCrkqi6dk4UxPn3tgTWQsTCNLWFfdlrIaeffAxAzD6bwMAkqoHW4J25M117flJh1cZa/IiolZhtR+kRb3mkIZuMAwvpflu2KzqbinTX1kYRIXGY5kevryCT41cMnCZS2TPChA9CnaNExcJR8fzaZNzDNAw65buIEFSnogGh53xKLnMVzuQUFfpKTAcFMnYyGBHG7pMv9Mk98DvMFwPlPouxa0fDwf1dZY0fXFWrNeEUGZVzy6GSmFBFzlje457nSKsBYlZYIoe0vnzFHgJdkMHLHkauChzuusdpfBXBMqXJYqNPAFsXpQB13dlDIkZnljVYRbsqrGhlBO4EtsGLinafiKIb0Xuuu35I7oMtAp0yXuhDKgHv1hP0ddwY7SZe5XPaHSRSl3mo0eeXgbsPysIXqIPywenDr/ymRXRZ57XskN9Uh4wDCla1RFUds8Yk7ZT6jD7OVyed3uDB+bmXhEpLNZmzFYBd8XQd7jSgnqv6EO3wa+JWV9BWqgwjD5/6KktyOMC9QiMZoEMST1rKRdUo9A+g9G3xIV5m3aXdQDmP5j2ddg2YlXMLIzrzDyK10xLNOaQpzWK7RexTDmMIp5OlOX71PAtPrsbzDG2cwvMOLPER94ERnXGoai9xsoRIZjowv6uIJTXQVTXQUjpGAkNd7G4TZOvnhjv4O+RR+1excy24UciyCnCaKN7+JdoI0PXh7A6t3nKHaxDe0D/RezbZz9EYPZlx3Hv/sp8oB23/8MM3XuOQZT54u/I3efBD9s4+PUldRcG9fO7WIReI38n28CHI0YXCV61iiaO1Ggw4gPH44vGjRR4vSkRdfoSf/XcTcCxVAin+5H60N8HXEdo7St4xucwGNwODj5D1BLBwiTSQfjzAMAACsHAABQSwMEFAAICAgAAQAhAAAAAAAAAAAAAAAAABYAAABkZXYvY3BnZW4vU2VydmVyLmNsYXNzlVgJfBTVGf9/m2RnswzXhivIETDAZhNYDgElICQBJJhw7SYBguJkd5Is2cwsO7OBWFtba297X2IPrbbS1moRZdmEVmxtpdXeh71rT3tb21qLLS393pvNyW6I/MLMe2+/973vfd//u+ap//U/BmAtJb1woUBBoYoiuAlTDmk9WjCuGR3BnW2H9IhNcK+PGTH7WkKBv6LZAw8PUsm4F15MUKCqmIhJhCURszvYrlm2njzaHQ8e0iJdlmkEo5qttcWMaHA7z3aYUZ1QmNDsTsIGf8PQUSE7GTM6qisaxsmlWpw+RcVU+Fg+zQrrR1nQaf6KS3l6MI3gCpZ7MIPAu2ahVMFsFVdgzojbOuQEb1JPxLWIXhOPE67OIWQusS9ZKsY8zFdQpsKDBXxOVO8JRhIduhEM6ckePUnw5RL1SkJx3OyIGVtjcV3ccZGKxVjCGu/ULML0XDrbL+gqVASEGQo6dNuLKixVsExFEMsJk4fObrL0JLNxW3okqbPCFue0Qc7LrFSxStykSIrnxWqsUbBWxdW4hjBLbjF0O9hp24ngNn7UxWO6wUd4Df1IbSoWj4o7lw8YKAdpeZaKT6vGegUbVFyLjYSyvBua+TIx0yB4toXDuw6uOLiCsDA//yx59QTUoFZBnYrN2DIW/0GxlZ6Bk7b6L89/HFcsgvPP60U9tiu4XkUDGhkTcqcd69aDm1NJzZZnFpvtIT1iGlG23Ez/9iz7EUTyTjtV7MJuwiSmNdhxw0xhpuwhEI/cMg4xPQgxOzuZsmzLNpO6AKWCJoIqt8bMoAPTMFpE9NibB6DNXsbPfhWtOMC2kuykpwWyxFk+WYmOSpEsKx4MhRrqTMNm15b3u1HFQdzEiOLfsuuEa/35N43jhoJvm4oIoozsNrFImDMGSKUrtKvoAEcwdySL8dn56YVyDqnoAgcTt340xpqUcXS/Ajbt1CHX3KO3pywtLuJTQsVhSNhp8ZS+s32UnzphOZef+hhStoqU8PqZ3VqXzpqIaHZLzO7kkWVrhm150Y0WL46iV8HNKl4lAuiCkSoMCws1aobWoSe3ahG2fC+hhAPLZr1dS8XtmniHmWSe3YLNq1W8BrcSJvDv9fKMCMf4tXkDy5jHVCt4HQfr1jovXo/bFbxBMH8jYYZkxlErxef2Bq/Xe0MCj5dCqLUuq5ZLaKuFsG9W8Ra8lVOQSGiEK/z5iEWeu4MNFW4IefEOvFPBu4Qo786GulxwIywbx6WHwVMI9F4V78P7OT+w9obrg0Ey31/ROobGqoVcHxT3uZPQ4h9NyjcZIByTyygFhMRA36MZUbObleAD4S4BqDlefBgfUfBRFXfjnoEAIDg27akXnpDUNZvtsTB/QskSs9z34j4FHxep4xOE0ktdZ49+OKVbrNBV/pFbc/lllnhY9piH4yo+iU+xA4XrG7fsbApzZZA7aD6Azyh4UMVD+GzWC8ZkzhztgaB6zbiD6mgJPXiYFShRYNhLw70J3YNHGAJaIhGPRSSf4CGuc4R4p1SkcZoV3KlrUoD6V1KQXEaMPuZbE4noCa4YzuBzCj6v4jGcJfjH2G1Ge3el2uIxq9MpJQxTLBEqc0bNnNvYRl/AFxU8oeJL+PKIAiVkSxgVbg/t3EFYerly0AmFjaw56RDn8BUFX1XxlIiela9gL2feI4x/vVkE3BrL0aJQytdUfB3f4KzFOThbH+auW8d7dWHUb6n4Nr7DuuvW7U6TM85NeY06Do7js/X3CBNrUnxcMnazhJgXz+AHCn6o4kf48UAhnLJj8WCtZulrruI8yzFpixExJe4Gk+IwkvLsr2zPn+JnCn6u4ln8YtCROCZHOrWkxYKxWY2olozWOXPGTVFTeOvBq4dS5zDiLFG1SIW/UvFr/Ib1z7LU9to675znz7+lorXWi+fwOwW/V/EH/HGgMs0hNBc2uhyFzQHLzvC31ubMqi7Ywm5/EYXC84S5Y0GdxX4Bf1Pwd4Gcf3BflIvSSnA61qUht7Fm4tKVAnnYXkpcLcrvf6p4Cf9iX7F0gzGk5apMB2QaL9+xBODc/DKXAQPptn7nlqMidEgoncd/VFwQpYQATaNuWZxcfCiA7UMh7mICjngoIhrK2HkCWLgzaR7R2kQ12KxQAdcxozun8hrDOqInJ1ARuRVSVPJQMeMov+CiYuSwkrLqZPvJxVe92DxBJZUmsv7aZPwa2TtmaywuXGmySlNEZ+VOCIxFveQin7hLCccnf/24G9aK5mLeOV2lGTRTdGBSIgLVC4alKs0WtygUgCwAntglVueqNE/oVOl2FOqhMhFnN1oVywJ+kXeiZZyKbmk3k0fYt26pM1PxaJlh2mUyljERexAtVOlK0UAq3Zod6dQtHxfqwiCiCDxHS1Tyi8t5OH9Hw0ldVyhAWJn7UhGujOSFdiXNCIvEphuGgXNUpdJSWsaxxKkGHB06Pf9K/2Vbe4MJg0N7qr20nFYotFKlVXTVAPCcSqBh0Ifdjg8TNuUPobniRI7em9awNSo9xEGpYNHK5UJ361SqpvWsu+wnAcLm4ccIbiHhYVzyVudbz3HUQPfHXlvlfwUAYnw4EJ7cEDP0HanuNj0ZFr7CsZ0jbKSLk1l27h00jKUQN7mLR5Z51+mGntTioex8kJiwe1z1Ra5uJI+fViu0LU8UzJHNFNrOEX6Iez0XSclkKmHr0WFCetZz5+V8kvKGzFQyIjtT7kGck5eJ/TzbwewbdaEldrQptabJXWxSSzTKrGtNdtNuL+2hkEJhLnGJ29ryoYNjRo/ZpWfv67RRg63QncN1lCV0mDpx1CpvMM2uVGJsxY3YKKrAHOStY7d9WRZ1WjweYo9nDLdw60VlMUuGAZsVqi8rq5PeKGZlIfndh4eaLYi6zRTrN+oQemgft17E4bSVEc/JMhYp48kN7A7rxOAgF0lUFjV1h7kmrcvrrOlCYgqO8PUGw6ourlmWSNTKUNU8+KVm0uj6ceKIBSYddG11eHZU6NAAiC+bxdjyI2ZuB4gK8fmLxmU4hRIjUJiLlPk6xFjOHYeL3bkQs0XbwSOf+Ogn36uy7w508tvN/4toI2t5E4+e5UjMsR43B06DApU+JY3iNCb7SnzT05h5CnN5bWEa5cfgkwM//5hB5XFW9ymsyOCqk1jXh00uTMPWDLb1YYcLjZW+PXLL3KozCO+TM7HvNJoz2NeHG1xoCVT1gY12CvrDfLqLavi5kCUG5vMdyrjqWsDlxZVoQDmasAgmFqOXU0gtU1Si4CJWwKVgngIviN8XBZPs3HnPuiC+39VQnbyyi5P/Zv6tFQeyF+/hY8TFNwTSiN2FaWfQvS+QgdkPCziNnrMZHMnglobKAD2O12ZwWxpv8r0tg7c3VlFlGu+hND5QdWJQ9nlQ+BngZyXLXsW3WMajIIu5HNVYIeUuAM0aIQ/wEm115HHtZUPw9SkQeJT11o9jQAYfyuBjJ3F/Hz7tgu+E72QfHi2AL5MdVC49h+IM+o9j4kk8vjSNJzN4ug/fLMC6Quay4kksLC30fTeD74vZSfwkjV+m8dt+/AmQDFp4XS8t7MOfiQ/7axovris6juA69xmc3yfkKHWn8e9z8Pim8xly0o//Av34H1DqPo2LZ8+Qa19pUR8VchPNLy/hcczK0KTTNHWdu9T9KE2bSi/eh5XZ4YN3Y8nA6j0oY5Y0q4SuuA9TxXBOCc1P04JjUAoZYAVrlOnKMZQOE4bm9FM5m4cWnS11nwAhjltxG9cRjhFuxEx+NqEEzZiDFobNXjZCK5vhAIPpBmzEPmxlqkYcxG5oaOd3HDrziDGXdtzOLnIHO8lDOISn0YXnYeBlmKQiQUtwWBrxBCZcZGaFDsjkn0tA7gEeXkTxqB8KnB8Uuu4CqnjcpOD8RcyAMpyK1xk351Hgwe0e8cVJMspJUjhIIqm8cI+iUogT+wVw2eoq2EQXMIeGIa4eXlFGgqQHbBaC83sKgyeQpsUnGniQpkqhV/BpHqrI6nWS9JQexucRFqxX6sEN2qYwhQcTGeIOxwoBcX5PDTDYMhQsodUltDZN1wg/IcnKLQluZebXi7HctlCKAXin0QaOIY/g/odH0c/icNMgfa2RdsgoR1ya7uTRYrhpF8+a5XOvfO6XzwPyeaN83kRtTLuH9VWD1RRxi6/7qym6qZTVeq+cn+G3jmK6jt/tPH8Oz1AHX/YFLtI7eT3G7y43V89cjMe5Kusmkw6j9P9QSwcIha1QUFMMAADCGgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAVAAAAZGV2L2NwZ2VuL1N0YXRlLmNsYXNztVgJeBPHFf7Hlr1CXsCIIygEqoADsnzITQmlNgkBY0BgDMWOKdCkWaSxLSytlN0V4KQtTZq2NL1vjh70dM8UchgbtyFt2tCm6X2QNr3v+76ggPvPSvKFIdDvK/5Y78y8efPe/97736yfOH/8EQDPxXkfilCswaOjBKUC5TuNXUYkaZidkY07dsqYI1C6LGEmnJsEikOV7ZPgxSQNPh1l0AWmxuWuSCzTKc1Iq2M4UsCzrnVji0BNcyydinQYtiOtPalkZKcR67bTZiRuOMaOhBnPa99gZDLSavBhCqZqKNcxDX6BqivYS5NjluTRucmWdJxGXB+qfKbzTQpGRvY0KMdm6JiJWQJem7OJtGkL1F2pHh9mI6Dhah1zcI1A7ZVtJ34Zw+kSuDHUPBKJVsdKmJ0Nz+jTOo6GjZin41kIMmpdBv2YOZG+bUpuvo4FytLiTumo8XU6FmKRwKRM1imkwKr/xZrxyGioFJju6sk6iWRkhWUZPc0Jm6eGUOxFNVMtXLuTOnyoRURDnY5n4/rCHjORjnQkkjKymg965Dfl7lUJi9rTVg9tkkZKYE3e0GHhTUSzYSLjx4qNU9RQhsW4QcMSnSWyVGDuJaWZMAmCYHBGYFYor9v1MZqfp8J6EIFlOm4ES8l/oYiAxki1yD2OW2nb1I6bdazASiaF6U7PKOgeVZ9Uuqqgb4zXCsTVOtZgrYBOM+MrksmVPY6CbvaEKFVuX6nqcJ2O9WimT2pPmyWZkzWh7SsvP/nK0IKNGjbpeD42C0wZcVUFm84Z8fi4hMy7opxejDYdtygqKokl07bUsKWQAa5oW5eV3m3sSEof2rFVxzZsF5hMla3ZTMaSti3jIw6O3dFQ2e5jlRerx206XoTbeUhKWp10sSLUPNbOhsoLs0bDDoFpI5S3WXZkbSPpQxy0s0NHJ7rGUGhuHyO7y0hm5cYOgYUTuX3hSX6S804d3UgKXJUyumVj2owZzpaE08U32zFMh3FcOkFZXjTXR0/5YMBUjJ++CDO0+yGw0wcLtgZHR1ZJlo/2PJO2VCxto6cE7r/p+3zowZ0a7tLxYrxkDA4MAZOJaNtJKTPM59C6ynaVJ6yxlwksuszU8uIelyAtUsZeBNTjFTpeiVdRs2FHTUdpjlZGvXg1c0bJBeuCCTtopp2g0yUtBuk1xHN0oM1uGV9r2F2tivzuUzT0emWm6mVK/Rt1vEklcam8I2skbTX1FnXiW90ajfrwdrxDw34V+QNMjRGPaYzslC4fREcHID/PIjmkiuSdzN0Rc1wj9uLdOt6jWKe0IyGTcdvPDv1eHe/D+zllxGIyQz/rQs3jWm/DaN7pyJpuB4uobMmmZI6APqjjQ+hlZDrSVpMR69osUwZ7u8rQYOiSuyvbvfgIgVGY2sr2j+n4uELBYyfulH4U436VrZ90/Y1OkHFlOIoHNDyo4yFFaKPaANt4RZPpWD2kHLagdlUpCoU+HccUVXoTdq5OlIoBHcfV/lJKrpc9qpI/pePTql9pkkoS0lY97ISOR/EZitnSIe0JbA9dabe6kmY7BcXEpm1ztKlVQEQZ00KRut4UszoCFNi04pbWJgqsI2yNbrOfygSULdnUDmm1KYaiF/mrB3UwqrFuopNf8eRKaNHE3H1BNgj4mvaoXFH3GA1fL2DObdGNwysavikwb2x6WlY248j4sAyvAq2JTtNwshbN2DieKJddNlA3TURFbBBJI7UjblS4TFxRN8LeY9ODOchkWBZL5m+jvtZ01opJdRtQA+V0rdrG9F6ZTju2YxmZDdLpSsftqaX4gQ8/xI80/Fil6U/I9yOGJMxd6W6ZtyfHs6sNt70L7B9NjnnBnNK1hhnnPaSiOZ3uzmYmoN2LbWzrycgJxLdfui/kVTQayWQrLxsNXvxMoK2tSwZ3M81kPOhSVjBhBkWB8RiWTFI6sj4oaoMrMplkT5C7gynDTHRI27GD6Q7FisFM0nBICKmg0Uk2qPXiF4Rni5FwaFaQC67Q7q50Uo46RCklrL/y4df4jYbf6vgdfi8w/wKLm93g0nWjowBqWWr06Mn/P8SXv5g78tJ7LxWWcvzxIlebdn7f/Fnx1V90fAenynHKi78LzEmbjItQsRBBl12DhiVz3Yr3tqhpSqsxafBawyL+15huwcogqbi1oeGMwHWXBaOGs2MqfiJREmdOGHU0uIj05SGp8oOPb1fjMXyOl4PP870Ij3N8El8YHu+CX31C8V3jiF+UXPkiRxGOBH9PDR+DCD8ArQ+TH8b0o5wSeIJPUqirXB00hb+BL+Ga/OZruVkZMSn8EKZX9eGqI8PbSl2t8/ifPSAvviYvPj8vPvcApuVfr30Us3tRlh9VHHFtHtGzAE/mLA+s0WiHF1/GVyhApWI7LSvl4nHPskGEth5DeEPYX9WPmpaaATxHoN4T8AzgeQIHUKHelgt2oMb6kmr6GijpR1MfogPYUIQtvUNP1TyORdzGZtGLefUeDmcWhnp9ScATKOnDCwKeE4Pw8qQXttRU9+FWdcJJlNQcmVMeOIxZgzC2hvsRC3iOIwG2ytSJOZ7D9DQ/lwH6cccM7OrHnnuF6B1aT0+mYRUv5e3YgltxO3/nnK8n4uA3WBEq4UOYUlWUq6ZkGEnUwOGXxF0M4T1Mh338JDvES/r9uIGdPOQCthy+sygS5zFLQ4uGxRrqzyDcrKF9iJpLNDSKwkI7+NruPY2ic5ipwashPtuPr7oRKMLX8A0+eS/Pg97ApFCgPyY2VA3gpQIKbBfj+TV5iPcqWPx39+HlRX249yBKA54NvUNPV59EqX/fkUHcRwBf25LbPSpGzcMx2kvAS/yvo4Jq99mHN1BL79CpGk7f7U68uR9vG8BBxk4F5l3h4zgMDOADRegdOlLt/3BOaImHNn2U1c8oaKIX5YXhcXwCGEm1JZjMZwNHyzCXX4O1uImYLsdS3MyfFbgNK4l4I5Fehf1YS7SjvLWtc5EOY9I59eeXvYS44gyKSs+pP5sc4ugsqjh9GgvP8qpB6OP4lnvit8uLFN3kS6MtXxpVBOSI630fHj4Iz9EwJ/rVRLwPg4XF2X14ZMvRYcNzJdqEcqymIWtcg4ohylknTw0X+gJXP1A2iCmE/rMPQjs6rlqncdd3Xa3fw9Nu9Xrwfa781H3+HL/k+h/wJ/zVHf8N/6CMugMfxT/x79JJOI3/4BwC/wVQSwcIKZ/7ulkJAADDEgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAaAAAAZGV2L2NwZ2VuL1N0YXRlbWVudHMuY2xhc3O1WQl4W9WV/o8t+cnyyyYnIQqbCAG8i6aQgpyE2FkcO05sbJMQEhpepGdbWNZT9KQkpkDZKfvSUEia0o3WAboQIIqdtEBLC13oNm2nzExn60y/mc4+zFJKUzz/fZK8ysFhZr7Eb7nvnnPPPec/29X33j3+EoAPyXe9KEKxBpcON0oEc6839hjBmBHvCbbtut4MpwQlK6LxaGqVoLiickspPCjV4NVRBl0wP2LuCYYTPWY82JkyUma/GU/ZJNlrxFNmRFDZGrb6g92GnTKT+/pjweuNcJ9txYMRI2XsisYjwRa+bbYiZr1iPFvHHMwVaLaZ3GMmyWhOqyNPOhWNBTcZCWeWT0c55nORpJmwkhTQ1zomRYczVq9hoWDeGO0Gw+4lvRcLsEjt1E+qikm8s5s7U8dZSoaScCzKzXhwDqWI2lbMSEWteF3M3GPGPAgIZidNI7KT2+uPprjXMizB+RqW6rgAFwpmTeBN3SXSlPSy3Jrj9Fs/daRy6pAHFYJFRixm7a0z0imrLszVU2ZdykpEw7YHVQJ3txGzzTLUoFZDnY4gLp4gRqdJAYqsbuqlorJ1wni9En6Zjg8qEg93nRzgqGJ1qY7lRAk8URrQSFlJwcIJ1M25cbK4HCEN9TpWYCW1O3UK7dpr2JvNfSkHStcoiit0rEaDwBV3hudXFNi7hjWC8gn6XLpOyahh3QQjdyVN0zHyWoXoDRPA3JlKRuM9XrRgo4ZWHZuwWXDRDMFJeXuU9laON1+WY/3MEe5BO2GVhbYSpENHp5LClTBSvWrgKh1bsJVzDLurgDpyC5ahEdt0XKPUVkKxNpoDXjRhh45r8WEOmbvTBIJgQQGsVV7jwXWcE0/378oKsUtHGHRUt2E3x7OGafaiGz0aenVEcX1eww4bTjF7TGXJPUYsbbZ1Kzg0jxcyN8NBVExHv8KCFrXX9SdSA0pyS0dCSe6h5FsUDw1kN3dcGHH0o8hTOtLYQ2mdtbijRROQt8aKxbgnOiUX24dLNQxQY4W+e+nWH9FxI27i/pLpOMNSRevkFesLgbpyi6L9qI5bcCtpY1aPYHUB2spWK9kTNBJGuNcM9hndfUYwGz7sYNiK2+l+M0l5sg/1KggVK7536LgTdxEAKpIIVlWcDpcpwUtx/Jja5T2C5dPubzySprAow324X8MDOh5UuaBq5uIQQOGYZdOaD+d91Vmpqzdp7TV2xUwvHsKjOj6O/QxKRiTSmU4kkqZtqySxaDxSRykoj4ZP5LlFrWBz27p9YTOhLKrhCcGFU8VjMKbrbVQv4+YeJIbHZ4jutG3EvDiET2l4Usen8ZkJCOzIpRVXtxGNUQsFnH7cyOg6jgkO4XM6Pq/CqMtKmHEVQr+g44vKMT1UWsqIxm0fE+9hHU/jGcEZ/UafSSWGjdTWaKpXqTNlOCn0woKxZsqQWvJLag9fZjg7taR5Jlt8EBxWhM/pOKII3cZeI8pU9wIx3rSuy4OjHAtG492WF7txTMcQhrkj24zTWlfOaJVCWW0yJJc2xO29jkOcwNc0fF3HS3iZOplmHiXosSxKcGbF9LxKyesbOr6pihPXLisy4MG3mKs32rtj2YnN3JUHrxGFfbmxaNhsjmj4zikQ1aXSbLuRTEWVpX0smai/1/F9VUq8oWLgVAU0K3eqwQ9VIv6R4PxC0XhSFtbwE0H9dDIwcUSNWPQGpw4JNg6kzIZk0hhYa+Y/qID+Y5X5fiYIvrfrOl6S918vfoo/Vrv5heCGyYVRgbBUSKTxkrwvmmwA+hMdf4o/c7KgHe1hsPZXFI762el/ruMv1PQ5tmn2dVmNZk80HndS/V/hrzX8Ssff4G8nlgIDzNX9dMi4Ebe6ov2mk/Va3HTLWW83XQ3F9e91/EZ5sTcrhCpr1fA/6vgn/DOH6Qlt3d22qTz1ounkm6RGxeBfdfwb/p1rJyzbwZKgulDYLwS7+soWDf9BMI9tpdVSG30L/6Xjv9UuS2McyKXVtwuiIMvYTCatpB1Um7fSqdEQ5sE7gvO6es2AmmfEIwGnvgxELNMOxK1UwHCczIvf4qQCyx8mVRmjEcaLEaZ9EV2KpDhfDKa4WnBtOmlk911qdXeaRGOEKjyjoiWnrQmTlMrErUuJaKpMomoFzRWFJp5OAu7gqsmIXe+VUlYN4hV84LSJNW4NF58umVfKZLYuc1QB5HaqmlKZJz5NynWZLwsI4kntFHfd0tnGGrH2varMbEghzBJ0JE3OYKm/vdErflmsyZm6nCVnE2mnwYMQVVWJKqm5esX2xpnXuSxE5FxdAnIexe83kn1O4TxT6oI5rgkxjywVSIDPcqEuFwn7IbediEVThfNe5fZCfLqlikWtVE9DU6CO9Ugtqwc7RWX02+1JJnV6o2l7JCg4R2WQuu503PF3u84xXJ2d74M98gGV9XtNbjXd70OxfJBZXy5RizfPKLmzCpbl7FXkQ5PqgekbRaX8y3UJKeW77V5rL7OVS2WrAzjJlC+rdLlC1eSzw72kMu3NVqqXS3mEkPQmRvfH1kDW6LJW2GF5IqaZWGMlBlSsmjkMNGkS1L3H7Dhn5kRXRF5ZL83soKVFsGVm1cx7yTNpBRq0lbBUlvMIHat01FxK2e3M1nKlYNuM+vTT6OVHk4BHOrl8e1tnl0euUlWWkkQ1Ypd65GoWJbnAq7w/TZRdozrG3PMOTl/X0dHW4RGWk1o/q2ejx/QxDh8uFUN2aRLWJSL010WTi9mlbekUOfOTtqZjXUPXurWCxVNOTfKz6n0owWEfA3ivLlFhC+gKGyr2njehAWOQC6eTSaouuIafnZpdQSymS7/E1QmKAzHBdRXTLzXzWnLaNdnUijph2WFXq+iQ1MUWRgVv0kzEjLDZoCS/bIZgKhR7ZI8ue1WPXBIz4z2qVW+SAV1ukI8o+KR32c5MpxNuLsDBx77ssCY30+fGtLAxqkpp16aGjo3q/GoKEZGQ7wWcdE4vbG/oal63eQ0dUnmHu3ND21biV5qLWbe0U5JO1ikESpJzL50IuhUF9j6lPVxVPyO6KQBXdDtmHt4nl5aTXqcc5FVuoZrWOGcwc1qjcXOzc3LRpQzPJub9rjtDjbwvdRTeg8fcF7VTDk4umHz8VoCx0mppUpVH4aja6YTDStUrKJ6zGCXCfZQspw7vaCHH+uSxCX346JexRHLK1RX7lTM7JJmWfv3/8qBkxfbG7Y1KEbedzsFIjmp60+Uz+4yhk91N6n0cqfwfLKvHjP5dEWNpMh1fqvqRTiudDJvrHVDMGTtyr1MLsctptKwU45GR2GSmeq2IPadEPuOVz8rnNPm8Kj6eEiwdkyka32P1mTnZs6cQ640wbcpU/8T4iJmbmGW6gfkpZtpLWy2rL504dQSfQNg1kCgU8LdP9aLKqSxUuO+MplQC/yJ9KJoKdFvqONwOjGbwgNQE9vZGw70BdXJjRuo8cpi9ReGp/PiM4NydBFA3A2w8Vasyca3szGXgnU7r45EvMbOwlvXIVwQJsuo17EA2sUUCRjetGOBg0oiHyDKwNUkJAyk2UFaMzZO5jy1TjxGN1wRUM2VE+DdOBiPlTDVVn9XLl1xJ5gwmTTsdYwn5HGsoMm54D9JcrrMpjEeeZ3qgRAGh9V/0ylHJaHJMlyEZFiyZothWB2C0kNGdt31Z//i3N/7/kTDzj9klT017KvTMRQO18jVVJn9dl0+iwSMvM8NIXV0dna05HjeTa2Js+tV5s9v5lYF5P3/+pOWqFk2+TQjOSCmavM5G4dRTuUJ2Mi5mrVAEkZugYbF8VG7h863M70VSx/fb5Pb8O37N9zvkztHvd8GnfpHjs0/9hsbxu53xj/H9rHHv9/C9HPP57OWfW+7l2H182s0uQZ2ArKw6BqmqPgqtquYoZlX5XUcxr+oEFmyrPYYzjmJx1YtY7Dvbd+4wzivGVuftIl9l9u0IGYjcz+sSbgSoINNKlKIKs1HNRWsQQC3q+G8F6+ysQA+Q4kFuPCvGWWBJw7trCNXPjXIrccYuyVE8xNGH5RG6JSlkFoqdtZ6lKLOGwZZrmDOxqWYYlwm7nsf4sErwCho3n8DabcewPuSqdqaE3H53blKLenJmNYVKyEjzl2TQHNL8mq8tgysz6KodBsvzDLYfwGK/i+M7nXFjCKa/JLv7wZHn/a5hsN09iLOqSBBXDHerMVtJtVfR3zA40nvE2YbaWJVjhcuprhAVVI9mKqYLK3E9VuFWXIE7sBqDaMAzaJRHOTOAkpOYo+Hyd9VvjY0alvD599j0Dop+hyW8yseV8qig/TllfYJYuRE35ZT1Jr9pHP9BXilNm6uqM7g55FIWPobbqBOX3z2E26uqa/3uDO7OqvEg5vpdr8Gr9nKv4MgY+eDITxTNa1iY+zYIPVTidysFPuJ3vxxyUZ3zav2uDD6pnjL4LDXzVBFZaq5BuIqXu/KWCi1wHaDiOGmUfe1x8qPWnh0c+eXkD19RH746OPLqESJsHpahFQ9RZa3OvRPX4FrevVRkFI/l7o/n7gc4L+qMZ++P5+4HcmZZT37qqg4e5mEDFmMjziPfSmziOu3ksYkUmznSRKp29OFKpLnm/TTeY7gKL2AL3iBelMlM6O9isYYmDffRXudjhF7q1uDRsJvGy36AaHhohG5aMukDh51vnhHa0TX+I4dl/7mr5SSNfeGiKXZ/nPNvIYYcu+OQ+nGf9x3Vvud9L0oGmQyOv4hXfK8Sxb5vZyG+6QRe31ZzHN8Fio/he0P4AT3mx0TFHyl4/HSb8nWiw3UMP1euQzO+WQTn/kt1H3PXOkYirkWzXEv17cRCXAc/DJyNXQgijMsQIdJNKq0b29AzRfYnqPg7cVcOsy38przkzSH85Xz82mioqhrG3ymH+ocijDl8yKUA6ADpOfWU9fmQu0q59tXq5fVh/IsSNOeYb2Xwn/sP4RayDex/ErNO4LfbfL87ht+/XOUdwrvD4ipCRjwEc0mOb4d6UnylTIWGjMx6HSWDI796XuY6b6/IwowsCnn8niE5J1TqL83IkoPwV/tLy+X8jFxQvGxIKv2efLR4ZnDEHBxpHYsGy5z4HWM4i2M5LGxFgvDajQeR5Oo2nkYKzxFoP8Qe/Az78AsMOBCrQOkfECA6Lj+JBQwLy05itvMS0KTsHVzCuJD9n9c0Hstp+gC86pyOulcoqVS5h/d5VeVSQ0yUS10WGZMj8Y1OULknZ6AhgmsW7wEVOGtU3KQp8vFxuXsBw0O5XJzldFyWAaGS2gWMMeawXFpEQ7QoZb6GeX6NalNxgzHWdUQNLTiBA9vU8GXHpR44JitedmKIrDyIA4rrasVVGl+R9UrrlJfksmFruWxUXzc5e6hR5mgLlVaXS0e5dNEqefRnZEvI6/fmrLtBPTmoaQmV+cvKZSvJQ7pfL5dtWeHLZbsj3JmOWBy/Nr+pnVnhBkdeVPI9L9fV+F2O1N3AcelhpJK+rWOG3swUDDqnF7fROW5nGriDCeBORpW70IG76R73EAL34mZGhnsYVZ7EA/g+YfBzRoPf4GG8hUdE8Ki4sF/OpTEfdcDjHiEDTz5GNDnJoUWcpxZg4bto12S9hiInZWx8u0CyOEg4hEbhsIOZtUi5c1VWlY4GLAfKu1urM5Ke2/4UfNXFc9szsu+43AjGapeTtbO79DrUTzDvH3Ak1FF0EjWUZzX/5npV8ZXL+osdVCm6yUjbPyYj0XbImfMpeZL3FSiVT3P8C8510Lk+7Vyfda5fdq5fda5H5AVSH5cT/FPvL8krTo3iQiOWyDdK1I+Gu+WbWCQGDsmrqxfJt+Q1+Q78/wNQSwcIRkmdwfUQAAAnJQAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAWAAAAZGV2L2NwZ2VuL1RvcGljcy5jbGFzc707CXwU1fnf97LZ2SwPEhaiLApECJBsLgG5EkRCCLKQA5MIBA+cZCfJwmY37m44lFpqvY+i4gW1KmpFLVZFWJLg3aqt9Wptqz21932f+lf5f9/M7GavkE30//+RZGbevPfd53vDKx8PPAMAC8XP7CAgSwGLhGywIuRtVreqFT7V31nR2LZZaw8jWJd4/d7wUoSsouJ1OWCDHAXsEsaApOkebWtFe0+n5q9oCfR420MI2aqn2+tHmFUXCHZWqD1qe5dWsUXt2KJWtPu8mj8cqtBnVFTz3yoGOE5CLuQRpm2qP6x5EIrr2gPdFR1qKKwFt3f7Kjar7VtCAX+FRw2rbV6/p2I1PTUEPJq+3CFhAkyk5UGtJxAkih11g2Q16WNVCpxE4wnDPm+7GrJDPkxi3p0IWlFmJGdM3OpUOgwJniLhVJiCYAuaZCBMrEsljqiehjBeV0lv2OurWKWGupq1sAKnIZw+DK113lDY0EljT9gb8BOrBZDFfwolzIRZCNJHU9wk8aBf9SHML9pYPJwAUoBWjYEiKFbAJaEEShEKM5Eggt0XA5SJ3FPRjoDSJi3U6wtX2aEcKhQ4XcIcmItQMcL1ZNh+tVsjcmcXpUMe6O4mG1jDDyt7w71BjRCeAfMVWCBhISxCmJHBGvKxTo1QTSQUyY5IxlBJbwaNoSbg89E4icMOU2EJG/GZCM6iunRTyPAc5PBnSVgG1QiWsBYiPHOL6pIduKo4bn1Hr19fXbE2qHnIIsMa6bsGVihQK2ElnI0wdnByM1NOFt0d2Kq5OxBOKzoxpOKNdnIFt4TVsIYWattJ4l5/Jxl8UTwNBJZYr0/wg5agptWrPXao49i1FmHC4LvqYFDdwdqzQyNkMbnNElrgXELhJVNXw4EgwkkJKNzmODG3HjYo0CphI5xH8SJ1CoLSpYYatO1hPR5u5BUXSLiQNWzx07ACFyVE0eZwkJiyQxu0K+BhWyAtz84wgiCcWVSXDKsq8+hoAxKnVW0LkWEzCV4Jmxm/pUcNd/GAT0I3c5qjhpYHAj5N9bPAAhJ64GISWHvAH1a9fjL6/KJUgyzeqEAoIQfUdNFrLQd6YasC2yRshx0Ik5KDYGFjb5g4IDqUFbV1tS21KxAmp4TK6Cxi4lKa6dF8GuUGOwThM2zqlyFUFw29KFVqaehfNwZ2wecUuFzC5+GKBGMm6yIF9/SSmhelYT0NsNShMXAVXK3ANRKuZWmOG4TO5kngVY/HAQjXS7gBbqSgqPb0+HZUhygkUyAtSuuILQF6u9J8qnJQ8t4t4Sa4mXRKSqbUWZ7WpVPk1KRd3EshgILUHrhVgdsk3A53JOiyyUym1nZdqQjnx/szyadqePqGxpvs4RwK9krYB19kjEGNAgR5dTxGlhmpTIEvIZwcP+zfonk4MeoB4S7IckAWXM987ZdwH9xP8DzerV52ptVDxMbhGSlOJoR128xEPyjhADxEBkq+0uHtDCXFPYPqJMGx2T0i4StwkIgjG6v2Ufp1JIuXzbMIvirhMXicrMejhdqD3jYtmjXrhwr0w2XGFQmAYtnxEDypwGEJRzg7zhsFDPIf1efTRxo4U7J0jkroYy5zDOlQiuPRAQnH4Cky2c5gYBtCQQrnScbB8npGwrPwnF7kcYKh+jJdREodssGpHOi+JuHr8CL5XJeaHM2iUXUj28zLEr4B3yR1BrWt3pA3PMTcdVw3fkvCq/AaMRfUiL12r09LUn6SkxhKtcEb5Oo9ajDsNcuyb8N3FHhLwnfhewk5x6h1uDSzBzoaen0+tY1RFA3NeMIyig4WeFvCO/ADrso5tiBMSx9WYobO1PxIwo/hJySrbg6C89Km8bSeEYc5G95W4L2U4lX30Xchywa/YD/XjYLV8ysJv+YUbe3waj5PyAFW+K2E38HvOX21t2s9YT2yDW0mMcJqSKS93ZqRy/8o4U/wZwprHYFgLRlzk9ZN6UwvMgrSshVbzeWSAm/b4G8IwEL5h4R/6vZHkHwhzUFm/G8J/4H/UjTqVrdotJKqmvXecBfDCFMjE0qy0Vj2ThnihPmBhP/hbKnUNNVWU0pU4COqE4ZxwwZtm+5vdvgQjlNWREhfMaTTUboxtusPUVBIwyyEylSBZ0gPGUAOXO8gwe0mf0dFog1z9OIwFOgNtpMR16SVzFAlsmEorB26NJlAuPXAMRIljkXIjYbHmmgYbvik8dGEFA2QmIt5Co6X6OAAecZogHDK9/kcMAYnknFjPjVxGdn0cm+cVe/CkyVOQupXFdOqEaanNea4ZZQ38RSEshEJOAen4FQFp0ksQGo4545ocWHLjh7Sc3ZL41p3DclrZLrVV5PMJ+MMNutCBHe6JnFYCOlCtwMkzmL5z0ZYnqZaGqFGHDCWTX0c7HZALpYwYOqDPSl5YBTUD28MRVgusQJPpyDk9VPZ1E0mqPqqfdQZxBxhxYjdOH59zPzn4jwFz5A4HxcgzBkxBIqcW1VfLzfQif0dU+SAPJxox8VYqWCVxCVIjaxrGBQG9Fp/OEhR0xqNK1Vpm/OhFhYa981GPMnBs3CZgtUSlyOZ7MJRwqEmfUVrQ3W9u2aTbvybahobVrqpV148aspsWEupu9zcLWIzKA93BQPhsE/zREepkNiEZ0tcxWWOjXqBECcjG66m8oFtjGTvD5fzpDqJ9TzJTmkqGNansewbJa7Fc3hvQPfcxaORpOm2zdii4LkS1+F6hPmjgsLttMo9YuJeiOnFdmzFjQqeJ/F8vCDTuLZC6zCjkqKbYmPHJ8pDUXBVLLwWO16EqoJtEtuR2rCiTEFQ+Ui1YEgzCOscMnkndJ8joy9NVcwkd0jsZP1k68Kwg0CvxM3cqVqpSVN9IQWp9CzPCFftdq7RyC4V9FM6GsTnprzbSREp2NnLsSluHpWWUwfncXm7NuDlzcjYHLZVrwPG4ywHODjGToDdHPK2StyG26mqM/rEtbFSGmHViGNdTRKMWLy7hOPdpRmYb1oAdvwMXqbgZyVV+7uG323UU49RM+isczuYrufEyyV+Hq/gbt97iaZvQbmpfsarJF6N13CZb+weWIrcxW4HTMTrqEbF6yk9FLnd7nSOBHvwRolfwN20qEP1+nh/84Q2GMujVLXizRJvMarWVdUNZ9eucEA+3soob+M9tvQY8Q68U8G9EvchNfulw5eU8Qq262lOJX8JUBYiLjMoSQfX6xVFC5ekd0u8B+9lgXGmQrgk073/URchaQsKflbwPhJWXMery2k1OYMWtOEDCKK0wI778UGuhA4gnBKvn5ouNdjMeyp+ShNc25yED3MJ8giCf1iWDGKrku2sLj0tw/RbdjyIjyr4VYmP4eMIMzPCTZZDY0EvlwWTEiw+rmIfA4v1vRZ8UuJhPEJK84Yat5GPVGTIoZ5bjP1mPCqxj5PfeG+oXvWrnZpn+Y7GcJcWpHA3MLw5xhU2jT0cRZ9irezOwWfwWQWfk/g8vjD89kkClMLGHiP4W43dUAo5IyjQYutJAf34dabmRb38HIFkRoWOje1kfJmd/RtJm6RDB4104WA/viLhWvyWfhwxlGUPZZMcE1+T+DpvYiveUG13T3gHg3xT4rc5udnCAWP+GHwLv6vg9yR+n/fqJyT4YGG0jOzUwmu0HWzK70hYiD9AWJZhgTCkcBnxjyT+mLHaCP46I9u24U8lvsskWtVQi7Y9zMb5M4k/x18YnHAK1ve4R6LINLtabJq/kvhrtsus5toWG/5W307vUClNOWAS/p5V+IfB3dETqzAjpXKX+iduFR7nfP0XiX/FvyFII19HNzDXjLZBr4kDE0vX/+B0/c/hO5PUxbzl8W+J/+G0Otbf2z2YLuz4Pn6g4P9I/BA/im7g63zWq+EufYOMypBsznNuhnKcN04WMPOXO8ApBAlWZCUlVD5v7RwMpom5uE1kcyK/wi4UYVNEDpW3wo6QGze1S9+Un1jUnACAR1nqQkoxlo/TrFu0Hc1amMQvcqXIE+NJ/MYRyicW/4o4MFHxiwlioiLypTgpk+4wFQLxGI5uHOsOEsoBm5gkhVNMpqTfuHJTc0tTbXV9M4IzjuwgiXJ7xVo1zGfYRMWpYooipkoxTRQkHBIkzCPr71bDRFtwcHPzxBHHWF5vLCI008UMRRRKMZOjTgqa+ihwE03IJmYjbCh3lRUZRym+QOdOatqiZrZzTUv18rraspVrylY3uhvKms9d3lzT5F7b4m5sKCtqqj3bTbxX89POptrmtY0NzbXFZed7Ssp0iRUz18VSuESJfgjR3aPvQ5cNvfOYRnKKKNNPGKI7IWu8fJRkqdGPIHPrKNI29Ha3acEWYwfaHivRQ4qYGw2mOqrYG+prmr2dftU41p6ZfKS7JJW8pVVJhyC89V+8jpyyOay2b6EwbaKfVZQBLF44uyiptBlyZk9mMxMrtzRzMqy4mNX6ok8PGrGA0/7fKth0lKYLJUtGVFcQG6OUcMpnFPHL1gW8Hh20Is5EmDz4oqnXH/Z2a3EGu+OTayS5j0tiaWjDH+dTu9s8aiGfiBXOWTDMoRg/J6+Zj3Bu+sOnT8QAe0euiUjvlQrnnIHQ8cm2NzPSYjrU8/S25pPvrGZowToJE0wSYkeYhXPmph2dk5RUR6cB06mHwHy6vkf06fZ1iSQXmt0S4c9LwB8qXIzQ9ekrfijuo6o3qsbCRSkjC6ldG1YWsSOpYncKgAUpI/OTkkbqCW6ceJLWklssKcr405zU8o2ynwkwdp5cOG+I82d3uslz0w2SUY43B6NfWBWSEdmWkJiMzzrtxibzSr1uGGNUZeWMkgxgeSAQDoWDak+9Fu4KeEK5VnGRXaiiTRHtUniElrDZ5/VvDWzRKup0dLRC7VDbwwFurMZ0xz+9Gs+SuchAsEr1e3xaqLAuENjSm9Z7hliY7NWZvzRQnnhtcerbGtXna/aGtao8uDhXEV3UvgmvFBvhxTz6Eb4hPplykwT9PDcgRatYn8c/y2g9fy0hwlJsoCer2MpP26RYR6/hudxsYckTlyIsHZ15RVsOAvwZBnyZFC3i3Dz++dwQZK6juZ/nuVdI0SSa88RVvD8zhCfQ3Gt47rVSnCOy8kQWDdxgFzeKLyhiN/dANyEUpgjQUKhxbL4yahl3/t9bhjn9vBN/PZKsZZu4hb+H0z3dg8TgrczxbVI0irV5Yi1p8E4e2CtFg1iWJ76Y1PUN/dkYS+9LvPRuKepEfZ64F6F1hGedmUdVovM+Rna/FKuEO098WY9Zo89RuTniwBhYjJfniYdP8O2pm/B+hfEelOJs3cK/yk+PSVErVuaJJxBKTvzVQkJKpuVP8vLDUtSIFXkigrD+U5BYugKE6O5jVP1SVIvleeIYwspRyCtNVUVO/bQd7xDPSPEs7zzYw4Gw6qsJUFWaJ57nve2R7WzrMv4a0/p1Kc4Sy2ziJapoveGCLjVUgAWD3xuVFpAnFehsFrSrfn8gXGB8UkXjO8oL1gfJ3OOmVxZgaUEgWGCYfoFa4Ne2FeidZ8E2b7iLQDO49kDPjoJwl1bAiSfoCZXbxDco8SDNTEBOqnuFafyWFKvFGpt4japYLNCnmTtSNvEGOZo5hjbxbcqzpYn0IEi3nwqXGp8aCvHOsWJ+9amI76X73NT85pDmxe4sxo6rTDy3tccfP1qj27LZepxTxE+ojc0oOCni3YSzrXRTCb4xGU4HGwhAUQrZMJn3OwDAwf+7Qr/mQp5+nQAT9eupMIWuU+k3G5y0qpzuziEIVrrOdB0FdJUcAcVVegTGupzZR2C86xjkt5aUnubMPgonH4HJT9BEFBX0d7K+qAQsUAo5UAbjoJyQVEAhkYT8UTZk6eDPJ1SCrmccg6mtrsOgHIOC1qMw3RKBGf0wW0AEyiIw7zlYfBSq6kpcA7AUoB+WC1hf8ngM20kEhWDAJJgPp8ACmAkLYS4sEqfTqIXmzBHz6E6IMwj3q2K+gVssBQXsBCLkisCq+mNQR4gbGo5BI13PqbREb7JL+qEJodLqtPYDVWZ7YQvfnY/wHGyqVIjosU4lAqqjIwJdEdiywFbqVPrBL2hmRb5tL0wpcxJbwdZDEHZc4lSOws5++GwWrD8A05zZPPVKwQ+OfNs+AmWJjRy/mWCPLxuA6wCI8S8ACeOW9S4nyebOY3AXEXd3pTV6ozizB+AegD64tx8eIHJtTptJbiXf6eReVZnjtLqcORH4cj88LMDJ1CvOnH54lCX9hC7pXfqrA8dfcDmtEYi4mLl+QwSDMBfEYG4imDqIp4lmXRg5LIznI/DCXpDMAQ+8dOD4S3Q/maYS0Fee0NXBqvOTwgDOJAUuhbFwFqlyGUyDahpZDmuhBs6DFXAJ1MLVsBJugLPhdnAT+tXwKNTBk1APT0EDvAiN8Eea/T6cgxOJ0JOhGadACy4jWlfDevTABuyEVgzCRrGAsNWC/TjMBkUBmwI1+s8uBa7Sf9YDfARNCmxC+T6M+wDEx7BEf00/6z+AZR+Cg24W04sU61pIlrwPvmhYF55JbkbWBa+ZhlVfouulocyU4P1lMQFadLGRWtXKbGe243W66YM3B+D7rPEfkuFlsziNsZ8aY2RQ7xLUn5FKsh0/1w3vl07bAPyGveMPpFnrAPxFn+r4awT+TlgG4F8AlTmlTothi+87c47Bh61kb1a2yY+dtgjioG0e38iqKx1ACxsfZhvGN6i31cD/5eMCig4XwgzYRO59EbmcSlprg3XQTiMe6AANeuhvL3TBTvCSBW+Gh2ELPEbXI+AjW+2GVyGo62QciI8gNyrmh1KEu4iEewAeMsPGffTELr/RdNJk4U6JEy5x3IfWqE+9ZzpMA1t+aT/ayfBxnGH4ZQM4geSHJwkoezzG6XTiEYgHG2wlDrdBJWwnm9xBtngJNMOlsAF2JnBwlc7B9BQOFoOdv1Q042ohv6OrPIaTWw/hqa6jOH0woFn1d7uIyz44aPLcQCuy6OqKGZSL1DPTJNjUVpGureJBbRnw+GtdgCuJh6sgn+RTDPtS6KukzHgP3kt3jK2TcLGEF5qG1lBaVjKALhNb1PosrrJ+LGMRznFaBnCh+dppGWRlKkVZgLsJ9T2E+l563k/x+T7KBfdTxH7ARF5FwjmMR0zhzOOkRdc8VwQXHcKlD4JiOQCWrIMxpRgCekgXPGWQccsowfLZqwlgqQlgsmsCrojgSgqsdOeO4Jq9Q4B6VAdlhayJWTqsn+MvTFiXmXIvJ2IaItjUhxvq6fbCktI+3MQ39KvxfQS7DpJS6CmCFx/U18yAQtxiXrvNa8DEa6TIJylMHCbBHKF3h8kqIiScoyYt6FHEEmBpP2XagNukpTjBBoKJNhDSbSCs28CgHsbpC58mPTxD6N5IUf/SPMGlnan+ckLLeXkcu0lJP/ayjnckQ3uDItybFLbjoBEUKmZN0T1CumcmPWUR3NmP1BAu0GNdKWcICnNd+ZYIXrkgOz8733IfOHX68y30L3sAryX68YYD4OKXD8CMklI9buFNxus9APnZfXh7LGINhqZZVHEAPEuCfY5SyfP0/AIsgZcombxM4f1VClovU4B6XReyjZ12CeKsPDvX+ybdM4k75m+sqySCd5UOIoj3zvtpCXUY5hIXmSH7mMPFDl1SSu5cln7dPSSis2OCLiRELGjOlArFgZI+/FJyHNibIF7qrQyc6CbxMqvvxGTKmSCucjmG+1sn4P1H8cuURCi//LKMCg7rAD5kZglSy1f6kTokKh8UM3Ru5juOnbiY830fHtp7/FeUJSg9XEg5fd/xd/TbPozsBeuB4684CUt/6zFc3KqPO/56FI8dwqeP4teMkEvphcf5jzaAL7FWv0lx+BZndj++ipQwT41plkoDfINryRSVlpMygWqAXLiGirxrSWrXwSK4BVphD2WWW+EuuA2eoNrgMNwBb8Odumqp+DxOOrfpWZ7SyiYFDyrQxgEa9+uJ/kNYpODi92HhdFIltQymWCeSWDlmXcfB7Tt6Fong25UWevohP7VF8CeUqC0vQS6nlkPRkLLAmm/dC+NIVmSY7+0FyxMlUdHEABF3LJ5fxsRTGnvFi8eQllA7ANYJ+Bsq6PB3hrgGBWFE0+tJEDdQsX4jzKGkWg27KdneRGK5WWe8BbI/gnLijHhehh9Sp3QcFlO1w+zrvONbxksEoYti03EywbTvs4z39EMSqhP1I/GPS8lWG2J2XmIGlAlmQPkjUsz6M0eVvyeb+8Vx5m7nPRATaxnh5Pf5FgsF2X/14X8vouvH/RzqLzqYBKSHlp4jssyl0wD1UcU1IOiajNFLk5tEszl5vumSU1wlUd2UxKk+PbedBKJFnGuCOM3El+OKCMuePmFNxthG09eJ9eb0yeZ0oSSz0UhC3DCUEMUYEqIYR0IUjmQEaxKE2JqKypKMag2h2hjLoNUmqqkcW0rY8WHiIXFySUScEhGnDZVFF0YT8qmURG3iPB7WwU3XXwPYJ4hZfaLoSXFysgBnUIo7Xwd3gbiQrn+mhnUTjXWITrFZv9siukWPfnexCNKvMdZrjm0XO8Ql5t1O8Vn9bpe4XFxpjl0trhPXE8abzXV7xO0mrDtMWPvEXeIe826/eMCc96B4yJz3SGzeo+Jx8+6QOGLeHRUD5oqnxHPmihfol3G+qP992aTpm0QTP7+q/31d//um+A5wUc3/W2ePeGvZJPFdun7fasMpOFm8vcyJZ+Fi8Q5dm+n6A7q24kX6+DPYL35I17dgl/iRNUf8WPxUvAfO/wVQSwcIoDOO6ocZAACFQQAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAXAAAAZGV2L2NwZ2VuL1Ryb3VibGUuY2xhc3ONVklzE0cU/toyHlnIsS0cMCRAEwx4ERL7HsAIGwTygmVMAk5IW2pJY42mlZmRjMm+XzmCz6nikoNTlXIoH1LFKVX5TVQqr0fyioiRqrrf9Lz1e0vPP/8u/wXgLH4JoQkBA81hbEMLQ8esqIq4Jex8fGxmVmY8hpZLpm16lxkCvX1TBoIMx5WTj4uyyBRkvChyRRHPqFJJ2XHpOMpx4xPSc0wxY8mhRxlZ9kxlGwgxXN1CLGlXhWVmJ2TZMjNCiw2LjKecdVrCDJe3NC5c18zbJWl7SXvcUXlHuu46He8wnNtCR1pmKo7pzV83XR1Gdp10B8MOHyNTxZNj615EGI74LyqeaZE+m1Q45EN86BFp0zyrzCF04V0DO8PYhe4VfT7mkwVHzWmTDMG89BKi4hK5q7cv1YDnotazJ4z38D5DiNhHKFCRJ4GuDQJpyoadv6gzvS+M/eB15RYBRdY38PqHxPoBDhroCeOQ1t2+6T1DG8mnzVLZkqOiJEM4gl4DfWH0a/aOzaYZtrlElIOIkulpt396gpYgYgyMa+FjYRzHCQrCodyLjBy0LEpS7+sxvH7SINAgTlGxTsd6gjjDAG3gXBjncYFq2ZJ23iv4tZw0cImhMyur8Uw5L+34pKMqBKvmvxzGFVxlaHUrM249hp29yWQDaxHqo2thJHCdElUSRZmg1AvvnukViHI9YXsE2OEGwTRQZmB4g0sTMldxhRUBw7UQLiIZxi3cpjgcWZLZeYa+3oaV0dDPJoxoP08EMcZwlKc94Xi8pBzJZxxVlI4b5crhc1T4kufknHS4U2tFNxbEHYbTPC097vdLTFS8gnLMx36bRrmruFcQ3ooiTo2VKfLBRMqNGUiT6BYNN7he3WqfBHGX4QqfLJgut1TetHlJzHNbeTyruOld4BpuIrjgbqVM/lK3OFzlyJfVmMj+PYYzb2GferU+dtY58DFDD08o6uSM56ul0eAQCnOUXnpecYysPGA4u4WVcUVozk+Zytps5hOGSxTnqte8IKqSwir7ElzkhUml5Mdcy8+cRltHbllqTgf5kOHCFubv2oRSWTmezE6RjY0eCAJJe+Cu+SCoMjyluLKyPEeVoa1XynlHZKWGosRzpuN6MV2XmTCyoMFjUILG/QnR/YbCvB8E9VKMp5QqclHDlCB0V9JGGaxSEs1cHV3herr8TBpqG/JAV0VFujRBjNTY6I2h9CTNkiQNppWem9LvAwB7wtCcUFlyrj1l2nK0UpqRzmRtxrZRD2SKI6Jcf24R2aqZISKUVhUnI4dNfRquD4aYDojG2zWlPBoKojwiqWqzbnsLqiHM4ZGBed1gj6lm1mI37SrBWe/C2myoXWvUvU/Xg1RnrCm9KeysJd0eDVOl3GDuvUlwcr4sG7A/SG2+2DfMiLqKBJVTmsqLRuiXBBuLxQj6rxmaGO3f0tRkMUZ4JG1bOv5NIF0DPzAceqsoDPzEsO//WSkHNWYco7JqotnKsAezKNJu0VMTSmimlT5W6MSmk72005THtv4/wX73BRStLf7hDgR1YdZZR+qsff0vYSxgP22tC+imbfsCOmlrW0CItvZnMJqfoznwm29xTd0ulH06cDBAl0MQn+N2XfUfCNAfmCXxzmekZQk7SEN/amAJu/9GG217l3DgOQx9MBJdwuHIQOToEuKRk5HTtOmjs53sya/ojAZoX8KHyxgknwdeYogURpdxA1iMDrzAzWWkiFz1bQ95BHB04AAO0819HgdxBz14SLe39rcbLe9cNdD1Cp20JgwceYUBWtvoary1GsHTOjhJjcoztERGFzUimhrX1ISmJjU1pamPNHVfU9Oa+lRTny32v8CMpnKLkcKagzFs16iTuX76YhmgD5Yo9tFpL+L0P4YTdPufp/USTmIYp3ynW2GEWv0f4er4qlx4tHfRc4U8/cJfv/LXb/Ad9EXP8D1+xM/Y/R9QSwcIWrf/lrUFAADgCgAAUEsDBBQACAgIAAEAIQAAAAAAAAAAAAAAAAAVAAAAZGV2L2NwZ2VuL1VzZXJzLmNsYXNzvVkHeFPXFf6Pbfxk+YFtGUMghAhiQJ4yhC2W7BgwyGbY2NiGkGfp2RaW3hPSE8FJV0Zp05E2SdMvpG2aznSmkAbZxs3oSNMm6d476d57JSVJz72SbcmWwe3X5uPjvXfvPefcs4f8xAvnHgawjvrtyEGugjwVs5BPKD6qHdfcIc3oc+/pOar7LUL+pqARtLYQcl0V7QpshBIJFLeCIXdbVNebtYgdCnILUAhVwWwVc1BEKArox93+SJ9uuA/E9GiMYI9Eg4Y/GNFCvCjyTVBhCh6BXaLCgVLmol+LNWuG1qcHfGZf0GBw6rKjDPMUzFdxCRYQVvjNsLtXi1l69EQ45D6q+QdipuEOaJbWEzQC7l28ajEDOgvQG9RDAaYxz1WRdmkTY2qWGfU4WBOXqliEyxhW8/v1CEtd7/JN4t+TtrFfj5hRy5NOrjdu+K0gc9BgGrF4WI96CnE5nAqWqFiKKwiOqVezpL1mtFHz9+/Xwxqr2egjOF0XpCpssIxQOsHMXi0Wu9aMBmJ2lGOFMKSLcIPLZ0b73FqEievuAa13QHP7Q0HdsGJuLRAOGm6veHp8M1SjJxtT21Mf2VTTLgxaqaIK1YSCyBiPhDJfFtY9CmoJcyZOvP4Qy1ODOiHPSkLgfy7PNCxfqWI11hDyNL9w02JfJk/M6DrendjcFzctjVldizqBvlGFB5vYkY7JfTa7bzIsk9iSEUQ7tVh/q24Jcbep8KKeYNNPBGOW9IeSDK8VoVKIq9CoYLuKHdhJmJ1xylcP6INMbjImb3ns2IxdQqO7CQvS/azBDIX0pC0r2oUfbStEC/Yo2KtiH/ZnXCJp52uBgDcUugCZLqGTbYLXAyra0cE4x7VQXGedXJLBWBqSuLRTRZe4sSCqh83jOl/iAOGQCNDDhK2uSSJNWmYNyfpgWlBehSMqroFGUFLBR1iaNebS0CraBWt+FQGRe2zBVACLEO9V0QemoXDSatFPWDJRdomToyoGwCrKM+T23DGp09Ir+4KRkXVbLc6RfYLLiIpj4BRRGIlbTb3enhj7OmG9ayqNqTtZLhIp2hKmj7NPuiZ5VFK8a1WcSGne4mzEmheecJ2K6wUS7/pNTt8hXTjqy8XuKwhLJpOaQlm4wXU23MBqO6ppse2SQBluUnEzXs3K6hdRUpYuVlIH7EEKXkOomRr3ZjjM5mFueoN9bmswosfGM4kgfYuK1+H1TLpPeOrmbKRnnCYEvTequBVvEj4fa8tiyRRNO0f/bSpuxx0MGdP9UXH58qyXZ8E9iTuFcd46jSo46d9FqLyIKlq1WKhBfsZsuJv9KsYbtULrtUkI4VdvV/EO3EPIMXsJa/4Tdxo3qh334l0K3q3iPXgvoXo6tlgL8WjQGnTvYhaYMUtqryRkaoEGmbvH97ZO8cgs6X56opKj96u4Dx9g6yRljXOEchQ3GqxCkXQcGUnHx+mVk8GH8GEFHxH+8lEuP5nHwhRNWUP2YwS32D4xwYwWt/rdIdGsuL2RSMNkDgbtuB9nVDwgkrud/XJPRByxmR7kuIhzf2FoYV2YJyGYGZrkOdOHtYIR1mh6LeuNxzROmTkYVfEJ4Yzzw9qAzhz5NasjaPWLnGZpXDftGMaddoTxiIpH8UnOYDI/7+m9+OUpt3QgF6M2fIa7Ob8etYK9Qb5DFxGu4LOERRIhaLrrBy3dG41qg00GJzNG1rVwAT6Hzyt4QsWTeIrziIQ1GNjfr0VjusV3aEZAiwYakmu2oO1A6xFva0NTE2Ghbwp8Cs4jJPqiii/hy4zBmhaXM/Ji1/QoFd31djyGr4oI/Bphlqu7vqLdhm/w58HaNXUb7PgWvq3gOyq+i+8RlklC46YXorsb0uTX/FwaBjlz8+1NUtl+bkM906eCi5HyCAZ+oOKH+BF3fmxmUX30NDjCuhR1li5NyRe9gP3nGS5/WYAOstxpgHY8jZ+o+Cl+xg7FcrXGpVcwVN3esa6eE1QqxiYHxgkGc2fAski/wC8V/ErFr0VuXT4zNHZSvrxFxspv8TsFvxfZ7A9j3bUwbi+7H5cDqz+7yruntUIGMvP3J/xZwV9U/BV/Y61ngggfFxMNKzmQpEJwubLRyRI2NvyDXbP7UPSQcbiq3IZnCRBe+y8V5/G8pBoJaX5d9lfrs8gwo5qi4MUxtoVT7Gk8ISYbTjoO5GGU76MclXJl5xKMNYYj1qCD3X+UGwHKV0khHvRsnElFJzC5QI9lhC4BbFepUADnckdYSLNpjkJFKhWLxqc0I6eXy0TIxZEtuFsfFLAOlUoFoIjTdpF8bFTGveb4nLg9aoa5AtN8lS4RFT0vwirlQksLVbqUFonBYsIz9mTT1EzrfBYFcjamxSpdLpqwXA4phZak/HTCTXfIWAy1ptbjOrbTFVSu0DKVltOKjHkhOWywKL1aUEbMBc07TlC0AFSRMSLtZgFYA63BPkOz4lFOAmsyi+immXjOFg/hxpd0WOzKNnqxQhrktF7kCxp6Szzco0fbtJ4Q7zz5UnI3rc5mptRUZGzhf9OIOZvrmn+ACaWks4+bOKbQlWMxk2l8LjmTR7ksbAhLOiaPR+LK5a4Z4ArAkpAW7glo5WPDZzkP3o0XGbhmlJ2YtpqibejXltdJv5+iHl+WdCFx7a1mPOqXjQUv5K8xtQKWA6veNK2YFdUizbrVbwZiRfm01U7byKtQvUoNdNVYdZP8BI3j5oDu9klWGEPrHa/V4fTVU+lRmUJKXrCTmxJO/eU+0xyIRy4sfQZiG48p/91h8soL41ZMPW3QQqFWHlQ9xbR9mvzdXqTQTpFOm1TaQBuLabeYzacxQzE1E1bMbF5oZzPsEYT3qrSO1hfT/kmoF3AVRm2z0wHifNfBHSwdJJRPES4JnWxqx/utu/7/VsvSRGRpjydbwEZdhHqrX3fu8npbnRnziTNoOMnJQ7DTMJ1jg0Ct0xsIOIOW0zKdAq1VjpO1NjrE5VP4/0auuFcTNpLTrxmGaTl7dKfoRWqdDfyy9DQs/tQsZzDmDJtxHpYC4iiqM61rCNtIHOii+Nc6O7iC6U7NKacAZivj7mmocFw3GVwCG0I8f4uOaJZ0F4UCY23yxYyhEM8biy8MykIngVHHQ3YOiFzcqjjE78z8XQkgh6p47UApfzvEb47yvRpr5NuDTfxW+P8sqmbYGv66hdf5/D5QOQSqHIXSOYSCs7BXluWdRXF1AnMrF8w6h4XACBbngCHKO6uqaxbMGsLys6jgdQ2vxdJ9Fqt4uTa1XH8WG84wYaJafi6FjZ8ruOVayMy6UIYKLMdKrMUqNOJKtGF1SgA3CF7sRK5k734erXL5HRrF5s7KB7Eqga0jaCAMocnH6+K7UVHF74oEfHJ/BM056BBbGxJoTdsSBKoYq7maz+wjaBMHB/lALKuqz6FbiHh1DqpPSz4muF6PudiAS7ERtaxCr/jtEFvQha04ymNsHUPYQOfhVbgLXMmrPJZ5VUqa1SzN9bQmJc1ZliWP3+GqEfQQmqtHwJn8FBbxR5B4+gy3CG5qakZg5qLjvhefEQYRW0OICWiWhlGPJ7lm2QuF6GykQaEaKVgCL5s42sBHrzwzLs5iafsdrPqd7BFNqGdB9mE3DsOHEJqlKNwVn4ei4PLnsOQ8Vii4auEUodbCLtrOpAdRCZ8Joe6tcrwqgRtPoXsUJzvl4rUJvGEYbx7CW5odp6qH8bZhvDOB9+WO4IM5LO39CZx2fHwEZ3PQUvM4FoxieALvHM6BrfzQIzXDePgcPgWcrnJ8Wl6wbhSPdcpF6oIH8HgCXxjCV5odXx/GN1nq7z+Kp1tqEvhxAj9PIldOmHUXxN869qEA+3EZWtkR21CJA+yK7ViHDjbwQTZzJ2upi1fd0FhDR3E1juEIbsY1OMk7t6EH9yAgdVaE3OfRoeCkgpxnUbBpXGFO9ozbcQd/CevflPLlTZW5DyE8jN8M44+Ovzv+mcBzvvvgaBbiV57jIUiKXZUgOoWS1GZeavM0xHkp5uGFlDALZfgO8J7BuyHM5wlqGUz21ohkbjZy2xW8cB5zFITnFttFIUoxtJ5ziLBcaWXNCM3KYUcsrKoeoQJ2rwmnEX8ZA7axyrySXi7IUZwj6mSKyq2cgwQVr3A/RlelI6d/lIiPslKam6B5w7RghC4Tzg1HS9U4VE2Clp6RN9ViJetNvjGc4bhVfFE1544qPnPzaQ0brJY5q5N8se6PKbRqDoeaRzK/iTZLMvm0hfcaaQftkl8+aqF91Mrcd8pnt3wels8jpMkYyKHZPPX05BeQn3Tqw4J/A1BLBwhfnOAMiAwAACocAABQSwECFAAUAAgICAABACEAE833LJgTAAD6MQAAFAAEAAAAAAAAAAAAAAAAAAAAZGV2L2NwZ2VuL0FjbHMuY2xhc3P+ygAAUEsBAhQAFAAICAgAAQAhADgvUqd1AQAAowIAABYAAAAAAAAAAAAAAAAA3hMAAGRldi9jcGdlbi9DaGFuZ2UuY2xhc3NQSwECFAAUAAgICAABACEAm4E1mhECAABpAwAAFgAAAAAAAAAAAAAAAACXFQAAZGV2L2NwZ2VuL0NsaWVudC5jbGFzc1BLAQIUABQACAgIAAEAIQAUfrMx9wAAAIMBAAAiAAAAAAAAAAAAAAAAAOwXAABkZXYvY3BnZW4vQ29ubmVjdG9ycyRWaXNpdG9yLmNsYXNzUEsBAhQAFAAICAgAAQAhABshCKg5FgAA6zIAABoAAAAAAAAAAAAAAAAAMxkAAGRldi9jcGdlbi9Db25uZWN0b3JzLmNsYXNzUEsBAhQAFAAICAgAAQAhAKKhBWxnCAAAQBIAABUAAAAAAAAAAAAAAAAAtC8AAGRldi9jcGdlbi9EaXNrcy5jbGFzc1BLAQIUABQACAgIAAEAIQBybBaR/QAAAFQBAAAdAAAAAAAAAAAAAAAAAF44AABkZXYvY3BnZW4vR3JvdXBzJEJlaGluZC5jbGFzc1BLAQIUABQACAgIAAEAIQBrBw3G3RIAAL4wAAAWAAAAAAAAAAAAAAAAAKY5AABkZXYvY3BnZW4vR3JvdXBzLmNsYXNzUEsBAhQAFAAICAgAAQAhAB6JmEdEAgAAMAMAABcAAAAAAAAAAAAAAAAAx0wAAGRldi9jcGdlbi9IaXN0b3J5LmNsYXNzUEsBAhQAFAAICAgAAQAhALAqg2fXAAAAWgEAABQAAAAAAAAAAAAAAAAAUE8AAGRldi9jcGdlbi9LaW5kLmNsYXNzUEsBAhQAFAAICAgAAQAhAFhI+ZAqAwAADgUAABkAAAAAAAAAAAAAAAAAaVAAAGRldi9jcGdlbi9MYXRlbmNpZXMuY2xhc3NQSwECFAAUAAgICAABACEAN5kE0BoDAADOBQAAFgAAAAAAAAAAAAAAAADaUwAAZGV2L2NwZ2VuL01ldHJpYy5jbGFzc1BLAQIUABQACAgIAAEAIQBknPvIwQAAAAIBAAAcAAAAAAAAAAAAAAAAADhXAABkZXYvY3BnZW4vTW9uaXRvciRUYXNrLmNsYXNzUEsBAhQAFAAICAgAAQAhAIPcWDA1FAAAJyoAABcAAAAAAAAAAAAAAAAAQ1gAAGRldi9jcGdlbi9Nb25pdG9yLmNsYXNzUEsBAhQAFAAICAgAAQAhAPAlxribDwAASSUAABkAAAAAAAAAAAAAAAAAvWwAAGRldi9jcGdlbi9QYXNzd29yZHMuY2xhc3NQSwECFAAUAAgICAABACEAiRSS3nUJAADDFQAAGQAAAAAAAAAAAAAAAACffAAAZGV2L2NwZ2VuL1BsYWNlbWVudC5jbGFzc1BLAQIUABQACAgIAAEAIQAXgKHSqwEAAKICAAAcAAAAAAAAAAAAAAAAAFuGAABkZXYvY3BnZW4vUHJvYmUkQ291bnRzLmNsYXNzUEsBAhQAFAAICAgAAQAhAK09glCZAQAARAIAABoAAAAAAAAAAAAAAAAAUIgAAGRldi9jcGdlbi9Qcm9iZSRTZW50LmNsYXNzUEsBAhQAFAAICAgAAQAhAMaTeoLREQAAmygAABUAAAAAAAAAAAAAAAAAMYoAAGRldi9jcGdlbi9Qcm9iZS5jbGFzc1BLAQIUABQACAgIAAEAIQClBxx48hAAAIosAAAaAAAAAAAAAAAAAAAAAEWcAABkZXYvY3BnZW4vUHJvYmVUb3BpYy5jbGFzc1BLAQIUABQACAgIAAEAIQAXE26yEAEAAIoBAAAfAAAAAAAAAAAAAAAAAH+tAABkZXYvY3BnZW4vUHJvdmlzaW9uJE1ha2VyLmNsYXNzUEsBAhQAFAAICAgAAQAhAMxima7EGgAA+DkAABkAAAAAAAAAAAAAAAAA3K4AAGRldi9jcGdlbi9Qcm92aXNpb24uY2xhc3NQSwECFAAUAAgICAABACEAdglOf8wPAADeJwAAFgAAAAAAAAAAAAAAAADnyQAAZGV2L2NwZ2VuL1F1b3Rhcy5jbGFzc1BLAQIUABQACAgIAAEAIQCrOYW2vgAAAOcAAAAXAAAAAAAAAAAAAAAAAPfZAABkZXYvY3BnZW4vUmVmdXNhbC5jbGFzc1BLAQIUABQACAgIAAEAIQDt6dwNWBUAAHIyAAAYAAAAAAAAAAAAAAAAAPraAABkZXYvY3BnZW4vUmVwbGljYXMuY2xhc3NQSwECFAAUAAgICAABACEAkkFdHnoCAACWBAAAHgAAAAAAAAAAAAAAAACY8AAAZGV2L2NwZ2VuL1JlcG9ydCRPdXRjb21lLmNsYXNzUEsBAhQAFAAICAgAAQAhABhyHiYlAQAA4QEAAB4AAAAAAAAAAAAAAAAAXvMAAGRldi9jcGdlbi9SZXBvcnQkUmVxdWVzdC5jbGFzc1BLAQIUABQACAgIAAEAIQAJzi+tqRIAAAgqAAAWAAAAAAAAAAAAAAAAAM/0AABkZXYvY3BnZW4vUmVwb3J0LmNsYXNzUEsBAhQAFAAICAgAAQAhAFw5inZeDwAA5iMAABcAAAAAAAAAAAAAAAAAvAcBAGRldi9jcGdlbi9TY2hlbWFzLmNsYXNzUEsBAhQAFAAICAgAAQAhAJNJB+PMAwAAKwcAAB0AAAAAAAAAAAAAAAAAXxcBAGRldi9jcGdlbi9TZXJ2ZXIkQW5zd2VyLmNsYXNzUEsBAhQAFAAICAgAAQAhAIWtUFBTDAAAwhoAABYAAAAAAAAAAAAAAAAAdhsBAGRldi9jcGdlbi9TZXJ2ZXIuY2xhc3NQSwECFAAUAAgICAABACEAKZ/7ulkJAADDEgAAFQAAAAAAAAAAAAAAAAANKAEAZGV2L2NwZ2VuL1N0YXRlLmNsYXNzUEsBAhQAFAAICAgAAQAhAEZJncH1EAAAJyUAABoAAAAAAAAAAAAAAAAAqTEBAGRldi9jcGdlbi9TdGF0ZW1lbnRzLmNsYXNzUEsBAhQAFAAICAgAAQAhAKAzjuqHGQAAhUEAABYAAAAAAAAAAAAAAAAA5kIBAGRldi9jcGdlbi9Ub3BpY3MuY2xhc3NQSwECFAAUAAgICAABACEAWrf/lrUFAADgCgAAFwAAAAAAAAAAAAAAAACxXAEAZGV2L2NwZ2VuL1Ryb3VibGUuY2xhc3NQSwECFAAUAAgICAABACEAX5zgDIgMAAAqHAAAFQAAAAAAAAAAAAAAAACrYgEAZGV2L2NwZ2VuL1VzZXJzLmNsYXNzUEsFBgAAAAAkACQA7gkAAHZvAQAAAA==
---
# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-provisioning-state-0
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"state":"58af3d18e27ac1e9","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600},
    "topics":{
    "orders":{"partitions":6,"config":{}},
    "old":{"absent":true}
    },
    "schemas":{
    "orders-value":{"type":"AVRO","schema":"{ \"type\": \"record\", \"name\": \"Order\", \"fields\": [{ \"name\": \"id\", \"type\": \"long\" }] }\n","references":[]}
    },
    "schemaRegistry":{
    "main":{"url":"http://legacy-schema-registry.streaming.svc.cluster.local:8081"}
    },
    "statements":{
    "1":{"server":"main","number":1,"statement":"CREATE STREAM orders (id BIGINT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'AVRO');","properties":{},"checksum":"d694703d90ba0396"},
    "2":{"server":"main","number":2,"statement":"CREATE STREAM recent AS SELECT * FROM orders WHERE id > 100 EMIT CHANGES;","properties":{},"checksum":"20dcd38550cd4e3d"}
    },
    "ksql":{
    "main":{"url":"http://legacy-ksql.streaming.svc.cluster.local:8088"}
    }}
---
# Source: cpgen/provisioning/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-provisioning-config
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
data:
  client.properties: |
    bootstrap.servers=legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9091,legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9091,legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9091
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
    log4j.logger.org.apache.kafka=OFF
  start.sh: |
    #!/usr/bin/env bash
    # Makes topics, users, connectors and schemas as the values want them, and ends. Its arguments are those of the program.
    # SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    # login_properties FILE: prints the properties of a client where users log in. That listener may want a certificate too.
    login_properties() {
      local line
      cat "$1"
      while IFS= read -r line; do
        [[ $line != ssl.keystore.* ]] || printf '%s\n' "$line"
      done </tmp/client.properties
    }

    configure client.properties
    for file in "$config"/login-*.properties; do
      [ ! -e "$file" ] || (umask 077 && login_properties "$file" >"/tmp/${file##*/}")
    done
    export CLASSPATH=/etc/cpgen/program/cpgen.jar
    attach KAFKA
    exec kafka-run-class dev.cpgen.Provision --state /etc/cpgen/state --client /tmp/client.properties "$@"
  functions.sh: |
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # numbers NAME...: ends the script unless these variables hold digits. In $((...)) bash would run commands from them.
    numbers() {
      local name
      for name; do
        [[ ${!name} =~ ^[0-9]+$ ]] && continue
        echo "$name must be a number" >&2
        exit 1
      done
    }

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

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
        [[ $line == *"{id}"* ]] && line=${line//"{id}"/$id}
        while [[ $line =~ \{([0-9]+)\+ordinal\} ]]; do
          line=${line//"${BASH_REMATCH[0]}"/$((BASH_REMATCH[1] + ordinal))}
        done
        printf '%s\n' "$line"
      done <"$1"
    }

    # replace FIRST LENGTH COMMAND...: changes the characters of $text that begin with one of the bytes FIRST and are LENGTH
    # bytes long. COMMAND reads one a line and prints a line for each. It gets digits of base64 instead of UTF-8: each digit
    # and each byte holds up to six bits of a code. Bash would need seconds for a loop over all characters.
    replace() {
      [[ $text == *[$1]* ]] || return 0
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      text=$(
        paste -d '\0' <(tr -cd "$1" <<<"$text" | fold -b -w 1) \
          <(tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement) |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}" |
          paste -d '\0' <(printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-") - | tr -d '\n'
      )
    }

    # code_unit LENGTH: prints \uXXXX for each character of LENGTH bytes. Zeros before its code make it 24 bits long, and
    # zeros behind it 32, which od prints as one number.
    code_unit() {
      paste -d AAAAA== /dev/null{,,} - /dev/null{,,,} | cut -b "$1-" | base64 -d |
        od -An -v -w4 -tx4 --endian=big | cut -b 1,4-7 --output-delimiter '\u' | tr -d ' '
    }

    # surrogates: prints \uXXXX\uXXXX for each character above U+FFFF. The bits of its code are ppppphhhhhhllllllllll. Java
    # wants 110110wwwwhhhhhh 110111llllllllll, where w is p - 1.
    surrogates() {
      local digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      paste -d 'AN\0AAA=' /dev/null{,} <(cut -b 4 <<<"$digits" | tr B-Q g-v) \
        <(cut -b 5,6- --output-delimiter 3 <<<"$digits") /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      local -x LC_ALL=C.UTF-8
      local text beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]] || return
      [[ $1 != [$' \t\f']* ]] || printf '\\'
      text=$(printf %s "$1" | tr '\n\r' '\376\377')
      replace $'\\\\\376\377' 1 paste -d '\\' /dev/null -
      replace $'\300-\337' 2 code_unit 2
      replace $'\340-\357' 3 code_unit 3
      replace $'\360-\364' 4 surrogates
      printf %s "$text" | tr '\376\377' nr
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        printf '%s=' "${file##*/}"
        if ! escaped "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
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

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      local name=$1 pattern file
      shift
      rm -f "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      touch "/tmp/without-$name"
      echo "WARNING: starting without $name: this image has none of $*" >&2
      return 1
    }

    # attach PREFIX: sets heap, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      if [ -n "${CPGEN_EXPORTER_PORT:-}" ] &&
        jar=$(agent exporter $base/cp-base-{new,java,java-micro}/jmx_prometheus_javaagent-*.jar); then
        options+=" -javaagent:$jar=0.0.0.0:$CPGEN_EXPORTER_PORT:/etc/cpgen/exporter/exporter.yaml"
      fi
      if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] &&
        jar=$(agent jolokia $base/cp-base-{new,java,java-micro}/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar); then
        options+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false"
        options+=",policyLocation=file://$config/jolokia-access.xml"
      fi
      export "$name=$options"
    }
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
# Source: cpgen/schema-registry/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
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
# Source: cpgen/rest-proxy/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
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
# Source: cpgen/ksql/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: legacy-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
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
  name: legacy-ksql-headless
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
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
# Source: cpgen/schema-registry/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: legacy-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
      cpgen.dev/platform: legacy
  template:
    metadata:
      labels:
        app.kubernetes.io/name: schema-registry
        app.kubernetes.io/component: registry
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: schema-registry
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: a7eded14ad9a0c3d71b38ee5700e4ebe
    spec:
      serviceAccountName: legacy-schema-registry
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
                  cpgen.dev/platform: legacy
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: schema-registry
            app.kubernetes.io/component: registry
            cpgen.dev/platform: legacy
      containers:
      - name: schema-registry
        image: confluentinc/cp-schema-registry:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms716m -Xmx716m"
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
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-schema-registry-config
      - name: live
        configMap:
          name: legacy-schema-registry-live
      - name: exporter
        configMap:
          name: legacy-schema-registry-exporter
---
# Source: cpgen/rest-proxy/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: legacy-rest-proxy
  namespace: streaming
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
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
      cpgen.dev/platform: legacy
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rest-proxy
        app.kubernetes.io/component: proxy
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: rest-proxy
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: d29e789f2b0cd0dd2860ca9d80ef3c48
    spec:
      serviceAccountName: legacy-rest-proxy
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
                  cpgen.dev/platform: legacy
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: rest-proxy
            app.kubernetes.io/component: proxy
            cpgen.dev/platform: legacy
      containers:
      - name: rest-proxy
        image: confluentinc/cp-kafka-rest:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms716m -Xmx716m"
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
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-rest-proxy-config
      - name: live
        configMap:
          name: legacy-rest-proxy-live
      - name: exporter
        configMap:
          name: legacy-rest-proxy-exporter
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
        cpgen.dev/config-checksum: "49f0446ead725f1ccb9b66d5e9f9e271"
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
        - name: CPGEN_HEAP_OPTS
          value: "-Xms512m -Xmx512m"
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
        cpgen.dev/config-checksum: "67a9f228e947519f5c20eadb363226b6"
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
        - name: CPGEN_HEAP_OPTS
          value: "-Xms2048m -Xmx2048m"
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
---
# Source: cpgen/ksql/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: legacy-ksql
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
  serviceName: legacy-ksql-headless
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
      cpgen.dev/platform: legacy
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: legacy
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: ksql
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "61a69db479682445947e2cec4078116b"
    spec:
      serviceAccountName: legacy-ksql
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
                  cpgen.dev/platform: legacy
                  cpgen.dev/cluster: main
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: ksql
            app.kubernetes.io/component: server
            cpgen.dev/platform: legacy
            cpgen.dev/cluster: main
      containers:
      - name: ksql
        image: confluentinc/cp-ksqldb-server:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms2457m -Xmx2457m"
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
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-ksql-config
      - name: live
        configMap:
          name: legacy-ksql-live
      - name: exporter
        configMap:
          name: legacy-ksql-exporter
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: state
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: legacy
        cpgen.dev/cluster: main
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "20Gi"
---
# Source: cpgen/provisioning/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: legacy-provisioning-55c04285b2
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/run: on-change
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  backoffLimit: 6
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "562d743dd4fee17657ca850fa3f65f90"
    spec:
      serviceAccountName: legacy-provisioning
      automountServiceAccountToken: false
      enableServiceLinks: false
      restartPolicy: Never
      terminationGracePeriodSeconds: 30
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
                  app.kubernetes.io/name: provisioning
                  app.kubernetes.io/component: job
                  cpgen.dev/platform: legacy
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: legacy
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:7.9.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms358m -Xmx358m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        resources:
          requests:
            cpu: "100m"
            memory: "512Mi"
          limits:
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: program
          mountPath: /etc/cpgen/program
          readOnly: true
        - name: state
          mountPath: /etc/cpgen/state
          readOnly: true
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
      volumes:
      - name: program
        configMap:
          name: legacy-provisioning-program
      - name: state
        projected:
          sources:
          - configMap:
              name: legacy-provisioning-state-0
              optional: false
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-provisioning-config
---
# Source: cpgen/provisioning/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: legacy-provisioning
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  schedule: "0 0 * * *"
  suspend: true
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 6
      ttlSecondsAfterFinished: 86400
      template:
        metadata:
          labels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: legacy
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: legacy-provisioning
          automountServiceAccountToken: false
          enableServiceLinks: false
          restartPolicy: Never
          terminationGracePeriodSeconds: 30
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
                      app.kubernetes.io/name: provisioning
                      app.kubernetes.io/component: job
                      cpgen.dev/platform: legacy
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: legacy
          containers:
          - name: provisioning
            image: confluentinc/cp-kafka:7.9.2
            imagePullPolicy: IfNotPresent
            command:
            - bash
            - /etc/cpgen/config/start.sh
            args:
            - "--report"
            env:
            - name: LOG_DIR
              value: /tmp
            - name: CPGEN_HEAP_OPTS
              value: "-Xms358m -Xmx358m"
            - name: KAFKA_OPTS
              value: "-XX:+ExitOnOutOfMemoryError"
            resources:
              requests:
                cpu: "100m"
                memory: "512Mi"
              limits:
                memory: "512Mi"
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
            volumeMounts:
            - name: program
              mountPath: /etc/cpgen/program
              readOnly: true
            - name: state
              mountPath: /etc/cpgen/state
              readOnly: true
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /etc/cpgen/config
              readOnly: true
          volumes:
          - name: program
            configMap:
              name: legacy-provisioning-program
          - name: state
            projected:
              sources:
              - configMap:
                  name: legacy-provisioning-state-0
                  optional: false
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: legacy-provisioning-config
