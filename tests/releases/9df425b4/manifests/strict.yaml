---
# Source: cpgen/kafka/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: standby-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
      cpgen.dev/platform: standby
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: standby
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - kafka
          - kraft
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: standby
    ports:
    - port: 7777
    - port: 9091
  - ports:
    - port: 9092
    - port: 9404
---
# Source: cpgen/schema-registry/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: standby-schema-registry
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
      cpgen.dev/platform: standby
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: standby
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - schema-registry
  - ports:
    - port: 8081
  - ports:
    - port: 9404
---
# Source: cpgen/connect/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: standby-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: standby
      cpgen.dev/cluster: main
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: standby
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - connect
  - ports:
    - port: 8083
  - ports:
    - port: 9404
---
# Source: cpgen/rest-proxy/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: standby-rest-proxy
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rest-proxy
      app.kubernetes.io/component: proxy
      cpgen.dev/platform: standby
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: standby
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - rest-proxy
  - ports:
    - port: 8082
  - ports:
    - port: 9404
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: standby-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      cpgen.dev/platform: standby
---
# Source: cpgen/schema-registry/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: standby-schema-registry
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
      cpgen.dev/platform: standby
---
# Source: cpgen/connect/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: standby-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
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
      cpgen.dev/platform: standby
      cpgen.dev/cluster: main
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: standby-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/schema-registry/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: standby-schema-registry
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/connect/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: standby-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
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
  name: standby-rest-proxy
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: standby-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/mirroring-orders/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: standby-mirroring-orders
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker,controller
    controller.quorum.voters=0@standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090,1@standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090,2@standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=standby-node$/cpgen-node/,DEFAULT
    listeners=REPLICATION://:9091,INTERNAL://:9092,QUORUM://:9090
    listener.security.protocol.map=REPLICATION:SSL,INTERNAL:SASL_SSL,QUORUM:SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    controller.quorum.auto.join.enable=true
    initial.broker.registration.timeout.ms=86400000
    listener.name.replication.ssl.keystore.type=PEM
    listener.name.replication.ssl.truststore.type=PEM
    listener.name.replication.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.replication.ssl.client.auth=required
    listener.name.replication.ssl.principal.mapping.rules=RULE:^CN=standby-node$/cpgen-node/,DEFAULT
    listener.name.internal.ssl.keystore.type=PEM
    listener.name.internal.ssl.truststore.type=PEM
    listener.name.internal.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.internal.ssl.client.auth=none
    listener.name.internal.sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    connections.max.reauth.ms=600000
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:cpgen-node
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.standby-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.standby-kafka-headless.released.svc.cluster.local:9092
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
    # Starts one KRaft controller, which may be a broker too. SIGTERM must end the script while it is still the container's
    # first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/node.sh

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
        # Without a leader, the offset in raft-metrics is 0 after a restart.
        offset=$(value "$host" kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0) || continue
        [ "$offset" -le 0 ] || found+=" $host (up to offset $offset)"
      done < <(cat "$live/quorum" "$live/brokers")
      echo "$found"
    }

    configure_node
    if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] && [ -f "$config/jolokia.sh" ] && ! is_formatted; then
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
    kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config "$properties"
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA
    exec kafka-server-start "$properties"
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  fallback.sh: |
    # Lets a server start with the properties that it was last Ready with. Kubernetes 1.37 replaces every old pod that is not Ready,
    # even if the new template has already stopped another one. last-good.sh is the other half.
    . /etc/cpgen/config/functions.sh

    # configure_or_fall_back PEERS NAME [FILE...]: runs configure, with the last good properties if these have failed. PEERS lists the
    # servers that this one must not be down with.
    configure_or_fall_back() {
      if falls_back "$1" "$config/$2" "${@:3}"; then
        echo "this server has failed to start while another one is down: it starts with the properties that it was last Ready with"
        config=/tmp/fallback configure "$2"
      else
        configure "${@:2}"
      fi
    }

    # falls_back PEERS FILE...: whether the last good properties should replace those in FILEs. If so, they are in /tmp/fallback.
    # /tmp/static.properties has no Secrets, and /tmp/last-good points to its place on the first disk.
    falls_back() {
      local peers=$1 static=/tmp/static.properties good=/tmp/last-good line has_failed=
      shift
      [[ ! -e $static || -e /tmp/was-ready ]] || has_failed=1
      rm -rf /tmp/fallback
      cat "$@" >$static
      while IFS= read -r line; do
        [[ $line == log.dirs=* || $line == dataDir=* ]] || continue
        line=${line#*=}
        ln -sfn "${line%%,*}/cpgen-last-good-v1.properties" $good
      done <$static
      [[ -n $has_failed && -s $good && $(<$good) != "$(<$static)" ]] || return 1
      [ "$(identity <$good)" = "$(identity <$static)" ] && is_later_peer_down "$peers" || return 1
      mkdir /tmp/fallback
      cp $good "/tmp/fallback/${1##*/}"
      [ ! -f "$config/pod.properties" ] || cp "$config/pod.properties" /tmp/fallback
    }

    # identity: prints the properties about roles, disks, members and metadata. A server cannot go back on those.
    identity() {
      local line
      while IFS= read -r line; do
        case $line in
          process.roles=* | log.dir* | metadata.log.dir=* | zookeeper.* | controller.* | inter.broker.protocol.*) echo "$line" ;;
          dataDir=* | dataLogDir=* | server.[0-9]*) echo "$line" ;;
        esac
      done
    }

    # is_later_peer_down FILE: whether a server behind this one in the list is down. So of those that fail, the last stays down.
    is_later_peer_down() {
      local peer is_later=
      while read -r peer; do
        [ -z "$is_later" ] || is_open "${peer%:*}" "${peer##*:}" || return 0
        [[ $peer != "$HOSTNAME".* ]] || is_later=1
      done <"$1"
      return 1
    }
  node.sh: |
    # What the start scripts of brokers and controllers share.
    . /etc/cpgen/config/fallback.sh

    # configure_node: runs configure for this Kafka node, and sets $properties to the result.
    configure_node() {
      local name=server.properties own=$config/broker-${id:-}.properties pod_file=$config/pod-${id:-}.properties
      [ -f "$config/$name" ] || name=controller.properties
      [ -f "$pod_file" ] || pod_file=$config/pod.properties
      [ -f "$own" ] || own=
      # shellcheck disable=SC2034 # for the caller
      properties=/tmp/$name
      if [ "$name" = controller.properties ]; then
        configure_or_fall_back "$live/members" "$name"
      elif [ -n "${CPGEN_READY_PORT:-}" ]; then
        configure_or_fall_back "$live/brokers" "$name" ${own:+"$own"}
      else
        configure "$name" ${own:+"$own"}
      fi
      check_disks
      check_providers
    }

    # check_disks: ends the script if Kafka would format a log directory beside the data of a node, or where data must be.
    check_disks() {
      local line dirs=() dir other
      while IFS= read -r line; do
        [[ $line != log.dirs=* ]] || IFS=, read -ra dirs <<<"${line#*=}"
      done <"$properties"
      for dir in ${dirs[@]+"${dirs[@]}"}; do
        if [ -e "$live/never-format" ]; then
          for line in "cluster.id=${CPGEN_CLUSTER_ID:-}" "node.id=${id:-}"; do
            [[ -f $dir/meta.properties && $'\n'$(<"$dir/meta.properties")$'\n' == *$'\n'"$line"$'\n'* ]] && continue
            echo "ERROR: refusing to start: $dir/meta.properties is missing or lacks $line, and kafka.formatDisks is false" >&2
            exit 1
          done
        fi
        [ ! -f "$dir/meta.properties" ] || continue
        for other in "${dir%/*}"/*/meta.properties; do
          [[ -f $other && $(<"$properties") != *"${other%/*}"* ]] || continue
          echo "ERROR: refusing to format $dir beside the data in ${other%/*}: name that folder in naming.keep, or delete it" >&2
          exit 1
        done
      done
    }

    # check_providers: says so if a provider of tokens is down. Kafka would end with a stack trace. A proxy may still lead there.
    check_providers() {
      local address
      [ -f "$config/oidc-providers" ] || return 0
      while read -r address; do
        is_open "${address%:*}" "${address##*:}" ||
          echo "WARNING: the OIDC provider $address does not answer, and a broker cannot start without its keys" >&2
      done <"$config/oidc-providers"
    }

    # is_formatted: whether the disk for the metadata of this controller has been formatted.
    is_formatted() {
      [ -f "${CPGEN_METADATA_DIR:-/var/lib/kafka/metadata/logs}/meta.properties" ]
    }
  jolokia-access.xml: |
    <?xml version="1.0" encoding="utf-8"?>
    <!-- Only what probes, start scripts and the Jobs of plans read. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands/>
      <allow>
        <mbean>
          <name>kafka.controller:type=KafkaController,name=*</name>
          <attribute mode="read">Value</attribute>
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
        </mbean>
        <mbean>
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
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
  checksum: "48d4ae50452dd68179df38deeb26d8da"
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  admin.properties: |
    security.protocol=SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.endpoint.identification.algorithm=
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.keystore.certificate.chain=${dir:/etc/cpgen/secrets/standby-node-tls/tls.crt:listener.name.replication.ssl.keystore.certificate.chain}
    ssl.keystore.key=${dir:/etc/cpgen/secrets/standby-node-tls/tls.key:listener.name.replication.ssl.keystore.key}
    ssl.truststore.location=/etc/cpgen/secrets/standby-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
  controllers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
  brokers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-large-0.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-large-1.standby-kafka-headless.released.svc.cluster.local:9091
  quorum: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
  members: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
  turn: |
    0 2 0
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this broker runs and no broker that can be reached has under-replicated partitions. If another broker is dead or
    # removed, that never happens: then it is enough that its own replicas have been in sync for 30 seconds. Once it was Ready,
    # only the port counts until the process restarts; otherwise one bad broker would take all the others out of service. The
    # port is all that counts where the image has no Jolokia.
    set -u
    . /etc/cpgen/live/gate.sh
    latch=/tmp/ready.latch
    read -ra process </proc/1/stat
    started=${process[21]} # the latch belongs to this process: /tmp may outlive it

    # pass: ends the probe.
    pass() {
      bash /etc/cpgen/live/last-good.sh && echo "$started" >$latch
      exit
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [[ -e /tmp/without-jolokia || -d /tmp/fallback ]] && pass
    [ "$(cat $latch 2>/dev/null)" = "$started" ] && exit 0
    IFS=. read -r uptime _ </proc/uptime
    if [ -n "${CPGEN_GATE_SECONDS:-}" ]; then
      [ $((uptime - started / 100)) -ge "$CPGEN_GATE_SECONDS" ] && pass
    fi
    state=$(value 127.0.0.1 kafka.server:type=KafkaServer,name=BrokerState)
    [ "$state" = 3 ] || { echo "broker state is ${state:-unknown}, not 3 (running)"; exit 1; }
    # To wait for a broker that is down would block the roll that may bring it back.
    open=$(reasons | while read -r reason; do [[ $reason == *": down" ]] || echo "$reason"; done)
    if [ -n "$open" ]; then
      since=/tmp/in-sync-since.$started
      # The old brokers of a takeover cannot answer, and there may be no partitions at all.
      is_in_sync || { [ -e /etc/cpgen/live/never-format ] && [ "$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=PartitionCount)" = 0 ]; } ||
        { rm -f "$since"; echo "$open"; exit 1; }
      [ -s "$since" ] || echo "$uptime" >"$since"
      [ $((uptime - $(<"$since"))) -ge 30 ] || { echo "$open"; exit 1; }
    fi
    pass
  gate.sh: |
    # What the readiness of a broker and its farewell share: how the brokers are.
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh

    # verdict HOST PORT: prints why the broker there is a reason to wait; nothing where it is not. One that starts answers
    # before it takes connections, and one that shuts down still takes them.
    verdict() {
      local partitions state
      if ! is_open "$1" "$2"; then
        echo "$1: down"
      elif state=$(value "$1" kafka.server:type=KafkaServer,name=BrokerState) && [ "$state" != 3 ]; then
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

    # is_in_sync: whether this broker has replicas, and each of them leads or has all that its leader has committed.
    is_in_sync() {
      local all led piece following=0
      all=$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=PartitionCount) &&
        led=$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=LeaderCount) || return 1
      while read -r piece; do
        [ "$piece" != '"Value":0' ] || following=$((following + 1))
      done < <(answer 127.0.0.1 'kafka.server:type=FetcherLagMetrics,name=ConsumerLag,clientId=ReplicaFetcherThread-*,*' |
        tr '{}' '[\n*]')
      ((all > 0 && led + following >= all))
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
  last-good.sh: |
    #!/usr/bin/env bash
    # The end of a readiness probe: saves the properties that fallback.sh can return to. A full disk does not fail it.
    set -u
    if [ -d /tmp/fallback ]; then
      echo "this server runs with its previous properties, because the new ones failed: see kubectl logs --previous"
      exit 1
    fi
    : >/tmp/was-ready
    good=$(readlink /tmp/last-good) || exit 0
    [[ -s $good && $(<"$good") == "$(</tmp/static.properties)" ]] ||
      { cp /tmp/static.properties "$good.new" && mv "$good.new" "$good" || rm -f "$good" "$good.new"; } 2>/dev/null
    exit 0
  stop.sh: |
    #!/usr/bin/env bash
    # Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
    # stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
    # serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
    #
    # Pools roll side by side, so that their nodes get here at the same moment. They take turns by the clock, and wait for up to
    # CPGEN_POOL_HOLD_SECONDS while the cluster depends on them. /tmp/hold says why a node waits, and /tmp/stop ends the wait.
    set -u
    . /etc/cpgen/live/gate.sh
    . /etc/cpgen/live/stopping.sh

    # is_last: whether all other brokers and all controllers or ZooKeeper servers are gone, as when the namespace is deleted.
    is_last() {
      [[ -s /etc/cpgen/live/controllers || -s /etc/cpgen/live/zookeeper ]] &&
        is_alone /etc/cpgen/live/{controllers,zookeeper,brokers}
    }

    # obstacles: prints why this node should not stop now.
    obstacles() {
      local reason
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting.
      reasons | while read -r reason; do
        if [ "${offline:-0}" = 0 ] || [[ $reason == *": down" ]]; then echo "$reason"; fi
      done
      [ ! -f /etc/cpgen/live/members ] || absent_members is_voting
    }

    # is_needed: whether the cluster depends on this node. One that is out of sync itself may be the fault.
    is_needed() {
      [[ $held == *"not in the quorum"* ]] || { [[ $held == *under-replicated* ]] && is_in_sync; }
    }

    # is_turn: whether only this pool may stop a node now. A turn lasts 15 seconds, of which the last 9 are for the others to see
    # that the node goes.
    is_turn() {
      local now
      printf -v now '%(%s)T' -1
      ((turns <= 1 || now / 15 % turns == turn && now % 15 < 6 && SECONDS - asked < 6))
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || { await_handler; exit; }
    [ -e /tmp/without-jolokia ] && exit 0
    is_planned_stop && exit 0
    [ ! -f /etc/cpgen/live/members ] || . /etc/cpgen/live/majority.sh
    turn=0 turns=1 quiet=0
    [ ! -f /etc/cpgen/live/turn ] || read -r turn turns quiet </etc/cpgen/live/turn
    offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
    limit=$((${CPGEN_POOL_HOLD_SECONDS:-0} + CPGEN_HOLD_SECONDS))
    # Since when nothing has been in the way, and when this node was last needed.
    healthy=0 needed=0
    while [ "$SECONDS" -lt "$limit" ] && [ ! -e /tmp/stop ]; do
      asked=$SECONDS
      held=$(obstacles)
      if [ -n "$held" ]; then
        is_last && exit 0
        healthy=$SECONDS
      fi
      if [ -z "$held" ] || { [ -n "${CPGEN_POOL_HOLD_SECONDS:-}" ] && is_needed; }; then
        needed=$SECONDS
      fi
      if { [ -z "$held" ] && ((SECONDS - healthy >= quiet)); } || ((SECONDS - needed >= CPGEN_HOLD_SECONDS)); then
        is_turn && exit 0
      fi
      echo "${held:-waiting for the turn of this pool}" >/tmp/hold
      sleep 2
    done
  stopping.sh: |
    # What the preStop hooks of brokers, controllers and ZooKeeper servers share.

    # await_handler: returns when process 1 catches SIGTERM (bit 0x4000). Otherwise the kernel drops the signal, and the pod stays for
    # its whole grace period. The launchers between start.sh and the JVM catch none, and start.sh may hand over to them at any moment.
    await_handler() {
      local name mask
      while ((SECONDS < 60)); do
        if [[ $(tr '\0' ' ' </proc/1/cmdline) == *"/config/start.sh "* ]]; then
          kill -TERM 1
        else
          while read -r name mask; do
            [[ $name == SigCgt: ]] && ((0x$mask & 0x4000)) && return
          done </proc/1/status
        fi
        sleep 1
      done
      return 0
    }

    # is_planned_stop: whether a backup stops all nodes at once.
    is_planned_stop() {
      [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
    }
  majority.sh: |
    # Whether a quorum can do without this member. /etc/cpgen/live/members lists all of them.

    # absent_members CHECK: prints the other members that fail CHECK HOST PORT, unless those that pass are a majority, or all
    # that there are.
    absent_members() {
      local peer others=0 absent=()
      while read -r peer; do
        [[ $peer != "$HOSTNAME".* ]] || continue
        others=$((others + 1))
        "$1" "${peer%:*}" "${peer##*:}" || absent+=("${peer%:*}: not in the quorum")
      done </etc/cpgen/live/members
      ((${#absent[@]} == 0 || others - ${#absent[@]} > (others + 1) / 2)) || printf '%s\n' "${absent[@]}"
    }

    # is_voting HOST PORT: whether the controller there knows a leader, and has the metadata that this one has.
    is_voting() {
      local own theirs leader end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
      is_open "$1" "$2" || return 1
      [[ -n ${CPGEN_JOLOKIA_PORT:-} && ! -e /tmp/without-jolokia ]] || return 0
      own=$(value 127.0.0.1 "$end") || own=0
      leader=$(value "$1" kafka.server:type=raft-metrics current-leader) && theirs=$(value "$1" "$end") &&
        ((leader >= 0 && theirs >= own))
    }

    # hold PORT CHECK: waits until the quorum can do without this member. One whose PORT is closed does not wait.
    hold() {
      local limit
      is_open 127.0.0.1 "$1" || { await_handler; return; }
      is_planned_stop && return 0
      read -r limit </etc/cpgen/live/hold-seconds
      while [ "$SECONDS" -lt "$limit" ] && [ -n "$(absent_members "$2")" ] && ! is_alone /etc/cpgen/live/members; do
        sleep 2
      done
    }
---
# Source: cpgen/kafka/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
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
      - kafka.server:type=CertificateMetrics,*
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
# Source: cpgen/kafka/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/kafka-large/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-large-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: pool
    cpgen.dev/platform: standby
    cpgen.dev/pool: large
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=0@standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090,1@standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090,2@standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=standby-node$/cpgen-node/,DEFAULT
    listeners=REPLICATION://:9091,INTERNAL://:9092
    listener.security.protocol.map=REPLICATION:SSL,INTERNAL:SASL_SSL,QUORUM:SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    listener.name.replication.ssl.keystore.type=PEM
    listener.name.replication.ssl.truststore.type=PEM
    listener.name.replication.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.replication.ssl.client.auth=required
    listener.name.replication.ssl.principal.mapping.rules=RULE:^CN=standby-node$/cpgen-node/,DEFAULT
    listener.name.internal.ssl.keystore.type=PEM
    listener.name.internal.ssl.truststore.type=PEM
    listener.name.internal.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.internal.ssl.client.auth=none
    listener.name.internal.sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    connections.max.reauth.ms=600000
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:cpgen-node
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.standby-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.standby-kafka-headless.released.svc.cluster.local:9092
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
    . /etc/cpgen/config/node.sh

    configure_node
    if [ -n "${CPGEN_WAIT_ZOOKEEPER:-}" ]; then
      await "$CPGEN_WAIT_ZOOKEEPER" $live/zookeeper is_serving
      # A migration to KRaft that was taken back leaves its metadata. The next try must not begin with it.
      [[ $(<"$properties") == *zookeeper.metadata.migration.enable=true* ]] ||
        rm -rf /var/lib/kafka/*/logs/__cluster_metadata-0
    fi
    if [ -n "${CPGEN_WAIT_CONTROLLERS:-}" ]; then
      kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config "$properties"
      await "$CPGEN_WAIT_CONTROLLERS" $live/controllers is_open
    fi
    export EXTRA_ARGS='-name kafkaServer'
    attach KAFKA
    exec kafka-server-start "$properties"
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  fallback.sh: |
    # Lets a server start with the properties that it was last Ready with. Kubernetes 1.37 replaces every old pod that is not Ready,
    # even if the new template has already stopped another one. last-good.sh is the other half.
    . /etc/cpgen/config/functions.sh

    # configure_or_fall_back PEERS NAME [FILE...]: runs configure, with the last good properties if these have failed. PEERS lists the
    # servers that this one must not be down with.
    configure_or_fall_back() {
      if falls_back "$1" "$config/$2" "${@:3}"; then
        echo "this server has failed to start while another one is down: it starts with the properties that it was last Ready with"
        config=/tmp/fallback configure "$2"
      else
        configure "${@:2}"
      fi
    }

    # falls_back PEERS FILE...: whether the last good properties should replace those in FILEs. If so, they are in /tmp/fallback.
    # /tmp/static.properties has no Secrets, and /tmp/last-good points to its place on the first disk.
    falls_back() {
      local peers=$1 static=/tmp/static.properties good=/tmp/last-good line has_failed=
      shift
      [[ ! -e $static || -e /tmp/was-ready ]] || has_failed=1
      rm -rf /tmp/fallback
      cat "$@" >$static
      while IFS= read -r line; do
        [[ $line == log.dirs=* || $line == dataDir=* ]] || continue
        line=${line#*=}
        ln -sfn "${line%%,*}/cpgen-last-good-v1.properties" $good
      done <$static
      [[ -n $has_failed && -s $good && $(<$good) != "$(<$static)" ]] || return 1
      [ "$(identity <$good)" = "$(identity <$static)" ] && is_later_peer_down "$peers" || return 1
      mkdir /tmp/fallback
      cp $good "/tmp/fallback/${1##*/}"
      [ ! -f "$config/pod.properties" ] || cp "$config/pod.properties" /tmp/fallback
    }

    # identity: prints the properties about roles, disks, members and metadata. A server cannot go back on those.
    identity() {
      local line
      while IFS= read -r line; do
        case $line in
          process.roles=* | log.dir* | metadata.log.dir=* | zookeeper.* | controller.* | inter.broker.protocol.*) echo "$line" ;;
          dataDir=* | dataLogDir=* | server.[0-9]*) echo "$line" ;;
        esac
      done
    }

    # is_later_peer_down FILE: whether a server behind this one in the list is down. So of those that fail, the last stays down.
    is_later_peer_down() {
      local peer is_later=
      while read -r peer; do
        [ -z "$is_later" ] || is_open "${peer%:*}" "${peer##*:}" || return 0
        [[ $peer != "$HOSTNAME".* ]] || is_later=1
      done <"$1"
      return 1
    }
  node.sh: |
    # What the start scripts of brokers and controllers share.
    . /etc/cpgen/config/fallback.sh

    # configure_node: runs configure for this Kafka node, and sets $properties to the result.
    configure_node() {
      local name=server.properties own=$config/broker-${id:-}.properties pod_file=$config/pod-${id:-}.properties
      [ -f "$config/$name" ] || name=controller.properties
      [ -f "$pod_file" ] || pod_file=$config/pod.properties
      [ -f "$own" ] || own=
      # shellcheck disable=SC2034 # for the caller
      properties=/tmp/$name
      if [ "$name" = controller.properties ]; then
        configure_or_fall_back "$live/members" "$name"
      elif [ -n "${CPGEN_READY_PORT:-}" ]; then
        configure_or_fall_back "$live/brokers" "$name" ${own:+"$own"}
      else
        configure "$name" ${own:+"$own"}
      fi
      check_disks
      check_providers
    }

    # check_disks: ends the script if Kafka would format a log directory beside the data of a node, or where data must be.
    check_disks() {
      local line dirs=() dir other
      while IFS= read -r line; do
        [[ $line != log.dirs=* ]] || IFS=, read -ra dirs <<<"${line#*=}"
      done <"$properties"
      for dir in ${dirs[@]+"${dirs[@]}"}; do
        if [ -e "$live/never-format" ]; then
          for line in "cluster.id=${CPGEN_CLUSTER_ID:-}" "node.id=${id:-}"; do
            [[ -f $dir/meta.properties && $'\n'$(<"$dir/meta.properties")$'\n' == *$'\n'"$line"$'\n'* ]] && continue
            echo "ERROR: refusing to start: $dir/meta.properties is missing or lacks $line, and kafka.formatDisks is false" >&2
            exit 1
          done
        fi
        [ ! -f "$dir/meta.properties" ] || continue
        for other in "${dir%/*}"/*/meta.properties; do
          [[ -f $other && $(<"$properties") != *"${other%/*}"* ]] || continue
          echo "ERROR: refusing to format $dir beside the data in ${other%/*}: name that folder in naming.keep, or delete it" >&2
          exit 1
        done
      done
    }

    # check_providers: says so if a provider of tokens is down. Kafka would end with a stack trace. A proxy may still lead there.
    check_providers() {
      local address
      [ -f "$config/oidc-providers" ] || return 0
      while read -r address; do
        is_open "${address%:*}" "${address##*:}" ||
          echo "WARNING: the OIDC provider $address does not answer, and a broker cannot start without its keys" >&2
      done <"$config/oidc-providers"
    }

    # is_formatted: whether the disk for the metadata of this controller has been formatted.
    is_formatted() {
      [ -f "${CPGEN_METADATA_DIR:-/var/lib/kafka/metadata/logs}/meta.properties" ]
    }
  jolokia-access.xml: |
    <?xml version="1.0" encoding="utf-8"?>
    <!-- Only what probes, start scripts and the Jobs of plans read. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands/>
      <allow>
        <mbean>
          <name>kafka.controller:type=KafkaController,name=*</name>
          <attribute mode="read">Value</attribute>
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
        </mbean>
        <mbean>
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: ba73f95af281e18f95a8b75b4a98afc0
---
# Source: cpgen/kafka-large/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-large-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: pool
    cpgen.dev/platform: standby
    cpgen.dev/pool: large
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  admin.properties: |
    security.protocol=SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.endpoint.identification.algorithm=
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.keystore.certificate.chain=${dir:/etc/cpgen/secrets/standby-node-tls/tls.crt:listener.name.replication.ssl.keystore.certificate.chain}
    ssl.keystore.key=${dir:/etc/cpgen/secrets/standby-node-tls/tls.key:listener.name.replication.ssl.keystore.key}
    ssl.truststore.location=/etc/cpgen/secrets/standby-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
  controllers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9090
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9090
  brokers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-large-0.standby-kafka-headless.released.svc.cluster.local:9091
    standby-kafka-large-1.standby-kafka-headless.released.svc.cluster.local:9091
  turn: |
    1 2 80
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this broker runs and no broker that can be reached has under-replicated partitions. If another broker is dead or
    # removed, that never happens: then it is enough that its own replicas have been in sync for 30 seconds. Once it was Ready,
    # only the port counts until the process restarts; otherwise one bad broker would take all the others out of service. The
    # port is all that counts where the image has no Jolokia.
    set -u
    . /etc/cpgen/live/gate.sh
    latch=/tmp/ready.latch
    read -ra process </proc/1/stat
    started=${process[21]} # the latch belongs to this process: /tmp may outlive it

    # pass: ends the probe.
    pass() {
      bash /etc/cpgen/live/last-good.sh && echo "$started" >$latch
      exit
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [[ -e /tmp/without-jolokia || -d /tmp/fallback ]] && pass
    [ "$(cat $latch 2>/dev/null)" = "$started" ] && exit 0
    IFS=. read -r uptime _ </proc/uptime
    if [ -n "${CPGEN_GATE_SECONDS:-}" ]; then
      [ $((uptime - started / 100)) -ge "$CPGEN_GATE_SECONDS" ] && pass
    fi
    state=$(value 127.0.0.1 kafka.server:type=KafkaServer,name=BrokerState)
    [ "$state" = 3 ] || { echo "broker state is ${state:-unknown}, not 3 (running)"; exit 1; }
    # To wait for a broker that is down would block the roll that may bring it back.
    open=$(reasons | while read -r reason; do [[ $reason == *": down" ]] || echo "$reason"; done)
    if [ -n "$open" ]; then
      since=/tmp/in-sync-since.$started
      # The old brokers of a takeover cannot answer, and there may be no partitions at all.
      is_in_sync || { [ -e /etc/cpgen/live/never-format ] && [ "$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=PartitionCount)" = 0 ]; } ||
        { rm -f "$since"; echo "$open"; exit 1; }
      [ -s "$since" ] || echo "$uptime" >"$since"
      [ $((uptime - $(<"$since"))) -ge 30 ] || { echo "$open"; exit 1; }
    fi
    pass
  gate.sh: |
    # What the readiness of a broker and its farewell share: how the brokers are.
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh

    # verdict HOST PORT: prints why the broker there is a reason to wait; nothing where it is not. One that starts answers
    # before it takes connections, and one that shuts down still takes them.
    verdict() {
      local partitions state
      if ! is_open "$1" "$2"; then
        echo "$1: down"
      elif state=$(value "$1" kafka.server:type=KafkaServer,name=BrokerState) && [ "$state" != 3 ]; then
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

    # is_in_sync: whether this broker has replicas, and each of them leads or has all that its leader has committed.
    is_in_sync() {
      local all led piece following=0
      all=$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=PartitionCount) &&
        led=$(value 127.0.0.1 kafka.server:type=ReplicaManager,name=LeaderCount) || return 1
      while read -r piece; do
        [ "$piece" != '"Value":0' ] || following=$((following + 1))
      done < <(answer 127.0.0.1 'kafka.server:type=FetcherLagMetrics,name=ConsumerLag,clientId=ReplicaFetcherThread-*,*' |
        tr '{}' '[\n*]')
      ((all > 0 && led + following >= all))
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
  last-good.sh: |
    #!/usr/bin/env bash
    # The end of a readiness probe: saves the properties that fallback.sh can return to. A full disk does not fail it.
    set -u
    if [ -d /tmp/fallback ]; then
      echo "this server runs with its previous properties, because the new ones failed: see kubectl logs --previous"
      exit 1
    fi
    : >/tmp/was-ready
    good=$(readlink /tmp/last-good) || exit 0
    [[ -s $good && $(<"$good") == "$(</tmp/static.properties)" ]] ||
      { cp /tmp/static.properties "$good.new" && mv "$good.new" "$good" || rm -f "$good" "$good.new"; } 2>/dev/null
    exit 0
  stop.sh: |
    #!/usr/bin/env bash
    # Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
    # stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
    # serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
    #
    # Pools roll side by side, so that their nodes get here at the same moment. They take turns by the clock, and wait for up to
    # CPGEN_POOL_HOLD_SECONDS while the cluster depends on them. /tmp/hold says why a node waits, and /tmp/stop ends the wait.
    set -u
    . /etc/cpgen/live/gate.sh
    . /etc/cpgen/live/stopping.sh

    # is_last: whether all other brokers and all controllers or ZooKeeper servers are gone, as when the namespace is deleted.
    is_last() {
      [[ -s /etc/cpgen/live/controllers || -s /etc/cpgen/live/zookeeper ]] &&
        is_alone /etc/cpgen/live/{controllers,zookeeper,brokers}
    }

    # obstacles: prints why this node should not stop now.
    obstacles() {
      local reason
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting.
      reasons | while read -r reason; do
        if [ "${offline:-0}" = 0 ] || [[ $reason == *": down" ]]; then echo "$reason"; fi
      done
      [ ! -f /etc/cpgen/live/members ] || absent_members is_voting
    }

    # is_needed: whether the cluster depends on this node. One that is out of sync itself may be the fault.
    is_needed() {
      [[ $held == *"not in the quorum"* ]] || { [[ $held == *under-replicated* ]] && is_in_sync; }
    }

    # is_turn: whether only this pool may stop a node now. A turn lasts 15 seconds, of which the last 9 are for the others to see
    # that the node goes.
    is_turn() {
      local now
      printf -v now '%(%s)T' -1
      ((turns <= 1 || now / 15 % turns == turn && now % 15 < 6 && SECONDS - asked < 6))
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || { await_handler; exit; }
    [ -e /tmp/without-jolokia ] && exit 0
    is_planned_stop && exit 0
    [ ! -f /etc/cpgen/live/members ] || . /etc/cpgen/live/majority.sh
    turn=0 turns=1 quiet=0
    [ ! -f /etc/cpgen/live/turn ] || read -r turn turns quiet </etc/cpgen/live/turn
    offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
    limit=$((${CPGEN_POOL_HOLD_SECONDS:-0} + CPGEN_HOLD_SECONDS))
    # Since when nothing has been in the way, and when this node was last needed.
    healthy=0 needed=0
    while [ "$SECONDS" -lt "$limit" ] && [ ! -e /tmp/stop ]; do
      asked=$SECONDS
      held=$(obstacles)
      if [ -n "$held" ]; then
        is_last && exit 0
        healthy=$SECONDS
      fi
      if [ -z "$held" ] || { [ -n "${CPGEN_POOL_HOLD_SECONDS:-}" ] && is_needed; }; then
        needed=$SECONDS
      fi
      if { [ -z "$held" ] && ((SECONDS - healthy >= quiet)); } || ((SECONDS - needed >= CPGEN_HOLD_SECONDS)); then
        is_turn && exit 0
      fi
      echo "${held:-waiting for the turn of this pool}" >/tmp/hold
      sleep 2
    done
  stopping.sh: |
    # What the preStop hooks of brokers, controllers and ZooKeeper servers share.

    # await_handler: returns when process 1 catches SIGTERM (bit 0x4000). Otherwise the kernel drops the signal, and the pod stays for
    # its whole grace period. The launchers between start.sh and the JVM catch none, and start.sh may hand over to them at any moment.
    await_handler() {
      local name mask
      while ((SECONDS < 60)); do
        if [[ $(tr '\0' ' ' </proc/1/cmdline) == *"/config/start.sh "* ]]; then
          kill -TERM 1
        else
          while read -r name mask; do
            [[ $name == SigCgt: ]] && ((0x$mask & 0x4000)) && return
          done </proc/1/status
        fi
        sleep 1
      done
      return 0
    }

    # is_planned_stop: whether a backup stops all nodes at once.
    is_planned_stop() {
      [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
    }
---
# Source: cpgen/kafka-large/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-large-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: pool
    cpgen.dev/platform: standby
    cpgen.dev/pool: large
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
      - kafka.server:type=CertificateMetrics,*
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
# Source: cpgen/kafka-large/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-kafka-large-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: pool
    cpgen.dev/platform: standby
    cpgen.dev/pool: large
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/schema-registry/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-schema-registry-config
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  schema-registry.properties: |
    listeners=https://0.0.0.0:8081
    kafkastore.bootstrap.servers=SASL_SSL://standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,SASL_SSL://standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,SASL_SSL://standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    kafkastore.topic.replication.factor=3
    kafkastore.security.protocol=SASL_SSL
    kafkastore.ssl.truststore.type=PEM
    kafkastore.sasl.mechanism=SCRAM-SHA-512
    schema.registry.group.id=standby-schema-registry
    sni.host.check.enabled=false
    ssl.keystore.reload=true
    authentication.method=BASIC
    authentication.realm=KafkaConnect
    authentication.roles=**
    inter.instance.protocol=https
    leader.eligibility=false
  pod.properties: |
    host.name={podIP}
  jaas.conf: |
    KafkaConnect {
      org.eclipse.jetty.security.jaas.spi.PropertyFileLoginModule required file="/etc/cpgen/users/standby-schema-registry-users/users/users";
    };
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  checksum: "44d513148616b991a69443494f0d187d"
---
# Source: cpgen/schema-registry/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-schema-registry-live
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-1.standby-kafka-headless.released.svc.cluster.local:9092
  degraded: |
    7777 _schemas
  degraded.sh: |
    #!/usr/bin/env bash
    # Succeeds if a client of Kafka may start while one broker is down. Its argument is the seconds that the client has waited.
    # A new platform waits for all brokers, because internal topics get their replicas only once.
    set -u
    . /etc/cpgen/live/jolokia.sh

    # The topic is one that its server would create with too few replicas, and that must exist therefore.
    # shellcheck disable=SC2034 # jolokia.sh reads the port
    read -r CPGEN_JOLOKIA_PORT topic </etc/cpgen/live/degraded
    is_known=
    while read -r peer; do
      value "${peer%:*}" kafka.server:type=KafkaServer,name=BrokerState >/dev/null || continue
      is_known=1
      logs=$(answer "${peer%:*}" "kafka.log:type=Log,name=Size,topic=${topic:-__consumer_offsets},partition=*")
      [[ $logs =~ \"Value\":[0-9] ]] && exit 0
    done </etc/cpgen/live/brokers
    [[ -z $topic || -z $is_known ]] && [ "$1" -ge 60 ]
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
---
# Source: cpgen/schema-registry/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-schema-registry-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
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
# Source: cpgen/schema-registry/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-schema-registry-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/connect/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-config
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  connect-distributed.properties: |
    rest.advertised.listener=http
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    group.id=standby-connect
    listeners=https://0.0.0.0:8083,http://0.0.0.0:8084
    rest.advertised.port=8084
    plugin.path=/usr/share/java,/usr/share/confluent-hub-components,/usr/share/filestream-connectors
    rest.extension.classes=org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    sasl.mechanism=SCRAM-SHA-512
    producer.security.protocol=SASL_SSL
    producer.ssl.truststore.type=PEM
    producer.sasl.mechanism=SCRAM-SHA-512
    consumer.security.protocol=SASL_SSL
    consumer.ssl.truststore.type=PEM
    consumer.sasl.mechanism=SCRAM-SHA-512
    admin.security.protocol=SASL_SSL
    admin.ssl.truststore.type=PEM
    admin.sasl.mechanism=SCRAM-SHA-512
    config.storage.topic=standby-connect-configs
    config.storage.replication.factor=3
    offset.storage.topic=standby-connect-offsets
    offset.storage.replication.factor=3
    status.storage.topic=standby-connect-status
    status.storage.replication.factor=3
    key.converter=io.confluent.connect.avro.AvroConverter
    key.converter.schema.registry.url=https://standby-schema-registry.released.svc.cluster.local:8081
    key.converter.basic.auth.credentials.source=USER_INFO
    value.converter=io.confluent.connect.avro.AvroConverter
    value.converter.schema.registry.url=https://standby-schema-registry.released.svc.cluster.local:8081
    value.converter.basic.auth.credentials.source=USER_INFO
    offset.flush.interval.ms=10000
    scheduled.rebalance.max.delay.ms=20000
    config.providers=cpgen
    config.providers.cpgen.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    config.providers.cpgen.param.allowed.paths=/etc/cpgen/connector-secrets
  pod.properties: |
    rest.advertised.host.name={podIP}
  jaas.conf: |
    KafkaConnect {
      org.apache.kafka.connect.rest.basic.auth.extension.PropertyFileLoginModule required file="/etc/cpgen/users/standby-connect-users/users/users";
    };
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
    # The volume of Confluent's images for JDBC drivers and the like.
    export CLASSPATH="${CLASSPATH:-/etc/kafka-connect/jars/*}"
    attach KAFKA
    exec connect-distributed /tmp/connect-distributed.properties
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  checksum: "33d34857b82241b6fbb552e9a342c88c"
---
# Source: cpgen/connect/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-live
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-1.standby-kafka-headless.released.svc.cluster.local:9092
  degraded: "7777 \n"
  degraded.sh: |
    #!/usr/bin/env bash
    # Succeeds if a client of Kafka may start while one broker is down. Its argument is the seconds that the client has waited.
    # A new platform waits for all brokers, because internal topics get their replicas only once.
    set -u
    . /etc/cpgen/live/jolokia.sh

    # The topic is one that its server would create with too few replicas, and that must exist therefore.
    # shellcheck disable=SC2034 # jolokia.sh reads the port
    read -r CPGEN_JOLOKIA_PORT topic </etc/cpgen/live/degraded
    is_known=
    while read -r peer; do
      value "${peer%:*}" kafka.server:type=KafkaServer,name=BrokerState >/dev/null || continue
      is_known=1
      logs=$(answer "${peer%:*}" "kafka.log:type=Log,name=Size,topic=${topic:-__consumer_offsets},partition=*")
      [[ $logs =~ \"Value\":[0-9] ]] && exit 0
    done </etc/cpgen/live/brokers
    [[ -z $topic || -z $is_known ]] && [ "$1" -ge 60 ]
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
---
# Source: cpgen/connect/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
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
# Source: cpgen/connect/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/rest-proxy/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rest-proxy-config
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  kafka-rest.properties: |
    sni.host.check.enabled=false
    ssl.keystore.reload=true
    authentication.method=BASIC
    authentication.realm=KafkaConnect
    authentication.roles=**
    listeners=https://0.0.0.0:8082
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    client.security.protocol=SASL_SSL
    client.ssl.truststore.type=PEM
    client.sasl.mechanism=SCRAM-SHA-512
    schema.registry.url=https://standby-schema-registry.released.svc.cluster.local:8081
    schema.registry.basic.auth.credentials.source=USER_INFO
  pod.properties: |
    id={pod}
    host.name={podIP}
  jaas.conf: |
    KafkaConnect {
      org.eclipse.jetty.security.jaas.spi.PropertyFileLoginModule required file="/etc/cpgen/users/standby-rest-proxy-users/users/users";
    };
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  checksum: e1f4995e5801a5cd0715e1ba789e31f1
---
# Source: cpgen/rest-proxy/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rest-proxy-live
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-0.standby-kafka-headless.released.svc.cluster.local:9092
    standby-kafka-large-1.standby-kafka-headless.released.svc.cluster.local:9092
  degraded: "7777 \n"
  degraded.sh: |
    #!/usr/bin/env bash
    # Succeeds if a client of Kafka may start while one broker is down. Its argument is the seconds that the client has waited.
    # A new platform waits for all brokers, because internal topics get their replicas only once.
    set -u
    . /etc/cpgen/live/jolokia.sh

    # The topic is one that its server would create with too few replicas, and that must exist therefore.
    # shellcheck disable=SC2034 # jolokia.sh reads the port
    read -r CPGEN_JOLOKIA_PORT topic </etc/cpgen/live/degraded
    is_known=
    while read -r peer; do
      value "${peer%:*}" kafka.server:type=KafkaServer,name=BrokerState >/dev/null || continue
      is_known=1
      logs=$(answer "${peer%:*}" "kafka.log:type=Log,name=Size,topic=${topic:-__consumer_offsets},partition=*")
      [[ $logs =~ \"Value\":[0-9] ]] && exit 0
    done </etc/cpgen/live/brokers
    [[ -z $topic || -z $is_known ]] && [ "$1" -ge 60 ]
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
---
# Source: cpgen/rest-proxy/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rest-proxy-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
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
# Source: cpgen/rest-proxy/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rest-proxy-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/provisioning/configmap-program.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-program
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAaAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABEAAABkZXYvY3BnZW4vbWlycm9yL1BLAwQUAAAICAAAAEEAyFfaBYAGAAACDAAAGQAAAGRldi9jcGdlbi9Qcm92aXNpb24uY2xhc3OVVulTFFcQ/z32mGUcQFdRUNExXrvAsomJmIAxIoKiyxGWQIg5HHYf7MjuzDozi5poTnMf5o7kvslVlQpVwTVWUvnkh3zJH5KqVD6mUimTfsMuh2wsQwFvXr/ufn38ul//cuWHnwDswjcyyuCR4FXgg59h+TFtQoumNWMs2jtyjCccBv9u3dCdPQyeUHhQQoBhhcuUc/R09KBmp7q1rAwJnnIsgyKhQkElqhjWJ/lENJEd40Y0a5kTuq2bRtTKGdFuM8kZfG19fbFhhg2xa/G1BrCCQYpEbEdzeAArGQKRSCKtc8MJoNo9OqE5idQyrEGNhFoFa7GOoWLexDgnJ8rMUYYDodjV7rVeDyUcW6StVdxVp2ADNpI1CdNwNN2wGapLqA/fI2HTorDGHUs3xpZhM7ZI2CrM3cYQdM8N3YyO6mke7dOcFEPrQn2zYq1HlpIK1i0SJhNDCEuoV9CAxkXhoGxRKrM5Csqt1xWP8FJSAE1uHiyeNS1HhoobFdwkwuHnx3Na2hZQuFnBLQIH/v6Ovt7+ARnN2CXhVgW3CaCtnM96XzHrBIqcrY1xYXyrgt24nSwdE+nbViq0S0ky7sBeCW0K9ok7SiIwnso5SfMEXSZR1hwtnZawn2FdKd4hgSxuyejEAQkHFXThEMOaedaEmckQX7uLRwavxbUkQ2OoVEoWoohcznLL0blNNrcjJqqvm6GtpGBpuZJXDAptvQr6hPseKiIJ/YsMnvftkDki404MiKvvYjj8f66+ZsWGBwMYYqhs7zvQ0fNAf8dgV7yrt0fGMKgWjii4F/ctLohTtsMzhBPKNDcmrkr2YpAvJAnrHxCuHr2q9IoidN0IQ82SbPXzUYIZpZ1Stc20xqJaVqM0R8e10XGtyHRYbDpOJnjWIe8kUPtY6V5B8enqnTsoJ7dSCnQco3iboqiqY0W2PjLDIWO4liFj08hIMBSYyJYyasAycyNp6ot+LTmhJ+gjvNCngZRlntCIoVQkgtTKLQW2COyajDbO200joTlDupOiL8K44dgycpiQcELBSZxa4MsCI6kismKXNv4joNT9H6KGPX/QZTjcsnJZhyfnIhLAGQY17pjZLE82qQMprhr8pKMSPlTRK3Ujx+0mYc4jCh4VOPWNpnN2SsbjeELCWQVP4qniG+Pe0p8jqQxFRCaEzG2qQwsjUSC3Ci3PKHgWz1E1prS0KMpQV3hQ5OkFBS+6eSKbAzjHMHSX6DYtKiWjyU1G01wrUgsvjtrZG9vf0a8W3xy1syvWoR4ptj71tFp4f9T+jrb9wxFxfJ/A+isKXnWN4Cd1YUS7++hVxXSD9+QyI9wa0Nx0ezP0eDCsDpXq7IPUueOOlhinpu3yS5gs5s5lnIs6BWfum54iOW7mrATv1MUVlXNeNQlJKr59punYjqVlu7mTMpN2lR8fyPgQH0n4WODoE4Yt85foxoQ5zgtGzUKrU0s4pkU4Or8QJwXGWaUHNSOZ5vaWmGmO57KtS737L8GBU1legv3ItV+Agop26udx3RFzw2cM5Z1tlI/9LSpjULoMg1vtac22uS3hC4at12W5hK8WYb4UK1XtLDM9gs00UIkfD600UoHhNdrV0cpo9dVfAPuOPhhep/9+l7gS5XgDb5IAsbI/SSxA66ZLkIYvoDw2Dbnbs6eu/qePcTS4PBgMrspjdX3djotYX4ZJVNV5j4ozyTsFr6fZW+2dRF0Dndef9bC6HZ4foeZxw0Vs92BoCjV0EIzMIDoJeRo7uqfgz2MncU7982FDcPlFtJThZ2zuaQgGi98t3obgqrmNL3IZq2q9l1FV67uMikZS8rmrI4893ma/INZcQvtwpNabR0et7wIOz6BnChsv4c4CsfEC4sHBPO6ewf2T8Hua/VPY3iJNY6xWymP8BxwHZuBMIegSg6dpswLnmv20mcHDeTxW7Z/B09/Bi+/xG36HVlgThZWLlXnwIIVUhPkYTVnAagrrGiiowSrU0uy7FoNYhxTWY5xox2meO4ONeI6mmbewCd/iBkzTlPY9tuJXbCO9jaR5O/5AiHLWSNrDzId6VoEGFkSE1SDKaA4iWWAnKq+gUkJIwjK2dS/7Gypb8RfK/oLvClokbJ79LfubRqZ1+yScH5DwYCXeJlEvIeI8ZDEkFaATKQCqYhrPB1+iUPjyeHkeQpWENOBm8u0W8m0n7d6hfRnexXu0Bojrffr7FJ/TTqavKXyJr1H7L1BLAwQUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzdVNLb9NAEP42cbKt4+ZZ2oZQ+uCVZy1OCIK4VFRCSptKqSohTo69tC7O2vKj5R8hcYJLi0DAjQP/iAtl7ECVQLDlnfXMN7Ofvxl///nxC4AH0FWkkOZQNGSQZSieGKeG7hjySO8PT4QZMmQf29IOnzCk641DjjmGxQQUhbaj7/uuJ/zQFoEKHhfKMawkYWm7+kvbEXrfE7LvhbYrVSwgz1HQUESJoTKN26ElYMhLcfZMelE4CH1hjBh26r1p4L4RHndf9P53SrcxDlFkok435lfRsIhrDIrjGhYRrc9ENg5VLGOFo6rheixKZQaKIWM6biA4bvwBJKodHPvumTF0hIoabmpYwzrDgmFZg8jzfBEEYuLg6YxuLO8mw7IlTnXTOxJSN93RyJX6tmMLSa1Qtl1LMBR6thR70Wgo/IM4kQJEieq2Z0r1W4+/+tUlWoPQMF/tGl5ShaPBUP43n0F9+toUibYBR3tSj/5VhFADN/JNEbeRITemvBUjcR8bNGXxlaKb5gwMt+htlSwjm2legL2nDcNtWrOJM4d53MFdSoihb5NE4OEn8OcXmO8105+hfoC222qfo9z+hnWyS29Q3aN9ebzPPVI6VeUcq52vrXdUoIQlYlKjok10yKaS46jFtOYxhwIhioQpEapAP0cZ9yiiQ7kkB812nYNzGg3GUbskgsqVixyJl/8g7k1KUsi26OkkH731C1BLAwQUAAAICAAAAEEAgvSOR8cAAADuAAAAHgAAAGRldi9jcGdlbi9jb21tb24vUmVmdXNhbC5jbGFzczv1b9c+BgYGcwZeLgYmBmZ2BhYeBlYGNkYGqazEskT9nMS8dP2g0rySzNxU14rk1IKSzPw8RgY2m8y8zBI7RgZRDR+EuuCSosy8dGvNMHYGDkYGiZTUMv3kgvTUPP3k/Nzc/Dz9oNS00uLEHEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIV3B+aVFyqlsmiMMDVa8HsoHBkIEd6EAQYARCoBOBJCeQpwQUBYmzaWlvZ2DcCJbnApJcEFGgSnagCDeQzcTAAwBQSwMEFAAACAgAAABBAKf5teDSBQAAIwsAAB4AAABkZXYvY3BnZW4vY29tbW9uL1Ryb3VibGUuY2xhc3ONVttTE1cY/x2CbIhBIKKgrXqsKAFi4h0VqmJETcutBLFVbHtITsKazZ50dxPE3u+XJx+V58740gf6Qh0eOuNMZzrTv8np9DtLuBqLycw53579rr/vcvaff5f/BNCHX0KoQ8BAfRg70MDQcl9URMISdj4xNnNfZjyGhgHTNr1LDIFo95SBIMNJ5eQToiQyszJRELmCSGRUsajshHQc5biJCek5ppix5NCDjCx5prINhBiubCOWsivCMrMTsmSZGaHFrouMp5wNWsIMl7Y1LlzXzNtFaXspe9xReUe67gYduxjOb6MjLTNlx/Tmr5muDiO7QbqFYbePkakSqbENLyIMXf6LsmdapM8mFQ75kBh6QNo0zxpzCG3YY2BvGO3oWNXnYz4566g5bZIhmJdeUpRdItuj3cM1ePq1nv1hvIE3GULEPkKBijwJtG0SSFM27Hy/zvTBMA6BV5VbBBRZ38TrHxLrWzhioDOMo1p385b3DE0knzaLJUuOiqIMoQtRA91h9Gj2lq2mGXa4RJSCiJHpabdneoKWIOIMjGvhE2GcxCkKwqHci4wctCxKUvTlGF4+qRFoEGeoWKfjnUGcY4A2cD6MC7hItWxJO+/N+rWcMjDA0JGVlUSmlJf2ag1MOqpM6GqxS2FcxhWGRrc841ZD2RtNpWqi24Wrmj3JsCdaiyNCDTcUxnUdaHtRFGSSakR4t01vlijXE7bnGrhZy6UJmSu7woqA4R2t4V2GYzXQqelWP0bCGMUYBe/IoszOM3RHa5ZTTZ/rMBTEBMNxnvaE4/GiciSfcVRBOm6MK4fPUaNInpNz0uHOSuu68SAmGc7ytPS4319xUfZmlWM+9Ns6xl3FvVnhrSri1IiZAh9MDrtxA1Mkuk2DDm5Ut9ZXQbzPcJlPzpout1TetHlRzHNbeTyruOld5Bp1IrjgbrlE/lJ3OVzlyJe1mMj+HYZzr2Gfers6pjY4MM3QyZOKOj/j+WpplDiEwhxlmZ5XHSMrHzL0bWNlXBGa81Omsraa+ZhhgOJc85rPioqksEq+BBd5YVJF+TGv5GdOo60jtyw1p4OcYbi4jflbNqFUUo4ns1NkY7MHWQJJe+Cu+yCoMjyluLKyPEeVoa2XS3lHZKWGoshzpuN6cV2SuTDyoDY0KEHj/kTpeEVN3gniPkOcDytV4GIFU4LQXU0bZbBCSTRzVXSF6+nyo/nRtikPdLWUpUsTxxgeG70xlKb6ZCkaZKutN6XfBwD2iKE+qbI0RZuHTVuOlosz0plcmclN1AOZwogoVZ8bRLZiZogIpVXZycjrpj4NVydIXAdE4/CqUh5ND1EakVS1Wbe5AfMhPMSnBj7T3fw51cx67KZdITirDbgyIlauQWrcxxtBqjKuKL0p7Kwl3U4NU7lUY06+SnByviRrsN8d3vohsGk8VFUkqZzSVF40cr8kZBmPx+OcBfE1Qx2jLHxLg5bFGUGSsm3p+JeHpCH3A8PR1wrEwE8MB/+fldKwwkx3SD/NK8oh9qMIm3ZFT3UooZ5W+r6hk0/o5ADtdDFgR88fYL/7Ag6tDf7hbjTq2qyyjlRZu3uew1jAIdoaF9BB284FtNLWtIAQbc1PYNQ/RX3gN9/iurp2uD4dOBLQFwk8jFVV/0VeUcGhQuKtT0jLEnaThp7h3iXs+xtNtB1YwuGnMPTBSGwJxyK9keNLSEROR87Spo/6WgP8VxyIBVrZoyW8HfOP2KPsEgaXcY38732OG6Q8towUsBjrfYbhZYwTuebnQRi0crTgMI7RxX8BnUjSxX+Pngp0q2n/O9Cw64qBthdopTVpoOsF+mhtott1dC2ix1WwUhqlJ2iIvLeoEdJUWlO3NHVbUx9o6q6m7mnqI00JTWUWe55BaspcjBTWnYxjJ629ZC5GHz3H6ZsnTo6fQJSSnsAp+p8mx89gAGepo875TjfCCDX6P8K57KuqYI72Nnp+QJ5+4a9f+es3+A76W4Hhe/yIn7HvP1BLAwQUAAAICAAAAEEAtUBMcQkIAAAeEAAAHAAAAGRldi9jcGdlbi9taXJyb3IvR3VhcmQuY2xhc3O1V/l7E8cZfke2tPKywUY4xpsDFmxANraVq0kqUQpxISixDcUuZ5J6LI2txatdsbuyMT3S9KD3fYX0Tg/ahrakaXxAmqRn2jS9z1/6j/Rpod+sZFuSZT/0h9rPo5md+a55v2O+efXalRcB3Id/qAihQUGjhjAiDC2n+RRPWNyeSBwaOy0yPkNkt2mb/h6GhnjX0SiiDFqmMCHsvrzpuo67DirWKdA03IT1DDcFAoq+aSUGeYGYJgTJ2BEfqBWc6lq5pKClyoRh3zXtCRUxbFTQquFmtDHEljUcKvimY3OLISzyBX+GoS1eFlu1n4qincEyRhwjzyeF4edMzyhY3B933LzBjYxTmOkxeKFgzdCeMEonM6ZNP2eMej73RdLwfKdQENlRorOzhlu0jdEABinHNsa5aTlTwjV6e8d4ZnK0T8EtDO1ZMZUIqBIlkYkjIuO4WU+Fjtsk5Lcz6PEKiw+7TkG4vim8VNdRSbVFg4Gt5AVSb2Y8hg1VJySMUyo60Klgu4Yd2EkQrFA6xPOCONVxYWfEiJRT45ESzlUeKS9J73Zp6MYuhnUZx/a5aXsPC0L65nouPRmjqOrV0CcN2SSx7nfsDPePEZI0Iyht35P+vEPDnbiLIeSMM8RXj45qN0pA7tHwOhmp4YzleEKe/T4N90t9qjdjZ7zgfHK5IQojit0MrEdFM/ZoeCP2Ep9XsEy/Rmn5tOmuU/UgeAD9Ct4kLd7PsH7ZrgHTI0Hb46fWNl+SpZrIogc1HESaIWraGauYFVkK9lq6KB4mHSVn94mzAZ3kHdQwFPCW17LSM4c1vBlHKDgmxcywzLPq4KClVAwMIxregqMMjb6QBt8fH6gfIlVWjxftjISdQlJkTfKhICSO44SCkxpO4ZGqVA+UR12RpxxIk0e3xteW1HVSwWNk7jLRiCsESVHxKBqkm7mGMVCcqgVO6SDZvRqxMvRXwCxZhYZxTBAqFG6uT2w7K9n6HcsSgT2plYmkw9RwGpMUJuOmK8Ey1lIpvyUoeQ02HOlYX7jcd9zaQpQurxP1GbgKPA0+ilW1LL3EquS4NyTO+kHFPSk5pjWcBeVcox0st8br1s63UVY77kSCF3gmJxKTfHySJzJOPk/QB1lxeBFKFefwDg3vxON0UL9UEKqFLsX+cTyh4d0y/Rt4Niu/36vhfdJ2xfT2y6Kr4P0MG5cPss91+Yx0horz+KAsch+qKXKVLjgqRX5Ew0fxMTqfZ54TwbHTKj6BTyr4lIZP4zOLWReYNsj9HNHkTZuMj6fTkvY8Pqfh83iSrPKKY6W8bJV7K9PrKSo6PYasCF/U8CV8mbSedqSsvZUFoT/H3WFxpigrZqpiPfDSmCXq1coYXaVflbXva0GOrdi/oYKr4OuLaAbLIznXmZYaVTyNb2r4Fi5S5pErhouFgis8T1aR9kptSxzBDdKB72j4Lp4hxCisasr2ohmUjd+rd3E8WOQuiW/sd7LkluYB0xZDxfyYcEekfIYmJ4g9ciRDqjZRVrnV6tV1OtGwT9cmsQWSFfyI/FePn3QOmxM294su6S/W6Nx9I6Dv+R8sqyNwD1kbs3h+LMs7l47feQdD76pltR7iVNmGnaKbEQdMiaQaQN0nCelSeMBxfM93eWFQ+Dkn6zVH8GMVL+IlBS/LAPsJQ+eyTNOeciZFWXTpvj3AM1RKqGI8WenuMmFJ6EFqYyzhdQ44zmSxUMfG1RhHZgqiDvnql2CliH5uWcNUJSkRf8ZwhC83ThSdhrDpYit1ZyUAS82W6RvTTtHKGtMusRoOzdxSH2WMiZxJFLaYNhxbeH2MoPqFil/iFQW/0vBrvMqwbYUVA4H76Dh8fBGodfnKr9f+/7Dd+GZJ5dq8a0Hdgl2Eym9VXMLvNMxhvgXPRPFHhicqet1MBcC+Y5QaEHIF98kzU2IJcG65gmepW/aKmZxBPmN9xoCQFCQsbzhFv9w2L/Ypwc3jjRqkY9SjeynPvSR53fLEaB+jt0TatoXbb3GqZJ6Cv1A/dUPIK/gbw+a1SakFKBFT53aJirP8a6CRXjrUFX2fvm6nkdEY7p4De5YmDD+g30iwuB5NuIxniYFIQ5NopI4L7LHumLKAphBeRvNgzytQ5rHhcmzT0FXoJ3bN4dZko944i83JsB7umce2BcRDuIC23ivoAeaRSEbk/t165HJAcG+ZoIXELG9dRceJObyeFiLdseSiulgqNIs3zGPf8zggNx6qszGghxdwiC7cyBUMAws4FsKxq3iUxL01qehknB6ex+gssrPIBZQLoPdTMqpHF0DvtQvYImdTjOSeSzbpit40i7cv4F0k5uL1f+p09vewRXujJXujZO/5E7oyhw80SIIPUyc0j4/P4rPJaOyCTvMv0PG/Ujp+U4mn6TIhJGcXodExw3pkFt/Qwy+Rc7ZiHztIt12amkw5ZpkmR9bK9gbjQ+wQO0LrocBXLm6j3xg0bEQr/W9CG0nYhDjacS81dPuwEwdoTONWPEJzTmOWePLk/PPYTGZtwXP0xnoB2/AfdDCNnhIbaGxFJ+vDdnYXdrAUjXtpfT+NB0n+D0njKTT9G60Kmq/hHvpVoCtQb7kmu7sOBccVnPkXtrddx90I04aC5wIiSQem4OnrFFyRmg1aDvaieJ4UhDDbosp0LcfqnbQiY3h9965ZfPspKI0X0dhwKaBcDtotgXFhhDR66zSQc+X2FVylsZ2+XyCin+LnNPsNXsPvg+8/4E+0q9Lsz/gr/g79v1BLAwQUAAAICAAAAEEAuX+FhcoDAACIBwAAHAAAAGRldi9jcGdlbi9taXJyb3IvTmFtZXMuY2xhc3ONVG1XG0UUfiZJ2bAsUEMDhdLWWigkNYktvhKktFEsmtDa0FZbFYfNJFmy2Ym7E045xx+i/gG/+EHP6QunH/zqOf4oj3c3CwSSePxyZ+bOM/e595k78/c/r/8E8AG4jgiiGmIGzmCI4ewu3+M5mzu13L2dXWEqhqEVy7HUKkN0MfVoBHEMa9ANjMBgGAvgbWXZuaLlETgiqwyJxVTx5EZ+GGMY13DWwBtIMExWxF7ObNWEk2tarivd3CZvCo8hbjmm3a6ICqXSL8Y5A0k/QFw86+B0ck4ZOI9pBt3ybnsNUVmXLkNysXhcS1m5llPLp574MS4YmMVFBi2MwTDdReWKmniWu8+VEq6T13EZb2q4YuAtXGWYGoCjYE2uzLog4qVu4kKdu2XxQ1s4psinemhKnUNEM49rGhYMLCLVh6Z0GDyk8YLbCKq5buDtoJpQuTiyDOxHHe/ghoabBpbw7ol77WjBENuVFiW+NjDdLv8GFcl37KMSukX1JXrfoF76kJIwZbNl2SRppp/8A2VOUDMuG8hjhYpv8oYoSMfk6rGl6jTzFHcUlXxtcMxuVwIMywnqazJRLDMMl62aw1XbpbzmTnXVSu/51TyJU5B+Y4wXLUdstps7wt3y6yfZ65wyGS0rbjZKvBV6dW/fMb0t2bJM0pouyGy0SF115KqIqv+KLComdOlVX+TDRVm2XVOsB9LpwVvI+nnRyTtSKk+5vFUSqi4r3vgQNnXcw30NX/qKPaCajkuwnD3ZEGElHRHXuamku8/wU7d8IbAT9C53Krbw5opSNtqtfK8kgw5u7bdEH/jT4ulv5MQ9hSEK3LbLlhL5OLYYLjSbNzOyWvWEygRqZlmWFKTu4HYcj+jPYNkuYbv2vqIfZ3s7+E0yVW7ZO3Q1GRbHk1N+uSfcDGMwNhxHuAWbe57wNHzLMP+/dNGwzXDpv6H0XXbAuEFvM0JtHaNupD+P7BqtIrhNs+SJdcR/wMF8Nhg12qPPmOwdWi2Rn9E4kX4Flj6A9gKjnWHiD3IzFMiOUaP7B2P0PY9gmOafYDoMcIsC+InMpq+/xOTPSKafY4aml15i7hdosV8Ri/4W0PuRhgKycXxK9gwiM2v+8vxRsO+JyA+2REHSf+FqOpGh2egBcgd47wXSnfXE4XrGh4VcxxwJyhM4R/kmMYVJLBCBzxcFW6AC1rESsl2m0efX0q/xEfD7Ub2dLC8S+LO+4I97wVcIfLcveLUXPE/gjb7gW73gFCX+eVDcFyjSOEPllWinHNiHgX0c2K/xlPZ1mn2D70jL6X8BUEsDBBQAAAgIAAAAQQCHMD11sA0AAO4gAAAeAAAAZGV2L2NwZ2VuL21pcnJvci9SZWNvcmRzLmNsYXNztVkJXBzndf+/XWCWZSSh1WEhWzZCSF4WxKIDGQuCJRCyQCuQDUYWciwNywBjdnfIzKws7FzO7TiNk9Q57DRJ6yZR27it7SQgRA43Sd3GSZu0Ta8kbXqlbXofadM6cZT3ZgYWdhcZ8Uukn3bn+N7/e8f/Hd/qhR9f/hyAW+g9YQQQVFCiohRlhMr7tPNaPKVlxuJ9w/fpSYdQ1mZkDKedEIzWDSoIETa6i7KOkYqftMxJ3XIM3Q5DQVA+KlSoWMNyk1nncCpFiEQTOYET2mRr3WAI6wjrDNtMaY5hZhpT+nk9FcJ6wlpL10bOJs102nAcfUQAN6jYiE28PwMSWny0RTq2Fj6pK3wUwnWE9VrWMRvN0VFbdxotnT9DqCKEdM1KsRF8dz1hi5ZKmfc3ukuTrI+jNzrmpJG0Q9hGKB3VUrYewk2EqrR2oXFSY/tdK0Z1JzneODzl6LxyO6880Ny870AIO9hW752s99/vJCgt+1paDjS1hHAza5Zbcb9mOI1pXlPHRu9palJQT4ib1lhcm9SS43p8Qhud0OJJ1jjj2PGkmbGzad2KH5fHnf6dgt2E1kIh9qyZidu6ZWgp4wHX/fEOVumwZWlTR/T5F7oVRoMENIYm4cYewkOL45gLfGtiZZssxl6VTN1gOfZhv4JmFQeYu9gyop+PJyfH9Ew8bViWacXv1JOmNWJzQOedQmgosle+5+ad1qrgVg5FzswBS9eZsmG0IFiBNrxCQbuK23CIEFs5LCGcMmxnwCUR40fr8jIiwsnYoaITRzhvtGRSn2SmNxXkzaL70Wwm6cXOWFC+Akdxu4JjKrrRQ1izRJrpNmpaXawuoSb6MkiS6AnChtwqlx4JNiKM4whGQOgTfU8S9iwGkxUr0LMNd6roxwAXnGF9zMhkjMxYn5uU7J6bFwN2mqmU7iK05jtNYAZVnBKYsJ4Z8QEUnF4SwmOaPc7LxTlnVNyDV7KLJ/Spft3JjwQ/ag0zxc6qOCegJQzKde1uDEsGrBGEERW6IIQ40JZgRLh+jqkYh8HrObEZNL6iuJ209BEjybWF7ZhASkFaRQbmkrC5OoYsPW2e17tHCduLxi2HVDckPnmVCktqeUWW/T1sJy1jWJeoOWJFlqvWcv4dFOn7VVyQVWWabRtjmQiCeEAi/SDhWDSxXMa1rsTkRQSYwGuEpa8lVBe1aRETw3g9HlLwBhVvxJuWdKj+KdvR0+yhjJYxB4y07vaoHonTW1S8FW9jzht2V3rSmXLfDCl4ewE12MdhPIxgKbw/3HIexbsUvFvFe/Dz3L3c5Q6jx49kLbcs8Y7m6AkjxTlNuC7a4xu7ZI3LzveqeB/ez8SYNKURdkeLLay7hvo07+0wHscTCj6o4hfwIU7Ba0ZgEwxHZw1MLk6bl2RBt/+cLfgIflHBL6l4UlwZKVzC/h3X7F79giNrP6riY/g4W5vhBzwlRIs0YQW/woXtWtWVpPw1FZ/AU4SAyYlwT/SanVbUz17Pcevyyfk27rLzN1T8Jp72+oijGRl22KYig4ck3LP4pIJPSQng9TdcLT8FeFrFjCwMaiMjEZRgVnLrMqFnZbklJWol5fUzKj4rWVw6qWVtd+PPq3gOv0Uo98qJO5ktWwmGpNN+UcWX8Ns8kp08PNDd1dvZdbb3cG9fP4F6FPxO0YnE86cu2ttxyUgz63RdkHbGsKLFE2G8gK8o+KqK38PvL81mx+IuwJQ6r6Wyeh9HeVcxjyfyJbh5luLrKv4Af8jZmNYmdPYEu/uU4YyLTxwtI11lCZgvWQQsjOfxDSmUf5wX8XmRQWkI3ADLMCa0/HMV38S3mPR2UssU6dkvU7C5z/4F67YyZoZxEd9R8Vf4aw6sO5HmZ9mCERfxtyr+Dt/leC/Mp24N7A7j2/gHMfAfJfELZbvFwov4JxX/LMkc5Fap4F857850lOPf8R8K/lPFf+G/uRu5shnDjCfHNYtbL0NomRHNGun07tnr4e7+vrMtLc23nuUBcmuiQMJf2Sq0+B/R6n8JN0XPdCy/Ug4P/8dV/MEa1syZmtRrDtb09vWdrBGIF1X8ED/ibTnqlmMLBZYJo9spf6ziinTK0mTKtLlH7iNSKUBB7n6G3WuaPDQ1r6bSDEkL2sA7UJlKCvGRKTRp2n4Q6oshFi1EdT1hClOFQqpKa6T3rc3ZkTAlV8pT/DUo+cI70jqVKonPUMExmRteLnv8R6LlBpU20iYhsa5P8MS8Yg17eGag62iLQlUqbRW+bFhC/9ouGZPYnazRcX1K1t6g0jZZGOJHruZhuomqFdquUo3wdX1Ow+6Mo4/J9BwyMt7aCqrFtEI7512xMHPyC7pZpagglNh8XBDUGBcZqheady823Idlzj1Ku1VqlC5fLg09k3XkHPsoNam0R/ytOGYvjxa2Qvu4tOQQDvPJsFMoow2neOgoEf5xgyykGU9z8yXI1Z836uehSnOyFl/vvQZqtZ3pONPR3ppXsxedwuoGWZFOc4Rx1yWMjN6bTQ/r1oCnYZnjHz1a8o8ebYVKF3GVbBxeKCR23iSaP/C5hwCCFV3dVvlQbStlo2hZ5mU+4ZHive0awAo8tULJxNIsddVaw6UxOcEofkA+WuCbVYNftcMUw7169fKJ1u4SqnTUsORIU321cMs94TM/PYtW7fhV20o4d+11vi0Wa1/5VEloXcUWnoJ1Q1zwUlp6eESrdSNS20w4UjBqrKJRMTN9XJlfave7g+jScXO1cRT+LAHnGnpwBToXb4X5YHvzfifIm7UWeo9r4wZfMlfBavfkfknM1awVFShRZZ0P6JXV2ibC/uLKFGIt+pmEgUJtHCPv59Vwv5m1kvpRQ+qD6s/+jSLDY3KHaTq2Y2mTJ3Rn3Byx15XRmTDdQ69U6F6VztI5Qk1uQyNz3pzQ4wlXSZbQRrUkH9e4EVekF999dfGI4At5GxzjQS6l27UJ05zILm9MoeAAT2Sre+lteXXZusK3nVoq1c9n2dZKGs5x4mV+HR5k/8mpknSVBuiuSuJZameRMbEwZCxoiOB9Kt1J/ZXEp6josoJ5vKnE0yxuivikSifpjkri4WZLdBneVpKzzKlzcJ1C5wXmfpV6qa+Spq5prBTxB0X81Sol6EQlvXaZ4rTCPGejXh+mh+gNCr2Rz2HEk1NtQZw8x3hHs6PzBPzAz56A/vIzVx+G88kUordw1lE1l5qM6VQP69Xy/xJs6NvEbw+r1EPHK+WgoHZnMrrVmdJsW+epo9QNnkLvZD6tyDKF3kW48epLearxFqOJT5wBEO1FEFvldA5gK+2nZn52gK8D+AEi8uM4398i99SC9fxdSrfyk4N89aT8Nw1/D8dmQHNQTs+g/ERD/TTCDZG1kcppRE41RDZHtngXWyM3eBc3Rqq9i5pIrXexKxKVi9gcYqcb5tDAQI3+1wzin8beZ3gXolb+bEQFf96IEtwEFdWs0XbWvgY7+G8DdqIZu9COm3E7otBQx2JtOMS6i77tbFNApOfQwtgHE7FPYe8suJ3WX8ZhYBZdAdQ/vbDXWte63Qjxrjcg7nvhFQhRO93mYx7wMTfP4ThjnkjEGKt3Oax9jLUfG3GLj3WIXx/GgI+1w8eqEL3qZ3FHADmAMhB/tvqCHfx5blnBuwoFDy0S/Ca+5QnSU+zHMH/vnMPdp2MsyQ1uGvfOQOvdPYuk65hRMea+AE553uJzrFyIubvd9TOwZ3E+AO9OzJ8SiVcHcAmvu6WEH7+Z8AS+NIeH2UGPHCwT8Y14xyW8cxaPBXi/DxxUqpRZfJjwOG6Tq18mPIeLB0NVoUv41YPlLk5VWVX5LH49wFBbGqpCs3hGLtd4jz/N6l288tndsaqyy7yt533Zp6psFnPzusnN5wK8SchF5I/NJfqz+MJjH8aOOTzv2zOL35UP1uESvnwZXwNb+Eefv3jl1mdcB4pL7+QQAl2cHkdRy1TbjWPoRDfuQg+GcBxJJJDCCbyPmfAh9HGinMQXcQeeZ8lv8KrvYBDfxyki3E3bcZoPokPUyYjboLyEIQVHS17CTgUTCj7yQ3S8iMDuF9EQ8CN4hOPVRUf90Dczr4RZmySCM/iTE7H6hsv4U7Bb/6whn373Mv3OYgPO+VC38/0n8JQPFWUyCFUq5/Dt07Fp/CX/+5sZ/H0+lUZ86WOcCAEK+tLdvvQulvre86iewwsC8r3n8C/P4t9m8P3ID6bx/49DKbmIkuBTC770MMdd+0sRqD00X226+cUVee3C7+I7WRj2WPgSIVcTwi750yhHpjIs1dSXuY2NljfX118SBq6P1TOd6mepJMiRKK7HWVePMgQ3BQ9RZUBamg92iO0rETBRoGGWSplV01T+2AdRUd/gMTBHEE+jfq5MAy5gELSV0bi/+mhNjCUR2eKiMQCtDeA5CjPiLEVKFhnn6dXNhnGT96WPs7RsEOWUpc3M1pw0P7ie/GvWrbiVR+e9vYuNDMvw4QMn+KEYuT3Yvq1hmm58ElUxYUP9NubBLO1gI98UpItXvptvajOX4gMuajkCP+JXL2IbI/M85CPHfJ5GYmLsLk4uqnMjcSrf1Eam1eBC3He48FzawpeINYp/El/IF9iCIJ1y9bmbTvP3ESg0xM80StKofzVOE+5VmjL0KvfKpixd8N8+QK+h1zHmm/01b6W30yOiLGNex956R1k5/Rw9Su9G1U8AUEsDBBQAAAgIAAAAQQCCFhChmwMAAHMGAAAeAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Hb2FsLmNsYXNzdVRtVxNHFH4mu7BkM0AACQhWWsU2CWDU1kobilpQiA2kbahW2qqTzRAW1w3dlxz7I/oD0j/AF7/0nILSntPjF7/0J3k8rXeWqATSL7P3zt773GeeuXf++ffPvwFcwZaJGDQDOkcXuhmSW6Ihco5wa7lSZUtaAUP3nO3awTyDls7cNtDDMBAFhYHt5NY8KcsyMGFAiyMBbqCXow/9DKNV2chZ2zXp5rYdYclH0g1yS3XhMBiOFA3brTH0F99hEU7ewMAx/BWxbSJ5gH+CYxgpBt5CWLT9h347DIUTzCjD0Lu9654nfinaPhEdOQAa5ziF9xj65GPLCauyulbfti2CSh6CUhl5FT3B8T4+IOIVQdpYkoGtmziLSQPnOD7ER29IR8oV3EDWpEfhDeGEsrTBkEoXMsVjEfkEMsgamOKYxgxDb5sYDD1W3Q2E7RKt4XTx6NXkM+sqP8dxARcZYnWqM5DOHFE0gY/xiYHLHJ/iSlsJEoqErMmg5C3KDRE6VHG2Q5kOhY9vJfAZPjeQ55jDFyRru4h0FDuQngjqntLiMMdCa58QruKagescX2KBYfB4CAm6KfxV+TiImnFdZdzguIklBt2Ntk+kO3AzUGjr7HLgUev04Cu6xqyJZaxwrKJEJKVb9e/YweYRvQ8SSG8V/A3HtyjTXDjSralQolJQP77juI07DHE/rPhRRnTvbRffQlLhdznWVVHTD4QXRGXV9o8cP6le6JY/h8Khm4+X7ZorgtCjrptsv9y5Di01n2dYah+HTmH/D9SiOB8hTR6Zho6BpP5CvSrVGNquXA0fVaS3JiqOjEQSDelHQnQSlBqyHAjrIbFsZfS0BpJyzHI99Cx501b7cfV0nFcQuEgTGaPnSwdTTw2t98iL4T5Z9Dq89R+QRUP+1hdk0RiTrZFF7x2tFfLKkQ9MZZ9SQ/wF4+5TxHdhkpkkc3AXQ2SOkHlyF2NZfRenf6dwBovWFAGBCOnoJSr9GMMAzmGI/lYhWwXuUQGNvpeyf8Acf4Yz+0jH8BsmyB9S/jOc38clDc+RmY7+NWHoO9C1JxFxVacvQkjRAUdIgBQ2yOuGNq1doy5GDaVWrV+Jj07fW4Q9to9ZhhWCpOe7iVkyFhkVWV6dGby1h2ITo1Mz2swevtare1jbw/dNJHeQmKKtH5ro0p/s/PfiEIeDs46TpKewQOsNnKaOnYi4DKPrFUwDV1/hgoFl4yXYS0pj2IzS7ddQSwMEFAAACAgAAABBAPoDP3UEBgAADAoAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L0hvc3QuY2xhc3ONVdtTE1cY/51ks5uE5SpBECkKYpPFmnoDEUUERJIGQVFU0NolWWElbNJkQW1rtZXeqK11pg+C9aFOZ+xD+9AZ4qU6TjudvvR/6FP70qc+tx2l3zkkAt7GMOTs+fY7v/P9ft8lvz388T6ARlz2wgGnAkmFCzJD0Ul9Qg/GdWs42DN00ojaDPJ20zLtFganP9CvwJ1zGrfNeLDNtPsM2wsFTg/yoCrIV1GAQobymDERjCaHDSuYjOtRY8yw7GBXIk2I0ogRjzGURB7HaeYYxSpKsIzuHUolRo0UQ13kaVB9lp5MjyTsNW3CTRz1qSjDcgaXacWM0wwsxK0VKlZwq5TSo6MerESVgpdUVGPVM6Lck9DjDErc0CdMa5ihcFGg81HWoFbBGhV1HLf2BcJjcJgxL16GX0FAhYZ6huIFrUOWbQxzL2VCj48bPScYyvyhQOQJj+Y8vIL1CoIqXsUGhvwlkTG4ownL1k0rzeDzRx5PZnNggAuyScVmbGHwmOlIjiMb4KwaVWxFEwkYM9OjhFG0iHnETNt0fTO2K9ihogU7GQqWviaN0+ZbhigVIf0uFW1op1xyLQ0CdAyKCHar6MQeck8a+ii3hjlwSEUYr9HpYU7Ft1SALAMF3Qyrn6t4B8XuQQQ9Knqxj1+i2yOPyk2A9dkpYt3spWLo4yEeEHo/6cD1iqBfxSEcJr3G00as7YzNibCwl3gMqBjEUeJnpnuShkV3UdDizOsqjvMzXjth63FxiAusqxji0kuxxCmLKxHjCFv40wkVw/yEO6on9ahpn+EwpoqT3F+OxhN0Ob8zrmIMdJXbGEvapiFU94cDIQXJJf3bkRgfihvyub/nxMcLG+MKJlScwulc5oRjt5DHOaaT2eUPhwNheedf0/wzQ9CdByMRottBtdaesNK2btn9vEbJd2heClc0MW5RFB3+F2rUUOipbrzpmgP9dGN7ImbwpjMtY+/42JCROqATEbq/z6YG7taT2b0yoqf3JxJj8/wHyJAy0kZqgofmD4UFVkq8p3IMUyr6EuOpqNFp8sMePorWcxEY1JBlGan2uJ5OG2kFnzOsfB4RykauqSVea9hAWXHQOFVRgbfxDhjO0s6BMyjmo4yei/lcEuuK7EoNKNbB7EqpFyvNTloZ3hV7hnPCv4S3kVipbWhV6N+F8/T+PXK6SM9esvyp3QLT7kI5cgueDLxafQZF2soMSrWqDMq1CmkWlfWzWH0ba+9gnQMZbNRo33AH2xjuSRm0atosWu/fy8ugQzzNQJFuQHI2uDyNsrPB7XML83Uc5ud87jvocuAnRLZ5uN3nrpA4foVnFntvYv8BMnaQkbYHe30uzee+iSPnG7IP08gvk/m7Y3qjPOlmN+a+0Xyuafjo1MYZFBDSG7n7M4hqZXIGxg9C2ffpez9K6bsaEmlbiFW0W0361+Al1GIT1pBidejGWhylqXscfsQRoNxouIx6XMM6fEuT9C7Zf0YQv9M0/YPyeIEQW6DM4QhcCvIU1DCm0JBAK3sIhUnsPxz+F65D9G6Op2GRD5PgoC0NMz4S5jODLtrxyqjj6lRumkEVPRSRcpU54WYxkuP43SNqMh0HlcgFkWZHbSs1IPHJobZkUVfMC1VUeZXSLC6YfgZUk4CS4Sx1CqxJfJDF2gUn/UEEFp3Gcp6x+9PI06pvYvTqM+B25OCWczjweZSF+4WsebRajpZSvNlEhSP7ZIF5HYNZ7j55gfyxRkXUiBys1qe8ZcptpKcSTR7NJ4sCqSlTPF9OQy33lOLMlWsoKfeUS1e+gtcnt5R7mqRJmarm66qF+DTRCG20a6cm6aCi2E22TpJsDxVBFw3fEE6QPU6zlXNYBukhvMzJHiAiOf9BAWWXzB/ioyyhzURIorWQRM7noVYeDa7SexfK0CtS0UuNu08gOsEK6OzH+CSLcBZugdDhaXW2VGW12KpVCYJatSerStUiUaaI7egl7loVNEgSvXXSSUR/rf7+0bVlIs6DtOtHPv08bae1jcqWh5AH5wNIEmvkZByYEoc+xUUxQBzUIp/hErVKhNYvUPE/UEsDBBQAAAgIAAAAQQDgImV7bA8AAGAgAAAgAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9MYXlvdXQuY2xhc3O1WQt4VGeZfr+5nWRygBAYyDQJUAo0GXKBFEJJgAIBSmKASpAW6IVJciADk5lsZgKlrb0odrfqrtqq3GqbUitqqxZNAoGWVm2ttvWCu+te3d3uVV3tXnR3uwjG9zvn5D5JcZ9nH/Kc85///+73f3j9N+cuAFgmySA88BrwmfAjIMjdFz0QrYhHE3srtjTts5rTgsCKWCKWXiXwFpdsN5AlmGYDdaZj8Yo1HR3RQw2xVDoIA95s5MA0MMnEZEwRXNNiHahobt9rJSra49Fmq81KpCsaooeSnSTrb02m0ilybBiipoRqDEwVTB3a3BhNtW6KtgeR6zCYbiKEGQJf06G6FsGUYfgEq8lGPsIGrjFRoDIUZpKhMRFtT7UmKYXR1JHcb3WkVPwitcEsQbh4GMnaZDxOM8SSiZqS7Xm02RwT12KuIBhtb48fWpOqS5DMvOKSYTh7OhM2RsW2JE83uF81OZiH+QYWmLgexYLpw5m0tUc7oulkh8Bstj9iib025eridydc0pCJFPlFsNBAqYkylAsmj7QzDZhKdqTHqDuIXrJdCSwysRiVgqxY2nIlnDFC2Tp3n+yWYKmBKhPLcKMgbywIzd0aTW227k7bwbRTMapN1GAFhUnY29MHaA8LQUYEo++6iRw5b63txmysxGoTa7CWBDuizfspxjByjWk1KwVdh/UGNpi4GRsFk0bEj5oldo9lC1gXRD3eY6DBxCZsHghKmxTNb+21VKMD0XintWWPmqVuuOwuhM3tFhPvxVZBTntnum7PmqaUpa69sXisqmN3MtpjmyA/kz02MqfUa+uV660mbsMOarLXIrcFGbhloK0q7zJxu1omK5ZIb1f1gmjEnZoddwnWFTdchSdq6uoygt2cjMbdyIqaaEIzxYu2MI1DmcTbqQ61TOzBXoEnRjCpU9SYarZPkeoyqKC6x020qcW9tLgWjaSJdiXi16hIaY3oMJHSAhFkvKdjmkcpA52004Ta3TIArGIcNHE3DjEG0km7DgqKi3dlUCPDnoF7BTy4OmY1qsL7VeB78yB4wMSDeIjh5JaghmSCqs0frwbp8Ygi9EETh/EhRv5gqXEo1IxTa0YQGKfY5LGP/L6JP8AjNLItl2B2ZolGyPIREx/FH1KWdKuVqB2QR7A0oyzvLoUXc5Tsx018Qots7giyzMkgHsMnDXxKi+KnB/rdUCtjQyrN5MPxSqSBo4zMXXXqoOMmTuBxpk2H1R6PNUdJy7vLOXrCxJN65G+JpTT80nhKgY8aeHpEJtMhbVRzq7WnMxWN58GHZ0x8DqcEM9ui+63aZKI5mr41lm7lKpWOJrSBjkoCt8gFcRJf0JT94qjccs9LtmczqZ8z8SU7LWKJFuvuIOX6ionncZpVUCXli8RZBnPwNRPd6CFkc7JTi9fs4swJrhWopk6pp3HGxFn0EafpUNqipFKvlM6beAEvMmtsnlo5A8W76lw2L5l4GV8nX50OBLOKeTA+H61L3zTxCl4lkbgVPaBcVOSdqtxr2gn26uo7Jl7HG4LsWKqBUHaAiQ3zXRPfw/eVnxVvGewWtp/XxtKNlvK4iB8a+GMtOa+OCBgHQKX+UxM/wp9Rhlhiq911ApTb1egv1Ah/6YhVrwL/tYkf42+cXrg1mWzTo/qSnd4H+vv7c/AW/t7AP5j4R/wTe17GdFyX7GyKWwOpwNRxy4CzP04pXaey/IuJn+CnFO9AlHFEUL/ad7se/auJn+MXPEo2N3e228k7Tgm3La9Ij+HfTPw7/oNIzcn2Q+pJw/bkLlvxX5r4Ff5L++lBbauOSezK/z8m3sH/Mm+SRKn6Xbrg0JSozvu1icu4QtLOEMcSeFWtScO8X4PwNN0hYopHvBS9w0pZHQcco9Srfo3iNyUgBjPaamtPxyx7aKKvqN5FyTYlKDlM8ZR2V+LstFNKJmmi2FF3RhlxZE3LVFPydCbxp5PtsWbdmW5KSBMve7D7BHFEZpqSr8OQvzmeTFgKd40WjqOGFI7T8DclD1hBKZBZTHWZLWh8l+481FKuFq5kO6VsjO1NRNOdHbRO6ShPrBg/SFbVCFaNHM9XZJiQJiZQM7FGmbHdMYPuqk22WHpJiCWszZ1tTVbHtqidJJMa08xUSmR/G1I8joGVkmBh8ThlKIPBNOLjSad4TZBAdW727WT8RuPx5MHUu+YcQXNaGIUx+sLO/FqFv4oaUTNBDRXcdZVUJvT0hBx8bUlNrIkNQm8FOiwH0q8vGiSveEziC8rHbGaWTHPDDiEzHm1raonOS1gH592gzrzq2K8bicx70IqrRx7bdEdSW/w7iVI/EnmRDptXVe5UiWBjsrOj2doQ09DPca7g5SoeG9raZDKdSndE2zdZ6dZkS2pKQNYFZb1sMORmUzYK0ecOaRJLHCBV3uJVEmJE90SbOQqxYeS0Df96c3hZd5EcBhujiZa4lZrXkEzu72yvGWul8RC3HWq3/m+HDsuJcUvGntYyLxt5763JlfeM01braK1N7Hay2ZRVclOu/r13HNh6wjYq7DZTVsjKXP5hB/du070dplQLGdVw43bduMOUG2V5riznxu6gRKXJkGYOg8IxZd4YUR3TOfPhhgEfHP3/94ELnunWM4E9s4SNv2BbqzUn5QbrnLjey+Y4jXyOMNbrEgmrozYeTaW0EATWui0+ezAlDOGgNf+qFDSEU9asiUHJwwHGYg4vHgABTNXfsSAyh18euZbfvERynae/QA3uz+U3b2b2Pi8A9vtJ+53Py5pfriPkPAI+AwPZgPwwcgYSOQ9jxxlk9yDIZS6XeT2Y5q426+HCbsw8g8JqX9h3DrPBKfK6PpR4EPb1oUJQ7Q/7+8Bydgz362q5cHJeWR0oCwe6cVNZH2qFKHV92OLFrZFuBM+jcUc4oKs+vE/gwPVhu4d49b3YWXoGd/Rht8eGnqanLcRX+EEcX0sfWhW+sQ/7SfZU//0Rh1MPEhEK/HveF5HuwwGFuacH9xHzvnO4X4X/wDk8DPThwx6cwx/p6mMebj8aUZgLL+JID44NW3/GW+UP+e3vkzip75C/slrFPxbyq3BdF14INvLzM8M+vVVGyHBAKolmDSjSFTLKbVvYyjZWZ4WzXkP+eZzcMXB6Dp8FzuDzL7nYISOc1Y1ntzgM9DMQMnrx5S0Rssvy9eKrhw051f/Jw34+d56242A+nw/jWj4LeXGbysgJ4RoUYS5moYIeXIU5uIPnHdzpwnX4Du+pb2I+rw4L8DNcj1+iBL9GRPxYKEFcL5NQKmGUkW65VNLlNVgk9VgsO1ApMXr+A1gij2OpPIsqeQHL5FXuv0HYi6iWBZRiKYx+3IyAgRwD+YZcb2CdgYiBJcAlHL6MXXIFNxicMi/jJgON76D8Ei+MWXo9c0IW6/XXYb7D3pWFEVo0L1JYXtAFf+Fzhz1U/G3Pc4OaB+2cWYmZWGVzD8J7mUeTlaToL20uyVn8Es0u27eKLzZ+wN6t5VdISlzY2aSpVNWn9xVUPj8KmCT1buUCz3WBgw5wN3q/NAq+gc8TOO3Cz3Hhs9TlBZVjRLkFmlFfd6HLaAe1RMhNCGIUlg9kw2jBtvErIgtd1AWuESc7aKWMq7M4N5rdbXy+IqUuTsRllxcpKOzFBQ1DZdiLb4zGu4NPXj5dvHuJZfC9ylvlG8ggVe4kSiMFIT9JVQdC/qInMVMj/1uFXZisi28fR+CwT+xo/l7IN+TVa8gFaCLVZla1FhTAYlw1o4aXF/VyDrxXEBCxI0ekTMpdQVqJ6ON7eVk33izoxQ+OoyJSUKY8e/EnkQJHL/fzaUwrixDoz3vxV8dg+E7B5x2SIc8mFOe7jXZJ4EbEbd5+eJatZjBJhSwiKLlKFkEn8egRqfbl/W2Vf/Jyt+BpwWTWuwVzn67sgtlYnR3OHpCw/61w9oAYNMip/ouRAj21ZawKhoIh/2d1+1xZOLsPf+fB8hzdewo5+Tn5gaOPY0o4u9oXClb583OWE+7RsO/5QS2q2UuAA7TkQXrobubHISzEPcyMexkv9+FOvJ9Gu5+nD3DnQT4fwgf572EctrUtQ6CfBSWL2Sxi4C0mrHjtXL6Mxfy4jBnM43zvO8i5RJZOa1pM61TiF65Pymkdnx2Iavx/5rOsFz87PRhQk+2Qe4Se+zCt+BF1vNzg4t5OcyvuEjegVtlv56PIt/ss3raLcYETqQM7BUWlIzjMIBXgY6wxH2dofQKleBQ34DEeL8FPXU4trpQ3ulI6/Hwtq/hd1Iv/HM54NFv9HuLmBO8RPo8il26fieMssyewjM1Z9McJl+ND5KdJs86h6tA6i/92wsanDdcOmwW6ssPmiHbfwvKqAJ9hf1H5Fj5CgS2n+n801Aoc7l3U8SlU4iQD4GmsZpupxTNu6njoM3rwEkE8+sOMK87DFEfNtNnJkc1OPWPqXGJL7sVvqnwh3wmEne0Qe9GXB8rDkwiVDaztQO7sFTDrPOxXQ4I5Tvg8Vf4CwvgiNuBZbMJzbtX2XMESja2plOnng6HzE/3vQb7vH0eYsmHSsEgdd5O4yq0/hWUDzZTrkP8Ypg6DPwXTzX7xbQn5j2P6SCUcHXwjdJhlO+wrrAnPYxFL+gp8FbvxNeZXN/Oox9ZlCfyX2T5XSz+9HnDzppGzpcfAEW5mjdj06qbMoNbdnGYcrR8kFw3FslItEUVPuFr1Slbpjm4xi3b3iKmryUUfsiWNRXtk8pCQTuE6y1Ggj4XzHN183hasBJ5+JphPuStzFegiBcKwLa9uaXFbKlVucfs0fUCtxXBHxwa7g/paVhaewK90XVi5uUwnIbV5YeWFrgEn2J3AdwzrnXZQqO1A63JXyF8eKbS7guPPLjpSP+2AKqzk8RANuze8oGQCp/DAeaR3nJEpmgZl3ZLbI7n2YlqPTNMFenvQG/Y7ZHplBjOmR8JhQndLmJNaD7q8VYFQwPk+iVlcUJwApQkMSrPlcIAsf7zwvBTsKAv7z0iRM54e9vSf6p+8cKi01kP/Y/YlOvRlTGfHLsA3OMR/k9PLK+jk+168ykL6LXwUr+FT+Dae4Oh1Cq/TM2/w5E28je+iHy9z8Pq+W2rNK8jlqMSCWsT5aDXnJJ/IytVyCYZxRaeoNJfz30Eu255bapflBvXC5kZOkTvl0AQybXTLXkhQXvYygOaOniQiBOVdcRDUMwA6dropISivoGOpomW0ALPhldW21GtkLd+LqEUt9+qlQbbYq1tkq7zPXm2XW2Wne7pL7pS7SMmSvXaB83Ley5dWVpE03zGEZZ/EJYHwbwFQSwMEFAAACAgAAABBAAWaDR76AgAAAAUAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L01vdmUuY2xhc3ONU1tPE0EU/qbdsnRZyrXl1goqQm+2IghqoYooSUkRTQ1GfVraoS6UbbO7bcRn/Qu++GDCi08mmnDxkvAD/B/+B0NUPLOpxQgxZLNzzsycy/edc+brr8/7AKYwr8AFtwxJhQdNDO1rWk1LljSjmFxaWeN5m6FpWjd0O83gDkeWvWiGV4aiogUqQ2+B15L5SpEbyUpJy/MNbtjJxXKNM0irZnmDIZw9ySRnaBXradkevqeZtm7rZSMlIvtUtImwLrsso4Ohy0FTtfVSctY0tc2sbtkK2uH2oht+GQEVPehlGDldDoZmk1dKel6zKMeTjEJR+lUMIMgg60aBP1taJeDhTMS5OqNiUFxJBd1aV3AW52ScVzGMCwwdR3XKGDYvcpNC1LRSlYsQAQqRPWaRasEowjIiKqKIMfiO2AliVGCtUGDwh7P/NiEVeSwYX1SRQJLBs7Jpc6LAFhQq2piKyxinPuXLFV0cd4bryRuhncxXVExiiuhY+nPudDPDkDt1f05rF1mmFHPlAqVoy+oGv1vdWOHmA22lRCetOVvLry9qlfrem9OLhmZXTdJHj8GePqGG6ZQDfUEWfVdy5aqZ5/O6E0vMXUJ4MKgZw+DmXEmzLG7JuM0Q/B98cm4QwBjV1EWPw4UOMeSkdYipJCnR78FVMFwjbVy8HJJt0T2waGwHcjS+g9YPdMRwndZOx6GFVhVetMJHHxO9IkcR4BW5C4v7X9D+aA+dWfdMMLqN1m107W9hmlS5vg0mdtGXDr1GQByGdhESF0GSb+CLBT9i6BNGXHj4wsXeHu7H3jvoBYR+NDlAmtGFAE3QKPzIkL5E7yZFN12QfkKRMcp+0AgdQDkggtOO+wxhTSBdJxsjpEw4CADbiEd3cekTJhhe6u8ahJsckwFaexokLZICw+QfknVKi/H9tHtS8kuhLQzE/VJi0hPze46YSMTk219MfE6tB4nJECboLQr0PXAdEi2PjGaiIOMGo/zfEWowcOGmo83iFkmFgHVjDnfQ9xtQSwMEFAAACAgAAABBAIqJVJmvBwAAFRAAACAAAABkZXYvY3BnZW4vcGxhY2VtZW50L1Jlc2l6ZS5jbGFzc6VX/1ccVxX/vN3ZHXb2AQvNbtmQNE2hZHdD2DTVEFhK0oApW0mIWUoN1tphd4AJy8x2dpaGaq16Eqtp65dav7SNVWMVrdHYuiGBaK1fq7V++cF/oX+B53g8OWnxvlkIS1kIWg4w79137333fu6X996b786/BqAd/1DggluGxOGBlyFwQp1S41nVGIsPjJzQ0jaDt0s3dLubwR2JDsmoYqhzmAq2no0PWpqW0mwFMtw++MFlVHPUoJZhc0abiqdzY5oRz2XVtDapGXb8mJbXH9UYqgqGQ8ww1PYvqyNVCRl1awj3q9NmwZZxE0NDpfV7TDWroB5uBQGEhEc3MyQi/ZV4U4aay4+bdqLiqtCUiA75SE+YYzMaGTzjZt7OE0Jl5vbreTvhx1bcImMbx63YzlCzcplc1W3NUm3TYghFomXSyUU6aWhCs4zbOVqwg6F+NQuDPK7mj2gnbScMw0IiyhHDTgbJcMiblnSXBY+w3LUGVn3kjQ+tiHPsxh3k3si0rZF77F5BvZPjA/ggUdNmwSDlLCkgbefYhw7asRRDMsQhJzi6cBeDL6datm7rpsGwM5KMrot789El5oQP+3FAxt0cB9HD0LIxMTLONnN6mvAq8ztlW7oxlhBmfYjjEO4h/C0tl9XTKjknkVVkchL3yvgwRz8OLyWzI5w0bG1ME2BPqdmCNjAqIpYsh3WRgyI2gKMyPsJxDCmG6uWIHVZzDHxMswesXm1ULWQJvX2R1ZFZTakQPmHqfRxDAvQq3bCHhFkKldlHOY5jmAzNF6xctkCuHaic5qWSSSTL0m60YKQFgPGD+lFLyxAytpYoRfIBjo/jQSp5S5s0pyjEnkgyKcpgP+J+qBiRkebIQFvhMhUtmZc2DVvVDTIlWMHd6HA99ZsxjnHoJKzmctnpu/O9ZmEkS8oikd5oJQsHzRLHoUWCE9cJjiwmGfwZLW/rhlpKhh6ydEMqKqelKIeEcNHkyAn/3GomI3azxJycuiWSXFswOiRYCxxTeIRAE9iRSP2Kand6hWiR04KtsR4Mn+T4FB6jtKTKIwi7Koew1DITFQFaDqDoQo9zfAafdTJemJCk/N0eWV8sOuxZWPwRLpzm+DyeIItEs3OcXqOMHbdFp/gixxk8SSkzYpkTonZuX7/sDzpsJPo0viTjyxxfEX2maQMyDC4948cz+JqMZwVyXycD109rhh0bK71h4co3Ob4ljJEsNT0h0Hie4wWcJd904xiRaEB4UAfx4UV8R8Z3Ob6Hc2v018NO/Uijlkmpuv4RVNYKqYmm9DHK6YJF0q3vSZ+uimrEToluEm1aeZB2rW6Lguvojc7DFb0sccPGMURe9pgZTRzkuqEdKUyOaNag6tR1dcom3EiNM5fxE4Yt623OUPyfrKvgYoVm3X0jJyrjWiE8FZULBB57X933fe6fpAMnq06OZNRmQ3ukmQ7zrZXNcTIlOrySfbco8951elsvg5IyC1ZaO6SLoPpLDalN2ELXoYOmaedtS80d1uxxM5Ov9WJWwSVcljHHMY8rDLctm60bU1TLBIzYnyTUUTVN95tpUjtZPnurvG4XhUob9KlGJqvlm/tNc6KQS6ybASsEB6dz2v+3WNpyfdno6tUeNZtN0eUvEcCv1jgVewmtX4sD/XWOn+OVAH67ZvAWgxGAVivjD0Lmjxw/w4UALlBAk4ahWT1ZNZ8XJ4+v7JbkLXVPGW9Rb94QpjL+ttRZ12QlvSVm3EGWuOhsd6FOnGt0rH3fmb1Ec3oHXJ//ABKNPfghjWcA9i8a19G3I3YJLHYF8vFL8F2EcgWB4zuvoJ6mmy4h2CnVdnhqO+SwVETDHLYwdPrCvjncxvAcImIUYXgdrZ1KgyesFNF2Jt3haZDFcM8T6Q55ZuGfDTQ3O3xhaRZ7pcxef9D/As6HpaB/Fp2dvDXMi+guTXsvo28OR9ykMDmLwb3Vi+Rg9UsIirH423UZ98/iYzMLbwvJT5xp8Jn021Fznfcc+mJFKI7eOTzkwvNoF4uuhpp5jAKzONEZCAfeQLCMzXDh/hlwZ5PALB6eWXj1lH9hZuG+mLDbvoiTxHwyNo9HgTl8mrhfcWD9Ef0fQQP9ryOABeD19A65id4Hm+g1EUQfQkjhZjxIPCrCdP/a7ITpcWzBWbozzGMb/kQSb2M7/k2oVqOJhdDMwtjMtqGFRehFsg8R/Jh2OABlAXtQJcMv42UZAzKekRFw0/uxCbiKtndQ62bvICZjP9t6DdXua+iV0XoVVf+B6yoFvJQK56GI62spEfB3eMHpm5e6N+Fz7ZK01xv0xhoJynN4KNYY9M7iVKfcKiidYbmILxTxlBOnr7opBWTfDCSlvSpUFdg9HWsUDN8QIs+dDtw6rYrpntNquxJSQtKzL0IJertDSrt0ystmFs5uPX8dwjbKYtAdwIVd9JRtI/DiBM5u3EX5/QD5nMGdGKM30QStPUzvZgFHCJ53oTCJXUOcvDwgXUV82cmfBlyiPCnnhZNRoogqqRMh31nEt5dyQ5jAHBO89AV2BBTRCRbFWiimbvrWtLSK1J5odbL6wntkthPPq86mv0DRMcyFi0T7JV7Db5zR7/B7vEFxBkXfTbf5l/FnyoWn6fsmff+Cv1IUwv8FUEsDBBQAAAgIAAAAQQAkJHCHfAEAAFoCAAApAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRCcm9rZXIuY2xhc3OFUctKA0EQrE5i1qzR+H6/ojmoiIsH8aAIPhCFRQ8RQW+T3SGO2cyG2YniZ3kQQcEP8KPE3hURPOilq3aorq7tfv94eQOwjZqLHPIOCmX0oEgYvBV3wouEbnrnjVsZWEJxV2ll9wj5ldVLB72EkUzUtSry9o0RD75KrAsH+RL6UHbQX8YAKoTlUN55QacptdeJRCDbUluvrkUnuYlt7cDELWkIPaFKWgmP9n9sU8cdQk6FBDolFIwIWoRh/yde3RqlmywqhPG9Ztk1oVRXTS1s10jC1i+7Xf/PNEccYmcvtTuMQ26v+ErLs267Ic2FaET84tbjrgnksUo/+r8bN9IphN4zmdiTOLEO5gmzf40ilE+1luYwEkki+ceLX5twsESo/huSE6aATd51jm9YAK8OQ8x4PxjJcBRjGfIVuI4zz2GCGaVH5jrJL+vIMwMG155Ba69wrp5ReoL7mHVOcXUz/wpPGGPtdOYyg9kM57DAOMysj/ki66uMy5j6BFBLAwQUAAAICAAAAEEAJ4u33iMBAACYAQAAJwAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkRGlzay5jbGFzc32QvU4CURCFz8CyiysI4i+JFiYWauHGykJjIcaoIVhgLOwuywQWlrubvRcSH8vKxMIH8KGMsxuMnc18c2aSOSfz9f3xCeAcbR8llD04NVTgEpoTtVBBrPQoeBxMOLQE9zLSkb0ilI+Onz1UCQdDXgRhOmIdpLEKecbaBn2tUjNO7OFNZKYEJ1V2TGh1/w72bRbp0QXBt4lV8fWrZUOgB8LK3PBwqd0wTkTJ4kWudJIhExrdSHNvPhtw9qQGsUz8fjLPQr6NclH/9T7NzQjVHht7lxjrYZuw919aQu1ea846sTImt3fy+DiDJ38BHEg4+NIRVlErWF9yDY2ClH9OalPUfqGBysk76K1Yr0t1i2EbZbSEJWxgs+AWdoS+bD3pd9H+AVBLAwQUAAAICAAAAEEAs0Zk4Y0CAACrBAAALAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkUGFydGl0aW9uLmNsYXNzjVNdTxNBFD1TCtuW5cOKIl8qWqBFoaIgavEjNhJqCpiU6ANP0+0IS5eZze6U2H/iP/CFB01MNDz4auKPMt7ZViAUiQ879+6dc889c+fOr99HPwAs40UKMXRZiNvoRg/D4B4/4HmPy538ZnVPOJqhZ8WVrn7G0JXNvU0igaSFlI1e2AzTNXGQd/wdIfO+xx2xL6TOVyT3w12lM294oF3tKsnQXXPDesgQ2y4Zin4bAyY/EQjfcx0epnAJaQuXbQzhCsPoebxl3lQNEmS5siY+bL4nadntUikXMQ7buIYRKqSV7zoM6fLJSSo6cOVOwcDGbIxjgiHpn2hjpTT14oaNm5hkGN7ndVFU0uH6nat3yQs1l5q0z2Q7OUu5zhiJqDa1oAz2miFeVDXBMFB2pdho7FdFsMWrHkXipiVksnQChr6K5k59nfvt3YRWLTqGoey5RVIV1QgcseoaeN/fps8bJKVviFCvqVBbyDOMX3RNdOkvldKhDri/LvSuqoUDPbifwgMsWlgybXnIkDlR4MoDVRdtIa1OrXJHq6DJ8PF0j9rAFukalzVPhJmyUvWGX+g80b8St5q+OAe+XT47qoVcJ0WRe17F1aKQwCOaYDbHGOySlCIoejwMzSUlj8fUwgrD1H/pt0AP4vrFUJrPFhgLNHkxmrFuMDOl5DEzhpG9hduRpfcQ2d7IxsmjB0lrhv4myDKTP/sN7EsEm6K1JwpmaJ3GTBu6RIVMqfTsV1g/YcU+IWncsflDisZO5eWRjSTFel8Z9qFjisk2hcnrG/uOwcMzFRdpzWG2DZ8msIn2E/wqfaNHuA58PpPzmI50J1JwF3ORncc9sgnaXaBvmRCkmuIJ2nlCTSrgKZ5j5A9QSwMEFAAACAgAAABBAJ+fEpXLAQAAKAMAACIAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90LmNsYXNzlVLfTxNBEP6md/S44yoIiIKoILVCNV58IrGEBEtISMqPWELi47asdeG61+ztkfhn+UBINPEP8I8yzp5BjA8EXmbmm3wz38zO/vz17QeAdbyOUIEXwI8xhiph6lSciyQVepAc9E5l3xKqG0oru0nwVteOA4wTFk/kedIfDaRORqnoy6HUNulqMco/ZzZEgCjGBGIu/ZSZoeAetBvgHmGm7F5YlSZbxogvHZXbCDV4ruh+jGnMEIKeyc6kyXmYzjXfUVuO9iDGnKNFI2GssirTzKzuHHzY2zoi1NqMrdD2WKSF9HhHIoRdNdDCFkYS1v/rudG5aZn6+3KW1maL8O5ulYdX45XFfjs7YfXJjtJyvxj2pDkSvZQzUTcrTF/uKAdqV9VvnBRhYl/mdk86eh5ghdC4nWSAF4TlG7nbKj8L8JKwcov9CfGu1tK0U5Hnkt87/CvFq7lWfII/VLzlG1X43X3M4yFiEB4xqjAi9yncRdyd2S6U+ccczf2DFzki9xnZPuHMNjyOgKXmJajpXyBsfkft4yUmLzB1Hc5+LTs/ZTvN2uApfEQIWXOWVT08K7svYZn9OOPnqKOBVUYLJQqwxjPW2TfZN9i/wvxvUEsDBBQAAAgIAAAAQQCLOaqcDw4AAOggAAAgAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TdXJ2ZXkuY2xhc3PFWAt8W+V1/x9J1rXkD+yYOKAkQAKByI4dBQghlUPAcRyi4EeInaROoMm1dG3fWNZV75XsGPqgJS2FlnV9sA7WraNr560bLdlix8IU6NYx2rUbXfd+v5c92LruwQoB95wr+SFbjh3S/fazf/d+93znO+/Xp2++9ezzAG6jx4LwwKvBp1AGP6HqhD6kR5J6qi/S0XPCiGcI/h1myszsJHjDtYc0lBO2WHZfRE/r8X4jMqD3DuiReNI0UhknoicGzVSk1XQyXVbajDsd6YxppZwgNHjlUaGgcBlBJRkllsoYdkpPEm4NH6ltvViijRWoRJWGFQrVuIKwYQkCTfIkBJMzhAhG+OLZXoSkBwwnm8w0BlGDVRquVLgKIULkIs8TylL6oMHibgyXYm4NDlqpyN3ysSebydoGM1yDtRquVrgG1xKuX8YZdm+fwaxWMov5MdCoYT3vuOBsxkxGmq1kkuFsjiCuxwYNNyjciI2E1QljKBJP9xmpSDqpx41BVivSmbWHjBEOpEzB6u1LWt31VWNrKY6NtXPAYiqWrpZwxSywybb1EdkJIoxNEtj1hFB4EWqHBMtbgQi2aLhJ4WbcQri8mAXB55j3G24KxIK4Fds03KawHe+YRnWt1aZn+hnHDbOycCxWGxOyjQo7cDtBc7I9eWIrZW++FhLNdyjciSammTCcuG32GNNx2raY9EsZcncRoZl4bMZuDS0Ke3AX4Za3QYNQ6XqznQPzkJ7MSnSuCM9Vqk1Ps04x7NNwt0Ir2giXFe1yQAwVTl5VdHKOfhVYhw6F/biHUG5yudAzlk1YVYQfK8AZuxNdGg4qHMJhQvVCFPZCv+60Gyczri+PyIluhSOSJb4UgzXcu3SCuobIW8WtCeLldykcw3GmqicShJrwwiSqPaKhh3N4Vqq4lYpnbVtypOWkEc8KrZaTcSOdzywdCQUDvaw6p2aznnU4Aq8sys+uftsa1nuSBicBh94diyW6YduW7UQOpgZS1nDKlb/D3q/bGbOIp4YT7MZZAbtsw2BPBWFKjxgs2turO/3uXlL22JtrS+Z+Sk87/RanoiUd4CgchQyyXIbT09zZ/9XhEukQQYeGk4S6xZRy1ZhRIpbqtTTcT7jxQnJsmMEPYiQv0XsV3of3i/85lucXwM6Mbab6GgOM/AGFD+Ihzmw38FnohWhBDONDCh+WEhKYUVAOf0SgjxAoJjgfVfiYGKHcNtJJM647ou2PKXwcP85Z4WRsQ2djrymySh4qnPjVWM3d+5MKn8Kn2ZR6Op0caXK4n3IXLDrUm025icS24t09hS827k/gMxp+UuEJPMkxtQgXFnBQT7tHCXeGl6ZbQl7eLohcgc/ipzX8jMLn8LPcKhZH5SzNWG4VZ6+Ea4/GxIKfF5v9HMGT//yiws/LZ1nCdAZ4wPgF/KKGLyn8En55eoqZbQYcYr5eM8mThj98lGsvjzFf5oBdLLDarYQRxNN4RuG0uNJjJoL4VZzRMKYwjrPTeeC6XqaYPkMqi1vNOnqlPMXmxlABw62GOYVnpUxUcO5ndDPl3G2MSA99TsrHVwkHw/NK6KL9XoRs5LHpgtG+y7YGmLOGFzgvlpdHQTyPr0nT/DVRZGGMs/VEka8r/AZe4nqXznJwbC9R70pUwIWgANeFl6UkfIO9Vqol/pbCt/BtbjfTLbE5mXUyYu/tJYehkp2rcGam/f0OXtHwHYXflXFs69shIjMZO8BN3N9T+H38AYeJ1Sv5t6jexYr9kcIf40/mKNZq9e027fx4dGnNvkBpRt0/w59r+AuFv5Ruv1x1i4jwxJ6Y7XeOBMBfy3D5NxxWiys8FyQ95O8krP5eyv28IJchzMQ/KpzDP3HRYWnskU6ZRotHCgax6f5F+sK/Fk0TvKHh34qGQCa7oUXoVOBVfE/hP6TF+7mPcsJp+M+im04+sgXxvxX+RxCl4bpjjYb/XcZ9xzXVnIFAMvp1hTdwnssCDwS7uUYRHggvK1kXptySF475/BsX2Ffy7C2FKckzrcdlJLFLpMhDXrYMS9kkBXLROfmIRmV8lViGBkHywRsgH5VL/XyEKykFFVW4PdbW4wOydZkAHpJVpaIqWsFbCZ5MuEEyH77Mrb8gH7FnkKqFSzWtUnSl9GVfmsfvIF6jkKLVtIYz1J16eJy7wK2pMBg1pc2ZIahRiF6t6BqRyh9PWo6RELLrFK2XBFKFpi0Dh1MNousVbaAbxIZxIUE4uYSjRfz5LlpWaJRs7bvMZk7J7GC+w9BGRWHiC5HWa9ktrDDhupKde84xSb/XaJOiemrgcSJjZfTkrpGMTOarixIwfwXWk62WDDsUoS0a3aToZpm2V5VG40HIdPbbhsP6CJetim4VLhVZR+ZWl41Quk3RduLrVIAzr8nJn+QJfZ84o1Ek28Gx4X7tVHSHfAV4Hk7kzzPdJkW7RIyg6TRbdsJKGQmNdvMQNZtN7VZnNt7fZmT6rUSL+F3Cb4/MEd8I0l6KabSPr38iRImRsyjhDsxGgJxsVdQmvMtNJ3+Z5tmSOhTtJ762aGYqYZyUscDHY4HMLtSpqEs0KOvJS38rHVJ0mN4pd0f9pNwd9+2r3cd1sqtjf6y589j+lgPHDrTcc7Cls4vLnrgto6fy9ckLeM8x6WZuRtxLWs2U0Z4d7DHsLrGu25iXddVe0KLYkjMZ4WikE64pnmhsO5vOGIkZJHZIp9mX0vM/Jgy8Tb47ljo2/+7VuJNFvawzw3WF06ig9eOX8gPDjoUFeOePSE4fT7d8O7z3En//uFCpYC4fvzTtL16x5UhUVO12lJiOl1UAd/5o5mHCt/+/enEp+5Yaw5ewxywem/8QTzNJfbAnoW8oDBsbthC+/H/VhZatwfKrqKtDsNPK2nFjjykpXJH/1XCzyMfq7bKsDF8T9XS+fDuVfnp3kGzi0pRRlKUhbnOzvjJTQyxppNW1CZ/Qe/V4xrL5OlkxOPfrW3Nn18KhPIO9eiqRNJwNrZY1kE2XioNFDnaNpI23t5lneeGztQt3m/VkstPMGI1VdHKRH55ilWX4ShU9wGNVqdIwJ39qY1X0XvmdeVnXuUPshffzrEsPKhqgZBV9kHB4cQ6XGB4qlkoZdnNSdxyZTAIzlHjyykcmd0535OdCK8Gt0SOEG5blYI0+WtTgSqEymzwybuLx3gOAxyPqxiM8Ah7hLw8dhcbwMvgZci9DrmYM4ndZ3VnQaTlA9/HT7wJDCOBGehe8Lupd8LnQa+vqJqF1n0XAN45gDpd7MI6V41j9ItZN4LpnZoisYj7CIYhrUY11qMF6rMHVdMxl4IFOx6nHlSoujLAxz4hu4HMBhj8+iXD3prOoa5PFWTS0e7f5anz1OWwmfB7D9dPrGt8K77njE9iaQ9SLaFldqCyHnSLWrhz2EnJoJ0T9IX8OBwhPYKuseJR5EWuiWkNIc2U/msN9HhwexRXR8lD5OOJfQ9+T8IfKXxidevnrp+DznhudOtXwDNvAQAbD0FlwUfNmKH5uZJHDWIFaVrYO21HPWJsZ7ybGjGAEW/AwYz7K+5/CVkrwiZ3wv4WVGiL8T28i6q46p5hSuYZKDesKW3m4xqbjpf46Kn8Az+soL2FGAwHqpb68GT3fYzOyZPTdSZhsvQG2YpLfqfZJWPx+d9S3KW+YMjGXa5hXZeUa5qiYaxx2Dly2olpIK2C8LCsXYzhaPokRJvRANBAKCPJ7xvAgr9h2p8bwcH71aA6PEZ7FJ8BeeNzDj58ijOEp3g2cwVPPPxccwxdk+QXPBEYLJ4RlMBQssNwkK5fl09GK+lDFOL4ygV/JYcKDJyEA3wQmD49OfadhEs93u4K4MpzFi6FADr/uxeGQ7wx+Uz5cD09tHZ2qrMvhm8QR8tv5wJ1vicdmLPF01F8f8nuZR1SrE+rCfQLfzeEPJcL+dBqUw195JKJcejExjtkdKj+Lvx3HP+Twz0w9IBK41Otl5VJ/lRXVRMF/l6/vy+q/ZPVawwR+MDr1yuiUJcK/WZ8PZGJ/szbPuO6W4EtxWADvQDmiqEIjp+wO3Ibb0c3h1YM7kMSdGEITPo1deArN+BJ24xxayIM9VMlXxWomW8NXsibso31o5frQRsfZFil00BD20+dwDz3HQr+ATnoFXW7gfgYVU5zK/ukojbn/Fgcp8CbWazjKy7dgaxjWMMLrza/DM8WRX/IE751HjRv59yG4EEPD0xr53E/GnuIkWoxMiYzo5+JzDF/llVSwI/ByDQM2T5Kv+yz52xs2se/GSOM3BcZINawdo8vrGs6Qxg5tyMdOw2xBW83UgXeysbvZ2EdwFY5yebuXc/2+Aj+T+b2B83l+dIVbaIFTk1TN/FZGfSHfpjGqCfnqx+mql6D5RrmsjNFa/rw25Guoe5au4zyhGz1gSN04bebo59Ut7mq9e4yh28YoGmJSZyia39xmjNHtIV/3GZfSnQ8yxVGUcR08Qy0hXz7qT3Pduhk2stRcVLd6uG7FUYkEF2iDYSnsgYUDSDPEFnz+c7iGDeEhDLvuvx1lU1iLMtcr39fwmniBA4n4MSWtZP6Ghx/0Bvbs16iZCoY6URWUflzoQl9kQ2n8Pl7HOrAm43SXziptaigk1Yhk5kuokJ27n4DmGYUKldWzn8apfZu/xv9Z+E6HyriK1PgZ2uJ2hY4QHzpDB1xyE3RwjA6cnsmba1x+vbgcfezWfmyDyZlzAm0Y4IBJuopWwnceGzmEvXvpPDS++tKgSyBFltvePJRm2DCN0P3u6j30PvoAPcR7dazQCCw6hRD5+P0hTsxXOc0+7A+wQSx6mOEfoUfpYwj9EFBLAwQUAAAICAAAAEEAaMZvJPMDAADOBgAAIQAAAGRldi9jcGdlbi9wcm92aXNpb24vQmFja29mZi5jbGFzc41UW1cbVRT+DgSGTIcQwq1QblVoIQjp8tJqgxVJoQ0GqA0FC2o9JAcYmMwZZ85Q+R8+qA+++tKXdgll1bXse3+Pzy73maSNSHQZVjiX7PPtb3/78urPF78DuAFpognNBmIWWtDKkNznhzzjcHc3s7q9L0qKoXXWdm11i6F5YnK9BdGH/RGHiQsGLAvtSDBcKovDTMnbFW7G8+WhHdjSzczz0oHc2SGIiu04dsDAltqQZIB+nbLQhW6GWMDtMkOqUHddVL7t7mZN9KLPwEUL/Rg4w614FChRYWhzuSvX7IqI2C3FMYghA8MWRjDKMBQ9CJXtZErSLYW+L1yV0eYPKCIGo7iQW125XWQYKfynKTEZxFsW3sYYvVJyhbxSNLGJJe3TxBULV7UKbWXBy47tChOTSBuYsvAOphkGG6lT3AtVWT52GVoCRwivivdaYTTVNleTJt7D+wY+sHAdNxgSdRmWudqjyCu2BplYIjYmsfnIwk1kSXU7KHBVlWbTwMcMF+s8SrJSIRL3xU4YcMfELD7RJTDH0DNxPhOT6ybmkTNw28ICFs/mIjIhd+LbkDvBPwCqVZSd3IxTMu9ayGOJCMmQ5O+pmtkyc48QFOEIXsmmKOaChWWsMPRV+IHIUT642rDVHu0CxV1FPq40Itmogu7hcwP3LRR1aF0NHFJCPX1ySMNEYXXlzkJx7dFyvlDIU120v3a5zp2QlIzlZJmWjgLleCWsbAt/jW87dNNeVFTsy9yrnVs8Hga0mgvflYSnKN+BgS8ZhusU864Svh96SpTfGFEJPea2ChalT2+LMvRLYtHWgFatmWY0AOk/L6UKlM+9ZaH2ZDnoaMW2iRLKBoRWj7purO7Ldg/lgaipUhV0kZeU9I8Yfvi7lDXDKuhd7pYdEYwVpDwIvex5ef/t4dqRJxqYbzWoi/MQOe44RVuJbBuouM0N0oMez4wyEiHvusLPOTwIBOl5wDD+v6gbqJyRvpEpFXDVGNeghyIQwwDWkADDA92PdJ/SbR7t22srTbDIEtQ702S5Trs8WtFM6+X0c7B0N4xjxNOpjmN0pk/R8wyXRk5wmR9j/KmepNig/73Q3Z4goAv0Z6ETHRhFku6ok2uw1+lXGp3oIpD0rxgX8e9/hhH7BbHmJxEXDdRaNcEXEaOmzjl9fEjXTRHGTbrUNwMEED/FBLGb0Vu7G9dO8S4RrXNKREH0gQYwzd9+bEaBMmzR+hXmaqy2yEqLNZ0+wYc/wvoNsw+nnuPWyynC7TzBpz+h4xnuTL3AZ8AJVtNTpMPTN3xTkXZDFOowaTtC43I04h5DU7KXoL+OLB/hG1rbyCWn7y5sOpm024cDF/1/AVBLAwQUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNznVf5cxPXHf+sLWlleQ2OjQERSjaEw4dsNYRiYie0YCCY2LJrGVLTI11LT9ba0q7YXdlxr0wPkrRNW3qlJW16N/SgLaG2TCETfgsznU5/yUz/gP4ZHab081bC2FgWnnrG7+1773vf+vt/b7wHoBfvRlCHehUBDUGEFDRPG7NGPGdYU/GRyWmR8hSEnjEt0zuioL6946yKsILH0mI2nipMCStecOxZ0zVtK+56hifiw3bR8iJQEZEEGxV0tQ/5JC3TjmfMnIiPGl62v9pdx9kGNGGTis0amvGIgm3V2Jy2JxUE85KNgseHHiJJvyTZqmEL2qhIKmcKiba1zL7ombn4qGMXhOOZwvVht2nYjqiCQN5OCwW7qjJwihbJpwUxHsVOFR/SsEsi7awFTP5jJ0ZHxsYboONxFbs1PIE9qyyenHc9kaeh7SKlbCtLSRuNOqblJT1HGPn+MPYpODCeNV2dlPVUlojC1S3by5rWVI8+6OmOKNiO5+pzWcPT02YmIxy3J4J2dKjo1NCFmILWKrQVqAV5yllkXnFbWS6P11N0UIQW6tEQx4dpIaKkFRyuBljDLUnLKLhZW3rmAJ5ScVDDR3BIwe6Ho9Dv/kVtvyfl2q/isIJHq0EdM1IzdibTgD4Q6hkNz+JIzZBOlnmGXeF51M5VsKcW+woU9fsYjqo4pmEAx2vrt0y4cc4wvaRI2VaaJ2Uwwgw9KRPpOdq7/bRMv0EFe6uRmraLjmXk4sMibzvzQ/ZUBKdQH8EQhlUkNIxgdB2DJIUrd3JgJnBbbK+eHhtRuna6VH29JzhFrg5Qcdg6UVWRvj+CMSRVjGs4g7MKHrmvQrmO0Z6bHHG+aDoiYVuJYi6nYN/K2C2DkcuaqxZWyk9omMA5BdqU8I66x2w7Jwza6rn2h1agjhXWzBStlOfrVCaQLBYKrEkOWSj4lIZP4zMMcj8J72fWAwWguhmkjX0oEpNO/6wGA5PljHFI7EItQcspsxE5H8p7fenGitJJKtIaBDKMddM9Y5XLV9rvLedkSmZlOTAVtKytKlKtGQ052aaCqZztCnljabBR4I1Da5OQUV3RexJspDLVjsJzEThwVXgailKPqjlVYcean2HzdLMykec0vOTLXjCKrlDxuXtV2FdyPOvYc8ZkjkrN4wsavogvKWgy0mlpe4dBLq20fWXALmOwMAdR/ntDWvgrskJ/VYb3hgpxhIX4goZXpDINpjsmPOZIOozXFCTGs0KfNXJFv8PoOZvOcvSsMSt0T3YgNmO/4zzQhWK6YaX1ebuopwxLT4uc8IRuej2S0zc0fBOvs5yyS+WMlHDX6TXnwvg2BRjxsuRYEWFOOEI3/FBM60aG8UYxGAe6nVktD2N2lvDEZTN0Pd2z5XfeF+Cihu9KVSOmO2DnC1K2ML6vYFrq6s8VJD5gWxlzapgW0g3yzDh2vtJJOUBUxOnRj1KUed3I5fS8YZkZcnLLogidunkZ28nrxpRhWrpZETBnEKZHRsMPNbwhG3FYlnz3pO3Q28MjZxLjLyZPDIwkjid5phT0leWdlfzqpXsVPF9jntpQxV6uxh0sk4EBfzLZPGRaIlHMTwpnXEYU89GR0dvEypCaoRn8WxW/WD2u+K6iJU+8lBIFWS+YFr9eFdXLLyp+u2LoGBxZ8XCZY9Z9jEFZRpxigV5YhiGLJLtESpw0pWxh6WaJQWlYoDzXc4zCsGAopN3NIVyJ4E/4s4q/aLiKd9h57xM3rVl7RsSHjPxk2iCGkTFSHtslq1F+5ekfKyOyglRmcIqRnRPuniHbnikW+tcG7nqI4/MF8f89llnWxu1Y+zrAuEyarOvNyGwOItWMGLf9bGGDliWcAYaiK+iw6xwoNqSsihurPFUNlAWvDIwnOSrWMWQD2IEf4Tj72495qsMltMjpnt8tcir3d07c3OsJE8SbXH/C03F+B7jv7FyC0nkT6kRX1xIaFqF1xhbR0tm9iK3v8F3BT7luRdBfA9hG2tv5FeVovoOvb+F1ciVF5QPCNBDq350L2HoNO95G4zU81rK3hP2dXSV0D8duIxi4ElvAk4mb6J3oXsDTC/johSWc6AsQp0VeSNybODWxhNPRwHU83xeMBrt5qU1cx8dfuIEXABKtHD4JlPBiXyjWp0qQElJvoqmTZKbIrk+NqrfRGjgUjgbfB5cSptvCV6LBaCiqRgMl5C9hWzRUwvkHIfg2e/nu1b6QvN7iX1+GRnpELOHz0dAt2iGBi7jNVvIW5ZH7La5y/yc+wL+41/l2O+l7Yjd98ASttoc/Y/byax8OYj8ptOM8OuChE6/xV8NF9NA7XaQYI80evMv9Ft9vE/ZnpOKiseUOGlUcuMsZLKyiScXPeVLRp6JXxZAKh0eg9Q5/3f0HdXewS2532bJCa6GhqJi/i01Qq1Ga95/D+KUfYgp+RYX4s6TsarzNOxk8o9KPW/AyXThc9sCXE90lfO0SmqTrX6Xrlatd76OtmwHw9crtt/xbgn3nEoLdV2Mt3yvhBzHf5u/5ISwN14NGrk9xPYhWjiw7cIhm7KUJn6YUfTiMfq7PcvY/gkHCSQM1I+Dbp/cOtlObtrL0IVL8DSWux+986r/HH/xQrsMfeXcNf+W//FrAIv9LfItQ3yX8DTcR/R9QSwMEFAAACAgAAABBAOGptdRkDQAAUh8AACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1Nlc3Npb24uY2xhc3O9WQl4HOV5fj9ptbNajW1ZtjFrjFiMbEsrWWuMg0EyNrIsg2z5kmQJCQiMdkfSoNXMMjMr29AckNAmaXO0IWlMSZukDW4TtwGK5SsN0Ka5Cr2P9EiPpHn6tE2vpGdK4r7/7Oj0WlJIEz3PzvH/333/oy999+JnAOyQTBxlKNcQ0VGBqKD6IWPCSOcMeyR9eOghM+MLojst2/J3CcrrG/oqEUOlhriOKuiC67LmRDqTHzHtdN51JizPcux0j+mpu6DCyI5bvG/qctyRtJE3MqNmeswYHjPSmZxl2r6XDiDSberaqmgv17EC1WRaBBBc0xVIVPCtXPqI6+RN17dML4Ct0bEKqwWRcSdrCmq7SgnjFuz0Qe4HGNfoWItrqUnOGRHcWBLhIafg2kYu3eWMtGpYJ7hpIaj9xXscCaxXJrxeUFe/KN2iHW/QkcSNAi3cEmxcEDPk1VqFm1CnYaOOTdhMfksxrrKoaxo+7bSrvrRJG5bmJcW9QUcKjYIVWdPLuNaQ2Z4reL7pCm6rX5TM3rk43aZXyPmtcWxBs4a0jq24WbD99RBhxNl0tSfYXFIMZ3yc5jygXvYV/IJrkust2K7hDTpuZTLgpiXgMHpGTLJaTRbzk4UBczt3Zszb7uRyXKcXq3AbWnXsxB0MWM96xAzyqbMSu3GnhjYde9Au2FDK/55PvzGrfN+yR6hc1DUzjpsVbC0ZLnPB67oD4F4nb2WYAx3Yp+EuHXerxFm/UMKQT3fHkcPdvTUsFPt1HEAXl4xMxsxT+/bSQT6Xd2vDrEgbLtiBIWgT2yuMmy6NfwiHNRzRcRTdjOOFYj9wQJfK2ggDluH80fqlhWvpWP9eDdc5uKAms/U8nFd7TNM4enFMQ5+OftwjqLkShPZ03I6cR1tvqr8ymErG16DghkXKS5y15T5VjO4XvPn/30zTFXUJZU7Z4AEdD8IQVFreEdf0gqrO0B+sRAZZDaaOYdCvzd+bSwR6zjQ8s4dLdpZZIZ2qCFs6HsKYYDkxXf9uk5chlj2GTX1nQ5+GcdaGGVWJmim4LkVKd5wwMwXllo4TKsL5oMGhXxasCNOwlXgYrgZPh4/ClK99a9xM7y24hh90w8hgR/dhVoeuKzeDonpcxwmcZA3L5BwVEmvrS0Eqmz6KH9HwJh1vxlsEq2aCZFocQYw1qt0oFOnMDqTeUdc5bgzlTMbSY4Jbr6af6bqO66XbCv4ozWNljHm2eZvg2hmPhUjd5nDBU93wCfyohh/T8Q68sxRcr+sUKIKqJ9kJK8OHhvqSMs6WvMd3GQStNRD8uI6fwLup2rgxZjILKV2/5Y+qfPQNhva8fAoxSxCL43G8V6XK+wRrSqH0xfBTgpVDjuN7vmvkmz3TnTBdL44n8QENH9Tx00qQ1aXSR1BFL4TvJ2s4aJ1Scj+luuSVrJYo79P4sIaf1fFzSuSS49ceIzPmDA8zBo4blu/tc1yF9VEdH1MDXkVeRUUlfgEf1/CMjtP4xTlTX89J9lNmSblTYNasKYpgOVTLsn1KYRrjrSpzP6HjkzhDen4xG2tKeaocp+L4FJ7V8JyO55XEq0rQ4wSUV285NskBvKDjbFguVNAzCmoQwTkd53GBYrH6CFrqS5XjPY7DkmD3FPJ5Vjh3jv26C7YdRv2lq9hN1TWCxXERv6ZC4jOCpxfscuq6cBGcmtgWqaMlxLwqRmA3pRzrwEt4WcOv6/gNfJbjbymMMcvOpg9YQYFkrmXbcmw6byqtVaj/gr2xqPL30VEa+mpo2s/p+Dy+wJKYMZRAb3n9AtlG3ht1/NIwYSbMac+zSn47mQfGVg3zSzp+C6/QSjknM2ZyuNpQvwhWw6CG317keNA25Li+mY3jVfyujt/D7wvirAkHeUIyRsz5Q+R03kTxh8pCfyQYKm2a8Ii1JNMsrn0Cf6Ljy6o6aK45zB49WoU/w59r+AslBefi6xekoOEvWSJn1AjzMI6v4K91/I1KZn2ouNZn5AqmYvg1HX+rNjTfPdlFi1eg+PeF8GFzdQz/QCf0s4TRJs3JNtthJ3KTDIrkqOEl+ZJUrmqO4xv4Jw3/rONf8K9XmWl7Rgt+1jmujqRezjTzahzYrzIogW/q+JbSPFqwFTm19B+qEUfV03/p+G/8T3iQ9dWxYkkGH1Sq/6+O1/AdajihdD7MenxN/eBsb4dmCmr6ZZ6llTmiltdFWqxBUqZLuUTIm73SZjzWL4n3oGL+DYnqoil6VZbXbT5cMFnTszGp5Imtd9Tyknknm/RYuL1mFZnvrRJdlmmyXJcVCmnD4rWVHmUYt3nhckxWss330iWBsh49NGEmM6NU08ySR0xW6bJa1nAuO2649uHhQ053eIa5fUkHiVKdWZO1nABmNjiqOO1qdDKC0UI/eqzjWMcDBzu7ujp7OB7uFyybGhCCMGQQtAfnnBVdlm0eKowPmW5vEffsVY7ISxL1+5uZFylkCxUDKsgCnRk7aOQDPTRJzhkPp8cqFqHpSc7T5CY2jxmoTtVe3EKeETNrnqxkzk25rCKYrQVPLKE7LqFNL97qFuwOAuMH3T545ooZts08VKPqEotAH43WY43YRvGjwY5F2snOEpVhV8B6Zc4YH8oadVMS1N2yWNbMq/xzaDIFQ3pBXanbJvB+OO33KmIEwVR3c2DXpQx1tOuyEFV9CajbymjuYQJlzH1WkPdhOjQrYhxt90yN7gdNf9TJeiuisiMut8ntmrTo0io7pwpeIJ9lTzhjZrorYEAMY9jI+I7LY1nV+Oy3V2ZP8CFSkcHdhp3NmV5dl+OMFfIlKtfVEHtP5s3Xt1lkuTBuw5W7KvR6LGZpteyad/yZ+gLRR2vdqep3my7bZE013seFvXHpkH2a3MXTjNwtqLuCclHT4sFs35TJPvSDN1kIfu/C31Lmqx9TvWFTcKBPuuoEa06NFyOWnXSG+cKeud8ZaklKTLoE64qwhp+UJHc4mRDPyJ4M9g8Jnulv6z7UeeiuFkXGNYswyeJXu6ak5yQdO3cy+WCQQy1JY0h9E3kwmTVzpm96TUlaI2nykHlS8SRa3rBcL5l1rWGfc1Au5xxPtgffcpuS3WQbwPe71IR0k8FxLClNScdNeqafnE5HNUW5M99PmpNSjSi9eVS5t1uXrXJzNXZw4Zha6NOlWdLVco8KjFIJvEKTQQV4ry5NsoVp12nbptueMzwvOPnO+lSjyQOCjUvyvSbGnGZUCpRTUhEYWzm3l0HkGg7M6+RaSfB5HYfHMnwdNeofFHyuUf9PCO6rsDq4r8W1wT2JG3lfRugK3E/M6/jWz6OmmkA3p85BUo1noaWazmJZastZrEwlImexJnUJiYFE5ByuO4va5wgqsp7XWmi81hF9IyqxCcuxmQzrOUM28C1FQY/K9ShTTOTThK0k9CvSUpE6jw0tFYmKC6gXTKJpEttewm0X0CK4NZqoSDW+gF1rok3PY+/HoUVOI1LeeBGd4GH4YIt2CbEBwjQltC2T6HkJA+dwb0ssoU3ijadQk4i9gFqF/wKGJjGaiD3bQoqfw7JExfPIX8BEGRLRSTzyecQS0dPqwpcWLaG9jLeewppLeHwgoZ3H2y/iXcA5vOfFRCRV85OTeH+4+iFQ4J9JRCbxkdOXd6h/I8FBHrnwblNbZZl9WMnrVq5uo9a30OzbcSda0YedGMcdhNwFF7vxGFc/gDZ8GHvwKbTjAvbiZd4/iw58EXdJLak8TgqXSUPT8KSG3Ro6NAxoeFoDZ5gIr8F6Ri4TtiRMxQyMfAc7NPRqiF2m7NErocER+tHXUM2rvleTG17DdbyKCpoIvb4BcTXShoGj9CvjffXz+PlUYPNfoqN+WZnoV2aiJB7AHGBkHOJSHYwQewM4oKp9oq65gF8VnJnGiQY7R/m6UTaF8N2MoCjvzU0XyQAtkUu4ONBI5Fr+ViYiW87h0yqq1JLG37LzeDFR8ew0TfVFBfRADIO4HveiEfdxq1w2FyOU9ItpsC7V2LTlIn5TqfHFMy2RLcrbv0Ovl58JpNKZPq+Gfi7SHOJKhimXZZKZgc8o/0ENr07ZDY+SU700hJwaQrstS6Vorz8IGPXPN9gYGeVmEShTR3WUBwRe4ZpiPKY0Z5o8g7XKDpP448YL+FPBS/jKJP7qTOSO4upXn0Ld+idW4+vWavzdk0+hiv6q+Xs6iUvn8Y9vL5PTl788GzPE+7f1Zw6FT1tepBC1uIfeQ6j7tqDUOBQ3z2h/mLs+c77AqJ5g9Pr0+AnCP4IHeDd4t/BoYJsVqKh9jarWfhtVx2YFF7dTAfFGPp9QJgx03a6qnQqyoiT/rrw7lcozNltOkwJvZYg8xkB7vLpMFejQ3HWkoCyqKwqNk/jP8/j2TFgUQ21sRorquOoCIe5G0i0PXNXIMvXdSZESyENzkNlTQtGPEFXtbzovFaew/BJeHVglsXMSfzF1QaoET02tVau156YtW1Smn1a9hwIMBFaLoGzlKlLfNp19taFa0VTjeal5bp5MLQyVWwKK2+UNvO+EJrdy7Q7ZLXuknbCdwfVAcD0Y7B2WI/yppx7plf7waYBP9wWxXsYo3y33IyFvlAdlCIn/A1BLAwQUAAAICAAAAEEAVJiuN/QDAABhBwAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vU2h1dGRvd24uY2xhc3OdVFtXG1UU/k4SMmQYICB3C1UImqA2raKtDfYW0hIaoCUBDV7qYeYUBoaZOBdq/4cv+gfqgy/UtUJXWUvfXf4ml/tMLlyK2mWykpm9z7e/vb999jl//PXyNwBXsaUigqiCmIYOxBmSO3yfZy1ub2VXNneE7jPE50zb9G8wRNOZdRWdSChQNXRBOwWvbLuCGwzdeuC6wvZb9kA6UzqLyqnoQa+CpIY+9DP0HQNWA9s39wSDuiX8tjF4iqTpzvWThAENgxii4tzAZkinX811JtLmm5bISR0jUvMow3D6PITU2oM3NVzAOEMvN4zyduAbzhN7wXF2ZUnnpFpP4CLeUvC2hklMMVwwxH5Wr20JO1tznX3TMx072+JhSKwWHq4VypXCPMN0gy7wTSurO3azi9m8Q2LnCV3ivr5NdU/jHQXvakgjwzD1GjEMndTK0Bfu4WIC7+F9BR9ouIQsw/i5HBVq8BrtO4O2VCyViuVCfmV5vsxw8fw6W/iwwisaPsRHDB38CZcUU+nF/4jKbCj4mGHiuKVF2xeuG9R8YRS+10XNp9apmEVUJrim4VM5rgm9JbUD4Yf/LHf2Mw03cJMhtuOY1OZYerExubc13AnDzBa5JJuXc1CQsGJmnfTeW72dLzxqqGZgizTTecf2fG7769wKaBxjecegR2/JtMVysLcp3IqcGQbFlDjLYugyvVXxXSA8qj9s+wbRlH2u7y7xWhPd4VlC1GjU2wI9OlIW39s0eKrJlLpM+zenW80zqJadwNXFXVPGd7cm6ZJsG4XecRzf811eWxL+tmN4vXF8ruILVBVsaPgSXzFMHnfYtPedXZEthfkogj/muu+4T6n4vZPWnycnvRnUSLDAbcMSXqpEJyKo5U7Ayr5r2lu5fwqsPK2J/7fYSPnvsZlXV/PUyrLpi1wScerKI5XO6bcaHsqzrRVtW7h5i3ue8BTodBZfS68CcWpiz4PS9dkA4wpljNCERjCGu7gHhoXQuk423RX0HieLLmFaKZI1Tk9Gz46ZQ7ADemFYDEHS2Y0E7reh1xALvSMvoNx/ge4jdFZnXuIN4BDDdYwdR/cgSv99hO/HMCXuRAlLTZZZ8spP33NM1JFK/PATlNgzxKK/hHUeJx/HsqwLkd5bdJSwgpu0LBlyxCAlDhHDxHPM1HH5R3QdYbZ6iE9+P2jTqCFqki7uqZAqCjaIB/QiZcwmVbktzaKqtCjBI2FRV2cGcL2OuWdQS6S1jlsHhItTO5JUfoN8jGyQ9jjRd2OEVoZI8DB9R8NkCiIPFMzGSftqu4OpsC+AdoTpauwQ+V8xcbbnXYQphxoqWJNY8q6T72t8Qz8e6mLYhIHHGP0bUEsDBBQAAAgIAAAAQQA2f+UyIRAAAMQiAAAhAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9XYXRjaGVyLmNsYXNztVl7fFTVnf/+ksncyeRCQgjC8NABAfMkKhowAUoIIMFJoASISXzdZO4kl0xmxpk7gfiqtcXWWquttitU29rWhlrqqgshgbW2+3C7rrvtPrq77qP76G7Xfbb7lhZNv+fOnZCESYJ/lA/MPfec3/mdc36/7+/7+53LG++d/RaADfJNP/KQr8GjowBeQckhY9CojRqx3to93YfMHlvg3WTFLHuLIL+84qAGn2BN2Bys7Un0mrHaRDI+aKWseKz2UDydjBnR2hZzIJ4cCsV7/dCQX4gi6Brm6ZiPYsGyXDPbDbunz0wKfBEjGu02evoFK0OzrUHtDRoWCBY6203bVrS2MZk0hkJWyvajJLNumY5FuIIHGIinY3aKhwtdFFeS1LFEsOBi5y4j1ddiJPxYnNGwTMdyrBBoKbMnaSoVxZNUULJBSV2lI4iVlLJSO61kiiaTTtV/tY7VWMP1I/FoWJ2vLDM5ZsVrI1bUrN1r2H2Ohmt0lKOCkj1Ry4xRwRWTltmbjCfMpG2ZKUe2Ske10lqQNI3wkA/r2Oxaue72Sj+uxXUartexHjdkTTOx1k7+cP+lMfPwditJx9JJbTZ1DAhuLs+1sdBFKFDQivU2VEwTm6aooQh12KBho46bUC9YMas03W3ZZtJgD89bXjHpxM1uPxVuwmYNW3R8AFu5+UtFaPU+I9VqHrEdfHaqGdt0NGG7wBNzusuyuiehmp7fmdU35dQadgmWTO0PWbH+PQmbAFQm3q3jFoQERVZq4kSC63OasCs0k6aGik4NrYKrcsE8ZRu2WduiUOtHC/aq2PygoGoWN03tqzhYhDbs13BAx0G0C+ZPBT5tZYTDgkXll1pG2bAOHTo6FR8U9ETjKVPDbVlAOaL7+5Lxw0Z31PSjC3fouBN3CeZRZVs6kUiaqZRJ5UsmK5+Y4e6tW0ePciljZsdAwh7SYHLGRWP0xAcGaIl9ZiSdMqJ+9IKusXQcQv8Uksogk3oGjWja3BMRrM11pkuxXEr6G9ARQ1yweMDoN5visR7DbrfsPrboAYcxpiibGgWTu/wI427lpeQ0m2anHFTIsXWkMUhnhM2oaZvNkR1H6AuusjinYys6/Qz3IzqGcA/BrMKdZDUlUBQDKaH7dNyPB+gtI5GIEo2l5dOEFNoeJHFPXcawub3utJ1hh8bsm9rrQzo+go8K/OQ9glGNC/ZdFshn0HoJe7js9zA+puHjOh7BJ6Z6dihlm2SJ/HiaeF2Umcy5e2lR2yUcHz5J6+3vM4OO+1NBI2kGlQ0sM7zOh08xvqYNxuJ2ViA4ZNrr/HgCn9bwGR1PKuctzLEKwZVQb9GYhs/OkMK2MWnFI5ECZP6c8uMpHFOAOE7Ple9W/i/CMzqeVZgncxyI9fTxkGZYCX5Rx5dUv9dKhWhrV4n2fT++iuc1fE3HsNKzPNfCbX1pOxw/HKPvU1HTTGj4Oi0yOdpj/WZ4Iq+dQH4RTuKbGl7U8asqwOdNAYoT8KaRVCG6QXHPKwp+v6YCoSJnRs5QVVvMSKT64naDUn5axwjO0HEJ5biNOcJx9gB1uwoxhrMazun4dbwqWDX36soGqmOm6sGVVr/U/hq+reE7On5DJfhZaLgto7IgnTKTKXW+39Lx23id7srAShHd5Jhsikej3L/i+CJ8V+XD32UOyjWu4fcEV8688gGu6Mcb+H0df4DvETeZKiSbyaes6pQzRdiBP9TxR/hjQV6cXNiQg4u65s7rTmQq7/9Ax5/izwSFh5OWbZuxRntGstrtx1v4Cw1/qTj6r7IZx1klFFcMvZBhEJra2aBg9kMdf4O/pTlTbrQtm3KwTG+tG/ClEPy9jh/hHxhXtqkyWXCKeCQdc2zLADbDVo9ydRF+jH/S8LaOf8a/TAmOKbpZj7D6bFG1KAFUPrtOlSRP4t90/Dv+g1vvN4faTHs6O7OLi/8UP9Twn1MCjQOlLLv/Wx3kfwSby3PC1S2LG+Y83k+xQcH5/3W8g/M8Rsq0bbqVGFk9Wxy4UgyFn+OChnd1vIfx2QNtQnHRYcOy28yeeCzMN2kuFJE8TfJ18UjBDFSVTMdY04RVLLU37m9inXVlzu1l5Rr8oolPk0Jd/FI0A/G2sdjgk2hgkczH6cmOm1Q5X44hZt/NnBeSnAJuYmjIzZ7u7p2TztNlvhQrFMZirPx6aKdrcgNjGudWHHQzRv7bSs9CXcpUNilkXbyPHkqG6WC5QpfFyrslfSwjSGnJrPfUYECXpbLMiSgVB6W5qqV8WaHLlXIVvedkQ8GNOWujmWzoJFSi2Y8xWanLKmeLFndos4gOq97VuqxRvX4r1RQfSKgSiUEm1+hSLrwb5feqCJurunO7/FIl1ZrU6LJOzZ10xcsIELTzk+bdaa7dGo+1pqPRUnjkWl2uk+sFOpdqTG2Lx5kKY871aI4qPXeMugpUTcx6I+l4+QZdbpS6TKZK8jxHZ3Wxk6ouR/WcZp/ZMfvSsQafbBQcUqWSc1VmbcQaOGL1siLIlE2RZHwgGLYiETPJ+6lbUK0LNqpyM0jaDA4YMStCPk4F45GgTUWJqGFH4smBoNFrWLGgpXqtVDBqUGZdkdRLgyabiChVdeXMvpN2z+JJtujyAVFFUsSKWSlSdCi35bIhNa0Anj04O+kadGjSJLh6tjBv7I4naR2/bJMduuyUm4lWYqWFaxq95vSrphsTTHLSrMtuuUVd8OOJIXVLKS/PXTJcktM1aZmB+lznKVTt0WWvfFB9E6D7eEswctsm6+7LYZU5DRaSNroEW/1yQA5q0q7LrdKR6w63n5vqVtcHrxEetBSvVcxwM8zFOwUYUCxwmy63q0j2Js2B+KAiBnSzdpa7dDGce2rCYIGm7ondpXwP82Yn5rTq09V5mTe6t6RXlz6xSFNR1ioHFeSdbwy7mf727gmF7mxpDoWa25j+2DMve2l05ebt27F/X8edbTua9rRub8tXdwIqarN6Y4adTlJg/TRHb5qTY7Y0TJ1FWG+a9XROiaVmNc7y4eCSRJnzcwJzQ5OTuot5oTBb0wPdZnK/4Xg1n6jieclVPf3cktvr33Gkx3S+dKQ0GZry8WBiRJN7J924mvdMDAhunX7Nnc08s2N2ugk7yn85mis6BY+/H07KvfD7idEtc0Ups1zUGOgOG6udDwOrr3NqisuJCHq8zJ066ba6+toZvm9wJX8bSbLH/VKgu8XrOiXKqoP5yma1bSRaTLsvHk4Ve+Vjfvm4PKLJJ1SoPspa9aJWKzYY7zdd5ZnvMjsN90Pb05OXdwUzSncZsTBvRqtD8Xh/OpHjUDNN3D+UMHOId81eabgqmpj92iymaZ88JrhJgiy7grF40HHV+8iQtMjjfnlCPq3JZ3R5Up5iJX7JYiHHI9y1Ecnao2hg8tubv3zrXP5gZsnZ585m0RK0FxfIr6iL6DMlcowQuYxCrLNYk8+rguEZXT4sD5XwL5I07pdU33O6fEgeLMFWn3yVdLyzsTm0Y3t9UHzyNfUVXW4PCrHbHIuZySZWKimT5PX17GezuWyqyTd4pZldlAksI4zrUMQrIFCIpXJI+iES5VsenuP7AMaz7xJDqfpfBLZL1f8ROM9q930+ip3nIlxB+bgjn+D7cqyYeL+bOoNYybaPd+cCSXIkxbck8uHhs77yDKTyHLSOMyg8DT+bJWyWnsZCNhezGTiNpZWe07iysuo0VlVWn8bayprTqHyZs0Vs/q7lKYAq6lvDHa3FUlzDVjkqudNa1OAGrMNNbImk4eWeuL58ipldrf/jylNYVVozitpQ1RhuFLRUj4E0fQzXsdEo+DZ2tNbkv4qbR9F8DAGKLzyHlo4aNe8M9oxhXx7ah8ffrHodq6jhVsEwAi18K82+FbZW14zg9urX1NwxGEr54nMIdygVo4icBU19Bgk1XjmKVHtl5QgOj+DeTcuOoVh1cvkPjeLD7a/gKLt8pY8Oo6D0sRE8fg5PdZThc2fwdAvnfJ56lx2Hv3oEXzgOvQzPjeIrw+NvD4+foBf82IUD6EIn7kIPn3mO7a6Hzt/1HL2B4zdSYj36UYdHsRFP0mrPoJ61TgNexSZ8F5vxI2yRQc5oxfx3sUBDnYZN63+GvJCGrnHMU/+XV+T0doE1bVfBechVFxCUWzQ8QVQhj+PO7xMaei9gnoanFpyHTw5Tp4ceOsKdDuEe3veUlxazT/n2pXM4QSi8EKI1lo6BQM/Y8qVJ/nos66+WVpr75XpPVcBTM4ZT+WgPeE5h9BS+NYbfFIzhdwT1BYECd94+1XImvlHvDXhH8Kajt14LaK5EjWo5Er31PrWDgC/go096R/H9UfzJKP48s8zw+PeGx18YHk9UveRg/yI2txH9TViA7UTiDlp6J7bgZvTR4t9AM17EbsemFfC+i2UaTtKm7ykbtmgYY/tdrNTwBhvnsf4d5NHaE+a6xw2z+2i2Z7HVDa4evgmfGzNW+mvBWfwdePJ/zONxrs4Y8V+VKX5CS57Ff02MaZ5hePJPTmx/PvIdZy/FHmxAq7PNAuTV8SaUp775Z/yUdwKawpF0VLl6/1f9OCYba6l2jP9/rQqsNafws6OEa72Hm1hb84rjSH/AMype5ZLqEdHZceUxrCiTkkDBiJQeg7/mlCwahncBTh21iOjKfJKBp87rYqJem7RoPT3jem1QtTJbqC8MFGY2cUqW1PsD/rOynNRTFCgckeAxeBm+qnk1gz6gBQoc4apA4ZiszVN46hiVyvazUgsEikZkPQcy7kZJoGihbBiTm/KQX0ctD1dysjb5nCOy+Rj0Rd6sZet8gYLX4VMna1zkO0nA8bXMeR2GTsx5Axq5IuB9rb6A0a4GtjPO6REPNssq7qGL1/cG2cL4qpRqlv7bpJa/fLoeiyDA3zaUYT+J+ABJ8CDDtp3w60SYsyzcRr65HWncgadxJ54nHbwIg+brxneInJ/AxHlquUB4jsOSVTgk1XzW4qDsZjuEfmlH1EHCyygepzqvE/MnHbD+nAGtMfLFM06E5BrJ84jnPayQSTjnaK8m9Te+A53gvmqrXCBJzDRfHKaZD+3SsSzr+NTcgmnjHKGxJnjGDZz7+Y8Xe5dvCjnmY/+jnjpPhlAfqnbANSq7MqxwkTcOZHlDQvXeqoC3OuB1ATNWMyKtxxWsfrDIQ0aRfQ/U0ftL6jXlUm1U9p+VTkD5tc7jTOtycshw9ZjcoVR7F3lOUsedw+P30/N5uJakcYDe24V9zjPj6XoaIZNIU6Rvm1KDlDhMmXspdYQ+H+J99B4cwn2UuJ+jD+Ahth7Bg473lsN3gee+gCvohwuo0SREFg+XnUdRkfcSQz1Q4lfFi8swe7mqKh8CPFHliHQT31XDzN5VZ6XHOdnLExTidajoLmfJAPJanUTgVSmgl3+zqaAkT5VLrvZdXFlpX6OYqsq16lsjEqm6yLpPHb+ErDIr7cmS1NUkqXz5iDP8UTnK5yZo8jDX+CTTf758Vj4nT7ut4/Ks0/qCfJH/VOvLHP2yI/0V5/d5GaYGP1sn5AU5icAvAFBLAwQUAAAICAAAAEEA2bZKedAAAAD5AAAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgbllNQy/eSC9NQ8/YKi/LLMYqBO/az80qK8xBx9x6T8opLUFEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIVzBQaXKqWyaIwwNVrweyjMGQgR3oVhBgBEKga4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAQjWeTpEDAABNBgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BcHBsaWVkLmNsYXNzjVRbc9tUEP6OZVuOo6ZOaULSOr2lTnwpFaWQAg4hbmgpRUkAZco4PCn2qVEqS0aSw/Sn0B9AX3igMzW9DTySmf6oDrvHanPjIQ8+Z3W8++337e45r9+8/AfADWzkkYKmI20gg6xAYdvZcUzP8Tvm+ta2bMUC2UXXd+MlAa1cuacjJzCunPqx65kboZS2jPPQoY1gFIaOEwbGcFJgti13zFavI32zFwY7buQGvrkd9EPf8cxGr+e5si2gdx3f6bB10tqDJch6nuAU5ikD7+G0QCZqBT0pcMraI2nHoet36uw2aeB9dsu1fpatB1G/y4fTBs7gLMUGv/qcRGzy6YyBc+yactujuICLOi4ZmMVlgRMHOJB4p91ueJ7AdHkfvZXA86g2JKheUYBzBuZRJvdISr9BcYV9HK2AGHKeqoEaFznT8qQT8skHBq7CpCq40a1uL36oirzJyq8Z+AjXCfG+K712RKrLlX0MLDeKCfMTLOi4YeBTfCYwdvBvipW/9B2PYifK1uG+1jlNHYs6vjCwhC/fdlW53AwCYugTrx3H68v1+wKT5c2KdcSDmtTATR0rBr7Crbfjoyg0wtB5GHEFoyGbUvmn/2FxWJPAiO12fCfuh9Tq2YMzsXi080sUkV4J2pIHyPXlWr+7JcMNZ8ujkzQNDNV0nkp3jGEkJD2UJCviUNJ7j+bBjp3Wg1WnlyBm3ch2umSslo8FeSynyqbA3JH2Lh6tFovN2xTdkrddpmMkEFfZFddoblJ0rbMQfGPIEnwl1E63QO3nkm+6orTeJjuFr8mi8U0iM2q9Q19XoJEFFKrPIKqvoDefYWSA/BOF8A2teZVvBGnKJ3AX3yaRMZ3zP8uvMEpBBatWfYrxAcZ5nxhggvepAaZ4Lw5QrD1Fnsz8C5xP4Uc+LQ1Qqv35LtMl5GidonUaBVIzRXouoEisZ7BAqpZwnjwtrCYM1hIGM1VB6aoa5WKrePYRjGGiisATJZ/hJ0k2cJnWEomao+LMK/A1OqUiFAmVLmqCfZd2rss8i9nFRdbyCGeGsFcEfsMYC9iFnn6MtPbHuyxZFVZTqBmkSsv0WmEd3yW4dxLOs9V/odd2qe613xXGae0xffyFD2v0e4GPUziMaSpMesdzOc2ih40fD1qHlUgrl4VC9m+kmhp3wm6mmbvdzDD35/jcbma5E3ZTZxV2M8cC7OdY3uvAMNH1ZGa+p68flGX/B1BLAwQUAAAICAAAAEEAWEPHU5oTAAAhLAAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Kb3VybmFsLmNsYXNztVoJfFTV9f7OLHmTyQPisMiAwoABQhaCqKggKLLUQBZKEAtq62PykgyZzMSZCUj3ulZtrdVWhW7aWlNb24LCEKCt1qq4d7F0tdrNVrvvi1X5f+fNm8m+yO/3V8i7795zzz3rd8594ck3Dn0DwJmecUF44DXgM+FHkaB0m7Xdqolbidaaxq3b7GhGUHROLBHLLBd4y+dvMhAQRJrt7TXRzlY7UdOZSm6PpWPJRM22ZFcqYcVr6pLR9iAMeItRAtPAOBPjMUFwykib1uaeAl+c2wWz60Y7YqmBEwQnOOJ2ZWLxmo0p2663OoMozR09ycRkTBEE0tSCu9OCCXW95CQli6mUq3cumkxEu1IpO5GpWZnsSmRWJXck6qxMtC2IEzFNLTSdEpbXzt+kB5xsYgZm0j7ReDJtNwvm1I2BFQ+dJZg5lHrpjJWxa2oTzfYVQURyWpSZmIO5An9MpwWzhjRMn51LdVe5ifmooMfiydbh9vQas3VpCapQbWCBiRosHEa6PvSC4lh6VVfK2hq3nbDYEmIwLTJxGk6nPaxo1O5k4DSWj3iw6/Ol80cTr2yDbTXbKUfKxSbOxFn0QopzgsqRj+izWX1mYImJpTiHMtMdgtE2R9vLVsatWAd9xvCfOzbiIJbBG6QTVpg4X1PKH81Nl2CVidU6Y6TslpSdbtM0eYuJC9TmRbF0g31Fppi715pYhzqStSXjzbEEzS1bDDT0i/YLrHSbE+31epiBt5rYgCbapdmxS6h8fp9grIulM7TehWD6XmTibdgsGN9/mXkSy9gpK5NMCab0213rzpPDxbjEwKUm3q4ShwaTqMyWo4fSXmbCwlbKlOCEYFKeax90oWWb+4FOUyZFjUMQtJhoRZvgxA6r3V7JdLIyF8UybRwx2hMZpvPc8rqBG5fOHzxVgm1oNxA30QE6fVw/DGAodHZRuLPKB8s2eGYIBdSvnSYuR0ojv7PTTjjmH4A0CpyZfopubNMIDhF9t5vYAaa2N9VF8c4ZW9LU9hVlQ1cioblIYdJ4p+LUu2i38qEo5m9SmveYeC/exzRO25lVlt2RTCiubcktfsDElU7c0s6pjAbX1Sau0Rmv1WobuG4ULF+xNZnK2M0BXE8kWZFIZtrsVIS6RRgakQydmYhwKqJAvyCIa3GjCvwhweSh3Olk7U0mPoKbBZ6Y2nYwVRC34FYDHzPxcdxGRr22X5mMxwvwb6ZJHLczyYTj+DPejMsLnlR/32Fil9oj0GYlmhu326kgPoFPGviUiU/jM6xew2N0U8LqTLcltazG+a6Jt2poj/fF9KEhsj/qR3CXic/ic+Sctu3ECnKWtSrt503c4/izxU5E7QC+oGCjm2o0M75o4ktqNE+ypZhafNnEV/DVnPMz9sj1pkl/LtVStdfE/XiAAUIXC8pGUii3af4WLVP7TWRV4KDa0XYtWYoeDYhUCF4c0pJyWLBmrJWk11ctXQnH7zXnxxQyujpYA5T51018Aw8SqFqSqdVWlAAzu3yUbRqEEXzTxMPaTxSlo8lOO622e8TEo3hMUMJqn7FiifQ6e+eAOM5H0Ralf9zEE3iSZmq1MwPga3iAMfA0W4tR/F/WpEIV4yncpAd9W536HRaM8oHhq6vfM/GcIqFJMRpTq+wWqyue0UrSY+AHoyV3Z2c8ZhO3fPiROufHgtaxOWdw2g7EyFHcoKJ/XX88b+JnWoCMWHp1R2dmp4EXCXd961mi3W4uVMgX4A0xoH6p4v5KsHAQNo96bhVeUoT/jWDJwM1jbz80FV828Qp+x+zqtFJpe0DV6WeV4WpaoepE8QcTf8Sf1AwaAY0tuda0Vpf+YuKv+Jvie9fWtMNEi3pt7RDVUcn/YeKf+JdCkp1ozbQ5LZ3D5z/K578a0kNtDWC8Er1m4nXNgiL78i4rntaCccwk+AhFS25N26nt1HR5+dohVB1j+zV/UwBzQsQwnyl+UShjoY0z1WaWD+m8Ne5AQ0YCphRLkM1/NNnBUm/XtqygUAkm4MphC8Aw7IZwRAiGmCrVOMFpwyf0wODqJ+EEU0qFlxnDlVCweoyS9WE0hGwBmcgm3HIrMC3cmrI6IjtSyYzNChxLR1J2NJlqXhBpsDrsiBVJ2DsimWRnLBqJJSIFh9BRC3KEG3UtIJPp2xo6Xk40ZaqEWQbz8CeY3lfwlW1WqolBoWWHCGgIb09Te11Obdl41GywW7rSVjwo03BjscyQmYZETJklswUzhke9tWntWYrqV6xfv3qDoLqO3GparDQb0Ss64jXbrGg7KWqarYy1lfnhmqReGzTWASmTOYbMNWWelPMS8Sb2Ulvt2/SyKVg2ZAM6CjeVvCHZbNM9vKEVsQx1WJmgVEm1IQtMqVGJ5o2RB1O+08q06e5TTVmkOey30rWJTIjX9NO1gf5vQBZzcrsV77KV7CxTzlbsDMTSObUCspTr2ow5Pl1mynI5lyXZaf7S2nEP05ltUXa84zwh5WrPlaasktWshRmaZmNykx4oWFs+jDkYT7ZzZXdM0Tdo4lY6PWQdlLcIFo3ATY2yPpWM2mnt81ZfoZdQBgzv7lJrylptgYqj+bs4QV3qTKl3L2i8wAelUdYb8lZTNkhT/q7lCEB72q3qesMxoyLtlP6A6FI42Xwha69sEmweU3t5XC0os+RtpmyWLfR/xrlbjdZLFMC+RC5Rl10qWDfG2jOGboB8j8o7TLlMLOci20Q8EdSP3Bfk946JSL8wFEuUES3Nx1M23akQgviRGqHVlDaJ0fU7UjEF3LJhOfa5whVTy3ZT4noV8TtdYEAIQv4u1jiWvYh0mnK5Jg9NsNG2OgKS1nZxh213OstdpmzXG62/k1UtoTNXmLJTFfIzIrX3jci7THm3svCzk65tVru+15T3yfvpaR7IkjevfOwuudKUq/SaZ6TsuG0xxHEUz/vh/Od92R0gWCw3yI2GfMiUD8tNgpOH/Iq1MdZhX5iIMdbM+tq6utqm1SsbG1YxUWYO/dUrT79U8+9mUz4qtyg47bCUxSn5bmDYXYQXuuljpnxcM9SXiUXbDbmdJaF/0qVSXZ28a/ZJ9rTsMmW3fIIXfZdp7qY98PtDblZvzPIpUz7toEMsz5Fua7po9er1VG9c/oODi2i+usaV66hJbcOq1W8j3ZrGDfUrNrIk1nppS/Y8xU2x1oSV6UqRuL1/DJ0zWpANRTAWZy/n/8Peu/p+6JtPYPKtdCrHBLbJdkNXx1Y7tTH3Ic/IpHbWOZ9fx/GWFm2nQO7KeKcaXGDzx1bbUvN0JXIfav1Wc4d6dN6Idz730kuv8hQnc2qbdZS7mms8DJu+hfwTXDI61fEbUHDpqBhw/NzV7meVjzEa+oJ4bmv5kN3zEF9LDDlIzw6oppyJWx1bm62y3JfZMnYEnSNXpzej3djwaJAQZ/SZcT6blZ0uWDzofjUGG6mFxrusHDwvO01w8eiIfrz68rgT3OPyH4DKFg0xdypvpe5c//wpW2jIo4Jp/b7PZQh9BRxjA9bEY6P2mpjmn+leohfoDkHp+clkhvc6q7PezrQlm9MTiuTJoDwlTxvyjCnPyrcFs3uZxxLbk+12TZ0jCndYLVY0k0yxmJR09H17uq/J3E25Ay6gSnE7XVaXTLZ3jeKUfhs37uy0j28xd+TIe+cPXl1pxeNNDIGlpXJggiHf0yryHG/+fCuSo0H5gfzQkB9pH/FjAuag7Tl1cl+b1+Ttcsf/v11c8otH7uIG6hiQn+qlXXt3KUUR9X1B9X3RlG9heqn8woHlsTSYm7j1V7r116Z8U2KlEuPEb3XiZVMelIdK5Xe93z6OI2Fo+z8otz+a8nX5Rqn8eYBkI6R2KZ7k7r/p7r+b8jV5oJR/kODcv3XuP6YcksOl8qrg7cct35ioAvKaYLlzS+Zt2qEefJeu0qtz7koXkQWRC9O6yjHhQJkG5A2Bl3e8CYaHrWiJR0x5WB5igtcm2AA6aG2nDY9v1N825T8s0f/5gd/5WMKn8y3Q8BQL5owpbg1PSb/GaihSnpMjxqkogUfbRoTlM7iZLc+dfPNIClPlrt53vIpp8tk+6x6+f07uLrx/HiH9JSXHIf0FsfOcjClcv8dZ7+b7DMx0eM3BXOeZxef4nAYqKV8g5b18a4XPkefMigOQisMwNh9A8X4EOSzlMLQfEzk8cbPvAML7cRLHEU7P3o9TKir3Y95ep2v7In/OgMGfs8luOsU5iceczGNnUOFTsBhlPLQGC91DZ/NN1AgV+zDvICoF9xX4FDkr8zBLf9nn0ldRRJ0tVfqKQ+SJgzjDg97Tg44SlTy5CrPkS/mTZAK8lAi4hzuD+3D2EUzV0WEsoxbn7sfZFVmc1w2Dj5W6kMWa3fB773PJfftRqxTu6z7U7sK4At0kd9rrUnnvO4x68m2sy5GsPwi2tvVVB8HGbRdmcPAOwUOINlRWH4JN8Q4i5sVF3cderKjMIum7z3Gd6rPccelC6nUqpmIRHXm6Y8canIklOIvrZ+NCji7DUjTjHLRwJoFz8Rmch7uxQpTTRBgzvSVzSl/HJAPbDFz8KlmIfJkOypl1GU2jbXf4MNKbK6YfQhdwADvrq3xZvLsqi/f32jfkWHENpWrCJGykTBfSzh8veGiV69ETC3b27c0bLour9hYUyzHazCzYQmYXM2IvcYT1Qkro83sKHFfrFJ8n9bf/bow7jGs3hz54ADc82Mt2vKPIZWRuUb2teZbTKeRXCiwbGCQaJicoOyk431e3lycFYFKga11+U6D3O5uzrZzfxpU2lKLd4WvA02iQkrzOL/A+0xV3ekVO1g87Dnbl7sFH6d6B0ZpgjiQp4Fdlj8vkCtchSyjY7ZXcfEoWu+ur9uFOHfPxsV2YzLW7K0LdVT24l0yVUhcr9+G+LPb0RlAuHzPk2IVx2M6M3IEIT6jATizAuxxNApDXsMDgvEd/JedKcSn3qCoLyXdf/uDddKhCAt8nHsABJuFBEFC+VuES7Me+gU5+Py32AWb+LYzaW/MeKaXCe2nM3FH1rkfKc1weqjyIb6ko4d73Ix5mzFP78AwdVbmncEQOJm7PO2TueQaiZH2/PECCe53c8Tusp2pOqtSVPXj2IL7rJbttB/D9PQMQ5xMucO5jFD4hl7oCLqLM6pFpAzlUuZIdHcjnTkrRJjFXimZaQm2Rh9OGqgrN/R8qgP3Eg+qD+KlCg5Msd1dUu1GSU3EaOQKfp5fuYTzeSy99kdb8EmH/vl7vRZjaruT7qe/lSLknX+ZKvuAwXuDJP6+vrDqEX7jnVjnn7ia2E1Cr8oj6ay8G+vCrPGUPM/5+VOOB3lOre0/N8lT2h669/kqrB/i8rjrs68Fvl/irvdWlNVn8Pos/LymqDhdl8XffZVn8e4kRLgq9msX/NKKZJTPDRtj/EJZl8UY31oWLJorHWZxREfYf0Zx3yk43AkoVYfnpxhz1SbjokFDNg2I4blEuh4gknBhPZO1VJ5cOWQp3gHWyhyXoICHzEB1EOMHXHNVOh/8NLGc0MZb4Z4uBkmO0gsGnLzdVWNNnCRPHP4scX8Hv3HIzjyZXp901UUL1FY+xVkyUSVmZshvmYZm2ueqAnPRg5RGW3z33y8mVWTmloXqizM8KhwsX+yb7fHcjpISTfYfkNIIxyTl5J0pJdoZDdmZfVuS+JCvn7EIgtKybzgx1u2+RbvhDR5f4eUpu53lhf1bO39NQ2MpYnYXbmEBrXAMtIYaCJvThm0TQh7n6CCPtUZyBx1hjjmAtHmeVeQKdeJKI8hSuw9O4Hc/gDjzrGK8KwdcQomkC/tdRbkiVhALjx60wpOcYTtB/Ixd1LScGz5yl347dmDnVrR0Kyydl5QKnKZB10qe85+D9Ofrw+wSVo6VBbVvd7Sdzs676K4bIxsMkZdfrkkbcPiLg1umhqNlhu9SXc1YZz66orDoCgy3VJDrL1yMNNGlVj2zskYtyBbw3zHJ89joWORWeY4R6r1N8NXQ0aHR4TP+RXe9sYRgt9eh1oVBSfU4Rmhn2ETOycnGPvJ0ZW0X8kK0s2r6BZ+eqSjdD/Qt5tJ1BjryRuBxXuGB0sqt+DozEdkHBOaVlYM2/kgF+FfHnZlaQj5Ldw3kB5ec8oZgUPWHfPtmmFb9yonQwaxf7nZkeSe7CCZxLcW43DB8R3Lu4aHLRLsxUfJ/s34VgdY9kOF/t7MjKjm5WUK65r+/chRJnSBIhZOgwbDjA4Nsb9mXlPUsCYeMIpoUDytZUlrlzsvKBbgTDXN0v26qqw4GsXL3LcaI/HBhouUWs8cDV1OYaan0t6+N1OA0fRCOuRww3sHLeiPfiQwTMD+Mu3EQI+Yhj4Rcwofg1xvJ5cowWMhxIiOa9eVQY1oSIY1qhBi8xFojd0eAUrVyvYYITF9NRPIgy91RWR5XVsAQeffEXHWO1H4kmF4AyPE0hHI/S298qNIs3Mxg1G6o1S6dfM0muiU2S6zrul+uz8pHdGF+RlVu7j71U333sFzR8fY/ckZVP7uWWE8liBo3qPGWaJhTmyG2u6ec6IXQBV9dyvZ6U69js1pPmrby3NHJ9PaFlg2PucRThUkMe8Z5vyG3MTXnM8eARedyptCXyBOe+I9/l3+9T6p8478/Lz/hXRz+XX8pL7ug38oo7+r38yRn9Rf4q/3BG/5R/yX8dDv9zfr7uUh6TVzweR3yfx4sqj79I/7mh4SlCmHgYoW3DnoAn6DER/j9QSwMEFAAACAgAAABBAN/OEW47EgAA0ysAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvS2Fma2FMb2cuY2xhc3PtWnd4HNW1/53Vau9qNS6sq4zBizG2uixTbCRTZFuAjCQXCRkZDIx2R9JYq5llZ9a2DIQOCdWh2xBCFwRDwICKRTAQAoGQQkgICemk9+S1PJ4fzrmzRbvSqpj3ve+9P6Lv2yl37j33lN9pM3rr4/0vAVhOf/PBhRwBt4JceAjTt6rb1IqwanRUrGvbqgVtgmelbuj2qYScwqIWAS9hsRntqFAjarBTq+hS27vUiqDZ3W0aFc1mRA+uV6O2buum4YOAT9LNJ8wurB+m3GRHdaOjuq6oJQ9TMFVgmoLpOIKwKKRtqwhGOjSjIhI1t+kWU6nYasaihhquOFvuVG92EPIiyS0IhfWTY6ZaYAZhpsNEzNbDFeujZkTjh5rlgx858jBbwRzMZYkjMbsmHCb4E1w7CxrUSHVRixfzCHPVcNjcXq7GbLM8GNVUWyu35W6WF/MJue1q2NK8OJpwhDPFbG+3NLs8qvHRiwDBbZgGT1jIE9o1O9hZ3q3uKN+u6nZ5N5NYxKquXLrUi8VsD/kkYobDvDpoRkP8uJB34MdyQjGTUoNdPFjKa5gpL8oJvjZV0rT0nbzHUhZn2UnLKk84wYtlLJFmqG1hrVwPad0R09aMIM85gXCc3Ec3ytvDekenZPXimGbZVjmrqDxoGgYjgZXoxUkEqszHCpwsUKWgGisJUzJ0RHCZ7USV6QaPQ6n6nyPpI0UjsCXAPlYxGs1hXTNsi1FtWLFuLRr3g9WJO4HTCSvGcgFLi+pqWN+pSuMl3G6NlhzVoj6cJpF/ClZLN11DuDId8MMeUj2mk2XukE77E62JR4QzFJyJswjepMyE0izURiomqZPqfKzF2QL1Ep8NGfhs0jigHZsFmunG4ElMYh3WC2xQsBFNhOLJ787+plqW3sGxqSBdm6vZieNexFJK8ucoaJG0p1ma1tVsrtI6dMNgAwmcOx4OODCGYsEkDtYn7gQ2E046HBw0paGgVaJgE7ZIFFxAuOx/hoKmw8ZA00gEXKRARRsjICntuAhIqSSpjWofQtAE2hV0oJOj3rA46yJyR5WDey5HQLtHpqZ04yefV+dhK7oEwgq6wbYsz5aaLJtDv8SLzQq1Fm10QrSTd5i8HT/7Ryc+H0sYUXAxJFi0HToHWkJ1tkyWEFANdetGRY08Vo8mV7RZ8moriGEbqyyqRcJ6UGWSM9Lm1hm21uFoZgd6BHYquASXEqYOz2hQbVZVDu/BzBfW1RXV+fApXC5whYIrcRXnqlHUeDfdsFvUcExzyoM6Kdk1Cq7FdSxZPDMSVn5iybhCkBQ/LXH5GULJWLgcrRJn3Y0KbpJFTS5brE2TmLhFhoRbuWqYIASkUCDwWcKS4Qfs7sFYNMq8V9Tu0IIxOa12R1Bz5gvcPk5x5Phraq7k704Fdzn8BcOmxfzdg90CexTci/vYeMMMphaxvjs0e7Uas1itc5K4deY0d0bN7TK1M8v3E04ciwstGjWjVkVNzO40own/SxPgAcLyCZauNxlePS26Gc5c7MNDeFjgEQWP4rEM/lO8cW3C/DdolqV28M3MDAkSpsvH43hC4AsKnsRewpHDum+PGU78zAi1Qbk7YVY2g3KYfRpfFHhGwbPYx+XlZGDIPhHSrGBUb9McT2Y/ahgrjk+E6zUZhDZqVixsswc+jxcE+hT0Y4Bw/CegwTmNiz1npFHt1pjFJYXZmEkD3hkxOxbVePP9GBJ4UcGX8BKnwkmsYc/ukGkz01oJHfuwS4L2FcJpE8DmHKPLMLcbDtProqm6PAUfL77Mqg+GNdWIRWTJyyDz4isEwXSYLFfObzB+LK2jm7XDhbIPb+Itga8peBtfT8Z4W+/WKtbEomrcXTxm+xq1x5LOsjbBfcaMaknkmwq+hXfYt2yzQQ+HdcuJZWt9eBffEfiugvfwvYxIWW8aHc70OGQl+tZmQbIX32c3YBtyYW31GMHyZGSWMfgDBT+UATiHC28ZZ38st/mJJFWX1SlW4Gcydv18ODv/X1Wpv2C0TYDZRm27Y2cfPsSvZPD+tbRAlvjeJAP1h/itgt/h946pjXa9gw1QNarzmsjXkntWS6f/o4I/4c8EJZ6Dko589id15NVpZFJu/Ff8TeBfFJRKN648bAoC/5bV+zO8xllQ65QIGanjPxT8XWI2RzNCspj8SMF/4aAsmEwr0RmXTLo1LlrrB/CxjLiHuNZlPx+vD+cWnCsdNeQUE1OIFHJRDrsaC8i1DxdqhWsnu76oRVAuYenkK7t4ieWDICELs8fYdShPIR/lM3q2yUJkXbss6TKcKFn7CJrCIW883tbGz16axlk5bAa7KnzkpiMYwuQn1GeBcJZtJuVWLfk0k2YJmq3QHJo7XocxSgfc9FtsdsKGcQqrMTSX4c9pxUwiPeTTPE4PdGRG3h01TdBRkzJafMsGzVZDqq36aD4tUCggYeuJvxJh5NJChY6lRY5MWpdEz2RRu7aoxQ/Cx5LIEoUKqYjTA+tlnUPayYljeXtmaOHgSiWcEKmUq7exC8PMtPculStUIWXJC3M6cGpgH1XSMkHHK3SCfJD2Lq2px7K1bnZPQzXMZs5A3OTQSQotpxU8uL6mua62cXUt59gxchRVKVQtaQrbbGQSlqBTsjaJmcGDyZgxezjF0mmEeXW2FQg7/hcImZoVMEw7oBrWdm4EaSXVSKyvGlFQpVXVb9IahWplws0z25vYwEbIkhY4U6GzqI7NKF9WEeoKs0kyTpwd1UfHwWNV++hsqhfUoFAjrRsvzo5FQTYptsYcmNGRzV5dYpxxv4E2CmpSqJnOyegX61JLRadqNWo7bKc62CxXbFLoXFlFuQ0eFrR5PKcYgzsftdICedii0AWSVk6X1iPookz0OOqXs9oUCspZuU6oyyeN2gV1cOAmbt0WTy7qyu5n7biBLGVuQVsJc4fJJuC1UWuPWWrYRzoe9sNF3QoZxJF/TrfapbF8QdXepNudUlJbNaQrnpwFTVl4yFL58CZUI/NMVCGLWPmiXdXDTll6fDrR4f4nncjGmCERmPIATgHbkq2JY96aaFTtqef06qMYcvzIoR6pzZ2ETYXjZrHk2+jqNDhJOhnRJdWxrNLTXk6toEsVuow+JWUxo7UMFsLCwgmWxRPGFQpd6XSM7eGY1ZlPV0vXuCZZnKaY8MNN10mjXD8ioo2tZ0HcYB+dmcyi0VjE1kLDhQfdSDcJulmhW+jWbMBojpoxp83zqKFtepAviia2UYIBP8edz0qebyOsGD/RjoeWG+kOhe6ku1i53WrPetVi9M0dg4nNgu6ZoCCoaTOjrAIf3U01eRz87lXoPhmz3ZtrN66TFrmfe3j6/HB5OyLgyTd9dL801EMKPUyPyNf0odAY/epmHxdTjynUS4/LlxZqVLb5h6+LBLlcxP9WCuI+esEEwYHjeZPeYajxjm/jYQTqlZPh79TqcYmOqlYmTdS92gwxw9PqdUNrjHW3adHm+JsGtxnRuAp+8LBePo16s3R4b/2q6zZnc+NhJ872iomb+SZbDXZxKZJg3ZfyOAbv+/+PBMhilVOzCrVyog4gbjvZMjiNyqT7BRlaIhGn+h3VIh4OlYtGLJ4k3g6nsfkS11pjZyL2N92SccKx+LSw2t0WUhfFZVu0jLC8cGRimVzK5lyQoOW89FxUOXJgKddDKxlA8W+6viZmPqidoUsupiSTWrkkzCXIKtO0LTuqRriG7zRD1jQPfdVHb9Jbgr6m0NvEVeDCYR50Y5vZpVXUO7vJqr9dDXLl1EPI706/ezs9oiUWxTc4SzVCYc1aVG+aXbHI+BJnLGzuiWif7GF8y/HXFo1+uloNh5u4rKyeTp2slW/JCuUdhV517t6Vd99R6BXn7j0ffY/eF/R9mdx+QFg0ilhcuHjhdEZSS/f872spMf288VuekRJ76YfcqDjhIkClgXgnF6CqAE2nHw93XRP1v9ME/VTq6WcKHaCXp9OHI5aOg3Ev/ZIbgQQHge2qFQhpYY3TdCAUk1MCdqduBaIxozzAbhfQub/pUHVuf37NBUlzpxaIf0sP6EbAThDRE33QNi4upUuyNASlzjC06OowFxEad1y/Y7RPHE4Z7RnfgTzxkCDoT4TjJmVRQX/JKMWyTWW68cmoxBS4QPQk3JgnG0pO+X757xTO+Uycxc+e4msXPc33KtpS91/kWS75ZYVHnuGR93iNm897ivtBxUMQraU5/ch7AcoQ/K39mNlYVtKHWWX+Av+R/qP8C/zH+I/1H+df4i/yl/jL/BX+Sh4/3n/iAJbzNCZwSmvZEE7jlTWJUz9WvYDa4uednzKAukE0upBx38z3Q9gkV7bykvMSp36c/wIufJa5I5LHYvicoxslzHUpClCGo1GOWqzAhTgZJqpwOaqxGyuRR/voOa7sWUbq5hV5vPL+0jcgBhB8hqo8xaXPQx+AuQfFs9x74sPOGP+sN5DvOWoA23vhk7d9uGwAVw9hSmuJnNGP66s8s9y74S3w9OGGAs8Abn6mShR4Xo+P3FEgXsGu3cgvEH24uxe5BaLKW+B9BZ/bg6ny/Pk98BSIAwW5Bd4+PDiIXhfk9sxlPstzHnYlzrdhATY79/HzbWw/qYcqTOXjmfCyneVn79k4m2fU4xQ08tU6nIP1PHsDtmAjOtCES9CMW3h0D1roeV65Bfneg5gtMOUQZkAIPC3gF9hKJPC4kNCSQ3ThIXiyPc2JPyXXnFqBew4in4/TagQeOoiZfKQXeAsPg2wXfToBuj423MWI8pWEXEj+9xGfFxaXONZ/yoU+PNeHwU3uvQ2lfTjwCl7ejdycvaUHQA6gZ7AK4qLPhqxwz2fzb+HRCzCTDR/ARY5YClxNArsOQuFjOhe8+7W4LrH7AKtN0mjyv+p/zf+6bwBf7cM3BvBt//vu+e7QAH4wgB8N4KeNjMgPW0vc82/vxy/L+vAbh9c/SF7/InntxYwqd4HbYfdfpUHdB55ldgM4DatS7JazfYB2CHQy6zrm83UAXYzXMOO0m+dGeLaBNYzdjbjYEWMOXId40J3QsuDJfNg1LUMil/zImZDoNSYv9Xl1cR/+PelXg/hPF+64H0cWZ4z41P34b6CPpANeOETuVvmojzw5A+SdQVOpn6YP0gwXBqmA8DLN76OjT09SWDBIx7hRvICJ0HFJIhle/Kxjbnlc7HhcDLOwjb10O6NzB6OwB+diJ+vgEgbDpbgKlzkS54DKRkj3d7yTCFArZKDjcyB9L1rsRBBlkIpdeBnv9lHZU6kw4XHmX8GMuCgnToUqeVQy9NwALd1HJ/bRyepyd4ZmFtxxH+7mp7PdWh7rbeoQrWydQaf20+kH5DzfAK0epDPY/LS2ylPgGaT1xIGmTV61SE21Vokydng6Tx7Of5kulGeVz4MUykUvTqzyJvdzpjm6HCI9aYD4Wm8fde2nMNBPkQO9h/b0HtoiUXU+a3An6QndLmOoA9dAfnM/moF9Aq7nGZ/hObeydm9gzd7E/n4z7uLjXsbiPtzm6LkUgp3DveQgjhC04RCOh4f92S1I498GQa0MNNI/QuVHcMns0k8DCSNs4NgkITazWGKshC3PobGhuLSPLnZQD1aukopPcSe9m8f28Og9HDJ2s7Pe6/Ag4KoXuI1tRIO0P45gKuQFXn541xDFWvtpe2NJcdl+2gFG4SWOoVmJl3PxvNxdNkhXcRcwbIBjUgaYxyFYpMF2ubv30AezM43MNp6TpvP9dG1c08Wz3T611BFrZmMxe/sBKZm8cgSUol/JCt/lnG9hQZ2zRGpaQH6AZXiQAf8wG+URHINHWW2PcbTrZeg/zvOfYgpPsMm+wBSeZFPtxZ142lFKITwfo0jQ1dIOH2HJ4kMcNzjMTmHnZ+s4/l/HUdaTiKdD/LPIThhnM/MnOSxNSFUyQDfsJ+a1ga9u3y2hfHdraT/t7kW+FJ4vI8+kHFX+LyjYcY/AvmQUPYhjOfKcKehF3uElOiexzzw2tDS1y713hK9x6SD/qSEx7+SExxZIw+2jPYP0uXi+d64fiEeJ+PKpDuMvQn6ZnouXprtkWZggcwqrU1Ymx5VkCVWlZcOB6kEXNj07gqOHpvtkJZ4gVcA/SYpGTruEp72amraAGZfTRGnZAD06iuY2eOnLKSkXOnpj/c2kJzg2PEcnjpy/iMuP1xw9f4Ved9zWQ2/w2Dfom/yLX32bf9/lVR849z+in9DPnftfOMdf0W8cvedw9v0t/R4FpNGT9AdPHv2R/kx/RcE/AFBLAwQUAAAICAAAAEEA7C6uwBgBAACIAQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrJENsYWltLmNsYXNzhVC7TsNAEJyN4zgYQ8ybFEgUCAEFFhUFiCYSIpIVChAFnR8nc45zF/kc/xcVEgUfwEch1tdQ0uzM7GpnR/v98/kF4BqHPnpwPPQDuBgQwjJpk6hKVBE9pqXIGsLgVirZ3BGcs/MXD0PCaS7aKFsWQkXLWrfSSK2iUq9qlVRRrLP5yaRK5IJXG5nNBXuE8Z9vrFVxQ/DedJVLVRDolZWRlVCZYDUl9Cc6ZzqKpRKz1SIV9XOSVtzxn/hKJu5lJ9a6U5edMWE4E6Z50KbxsEc4/i8gIZgqJWrOaYwwBNcmxhU8/gfggO3hMyOsI2DsYQObVlP3Ka4jVkdWA+7FB+jdjkOuA9scs82WXd3GjsVd7DP6PPWYH2D8C1BLAwQUAAAICAAAAEEATsHJ0mUGAAB8DQAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrLmNsYXNznVb5VxNXFP5eEhhIHhIiLpFWFIJNoBhcWtAotaJWIIAti4Xa1iEZYGCYickEta2tdt8XaxetXbWli221BQR7Tk9/0nN6+h/0f2l73yQsgYDUc5KZN3fu/e69373vzvvznxu/A6jFpBM22CU4OHKQy+AelEfkoCbr/cG23kElYjLk7lJ11axnsPsDXU7kIV+Ck8MFzrDCUk+aqhbs7Gzcx+CMy3rUGE49ePyBcKZCSNiv4CiEmyHPNNrNuKr3MxRPa1qeU9JQPjxYKaGYYxVWM2yIKiPBSKxf0YOxuDGiJlRDDw4aybgua8GwERlisKlR8roQScJahqLZUA7KiYEWOebEGtiFlxKOu3A3pWqYA0o8wVA4J25SpLBLsUHCRo4ylGewNJ1BrnIsKWtkusofns9hKNAjvFRwbMI9xKNxXGfwh2+Xj69Bk9VhoiGASglVHPeimmHT8swoIlONDClUQPecgMIG0eFEEDUStnBsxbbpIs68ZsjX6NYla0nFKnqT0L+P437UMkgjQt7Wx7DS3xSYj+zCDuyUEOLYhd0MBRksUkhxZdgYIdRN2UhaKBKpP8CxBw+S4wFDi1pUsx7hpoFjH/ZTgLEk5ViXBXBZLgTUQxwH0UjhWblRDddmNG6DoWmkSjyHPLRpmjnCaCFtORJRYuS7NEO7L6lbumSmJ5LDSpxctOGQhIc5HkE79Xo2ZMqvz4jvlyMD1Oj+JeECXQKwk6MLhymKhBlXZCp3SUYUKanoTrpR2AzdHD14jMFhKgkKeu/t+y+UNa1DcSWqRmRTobwexxMSnuQ4CplhzSLeqZ90Q1daZFMktzFrcrOgAau4EY4oqE9yh5ST7aKHizKyIxF570enhIGMLqMXHhpo3SK0IQ4NYh/0qZqpxBl23M71ovw5YSAm4RhHHNQeJQv00oU0xOzINY2wKihen60iM5oWfUmOERyn4kdSYoYa/1I2WRpYwsmMOSx8Cwqf5nhG7EF7v2KKffQsx3M4Ta4SqqboESKXUcvndDQ2NFNTFoj2MmXdtLa9ndrcSXVrV/t12UzGSbk5cyLuWjhklzvP6kPUhA1GVBFjVtWV1uRwrxLvkHs1kkhGb0KJixFR72+6cx+BLkqp3ZQjQxRrGtou94uOUhOtygnTGmw9FEhUkaPzv1SCwpAYUvOFWbIW2RRo8nBvVPYJLN/WeZ+AtJ5wVpjWS4Xg28JQteyvgLDnaXtKxFfzv4yJDmc7ySPKAVVwkS9ebhZBMrhaaSC0KKII1L3uvYZhUt/JsRbFHDCiicJcXHTiU3wm4XOOL/AlQ9lsdqo+YgwpwbAVGFnIfbJoVGpJ1/Dcp7/mUpI2Sjk4SAcGTUn4woYxlIyFstR8EcOOkzHlzl6mXC5tG1j4tkHWtHaVBoUblxb5zncRW1876Vv/DccH+NAtfuWFEr4Xsh843sc5N86R4Cch+JnjPZx14yyVtlHXlThVK5EQH6Acq24SxhgqlsWbhAkaOEurUvOnlLEFYkoCDnhxBqfp6/A8PdnwAtzirEVrjzgQkfxFS/4SXenoQtc8ktFBka4v09NO2GkFrKu8DlY5CWkCBeMoqvwNa7qvwzuOddfoLcMrdF0BMVWKyedGWpfR+lW8lsb5m97l0P1MdeUYiiaw/jxqaOW7iWNex01oYu11jMF/C1LpKFzWegKbJ7F9HP5RNHsdt8jtGNZVT6HOhsOjqEvrc6+jNKUmBPXn4UkBu8TNPo56y8rrmMJeOw5fs9IV4ZZRqqCUXfCjjsbnblSimU5gR1CNBDYTaTV4nTQ2QOqXEPgXdIaW4KF/KT3CRhdHnse9mpPOGzOE1RC6IKxYeJ3CAYYbaAKm0GrDLFVOqzjbsBLb6f4m3pqh25ame9p6Ch0MlTfwqMA4YsOVeXTXEuF1VORaWr+Nd8he4DSmcSpSOL0Cp8/CUQXOoA2T0Kdg2vAHTlydgfRQ7UAHu2Iiw4t6+Gid6o933TbRyekw60kiEigR8FVTeErgBMZwyu28DMkxCof9ygzPuVYkuy0uc2Dz7mGERdskjdVGPgVWVZVlfwnltKi/gLVVqQ4QVUytzl1cBLvOws6FvcJO4E6xL9Pg5en2dVV2E7rj6DhOzRYhZbyN/H9kAX6M89aOYVTdC1bh7fiE/l/hMkat1bf4jgqQWv2Iq1ZBxT4L0PUXYuxXjIN2xX9QSwMEFAAACAgAAABBAI2I+k/HAAAAFgEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nJFJlYWRlci5jbGFzc4WOPW7CQBCF3/BjgyEoN6BBkdOwZYqUSChEKJGCRL+sR5Yta9faNT4cBQfgUBHjpKCgYIp5TzNPM9/l93QG8IZZjB7hJeNWmTpnq2rv2iIUzqrSHb3Vldq6fPHDOmMfY0B4LnWrVaVtrr4PJZuGEGljuBaTpp/b23rX+MLm7/eT1z0h2cl5w+uiYsJIfiy7mNgvDs2HC02MCWH+AIww3VjLflXpEDgIyj9pRCD00RUJ8xCRuD5i6T2MMP7TBFPRBF02wVM0vgJQSwMEFAAACAgAAABBADvgEw8YAQAAEQIAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nLmNsYXNzlVFLS8NAEP62j6RNq9bn1YtIi+AeC1a8KIKQKhjw4MltOoQtcRN2k/w4D/4Af5Q4SQ+CHrR7mvnmeww7H59v7wCmOPLREjheUiXjPCEjc5tV2unMyFVWWqNSGWaJj47AaKUqJVNlEvmwWFFcCHQsqaXA2Tj8w+DkkYlkZ5MnAU/lORmWXYzDxrIsdCrnKp9t4tKPdGJUUVoSePlhdBl+rxoVVptk9hu52ixOu5vSqkXKce3x5FmgG6eZW3c8DyLWxXSra0KPxed1oMDgnlwxp9cFWedjX+D0f6ECwztjyF6nyjly/Gtr3BPgSNSvwzfpwkN9Gx89xvuMthBwP8CwwbewzVgbO81khN1ax8w9HHAVNJXAodf/AlBLAwQUAAAICAAAAEEAl/8z7AoEAABECgAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9NZW1vcnlMb2cuY2xhc3OtVmtT20YUPWsbKzYCjAl5AM3DdRK/wElo2jSmpMWBAjWhjSlp6CtreTECWdJIMjP8lf6GfmhmmmZCZ/oDOv1Nnd6VNWBwYpxMP9javXvvuefs3n38/e/hXwA+wXYcIYQVRFQMIMqQ2OX7vGhws1Fcr+0KzWOIzumm7s0zhDPZTQXnGEZ9p5anG8Vl7u6scTsOBeEYBqEqGFIxjBGGG3WxX9TshjCLtmPt665umcVdq+WY3CiuiablHFSsBkNMs5o21zxRZxipHEMTbElCjqpIYox46O4TwcmJbSWJ+7iKC7hIZq5pwiaeK5lKr4yUKy3jhVPKdmTZbpmaJ/0W9LJluq0mjQ/iMiYUTKqYwgcMQyc4MSjblrPItR2GVOYMpOxmnBRcVXEN1xkijs8/3z/RzSQYPpRK0wx277ijKS39X/OQpNq4qeIWMgwD3LaNA4bZQLJfIlXP0c3G23CWgqY/nzkVeRRo8uRqtzzBsNiJ1C620hlA2e6IQcygqOC2nKM7DDf7k86Qyax2C3mDNKr4WYarZ8BSFVf1hsm9lkPK7p2s4rl+Es2XqD7KVl3ITaCb4nGrWRPOBq8ZZBmqelzbI6igH6XFECaV0oPMqQ3Tf2UxPM+8F893SRHT3Uctp02ajo8tqiPNsFwp0uDNWp2n20rSdxnW+94W/S1cVw4qj9U3VG9faN0mWpUAXu7q9G2GeJWoamJJl2qHj7bjjAylk3XBsjzXc7i9Jrwdq+6ORLEcxwpWFXylooI1Ok+Os+jmvrUnihU/BUXwbToiCZBhsNnZ+6dTURDUTrDMzboh3HTFsvZadm+ZJwI3DmzxfoPtlL1js92jZW4YVd0TpQTWGW699VzotGQ3af6+kafrExVlfJ7AxqnQHqUxosA/mJ+qeChDnzHc7y9rt4lofC+xflDxBRYS+OkU1rvVlLpimsIpG9x1hUsbvV3xCmp0n/a1zgroWLjS25Vw2864Q8RDdMXcpf+kvLap/RFdriHc8y1j1D5HNnob0P/H1CsgTC0gkXsFlvsTyrNXiL1E/AXZGD0oAPmiAL0HIn4kXXxB5CLZ5chU7nckfkGSPvH8Ic4Dr3EphFzkJRIv/NwSZZjyAEN0qg9jknjdpx5lvkBgn+IBOUnIWTJJt7Fc4Q9cyecKh0gFcMd82khjpOE8KboU6CvR6Bw+C7hN0FeqCoV/PYqL+pYp+p8/Up/yZ4vGcuGAbafm65QjlQjJmgr8S2SJ0HdSii1MH+KGpJcN42k+Vph+jemBLqLjGCXRE7iYiMuC6iAoR0O5304RHCe/8lHCFCWUfvFcLF84hd/2H6LxR/4ULGKJvteo/yX9HuNrVIPWt0HrO2zhR/xMXvIpMENl8jwaA4cGgcv/AVBLAwQUAAAICAAAAEEAKHI3vRcFAABZCwAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xQbGFuLmNsYXNznVZbU1NXFP52bhvC4Spg8VYQxQDBA9411Kp4rRGooWq0t02yCYck58STA2pv9t5/0Bn0rTMtL31oHY3aTjud6Uw705dOf0H/RsdhStc+BAnBanAmk7P22nt9a61vrX35498ffgawH58H4YGXw6fBjwBDw5SYEXpGmCl9ZHxKJhyGwKBhGs5hBm+o+wJHFcN6d9G0Y2T0qGGmZfK0yE/GpBMEh7caNdA4ajXUoZ6hPSln9EQuJU09Z1szRt6wTD1tmEn9aCIzSo4IVySTDPXRZVTCiiicRg1NCiRgy6w1I5WqWUOLUvEJy5ZGyuRYz9C4bDpmS+mG0roYygYNG931WWGKlEzWYDO2cLyooR0dDLUrnDJUGY60hWPZDK2h7pKQzhT1kRp0YhvHdg1d2MHQtHoJOZsU+WF53XE5u6wsujX0oJfBZ7rq5iXsEqYjHH0MXZad0kVOJCalnhYTaaEnrGyWOBOJjKLsGFFnmCmVhq6hHwMUc8IyHWGYeYaW0GpYFcBm7Fb1GAgSI3s17MN+IlVkMtY1MuoNRStzSlDVOIgNHIcYOp9U2Clr2jYF2eRyGUMmlbtBDS9BdU9a3mAYrNxXSSYxx1aqIMI4ouEojjH4penYBLiLmHw6YkLm80PEkG1lTigbgjmOExwnNZzCaYadazNnqMtJO2vkVcJjN3KSYeCZMWRGV5hQc7+CsxxRDecwzNC3JmtK/mg0OnKRQV+jW0XgqIZXcZ56NCccaljaf3ueEr4t81TShNTPF4XRRatIFcYYWDvHBdopy5UamhR2TF6dlmZCBinJSxriuKz6XmRled8/LutxvK7hDbzJUG3l1CaigBnCz6Z1ZGk1gbyNSxyCIVSpjfKb0JB045u08nRoTCDFManBwBRD/1pJYdCWpp7dGKtAihXKqDSyT+mJJxqq0C0NOVxlqClWdjGG/kpiGF22oBDyKgQ6pcJrsVMRXAriGq5z3NDwDt5dcZss1pqInrIMIupE6UFV2jSRK/838YTOoX6J0R0gnGmbMj248gYZrPSkOUw4neW2q3ypVadCZZdU+bCCMzFyuZu2jG/ISkp16RmmHJ7Ojkt7TIxnSFMbc0QifU7kiuPboefO6vkNK04jGHP74KShQtWKN/pO5Zeuphp6WgA+NKiXABjeo5EH79O4qWzcUjbeWDL+AF76+nGT5A8BdofGVfRt7bkP1vMjePw+qu8huCw2LIvrSGwl8YV7aOt9iE0Mh/xt/ofYyjCLCSWFGH5B+FAg3BZ4iJ0e3EJ9z10E1WiXBxf7fkdgbuHPtsAD7LmFrUtT7sLmvrs4oGYirmIWTTTdVlQo47mFL8PlTkWp094i1qxy8nffb+hYCXkLDS2+WdS77mfBfXPweffxFj5L+d5Fwxw4fdYtBTu3cPt7l7OP6P8Y8Qhi0ueyX48NaMR2rKO6bMIwPQgkttBZ046v0IGvsRW/0ivlL2zDI2xnTehiLdiBj12cugUcQICjhmOz+zvIOC3GPMIc4UDXI9Q9gmcenLTz6CRdh/cIm0ctG6Ll/yBYrOQnJNHLgypLdSTJQxKoRAW8XMDQHZz5ppjht4+TCLhLetxA/PA0HqGWU8+JIsYXpFTdcVZhROlv5FxTrCHwE16Le3sJs4CLsbiPpCsFvBWL+0kaj8UD4QJkAelYnJNkFmDH4lUkTcceYOY7gmOu7x5yBejkop+kATRjN1G2ByHsJe0+egjtxxAxc4rmGD51Y/7sP1BLAwQUAAAICAAAAEEAM4DjCFcWAAAUOgAAIwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xzLmNsYXNzvVsJfBTl2f8/k83OZjMhIQF1vYgSINkkBBAQEgVCCJchoRzBYEWH3SEs2ewusxsgqPW+eqjV1gptrT2UnhYpJCTR2trD1lrtfbf2Pu1tW+sn8j3PzGSTbCabpJ9ff4bZd955n+N97ued8ZnX+j8N4GLldj8U5KjwaMiFl1C0R9+n10T1WHtNy849RihF8F4SiUVSywg55RWtefAhT4VfQz40wnlhY19NKNFuxGoSZnxfJBmJx2o6IrFwTX0omiTk6uHOSIwwuyluttfoCT2026jp0Hd16DWhaMSIpZI11oqaernWCfYpGgpRRMhPmJFYKJLQoy27CBc2WYx1pSLRml1dsVBKCG2N6WZ3S8Iw9VTctICLNZRgGvO834ykDJNQ2uTGodkVq9lmrbCgztBwJs5iKNNIxM1UNqhN1goL6mwN5+Bchooa4fbstJqsFQx1PmaoKNVwAS4kzHBbnkzpKaNms1xZfF1Jw2QxFg7b/QY9YZEv0zBLsHj367GUERbcczSUo4LgSxqpVCTWzpBlrjw5RJxVFro5KqoIU4forNWTu5mWH5XIyUMN5qmYr2EBLiJUjVZmvLOT8eqhqCh+JRsAI14diVo6yKlvbiPMdTGBsaHq/MzTIg2LcTHvJ2wkQ2ZkJ0tkdfnk0FQMk1xDPBo1LMupy8dS1Kqo03AJLiVMc1vEdMVCxLYIZ5QPx7TOmWc8y7FCRb2GlWggFI9eQlB368lm40DKcqDtAtGoYTXWEDwxa3raIO5hblenYh27zcT26sdaXKahCRvYZNipzG7CAkaaHTpkJJMNcV4djzYKDIu8BRtVvEHDJmxmhU0OnJCX9tjMPW1O8ZP2umIOOVs1tGKbRIZEIspAM0YINu3aq50BS7gN21VcoeGNuJJQMMIR2DOYp0RXyli3q35nkrdOaCgfLcysFFyFf9UIUuwp+dgBXcNOhFiPejhMmO5CqGJ7HgzsUtGuYTciHLfGdz+m1KnH9HYj3BRvj8T4nrYLNbbP6IiAbEsxHzHEVSREjns56IwXF9mK3Bh12zSTXjg5pdtelocu7FOxX8LDAUL5OFZrc2Z5WHA8b06v5SB1ENeouFaIXEeoHgdwo2F2RpIi7i3dCQ4cNeNRGgnAzmDiekmKNxBuKB9tyy4zE97KJFmRrHsTblZxi+z9VsLiseBNIxnvMkMGpyl7sFFPsX5ig5F4yZiUs0OyNGpwu0jjDsLesUPwOFgmGZAGQ3irBKY3a3iLRCXP7ngyJRNv03AX7uaoEx8yp6pxg94wLQiSt2u4F/cRpiQyzGX++JhGGUwLri8GYauE43dpeACHOPgnbAmwZ2XBOJbc6gTVu0Xu7yEYk5f7ZCXOss7Hg3ifioc0vB8f4PphInUbQRvM0HbZF5p0lh6HzKph6HmPXdEUi+ZDeFjFIxqO4MOssElj4NJpnx7tMpjfOVl0c5ncrO5KdZmi44/iYyo+ruETkr9nTgCGs0W7kVLxSaYyFKpD8VioyzSZv5rGA0aoSwyy8UDISMjAj0fxmIZj+BSXIAzcoHMZSDhzRErdstuM79d3Rg2O2yfYs8dixTDNuJnkZMP0IqnuVZGkAIXTxPLRi5Mq+jT0Y4AdYYjHpkiSZaTEufouHpGk5QFTfWJEubjFNAzOaH48jifFYD9DCJS7F18VrcXcdDyl4XP4PDt0yhA6y8tdK9V0L1HnWiZsNI1wJMTZtE4y5hc1PI0vsdBMozO+j2sCwgXl2cEqrFT7jIavSP2mRpKNnYlUtxSfX9XwHJ6X8p63a3C+nzpCCFKGy7Kva/gGvsk0jQO8jk2aU/JwmiyTukw4Fd8eJTur1P4WcqTe+Z7Y114VPyCcn6V+SBghP76PH2n4MX7CgmyPiy3PdBfkEAzvWcVPmc1s8t7IRiaS+bnYxS8yNy+bEkZ/peHX+A27P1tpi7nK2KVbfrVkzBJsnBLEz8XT7zT8XnThjSS3GHqnHy/ijyr+JCL58xjyGGqxCEtdcnWFq0T2cKSM6RyNuBCNGGEm/gL+Kqb7N8KaTBVm3k4E4XbJXC/hHyr+qeFfeDkL95ucxjOvU+9u2M2sGxn15eBOuL58Aa9o+B+8yubq1I0jG8RB5bym4bQoJ4frY4Yikur1VbZZytHIQ7mW60n/MXMMex1OWBCoGvmErNd2Lz868IxK+Vm2ZW8ljwpoikqFGhXRVC5HswuhrKUrxbGLBaA2rK1vXtO4iivKcfrxQRjuMHKoRKNpNJ3jZafeYXB2Yz/fFknt5hH7ACeEjII4bSMu7YqHSvzkp7PYKihA0CfMx4TqxdEe0SqiOkejc0VO6qrGpsYtjauKmXhJMbxUIkoo1egCS/e74qYRaY8VQ2Um8RKVaTSLZktTGZejgzkTqlnFQl+kco0qKCguF0sZsbDE+4yIJSHbR1UaVdNcgt/q3eqT66TfKnNv4LbE+Wm6xypGHs3TaD4tYAaTFo114wf87Ec3ZZuMvZy9OWrQQlqk0mKNLqYlWaxxm3Mm5A05HrYnc5vjb2SiPGVGy2L4aV4x8qlOo0voUmZCD0kGJrSMJ4dMVbgxuTIi5t3VaciRRBst12gF1dtG0sg1AfehrnlwGJjYXgOtUqlRo9W0JmvnujXJO2XerExrF5xsM6OtS2LNOo3Wizf6Qo7/+amJNqjUrFELbczSx42qae3C3L/LjHfa+DN6/bQjTwpjnWx7E1frtMZPW2irSq3C2bYsp1xpPE6VbTO28j/jZRgOi5U2jbaL+P1DHYkfB+mNwtSVk92xe6ei0lWEkiFzqDdNvVuKOj/tQI4wsVOjELGP+tO9FUfNoswSUErHWj+6qF2YYyNb9p8wN6whY8vYo1GHZP+8SHJrrCMW3x8TrewREewRUntUShDOGrJNB9kmY1dXUo/6yaSkSilJcF1Zq6f1SWkYxzsaSWcCTTJBnA5IJugeIze3qnQNYd5kmzQR+HUavYmsE0G90/DTQbpBCN1IMCfR9FnKncS5hKsN2nHgZu62aY0oWPfRbdwWlF+hVx+8sqL8ivrq7VdW+OgOQm7Z/KvKFnAVQG/W6C30VjYX00hE9ZBRH41mFIFjJyCXUoPuortVukejt9O9gwdgttXFQ3qUXc2zqaVlSzriDHtUJ9y8Q6N30v2E/FR8a4KNq0GX7ml2+ejVLsT99AAdUukw60NOG6YMLWiMdXUK+vdo9F4HfVN8v41eup4ciXYPafR+4rbZsz9uhiU3No1E4E7yIH1Io4fpES6kzRHBLtsphLv6BdkhuXxEo4/Sx+Q1yvAgNW8iCEeGpC30CY0eJe5ffRs3Na5ed7kUZGMf5rti8dFjBAr6iDtaiBBPaNQjJ6leTpd6NFmMAilxplCf1G79Ez5xe51mXJTio8e5960rFWY/rdGTxP2sZ09czjpWDOeNK1xzs+T8WGiE71nH/zvdbSyPnqLPqfR5jb4gQTZLkJJEy3Q5UrKICuVkyUdf0ujL9AxrY6d9hMKRea2btMZP33Wjmnru+OhZjb5Kz0mBEg5bjjxmG79dpa9xmT0cR6zDCMuLIzkJoOfZJ7g0+6ZG36JvSzESFZOIZTTlmTXNYGqh72r0Pfo+M5JMmdwIEs4ZUWnas7Jd/uEIXYSt+fQj+rFKP9HoBfrpCM5GLOaWqFPeHSxxrYky3wu4EPPTz+kXKv1So1/Rr5mvUescKcXl3Z2X44R1knK+G/vplXXC/G81+h39nkUVsqfFYbPBuLTQ+XiQXtToj/QnjsdhI2qknDO5dWOpcfyzt0Ekgydv9Bf6q0p/k5O35wk1k4QvxlR6SUMr/YPjSDZLGK0SMad/iTdyL33pRIp3V2XaRzdr6RWN/oe4lfKl4oMH5Nnio+vJpYj7NY1OK2Bxh1g9/2dxN6SRDIpbUVjcSs74ks4E9Su5ildVVE3xyauiYSdOtrEwm1NMDl4R02iOx5q7otFiFNNLXH1t5s5St48vG0ZK7pJJh5q6ZXWExeO+v3dBLIDPuhVALp8OZDv0kqureYz8gGC8TwXG+yhgvNf/Fa0cyxviYUPOayIxo7mrc6dhbpE0Qfjpf22froL+b+y9gBkMdbANOVv2pw+hk6oybbAlsWulwSeEGzNOp1zZrxjfSDOQTMzLGbUYYeJ1+epgEkTZBU1DXhJERFDFow7oWlXlbMLMCZxCZlS+YwqQ9bMj84D79Raj+TrVKZMS5JzMGvyS4DK3qoywYZSgJkzGFV9hVO/cGdbL7BcIZRcTVrnnrMkEU1FUBuLFQ0e4LlVt2mjYjhy4tGmVLcp4W5GZguXeDW6hWEvmXiYorYm9anOjepHb5AJObM7k4CuYsvkuc/M44Gy2WpPVllPlSZ6cK1vgHnNlPJ7i6kpPbDBSu+PhZKFXmedX5isLVOUiTVmosJwuHBJwJLYv3mHUNFkUGELfpUs51s3dVufwu2eHa8UBsgms1WPhqJEsa4rHO7pczWAMwMwef+IPbZLZYStGP23Qo9HNnALqirCXpbKEWxBlqaZUKjOLlJk8cYlMXKopQZ5AqFBVVshEvaZU4OUivMwrVvmVRmW1qqzh3k5Zy03xKBr2nu2j+tWDwnvg/194zvIrsp8BZQrCp6znXFbf0JQs5RbJCNeWkk9pYt3zXalMWxPN7KbWGvtlib1qo1Vwyf3Qwk2EpR2GkUhaU6Wp3XqKL0apWLgZLg3HjWRpLJ4qTe6O7y/Vk9azFLcBcwS8SNkyxodI6wrzlFbu55RtmnK50ibH7pGDhvUN2roi5Qq3pMLzs1iBO0SBV2lKuXWny91OTSlTZhUp4YxwOva7vVYG3SWg7ZpSqlxQpEQIiyYf/hmRT+ngwGmFhiFhyMkgSyJiCY3lMLe0IW6yxFKlkZSI3D6DKI2bpUMnmHN9Crd+aqkcIIvg4wSNSqk0HuMLEbGp7hWOTU25kE07l/5dpHQRLp9o7h//qHNkkcD09gu9A5oyW5lTpBy03gW8rkG0MA/f5V2ui8UMsyGqJ5Pyglh1XlKpyvVZXsaNfJ/BUOlRDrOhKjcTZk3IP1XlVu59sy/lLtlejHnwQQGgoli+MOZRsXzmClL8PFaUfL4vR4U1X8g9/+C8xvclmGbNn4mzrN9zcC7/TuV/uUoBr5nCowhjV/l3frAXFKw8ATVYfQIFwYDnBKYGA7knMD0Y8J5AIFh1HOedwEz5nX0CwccYiJRCvs5GHl8vggcLebQIU7CYCV+Ms7EEpVjK7NXyNuocxor4+g18EzlCnk7AC56nggFUtvWiekPwGOb2YGEflhCaq/uwjHAINTxYRfgM1tZ6qgKeHqzvQXM/tgB9uDyH53cEPH24WsG2I6efCx4H/4UPI7fqaGUf9gzD8+FBPB21Hl5TIFCdinWfOwCzLZBLx5A6hu5evKnWGxxATdsx3Bjw9uK2QZ5q1YDqYNsmI4ctX8DHXNXmDaCFsQTyenCnXN4ql3t68Y7avKpAbj/eOcTxANa2CdD9gbxeHB7k/uEjp7dWHbUEJaJdbWlrOdvACtZxPf+3Emv4uh4NaEUj9vKKG3nmPqxjnOvxNC7Dz9CEf2ED5aKZfGihfGxUBMt6qKcwXUWbiuWvYGH+q/Dy6DSv9qnyt8N+pKLD+jN5DJzGlfAMfwy8wrzJh6seVn+Jo9TpbEWLWeWWUhGST+j5dxbLWGUVvFdBDz7Yg498BkuPbqjqwdHP4vghqCfRc7TqSRAvFVN91Nl0MaMGtvJMK6bjcsxEm7UBDcoWFY++iil8HcXCGXw5UznLZiFnFouMLY2eGMDjbZW9+PSGqmA/Pivi/wILuqoPXxYVeh4L9uDZ5iDz9LVazwC+xTb4HbEFe+B1rLJWrbIMSdRsK58ukpFjS3mWLeWlbcnP9zPl/rty//2T+OHi/AG80FYd8J/Ez/rwS8dkR9yK2fbgt4dQyKOA2M0fjsBD0/N78Zdajeemy9zfD6E4oAbyAtpx/LsPp3LYCrXjhJOk1BbIyCujKYGCHso7jKCY4gD5246RFijoJ5aZ/LCoLKBeOtNGMT3/EPKO0dlH4OWVtYWBKRZ4RcBrgwd4pp/OYzD+Od+G9qah5W6GJdDDHCYsRq0p5qSfLgR6aOaR175s7UrtoTk8mMq+QJVAsJ9q5PlF26xJ7+DkUnvysbQfHARTxQ4OL1fhDFzNYUXnKLgTVWxrixDGMhjsBbv42o4u7MYdHNfuxh48iA58BFH2ixh+jjheRAL/ZK95DSbNQooWoYsuxT4KoZsSOEi34Rq6E9fSvbiOjuAmehx3Wqb3HbC7lLITnMZc+d89bH+wXWL4n+UxcWhZVtj+xeWHD3fwn73stJj3BIByhwOpSuBVXKDihVNYaS/wr1Sp4FXU8PU054jsjLr58Tnsuc/heSc31LIXS+4523GDJrHrYGU/1bIf0TIFlUfTSWCK5fFvY7e7i7PNOxx858Ivh/M2PqriUC+porfyOK08SWtP0mUbePgGa7i5mYeXW8Mr2BVpR1svXV2by5N6H3GdVusNeJ3Au19Gju9xOLZgdtX6qnoochhnV/dQ9DBKOE1Q52Hkc4yl2CFMG6B4W+VJ2ttP+5gD2v9kIFdC8AAdbKtiItdW99L1Er2DfHNTwBfwcNSWwEy3WIH51kDuUFheYCXiBzghH2JzPMyifjcq8R4Ope/lmPUgUngfuvEQbsUH8BgexnE8YplRJTynOU6qoi1qUKlJJY5oB1X0Who5hUstPXYVvYy5jgTPYwmup+ksZdFIBUtZwuXUYAndWkK399Cdx+htPXTfkCK81oKPMdj76QOOImdCsWbzgz30Lgvg3ZkAn3Tonc+AHs4dtsbuYn3m8vz9EkZ76cGmoBUHN1Q5muiuGsyAzdWcymo9ldVWcr7nJL3PHr2VR6KKDzq/R+Ty4WP08UeQV0JHOeKU0DF76Z1830OcGPjBsSModGb7qRfop5MSu+0keUsJDbAqn8hUyKeY2+OsjBNccnC+Ri/HhJMcNfrY+/tZKQOskB68BY+zjT5hKeRReE+h0HIQzoSXIXfQXdjj1qp00JnoSP+dZkmOWuTNWGStmz7Bdfmj16mj1/HfyyhwdDSjSJEewrGJ+9kmpIJrqz5On31aUhpno6p0MvLItO1BuYHcwYJKRqI4aqj1VgY8/fTF4bVUgLPI0330FUvaXx0Kw2dYxnA3i/keLirfzvXdvZyf77NEWYgc3ykELF65vlhU5JeuweGx1DFA3wA9z3b09Uzru5d3xA2VY65X82opAZawkr/RR98hVv8PJOT8UOFE97M++o1srXeDlBdVffQHLi/oz82V1f30d/CCfw5htxm+mWncghms/TLchmrcPhT3mEvuNRwuZzNdiXdTgpU99G8nfX80k9fbmdfyNK/LnRg5o9IqdiyGTzFDCrWdVDzb+pW8DJbsQHkDI7uRC/IbhrGiyBGBw0qLw0qVhNzKYZUEB7hhU/SUpXPVw6VCzsfTerIZvcrSC7tycAXxPoMT1kYTr66c8Op6LrmqLNLVylz+fQglSg3PLVYuVmqdUZ0zWqYsV1YqDQy/zrpeZl03WNcW6/oGa91mZauy3Rq9UbmS/9mjq51RSDGU3dbqPdY1al1jDq1EmmpSSTmjfUq3M7qGR9cylxdybVWAl5TrVgSUN9FC5QavfObxlHIjAspNyi3KbQj8L1BLAwQUAAAICAAAAEEAj3RZvJUPAAAYKAAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25maWdzLmNsYXNztVkJWFzXdf4PMPNguCzGkuWRtdlCEqtGkrUZJEWIxSCxSIDAyJbkx8wDnpnNb2ZA2M7mxNkTu95i2U7iOJbJ4tgSsYCBxEsWO02TNomTtEnTJa3bpnubbq6tipz73gAzMIiBr/k+mHfn3rPds58337s88RKAPfRtB9KQriBDwAY7If8OdUB1eVV/r6ul+w7NHSbY9+l+PXyAkF5U3JGFTGQpcAhkQxA2eLQBlzvYq/ldQSMwoIf0gN/Vr/s9ruqAv0fvDRFsqsen+wmbGwNGr0sNqu4+zdWv9vSrLrdX1/zhkMuEcFXJz0rJIFcgD/mEjPBQUCPsTIIZ8PmYk9tkEuPVqoUCEcOtFbYzFtMpwNUKVgislKR2LJ0Ei97ecrShOgurcK0Cp8BqXEfYs8g1LEq1/rAxVGit20yahBU1Xc1VTQ3Vp02yp6tbmusabibctJhiFqJYKSVbK7BOirVymvih1pYjta0x6go2EHYtQr9GC7kNvVuLmawlGGYrhhxYj3T5sVGgEJsIebrf7Y14tLYhf8A/5GPTVhSdKF5M+OTEKxVsIVxlOlskrHtd7YamNalBBzYjvYA9s0SgFGUEhxoMeoeqQg1+9sTCouLGWZSeiN8tibnaA3xaF/tW6cBWuBRsE9iOHYR1yTzUiPhdnYYe1gx2b48+oHvYPIeL4ohXB7xezSK4OMt4qRr1ULgyGzuxS8FugT3YS8hNPCZkStZqOMDsr0m4U0NsnylUgJW0T2A/OPQK5oMQlD411KydCZuReUJiHBSowiEOHL+5vWKadlw8M9EawtWz9KoMQx2SYjlQLTPBzQlJoC1s6P5eBQ2E8iWFkAP1OCKTSiOhoWg5Edw4V4rK4g6p2GaBFhzlS6seD/t90fwrSmW0ok1Bu8BxdLDjpJJ62MM9ic5KuG8hn1ie1y81WlghEW+YXfoWdCk4IXArbuN8uBwiUl9eL2FLUTIhLGMckV/qIuGIoTHPUzit4HYBVXrUxhRwmEWvFlbgJuTMao2jOhvd0AR60Muur8k81qaxQFcluD5vsdfrMm7uSCDQJml6E3yWaRaa+TAb/fALBKSImcy8Q/VGNAV3EjallFQdCCIkEEaEw0lKpmts9WsTBIszezYGpXxnOLSSnSu4i1CSejZ3YAj3CLwb7+E0FIpVicqkBkqtIEiC7xN4P+5ldYRm8nRBUdIM9UGB+/AhyTpsaKqPcF0CnLUrY48flQUgfETgo/iYrMuazGJdycI6NUGT5vGjhubR3WpYY+k+gU8q+JTA/XiAsGoBoVj0Ht1rZvGbiq5MceGLSV4PCjyEhwlZPdy61OmGvF1iYrYiWPWyHtLwqMCn8ZhsbWRxIqxPXpfiStLjeELBkwKfwWcTkvk0WQ4dnxok3Jj0GkkLzYxEkvpTAp/H06yPgFHrDbEXbU6WFudvSYd5RuAcnpVFQ/Vpc4tGLPNm4osEYWhhNi5z3erj9qAOXxb4iszEdu3OiOrlrUx8VeB5qcn8biPQrxmcfGIoCs4TShdsF9sDQd19lFkWHjUCQc0Im8ExIvA1KZptQMa13LkoW8NRae9lRIlZVqTg4wJRTHDIm3RbehbXV0wPDryAr8uq9o1Zl4s/T2VHVrFuvCzwCl5luwcj7Gx7k7BPyYAyAX5L4NsyAdo5AR7RhmTlfUa20a8LfBe/z/uWLTj3p6aySlk9/0Dg+/hBfE30RkJmqO1dXPU1iTgzZeyP8EMFPxL48ZLKWDwR9gV/gEVS8BPCmoWKUjODyAHgZwJ/LLt/u9UUO/AGfi7wC+lSmbrHsoesOb8U+DP8OSEtwK6wcWFXiCtUrfhL2Vz8itC8QI+wzGIvneOvZdV9WsHfsM1maXOv5I4YBlNw1Z7R3BHJpfaMWzMTgQNv4u8Efo2/typhtRqReWBVQjS39xmBQbXbq3EX+I9JBwNLf5phBIyQqyoS7gsY+l1qAidZOv5ZKuxeWT3/VUbDvxGcC2mBR8bf4D8U/KfAf+G/CWuTXqhd92nHeczkmGxqaD7eXtvGabXxiqCVkvBbAv8rqdrqW463tknR3pGiXSLsXkpIzRZGBxPl6JliQYgEpVH6dD9swQTcqpf1mtHa0tLOqbxx7pHML2QTZCeFkB0ONAYGNaNajc/J8dBJckwB0ilLkIOy2Xw+tV/6B9ewTj3cx6tQWGUPmpOwpjNLsoQVpBz2JsolHEyKknoWrXRQPl2lUIGgq2nF9FhjUmsM+Lm3ywqqRkiz1iuTMTvM2qVrBK2ia9lLw4Em3evV+TIZRYf5jKmvFnQdrTHPLBxJ6HDSez1O69jStJ5QtEjAxldKul7QDbJA2TRfMDykUGHCGFqvhvrkGEob5RiaQVsEFVExJxDVLb2f0FrUuNgrj/iBkWkl73UO6dKWEZ8mR71uKhVURuXscz1cwNkWhBuSdgJxaLKMtJJL0Dbazo7Cw7mh+dhwqrdKtkQzI0xN0Tx5FpuG4vCnUzfdSDsV2iVoN+0hbF8yBVahWWtDc9t+KVEBbHST1HQFYdt8ca+sB+46aJ+g/XRANmRWN7jhSkTkd6nzg3wZRApgp0OSdzXBs3TjLhiEC8pbAAWPSv51gm6meq6wnHS5CdAaeqq6Q5p8z1G9YOq6cl+YMObTYUJZ6nZqCWYSj+rgJot4wrZRi5wVU+tnsugYtSrUJqidjnMTuxSuhS1B62Wbvaa2sba9lqvSEvxzBr9SytAp6BYpQHpbbbuDGuiEvMetpl2XkOWWxV5G4yCaHXQK9yh0mrukpY9G1rxGOLmouNar0uW8VCnu4GxbHZDvu/Iadb/WHPF1a0a77AlYb4FB/2w6nVvJT8wNIp7S28Kqu5/XMQKOmSYhpFDf9MhuOsvMCZeJNr3Xr1pvDJ5KzmzffDc7ME+AJECLAyxhAmGWB/iSJUkHwaQSEl4s+n+QMQnlA3NTWDK8FN7RxKN1BHRP7I7CTJxVfk+nKnuwgnn5k93m1t/d1Zh6rlf1dXvUQlOQwl2EnrkyLM3dU9JGEs475wzhyZN8EvUkkrmRUJ8qmcXS61zaOwg3L/GNauUCL7TY8jHSHPqF3EcMLP+dzjIQrYxXWXwiUY5tC7SPDZxhLGZ1ukw3IlaUt0pQbtMPBQLhUNhQg00aDy6eUJ6d3ueg99O9Cn1A0AfpPm6rZqnq/gEei12NJl/GUHtUdzhgDHHb7ov/9v14UWJIFoN61e/xaqHCxkCgP7KIfRMQ577fTv3QYnll3OL5p9Wq19umh7XKfPrwAu/MG1hbH5XN1McE3UV35/MfjvLep+Te/YLO0FA+/R5h/3I8ZMbQ+Xg6z0YPyzo5kk+PmtPz8snN1zgL/JiDztLjCj0hZ6gnCYXztGHBWmNV3bSZH/vdmzkGfuuV3+zMNVkmfZaLtTfQu3X2/RuPSk/N6c8WHnE78hR6WlrxC4IMCuXTOflTWgpJjZU5LPG+KChId+bTlwmdS008KaZhFvE5yeqrgsIUyacW5n1eblwQNECD+TTI4d7g93Pn5VVDITlHZFh9o0j8kdVmOopC4xzri9d6njSnq71Ck4v/VJr8nSKnpfgv9umWNifBXRV6hbApJR9T6JuEdVcGZT4WMLYhE2kA0lEgf5XnVYH8/ZyfafIFID+z+d9Gt4NI5dWN8id/fuaVjIFKSi9CKSm7iJwLvEXUbaJn8OdG/ixEFjYhF5v5yE0epEsCaQ/xCJPHO0+UvIicEVz1LLJGcM0w7CNY0zyJ9V1juH7NKG6oyJjEZv5SVGErnUAxMI7yKLg0Vtid9ihuIpylTrl6F+EV7KxQJlHN4LUVmU7FgstyZllw2CJXJlxdhcOZOYn6Lsnd6RjD4Sia0tA5PPVT3lGcmc6MKI6lYxSdozj5Crqj8BCi6Eug98sZev0Vjmkxs52OKHxyMzgKI4oBRhFOEUO5X65MlKGKHGfOKO4uPwf78NSv5Pq9UXyAUD6BD4N5fTyNPzhZTuARsCBnaRSfk5LnrjmLG5y5r2OtxPlCwfAovnQW+SWjeG4GxJltnk3ihS65uODMlY8XxzE2hskoXkqXV/U5bVLWb0pp6kfxHWf29MmG4cvnnLbz0vqmMQ2skb+n82BXyj5RhhUox/XYyjsuHGXf6cJ2PMA+8V3sxI+wC+9gNynYQ6uwl9bwxTejgkpQSTuwj+qxn47jAHWxGrpxkAxen0EV3Y1D9CCq6RHU0GOoJY05+iHyDylYNcXOoyjIVDDIdFcpWK+gW0EFcBlbFOw0/yreRvklXM+Ly9ihoN8CMXeGLqFJQd1b2DQF5wKU3ua79jDPDHbgXtLNu9/BXv48HrZclm7hM+nUP2EXee11hKSnRPE9YuP8oeklg6a1Y/Z9o1H61wh+WjqKP2EHayqR8GXj+NMo/iJt1rPKovirNOktF/HaMNY1l4/ib1/FPzwOW/nLJZMIdo3jn8bwL3w6gn8fwf+M423TrxtLYy5VUxrj+JsmKVjZKP5vBJdHKWOCMtlxSDSXv4Y1TPbCa1hZJp/jlDdKK8fJOU5rzw9PRcdpw3kQdrMdb8ObMZtXcMgChzlMj2ALGvm0mc9bGaIFJ9nqOo7xtNrOAhzHeXRgEp34AW7BD9Fl2q4E9ikGTjeV/YaCerDC37wEwZ9vIecSclnt76Aumd77Wdv76QCvZK7p5Uwj9b5nkjZ2jdGmptKSsgn2KUSpJA2xzWZTu1HayqqlHeUTtDd2Xn5+Jiet48sApzjVncZKeLAWGl+thx24l522L8bcy+A+8ltG5yunmczLSkpHqTJK75IGZis3lcXUv7Ispv5T0nQnOXp+fWEmcBxmUvVy2PhMpWQj7RLyTV9dPe/WgXyHrJGxDLuJby0zbA4zxnfKrNCcza92NhirJj9NluMYypaYg+aVl5SyhqpiGpiLdJqRuEBaSLSSlWLj3SOl0/mwjL11gmokdm06X2xwkhq6JjHUVe7MeB1ZV9ORYdicGWPUZH4foaMybVPHGHVF6bY0S0rr/teYpE9zHejm9OBGDVR2qdOmLp5ExhTnEJvpIByDddYf7BybmVht/q3jP96bYrnnwSnz4UzQnPmgGTOgnAum2CbzIGzxEAodY1NwyxDT6wbGkIrLjNWW83MUejtDc2sbg97O0NLquewwJ0vOQckYRkb6czM6sXD2mjqwIU0cJEbnbjmGvpqPJUCa8twcNi52yXtMMu+m9/CzmVub9/Leh+gj9HFz9Qn6JD1grh6kh+gR+jTjf8b8/jn6PD0TWz1LX4qtvkLPx6BfoBH6GtM8xMFRgHp68aATqzBEF/nZj24atWfhBRqjKK6lCd7/+kEnHaMG+gY/T/H3l5BFL9Or9C04fwtQSwMEFAAACAgAAABBAPgtlL7vHAAAqUQAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ29ubmVjdG9ycy5jbGFzc81bCXxU1dU/584kbzJ5QJgQYFBh0IghMyGKgpqgEiBAMAQkgQhuPJKXZGAyE2cmLLZuxS52s7ZWhLprDbV+KhRCCG5Va1u1ta2tXWxrF1tbW2s3rQvI9z93XpJJMgnB1n7f70fect+95557lv85597h6fe6HyGi011TvKTIZZDbpCzKZspbb220SiNWtLl02br1dkOSKXtOOBpOns3kKpq+yiAP01jdqT0ZjpQuthItS602LxnkyqFcMg0aZdJoGsN0QqO9sbShrdmOlrbFYxvDiXAsWrohHG0snR+LRkE6Fk+AelvEarDxMKa6jyoolgu1sSb5hJQnEk4kw9HmhDSOM6lAGo2GFrBp67YJJk3UHeN2ImnFk7pxkknH0LGYoiEStqNYyfi0KZbHY212PBm2E5hpMk0xKGDSVKExJRPfoJq0S2vlyuRt6F2AzHOCSYUyMHuTFU3ajUJumkknpXhM9ZRu000qlrYcO9rYFgtHkwkvhajEoBkmldLJQ0ysBVZrxzfacWjAikSYAkUDRDU9g+hmmnSq5iChxyaEq1kmzabTIaWEndTiZCqsHma1Tq9yL51JZQaVmzSHzmI6/shDIIxwos62WrXVrBGGzpHRc5lYv80zaT4tEJnFw0lZWiAjI/H2aGm97qEXtdCkRbQYo+J2WyyeHG7UCt1Dj1pi0rlUjVERu7F5+LmqdY/yXKqhZQYtN+k8cYpR/cTLlNUQsa24dKo1qY5WgvQGewvWDtcoSlcGmkCrns43aLVJa+iCfrT0AI8szoIpwTz7ja1y2kHgIrrYoEtMWivS9w3uAi23WIkae3NS+q4zqYEamdxRNDCN66Ga5tTlBjX18/XaZBxqkxW1mBSm9VjRRivSLn45sR9X82ORCAhAXuArQq0GRU2KEYQyLlMn0Ekk49oOjulHJ9Uq8+JW7gMWxU1KEPh1J+HCTDOLqgey18/Om9qjegY4st0YboDxgaGNtMmgzSZtocuYJgwxGzwwGovaS61kQwvT1KLhiU5fI1L5sEmX0xUw5mbR2bSiwRLNIGQvbO8q8e2rmaqLMtpcmneDQkOstbTJSkCrm1sjpeuthg0J9Gm0ktY66bcEbzWxRhuEt9I1Bn3UpI+JSZ00wnEArqawHWmssVrthI+YPmHStfRJ6MhqaLDbsLBVw3DZB9rlI9QMRiTaW+2UBX/apM/QZ2F0TbF4pdXQssJutRBXos0D8GzwaAk6nxsUdOA8XrqOPi9x6wtM/qLMRjp9lWjhiybdSNuYVLhxgPb685/eZND2YaGu0kHxHLqJvmTSzXQLzKM9Dnz2DSbmpdvodoPuMOlOuotp8tBkRVlAhYYWG1psh7GeVHTB8NbmTCFm+mWT7qEOplyEnSTEmzjX3sJUkMlc1xj0lSFidIqRXn3n0E76qkn3yQKzU9FE5rrfpAfoQay5rR2Wc0aGOUbkJB7aDRqLKus8tIdp0jn25jYr2nhWONoUm+Y8Cz/tCdFjp0n7qAsYkUAMZbr6yE41WE7DtvTyeQS6hRXRxCYdlLrpgEEPmfQwPQLTGtkwjYqyJkTDKoMeY8rXLIRjpVXLKjeLL2Kghx4HqjpqCCD/iUQCqeTGS4/Sk2L43xig3B5rhtF30zdN+hZ9G8JqjsUgrOKio1rVMyY9S9/B6HWxRtjQyMHJh4TyOZO+J/42odXaYGMFQNL6cLJFXDppOYnPD0SXzzOtzbCA/6iORBY/MukF+jHiJJAvYTXbA8Nirw/VU6uPXPQzk16knyPSW21tESx/wciAMSMMLnQewMgv6SWDfmXSr+k3CIiD4pODWzov9jbHY+1tYGoepi/PiJC9hDME1l5SOiq+bNLv6Pc6HdXNTCcXDTcmY8bwhx4z1WMq4nFrSzXSci+9Qp8X5/yTSX+m1zCJk6wznZURaUduSG56XfTwV6bFRSMeNrwOcunv9A+D/mnSG/TmgKSltc1y0qmcBv2iFzFr5LLvI4F53qK3DXrHpHfpINPovk4iM0Ewnb8OCFu9w6evEgLvmXQYEIHO4ctsnUlXoZkVkhF2ietXZcw6tnKWydmiCneblWyBbthjcg57tQHIHCB2yfvCzhErYZXBJvAwFm8utdoQ7u3SDVbTBqsUBFox4lx56UU6g0cjz+xjx+m0wm5qT1gRWXKeyWPZJ9VM+7qUAMcVVVWly15atdTP93IBjzd4gskT2T9ErO2rECCkJiscEXwcFnV6mdXoupWPMflYPg5KQeY9BAqv8VEWTwEUcmBAgBwS5jJgkizneJNP4EJd90AktiQFI6IGTkM8TYxhm4+y6TkvT+dig4Mmh7hk2DSkts1u0KFDSoATMttKX0+sVWRSavLJUqKMCieWhhMJsCDG4CODZ5p8Kp8GaUHwTBe+H9vLjPd9BWJhhYOyPJtPN/gMk8/ksmHUP1/vHkCmjXbElqr+tIxZ/fDDMdscPsvgs00+h+cOM1u9U+ZmNzjTzsqkwSNMJoX0bTzP5PkspfPSiuXLK1cwlRzJLVOLQenapoP7Tl5o8iK9Y4E8sSnc7OUqXmLwuSZX81Km4FGQQ66pC8W6WF3ctgdAfq8QRwobBi9jmnGE3lH0dEjLIA+fJ7Uuahov1zAK8ge4TlcyI3K3o5tLC2+VyfWSC2dp+/fwauQ5pal8rrR3YyjlHOIUF5h8oWCxspLyerHJl0gmkm0l6lCfe9hCdKitWwZVLvjw8oqVtZULvGRzg8mNAi9Gq5SpdsLDKNgN2IKUTNKhxeSwpPrZ9qXtViTh5Q0cMbjV5CjHmMb3WVJrOB4HP4varTiywJyYXowuzcsH7iNl3h5LR9llGgKtCOz+Uo4bnDA5ye39NiV6ukBAdmtbcsvAfY1+JDaZvFkQIyecQMmNrD4prZdJtd0ocevDJl8uYhiFlScqIwl7U4sdh8yvZCIfefhqwZWPMN36QUSzgcr/9zDpGpM/yh8Tn0OyJXizcHgTHTECQUwo5F/ka98nqKzy8KfgQVJxeXiRkPusydcxSu7cxnBTE+Qd1Ru0TSPPwY42Wesf7z7PXzD4BpO/yDf236TaAoKoiD1RKxqrC7emUiIA1009CZbuVh2Dh/A23mHyl4RCTgQNqwSksohI1eW+TOJAt5l8u5ieEU5Uip1KnL3T5LukqDLitggq6aMcCZoFfI8kE4U5vJO/YvC9Jn+V7xui2uvLLAqXtSchB3BpzF9cUbOoEpid2UwHj0Hy66XnfMiqcTH5QTHzXUyf/m+Y+dEY9ddQhTLqdmvEC3ufxd4q0UKnyfsEDXJarS0p6/XQw2Kw3SYf4Ic0JNsSk+IfaHI7eOgacaJHJPGJhpNhK3KJRv8cfoy/bvDjJj/BT/ZYcipZjTVYERiGe8WyZXW9G0Zpn8rFQp8y+Zv8LbhhMrZSYu18S1K/aUWDe2feDuKnTX6Gn0XoiSF4XD6iHZr/VMvAIwkPfxfLXb6stk5W9j2Tv88/kG0uZ59KtofTiEC58VoENkEeZD0e/iFcffnKOh+NoucM/nG/3UBJPGQ3kF8gl5d/xi8a/HOTfyHbtWm9UnxhotFxEA7H7Rposz0S8dFofsmka/lXyDzSRSt798Nva8rR1G9MSvBvtcV9UOA49HZ3Pf/O5N/LXrcnbrfGNtpVTR5Gma5CAZHyqyb/if8Msa+PhRHu5w4p4bR2faSwLrNJCaj+xeTXGQW5obO+ZbCr/KIl6X0FfaHtv+si2kmGPFzv4TeYvCtrKmprqxbVSI6zlf8lqdA24fRtk99xLL06till6R5G3extj1ooJJqjdqOH38O7c74HdjwKlXFFNBbYFItvsOMByRAC4WRgi52cEaiOxTYErGQg2WIHIrHmRCDWFOjZSQs3oTmcCESggsQM4IpSpnJJeZVlbbLCSY/KQpSWohCTKkOKzmQM/oeXHLyUggWo36Ny5fDSQjmGD6PwXKpfPAp5dVapDPFRHk/x0VjlA3yrfKbof2a/8igAWhWYarzOOtrbGiUh5Tlqoqn8ahKEjTykUTaYYIBMxw+xPZh2AgekVcea6jg1GWIQ+bTHUxn/vxPtVUBNNRQK3NfVCT0Om7LEaNLWp3Xj+29zOO3wPp86EXmPmiaHOBl9ZV44bd+nRhWZaroqhnbgvFKC1R8FIg5JONMODNYUMlWJbN14wtGkzj1QOahSU50sR6C5VnsytiJlyT7Klxg/Ti4Fchkvlwk8E+6tTgeAqzN0AT4swgpW+WiiKhNDK2e66v2e4xwxWRyx6RWos0x1tjoHpmIjs4w3QOBnDsTXEVJDdFUViK7izb2gItY431QLVKXeF7H0ucmyTAnwv2GeHrUI9pK0EhsScuh2vodu9JGfnvMoOU9eWFFVXbnAo2qkT9xqgPMvB/peuAKYplaYqlbVSU7SFgknkfplYK1q+gWZ5lwFE5mvkSWwbkuZYLk631SrJfXxpk4AZDddmi8w1YXqImBton1dIpnasBywLehQ9dEkAaNjkM9CcJbJ51CXj47lKViXapSC6zUfHZf62oxSRbUw3fb/qarKsLPvUXJQvaCyurKu0qsiqtVQUQGSWD8gmReLRWwrKkCyJl0wTjvc9VIVN1QCMlDJYbZwqp1fD5yZcVc706j1sfY4Kt3SijaYgN1YnqM2qk2G2iynkbcMcfg2YIzAxmWm+pDARra1TipkQ13OdOxQXJ4blpOxrNq6ihUwPl4Ct+k5dtE4BEhaUam/1rpQDrlgO7WIr1ZSg/ni/mnbnBEixIATw/KzgUGL/h1SPYermtKC90cp3UyFzKwjkxnUIuOqjzxupAgj5E49GjZ0NiWjZh/NqJ4QKQN3DLt3K9chtn2OlA0c6Zc3R/qNzXSgnHu+/lnCmOpw1K5pb11nx+sk+YSN2pt7DpFGgcmGDViz88nbuxOfMNTne86k+u/RM5048Hc4GSQm4smJ24goDWGh7BuU/q8aUG4NRUc6Xnz0ey9zRhj/ZAJDbcdaM4QLVDQRq3Vdo1Woi9/CMwc2IH+Y/b423FcNpHS6Poj7j6SwoD3OoZ22yVQ4m6n5A6ikMh3OoCB3GHDOxApn6T2u/8IGy6rBc5/GtPn/KNpm4OZUOIPT1OsfhTOZlh+FboY92+qJvQjUzjw9Dl94Soa2k5nKRupeA2ORaNpbi6jaYC/Ubj6mLwOeISSxfLCTRPpktS21ky2xxsSYbPWAVz2odhlqt6m+pvagPuqbPRzdGNtgl1ZrJjHCarKE2hZkba3pb8+ms+wMSk2w2Io2RmDuUqa2tw3vMf0G1m1ps9/fx9SUw4+dPvjrfCsSqQUWledRB6SyT9LDLlN9Rd2bp7p1UjsyHeSph4b4IdKqMYZ6RMg+aqqdXJhH38A8j3vVE+pJQ33DpO+pp5gKBzGWElTqtyULeyR+0wcvcaf7EX6TNVB6HvUtJrPveCjBeXTFmCy6IY+2YbnfkfV/11T3qI489b3Mx7uZ3MejfsB0fTjpbH5E9X5Hzz5HQ6Rd3DTAoQAWH9gUa480SsdAclO4wZ4RWBiOJ5IB/QMX2TfZhJIisNbhsCzAa/WotVqVZYFU6rl2RqAOM8SamhJ2Um+qWIGEdq1AYywQjSUDsgs1w6N+iDKoFGvMxuJ+LIv7iam+rG7G28/k7UVT3aXu9qhfMK0Kg1DqGLI9bkm4C6QCQiJgNVvhKDiZEaiNwbFaIIWAHUmgBkz98Fu4TsZiZYGInQzEolhGLKoZScTAwkuIMFF7U3/aoOZRv2Y6JkUiMGhydACTvxUmXzbVHepOj/o9soRSLk11G5Oj/iCV+R9N9aocv7msxkYM+LMMeM1Ut6nb8/g4j/orsnUGc5ra3+XjP0x1i7o1jx5Ew5uyQ/AvU72l3gYF/Su/LPk5Q1WeerfvWK5fKpehKdOmiEcdYpoDic2PxeN6syuZ0r6zbxboV0IH8A+KDKRtR0Bwh5nOAIVTe8YkoJBGrdwWO9IGaQ+9tzbD42KI3RloN4YC6+wGKWQhdhdKjQnr7ECmj2OyXVkQkivbVF+ClRguj7zlmGoHX+txyUablOBCZBRAlgOpzTlRpmsMU5BLHaLnhKOw+ka7Tgr2s5Lxdnua2MVC3V2/e1xjYZqMgfnIMnu0Ct+swgLi8yNWIiFnXdmpCtNwTUAqOaIkTcY4D4Zz1mG4jsHoEQGS4UJtP3n4rpgh1ZlOplxSxOrDNJomqSvUlXi+Ss62+Ga8X02P9Lyrj5BP/m8C3rfq92vwXpz2/lG8n5r2/jGSLYJjSU5X59BcfZ9PC/R9ES3W93OpWt9Hp437ON59ae+fINnN6nu/Fu8T094/iVmIstSn0PJpPO0nF2Xj3lq8j7j4ABmr91HOXvL2Peb1Peb3PY4vDu0lf3FwDx23l46X+4l7qai4eA8VdVFwL50iTad10hl76ezikr1UUex376XKYn/WXqrahQlZfQbXMiyG6Exy00wweRpNotl0Ip0OQZfRLCqnsyCMSlyX09l0AZ1DayGaJqqgCM0Dhc/SSnLpZTyDZUhVfQ0Y8O6npUx4OGU/rWCsEHlWdXA/Xci0nVbiAYnHY2QvRY+zd4D3PXT8fmqWjhuYQt10qUilXaFzdsfhp4VOaD99SGFMqIuu7KSPFKPTx6XTpxR1HN55gK5bnZoWs+2j6x/UgpbVTSYD14WUAxUGocQaqqLzaAm14SlBy9R1+DqWXAdpokEXHaQzDLLfpqnqc2h2Y3nXOzr7AjHdSdscjS2AvhTuoayHSa12CftBzV/tareIvzjYSTc4DN+0h3bUdtGtD/YKPBu0iOpwvbGXYi3oCcUZDq27Ze3j+wg/Rjv30L0dsASssqfJ7ltmiuZqvRyDVKAa6wDBP9Nr6CATXIDlyASzQSAvNcEOmqxfRLzBNPHup/9xUb3TT7du7ZvIq6lcREV0sZ7MRVzUJy18LqWrnSnrnCmnFft2+b7GXbS3Gga5fyzfcDuNOkCPrvZ9fR898Shk9dQeerpvitHajBpAqxHqs/U0HuKDNNmg7n5z7aMuZ656tMkJ9/TiICzju0QlnfT9MrffrSfcfjvlyYR+dyf9UOb0uwdOF8Z9A02jSN900wZMJ7uGznQnoM2Ney6mK8HCsISB+m1LG8rqBvXFlJvwbnz34subImDtJpDyT+As3fRTwgS/2E+/FZnXLA31+U5NieM7j5f0+E6Z+wC9sjrkdzs6iuyjP5ZluWZnF8sqXy0z/Fl+o5v+IjT/tp/+pagg25+1nw6JIZ8hKHFK79iQP6sgez+zNiq/kf7Wye5ONq7J5o7Dj3fQ3DL90aGzn8e4cEEwKfP4PQ6Hx8mTw2IOZqn05/iNTh7XcfiljsPluyDs82k37aVHU3fOde6jHHWcDRAiaofDbqSptAlAsxkQswW9PgTouRzQcAWuV9J9uO+mj4DSVbCDq+nvtJXeoGu0+mrIOCT/uawGPn0YGO4xKNeg+lQDPMOgt9hAf3qH5s4z1PWH4P3qet0Zmk3vLF3UIDS4EdHmcj7OMYatjjEs6I93oj8tkZJQj0BqimGWrwY7edIOAbZfi3iCJSXdPJmok6e673Pd12uW47U9f4KOp2vpFPokQPc6AO71fYA1RgPWVA1YeWnGpuTXrinW1EaYmgmju1+QpAdCd5a5Q118YjefBPDP8ru7uGg7TSnp5Bk7aAI6VoSC/qxuPgWWw7M6ubx+126ugCdxZScvfoxryrL92fm8PNTJK+qleWWZkRo8viSfz+/kNZ18UT6v7eR128lwd5DbNdtT4BHLMPIZBtW8nXyaHObyd/H6Dsru4rayHH9OJ2/cTuNEKiF52aLtb+ouob4dUQIzfmgHIl4on68IhvzZsG++Srjc2skf34XJPwlrzedP4+oHyc+UeUEqP+Sg6fFdfL3zLmLgbZ283R7HN99wcw+XuX5vJ9+6g8YW5G4nU7PRyXfscloD6cTyU0x6u/luUd2XezrNLg4d4Nmrd3OHfPsfIrndTwSJ+rO7+QGifbwb3DrE9+4g9y7BkHzuEq6NgtxO3r+r1wguAwASfREucSPi8jYYw02IxNvhJF+Ckd8Mp7iFLqFbaT3dBje4g+6Gb99Hd9FDeHqY7qEnqYN+Qzvpt3Qv/Yu+ytPoPj6V7udyeoDn0C4+j3bzWvBvQYhhuPLn6OtIo54A409qQ5tNYw7RWQbtlHByiMoMhlPYrrlAxwDPM/jSgzQJ10I6SOfgg7RP4MKyfqj5UdXiOMp1CE2S6JxfkrKDHTQHdhSExqDRh0t286Od/I0u/naZuzifvwMlwzZpL0w0C7CNHp383A7KkbenHkSP54Pain9EErV6IDglt0l6nm/B+r9NfnoaQPIMAtOzgILv6nVlEb9L8/uxeR0Wn4rFUSeRWXiAX1i9j3+ytBgJR2h1F/+0vpt/6SQdwQxtoeJgN/8aL/yyovp8fgVu9se+uJDy6OcRXH6ILPNHSLBegCJ/ihj5Il/rJFESM2Xuk8QPg7CQcm0hsDws9voufq03OFcGxTZ7V+zTEPQLGkW/hM28hEj2q574PGoQfm0DSBzghxyQKIRacsHklX2okA0N/U070z/09Z+d/KZWz1sIAPDid7X2RsvjIe3QY7RB5/PhTsW7EEHcukMSHZRbdxjtd+erbP14MbSfrzz5ypuvTDTmq9FQem8wshFMQKBb5YnbZPs93WosnFyN0+GkolNN0OBQnkKK/FC6XHZhFgdivCVd6hhAC8xIohO8czscO2s7YnaPY+NhfMjdpaZ0Qwa0X53kpsdUoFMFZ+f0w8s9CuBWkPJ4cHOK9vgOOq8gJ/vutPaZTvuZPQiAtlOBALidppfSrWZp/9e4VBnqUkAL4IM6EwPVnD5drkO5QPQylPI76PH3yL9fQfb6B2Svf6IW5HRXIqu7FpH9ZnodPv9Xepz+Rk/QP+hn9E94+xtofROtbyG0vo3I8g6fTO/ybDrIi+k9Xs8uvoKztG0EyTxEc3Q8tHOnHKLV8siz30aAmYfHgzRe3B6uzRNmpfuK/ArC8RXYrTa86nw1tzhlM11qXnVxvloomYNa3BsFgz1RcGtNUCtjQkm+qtLpxUXdagkyNhnYcfgHwT431h7DOTSa5bf8ubSITVoCexbmx5DrEPk18xeVIEiDrQWq0mHrIbDlwb05mLJgiUjqXG2TMNkrHgzmq6U9zctUpzpvacg1syYkCeMjsyWJKsguyLqTTvC7C7JnapNXKztVPYzHb+Tldqo1NToj+nlxSbe6mGhAucFjgYI+ms75VMLjaCEX0GrcL+EJmvMp5J5wmAJkaOa3GuomeVA3MdLGwFuUlaek9Hcwc4oDRkaxoMHH+8o2nWWyq08veV7ZP3CGFTm5d54gabBbXYK+XWpt/cDxqt/4W9StzvjpDg6N1Tgb6lbrMhOg1/sRuE3d7mjgAofvkETtSdvpxGDqfhzeVQMEH3Tu2llTAbgv+Umh2QvA7x/j+Sew1Bcc3FbFcxkT3aHuTFupy1np81ipLeEgA6OP9mP0LnW3M36qk73l6FReNQ0a2NFv4Jd7RXyCI+JcGHs4mFE4N/Ubeo/qcIRzmlPtjS1O5YKp5XepDQMLust7Vm1i1Uq2iB0KWxy/q3SAqq9eDPWrF0ejqQqSbtuj2mtKnqLckmAvXntDQQc1B9RC51KIqlHkLtWzjyZ3YImGA1NwAgv5irrXYaPcWcjE4B61BWkd6rt7izNqNLWexT3rGT+XEfG+qj/fp5An0as0Wd2Ptr1wx/366YB6WD2mvo6pvqnfv62eVs84T8+q5/SX7+vr87r1R+oF/KWefoo/+fJzff2lvv7K+fYb59vvnFlewSypmf+k/qK/vO70/JtD75/qDfWO/nJQX9+Tq4v0VaX6utw9c7uMFH2XV19NfR2tr3n66nONw3qPh/66KeQqIL9rPM9xTcyWX1gXuPxz/a5JrmNdk8n/v1BLAwQUAAAICAAAAEEACQiSOD8FAABYEwAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9LaW5kcy5jbGFzc9VX63MTVRT/XZpk22VtS3mUWl7SgmnTsoBF1CBagthKKEhKEUV0m9yGbTa76+6mioqC4gvfb0X94Fc/6YxDmXbG8Zszjv+C/4rjuZs17aTdNpSWkc50770n53fP855z75//TP0GYD9+kLEKdRIiCqKIMTSPaxOaamhmXj0+Os6zHkPsgG7q3kGGunjXSD3qGaKeZevZBshYLUFRcBcaGbbm+ISatfPcVG3HmtBd3TJV19M8rmbElzbyYS5DU9qXUvJ0Qz2m2ckWUqVZwRq0EFPW4T63GU9bTl7VbC17nqsFbaygqVlD56bnqlquqJtqv/gm04vITXbNy+GUTPVkyew8omU9y7mQlLEO6yVsUNCKjQztC2DIE1ouxzAYT894K+M5uplPVllWk2jh1bsZIiWXOzI2YbOELQq2YhvDlvnwBd3MqaeImVwZM3TX46TM3ngNjqh2O8N24fYOhiu1entmixOOZXPH07m7XDGoxw6GhqxlmlwQRILdqyAuskuuUN0WythuoXaC4dziVs+vca0K9ZKLXXJJURPaqAp2C22kMolUqcNeocp9DAO1BKA2ofvICz6uSP4XcvcreMD3QoVKoiN4SIhO+l5YybBIeJihIzQTM7N0iuIRBY+in45InlPt2Bei2exUHCuZWU/slinZNqWcQ2fxAFKiIB1muBxfkHXx8IdZeNrRvbANfA9w23I8OpxCmyMKHscAQz2loVsqcofhcKhpoQfpP7CaCibk2icYtoW7tpxmMgaRFv44xpCrIeNv2WQJxxeKeKpyFmUM4Umh2UmGa0s9i7eqb+jvaZ7LE16EcBinJIwoOI2nQqrqjECG1dSDclTOD2nZAtXIePg5CVQUZftp4YdnGH5f2VK68t6S8GxIO/ejP+x3cRln8Zyw+HmGn5arVd8O20YX6qpH6UNdNZKyclzcU3STD5WKo9wZ1kYNcYWhxt9vGAwX50/2oHTWYOktpEjXCKlmaMXRnNZZ1qeTOsbkUpvAijs9lEF4OznHlr45FOquP6582VtuO/b6MfmflsSbtGUPw993eFm7SYt3M/xxx5S1xWyTM1bJyfIjuqhhsl/kdokw0XvvkGV5rudo9jHunbdyblMMEzJexEsSLih4Ga9Q/5t55ejmhFXgatp3FSG0sfIdkVpmcfbqr9lPowBUFjCgmTmDu51pyyqU7GTYC2oucPiCzZf2Y1nkwtiuub+mNMPIUHySzbjIcCm84N+eKFJgXpeh4ZICGy/Q6g2xelOBCYtWb4nV2woMFGn1rli9p2AcBVq9L1YfKMjjfDM+YlgXn21u+Z0v9v9E8H2qQMdAMz5n2BW/qcssgzJIF0MnZWiuy10JX4VcIqseGPSeCmYSvmXYUVPmSPiOGvnCrNSvy8zYQ4atgvirpzGKGD19s7TaTCOjMdo9CfYLTeiCTd+YT5TRAI6xgPUqUSM0jnS3SIlf0dCTmEITcB1ru1vaEjfQ3tNLlHsCSiex7Ez0TqErIPQQYRcx7AnWfbS+XyAe9AkzsreTikAjveyasJ6+22jswFr0oRWHsRGnsKlZFqEM9OoivaI0rpnGgTPdUzgIJHp6J3Ho5ypz2glGkZ1j+Q08Nh8rpU7A2kH7C8tXT2PwTHeiZxJHqwGtBKDMCwA7IfkqNU5jSAB62yKTOFGN2UAYyt0AkyCzYzSuncYmH3MdmbZIW3QSZ6qBLQSkIzBX2NmKsHPVmEZ6qTs0roILj8aDRC8R7VW8Rv/l2eXK7Epl9k5ldjWYfYiP8Rm+EHrQbl9iHb6ONeAbXMP3aPsXUEsDBBQAAAgIAAAAQQC0Jwh73woAALsXAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0xvZ2lucy5jbGFzc7VYCXQbxRn+xpK1srxJHJFLIQQnOEF2YiscNsFKUmwlISbKQeSjjtPS9Wpsb7zSKrurEEMLTUpbSm9aCqW0lF6BkrZAE9mJG0JPWkpP2tKT0tL7vu/i/rOSZdmSgl/e63v2anbmn3/+4/uP2SeeP/UogCvYah8q4JLgllEJD0PNfuWgEtKV5GBoV/9+rtoMng1aUrM3MbiC9d0SvAzzHaK0remhbYo1tENJ+SDBVYVqyBLmyJiLeQwXxvnBkJoa5MlQyjQOapZmJEPDWjIeihqDWtJiqFKHuDpspRM0nhedYkoMw4LZfBl+nEcSqLrGkyTKogKi3aaR4qatccuhXShjkTi1Stcsmye5aVVhCQISlso4H8sY6kqJY9mKzUNdFjfrYqqpJBjcSSXBGfzRKUPEbFNLDoarsRwXSqiVsQIrGeZOiRKlIxkqjAGGlmB0pgXDxTP10embw35yRp2MVVjNUKmkUvoIw6Fg9AUsGC5JMFOncLEqhecPpJOqLfZtzQ1I0SDqJTTIWIO1DHOmOYY8pRqJVNrmHQNt/ZbjlkhZpcucUF9ML6FpGvqykgofrpNxiXBgVYKrQ0pSsxJCwMtkXI5mAuUgJwlWl5Cg5CFXMCwohSEfWuCqRiuIZoPw8EbCgEOY1IzQgKbz0G7FHmIIB4vN2VfWwtM2h314Ea6S0CajHRGGxVPeI5MmyECRHM7dJlfiDGuDpbjUlw4CocEWGVtxNQUM+adN10mF4Iywqu/2ooMi2OJq2tTskSbCjW2ohu7FdgYIJjtk7MQuhmqybI4/oXF9Cb3Lql04VYVrsUdCTEYnuiZdnEW+oSo6xZp7z65dnfmQK1ginRrRI+PF6CVxbKMrRcJEFItPObyQusThXvQR/1hbLCpYvUTGS3Edg49CxLStHk04dGEJxer3SlAYGgxzMKSkFEpToWFlYFiZ9JNqJAc0olYsPeIMLS9USgkWTTTlYSqMyWUMYJBgSh6ZYcQXyg6FU15oZDqH/X5FsZqyAvgo7w3L0EF5y3Mgbdg8PiMUyrvFDwZDRkp4enFCGeakiKrYwiY0IgMlbUuCSYAvZwRKMJqiazcoTmy3j9i8zTSVkc18coGbPhwQxSXNECrm4mDdErakCsDN0HYxHcm9+WDjelGTDjEcDpZGfHR2khUKdE576rurcQNulPByGa/ATSVxMVOZST0IbKIgdRopTaUqNz9YPyMgBetXyjgsim+lqhsWl/AqhvOmHNY5ZBrXK/069+EIXi3jNXgtJWUlHo+lUymTW5bw+pJCr+d3hEXBfh1VpXJac9M0TCvUlraHSH5NdbTfckjlKTHw4vUMbJ8Xb6Tqtm+fCKE3y3gL3sogmTylKypF4ubCkyNDihnjB9I8qfJwufmScfo2OmmlF3eIk1b6qSm5U4Az4cU7KUQtwv0wH7Fsw+RNupEVU4TXu0SucgLtMi/eI0KkkJIGPrwX90l4n4z34wOTZs3n0630IK/IIt1SvhQYtqZsOSPt9rX78CEclXC/jAfwYYbl5avvNZaRZPBO9jcMFwf7zh7oOUNIOMawTEwfCqnmSMo2QlaKq6Hd7Vu285EYDYUXPirjY3jIyYnCsk7cUZ4L1vdFqvAIPi7huIwTyDCsyGtCScm0uE0HKcm4YsYj2XfSt7Krc+t16xmWRouIc0ROIh6TcRKnSCuqCzlLLQ+W3+LY60F8QgTxaarewb5IX3tHR323D2fwmIRPyvgUPj2tILRTam+5nEKGTtiSVI24iJ9l00ImS1KXWyXcfJYK+u727Zu3XipS17aEosa2tV3a3OLD4/i8hC/IeAJfZLhgmkljXDW5TQbdqqiElJFssetw0p7A9GVlc2hZFmFx4JdkfBlfoUIwKDpQAkKWaqotnCy7WafmPFqWNSWHr+HrEp6S8Q18k9rf0mSFBotnYUCmfxrflvAdGd/F9wjS5SxIsnJn1Glk9aRTgn3tJZH5Ayou07W42lFTj+Xe84lDwg8nY42Q0bGrYOFHJExR37OHD6QtRffhOfxEwk9l/Aw/n5YD8wyyuu6grKcMkqMWBEuWNhfu9OFZ/Epg79dlSnw3sero3LKnrbNj184YZR9qi+ZMlr5uRU9zF1BDVbIqpg0mFTtt0nnN07P3htn0RJvCDFeX3Jfv/0vw2VSGU7BcMZzZ5xEQIuRXcbPSknxnOtHPzU5RFBh2zorHLJUTJ0VLX1VmfxMpnKKEdL1hDltOr32ubPeSMynTqcOkSE5rXx5EohDrSqI/rtRNZui6dQz7zvm4mde5kuEzQYguUQRIsJiRNlUuihElouzVrknQUXJsNwzbsk0ltYPbQ0bcmudhbh+rZB6JSTLzsiqGlVMsteRBY5iHoo5utEMZyOe3ROHbk4UBkduUPWAbFQeqiXVRwxhOp8qqWryxcyTFz20xe+TZ99YXr0YUXY9pNg/XoHmexGRqhtkcGf/Bf2vYPLruB2fhFLLmfB/zs/MktoDaDbaQ9hUdlKXNtsf5enHX/9+CJS6XJfqGmdbwssUMPdTvNWX7vSan32vKJtqm/LXPEkhucvDsAG6HEU/rvNakHk0zebw2TXAXX0I2stqUYlkUkPGNjJgH6Cqzkho1dj4BT7Ot/GqtqiSThl3bz2vF9wGFmLTWMuqtOpJUIyI6kXFLYsvP2jaJIKPwz32KkXI1SmIrGVbNytwSq6MDzk5Kd6UsMdbR/akCgBtL8Bv8lnL97+itAr+HX3x4orFffFSi+T8483+k97kF73+i8gL6/zON/0Kjdio8VDSwtGEUrGEcUu8oqk7A17DmBGoa1p7AgodpleGv9Fzk7K2js1cQx1VYgNUI4OIc57/R8wH8nWgF32aiFXwvaDgO35rjWLx2jMZr1p7CRaCe7GIXHkPjQ3nWHvoFmuj/H/hnVjT2FLGooplxYrGAWIRO4tIKsW3nOFpIzPWt7oC78XGS9ThqjmJuo+s0Gsdw5Rg2ZbA54PZv81+TQfQR7M6g2783g313o9J1jBb6BbcM4j00HhLCjWE/ybf/FJKAmB/HATrAaq0ch90bcAcqA5WjONjqCXhOgiKpx90iieHNVKelY62T46OQW70BKeDN4JaAdKbV4zpGtroNd+Beugbdh/uptzyCG3EPRnErzY06vxWOAa6B+J62DfPRgaX01owoXRN2YC89+7GbbuTXknA7YWIPcYgR107cji7i3U38uohbjLh1k2l78C/i9A5IE+SaSgnVEpZIaHT+WsDoMQFf8UIFPSQEz5+gw6QZixIOSHTno71HJgh/3pLLtOhQeCdIJU8xiVi8Ff92sMvwDMmgI5FDSyNhRQBgYYP/Nv8bMniT/3b/2+nnFOmBmSjZV1MhUmZ2K+uiWUkoLFDgvyuDu1vd3tOo6HUJx8Z63cLXsd5KZ3kog3tivR5n/G5nLAXcj0NiRzEv4M7j597YGD4onP9g79oMPhKofAQPZzA6vwY1LxvFeKtnDI/6PzOGzwU8GTx5El9lhJpvPdTqHsezBJcMfnwKvwD545dnnGA9TKb5fu73mZzD26lRgxPOl1AoXU7PZlwhPmXRaA+NerCeDHQl2a0VBxHGCDbgJhofprkj2IhbsMlxdBdcE7hqmj+XS8KgEp6nPyYcVrTozi1KqJigc92F68JPz8ElLI0KxphQYDncjPIE87FqNpdRh8kWOc8lznMpWyYyCPlwCbuAXUg54WmcYbWoYivYRWwVAv8DUEsDBBQAAAgIAAAAQQDS0ns1mhMAANsyAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc71aCXwU1Rn/f5vdnc1mIMtCkAGFAFGTTUIQBCRBJIQAwSRoQoKI17A7SZbsxR4civU+qfdRsR5YD9RqC5QsSahWbYut1dZa22oPrdq7tffhAaTfm53NsdlkF237+yW7M2/ed7zv+H/fe7MvHe19FsACk9UOE3IkmGVYYCU4Nqqb1QqfGmivWL1ho+aOEqyLvAFvdDEhp7ikVYKNME6fFIt6fRUr1UhHgxqyQ0JOLvIgSxgjYyzyCTM82uYKd6hdC1SEwsHN3og3GKjo9AY8FWepkciWYNgTIeS6g4E2b9iveQj59QN8mWeV4DdOhhPjCRbV4/cGCCfVB8PtFWpIdXdoFZ1qW6da4fZ5tUA0UqHPqKgWnzppgYyJOI719wXbvQGWNb1+RI3q9Sk6mSJjslDfukUNRDWPGDpexgmYKobC3qgWJhSm5RSOBSrW6jN0RoUypmMGU4W1UDAcHY2qSZ+hUxXJOBEnCa01T/vosur1GVV5KEaJBJeMUpQRirIxEOF4jxZxh70btJaIFm52h1V/TVjz8Dyv6mNb1RaXZLL0slEYNGmRmC9aZccsVEiYLeMUzCFUf2qOHISqz0c4Oa16Qb+fTXOmuFkei8bCGitwKuZJmC9jAU4jzMyChkW0ayxoAotITYYqCZWEMUPC1Ml5tEjG6eAMsaputxZi4tnFKbFcMui+LRZwR4UTl3prgoFIzK87cSGWyKjGUoLUFgzXso6cQsUZyERCLhuSkGvCmtasRe2oQU4eVmClhDoZq3DmEL2bxQptIlTVaJCDbGLxYAXrjHHWqgGNElbLOAtnE5zDp7C2HWqkUdsa1fHhXEHRLGONsLY5wMMSWoegSnM07A202znSz5GxDudyakeEqwmVxfWp09hs6YI/ElWjWoWIkiI9TNjN5+F8CRfIuBAXsZtHRh7m6vaG9BC3hQwY0kVnJadkuIZ2bIBbgkeGhjbCtAwQw2I5+Nyd7D5CfZZi09kljSId8ErYKEK9kzB1dNQgLMza3BuDsXBA9VVUh0Kcrh6GKT8CEoJiyaERrJ1Cw7GTTuMWhGVEIIqMtimme6WgeHjWibBagc0ytkBHAI9HwjbCpAHBRho3aW2xiOoTyXSJsMN2Lhjp+KVL7M+MYLOEN5pDmtuOS3G5jCtwJcd2e1BjbWeO5kFBw7pLuHpU1sLRubgK14p8uE6UuKyCQpjkBhk3isSUvJFafyi6TaTVZ2XchJs5zrSt3kiU7czwMCS7BRyJibfKuA236/XJH9zMuDd9MNowQlSlYliriLE7ZdyFu5mMUUoHSmUwWU3Q59N0mNKn5+EeGTtxL6sYDooVcCQUpoopSbl3gnCfjPvxADubQ5bQmd7MQ5uJqgzaZ6jZRdUJte3YhYckfEHGw3hklDxqMqq6pAXYEm5tIKMGNMhOYkmrk5uwx2TsxuMcWVEtwmyXZbXktGXlLK6aXjcbW4+RJ2V8EU9xPCTcXNeW4ug0ZCJmvzSsquht3tOizduLfRK+ImO/SP+ibKKVGz2/5u5QA96I3444DkjoltGDXkJ5hqZAp29IErNWbeHgwH2j6mfL16TFsmNirNvqqzKewbMEU7AtNWuEPwWuPCfjebxAkDn2V4eXaW2q3paclgZmsgIeIfYbMr4pkM3GzXBU5SohTPyijG8J+8rJMrXc69Py8BK+I+FloecryYIc8AYr2vghx0WUm4aqNMZYP2IJGULMwf89vCrh+zJeww9GqGYJ3zYEYwFWOVe0xFEtUM3XxxWnY1myStSLH8r4EX7MqBHREpMdgzSqD+rV4E38RMJPZfwMPyeMHfqYJfn4q1X1xTS901gl4W1eawYfp+kkW0I8JgJeGPkdGe8KI5sDHEcSfkmYk03UDHCr4+S34z38WuyffkOYW3yMYVcnYPIt/E7Q/56wPo3zsuI4VKV0LUOraFX+KON9/ImbLo6ozogeLJ+0BTlXpMNfZPxVpENOKBa14e+EWWogGO3QwoWhoKeQW8NCtdDHvMKFm7WwYF0YbCv0RiOFzZo7rEVnCbT9p4x/4d9ij7dF9UZFc5/GBmnWI+R/KIrYdidy8LGMwzjCUehXOzVukBnJ1nqjHaJVjvJOLpLSCozWSPUxqhPJZKKcUQpADXuwnYPRygvhFRKWj653PwaMzrAqlyxklUiSyUa5rPXoBahodSzK3Q+Ll2pWVjeuqOXtQHqfDqepslEeA0xA21KYBBkbjWFYYWxjvw0eF0bJ5xglB0HNmn82fkxjIY7UXeSUaTxNEIVD3ZY0dUE6D57LyEETZTqOJrERNguEWM3wPb54VUkqxkg0mQ066iawdqvYwfF6hA7Hy3QC8cbf3KZ6edfpGt3B/aR6RTdToUzTaYaIa26CuV/1HmsXI9qWrLuYRF9fVOvx6oWKimQ6UdQya6e2Td8QdtDJMhVTCQ/FQh49YheP0LplJUQs0kKlMpVROcGuL7I6UieqQlFx2sZkTZCfLjfuuM2zUoVMs+kUNnBEC3Br2Jhl05Ohr2rizQQ3UVV2mkunSjRPpvm0YJRMXmsc61jdRpxtTN2+Z15Ntjql9hS5iNNCmSqpijfozTVN1Q0XNq+svnDOvPmEimOsJYLX6TItTuE175Q5ebSEqiVayn0D1SSLq65DvVd0m/OPpX3pp6titljJ/Rwtl2kFrWSp/qGN2dBDFCNlBMCtkulMgW7Sstr62jW1y5yQ8LETNnws0WrekB97XV+m+TThCRvxhsh6gZhRaaNmAnifSS0ytdJaBruwFvKpbm25NxxJbdtGLjVpigQ10jqBh+fqrfonq9kDnhO5lEulIm/Pl+kCupCXoCMZl61JQ5JpUJYKp6oybSC3CN1gaJuAveKRdmPDfIdi0mRqI+6tFNXHMZr+JLCpOJUyY2ddPRK35LEgeWmjRJ28UrFTXfzp2DlhJ7+M04k3imeMkrjZHMPZKUSbJArLFBHhvOjYw1BXVhV8GdVi/Fz4NCbTZtHg5yUb/DM1sVenrTJtE1vwnAgDNF1C2yW6VKbP0GWZjZLOHonz01BCeL57SEfInnQWDwsCJ+/QOe1kulLUqqu440+P3P0wJ1ZzjUzX0nVCQtDPbR9vKas3MH5HU/ZhQ2BkBHZpNkTcTdMNvLekGwmnZD6FTkkkiT477P2EqH60A9zL5TZ72wNq4pS3ZmhoLEqTw6N3xlWLGWbnZeYybETQ9WTcJyReZGR8ZZEa7xleTGR6BZHpZUNJK4d1TdCjidc13oDWGPNv0MJr1A0+Hnn/f7OoT+Sa/4ch7P0dX0Siz3HLmaYXJGipp28jBkmyKVh0jEG/WA+pMc1R1d3J/A1vrCxO5ZomEkuymMN5E9YYudxewdY57PiudWBrNbqsVokeJEweeNQUY3zya/3GkuihEc6TU5pPwg3ZSPw/2F2s3qKXz5STzdRyI+4JzxRn1unTFJ0Ul2YtYdhrsMFkrUGvxwiysT7Vv8GjFukrLuKmelOGivvfXp+wd76hROJEs4g75eqMyJOBax23hgZXrsVF84benko459jXmc27FLEcZ/9yjCQrmptucA4XNmMwebRfxFsnT3rFPqXFB/cSupLDRM/W336M1Cv3owOjZDOvWXTcAj3G9m/jZol5BMfSYDAaiYbVUIMW7Qh6IvlWOmCnbuqRqFemg/RVwowBKd7A5mCnVlGvK8MUapvqjgbDvLvO8w++e3mwagZRQsBKNeDxaZGi+mCwM5bWWiMQrtkW0j7Zw4TI0WlLhj+tUX2+Zi5WVQ56NuVUbOQtWivb7znRWz4v05dpj4O+Tmj5BBuUzDHhgDVfokNC1osyfQm3OxDlgZfEwHdkepomOGgCa/NdO32PXpXo+zIO02uEomELTaiUOLNbnvTgPf97D6Y5HE9zUJ/qDRu9znFcVqj/rKRwizfaUUgO+lH6F9hZggDb7Q1htzdl+iI95aCfjvAitI7t+XMx8S2ZnqQnHOLvESZ+V4y9J9PD9IiNfsUISYZ6CYj02Og3nGq+YETTD1+Np8zsd4Lw9zI9Tk/w3R/F3fsyPUa7HfRnQvN/J3CGwLeN/srbVX17Tg5sZ6n/EFL/KdNe2uegfYy8dYGAFq7xMVKI/a9F5ybRR4QTs3qhxuyTF1L/6ahZtA0S9Y1yoDr0pIaJjSvJZGLRWQWjZDITpo4+ldVLTMZs3n2ZAEhwil858ZVT/GRJ/56MfBDdzNcmuoXvT8BUfXw6ZujfJ+Ik/XvsoHm3wsHfFrqNr2/nKy9ymDdwiusAyHUQ0roDyO2C3VXaBYerrAsTXOVdmORSzF2Y4lIsXZjmUqxdmLmXiYju4M+TkMufJTDjZBbkwgSUQkEZK1OOIszikQpexmxDgTv58ybczFstIX4FL04s72RDcr1rPxw9OJkQR3kcc5/DwtJeVAE9OMOE0j39Qsey3sCpsGEer3Mh3cV3Zn52tyHmHv7ciXuNVb5hrNJ3EDUsprahtAfLCY3lPagnntfCF02E59BSaealxrG20qJYDqGM1Zmg8GU31seh8t1M8bR9P3xxbLoXcpli7kHMhLW7MbbSOnDX93jZHhAbYh3Ow1bWQug8i30JLGadz8BMLOGnS3EaanAWlvG8FTyzFhdgOdqxEhtRRzt59lRYjiBfwgoJDUdQJ6FFwt6lErZ+CPtHzDexWl6n+KEMr1+stsEwajHrO4lXerGJV3ZpNy7bCYl2Y/zg4av245o9Og+hoZV1ZnpdsgTTcatZGFv883Rfwl80Q/wEkB92JQ1pfDcmDFppFhbQTbpMXBk2tXDgsE0PIb9MsSTtVSjUELeD1JPL+5/3dZf14HrBaUy5cWHe64pjB3uoXDjhFuENjpE7+HuaqyyOz7nY/r34PDh2Hixz9eJRETZPMDPxgAn29q+zkuMHOJs90cT50MyeWcN+aMFFaIUba7EZ52A7W/QqtukOrMcunI+n2Tf7caFumymwHMUk3SvCMYfhYsd8hOPZI85hoXg//2/D7QkLmqewUE5jU9lBPM2W+3KjEfmV5uSFxbClVbEmbEk7xJVhS8mlSCI+bYptP/Z0o6syt0yRunGwB1/L4RkrlNwefN3EoS+Zd8OcM98uJh7KeQYt3fh2N767IE+xcThXjtFj26aM4cCuHKuHNjNur8xX8vfj9UMomJinX8Xxxp33JZk5lLFiUET//HEH8dY6wfwXB/HeOiV3nAMH8CtlzAH8ttJZYL8XlQXjdmKiInjbFUl3tJ414wYk/2EnA4z+WBnbgz/niMBYV+BgsoJxiYnTFMn5tzj+sRvVST4fsEvLFanAvhMFuhV68RGgOLtxdDcKDqJv3T4yjyf7eJIV5wEyGCvmASEFjnsxU0jIT0iIE2vq5ESXJuZ1U0FSE0dlXuK5khenKbuPbuI45hCjaRxBVt1ilh6aSVCscTqJ76eU95ILcPXSLA5CmpPwoyR01nPCJa4MP9r01dhYK5uRAi2G2L7XUlnv5XT28r73EYYS/ZsUI5BvZiABNnBMuTEOHi4JGkNKG4NLO1aJX3sxkFyMTlwBH8/1sw4B9kEQLyCEtxCmXERoMqJUhBjNwRZajK1UjYtpOS4hTgHayPchfIa24zJ6CFeyBpfTY7iC9uIq2o+r6TnOzFdxg2kKbjSVYodIDlqI8X1cgSQJeXp6LBz01wAcRU0CxSTEl1AfzhTwlmZm/yQy65f85weW0FE2KkkUGuM4ro+h35k1sU4Fkz6hpY/NdaykOQlSCX2W6X2MIHkZ6IGlEj3QB3lEWzBeHME8iXbx3UdcIlOh4wvs+NuS0EHvMCc7j7+3j07bR4u66YweWjaoir2SrGJxgcNxqq20GCBTaS1NjcXrh8SiYhOYwkhiG4wkZh1Jdva9ouQewngll1NNAPmmnbAyPitWxSaSTcl9Ebn7qG43rJx3iqWX6jkb+YsXeJAaGSLG01njqSlOaxTzATqnPyN390VF0ijWXlo/KGt4fPYAVC/mngK4heP8Vu4kbsNcNsfZuIPB+U5cirtwLe7myN7JUX0fnufrF3E/XsIDeBsP4l3s0uH6cUiHRZQ19HHNtQ3yBTsrrvsr4Y4jWJXwXh93TfaR5iWmwJyIBhtu5L8+dlQmAstgAoksH6C8jzu5nH4ydnGaABANu9HGtHAbY+bvctEllfbQeYRuuqiHPAys1NFgFJDG0vKyXvIZPVP5QM80kYs38DB/PsLXj3Jv8RjbY7ch6lGHXTT1Rg8xiwUJURNdZaXlcQoaGHVqwnMDzV+iY3iMaXl7YNBO5jExajI/lTLvAZ73ZBbzbnCYxCbHmHcRL1tovkAxl5YbirzZhdfLkjctijnZkRUoZgGs/U+64BuIpUTTeA1H1LWYj+v02MgBzWdpvBU1pFUb3dNUAf2lemXQSxTbOzpQVp9K6ZnO15lZYDp+CTE73uoaPpvGEoRUyVVaFqctqZZbP+Bytg3vxg0twsaaq5no4qFpPjuZ5u9xK1TaS5cDvXQFu5uuNtI2Ttcnu6hXUlc/n92+gOvDabrCvLk4LAKX0Wcey+ftlSG/kG0g9LMdpB3rDtBNe1L0XsCY9BWd9X7q4u8oxlCcx56hr9EL+tU36Jv8L66+Rd+ml+kVpv+Bfv9D+jH/i6uf0M/obf3qF/QO/4s5v9Q/f208/63x/Bn6A/1Jf/IX/f5v9Hf6F/2bJc9hjUQ5+gAKfUhz6WNrLlk48Q8vUWgXOugI3x+luSZYc01kyjFZoPwHUEsDBBQAAAgIAAAAQQCQmQhyhAcAAG8PAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1ByaW5jaXBhbHMuY2xhc3OdV4l7E8cV/42vldcbjBVDEodDEAKSZbSUQDhMSGQVgohkUsTluG06SGN58WpX2V0ZOz3SM+ndpm1a0vumd500FcZOAz1p03+Jr1/frNaSbGRMiz80O7Nv3vu9++27/1l4B8AB/FtFG9oVdGjoRBfD+kt8musmt4r6qYuXRN5j6DpiWIZ3lKE9GjunIoRuBaqGHmgMuwpiWs+Xi8LSy449bbiGbemuxz2hn3WFsyNdEJZneLMMHROGKRj6o7FMQ0TOcwyrOKxiHXoVrNfQhzDD1tWZZu2KJSG5Iu8IetgZvZNbCwHdhLpfwwZsZAhd4tw97oMJt6Z8UMNDklIr8XKZDk9XTOGqeBibFGzWsAVbGR5phXHKsAr6s8Qnb5S56TIobiUw4sEWQO8JegjbCHOFjGnxkpAoHtGwQ0LossseSQ2TH3dq2CUt90CJT4mUbeW5d97wJumJzGZ5roIY2crnTZarOOQR/WlhCYebuWB/bCYvfH4K4gz3+7SGradPNb3YzbC9ATBtmqLIzaRTrJTIy010OgmznaLOyzw/KfQpPjHF9bxdKpGNnpGbOm0I72HYmxeOZ0wYhFpEvEnuRVzXTJSX7JgI3JBwpB8iJe7lJ0N4jLCcTCZzkbxtTRjFisMlv8hlUjvCI0v2UrCf4cGGrwIQp8VExeVmGAwHpOm2qtiHQzIFDjNsaBVT57pxBE8oOKrhSRkbO9YI/Fze4SUKoTJ33cu2U5ABJ1kkNYwgRc4z3JMUh2TpJmEjtm0Kbg1LwmMajktBHTW3n0BawUkNzyCzLElr+IifeKHih9wy9LUUHo49F8IoRdESmDDl/AEF72MYXM1NNavqOe6aKf/RDSFHkl06SMgMStQoFJxl2L0GF2+2LFz92UC6ijM41IMLGFPwnIZxvJ/hPh9zxTNMPcvLDG32BMP+Fqq0UC6z7C4Vkw/ieQUf0sBxkWFoNWz1RJB+IB09MUN52mfavJAyDQro+tmT0RUiYpn/hamPqKBBgHTqXxauxyxynyCvhaPNamQM1xvuwSQMBZc0TMFkWLf8NVXjoiyAG6Lp2J02UWAx6PJ4pgGJV7xJ3bSLhqUny+XUShyzKkooa3gBDoNKzE/5GUrg+qIrbSy950lglRUleLlPmo9UDKFdNpsZDbOydYQ8uxa8Cj7MsGmp4IzMeiLpOHw2bZUrHlEIXurGR/ExBS9p+Dg+wbDNp7WIOD/JHVd4lAXcKnCnkKrtCXPobO75ZC6VTjMMZO6gD+iGZV59SsOn8Rm6QSpL4XR5S3T1K7HxERUv4hVZLD7L0BkdH4mdC+Hz9HghsX/PIRVfxJcUfFnDV/BVhkeXF11Z6fRUo9wd53nPdqg99pD0tF+t89SYhldva2uxGpYAvqbh6/gGFZeiX+Q90URHJS/gLst7w8hrCqCo+uZSA1hOdIH0biJUcQWvK/i2hu/guyRuzWShcq/nXLPeOSnEyoKisHvCsUt+92XItjTJ/8majPQavq/hB/ghNU0yfa7Wp0mRPXVSqo5B4K9Mohki05fREsMf4ycKfqrhZzK4d97bNZoQSPioX+Gv4Kq8TF28I2UXyE29GcMSo5XSReGc4RflvPJENHOP81arSYKqLOVJfopM4PNT8NulRu+T1Zsyw+E1Bfn9rZUUBXOUco3j0zSwGSXRxFytP5Nb1ZxdcfKiNo/1NmanhORA/YZaoud6Di9nhTdpF9zeLlRVXMO8guuycy9QK24IM6xpe0oEUGpzUD3DrjQHUEBYY3qCigfF2I6MbU9Vyi3GstUunqG+1oJ8/O4FMWCR4qaZMyitQnib+re06mEWwjs0/7LIJHcjlh1hiUjKdhziQHORiOT8qTcRwk2Gx+tE/hRkUqxEJmzHp5PTzyp3aSRJW1QTUiZ1Y0GD4V+p3N3d11QaG2N8p+94BbeWStta5lTwL5Jwd1JSv0aMPTTftkH+66SVvkhoQvsF7TbTyuTp4DWwN+iB4Zf02+UfbqSZfRy/CkjfRgf9AScGq1DmcV9m8C3cfwvr4rQ+MI+Bq+iOhyPz2L6AR4G5bO11KLznKjrDe0cXsW9M3ty9gMdBgXbwBnELEelORIN1MFiHgjVBUCWa7bQHfTqEsInOH6Y3m+VsSe8jeAzbiN92/JooBtB5GwMKThyr/f/NbWj0m6Qd3R3F7wJNXiXJ7bQmCeJwoMlTt9AZn6spQNv3VvH061Dj4Szt566iI+vjJ3r5cgGnAhXa6MtqF+IEubYuQR4gE8JXLEZv4vSU8KmGoPtQ16HjNvoI2MYRBb8HVPnpEcCrBPAOhE8v4swYeebcPM7P4wNV5Nuvo9iGmyhVYcevw21DdugWehYxNHYN0zeGqrg8R1drILZAod99WI/96CcrbaLv0ggOkv0OYS8O+0BCYLexV6EbqvwAo1VCOB/4Or6IF8cG38RHqvjkNbycDX9uHl8gIa/exGuj8Xl8a3cV36viR1X8fK4ePDXdj6KXJvo+PEVik+SkEXJvEm/4wdVG9hgkHd/0of4Bb9HaT/s/EodF//dP/u8N/Nnn104w/4K/UQgcofXvtP4D/8S7eOi/UEsDBBQAAAgIAAAAQQA26LLw7Q0AAH4kAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1F1b3Rhcy5jbGFzc7VaCXxT9R3//tq0L0n/hRLOeECBCulFEBQwBaS0BQptOVqLhYq8pq9taJoXkhekTHeoc7p5zN06N3d3pxtOe87NnW5Od9/35TbdnJu7p8J+/5fXNknTkJbtA7z3/tfv/n3/v/8/PH5m9NMANtIbnMhBrgKbQB7yCUXH1BOqN6iGur17O45pfoOQvzkQChhbCbme0lYH7HAocAoUQBCWdWonvP5wtxbyhiP6iUA0oIe8vYFQp3d/TDfUKCFP7ewLhAirGvRIt1cNq/4ezdurdvWqXn8woIWMqNec4a2WzypJf47AXBQx4+vUkKF1EuY2mFLFjEDQ26iGzUkugflYICdFAoYWIRQ3pJMlEgt5D5ozqhQsIsybpLRLjfYwNScWSgO4Cd6pEup9fUzkuNTFW2OKa+pVFzICRr8dFxJssagWceJiLFWwTKAYywmbsia0IxBk0Wr0vrAe4j6C0LvixFv6wxqhydMw6ZBmIxIIdVeVprFkduSrCrASJQouEViF1YQ5k8ZoCESZe47eRShJ5BkPAuaZPLXKiVKUKSgXqEDlTEwXF4lg9+shQw2EOETqPQnUa/RgkDmy72auKOvnxVoFlwqsw3rWJJuQIyzo1KL+SKBDSyDIYoU8M+afTuIkjrVpOB3QorGgtOjl2KBgo8AmXEG4YtaU2LaaDKGAxkqs9kxvxT2ysSNmxCIac6/CZgVbBLbiSsLKLNYwIHRrzG2Bp3RqwCioJhQmpa2LAadGoBZ1nLWq36+FefFaT0puJ0ZaVyxkRoJ3e6BGD0VjfaaLt2GnwC7UE5QuPVLHMhJWeM6xrLRVwZ6k9G+JaJqZ/ruRW4Am7FWwT2A/DiTJ3Sw1tEv8UA2dw3aRJ1HAequfpWrBVQpaBQ7iaoJr6hSWtkeNNmknDRNID8kVhwQOS2vbQtyt4Jok+I1nu1T3WumUowyh0ydmsuk7CEvTgWHUUA3N2xzW/E6o6BTQwPlu69ZlpKz0pAXQyTVVUuht6JHgEWBTJllCuk5Bb0bGVzFSOnAMfQIhE9/NNIo6Gc3DAsclUbt2ktHF0jsqYCDGmMhhtjdSq3WpZnRvSmOGLA1zHWH+pMzVkYjaL9HMiRNyCzjF7k3wvGn/3XogpEXsuJ7BsaLYiX68XO6UryBcmChGTY8aadaOx7SQX+NYc4HwKhnqNxKu9qRiZ4rZGtLzPGcm2HEz21Aa1VfmRDtuEXgNbuUulkMNskcXpouXQ3LqawVeh9s5JHmn1k7ulUHgqS+tl0N3CtyF1xMc0VhH1BRHEqovnboPObEEb5DGeCMH/JQ0bpXDbxZ4i3SrwoAUYTySXn2bwD3Sq7nhmCFd/3aB+/AOglMNmqnCWhLeOQPsje+XGaya2chZ86mekI9Vvx/vUvBugffgvYT1s6DBBtDD7KQlSWmUsPsV4P34gIIBgQ9KSFmQbpL0YLSuL2z0y539wwIfkQGQq3Z2yvYHHHgAH1fwCYHTeJDxY7oC6YAW1iNGyd6YwXIzriu1dQ11LXW1hPSYMHVNlWT1kMDDko9Ss6u6aWddrYKhafBAEuCUCXVrMuRGBEYxxutOqMGYJqPxXEhnRaCLa9dHBD6NzxAW96m9GueGXzUOBowemSUGl4/RFGITNVQaYrl4xIlBfE7G9OcJatbKTyWWsWdcIYYJG74o8CU8JsM/HA72V0frZRVY4kmb/C06j+6wWixwHr4i8Di+yukb1UJcKO9JL3JCQc6aZy6TSw5IGDMrvCfxNQVfF/gGvpnBjwet+jvfbzqUcCwVC86tSrYyJVqFd2Y2QT6+LXH2Oyk4m8I2FXZnhLMuKPi2zPjvy8D4AWH3eYFTYoHLIPkj/FjBT2QG/HQ8yftUo4cF6K7V/IE+NUhwe2otIVOGquT6nwv8Ar9kDJZwHW6JqIEgK3dIi+iJ8JJu5a8FfoOnuN4x9H1BrsWbLbxPruisAJbY/TuB30uEKRgv3vdo/QqeIWyYBQKW7OXi62n8UVr1WVmpZkyaWj3WEdRMkz2HPyv4i8Dz+GtSxRSfwtJ1mh+tEk3MYqtW7jN/F/gH/skH0rBUVW5qtWlRwI5/S0j5T0qhMW1ip90Z+/GiBOOXCOumLxOmC0ip4S12giwM+dzmgoNyWCTKNUNvZliTScgnKU9QPimykA6qhqGxVZZnqsfNNOIzFjkEOamAa0Bzz04+Nu2bwWku+TSWSmv8YESFNEehuYKKZC2RJtSyIcMAZW4vURec5BI0nxbIywkJuoQ1WZ1CJuBKmm6RoMW0hF10TJfRtCUb0JsgkFo5M7rQBYIupItk+WZCBlcVGY5u0+GMnZZy3JS5UIBHXBC0XCq6grAs/YYyIRAnN5UIuoRWEeYyD67NtPqu6o6oeSlRM23FnVm/xPlcUTYHukNq/ORYk2yAzWliOPM5omprlQn5WV0qpbrmHBdFpa3s1hq9U5M3T5yRTbG+Di3SoprgcvuseM5KwWzkdNadlAdpHokq5B0/3ph8JkYI96We1dLJkzLh/OrvaRkkgvlW8w9HRkTjDcUfkPZNOknIPV5qWdhsqP5eJms5YVXKpDTctpoLnznfc0SWepzvov/BmYR9H1T7OjrVksmDVMkGwpHZ1kXZbcdp2V7OfrR6J1xbchmhOBPOyna6desJvVN0mI2FsrsJSyfCOsKp2R7jz/cgK008z5Jo/Hak5FLCgdnbZAaM1poXQ9PVEwl+czbrsYhf22EmcUF8510jJ3GJtl3XDS5O1XCjZvTondG5+bTTSbuoXqHdgvZQA2HFJItA6ITeq3kbTEl4hdql+g09wjtiQV9i64lEuaxFcQa71FBnUIuWNOh6byycOZCTFspL99kNxllmXls6dbRGDQabGcyriqgppQSe/marle23j0ta2i/oStpWRM3mFn3e7meyV0myrYK20FZuXe2kNjqk0GFZfbbzsXSK/HF7xo/dO8Yd87b/v2Os6YczXxOkGtlOR3izid86+orJTkc5OOPH1uKJ3iLqmObqrH6ug+TFCmmCuqhbnroDp+InjPoi4tJ0/hSMkAO+uQoFpV37BF3BrXzSZSssaBNtLMKz3CHvQMkQtIE22ukEBzoVU7GhF8vy304niUfjHVwCH+X5L5PzrxdURZuL6OWE9hl4f8aAaKdXjt8zEvO+UfK+SVA1bS+i7QRRHwrJgluNRjWuQV6T4aogfm3Cxw3r4kSh12a4lUo++/Oqia+cvWGF7iRcklWYKfR6linzVFYwPhlr+QCYAyAXsogW/OWSv0aCaDV/55CH2/OxgL/lWB6Vcl8Zf23mVTZ+Lygb4gK8/GEoZRUPo7Cs8mHMO839ROX8XMRnXeBinrkUDizDHBQzteUW7Qp+HkcAuSbFTvnLLL8vG8PCtiEsbnBdMIyLGsseglIxjBXD8IxgTQ4GcdkgfI9iW/kotgMj2JGD8k9McFwKhZ+XsFarmNtqbnuwHKWoRBnW8VGukkdtPHeNJcNaXngprYvLkLNB/hzLPVFqHMNulqKhqXwEjQSfzW0bAQPPPVQnv9oIj6Ldl8fSFbrzRnAkh9vqMPwb8hfm3wPHMLoH2DaJo8ceQtCnuJXHkD9w9qGKx2AvG4TeWOHO48kjiOTynG0++xhOMN+TPscY+ttcLxvCDT6nJLnEbXc73IrbOYpXWmoP4Lg7z3XTIF59DxQawDx3njuvyDeI22xHB3GHr2AMS9osaw7hbp9wi0G8yXWBu2AEb83FQbdgmiKBuyQ/jHt9he7CQbxzBO8j3MsaONyFI/hQDi9wjOCjbAPW4Mzzpp4P4mMDyH8Qn/QVVLrzxjDY5i6QNIZH8SnA+nqUvxxD+Gyc68CZIbbLvMpRfAEoG8WXwT594uBp0x3ShUewmJ/rORwug/yV0IMNqMJGtGETVFyBY/DhFPfcxEF4J7bgjdiKD6IaX+J4+B5q8BRqcRZ1tAg7aSV20XrU02HspiPYQxHs4zbQiMIzcCnYZv5teQnrFbTTPm69KH/v32Y/gy3m0EoF/YWNPPgC9gvndgUPnEUFbArsCpri6zleUqNKCn4f3mHlSiuPyTxYN+5bW0W528YG+NZ4/FaYze9azTHc31bmtg3he5Nx7TKzrYWz6CoswWGO7KMWr8uZ1z/wT54nea1ks8l8Llg1jB8O4meD+NUkkXyQTLQip0Rea0E7iyaF85ZVjuC3Oexc2+nyMTzdVklD+EPc7xWVbtsg/jSMv43iX9JdLyS4Ky5ZO6PHNbiQnbcG15omzgUVMKdNE5y+KP/LBb+bJCczJZ7z5blt7rxBnJnkKvWeZJvHaeI6O4ACOUsKMCEIUaogcbBphfxRcjGu5rhpYz8fMoWpR+6LWKzgubO4CPkTnmW/ch//RU68dZbhI91w7nirvShH7moJKCgx6yKJUuXDZBshO0MUicbyilGaBwzTwknzzzHnNrCYjZiHpsmoYTPx1maZaZXlwTll5YPktixVlerEJl7DVYu1xmM5saiM7VfOcHlv3IKnU1Zt5VVcQlmr7mZ5pO82lJuwYLFqZ/88Bsd8ungAHJW0DBilYg5NWmmCRHlFPI9TI6Cc940KeBlpL8ca0+iXIucsLpDJwvZcYj7bQfw+KxVP6s2Jv1k83mct8YrZDFJouwVhqSaoYNCuMYWopTp+h1FIO7ivkfbSAeurhb8O8qprzOe1Zq9Kfuoxv45RL/+LzwzRcesrwl9ydsx8Xmf29tMpusFsv8Jqv4puplcz1xWs/AN0C926zU234Ul6Xb4DT+N+uh0OuoPuorvh/i9QSwMEFAAACAgAAABBAMqhjIZ+GAAAtTwAACcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVwbGljYXMuY2xhc3O9Wwd8W9XV/5/r8ST5OVacQRQCCDCJt7PIsCHEGQ4GxwlxcIgZrWI/x0pkyUhygtkQ9g6kLQmUDWGVMhI7dlpKFy2jLS3de+9F6QC+0Hzn3PfkIUu2SL9+v5/z9N4d5557xv+cc9/Lq/8eeBHAQvVJA4owcUtgW6AqFAhvrqoPx63NVtSDbOQYyDVhwEXwDg1Ys2mL1Ron5J4SDAfjSwhZxSXNBjwJKt3xYKhqfdSymqy4B27kuJGPCQYKTHgxkXB8m7WtqrVrsxWu6opGtgVjwUi4amsw3Fa1zuoKBVsDMYI73hGNxOMhq41Q0DBElknWeDAJkw1MMTEVR43grKknFrc6Ca5wIBxZH+y0NG9nyPo+E9NxNHeFArF4YyTOXaQ7jjFxLI4j5ATaOoNhwsyGSHRzVaAr0NphVW0NtG8NVLWGglY4HqvSI6pq5VojU483cQJOZEFsD7DMkjhdHejSg04yMROzeOHEjggnNqSVwHpnkJ5aYqIUZUI/GoxbUYI/5cRod7hqgx6hZ1WYqEQVz4paXZFofKxZ6/SIGgNzeFRanpZHwu3BzTE35mG+gZNNLMBCwtzRYop0dvKcVj3cmbXOikW6o61W0fqeLt55zvo1a+uXE+anEPJ4s1nvs7FYzLGacH5xZmo6knVKmkWMp5g4FWzchj2SbfKE9GpzRFSTh6WoNbDMxHKsIOSPMAdWyVarhy2YHaW4JMmo81CHVQZON1GPM0bM1BPcUSseCIZrQyGCr3jY3OWRUIi9kTmpKWkpZI9uMLEajbxWoLXV6uKpm4rT851wuJokw01ibjiz7d1hvVzVsiDvOtbdyWYn215r4iysY3m1R6IrWd4sr+JxppU0y67XmzgbzTwxGFvZ2RXv0T7bkodzsNFAi4lzcR6hKBNtE6aHgrH42kA0HpS11lmBWCy4OdwpAwnLWejjkGlIO51NpDsk2HMBPmTgwyYC2EQ47T+kx4qOjmRyVkombZs9Ux7quuPdUXGGNlgG2k1sBsv6xAzmsGA3iy1NThjfMDTX9rfFxFawgbkESwLxCCPO1BGGWu+08+gwIga6TFwoqiscPYT12RGINVoXxWVszERc2MwOc4OBbQyz6RheH+kKtg7KzINuXGSiBxczeMSlK5n/png0GN6s+b/UxGW4nPlnlxVvYXFOKR69VTGuOlxp4ioZnBVoa5PnHSauwbXMYix4sR036j0MA9ebuAE3sju1s6NFtnN/cb1ttzebuEVclV2zM7LNYteU8beZuB138DBpI1QVJ7lSkqMlw4CBO0dGNL07D3bhIwY+auJjuJtw7Nh4zqKPWtIaT9q/I6qSZg/24B4D95r4OO4bEbZtEbHgJkStC7uDUasxEm7sFtSZmUqSo5sKQXhAIOhB9o7UyDMs8qQElmGwUoeHBVYe4fCUEkyGQYlkGo9JdNg7BkI2i4qeMPEkntJSCrHzsZYmJWupxY4BnzDxDD5J8LApc/O6gE4btPk8Z+J5vMB2EYuzB3POcfQIT7FbReL8w0JR2G+iF31sGHErxopZemSyWRu12hiw4xYLpx8DBg6a+BQ+TTgqzdrsDYFwz+pAXBD5+JRCHKJZ0iLy+YyJlyTlM2L2lnM4quS/s+ocFvAkfMHEF/Ey+0ekW8zLpheMMJFgOD643Sx82cQreJX56gxstVhNTH9DMN4hCosHNNJNYUcabZwevI6vGPiqia+JqU9KQZ8565KnUNjA10clnexVHryBHIlJ3xR0vM/AtwnHpZI2sxK3bMRx41v4ronv4fsssehgHjpxOIcdohYPfogfGfixiZ/gp5zyJfWzscTktzkQ6rZhpMnDLvFzE7/AL5nzbdK+pl2QdcT2naxbh9Jfm/gNfsuTu0TGi1I4Xkau6MHv8QcDfzTxJ/yZY+MwCYQCrZYEnKqm7ug2i0NursbWmF4to8RquHVKlNOr/dXEW/gb2ziridPh8zJN0lI7a0NKhsOBLhawIOXf0+yJQytDeCHXL/8Un/sXYU7xGLA7LDMZ8gQP3sa7gibvEdYWj81J+twpJWmBlkN438C/TRxmOMGMsaizyWyKRrZaUdaNN1nmeaTwnEFZDNcjewqRQzm8ecoV5BwfSchlkps8EuaCIV1qLB4PKtKCnZAzTcqX2iynNdIdjrvxNhWYpIs/V3dYb7KNvYIKTZokMdfF3qwdphC5xHXdKzRV8OGMFPjgommEen+8IxD3B6KWPxyJ+1sj0bZI2GrzB8JtfvbpHv8mi2O1f9Fs/0n+SDsPtoJRf1swtjVW6V8V5R5usZ8LYdB0WfBoSb3qUwTLVBC1i44x6VjSVeP2gMTZWSnibKrIK6I43qQTRO85kiLERIdbDDqJMC2VHazmMW4qolkmFVMJu1Z7NMIIOLZJFg3mTzVuKqNyg7go7KFKjuKZTeOUbjT3hRwUZps0h+bKvru6Qowbx6U2rjrnRuCM5pt0Mi1gqOQMjxHNqm+v3RTjdSUjTwdtacilSlxZflcWwk1cGq4mLg0bk5197MfxaptCeOgUk04lrgU9ete1sXphvij11tdHuHeQ4ULk0VKTammZZJZW2EbFD1yPlYxT+Bet42zNEhSmFbTSoDqTVtHpY2SKG5wThdzWDpYlB6otY0gtzd4y5WlUjkucNVeNExl0UF5hxVqjwS5dCFA9NZi0mri09XQl7JRBsbB4VCgSm19r0lnE5ai7a8imqV6MZQdf6GzODKh5VBLi2JRB5xBKM6tQ6sPtEQ9toBaTzhXmsoKxaCFMOl/g9wLJuerHwV9OV4gLSoMCsptkzTdLRrCeU05qM8mSgiOXKxZdbcymzSZ1yDQzIKhdG27bwGjkoS201aCQSZ2SxqU/bls/eCKVxameQZExDGa5thM3XUhRg2Imxal7JJqkSGGL1nTHWWZM31h+em3jqpUrkoBrjDkM9FxszUpkYhrrg2G/Bq1yf+IszW/XXm0uYiyaZD/4g/HY4ADOZ+kSky6lyxiz5HCALebkzLA6SREeCtMVoqUrCYGMd5HJSimSueZC5vtqwY0dGtDGB4yWjCHCoGtHJM2nB2IdkjTTNchx0Q2Ek7gqarOilY7sxVorB49jE60xF93E+rGr4nEHi0neYtKtYo+5tprEfG836Q7aKdHETjr8Y+VpthLuol0GfcSkj0reMCOdizZG2tjqVLBN9H+3iZm0O6n6SXXKJa5G95h0L32c2dSZOpvLtBEAMyxBLcQEul+CzgOEyowyzKHKlh7CwwY9TJicinQhCuhRofwYYXaGueuwqvkcetykJ+hJLkq1YNMdiDWNJj1evp6eXOKAjJ6mTxj0jEiRK+el/ynB5LNSYbMQXnpOEpHnMxX8YMyS+LjPpP3Uy/F4S0TODE/NJPIlZyCDgw06wLXcMEPSPn0GU7aiLhrgoFPuoT76lCDHp+WUYJi3M6ZGm8Qrw61SFrjoM4zkc+fMXzh/0bwF8xdWz5aZnzVxFX2OMDf9zIbUy3Ng6aYvyMJflHJzNPDUlzQb9CXCwnGU1GhtT6kiD+elr3DNTI0eeplek5VeTzpM0fG4pNlDX6WvGfSGSV+nb4w4L1yjo3sgxN4a4aq4OP0p04jhOsZ/U9b+Fs88t76Qa4vvSB7/XV1ZpzxZYG6/b9IPJEjntnIMt2KSWP/IpB9LYq3iEQ920k+5UKefjX/cNZgTF9J0CQ2/NOlX9Gum3N3Vpo+J6saOMoMkxw64NWICvzXpdwJ3uSErvDneIU1/MOmPcibqikds2gb9OXFaogVVG40GekT6HvoTctz0Fv3NoLdN+rucZ504ZhWwTNeb7B9tke1hAdB/mvQvekfKNM58m3rCrYSaUU6TYT1SX9JiEBfVZemzEp1esZCK1kYjXVY03uOmd+mQSe9LAZOjYVk0ddjEZQpjulRLISYpxYmYyho6BBh2ljNeYsZp3Sss9oaVtStWci6Znzi90rWqS3EwO2bMWMkiq1vT0LBmw8p1LpXH1dI44ZJlvrp23ZmctTaxiwXsQ/sVIyV9SgqzGudsq2ZJjbx0HBHtUpCRUfd88CObZO2neaE53qvLcY9DOVvPXq7jekEDw1tjd+cmK7o+sEny1zeOiO0jE+X/017dUas1Em4NyvbGylzsIoGNsykeaN3KT45IPCsvkvd/UiQZypfABr3XwR7Cq8Xji+QDVmoionFpHpEe0sADL7hEi+De4gxs/L+x35KMfOvK/46sMwdewuUZsJDZgJGbW1KTgQRERbMyUVGLjDz3SKq0DNkleEOBzk1tgSLnFVDRYnGylnGqD85FnWmJQFi0SF5z16d9Yyt1SI0IPt+ZKJVP0cKk94LjnErZS4+gsIAwLzWF9Kq0UWI4lZMJ6z7YYdmYazi5niEp2Yh15sth2di603OTps3T6WAGqcpoCc8lrD7SDCXFSxmhXzhoMQ4sF80htI1TUv4feLhobfTas/UbxOR8Jq0djj6y0nvyNOnPXup0kMlPnCVUCll2kWWRSDwWjwa6VlvxjkhbrCBXLfaoalVjqFNMdapawrY/xEEwvI11UdWgOeUZgfZAazwS7SHkdQ5/en04284ke4HTA+G2kBUraohEtnant7XRE/VXO0fUaS859tyS0b3LA6FQE0fyGq9amnT2n/4FXXOBoZZxOq2Wm2qOmutVK9MUCR/cQrxqVZpPHZoLclS9B7vUGaY6U16ouvULC3mr4MXdXlzO/Wukf62pzlJyXtoZ6FnunAmn/HigxavWsSWc7VHNaoOhzuGiS21kBx8lJHuC/eq3LqH9u//72neGnzt2/ZasSZc6l7Bj0EVi9humGDtyyC+QUu2nSn+tvyO4ucOK+gdzEl6pUroTqZ9fXnfH/MG4vz0Q41Sv3G/pZMsfCfud93g25Y7ANssf8Ec5sxx6RcX1VqVXnZ+xSbWwIj4kJvVhU1Wp2V61ibAk41dDKYGOKcqhmbJMVaGYmUqX6uAyp1y/WyN9DMu8Rq1KP+eb0TjLJsqV0BZCBe85bFltMR6VeGNZ7o9E/frjRX+7xWWPP3EeWOnFfbxSp6wUNlWZKveqcm64UBqipipWJV4VJ5yUNgkYHnG8alsa868vcKuL5AB9h1ddnOp0vd5LO9kvL5N1LzdVkTqJubhSnq4y1QnqRK/aodPvcQI8k7hWJl1nKr86nhe9gRdVN5rqJjmdz+3qjteGQl4KMPFbZdxtppqpZnnVHakj46jAXeDGm151F2FNelZGYnzKs7zRn5G51EcIWVRNLvUxLqzIH4+w/hJqYnZ3C7t7TDVPzfeqe3Xi8gGDjFkfDlvR5aFALGZxKXI/m8oH+iiTyz7741H3IG1DPTzGy4eR590EY+hu8IVErp05GOpxDmLj1xpcyCeqDUM9xXaZEYgZ6hOEY8ceKscLejBmIx/ZAExMVzlUCVK5/KSUwc/uYc8efjaHnulFFMoXzHxfKJ8jc3u+HjeBn2dilm4vRZn+rUSV/j0VS/SvFxMHxxdAySfSci9fPfHvJP5nKC/3TeS7y5ADWbG2tA9ZpQfh3tiHvP0wSw+gcD+mlZbtx4zS8v3wl1bsR1GpL3s/ikt9OftRzoNnbyx7HnP7sGg/ap5jIqTkW9VSePg6j7ddhQIWwFTMZwZOhh8LcBIWMtOLMAeL2X+rHSaZJTVZTUGWsKQ28EwXEws63DSW7oNZ1o/TCP1YqbChrLS8YgBngh/XKFT0o4mwG14Z5txnP+fMrc7m1hn92EDoxfm9aH0JSzWl6hxfTj+CfJPry+1Hp8xaIndRwkvorjYqfEYvtvfjEoU9mCy0hxp4MV+283gFM7T38Iu+bL30HkwoFcJXy3rXVUjrTTygwulcXVpR1otbkxdeMLjwzmrDXmr4Os4irJR9KJdl79p7+GWf7Kx84wHs3jCA+0UWDynIrmV+Hx4V8onlS/k2xxHNRIfT3TCy9yI7qxePP6eVIKq7AEfxdQmL/zRMYwXNxOk4BWdgJUu7Hg3cv5otphH3Yg2ewFo8jbPwWazDq2jCm1iPf6KZJrKwp+McOgYtNBfn0mk4j+pxPnXgAjWVqV8E8xBOMVD3b5TyVf+FD8lH6N3vwXyPLeEQjtVNsw3sfA8ubjqMOhgG8g0s1X91g39QurnusFh16hFZ9ghSsrdsNtJpjtlNZ5+4ATc6nnAl9yn+FXN7eg9m2ub0LGGYnPeJnA+IYozSXrzIPsKd06zJ+Oyue9noHKd5Hp8/egBfApvAa0OynQr55G4Tu0crqtGGWlgszQ4tE165tGCIP+bjdtzhuMNRPM9kdwgdxBts0t9oLLPNJ1sUqc1nrtw55pNT4cthnvyi7zcVN31rH77Tix8cwM/68asssdVXxSXk3wH87gD+Up19EG9v9GVXlA/gH0Af3mHfyN6H/+knIgwQo1c/GYoveYSFbEj7aILNgcvncjhokDuHA3eFz+2sTb00cYFniufaqbm77kP+1NwBmgzsRe4kOqo6T1uze4rHlzdAPhYWzdh7+Flnk0yb1/H304m8jlsI6nXmyJ2sQ0XVHp/L59lHM/dR6QBVCZPzsrhD+Tz9tFA75WsJYu7EjZ7D/A3QIgc9mIlin2eAahi3pP00YWT5s4Naa9R4GWKP6GQPCGMjItiKLlyHC/E4ojiAGHtAHK+hG29gG36O7fgV2/if0UNeXMwecAnTvpRW4DI6G7doba+E6314tZmG38Oiw+xkLttGE9Z7yMDb2dwLvI9F7AW0jC/vYOr78l9k7GkLR5nz0fDIib5jzpeyEUngWVVaxhKyFUL1vXRmIz+vqegnxoCHMLNCnvppvfRu6KWNWukzBui8IUvXMPH0oEQKNdm7Ocbs5ri0hx1st95VHrIOodYglbU0EXxmMA8zabdtyLgEWXrqqaKNsj76UGOFhuJyG9WZpU02dovn2V391CrwtQ81Fb3ULi435E/HwuDr/XDjAfatBzm8PMTB5mEOLo8wZj2qeXKBDsHPIhslrGMgBupyhFUBeecA5PNSRb0ULOUw9/RQRJvAnIPVbTDomXhyhKM+iaec/T3DrEgobU/rqLOTHPUghTc+T12TaNskuojoAF3cR5cn3PR1EYOYZ4VtnayUq7Rx2pg+JIgTJFriOb4+z4D9AgugnyH8BazAAFZxSLDwGS2MCVDDzG7BKJEcy/ZzKV3miGQF71l27T9I12zso+tWl0+i60tt5vj2xjLn9tlBKdmG8Tnm4/PySTEr6IsO5eO8SjJoh/JilppQnnz0bnhsgd8sKi7vpduGHM+jwfhTbFaf1txngfKGWPZ6JI/nOyE4h4fK4AllvXTn9AdGWWyu1u0eTSYHylxKzA8XBQ4/DLQams8rLSvXVtdLH3M23VjeT3s4tbXhn+4TlHmQw6zdW51d7sseoEccKNEReQab8V7FJJ5y5vCODtALQ1KytXUr7+s2ltLtKOH152InB9w72ZXuwjm4c8Q2uaJwtjnL0UhBgk9bA0Nmau9zJ0/iSsueRG/x1gr4d3GCZza6vo2TqL+PDk6iF3vppercoZZqgy1UY+4Qtj+fwHbGXEZijbhrFnjYetG9sWKKp48+f5Be3uhz99KX++jVA/QVmy9n6JvVeb68FxeYWQvyp+RPMR/Ccb68KfmVCyb4cqd4pkwYoG+LUb+04Zp82nv4p0LlezYHPM3hoELutNvogMLZEQcNpv5Dpj7FrBwksffw1/YePsOXneXgWZHNwIsLXKUVU1xlFRoED9BPBujngC/nAP3C4dTopd/ch2nlFb7cXvq9PP6efXFIvLYZLRFB4nL28is4n72S9XEVa+xqToN2cFi/hsPCDg4K1+IxDg6/xvX4HScX7+NGOho3cbi5WZvfJhiHGaXcCaDnv50MmXJDffInmH+YM6oJY4wwqIgDcikDNd7BCYeQx23vYB7nSYfQSKx+rrwdm/E7wOY6SH9i9f/l2SRjuZhHV6hKZ/RsUAIG6a970vhRV8KP8pbKWlVqtjP7BMc+PWyfrKcD9I+nk1aLsN/NUXOd8QPMm0D4NkcznJozxDiR6l1J0F9GkaQB//MyZuhfbbD/3s05th0hrrCDg79iWK4jea/My+ZQp4OZL3dA0WA0yyt35iUHklpOfZdxCbWcU9sVaOYgbbF2u7EqgZ2HcKpB7x7CQgM/5H1z6ezsY7EDP1PLelW2jqscqH5wfxrx1SXEN3kp1+jqZN29QC2EpIuT1SJuO03VqhX6rk6drhr03WrVqJrUel6yRT+fpy5QAaenVbXrns36GtStW1VIRRxqXSqm77rVdtWj7y5Rl/I/e/YV6mqn7RqnrU5dr2525t6ibnfo7VR3avq79PWjzuy71T3q48x7NQtxnrpPPbDUR2U4pB6ETz1EK9QjuW66ELvUo9z+Frc/Bh+9q/aqJzBNPameVs/A979QSwMEFAAACAgAAABBAAm4UJ57GAAAfzgAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2NoZW1hcy5jbGFzc7VbCXxU1dX/nzeTvMnkAWECQkRlgAjJJCHKqkEQDAEjJCBhEVTgkXlJBiYzcWYCRK372lZrV4W61dqmtrRVCwMJn0sXpVqrVu3eqrW2drGttmqVgnzn3Pcyk0kmC35ff/zy5r377j337Od/7gxPf9j9KIC52o1eaHDpcBvIQS6hYKu53awMm5HmyhVbtlqNCULuWaFIKLGA4CopXavDQxitJrUnQuHKc814S53Z5oUOVx7yYegYYWAkRhH8QWt7ZWNbsxWpbItFt4fioWikclsoEqxsaGyxWs04IY9vGrfF21v5ftTyNFWmOE+ojTbgE1Ke7VZMlsfzMAZjdZxgYJyMT8y2RTxhJqzKBrkS9Li9l1ArMnCirMrdYUYSVlBonWTgZBkaHbOarJgVabSCDnMi0URRip/gK+nDW+laoTfZwBTFXdBqDJsxK5iPUzFVxzQDJbJsRMYi3retPbEoHJZZAQNlKOeh7Wa43WLpx5eU9tqjOhoOs+5Zmnk+NtN0A5U4jeBOWHE2iD9jblN7RM2sXMkchBpZ6nn5mIGZOmYZmI05hDHZCDPbMas1ut2qbSJMKhmcYOkGUdYZBs4UeUfaOl1lNYfiiViHB/OYtVYzFBHJ5htYgLPZWZotZnWqQ7iXQ80r7T+kYxFh8sDGrIkE26KhSEK0Xm1gMWqYfcsZJBQvH3op77F0AIexfdKKsZN5sQS1YvXzCNNKhkPWdoXlBupQz/aMKzKs0axre+2k/HulgfOxSjwyFkrIMn/WZbH2SOU6NUOtWm1gDdbyqpjVFo0lBlu1Ss1g2S/oF7UNVsKLdXB5cCEHYmW8XZmC/T4fF4sNNxLm97ZeQyIWijSz9RqjrZVNZpy52dkartxqcgDzbkEzYW4R8c7jp/po0JrnxWaYOrYYaESQ1TnMdWxZkdRMRFkfJ2S4eq0zzg7ehGYdLQZC2Mrx2X8KR36LGa+3diZU3togK8IGWsGO746o4TElWTxRmG4zcAmYQq4ZX51lpqOIfCTQrmO7gR3YmRHsDeL5LjPIQo/N5v8bPLiUAImWyw18DFcQ8jk11DYt2hK3xJ/PyLJqmHF0FaEwzcmiWMzsWM5R6sWVcIlprzVwHa4neFMJj5NPcVY7p8kIBZb3RjHnTRz/mW90fJwQGCQTq2xRvKpnwzzcjE8auAW3spGcxM5c92KhltNzs3L2m3GbgU/jM5LI25165OvPrEj2OQOfxxfYagkzpnLPGVmkGlDOvtTuMLALu9kXeypUn1w28GrRU3seFuIuA3cL5672WNiLe/ElHfcJ1S8TThlYWxIGknsuHNzgqc1OxVcMfFV8yMU+pONrGTXcniazvm7gG+Kn+Y3RSIJzdXyZ1aHjmwOU6d6Wy8MefFvc5kEmnc0rHjbwHewlaNEmqZX9PMeDJL+smu5FJw4Y6EI3+x/vEEvE14USLX2ipEezHCX/Q8jZWHXR9CpZ+aiBx8S+Bme9sNloLQnFxK878V0D38P32UM4i1g7VzAPOSW1taW18u4JA0/iEOc39p64Iiw5hd/239AHwlMGnpY9xrWa26zqaISLn3DId8xuJBEXRT5j4MeClHIaw5YZE195zsDz+IlUpJ0srtpjdIYWOCFwaL6YkYJXxyxLpeAX8FMpOD8jFJVkhwCla2XfXxj4peySu83q4IWSfn5t4Df4LUsXs8SkjC0GIbJBVrxi4FXJmHooXtPaluiQMVNk+L2B1/EHlkocgINn5oDBk5Koz2PpWh9DyTcEqvyJcH724tkb/vUjMBSoSWCmDy781cCb+Bv7Oxc4QnjYGw0iSukQZbd4ka1EL/6Bt3S8beCf+NcAYSyrqlt4L65kuUErbAkMnZUVBw2+nHd7F+/p+LeB9/HBILutc8BDbqOz7exsxhtiM9s//mPgiGSJXBsbytCHBo7JkKcncbC7EBmkkYv9iIt6G0Nfiar+e27gfoFyeipSKFpZu6JmZ6PVJrrUSWfUm2aKCbVGBbA0tcfNsJfyyKtTvsEbjRhE9FUOAnI3mSF2/sDgKT+1uUJte2iUQQWSoUcoKRKhLaFwKNEh8vkMKqQxLF/MuqRdge7FHwULRRjPOOa2IRGLdYJB4yQD5rWaHbbuPVTEWCvRYvljDqT2B6NW3B+JJvwt5nbLL6+cPobvzYQ/lPCr+s2PUX+HlZguhCcYdBKdzCFs7jAlhKcNr/5x2LqJO503iVuWe/4P0ZQxcpyKOY4ApMkGTaFicfeYpXq8JYMLOvxwy6epBk2jEi4yjl8vt7Zb4WGrcoOQCBhUJsjBzR7V4kMOVUhR2e2hSh5buaJhtUw63aAZNFP8lrVBMIdFP5tMwwXjHtzC0JbmCHMb5e4Mg86kKvGWeG3EBsm1Pq5rZzG3NF9qcrYimUdn00KdFhl0DlUzJBo8LotXtCeYQWnDq89dVL+0ZjEhu4P1X8P1WKcKHzy0RHyTe7dbPppv/hc9UTpFOk+Zb5hCfUQzrxWfWW5QHdUL8BBISqjJ5jTHK+1aD62UtlXpz4Pr8qmBVuu0hiEdcYs5Ll0nOS9ZZqtsxB+E6YMg1P7z2Zp5dAFjA1pPiJUM222HPXEo8MBiXWjQRXIc4jHD4Toz0djCAJE2GrSJNksjIgcxAh6HOrJIwUUvbZFYaSRUZbFEbZahbL0GJ27LoCZJ3G5O+FwMGBC7ltZwmlhCAR/bvcJDnIL0oNVktocTHmLQ48soWCpJiTBtBl2iqjcXLTMc98HAUz6MoIREUDsh+v+U3Y8nRnYYtFNl6/Y2tho3f/fSpQZdRpfzUN2ilStrVhEqhjKzbYY6s62Nu0IvXUFX6nSVQVfTNYSy41jLDYxdNNIhQJhRctx1XMDDdQatxGe8dAPdqNNN3IPRzRwVx0eIsHaYTepxMuihT0iPpWy6uqPNEoZvMehWQTvuBA8I37cZ9GniAY+cS8pJAaH6I6McRcA598knbsZvoc8P0NnVeul2ukOnXQbtlhI0ul/nL2dAkcRaCUkfRlKFl3LpLkm2dw9Acq3E0b0GfUkhqxYzvoTxoBWUw2NefD99RaevGtQp/lJxXNIwNTMYtDXroQckSM1WOcKgbxj0AD7jwadFld8S+387e06u/Qgw8XZ6SBLTw6pb7Z02eo5GPMQNt2vlmtUeKuDukPZLwj7QB/oPdXSUOs+WXNNt0EHijtsdtwSSbP7IkGSIg8/iRZH4DhXGj9JjOj1u0HfpewNAif7LmL/maDQoUH/YO/lQIEn0Cc44i2uW16yuka0PGfRDcT53I2vcBdz/svjtjwx6hn6sOmqG1zFG2IQpQ5yOSQPpw2i8IWSfN+gncnaot1rxuNnMceamuzz0EkEr90uO/plBP6df8L5boyHO5At7E2cgGmuQhiPSmAEV1KHmlrCVvQ752MXxAlw+FOIpOfR4xYcxAp3GSvY/gSrymK/fGfQa/Z633RINcpwfB3CkP3CDFIpv6ik5YUvg4xsG/UkOEvLM+DnRaNgyIx76C4etIzbXnnESeXn0N4P+LsWNO0ru7Dicx9sMvW3QP+lfAj0SZqKd1Uy1YoB3DXpPpnviVsKpa5upTd58YNBhgT8eu0mSs/p8OsKdOB3NfoLZ73xCp2ODHr01tFmNXvpQI0PTNJfyNMu2/+Br1Ncje7QcQ8vVdDk2do5xaYOu5RFOGqhYLlPYP69+xepNS1asqWdwPKLnpEmlPvZK+hyXrFU1S2pW1dRX12yquaC2YXUDr2kINUdYbdJ412TG8lnDbP17n/DNWzCPM8fQdPqNyLo5x7OuJ33JwuCgepXrwIcWzrchQ33vUcoQ1l2t0vio5aGIVd/eusWKrZZYYmXzHo3bmGXn2Zs6Hojr2vieU4vMgwPCqX1P9rIILNKtGsaZ+llDWiZ9aq6IclpqjEYaQ8JuxpeStoOnweugzMnEC4cMmKxLh0l94KP3IZfOHTrbDqDxUWGzdUvQLLbP3IrnprNCnyPLzJ6dEYWzsHfPX8yNQkHmePFsQvN/oXXJzlTfzWf1H5pJWDe8Kn3cXSG7l7NZyuOKZ2QbPJ1gOIMRa0fxaRIgQ+cbEdDbEG2PyTG+OLPhtB/ThXeWlGtKghtIs63OSrREg/FRudrpXm2GNlPXZhnabI2tMzktZiiyPbrNqlyu+OAVZpPZmIjGuM7lt/Z+eqa3tpxF9gbnmpFg2IoXL49Gt7W3DQ50MhYKuP5oL+0tB19b2v9tNXevDZz85hVgJ2vlTK6CWpWhlWnlBVo5D8z3agu0s3VtIfem2iKOgX4UbInsbzeW9Kjmjv++apzpQ3yx1VdMj1bN2IlolK7ViKxLDC2gTS5AdwFyeew8GVtmaKV0lJ/q5Kne0KZpJR5tJXcWVNnzyxGmLr+e8Gjcb05gV/U7L/xmE4dF6ok82mpGb81Wwm/6ZVM5etHWGdpUqmftrpenDYZWrJ3q0S4iXCRHs/ZvOOyj2hSdcj/rLf3oZ//viKuTXJuR6f7VUb99yu4PJar8NjL192KYWdko38xzqDWFmuVxM2FMRufPdBNRxeYWYazR0KbQyR6NA6o644iYudnREmps8Q98yDzdvygYlINlnu6cNXu0ZkYv2Qk1qf7Ko4U4kNM8MyPbhJGwoU3SJns0rpeLzZQSok3Mb5pWiHWwWOVq+1C7Sb7QK/dHY/5tltXGY6G43/nS16O1EYp666Yy/YOdLR0ejRG392xn8nzWFKOv8ZWOGJWhoCzoWctvt3OWqsxQZPr12XyzJRq35idi7ZZH20mozVDajmh7OOi3wawyHE33V0e5VWhM9DqnFylCibg/Y5PpHu1STkmpn1pUEie+2kjEilWHzXhcsGZeqt7r2hXM5bDOWRhy9tzoqRPXXLv50bVrmcywQlvXrmd4PPhUpmtPxmnIhwbSPPDiRM1L/+L7fACaZvDziPQzPQWf/O6Kn0eq96P4eUqf58Wo4Xuf/IhGfZ6PVepzDdaqz5G95hfws6/X82hM4M8czccjhQyZ3ZB/wM2B/aDAQejr9yNvH7zp24JA2V4U7sN4NcT3E/bjlH2YFNir/sZ3oViDPHShlNCNCqALp2tYJ+vm+qq6cJaGx7FwH84J8LRzDkGnTow8iCXr5XE/zt2HZYHyfVgRqNiHhocUm2P4OgOG/JyL2QuwAOWslkpMZlWezv8W8NtVmIkgZuEKzMa1mIObMFcbyytOh3YMbXDryNcxRse7OuWB+OkYaz9zVFNPS0DynTRcohGE2FKikdkHsY41sH55wLchiYuS2FRX3gV2ll2YwDfbiIXaXF9WkUS0C3GWt/PYa2UPprgfCe5IMA8enMV8zlecjYR2FD4dCR1Nh+HXTuAxNxtinGOcIgj13bZp8BJ05PDnbawmb5mvowuXuXAI2w/iSubr6rpAWRLXdOEGQn2Fw1hFhcPYzVXuIvdefOIQxpUHyuT2Uwfw2SRu78IXFavPK6K5j0Bb7xLjlSkzNax3i0324s6G9TnlDQdwTxfud7EpZbJjyM60jCcil6/VbJ3FGMdOOYdVuQZLcQ1qlbw+uI9iso4bWd7Kw9AOsxU1+UkNrxcJa/lJ489ih4MHNJbhhDQ7j2PPXnyrE7kH8FB611zWElCndtCh+c/hDRwFnsjq/jy+4ChwI6tPyM8q8+1LYv8uGGW+g76OJB55MOCMnBhwBQqq3Ek87t6cxA/KuvFDoBPuXob0KhqrWJgGtaUHLt/EhTrPIm2CdpLjNW/xXjp/7mbuC7rwI0IgiWfrDuKF9WX78VJ9hR0hPycOjl+xBdhQLxOb+sQA3/1ORpXdOivKk3it89jvexaKHQPl3fijRNWfeWGRW82vyinKcYxeKnf26qpc3mZFUW6gKLfI3Y2/AAfw9yTeYYO/mA6sqcjj6wV8Xc8uuYFNdyGm4SI23MWcSzZiMzYx2c1K2vFiwmnKZRMTj2JSj/NW9nPek1lPr+MPjj4e5nfiHBeWsykPayyp+6G0w4pUDveT5M7x2Rx21RzbVcsrlB5+HSirYAJHNflVTCdGVYl/NrBDJ8nzEG94NpahnpOY/ZnrCHiKMkWQk67Fb5r53VZOlS1YycG9AduUYKORk39Eop+FmVava+Py+0l0CudjjVy2s9Iv2RO8/DlLkl7aP2lkPctFo0WkQzhJsZeksbswWt0W0vgkndjJ0GA3ThHjcCAHKliAbjqFrUOTlHXwu4onYbCsSTp1F3Q3e6BrDmvjAJV2UznA+acqV+hL6iwIFNJ0eSVaOK1KL8otpFlJmp2kuXM8RfohrBzr6aZ5QFWe2vAg/rH+YVpQlFeU102LgYDanUvIfjpXdu9heTfGjM3ZhVFF7ic5/ysdL+vE0pxH0LneVUgrODkU0vkNB2hVEe/ZTevYJWmDmHaKbRTd5uMAXTzWI/wJGyYzT8G0762FKD/C6o+yb7WhBJdw2oihCnFOHTvZQB18vRS34TLchctxHz6Gb3CKfx5X4k1cRfm4mgpxDZ2M62gqrqfT+H4mblImnQvvUczhyNTphlMM10I6yjBIx+bl/HcUF/OVuDJUI0dl/U6yZzJnKcOzwadRiZOd7mQHlvy7hvXdzPKEumkr2591Xl9xCHmFtK0TIyoKqVV0j6g4QHmSortVWVzB+ivvppiomz/jYuvtrO0e6+7pk0Q/yfnlFtbGrZxCb+PE+Cmsxq1KqrHIOYKTmPla5vcISvjKomXwXEhjHCe9gcc8/Oa9h6kjSR+rK2e7ZeZTujZJ1xfSx/uMfpJH1/Hs85P0qfqsgXp/70BNxSm7ZY6qMwbnnCR9thP5aiBJX5ijj9V3wy8bFeWq5L4bvoOUu16c54vifnc+JjMkLBpk8T270u/vS7/PoQc5Lr5cSF9jyvR1xf4etb+6nTVWT9I3OcNdUJ5O2kvYwcClQOdiMBu3Yz7uUEltK/NwPb7IT3dyOrmLy+ndeBb34Dnci1/hS5y+7sPf8GW8jfvxDr6iDDAD+oeoZU/R6X5OF0dxuo6b2QpL6Qim0MTcYzjVgRWd9qRMj5LvdhyPetYBW5dJkShzHaAHnZp+Ue8COEnlE/ExifZRPdHOOjitrhNjHW+0E4N4Y135k5igKJanEoEi7VTuAsfMdDsbJe13k5WjfJ0VtYcT5jdRjG/hTHyb4cqDnCwfZlXtVeIXIeco120WbRk74QdwHcFovjmMCRk++B6HpC3l2Rw1gn0m8t7LCuk7qdAppH3lByiZpK4kPbJOcgL1gkoHOBK6mJPuDLKHqd4hO5vHZF6RTXa6rYPvA+X9CNol+xFOMI9mWOKfnBHs8vQAj0lsmzaxHwgx1mVXPWv5yUJ66l4sFis87ZRferZ3+X1ZwmHUQXKv59nP7acXHhOvLaQXi9wH6KfdXCmU71b0MNVb399DAb7Pkv4Ak/AEg9kn2VUPcf19mqvuj9IgcYlOj3KpPYwx/arSRNbKM/RjWxBqZZ1wVcJjAhj206/qAim92KA1hQ3v7sGGm7mI2uWDM3U3/bpnZi9IEU1Bis1VuVyxONDZiFU6xzivKeKA+80ueHwdnfAW6d30W6CbXk7R8RR5HDrFcufQySsv4py5x06WPYj5F53Hbuk8tqlX5Nrg5FlW1nPcSjzP9fonXMVf5Lh8CfvxU24wfsaW/blSVRs8nOJtSHIUAfZKvjnGcNvjhKN6Yw+ra6eD+DuPcdIdeJKr5w3nW4OH30fgA0GvWj9j+NkYdSkXvdKJ70UZLvpKykX30qv1XDBeVzH6x10CiaRw8tCf7brZTX+Vevlm2mtsKPMbjMFvuXN7BaV4lRPSa5zQXsVCvO4gUs5Epcx7L2f3yu+qHBw8mQGzQGZvQEXiP4AHU6Fig+k3ODgWMPKzxShjGhJAhbYYzWWUYr/vwr9mBOsMLsU2iVVOfAmyX1bGYI66VEdCb42mz92rElu+AIwemr2h9lvc972tBDOgHcEEDoWlGcIVaHJg4gi3QP5LFn9OKCtXOJFriCiVNX7P7n611mb6CUWce4OihcS0pqQy10SmJLR0rtlJeuehPsLe1osFr5xqOSxMdZaNDPCq2bKUzfvvPX1WX81bTU25SuZW7/fd6ooMaadpPZikiheJh40uexJ5gXJOUe8ERLvvpz3GzqYJVmY755rtSlYXyJtBsZQzYTZG/tOXkU0ZywIptS911C7Qb3y5U2A+PCD6H+FYYiD1b1Qs5cJ1MuMYVmSZVu4QPdlx1JzAXs3dV38zOONVKFLTtUpVL4q003hsrnaGNk87i+ee4zwv1paqu3O1Wv6z75bzn8xZoa7nq2uD826NM2uudgGvlDcXquvF6rrJmWU6FILq2qSuLc66rc66VnWNqusl6hpX13Z13aGuHdplzH2A/e9m7NEuZyk+hne1K3Pl14J52lULi+hRLNGu5vFrtOu0G1D0v1BLAwQUAAAICAAAAEEAmjCKfN0DAABfBwAALAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TZXJ2ZXIkQW5zd2VyLmNsYXNzjVTdcxNVFP/dNO1uw/YrfFagrJqWNJRGRAUtYEu0NDUtlcQiHwo3m9t0m83ezN5NgD/D8UWfdHzhhQeckTBTZvDdP8rx3E2G1ho1D3u/9vx+59zfOff88efuawCXUEkghgEDcQuDGGIY3+EtnvW4X83eLO8IJ2QYuuL6bniNYSA9uzkME8MGEhYOwWKYqYhW1mlUhZ9tBLLlKlf62ZrrV7JFEbREkFry1SMREIkKedhUDCyvKUYtjGGcIV6WlScMswVH1rNbXIUieFz3sjvcqSliqvCQlzXbKu3WZUUsmEgyJEQQyOCBQwcJHMFRA8csHMcJhrN98pDnBg+3Ga6mC3s3LoaB61cX+o9Ge3/LwkmcYhjkKu+HkUp5E1MMRl0oxasiSULbFt7GOwzH67wmctJ3eHjbDbdpRbr4IelyNJ2f/Wco2kHKwjRmSEKuSuIxeZjpGXMPrIm0hVlkCOuqG1JWoujumphjOJ2TQUD5tcNtYXuy6vq23KKNq+xVWTYxz5Dcb9LiXlMoA+8xnNhLOglVJ2Vuia2m4p72+L6FKVxkOJLuGdKH+MjAJQuXtc34QQNSUdGiYeITCvX+fMrEFQZo2DULn2KRch+IhscdseR5DJd7KNGXNkkwXNc5WUwgi8908X+uc9ADvMlwPp3vuyS0fTwXldhYwfXFerNeFkGJlz06GSmGBFzjje4+7nRqsRrlJkOS9feeFkiHomwGjlh2Nc+hzt95HT2DuS5UuCJVaOBLhjP/Q0lpuC5lSLrzxpoIt2VFjQ2hlMBX2DRwW4v0NUNqTxjXb8ma6OrTqeVl7oQyoIf8w34Fu4Yd0hXuVzyhUgUpa81Gjyz9G7D0pCF6mN8rHOxUf8tzlyLHPa/ohrpv3GWY1oWsolvbPBJS2Y/oGdorpdKG3elQNjNxn1LC5m3GYOV9XwQ5jysl6JEOdeQ38JDI+rqogTLD1H+bEm/HGBfoAcWoXcQwofsrrSZ0n6R5MPqWqWxv0Oqibto0j2VegmVOvoCRmXuBkV/piGGFxiTiND6kkWMYZYzCoT21gn0E9LAwnvkNxgSb+wVG/CniA88i55phKPq/hXzkODa6qLerONUlmO4SjBDBSHKijcNtTD5747+DrtFHzaALme9CjkWQ0wTRzndxBmjj3ecHsJLGL1DoYhs6BpqXMm2c/RGDmeedwL/7KYqAVt//DDN57ikGk+cLr5C9Q4YX2vgg+XFyoY2r53axBLxE7vc3FxyNFAxJnibdphVddBjx4cPxJYP6TRxrkek6bkbzBm5FoBiKFNOdaLyHbyKtY5S2DXyLSTwgvR1M/gVQSwMEFAAACAgAAABBAGOdE9wyEQAAbCYAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2VydmVyLmNsYXNztVoJfFRXuf9/2e5kcqCQAE0oS0oDnSSEASpbwpoQYCCByISwifRm5iYZMrl3OnMnQKV0by3a1UpLfXaxKj5tlVJIJsGWaiv11brv1T73pa5VUZ/KK+87Z2aSSTITUn+/lx+/u5z7fd/59uUMr7zV/zyAJfR3J7KQrSFHIBd5hAn79G7dHdTNdveW1n2GzybkLQ+YAXslIdtV3pIPB/I1OAUKIAgz/Ua32xdqN0x3KGx1ByIBy3R3Bky/22uEu40wwWGY/pAVMJlQWUM66Iit24a7PgFVk4/xuEzDBIGJKCTMujQKMxYNBwmFDYO8e+1wwGyvcWASIctd5sAUApwoRomGqQJXYNoQUePgBGfYCAV1n7EmyPSWukYSHLlSPnJJ6ohFmEmYqL5F7UDQ3Rw2jEY95MQMZBey6mcJXIUy1q7u8xkhFmJ+YjsFzZBJyuq9LWr6bCl6baDOMiPRLiNcU4A5uFqDS6AcFYRxQ7AJWpsVrtd9HaxD1yUoxc06V6AK85gjXzBgSLVOjaOZhu3usO2QewNf6tS3GifmY4GGhQLX4B2E4kyArFLT2F8bDQT90hnKXOUZaZYloFh9i7FEw1KBZagmlGZEaDHC0h3YxzY0NzftXbB3AcuamX4CnPW2HCs0rBRYhdWj0R9gW+tO7rTOdWn6YxAxF/E/pxNrUa9hncB6bGAXVph2oMtwr42GdVvtmW+1eQ2fZfojhMtdGxPkhwApmTYKbEIDYTzDmhy5zQxhRe1BRx6KMiZLjMdmgS0yEMfb4WjEjthW2FgXCBoa3kkQikLAcssVJ5rglVmkmTA5TeiUtzjZyVoEtmMHm0yRU0FXkQBO0EkwdkBxFokE3V5vA3uqbRywlZi7BHbjXexY/C2xTljpyow0BkE1vJtQlOTCs6X+gIxJ1pKGawlz1IeI4YuGA/ZB93rDNMJ60Jt4T4Ft5UgYzFc+q6uL42yr0RaN6MFCEPwCBtrYil16p8Hs+XR7e8DukHFo66bN9p2TTnEjl5zQ4ZXKCAjsQycht1VKQpg2SoDVSAt1CZiwOMiNA4GI3JGT+i6ZGK8TCCMifV0PRo0tbcN4iReDdLwUcgHxO9GN/RoOCBzE9YQrhxqjWdq6UTf1diO8TvexDx1kdbcb9lqjTY8G7TXBdotV2dFFmORKK243DgncgMOEAkbzKH35DMKSjPoadfca6Yo3CdyMW1h3gUiTwVtPHO6HuyTUbQK34w6GstoUlCuttw56xybjoFcGCfvUe7n27K5z4gjep+H9kv+7CVPSg48Mg911GUlLfdwrcB/uJ+TI4ky4wpUJuLzFgQ+wnZsbvE58EEc1PCRZeTiRtdOFDGHeGPSaEmKSoUcEPoT/4LLKBkpVOfvUTFf57lGMUiP5elTK8xhhu2s4KEuSBByVyjAFqPg0tuqm3+pSyacJTwh8BE+y89tWk25zZZwyEC6s9TbWuluuMz8fw8c1HBf4BP4zmRgGQKR1WCgRNnQ/Nwq1B235WuxKR6l8d20+PoWnNDwt8Gl8JhEaCsrXoYcjLIiXfdmvh/118Xem5fR4t+xdunTRMlnRpjaMwEhA1si4fUam3JNSx7trM0NKJzjFXlIl/2rr13s2l9bVb232rPPUrWmuV6uSWI9AL2KcnbmE2HrAjAw6lvIESc5rXBc1OPg4PhzoZ8fauMkrffyz0queI8zNnMLSefIRnBV4AZ9jTw5aOqewqYNx4DFDUZtJGHqXDIcWDS8O9BpJNW8JGeYWlX+l1b4gcA4vc7XiriMFO6VwDzHP7oZMxJIsD+PCgf/iVLBj3qL5y5z4El7V8GUp9lcIs4dK6DPCrH2+BNoCnOaNgbRXMwb1ZECukVt+TeDr+AYnynZVhmwjBY7NVZVee6m9ZJ0VDBq+RNvwLXxbw3cEvovvMc10QOwNAVvuZIVTAkYBeRLrTOc1/EDDDwVel8WlcCQIF5YOPbKZk4WE/ZHAj/ETNrmpss3QpJ8oNRp+RpgxumKk+/xC4Jf4FdOKBK43VD3zFCIbb8ha+xvZinjSVpQj+J3A7/EHDm8OkBSa9aYt7bQoY/efkRuVZd7EnzT8WeAvcpoqSmML9h9f0IpwB/XXJIDao7kjbO3XW2UjdR5/F/gf/IObet3v90ZDobARiRj+wSwzFIM3LkQO/iVFnubE/+ItDRd5OiNK9mgyYW7b6pHNPfNgG4NDQRo/TADXOCmbcjTK5SafWJiSkY3FVpkLImzBa1xDUdN1IQnglO7SQQ5B+eRk52j2NNZv2cat46S07S0JGqfReEGX0YSBHDoKcaZoJ9vfZWNuf4dz6CBufIUqcqZd1XwwZDiIB8oJeigUlBaXY9S+iGVK9qYIupyKWcEdXBYkA563Mz5ego2pTHeNmhOdNI2mazRD0Ewq5W5kFGzLf7Ap2hoMRDpUEc4zLblEqEzbI6ZFq8mnWXSVRmWCZtMcDsfM0/jGiEwVeY1rmprqt3IeauD2192mRzj+D3QF3ft0XydDuP26rbfK84F4lPOkGpINALmoXKMKQZWyB618G7icbfZzNBotsm1dE4mrVWqpStA8cnP24vEpMd6vGN3nL6ELaeUFghbSNSxnl2F3WByQ12a08hgoji1KxtMiQYvlDJYftNoDphq2aCkt06haUI0cKNIew8Tt0mhF5Riex1krbNgOWsFJZU2UmQ8Hrlce7KRVtFqjNYJqqS55KqJyd60eMRbzdO/kjq7e9FnKracNqQBxkLLEV2b2U1QvaJ1sdHK3Na/bu5S7CtogyEMb2RJMJ9EtzUgpxyN6ld21TmqgRo02C9pCTcmSn2ZDLvSGemq2kjaewn1Q2iklV04pDvLKU45OacttPDtRC2H6aPHArrmDdmq0S3rTbsLV6SAjIZ7gDGXcDdzLBVW8VWQgOxJYnqbQHkHvpr2yjBkm+5We7qAhydNY6Y7GAG+6h3RBrXJekxZu5BLDfXQh8uAvhIZ/SYA27i4pZUbPkMxSK5FGAZ4dL3EuWLbGjOw3wgXUSUGNugSZsoRPzcyunPfZn6OROra2RAsJuk61EK0ssDRsRJBNUfb0kHQjf6Zov0RqkWlsM2/Bdu+g/VL6A7Kp8owZr7wlnzGvF/QeOiTDTjHNpdgjCR4WdKPqVaTPZgMvNsnVWwTdKq2gdcVN4KDbCdWuVZHyeRUuWbX8pVzIDrVZ4f08Jhyqs6JBf6lp2aUq8R3iVtcIl7Ka/VHuSBhHxtydgt5Ld0mauu3rkCGX9kxmVyGPuNLS8MocfLege6QOHXK2kSeWGt1HWJhedh838EruprDlY86Z4MBZiCT2gKAP0IOcUeItRzxpSx0xRdclDWEyoHsQh+1xlB7S6GFBx+iRgZlMtRsNA9kgL54NCKszp+V0GSfNyTHxKEuVDnqUW8rZC+dLnT4u6An6COs0cUpMWJtxOMo4NKXrRR30UelpH+P04hrLGXl5SwHm0HFBnyAeT7NDqYd8qS306Oc3iaXkWSRHTE6dUt5lDQHT2BztajXCzTKoeQtdHoiXjnZCLd+5QnkD7SZ7vDzQuHsY+PI0JhmDsCuHbzNWOinpholw2eNB29fJBJRQGp0a0n4PuC5nmoHnyGgFPsPKgKbHlgJrNIplKCtpWgaN+pNDkdrMw61pOBwN2YY/RYCckDrdEEG9q9Wvl7HxyuYTNgw3379nj3IumY7lvmDiRyGn14qGfepMmFAQF22eJMxvm5n/RkP6EStyQq1l2RE7rIcaVe8UuSyPXnLSF+icRi8L+iLxZD1rkKOA2W11Gu4GJQJj6G3JCbqgK/Xt1VT7JJDiG8SrYKSswbI6o2mlzYAoG/1/72N8y9Fxy0d+rWMLeTmV10ygL6kcMJZIbmH9fVnmjq8I+iw9N4G+NjjqvH2bMrFvOOmb9C2Nvs1jJH2HUDaCzzjF+MH1wIHGw///BkiA7x49nw1XpoO+x00AlQYiXCxL1e8Nper3i3mldVY4zOildodR6lWNMT/qtgTtkv0yV1z+FOZK/BphSYKEHV9jbFXPxoD8Q1np9Spy0H8TsojvP+bqwS1swFfKLz/lxFotH37OQwyV+i0jvo2uEgOv/5LxiSE4lD2maYTrgnokImu5NjjmDvwINn74wDduyAKDDpRJkdqpavTH5E8cl+woOfiGvOXFc5hGf0kegF3KCzT665AElg6U6caBsYC7kyyuTTmYKs8J+KlQ/iys7gUQfM+Sv1nyvQAkKyiInuK3FYwh8UoqekEVlaehVVSewrjCosLJPbj8NKY/wx+JnlaEcvjq4ms58lGBYlRyTH2aPsMGk6QWMyFJasoZzNjZi9KGisp+XAn0YXYWKk8M0BkP7ufgZobnYxIWkPySRc8oBjsTbL3Eu0ioYMUpVJ6DQ95OxOA+iUV9qMlivDUx1PXBk4UG/qadQuM5XFF5Bk07E6+92BrDtj7szML24yhuPAM9+akfPqAX7WcrKvvA2f80KhV95uAq1GMD93jx+17mS3I8i3mV8gks5S/V/G0Ff62BB8sZdiXasYpOKslyxAUs1bC8VqNnJ8Epf8FLaOd4QqJNFT0IPoJJip8YQv2w48zEEI3hPQ2VvHjjMTj5dutxFFTQC7gzhrt6cE/hAzE82DiXKntwjHrw4blxxUkGZ/AUAtTxdS2bpR4zsR7LmMVVzKIHGxVzc5BdfBGTkaWhSUM3iC8XGSP5zvduDUfoNMPmsSr2sPhO+btPQgA3C0B8v/wMineyEI/H8NGT+GQvThQ+24PTTw3YN0+BbVaEJMoeJnM77kiQeYO1IBupUGFfDGcaKolFeV6Sy34On4/hpcbCL8bwytwefLUP3yRsrurD9wnHUMoPnBtewE+rcypZBT/vx6/ZbXN68NvjF1+few6ljPPH4yjZzM+F8eeC6pwqCfG3qrPKusVoZHucZ450+Pmeat2tzLeXLdzMUNvYti0MK63XDBM7lALdyHtL/jeCIxre1PDaPzF7o4bzFzmgcpQK4+vnpWLPa/9gZaRqknhm7YmrIMtkBfCWtJy9bvrcfvwTiOFCjLJOktZHBVkooolFVNRHk7P5sST5WFn1MvJjdMVxjDtJV1b10NUxmttH87NRnaM8m95xDlWJpxgtqc4tySmi5TFaWZJ7ktb20Poe2tRP7+SIlOS2V/TQ1pKcPmomxGh7D72rOvc43NV5Z7BHRsr0krweuvZlOAon847qpZ84cPrJz3rP6yXj7Bnq2FmS20f7CPJmSfMUxyjcS93VeSV5p+jgRDr/JBYmHp9+DFcnVx9HqSR5QxHd9CQmysebi+i2HrrjGLQcjpXsxdpk7RhKUpm5uZ+OcKzQ+86W5J1gxzqM+/EgazduxlY2HHAIRbiB4+EwJ6kb2WS34BrcyrFwG0fHTdjIjtjMrngt7oSBu3CA74dxN9ORlO7BUdyLR3Efi/EAXpe/BeIoFeAhmoGHaRlHnXSDEyi4yATZ5g4Nxeof5z2NBD9e5MQ49EN2/INGvRdQzc/bNOy5iCnQUqF4nQNxD7IdOOqQvzsqQmlBcgZAFJQTecOgNOoELqBFo47s1XQB01L8kPrglKN/IsmuTSTsCexO7AzvP9HADz10/wkVwEyX7k3oNp6yH2WvfYwZe0LpgcN8g8YQDjqDtgTFcoaTuBMr2OFi9MEi+lARfbiHHjsxLDscn+CUrdgAWq7aYGIFZ3DHzrm99GQffZxd9JlhaPN5t+fls0KbpbgHnJPok1wNniVtOPws7grOqiz5An0uno6ogz7PT8uRTy8im16hV+mr9HVe/666fl9df6Cur6vrj9T1J+r6M3X9Bf1KJQwnU5lPv86T/w1nPr2xuoQEZct3msb33/AOvXz/Lb830Cr6Hb/voE76Pd//wPc3eb2D5fkTSujPdJ7+hpL/A1BLAwQUAAAICAAAAEEAu2l/QwIUAAD8LQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TdGF0ZW1lbnRzLmNsYXNzzVoJeFTV2X6/yXInw2VLQBncRoyQTCBxRU1ADSFCICQhCSCiwGVykwyZzMS5E0LUbra1tbZqW2vFLlarxtLWioUhJPZHu9h9s/tm98Xue6ul0ve7M9knIfjX//mfJ7n3nnPP+c533m8/dz734sD/ALjEM9cHD7IMZJvIQa5gzm5rj1UWsaJtZfW7dtuhhCB3RTgaTlwuyCoq3pwHL/IM+EzMgCk4p8XeUxbqarOjZV3x2J6wE45FyzrC0ZaypoSVsDvtaMIR5IViUae7047z+Yxad4XuRDhS1todDSV0RlN3V1ckbMcr8jALsw3MMTEX+YKzMpF3lHKKvsDnjFpn9ijaG6yuCmV2non5Siq3x4om7BZd4FQTC7Qru8O5PuLDQpxm4HQTZ+DMSVZMbciO77HjRMGKRASBonFrFWdYO2DibF3IcNy5jvadY6IQ5yo/8XBC6QVqMy0Z746WbXFHuJSWmChCMWfF7a5YPDHVrEZ3RIWBEsG8EZ4a4rEuO54I244PQWTppdREGc4j0a7uRKVuKn/CpjZ7cQFxDTuxiKWSKo3Ye+yIFxcJZsVtq2VHKNbZGU4QWCW43MQluJQQkaDg0jS1UcpUMbGneGKXF+WCBYQ51lNqdSdipSEulbBLE7GucMjxYoUgp9WKOLYBamVZLN5WZnVZoXa7rMNq7bDKQlQl6kPZkNaVrdfuqnTLwJWCiomTuBFVLjsetiLhG9zdlq3qTdiV8bjVu9oeemHHfbhC8VuJKrWZ1YLXjIZtBOeK2uktMpr2S5pTvHkGrsIaA2tN1GCdYOYIO002JeGJtQrmFo1WUfZXzEAtNhioM1E/bhZlL/ASxHgvByr1jSYa0cROVUkrEaPinjKGYE26n1Q3YbOBLSauxlbq1MQhNIh2y6mz9yZcn3KNzthm4lpcR5uMut3zijLohYEdgoIxXBZWK48GLO5v5EVz3Lb50oed6tpaxni1pkQ8HG3TrbeaaEM7WWhTjBZn0NaMPOyexOuNckvqjvIQRsREJ6I0MCftO/JrxzNCuLajy8T1uvlccrLe7vUhBMdEAt3ssq/vpqoL5mfi7xpdpcfEXvRyaLS7c5euIjU+3IibDLzCxCvxqiFo3Jk1dIJtOsjYY0W67fpWlWPN6I2mR7jasVwvN5t4rUrSCDvVnV2JXuX49SZuUY695HizEtKBbzRxK95ERlzS5HnBGA2pikUituvvSfvN2GjgLWM81Mh7Hz3eHSbuxFspHfo015ecwDFXZNLF4s1K6u0m7sI7SCoSaxPUn5hUcQYrHO9ThtwJNeKdY5RvreW0u8p3t3oJL+418S68m5qt/lJwedHJEJ/gj5XiexWa+wTXTxeU0fr2v1z9fjxg4P0mHsRDgjOnjkEM/LTzq6xwxG4Zp8BpZoqvUYp9Jh5RcnlhZ4sVTrjmuR8fNPAhEx/WpCQ4fZ4ZGkKRmIaGjwz5CnfB5vZ4rMfaFbF9eBQHTDyOj9LjWS0tmnrEbcdRFheMZnF4Bvdt4NAQtXCsrKa+em/I7lJNNXCYrmMyn+3GnVFjj3CJEcjSgxrt1m7HiigQgyaewMeoKq3EjNvOgNionmHCZDCfydxRE0/iKcGpnVaHTTxCVmJLONGuyCQsNz9anEkEE7uUlU8oK58ULJmahyEiZEBwVCd+2sRndGKO1UNZevE52t2a6mYvvsC+snC0NaYZ15dMfBlf4U4dO0rgd05rlUwO+gQGUFgZdXqoyT48g68Z+LqJb+CbBGJ608hfWyzWopKY9kp5XOnbJr6D73L2rlgLHXNxLUVd1mo5dEt7OyNlu61Qh8PZLVbC2qUU1rFVF2uxmfl8n4nVeqalKaI1LlzP4ocGfmTix/gJBTJNWly9y0owvK3MKPTpc/Qz2klHmqNwyK5pUYZ+YeKX+BVdveU0ZwjY6WUM/HoK62jWdK7BYq6kSpzPOoQK9Bx+p1nV7zUsTSRYk0p1/qh5zp8YhyeP2aOSnL/grwb+psGeAeu0KaoP9Tr/MPFPPO9uzAm3MfL4izKHMOVkP/5l4pgOn+3YdkdzbJXdFo5GyakPL+K4ISyRRDxj849egt7JyBm1orHmcKft5kDrcmjAM/+55mqWVfsl1xRDMzJfiglNJ7Q7zxSfzGA3baa+tdWx1aaXTMbfOOetBGaaMktmc+2umOOCLijJFI4yyaeieJ0hc6mdI1upjXGjMkcKTJmnu8yLsMPNBgw5JWNiniJsx+OxuFOmm491J4bdmFcWCM5ubrcDOs6KtgTchD/QErOdQDSWCFiuhflkviykjshpk8SUzT45Q8405CxTAnL2UAaa4Gplq7vjVmrfebHWJpvRo4UQnlq0Lo3WmEEuZOeYUijnqjHFtEKqKco08GTyhUauGm9xKnyyhCmQFAnOP+nJhgQF553sNJ8Uy1JTlqkZ5LgpWp6UyXmGnG/KBXLhJOE8ldaqP6BRbKhsaKhuFCw7kf9IGSP1rkszJLmYNci2VT65RC415DJTyqWCqncSNKizmj5pYs/Vi7atmr4HY8YkK025XK6gFDuteIfrEqc7O2N4DOFmr6xioh3gs6w2pVquIqYOvQhdYVFGx7UtE6EbhSXbK6Umc5zNlJV7ZT2zTSdBNDqdkVrTKxsoP3XTpUNuzSl1RVnqjKpIpN6UBq1IvNQabrm7Mx9Z0sjEQZqUh5pp5Qde2SSIhhMBZneBUDvf2C0Bq5VYBtgZt6KlgUbbYf5ts+0EEgwQgdZ4rDOwJpxYGlDDZt4VsALDnAWsRCBBu7fV5tvZSBF13E4mZ92RhA/9slB3cLUpW/VMxdc16kDjbtmmUeM8LxaouLebskN2Cmb0MP/Z2G3He2sYxC/LnC6Pq9sybZjFjexizJGQYOu0TjVO4uRj2EMr57Yprcp5jtMe64ka0j5Fkl3lgpQnu6XDkIgpnRKdJLMZSckL67sTVH0akVHVWF3ZXL2a+nqCo6ShORX5yMbRfOLMS67EWYUIvecTJ1WFDKHx0quQaQpx6kO1wspUlPRJm3RrMNkjsKYNxEtMVhmY9kqvITeYcqPcNIVkt6SPBnNTdiC4OFN+PLVepA4H5JWmvEoNPm/Y2LzyGkFt0RXh4u1FNXVN1Y3N1zolNXXN9dc6waIryvm3c9v2ndcFdxaX3MTGom3bF10XXMTGtmt7rryu5NpdxcXuyJVN1bXVVc1s58OQ16oPeZ1G5JrMLlNuMeUN8kamRHG7K2KF7KvCcWf8KeHkBUYmms/Im0y5TY8mcsPOGibq2vUWU27XzNToZFFntdleuZNZhToC15s4VqcdiOrFimhE6Q3Ye8NOwlEO32bK2+UudY6xaMIKR6ncp43mjsDGm+zru+1oSOHNZyl+VJPhjV65h0lyOmtRJeymQ75Xz33Szyz/c6obG+sbvXJ7PvJw1CvvY95H4HXdB0x5vyLjSyNTGYlo90OmPCx9pBKxo22ayTNPrNEXHzBlv3xQZdq9y3HBcA9xMgGfD58u9ihDX0N9U7NXHtMqTOOE+rTHTfmoHjLNGNrwervXKyx19zA3JVrxAPXJ9fKOeunwsKN2UdQcqDSgtFavCrTYETuR9tiptC3WShcfV7icRMqra1XrlAdSp7lKLdzqXp1AZ5iJrmbNB2WhusF+U47IgNbyGqbcLHWa5RdrdXlCcPpkxrE+rPVm9obKRsbRmUO1sZu0UvANlc011XVV1QztTL9zmtbWb6nLYmbeQLCbmIlTmnGOWzvWJa2YpnGOd1KXMwla/dJIjfauSmbjVF9VVpyEt12xbdW2VZe7NMcca0/8VHOiLU7uoNLfNU70BaN4MwVV5Zays2vDUbvOPd5s1iMZwaEpmXtJO/4/2ZA3NHxQtXqSzwYndfooWPdfIJPGQM/81Ru6HuXc8d8LMuimTsmLax0VCqtUxnxA0upbtzyT6IU6qNxp0fmGKz4WMt8Yc0o3/GbkrGrK1ZV87Us6Gp6U3Kb/7vHwMLI3n8y5b3rW5L5hqByYdh2T2tyhl/nE+OXi24xYnbtarEIaU+F5grv/X6ac5NPXFOuOa2qjej575BN4qdITzFkViyUYsa2uDXaiPdbizM6VH/vkJ/JTQ36mCdTPBYUjjIeje2IddloMqQPdq6wQlbdXcM/oxCQ9MEV0LXOQiO0U1sZiHd1dU2emYyY293ZlSm23TYSyeCKJKisSaaIXZHH4S/oOhvXWmH7AdUZVebI00NMeDrW7iYDdUuqV5wSnZh7Kl78RnLWDsmllbI4mlmmisUx2pLOsHW6S4ZXfMS2SgHjlD4zXLD318U/6yMRFCO9ffPJX+ZshfzflH/JPwaIJnNe6qkUIrNYhcGd0jm594eWHevovU0tOPXcq8cxBLlH5lyZZx0z5nnzfKy8Kzig8P7ClpnltoGjjpurGrTtqVq9cUtWwprpuhywpDng9oD+W0oAb5wKpwjFQ3xhorG6orayqZsLHij7WpRmi1+MRlHJs5QlK/HSu67hzshnppbS0lJZeE43a8aqI5Tj6BTHH/b7LHHjoQN5I12CGx0c1m1aRp7PdB8Mzk3OmJUvDM5v12dRDSTc1GOexEiBGMsj7QvkYonzWn9d4pJbto/LkcDuL7afQO9z+OPL15ylsf8Jtf5LPZ49qf4rPM2AOt59muxDn8jlffxDC+yz+58in+e4zfLqafOhRclHwMCRYcghGcOlBzDyEAr2f0g//IZwVXHYIi4L+7ENYfIBjRT7L65kweL2QJf5FLFAuxlwsx+m4hNxciiW4LL3+56g3n5cvpFfbjlyuBywfRHDrYSytLQkmsawk//z8C5O4eEtJ/mX5FfowiJVbSwZxBcdUpm+Hseqx4bVPcXleSfQux0xcwfaVOAuV6TW/yFFfwrr0mqdTF4X37H5Uj1DIdfvWpGd8mb0NeIpXnbGQ7zxu//jxG9j6inyVHoTjJBtZ5AB4OHgQZx0B64MjmvhvWHoEzYJ9uJMP1wiexPa6QezkJnaVZ5e4Q8pz/DnpQdX65I4KleeSUIE/9whsD9vhcsNvHETHsiOICZKI78N8f7Z27enHDTrs1VnY0nf8sD/7CFii34vTgxz7OqW1UPveoAzdplNv7zveecDdke5lMeUFNGIRmlCCZtRgE7ZiM27CFryKGvEAWw+Rp2c4KoDcY/oDq00v4hwD2w3U8vlfWPsCPM9jEa/yNcWWuHw9jeU3id2deGsaoz5KSvXkR0NYhOqCJUm8rTx7EHcTknsIRbY/px/7giXL9CmJ9wzhV0w4Fi9L4n334sz048P7kNuHOSPE+o5/wp/9NIK63w8I+hBQgk/jlOEOszzXn+PPTeIxf87RPswuz3Zp+bOTGBhaYHn20Jrl87P3EUf2D6+xbAC0vSQ+3nf8++NffEpfPE0mDnCfc3ENwngUXejBDbz7cAtuxcH0PZm+96elcBXHq0X4sINPO6l1u2g7IUqkhXpmk1Ybqe3gnDBnteE2tOMd2I370IFHEMHT6MQPqRkqpUqYL2KhgZCB/RTRBS/ArDPw6HHQexvwGvpu09DrRyG8eJ+HZ5UhX59xDHmyeMEEMX6LYryLC7pixJv5Tk2uoST/s/mflyS+mMRXD+Jb+d9L4gf5P+UliZ9vGMRzW5cO4DdA1mH8th9/qCNexhH8WeHaX57tz6Z+/t0D9/6C3kcMLEggAIeqmSAce2jSPfBjL86g8ysjnCtxI6qpohvwigm8fptz34V3p1Wulu+U1nf78e95kmVVBoNHJIe2IIxLI2aq7KSF/rg+pSy1PCeoBhnTxnNHxCSTOSmbkjlJyb/r3biZZAN3vRezBmX+1gI59bD4jwZ9/XL6EVnkQVIWU99y04Sb9EkJS7Eac1JKPk39Pf6Tx6XUbT0pFyVlebnX7+2XFeV5/rykXHkvFpb48wqkMicpVVkX9Msav3fI1D/QdzzUd3zdiClfQFcP3Ew39Dq639fTgG+hirwBd+CN9Ae3Yj/ehANUna9Qgt/E7fgO7nAVpgh5/0Ygm1pxDPNp1xcewyy3ETCk+AVcTMNO/Q1hjYNprL8Dn34aSbvKYg1jvM8NFsg6akGB1KZ0YbznfJvrFe5Li6gA+nNQuAZYsHTY39Er0rnxInUDshEgktluF/1detCziuPTmOs3iJhaNb1i9gHtmjWIfsqj+bBsPqq+RclsOSzXKLpka8hfFsi1dDdyHflV1C2izmZLuY+sLFo6KG1bH5ew3zcgMUBvXQDF4bqmAbkeOCyJpPRsGS+CezCb8g4Q9IuoimuojLV4D8VxHy35fYjjfgroAQri/VS+D7simA3Pi/obvLBrl8/OnqDV32Xo3CE700gvZbBRIOcFD8orCuTVZHfPgNxM/yOvHw82XY4eh6VnfpxUs3nvDSbl1ntxNm9vLpA7kvLWfZinoGnHgLxD97b5aDBl2Em5u7YkrcWrStLW8eyGpQXyTgq4blmB7EsJukDe5QphoVJi93tS3QPy3hS9vuODI1gtcuPlAOZhkDnJE6jCx7Ce3nU7jqKbC+zFU2lsss89Bp8balZTC7mf1mEkNhMJj5uyuEjcR1NJyv21JUl5cE7Dg8gvyZrTkJRHBuRDoPvPLnlseHmfO++TTIE+5S5jwnMMi4n/lfyf49PsNp003EDEcnlfQb3+cIF8hCHri6qeLoKFS5cxXlEl0popBzxEifp3kPp38LAkj6pKHR7ZdipVepCpykNM3h6mq++jm3+EFvtBVOBDLi9eyDEsN/DMiB7QWH7g0nhWfsj7WsyQH7H/F+71V+711+71t+719+71j/JnznteXuC/tv/tXo/r1SPuNcuT4/rbHMJe68nN1R+gLPQY8Mtu3O/xXun35Mlez4zcPI/pmeWZA/9/AFBLAwQUAAAICAAAAEEAe9x1ohQKAADnFwAAJwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9UaHJvdHRsZS5jbGFzc51Yd2AT1xn/PUn22fKBhRnG7GGMLNkWBZIQmwLGMWXYhmLCapLmkM7msHSnnE5OaNORNt0LupOme9CRtgkBg01L6UraNN17Jk13m+50pU3S3zsJy9awDX/Y9/Tu+773+8b7ve/dg0+NnAdwlYj44YFXgU9FGcoFAke0QS0S18z+yM5DR/SoI1C+3jANZ4OAN9i4txIVqFTgV1EFVWBpTB+MRJP9uhlJ2tagkTIsMzJgmLHInsO25ThxXaBMiyUMU6Chy7L7I1pSix7WIwNa34AWicYN3XRSEVci0i7/t/kxHdUKAipmoEZgeg5Ql2X2C1Q4Vq9jG3I4O7i9sSv3PjPdJiHOUjEbcwR8tuYQQk1xqbkq6jCPHsb1WL9uCyzpKuaPnTYjXa5Em4IFlCrpdIdl9hn9qUoswmIFS1QsxTKB1YV+W4kEdaKueFZrt56y0nZUr99zNEnI5Zt379zRuVtgbZGwTabOIM5HvUzpCoHrg1ML/OWskymIlSqCaBRQMpIpgWVFAzk2RoRYgbCKJjQzTTRJrRnBbDrTjhGP9OpOWw2LNKJiFZ4h6yiZjB8V2B4sbfxi1bU1TpLJ+s6Y4RDDGqxVcIWKK7kXsGhiHSYlnYy5BbUhOAZohxWPc6dQuG1Kqzbulb5fraIVbdKtuCNt1wfzfC+sWam4Bs9UsQEbCaaPCdO5QetKgGncq6BdYGbuZbtta0e7jJTjxyZ4q3ANOhVsUfEsbCWAqVSJQHVMT0Vt45DeEU+nXOTrmLZJdK8Zr8MiSsdl+Ldjh4IuFd3oYaVfjhEG0LQISWBlURiZEt4hf2xJO2lb7o1deLaC3Sp6sUdg+RR0yH1upGcFx/JNhiDJCXv5plgGqnAt9qs4gIOkLYOQNcdivOaMK/Nt2fm2KlyH6xXcoOK5uJGcVSjCHXZYS/XotzguGR+UGodURKUbPpPTCgh1QSmHehgnP2LoV3EYhoQUu8ik4x3LllsVBhBXkFBhwrrIxC4gWUKEoMVikoQLQ9J4UMFN3M85jT22rrOo/UjCK8nJUZHGIG1YN7OmgiUq+ODYQHVrSfKBwC0qjuJ5rH8tGtWTxNE7FULI21xjDfelTXe5yGaD5JRKJ3SZjFvxAgUvVPEivFhg2jgYzAP3XicjTKYLTmJJ7sKXjIvFVi11mFb8uA1eSZ8vU/FyvIKFvLt9T2cvz+Cu8ZF2E7FfwavHHc+ZJEmcr1XxOryesUymHbkbC/NRJEOFU1U4huMK3qjiTXjzOJd7Ze2Xpxxb1xIC88eVb2ZWouGD+fHgrZKv3yawOFg0yFuyA8p6cYeUvVOgJZiX6IlV/bgL71TwLhXvxnuIqABOtoYseaqUOZabs/1FMzVqc8KXRTweXYKBex/er+ADKj6IDwnUlgiOez66OgKrghMZLJIcuWc+rOIj+KiA6p4Y7WZsn2bQVk1B7Nxj4m7Jbx8XuDpY5CApumGO8BQ2NZ4SPGcNPcYW6ZO4R8G9Kk7iPhLlFHToY0IztX45qi44y304rWIIZ8hWji4ZJJJ/5hVN+y5bjxlRnrvuRjjuxwjOKfiUik/j/LiNlYkVUz7d1m9KG7beY5k96XicvWcxkiqcqmHHdIdM52dVfA6f55ZKyMpZN3HllN4O0tQXVdyPB8i2WjzerTmSM5YWtZdzUzL7McQr8SC+ouAhFV+VvWy4NMlZSSO6i47U77KtpG477JLKBrV4Wpd2vq7iG/JAUYxUZyLpHJVz31LxbcnpFezYHM0wUxX4LnHFdS2m2y22zmQSCRdocbIEGmuRrXQFvs9C6GOlWjdPKCgz9UMVP8KPBTxWn8CVl0JLOeoTqOw1+k0tcwrX571eX1jaG9rcDnFKHe/2ydr9Rp7svg4em7KaDVPvSScO6fYe7ZC813hTkhb9nbfIU4iKKQW/vNhtuYhG35A8bT1hDVJpWq+jRQe4S7NGVuS3vCVcWhecglixjpGbIa4lDsW0epc16tfyPpJPGMUIYrxEvpU1eVtqvNrYKbqc1ZQ9fv1qgTWTN7oFhKbgL2xsJto0eevwvrCxYJ1L2EDcgyTarEUmun6VQGsRj6dEpDILFetZgZl7tL/XvUFtMWQBTLvYobRI2zzhN1uWQxbRkt26c9iKparL8YQf/8X/FDyp4ik8zZ4jB8MwB60BPdLlAqWG1qfJI4QEUJUY++uhsdizSpkFtmpmLK6n6rssayBdrBZKKboXwMt6mVlyYt3GwrcdZNBettFtATxerQgPb1HCq+LveDwgymT/PyWG2UtVRapWqPgj/hQQ/tzda8IaDOB8dbmYJlWnq/gDHgvgMU7MkBM1Kn6H3wfELLJj6X0xaiwAi5q1UnOuir/ibwExz20KLq1CqyvFAjaAYqE86s8HxGKB9imf9qXMsuy3maZud8S1VEpPKWKZQPMlfRogZ8oUKmJFiaYh70JMeflQRJClPTlU7qWLYBURJoVOqbAV0cwL/sSi5OmMMJvSCnayYDswT/bmvHX8hL88+Clq5IcvjmvkJw/3ORtz3GcdZcG3Uutn1HiYo16Oy/hcGToDEQqfhhJachbTTmNmqM53GrWhc5h/IHwSC89g+Wk03EtRgUf4fx7K+X8hW6ZFqMRizMAS1GIpGrCM8z/nW4+7QDubaAl0YWgIoa7QKdSGQyNoAdus1aEwf88cwrqcWdmDASuIqQEzsRIL6MWjnPHx/S/4/NWo4XVZw7MyhsOCdlzzQ1ifby9Me030vJk2W8bY88ivO7Qj7d3Fp5S98Rw2HTiDzRKrMowOQaTbhrDzAq4dxj6B7qZhPEfgDszngHx4AbGecPMQ+oZxxIN9J55+9BySNGB300BD2DuEVKhpBDcDw3g+F7zHzZPENseN/Gpmcg3DtBbbcAVuQBt+zdnp8DyJJQoGFFz3BEObw5zJ82/410rZDPbjfCfTceAcbuPSL+05iduH8UqeCL46XxbuAjly8b6qtay5rozoX+OVeB9xcQ7jDYJ961uA5hG8HTiLdwzjvR6K3zqEE/eOgs4EdCNBbyLcduzH5hzgGgW3uoCXFQD+bcAvGShbdvP4lMnzhO4ZTVU5n6wXypG6xsiJEnIeyY5ZuUEGQgagXVZA0xA+dgqfkL6P4BTQWuaG4yxp4sBZDO8bwWdkMi54UFc2jC94GJyqMMPxJaYv39ErMQ1XMVNX091W19EqiCexScExBX8mVnJjFsNOKkqfQuH7sTx8Cl9+ANWhYXxN4E7UnkAgJOeG8U25nuI7AZ/37tHFMj6tcxdQ4KtVvZsEHeTJkTW+Un4F57O6iZ7JXZODOzYqDczLP9zxw27ZSzyEXPOdmu+dxQ/uw+05hemuvdn0cg78fHrxTxfOv/BvPjfQyH/gZfQF7cqRT5SLSndUJVRRnR0FxEx3NFvMEXXZuflikVhCG8skOYilYvmmOlGPNaKhnBcGsVI0Yq4IiSbRgrr/A1BLAwQUAAAICAAAAEEAeeroFnsCAADKBAAAMQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4kUHJvcGVydHkuY2xhc3OVVFtPE0EU/qYtbFsXKOUiICI3pbsFFm8glhhN1UhSLhHCA4kPw3a6DN3urntp5D/5YiKR+OAP8EcZz66EGkGFlz1nvjnnm+/MnLPff3z9BmAFlTxSSCvIqOhCN0PhiLe5YXPHMrYOjoQZMnSvSUeGzxjSJW0vhyxyCvIqbkBlKNdF2zA9SziG57ttGUjXMZrSqRu7rifNbSKa3fZdT/jhMUNXm9uRYCjWOqfshL50rErM26uiLybNSedQ+DIU9RjtV1GM0Ux47Ik8BjGkYFjFTYwwLLi+ZXCPm4fCaPJGkxum22qRBNN1GtIyqol5KRqzu5TMoCQCthoM1dJFDVrtWnSVLMYYkMc4biuYUHEHkwylq3JQnR73A/FLmXWJntqfb1G5pkDtIkMe05hRMKviLu4x9CcBUSjts4CA3lu8j7hNzlzpEgUXEG1fQYlh8UrSXn0whRdSkyjQGaY7ZOu2LSxuv/CtqCWc8DyOYfXfN/NXRNujnqm6dbrcvpp0xGbUOhD+Lj+wCUlJqm/osh7YZ+jZCbnZ3OBeEqzgAcNYJ/Bt5ISyJX5TmN9xI98Ur2XM3Hve+ItxDkN2UwThGzcIFaxQyf8fGAZ13XGEX7V5EAjSme1MUCZ+VyzRWKRofNMoxGNIXiGenMQWExvvdqEMhnny1midITuofwHTyydQ9PkT9OgLJyh8IpwGib7DlAFq4gwmkcMUeqlVBjBD2CKMMyaLdtNk5/TPKJxiYKM4Wp4/xa3iKAFK7J1i6uNGvCjHXiKE5gNzZ1YjJD6smAgqUSEaoTomSOwSId1g7xTcp0MeJmU8wuPELuNJkpWijGWsYoR+BON4+nz0J1BLAwQUAAAICAAAAEEAGlL8HYEKAADYGAAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3O1WAlcFNcd/t7uwizLCOsKHjHRjSERdmHJHRWjKCURswgNFItplGH3ASOzM5uZWQ1J2/SubdM7baOm92HbmEYTRSBtml5Jm6Ztet/3fd93EvN/s8OyC8uhTf35Y975/e/j7aNPTTwI4Cp2XgAeeCX4ZJSglCG4V9mnNGqKPtjY0b+XJ2yG0o2qrtqbGLy1dT0S/AzLnEMZW9Ua46o+zJPbFGuoXUkHIMFbhnLIEhbJqEAlw5ok39eYSA9yvTFtGvtUSzX0xmFVTzZ2G2k10UmkGKTEEFHkFkNlfAqbEJskLGZYMrW2xTSVkbhq2QEEs7SqZFRjKbGZ0S1lgJMI8Xz2LLtJnFouY4Vgx2vs10Mk+UoZ5+I8uqUkEjxNUnbXxufntGkad3V584GMnrDFla1qi6FbmRQ3m8qxGmEJ58tYgwsYFhXcJrEHDLNVSQyRlmrnQarrCYHhQsH1RQyJs2E2b9rF7QXxXiujDhHS0jAfoTsMi2vrpsGUox4NEmIyGnFxgYjOhVLLNrmSYlhZcDO72tjlfJpC5IOXyrgMlzP4bG7RvXBtUf46TZ5UE4rNie6VuErCOhnrsaHAJQuwiYMBVbO5ybC+qI6nEGfnL4CNuFrCJhmb0UyizDjXYmgaxYphkgeX2IYj+apiAucOOvxvldGCZwn3zy4zXFw71x0XMC86Hd++Rsa12EaSxtva27q7CoNo0kbbZVyHOIM/Yei2ourEaXXtTLy6XX7sYKhIaFzRM+lY2tDUxEgAnXi2hOtldAmMvCRBGlL1QaLNb8oomuXHcwjX5CnD5jGLeFYGeYzrSr/G/dgprGtmeAC92CXhBhnPw40M0flduabTNNLctEcYPOp0zrMsEOcB0sUeGX0CtEy1rs0oZpIny4hav4wEkmJVH+KmanMah2ZCCIABGYOgiCzR1JRqz0JquwDdK2NYgJbsUzQhVCdSMnQYtEKWUym+q2rrihG5CaYES4Yt6FRMHYgbQpNlacW0uBiX3HY6+8+PmxlWx0ye1oSrkn5i9pBp2LbGk5OrlmDgFhm3Cun9XE9aO1V7yI8XMATI5APEom7HxKHbZLxIHApYtmLazrFyvAQvlfAyGS/HKyZ5yiVQclDVak2lhfqpBpCeD+BVEl4t4zW4nRQ5dbojLZhTNFIBz55fWhAFk/tNfryOUPvCip4M9wmm3iDjjXgTOcheQ6WC0Jyv9ZYhxewi/+J6gjflrbdRWAvPaiqi5RC8uEPGW/BWyg0pZZhTXiPVCWFFhrMV3SY/uqiYcYuZ7ADulHEQh8j/jAGG2mKRU0xOCXeRDvKi0QHcTjJy0493EFx9OIDDeJcov+8WWXI2uUUB8OG9ogC8j+HGMy0A+YTnTf2Cow/IOCJ82U/pzLkr6sGHZHxYJIDyySRyHR8R60dl3IOPkHcMisx30ezayV/y4xj5QJIPKBnNDpH89wl73c+wvYhVFrJS1HKHcVLGKE4Rc0qSovXS2TU8m7pEWhiXMSGCZrFqtSs6ZbXk1pEOm5KJJXY/KuNjeJBB1gyLW9fzhGEmyb22FhPkDLId5bQQSvGQ0MsnGNYtSC9FtCDC+1NCC3FhrM/IeBiPkD7SGXsaqGuZBZrvcySwyW3KKyIjpSj5f55qz9RK/wjVcj++QA1ckmu0HCs8/SXKrilVjyWMVFpxnDCmKYO0JerVl0W8fYWhd0H8nYEMuapIRauzI97W0ktdy2RO6BGpnDa621qvb6XKXNalDuqKnTFp8YLC+xtn6nkTYV5R2HUVOVX8Xuf8987EcwRkzbRGeBaOC3qOaY1isb6xh7J0i5Hkos+g+NiRSfVzs1skYoa7a89K/Gda9gVYSoghDWZbBNFuztHZZ51l19mJVrcgr1nUZSuJYUJ19SiZfCBjiUIaKVpAZ4Gh5vlmiulFmpLqTyo1YlZzKcPmfNYLUtuCEkqPSGxZRJ3vr7mEoW8OlxHa+l/T3jSK9K64sjjF+Tn3b0xo7vs10GVkzAS/RhUarsjRjYl7VNN20MOjnQtnptQd3GoYNrVxSrqd20NG0qosxV8C+Cv+JuHvMv6Bf9KjbYqgqu8zhnlj3OGZbigDiujYqQEqT+XPHsvPZu6lLIFt1App3KqJG8ZwZh7xCi52j6T52W1mSc59t27mbouiaV3UQzcF8W+GtQurHz2VEv4rSuUTMn6D3wbx1LSrcxixUiLboZwxGb/Cr4PM+0xU1p4g4mTT3UHcWFnK/AFWxgISK6dSy2RKnTOkzhLJdpHXTJrzzv+/Od3jN8xdk6ebxs8qGA6odnhIscJ9rK/e6bSpXwn3m3TQtNaG3cYrvN/IaMlwtkCHzWzrEgt301FbqC1MdXHEChMMoam0syUpgFSLtmnJCovHhTpYHzZMB995DNFIscMjRia8n4pqjAwYFAZcLOMX+KWfLaGwZGEmEJifVVPeYhvCjGK+Taek1KIpliV+C/JPWktiKxguXJCmJbaSnt5zHxUvZecwLiaH9ADUY52DryIJhq/RzIN2mn89b95Nc3pi0/wbzvybCIpft3LzbyEkfl7Kzb9N82oszc2/A5m+Jfgujb9Ho2Fq5X30bYqcAos8AKn3FMpOIkDDIA1DJ7EkUn8Sy6KR+gkijXGs8qA+Em2YQI07O07XGb5Pf1dBEj/lEeAlxMLldH4ddXnrqYfaiA3Y4rLwA/jxQ/zIZWA9fRl9z4+MYy0jxCij/vYSgX2FB2NoGscWDx5C/bEcmVLnQqsL92OKSHpo05qA2+bC1dyHVkJs8+AQqiOh9lF0HIIcCXXT4CAk3xH4vEed+1OIbfiJM/au8jaLOKdG2kW9lUQS1olPAgSioZ5RPPdoZAy7D6IiGj0BheYHUeI9OkntXLH4MKrFZwycPip97rhrBvUKeiGCLB3EDlJqh8NFGUqDi9n5WUYGMeQy0kyMiMNLI6PQxpBuXl1GgGVVyBDk6ntykAGH3S7SdLcD54fnCVT5mn20M5FT1kZXWcsjof2jGHEU9PxRvHA2BfVOKigk+AJ+ittdK3a4SGsiJ7BkHC9m1DJLY3jlsdBrxcoYXj+BN4PM+bZjOcyQ43i7Sew95KB95D17HHwvWNC17c/o789huOxupi0h1uoHcLg39PZTeGecwAOR6ATe4/pidBTvn3KUrGI5yTxAvjgU9Iigd8Eedx1/XbSeQJbVj+ODHmJ6qTu5W/hcL5nsCEpC9zY8An/oXlIJuT25+yhO7Dw+zXwDZLpBXEZfIYMJ32msgU9CuYTDEjrpPzzZ4WnioHDDmxueJkvNvodpe77ckP6TdFSTXOluIZ5K6Ls92uAIdgiBhjGMHYTveH2DGxY1DSt8Y3jgIFYKE9GEpJ3Ax4UmP+nBziOoFNptYOP4tBd58mbtdjV9N9HfzRQ2za5f+BYjUk58UFl1+dhBfIjTtdFJBVdFc9ptoIg5lKUimCqkkvXgDViLJgedAnBlOWnnd44vCuxGBxmoDH029GjosdAXx/D4/Wg9Ps38VXSpmsZVdPz3Dvwf8EcHkJ50+JMTBhL+TGf/hf/gSXd0mnnEiPlYCStlEhhblN1hlXjSmYecv1VsqaMSD2GVs2VYzpazc9i5WPE0UEsDBBQAAAgIAAAAQQCrYxS1pRUAAKQ2AAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljcy5jbGFzc7VbCXxU1dX/n5uZvGRyISGAMogYJECSSQi7kqAVA0ggBCQQCK6PzEsyMJkJM29YLNrNamu1LrWtaBdqrbS2tWphyFKtra3WLnaz+763dt9bq9Jz73uTTCaTmUC/72eY9959955z7ln+55w74+dfGXwCwAXieh8ECgx4JLwoJJTtMfeb9WEz0l2/efceq9MmFK4KRUL2xYSCqup2A0WEKXpSwg6F69eb8Z5NZp8PBgqKUQJpYJLEZJQSzgta++s7+7qtSH1fLLo/FA9FI/V7Q5Fg/bZoX6gzzgRDQf4sbRkhx6QaFZkpEuWYSvCawd5QhDC/JRrrrjf7zM4eq36v2bXXrO8Mh6yIHa/XM+pXq0+9dLrEWTibxT4QC9lWjFDRkk2QWCJSv0PP0Kv8EjNxDq+KWX3RmJ1r1VY9Q686V2I2zuNVYSvYnZtXi57Bq+bgfANzJSrH1VHcNm2rvk19MmlbK0txmy+xQC0qPGBGbCtooJoZjqvkpmikK9TNCwOoNVAnsRD1hCVj9Rjt7eU1nXq6u2qrFY8mYp1W5bZDfSyDd9vmLc1NhGVZrJBvdaMPVVisvGsJ4aqqidnxTPhUtysdLZNYjhUEw5nJ7nV+VpOkq6jRwIWEOeO7a08satthS9muQaIRqwhFccu2QxHFoDIrA9eI7iy2+8V4lYFLJFbjUhYq/xKC7I3ut1LMCbShCGsIxbY7EvdhHS4zsF6iGRsIs3O7HvtNvMeMWUG2Y1XLSJi32TFm11idz3N9uAAtyo6bCBsmaMcN+YgqQNmcS/ccbOFQp8l7bcXlivtWwn0T9aLRuDK+H6R0nH1KGlLkwwTHB7dJbEc7+0jMFZ4wd3zmqR02lmAnOgzskrhCIfGkUdJzEHaGLTNm4CrCojzbbwnFbQdjN/fZzIi1dyUK1Me1EiZ2s2uFeUozo0gsYoYJy6t2VefT6RiiLHAQloEuiW70cBxMxCgEX3iYEMHKa8qxbE9DUkaIRNhm192DvQbCEr1gCepPcz1bUsnsBOWCqmz8HXTaqB7WJexETMFeH/YZiEnEwRTmTmANJ8Rui+dOYxaZaZgxaj+/GfGJpmg4zOOskRIkcFDiEK5jQZWbmnaUo/2sFBU9vdkdZ6MdxvUGbpB4DV5LKB87hcGzx4y3WgdtnfJ3qRWvl3iD2oYnwsMG3kgI5FGiVmCLozYfbsTNEm/CmxUFs9fK3KOLQWreWyRuxW0sg857zYxWFTk0vj0RCurAuV3iDtzJAvclWMwLq8YqcOxIVi2/bUx5w4CsOLxd4h14J6PoXutQmzLTlFEK5iGW/y4cUSB1L8Ff1ZLNWAwRiti7lFu8m+uaLIJmEcuH9+KogfdJ3I/3j4P0TvbYEI+yhxexojr3xhO9yl+vyM3C1b2BDxBm5dJzMR7AMYkP4kOchHat3br5mu3bmzkhzc5tHR8v+7DER/BR1p21L2GGOYqmZ9v3LjX1YxKPKD8psqOOZD5G1MckPq50X2QddDzKwIlRdtoWsyxdhh5XxWw/YerIu9WxmHlIeaIPJ1FQgiEcNPCJUQDLxjPwxKjq12Fu4Mmc6m7rszp9+CQ+LfEUPsPe3R21FNxX5aoJeE2jCqshPC3xjNJLEVcrthmKxEvwLD5v4AsSX1Tjk0dEVBtg9zaDQR+ew5cNfEXiq/hajrTf1MP7UBVk0ApbqpRcltXZci9vLOc24XmJb+CbDN1mX1/40Oo4Jw6G+1Hu35WIaP/muOe369wnXk34tsR38F3WTdyKcDhvzK6btMYgh1BOHq7cyn5kxVVcfB8/MPBDiR/hxzlUscNtBQo7XZ3sqcosDvJuZaIyjQWFEvxU4mf4ueIfs3RVPzWdvzIt44IqlH8p8Sv8mu0cPcBhXDUOhuyqzpBe8XhB4rf4HYemU/nqfDInc5vVmWzLuf17XqnxjxJ/wp+Vt4T2h4KWrvGyMs+vqTFMlFcfVNXC3yT+jn+wXweteGcstNtK1QGbxkPLfLl+zShCw/n+X/i3gRcl/qPy/dIzoMHwYIbDeqSVE1ZcgfbLEq/gFKuIc8zqMJdN5WPUy0YsIZIkqECBQSx6QOWvHEZQHsK0ySupUCUE7j9V1W9QUc7mUAtWTAb5uNakEsbCdETvUbWojybRZINKJZXRlByxsdVteI2YpUbtDHBOtQftPppK0wyaLuksJWga+DpQwlacHOMYCMWs1mikNREOl6OAZkjy00zWhW0p/Loke/Cnl9DZ/GsLty1cI9sW62qIZkk6l2br+lrpqrkrw9GzLFO5pZUqJM2h8zlEYhYHSWconC1ExpqUFVkpaR7N55W95qEUrmZV0y5llCpJ1bpRd0LRRwGqNahO0kLlFll7vxH428L02BrdCTMWtBjs19EiSYu134W4YI8ElYstVUM/N2g5J/g83t1qHRj2lgskXUgrGcj7zJgd0uU0Y1HaNlRLoJs9aqRVBl0k6WJ61agq0anCVdPgi3YpK5u7lRqrxi9kRi1jystoNddIxF3wRVk0mG1NtrHq9iLi4gPl8NA6SZfResLZveZei5t6NvmOkN3DdxwtEVtX7Vk2ma0CZek2SCynjYSGsXE7QVUzAD1HmxjzqZWwbtxNnmYe9uL5cm4MuQv+DnEXvCt/Hh0j/4TTah9tk7SduImdYkebor19XEHw5Dbb7NbGTjetCqVELMZ6qM+YyUIbtFNSB+1SR3mqeGBUy143DGePErqSrjLoaknX0LVcZkyEEaO1dbDTcn1DcVmbFRCypqgc8itZdkvqJK5bpg4rQnl8qmOryaOKkbnsW13cEVI3V/0TW1GOIgop7e0hbD4Da+dSgKqFj5SjmHoVQEdGYnECCssKy8/SrBLaRzGD4iyyyhDn5KCnIDEhaT8d0ImnKxFXiDK6ZU2DjEY6JOk61a8Wh+LMlStJm0exT2Hz9ZJuoNfo1Ml0rIxgHxtxwxmtmIV4naTXK6g2nMpQ5Xm6UdIbFS8jFF/b22cfUsLeLMlpX21ugFV43yLpLSq8CxN9QdZAOXwqPEvorSo8bye05DBY6txxwgFZDkl3SrqLuDstNDuVpxMu/79xiUtDCicTvVZMFyJvl/QO4lbL6IrG1jLScb7K6hlpy6rbyzFJ7X4yvs1VHt0n6V3EDlDmVLtb0nLN+tPG1KYMGqkSj95LRw16n6T7iTvi5WdEhZW53wwnVMc2upnXNTV9gB406JhKmR/Mf2ikNe5UktpvVXWYrRCmhyR9mD6i2qHQdZY+YWn20cP0MYMekfQoPZYqrdJTFZtDC7q5SwVJc3XWjD2Vjks6oQ5BykfXYWvDcUuxOCmpX3Eu4jqiXZErZ88fVLlziHNnVXNzc5aMWI4yelzNeUKzzjbFR0/Spwz6tKSniHvg2vxZMt0lfKGI8pM4l9+ExWpzp7Neg8ONqkp6RiJOnyOsnPDh9p5oQh1/1q/mxBSygo3F9Hn6gkFflPQleo6b+AmsYcP0mhFOFcHR32Ppxo9h4yuq0vkqYVGeKjNjqT4koq8r536eMGOUI6V1RyrYvinpW/RtgnSCLdVQbTzThqopjcxwrH2XvmfQ9yVupR+wjU6bwnhGmdA5KjM/qsqyH0v6ifLeSZFE74j9ffQz4jr4F5J+Sb9KHZhoLptMm8GroNc8yLWHctxmReU3qrh7v9LuQ0p7v5P0e/oDa885I/mftbcmjcyw9v5EfzboL5L+qpAqn/bGUmDPslN9qA7buEF/J8waL3dsDKljluK2UHfEdIqUNaO9bVWW9Jin1Wy8uJGwOj+ZnCeBisZDE/3uJs8Xo//zVzX5v5liiG6KqpOQ0pZQxGpN9O62YtucbmcSy9C5l3XgPvvWpqpPts2p1Omj1szwG8K8zAPjLBpUOpqfNVjGDBFEKJhxCOGAxwiJnJzUxAWZB1HjzjxSld/8Z+Rmo1vfyi2xaJ8Vsw8x24vHHCWNo7FDE5DtNPN3BvPxrTUpbPbuDpqV6rCncmWe4x71nLHkQsL27NnhfxJfmazc5TN8Ilh5AWFJ7kI/25lGNkorCJflFzt74h1tcVZIaYq8Th2Vy9U3kmnE1PezB1Sk5cgZGmHGUFrGhVu+A54x5smgsZRLmryoNdz6VzePaGv4mKlyyTjHRVknL842uIhRpk3/3GGdPrcqcVLEQkWTS+1Lo1E7bsfMvk2W3RMNxksLxWyfOE9UGGKOFOeLuVzHj7APRfZH91r1LZoJrzC7zE47GuO+uaQ3/emL6TK7ixwG681IMGzFK1ui0b2JrA47zkL9W40zeumwzL22euzbJjMcbuOU0Fgm5o3zxVMza2uBDyWiSgq/OLtM/RWXGqJWjdVJMYOfCkW9elokxVn8Gh8t9Yql3H2KZVIs1yeDPWZ8ncmmCZbRfJ59oU+sFA2GaOTaWaxKnWOkC+YoyjmuWpfS+D3//xp3p+f5WjBTe0XiYo6M2oqRk8OGCuJ9XqK0slqKaWJ6mZjOSlujBtZKUS6mluHdPGO9GmiWokxM4T+e0aIGNkkxWZSWic0Z39aeDnAw8csVra1SSDGptJheKBPbsx3LN7O1dvhQJXZK0SGK1WFUmIuEMnFFxmnB+N8Vt7PgVylmV0vhEyVl4tpxjvZOH6hZuN3cQ4lOKYKqwvXZUdsMN0UTEbtMdKmm6PRaIt6uIXqUrCEpikRxkdjLKTJkV7CLVlCaBWsr2KcqdLVd0WlGIlG7wjlS5/FDCyt0JTXa4LUV0ViFg4sVZkXEOlChS9OKAyG7h0krcp3RvkMVdo9VobArFowvLBK93NMSzxzFnIvu5kjEijWFzXica1rRR6g7rd99cYGmfNsQTGv+xE5SuF9z7wyxnxA4jXqE++bUrSH4ad6E4tQQrybMzj2VUOhMxiKUQIDobyhCufoFJNQB9wKU8tg/+F7QP/n5LJytx2fiHH2djfP0dTlW6Ot2tOvr5LR1/9K0vPRvHnmR7x5iDgZf99ScBNUMweg4ieIT8NUETqCspu4EptX4PScwo8bvPYFZNbXHUXEC83hiVUfgMfCiRSewdAgXdAT41crjuMjvLW9KYu1JbGwo5GmtHYGa45jnL6zze05iywm0PcrciP7Dnwt5l0AtPKhhCeswjUf8qOddLMI8LOaRJViFpdiGZQjxrkh9+Y8CLff9KOD/AIup+wawg8A3ZUO4kuW/2pPENQPoFEgilET0SSQGcIDQEhgAW+EIzueb1xGexI2b1PLaJG7if7cM4K0F2HHs1PeGcFeHQ/duwknc84hWnRJ5Jgr5cyWKWbDpaMC5aEQF32/DRfQSv2GzvaR+Znn4RSygl3nAw3t9xdG94H3jfkGu5uvgZRsD0z2PQ3QUKC2xWPcJtPXjPY8MK6mQFwGXgoQYXrpN/VaXr/OUkM6iJ/HAptqnMan2MTyYxENHYNAxGLyrh0eE92l+l7E/rNfCTkLBS5hl4IGCJgOPM+05osBRr1BG8bEI+2uSeHTTEI6zWpOtQzjJ14EGT+rGy8wHCQ2F/kJXtVeqO63bxxsMbXnDle+T/fjUvaioVQOfFTy1yO89Bq/fowY+J1jxmDXyckqd3/Ab/fhSyihHmdi0ukF8HagZxLfAtv3eDvbNJH7Cb5b6vQVJ/KKh0BWVefsLk/jNIH4P9OMPA/gLi1nkL3LFrFN3WsxnG4r9StAyf/EA/qpc5p/aZXYO4CWBY6e+XOM3kgRnnyMEVg4TeFwR4MXk4T3oHRc7OybjOBU/DcljM/zFSZLHTj2l9ne39tUZHf1UvmOQOIQH6BxnaRsTKkzSeY8Om6ydvQzYxK7SyubazCG/hcPjclyErYigDTezL9zCgf4e7MAD2IlH0MGi7sLPcQUJXEnzcDXV4xpqwbW0GSbtwW5KoFObfz1KTjGmGAZKDAzpv50GntV/h4GXsJK9YjU/+l7EjBchXkGTnrFTu/fSl9RvvA+v4hdjHN3DY4tZBqG99e38zsvXnS66bApoa7TWuapsqBvWpEfrypOkuUeUp3i0Oj0j6lzQTzUph3iKX86qTVL9iLbO0ny6GNK6MRc9rK8Q62WP3m0pCl5GqSO9FtoRVcXgz1hU7fZ0lAkU8fi/agJJWuL6Uqa8kdHypgnY4B2iZR3s0d7jtKKfGtS1mK8n6RIOETX4DIqnUtMxTNJPg7QWaDBqVQz49YQFSWrup5bUHm93VdaqnL92kE2ImrpB2qK9v8GjOCu39Pq9rmyr1Z0rXKFCBwW8hW4E9iWpbZB2KIe7QvAH9wtJshg5UuyGMh2vl/URYceLogp9uBD70IQYu12c39h4IxJ4E/bjDhzAg3gtPovX4znciG/ymx/iJtbrzfg1z/gDj/8Nb8Y/cYs2RQMKX8Y0xxSvoIW9zCDDoGXNfHcKs9Qvt0q0F+4EXsF8PXFIO91lY1xN2e+3+J1rv4MsbzGP/74mMEg9HDgKqAIOjNPe1jpWYVhtP8rxpvLS0jrGj1/oSE/DNgdBvM66TICLpgOcwivqU7YPKGxIkp2kg0cwU7ux4Q68mqcm6fCxU0+MYJ2/6Di9doDeQLgXM/1eZ+5NerSf3pyyx20K32iJMr7fO0i3QgHHUhc4bnMg0O8ZAfh1mMKfb2UXvoNj4U6Ogbs4hb6Nc9TdWMNx2I13sNneidfgHh49wk/34Sjehc/g3XiGMeRLeC9ewFFtpDp4TjHQOOiw06B9KWjYqdHhZazRdgv8G3XZIKCQxwS56QTN/E4lrOrhkKphU9yhTHG3gOvc9yhkpyN6WyP5b7Je+AHe04Psko+NYWSUCVXbulgzn91BJbnJCtEDA3QvAzqNyaYnRqjwaq7i3bx6TP2/L3wN1SXpgQH6EGGFjvDaEQRaMd3TTx/tp48/SQ8nKbnCO9073XM//MritdM9/B8baoD3wAbHXPXyAcwK1Drjn+Bs7+2nTw6beCTeZusq7BgXEB9EAB9isz3EAP0wQ9jHGMge1SYpgniZUzedV+ZTfY4rdLW75Sk1gZQvarf77Ecydn0n75VbLXfZWh5Vmq0bokBHxiYXBNwH7HRB9unj9OxJ+nKmIm9nSbiXc0nO5DHSO8qcdxOz5j7QNdINrHql5g3KSLUD9DWOMvqGQGttWsRpcNMRN0fduRHnDfi9dX5vkr4zXKyxrX44EgKOuxxGGa7nLd6g9TZZ6e1cg76bWZex9NyuDtdjBVrW6R5PTZJ+1E8/vZavvx6gFwjXZuryOl7K/X/mxo3Mebt44zOGvTPgmmqq4516s/Rb5aJ/zNRY+ygp/WNZeTJZtaNAzNQhcY6YxdejmCLO5bFKMV9U67saEeB/zthCd2yxWCJWiAu4vLzIffMqcak7u8mdvU5cJja4dxtFq7tuC69zVrSJbe6KdnfFLnGluMZ9awrLfdvN/xSnPfozLCIs5fm8x4CIin2X+EUM3xd2YbFIUEAcwAxxUFwnDsP/X1BLAwQUAAAICAAAAEEAaSiPo2ALAAAEHAAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Vc2Vycy5jbGFzc71YCXgU5Rl+/80mk2wGsqwgbAhxgUA2u0mWU46gEgIIGgQJBAO1dbI7SYZsZpaZ2WDaWlt6WHuqtQdUe9gD21IrLUlMqEcPabX2bu19aO/T3qdav292k+wmu9lgn/Z5YP7Z//+/+/2OyaPPjj4AYJ3Y4IELRRLcMopRIuA9rPQrkbiid0d2dx5Wo7ZAySZN1+xLBYqCde0SSgXmOJeSthaP7DNVdZeS8EBCURnKIUuYJWM2KgSqY2p/JJroVvVIwjT6NUsz9Eivpsci+y3VtAQ8UaMvYeiqbtOPitYJpsSwqQxz4JNwgYy5zOyiXMwsW7HVSBs/BYqTzJV1uFDGfKYpOarothpjTn4ZlVgoUGqptq3p3SSwpnUalulbTczOz49qGRchQDxNNWGY5JVATnIzqUf2Ojcc0iUylqKGqOJqrFs1p6NqdW40+Sgqy2XUIkhUSjSqJkiWEsxJNuHLpkLK1GV4tyupR20+36K1GLqV7COx5QghLKFeRgMaBWZlxUJA6jLMbUq0R2BJsAAnhsgKupdX4T2KZR01zJglYVWeuDr3Wo1uTad4rsFaCRfLWMchzck2O2bsbYfUg5XYwLDeKBDMVHuPaSRU09ZU8ls26OraS7FJoCwxpqMHl+IyCZtlNGNLHkhPRI9EWz2KqcYE1qQFOpnUZpukGQWhQPA9iGAra7xNYCTYapjdESVBblcjvUpXrxKJxjVOlogS69P0SDM/c0c+w4GTTcyrwwFTs0mHQkgqZENdOwP/chmbsCNfkmXjoEnCFQKL8l5sjsYtHwRaZezCVZToSiIRHxDYWjArcqJ+v66YA7sJAIptsMt3Yg+7/GqBx/4bl2fUoqbCYv8/UWiTsQ/7BdwKuZByLb+/2McUhwPTJeTVScNWKCPa0cEOOyhwzUwddn4QTCn/AhnX4oWUUkccuQKL86ufUq2Ju9B1rJsi4AtOyW0uclEZMVC3KOlX4kmVuC4IZqKkxYjHVSdgVIld6JbRA40caKsW1eHm3IjLDH1OyO2hkqBF+bgcvYhL6JOhwxCYm0sydSlT7TP61Z1dZHTOejvBsO4g++qIDBPcUZO6qSoxpTNOJlZmKEudts9g9HQlLSVOkU5mdfEditVD9ZOr3VEZ14Oyq0iJx+lOlnfYjezEl8h4KW4gJ/aqA0Q2+RptUShs3MiheLmAP5jbwxyRY3ilhFfJeDVek9V2HLYlSizWzGrk5XCQ8/e1Mm7G68ht6vWaxT2A+mxwkj6TzeC+8gYZb8SbSGyfoivdaixVMAXEQS7EtzDXAYb7LT4U4S0MhdsFNj+/qpMJgWOIsxffLuMdOE6e7mZbl2c2jNToNcYpc8tD0X6njDtwp4BLi02iG280U7Y8eDfeI+G9Mu7C+/I0shSOr7AcCFJGR3uppQvUBg9Nr1paBNv0ARkfxEkBmWzabW5Vu5RknIxbn8O4GZkr4UNZM2lKFIfnIzJO4aM0mpgGqx0rEHP+LeFjU2ZXB/X34EYf3Pg4z12fENhTeNzKLyjXTMT6DsoYwjDNFqYaNfSoxhnqm6JxO+N5kEE3yMl4liHySYENM54mDhtJU1fikWbqkZoaI5w/gAclPMSQ+ZTA0hnQkF658LMGn5HxWTxMaalZ+1Slz/kgOMhw/pyMz+MRZzjmuiUwLxeYD5biC1RD7R41kIgrNo2UfbVWYOIbIECTU8Du0awAT/KNgb0Os4BmB7pMoy/AdDaJbfTgi/iShC/L+Aq+Os1Mtjc9qbu7FC3OMJ5qVQ6vUgTuxtdlfMMxSD2SVOJWKR6nZterqgnLUaO5pdUKGF3O+4T+jYFWKj+s71HN7glc56TTxoDSadHpdQEKOpunDgR6FDLLpI6imARcx55vy/gOG+PWDVvlRPqejO+zBrMILLZCZamd+xWf/FDGj/ikfOzkSnWgDE/gSQk/kfFT/Gza7Gb8EtcEGRvVEkp8O7lWIDeWJihqdsbIBs0eIBz8Ar+U8CsZv8Zv8uApNd6NSaCC6jKok10yXfPMFpKnuPxOxu+5uBQlkraEP1Dvztfg2KV/Ynz8WSA0fdy3Xc/fWKl2JOGvAlX58HQlmUX526Z164qdNAnmLdlNZVMOQdOb3HRpk8Dawlym7DDdQ+c/fWV++RQcYv/nIyrBvcWIqfztr+nqVcm+TtXcl5pdSuKUSlyKVp3fyMWtXaDrvImeZ+hmEbNoL9Gn1faMo8mShEvgghw4E1g2eVrKIZ25S6bab/TykLo8OAMCdqgvrvR1xpSa8SZTs1rg4sltZmaFkHplmtvYXFWzalJpH7tL3wIV6bupwNWszPt9VhBjGT5mxnKasa4erVkhsD8310zgnXco2VZPG3XBqLrdacwep803MiMaP7YYhm3ZppLYpdo9RsyqKBE+j7hAzJXEPFlcKOYLLJmQqekctEirozVRKF1KlD75aKQu78v89VimI9NEKQE7FD0WV62aVsPoTSamj1YW4b6BhPr8DlMip6etm3raQh8JbVQNmrzCP6nD5p/y2isksZDmWFElC1nM8opqqoG5inTBqHlxvKIYJ7y404tHKCo1zHWZLDyi3CtqqTsVajkEMFKmjslCsigVZV5RRhsNvNEoixIhebkryzt1XTVb4oplqZTYlAW1M2xlNEiPvUpiLaX+jEIuiXXUxKe/SjUydRkr6JPABYG/oAw+/ssnvf8NoL2/0+9KLKR3H//10lmXosZZZ2fc+wf9p+9HZ38TdjjrPux3VvoGp1Wm/8X4J1H8i94eB39pA7eFhiFCZyF1DKNsEJ5Qwxl4BzGP1wWDqAr5iwexKOQvGcTi0Bna9xePYhkwgjoXiC7SET6LlR31dFZ1BquHsZ5v+d3+Yn+Jr2kIlwyjZRDb6ebOjnBDaBRXAqnTYewexF46aO8Ip2iGcc0gDp0mrQT+Tc9Vjs5LaaxfSJbWkF+WkQ+W07MWYQTJzhVk20p00c0bsRq30oBbiqfxDPmCbdxM33wuWgNsHonwDuNFreERdNJEMUpUZMRhFw6E7x2XOJsogPUkdwOqsTHt22fp9GbcQGfM9UnSh2/dThwT51DKy4NnYbOExUPoH8GLBYbxslbHKufXCF5BctJ39oaHcNPYpV0pv73+BOrYhduH8OYMCt46NIRbs7ZGcRtr/tb0uSfz8F5HX7YkRPEFLiNLNhNqmslTW7ANLdiNreiktyQup6l/B/Haif846HDJz6BHwjH6J2iDrBQijS5RRB64C3emsbOWcMR+XVR8P1wdRWwmefVtLrR1uENk3Ym2+/CuCaeWgPldRc87xlnUpkNTwRaEifr9RXgId08maqPnKfJ8Kp51To4Ac9hT484dwocnk10zobZw4+G0zEpa+dTlPjXp/rVgNsPpAN9GKwd4b3aA7+kID+NeDpgnVD+K02M5MBbActaqfghnOMa03pd1coh2Rk6Ph6faSb5OcnsU8xAjSCewDkcoYCaupjTmkHhQJD+NEMXDPyUgxV4Xl7a0ZTeRvsW07mAIkqDRM7h/o5vlD+HTx1EZbhjBOReOo472FjX4Hh3CYydR5Xefw3y/u2EIXzuB2Xzkd/u+OYRvTdZTxSxKl/nowWJoaMRhSr1eApDh6FkG19NolHD3AlKKCnBaqRZi4WSfE+IRfJcVmJsGyw9cOAHJfRLuolPjwlLBuNxhSgir3iy8Hm4EaYYbaWWG88Nn8ONzDgoWOPbl5rNhjM884uPiNpXmo6e9Vd/g8JnH+jnv9+HnI/htEQ6chI/c53cPIhGu97uH8MfTDks/qvBUWkglieE085M/qqgcVaOeSlQDvUUcwaUo8m+R8BSVFDHbiVmF8NK6BsViDu0tEJVikfN2kQiIxc7bErFULE+/BUU4fa9eRMQKp5C7xEo8IVbDL9aIi8V6+J8DUEsDBBQAAAgIAAAAQQAquFvuMAMAAIAHAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vQ2hhbmdlLmNsYXNzrVT/TtNQFP4uzHWMCmOgMEVERR1FHSqKMkSgbIBO0G1qjH+V9QYqo23auyW8iY+hJoQEEx/AhzKe2zag2UA0/nPP6fnx3XO+e3q+/zj4BmAar5PoQKeCmIoziDOkPhhNI1c37M3c+sYHXhMM8VnLtsQcQ2d2/E0XEuhSkFTRDZVhxOTNXM3d5HbO9Zym5VuOnfMadk7fIgjOoDgNUXN2SMuWjostc9fxxNh6GJmXV/So6EWKIWY6NuWmS0dlVYRn2ZtBVFpFv4xSXPLY3JS2cyrOY5AyXcMTv2eGDVFmBhcUXFQxLFu4cbqy6Ba9XFioFpbSRNyIissYZRjcMba57tg1Q7y1xBZpvjBs4RNstrXm8VZTGkRikuq+Jh9gjME4NU+tYCdaou7lE2ZwQ8VN2byiryysLcueOjAiHZqKicCxVCgVqNkEbtOHyetccDOBHENyg49G3wxdFWvTNkTDI346q9U88a47Jn30liybrzV2NrhXNTbqZCn/18borvE3NJs1jxuC0Itt6G7T/LElhPNK9ZdnqzOtiXNt4GUJf8CbpZg5Ao03XDMoMx4yxzCV/afq5o+p7i9qybaHaDXRU1echlfjRUu+X3cIc0fG0Z5YdBzhC89wX3Cx5Zh+bxwLSSxCV7Akf44Cw9gRpGU3nW0eMRf+L0WjJhxvl+Hjr1REgSHoimGbde6PlRxnu+GePBe/JVZ33XZj9L4d5y0QulGvVyzB8wksMyTCCTNZAqtEAg3/keG5dAesjDIGdZV2kKfXDd/nvoK1E7ZjOPD0Y0Ujr+AVw/VTsaCgQsAnh9KchcG4S5ulg/ZVDCm5sElLycUayP5I0rqkJTRJegfFx0inRUT6PbIUSZ4heUHbB9Mm9qBot/ZwVru9hz4tE9vDwGfyMtyXMYjT2Rvc1YU+9CBNd/TTUhmI0KfI/gAPI+xJipe1DX1F4t0XDGkHuATQeQWY2MfVT4fIcZKgKkOUaUJ5dIgyEaH0hyjXNQLItgcY/gXgMWYigGzkTYUA4+lb6Ttam+zRKDtPDYbaLJ4Ecg5PSQ6gE/MUWQzOleB8hhJ55HLN4AXW5zN4iTKqyPwEUEsDBBQAAAgIAAAAQQAS7QcWdwgAABETAAAiAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2VwdC5jbGFzc7VYZ2BT1xX+njyeLV+MURJ2mA7IkkEYyAATAjhQCLJJajDBhLYP69oWlp8U6cng7pHuvSHdk7Slad1ig52OdLdJOtK9m+69d9ok/c7T85Al2fzpD+u9d+6Z3z3n3HN936NjHwNwrWH44UOZiXKFClQaqDthDViRhGX3RA4cP6G7HAOV2+J23NluoCzY0FGNKlSb8CvUQBlYGtMDka5Uj7YjqXRyIJ6JJ+1IOmtH9usURasy2nHidk/GQH20GGvGsRwdafe4mkV7rcJc1BkwM7ROHgOB6KRT7U6anM0BOh9QuAyXG1jQb/XplqTdZTmH404v36jVdmhzTbBQsqGQ5Md8LDCxUGERFhtYViqmqI716DQByfRaaR0zsLmo/pnF3RiXKlyJZdSU8FSumF1qBVaaWKWwGvUGVs0OpoHyPq1TBubmnMw68USk1Uo112AN1poIKjQgZKB2cjUaz3DTfMluYh5siOYvUK4R60ysV4hgg4E5eVoNqB7tHEjfqLutbIJarpuKTS6VmgspDYUkwWejwiZsZg50ZdNpbVNd3XRvTFxjYN4kca+V6WXoflyN6ySXtxhYFJwi1JJMJHIJ1dzQUYVmA0aoBtdju4kbFHZgZ15E1MTdSev+5IA2cEWRWBo6ZUtaFG6U/ShPnrQzAuwehcdhLzM/7ui05SS5t/PzoNzn0QnnTdhvIqrQijYCXsjC+HutTJs+5bi11ykSNyvcgsfToO2SLw8WQdDEwbxCzmVmADQiER9WuFXCLbNiMT/B7pTvo7Ll0TwAiJNUxjGFJ+CJwp5IEPG8YHLp1AhL4Ti6iFifHnShy2cTZWJZK3SjRwrISWur38CSPLYcVdzlgyXuQ1zhBPoYraMlM1fksXdnbXc/IzezGOOsfk0j/bBNJBVSuJ2doYRuetAdTzhSeFuCM2ss7Z8fGTgmsgoDOMlQCvi8jEumWYqVTjJXXMuKRTzB6QYwqPBkPEWSP0c2sCE4k0yRDAigDE8T7J5u4Ibp2zq9kmbBVNL8mQrPwrPZK2I6oR19yE5QUDqg0SlJf4fCcyWjqrqStmPF7UwA5Xi+2H+Bge3Bkr1NDonZzEvevEjhxXgJ9ecKch/708rZ9q1TBF+m8HIpLjOe2d2fcgZr8Eq8ysSrFV4j6Vr69IrbDK5Kn2KYbulU4HUSzusNRAqqZGZHpITOKNwpDamyO5lmlwygEm9UeBPebKDCSqUSgwbWBmc7OOp3x+KOq+6tCm/D26kum4rRhAtx0UZ3SRrlTH8n3mXi3QpnZZNXF5M6kcymbSsR2Ul347LzFex4mv1jBd6j8F68jyD3W05Xr2a2h0v5U3hadlbh/TxyQiE/2vEBhQ9iSIC3Yxk5y6e13gkhMfthab3nBblCjmIykg93iJULkq0XpflMYWvhkd6ub89qu0uSh9EcatvfduAwk2fO+ETRYSWyRLu6Pd5jW042rWWqyS+mbYWWt/OoOVK8BqZNP0XimGUqaOhgb2xJxrSc8nFbt2X7j+v0Qet4QueqRcs3Q2h3rK4+dmtvqcK2+mWjNs/SUEuEU2lb6XTypFuFM5WQ659/96ku1jnpGROfN3DZpMqJlclRbbysiloWdSph9R+PWfU8vOo5IWwttvuXkMCurrmerlw49Zu4n8WbZX4mFQhuZGecoBDY+qbJ2bBk2y2uOV8Pxyx/Ox3v0nvism/V0jHXiyAP+F3JpMPDwEq1aqc3GcvMrcQ3/fgWvm3iOzIaf5fhTNqI2wPJPu2Zyk3Leyw5P9h8Tk8F0WPMKd1r2bEEHYkmk33ZVLEMLSF4cDCli7AfnXkE9FS0cNRo5wDVXIXvu0NFyllnVOGHHEKMUIhxPuTHj/ETEz9V+Bl+znG4QEXUhZG+WN3jUdb0T/164P8f86Uv5kzOLDsTTnXYSVR+JdPcrxUexFAdhkj4nRB+r/BlfGWuiT/K158UvuSu/UW+/qrwAL5Yh/tJ+IcQ/qlwH+5nle2zbZ1uSViZjGbZPlziVJh2lrAZycPEIwauuiR0TTzGmWhmVmZAjhkb6KGPN78KLMYo6jjQjvHLh3MIyHVU7oRyd3SfvD9w/R53/SP85n2L735X+qNckevvMY4p5Xw2hS7wNhAehhlqHMac0LrGMcwDRnDFMJaEwuexvPEirhpFuAz3Ys0wmoYoZODj/F3MsxxYQDULUc37Yy0pS7GEri4l/V6u5kyd5kQmpm67B1cfCZ1H0wVcGw0Hto5imw9nsIsk87z7mDPF1Ch2G2htHMU+g0xX8uWAQXp7W3jdGA6BIHT4cPjsYw+FwiM4MuQGK17NZ5DAckKygr6tRAdW4Shvjp8gtRa+R7DJxPUmbnqYdOCT6KOceHmL/DPABeQ8lozgtlE8yUA0PIqYQN0rBhM+XER6FKd84mBrmFA9FTy2xwGpdRWsxRwEeb9s8HbgU/z9ND7jmbnbA6M7F/UzzmCeQCJoPEfQKB+aar+1MTSG54ntFzJYYvBSw+URJOnaKwwQyzbZs9eOM4XWEQ7R0TiC05OwrOEWAeu5TRG+b2CONHEo2Ij9fLuV+XKMl0eNa1yY/ChbiP9iNYHCZ/ldzvg+Rz28KnlRhBiFZGOtGAqP4Q2SMW+ZTA2/u7qFSGz1UPhCnV/Ky0uJZaQIR2W4fBjvmJSTlKEceVmbHm+Tx1sbCl/EXXfCLD+L8rJzE5HlZDa5nlfAp3YYdT4pdE98l+fqsnDg3AjuPoOAIC/Jxrz5UCl1G1x1lQSijPr80kY8fdu8PFkY4nYM+zjd1oRZInedKaGpYVxTIKfpwQnPlpNPOMxQYOsIRs5NQyFIM191lX0NX+dzB0x8gyvfc39/gB9x/Rf4JX7jvf124u0PE29/9t7+hr/z719ud/Dh3yyS/1RWc4sfpaFF/wNQSwMEFAAACAgAAABBALKK31RmAQAAgAIAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LaW5kLmNsYXNzjVG5TsNAEH3rmDgX5OIMASqQ3eCSIogGQUMEhREFnWMvZkmyjnwpH0VBiSj4AD4KMWsJEhIKXHiOd8xo5+Pz7R3ACfar0FAwoNewgiLD6pObuXaaiJHt8IRBCx8YmqbV/9XvGSgxdH2e2d4k4NKeRGEmYhFKO0qlfSWkb6DC0MhVI1cG9s3giXtkWOJTESdCBgyVi6nHJwmpYgNrDO0Z+wdhKDsikG6SRpzhcHGR0/5M4yQR2fbOeqSJuBdKT4xI0zIXdrfuGI7Mf/goYsl75N4wTsczzTzJWm7RmwmfQT8PfZpe7wvJr9PxgEe37kDtY0Rh4ibcVxnPwiGPGQqmdU/v4YRp5PHLfO2yesRj5U5XMVCG+oo6QxVFOlmNKh10L9Qp09AgpInWH0ibkHVsUM6wSZFhi/IORU3h7CVHtpU7ReSMnXyG4nWpUl39FUvMzvdsqjrYnXNWqFZ4XuAf0L+bK/a+AFBLAwQUAAAICAAAAEEAaktIodIAAAAkAQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzfU+xbsJADH0mkJBAK76ABYZ24UakMqGqqEgRDEjsR2JFF50u0V2I1F9j6Af0o6pe6MCC8OBn2X7Pzz+/l28ASzxH6BFmObciqws2orZVq5yqjLBnI1LOC7bzj1w1EfqESSlbKbQ0hdifSs4awkDWtf4ivL2kt+GhscoUq/SeblmdrZFarD1Pcb56PRKSg29mvFGaCaP/q4tOjjDcsWs+K+cNjAjTx04J460xbN+1dI4dod9ZDwmEAF2Qf2KA0FcBIp97GCK+YoKxxwTdboKnMP4DUEsDBBQAAAgIAAAAQQBx93dukggAAA8VAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyLmNsYXNzrViJXxxnGX5mWRhYJmWhIQmJxiQl6bJHNomQtBDTEAgJBMhBShqqrcPuABuW2c0epKi1Vet9Wy+i1qNqPKImGkghWu9Waz3qfR/19k/w96v1eWcGlmOBNfYHzPfNN+/xvOf3fTzxn+lHAezBvzxwoUiFW0MxShR4z+ijejium4Pho/1njEhGQcnemBnL7FNQ5KvrVVGqoNIiymZi8fBhPT3UpSc9UFFUhnJoKlZpuAEVCjZGjdFwJDlomOFkKjEaS8cSZjiVNcOdRnTQSCkojZkZw4waUQUVnTmRFNckoio1VOFGBeqZRDZl6nEFWzvziXQ+hzvs0eKt1rAGa8mbpgkkUlDVmbOsJ5OKmYMWYY2G9ULozhj6iCw8T8PzsVGBJ5Y+YejRo2Z8TIHS5+GnTeKjzQq6fAXhWKxw8UpfXa8HN6FWxVYN23CzgpsKEC12RRJJo52e2+ZbLLVu8ZJoqdPgR0BBWSzdmk3p/XHDiqllW0jDdoQVFFuCFaz2LSFkp4ZdeCEZBw3mxpE82vPhWc6o5mQyHjOiDEcDdqvYI0jWruAIh8eDW9GooknDXrxoXl7ayZtm9hpns3qck5vnQrU/Ny1eEW804DYN+9HMrKAzxoS1MAuEtUic1Crpd5A2LB2c2VQvxyEcVtGuoQNHFKya95X4R/V41iD+db65nC2JeNxO7aYqFnKXhm4ctdI4zbDsWkHvQNa0eMPHUkY0FtEzBmEcxwkVPRpO4nbGP58qlmzKGEmMGu0DCjb7lhdY1yciT2m4A6el1jNGSs8kWPZr5hnS7qwTwJ14sYqXaLhLkrRqMQnTfkhPdxv3ZIT2pRp09NNkkwsLE9aJporovJZmu6IKCgY0DGKI+a4zdgzxbflrOteu8vuvzZlYUTyjYRgszopIYiSZzdBLzf1pwyS4liVzbwlxeWwph4mEiqQAP7tEeeTg1h6Mxqi4MV99FpLKdb1V3BjSoiwjsc5r/YHYPPtHNZzDPWydKSMZ1yNGc5zO2JI3TeZw2h3wZRpejlcwHudSzBQFtUs2ltnCqesVpa/UcB/uZz+ixxXcUliR5/PuIbxaw2vwAEuOoizsVb68Kl+n4fV4A+mGjbEe6YKV89zDJdZkEd4kznuzgt2LpKyQalbsmqQrv1XD2/B2asomo7q4ZZ8vfw8oSKLE1I13Cqx3KYivmPGFCS2ISnr7uzW8B+9lEY/opj64cNcXr4lz369hXOKpcX85mmo1BvRsPKPiA/M6I4mF9kOyFz20YA9cLsbn8RENH8XH6FE9GrViXLOER+2N4OMaPiHdSI2lD44kM2wUZT2xQVPPZFOMRtv8wO5dNmWJOQ/BPv6wh7Ukoob4I2Ya3dmRfiN10t6eS9JDekpcVZ+3o68QQPqsJ6NHhonNkXdrwWIWNgRWmC7+mp/rks4KOhau5fNEIUrEFyfyBySv7wpMe/pxIJGyDixLhptEof9BsyXUPr8qaPc9N4kgQktl84gbUuyVcX2kP6rXzqzU8th190pVa9t83V2fSehotY2r3bXYvOdCut3QancquOu6t6gC81ZzVDJ9a3f8P1tiH7e2Hi5GjLaYFFO57fHtIo5v3Tx6dRlSvDyteQ8kEpl0JqUnu4zMUCKarijBtz14DI+r+I6G7+IJbo05HDFzNDFshDstpOTQB/QITzzsN+Ujc9+enAveYbIVHNbNaNxI13YmEsPZvCFagvHkWNK4vo+2yuV56xZ/bWEgerjJN3nxpILqfL27j976gWyAP9TwKL7qxVMKfMvfunJR8uKhimL8VNh/JhvE57zyez9F/krWfq3hy/iKV37Pcu33svYHDdO4VqHiT/L2tIZHMMXEaTdNI9US19NpOYC7pbJU/I330IJioOIfvAQvT8omYhNjJxW7eJIv5qWX117OquQKa43rnZEXU2vk9ZpH2E9y7sIFvgnXZq58irPbefIo5rjVfxWK/xrU01dRNgGPPzABrz84gdX+0ATW+avdE9hwmYQKPs3nRl7ggWqeD26k8DVYTZU1WMf1GtQSgILP4LOOCj9KLKhV11B+2n8F3oDC54areMGlWXklHEWqS66VDt9evsnqWlKvexyqQuzCLq+T2HLJsifHvAUX+VThKu9QEeESL6+OpE0chaRU2Cfhu7hA7zY+GXiH+pzjkkb/JIJdjsbVgUns6A49hurQFdQHH8Et4/CEJrHvAjzX0ECvHWh017jpsPoadw7aGktSgM8gAxFi2LZjDy0UBBVwPQMfsapoaOMf1X8eXyCjgGiX/7NYcSGIzhkQk2jpCk6hTUFgGp3AFI65cCqY86Oc2IB66mtAJXbzpLzHCfwlUvBw6Ih/WP59w7FfIjEO92Un8t2BKbDtiilTYAMbR0Bmdyv4GiKNxcGa4lBNsX8ahuiOFXG1YQojRbjw7FOhaaRkNevCDFz6Z+zyrC/WWxr3oxTN8OIA76+tTL+DvJa1Of4oKn0GrKpDKu78N11lA79M4F/Elxzg9zrBaXUAd9mAu0MO3A2hWbTuYI1bmcK9RTh14dmnxdDzqJiBFpwHzXZbO6F1YAeOoIXOdSDNQbSpyoF0hZAm8IADqYmQJL83UK6HcF5FB3B4rRWkNwKTeEuucG6wonoMHl521+OEI3CSz6uzwakjGqFa5Q/4g9N4xwIRHktbLzT0zbjI65IW5OTvPrKLORtDAijIfH1wCu+TWJ2fwIOBYMiK2EJIp1jNd7BlnPZ6pLk5skL8Jl+rg5QiVn3QRTnHp/Bh5l1OhF1Gx8nKXumw7uIoQFexch4et8rXHVhYtK2zRbufFUB+tm+Hv56Ewl8ZYMH5WXDnobopo+jiAhm7LRnFcFXsZ9clPPn8dXyDo5sEJr7plMS3aMr38H38yJr9GD/Bz63ZL/BL/Maa/Ra/4589+yP//mzlhosyyvGXkjL8FX/HP1HzX1BLAwQUAAAICAAAAEEAa446ihkCAADoAwAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL01vZGUuY2xhc3OFUmFv0lAUPY+2lNbiEOdwyIab07XM0W2J8QNkGSEYTVAIRQzxU2GVdOnKApTfpSxxi0azz/4o430VHRHDXpN3e0/POffevvfj55fvAJ7jQEaEIXPsjM3uWc/xzbNBf+wO3b5vDgLffN0/dhQwiBokRBmkUr1ebTOsVxcpClwS06BwSbRRqdcaTQ7d0qCFLu9KzfJLjtzWsIQEg7zVKlXfViyG7PvF1iqSuCsjoWEZ98iq6/V9h2FZN6on9tg2PdvvmbXOidMdETeF+zJWNaTxgIpdEyp+cEpVx7YXOLUPDM/0GXXZs4fDwgxgjQau3yvMVuAGof+ahnVkacyi67ujQ4YVfV75ymjFIKk08FoMSgwaf32s4Qm2+exhG0OGDd24YXqq84cslglgWKq6vvMmOO04g6bd8Qg5+E8Dxk22iuX2fHsUDMhA0I0WnV+x601H2vtn8OJit0PyU61+MOg6L1zekcLhPPc42qfBU3TzxKNVfqMAiso0ajwm0vxGEEMiXMc28Q3KNinypU4Q/4w7V0h+pIwhR3s0/CYSP42dv/xIiKpJlrvEyhXYPD/CT452zs9CoAeQczuZC2Q+zZGf0h7BbkLlhzYtYhLOVyr6DawtTCBYbXEC2WpLE/oD8xVjyGN3Km5MxfmvpE0+FC6wcQ4hTDbFMJHD5JEUJuolts4Rv24sGeqjiJNrGio1xSf63aaJvTDu/wJQSwMEFAAACAgAAABBAER2CteIAAAAnwAAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QcmludGVyLmNsYXNzO/Vv1z4GBgZzBk52BiZGBvmU1DL95IL01Dz9gqL8sszizPw8/aLSPP2Aosy8ktQidgYWRgaBrMSyRP2cxLx0ff+krNTkEkYG1gKQPCODqIYPQjK4BCiYbq0ZxsjAFZxfWpSc6paZk8rIwAM1TA+klI2RgZGBmQEEGIFmszKwgVgM7ECSiYEDAFBLAwQUAAAICAAAAEEASGmvWKoCAAAvBQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydCRPdXRjb21lLmNsYXNzjVPtThpBFD0jH7vgWBCFFrVq1VrAVmqtbRVqQcRKQjBx1YT0F+KWrMFdsyy8Qd+nxaSaNm383YdqemdYoylNw24yl3M599w7Z2d+/f72E8BrFBQMMSye6J10/byhm+lz2+oYLcMy03bbTO/r55btLOy1nbp1pgfA4OXwwc8QOKwUdvOV98VthkR5sPqMEFA5AkJA2d4v7RwUt0VumIPLnCspcvc4Qr3cfjHv8kY5Ir3aYrno5sY5oiLn38mXyr3UfY4HiBNt4ShfPixqDMkPg44YxCSmFMQ5HmKawVdvWqZOXRLJ8mmtU0s3a2YjvXd8qtcd4s7ikYI5jnks0MS3hKLZPqP+nVqzre99ZFhL3KkuNGutVuZOQnNsw2xk7nYQAlJ/keMJErS9rGEaziZDLNFfWUoeqfAFaeuLKgIquIqQioiKqMitcLzAqrBDztNiWEoMbgi1vinzFqwT8iJUNky90j471u2D2nGTMtl/zJQcvEFAMxpmzWnbJOVJJI/okGTrTXe/G3+5kh1Ud5OUg5rVtuv6jiGmHO4RloUetajoLWfXajkKcgzT/xdl4CXT1G356YQVitslt0IGz9JVUnJxcTEAigE3cjeG3BhxY1TE8IQ4pFTpI/5LrJLOGqE5iuIJdhH7iolrTH4mxPCKVr/8L0z8ebq6N/whmQ1GWOoKM9dg/fwhcYRoFfwZeOileVNLU5d4/KWP/IbWIayHg+LQuE224JVDpcL+H2BVTxcerertQtGqvi6ZXPV3MaJVlS7CWlXtYkzrH0LFBtZdvU+u3uF3UoskPZdIXcAjwZJXAkWCpz4JghI880swIsGyIkFYgrQqwdgVnl8gdrulaSi0jmKEnJ/AGLkwTk5HkUcMFRrJ6242g6yMb7Ep4ztikKOkwuj3Vi7+B1BLAwQUAAAICAAAAEEA9YC6r84PAAAtIwAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydC5jbGFzc7VZCVhc13X+DzPMG4YnwKMVWbJHEpJhAGFbki0BlkAsFgihBQSWvOUx84Axw8x43hskeY0TJ3FsJ3YS27HkpXUcm6axW0uRkJCTOG7SLc3SNt3Tpnu6t+nepk7Uc+57zAwI0KTf10+f3rv3vnvP+p/lDl//8cUvA7iZXg6gCB4NXh3F8BEq7jEmjIa4kRhp2D90jxmxCb7mWCJm7yR4qmsGNPgJV6lNGTsWb+hPm+Y+IxWABk8JSqFrWKKjDOWEa6LmREMkNWImGlLp5ETMiiUTDelMouGQmUqmmbA/mbEjyXHTIpT35EgyuSYNVxFW5tZ6YokxM7rHsEYVswqH2TIdy4WTdsyI2bHEiIaVs4ST/X2mHcAKZ/9qHVdjDcFrGbHobKa8rUm2XKPjWtniZ8FSRtqMyuI6Heuxgc+NxRJ8LtiTM1KfnWbG6uhGHZtwHR+NWe3pE4cyCQIdlQ81OsKoZTFTvNc204R1PQvZ5oCzpakU9disoUHH9biBsCwnaVsyHme/8AFhxXsNO8kkV1TX5KnT5a4znS3YqmGbjpvY2whevoXlGjWsXvO4rTx8VE7s0NGIJlY4oZaXzdDOwwW76JZZcHEsUYJdaNHQqmM32gibFsdA1X4HAYSSw71te1p7b+1oJ1QvaJ3Zp1i5DnRquFXHHnQRlszCEGuTyrDw26svl/3ylXkUDHKA7NXRg30MxXFjzGxLJiKGPRizR3lk2UbCZuRuqr4cDTWXL4mo+3UckBgrjsRNIy3IOKSjTyBTErMGk2lG10gpDoODbFDHbTgySyVGqIJlwjZiCWa8fB69xHuHsVked+i4Uyj40uZ4csKUpbt1vE+WPEY0WoohRDREdZgi0saFLD6YFohVtbqA8/CakBrRMYoYU2dSrfE4obK6Zz6IskSCiDEdcYGD1n6oq7O/o70ECSQ1pHTcK8sLZoq2UVaO0aG5mSLANrN02MiwFdOmERkl3DKPAwoFUM2AH8c4ETSGounYsF0XOpbMxKMhP06wqRvdmTC9X8cDeJAdNW6cmBFq+XyePyqqPazj/SpfRJMJMwjCXln9oI5HZVVL8YmEGQ1y5v2w4Osjc0A6o0QhuBLhPqrjcTzBzrEMlvu6wkgd1fAx3pxzGiMrkkmnzYTd0HHcjGTEfR3HI2ZKBgE8hac1fELHJ/EpwtIcvewWttiIabcZGYtts3JWxugfTSePGUNxk5PGs4QtyfRIg5Fi75kNY8bwmMG8x8fZQ2Y6nUxbDf3JVCzScTxm2VaeAJ/G8xpO6jiFFwircg52z/ankxnmwOZlFx0wLI6QVdXzylBzVIi9pONl/JRC8EQswudqFtg9v81f0fEZvMooNKT2FGz1ATn7mo7X5ax32IjFJTH8jMTq5+bkksUSk0cQtQtv6HhT4sfX2drV09EehBd7hcFbOk4rBomkrWLmCzrOKvhypu9kpmbUjylCfcwORRSarZBhh+xRMzTOYZGwN4e4fPE8ZoW6k0MhY4RTzmaR9IKOaUm1Ort6f7rdHDYycTvIrcNeP75I2BCzrVDaTMVjEcMKSd4J2clQkgmnQ0Pp5JiZtjaLPF/W8Q6+wr5KmxKc9gLBNCBK/oKOr6rc4dYHP36RAD9+mVAntg8NJ9M5nvYoKzIv4wCH4K9Kl/N1glFwiSnEq/M4Tfn5Gzq+iW+x5I6NuXPY9pPkKifPqJzegV/X8RsCEQ8bXubf0fFbkstLZwrCXvOErP+Ojt+VQq/FrI7xlH1CeqXfF63/gIt/9Zwuq2YgCB/+UMcf4XsSCREJNkLrlazTlN9qDGcSKtU37I5JWcyMc/ciXP9Ex5/iz1gS9k+HytTrq69wTNLxX3BMHbbMdGMAzfi+jr8S3Aa42qZtS0qvLP+Njr/F3zGcrcyQpawoAOqaJ1SD3Jf+g+TYfyR0FxSiBVbzH+CfNfyLjn8VGF97hW6OVVKtX5Bh++86/gP/KYkjlYpzul5XvYAxO92hah3+W8cP8T98is0ktWewoKbmCoTnSS0ScD/S8WMn4A51tHKxZihzwBNRkbQuyUyCIVJbcADVdDNN8upU7DQAHT0dLk1NJ79ANcBJycG65acAp1Kn7Ea4vttmaKNV5+YoNYyacVOtNoX8pBOqNlruzmhdSMZOqKmxs5fHASqjco0qdLqKgoSynNo9ScGONmHEM+b+YS5s1d35VpHPDOZmWqbTclrBMcJgHjfYADvmAdPti2fvXPWgVTpV0mpmbM108rNb7Lyta3RaK1bys5XapUkJooSuZUhTSEDfPS/oA7RednCz0VMQ6Lu7C21iaaNOm4hbVp+ymaqy+QDOa/34CkM1OoWJrz4+DlPTGCdcPWu3syrk+dUUoHrarFGDTtdLqsu7yDnWZGZlafPeTCxt9iYTvZl4PMgGulGnLbSVi51tWuyYPYUjc77wOMBXPi4kNl8u6Ca6WaPtOu2gxlmX0VlSCyZicRXkO+bNbzmKC2suvJolxG5Rd7DuAIfMLp1aqJWTnHsT7U8KPPOc0pHIjDfVcDEu6YuNJAw7k+bEsHd2im/+v/fGO/n+t+3K1C5bkXMbZt+s5zknu/YtiM25UDp6xftyzQAjoC0ZNeVaH0uYvZnxITPdb6iWcEmfbUTGWAF3bhTKeF7BCxMmMGSOxBKHOF1G51Re+alBdmyqLsBKslEzE5x2pEfdMZfOgqLMurcxFY0Ozmrbsw0uS5ptsq2cTxYVqmCuC1xsFu94msOs9lFCePHUlZVa8eFr7rC6eZSohnwfd4DOtdr5ZYgLWMxqTZzITn0jsQnzcErt6ctw4yMXBo3bkHEjzVW5LG6MD0WNKnXHrLqecF/hHWPB6afAjeyhvmSG/d8ZE3eVOp83iyV41stZb58pYGcFKnYnkzanFiO1z7RHk1Gr3EfRAJk0rNGIVATuwqpyJowlJrg1dm3r/LrRaUTspFjg+XzruxsdonuMRDRuWlU9yeRYJrV4CzXrYP+J1HwN9RXKpkuizYjH+xhdTX66h1BE3CvEOVk2hshPCVngN7szEHLuQmqdc7LfvdjzjItDSUjAYfFHNsxEgI7RcY1O6HQf3c/t6WU8exQIWHhjeMYspeP5s2/8/xup8I8Oy8XPLmbYCnpwzj124V/LBsqL8dkKvOqnRzjvcitCFehimz4qLcuHdLqT7qqgu/z0GFuMje/8vMK3TnqcsJrY/hTi+jjTq1FoWF1KmciR8mL6WIA+Tk9p9LROn5A7Tl6/JjWPg5ebACNuVdCnfqJOlHOK3pVImOm2uGFZ0rto7jeNPr3Ir1BOVmO2Tl7T6BRhY0F+1+hFprv4VqbrbMYNfGcsgtxtg/J7M4+C8ouyeodRq95lKAfRbh4XURvPl+fN23l+NdZk5x1M7do58z5FbzX/L6ZOXruVR9+Gh69JwL3h86Dw29COnEfJOQR4WMHD4Dks5eEKHq46h8rccG249hxC4bXnUBWu9J5Ddd006giNxZXF07iRcBLrZLSd8BU0N/rCZxGo9J3Bzmm0ezA4eem7p5VYe/gZRoCfVfCyuOVYywJeg40I4Xp+bmMjNLLYLahGCjXUxTvXoOgS9sCnoVRDs8adpoYfaNgCviZd56rbDUiXzeqLkutB/A+s1VmELoI/vsUzUtx96ks9T/dSj2uU7WwsccYyUXItH1o6jV4uSp5zOHg6e1J+cgE7rhg3smu2YCm2utz3Mc0H8KDL/RaX2momVHWKiZ7F2tpp9BfhFDTvJLyeN7K2cKTZrvQsRtGqFhacemk/PIrUV5mQeMt0/dDLdBjZjd5Kr2v1Ghm5Vi8WTuKF24v4i14vw7uKxPrfYW9xAZHv9dMYljUsVV6amVf63jnNzFrQiX5m2I8B9XakXM8wFb382Mk7ZM9uHEQb79gNg99RtCsNlqH4R6jQcJi9U/dDFPVpdKCcDvEXL+v5lGutPn5+E99ybf99/iZ2PRyuzRnqJErO4J5JaHVnMT6FdP4Xf3BiEsXB4718oHYK951EOe966CIeASaxpJ4nH7iIDwFTeCxn6DLGPRhFa9DFLuxW4o7Bd4mDyjMDrASKnOEl3py3mh3uWtaqvq6AN/uVn7ljJXM+ZE82u7r3sx1O41UXKTXCh99LwrV1Sn4WeTAHuICC0X7InxIIr9Nh99g4HxKTba17F0+eRKBuCh9nWNX11r+LZ04hUH8Bz7FVwrU8eHEKPz0JfWb82VwYOnDuRwW7OoxBBvRtyirlKC5rYce9hzJ+lvqFdVbidlfikAQJe2SSoaOE/1lH+HDtGXyeHTY3am7ndHcHVuJOTlJ38ZeBLMU7XIrhfB9XKpo/JzR/XkjewyQnUcKrs1RYwTEDDGEJIljFKNyAYbbpqFLDi6INxSz7OxwaDqcu5iMGXSOwOXMS3tNhTmQHlSbBc06immueOLt0nMGT4GSbVHQ9oBIm+5msAg+53uiUnFerUt55D/j9mhvtOxW/UyiTfMD4XatYC9c6h6lS9mLO+/nKWaiEzekqgx2YQAeOKSEC8K5sofewlMTMg1kV7+YQFRXr3cgIhmuDbzMCZPqlSawK176NxJEzeDf4teAv1Z7Hr0zh1y5jeT8TeYBh8CD762HU4ZEZe65cxoqfzea5HW6eW6EUn8a3i1jrz7++QI57dCbHLVM57rYsmQ0umVIXUr9ZhDfmZOvHeHoEN7sHtrnZPegk6t+mBfPqkzM8K1pk2pclsdYlIRnz4FxuT/P0qIzV1hvE4/xeLgVSOJ7H74Uv4rvirj+eG6vPcgp8jkeP4wn3+KMuOrZLKaoN/vkU/vIkSmv9U/hrllgc//dAL3+srFfJ+hSKPW/wtJqn/1QEb04lB5CnWPYX2Ckv4ia8pNRbD89hlXyQl24kJcn7PSxXM/kzmivRZqbjcc0XEAH+DZjGf3lxWeZ5BVcxziG/3LlnO1QiZ57hM3hvCpf49S6/jPAZ8si75JmXF3DFazOuCIkr5GeurDe9rjdVmF9amMTnZnmTbs+SaHdJhMIq+TCJU1juBFsgPEW+heDxpiLog2e1R1G8I9tAfM+No5RDpWQplUzCt5RKfV9C0RGPq/0FWtJ3xOvaQE2KXUPI5AIt7WHuK2t5w07HViIcL119MqvtRbpGqlZx8GsXaZ3TpuSX3C9wc3SW26Fz2Mpwa+L42oXzOIQLSOK8kn4rvEt2K/cPzpQhqUHie6/3Eqs5s1g8s6jwIL/wuro2u2mxSvAwTVWEaarmXvvIBaobvEg3MDpoWxE/+HL65pxQ+WJFQNp/l9IWN5LLON3QTnZjWCD+1hyrv6Lk1lCkt3BF5QvF3WrD+8hw+4RdNMSjAegUYcIx9RxTz3H1TKrnveppUYZbpQfoIXpYzd+v5h+gD9KH1fwj6vlRtfoEPUmfpGcgLbGHOZfSsy2VGKLn6HlfCZ2kF+glVP4vUEsDBBQAAAgIAAAAQQCKpvrR1QAAAGgBAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuJEZhY3RvcnkuY2xhc3N9ULFOwzAQfddC3IaC2BnpUBY8MnREqoqoQCoDs3FOkavIjs5OJDa+i6EfwEchHMQabrj3pHt3eu++vj+PAO5woTAhXFfca9vW7HUroXfRBa+l83rf+eXG2BTkXeGEcHkwvdGN8bV+fjuwTYTCCpvEhI/VbuzMq7jEsh6d77kNksbnO67qvH8zKnh0vloTypfQieWNa7KfWTZ/O/jN9Ilj2oaYFM4IV/+kJSwevGe5b0yMHAnqL35BIEwxFOVHnKLIbAqV+wQzzH+xxCJjiUFb4ryY/wBQSwMEFAAACAgAAABBACqBuo7KDwAApCMAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SdW4uY2xhc3O1Wgl8FNd5/3/S7o60GoFYEEKIYwAB0urito0wRggwAklgJMCSz2F3JC3a3VnP7ALyndOx0zixk9iGOJedQNrQJLZBWCKN0yY9kqZNel9p4rpNz7R178bFVr73Zna1K3ZX+vn368+w8+a99x3vO/7f9wZ/953JbwC4gV70owSlCjwqvPARqk7qp/S2qB4fbjt04qQRShJ8OyLxSHInobSh8ZiCMsJCuSmVjETbOixLH+uO2Ek/FJSWowKqgkoV8zCfUBc2TrWFEsNGvC1hmacidsSMt1mpeNuRVJxQZjN7nrFZavc0R8GsXcECQk32ZHzUCO/X7ZEePeFHlSNqkYpqLCaUh42o4bKan8WK97aLfUtU1GIpwWsn9aRBWNWdTzG52NYnfiXVMhXLsYKgnDRTVlyPEtbmpXOX2w44T0mrqViF1QRPzAyzwBV5CYUlenhdUtSrWIt1rONwSrfChEXd055gc8X1E1FnY4OKRgRZrYQViScNq9BxBPfDzhY2ZzMrUdAbRsK0khVoRZuCDSo2YhOhMseMHAWjxlifweGwoKExy8Q8xVptwVYF21TcIM68rNhZmdGRvYcPHen3owk3iaDbTuhpyDpsX5KVHm7PktFpRqNOqLQPznrUxmOC8w4VN4NDVnFjjO2ZVjtbiJ/tuUtFB3azXlEjPCzMuSWPNo0F5XZLKrbwniIWPm5FWLcAZ9w+FbdiP+eSJVJgc0NBvuzz9sZ8MeBHJw4Iwx0k3FCEXjq1PR8HkcU9hJWFSPscm5XjEA4ruE3FEfQV2J6VMzKhk0m2FmdhfbEMc3e1V+AoWJXjKm7HAGFNEVPU79NDSdMaYzeFLENKe7Tw2R1zt89qm1l8WtjpByPxMDuiG3cIR9xJeDm/MjMOPAOairOfTbt3fToJOY3HKnA37lFwrwodJwjzchGYI1QPMwxVZyeDUxHaGwcVhItEu6NgOYYwrGBERQQnCatntw/DZdLQY4RAvkwNISqMHZNwMRccLoQp2TODwg4mEgruE4nJBTBwfcL4YSOpIKXiFE4XiNMZwhnH9XAswmZcXzQy4nrCHjEdk47NwrrjBLvVCJfhAcK5/hFDs4yQaYW1Ed3WoszN0k7p0ZRha8kRPc4/EVtLmOFWrWvIeYnqdtJu1kIjRmiUZwwtFDVDo7ZmDsm3OIcFL+vxsGCQ5HfN5HlLSzDzIdOKSUFip63HDC2jH5ux1dGk30xEQq1+nMFDwlMPz4ieNJQeK8OjnMf2acNI2MKv71XxPryfI25Y1Jeb5gy/GcMkEtGIEZZo/kEVj+FDDPwRu08IIDQUj5Y0ceOgSIgnVHwYv8BQJgBEZ8QhLM6pd13uPIPXk/iogo+peApPp8MmZwsrwRbrNc4kZes0KCg+oeKTeIYDPS6nc4uSm17ljCvPqTiLc7xv1Egki/UPB3mdD/48Pq3gMyo+K0K4YAE+KJmVWUbMiJ0wLAFgn1fxAl5kQexlLkiehsHGQWHHL6o4L3jNi0Y4jPek+6sACF9S8Yv4JfagHgpJhitzLDSUisvywWU7bqdihjDV3bio4pfxFTYJR9JePTRC0BqKEok63o2vqXhJqOHV2U1jAe5VX1FxCZclVAiU0vLLPmwZ4UhIdHLiMFdUvIoJAWlxTrJVeQVPUzQOBlCKV4Qbvq7iV/ANPqolMZXFzYa6ovn4popfFUr7hiOnjKMJocG3VHxbhEk5h2WKzWbb4nS/oeI3xUZ/XLcs87Rwj+ilvqPiu6KR8nYcPtw94Gcc/Z6K3xHkvojdzwhZge/jBwp+T8Xv4w9yWjXZoZWYQwwl+YB7RuMWgAd/JCz8x4S9xVuRwdk6oPq94UhSwvSfqvgz/Dkrm0qEZaXe2ZC/mZsTx8ZjopD8UMVf4kccjrLTN47Go1yjDC5CNFiO1/FXCt5Q8ddiR3EIdZKdTWuejhthYeyfqPhbaezjHf2d+4Wsv1fxD4KTcLoesUQb9E/iAnFSSPpnFf8iylmZhFEOVT/exL8p+HcV/yHKaNVM7GI+xn0pPcqp43WC6r/FreV/cm8qwhvCq08E4MNbKv4P1/j+E9NHDU4IjsrjkeSISI2kHk9ynbyxYMOci5rXTYkm/x0VU2w4lCZSyRms3DgpGDm5MDVEJSqVkoegxvQze6bvYNTFcsinkkJ8W/TYkfsNCYFdCvkJS6Y9FDJjMVPkzlDK1qNlpHLJaNV6ue6wshrXrBCXsmEj3FpG8whLp5dipmXkrldx3DdrQm5ApYW0iO3ulEMWmIMRWQHIvqPFKtXQEtbypBlhANyVbY7OEd3qY+8Z8ZCRbRSJ8LKTvt7CASi0lB1IdYTtDV1d79JRfirHQwyctEKllaSJepm0ZHNUl3MaZ1ZQ8YOFl9FqBkhaMyPr8sFc8eUKWkvrFFqvUoOAzpoCIjkTGFR79GRoJIByvML4R00qNQu08nP565QOsgUsfoshj9pU2uAi2VHbCIvtm1Ta7NzVUrGYbo1V0FbaptANKt0oeoiC15TD6fuvV96EA/DjlTJqJ3TtsSJDSY2TZcxu1Ti1ZjYrIq21pKlx08KdS1KLJJs103KDSbY4Tui0VtDNtFOhW0TN4eReVsxi3CVSh0q7ZbkaEiHDtjl0tH9PR/9evhtWptP3mGDNlaAvMhzXkymLx5tnfP7YURAZ3atZ+04+5tbc68SOuUSaoHu+aEcqP3/Mrb8uesHId/Gcw+WdE7FTfiaY3x2JG70p0af0C2J2a/GvBEVvVFlXSCmkks8ZGmUSl/fDs/LOY96mYnZMGCG29pwV8lpmKh4u2K3OuC5wk8bptfeM6L8E5Cp0JP1VTiqYWSF0FoeBwqHmNjQ724Us31AkHrG5awtE9diJsF6f6WPqN8teYxYugofqkjJe1G8i7J4Fn2bNAcFznstTWq9+I6G9YTCPJ+d0ATiWpWI4XL+BLdzHe0LGvogIkTJ2WatgTajo5d6zR/bQ4uPlbtNMMijqiR4jOWKG7fk+0v10gkIKhVUyiLux1dM6ReKnzFGjrVtKYgp9KP1poyKW/fa97JB0iRwB+/mOFjXs+m7THE0lit9zcwj7xxLGu1t0RBanbbx+tVOPRvv4KtVeBd98hSLcCtNJle6Ar4qiBT4uHJvvpbgoFaZKCQGmlSNmNJzpLqqIEb++cMBlouNYFU4wq5QoMadUOu2238dNa5RtVEVCzv1i8QGVHhSLasTuiI8d1yNJuf6wqN/vOpb4tI+K075HpQEaZFFBjor3++kD9EGFHhP9AV9S668zmCPE6fkyn7ye+/+PBHf7HcU7v5leLaMnuK+jNu7y+M58pl98ZWAfaKfNVDSsOa26RpoRZ+7pbws5pTi7bdSYq3na1ojEFwt+cT9MxLSYPqYNm83aafFZT9O1kciw+C4Rl8Vhu0Zs2SeFrT+q0nG6vYqemluADDLdxwXdJ1Q6KsPhGREOz6r0nAiHMu5eZCPBkdEVjxtWZ1S3bdFPKq5nFHq+yFfLrEsMFzXxUOizhLVzcqVCn+dbf/GtjMrOZmzkG2YJgDIspU6cBNEefivB/QiIf/jgcUD8U4Z8rsJq+VyLdfLZiKB8zsN8ptsr6Ggfv1djceb9VlTyfcFL+3mmi2fifD/28XNb8AooeBXKwBWUX4afh1U8DFzGwmDTZdQEmy+jLthyGSuDtZ7LWBOs9V7G+peYkugA/67jjhHQ+BZax9KXs6arsJL1q8ca1qsebazlVt5F0Okg6yFk/5BpFH7GrqJpoKl5Ai2E4CWsfBmbz0PxXICnlF/XX8GN2z0sdRzt47hlu/cqOgdqPcFJ8ImuoGu7jzf5r6J7gJ81l9Db3FLrq/XUeifQ70Gtl7cyzysYnMBdJTj+kjSDUHkx3+LAiq3BBr5KbcQtrGAU26ibZztQMsX29iioUPCmglYFR+EpE36BnPj+FO/KXfZmL6ft3cO+68Bu19qP8Krw7rqrCAl165pcnS/BmHHyKxj9WkZVH9sNuEmq1i5UW4USR/a0VFsKflPolV7zzVjj6xz10iHH/CVN7CxepedY8poJxDPG/yKWSN3GYZ1D5VWcGQjcfwUPvhYMPMIO6A22TCs9jveM4wPbhIn9E3iccdYrDP8RwlksFaOPE76J7u2+Wt8lPDuOT12YesOzzTu9nRfc7SvEyN2uVHtrlWr2+Oce3ua9MPWj4Di+UO09hwWCcBIXgAl8uQT52NRks6lVxvHVC1M/4WB5GRjH+DkO50lMyvFZlC87B2/pxXxsluayuYSr43iNlc+YaDPr9Gtn0TwnHX5d6CApf+s8Gl3zjeO3z2JZljFfxe8Gqz2T+EOh3p94LmbcvxtV/LuT0+UWNGAXx2wHOnnW5F8Le/ACp8J57GOj3Io3xD9JoYuvbQdoCAfpIS6/z6BPhs5NmN/wDtYqCJGCJ9+C9jYqnVH94mvwy9HyOkoPtWuoc+ba6LAIdw6f2zh+H8OH3Hg+w28innszh/iLs1jUdAk/PotK58B/c941sWO2VZmdf3cOi5yXf2SCn47jX8+5oT99cL/kfjvjyoA8QBm8K2h96S7i+fMiK4QWjJCKxLCvs2v/03Wzw2lHxjs9za5vepvTrultuYT/msD/sus8tR53uVmM5Pqb20WYLmyRrm+v9U7iZ4AI6bdLcfzC1A8uTH01fRaim8XWCfLyxfJFeF66SuUD0zN1HGkLqeICfAupciHNd1YWEF6l6kmqZRSjZa9lzuwg6V2M23ezo+9BAvfiAeh4HCfwFEJ4FmF8GYa0xwGUV+2it+EXXnwbyxV08+Bn2PQWSq5hCU2hRvwfARVEArwe5z/EcyXpOW96ToBFifiw6iJzi+vXamk/Wk5omqRVnHVUX4KLGdB3YCniQl0fk3wbT7uhsZXfxGogOEmNOU65OAPWYvIoXpTwUZi4P8PiO8zCw88HM17sbnLddKgp7cWeTJjVNQtXUZBhwhm1nHUl7mwep1ZOy+Ui/bmiOMsbJ2hLCS5MfYU1vMlFBOGb9Qtpu1wSGT6t7ApZqyyubTanXxJ3IsXeOYVRnOb/zshD1MDnJM81bGFf7KK3UMeuqKnyi7bEPdYGkDx3ZZBVnNUoFbuIqbkZcqnXuK6pCHLWXJ2gHXkcUlUiOlWX4AXeLgrdnhaZlvM4Guc52OVIluAtsrAlnYU1LdUeJ3/FNO+hy/hpC1f9H08Xz4D0TC/XyEMMTIcZiG6TGm+BL8D5OcWl3yuCTBae1/nA/CtKU84k16nXeVzC+t6RzmYuxI55FmSXpbpx2jXdbMzjpgXYxImymZFxCyt4p1TsLrrbgSkcpXt4NMKy7uWudphG+K8YjVKM7pMjm5J0xh2NuaOH6BH+68y9l+fex/Iel78fdmc/Qh9zR09nqD/Jo7MsbSlrdZQlnvOV06cYYj/Nz8/Q5+gF1P4cUEsDBBQAAAgIAAAAQQAOj79aTBIAANQoAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VjdGlvbi5jbGFzc8VZCXhUVZb+T6WqXlK5JCEIWKwFBMhSEBRZTBDZBUkCssXEjUflJSlSqYpVFRa7Vdz3tbtV0u4iuEDbaBIIMmovo63TM9PT42w9i9PO0jM9uzM90zpo5pz7XiWVyjp833zzAXn3nnvvuWf9z7nho6/OvANgGX3ogwtZBtwKHngJBXvNfWZ5xIw2lW/Zs9cKJQneFeFoOLmSkFVcsstANmG83tSeDEfKN5qJ5mqzzQcDWTnIhTIwTiEP+YSZDda+8lBbkxUtb4vH9oUT4Vi0PN4eLd/ObHlMyDbb2iIHw9EmQn5VP0/mV2lg/KB7tltJHwrsey5QmIhJzKKRhUs0Ww0DWfBWZnHhABY74palWUy2WUxVmCYs3LE2KyqEGQozhWC0hhMJlioXszDbwByFIswljBvAnuCKNTL/4pKMa4XTfIVi4eRtjMWbrKSQShXKhJTTYEUsUT8h1AUKC1HOaiSsZJKvTBCKqoayWyJpJi3hr3fpSy5SuFjs7I2EE0mrQUiXKCzBUlapJRxli8wYkpW4YDOvaybLFS5FhTCxGpqsOCEw7JkqvUOfWqFwGTgivHGrLRZPjnRqm96hT61SWI01LF1rrMEaSbpqXmf3rSNMG1YBq409uQFXGNiosAlXMr+RRWC/JlKBd0HKazrQtyfjbNRKH9aiStKgmlBXPBYvDOYxmvFKdokhtihsxVXiJtZiRDfxemUutmOHgZ0Ku1A7IAw5UVircGJ9a1vyoM7P+hzUod7ANQrXSmzMHl0LSYD90YTccr3CDdhNyA3FokkzHE1stpjtxOKqTFCoLKn3sR57FEICGirUHIslrCodh5I1lkKjLHhCEcuM+9CMsIG9Ci2IjOCnKicEs8xIJDOzBBNExKhCTJLR22Id1Ml8I+IGEgpJtA/IdltQ1i4vbt3YHo5bNbFoTbswnjeUPoNJhYyP+xUOgE3gTloJdlR5cYZE6RI2tkd1dJVvjVsN4RCbuFJM8TWFr+NmzvC41RrbZ21izJhVPPIxMW4BbpVQPETwp+9eG4tE7CDmUBIku7UQhDtEzDsJq4eO2jTMHYvEO8TO9yjci/vYzvvMSLvFZrxwgDvS5MjFA3jQwEMKD+MRTq2hNjGfRDJuma2EqQP42FTJHv6wyV14THR5nBGleFRRv4lvGXhC4Umx7+RhmEqViR6sNpOh5hwcRoeBbys8LTA0LLZUa3jy1K7esXZjNp4lUKnY5XmFFyQ7slPZkYuXcMTAywpHJSSHxyoNxtnWAc4PzjgDrxDm94vL7ELt8bgVTZavP2CF2kXP9QdCnPo8MPAaRyxXkXKzzQw1W+UtZmOLyWdaW5n7Zpmk7T1OmKAZh2Plm7akLXyHHdgvnnN6m9XYnjAjott3FU7iTRYynLTiZjLGWThpgAM2OXQ2eye6DHQrnBI0Khy8hSGp2UzUWAeSsrdH4Qze5hSKMiETeZ1UM/AbAzoPG0wF3t9VeA/f49ONZphTt7R4CMjtp/QpzMkhWv1A4Yf4Ta65du6tluwfNp3qC5GFDyT6fkTYPnomDZZkDLn1kcJvSQxlmQ0NEj6/rfA7+F3uJcINGcA0kGc6SdLz9xR+it9nPm3tbNTlQyDamDDOwB8wHA2vqWMcAfA/UvhjcXhOOLGuPW7uiVgix8+kN4pI5fwzhT+XvPVEzVYr4cPH+EQA7C8J+863lg7E2oxp/SgYyoX2Y3yq8FdSBrnQWm2FcONvFP4Wv2A4MkMhXXvXnCdkrgmv5RauvdWKa3/8vcIv8Q8c+dzwrec85co7JMinHbMl/CeFf9adom4LLYmRf1X4N4laL8cIh6yEyb8r/IdAjBGPidUaBMn+U+G/BMa829Zv3bJth5A+V/hCSJ7VW7dW1UkrcE7hS3xlN2pmmFOTuLZs4IpNRC52JifqBs4saZ8nDhV99Xw7uRV5JEizGX9CLSw9xwMZirIphyOwSXrhS4cM3aEsuzfWHo+akfLV3PqHLW5CKZeUQeP4DsojzBnDGUadobq3s1SgaLxkl5crvhlJiKYTFF1AEwm+PVZTOLot1i5QXJjuG+nZBS5eosmKLpQQN+LWvliLlcimKYSN4WQgnAhEY8mA7aKGwP5mtlgg2cxkjpNAyIzKaoh5JwPcugQYyeNhK8E7zGRgf6w90hBoii0UaaYpmk4z2EHmfjPMZps/Mp6lDLmrEB4KKJpFs+WsPJpYsLFE7sitVtH6hnCyUrxZpGguzWPLtbc1cIARVg4Dk2PiKAJ7cUchDAqIYUsVlYkTGIel2LH1CvkZyW+fA7SQsGp4RZzHwyjAyq0oLVJ0kVzhlSviDYxItFjRJbSESVEzHo/t133XiO8hft3SslQF1ZetjsfNg9LW+mgpsjjRqYLDHu25tAIfGXQZd5f9m/U+tuXl8vg7VIgcWi0uWyNuHpsnCuGjgLBYr2iDuINbjdY2CTqDNg7TODsw2maFcugKulLRZp3v5p4Eh6EkV7WiGiF5uMtn5GDKVi46lCejbYq22y9eM2o2WWy2G2knJxHtyojN4YtKvY+vvVpRHdUzzjbFpFecMyLis6j6WC5dq+g6ul4nHL8TEhx27uJ6CZ5c2q3IFMyZ3Gq2WIyZ7OjacLJZ0DNpRpM6t0OKGiSb3Jx+lg911MivHmoac1qxwMbOms01W2pr+FmVYr1LGl6O1e3hpqiZbI/zeN3A2rNiMK+y0RReWUlYMiqbwRQ5N2cgWg1xTna9+b8os/1FdcSEGO01O1rejvzAL+Egc6/VvXZ+VThq1bS37rHiO6S1IPziPLQ5P7/8f5vAG07sTEhRG7c9aYZaWA/HBO421sROiXqD9qeAaWCny5Wtb8yZN645FmlYl/oNEy/a2LdZ9zrziscQSCJSfsRs3dNgFtlYWrScUDFURo2lvA/BjiE2z6HoUla0NJOwJJNwCWvmEMQoRYsz5hdnzC8iFA8dQIPkq884uoiNtp03hawNYfGCcorpQtGfXylrYrEkPzDNtmor2RxrSOR76QEfPUgPGfSwokfoUW79+k0VjkonUV6lL+ATZqMZ4icSl+/c1vTZj9Pt6xyyL9hoRhsiVqKoKhZraW8btk0efHDHwTbr/BbtK0c+WzJ4dS33Ptv5/VhZgN35ObiugFz5Bn1LqvMTiu7mmZeektlhRXfSXQV0Fy8/LYRnFN1BTQX03Jirzi4++oIcfVHR7TSjQP7ezLSjQjum6DY9e1Vmryk6pCU5LrMTim7lNQ+9IRXku4pO6j44nKjlhozNyTK+Jfs6Fd2ieXTL7JSir/PMSz0+OkNvG3SWyxPxo7VokBVsr9gVa0PKvU/937vX2X7NyO++TFdl07tcl6R9tX+JHAywPAHGx4OJigAtDOzWUFkRsNuJ3U4LnAiEk9y4qU3RqBVfGzETCSth0PeH6d4zuhxGNPkYxE+cuWOyikEfcPMz8lbGUXszFiEXLgB5mELNlAeiMM9ceAYF8ktrHhfIb1/5Wyi/e9ffi5HP+/bKPmrh+RIs1fRLUaG/q7FGf/PS9kV4PhGT+uatPJ+WMZ85YO6S/xRImxfI/wikzcfz10NRHsd49AG30Ib8DrL0FKj0bRh1p5DTBR8PC3hY2IUJPJzMQ38XpvRTp5eeRqAL8/oXS0rLuhAsDXZhUemCLiwu9bu7sKzU7+lCZanf24XLee/aujK/pxvr/e5T2NyFmpN8NVEb/1zJSoNFdSPAo9mYgrn8Zx4bej6WoYRNE8QVWIAqNudVbNBaXrkOFyHEZt2HxY56NzK7OK+RVq6KjUH8LS7txKIebCN+vfp5HOzE1fypZEF6cJ2LqYb7GNxZxzUPkcarzy2lhB5nzc5axXNKUrttNvdryMY4IMtV2g2TWZX0gGsrD6anBsK82rkrqG9ZybNl3WiqcPvdPWjVuxbVnUZb7RnWAD24yYVabWFn/RRuYQuLgXnnlFO4rcLj95Sewe2pzX5PD+4SpYqm87+pHZgmJ+8mXr6fcAaPysZv9Ou31CuMnDMzeXz5m3jqZYzn0YTCZ3rwXNpWY6K3A3nMN3uicRge93HetLgHL3KVzj6GcEWOXP4Gz3x+Xw/eEo7TZXSa8B7OVuSKCfy5/pxuvHOs9xPmkyeUwmc0RcSQ898XjTs5ioJn8H5KK7nY8UdKsA+Z7MQmX5ydefGSjIsX+XO1xTtwoT/HL5TFQvmxi2/4SRZqj/V+8DY+FqsGg7ZT/pD19POd3tP4E3/OVCbWdONPT+Ev5JZO/Jyt/tci39+5xGvzhPaPfeJPseXJlTu0PKUycuRR/my/0qbtQL4EiMxEn2O9PxVW53s2Zf7RTh7WJ0vST9rCDzwcTD8sZh9wcdrxn4jCdsT/CxPcxzljf4lf4dc45nxfdb6vO98TTk49jDn8s5L3r+DcuYxBaSVm4HLO61UMhasZLtdgD9YihnW4GevxGDbgDc75n2Ejc9rMvLYxtyp8gWqajxp+K2+hNdjKb8ur6Hp+NO/FDs7XnXQau+h7qKVPcTV9hnouvNe4LsO1roMcEm/hetdnuCEL2K1z+1MEevEKvAaXXwNn+d92A7M4sVfROcwl/cknqjZo31fwgT8GOr/AnLy5q6iXz+cMPEikT3+J6XreufwLuHoxGb4htvEQ7mw6zX8N1PFiL6PVcBs96RuZ8CWWG/iYb1jAN5yTY84ou2+Uy6NyHtEBltPNiLiP+YcE2QTB6DlkCfDTNDuAGbQcbK9ycOGo9jyn/GcEnRiBanvlVy9jsj369VGNHQxx/53CjZU21LYKBkmEaazTEXZCRk6EeXSEeewI6/1EYwWXhd7D8NoRtpgXKcuFCu90QTXv+5jsF/BaxtvI20m+bsrv0Jf7/B6/105re+ZkviqT4Yd2htr6TBuwIS/oCGBnyJTU9mO9W0Sesm4qPNlXDyq4KAMWctDIBbSJ61QztiCMduzF42jBc4jgLFrxEaL4OWJUgDaagBtpKuI6zi7CuHOYz85cw//OYQb/5Nj6EgXs4M5zuJi9eg4l/HPcpNmfI/cL6S3oYMpZuI2dxTGLK7RHaJLY033SzkK2clWZY+OpZSkTi68qgxPI301Tj/V+2p+0gln9ek2Ch3/u43zcj1IcwHIc5Ky7ScuskMVC5+iAD7A4s1gcXf1oHQsj594Sj2j8PkMzgW6ak1Zf3CcloOzKdUtVGW+Z31fk+JgQilNnFutzVOLiSCuv7oPUmgUpvRb0hY5bB4s7qOvKp2lXVAuUV9r1lIJ9VwW7qVyiLWjj1UlOhfUMJDv5Jvv7qvN93fmeGODym9ndtzBM3crmOcSNyO286z7e9yDvvB+78AD75iH+8zBexCPM81G8ice0+WbCPaOXOzyXIak4C8Tg8SVnqoaQzxFIy0vQTSnbwmTXS2NZIDVITNNNF3NiVYng4KYzjy+xv68639edb0rwQr3zCaZx0cWT3E11aIEMuGr4dqQDgvw603HqTBsQcOJtWlp3ipZXO98a51vhLrNT2iOZot2yW0aOX7w6ubw9dKmLS/lM7SWvTmljAcsflKVKSS/M1xXa66Shv29nB8b53X3bep/W6e7uJt03LThDq1LRsizIsbNWZuv6I3kh6wtuv7PxLLe8z8GP59ldL7A9X8RdeAn34ghXlKO8egzHcUJbJAhvL3vGa3vIoBXOX3QC57CY03EVT32M94Kjdof5tQKXvNKcxDztJOZOCT5fmdaerdFFPiEscgh0RSdtSjU1XVQVDHZS1WHt4sVlui/hBeqiLULvgC8ovTVdlZmmr3Asvsot8Gucoq9jB45rJZbAEzYoV6pRllbkLM846iiXaoem87CgwCcvT0eLGU7MectYCF9/T253wUdZ41v79r7LoSMaN7Ksvn6lT9OODmQH5bw0KmUOsmrKln5Kh1NUbAgrCtaxwgMMdZpqU4Y6xJbqN4Ed1XewX+9k9L2bsfgerX45vP7xF/Zi6iDtMzTPEhplsTL8UHeUWesoHrBlsN8CF9ha2eE59MPgkL7aA9eMVcQMb+uzzjVOPMwJpql5Qbr+NsNuuuZkBs+bNc8pcF0/jDf5ottphnPRfOeifF2rgmfoBsmHPZm+q+NDd1CTc2i2c0hcFCxjZLSOZ+zfynFxJ93l7J/ONKFyuaaqzK0bmPXdfZa80rHkvMywt8N8FHuuSz20AvLQyqJ79Pq9dJ8uToruZ9pj9Dh9wxl9s2/0JHU4o287tGfpeXpJj47Qy/zPXn3FWT1Cr/fRvtNHe9OhHeFoPcINJNE79J4OOhe3ks30A28O/ZDepx/B/z9QSwMEFAAACAgAAABBAOyb0eqmBAAA/goAACcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWxlY3Rpb24uY2xhc3OtVttSG0cQPaPb6rIYGaPEcoizgAySuIgkvsUijoHYsWNhOxGRY+JcBu0gLVrtit2VKH4gL/kC/JoH+y2hypfCqUrlyQ+p/Ej+wZVKr2RAMjJgl6tUmp2e7tPdZ7pn5u//nv4J4BzsMDzwSvDJ8CPAEF3hDZ7RuVHK3FxaEUWHITCtGZpzkcGbTBUkBBmONpXqjqZnFiwh8sIJQ4I3hAhkCT0yjqCXYVAVjUyxVhJGpmaZDc3WTCNj1Y1MXugETDPCVunbEQy9uV1MwstKOLrHzzyvhRFt+emXEcM7DL6KELVOc1LL9lFyx2XEcYJ88GJR1CiRB8ncgSFlu6rYDneEG5ejGSU7m9slKe9YJMq+5H6xbb5cN5rImVuWULUiAWVT3ZZntTnTsOtVYWUjGMD7Ek7K+AAKQ08HOIO0bFqXebHMMJQ8AClVCGMIwxISMk5hhCwOTo9INdcMGkaTr0q0XZJadMNNykghTTVSEsT0SLtlq462k24XSRhnGO4W0YpZtwyuZ2ZqNV0TaghjmJSRwRSDn4ITKgNbdKUfyfgYpxk8Gon69kYXxlmck3Bexie40FHeLQUqD7Fa5zqlG+sW9KLL37SMT13y/G6x2UF8xjB1nS9XuEIgglftcYUrRdMwyMS0FPpxZbUurHWlyteVui0UzXFJmpExizkiqVYnks538Xco2iK4jCsSvpBx1c2pp6NzCJ2rahBfMpx2ykKxRNG0VEU1ha0YpqPYZXNNccrcUdxVh6JXytxWdM12hNqMM4d5CTdk3HTBB/YrZKoUR9hOEF8xTHJDEdyi3bI6qdgloswbwmXDdcMQymslgzt1i2CGO7t/eu8+XswynOnssi5a3e0a3fv+dZv6NXu8QOzMmWrzbNMMcaNeXRLWAl/SSfLvW4moGwGHaCbi5I2I3D/hrnvmkiDrvLqk8oQh1hLUvr+8nc04gP1DHVwUXE/e4cUKAb7YmHCeuCqKK5o7ObJzK0y6xnR6zJqmYzsWr80Lp2yqdm8AP4XBsSShKEMFGQ3t+tGMhlkRmVwzf7Lgy9xtinWGSLV99k/7QfDCqOXgKjdUXdiJnGlW6rX9s+owXFiviTdbbLnc3za1d3WO63peI+ajKL10c7z6aCv0StDCdJuvyLiDxSj0Q186bmFdo1PGmtO5bQtbgslw6lA0SlhlOLm/Kl0LLWVMUXgeek146OVBzxowfN2c5WlOL5Cd+UJTy49vaCzQ1216EUk0ZtJPwNJ/QLrzBKFHCNNnlD77HuFY3JceG5+I+eOBp3gX2MJ7HmySCSNjELSf/hX4mm6jOIFBTNKN13L3bdTjUka65IzREw5hkv8+Nh4PPMbgPfg2J+KBLYx68BfGLgTjwWdIxIMPMbGBAXf88BmizTEuPcaZDUi++/B5z4ZaANkN9KcfUoSBvotbuOTF7fsoxEIb6CNp2AX+3OPKZmO+ezua17Y1x+N+V+W6B7swt7YXe9sRNpu5uNmOIET/Q0T2MI4jgRl6rtwlaQ2j+BlJ/ErPi9+Qxnek1Y9Q5DkmJYx5L7HnGGDHYgMRYuBuE+17/ECjTMz8SLJllFFBlSRhkhiEZyH+P1BLAwQUAAAICAAAAEEAmcv3ncsAAAAfAQAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRBY3Rpb24uY2xhc3N9jrtuwkAQRe/w8IJ5i54KJNJkS2qEgpImKSKF2iwjZGStrd3F4tso+AA+CmUMUtIxxdx5nNHc6+18AbDASKFGmO241KbYs9WFy8vUp7nV7mj1xqWB3XRpgkwUGoThISkTnSV2r7+2BzaBUBdS8vzlhxC/nQwXFe0V2oTxP/63Eeo7PzrD6zRjQufx5LUiCa1P9uE990GhT5g8N0bofljLbpUl3rMnRA+nEUEMoQoSz01E0ivpGqIt2cRS19BB9649DERjVFc9DKP2L1BLAwQUAAAICAAAAEEANNbEpjEBAAD9AQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRSZXF1ZXN0LmNsYXNzfVFNSwMxEH1Ta7dfarWexYNIVTDHglt6EYviqmALnuM2rmm32TXJFn+bB3+AP0rMtmJhFXN582YmbzIvH59v7wC62PVQIhyOxZyFaSQUS3Uyl0YmiulMsQctrdAH9+IlE8Z6KBNaEz7nLOYqYnePExFaQtkINSbsd4JFLbMyZjc89Y8KnFC/eA1Fap288VAjtFdiPxVCbSgjxW2mBcEWRHvB6srQaqkifzTy+8VZf7SdBImOGE95+CzYlD9NOQuT2cxtep2TQZYP7B33nRih0xudBcVN/f7vlNtpmGQ6FAMZu+c2lo6d5n2E6q1z7TLJndsm7P3vMqF5pZTQ5zE3RhiC9217hUBYQ37IfcA6KijBc6zs8lXUXVRCw7Fl1MTGAjextcAWdhzWkau00K7UvgBQSwMEFAAACAgAAABBAFPSGyEZDQAApiEAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIuY2xhc3O1WQt8U+UV/5807W3TCw2lFAMWixRo0kJBRLQpFaitFNoCbWml+LoktzQ0zQ3JTQHZw03nY3MPN93EOd27buKGGxQC06Hb3Obcps7Nvd3TPdyce0/HYOe799Im6W0b+vv5A3K/fPec853n/5wvPHX6+GMAVtE2FxzIkeCUkYs8wrygOlgTiO5UIzXRmDYYioe0SE0sEanpjoV0NUbIqwtFQno94dLKlvFo29WoFtP9LbuUQaUmrER21rQnIhFlR1j193i7XMhHgQSXOLGQ4B6l2rRjlxrQCTmV3q4C1muajOko4jNjhkBC+WRHCq4ZMooxk5Dbq0YCKqHETg9BOEtGKWYTCmKqEoyvUwL9BOopZr94ZMzBXIIzrkaChKvHN7Whj8WqqaZ26LFQZKffOy6L6cmKdnV3Qo3r/kKUYZ6EC2SUYz5hmiEpoYfCNa1KlODQegkrK1syveQfu+NtSeP1F4OwQEYFFhJcSjQa3rc23hxhN1ZUppL2JiIBXSjXqfHbJuubXyTGYhmV8HIAAoaZhF2VGWdMLidbP6Sq1KEKv1ShWsISGUtRk+YXfkuQQvHGgai+z8iWHgnLCTNHSdbGYsq+llBcd2EZCorZlItlrMQlbIoSCKhRFrBl/KCamqXaJkT5bZ22LtSgReKJAaYXkbxUxmWoZfV6tVijEugjXFg5CZu3S0IdYXbqaZF+NbheifexqS74hQU5uFyEcg1hq63ADKenRynLcK+T0YAr2EfB0GAoyOHekHpUgxYOq2PEjyPOm+m8QjThSgnrZTRjA2F6+mtCvnC5omsMMaVp6dls7bOEFrRKaJOxSSRE8VgSdnufEm9T9+qCdouMdnRwEUd4g2HgrNTUkpGwdRzPs9tc6BRAdVUaRpnlLULdI2M7rub82ynycZFNidoeeO0EIGuiSQGuwfUyFOxg5aOKAL7isZKECkEZKhgfcqIJ3UDk7FEiXVQfQhJ2yegXiFw8Fi/5CNavEAOISNAEOjI0Lcqushm2M1EjE6kkcOwWaLGdNUqUi0at6Vd6+5WagDYwwCI3ii9NCT0RU0WW6jISGGR8V/YoIZbeUzkWfSfF6yzO8nt7BAbtlbEPN7ADlCC3gll2YWb4eRNh8ahNAS0SSMRiakSvadyrBhKiJBr3CtzhhYS3sO8mVCCF9sazuBbSapo3pbx4O+G8USst7na1NxFXwi7cjHdIuEXGrbhtgnxrt/qqs1cJhQk+O0+O7owc7hdNfDfeKQqgw4X9uEPGu/EeLmIuhQYlEed8mZ1Wbp19MW2P0XglvI8zdTzr1VhMi8VZr7iWiAXUNk1v0hKR4MjJwrD3y/gA7uJaN5tSMKM9ZpkB3h4h64MyPoR7WFZMFSR6RoDP9vIuUZL3yvgw7mNnBbWIml6SFl0xnLhfxgP4KNs/oPSrjPEBRe8O6X0C7XUlosczkGJkWhizJdT7uEj1T3BqTRyYETUL8SkBsp9mtLPD7UI8iM9I+KxoJA9xWU6G4uOke7PA8mrxsVd8fF7GITwihqXQDarRjg2CL4rsOCxENNtCThmGZRzFMW43g0qYgYLzOQ34U/qNsOu4jBP4ElPHdZ7XBghz06jNXeEKfnAkcvGYjC/jpMAJMfoQLrCfekZaViGewFckfFXG1/BkWldIky16e1jRjeHsUttWbNsE0/UTZ31DxjeFQflBboAhZnHhW3hawrdlfAffZfvGMFse4QphN+ia2Tjn2blhhNI46VkZz+F7omLMbcKyyol4bPvW9wkzRnlGWuTzYjjJww/FePUjQms2A6Ktg+wnqifwExk/FfHIGVCixZDwcxHWF8VcZcudOoQI9l/K+BV+zbbrmjEUjqLF+Hze7XYO+C2X7vasGocAx9/J+D3+ILIvHN7UKxyTHa83yxNuxssy/oQ/8/VlQNnXYM3ntujF7ekvhIWTdOu1FkS8gpDQ/28y/o5/EIr49GhY1dWgeTThMttJJxutOQrtjVu2NnZ08kWrmWf6s6jYJQAgB5CeIaya0r3S28UA1KCJobWIhzi1LTGwQ411mrNLobjgsSvMK55InEkmf1atQ2diTmBLhGukBcUlorM9Ob0tcig6Qjsjiumma8+9KdVNdlcyY+Sv55gSXqjrrB0bifqMAqw7dy06O/mE+smHfJMwy/udSZxxybNRrt4vkfgdYvQFn8hjQSLKKZji6uun4F5ffVaDn6ATDr7H/vZjq/TkzrLjyrwl1dl/T2eq91stSFfZD/Mnmq2NmxchPNVMqbJ3gJUgY7Q39rkOd2kh1mz1lFuBICb8943ReiItBE22GVKfqbJdpWUjK4WtSwsFrQhPCysDO4JKhfBlxUpC9zl5c7xxMXOwErCZdtLFBC8PbNn1KsZai9ccxStWEJrO/dcJm5bVPEb0RYTGyszUnsLY3zVG8nLj4pMd8tootozQPoXfBye5EXPH6TCuQE0ho4OZaiwVRPytjQG1VRUdjidB9zpN03mGU6Ktqt6nBeNFeVTuovl0oUQLZKqghdzzRs8PRQa1frWmxTCCOZReRQx9PBgVDqR+ezoVYC0m84D1SiQYVuMVLZrWn7AL33iMnfui6tRemkdOzOsd+7aBh68OdpzfjSh7pdIFB3ll8tAcNx7ijWqxsUSm2XSeW/xdlnHVGv9HlK4iiS4S3CtkmkWlblo5xWtoF6uxSgi6VKaZVOKm2nGmuGYmrHPRaqqX6HK+ZNIaQsUYi01q897ZdDaU97zxobTIbQbnicKST+t4ntT71PK4GhtUY+V9Srzc/IFWDZYr5WaJVZezluVBTY2XRzS9PN6n7SkP6bXl5MbVRQVIuqmJsHycnyrHv4OxP9cLxzfLVERuN20kVI17zx4LnG4cZgltQsImmWZQsZuKCXJzJKLGGsJKPC5utNLIb2B5JoJItJVH8ayiIVF32hxkR8pyTWIshwP5AJyYg3/iXyD8m7858B8Ui/9E4XWx+G8R41mK2fwUe7l4jSlf51UFc/IEjnxfVXXOUdAjvOYezJ/iNzfgQr56LeBVLl/2TI46/ubkZ4nvKCRf1RHIvuojcPvKjqBklLuUOYCFTLkIBVjMulSyFl5+ewr/syR5mYb4OeMEHNt8h1nQYbidrMShETF5BsES/qzEXayoYNvCQoUCC6urjuM8oI1VP4bzj7OuWDKMRUn4CPdCcg7BmXPQ8MaoPXXsrTU4bX4/hQUSBrigzhge5PmeBI2DcowDveaB9DLrKfNzwQks23YUF9U6q3we53GsAJJY5cAJ+Hl7dW2uxylUqgeOYW0SjYTaPE9eEpxhB/CSWG0mnERTrXQCnczRVZvvkUy6Ak+BRecTK4Ouu9blyfe4qjyuJLY5eOOaw7guiUAOuofOPCd8lcROwhJPfhJhh5BhCXMJDkNYnVhZwgp9nsIqT+FZWZ6CkfXuYcQPYJonV+zscQjxJ4fYTBuBZWkCOWSeQk/BMG4aOvPi0JlST+4hduPdeJlvk/ut55ut51ut59uscNRySgAbODk2clpuQjk2o5lj285/7kAHU2/FA+hinm3M1Y1XcRWVoYfKsd0IXxdcp7FCQpOEKgktp7HYWJfx+nUs+x/mmuvLX4NjnUSccy7+5I0znM6SBIfx+kEO/4gIcLAdY1LByXsJDFq59yQ/RWIHOdFu7x7Cglone6HkAKZ7nMN41+N4770oEn6pEt9vyjlorKuHceclFuHMWU6mNraHcfcQ5prbJSbhYRw4jo8Aw/iY86CR+7mcsPstny1FIX9ez3s7eVfhFA7gfAS5xFRO1z5OyBB7dBd7sR87EDb8VILc9RL2n8JM/nwdhacwn2aPWJlrWSlxHBpwBZ8jrHyWrczj5z4r4Vtz6n1JfJIzwelxWplwrVhZmZBbVuXJTWLIgWB9dRIHjfIruw/zqi0BSTzMaTVDeiaFjgk/J35VTeILIgmbxJuHjeS7v/rQSNX62EhgN5sb41WczdTZzATX8CDasIeTYR/v3MCr/Ya5pXCeRjHHlE1qOYUlErrnvIa5lpn5KKACcllm1vNTuHgRG3eEuJaThON4VFT14w7++DpxIT+VxDOGfpmgdKMls5BlyjTNkrmKXSfwdPYJPM+W/6DVJyDhBQspqkeFTDfIbmHDbsUs3G4Jm+52ia5kAeTqs0jnq15iaFeVxI8drOPPhLxfCLV+cwwvmZjwSIZ+t7Eobk+WqDJ+Guk051HszjRFkPIQYpFWWyaUMK6mIQ/H7WAG52a3Q8xBFudG5hP6zhfJzEn/R850IcMIK6YZu1w4dxq6OlLc0MJxa2UIaDNiyCVXWsAq8XhmCZ5jae9wZiqwhul4rrO8L7qhkDeLj7ruJF5J4lV2Gh3DX7lBjFpttoLVDOr1o/UOJ801YnA+44wQ78AAXqF5vG5DPl2AHFpEi/mfWPmoipYaqxpaThdbe5fQZeRnWWuN7w10BTVaNFfSBmPVQq20mbYYJuWwfAe15xUwvjmoI6+AOqmLroLn/1BLAwQUAAAICAAAAEEADxDLzFgBAAATAgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzdZE7TwJBEMf/cyAncIKcD/D9aoDCiybGQmNDYqUWYizsjmO5rMHdy7LH97IwGgs/gB/KOIfGRInNPP6Z+c3szvvH6xuAY+yW4CDnIu9hBgXCZl+MgyiJhQoSo8dyJLUKRja0IugmIiIUTqWS9oyQa7Zuy5hF0UXJQxkeYe4+HIdBauUwuAwTgqMHhFqzdfFLPymigqqLeQ81+IS9/0d2tFIistrw3EirgYwJ1T+0WSwSXJMqJVWcoZc91NEgzEwYBP+rYRiqOOhaw1UnjBsJMxbMLXZlrEKbGq48+o0+nW6cVs4YVg5Tq68FzzOWQHeEfEf3RbarVOIqfegJcxP2hqyUujo1kTiXWVL5ed9+xsUBb+/wWfIgrKDBEWVfxHaVYwdrHNW/9XVsTDxld2O7ydkh1xB7v/0Mar/AfcJc2194wtLjpHaLbQU5tgWeUeKjlVndnrB3PgFQSwMEFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0VuZHBvaW50LmNsYXNzRU+7TsNAEJyNHZuYvKCnoQopOFFRgGgQVFEogujP9sm6yNxZ57P/iwqJgg/go1DWxhHNzO7M7qz25/frG8AtzhKMEMQIpxgjIiz3spWilKYQL+leZZ4Q3Wuj/QMhWF29xTghXOaqFVlVKCMqZ1tda2tE7aVX4snkldWG14LGlYTzzX/gzjttijvCpLSFNs+6VIS5d03ta2+d+hPCR5szLTbaqG3znir3KtPOSHa2cdkwNTseuu7ycYOY/wACcDoSrginA08Hpu5Dxhl3F30PjNefoI/enjNGvRgyLphHWB4AUEsDBBQAAAgIAAAAQQDdvRIpVgEAABMCAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleCRTY29wZS5jbGFzc4VRSUvDQBT+Jl3SJXZzrVsVKrQ9GDx5sPRSEAuhHire02QsU+pMSSbVv+VBFA/+AH+U+DoIYj14eev3vrd9fL69AzjHcQEWUjbSDjLIMlSm/sJ3Z76cuNfjKQ80Q7YrpNA9hlSrfVtEDnkbBQdFOAwlA0+0mLmeiAlsqTuGWqvt/U5c5FFC2UbFQRU1hpOQL9xgPuHSnUdqIWKhpBtrX3N3IEP+2BwFas4Z0upBxjTVKh1DxqCpl/cz8UhHQk4omR+JifR1EhGguVLb/VvQoxJLhNSur0IqKXtC8mFyP+bRjT+eUaQwUkkU8EthHDPi6ZKGITfksb5SsbZxyND4Zy8GZyAlj/ozP445bZYxi+KMzmPRQ1JgWMcGWWx5KJKbZFvYImv7O86WnyK5Q16Lcoy003kB67zCfsbak0HVSRYMZxVpYklh1zDtYd/oAzQMgn5I9hHqX1BLAwQUAAAICAAAAEEAPBIssvkGAADyDwAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXguY2xhc3O1V2l7G9UZPVfbWPIEKyIhURKyuApIso0gtCSxnNVNwEZ2KDYKOCTtWJrYE8szYmZkYroAXaEtdAeSFlro4gIhTVo7qR3K00986NNv/Br6lKbnjhSv8vLQ8kGju7zred977sw//jPzAYC9+CACH/wKAiqCCAlEz2ljWqakmUOZE4Pn9IIrEOowTMM9KOBPpvIKGgTWe0IV1yhl+m1d79HKESjwh9EIVcE6FbehSWBHUR/LFMpDupkp29aY4RiWmXFczdUzXWZRP0/LTsEq645AU27OIq1lw1iPmILbVWzAxhUt9cmnQIOju65hDtFWIreCdE2KDjZhs4K4ii3YKtC8uopAwNW1UYFYbg6iPtfmXrYRd2K7gh0qdmKXwLoFyRC3IZ0w3pXMLcY2m1q6pOBzArtXgS7RJ4ELoxm7VdwlMwh6uxK33RGkkFbQoqIVbQsqWg2XuOtPVbQSU9pYL6YBmU5Gxb24j6JjWqkiS7Q5mZpXpE6rVKIww2Ly9+PzCr6g4gHsFdhQT0iW2rU9+LYusFNdlYHxLxtjS+5X0Y6sh7ZD1PYkl8I938DZiul5yDxi60WjQAwY0AEcVHBIxWEcEdi0jDc2jWaO92huYVhgV3Jlm6mBBnQKiMMS3GMqjuNBgQgxt13npOEOL4LyVqADEpwuFd14mO4MV7c117IF7lgAQldtnZH3oFfBCRWP4EvstKUiAsqw5vTq513vOA5IjT4V/XiMiJne8oZkna6SrXJSxeN4gnLW0yYLGp0XQc5wXHo/hS4FTwrctnBHKp9R8WXZZz6j2ABNQD3zmKPb7cnO3gOpQw0oCEBCo6s4C3aYauvlklbQjxu2rOK+OuAsW9f5SxFSiscr51SMoCT7SNfNIzQpumMQMFVY4BELaYWCXuZyMbnC8ffOTrZ7VYm6DXbU6LRMpzKq2955t1U4oEPlrGUf02QPNdftoXlqqXyESPql9tMqzsvD2ViwTFczTOdhfTxGJn5GxVfxNTbtqDaiU5HNJ9tLmnA102XZ7q4DZXcd5KSXb6h4Fs+xU8qVxUWo9cWaKInwHj/xaM+RfqLeRXq7FU1eUoOfZ1YIhPuMIVNzKzbJuHshm3fUqf2a+C17UPJAp1XU5Q1hmHpvZXRQt/u1wRJX/DwIZPuV6u1dDjyFjJnDwgiDqSkHqdxVZGKG0+9xQZCHQufxCrJtDXMRWy/fnwL3JxfdXSzGav3Fvk3+/zBak8N1JW10sKglJEckyOtnkqsfg08dUypPDqk59IBO3CvQUY8D1miPFYz0WRVbEoosX8TbvUfa4xnq5U3Ro8vWkLR21LJcEr1W7tHdYavoNIXwqwhexxsKfq3iN3iTJ3UuEMMcs0b0TM4LlhraWa1Anh2n2dH5s3/Oj76mVHXwkGYWS7qTyFnWSKVcD7RlFPvHmdqn2qy6XFk3tXS3UyuV+ngJZaNoIyq/k+T6exW/wCtRTAikV6XO2XJE8fYiJlqeT/JNCt6Vri6p+Bl+HsXl/60X8gz9SgRX8WcFf5F0OUkWWJJr1WiVQY/fKuJrn30Ra+KnVibWxQVpwDUSmjhMIlW7TBJRZ0lzHPnaFfSyVjDDl8I1xa7gfYHtK4uS96rCuI918ZHB/diM5/FN3qjf4syHb3PEl3g+v+PNv8sR71+OwxzxS4HP73HWSk1e/Yimr0Okb0B54jrCU4hclbcCXoB8K5D2GxCAypUX8f2a5uPyu0NaSE8i0jKJ6CTumMY2H/6O5p7WD7GxdRIJrt99DckLUAITCPgvebHMWd3Kz4Nt+EF1/m/50tt8mHcUfogHa172UE5KbpFepnGPwDT2CLTMYB847PDh0mykIS+TnczwpQX6crUpHTt6DV+8uCSQqtJuL4ggfOs8/y9jqKZ/mWIN/DdE77wIHhJoD8QD08gJXECvHD0qZOLtwXhwEvlpkPDaQ/FQTSIlR55Eql1piSuM5ALWt7YRmosIS5XTvRM3P5q4ebntymxkMUIOpDlrQZKFGkKbF+VWBD+RH1cpBT2fYBcx46D1Y/j+RdEwfoQf12LfVattOB37SmzwGopXFkG1h79+/IRqUvwY8w9KtRtoZBcMywx3TsFoSe+MB2YwKvF+yod4YM5MNcS99LqPvbYf2/nGXu23n0Z9kixqkXxIOYX/p26gmaYrEhqZdWIKieooP4V8PCQhlmCO+Qjapluzak8Rowk0xgM7ZjAOTOF0m7ctkf26HyevzuK2hdmB3yBhZHE7OvgadQA5HMQADnn47YfvJo4gpKAxwJ8HJCFshuDjJuNcuuPz/lPRiOTaWXSrnRlmj59Os5JLGzGAV72oXmM24IwXFy5ytI2F+SV/b+G3+IM3+iPewXv4EyWmcN0D1kfZRvwVcaJ+A39D/L9QSwMEFAAACAgAAABBAACk+GtDBQAAMwwAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0pzb24uY2xhc3OdVvtXE1cQ/i4gC3F9lPrAF6ilGkDY+kIrak0gkWhIaLJgU1rjsrmExc1uurtBsA/7tu/XX9LScyKnPX383D+qp3M3i4Yamsov2Z3NzDcz38zcO3/9/cvvAC7ghxBa0CqhTcY2tDPsXtSWNMXUrKKSnlvkusfQftmwDO8qQ2u4f6YTHeiUEJKxHTJDT4EvKXq5yC2l7NhLhmvYluJ6mseVG65tkfFkZGoqlmEYSup2SZnXXI87yyVTWdT0u6ShFDRPmzOsQuBuUiuXuTMawk7skrBbxnPoYhh8BluGrnuO4fEZzazwiJv1HMMqMpwIJ/+d2mh/3aea3qiEPQxnGrvTbaeW1pRj69x1ST+2rPOyR0lL2Mdw/AlcwjR5UTMjTrFS4pb3WC+EvegWXB9g6K4PSV1w7HvanMlH+2c6cIhByk5Ehs6cHwnhCHok9Mo4imMMh3wTl+sVSnJFmaQ4tCIfN4rcpVptL3IvYVEBLJ0znA4/nWCQc2MA4r0DL8joE6S3eXzZ68QJnJQQltGPAYZjvrFl2Iq+oDku9whWswqaUxiryS7Dtmk1nr/IcDD5lHKgRG5OYUjCsAwFL21ouvVydVAi0RWPE15PeHOg/tmo4OeMjLM4R91WCHhoD89G/f9GcEHCRRkv49K6n4pnmEpUc/kIWYTIT8zS7YJonMPhgJ06lb7gX4r5Mq5IuCrjFVzbgBVxHG2FAm3X7fJKep5KR94TvvsoxiSMy4ghTvXeDJthJ/ffVHs9/30igUbtOUGtvLGC17nFHc3MBnJdS95g6H2qJbNiOuv6MYHuECaRkpCWMYVXGYabTNuikMQcrA+cNFcxTD+PS8Tgs1n3RWu2lFqW4XwT43HucsfQTOO+JqKPc82rOLwTGUzLmMEt6rp4JJHMp1P56dTNVPpWKj+VSdMBpCZiBH+hWXCN8an2ObwuYVbGG3iTYWRrKRJRBcMVM85ghme3GEtTgvX5olJz/ITaPMOpJmY1k8eM3oYmYw46tWJkWk3nx2NqbEzNJ7L56zFVjWWIzeFmkWyA9EnkgkGaEL15+huNt5C1yGFBhiFy6MmmM2pdK+QjyamJSDSmJsYiyWROhHZXhilCa+eWKJEEur3ONnGabdiMJZRlvAWq94F0ZjyWydMdmI+l1IxwHM3lb8ZyotWbZdQI3CfRE5FWGBabk9gQY0tc3sOyhBUZ9/E2w7nGAJpl2Z7vyu/+hKWblQLvC550qKdoLlPTySSN0CYx/DeEn/67Mt7DA+rLDePha4j1Q/CyNfAt8CLi+UDGh/iI7j3/FGRQmp+BG3YdumnHbEHPrqRh8VSlNMcdtXZK7KDDWr9LeoHcoS9wgqqUGE5S8f/PQkNGl3Uz2OBCWbvi6DxuCLBOwcGwMGCQExZdImOm5rriypUeX0xSkKmE7zY9QhrTSrbBG07TVtFC6yYNhFgb6a2NZNo36cvHJB2hJ6PntoFHYD/5ip/Qb7v/8SA6xT4SqMbR6kN1rUIaqGLHj8lfsTc3+Aj7//C1JXL1PGkI+52kC/TQl17COIpPa5gTEml8jof4LMCcDzAHug6u4fDAGo6v4sUqBqs4nVzD+cHd8hpGq4gIXwnh62bNVy9hXg987aN0QLtSC04Sepj+6ccxDKz7vCORZgd5XU/5oa8PZNeQbPsNmVzrKtRsFa/9iRzJt4V8h+RCnVwkebEml4Rsk+ySvIqlKt6hlyre/xnSEwKPk0uiCjsopCPYgyFaPq9QqHHsRxLddGt2UcBfkE4LvsRXPtmttLOM4GsiLEdbwTcQk/8tvr924B9QSwMEFAAACAgAAABBAJA1yvKyCwAAwxcAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL01vdW50LmNsYXNztVh5fFRXFf5uMpk3M3mQMIRlaEsHCDCZLFMoFJpQJIQACUmgJIVCqPoy85I8mHlvmHkBgkvVumtbl6otaq22Gqut0gohIXa3rda61F3rWq37VpdqW2r87psJySQhxD/8/WDee+eee86553xnuXniP6fvB7BGVPuQh3wFLhUFcAsU79cOaZG4ZnZFtnfs16O2gHudYRr2eoH8UNkuBR6BWQ5Tj23EI1u1dHezlvRBQb4XhVAVzFAxE0UCF8f0Q5Fosks3I8mUdchIG5YZSduarUearR6TkgtsI6GnBYqaRgVSWI0UNEuFH7OpvdOKx/SUQEmGyTSsSKcR1yM7NLu7xoM5Aj7DjOlHqvanLbMQ8zBfQUDFAlwg4J+4RUBJ6WkrfkgXCIWaRo/baqcMs6umbDI10qCLVCyUBhU42goRxCIFi1UskW6bkXMAMkXjupZSsHRKNzRIST7KXq4ihDIBV0rXYgLVocmMGGNrXVxLp2sayprGR6tGQbnA7FFralMprbfJSNs+hGWcq6Y0qFX++lCJfHm+FSpW4lLGvUtnsJaFJmqb1IDVAjNHyU2W2eXDKqxRsRaXC3jjJOzS4j26A6hGD2oY5LATPR+uwHoFr1CxAbUjxzjrhM38IVj8pn54k5GiLivVy6DpWkJgy/k8do7ojhNUU4g6bFJQr2IztghcNCW3gMew9ZRGisDcUNkYFDdk6RTYgEYF21Q0oXkEkDksBGS3lm7Rj9iOQ/bKHdtV7MCVxIPpkEtCkzhaQr1VRRuuov/0gz1anM6ZM1mQKHI3rlawR8VeyT1z1AiJDKrVYjEvo75PxTV4JdUmtRTJokG649UqNAlxQtpK6wqiI4FxdLR1p6zDWkecqOmArqITXcwGymvtSSaZaGmdeJ4/1qqzO2pkNTEmVJNWnVjtlgjcjU3SqoQKExYNcDBKH04Mqw8H0aoglVO/Mms+2OhRcEjFYRwZUeasN5i23iUri3JIwnF7pwxiTk5lOejqo9J/r8nJc8fOSrxOOvX1AqWhpvPklXPeNwgsnoLP1JLpbsuWCt+k4jq8mcFIG0czudIgvfFWFW+TMSqQMUr7cC3eIUv3O50cOJ8FUzA4taimcW/ZLlmQ3q3ietzAbD2cMmxbN2sJh3mT5lhZo8zu90j3vpfICDWOdaBM/hpZSt6v4iZ8gKdI9lDS2klQOq3i4sWHcLOCW1Qcw4cFFp77OI0sJ8yL5todO+p3ClQ2Ra1EpFNLM+mOJOKR/Vr0ADkiMc3WOljQswpYu5OMt6xDH1VxKz4moMqSXBuPb+y1ZfWZP7kT2jf68HF8QsHtKu7AJwXK/wd9rCNSSVtKZ5wrQ+0by85nrTxdixXT2f/6nBaZSmhE4534jILPqrgLdwssn6YMJ91lX7xi0m44XUuk9s+rOC4hW6ClmToK7qW/RkNESQlu3al39qS1uEzZExI1J8/fWrLG+DmxnFIxgEGCMaEd0OssM6rZuw27m2+Mu2mnxwnLLfu5JeMeDMnM+eK4qjmyZZeM6P0qHsCDAoUs+Hqble1bjaFzuCVqpfSIjKPjkgkNe9J2+bDAolxItVitPdFu2e7qj0T1pE1UK/iSwMoplMo47EhZUVZcWn92nw+P4DEVj+PLrJts49tTRpdhavFm8mld+vjWctbRAk9IR391XK5m16flYJn2X1PxdXyD+NZNm11TjhGzcvokSU51fUrFt/BtQjmd7awX5LBlqJFsk/ZzZP2uiu/h+8Qus5JSgznsnT1mVJ4+siOlx4yorHyF+CF+pOBpFT/GTwifc8imqVo83qzZUSbEotDUMmVjnYefqfg5fkHTbUuGjC1oxBbGU1IItV/iVwqeVfFrOQGpYxf5SWjYzVbM6DT0mBT4WxW/w+8F8ix2pJpJ3N8+zalVlrE/qvgT/swZWVaYDPPo3DuuiE0U68Ff6ZH2fal95jXlpR78TQAycf+h4p8SHJSajGtRnfVRwb9GBgNKbdh+FoJ+5OOU3PSiipfkDKQY6fpE0u71w4VThfgPhhV6QQg58IyZXFkbS+slbOhaIneb3kteka8Kl2T0kJTNxoKGlk31V7M3jxSBLN3banSZmt2T4vvq3BvGuvNMi07fWs/BtHyKuXKc93YRjHVOPS1qMky9pSfRoafa5KAja1LZVL052/Wpbwb7dPQALcxu9J11Y1oRxRQ9rqQIbF7XVj2xrKyf1g1iXVsbT9lQxgdLnJG+yox2c1GObO60Hk3JfC2Ja4mOmFY6ZrX0ktE+mBsqpgRtbrV6UlE9g26fc9WrkrzMjI2WZTPftGSzbndbsXSRWyzwiQvEhYrg9WpALOQcNWqjYR6yDuhZLGZq/WbNmb8Fbh6bF1nGjNCtmhnjRaG0ybIO9CQnqVXn2tjWm9QnYW+f6N2yiSLqWDZaeRuo8YigwEYRNNLBzpSVCGpB3lf0VNAJfVWwNpmM9wbJHExoptHJ4pUOWp1Bu1sPMpNs2cmDWpdmmB6xWCDsyIlpCdbqWHVQVAV36pzTUkGeMag5ogw7w09XlvrEUrFMEctVERK8TS6eYGWTE0seV+sccWRhYuzXk/9/t05/MaNy6r1ThaIYV9ErFZxnRaUqSsScYjHHIwjeahGMaqZp2cEOPSgLY1Wwjg9bd+LQ6iCfr5otvZ+QANZjcimlV3nESoENTlh0WcSqgrs5IesMs3OJCBqmbZ1fCutdg2nqKScL5VhZ4KSPIi4TWDqtAChiLeffqVmZxRlmrOBIn8fpyYUFogAWhHDzKw8l8Mu/svDdL/+44TxnoojrilwXHigcBQqElxQfKQ2s5fl8LgqfgggPQdlzCt6T8IXLT6I4XOEvGcTcPJzEhfeQSYhC/s7liAWOAi4qKMIiqlzMryUUGxIqVVBs3jF42FYgkuET8A3iYgKfbxf6S139WPYgSpuGEKamiuYhVPIZaZF8kmMQl+ThQazqx2VrXCQU+6sHsK7aHXAPMgdRrQSUQWwVuAUJ+dYiyDyv2hPwZDbvzOOKIvpQFA54/JUFjrbKam/A+zjcfcOPVgS8g9iVh90B7wm0H4M74G3Jvi4ofxxzpRkBT44RfcM3BtyPISwteJVAH4I0goS5Zwkq9SsBTz9iAeWBIXTzQPur3RWDOJBjcO1ZgyulwScQr+T/fiRvwZKAWxLaB5AeRK88wyzn+1Z4K6Xg1/YNDw3h2j2V5XNdlY61c6T2N/JycQJvuQ2Kqw+u/FN4+3FCYCsexXd4d38az+BZPvOcqO1knIDl8CKE+ShjxMJ8K+dAUcEdlehCFa+hEdyIS3Az4XU7VuJhXEpZqyitAs9hNV7EZWI+1ogtWCsaOfjMoMTjKB7GlVAUFCooVbBbQaVLQZ1CaOEMliuYt42kM/Dyd/YLWPgi8loUdAyjeLJNHSBQOzwvIO9lFCs4SjEvYRP3DNNi9zj+oyjwiEb+4yfprmHaM5HHncMjxEwnbQSep69C9ES+kwhPkSZxHZUQKC8fwLsGcOMg3peP3ffig/z+SD9uq3YFXP5P9ePT/fjcRXegZAj37OHSF06jnxcZnH6ArAFXRT/uO17tEvw/whAg7h89ja9kuKjYL/8chYec5zaO9JkgLWN4gPWkbmBy1dLtGxmgOnJuojvrybkZzdjiOD6I/DO4QsGdw9zkck49TxFFQjrwIXrykdGDZnN/FhPYz/2ZzF9BKzj8IZBJ0ScFBvFNgdOMNt9+kMc750jGux3GJuq5Hjdkty/ObveFB/FTwfM/c/c4/ivhFbMpKsN/XbbQrAvn34eDA/jNAP7g/4v/uX78vakP/mbpqfBp/DvjofJ+vMAkyBLPZInHHbmzWYGezzpsAWTZu5q0dlL3cNbei6XYh2pc4zhpBvJ3KXj+DGYqOFhS7JM9I2tQveMbHoQHeNkpI4x5eFDkiWzq33Qsm1d3Od4b4whHdAHyghsE0TPXWZ7HzABKWVoDVHCx87tILOF6WJSLKuc74vyuEJc6ZTmPg3JQrHJ7xWqxRlyOwH8BUEsDBBQAAAgIAAAAQQCwC/jaHQEAAKABAAAwAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEkUmVmZXJlbmNlLmNsYXNzhVA9TwJBEH0LB4snCoIfsTCxsFAKLlYWGhsSIwnBxDP2yzGeS2CP7C73v6xMLPwB/ijj3EnUzmbevDeT93bn4/PtHcAFDkJUUJUImqihLtCeqVxFc2XS6G4yo8QL1K+00f5aoHp69ijREOhNKY+SZUomWtos105nJnJeeYri5JkW6uSensiSSUggMGrB0Bn9OsfeapNeCki3WofInGxhI9D9szg0nlKyvBkMsim7tEba0Hi1mJB9UJM5K2GcrWxCN7ogm9/x/cJBoDEm528z5yV2BY7/e7RAc2gM2cFcOUdOYOPnFziH5DsBVbCMkDsOW2MTWyWK4oJct5kdlRyo9V4hXspxi2u9FFts02asYAedErvYYwx5Krnfx+EXUEsDBBQAAAgIAAAAQQDpeZEbbAEAAGwCAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEuY2xhc3ONUj1PAkEQfQPIyXGC4vc3Ggug8GJloaEhMTFBCjH2y7nimmPvcruQ+LMsjMbCH+CPMs4hmmihNvP1Zt6bzO7r2/MLgEPsusgg6yDnYQp5wtaVHPlB3Jfaj5NopIyKtG+ssNLvxjIg5I+VVrZJyNbql0VMo+DA9VCERyjdipHwh1aFflsZS8hE14RKrd7+DhwVUELZwayHOVQI1V9Egxs5EAQ3kdcykTqQhjD7k4+Qs3exZK0PJBS673dtonSfsbyZkMwE0SAWVvVUqOwdodBVfS3sMOHJ5g/O4/ZfS+2df6501Ew3aEVXzFNuKy07w0FPJheiF3LF7UbDJJAnKk2KH7P7qRhnHWnsmUybjYNtQuP/ogTvVGuZtEJhTHqVwheEA75vht83B8I8FjgiLE780sTz5dkuc5zBCkeUfgC2q1ypcY3Ye41HUOMJzgNm7sdTa2zdMXee2T1ksT5m2MDmRG8L1XFPGpWwg9V3UEsDBBQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncyRSZWNvcmRUb3BpYy5jbGFzc4VQy0oDQRCsyWvjmpiY+DwIIh6MhyyePCheAmIgRHCD98lus0xYZ5aZSf7Lk+DBD/CjxM6KmJuXrq7uovrx+fX+AeAaRyEqqAaotVBHQ6C7kCsZ5VJn0eN8QYkXaNwqrfydQPVi8BygKTBMaRUlRUY6KqxZKaeMjpyXnqKYvFc6c+dPlBibzkyhEoG6/8He5M8+9paFNwJNS0WuEukE+hv9sfaUkWVBKyfpKGZDnbJIjAVqI5OSQGeiNE2XL3OyMznPuRLGZmkTuldr0v7dZri25UlTcv7BOB9gX+Ds/yt49lhrsqNcOkdMtzfOwhUCfh5QhcAWQs5YgFaJbeyUKNZv5dhhdlJyoH75BvFatrscG2XxlG12GSvooV/iHg4YQ+4GnB/i+BtQSwMEFAAACAgAAABBAMNRqtEGBQAA0goAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzLmNsYXNznVbrVxNHFP9NCFlIFompaKmtVYsYohJLi9rGIhVUsAHUoFZqH8NmSBY2u3F3gtL3+/363H+gX/zSc6oFPvT0c0//pp7e2awmgYXanj1nZ/bOffzu787c2T//Xv8dwEn8GEcEbRqiOtoRY0gu8mWetbhdys7MLwpDMsROm7YpRxja0gPXOtDBgE7EkdCg6+jCDoaDRbGcNaolYWerrrNseqZjZz3JpcgWhJSmXfIYolLwCkMq34hQkC6t5RJIYqeGlI7HsIuhy1eoSdPKTvEqQ8RZYNiZHsi3yHMKw24de/A4+XZu2xSiO0TlCR17fZUlIapK8JSOfUoQs5ySaXsq+H4dB3CQQTO9c5WqXPFTnUugD4c09CtYhxl2NHznTY94SbVAUjI/kwEdGRxh0EtCzrjjYoHXLNI+lc5vpDa3WTKwWaRgHNMxiCxh9qTrs7i3JXZdquikIRfHsxjS8JyO5zFMzDX06h6JqB2uuFUzXTHt2NM1y2LoD0EXgiWl9oyOU3jBr6diYSi9uaDN2BZqtiHVfrjkiqJp0J6gjHI4reElHSM4w7Bni0QYOri9MsWlUWY4kN7e58CchpcZdjWUxhzLEr5anKo+pmMc56jEFeVPEAdHmj02lHMh6dBWGMWxFBhOxjGJixpe0ZHHVAt2V5TEnewlLqVwbYb2WzVHig3MtvLTLOrADAPLdOAyVfnmucHMzctxFDCr4aqOa7jecjLrNpSMK6oWNyjKeHOUsTJ3C1RgYRsit5U8BIMKeEPxNMfQEwab5J0Fs2RzWXMp6IXW43Z6s8WG8xGiMUIP7ceisIQUV22LtESRmKBQMcqOmy6dpAq/M64UqDxUODapRM6ymC27jpQWIWEXGRK3uSkLwnDsIikly4IXC5K7DdHwI8JthUf9qMJtXhLFvN8vfFyG4xLI4/l/73t9V3zlWadqGuQrOuYUhWpUpi2ma5V54c7yeZVBzPRm/T3fRaCNJcIXLBwOKUR4adpVhyN8Z8I3dij54Z6SFq/MF3lfcFb6jjPEC07NNcR5U2HqepDdoDIn6qepFUwJlY6nYZlh8L8RQxHPOo6k08+rU0KWnaLXHcNKHG/jHQ3v6ngP79Mt08Bq2svOksjmfZhkwRe4IR2XGnei0vz1VzN5gVE9wAS3ixallnecpVo1hIetDGdXquL/LdZDbm87sHl1jFtWwaQWl8SHG87lg0Y9192Oj9Xp/UTHp+r0xj21873rpiwnMUdcfqF64Jc6boFakz5p28Ids7jnqUaYaKqEhm8ZDj0SZxq+Z9i3vSrt67oyXUnqRwPQqYnSPwPNmLq66f0azSO4SbO9G75fxxu+3pvB+Ba4P87D8Mdi8C2CcV+T/QLNSoFdGSaNMZq1++9F+pogHfqRwf7Mb9R2U9o9dGZW0X0PPfWhtz48+YvvYYneu8la/flEkaBcurAT3RSvl1YtHAy8DtOovKYyv6JnDU8z/AQt+jOibXd9VEsBDtAvQoXe7YgkR5lPhR24GEEbPUC/cnFkFc+sId2GP9C3hqMMR2+s4vj1dZwA1vBiBHcfwqu7HaS389DXscBXD/nqbfI1enQVZzeaDlFudEUSykUfX8SvVyqzhvN0Wa7jwhYhTwSMV5Nxtb2C0GniSdknMxR3IjWdunQfV+7j1c3WUbi+vQdJY5SkNdz2+Y7gDsH/AB/hs2D2Oc2+UqhorUZV+Jr4/wbf4Qf0/gNQSwMEFAAACAgAAABBAEC9XagyBgAAIQ0AACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNznVb5U1NXFP5uFh4JD1kUFUUNFjUhQhCqVVArRlAwoBXESu3ySG7gwct7Me8Fl+77vmtbaa1dbO1iWzsDIjrT6U/tjNN/of9Jp9NzX8IOoe0w5N537jnf2b673P379i8A7sMNLxxwSnDJcCOPoXhQGVZCmqL3h470DfKoxZC3W9VVay+D0x/o8SAfHgleGQWQGTbG+HAomuzneiiZMoZVUzX0kGkpFg916UrSHDAIwG0LGCojObTFb5NAXyajCMVkpeoxfja3VZtQsa1KZSzHCgrW5FxvJqesXYhXyliF1QwFA4rZrGlHlZRl0lqvF2uwVkKFjHVYz7BhCReUOwEwVPmXTCHQ64EPlRI2yrgHVTmxuzJ1cSUpLIqqzUNRbZaxBX6RSNRIcvJZFLFbkrZULdShJJsEfLWMILYy5JvcslS9X4SWK7KsFtnWIiShTsY21Ofu3hSwy+JKgqE0Ms2MLitFa00FuBfbJeyQiUc7GQpnxUk1jxq6pai6eZifYyjzR+ZSK1urRsGlei92Y4+EvTLuF2DFc71RRfjptKKZokilon/7ZYRxgALU+VkqX4N/TqHaA0syR0IrQ8m02SHFHCBTL1pwSGyINsp7LmygR8Jhhk1LYFd1if550Q6nh34aRemPyDgqeusyzuimqN4xGV3optSGFS0tmr3aH5jhLmxoGtWJkKnWPTgh4UEZJ9HLsGIhJUEaK2V3a+0snIxUFJKGplLa+KdkPIxHaJMpyaRG3dkwSz+e1m3AUGt2Qu4fgyKhT0YUMYZVi2AzSHFNsez27/TnRMwVH8Mp4bBfxoDw5kwoSfE9KGNIJJ8fU00iZ9TyIgFdgiEjidOU9DzEbG2MFJU2zzIiZMewfqHaTGnaqZoyLKQpm2hGzFDnz2UTmM9tCWcYlk3bCN+CCOcEB84TwSOz1+zd9ISMJ/EUZZxMW9MVnAm7wCaaL/LiGTwr4TkZz+OFyShshQ7FGrALSkea29/eHmhn8LZ1ho90HI20dLfQJg4bOrFYt3oEI/PxCsNg9wD3JYy0bvGYj5bjaj812PQpKe6Lp4yEL6bG4zzFdcuXoXGtr1mwyqdomi+h6Gqcm5bpM+I+i4CSxI+4kUr4lH46G3yqkKqmT1NIp5bh4NIn7JK7ur030EObLGzEuDg+VZ13phN9PNWt9Gkk8apm2EgkNS7OXrrTiFGFhBwdoqyyKh7VPMYtNcWJffkpTjFHxe6cdYZlD0Fhnkc5cUGtA7mizwS39KFEEXYZ6VSUt6oilsLJi7RW+Cbi7DcMixioJDu4NWDEzKI8fOTFJYxI+FjGJ7hMB/t0mKo+bAzxUERJ9MUUslDiiqAs7fmCxMyvP2bmljXKODik6DGNm1URwxhKJ5vml2Axw+5zSf7/FjMuc9sG5q+GiXFdKlGkGFcYNi9048wXFXlwvBhfMAT9c7fk4mcU1fyquIO+kvE1rtFeIoqo+hyfkwyZLyoWNnKbrvNUmJhvCnK57QtDwnW6W/5VJyT8SIdZblXiZkaZLvx8eumBLrVyvIh6OmNfoi8HXkaJeMrRvFS8u+yRXlL2SE8n24KCw6v0+xp9tcKJPBrXVI+DVQfHIFVvHUNhdeUYSqrL3GMo+5lWGV4XOrbmCrhQBg9WYhkhLifMcvpjeANvTmE6aAZsrB5F2SVU0FD4G8HRQP/STZRfguS6Bpfzuh2zwM6zLSrwlj13Vjj30QsKb09hdmUx6wTCKDaMYEsG1ieGUWzKyAOjqJlAgwMji3iotD244ai1HbyDd7MOTpCaKGjDlIPqzGxX8CaaRv5LFpsns6jJZPEe3s84YY3UNTet/SlQfse64OKB7yF5Ca3vu3AZnooRuIM3MhEsD05nXHITzTeCU+GQzh20nBSo4zjYeQftJ8cRaXSVu7KpjKFjck4OOyfwAMMEjjPcxkOg2aMOmnExizvoR2W4BW0CKQd+xfAYztZMB1vumsDjTpwI1kwG6lVu4WkR0FQ5GokiwFZ6ONdgOz2YIqij98428lAPHQ04T3fkRVq5gh24Sq/Ob7ET49iFu2QpSlgAd+U+9hdKGT38nbhgA1/EBzSupNmHJPsUn+Hz7OxLfEMQgukOupnX4Dvi5ff4AT+h/B9QSwMEFAAACAgAAABBADIqBfMNAQAAbwEAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NwZWMuY2xhc3N9T7FKxEAQfXvZS0wu592prYLY3KVwK7FQRBCsTi0iFnab3BL2PDchyeVf/AIbG0EQLCwt/ChxsgTsbIY3M++9mff98/EJ4Bg7AXpwPPAQfbgM46VspFhJk4mbZKnSmsE91UbXZwzOdHbnYwO+hyDEACHD3kI1Ii0yZURR5o2udG5EVctaibhQKYllUilDLuyegV/kC8UwmmujrtePiSpvZbKiCc9yVTEcTOf/+53MyGUY1zJ9uJJFJw7ifF2m6lK3jd/SDtsQfJ9e7VFIut0+S6hHiFJSHVK3azdAP3oHe7XETaquHXL4GGHcUY866iT6QhC9wXuCx5/BnRfr+ifzMbHYGTjnrWTL7rd/AVBLAwQUAAAICAAAAEEAuEBcshgDAAD7BgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3RhdGUuY2xhc3OlVNlSE0EUPZ0EAmHYdxRZDASGZdi3IILsGkAJUmX5NCRtGAwzcWaC5bNfpGWKUqv8AF/8I8vbnUxNwCp4yEO6zzndfdJ3mf7998cvAIs4jiCAYBghBVWoZmi60K90LaubGe3o7IKnXIbqVcM03DWG4MjoaQ1qGFCLCOrCUBTUo4GhL82vtFQuw00tZ1tXhmNYpua4usu1pBgZqpzi3JLw/ZOubZiZuPBqUtCMFoZQTrfpH9m+ENsUtAuxSohOGJ0Mg3f8EXddsnMi6EBQHO9R8AAPGWqc0gpDNHH/+XgYjxia5TXzrpHVTmzOD/RcBL1F3wEFg3hMaXGtnJEi18aEv5k2yoCGFAyLTVV5h9uOUEYUjAolkrJMk/JqFeUxBeNCDjupc36pS21SgSa0Zpu/4zY3Uzyd9FenFcxII3nvS266Up5TMC+NSv5CW1SwJLSGovkxzxiOa38SSysK4mIp9N75kK3DE6yF8VTBOjYY6m/EQ5Hm8u5GNkvVG7kV6ugpre4cHR9snNCxTcukO5nuqZ7N8yC1V4ChNmlkTN3N21T8rZunV//vhTvqcyKyHV+LM2xWYvOa6iFd9ipx2fRqKK22K7EqVrbyKyW9bpBWu5VYbZvpnGWUnEKbVpqLJjdMfpi/POP2iX6WJSWop9P0SY3cdyfZJJGklbdTfMcQJyNSnxRXwjTEAwQ0oAvP0AIqr2gcbBGit4UwE0+DnNtLM33WcqbPkMZtuX+H0HAZ3yU0Wsb3CI2X8X1C2i0+U8afE5ov4y8ILd3i8Rs8QJieUBoTpPxBkBDwWb0GU1vCBdSqgQIa1VABrepPdLy5RlcB3QR7CfYV0O/DqA9jPlR9OOHDKR/O+nDBh8tfZLIOaFyRCaXHHnWU9no0Em+jsQ9NUCnN85TgdbRSMO04RSd0KkoW3fiIHjp3iKNScF8pWFG0K/Ub+sfo9x2rARCJEol6JEYk5hGViOqRCSITHpkiMuWRWSKzHlkgsuCRZSLLkvjxqBQF6F2uxyO6YR9i6MccBrBBrXFIxXmLKM4xhDy1BsNLWahX/wBQSwMEFAAACAgAAABBALZng15DAQAACAIAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc31Ru07DQBCcdR6OHSch4f0KBU2SAosCURClQUJCApogesc5zJHkbPn1XxQIRMEH8FGItYlAIRLN7O7M3eze3sfn2zuAUxyY0FDQUbRQQpnQHovUdgNPKDsI/VRG0ld2FDuxsIeBcAnlvlQyHhAKne5dFRUYOkwLVViE2qOTOnYSy6l97QQEzb8nNDvdqwX+zEAdDR0rFppoEQ7/aZnhTKiYYLIWiDCWIiI0/jjyWJEIUxESWt/S1FEeXw+l8jJVJbNRptIlwYh+XY2h9JQTJ6EgnCya9peNlpkBm1fcB+FOomRGKJ77Y5GNJ5W4yVveOqMpM+bQT0JXXMisqP886ygzxDHvQ+PfKIGwijXOCOvYyOPmvOZNMW5xrmGbs505T9m3Me5y1WGNOFq9F1DvFfozak/5qT1GM+9RRhEWM/u5U/sLUEsDBBQAAAgIAAAAQQD2dz+lPQEAAOwBAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc3VRTU/CQBB9W5DSUkT8/vYKHGw8GA8QLiYmJuqlxPtSlrqm7jbLlv/lwWg8+AP8UcZpvYDGy8zsmzdvZmc+v94/AFzgyIeDiotqgBXUGI4nYh7GWSJUmBk9lzOpVTiz3IowykTMUBtIJe2QodLp3jdQh+fCD9BAwNB85HMe5lam4S3PGBw9ZWh3ujdLeN/DKlou1gK0sc5w8n/Lkc5k0TPWaioThtYvJQY/48ZKSyUzho2fdMpVEl4rKxJhiFI3IktlzInQXiBED9pYSnuRTBS3uREM58v6g0W6NVIl/b/IkDSql3oiivGkEnf501iYER+nhPiRzk0srmT5KL9zWijgjHbg0AUqoLGxSRHDFrZLT1shu0Oxg12KWHEasnuEdAhj5IPeK1jvDe4Lms9l1T5Zv9SsoQqPkINS4fAbUEsDBBQAAAgIAAAAQQBSBoViTQEAAAACAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJEFjbC5jbGFzc32Ry0rDQBSG/2napo3V1nqtt4VkoS4MrlxYClIQhVIXVffTdIhT0kmYmfS9XAkufAAfSjyJAUHBzfznwvnm/DMfn2/vAC5x4KECx0W1hRrqDJ05X/Ig5ioK7qdzEVqGel8qaQcMzsnpk4sGw/FMLIMwjYQKUp0spZGJCozlVgSPRmj/OowZGlqYJNOhYOiOfqgTq6WKrhiqii+o56bcWqEVg5ekQnNLLEN7fI9kVsbBSBpLA82JjBS3maYp/1e7//eGQX7Hc2LIgUfghTT5mlQbJjMitEdSiXG2mAr9wKcxVbxJse6NzJNmbuQ8h5KTsTD2lkguegxH/5tnaN0pJfQw5sYIcuLQa+ACLr0zUAeh4VHEsFJqq9RVrNHZpriCDkXrZb1bKst/iM4Nyg6LHKidvYK9FO3NEg/4cLBVYLaxU+gu9kg96roU76P3BVBLAwQUAAAICAAAAEEABcMPJ44BAABSAgAALQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRJZGVudGl0eS5jbGFzc31RXWsTQRQ9k8RMkm6Smn5otSZ+Qds8uPjUQkUo0WIhRjBJ3yebaZi4nV12JgF/ka8tWAp96GuhP6p4Z1IREXy5536ce++cO7d3V9cAdvGqghzyHIUAD1BkWJ6KuQhjoSfhl9FURpah+E5pZd8z5Ld3jksoMfAPHw8Pht1BGRUscQQBqqgxbI3lPIzSidRhmiVzZVSiQ2OFleHQyOz10Vhqq+x3huBUpKnSk6+zWBqGRvfP1r7NqLDvRi8HeOjmlqZCmEMVS5dcCbDqkvVIZladqIjGuxpDoZOMCepdpWVvdjqS2UCMfOHE11e3d/7dw1DtWxF9+yxSz+Z4+tcRFjSGSj+ZZdH9prKT88aR6HE9aeynxFiO5wzN/5+AlB9pLbNOLIxxyku/b4K3cD8B5MGcavKYE+qx6jFHHv0R2TWKtnwMLLUvwdoNfoHyuSevk12MeowCNinziLxF0x6ha1pp/0T9BhWCxg9wF535Da656CktbJDlyNU6HE/oWZue8AxNjy288HvoMuS/xMYvUEsDBBQAAAgIAAAAQQCal75HJwEAAKoBAAAqAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJFNjcmFtLmNsYXNzfVA9TwJBEH3Lxx2cKAh+FlpRKIUXKwuNhSRGDcECtV+OCS652yW7C/4uKxMLf4A/yjh3kmhlM2/ezr6XN/P59f4B4Ax7EUooh6g0UEUg0JrJpYxTqafx/XhGiRcILpRW/lKgfHT8FKIm0J3QMk7mU9Lx3Jqlcsro2HnpKX50ZLujxMpMoJ5R8iy1cty3B7/GI2+Vnp4LVLTMSKAxl869GDu5VinTQLk7KZ1A54/mypiUpM5FfTPhX82B0jRcZGOyD3Kc66KRWdiEfkzqeZCTXC9QG5LzN8b5ENsCh/+H5zi3WpPtpxyKOEW12AanCPlSQAVsjog7gbUVNla4jo0CRX5Lrk1mBwUHqr03iNdi3OIaFI9NlLHJWEIbnQK3sMMY8TTkfhf731BLAwQUAAAICAAAAEEAI2CoDlICAACUBAAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlci5jbGFzc41U3U8TQRD/bb+uH9eCFT+KAoIV2qo9UYsfbUgMhKRJwYei79vr0hwed+fdtsa/yFdNiBIffNTEP8o4e22wUkJ52ZmdnfnNb2Z39vef7z8APEM9jQiiGmI64kgwLHbFwDC9nnAMz3cHVmC5jhFILoXR9oTJkGhYjiU3GaKl8tsUkkhpSOvIQL8w+E0gfIas51uOaXnc3vHdI4Zy6+KIYrMrHGnJj0QzhxkNszquIM+wdsk4htiBZQuGuVK5dcgH3LC50zPaknj06hnM4ZqG6zpu4CZDLnToS8s2WlYgGSLuAUOxNBb4unMoTFkfYZ261lUj5nXcwm2GeGD6nIpbnVZcW/mFJBYVgyWGfOkc5GWsaLiro4h7xOYymAy6x4Pgg+t3d8Lq85O1U2e4aQcMs2czMqTaVs/hsu9T6MaZ48a0ql6Zdn2TQBLv+67klGBmDGGXe3RU+9/SmGQ3Ztl2+x1bhJCxLbcrFKDliL3+UUf4+7yj6ssEwvSFVMVSwmxbcvMdAY9OVye6ek5GhZ9uu33fFMOepVQ1VeVH+HsikLtCZQw0bDCsTG8CXULTcYS/ZdNVKFrJf48yPrqmKPlhnd5OhIYxBqYeEGlEGWu0lkiPoExaBfdP9w9Io3ELdaamltaHtFsgyUjGK9/AvoQwVVoToVGj1cAShSjX/ZFrpXIM7SdySnxF9gRXP5Na+IXUCRY+Ias2x7ij7GE6hZcOyVaRJ7xHpCURzetNjV7xkN46ongcak/wdHiOGk3vMv02wDztcmR7jgJZknhBskbyJQp/AVBLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAsn8C7hsAAAAZAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UF0AAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQZYAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BvgAAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1B7QAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1BHwEAAGRldi9jcGdlbi9wcm92aXNpb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABwAAAAAAAAAAAAQAO1BUQEAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGQAAAAAAAAAAABAA7UGLAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAAAAAAAAAEADtQcIBAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGgAAAAAAAAAAABAA7UH4AQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAAAAAAAAABAA7UEwAgAAZGV2L2NwZ2VuL21pcnJvci9QSwECFAMUAAAICAAAAEEAyFfaBYAGAAACDAAAGQAAAAAAAAAAAAAApIFfAgAAZGV2L2NwZ2VuL1Byb3Zpc2lvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgRYJAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAAAAAAAAAAACkgWgLAABkZXYvY3BnZW4vY29tbW9uL1JlZnVzYWwuY2xhc3NQSwECFAMUAAAICAAAAEEAp/m14NIFAAAjCwAAHgAAAAAAAAAAAAAApIFrDAAAZGV2L2NwZ2VuL2NvbW1vbi9Ucm91YmxlLmNsYXNzUEsBAhQDFAAACAgAAABBALVATHEJCAAAHhAAABwAAAAAAAAAAAAAAKSBeRIAAGRldi9jcGdlbi9taXJyb3IvR3VhcmQuY2xhc3NQSwECFAMUAAAICAAAAEEAuX+FhcoDAACIBwAAHAAAAAAAAAAAAAAApIG8GgAAZGV2L2NwZ2VuL21pcnJvci9OYW1lcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCHMD11sA0AAO4gAAAeAAAAAAAAAAAAAACkgcAeAABkZXYvY3BnZW4vbWlycm9yL1JlY29yZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAghYQoZsDAABzBgAAHgAAAAAAAAAAAAAApIGsLAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Hb2FsLmNsYXNzUEsBAhQDFAAACAgAAABBAPoDP3UEBgAADAoAAB4AAAAAAAAAAAAAAKSBgzAAAGRldi9jcGdlbi9wbGFjZW1lbnQvSG9zdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDgImV7bA8AAGAgAAAgAAAAAAAAAAAAAACkgcM2AABkZXYvY3BnZW4vcGxhY2VtZW50L0xheW91dC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAFmg0e+gIAAAAFAAAeAAAAAAAAAAAAAACkgW1GAABkZXYvY3BnZW4vcGxhY2VtZW50L01vdmUuY2xhc3NQSwECFAMUAAAICAAAAEEAiolUma8HAAAVEAAAIAAAAAAAAAAAAAAApIGjSQAAZGV2L2NwZ2VuL3BsYWNlbWVudC9SZXNpemUuY2xhc3NQSwECFAMUAAAICAAAAEEAJCRwh3wBAABaAgAAKQAAAAAAAAAAAAAApIGQUQAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRCcm9rZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAJ4u33iMBAACYAQAAJwAAAAAAAAAAAAAApIFTUwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCREaXNrLmNsYXNzUEsBAhQDFAAACAgAAABBALNGZOGNAgAAqwQAACwAAAAAAAAAAAAAAKSBu1QAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkUGFydGl0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAJ+fEpXLAQAAKAMAACIAAAAAAAAAAAAAAKSBklcAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QuY2xhc3NQSwECFAMUAAAICAAAAEEAizmqnA8OAADoIAAAIAAAAAAAAAAAAAAApIGdWQAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TdXJ2ZXkuY2xhc3NQSwECFAMUAAAICAAAAEEAaMZvJPMDAADOBgAAIQAAAAAAAAAAAAAApIHqZwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9CYWNrb2ZmLmNsYXNzUEsBAhQDFAAACAgAAABBAOCyCFi4BwAAyA8AAB0AAAAAAAAAAAAAAKSBHGwAAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNzUEsBAhQDFAAACAgAAABBAOGptdRkDQAAUh8AACEAAAAAAAAAAAAAAKSBD3QAAGRldi9jcGdlbi9wcm92aXNpb24vU2Vzc2lvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQBUmK439AMAAGEHAAAiAAAAAAAAAAAAAACkgbKBAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNzUEsBAhQDFAAACAgAAABBADZ/5TIhEAAAxCIAACEAAAAAAAAAAAAAAKSB5oUAAGRldi9jcGdlbi9wcm92aXNpb24vV2F0Y2hlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQDZtkp50AAAAPkAAAApAAAAAAAAAAAAAACkgUaWAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQWJvcnRlZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBCNZ5OkQMAAE0GAAApAAAAAAAAAAAAAACkgV2XAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQXBwbGllZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBYQ8dTmhMAACEsAAApAAAAAAAAAAAAAACkgTWbAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvSm91cm5hbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDfzhFuOxIAANMrAAAqAAAAAAAAAAAAAACkgRavAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvS2Fma2FMb2cuY2xhc3NQSwECFAMUAAAICAAAAEEA7C6uwBgBAACIAQAALAAAAAAAAAAAAAAApIGZwQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvY2skQ2xhaW0uY2xhc3NQSwECFAMUAAAICAAAAEEATsHJ0mUGAAB8DQAAJgAAAAAAAAAAAAAApIH7wgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvY2suY2xhc3NQSwECFAMUAAAICAAAAEEAjYj6T8cAAAAWAQAALAAAAAAAAAAAAAAApIGkyQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZyRSZWFkZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAO+ATDxgBAAARAgAAJQAAAAAAAAAAAAAApIG1ygAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCX/zPsCgQAAEQKAAArAAAAAAAAAAAAAACkgRDMAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTWVtb3J5TG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAChyN70XBQAAWQsAACYAAAAAAAAAAAAAAKSBY9AAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xQbGFuLmNsYXNzUEsBAhQDFAAACAgAAABBADOA4whXFgAAFDoAACMAAAAAAAAAAAAAAKSBvtUAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xzLmNsYXNzUEsBAhQDFAAACAgAAABBAI90WbyVDwAAGCgAACYAAAAAAAAAAAAAAKSBVuwAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25maWdzLmNsYXNzUEsBAhQDFAAACAgAAABBAPgtlL7vHAAAqUQAACkAAAAAAAAAAAAAAKSBL/wAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0b3JzLmNsYXNzUEsBAhQDFAAACAgAAABBAAkIkjg/BQAAWBMAACQAAAAAAAAAAAAAAKSBZRkBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9LaW5kcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQC0Jwh73woAALsXAAAlAAAAAAAAAAAAAACkgeYeAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvTG9naW5zLmNsYXNzUEsBAhQDFAAACAgAAABBANLSezWaEwAA2zIAACgAAAAAAAAAAAAAAKSBCCoBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QYXNzd29yZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAkJkIcoQHAABvDwAAKQAAAAAAAAAAAAAApIHoPQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1ByaW5jaXBhbHMuY2xhc3NQSwECFAMUAAAICAAAAEEANuiy8O0NAAB+JAAAJQAAAAAAAAAAAAAApIGzRQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1F1b3Rhcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDKoYyGfhgAALU8AAAnAAAAAAAAAAAAAACkgeNTAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVwbGljYXMuY2xhc3NQSwECFAMUAAAICAAAAEEACbhQnnsYAAB/OAAAJgAAAAAAAAAAAAAApIGmbAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NjaGVtYXMuY2xhc3NQSwECFAMUAAAICAAAAEEAmjCKfN0DAABfBwAALAAAAAAAAAAAAAAApIFlhQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAY50T3DIRAABsJgAAJQAAAAAAAAAAAAAApIGMiQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQC7aX9DAhQAAPwtAAApAAAAAAAAAAAAAACkgQGbAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU3RhdGVtZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB73HWiFAoAAOcXAAAnAAAAAAAAAAAAAACkgUqvAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVGhyb3R0bGUuY2xhc3NQSwECFAMUAAAICAAAAEEAeeroFnsCAADKBAAAMQAAAAAAAAAAAAAApIGjuQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUGxhbiRQcm9wZXJ0eS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAaUvwdgQoAANgYAAAoAAAAAAAAAAAAAACkgW28AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuLmNsYXNzUEsBAhQDFAAACAgAAABBAKtjFLWlFQAApDYAACUAAAAAAAAAAAAAAKSBNMcBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY3MuY2xhc3NQSwECFAMUAAAICAAAAEEAaSiPo2ALAAAEHAAAJAAAAAAAAAAAAAAApIEc3QEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1VzZXJzLmNsYXNzUEsBAhQDFAAACAgAAABBACq4W+4wAwAAgAcAACQAAAAAAAAAAAAAAKSBvugBAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0NoYW5nZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAS7QcWdwgAABETAAAiAAAAAAAAAAAAAACkgTDsAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LZXB0LmNsYXNzUEsBAhQDFAAACAgAAABBALKK31RmAQAAgAIAACIAAAAAAAAAAAAAAKSB5/QBAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tpbmQuY2xhc3NQSwECFAMUAAAICAAAAEEAaktIodIAAAAkAQAAKQAAAAAAAAAAAAAApIGN9gEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyJEVkaXQuY2xhc3NQSwECFAMUAAAICAAAAEEAcfd3bpIIAAAPFQAAJAAAAAAAAAAAAAAApIGm9wEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyLmNsYXNzUEsBAhQDFAAACAgAAABBAGuOOooZAgAA6AMAACIAAAAAAAAAAAAAAKSBegACAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL01vZGUuY2xhc3NQSwECFAMUAAAICAAAAEEARHYK14gAAACfAAAAJQAAAAAAAAAAAAAApIHTAgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUHJpbnRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBIaa9YqgIAAC8FAAAsAAAAAAAAAAAAAACkgZ4DAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQkT3V0Y29tZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQD1gLqvzg8AAC0jAAAkAAAAAAAAAAAAAACkgZIGAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQuY2xhc3NQSwECFAMUAAAICAAAAEEAiqb60dUAAABoAQAAKQAAAAAAAAAAAAAApIGiFgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuJEZhY3RvcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAKoG6jsoPAACkIwAAIQAAAAAAAAAAAAAApIG+FwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuLmNsYXNzUEsBAhQDFAAACAgAAABBAA6Pv1pMEgAA1CgAACUAAAAAAAAAAAAAAKSBxycCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlY3Rpb24uY2xhc3NQSwECFAMUAAAICAAAAEEA7JvR6qYEAAD+CgAAJwAAAAAAAAAAAAAApIFWOgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VsZWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAJnL953LAAAAHwEAACsAAAAAAAAAAAAAAKSBQT8CAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRBY3Rpb24uY2xhc3NQSwECFAMUAAAICAAAAEEANNbEpjEBAAD9AQAALAAAAAAAAAAAAAAApIFVQAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJFJlcXVlc3QuY2xhc3NQSwECFAMUAAAICAAAAEEAU9IbIRkNAACmIQAAJAAAAAAAAAAAAAAApIHQQQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyLmNsYXNzUEsBAhQDFAAACAgAAABBAA8Qy8xYAQAAEwIAACkAAAAAAAAAAAAAAKSBK08CAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzUEsBAhQDFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAAAAAAAAAAAAAKSBylACAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvRW5kcG9pbnQuY2xhc3NQSwECFAMUAAAICAAAAEEA3b0SKVYBAAATAgAAKwAAAAAAAAAAAAAApIHxUQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleCRTY29wZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQA8Eiyy+QYAAPIPAAAlAAAAAAAAAAAAAACkgZBTAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4LmNsYXNzUEsBAhQDFAAACAgAAABBAACk+GtDBQAAMwwAACQAAAAAAAAAAAAAAKSBzFoCAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSnNvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCQNcrysgsAAMMXAAAlAAAAAAAAAAAAAACkgVFgAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL01vdW50LmNsYXNzUEsBAhQDFAAACAgAAABBALAL+NodAQAAoAEAADAAAAAAAAAAAAAAAKSBRmwCAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hJFJlZmVyZW5jZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQDpeZEbbAEAAGwCAAAmAAAAAAAAAAAAAACkgbFtAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NjaGVtYS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAAAAAAAAAAACkgWFvAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzJFJlY29yZFRvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAMNRqtEGBQAA0goAACgAAAAAAAAAAAAAAKSB2nACAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEAQL1dqDIGAAAhDQAAKAAAAAAAAAAAAAAApIEmdgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TbmFwc2hvdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAAAAAAAAAAACkgZ58AgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NwZWMuY2xhc3NQSwECFAMUAAAICAAAAEEAuEBcshgDAAD7BgAAJQAAAAAAAAAAAAAApIHtfQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQC2Z4NeQwEAAAgCAAApAAAAAAAAAAAAAACkgUiBAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQD2dz+lPQEAAOwBAAAlAAAAAAAAAAAAAACkgdKCAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1RvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAFIGhWJNAQAAAAIAACgAAAAAAAAAAAAAAKSBUoQCAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3NQSwECFAMUAAAICAAAAEEABcMPJ44BAABSAgAALQAAAAAAAAAAAAAApIHlhQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJElkZW50aXR5LmNsYXNzUEsBAhQDFAAACAgAAABBAJqXvkcnAQAAqgEAACoAAAAAAAAAAAAAAKSBvocCAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRTY3JhbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAjYKgOUgIAAJQEAAAkAAAAAAAAAAAAAACkgS2JAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIuY2xhc3NQSwUGAAAAAGEAYQDBHgAAwYsCAAAA
---
# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-state-0
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  state-0.json: |
    {"format":2,"state":"ebd6ea357722709f","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-standby","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "users":{
    "User:standby-schema-registry":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-schema-registry","passwordFile":"/etc/cpgen/logins/standby-logins/schema-registry","isJaas":true}},
    "User:standby-connect":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-connect","passwordFile":"/etc/cpgen/logins/standby-logins/connect","isJaas":true}},
    "User:standby-rest-proxy":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-rest-proxy","passwordFile":"/etc/cpgen/logins/standby-logins/rest-proxy","isJaas":true}},
    "in Secret standby-logins, key schema-registry":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/schema-registry"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]},
    "in Secret standby-logins, key connect":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/connect"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]},
    "in Secret standby-logins, key rest-proxy":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/rest-proxy"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]}
    },
    "connectors":{
    "mirror-orders-source":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.mirror.MirrorSourceConnector","cpgen.mirror":"orders","source.cluster.alias":"orders","target.cluster.alias":"orders-copy","topics":".*,_schemas","topics.exclude":"__.*,mm2.*[.]internal,.*[.]checkpoints[.]internal,heartbeats,(.*-)?connect(-.*)?-(configs?|offsets?|status),.*ksql_processing_log,_confluent.*,_?cpgen.*","groups":".*","groups.exclude":"console-consumer-.*,connect-.*,__.*,_confluent.*,_?cpgen.*","key.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","value.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","header.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","source.consumer.isolation.level":"read_committed","replication.policy.class":"org.apache.kafka.connect.mirror.IdentityReplicationPolicy","offset-syncs.topic.location":"target","emit.offset-syncs.enabled":"true","sync.group.offsets.enabled":"true","emit.checkpoints.interval.seconds":"10","sync.group.offsets.interval.seconds":"10","refresh.topics.interval.seconds":"30","refresh.groups.interval.seconds":"30","emit.heartbeats.interval.seconds":"10","heartbeats.replication.enabled":"false","sync.topic.acls.enabled":"false","sync.topic.configs.enabled":"true","replication.factor":"3","checkpoints.topic.replication.factor":"3","heartbeats.topic.replication.factor":"3","offset-syncs.topic.replication.factor":"3","source.cluster.bootstrap.servers":"orders-kafka.streaming.svc.cluster.local:9092","target.cluster.bootstrap.servers":"standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092","target.cluster.security.protocol":"SASL_SSL","target.cluster.ssl.truststore.type":"PEM","target.cluster.sasl.mechanism":"SCRAM-SHA-512","tasks.max":"4","target.cluster.ssl.truststore.certificates":"${cpgen:/etc/cpgen/connector-secrets/standby-kafka-tls:ca.crt}","target.cluster.sasl.jaas.config":"${cpgen:/etc/cpgen/connector-secrets/standby-logins:connect}"},"state":"running","autoRestart":true},
    "mirror-orders-checkpoint":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.mirror.MirrorCheckpointConnector","cpgen.mirror":"orders","source.cluster.alias":"orders","target.cluster.alias":"orders-copy","topics":".*,_schemas","topics.exclude":"__.*,mm2.*[.]internal,.*[.]checkpoints[.]internal,heartbeats,(.*-)?connect(-.*)?-(configs?|offsets?|status),.*ksql_processing_log,_confluent.*,_?cpgen.*","groups":".*","groups.exclude":"console-consumer-.*,connect-.*,__.*,_confluent.*,_?cpgen.*","key.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","value.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","header.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","source.consumer.isolation.level":"read_committed","replication.policy.class":"org.apache.kafka.connect.mirror.IdentityReplicationPolicy","offset-syncs.topic.location":"target","emit.offset-syncs.enabled":"true","sync.group.offsets.enabled":"true","emit.checkpoints.interval.seconds":"10","sync.group.offsets.interval.seconds":"10","refresh.topics.interval.seconds":"30","refresh.groups.interval.seconds":"30","emit.heartbeats.interval.seconds":"10","heartbeats.replication.enabled":"false","sync.topic.acls.enabled":"false","sync.topic.configs.enabled":"true","replication.factor":"3","checkpoints.topic.replication.factor":"3","heartbeats.topic.replication.factor":"3","offset-syncs.topic.replication.factor":"3","source.cluster.bootstrap.servers":"orders-kafka.streaming.svc.cluster.local:9092","target.cluster.bootstrap.servers":"standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092","target.cluster.security.protocol":"SASL_SSL","target.cluster.ssl.truststore.type":"PEM","target.cluster.sasl.mechanism":"SCRAM-SHA-512","tasks.max":"1","target.cluster.ssl.truststore.certificates":"${cpgen:/etc/cpgen/connector-secrets/standby-kafka-tls:ca.crt}","target.cluster.sasl.jaas.config":"${cpgen:/etc/cpgen/connector-secrets/standby-logins:connect}"},"state":"running","autoRestart":true},
    "mirror-orders-heartbeat":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.mirror.MirrorHeartbeatConnector","cpgen.mirror":"orders","source.cluster.alias":"orders","target.cluster.alias":"orders-copy","topics":".*,_schemas","topics.exclude":"__.*,mm2.*[.]internal,.*[.]checkpoints[.]internal,heartbeats,(.*-)?connect(-.*)?-(configs?|offsets?|status),.*ksql_processing_log,_confluent.*,_?cpgen.*","groups":".*","groups.exclude":"console-consumer-.*,connect-.*,__.*,_confluent.*,_?cpgen.*","key.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","value.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","header.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","source.consumer.isolation.level":"read_committed","replication.policy.class":"org.apache.kafka.connect.mirror.IdentityReplicationPolicy","offset-syncs.topic.location":"target","emit.offset-syncs.enabled":"true","sync.group.offsets.enabled":"true","emit.checkpoints.interval.seconds":"10","sync.group.offsets.interval.seconds":"10","refresh.topics.interval.seconds":"30","refresh.groups.interval.seconds":"30","emit.heartbeats.interval.seconds":"10","heartbeats.replication.enabled":"false","sync.topic.acls.enabled":"false","sync.topic.configs.enabled":"true","replication.factor":"3","checkpoints.topic.replication.factor":"3","heartbeats.topic.replication.factor":"3","offset-syncs.topic.replication.factor":"3","source.cluster.bootstrap.servers":"orders-kafka.streaming.svc.cluster.local:9092","target.cluster.bootstrap.servers":"standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092","target.cluster.security.protocol":"SASL_SSL","target.cluster.ssl.truststore.type":"PEM","target.cluster.sasl.mechanism":"SCRAM-SHA-512","tasks.max":"1","target.cluster.ssl.truststore.certificates":"${cpgen:/etc/cpgen/connector-secrets/standby-kafka-tls:ca.crt}","target.cluster.sasl.jaas.config":"${cpgen:/etc/cpgen/connector-secrets/standby-logins:connect}"},"state":"running","autoRestart":true}
    },
    "connect":{
    "main":{"url":"https://standby-connect.released.svc.cluster.local:8083","loginFile":"/etc/cpgen/logins/standby-connect-users/clients","truststoreFile":"/etc/cpgen/logins/standby-connect-tls/ca.crt"}
    }}
---
# Source: cpgen/provisioning/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-config
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SSL
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
    logger.0.name=org.apache.kafka
    logger.0.level=OFF
  login-SCRAM-SHA-512.properties: |
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/standby-kafka-tls/ca.crt
  start.sh: |
    #!/usr/bin/env bash
    # Makes topics, users, connectors and schemas as the values want them. Its arguments are those of the program.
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

    # The watcher's container keeps this folder when it restarts.
    rm -f /tmp/ready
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
# Source: cpgen/provisioning/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/provisioning-watcher/configmap-watcher.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: standby
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SSL
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
    logger.0.name=org.apache.kafka
    logger.0.level=OFF
  login-SCRAM-SHA-512.properties: |
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/standby-kafka-tls/ca.crt
  start.sh: |
    #!/usr/bin/env bash
    # Makes topics, users, connectors and schemas as the values want them. Its arguments are those of the program.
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

    # The watcher's container keeps this folder when it restarts.
    rm -f /tmp/ready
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
  checksum: "842ac0b90089f0213d85190c1a043fb9"
---
# Source: cpgen/mirroring-orders/configmap-program.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-mirroring-orders-program
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAZGV2L2NwZ2VuL21pcnJvci9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL21vbml0b3IvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAVAAAAZGV2L2NwZ2VuL29wZXJhdGlvbnMvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAcAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QSwMEFAAACAgAAABBAAtG+gHyAAAAVAEAABwAAABkZXYvY3BnZW4vTWFpbiRQcm9ncmFtLmNsYXNzVY9NTsMwEIXfFIjTUEqhwJIVErDBSw5QFZEFFAmJvXFHUapgR/6pejYWHIBDIZwIFfBinp/ns2be59f7B4BbnAoMCGdLXkvdVmzkg6rNxZOzlVNvAruEyUqtlWyUqeTidcU6EHZcNKleXb8QivlGcxtqa7zAkDDt8drKcrHtCOwTLvtGDHUjtTU6OscmyPmGdeyYP/AB4fx3aGkCOxfbwMstk8Y+2+g039UNE4bd0jfdF0L+yD7cWx8Ejgnj/8EIo9IYdrNGec+eIH6SZkAKhO5QyryHLHmRXJ5ecxQYJR0nP8AhJr0eYZq0SByl+0mWfwNQSwMEFAAACAgAAABBAEQJrqg3BAAAkAcAABQAAABkZXYvY3BnZW4vTWFpbi5jbGFzc41Va1sbRRR+B0IWwlLCrdxpWtISENlaL9UGW4GCDSSAJFBrbXXYTJIlm908u7Mp/Aq/+g/6uX6gWJ/HH+CPUs8kgYCNPn7YnZlz3nM/c+aPP9/9DuA+KhF0oFNDSEcXwgzRI17jhs2dorFzeCRMyRBethxLPmToTMwfRNCNHg0RHb0KPpUXNcOsFoVjVD23ZvmW6xjZUiDz7iuHQbMcX3Lb7kUfrmno1xFVUtdbUhluOfFdzy16vEIWvMDRMMgw1kKYbqVCSvdEIfC5rWGY4R7RjAL3pfCOK7ZxxM2y7yqkJ4xN2pE+U/i+5RTXj01RleRUD65jVMOYjnFMXAkze0J6lG03oGBH0nWO5Rq7nuXIrPQEryQjmMK0hhkdNxBjGGpJXxhgiBSFzJBZXhQMw4n59CUbkpQVSc0AbqlEz5KhxPt8ld7buKNhTkcC8+3SkPPc4NAmA2Ger1kmbeYvK8qVPPcVJ0CyjflBqvgHOhbxIcNohZfFmuuYXD61ZIl2VChH+gx32jnWLhYDdzV8pOOeCmeoTdqo/lV1sqmmnzBcu1p1DZ+RMdcrGrzKzZIwyrxQ5udxbqnDRXI1fH7JRGrnEuMBw1ydEUjLJmnHDDxPOJIqI8xAYS7AESzjSw0PdTzCV1d7oB4T+VvjdiB2Cv/IQuMmtMuChlWGmRY55VBPekFVivyF2W48ZohlpVutivxSLFcSMUccyxj1eoz8lZYTCH9J5XNDx9fqfnQV7MAvRZDCpoYtHWlkGAZaVvYCkqqIRstdHEautFyTnFRadnTs4huGUInb1OOhRGr+gILdW9/Yz66TcyzF0HfeAgcqBZ3UKh2EXHPzpLk/bTliO6gcCi/H6903mUi3v8NJpbkvK+lKZni1iY5k3cAzxYalDj0KvqQcZejdFj7dGaWYOi+66rrSlx6vZoQsuXm/P4wfIvgRXMOh6luTId6K0HJqblk0K9Fo5Q1uStc7Yfj5cvmawIbSJ9zJ28KPp123HFST75f03wRzJ1XRBv78v/ukqWKNhmDWkiLZDZWCjZVUev3xgxhj0FOOI7w1m/u+oBxozTxqsBhu/68YNJSv9GA7KM2LBhh38TFNfIBhAnvI0ppTtcY+fR3qDSDKAVGmaWW0di28BXtTF3hK/3CdOEyvQBTfNqCsGyGohnlxBi20vPArdJqmy6+xmvkFI79h4NniKSbf4uYZ4u+wAJxiqYvYs4q9eIbkOfE1ooo0uEb7Afy0TPtTrJ/hyeQptt+Q6S56RqI0QxvrUH018Glzvd9cv6ivq1iheJTLm1CDb5RcHCPOBD1ck8SPk4Yp0jVNxmeot+IkeYOyE6PhECfpm1jDLWxhFjs0k/cxh+9pJj8jTeMI/UXCHRr6KEUapl7St6dhRac8fFdP5nMCg050FfCCdt20e0lfHgU6DRKij8pQDHejhCPYGP8bUEsDBBQAAAgIAAAAQQDNXW8sMgQAAEgIAAAWAAAAZGV2L2NwZ2VuL01pcnJvci5jbGFzc51VbVMbVRR+Li9ZWJYSQqGttRUrbZNQWKFqtcFqicGGJhCTNLXWt5vkEhb2zd27DMz4X/wN9kNL61j97PibHM9uUpIMqaMyE+7Lec49z3nuOXf/+OvFSwC3EKgYwrCCEQ2jiDHE9/gB101ut/Tt+p5oSIbYmmEb8g7DcDJVS5DXmIZxqLT2ApthKfm40HWqSM+wW5lUoSkO9IbbErZe5Ia9UPKclsetjAoNkwrOhEdMMZzphzFcTL7OM1VTMM1wvmtuOJbl2HpZ7AQ+N8cww7D2wOctcXueQMsRaLloeJ7jzRfz5fJ2eWkjX8jNZwv53Fa1PS/mquV8trJU2i5XVcQxG+owxzCbHJBUbRzncUHBGxou4k2Gy10uruccGL5BdHzJpdA3fYeyiRXvlkq5MolUILL6Dvel8A4tU9/jjX1C6E0ued2wmx2xi9x1hZdRcLnvJtrxJzCPtxVc0fAOFhgSkd02HH3HMIVe4nKXYcjZYcgM4D7wjk6fkAmDXNNwHUliL50NMhCVZAdL0HCHCKZJom72ViSy/tDx9lXcwJKCZQ063mVY/A95M4x7gjdr3Awo6M1kf8yeBLIm9/1X/HtqlaprFTcVvKfhfXzAcO5UrWRNQ9hU0yNhIIYbyUEadA4OpGHqVH3ETBrCp8M/xEcKbmvIYI1huhs9b0vRCvmPudzzRT6MMLCA8iru4BMFn4blf5dh7pSEFSlcn2Gltw161M0MppYPSzOLzxTkNGzg8/7qOSL1LWpXJwh5nahaIk6SmAlqrjHkSf2sY7mmkGJZxX0UFBQ1bIXNMDPAhUFxw5VpKyhRvJ6ujeiSxlmnSfc4VTBssRVYdeFVeT0spxEravW5gQ9HjWHS5Fa9yRdC2ALV0GRFUtlQjXT81dxhQ7iSms1X8KiHXn77xKLgMcP1rlgNx24EnkeXr+cORSMIMT3gb6iZ++/T8wJXiuYJhsJWnMBriHZLTLSzXA6dKPt1x5G+9LhbFHLXafpTMdRVNNBUIDTsoMVwpXu+YR84+0IvRGmSB9/hDel4R3Ss1bv6s7eGOk7tAPe43TSFv1BwnP3AzZzW8XWO1SNX/D9jO+Q/+6ZOW7PcNCuGFJk4YqTKnopt7Gt4gCqDlrdt4UXdLOgq7b6G6H38qdg6MwU/MFz9V6oo8PtudRCUHrk2GCvEawjh3zCN9C0Ewxe0ukQjo3E0/QzsZ5owlOl/LNoM27iCagd6rQNV0y+gAMeY6OLV6PApws/G1TB7Woc+P2IkstxPv4z9hMlfEH+USDzD2d+e4Fx6eHX4V1w6xlvPcZUe/NRTLP6OVGExPfLKcIyV9OjqMW4d4+MnWE/ce4rNMOhQFHSO8gB91OKYxiISWMcMNnEWtShLFsfD8GtO0y/xFb6m8dvI9Tt8H+XGwGlvFwb9TNpJkM2ifSc2BhceJC78DVBLAwQUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzdVNLb9NAEP42cbKt4+ZZ2oZQ+uCVZy1OCIK4VFRCSptKqSohTo69tC7O2vKj5R8hcYJLi0DAjQP/iAtl7ECVQLDlnfXMN7Ofvxl///nxC4AH0FWkkOZQNGSQZSieGKeG7hjySO8PT4QZMmQf29IOnzCk641DjjmGxQQUhbaj7/uuJ/zQFoEKHhfKMawkYWm7+kvbEXrfE7LvhbYrVSwgz1HQUESJoTKN26ElYMhLcfZMelE4CH1hjBh26r1p4L4RHndf9P53SrcxDlFkok435lfRsIhrDIrjGhYRrc9ENg5VLGOFo6rheixKZQaKIWM6biA4bvwBJKodHPvumTF0hIoabmpYwzrDgmFZg8jzfBEEYuLg6YxuLO8mw7IlTnXTOxJSN93RyJX6tmMLSa1Qtl1LMBR6thR70Wgo/IM4kQJEieq2Z0r1W4+/+tUlWoPQMF/tGl5ShaPBUP43n0F9+toUibYBR3tSj/5VhFADN/JNEbeRITemvBUjcR8bNGXxlaKb5gwMt+htlSwjm2legL2nDcNtWrOJM4d53MFdSoihb5NE4OEn8OcXmO8105+hfoC222qfo9z+hnWyS29Q3aN9ebzPPVI6VeUcq52vrXdUoIQlYlKjok10yKaS46jFtOYxhwIhioQpEapAP0cZ9yiiQ7kkB812nYNzGg3GUbskgsqVixyJl/8g7k1KUsi26OkkH731C1BLAwQUAAAICAAAAEEA/1Mu33UJAADYFQAAIAAAAGRldi9jcGdlbi9jb21tb24vUGxhY2VtZW50LmNsYXNzpVcJfBRXGf+/PTLJZpIsSzhCOAqEsgkJy1GuLKWQUGRLCEhSkEjVye4kGTI7s52ZDaReWKut1tZbaT2qWI1W1FZbSII9rFq0VqtWW8/Wq5711iq335udze5md0Oov1828+a9913/7/++983j50cfArCGlfrggluAR4QXJQz+/dKAFFIlrTe0o3u/HLUYStYrmmJtYHAH63cLKGWYYm9KWooa2iqZfdulhA8C3GUohyigQkQlqhhmxeSBUDTRK2uhqB6P61popypF5biskVKvIUX7TYaqtowu0hPmOqaICHAFXlWXYmY5qjFNwHQRMzCToTqzv1VXVfJQ0TWGUsWSDcnSDYbpwfospRFnPlyOWagVMFvEHMxlCORvYRD6JLNdPmjZsXZxictEzMcCBo9mT1endWchFBZQxzBbN3pDUkKK9smhfqmnX0oH3a7HZB8W4nIRixFkcCkxW33EhwYsEdAooglL06DaeiOaJffK3J8BSU3KO3p4UJFsy86OMFe8TMRyrCAXOaTjXeywDEXrpeCvwCoBq0WswVqGihzQyZ1EkoJbG8yPLX+mIADNDKF8AFSFcm2GpFhc0UKdekKJbpbNqKEkeM58WIf1Iq4EMcuXkAxL4bNEiUBO/toU0yL3N3IObGKozF0R0MrQUAx62+TOtOqI1qP70IKrRWzhRksNOaEqUcn0Eee2iojgGkJCiZELwWBbIZqF8xzjOWwTsZ0ntlTRrN08XwE6WTtE7MTLicNSIqEOMszPCaonqdkKQy3KFmdop6hDRCeuJam4bPTKDHsmlZGLKC6YsD0MUzNimwxDGuQB+bAbbo52l4hXYh/hIcWIrtMK+FHfxcF8lYhXczDdimn4IKFbQFREDHJOlUiJELCVhnx9UjHkdl1rT6oqw+WFNOdPBcDQyyHtY1gaHFczCiKbhet+9AtQRcShjasfceJd6uSXRe0XOisMq4ITKqxvK6TC5mhCxPWcCh5TuUHmE6YIC0mqoaZlyFKcoTaHB6lZfkjpQRoO4KCAQRE34LUMM4rs4+r7FTq1s4PXFFcWoLr+eo7YG+hoBsfzdmLIAnDjEJd9E8O2YFvxOh6+NL08FW8WcRPPQ4XVJ2utadD5ylv5ys3j8psFcFHcD+BtIt6OW4mFcekgQ+MkFOywa5Ck0gm+DbcLeKeId/E6H8jfwlCuG1erptzZZ+gHeFbfI+K9/HCUGHJcH5D5yX2/iA/ggzTVLw92yFRMp+QkmqbI0TtgCrgzp/zSQgAefFjER/BRyqwlmyS8bHIJ22nIMSpglmyD8DERH8cRcqFHUS1+e6wryOOM0ETk8eIQ1/lJEZ9KAatoPMxPi/gMP9vuXplq72dz+oXUVRNACT7Ho/k8w44JuRPJv6YmEeW9Iu7DF6naStrgdsmK9vHaepE4u3hlul/EAzhG8FAFklSqRYsnd9118ethWMQIRumiMvskQzZ3OTdtJC9NtPvLeFDAQ/xWfzjnVm/RdVWWNH6Xd2WXOGfeLiBfEfEoZ1ZpVNcsSeHXYVmH0qtJVtIg2FfnVr71BTqCfFA3hBnWXJJgeopLhopchUUuyN3E4VbqeHhnp2hyezLeLRudUrdKMxUdFuFG5p33GwurXt82UStFTk1aasL+gxRxb697iU6MbwUKQcrxc+nUvV0VLKouv0cJR/LaDIbO/09DMe/q8yhceGd9F/ULqhTvjkl1mSNQd0WWhmzKFdDBNZQ7GvSeupWZdjMTZiGxAgclR9GKTA8xsaJc+8tz3pbRye7Qk0ZU3qJwZlaOVamlXBOVObJtUY2UEttlq0+PmVUl+JkPP8ezAp4T8Qv8kmFBxqiiDej9cqjNNkASUo8UpRuI+sDyePbbE9klyBFKGdgqaTFVNuvadL0/mShwqosJdg4m5Je2mDI5sWx9/mqrpKod9PUV9mMtofIb3hI/L+K3+B1dE2aS2hVvMBKpj/jxB4ZwcHKVp9C3jh9yVRmG/PhzpkG/qBB59FdewP8m4hk85cc/JiGb5lmVgH9x2X+LeJrL7iNl/+UTp0T8AD/04wyv5QW5RqLn+M7zIr6Pp6oE4hfKGRPxXXyPQYxommy0qpJpyqbAPAyLJkUDgdEX+tyJt9IFl9pMH4Xl1AOCfgH+QU4d9Fftt6/ReyDr/esoo7EXj9H4JMBM6kfKaOWFhuNgDScg7D2Osgfgywz9S0YwlaG9aQQ1jLqaDTSYx/AIFjZ7Gu6Hr8ZzDIuGUc+foRGsdGMPTfvT0276pWaHLjzcmKtqMK1qXbOH7w+P4CqGZm+N19lwLR/ZO1qaS2pKjmHzMF6W2iTUCM6mJj6yNzUcw7bVpdz6tFIy66HfKNpBt/kuD7f/5NCFoaELN91nI/EN+r8aFfR/KmHgJ4ymYBaqsQrT0Ibp6MYMyJiJQ6jBEVp5HrX4PWbjT5iDb5LUOpRewHx4BJQLqLb/ZgGn0XoWJTQ8h3kC1tmDOgEtNDiFlafgOk2mU6l4nICnz9BUIqDQ00PPVSewm4B/RVuDjdX2RifKuY1p2NuXNKWgHcFeFw/ruSX3jkVUSd08cBlKybWVWGB7WgnXORBJN5ITp7HQMf8t4sET+LbDg9vIuEDzZ5akQG6n53X0tHPs3zuM1+wZRQ8wDKXZS2nT6YvkbkRpRL2nbwQDbtR4RvE6e0dD0yjeyGG/0QWewbe4aHyLC8fwDidJJU3TSuwI3u1K0cV+dY1P2B2OpSOIcaqN4H2M1g4zkIEP8W13ucCNfcI2O2bq7oKm9mabyuPG4aYMiD2UcmAxgRgkUtSjjqrcUjQSNZqwiUbbEMIuLMMeGu+jo9eLFTAJ7lupab6ddh0mYh3FGvJpLR4kojxKz5NopuoQxrNYjxdxJU5hg52carjPc4ZstP/2n4Fyhj6PUin6Dng0ow5DZEoRZ8hyDkWtHdKQiwhxT3vTY5jTaGeioZbQOMqj+oKLSCN4huBxHx0LLGAraKGgWonhmymEVtsJH1xnERJwz8Z0nXjS7+Llizhy0pZIkXMeMW9b7V2YyV1osu03DuNL+YZKSBBkgCv3wjVnIyN9VBwdfYuIpZynFQ2NpJCodnwYJzj+LEt6rd/HK68jspI08wLnb6B69IgLdxaxuSZts9K2+fSl2QyRzWfGRFY7NqeOs+kIZptdmmWWzPzIXv4xfkLPrXSwfkpzv8KvqYDw0R+piLzgjP6CvzujfzqjF/EfKiOpubNjcxdwmrnsVDHmZl4moOZ/UEsDBBQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAZGV2L2NwZ2VuL2NvbW1vbi9SZWZ1c2FsLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgaJlNQy/eSC9NQ8/eT83Nz8PP2g1LTS4sQcRgYW5/yUVEYGfp/MvFS/0tyk1KKQxKQcoAhXcH5pUXKqWyaIwwNVrweygcGQgR3oQBBgBEKgE4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAp/m14NIFAAAjCwAAHgAAAGRldi9jcGdlbi9jb21tb24vVHJvdWJsZS5jbGFzc41W21MTVxj/HYJsiEEgoqCteqwoAWLiHRWqYkRNy60EsVVse0hOwprNnnR3E8Te75cnH5XnzvjSB/pCHR4640xnOtO/yen0O0u4GovJzDnfnv2uv+9y9p9/l/8E0IdfQqhDwEB9GDvQwNByX1REwhJ2PjE2c19mPIaGAdM2vUsMgWj3lIEgw0nl5BOiJDKzMlEQuYJIZFSxqOyEdBzluIkJ6TmmmLHk0IOMLHmmsg2EGK5sI5ayK8IysxOyZJkZocWui4ynnA1awgyXtjUuXNfM20Vpeyl73FF5R7ruBh27GM5voyMtM2XH9Oavma4OI7tBuoVht4+RqRKpsQ0vIgxd/ouyZ1qkzyYVDvmQGHpA2jTPGnMIbdhjYG8Y7ehY1edjPjnrqDltkiGYl15SlF0i26PdwzV4+rWe/WG8gTcZQsQ+QoGKPAm0bRJIUzbsfL/O9MEwDoFXlVsEFFnfxOsfEutbOGKgM4yjWnfzlvcMTSSfNoslS46KogyhC1ED3WH0aPaWraYZdrhElIKIkelpt2d6gpYg4gyMa+ETYZzEKQrCodyLjBy0LEpS9OUYXj6pEWgQZ6hYp+OdQZxjgDZwPowLuEi1bEk77836tZwyMMDQkZWVRKaUl/ZqDUw6qkzoarFLYVzGFYZGtzzjVkPZG02laqLbhauaPcmwJ1qLI0INNxTGdR1oe1EUZJJqRHi3TW+WKNcTtucauFnLpQmZK7vCioDhHa3hXYZjNdCp6VY/RsIYxRgF78iizM4zdEdrllNNn+swFMQEw3Ge9oTj8aJyJJ9xVEE6bowrh89Ro0iek3PS4c5K67rxICYZzvK09LjfX3FR9maVYz702zrGXcW9WeGtKuLUiJkCH0wOu3EDUyS6TYMOblS31ldBvM9wmU/Omi63VN60eVHMc1t5PKu46V3kGnUiuOBuuUT+Unc5XOXIl7WYyP4dhnOvYZ96uzqmNjgwzdDJk4o6P+P5ammUOITCHGWZnlcdIysfMvRtY2VcEZrzU6aytpr5mGGA4lzzms+KiqSwSr4EF3lhUkX5Ma/kZ06jrSO3LDWng5xhuLiN+Vs2oVRSjiezU2RjswdZAkl74K77IKgyPKW4srI8R5WhrZdLeUdkpYaiyHOm43pxXZK5MPKgNjQoQeP+ROl4RU3eCeI+Q5wPK1XgYgVTgtBdTRtlsEJJNHNVdIXr6fKj+dG2KQ90tZSlSxPHGB4bvTGUpvpkKRpkq603pd8HAPaIoT6psjRFm4dNW46WizPSmVyZyU3UA5nCiChVnxtEtmJmiAilVdnJyOumPg1XJ0hcB0Tj8KpSHk0PURqRVLVZt7kB8yE8xKcGPtPd/DnVzHrspl0hOKsNuDIiVq5BatzHG0GqMq4ovSnsrCXdTg1TuVRjTr5KcHK+JGuw3x3e+iGwaTxUVSSpnNJUXjRyvyRkGY/H45wF8TVDHaMsfEuDlsUZQZKyben4l4ekIfcDw9HXCsTATwwH/5+V0rDCTHdIP80ryiH2owibdkVPdSihnlb6vqGTT+jkAO10MWBHzx9gv/sCDq0N/uFuNOrarLKOVFm7e57DWMAh2hoX0EHbzgW00ta0gBBtzU9g1D9FfeA33+K6una4Ph04EtAXCTyMVVX/RV5RwaFC4q1PSMsSdpOGnuHeJez7G020HVjC4acw9MFIbAnHIr2R40tIRE5HztKmj/paA/xXHIgFWtmjJbwd84/Yo+wSBpdxjfzvfY4bpDy2jBSwGOt9huFljBO55udBGLRytOAwjtHFfwGdSNLFf4+eCnSraf870LDrioG2F2ilNWmg6wX6aG2i23V0LaLHVbBSGqUnaIi8t6gR0lRaU7c0dVtTH2jqrqbuaeojTQlNZRZ7nkFqylyMFNadjGMnrb1kLkYfPcfpmydOjp9AlJKewCn6nybHz2AAZ6mjzvlON8IINfo/wrnsq6pgjvY2en5Ann7hr1/56zf4DvpbgeF7/Iifse8/UEsDBBQAAAgIAAAAQQCNvNhfCgcAAEAOAAAhAAAAZGV2L2NwZ2VuL21pcnJvci9Db25uZWN0b3JzLmNsYXNzlVb7dxtHFf5GtrWyss1jkzRVExKlcVLZVqymj9BYSWjiOI2C7NDKjUkCtGtpLK8t76q7K9fh/egDWp5teZVXeZRAgdKCY8cOlMCPwDn8yE+cwzkc/onSEL5Z2ZYUy8X9ZXb2ztw79373u3Pnz/9deBPAe/GnKEJo0dCqow1hgY3j5pSZKpl2MXVmZFzmfYHwYcu2/KMCLYnOsxoiArsKciqVLxelnSq7zpTlWY6dmrDsQion3SnptiOKdRp0HbdgvcDW2vZJy3UdNzXsuBMCWt6x7eCIjmwzi55v+jLVbxfKjmX76Sg0bFRubhK4M7EWjc6z7diMLRq2Kk9uFdi+wpO+qguO6wnsbmqzLq60Cuw2HTHcLhDN16luzAa4VXyrlMpanp9WB+/Q8R61s802J6WnYZfA5tq2Y65rXlR7o9iJlnW4A3s0dOjYi30C6xvNCUQsX7omDxO4NdFZd1pmUZ5ehwQ6NXTp6EZSwFi5hYiPmd6gnPaDXJ5XGj06UrhLoNUOxFuWbNcxIK3h7gZi5HzXsosR3EszD/YPGSTSQZ1cul9g26Q5IYlp3vSHLX+MM6bE9onQvkT2ZgvpzpUileReHWkcpk+etAsCjzXRfEfJotud/y+dHcds74kgq0fxPg0P6DiG4/R0bWosDEW3CmMTGQMCB1UO+3WcxIMExizQ9a2JJm6dj/K8jI7TeD9jLDoON3Yl3pW3AzoGcYbaI07hokBnNu9MpkZNj4meniylxs38hEftgumbI8rCaf4NOgWZjuAhgfZl5kaRw5CGR3ScxTCrao1meHDZ9McEjjRN6tqdOcfiCGpWOXJBx4fwYcJqekNNyLhMkAN4VMdjCuSwfLxiljyDV9iIImBe4P41kaWJ3QgYVptvehOecmZPBIwvZBXUeeM6JlBi+UyZpYo8M3oTm5f5tsKogRbYyjNH4PS7pfHqvmp4XGBTrcCHXClzkhdJuXqR+DoqmCIJi9JXJMw0KWoDrTgYAdkTJh1GLdbzxwi5AqDH9DyraMtCT9F1KmUvgk+Q40mFxKd0fBqfUVkrlyzaTjQJKtN5YaVQufU5HU/iKaLqEMG9iQurQli7RtfhGXxewxd0PIvnBG6pLedUaGFW2bESMxNL1Gn2OaUSrbF+WGwRfEkAys5XdHw1YI0rJ50pGcHznJ/oz/YP9RvsKgdZGDmGzZJ2pWpJja4cXhnT0bTA7fWNqK67sfewSvqCYtmQtWw5WJkcke6QOVJSPLMdP2PzkNUvxRoGDDvns4gGzPKierR/Oi/LKkB2le8vdRXLSWXOLK9oeFlgZ816xmY9upWyLwvLe5qXy80OrBJ5uEoOErGhHzEvaZXdm2SrGGlzpacSGc05FTcvT1oqvA21ptyjtNh8jjuO7/muWR6Q/phT8DaE8WoUv8AvNfxK1ddrxLJ2gGVPORNy8ZxqNzppKntk+7fqI17cWDV6yrQLJel1ZB1nolJ+59psUBy6WJZNtq/O73oTfWaplGNz5wX0OusvVXtVpESq2mAi+I3AYX9MujJueXHbiS9vioveuCdlnIvxklOMO6PBdLmB0I/4aWckghmCWKel7IgIZilVFU8BNZekV8ioRj+CazGCBV4mjQvO6CjzRxLoGUrdvhKvDsnfcLVZaXiTXFgT3hquNfC12VbarW7GXXxehfjuCMFQLzvODPXWYhd+MZB+nbcbWNTfoOSbnD3Af7V/R9ccRNdVaOe6Z9A+hw2XYXRxuu0ytr/BdfIjsKW0N3LcxHMMbOcIfBsv8TqnNTFNy+2U/Psqdp6bQ3ygawbb57FbYHD/PO4U3PoXTvYLXMOB3lauGsY9sdYF3EflWRzqbYu1zeDIJvHiy9iSVAt9wDxOhDB86ca1WNssTs0ga3xgFg8bH+Qwi/O94Vi4exYfeQmbqRALL8BcUlG2skYh2Dfaq8W0RRf61SzwIdcbiUWWLFWt7E1SUqTkCizaW15dwGTNlblLN+5Ovh4AqmA5TkiAbYjgNuzjI/gQAT9BcB7GDjzCR2wJu/AU4ngVu3GV9/1fsQd/5/cf/P8nOvAvvm2/QwuHoF2HoeEODYnrOK7hgIajbyPFydtYT+F/cOoGz2zVsDlYVBuBtyj6LtXD/H4PP1jM9A85/gg/rmYGrzFnKnfjV1FmZtxsFXuVn9Z5eCGVkAU8UU0DYSNiA8lFvHqSS3ANdu83phX4H62CYnw8NItPXsFn5/F0AMzfuo0vzuPLnHfX4NnJpyvQRXi6+URLEq79fEgk8Sh6MMZXtgp9PULX0a3hGUb0Fu5pEs9POL4SyFQ8RxgN2xd2B3F8TcXRUovjhWocpMtwjbzRgOj3Mg/3NZhvwU+DAy7hZ/zuo/zn1Ph1ML4RjL8NxsvBOBeM88yjKocQA9LwO+b89/gD/ojY/wBQSwMEFAAACAgAAABBAA2Cfqn0DQAAoSIAABsAAABkZXYvY3BnZW4vbWlycm9yL0NvcHkuY2xhc3O1WQl8FNd5/397aFarARYJAQvGjLGMpT1YTgES4TQYgSQUi4ARxvawO5LG2p1Zz47Ast3EsZ2kdZO4bagTsHskbUPa2qndGlmSm9Q906Zperh306b3fbq3a4d+7+2stNpdFpk4P/20+96b7/2/+3vfm/3yN2a+CGA7fSQMH/wKAiqCaCBEHtDP6amsbo2kjp19wEi7hIZdpmW6uwn+9o4TCkKEpZJo3DWzqcN6YbRPz4ehwN+IJqgKFqlYjCWE1oxxLpXOjxhWKmc6ju2kDtj5CUJo3ErbedPIEJb0ziExSrdAWKqiGS3MtmCPO2mDsKK3CmjQzBiSuFXFckns6s6I4YaxElEFq1Ssxk21JBAbBTXzTxcIHe3V2P16zih0d9SQ7GYBuyQMDbcoWKfiVrQRVlYB3GWkbSfD6OG87rima9oWT25pr0As59BrFlzJYr1AvZ3dUPlQaNahIoY4QXFKHG5q76hWwOPPW5LYoCClYiM2EZZXG2PCEkYIOIbOvojXsEUJqpY1tqjYKtwcLAiYJnRiu4IdKnaii7BoHj1bfMyYGDQ4mJa2l2PxUreCXVURNShc2Y3dIij3EKLltjtgZ7Mcl2zV7o4TTdiH/QoOqLgDB+exldwaHcPVTWtfNlsHZKiZM+FOFYfRw4Lq6bSR560Ha5hDxG93HTcOc2QLTCa0CuM5w+luwlH0KuhT0Y9jhMXzvcquHLadg3p6lKC11wXqOCHi7r0q7sIg23zYdMR2rV5QiXkzCO8Tqp0g7LiWRjVV2G+WKdGJu4UGpwjraopZRixKxGlCyxzVPsfRJ4S6YQzBL9S4VyTSfZXBUJTXB13Ie5awt1K5ypy4vtxHkVFhYJgNbRYO5vLuhKxi7HE/RgUbk7CnDptrOriMi1BoTEUWOU4lwxJpefu1Qq0COsxpZKvI40EWMGOOGAWXd2+v4SdZ8K7r6wAKQikOjNx1lFrwdEGGbuY0PafiPB5iE7iGiMzdN2LVAcfImGndNaRRH1bxCB5lxEJatwgb6yDWQBC14Sjer+IDeIzPHNM1HN21Ha6D84Kux1vnYHkcTyh4UsWHRLw0V5Owj0b1Qr/xkCtoP6Li2/EdLJ3FC4RlJdSyo5NL23cS1tvOSErPc5IbqTF9eExPpe1cjmU9Lg6hgdIRIZLsYyo+jqcJTWnbEnWrcNTggG1tr0buGBL0363ie/AJDukRUezW16KrJdT3ElbXPgzaxGcjLuCTKj6Fi6xdWh7ZdCSMZ/Gcgu9T8f34gVIhk7C9tjXCpjmnZ8eNY2y5lvYj5VzFY1lBPq3iM/ghFjY/7spiVCXZgsQXUD+i4rO4zMVaMuWUWTnPp2UZ14QfxY8p+HEVz+MF9lItItFquHwGcv6unodTXE0Nyi8O8gb8hAjyFwmpenW3RjA24SfxUwpeVnEFk9zRXIMHSzJsZjncCDtr1tmy8K4jp4IpFdOY4XNCz+ez7L+17TUFPOQNpHw/reIL+CL7JycO7B01+c9uqMc+hCmB97Mqfk7YnPs4xzUyYfwCflHBL6n4En6ZLV2133OI7RRkg1Y8H2+u5ZBZSin3l1X8Kr7CEZguLldUiqo9NWIqjK/i1xX8hgju35zXA7NSpgjv6+VWkY6Vb8TrKn4bv8NOzuljBpdIdtdJ0x0VxdLVLVHg54F5O2uAhfF7+H0Ff6DiD/FHrFV1HcmaBgNyPSnW4dluodi2sRnt4eGCKA185h0RJfWPVfwJvk7w2Zyo97T3vlNIFnNh1Uym6Z+p+HOR8SqXp2POHcawPp51RSH5SxV/JVRqzHJxOCFyWOj6Nyr+VlRUP/eKCv6epTy9P4x/xD8p+GcV/4J/LXlmrqtgY4a4JrNxRVsfbD+9v6MnjDfw7wr+QzjzP0udpbRrj+UaI4Y8AnrK7e2tS4P/t4r/EUIEzxXFehP/p+AtFW/jG/O61GIMiO5Z8BeQp2tEiBCG9ScSVb3BeHBczxa4vJJf3HEuNiOM1/mUogaVFEHh1zOZEDXyzWHUYEueNXS3wLFJTSqptIh1Fe2FCKaKQ6EUQ0Mh4oZ88YbY6eSGMyZr5Vh6VgAsValZACg53WXPFUK0jHCoS+uTtb+PA9XRHMMSNx/NdrTCmJkvaIXx9Kgm1xJawdZYNs10NdfWjIfS2fGMkZEuZ6zlBFaniVZy5FO0orZ7si0w4t+g1SrdRGvEiW25MjRk9PY0Q8XrHDGD5oilu+MOL3fOr8G76jIt+Xh3N6Gror/ZtdCgFptPVHJd4N4aPd3siSuBe24UuOKsFVj6Ne+112otF7wshObmigO/mHRLek3L6B/PnTWc4/rZrLhdyzzn1Ghur7rj8hVt0NXTY6ygR72+iqiGI4VOn19YW/xN2K3jm0cqD7PFfLczOFxn3wfY7d8SUevYbEVWz53N6G3zJWnbTthVq/jXZF4jT68J3Em4o6pNf+eHzBBXeo+Bdytq20YYvN6d5oYYLSlpIoO2bSvhwrt6d3pX6oPItwpBtxCG37lB3hXWmwl3Xu9uvqBiLLBVD9syzrdtIpxZcFzegLsr2G3ko2AB0Vo7KxgrPCjfUB4yRR1rFK9SNggwDt79tu1y46nn+wx31M4UljTQ/jAdoDsUOqjSIbqTsG7OHKZ1zh4zUr1SMt6hD+uiU+W+vSlXPvtK+bnqbSoyOKxbmaxRaOu17bHxfH3jz9t4fCJv3NjDIsv6ezuqnx7Qs9lBvox3R6jnGlfbE0sUOhrmfqJXpV30ngj1y5eTC3ZMhAbmXsFc534peN0leA2q1EUsVDe76oRYOKnSDtoZoVOE9vr9zFw0897TYu89KnXS9gjdSzi88Hiun4WMfb/A1lXaStsieJoXMmLBUGkzbYkQ31K23UhHP8RApgB6QKWNtCmCTyxpwNci+Dqv22I9r9IGSkUoxQuFMLk0rtA50eqdJ7RVObhon+K951Apcj/1rY9cj7xWF14nCkPE0g24o4YmXnRo9rBGGjf0mveGXXNHdW55+XHRJfKZZbvi38h0abaVnRBNcU6f0M47DChoHSNEjxBGSbTSplsoQp/nnTk9Y2j6iG5asqMuwy123B7XLq3g2nnemtDYOpozbmn3y8DQ8qyENqybWfscd+zJ5Flupe4P0bcRlsmfNDzpLVvypBB9gF1Url2JKssbC1r57xNqj2UZzoGsXiiINyoBEXYKPUG4bUGeU+hDfFuvT8qtYZEYG9EEH4AGRMRPKiBayzMfaTy/FbfPzm/h+day5+t4vrhsfivfO5rRAnH/WC6/Vf4PUhtT3MajLyHAPIAnYq+AYq9COfUKGq8gHEtcQSSWvIJlsUR8EiuuYE0s9jLWTGHtFdwWiwaSk2ifBFNt5uXN0+D241V0n+LJba/gPdPY68NJD64rKFZj0eAMDgHTOOJDgndHg5MYiM3guFg76cNLLAbRev7cLIVcxaK1siqrsQw3IYo1WIebkcRadPFF/ThuwRlesdCGx8Gq0O3UzgqLEZsRjYzwuVcxxALc08v8l0l5z/QJJRLxGdzvcY1PI024hGD8RU/c/pLYAaFZMhqYwYhHzAsRxpnVeBIPSOWWVS42CMrkFKwuRTyOBsQwJEiiSjQUDUYbWASnJMKL0lVC804s4s8OhBBjZ8XZ1Zuwge3RiS3Yw44ewA4Y2ImH2QZPohtPYxc+i0PUwbuaQG+Ln7OOKuj0vB/j+3MeDxbNwtsC8PN31FOwL8Zix+OJGYyDpZ5IvDjrgcWS8CjL0YsVuMuDi/PjBNu7aOWdbOUgr78wC8denganWn9yGh8kXMQADz5MeA1PSWOGo4FpfNTH1t6aiErregsXES3NvsvH5BdexjNh/TICjVO4NI0f9OPk5asveIbm2BmYxg8TG+9zfO7N4PPCji/5MINXxOhVMfoZbzSN1whT+Plp/IoAPjpnamEb4CSreDfW4xRGMYQncBofwz34JIfWc7gPn+YweR5D0rxHEHwbzWxbBY9fxWEEFTTJmVhQ8BR8cvjUVZFflc/8xWeBNxF6k/kXzZmMhMW54WXiOhD/gVNvCr82g98C5tzRIJ/cy/R8/nj0B3lVVIh1nJ6/G4tP4WtFY/2pn/V8dhJ/ceE5KAG2of/5WZ2LOKelPkH4tL3EkHw2epCPMUGAv/sTjNafELhJzyMS8BK2xZPBL8B3ys8P//o1/N0U/mEK/zZ4KsDz/5qbT+F/+avouDL2zRK9j1n3c3Yf49gakKKEQG+JHwGfYmn46PakmWLqEH8/ypXDi5J4fHaoyVUp2xtxbziJq5c8nTuVVuUSNkUbXiZfYpbSM8sqXsYzyfnLz6I1GogGhfGJxZymIFewl2ZlXyXL5G7OjD1ci/ZyRu6Dif14BAelDmEEtuxlNbbSUtaCmxtPiz2shdB6bSyRZFlm4znOUzwzO50rfsXU28aFr5PL3XYG4y7LA3uenwkxzEQLhSYpfAmLeLR4kiIXS3oHWgMX0dhCLZfR0EKtXJ4SXs61xtkQM7SipNtltIlnRRNO0qok/38GEa4HdHO1/stlrie4Gie5Lm3AnUhxymyUurdCWeYXyqu0X8FX38Ia/tQiPtEwepLHvdrTIspAXIRWDdWL4dnGG7mr9TY+yqtiYyqeECUi4bl/pTfxygX5KsrFnOBF0HVS0BR8V7l++UvpOS9py1ZL6Qo/7ZZAe2gvf7tYRPt47TAdoT45OkbvpePe6H10tzcaojPe6D5vdJbSNOyNRr3RGGUp540sepAc1vgh+fmw/HxUfr6fHpOZ48MFJOmDWEmP05P0YUT/H1BLAwQUAAAICAAAAEEAw/dHk/UNAACRHgAAHAAAAGRldi9jcGdlbi9taXJyb3IvRHJpbGwuY2xhc3O1WQl8E9eZ/3++RpbHYMRpCCAIEMmyrZQkhNgUMMYEg7EJJnZw2sJYGtuDJY0yM7JxmrZpmyZteqcpTWhKyV7Z3kkLxjbdbvZqt93u1d22m227R/fq3rtt9+iV7Pc9ydiWxgnl99v8sGbee9/77nPylRdnvgDgdroQRBnKNVToqEQVoe60MWbEU0ZmON4zeNpMeISqXVbG8nYTyiPRviACqNYQ1FEDfQF474TrmWlCIGNk7ONW2lQXDlVjCZZqqNOxDCHCqqQ5Fk9kh81MPG05ju3E9ztWKkWoHDSHrQyB1I0VOlZiFaFi3HZGCau7Sq7180GrgK7RUY+1zKZr55yE6QvcayVNBXyDjvUK2DOcYdPTsNGPpd6JTMKtxiZs1nCjji3YSljpywFzmDFE1FDXPE14jpUZbg1iA24StUb4dqT0PNonHDXoiKGR5XeFKGGND/dy0ir8NOuIixaDTtbuNRN2JulWIv/friBuwa0abtOxg+2KJXP0jhjeCBsjbZxhMpFDh6KHgrgDLRpadezCq5l5BeuxzeL7c47hWTYbotoeKpBglUYORbtKgVpDTHiPjr1oI2iOabh2hqF3REplUFZujc47sLNmHosbbx8xE6OtNWjHfg0dOg7gTsLaxUFZDGPcsNg390VeDqMfywU5cp6VindZrtcaQCdhfVt4yLBS9pjphMftXCoZztheWJyPX8aDOIwuDUd0dKPH12E8M8uCVznmUM5lb9gaKabib/4A7tJxDL1sHTvH4qzMg1l2/CjDeAxpGmnm8G5WRwmHs9w1B9GPezSc0DEgvrbcBwebJyurVEbDawjrSiRotzMZjnbbcYO4F68Ttz3JRH0sqQIv2heAwUiP3d3d3dl9p9xJ6EiCZa9kzXWy/2zxc/litQQxjBENlo7TGPULMolc5VsJ2xFPvCESLWXpWP6UsaXBAto6sriPQ2kxQIl/O2tJuC2LzOfpiJFVcebq8CToA9mU4Q3ZTjqIMYxrOKNjAvf7eUA3ZwFGF1RRfFyQE7YtroH5WzV4AG/Q8EYdb8KDhNoF7BBqOAY9w8q4h82JokSSz9Ct0QFh7y063iq8BYfMTMJULEh+eZuOh/EI56lh2+A0u9RH2neIvh71TT1KLGWldwnQuwlRH5fIQxUrUqzxXh3vw/uZqazheJaKTcKmSBGkj1uk8QEdj+ODzLipUtBN8y+126kUS14cz4JLw4f8/Kjdzk4EcRZPimefIxiLirFI9bj2bZWtpVKexVM6PoLz7G5DRi7lsRShSImsNbiApzX8go5fxC/N5u2rx+z7ltuRznoTqpwOCNZf0fGMKHUJe6ZpDWcKXi2IPqbj4/gEEzSSyTYpq/WLqW2gmjF9Soz6iDjg0wE8S9jpjZjhlM2FOGwPhWWRFyrsmqbLuSaswoYPDC9seeGEykMJVq3Q/qyOz4kDlzNtQX5Jx6R4XiCXYRDLTIZAmNIxjRlhMJEwsyxe56LFolhR8zU3xDhFjvg+izOXm0ubjoqjz+v4NXyBlcaq6TASXPY2R17hmljqDjyv4zekFGr2UDf3L67s/ZaO35Ymp9qbLbYSLV/U8SWJlqphx85lXaH6ZR1fwe/x1qg50Wt6xVmFt1QI/b6OP8AfKhpDrinusHNxL1x4vdjLQ9y1/bGo8muE/uJwKsUp3v9z6zOAPyU0ixOIhRvD4yOmY7LZ3XCBf3GQTDhpq1o5xL4llXIY39DxTfwZqy1RwMSCHr5WQa+hZmj4c7/c3u9Yninl6wV8W4L8O4S9PlRfNpiLlN4nyP5Sx19JDGtpy3WZITH4d3X8Df6Wc5Nr3Z/vczvF4/9est0/cFfsF+PfDaEc/6Tjn/Ev3FCljVGTNZ0wvH7LGxGde0ZGXGJNpLOz85BPmQihAv+m49/xH0zXMyU1+LnPbKPlY9ujjpm0mKLJ/HwfP9DwQx3/hf9eUHKU+wYcM82NRudQUa72wRQdCOB/CWWN4SB+jJ9o+KmOn+HFhZOBEoC5Pm1Lh793fglrHzGcXvO+nNSs+cbvZFsagynTr2CGUEkQRd4fkpGFjUTlOlWIkaT5MN0QNKri6CCNsDHiq4t5WeMCVXPWoCAh7CvsvEwRQoC1Q7Us8MmTLDAt1amOlknd54HCc8WWizT7UqNpuU4rBLx8xHBlvUqn1eq65ba5o2bygO2we1G9TmulgSmzh2R5g07raQOLzBNLj7PfVMVEWb+kFfBpDkq32PoU1mkTbZapqdAfrlugp/xuvNCAhlBNW9j1iFuiu318rji9qCS0eALzc0i6iSIaRXVqEIdcvQgnrHwjM8HzTGIkBDYYBx01yQAlNYziOt1Mr2LtDosTb/PrlEq3NLplwbDUZWeGg7SdbtNph0r+Kd7oM1I5U9S2U6c7pMYFZpsyAW3VaRdJ7RgTsB6OmuWRBREsOFvFXfYI5N5X5u2qo9fwQIzaro623uMnezvae7r386xQO5suFFvMYi83AYaXc/i9c6EZdnXZznDcyHIpNOOjxtCoEU/Y6TTrXjWIR2e7stZibne3Eg4u1v3/fFk12seh325LH7+0y8qY3bn0oOkcl+hmWzk5TgnBjjPSDUh7qFEXYcO8RJDhTODksp6ZvArEF2yltHw/WdvrGYlRllbh1OgoYYVf06PRMe4j507Yhomc45gZL95xxkzkBOYqDY2OzxulOnvmEd9W0sTtKrWdKHB5ykgPJo0tc8xuudV39xbf3e2Egeus7aX8FLfcfb4kOXpOXV+AX6ujRQd8Cd+seoRiKa7TeUW4YK/6HHTAEi8LqqrYLGBcmfbZtsdpxcgeMb0RO+kuraLBICUoqZGp0xBxqdo8h9HKjNmjZrxLscw3jCFD5mTux2vS81dfnR/ThUt5AgeNTDJlulu6bHs0l13UNqUXj09kzes7zJN8+bvR0tN2I5Xq5TaqtQ7nl2p0OoglNKrTEZyvo/TcDPYKFaePr9pyNavTa+i1deQQWiPXb0y2jyfocjrdQyfqaNz/40KJh/O9iSDdT6/X6AFuF+gNfK9E5PzlfCt2YNaWT/z/27IAfu/LF4JiuwToTYQU5ecwNzzO/UaYwnPDdZjZ4438aBIeMcbMsKHa9+Zwvwxt0s3nv5PyYTI8uyPNS3jccMP5QU3h5RmQwm5zHR5kc75F9P9WnfppGfc7AXqYvZ8zYiqXNJMtYQrQ2wn7+9uOycegloVUmKfZKfIUnWLO7eZwW2GQZBqDNotgCVDKtrPNdfToIh85xJzvEjberVMfInWIBOh9HNpXqRIDPCYAH9BpgO6tow8SYtfsdtzI0oe431WqY8lTXFLmJh1mdHYQCtCT3KDMrmROJuF/0GSNJblJ68xkTKc9ZbiuycXsKcLWa3Iljc4vqHt+oNyu5YFxM5bwBAhoWEv7wIM1tfOqjPdD8uGc30PyVVw91xeeMTQqmIfxCMPvl3fq4PUyyGfcAP9V0gE+uZPfBnjYqOBnQ8NlUMMUtEuobYhdwvKGxktY3dB0CesarmDDidhFhC9j2yVEn2NoooP8u4G5AtOswBrUYB3qcAPzJFxsQBQbGawTVUxb6BxhKJEj2nARyy+iaQVunsL2KezsapjBbiA2hX2hg1M49FkcDR2fRN8cmZBicDOzfyPC2IIIttIh3qng88OMnpMWyoVI+Q4mp7O0m67g3hNC6DJeGzo1icEuXqyexNAkUkca8xw4U8hN4/VleBJr57berLbOQat4BhXlu3n/oS8xzwW9FLDII3/j7ZN45xTeM4nHLuEh3lqXP11XfNpScQVnTxR2C9cFKHoZT7RU1ldO4sMtVbH6qml8lJih2vrK+opJ/PIzqJS9Xy1Df33lRXxyGp+WYz0W+sw0nivsXmyIzeAyMI0rZWBGGW2tOYVfn8Rv3q7Nsfo7BQy/S5jEV1uq59gsOgnWV9cH6ysZ6R8VkMZ8YUN/Momv55m7ghdOzEo1B3AZ32qpidXXTOIv8mAxJd45VMaeZSsXAP+aIG9/N43v8Vu12lilzeAfwdz0NSpM7CL/Krz8JyNpVEo4h3pxlP/Jn0/hRzN4SV1Y/yRW8knBoDNEapeZoLIZqmQkFGCBnlUxIc71MDbxb4SdK8re28DuFcNBjp8eNKEPzchxpD2GV+HT2I5LuAVfw634Hm7Dj7CTqnEH3YgWejVaqRv76CTayeKnjf30KDroLA7Q0zhIH0MnfZGfX8Zh+jq66Fs4Qj9GN72InrI63FW2Ecf4PjCO6p/hgIYLGh7YSz9FE72E49A0LMnvEf9pOMsL8OuFl3hi8D0skx3qWfcSK6bGB6BCvfG/F4Cf4J6VKpoCHEN30WHqLSSMu+uCkn0LaWIrBy+rErWi2xmqUVqdC9EqdXhXXZnUjcKVo3xFIr4xtpz0SVpyDhsLARCbpNA5LJtbrZwNuE9etUseY5fSSxXKt5XvJWaIu4IC9jEO/yp+7m1omqI107SuHM/jAeUNHFAV6mWaNnJhqK+or5xhO/Fym0R7XWPTDMXEnSSCnrtKcRXk/7DtwgpORw3Yw/bey79tioMA2Bx7NHyfeeCKU+DhWCF3xhsuUmNTIZncGGuapuYyPE/bJ+nW6sfPYxmf0e1zWaVYyD2KRCXKmljGMmmkruKvUvibmhiTpKLG6ilqycuqsD/+FJbHGqdo9wy1lQoUVOrfwc58u6JQDmpkI79OAZykU/wc5MHX4L0RsvhP3lKUofsKby6N0Rnm5Y1q/SC9mR5S67ep30fU7jvonfQetX5vAer99Lhan1W/T9A5xQrRh+kj9FHU/x9QSwMEFAAACAgAAABBAKsRB5MSFQAAlzAAAB8AAABkZXYvY3BnZW4vbWlycm9yL0ZhaWxiYWNrLmNsYXNztVoJYFTV1f7OzfImkwuECQjBbcAoWQmgAhJUIAQJZAESg6ACj8lLMjAbMxMgqFgtte61dhO7WLvRxbZqdUhC973W7vtu/+779nez/tpz3nuZTGYJsf//K5l5775zzz3n3O9s981Tz499GMBKdasXCkUGijVKUEqo2G8eMptCZmSgqWvffiuQJJSuCUaCySsIRTW1vWXwoMyAV6McmlDVZx1qCsQGrEhTOBiPR+NNG81gaJ8ZOEAoPhyN89e89hyaHfygWTjN1JiFCl4iER2KB6y8xN3BPssm9mlU2sRJMz5gJQ3MJZyVQ75tKGglPZhHmJEcDCb8sZCZ7I/Gw17MQZUouYCwtqbAMu0T2ncn48HIgDuSDIatpg1DcTMZjEaaHSuco3EuziOUHJQVCfNzedqysOx+LDSwSOMCVBPm5jWHqBWNBQOJvIw6zbCVaPbiIiw2UCOMavMxEh0ItXm0cxjUOtoMJYOhpg4z1lyOejQYaNRYgiY22KSnLNEBa7hbVJtdkzmTh3jmMiw3cLHGJbh00kx7QlncSprByLpQiCFSkzG3JRoKMahsK+4ysJJ5TzzsiVsWL+zFChT5GJ2rNZqxhmDELTMRjbBpNuVRbRxwzVnK1WaQRmOWs3eJppZBK+CA7wqNK7GW4Nm6rqettbOllTAn33aXYz1aDGzQaMVGwoLCbBkM5mEzyAZYXzPV6nlBlSF+ezCRbPZgE6GyM8oojgz4D5sJf58VspJWnxebscVAu0YHOvO5QHfSirGxSuNW/1CCAXFhTTbvXJwLpv3YqrEN29l1I4wXgi+XTjDYo3E1etlw/VYkYPWtY31ravKwzFi1KyZKmiGe78E1GjuxizDTkberv9v1/rNqCsy5Dtcb2K2xB3snIcYJUazrzLjFbhi3OqORziFB3UWZAjlk4wJlDvlA2KcRQJ/sXSwWGiasKBQdMoXrH4rYMG7a6F6wlP0YMDCoEcR+tl2uIozkfo5Gtm9dXDMls7x28HGoDmmEEeEdSloJtvslNfkI8wq6NW71BQNm0rIljWkcRJxB0h8MJa14Fqc8kwrsTD+SGkM4xD4fTDB1wook7UzB3n2EY9mEJQPRcJg5bhdQmiGZeVTjBtzI1AMSM+bU5NkfL47hZgMv0bgFt07KTg7I2KSHzNCQ1dV/5i13YelDEY5rvAy3cboJmweslmiENdwRTA7yVSJpRgRQFxUG9GR3OIzbJavcwfE435ReA3dNguwmMzFoB7k7UeTFvXiFgfs0Xon7JxnLhd12KxCN97E43pgZTwbtGEJYWJMT6rL824divFrjNXgt77AZCFgxNvCSqaald1xsMBS24hz2HsAJAw9qvB5vYA+bvIRgORpvNQODBH9e6KQZ1faK079J4yG8mfkEJARyWGvhdGex2/lqsnKL2OwteePacCSQ8OJh3C5R6O0a78BJOzu4RjqnpjbXc10TNsu8d2m8G+9h5+GEwivX53H0cfLsVOnjPX6vWPR9hKXTMuT6YIYp6/Go2PExwqK8xsogFnPdiw9oPIEnWVQrIqotLpREsyQxcIqTxsTYunjcHJb98iLl4G1M4zQ+yNGuPxiXbfRPpYyjeSk+LJp/xC6c8maSF2GJB/AxjY/jE6xaIhpP5tQHYUa6mYyO2+FTUux8OrsEcYqXZfisxufwFGeiYNKyZ2XnkDZ3nKmfxhcMfFHjSxKsfLkkjKRBM9FpHUkK7Vc0viqxqTjCAx58nVC9Oxxe3hjt709YycaEQPHaJdfXLKmr5a9ghJlwQKz24JsEVb1M4ta3Nb6D7xJ03OIiNGBtdAy+Kk+YmGasOYbva/wAP2Sn5nRnhhJZQWc86O2S6PqMxo9FVSOYaA3HksNir59o/BQ/k3o7yS4QJpw9yVrOqKzHX7zxBn4h6eaXhKYcJ506W5Tj1/iNgd9q/A6/5zhbYA3eOTMy3GEmJYwsPFMG2uXjOHLcgz8R4MVf8N8G/qrxNwnkucHCrng5cNo1So+U1j6U4R+izz8Jy89QrxRQ6V+SNZ8jXPYikmW2Ub14XgqOFwjLpitEuixgGYg0KSrirBmWOmLV9OuIyYJ4qYRKDTI0eaiMgZBD50aZaDxh9yZO0D8vH17SlLZ85ZolnMG4CzjDWfEyZ06erC9R4ic+lFMFbxfNJmyZZt1vh6Qz7yNVapojFWhZfzDSZ/slpyg6S9M8iTUlffFgKGRQFZslX4JgBYQnQ5DO1nSO4K+iz+qXLlkStA02L82n87gwoPMJDdNvN2t7fdxWL+TGhxYRrCnVnkK05hxvnaIb4f6Gqrm5oQsJ50/Zt4h0M2ixSFdjO0Fh6abuvqiO6g1q0NQoDZgvtx3iwLurdXuXh7gtDeXpgVb7k4OW3+mY/YPmIcsfGGQzWn3+RJD9XZ4G43671Fji72a68ZFQkAvURIPfjPT540MRv31GwEXfgOU3B7hl9WEmLRMFl0+/2zyjhQUpl2i6VJDitVOHgxEeXqlplQ0gW9ZYlDOJ85DDNa3W1EzcAKsol7eX5on0BQvetFxcKdEVmq6U0qvUMZ5Ac52m9dTCQYRtYJfrbbJeq6zHLe4FhSvpNOMy2kRtBm3WtIXaJ1fmw4mkxaG9KDrEzj/XmReMsguycukwOIs6uQinLklhbfmyHW2j7QZ1a+qR4royDxeOMTG5C0W4d6VeTTvkfKV0IB4diiVE8Z2adtG1TOZk7YQdLgucjUyR39yjErpe0245J/EwhOJyMmLQ3knVFhNWt8ozWXyfpgDZbWVfOBiRFrm2PRofaDJjXDRbTQfM/gNmk4vHJpumaZ18NpfTHurXNCDlRym3RlusYRkKatovQx4e6pWep5xCFDYooilKnAmqp8PcPr4QEIxXZFeJsbrGzdNXsDbJMMwZ1tlQkP92KzEUYkhSnBIGJTUNEdcnV/4v+THQTOn4F+e1r9N0bpGbjUPJoTh3v3QERw3iRv+CaZBzKqIbxC1ulE4lp9GSzuZTXsyhmyVmvCR/UMwBWN6eTdzyVk0vFU9lXFtcB1sGvSxfDmJjRJzU7KXj9HJJM7fzzuZZ2j5p5Uqaye7UdJec8JZIk54Uve7RdK8EgeJE8KglLnSfplfK8Y9n4tD0GL1K06uFqjRkRQaSgzL0Wk2vE88tSwztS9gokdETmh6k10uES3KzmpCGukBTvMtLb6Q3GfSQpjfTw1wgFIRAwN32dDfp9GcsjePSduzaLM75VjlM2GvQ28dbVXvF9ijLRm+jk5reKSuVhXjA9h4R4d2a3mOPSu5hqcMxL72X3mfQ+zU9So+N9+12Zmpzjga4nI/2t8aigcEOrhGC0m9srm3PIeMAV0EfkAD3BGF1Hhts3jytml+2KaXplNT8RWZfXxmN0phBpzXHzw/mg4bdI1fLJ4E2i+rcu91C3LtVpgVNW8aOah/T9HH6hN1H221KVodypkwzuW6rp09p+rSwK4oNJcWan9X0OXrKbkPW9dsnTWfV5LFX7S4PPc1U3T1dW7e2bhDAflHTl+jLDNhINNnGkav6DOWy7UUiwlc1fc1GeiBkmXEZ+Yamb9K3GDUslH0o7cvpenvF1N/R9F05zy5lUzOd1KHPSGX4A00/lBMaD5eT9rGFeMszmn5M/yW1XzARMON9iavdh2x5blVm00+5a6afSVE19UmLh35B6MpT5XDpIqUNly4Jy+8eczilC+9UxClY/IfZz/yNja4QjeMSypnDMx76Nds04nD20G+5lGjwi6/+XtMf6I/s+vujkhTWZpq2ZdCMd3N/KY1T5r7bjfK+kJX/UM2H4z5U4ngJnP+Ul4u8v2n6O/2DHSza3xGMDCWlI5s32WHSB+AsaGdXz57Orh2EGeMncbarEq4rFNoKFdZT1dvZL3PYCi1ReXEyqz0YsTqHwvuseI8oynJ3BwcipuQB8YqsmmDNlH18WyRpDfDmXsGKeVuPyBGcVISGUtxFTSaLx4divNtpIta/O8k1Jq/hynFdzX+2dLZ75Jkn8q3J6u7XFEykdmm6dfwsUlZg89XlPbYvsFaJJYcRbOyQGd7XZ1bbt9XLlmX1/9k1mO3chirnPD8xyNkhMBSPc6Zoaj1iBYZk4bQVDTUjo2xs68owb9baSzllTBq5jHBF/rPBgv1VlqQMc5fj5Hcc1aum+TpmV0EOKws+WTFxTniGwyXmPtvlMR4vqjns3Xim473p4qJwjVggods4yhHpEsKO7EA9bRGmSI35V7t4IlO/6NXyMlwurpHvtUne/DcBQvv4oXpZ9gDD1LOG7ei8jPc6m74xKPFhxnhbukQ4c0paH40muTIzYx1WcjDal5hVqi70qovUYkPVaFWr6giLJmARjByKHrCa2u3VeIbZb0p1yV5aHs68ezoTXe4kZ4FNnJRCVqK6PRo9MBQr+B49d2LPcMz6zx46S049tzb3aQs3C93BpNVcQTfOMlQjp3e1RKvzcH8F9s4qQXcFeivwQzbYJfLoUq3OUedW0FM8sMqrLlOrDdXMdZ3itrw6h7mjrPNCaeO41R74/7eaS37t1FVatgU8inHUXeB0JeOnE/4ky+ePHrLi/pCZSHIFkvTTEr9gzi+g80cj9nEMM2KSaMSqUGsLnEz3shnXi11btFqgzq5QrfZrmGl7WYW6KivIFa5PZa02WWuzVvNVVYVqt490/m/iB/PuFN5dWp2l5lWobYTrp8/7PwiPs8pUdzmWqR6trpZuwMOk8huLRIXa8aJsuMujdhL2FjxUc36K409wxAr5B7jNdutP97CtPx4N+4M86lglDQQbHgIAy2+/WWIDXSsGuk6rOWpuBb2eB/bIwF6tKvHdCtzG3heQgT6tZisf3/XL3YBWs1QF3wXlbr9WM20/DcldWCuPKvOoKAdbeafBQdZPrmBLPOogF2nkD5vDzolgJOrnQDzsSOy0iza1nxr8hweDgUH/PmuADWjDmaVLyBJJrc7HHRW4w6MOc/jrifrtkmC1nzyKfXkGD7iVNg9xM9jGnXi8hd0iIbVtiX36wwWloMRQxzjZT8v1DfWSSVVhPlLuShxiLIUHikvsUiyQX7Dw1QL6J7aD6FkpvHEVF+Pl0Hztk59X2d+V7ve5OI+/5/BfCf2LZzzHV1uZk5Tt1XWnQHX1T8Koa3gSM+oan8TsutOYs7PRd1ZV8SnMfxJnP8Z0RP8ja/IsMLdinA/57chMLORVFuEC/l/JSzsol3uRLe3SuieY3RMwnsD5KVzYXj8KzkI8MGNi0B4axVKFHfWPpleayRyAxaxLDZaglp4XLekFfjyPVymyV1kvP2MTeU5jxc5TWNVeVz+Gy4COhsdx+QjW+a4aQVsGT3lDDubmQRNbphnnYI0IyaOkKL2CkrbP0YNizN/D47+Y0KMrhe6OuhR2dDaKHjtHcO2OMZhAClbDGA7IRTSFxIriBv48gXPmFj+IeadxeCffD4/gpjG8FDiFl3/kNO5kqe9eXVI/gnuqSsbwKrAdXqcgM2bWVZXYlknhjXOLT2DxaTy8s5E5fBTHTuGtsnQKb0vhnTLxEZn4fiWGnc2j6ZmPry49jRQvMrLaSD9LYbTKqCodw4fcWVUGjeKj8v2obQIx1W7M4891bP71DJwW3vgNaEArG24jLmGwrcUmvmtDDzbjemxBGO24CR24FZ14NbrwMEPgHQzPUXTj40z1eVyNb6EX38c1+Cl2Ktm2ShQ9jx4D/fyPrV1jcERzdkEV884+hDe7aPoG74Jg9Z601p90QfMZ4s0execJJ3CQL75MYPt0Nvq+5vtGCt9aXVxVzDb73oPYJlOrinnvUvjRCawXawq8MwzpsuTmvt7d1J+LgX6lmLdP9q+qeAx/cLbu5At3P5a21SIbIrsZqHuwHHvZaiZ2IICj6MMd6MfdGLD1ZUg/h7kGnv4XEs/yXEfVElZ1J3a5qt7Nqgptj++PI/hze47CIt0Y/i6CPavkkgUY5Q4fI1Q8Sl7F6j/AFqGZ7GUNYzTLJRwlH2HCES5i5wVDtRQhduIw6hHhABPFGsR4Tw/yHsZ532KuhOzyymBaR8IvsbuIG91Vl6K5tlTtp2n+zgwHGaEFp+jcjrqG+jHygyW7oG6MLgIep1p2ykpawl7JnkpLnWeZEy9OX60YoctSdHlDitZekUmCP4/QBn7wOF117hh1sLfR1on4tNyOgIfhxRFWbJgVO8ZwvRmr+fty3MLAvQsWG3k/7uGRe3EnXjERASqUZBpXzbfyNoiau9OL09X1KbpmlK7LBt5qF3i0p9N2MjIbR8mykcgXg3LhxL1ROlDE8h5M0eEdJ1/4xAgdfTQLRC9FI47jUtzGLvUydqGX8zbczmA6zgC5wwZROdRzWMAgehZX2qJ7UKS8ipRm8TltuuLXs/gkPsYSne2Kzxt2U4qOTcCg1Ca5OYcN52KXzUoXjvPqeSNuOU3HZZ+NU3Rbiu5wxc8M10fZTW9gv74xhyUnezfxpIN2/SjdzVnzIcxucAR8BXvqCRjFJ1Fc9EjaMI6QB23lS1E0v2gtVXilmnD5LWR+slxZPet3f4pek61fhMm5GnHJz3PJS4X8gUeyaMNMy6WdS9vJKtgZo66B43Zjit5Qz671FnYyeluK3uG1eOhdI/SIBHV6XBzxSU5ij2UZpZf3bAdnsl7mzSWpy7tOlJGcVFff8ASNeM0R+tAofbQoc74j01aex2WzO+9CFNvyz6irL7OnfDLPlC08hTsYd8qVrspnc9b60YOYzZpzGqH3pugzhczdOm7uuWJuJZ2Si4jnXfe/LwMMlfT5FH2hgzf0KxyeBGaj9HWFhgzssescG6Vvs3nYgt8jPIiShkfrePT7nQ4FB+XZjWP0EzcFnoS3sZJ+zpGCHZ0Z/1IcraySfnUSsyrpN44/jdDvxuhPdghomPCkOvZ+rjw42y/DfI4Ii3AxVnEUaGG/asMKDs4rMcgj9+IyW8sGlDwnv/V94Dmcy5+l2wza9gLvWbEBD6ckHuJ/HAFpm4FjWcD2SuGY3hll224GS8wB789Zockx7AouN/1ybU9ZZO8L4J1Dfxmhv34Al2fTc45UC+0ovEhdwN+PY46q5rF61cB/ctWklqpl9tVydbFaoVZyKLvcvr9SrVMb7KuNapPa4l51qK0u9XbVa1Nf497vUte7HHcr0x3b547VK8tdr14Npq8O8J9wiNifMXfVuBqy7w/Zn0fUUbtwLKI9qFc3lJZxsfGwuhHz1U3qZnULqv4NUEsDBBQAAAgIAAAAQQCN0UyMCRAAAEAiAAAfAAAAZGV2L2NwZ2VuL21pcnJvci9GYWlsb3Zlci5jbGFzc7VZCXhT15X+j7cny9dgZGIwSUCAA7It2yyhJDahcbAJi8EEg4nJxrP0bAtLekJ6Apw0S9MsTbO1lKYhbdMtLd1oSQoytjsM3ZK26SydtUxm3zv70tlaJsw598m7RJiZr19iPb17zz3Lf849i/jB26PnAayn73lRgEIDRQrFKCFUHDQPm01RM97f1Nl70Ao5hJINkXjE2UgoDNR2l8KDUgNehTIoQnXYOtwUSvRb8aZYJJm0k02bzUjUPmwlCUVH7OQgYUHHLJp9vNEinOYozEUFi0jZ6WTIykncFQlbmtinUKmJHTPZbzkGriFUzSYfiodSpViAhQaqFRbhWsI1OTVgDeNmjIX6OiaN7nKSkXh/ixfzcb1AsphPB2bvu0D4FZZiGaE4JUIJC3NoLzstBmpy6XpHOmI5HqwgeJ0By++C4MVyBER0LSEYyINHPo3qFYJoYI0OCeucGmmhrFFTLlw22YkhAW+1whqsFaztRCSPaTsZvBQj1Yh1ou67CGYOdV2qfGZc9bKGsbbbwE2Eedr4tBOJNu1JWlaX5YgSzQot2MAq95npqMMq+wK1HZOUHZGUw8qux0ZR9t0cuoEpu5vsaJSDPWLHNZCNaBUAbiPMnUK0w0y0lKEN7QY2K9yOLYTyabsEI5JqjyWcIX1Z9nuwjbBWXBu1+yNxv93nlxfXJn/KslL+uO3XEPt5ezIGytCBHQZ2KnRi1zQpXeLVQjMcnhGX7mVtqd0vyu9W6BLlPel4iJlbYdF6r0I39jE+g9aQ5jJvGj681OLjlNCjsB93MZkZClkJJmsMzKCaeqqPJQhqDGA8lY5ZyRZR/R6Fe3Efo9FnJ9vN0ADBH7jiIcF8AUyFXh10/Uk7nUh5wEZ6BBQ2YsiLPvQbGFCI4GCu0JXIIZSGsjw5ALbnD8fpFuW4TTMjR8yKKsQQF2jC4dZo9AohtN8AB0Pl5GZrMmkOCSMvbGz0gZBScJBmjJKWmWKdCTfnUHc8m7JCk3t2wkqaIijVtGnACg2yckdw1MCQwv14gLAoPylnBvOIGWG3LglciWNtt4/rgs6jDyk8jEcIKpLq0sHZYaf4PO33oRApLyed9yk8hsc5nUZte1BQqZ1tiCSWFkltTyq8H0+x3aFoxIo7eeye5Sa5ezmuswdPKzyDZ1l4v5lgZrU5mGnZOTz6PKIGPkiYM33HhyIcU/gwjnM9ipmDFodpyHT2RZwBCVjH1FqvyFUVchWSF/BRAy8qnMBLOeuVY4neJUmrL53iAL4hMFPRXLnexzksJVfiEwov45MMp93Xl7JEsZuuNuprZ8Ar7D6t8Bl8VkdlyE6Gmd11uby5291tkWTzOYXP4ySXsISZdCI6iLiNmO2qL+JLBr6s8BWc4nKSj6X0AlzfxZCV+W5XjpT8NYXTktw8HFJJSW9yX19T+DrO8GLEkfC2uSepmpbztmbXmUUGwwbOKYxIVvfNJmFIBszUTuuoI7RjCt/AL0kDwQuE+YHa2anYwC9PSwGsak27aFeG8/imwreEQQk3MtutITHhOwrfxeuEArtvZm4et/J7Ct/HD/gq8qnOZJulK532+CzpOUpDLhV/OK2abjFTAyzLizdRKFr+msKvi5YeltdtRtOWgd/gyLeT/U1mgvO61TRo9g2aTSE7FuN0vkcK2a7xKJDY+C1pkG4T1X9H4XfxYy5d/VJ6VuQqXbn0+z3CtbmbgRr5NPD749dXn+uw4/1evIU/VPgj/DFXgygvaM11Qd4me3+q8Gf4c/bnYVnvZLArA9umChcmOrX8pcJf4a8JZX2RuBnt1BeMsCawLU9/olVqmclpW+02A3/DfcBs2NwM2DResppcEa3x8A7LMcOmY3rxE/yd9Ct/z7HGWnYLlP+o8E8SBYWJtFOKi/gXhX/FT5lAyiQnZrby3/EfBv5T4b/ws2n47DAdLsaFMfMoF4LAtm2CSB8uKfw33pbSEI5FuL4FOPjyKqtpmlrls8VgaVMnBjc9lVEBFRpUpKiYeKKouRpWXDXMKF+18Y7gdukAOsdTWihHrp1VG95JTD72u60U36IWL3mo1CCvojLiwWbj/4+d9GjSIazMCaV7XbbLy+a0k05aLH0OzTWoQm4JX7jlV3GmlHxUadB8RddQ1XQ3DKUcK8Yq2GlW5BoXqYjdtIuBcxg+y4y1eGgh4fpmv+nottOKh4P+pJWwTEd6UmeAIfbxPLiI6yDJBDX9imR94INB1wvF4hlJaJqP3qlCkp+WGrRM0XKZtipzaMuXNSFvUU4qF+kGGRp/ykFOKxUFJMIL2SMcyFSnqJ6CnK/6rHjICrc6EstXbu46E5KrzCjb4qFG7n2pSXqjK/e4XlpNawxaq+hGaXN9s9lx6on07UpaKQ4ZoX6XovVSWUojqewqtx90s6T8DQa15MpyLC3OSdBOprzUTLdwFiCewRflqO56nK7t9tCtDFTXns5du9rb5MxtijZRG99rduhWvmI174DFRFvUbtDtuVps7vxYmc20VZTh0WZ1PmXyzHW13XK6Q9EOqdVK+zRb9z3USWhpTSSiQzogdXJO+Y9w0+U/wB2BYzX7k+l4nHU+EPSb8bC/j1tjv/TGfrPfFP976A5Fu6mLDT4yYEc55dfnNDhfb+qhvYq6iTXz8kWeSD65EHc7ym6JuR5F+yVui3XMeehuwi1d0sH43cklO434bZnvIil/Imo6PBbFXCOYxp37Ekk7nA4xYaMXl+lerlF03zvXyYl7WIpjHuplF+/mPskVxKD1W/5eMzTootjQkOQ9eRe1wzzfkpW7X3a7xdnt4XLql6HlKQndiKKDJD+hpCL3u8V1qw9eikk2iEu+2JqzGf4RJRQdIm6nivXYO7N3mjCoDMcIW/6X8ZU37FjPTbaMh3M7InFrZzrWayX3mL0SI+XsrNAgG5h997YflblX2liD7ucMPokCOzOUTib58ja1H7VCaSGaoDboPYTFk5ZsjXOBSKYTjhWeoOH73xXpj5uSvjlMrnZU2TAboI0tMkGZTmhgb0KcwGDqJGnHbIdZV0TNWG/YrMku1Kwz6LEpqXVr5xSVZtLeKF2yK9GJxCw2RI88GsXyLK3Iq1k7433NJK+sZjWrJ0lkPKtZRWie+XNC3vo4vZ3U8r3uBLo5oj03Phw3CkMWfpttOyknaSa4fRqww6m5JfRBL32Ijhn0YUXH6SOEZZNIRuKH7UGrqUOrJw1XnynZljuostjUtx9OvYPZQ66ALXyDo1aqpoPH3nQiR7XLd3DPUML6v226Iq98tnb27iZuRrp4CmqpoI/m+eGom9E6IUnwJUUfoKcr6OM6f161cyqwgRuYTwqHTyl6Sr99Rt4+q+j9+u1z8vZ5RU/yWwl9wUtfpC8Z9GXJGF/hzDVLaRdEd/jePO6NF3/x3siS33Xl1DsTWQ99lWeDTW6T6B8wD0vyj40n4AGO2Gm//fGFSVjhRr90facFmFcVPYoNHvo6obGZz4f9UbPfLRLuQOwnf3Yo9/daXEGs8cbNQ2dlRJMe1E/E0A4Lv3OKHqcnKugJD41x3O+ZWnuYfcrvmINce9wC6vip0UPceNa2cvkg/+Qo7zeT+ve3iMXFyhaRkaQIZXIeb5e5v12SZjiunVQb7jz9pt8dSNRWbmSSm6JmKmVxPS3WQzAnLT3A0XcIN1yVRw16fVqCzUXKA7VLjFU8vxUAPDpJLVH8zSf/1KCfldnnUizTzyAa+DlXqMkBUZq/mXyyiJ+r64ZBdfVnYdQFz6K8ruEs5tWNYX5P/RlUDeO6s1jCr8t7gr4bhrHyLOpe5UNEh/lzMQz+XMhsqrk+L8IcXMuir2Oh17N6i1m9x/B4VtxalPAoBVw7hsaeujMwzmAVP8r5bx7/LRnGjacnGLukS5nBM3gWhZrBcda3kJ/3jmF9T30GNw/jlh2s460j2EQ4ARX0bR3B9gLs48U7RrCHEBzFncAI7i5AMCuHxR5wD/G+L5SBNYJBPjMGuyc4jEOiQ4HWoYrlASsY2ZWsSQDrUIu9qKMjvOoBXcJSAx10VGtbQEP0AD2ozz7ERjys19L6PGlbvHWjSALncHgSPq/2XyNDt17zKeL1B3jzkYnT27OnF/Pp9+jTrgkPnkDRq7z23gmOrs4+7dFm5tiC+djAbrhV61sImj9FRIE0kVkRd/KmHFpVl8GjO5h9XRalIKOUwRM7G+qCGXxgBM8xSg31o/iQyPxIcNJZLlBt/NnOsbAZNbidjdoyFRomfW9OSD6WE5IONqBnmr7ctLqnC55h8Dm4KZ3LoRl8XEyYl8GneO2VDL6wMxtjM8lGwMlsBK9yuS6qLhoBJ5gTtFy+jRIu4HxzcbC6eAQXiPX79gjeKOTFtuaSMbzZM4xfaTZK13tk/1eFuG0KM2+112WGp+VblllZdZnmdQE/alasxm9WqxH8dgG/X2wulz3N560M/qC6vLpkYvOthmpVeg5/kpUv++fwF+vnVBvVagw/6amaM4y/HcE/FGJfdfnrqKrylFaXn8E/e82qOdY5/Ju53nPy8iEXkJ9nzbmAy9XGCFEhMmRkqHzfazRvcos5HH8JpZW04CS8VZ5RqgbbcB2YeMnJty9ORlofX3ngbnb4PXw/7sMB/i/NOeUh9HJUhnAKYUbEwveZ8k304+cYoDmI0AocpFoM0hpEqRUxakOctsCmvUjQ3ThEvUhSnN8PIcWZytHRewLG29hmoE3/n7nM8eE14DHQOLFm4Lz7vYhfwNKe+xkKLuMm+ZfcPIQoMMhv4PJlDswrUBW6VJrQi6KphByFU2PcI7+lZbPdMV718LM1+AZKqopOLQ6eoZrjL2NuVVFQO4i9c0q+yfpiy1rPRA1vwFNVdBJGA/u5quQcrRCiGXf7QU65D3GKfZiz0SManZWs1PzLWIBiVu6igbeK+NIUXeZrPWWhoKiookDKb/YO/piZSTJ9YvIWVWWotqN+lBrE2avqM7SOcT9HN50eo2adsIdpQyW9O0OtO4Ij1E54CcXB0xP5qHqMNmsy4ThMWzK0fd9JzKmrq6SdGdqVoT3TRN3JYVdJd3FYiYgJI+sYY2Anl6pODq1dWI47OPHuxq3o4gDbg0FOwUPoxqM8XovxFSi6hOUGrb6E6ww8v8SrPeLhkiEJ+X0VXmkRsj4JcG6RvFPBouvO0T2jdEDH9WT2cctOJyP15ARS46cUG2KyIfuy+k7NV7ewxI0zJBdIT5jlUScJWFw4C8qZJa95FpenJri8kPXZ7ilJejK7rcpQKEN9HfXjvqk/7WZ0yd7Z1RNYwLZz2L0yQgPEFzuqAaifxN+t6E26fgewmtuGNVy517ION7I31mnM56DgEgKM9iWs5LswC3HurbOI1zI6gs+8Og4ne5RSUoylQs+EPMDHn9FKPEvP8bMXip7ntRfoRfqY/vYJepn/3G+fnvj2Cv+dZE6nsu9fy76/pj/PZHlkaES/j+rPb+jP83SB5SxiQM+jjb5ZIj8zz6dvYSF9m75Lb6D6fwBQSwMEFAAACAgAAABBALVATHEJCAAAHhAAABwAAABkZXYvY3BnZW4vbWlycm9yL0d1YXJkLmNsYXNztVf5exPHGX5HtrTyssFGOMabAxZsQDa2latJKlEKcSEosQ3FLmeSeiyNrcWrXbG7sjE90vSg932F9E4P2oa2pGl8QJqkZ9o0vc9f+o/0aaHfrGRbkmU/9Ifaz6OZnfmueb9jvnn12pUXAdyHf6gIoUFBo4YwIgwtp/kUT1jcnkgcGjstMj5DZLdpm/4ehoZ419EoogxapjAh7L686bqOuw4q1inQNNyE9Qw3BQKKvmklBnmBmCYEydgRH6gVnOpauaSgpcqEYd817QkVMWxU0KrhZrQxxJY1HCr4pmNziyEs8gV/hqEtXhZbtZ+Kop3BMkYcI88nheHnTM8oWNwfd9y8wY2MU5jpMXihYM3QnjBKJzOmTT9njHo+90XS8HynUBDZUaKzs4ZbtI3RAAYpxzbGuWk5U8I1envHeGZytE/BLQztWTGVCKgSJZGJIyLjuFlPhY7bJOS3M+jxCosPu05BuL4pvFTXUUm1RYOBreQFUm9mPIYNVSckjFMqOtCpYLuGHdhJEKxQOsTzgjjVcWFnxIiUU+OREs5VHikvSe92aejGLoZ1Gcf2uWl7DwtC+uZ6Lj0Zo6jq1dAnDdkkse537Az3jxGSNCMobd+T/rxDw524iyHkjDPEV4+OajdKQO7R8DoZqeGM5XhCnv0+DfdLfao3Y2e84HxyuSEKI4rdDKxHRTP2aHgj9hKfV7BMv0Zp+bTprlP1IHgA/QreJC3ez7B+2a4B0yNB2+On1jZfkqWayKIHNRxEmiFq2hmrmBVZCvZauigeJh0lZ/eJswGd5B3UMBTwltey0jOHNbwZRyg4JsXMsMyz6uCgpVQMDCMa3oKjDI2+kAbfHx+oHyJVVo8X7YyEnUJSZE3yoSAkjuOEgpMaTuGRqlQPlEddkaccSJNHt8bXltR1UsFjZO4y0YgrBElR8SgapJu5hjFQnKoFTukg2b0asTL0V8AsWYWGcUwQKhRurk9sOyvZ+h3LEoE9qZWJpMPUcBqTFCbjpivBMtZSKb8lKHkNNhzpWF+43Hfc2kKULq8T9Rm4CjwNPopVtSy9xKrkuDckzvpBxT0pOaY1nAXlXKMdLLfG69bOt1FWO+5Eghd4JicSk3x8kicyTj5P0AdZcXgRShXn8A4N78TjdFC/VBCqhS7F/nE8oeHdMv0beDYrv9+r4X3SdsX09suiq+D9DBuXD7LPdfmMdIaK8/igLHIfqilylS44KkV+RMNH8TE6n2eeE8Gx0yo+gU8q+JSGT+Mzi1kXmDbI/RzR5E2bjI+n05L2PD6n4fN4kqzyimOlvGyVeyvT6ykqOj2GrAhf1PAlfJm0nnakrL2VBaE/x91hcaYoK2aqYj3w0pgl6tXKGF2lX5W172tBjq3Yv6GCq+Dri2gGyyM515mWGlU8jW9q+BYuUuaRK4aLhYIrPE9WkfZKbUscwQ3Sge9o+C6eIcQorGrK9qIZlI3fq3dxPFjkLolv7Hey5JbmAdMWQ8X8mHBHpHyGJieIPXIkQ6o2UVa51erVdTrRsE/XJrEFkhX8iPxXj590DpsTNveLLukv1ujcfSOg7/kfLKsjcA9ZG7N4fizLO5eO33kHQ++qZbUe4lTZhp2imxEHTImkGkDdJwnpUnjAcXzPd3lhUPg5J+s1R/BjFS/iJQUvywD7CUPnskzTnnImRVl06b49wDNUSqhiPFnp7jJhSehBamMs4XUOOM5ksVDHxtUYR2YKog756pdgpYh+blnDVCUpEX/GcIQvN04UnYaw6WIrdWclAEvNlukb007RyhrTLrEaDs3cUh9ljImcSRS2mDYcW3h9jKD6hYpf4hUFv9Lwa7zKsG2FFQOB++g4fHwRqHX5yq/X/v+w3fhmSeXavGtB3YJdhMpvVVzC7zTMYb4Fz0TxR4YnKnrdTAXAvmOUGhByBffJM1NiCXBuuYJnqVv2ipmcQT5jfcaAkBQkLG84Rb/cNi/2KcHN440apGPUo3spz70ked3yxGgfo7dE2raF229xqmSegr9QP3VDyCv4G8PmtUmpBSgRU+d2iYqz/GugkV461BV9n75up5HRGO6eA3uWJgw/oN9IsLgeTbiMZ4mBSEOTaKSOC+yx7piygKYQXkbzYM8rUOax4XJs09BV6Cd2zeHWZKPeOIvNybAe7pnHtgXEQ7iAtt4r6AHmkUhG5P7deuRyQHBvmaCFxCxvXUXHiTm8nhYi3bHkorpYKjSLN8xj3/M4IDceqrMxoIcXcIgu3MgVDAMLOBbCsat4lMS9NanoZJwensfoLLKzyAWUC6D3UzKqRxdA77UL2CJnU4zknks26YreNIu3L+BdJObi9X/qdPb3sEV7oyV7o2Tv+RO6MocPNEiCD1MnNI+Pz+KzyWjsgk7zL9Dxv1I6flOJp+kyISRnF6HRMcN6ZBbf0MMvkXO2Yh87SLddmppMOWaZJkfWyvYG40PsEDtC66HAVy5uo98YNGxEK/1vQhtJ2IQ42nEvNXT7sBMHaEzjVjxCc05jlnjy5Pzz2ExmbcFz9MZ6AdvwH3QwjZ4SG2hsRSfrw3Z2F3awFI17aX0/jQdJ/g9J4yk0/RutCpqv4R76VaArUG+5Jru7DgXHFZz5F7a3XcfdCNOGgucCIkkHpuDp6xRckZoNWg72onieFIQw26LKdC3H6p20ImN4ffeuWXz7KSiNF9HYcCmgXA7aLYFxYYQ0eus0kHPl9hVcpbGdvl8gop/i5zT7DV7D74PvP+BPtKvS7M/4K/4O/b9QSwMEFAAACAgAAABBACBuixDIDAAAOxwAABsAAABkZXYvY3BnZW4vbWlycm9yL0xvc3MuY2xhc3O1WAl4VNUV/s9MMm8yPEiYEGQIy4AhZCMDIlvCEgggYBKQQCIBl5eZN8kjM++Nb94Ace2+29ZqW7V2s7XUlla0GJJQl1rtYq212tXuLW3tYlu7a6vpuW9eJstMQvT7+n2T9+6799xzzz3nP/89N4+/MvgggDV0gw8uuCXkyciHh1B0WDmihGKK3hXa3XlYDVsEz3pN16yNBHdFZVsBvCiQ4JMxDTKhJKIeCYUTXaoeimumaZihJiOZJOQdNcwewnlNWePtPFAvtMyQUYgiVm8pZpdq5RRu1SJqvQQ/oTRrrNHQdbbPMJM+zMQsYX8JYW7FBEtWtgmx82TMQYAX7TKNVIINnVlR2WRvOWVpsVCrarFtpZgnYb6QXJBrh+321uZkr9OixNUkzw9ikYTFMs5HGWF2bjGCV9PDsVREjbDTR5nQpCWt+mkox1IJFTIqUUWYMXaYzU9apqrE2S1jzE/3hlrtV72fA1wjYxlqOR6WKuYFx4hHU3rY0gw9tMdUI1pYsVReeDlWSLhAxkpcyCGZQDdbENVilmoS1lVMrnFi+3xYjTUS1spYhzqOxIhcGnnsoxmmelVKM9UWQ29JxWKEcme1UQAdXmF0lx+E9TI2gFHrUcJhNcGbr60YF+mcvmBYJVNx1bRd0SBjM7YQpKhhblPC3cKDk04SCVKKrTK2Cex4LCOhhRmfF2GHhJ2id1cuRAmYEypzQDcNqdGGNisJNq0JzRJaZOwWYJ4+ZpSX7VF7eX9i2Utk7EUrb8CIRpOqcOnaCVeZxDvpRfejTUK7jEtxYMyirSJ7PUokslmEKDDaQ41GLKbaPqqv7PBx1h+UcUjYLCdMTbf2qmHDjCSF6stlXIErRVowrBROa06dMWjd6fSzIZ0IS4jIUBEl+LNFeL/dSrJFPWbZpNUhZnTL0HCYM0G3u2dV5ICNhNgYBmSganqX8LYuwwC71mVEx3PGcEBMGUmwZpnJbLe5VY0qqZhl+ztrnSlhWDhlqZ/Z+aiMY+gl5CuJRIzfC3Mn8XanYQP3GhnX4jrefVwAYm1O0GYmTJaiN+B1El4v4w14I7NNlpwTXyZhts8ybCQsyMVJGUHbvDfLeAveymEKp7sJyysmm5Mzxd14u2C3dxA2js/sqST6CEX5kYejwqwbZbxb8K0naZiWGhG7f6+Mm8TWOZUF9Yqg3CzjFgE8SUtuiyesXkHWNxfgg7hVwm0ybseHxoKoN2mpzJhuI8X7LEmbohm8PieA42cvPkzg7PgoI6wm6EMPPi7jTnyC4XrY0HRCw2gUNXYrZisTo6qH1dFYsuHfGVPHuCuNYd5jPu6S8SkcZ1aPKz0qUxZvvl2zugV5WYouyGEMvTozcyrz4G6h7DPj8O2MT0mJDyfwOQmfl3EPThKKc/iFfWzTRIw9UJLLtDY/JNzlxReYPTcH7TM9aHUrVlBLBnXDCupMbJEgcwF/BR0KrBXxul/kcx+Txxis2mevD/0YkDAo4wy+yOd8Fls6pEXwJRTT0gSY+GNRxThOyFIs4cFc5UBrrx5OilPjYRlfwiOCodhqNi2Xyx7Ao6LQOSm4/SsyvoqvsY/MYYPm8W4mMtee/LiMb+AJXoK9y3VHdY6zYFg8F8XdLOFbYzwSNuJxTqW9ajSVVGJefJuwdV+3Gkzrsh0f5iOQY8D+T5tZE0waHCPVVJ0gdfPOgpYRjCpaLGgcUU3+8OFJPCrhO2Oqgh1Kspst8eEZuP2cLN8XB/wPCBvGe36SQOQ65svR4EcBfiTI5MeE0GSBzMEeAi8/lfEz/Jz9mgwr+jgyG2dRrhKpzYtf8j7aBXLZNeyhlBlWbfcp4R7dOBpTI13sRCVqCfd0q0nV8WZSODFmJK06sY/LJfyak9gwu0JKgssVNdSjRHuU4TDtE9XInmHMCpb5rYzn8DuG0BElllJ3R89dYDlIFGj4g4w/4nnCtLChW4qmJy9We8fl6bCCDiH/Zxl/EYWemw9ICX8dLmttwSZD7/LhBfxdxj/wT0JBjDvahFH2Cb7Lh3/jRQkvyfgP/juMCkuLq6GdafLic9eIbksY4e5mLRbTRPGwy7F7tBhTl08QxhAvkYGkn+8yd3MYySWTm/KY7LVki2HwwbmqoinbmTFNZbJkp6YRlIFSOnPsOqefPEwwJBEOvRYNOabkimC9jwrIJ9E0mWThtOWvdiV2gnAOeybOafUC8ZXsOSpkLs74LhMcEXGaKZNflDjuRMqSaFauW5nNZmXiWUDFNFum82gO5wWzAGODOI5naa5MpTTPrhd4N+NLsQzA9tMCmRYKgHmHAealRRycg4eOLrusmuFL58tURksYvnHF4k0nJzglOggrJroWTnDnrGxjoxsNUZYXNmm62pKKd6rmPnG6sgWmmuACgWvgVovzkxPcGfBtOyauGuJAkGgZYelI2vMWwinT5GiEth1TwykhlJGWKMRl06iDXOc8N1MJrkFGyawYdUju3J0Z4CC2al26YqVMVeTv+HNnfbZHNtYT6sdffNdPFXVidklMiXdGlLLRVXzZSmb/LOZ7DfkzgfoLCDvPQfVT3YIIb6GzRjqYZSvGac9RRk5Ze0eW9uUMjlab1bdrAikF4t8ktUI914pbDMPikldJNKtWtxFJFnqowUebaYtEjTJtpW2ExSMx1PQjRo8aarL18wwlqogamdNrWnz01xOjU8GZlF5gh6JHYmqyrMkwelKJHNXaRBP39SbU1zaYXnLyuZXZo41KLNbKF8L6IjzPXtnBN0jaKVM9LSkSv6YJjpu2wgJqEQyyW6Y9gkHcfDktwski1BXmU6CI9hPW5yLm3OHMdhDb0i5suVSmdVRXRB12LTVleLARhwQTXibT5YIJvXxzshWz3it9pFCnRGGur4kZuizLKWnRdP2+fTjat/7/o+2IH5y8QBgfOS9xVZEf1PQgeambsDpdpVPdqJKc7KJQs7jcSVlGbbq31uQyxwpG1DATMlM/391rMnNFaeRMrgnyBoNxpZdP84TKFZRTGbEvYyJGcZnW0NoiMl5VjNp4+lViuinTKlpdRHleSvFZFVOS1nBNm15I7OsonxZsFXEVslPXVbORxZLiPMoTJ6FE1xCWTCk8El035iTIJcoHUFqYb6xeuAD+EyWMzC2/+J8qvyX+y6dyEC3l1krxP15+F1adBlVV3w+pquZ+TL+Xu4gq7Gl5/Czm5yyuhEswA7N5qBJ9cAsFLotHfNzTdAYzD1SdgnQaxX2Y3SSapzD3FBYOgM/hQVQDAwi5UH2gH6vaB1Evvje5wILT08KNfdjePPI5t2YAFxMvtKelepndHMA+F9qr+tBRl1c9gMsIdfmB/AEwU96GR0Sri/Aweuo8ywKefsQHcJWbv5vsyXVSQBpASphyRCx9tYur8+sH8CYXi+yv8wby7NGANyAN4m2OsYN4pyM7gHcRT3iPM6G8rkCoex/xpX56oGAA7xet2vvwgYDHGbgNXv8dx1Ho/0igoB8fG8Qnwfo+Dd7RZ4+jyBYdxL3p76E6/vbfx81+nDopAmd7v0N4G3M5dKVYi3l8tZuPQ1gADQv5lhrEjViEO7GYDTofT6EMz2IJXzfKcRZLuWSuoHxUkg9VVMXv5aihDVhGDailHQhxn1haGsJReCR4JeyX0GT/uNEJDLF2X/aAhB67wb9yIVR8TiGXhBPcMcRAPJeoOy3KP98QozanXS+xbxhMDHA31VAtLacLbH+t5OchBLjFuKSbGJcC6s+OxVc/TjNSHziQ7nnoNL4sxvvwWB++3syA+6aI2/QzePKA/6nTePqhM3jmwGl8lxFYM4jvCSz80AWnsy7PmbsskDfIrmdv/kRE8RccRYbnr8bAszkDz7N1Hjv2/fhNIC/gGcDvXTweTLf/JMD1Qh/+1o9/scAgXgaOI9//yiDBQco9AqkM6BGUbGR8ABdyrq7iNFvN32uwnfHSinXskTro3HMEm3ALGnAHNjMGt+AxNOIJ/n4aW20kKMh/GRs5BuzpV7Bp2OWdQ6xJssNQPtzXZEft7EhcaSKJkXC+CJ8TpguLfII2Hf5p4DAJniqt7ie6HSVV/M6v7iNvP00foCI32vNOZPbps0XrOcbrbZvd4BPbJzjc0SbISLDZ0qqa6hrHscWiJdxKxaeo5DjyCjKq781o9kC4d62tNQTXEKeae3gn9kbFe0gsOdKbbp7NYwv4pM/sJ82n86tq+igwQPOFCTPZBNG6HVIeG+A+MW7dMnvdfLhKG4i1cQ3jaAuyNiHgrSqmYB8tPpGh5fTEUk6B9bayDbSR31HItIn7ttNFtMtuXUzNdInd2kuttM8ZbaMDTt9B7ruCdar2s8t+as7MHtId+QQl7RHLfh6hY/bB4KJiPEC9mENX07V0PQL/A1BLAwQUAAAICAAAAEEAuX+FhcoDAACIBwAAHAAAAGRldi9jcGdlbi9taXJyb3IvTmFtZXMuY2xhc3ONVG1XG0UUfiZJ2bAsUEMDhdLWWigkNYktvhKktFEsmtDa0FZbFYfNJFmy2Ym7E045xx+i/gG/+EHP6QunH/zqOf4oj3c3CwSSePxyZ+bOM/e595k78/c/r/8E8AG4jgiiGmIGzmCI4ewu3+M5mzu13L2dXWEqhqEVy7HUKkN0MfVoBHEMa9ANjMBgGAvgbWXZuaLlETgiqwyJxVTx5EZ+GGMY13DWwBtIMExWxF7ObNWEk2tarivd3CZvCo8hbjmm3a6ICqXSL8Y5A0k/QFw86+B0ck4ZOI9pBt3ybnsNUVmXLkNysXhcS1m5llPLp574MS4YmMVFBi2MwTDdReWKmniWu8+VEq6T13EZb2q4YuAtXGWYGoCjYE2uzLog4qVu4kKdu2XxQ1s4psinemhKnUNEM49rGhYMLCLVh6Z0GDyk8YLbCKq5buDtoJpQuTiyDOxHHe/ghoabBpbw7ol77WjBENuVFiW+NjDdLv8GFcl37KMSukX1JXrfoF76kJIwZbNl2SRppp/8A2VOUDMuG8hjhYpv8oYoSMfk6rGl6jTzFHcUlXxtcMxuVwIMywnqazJRLDMMl62aw1XbpbzmTnXVSu/51TyJU5B+Y4wXLUdstps7wt3y6yfZ65wyGS0rbjZKvBV6dW/fMb0t2bJM0pouyGy0SF115KqIqv+KLComdOlVX+TDRVm2XVOsB9LpwVvI+nnRyTtSKk+5vFUSqi4r3vgQNnXcw30NX/qKPaCajkuwnD3ZEGElHRHXuamku8/wU7d8IbAT9C53Krbw5opSNtqtfK8kgw5u7bdEH/jT4ulv5MQ9hSEK3LbLlhL5OLYYLjSbNzOyWvWEygRqZlmWFKTu4HYcj+jPYNkuYbv2vqIfZ3s7+E0yVW7ZO3Q1GRbHk1N+uSfcDGMwNhxHuAWbe57wNHzLMP+/dNGwzXDpv6H0XXbAuEFvM0JtHaNupD+P7BqtIrhNs+SJdcR/wMF8Nhg12qPPmOwdWi2Rn9E4kX4Flj6A9gKjnWHiD3IzFMiOUaP7B2P0PY9gmOafYDoMcIsC+InMpq+/xOTPSKafY4aml15i7hdosV8Ri/4W0PuRhgKycXxK9gwiM2v+8vxRsO+JyA+2REHSf+FqOpGh2egBcgd47wXSnfXE4XrGh4VcxxwJyhM4R/kmMYVJLBCBzxcFW6AC1rESsl2m0efX0q/xEfD7Ub2dLC8S+LO+4I97wVcIfLcveLUXPE/gjb7gW73gFCX+eVDcFyjSOEPllWinHNiHgX0c2K/xlPZ1mn2D70jL6X8BUEsDBBQAAAgIAAAAQQC1CqaROQcAAMEPAAAcAAAAZGV2L2NwZ2VuL21pcnJvci9RdWlldC5jbGFzc7VX+XcT1xX+nix7jDxgIxYjSqhwDEiyjUKSJsRySMCYYCJMgly7kKbN8+hZHiTNiFkozp62SZckp83SNtB0yZ7uIYltbNp0Sdsfevon9SS970lG1mLqwzn1MjPvzbv3ffe7y7vzr8+WPgFwJ/65DgG0aAjqaEUbw9asOJ80SjlhJYum49hO8kHfFB5DcHz0xAjD5vRZfp4nPbMokkd8h3umbaVCpKNdxzqEGNqGTMv0DjLcG0s36MqYWZEqayhwK5fMeI5p5VLNdMYnQtCxXsMGqbiToasqdnLqrDAIU0ssPtGBjQhr2KRjM7YwrFerfM8sJE/wEkPAnmbYGIuna+ZT0upuHdsQIcuElXUZOuuWhPAF7NBwk46d+GLN9plZ1xNFhnaLW/Y4oVZIjkudu3T04GaGVte0DJpnana3jj3YSzu5ZD9D9yrEyKVxHQn0kYJSgUsF4Ua25LIBHfuku4KStBBuwX4Nt+q4DbczbGvQfkoYtiNtDJW445mSXxrsitVZvJKktOl6RMEduFPDAR13YZBhS1PYDBtmzNzMJPeEU+ROnjTvXal52C4UyFvKpw0U34EhHXeDwkVzlkHuIG+tZkJK2nqvdNyghsPk2arCcUeIjPBkPBzRMYKjFIt5MZuRwVsbADSltj6mYxTHGdYZxIdfFA5tfn+TqB3jReGm6hQ0+qUJfYeQltF7giGyGiUTYcrDkzoewIMEmBuGKBHgySYwVCKm6iisQ7USw7RvqT2Sh83hioEpyU5Gxzi+TIxP284IN2YYemL/Q6ycZpM6voLThFKc83mByNoSS9cnZSp+RsNDDJuqCg85Dp+VhIRwBmlZK76m4+t4hBAYBVNYHmm6ay20N43RDkzB0JDVIUCpvqH2Ne1huiPFkjercvRMCDMwNZzVkZdJHW4sPCTh2WOU2K5cW9RhyYXrPDtDEUiFIgyGko5zcCiRizwviCSDe5OmNyPp8riyZ2+sMT6OxxvnJHpPhy9pbeHZrKT5GzougPDqOeGddI6Iae4XyJADTchuQn/jVAiPYVLD48vkqHdp28rJzZ7U8RSeps1zMk/2NHNoM43fxLc0fFvHs3iOpGwnl+QlCiWRzPPpPE8adrFIETRul0zjgeWSQ0XNkxN0iMSaUBGmwPiuJPZ7dbbWHBJNEq6Wz+fhaXih5iCgxGhF+WezdOoPdbyEl8mp9nTFqeTK2LJ7ao8hWpUxcxb3fIcq3WhtNA6l12b5SuyS+NRB0tu/9vMxPkGVftiWtbYzbVpizC9OCWecTxVoZn3G40ae0KixhkvNDnGVS1T/Ry7I+iLrv4afUZhWzSEeDN9xKB2TIxeE4ctF11Zr+AXDziquUYuKveOXPJG9tobBW2MSD13XuVJ3jmrOwYZcbyIniaSTg7vqROsq8OJUlvdWykrvLQyn6w+5+jJ+gx6ULmkfoo3KzU4oY/uOIY6a0iMhVan3SQnCdNi2PddzeOmE8GbsrNvZhl+F8Gv8RsNvdfwOv6f6W1VuWuftvEimlSEkwae54dkOlYOO4srRv1dmSEWovMExbmULwu1N23beL63abTUKjs+WxI29LG95fdl449thXihkTE+kuvBBXclcvb5NdGr4UB4iH+l4E291YY4hFbtxN5I7FkK4gkUNS7L6XGXobUBaZq5c6Y8uu+C1/78LKssfun5VrqezHX+ihoNFi77rRelEmo2ekwEZpfM+yqJuO/7MsF+VYhrOcDdacuysb1D/E6UV3IraJWFFKWQtl6tWIGpaUUYH0qhlCWe4wF1XUP34G8PuNRGg4e811aPZUuoqyoupvwtQ4w+0UZNHnyT0FJbds7pTa6zu+9R8QPbvdBy/op5fpX/qvZUkqOn6Eb35MT3tQRAtdA8l+vo/BFuAdplGDD+RcyQDdNPqbUomVJE5RRJBuvckFtCRuIKuOWyl2/Y5RBN9c+hN9M8hlhiYQ39V105odN1OcpvQQR8jYfp+6MYO+r0Ju+gtZM9DeqX+fxBGubrYfwXJscTH6B2Yx5cGg/JpHika3DPYehWHTsuJvv5FDDPQY2we9y3g/sG2SDARaY20LWEMWMSpACJSdOsiJgK4RJZWoEaChPsqzpyOtC3gqx8omiTUHrSrayvR1YlegribPgX34BgR/DBRbKAfrymT2Oc0oWkIaLioYaOGKXWlv+fp/U8V2QG8jp9XnPBLur5xzUyLyJA0DhH183h4bGARVBEvYoDwEd6ooAu9yL36OrYPSPvK48ISbGmXG8DkQBV1WOnaT8TdSrhvwyBuVyjbwf4jPwemmuHpCsgqUXHrFGmQncCBMl0DkeAizrdgHo9eRDgS7CN8TwTk8BK6+8kJz0hMS/iOBPN9AnP5GpYNKqT2Eo4YMRdXOIII3LyJ0LxNnJb361HhRWG2GS9ewQ8+AquGSxvdy3reUVrfxXt030bj9+n/D7iMjwkJwx/V9RP8RYUrw1/xKYVP5L9QSwMEFAAACAgAAABBAIcwPXWwDQAA7iAAAB4AAABkZXYvY3BnZW4vbWlycm9yL1JlY29yZHMuY2xhc3O1WQlcHOd1/79dYJZlJKHVYSFbNkJIXhbEogMZC4IlELJAK5ANRhZyLA3LAGN2d8jMrCzsXM7tOI2T1DnsNEnrJlHbuK3tJCBEDjdJ3cZJm7RNryRteqVteh9p0zpxlPdmBhZ2FxnxS6Sfduf43v97x/8d3+qFH1/+HIBb6D1hBBBUUKKiFGWEyvu081o8pWXG4n3D9+lJh1DWZmQMp50QjNYNKggRNrqLso6Rip+0zEndcgzdDkNBUD4qVKhYw3KTWedwKkWIRBM5gRPaZGvdYAjrCOsM20xpjmFmGlP6eT0VwnrCWkvXRs4mzXTacBx9RAA3qNiITbw/AxJafLRFOrYWPqkrfBTCdYT1WtYxG83RUVt3Gi2dP0OoIoR0zUqxEXx3PWGLlkqZ9ze6S5Osj6M3OuakkbRD2EYoHdVSth7CTYSqtHahcVJj+10rRnUnOd44POXovHI7rzzQ3LzvQAg72Fbvnaz33+8kKC37WloONLWEcDNrlltxv2Y4jWleU8dG72lqUlBPiJvWWFyb1JLjenxCG53Q4knWOOPY8aSZsbNp3Yofl8ed/p2C3YTWQiH2rJmJ27plaCnjAdf98Q5W6bBlaVNH9PkXuhVGgwQ0hibhxh7CQ4vjmAt8a2JlmyzGXpVM3WA59mG/gmYVB5i72DKin48nJ8f0TDxtWJZpxe/Uk6Y1YnNA551CaCiyV77n5p3WquBWDkXOzAFL15myYbQgWIE2vEJBu4rbcIgQWzksIZwybGfAJRHjR+vyMiLCydihohNHOG+0ZFKfZKY3FeTNovvRbCbpxc5YUL4CR3G7gmMqutFDWLNEmuk2alpdrC6hJvoySJLoCcKG3CqXHgk2IozjCEZA6BN9TxL2LAaTFSvQsw13qujHABecYX3MyGSMzFifm5TsnpsXA3aaqZTuIrTmO01gBlWcEpiwnhnxARScXhLCY5o9zsvFOWdU3INXsosn9Kl+3cmPBD9qDTPFzqo4J6AlDMp17W4MSwasEYQRFboghDjQlmBEuH6OqRiHwes5sRk0vqK4nbT0ESPJtYXtmEBKQVpFBuaSsLk6hiw9bZ7Xu0cJ24vGLYdUNyQ+eZUKS2p5RZb9PWwnLWNYl6g5YkWWq9Zy/h0U6ftVXJBVZZptG2OZCIJ4QCL9IOFYNLFcxrWuxORFBJjAa4SlryVUF7VpERPDeD0eUvAGFW/Em5Z0qP4p29HT7KGMljEHjLTu9qgeidNbVLwVb2POG3ZXetKZct8MKXh7ATXYx2E8jGApvD/cch7FuxS8W8V78PPcvdzlDqPHj2QttyzxjuboCSPFOU24LtrjG7tkjcvO96p4H97PxJg0pRF2R4strLuG+jTv7TAexxMKPqjiF/AhTsFrRmATDEdnDUwuTpuXZEG3/5wt+Ah+UcEvqXhSXBkpXML+HdfsXv2CI2s/quJj+Dhbm+EHPCVEizRhBb/Che1a1ZWk/DUVn8BThIDJiXBP9JqdVtTPXs9x6/LJ+TbusvM3VPwmnvb6iKMZGXbYpiKDhyTcs/ikgk9JCeD1N1wtPwV4WsWMLAxqIyMRlGBWcusyoWdluSUlaiXl9TMqPitZXDqpZW1348+reA6/RSj3yok7mS1bCYak035RxZfw2zySnTw80N3V29l1tvdwb18/gXoU/E7RicTzpy7a23HJSDPrdF2QdsawosUTYbyAryj4qorfw+8vzWbH4i7AlDqvpbJ6H0d5VzGPJ/IluHmW4usq/gB/yNmY1iZ09gS7+5ThjItPHC0jXWUJmC9ZBCyM5/ENKZR/nBfxeZFBaQjcAMswJrT8cxXfxLeY9HZSyxTp2S9TsLnP/gXrtjJmhnER31HxV/hrDqw7keZn2YIRF/G3Kv4O3+V4L8ynbg3sDuPb+Acx8B8l8Qtlu8XCi/gnFf8syRzkVqngXznvznSU49/xHwr+U8V/4b+5G7myGcOMJ8c1i1svQ2iZEc0a6fTu2evh7v6+sy0tzbee5QFya6JAwl/ZKrT4H9Hqfwk3Rc90LL9SDg//x1X8wRrWzJma1GsO1vT29Z2sEYgXVfwQP+JtOeqWYwsFlgmj2yl/rOKKdMrSZMq0uUfuI1IpQEHufobda5o8NDWvptIMSQvawDtQmUoK8ZEpNGnafhDqiyEWLUR1PWEKU4VCqkprpPetzdmRMCVXylP8NSj5wjvSOpUqic9QwTGZG14ue/xHouUGlTbSJiGxrk/wxLxiDXt4ZqDraItCVSptFb5sWEL/2i4Zk9idrNFxfUrW3qDSNlkY4keu5mG6iaoV2q5SjfB1fU7D7oyjj8n0HDIy3toKqsW0QjvnXbEwc/ILulmlqCCU2HxcENQYFxmqF5p3Lzbch2XOPUq7VWqULl8uDT2TdeQc+yg1qbRH/K04Zi+PFrZC+7i05BAO88mwUyijDad46CgR/nGDLKQZT3PzJcjVnzfq56FKc7IWX++9Bmq1nek409HemlezF53C6gZZkU5zhHHXJYyM3ptND+vWgKdhmeMfPVryjx5thUoXcZVsHF4oJHbeJJo/8LmHAIIVXd1W+VBtK2WjaFnmZT7hkeK97RrACjy1QsnE0ix11VrDpTE5wSh+QD5a4JtVg1+1wxTDvXr18onW7hKqdNSw5EhTfbVwyz3hMz89i1bt+FXbSjh37XW+LRZrX/lUSWhdxRaegnVDXPBSWnp4RKt1I1LbTDhSMGqsolExM31cmV9q97uD6NJxc7VxFP4sAecaenAFOhdvhflge/N+J8ibtRZ6j2vjBl8yV8Fq9+R+SczVrBUVKFFlnQ/oldXaJsL+4soUYi36mYSBQm0cI+/n1XC/mbWS+lFD6oPqz/6NIsNjcodpOrZjaZMndGfcHLHXldGZMN1Dr1ToXpXO0jlCTW5DI3PenNDjCVdJltBGtSQf17gRV6QX33118YjgC3kbHONBLqXbtQnTnMgub0yh4ABPZKt76W15ddm6wredWirVz2fZ1koaznHiZX4dHmT/yamSdJUG6K5K4llqZ5ExsTBkLGiI4H0q3Un9lcSnqOiygnm8qcTTLG6K+KRKJ+mOSuLhZkt0Gd5WkrPMqXNwnULnBeZ+lXqpr5KmrmmsFPEHRfzVKiXoRCW9dpnitMI8Z6NeH6aH6A0KvZHPYcSTU21BnDzHeEezo/ME/MDPnoD+8jNXH4bzyRSit3DWUTWXmozpVA/r1fL/Emzo28RvD6vUQ8cr5aCgdmcyutWZ0mxb56mj1A2eQu9kPq3IMoXeRbjx6kt5qvEWo4lPnAEQ7UUQW+V0DmAr7admfnaArwP4ASLy4zjf3yL31IL1/F1Kt/KTg3z1pPw3DX8Px2ZAc1BOz6D8REP9NMINkbWRymlETjVENke2eBdbIzd4FzdGqr2Lmkitd7ErEpWL2Bxipxvm0MBAjf7XDOKfxt5neBeiVv5sRAV/3ogS3AQV1azRdta+Bjv4bwN2ohm70I6bcTui0FDHYm04xLqLvu1sU0Ck59DC2AcTsU9h7yy4ndZfxmFgFl0B1D+9sNda17rdCPGuNyDue+EVCFE73eZjHvAxN8/hOGOeSMQYq3c5rH2MtR8bcYuPdYhfH8aAj7XDx6oQvepncUcAOYAyEH+2+oId/HluWcG7CgUPLRL8Jr7lCdJT7Mcwf++cw92nYyzJDW4a985A6909i6TrmFEx5r4ATnne4nOsXIi5u931M7BncT4A707MnxKJVwdwCa+7pYQfv5nwBL40h4fZQY8cLBPxjXjHJbxzFo8FeL8PHFSqlFl8mPA4bpOrXyY8h4sHQ1WhS/jVg+UuTlVZVfksfj3AUFsaqkKzeEYu13iPP83qXbzy2d2xqrLLvK3nfdmnqmwWc/O6yc3nArxJyEXkj80l+rP4wmMfxo45PO/bM4vflQ/W4RK+fBlfA1v4R5+/eOXWZ1wHikvv5BACXZweR1HLVNuNY+hEN+5CD4ZwHEkkkMIJvI+Z8CH0caKcxBdxB55nyW/wqu9gEN/HKSLcTdtxmg+iQ9TJiNugvIQhBUdLXsJOBRMKPvJDdLyIwO4X0RDwI3iE49VFR/3QNzOvhFmbJIIz+JMTsfqGy/hTsFv/rCGffvcy/c5iA875ULfz/SfwlA8VZTIIVSrn8O3TsWn8Jf/7mxn8fT6VRnzpY5wIAQr60t2+9C6W+t7zqJ7DCwLyvefwL8/i32bw/cgPpvH/j0MpuYiS4FMLvvQwx137SxGoPTRfbbr5xRV57cLv4jtZGPZY+BIhVxPCLvnTKEemMizV1Je5jY2WN9fXXxIGro/VM53qZ6kkyJEorsdZV48yBDcFD1FlQFqaD3aI7SsRMFGgYZZKmVXTVP7YB1FR3+AxMEcQT6N+rkwDLmAQtJXRuL/6aE2MJRHZ4qIxAK0N4DkKM+IsRUoWGefp1c2GcZP3pY+ztGwQ5ZSlzczWnDQ/uJ78a9atuJVH5729i40My/DhAyf4oRi5Pdi+rWGabnwSVTFhQ/025sEs7WAj3xSki1e+m29qM5fiAy5qOQI/4lcvYhsj8zzkI8d8nkZiYuwuTi6qcyNxKt/URqbV4ELcd7jwXNrCl4g1in8SX8gX2IIgnXL1uZtO8/cRKDTEzzRK0qh/NU4T7lWaMvQq98qmLF3w3z5Ar6HXMeab/TVvpbfTI6IsY17H3npHWTn9HD1K70bVTwBQSwMEFAAACAgAAABBABAlmHD6AQAAOwMAACwAAABkZXYvY3BnZW4vbWlycm9yL1JlY3JlYXRpb24kRGVmaW5pdGlvbi5jbGFzc41SXU8TQRQ9d1u6dNnaUkBExA8E7JdsfDA+lBATjJGkQuISE32bbqfNwHa3zm75L77x5osvJhqiJPwAf5Tx7qRJRRLjw8ycO/fec+6duT9//bgE8AyeAws5G3kXMygQKsfiVHihiAbeYfdYBimhsKMile4ScrX6WxuzhHkTNE5V6B1pKV+LkQMbuSLm4NooubiBMmGrJ0+9YDSQkTdUWsfaeyMDLUWq4mjjhexnrAxZIIijvhoQyp0pMZO2M8J5F1UsEJyR0KlJSAi0n7mWXNzEMmFWy1GoApE5/Dms4LaNVRd3sEYoXWFkLflhLEKOXKp1/m61XX/PAf1YDwW3bakeofpHkJ9qFQ3ahKKvBpFIx1oSnl4teed6/PWbXebI78U9mXWsInkwHnalPhLdkG8KKumoEwbNWuf/HtCUXfJTEZxwBRMax4/HOpAvVWaUp3nbWTX8ZAcySV/FSWqjRVj9hxDB3Y8iqfdCkSSSH86ZKuMJ/4LFczQDwl0sMCLcw31zVic2f5E5eSZ4f8DYwjovygaO94d800KOEVBpnIMaF7DfnaP4Dc4Xk7nBu2N01pA3uZvYmmQespV5Wo2vqDR5nWGd4SLDxTMsM3QYOt9xy8JH2PlPyOc+mxoy1oJR3cQj04PVeM5Djppx19EwZxOPjTxxq01sY+U3UEsDBBQAAAgIAAAAQQBqgcJwExIAAC8sAAAhAAAAZGV2L2NwZ2VuL21pcnJvci9SZWNyZWF0aW9uLmNsYXNztVoJeFTVFf7PZJKXTC5kGESJWh0walaHRQUTQEIADWRBEsGgqC+TFzJkMjPOvAlErbt2r3WpC120WkWr1qUQSHDB1rrVLtp932ztvmlba0V7znsvM5nJZIG2H2Ry3333nnuW/2x38uI7w08CWOSa7YELeRrcCvkoIHi36v16IKxHtgRaO7caQZNQsCQUCZnLCHnlFRs0FBJmWIuSZigcaI8bRrMe80BDXhGKoTRMU5iOEsJRXUZ/IBjbYkQCfaF4PBoPrDeCcUM3Q9EIobjL6Ba6/JAglDSlSTK5Og0zMo45U0/0tBmmB177mMMUZuFw5q0rGu0zujIJ8MI6WTRboRRHEtyJUJdBOKJpDENt/MJaerTCe3AMIT9hRuO81teU1kObGQ9FttR54MccDXMVjkMZYVZOYsyRRYE5Oq58LI2KLDF9bIMTFE5EOW/Ug0EjxvpeVj6W0bTmMmh0JyNBmQysCDWwHpN9RryuGJWo0lCtUIOTCNMyTiRo3dH4Kj3YQ5hbPgmlig3FmIf5GhYoLBRwTMvQMWsrGDb0uIf1d4rCqVhEKOwyEsF4qJMV4S/PMkm28MLoaQq1qON9RsSMD1hEZ5RXZG0ULpYqLMPpvDBkGnGdVUw4PGNhozPPq+uxQkODwkqsYkuOXcJK6NETLcZ208L0JtlxhsKZaGSsRKzpw0Zoj/IEBuVawswMIcpWCd/FWINmhRYhULjFMDfo4aShYR3hhAksWbYy5QFFaMV6hTaBoCvU5cHZYE/bqHAOOghHR+NbAnqMjWYEevXuXj0QjPb1sa3OToYYaJ7ueLTPBhhhQU7UTUTAUu+5CudhM6tD72KKs8rHCi9qWoMLFC4UKQtYyrXGgJiwUyEI3qR4qjXOMunJMGtwcQ4aOaiOnfKgG1s09CiEhCNvtjh8uHFRUg8n5PBehbAcnhdLmkWIIKohpnAR2MbHpFUfi0f7QwlBd8LUTSOwJiERqKC5ft26VesJNU2sjkC3nmB8bO8LB7bqwV5eEejSTb0zFOlyOGNzx9grPDCR1NCvsA3bCVUHsZfRuC3OALbwUZ8YkeeEXOrOHYAuVrgElzKA40YwGu/iyHk0IzUXyOQtb7kMl2u4QuFKXEWYPd5CVoYZjYWCiWz3G/HTaxSuFT8t6DXES30gvE/h/fgAe4xpJOyolem1E3h/Ktis40gZCrJJLBB+SOHD+Ai7UNzoi/Ybjd2EOTljVHpbxSbRyvUSvT9GKMsB/ixhKjb4OOHdqHATbrbUqCesBFQ3WdBNv43GJIxI3go09BjBXub9Ftyq4TaF27GDcOT4Szlk6tv0EKvr2PKJKAqXebhRlPIphU/jDg4L0e6snJKJlJSiRSGfUbgLd0t6NMKGKflsTDDeIGa9R+Fe7LQy5MWGFQwbZfv9Cp/DA8JsV1+IPaW8PFcICYc4aCcC1ppAvXyyJh7C5zU8rPAIHmV7TGUTB7BwKGG2O/hbOPlZTanl640EBxsW+QvYpWG3wiD2EAIHuZ8RJxwwWvj8E3Oeb4fLtfKwOmkm4wafOYRhDfsUHpeAeNwU9rCCOUZqeJLzS9oaDdFw2LBwXYwnsF/haXzRKiMYe31cRWX4oz0r2OZfXD648YzCl/Gs2CoWCw8IsHJ62mpnwCZ6Hi9oeFHhK3iJi6JxaDOvfVIuLM7pgClq4/PmwdfwdQ3fUHgZr2TUcjZuWdXT4xzIQ3GjJRppSYbDkwdCZ8rHpeq3JPp8m209UZWRM848j+8qfA/fZx13h8KmROXTJosyE0j5Q/xIw48VfoKfsrHGrHOsG43bMVagx6kpl01TKy0ef67wC/ySI1TQnibMK59oT85y5Ves4/QeOduD1/AbDb9V+B1+z2AfD7WWe6SRyT4a7bbmGiVZtI1mJb1qgkIji16ZQ2vUXgkdf1T4E/7MpYQdtkZCwvnlU6Wbk4MM3185inIqevwVf9PwusIbEj3mHzQFKZvC4WK8in8o/FOKTi2UWNUXMwdk7l8SwN+SEDza6GKMOnl9jw8FOKDwDt5lb+zTew2uvxl1G0Nmj1Tiph4RX5lV3pijJGACREyfXFnJL0dusE7UyJ1RwtbH4/qABQzKQ54PGmncjhD3eMsnyOcWqcn7kIfIo6iYFBvUSqQpg649CPxk6L5hFJkR69F0th6VTG64sZt9KMQBH4rIJ0LPJLRMXAUcrAoKaRZhdRt3qGYPm8tvhBOG31ZFwm/2GPxkl10n+dt44A+Z1X490uWPJyP8OpTws/W3GH59ix6KeOgImq1RqaIj6Shufsa2n6YRkyATN7qTCc41x5dns5ujM9ggVnqPomPoWI4VI83biJ2aD9VOKzMIpSw1h+ZqdJyiMvGzhYdAg1tQ9jRrpkXvMxJSIO33wYNnRI5yRRVUSSgZkYMN0R2SpN7y3wriUEpJUi2YqyGcfCj7fSimgCBuHuH08qwCNbtenQRiPiji9vwdWpjVcmWUvznuIDI7C5NOUXQqcQdfxPDsshoUwqKJCTaE9UQiV+bhdpZOU1RL0jF0R+N9OluOGjVamtGDODF8vQBWD3toCZ2ukE/LsxrQFFY1WsENbu5+i9sYu69bF48GjUSCd6zaLvcprC8PraRVGq1WdAadye3eeMkkaBkpYNuKTRVNxoOGXAkw1LKvBFIBuJLWSAn4ikZNk1eeFnJtTNiccd+f56G11KpoHZ3FicO0E6Ncn0zStntwNrUpaheRCs2ozZDQ2qBooyQcT0yPm/YFmxikg6fJyhjc7D9O543JKSNlA51PqJww4a4bIdwY6Y56aDNdqEiXI7lzi4W5ZrIODPIksSTU5qFu2qJRj6IQbeXINFmgtgzAypBLoZDB/js7I3dmVA1PYKlGfTk5zkHUuq7xUJiiimJ0kdTZjpXrJu87RpEos8dt1ua6IkqQqVFSUT9tY7c5RDqMsZUdLfXNjQ0XtLeu48+G1pbVjWdwfXronLEdBhRdLPexBTa+RfpV8vFeRZcJePL7xdsFOauK6Eq6SqOrFV1D17KvHZSnlLUPxFiGfIt3Do3jwnf83XXiqu+TIPB+QuP4Zd8EFHIFDnYz+qCiD9GHWQuhRFOol/msmjDXj7qcq6vY5MM0+qhE2euzmpTxY6rUdudyfqIbFd0kF1mFzLTJiTyh0cdzVt4ZFm0xtlmu5qGb6VZRyG1cHeY4ubGNxeM1OxR9gj5p9QtOzqvNziyT4nvkTA4txfRpRXfQnWxOjiJSTrRMMblMUadsiNWt65vr2zmlj5S5VtbJA0CchtpCWyK63TWvzRRkSQ5GpnjqMj43kFnXLpk4ysqO6hxIsb45yIU1zhcNUfkioKQpFDFakn2dRrxd7wzzjBbj8KiLRNPaTM5bLIvzxpPKVYyOzzM60iyyPYPJeJzNFFi13QgmZVFqtUaPcDeZ5qIxwmkxnoyZRteoNY+NlPyhaKCxNfUiDeW0LsYItMwSKY8rUlme3U/k3CCRxqpxCbEpHfA/Ne+MsN7X2aWXjdSAZacQtk1SZB1cnMm1PEc0thQ3hpuTCQ0HdUWfmwWGl0PZVnXZwqxqfZyCf8ohb8OYExYQzpusJ/zvDvQ6BzpuUjZfbgMnvlXOoclNYwnNk2u9KYUv5sJjp87VIXHMkjS3J8lqQnGLkTCbDXFrDrLeFdGomTDjeqyZe7xoV6KkgF7w0Iv0FY1eUvRV+hphbvqYUKQ/2msEmiz2eIfercvtzQCT7Rv99NJobp1N9gFncn8YNhJlTdFobzKWS+HjbMxOjlN/aR858d6KsW8buFNrC5lGnZe+kaX/8b8O2lCi0SuSfr6p6Iv0JS//x2bW6Xdl7nuK9tPTXvrBOA3CJi/e4v0/lrU/kRtwefqZPP1c0SDe8uKVknx61UO/olaNfs0lwFTK9Sb7athLv7Fc7CC2TPbFW0kR3eCl31vfcky4sGITq+CPHvoT/Vmjv0gd8ldC2RiN23qwr49Wj0Dptv8/lJzl5058eZsNi0J6neOjddMndyPkXIWwpH8Xk/1D0ZP0lJfeJCzN5btTjiuFxI3JDPvd6HM0elvOOaDocXqCT32Xn1zcTQ/TPi/tKylw5cmEW9FeGvK6CggdB1mPTj1PFLoKCVe2RO1bom16wm9fgHbVyi2R3/6ujzkPRWzmedgVNRL+SNT09+j9ht/usf3zT/KfLXdKvKefwxPL7492+y0t8SQv2BaPmoZ1zRSNO2fYLyyyhS4PN2cjJwS56/V3cpni3xYye/zMnBH3JwzT+Z5ENUYiRty6ApAOLd9qPjh6pnWvubjpOO2Qb4TZaDnmVGbD5BYsaq7DmO8poVxzHZ5RMOVayvWLvRjzUAwX16P5OJI+Q3Vcl97FTy66Gz75yxIe++TPRqzf01HC7z9rvb+Hn2fh8NTzvZgmVGgnz9zHo7OQB6lzj6/cA6rcB61jD4p2w8NDLw99uzGzsmo3jqis3o2jHrUK4vv580gU8GcAblTxYTX8PA/HYj7KsICXfA53I0/I02ZeISvfqNzFNHbhqEEcWzmM44EhVLjgnNfMb2YOIcCtc9UgTh7CYuL3S7jSrxnCcsLtuIYHqwn7sabWXeoeQpOMW2vzZWNp/i6ctRftQ9jkwkae8ciK8wml+UPQ82QhL7BWDcLYgYKd7z4watV+dMvCrXnYWJ2eegx9pfmDSNgvdr47IAIMYmAQ7x3C1cyZULBGNVXDuE7k+aB9uiVm9SA++qilcNFWLZsEOJXNsIhNtBgn4jSs5dmNqEMIS3A9luIeLMOTOB1Pox4vYwVeQwNex0p6gHcegbwDWKShUkP9AWzUsEZD65uYTw/yy0JW9UP0MD3qWPgLrPZd2MkjsW8Lo4b4dyVr/QZgLz7Og0/YA4fXvfjkIO605fks4cGUkeU7PeBMFKGRx2vgx1rrRDe/f5jpclazzYxBxpCgc7utpfuG8CDx5GOD2LsfTwzhKcIwviRKes4FsVnHXnx14zC+KVPfcTE3PxjCz1ys+FebHBJVe/HrIfzBxWT+wmQ2Vg3h74KEor14cydm8OO/hejbLArhkZSqbWC2MhjXoYLRvQjrWZFt2IR2S5UKrrcR0vBqM/9Y0hTwTtGfrb3d/DOYkusFlkt0cEWW9Zv2UV7HHsoX4HqqqoepwAG0w3z1EBUx5zRNOK+2ON8BX7XNM3ltnh0aLZUpKDH2K2uGaYZDrGYmHbaXDmeB0/KdwNYAzoEXHZjNUpXjfAbQBWjHhTgPOpLowqUwLFmLQQfQrmHeuKLKX0o5ot7Coubz784R/Q/R0SKC37JhZTM/Hy/Mn+BYcZTJWhw3rnU7e2uG6ETZW2XvZbcappMcoUrdj6QANpfBC/YAN7Yyxnv5Ocy+0YeFiLBQURbrkhx87+GfO+hOJ4Dd5fC9ukqwPEzzGfPsvNW+1kE6WWIEx4tncVipexctdt+JYh7grOeg9tGSjpo9tOwpZqjWnXpiZym2/g6sPgNQl/PsVRxor2bvvYa99lr22OssJc8V3wxo6GaXLHyXVerWUGw9yn+QRvVejyRum1/KZ35F6vsrqwepYYgaWYW0ljlAK6OhuTa/NN+9mxaX5pe6B6llkNbvltglD2db8NlN5ziPeUO0STZvHqQLrFc37abOmkEyhqiXUFtQWuAEzwUykuhJ4VqtVBukyGMUvxezOSTSdnm+RD4uHQl1L1YJ+ctHgmI6jC1g7wFiHPAvYuzFOZQlOPybrK4kNqAf2/jfVdiOW/n3DgzgPlxsqciHvHega7SWVcQR7JS34GKVcHHjmLBMIor45j5a2fEYXVG5h65Lg6TAehf2uqQ4cnac4fjl3BrxnWpbi2CLf2AHvOKPH2G00cdco7n3WBGqE3MQtLjKA81hNriyc4iu56OEaEUlE7zBxSLMqdpHN3dU1+yic/incw/dwr+2D9Lt2bSnWzn0XD7jPPbIzSP0y5k+twkO/aXy562CKIf+7RzFRk7S3DvhznswRdAWeoVFKB+u2cuJ5ecuxCFViXyLlM+KP5VVDKVPpa01Wm+nwk3PWGS/TM/asRut9ByPLsN0ep6d/+v0Mn3LGn2bvkPft0Y/pB/xjz36qTP6Bf2SXnPW/ZZ+R3/gc/7mUHiD/mk9/8t5/jc/23vecZE953K58mWNS7M+i1zFFqIKOK9UulSB/NlhsWsaSl3T8ZrLC7nHDrtmLC+lK2mly7e81DXTNct1BEr/A1BLAwQUAAAICAAAAEEATwJT0c8UAAAIOAAAGwAAAGRldi9jcGdlbi9taXJyb3IvU2lkZS5jbGFzc71aCWAU9dX/vdlNZrMZYEkEDHgEDJA7RFA0AQTCFUgCkhgMeE12J8mSvdwDjEe1Xq231dar2lutrW2ln+SiVXupVWvt8bXW1tra+1Jbe3nyvTc7u9nskYTYfh7Z2Zn/O/7v/L3/7FPvjj4CYKXid0KBTYVdQx7yCa69+j69zqcHeuu2d+813FFC/ipvwBtdQ7CVV3SqcBCOMhfFol5f3Y5wMGSEo14j4oQKWwEKoamYoWEmZhHmeIx9de5QrxGo83vD4WC4rt3rMZil2+c1Asx7bks2Vo0OzCbM9xtR3aNH9dqw4Q7uM8IDtZFoWI8avQMOFBMKw0Z3MBiVeyERPkfDXMxjNUMx5nxKeUv6Vhoz71Rk3nKghPXyGD16zBet1UPe2qjXbwRj0Vp/xIEFhLwTl/E/DhxLKAob58eMSHTckuN5Sb0sEaUWaliEEwjFrKY30GvtcaBN9xsRwuzyihQDtBvRxkIsxhIVSzWUo4IwY9xTgsMbNdgEwTCrOI622brPDKpQraJGQy3qWMPMJQS1T4+0GRdETZfuFop6DSdiOcEeMG8fVZ7FMCpOGhcf7eaOnFiBlRpOwakEZySqh6ORXd5oH/s+1QHxtY0Vu2V5o4ZVWM1R4DMCvbKUtWiWB6dpWIt1hIJIrDtuL2HTXJHJSEzbpGEDNjJ1r1hmSRZ/Z9mEBOhmDVvQzF7SPX5vgElbguHeOj2ku/uMun69p1+vi8dnpM5cUbdO/rJlt6FFRauGNmwnlE2FSEI9bHDMEtaUZ4/1iqlJF8VP17AT7ew/SYiwhwNofktGhu2MP2N3nUE4OtdjJzqwS3L+TEJJLs06nSx0twjdQziGYyKnMGF3toZzcC7vOBoMed0Z0d2qh9iEOrpVuDV4JClmjHvKlP3GAId5EVemHg294NCwRzm9zGzOkG3mUGOqiJ5YwB31BgO8CcPjdbPZzXzaq6EfPk6esOHnOtLcQ1hYPjFZxW4V7LzZY4u26JG+Vik0ftiKQDhfQxi8yXzd7TZCrGJtedpms2rWFAxEYn5D8jSGfSr2a7gAA+NKalPQ5zPM1ezpnmB4I0cGoTSrxkl2cV9dJJF9MaG8fIpRJTH9Pg2X4jKupz5vJLq9pydiRHlfTZnbmYRjyxj5TiPCxZOj4nJcoeJKDVfhasKyI2XAua372HFLs24n6PezBbbJl02xaCxssLwP4hoV10ph4GJ2whRoirj9XS+uvIH1m5IH13tTfKjjJnHgzYRFWf2TsriiU4x9i4Zb8WGuy2LsxLPN4WAsxDZvnNxtLRlkSVvfJra+nbBymiwkIu/UcBc+ylHN5dfQ/YQF43I4fleKMH80FsGGnkJ8DB9X8QkNn8SnCPNyLGaWPV4fdyDCqZPl3gQC7ThfBHLi3DcuOzvChmFm572wiVce0PA5aX+qN7LRH4oOiOkf1PAFfJFrYobpk0G/Y1pBn41X0isPiVcOEFa/J0ZFXKn/R8L0YcJp5WmY4QijVsUg45GxNevCYX1AxDtxEDYpIyMaRnGIrRdMGCZ3/U3TJbPiL8YDYv1HNDyKx0xkFXGHvd1GevCfkbqtsRo4uQs2ZGWYdMDXxQHf4OR6D2wkrr4l3fJxztyMGOksQj6eFO98O61uilUbs8CgSTwk4m5S8QxDk1wlrEN67A5GW14hduJZfFfFcxq+h++bNs7mKwZoPUbAbZi0aYhpvGbjodbT+KHs/X8Fc2Y+b5bW8zR+rOF5/IRBVTTOfTyEtNZKav5Uw8/wIrcbdzAQ1b2ByDZjIA0tJuAbo8WX8AsVv9TwMn41DsxuD8m+dW4OeYYkeDoeTjxn9X+D36r4nYbf4w+EmWNSWoKCL9V9ui9mbGdMUFy+NVVleWwq/CcNf8ZfCEqQF510JGNFMkQEHr2q4TX8lfXt8YYF0pRO1G0SYKlJxd8napxuK2SSQCAOyMRu/9TwL/ybfR7saYv5fHq3zxBgMLGySbMVMcB+U8NbeFtwcijkYwsfX541cDdZF40i9V0Nh4nhkc0vgG551lKfJMgq2UEKQ7VQOOgPRg2Pg+wE7aJFjIP8enRRQ/0lXKAoXyOVeBDNi/A8w9sqyxKXGVnKVYicGhWSRpiVrEK+WMTsSqdM3ns3jKdJVBiaSbNUcmk0W0DOiukw4Z0EgqwSt2Aq1ugomY7sEe+FhpPm0jyVjtaohOaPi95W3ZyczBkjr7y5uaJZpWMYKk0ivs3Yb6a/kxbQcZzVxNPqvGxZ3V7R6aCFLNLtM/RALFQbCvq87gEHMW5XuQixiKgwWazRElpq3gv0eHu5yDQccRNNKNVYSBVUqVIVZxxVJ7abrKRpfs4Svma9FT/XalRHyzhy4tNXhzWRbJtuj2lKYZP0+4ncWYhxZv0RE/P4SidpdLL0k/xQLLrO53PQKVzgjIDkaa3Xw0WNw5+LtYMapGbovoih0ipCXU5hnDKemJtrgQlvd1jfVFpDODlXG4kYYa/u816om4kZ9327dc8IO2k1AwJqpHUSKesJl+SYFHOi8zT+Sc7ToJA266AN3GaJh/5oZps9QsNMoy9zeGKJSlsYFo8t5Lh3x8JhllQXHykKaTOuEatt06hFztTy3L6geK8tAbtMmR194eB+8baTWmmHRqfTTp6IdY+nPRYKhY1IxPAwVk0N+CSFaYsC6uAZmXjIr5vS3DIGsLkb0S6NzqQuqTJuPZBl9JkEorN8J+3R6Cw62zyO0CNsI8KGLDBRTvwyUeLYMgki09mRuqY+w93PVj6XzlNJ16ibGEjMz71UWtN+3RuV1jQRx4pOlYyMeYEVcZKHeiW2+9JOQVJrAzeOxbRXo35itFEQNgS0rJOxNCfFbilBAY2CxD1Q8xg+4z9QgjaksEmWoLCUoMjkJSiTWEptTOrsPoG0GUXUQRcw4qkudWIFXajRRXQxx8reoHSbtakx2dSnh9vlEJRLVWpGmYeNZqhmplkRd/D3aXSpQNV5fr1fIDeHlRwbSqpFddbbidfp/RpdLnO8rd8YkO9XanSVfM8zIZtKH2AN96wvoGvoWpWu0+h64iF+oSku4A3WuVk1nl5Yqh7w6GFPU/w7WyvvjI5N554ip2cZi61FjbLvmyQybpbg2rM+90qJDx1zVLp1IqCWrEGJ8mMBNbqFPiJibhubizNBzCRgs1OKzR0a3Ul3SUIbAS4cp5dPoR6O12Vc2cioamZvvlujewS727hMiUc+rtEn6JOcFXL+zY7zh8zD3K1O+jR9RqV7NbqP7k8knqypa477l9Mi2LMxFHT3tXp9Pq+g9wT4Tl3GEf4AfU6lz2v0IH1h8qONcbNbHGmFrIM0v+HvNsIRKakV2TNQzj8eKIJGD3Fs0oG0VwiZDsk9MhVhBsm0Tg+bjphwWp9GF+JyNKjRkDjCkRiiijATb3Ig0qhGh+grjHAFo8WiRnPPuu6I+a6lKefoMjE8T13vpEfoUZUe0+hr4vflkw8m8WOMdQFPq/U2hxFP/FjBSd+gb6r0LY0el8ExN68svpUaZb4eUHvla7NHpScnH/FznbG0hwwGxE/I4cez9LRGz8jLDFufHnHSs7Ld7xI2HenZZVnGneZAT9BJ36Pvq/QDjX5IPE9XTMI1Ti/qydsSPX4WXjP5pDJG10ioygXaMiOvk+tHU1De0M1q8QaMtpjkTEd8dJzBddTdzyFrfa+Y0pG8hDjXh3Zvb0CXMmKesU2NbtWE2dcciBq9nA1rmP3MPm9v3y42D8+I4f6IHBjnarLpmjk3XiDH9wIWVPolU2YtgRsvMNwxWZRcrdKvCMeNVyccjoV4ZE2uIVyXXY9VOdHv+GMd3lyGTaZImX6QIWZ6YIqHeFkMn0WRSQbu96Cp6FqQKCBxyDS1w8eJa6mJawiR92KFySVkJeNCbZ68edZF085gsnBJnoQQVk9x6aosrVOk5plSc7yL5WTfOum5ycRJOBYdneY7g2BYhpYTJtE6nnnNk6+aonAWHcfYaYez5qTROXbQOXF880KXT/d3e/SyOLey+hPTXhSmH3CbEaXSvxNzHaPD5u0p6Z/gFzdMWX29OSGl9f8jPdvj8YLLcyrnsvplhAv/GwPxlPAPG262pU4iyMu4f26eAIHm3FqWOJZ3ZXHuyZJQxtg9NIVz9ix3pgkgx4WH9VakbCVh/RGju4xjyUy+JxNuPnK+Uy2304BsWbU8KfPWCtPrU43v3LAuq7zlE0GH6UnhRJpnSRmPIMo48y+fwk6O0MJHBBVNI+RQrz7LKetU1RO2ifIR/6VG2TIBlRN3xfG/4mHc1B6Mhd3GJq9AwQI546mVdey29YnfZHH09AU9kVn5ylFOZY4yV1XmacrRSglh0RhLb2BfsN+oazH1kXjr0d1c0wYIhf7Ub8+kdguLKC5gC0/3PiNS1hIM9sdyZ1wmYcdAyJjew7jIiWkrMp826T5fuzdqNLrwIlvlGCcKlWM1ZaYyy4VTXUppjrdgnbx2kaw9QVM0ZYZLWWxi+im726UsHUPEkx0lsKwKkVWpKU6l0KVUm4Dp/z3yWY1aUaNOUxxKgUupN6fx6SU581ouvFZoSr6iupSTp89L9DpFeJ2qKaQoLnLwjVVyY7VGhxW4lNMIbdlA1fT7jgsbWch6EdKk0Tv0rove5Rub5MZmjd6it11Kc5qDJ2jWTLpNSFs0eoPedClt5jvNaYAQF+2bpSqnC6+dGv2D/smcO5zKGUqnquzS6FLlTEJZRg7E9Ygf+G1KJPcd//3ktpbvyfn+KGuiOhQpdSYcZOpScihnEeabRw6lVNqnR0qTmKTUGyglNsE5YpBzNcWm2F0K18Pz/gPZM2FnZplukenRlDx6zUWvEbTmQMAIN/n0SETe+s/JmmWq4iUsnpLdVaV/3LCbbSmD8PhiLEMhFAA2yKHULL5S5PeW5udOtPNnCf+fRz8C0Y/56knYkcefscohUOUhqF1DKDgIZ+XDcBa5iooGcdQu8/roovnJ62OKjpPrqkGUjqCMk65mBJWEO1HPF9zPHsOKBnuJvXoQJ9+J+UJifmkYxJqqEvsg1gv1/YefOSBq0fP8dxEc/LeMlTmelV6CBVjK/5ZjOSpwOioRRRX9xFTedhirYVdRqEJVsUJFFbD8TXPPW3CxtatV/J34cx7L3vQEZlaKDsPYehCb5M5DSblOk7CWjVVn8reB5AeQO7HH4rSWVRJOC5huxxMoYhN1dAm3IXQexA65m85tOeZiRYLbXP44h17gBQm9bPx5TOUgugZxVmv1CM7jhjIKAxiBV8GuamFHJruZ5tpT2TQNmI9G+qkp6Gf8+EX6OWwmRw9ztAvnQ/Cz64KtVdWjCAmzqALrXhtLu5AlXaJgEO8fxAceg14ziutk1Y0KasYkzjVjYR1LXI+j0IRjsIFlb6SX+G4+y/4FvWxp8Wv+O8oC4lo8wpoKpT9V4gg+RCzwI6bA2AjuMDd6t0i9h6WO4tNy+RlR814mur/BztHzWQmj/BL7Q8KBv39edP5SXOfqEvsovmxpzUuSdq/loAe2sdotWIxWToI2nITtWIMd2Mrx08EO3cXBb/DVXpxp+qYQ9A62qtD5vyz7+w2b5Lf0O2t/V7GN8/mz5RAOsqpDDfbKKg7oYdN7DXkleSP4SkJx2Y0oLze/Ktp/La79EL5ZYuddPwG+91Sq+nGrn4MCnMvX5+EE6JyxnjE1T1CpQsXiLGr+ntX8A/3RCq/3sZoSMlsO4emuqmF8xzaEH7Rascb6/mgELyi4C+owfi4G7qouGMavh/HHQbzC8fE3hTP39WH8YxRviJLvpKvoxQy2Xxn6OSx82Ix+U0UH6G2UqXja0ulPrNOf6S+WTrWsk2RFUaUoVExUTDaRSHkHkmEXz5vzMRvh1D3yY5UccRfQPXxXasSr1naqrL205puxRgUcazTDijUqIgzTnFvXHKIFXVX2Y4fo2GIqLaZFpuQydp84yD5M5SNUwz6ieibcZVW/thrJ70FaUVNMK4vpVClWh6ixq+YQre4aotOsjyFa22BPxENedUleib1qlJoS4Zk3Qps4NvJL8q3aOF+upDjS5ga1RB0hxg1cBF/mgkhb70cJh1H8SmOivJL8QdpekvfoATbNDXgOz1MrXsBLeJk/4y5ZY1b3fXBhP5evC1CDAWzEhdjNVbAbl7CjLkUMlzH15fLrVNyHK5nPVXie772Cq03XbYH6FnYf5rRQzYq6wswHVaVGM+K4tL6B0s0qtR7m4MzPWNIqDmp1vMEaZYbmK+y0V+k1Kwz6OYDMamYle2uaG/OqzYA0A1ei1grM6lHinjVIndVjsVhkFrxrORqu47J4PVZynUnG4XxJ57gCf2UF/kavWym8lA0pUVZYyV7aDQ6Pc9ID8Db+vNvcCdf85D7+7lIEYFn7uJx3YTMrAXm6qoaop7Xa2olZC0ZIani83pJfIut8iaxqqz4UDFP0fhQV0/7qYRoYpUtEj/L0rd3Oxr6Da++d7NO7zK1pUN7GKi4BbewXU0NJC7H1v1xOgZJWt+oWH4iVqwbpssexnD+ueBzV3LRWdMmtx+jqL9MHh+hG68YVyRsj9CEbdtkfTKoSbz438OeNbOGbEv1sJctj1GvJq4NqFoZ5lVWH6Jau6poS+xB9eJBuH6GPsh3GDJxvNtErmJgxtEVcajVpR+UgfWyYPvVQ2mofr2ZYn2zENtM4C2oG6bMj9EXioJldWc3O/BKnXFJcaiPu5vBwJxSf73LK1GBxW8q8hNusGi7ko5RoKukKdzARY0mLaLeFlepL7I+jtrJGCiodVNhPC4XJsOgxYoN0V0nlr3IIx816IM2qZ7CjO7lL7Uoot4zlMH5MN4zVTdMN08mreZiyVldZBba4kh369UP0BBenb4/JTSVsY0Ke6CzChVZGFJiEg/TUg2nLW3k5z6HW8nKrubik9dF3xm0ulWoDU/GkbFGVMY0I0bj803PZKdYzBc/hFkW9pdZMUespblb2+2G3jQVmnKbBNF0eFG0twaa45LEyWxHwdjNmKcV8b76yQDnOvDpeWaiUmVdLlHKlynpaoyyznp6onGQ9Xak0WFeNyhrzaq2yTtlg3duobLFotyqt5tV2ZQf/3w5Susy/e6yVZyvnWdTdiqH0mKmt0LO4XOlFgdKn7FV8KPk/UEsDBBQAAAgIAAAAQQCrt081TQcAAKEOAAAcAAAAZGV2L2NwZ2VuL21pcnJvci9TdGVwcy5jbGFzc7VX/VtcxRV+B3b3LsslfASSkM+NJYaFwAYbSQ2R1hCSYEliAoKQRHPZHeCG3XvXe+9iYrVWW/tl1WpbTazf1m6r/dCYgoFWrf3wo7b9L/pb/oD+0vaduxggXHjs87T7MMycmXPOnDnnPWfmfvyvmXcA7MbfYihBqYaQjjAiAlVnjEkjmTGsseTRkTMy5QlE9pqW6XUKlDYmBsoQRZmGmI5y6AJ1aTmZTOXGpJXMmo5jO8lB25mgzKjtZA0Kix4NqwTWzfOl7GzWtpLH5WjeNTI1tKJKRzVqBNZmjQnZZVspwxs0vXGOXM+wPJfbNPYkeuct6/Mc0xrriKECtcruOsWxdD0xoGFtkI19ZlpGUS+guXbeScnWGNZgg9K0UaB5TlPeMzPJ2xw7Jx3PlG5HkP4oNgtA+SSuYyuuEwi5nswJ1ARZ24BtGq7XsR2NixxdZBCIjhsuT52Wvqt7omiihVlpuHlHKukdOlrQSufKu/NGxr3m0MVwdSSGo9gpEE47ZiYTxQ1US3+mxlvyuSh2+QbaHLVTdc6xs7ZHT3xBIObzt4wYqYko9lBeZnPeOQ17BdYsjbFSGEMHOpXPvihwqLE3EAgdS6eV75ebTgwopbfo2IcumuBKZ5K+CDH4Pu66dRzAQQHddPv8uPXaroLYsIaeoDBz2Y3hEL6srOwVaPsvrUwM1EDgiI6juI3uchgJQlLgxgA9aq+OxIJ5hRvDMymQ7BqXqYmOchxHn4Z+HbdjQGD98qw8unGPYfJoWxpX0qjwfUdQfParWMYwiE7174SOkyq1S528peFOgfolAgcMM2NPSieGU0rmFAwdI0pG87Fze07NpXXsQkSNRnW0I6JhfDldCkZlOIMJDRkdWVhBVh7Lm5JnDPX3HO4WqC1C2TOzMrk/Xzwoc2YMORW9uwVO/m8wFrSNwt0YXB07QYOqGxMLKsBhI+ebMaljDyI1rJZnVbk6J3B9UMlZOlWDUnxFx324n5lrpFIy5wd24R6jeSulDEmqkpfPSodgeQBf0/CgjofwdYFV87y9psK8xvrabaQYgHjjiooSA0rVwzq+iW9RzHS7VV77BWa4DN/BdzU8ouN7eHRxRTrHMpYll53nZnXFHUyb5dC0PJ5LGlmeK4SzMXwfT2h4UscPVBVeHcDoFxpSGYLvR0E46GPFZFaFipWvste05JF8dkQ6/cZIRq6UtoF1msVCoKLPIwQZO1+Hhh8TYEHcLHzdZ1VIVFppeH7BEXqOXl3R8KLA5nn39FiedJx8zpPpqzwMrqOuNBq8bWFIVLwC7w6Bsj5zzDI8VneBm66V2btUpnMZPZUZIzuSNhqK+zew+seK9fGAqfwX8x3cqkQZ5H227bmeY+QOS2/cTruVEbwWw+v4hYZfKmD/SqBhfhfTmrQn5Nxmxav5gJHybIcQOr8Q/3OMRaWHDCudkW5Dr21P5HMBVi8n2H8uJwPYTwRcc0tVdBmZTJ/pyY4o3hDY1T9uuvEzhhMnCNNuvPggibftiNO4uDcu40UoxXnpfroo6IyLMbyFSxp+o2MK0wLXLdmn1/c2DTZGP3VFeXYh9cn/3zGffbG45cqyKzmzCpf5nFlUrnxIV4Yxqy7X3+r4nWIh+nO240XxLlOtf1w6Mk7/W3ZcPYjip8XpKvx+mRfLAN3+hxh+iD/qeBV1VaiL4gMWn3hc8LLvsSzpdGUM15XM0I+ZXp/JuRo+WZSzQay0usiMNu5eAvULsedLmBf/U6Q2secLD+GmaYg3ORB4mv8j/mQ5X34ncZ4CZC0xOauR4aOmS9BCL6B2FhVDajyDSmAaq9+dxZqh5pp101h/pDjcxOGeEHm27AmXtEfqw1P43OvKiDfYtCtP/P099g+hPapMc0r+EbvCfiQ8df4E++Ph9x8+zP7l9Rcer2f/5O4rr97Jfl99uCYxheYLGCttjxRgkE769GBI0cdIt/n0wbCibyH9eZ/eHVF0G+kbfXq7puitpHf79NqooqtJ3+TTWhUF6iKv+X7DB8WOXgB2sHWyTbDdx/Yo2/Nsb82iY6ippT40jZs3TuFLBTzH0++/gHWzODTUpOZvnQFP9TaOFfDgLAbnuIemMFxAbhan5ibumsLpAu5aNJEq4MiiCVnAzbMY8ycuwpyGPQVnsIDGayfzhavh2jKDe4rhUuEu8cM9zM8DYBWfoJWoRxWf4tV8KtSIjagVzbz3WvmZcSvWiTv4TXECG4TJ74gMPw3uxRZxP7aKR/hl8BgaxIvYJl7BdnGJHwDTfN1/SEddoOZWrK7/N0ahaYhqeEZoWOP/NRBllf6voqV6QxV/tav/yf2f9d1cgufwAm16CS8XIYiDfGooqGxumsG9wGV8tQRNl/ENgWegq/M1Lz7XKvKDJykn/jfhBt+WUohNeMVn+UlVTOXjXCps44xCfcVFfJv6HwPr4+PXpsROyv/UFy7gZ+wbmUs/58qv8SZX3sYMm6Lf8en38D7+5NN/xofkjnH0Ef6Cv6L+P1BLAwQUAAAICAAAAEEAMxughxoBAAB5AQAAIQAAAGRldi9jcGdlbi9taXJyb3IvU3luY3MkU3luYy5jbGFzc21PwU7CUBCcpYWWWqEURNSDMfEAHKiJBy/GC4lRYvCA4V7KCymBV/JeIeGzPBATD36AH2XcV68ednZms7OZ/f75/AJwh3MPJVgObB9lVAjBMt7F0SqWi+h1thRJTqjcpzLNHwhWtzetwkXVgefjCD7hYi52UbJZCBmtU6UyFU32MtHXBtmps61KBIFGxlfzUTcmO8k2e0K5Oxr1piyH2Zx36i+pFOPteibUWzxb8cSbFPbH9E+YwwMTj+COhc6fMp07OCW0/w9B8J+lFGq4irUWLG0zxg0nKfHvJQTmB2aBicWduMqsCA1mt7BYAfX+B6h/eYDTvzrg+L1YDBlD2IwNxhBVNFFDiy3N4nQLJ0Vvo8PdY4fL/AydX1BLAwQUAAAICAAAAEEANDSv/N4FAAAlDAAAHAAAAGRldi9jcGdlbi9taXJyb3IvU3luY3MuY2xhc3OtVvl3E1UU/l6adtp0ahcWKUWWUiDpFkQRJAWxRaQlLUhKsKDi6+QlHTKZiTOTYt3Ffd9wQXDfFRVQ0hY8Hn72+Cd5PN43KbRpQ0/1+EMmd96797v3fvfe9+aPvy/9DmALfgnAhzIFfhXlqGCoO8ZHedjgZiq8b/iY0FyGii7d1N0dDGXBUFxBJUO9p5RzdSO8hzsj/TwbgIKyKlRDVVCj4gbUMixNiNGwlk0JM5zRbduyw7ExU3MI0OCucAi5NjoNRCARBfUM6y07FeZZro2IcJon0zysWZmMZYYHrayu7ee2q7u6ZQawCIsVLFGxFDeWcjbAM4KcBRzp1LMl7GB0Or+Ya+tmKhKauxRAHRolIcsJuIRJbyguc12h4iasJF4MK8UQjC4scEJfjTUKmlWsRQvDsjmRHxCaZSckUa60JKE+GJpFlQxxvYoNCDKUu4XsFgdL5FKNVrQpaFfRgU6GmiIYhmrNMl2um85eMcawZGayhfpHQoersRE3K9ik4hbcynDDNERUl2X0WUmGllKm0WJVL/XbVGq7rQx+YcocNwRnKPVYhkGGkqXZCcs8tqmIoIsITwl3VjGLPc5cUrDjaszectQyUwFsx04Vd6KbocqghTg3csLr8D5Z2V0q7sJuhsqs5XhFY2B9MoI9KnrlmJRrhuC2hNmrIop+BmVUQuwjJhYF+2aGIf150e+T/O1n2Fwi7vm5k/k30LgeUBHDIFFXGJ+twWjpESsyTuZMj9HwflskdI1GzytDXMUh3EtYjsYpvY3BWf7mRwjF5cQfljNyhKFhtrHcvh8PKDiq4kFwgp87G4YuTNehGTGdXEbYVPuCUOh+qkVadmRxT18rKXW770h3AAJJBSkVI9CJeE/R1K1w95grunPJpLApweO2bPTG4JHuKahijYhESaswkKGCU2fFRizb9XohJrcs2XS6goeKDsfCdFXBgasgp2IUxxnWXIPXRrjtCJfUuJngdqKn8E79Xn5wcPdRav/l0TnKU0oUUBZjktpHGFZR2NfXlDwLPKbicTxBxwUF32sWQu+VBXhKxdOS/XKvNxU8w9BUumNa5FNiPafieTkVCmEVJuUEXpSxvEQwwb6+UFy28isqXsVr5CibK/Thwht65pKM8Q0Vb0qHFVYy6cixrorpKZO7OZvmMV7cV10LPWKvMxdelpEdkVkH3dWLIE7N0mMlhLyYdFMM5DLDwh7kwwat+G3BqSnbSozc1HE9Z2LpsKXya2mSp0DshVv/f6nWGDwznOAtMoGWjd7x82+Hke4AukhjVs7WxG5dZhLwnHTKkOkOGaDjqF9ItqjB67oty3VcGrp+4Y5YCae2Ap8F8Dm+UPCliq/wNUPzNPm6OWqlRTjqBUkWPMk117Jp9KszM9/+nFmxKaOCgz00YoZwWqKWlc5lI3MLez3DwbGs+G+bBZfz24bm7vZww4jpdHzWobNWwXcBumq+V/EhTtfhNIPaa5rC7jG448gvF7/kWMHPDOsWlLmC8wwr51elOSso05VeTV9+QBka5FcMSQ3ysw0Mb5Hsw9v0ozvQ0wDN/zu0c5KkXSRLu9Wt42Ctl6EMjaPqIgIk1g21TaChbBzLLqLpPOkwvOvh+unZRM9lhL8Cq8gf8B7eJxyJ+APtSB+ZtjxWtf6KpjzWTSLkw/YVp7CuTa5MIJzHZilN4nYfrmB7HnfQa8/JM6in/8Ak7mZopTh6yKbJs5HbE+ibwEDrJdwD5HFQRiu1xzF0zktShreSLjJgDerRTB8ma7ETLZT4errnN4BjEz6g3UqU/YUtrKZpipxTdT5ZtSlKTtF+Bf0LSuC+KxieQKK/PY9jv1UOtHfkYR6S1FxGdqjjAuxxPEx7jxJJ2/yk/2RBf1u5jKvRfxknhhrL83jWe4zjhUm8XIZDraT5eoBTev6z13htJrdACPJAbkAbsdtOVe1AFzoxhDA0evPjjBfwR/iY/v1keQKfkKSS9Cmx/g2+Jf7PelXy0V41fiScn3AOF9D4D1BLAwQUAAAICAAAAEEARIQFmAMCAAD6AgAAJwAAAGRldi9jcGdlbi9taXJyb3IvV2F0Y2gkQ2hlY2twb2ludC5jbGFzc21Ry27TQBQ90zwcO24eTQhNW5q6LeC4UFdCgkURQoqEwKTtoqiwddxp6tYdR7YTif/Ihse+KxZIBBALtkh8FHDHiVSB8OLec5/n+M7PX9++A3gAW8McMgqyOnLIM1TO3JFrB67o2we9M+4lDPmHvvCTRwwZs32U+z37VGgoKtB1zKPEYBzzke0N+lzYF34UhZH90k28083OKffOB6EvaFHBF4fhMPI4A3PkfEVHVQ7nfdEJB69lqqajjmsM6okfxcleOKLmSvdKVDcU/V0N17GooKljCcsMpb/LDMrIDYb84IShZjrtf6clzQ0dq5K5ELhTFrlyTYeBdeIOqO1Irkj/2WHIdsJjCspdX/D94UWPRy/cXiDLbp9s3nQcR/bNHyaud77nDmZlbfq/T/w0SC+yLdUQ8T6Pk6dhnCi4w9D4//UY9GdC8KhDKmMe04qrc2IH8umALFl6AkJz8pqppxOmfnUWQz4uGDYI3UOGEFCzvoBZdSgTqFNX/khphk2yJWoCmrR8CUUsE76JW7MF7yirkH9lWJ9QHr9B0WITLFzCbFFCHb+Faqjj92hStPADutXIfUWDOghMsGK1JKFBdNO6ol6mcEWGn9HiH1LJUsU6CmQ3oFJUJQVrpGEHt3EfbezCwmNsUQSq56ulcq7+PEuyzXS8TWXpt3CXvEbSNcLbWPwDUEsDBBQAAAgIAAAAQQB8ocbhJg8AACwiAAAcAAAAZGV2L2NwZ2VuL21pcnJvci9XYXRjaC5jbGFzc7VZC3xb5XX/H1vSleSbWFEeoASIQkwiO3FMQkLADoHEcYgd20mRcTAhJNfSta1Y1hW6khOnQOhrtLQUWNNCoIUW2rpvHk0cx1k7ttHCum7d+9Vt3fu9teue7Sju/7tSbMuWEpf95p+t+93vO9/5zuN/zneO/K23Jr4OYKt81Y8KVGpw6XDDIwgcNYaNhqSR6m/Y13vUjGUFnm2JVCK7XVAZqe3W4BUscohy2USyYY9hD3QYaT80VPpQBV3DAh0LUS1YFjeHG2LpfjPVMJTIZKxMwwEjGxsQ+AYSdtbKJExbUN0+zYt8mhSPRTqCikFVbMCMDaatRCpre7FEALW6TMcVuFLgMvoVg2D7tMTRbCaR6nd4LNexAleR6piVGRRc0T5XGC44pNfoWIkw9bStXCZmliSOJuKmQ3ytjtUOcdbI9JtZDdeVUjQ6korZPqxFREOtjjol79KSElDClDFk+lGD9coF9SSMzFWptlsd3qDjemwUuG3FX3BlCUHVSlOQvr1Bx2ZsodcopmBrpIQFlDuaamd4oC+XimUTVqohmkunkwkz0+THVtyk4WYdjWgSrJzBxCIqyKXDpIgxO2pmhs2Mko2W4YGrIq2XZFzb7cct2K7hVh23YUcR8qIjdtYcEnhTRsrqSgyZDvba/GjGLg0tOnbjdnre2ZDlcsOuXMZQ7AWa1dfJTTTOFZG2gmpFJE2KS6uONnWmL2tFzZiVitsa2ku5qNlKjyg/durYh/3K7VY6Ucb0nfSjTfZ7cYfyZFRglDB6nqoMwuY/7bhZ2bAKd+roxgGqHqOwO/pprM0lzlWaNNEi5RxIwXtwt4aDOu7BISpYjpBuodUcWAqWRGrnglUJdVjHESXUgukYpmh+9CKmIa7DRF+xywsMtWEjmTP3cXHNzDDI56KmEocFIRjQkcBRunzIGDSbrVTMyB5IZAc4IhiZPAQ3lYipElE2d0pDUrB2GsgESyyXyZipbEPLcTOWU5BqOR4z02qggQhcY2X6G4y0QcUbBo2+QYN7hmjChr3qZYrWjzTu05DRYYPhsnj65CkSWpqx22zkbJWUiizdNZCxjhm9SZPGHsYxDcd1jOBEkdsKx3ZlrBwJiV0jPpxQ+a02UpJTSU/24n4dD+BBbjfvyxlJe1Z+uuiYu32M5od0vAvvZrBaOaq0NE+WsBr2k1mWLE1jyGH5Xh3vw8/R2Qm7ZSidHXHC+24v3s9c2mEadk4dHlaZ2w4b/UYitSHIW+oR5eUPzgJGec/58Sg+rOExHY+rrLq4hDCUIK3ekik3nJ+1AT9O4aMaPqbjSTwluGranOmMNZywnRw2kMvGrWMpleySpplmDmeu6fbiad5nDvHhfNAdzqW9+DjJ+o1cv+nFs4ING8OJvnB2wAwnDTsbpm9S8fCAYYeHHL3NeLjXyg6EY8kcU2DGVkH5SZVNPiW4eV4YLnV3ePECkVEkWSZtHbbzqc+Lz1DRLoqU4QST+EjYidew5fg2MUzJR+n//E4l0ed1fAFfpNeMeFxwfWTXwVIeKZtpVEL9so6v4EWBn4IUUrBA2oKoxMvKz68I2t6uvqWwcAZnNYzpOIfxUnlepVmiQRkgoyS5KlI7N4XekV+l/HsxoeMCfoHyp3nbJVS0cldgxo3XzhqH534dv6jhVR2/hF8uzqlFLIkg07HA2sgMFs1WMmk612bRJa3KpCq8hm9o+KaO1/EGs2zRKn01aI5E1bW/KDJzJ6e481v4NQ3f1vHr+I2inc4GX8bMMuB2JJn2QuWE4TXxm0VVYFfGNJ0q8DuoDMKF39Hxu/g9lXJiKpcJjpQtP9rKXFWzFC5ZpexMqBSfG2I5oQzyBzr+EH9EN/ZZmRZDVZrXRi6zTcXGdwVXF8WGukcPs7qcDpA/pWd4fYWtfOhaybipgtdxXvgYrxomvLARVhuDDNbvKfX/XBAtq3X54Licoip4/lLHXznVSD/zR9pWePwbVaBUK5z/nY6/xz84lVCfbRYuv3JlSDE2ZqPMi38SrC62zdR1Xmyhf+G1MtNC+bPVqxF2pAwnUs5K3kYefF/Z6AeCE/OyUXlgtL19UwbZtPxQx7/jP5iiDdalvIhWRkru2l0YODj7Lx3/jf9Rud4aSueyZmvfjl6bFYGgucTVeEl2tXPpVYD+WMf/4k3e/wleAgZV4sVYJFhrYZ7Ub2FSE+gi6kYNziUhEni/dJrHs6SVSl1c4lZdBydm128FCTTRLlHGdKkKeP/FrEfsiU+1JdW0jFTpoqtaoYqoUGnE3muOqPmF7EWk+vI13ZQAiwQLp6fbrVS/XwKyWJclTtme5ES3KhQV82W6XCFssCqsvtkJr5AqZbkuK4TdoM56al9ml9ln5JLZWVVhkbsuI6B7svCjpAqzmpVVrDCmGo4poQkxL36oSQ37odIor2meCii/rJY1uqyViLpZVR3vibS1tbHvkTpZp8l6XeplQ5FhOowss1zlkHGcCI4oWq9cr+oNFXHkh0qv3MB3p2sJsn2mLDcysc8NmT1OSz7ily1yE293ubnAsFsTtn0rSjcgNerTJ41yi2qhX1RYuFWX21Tv7iXCeagZ94tHdupyAw4p3rt0aVE6uO1EKmYG4ZfbGYCyR/WLZcJ1ZuhJmy57hZ2am/GrLHRgXh68DOMSDqasqCRe9u+4M9pyuKO1vb2V/dyCix2Fgz3iMJroTxlZlm2CrmLYbWufX/yUugkKvmjaTsufnM22TAH0fzq3NB55vpJgT6kErb47+dl62NpuJp1mS5VZ1e2JlNmZG+o1M12G05q4bfXtgaqjWxXdgmjWiA1SG2dZk7uL+qOpjoXV11SvZGtyaEaR37pvuimTw4Jrpre3ppgYM7l01ozP6LRcaSfiliWNod64UVPUtdZsEZjlWur5X0eXc51jotICbBZ0RObr2RKV6xzXljuIyWJ1+fZqSlKWuhe3579zqNkkuDXys+s+nSmV8rOZbhT0RuZZIM4b9/M4lym05e2Ze1YEE6FR50vF3QkHro4fNigJeEd2sobsMFUUqNZhp2Vl7WzGSNNiA1bcrvZIxi+2ZDXJ6TIsx1jNToueSA1bg2ZDuyM3dxh9RkydSLZDM9++PdOZhU35A/YYqXjStGvaLWswl760g4o2do2kzbe3mD/y0ntr5642G8lklIVQU0Dc1Zqc8KNK3qnLERwK4BDN9KBfTspDmryLfaO8W1Azh0Neo/wXQ7svmuap/3/TFMgPXrqmmK2mV97LYkbEK6qgm/4+pM9IJO3GMOffzztfhKXHI9Md42VqmG5a7kPKco/qkpCjAXlM0DRvjM8NGrJ7QrH7eV36ZSAgpwTXXbpfn974MbXxSV0M6Q3IaTqs7MYZqTEg1fT1x9XWT+hiSl9A+jjxSTXxKV1iEg9InBOfVhOf0WVQkgH1exXnagPyBcGmyGxp5kg3e4IVQGsqZWaak4Ztq/82+KdzKO8MVf5o8iJVnxeSNHm56CYqRcqiL0/MkroKFQALyOXSiRchso9vFXgCQfWvDY6D6v8WznN14Xk9NjrPhagm/X5FL+/ge3DG+x3Yqf6BwnEV/9wS5UoXR8fYt7v4vLXuHKTuArSec/CdhX96GKgLLj6LpXXrziJUt/4srq6rP4tVXK/pWXcGa86BCxteJguRO/m5hvUmcBOZ3sDjN2M5bqSYN+M6NKIOTWjANmzHLSTvlgMUjEJIBztDjbueX1E3gU3AOG4MLu4ILu4cx7Zx7BzDnq2uC9jbU3cGoTPo4ONq/q3i34ZzeEejp64u5FnmGkPXGO4qDO8dhzGBfoCij2JVoyuvRYhL1uvwhlyj6oMv48h11q8fwzufxopXcLJ+DO85DW/w4VH46ifwAWAMH6rvWIInxvGR0ckUXRFAN3owWHgOUQel93ZqC9wGP3ZgAZq52kKH7cZW3E66vaTcg4NohYE2Gr0dJ9GBJ9GJ0+zgn2Nbfxd3t8D7JhZo6J3kBpdGSHPMX/CZfhNL+LlLk54fo7Jbw6OTcBcRVXCOzwo5SFYeinWP3MtPZsyCr79L1yhfp2m4pe0X0NMTPB18JviJc3iuw3l7nm+f5lvnuvXrHDtoC0fhqnZ/Db09lcHPRntceQ+siY7hczRwff71S4+UpZjAS1C/BSNd47i5i4LficU0yyocIIrvQpzmsXDAMcIWVExig6OZo1gPf5VuajjJ9eKFyvywkn7pJrO8ok8U8GQopIzhq8Tp+TF8rVEJ5z+PX2Ev5HIe5/GrFThwAd8h1H+r0R1y1YXXhdwT+G1w6fcr4Fjlj2mVP6FVGj0hN9E1gT8rrIY8L03BPq/ZIbr9XobAYcL8CMEwQOcmOHOU4h1BAe50ueZQDxWATHv9BUX8a0ekMfytI+eqUgtuTgZKKUAx/5Fi/nNeTFcdtQgrUf+1hKjLaR0ghRBNvglp4vI+imZTyIcuQgeDcm+gQqXqvEWZhHwOvn+gBFCM/00x/s9KvIrXGr0hb14mbYZMvq2+qfcfCRqrQlXn8ROh8g9zJBWCV8XTqK87I96Qfl78FTg9+b2QpsYLKrgWGJOg79TT8IxOvrE+5BmXpecl5JwX0pfI1eOyMv/uEG5dsMwXIp8JufaiXLJ6FrNlC1aNyXXjUrvVNzqZC7mX+R7R5sK2x71YGqI9npBHIfjAy1PQ3QSdn1ksRQ61GMZ6RvF+HOfbCJ7CCbyA+yncCXwDD+ANPIjv46QD56WofAuNGl4jbt96kyPx/Ah3BPzq7irANUyDi8r5F2R1zznZOO0qjzN/P6l59c2hzmfo2dRZOo6Xc4H6NiJNxXxkXT1tUE7jTdR4/ZTCM7klyI2VQwEG1xAGfs4+rgKJgSKbp8y9pVGjwT08ZOWYbK1XbnUXrN+oEPJNXBvynpFtDsmpZ7DEGfhOPQu/j84cxSLu2T61J9DoC7lC7jHZEfK9Ds03isBK8vfl+Teb3DIhu3m6tLoww015cBs0ey8tFePdaDK79OEx9DvuuAeun6BLky2aNHZoEpjEIviYUeidvXQSvcPJ/DIHKu+85uRj/VJUlXkqF/3EAmSuV7fQqx2z/WTAJUOO3CmxVF7j6mpJcxRnTr+Ptd5xGZH75QHOv8f5fJ/z+bCz9gH5oHy4MHpcPlIYfVSeckZPyzPybGH0nDxfGL0gn3VGo/I5+bx80bFWpazmaV/CldKIGvkyn1+Rl+QVhH4KUEsDBBQAAAgIAAAAQQABAFmdngEAAHgCAAAbAAAAZGV2L2NwZ2VuL21pcnJvci9Xb3JrLmNsYXNzZVJNb9QwFBx32003LHQpFJaP8tUegAMRJw5UlVBFJVBoJbYUiZs3MZHbrB3Zzv4vTkgc+AH8KMTEjVSJXt5knt+8N8/On7+/fgN4g90UKxgkWB1jDUOByZlcyqyWpsqO52eqCALDPW102BcYPH9xmmBdYKtUy6xoKmWyhXbOuuyrdeesPDz+/OndiYD4IHD9wBofpAmnsm7VgNMEK75bt5BsuuqDagQ288t5s+C0qd7yzMiFElhvahm6esqCbXThBab5ldFHLPZUDStn24Y1aWGNoXPrSCYXA9qg6yzXPrBwNNOVkaF1nLH73/HeVT/7lCR9y05waaBxdqm9tibjnkFl703ZWG26Galr7ExRVdKD+Cgw1n5mW1eo3Hq2Ed9ordS+kK70X0zB9VTJzQ9sSVcbuTbqqF3MlTuR85qZ9EJ8qDsy6m77VWcUr5Hw/YAxphghhcA1shVyPgA5Lx03sBFx0uPNHjdxK+LtHrdwh/Fu1E/5dQ/3Y/4BHkbcxqOIj3sU3R/D+IRsO3Jg7eVPiB/x+CnjMCYTxmex7c4/UEsDBBQAAAgIAAAAQQCn1+N3TgsAAKEaAAAeAAAAZGV2L2NwZ2VuL21pcnJvci9Xcml0ZXJzLmNsYXNztVkJfBTVGf+/ZJNZNgNJlnBEERYIkJMFuZPUEkLA1BAiiaBoq5PNJBmymVlnZjk8arUtrb1L1QrWHrY1ttoWqUYCrWdPa+/7Pu19Xx4V6f/NLEmW3Vz111+SnffevO973//7/u9739s8+eKJhwGsExtCyEGugoCKPOQLFO3R9mrRuGb2RLd37tFjrkB+vWEa7gUCueUVO6chiGkKQioKoArM7dL3RmOJHt2M9hu2bdnRXbbh6rZDMddKGDE2Cls8nUnXiEfbdbcuRBUzVBSiiJN6bM10OammvCVDVbvRpddVjJLennANy9TiddKKsIqZKBEIWt0dmt2j09KSbHNDmI05CuaqKMU5AuHMKQKK4TT1J9wDHsbdUmKeivMwXyBP98dnl49pSETFwpQh7VbSjukhLEaZgiUqlmKZwKyswKha6+o3TIFyqrbsnqiW0GK9erRP6+7TorG4odMxUW9OtEF+crEKVCqoUlGNGoHqTCGrv98yo1osHm2IxTcZZpdh9mwx4gwIkTW0XiawPMtSY0vVFSCKFQpWqjgfqwTKJmOngNqlOzHb6NSpj7GNlU9t0QndsXmU+h26k4xLUq3BWgXrVKzHBoGVU9ZALu7V4kmd9i7LGhDf4ItkZ0vSTdo616xDvYKXqbgALxdYPAkZhsFn6hk6jdppdQoa+GaEZY1WPM5xMq0AG9GoYjOaaKbj2rrWL3BuGiX90Wi796gLc3NvVXEhmgUCru5wyUja9O6k6WmOttl6lxHTXJ2xvggtCrapaMV2gTlj6KYF3SlKbSgfX+N49glsDTP1bA2hHR0KLlGxE7sIKkMi5QUrlVNaDAlmfjbswzM9KJep2I3Lubdj/rDAivLxZLIG5JUCM0Zk5NoyOVyp4ipoAjlWt9y+mYJZc4WCGLk18iJmmbGkbZOV0ab9eiwppzXtj+ne/BA6oavoRg8TCynTqCUdsmdOGm86em1rn9YZ16nbEFg/FgF1mXUcJl+uZ7gHNhuOFOoaXkxBn8CaCaQbkm6vZRvXaGl2KiAhikdAddi6ziQfQhy5BbgCCRVXg1QJylNBo5/PTqXNqXHGzEVSwV4V+87K083Dokqv5rTq+10594CKa+S2C5gcUHCdwNLJZZkQrsWrVdyA11BhQnOpnTlr9Tib3tYdL7FHd6Qabb4UM8BNeK2C16l4PQ6SYFNVIFCQMqDjQEKXDJ2EEW0jEjwS3oibFbxJxZvxlnGOhGzCDErbjqYtzZc2bR7vXMi6rgT+NhVvxztkALR+/eyUxn1OV3PeIbxLwS0qbsVtadWFP0Eg5Lia7Tq7DLeXR2V5pgp5Hh/C7SoO4wgzgH51UpOHyqxs2253EO8REJUyxO9V8T68X57gpmvzBD9/HN/6BInpjtNocbYVb5IytP4ufFDBh1R8WAJdPjVxgWkJIogZCS1egAHco+AjKj4qUUxPq4h4KGhdXQruE5g58qLBtrUDfsa5V+6lASRk7qmX5dP9MgEdk6RtSc9OdZn+211xVv0lVT2g4kFpSJBJyNUM0wniITr3Eke3ayvDyMWQihM4yYTTr/XpRMV8LkPEFuPlVWzrs8QqS/Qyh2RauEdCeVjFI3KrTzMcnhkO4yRfPSaxPc4EkJYmPHDS8sYwAvisPNo+J1CbpWpMFaB1E5x2QXyB/nN79YhP74jTa+1zIqYVaWhscao5GjFcJ7LP1xbRbD2SNPtMa58pjZwTxJeY/6sjkptfVvEVfJUbYY8lq5+Nox3T2KvZ7eSsbsb00e7xcprM3FkcFGYpPiRX+YZ0xTdZdk1wxHjOCeLbpP6V0kdzpuF7+L6CH6j4IX7EI2qCxLg9IRMs/cPdsmtHcwerjMqJSrZhmTq52E9U/FSulNvQ0iIt+Lm0/Bc8VLJYPj4W/4ZwF36l4mn8muSwRoyrnnALjzJLKvmtit/h9zzDOdpvOA7H/cy3cmJNbWkiRPlH/EnBn1X8BX/lfWVK0vQrHbOd9U10isvKRPt3Ff/AP1lWn0nFE2PIOHBSGP6NZxQ8q+I5PD8OhqzSxNCxva25cTwM2ZdlENuNHlPzC+DF6cGuz+T/BZRoy1JB1Z9F+fpJXiuoUKrcONYVc6zhdFJW7OQOb7Tkza2wxTD11mR/p253yE3MhN7uarG+bVoi1Q8NF0iOIgKsV0ftfJNb304m3FEFmEDHSzIuqxOlwcZUrtUv0b/22YfRFOQnPrbG4InibRZZSCzNOC/GEMkzLVde82bEtf7OLq3M65bxdluYGvC/kyg7X6BqsjdXlh4Z8iszRlaQGP5XBLzpkiVq6qxaLu1kdbTJslzeS7TENp21dpdTmC9KQmKWmK2IOaqYK0oFFo1AMsy9Vp8ebfGWoITWrcmLDOuOgv7RvadG5+CUkL/AhZrZFSf2FsvqSyayBGEsQW9b/08v/SXHl63IfNuoxePt9FVdEY7QK/NYBInzVFEopheJ6RyIyIGFqpjh9RbLXpkqVK+3NCSWiXJFVLCkEZU8TTO0+2j9KmfLGbfd/v93W2r65WOeiFldEBTVrFxEpF87wHLF9UuUiGtFZDETsxIHIlZ3RNRG4twCrGEihhm5ipdH27mqUBHLpWuiqijAbUW4LShI8kVieaTVK3sivTrLHFnOs+BJlT6eMlK12TR1uzGuOY7OlLZGYMmkvKOIdWnZL9tUFp7+ZKxgbZsDsP4My+8XIfAf9nLwAvsLUTLcP8X+zLT+ND7z8CIlT7N1M8cCfFZWPsTbQM2DUCqrj2P6gyiurHwAxYOYdRjTjuPcAShV3viC+6UewQ/WpXn8nEf586h1PoqxABWQPgBWIuc0FiGgIKhgsfc7AMHeaS6cPprj9WYLCSef5nSKXN9YkYeQ/PIzZepJvpNzOisHsegYyoewPAeDWD2I2kexcQibBAvxLcAQXpHDVttw6+JU6zh2DOHSHDyKK47jVUdbqgbR9Rh6j2C639pzGAqhHq16BBLCFmxFZwpqJS0ByghwCSEuxSosw3q2Gjm2lW8vRBXaUc1SrsaDX4jcZ7BVQecLKOFnbhZw+VTJqwnHJLin+QzyeeNJxC97CGZr5RAslu2B0sAQGPfD6JWt/YLWX1ubV5o3iOtr80vzB3HjMbzhbhRWyfZbB/HOASzxmsT07iMomXcYJV4/fAcHiDAwgEDuWmWWchjhGqnnzkF8YAh352DXwOlbao4Oh3c5iQUiDWI1Ea9BDdYS8zpsxgb6Zj128tmLWlyHOtyAeg/3fCinUMSoKnBPYZWCaxXcNC93o3gOs54nRB+6AoggHvehC0lijuDOk7iX0D/WQuIt8IiXV3WUbWUIHxfYVp3yw77qlBsOtfoM/QTjWRM4jqO1AV/SG8jlgCconZUS3SBbvix9FyjNH8Inc3AE80sD4cFUO0xH1pwgV8iZT3k+eWLg9MGqEbf4VGigWzZxXzWS6ZvZaoJJpxwkGW7l83YS4g40ey5ZiHyPBFe8IP8d4L6IDQoO+R6qfxY5I17hxhShM17hjTyXP8ClqW1IlvroPu2x9NGUZ57gBeQEPpPJ8Jbw57dVDeGLErdSPYDC6vCT3MFPncDXwHlfHwE03/N+K+ZiO1ndRhbvYHTbGdVL0IEOD0QxAiW5pxAlDFp/Ef/OGF2UIzMkoyiNvpgmS6YvrQp/i1SkZ0dCVOVH5DueQR4J7xs2YYYHtQ3TqWEJ2rwl85BTtlEUheTZlFK/lsrlq9nH8N1j+PFx/KzSo+8vvdhJdWKUumUMVDlmYRl1zMjQMdMX/c0x/OHuDHvyvSlLz9hR7NlRmFXH9YP42zH8aywdS0bpQK4o8l4Xi7CnJV/M5Ng54lwxP9VaMNxaxNYS4qlK9WvECq+/UqyibIit1WKtWI/S/wJQSwMEFAAACAgAAABBAN58IxpJAgAAOAMAAB8AAABkZXYvY3BnZW4vbW9uaXRvci9IaXN0b3J5LmNsYXNzVVLbahNRFF0nM9Mk00mbXtKLtqbxRhuwg8XLi0qkoCbYC6QUtC89yRzaqemkTCaVCL4J/oAPKkXElz75ULAoIn6AT36HnyBFXWeaKjJw9j5r77PXXov59uvzVwDXcdFGAkYSpgMLPQLZLbkr3YYMNtyl2paqRwI9N/zAj24JGNMzq0mkBMY9tevWdzZU4G43WWuG7j2/xdBJIwnbQS8cAVMFXksgsVbRaJ+Dfo1akb+tWhoZcDCIIfa1/CdKQJRt5DCSxKiDMYyfrNKO/IZ7Owxlh7Ocmh/IsFNVMqxvCqSm1yrlcmWmzCWXl8qLK1WBzHwzaEUyiFZlo60MiiyRYr7pkaL/vh+oxfZ2TYUrstYgYkjP407TlcrMKt9WI1l/tCB3ulWr5Qd11a1XBOxqsx3W1R1fF52u5Fm9Ji5TUIJkJk7xG4LAad4SmKBGusF8UOuPMapmNNhDy3lO8naVuGDMFT9CFLOlL72HSHdj5oAFgTM8+6AV9ZAmzWE20TymuiN+xOOAV8UPyL7BWJ4xrXPTc1/sIVU0DpE9rg3/V3sN80Dn2dJbzBcfMLMabDWuWTlL4+9wSbfHlzSxTXPdXWaeiZHMCfLMEvu/v58Mzscd8bSH5jrHFZYPYvVaxiw9AbJ0ZwBX6MdNOnIXw6jyD1AYwWPmTzGO5/TyJZ0ssLsX5sToEXLiJ+ao+CzOdXVLWq91z2lqI+a25ScM6/X3YOesyPT+SckcL+7uwyy8/7vQsa95rjPFmYWYMA3jCJNisGSS6HzceuEPUEsDBBQAAAgIAAAAQQA7uYRQJAMAAOYFAAAeAAAAZGV2L2NwZ2VuL21vbml0b3IvTWV0cmljLmNsYXNzlVRZTxNRGD2320yHQcaRCkXEgttQwAIuqCAom1tRkxIbIzEO7QSLMK1NMRpDoomJiS88mhDjg4khPgmJ1kQTfoA/yRjx3BZXWqMPc9dzz3e+c787n75+WAfQh7gGD7wKfDr8CAgYs/ZdOzZnuzOxy9OzTqogEBjIuJnCoIDXar+qQBVo+AlKFPIZd2Z4ITOXdvIaFHiDqIGuoFbHNtQJNKadu7FUbsZxY/NZ8mTzsQmHh1ICvoJzj/zheBW6fkm1XYeJHQS79rwjYG4B96sICSh7I+fG4lciUkKDjkaEKdzO5Rw3LdBlbT3VXjWqpNglKZoFmq2R6kAVLaXAk9eujEVURASgUXGbjr3YR7vsNGMPV4g9er2SnmpGMc4BAc+pNhWWgJhSEeV0akpDJ7oUHNIRQ/dvN1empLa8k5uzU7Rt9FcVI7fsfMK5s+C4Kae/2vrWtKmjl/Ep44iMz/4Yp5qK43LqSttOStv6pW0X/u7vKQkclMDRvwNP6ziDYQG1kP2eVb1VQZvAiQpG/8tK+1UW10g2TZfq4hnXubQwP+3kJ+3pOa50W/95VwK1iYKduj1h50oUCs4L7KjAIaAlsgv5lDOekYFqyucPSRx6WEUePk8PS5/Fz5EpHxN7HwTf6QjbUc7uw8sVYCL6HiL6Ecq19wi+gxbteAcj+haaWV/Ezg5+RqSIpi450DhIlvZ2/7rX+WNvjYQCY2ybEGCrMkSAwYOoZ3l3U1ocOh6xxsc3ZbRSkpQRjJp7DjJI6+oPigB7wMBD+STKcNFTIgTWpAp+xqaOpPeYP+T33Qz71l8iITdD/mWoxoMV+A3qawr7Qv5eAs39Ei0BcsV3s9c8aLYX0WH2mIdld9TsYycTapMJPfZ7VjZek/UFauUhY/G7BaXMk5a19PTZctkwa6mIE8kV6KVJEQNlXNm01dKVyLSGmRLoh4EQdmMnBtGACVb0JMK4Tt9ucJ7CLsxwf56IRbTgCSJ4Tq9eoQ1vaMdZMhyA8oU/t6QCZUPerIIaBZ38HZ/jk+Ki+IyhuhaVW3wEm25H2EtTVamsiKE/zbbYXigpvfgNUEsDBBQAAAgIAAAAQQAV6sGfuQgAALUSAAAlAAAAZGV2L2NwZ2VuL21vbml0b3IvTWV0cmljc1NlcnZlci5jbGFzc7VXB3gT1x3/PVv2yeJYYtlAQBgDEtiIpKEQBKkjY9cmMqbImBDTOGfpbAtLd+rdyZjulQ460t00bbrbdDekrbChIXSlNE3bdI90771XOkJ/7yRhO7aFv3xf5c9379777/3uf+TMOQA7RKUPFahU4FFRhWqBRce0ES2c1ozBcFf/MT3hCFTvThkp51qBymCoR4FXYKULZOhOuIOPuJkY1p3rkklLt20fFPgkrXkCnmBHqMeH+VigYKGKRVgssC5hZsJ2znCxhxwna+vWiG6F27mMu0syTFi65ugC0WBsdk6RjlDsssQiPizBUgXLVCzHCoE1Lr2ck0qHE6aRyFmWbjjh1lE9kXNMyxbwG/rxttSonuweohDJA6aZFghRkVhZTMktldAjUts6FSuxSmCerTulc4H6YHkKkVCPF1cIeMMZ3bFSCdtP/6xVEcA6WmRIM5JpWqRlMpWBnJFwUqYRjuey2XSK2pa1SLtLw3JlXK+iARsE5hdM3WIajj5KXx8t0ncDIE45jMHIXGiWZVyk7jLepCIo46zKdjTL8WEztihoVNGErQIbJ3hnNEMb1DPSQp2Xlm1agpY6IbBwUHc69QzXnTdEdc0Q2BAMxWbGngQWmYdtuFLBVSoeh6sZjJfFYECQVbuuZQu7h2xCCTSU5+ZCkdnjsUPBThXXYJfAigmEA5aZYAS3F52qFGNBYNUUulPAXHK7VewBM9GTMgZMgcDs4A0dhCBOM65TEFXRgr0Cq8sBM/cd09HSLdnc3pylycASWB6cHPhdWbmrpSM1aMMTFbSr6MA+2sgFcVIZPTyB6rmx9WCXwNLY9ENGQgydCvar6MKBEv4UFox502pN2zTPxskxWShKkdD0LR9lOqgijm4mkWN2ptLplO0WrX0yzHpUHMYNVJL+PJgzpDwlF2+czZtT4GjMG9Gr4KiKJ0se9ZdHEVDJLS4jvZubCvoEapP6SDiRHdSNcMZkXTUtBo1MeC80VtZswS99bnr0SVJ9ts5ykbS9SDBtBrXcoO4FzVJ7eEg3As6QHijiBFwcPenDTRiUJXhI4JqZ8nkOO6Ge6uZbmyF/CtJT2kIBQjIxVJjI0sRaMimwLbi3dwZCsdn0jUgSlgobjuuwAgIDZoo3imS8GBGoKxknkc2VrNLnxqwXozKNTBpft7x4Kq3TcuBQQJovYKeMhO7aqVhyhvF0Fc/AM4kxoqVzetfA5WPskhjPFlh2bCTTl3ETva//hKPbfTlbT3rxXB4V8p/cNCewj9gBHrEnPh+3KHiBihfKwAlcrnJQMIbNIZfoi5lIGmu0Fy/haoiFyIuX0UjTZMhoo17cSsWniZDRTkgxpBSvVPEqKUK1rJ/aqB8Cr1HxWryO5SmjDcs+kNCcwylniCuay3DsWXrCY4uq6Vs+3IY3KLhdxRtlHKydLVrs0nBQYw4Ua9c83IE3K3iLirfibaydZRojY5QaPzq2in72cwJ6h7TCOwV2zknXGfSowbtxp4L3qHgv3lfqLEbKDCeGNIuDAOFYajUr2VL4pl2rDnW39e1kzsemAReBIjJYP6Dig/gQU4QaRKWrOcUEZ0cJ9UZ9uAunFNyt4iP4qMD6Mq25dZT4hgw52ecO6naWftfZ75K6nIbqg7M39gIMUyLPMue2eMNp6j6RZXUaEwjKjh/OprWUEQkQ3qY79mzbum3r1ZFAUeQ9OWegaacPZ3BWwcdV3INzVK08OzrSlo7cNDc/9UhTnFfxCXxSYImtG8lpKlYFO/YV4D6t4jO4rzBclMCiZpLjRm0pbGjvrpyTzbGmMycz9M8FfE7B/So+jwdkVs4ARBbHrZQcZ6uCvVHJ6gK+qOJL7hSUSJs2+8KXKd2E9Bw9zeNaf5op+yC+quJr+DonNRZZGc5y9NWTUqbYDBhUmWWixUyS3cJYytD35zL9utUtzxiVwY7y4yORfQwJ3W3CtoKHSnJRp46uSyfMwnhq0NCcnEWq28tT3T3dL9e6nBaktUx/Umtwy3LDNoHW8sNtuRGzFMcu4fnMtcRwp5Z11VbwY4GK3ihVi5s5K6G3paQt/FPqylbJmG0uapqO7Vhy3HOGzKS9sBq/8OGX+JWCX6v4DX47pe+njBFzWA/HXD2IoQ2UBtR5mclfD0z2VRGpwKAwf9kNMdMczmXLF9EpiDLRHtthcZwsixuaftqipdNxhnFkEX7P9A7O0Rs04B9ljf+Tiu/jB/z6iw9/xd8U/F1W3H9wlJ7GqaB5oRVdmvhv+/+bsAjeW34SeLQ5vHiYGSf48+LfDDQuoHYYhm61pDWmKkuMR47XCi7yljInHRRJY015UPbwAjCupHUr3EnNwzcv8Wzq3+DXFXwLvqs2n4Y4xYXAN/msdjcXoYb3sG+h0gXt4ruS701noRxZeRo1lWNQOxuVMfjzqG30r95yBmuAPOoPN+axcYLYcvIDb9jzsRTL+FdPrhsJ+m1XGoHv4LtcVeB78Mn+XpBMePgl8cbGEBpHWOD6MWwfR0RgHE8QuButeVx/Hm15PKl5DIfGcUQgehY3HfHf7O/3J09jYN3JpUiZlfdgOI9MHk9xD3P+4/4TPFw7+XAMT3MPn0XM5/Bwcx7PO1nFsyOV/hfFj3j8J+OToF5KqJcXoF4xI9QZvBpsFSX9d2EBn+tozHqoWI/FvFXXYQPW0grrsQmNNHILQryZbMbN2EILNOF2hHEawUU+mRC0jXTAQ7RWNd9Hx/D6zeN4k8B5DJ/B20FjvCuP93duyePD/o/5T+cxvmUxLjSeuyWPe7n5qf1N9Mhnm+7D+qY8vnAnVu/y8GNJ4UPdVVXnqavK4yt1nntPkddV2IEom0o7719dfFe4WtTD6/qyFisodS1lrCPkSsKuInQderEaPyTEdngucsOj4A4Fdyn4kcJWJhQ8eJHKV03e5Z574H2YLCaCoRI/ccPhp/gZ37X8/jn/f4c/8P/PhPin+/wX/sNTOZU188r73+oaPMJIrkDd/wBQSwMEFAAACAgAAABBAFWmP8dhBgAAJQ0AACAAAABkZXYvY3BnZW4vb3BlcmF0aW9ucy9DaGVjay5jbGFzc7VW+1NUVRz/HGD3wnIRAkxWTUlRd0G9lmnFqoWICa6PhKC01+HuAS7cvXe9D1R6l5W9s6zUyl6WvVNrDGymxl9qpumH/p/s8T13F1hgcZyamGHPPef7/nwf5/z618UfAdyM78pRhGIFJSpCCDPMT4lhTc/0C0uzM8LhnmFbrtY6IPQhhhA/wA2PYXMsOTtbIjnIh7nmGWmhbfGzpEQ8e+h7hqklDddLRFCKMgURFeVQGaoCssmtfq3zkOuJNEOpxS27i7QwFMfiHeWYg0oFVSquQTXDnKn6GIrsPobq2AxDMr5aFXOlkOII7pKjCuYxrJhk1G1L9x1HWJ7WdlDovnS57aAuMvJDQZShJmA2bK19Vx5hAcNy2+nXeIbrA0Ib4n1DnJSl07albZebPN7rGJZOgpZx7GHDJYI2aPuOxU2tpdd2PJGS7i5WUY/ryV1xMGNyw2KIx5KTAE0oHUc1C5vnGFZ/QsK0VGLUwNCQL7Wrd1Do3sxESIHlKlYgRgYNty2d8Q4FiO+NoBFNClaqWCVTVD0zrSTh2TspTa7UoqlYgxsYwmK/z02XYW4h+3sl61oVN2EdsboepYSSvWBK4rKnMiRaEiFk/yLluBXNChIqNmAjw7xZBKhOTSMt63RhrGN2tdWk8jYVt6OF/OC6xJRh8RQ/+nxLl3FqrVQ0flo4CelCq4otaKPY+2ynjRLPUB+7olC8W8Z8h4ptaGcocY2RbE23l1ETbFeRxA7a2z7Zn5scL7TdlE5vwlWGXSp2406KOs2HBKnWuddjeAPSiMctL4C7vUBBRNCJLgV3qehGT14h5+mnUDJyZ1rTcpZTEe/OpUD5PYJ9uFfBfSruxwMEcKGK7hzwvZR9gJSFXFOIDIVMeeiOgKNXga4iBTHuyNSCpqbvF14r911imBfLj6ZrwLEP8F5TJBT0M6yfre2E49iOq7X43gC1s6Hzab1sMKy7ClnbMUami9IArJuMNyezR/T5LjcjSINYbBUZ7C/E1+XYPnkvSy01bOhiWk9PhlcwhYNwVXgyf+ENhmV4mySYwyoO4CBDhDDbIVyX95PW2lhBBSN4SMHDKh6RAjUF7BL0np1lr6YR9JistsdpvBUqh5lHCp6cMsOzzU4F0LltV89OBkZ1XzFeqt3c9EWxbGjyfQJfGsrPMSya1NFueZQQP0NDMa9AyjqNfot7viOkc9On2YaZrm1KyK6+0n0V76YKbbVTpLEyaVhip5/uFU5XFpWKTo/rQzt4Jrfv/s9XX0EfFbw29RIMCHTNmTzdm+INwcXbsIYA66T7QhdbDelMJLC6WoqR9Gbb9mjE8cwOQQWccivDOB7BCZxU8LaKd/Auw5JJC4Y1bA8JLRnoJwnex3XPdmj2l6fzd7/lV0BOKGtgG7dSpnAbkrY95GcSM8OaTbDrUEb8O2LW5JVl4zOprdw0Ow1PJKrw3izXUjeh9YG8fD9U8Tp6qtBDBx9H8AnOKPhUdsNndKHO0JyNNDuOt45Ddvz/hyzHvm/WC75g+KX4grq/h0qJhJvryZl6Vp+2HVGKr6iaJgiMQW23LOG0mtx1BbXmWYZlVxWTgvNTurgQK02xLDO9N4vwBE0ChiiewmFan6ZdEZ5BqITJNxt9P0snpSjGtTiCOjwf0F9AGT1XX6Svl2i/lFYmr6dGNgrWcy5Q+LIcMEQAqQ5jfqCmhM6PBKJhUkiibB6dKUQ5OgqlZRQVzSWNY6hhaA6dQWVzOBoexaJRLGkORUNjWMZwErVNP6OGuOtF0wXEj51COBo6Gw1FS8awuojoGyXnjTSIsX4MtxTjIjYBY9hcBEnYSn0aOY268+iY2KYuYidwAXuioeaSWtw9ir1n/n6IHCujZ1wtxZ1d63Lr/Ny6kIKTQa5HBf0uIv7FRFlKtOVEbSC5ZfSMXEHmY+hAHDo95w5jJQGwiuRW4xWSqkP4T5SVKJjToYBfRjl9zS/6A215cGURf5XApEcpnUjERwg+Ce3Gxgt48BcC/gz902ey6RL6TiJCy8AJVP6AwXuaRmF+D+enxktYeAIR4vKJmbA7dDZQLEOoJlPAWlTRq3AR1pGj6wP3ahAub1Uwchlz6Le8gr6PVkVkf+b8WJbLfAXh2XgRjwYwTuY/HBDj5OyxwNYbeDMIuhhv0f8pvI+PcJp4Pg9+v8TXQc0wfINz+BbRfwBQSwMEFAAACAgAAABBAFSYrjf0AwAAYQcAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNznVRbVxtVFP5OEjJkGCAgdwtVCJqgNq2irQ32FtISGqAlAQ1e6mHmFAaGmTgXav+HL/oH6oMv1LVCV1lL313+Jpf7TC5citplspKZvc+3v72/ffY5f/z18jcAV7GlIoKogpiGDsQZkjt8n2ctbm9lVzZ3hO4zxOdM2/RvMETTmXUVnUgoUDV0QTsFr2y7ghsM3XrgusL2W/ZAOlM6i8qp6EGvgqSGPvQz9B0DVgPbN/cEg7ol/LYxeIqk6c71k4QBDYMYouLcwGZIp1/NdSbS5puWyEkdI1LzKMNw+jyE1NqDNzVcwDhDLzeM8nbgG84Te8FxdmVJ56RaT+Ai3lLwtoZJTDFcMMR+Vq9tCTtbc5190zMdO9viYUisFh6uFcqVwjzDdIMu8E0rqzt2s4vZvENi5wld4r6+TXVP4x0F72pII8Mw9RoxDJ3UytAX7uFiAu/hfQUfaLiELMP4uRwVavAa7TuDtlQslYrlQn5leb7McPH8Olv4sMIrGj7ERwwd/AmXFFPpxf+Iymwo+Jhh4rilRdsXrhvUfGEUvtdFzafWqZhFVCa4puFTOa4JvSW1A+GH/yx39jMNN3CTIbbjmNTmWHqxMbm3NdwJw8wWuSSbl3NQkLBiZp303lu9nS88aqhmYIs003nH9nxu++vcCmgcY3nHoEdvybTFcrC3KdyKnBkGxZQ4y2LoMr1V8V0gPKo/bPsG0ZR9ru8u8VoT3eFZQtRo1NsCPTpSFt/bNHiqyZS6TPs3p1vNM6iWncDVxV1Txne3JumSbBuF3nEc3/NdXlsS/rZjeL1xfK7iC1QVbGj4El8xTB532LT3nV2RLYX5KII/5rrvuE+p+L2T1p8nJ70Z1EiwwG3DEl6qRCciqOVOwMq+a9pbuX8KrDytif+32Ej577GZV1fz1Mqy6YtcEnHqyiOVzum3Gh7Ks60VbVu4eYt7nvAU6HQWX0uvAnFqYs+D0vXZAOMKZYzQhEYwhru4B4aF0LpONt0V9B4niy5hWimSNU5PRs+OmUOwA3phWAxB0tmNBO63odcQC70jL6Dcf4HuI3RWZ17iDeAQw3WMHUf3IEr/fYTvxzAl7kQJS02WWfLKT99zTNSRSvzwE5TYM8Siv4R1Hicfx7KsC5HeW3SUsIKbtCwZcsQgJQ4Rw8RzzNRx+Ud0HWG2eohPfj9o06ghapIu7qmQKgo2iAf0ImXMJlW5Lc2iqrQowSNhUVdnBnC9jrlnUEuktY5bB4SLUzuSVH6DfIxskPY40XdjhFaGSPAwfUfDZAoiDxTMxkn7aruDqbAvgHaE6WrsEPlfMXG2512EKYcaKliTWPKuk+9rfEM/Hupi2ISBxxj9G1BLAwQUAAAICAAAAEEA2bZKedAAAAD5AAAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgbllNQy/eSC9NQ8/YKi/LLMYqBO/az80qK8xBx9x6T8opLUFEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIVzBQaXKqWyaIwwNVrweyjMGQgR3oVhBgBEKga4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAmjCKfN0DAABfBwAALAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TZXJ2ZXIkQW5zd2VyLmNsYXNzjVTdcxNVFP/dNO1uw/YrfFagrJqWNJRGRAUtYEu0NDUtlcQiHwo3m9t0m83ezN5NgD/D8UWfdHzhhQeckTBTZvDdP8rx3E2G1ho1D3u/9vx+59zfOff88efuawCXUEkghgEDcQuDGGIY3+EtnvW4X83eLO8IJ2QYuuL6bniNYSA9uzkME8MGEhYOwWKYqYhW1mlUhZ9tBLLlKlf62ZrrV7JFEbREkFry1SMREIkKedhUDCyvKUYtjGGcIV6WlScMswVH1rNbXIUieFz3sjvcqSliqvCQlzXbKu3WZUUsmEgyJEQQyOCBQwcJHMFRA8csHMcJhrN98pDnBg+3Ga6mC3s3LoaB61cX+o9Ge3/LwkmcYhjkKu+HkUp5E1MMRl0oxasiSULbFt7GOwzH67wmctJ3eHjbDbdpRbr4IelyNJ2f/Wco2kHKwjRmSEKuSuIxeZjpGXMPrIm0hVlkCOuqG1JWoujumphjOJ2TQUD5tcNtYXuy6vq23KKNq+xVWTYxz5Dcb9LiXlMoA+8xnNhLOglVJ2Vuia2m4p72+L6FKVxkOJLuGdKH+MjAJQuXtc34QQNSUdGiYeITCvX+fMrEFQZo2DULn2KRch+IhscdseR5DJd7KNGXNkkwXNc5WUwgi8908X+uc9ADvMlwPp3vuyS0fTwXldhYwfXFerNeFkGJlz06GSmGBFzjje4+7nRqsRrlJkOS9feeFkiHomwGjlh2Nc+hzt95HT2DuS5UuCJVaOBLhjP/Q0lpuC5lSLrzxpoIt2VFjQ2hlMBX2DRwW4v0NUNqTxjXb8ma6OrTqeVl7oQyoIf8w34Fu4Yd0hXuVzyhUgUpa81Gjyz9G7D0pCF6mN8rHOxUf8tzlyLHPa/ohrpv3GWY1oWsolvbPBJS2Y/oGdorpdKG3elQNjNxn1LC5m3GYOV9XwQ5jysl6JEOdeQ38JDI+rqogTLD1H+bEm/HGBfoAcWoXcQwofsrrSZ0n6R5MPqWqWxv0Oqibto0j2VegmVOvoCRmXuBkV/piGGFxiTiND6kkWMYZYzCoT21gn0E9LAwnvkNxgSb+wVG/CniA88i55phKPq/hXzkODa6qLerONUlmO4SjBDBSHKijcNtTD5747+DrtFHzaALme9CjkWQ0wTRzndxBmjj3ecHsJLGL1DoYhs6BpqXMm2c/RGDmeedwL/7KYqAVt//DDN57ikGk+cLr5C9Q4YX2vgg+XFyoY2r53axBLxE7vc3FxyNFAxJnibdphVddBjx4cPxJYP6TRxrkek6bkbzBm5FoBiKFNOdaLyHbyKtY5S2DXyLSTwgvR1M/gVQSwMEFAAACAgAAABBAGOdE9wyEQAAbCYAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2VydmVyLmNsYXNztVoJfFRXuf9/2e5kcqCQAE0oS0oDnSSEASpbwpoQYCCByISwifRm5iYZMrl3OnMnQKV0by3a1UpLfXaxKj5tlVJIJsGWaiv11brv1T73pa5VUZ/KK+87Z2aSSTITUn+/lx+/u5z7fd/59uUMr7zV/zyAJfR3J7KQrSFHIBd5hAn79G7dHdTNdveW1n2GzybkLQ+YAXslIdtV3pIPB/I1OAUKIAgz/Ua32xdqN0x3KGx1ByIBy3R3Bky/22uEu40wwWGY/pAVMJlQWUM66Iit24a7PgFVk4/xuEzDBIGJKCTMujQKMxYNBwmFDYO8e+1wwGyvcWASIctd5sAUApwoRomGqQJXYNoQUePgBGfYCAV1n7EmyPSWukYSHLlSPnJJ6ohFmEmYqL5F7UDQ3Rw2jEY95MQMZBey6mcJXIUy1q7u8xkhFmJ+YjsFzZBJyuq9LWr6bCl6baDOMiPRLiNcU4A5uFqDS6AcFYRxQ7AJWpsVrtd9HaxD1yUoxc06V6AK85gjXzBgSLVOjaOZhu3usO2QewNf6tS3GifmY4GGhQLX4B2E4kyArFLT2F8bDQT90hnKXOUZaZYloFh9i7FEw1KBZagmlGZEaDHC0h3YxzY0NzftXbB3AcuamX4CnPW2HCs0rBRYhdWj0R9gW+tO7rTOdWn6YxAxF/E/pxNrUa9hncB6bGAXVph2oMtwr42GdVvtmW+1eQ2fZfojhMtdGxPkhwApmTYKbEIDYTzDmhy5zQxhRe1BRx6KMiZLjMdmgS0yEMfb4WjEjthW2FgXCBoa3kkQikLAcssVJ5rglVmkmTA5TeiUtzjZyVoEtmMHm0yRU0FXkQBO0EkwdkBxFokE3V5vA3uqbRywlZi7BHbjXexY/C2xTljpyow0BkE1vJtQlOTCs6X+gIxJ1pKGawlz1IeI4YuGA/ZB93rDNMJ60Jt4T4Ft5UgYzFc+q6uL42yr0RaN6MFCEPwCBtrYil16p8Hs+XR7e8DukHFo66bN9p2TTnEjl5zQ4ZXKCAjsQycht1VKQpg2SoDVSAt1CZiwOMiNA4GI3JGT+i6ZGK8TCCMifV0PRo0tbcN4iReDdLwUcgHxO9GN/RoOCBzE9YQrhxqjWdq6UTf1diO8TvexDx1kdbcb9lqjTY8G7TXBdotV2dFFmORKK243DgncgMOEAkbzKH35DMKSjPoadfca6Yo3CdyMW1h3gUiTwVtPHO6HuyTUbQK34w6GstoUlCuttw56xybjoFcGCfvUe7n27K5z4gjep+H9kv+7CVPSg48Mg911GUlLfdwrcB/uJ+TI4ky4wpUJuLzFgQ+wnZsbvE58EEc1PCRZeTiRtdOFDGHeGPSaEmKSoUcEPoT/4LLKBkpVOfvUTFf57lGMUiP5elTK8xhhu2s4KEuSBByVyjAFqPg0tuqm3+pSyacJTwh8BE+y89tWk25zZZwyEC6s9TbWuluuMz8fw8c1HBf4BP4zmRgGQKR1WCgRNnQ/Nwq1B235WuxKR6l8d20+PoWnNDwt8Gl8JhEaCsrXoYcjLIiXfdmvh/118Xem5fR4t+xdunTRMlnRpjaMwEhA1si4fUam3JNSx7trM0NKJzjFXlIl/2rr13s2l9bVb232rPPUrWmuV6uSWI9AL2KcnbmE2HrAjAw6lvIESc5rXBc1OPg4PhzoZ8fauMkrffyz0queI8zNnMLSefIRnBV4AZ9jTw5aOqewqYNx4DFDUZtJGHqXDIcWDS8O9BpJNW8JGeYWlX+l1b4gcA4vc7XiriMFO6VwDzHP7oZMxJIsD+PCgf/iVLBj3qL5y5z4El7V8GUp9lcIs4dK6DPCrH2+BNoCnOaNgbRXMwb1ZECukVt+TeDr+AYnynZVhmwjBY7NVZVee6m9ZJ0VDBq+RNvwLXxbw3cEvovvMc10QOwNAVvuZIVTAkYBeRLrTOc1/EDDDwVel8WlcCQIF5YOPbKZk4WE/ZHAj/ETNrmpss3QpJ8oNRp+RpgxumKk+/xC4Jf4FdOKBK43VD3zFCIbb8ha+xvZinjSVpQj+J3A7/EHDm8OkBSa9aYt7bQoY/efkRuVZd7EnzT8WeAvcpoqSmML9h9f0IpwB/XXJIDao7kjbO3XW2UjdR5/F/gf/IObet3v90ZDobARiRj+wSwzFIM3LkQO/iVFnubE/+ItDRd5OiNK9mgyYW7b6pHNPfNgG4NDQRo/TADXOCmbcjTK5SafWJiSkY3FVpkLImzBa1xDUdN1IQnglO7SQQ5B+eRk52j2NNZv2cat46S07S0JGqfReEGX0YSBHDoKcaZoJ9vfZWNuf4dz6CBufIUqcqZd1XwwZDiIB8oJeigUlBaXY9S+iGVK9qYIupyKWcEdXBYkA563Mz5ego2pTHeNmhOdNI2mazRD0Ewq5W5kFGzLf7Ap2hoMRDpUEc4zLblEqEzbI6ZFq8mnWXSVRmWCZtMcDsfM0/jGiEwVeY1rmprqt3IeauD2192mRzj+D3QF3ft0XydDuP26rbfK84F4lPOkGpINALmoXKMKQZWyB618G7icbfZzNBotsm1dE4mrVWqpStA8cnP24vEpMd6vGN3nL6ELaeUFghbSNSxnl2F3WByQ12a08hgoji1KxtMiQYvlDJYftNoDphq2aCkt06haUI0cKNIew8Tt0mhF5Riex1krbNgOWsFJZU2UmQ8Hrlce7KRVtFqjNYJqqS55KqJyd60eMRbzdO/kjq7e9FnKracNqQBxkLLEV2b2U1QvaJ1sdHK3Na/bu5S7CtogyEMb2RJMJ9EtzUgpxyN6ld21TmqgRo02C9pCTcmSn2ZDLvSGemq2kjaewn1Q2iklV04pDvLKU45OacttPDtRC2H6aPHArrmDdmq0S3rTbsLV6SAjIZ7gDGXcDdzLBVW8VWQgOxJYnqbQHkHvpr2yjBkm+5We7qAhydNY6Y7GAG+6h3RBrXJekxZu5BLDfXQh8uAvhIZ/SYA27i4pZUbPkMxSK5FGAZ4dL3EuWLbGjOw3wgXUSUGNugSZsoRPzcyunPfZn6OROra2RAsJuk61EK0ssDRsRJBNUfb0kHQjf6Zov0RqkWlsM2/Bdu+g/VL6A7Kp8owZr7wlnzGvF/QeOiTDTjHNpdgjCR4WdKPqVaTPZgMvNsnVWwTdKq2gdcVN4KDbCdWuVZHyeRUuWbX8pVzIDrVZ4f08Jhyqs6JBf6lp2aUq8R3iVtcIl7Ka/VHuSBhHxtydgt5Ld0mauu3rkCGX9kxmVyGPuNLS8MocfLege6QOHXK2kSeWGt1HWJhedh838EruprDlY86Z4MBZiCT2gKAP0IOcUeItRzxpSx0xRdclDWEyoHsQh+1xlB7S6GFBx+iRgZlMtRsNA9kgL54NCKszp+V0GSfNyTHxKEuVDnqUW8rZC+dLnT4u6An6COs0cUpMWJtxOMo4NKXrRR30UelpH+P04hrLGXl5SwHm0HFBnyAeT7NDqYd8qS306Oc3iaXkWSRHTE6dUt5lDQHT2BztajXCzTKoeQtdHoiXjnZCLd+5QnkD7SZ7vDzQuHsY+PI0JhmDsCuHbzNWOinpholw2eNB29fJBJRQGp0a0n4PuC5nmoHnyGgFPsPKgKbHlgJrNIplKCtpWgaN+pNDkdrMw61pOBwN2YY/RYCckDrdEEG9q9Wvl7HxyuYTNgw3379nj3IumY7lvmDiRyGn14qGfepMmFAQF22eJMxvm5n/RkP6EStyQq1l2RE7rIcaVe8UuSyPXnLSF+icRi8L+iLxZD1rkKOA2W11Gu4GJQJj6G3JCbqgK/Xt1VT7JJDiG8SrYKSswbI6o2mlzYAoG/1/72N8y9Fxy0d+rWMLeTmV10ygL6kcMJZIbmH9fVnmjq8I+iw9N4G+NjjqvH2bMrFvOOmb9C2Nvs1jJH2HUDaCzzjF+MH1wIHGw///BkiA7x49nw1XpoO+x00AlQYiXCxL1e8Nper3i3mldVY4zOildodR6lWNMT/qtgTtkv0yV1z+FOZK/BphSYKEHV9jbFXPxoD8Q1np9Spy0H8TsojvP+bqwS1swFfKLz/lxFotH37OQwyV+i0jvo2uEgOv/5LxiSE4lD2maYTrgnokImu5NjjmDvwINn74wDduyAKDDpRJkdqpavTH5E8cl+woOfiGvOXFc5hGf0kegF3KCzT665AElg6U6caBsYC7kyyuTTmYKs8J+KlQ/iys7gUQfM+Sv1nyvQAkKyiInuK3FYwh8UoqekEVlaehVVSewrjCosLJPbj8NKY/wx+JnlaEcvjq4ms58lGBYlRyTH2aPsMGk6QWMyFJasoZzNjZi9KGisp+XAn0YXYWKk8M0BkP7ufgZobnYxIWkPySRc8oBjsTbL3Eu0ioYMUpVJ6DQ95OxOA+iUV9qMlivDUx1PXBk4UG/qadQuM5XFF5Bk07E6+92BrDtj7szML24yhuPAM9+akfPqAX7WcrKvvA2f80KhV95uAq1GMD93jx+17mS3I8i3mV8gks5S/V/G0Ff62BB8sZdiXasYpOKslyxAUs1bC8VqNnJ8Epf8FLaOd4QqJNFT0IPoJJip8YQv2w48zEEI3hPQ2VvHjjMTj5dutxFFTQC7gzhrt6cE/hAzE82DiXKntwjHrw4blxxUkGZ/AUAtTxdS2bpR4zsR7LmMVVzKIHGxVzc5BdfBGTkaWhSUM3iC8XGSP5zvduDUfoNMPmsSr2sPhO+btPQgA3C0B8v/wMineyEI/H8NGT+GQvThQ+24PTTw3YN0+BbVaEJMoeJnM77kiQeYO1IBupUGFfDGcaKolFeV6Sy34On4/hpcbCL8bwytwefLUP3yRsrurD9wnHUMoPnBtewE+rcypZBT/vx6/ZbXN68NvjF1+few6ljPPH4yjZzM+F8eeC6pwqCfG3qrPKusVoZHucZ450+Pmeat2tzLeXLdzMUNvYti0MK63XDBM7lALdyHtL/jeCIxre1PDaPzF7o4bzFzmgcpQK4+vnpWLPa/9gZaRqknhm7YmrIMtkBfCWtJy9bvrcfvwTiOFCjLJOktZHBVkooolFVNRHk7P5sST5WFn1MvJjdMVxjDtJV1b10NUxmttH87NRnaM8m95xDlWJpxgtqc4tySmi5TFaWZJ7ktb20Poe2tRP7+SIlOS2V/TQ1pKcPmomxGh7D72rOvc43NV5Z7BHRsr0krweuvZlOAon847qpZ84cPrJz3rP6yXj7Bnq2FmS20f7CPJmSfMUxyjcS93VeSV5p+jgRDr/JBYmHp9+DFcnVx9HqSR5QxHd9CQmysebi+i2HrrjGLQcjpXsxdpk7RhKUpm5uZ+OcKzQ+86W5J1gxzqM+/EgazduxlY2HHAIRbiB4+EwJ6kb2WS34BrcyrFwG0fHTdjIjtjMrngt7oSBu3CA74dxN9ORlO7BUdyLR3Efi/EAXpe/BeIoFeAhmoGHaRlHnXSDEyi4yATZ5g4Nxeof5z2NBD9e5MQ49EN2/INGvRdQzc/bNOy5iCnQUqF4nQNxD7IdOOqQvzsqQmlBcgZAFJQTecOgNOoELqBFo47s1XQB01L8kPrglKN/IsmuTSTsCexO7AzvP9HADz10/wkVwEyX7k3oNp6yH2WvfYwZe0LpgcN8g8YQDjqDtgTFcoaTuBMr2OFi9MEi+lARfbiHHjsxLDscn+CUrdgAWq7aYGIFZ3DHzrm99GQffZxd9JlhaPN5t+fls0KbpbgHnJPok1wNniVtOPws7grOqiz5An0uno6ogz7PT8uRTy8im16hV+mr9HVe/666fl9df6Cur6vrj9T1J+r6M3X9Bf1KJQwnU5lPv86T/w1nPr2xuoQEZct3msb33/AOvXz/Lb830Cr6Hb/voE76Pd//wPc3eb2D5fkTSujPdJ7+hpL/A1BLAwQUAAAICAAAAEEADxDLzFgBAAATAgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzdZE7TwJBEMf/cyAncIKcD/D9aoDCiybGQmNDYqUWYizsjmO5rMHdy7LH97IwGgs/gB/KOIfGRInNPP6Z+c3szvvH6xuAY+yW4CDnIu9hBgXCZl+MgyiJhQoSo8dyJLUKRja0IugmIiIUTqWS9oyQa7Zuy5hF0UXJQxkeYe4+HIdBauUwuAwTgqMHhFqzdfFLPymigqqLeQ81+IS9/0d2tFIistrw3EirgYwJ1T+0WSwSXJMqJVWcoZc91NEgzEwYBP+rYRiqOOhaw1UnjBsJMxbMLXZlrEKbGq48+o0+nW6cVs4YVg5Tq68FzzOWQHeEfEf3RbarVOIqfegJcxP2hqyUujo1kTiXWVL5ed9+xsUBb+/wWfIgrKDBEWVfxHaVYwdrHNW/9XVsTDxld2O7ydkh1xB7v/0Mar/AfcJc2194wtLjpHaLbQU5tgWeUeKjlVndnrB3PgFQSwMEFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0VuZHBvaW50LmNsYXNzRU+7TsNAEJyNHZuYvKCnoQopOFFRgGgQVFEogujP9sm6yNxZ57P/iwqJgg/go1DWxhHNzO7M7qz25/frG8AtzhKMEMQIpxgjIiz3spWilKYQL+leZZ4Q3Wuj/QMhWF29xTghXOaqFVlVKCMqZ1tda2tE7aVX4snkldWG14LGlYTzzX/gzjttijvCpLSFNs+6VIS5d03ta2+d+hPCR5szLTbaqG3znir3KtPOSHa2cdkwNTseuu7ycYOY/wACcDoSrginA08Hpu5Dxhl3F30PjNefoI/enjNGvRgyLphHWB4AUEsDBBQAAAgIAAAAQQDdvRIpVgEAABMCAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleCRTY29wZS5jbGFzc4VRSUvDQBT+Jl3SJXZzrVsVKrQ9GDx5sPRSEAuhHire02QsU+pMSSbVv+VBFA/+AH+U+DoIYj14eev3vrd9fL69AzjHcQEWUjbSDjLIMlSm/sJ3Z76cuNfjKQ80Q7YrpNA9hlSrfVtEDnkbBQdFOAwlA0+0mLmeiAlsqTuGWqvt/U5c5FFC2UbFQRU1hpOQL9xgPuHSnUdqIWKhpBtrX3N3IEP+2BwFas4Z0upBxjTVKh1DxqCpl/cz8UhHQk4omR+JifR1EhGguVLb/VvQoxJLhNSur0IqKXtC8mFyP+bRjT+eUaQwUkkU8EthHDPi6ZKGITfksb5SsbZxyND4Zy8GZyAlj/ozP445bZYxi+KMzmPRQ1JgWMcGWWx5KJKbZFvYImv7O86WnyK5Q16Lcoy003kB67zCfsbak0HVSRYMZxVpYklh1zDtYd/oAzQMgn5I9hHqX1BLAwQUAAAICAAAAEEAPBIssvkGAADyDwAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXguY2xhc3O1V2l7G9UZPVfbWPIEKyIhURKyuApIso0gtCSxnNVNwEZ2KDYKOCTtWJrYE8szYmZkYroAXaEtdAeSFlro4gIhTVo7qR3K00986NNv/Br6lKbnjhSv8vLQ8kGju7zred977sw//jPzAYC9+CACH/wKAiqCCAlEz2ljWqakmUOZE4Pn9IIrEOowTMM9KOBPpvIKGgTWe0IV1yhl+m1d79HKESjwh9EIVcE6FbehSWBHUR/LFMpDupkp29aY4RiWmXFczdUzXWZRP0/LTsEq645AU27OIq1lw1iPmILbVWzAxhUt9cmnQIOju65hDtFWIreCdE2KDjZhs4K4ii3YKtC8uopAwNW1UYFYbg6iPtfmXrYRd2K7gh0qdmKXwLoFyRC3IZ0w3pXMLcY2m1q6pOBzArtXgS7RJ4ELoxm7VdwlMwh6uxK33RGkkFbQoqIVbQsqWg2XuOtPVbQSU9pYL6YBmU5Gxb24j6JjWqkiS7Q5mZpXpE6rVKIww2Ly9+PzCr6g4gHsFdhQT0iW2rU9+LYusFNdlYHxLxtjS+5X0Y6sh7ZD1PYkl8I938DZiul5yDxi60WjQAwY0AEcVHBIxWEcEdi0jDc2jWaO92huYVhgV3Jlm6mBBnQKiMMS3GMqjuNBgQgxt13npOEOL4LyVqADEpwuFd14mO4MV7c117IF7lgAQldtnZH3oFfBCRWP4EvstKUiAsqw5vTq513vOA5IjT4V/XiMiJne8oZkna6SrXJSxeN4gnLW0yYLGp0XQc5wXHo/hS4FTwrctnBHKp9R8WXZZz6j2ABNQD3zmKPb7cnO3gOpQw0oCEBCo6s4C3aYauvlklbQjxu2rOK+OuAsW9f5SxFSiscr51SMoCT7SNfNIzQpumMQMFVY4BELaYWCXuZyMbnC8ffOTrZ7VYm6DXbU6LRMpzKq2955t1U4oEPlrGUf02QPNdftoXlqqXyESPql9tMqzsvD2ViwTFczTOdhfTxGJn5GxVfxNTbtqDaiU5HNJ9tLmnA102XZ7q4DZXcd5KSXb6h4Fs+xU8qVxUWo9cWaKInwHj/xaM+RfqLeRXq7FU1eUoOfZ1YIhPuMIVNzKzbJuHshm3fUqf2a+C17UPJAp1XU5Q1hmHpvZXRQt/u1wRJX/DwIZPuV6u1dDjyFjJnDwgiDqSkHqdxVZGKG0+9xQZCHQufxCrJtDXMRWy/fnwL3JxfdXSzGav3Fvk3+/zBak8N1JW10sKglJEckyOtnkqsfg08dUypPDqk59IBO3CvQUY8D1miPFYz0WRVbEoosX8TbvUfa4xnq5U3Ro8vWkLR21LJcEr1W7tHdYavoNIXwqwhexxsKfq3iN3iTJ3UuEMMcs0b0TM4LlhraWa1Anh2n2dH5s3/Oj76mVHXwkGYWS7qTyFnWSKVcD7RlFPvHmdqn2qy6XFk3tXS3UyuV+ngJZaNoIyq/k+T6exW/wCtRTAikV6XO2XJE8fYiJlqeT/JNCt6Vri6p+Bl+HsXl/60X8gz9SgRX8WcFf5F0OUkWWJJr1WiVQY/fKuJrn30Ra+KnVibWxQVpwDUSmjhMIlW7TBJRZ0lzHPnaFfSyVjDDl8I1xa7gfYHtK4uS96rCuI918ZHB/diM5/FN3qjf4syHb3PEl3g+v+PNv8sR71+OwxzxS4HP73HWSk1e/Yimr0Okb0B54jrCU4hclbcCXoB8K5D2GxCAypUX8f2a5uPyu0NaSE8i0jKJ6CTumMY2H/6O5p7WD7GxdRIJrt99DckLUAITCPgvebHMWd3Kz4Nt+EF1/m/50tt8mHcUfogHa172UE5KbpFepnGPwDT2CLTMYB847PDh0mykIS+TnczwpQX6crUpHTt6DV+8uCSQqtJuL4ggfOs8/y9jqKZ/mWIN/DdE77wIHhJoD8QD08gJXECvHD0qZOLtwXhwEvlpkPDaQ/FQTSIlR55Eql1piSuM5ALWt7YRmosIS5XTvRM3P5q4ebntymxkMUIOpDlrQZKFGkKbF+VWBD+RH1cpBT2fYBcx46D1Y/j+RdEwfoQf12LfVattOB37SmzwGopXFkG1h79+/IRqUvwY8w9KtRtoZBcMywx3TsFoSe+MB2YwKvF+yod4YM5MNcS99LqPvbYf2/nGXu23n0Z9kixqkXxIOYX/p26gmaYrEhqZdWIKieooP4V8PCQhlmCO+Qjapluzak8Rowk0xgM7ZjAOTOF0m7ctkf26HyevzuK2hdmB3yBhZHE7OvgadQA5HMQADnn47YfvJo4gpKAxwJ8HJCFshuDjJuNcuuPz/lPRiOTaWXSrnRlmj59Os5JLGzGAV72oXmM24IwXFy5ytI2F+SV/b+G3+IM3+iPewXv4EyWmcN0D1kfZRvwVcaJ+A39D/L9QSwMEFAAACAgAAABBAACk+GtDBQAAMwwAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0pzb24uY2xhc3OdVvtXE1cQ/i4gC3F9lPrAF6ilGkDY+kIrak0gkWhIaLJgU1rjsrmExc1uurtBsA/7tu/XX9LScyKnPX383D+qp3M3i4Yamsov2Z3NzDcz38zcO3/9/cvvAC7ghxBa0CqhTcY2tDPsXtSWNMXUrKKSnlvkusfQftmwDO8qQ2u4f6YTHeiUEJKxHTJDT4EvKXq5yC2l7NhLhmvYluJ6mseVG65tkfFkZGoqlmEYSup2SZnXXI87yyVTWdT0u6ShFDRPmzOsQuBuUiuXuTMawk7skrBbxnPoYhh8BluGrnuO4fEZzazwiJv1HMMqMpwIJ/+d2mh/3aea3qiEPQxnGrvTbaeW1pRj69x1ST+2rPOyR0lL2Mdw/AlcwjR5UTMjTrFS4pb3WC+EvegWXB9g6K4PSV1w7HvanMlH+2c6cIhByk5Ehs6cHwnhCHok9Mo4imMMh3wTl+sVSnJFmaQ4tCIfN4rcpVptL3IvYVEBLJ0znA4/nWCQc2MA4r0DL8joE6S3eXzZ68QJnJQQltGPAYZjvrFl2Iq+oDku9whWswqaUxiryS7Dtmk1nr/IcDD5lHKgRG5OYUjCsAwFL21ouvVydVAi0RWPE15PeHOg/tmo4OeMjLM4R91WCHhoD89G/f9GcEHCRRkv49K6n4pnmEpUc/kIWYTIT8zS7YJonMPhgJ06lb7gX4r5Mq5IuCrjFVzbgBVxHG2FAm3X7fJKep5KR94TvvsoxiSMy4ghTvXeDJthJ/ffVHs9/30igUbtOUGtvLGC17nFHc3MBnJdS95g6H2qJbNiOuv6MYHuECaRkpCWMYVXGYabTNuikMQcrA+cNFcxTD+PS8Tgs1n3RWu2lFqW4XwT43HucsfQTOO+JqKPc82rOLwTGUzLmMEt6rp4JJHMp1P56dTNVPpWKj+VSdMBpCZiBH+hWXCN8an2ObwuYVbGG3iTYWRrKRJRBcMVM85ghme3GEtTgvX5olJz/ITaPMOpJmY1k8eM3oYmYw46tWJkWk3nx2NqbEzNJ7L56zFVjWWIzeFmkWyA9EnkgkGaEL15+huNt5C1yGFBhiFy6MmmM2pdK+QjyamJSDSmJsYiyWROhHZXhilCa+eWKJEEur3ONnGabdiMJZRlvAWq94F0ZjyWydMdmI+l1IxwHM3lb8ZyotWbZdQI3CfRE5FWGBabk9gQY0tc3sOyhBUZ9/E2w7nGAJpl2Z7vyu/+hKWblQLvC550qKdoLlPTySSN0CYx/DeEn/67Mt7DA+rLDePha4j1Q/CyNfAt8CLi+UDGh/iI7j3/FGRQmp+BG3YdumnHbEHPrqRh8VSlNMcdtXZK7KDDWr9LeoHcoS9wgqqUGE5S8f/PQkNGl3Uz2OBCWbvi6DxuCLBOwcGwMGCQExZdImOm5rriypUeX0xSkKmE7zY9QhrTSrbBG07TVtFC6yYNhFgb6a2NZNo36cvHJB2hJ6PntoFHYD/5ip/Qb7v/8SA6xT4SqMbR6kN1rUIaqGLHj8lfsTc3+Aj7//C1JXL1PGkI+52kC/TQl17COIpPa5gTEml8jof4LMCcDzAHug6u4fDAGo6v4sUqBqs4nVzD+cHd8hpGq4gIXwnh62bNVy9hXg987aN0QLtSC04Sepj+6ccxDKz7vCORZgd5XU/5oa8PZNeQbPsNmVzrKtRsFa/9iRzJt4V8h+RCnVwkebEml4Rsk+ySvIqlKt6hlyre/xnSEwKPk0uiCjsopCPYgyFaPq9QqHHsRxLddGt2UcBfkE4LvsRXPtmttLOM4GsiLEdbwTcQk/8tvr924B9QSwMEFAAACAgAAABBAJA1yvKyCwAAwxcAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL01vdW50LmNsYXNztVh5fFRXFf5uMpk3M3mQMIRlaEsHCDCZLFMoFJpQJIQACUmgJIVCqPoy85I8mHlvmHkBgkvVumtbl6otaq22Gqut0gohIXa3rda61F3rWq37VpdqW2r87psJySQhxD/8/WDee+eee86553xnuXniP6fvB7BGVPuQh3wFLhUFcAsU79cOaZG4ZnZFtnfs16O2gHudYRr2eoH8UNkuBR6BWQ5Tj23EI1u1dHezlvRBQb4XhVAVzFAxE0UCF8f0Q5Fosks3I8mUdchIG5YZSduarUearR6TkgtsI6GnBYqaRgVSWI0UNEuFH7OpvdOKx/SUQEmGyTSsSKcR1yM7NLu7xoM5Aj7DjOlHqvanLbMQ8zBfQUDFAlwg4J+4RUBJ6WkrfkgXCIWaRo/baqcMs6umbDI10qCLVCyUBhU42goRxCIFi1UskW6bkXMAMkXjupZSsHRKNzRIST7KXq4ihDIBV0rXYgLVocmMGGNrXVxLp2sayprGR6tGQbnA7FFralMprbfJSNs+hGWcq6Y0qFX++lCJfHm+FSpW4lLGvUtnsJaFJmqb1IDVAjNHyU2W2eXDKqxRsRaXC3jjJOzS4j26A6hGD2oY5LATPR+uwHoFr1CxAbUjxzjrhM38IVj8pn54k5GiLivVy6DpWkJgy/k8do7ojhNUU4g6bFJQr2IztghcNCW3gMew9ZRGisDcUNkYFDdk6RTYgEYF21Q0oXkEkDksBGS3lm7Rj9iOQ/bKHdtV7MCVxIPpkEtCkzhaQr1VRRuuov/0gz1anM6ZM1mQKHI3rlawR8VeyT1z1AiJDKrVYjEvo75PxTV4JdUmtRTJokG649UqNAlxQtpK6wqiI4FxdLR1p6zDWkecqOmArqITXcwGymvtSSaZaGmdeJ4/1qqzO2pkNTEmVJNWnVjtlgjcjU3SqoQKExYNcDBKH04Mqw8H0aoglVO/Mms+2OhRcEjFYRwZUeasN5i23iUri3JIwnF7pwxiTk5lOejqo9J/r8nJc8fOSrxOOvX1AqWhpvPklXPeNwgsnoLP1JLpbsuWCt+k4jq8mcFIG0czudIgvfFWFW+TMSqQMUr7cC3eIUv3O50cOJ8FUzA4taimcW/ZLlmQ3q3ietzAbD2cMmxbN2sJh3mT5lhZo8zu90j3vpfICDWOdaBM/hpZSt6v4iZ8gKdI9lDS2klQOq3i4sWHcLOCW1Qcw4cFFp77OI0sJ8yL5todO+p3ClQ2Ra1EpFNLM+mOJOKR/Vr0ADkiMc3WOljQswpYu5OMt6xDH1VxKz4moMqSXBuPb+y1ZfWZP7kT2jf68HF8QsHtKu7AJwXK/wd9rCNSSVtKZ5wrQ+0by85nrTxdixXT2f/6nBaZSmhE4534jILPqrgLdwssn6YMJ91lX7xi0m44XUuk9s+rOC4hW6ClmToK7qW/RkNESQlu3al39qS1uEzZExI1J8/fWrLG+DmxnFIxgEGCMaEd0OssM6rZuw27m2+Mu2mnxwnLLfu5JeMeDMnM+eK4qjmyZZeM6P0qHsCDAoUs+Hqble1bjaFzuCVqpfSIjKPjkgkNe9J2+bDAolxItVitPdFu2e7qj0T1pE1UK/iSwMoplMo47EhZUVZcWn92nw+P4DEVj+PLrJts49tTRpdhavFm8mld+vjWctbRAk9IR391XK5m16flYJn2X1PxdXyD+NZNm11TjhGzcvokSU51fUrFt/BtQjmd7awX5LBlqJFsk/ZzZP2uiu/h+8Qus5JSgznsnT1mVJ4+siOlx4yorHyF+CF+pOBpFT/GTwifc8imqVo83qzZUSbEotDUMmVjnYefqfg5fkHTbUuGjC1oxBbGU1IItV/iVwqeVfFrOQGpYxf5SWjYzVbM6DT0mBT4WxW/w+8F8ix2pJpJ3N8+zalVlrE/qvgT/swZWVaYDPPo3DuuiE0U68Ff6ZH2fal95jXlpR78TQAycf+h4p8SHJSajGtRnfVRwb9GBgNKbdh+FoJ+5OOU3PSiipfkDKQY6fpE0u71w4VThfgPhhV6QQg58IyZXFkbS+slbOhaIneb3kteka8Kl2T0kJTNxoKGlk31V7M3jxSBLN3banSZmt2T4vvq3BvGuvNMi07fWs/BtHyKuXKc93YRjHVOPS1qMky9pSfRoafa5KAja1LZVL052/Wpbwb7dPQALcxu9J11Y1oRxRQ9rqQIbF7XVj2xrKyf1g1iXVsbT9lQxgdLnJG+yox2c1GObO60Hk3JfC2Ja4mOmFY6ZrX0ktE+mBsqpgRtbrV6UlE9g26fc9WrkrzMjI2WZTPftGSzbndbsXSRWyzwiQvEhYrg9WpALOQcNWqjYR6yDuhZLGZq/WbNmb8Fbh6bF1nGjNCtmhnjRaG0ybIO9CQnqVXn2tjWm9QnYW+f6N2yiSLqWDZaeRuo8YigwEYRNNLBzpSVCGpB3lf0VNAJfVWwNpmM9wbJHExoptHJ4pUOWp1Bu1sPMpNs2cmDWpdmmB6xWCDsyIlpCdbqWHVQVAV36pzTUkGeMag5ogw7w09XlvrEUrFMEctVERK8TS6eYGWTE0seV+sccWRhYuzXk/9/t05/MaNy6r1ThaIYV9ErFZxnRaUqSsScYjHHIwjeahGMaqZp2cEOPSgLY1Wwjg9bd+LQ6iCfr5otvZ+QANZjcimlV3nESoENTlh0WcSqgrs5IesMs3OJCBqmbZ1fCutdg2nqKScL5VhZ4KSPIi4TWDqtAChiLeffqVmZxRlmrOBIn8fpyYUFogAWhHDzKw8l8Mu/svDdL/+44TxnoojrilwXHigcBQqElxQfKQ2s5fl8LgqfgggPQdlzCt6T8IXLT6I4XOEvGcTcPJzEhfeQSYhC/s7liAWOAi4qKMIiqlzMryUUGxIqVVBs3jF42FYgkuET8A3iYgKfbxf6S139WPYgSpuGEKamiuYhVPIZaZF8kmMQl+ThQazqx2VrXCQU+6sHsK7aHXAPMgdRrQSUQWwVuAUJ+dYiyDyv2hPwZDbvzOOKIvpQFA54/JUFjrbKam/A+zjcfcOPVgS8g9iVh90B7wm0H4M74G3Jvi4ofxxzpRkBT44RfcM3BtyPISwteJVAH4I0goS5Zwkq9SsBTz9iAeWBIXTzQPur3RWDOJBjcO1ZgyulwScQr+T/fiRvwZKAWxLaB5AeRK88wyzn+1Z4K6Xg1/YNDw3h2j2V5XNdlY61c6T2N/JycQJvuQ2Kqw+u/FN4+3FCYCsexXd4d38az+BZPvOcqO1knIDl8CKE+ShjxMJ8K+dAUcEdlehCFa+hEdyIS3Az4XU7VuJhXEpZqyitAs9hNV7EZWI+1ogtWCsaOfjMoMTjKB7GlVAUFCooVbBbQaVLQZ1CaOEMliuYt42kM/Dyd/YLWPgi8loUdAyjeLJNHSBQOzwvIO9lFCs4SjEvYRP3DNNi9zj+oyjwiEb+4yfprmHaM5HHncMjxEwnbQSep69C9ES+kwhPkSZxHZUQKC8fwLsGcOMg3peP3ffig/z+SD9uq3YFXP5P9ePT/fjcRXegZAj37OHSF06jnxcZnH6ArAFXRT/uO17tEvw/whAg7h89ja9kuKjYL/8chYec5zaO9JkgLWN4gPWkbmBy1dLtGxmgOnJuojvrybkZzdjiOD6I/DO4QsGdw9zkck49TxFFQjrwIXrykdGDZnN/FhPYz/2ZzF9BKzj8IZBJ0ScFBvFNgdOMNt9+kMc750jGux3GJuq5Hjdkty/ObveFB/FTwfM/c/c4/ivhFbMpKsN/XbbQrAvn34eDA/jNAP7g/4v/uX78vakP/mbpqfBp/DvjofJ+vMAkyBLPZInHHbmzWYGezzpsAWTZu5q0dlL3cNbei6XYh2pc4zhpBvJ3KXj+DGYqOFhS7JM9I2tQveMbHoQHeNkpI4x5eFDkiWzq33Qsm1d3Od4b4whHdAHyghsE0TPXWZ7HzABKWVoDVHCx87tILOF6WJSLKuc74vyuEJc6ZTmPg3JQrHJ7xWqxRlyOwH8BUEsDBBQAAAgIAAAAQQCwC/jaHQEAAKABAAAwAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEkUmVmZXJlbmNlLmNsYXNzhVA9TwJBEH0LB4snCoIfsTCxsFAKLlYWGhsSIwnBxDP2yzGeS2CP7C73v6xMLPwB/ijj3EnUzmbevDeT93bn4/PtHcAFDkJUUJUImqihLtCeqVxFc2XS6G4yo8QL1K+00f5aoHp69ijREOhNKY+SZUomWtos105nJnJeeYri5JkW6uSensiSSUggMGrB0Bn9OsfeapNeCki3WofInGxhI9D9szg0nlKyvBkMsim7tEba0Hi1mJB9UJM5K2GcrWxCN7ogm9/x/cJBoDEm528z5yV2BY7/e7RAc2gM2cFcOUdOYOPnFziH5DsBVbCMkDsOW2MTWyWK4oJct5kdlRyo9V4hXspxi2u9FFts02asYAedErvYYwx5Krnfx+EXUEsDBBQAAAgIAAAAQQDpeZEbbAEAAGwCAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEuY2xhc3ONUj1PAkEQfQPIyXGC4vc3Ggug8GJloaEhMTFBCjH2y7nimmPvcruQ+LMsjMbCH+CPMs4hmmihNvP1Zt6bzO7r2/MLgEPsusgg6yDnYQp5wtaVHPlB3Jfaj5NopIyKtG+ssNLvxjIg5I+VVrZJyNbql0VMo+DA9VCERyjdipHwh1aFflsZS8hE14RKrd7+DhwVUELZwayHOVQI1V9Egxs5EAQ3kdcykTqQhjD7k4+Qs3exZK0PJBS673dtonSfsbyZkMwE0SAWVvVUqOwdodBVfS3sMOHJ5g/O4/ZfS+2df6501Ew3aEVXzFNuKy07w0FPJheiF3LF7UbDJJAnKk2KH7P7qRhnHWnsmUybjYNtQuP/ogTvVGuZtEJhTHqVwheEA75vht83B8I8FjgiLE780sTz5dkuc5zBCkeUfgC2q1ypcY3Ye41HUOMJzgNm7sdTa2zdMXee2T1ksT5m2MDmRG8L1XFPGpWwg9V3UEsDBBQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncyRSZWNvcmRUb3BpYy5jbGFzc4VQy0oDQRCsyWvjmpiY+DwIIh6MhyyePCheAmIgRHCD98lus0xYZ5aZSf7Lk+DBD/CjxM6KmJuXrq7uovrx+fX+AeAaRyEqqAaotVBHQ6C7kCsZ5VJn0eN8QYkXaNwqrfydQPVi8BygKTBMaRUlRUY6KqxZKaeMjpyXnqKYvFc6c+dPlBibzkyhEoG6/8He5M8+9paFNwJNS0WuEukE+hv9sfaUkWVBKyfpKGZDnbJIjAVqI5OSQGeiNE2XL3OyMznPuRLGZmkTuldr0v7dZri25UlTcv7BOB9gX+Ds/yt49lhrsqNcOkdMtzfOwhUCfh5QhcAWQs5YgFaJbeyUKNZv5dhhdlJyoH75BvFatrscG2XxlG12GSvooV/iHg4YQ+4GnB/i+BtQSwMEFAAACAgAAABBAMNRqtEGBQAA0goAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzLmNsYXNznVbrVxNHFP9NCFlIFompaKmtVYsYohJLi9rGIhVUsAHUoFZqH8NmSBY2u3F3gtL3+/363H+gX/zSc6oFPvT0c0//pp7e2awmgYXanj1nZ/bOffzu787c2T//Xv8dwEn8GEcEbRqiOtoRY0gu8mWetbhdys7MLwpDMsROm7YpRxja0gPXOtDBgE7EkdCg6+jCDoaDRbGcNaolYWerrrNseqZjZz3JpcgWhJSmXfIYolLwCkMq34hQkC6t5RJIYqeGlI7HsIuhy1eoSdPKTvEqQ8RZYNiZHsi3yHMKw24de/A4+XZu2xSiO0TlCR17fZUlIapK8JSOfUoQs5ySaXsq+H4dB3CQQTO9c5WqXPFTnUugD4c09CtYhxl2NHznTY94SbVAUjI/kwEdGRxh0EtCzrjjYoHXLNI+lc5vpDa3WTKwWaRgHNMxiCxh9qTrs7i3JXZdquikIRfHsxjS8JyO5zFMzDX06h6JqB2uuFUzXTHt2NM1y2LoD0EXgiWl9oyOU3jBr6diYSi9uaDN2BZqtiHVfrjkiqJp0J6gjHI4reElHSM4w7Bni0QYOri9MsWlUWY4kN7e58CchpcZdjWUxhzLEr5anKo+pmMc56jEFeVPEAdHmj02lHMh6dBWGMWxFBhOxjGJixpe0ZHHVAt2V5TEnewlLqVwbYb2WzVHig3MtvLTLOrADAPLdOAyVfnmucHMzctxFDCr4aqOa7jecjLrNpSMK6oWNyjKeHOUsTJ3C1RgYRsit5U8BIMKeEPxNMfQEwab5J0Fs2RzWXMp6IXW43Z6s8WG8xGiMUIP7ceisIQUV22LtESRmKBQMcqOmy6dpAq/M64UqDxUODapRM6ymC27jpQWIWEXGRK3uSkLwnDsIikly4IXC5K7DdHwI8JthUf9qMJtXhLFvN8vfFyG4xLI4/l/73t9V3zlWadqGuQrOuYUhWpUpi2ma5V54c7yeZVBzPRm/T3fRaCNJcIXLBwOKUR4adpVhyN8Z8I3dij54Z6SFq/MF3lfcFb6jjPEC07NNcR5U2HqepDdoDIn6qepFUwJlY6nYZlh8L8RQxHPOo6k08+rU0KWnaLXHcNKHG/jHQ3v6ngP79Mt08Bq2svOksjmfZhkwRe4IR2XGnei0vz1VzN5gVE9wAS3ixallnecpVo1hIetDGdXquL/LdZDbm87sHl1jFtWwaQWl8SHG87lg0Y9192Oj9Xp/UTHp+r0xj21873rpiwnMUdcfqF64Jc6boFakz5p28Ids7jnqUaYaKqEhm8ZDj0SZxq+Z9i3vSrt67oyXUnqRwPQqYnSPwPNmLq66f0azSO4SbO9G75fxxu+3pvB+Ba4P87D8Mdi8C2CcV+T/QLNSoFdGSaNMZq1++9F+pogHfqRwf7Mb9R2U9o9dGZW0X0PPfWhtz48+YvvYYneu8la/flEkaBcurAT3RSvl1YtHAy8DtOovKYyv6JnDU8z/AQt+jOibXd9VEsBDtAvQoXe7YgkR5lPhR24GEEbPUC/cnFkFc+sId2GP9C3hqMMR2+s4vj1dZwA1vBiBHcfwqu7HaS389DXscBXD/nqbfI1enQVZzeaDlFudEUSykUfX8SvVyqzhvN0Wa7jwhYhTwSMV5Nxtb2C0GniSdknMxR3IjWdunQfV+7j1c3WUbi+vQdJY5SkNdz2+Y7gDsH/AB/hs2D2Oc2+UqhorUZV+Jr4/wbf4Qf0/gNQSwMEFAAACAgAAABBAEC9XagyBgAAIQ0AACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNznVb5U1NXFP5uFh4JD1kUFUUNFjUhQhCqVVArRlAwoBXESu3ySG7gwct7Me8Fl+77vmtbaa1dbO1iWzsDIjrT6U/tjNN/of9Jp9NzX8IOoe0w5N537jnf2b673P379i8A7sMNLxxwSnDJcCOPoXhQGVZCmqL3h470DfKoxZC3W9VVay+D0x/o8SAfHgleGQWQGTbG+HAomuzneiiZMoZVUzX0kGkpFg916UrSHDAIwG0LGCojObTFb5NAXyajCMVkpeoxfja3VZtQsa1KZSzHCgrW5FxvJqesXYhXyliF1QwFA4rZrGlHlZRl0lqvF2uwVkKFjHVYz7BhCReUOwEwVPmXTCHQ64EPlRI2yrgHVTmxuzJ1cSUpLIqqzUNRbZaxBX6RSNRIcvJZFLFbkrZULdShJJsEfLWMILYy5JvcslS9X4SWK7KsFtnWIiShTsY21Ofu3hSwy+JKgqE0Ms2MLitFa00FuBfbJeyQiUc7GQpnxUk1jxq6pai6eZifYyjzR+ZSK1urRsGlei92Y4+EvTLuF2DFc71RRfjptKKZokilon/7ZYRxgALU+VkqX4N/TqHaA0syR0IrQ8m02SHFHCBTL1pwSGyINsp7LmygR8Jhhk1LYFd1if550Q6nh34aRemPyDgqeusyzuimqN4xGV3optSGFS0tmr3aH5jhLmxoGtWJkKnWPTgh4UEZJ9HLsGIhJUEaK2V3a+0snIxUFJKGplLa+KdkPIxHaJMpyaRG3dkwSz+e1m3AUGt2Qu4fgyKhT0YUMYZVi2AzSHFNsez27/TnRMwVH8Mp4bBfxoDw5kwoSfE9KGNIJJ8fU00iZ9TyIgFdgiEjidOU9DzEbG2MFJU2zzIiZMewfqHaTGnaqZoyLKQpm2hGzFDnz2UTmM9tCWcYlk3bCN+CCOcEB84TwSOz1+zd9ISMJ/EUZZxMW9MVnAm7wCaaL/LiGTwr4TkZz+OFyShshQ7FGrALSkea29/eHmhn8LZ1ho90HI20dLfQJg4bOrFYt3oEI/PxCsNg9wD3JYy0bvGYj5bjaj812PQpKe6Lp4yEL6bG4zzFdcuXoXGtr1mwyqdomi+h6Gqcm5bpM+I+i4CSxI+4kUr4lH46G3yqkKqmT1NIp5bh4NIn7JK7ur030EObLGzEuDg+VZ13phN9PNWt9Gkk8apm2EgkNS7OXrrTiFGFhBwdoqyyKh7VPMYtNcWJffkpTjFHxe6cdYZlD0Fhnkc5cUGtA7mizwS39KFEEXYZ6VSUt6oilsLJi7RW+Cbi7DcMixioJDu4NWDEzKI8fOTFJYxI+FjGJ7hMB/t0mKo+bAzxUERJ9MUUslDiiqAs7fmCxMyvP2bmljXKODik6DGNm1URwxhKJ5vml2Axw+5zSf7/FjMuc9sG5q+GiXFdKlGkGFcYNi9048wXFXlwvBhfMAT9c7fk4mcU1fyquIO+kvE1rtFeIoqo+hyfkwyZLyoWNnKbrvNUmJhvCnK57QtDwnW6W/5VJyT8SIdZblXiZkaZLvx8eumBLrVyvIh6OmNfoi8HXkaJeMrRvFS8u+yRXlL2SE8n24KCw6v0+xp9tcKJPBrXVI+DVQfHIFVvHUNhdeUYSqrL3GMo+5lWGV4XOrbmCrhQBg9WYhkhLifMcvpjeANvTmE6aAZsrB5F2SVU0FD4G8HRQP/STZRfguS6Bpfzuh2zwM6zLSrwlj13Vjj30QsKb09hdmUx6wTCKDaMYEsG1ieGUWzKyAOjqJlAgwMji3iotD244ai1HbyDd7MOTpCaKGjDlIPqzGxX8CaaRv5LFpsns6jJZPEe3s84YY3UNTet/SlQfse64OKB7yF5Ca3vu3AZnooRuIM3MhEsD05nXHITzTeCU+GQzh20nBSo4zjYeQftJ8cRaXSVu7KpjKFjck4OOyfwAMMEjjPcxkOg2aMOmnExizvoR2W4BW0CKQd+xfAYztZMB1vumsDjTpwI1kwG6lVu4WkR0FQ5GokiwFZ6ONdgOz2YIqij98428lAPHQ04T3fkRVq5gh24Sq/Ob7ET49iFu2QpSlgAd+U+9hdKGT38nbhgA1/EBzSupNmHJPsUn+Hz7OxLfEMQgukOupnX4Dvi5ff4AT+h/B9QSwMEFAAACAgAAABBADIqBfMNAQAAbwEAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NwZWMuY2xhc3N9T7FKxEAQfXvZS0wu592prYLY3KVwK7FQRBCsTi0iFnab3BL2PDchyeVf/AIbG0EQLCwt/ChxsgTsbIY3M++9mff98/EJ4Bg7AXpwPPAQfbgM46VspFhJk4mbZKnSmsE91UbXZwzOdHbnYwO+hyDEACHD3kI1Ii0yZURR5o2udG5EVctaibhQKYllUilDLuyegV/kC8UwmmujrtePiSpvZbKiCc9yVTEcTOf/+53MyGUY1zJ9uJJFJw7ifF2m6lK3jd/SDtsQfJ9e7VFIut0+S6hHiFJSHVK3azdAP3oHe7XETaquHXL4GGHcUY866iT6QhC9wXuCx5/BnRfr+ifzMbHYGTjnrWTL7rd/AVBLAwQUAAAICAAAAEEAuEBcshgDAAD7BgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3RhdGUuY2xhc3OlVNlSE0EUPZ0EAmHYdxRZDASGZdi3IILsGkAJUmX5NCRtGAwzcWaC5bNfpGWKUqv8AF/8I8vbnUxNwCp4yEO6zzndfdJ3mf7998cvAIs4jiCAYBghBVWoZmi60K90LaubGe3o7IKnXIbqVcM03DWG4MjoaQ1qGFCLCOrCUBTUo4GhL82vtFQuw00tZ1tXhmNYpua4usu1pBgZqpzi3JLw/ZOubZiZuPBqUtCMFoZQTrfpH9m+ENsUtAuxSohOGJ0Mg3f8EXddsnMi6EBQHO9R8AAPGWqc0gpDNHH/+XgYjxia5TXzrpHVTmzOD/RcBL1F3wEFg3hMaXGtnJEi18aEv5k2yoCGFAyLTVV5h9uOUEYUjAolkrJMk/JqFeUxBeNCDjupc36pS21SgSa0Zpu/4zY3Uzyd9FenFcxII3nvS266Up5TMC+NSv5CW1SwJLSGovkxzxiOa38SSysK4mIp9N75kK3DE6yF8VTBOjYY6m/EQ5Hm8u5GNkvVG7kV6ugpre4cHR9snNCxTcukO5nuqZ7N8yC1V4ChNmlkTN3N21T8rZunV//vhTvqcyKyHV+LM2xWYvOa6iFd9ipx2fRqKK22K7EqVrbyKyW9bpBWu5VYbZvpnGWUnEKbVpqLJjdMfpi/POP2iX6WJSWop9P0SY3cdyfZJJGklbdTfMcQJyNSnxRXwjTEAwQ0oAvP0AIqr2gcbBGit4UwE0+DnNtLM33WcqbPkMZtuX+H0HAZ3yU0Wsb3CI2X8X1C2i0+U8afE5ov4y8ILd3i8Rs8QJieUBoTpPxBkBDwWb0GU1vCBdSqgQIa1VABrepPdLy5RlcB3QR7CfYV0O/DqA9jPlR9OOHDKR/O+nDBh8tfZLIOaFyRCaXHHnWU9no0Em+jsQ9NUCnN85TgdbRSMO04RSd0KkoW3fiIHjp3iKNScF8pWFG0K/Ub+sfo9x2rARCJEol6JEYk5hGViOqRCSITHpkiMuWRWSKzHlkgsuCRZSLLkvjxqBQF6F2uxyO6YR9i6MccBrBBrXFIxXmLKM4xhDy1BsNLWahX/wBQSwMEFAAACAgAAABBALZng15DAQAACAIAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc31Ru07DQBCcdR6OHSch4f0KBU2SAosCURClQUJCApogesc5zJHkbPn1XxQIRMEH8FGItYlAIRLN7O7M3eze3sfn2zuAUxyY0FDQUbRQQpnQHovUdgNPKDsI/VRG0ld2FDuxsIeBcAnlvlQyHhAKne5dFRUYOkwLVViE2qOTOnYSy6l97QQEzb8nNDvdqwX+zEAdDR0rFppoEQ7/aZnhTKiYYLIWiDCWIiI0/jjyWJEIUxESWt/S1FEeXw+l8jJVJbNRptIlwYh+XY2h9JQTJ6EgnCya9peNlpkBm1fcB+FOomRGKJ77Y5GNJ5W4yVveOqMpM+bQT0JXXMisqP886ygzxDHvQ+PfKIGwijXOCOvYyOPmvOZNMW5xrmGbs505T9m3Me5y1WGNOFq9F1DvFfozak/5qT1GM+9RRhEWM/u5U/sLUEsDBBQAAAgIAAAAQQD2dz+lPQEAAOwBAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc3VRTU/CQBB9W5DSUkT8/vYKHGw8GA8QLiYmJuqlxPtSlrqm7jbLlv/lwWg8+AP8UcZpvYDGy8zsmzdvZmc+v94/AFzgyIeDiotqgBXUGI4nYh7GWSJUmBk9lzOpVTiz3IowykTMUBtIJe2QodLp3jdQh+fCD9BAwNB85HMe5lam4S3PGBw9ZWh3ujdLeN/DKlou1gK0sc5w8n/Lkc5k0TPWaioThtYvJQY/48ZKSyUzho2fdMpVEl4rKxJhiFI3IktlzInQXiBED9pYSnuRTBS3uREM58v6g0W6NVIl/b/IkDSql3oiivGkEnf501iYER+nhPiRzk0srmT5KL9zWijgjHbg0AUqoLGxSRHDFrZLT1shu0Oxg12KWHEasnuEdAhj5IPeK1jvDe4Lms9l1T5Zv9SsoQqPkINS4fAbUEsDBBQAAAgIAAAAQQBSBoViTQEAAAACAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJEFjbC5jbGFzc32Ry0rDQBSG/2napo3V1nqtt4VkoS4MrlxYClIQhVIXVffTdIhT0kmYmfS9XAkufAAfSjyJAUHBzfznwvnm/DMfn2/vAC5x4KECx0W1hRrqDJ05X/Ig5ioK7qdzEVqGel8qaQcMzsnpk4sGw/FMLIMwjYQKUp0spZGJCozlVgSPRmj/OowZGlqYJNOhYOiOfqgTq6WKrhiqii+o56bcWqEVg5ekQnNLLEN7fI9kVsbBSBpLA82JjBS3maYp/1e7//eGQX7Hc2LIgUfghTT5mlQbJjMitEdSiXG2mAr9wKcxVbxJse6NzJNmbuQ8h5KTsTD2lkguegxH/5tnaN0pJfQw5sYIcuLQa+ACLr0zUAeh4VHEsFJqq9RVrNHZpriCDkXrZb1bKst/iM4Nyg6LHKidvYK9FO3NEg/4cLBVYLaxU+gu9kg96roU76P3BVBLAwQUAAAICAAAAEEABcMPJ44BAABSAgAALQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRJZGVudGl0eS5jbGFzc31RXWsTQRQ9k8RMkm6Smn5otSZ+Qds8uPjUQkUo0WIhRjBJ3yebaZi4nV12JgF/ka8tWAp96GuhP6p4Z1IREXy5536ce++cO7d3V9cAdvGqghzyHIUAD1BkWJ6KuQhjoSfhl9FURpah+E5pZd8z5Ld3jksoMfAPHw8Pht1BGRUscQQBqqgxbI3lPIzSidRhmiVzZVSiQ2OFleHQyOz10Vhqq+x3huBUpKnSk6+zWBqGRvfP1r7NqLDvRi8HeOjmlqZCmEMVS5dcCbDqkvVIZladqIjGuxpDoZOMCepdpWVvdjqS2UCMfOHE11e3d/7dw1DtWxF9+yxSz+Z4+tcRFjSGSj+ZZdH9prKT88aR6HE9aeynxFiO5wzN/5+AlB9pLbNOLIxxyku/b4K3cD8B5MGcavKYE+qx6jFHHv0R2TWKtnwMLLUvwdoNfoHyuSevk12MeowCNinziLxF0x6ha1pp/0T9BhWCxg9wF535Da656CktbJDlyNU6HE/oWZue8AxNjy288HvoMuS/xMYvUEsDBBQAAAgIAAAAQQCal75HJwEAAKoBAAAqAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJFNjcmFtLmNsYXNzfVA9TwJBEH3Lxx2cKAh+FlpRKIUXKwuNhSRGDcECtV+OCS652yW7C/4uKxMLf4A/yjh3kmhlM2/ezr6XN/P59f4B4Ax7EUooh6g0UEUg0JrJpYxTqafx/XhGiRcILpRW/lKgfHT8FKIm0J3QMk7mU9Lx3Jqlcsro2HnpKX50ZLujxMpMoJ5R8iy1cty3B7/GI2+Vnp4LVLTMSKAxl869GDu5VinTQLk7KZ1A54/mypiUpM5FfTPhX82B0jRcZGOyD3Kc66KRWdiEfkzqeZCTXC9QG5LzN8b5ENsCh/+H5zi3WpPtpxyKOEW12AanCPlSQAVsjog7gbUVNla4jo0CRX5Lrk1mBwUHqr03iNdi3OIaFI9NlLHJWEIbnQK3sMMY8TTkfhf731BLAwQUAAAICAAAAEEAI2CoDlICAACUBAAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlci5jbGFzc41U3U8TQRD/bb+uH9eCFT+KAoIV2qo9UYsfbUgMhKRJwYei79vr0hwed+fdtsa/yFdNiBIffNTEP8o4e22wUkJ52ZmdnfnNb2Z39vef7z8APEM9jQiiGmI64kgwLHbFwDC9nnAMz3cHVmC5jhFILoXR9oTJkGhYjiU3GaKl8tsUkkhpSOvIQL8w+E0gfIas51uOaXnc3vHdI4Zy6+KIYrMrHGnJj0QzhxkNszquIM+wdsk4htiBZQuGuVK5dcgH3LC50zPaknj06hnM4ZqG6zpu4CZDLnToS8s2WlYgGSLuAUOxNBb4unMoTFkfYZ261lUj5nXcwm2GeGD6nIpbnVZcW/mFJBYVgyWGfOkc5GWsaLiro4h7xOYymAy6x4Pgg+t3d8Lq85O1U2e4aQcMs2czMqTaVs/hsu9T6MaZ48a0ql6Zdn2TQBLv+67klGBmDGGXe3RU+9/SmGQ3Ztl2+x1bhJCxLbcrFKDliL3+UUf4+7yj6ssEwvSFVMVSwmxbcvMdAY9OVye6ek5GhZ9uu33fFMOepVQ1VeVH+HsikLtCZQw0bDCsTG8CXULTcYS/ZdNVKFrJf48yPrqmKPlhnd5OhIYxBqYeEGlEGWu0lkiPoExaBfdP9w9Io3ELdaamltaHtFsgyUjGK9/AvoQwVVoToVGj1cAShSjX/ZFrpXIM7SdySnxF9gRXP5Na+IXUCRY+Ias2x7ij7GE6hZcOyVaRJ7xHpCURzetNjV7xkN46ongcak/wdHiOGk3vMv02wDztcmR7jgJZknhBskbyJQp/AVBLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAsn8C7hsAAAAZAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UF0AAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQZYAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BvgAAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1B7QAAAGRldi9jcGdlbi9taXJyb3IvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1BHAEAAGRldi9jcGdlbi9wcm92aXNpb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABoAAAAAAAAAAAAQAO1BTgEAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABIAAAAAAAAAAAAQAO1BhgEAAGRldi9jcGdlbi9tb25pdG9yL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAVAAAAAAAAAAAAEADtQbYBAABkZXYvY3BnZW4vb3BlcmF0aW9ucy9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAAAAAAAAABAA7UHpAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAZAAAAAAAAAAAAEADtQSMCAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsBAhQDFAAACAgAAABBAAtG+gHyAAAAVAEAABwAAAAAAAAAAAAAAKSBWgIAAGRldi9jcGdlbi9NYWluJFByb2dyYW0uY2xhc3NQSwECFAMUAAAICAAAAEEARAmuqDcEAACQBwAAFAAAAAAAAAAAAAAApIGGAwAAZGV2L2NwZ2VuL01haW4uY2xhc3NQSwECFAMUAAAICAAAAEEAzV1vLDIEAABICAAAFgAAAAAAAAAAAAAApIHvBwAAZGV2L2NwZ2VuL01pcnJvci5jbGFzc1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgVUMAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQD/Uy7fdQkAANgVAAAgAAAAAAAAAAAAAACkgacOAABkZXYvY3BnZW4vY29tbW9uL1BsYWNlbWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAAAAAAAAAAACkgVoYAABkZXYvY3BnZW4vY29tbW9uL1JlZnVzYWwuY2xhc3NQSwECFAMUAAAICAAAAEEAp/m14NIFAAAjCwAAHgAAAAAAAAAAAAAApIFdGQAAZGV2L2NwZ2VuL2NvbW1vbi9Ucm91YmxlLmNsYXNzUEsBAhQDFAAACAgAAABBAI282F8KBwAAQA4AACEAAAAAAAAAAAAAAKSBax8AAGRldi9jcGdlbi9taXJyb3IvQ29ubmVjdG9ycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQANgn6p9A0AAKEiAAAbAAAAAAAAAAAAAACkgbQmAABkZXYvY3BnZW4vbWlycm9yL0NvcHkuY2xhc3NQSwECFAMUAAAICAAAAEEAw/dHk/UNAACRHgAAHAAAAAAAAAAAAAAApIHhNAAAZGV2L2NwZ2VuL21pcnJvci9EcmlsbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCrEQeTEhUAAJcwAAAfAAAAAAAAAAAAAACkgRBDAABkZXYvY3BnZW4vbWlycm9yL0ZhaWxiYWNrLmNsYXNzUEsBAhQDFAAACAgAAABBAI3RTIwJEAAAQCIAAB8AAAAAAAAAAAAAAKSBX1gAAGRldi9jcGdlbi9taXJyb3IvRmFpbG92ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAtUBMcQkIAAAeEAAAHAAAAAAAAAAAAAAApIGlaAAAZGV2L2NwZ2VuL21pcnJvci9HdWFyZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAgbosQyAwAADscAAAbAAAAAAAAAAAAAACkgehwAABkZXYvY3BnZW4vbWlycm9yL0xvc3MuY2xhc3NQSwECFAMUAAAICAAAAEEAuX+FhcoDAACIBwAAHAAAAAAAAAAAAAAApIHpfQAAZGV2L2NwZ2VuL21pcnJvci9OYW1lcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQC1CqaROQcAAMEPAAAcAAAAAAAAAAAAAACkge2BAABkZXYvY3BnZW4vbWlycm9yL1F1aWV0LmNsYXNzUEsBAhQDFAAACAgAAABBAIcwPXWwDQAA7iAAAB4AAAAAAAAAAAAAAKSBYIkAAGRldi9jcGdlbi9taXJyb3IvUmVjb3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAQJZhw+gEAADsDAAAsAAAAAAAAAAAAAACkgUyXAABkZXYvY3BnZW4vbWlycm9yL1JlY3JlYXRpb24kRGVmaW5pdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQBqgcJwExIAAC8sAAAhAAAAAAAAAAAAAACkgZCZAABkZXYvY3BnZW4vbWlycm9yL1JlY3JlYXRpb24uY2xhc3NQSwECFAMUAAAICAAAAEEATwJT0c8UAAAIOAAAGwAAAAAAAAAAAAAApIHiqwAAZGV2L2NwZ2VuL21pcnJvci9TaWRlLmNsYXNzUEsBAhQDFAAACAgAAABBAKu3TzVNBwAAoQ4AABwAAAAAAAAAAAAAAKSB6sAAAGRldi9jcGdlbi9taXJyb3IvU3RlcHMuY2xhc3NQSwECFAMUAAAICAAAAEEAMxughxoBAAB5AQAAIQAAAAAAAAAAAAAApIFxyAAAZGV2L2NwZ2VuL21pcnJvci9TeW5jcyRTeW5jLmNsYXNzUEsBAhQDFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAAAAAAAAAAAAAKSByskAAGRldi9jcGdlbi9taXJyb3IvU3luY3MuY2xhc3NQSwECFAMUAAAICAAAAEEARIQFmAMCAAD6AgAAJwAAAAAAAAAAAAAApIHizwAAZGV2L2NwZ2VuL21pcnJvci9XYXRjaCRDaGVja3BvaW50LmNsYXNzUEsBAhQDFAAACAgAAABBAHyhxuEmDwAALCIAABwAAAAAAAAAAAAAAKSBKtIAAGRldi9jcGdlbi9taXJyb3IvV2F0Y2guY2xhc3NQSwECFAMUAAAICAAAAEEAAQBZnZ4BAAB4AgAAGwAAAAAAAAAAAAAApIGK4QAAZGV2L2NwZ2VuL21pcnJvci9Xb3JrLmNsYXNzUEsBAhQDFAAACAgAAABBAKfX43dOCwAAoRoAAB4AAAAAAAAAAAAAAKSBYeMAAGRldi9jcGdlbi9taXJyb3IvV3JpdGVycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDefCMaSQIAADgDAAAfAAAAAAAAAAAAAACkgevuAABkZXYvY3BnZW4vbW9uaXRvci9IaXN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBADu5hFAkAwAA5gUAAB4AAAAAAAAAAAAAAKSBcfEAAGRldi9jcGdlbi9tb25pdG9yL01ldHJpYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAV6sGfuQgAALUSAAAlAAAAAAAAAAAAAACkgdH0AABkZXYvY3BnZW4vbW9uaXRvci9NZXRyaWNzU2VydmVyLmNsYXNzUEsBAhQDFAAACAgAAABBAFWmP8dhBgAAJQ0AACAAAAAAAAAAAAAAAKSBzf0AAGRldi9jcGdlbi9vcGVyYXRpb25zL0NoZWNrLmNsYXNzUEsBAhQDFAAACAgAAABBAFSYrjf0AwAAYQcAACIAAAAAAAAAAAAAAKSBbAQBAGRldi9jcGdlbi9wcm92aXNpb24vU2h1dGRvd24uY2xhc3NQSwECFAMUAAAICAAAAEEA2bZKedAAAAD5AAAAKQAAAAAAAAAAAAAApIGgCAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0Fib3J0ZWQuY2xhc3NQSwECFAMUAAAICAAAAEEAmjCKfN0DAABfBwAALAAAAAAAAAAAAAAApIG3CQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAY50T3DIRAABsJgAAJQAAAAAAAAAAAAAApIHeDQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQAPEMvMWAEAABMCAAApAAAAAAAAAAAAAACkgVMfAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3Rvci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBA4CbG4QAAACgBAAAoAAAAAAAAAAAAAACkgfIgAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0VuZHBvaW50LmNsYXNzUEsBAhQDFAAACAgAAABBAN29EilWAQAAEwIAACsAAAAAAAAAAAAAAKSBGSIBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXgkU2NvcGUuY2xhc3NQSwECFAMUAAAICAAAAEEAPBIssvkGAADyDwAAJQAAAAAAAAAAAAAApIG4IwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAApPhrQwUAADMMAAAkAAAAAAAAAAAAAACkgfQqAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0pzb24uY2xhc3NQSwECFAMUAAAICAAAAEEAkDXK8rILAADDFwAAJQAAAAAAAAAAAAAApIF5MAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Nb3VudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCwC/jaHQEAAKABAAAwAAAAAAAAAAAAAACkgW48AQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NjaGVtYSRSZWZlcmVuY2UuY2xhc3NQSwECFAMUAAAICAAAAEEA6XmRG2wBAABsAgAAJgAAAAAAAAAAAAAApIHZPQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEuY2xhc3NQSwECFAMUAAAICAAAAEEAGzGTBicBAAC1AQAANAAAAAAAAAAAAAAApIGJPwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncyRSZWNvcmRUb3BpYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDDUarRBgUAANIKAAAoAAAAAAAAAAAAAACkgQJBAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzLmNsYXNzUEsBAhQDFAAACAgAAABBAEC9XagyBgAAIQ0AACgAAAAAAAAAAAAAAKSBTkYBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU25hcHNob3QuY2xhc3NQSwECFAMUAAAICAAAAEEAMioF8w0BAABvAQAAJAAAAAAAAAAAAAAApIHGTAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TcGVjLmNsYXNzUEsBAhQDFAAACAgAAABBALhAXLIYAwAA+wYAACUAAAAAAAAAAAAAAKSBFU4BAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3RhdGUuY2xhc3NQSwECFAMUAAAICAAAAEEAtmeDXkMBAAAIAgAAKQAAAAAAAAAAAAAApIFwUQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZW1lbnQuY2xhc3NQSwECFAMUAAAICAAAAEEA9nc/pT0BAADsAQAAJQAAAAAAAAAAAAAApIH6UgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBSBoViTQEAAAACAAAoAAAAAAAAAAAAAACkgXpUAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkQWNsLmNsYXNzUEsBAhQDFAAACAgAAABBAAXDDyeOAQAAUgIAAC0AAAAAAAAAAAAAAKSBDVYBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRJZGVudGl0eS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCal75HJwEAAKoBAAAqAAAAAAAAAAAAAACkgeZXAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkU2NyYW0uY2xhc3NQSwECFAMUAAAICAAAAEEAI2CoDlICAACUBAAAJAAAAAAAAAAAAAAApIFVWQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyLmNsYXNzUEsFBgAAAABCAEIA7hMAAOlbAQAAAA==
---
# Source: cpgen/mirroring-orders/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-mirroring-orders-config
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9091,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SSL
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    source.bootstrap.servers=orders-kafka.streaming.svc.cluster.local:9092
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
    logger.0.name=org.apache.kafka
    logger.0.level=OFF
  mirror.json: |
    {"step":"measure","format":1,"name":"orders","platform":"standby","topics":{"included":[".*","_schemas"],"excluded":["__.*","mm2.*[.]internal",".*[.]checkpoints[.]internal","heartbeats","(.*-)?connect(-.*)?-(configs?|offsets?|status)",".*ksql_processing_log","_confluent.*","_?cpgen.*"]},"groups":{"included":[".*"],"excluded":["console-consumer-.*","connect-.*","__.*","_confluent.*","_?cpgen.*"]},"connectors":["mirror-orders-source","mirror-orders-checkpoint","mirror-orders-heartbeat"],"rpoSeconds":300}
  start.sh: |
    #!/usr/bin/env bash
    # Measures a mirror, or takes a step of its failover, as mirror.json says. SIGTERM must end the script while it is still the
    # container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    configure client.properties
    export CLASSPATH=/etc/cpgen/program/cpgen.jar
    # The program serves its metrics itself, without an exporter.
    port=${CPGEN_EXPORTER_PORT:-0}
    unset CPGEN_EXPORTER_PORT
    attach KAFKA
    exec kafka-run-class dev.cpgen.Mirror "$config/mirror.json" /tmp/client.properties "$port"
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

    # keep_config ARGUMENT...: lets a pod restart with the configuration that it was created for. A ConfigMap changes under all
    # its pods at once, so that a bad setting would also stop those that a rolling update has not reached.
    keep_config() {
      local kept=/tmp/config file text
      [ "$config" != "$kept" ] || return 0
      if [ "$(cat "$config/checksum" 2>/dev/null)" != "$CPGEN_CONFIG_CHECKSUM" ]; then
        [ -d "$kept" ] || return 0
        echo "the ConfigMap has changed: this pod starts with its own configuration in $kept"
        exec bash "$kept/start.sh" "$@"
      fi
      [ ! -d "$kept" ] || return 0
      mkdir -p "$kept.new"
      for file in "$config"/*; do
        IFS= read -rd '' text <"$file" || true
        printf %s "${text//"$config"/$kept}" >"$kept.new/${file##*/}"
      done
      [ "$(<"$config/checksum")" != "$CPGEN_CONFIG_CHECKSUM" ] || mv "$kept.new" "$kept"
    }

    [[ $0 != */start.sh || -z ${CPGEN_CONFIG_CHECKSUM:-} ]] || keep_config "$@"

    # The id of this Kafka node.
    if [ -n "${CPGEN_FIRST_ID:-}" ]; then
      numbers CPGEN_FIRST_ID ordinal
      id=$((CPGEN_FIRST_ID + ordinal))
    fi

    # is_open HOST PORT: whether something takes connections there.
    is_open() {
      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null
    }

    # is_serving HOST PORT: whether a ZooKeeper server there belongs to a quorum.
    is_serving() {
      local reply
      reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null)
      [[ $reply == *"Mode: "* ]]
    }

    # await COUNT FILE CHECK [SCRIPT]: returns when COUNT of the HOST:PORT lines in FILE pass CHECK. One fewer is enough if
    # SCRIPT, which gets the seconds so far, succeeds.
    await() {
      local address passed said=
      while :; do
        passed=0
        while read -r address; do
          "$3" "${address%:*}" "${address##*:}" && passed=$((passed + 1))
        done <"$2"
        [ "$passed" -ge "$1" ] && return
        [[ $passed -gt 0 && $((passed + 1)) == "$1" && -f ${4:-} ]] && bash "$4" "$SECONDS" && return
        [ "$said" = "$passed" ] || echo "waiting: $passed of at least $1 are there ($2)"
        said=$passed
        sleep 2
      done
    }

    # await_brokers: returns when enough brokers take connections to hold the replicas of internal topics, or to serve
    # those that exist.
    await_brokers() {
      await "$CPGEN_WAIT_BROKERS" "$live/brokers" is_open "$live/degraded.sh"
    }

    # pod_properties FILE: prints FILE with what only this pod knows in the place of {pod}, {podIP}, {hostIP}, {zone}, {id},
    # {ordinal} and {31090+ordinal}. A line whose zone is unknown is left out. IPs become parts of URLs, so IPv6 gets brackets.
    pod_properties() {
      local line pod_ip=${CPGEN_POD_IP:-} host_ip=${CPGEN_HOST_IP:-}
      [[ $pod_ip != *:* ]] || pod_ip="[$pod_ip]"
      [[ $host_ip != *:* ]] || host_ip="[$host_ip]"
      while IFS= read -r line || [ -n "$line" ]; do
        [[ $line == *"{zone}"* && -z ${CPGEN_ZONE:-} ]] && continue
        line=${line//"{pod}"/$HOSTNAME}
        line=${line//"{podIP}"/$pod_ip}
        line=${line//"{hostIP}"/$host_ip}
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

    # trust_store FILE: prints the location of a trust store. While a CA is replaced, two Secrets have one for this property.
    trust_store() {
      local all=(/etc/cpgen/secrets/*/*/"${1##*/}") one
      ((${#all[@]} > 1)) || { echo "$1" && return; }
      mkdir -p /tmp/trust
      for one in "${all[@]}"; do cat "$one" && echo; done >"/tmp/trust/${1##*/}"
      echo "/tmp/trust/${1##*/}"
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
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
        [ -z "${CPGEN_KEY_STORES:-}" ] ||
          "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx32m -cp /etc/cpgen/tls-agent/cpgen.jar dev.cpgen.tls.KeyStores "/tmp/$name"
      )
    }

    # agent NAME PATTERN...: prints the jar of the agent NAME, which one of the patterns matches. Images before 6.2 have none,
    # and the component serves without it: probes see the file /tmp/without-NAME and ask for less.
    agent() {
      [[ $1 != */* ]] || set -- agent "$@" # start scripts of users may give no name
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
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
      [ -e "$config/log4j2.properties" ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
      export "$heap=${!heap:-${CPGEN_HEAP_OPTS:-}}" "$log=${!log:-$logging}"
      [ ! -e "$config/jaas.conf" ] || options+=" -Djava.security.auth.login.config=$config/jaas.conf"
      [ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
      if [ -d /etc/cpgen/sasl-jars ]; then
        # The launchers of ksqlDB and Control Center read a variable with their prefix.
        local own=$1_CLASSPATH
        export CLASSPATH="${CLASSPATH:+$CLASSPATH:}/etc/cpgen/sasl-jars/*" "$own=${!own:+${!own}:}/etc/cpgen/sasl-jars/*"
      fi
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
# Source: cpgen/mirroring-orders/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-mirroring-orders-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBANyOV3moBgAAxwwAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41W6WMTxxX/jS155GUJRECIOMVZ2UYWJYEYyyXxIYjiA4OIg3FCWK8GebG0q+yuHJQeOdqkB0lKc0OulialOdoEaGU7zvW5f0X/jrZJ+2Yt2bIlKPqgmZ157/fu9+Yf33/xNYD78I2CBjRy+FT40cSw+pw2pcWympmJHR0/J3SXoanLMA33EENjpGWEI8CwxiMquEY21m3bWnHAcFwFXOKsYNjk3RpWrKfoCu8+aeYLbsq1hZZrxkrcwbFKxWrcybDNozWJWJ/QbEe4sZSrmWnNTvfOfzsM/odPHH68g2HDQA1xmSiuYA3WcqxTcRfWLzGCpBpmhiGQEa7Uh/C2RG4O1DLWo0BBSHpjA4mOjPW0jASwibYn2/fvPahgC7ZyhFVsw3aGXR6QI/SCbbjFmC5sgqI/46yha644rOmuZRcZVpD0pOmQabpgiJcVqFIw3jJwW1BxqcBOFbuwm2FtRpjCpssqOrIvWoYn86ocX5HgRa3XymYptoZlxlcgghaOVhVt2EOY9YjIfYYrJVk2w12RaqRk+Zxw2hHj2Kvih9jHEKwlYeATmjMkzrteKp2SHPeq2I8DDD7TO15bwa5KwDgHBX/Lrd3D0cmwvQ7NSQpaFd0KdOFHHIdU3I8HGO5Y1FLmMOmlpdMM6yK1Wkh9u9Cjoleaxw0nkcu7RY4Ew+6lco94Ucmmyt+J87rISy8GcIRhvTshbBE2nLBphfVFxRT0ISmz7qFl4iv5MdKMAQxyDKk4imGGO9NiKqbnKQVibtaJDYscad+fGGUIVYXHFhlxPjasuRQDk5LnOFIcJ1Q8jBHS5SZ0ZF5Oc3VSlOGeal1klaTEEwVBabwkn+bZB+eZSMxJjHKcUjEmfVUjZrAC7jtrmOkAHmM4Rja0T4pi2TEFk0TYxbwr0uHh/t7Ujo7OsG6ZU+SvsOGGnzTcifAZKy9Mx8mG85O60xGOulZ+khbT8hjPKDiIx1WcgcagUvkNF8azht4vqBo3RpZX28IlpbGONIdQcRaZiu61dPOY3dmMRecTueWZWw6aAgPnOCZlt8gy3L0UjGAWGkT7bbSERXoqCbMm7Zy80GPSWR0JU7fSIk30KTpTkMcTHLYKB26lN3rR6NEcceBeqgIyZdDIiT4h+Sgum5aU+DzZzvKtF90pFU/iPDXFjG0V8jJjk3XNfwo/5viJip/iZxXz60DSiEl7O9lc6vhB9uQcQtKbz6p4Dj9nWFVpfcO2MUULQ0dkoI4/yj6o8WWZTUY8gOcZGhK9cob8UsWvZF9ooiTXsk4AvyFRqQe79+0/IHMu0duX6g7gRaq043LzMsPKxVs6UnARv+N4RQb81ZrsSRkZU3MLtljs0beK9wJ5XMK+ruINvCk7MQ1jecWwebnJVVa1jEimSyou420qNMdj8EU8X17Euyrew/sMigQbEbZxtiijftOqmEf7g4or+CN5Z6rM4Y3HUwF8SL23UsBpS8gSdsPjImuZmbBrheWVbrsBXGVojcpfT+JIcig8fDw50n0iEaau5Z1Gxk5HH2tr8faJoT7ZrT5S8TE+oYakW7m8kb215+p0PLK510usVQOGKYYKuXFhn9DGJZCqL5maO/8PrpwPcRlvV9MnB7V8GUVZaO+E0VwV4YduA6+r3tBfNrHih0hq46RsOcfrQN4Owi2Sn2O6pi8tXnPMUmmM9VDWdenZ8itQSVkFWxeHvWgEaO60S3byZ9KkkuzNao4j/cnLxY29NLca6K1JDzg5uWjno296bNLJp/S1mVZGq791GuyaR/gX+m/yDtcjgL/iMzR6pFeI1U/r6Tnw0Wk0D8xBGW29DrWE4DTuHgxunMHmPSXsmMUPGIais4gyXMJm2tzD8C3u6/S1hXzf4uAs4g145Op//9k2i25JsnIOfaPBw9N48Ju2z0lCg6fDBtJC/gewkTTZhE5SNkkPsEexFZIqiMbvsZuji0PhaP8XtgdxzTOQ0Ti/7uHcIO6/4e+0kxb8mxA5rS9fR39rCccGSdtHLpfFP+qJL+H0LMal+jOYmENudAbWHl8JhRKK03i6hGc6fdHgL0p44RICwV9fRTAavFD+eukqfMT2205/yB8intdC/hLe6mwK+SVsCe/QcVMJv69I/EBKDPkWLT5Az3NgJ+m8C6uwGyF6He5AC70NW3EIe2igt9FIjSJDbzcTMZoCe3GBXnwSYSv8/0GI4+R32MexhqO08gFav5PPwoscM1WuCeCLhfhv8wINNAf/NIM/30D/8hxYR7rNeRp+ia9oVej0KRpqX6P5f1BLAwQUAAAICAAAAEEAnQgsZuEAAABBAQAAKwAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3N9T7tOAzEQnA3hnBwJhIKWChA0uOQD0PEqQCISvXFWliPLdzr7ouTXKPgAPgqxFxAFBdvMjnZndvbj8+0dwBUOFQaE0wWvtG0cR51D0s8carPw0VXR+cjppFo3vt0oDAmzpVkZHUx0+ul1yTYTRo7ziwkdE3bOLx4IZbW23GRfx6QwJpxtNYlt1/q80bccuTVh/sN/l0U4r7vW8o0P4nX0N8ZlbyPnHjnluzplhX3C8f/RCZP7KOeug0mpp8X3LwVB0qIvkq92UQhXwoaCI5mU0g+wh8kWpzgQLNGrppgV4y9QSwMEFAAACAgAAABBABJCcX4EDgAAIx0AACQAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMuY2xhc3O1WAl4G9dx/h8JckFwdUGyrFuwThI8YDuyLoqyJOqiRFIySUumJMteAo8kRACLYBeUZDdxnKSN2yROW6eprSZNnR5KmqS1XAnU0RxuWrtN0za97/tuel9pWsfqP4slCIKH1C9fxU/Yfde8N//8M29mv/zWzc8D2KYyNSj+qwohgBoDtSYMBBXC56wxK+Ym0zq2P5+z3KSdUaizh/p03M4kHIV7G440dk2f1BZCCPUGTBPzMF9hTUKPxeLZYZ2JuSkn1qtTtpVIZoYPZIaTGU05tbuSmaS7WwTOJK7xRAgLschAWAQuVljoTUpZmeHYscFzOu4qVDc0ngjiHgXUcfN7TSzDch42bqezKSuZ4Yxw1+SqPjfH/dtE35UmVmG1guHaPVbGdjxRR0TIWhMR3KcQylp5R/uD6oiB9QqLPFl5N5mKHbackW4rG8I6bJTzbeJWvhreOMeogQhsMNGIKLcifEPJYUpbUDHPQLPCLjs3HLOyVnxEx0atoVErRi3Sdibm6Hg+l3QvxhwnFduvh6x8yu1zUkUYD1px185dDKEJi2SzmIn78QA30xMo7+76VgS3ieS3mdgiCtYVNcjndAhbsc3AdhM7BMUyy/RddFydVghmiFw/DSqnajOxSzCt4xniozqx1zVAuy+fypCOnE7ojJu0Uk4Qe0gLnqvVzeUd1+FRdGvKjnvMqMc+dBjYb+IADirMmwImDTmsafdNDV2VdGlrnN4lFDtsohNHeGTXLjJEYUlD43TeGOiaqqrXXY8eHDNw3MQj6J3wnkzSjg0lUzp23HJHFKrsIYW2hukiT0/v8jeeIqFNNuk38ShOKNRTv4Mc6bHSWmFpw6wLDodwFAMmTuE0ldP03ZNJOc09Mxyk8VQQj9NnBfJRfbEIeFzn3ORQkqjzfYT+ZOAJhZbZ+FRkR8y9mNUOT+E45+1cQs5gmRhEnA6fIivlBPS1ThnQJoZAuOuc/KDjQ7+0obNzBvCFRkkT58S/a7M5PZS8IPEmZSINxqeAqy9UWn0qoOVdQZAnC6foypcQ2pEz4YCCAjltJRRiM8qblbY8ZTvGTJyXU9ZbeXfEpoMltSOiL0qYeEphxwwy76anGE2+zcQ78E5i4OjcmOYRV85xHAPvUljsSSI7Oo8duBDXWXEhA+8mWLMZ8qg0SnODeK/C2riVydhuRGCJuCM6krbzGVcnIrwVctqlgs/iO0TB9ylE51awfyRnn7cGU9qL8GfxnSa+S9yvZsxK5bUg9QETH8Tz1DHpdCVHSfI1DXMo2XhKiPDdJr4H30spOZ3R5++05ISBDxMA71ClMHiIK3NWqs9vl4H1EYUVkwr0UnMGttJ4CC/iJQOXTPyA6LF4cmZpCq8Tem23dhxrWAvzP2biB/FxxmlP6WNDdw5YpcvrKF428Qn8MPHRb89TnQqPnlh7qo5B+kdN/Bgu0+PsPFl9T9cEF45TmEuR2kq3hZkEfMrEj+PTjLlpa1R32Bn6vAQLvjmulXG5x/a7ou2MJ/4sfsLAT5p4BVfK6Fh2BOKQlVYqM0t04iX/UwrzU0leLjRSa4axr1WguGaiIOEtxGPmXC/ABXGd/puxMzqIm7xsxc3jqSRt3yoeKQT7aROfw+fpot591CuMoYZr56LMKXG/dnzRxGvi3DVePBT6fklYf0XupJ8z8TreINZZwXr7DDa5qytJtvkFE1+WbaoZloL4Cr284i4sC82O7P3LJn5FLsPanE7bY54X/aqJX8Ovi5KTc4Vm/pYl2stw7LGH7t/RMTmPRvtNvGzgtxTW3Xm2TP4dE7+L3yveTj22u3fI1TlJiRrLcp39Rcl/gD808Ecm/hh/QptOHeZd4NqdRdIJF8oTTb+bfFX4lPj8n5v4C/ylZFb5HN2eC/ZwwbeY7vw1/sbA35r4O0lsFk3bnSemhgeydnykmBBLUP57E/+Af6TySed4fpAsHZHIrOiB/4x/MfCvJv4N/z6RO3i6djGXSVHbQO+xY/2lLLVsyHP0/zTxdfwX5br2o9msznVYjp6MFOWzZ/S7/8b/GHjTxDfx1kSw8yakrQzDUJqIMWOaePUR4AVM/Y6nLHfIzqW792kr0yc3DY0Z8a1xYYqAyRltBnXGymlTiryWdCWMKlUlkYaecxtfqlc1qtZQhqmCqk5h1VzCFcyk06uHJQLkBN1Iw/TDTO7E8CfS601lqnkMAvlMzl/rybzz8hOGWsBbZNqcPpIgYeUSnpgwqtUiU4UVq5MgYTshwVyhszKQVNY+03KIygkbDlzIJklHQ7G22XhXc0NqvmIBNE8tm/kuKevpSDE5o4qC0ApTrVSrmEVX4NM7m4hZEZtttOg4cU1l1sxk5CPdpWsyzMqMnt2k7jPVOsWC6x4mF4wKHV74Ljmr+Pl0vnfOdhtdiGW063l9X19XUYLUqmqjqTZJXWlkiz4rGzeYqlFFSxsXuVe2cetMG8++jYTml0Vui6laVYxyc3qiiJIUqGOiJFw0JVD2aalMmtQDpnpQvY3cmkhTmYdMi99H9cU+GfNWPGSqrbIiNHlXSPd2U+0QVWviKdvRhmpT2HrHOCm3ZawyQvIwXZ19/Qd6DrDYmTeRH/jEr+tLDmcsNy8HfWhqkbtrzuzBJ9hunivQYSe01MjcsyefHtS5fkGKm9H14qMU5bc3N9xxh+huspxglAgmXx205y6SGIzY+VRin+7Vg/lkyp2pgD81eY//HxWRpRsrjTrDWlE51Gfnc3EtRR0ZUunfrbKGd0CPdphBCiDUYuE+26Z5c1a2W7PKSDgLatWxkDquHjFULyOs6lPYMLlZMjNmj2p/z2J6V7Lni+WU9icWhR5mqEsxwHTZ9mg+O3eRMmVhP0vAGaafng5U43QRHVYq1ZdkphBUjyocPLm3t6ez59DOiKJrRUa1zjqRpOtEyrKa5sigjsvXGq8yKVYkkaQTyWfyjnCFa4PqJCtXT8SI5USsiFcmsH6ZIobJeDIRkfQ+JUsGFNo912j1iq3cTilt28sSH2qbS8adZklH2yeynuaJLLVd0SinQ+qMetxQZ031hHpyIp0q17fLSg8mLIqyhiZMUp8ub33l/99Adz9Y3HLutXMZdSFWLzBUXOJvwlQHsDqoWPxsK1mZFsxpMV7GjqQ9eCNMRDzDlpkqYg9FFM3KrKAzQ6i9G837pli8DA11ju53V6gZKuXf87NPpdziZDwA+WKk1E7UYYXaheV8b5ePqHgVYflw6L03Isr+3fKuHmb7HOdJ//1cL09W8N5zmd+/y1/HJJLPBcyi5mExJexhazOq2Qbqo0ugrqN6HHVX2FRqL39DXARuJl/pIJ9d/UXbuEhGFkfHsSAaXnINS6NNBay4hjWTi+W2BVr4u5ECWtmO8RxbsImnphC1BbWQj8Q3o7ewbqBpHBuuYTPfmwbG0XINrdGr3v/NBTwYvY6H+LpGX8NO6Qo/fAN7q9Dd/AaC4SWXsay5gEPVn8PR6+i+AcamG6A/9rSEHy7gsZewxFtzxlvzGs5eQuBKtKW6pYAnZcKTiQIS1zDCrdsHouEzBYxGw7b8XsXIdbz9KvLjuHANT1/Gop2BW3h2IPye5YFxfPsXrhC59+GT+DSeoU6i8z5aD9gO+XB5L3ZiHdqo+S6+tWM3/zrwMAawBy72cuV+fAgHuP4wJRxkGXuI5+5U+yhhGWrflI+QC/sNHH0TK/iLMQPPzPOt3kH408j45mhkS8yxSPRs8tT8Is4W8NwrJWPUekbu4oFY0vjLvk7TVPOZE0Vfx+IiyDu1IP3hjyIoBnhFoC+iLlh0NfHl6QLef4nDtPiHisa/jOYutr7/Oj7a3cwZSwv4oUtY/Cp+RNY136SOrKM/E20WoohU7rueEOwncMXnC/7z+3wgHySEwHGswiMc6SP/+gnlo5xzhrNOELaT6MZj/BvACE4TjMc94Naj9t7Am1hjoP02glAGqcefF7+J9fwljN+g0lXyLcdn4QPkoLDwDTlp+NUCrr6EpeFxjzE3PCg9XYzAZQSq2z31VxVwSygrc8ha0uzMLZwdaLqKL4zjZ27gZ6txsiVs+30/X9b3i35fvqyPVP6lKpz0eb8zsDxAYj5INL9ahPqrBfzGJaz1sWzyOn67gN8n1jfxp0VclwfEX5rI0SsePSapaNH5BknBOCmYQA80W0MYwzCRH8FzSOJ5ho+PYxSXkcJ1Pm8Ry9dIrddhe4guRGBt9R71Fj5CHPcZzPb2szdAPr2AdRJhi0DSYlUex5ZGC/izk6Wzy1EL+KvPVsSUHEF3pkjaVApJtzkmoeMDFPK1Sx5jSM8FJQN5/kuNvzbR86S88BEQT34V/1TAf3Rdxze6b+H2QNNNRnGMq+qe5pYbKlCFlxCSt1AVmm+p+QPRm4o4LVZLxtVSdi+nTS5jSTfhbmoWiNVaD2Jx9V04j6fU6ikMvYCVuMjA/BTD2tOc8Q469zuJ8zN4Au/i/Pdw5FmOvBvvx3s9PO9DzQq8Jc591FA1Bm7fxgpUkafi48pQqyX+szrxwVhPKAJefCasTataCipS6dXPscWqwl8QpW+JV8+PFtSG4qKC2vxKBf4fpNDncZ86qA759tvqB5HFwvHNN1RTFSZo/5kSqYobvuApUoOqRXsmrqHDlM4KxJcVgfImBmX/gmquPPGL/qpO9rIC8U9eser+ylUfY2vrbLO3VM7+BLXbUeLUFn+2sKj1dYTkUVDbJt2lCMtlXnGf9LTjrTgfAXXEm3BUdRWZqpaobr5tQI3qYavf+z3h/T6mTrFct9Qg/0tbq2HvEqxSS5iMjNTWqaQaVWks/19QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBANyOV3moBgAAxwwAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBCSUAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAEkJxfgQOAAAjHQAAJAAAAAAAAAAAAAAApIEzJgAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAHk0AAAAAA==
---
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"ebd6ea357722709f","owns":[]}
    }}
---
# Source: cpgen/monitoring/dashboard-connect.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-connect
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-connect.json: |
    {
      "uid": "fd1cd9904f0540bd",
      "title": "released/standby: Connect",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Do the connectors run?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (kafka_connect_connect_worker_metrics_connector_failed_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Failed tasks",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_connect_worker_metrics_connector_failed_task_count`: Tasks of a connector that stopped with an error\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (kafka_connect_connect_worker_metrics_connector_running_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Running tasks",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_connect_worker_metrics_connector_running_task_count`: Tasks of a connector that run on this worker\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do they copy?",
          "collapsed": false,
          "panels": [],
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 9,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (kafka_connect_source_task_metrics_source_record_write_rate{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Records from other systems",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_source_task_metrics_source_record_write_rate`: Records per second that a task writes to Kafka\n",
          "fieldConfig": {
            "defaults": {
              "unit": "recps",
              "min": 0
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 0,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (kafka_connect_sink_task_metrics_sink_record_send_rate{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Records to other systems",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_sink_task_metrics_sink_record_send_rate`: Records per second that a task writes to another system\n",
          "fieldConfig": {
            "defaults": {
              "unit": "recps",
              "min": 0
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 12,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (rate(kafka_connect_task_error_metrics_total_record_errors{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Records with errors",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_task_error_metrics_total_record_errors`: Records with an error since the task started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "recps",
              "min": 0
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 18,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (connector) (rate(kafka_connect_task_error_metrics_total_records_skipped{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])))",
              "legendFormat": "{{connector}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Records left out because of errors",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_task_error_metrics_total_records_skipped`: Records that a task left out because of errors, since it started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "recps",
              "min": 0
            },
            "overrides": []
          },
          "id": 8,
          "gridPos": {
            "x": 12,
            "y": 18,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Do the workers share the tasks?",
          "collapsed": false,
          "panels": [],
          "id": 9,
          "gridPos": {
            "x": 0,
            "y": 26,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_connect_connect_worker_metrics_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Tasks on each worker",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_connect_worker_metrics_task_count`: Tasks of all connectors on this worker\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 10,
          "gridPos": {
            "x": 0,
            "y": 27,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_connect_connect_worker_rebalance_metrics_time_since_last_rebalance_ms{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the last rebalance",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_connect_connect_worker_rebalance_metrics_time_since_last_rebalance_ms`: Time since the workers last shared out the tasks\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 11,
          "gridPos": {
            "x": 12,
            "y": 27,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 12,
          "gridPos": {
            "x": 0,
            "y": 35,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 13,
          "gridPos": {
            "x": 0,
            "y": 36,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 14,
          "gridPos": {
            "x": 8,
            "y": 36,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 15,
          "gridPos": {
            "x": 16,
            "y": 36,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-kafka.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-kafka
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-kafka.json: |
    {
      "uid": "c6b9e9255efd8627",
      "title": "released/standby: Brokers",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Are the replicas in sync?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_replicamanager_underreplicatedpartitions{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Under-replicated partitions",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_replicamanager_underreplicatedpartitions`: Under-replicated partitions that this broker leads\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_replicafetchermanager_maxlag{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",clientid=\"Replica\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Largest lag of a replica",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_replicafetchermanager_maxlag`: Messages that the slowest replica on this broker still has to fetch\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Are the brokers overloaded?",
          "collapsed": false,
          "panels": [],
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 9,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Request handlers idle",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate`: Share of time in which the threads that read and write messages had nothing to do: 1 is idle, 0 is overloaded\n\nThe red line is the threshold of the alert KafkaRequestHandlersBusy.\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "transparent",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.3
                  }
                ]
              },
              "custom": {
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              }
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 0,
            "y": 10,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_network_socketserver_networkprocessoravgidlepercent{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Network threads idle",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_socketserver_networkprocessoravgidlepercent`: Share of time in which the threads that talk to clients had nothing to do: 1 is idle, 0 is overloaded\n\nThe red line is the threshold of the alert KafkaNetworkThreadsBusy.\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "transparent",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.3
                  }
                ]
              },
              "custom": {
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              }
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 8,
            "y": 10,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_network_requestchannel_requestqueuesize{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Requests that wait",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestchannel_requestqueuesize`: Requests that wait for a thread\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 16,
            "y": 10,
            "w": 8,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Where does the time of a request go?",
          "collapsed": false,
          "panels": [],
          "id": 8,
          "gridPos": {
            "x": 0,
            "y": 18,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_network_requestmetrics_requestqueuetimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"})",
              "legendFormat": "waits for a handler",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "max(kafka_network_requestmetrics_localtimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"})",
              "legendFormat": "writes to the log",
              "instant": false
            },
            {
              "refId": "Q2",
              "expr": "max(kafka_network_requestmetrics_remotetimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"})",
              "legendFormat": "waits for replicas",
              "instant": false
            },
            {
              "refId": "Q3",
              "expr": "max(kafka_network_requestmetrics_responsequeuetimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"})",
              "legendFormat": "waits for the network",
              "instant": false
            },
            {
              "refId": "Q4",
              "expr": "max(kafka_network_requestmetrics_responsesendtimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"})",
              "legendFormat": "sends the answer",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Produce latency (p99), by step",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestmetrics_requestqueuetimems`: Time that a request waits for a thread\n- `kafka_network_requestmetrics_localtimems`: Time that the leader needs for its own disk\n- `kafka_network_requestmetrics_remotetimems`: Time that a request waits for other brokers, or for new messages\n- `kafka_network_requestmetrics_responsequeuetimems`: Time that an answer waits for a network thread\n- `kafka_network_requestmetrics_responsesendtimems`: Time that it takes to send an answer\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 9,
          "gridPos": {
            "x": 0,
            "y": 19,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_network_requestmetrics_requestqueuetimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"FetchConsumer\",quantile=\"0.99\"})",
              "legendFormat": "waits for a handler",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "max(kafka_network_requestmetrics_localtimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"FetchConsumer\",quantile=\"0.99\"})",
              "legendFormat": "reads the log",
              "instant": false
            },
            {
              "refId": "Q2",
              "expr": "max(kafka_network_requestmetrics_responsequeuetimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"FetchConsumer\",quantile=\"0.99\"})",
              "legendFormat": "waits for the network",
              "instant": false
            },
            {
              "refId": "Q3",
              "expr": "max(kafka_network_requestmetrics_responsesendtimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"FetchConsumer\",quantile=\"0.99\"})",
              "legendFormat": "sends the answer",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Fetch latency (p99), by step",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestmetrics_requestqueuetimems`: Time that a request waits for a thread\n- `kafka_network_requestmetrics_localtimems`: Time that the leader needs for its own disk\n- `kafka_network_requestmetrics_responsequeuetimems`: Time that an answer waits for a network thread\n- `kafka_network_requestmetrics_responsesendtimems`: Time that it takes to send an answer\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 10,
          "gridPos": {
            "x": 12,
            "y": 19,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do clients do?",
          "collapsed": false,
          "panels": [],
          "id": 11,
          "gridPos": {
            "x": 0,
            "y": 27,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (request) (rate(kafka_network_requestmetrics_requestspersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}[$__rate_interval])))",
              "legendFormat": "{{request}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Requests",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestmetrics_requestspersec`: Requests since the broker started, by kind\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 12,
          "gridPos": {
            "x": 0,
            "y": 28,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum(rate(kafka_network_requestmetrics_errorspersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",error!=\"NONE\"}[$__rate_interval])) or vector(0))",
              "legendFormat": "all",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "topk(10, sum by (request, error) (rate(kafka_network_requestmetrics_errorspersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",error!=\"NONE\"}[$__rate_interval])))",
              "legendFormat": "{{request}}: {{error}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Errors in answers",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestmetrics_errorspersec`: Answers with an error since the broker started, by kind of request and error\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 13,
          "gridPos": {
            "x": 12,
            "y": 28,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (listener) (kafka_server_socketservermetrics_connection_count{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "{{listener}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Connections",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_socketservermetrics_connection_count`: Open connections\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 14,
          "gridPos": {
            "x": 0,
            "y": 36,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (listener) (kafka_server_socketservermetrics_failed_authentication_rate{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "{{listener}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Failed authentications per second",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_socketservermetrics_failed_authentication_rate`: Connections per second whose authentication failed\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 15,
          "gridPos": {
            "x": 12,
            "y": 36,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Is the load balanced?",
          "collapsed": false,
          "panels": [],
          "id": 16,
          "gridPos": {
            "x": 0,
            "y": 44,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_replicamanager_leadercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Partitions that a broker leads",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_replicamanager_leadercount`: Partitions that this broker leads, which means that clients write to it\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 17,
          "gridPos": {
            "x": 0,
            "y": 45,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_replicamanager_partitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Replicas",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_replicamanager_partitioncount`: Replicas on this broker\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 18,
          "gridPos": {
            "x": 12,
            "y": 45,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (pod) (kafka_log_log_size{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Bytes on each broker",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_log_log_size`: Bytes on disk of one replica\n",
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0
            },
            "overrides": []
          },
          "id": 19,
          "gridPos": {
            "x": 0,
            "y": 53,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(abs((sum by (pod) (kafka_log_log_size{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}) or 0 * sum by (pod) (kafka_server_replicamanager_partitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})) / scalar(sum(kafka_log_log_size{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}) / count(kafka_server_replicamanager_partitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})) - 1) >= 0)",
              "legendFormat": "bytes",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "max(abs(kafka_server_replicamanager_partitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} / scalar(avg(kafka_server_replicamanager_partitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})) - 1) >= 0)",
              "legendFormat": "replicas",
              "instant": false
            },
            {
              "refId": "Q2",
              "expr": "max(abs(kafka_server_replicamanager_leadercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} / scalar(avg(kafka_server_replicamanager_leadercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})) - 1) >= 0)",
              "legendFormat": "leaders",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Skew",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_log_log_size`: Bytes on disk of one replica\n- `kafka_server_replicamanager_partitioncount`: Replicas on this broker\n- `kafka_server_replicamanager_leadercount`: Partitions that this broker leads, which means that clients write to it\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 20,
          "gridPos": {
            "x": 8,
            "y": 53,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_replicamanager_reassigningpartitions{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Partitions that move",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_replicamanager_reassigningpartitions`: Partitions led by this broker whose replicas are moving to other brokers\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 21,
          "gridPos": {
            "x": 16,
            "y": 53,
            "w": 8,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 22,
          "gridPos": {
            "x": 0,
            "y": 61,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 23,
          "gridPos": {
            "x": 0,
            "y": 62,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 24,
          "gridPos": {
            "x": 8,
            "y": 62,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 25,
          "gridPos": {
            "x": 16,
            "y": 62,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-kraft.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-kraft
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-kraft.json: |
    {
      "uid": "bde064c7e8c9d0d8",
      "title": "released/standby: Controllers",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Does the quorum work?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_controller_kafkacontroller_activecontrollercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) or vector(0)",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Active controllers",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_activecontrollercount`: 1 for the active controller, 0 for the others\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "red",
                    "value": null
                  },
                  {
                    "color": "green",
                    "value": 1.0
                  },
                  {
                    "color": "red",
                    "value": 2.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_controller_kafkacontroller_fencedbrokercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Brokers that are fenced",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_fencedbrokercount`: Registered brokers that the controllers do not hear from\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 8,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_controller_kafkacontroller_metadataerrorcount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Errors in the metadata",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_metadataerrorcount`: Changes of the metadata that the controller could not read or apply\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 4,
          "gridPos": {
            "x": 16,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(changes(kafka_server_raft_metrics_current_epoch{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}[1d]))",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Elections within 24 hours",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_server_raft_metrics_current_epoch`: Number of the election in which the active controller was chosen\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "text",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 0,
            "y": 4,
            "w": 6,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_controller_kafkacontroller_activebrokercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Brokers that take part",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_activebrokercount`: Brokers that the controllers hear from\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "text",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 6,
            "y": 4,
            "w": 6,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_controller_kafkacontroller_globaltopiccount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Topics",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_globaltopiccount`: Topics of the cluster\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "text",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 12,
            "y": 4,
            "w": 6,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_controller_kafkacontroller_globalpartitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Partitions",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_globalpartitioncount`: Partitions of the cluster\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "text",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 8,
          "gridPos": {
            "x": 18,
            "y": 4,
            "w": 6,
            "h": 3
          }
        },
        {
          "type": "row",
          "title": "Who leads it, and do the others follow?",
          "collapsed": false,
          "panels": [],
          "id": 9,
          "gridPos": {
            "x": 0,
            "y": 7,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_controller_kafkacontroller_activecontrollercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Active controller",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_controller_kafkacontroller_activecontrollercount`: 1 for the active controller, 0 for the others\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 10,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_controller_kafkacontroller_lastappliedrecordlagms{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Controllers behind the active one",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_controller_kafkacontroller_lastappliedrecordlagms`: How far a controller is behind the active one\n\nThe red line is the threshold of the alert KafkaControllerBehind.\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "transparent",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 30000.0
                  }
                ]
              },
              "custom": {
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              }
            },
            "overrides": []
          },
          "id": 11,
          "gridPos": {
            "x": 8,
            "y": 8,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_broker_metadata_metrics_last_applied_record_lag_ms{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Brokers behind the controllers",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_broker_metadata_metrics_last_applied_record_lag_ms`: How far the broker is behind the controllers\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 12,
          "gridPos": {
            "x": 16,
            "y": 8,
            "w": 8,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Is it fast?",
          "collapsed": false,
          "panels": [],
          "id": 13,
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_server_raft_metrics_commit_latency_avg{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time until a change is committed",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_raft_metrics_commit_latency_avg`: Time until most controllers have a change\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 14,
          "gridPos": {
            "x": 0,
            "y": 17,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_controller_controllereventmanager_eventqueueprocessingtimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\",quantile=\"0.99\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Processing time of events (p99)",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_controller_controllereventmanager_eventqueueprocessingtimems`: Time that the controller needs for a change\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 15,
          "gridPos": {
            "x": 12,
            "y": 17,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 16,
          "gridPos": {
            "x": 0,
            "y": 25,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 17,
          "gridPos": {
            "x": 0,
            "y": 26,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 18,
          "gridPos": {
            "x": 8,
            "y": 26,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 19,
          "gridPos": {
            "x": 16,
            "y": 26,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-mirrors.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-mirrors
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-mirrors.json: |
    {
      "uid": "24f3d4064e69c350",
      "title": "released/standby: Mirrors",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "What would a failover lose or repeat?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max by (mirror) (cpgen_mirror_copy_age_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{mirror}}",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "max by (mirror) (cpgen_mirror_rpo_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "RPO of {{mirror}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Age of the copy",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `cpgen_mirror_copy_age_seconds`: For how long the oldest record of a topic that has no copy has been in the source\n- `cpgen_mirror_rpo_seconds`: The recovery point objective from the values\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, max by (mirror, group) (cpgen_mirror_checkpoint_age_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{mirror}}: {{group}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Age of the checkpoints",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `cpgen_mirror_checkpoint_age_seconds`: For how long a consumer group has gone on reading the source while its offsets here have stood still\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, max by (mirror, topic) (cpgen_mirror_copy_age_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}))",
              "legendFormat": "{{mirror}}: {{topic}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Age of the copy by topic",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `cpgen_mirror_copy_age_seconds`: For how long the oldest record of a topic that has no copy has been in the source\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 9,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max by (mirror) (cpgen_mirror_up{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{mirror}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Source and target answer",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `cpgen_mirror_up`: 1 if the last round has measured source and target\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 12,
            "y": 9,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 6,
          "gridPos": {
            "x": 0,
            "y": 17,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 18,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 8,
          "gridPos": {
            "x": 8,
            "y": 18,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 9,
          "gridPos": {
            "x": 16,
            "y": 18,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-platform.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-platform
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-platform.json: |
    {
      "uid": "8fc719ff5ad7e9de",
      "title": "released/standby: Platform",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Is it healthy?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Partitions offline",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_offlinepartitionscount`: Partitions without a leader, which nobody can read or write\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_server_replicamanager_underminisrpartitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Partitions under min ISR",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_server_replicamanager_underminisrpartitioncount`: Partitions led by this broker that refuse writes with acks=all, because their ISR is too small\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 8,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_server_replicamanager_underreplicatedpartitions{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Under-replicated partitions",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_server_replicamanager_underreplicatedpartitions`: Under-replicated partitions that this broker leads\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "orange",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 4,
          "gridPos": {
            "x": 16,
            "y": 1,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_controller_kafkacontroller_activecontrollercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) or vector(0)",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Active controllers",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_controller_kafkacontroller_activecontrollercount`: 1 for the active controller, 0 for the others\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "red",
                    "value": null
                  },
                  {
                    "color": "green",
                    "value": 1.0
                  },
                  {
                    "color": "red",
                    "value": 2.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 0,
            "y": 4,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_log_logmanager_offlinelogdirectorycount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Failed disks",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_log_logmanager_offlinelogdirectorycount`: Disks that the broker does not use any more, because they failed\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 8,
            "y": 4,
            "w": 8,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_connect_connect_worker_metrics_connector_failed_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}) or 0 * sum(kafka_connect_connect_worker_metrics_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Failed connector tasks",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_connect_connect_worker_metrics_connector_failed_task_count`: Tasks of a connector that stopped with an error\n- `kafka_connect_connect_worker_metrics_task_count`: Tasks of all connectors on this worker\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 16,
            "y": 4,
            "w": 8,
            "h": 3
          }
        },
        {
          "type": "row",
          "title": "Which pods are missing?",
          "collapsed": false,
          "panels": [],
          "id": 8,
          "gridPos": {
            "x": 0,
            "y": 7,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "3 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) or vector(0))",
              "legendFormat": "kafka",
              "instant": true
            },
            {
              "refId": "Q1",
              "expr": "2 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-large-[0-9]+\"}) or vector(0))",
              "legendFormat": "kafka-large",
              "instant": true
            },
            {
              "refId": "Q2",
              "expr": "2 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0))",
              "legendFormat": "schema-registry",
              "instant": true
            },
            {
              "refId": "Q3",
              "expr": "2 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0))",
              "legendFormat": "connect",
              "instant": true
            },
            {
              "refId": "Q4",
              "expr": "1 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0))",
              "legendFormat": "rest-proxy",
              "instant": true
            },
            {
              "refId": "Q5",
              "expr": "1 - (count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0))",
              "legendFormat": "mirroring-orders",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Missing pods",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 9,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 24,
            "h": 4
          }
        },
        {
          "type": "row",
          "title": "What do clients do?",
          "collapsed": false,
          "panels": [],
          "id": 10,
          "gridPos": {
            "x": 0,
            "y": 12,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (pod) (rate(kafka_server_brokertopicmetrics_bytesinpersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=\"\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Written by clients",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_brokertopicmetrics_bytesinpersec`: Bytes that clients wrote since the broker started. Without the label topic, of all topics\n",
          "fieldConfig": {
            "defaults": {
              "unit": "Bps",
              "min": 0
            },
            "overrides": []
          },
          "id": 11,
          "gridPos": {
            "x": 0,
            "y": 13,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (pod) (rate(kafka_server_brokertopicmetrics_bytesoutpersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=\"\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Read by clients",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_brokertopicmetrics_bytesoutpersec`: Bytes that clients read since the broker started. Without the label topic, of all topics\n",
          "fieldConfig": {
            "defaults": {
              "unit": "Bps",
              "min": 0
            },
            "overrides": []
          },
          "id": 12,
          "gridPos": {
            "x": 8,
            "y": 13,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_network_requestmetrics_totaltimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Produce latency (p99)",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_network_requestmetrics_totaltimems`: Time from a request to its answer\n\nThe red line is the threshold of the alert KafkaWritesSlow.\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "transparent",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1000.0
                  }
                ]
              },
              "custom": {
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              }
            },
            "overrides": []
          },
          "id": 13,
          "gridPos": {
            "x": 16,
            "y": 13,
            "w": 8,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What falls behind, and what fills up?",
          "collapsed": false,
          "panels": [],
          "id": 14,
          "gridPos": {
            "x": 0,
            "y": 21,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(5, 1 - kubelet_volume_stats_available_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"})",
              "legendFormat": "{{persistentvolumeclaim}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Fullest PVCs",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kubelet_volume_stats_available_bytes`: Free space of a PVC\n- `kubelet_volume_stats_capacity_bytes`: Size of a PVC\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 15,
          "gridPos": {
            "x": 0,
            "y": 22,
            "w": 24,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-rest-proxy.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-rest-proxy
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-rest-proxy.json: |
    {
      "uid": "85edd60794c16558",
      "title": "released/standby: REST Proxy",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Do clients get answers?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (http_status_code) (kafka_rest_jersey_metrics_request_error_rate{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\",http_status_code=~\"[45].+\"})",
              "legendFormat": "{{http_status_code}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Errors by HTTP status",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_rest_jersey_metrics_request_error_rate`: Requests per second that failed, by HTTP status\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max by (pod) (kafka_rest_jersey_metrics_request_latency_99{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Request latency (p99)",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_rest_jersey_metrics_request_latency_99`: Time that 99 % of the requests stay below\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "How many are there?",
          "collapsed": false,
          "panels": [],
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 9,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (pod) (kafka_rest_jersey_metrics_request_rate{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Requests",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_rest_jersey_metrics_request_rate`: Requests per second\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 0,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "kafka_rest_jetty_metrics_connections_active{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Connections",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_rest_jetty_metrics_connections_active`: Open connections\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 12,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 18,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 8,
          "gridPos": {
            "x": 0,
            "y": 19,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 9,
          "gridPos": {
            "x": 8,
            "y": 19,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 10,
          "gridPos": {
            "x": 16,
            "y": 19,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-schema-registry.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-schema-registry
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-schema-registry.json: |
    {
      "uid": "7c106223935be72d",
      "title": "released/standby: Schema Registry",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Can clients register and read schemas?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_schema_registry_master_slave_role{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Servers that register schemas",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_schema_registry_master_slave_role`: 1 for the server that registers schemas, 0 for the others\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "red",
                    "value": null
                  },
                  {
                    "color": "green",
                    "value": 1.0
                  },
                  {
                    "color": "red",
                    "value": 2.0
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 12,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max(kafka_schema_registry_registered_count{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "",
              "instant": true
            }
          ],
          "type": "stat",
          "title": "Schemas",
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "graphMode": "none"
          },
          "description": "- `kafka_schema_registry_registered_count`: Schemas that this server registered\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "text",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "id": 3,
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 12,
            "h": 3
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (http_status_code) (kafka_schema_registry_jersey_metrics_request_error_rate{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\",http_status_code=~\"[45].+\"})",
              "legendFormat": "{{http_status_code}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Errors by HTTP status",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_schema_registry_jersey_metrics_request_error_rate`: Requests per second that failed, by HTTP status\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 4,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "max by (pod) (kafka_schema_registry_jersey_metrics_request_latency_99{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Request latency (p99)",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_schema_registry_jersey_metrics_request_latency_99`: Time that 99 % of the requests stay below\n",
          "fieldConfig": {
            "defaults": {
              "unit": "ms",
              "min": 0
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 8,
            "y": 4,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum by (pod) (kafka_schema_registry_jersey_metrics_request_rate{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Requests",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_schema_registry_jersey_metrics_request_rate`: Requests per second\n",
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 16,
            "y": 4,
            "w": 8,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "What do the pods use?",
          "collapsed": false,
          "panels": [],
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 12,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "rate(process_cpu_seconds_total{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval])",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "CPU cores",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_cpu_seconds_total`: CPU time since the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 8,
          "gridPos": {
            "x": 0,
            "y": 13,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "(min_over_time(jvm_memory_bytes_used{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_bytes_max{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}) or (min_over_time(jvm_memory_used_bytes{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"}[15m]) / jvm_memory_max_bytes{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Java heap that stays in use",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `jvm_memory_bytes_used`: Memory that Java uses\n- `jvm_memory_bytes_max`: Memory that Java may use\n- `jvm_memory_used_bytes`: The same as jvm_memory_bytes_used, from version 1 of the exporter on\n- `jvm_memory_max_bytes`: The same as jvm_memory_bytes_max, from version 1 of the exporter on\n",
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "id": 9,
          "gridPos": {
            "x": 8,
            "y": 13,
            "w": 8,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "time() - process_start_time_seconds{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}",
              "legendFormat": "{{pod}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Time since the start",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `process_start_time_seconds`: When the process started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "id": 10,
          "gridPos": {
            "x": 16,
            "y": 13,
            "w": 8,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/monitoring/dashboard-topics.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-dashboard-topics
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    grafana_dashboard: "1"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  released_standby-topics.json: |
    {
      "uid": "bfdb54c2670656fb",
      "title": "released/standby: Topics and consumer groups",
      "tags": [
        "kafka",
        "released/standby"
      ],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "links": [
        {
          "type": "dashboards",
          "title": "",
          "tags": [
            "released/standby"
          ],
          "asDropdown": false,
          "icon": "",
          "tooltip": "",
          "keepTime": true,
          "includeVars": true,
          "targetBlank": false
        }
      ],
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          },
          {
            "name": "topic",
            "type": "query",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "query": {
              "query": "label_values(kafka_log_log_size{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}, topic)",
              "refId": "topic"
            },
            "refresh": 2,
            "sort": 1,
            "multi": true,
            "includeAll": true,
            "allValue": ".+",
            "current": {
              "text": [
                "All"
              ],
              "value": [
                "$__all"
              ]
            }
          }
        ]
      },
      "panels": [
        {
          "type": "row",
          "title": "Do the members of consumer groups work?",
          "collapsed": false,
          "panels": [],
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "sum(kafka_coordinator_group_groupmetadatamanager_numgroupspreparingrebalance{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "wait for members",
              "instant": false
            },
            {
              "refId": "Q1",
              "expr": "sum(kafka_coordinator_group_groupmetadatamanager_numgroupscompletingrebalance{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"})",
              "legendFormat": "wait for partitions",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Groups that are rebalancing",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "list",
              "placement": "bottom",
              "calcs": []
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_coordinator_group_groupmetadatamanager_numgroupspreparingrebalance`: Consumer groups that wait for their members\n- `kafka_coordinator_group_groupmetadatamanager_numgroupscompletingrebalance`: Consumer groups whose members wait for their partitions\n",
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "id": 2,
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 24,
            "h": 8
          }
        },
        {
          "type": "row",
          "title": "Which topics are busy?",
          "collapsed": false,
          "panels": [],
          "id": 3,
          "gridPos": {
            "x": 0,
            "y": 9,
            "w": 24,
            "h": 1
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (topic) (rate(kafka_server_brokertopicmetrics_bytesinpersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=~\"$topic\"}[$__rate_interval])))",
              "legendFormat": "{{topic}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Bytes written",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_brokertopicmetrics_bytesinpersec`: Bytes that clients wrote since the broker started. Without the label topic, of all topics\n",
          "fieldConfig": {
            "defaults": {
              "unit": "Bps",
              "min": 0
            },
            "overrides": []
          },
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (topic) (rate(kafka_server_brokertopicmetrics_bytesoutpersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=~\"$topic\"}[$__rate_interval])))",
              "legendFormat": "{{topic}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Bytes read",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_brokertopicmetrics_bytesoutpersec`: Bytes that clients read since the broker started. Without the label topic, of all topics\n",
          "fieldConfig": {
            "defaults": {
              "unit": "Bps",
              "min": 0
            },
            "overrides": []
          },
          "id": 5,
          "gridPos": {
            "x": 12,
            "y": 10,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (topic) (rate(kafka_server_brokertopicmetrics_messagesinpersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=~\"$topic\"}[$__rate_interval])))",
              "legendFormat": "{{topic}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Messages written",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_server_brokertopicmetrics_messagesinpersec`: Messages that clients wrote since the broker started\n",
          "fieldConfig": {
            "defaults": {
              "unit": "mps",
              "min": 0
            },
            "overrides": []
          },
          "id": 6,
          "gridPos": {
            "x": 0,
            "y": 18,
            "w": 12,
            "h": 8
          }
        },
        {
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "targets": [
            {
              "refId": "Q0",
              "expr": "topk(10, sum by (topic) (kafka_log_log_size{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",topic=~\"$topic\"}))",
              "legendFormat": "{{topic}}",
              "instant": false
            }
          ],
          "type": "timeseries",
          "title": "Disk space, with all replicas",
          "options": {
            "legend": {
              "showLegend": true,
              "displayMode": "table",
              "placement": "right",
              "calcs": [
                "lastNotNull"
              ],
              "sortBy": "Last *",
              "sortDesc": true
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "description": "- `kafka_log_log_size`: Bytes on disk of one replica\n",
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0
            },
            "overrides": []
          },
          "id": 7,
          "gridPos": {
            "x": 12,
            "y": 18,
            "w": 12,
            "h": 8
          }
        }
      ]
    }
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: standby-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    cpgen.dev/platform: standby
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
  name: standby-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    cpgen.dev/platform: standby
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
  - name: quorum
    port: 9090
    protocol: TCP
    targetPort: quorum
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
---
# Source: cpgen/schema-registry/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: standby-schema-registry
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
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
  name: standby-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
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
  name: standby-rest-proxy
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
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
# Source: cpgen/mirroring-orders/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: standby-mirroring-orders
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
  ports:
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/schema-registry/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: standby-schema-registry
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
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
      cpgen.dev/platform: standby
  template:
    metadata:
      labels:
        app.kubernetes.io/name: schema-registry
        app.kubernetes.io/component: registry
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: schema-registry
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "44d513148616b991a69443494f0d187d"
    spec:
      serviceAccountName: standby-schema-registry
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
                  cpgen.dev/platform: standby
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: schema-registry
            app.kubernetes.io/component: registry
            cpgen.dev/platform: standby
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        - name: CPGEN_KEY_STORES
          value: "1"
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
          tcpSocket:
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
        - name: users
          mountPath: /etc/cpgen/users
          readOnly: true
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: users
        secret:
          secretName: standby-schema-registry-users
          items:
          - key: users
            path: standby-schema-registry-users/users/users
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-schema-registry-config
      - name: live
        configMap:
          name: standby-schema-registry-live
      - name: exporter
        configMap:
          name: standby-schema-registry-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: tls.crt
                path: standby-schema-registry-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: tls.key
                path: standby-schema-registry-tls/tls.key/ssl.keystore.key
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: ca.crt
                path: standby-schema-registry-tls/ca.crt/ssl.truststore.location
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/kafkastore.ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: schema-registry
                path: standby-logins/schema-registry/kafkastore.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: standby-schema-registry-tls-agent
---
# Source: cpgen/connect/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: standby-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: standby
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
      cpgen.dev/platform: standby
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: standby
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "33d34857b82241b6fbb552e9a342c88c"
    spec:
      serviceAccountName: standby-connect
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
                  cpgen.dev/platform: standby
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
            cpgen.dev/platform: standby
            cpgen.dev/cluster: main
      containers:
      - name: connect
        image: confluentinc/cp-kafka-connect:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms1536m -Xmx1536m"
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        - name: CPGEN_KEY_STORES
          value: "1"
        ports:
        - name: rest
          containerPort: 8083
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        - name: workers
          containerPort: 8084
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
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
        - name: connectors
          mountPath: /etc/cpgen/connector-secrets
          readOnly: true
        - name: users
          mountPath: /etc/cpgen/users
          readOnly: true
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: connectors
        projected:
          sources:
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect
      - name: users
        secret:
          secretName: standby-connect-users
          items:
          - key: users
            path: standby-connect-users/users/users
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-connect-config
      - name: live
        configMap:
          name: standby-connect-live
      - name: exporter
        configMap:
          name: standby-connect-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-connect-tls
              items:
              - key: tls.crt
                path: standby-connect-tls/tls.crt/listeners.https.ssl.keystore.certificate.chain
          - secret:
              name: standby-connect-tls
              items:
              - key: tls.key
                path: standby-connect-tls/tls.key/listeners.https.ssl.keystore.key
          - secret:
              name: standby-connect-tls
              items:
              - key: ca.crt
                path: standby-connect-tls/ca.crt/listeners.https.ssl.truststore.location
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: ca.crt
                path: standby-schema-registry-tls/ca.crt/key.converter.schema.registry.ssl.truststore.location
          - secret:
              name: standby-schema-registry-users
              items:
              - key: clients
                path: standby-schema-registry-users/clients/key.converter.basic.auth.user.info
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: ca.crt
                path: standby-schema-registry-tls/ca.crt/value.converter.schema.registry.ssl.truststore.location
          - secret:
              name: standby-schema-registry-users
              items:
              - key: clients
                path: standby-schema-registry-users/clients/value.converter.basic.auth.user.info
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect/sasl.jaas.config
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/producer.ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect/producer.sasl.jaas.config
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/consumer.ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect/consumer.sasl.jaas.config
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/admin.ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect/admin.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: standby-connect-tls-agent
---
# Source: cpgen/rest-proxy/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: standby-rest-proxy
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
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
      cpgen.dev/platform: standby
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rest-proxy
        app.kubernetes.io/component: proxy
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: rest-proxy
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: e1f4995e5801a5cd0715e1ba789e31f1
    spec:
      serviceAccountName: standby-rest-proxy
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
                  cpgen.dev/platform: standby
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: rest-proxy
            app.kubernetes.io/component: proxy
            cpgen.dev/platform: standby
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        - name: CPGEN_KEY_STORES
          value: "1"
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
          tcpSocket:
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
        - name: users
          mountPath: /etc/cpgen/users
          readOnly: true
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: users
        secret:
          secretName: standby-rest-proxy-users
          items:
          - key: users
            path: standby-rest-proxy-users/users/users
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-rest-proxy-config
      - name: live
        configMap:
          name: standby-rest-proxy-live
      - name: exporter
        configMap:
          name: standby-rest-proxy-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-rest-proxy-tls
              items:
              - key: tls.crt
                path: standby-rest-proxy-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: standby-rest-proxy-tls
              items:
              - key: tls.key
                path: standby-rest-proxy-tls/tls.key/ssl.keystore.key
          - secret:
              name: standby-rest-proxy-tls
              items:
              - key: ca.crt
                path: standby-rest-proxy-tls/ca.crt/ssl.truststore.location
          - secret:
              name: standby-schema-registry-tls
              items:
              - key: ca.crt
                path: standby-schema-registry-tls/ca.crt/schema.registry.ssl.truststore.location
          - secret:
              name: standby-schema-registry-users
              items:
              - key: clients
                path: standby-schema-registry-users/clients/schema.registry.basic.auth.user.info
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt/client.ssl.truststore.location
          - secret:
              name: standby-logins
              items:
              - key: rest-proxy
                path: standby-logins/rest-proxy/client.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: standby-rest-proxy-tls-agent
---
# Source: cpgen/provisioning-watcher/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: standby-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: standby
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
  strategy:
    type: Recreate
  minReadySeconds: 5
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: provisioning
      app.kubernetes.io/component: watcher
      cpgen.dev/platform: standby
      cpgen.dev/cluster: watcher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: watcher
        cpgen.dev/platform: standby
        cpgen.dev/cluster: watcher
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "842ac0b90089f0213d85190c1a043fb9"
    spec:
      serviceAccountName: standby-provisioning
      automountServiceAccountToken: false
      enableServiceLinks: false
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
                  app.kubernetes.io/component: watcher
                  cpgen.dev/platform: standby
                  cpgen.dev/cluster: watcher
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: watcher
            cpgen.dev/platform: standby
            cpgen.dev/cluster: watcher
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        args:
        - "--watch"
        - /tmp/ready
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms192m -Xmx192m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        readinessProbe:
          exec:
            command:
            - test
            - "-e"
            - /tmp/ready
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 1
        resources:
          requests:
            cpu: "10m"
            memory: "384Mi"
          limits:
            memory: "384Mi"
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
        - name: logins
          mountPath: /etc/cpgen/logins
          readOnly: true
        - name: state
          mountPath: /etc/cpgen/state
          readOnly: true
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: program
        configMap:
          name: standby-provisioning-program
      - name: logins
        projected:
          sources:
          - secret:
              name: standby-connect-tls
              items:
              - key: ca.crt
                path: standby-connect-tls/ca.crt
              optional: true
          - secret:
              name: standby-connect-users
              items:
              - key: clients
                path: standby-connect-users/clients
              optional: true
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt
              optional: true
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect
              optional: true
          - secret:
              name: standby-logins
              items:
              - key: rest-proxy
                path: standby-logins/rest-proxy
              optional: true
          - secret:
              name: standby-logins
              items:
              - key: schema-registry
                path: standby-logins/schema-registry
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: standby-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
          - configMap:
              name: standby-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-provisioning-watcher
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/ssl.truststore.location
      - name: tls-agent
        configMap:
          name: standby-provisioning-tls-agent
---
# Source: cpgen/mirroring-orders/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: standby-mirroring-orders
  namespace: released
  labels:
    app.kubernetes.io/name: mirroring
    app.kubernetes.io/component: monitor
    cpgen.dev/platform: standby
    cpgen.dev/cluster: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
  strategy:
    type: Recreate
  minReadySeconds: 5
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: mirroring
      app.kubernetes.io/component: monitor
      cpgen.dev/platform: standby
      cpgen.dev/cluster: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mirroring
        app.kubernetes.io/component: monitor
        cpgen.dev/platform: standby
        cpgen.dev/cluster: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: mirroring
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "2da2a640c75375b44c88c3562c458245"
    spec:
      serviceAccountName: standby-mirroring-orders
      automountServiceAccountToken: false
      enableServiceLinks: false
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
                  app.kubernetes.io/name: mirroring
                  app.kubernetes.io/component: monitor
                  cpgen.dev/platform: standby
                  cpgen.dev/cluster: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: mirroring
            app.kubernetes.io/component: monitor
            cpgen.dev/platform: standby
            cpgen.dev/cluster: orders
      containers:
      - name: mirroring
        image: confluentinc/cp-kafka:8.3.0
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
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        ports:
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: metrics
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
            port: metrics
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: metrics
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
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
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: program
        configMap:
          name: standby-mirroring-orders-program
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-mirroring-orders-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/ssl.truststore.location
      - name: tls-agent
        configMap:
          name: standby-mirroring-orders-tls-agent
---
# Source: cpgen/kafka/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: standby-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 3
  serviceName: standby-kafka-headless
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
      cpgen.dev/platform: standby
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "48d4ae50452dd68179df38deeb26d8da"
    spec:
      serviceAccountName: standby-kafka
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
                cpgen.dev/platform: standby
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: standby
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.3.0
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
        - name: CPGEN_CLUSTER_ID
          value: eojffXEiJXlsuG6QB6v77w
        - name: CPGEN_METADATA_DIR
          value: /var/lib/kafka/disk0/logs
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
        - name: replication
          containerPort: 9091
          protocol: TCP
        - name: internal
          containerPort: 9092
          protocol: TCP
        - name: quorum
          containerPort: 9090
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-kafka-config
      - name: live
        configMap:
          name: standby-kafka-live
      - name: exporter
        configMap:
          name: standby-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/listener.name.replication.ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/listener.name.replication.ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.crt
                path: standby-kafka-tls/tls.crt/listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.key
                path: standby-kafka-tls/tls.key/listener.name.internal.ssl.keystore.key
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.crt
                path: standby-kafka-tls/tls.crt/listener.name.internal.ssl.truststore.location
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: standby-kafka-tls-agent
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: standby
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "2Gi"
---
# Source: cpgen/kafka-large/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: standby-kafka-large
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: pool
    cpgen.dev/platform: standby
    cpgen.dev/pool: large
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  serviceName: standby-kafka-headless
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
      app.kubernetes.io/component: pool
      cpgen.dev/platform: standby
      cpgen.dev/pool: large
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: pool
        cpgen.dev/platform: standby
        cpgen.dev/pool: large
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: ba73f95af281e18f95a8b75b4a98afc0
    spec:
      serviceAccountName: standby-kafka
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 4200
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
                cpgen.dev/platform: standby
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: pool
            cpgen.dev/platform: standby
            cpgen.dev/pool: large
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.3.0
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
          value: "100"
        - name: CPGEN_CLUSTER_ID
          value: eojffXEiJXlsuG6QB6v77w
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
        - name: CPGEN_POOL_HOLD_SECONDS
          value: "3600"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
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
          terminationGracePeriodSeconds: 600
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
          terminationGracePeriodSeconds: 600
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-kafka-large-config
      - name: live
        configMap:
          name: standby-kafka-large-live
      - name: exporter
        configMap:
          name: standby-kafka-large-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/listener.name.replication.ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/listener.name.replication.ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.crt
                path: standby-kafka-tls/tls.crt/listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.key
                path: standby-kafka-tls/tls.key/listener.name.internal.ssl.keystore.key
          - secret:
              name: standby-kafka-tls
              items:
              - key: tls.crt
                path: standby-kafka-tls/tls.crt/listener.name.internal.ssl.truststore.location
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: standby-kafka-large-tls-agent
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: pool
        cpgen.dev/platform: standby
        cpgen.dev/pool: large
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "2Gi"
---
# Source: cpgen/provisioning/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: standby-provisioning-e6491e4343
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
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
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "0a1e52649850294c53807566d7465420"
    spec:
      serviceAccountName: standby-provisioning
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
                  cpgen.dev/platform: standby
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: standby
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:8.3.0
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
        - name: CPGEN_REVISION
          value: ebd6ea357722709f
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
        - name: logins
          mountPath: /etc/cpgen/logins
          readOnly: true
        - name: state
          mountPath: /etc/cpgen/state
          readOnly: true
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
      volumes:
      - name: program
        configMap:
          name: standby-provisioning-program
      - name: logins
        projected:
          sources:
          - secret:
              name: standby-connect-tls
              items:
              - key: ca.crt
                path: standby-connect-tls/ca.crt
          - secret:
              name: standby-connect-users
              items:
              - key: clients
                path: standby-connect-users/clients
          - secret:
              name: standby-kafka-tls
              items:
              - key: ca.crt
                path: standby-kafka-tls/ca.crt
          - secret:
              name: standby-logins
              items:
              - key: connect
                path: standby-logins/connect
          - secret:
              name: standby-logins
              items:
              - key: rest-proxy
                path: standby-logins/rest-proxy
          - secret:
              name: standby-logins
              items:
              - key: schema-registry
                path: standby-logins/schema-registry
      - name: state
        projected:
          sources:
          - configMap:
              name: standby-provisioning-state-0
              optional: false
          - configMap:
              name: standby-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: standby-provisioning-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: standby-node-tls
              items:
              - key: tls.crt
                path: standby-node-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/ssl.keystore.key
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/ssl.truststore.location
      - name: tls-agent
        configMap:
          name: standby-provisioning-tls-agent
---
# Source: cpgen/provisioning/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: standby-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  schedule: "0 0 * * *"
  suspend: true
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning-report
        app.kubernetes.io/component: job
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      template:
        metadata:
          labels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: standby
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: standby-provisioning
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
                      cpgen.dev/platform: standby
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: standby
          containers:
          - name: provisioning
            image: confluentinc/cp-kafka:8.3.0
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
            - name: CPGEN_REVISION
              value: ebd6ea357722709f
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
            - name: logins
              mountPath: /etc/cpgen/logins
              readOnly: true
            - name: state
              mountPath: /etc/cpgen/state
              readOnly: true
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /etc/cpgen/config
              readOnly: true
            - name: secrets
              mountPath: /etc/cpgen/secrets
              readOnly: true
            - name: tls-agent
              mountPath: /etc/cpgen/tls-agent
              readOnly: true
          volumes:
          - name: program
            configMap:
              name: standby-provisioning-program
          - name: logins
            projected:
              sources:
              - secret:
                  name: standby-connect-tls
                  items:
                  - key: ca.crt
                    path: standby-connect-tls/ca.crt
              - secret:
                  name: standby-connect-users
                  items:
                  - key: clients
                    path: standby-connect-users/clients
              - secret:
                  name: standby-kafka-tls
                  items:
                  - key: ca.crt
                    path: standby-kafka-tls/ca.crt
              - secret:
                  name: standby-logins
                  items:
                  - key: connect
                    path: standby-logins/connect
              - secret:
                  name: standby-logins
                  items:
                  - key: rest-proxy
                    path: standby-logins/rest-proxy
              - secret:
                  name: standby-logins
                  items:
                  - key: schema-registry
                    path: standby-logins/schema-registry
          - name: state
            projected:
              sources:
              - configMap:
                  name: standby-provisioning-state-0
                  optional: false
              - configMap:
                  name: standby-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: standby-provisioning-config
          - name: secrets
            projected:
              sources:
              - secret:
                  name: standby-node-tls
                  items:
                  - key: tls.crt
                    path: standby-node-tls/tls.crt/ssl.keystore.certificate.chain
              - secret:
                  name: standby-node-tls
                  items:
                  - key: tls.key
                    path: standby-node-tls/tls.key/ssl.keystore.key
              - secret:
                  name: standby-node-tls
                  items:
                  - key: ca.crt
                    path: standby-node-tls/ca.crt/ssl.truststore.location
          - name: tls-agent
            configMap:
              name: standby-provisioning-tls-agent
---
# Source: cpgen/monitoring/podmonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: standby
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
spec:
  selector:
    matchLabels:
      cpgen.dev/platform: standby
  podMetricsEndpoints:
  - port: metrics
    relabelings:
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      targetLabel: job
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      regex: kafka
      targetLabel: job
      replacement: kafka-broker
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      regex: kraft
      targetLabel: job
      replacement: kafka-controller
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      regex: connect
      targetLabel: job
      replacement: kafka-connect
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      regex: ksql
      targetLabel: job
      replacement: ksqldb
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      - __meta_kubernetes_pod_label_cpgen_dev_cluster
      regex: connect;(.+)
      targetLabel: kafka_connect_cluster_id
    - sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      - __meta_kubernetes_pod_label_cpgen_dev_cluster
      regex: ksql;(.+)
      targetLabel: ksql_cluster
    - targetLabel: env
      replacement: released/standby
    - sourceLabels:
      - __meta_kubernetes_pod_name
      targetLabel: instance
---
# Source: cpgen/monitoring/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: standby
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
spec:
  groups:
  - name: standby
    rules:
    - alert: KafkaPartitionsOffline
      expr: "max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) > 0"
      for: "2m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "Clients can neither write to nor read from {{ $value }} partitions."
        runbook: cpgen explain KafkaPartitionsOffline
    - alert: KafkaNoController
      expr: "(sum(kafka_controller_kafkacontroller_activecontrollercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) or vector(0)) != 1"
      for: "3m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} active controllers instead of 1: no topic can change, and no broker that fails is replaced."
        runbook: cpgen explain KafkaNoController
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) or vector(0)) < 3"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: kafka
      annotations:
        summary: "Only {{ $value }} of 3 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-kafka-large-[0-9]+\"}) or vector(0)) < 2"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: kafka-large
      annotations:
        summary: "Only {{ $value }} of 2 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)) < 2"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: schema-registry
      annotations:
        summary: "Only {{ $value }} of 2 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)) < 2"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: connect
      annotations:
        summary: "Only {{ $value }} of 2 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)) < 1"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: rest-proxy
      annotations:
        summary: "Only {{ $value }} of 1 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaPodsMissing
      expr: "(count(process_start_time_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)) < 1"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
        component: mirroring-orders
      annotations:
        summary: "Only {{ $value }} of 1 pods of {{ $labels.component }} run."
        runbook: cpgen explain KafkaPodsMissing
    - alert: KafkaBelowMinInsyncReplicas
      expr: "sum(kafka_server_replicamanager_underminisrpartitioncount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}) > 0"
      for: "2m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "Producers with acks=all cannot write to {{ $value }} partitions."
        runbook: cpgen explain KafkaBelowMinInsyncReplicas
    - alert: KafkaReplicasBehind
      expr: "sum(kafka_server_replicamanager_underreplicatedpartitions{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"}) > 0"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} partitions are under-replicated."
        runbook: cpgen explain KafkaReplicasBehind
    - alert: KafkaDiskFailed
      expr: "kafka_log_logmanager_offlinelogdirectorycount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0"
      for: "1m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "Broker {{ $labels.pod }} does not use {{ $value }} of its disks any more, because they failed."
        runbook: cpgen explain KafkaDiskFailed
    - alert: KafkaMessagesLost
      expr: "sum(increase(kafka_controller_controllerstats_uncleanleaderelectionspersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}[15m])) > 0"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: An out-of-sync replica became leader. Messages are lost.
        runbook: cpgen explain KafkaMessagesLost
    - alert: KafkaBrokerFenced
      expr: "max(kafka_controller_kafkacontroller_fencedbrokercount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"}) > 0"
      for: "10m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} brokers do not reach the controllers, so that clients do not use them."
        runbook: cpgen explain KafkaBrokerFenced
    - alert: KafkaMetadataErrors
      expr: "kafka_controller_kafkacontroller_metadataerrorcount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"} > 0 or kafka_server_broker_metadata_metrics_metadata_apply_error_count{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0 or kafka_server_broker_metadata_metrics_metadata_load_error_count{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0"
      for: "5m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $labels.pod }} could not read or apply changes of the metadata."
        runbook: cpgen explain KafkaMetadataErrors
    - alert: KafkaControllerBehind
      expr: "kafka_controller_kafkacontroller_lastappliedrecordlagms{namespace=\"released\",pod=~\"standby-kafka-[0-9]+\"} > 30000"
      for: "10m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "Controller {{ $labels.pod }} is {{ $value }} ms behind the active one."
        runbook: cpgen explain KafkaControllerBehind
    - alert: KafkaRequestHandlersBusy
      expr: "kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} < 0.3"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "Broker {{ $labels.pod }} is overloaded. Its request handlers are idle only {{ $value | humanizePercentage }} of the time."
        runbook: cpgen explain KafkaRequestHandlersBusy
    - alert: KafkaNetworkThreadsBusy
      expr: "kafka_network_socketserver_networkprocessoravgidlepercent{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} < 0.3"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "Broker {{ $labels.pod }} is overloaded. Its network threads are idle only {{ $value | humanizePercentage }} of the time."
        runbook: cpgen explain KafkaNetworkThreadsBusy
    - alert: KafkaRequestQueueFull
      expr: "kafka_network_requestchannel_requestqueuesize{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0.8 * 500"
      for: "5m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} requests wait at broker {{ $labels.pod }}. It soon reads no more from its clients."
        runbook: cpgen explain KafkaRequestQueueFull
    - alert: KafkaWritesSlow
      expr: "kafka_network_requestmetrics_totaltimems{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\",quantile=\"0.99\"} > 1000 and on (pod) sum by (pod) (rate(kafka_network_requestmetrics_requestspersec{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\",request=\"Produce\"}[5m])) > 0"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "One of 100 writes to broker {{ $labels.pod }} takes longer than {{ $value }} ms."
        runbook: cpgen explain KafkaWritesSlow
    - alert: KafkaCompactionStopped
      expr: "kafka_log_logcleaner_deadthreadcount{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0 or kafka_log_logcleanermanager_uncleanable_partitions_count{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+\"} > 0"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "Broker {{ $labels.pod }} does not compact all topics any more. They grow without limit."
        runbook: cpgen explain KafkaCompactionStopped
    - alert: KafkaDiskFullSoon
      expr: "predict_linear(kubelet_volume_stats_available_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"}[6h], 86400) < 0 and kubelet_volume_stats_available_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"} < 0.4"
      for: "1h"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "The PVC {{ $labels.persistentvolumeclaim }} will be full within a day."
        runbook: cpgen explain KafkaDiskFullSoon
    - alert: KafkaDiskNearlyFull
      expr: "kubelet_volume_stats_available_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"released\",persistentvolumeclaim=~\".+-standby-kafka-[0-9]+|.+-standby-kafka-large-[0-9]+\"} < 0.1"
      for: "5m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "Only {{ $value | humanizePercentage }} of the PVC {{ $labels.persistentvolumeclaim }} are free. A full disk stops its pod."
        runbook: cpgen explain KafkaDiskNearlyFull
    - alert: KafkaHeapFull
      expr: "jvm_memory_pool_collection_used_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+|standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}|standby-connect-[a-z0-9]+-[a-z0-9]{5}|standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}|standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",pool=~\".*(Old|Tenured) Gen\"} / (jvm_memory_pool_collection_max_bytes{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+|standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}|standby-connect-[a-z0-9]+-[a-z0-9]{5}|standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}|standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\",pool=~\".*(Old|Tenured) Gen\"} > 0) > 0.9"
      for: "15m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "The Java heap of {{ $labels.pod }} stays {{ $value | humanizePercentage }} full after a garbage collection."
        runbook: cpgen explain KafkaHeapFull
    - alert: KafkaCertificateExpires
      expr: "(certmanager_certificate_expiration_timestamp_seconds{namespace=\"released\"} - time()) / 86400 < 14 or (certmanager_certificate_expiration_timestamp_seconds{exported_namespace=\"released\"} - time()) / 86400 < 14"
      for: "1h"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "The certificate {{ $labels.name }} expires in {{ $value | humanize }} days, and was not renewed."
        runbook: cpgen explain KafkaCertificateExpires
    - alert: KafkaServedCertificateExpires
      expr: "(kafka_server_certificatemetrics_notafter{namespace=\"released\",pod=~\"standby-kafka-[0-9]+|standby-kafka-large-[0-9]+|standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}|standby-connect-[a-z0-9]+-[a-z0-9]{5}|standby-rest-proxy-[a-z0-9]+-[a-z0-9]{5}|standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"} - time()) / 86400 < 14"
      for: "1h"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $labels.pod }} serves a certificate on {{ $labels.listener }} that expires in {{ $value | humanize }} days."
        runbook: cpgen explain KafkaServedCertificateExpires
    - alert: ConnectConnectorFailed
      expr: "max by (connector) (kafka_connect_connector_metrics{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\",status=\"failed\"}) > 0"
      for: "5m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "The connector {{ $labels.connector }} failed and copies nothing."
        runbook: cpgen explain ConnectConnectorFailed
    - alert: ConnectTaskFailed
      expr: "sum by (connector) (kafka_connect_connect_worker_metrics_connector_failed_task_count{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}) > 0"
      for: "5m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} tasks of the connector {{ $labels.connector }} failed. Their part of the data is not copied."
        runbook: cpgen explain ConnectTaskFailed
    - alert: ConnectRecordsSkipped
      expr: "sum by (connector) (increase(kafka_connect_task_error_metrics_total_records_skipped{namespace=\"released\",pod=~\"standby-connect-[a-z0-9]+-[a-z0-9]{5}\"}[15m])) > 0"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "The connector {{ $labels.connector }} left out {{ $value | humanize }} records within 15 minutes because of errors."
        runbook: cpgen explain ConnectRecordsSkipped
    - alert: SchemaRegistryNoLeader
      expr: "(sum(kafka_schema_registry_master_slave_role{namespace=\"released\",pod=~\"standby-schema-registry-[a-z0-9]+-[a-z0-9]{5}\"}) or vector(0)) != 1"
      for: "5m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "{{ $value }} leaders instead of 1: nobody can register a schema."
        runbook: cpgen explain SchemaRegistryNoLeader
    - alert: MirrorCopyBehind
      expr: "max by (mirror, topic) (cpgen_mirror_copy_age_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}) > on (mirror) group_left max by (mirror) (cpgen_mirror_rpo_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"})"
      for: "1m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "Records of the topic {{ $labels.topic }} have had no copy for {{ $value | humanizeDuration }}. A failover of the mirror {{ $labels.mirror }} would miss its RPO."
        runbook: cpgen explain MirrorCopyBehind
    - alert: MirrorCheckpointsBehind
      expr: "max by (mirror, group) (cpgen_mirror_checkpoint_age_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}) > on (mirror) group_left max by (mirror) (cpgen_mirror_rpo_seconds{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"})"
      for: "1m"
      labels:
        severity: warning
        platform: standby
        namespace: released
      annotations:
        summary: "The offsets of the consumer group {{ $labels.group }} are {{ $value | humanizeDuration }} old in the mirror {{ $labels.mirror }}."
        runbook: cpgen explain MirrorCheckpointsBehind
    - alert: MirrorUnreachable
      expr: "max by (mirror) (cpgen_mirror_up{namespace=\"released\",pod=~\"standby-mirroring-orders-[a-z0-9]+-[a-z0-9]{5}\"}) == 0"
      for: "3m"
      labels:
        severity: critical
        platform: standby
        namespace: released
      annotations:
        summary: "The source or the target of the mirror {{ $labels.mirror }} does not answer, so the age of the copy is unknown."
        runbook: cpgen explain MirrorUnreachable
