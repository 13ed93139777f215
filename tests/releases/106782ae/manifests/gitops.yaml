---
# Source: cpgen/kraft/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: shop
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: shop
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - kafka
          - kraft
  - ports:
    - port: 9404
---
# Source: cpgen/kafka/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: shop
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: shop
    ports:
    - port: 7777
    - port: 9091
  - ports:
    - port: 9092
    - port: 9404
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: shop
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: shared-scripts
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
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
      # The shared scripts take the place of their loaders.
      for file in "$config"/* ${shared_scripts:+"$shared_scripts"/*}; do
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

    # der TAG BYTES: prints a value of ASN.1. Each byte is written as a blank and two hex digits.
    der() {
      local size=$((${#2} / 3)) long=
      ((size < 128)) || long=' 81'
      ((size < 256)) || printf -v long ' 82 %02x' $((size >> 8))
      printf ' %s%s %02x%s' "$1" "$long" $((size & 255)) "$2"
    }

    # pkcs8 PEM: prints a key in PKCS#1 or SEC1 as PKCS#8, the only format that Kafka reads, and any other text as it is.
    pkcs8() {
      local block='BEGIN (RSA|EC) PRIVATE KEY-----([^-]+)-----END' curve=' a0 0[7a]( 06 08.{24}| 06 05.{15})( a1|$)' key
      local algorithm=' 06 09 2a 86 48 86 f7 0d 01 01 01 05 00' # rsaEncryption, or below ecPublicKey with the key's curve
      [[ $1 =~ $block ]] || { printf %s "$1" && return; }
      key=$(base64 -di <<<"${BASH_REMATCH[2]}" | od -An -v -tx1 | tr -d '\n')
      [[ ${BASH_REMATCH[1]} == RSA || ! $key =~ $curve ]] || algorithm=" 06 07 2a 86 48 ce 3d 02 01${BASH_REMATCH[1]}"
      key=$(der 30 " 02 01 00$(der 30 "$algorithm")$(der 04 "$key")")
      printf '%s\n' '-----BEGIN PRIVATE KEY-----' "$(printf %b "${key// /\\x}" | base64 -w 64)" '-----END PRIVATE KEY-----'
    }

    # secret_properties: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it.
    secret_properties() {
      local file text key
      for key in ${CPGEN_SECRET_KEYS:-}; do
        [ -d "/etc/cpgen/secrets/$key" ] || { echo "FAILED: Secret ${key%/*} is missing, or has no key ${key#*/}" >&2 && exit 1; }
      done
      for file in /etc/cpgen/secrets/*/{,.[!.]}*/*; do
        [ -f "$file" ] || continue
        text=$file
        [[ $file == *.location ]] || text=$(tr '\0' '\377' <"$file") # a NUL would get lost; 377 is in no UTF-8 text
        [[ $file != *.truststore.location ]] || text=$(trust_store "$file")
        [[ $file != *ssl.keystore.key ]] || text=$(pkcs8 "$text")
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
      [ ! -e /etc/cpgen/startup-agent/cpgen.jar ] || options+=" -javaagent:/etc/cpgen/startup-agent/cpgen.jar=$live/startup"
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
---
# Source: cpgen/kraft/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kraft-config
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.voters=9990@shop-kraft-0.shop-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listeners=QUORUM://:9090
    listener.security.protocol.map=QUORUM:SSL
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=shop-node$/cpgen-node/,DEFAULT
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:cpgen-node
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
    # Starts one KRaft controller, which may be a broker too. SIGTERM must end the script while it is still the container's
    # first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/node.sh

    # orphans: prints who holds metadata, unless an empty disk does no harm: a controller leads, and those without metadata are no
    # majority. Such a majority could elect one of its own, and everything that others hold would be forgotten. A leader alone proves
    # nothing: it stays in office for seconds after it has lost its majority, and before Kafka 3.7 for ever.
    orphans() {
      local peer host leader offset voters=0 holders=0 is_led='' found=''
      # Without a leader, the offset in raft-metrics is 0 after a restart.
      local end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
      while read -r peer; do
        host=${peer%:*} voters=$((voters + 1))
        # An open port proves nothing: the proxy of a mesh accepts every connection.
        offset=$(value "$host" "$end") || continue
        [ "$offset" -gt 0 ] || continue
        holders=$((holders + 1)) found+=" $host (up to offset $offset)"
        ! leader=$(value "$host" kafka.server:type=raft-metrics current-leader) || [ "$leader" -lt 0 ] || is_led=1
      done <"$live/quorum"
      [ -z "$is_led" ] || [ $((2 * holders)) -lt "$voters" ] || return 0
      while read -r peer; do
        host=${peer%:*}
        offset=$(value "$host" "$end") || continue
        [ "$offset" -le 0 ] || found+=" $host (up to offset $offset)"
      done <"$live/brokers"
      echo "$found"
    }

    configure_node
    if [ -n "${CPGEN_JOLOKIA_PORT:-}" ] && [ -f "$config/jolokia.sh" ] && ! is_formatted; then
      . "$config/jolokia.sh"
      said=
      while found=$(orphans) && [ -n "$found" ] && [ ! -e /tmp/format ]; do
        if [ "$said" != "$found" ]; then
          echo "waiting: this controller's disk is empty, no controller leads a majority, and metadata is held by$found."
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
    # shellcheck disable=SC1090 # the shared file of this name, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
  node.sh: |
    # shellcheck disable=SC1090 # the shared file of this name, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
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
          <name>kafka.cluster:type=Partition,name=AtMinIsr,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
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
          <name>kafka.server:type=MetadataLoader,name=CurrentMetadataVersion</name>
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
  checksum: "8467e21702dffa4685ea50131fabbab8"
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kraft-live
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    shop-kraft-0.shop-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9092
    shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9092
    shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9092
  members: |
    shop-kraft-0.shop-kraft-headless.released.svc.cluster.local:9090
  hold-seconds: |
    60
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

    # is_voting HOST PORT: whether the controller there knows a leader, and lacks at most 60 records of this one's metadata.
    is_voting() {
      local own theirs leader end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
      is_open "$1" "$2" || return 1
      [[ -n ${CPGEN_JOLOKIA_PORT:-} && ! -e /tmp/without-jolokia ]] || return 0
      own=$(value 127.0.0.1 "$end") || own=0
      leader=$(value "$1" kafka.server:type=raft-metrics current-leader) && theirs=$(value "$1" "$end") &&
        ((leader >= 0 && theirs >= own - 60))
    }

    # hold PORT CHECK [OTHER]: waits until the quorum can do without this member, and OTHER prints no reason to wait. One whose PORT is
    # closed does not wait.
    hold() {
      local limit held
      is_open 127.0.0.1 "$1" || { await_handler; return; }
      is_planned_stop && return 0
      read -r limit </etc/cpgen/live/hold-seconds
      while [ "$SECONDS" -lt "$limit" ]; do
        held=$("${3:-:}")
        if [ -z "$held" ]; then
          held=$(absent_members "$2")
          [ -n "$held" ] && ! is_alone /etc/cpgen/live/members || return 0
        fi
        echo "$held" >/tmp/hold
        sleep 2
      done
    }
  stop.sh: |
    #!/usr/bin/env bash
    # Before this controller stops: waits until the others are a majority that has all metadata. If the platform is removed, it also
    # waits for the brokers: each needs a controller to approve its shutdown, and nothing else ends its wait of five minutes.
    set -u
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh
    . /etc/cpgen/live/stopping.sh
    . /etc/cpgen/live/majority.sh

    # last_brokers: prints why the brokers still need this controller.
    last_brokers() {
      has_brokers 0 || return 0
      await_services
      ! is_removed || echo "the platform is removed, and its brokers stop first"
    }

    read -r first </etc/cpgen/live/members
    hold "${first##*:}" is_voting last_brokers
    : >/tmp/hold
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

    # is_planned_stop: whether a backup or `cpgen uninstall` stops all nodes at once.
    is_planned_stop() {
      [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
    }

    # stop_together [SECOND]: sends SIGTERM to Kafka when that second or the planned one begins, at the latest in a minute. A combined node
    # needs its quorum to approve its shutdown, so all ask at once. If one is too slow, /tmp/all-stop lets stopping.jar end its wait.
    stop_together() {
      local command milliseconds second=${1:-$(cat /etc/cpgen/live/stop-at 2>/dev/null)}
      : >/tmp/all-stop
      [[ $second =~ ^[0-9]+$ ]] || return 0
      command=$(tr '\0' ' ' </proc/1/cmdline)
      milliseconds=$((second * 1000 - $(date +%s%3N)))
      ((milliseconds > 0)) || return 0
      sleep "$((milliseconds < 60000 ? milliseconds : 60000))e-3"
      [[ $command != *" kafka.Kafka "* ]] || kill -TERM 1
    }

    # resolves NAME: whether DNS knows the name. Opening a UDP socket sends nothing there.
    resolves() {
      timeout 2 bash -c ': >"/dev/udp/$1/9"' - "$1" 2>/dev/null
    }

    # has_dns: whether DNS answers. Without it, every peer seems to be gone.
    has_dns() {
      resolves kubernetes.default.svc
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      has_dns || return 1
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
      has_dns
    }

    # is_removed: whether the headless Services of all nodes are deleted. They stay while pods restart. Unlike the names of pods, theirs
    # are rarely in a cache.
    is_removed() {
      local service services
      services=$(cat /etc/cpgen/live/{members,brokers} 2>/dev/null | cut -d : -f 1 | cut -s -d . -f 2- | sort -u)
      [ -n "$services" ] || return 1
      for service in $services; do
        ! resolves "$service" || return 1
      done
      has_dns
    }

    # has_brokers COUNT: whether the controller in this pod knows a leader, and more than COUNT brokers that have not shut down.
    has_brokers() {
      local leader count
      [[ -n ${CPGEN_JOLOKIA_PORT:-} && ! -e /tmp/without-jolokia ]] &&
        leader=$(value 127.0.0.1 kafka.server:type=raft-metrics current-leader) &&
        count=$(value 127.0.0.1 kafka.controller:type=KafkaController,name=ActiveBrokerCount) &&
        ((leader >= 0 && count > $1))
    }

    # await_services: gives a tool that removes the platform five seconds to delete the Services too.
    await_services() {
      while ((SECONDS < 5)) && [[ ! -e /tmp/stop && ! -e /tmp/turn ]]; do sleep 1; done
    }
---
# Source: cpgen/kraft/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kraft-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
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
      - kafka.server:type=CertificateMetrics,*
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
# Source: cpgen/kraft/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kraft-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQDd6OIwlgoAAJIWAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeXwcZRl+vuxmZ7OZtOm20AZKs0Baks2xASy0TYS229LGpmlpQkpTUKa702bIZGfZmU0bFMUqnoi3kuKJSjyitkrTpJVDUVREvC8U71vxPgAp8flmd5PdZjfmH3+/ZOY73u/93uN5j9lHnjt5P4DLxaIAyuBR4FVRDp9A9Y3akBYxtcSByI59N+oxR8DXbiQM5woBT31DbwX8qFAQUFEJVaAmrg9FYskDeiLimHYkmtLjesIxNNMWKI/1a0ZCINg5w7PbSRmJA22SywIVCyULz4A+LOeLVATlvFJLO/1WynAM3Q5SxiUqzsLZAksHtQE9aiVimrPbcPo5sh0t4fCiVfWzb2iYvRTgJctU1EhmyqCVTjh6PAiBJUGaYIncPU8aYYXA2iIM57PS0KsgREnP3NiYNsy4ngqgFh4/LhSock3WYuuxlO7YfqyklSK6E8uaMrsewEWoV9CgIozGAtd0D9uOPkhbHdCdnSkrqaecYYE18xK7iGUUNBeyd5crEUGrgotVXIJLKaC7nzCsyH7D1CM7NadfoMzaL9BW5N69JS8u4OA6ZbWKywhFKIROil6f8WghbZZB2jHMSKdhO22VWIt1CtpUtOP5AgsKtwX8hqOnNMdKCZxdn3+6I7tODldivYINKjYimtOxgIRi9Wt2l37IcQOgT57YrOIqbBHwJtzlJfX5Ns2ETZu0XoeKF2AbOaR02zKHdIH60lAt1FXBdoFlhRudRmJgR9IxrEQAO7BTwdUqdqFbYHEh3VV80Ig+/RCtwMElRa25t7MU97aGPnnBNSp6sVsgkNK1eEbWGQWKeqYw2mqxR0Uf9lISLZnUE3GB5nlFajZcXBbXSxYvFFheH52b8AYVGvbR546Vk7XQL9Ny7UBchQ4C12u6MIn8T7TZDm0wKFnw1RaEB/0qDNxIFo4uWYQK4LU/nYhJQ0Z2Mh8aTFg64WBiUEFChYVkLkXM5k1bUQJCbyYJleJYWj55V0qFDZm8bSvFPCdwbn3pAwEM4aCCQyqGcTNJZ9FFLdMkqK2UhJVjZaJrRTGO05SuFC9RcQteygCIZZYFWuvnOlM0jkzcquLlsjiVx0zL1hW8Igd5l7CnP2Ud1PaZegCHcZuKV+HVzLBaPN6dTiYZebZUf1k+8qZPMGMH0ITXqnidxE45BTKScuV2FW/AHTKGbkq7xeys+tmiyTB5E96s4C0q3oq3CSwqrIY7ZYpWY0zOxn7XZ+RTVzoCCvPaO1S8E3cy5zDFy+s7ithGwRGBC9xllow0a+ZwRF4XuXZ169rozL0yyb5LxbvxHpaMPHlkos2ynfN8m9TzfbJev19gV8kqMzePMy/amTKGuL5NHyb7EXxAxQelj6ti/XpsoFczjTip5M49KkbxYcYMLdGddjUn71aeT8SMpGYKhLNaHJrhLpuIyCGSRQpoedVHcbuCj1H1+Z1Q8PEs7QzpFj3B4mB2Z+ebD8V0N3H68UnmOMMJsWKEtITl9OupkJ0RuSl0sN+I9YcSuh7nZojAdLSUE8AYjsm241NnYGy6pZDOu1fFcYwzFRt2t3Egocc3Dsv46yzZfRGbfkwIrLfMOCWJ89qDoaRmpOxQ3ApRspCTSttOSNcokitnG2WSRNEN0yImKUgAJ3FKwWdU3If7GXaFN2613ALji1lDuswNuZw1NxKKaNkXhFf2YCP4rIrP4SHGjWxt0vtMI0aE5KWvGfzkNl34fEHFw/giRaEgxv5hWTBK0jf0yuL8ZRWP4CuZHkpWzC5tUM/rEwqLgTxwgx+PseNpaZEJ4usqvoFv0iOuF23ZkZZwYB/zSnTrho4uYjvXtBLead2P79KJtm22sAO2mf70lrzYbMl2z55tm/f48QP2ZwWUA9Io5T27runu8eNHDA656/o0s29aZEJIskJFrTgVW8j6rnelB/fpqR6Z+rgh6/pM9SvMSKWRRZ2nAW8r+EUuF9NeHTumd6hst6PFBrZryex1FRK5mpNOcdw+r/6uvRjRFRTAZ9idxoAuk5lMFrsYjgeJvtq5AqKvoZeSu/TbdD1pu6WoNHmxSKQPTG1wX1yryzaqda00fHFV6PVAt5VOxXSJLZ7MY94iD3Bpo2XRWyktuV3nF0/cXujD3wL4O/6h4J/yo+dfLBczYhiJIWtAz0qT+Q66SpNVk0C4M9+HWcIM060MfnaDdZ2WNZBOzv0VU3CwZzhZLFL3FimDs1lENdPsZvPd5sdT9IuYG+R+PMPaKc7Etx/Psm6LEsCmsZ4LYIq9hRCqKBOeXCXMl6PTdRcV0vbnTFU5mD979P9vuPlvZq6c++xcxq7GHQt9wseCIRQVf8ST1XjSLwIMcZYkk8Foh5jpQwkmupDI1SOn37BZEOJ6SIsPSc/Ysk1ROxIscVFTY/dkK6JKYOW87KSIhcxpc5MyfjPEaGVpK+Mnvg/L8C2o/Bb/Nmdl+A7n38ubf5/zx/PmP0S1/PmB42r5G4L7DrrvAP/5CU/KJzhqJ61X/oQQPgERbjwOJdx0HFXh5uOoPsZ1gR/zeTZPyKcXS1HBmxagBotxDmX7CX5KDpJTG2kE3xeegn9P+CT3MYGlHJyTG5zrDk5g+dFpxj73yAr8jE8vxz+neDW8KMPycX5F+Pi+7RRq95zA+Z3BC4J1E1jluQ9NE2iZwPMmsUZge9MkrhCscHs52CTwICJdzbnNdd4ab3Z7rRxl9teV15SHJ7G1DOTVOYGuESxrzC1NoGcc11YHxnHd7tGph0an7m4cx4uOunaVQl9Avaknn3X87l+Jbqzix9JFuJnvWzi/FfX4JSnORflp1Cry78rTOE9BhIP2p1H2DBnla8xPe2oqNZ7IuiMankCss/EkDgCTGCjj4ybB3fQkXlxGBdZub3wYFY2TeJlA01E5CWYmo6joamoexyubHiCrcpyPZrb8l2AN/XM4K/8KKHw2cbeFqIgwjbaS7mI0ct7MdSl7BN7TaFTA5m7tFMUsc6U3IRQcnkKV/D0s4u4edpfK8/T5lWuoX/P5G4xnYTbAFQnj9vC9UMbxmsbMaxyvH0ED16oya1W5tbO4Vs2FanemeEfh9YxNOyDo2mg1gXgZRb+cqq12hS5H2br1ElBs47MQauBbriySF0/gjZ5JvF0acORMDLZNayDv+S1+l2VwDz0jb7s+PI67uqSohNZ7d9PEdy8/Au8xDj5EeNzF1zg+cgRVpzC2J/iJEzj6QCPXPz2CleGw+14czswrG+U8R3lCUh6bVm0V4wtYT1U2MMo2UtUoY24TEbWZXtyCXdiK69DhqlsJ77NYqmDknNqKAul/jz9kpe+i9B6+V0oRGTOTI1gezg6PYJGUoOkkHgAKpVjgHtrOQOwixne4t3kg6vJuKZPtdvaWx/iWkNojPUYjF0blplxUjnRlnXBmYNZOB+aIDEya9MFxfN47ts43OvXE6NQkXS9ogy5KMlYQg7sQYvRtwjWUtZe7u3E1+tCDvRxd50p9KcqfRZUbgCFaioMpnvEp8Lt/V2bW+JQwHnsK3vzYHKsOyBqRlyolUmqYJb4kGJGPCgS/Oo6vHZkF0AykWnKgXEpQevAnd/vP+AvfdVz+K4n+7T6fdp//wWl4hFeUC7+ciwpR6aZrWbwXiGrU/BdQSwMEFAAACAgAAABBAEFJaIoECgAAORQAABkAAABkZXYvY3BnZW4vdGxzL0hvc3RzLmNsYXNztVd3XBvXHf8+rRPiGWPZxhZeiYttIQHyHuCFMY5pARPLKwbsHNIZzog7WXfCkCZt0r3TpE0a0pWmwx1u66StDE7jOk0bN2marnQk6W7TvXddj/7ecSABwuaffj6gu3vvN7+/8X7vqctnzgJYxxb64IBTgovDDQ9D8VG5V44kZK0zsqvjqBIzGTwbVU01NzM4g+X7JHgZZlpEaVNNRGpTKbm/UTVMHyQ4vShkmCXHe5WUqRpKvCpBO4qmpIxCTEORhOkcxZjBMC0roUlOkuhOhTQtDTaOV19TPnHJh5mYJWE2RwnmkDVxpTcSS3YqWsRMGJGdumEaDG7VVHroWTa5TEu9sL2mEAGUSpjHMR8LGIrGbjN4SVhKNvUUQ0kwl7vBXicJi3CdhOs5FuMlDP6JJAxSl2w0K32mheRBwbGEYymWMbg0a3lWMI+3EsrHhCVqplSt00/RC3NUoJJhTo/crdTpWkw296tmF70ZpqwJEMYAOsw4BlB7yYcgIhzLsYLBR7wp0xCCGGbn4z8oyFdxrMYaSo6EonUKUnKpQWys41iPDQwFRrrDsDiEmIa8WmeihmOjcMHVRVETUdjMsQVbSZwcj4/TPxK8g15sYwjEdM1M6YmEkhrNsipN7lEMIWY7Rz12EOSqFlf6dh2ZRFSDFzuJSNPjSpUaF+a/lONlaKS1XjmRVgTjtZLS9sYPhrAXuxjm5lh2LK2n0j1VvTolgSHhRopxNjPqBE3MVHWtEC0oFZW4h2Mv9lHCmXrUBm9sUuRE7ADHTYLWLWBOetFKVrcZoQr6F9vtHIdwWGwnEyolVzBPLBvKWycuCvxkjg7EGBw6IbAk2DrFGlI4joBs9lD0ahMJilKwMZ+/VhBVsre6cktbPFzmRTcDhNU9HBp0Bp5Skgk5puxQU6IA1+cxfkqp7cUxMqe1rbWtvV3INzhMId9nyycrvehlYNVit4+jH7cQ/CKEsqpRCc3L1VzXJaeiyrG0osUUy4dbyYfW5ZUbqtrDgv8VHK8URST1yGasSzF8uAOvkvBqjtfgtQyLLUmGEkunVLM/EqMuGTmwZvmGOtEuj6hUvwpDKbXCaNoCuTZBaaPJptqrNIvMptwa031yABXov14E7Q3UfIJ5g/Mm0XvfPKEaR5vqW/E2CXeK/H87w4wsQYNmKp2K1frGMNrrNSJv7+Z4hyhbD4EjJwxR2vdw3CtKuyAma7pGziWEEfcJhLd6cb8wc0v1oVsryuuaNwVbD1WE28PlPrwH75XwPo734wFqbFkvUqSqL9IimwIRAjim9yTVBMFVOXmLm8hYIwLyIMcH8SGSngWagrC8hVhjalKmrA3ZAPZlYyWnza5IH5FFxtCSwI/ghISPcnxM1OLSqbGRA6RcxFR4/AmOk/jkaNYQ0qsmT7oJrjUNM1kh/jTHKXH8SKpR35M0+314GJ+R8FmOz4nlCXg2jSh0HaFGKahPcwyK9u3uTOnpZAHO4BEJn+d4FGdHTqHhrNIpoAS/a/euXXsolo3jt6wWdY7jMXyRodDUG/XjSqpONpRsR82lzlO6wqEvcXwZT1BeUY9T5B5RjrkIDK8KBnpQC3bgKxxP4imyy1RE31h5jew4ktas+om0pJS4VYCk9ml8TcIzHF/HN8ZgNkYbNQlZ67cAZLg+eHWZ5Qf9cIJaxLfxrITvcHwX3xs5CjTFpFJSzNp4PKUYVOOcUoPa0rZ+kR90qORzwW7I43hrhILnOJ4XqVhEYsQsZO9J+AHDglGuvVq3ph/XBEF9X0xJCoNFLv6I48eiat10cpmKFz+l1hjy4udUx231rYeq2kNtN4rIvsjxS/yKMs3uowzbJ83Za+RyrmOE6vbm6OHm2qZ6UtxAg+LINLNPnMdOmnoc1LwbWg7Xbt++uz4aFSsShbuOjnCG6Y2qpjSnezqU1B65Q+SnLzuMZstqZO6c/AjJdk4yIWrKsW4it0UWRNVOasrpFL23jZO4caLE0OYpqMnDt7lm3LE3ycE7CasnppPjlE4bbBlXPXbymXiQ0BvNDcqfC3Z7y0q6QQxdciJqf48SUyASck9HXC4bNqJsOcOyqZ3gQmlUT6fEyW/FzxrnqwQh9Z9tum5SFcrJJsXs0uPGdA9jPuZgTonRBaaCuWnez8pUtV69W7FFD8/HO+QYjeL9DPflmmMTDgvdKWvxhGKUNep6dzpfikzGuKc/mQ/HyWenXBF1ciIRpVtGjZeJdGbVkYiXFdAAxraSk4U+xtk0iRVxNp0VjwwSufyNFt5kiHxkxMXCntyvp///Dk99c1jl1XmvBlIxBCozacxgszj+i4vFWOFldBd0trJ26qANGiVmXUI2DMWQWCmNsFPyXWLzGRZenZQqa5iYrksz6cChhoRS/Bq/ofn/t9bX7+j79znff6CbsUPcrmnlj7SygJ407cIdOg32EL0w/Il+PdbiLHjxZ/yFGIiUlcJF68Djj0C66TQKmkJ+3xC4g85o/xDmMjRXDmEhwwBW00sZwzkEq10BV/gMQkAGVQOYW0GfGaz03JzB2kFUD2GTA/tPXHky5K8dERUeQp2DhLgrToX8N9irDWfQBDSH/M1jNArxts4q8WYrdQfclZa+kgrrbeVYbc9UnLKwEI4uJheBufQbQCVhFcU8qHTxvoWQeRALaWJYhL9aOEmXEJDE36K1F+CYfQmLJQTpawV94W+WwL/TraEEc4bxwl2El4ue+228GkOPoYUMDZ1DyxB2MzRV2LbPrbBMbw6TrdERK188gYWhJ1AaDtFiBvv9Bx0ZtA3i5iHEiSCc9cFvqSkjH5agmu7we7HMsrkYrlGbL2CBo9Q28x9kJl107QwI0jAggl0c8nf5j2aQ8CfFI3VqXDKESf4/8S87Ge4mLolWnw/70xkcvx887H95BrcNQHKdgMu5yXa6may/XYTpPAoG8boTcIs4kfMiSLb7W8SbFbpAtSfgcQ7hjQ7MH4C3WCJR7kG8JYO7BjC7MuBxWXs5KD1KdEWV4UG8cwjvcuCkf2AQ7yadH8jgwxl8vNpNqfgpC+OAO4OHBlBcGXC7MsgMCwg/jKEMvlDtIbLH6YboOYPzwBC+SqJG8d2M6fQboSxZjuuwghBeSVfkVejGatxGz9uxBndiHe7BejyADThLUTiPGjxLKD9HTxGLDnC/cyu7jACzAtJSS/8X4aHQXCGBkoQ7KJ3sPVqkF9CX44oYKfJtOmiTXUApZV/RRVRJNC7/m2hdFKv/UHzvHY3vAfJCdIZFIStSA5gVOoNvgmroW04qjO8TxKFTjaFTVpDnUeq/YLtdBDHP1NHKdkr/esuNQjhLt5It9P9CsU80O1vLWtIstJSEbEgH8UP/T/w/y+AXlBUnR3NpWOhG6kCbKG830tclC+fLEJ4upMOGKJnH+vUyH5xsBvOz2dZ3CZsLcTFnLMDmsQUI/A9QSwMEFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc51aC3xU1Zn/f3ndyeTycHg5UXFASPMkCqKQWDAJAQfyMglBiEovk0syZDIzzL0TiNb6WFsVi69qK7a11mpRay0gDAnUatutu+tu9/3qut3t7nZfZd+vLq5C/+fOK5NMgC6/+d17zznf+c73fpzw3rlT3wFwo4y7UYBCDUU6ilEimLfHGDXq43YwVN8bHDFjvYY1LCi5KRgO2usEhZVVfRpcgsuycLcY1lC7EXVDQ2EpyqBrmKVjNuYIFg2Yo/WB6KAZrrdDVv0Wc6zHjsRMS1BkmWZYMKcti4c4GtX+y3R4MI+H7o6EBsyYYH4SKByM1O8Ohsz6LsMeanQTcoGOhVhEZKGgZQuqK/MBVuXf7UW5hit0XImrcugMREZGIuH6llDQDBNnUcw0BgS1F0LtUN8Vi0TNmB00LYeJq3X4sERQGjUsa18kNkCeF+YH13CNYK6zFDLCg/U9diwYHizDclRo+JiOSlQJPNOPFxREdgsaU6RN2tvYP31qBjGUoUZHLeoEWiASHiVJlEZ+Zqn4ekGFs2SZgXgsaI/VbzLDZswI9aTGrfsDZtQORsIarhMszVLhD4XMQSPUFBuMj1CwGbhSrML1GlbruIHWmCOGMcs2R2hyZow2sCBJEinqIjs2mTKNEdK/Fg0aGnXchI+njdfZnTlA4B407XbTsoxBk7ZUWTVdNh66wnodN6OJzI8Yw2ZLJBww7G1Be4hflm2EbaqvIo+g8yBzowUbNLTq2IhNaZpy6aawo2oUInUL8mHtc1Msfh2bsYUmaO4PKkus9Ff1udAuKKu3R6L1luNJGjoFl+eqqy0YHu50mHfjVnRr6NHRi61pWjJwG/kgXyXEbykGV+bVe3/bTNgbq3Zo2EYnnhIzXNhOTTruVDdsjtUlKXWjD/0qytxOT8jD9A7FdRnuVCB1xXD+zXtY7dqlIwA6ocsKDJkD8RDVWF7ZlidQNW7erEREp5ifcbsV0YynKZca0hHEHiqAFEVCo0RVObNacwXhQojCSjKjUIV1RBSq2SlUPcFdIW7WsFewPHe/YRPvrridlHlTeqTUY+mwEWdADdAybHNDMGYGeERQaab7khQyA/L8TGjYR+nki0NujKJQPe7ScTc+SWuxHGGkIMY6jBFF02WVk6Nej2k3luFTuFfDfTruxwOCWTmr1FrQZoQgS0rtk/f6U/NE8CA+reEzOh7Cw+lQlwNCfQ0ZVoe533ZS0A6144COR/FZ+kXYmc517M5deyhGcvuYwJubhFpi5gAjUNAIWS48QUO1rNAKmqmjWPXhxlI8peNzeJrEm+EBS8WBGRx1hwL+vI4v4FnaRsgMDypQkuhXC8/p+CK+xCRgxXclhalk4PfnDUGC9Ur6X9HxAr5KJ2c4to1g2GLSnHJ4irmqHR7mbm56CS9r+LqOw3iF1piV3tat/g0MfzEjPBAZSQ48ORpQc41q/2s6vqECqMuOJOlRlHxTxxv4FtmKmSMR5SkV+YiYPuXCUQHcOIg3lS8fF6zNI7pLmanq86BQcViGkzrGMUFR7mOaMbuMIG0imNc98iCe0QDynZkPp3L315RMvq3jLXyH2rFMO+0YgjWXxF8eUXlQhPUeCmm9C99j7lGmaMfijMaOMYYizEJOGB/Fr+r4gcpPZYPZkz0oUdK5Fb+u4zfwnkBX1UpTKNQ8ZitfvTx/Iu9vLsVv4YcaflvH7+B3BUsyUIEhI0bWSDKNxogNtCTHxOX293TuXLNm9dqdTOzlbdN2pCAbld3/vtL7HwiuruxvnhlSaVdTnP+x4Io69a+5dZO/w9fS2t3r3+hvaeptdWYVxj/V8SP8GQ007RXcMlnoCmePuTduhgOm45Vl+HMdP8ZfCIrNkahSUnna9DO1S7ocJc0/wV9p+Gsdf4OfMsTl2kuXqkL0gIqSu4NUiJLsspmThuNZbcyotJq/U4Hx73OcUq1o+Md0cZQhRuGvv231tWtbsge5cQb/pOGfdfyLii8L85OviungXaYHLvybKmL+XYWLfDFGoftPHf+F/1bB3bQnndQatmOU0eoZDTmXzkk7HTWWJp30f3WcxQcUueOkgt4LOOh0LfwSNeuHOj7COcW4oQJT3QXOmVptqyrjIPWJK0UE9Xn1OHO8KJNCKdKkWJcS0XJyHbsXBv5o3J4SDlKefkmRU1FWqotbyhh1g1ZbcJjMLa68AD3K1A/KLF1myxyVM4bMwHA3S/J9lvK+C2zcodTmxnpGNvHoMk/m80g7oioIpsS0q1CeaqZRk4XsNvpbaEFyuS5eKU8GIr9THAfMbO+V3tHfMqO3ueRKVUeZMXYbCuFiXa4WH51kMMckBdfP7GQzm6OSx1JdrpFlSh6T0VVMCwD5fK7RLRXyMU0qdalSeXjxhc9T5fPeOCWqSc2kYt/fme2EhM1VeZaR7jhVMGJO7oCkXpdrVftTGInbHtr3+lJysUqX62U1vYmBM8hOwTNdGgrsRl3WKLBCli6MONKgS6PcxPGgqr6mRIKMof1E1ql967NF5sV8fqqcpgqT/c0o56lmlQOkSZdmaaEO7IgKzk2xmDGmmpiq/hZFZasuG4XtkWZHUkuVlf15nCTPnCZ+pqz+ixvCGdmiS5u0J9M1CUtFuS0X51hx0d9y0TPYbQj7r8LNW3rUcbcq1+jO3hZcyHAnJZ8z0qvLVulTFxkRddtQnnUmf5ghJdXt0qf6lL/epst22cFaSJUCRsy5p8iU1lN7lkdZH8gdutwpO+liySajlykx6emjl1pCzXTF8P/sQsSY1rV2Rs1wpmuVgC4DQgLnMJZ1xu2MEASbLqkpymJrzMayyYgcuQ/qMiRBupiVTKRXVOaHVZJ3y7CENBnRJawuyubnA1TOGopYpibRnNuI3qFYZJ+xK2S6JSIxXSyhymYZAwM98WiU7aNlDmSrtdwd6t5FRqdJqyUSHUvyVyr7ZUyTu3S5W9i1+XLhMoVcBp7e0NTb2e5v2dne2dfKOqTtYjsalUI+pcu9ch9NNNkLbL+A4VxYM5PwzpDfR+UBpZdfEdTMoI98rQJzelfT1p7Wne3+tjZ/j0A2U8bp+5s+IxQn2aU9wcGwYceVstfl3j3e9Es1DusaKYqWyIAy0bZg2OyIj+xSlxC7lFe5M8Fd3XSOONF7YWW+SzlSPYsCDwyTgNRmjQaR3FIYi6vrq55IPBYwk/46O3OFukIhY6pujkTYLcSMaLtpD0UGrDkl8oxbPi9f0ORZVoNyiMVq9txgeDQybKaOT95ybTTUfQPD4rOT7S8FmER6Cy0iZFrL2iKR4Xj0wuEhZ2PvWDRfXZcv0E9H0WKEQj2sI1kwfFFwc2t3d2d3gy9ghMMR26du6XyGjznP5/iub3csMuKzh0xfV2u7T1mT5YvsJkSPyZhnN/jEJV9mDpWcbt8mfS75Cmul3PlJdcMKJ/u6hKXAwlygdHfmkq9NW0tfP7nkZfYT6bVJ04dZT9WTplcZSWRK25ek6hs0nYBRR5hv0sZk0vqeYcslbMxnSeY8Z4ptd+e2pu4Of8emBkcUWekMm2bU8gVtyzeJtVrfLjNgxC3TAU4Kyhe0fPFw3FK2SKHRqfzhsBlrCZFyk0XO8fTd1sWsRJNEuniaEZTFUxIY17HoKQDYDpfLg/JpiHyGowLshEf9MYDfHnWf7rxnYw7XH1Lr8jBrWKgLQ34/wq9bUOjg8VWfhFSfhrb9JEpPwF1dcwJzq2vGMX8cl5/A4qOEETnA50Kou8ZrePIS4l2G+Wz1r0aFPOpQI1KNUvmsHEzhDxO7wr+8unBl4VtYOo5l46g+jEVtx7CyJoE1p7AOSKC5aBy3HHVAZ2EuVqTe1xKNOrScjTtQzbkVnK3BZagle3U8vl4e44qGgi4Na+flUPE4NqWoGOB2hXqlpy1FRJtijd8d4+g6hCtPo2+757aik9hxGmXba07ijtL52JmAcdSR2gFHjkV8rqL8rsflWE0N3OAc7YJ8iOs0lhnZs93qzyz8Umcv4cnCd2m1x5zAYAGOZERZ4iysJYratEIK3uBsGQFOVXuGJzBSABIZHUesrZqKaD+NUSpof0dtAmMTuEfQUOQtmgAj/yG5R309IngHSxuKvcWexxN48hBe9BYXeosTeEaNnxlI4FBDSa235BS+rMT+/HPnv+eMXkyOUHL4/NFxfC2BVxu00zi4Pbv4OvHWKkzqw3PkJI41uJzVE0CNt8Tr8mrjSEzglBD49DZn6W3Aq2VG76RHdQR3Pg7jByT0uw6hpx3k3/cWn8K76jxOvZKh/bsZ2k9j6fYkZMacfu0YfvMkfq9Bc075wyQn537m1Tx/lMCfKJ7O/Xgc7zc4FP7lBP6WYiv1libFhmvUlyO2f2hwkwtXAj87hX8lre4E/uPw+R/xtBqF+H8AR39el+fIOH6e4fTwuXuVMdWN4/+qa/nImswBLOVzHS12PRbgZlyFJo6a6XQt6McG7EMr7sJGPEBDfYyzL8GPN7EFp/l+G234IdrxPjrwU3RKEbpkEcuKxeiWVeiRLeiVDmyVHvRJHNtoO9vlafTLC7hdXub3q7hTXsdOOY5PyAQMx1S74TqPShTTWJ3fqPN7EPgIt2pYyt8HCH2E3cnvjzBXwxmuf4Cq83Tx6ds+IJ+POnZcQKNfQat+Qtm0smPSVUyvBF6pPo7FaWttq0kJ/ematKm2U2TnOwjkrq2bkIJCzh1URv0u5tR5ixLiOqRs8r26usKE6ASbW3tK5qY0ocx8Qi5j5fKOLBiXRfPkioRc1VDiLalLyJKELH8OC5wtdYoI+sz3aaE0unkdx2RFnQo+cp0TfA6fDx4l5T7q5Wly4rzJT3JcSw096cw7b84nx7UpLTdTv4BJ6EH19xKGhiAh9lB/w7gDIYbkEVgMhE8ixt0RPIMoJbAXX+X7Ja4chu1oZwlKPsQsCvYc1jgaOMjfWWxuZmD7AHMobMaVcXKejGljJFgFxfba47KSdt1QpGycEqEUOHWDt6hwQtYWKLsel49TIDdz5i2pmJANnJRbErK5uiYrS28xDfjn2diUjLj7UcqDZtNKy3E3buS7AZ/M0blbXRqmSKpnMlERbc486RiXri3VwpzWU51FOpsAwH00jPsZyh+YguisY1AK0fucVcZzZ/WEbGNjIP3ihEG5vaOOPHxiXHY1FNV4i2rJVUJ2K2upUMay5zAWUwQczk8NdVpDsbckIXu9xW/XVRe9JfHthcdkX8+43HOEEr0SFVglEbK1Hs18T043DzHmP0yIRwhzgJH/Ybrio46qGlF0nhNJjzjjKGu5JsMQTSLnyWXJlAVOO2uus1M8xq2u5VJMP0/hqNR6XXWKxfaaWsrv/tp34at1mPF28NuT/C5rKHL8Y2/d2yptljIXl/OUq5mZKzJ8JHP141x9gutPkq/HmVKfcnioVzyUq//K4Lh0hvoyFGWm0nRrZ6nAbHorlCedGPeUfI7vzdAZeUSec55fcp7PO88XnOeLzvMl5/l15/mK83zNeb7uPN9wnkfkGNQfQkTelBNyEt5fAFBLAwQUAAAICAAAAEEAUZVb20oJAAAOEgAAFwAAAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzjVgJeBPHFf7Hlr2yWMAIAggMEYRDtiyLcgUsB7BlAcIHLjIG44R4vVrsxfKuol0ZnNLQJE2PpHd6QJpeKa3b9CKklW2cOvRK2zS97zu97/vOl4S+Wa9sYckEvg/N7Js37/3vnBk/+fzFCQA34hkXilAswCGiBKUM5celQSmYkLTe4P6e44psMpTWqZpq7mAo9lV2CHAyLLSY0qaaCNanUtJQs2qYLghczhyGCmtV1YMNQ6ZirUe1ZNqMmSlFGijDXMwTMF9EORYwrLJ4NWKW+6SUoZjBmClpcSkVD09+GwwlB9t337qNYVlzHrPNFHJhIRYJuE7EYiy5wgjSqmq9DM5exeR4SN5K3+yCKrsaXHDBw72xjFT7uhoqO5yooOnhmi0btruwEtcL8IpYhdUMay1BhiKnU6o5FJSVFImiH/WYKkumsluSTT01xDCHtEc1g0yTFYaQDSAHYKiy+ZpEhTiANSLWYh3Dol5FU1K0mMNH9gVs8WRejuOzGqyohfVEgmKr6lpoDnyoFFAlwo9qklmIidynmlyTnmJY7MuVFLXpJKcGQQEbRLwIGxnc+SwMQp9ktConTSuVjvAdm0VswVYGh2aRF2Vl5yRgSAAFf+XV3SOglmF1AZ7DFLQcvjmow00CdojYiV0M86ZR8hwmXFI8znCdLx8Fx1uHBhFhbp6gGpGBpDkkIMKw7kq9e6yoJGL2d+SkrCS5F53Yw7DE7FNSilc1vJrulaeBudCIKM+6fTPUZ/OjowzNaBHQKmI/2hgWxJXBoJykFAiaCSPYpgwQ+qZIJ4MnJzwppVc5GWyTTIqBRslzADEB7SIOooOwzMJH5g1IpkxAGTblYuFVElNuSyuUxlfk0+T2lslNpOYwOgUcEdHFfZWnpiUr3HFM1eJO3MJwkGyo6VeGbMekNVKRGkqaStxrUTVvW6Sl1ivr2iD5zKua3hOq2eft1pOKZhgJb7JfNrZ5A6ae7KdB063N3S5sx60iuiExiFSCbemehCo3KVSRy30zK25qkVJZRlyAIuIYerP48/kmZdYnenWi9w3MzF47cC6oOC6gX0QCA9nWZDmjQTKUrZspCUlKizqgNCqyHuduqbiiwibZ1tirlnN1EUncRj2pN6WnkzxhogU1GzAFpEUM4gTD0tlEUoePWzNe2wUyr6uBO2RIxO14CYOL0EY0zk6F4vBZDbMZLxVxB04TIisQ1C+ocVLr5It34i4Bd/OG+fIsiClfkhenemTNNXTFaX7qCq/IqzwjqcjBtqZwbJuNkPhjRHPhHng4kleLuBf3MczPds62lDpIA8M2X3MBWfb+PBz2Np4sTryWoSgS5kfQ60W8gbeVUqoRKWE48SZSFdtbv3HLVp6ukXBjrN6JN1OhHuCTtzLMnV4lkgtncFbAA9xZb89LvJjaq0lmOqVMt/ir+WqKPcTFvkPEO/Eu3sjpLOdLDCtmmpxjVWUH3/QeEQ/xmDsM2sAJ50S8D++nJOBSOpSUemyIp+uslTQp5gMiPoiHyS2D9g7rWD3ixIepZ2cLP64rvPRNb4+S0LVer6l7+ZKcMnkFfVTEx3A+N/tmqxN7lYr4Aqg9P5qXc9NWuvAJZASMiBjFWKECmdI0T7Fm7Xr2OrGYW5AfAzfdqcZFPIZPUvQGpH4lrGvU3Q9ReGnGz39+oVk3e/RySQIepyDlXab2p82pQ92FCRTz+vu0iM/gs5RYFlzBF7WLbwJPiPg8v8q4TpD1inUF4uQvingSX6JQWGS+pashGuXxmsCXRXyFh32OqU9p5fSv8T1f51Uf5ZeibzJsCfB/DZE90VavjxLYeyoS9lbubDsQ7ahvj3jpOLIYfF1HA7f4K615pLWRH0PfFvEdfJf0yvpAUk1cPacLHGWEImy1rPnNqqa0pgd6lFS71MMFifIV16E1LyCXH/whXommJPe3SElbimvq3CYZZTm1t+8a5NUVus3NuIqEdpDW4n5+jhwoIPJaJFylLQn4BbWlrgbyk2ldrWquVu356qlT1MkJ++LviunplKzstuLkpKtGDeenw6xB103DTEnJFsXs0+PG/FL8wYU/4k8C/szL4C/k/mnRqjao9yu2hsnKmOr+Z3JdYDNOCt1L74GEYqxp1vX+dDI0m6fyN7YPJZUC7F0F7nb5IsJSIhGjyqD+/jc6HXLyfGZyu5grm9gF1iBGNTpqwgnJMHg2ClOHrmB3FwH/zj4kXsh4Af/N3oRnZaU2O8mMDdQXiqgh0cuJXxlpJtA3vfKI8j36WkEjo7GkagTsEYvx+/RbahGXwokf4IcotlgfgoM2AkfHIXSOoKx5HK7OqgsQM3CPYGmLe/koVlRncMMY1jO0BsYQYDiLFTTZxHAJN9Y6/B7HJWwfQ6gIh4YvP+0fQz1nmTuOxk737hHsfdx/njQUWRiWEQpgOWGowBICWkuvniiux83w4ke04kbx81gnoE6AS0DNM1jtxo+J7iDsjfiJJeentPtp/IxmZAFbS2tOoj98AU1VGby4hdAeesBWf7OlPoOjY+gh+KPoqy7JQMsgVeuodtDsCSz0OCYZTjI6LU7VOgKjeNk47un0OEbwygxeVVsScL8mg9edhdP9xmG4A+777a+3DINzv6221FPqIbkPekozeHet4CnlEjN4L5GFDIazaD7E0XhKpr2xA/Ppdy3hX0ez9fCgEjegigLsxzZUYy8COIIgTtCD6hRR76Yn2L3YiPuxCcPYbHlsLUqfhUfA4edQI2ChgJ8/yx+yF+buoq/n+MvtDNFynOjEL/ErO1OqCAhPCvcoPlI1hkcYMvj4RVwEzs9Im+30eKaLoL3vPso4B427S/yOTQ9CpN/y03eQO4q7bxrHBGXSpdZAieMx5yg+lcHnAv6KEn+Fo3tTdwZfCAhVk9TyDYEMnqL5zPTYSTeuXZQk9eSWBjI1TO+zRsvYhShqY5c5O9nEzSpi1MT4CWkDG6a8LqZxn42ipXpZBl/1T5SfPoel1f6JBbh8DmULcNcwShfgTmvNoom0WO68nQg0sX4JIaXSU9PgVpLRoJg4KWPnYh/Fqonyt5mgtiCCVgvgejguUwiLmYVvAjROXOZ/iMkSCPgEKyonIb+eqtdVloeBMvc3RvGtR9E0s2YXk02/sXD8Fr+j0UnU39P/v+LvltOK6UGg4h8oo3uPin/S+C/8B/+D5/9QSwMEFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzfU+7TgMxEJwN4ZwcCYSClgoQNLjkA9DxKkAiEr1xVpYjy3c6+6Lk1yj4AD4KsRcQBQXbzI52Z3b24/PtHcAVDhUGhNMFr7RtHEedQ9LPHGqz8NFV0fnI6aRaN77dKAwJs6VZGR1MdPrpdck2E0aO84sJHRN2zi8eCGW1ttxkX8ekMCacbTWJbdf6vNG3HLk1Yf7Df5dFOK+71vKND+J19DfGZW8j5x455bs6ZYV9wvH/0QmT+yjnroNJqafF9y8FQdKiL5KvdlEIV8KGgiOZlNIPsIfJFqc4ECzRq6aYFeMvUEsDBBQAAAgIAAAAQQCOaaeyihAAAFoiAAAkAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNztVkJfBPnlf8/W3hsebhkQjAQEASCLR+ChISAcTiMEwy2oZhA7CSEsfTZFpY0imZk7JCQO6RJ2jR3IGmbHglpSFpIsGxgS9J2N+12u0f36t7d7XZ3u3f33m1z7HujkWzLMrC//hZ+nuP73vG9+73Rdz86ex7AGhqZhsy/Ii88mKahRIeGUoLvgDFgBO1ITAW3pJKGHTHjhDKzp0OFzHjYIlxeta26dTJQgxdelGvQdUzHDMKisBoIhhK9Kh60o1Zwl4qaRjgS722O90biiumUrI/EI/YNQrAQueo9XszCbA0+IVhBmOUARY14b3BH9wEVsgnFVdV7SnEZAWXM/HId81DJhw2ZsUTUiMQZwtc6htVhJ5l/g8i7QMdCXEHQbLPdiJuWQ2qbEFmsw48lBG/CSFnK3aRtGq4kzHZopexINLjVsPrajIQXS7FczncVs3LFcPZ5jyUQglU6qhFgVqy+nkgvU5uZB6ehlrDeTPYGjYQR6lPBfqOn3wiyFDEzHrRUKJWM2ENBy4oGt6geIxW1O6xoRo03GiHbTA55UYPZwiyoYyVWMTOV1fINrb8I4QahfI2O1SJgWUaCVFJ5cR3WaLhex1rR4jjLdAxZtooRSuOsud1sUDlVg471otMyPkOoX4U32RrY7pUTPaQpqcIqbkeMqFWKjewWfK56O5mybIuPouqjZsjxjHJsRpOGLTqacSNh+gRlsiF7Fdv9qqrWfHdpqJ68JC62VUcLtvGRbTPjIYQ5VdWT/UZD60RRneVytGOHhp06PoFd2eiJR8xgTySqgjsNu49QZPYQGqomk7x18pLLeAKFBmGyW8fN2EMoZ/lu5J12I6YIc6umRNjqxXZ06ujCrSyc4tjdG5HTXFbgINVdpbidY1ZU3q+GMgoPqaQd6Ymw1vm5j+NJwx2Euqn8KeMdQXsooSw+hWUdNJNhOYOhoxshDvgoe6WcgGOtRTaUjh6wususVLflqn5uVUtLAeWLG0V0HJD4LkkkVU9kUPJNVEcMnJ88thrMt/pEhY5fKgX7yawJsvKDF41I6rDAhDxJZYQJwYL0pnRbPmUjBnQclFOWGym7z+QAiyhLSA9JmriLsLYAzUtZyWSTu3Xcg8OsA0slBxQfccEFjiMauk/H/eI2GussZRlRLx7EQxoe1vEIjhAqJjqPOBYnjRlhFVW2aulpHoxw+I2l6IleVt2l4ZNZGrzTsqN5MKQSEqQaHmdzTOUq2+UlB1uKTxEWh4x43LT9oni/3af8MTMVt1XYz3UnqWxW4WN4UlT4GULgwirc3Zc0DxrdUdUg1eFpFifKUqi4StbHOWjqy/AsntPwvI4X8GI2pJ0E0sopJspR5dm1Y8fuXPEYt9UgbntMx0t4mS1smzcnEirZZFhqzPfGQxfwPS/24XM6Pi8ZZ9qAEU0pcY4v6PgivsRmjVitkX6mtqjqAnat7hLLvqrjNRxnKkkW7eDFUPYIyld0vIETnA2yFXKKbLBHw1sskbORKxM3iQaNaIf7Ps7UXyPMHyOyi+3GiT+378UpvK3hHR2nReiKMcgcCJdbzmptyrKMXiUqTusYwSh7raOhHT0XT+g59W7HWR3n8EuMHLGaYwl7yEk4XbJzXse7eI/VrO5MsVbypM9S7Srj8vZNHd/CLzOqmeJ8cFlr1sd3MhubmSkj1uDj9ul9Hd/GdzhCYka/ajLjnC0lzfKTZRtxiZ3rLyngC8ryXfyahu/p+HUxWkWBI7CQCXmLxkW839TxW/i+E+ts3ZBTHpqaClD2gfC+ht8lzJsY1jsSKr7DtdqD+H0dP8AfsKMfZIOrbHG8vWAuGMekqc9IdrCGVTyksiWuAIfCpa4Uf8QBKxv1EbPejiXCkaS0G3+i408l00v525k0OezsIR+K8EPRvyP9X+j4kZQ6Lys+aTvFrhQ/5mCOm3FVir/mxktSfiga4aCol+wskfcTHX+Lv2O6Tm+yS0KJbbb4QrHUlQmmf9Dxj07fkM0uXvwzfqrhX3T8K/6N7TWRwlbTyaReIzwgddWS5H1Nfss4pV9ksgoz4tL+H/hPDf+l47/xP66qxrb5OGwqbqHN5LjmwNlucdeZws/xgYYPdXwkYeKbDMIu1GdY7VxTGZagE1GRKNIpshObo1wj1UgenaZRCYvoqHK7UgmWd+WFNFm4yjVSqU5lUkOnOW0Hp0wql9R/gls/mq7TDJrJgZmQwLy+QABfUucnbGbr5BM2xZnqT3N0uozmii+MdT6SeVz0XCaU7eAt165c2zQG1+CleVSp0XymSQt4Vpgo9U5pindNmQkuTDqfPyeAAV7froYcrldwE0SLCPVVU8MV6oLIz+1DXpM9TnJLtL1Upyulyy5Jqpg5oLy0HOc14mFg6cXPzcBUpVM1BTJh227am3rYw2RUGu+YWzLqq6U6jep1CtLKCW69xbFCmW22ZFKqZO3xA6i7zEmtGO9zYNI1Oq2ma2XiSiW5NjLCRkb4xcYgWkPXa7RWp3Uy8MyexJ1PzBI2J8xQX2ZQ5maN1uvUSDzolEesnaluThN9EvTU5aWNtEmjzTo10ZZsnXVMEzPiXAFjfGhOB9lH9xAcz5L7oobdYyZjbZuVEe+QJpD16XcVMjiBwBhEg0ZswwWTQDKxIJOEj4fiH3qpmcrLaRtt16hVpzZqJyy8EF1ODRFrl+qVBJgU2fxVk88xxoRLq1DfqdMniGelmal40sV1aF4cfY9G3JYtmgTTwSYIG8mwQ8aHabRHp710CydD1tgeaSEILfmJKP+LxKTOPh9gWfNgIsLOoFEXYfklwXqpg27j1EW3F+5gxlfNKI9MLKJo6A6d9pPBs22efnZNRWJKjU21m3Fbrs8ahQoZeVtbrjnzoUTiqoZ6dOolGSC5IeeYbHIKaS5UJMomJ5mWqSraYDCubCfmOjpaMxRkXqEDOvXL1x4tkYkYYRzTKU5mjnHG98Yxri/EeGo28gHhvNBN6mSR5JOkyn7akLGhKfuhZvaENNWhpMzV0IBOB2mQfSs7PHL3O6lEcM7tkD0H4y6dDgmGdyzRyvI9Oh0WUaeFoqalNLqPcN1Fs5T0LcH8/MSHaW3p2N3c3sxhNT3be7qOX9YR6Y0bdkoOeu3EfmP9BTtT18FuaODS32SGlXy5Yp7tqVi3Su4WTTEzDr1QP5Ny31dUXZRD4Ab2clZGzsHkW6BywkVatD4zFQ1vVrtUdyoStQt9VusaK/v/R0EEdXm+UQvgisjeDjOVDCmZiNlD8uO7XnA4s7cri+cWUQhLMWuzabJ5k0aiTfHsH7ZmltCzXnqOntfoBe5TiafNZWPMIvEBs1+5PDOjQ86eL453aRcwQ3Qrpzoe0pe1mmZ/qlDHOBXi7qGEKgB+62RFVU8m0WREox3cWXLXcIxw495Nu9pb2m9a5ycOLX+/tHr+iG35x7UPtf5uFZJvqM40n5ni/RHLn4qnLPEVxi0lnqI9VEbeUvocYYmTTuvG0ahzPlqocN3AqnqyB+1SeoVQ5/Dk/tRv+J3RV4Un8uWZMRL2yxQaFR5fJDQ6sVTvfDNJrpMvVI3j+hRWTzISsmrl40BjtkmpzXb1jcRW/LKXXqXXNDqu0+v0lWz3M15BrUasO2wwKaMna8Py2Pi37/3/W/TSNzMsL4x7IS+YhStmavSmJOy3dHoMV5TS1whrcm7BJk8qsXbc9Mcc9fq5aXE8YZyp/GaPn9gPuI1oibOqnRLo/DSQqZ4avcPxekla02jYbQymBmW6GWCsgnz4JboXZZhP96OSnx+Q30LwFHzy/d95rkaA1x+UZ3qI3w8wnKyvZHy534PDzn2eu74+gyc9H99lxp6OCqbwML+t4OaU+F4emAMaRfEIyk7xK9EjfPUyMlDD91q+T8cMF2kNI8lORWAEMwO+OcOYG6hJY/4wFo0hS+cG1PP1KvkBgN9X8jlW81uREKGNXL7lt55vBs5haWfNCJYNYwU/13SOoG4Y9YHTzt+KNK4OjOJaflykhrFOlnwbzmBTEdpqv41S35zjmFebxk3FX8f2UbSdQQfhDPYS2ut8G9K45SjmODi3OTjfwL5j8JwK1BXXpbFfAPaH0wgPo49ZN3YGfLel0R/wmXI9jb5R3HkaqREMDuNQII17R/HA3uOYvc5zDo91+p6o9Izg0++eYg0ewUm8g0dZNpH9Rszm61roWIfL0YClbIN6HurX4Qb+vwFN2IhObILNFf8ImvEkY7yOrUxjO1NpwTC28Ulb6QhTmYeSD+R3hVm7NWz/APP5isMaHp3uegDzlHnfNc1q1rfYc6Gc3vcUiycPfPOImG/jmTSOnszZqMSB3cEUYoi7FKr5TYw7W7RW4yjtPexL47P5aB1YKvOMi/YtZixoNwu/91GRMdk6JXZ79mWUijlPiiEzNhTNttbww6E0XjnG2+w/X2ZXSuP141zO5fXkKIb51UFkh7uS9bWFNZy5v+nev+pq/CqOGGAvFuIW3ulip72V9X4bw9zBULezjvdhJ/a7Gp12uecDLNLQ+DFKQRr7J19OlbMAb+CEK9B59s5ivsf4KGeOYgafY67z5DklK8ewqCaz9PVjqHgb3xChas7iV4A0fjVQwzGRRcz5jV8eHbhZ3ln+NH7jLH4bYMf9nVH8Hu972sSV1qIP/TlXygimOHx6sAy9bOAIQ0TZCWIMl2DIOL/d6QhWjhLfkrkLN7N3SNzfjz2uLKtYFjFZpe8PR/HHHo6UzmI5x1n8GduRoybftjajv4bjbqg+nglVmpV1qj8/irm+v3TC6q8cD3G0oHlYhOJGx6oL0/ibcdDiCytY+r8fxT+dwb9LcJ7BzwhHsYAfPiZ2se3rPA5mpSdNxcc//pFkBcHixMCRfNs57OusOU3aCHnPkF6MvXU+012bVZOmilG6fJQWju1W0OLMNofvGMqGM7SkCHvdLLPOU+nhNHC14DuuSBVpWnYMi7PmdBZWpKmGXfEsrcqYttIj2YkNfOiUE4CitW2Qb66DWI4hDvS7ONAPsVXu5pV78ASn4zdwL97FffgOG+X7eAA/wIP4CR7CT/EwV5mHyINHyIsjNBOPOpasRMni4o30Ia5ix/z5z+D/EC9oYMPW0Cd5W2L8TQ4/LnAZE+FqNpgYbm4gTVfvzQkjZ0/TdW/lpfTH2ZxPTKDUn6sIP+Y9ydypwGlqOMYEnXiemTOmkz49w9Qg5mwdpQ1t56i5s+Ys3QSM0Nb22roz1FLElvXK044i1J6jjs7AWbqZCwZ1jtCtvLyPrXEcc9pY0TW1jnLDjnLF/5djP0LU7Wq2nr0aXP4W4GkugM/w7nOcop7nGvQCJ8wXGfYlhJhbGMfYa192tLcE0+bjI9RyqtRom0bNH2M+ijjMJXeSRt1SY3lkdCW+kuX1ODWQdVezsC5NKj8eXuE3HvVchAAnBkkNHNoUySClKXoyT8mvMtHXsIQepydcI13nptYKcfQVZyhRhGzUvJlzpQzDE44g01A0e2O21H+KqfNY6NLyM5gAlgr/NN2Zf+KTLtaneZXHQvfkeVipfKxhfjs0FfRQPvRZlu5wznFWu9DiKvXvwyu3NN09FiQZtbzLbcR7jnTceczgNvtJB+Az9FTGHamTnuanldDoGX476lxfcq6fda6fd65foC+hmN6gE/wn71+lk07TUUSd3PydKimjt+k0pVH5v1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAB7jy50MAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGcAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQb4AAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAAAAAAAAAAAQAO1B5gAAAGRldi9jcGdlbi90bHMvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BEgEAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBQQEAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAN3o4jCWCgAAkhYAAB8AAAAAAAAAAAAAAKSBkwMAAGRldi9jcGdlbi90bHMvQ3JlZGVudGlhbHMuY2xhc3NQSwECFAMUAAAICAAAAEEAQUloigQKAAA5FAAAGQAAAAAAAAAAAAAApIFmDgAAZGV2L2NwZ2VuL3Rscy9Ib3N0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAAAAAAAAAAACkgaEYAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBRlVvbSgkAAA4SAAAXAAAAAAAAAAAAAACkgfkoAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAAAAAAAAAAACkgXgyAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzUEsBAhQDFAAACAgAAABBAI5pp7KKEAAAWiIAACQAAAAAAAAAAAAAAKSBojMAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc1BLBQYAAAAADQANAHgDAABuRAAAAAA=
---
# Source: cpgen/kafka/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=9990@shop-kraft-0.shop-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=shop-node$/cpgen-node/,DEFAULT
    listeners=REPLICATION://:9091,INTERNAL://:9092
    listener.security.protocol.map=REPLICATION:SSL,INTERNAL:SASL_SSL,QUORUM:SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    listener.name.replication.ssl.keystore.type=PEM
    listener.name.replication.ssl.truststore.type=PEM
    listener.name.replication.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.replication.ssl.client.auth=required
    listener.name.replication.ssl.principal.mapping.rules=RULE:^CN=shop-node$/cpgen-node/,DEFAULT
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
    advertised.listeners=REPLICATION://{pod}.shop-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.shop-kafka-headless.released.svc.cluster.local:9092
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
    # shellcheck disable=SC1090 # the shared file of this name, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
  node.sh: |
    # shellcheck disable=SC1090 # the shared file of this name, or the loader that serves older pods
    if [ -e /etc/cpgen/shared-scripts/functions.sh ]; then . "/etc/cpgen/shared-scripts/${BASH_SOURCE[0]##*/}"; else . /etc/cpgen/config/functions.sh; fi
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
          <name>kafka.cluster:type=Partition,name=AtMinIsr,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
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
          <name>kafka.server:type=MetadataLoader,name=CurrentMetadataVersion</name>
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
  checksum: "4656d99b857441ea8a30532618adc074"
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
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
    ssl.keystore.certificate.chain=${dir:/etc/cpgen/secrets/shop-node-tls/tls.crt:listener.name.replication.ssl.keystore.certificate.chain}
    ssl.keystore.key=${dir:/etc/cpgen/secrets/shop-node-tls/tls.key:listener.name.replication.ssl.keystore.key}
    ssl.truststore.location=/etc/cpgen/secrets/shop-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
  controllers: |
    shop-kraft-0.shop-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9091
    shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9091
    shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9091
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
    # /tmp/turn says that this node has its turn: it then waits only for obstacles.
    set -u
    . /etc/cpgen/live/gate.sh
    . /etc/cpgen/live/stopping.sh

    # release: ends the hook. An empty /tmp/hold tells `cpgen status` that the server shuts down.
    release() {
      : >/tmp/hold
      exit 0
    }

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
      [ -e /tmp/turn ] || ((turns <= 1 || now / 15 % turns == turn && now % 15 < 6 && SECONDS - asked < 6))
    }

    # stop_if_removed: if the platform is removed, stops this combined node with the others, after the brokers that are no members. Their
    # hooks begin together, so they arrive at the same multiple of 30 seconds.
    stop_if_removed() {
      local now second
      printf -v now '%(%s)T' -1
      second=$(((now - SECONDS + 45) / 30 * 30))
      has_brokers 1 || return 0
      await_services
      while [ ! -e /tmp/stop ] && is_removed; do
        echo "the platform is removed, and its nodes stop together" >/tmp/hold
        printf -v now '%(%s)T' -1
        if ((now < second - 6)); then
          sleep 1
        elif ((SECONDS < 60)) && has_brokers "$(wc -l </etc/cpgen/live/members)"; then
          second=$((second + 30))
        else
          stop_together "$second"
          release
        fi
      done
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || { await_handler; exit; }
    [ -e /tmp/without-jolokia ] && release
    if is_planned_stop; then
      [ ! -f /etc/cpgen/live/members ] || stop_together
      release
    fi
    if [ -f /etc/cpgen/live/members ]; then
      . /etc/cpgen/live/majority.sh
      stop_if_removed
    fi
    turn=0 turns=1 quiet=0
    [ ! -f /etc/cpgen/live/turn ] || read -r turn turns quiet </etc/cpgen/live/turn
    offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
    limit=$((${CPGEN_POOL_HOLD_SECONDS:-0} + CPGEN_HOLD_SECONDS))
    # Since when nothing has been in the way, and when this node was last needed.
    healthy=0 needed=0
    while [ "$SECONDS" -lt "$limit" ] && [ ! -e /tmp/stop ]; do
      asked=$SECONDS
      [ ! -e /tmp/turn ] || quiet=0
      held=$(obstacles)
      if [ -n "$held" ]; then
        is_last && release
        healthy=$SECONDS
      fi
      if [ -z "$held" ] || { [ -n "${CPGEN_POOL_HOLD_SECONDS:-}" ] && is_needed; }; then
        needed=$SECONDS
      fi
      if { [ -z "$held" ] && ((SECONDS - healthy >= quiet)); } || ((SECONDS - needed >= CPGEN_HOLD_SECONDS)); then
        is_turn && release
      fi
      echo "${held:-waiting for the turn of this pool}" >/tmp/hold
      sleep 2
    done
    release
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

    # is_planned_stop: whether a backup or `cpgen uninstall` stops all nodes at once.
    is_planned_stop() {
      [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
    }

    # stop_together [SECOND]: sends SIGTERM to Kafka when that second or the planned one begins, at the latest in a minute. A combined node
    # needs its quorum to approve its shutdown, so all ask at once. If one is too slow, /tmp/all-stop lets stopping.jar end its wait.
    stop_together() {
      local command milliseconds second=${1:-$(cat /etc/cpgen/live/stop-at 2>/dev/null)}
      : >/tmp/all-stop
      [[ $second =~ ^[0-9]+$ ]] || return 0
      command=$(tr '\0' ' ' </proc/1/cmdline)
      milliseconds=$((second * 1000 - $(date +%s%3N)))
      ((milliseconds > 0)) || return 0
      sleep "$((milliseconds < 60000 ? milliseconds : 60000))e-3"
      [[ $command != *" kafka.Kafka "* ]] || kill -TERM 1
    }

    # resolves NAME: whether DNS knows the name. Opening a UDP socket sends nothing there.
    resolves() {
      timeout 2 bash -c ': >"/dev/udp/$1/9"' - "$1" 2>/dev/null
    }

    # has_dns: whether DNS answers. Without it, every peer seems to be gone.
    has_dns() {
      resolves kubernetes.default.svc
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      has_dns || return 1
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
      has_dns
    }

    # is_removed: whether the headless Services of all nodes are deleted. They stay while pods restart. Unlike the names of pods, theirs
    # are rarely in a cache.
    is_removed() {
      local service services
      services=$(cat /etc/cpgen/live/{members,brokers} 2>/dev/null | cut -d : -f 1 | cut -s -d . -f 2- | sort -u)
      [ -n "$services" ] || return 1
      for service in $services; do
        ! resolves "$service" || return 1
      done
      has_dns
    }

    # has_brokers COUNT: whether the controller in this pod knows a leader, and more than COUNT brokers that have not shut down.
    has_brokers() {
      local leader count
      [[ -n ${CPGEN_JOLOKIA_PORT:-} && ! -e /tmp/without-jolokia ]] &&
        leader=$(value 127.0.0.1 kafka.server:type=raft-metrics current-leader) &&
        count=$(value 127.0.0.1 kafka.controller:type=KafkaController,name=ActiveBrokerCount) &&
        ((leader >= 0 && count > $1))
    }

    # await_services: gives a tool that removes the platform five seconds to delete the Services too.
    await_services() {
      while ((SECONDS < 5)) && [[ ! -e /tmp/stop && ! -e /tmp/turn ]]; do sleep 1; done
    }
---
# Source: cpgen/kafka/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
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
  name: shop-kafka-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQDd6OIwlgoAAJIWAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeXwcZRl+vuxmZ7OZtOm20AZKs0Baks2xASy0TYS229LGpmlpQkpTUKa702bIZGfZmU0bFMUqnoi3kuKJSjyitkrTpJVDUVREvC8U71vxPgAp8flmd5PdZjfmH3+/ZOY73u/93uN5j9lHnjt5P4DLxaIAyuBR4FVRDp9A9Y3akBYxtcSByI59N+oxR8DXbiQM5woBT31DbwX8qFAQUFEJVaAmrg9FYskDeiLimHYkmtLjesIxNNMWKI/1a0ZCINg5w7PbSRmJA22SywIVCyULz4A+LOeLVATlvFJLO/1WynAM3Q5SxiUqzsLZAksHtQE9aiVimrPbcPo5sh0t4fCiVfWzb2iYvRTgJctU1EhmyqCVTjh6PAiBJUGaYIncPU8aYYXA2iIM57PS0KsgREnP3NiYNsy4ngqgFh4/LhSock3WYuuxlO7YfqyklSK6E8uaMrsewEWoV9CgIozGAtd0D9uOPkhbHdCdnSkrqaecYYE18xK7iGUUNBeyd5crEUGrgotVXIJLKaC7nzCsyH7D1CM7NadfoMzaL9BW5N69JS8u4OA6ZbWKywhFKIROil6f8WghbZZB2jHMSKdhO22VWIt1CtpUtOP5AgsKtwX8hqOnNMdKCZxdn3+6I7tODldivYINKjYimtOxgIRi9Wt2l37IcQOgT57YrOIqbBHwJtzlJfX5Ns2ETZu0XoeKF2AbOaR02zKHdIH60lAt1FXBdoFlhRudRmJgR9IxrEQAO7BTwdUqdqFbYHEh3VV80Ig+/RCtwMElRa25t7MU97aGPnnBNSp6sVsgkNK1eEbWGQWKeqYw2mqxR0Uf9lISLZnUE3GB5nlFajZcXBbXSxYvFFheH52b8AYVGvbR546Vk7XQL9Ny7UBchQ4C12u6MIn8T7TZDm0wKFnw1RaEB/0qDNxIFo4uWYQK4LU/nYhJQ0Z2Mh8aTFg64WBiUEFChYVkLkXM5k1bUQJCbyYJleJYWj55V0qFDZm8bSvFPCdwbn3pAwEM4aCCQyqGcTNJZ9FFLdMkqK2UhJVjZaJrRTGO05SuFC9RcQteygCIZZYFWuvnOlM0jkzcquLlsjiVx0zL1hW8Igd5l7CnP2Ud1PaZegCHcZuKV+HVzLBaPN6dTiYZebZUf1k+8qZPMGMH0ITXqnidxE45BTKScuV2FW/AHTKGbkq7xeys+tmiyTB5E96s4C0q3oq3CSwqrIY7ZYpWY0zOxn7XZ+RTVzoCCvPaO1S8E3cy5zDFy+s7ithGwRGBC9xllow0a+ZwRF4XuXZ169rozL0yyb5LxbvxHpaMPHlkos2ynfN8m9TzfbJev19gV8kqMzePMy/amTKGuL5NHyb7EXxAxQelj6ti/XpsoFczjTip5M49KkbxYcYMLdGddjUn71aeT8SMpGYKhLNaHJrhLpuIyCGSRQpoedVHcbuCj1H1+Z1Q8PEs7QzpFj3B4mB2Z+ebD8V0N3H68UnmOMMJsWKEtITl9OupkJ0RuSl0sN+I9YcSuh7nZojAdLSUE8AYjsm241NnYGy6pZDOu1fFcYwzFRt2t3Egocc3Dsv46yzZfRGbfkwIrLfMOCWJ89qDoaRmpOxQ3ApRspCTSttOSNcokitnG2WSRNEN0yImKUgAJ3FKwWdU3If7GXaFN2613ALji1lDuswNuZw1NxKKaNkXhFf2YCP4rIrP4SHGjWxt0vtMI0aE5KWvGfzkNl34fEHFw/giRaEgxv5hWTBK0jf0yuL8ZRWP4CuZHkpWzC5tUM/rEwqLgTxwgx+PseNpaZEJ4usqvoFv0iOuF23ZkZZwYB/zSnTrho4uYjvXtBLead2P79KJtm22sAO2mf70lrzYbMl2z55tm/f48QP2ZwWUA9Io5T27runu8eNHDA656/o0s29aZEJIskJFrTgVW8j6rnelB/fpqR6Z+rgh6/pM9SvMSKWRRZ2nAW8r+EUuF9NeHTumd6hst6PFBrZryex1FRK5mpNOcdw+r/6uvRjRFRTAZ9idxoAuk5lMFrsYjgeJvtq5AqKvoZeSu/TbdD1pu6WoNHmxSKQPTG1wX1yryzaqda00fHFV6PVAt5VOxXSJLZ7MY94iD3Bpo2XRWyktuV3nF0/cXujD3wL4O/6h4J/yo+dfLBczYhiJIWtAz0qT+Q66SpNVk0C4M9+HWcIM060MfnaDdZ2WNZBOzv0VU3CwZzhZLFL3FimDs1lENdPsZvPd5sdT9IuYG+R+PMPaKc7Etx/Psm6LEsCmsZ4LYIq9hRCqKBOeXCXMl6PTdRcV0vbnTFU5mD979P9vuPlvZq6c++xcxq7GHQt9wseCIRQVf8ST1XjSLwIMcZYkk8Foh5jpQwkmupDI1SOn37BZEOJ6SIsPSc/Ysk1ROxIscVFTY/dkK6JKYOW87KSIhcxpc5MyfjPEaGVpK+Mnvg/L8C2o/Bb/Nmdl+A7n38ubf5/zx/PmP0S1/PmB42r5G4L7DrrvAP/5CU/KJzhqJ61X/oQQPgERbjwOJdx0HFXh5uOoPsZ1gR/zeTZPyKcXS1HBmxagBotxDmX7CX5KDpJTG2kE3xeegn9P+CT3MYGlHJyTG5zrDk5g+dFpxj73yAr8jE8vxz+neDW8KMPycX5F+Pi+7RRq95zA+Z3BC4J1E1jluQ9NE2iZwPMmsUZge9MkrhCscHs52CTwICJdzbnNdd4ab3Z7rRxl9teV15SHJ7G1DOTVOYGuESxrzC1NoGcc11YHxnHd7tGph0an7m4cx4uOunaVQl9Avaknn3X87l+Jbqzix9JFuJnvWzi/FfX4JSnORflp1Cry78rTOE9BhIP2p1H2DBnla8xPe2oqNZ7IuiMankCss/EkDgCTGCjj4ybB3fQkXlxGBdZub3wYFY2TeJlA01E5CWYmo6joamoexyubHiCrcpyPZrb8l2AN/XM4K/8KKHw2cbeFqIgwjbaS7mI0ct7MdSl7BN7TaFTA5m7tFMUsc6U3IRQcnkKV/D0s4u4edpfK8/T5lWuoX/P5G4xnYTbAFQnj9vC9UMbxmsbMaxyvH0ED16oya1W5tbO4Vs2FanemeEfh9YxNOyDo2mg1gXgZRb+cqq12hS5H2br1ElBs47MQauBbriySF0/gjZ5JvF0acORMDLZNayDv+S1+l2VwDz0jb7s+PI67uqSohNZ7d9PEdy8/Au8xDj5EeNzF1zg+cgRVpzC2J/iJEzj6QCPXPz2CleGw+14czswrG+U8R3lCUh6bVm0V4wtYT1U2MMo2UtUoY24TEbWZXtyCXdiK69DhqlsJ77NYqmDknNqKAul/jz9kpe+i9B6+V0oRGTOTI1gezg6PYJGUoOkkHgAKpVjgHtrOQOwixne4t3kg6vJuKZPtdvaWx/iWkNojPUYjF0blplxUjnRlnXBmYNZOB+aIDEya9MFxfN47ts43OvXE6NQkXS9ogy5KMlYQg7sQYvRtwjWUtZe7u3E1+tCDvRxd50p9KcqfRZUbgCFaioMpnvEp8Lt/V2bW+JQwHnsK3vzYHKsOyBqRlyolUmqYJb4kGJGPCgS/Oo6vHZkF0AykWnKgXEpQevAnd/vP+AvfdVz+K4n+7T6fdp//wWl4hFeUC7+ciwpR6aZrWbwXiGrU/BdQSwMEFAAACAgAAABBAEFJaIoECgAAORQAABkAAABkZXYvY3BnZW4vdGxzL0hvc3RzLmNsYXNztVd3XBvXHf8+rRPiGWPZxhZeiYttIQHyHuCFMY5pARPLKwbsHNIZzog7WXfCkCZt0r3TpE0a0pWmwx1u66StDE7jOk0bN2marnQk6W7TvXddj/7ecSABwuaffj6gu3vvN7+/8X7vqctnzgJYxxb64IBTgovDDQ9D8VG5V44kZK0zsqvjqBIzGTwbVU01NzM4g+X7JHgZZlpEaVNNRGpTKbm/UTVMHyQ4vShkmCXHe5WUqRpKvCpBO4qmpIxCTEORhOkcxZjBMC0roUlOkuhOhTQtDTaOV19TPnHJh5mYJWE2RwnmkDVxpTcSS3YqWsRMGJGdumEaDG7VVHroWTa5TEu9sL2mEAGUSpjHMR8LGIrGbjN4SVhKNvUUQ0kwl7vBXicJi3CdhOs5FuMlDP6JJAxSl2w0K32mheRBwbGEYymWMbg0a3lWMI+3EsrHhCVqplSt00/RC3NUoJJhTo/crdTpWkw296tmF70ZpqwJEMYAOsw4BlB7yYcgIhzLsYLBR7wp0xCCGGbn4z8oyFdxrMYaSo6EonUKUnKpQWys41iPDQwFRrrDsDiEmIa8WmeihmOjcMHVRVETUdjMsQVbSZwcj4/TPxK8g15sYwjEdM1M6YmEkhrNsipN7lEMIWY7Rz12EOSqFlf6dh2ZRFSDFzuJSNPjSpUaF+a/lONlaKS1XjmRVgTjtZLS9sYPhrAXuxjm5lh2LK2n0j1VvTolgSHhRopxNjPqBE3MVHWtEC0oFZW4h2Mv9lHCmXrUBm9sUuRE7ADHTYLWLWBOetFKVrcZoQr6F9vtHIdwWGwnEyolVzBPLBvKWycuCvxkjg7EGBw6IbAk2DrFGlI4joBs9lD0ahMJilKwMZ+/VhBVsre6cktbPFzmRTcDhNU9HBp0Bp5Skgk5puxQU6IA1+cxfkqp7cUxMqe1rbWtvV3INzhMId9nyycrvehlYNVit4+jH7cQ/CKEsqpRCc3L1VzXJaeiyrG0osUUy4dbyYfW5ZUbqtrDgv8VHK8URST1yGasSzF8uAOvkvBqjtfgtQyLLUmGEkunVLM/EqMuGTmwZvmGOtEuj6hUvwpDKbXCaNoCuTZBaaPJptqrNIvMptwa031yABXov14E7Q3UfIJ5g/Mm0XvfPKEaR5vqW/E2CXeK/H87w4wsQYNmKp2K1frGMNrrNSJv7+Z4hyhbD4EjJwxR2vdw3CtKuyAma7pGziWEEfcJhLd6cb8wc0v1oVsryuuaNwVbD1WE28PlPrwH75XwPo734wFqbFkvUqSqL9IimwIRAjim9yTVBMFVOXmLm8hYIwLyIMcH8SGSngWagrC8hVhjalKmrA3ZAPZlYyWnza5IH5FFxtCSwI/ghISPcnxM1OLSqbGRA6RcxFR4/AmOk/jkaNYQ0qsmT7oJrjUNM1kh/jTHKXH8SKpR35M0+314GJ+R8FmOz4nlCXg2jSh0HaFGKahPcwyK9u3uTOnpZAHO4BEJn+d4FGdHTqHhrNIpoAS/a/euXXsolo3jt6wWdY7jMXyRodDUG/XjSqpONpRsR82lzlO6wqEvcXwZT1BeUY9T5B5RjrkIDK8KBnpQC3bgKxxP4imyy1RE31h5jew4ktas+om0pJS4VYCk9ml8TcIzHF/HN8ZgNkYbNQlZ67cAZLg+eHWZ5Qf9cIJaxLfxrITvcHwX3xs5CjTFpFJSzNp4PKUYVOOcUoPa0rZ+kR90qORzwW7I43hrhILnOJ4XqVhEYsQsZO9J+AHDglGuvVq3ph/XBEF9X0xJCoNFLv6I48eiat10cpmKFz+l1hjy4udUx231rYeq2kNtN4rIvsjxS/yKMs3uowzbJ83Za+RyrmOE6vbm6OHm2qZ6UtxAg+LINLNPnMdOmnoc1LwbWg7Xbt++uz4aFSsShbuOjnCG6Y2qpjSnezqU1B65Q+SnLzuMZstqZO6c/AjJdk4yIWrKsW4it0UWRNVOasrpFL23jZO4caLE0OYpqMnDt7lm3LE3ycE7CasnppPjlE4bbBlXPXbymXiQ0BvNDcqfC3Z7y0q6QQxdciJqf48SUyASck9HXC4bNqJsOcOyqZ3gQmlUT6fEyW/FzxrnqwQh9Z9tum5SFcrJJsXs0uPGdA9jPuZgTonRBaaCuWnez8pUtV69W7FFD8/HO+QYjeL9DPflmmMTDgvdKWvxhGKUNep6dzpfikzGuKc/mQ/HyWenXBF1ciIRpVtGjZeJdGbVkYiXFdAAxraSk4U+xtk0iRVxNp0VjwwSufyNFt5kiHxkxMXCntyvp///Dk99c1jl1XmvBlIxBCozacxgszj+i4vFWOFldBd0trJ26qANGiVmXUI2DMWQWCmNsFPyXWLzGRZenZQqa5iYrksz6cChhoRS/Bq/ofn/t9bX7+j79znff6CbsUPcrmnlj7SygJ407cIdOg32EL0w/Il+PdbiLHjxZ/yFGIiUlcJF68Djj0C66TQKmkJ+3xC4g85o/xDmMjRXDmEhwwBW00sZwzkEq10BV/gMQkAGVQOYW0GfGaz03JzB2kFUD2GTA/tPXHky5K8dERUeQp2DhLgrToX8N9irDWfQBDSH/M1jNArxts4q8WYrdQfclZa+kgrrbeVYbc9UnLKwEI4uJheBufQbQCVhFcU8qHTxvoWQeRALaWJYhL9aOEmXEJDE36K1F+CYfQmLJQTpawV94W+WwL/TraEEc4bxwl2El4ue+228GkOPoYUMDZ1DyxB2MzRV2LbPrbBMbw6TrdERK188gYWhJ1AaDtFiBvv9Bx0ZtA3i5iHEiSCc9cFvqSkjH5agmu7we7HMsrkYrlGbL2CBo9Q28x9kJl107QwI0jAggl0c8nf5j2aQ8CfFI3VqXDKESf4/8S87Ge4mLolWnw/70xkcvx887H95BrcNQHKdgMu5yXa6may/XYTpPAoG8boTcIs4kfMiSLb7W8SbFbpAtSfgcQ7hjQ7MH4C3WCJR7kG8JYO7BjC7MuBxWXs5KD1KdEWV4UG8cwjvcuCkf2AQ7yadH8jgwxl8vNpNqfgpC+OAO4OHBlBcGXC7MsgMCwg/jKEMvlDtIbLH6YboOYPzwBC+SqJG8d2M6fQboSxZjuuwghBeSVfkVejGatxGz9uxBndiHe7BejyADThLUTiPGjxLKD9HTxGLDnC/cyu7jACzAtJSS/8X4aHQXCGBkoQ7KJ3sPVqkF9CX44oYKfJtOmiTXUApZV/RRVRJNC7/m2hdFKv/UHzvHY3vAfJCdIZFIStSA5gVOoNvgmroW04qjO8TxKFTjaFTVpDnUeq/YLtdBDHP1NHKdkr/esuNQjhLt5It9P9CsU80O1vLWtIstJSEbEgH8UP/T/w/y+AXlBUnR3NpWOhG6kCbKG830tclC+fLEJ4upMOGKJnH+vUyH5xsBvOz2dZ3CZsLcTFnLMDmsQUI/A9QSwMEFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc51aC3xU1Zn/f3ndyeTycHg5UXFASPMkCqKQWDAJAQfyMglBiEovk0syZDIzzL0TiNb6WFsVi69qK7a11mpRay0gDAnUatutu+tu9/3qut3t7nZfZd+vLq5C/+fOK5NMgC6/+d17zznf+c73fpzw3rlT3wFwo4y7UYBCDUU6ilEimLfHGDXq43YwVN8bHDFjvYY1LCi5KRgO2usEhZVVfRpcgsuycLcY1lC7EXVDQ2EpyqBrmKVjNuYIFg2Yo/WB6KAZrrdDVv0Wc6zHjsRMS1BkmWZYMKcti4c4GtX+y3R4MI+H7o6EBsyYYH4SKByM1O8Ohsz6LsMeanQTcoGOhVhEZKGgZQuqK/MBVuXf7UW5hit0XImrcugMREZGIuH6llDQDBNnUcw0BgS1F0LtUN8Vi0TNmB00LYeJq3X4sERQGjUsa18kNkCeF+YH13CNYK6zFDLCg/U9diwYHizDclRo+JiOSlQJPNOPFxREdgsaU6RN2tvYP31qBjGUoUZHLeoEWiASHiVJlEZ+Zqn4ekGFs2SZgXgsaI/VbzLDZswI9aTGrfsDZtQORsIarhMszVLhD4XMQSPUFBuMj1CwGbhSrML1GlbruIHWmCOGMcs2R2hyZow2sCBJEinqIjs2mTKNEdK/Fg0aGnXchI+njdfZnTlA4B407XbTsoxBk7ZUWTVdNh66wnodN6OJzI8Yw2ZLJBww7G1Be4hflm2EbaqvIo+g8yBzowUbNLTq2IhNaZpy6aawo2oUInUL8mHtc1Msfh2bsYUmaO4PKkus9Ff1udAuKKu3R6L1luNJGjoFl+eqqy0YHu50mHfjVnRr6NHRi61pWjJwG/kgXyXEbykGV+bVe3/bTNgbq3Zo2EYnnhIzXNhOTTruVDdsjtUlKXWjD/0qytxOT8jD9A7FdRnuVCB1xXD+zXtY7dqlIwA6ocsKDJkD8RDVWF7ZlidQNW7erEREp5ifcbsV0YynKZca0hHEHiqAFEVCo0RVObNacwXhQojCSjKjUIV1RBSq2SlUPcFdIW7WsFewPHe/YRPvrridlHlTeqTUY+mwEWdADdAybHNDMGYGeERQaab7khQyA/L8TGjYR+nki0NujKJQPe7ScTc+SWuxHGGkIMY6jBFF02WVk6Nej2k3luFTuFfDfTruxwOCWTmr1FrQZoQgS0rtk/f6U/NE8CA+reEzOh7Cw+lQlwNCfQ0ZVoe533ZS0A6144COR/FZ+kXYmc517M5deyhGcvuYwJubhFpi5gAjUNAIWS48QUO1rNAKmqmjWPXhxlI8peNzeJrEm+EBS8WBGRx1hwL+vI4v4FnaRsgMDypQkuhXC8/p+CK+xCRgxXclhalk4PfnDUGC9Ur6X9HxAr5KJ2c4to1g2GLSnHJ4irmqHR7mbm56CS9r+LqOw3iF1piV3tat/g0MfzEjPBAZSQ48ORpQc41q/2s6vqECqMuOJOlRlHxTxxv4FtmKmSMR5SkV+YiYPuXCUQHcOIg3lS8fF6zNI7pLmanq86BQcViGkzrGMUFR7mOaMbuMIG0imNc98iCe0QDynZkPp3L315RMvq3jLXyH2rFMO+0YgjWXxF8eUXlQhPUeCmm9C99j7lGmaMfijMaOMYYizEJOGB/Fr+r4gcpPZYPZkz0oUdK5Fb+u4zfwnkBX1UpTKNQ8ZitfvTx/Iu9vLsVv4YcaflvH7+B3BUsyUIEhI0bWSDKNxogNtCTHxOX293TuXLNm9dqdTOzlbdN2pCAbld3/vtL7HwiuruxvnhlSaVdTnP+x4Io69a+5dZO/w9fS2t3r3+hvaeptdWYVxj/V8SP8GQ007RXcMlnoCmePuTduhgOm45Vl+HMdP8ZfCIrNkahSUnna9DO1S7ocJc0/wV9p+Gsdf4OfMsTl2kuXqkL0gIqSu4NUiJLsspmThuNZbcyotJq/U4Hx73OcUq1o+Md0cZQhRuGvv231tWtbsge5cQb/pOGfdfyLii8L85OviungXaYHLvybKmL+XYWLfDFGoftPHf+F/1bB3bQnndQatmOU0eoZDTmXzkk7HTWWJp30f3WcxQcUueOkgt4LOOh0LfwSNeuHOj7COcW4oQJT3QXOmVptqyrjIPWJK0UE9Xn1OHO8KJNCKdKkWJcS0XJyHbsXBv5o3J4SDlKefkmRU1FWqotbyhh1g1ZbcJjMLa68AD3K1A/KLF1myxyVM4bMwHA3S/J9lvK+C2zcodTmxnpGNvHoMk/m80g7oioIpsS0q1CeaqZRk4XsNvpbaEFyuS5eKU8GIr9THAfMbO+V3tHfMqO3ueRKVUeZMXYbCuFiXa4WH51kMMckBdfP7GQzm6OSx1JdrpFlSh6T0VVMCwD5fK7RLRXyMU0qdalSeXjxhc9T5fPeOCWqSc2kYt/fme2EhM1VeZaR7jhVMGJO7oCkXpdrVftTGInbHtr3+lJysUqX62U1vYmBM8hOwTNdGgrsRl3WKLBCli6MONKgS6PcxPGgqr6mRIKMof1E1ql967NF5sV8fqqcpgqT/c0o56lmlQOkSZdmaaEO7IgKzk2xmDGmmpiq/hZFZasuG4XtkWZHUkuVlf15nCTPnCZ+pqz+ixvCGdmiS5u0J9M1CUtFuS0X51hx0d9y0TPYbQj7r8LNW3rUcbcq1+jO3hZcyHAnJZ8z0qvLVulTFxkRddtQnnUmf5ghJdXt0qf6lL/epst22cFaSJUCRsy5p8iU1lN7lkdZH8gdutwpO+liySajlykx6emjl1pCzXTF8P/sQsSY1rV2Rs1wpmuVgC4DQgLnMJZ1xu2MEASbLqkpymJrzMayyYgcuQ/qMiRBupiVTKRXVOaHVZJ3y7CENBnRJawuyubnA1TOGopYpibRnNuI3qFYZJ+xK2S6JSIxXSyhymYZAwM98WiU7aNlDmSrtdwd6t5FRqdJqyUSHUvyVyr7ZUyTu3S5W9i1+XLhMoVcBp7e0NTb2e5v2dne2dfKOqTtYjsalUI+pcu9ch9NNNkLbL+A4VxYM5PwzpDfR+UBpZdfEdTMoI98rQJzelfT1p7Wne3+tjZ/j0A2U8bp+5s+IxQn2aU9wcGwYceVstfl3j3e9Es1DusaKYqWyIAy0bZg2OyIj+xSlxC7lFe5M8Fd3XSOONF7YWW+SzlSPYsCDwyTgNRmjQaR3FIYi6vrq55IPBYwk/46O3OFukIhY6pujkTYLcSMaLtpD0UGrDkl8oxbPi9f0ORZVoNyiMVq9txgeDQybKaOT95ybTTUfQPD4rOT7S8FmER6Cy0iZFrL2iKR4Xj0wuEhZ2PvWDRfXZcv0E9H0WKEQj2sI1kwfFFwc2t3d2d3gy9ghMMR26du6XyGjznP5/iub3csMuKzh0xfV2u7T1mT5YvsJkSPyZhnN/jEJV9mDpWcbt8mfS75Cmul3PlJdcMKJ/u6hKXAwlygdHfmkq9NW0tfP7nkZfYT6bVJ04dZT9WTplcZSWRK25ek6hs0nYBRR5hv0sZk0vqeYcslbMxnSeY8Z4ptd+e2pu4Of8emBkcUWekMm2bU8gVtyzeJtVrfLjNgxC3TAU4Kyhe0fPFw3FK2SKHRqfzhsBlrCZFyk0XO8fTd1sWsRJNEuniaEZTFUxIY17HoKQDYDpfLg/JpiHyGowLshEf9MYDfHnWf7rxnYw7XH1Lr8jBrWKgLQ34/wq9bUOjg8VWfhFSfhrb9JEpPwF1dcwJzq2vGMX8cl5/A4qOEETnA50Kou8ZrePIS4l2G+Wz1r0aFPOpQI1KNUvmsHEzhDxO7wr+8unBl4VtYOo5l46g+jEVtx7CyJoE1p7AOSKC5aBy3HHVAZ2EuVqTe1xKNOrScjTtQzbkVnK3BZagle3U8vl4e44qGgi4Na+flUPE4NqWoGOB2hXqlpy1FRJtijd8d4+g6hCtPo2+757aik9hxGmXba07ijtL52JmAcdSR2gFHjkV8rqL8rsflWE0N3OAc7YJ8iOs0lhnZs93qzyz8Umcv4cnCd2m1x5zAYAGOZERZ4iysJYratEIK3uBsGQFOVXuGJzBSABIZHUesrZqKaD+NUSpof0dtAmMTuEfQUOQtmgAj/yG5R309IngHSxuKvcWexxN48hBe9BYXeosTeEaNnxlI4FBDSa235BS+rMT+/HPnv+eMXkyOUHL4/NFxfC2BVxu00zi4Pbv4OvHWKkzqw3PkJI41uJzVE0CNt8Tr8mrjSEzglBD49DZn6W3Aq2VG76RHdQR3Pg7jByT0uw6hpx3k3/cWn8K76jxOvZKh/bsZ2k9j6fYkZMacfu0YfvMkfq9Bc075wyQn537m1Tx/lMCfKJ7O/Xgc7zc4FP7lBP6WYiv1libFhmvUlyO2f2hwkwtXAj87hX8lre4E/uPw+R/xtBqF+H8AR39el+fIOH6e4fTwuXuVMdWN4/+qa/nImswBLOVzHS12PRbgZlyFJo6a6XQt6McG7EMr7sJGPEBDfYyzL8GPN7EFp/l+G234IdrxPjrwU3RKEbpkEcuKxeiWVeiRLeiVDmyVHvRJHNtoO9vlafTLC7hdXub3q7hTXsdOOY5PyAQMx1S74TqPShTTWJ3fqPN7EPgIt2pYyt8HCH2E3cnvjzBXwxmuf4Cq83Tx6ds+IJ+POnZcQKNfQat+Qtm0smPSVUyvBF6pPo7FaWttq0kJ/ematKm2U2TnOwjkrq2bkIJCzh1URv0u5tR5ixLiOqRs8r26usKE6ASbW3tK5qY0ocx8Qi5j5fKOLBiXRfPkioRc1VDiLalLyJKELH8OC5wtdYoI+sz3aaE0unkdx2RFnQo+cp0TfA6fDx4l5T7q5Wly4rzJT3JcSw096cw7b84nx7UpLTdTv4BJ6EH19xKGhiAh9lB/w7gDIYbkEVgMhE8ixt0RPIMoJbAXX+X7Ja4chu1oZwlKPsQsCvYc1jgaOMjfWWxuZmD7AHMobMaVcXKejGljJFgFxfba47KSdt1QpGycEqEUOHWDt6hwQtYWKLsel49TIDdz5i2pmJANnJRbErK5uiYrS28xDfjn2diUjLj7UcqDZtNKy3E3buS7AZ/M0blbXRqmSKpnMlERbc486RiXri3VwpzWU51FOpsAwH00jPsZyh+YguisY1AK0fucVcZzZ/WEbGNjIP3ihEG5vaOOPHxiXHY1FNV4i2rJVUJ2K2upUMay5zAWUwQczk8NdVpDsbckIXu9xW/XVRe9JfHthcdkX8+43HOEEr0SFVglEbK1Hs18T043DzHmP0yIRwhzgJH/Ybrio46qGlF0nhNJjzjjKGu5JsMQTSLnyWXJlAVOO2uus1M8xq2u5VJMP0/hqNR6XXWKxfaaWsrv/tp34at1mPF28NuT/C5rKHL8Y2/d2yptljIXl/OUq5mZKzJ8JHP141x9gutPkq/HmVKfcnioVzyUq//K4Lh0hvoyFGWm0nRrZ6nAbHorlCedGPeUfI7vzdAZeUSec55fcp7PO88XnOeLzvMl5/l15/mK83zNeb7uPN9wnkfkGNQfQkTelBNyEt5fAFBLAwQUAAAICAAAAEEAUZVb20oJAAAOEgAAFwAAAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzjVgJeBPHFf7Hlr2yWMAIAggMEYRDtiyLcgUsB7BlAcIHLjIG44R4vVrsxfKuol0ZnNLQJE2PpHd6QJpeKa3b9CKklW2cOvRK2zS97zu97/vOl4S+Wa9sYckEvg/N7Js37/3vnBk/+fzFCQA34hkXilAswCGiBKUM5celQSmYkLTe4P6e44psMpTWqZpq7mAo9lV2CHAyLLSY0qaaCNanUtJQs2qYLghczhyGCmtV1YMNQ6ZirUe1ZNqMmSlFGijDXMwTMF9EORYwrLJ4NWKW+6SUoZjBmClpcSkVD09+GwwlB9t337qNYVlzHrPNFHJhIRYJuE7EYiy5wgjSqmq9DM5exeR4SN5K3+yCKrsaXHDBw72xjFT7uhoqO5yooOnhmi0btruwEtcL8IpYhdUMay1BhiKnU6o5FJSVFImiH/WYKkumsluSTT01xDCHtEc1g0yTFYaQDSAHYKiy+ZpEhTiANSLWYh3Dol5FU1K0mMNH9gVs8WRejuOzGqyohfVEgmKr6lpoDnyoFFAlwo9qklmIidynmlyTnmJY7MuVFLXpJKcGQQEbRLwIGxnc+SwMQp9ktConTSuVjvAdm0VswVYGh2aRF2Vl5yRgSAAFf+XV3SOglmF1AZ7DFLQcvjmow00CdojYiV0M86ZR8hwmXFI8znCdLx8Fx1uHBhFhbp6gGpGBpDkkIMKw7kq9e6yoJGL2d+SkrCS5F53Yw7DE7FNSilc1vJrulaeBudCIKM+6fTPUZ/OjowzNaBHQKmI/2hgWxJXBoJykFAiaCSPYpgwQ+qZIJ4MnJzwppVc5GWyTTIqBRslzADEB7SIOooOwzMJH5g1IpkxAGTblYuFVElNuSyuUxlfk0+T2lslNpOYwOgUcEdHFfZWnpiUr3HFM1eJO3MJwkGyo6VeGbMekNVKRGkqaStxrUTVvW6Sl1ivr2iD5zKua3hOq2eft1pOKZhgJb7JfNrZ5A6ae7KdB063N3S5sx60iuiExiFSCbemehCo3KVSRy30zK25qkVJZRlyAIuIYerP48/kmZdYnenWi9w3MzF47cC6oOC6gX0QCA9nWZDmjQTKUrZspCUlKizqgNCqyHuduqbiiwibZ1tirlnN1EUncRj2pN6WnkzxhogU1GzAFpEUM4gTD0tlEUoePWzNe2wUyr6uBO2RIxO14CYOL0EY0zk6F4vBZDbMZLxVxB04TIisQ1C+ocVLr5It34i4Bd/OG+fIsiClfkhenemTNNXTFaX7qCq/IqzwjqcjBtqZwbJuNkPhjRHPhHng4kleLuBf3MczPds62lDpIA8M2X3MBWfb+PBz2Np4sTryWoSgS5kfQ60W8gbeVUqoRKWE48SZSFdtbv3HLVp6ukXBjrN6JN1OhHuCTtzLMnV4lkgtncFbAA9xZb89LvJjaq0lmOqVMt/ir+WqKPcTFvkPEO/Eu3sjpLOdLDCtmmpxjVWUH3/QeEQ/xmDsM2sAJ50S8D++nJOBSOpSUemyIp+uslTQp5gMiPoiHyS2D9g7rWD3ixIepZ2cLP64rvPRNb4+S0LVer6l7+ZKcMnkFfVTEx3A+N/tmqxN7lYr4Aqg9P5qXc9NWuvAJZASMiBjFWKECmdI0T7Fm7Xr2OrGYW5AfAzfdqcZFPIZPUvQGpH4lrGvU3Q9ReGnGz39+oVk3e/RySQIepyDlXab2p82pQ92FCRTz+vu0iM/gs5RYFlzBF7WLbwJPiPg8v8q4TpD1inUF4uQvingSX6JQWGS+pashGuXxmsCXRXyFh32OqU9p5fSv8T1f51Uf5ZeibzJsCfB/DZE90VavjxLYeyoS9lbubDsQ7ahvj3jpOLIYfF1HA7f4K615pLWRH0PfFvEdfJf0yvpAUk1cPacLHGWEImy1rPnNqqa0pgd6lFS71MMFifIV16E1LyCXH/whXommJPe3SElbimvq3CYZZTm1t+8a5NUVus3NuIqEdpDW4n5+jhwoIPJaJFylLQn4BbWlrgbyk2ldrWquVu356qlT1MkJ++LviunplKzstuLkpKtGDeenw6xB103DTEnJFsXs0+PG/FL8wYU/4k8C/szL4C/k/mnRqjao9yu2hsnKmOr+Z3JdYDNOCt1L74GEYqxp1vX+dDI0m6fyN7YPJZUC7F0F7nb5IsJSIhGjyqD+/jc6HXLyfGZyu5grm9gF1iBGNTpqwgnJMHg2ClOHrmB3FwH/zj4kXsh4Af/N3oRnZaU2O8mMDdQXiqgh0cuJXxlpJtA3vfKI8j36WkEjo7GkagTsEYvx+/RbahGXwokf4IcotlgfgoM2AkfHIXSOoKx5HK7OqgsQM3CPYGmLe/koVlRncMMY1jO0BsYQYDiLFTTZxHAJN9Y6/B7HJWwfQ6gIh4YvP+0fQz1nmTuOxk737hHsfdx/njQUWRiWEQpgOWGowBICWkuvniiux83w4ke04kbx81gnoE6AS0DNM1jtxo+J7iDsjfiJJeentPtp/IxmZAFbS2tOoj98AU1VGby4hdAeesBWf7OlPoOjY+gh+KPoqy7JQMsgVeuodtDsCSz0OCYZTjI6LU7VOgKjeNk47un0OEbwygxeVVsScL8mg9edhdP9xmG4A+777a+3DINzv6221FPqIbkPekozeHet4CnlEjN4L5GFDIazaD7E0XhKpr2xA/Ppdy3hX0ez9fCgEjegigLsxzZUYy8COIIgTtCD6hRR76Yn2L3YiPuxCcPYbHlsLUqfhUfA4edQI2ChgJ8/yx+yF+buoq/n+MvtDNFynOjEL/ErO1OqCAhPCvcoPlI1hkcYMvj4RVwEzs9Im+30eKaLoL3vPso4B427S/yOTQ9CpN/y03eQO4q7bxrHBGXSpdZAieMx5yg+lcHnAv6KEn+Fo3tTdwZfCAhVk9TyDYEMnqL5zPTYSTeuXZQk9eSWBjI1TO+zRsvYhShqY5c5O9nEzSpi1MT4CWkDG6a8LqZxn42ipXpZBl/1T5SfPoel1f6JBbh8DmULcNcwShfgTmvNoom0WO68nQg0sX4JIaXSU9PgVpLRoJg4KWPnYh/Fqonyt5mgtiCCVgvgejguUwiLmYVvAjROXOZ/iMkSCPgEKyonIb+eqtdVloeBMvc3RvGtR9E0s2YXk02/sXD8Fr+j0UnU39P/v+LvltOK6UGg4h8oo3uPin/S+C/8B/+D5/9QSwMEFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzfU+7TgMxEJwN4ZwcCYSClgoQNLjkA9DxKkAiEr1xVpYjy3c6+6Lk1yj4AD4KsRcQBQXbzI52Z3b24/PtHcAVDhUGhNMFr7RtHEedQ9LPHGqz8NFV0fnI6aRaN77dKAwJs6VZGR1MdPrpdck2E0aO84sJHRN2zi8eCGW1ttxkX8ekMCacbTWJbdf6vNG3HLk1Yf7Df5dFOK+71vKND+J19DfGZW8j5x455bs6ZYV9wvH/0QmT+yjnroNJqafF9y8FQdKiL5KvdlEIV8KGgiOZlNIPsIfJFqc4ECzRq6aYFeMvUEsDBBQAAAgIAAAAQQCOaaeyihAAAFoiAAAkAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNztVkJfBPnlf8/W3hsebhkQjAQEASCLR+ChISAcTiMEwy2oZhA7CSEsfTZFpY0imZk7JCQO6RJ2jR3IGmbHglpSFpIsGxgS9J2N+12u0f36t7d7XZ3u3f33m1z7HujkWzLMrC//hZ+nuP73vG9+73Rdz86ex7AGhqZhsy/Ii88mKahRIeGUoLvgDFgBO1ITAW3pJKGHTHjhDKzp0OFzHjYIlxeta26dTJQgxdelGvQdUzHDMKisBoIhhK9Kh60o1Zwl4qaRjgS722O90biiumUrI/EI/YNQrAQueo9XszCbA0+IVhBmOUARY14b3BH9wEVsgnFVdV7SnEZAWXM/HId81DJhw2ZsUTUiMQZwtc6htVhJ5l/g8i7QMdCXEHQbLPdiJuWQ2qbEFmsw48lBG/CSFnK3aRtGq4kzHZopexINLjVsPrajIQXS7FczncVs3LFcPZ5jyUQglU6qhFgVqy+nkgvU5uZB6ehlrDeTPYGjYQR6lPBfqOn3wiyFDEzHrRUKJWM2ENBy4oGt6geIxW1O6xoRo03GiHbTA55UYPZwiyoYyVWMTOV1fINrb8I4QahfI2O1SJgWUaCVFJ5cR3WaLhex1rR4jjLdAxZtooRSuOsud1sUDlVg471otMyPkOoX4U32RrY7pUTPaQpqcIqbkeMqFWKjewWfK56O5mybIuPouqjZsjxjHJsRpOGLTqacSNh+gRlsiF7Fdv9qqrWfHdpqJ68JC62VUcLtvGRbTPjIYQ5VdWT/UZD60RRneVytGOHhp06PoFd2eiJR8xgTySqgjsNu49QZPYQGqomk7x18pLLeAKFBmGyW8fN2EMoZ/lu5J12I6YIc6umRNjqxXZ06ujCrSyc4tjdG5HTXFbgINVdpbidY1ZU3q+GMgoPqaQd6Ymw1vm5j+NJwx2Euqn8KeMdQXsooSw+hWUdNJNhOYOhoxshDvgoe6WcgGOtRTaUjh6wususVLflqn5uVUtLAeWLG0V0HJD4LkkkVU9kUPJNVEcMnJ88thrMt/pEhY5fKgX7yawJsvKDF41I6rDAhDxJZYQJwYL0pnRbPmUjBnQclFOWGym7z+QAiyhLSA9JmriLsLYAzUtZyWSTu3Xcg8OsA0slBxQfccEFjiMauk/H/eI2GussZRlRLx7EQxoe1vEIjhAqJjqPOBYnjRlhFVW2aulpHoxw+I2l6IleVt2l4ZNZGrzTsqN5MKQSEqQaHmdzTOUq2+UlB1uKTxEWh4x43LT9oni/3af8MTMVt1XYz3UnqWxW4WN4UlT4GULgwirc3Zc0DxrdUdUg1eFpFifKUqi4StbHOWjqy/AsntPwvI4X8GI2pJ0E0sopJspR5dm1Y8fuXPEYt9UgbntMx0t4mS1smzcnEirZZFhqzPfGQxfwPS/24XM6Pi8ZZ9qAEU0pcY4v6PgivsRmjVitkX6mtqjqAnat7hLLvqrjNRxnKkkW7eDFUPYIyld0vIETnA2yFXKKbLBHw1sskbORKxM3iQaNaIf7Ps7UXyPMHyOyi+3GiT+378UpvK3hHR2nReiKMcgcCJdbzmptyrKMXiUqTusYwSh7raOhHT0XT+g59W7HWR3n8EuMHLGaYwl7yEk4XbJzXse7eI/VrO5MsVbypM9S7Srj8vZNHd/CLzOqmeJ8cFlr1sd3MhubmSkj1uDj9ul9Hd/GdzhCYka/ajLjnC0lzfKTZRtxiZ3rLyngC8ryXfyahu/p+HUxWkWBI7CQCXmLxkW839TxW/i+E+ts3ZBTHpqaClD2gfC+ht8lzJsY1jsSKr7DtdqD+H0dP8AfsKMfZIOrbHG8vWAuGMekqc9IdrCGVTyksiWuAIfCpa4Uf8QBKxv1EbPejiXCkaS0G3+i408l00v525k0OezsIR+K8EPRvyP9X+j4kZQ6Lys+aTvFrhQ/5mCOm3FVir/mxktSfiga4aCol+wskfcTHX+Lv2O6Tm+yS0KJbbb4QrHUlQmmf9Dxj07fkM0uXvwzfqrhX3T8K/6N7TWRwlbTyaReIzwgddWS5H1Nfss4pV9ksgoz4tL+H/hPDf+l47/xP66qxrb5OGwqbqHN5LjmwNlucdeZws/xgYYPdXwkYeKbDMIu1GdY7VxTGZagE1GRKNIpshObo1wj1UgenaZRCYvoqHK7UgmWd+WFNFm4yjVSqU5lUkOnOW0Hp0wql9R/gls/mq7TDJrJgZmQwLy+QABfUucnbGbr5BM2xZnqT3N0uozmii+MdT6SeVz0XCaU7eAt165c2zQG1+CleVSp0XymSQt4Vpgo9U5pindNmQkuTDqfPyeAAV7froYcrldwE0SLCPVVU8MV6oLIz+1DXpM9TnJLtL1Upyulyy5Jqpg5oLy0HOc14mFg6cXPzcBUpVM1BTJh227am3rYw2RUGu+YWzLqq6U6jep1CtLKCW69xbFCmW22ZFKqZO3xA6i7zEmtGO9zYNI1Oq2ma2XiSiW5NjLCRkb4xcYgWkPXa7RWp3Uy8MyexJ1PzBI2J8xQX2ZQ5maN1uvUSDzolEesnaluThN9EvTU5aWNtEmjzTo10ZZsnXVMEzPiXAFjfGhOB9lH9xAcz5L7oobdYyZjbZuVEe+QJpD16XcVMjiBwBhEg0ZswwWTQDKxIJOEj4fiH3qpmcrLaRtt16hVpzZqJyy8EF1ODRFrl+qVBJgU2fxVk88xxoRLq1DfqdMniGelmal40sV1aF4cfY9G3JYtmgTTwSYIG8mwQ8aHabRHp710CydD1tgeaSEILfmJKP+LxKTOPh9gWfNgIsLOoFEXYfklwXqpg27j1EW3F+5gxlfNKI9MLKJo6A6d9pPBs22efnZNRWJKjU21m3Fbrs8ahQoZeVtbrjnzoUTiqoZ6dOolGSC5IeeYbHIKaS5UJMomJ5mWqSraYDCubCfmOjpaMxRkXqEDOvXL1x4tkYkYYRzTKU5mjnHG98Yxri/EeGo28gHhvNBN6mSR5JOkyn7akLGhKfuhZvaENNWhpMzV0IBOB2mQfSs7PHL3O6lEcM7tkD0H4y6dDgmGdyzRyvI9Oh0WUaeFoqalNLqPcN1Fs5T0LcH8/MSHaW3p2N3c3sxhNT3be7qOX9YR6Y0bdkoOeu3EfmP9BTtT18FuaODS32SGlXy5Yp7tqVi3Su4WTTEzDr1QP5Ny31dUXZRD4Ab2clZGzsHkW6BywkVatD4zFQ1vVrtUdyoStQt9VusaK/v/R0EEdXm+UQvgisjeDjOVDCmZiNlD8uO7XnA4s7cri+cWUQhLMWuzabJ5k0aiTfHsH7ZmltCzXnqOntfoBe5TiafNZWPMIvEBs1+5PDOjQ86eL453aRcwQ3Qrpzoe0pe1mmZ/qlDHOBXi7qGEKgB+62RFVU8m0WREox3cWXLXcIxw495Nu9pb2m9a5ycOLX+/tHr+iG35x7UPtf5uFZJvqM40n5ni/RHLn4qnLPEVxi0lnqI9VEbeUvocYYmTTuvG0ahzPlqocN3AqnqyB+1SeoVQ5/Dk/tRv+J3RV4Un8uWZMRL2yxQaFR5fJDQ6sVTvfDNJrpMvVI3j+hRWTzISsmrl40BjtkmpzXb1jcRW/LKXXqXXNDqu0+v0lWz3M15BrUasO2wwKaMna8Py2Pi37/3/W/TSNzMsL4x7IS+YhStmavSmJOy3dHoMV5TS1whrcm7BJk8qsXbc9Mcc9fq5aXE8YZyp/GaPn9gPuI1oibOqnRLo/DSQqZ4avcPxekla02jYbQymBmW6GWCsgnz4JboXZZhP96OSnx+Q30LwFHzy/d95rkaA1x+UZ3qI3w8wnKyvZHy534PDzn2eu74+gyc9H99lxp6OCqbwML+t4OaU+F4emAMaRfEIyk7xK9EjfPUyMlDD91q+T8cMF2kNI8lORWAEMwO+OcOYG6hJY/4wFo0hS+cG1PP1KvkBgN9X8jlW81uREKGNXL7lt55vBs5haWfNCJYNYwU/13SOoG4Y9YHTzt+KNK4OjOJaflykhrFOlnwbzmBTEdpqv41S35zjmFebxk3FX8f2UbSdQQfhDPYS2ut8G9K45SjmODi3OTjfwL5j8JwK1BXXpbFfAPaH0wgPo49ZN3YGfLel0R/wmXI9jb5R3HkaqREMDuNQII17R/HA3uOYvc5zDo91+p6o9Izg0++eYg0ewUm8g0dZNpH9Rszm61roWIfL0YClbIN6HurX4Qb+vwFN2IhObILNFf8ImvEkY7yOrUxjO1NpwTC28Ulb6QhTmYeSD+R3hVm7NWz/APP5isMaHp3uegDzlHnfNc1q1rfYc6Gc3vcUiycPfPOImG/jmTSOnszZqMSB3cEUYoi7FKr5TYw7W7RW4yjtPexL47P5aB1YKvOMi/YtZixoNwu/91GRMdk6JXZ79mWUijlPiiEzNhTNttbww6E0XjnG2+w/X2ZXSuP141zO5fXkKIb51UFkh7uS9bWFNZy5v+nev+pq/CqOGGAvFuIW3ulip72V9X4bw9zBULezjvdhJ/a7Gp12uecDLNLQ+DFKQRr7J19OlbMAb+CEK9B59s5ivsf4KGeOYgafY67z5DklK8ewqCaz9PVjqHgb3xChas7iV4A0fjVQwzGRRcz5jV8eHbhZ3ln+NH7jLH4bYMf9nVH8Hu972sSV1qIP/TlXygimOHx6sAy9bOAIQ0TZCWIMl2DIOL/d6QhWjhLfkrkLN7N3SNzfjz2uLKtYFjFZpe8PR/HHHo6UzmI5x1n8GduRoybftjajv4bjbqg+nglVmpV1qj8/irm+v3TC6q8cD3G0oHlYhOJGx6oL0/ibcdDiCytY+r8fxT+dwb9LcJ7BzwhHsYAfPiZ2se3rPA5mpSdNxcc//pFkBcHixMCRfNs57OusOU3aCHnPkF6MvXU+012bVZOmilG6fJQWju1W0OLMNofvGMqGM7SkCHvdLLPOU+nhNHC14DuuSBVpWnYMi7PmdBZWpKmGXfEsrcqYttIj2YkNfOiUE4CitW2Qb66DWI4hDvS7ONAPsVXu5pV78ASn4zdwL97FffgOG+X7eAA/wIP4CR7CT/EwV5mHyINHyIsjNBOPOpasRMni4o30Ia5ix/z5z+D/EC9oYMPW0Cd5W2L8TQ4/LnAZE+FqNpgYbm4gTVfvzQkjZ0/TdW/lpfTH2ZxPTKDUn6sIP+Y9ydypwGlqOMYEnXiemTOmkz49w9Qg5mwdpQ1t56i5s+Ys3QSM0Nb22roz1FLElvXK044i1J6jjs7AWbqZCwZ1jtCtvLyPrXEcc9pY0TW1jnLDjnLF/5djP0LU7Wq2nr0aXP4W4GkugM/w7nOcop7nGvQCJ8wXGfYlhJhbGMfYa192tLcE0+bjI9RyqtRom0bNH2M+ijjMJXeSRt1SY3lkdCW+kuX1ODWQdVezsC5NKj8eXuE3HvVchAAnBkkNHNoUySClKXoyT8mvMtHXsIQepydcI13nptYKcfQVZyhRhGzUvJlzpQzDE44g01A0e2O21H+KqfNY6NLyM5gAlgr/NN2Zf+KTLtaneZXHQvfkeVipfKxhfjs0FfRQPvRZlu5wznFWu9DiKvXvwyu3NN09FiQZtbzLbcR7jnTceczgNvtJB+Az9FTGHamTnuanldDoGX476lxfcq6fda6fd65foC+hmN6gE/wn71+lk07TUUSd3PydKimjt+k0pVH5v1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAB7jy50MAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGcAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQb4AAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAAAAAAAAAAAQAO1B5gAAAGRldi9jcGdlbi90bHMvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BEgEAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBQQEAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAN3o4jCWCgAAkhYAAB8AAAAAAAAAAAAAAKSBkwMAAGRldi9jcGdlbi90bHMvQ3JlZGVudGlhbHMuY2xhc3NQSwECFAMUAAAICAAAAEEAQUloigQKAAA5FAAAGQAAAAAAAAAAAAAApIFmDgAAZGV2L2NwZ2VuL3Rscy9Ib3N0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAAAAAAAAAAACkgaEYAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBRlVvbSgkAAA4SAAAXAAAAAAAAAAAAAACkgfkoAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAAAAAAAAAAACkgXgyAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzUEsBAhQDFAAACAgAAABBAI5pp7KKEAAAWiIAACQAAAAAAAAAAAAAAKSBojMAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc1BLBQYAAAAADQANAHgDAABuRAAAAAA=
---
# Source: cpgen/provisioning/configmap-program.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-program
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "04b0d56b2d42966c05a49df92827cb1815e77030a4798f837f564f6d736cf7ec"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5XLOSSwu1g1ILMmwUijOSCxKTdHLSixS0NPTh/D0kwvSU/NAYrxcvFwAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL2JhbGFuY2UvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAZGV2L2NwZ2VuL21pcnJvci9QSwMEFAAACAgAAABBACPV6aioBgAAQAwAABkAAABkZXYvY3BnZW4vUHJvdmlzaW9uLmNsYXNzlVbpc1vVFf9da7ny84udiJhYOCaPxCGWHVklBUNtGnAcOzGRFyxjY1JKnqVr68XSe8pbnKSlZW2hZd/api37YnaIZ3AUMjD9lA/9yB/CDNNvDBN67rPkJRaZoJF0t7Of37nn/vfSl18DuBVnFdQgwBFUEUKYYfNxfV5P5nVzNjkyfVxkXIbw7YZpuPsZAm3xCY4IwxafyHONfPKw7uSG9KICjkAt6qBybFJRjwaG7Vkxn8wUZ4WZLNrWvOEYlpm0PTM5ZGUFQ6h3dDQ1xXB96kp0PRFsYeCJhOPqrojgGoZIIpHJG8J0I2j0j07qbiZXh21o4oipuA7NDJtWTUwLcqLGmmE41Ja63L2eq9mJp9ZJ65G6WlRcjx1kTcYyXd0wHYbGKuLj93HcsC6sadc2zNk67EIrx25p7o0MUf/cNKzkjJEXyVHdzTH0rJW3zNZzdONW2bp1zGRiG+Ic7So6sHddOChblMqiR0G57ariEd+4FUGnnwdbFC3bVaDhFypukuEIixOennckFH6p4maJg/BY/+jI2LiCLtzKcZuKX0mgXbOa9dFK1gkUnqPPCml8j4rb8WuydFam78Zqod24peAO3MnRq+KA1BFb1ZGxCgWCVTpje9PTwmaom/V0OzviuRQJBQfRzzGg4pBkqwrcdM5zs9ZJspFTsl09n+cYZGiuRjspASlsBUeQ4hhSMYwRhm0brOnzYcwQtIWeZdjbVi2Ta8FHkSoK2zWEQ64ext2yaMcYeqsyVuerqmJCShtXcY90P0C1xzG5zuBV3+6yphVMYEqqvo/hyM9RfcVCj09E8BuG+r7RQ/3DD4z1TwymB0eGFfwWD3AcU6Fjen0dnXZcUSB4EUCEOX8ZRtbXxtotaX1Wuiouq9gKC1XsLEPThmyNiRlCJ6XdIF2WPZvUizqlOTmnz8zpFaIjctF/KiOKLnnHMUdI91VQfAZHVg5qya2CChMWxduStdiYqpCNkhkuGSP0Ahl7AjaHo8KFV82ocdvypvPkSljPzhsZmsTX+jSes62TOhFUi0SUOsBJFadkYLcV9DnRZ5kZ3Z003BzNCOOm6yj4HX7P8aCKP+CPa3xZYyRVRFGu8uZPBJSaxsN0z68eDJqusG2v6IrsSkQieJRBS7tWsSiyndp4TmimOOVqhA9NXrGG6QmnU5rzuIo/SZyGZvKek1PwBJ7k+IuKv+KpSmvytYx5xFWgiCiEkJVFY9vaSJS3e6SUZ1Q8i+eoGnN6XhZl22B8QubpBRUv+nkimyN4mWHyHnlJdWuUjE4/GZ0rN5hWblTawEjqYP+YVmlV2sBgql87WrkxtQe1ctvSxvp7D04l5PH9Eut/U/F33whxypBG9Pm9siFlmGLYK9DNNa776Q4WqOcwXNtWrSFM0IWfdvXMHN31Pj3Ha5Xc+YQrUafgrMypgylpy7MzYsCQKupXvOqUnFR8ByzLdVxbLw4JN2dlnYYw3lHwLt7jWJA4ep+hdVWJYc5bc6Js1DK0BvSMa9mnGf6xFidlwmWhh3UzmxdOa8qy5rxiz0bvfopx/HRRVCE/euXGURbRR/d52nDlc+NDhtqBXsrHwW6NMaiDpinsvrzuOMLh+IRh91VZzvHZOsxXI6WqXSam3tlF7zD5CdBILzFQjGjVQiOjMdR+DuwsTRjO0H/Y39yKWvwT/yIGImU/EluExtYL4FPnUJtahDIU2N/S/vVbOBbdHI1Gt5ZwbXvLvvPYXkNSGlqCx+QZDy4gGOgKNgbPoKWDztsfD7CWfYGvoJWw8zz2BDC5gCY6iCaWkDwDZRH7hhYQLuEWolz48Y2O6Obz6K7Bf7BruCMarcy7gx3RrSuLUOIitsaCF9EQC13Epr0k5D1fRgn7S+gLdoXlftMFHJ5KxIIl3BULncPoEtIL2HEBE+XNvedwb/RoCfcvIXMG4UBXeAF7uvki8jFeQvFLzANLOL2AqL8ZfYQWW/BcV5gWS3ishD83hpfw9FkEUcK3+A4z5TFXHo/LkYXxEGr8SJtopv9tFNkmqIhRzK+jV3Mz9ZDtxNOCOdo7gR10O2p0Ad1AxbsTn9HbbhGt+AK7SdoefEPPmW/RSdLj+B/aWYBeT2F0sAi9zDYjwRqRZM24ie3CPvybtN2C+kuo52jjqGO772Q/QGNbvkfN9whdQjfHruVvzQ/YyZoPcLw6zvFQPV4n1iAB41Uo8olVRlCijKtNi3g++hKFI1TCK6tIqifASY0RAqBKngXwBq1r8CbeojFCVG/T7wN8RCuFZh/jU3yO2P8BUEsDBBQAAAgIAAAAQQB9x/0XQgQAAJgHAAAfAAAAZGV2L2NwZ2VuL2JhbGFuY2UvQW1vdW50cy5jbGFzc51U31MbVRT+LvmxyboQXAgVpOliQZOqxNaKrWAtEGkDgdRu2prWqjfZBZYku+lmQ8Vf1QenDk8+9MFxfO9rrTOaYab9A/ybHMdzN6H8io5jMnPvufeee757vu+c/eOvnacA3sa3MnoQkBBUEEKYoX+Db/J0ldtr6Xxpwyx7DOEZy7a8CwyBZOp6CP4vCJVGWcFzUBiO1XjFnHfsMvduWN46WQ2P216DIZ5cTOX2Quqea9lr01H0ISahX8HzUBmGDXMzXa6vmXa6xMmvbKZna07TDxC6tpIt6AwDt46GkTGIuIQhBcfwAkPfnkPOsdcYBu1mrWS6+dWcyQ26cNN0HQoZpDdlZYzgRQmjCo4jceDuMvfWKdeaZRN6MptNZaPQMCbhJQUnMb5LUdOzqoRT5lWTQl7N5wsMau7w0XQELzNIE5OnV7WJRvjiD236BPopBa/iNUKqO3cFUiaTysiYRFrCGwpO48wBMTJOsySQpE1ebZr5VUFtZj+1bQfi5CzekjClkLbnDkRok0ZyrjpujZOuS8mjzz1K8n7e2xUx3UXRTlnAUMEg764Su8aMSlUmqwhgTpTMPMNQcrFbZQhi3lewgEtEiUs1YAi9MqlFcZAVYi0KrujuYgQ5BnZSJLyiII8rlJpr1k2RWjyZ7RI8gqt0Y1Kl6i2IZ1xjOJc86nZ0p2usGyTdkjUXQZGMZWHcIuOSMG6TURDGJ2RcseYoh3nHIPViOcs2V/yqLHBfz1BpyzOpKHt1j5cry7ze2Q96Vo2mQIm71F+UcLeEGCIz5WqnO2Xdabplc8ES15VOA02KO1QGc47jNTyX15dNb90xGrEwqjJqsCU4goo6w/heeMvedCpmB6Xd1wu87DnuFsOP+xnrOLaDXua2UTUb4znHqTTrXWj8p4uFrfr/qLxOiHlereqWJzqNmAowjWj3fKMRwSYRzDRq5Qg+Y4gybV3rLD9n6GGMiMratunOV3mjYTYkfMUw8Z/Sk3CPIfHvrlSQbWfq5j5qAFBvjIhPHlkhWtMHl3Y+pdVxmpnYPfU72C++I6cx7G9G6V+C0nF1Sa0AzdnEIKQHP0NO7NA5Hj1G79P+9xItDBj9crWF4Xcf44Q6EXqCnmIgsT2IV0bvt5ByWnhdLwbJezRonNFbePMRBevx4fr8wApi6MUYrcq0CoDFKL7xDL9CrwrS/A7hn+/gTxM+LWf4IC7UZrX2gaLt4CLwEKomtsVwZwez5HoIUCXAAQzTx1wAUnaxPzESXJGosaMwsdoBvk3AYZqntOiDnyAFHmIoHvwusR0P3q9o25RXpoXL30+F1KV46Dcsqx/Eg/GQQdYO9P2gsq/EME6QFuW2EjJ9FyJYeybHeT9DYCzyBGeLAfU6MaZ+qBdD6k29GFY/0ouS+rH+K3oPSyVRQus+koUNmjWKXqGTO/7Y8MemP971xy184b+I4Ut8jW8w/DdQSwMEFAAACAgAAABBAMi8+2duDAAA/xoAABwAAABkZXYvY3BnZW4vbWlycm9yL0d1YXJkLmNsYXNzvVgJfBTVGf+/bHZns3lAWEJgRXCAILmXQzk2gJBwBZaEkggFbM1k9yVZsruzzsyC0dZabWtv29IDtLS1V2prFUVDErx6aWutPdVetva+7H1Zy9HvzWyO3Www9tf6S347b9573/m+7/99bx47O/QggJUs7EMBXAoKOdzwMJQc0A5qwbiW7Aq2dBwQEYvBsyaWjFnrGFwVlbsVeBmm25vSViwebDOEaBWWD4rkUsxQFhUHg5FUl0gGEzHD0I3glrRmRL2YwsDt+TpnvhjTUKJgOocfMxjUUZ6d6WTEiunJ4OVJzehtSQlDs3SDwa2lUvFehosrwrla1leOnyqCDzM5yjCLoah1U3hTY1tTSzOZGB4VFY6ZVr2fPBHguABzyFgtEhEpsnpnxZhtZGF9+MUUHNYhe0ujnjTTCWHUF2Mu5im4iEPFfIap2UowKJ26sUmLdJMrKs7LqHJ3MRaiXMEijoul66aM7t6hpeicuoSloCLrMFstI5bs8qEK1QpqOGpRx+AfJWxJSSFanLwsEimLvFxWMdae4fV6BUsYZo875F0iohtR04cglslQWs4QGGvGTkMnN1kxYZL+ctelHCso/uCx9FQsYlJQZckjQ+p9WI2QgnqONVibL7KatYQgSl+nSEZEm+STExyO1VnBkZmSLryMYz02MBRH9KSlxZLmdkF2z8wXXfu8aGR4QFM7tVhcPygMtVszVZGMiqhqdcdM1dGoRtWSUTVmqYf0dDyqHjJillB1GhmOe9QO0R2jHUlxSNWTwqxT23Q1ofUIh0kqrlkUBQlVUyN6qpe4yYCnNZHhrx6KWd1qu2lplgipJrkuJaLtjlQjnVTbbfdIPslRTWtrO7RIT3udPPxNHJuxhaFA72SomDiPss9cnlcTxzYJEO5IXDeFPJowxw55Lj6zNxkxbfd70cIwjdyZJF66UReJa6bpxStoslVPGxHROLzkw2K0crThcgYv+dHcQ5blOH/49Pb5sAevVLCXY5+M9zHw42hNMTDVEFelY4Zo1pPN6XjcD4YrJLK8imF5RU5c5c3T7FT2EXZcydEOjbDDFHFhb8rhNQkYkMAheUU4ohDkvaQTspW56FIZzh/dNop1cXQjRhDR3NK2tamZzm9aDrkM5x6OOBKUUT2il+ZyM0pu8xPY6xwpXMVQaAkJOx0VE0mecH6i/Mp2yk5DRGMRClRSzgQBUprjIA5lwZWtptcQCQrUJorI+XndO8qpcp80tJfjGlxL7oiZmxysospkr7xWhvdKBa/LhxatMkx9uA6vlwB1wwTBtlvueAPHG/Em8pEhtChDdR4fZQCvPhe0FLw5K0K3amY3zftwE1wyj97G8Xa8g7ImpREcSvvMHLtzQ9SuUbJ63MzxLrybHEaokimJ2SDdlJmn3YfxXgXv43i/dJR//BbyHiFYs7jaknuPcBzFLWRvkiYYSivylFMFHyR01Y2uoJaiMiWCPVpnjxaM6IkEnZGd/juHTVLwIYY5+U+gXP4W4Rg+wnEbPkpCJdYxsG0+fByfUPBJjj58arhC2iqE9WQXaXxQi6dFC8XJjIptYzWUy3YKfJrjM7iD4iGVJjNW5cG3SXUO8pzu5LgLxyljO2OGzBP1fEck32WU3+zDrTjBcS/uI0rLqUjZ3hypPyZOcgzI+uPSolH53qvgFNk2ynaDYWi98vh9GMIDMmofzCmrjXo8g012W2DiYY7P4fPkVDN2jbATo8mHL+JLCh7heBRfznLrDk1irisRI2RzVzQ1yb1DeIzjq3ic3G2mO5zWpFSu5UakF09QHalRJZJ/g+Ob+BZJPaBLXuvHOr6xWzNaCZxljR7rfjsSO+IiX3X2w4XvcDwpy8ssWR+pbhAAyBoh2yBLS1qmgqeHnWWTtnUb+iHJ0Ien8D2O7+MHhDXk2tZ0KmUI0xSUybPHajZCYWf9ari8+BHF4Vpp0bMcP8FPyS1mKh6zcmplRsumyv3jJ734OfGokfn6S4lGv2JYVLF/wrDLzvDfyI7utxKZmvKG5WI8x/F7GTMe8qgWN4tI7T9y/En2uN5YMhJPU0ciJ//C8Vd7UlztTEoD/87xD1lwXZT68v15jn/hBQqJmLlVUO52CM0yZX4tzmNtvsLsRyFOy3M6k5NtE9Pk89gKulOQFk4nWJfRmPzBCsiDzMWw4qVk8pgQZW4KY4ftWsoOpkh+JGzhi3Q+slZSNO/YsGs7oed4lSmwhuNwt8QkecGIdSU1K23QuDxHjzXjGawjFu4NWzY0NXtZCUP85ewDyfxsUyfQr7BRjwrZasSSojmd6BBGm0wWsr3VIkaEeZn3/S/eFOUVUTkpNYp0+3zs9mtbLghPfEcbe+HIe49hAQK2fPsZjuSIyaNZPl0nYc7kFcxLrrALCfPyoA7D2opJiJ+wy6Qoj2uJjqhWPuLt8qUMe/4HzWE+3BgVN9Jbl9O1cvNLv3Pn6+AI9dZE4pmPFj7n4rE5JiPVZ3+LqJM0dDtu0HXLtAwttUNY3XrUnOZhi32sglUqrIqzalbDsGCUfSx5UO8RwbCtN1FonZq8yFDnUpwY+/b4WGzJEDkCtlJ6xoVZHtb1nnTq/K7KImzrTYn/btEReX7ayvGrjVo83kpdZn0Jq5vgRrybvLWErjZsKWcqm1+CG0owY1oRFpRgbQk20Ooqubqas3nsohJcThNrfGwtW6cwunc/ydYTTo6T6/jBKfabhx165P/v0Mz2ict0Xud4WQPDc2NQOTLm1m/pqlN4CLY1S+3WDoqRrwBaXN4rCNfNdKRb1UyV1alhIXcQs4Sqp60MwA8Xb7u7NttVktFuUu+d0MwQAXvcFO0v6ycEL9tI3QOdIgNvopu80Sgv+BIyC2VXr7Ct1O1M6rAUto1h3vm3UpfjbMZSyM+UoG7jAlbEfGCsmN4KID/alWEWvXP5zqbQ+tTRdTYNAXlzHlmfDoWo3PDQjPzqNxey8QDcVSfB7qYBYzPo12NPzkWR/ABAZHLrLmpJpQrlp6DsPYmicJWfD2JqAR6B/x6UVlcNYTYwiAsLUH3cFiY5TSUqYD68WEB/C1kpvXnBTmOBQu2Io9RMFLEyNsuR40qS9KmkyOM2/wUFeBiLm2sfhTKAyuOnENxbcxJLQ4WBwn5cEnIH3LUDWDWIdQV0gfP7GwawMeSRa1sDnuP24nZ7cYVnpucoFlb5m4d5+nf2Y9ctKCG2IcWhUI5X7R3A7j1D2A+6mbx6AB0hRdIp1X3w3INOOeENuAdxgK4hSsBbO4SktNkowB45fTUjLYoG8Jo+lJzCdXtrT+J6yfrGUNEp3ERee0vIF3AP4K2DeCdDqDhQPIj3SJr1cvQBRnrdGuIBX4AHigI8Y9UsZ2xrfexefNin9aGQhHxsELe7sKfv3P2ZEyF+hQFfPz5r6zeIu0kEl6S2iIvkKCNiSqA4MKUf9wyiv0ByeEaKH5S7bHdwxx2c3D20N1B8Eve75IaHqK4M4Av9+EqI+78W4AP4+hC+LT21kTjaJFOO05HIUR84nYM74OnHdwPuhyjk5iHE+ulm0oC4/bTYtfLJbmR32s8B9gB7mOaduLkBKv3WQH6oLUUdUQexCEuwnFIhhI24jJ4N9NaCSxGn96voaWEFbsJKHMEq3E7d/V208wnU42msoTZ/LavCOrYcl7E41rNrsZFdT88b6S5xDA3sNjSy2+l5J82foGc/6uxYfRbTT6NUweIzqFUQVLDwNJZS+M5RsLqBQvi0/Jy8OkzzZ1FGv/b/4XMkfYo9NBU2m6gdUkZb7f/MNoUuywX28NZzJGuSFC6HovBfKD4j9aCL4OEXsKjsHJbBncMCxOCpc5THnnG8n7LXvJkcvIAAJgqRyfUByloPPbVTWE2R9cNwlR1NO2oysbStJhNKlJn+Z9z9+LFMyMJl/p8V0HgAv5BR4FpGsOAaxK8L0I/fHQWvDrjvwx/6UGQP/tx37sQYoFhAsABspd8mGm9DNbbT8YWxGztwBZpxJVrsA5mLwjOYZvvk8FlsltYwcsLc5+F+gVg51swt8cmqmwG5BsKtQnrOq6rtx9+OYka1fN6C4hqCh39SdhdSQrnuGFHFQb/VtjgPXLNd6xnxoxqf4beEuElUm11VU11jQyA5Ygj/lkgg8ykXR8k0tmAEcpfYKAqU+s/6zw0wirbSGaxwgHlOoHOU0oH7MnrOoXqz0NatnC2yc8LNLqa5WhZky+zRcnYJu9QerWArWYjVE48N9m8j20QU8qPnMVzHNmM228Ka2HYE/gNQSwMEFAAACAgAAABBAALL7AUgBAAAYAgAABwAAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzjVVbVxtVFP5OSJkhDBdDgULpxZZyCSZpi1eClDaKoAGqwVZblZ5MTpIhk5k4c8Iqa/lDxD/giw+6lkVWH3x1LX+Uy30mAwSSuHzZ5zLf+fbe397nzN//vP4TwHtwYoigR0PUwCX0Mgzv8X2etrlTTm8X9oQpGXqXLceSKww9c/NP+qGjT0PMQD8MhsEA3pCWnc5ZPoEjbokhPjefO/8h04dBDGkYNvAG4gxjRbGfNutl4aRrlue5XnqL14TPoFuOaTeKokihdOK4bGBUEejiZRMXo81xA1cwwRCz/Id+VRTXXI9hdC53lkteepZTzsw/UxxXDUzhGoMWcjBMtLjyRFm8TD/mUgrPycRwAzc1vGngFm4zjHfBEVmNS7MiyPFiq+NshXt58X1DOKbIzLe52WweIjd3MKNh1sAc5ju42TwhD934QTWCbBYMvBVkEyqnI8XAfojhLu5puG9gEW+fq2tTC4bonmtR4Ktdw23Z36AkecE+TaFVVCXRuwb10vsUhOnW6pZNkiY7yd9V5jg145KBDJYp+RqviqzrmFw+tWSFZr7kjqSUZ7pzng/oLlYMPAhags560ldEOh4y9KcqgjYKgktf4bIGPlI4XTjFABUHw1KcLgWZHmWiWGLoy1tlh8uGR5lNX+jL5fYIVjIkb9ZVrTWUsxyx1agVhLejFKTCVTjlMpCX3Kxu8nq4O2j566eRbdMlmu2QbKeOVjkeOKa/49YtkwpN3WFW61RaebpVFCV1hS1SMtyKlVSFTxZ5t+GZYi2oWyy4iCnliE4+cl3pS4/XN4WsuEV/qBdfx/AMzzV8o8r1LclxFpPl7LtVEYbWrOAaN6XrHTD82JpOCGySrnOnaAt/Oue61Ua9Q47dDu4c1EUH+PPcxTfsXJOEFFlu23lLioyOXXq2WEoHJXy1VrufdEslX8hkoGqKpUhJalFu6yCtxliqReCWbyRdfHc3eNKSJW7ZBapukukoX9h394WXZAzGhuMIL2tz3xe+hj2GO/9LHw02w/X/htKb3QTjHj0QEbpbUepqenjJbtAqgk9pNnpuHVGvSDCfCkadvtEfgexntFqkfUbjSOIPsMQxtFcYaA4jv9E2Q47sIF0YgP4ldLgffTTfxERI8IAIVCBTiYUjjB1iNPE7Jml6/QjTP0GL/oxozy+Be8XUGzgbwhbZS4hMrqrllVOyF+RIkS0SSeIv3E7EkzQbOEb6GO+8QqK5HjlZTypY6OvMh7rZwGWKdxTjGMMsOVD+esBmKYFtPL4Y+kLiNT4AjvDhIYYX4qtHeHTYJfRrraHr+BzLIdkNGhVAI66PgV9PxWueu0XgLzqC19rBMwTOdwR/0g5OEHinI3i9HZwiFb4MUnqCpzTepFS+oi/fBfZFYAuBLQa2hAqhYjSzUEUNE/8CUEsDBBQAAAgIAAAAQQDsoJUNcBAAADIpAAAeAAAAZGV2L2NwZ2VuL21pcnJvci9SZWNvcmRzLmNsYXNzzVoLfFTllf+fyeNOJhcIE17hJYQAk+eAvCKJPBKgBEJAgkESFG4mN2HMZO4wcweJb6xVW22rlaLgo9Vq6UNbwBoSoqjV0tYqtda6L3e7r+66u93d7m53u0tr2XPuvXnNTCBJ3d9v5Ze53733O//vvP7nO9+Mb/7+zFkAK+j9NBDgQRrSFWSoyIRCmNaiH/AHIm162N8RjEaNqH+7HjCiLTFCZmUwHDRXEab7am/UDmj+uBkM+bdFjYgeNYN6rKKmsMGDLHgUZAuaSsix5oW0cJt/a/ONesAkpPkKGxSMJ0xKheHBOHjkY6IKL3J50UjcXBsKEbyDF92iRSoKG9yYTJgQjBkhzQwa4bKQfkAPuTGVMD6qay17AkZHR9A09RYBzFMxHTN4fQYklDtog1SrSH5SmPzIjVmEiVrcNMqM1taYbpZFdf504wqCW9eiITaC7+ayJ7VQyLipzJoaYH1Mvcw0IsFAzI15hIxWLRTT3ZhPyOvQDpZFNLbfsqJVNwP7ypo7TfHGQvgUFKooQjEvO6BNTdjU2/Qor2ka9WY0GG4jTPbVDFbYfswKl7KTbFBZyAJ2w09QypeUly9fVO7GYsYemHGTFjTLOnjOEoJr8SIFywh+I9rm1yJaYJ/ub9da2zV/gC0NmzF/wAjH4h161L9ZHlc7dwrnFyqShTgiRtgf06NBLRS82Qqbv4o1WhuNap3r9L4XetSD5ZIIS7FSUqmCcGiYpKsd2SKDscckU9iQxUy5WsUqrGa395lNKEmBluibPrdUKFjbF0fLkB1RXedk9mANPNlYh/UKNqj4BDYSikYOS/CEgjFzh5VejO8rTOCKlwm/ScVm1DKjtEBAjzAHFiUxatB9azwcsKMT7Fc+G3XYqmCbimuwnTBuiDTnU6sRXc/qEvJ9l0GSErCDkDswy0qAWjbCg3p4vFyZdoq+1xEWDwaTGSPQcx0aVTRhN1egZr0tGA4zE7ZadGX3LBwMWG2EQrqFUJHoNIG5QcUegfHo4RYHQIE2JIQbtdg+K4R77RC2qNDRypyz60NsgxHdEezQeeE5l3K4HSYXNmUjiBsVtKsIoYNL2VDjmZIGgxekqF+FiX6S0m6oiIgB6WxATAIYVRGD1OE2nT8XDI8z+JGCA32aWI9rjXCbB3EcVNGJmwlZIX7QoIXiulXgN4kfblVxm+wB2XEOS3MsEA026/L8DhV34pDkYSwWbAtz/RsuHg0y/ZMq7san2ICYrrcz23zDktdK/219dbRikyTZvUP2GafK7I/rHtwjWZaGz4g77ifEfLXD7XwVg9S7Jq7H9eHrR5IKqTK1Ph6JMJNtPn1WxefwefZGu95ZLxEZSl5+VCGZ9ZBUwVwReFjFYRFwcymIiogX6Tii4hE8yk7i2s4Y/hExe1tUbwkGeF9iRY7hMQWPq3gCTw4htqWSO6p3GAf0Gs67uSmZPYBU2Cj8/bJoe8iLDDwtJP4KYePI3DusroO4fQzPSgH6agKfkqdKN/I1fF3BN1R8U7J0UDdS3xkzdWaXO6yFDaGnuPZ5Fd/Ct7mQBWPrOyJmp5XLjQpOJvGd3eLBCXgyYP/HHUYXTivoVtGDM9ysWNNNxvWvi0et3YTXMlq3BENcqAlTfX2pMWSOVXJeUvEyznIsI4b0PTW+VBMLR7Hp9PnZg1fxmoLvqngdb3BdHTUCmxA0ddbA4B1nypA8rXGeswXn8H0FP1DxQ3GlN3kK+3efFqvTD5oy90cq3sLbbG2YHzBZfSmrz495txqtulL9fiJF9F3C7lRV49LiKV2ckuWSku+p+Bnet/sCUwuGY9KOpSitjdn4Y/yJgj8VwvL8mZdikwB/oOLPZWKa1tLiZVb9XAj1l4RNIyOU1I+RbJd/reJvpChnRLR4zFr4Fyr+Dn/Ppd0mv9WDD1upG6U3+gcV/4h/4n1i29odNevrqtfvqVtbt7WeQJsU/HPKHtL2py7ax/xCQyNurj8o7QnDihavefAr/JuCf1fxH/j1UAo7ba9yQPadra2X38ycjtgLBf+l4jf4byZih9ausyfY3TuD5j7xiamFpUsYAuZIpgDz4Je4IOXutwkR7xNp8MKNI5KMv1dxkZ3BO1lAC6dovy5TWRsUcrFaI0tKD85TukoZlMkxtY4didzq1/88uVXKIg+Huv8QYlW+Gg8RqWwbjRO6J8ta573zNEGlHKFwGm9hCnm5Q2mq4nygSSpNltv0uq1bt3loKk1TKE+l6TSjL44Dm7IcL3lf5jMRNwy+pqqaGvkTuqyjWSrNlkYiIxAyYrxzp9EcleZSPosEY3WGwa3nsrHwu1Fqfp6sMF+lBbSQ2RsxYo79xSPuM7jboUIqUqhYpRLxQ+6QsBasl32adeV+a7PeKXPLVPLLRDc/spqmbFqM5xW6kpvGhFaD39BS2RDe9tByWqFQuUpXSfs2aEOyMz1mnXr3x4NRvc4I18VDIS+yqILLBVUmJJvdxFx6n5XN4lkPraY1Cq1VqUr2z6WX97HdI68Nt1gtr6l1cHAy7UaY+0VaxzSm9eyi/v2vv53kFRfSJ1TaKJnoDoYdz3Az/AF/0GaVauVNeoxPYzK1TqC2SmIOOfU6B2NG66JrVNouu3GWbLzhuHWg7qIdKl0r1iimUcebf8xNO9mdt+Rz9pqdET1/Zb7ka34W7aJGhZpU2k3Xc+NjLREOGv7APi3K5jAJtHCLFm2ptu/Z/xnX7tiwp5wwvTZpsjOJ1foV7VFpL2l2+OXsy5KzfcOLFDZVKcT0nTpg5Nq4aVQLGbTmEHfcWfXcR2tmPMrjK0dBhMqmqqaqVRUJdX3Q2bqwgR1ebbQw7oTaYFivi3c069Ed9qqZpnPcLE88blYml4oUEZKFPf0VJ5bQWyZ2gtaBhhD1jW2pRKjKkbJbtMzkRI5KgO9Pvf+NAizJUyOUTCSLqJURC4YDHIjDST4ZM+jHqV6mfAcn301sHMWR7ZLnJcJdHxNUKsMuvV04XBHDxjHzA+3sHocIz3x8/r9kC/AHKC1EzmgNRuVw+NL/g3T5A7y/d/RbfWVR0aqRt/OEijEsYStY2Mi7cEjraG7RCix3F6wgrEtq9MbQq3DaObjSPRYst04AQ/v8scZRkmMI+DLCyhHonLobSgRbmvCFW0Kn298hWTZOcCTt0lGwhBBOblxGUQJG7eiB8FnFtYBbsshYXTGC1ZPbJcuBuY4OA7tjweKB3ywG9sMRbX4C2OdXe8suWMS9XOqYJGMN+tqVgdyVbIP9K5Cn3ohHA/qGoNRA1Tl7lokMt/dVhmHGzKgW2aKb+4yW2IRMetBDD9EXFHpYpcP0RUL+wILB8AGjXffXWkqyhNaqBUxDuubsjsF3bw0+hDhC9gIbuRcL6bGCWsNojw9vTLLgDm75xvbSXvLSsoXJb6u1UKg+yAe6HHpkgBqX+R2qgf13VE4+x1T6NH0mhx4nzE9xIksOGQs+KYJfUuleui+HniL4hhVMyBuW/YrIPqPSp+ieHPoqQRvxBjzW7Oej5ASFvi7rfkOlT9LdOfScpOsYyJyD99mEbwvUCZUO0V05dIowzTdM+cmh7wzzrU0Da9QlMKdVuoPuzKGeUR0QRbxXxF9S6Ta6PYfODrPHjLBcs1Gveug1+q5Cr6v4Db1BKEjKMzuw9lcbG/oI9Oj/PYGc6U2X/iomkQxuOsdVg+bwjhE2zDnN+hzZAtjQH4jffqjSLXRrDuVPyKK35LD8QQ6dH+Opn4uYWhMO69HqkBaLyeErw0oAhd5lTo3IOwq9x0e2S0/l/teejEVIQxaImvk6Xb4hAzBdvhnhq1d+TeR3LTx2kY4pfM2kVn7SxqMClnDx1V1U7KXTcJ3kMdE+yI/2Luu9gvkiwVdb4hkepcv30UWn4e7FuF2nMaGutLgLOaXeSd4pXZi2s9Q70zvbHszx5tuDgpndWGAPS7xl9mCR90oZFPVi6a7SXixnqHLnchpXvYjKAW3KkM2fC3llH1QUYiKK2NJizEMJ/yvFCp6xhv1Qg8UI4EoWC2Ij2ysar2JLxJbZvVjD2FW1Rd9BZQ+qmWBnWAA92OJC8Yn+tcazT4DlcDPqTJQ7nrsRbmqnkIO53MGc0ot6xry2toixGobDqmSsqzEJaxysDn4dxm4Ha56DlS16FfdglwsDAJnyP1BgnSNo8GdkWMHrkwVrBgQpglZHcDWLiV5X9GIva9+8xQEIuFByBm2OGSWJZtSxGVsxC9sd0P38OkoxB/QgMjg1AHZFN/Z1IcyA+114FfEu3LQi3Xb6LQRrLZ7Rg9td9s2cHtyVjl7cw7rctzKzKC+zeEr6GXwag8yZzgYBOzl9r8MV2MVBb+TwNHHQdzvamPx5kWBrQ89xqnj4Ol9MLGJVHiCwTqfxYF1pD75gxf6LYuhRF3YO0U0iWmrNP40vWUradxLhp0TiGRe6cXxFOj/mbeMY3ujFCdb8FGvO4pPwQjde7EGvi9d7ZaWSp/Tge4SjWC2jN4kdcn6lO8/djXdWZlk4eZl5WT34qYuhppXkuXvwRzIcZz/+M1bv+MWXS9kpZ/AXTmRknbzMHvxVn25y87cuXsRtIfLHlHT9FD48/CTm9eKXjj09+Bf5YB268a9n8J9gC//nleMXrzppOVDcvJ2zFOjgqhFm7hvMrAiqsR/XIsoOjzG3TIQQxxEcwBO4CU9z2F9HJ87hZryH2/Bz3I5f4w4i3ElzcYgKcBfFGXEWlI/QqKAu/SPMV3BMwbnfouoCXKUXUOJyIniA43VTf5Iu45yTrJvcn6TFnJy/A7v1o6TUvIdT817k4j4H6iDfh/CuA+XjZBA25PQS7SrqojT+U05TdiJbHnCkO5nrcynfkW7it0IzP0uNf5Um1hafQ0Hx2VOUe/YpzChOkwH/WddumnIUSvpxpKc91+9Uu5Q+yCo9ZDmD73+HUoUmrukryzezGrO5sNkldgHIUsdj5SXNJCSW5SNc7h/J8ciW5cisdgr5jOJuuuIYJgoJ3ynuoXlpHJtEhWxr77WUyUTa5LQ1lOOSvsEBW8P+kho/QxQo6aECzjMm8eHHkF1cYufkyQTrbmGG3moBpoGmMxo3MQ7aIsaSGE2z0ASgvyxYxD+ZEIX9bBh3Uo70ZpaWBXxMYvJJ/vZL84NScsasW2orw5ZSGXAtsIzkbs8B/pCBs/j6BMMsEh6P48ESi58nhEUZA8avUOw5RxGcosw9/DiahWEZDsMmCcNKBlMqoQ4U7+qmZTvP0ErOXbp6AHaKcthh7JC1jl88PKBJvzULLGWv5xy/AdOwB0uxF2uhMWObmactuBs6HkabZe04ZOR+hJz09NLFFzCe3cm9tWP1VU4wJpWcg5cZ1UWruqnaypOkmG7jxa7pi2kuw3B778DUskclQ+amrZrFGBueRl6RkKt4FtOqh2o4Q+5Oo+MXf5GIuQpzsNrCzBIWuOgCZjEynzgc5CKH9qJcD23iWkVbBtQbnCcrmKX395NmiQUPTPV007Yuqn8BH+ZSwym6rotueIFyExk0k6+zue97wNLvs/Q5vjbDQ5/nZ0foUXrMGT1BX3ZGT9Oz1ug4fY2+aY2ep2/RSWv0Ar1I3c68M/QyvcJrfc+Z831605nzI3qbfiym8YqFqKN3MrPoJ/RT+hny/hdQSwMEFAAACAgAAABBADMboIcaAQAAeQEAACEAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NtT8FOwlAQnKWFllqhFETUgzHxAByoiQcvxguJUWLwgOFeygspgVfyXiHhszwQEw9+gB9l3FevHnZ2ZrOzmf3++fwCcIdzDyVYDmwfZVQIwTLexdEqlovodbYUSU6o3KcyzR8IVrc3rcJF1YHn4wg+4WIudlGyWQgZrVOlMhVN9jLR1wbZqbOtSgSBRsZX81E3JjvJNntCuTsa9aYsh9mcd+ovqRTj7Xom1Fs8W/HEmxT2x/RPmMMDE4/gjoXOnzKdOzgltP8PQfCfpRRquIq1FixtM8YNJynx7yUE5gdmgYnFnbjKrAgNZrewWAH1/geof3mA07864Pi9WAwZQ9iMDcYQVTRRQ4stzeJ0CydFb6PD3WOHy/wMnV9QSwMEFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzLmNsYXNzrVb5dxNVFP5emnbadGoXFilFllIg6RZEESQFsUWkJS1ISrCg4uvkJR0ymYkzk2LdxX3fcEFw3xUVUNIWPB5+9vgneTzeNym0aUNP9fhDJnfeu/e793733vfmj78v/Q5gC34JwIcyBX4V5ahgqDvGR3nY4GYqvG/4mNBchoou3dTdHQxlwVBcQSVDvaeUc3UjvIc7I/08G4CCsipUQ1VQo+IG1DIsTYjRsJZNCTOc0W3bssOxMVNzCNDgrnAIuTY6DUQgEQX1DOstOxXmWa6NiHCaJ9M8rFmZjGWGB62sru3ntqu7umUGsAiLFSxRsRQ3lnI2wDOCnAUc6dSzJexgdDq/mGvrZioSmrsUQB0aJSHLCbiESW8oLnNdoeImrCReDCvFEIwuLHBCX401CppVrEULw7I5kR8QmmUnJFGutCShPhiaRZUMcb2KDQgylLuF7BYHS+RSjVa0KWhX0YFOhpoiGIZqzTJdrpvOXjHGsGRmsoX6R0KHq7ERNyvYpOIW3MpwwzREVJdl9FlJhpZSptFiVS/121Rqu60MfmHKHDcEZyj1WIZBhpKl2QnLPLapiKCLCE8Jd1Yxiz3OXFKw42rM3nLUMlMBbMdOFXeim6HKoIU4N3LC6/A+WdldKu7CbobKrOV4RWNgfTKCPSp65ZiUa4bgtoTZqyKKfgZlVELsIyYWBftmhiH9edHvk/ztZ9hcIu75uZP5N9C4HlARwyBRVxifrcFo6RErMk7mTI/R8H5bJHSNRs8rQ1zFIdxLWI7GKb2NwVn+5kcIxeXEH5YzcoShYbax3L4fDyg4quJBcIKfOxuGLkzXoRkxnVxG2FT7glDofqpFWnZkcU9fKyl1u+9IdwACSQUpFSPQiXhP0dStcPeYK7pzyaSwKcHjtmz0xuCR7imoYo2IREmrMJChglNnxUYs2/V6ISa3LNl0uoKHig7HwnRVwYGrIKdiFMcZ1lyD10a47QiX1LiZ4Haip/BO/V5+cHD3UWr/5dE5ylNKFFAWY5LaRxhWUdjX15Q8Czym4nE8QccFBd9rFkLvlQV4SsXTkv1yrzcVPMPQVLpjWuRTYj2n4nk5FQphFSblBF6UsbxEMMG+vlBctvIrKl7Fa+Qomyv04cIbeuaSjPENFW9KhxVWMunIsa6K6SmTuzmb5jFe3FddCz1irzMXXpaRHZFZB93ViyBOzdJjJYS8mHRTDOQyw8Ie5MMGrfhtwakp20qM3NRxPWdi6bCl8mtpkqdA7IVb/3+p1hg8M5zgLTKBlo3e8fNvh5HuALpIY1bO1sRuXWYS8Jx0ypDpDhmg46hfSLaoweu6Lct1XBq6fuGOWAmntgKfBfA5vlDwpYqv8DVD8zT5ujlqpUU46gVJFjzJNdeyafSrMzPf/pxZsSmjgoM9NGKGcFqilpXOZSNzC3s9w8GxrPhvmwWX89uG5u72cMOI6XR81qGzVsF3AbpqvlfxIU7X4TSD2muawu4xuOPILxe/5FjBzwzrFpS5gvMMK+dXpTkrKNOVXk1ffkAZGuRXDEkN8rMNDG+R7MPb9KM70NMAzf87tHOSpF0kS7vVreNgrZehDI2j6iICJNYNtU2goWwcyy6i6TzpMLzr4frp2UTPZYS/AqvIH/Ae3iccifgD7UgfmbY8VrX+iqY81k0i5MP2Faewrk2uTCCcx2YpTeJ2H65gex530GvPyTOop//AJO5maKU4esimybOR2xPom8BA6yXcA+RxUEYrtccxdM5LUoa3ki4yYA3q0UwfJmuxEy2U+Hq65zeAYxM+oN1KlP2FLaymaYqcU3U+WbUpSk7RfgX9C0rgvisYnkCivz2PY79VDrR35GEektRcRnao4wLscTxMe48SSdv8pP9kQX9buYyr0X8ZJ4Yay/N41nuM44VJvFyGQ62k+XqAU3r+s9d4bSa3QAjyQG5AG7HbTlXtQBc6MYQwNHrz44wX8Ef4mP79ZHkCn5CkkvQpsf4NviX+z3pV8tFeNX4knJ9wDhfQ+A9QSwMEFAAACAgAAABBAJ5HyueFBwAAbBAAACEAAABkZXYvY3BnZW4vbWlycm9yL1RvcGljUnVsZXMuY2xhc3OdV/t/FFcV/85mN7NZhmRZKAkUKIRt2d1AtoRHaUNrkxBMZGloEggPtUx2J8mQyc52ZjYEtdbWt23V+m59PyposVLQQFItPlFrfb/1P/HzUfze2ckm2Z1E9Je59557Xvec7zn3zmv/nn0VwD34RwQB1MgIKgihVkL0jDqppg01P5ruGz6jZR0Jtfv1vO48IKEmkTxWhzDqZEQUrIAi4facNpnOFka1fHpCtyzTSg+aBT3bXzQ0W4Lc353pON59QEJDxtVbdHQjfVgttK9APRpkRBWsQkzCykW7tDSq0fBdiUylN+3JalIEa3CbjLUKGtG06AQDjqXnR3kC7dGiatCh2/w0nhRnWq/gdmyQEOzvGxqgkgX+ZnTbocObcIeMzQq2oFlC/eJtmrAdS1MnGJFEcoFsiSoc4dAeY8jjCu7EXTTkaEKubaFHJX/bFyoYKeazjm7m00csLadnVUejKwkkZaQUtGC7hMYlrNGnEd1wNEvCvYnlNS7nsYRWBWncLSGkFgrGOQl3JHwdPOhNXP/aFOzCbiZyQqRzn6/9ssDS5iPYi3tk7FNwL+5jbKv4ukzDYBJNi8mtdcxSLjb5paDM6fq3X8H9IKTlbIks4e7EcjI+sAvjQeKgYJkFzXJ0zW517MkIOtEl44CCbhwk6ueFugzVpo+rCex+zTaLVlbrsOcSlVwaBLqZ7s0Xik45ID3olfEmBYeQoTofHgkKh1yHYXSec0QVBhPJU511eAh9Mo4oeBj9Era4gnlKZsdUy9YcmlXzOdXKdZXWlAsdHTz4yD4J6zNVzB6TW3qDonMcFbA41bk0Z/KY4B1ScFyUT8jQ85odY+s5KcrhlITN/qCax2gMNWgVx3+rgkdEpwplDdPWZKhzYXCjNzhmmWfVYUOL4DSyCnLQ2F7UXG6gWChYmm1rOQlNC+NdlqCPMkYXBrWveyqrFYQjMnQJG+Y2juazY1p2XMst4IhgDOMiFMa8/sU6qD+MvASpToSioOBRsDZDdsHQib+EDwZ6k6eqiWGQW9oqdEwqOIspCRHbUS3HHtKdsYoeNwemk2G8jVI7Imx171DwGN5JXAiYSIgtirzb7MJ4F7fH6bbgf1LBu/Ee1oqAlyPiF/8vTctVIrrq+xS83+2qh7qPDIbxQQnhs3RyTDNyYvspBU+L7fBQ72BPT3fmQBgfZh1bqs40CYaPKnhWMNT2d/QOdB+IIYiTMca4NYZagYa9+JSCT+MzElY55tH8hJnTR3SRS/cWOb582/lfe9J8N5BQN6CP5lWnaBFdd1acfL9P0h6gTLySz59tz+Kr0ofLXy7YZeY0cdOytB4qTgxr1qCIBH3V7X7NUKdE5rb5ZM4PLqwZNoTsOB3wtOy7hZwvcaJtVQhbKkQrDXViOKfGBTLje/3d9auJCsk9vMC9tYfZ+G6hzEcy6aesUniXf3n6qWPkGjxpFqWjZ+NtVZSdVRTermt9vaO68P6s4T3AIgPuxXFQFwlpmH9ptQpBut1pmg7BqhYOa86YmbMbavGdCL6LaRlXFVzDjITmeRt6ftIc19IZ1xNKqCOqQDdv+BUTC1evLzy6J1Qy0MMrg+bjGdMcLxZ8gLSU4OC5gvb/bZZMLi+brN7tUg1jQOc1EkUTo/I90de+r+Ab+GYUL0URI+2HgvYjBedxIYoLJPxUEG4o+Dqmopgi4ReC8JqCr+GFKF4g4VeC8GsF38JLXP1WrH6n4KIr/Qex+qOCF3GBN3JvPq9Z7htAs2X8hU3jlkIq4298zizPyu5YYsZOWgzwiRlCk3jM8un2HFcBPI91og2X15/l/tMV62cr1nzdl9ef4zwgfg9I+TwpGzlKwk7qKqSXOZHwBX5rXeJ61OGL+JLHej9vbeHS+pYbaGy5DDk1g5UBTGP1c5CD5xGsueiamJffiC+7Rwg08XkVETcPt4WqhzkKhuRlrJvBRgmpWWwFZrAtgFnsELOdAYJ8zwzaA/gBNl0qe7aW+sCHez2aebSttBHnG3CLd7yv0AwvRM/MP3nH1HBUY+HYG6bRcegVrDmRmsYbL+PwVQxM49gsTpTNvrnabCZ1g8ecxltaLolpVEzPo+5wy/ZpDLdcp76xEwzcmes0FOa7tosPlR5k0McR6MAQRkgbcsdSYFqZDdDhMJI8Sop/Ii1cbeeZd1C+lTJJSiQo0crnVdoN4C6E/oUOGT0yNt0U+eJUfE7fpLKASz/trkM33ahyOuLF46vRiIC4l8HNjIZgCKdiE4FpmJcq8r2d3KwQj7vNS1JDKmZPo/j8EklumUvyygclyrPkPPkNnnwwVdNWaWkrOVmwZb8CLrLCLcE2hnj1xQruZnK/6KM3VKW3iZwXb8kDwcla9zh3e5yrqDN2ji4sddrGudM2ENJhfLtcSI+5SAN6r+HtV7Au9vg1PHEF7419wB0/FHvGHT8yB/hZfKwMvI+Dn0+AwPukB7z6K5Dni7GZhkDA1/IHux6riZs1xM1aRr4R97EIejivwSXX05dxmWMPZFwhbRav4FV3dp1af+zRfoKfebSf45ce7fUy3288vuv4PWd/orYI/fgz/oq/Y91/AFBLAwQUAAAICAAAAEEAqzN5aKkFAABsDwAAHwAAAGRldi9jcGdlbi9taXJyb3IvcHJvcGVydGllcy50c3atV01v20YQPUu/YoFcbTaxlDrJLUkLtGiTAKmBXLMiR+TGy112d2mF/vV9M0tSH1aCGKkvlsT5fjNvhk/U77psVPKdKVUXfEchDcpv1V96e6vVqniJZ2pdrC+UdpXaNToprVoTgg+q8hTVzqRGmVSoEjYoFiGK5A1b/Nhb/PJF32m18RALpCuVGhPV1li6UNEvn6jQO8Uiv2x6Yyult4kCfJSNdjUV6rX6fPlZGbaqqO0QXelt37pi+QTKzwp109AcOX65KtQffscGfDeomlJEdK/wQP5uqUv5U4IabbdUJnNH6k7bnjhv/jn6PpQIbzPI18BZ8LOPlMgl452kNJmMgyup4k/vpCzv9C0SyNXIBdvbHAvd6KgiJQQWyW4nQ0GbmA2Jgm45hB71TsqSjkk9g4c3k7T1pbbq1C0E74gzVr5PkyhD1BBqq8quJociUCcy2+DbQ3UorHJBA1n9FcHkuiTOAvIc964BdPyFIZEiM0Zbbay/QwCRCy7yR8WE5XWhPo12SmBZee4snQtVwWHpQ/UK/7d9ROIZ/gtVAVkoP2flYVkiP9d3ReetKYcFo7m4XIw6LLp469tOlwySqAI3WyGsbF5Q1Mh/yO2cFeP8lAuFuinvaFnCUKAYGe763nSFpTuyi4w2nF4u3kqIsOlsbpTNkOSrqky8PTJg79c/pZ+Gjo6zXTBK0dxTTmmjE8a49L1D+fMIicXguSsYt8kcag0EdK2NO3JxH1P16BgrspiJIsyD0cYpTEHjxrebmFDOqGo/x4XOSaalJXHjxaICK8AMnv3bU09FHTwgJqc3lg5j+cAxxEYHUiISM5+YtGQ2KcZY8E8PHMdhFh4fg+Ohq1tyU4eypawF2rFsbFhubR+bokVRNPJ+4H7XYH6mdoEGcyeqIsUYVR+p5K31OwqoYYee1lLF1ASfkqVq+jUuZNzF5HsQQxyRlYZGeVUJ3yjg0riKvhbG4TNGtxC0HsTDzkVwKYIOgmNhRoWJMPbd9s9UuC14HyIpXjATIJNWD2qDVmy1tYIuZnvsxyWmtfrfUhOxg1Z7kNtvAuXYq8dIJ0MBIKMVA2DleXhgrv0JW63+WpQz8RRW16eDcEBLEIRh55XVaSoYz4RYqWg/p1MXnoJy9Wx9vX6x+nX18ogL8oJhOBpw3txvwvEbAm6UKbwS/K1pMTjs8tiLBD15WF//rIcL5cNMPRDiKV9OHiu/c6V3WBvCQOPEHzTf5SKfIWtVYmxSLlteoQIF8xpnMdpDBK1OxWjv0FDeJosPiDoLRehi7cNcIz0aC/UoV8xfMem2K4TUCinkAUYvr65Wq+urp6tfXzxfX18/f/F0LuUH9DS2TMh1m7x6l1dS76RuaLBc0TMe84PHuPw4IsWEl/ehUBJQGuS3vIPPuKoMLqRAGIvHuPvTTeejLPu8lOAxkDQGLkHu+50X33PCZ9zL2ps9vhVgbvB0wvNvX7/uOnIV/6iYUHRJebmIAcyUcYUcDdxaSAc3YhGYic6T9H6I+Swd1X90sGOHfPbHhDDlvOvYknHs9BzxfQqGW26n+SjzQU0iuSe4aOPJnQJflXl7Y6bAubCRHq7JdHAd8HaMy0Ctx3qUg43zOL8apAoz3wk+nfWYkOqBgW8tuu9qW19nC1h+p/t93jHAbhjv295V4ymzA+cwxiNfHxocNz8AmqwejL6g9Cm/pKCc8yHOQ43OicLnxtVq53vQQ7aV737xsM8HpcTBLifv5H1cAmeOlTfjEptOypOtkUmGOSb2crh1w7RQ5TQIxlruAh8SQ3e88w77jyltjrD2y2+eYieC89vNflhOLvbjkyC/nOwPgvd+vDnR4FaHmsIFborjVx3/HVKV10bLS0EWYH61mVzmK+ZHOjTgfJrVvpgkXPwopR+T7p2wSDFeNGiSzAgj8PtJ5kVZNt6UMnpy600HzH9QSwMEFAAACAgAAABBAOlNEAoPBAAADgcAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3ONVF1XG1UU3TcEJhmGAOGjQPlqCyUEIV1+tNpgRVJogwFqQ0FArZfkAgOTuePMHSr/wwf1wVdf+tIuoay6lr77e3x2eWaSEpHoMlmTc+fmnH322efc+/ufr38FcAeOjgiaNEQNNKOFoeOAH/GMxe29zOrOgSgphpZZ0zbVPYam1OR6M8IP+yMOHa0aDANtSDBcLYujTMnZE3bGceWR6ZnSzszz0qHc3SWIimlZpsfAlmLoYEAQnTTQhW6GqMfNMkOyUE9dVK5p72V19OKKhj4D/Ri4wK147ClRYYjZ3JZrZkWE7JbiGMSQhmEDIxhlGAoDfGVamZK0S77rCltlAvcnVBGDVlzIra7cLzKMFP7TlZgM4rqBGxijKCVXKCtVE00tBTl13DQwEagQKwtetkxb6JhEWsOUgbcwzTDYSJ3ivq/K8pnN0OxZQjhVvDcKI1JbTHToeAfvanjPwG3cYUjUZVjmap8qr5gBSGqJ2OjE5gMDd5El1U2vwFVVmi0NHzL01XmUZKVCJB6LXd/jlo5ZfBSMwBxDT+pyJybXdcwjp+G+gQUsXuxF6ELpxNc+t7x/AFSnKDu5FadmPjSQxxIRkj7J31N1M2XmESEowhG8kk1SzQUDy1hhuFLhhyJH/eBqw1T7tPIUtxXluNmIZKMJeoRPNTw2UAxK62qQkBrqBG8WaZgorK48WCiuPV3OFwp5mou2NynXueWTktGcLJNpL1CPV/zKjnDX+I5FO21FRcO+zJ3ae8yRnnKkTctmh/seWX3hm5JwFLXe0/AFw3Cdbd5WwnV9R4nyuRNhPOOm8halS7FF6bslsWgG2EbtXM0EANSKeSmVp1zuLAu1L8teewtKOsoQGnYDIak3Y/Vcpn0kD0VNoKq2i7ykpHvM8N3fVa05VkEfcrtsCW+sIOWh72QvK/1vgWvHjmjgvt1gRC5D5LhlFU0lsjGYJMIG6UHBM6OMRMjbtnBzFvc8QXpaDOP/i7oG+4L0jVxplqvOuIXgfgSiGMAaEmB4EhxN2o8EJz5ct9UsXWZkm8NnmjzXaZVHC5rIXku/Akt3QztBPJ1sP0Fn+gw9L3F15BTX+AnGXwSXKjbotzeESFDKVvoa6EQ7RtFBe3Soa7C36V+6RdFFIOmfMS7i3/4ILfoTok3PQy4BUEvVBZ+FjCKdc8Hr5jm1CdoMqLWmNwlh5CKJatV9ZPvJbhFWJAy6S0EBzABljZ8hRSXNBEuzG7fO8DZVV8dIhPCD0DBEKMPYDnVk+Jzsl5ir0dgmryDXdPoU738P4xfMbk69wr3fpgi38xQf/4D2l3gw9RqfAKdYTU+ReC/Oi0wSJHCd9LlBFY3RdTseFhxFpKOXoJ+Gnl+Bk41Ryh169nEQlshwiAok+v8CUEsDBBQAAAgIAAAAQQBa9SNJyQAAAB4BAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IkQ2hlY2suY2xhc3N9TrtuwkAQnCXgA4dXlJoKCmi4Mh+AQNBAgUTvHCswWHfWnbH4Ngo+gI+KslBAxxY7M5pZ7dz+LlcAP/hSqBD6Wy61yXdsde5dmYbUWb2wIWdTOD+Y7NkcFaqE7iEpE50ldqdXvwdxCR/+ZGUPRxtCPD0bzgu5DgoNwvcr/nQktXYnb3iWZkxoP9+M72FCfcmhmLtQKLQJvbfNCM2FtewnWRICB0LtUTUCpBHuQ1K6hki0ElUVrIsTC6/gE80HttARjMUj4d0o/gdQSwMEFAAACAgAAABBADDvY/irFQAAMjIAACMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0luc3BlY3Rvci5jbGFzc81aCXxU1dX/n5eZvMnkBsKQIAHBCFGykoACmuASQiLBLJgJCYsKL5OXZMhk3jBvhsVS9bO21aptbV1pa63aYq1tAUlIoNraRbtXW63dV21rV2vtokX5zn3zZjIzmYToz+/3+1jm3e2ce/Zz7n3vm28cewzAKuVqNxRkqXAIOJFNyN+h7dKqA1qwv7q9Z4fuixCyV/uD/siFhKzSsi4VLkKBtSga8QeqN4SNkB6O+HXTDRVZOciFUJEnMAMzCQt69V3VvlC/HqwOhY1dftNvBKubg2aIERthRu0L+PUg7zGnJRPKOhWzCLPGp9Zp5kCrFnIjP7ZVgUAh5hBcvbovoIX1XsLMJEy8tC4Xc1GkYp7AfJxOmDE+2+I3eWfF6CN4SstaUifqJPqFAmegmKBqoRATytjz05flYhEWqyiR6M8i5I1Pe3XGPisFMQ9ZeJcIlKKMkBOK9gT85kA63fF1FQKVqGIx9RmBXp3lVRBbFPQb1X3+gF69QYsM1EnBVwvUYBmvDEUj9YGA5ChNDmVdLpzD42F9Z1Q3I0sj/iHdiEaWDpkurCA4l9XwH4lqlcB5OJ+1zagI59l4kiyibuJI2cQhF+pYrb16nxYNRJZqIX/KjhfIHVdYO16Ei1XUC6xBQ4r5efeaEX2IWerXI3pwV7osJU8uNBJEw4ZLGtu2eTvbOxq9LlxCYMk1Y72KSwVaJCd5KVAMwRjbw2tjpKloS902EvYH+13YQKBiN1rRIeBFJ9Nrsg2wREqTJRJbXddctnXioAtdjOMCScwqFZsJZZm8wR/zhupOI+T3seIjDMq+tAlbpUcuk2ZwhcCV2MaSiMg1JqGiZdqYLPvXBHrgYwRmJKxrLNP5KaKMjUqy+VHn4bigC/Shn+CI6NJHilOW90WDvojccAM7nN+nRXTexI8dKgYFAmD0p02CW1qyPxCRlnx+6dQYJ6fPDQMhFTsFwmBZzJ+wrsEIBKz4Yloii7n5wkwcJ1ZaDEQFdmE3e7svNkyoKZ0KJoPRS2veK3AV3sExKagFjU62eStwrnezIt8pcDWukWKNhoOE2aXp0aSsy4nYH6dU/LsErse72YBb2tsuafR2bttQv9HbmAgD0qGq10bDmpQd7/1e3KDiRoH3ye09E5cwaxGjjali+7oZt6h4v8AH8MF4ULQYaeWIwgQP+Xm1s3T9+rL1kpAPCXxYEjLDu669ozNBiURzu8AdEkfWkLYnTvxrbuzHR1R8VOBjuIdweiZz9Q5EI73GbrmPGdB19ktH6fqyLmmv9wp8Avex9jhWaQFWY2GGKFS2RYr0AYFP4lPMmd+sNwdlIGVhb1HxIKt8HKQ5yEYXjoYiem/jHp8ektJw4yF8RsXDAp/F51JCQOcAa5ox5fmi4TCnp3i/oDRZ5bHROonmoMAhmTxz/PF9XHiEA5bFcpXtl1VBY3cuhjGi4qjAKMbiOkqJ5sxJWDeNwC49c6Qpy5QBVBwnzE2daPEHB9ttRh/FYyq+KPAlPM5Wl7quiX+ko+h72AC5sbw00w5bWybDbuvhKwJfxdekHmLcjmeOJOueMmw1+YO9VsSS6J4U+Dq+waYR8AcleatKpwebnm1lev6WwLfxHUKuzwhGNAaxEmRRMnm2U8fYsa1YfUoCPy3wffyAvdnPmtWsomVOSihptsd5q2fxQxXPCfxIGqRn4hKWzoBmtul7InLtTwR+ip+x1Qd5IN24bBuXFPxC4JfSGVxx8nM4yPxa4Df4LRu7IZN0YQySlbOBjSSSCOSEFwR+h99zRB7SBvUGI8ixtdsfGeCWGdGCUt9nT25kyUNuvIg/qviTwJ/xl7gRpW7I7IVkLxBMc9g41i4P15ovuPES/q7iZYF/4JV4dWfFqeYYUcwVu4rEUdYyYbJOgv9L4N8yxs3gRN4YMnwDXp2F05uDV/Gaiv8KnMDrhJLpWIwMxlaMpvUunEz4bCzTLt1hSvfZRCRIkeWJc5Ap45FccghyEru8c3eYLYOwJAPDGWJWl4u4fp4d26TPpsHe5lFyC8rlrTCjVw9w0dPc12g75WkZnZLjHM1I0kVze1Jwa6V8QbPIw1rZpQWientfmq4zlG423R5k4QUWJhUKmiPrX2efEQ32euCguYKKaB6PyIp4L+GMzJVBk92QeZVOF7SAFloZIpQWFiYCTFWXOKlY0Jm0iFH1y+J6ks29UataD8tKgUoEnUVnc80XMcadnFCXkYoE5JS1ggfZbMVURuUqVQiqlDJemMnW2GAjevV6U27IldSeiEpLJ8Tp9pAeTMRpqhG0jJZzrLLMKqYPwhUZ1Z+kuIYBLeyVhX3Qp0+I1eM7TJI96NwJVDUYob0xmBxaSatUOk/Q+VTLpWDqOi/7ZK8W7h1fz7TXd7a3Njdsa23v4lplUcupIOok46sFXUB8xnQMGTL1bZ6C46kzUxLejNy6OUhkcZFB9YLW2JVD41Aoslca/FpBjfI8mcMWMaD7uJ5wER8o5l6q9Q1qxVq/DL+R4siAXmz5lOmiZo4zsr9bizBEuJgDfHHQiBTbJ0a5dqh4rx6RO14qrbdFBrbmDLFeJT6ILJrcjrxBLWQOGJEcaqUNgi6jDlk5ySnCmRmzow0nf+tyqJM2qtQlqJs2seucYj2nG9M+QTCDU2GPnzM8UGmLoK10ObtnOMp2sC9zzk4c/+vS64PppvgpsZY0SMXJIoKuFLSNtrOULF0Stk+ziMgQyaezZdkWLpWpR5CPuFhUTd00LX9YkBHaG5uuc1Mf9as0IMgvS8j5U6yVnAQMU8+hQQqoNCQoSMbUNpPQYXaYU2SY6aqZhjJLOqzF1kGSLWcnhVUyBUUoSlj65sDZkMI6u4JPYyJmJ0lWluT9Mkgz/7sF7aG9Mqv0WgePUg7sRri/WgtprLrqQel91bGrIrPaWlNdL3/leYveIa8Ofq/SOyeRRFy9Xp8R0k037aNr+GRN18qSK90Ct8gEfR37/1o9uLe4vqHF9MBF10uz5tPPnaXTo2pKK4uR8bbauoveywreGTUiGtObQ9e76H1cRFg1THHcjT1w082SkVsII6f0zP+nfH6AMLMnbAxyoB3nK5dulXx9iGC+HQp600TdJquLsBY0NauKYIoE3arSnZM48xrNN2j09bnpDrpbXvHck0MfoY+q9DFB99DHJzksc0CtbjV6OS6rzW3eDY0NnVxzZKQvvpLzyScIZ2VassOIhoNaoLpVHzLCe1uMfjfdiyzpiA8I+iRxTnSw7tgPh5MdJOladjr5YGriMs7G6WKKMi+wRTeJZuIRNZcepE+r9JCgz9DDnL2mYxJsV7266Qv7e/SGQNS0rqjOO3UUWpsK06Gb0QAfUehz9HmVDgo6RIcJ574VJBwMgywoU54sMpFhDA0xy1Zd0hSNRMM673qEhlUa4SJDHisXTwNG3rU8LbPJmKBjdNyqUuU5zpPpTJBHc3PRTI8J+iJ9ieXF6EJReUip7zGtO/yGSa+Kp671U4ugL5/i4LbWvun3YAZ9VdDX6InYhW69ucYwAroWlMecjOcCe378eECP09cFfYO+yYzzuZVTadu0rxmmQ6KV274t6Dv03VipFmYpvTvzFsm12nSIn9S9rAO5dYSZbEVHNFZ1PCXoafo+UxaWpzuClpmyOMhUZNul6Sm8dksuPUPPqvRDDtey1lk8jfiq0o/iJ1zLTsZPuPQT+qlKPxP0c/oFl+jjuGw772S2egIcMbO13l1+HzfKkg20cyBs7NZ4QcbbDnpcBsRf029U+q3gCP/8JNTGVb7GSkrsre1vbwrqkkT8Thbtz8t7iD8IfJVefJsS3ZvL0EzJn+jPKv1FcLXx4ilqrXqfj4OxhPiboJfkcrVXD/q1gCnr8pcF/YNesS7ah0LsKGlvA97MWYCpaqV/Cfq3PMnl+M0OPeJnz4tfRBe48V76r6AT9DpPG32xeyLrQmV98uVS4hI9DqgwoEJCUWzAVn+QYx0Dupqa29Y2t13iJeTFb9G65FmQ7ayzfUNzA0+oHY2XbWz0corOjr2VIrgbuxo7NneuY0g+IG9ob2nZ1trc0tLMUzMa2tuamjtaEwPCulvf1lTfwMAEas6S7wOYDK+/P6jJuE1oTn0TtnqaR5YJEerCOsLKNNmvno6nS8DFqZetGYiQq6omKyIy3Wh1cShusOqcmS3+oN4WHerRw52a5cd5HB19g8yt1VeV0zgwZHjtFntdGpA3iBPMapqsSTLciUjDWr/0rV0/TyKRK98qWdMjgrDtLW4wXacj5Ae0oZ5ercT24JLzJg6tItRmvFuelmGO47OnSlZOHFoxcejciUPnTBxaPnFoGZucPRQzn5Ia61Z3GoIr28JxYTXH39hnEm4v17E+Xb5YYe9O5LOlUhTs/G26GeHKu8dKF/mc1yMmnx5CrXpkwOg1Z2Yr1W6lRlmmKsuFco7C/Cwal6E/uIvzTHWLRSdDaH2aRM1H59yh5N63kwVvA8U2WKcFewO6WdJiGIPRUKarjkkAO/eG9Lc2GdtyatiyibMNWiDg9XM5lI/7WCqrOHMo5wlliVKar5TyQJ1bWa1coCoXCvxOuYirxgkYYhzF3no0xUVz1/+9aOzlWyeWt1Ox6VLqOXU0yVqsmFxKA2FWm1EcMIL9fNrtiw83Eiq66zvaOJHUFm+3DLNYmmPU3F7MVbC8fCyOv1eoLaZ85ZJTX/vbQzOdSrMbirJeKJcqLWzSESN+AZ36csrmL19pI6yZXmQssRuZiq18/GymS7nMrXQgS1W8KR/8dIZ1nQNpvrIx6X1Q8gyLrZtLWFoa1HfnI3umqsjXkcpWoZxNr7CVXCF7VwrlLHqRe9tlTxNKCfdUxSd7vUJZbM31yV6/UBbR89zzy94OoZxp9QKyNySUM5TifP6HT/HYTjkWFspCWXqI5mBQDzcENNOUVYKzIXbjmJt0E6YqnJHOmpbtqcrelNfXmZZymosv3keofDNKkGYWa6EGuVC4vJiFeUoWHQcpDln9kMp953gfb3A/O6l/mPtqUn8t911J8E3cz8Hrifk7ue9O6n8X8+QXBdyeJz9xkE8lVxHxeSUPHvkFGbc98hMo61mIOTw/w5qfyf0rsY3ba+QnWonxfMZdirJEfxbT4qNeWQrKIkrx8MxsgKrgQA6PDJcfBZUfh7r5KHKG4eZmPjc9w5hdPorThrGAH2cO4+zyymGUlx+Bu2IES+XTs9xz7ghWdlvtWs9q2baB20ZxoWetp2kM67LwJbR62pURXFbrKHI8ttKZtTK7MLvQeR9qihyF2ctr1SLVs9Ep511Frsec98JTVeRyLC9yZS0fQ3cWuq/PpgMnv8eEbdpcdRRbhnH5IYu1Aov5fP69gJlZwcJaxcI8H2eilkVwIQvtIh69GPX8t5VXbkQDrmNF3YxG3MftB3EJjmCdUsgYFiLrJCJQVeSq8ndYRbOqzCECqv4DLoqVubiG92TRYTWyLJMpLq8Yw3bCMbB4xzCgYBTBMUQUZnkuC05SSRaVbmt9Cyuq1VZLEU/xETCmDHyfWy5++liWC1pGsae+nKW8rwDXcrtY9x/GdSN4zyhuWuXggTmOw7jV6t+mrcouwJ2juFsOZ+s5t30Up1VIJGP4uIK7WZ0juP/uk784cPJBRvvpEXz+EJglbOW/B2wRLmUPADqYSS9bRCdb3UYsQhfOQTcLcxP/3cyrt+By/u3BFZa4zmSBn8RyOC15zXU42GhPogTsNoxsjSqRy89SbP4quCe3nc2klXsOj+GIgqxHcWwUX3g4IaRsa8l2Xno1izrLstLbWNQqP7MkHxdIoXy5jXGcXTWKJ8bwTQX7MbMA32UBxObGed8PxyG5ShrdGJ7iUsxZ5BzDM8RSqZKtH5O0zNpsia4oeww/lzD5h/GrouxjeB4YwR+k1fFsOnhFMniRYwLwX23gp8uLHMMWrX8bwT+H8Z9yzxuM7/IRwghzNJvUKn6efjc8SWIZpZzuAyisdUpkzlGaeYxmW/ik4r6Gv+AlyrMVtx7yS7VeVpzOUu/DfPSzYgawBDvY7gdRhwD2YAjDCOI4DIbeyZYWxk9gMp5deIkN/mVEScFuS6lLkPs6lrAKX817HTNULFLxbM1rUE7Aza2l3Fq1RqW8Wco8Xuxgcg4kjNktP1ZJuEdM2SXlR6gg5iB0GjsIzVe4dQaYxcW2lyw6mKb9q2yM8zlqOSnbxriRZ2VUXCHlVHGMlkh3Y1lVjlJp1qNUNUrVbVXWnDXseJTO2Zx1mFZ4R6mue9wLZ0CeI69mOV2Dc3FtnA0pT/npjm1y+3gzNjm8fByvbj5KF7VWjNHFUu2FlUeoYTY1zaZ1sbhUebAia4zWMyPUeoTaj5C3rZLnyysqj9FmyeYV+zGXhaA9wX7IjxHSy2mYtMqDVUdoxxPIk48jFHoSzsqDsQW7ah2etaN01RNQHQfgyFrpPE77NlcUOo/S1bXZjP1/pL0x/ndZ+Lt55D32yA2JkRvL7aGbYkOFzv1yB555f5GDhz+YWPlhq3+73T+YiKodVrJ4F8ek6zkxvput6j1YjBtYajeiCTdxkLiZg8ItHBA+yLZ1K3bjQ7ziw/x7Gx7A7Wyud7A53ImncBd+xaJ7CfstCyuG64T8WPjVE6hRaTA7n06gQKUHL6bXcSmptG+CaZ3OhvAPeiWmG07CMd187jjdsTnnKN3VJsX2JCpjiSlNG4dp/3G6l3V4H1vI/Sz4A5hji3mMDkgn/OwIPdLN+j3K/m3FCcu/O2RL+je11joZ8ewiZwzhERo9Rl+QpvwopzV6XAYP0uR/a8Ux+grAgh+hJ0foW0VO9u7vdR84+dB4tjrbSrn38O/HOW/dy+H1E5wV7mN/vZ+l+wAe4pj5WXzKkpUHjhM4X6U7PCdkQnr2NWxKWOxztnQWwC1f8NpuMsT2Ld1kQeUY/YDgeLit6otSQA0VzP+PYzab9bCVilRW7QHrmUvP2cQttET7eRbxQZ49xEQe5rDyCAQnyfkYtojiRLaOgzuHgefGVZXvliWgHernWX7MxDnSI/sDvI7LR3tdsR0lXMfpcVbRL9Mjwf28mktPm7WFvFrSnV1eMUq/OpS29u5xwTDUosxQL6RD3ZUEpcgS2IZazGNSjLkyVldUshZ/nw56R8qGJQnQM1gDMsaoHANG6Y/pYLengJ01Cdhf08FuSyGUq/oMYCP093SwG1N241OjLfkanpXzeeUj9M/9dqB5OGGjMeAWS91OKLkc+1xKWaJUqbYkyqm8gP4zSq89glsL6I1Rhe3kuvR6p4ZNaBkcSrmFu0KptMl5RpHl7A2YqSxlv16hrFTOV2oZ8mLrd431u9aaa1LWKa1Wq13ZoHRaM11Wf5Oymf/HWpcnWtsSrZ5ES0+0BuxWkzKoBK2WoYT4v8nULIKDnuHjTCTbTTtpUImiSNml7FGu4uc78KryThT9L1BLAwQUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNznVf5cxPXHf+sLWlleQ2OjQERSjaEw4dsNYRiYie0YCCY2LJrGVLTI11LT9ba0q7YXdlxr0wPkrRNW3qlJW16N/SgLaG2TCETfgsznU5/yUz/gP4ZHab081bC2FgWnnrG7+1773vf+vt/b7wHoBfvRlCHehUBDUGEFDRPG7NGPGdYU/GRyWmR8hSEnjEt0zuioL6946yKsILH0mI2nipMCStecOxZ0zVtK+56hifiw3bR8iJQEZEEGxV0tQ/5JC3TjmfMnIiPGl62v9pdx9kGNGGTis0amvGIgm3V2Jy2JxUE85KNgseHHiJJvyTZqmEL2qhIKmcKiba1zL7ombn4qGMXhOOZwvVht2nYjqiCQN5OCwW7qjJwihbJpwUxHsVOFR/SsEsi7awFTP5jJ0ZHxsYboONxFbs1PIE9qyyenHc9kaeh7SKlbCtLSRuNOqblJT1HGPn+MPYpODCeNV2dlPVUlojC1S3by5rWVI8+6OmOKNiO5+pzWcPT02YmIxy3J4J2dKjo1NCFmILWKrQVqAV5yllkXnFbWS6P11N0UIQW6tEQx4dpIaKkFRyuBljDLUnLKLhZW3rmAJ5ScVDDR3BIwe6Ho9Dv/kVtvyfl2q/isIJHq0EdM1IzdibTgD4Q6hkNz+JIzZBOlnmGXeF51M5VsKcW+woU9fsYjqo4pmEAx2vrt0y4cc4wvaRI2VaaJ2Uwwgw9KRPpOdq7/bRMv0EFe6uRmraLjmXk4sMibzvzQ/ZUBKdQH8EQhlUkNIxgdB2DJIUrd3JgJnBbbK+eHhtRuna6VH29JzhFrg5Qcdg6UVWRvj+CMSRVjGs4g7MKHrmvQrmO0Z6bHHG+aDoiYVuJYi6nYN/K2C2DkcuaqxZWyk9omMA5BdqU8I66x2w7Jwza6rn2h1agjhXWzBStlOfrVCaQLBYKrEkOWSj4lIZP4zMMcj8J72fWAwWguhmkjX0oEpNO/6wGA5PljHFI7EItQcspsxE5H8p7fenGitJJKtIaBDKMddM9Y5XLV9rvLedkSmZlOTAVtKytKlKtGQ052aaCqZztCnljabBR4I1Da5OQUV3RexJspDLVjsJzEThwVXgailKPqjlVYcean2HzdLMykec0vOTLXjCKrlDxuXtV2FdyPOvYc8ZkjkrN4wsavogvKWgy0mlpe4dBLq20fWXALmOwMAdR/ntDWvgrskJ/VYb3hgpxhIX4goZXpDINpjsmPOZIOozXFCTGs0KfNXJFv8PoOZvOcvSsMSt0T3YgNmO/4zzQhWK6YaX1ebuopwxLT4uc8IRuej2S0zc0fBOvs5yyS+WMlHDX6TXnwvg2BRjxsuRYEWFOOEI3/FBM60aG8UYxGAe6nVktD2N2lvDEZTN0Pd2z5XfeF+Cihu9KVSOmO2DnC1K2ML6vYFrq6s8VJD5gWxlzapgW0g3yzDh2vtJJOUBUxOnRj1KUed3I5fS8YZkZcnLLogidunkZ28nrxpRhWrpZETBnEKZHRsMPNbwhG3FYlnz3pO3Q28MjZxLjLyZPDIwkjid5phT0leWdlfzqpXsVPF9jntpQxV6uxh0sk4EBfzLZPGRaIlHMTwpnXEYU89GR0dvEypCaoRn8WxW/WD2u+K6iJU+8lBIFWS+YFr9eFdXLLyp+u2LoGBxZ8XCZY9Z9jEFZRpxigV5YhiGLJLtESpw0pWxh6WaJQWlYoDzXc4zCsGAopN3NIVyJ4E/4s4q/aLiKd9h57xM3rVl7RsSHjPxk2iCGkTFSHtslq1F+5ekfKyOyglRmcIqRnRPuniHbnikW+tcG7nqI4/MF8f89llnWxu1Y+zrAuEyarOvNyGwOItWMGLf9bGGDliWcAYaiK+iw6xwoNqSsihurPFUNlAWvDIwnOSrWMWQD2IEf4Tj72495qsMltMjpnt8tcir3d07c3OsJE8SbXH/C03F+B7jv7FyC0nkT6kRX1xIaFqF1xhbR0tm9iK3v8F3BT7luRdBfA9hG2tv5FeVovoOvb+F1ciVF5QPCNBDq350L2HoNO95G4zU81rK3hP2dXSV0D8duIxi4ElvAk4mb6J3oXsDTC/johSWc6AsQp0VeSNybODWxhNPRwHU83xeMBrt5qU1cx8dfuIEXABKtHD4JlPBiXyjWp0qQElJvoqmTZKbIrk+NqrfRGjgUjgbfB5cSptvCV6LBaCiqRgMl5C9hWzRUwvkHIfg2e/nu1b6QvN7iX1+GRnpELOHz0dAt2iGBi7jNVvIW5ZH7La5y/yc+wL+41/l2O+l7Yjd98ASttoc/Y/byax8OYj8ptOM8OuChE6/xV8NF9NA7XaQYI80evMv9Ft9vE/ZnpOKiseUOGlUcuMsZLKyiScXPeVLRp6JXxZAKh0eg9Q5/3f0HdXewS2532bJCa6GhqJi/i01Qq1Ga95/D+KUfYgp+RYX4s6TsarzNOxk8o9KPW/AyXThc9sCXE90lfO0SmqTrX6Xrlatd76OtmwHw9crtt/xbgn3nEoLdV2Mt3yvhBzHf5u/5ISwN14NGrk9xPYhWjiw7cIhm7KUJn6YUfTiMfq7PcvY/gkHCSQM1I+Dbp/cOtlObtrL0IVL8DSWux+986r/HH/xQrsMfeXcNf+W//FrAIv9LfItQ3yX8DTcR/R9QSwMEFAAACAgAAABBAKY+/bDWDQAAOiAAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1Nlc3Npb24uY2xhc3O9WQl4FOd5fj9ptSOtBhBCgNfGYg0CdC8GYmwJg4UQtkAILAkw8sVodyQNWs1sZmYFio84JG6T9EjaOm2gTtu0aehBG9s1QkAb261z1j3cM72b3nn6tE3vNnVC3392dLJIipNWz7Nz/P/3ff93H6MvfuPqpwHslNEYilCsIaKjBFFBxSljzEhmDHsoeXjglJnyBdFdlm35uwXFtXXHylCKMg0xHeXQBbelzbFkKjtk2sms64xZnuXYyV7TU3dBiZEetXjf3OW4Q0kja6SGzeSIMThiJFMZy7R9LxlAJNvUtVXRXq5jBSp4aB5AsKYr4CjnW5nkEdfJmq5vmV4AW6ljFaoEkVEnbQqquwox4+bs5CHuBxhrdKzFLZQk4wwJ7iiIcMrJubaRSXY5Q60abhVsXAjqQP4eQxzrlApvF9TULko3r8f1OhK4Q6CFW4JNC2KGZ7WWYyNqNGzSsRlbeN5SlKs06pqGTz3tri2s0rqlWUmdXqejHg2CFWnTS7nWgNmeyXm+6Qrurl2UzL65OD2ml8v4rTE0oVlDUsdW3CnY8XaI0ONsmtoTbCnIhjM6SnUeVC/7c37ONXnqduzQ8A4ddzEYsHEJOPSeIZNHVfGI+cFCh7mHOzPqbXcyGa7TiuW4G606duFeOqxnvcsM4qmzDHtwn4Y2HXvRLthQyP6eT7sxqnzfsocoXNQ1U46bFmwt6C5zwWt6AuA+J2ulKG4H9mu4X8cD6BSsWyhgBDHL6zGN9GE7Mx4w21/JlHFQRxcOkQkjlTKz1EN7YXefy0Vr3SyfG8zZgUqoHdvLjZou+TqMIxoe1NGDXnr0QlEQmKJLxW+ErkvH/njt0hy3sNd/syrs7F9QktlyHs6qPQZsDEdxTMNxHQ/hhKDyRhDq03E7Mh61vrn2Rrcq6GkPC9YvkmhizDKPqrT0mODpb7+apnPrEhKe0sFJHYbyuzLLO+KaHo8uQwppDaaOQdCizd+cMQR6xjQ8s5dLdpqRIZ0qEVs6TmFEsJyYrv+AycsAUx8dprazjnYYZX6YEZKoqZzrkplkxxkzlVMG6TijfJsPGhxaZMGsMA1bhnfC1eDp8JGbsrJvjZrJfTnX8IOKGOnv6DnMDNF142aQWE/rOANGW0kq4yhnWFtbCFJp8wk8qeEpHU/j3YJVM+4xzY6glHmq3cjl6cx2ob5h1zltDGRMetF7BHfdTD7TdR3XS7bl/GGqx0oZ83TzXsEtMxYLkXrMwZynKuKz+A4N36nj/fhAIbg+18mRBZVJ0mNWig91tQV5nM15r+/SCVorIfguHd+N76Foo8aIyfgjd8ctf1hFom/QqedFUohZgFgMZ/EhFSQfFqwuhHKsFN8vWDngOL7nu0a22TPdMdP1YngOH9Hwgzp+SDFSVShwBOW0Qvg+Xslm65zi+7yqlDcetUR+n8fHNPyIjh9VLBdswfYaqRFncJA+cNqwfG+/4yqsj+v4cdXklWSVV5ThE/hJDZ/UcQE/Nafz6x1nTWWUFDs5Rs3qPAuWQ7Es2ycXpjHaqiL3Z3T8LC6Snp+PxspClirGuRg+hRc0vKjjJcXxqgL02AVl1VuGhbIfL+u4FCYK5fT0gkpEcFnHJK6QLeYdQUttoUS813GYEuzeXDbL3ObO0V9PzrZDr792E72pjEawGK7il5RLfFrw/IL1TV0XTn9TXdsiGbQAmzfFCPSmhGMeeBWvafhlHb+C19kCF8IYsex08qAVJEjGWrotw3LzVGGpQvkXrIp5kb+FWqLY/gQ+q+Nz+Dw91DZsp4/5LegxDlRS61/U8at4g9kyZShenynMa+jjrQfetiS2kfWGHX9O0Z5VDtp5emAIVUZ/Xcdv4DepwYyTGjHZfG2oXQSrrl/Dby0yPrQNOK5vpmN4E7+j43fxe+y6mC8OcYIyhsz5TeZ0TEXxJaWiPxAMFNZNOIJ9m6SP4490/LHKHJprDrJyD5fjT/FnGv5cccG++fYFKWj4C6bPGTHCGI3hy/grHX+tAl0fyK8dMzI5Ux34tzr+Tm1ovjveRY2XIP/3+fBhS0Up/pFGOM70Rp00J9psh1XKTdDuiWHDS/AloUzVHMNX8c8a/kXHv+LfbtLz9g7n/LRzWo2sXsY0s6pVOKDcNI7/0PGfSvJozlbk1NJ/qyIdVU//o+MtfD0cdH01dixJ4f1K9Oscn0Uo4ZiS+TBz9Zra/tnWDtWk8r0U6xJR3JdmHc/POrapFqO6aEpHUcvr4gFMWlKmS0zKyRCLq00nrV0SQ/2Ko6/KMl2WK3rlqu9/Z85kEUiXCofxFX3DlpfIOumEx0zvNSt3/VC5rJIqTVbrskYhbVg8GdPM9O02L1wuFU7it/TRToEGPJptzEykhim7meYZpXKrLrfJOjZypw3XPjzY7fSEg889S5o5CpVyTarZMsxssLdx2lWvZQS9iP7g0Y6jHY8f6uzq6uQgIgcEy6Y6isA36RntwXC0osuyze7c6IDp9uVxL91krl4Sq99ae71gfqxbMENQQGb01MghIxvIocmWOf3kdB/GzDTd+nma1LPazEB1qnrk5rL0mFkNaO3iHwPydYKVnjE7Zd2SoG8XPLuEyruEFmDxMrpgAREYb79WTkXYwgbq1+TOhWf/kA4TgGHbDG3VLi8x2RyjcnutIdvIf7zYuUjZ2lUgA+0mi8zgGWN0IG3UTHFQs32xQJxXYebQZFSH9IJUVbNN4P8/1fmb8BF4Xc2dgWKX0llSsctCVPUhomYrI6SXQZky91tBLglDrFkRY3+9d2p+OGT6w07aWxGVtpjslXZN9unSIfunkmjAn2WPOSNmsis4gBjGoJHyHZezYfno7Lc3Zo8RIVL+gAcMO50xvZouxxnJZQtkw5sh9o1nzbe3mT9yYdy6G3eV7/VaDOcKeWDeDDb1AeQYtXVA1YSDuuySdRX4MBe6Y3JYjmjyIEcq6RHU3EA5L2l+Otw/pbKP/t+rLAR/eOFPOfPFL5U+Tq3BV4WEq8Zoc6qPGbLshDPIF9bhA85AS0JKhf53ax7W8BOS4A5bIOIZ6fFg/yHBJ4+39XR3dt/fosi4Zh4mkf982JjwnIRjZ8YTJ4MwaUkYA+qTzMlE2syYvuk1JqiNhMlJd1ydSbSsYbleIu1agz4brkzGOZ1oDz4qNybUh8IA/rhLSUg3EcyECWlMOG7CM/3EdFSqds2d+YjTnJAKRGnNh5V5H9GlRVorsJMLj6uFk7rcLfdUyIByjEIBvEKTtAI0dblL2IvqnbZtuu0Zw/OC8XvW9yJNLMGmJdlek5E5Ba4QKDuvPDC2ckAoYjd3OzvzW2W9JPh8B7vUInwFleo/JXyuVP/YCO6rUBXc1+KW4J6Agl3OXwkeI+YGPh3nvKta3S31lyH1DZeg1TdewrL6pktYWR+PXMLq+muIn4hHLuO2S6h+kaAiG3mthsZrDdE3oQybSXYLD6xls1rHt3oy2iM1KFKHyOuELSP0G9JSUj+JDS0l8ZIrqBVMoHEC217F3VfQIrgrGi+pb3gZu1dHubzvPLTIBUSKG67iADiRd7do11B6gjCNca1pAn2vov8yHmkpjWsTePwcKuOlL6Na4b+MgQkMx0tfaCHFz2JZvOQlZK9grAjx6ATe9TmUxqMX1IUvLVpcew3PnMPqazh7Iq5N4n1X8UHgMr73lXikvvL7JvAD4epHQYZ/OB6ZwI9duL5T/T8LDrLIhHeb0irNdFMPoKmKsY1Sb6fad1Af96CV9/t4PYZdGMW9xNgNF3vwHq5+BG34GPbiU2jHFezDa7y/jg58AffLJlI7S0rXSUvT8JyGPRo6NHDse17DRnaKvAbrKblO2IIwJTMw8nXs1HBUQ+l1yhC9ERps9594CxW86vs02fwWbuNVakk7QuvXIaba5dCBlJxFvFe9hJ+oD3T/0zTYzylV/fyMt8QCmIPUTDfv5dIQYt8ONr/KIYmqvTANHg0WH+RrIzpD0A0haIygq6/gFwQX58Ef5WuTNIfwPXS6KO/NjVfJC1oi13D1RAORq/lbGY80XcYvKkdUSxp/yybxSrxkhgf1JQjopyM/RjYfRwNOcismybxT03zRIATumMRndkbqm9ZEGnjSF5Tgv3axJdqkvOu36S/FF8lcSRCMb4YesiYIOZPXIa6O8D2D9RgNLB0HjVil7FWq4aomW2mTiLLIm1MGwBPkY5tsD/moCw2wrL6eiv/94Pzj8zXvMTX4swgUqY8MKA4IvME1JeqI0gvj7hzWKi1N4A8bruBPBK/iyxP4y4uRe/Orf3MeNeuercJXrCr8/XPnUU7DV/4Drc2lSfzT+4rkwvUvzcYM8f593cXu8KnpFTJRjYdgqNwVsLktyF2nye4ZrMQ4d59k0DzF8HiaYfAkXecZwp+lHZ4h1llYeG+grhUoqX6LolZ/DeVHZ3kpnpAdAfF38PmMcpBA1h0qfSpvzXPyX8r2U7lhRmfLqVLg/TTvB2i3D1YUqYwfqps5LdCorig0TOBrk/jGfMf1ZrioiKmyEuJup8WV5dcyCX5mvTkhRU1MMRNSMiGlc8jkjTbMoLfmkGLJCgU5QhbVUZsnRT+H5dfw5olVsuKyrHyl/opUCs5Pra1Vay9O6zkv2sPU8SNM3I8GOoygaOUqUt81HdTVoZDR+oZJib84T7wWOs69AcXdsof3XdDkPq7dL53SJYcI2xtcjwbX48HeCennTz09Ko+JET6l+DQYxFoRUtgjQ4jLsJySDOL/C1BLAwQUAAAICAAAAEEAg1H/JBYTAADdKAAAIQAAAGRldi9jcGdlbi9wcm92aXNpb24vV2F0Y2hlci5jbGFzc7VaCXxU1dX/n8lkXjJ5QAzrKGDYNCsR0CgJosganARMWEwU9SXzkgxMZsaZNyxaFPcFPqutG2httWqstbZYCAnUrQttrVZra11qbT/bqtWvtbWbWCT93zdvQiZMAn6/X/2RmffuPffce8/5n/85947PHdr7FIDTXV4vXMjS4NaRDY8gf62x3qgIGeG2imXNa80WS+CZEwwHrbmCrKLiVRpyBNMC5vqKlmibGa6IxiLrg/FgJFyxNpKIhY1QRa3ZEYlt8kfavNCQlYs86BqG6RiOEYITMo1cbVgt7WZMkNNqhELNRss6wST/UHNQe7WG4wQj7eUmrGCoYl4sZmzyB+OWF/nJeUfpGI0x3EBHJBG24tyc/7C4kqSOcYLjDjcuMeLttUbUi7FJDSfoGI8JAi1utsRMpWJEPxWUpIYTudhMa10XDAcq6s24ZcSseC4mYbKGKTqmYlqalRs2xS2zg8aNJGjr0Un1wUjF8lgwbDVYMdPoqPbiZBRpKNZRgtK0BSd9xHUNj5mXJoIxsy4SrkuEQoKTivwDXVldfGRTAVFQrmM6KgTZUTWn4IyijKsozuiSWCKclDJjXOdEzFBAmimYWnRU8eJVysan6jgNlXR+zLGVYErGoWkGrVZDz9AxG1V0TzC+KBiLc+nSpNrn6DgTBKynNRIKKGCNSm4ozB21BkNmxXLDarc1nK1jHs6hZEsoaKq9j+nn3+WxSNSMWUEzOdsCHQuV1mxaI7ApB4v5eMGk6WtKvKjBUg3n6vCjNoXJvrkW8YN7KgibGxbQQS0WoyNpUcHiokwL6+clCgbDbSnH9YkNUFSdh2VYruE8HfVoEEwYUpqmDtL8Blu436LifjuucdqpcCUY66t1nI9GLv5IEVq93YjXmRstmxia1IgLdFyINQJ32G4eVZQBcBouTulL27UGQzAuvd0fDK9bFrXofGXiFh0BmIK8YLxvR4KZGU14gX8wTdXFTRraBCdmghixZZkVtYouvGhFUGF5raB0CDeltxWvykMIHRrCOiKIMi7TGYe2MgIBxnmm6GxSbozpiCsizm4JReKmhkQKULboivZYZIPRHDK9sLBBx0bQBMOosiERjTKA4iaVj+uvvG+Es7bLdXxOuZQxs7Ajam3ScAVHHDZGS6Sjg5aoN1sTcSPkxRZcpeFqHdfg2nTespFJPeuNUMJc1np0xnGwXADB9TpuwI2CsR3GOnN+JNxiWKuDVjuf6AGbqtOUpUdB/yYvNuNm5aWtA2yaGkIQ/w8DIpOza8LxqI2iPFyEz+u4FbfRX1ZkXnM8EkpYpnJovwBJd7Qa80Udt6sxuW2mtdyImQo023CnWs5dgvKizFSSGTYFTMPbdezAPYQISVIwKzOBOskyzRj1iXDYdnEBsvAlpeU+wWmZx/ftOrMGBZGv6LgfDwhcEXq1MoNXB/Xz4cyq9JCRHkrFetosGjrTsESMklK9eBhfU8Z7lMAoyrS44lVK5jEd38DjNHvctBYYrDZoLHdRU7LzWzp22uFjpwlFG9/WsQu76dmAGTIts6Z14UYuMH54jgGuaFJL36NM0M3FFx2xM+XjvTr24TvJBBOKbGCIFg0UU8vJw1M6nsYzXJ/aIDN3mjpVPyih7+r4Hr7PNRvRaGiTmnSAkFrTfvxQw490/BjPMeLT+rmOdeamBtMaOAGbbEc8r+MF/FRluUh0kwrVov4zzOce6EObG48skF5iuZduJsNibDUzQOzUNi/1pmz9so6f4xcCL6slMqnqF9QfE0MPovWI1GcPzsEv6b8V7WahzT7xQkZfobJe0AxMz8FrpPcBneGIlRIo3GRa0714A7/S8KaOXyvuGJmh4CG32QVRKKzhN4OUruewWI20tmYj+d8uL97C7xSGf68wuTQJgnd0vKsol4lrZbilnZA2A0rwjzreV+2eYNxPazlKtJe8+DM+1PAXHX9VesZnmrihPWEFIhvCCukh04zmsvT6m46/4x/Ut3xhfc2yBX1ljxXsYBGQYNpWPvbiX/hYwwEdn+DfqfBME2GBYEVqg6FQMG7n9qVeVq+f6jik5HPCRjiyguLUI9BFxEVDRVrr2GwH1dLizLNOFLcu2WKntnZT1fipAEyXJGULzxgTD8d/jaoWY4moZQYWbmwxnYLgYfHqkic6o6ElEVPsm6SRgXVHsrVaDRiuywhFDrnBlEZNeIgY2x/04XVmIHUMEB4kGHkySpfRTk42jRgrAxnLuJZxKk1lroqThURD2IjG2yMqCPfL8bqcIONp0GiiX419TLTav8krE+VETQp1maSwM/noszMcg/H5kY6oor9cDp+iy1SZluRIyxzsrOUoUZ/VuXKyFGlSrEuJOg4NUTs1JFVmJ+JmLK62XaZLuUwnKJPBqKqT4szkkyenMGXIDDowU78ms4iKwWdeyRm9MlNO06VSUXde8sxml9/M1sLDwv0yW1CdoUy44Oglt807yvXVusyRMwmiDbGgZZnhedagqWSpV86SszWZx/JJzkkVg/Ys/ogqnkb2RUtfox0pPGrsk4UC32A8rUo5WazLEqmhaeMOX52QZtpka4VzRCiAW87VxS88obgtU5WihWnirYmwrZwUaAaCLcrtebJM6JHzdKmXhrQ4SdNNUuC5vVYVJgRT0dA6mctkpSzWZFVaGmOqKkC2nK9WSFifeUzFz+DrXonlCrMX6rJGLuL6WCpY9CrhN3UosDtSxPslYmjSrEuLBIYOsj7FeRuMoNVgtkTCAb5JTa60Spsm7boEZe0gLK5Ow7WRgAqY1fNWzF9CgA96alZyjP6QdGgS1iUi0UFyUgOPATaLu1lz8mv3YIXoMRhi6NUc9Y4mo4CTMwe5T3BWb+80pktcLAWvcJhnshba6eTMwBjAt8WrnGSa9Z7Ss1GXTYosc3liraeHYgHl4Mt1+Zzybn4780ODKhcd76nOK3S5UrbYoaIAXpDpHOMRnoumyzV2rZ2BQI56XUIuvk6X6+2lBbkyi8fagCLNG3W5Sd30ZLWpsNBkqy7bhOcYne/z4udEIsxDYfv64Cin2MyR4ihQZ0YWRDHb1jwA7ZRbBdcNaWA7GxyLyqNf/gwqwXK/Oke+IFirajj77o5FG8+GrcE2ZuVkPdcai3QUBoKtrabK/E6lN71wnqqgC8lGhR1GONhKmosXRloLLSqKhgyrNRLrKDTajGC4MKhag/HCkEGZ6Xlyu9yhyZ3qJmzrIAmu3+pZ1cndumyXHeoMEAwH42Q+f2bLpQA9oKYfOjSa6BLENPmSYMpQQTavORKjdbxyr3xZl6/I/Uz2xEgt5zTazIGlkINMTb46CHU45ld4eEiXh6VT3XbRAYwSY/D7POWwY4nKo275AfkajYpGr3xdHtPkG7o8Lt/MdDuxgotqVmcLjxFYH1S8UDzInUemuM3B9SrIntDl2yrIPDGeIdeb6oh1Octy6dJlj13tRQ1WMeoG5PIC5ArPfDfIvgGVm6Pz2O4qWAw8qctTqorODTHVr1KgZeJYvszvv7i2xu+vYZKVpcyLqYsQR2JY/cIV9Y0XNyycv6xuQUOWOmhQRUOwLWxYiRgFZg04t805Ki/MrU4fRUjOGXJfdm2iRs0b4jLs2O46yKrz7aQ3guW2WZfoaDZjKwzbn8PIMC3ruBjn3dtX8Mc1eSHtKqyvh6de5+qYZgvbdxsUfqnfoa5mWT/h8weewYcy1tDYHWjQxqL/jubiJsHnPwu7ZJ74s8Tq3KNFK6vZkNHRHDCm2rcWU2fYuflYIoP+H+UM7XcgnnrKIDd4nMnbQLprca4TdKcInK5Emb2ZeSyWo0a01rTaI4H4CI+86ZVfy1ua/EaX38r/sn47rDUYXh9ZZ1b47fk5wmg1nIvkvI7+b8/3X4ozKDnBEiMc4JFiqj8SWZeIZtjgYANXbIqa/7/O5JRDjy0+snc+82BDkAk7H1tHZON1WuYPXnlH3tXkPUVmf2Q1fMSg5CaSd7KLUta4+79vjQwnsQyH4IE7y5EPBLOlkIVdYThSaIP4M1QB+fCM0OTPKp1/qMtP+ZYtf/Vim3ykLlE9+Yiy4R/qp4B38uVfg/6olVZwNVHjAaXxE11+Ka/my6u0+6eq4ZAuv5BX8tGY4xLy96J5Nf6FC6oKJceVpX5KkjWFbNZryGGx+SxL4mZcc3lS129HM73mSr80ySTKXJcUxgzkwcU84sXx8rQ8A5Fn+ebCB3z/rgRS7/I9FKif0vhcoH4os78XOu/DMcL+Ho0xlP++Lf8Dvo/HhL73/Xw/DZW27tmo4ncuuFf5ISV+xLdbkA03v+tL9kBK9kFr3IPc3fDyMZ+PBbsxko9j+ejbjeP5OLHxCRQ2duOk1XtRBuzBKbsxq8S9G6eXlO5GdUnZbpxVUr4b83dSq8iP+VnCXQKncJ5irrgEx6MU0zj4TJRzRzOwGDPhxyych1O5Nrqd6+baXOdwbTxGyJqSXaguWNSNJf7SHtQJast6sEKwHTP4QHp6BhfVlWc9iUu60bwdPoqP3IfWxnI1bg/ae7DOhdWdvc+X7sdkarhU0AlfLd8KUm+5dWXlXVhf9rQa24PLlPKx+7C5UanoxpV7cZ3a601P78M21XYW/+b34BZBD1go78Ed/pK9uBsodUxzL9CNL/fgq/1WOy212gfr9uHhxvI9eKTK7XO7u/B1Hz++2dn7mlLbjSdWl3ajqws9JV14srakrAvPzp2wHeNLqeAHQsU/UX0U5Z5f7MbPVtMl7M8peKUT2QWvduH1fXircRR+uwdvV7mp5A/bMW7CDuSpad7bAX0UPujGnzp73+3svZXA8GIJVsJCEy5BC79dttuaCCvgDPbOZn8VJc7AOlRjK+bgITrvZcLwTZyFt3E23iU438d8fIQFOECAHsIicWOx5GCJjEaNTMK5QifLXNRKE134HDW3IP9THKdhmYaVsz6By6/B6sUw9T9D5NmtFoQf2QcgJ36KWRq2UfATlHyKSo3V47ka3uglXty2+DbVBBfbNGw5iOEa3ir4GDnyE07kJg6f56ZILw7qL0KWHX2TnsBHXfgnbUFrzurGwW70dklWZ+/7/m7J7ZJhOzkB4IOPK0laZYyCJFYwjFayfTXBfD4K6Va1I8rgfE2Jqh8dkKXmkuWcX+H/1X3CiJICvxNZtZzy+B4ZKUhijkipK3eQ8mC5g5RWBZAuGVOVXerL9rl7xJeF1b7sLqG7R5T5snfJ5CS67cddclKPsKDukQpBlcfncdTVqyelT2ZWaT6tS061p6vK8eU4EuXqyZ5xS1WuWpgv15dLdG3pltO7papb5ian7ux9sbP30c5eFQOzyrpkfum3bJpRlpkJnZ9rWN1fhHxcTOtcgtNhECXN6sdj9gRwA0w8RzZ/AW14Be221SqgHcIU+k9DiB7+FLM1tGoy8SBG2q+TNJnJhwOY9TFcxEmfT190OO5ntPe7aHR828I35bQzbLPKIsFeWQrapM7FjU6xra6iqEe485K9srqvT3N3wp31WN+GhkNV+iG6uIMbCdmLzYar8mwCTf1glHSw6xH6nTuXxlJHb5NiBdvcE2vLbLdcUKcCsnyXXHxdMiTJIOVPiMlvr8/dLeuqsn3ZNOelbDh9OyaMkoRy8obt8HLQZZ3wHIdd1wUVTrPItO5KjwOmKq3fpP38uT7lT5lYRU8mF7FLNld5fd69chVQlecjvq/dDg95UT0SUDN8GkGmhEt9uT1yg0sBMMlncjOjIK9LblEdNhCQ78sbKbf1yBddyKqklutLOFjrv88uuWs79NGelGUrc3zZ+5GjdnbP6JzHCFC+jrJfO6ETmR5ik0v3PF2VTUZTHfeRy+gRN86UyVIBSyqlmiRioUTKeFC7l0Bfqr4dj7USdMClGIUYs2CcucYiUSVITBsJvk0I4jL1CzxbPkey3kwauwKP40q6awuexVX4ENeQvq7FQVyPXhZok3GjlPFbzbyUz37cRLzcbCNhJ0b04kJ4bPrZT7xqcglZR5MQxN1LhGTqcbnFfQgTxEb7ykNkMvZiiya3n/YxdIL7xLPlICuVwcaLzZHDoR3Zl+LLHDU2e0A/e2isPjJ0Audl/m2XHQ5R5bIvh+1b3ZVOzri6L98k+YIgdfC1Uj3Z+HqgylPq85SRYWzAyMTyLnlwh4LVK6PdPk+XPHJFJb0/rkpTLtW65dG9Qs5Qfq1028N22sm5s6xHdinVntHux6hjd2fvZnrexbphIal2M1NQvf2d9HQVjQDcygi9jez6BUrdTok7KMPF4U4S812kmLuxlvVEHPdgPTPy1ZS9CffZ3huPnIPc90GMoR8OolyTB5h/No86gLw8zxGG+nm+V1WODsMsd7KHjzsq6ZJu4ru0kyVT6V7psXe2s49CPDYVXWFP6YOrzs5ZHpWntvBfKl/lu1Sh6mhfwpmV9mmKqUodq57VJd8pPczHt+84gqySM3WkSGoKSSpLXrO7X5c37HTulV+x7W35Hf9+z9net9//T/7Ev+TTX5ynv8nf5Z/O08fyb2fcQf6pp1729ioNJFr16XK57UpWXNkuzZUL338AUEsDBBQAAAgIAAAAQQASDs8lXBEAAO8sAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0FjY2Vzcy5jbGFzc81aCXhU1dl+v8kkdzK5QJywRZRFgoYsDshqgggkQZawGQRBBW8mN2HIZGaYBYy1rd3sqrXLX4Vfbaut1L9WBTEkwQWsYrV2tbXV7vu+01ZblP89994kk8lMMlD+5/mBZ+bec873ne+8336GF97sfRLAAle+Fy7kaXDryEeBoHinsdvwh4xwm39d804zkBAULAqGg4nFgrzymZs0eARzI7E2vxE1AjtMf7vR2m74A5GOjkjYbwRC/qWBgBmP10XCiVgk1MDPzuXBUMKMFcKLIg26jlEYLSgfnkdoXdSMGYlgJMx9l67dIqhozJWithDFOEeDT0cJxgqqRyBcb8Y6gvE4KTd2Rk2Bu75BbegfacPBdLVeaBivYJwguLm8cQDIpkQsGG6rzTCS84lOUxSlp1JB1QhUy4LhFsrRp59JOE/D+Uo/kwXzs9HGzHgkGQuY/iudh/VGguRhm4tgYVZZh6ckfhMxVeE3TbCr/Ey5jIBUZtskYEWYjjINM3RciIsEZUPZhIJmOBH3Gy0dwbB/qfoU6C1mPBALNptEMy4IZBc7E+S1MzMsH7RNfQp7njcZShCmmajQUKmjCtWC2afNgR692wglTcp7UXkmCWyBV6uX5clEMqZM249ZGmbruARzBNNzoKHbtpncayy3SI8ptRrmccYaTiaCIX9dJBTiOM3XiwVYqOFSHTWoFVzQYu72B6JtZtgfjUV2B5WF+4PheJSrHW1SCTuTLW1mvRkOGo4SMnGubRyOV1MgEjXjw69ZbusubrnXZURvYJtAJBxIxmLE3d9wgxlIqg0bbgiYUftMi3C5jiVYKvAQlDojGSc+EwYhs3FHLLLHaA6ZBKeOXpQNYjMWi8Ti/iZuEgsmOuuDcUXU0r9ZEeaiQcdyXMHNggkVQCL0yvF9m1nirnTGa4uwEqs0rNbRiDUC39AlAm2HEV9r3pCwEsBWRbFOx3plB+4whzVcKbgwN7P3YgM26rgKmwT5pvI/wSXD2GBmn6U5Xo0tGrbquAbXCi4+PXJBYZThNxCMGqF0+3QCs4+5cZuO7biechrRaIhEUwYh2JoMW1blX+48UKhmBDS06DDROoLl2tZGAFuJi6CufFjOQ+XL6FI7BJMzbRpPGAnTf1Vchfg27NTRDp7bbVgRqzhl58ZgPEGLCCOiIapjF6j80YOnGTviiZhpdAgmDcLDHlXy8Yv4CRI6ktjNjRKmoluRa2iszQjz+pjZEgzwIBTwBnRquFHHW3ATvSiLDLR+I9y5xkgEiMu0jAAP8Jy5VWnvbTrejpsFXiMc32PG4suV9Y/LkMnV8g14p4534d30j6idgFgXDWPK2dIW7eYWvFfD+3S8Hx8QzDpdBox/fVN2+TL7dKRwKpcF+JCOW3Eb1bUnEqNJlqUeuyGc7KjN4CZK9Nt1fEQ5oTtsdJg+FpMf0/Fx/BcV02G0m/Q7Arw5mNjBJxoi8xJjW07FUYb9PLiDam0xw53VtBkPrlGBYJ+O/8ZddOrIQMVYNWJMSamt1Cnu0fFJfEpQ5OjSRnJWLkiuH6Bg4Xkv7tPwGR2fxf3D1F+ZiHmy9Vc2LF95dUM9Q9rp7evB5wRS4cH/COBDHh5USviCYFVudWgu4HvxMB7RcEDHQTxKA8klUzJlGC20ptVnKEYGwTYV4jF0aTisoxs9WeLsQMgro6rp0dH++phJLtPZFuCIjsfxBOO9MmRKPmN4mW2f2KqkeUq5QI8Xx/C0hi/qeAbPDmqkbGKGTnNX0qpQBsUUJ37brJ7T8SV1Kk+fmtXgCyrQ9KinF3V8RQVvb7+tx31wI+HB16n/7UqEb+p4Cd9iVIqZ0ZARoFnVp+5Wt8OINVEOMxwwa7ONZ9T+y7hdw3f6MkI/BmrPV3S8qgJnsX3AlW3hSMysM+KU/vv4gYYf6vgRftyHiZ1MIgEjpHqtK9et29ivk5SpWsX4pzp+hp/TLRORxghDsuLJYqN86OqMIv8Sv9Lwax2/wW/ZzmXzqF3JSMLw11lV8wb13NfJ5BkhYj1nmCCQhbRWNRO/1/EH/JEFRl+LkLKMNhDOng+zcc25W0jdqb9r+DP+ouGvOv6muoZLz5gTbZMjwUTQjGv4u2DUgCrWGFHlSP/U8Rpep9KssrzvvNemKo0rz2o57mPX+G8dJ/EGvcwIqFJY0F5+FrfIVD8sC6qkluywFH4Cp3T6oNDzWiOxBkOVHRdkLDtSyFTbeULydHFLPn0hHrzRtKrslZpop2OxDUojnR4pFLiCUcWzSBddhaEidiYJg+dZbXJ+NNOkrejqYItaVsyOTs4ZcKlBEWnokA8F2OaDhm0eGUeB2cfEfPDIBKYbmZjGJnsqYR0q5+oySc6junY5BjImzT4KZbJM0WSqLtPUuinZ43yT+mTgVtLEFdl0XcoUjeYYtSYXCs4ZYL8xZprKWGUG8rxSIDN1qZBKrlctSVAF/3MGFbdKHB8KpZomJheruiBtMgfzkFm6zJZLWK2xA1wXqzdbDcubFmZAPidd0NVkri7zZD7zQTBebwZCBgtawfwz8TTV2J2QhTqq5FLBxEHHT+mhVXcZ8cEri1jdy2Wqe8uq8WEKeLlclyWqevcwxFo1uibL2KQO0NmsVkWCYTPmEVZErqqpXlkqy3XkyxWq+8iavDZRr7JSrVvFxDJEVQwWRdKoNMmGt6Z8a2PmTUfUqbKeUwq09bpsEPbABe1mZ5O68hhsPByqLZKNcpUmm3TZLFcPipkWgSvChnF6dhdM5YOnFQzX6HKtChkFITPcltjB7kW26bJd2K+OohWsa10fMhKMQx2ZENjqkWbaoRMILP/zCA1HKplzpVWXNmHwcu+MqBuuJblUD9ZlQXOWNExxd+rSrpoETyJij3qlQ8KaRHSJyq5BxVJ9JNmsCoOiFuthk7qpsmJifSENPq5LwooaVzUtXdbYoNjs1mWP3EDntS611rWq8qo+VQ6bI+W4Ud6iyU1q+Vv7bp86jMQOKrWN3hPsUNcBpf20aVMW/dt1uVneQUzZagajG2NGMMTDbDVjkXiK02SifJcu71YIjEpEqJpg2IbBBx0fUwC9l1W1vC/NnTLVZEPtVJngB3T5oIotedFkQsWFW3W5TT5s9UpWVKB06zJnw8GV8oj3zP09Om3oI8SBjFqSATO2vbkzYW5nSWoWLHkG1h+PsAn0BRx3GVjgETZxvpg6VzyxnXVsgFZotHF8LzEM2Bc1IVJ0JBNWiWuzvbxnr/qzzyN328vCdkjaHmC3379MgfFJ5WXs5Z7NKbL+fxtJzzvM2E3BtrBh36nOGzy7aNgWxTH8xeThrou0mCrH0mTWJjuazdhGw3IzraXv2jSeqSAdeud9Vus2+gOTd6CdR3Hk8fZfZDJrs5stSek2+mYEt2a+4l2Uq/kuPsunKB+5V1xUsZheo67cM00MJRc8U56u7NOsB2vPyFjONjbphf/wYjgjuQmh8CwJGR3NLUbZQAVUtsCKoyPUixkcLQMr1lZjndGUbqZsnmWCZw2m/1CxFsyZxJyr0nfWAicXc8jGeU6mMjOn6xuWRw6/vtxUxsR1Wc63w5luY5nyU2V0fgkqm21lvVz55pAds+40i6l2EYOl/Tu5t8m6umHXruoY+weIi5XYLHSWRSIJFg9GdI2Z2BFpiY8pkC965Rl5VpPjujwnX2LXOHDCYHh3pN30N1pbksJoNQKJiPoJo6gj9e3F1KDiENkbrDDCLSFi3BiJtCdH0NEgQute8Ywm7S2Hp505dLaOrUBTkI5ZLOcQlS+rOuZFXZ6QA8X8h2c59nU19g1djsjjxfKSFUtz0hpJv+2Vl+U7mnxXdaqvCMqG7G/jYV9YL+8D9s7/e2Cd5dcM3/Slg+SR77Hck6nikR9YP0OHO6fK1Eh4qghP+yMF1I916ZHeYtxcLD9LyzvZq49NpP6Fov6lLo/KoWL5tfXz1H8coMj2t4rt73Q5KAf49gf19kddHpEDHvmzquiprxol/F/VzN90OSzdxfL3NMmHiSxj8nGU5K8p8td1eUy6iuXfI5L3BzqPvKEQvUwI50pWl7G6kBGPq9I5j1akuTg+Iydb0Fx5gsnDL+V57cWYjQVwsVwWnKtaG4h8mm8uuRfqx5R8FHDkPo6czxXC7/yKw5ADikA+w88Ca3A6CuWzcj/J1NJ7OJrP7yuOQNsichCFBzHmMMatPYKJWw7i3OrDmFLjrih19+ACF7pQ3oWLj2JuZVU35u9HSY271N2FxcewbB8KSt1PHeAWxZiD+VjEDdSmk6Hx80KOzqRcFZy7mLOVWIhqLIdf9nO2FK5THHRrmK6hWcPDGolEw6Ix8jlOuyn/A/CoX/ltqa03L2eOVvSA/f7a6h6sEOzFQT6sFRzFBluwpi5srsmv7MV13CS/C8ZRtNUUlBYcR3lpwSEEj2Oq9d0DNr+l7l7EgR7scZGV5t4Pd958bZy279R9lYr4rTzi/lN3KL7vqPGUerrwnm58UH1/uBcfBWoKq3yf8N1Zmu/svFfNFqr5uw/i0/fD49u/H/m+B3rxeRDJh/afWn3AUp+CqQaj+XkJJhGgGZiLefx7BTFppsrjBOtGXIrbuOoOLMa9uJxS1uBxLMFTWGpBeAe0k9A0rHwTmzVs0HBMQ9sSOQmfnCKJV8PcPmhX9s8T4lv4hAJr/Fjqv1NU5PBE2lAii86r/ouYQ0dV2Rb6eXhVl+nY593q/5Hxe0sloVxTcQiHaHTd6N2LFXx5soqIduHoXtTw7XiVhTPnqvj2PN/utt4m8+3Llt6o3q+mqe3BflwvoKUA9bTxBkygwc0gqnOwgsitxGqswtVosPDzwnVSIXfLEp5b/bjj+Ief1qdcbkKF72u+B7rwDYr8beexC999MM251jrnfZBMbqXCbCbTyULNFlWQ+CC+14WfPJJGeKVD+AV656R+71xEmBRQEyu68Yse/E554J8sDzyhPPAfA76tftoBNpHXZozl9wRcPch3XsPrDs8Kh+foisqqXvxLIfemCwOcvNZ5r8UoRB2ZHqLy5sl8h/4h8lR7tVf0iIvd4qcwpqJEPD3iVfjn5z3It1E9MsZFNzy2puo4xlf2ig+g5ozjffrhUAlFKZGxfSt7ZbzyCuWha6uPY3T1ISk9PkSd461gFcdEJKjKJAHaja3YY6lwHLTxNPhptEIq8SSqLA9wzvBwsVeljyEB8pCcn66K3Vx6MOPSC9KXJrmUmc9eKqsoXCFHXz0iM7Yclotq3FVdUs6wIlUOyqVunti3v0f8ef1nrmG8qOiWOfugVzhhxn2A8VbYmvRIjcC3v1dqyUAWuzC/4Igs3VIidYeloUZT+1QflhXjCkq1XllN/GTtuIJ9OE+Rr2OTImO7palHtqQENE+p1iVb96J4nGcvd6zukuv2csPKEjFKJOAQdovpvCywXhRNkCFrIF4txhh+XsfzbmP43k4/uR7LYNBumrEDAdzEz7sRxKPYSW8K4Xl04CWE8TLfX0HEUti5KHgDSzWcUOHkDWwWTZaqkDWeOcSrcrKjgp1EW1ncwnP3YTIFDh2UWNXobknaOEoHh+68C5Mqq9Rkt3R2ydu65J298h6FyC2bD6SZTwumwGRkaGUkMBlf2yxp6OdTJnBflhLOvs2Op5TQU56zw7e7qkfen4cUlrYhbLNYzFZ5rEjFvxN2NITLfjzFyZTRgUfux7rL2a+Mnqd8T6+s6EsgvekBZhUpWNI6FJMdioJKWtCH0tfO59oncrP5ufDIk/31w/U8hPozq0RuHysfJdIl8vG+h0+Msb7uHCv7rIe71Hu33POoxAaCiJ31zyPH82kokwn8FP6dyjpgGuuA81g7PWUheFSO8TuBUfI0x56XF+Qr1tNX5WvyTfkWub1qfX7fGf2h/MR6+qn8XH7l0PzGoXlefs8ntfpPzpq/yAmH7h/9dP+Uf1lrTsqbVth04TEawCmUEkmXy43S/wVQSwMEFAAACAgAAABBAOmatocnDwAAQiYAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQnJva2Vycy5jbGFzc7VaCVgb95X/PRCMEGODhe1Ejk2wgxPAgGI7vsCxw2mDOVwgOCZ17EEaYIykUaSRA02apE16X2mbNrGbNukVeqRJ7TQY7DZNz6Rpvna33W2/PbpX9uhe3+522+7W68b73kiAJAQotPXHp9H85/3f/73fu0d++bULzwPYRd93IQe5Chwq8pBPKD6pndK8AS007O0ePKn7LEL+XiNkWPsIuRWV/YVwokCBS0UhVEK5GRn2amHNN6J7R7WhUc3rCxh6yIp6NX/QCHkb5JNQ5NejvogxqDcFYlFLjxB2V1R2LLG3OXVPjx6NBax6F1aiSEGxilVwE25aDhNCXshkkQg3ZBTDDAbNkPeQ3LTGrFhE51NXY42CtSquwtWE67LYw3gN63zUaj4iHdR6Bev4ib0cs4yAt8kMBHjdMEOF8GC9ig0oZeSjVkTXgoRrZnjYxPFVb699qXezHctUbMQmVksLhwPjhGtT6IdiIZu1tzXxpb4Q5dis4HoVN6CCcNUCvFmFoBYWYy3KbWHZXKjCFgXVKmpQy2rMo0vobUbYFvmW2WFEGbHSTNrOUtrC36hiK7YRFF98mXBjxWJ7MprgJsLKuT1ytoKdfLxfP+X1hYf1kJe5RKPGcCjIHsXcQkPGcLQAu7FHQZ2KeuwlbFvIFXw2eWIX+50Zi/j08r7xMHtGfmNP96GWHnbfBb1v4e2M6g7sk3jdTzhWsVQY2SFYv5xzKvvlpAYVjWgiOBgMP6EiGec5t60fSLZZpxZmKVvQquCAioNo45CZQzUcMU8ZUXEhIxQN835vY8Qc1cUHVpyM+Yf1Xt2yjNBwNM3zhGvHYmxajZBf9rHkCg6l+HWHERrV/Qe16Agzd6EduW4QulR04zDbQ/P59DB70f7k85iyPu02Y1g1GoxeNBbUxTd70KugT8Wt6Bd1koVndx0yIy1sA8KmjCGVxElUuI1QMkfVEIlo4+KlLhzBgNj/doJnAXNU9hfgGO5QcFzFCWicqbMBjuCMzmJf3JEaHKycD34FuoohDKco1yuJzmlwgtU42ghrUyK4LbHODAycVDCqIgBOLu75JAzRiBbt0scsu9wMyA5TRViSriPEy04wzcpB219qErI6IVUqvlaI7TglWfouwpqKtoxxP55S5jhVMQ8XxnC3intELsWItgTD1rgT9xKoysVA3q/iLXgry6T5OQYOVXSk769f3opY+UHCziViWODvi2ihqGZbN9odti8uPIDcArwD71TwLhXvxnsI3iVYJbHptTSLk5HS3XWgu63rAGHrUrkkfXO9wP0+Fe/HBwg55hC7WcV8xCvTHUnk/qCKD+HDBHXICLDxbXbsdIcX8uelRFsAonppWD6i4qN4hK0eSCMi3Llk/lyI8euWaLaBOY0zCj6m4jFpYHYsi4t4YiDg5t6tTExwt2j5hIpP4lPcVsw0W6ma9i4X2eYM7GZ1+Yzo8lnCnmUzcWECn1PweRVfwBdTI3OcWzaOx1W+WCTCvPqMoN5pBNiIdnJolwrzJRVP4xmmsQtHqsZ70otHe7bVw41cnJXacI5wsCLbbUtkdBe+gucUTKo4j6mlDZ+kSxw82+84t1opQRiJw8LqrktJunE31QIdJqcZFy7gooKvqvganmcWmck4iXJ5CkQ5Jzgq2gXfF/ANBd9U8S18eyZdW3yatznG2dqWxmkOzZjkKt7TMZ/G1vu7Kl7ES9ygRuM5Z/vS7f+8XCPivKzi++IlBZbZq3Pr4o/mIf5vrxzzQxV/hD/mecMyw4bvMINjJHxhVQo4Usqlmq13wyERVI4/VfGTeMttRizdP8M1V579uYq/wF+y8AEjaHDorZ9VNEPL68RfcSqsLpPW929U/C3+jjPsSZNHKAF4Z3J6bBrRIr36nTE95NMzNdFz7asTf8+RYYb1UE2S9Z34R0Jh0oIg9HMV/5xAqNMIxTipCjD/quLfZHV1ErX4jRmzOmcgzP25m3uK/1TxX/gFWzOojersuz7NOmJYI+LFlsbWkQ6wfX4ha6+cv+bCL/ErBb9W8T/4X8LmJQweb0EZLV6LGFIMrk4xWlLOkiGJO5H/I1RlxbSFOY4XcLr4rYrXcIXPaD7a1dDZxm1tUZpbuHCJSKUcyrWdQbphQv3S7pp0UHn8e6+9WfyM8lTKJ4WjhV3W0gxxyDWZCuWAnF6gkosKpd/Rgnr6/JiA1kkrCC7p3QPsPlYtty9UpFIxreLlqGSFqFgt7ZiZpmOggEpotUJrVFpLVxF2LVM3Zp/A8Xh8oDne1N3V2sadxJ5lw+UkDwGCwzUqracN0pKOh8zQeJBBc1fM6yWk/HEY51OZShuJZ2AHuzwHaVnmEfhwRPcbvnjrUk7lKm2m69nQ8SYkrWRk2LRw3Au7CpUqqYpjb4hrQqsRETnWZszKPLUrKHNRDdUq5OUxnG5M6Ydn6CRTZj17zzIXvts419N2wvULN2TJSwL4DpV2iuPlndLYq5y0m7GvGDH8fj1U6aI6qldor0o30z4pt3On2gzEOBHOZUZE7zJDXbFAIF5Idmc4PiuBOFrpFpUaJFqd3a3HO7v7W3rZ2NTE7SY1S13OhnMW3agEaCv396RIFB1UqU1CNZ+V0QJRN5x0iFMidaRBORNL85fcKKAu2dJNaF/mpJCBrej+BtG9J62MZK+pi/qIdbuVzfL6wzMehE46QtgY0DW/HqmN6OGAxAV7Xa01EjEtK6D7a7nss/Mc5ZF/iDO2edcShDzEzjyv1SQKawPmcK2fo6fWMGuD2ljt4DiHdG2Yn0Ttmu+kY9IUmhG/GWI2M+Rix+MC0AnC0WU6x+IgSn2Q1Dmokk/y5oaZ7Nfc0tpwa0dfahYUeXSRh8eiHa/bYHIWj/99PQ1dvQ1NfW3dXcd7W5hxcy/PpO08fc9U5H4JVs45vcZwSIu/eLwulc/e+c60j3m3p1MtN2ULM0eT6delmhohvSsWHNQjfdpggFe6s31BlWVrzvWtZUxe1khfp1Bk5hWJrd3sE8aHm0bfKHf9CTmiacNABlCyA4DVzV5W1UqZSB783YXIPBawUFkPNzwpBLTgoF8rnzczlW8ToLLk9HuTXURamyzSzPu/8q2EgSXeyC3bjAufyqX45iW9dsEMye0VV6y9TB3/1cQVj5JWQ7xQTbzprBWpuaVvNE2L+wgt3KlbI6Y/WpRPb3XRA/SgQm9T6e30DsKmOQWN0Cne7e2wheYd2pAm48E4TwHB5LtXkrNNYlP8gINayB/Qo+UdpjkaCy9eilI22i+El/UwfuTieyvnP23SAoFeg1uuYtpelEfvdtF76L0KvU+l90uPsn6h99lddh5yGv64QsX0EGFbJmvOkWeqtsX0Ifl1KKus3c9We9jF/cpHVBqnNxXTI4S9mQp/to7J+p520Rn6mEKPqfRx0Xdr9qElpd4eNouSko8WaPMX0+OEA0t69nxWmQBinT8pOn9KpbtorJg+Q+hYhs4LpgTG4EkXcmhCpc8JAE6e+BMW/YIN70IW7UsZ/RcQ/SkXfYmeVugZ6dO+TCif539x2vgA3DoTWI/+4QMrQX774k1yepA46Ry3UfKCoGzIjJRRGWNbZobKqL7M/kmyTBs0eSYsM6wybYh7LKaIFpPCSDwnRpxU6W66p5juYdSnpUvcUUwXCV2/SxbMNLR+jSfv6rKQaZWRk77OXQNPE8RZsS0U0iNNAS0a1bmmf5NQ87p+rmJG8d/V1NTpdEWKSAq9SNiclf0U+h6hdHFSHhHixNiKFuTICxSso2EaAZHBdzl4he95fuH7k3JPo1gnbx9m7wMoYKo85PNKkFc2gFs7vuZVnQed5S9EIf7Mtxc3M/EJMnmbkA7DwccB+6umwcPKJFZMouQFeKZxDeECrgWmcV0OplA5DW8OXsD2zovYcbTqHHadx83VjkncsmUKzXOHrIW8BaqAB5UoRZX8bot9qKYwrzqY5k445Xe8+PG0goXK5yf3XUT70fPo6Excu6qqay6gU05/Qw62XMSRo9XncfQ5vLFmGoOEOofHMY0Rwmm0yjfu01i0urwt7jvdUU9e7jRiIuzYJN50Gk73myewMmnVk+eYI7hv4srkWRtGEb+Ux2nAy0LeiGI2yAY0sSLNOMCmuRetFOWnt8HxGrYq8Nl/xhUmzVfQo+DY7JqC7fKfIXhhjP+uwJWRwjFLwX+/QXHCnBbPfbFZCz3OsDn4esdFPMDQvO0c3j6F907ioc6q6mk8nMM2ezTFZh+fb7MuRu0TApbjbBV/fVw2fdre1DOFJ9mAT6Uj0IZVaGfTHWLlOrCXTdGKLhxDt41AIei38pvsA6xFimWfxjMJsasSYq+supYt+eWEJef8xGV7eg9WsDnjap8qdkkFSPjwD/gQEeSuUg872bOlk5jWp/D1ujy5/Q6D8CSKPHmT+N5qvPLwY6yYrP9gGj8SCH6cgGAaf0JYjZ9O489y4f7ZFP46gchYXX61+1X3P9QIi3/y5Mvmf1mNfw9ewH+AwblvDo+dLCLQy1HSxx5xK7t2P3bhCGNyG/vFUUZogL/djhM4ztF0AlH+fgqajROH5WXcoPCBrBtX9Lhu9CrHSAE//nXNJP57Gr9J8edXZ/35Ul3eOVxmCQnT5MjB6Ss/kxtnCamTtPI08ieuvGI/PUfuJzkfTiC/hK6uy5e1ddNUykiQBDAJEnSD3G5h5aiaJmmrYKAI5U0ltGuK9si98xztt0+IH4eNHicH0Bl0Vnlspk6Pc4oap6klB0cmsMvj9CiTdOAMarbMPvcoL6KApZiAy6NcoHbwoRzGU3Q4se2KZw7afSjiz23YiJvQiB0M7E7oDO5J7IaFPRhDHe5HPR5isJ/AzXied7yE/fgFGvArNNoQP4KCyyjkgLqMnQourWzkUHpNwmtsJvZK5f8ZxaOOF35px96l2ecShL4k6vzFqfOSqe0NKxJrcxuAS8hhg3MlTDjzbnZ2yb1r2J5Vk9Rr43sGimMCjtynZvGIJ+hdtl55yCm5hbsVevNsWm+yAwq4toT6S+i2EhoooTdO0R3P0n72gHOkTZH/WVyeizG3vWE9XzfhalzHSGxCLt1rn3cf3c/XAbjoLbz2TnoXfcD+9kH6MH00sfYofSKx9gR9OrH2Wfo8fZH5n7Xvn6Wv0PnEkym6YD/5qv35PL3A/DexBLvpG/StWzxUgkv0bb728fU7nOK+Sy/Ry/D8P1BLAwQUAAAICAAAAEEA7jtpeewFAADYDQAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9EZWNsYXJlZC5jbGFzc7VW6XPTRhT/rY/IUZTGmCuhQEIIYDuHgR6kMaWFQIpLEiiGpIQ27caWE2FbciU5QO+D3he9ofc5fIUZAgVmOv3caf+hzrT0rawcdpzgL52xpd237/3e/VZ//HvzNwC78IsMD7wSfAr8qGMInuLTPJbj+mTs8MQpNWUz1O3WdM3ew+ANR0YkBBhWOExFW8vFDnJraogXZEjw1qMBioRGBXehiaEjrU7HUoVJVY8VTGNaszRDj2m6VSDU2H41leOmmmaoNw2b23RmMTQNziMTalzCikXakqotI1jStkrBaqwhjLSWyaimqtvlGMQbb0AzWiSsU3A31jM0lp0yeIwMqQhHKqQE+kYFrQJdOc2t/bMKJGy6g2sDmp7W9ElLRlvJyg4FW7CVIZBxTxi2DtaCEA9RjsIKIogyrM3zrNpv6Cluj2r2FK0sm+s2gfWGB+ezlrRNEo0vpkQWk0RouhR0o4eSy9OUjNULoUoFEI+MBbCdKiPtpqw7r1kWiQewcyG1lAIrgHupZMaPW6rZF8D9DJDRiwck9CmICz+ClWZQgE21kOMpdUAzLVuE7UFhFFXcoZo8q8n7kXrCfVjBXlGa9UU9NaWmsmo6BIZ+EeH9lJQq2qpGbQCPSDioIIFHywqKSpahoVC0E5m9E5ZTjb1VAlolxItJIerLQQVDGGbw80Ihd5ahtaxMM+SE6JvYgLtwLDui4DEcpTZIGXmyRJ03pX9JU5aAq2KVhGN3qP6jbjfLSGJEwSgeZ/Dp6hkyoC1c0WSVTSfqcUzBSTxBzaLZqsltw2RYU+Z2wqUT9ziekvC0Ao4JhtBiFgZpilvDjnIaXmNCIi1sUhlWhau4JwyYVDAlGiKQMnSbk1vCk1NiPGbJk3BCzMA85aJaEMyiHjtCRUL6qQmSe4eODB5gYAmqktl+HeG5ouqlvpapDJPapM7tokn2JMpH3+4qRV1L2ON74gyby+NaBUtw+fqNtCrmpaarw8X8hGoe4xM5ovjIAYNhOFzbkIosyzY76EmhvyBCUzFk5vqTkuWOEIa+mvp+rDpMY9LmqSzF0HVHKupZ3TitM2yrbVASRp3F8wUhvHNJkSWrmGHsjkJVUxKpKW1NOZ6fSPOOkoUd26tHa/mkzFULg5w0iqYYvcLbxtls9QhAmtX7DMO2bJMXhlR7ykhbTXV4W8Y7eFfCe2Jqvk/TYF63pk8bWdU1oXRVDfAUNSLNrgsLjXQZS6AHuZ7OqVbHoGFki4Xlp3mZ4LGzBbUK+8nl56sL0c9zuSTNmHgAH9J0YG0sgI9oes/eZ21MOPuJjE/xmYTPFXyBCwzti3AGnWyQQTwz62pDfuHuz//f8doPSyqXl10uWEF8WXFPLn2DUfi+lunz5xsFr+FcEOfook/oumr257hlqZaEHxi21BQbCT8xbFyelZq2xIwdpNRD93qOZvY66DBoXaCJ68EzCIlvU9qbzt6iP31Azu1t+rdW7OnTjdYS0egDmZ5F2h2Hl1ZAd/Q6WPQWpBPXUT8DmZZBWoZmsDL6K9bOYANR2ojSPoPNV0iAYZqeawhKfBf5HGOayMggNmEFnZ7GGVfFHlLhofe6aCfJRqNXsbIEN6fg8hxeiJBAjvgJuRFr6RJrppOzeNbFanGcIe55E+oc+9fT8zk877IViSoMiwllnV03sQ24gU4PRomwecNFBEKxS/CHdnR2he4J3XcNu1p817D7ioMuQO+CuNjayJNN6EE7XnB2nnEJbbdF/CQ0SOilH6M/PEQWb4YX8ZJrwg5CEBirhcareKjzJvYBXTdwwIvReetlx52tWEUmMryMV2gvxM+TcB29hcEyyR4SDhz24ncku67h+DABnaB56Wvx3cCTDBcRE6sUI4bePj8Jbehs8bt+Zzx0rnS3+EshuHT7r+7Lc56WIt5FhnRTvHuoIGKOt03w/oNWCc0Sxnf+TcylOno1KIsecJ1sd6tHvoXkiaB8Hdrlirx0E8frjuQbeJPezbR/i04+cJ7n8THtL+IrfIvvnGgwfI8f8TNa/gNQSwMEFAAACAgAAABBAFzcEAs6AgAAfAQAADIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvRmluZGluZ3MkRmluZGluZy5jbGFzc61T3W4SQRT+pqUs4LYU6I9Urai0hYWy/iUm1nghCakp1guaeqE3A0zoFpghuwOxb+JjaAIx6YUP4EMZzy6rtbZpGuPFzDlzzjff+Zkz33+cfgPwDE8TmMGsgYiJOUQZFo/5iNs9Ljv22+axaGmG6AtHOvolw2yheBhHDHEDCRM3YDKU22JktwYdIe2Bq0aO5yhpO9Ib0E275si2IztePlQYIl3SGNL1sygN7ZJrx+ddMJH0SSP6ZCB8Q8pEOjBI3g8MSyaWpwjxUaepgFUTN5FlWO3zrqgq2eL6naOPSPM0l9pj+FC4GOzfLMWLJoa9/0d/SHVVVVswJOuOFPvDflO4B7zZI0tMqymMYalwaSKJhhq6LVFzfPj8r9ZXfCRd3xee3lWeNvCAIX+dR6NReKWU9rTLB2+EPlJtLxnFZgJbKBgo+n23iOosE0eOVFeECU2fosZbWrknDJ/+7FIInJLuctnuCS9fV6o7HFzdqHMXD2hGLoG/r/89wOfeLaSo8l6v4WixE0OZIc6e51jO3xjM11IKt9rjnieoB0bYDgMPGTauVYOBxwzrV0PpU03BeERTPUODHEHK/1GkpfxPEMh0KJcD6aPmsAaGW6TV6DxHcs36CmaVJjCs8gTz1vYEi1Y2MkHmC3kZbvsYRGnfpBhbiKOABRSRgYUsSoS4g/WQs0IIRnLFGhPdmNjGRDZG5hQrwOfffNEAZRP6bpBXDvcCeR95kjHybtAqYZtOabLHyFOhaDZV+wTZn1BLAwQUAAAICAAAAEEAkfkYSvwDAACXCAAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncy5jbGFzc51VbVMaVxR+LhJXYVUwaqptTE20BTShaSOxXWqjJFYiSFuo1vTFXuCCK7DL7F7s+H8608+ZqbVJZjr9mOn0N3V6LmAEJY7J7MzOOeee57yfe//57/lfAO6j5oMHfRq8Oq6gnyGwzw94tMqtcjST3xcFydAfNy1TLjP0hcJbgxjAoAafDj90htmiOIgW6mVhReuOfWC6pm1FTcutEzK6ZlpF0yq7ZKJkOzVOtlhSwzDD1aaXhjSr0RXH4Ycp05U+DKFPmQ/qGMVVhislu2EVKaTUqbZSNDSMMwRPhTlHiDSv+zDWMvCOjklMMWh2zZRSkImRDhOkaSit93RcV1qDDauwJwoVUdRwo8vuOnf3mnanW3Zv6rilEP0FCky6PszhAw0f6gghfAJsVi5pSVEWDkVwwKsNkSkxTISS4dQ5DWOUmjCvYwG3KV9er1cPGWZC4Y5wSxSeVFVdNdfapOFHFB9puKvjY3zCMNSVHBmqCacsGLZDqbPdNF4nea2v8HmESnxRRwz3GQZMS26pJJvjQd39lGHhMkMx2yZ8WIKhhi/OsNEZcFY6dGy8nSS85ccyvtDwQMcKVhmGu2eIouVFGozxHiUKP6GZS2eyud3M2m5m89HuRnLzIVU5YVuu5O10+6hxL9WPMXilWaP82WMapqxZtrhsOMQ/ODO38dSb1MVYNhhi3XMbvzD1k5lSwMU3AbYlCjfgCilbOxs7F35PvtuCsuFN2EWhds60xGajlhdOjuerJBnKSl6oUDht3pe1G05BrJnNw5MC3FFmGfybwpVpoeAUTGDVtqUrHV5PC7lnF92Rfmz78B12NDzR8T1+YLh5Go9pHdgVEU3xWr7ICcFLvCBth5bLX+vk/u1sfxvUcrDOrWJVuLMp26406hfPXBcwd1gXb3fYcnkxNnz+NMGr1awphRHATwxLl9r5HktNBf1ZLTbXkUeB9sNt1OgqCSWT4WQA1CAj1GPWeoh6XXMMetKyhJOoctcV1E+t3W0NJsPcpXqgocIwfbEq3c0tZdyl+9pD6zmAKSSgg+EhcR48QlC9XK/4NaK+xDrRQfXqEJdsyh8TT4/IK36D+OsdfIqodIf+JqFvdel7iKYnlf4ZkuTRRxQQixyDRbxH0CIvMLRzjJEjBIgcI3LiCNdOyXeJnCby/SPMPFUXDb6i/xRZBHzwYhiD5HOMvhuYQKTpewXxtr9foJF3IB35HTPz3j8x+5x08Ax3vPgbc3/gXhAvf8UUHV87c7z9GyZJHHiBpZ35hduT3mN89gyfe7D9tJmaCmMY6u67R2/AIpUihq+J88ITG6f/N02tLHJNGY0kviVKlXyLUD9iF0WUSDJKWkvUoDIVeg/7qGLyf1BLAwQUAAAICAAAAEEAESRApX0CAAAfBAAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Sb3RhdGlvbi5jbGFzc21TXW8SURA9F5ZugaV8tKWlVVtrbZevbtVqtWD70MRIAphIg1/xYQsr3EoXsizE+HN86asmNogmxjcTf4I/xUTr3MWK0mazu7Nzz5wzcxi+/fr4GcAmdnxwwS1DUuDBGEPoQO/qWkM3a9qD/QOjYjOMZbnJ7W0Gtxovj2OcAV744JehKAhggmG5anS1SqtmmFrLanZ5mzdNjZvtFtVrD5u2blOCQWrobeKL5IcaJdviZi0j+EIKwogQqs1fGwwsJ2OKIexgOzZvaHuWYZQM24dJREW3MwwxNT883202GiRIUpl4WaDcfsxhXsYFwXyRITDEEo8zT86PBQFZZIgOT4t6l9f0/cZAbglXZCwruIoVholh7wXdrhPJIafRPGouNyBTFcSRINfqvFY3LIYVNT/qaSZ+NiUj9Z/7A2cE45oCDeuk8YJbwr8p9ZxyMep1BTewQS3p1SrD9Hm6T8lfNRcv02u3WSWbg3luGsXO4b5h7YmJ6cA0XpHK4r/Wkg+nPf/9Jj9Ltl55WdBbfyq9JV4zdbtjUXx/pDx79kffHqU8F8PgKzU7VsW4x4VG4HSd1gQW6xD7C7ojYnuciFbSeYN25CYYblG0Qd8iE0r0wBIR+RjexPwxgu8ox+hvAKqV6KnQ00dXAEGH5TbuUJ1g+A438QHPP2HySbKH6YIIepgtpvuIMSTeI5jq4xLDB1x+g80UJbx9rLrwBcktKRGTvjqANBOJI3hiEjWRHqCuufDo6KSffus0LtpZwrjTlJf2OIwprGKa2oiigBk8xiyeIYYtQuxC+omwjAUZcyeE8MjwUThIyEiCUeKEZjxz4HISyR8IIePIZgl114m2fwNQSwMEFAAACAgAAABBAE2A2xV/BgAAIxAAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvU2NvcGVzLmNsYXNznVcJVxNXFP5eWEbCIBFRcAOXIAlQ414VilaUSstiDdo2dhuSCQ4MM+PMBEv3fd/tot13u9hWW8SGttZudjn9ST09vW8yQBJCQA+HWd68+93vfve++17+/m/8AoCr8ZcXHhQIKBRRhGIG34A0LIVUSesP9fQNyFGbobhF0RS7laEgEDxUgnkoEeAVUQqRYXVMHg5FjX5ZCxmmPqxYiq6FFM0yyDIUjuqGbDGUWJpkWEd0m559nY6DhK2ooU7Fsps54HwR5fAxCIrVrpgW+WSRUlRgoYBKEYuwmGF+phmR6ZfpuijQEezMptwsoHoGapYt2XIo7PLxogpLRSzDcoYi/ZgmmwxrA2l4YdtUtP7m4PQhL2pQK2CliFVYnSFbaoITzN4hwx5xdHPC8Yuow1oS1LJNWRpiWBYIpsmRGuX2dGuuoPQERATRwFBoyzzkjTNTcwDiCS1q8yj3m3JMiVKkzaVowlUC1okIYT1D1QzeGOZJ2kiXZEePMKwK5McMRipAZERswmbSTTIMlYKsDeSk0u4+OEy2ilRx20iauCrZXZLBsC2nr0mjfPJ4sIPL08wQSgch2NlEqUABruH0qaa78xOYo+AZUe4ScS2PsmBIMipQiDZOcw/DytwKZSarXcR12Ec1EldUm9fj9tmyMaNEHO56ETegk5ZgXNFi7tpanMGjx+CAkkoV3Y0eAftF3IgDDBXTpxAr3dyrWnLWKnFXXY6FWEILrFfEQRyiQnHWHpVXZ56Faad0uBm3CIjwFBGTZXkEF3ArQ1lG9ktxGLfzrnGgBHdCEtAnIooYQ83Mfg9aXOoygzIcVQxJbTd1WhPBPEy5hb8jJmu2Yo80c09xEf2g5VN8NKHbErW68qyq5MQGRAyCCykfTUiqxRtYDiEjJdCgCzBEHOWQtbMoRuImiI/FPVgibCTIw7CkJnj3rc5Id5uuqvJErR6DX8BdDJW5vnMOd4u4B/dSd7Bk26bqJzh/vvS5s0iP+/GAgAdFPISH87fiSWBqcrwRVeTutQNUw2GlX5PshEnxbs3aRlrysXK7fXMr9YrKQPYGFAlScRa26TGZp0zR5O7EUJ9s9kp9Ko3syJ4/R08OqlfSrGOUl3bdzMr0RDOJUNVRCqODVCCuxzLJlHvi+6lDxnWTCzKtu0Wy+iYNtkzHThvZoycImlhx00LeChjarrDxpRcqw/GW3h3Tx1vzYudV0GkAs8bW20vBtOYiSV9IQlUa6otJfh6pfxND/+XGOpcc59Rjses5I4f+jVN792QWZ+ktTqpyo21g2Bm4DIY5tgaGhRPQkxXqXz+12Vy2FkTWG9YTZlRuV3gRl6bOfus4Gp2Odut0+LNNyeiS7SN6zCovxrtevIf3BXwg4kN8RD1iyrGiDeuDcqjTYUgWUlyK2rpJh4zSofS3f9LZukYpB/skLabKlr9T1wcTRq4Ez2DYO2LIV/Yx5TK/bXD61zZJVcMK1bwPKqlyykvH4U9FnMQbPnzOUD+3REd8OEDWX3Lrr0S8jhM+nKCBs3zgGxGv4jUfRhnW5INzy47MxrjZeRHH8YoPSafbXNmCIKzvvfgBPwq4IOInvvMtSDtXOJOo9QuarnUnVPoqdmh0Cm9TJcuSLQG/kAJz3INpk5p4FPA7Q92cSkPAH3QwyD+V9tLUZGwgWTx0LvfQYZ5+/tAp+FHn7TH4+A8Yep5HY0V4nMaeoLdN/LcV3csbzoM1NJ6D0LD8HMrO0hDDk3Tlx0OQYSEWoITe5mOhC/kUXZ/GMzSPA0ku0JaGUQgFSSzw4CKqGsewpKtpDCtOwksfyk6hin9PYg1D0zjqgSQaPTjtAHJ3Xod9FTmqxrOp93+xUkBNmNHbc3je5d1Gdz6zdhJunGIntC0eNI5jexpwehwriH8NlqCWrivcOF6g64t4yQU+SFHwOIKTwI1EtIXj7fSQk938aa+HLh30G3AMXWcmXSxFMV39JFYdPa8lJ/X0FKA/v+vqZZ+XV6wrWZMrWWVD0yjCSdzEJTvcmMRtHkyhFoNHXkeWtERcy2vc6Jc2juKOSwRAdzkJxUOrUig8hcKCKUVT9rWOmkXwVO9iBEXLz4VqoDufUEHxhkcxlAQdBJIYZtMo1JAdLXrXrt6lUN7o2I2M4r6GMTxyOsuomiJ80+HyFt6m+2bi8A6NfYxP8Jnz9AUl6Wt37Ay+dcfO4Tt3bJz+LzoJ9OBnOsT+Sun7DZfwJ5b8D1BLAwQUAAAICAAAAEEAsUr2P38NAADPIQAALwAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Ub3BpY1NldHRpbmdzLmNsYXNztVkJWFTXFf4PM8wbxqfgIOoYd0kclmHcF0ADIiiCoIIY0IQ8Zh4wMpvzZlBMzB6z76s2bZo0jU2btolGBE2TtGmbJjHplq7pvjfd23RLje25b0ZghgEGvzTme/Puffcs95z/LPfy2tmTLwBYSYcsSINBglFGOkyErN1Kt+L0Kv4OZ33bbtUVJphKPX5PeC3BYM9rkmAm5LrVbqcr2KH6ncFQoNujeQJ+p8evBXm9c1sgrIR5QoKFkDfaysZA0ONqUMNhj79Ds0CCLJSYSDDaq/OaMpCBTBlZmEwwh2JMCRfVpiK8REI2YbK+mUjY43U2hlR1sxK0wAqD4DxVxjRMJ6R3+QN7mW1m7eBaXsf0M+LoNypaJ6tqgS1KP0vGbMxhzbSILlmLZ8FLS8SyeTLmCzEmLRwIqZqEXMKiQKjDqQQVV6fq7FLauxSny+tR/WHNqbh9Hr+z1qOFddNo9UGxFzbNAhjEY6EMO/IIspeXVPvDasiveAnL7S15teNlWjIBBSiU4JBRBCf7dAwG5eJJsHgHGBFU+/jFjkPTbaoW8YZLLFiMJRKWyliG5QTnOOnZx37Fp7K6C+3JhAd8PgZQjRhURcKRkMoCV2KVhNUyilFCWJACDQdHh8qiprCIxAhiLK3hL4PgqAh4vTzP5hBwuliAvoxgs9cmW1KS12TlSF0nowLrGUiKy6UGWVKTPQFuo8ZFlcfvFlFWkjeEqj3i10U413kq2DURnxpiVFRhg4SNMqqxiTAxLioIUnsgVMmWIMy3j8FJ6E2olbEZdRzSYVVjrdfbR1WzwRUIqiMouSWkuj0uJayyjluwVcI2GQ1ojNOxQfjAHFJ9gW61up0wL6mSg5zyWsR+m2TswCVs2y61R+cw2Z6XYFwhskXGTuwiZITUsOLxl3u9ozitReSzy2S04nLevF/dx2znJrosmZQ2GS64eRceDm+FswZhapw61bF5Xt2ODgmdMjzYTbAOX8L+6lS0Ol04J+8WQeEVOjEk/XG5viEcYnhYOGMFZewBU1o6A1631sDplMGdY69NXKvbbgvCMiLoZnVdAb+wipawOBYC0cX7ZPSIxQbF7ZZwBWH2IBhCqqJpng6/j0OZLelv93RoGTiAqyRcLeMaXEtYMlIguvTlMSqO+kAk5FJzG3uCrHp6Y/2W6grCshFDf2RqzgT7cb2IzxsIl46Z7PQUWXI+cvKahKSDMm7CzQwXtoVbpKsRsJVQqoRlb5Vxmyjf6S6vqoSsXNPvEAnjTsKDo0dcXA1OMYecdwgPyQ6iON4t4x69htZXtdaUV9WUi2C8T8b9AiMTzgGqRu0RVftB4YaHGOb2hO2LPGPAIbHdw4Tm0bc7uIfheB5DY6HEBjM+zEG1y33F4sLVByzw4VEZHxXhIvmUMHuca/Xj+JiEJ2R8HE8SJg2KqQ34Ozh5BJWQpkbfk0bVJmGZT8h4Sm8btjeUr6utFEw/JeNpfJoFdSveiFrPyS3bvmlosRE89fT9WRnP4FnuErgi1YfWq+2KXgVXJQnLJIE6fEpIPybjORxn9b0spUlooGeUTWac4ChmazHs/EX8cKuhIjWG1CLVr7R5VWGmfhknhVdN6p6I4tXMeF6UhFBENeMFzuBhgUKHFoWhGS8xkPUpK4z4goyX8UXCNJ/SpbI3OHHv8IQ7hV/Cil80XquS2HFE/w6dsuDLeEXCV0RaenWMtvYccgg1KYlLSSVup18f1mbqbeprouN7E1+V8DUZX8c3CBeOkX2ieYUBwnMhj+h3psfVjSEZZAJK0SbhW4T8lJhWMkcOwrfwHRnfxfdEO6snL0JJ0pZqJBa50fcGnZhTwNv4gYQfyvgRfkxYeZ58uLVa31xXvrm6olVP9a0V9XVV1RsIq89bM7HVn8r4GX4uajc3j4mN3QB+fPiljF+JdSaP3o8L0t/I+K2YStdDVSz6nQje3/PhJVlpHM5XRPEfZfxJRLEhGAmL8V9k/BV/YzmcX3tE+M8dlggTxhmM7r/L+Af+yaq0ByJ+rilZQ9aIRplF/RvvSfiPjDN4/1y+GvjM29c8+6OxXm3Gf3mBHumRYFEw4PW4GBT7iWRKIwMv9eoUm8ask1Fbj5GCRT9kpnTesJvzSVg1k8SJQhP9iEPdF/SERK59kzK4SSc+aJYly6XjAECJFenE58+XaWKCm0ZOH1auuJkyZRGfUNOVYNDbQ5hjT1pHqmIvJRbKpikS5cg0laZxFz12KWXDtnuE7yqSNrMDnEdXeSCXZ5BNphl0Aau8O+LuUHWHjZCrBqCU4tmiKYNm0WyJ5sg0V5SvOcnIdBc6Y42lSU/zmrDKfJkW6I2n4tf2qiGtKhAy04UDPvd5uD3k4kALCTATn4Ktra2uWHFuDbS3c/XQzFTAdbG1NRxiJopul1adnHskcshURHzSTQu0izPzOKrhEEAu5nTtU/YV8YFSUzrUorYePtikQ//PyHrxAVXm8wGDTBRA37lP71xuptWEzMFPQwizAI5wWiP0W0s4kJJqH9RMYtbgENfTaENreWNrfV1FJYGq2Qvn6q1e/A0Avcve21JfW13RzK4YjiDuFRq4nVeip+MF8YYsHb5+LVMsjdclyarEfkdQLR8P1RBpl6RIN07GgrWxIuBWxY2Qx6/WRXxtaqhRdEKDrco4eeY1JR5Ko65qSZz7IDchxQKcoKV69EnhYJBqKmHIcY5wdbHOMdtZKveJqw9xiyQRn/uzB/Ue+EIIjpnNUjRB6opO8iq+NreSq+fT3GWE1vM+hKTWNXIdj4mMscxdSjiYqtBUnDRcjdRqejLdlvDJPbluQ0pBkjyUyIdT7+qUro+S3VUMZ7eIsOv87tBSdZK5lG0UvTq3RDvLKo8AsjXu0F0kaFm9dYFAWOPCFdyshjsDbi3TRKqF2qlDok6ZPLSbu4VBMR5/d6BLddbqe2IKpZ3LXSDEHcgE39DR6aHhECOKCtio+N1eVcutDQS6IsHRNxVHqN9YnNfHqMjRafOGf61QvN4GD2Mki7yD1yJjlLUmtp9ftDsBmS6j1izak0A6iuuy0M3UYUEdkWkXXZqFUKZE+8REj0yXUHMWXUEoTcYu1ThhAQcEv6tkaqIdPLrGQtfSdRJdL5rQG/g0OswOURHRI3DVOQc//P93cGz5ztHPLonOMtNBPjfQGjLTzQzv+HPDGu6abx37PBSbYuvcLmx1h0wttDOLdnKTVe33q6EKr6JpKpeDewiOcd27cY2O3g/KQ09+Ej3AB+2U7CnRQ4TZoy/lDim6GIuRgTRu9cyYQRdTGYjKeZRG63hcQevPjXEWM8SdGI8r9e9VPH4K0wfGG2AVf1AaGG/kcRYm87tV/D1rYL6ax7Pj+EwAiQs0ft/EMy3crAp9ivJPgPJPQWqeTO+ewITjmMQja/MJTDmOHH618esFxzEzv+A45j7LFEQ1/JwBEz/nMZeZLGkW/5sDO2vmwIKYxFqWN402x+TN4hH37UjPfw45zwywMemTC2MkdTxbT1uiJLSI1TXz/GmhRMEpLGBNLjT24qJ+5KehF4t6seIllJ7A2mIjc51rMzpOgq3Yj8o02IyFJ1EjBvVp2CGE9mM78XQ/mqMTk2zM69LidDHF6bfYZDP1g/FwCEvFWxfhJfiKpXyb1IvAYUxmkpk2qR9aGi+ZaEsX73uZ1ZH/vnoK+5sLjuLKE7jOlt6LG4tNYnE/bmGBpnwHa3J7TK1n9X2KnS+BzM8C5KCQ3cZmQxGWMUzW8ZcGLMVlPHoMy3EMK/A8VuJ1bKStuuGNZ8Wt/xb9//Yz4k94vveQ8R7z3aafQYga2LV7EOI3YfoKHglXzzmKuwp0/Q8jSxiMB/eKzUjGIzAanh5QLeqUGl2cCQaboYzrlzgyxnzphIH/AdkCKAUn8EBh/kk8DHbJhwYBYtFl1jM4tse8uz3LIjJdTKubmLU4/TQ4rI/04iOHMN/Rh8eO4khhRh8+2Y/PGNj+j/fi6P2PxBRcYcwxHkZOobW3F32HMNNhPaW/ZOdbP2d9saCQvf95ocSXBo0srg+BrWzmbWzYBn426ruywGgvozN8RM3MShPpPKoULWOlBOTeOIXXGG2nBTp68UY/vhkHkOUDAHmrWBL4+PZRfP9JXCBA0Yuf9OIX4vfXfXinH38wCIi8IhDosKX34c/RqYLn8G4//kVYwQBhgB1Ckc1oPdvHXS0ZYyCbWZBNJuuLDvGhl8zM8SRN0HdYeJImAY5esr4CC7Mt6KPpAxxzTE9wEDMAHVGADpqjGEyFVZyKVrNJihlZJajj360ohYI18GItDuJiTkAVeIR/H0Ul468Kp7FBN1sOTO8jR0IVA28VA+4MNlP2dHYrJ+WYW4fEOc1MjPNKXsrFNLZ0cQyXk/ILemne4RFguFiXnI40uYyYnCt5jLyUJ4V3p+UXxkCdyfbKdRRm00VxIIgi0YmpWKTzMoCm8kH9ciFA57QNkn4ML8omezbl91HhMdyVTYum0BKGYjYtm0Ir9JdVU6iYX/qo9BiODEI9irIpHNBT9Szs4F8DKboCbeTi3zJI5Oa5LvJRUH8LkUbdsbm9tD/2diV/vZq53qg/b9Jnb6Hb6E66Sw99Aw7Q3XRvmQ1v4y26r8xG99OD9DBs/wNQSwMEFAAACAgAAABBAChyN70XBQAAWQsAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNsUGxhbi5jbGFzc51WW1NTVxT+dm4bwuEqYPFWEMUAwQPeNdSqeK0RqKFqtLdNsgmHJOfEkwNqb/bef9AZ9K0zLS99aB2N2k47nelMO9OXTn9B/0bHYUrXPgQJwWpwJpOz9tp7fWutb619+ePfH34GsB+fB+GBl8OnwY8AQ8OUmBF6RpgpfWR8SiYchsCgYRrOYQZvqPsCRxXDenfRtGNk9KhhpmXytMhPxqQTBIe3GjXQOGo11KGeoT0pZ/RELiVNPWdbM0besEw9bZhJ/WgiM0qOCFckkwz10WVUwooonEYNTQokYMusNSOVqllDi1LxCcuWRsrkWM/QuGw6ZkvphtK6GMoGDRvd9VlhipRM1mAztnC8qKEdHQy1K5wyVBmOtIVj2Qytoe6SkM4U9ZEadGIbx3YNXdjB0LR6CTmbFPlhed1xObusLLo19KCXwWe66uYl7BKmIxx9DF2WndJFTiQmpZ4WE2mhJ6xsljgTiYyi7BhRZ5gplYauoR8DFHPCMh1hmHmGltBqWBXAZuxW9RgIEiN7NezDfiJVZDLWNTLqDUUrc0pQ1TiIDRyHGDqfVNgpa9o2BdnkchlDJpW7QQ0vQXVPWt5gGKzcV0kmMcdWqiDCOKLhKI4x+KXp2AS4i5h8OmJC5vNDxJBtZU4oG4I5jhMcJzWcwmmGnWszZ6jLSTtr5FXCYzdykmHgmTFkRleYUHO/grMcUQ3nMMzQtyZrSv5oNDpykUFfo1tF4KiGV3GeejQnHGpY2n97nhK+LfNU0oTUzxeF0UWrSBXGGFg7xwXaKcuVGpoUdkxenZZmQgYpyUsa4ris+l5kZXnfPy7rcbyu4Q28yVBt5dQmooAZws+mdWRpNYG8jUscgiFUqY3ym9CQdOObtPJ0aEwgxTGpwcAUQ/9aSWHQlqae3RirQIoVyqg0sk/piScaqtAtDTlcZagpVnYxhv5KYhhdtqAQ8ioEOqXCa7FTEVwK4hquc9zQ8A7eXXGbLNaaiJ6yDCLqROlBVdo0kSv/N/GEzqF+idEdIJxpmzI9uPIGGaz0pDlMOJ3ltqt8qVWnQmWXVPmwgjMxcrmbtoxvyEpKdekZphyezo5Le0yMZ0hTG3NEIn1O5Irj26Hnzur5DStOIxhz++CkoULVijf6TuWXrqYaeloAPjSolwAY3qORB+/TuKls3FI23lgy/gBe+vpxk+QPAXaHxlX0be25D9bzI3j8PqrvIbgsNiyL60hsJfGFe2jrfYhNDIf8bf6H2MowiwklhRh+QfhQINwWeIidHtxCfc9dBNVolwcX+35HYG7hz7bAA+y5ha1LU+7C5r67OKBmIq5iFk003VZUKOO5hS/D5U5FqdPeItascvJ332/oWAl5Cw0tvlnUu+5nwX1z8Hn38RY+S/neRcMcOH3WLQU7t3D7e5ezj+j/GPEIYtLnsl+PDWjEdqyjumzCMD0IJLbQWdOOr9CBr7EVv9Ir5S9swyNsZ03oYi3YgY9dnLoFHECAo4Zjs/s7yDgtxjzCHOFA1yPUPYJnHpy08+gkXYf3CJtHLRui5f8gWKzkJyTRy4MqS3UkyUMSqEQFvFzA0B2c+aaY4bePkwi4S3rcQPzwNB6hllPPiSLGF6RU3XFWYUTpb+RcU6wh8BNei3t7CbOAi7G4j6QrBbwVi/tJGo/FA+ECZAHpWJyTZBZgx+JVJE3HHmDmO4Jjru8ecgXo5KKfpAE0YzdRtgch7CXtPnoI7ccQMXOK5hg+dWP+7D9QSwMEFAAACAgAAABBAGgZs1ZpFgAAejoAACMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNscy5jbGFzc71bCXwU5dn/P5NkJ7sZSAiCrhdRIiSbhAACQqJACAECOShHIKjoZHeSLNnshtkNELTira3Wo7ZW8Kg9lNa2FikkJLG1x1dtrdW29r7sfdrrq22pFfmeZ2ZybSabpPXrzzD7zjvvc7zP/bwzPv9m32cAXKLc4YOCNBXpGjLgIeTs0vfopRE92lJa37TLCCYInkvD0XBiOSGtoLDBi0x4Vfg0ZEEjnBcy9pQGO1qMaGmHGdsTjodj0dK2cDRUWhGMxAkZeqg9HCXMqYmZLaV6hx5sNUrb9OY2vTQYCRvRRLzUWlFaIddywT5VQzZyCFkdZjgaDHfokfpmwoU1FmOdiXCktLkzGkwIoa1R3eyq7zBMPREzLeBcDdNxBvO81wwnDJOQV+PGodkZLd1mrbCgZmo4E2cxlGl0xMxEKqhN1goL6mwN5+BchooYoZbUtGqsFQx1PmapyNNwAS4kzHJbHk/oCaN0s1xZfJ1xw2QxZg/bfa3eYZHP13CRYPHs1aMJIyS452ooQCEhM24kEuFoC0Pmu/LkEHFWWejmqigmTBuis06PtzItH4qQ5kUp5qtYoGEhLiYUj1ZmrL2d8erBiCh+FRsAI14Tjlg6SKuoayTMczGBsaHKfczTYg1LcAnvJ2TEg2a4iSWypmByaAqHSa4yFokYluWUZ2EZylSUa7gUlxHOcFvEdMVCxLYIMwuGY6p25hnPCqxUUaFhFSoJuaOXENRWPV5n7EtYDrRDIKo0rMFaQnrUmj5jAPcwtytXUc1uM7G9+rAOGzTUoJZNhp3K7CIsZKSpoYNGPF4Z49WxSJXAsMjrsVHF2zRswmZW2OTACd5Bj03e0+YEP2kpz+WQs1VDA7ZJZOjoiDDQrBGCHXTtNc6AJdyIHSou13AFriRMGeEI7BnMU0dnwqhurmiK89YJlQWjhZmSgqvwrxpBij0lCzuha2hCkPWoh0KEGS6ECnd4YaBZRYuGVoQ5bo3vfkypXY/qLUaoJtYSjvI97RBqbJ+REQHZlmIWooip6BA57uagM15cZCtyY9Rt00x60eSUbnuZF53Yo2KvhId9hIJxrNbmzPKwwHjePLiWg9R+XKPiWiHydkLJOIAbDbM9HBdxb+nq4MBROh6lkQDsDCYOSFK8nnB9wWhbdpmZ8FYmyYpk3Rtxk4qbZe+3EJaMBW8a8VinGTQ4TdmDjXqC9RMdiMRLx6ScGpKlUYrbRBq3E3aPHYLHwTLJgDQQwhskML1Twx0SldJbY/GETLxLw124m6NObMiciscNesO0IEju1fBu3EeY2pFkLgvGxzTKYOpxIBeErRKO36fhARzk4N9hS4A9KwXGseRWLqgeFLk/RDAmL/fJSpxlnYVH8H4Vj2r4AD7I9cNE6jaCNpCh7bIvOOksPQ6Z1cPQ8x47IwkWzYfxmIrHNRzGR1hhk8bApdMePdJpML9zU+hmg9ys6Ux0mqLjJ/AxFR/X8AnJ37MnAMPZosVIqPgkUxkK1cFYNNhpmsxfadU+I9gpBlm1L2h0yMCHJ/GUhqP4FJcgDFypcxlIOHNESt3Sasb26k0Rg+P2cfbssVgxTDNmxjnZML1womt1OC5AoUFiWejBCRW9GvrQz44wxGNNOM4yUmJcfeeOSNLygKl+ekS5uMU0DM5oPjyNZ8RgP0vwF7gXX4UNudx0fF7DF/A/7NAJQ+isKHCtVAd7iXLXMmGjaYTCQc6m5ZIxn9XwHL7EQjON9tgergkIFxSkBiu0Uu3zGr4i9Zsajle1dyS6pPj8qoYX8ZKU97xdg/P9tBFCkDJcln1dwzfwMtM09vE6NmlOycNpskzKk+FUfGuU7KxS+5tIk3rnu2Jfu1V8n3B+ivqhwwj68D38UMOP8GMWZEtMbHm2uyCHYHjPKn7CbKaS90Y2MpHMz8Qufp68edmUMPpLDb/Cr9n92UrrzdVGs2751dIxS7BxShAfF0+/1fA70YUnHN9i6O0+vIo/qPijiORPY8hjqMUiLHPJ1YWuEtnFkTKqczTiQjRshJj4K/iLmO7/EtYmqzD5diIId0jmeg1/U/F3Df/AyRTcb3IaT2+73lXZyqwbSfXlwE64vnwFr2v4F95gc3XqxpEN4oBy3tRwWpSTxvUxQxFJ9foG2yylaZROGZbrSf8xewx7HU5YEKgaZQpZj+1ePrTh+VykUZZGGk3hANWutxmcTtixtoUTrTxio+MInFSBDirFpT9Ipywf5dA0lXI1mk5npBDZgJisIwbexfaJFWkuZpiaQrmXZtKZKp2lkZ/O5r2k1mF+fWeCQy8zpq6uqqnaUrWaC+JxjhMGYCxS52p0ntBRK9dV1K2tWp2LDMrKhceWzAVsoMRdvz5hnP+mVBpE4/kaXWQZWnPMNMIt0VyozAZeowKNCikgHWxMzinmTkj24g6vUrFGJTRP/DuaMKIhSS5J4VHyQybN12gBLST4rEaxIl4tzV2+e7e4JcZPBxu6XHhpkUaLaQkzGLdoVI+fXVKfE+VvMnZzqcAhipbSMpXKNCqnS1OY5zbnAMoTdOx0V/I2x9/IRHlKDs258NGiXGTRCo1WUgUzoQcl3RPqx5NDsircmFwVFtfubDfk/KORKjVaTVW2kVRxAcJNr2vSHQbG1kVraZ1K1Rqtpw0p2+Stcd4p82aldbu6ZZsZbV0S2Go1qpNIlBl0Yo+PNtLbVNqk0WbakqJpHFVA212Ar9mMtdv4kw4WBoPYpDCWy7YbuDWgDT7aTo0q7RDOLk9xpDaIxynpbcZW/Xu8DMNhsXKlRjtF/L6h9seH/XS1MKVPdsfubZFKQcL0IXOoME29SypIHzUhTZho1qiF2Gp8g40cZ4yc5HpT6tQyHzqpTZhja1j+7zA3rPtjy4hqFJNSwxuOb422RWN7o6IVSwRRIRVViX3mrCHbdJBtMpo743rER3tor0r7JJt2pSzV1selOx3vHGYwC2oS6+N0rcT6t49RCDSodIAwf7IdoQj8Bo1uFK2nR/V2w0fX0c1C6BaCOYkO01LuJA5BXG3QjgO3cWtPG0TBeia9k3uQgsv1kv1XFhZcXlGy48rCTLqTs3z+gqvyF3LJQXdpdDfdw+ZiGh0RPWhURCJJFefYCcilrqF3030qvUej99L9A6dtttXFgnqEXS19U339lsGIM+xRuXDzgEYH6RAhKxHb2sHGValLqzanYPRqF+I+eogeVukR1occbUwdWlAV7WwX9I9q9AEHfU1sr41eWqw0iXYf1ugxepw53BszQ5Iba0YicCd5HX1Eo4/SE1y1myOCXaojD3f1C7KH5fIJjZ6kT8o7m+FBav5EEI4MSdvpKY2OkjS+GzdVraneLuXT2G8OXLFkEvfDFMikHgJEiL0a9cmxrYfTpR6J52KKFFRT6dNSt35mwsd7b9GMi1IyibtlpTxPmP28Rl8gaYt3xeRgZeVw3rggNTdLzo8GR/ie9a6hyd3GvPQsPafSlzT6sgTZFEFKEi3T5UjJIsqWY6xMekGjr9KLrI0m+7yGI/M6N2mNn77LR50gcHtJX9Po6/QNKVBCIcuRxzwz2KHSN7nFGI4j2maE5C2VHDvQy+wTXJp9R6Pv0vekGImISUSTTgCSa5qB1EI/0OiH9CNmJJ4wuesknDOi0rRnZbv8wxE6B1uz6Cf0U5V+ptHP6RcjOBuxmPuvdnlRsdS1Jkp+CeFCzEe/ol+r9BuNfku/Y75GrXOkFJMXhR6OE9axzflu7A+uLBfmX9XoD/RHFlXQnhaHTQXj0q9n4RH6s0Z/IW6ZfSEjYiScA8DqsdQ4/kHfAJKBYz56jf6m0t/lmO8lQukk4XMxjU5qaKB/chxJZQmjVSLm9C/xRm6ALptI8e6qTPucaB29qdFpBexJidjAaXyq+Oh6TMriVhRNSVPSWdxBVs9/LO7KQSQD4lY8LG5FHV/SyaA+xav4VCVLUzR5LzXseMs2FmZzqsnBK2wadbFoXWckkotcOsnV12buLHX7rLRypOQunXSoKV9eTlgy7scCLogF8AW3AsjlO4VUJ2xydTWPkV8rjPddwnhfIIz3rUFhA8fyyljIkMOhcNSo62xvMswtkiYIP/mv7dNV0P+NvU9hBoNtbEPOln2DJ95xVTlroCWxa6WBJ4Qbko7CXNkvHN9Ik5BMzMsZtRhhx1vyicMkiLILmoa8kQiLoHJHnQY2qMr5hNkTOPJMqnzHFCDrZ2fyafpbLUbzLapTJiXIuck1+KWB5W5VGaF2lKAmTMYVX3ZEb28K6fn224r8Swir3XPWZIKpKCoJ8ZKh82KXqnbQaNiOHLhB08pfnPRqJDkFy70b3CKxluS9TFBaE3uv50b1YrfJhZzYnMmB9z35C1zm5nPA2Wy1Jmssp/JKnpwnW+Aec1UsluDqSu+oNRKtsVA826Ms8imLlSWqcommLFWWES4cEnA4uifWZpTWWBQYQm/WpRzr4m6rffjdC8O14gDZBNbp0VDEiOfXxGJtna5mMAZgco8/8Yc2ydSwhaOfVuqRyGZOAeU52M1SuZRbEOUyTSlV5uYoc3lipUxUaMo8nkAwW1VWy0SVppTgZA5O8op1PqVaWa8qG7i3U2q4KR5Fw96z/ZpizYDwHvj/F56z/PLUZ0DJgshU6jiXVVTWxPO4RTJCZXmUqWxk3fNdnkxbE5vYTa019psZe9UWq+CS+6GF7M/L2gyjI25N5SVa9QRfjDyxcDOUF4oZ8bxoLJEXb43tzdPj1rMEtwFzBTxH2T7GV0/V2V5FXqQql2vKFcqVcuwe3m9YH7xV5yhXuSUVni9kBTaJAoOaUmzdGXLXrCkFSmGO0poUTsd+kdjAoLsEtE1T8pWLchTuuhZPPvwzokwlxoHTCg1DwpCTQZZE2BIay2FeXmXMZIkl8sIJEbl9BpEXM/OGTjDnZSpcBKt5coAsgufqV6M8yotF+UJEbKqdwvEeTZnDpp1Bp3KULusl1n8c2FyLBKZ3jdC7VlMCSlGOcp31LuAtDaLZXnyHd1kdjRpmZUSPx+VttOq8hlKVm1K8Ohv5PoOhBkdpzIaq3Ea4aEL+qSrv4N439VLuku3FmI9MKABU5MrnzDzKlW9qQcpUHitKNt8XoNCaz+aef2A+h++n4wxr/kycZf2eg3P5dxr/y1Cm8Rr51jHM2FX+XRDoAQWKjkMNlBzHlIA//TimBfwZxzEj4Pcchz9QfAznHcds+Z1zHIGnGIiU6XydAy9fL0Y6FvFoMaZiCRO+BGdjKfKwjNkr422UO4wJS9/Ay0gT8nQcHvj4d0o/ihp7UFIbOIp53VjUi6WEupJeLCccRCkPVhM+i3Vl6cX+9G6s70ZdH7YAvdiexvM7/em9uFrBtsOnXwwcA/+FDiGj+EhRL3YNw/ORATxtZem8ZopAtSvWfUY/zEZ/Bh1F4ii6enBdmSfQj9LGo7jB7+nBrQM8lal+1cG2TUYOW5n+TOaqzNuPesbi93bjHXK5Uy739OA9Zd5if0Yf3jvEcT/WNQrQ/X5vDw4NcP/Y4dNbi49YghLRrrG0tYJtYCXruIL/W4W1fF2PSjSgCrt5xQ08cx+qGed6PIcN+Clq8A/UUgbqKBP1lIWNygzGsh7qKcxQ0ahixetYlPUGPDw6zaszVfnbaT9S0Wb9mTwGTuNKpA9/DLzOvM1kfOms/jMdpfrZipawyi2lIijf6/PvRSxjlVXwsIJufKgbH/0slh2pLe7Gkc/h2EGoJ9B9pPgZEC8VU33S2XQuowa28kwDZmA7ZqPR2oAGZYuKJ9/AVL6OYuFsvpyjnGuzkHY+iyyH7aq7H083FvXgM7XFgT58TsT/RRZ0cS++LCpMfyrQjRfqAszT18rS+/FNtsFviy3YA49jlWVqsWVIomZb+VQsI8eWvJYteQdtycf3s+X+O3L/vRP4wZKsfrzSWOL3ncBPe/ELx2RH3IrZduM3B5HNI7/Yze8PI51mZPXgz2Uaz82Qub8eRK5f9Xv92jH8sxen0tgKtWOEE6SUTZGRR0ZT/VO6yXuImWBT9E/pI3Yx+WFJOauzbdgZWQfhPUozDsNzlM4py/ZPteAK/R6/t59yGv0800fnMxj/zLKhPT2UN0R5tiXJQxwfLA6tKWahj+YA3TT38Jtfs7ajdlMRD6axE1ApEOiji+X5JdusSc/A5GX25FODDrAfTBw7Oa5chZm4muOJzuGvCcVsZIsRwnIYbP7NfG1BJ1pxOwe0u7ELj6ANH0WEHSKKnyGGV9GBv7O7vAmTtxOneUjQEnTSFdhHYXTRAeynG3EN3YFr6VHcwHHpdsvmvg32kzy2/tOYJ/9Tie0Iti8M/7NcJQYtxQrbsbjuyMTt/GcvOy12PQGgjOFAqnLeG7hAxSunUG4v8K1SaeYbKOXraU4OqRl1c+BZ7LIv4iUnKZSx+0rSOdux/xox6EBRHy1nB6JVCoqODEb/qZar38n+9i5OM/c5+PLgk1N5Gx8Vc4yXHNFTdIzWnKCaE1Rfy8Ot1nBbHQ+vsIZXsQ9SU2MPhcoyeNLopTA7ncfvcSLuXhk5Tsdx2ILZVZZZ3E3th3B2STd1HMJ0zg+0+xCyOLiSeRBn9FO8segEdfbRfuaArnnGnyGxt5+uayxmIteX9NBNErYDfHOrP9OfzuFaIjLdbkXkW/wZQ/F4oZWB38eZ+AE2x4Ms6kMowoMcQx/iYPUwEmx4XXg/bsEH8BQ+jGN4zDKjIqSf5gCpirZorUobVdquYr+KHksjp3CZpcfOnJOY50jwApZgHU1hKYtGClnKEienBabTO6bTHd30rqN0bze9b0gRHmvBEwz2GD3uKHI2FGs2K9BND1oA708GeNKhdyEDpnPSsDV2F+szg+fvl/jZQx+sCVgBsLbY0URX8UDqqyvhHFaWXlRiZeV7TtCH7NGdPBJVHHZ+PyaXjx+lI4/DO52OccSZTt32Ut7QsW46cVAedB9GtjPbR/1AHz0tQdvOjjdPp2dYlZ9LVshR5vZTrIxjXGsc5yqkm2NCD0eNE+z9vayUPlbIcdyBftyFpy2FPAnPKWRbDsIpcAMyBtyFPW6dStc5E22Df6dZkqMWeZIWWetmTHBd1uh16uh1/HcSUxwdzc5RpHlwbOJ+tgkp3RpLjtEXn5NcxmmoeDALpcu07UEZ/oyBSkpGojhaW+Yp8qf30fPDiyg/p4+v9NJLlrS/OhSGZ1rGIEZxN1eT93Bhdy8n5ndbosxGWuYp+C1eubBYnOOTdsHhMc8xwMx+epnt6FvJ1ncv74g7Kcdcr+bVkvuXspK/3UvfJ1b/jyXkvKJwzvplL/1ettZTK3VFcS/9iesK+mtdUUkf/QO84PUh7DbDNzKNmzALNyOfLaAEtw7FPeaSmwyHyzlMV+Ld1EBRN51y8vYTybzeyrwWD/K6womRs4qsKkcYVogZUjIaTyiZ2/qUKUks2YHyACO7nivxA8NYUeRswGGl3mGlWEJu0bASggPcsCl61tK5ms41QtrHB/VkM3qVpRd25cBK4n3Om7A2anh16YRXV3CtNd8ivUBZyL+PYrpyMc+VKeXKcme0whmtUiqVNcpahq+1rvXW9W3WdbN13Wqt26Y0Kjut0dWKzv/sUcgZtShhJWKtjlrXDutqOrQSg1T3Kvuc0X7l7c7oAI+uZy4v5KJqJl5TbljpV26kpcrNHvm+41nlFviVW5XblXfC/39QSwMEFAAACAgAAABBAIQgnQW1BQAANA0AACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ2xpZW50SWRzLmNsYXNznVb7cxNVFP5u03TTdFsglEJAoQOlJH2wKCLQ1CqEFgp9iKktBV+3yW26ZLMbdjeF+n7iW1FREBV1dMZfZQYkhdHhZ/8knUHP3YY+0wfMJHvvnj333HO+c75z7993b/0FYC9+DqIMPgXlKvyoYFh9mo9zzeBmWusfOS2SLkNFu27qbgeDLxIdrEQAlQqCKqqgMmxNiXEtmUsLU8vZ1rju6JapZXQzpcUNXZhud8ph8PNUVjcZGnssO63xHE+OCS3DRzNcS3pajuZpaAfkMya3qFGxCqtp77PcdEWKYVWP51je1Q2tl+c8pZCKtaiVSrbuCpuhvqeUO3be1IY8jVgV6rBewQYVYWxkqJ5jkwJMC4q3MdIzH4RYdKEoiIfwsILNKragnmFzqa0dl7tCO+pYFH2Aok5mnHyWYUfk1NJbJFxbN9MxBVsZtIWgWdksGT+Tt1xexPm4nHearu5OBNDAUDkFbKueCqIROxREVETRxLBl0YR5Jihb5bbgBHh3ZGXZWuh1dF6qFLQwrJmRDdhCkDyIZviqoGGXgkdUPIrdcxKSkKkIyKxx16Lc1kVm2+0uyimje/C4gr0q9mE/Q2ihCoMyxp0+cc71KvikXBFT0Y4nKFbTE9dGSuRXwZNz6DAVnYTzgIqDiFPdCQ9whqHIQhRK4XKfmSQXOinwWZh4ho5auinsAA4zlLXUB3EI3ZK8Rxk2zfYjPsbthDiTF2ZSxKKDsvR7VPSij5ZZo5SRyPxESZWnVRzHMwwqUaHfPiRGed4ghPaV4MSKWKJgYJEuMcWNe22iEgkMqhjySO/h4Uioh1WcxCmGIDe8dOqSSVdLlebSSM6LdPHX2RDfT8YOTPtHjeF5vKDgRRUvgTPsfgAbVKlWjri4YU6O4pZhEKZyjyokkVIgVIzKsq8tpUSFrzud2Zw7EUQHxlToOE2ycW7kRf/o8n2uWLYhOicMFVmQwfVZnhFxy0xyd0h3x2hGWaSOMM/Y3EYwW1SFHM4osGUh0qqaGb97dIfqrGFxn6a1COA8xhWcVXEOE4t0Xtn0iQFmWlA95XMpqjWGrqV5Or3f0gY9nryi4lXJE18u78pCfV3FG3hTnnWGdxSdWGn7XObEmlep0UEFbzM8tNiqY9TJqfsn9LTJ3bxNMR+ea6G9BALLszPWEbuPkOaRa5kIo4PUh+NWSshDnmjXl8+OCHuAjxgkufBAez5wkCvxtdIWSWKALt0LRWa3DuF6CtUJlycz5EYxhmDnuaTISUY6Cj5jWDvj3PSXGQLdM1Uihg7PfDBh5e2k6PIcqJm+Zu2U6nRgHbQs13FtnusV7piVclZV4GIQX+MbBZckiy8TyWYs6+a4lRHFDaaI3cWTdGoSry7PZktRccroEW6mDOE09FhWJp8rcdQttnBgIidKqC9zGyqaiHPDSFAaYgFcoTRMHRJt9YwOq26T2nXc4I4jCOMfGLavyHMFP1L7WFqV2seUMnbRlbMMDG/Bh5C8/lJjDMlrKsneoXkZ3qV3upHS3Ed/P94j2XmatdNYTmNt002wpuYbUJpabqC6qfUG1lwjOcP79KyjFcB60tyASrqg1mAjWdtUtP0BaW2BSU9psZV0y2hcV/4nyoZ9TddR3TyJdWVIFLDp92mTFTSCljF8iI/IKbn0Lm1QSeOvtEgJbStge+9tNA/fRGsfmdjJ0FYeLp/EYwzfYlzO2hjuoKPNH9oW9hfwVFvFbRwaDnXdxJE2JVzREq4o4Ngk+n2kVScdCfs9T+4gcR3PhpUCTrQFwoE/8NwkRhiuYHNr2C/F6VvIAOFAAVYB7iRe9mHot//OS7fov6a1gNeueaHLSHYS4EADgthOIDdSMnZgPyJ0+YmiG00w6DZ5ES24RND8QtofS7jhu4uNCuq8355/MfEPWfuEvpQTIp8Wgf2ccLngzb7AlzQG6NtXkNF/R29Bmn2Pq/gJ4f8BUEsDBBQAAAgIAAAAQQBHWlXa5wkAAMcUAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3QuY2xhc3O1WHl8HFUd/75ks7PdTmk6NIWU2i4lhM1u0i0gFZoehjRtFjZJyYbUBBQmu5Nmmt2ZZWc2NF6IAt6IikrwoOJRb1ssW5oqh7eIJypeeN/3LWKhft/s5mi6LRE//pHZeW/e7/r+vr/fey8PPjl5L4BnCSWIKlQr8KmogV+gdpc+pscyurUz1jO0y0i5Av4NpmW6mwSqw039CgICq9LGWCyV22lYsVzeHjMd07Zio6aVjiWN/JiRD0JBUCpcKHBOOFFptePqrhHrsNI527Tc1qb+BViEUxQsVlGLJQKhE5poty2r5JfjGRM4s6KFWf60KjhVYIkXWsE1M7G+vGF06bkgNFRrxGGZitNwOlXqqZSRo+614cTMaq5sbZo1Hi5YKVeauNikM04hSwsLsRxnKFih4hlYKbDoGGkBZdjOd+ipEYHV4afQ1NQfQIhgb+voC2C1wPLNxu6cbqU3mtaw3Vh+l/AVnCAxa1BxNhoFfI5hpQWuLqv3Mph086a1s/WkM6UsM76nwLChzXKupXsLEEaTgoiKKJoFGucnJrPluSwg4grWCJzquWDasXhPx24JOgUDWCuwtJzgkEOEMnzqeZeRtuA8yajzBeoqhNjUH6RfF6hYR07Dt9O2iUUk/F9FdZGK9Wil9JCdHhdoSqTsbGxYd1wjvzubie3SU6MOpdO6qw9JDZdw1G2njVYNAhtVbMJmgdOy+qjBCFK6u8N0R2RWXd1yGXdjJbePn5K10yCDuVhFO7aQOlnDcfSdBpEJV1gfwFaBcNwa0zNmOsRnwZC1s8YLek3WzOft/Jp2Ozfels6aVhCdIP6XqLgUiWOqvaROIJCyLVc3LXp8xmyP20f0fNK4pmBYKaO1aTCAboHL9dBUsq6186NGPpS2DSdk2W5oRB8zQjHDTZXRLznSoksnSlNrdun5kGmFTNcJtSfaksntbX2doXHDlQhsV3GZhNOX090RjS1qYwB9HG7vSfaxZrFRg0/OPUegxtWdURJkEFcouFLKPZddZ565Y+IqpmW+qZdmr1JxNXQiZ3K57tok+7Lw7H4RL8+zSaSQVmCoGAah1o5fwnSP6E63sdv12u2glDBV7MIog7e86WNZUC7fALJEwmuq0iVbRU5yx687fRQKQBbg1rZ4omOLZICrooAxTjGfesaZU1JTHYE53i1QZaalxuereAFeSBu6E7dKzsU11uOLJe+v89r8cTDGK9J7Ea5X8VK8jOZTI/zCHFz0dJsWW+WNZHEsVWKhnY9NQ/ByFa+QTKjSGf6rBIKXd5Nj8W3dEoJBvEYitHkBbsbrFNyi4vV4w1Q5eAlJ2Ck9Q9d8vT09JJ6WmPupVQJ5q4o34c0CC107YbOPtOuOMVPps1dXrNzbuFG4I0Zo2v0AbhdYMD2UYL1NxdvxDoKVN3SyTqCnEljz5WvFjHRij4p3SkYqptORzbnjGvyyut4tgADeK2ssr6eMAN5HPK/slRIfUPFBfEhyLpcxyYdwxfxfUSnqjxCvdr3gGOnQ0Pj6kNS2T8V+3MUklbq97Jwn6PODcvkBFXejSKScwpBT7lt14cp0uweHFEyqOCzbSf3MdkDEsoQomcoXhobkBlXjyFeNzecTktP3Clw4L1qegORBeSJ4QMUn8SlWS67gztFXpnClnfi4KQG1K97b29N7VduWrnj3NB1n2ySVpjabfrkJEOSexJardvT0XtrRmySR2712tzhhWkZ3IcuQ+/QhyfBAKlOQxGEbCJ3s1CPHhDxp7rS4kecpefOc5RsqwDWPs9+muWbmq2f2cZBaCLOeyQhEw/Pv30Qt6fIrrZbhCE6fRhwFDwusnPGFjc/I5ws510hPL6KCvOGxdqtuZoy0t6H8D9Uoj4pURHwVfJunpAoVxJNsRs8OpfWGqcw18NjUOTd3Ty8ZTf2EIGkX8iljqynxUMsAr5Hq2CIvtm2XNafnugx3xE47i/34YRA/wo8V/ETFT/EzHnFnLJvWmD1qxBKev5TQh3XZ2Hi8WpidPXpodmmUhUoGOnnczRhOQ8K2RwsVozqBYN94znh6H0smTy7bdPzXdrIvyTNAay1+MWdDPHGx9xO/X8l+8WsV38F3a/HbE2yH88odlf0+iD/gjwr+JJvYnwUajvOzpLF0Rt06lYDb/v8JKC+/4uQtby6YAfyVJJzZ4R0RwN+5DcX4+08Wu4iV62+zabEe0kafPA5udPMFo9G2MuOlsvTGAfyL7U7ESjeRAP7NShIx7/gYm1YTwBPcbOVkiBaOkqgiNOzpWB8S9CROP/LtGd1xDHZMf+n+oIhqgbPnBaAiao5pKpWWUm9pMdaSGVW8oFbjdHwan+FF47McVaGD48/NGnfxJst7M9+D/OPFm18+z7dzeUyW8ksiByEih6EMRA9iwd1Q93NS4At8nkLlvAFz4WlUcTo3/AfxRQpJ8XX8leLLDkMbOIiliUh0EnXAIdRXIbpvjo4zKLsCS3kDfshz6kt8fhlfKevqK7vSGNFWaWeKIs5KRA/gnCXi1j1YdBgtA1rsIM69L1rEMw/gwn2ehhndqxnYWViJBnwV8lAijmClwlvS1zjyc2ULvs433oTL1q6ntRr+dkcOQI02T2ID0FLEs9f76n2e1Yk9qJVW631FtEnD5flb9mC5N6d1FLFtouxaV2nFjFfy/gHaX4IImngVvhTNnmcLUHVE3o/DZ85xjSfesmthikphNRJtpktnMeAdM+kIeiCtZQbPnaPhGzi/rOGb8n81/L0peg96JtELdEW0JIO8nFqosbvFA/GcJXjoDvj2E3B+6y99K8Gr7ShioIjnSTgOYUhgAq3yjceu+zG4vqa+Rst4KyztmiKcCSyXBjh7rTc7PokXeepesvfoA/unQVnNxAAXMIZ1JNKFTMZFGOClehStjH8DbsRGD6Q6+J5Ao4JO4nQEKxSkNj1OFbPD5YWGYZZIHOGckJhHtBuKuEl7ZRGvvguvLeKNMwz0eyvaKPetabkbyRwJdKf2log2QcfvwVsTkanQu5rLgUeap+LuJvnumMCylnKY1iTuJG2k2N6jD0dnsr/M49ZWqNjG7Hfyoh7n6BIvuMWofgLLvOBSzTKsoDzAl106RJckRunoMfjeDr/2rn1R7T3lub1VRby/q7n6vO5mmaF719VUr/PX+etq7sTqel+d/7z1Sr2ifbiIj05gYb1Su7CIj3Xf4Bd7jz4aobsHJ/FxYMbdlTzUshRYmj0soO1k4GWEqhdJ/g6wMKXbq+BbelSu9DwfVPCI9/IIex5WPYaa2qDcn8phNDH+aq+tRA9j0UDzQdx3CPdXYxaPSwlZwWXf8/z4Ph71GkoAP+Dcz/FL/Aa/45q/eM+/ec9/eM/HvOfj3vOI93xSqoL8N0AYCh2qF1XCJ/yo/w9QSwMEFAAACAgAAABBAK/cOWZBIAAA3k4AACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ29ubmVjdG9ycy5jbGFzc807CXwU1fnf92aT2d1MSEhIYDkXjBCSTRbkNEEkhHCGBEkIghfD7iQsbHbD7gaItdWqba2tLWptJdp6FIttaQuULCHU1mprW+tVbb3vHvbQ3odWkP/3vZlkd5NNCKj///8HmZn35r3vfffx3uzD7/V8HwDmKboTBCgq2DTIgEyE3K36Dt0b1EMt3vrNWw1fDCFzQSAUiC1EUIqnN6lgRxgpB7XHAkHvcj26ZbXe5gQVFAdkgaZCtgYjIAfhLL+xw+trazFC3rZIeEcgGgiHvNsCIb+3OhwKEehwJErQ24K6z6CHnNoEVIJYydBGapDHoOzBQDQWCLVEuXOUBgXcqfq2EJqG7ButwRg5MGJEY3okJjvHajCOO3PbQ3o0GmgJGf614faQX76coMFEmETr+4IBI0RkFiatvyYSbjMisYARJTQmwxQVztKgiGFNSkcULRkzvA18RXD6+qjjdaZqMI0nZu7UQzHDz+Cma1BiEmCO5GEeDcq4z2GE/G3hQCgWdYIXZqgwU4NzYBaC+1TcJOJ9wfZozGCuuov7cXN6Gu7O0WCuxCNqRHYYjO5kmK/BuVBBsKJGTHIcoah2CJqtUZVOWADnqbBQg/NhEcKUU08hlgSijYbeKhVrIyO0mGdXI6Bs1WiwFJYx5yIBooqISotIpD3kXS9HSKJWaLASVtGsiNEWjsSGmrVWjpCzVmtQB/U0K2j4W4Zeq1aOqFThAoRpgwqlvrmZOLjW2N5OCkmyXAMNbGGNCL7iU5FxKoRPhdr0JiapSYP1cKE0CRMJhOlpZ6bBtzILNsJFKlyswSXsFbJTlAchwxc09AgPukyDTaAT47YZHSRZ8g3FyapGXQTLB34VDA2aoSUFlpxgZ5p1MhcywZS5K6x+AhCArSps0yDIupU3cAjp8BY9WmfsivHYkAZhICxtIepAGNULNcmrkfgiKc6uIRYhpWSKYhq0ww6iaIcebGfHNCYFq+pwMEgAiHGE1y7oUOFyDT4CV9A66QYRnGgsIrV8XAocs5fXpVtlHjnjj2lwJVxFaMdIBAjnFNf2Ry/FipvbQ3IFclaGP+Aj0yKEroZrVLhWg0/AJxFGD7IaeZlQOGSs1mO+LQiTi4cGOn0jc+U6DT4N15OptrDMphYP5GgaJrML+6wGN8DnaKIeDCKUEg984VZvs86Oaldr0LtV922L0oJ+PaZvZk1cSa26sN+g2bvhRhVu0uBm1ptpw5xHHrg5YAT9dXqrEc0DhFs0+CJ8iQSh+3xGG2HflN4C+4WmymGyn2ZE21sNU033aNAJt5FmNYcjNbpvy1qjVafoGWrp55IHzubQ+uUBoZUsxAm3wx3sO+5EcBWn18TpTU6y+Ls1+CrsRRABfz8RpeKf3KXC14b01jVWOHLAPXCvBl+Hb5Ao2yMkyryBwJywH76lwrc1+A4cQJg4OFgWFgesLQZJsZ00clrxRUOrlLUE6+IhDb4LhxGyKH7GiL3RVUYHQkE6ndyoQnyQTMREpE/eDuiCbg2OMoGZZkDktY5p8D24j2huayfNmZ9mjWFZAvvAjjxKte7X4IfwAHlQva0tSFgvGZ4uptW8pdYD8f1H8GMVHtLgJ/BTcjQD7N5SFZlwOVsi4fY24uViWr4yrVL2AU7jsPpASW/zsAY/h0dkKiO7EWYUDzUnrSd+DCE/MacqEtE7ainfc8KjcAfr9S80eBKeokWsLBDhvLTKPVzHkgcK/Irl8DTC8uJhTxtaBlnwLDynwvMavAAv9gsGrW26FaYcPtmQRMwZPu8TIGidl+EVFV7V4DV4HWFEYhDzjKJHVGY9/TxF3/TpTQzgNxr8Fn7HgwOXGzL/WsHdv2cn/wc2pRVpvflu+JMGb7IobG16bAvL5s8a/AX+KhWA1yBgm06t0Wlc6/ClQH7y770KEwh7V9TX7GK3Tmuo8E/ye+FIi1dvI99reLfpzdt0L0FuJVCruJE09t8U2ROIWoPWGs3tUT3IzHhbg3fgv5wdt282WTuqeMWKZKlwr5SH3wkn4D0VTmqUu+Igji+RwBH7mvUAudCSNGqc1NOHrPTvu1HR0IYZJC7Kdfr5u14b2JgHNlQ1tKOD4n+rvs0gllMYXx+IbeFQE6MiJNrPjw1cePBwQYRiloYaZssMm5hlsO8eFrQmJ+ZgroojWYf2DlJKSTVpkO43DzIwn0iBvU4swEIVR2s4Bl1DxpWGNsNH7G0Jc+J2VnpNTIys5LKjC8dpOB4nkKTDMgmmmbOGmNjnlYtScmZiTRZO0tCNkynH9RtBI2bU98L7sG1iI6vHWRoWcX6cHYiuDlC9G2rhl3mUv0/VcBoWk+KQDiJcckbIpK8dElVLUZUVi7AES1X0aFiG5UOYQrUs3kmLTFYhzE6bUw49nVabgTNVPEfDWTh7iNXWWyVkps9adk46nT3FYqwt+3GuhvNwPoFaXbVmTc1ahLJTyckkhgqnNlmjdmGFhpVyT4ASmOZAixPPw4Uqnq/hIqyiHPk0wFESJMuUxnBjxDD6BcY+Jg5Xj1Sk4rv8FKNDNNICzZPsWMOVFiXbTlyMyyhdwuUyxR6Wgzm9taSNrdRwFdZSBtXSrkco0b0g3VJnEtPrpa/Vg6RUdViv4hoNL+hXb/YOoUAeiFKJFDVCMR7dwIGzjbFbp2ET++hs0ptoTTBq7NxiRAyq//FCDTfgRrnrUd9mkB1uH64KDu13TstLnMCLNbyEEXRQEFlKUcjw2/EyjnKxMCmUn9VT13Azp8EZcmE7EpMhD1RsZjdCicsdH4o36y/r9+eCAhpuxW1sYpSBsntZOrRGDtvhkIxbKXfE0Bn6kCY7tslNAT3Wznt8GCFuY1Sa7mlqbWpg3o7tGu7guiiTNEMPRhnVXRp24OVSlAZ7i+iHG4gGTt3IBF9BHiIQag7bUfLvSg2vwo+T6/IHmpvJOkJy/7d5+PS/L0bhNXitip/Q8JP4qdQtoA4CSKWoPaSHwo2BVjMxXqnip3vTbDmsNhwij30dfkbDzzIER5A6mtgJZwCAaMz6DbAwdmt4I3sPNRCtaW2LdbDt3azhF/AW6osYzPjYIElcUx7YMZ8n3MoJZbYDO/E2FW/X8Mv4Fcpwh84ui+rbY8Qfwl6tXl5Vt6xmCcLgW46pc6g0cmB+Hjj5koV3s8F/FeGG/xWDPx3zvkej5PBrCPqwKRtOPErjD5pYDPdq+HXpM1v1DtOO2aF/k7mzH2HrmXHn9D09O/A1+G0Nv4MHZBxZFzX8soT9YKDb8RDC3YGY20/pszsUjrmNXVTieNx6yO+2prnNdC3qDoeCHe7YFsNtJc10d+vuvrMPeqWbgMrdSwORaMwtNzzcBH0n1SLuTRKZCrcVdjbJNfhNuD3m3mTB3ORxE6SI0RreYSQ6y514GLtUjGt4hLckk7bMTKmRMxnBm96BiFFHjqA9GMwDDY+y1+6h3H6oo5G+MnxdSI90UJw2q2Ynfg/vU/H7Gv4A70coTHC3NRCJhCPeZWYu4ogaffu+s9KW96lw02yV425OKB7U8Ef4Y/LbBvuO/jvjfZmKHX9CZZ7XDCbePuabkuaa4GcaPsz1utBj3HxEw0fxMd4KjTam2Ru3lMeOTxAHGxrrKb9dcsWaqnUNNUvYpT2p4VNsBmor7xzz5mo28j4KPo2w+n3uo/Tn97P4nIrPU1qFLwyR1tdapzXnpt0PSjdra7g9QpzzVpE2Bgx/pQNfwpdVfEXDV/G1QXYK+82RDAjpLfyU00+ADlKUX2v4G4al1tU3Ll9Rt8yOv2OX3x4KyRMGH7azOv1Bwz/in0hlwlJnpcqs7K+a/aCnP6FMqxm8zlsa/pnPZkS4mZt/pSb+TZbFg21Z9q2UByPwHyzafyLMLe73cnBHbcqjqMYfiEkZ/lvD/+DbpG/tbX6ZhS0cZAN7WBA5lfgv17ehQCygBy+TWu7A43hCxfc0PCmgN56b2zNhnx6kNW1r6+sb+/ark15x0iSEJhRho2QkFl7HFVW1zlsaU4sHjk6/Gy0yia1CRfjosPaGP6ie/ue5duEgStfUNzRSTimyNCIrm/f3jJBfbj+cWfQbPLCZWzRFVaHoTipqnSJH5KpipCby2L2kzVAGTmNDMqJRncPpdjFKEwWikA8FrF19PjFLwokCb6SBYxWlixwKackxmnCJsXK/J+zn7bRhI2wX4ym7W7OukT8vyFfFpJQwwrU0n7yIiaDkQa6YosEXxVlUGg+0hKGOdPJgpDhbgyvFVITIh5fdDn4a6BPFmpjOR4F2M4iuaLaLUnIIHjdzvEwT5cJL7NsaDpD3WTQot5P65Ynr5vTWQFmxmKmJc8QskqzclqhvRsgvXpk8ltNnYv8cim0xPbotasfNFJnEfE2cKyr44IxIlNl0tMqKUUWnOAiV27B2sYAWXbuuro48bha8LBaSOsFhKmfFIk1U8VcFWXp7LLzW/D7EKarFElXUMLZLe2VvEhiKGTKmFKZuglv9JNQ8sZw8o1jBR6dpRbA4kHQqsFGs0kStWE30kk7w1tP603AUgwJOtz9PNNVrYg1v7NsDoZjkol2sRZhGWReR3RF1J76Ece/cQsU/5WNRt5SDm7xtHuTjVKrQxDpNNIn1slCR7EKoG54LGV4GzxXOKC4xCvhSKC6iTFpcjHDVmR7MnrLqHm5pASfEpZq4TGwi2g2qWCM+I5FdJOLwcMm0i80IzgTT7YLclNNiKiHOvG7WRAufoORSIWzsbIhRqGmQ+ZxdBBCqQmH3znBkmxFhAUU5f+4wYuXu2nB4m5sybM7Ag+EWmX73puiBZuoORN1B8iHRcqZpmyaCvGWfoe/UAzG74M8Sms3NH9FGpHoJJXJZdsFbpG16e5Rf8KdfXtmwix0018u5eh6MRjUPxogOltnlCOEzq37ez+aOuILTim1OnCE+pokrxVVk2xFD9/OZJjlLhCmDBIKkb2w4Sl6tiWt450VlVrRHiMxPUKm8IkSuK+B3SwfGX12VSzDlZqZfXh1u66jytwZCdkHFf5Pex3VLSn210xadihavEfOlVAplOs81u8q36hF3ICRtsLq2qqFhTVXjcinePHCxZYzlyzg2Sa/4rCZu4L2DbEt7zL27PBiPKr/ereEscWP6THh4hW4eTOBNh93iC7yZ+RQHvzvs4ksImpf3brzWXjUN2KOJTg7zjhj5Z+ll8mAiz80SX9Zwq/gKwp3/r7YI0yYAd5J6L6mprWmscYq7xVdVsZeDwT0pwWBxOBw09BAHg43JHtfq5+pB7OOvLr7BgebrmvgGB5pMfTNvDKtiP8L4wfRwVYAzs4yGxqq1lJziSpJs7wGdZCn58LU18m0DvV6hAIBCsqCe2prL1tavq1vSwH2UuToayLeQw+DD1+WpaeGCM9sZqFxYibDs/YDq/WxEQqo5M0gpysJw5pwazoAenld76nnDTbkY3KzTQUOmOzxr7unM6k02eGLnkKeYfB2kLvzwPzOk1LFafnGVUxsIGXXtrZuNSCNnh6S8cutIfueQTUj6thHN1itn37l2VBU/6j3KTz3xRji7/3eEaTjG7HFEDPJMvgBDzhuQnzf1K+UGgzO9SRUPI8w87W0zBOODPn8ahNBLT/+0YcEwY+pCyaicoN662a8XyaOCopnnIMw7s5PigbBmIqz4oPIEgj7Sgm6FwqKZMxBcfX2pWVTRuQijrHdJ5w1F8xFaPoSaLN03GQgjLATkkWXRPMmNdFs7p5Rt/+0r5kYq8LkI9adB12CVVXIX5abWEtZHPkVzJPP+N84EmgYuPhuh4/8qvUiDDhW7eX26Z7miIjKeNR+UFHqTjYTe9/rWoplp+sgWKs7wREDqqrOBdMxnLJUeNSdRdpUzSCKf0IlFYxG9bbUR2xL2R3MyxRtO8XvxB1X8URN/Em9S/p1YPRDaEd5meGslkjRDb9YZWgel7K3JrUeSUbYmmQss10P+IBksVzztbUP7iJSJjR1txpm9NJcceu70gW+r9WCwgfxqZS4cJq78hRPiv2riNfF6rvg7VRZDBfJkGeSKfw7yOWtTjir+zWD/o4lXMTsXb8mF63My4K5c2EsrnuBX72niZfFKrgLpP8xKp1k5mYpwKopiU5UMDe1KJkLRAOrM+ebnZEt7xXbrhy82a/gpPg/uLwK7Yke4kapls2oOyUK5t1SzfifjRvNoa2e4Pejnge7YzoDPGOTAyjpdqXCjeVjVe4JlJvubyt2N/Q/DotKQqCKU9SDvv5XbFSeC8GIuZBLTs0leyghNvCQeo1Yut0Zq4gXxol3Jp9qS60Kz6mqP6Byo3WYAi7r1Fj0QIkzK3Q1hMqMtxCC3EYwabusnUYx1LByucAeNmHlSFw5JRKJhQqGAIiIFyVTYBM2ujEYYZ4JwD1icBhCSLkZyrCaeE8/nOOBT1DOBeyZq4hnxbK7iPg3nMzCWEbQpDO0sTfxKPG1Xzqb0zotW5ZnjUKZlgU8p1pTp/JWDovv9NKGUJ3g08ZT4ZS5m5MJ91DfDKaqVmZpyjkLOWZHfl2fwt5srcpU5iW+eUzLtNF3pdv8I+DxecL4mnhSP2ZUKYqWVhRh+j3uz4eP9EmblAoTRmw13upc5qrKQgZyviV9gyK5UUcmIJC/J4Gp+s0QTj4sn7MpShAUk5OpwJCI3dqyzWAuo1OnEiSv9J91zJ+1ykqyXI8wnCLN650RJh/zm/oQRbCMFGXwfqZywWcnYrNLEo0zsalJdJNLqKUiQWCyIduUCSvd7pUQl6gqaHakO6tEof9aRnZIuq8o6Su2HlZUSU3ofVOsQX1U2DHJE1++oiAoT85ZplvuqcgktOyxPpSqXIUwceijBNQfDDMgCASi+CSNhrPiW+DY9f4c/A8EbqH1AHOxti0PU/m5S+zDk8Q8Dqd0l23FqlyW1j1B7blK7m9oTYRLwp1jnQ7W8L4Vl8r4SVsl7HdTL+3q4UN5HJM0/Su28pHYPtQqS2seoPSap/T1qj0tpT6B7hriPevinoy9CJv0DuK7kCGDJMVA3HAFHFzgTj7mJx/zEY2Hi0VXi6YLxJaWHwd0FZ/O9uAtKS0oOQ2k3lHfBbO6aF4fKLqgqKeuCJSUuWxcsL3FldEEtgVmzocxlc2UcgbVdsO4g4YLiB3RdDLl0PQ9sMIfwnwdj4Vw4GypIVpX0byEsIv4tp+saqIKLaHQzcXMbLIHtUAM7iaefIq6iuB90UCSlPwcFeKvlWkLMeRRIBelh9lG4FOEobEaoLT0KWxD2wDp6IFdzP2xfTSOqOmEK3c4+ClEeuBPB0wMfBXr8uKDBmftOPsxwPEfhU4LmeOPwmTh8voQGfYEH3Spg38l7j8HtG8xlabUj8JUDUhZM5URQ6boKHFALpbCaZF8HF5D826ABotAofkhvR4JyHMaoEDgO81XY/g5MFg/wnhGR96Al1h9TmvAd2GsJdQmJVNDdk3EfiA0Ko18q8WvYYGOxlJTG4S4L4XsOw76GbvjmgT7GZxIsgA10/WofxAaCxxDLLVgHmfbCBOD7oeswHNlHykJU9nZtT5BpwrxUkqOCcNcSHQTwSXiKBvAClxE5vMBcApBrLtAJE2WD2VuaxN6j0KPAemuc7N2dWGiElPFmyAYfFINfLkg5VHGCY/T3kPiJqRR4iDBz0pt/MzipFATz+6QaPUDQuuHBo/AzXmHjak9CU+rKLE15oKxXUypsx+DRDR6XzcJo1xF4vCJDmZtJuh6HJypUV4ZL7YFfMsxnjsJLAgoyXRlH4dcId8N8tpXZfXO9royCzKPwhmShS01uxeGPcXjr2kzcd/KBfbCoQr604ByF/yh0eZdCt91ltzCcwE8Wig5aZbnL4VLjcHzfyVf2naw8SKy5EA5BF/zNuv/Duv/LYudCMj2AAKnnVphM5lUFQVgHrTQqDJtIhNshQsYQhf10PwQ7aGaM9Lsd/k4m+C/YJdlfB+oJKFNhI2nwSTJSuwpZKvjMDtIDFV5GFXYD/BcWLVbFgydI18WDcvBZYEsezEPEAN3/KbnpJsywFOkaemdjG0i1bpaf5EiZp5chdSVlJJrSOIpONuPXmD2lZWU9SP4wjk7bfmV/n1oVAn8VeAVMIWpnwsfI7VxDLucTCfPMkeY5WZpnbpKyCf5djYmaeJVUTSOlO8l20+swuipsnm4c0YN5ABUZLls3jtoD81y2h6DQZTuMYx+CESWlnrI4TuwE20G6T+mE0QRgiafUldGDZ5NG4fQ4etcfPIRzeMa5cVxwPy6uyHRl5uMSTxyXri/h+StIW9Q4rt4Do5hSDzfWsk6hU4LdA1oJjW7cQ8vQgHUeuTy9WT/XLifE8SJ+V2DfA458vHQf2HnEpgqHOXtsiScffaUeV6bL0YMG47UljkE5fmpZPoZJebtxu8sRx1gn4UBEmZ0uhxLHnQep9RFq5eNHuS+zGz9W4aR18z2Wt5nSjVdbbWYcXhfH641ReMMXbgfVtg9sytwslzOOn++EkQVZTIyJ800HrV53MrB8kwXOHvwiC/tLvYPmlniOYcmGQ7iH390BwLc7AYjXrswevAvgCO4lqizg+zolQ1giSeQUZBE9+2CshLkH8pibpSY74/iN9Qf7tOomKKLrp8nGrqfw9hnSrs9SgLuBLOxz0EQW0Qw3UiC4CXbBzXAVxZPdcAv1fAnuglvhIFFxH/nIx+E2eBpuhzfhy/AW3Ik2uAtHwd1YAHtxOtyDF8LXSBj3Yit8HUPwTbwG9uNNcABvhkN4G3wXH4Bj+Bjch2+Q23sPfiA1eh6MPAEVKnSROo8FfsTFKtblHIdx6FxCncdhEl2nHYfz6bYIj8NoLKoYU5is9/wLGssknyAnm2FF3oTeEzcqbKbqTLD0LY7f6iR1Z97m40FSTGW/9YbVsNNSXNLDTkvk+xN6RRpJirUHcnq5Tazen5AKvWYtSzLpqeTUAB6k/OhH4IIfU/shMu2HYRY8AmvhUXJtj8HV8LhkyAjIPA4zVfEzHL+I0soUOldhrUkndpI7pWCC+Slxsa6MbHJDN353fQ92s1Ucq7CRr8cfsjdSu/GBAx5p1IVE80Nx/Gkcf56Pj8fxF3t69TrD04O/NGdmEuhaclnPHMYXK1RzYrYr04LmOISv7wNXQQYpnUuVnZ1kpeo+IO2tsBMim/Lxt5JN5QUZnZBDeZf9KL7BsXYCo+liSx/fjb+vcLCdkq8gYz6QPM/RjW8yOLsZTgiVfXtgMkcVC06BxLAb/8Je4O9sXP9iGvvYbkaUZ4ilz1JEeQ688Dzp/AuUxr1IadzLsAVeJQ1/jSLJ6ySYX5N+/xZ+R/9OwBuYA7+X4pgJ2SfAK/XT51IWkd6WoAwSvoz8KrpK9fS58sznErpaoeLn4OSDTUsvP0+pCOe+F5aZ1HXCAvKYpeSBSBTvlB3Cd+MCu0VGha0kX9jJuZFSCSc56Yy4GEEj4iK/ExzcGn2ARowrZT8uKL/20DDu7CN6rFznLdKOP5Ou/YUI/ysR/jcKhv+QBGUAvgvVSWrl5E/rrdwrZCWuS4+JiRuOCPfqEkowPaZGiclWklmaps9TUtojyMMcFdMErM8XJZ5u4UnkeWZMexvs8A6Mp8g6A94l6bxHIeuH5CnMpLmR8OG1p3HEKSV983aa4SGfiL26W8zoS8ZYFW5KuLY8DsIoIBsVmEhOaSpm9OZi2QMi+CP019IbJsnHZUjMLivLF7PZdMXcuJiXLyqPivMEzLUV2KzUM+FKxPkWWi6PrVss7hHLmOqVNrhfVMdFndomg5onX1xQ6ukRDaSVojGBq2QEOsiJOWEGZkE9ZlPeMFLia+fg7u1n8/xVjYVsneXbyq2wQeCpaKPrBoAyihUVNskbsoeSUpetR2zktS9JVDkyXyWH7cJCKMPRKZ6lAy+3MoeJZpqK2xKpQmYZOT0O6flCl7o7gh990kgn9/buoUKOkwdhmE5VbImLrQcpp7TJKTEe1yrHjXDZej3opWQN+SKcL7bniyh15ot2MoK+9HQ7pZcqk7KTw2Kmy94jdpFzEh+RHmFJXHzUw77Da+YZ+Z5kPTnIq5iOxFnWLT6+DyhH8XG+KiPlSPZcWYnAbc8X15KRmU6d0f8ko0/PhWnFPNcxUCsKzEBPSF4nA/0+mF7gyNyb1P9pq39kCTVZPa7vpx4hKqABx0EWjoeROAGm4UQ4FyfBEnRDDZ4FBhbBFZSIfRKnwh6cBl/BYvgBxd77sRSeQQ+8gmXwJpbDWzgD3saZqOA5aMPZOAnn0NNcXILzcCXOx4uxArfiAql2ZTDiBEyTyfH2kVmTTsAGfsaSdyjdXCwDcCFXUIUUgXF0kkHlOnmPx9LNiVbRlkn1nvhMQudkMYYVKbMeF09Ys4otk8+VLo348TkaHBef7z9/WtJ8wTtg1vxJlrtSS9hfBPtPK0xZ9sk+ZEutAjCffa3pSW+SCzvX9weRmwLiKfFLy1FeZK3s4TxW7KEYbN4nUFvcTHG11LpLBbQyiFSPRS7QCcfp+QQh9K7lm0XJIqSFfiWethY622JRtoddcskRcUsXvtgPS3iDpjwjnrWmTLNkkUPkfZGifCmXcuLW/lX3SzTpOfG8xZNp1jo5UhQ94jYZWvpLgkwgmR8viBet6ZOtUsjBPqBb3N6fkXB7ysSX+mQxxZKFk9a9ozSN8OGGlJkvi1csMmdbZI4sMesqk8nd4q7+WwHbe3mrEW8Fn4JYEDqIYka6xrLlxE6DJ2WngdPEWg9nQuJrdWUPQVZZaV/+5/SUWv4GUvcF1oAHLoAlsNbK6mzuldKYNLpmESGvidctNCotQsaUHhb3UjpVSouWpNUbk57VvfQUUoKoiF/L178RvwV+O0n8jvreEn8Wf5NP/xD/Em/Lp3fEf8W71tNxcVJBQEWVVwf3KlmKpmRZTzn0x2/y5HWUvBZa78aYo8Q7yrheeMp480mZpEymPx5dZK6uTLVWf0spUcrkmHLFq8y2YM211jlXXiut3vOs3kVWe7HVrpHXZVbvCqu3Vl7r5HWNspa4cQ5kip9Bl9IALqURZyhNmQ5KmE8o6xe5lAvxWWVjpkPkYI5yEb2/WLlU2QSu/wFQSwMEFAAACAgAAABBAML+21dUCgAA/xgAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvR3JvdXBDb25maWdzLmNsYXNztVkJdBvFGf5GlrSyPIltJXEQuZzgOLJsR0mgJY1DSHAuJ45zONg4FOhGWtuKJa3QSg6GXpTSm94thN4tbdombaEljp0UCj2gpbT0vlt63/cNBdJvVoptybKt+r2+Z2lnZ+a/v/+ff+RHnjlzP4BLxTovHCjT4JRwwS1QdUQf1EMxPdEX2nv4iBFOC7g3RhPR9CaBskBDVzk8KNfglaiAFFgZMQZD4WSfkQglU+Zg1IqaidBANBEJ7UiZmWSrmeiN9lkCLj0SjyYE6tvNVF9IT+rhfiM0oPcO6KFwLGok0lbI3hHaor5blJS5EpWoovijeiJtRAQq223dMuloLLRHT9qbfBLzMF9tSkXTRkqgtr2YRqlMItRt72ipQA0WarhAwo8LBebk8aSNfQZNrg+0F/qhpWHylBeLsUTDUollqBVYWky0ldbTRmiXZdJ6D60OD1iZuMCqwNXTi+hMp6KJvhYNK/IYpwzdsqJ9iTh9Fsq514M6enjHgb1X7vOiHqs0BCQaEBRYN9nbZjxOrcI2ZY7BAcMyM6mwUXdwKGkIaIN6LGPs7RXYGZisUEORCM7Ek45ajiaFsGaBawKlYWA2chq6NIQEqseDejBlGAysF6tRprRYJ3ExLhFw0pERFYYJoGo1YzGGgVE7H4kxrPmYLM+WuBTriTU9HDaSREl3oCjYJsG/pYDZROa9mYQtMXRFlLsJjRxEN0i0YCOD0WumttEHAisCM5A1dPkgsEnicmwW8OrJZGxoi9WWoKZ1gaIyD5pc3Z57Y5CuQKuGrRLbVGZMcGIWnkzjuSnj+kw0ZXSYiY5MLOZj7dghsRNtdKhlJOjQXRN9UgystH76DK07QBmGpbJrN9o17JHowN4psmucjHEJ9xOnBPCRQIHDZ7a9VJ0murHTUDruxwENnRIHcWVe9cymC/PS4oCFZX6gSHYr8m6Jq9BDWorQY1ZbX8JMGa26RUMWFMu/QxquzovOTt3qtyF+SEH8Wlyn4XkSOg6zPM+QadmYEGWcS0UNRviCPKRMyIgKRGBo6JXoA9E4v9gmVjjlLT1tMhw1eZzacvPkcwQDGmIScZDAN3kL1enXrQ7jhrR95BxSFEmJ68EVZ8Kezndmrnpq4EqwJIu30dwhLywMShzFDcROtooItASKFbipWNRlx502MaN5I27S8HyJFygwXDpLPspKPW548CIaurWnY8uettbr7Op+Xeveju1tOxRqbpZ4CW6h4lnUFGDl/HlySNl4k/p6mcTLlVIuu7irCvNKiVfh1XRxMkO/rS9CXuIZ6MFtEq/F63iYmkcT+1Jm0kilbTCtn7HUZ+2eVG6Vfm+QeCPeRAsHjKFOdShXBwqzrwJvUZh8a94xzgUNdwgsm/o0totzOW7HnRJvs3uM7JmixL5D4p14F6foli2xGBFaWE0autS+90i8V6nnUamjFPShDHdJvB8fYADTLBYCoUmkxSrRvpQRiYapl23PByU+hA+Tb8qIm4NGG4/h5UUr/ziZKgknmXATfGDXil1mNGGkPPiogKOp1osTuFudwfcILJoY7dZ+PdWp6lsibNiHiBOfUEfdveMNwCSmsznShiVOq5TXota2eDI9pBQalTijYOlJm1n2XnwS92m4X+JTeGCaot+aq/XuTDJCHwhsL1IriwF4eoYtHnyaGkaMXj0TSyutPyvxOZUmko3h3tTW7IKPbnxY4vP4gsDCuD5g0FCGojua7lcmp9mxWvZZOJ1KU84UPShO4IsSj+JLTFg9woN23dQhnCpmFXgMX9HwVYmvqVo6Ly+EdXYhYiRoZ1e2RjyGb0h8U211c3K3MaRy/dsS38F3ORW1OlmlxluoGWwiRr8vsHgq9++Oqu6hvJPdgp7OpMh3az7ENhaRMkOGt2xqEbiq1HazoGWY4RrR0MUsbzUjhrqX0LsdmfhhI3VQPxzjzG2zkjk7C0tRtL5oHz9piv5PGayE4agyIq/uqWqrOHm33aB6X8qwNPzqPIZsJmMr4/LOkxaxbJPNbk5nWg8P0Pac466d5YFRzHVFRNKomB4/HNHrxuysWyewu3i/mMetRLW6iolYK9BRaiEtKZeKSllTcJspaHzHUpypyDhmW43tdqSrJ15WVisSdqNXmGaaraue3GOk+82IVenGP7z4J/6l4d8ST+BJ3kjGNYsmBs0BI9RuK0UKvVcPs5VjPamIT3x7dCISc0RZATv1RCRmWHXtpjmQmcEPeYT2xW9Wi1mR09M2TF5t1WOxTuZWSxWeKih/UzdOXZUanlH185zE7/D7KiEENharnKUCrUqUTdH0tVWWCxePLuGWQhMedTWL3mjYvXRblfAW62g4LwVqp2tX1HulS8zlJVpUSmETuPQYS0wVbql0i3k0TsyX+BP+XCVq1EViCvBx7wVqr1/iD/hjlVhU8hHSRdIlXrFULNNELU9fsZw320nhye7OHsjbz+Pujv8/7nLbZ/hZpxBDHnERz1xRK2rTZi0xIdsSrAqtMV6cDUsT9QLN/9PvIIy2UkwTDSzDpV1q2e+MjWT+RcRlB00Tq3mVLMl/mmAZWjr9VvYO2c1Yw3xwQOB7bJ196gdFgM9KVHHuBxw78EO+z8N8jj38uPAjzj3O0UY+nXzOD56GCDaeghZsOoU5weZTqL6H8wI/5ncNKQA/d16IcizCXCwmtyU53j/hrmX4Kb8Vx2budfC5wHkfHD1lwXsxp3EUCxzoHMGiu8dYuvkElvP7Z/g51VakMZIqZbaexfIeEmq+i0aw8jQa95zF6p7TWNPR1DiMtcHmM3gWMIrnOMBd1Xy9DGjqGcGW7jPYDgxjV3eh8vWoxiqaEEAQF6MVl+AXnHVyzy9zZvwaXtWR5cxYzxnbjOBD8AWHsY+Su45Bcx6Hs+ykTTBuxnr8xvaqY576wUjd4XLuvZmWKYt2nsUhGvDcdnK6ZhRhgT1No4gKHMNqDkyBB2B1NA8jM4wh3wuH8eJj8DXy/aX83DqKV5Sh+/i5xxrvHhPss/luZDgvw0psotmX20pUouxp+DTUaDiy5kluzhr32yqHKpc5454gscLBXc0jeM0GZ867G1x+5yheL+jZNwtscPvdORWXqJGt4/4Nmt/l18R5jR73u1SAm+wAP4Db78WxUbzdAb9rFO8W8DvP4H0qUscd6D6LEz2+j5zGx8jZ5XertY/noqi2nxK4Ewsam/zuYYz4XSM4mxVyz5jJ9cQe0ECfB2lmI7agCVcRbzGsxlGEeC9fS2nrbDcsRNkz6iflmqwnnsRFT0HXcKLKq4plzg235vC2ItjU2OR7cBSfKVM2Nj8Mj+9BxpnAekih6ZEJSsxlREFhc5l0S/hUwi6D4xwlOsnfFreff+p/ASeyw3MKaHlrzrE1/lEl1vqcSpeQvYLdYubMl22PBzn6uoqJ7eH9I/jWyYIkaibNX2wF/4q/8bmB83/n3H/wNJc5Eg7hFOX2qELMERX2qFr4xILsPrFQXCgWQ4gVoo70QbqlXqwUqzb7RQC7RdBdjhthicbNfl5lakSTu1w0i5BYC/9/AVBLAwQUAAAICAAAAEEA8OHFNKwGAAD6FgAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9LaW5kcy5jbGFzc9VY+XcTVRT+Hm2TNh3atGyWrUhLSTeGHTWgQtkqoSAthVZEp8k0HZrMhJlJBREExX0XRcEFcRc3UKTYKuKKIi4/+Kt/ied4vG8ypD1pJrTQcqTndOa9O/d777v33XfffTn/b88ZAIvwpwejkOVGtoAcuBi826QuSYxIalhc17ZNDpoMrsWKqpg3M2T5KptzkcuQY2oxJZgHD/LdEASMRgFDaUjuEoOxsKyKMV3rUgxFU0XDlExZbORPGsiCGQyFAWuWuKlExLVSzF9MVLwCilBMSkFdtrRVX0DTw6IUk4IdstgptXdKYjCiyKppiFIoqqjiUv70By4xr78yrYYeV8UNcbV8pRQ0NX2n34OxGOfGeAETcB3DpAwY8oQUCjHU+wJ93mo0dUUN+1MsG9TU3KsTGbLjhqx7MBlT3JgqoBTTGKamw3cqakjcSMrkSldEMUyZyMz1DcIRqW5nmM7dXsawf7De7htiva7FZN1UZGO41iAXM3gAWNPy6JopwMdDy20zKaZY9eaimiIwrGvxGNepFTCL67gsCalkcZU5DHlBTVVlPjBXmydgPlfzJKWkmo2F3PxFDFsv7b30lg/WsBuJoUGujUqcjV/AYsuwhIio5OBmTuUWhtWDWcjBRvRSActQxyAoRr1qxMhw0rR2cmsuVpCTrGGjtr9XCVhtOSkpJWYu3MaZrWHY5RvC6ttshis03FjLUOa4Gxr7EXZjnYD1uJ3MDMuUvxY40O6/HdrjquUasTEei1Gw6eS9RjS5sVFAMzYxFPXpJvIi7b0CXd4eV3S5QVMb4pEIQ0X/hJBQuzhLf1ExctEioBV30KY3ZYM4Lkm/6BedmJbqel0OKUHuQg8CuJMn8K0MR3wZzco80KU3gRPLTbpi8uEdrZBjmk7eaOZc7xYgoY0hlzajEY/KOsNyx0VyTEsXwWKd3aAgoUQ4zTlIEpvNgyDaubfCDKFB7PsrNtkNJVPs1iUzkgcd6OTMKJYOX25GulK+jt8DcihMeG4PpZAZjvas4omYjGpXwmRRDNvd0AUYMB2Osz5uDPl0+IfoHF0mBTvpcPI5JwfbGg+i6OIuu4dh89DPsIxntD0FN3gnkXFeQGuO+hBZuwNd/AS/jzPazXB2ZE/Vq7HU9ztUdpblTVZB58Ee7OMWP8BwbLiqtqth2/5MBdYaelCSz67TQjIvWRVVbohH22S9SWqL8GqWasClPOvvzpy7L23pFYRIZTPDaBom2EmRbBMrjEjRtpBUnuBXTtXNXyNycI/4Cjkq8KXxDzB04QDJAoajI5/gh9uO+Qzd/9vkP0Rb5jGcu2YywhBtmztAQreOv6/xjD9EH8ymy0KjFteD8kqF5x6PlTVnceMYvMs0zTRMXYqtlc0OLWQUuvCKB6/iNTdeF3AEb9Cp2lcdK2qX1imLAWsCQkjtidqfqoJo/96F/lW2DUpMsFpSQxHZKA9oWmc85ne6nQ8ENu2MyZf3MTFlZmzlwK91UiTSSCvm9+JNhr3OJ8jVWVdamLc9eBDvCDiI56n3Hu+9L+AFvEi9Y7z3oYAD1rePee8TAc9ZveO8d0LAM3iWep/z3kkBT+Fp6p3ivW4Bj+MJL75kGOtLcxsivV6u95WAJ9HmxRmGWb4hlf1enGUYl+7u1VqYg+/4Pfh7AT/gR7rvKsYmSTEpFlIQdoBUtnq5mlBPJbleF5EMQzbc+MWhfE+5pNJ93m65cYEq5EFFqRu/UxWSWZWKjYQy5pCjRoH/8d/tcuhyzvAQ9abQm9E7p6ob7AQ1GB6mp8sSepCHR/CorXqBpNn03ldV7K4+ibya6h4UAqcwpqq4pPo0JtXUkuR6W1JOKhVcpdIWVJGghgtEWzCbBHOra3uwwBbcQIKbSGFJon8Ktx5C9omq4uUkX1lbRV/qrS+c5iiL5izk07MARURkHD2n0bsMYzAfE7ACk+gGXop2oqRiOvZiJh7jloL9A9Xr4cFlW7aArv4u7oxeBFqqetAAVLecxoZNPdgM1NSWZHdjy/EU51TQEBR3A/x4GnelU6XAtlXLiAL3Y34vgi1V1TXdkFMBpQSgfWEDKoheDrezFx0cYPHZloqZShjaWTamkhAcU9SLaEvC9aegdSOeCptIsAPpYDssWEUCdm8qbDzBaI/bsGrkWg4c04vJFkMClWSX5HRjVyqwmIAHk/P1M21P0rS9qZgCZOEla9FfxiF6b6G4PEyyo3iL/hOtd5OtD5Ktj5KtT5Otz5KtL+zWafTga6v1Db7FTzjHWdJcP9P2P+/Kw6/4DX+g5D9QSwMEFAAACAgAAABBAJB7PaRTDgAAMx8AACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvTG9naW5zLmNsYXNztVkJeFPXlf6PLfvJ8gOMWE0S4hBCZGNbCQGS2EBiGwwGGQgyJsYk8JCebWFJT+g9ASZJs0DSTpc0TdM2SdvZW9oZZiZhEmNg0qSzdabT2fd9OvvS2aezdJoy/31PliVbAr58Uz6+p7uce+655/xnuddf/c7lLwG4Vz4ZQBWqNfh01KBW0HDMOGGEk0Z6NLzn6DEz5ghqNyXSCWeLoDrUPKjBL1joEuWcRDK8w7DH+o1MABqq61APXcM8HfOxQHBr3DwRjmVGzXQ4k7VOJOyElQ6PJ9LxcMQaTaRtQV1szIyN27kU2wsiM0zJsFMxW6gjiEWUIJZMmGmKsrSIaG/WyphZJ2HaLu0SHUvVrnXJhO2YaTNr12E5GjWs0HETbhasLieO7RiOGd5vm9nV0VjWSAl8aSNlCoKRGUVEnWwiPdpZj5W4VUOTjtuwSjB/RpQItxRUWSOCjaHIbA12zh1pjpQu7gzSGKt13IE1ghojk0lOCE6FItfRYGdZgtln6px7lOL9R3LpmKPW9eYbPGgIzRpadKxFq2BeiWFoqZiVyuQcs2+k66jtmqWn4qEr7NA8l15Dewn6PEmVDe/ScbcyYF3KjI0Z6YSdUgLeo2M9NhCUoyYlWFNGgrKb3CtYXA5DAWxEdT06QJpNysKbiQGXMJ2wwiOJpBneazhjgs7QXHUOV9RwyeLOAB7Agxq6dHSjR7BsxnpUaYoK6snj3Jc1jbigNVSOS3N5J1An2KajF9vpMLRPVzLJI4RmuVXzoB999GDbjOWyCWeinbhxrJiV9GOXAIpJv47d2COop2bz/InG+8qcu+Kxi4fq8BD2aYjqGMD+aRN7yLdiRpK+5tu3Z89AweWKpnimNhzQ8TCGKI5j7c9QmB7DNmcMXkxdZnM/hsk/2hWNKFaP6HgUhwUBukjWsQ8klEGXlDlY80E/DNo6bTVNh5Omk6RuUpyaEnbTeNo6mW5tsq0mkmQM2z5pZeNNMSPddNRsIg8zXo8Y4hpMHSMYFdxcxh32Zs14IkZnpYiOqULIknIwPqghIWixsqNhI2MwZIbHjZFxYxozMSs9kqDkhp3scZu2H+MMTzYH2gsuowyb0pGGRZchOmYZ9HqRqnjIj+M0o8v+mGHY7Z4AAcZgW4eDHOF3PGc5ZnyWW1aGSBCCkzpOKdQtSxnjJg9CvSj7sEVjpR1b8T+t4zE8zgiZtEb70oLGUHlXUGnqfYL7K6nMzGatrB2O2smunDNGj1NWoEW2nYqZGdXw4ymGck41DUSiTdRg3B6jWB4G1HABFdaI288x2tpNI0YiaWt4hmuvs3WFfetxFs9qeE7H+/EBpqy5XNwAYYeNeCqRDnepr0qPDBcKRVsq6SNyI4w61e4f1PEhfJhBPm7asWziqNmTzPGoWYWX67LZWrpmn2nnkg6d+Hl8VMMLOj6GFwXr3wsTVSt4/T7C6s6yongK3qU6vTknl1Xh4yV8QsMndXwKLwtuv4E11GbC3mqlTbfcOahQ96qOT+MzDEBjhs28O2rGFfaaQzem1OaDNfD+1QTw/fgBDT+o44fwwyXJbmDMC/g1dtI0mWJ9oZ3Ng0r6z6ssd445K1TGEevwRfyIhh/VcR4/Np2unETKDG/NZV1gkdPBbfvoVYsjcydde/+EjtfwOneOJS0VV5eFylEqh/pJ6n0GXXR6JpAsjxvedoq5pATGAVzAmzomcVHgZxbpMXIe7+JD8MzWSeMo47aGSwwV1zROEespXFG16k8JlofKsmseVAf7ko638Y5AS5kMMjFWmAtDzbOSoaojflrHz+BnafYTRjJn2oprMVmPlUya02XRz+MrGn5Bxy/iqyVlxAwR+dgObclC8qYSPt6oCnj8YcCrwtdUZvhlQVOobDVWSA7c91fxaxp+Xcdv4DepxQpMqWojPdFvODEmtdtC1+apEtxvC+SQH7/LyvXQIZUef1/HH+APqbKsmUkaMVpsa7GGe8aMbNQ8njPTMbOz0njZHPzH3GmVH3+qdloVRDW+roJ9rh5/gb/U8Fc6/hp/I1hZCQH9rgWZtj1T7nYL9DXXiAH9BTqGgL/D32v4B3UJ+IZg1fWXzHa2win+iVcaOxeLmbY9kku2GSUhvM2xHCOptPgvOv5VZfxaqsRI2uqQ/67jP5QX13sHGFRI0/CfJSFgdy511MwG8E38t47/wbdIHbdyxLNL7UajrX58mzWCzcQ7bk7YjpU125OWt7/K799RhVtOte7xi6gcXUzJRkCqxadJjS61ogkWlRaXvfwQ/7oKRSweuycczx3K1qDD3QGpk4Am9broMo/Wq3wV2Wkrx/BPX/ZU/B6+dqWR17kmC/KV06lwLDuRcaywnTFj4b3d23aZE1E2qXBZqEtQFrkFooJiVzZrTKgQ2jzcUydLZKkmy3RZLo30isJJWBVlbdPhRsztRjbe4/V53pr9A72H7xOsiMwhzhOpqlRu0uVmucULb3lNrQxVXuLqa77cysglTUxmoeGe4e6+PgZ5WSW3a7JalztkTUl13M06d+N6op47bEvHrLhKwjeXBAuPZHV+ttMvIYJ3b/eurb3rVO20I2XEoju61m3YGJAWWatJqy5twmvWLSUqjZqsHxwqtNeIESkTXuXf59ZdKgjcU7GIq8iiU214ly53yzpWoqOqUiIQPKqZO/L0HcQzat6iFVl31st62aDJRl3uFRpoaXmyYoXFPRhQ9R1CMG3SZbNsIaQraZCymm5rwPLOyV1Cw91lkfkgQ1DpKba7x0xG8/1CytKke9rXiIy+PUUTWynMnEvgPnMkZzOWSK9s12SHLn0qci2akaHAwDtrPwOSMWoG4cPXA9IjEQWy/goXm0Gu6RvYtq9roG/P7ijjMi+D86aLbDfUVAMNrMfr9+6JRA7390UifYpsJ0EbTYymDa9I2lCaSTfdyN1wS6dge9l1hXeQMny2VOAUqlDrzrnvEgM9NKl6YUqkTS/MDqhCQbD7hnjc4OHUTpHyTzY3/iJTPMRYxFvlOCPL0Htme70qgMZnCIyN85h5nQQK6LI14R145QzPvjTr72wuw6tdEQRT3x3hykKBd2GJl/hCoexj5EsaqaNxY3VRmb76blb95Qr14qTvqmFhfvF0klp9l+DQ/8fJ3Oe9shHkGA9SJg/SBFErl42ZKh/TD72nvnZFx/zQbVkOyz4jQ9nHrLi9oFasgGTkuCZZXWxheF01wzKRPmGNm+GIezauMEYKIT5V3PtacajIL/I22MH8yLJgdcSyxnOZikedu3BgImO+t0lvy2uvbZ4722Mkk9EEUd2ADQs0Ocmrm5zSZVTGGuQ079KhGzAKtfl4QJ6Q92nyJEtUeYrr5mzk0XpPFIWU+fJ3X4NlHhvLlE6zteGXZwQH6AHtnge0ux7Q7nlAe+EZ0FZIbnfx7AKu34rnkmZTlkVsgi7pPnCol/HNUnju2ixU9ShV9qxS9XO6mDLSICN++R5Wq6tY8MuHCMaEY5c8kKUtR72RqTdkg4w7mlio6n1pps6eJMlMRp3nr1lNKsdjaMw/12v51K3Ji4I7bsgEmrxUEtbKkbJ894hxF+p5WePtHctlt+yByF72quQhrJB9Ep3u47MIqj9WsB1Uf4jg+IBLt5/9+UX9QfgVNznA9sNsdfM6xJSLFS0XIS1XoA1dRN2bCLSsfRMNLa1vYvHrnBUZ4ncp1FtCCxP9neS4FovRikYWox7ngyTTZZi0iu8G0iq+t7S8gcDaN7CsdYrtta2XcTtwCXdW4x20vVZgXcuUD6xn95A8gmrFQrq5kcbRF8liMVmEL2FdlVrW4buCjZTzvo6axppG31co7RtoOIcFjb7qt9A2hfunsGUSWxtrgjuCOycRuYC9kxgMHpzEoVehtwWPXMLRKpzn/DHFdxLJA2xnlJhTyFLS7GWcALzxKUz4znfUtgWf9FZ11Fafp8IfxzM4gyfc3+fxNBUw5Kqzgd89VPpe3vgewn2IsjeAh7EfcQwiyVYGQ7x+DnLlMNcdIpdH8CweJZfDeAFH5FFy6EXNVTSjVkO9huUa2jTE3O9GCD9XiYpyc1X8aAitOqbhiZ0anpbDrm6rpEuO5M10FAH1ipk3/7s0ko+/iZYpnImsvQQ6zyQ+0t86iY+/ikVrp/AKNbYYn53C9527+g2v7+fs5w6svYAvXMKPV+Ec2hT9G1/G1CuYp1rvYOoc6q9gaqj1Ii6/vbtA2vb269ywBuuwBRfc30PcfAsVcMgVTqlwI+bxe4yzSaIshTVIk85BJ3KktPAAFdiH41RslqscjHB8DCdctbXD/y4WaDir4aWl30L9Lg0Xvo3F/G7XMHVV7eFq6Cy1KLF6Vz0+QvAIlfJpfCaP3U6aV8HxppZLeEuI1i+rz88JLuOXFHh/hSgoIHe+C/MJLMFprOBvQL1B5xm1cU4xWtIS/K3g70zi94J/FPwT/lzGnwGzwf9kQ0CFsPzSqJKLvyHK8OfKJn8b/MdJ/PMrWM6BfxO6wTcn8V/zP/W90Hzn4Ks+X9CfJ9BpQvAx+ulpVy81qFrzoDRUqXTkbcAAUOt618vKd4L/O4l3O3z+t1A1VK3cIDrkU54RHapxpzOTuBodqlXtRUoYdjTleJqUeJ1URafE31FzReYPtU5KQ2PNBVk8KSsWNqDhyEVZ2VE7JbctkjunpLmxdlLCl+QecpP7X6NHS89Qo29Stl2WncBF2fW2G/bO4Kw8kP/tKvGxjXSBe3EHOgiOTvrZJuxmP4rN9LAthM0DsPEg/ayLaujGU2yf4dhZ9OA5bHWVsh/VVzldU+RHKzVlM00S/C/KyeZM+vKTGqquUgZf8bwCVS+D17hri6SklP0Ya9Mcy8kJmZDHqPyn3f4ZOSvvd/sfcL8flA+rKEzbLZePyEfRyDvjKnkBdfIx+bh8Ao3/B1BLAwQUAAAICAAAAEEAWIHtFWYMAADaGwAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Nb3ZlUHJvZ3Jlc3MuY2xhc3PNWAl4HGUZfr9ks5Nspk2aNilpaBmatN1sjm1LadqkFHKVJt0cTdKUlnOyO0mG7O4ss7NpAyqiIlpQFKpyiRbRiIq2SEOSKtYTBQQRFcUDxQPvAw8Egfr9s5tjk03Tp488j3mezP7z/999/d83j74+/jCAKupyIQ3pEhwyMuAk5F6pDqreoBru87b1XKn5LYJzix7Wra2EdHdptwuZyJLgkpENmbAqoA16/ZE+LeyNmMagHtWNsHdADwe8Lcag1m4afaYWjRKkqOY3woGoTaQ5i4kslJGDXEJmSFOjMVMLEIgP8rBYwhIZ+SggLLeFiVl60MvY/phpamHL26WHtF0sESG7tba1rbOxvq21oZNwlu+k4DUunIFCCctkFAnRp2naORS1tBDLElbDhoB3sRzLZazAWYQsy+icEN7hbi5tzkD8b0s2ilEiYZWM1VhDWDDFvkWNMHBUv1qzFW4SViuV4UEZ0+sZsrSoT+tlBTa5fYbZ51Ujqr9f8w6ovQOq1x/UWeyoVw2E9LC3VjxrfEmka0qbBcEKGZXwMp+gHmY+he6m5ubSaZBtEYu9oQZrsljxdTLW4xyWxogx3/w4mG542009bHVapqaG2EDnYqOEKhmbsJmwaBopOxTYAAtN7aqYbmqtRrg1FgwSVrt9MyOmpnT2Vh7bq0bGFpzH8aT6/VqEpdjgTinGdB16Y2G/0MJbb4SjsZBmspDn4wIJtTLqUE/Im60vm1jvbee4YzMSFPdJyYmIbsQ2CRfK2I4mNuNURPeorIJf89aGjFhYaJ9hu47N526eriPLrYf7WEfCDhk+tBCWhtQBjZn4VWu3bvULdpZq01jjbpqNmoKayJE2Ge3YSXBFVNPSheBMgJrEUaeMLpE+GUFOH0vsdMvYbe/06mZ8Z4+MvfZOj9anh/M40S8R4l06w2tzyyBsfbmMK6AS0oxegntubyeHnMD0ywiAAzNDC0WsIUKBew7QPvRL0GVciQGOsCkGLarVzxHLCcBE3BzczcJXIRlh4SiHxYmah3REhFJX2ck0S4NTUlNCNCnat6vR/k7NcsFEusjxQRn7sJ8Dd1ANxoT/z0jSpN4IBjU7rDgEHLhahPk1hMrpgcfk5onrbLwZb5FwrYy3irhekoo+19Few2zkYiHhbbNE5srgwnVC5OvxTgk3yHgX3p1UllgKLnK6pZmqZZgzPdKU2GdRbsRNEt4j4724OSnFmiZRpX412qrtt+z6tldgvF/GLbiV/RK2t5e4U5QBCR+YENvebgpbWp9munAQH5Jxm6iimVwIuoWdRYm7Q8aduIu9L0pp9NTrZVPpjIop3Hi3jI/go8yBwc0h2xaLkgwgnCThHsLiJOSSRgGfjUO4V8bHhYrOPs3aoQ0JosMyPimKZTpvSfgUF7V5BGyfSOUOTtyo3hcO8aGEz3BSzsY0QiGOkS4jovsn8YQgn5XxOSFIJnO1jSXhSFLq+IxwXx7f6J+X8SCOsgHVSCTIOXi2O2UU1unbEkvbUg/JGMUYY3Fg9nEG706R9nPtzEk4RTi4cB+OyfgCvsjCq4EAJ2OHFgnqfpV9nZckqk+PCviD+JKM4/gyB6CdjG29IoqbptNOxBQr8lV8TcLXZXwDj0wYZ5IW247vdEvVw3Y9T1HW9rpwGN+S8ahoFrKCbFDb0oJsiUixb4vC+ASheJ6aGI+q7xDOnScyGrSo39R7NJ/R18AlPF4goy48iXTxeFrG9/B90Y9w3eNbvIUFb3SnULx03hzpiVqm6rcSHNhSz+CHEn4k41n8mFByKilGyAkky0u43p26Ks4nT2rF59djBl6HFo0FRZD8FD+T8JyMn+MX8+djSiIEOa5dJHHpJhcKUVEk/JJ9P1fK7hAv22IWN7YuPI9fiypxqyjxXJh/S1g7j1BxYRqmRHDhBfxexh+ERrIZz5GmcK8RzYMTfxI3zp+ZqnuGjHPk+rQ7pxh/FRfO3wgrU/ZJ04BLuyX8nfuXlE12437NHxMYjftFb2dL/E/8S8JLojnmBPLMo3HHlE4i714WWf4KV+LkTkuUNbtqvCrjNVE1MhO2iIqMPMF8iESDGQjUiua0cI6ALN3L12J77a7Oxssnp4cFEz2aneX8Xtvaubux4/KWJp+vqTMdWMOdlKPeCPBZjo877tZYqEczu9SeoOhxIqKBPf2GvpsZdlqqf4DfEiRdk6aMSrSAsCI5000zFrG0wCQQF4ZOvk1UEXKE205Lji0pkFJdQfNmdMpLrmariCFalDx62S0YoWKu6WXL7H5ta83/r4LNBPM0m5RTF25GQgh7LAyqoZ6AWmI3SiXrCL0zi8H/SvVpmWrHbV6C8+RYW7KWsH1m83t6BhX0XZ1GzPRr23SRFIumf1aoFCw4muoMwxI3WqRFs/qNQDTHSctdtILOkkiR6WxaydVtymR6eNAY0Lw+W2rGUHv5KjRMbo6yQ9PfHp9+tyaQ4gy2q+FAkK3sM4yBWCTFjDEXYtdQRDu9wzjLk+OWzj6tV4PBTu73a3KpZI42pzsng1a7aA25JSqVyUNlE/1v8ljOHZdd44LhGYQm5qruXCpjy1e6yEtrJVrHUxmt525illBxhPhwvG3C2re98dZOgF988g8WMy2XSRt4lpsMz6hi9auWEuW4DiohDsZqhcqVfTzjK6RYhuI3IkOVmbSRE5CUWqVf7+vXTGXy2xgLUCmwuvpNw7KCmiK+E0QV3VJ6eYzXzHJFswu6YoSVHpMFMRMM+9VBTVEVnr40xejlPU03FWNfmHlt4guJefVwT8gyBDkDK9kP1Tw/UY1MS+mMXDqPsHneqjRXCubS+TOG6zlHgBQ9PotSyyM+1clUL+b79JC6P5caCevdM+vYzPdZN38uXSg+oJySJN3MWHx3o2aZ8qkgl3z2HPMGFUG5KRzWzPogG07MqRn2yChRO2HVKYW1RB1JN3wqUG5s4sBYy6NxGgAJyygNudz0cH/COwq/O7Bz4p0yeC+Hz8VZO++L392J967E7177N5P/M7iVJHLyyo10EP/KnodAnlFIR7HgCL8TSfx02bwXw4GlvM6GnMBaiXT7u6jrASwaxdIRnHn/JI7TpqfwayZlId2G7+ddgVHDDDwPYoG2BMrBu+A4kuDoKR8Dl+6y8lG4xfkIyh/A2j2j2LB7HNXACLYesdUUDMSXF2AVK7OaxVrD525y8Q4rkkvZvHCwJDIttBFy+FkJL69YDj51QkDcU6SMomEczUC1s4g5th6CrPBvB0slOYbhSN8o2fv3TrxmeoqOojU/83as8ChHsUs8OjwFjqO4qNA5jovBc/Rlh/OlOyCNouewRxBjJr0MJQjvOngnsgqdAkY5UODgnYu0AwPiQNEOGDdX8VlB1iiC4zDilCbVrYbQpJxtX4ES1uUc1mYTx8V5WIc6rMeFvNOCDbgIVVD5JITNeBNj3YIa2yxLkfkqlkuUm34BvYoFJJ6rKXNZwkB57FgPyuKOokfjBqLyYzD3PASrpWwMMUL5OIaAMbwpDcdwHR+8vTWrysFOewexAQudYzhAuB13i9X7iPv5gyP44EbJk8+2uH0MHybEQTMLMxOgEbGyQQ9VZ5UVZo3hYwLoE2m8c1+1q9D1CJzDJ56uSJwcx6fF6n6xOjyOB4QwIw7sLnSNYFxweXgMX0ljuvkFjinAEXxTrXIMn7hp+MRlWVXOipSSbJ0uSYEzCXumYMxsDI/x+KurVSzewwXOAod2/6SrmiE+ftdyitWhEPU4Gw3ssm1oZCeFsB3Xogk3MNQwduAx+PAEO+4ptPKw34aX0M7pspOK+Xc1OmzXbUHmCfa8U8IzEoolXM9Ph4QbwRORhzne+Bq8Eg5JuO9l1L+MtFeQ9hpyBMQraJiVCovZ03firkRKPsdn4vcaTxFbbxSPH8OT7NinFq3J5fcRfPc4nhzDD9I5935SZNvXNsHzLRMBUD6CXx1HsR0fY/gN29RR6EjYdKVY2TZ9oTqjMGMEv6sYxx+F0/6ShuETzw4jo9pRcZgrxSZY2IcXEwastLOz265dRfyrcFSXYA9H+16GvITj+1KGv4IxLuOAVG0jFcDxOnZIeN42EWvurpPwIs1Sf0muS9wOiQpWwWeiIuV7yliRf4zi39OiaqoAxovZpYzKl2sCtYTFS7NLZtkI/jOG19NmY9SxlQtttsuoyPakRGfyXjGtonKqYNhz7Oe59rMqcbaZttirrZykDfZqG22nHdRiV700HEIxtTqzqI12UicK/wtQSwMEFAAACAgAAABBAJKAlfjCDwAAPSUAAC0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvT2Zmc2V0UmVxdWVzdHMuY2xhc3O9WXlgFOd1/z1ppVktIyRWXMKABxBGWl22AYMljJGFOAUiSEZBNlij3ZG0aHdn2ZmVkI2vGDtOfCWxwQbndBzTprQ+AgsSScjRmiRNeiZ1c/RMj6Rt6qZ3E5z0vdlBF6tlQ9L+sXN8867vvd973/u+/drPRj8PYA2d9CEP+Qo8KgpQSCg9oA/q9RE91lff1nPACNqEwnXhWNheT8ivrNpTBC+KFPhUzIBKWBEyBuuD8T4jVh9PmINhK2zG6gfCsVB9W2+vZdi7jYNJw7ItljKUCNtGgqC1ZuJJJGP1nQ5Fo6iYqaIEpcyVMOJmws7GtduhcLj8Ksowm+ALmrEY224mrGycrUaoj/V5MZdQYjr21iZcg32Yj3IFC1Rch4WExdllsKFWv54wQoRVla3jLmy3E+FYX2PV1UwQ4xeruF6M9040YYmKpVjGru8z2Am35iz7gJlMxPRIfVM8HgkbIVawHDcoWKGiElWEmzLxWLZuG/XNl11XMSmChLwwz85/pQFFqBbRNYRlOVjiQx3qFdyo4ibcPAluaXHsSVaoRzhwcybONg3GxqoucdUqFatxC0Fp72ja3dGykcOXJk3a4Uh9u2FzTNdKTHhGSfZjAxoVrFNxGxjFK4JmtL5Xtxhqh6KR+gN6cMBiO0O6rfcIcLfx204zZBA8cd3uJ9yW0es5Smn0YQOaFNyhohlsqDZtwriOJxQ4gXD05qqk6koLZ2ATNivYomKrOLp4kn8YZZwith6OWX4uA9tVtGIHYV5UHzDYjqBud4btfn5iU2KSvTdk9MEVQz60YZeCd6nYjfYsWbPbzWpPzJSZrsggPYO+PT6O/Z0q9qCTg9vLVcnqnwKTSaR7VXThLnaoHbYjrGZzZcZcyYr7TLP0g7BdprpfxT0yT0+vHo5IHugqehxgRvWY3meE/Fxct0seGyp6weAuClsbkwm9R8zhctrlR74QNOCAigEhKA5bO8KWxWoksKIkqiIGk1mj+nBzP5thTDPnLgn5QRUJcMDyzF5OyEwZNCVT/PAgqWIQQ+wonZN0WOJxtYpV0RIK240ys2EV9+I+jkcyHnJgu75ygoZmMxJhrczcmJNEWWCqcb+KB/Ag22MOxaSmEvupANuliL1HxSM4ws6zBMWlE1S1hi3J+8eYLWHwVy8e8aMQ7xNsv5+wNjeMXTmk4MksSE5HpAhP4xkFH1DxQXyIsyU77ivakjZnNvtKad7StHOzFLDM0LySh+Ol4DkVR3GMncDfCSOZeTOswpljMLH6ZHDJNeVM9iW+oikNCR+ewAvSeBwn6Dl7IJc4ZsA9l4QX8WEFH1HxUXwsS0g73UalMOhm2+pM0MkOCM5Gyd1PqHhJipWSMITE9uFlfErBK7IUcb29ftpwtBuJQSPh5yK23Ytf50hvbumQleQ3VJzCb3LFsYwYJ0Z3TqDOVASuormiKWYNcWPiw6t4TcHrKt7AZ6YB9pVsbF+fabJ9gWkKSQZNRazpjIoUzjJ3jxniMpT7IuvFCDs53cJZ0mKcV/FZfI7HBvVI0mjrnbKCTa6Fk2t7Ebb74cMXpCZ+kdB1bYtGLsXOiy8zyja2tLZ0tHjxO1y4djV1NG+ZgYv4ioKvSiX/2qSVe4cen4JGdyLZyzyzOYH8uopvyBpTGLY2c3hk6PdV/AH+UBYsw7J0Afvsygxe8eKPJZi3W1V1gUrLNuNxI6RxcOIRwzYiw4fbO9p27WrZqDleYRoJwbdU/ImsW7wW2sF+w1Lwp4QyR3TYrN/a1nIoaMSlDPjwFr4jVaBTwfcI88ddxxqipuR/b9LSI178OSfC3XUVXvwlAaLjr1V8X4q7j7cJET1oNEUift6Y8Ir6XXxHWoC/V/ED/JAwo2d4l57gPoD1ERp+4c5qzI8SnH9U8U/iRyVstUTj9rCM/bOKt/Ev3FcZMTsx7LRYsyqnrrVF+Ff8m4J/V/Ef+M9pKlAaWKKfA7Wjid26m1B7NXvTUWcD407S/jf+R8FPVPwUlwjVvwAve8rJmA6zI2EYU3rfMWjl6jxpSH6m4ue8gmPG5YaTY0Qon6ZJkI5IlQQsRtKPmdiuUAF7cpx2i271s6k+8iCf+ybyqlREPva71GydM5Ewd5Lft7rjjTNIpWKFZqpUIsHzX0nCEe3XrZ3GIVtoZ6nkpzLpUXlgal64rvDSHI5Suu6INfNUmi+Y94kcdkIyEvHSAu7d4pfBx6CkhSotElAW2CzZYvTQ9SpptITRHU/aU1qVq2X4xCExYZlKFeIQX2/YiIR26pzYfpTQDSqtoEo2Vg9K2hE6K6cg+5pSojcZcwInldBKRo20mwMqVRNvCEt7zUSLHuzfbUQ58s7uTqvMyi2rdAPVya53vTzdqNJNUp8KdatD4oJNtFKlVbKjyddDIfHmLbwk0hrCgSxt0K+2u9njpVtlTU/GZE5eamT74nrSMkJeuk12JrwbMEJi6+1cw2mDs/PIIaJXb9YZSe3hvhjvahOcnMsmf1135ezWM0dw+sbKPXC52tHK1U4vqvZwljQ7W+aS1nDM2JmM9hiJjvQuhxebtrjBxexgrl1Udu/nDtMuXjvbbf7O6B435k5LdhRbfjXGiI7/P9yxMt/YqmkptPPyeuoIHvui0C5eW8Y/bI2xrxLJuG2ExmgIr1zzGrgu42v2FnR94zUxCX67f1lDr6aEMDOiR3tCeoVTjytWEXZcc3HMdBbBaeEqSJ9ZVKx0WpDcMDH1JE/EFbviZBNQwaUwei096i+hX3X1cw2ouGl8dulMr7iRV+N1wYh7aOxrZwFBY1NY8q9s8n60TkzgZeIO07QtO6HHdxh2vxmySgqp20c69SgU5O07ccJWjFsbjg2aA4ZrdPq0apMuE+QtwwsT3eoSpoVu0WOhiGFVtJrmQDKefZc0ibFjOJ4prHdlX5FdEc16JNLORZY7Bd6DNNr9hpbuFjT3lFfrpm6Nw2hpvBaasd5wImqE6rTmfiM4oIVtyyW36rzUT+i3eAMsmyONGwwWIYtmiMm0HoOXWkMjbYjHs8mp0dgPmnMWr+lazBjSwiygV2PLhjWdRQwlzFgfazvAazVpYbaLC2aaK2bwfk3joFua3scLOlNxK7d/KMxuStoigk0KmgkmZ0PMZCQkxJp814R1WNtm9tRp3ACaQxOoV1ga7yjCwRrNZOlG1Bw0tG7X3O46xkLMRybFFTqoUoIswtIr3NzqAJDjpfdeRsKM6MS3r//f4yL3j2mV2XmzYamU9rBXBqX5GVKpi7gf4SkeG/eoFjINS4uZtjYQc1wddkCRLgM1mmVyfKK6gIhdLSFKw6dO2xROMCSdU0AnQGNM2uUgjwXGBZLEttspNA2auzHsFjwxJqUNEtzeR7iOJmJQq5wA/qpSFJYo9IDM5kGV9tIaLz3MZaOe6l1yLz3C7fpE/iFDsM4+eFS4HlOpk97tpccJG6lO65hkN5s2bF22jHOMC7o2bCaZIsG+sjNBzku8o1ztlk0n0dI9M/NTetYWS4loVr85xDaxnxKXLWOTnhSTnlLpTgnLM7wbyZzzpfTBaf7hkNg+K0KeU6mdOkrl/EjdysYkmiO6ZfFGml6Y5r+WKQWfF4pJ9VahF6dhnHIywe1c+qa4Z24KfYywPKdDPW6yxh+cox2FPsnMOaWfQp+a1LpkImW5aWLcyBv8PAAFWCD/B4Goid/y6A7IIYDKz375F9G5l2G2c7/euZcIFzUzx0Z+2oZ8ePi+OHAWFKg+AyVQcwbFgdozmBWo9c9JYd4ZLHqdKYha+LoAhXwNME81ilDD29Rall+HRahnkk20OS2XzrJcpqSFgdNYVJ2C1uCpeRNza06jotxzGoEUao9D8ZyEJ/+WgjkFx1H+BlbW+tekcOs53D6CljycQIHnlEP8JhbMKTiBOSyruNoZGWXDkcJO97M3wCo6ai6iIP+UCJvnUNacw7tHcbcQ7juJZ4W2WwxwpE8mCjrSTiIm5qYQOjHpa78rYldtCuHj0JxPKUSOo8yZ3jnER2EL0aG0xYdPsPdOY5ZMnN+Oy0wmyHvIkZd/yomYePUA+xVYCR9WoYLjeTtHtBVrsB9rMYBbcRANGEQjDuM2HOH7+5niRWzAq2jCCO7ABWzERb5/A5vwTWzB29iKH2MbKdhORdjBu/42msf3BdhNW1hTOWZewhIF1RvoEhbSYrVgfsWiJbyhZ8DQVtrmgqNW/h/n+5zLQZzowFNjmCgE8XUP/47Sdp6RsD7GKBSkbKs9jYcvwut/9CQK/O/lt4pRPA40eFimUnMeT+x9A0+Ve8o9geqa2lE8C5zF8ymcSKNihnitJoWPzykY99ZcRj1wF8/ibvbVPvbNfmzGPc7MZiJfbVJQ9w7W8pWolcc8bOcOngpvldPW0bfYtiK+V3E8PjmKk649i2qcOQYuTkLmCseGav+vlXsohU+n8Funcdp/zkHq6Cg+70DH4WYc8BQuOEBIz7uk2v+lNNtJzK72/3a5x39OvpzDmzzWUFhemMLvnsAiuf+e/49S+OZxlJ7HW3udgbP49gWXYuF5fDc96P8z/1+k8Fej+Btx1d9eyGzY3zUoaQuKy5UR/APxHJfI048Ib+DH8imF/2IyZ2QE7+ThFu8c7wnMFuW1glIikf/tCwF2SsfrY86P4Tq+Bjm8IWgwsBy9XIzCDLxeBt0BdDGFDhNRxBnnCRyFhZc4OT6NJL6MIXwVh/A9DOP7uBc/YkC/jfvwUxxmbfdTId+L8QD58SAtw0NUiYedoN4A3yUs4ngKXAO0bJeCVy9hGV+1S6hScHEfj89LB7uQA/0WtfF1DzrHcJzvFMtZY9lKeU6QxuuazyE4whXzUX7uYnSlWZeCHHT7AoJc4mx4bQruH2f6H+CHLu4fYbRJPd12njx7z1JhayBFyo6aEZpBXHJW80Mp4Qto2FlbRrNTNPc4FlfzY7kEja5zBp2nEVqcj86TP/9K9Wtjrvc7kp/kyv8Uu/5pzvNnHPeUIP8dFLMbFFLX/ISJ00vBu+CTszbXsPWuDxZMMGxpdWCUlgMjVJWH6vGJpRU9x4qOcnE/hvl43pW5u9QnC7PrnCqmy3f8WlNdk6LaFNWn7X59io+OMRs3BS7bYjZETCmspjMITKU9wrTc07i0a9wSNI/rTrfEYIRuzkNnjTxOYp7pkA3wPcIFIlqaJ+2UO3fNDYpXakyKVk9VuW+8TLDyrgyGes7g8FSuLdyn3CXPDm2lox8oLaO1ZdRQRuvO0frPYOVUrqXIp7sdX+6j/XwfRCndwxSGc+1zrmHnOkBRprUpyT95P+Rc73VGD9P9/JP3h5zre1zaIy7te53r+9zRJ9zRp533D9CH6CgdY903s03L6Xni1ZdOYD59uFD+zG2jj2wop4/iRfp4ofwz9TJ9gr+/RC/TKyj/X1BLAwQUAAAICAAAAEEAyQuotJcUAAADNQAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QYXNzd29yZHMuY2xhc3O9Wgl4G9UR/keWtbL8Yit2HCKOxCEm+IzDkQRsCDHOje1AHCeEK2ykta1YloQk5+CmlPumXEnpyRHOcjRxbAcoUAjlbEtpC7TlbKEtpaUHLVCIO7Na+ZBlSwltv8+W3u6+NzNvjn9m3uq53X2PAZhjm+6CDVka7ArZcBDc6/T1enVAD7ZVL1u7zvDGCI6j/EF/bC4hq7RspQYnYbw5qSvmD1Qv1qPtjXrYBQ1ZOciF0jBOIQ/5hAN9xvpqb7jNCFaHI6H1/qg/FKzu8Ad91cfr0eiGUMQXJeR4Q8FWf6TT8BHyGwbpMs1aoTdeoQCFhGzd1+kPEqY3hCJt1XpY97Yb1R16a4de7Q34jWAsWm3OqK6TT3NpkcJE7MPyB0Jt/iDzmtowqkQN5hRzmUdhXxHfsUEPxgyf3Npf4QBMllsRf8yIEIpTUop0BatXmTNMQsUKU3Egr4oY4VAkNtaq5eYMc1WJwkGYLlIbvraxeTWYM2pzUYoyDeUKFagklGSiIML+PiPqjfjXGi1RI9Lsjeid9RHDx/P8eoB1taC0LJ2m549BYLkR7QrEal2YgWoNMxUOwaGEui9NkZ1QDwQIB6cUL9TZyao5Ti4WdsW6IgYLcDhmaZitMAdHEKZlsIZZtBnMaAKzSA6GWg01hHHD3LSA4+gohaPBEeLQvV4jzItnlib5ctmQ69auoDcmRjzWXx8KRrs6TSMeiXkKdTiWoLWGIgtYRg6h0jTLJCDnDwvIFRHDaDZiLtQjKxeLsFjDEoWlOG6Y3M2yQ6e4qh4LsZNNLB0q4BLrPkvViCYNyxSOxwmEgpFTWNp2PdpkbIyZ+HCSrGhWWCHatgf5toaVw1ClORbxB9tc7OknKqzGSRzaUTE1oaa0IXkaqy2V80djesyoFi8pMd2EzXwKTtVwmsIanM5mHh15mKrXHzZd3Bm2YMhknRGfspESurAWXg0+BQOthClpIIbZsvN5O9h8hIYM2abSSwpB2uHXsE5cvYMweWzUIByZsbrXhboiQT1QXRcOc7j6GKY6EdQQki2HR9F20hr2nVQStyCiEIUkGeOMLtMqRaUjo07cahHWK2yAiQA+n4ZNhEmDjK0wXm60dkX1gATTWaKHszlhpKKXKrDPHUVncWs0hw2vC+fgfIUL8BX27baQwdJOG8uCsoZl1/DVMUmLoXNwIS6WeLhEUlxGTiEquUzhcglMzR9d0BmObZKwulLhKlzNfmZs9EdjrGeGh2HRLXAkE69VuA7Xm/mpM7SecW/qULRhhKhNxrCV4mM3KNyIm3gZo5QJlJ6hy+pDgYBhwpQ5vR63SGFxk1hki8LXcSsv7DA2mfgzXCxhKHv6psK38G2uDCJGTPcH6wTuR2XByv3uiHrEhL/bcYeGOxW24q4xgmG5lZodUb0zHGAdFCfrIFlEF76DW0TOexXus+QU9bGcotTvKTwgHLVISAzmKwDhIYWH8X12XOZI6EjtMsMLo9o0lkhTf5TUxfUjatiu0I0dLJERZIt5jcHIH6SeGbWylQVcLPYq9GEnR0DMiLLm5me0nZTp73jO7n4va8m0+6MKj+EH7LdxfS5pTXLIFMvE/E+MyH5mOfq4lKNP4WkNuxSeEZgqySSq2JydhrddD/qjnS48i+c0PK/wAl4kVKUpXsz1jYnFLFVrJDR43aR3subrU2LuHhE2dfVjhZ9IKNlCrRJZLyv8DK8QFMfjssh8o1U3S6UjUkBfRmAoLH6h8EtBWycX6BKHUVHnawqviy5VInUu9AeMXPwav9Hwhsj0ZqJICPpD1a38kH0gxoVMbYqNnzxqWhu2mJ34bbyj4V2F3+J3o2TYuB0bQ11BFjlHyvSYEazj8T6lqUiWLZUc9r7C7/EHCX4jPtk9RKKGkJmhPsCfNHyo8Gf8hZA3/DFzCvDXSj3QZZjVz1INf+W9prFniuq2Jcz3xLlFyX9X+Ico2R5kn9HwT8KhmXjIILUlHOgufIxPBHo/JRxWuocutkSg+yP8W9Z/Tjg5hfEyojhcpFRlzEpBqN0K/cQ4qWKRrmiMK32vWZQVpQqWk1xkoyyN7IqyJb0Pif2483JSzotwMeGPGE2hYFNXIFCALNIYtIg713mp0WpID5YGqbjcI5eiXFJcuHIEdDC/1XtdxqWDNw5uylOUL8GdFe6KOWk8YYYeDMXajUhxOOQr5uK7WC8O8PRI8XojIoyLQ63F/li0uNnwcgqdwRqmQkUTqEi66A26Pybt02iyDLeO8N9HyoSzC2Anj6J9aT+OqU69w+AWhIVc5Y+1SzMS4145mlRsjVGq0gE0WaMpiopp6hjZuZ79sY1Dy8Eb4R0SFo4t9wCijU2w1knT2NuCxobiBI456SBGLoZPVubQ+yLpwYpKqcw6gmDlnZiR8vZCLLFUhaJKiYWcTn1T/DZjEM1QVE0zOYevF6xZxqmxsHRpWTJaacQ99vQxW9wFG6U/Zb7C63BFs2g2A02r7uciq3zsfQ0sNeuAbDpC0ZFUI2rhEp+rcf+e1jVSyGRc18S7lpIFPr+UYO10lKKjSTrurrDPdI25o5SIGVGUHTlonqI64v7bZe6oLrpEkklJaUpEWBHipwutq9oCaDRf0QJayNqMGkFGr6YM66I0pddyhjKuszhkFtMSjZYqOo4axgiZVdYJlcNrxc665JOI9LvJVKbk0jgHz1KTomV0PGFcc/3yusY1zYvr1hw6i32seg9TkNBarqg5idasQw7NpRZaqdEqLjfoxERONmVo8EtBOntPqp6BdbVMFou55KOTFZ1CpzLXzuG12/DzICs+cmgNna6RrmgteTn4xk4uJcu6YhyNTEybv6BhwYoF8wnpElJijcnKUNQqfLT6xXVNixbML4CTPAXIIY9G6wg1e155zDcChhjdSYwAjtNkRo2TuE0Bd+cUVnQGsTepiBEO6F5joT8STS4sR08fqYDfTzGuKqjLbBz2rqoYdBIuHxifNwjBjQQ9Y1XuJX4zSLhonuTEsxSdTeewwkw85sQ3aRhKDIEf8dbzFJ1PF0hMhsKbBLxLR2tnRzglSulCRV+li7gH1gMcfKlPa5eXJq9M21XUjUYtcXRLl9ClGl3GO5XThLlfjlwBcukKhaPpSsIxYyBSJkelLrqartHoWkXXSZwetedObwqrC12G6y5+Ljb9mqIbpOHJTTQ8xxlynkI3KbpZjkmyokbMRZtpi0ZfV3QrfSO9UlLpI37GHY4zz/cOq5DZkgWlI5ygAEqCfBx9WzLud7gDSp2SBvBbdnObotvpDuEQ6uTCkdvpurWcmGJJPegwfByFXIoGkbsL2sp9Nd1FOCT9m4KksJUjlCwucZr9bUE9fuReP9wHjkoRj2OX2LVzawmz0lMZcUfW9aZtkOJvldK+P0p27DRvidL1Iune/JStZP+tD/kMeXfmDxpNXZ1rjcgKfa2cZH34v9nUXpnm/6EI10CBGtXo+1whpyhdCUbyUeioTpIoa47aQ++ea7rUuOaY7u1g+pY1FpcmU03hiWUZzDEPHBmivH4hWzDiuHLlYBc2Ni+uoXYS9h18tLyLgajTGFCWRo+OcrifVD4TLsuE4/9B77L7bDNPJp3kJucVuSY8Wppepi+TXZJMmjGHEe8khy5bGfL7LCfLC+ida316ibnjkjmEM9Kk1v/2/kTf+ZYQ8WPbEq7169IiTxqqS7jitKhy0i2ZNfzy8MEWfA/2mcmLLdlOwcB2rCArOSzVTe60x1s3E+9ZSg4h+FIL9iU1PrRoMIUcwXqm+SpqtBJ8AB0YJZt5z1LIC3rkDTSiM2QewX1sKBSLxiJ6uNGItYd80XwH/cxFr9DPNfqFol/Sq4QDB7n4g+tDHUZ1gykMr9BbdW8sFNnERVTn0KsXhopmLYozWKwHfQEjWtIQCnV0pdTWKAtXbAobe/cwznLstWUjn9brgUAzJ6taN72edIA2epO5kvX3aykif6PoeXrBTW8SWvai70nvE2448jV6R3i9q+g5XO9GjG+8JzfeV/Qs25ZDNZv+KAc/Hyj6kxwyuQKGvt6ILgsbQRb0zy76C32k0V/lmO9vhJIROohLGz/5W5gw7i3/e+OmeGGQ4uVFsqGc9A928cpi8+c/xRv8sfZictM/U//QIEN8YJV+Iir9VNEz9CM3/XuUF9ZLWJ9fyMTdinbR0275ezxfs9n4ni1L0Q/ocactmy1Clnhx9PQ5bRpbKhCKGuYRrvU032HLkYUuRU/R03yl5Gqcoifph25bPqH5v+NTw5DdaRvPLat5IEBunM1cJwjXIkUv0ktueolBeUkwaETqAwwi0gNnm9Q0276EgzJ6ocjkEwO71BGabfIYRyjDD58I2uDI6us124HMOiNn1GwlhMljT2Xx4pMxE7mwAdBQIL9G41GB/LTM/N4X+SC6h8c2upevD8Bk8/5UHGh+H4Tp5nfekHn3wc3f2XQ/j7/HIz+ymDZwSPkOUPlOaKt3IGc7XOUV2+Eur9yOCeVV2zGp3GPfjv3KPdnbMaXc49iOaQ/xIqIH+HM6cvizDHYczIzKMQEV8KCShalCCWbwnWrexkxLgAf58ypczV2YsF/Em5PtHWxxbijfBncvDiZ0o6obhz2OIyv6UAv04hgbKh4cYJrHcgOHw4lZvM8jScSx87OHLTbb+PMB3GXt8lVrl4GdqGc2CxorerGQ0FTViwbCZrTwYDnhcbTU2Hmr3VhVk+3J3oVKFmeCh4c9OLkbOl9Nk6dt2xDoxhlboCo99l502bBqK/JqHINX/XdVPsgoV4HVOAUbWQqReQbbEpjLMh+DaZjHT4/FEajH8ZjP8xbxzAU4DQvRhsVYhyW0nWdPRvYXyNewSEPjF1iioUXDU8dq2PgpXJ8x3fhuu1mJq3ES719222gptZTlncQ7PdPGOzunB+dthkZbUTj09oXbcNGDJg2R0MEy83qTswbbPsuYGWt8B/XE7UUB+akmP/xLQpHWd1NcoTV20YCp0vkysnSazY7DOt2F/EpPdkJfxSKGXA4RT1UNPO/vqezFpUJpXJU1sD9U3o0r2EJVYoRrxBrsI18TESp34GYxmTDdzF01vsE0PNk78Z3VPG2KsL9tB+7uxT183xRCBvKovLIb95ez5frAeujGtsryPvSIwz0iMypNVg8NaGgp5Ed3J7ANl3MkNbNNV7AFW3A6VsKLVViPE3E22+JCtsYVOBk3slVvx6l4hC37NNbgdeh4H2vxZ3hNLe+H7N2YZNpXTPw5ytnEn2F/tm3BCKfu5f+bcX3cFvZFbKIJfLthJx5nGzzZZMVQjT0xyLas4vA44lahe2VkWUUr92ji6U6Pcxt+2IMf1eRUerQevNSLn2bxjEWenF783IYt0OxbYc+a7ZKJr2Y9ipYe/KoHb83J9Tg5MGrGmVHi9IzjEKnJM4OECbfV5Hvyt+G9XSiamGuOuvHHG25NEHN78uSmxNHs8Tvx0Woh/red+Hi1J2e8GzvwL8+4HfispqBo/GZMN43IRL/YgokeYeHyaKbn8PLNCZKFRa4tmFVUuIWtakkk61b3EK3qI3bbbsrZzIBmrvbk9dK4LHHE5iL3ZuxTNH4LCuJsCsndTQVbUWPxoYnsCVUerci1GUWmsvpoEuAp6KH9Oe4L6cBCKpGr6XGSHvsg+SL3FkwT2vnWFqh8MwrYUbWJuT1UlZDBXZMbf+7J7abDtu4+oVx8uY/mgK1najTbdGyPo5tq+Xq/qj46Bijvo3rZ1qK4nTVRihl95TKy7Ow0t+FkqZxWsLVYbPtfTib9EAOHn56gpxi0zG86xHL86xnLgVZ2/DaMRzsnHz+D1zqGsQ4OigBfBXEmQrgAYUb3M1iGCBsniicRwxvYQDnYSNXYRPNwJi3FWbQa55CBc6kd51MnLqDz8BW6nK+vxVfpVlxET3DMP4WLaRcuoZ/iMnoFl9NbuJo+wjW2WlxrOw7XSQBRHYr6Od9pGnLNEDpyyF8jsBv1cczU8Ow86sdxAqYpZg5MIrs55L9OYB7tZjQkja7Omkefc1pyT+rndFOYMQlzLcFmzmjph2vP12bF12p0QPbUfs57uWkIAMdq1NcPNapOGFu+wCyNHuGrzzgxJ8PMY+wE1yVght5mSi6+/+7D1PgwndBDK3pp9ZDc+WIidz4r6N9NJ9VkW4BU46hI9stLh/mlxyn4w6jjHIo6dhN1Nve/6MnZhUJPDseb4DfHuYOzgsfhce6kAxglnkHOw3TaVjgeJp8nu4/aOCT5qx3YSX6Gk0LqKKTObgp57DsouoPWJ7w+JgHkcfTRpiERxPdnDsL8XK5kwOA9DTdx/XIzDsMtDPqbGdi34Bx8HRfjVvbyb7GHfxdP8PgZ3IbnGOjfxB14B3ea0H4XtM/F2xr7OdM7h9iCjfWsaa+4Ob7A0rj1+jm3uEabF58Ce9wbnLic//rZUOkWZA9doNGaT1DVz/Vj1sAyNnEKB5A2wSqeWrh4svN3ldRmFb10JqGHzu2lrzD60sWNVrJpqqiq7OMIjldqVYOV2kQuGYC7+fMeHt/LFc19rI/7LVZPuF3SSliVywxmJKwmlldWVHXTVRZeHR633GDJGa9T7uO13JRYa/cFmXdt9vuS5t3O83ZlMO8at01aK2ve6bxtkXyOx15RZQnywXa8V5m4aPHYE3VgkccuIDvwZDsCg74UL1WvYI+6ErNxlekbWaDZzE2iNc6tzqrZJksaqDCzhJmoWN/XD6bg+5IqNd0klg3b/vOIyXHvbdlsCnMQrlp5RWU33ZisuTWDJmfdPE8vWFJErD3X8aJbhof5zESYf8wFWEUffRPoo2+xuem7Vth2052J2u3F5N3PZrPP4VxxhCkwtzSfi+My+sxi/tzUWfyLWQcin1MKtx1094NJcs9hTPqxSfonnBSAc5FHL/O91+hX9IY5eove5n8Z/ZZ+R7+3Rn/g0YdM6e/m9cf0L/6X0Wf0OfXLiJVPzJrn2OzmpyP+3OaMP6fXbLm2PPOJ25xfYCu0TbRJH3Yoy/YULrRNgsfmocW2/Rw59Ajabfs7cmwH8PUUvl6D223F8zy2qbZptoPg+Q9QSwMEFAAACAgAAABBAL/G2nmFBwAAcg8AACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUHJpbmNpcGFscy5jbGFzc51XiXsTxxX/ja+V1xuMFUISB4ggBGTLaCmBcJiQyCoEEdmkiMtx23RYjeXFq11ld2Xs9EjPpHebtmlJ75veddJUGDsN9KRN/yW+fn2zu5ZsI2Na/KHZmX3z3u/db9/9z/w7APbj3ypa0KqgTUM7OhjWX+RTXLe4XdJPXrgoDJ+h47Bpm/4RhtZk31kVMXQqUDV0QWPYWRRTulEpCVuvuM6U6ZmOrXs+94V+xhPu9lxR2L7pzzC0jZuWYNiQ7Ms3RBR817RLgyrWoVvBeg09iDNsX51pQRiu8I8FrNpcwYsMO5K3M2wio5OAb9BwHzYyxC5y7oVM4s0pH9DwoKTUyrxSocNTVUt4Kh7CJgWbNWzBwwyPNIM5adpF/VniY5gVbnkMileN7HigCdC7gh7DVsJcJXvavCwkikc0bJcQOpyKT1Lj5ModGnZK491f5pMi69gG98+Z/gQ9keVs31PQR7YKeHvCqLrkFP1pYQuXW4Vof3TaEAE/BSmGewNa09FzJ5e82MWwrQEwZ1mixK2MW6qWydFL6HQS5rglnVe4MSH0ST4+yXXDKZfJRs/ITZ02hvcw7DGE65vjJqEWCX+C+wnPs9KVRTumIzekXemHRJn7xkQMjxGWE5lMIWE49rhZqrpc8ktcIrUTPLFoLwX7GB5o+CoCcUqMVz1uxcGwX5ruYRV7cVBmwSGG+5rF1NlOHMYTCo5oeFLGxh3CNIj9guHyMoVQhXveJcctyoCTLDIahpAl55neCYpDsvQSYUOOYwluD0rCoxqOSUFtoduPI6fghIZnkF+WpyE+4ideqAYhtwx9mMWDfc/FMEJRtAgmTmm/X8H7GPpXc1NoVb3APSsbPHoxFEiyRwdpmUHpkELBGYZda3DxZyrC05+NpKs4jYNdOI9RBc9pGMP7Ge4JMFd909KHeYWhxRln2NdElSbK5ZfdpXryQTyv4EMaOC4wDKyGrZ4I0g+koy+mKU97LIcXs5ZJAV0/ezK5QkRf/n9hGiAqahAgnTYsC9ejNrlPkNfiyaVq5E3PH+zCBEwFFzVMwmJYt/w1FeSS8KW7c32320SBzaDL4+kGJF71J3TLKZm2nqlUsitxzKgoo6LhBbgMKjE/GWQogetJrrSx9J4vgVVXlODlPll6pGIArbLfTGuYkd0j5jth8Cr4MMOmxYIzNOOLjOvymZxdqfpEIXi5Ex/FxxS8pOHj+ATD1oDWJmJjgrue8CkLuF3kbjEb7glz7Ezh+Uwhm8sx9OZvo4/oBmVefUrDp/EZukEqS+F0eUty9St9Y0MqXsQrslh8lqE9OTbUdzaGz9Pj+fS+3QdVfBFfUvBlDV/BVxkeXV50ZaXTs41yd4wbvuNSh+wi6bmgWhvUmAZXb2trsRqUAL6m4ev4BhWXUlDkfbGEjkpexF2W94aR1xRAUfXNxQawnOg86b2EUMVlvK7g2xq+g++SuDWThcq9XvCseuekEKsIisLOcdcpB92XYbipSf5P1mSk1/B9DT/AD6lpkukLYZ8mRXbXSak6RoG/MommiUxfRksMf4yfKPiphp/J4N5xd9doQiDhI0GFv4wr8jJ18basUyQ3dedNW4xUyxeEe5pfkPPKE8n8XY5czSYJqrKUJ8YkmSDgp+C3i40+IKs3ZYZDawoK+lszKQpmKeUax6eqBKgsljBX68/kVrXgVF1DhPNYd2N2SksO1G+oJfqe7/LKsPAnnKLX3YGaiquYU3BNdu55asUNYaY95UyKCEo4B9Uz7PLSAIoIQ6bHqXhQjG3PO85ktdJkLFvt4mnqa03Ix+5cECMWWW5ZBZPSKoa3qX9Lqx5iMbzDaLZLTHAvYTsJlk5kHdclDjQXiUQ4AKdjuMHweJ0omIIsipXEuOMGdHL6WeUujSQ5m2pC1qJuLGgw/CuVuzv7mkpjY5JvDxyv4OZiaVvLnAr+RRLuTErqh8TYTfNtC+S/dlrpo4QmtF/QbjOtTJ72XwV7gx4Yfkm/HcHhRprZx/CriPRttNEfcLy/BmUO9+T738K9N7EuRev9c+i9gs5UPDGHbfN4FJgdDl/H4ruvoD2+Z2QBe0flzV3zeBwUaAeuE7cYke5AMlr7o3UgWtMEVaLZRnvQp0MMm+j8IXqzWc6W9D6Bx7CV+G3Dr4miF+230Kvg+NHw/29uQaPfDO3o7gh+F2nyKklupTVDEAcjTZ66ifbUbKgAbd9bw9OvQ03Fh2k/ewVtwwF+opcv53EyUqGFPq52IkWQw3URci+ZEIFiffQmRU/pgGoAegB1HdpuoYeAbRxS8HtAlZ8eEbxqBG9//NQCTo+SZ87O4dwcPlCD0XoNpRbcQLkGJ3UNXguGB26iawEDo1cxdX2ghkuzdDUEsQUK/e7FeuzDBrLSJvo0TeAA2e8g9uBQACQGdgt7FLqhyg8wWiWEc5GvUwt4cbT/TXykhk9excvD8c/N4Qsk5NUbeG0kNYdv7arhezX8qIafz9aDJ9T9CLppou/BUyQ2Q04aIvdm8EYQXC1kj37S8c0A6h/wFq0baP9H4rAQ/P4p+L2OPwf8WgnmX/A3CoHDtP6d1n/gn3gXD/4XUEsDBBQAAAgIAAAAQQC0uE8IXg8AAEwqAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1F1b3Rhcy5jbGFzc71aCVxb933//kDwdPw5LJ9KHJvYxBYCLNuJHRscJxhBjM3hGAyxnSZ+iAfICD1ZenJMmp5Jc7hXjqaL0zRtejm9Qxpjjq7rui3Zsu5qlt3rju5Kd3T3ujUx/f2fHiAJIQRu9wGe/u9//O7zL167MvktADfTqBMFKFRgEyhCMaH8tHpW9YfVyIC/o/e0FjQIxftCkZCxn1Dorep2wA6HAqeAC4KwsU876w9GB7SIPxrTz4biIT3iHwpF+vx3JHRDjRNc0VgoEgxF1XBHP2FTqwk/YYTC/v5EJGjI/cciamykI6rFVEOP1UsMpQJlKCcUqX3DoQhhS6seG/CrUTU4qPmH1P4h1R8Mh7SIEfebO/wN8mkedQusxCqm+l41Ymh9hLIUlG1q1Ny0RmAt1slNsZChxQgVrdkYiSUi/h5zR72Cawgr5iAdVOODDM0Jj5TedQT/fAr14WEGckYKwt9okmsKpSlihIwROzYSbIm4FnMyQdcLbMJmnohpKtPc4s2P4dY5bXUaLOeB+qoMbt2s5RsEtmArc6sGg1qUNbrdm7GrKptaDoQa9Ug8Mczcu1AFn4JqgRrUEkrSThOUfj3WxKSyfr2LQKrqVuBPk2RXTNNMSW6Tktw5T8qdmuHEDhS6sAu7FdwssAd702jgHQS7VJM0IMIabyo/LdY8M1GPfQpuEdiPWwnu+VuYk0E13q6dM0xjPyFPNAgcQCNrJmJOr5qBneIibBxNaZ6T1IUU2u0CB9HC0AYkjVu8889mBXeYsCGbQcYN1dD8nVEt6MQhtAm0o4NJG9A19rTN3qxGPHemXnJUhTsEjqKTUKCzQ67wZlqMgmM5sR9jk3WgCz0Cd5qOZhp43IUTOKngLoF3SIYrFvNz6dzRaHjEiQDuETgFlUFpZxJqmFlZnU1QJ6QFBAX65NZCta9POk6/wIBkxq6dC8UNS+ohgdMYIgiWekcsoPWriTCLf08WqHkqZJiwco6jhlhMHWllfE6EpdGyC6xJMUdT+4f0UESL2cGMFtRUOKHDkCE2Qbg2lYzGQTXWyWxrkaDGzuEG4V7prucId6b6ksRWn6Gp1uw4F/VmKfL7BN6J+9ngOVZr52Rotnlbqlrk0rsF3oP3EhzxRG/chCsV0lI1P9hIBbxf4AE8KHVnhjVCj3f+xmxxaonx0kT2kMDDeITgVMOmyzJjhOeyBcvcsBYWZG655o2nYZY+pvs8PqjgQwIfxkcINy4DBpu7HmW3WJfmrI16OKyZyuXQ9hgeV/CEwJMytK3KtknqOt40HDVGXHgKQQUfJ5SmG5hceNyBC3hGwScEnsUnOWYtlBiPalE9ZlR2JAxmQGPogabWpq6mACF7HJp/pl6i+pTApyUepfFgQ/vtTQEFn1kg/EgA7C6RAU1a6ecEPo8v8LmzajihSQNeLLpalufmgucFgS/iS4S1w+qQxn4RVI2ekDEoPcTgsiGeASw9t6YDK8QLTjyPr0rn/hpBzZv5fLwkC0PdMsC9KDAqA1xhNGFIv/iGwMu4JENq2Cxn7sy3flik6sksE7qduIxxBRMCk5jiiJq3MTeHJGWN+nBUj/Acx2a9P+mMXSNRtp72rPJeLvh6acm/KPPctwiVC9vFXGh14tv4ZQXfEfgV/OpSqrkkZk5AQT1iqKFI3KzesnrpkvlhNl7Bqwp+XeA38Bpzko9S2f37tHgwFurVUgAyWZElxEkLfzaK0zAGsmA6qsU53bJEv4vfUvDbAr+D3yXsXTYkmdylpYRkkbPVu7AUD8uX5oSRiGmM/Xt4XcHvy/qLq7fNeZyx4w8I5HPij/DHCv5E4E/xZ5z5sqmSCRFxNtGwZugRswTetZTaYtahnFiP78vI8Rdcj84ryrkasOGvBP4aP5ApT1ZLDfEW6TyV3qw5vkvn1WbrjWNTEf5W4O/w95zc41qE+4ojecaFqkUCQ+VRWbKYbvMmfqjgHwX+Cf+cI273WH1WcdAM4ITTmdwuzk++NKWKhlsDlkMxfiRrqn/NqKky0GaWWEuqqdxQ8COZ6v9DqvM/CYeuqipJjRocdP8b/6PgxzLj/e9Mdh9WjUEmYCCgBUPDapjg8QYsIjOW6uX5nwi8hbfZymRFF+2KqaEwM3dCi+mpdUW2k9Pc5hNxw2XoR8Ic4DqtkjC9E7JCNicnKhRkkyW6ayYiHtZGFCom7F5G6VPZEXVSEdlZquSQ7p8zSQb0RG9Y1tFOcpFQqERQKZWl9WbJLUxdnznoltWD2e0FOJHSCkFuWsmJNCpZlXVvIGvWt9NqLiFoTUZTkaPczVI867SOuxnyEHYu3BIsZJDMIe6x03rZmXLOc8NBGyRJG03TW1ptkYvIN+l6QZtos+zyw6phaCyV63PdH5huxImLbhC0hbZyi2kWJem56MgSUmR6fMqENZNtqIp8ClULqpHtYBZTywcMByiznIy74aRt3MqSn7Atr9uS2TAlRbZD0E66kVVzWpdWdEs+wW4WwPwkcZ52cZdFu7l7yJH+Fm6c1tMeQXulXBRei4Ukfy684IagfZLJWwgbs2eUWaKkY98q6DZqIJQxQi48tZb+ht64Wcw1Lpj9cvOYup8bzs7QQESVqZghpgthXxb7zX1FUb+fIe5e9LoxC2B58L4lXcDl1Gv67eZiFXdVN1tNo96nyYtLdvT2xHCvFutSzZj1nWVRtSzZLU9w+XDnbDonbyFlFaXQ4Zl7FRPO7Arh2cx7qWxcZGy4uluABRGkZpb95g+bakzj7BYMSa2kFW6y4JBclnQaanCIwVqq25KxKav45MHRn9XV7/+bPAhv/FzazXztdu5eYF9GGlqCCFIubJI6lrr44dXeLOUpw6s99DO4pWI/DKvDvX1q5dzVWiUnnLuXWzDnV6dlRbuLUJo6W3kToXl5ATkzl2ZC5hw9NI/D5cgvv66Ug4WFfjZ+VO40s83ybnqv9uJTKmCFRdHMBXrlDsLR5ctkCYi2m99ZLBbHWGjOTj0RC2rNZrh1JQu2bXITV/YHdN3gnkaNtmnGoN4XLysmzUn9NKDQoKAQnSZsmkMRipzVhzR/q0kJn1D71SAnsxEGO5z69t1UuqxDSQQH1UhfWItXtur6UCKa28zTDsp7ruUtJlHmPls1f7VRDYc7Oa7Wl1M4o3Na+IKim+UXkZ2QLugddHc5nTGru6tWP4ONS7CGoJN0F7+dddK9dE6hEdm03EeonEd/Up7J29nmGcU8/fNXjLX9ZO7b5Ewh2+l+LguS34XVVZCd3s3GmbztqJidLaf3LvDlVkuZg97vwlP0gKAH6QPyxiZ0X7IxbSmnhzlOzosRcuFRQkWu9kS+s7A/KEX/IUE9dCe/fUS+fVRQNx0rJwdPPCEnnhTURcfs9BT7AlVQhaFXyMbSTr9AvJqcoHK08P5n5P5PCDpOJ8rpk4S7lmAgS46ZdvoUt2WyLK0jxv28xP0ZQffQqXI6RRAtkYhs5dR4XOOC8gs5LqGSF/DcBFlX8Ap9Mcf3G+m3SnxqdlTQEVXoq4Qb8rJEhb7ONOXeygwmN2M77CgAYINb/gsEj9zy/xlAdIDHBdQI2bqJ2fcAv6/FOh6X8V8RNfFcM4+aGUoRf17juwzy1V6C4qu+hBJfzSWs8Hlsl7B6lFeJbpd7UMzPzYyzEg7cgFJsYZxb4YHXwnKQnwPoRKEJez/DljRumILn+GVc2+p7GSXuDeOoqJ5kEJiAtwDVL87CL0UhP2uYs1qsx05qMfkjOmRBb+WNbdSehF5wL+9jvulJapvCNoa/vX0KO/jzxjpb9QS4Fqgr8hRNoI5wgfrk6DbCtxGoK2YyVniKJ9BcwO+HxtG6W1mtXIBjHEcuYlXaatfL6K6z85Qip44XmAAcnmKPYwx3X4BCF1lM8oBj5kCd02N/ZfpRj/MVuDxOPv7q9P0em1zvLcAzKL44PVzzKuy+MWhtNR6JcwKDhXyyqs41hTDTH6kTU9CPu89cRryuRFK2zuPyCI/dUzKJs5bYLqLFvcHj8DjK68YwYjs1hneN4311pZ5S3luaAlUeG8cH6so8ZWN4dAIfJaaihMGVTeBjBejxiAmw515gyq68borhJTx9EcUv4bm60lpP8RSeP85AGcZnJxkrrNGXeSQu4ysT+Hohei5eeVrqlv9W147jpVFTXVKl/WwcwG42g5vhxB42l73YgToEUI9e7EOMjeQx3IpR3IZJNOA1HMDraMT3eccP0IQf43YCDlIJWmgrDtF+tNJhtNFJtNMD6KCHcISewB3UYeIqnca1KFZgV7BLQZX5y4N64G3cqCBAR3jqbWw0FwJtCrrewkp+ltqv4BZz8ikF+k/QJJwHFFyYZlssyoDGBpdplkfYEDexWySNfo/8Pyn+XF89jrFxfHMcv9Tmq5nArxVgDL85ht9jncyZvNN0kGPsqt3z4N7BcB/Agzwj4YbYTeXea6aw/riv2v3GrAHaGNMfXsafvzgr9WKw0HDSlMoOFEyz7xcww/yLQjsYLHg4Lbdbs7bZWflml18SWuxsY5IkO+7qmkn8JeCbxN+AOfmHntEMJk5hBbR5TBxlaA/jESvadPOajDY7ZyzdVlPtsdVO4l9mokGN+fpv1usUzh/nKHQZ/z4nMvllhxSHA6c5nkU5/iQsXJ1wyltZS2Cbrejj2jKO/xrD/43hyhyQpIRGyp0yl1kH7mLSJHF+X+0EFRSwS9hGq6eo6HgtXSYl6S01tR7bGDnHqXySVrEcaG3PnLEnKTvDyoyxHcZZdoapgkKQizF1z2J6Rf4PHX92MCYzbJCLY5XNUzRG18xhZb5T0Ba9CsdKuvYiR5WiJAVzlFyXSckak5Ehjv9hjvrD8CKCdugmNS0ofAtrFXJN4zrpLJbVS92Ti3+lUeimfShZlwutNwSYJy4ULNXuteze46sep4oJqmR7J28bmw3VAuO0PTPOq3ygl8fBOZthgFwqWELaYumv1Fc9RjdZ4fV7mSoM8hkuFK0zXkuF5T6WXnUNx72k/EYzTjXxKa5arVOPMT1Sc7sY0c3uDRaqQLuvlgO1+w32sNpJqgMmiSPJBO0342p1TTL0Zap/GydYPz+34ybsmPNAD2ymLNcnYw+IP6UHps8WJD+ZOi5bLOoqWAqSZruVRTMl4GdPVU0ieinIn1GUUB/PDdEwRa1RjEcJPvVO8/kuc/Y99D56yBw9Quf5L7nzw/SYNXqcR3L3x8znx83Zp+kCPWu+P2e9f5o+S59jrJuY+Qv0ebp4m4dewJv0pWIHFeE8fRkO+gp9jV6E56dQSwMEFAAACAgAAABBADGCN1oVGAAAKT0AACcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVwbGljYXMuY2xhc3O9Wwl8VNXV/5+b5c1MHmQYFhlFHDVCMkkIILIkioRNAiEgwSBxY8i8JAPJTJyZgLG27vuuuEDd24q1WpWSkARrV61rV7taa1e7t3a3FuU7586bLJOZZLC/fj9g5r377j3n3HP+Z7tvePmD/ucALFCPGFCECdsCOwIVbYFwS0VNOG61WFEDuYTioLWjoqmjxQpXRK1ALBZqCbdb4XjFxtZoJB5vs4IbrI62UFMg5kI+DAMOE064CO5Bcuu2brOa4oT8U0PhUHwxIae4pMGAmeTZGQ+1VWyMWla9FXehAIYThXAbmGDCg4mE4wdF6IhGdoRioUi4YnsoHKxI8iY440l5CIW1g2SZZJWByYSTMhJZG9lhrY9GWqJWjDcxKcF+qgkvjiY4OuwnhJm1WZGokuXTTByL6YS8QLA9FCbMqI1EWyoCHYGmVqtie6B5e6CiqS3EeoxV6BkV1fKpl/pMHI8TeGk0ELeY7fTaDBbYIM/1kiITJ2EGK3hnNBS3ogRfWlGjneGKTXqGXlVsogR+XhW1OiLR+GirNugZvKoM5QZmmajAbMJx6abH4ixWRb18Mul4pCPUFBtukrWBDs1/romThUz+zgDjLSjETzExHwtY6zErHg+FW3hlUVqhbC72LCa3CJUGqkycitMIJ4y9hGC2s9GSKCbQapHpdBNLhIIjCScDS9kEGSywLBJuDrXEnFiOFQZWmjgDqwhzR5o60t7OEjTp6faqDVYs0hltsoo2dnUw+7yN69bXLCPMSwOUsVZXuVCN1eJ3awjnFWcHtQ/Dp6RBdLTWRB3WEYzEzNhw4KRTEHvgmWzJTDgecsMOuB71spWNhJIst5IQq8HEJpxNGDeUeExcLxu+VQVoxDkGzjVxHs5nKsPwyiDdbnUxdjhkFZekhJcCbEHAwFYTTQgOW6kXOKNWPBAKV7e1EbzFQ9Yui7S1cVxkbFaVNHo4EjebaEEr8wo0NVkdvHRrceaQkwx9VSmelSLcUGGbO8OaXcXSEBsm1tnOgUC2vc3EdrB0RnMkuoJ1zQ5UPMaykgbZddhEBKwcIxRb0d4R79KRvdFAdFhkXxWItbJkYtm4iU7s4AUcVMLshqnqlA24cCEuEgQwOU9xykPh24iwML/ExEfxMXZVCWiBeISZThlGrMYe5z1ehssNXGHiSpHWM3IKS9QaiNVZF8Vl7tUmrsG1hNwwDxAmJakOSWaM6OsZWpl8aKOEvfWBaDwkinPhOtxo4ibczH6uI2Iq0fp4lLWhkXSridtwO2+LvUtwwwieXDySf0mjTL7TxC6ZnBMIBiV13W3iHtzLXDqYHou+MNtgkKplDwh7THwc97EaOM0wrWXZgDEt3NZHrSA/jVt6gw+YeBAP8QajlkTgmmZO8GnhNrispNGFR/AJA5808Sk8Sjg2Y7zpCEnOzOVRdsWGD7n9zOFMyDNCC/GYiU/jcfbVZvbiyE7CkuIUzxuDSBpgb8ETJp6UGOJM6IZjhvB6ysTTeIZ3JWOEuhGcUiLA6IxTw5eBzw2r1hJYdKEbPQYOmOhF37AMmK4yEI+2ZDSeglYb2CUNLhzEswY+b+I5fGFYeEgAmo02Pmpd2BmKWnWRcF2nRMsZ6XA/csgDhS9J6Pwy4fT0IB1Sw6RF6JBwuAVflXD4PGe1tKgcEgKlVv2aRKoXR4nsDWLBl028gle1ltrYJGzEialGbJSS+OsjSmIdOF+DIfb4lolv4zuMjvZA17JW1oCVQduNwvO7Jr6H73MsaAvFRL1Li7NC5DBCKciS2PtDEz8SC+a0WHEHfsyFNe8oaEVnRRMxQHY9a6AYT47GDPyEUJoxgCQCJvMu4jK6w4rGu5x4Ez818TP8nLewI9DWyZv1jBTRhX34pYlfSRTMZ/wE2mIO/JqL9YRfjimXbOm3Jn4n6wuSIXeN1SXjfzDxR/yJt9rRmYilI6CXFT5deAd/MfBXiRh/I0wbrZwnnDiWmVYLpKrxDxP/lBSZp2t+A++OWo9r/TrxL7xn4j84pKNvsnWaMFSrreIjLnyAwwaXyETEnWFhynOCKybfDQmrcM6vd4Eo16Q8ymeQa2uta5Z8XDNUH3ZbWeUiBzkNcnEbQQWEo4eI3RZosvRm6zujO6yu7DPYUKjWMuA1k3GcLmg84dwjzwNDXbg2rYDhQAdrgeMnuTPsgYvn0MWWBznk4VRK3MnOGVHPpK+zBlOfiwppMscYmkJYXzy6JJkrwbSkuWymqeQ16GiTjqFpw5A5kjrbdWs0st2KMmLcqcouoOl0nEE+k44nbl3HD3/MnhmLM5TbCccMq9ASo+LK/MVxPJeKRFEnSewdq5KgmVRsUIlJfiolHJWBqCToUJvuiReNVWRkFEx4lZs0iyrY3ZoinVJZMehXO9k2c0yaK2cUjs6w1llQPGGeSafQfClNw0OcpMaDPFpo0iKqZIHbA9stziXMelMo3ipZJR7Q/crk4tVpSkMHnUq4wBdvDcR9gajlC0fivqZINBgJW8EyX2tghwz5mgMhDm6+YCi2vcwXCAd9TLTLt9XiSOhbONt3ki/SzCSsUFRPic3ynRHlJzySuPcgnxaLgKdzAC2uyZgQhgfgbqo2aSktk9OOnQEpAWamSUrpigJR4AqTVgr48qS4iTGQcIlBNYSp6cAo5yxOWkVrTKqltVwRNUcjbOPR/aJooBCvctI6Wm/QmVKMc16Zkd0yDwyqN2kjnSVb7Oho47h0XHqArrQvJFXSJpPOps0cP7kr4BTCpW711pgVTtTSGXJJBnJp0oqo6k4PHMQtawudp2ufjAFglFgzUNB4OMpcYNIWCnCA19usjtWItEXp97oxwk8HJPTARU0mBYnBnsu75Cr2hqza1zGKklEjXskY51xFG7gksHQ2aKFWg0ImbaPto5Szm+wDtPwmu77aNopSM2giW5lGFOLEUK4YI1HpRL7cijVFQx26t6Q2ipjUQRey0TqSiI1J6zwiJQr6YybFqZNryIG5BKqR+L3TpIskaOVK0pKBi7nSo49IQKpJ1wDTRwn+7BrgmnBzxEWX0KUmXSaC5oRiUQ8K6AqJ9ldK/1eTRbi/2qRrdOMYCHetDcSbWrkppOtMul5OFAoSVajsk2u6LXSjSTdJJ5XPnbFuo96hW0y6VQqwnJgVN+j2UVCQKK6ddCftMuguk+6me4YHizSNRdG6zjhvniFjLFtVXXfGiuUpcWmUNRzdd3PUTJZkOsCHwj4N+DJfsmj1JZrCoIM+zv1D4sYXiscGJnDVT/dz1U8P6DJyzHLeRbfRQ1JbPEwIZC1rNqE9TV3c4OFy8gIPxtEnJUp8SvexY4eHxqxd3KC9XHEOcSktyupIKGxFHfRphnmZix6lz8iGn5BKZIiQbPBovdAJN0ld5KDPcvE7d868BfMWnjx/3oLK2bLyaRO7iNvwuZlX1qZnL20lfc6k/XKyqCLNkhx6TDogzYXJfdS66HKrOdDZFvdgPPVJOO8nLCjORG30FlZEfdakz8tpkyMeSbbzF0oP+Q590aQviRT5CfxwJ0FfMemr9LyktkSh5ButSE3g5mv0okEvmfSyBIxpmYJAXSTI7qBCQYm+r5r0Gn1dDhnbAvG4FU459Unlk6jh2cG/KVr/Voo6MlTnGQ5r6DsmltDruvzO+lBGH55yp7WevmfS9+kHrB8upqT5GZZntZxjJanh2/SwRD+ScuINwqysGoKB1CKKfNOkn9BbHKe3ReTN0mnZJKjUOmKIKVfRz0z6Of1CjjsDEr78nDiyC+vscr/iSJNp8hq5WdkZ74xaknl+zZ0n/YbxcE4NN+30O+kWfz/2IY8dUTxw02IJWH8y6c/0DgO4syOo3zGtHL3YHCA5erDnvfyVo+qgdqqj0UCXWNdFf4HhpH/QPw36l0nv0r95z6MWjkt1n8QKDUZ2SnqV4xj6j0mH6H3pCbioqu8KNxGqRpguyzK2Rk549tFhE7cpjBrKGj2YoBSnWZUz2H0O6fTHSLuctFWe2I2Tdu7a6g1rCOOSrYrd2Djr2YcCYmTC8uH7OTWNYcY4oqhaXMXaHe6GacjIrMeyberHeEuZsQJNvF8d603qmOeNDay6ZToSFtZy+K7rbN9qRTcGtspLR2fUauIeMCTXI8LhiBNiVj5L3LSd7+z1rhUXyZsiqfgMNTGJX62pgSeEl4vHtssRlp1sgbFpfigwZDgOZIaLtQp6i7NAxxGdvf+/iX4wK9H/F6Y6ojcCGfztsv8NirIPeYQVR5a/025EDDEzG0M0yszW//rQPCO6UvVbM3bFnjWtCW2B9q3BQJH9uqFozmyJL41j1HWD65I5qmiRvAuuyVgPSIVXJZYZZy+UmrJoof4Vwn/T148p6DB+C/TRaBapVI6PqjJXN0MKllQW8wfPbDLF51GjiC4TdQQfSvUUOVsZ3ep6YcqyedxZjnHklShBRprmZMLaD1t1pDnJF/qeAazZqaxoLqE0XXJOW0OmJzGHEBxF34NvPf+r8CMGGcl79uDL3CGVUpb7kaMOvSdXvf7hzEqd28cl+9lZQpbgXhqJxGPxaKBjrRVvjQRjhflqvkstUAsNtchUlYpNfsKgBKHwDjZnRa2WlFcEmgNN8Ui0i1DQPvTu1aFi24sSDFYFwsE2K1ZUG4ls78yM1ZEL9e9+PtTDBMvR15aMfLos0NZWz5VVlVudlnKSnPmlW0OhoU7nKlstMdUsVeFWSzP0BUeOEDduZ+IrhPhKU5Wpcrf8rcnwq4yGwjy1xoVuVWuqtfLi3KmPxCXwuNHnVuuz3lIjQ2KDcK03lV+VutVZhMVZH3Sn9VWmuEkonm2qYlXiViU8cI5LnavOM9T5Ji1SF3A8GmGQhOoSrypWJpF27/8eafb0c0ZvD1NR41DsXscmXn6QPkiLt1pRa5avXpp3X3skajkU917lobgvbFnBGM9Kvtcq80WiPv061dds7bSivuSB3Cw3vsC6ahbltZhqhprpVjN5YJsMbDdVkTrJrdoJJ2VsRYcmAbeKZEBPTaGTdrhVNOXnAYl1NW56npHYKTx3mMqnjmcJLpK7LlNNV8e51Ud0EzFGri50qo/K+dNOt7o03Q+sapjH5UL1ClNNU8cW5tFTzOdqGbnGVCeoE93qOkJ1eiQeQYJ1qBu4IyJfPMIWSCqaOd0knG421Ww1x61uJVRkm0kGIq9ZEw5b0WVtXHRY3BbdwcY+ot86cr8mWDTUXRl+STq8zueWPlnps7sPiGOo3aOcGQ8/uyQYg1cD58j5iSRuqAcYWVl5m6EeIkwffSrTTUzGbBQiH0ABjlb5+DlIGXyn6El45MfLfO2RH+jyuEPGlZPvl+A0PX48TtDfJ2GG/i6BX3/XYZ3+3oSz9bcHEwfWu/jOi6P5ehL/c6oCfmLy1SeQp+W4wH8Aef6DKNh8AOO6MZ4vJ/HllG4c5S/txjH+8m4c5/fmduNEvzevGzP9ZfvBD+bI97z9WNiNxbymenPpPiw7gJpu1PLt+s2lB7ChG2c9wyxIjePPuRC2lcjFAlbBQhapCsfhVBTx5vxYzFs+nUeXYBmqsQFLcT5fQY1XhcgRgdXjvNLFxHbZstb592N8aR82E/pwgcKmUn9ZeT8s8G1IobwPHBt2wy3T7OvcZw7iws08cFYPYgewszLXm9uHiwnz82yilfkyokmyX1caXqMPl8rSxXJ1FeGLuK7SUe519OCGPtyisAeThMHgAHP05tu3d7BUew8/583X/PdoWY7if8d4c3twl83J389rmN/9PDnxrBcPVxp+pmKU9WBvuSz/DD8st6ms85eXeo0efDYho8PrsGWcL1daxn2VTi2Vc4hITlsemPxoptfZg/17D7/gzZe7zb3o39TPC1mOryiIMmT9Abwg5JMC+L2OyXm7McHez24YuXuRm9ODl57RUBMrb9NQOwMOrMJU1DBQz2Qb16MWG3EW/zkfDbiCgfowQ/Wz2Ixn0IgXcQ7ewLl4G+fhzzzjXVxAhC00A1upGk20GkFai2baihaKoJW6EKI7sU25mdMumIdwqoEth1EBh4FCA4367xb+JP11GXAI8wxc9x7M96CmvI8zDDzC44cw28C+9+Dg0cOMOmfa5TxzC5R+xEww2qycxCxSE3heLuPeYzvhJCj54WICydTKzwp4/EcH8RqD7huVuTnz80oT1swX5Wpr7pEr25qGtqaRsObht7QBGQHf3IP8vYe/mTs/r8xr9OJ1QSZP+oHiRY2eN+yrNyudXucLmO51DAzt8zr3460e/CJpw/muya7dmDp0+dt9+I1gp9Cb6zUEWb/PETRvFQgUsgTHlfHH4h782fahPRpYtQLtvw/iYT7kMwInOtj/L2RPjzI6YliNOHt5J0LYgZuwE/twEbrRhRdwMX6Ij2jbLoHzA0xKqJiNNZeN9T6qteLfXEKHcAwdlv+3klC6NkGjPRlgk7o9I+wwme3wNGMuEVEmcABk6ahlwA62EfK8ebYRTpYr2wgcGrS3zBHDaCX9az/+3YP3eyknqZ2XxIPlXy8ZvWRW5h2kws3ePG9uWT+xMAdoEpPJ209H9dGxhH46kT2OZij+KCMsMLz5+2l2QganOKyWYa1c2TK4WAaXzZ166OT5BZMLrp5i7HoA46YY/bQA2Iv8iVRVmXBy1+QCr9lPnD16aMnew08lN+oURsv76Axm5BKCmtEcuRJGtKqywOv0Fuyn1fuprp82iJQNOfxguregjxp1WHslSczFU1mufjrHDr3M+kSvq5/OB/zl3rx+dlzm3/z0AChWQ354fymD4jKsweXs/lcgjCtxPa7CZ3A1nsU1eB7X4hu4Dq/z6Nu4Ab/FjfgrbqJJuJnm4xY6HbfSOtypgbIKjvcxQZv/svew6DDHHWcSFY02MGiqQYW5GhvvYxFDiZbyx7vgcDApuXLBCMBMgUteIEDpnHkJwydXwpu/lPWSMAO19VC4ju+j5X20g/AIZpTLXR91ydNLeuhj2tbT+ulyUeNVaiBwPjGgEI8mex8m4H6ciAewkrOBWxcJOYcY8TQ9Z0kynx/FMiyh1xMQ5kidq7N4p22MurIEenRi00atkCsbPXmlPXStIFo7todtU+rN47iRRO9r5dqTJVFKwClPZEK6IZGZasvZs8XxS7Xj082DXj4dhi4pHPgky/4prMejHA73ohWPsZ9/Wu/Fjdz35f+Xiarnsns6Ryh7Km/tFbxqb+1JpiZbs5JbKx11a7yZg3Tb5n10x0S6dyLtoV667wA9OLA12ZAAs7yfHmFcsjk+oVGZSG2DWzkBIszT/PkMJ699XKz0coHCtQ1jeyX6EcRzejvjoQa28x5OGbEZLxcr38P3beRsRg7/ARYdpEc3T6THDtDjE+nJHnpqrZ9NUtpL+/qomx0MW8oSuZh67Vxc1kMHeStPD9RR4zWhLzFWvow5PCPB7mhhRw/Y7JbyHCV2kXrnAD1XW+p5w59QRannbbKvBmkm8Pc13vSLfP0SpuFlm+4xbiUNiU23kqkK98nH7EaBQKGHvqChwVJ+edC/XZr5QQ74z2pd5YDMQQW5XdI42WXoHJ4qk8czNF84+qERnpEP4s8HNJk8KHMJsUDchdkCbWDaApJZ5b30SmWuv5TTD30jAdwe+raUehx7e+i7GiD99EOgl36cuvFdTOMuTMHdbP17hgnKnZct6IykoH6W9Ke27/9ykFJC0Ht4Dfel9pozWeQ82WR5jh0OVumQ+vZz83P9ZZNzS8s0nV76bT/9AeA9/DFhmsGqOWHt27igv50r5DuYPPfBNnkflGbqOEh/YSv/LVWYm3l2sSqxZ3NLoUfH+ffT3/dkUPSVSUUXsKJdcgRirz7BBrDLX8rqPLmX3nsihdsVbJgyVW7PX2Sra4qu0ger5fRsz0mynaTtO0tV2GT6mIiEls7S8jR1DefpF1DE+RRvvYBp+lt71Qe7ta9LALsjEbvmlA9J2VJkyTqGSljHZm9+v6KB4FxQZq9LjW+rGSJruJqt5YZrLdeydRwM1nF8W58MCLoSffMQJ3J8wNrjZjpVG6U9KlenCT/XDQ9m0Ma6IdrgYDhXPz5ZzePvx+FRp/DYqWqxqtZXy9RydYa+WqVWqzp9tU6dqTbaTxvUZtXIYmzRn1v1aFBZqtWmE1Jt+iqsOtSF+iqm4vwvsXqnuth+eon6mP30MvvpKnWlzS+orlLXavrX2+tuVLeo23TAMLBc3a7uXOLFm2qXuhtTaR1NVffAq+6lFrUn38mlfLf6+BIv/YPH7+Px+9WD6mF4/w9QSwMEFAAACAgAAABBAKdfbkI7AgAA3QMAAC8AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMkUmVzdGFydC5jbGFzc41T32/SUBT+LhRKWRkIzM2p0+lUWmBVZ6LJjNFtqBiEZeAefDEFbma30pK2kPi36DsvvrhsmPjgq4l/lPNcxCVmNdqHe370u9/57j3nfv/x5SuA+1hLIoKoDElFDHGGzL45NA3bdPaMRnufdwKG+EPLsYJHDNGCtqsgAUVGUsUMVAaty4dGp7/HHaPvuUPLt1zHOLCcrrHD/cD0An9l6jBIgdXjDPnapIQIjK2BZwa0ZV3BLNIyMirOCdrlf9KSrO3KTrWxJQTlVOTFtljfHPg8hl9fJIkFXJCxqOIiLjFkz9ZlUHsDO7D6tsW7G+8Y5gsvtL/pW1JxRVRJ1Rr1Z5Vm6832k1fNiiiyrOIarjMoHbfXNz3ecgVTGI9WFfgbKm7iFuntWc6AjqKHY8OSDBuh4Np/N2Jd26VebLpd6kW6Zjm8Pui1udcy2zZlUs3A7By8NPvTeMbyG3aXfr816baK4bXDxL9mSDbdgdfhT60J8W8dqwLNkKhT/Nz1aTDUquNwb9M2fZ/TbchTJG5TayOikciIaSMvI/o8yYDGtQAaQPJGiEIie0//DKYXjyGXvkE5RGqEVOkI2Tzmxpiv6+VDXB7j6gfI5RHiFBwj+2nCptN6HmJwNGLSoaCIJZSwhjJ5QAXSCXLinSRkLNAKVMk5QRrSaY5WMLInRPhnNjK1IMryVPQD8e7IzpX0I8hjrBRJ2nvI0ghS9OOpqjjBQTdRnJw4kntMzxCrk98GpYWdxR2ySQImyL+LxZ9QSwMEFAAACAgAAABBAJY5xIajCgAABRcAACcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMuY2xhc3O1WAl4FOUZfv/NZmezGUjYhGMRYSERcuFqFbRJRElINJgDSQgGWnWyO5ss2eysu7OR1B5We9hb7SX2xrbYU8EQEmjVamtba629bfu0tWrvy94tKvT9ZyfJLplI2j4lPDP/8V3/973f93+zj5w4eh+AC0S1Dy4UKHCrKIRHoHSPNqKF4lpiINTVv0cPmwKexlgiZm4SKKiq7lXgFVhkEWXMWDx0mZYe7NCSPigoKEIxVAULVCxEicDqiD4SCicH9EQomTJGYumYkQgNxRKR0HY9bWopMy2gpPXUiJ7iqKR9RigFNihYlKeoJ6XrlqLSrKJyFYulloUJbVhPN402xzNpU0/JraUqlsktNa6lzSldcmO5ijPkhk9utKRSRspaPlPFSqyiMclULEEZNL3dyfZUJhHaliVpKMZqrFFQoaJSum1BnvECheG4rqWKsRbrFFSpqEaNQPkMUbMRj9O5lCrgjVGgZhrUu6SqOscNbfY6ldVhvYKzVYRwjoB/NgmNH9TSnfpe0wrTLsnxEhXn4XwBd8JaLp+SnRNcenmjwCqnw9Jrph7qls8ibMCFKl4qXaeEjUSCnD40oFHBRSo24WKB4Jyxbs7S85jhbIQY62DVKcGuPmUuvbtZRROaCb9kxtwcj/PYs7h6pWUtKlqtoNqWMah+QvsyFW3YSnYtHNaT1L+lyjGoeYDMMySaSVgRCjXFeIh0ZtgOe7uKDnTSFVEj1aKFBwXWVJ2GrbpX4nabzLFmKWK7im7pNk/YSI52ReXSDhW92MmlIX20W6e9i/KwwCUq75Nw2pUHN24oeFle4nabBOmAFHqViqtxDSExICWurZoNAAdMyND2qwgjQkZNer6WpoSN4VBUkwHcOxwP7dHCQ2meMaKZWr/04FbOOo2ITu4oBhQMqohhj8C6efIRpknNpC8vyjUye5KG+Wv3guZ6JHYzaR9TO6HCgJWPg3p4SMB8ERDYSG2YrX/e6rOsZmxYD23JMDEpm7GXkUipSMtIeFL6sDGiK8gIlFnUMSPU1tWyV4KU5AquE1g2YyM1D1PVdj2aSWtxH0bxCgXXq3glXuVE15MyMv1xXcI+MhILc1Cd68+ewZRxnUaCvLjbp5RmvkbFDXgt486kE7jQATDzhNBu3KTidXg9LdGvzWhxZv1iJ/jt8kPgjSpuxpsElg5rQzrDENbMnTFzUKaPqSXkPbHWERUOR3gL3qrgbSrejnfMUdhyqjhxYZX8U2ybkt/rxa1MczIkOPfinTxMVIvF9YjMxHereA/eK+AyogIb/hNPTSe0zLR9Ku7A+2iJVXAt/M8XbY4O6MMHVHxQOt7LgmhqsURaqvmwio9INYo8QCZFAN5JbJy2IFbaAxnQj6n4uLx+lFi6ZThpjsqr8y4Vn8AnWZDauzovbenuuXrb5h3dLbxsnDLBh/34tIrP4LMCxbF0Vzyip3oGtYQsME70jtm0q4hS7lFxUKotTGqZtC7l3itr65hAk7OkeR/UKtUNGFdxRCJoQSq73GqF3c9eaVJi9egpuTFVJ+aD0SJ8Dp9XcJ+K+/HAVItjETQZBrsGusPds30HnVjWPmuP3A/iIQVfVPElyV0x99XdPHUd8m6wT9GVaM1G30cbbpKiviLR91XerU52PoivqXhUbnuybZofBXhMxTfwOF2vJZPxUeZYleOd2WoPrKryLRXfxnfY4xHZLCx6W3Rzf1qXedc8Z97MIc6h2EjMf0/F9yXmC7RIRMEPZnWOzDYfnkBBIbL/fD78BD9V8KSKn+GpqZYqDzQCRUa0W2cSRViAllZtrXZClkyCZ1T8XKLRs61le1vXFin6lyp+JeVSREcswSNTRFF3bCDBiynFLG/Jb2UaHbB02ntqU4NA6+nl5JUcB4JNlqDO/8GgWTkkBW6Yp2X5pghUOt/Qub13dS9TpNlqGkraYwm9MzPcz0qiZS++KFtrg5doILcpm+m3Le4F7GvDQzTLZmp0pm10NCWnM6bFUtxSx6IjP5b+MXXL51+/Cv6VtzF9/bONnR6nFTwvsHKGqk2ePpVJmnokh6Ekrg33R7TK7LkrzxWodypN8ygU1llOEcd6XzH33Tt9k/G2aQzH7e9EX7eRSYX11ph07YIpdJwtOVj4Oznv0GXEmBOlrGtm2kxpyQ7dHDQi6RKPUHzCK4oU4VNFsVDZXc9ojyVGjCE91G6ZSA4tqknDWYaKh3Nnj+aabDNlFVymJSJxPV3ZbhhDmaRTrzcHY89oUv/vNrMqX5y3evZuM1vvbn4aNpSKheyj59dg9JYoopSNr1ik4gWcKMUJOrTcJxaLJYrgd/HNYhlTbJau7NmznVfrlBNv//870Sbf/eJN5akO8YrlzIspXAWNaHDm0y94nRYz64NE0Ap+xk+vB0V90L4E9UhdsF8Py8YhKEpxDR20SnosqOIkASnYj6ptZEs1x7V0WhZuxValiLMEzpqXTxSxLi91nUhZq7LEOJeXiIu3koKAvEk4Wi7bKr798pcJ670QJbTs1xy78BvOF+fMf8v5spz57zg/I2f+e0rmjY0/8PlHrkR5j0t9G2uOQNQcg9J3BEWH4eOwlEP/YZTNrC6ZGQZqag9jxUFyCjzL50rKBc6HmzaWIEirV+MsVOAcfpZvwEbO/oQ/U5PUeRPfbr5ba8ZQNokgm75J0J8ddZOoFdiHEAcsXg9gQydJfOvHcMEE6idxiQscb6k5ikuBSVzuwoGTjx20zvWs5SkPn/UoYtdWgUach4vk7wZowRb8hTv07PMoVVB3nIZm3fFXmm/gb1nDxP10TBHXn6npq3c/KD0gLTyCrg5pxgSu6Ay4HzqA4vpCvgOF99PMHkFDrmShdQfctvV3yZFl/u76wvWBwkm83MVJwzi0ek/d9Lwvy6cEFJvvHDmy+bw1OYwBb8AT8I5D9w/xUTuO4QMnH6VFAUlyrQs7D+Dcek/AM4G9Ulx2Rwp7dQHGceMdDOEYVgSUo3iDdNubpdt6DjIEhVhhQWoVKq33VtyNQzDt94jt1iaU8nk5qduxCB0EZifWoYtUV2AXtuNGdONO9JCnj1w7MIZeHMNOPI4r8SQpnuYHg3S/Bu9JqilUUKywLyJgXBAK/n6SI3d2UcFq/geelz8e1p3ABQp2K4haIdt4ksD35NJxmftSxj+PY/1xijtONW6G9DmO+bFv4+0p4kKi8zb/Lf7bJvCu9RO4fRLvd7HfdR/k5EP1hXTQkjrb3/vpy8JxfHQfKgKeh3FVwHMIBwLucXxqH66wCbNeb5b7fgbHM4a7bYqQRXEM+/sC7oDnCA5ZYdhZWzeOwzIMBMBRTNhxmMFuDXx8Xo1yXEMca6hGP2tBmC6OQOff9czUGzCAWxGznLkQ7vIX5M9u9M/+slrr5B7KMvFcqUvWezu/B5jfBTK/D+FY3Ri+MI6H96GWoy/7byE29mGVhDjnjxzF16VV3yyQ2GRCfpdHnLFvCWS/vInBvxhrcQlC2My8brJsKYDYwJuGJdNWGpSR5dt7DE+wXPzwnuky4bHWL4FXCGssqUNWAQLKyvGjCfz4XjxtDX5xLw7M1BefRbSc6bkCbiHHLlEg3Ha89wtp3RrueFAgFogS4RdlECJgPc+wVs8UK8VqscaqoC5+JhaLCiwXlWKtqELg31BLAwQUAAAICAAAAEEABFQqQQQZAAD7OQAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TY2hlbWFzLmNsYXNztVsJfFTV1f+fl0neZPLYJiAMIAwQMZkkRHYNiyAkmEICEgiCCzwyL2RkMhNnJkDc1yqttG5thbZqrTW10hYVBgh1qV+Falu1aluXttTafbO2tlUE+c657yWTSSYLfl9/mDfv3XfvuWc//3NnfP6j9icBzNbu8kBDlg6XgWzkEIZeZm4xy8JmZFPZ8o2XWfUJQs7cUCSUmE/IKiyq0+EmDFOTWhKhcNn5Zryx2mz2QEdWLvJg6BhkYDCGEPxBa0tZffMmK1LWHItuCcVD0UjZ5lAkWFZb32g1mXFCLt/Ub463NPH9kGUpqkxxjlAbZsArpNxbrJgsj+diOEboOM3ASBkfn2mLeMJMWGW1ciXocXsvoeYzMFpW5Ww1IwkrKLTGGjhdhobFrAYrZkXqraDDnEg0XpTiJ3gLu/FWVCf0JhqYpLgLWvVhM2YF83AGJus400ChLBuUtoj3bW5JLAyHZVbAQDFKeGiLGW6xWPpRhUVd9lgUDYdZ9yzNHC+baYqBMpxFcCWsOBvEnza3oSWiZpatYA5C9Sz1nDxMw3QdMwzMxCzC8EyEme2Y1RTdYlU1ECYU9k2waJ0o62wD54i8g22drrQ2heKJWKsbc5i1JjMUEcnmGZiPc9lZNlnM6mSHcBeHmlPUc0jHQsLE3o1ZEQk2R0ORhGh9kYHFqGD2LWeQULCs/6W8x5JeHMb2SSvGTuZBJarE6p8gnFk4ELK2KywzUI0atmdckWGNZlzbZSfl3ysMXICV4pGxUEKW+TMui7VEytaoGWrVKgOrUcerYlZzNJboa9VKNYNlv7BH1NZaCQ/WIMuNizgQy+ItyhTs93m4RGx4KWFeV+vVJmKhyCa2Xn20qazBjDM325rCZZeZHMC8W9BMmBtFvE/wU000aM3xYANMHRsN1CPI6hzgOrasSGomoqyP09JcvcoZZwdvwCYdjQZCuIzjs+cUjvxGM15jbUuovLVOVoQNNIEd3xVRw8MLM3iiMN1s4HIwhRwzvirDTEcReUigRccWA1uxLS3Ya8Xzs8wgCz0ik/+vc+MKAiRarjJwNa4h5HFqqGpYuDFuiT+fnWHVAOPoOkJ+ipOFsZjZuoyj1INrkSWmvdHATbiZ4OlMeJx8CjLaOUVGKLC8t4g5b+X4T3+j41OEQB+ZWGWLgpUdG+ZiO24zsAOfYSM5iZ257sJCFafnTcrZt+N2A3fgTknkLU498vZkViS728Dn8Hm2WsKMqdxzdgapepWzO7V7DOzELvbFjgrVLZf1vlr01JKLBfiygXuF86yWWNiD+/EVHQ8I1a8SxvWuLQkDyT0X9W3wzs3OwNcMPCQ+lMU+pOPraTXcniazvmHgEfHTvPpoJMG5Or7UatXxzV7KdFfL5WI3vi1us4dJZ/KKxww8jr0ELdogtbKH57iR5JflUzxowwEDB9HO/sc7xBLxNaFEY7co6dAsR8l3CNmXll88pVxWPmngKbGvwVkvbNZblaGY+HUbvmvgGfwPewhnEWvbcuYhu7CqqqhK3j1r4DCOcH5j74krwpJT+G3PDb0gPGfgedljZJO52VoUjXDxEw75jtmNJOKiyB8a+JEgpez6sGXGxFdeNPASfiwVaRuLq/YYlqYFTggcmq+kpeBVMctSKfhl/EQKzk8JvsLMEKCoTvZ9zcDrskvOZquVF0r6edPAz/ELli5miUkZW/RBZJ0HR/ErHW8Z+DXe7sUHUzVDapnZ1By2BG90k6W7bF7GkL8VjPI7wvzuk/tYmxG6JDBdLn808CfJ7XooXtHUnGiVMVO0/VcDf8M7rH9hmdmc3muY98pCnRdZeFcY/gfhgsxlvitQPUUZvHDhPQP/wr85KFmjhPCA9+hDiqJ+sEHBQtvSHryPD3QcM/Ahjvdh50WNvBebNydohS3ByjMygrW+l/NuH+GkzmFJRFofu61xEE5OvbPtzEx262czqeMJchmULaksxwawMqQb5JYhd0d2Y08hj0F5ZLALMfJoZnwuod9zz3Xc1NDgjrIZipZVLa/YVm81iy51GsrQPMUUE2qKSoQ0tMRNTupHyWtQPg1nTNFghjj6An3XnE7CCjbuptMMGiklYpDiMBHaGAqHEq3Cu8+g0TSGeY9Zl7co1L/444CxCAMqx5QOJjtKpxs0TlJwbpPZauvVTdytzEs0Wv6Yg+n9wagV90eiCX+jucXyyyunkeJ7M+EPJfwKQPBj1N9qJaYI4YkGTaICjkxzqymReebACjBHYzZN5nihMwn3/R8iJW3kFBVzCsFFRQYFqFhcOWapJrOyb0EHHkp5VGrQFCrjcHJ8dpm1xQoPWJXrhMRUg6YJdHGxRzV6uVTNkKq2y03cCrpWLK9dJZPONugcKhe/ZW0QzAHRzyTTQLsBN3YwtqZ5wtylcneuQQtooXhLvCpio/QqL3Ti/u55WiygIFOVzqVKWqLT+QZVEfdok/suYgXLWxLMoJwDLDp/Yc2SCqab2cF6ruE07qYZXuRStfgmN3c7Pp5v/hc9kfvHbLpAmW+AQn1MM9eJz9QatIpWC/IRTEyoyOQ0pyptnZvWCNZQ+nPjpjxaRxfpdDFjSrqEkViqBnJesswm2Yg/CFP6gMg957M1PbSeSz5tIMQKB+y2A57YH65hsTYaVC/nMW4zHK42E/WNjFDJMqiBNkknJCdBgl77OzPpxKt5FJJYYZBUnsESVRmGMjY7RylsUJMkbhcnfC4GUQ7GJRWcJippqpcL+ww3cZOoB60GsyWccFMLo/y0gqWSlAiz1aBtqjJz0TLDcS8G4TkvBtOVEkFXEaL/T9n9VGLkGoOuVdm6pZmtxt3n/XS9QTfQjTxUvXDFioqVhNL+zGybodpsbua21EM30yd1usWgW2k7ofgU1nIHZReNVAgQphWech0X8PBpg9bgTg/toM/o9FluAul2jopTI0SoG2CXfIoMuulOafKUTVe1NlvC8N0GfU7QjivBA8L3Fwy6h3ZyQMjBqBxVEBZ9bJSjCDggJ4++aGAHfamX1rLKQ/fSfTrdb9BXpAQN63H0IIdQkUSdhKQcQM/w0BB6UJLt13ohWSdx1GbQ1xWyajTjlYwHraAXQ2XxI7Rbp28a9C3xl9JTkoapmcGgrVk37ZEgNZvkDIUeM2gP7nTjDlHlPrF/MnNOrjp1mMj6OSCJ6aBql7umjY6zGTcd4jSxYvUqN43k9pSelIT9VDdY39/ZVeeBuuSa7xr0DHEf74pbAkk2fGxI0s/Ja8HCSHyrCuNn6bBORwz6Pj3XC5TouYz52xSNBgXqD3gnL4ZJEv0hZ5zFFcsqVlXI1i8Y9KI4n6ueNZ4FPPhL8duXDXqFXlUtPcPrGCNswqR+jufsFtyLd4Xszwx6TQ4v9SYrHjc3cZwNogfd9CZBK/FLjv6FQb+ko7zvZdEQt6YLuhJnIBqrlYYjUp8GFdSp6sawlbkO5bOL42VkeTEcz8mpyx+9GCHQ6TTJ/iNpRi7z9QeD/kh/4m03RoMc56cAHOkv3CCF4us7Sk7YEvj4N4PekfOBXDN+XjQatsyIm97lsHXE5tozStg6Su8Z9C8pbtwtctfG4eyzGXrfoA/omECPhJloYTVTlRjguEEnZLo7biWcuraBtvIbDYZGAn/cdpMkXxbkaVncZWuuzEeoPY4ddC2nz7O/2mar3qNla25Dy9U8ytMs2/59r1Hfz+zWDEMbpA2Wc2vnHJnW6Ro3sGN7K5ZLFfbPrVm+an3l8tU1DI4HdRx1qdTHXkl3c8laWVFZsbKiZlHF+ooLq2pX1fKa2tCmCKtNmuqK9FieO8C2vusR45z5czhz9E+nx4ism3Uq6zrSlywM9qlXufZ+IOF8HdPfFy9FdWzFRSqND1kWilg1LU0brdgqiSVWNu9Rv5lZdp49nccDcV0b33EikX5wQDij+9FiBoFFupUDONSf269lUsf2iiinpfpopD4k7Hp7HAvWpcBrn8zJxIv6DZiMSwdIvfez/36Xzu4/2/ai8SFhs2lj0Cywz9MKzk5lhW4nkek9OyMKZ2HXnr9gNgde+ngB9w6b/gutS2amum8+s+fQDMKagVXpU+4K2b2czTo9rmB6psFpmQanpo6FezsEziy04ZCKWFsLzpJY6z91yTJPbbQlJl9JSFwYTiczRXZgpXF5SnAvajZXW4nGaDA+JEcr92hztLm6Ns/Q5mvnEiammAlFtkQ3W2XLFB+8wmww6xPRGJfMvKauTz/sqnhnkb3B+WYkGLbiBcui0c0tzX1jprSFgtM/3kt7y77XFvV8u4gb4VrOo3OGYhtr5TwpqIsMbYY2c6g2kwcqPdoS7Xxdq+I2V/sEh1MPCrZE9jc1lR2quee/rxpnej9f0nUX060tYxhGxKLViKzLDW2aNn0o2ofo2koZqDW0qVrRUOTwgBy5aGsM7SzNxU9r5WmdoU3RytzaxdyyUFnHb2J4L/ldiFu7lDCGHdfvvPCbDRxvnU/k1jYwLNxkJfymn5jkRiFZb2iltJoZsuSpwdCKtRK31ki4WM587V+n2GfAnXRK/KzF1KOfo6E1ro6IbUam+FdF/fbRvD+UKPfbkNffhWFmRZBbGYdrQ2iTPIYJw9OOFJhuIqrYjAhjUUMLUIFbu5w7xLSzZ+Zma2OovtHf++n1FP/CYFBOrHm6c4jt1hhWjc1MqEE1bm6thcM6xTMzokDgNkMr1Irc2hWExWanEqINzG+KVoh1sFgVAfu0vEG+qizxR2P+zZbVzGOhuN/5OtutXUWMSLvopiz1U6SNrW7tGmbjXGfyPNbUdYRRZY4YZaGgLOhYy29v4JxVlqbI1Otz+WZjNG7NS8RaLLd2E6EqTWlboy3hoN9GycpwNMW/KMo9SH2iyxcAIkUoEfenbTLFrX2SE1Tnj0jKiNNgVSRixRaFzXhcQGxuJ5DQtU8xlwM6wGEs23Gjdx7l5thdla59lskMKNB17Q7G3X1PZbr2ZJyFPGggbQg8GK0No2N8L7/C0rR8fh6eeqaXuOkajSH8PEK9P42fJ3V7XowKvvfKz4PU5wVYqT5Xo059Du4yfySkjUs9j8JY/szWfDwymrG4C/IP2B7YDwocgr52P3L3wZO6HRoo3ov8fRilhvh+zH6M24cJgb3qb9RBFGiQh4MoIrSjFDiIqRrWyLrZ3vKDmKvhaSzYh/MCPO28I9CpDYMPoXKtPO7H+fuwNFCyD8sDpftQ+6hicwxfp8GQH6oxewEWoITVUoaJrMqp/G8+v12J6QhiBq7BTNyIWbgVszURbiq0k2iGS0eejuE6PtJxFMRPJ1n76aOaeqoEybftyBKNIMSWEo3MPIQ1rIG1ywLedUlcnMT66pKDYGfZiTF8s5lYqA01xaVJRA8izvK2nfx18Z5O7geDWx3MgRtzmc95irPB0E7AqyOho+EY/NrpPOZiQ4xzjOOHUN9lmwavQkc2f97OavIUe1sP4sosHMGWQ7iW+bq+OlCcxA0HwVFSU+owVlrqMLa93OVz7cWnj2BkSaBYbj97AHcl8YWD+KJi9SVFNOcJaGuzxHjFyky1a11ik734Uu3a7JLaA7jvIB7MYlPKZMeQbSkZRyOHr4vYOosxkp1yFqtyNZbgBlQpeb1wncBEHbewvGXHoB1jK2ryYyFeLxJW8ZPGnwUOBw9rLMNpKXaexu69+FYbcg7g0dSuOawloFrtoEPzn8cbOAqcwOr+HD7vKPBSVp+Qn1Hs3ZfE/p0wir2HvK1JPLEn4IyMDmQFhpa7knjatSGJ7xW34/tAG1xdDOlRNFayMLVqSzeyvOMX6DyLtInaJNtraB7vlctvjzD3Qw/iB4RAEi9UH8LLa4v349WaUjtCfkYcHG+wBeRFKb8QO5XYQzyj1ses/LI8u7TEl92O30gk/Z7fsFX/QOwXowN892choYzcVlqSxF/aTr7dsUt5ji8nUNKOv3cs9OWo+eW6T3c8pEju7NXlbt5xuc8d8Ll9Oe34J3AA/0niBHvHK6konIVBfL2QhVvL/ruO7XwRzsTFHGWXoJxVXIH1WIUN8lMKjsSN2IF6HEZQqaoQrpP8MkdFWaLrf8D4E5jQEQllPSKhgJX+N7zjhORj/E487aKS4oOUpbEmXI+mvF9U6Eg3Qe6cAMhmv8+2/b6kVOnpzUBxKRPI0ZCk3DYMKRdnr+XoSNKwR3nDc7EUNTTI+RziKGAcOxnQyBk8xG8287sI590wVqCJ1RFVgg5Ddt5xEZKFObNG18bl9ZDoDE7ueWTYnk+vs1t5+HOGZNCUs9OIGpaLRolIRzBWsZeksTsxTN3m0/gkTWhjnLEL48R4nBUCpSxAO53B1qNCZT28VXoYBsuapJKd0F3szlmzWBsH6Kx2mg5wMmNHcdl5eGggn2bKK9HCbHaUnHyak6S5SZo/y+3Tj2DFCHc7nQeU56oND+H9tY9RhS/Xl9tOS4GA2n0ZsJ+Wy+4dLO/C8BHZOzHE5zrMxUTpeGUblmQ/gba1WflUx5kmny6sPUBrfbxnO13KLkummHaSbRTd5uMABUe4hT9ho5GZp80p36yD6DbG6o9jFDtVIVrYX7ewX27lPHQVG+xqbGOvvB3X4su4Dg/gejzC2eklrhd/wU2Uh5spn13odNxKk7GdzuL76bhNmXQ2PCcwi8Ncpx3jjKwFdIIxlY4Ny/jvBC7hK3GZWYRs5dxtZM9kzjoNzwafQmVOqvsSO7Ak89Ws7wjL09xOl7P9Wec1pUeQm0+xNgwqzaeE6B5RlRaStGWXqrHLWX8l7dQq6ubPK8TWV7O2O6y7u1tGvp2T1R2sjTs5H9/NWfYuDsI7lVQjkH0cY5n5Kub3OAr5yqKl8TyaxjhO+kkec/Obfz9G1yXppuoStlt6cqZPJem2fLqj2+hdPLqGZ1+YpM/XZAzUB7sGamecsltmq6JlBHw5SdrVhjw1kKQvz9JH6Lvgl40kqT0snuI9REPWivM8IO731adkxjiVRXnxQztT7x9Ovc+mPRwX38inbzNlelSx/7jaX93OGaEnaS9nwAtLUhWgkh0MzLTOe87EFzGPrbmeHeoy3Mul7D7cg/u5GnyFa/MDeAFfxYt4EG/ga/gtHsJf+c27+DreY5bHKlCjf4Qq9hSdHuF0cQJTdWxnKyyh45hE43NO4gwHo7TZk9I9Sr6BcjzqBQe5XSkVpzjrAO13AMLFXavpBJVPxMck2od0RDvrYHZ1G0Y43mgnBvHG6pLDGKMolnQmAkXagQFDHTPTvWyUlN9NVI7yLVbUHk6Yj6KAc/Y5eJyxz15OlklW1QElvg/ZJxgEsGhL2Qk/QNZxDOObYxiT5oMnqMCR8lyOGgFS43nvpfnU3hk6+fSdkgP0RJKeTtL31khOoC646zscCU8wJ092JStn7Q7ZmTwm83w22Zm2Dp4HSnoQtOv/dznBPJNmiQ81l1OeHuYxiW3TJvYDIca6fLqGtfyjfHrpfiwWK/xY/J/LM/2kszy7VGHnNHmIBq3l2T/dT68/JV6bT2/4XAfo5+30K9t3SzuY6qrvwxjK9h7NmGUCnmNk/Dy76g+4Pr/A9fjFFOKs1OlZLrXHMLxHVZrMyn6FXnVATBPrhKsSnhJAsZ/eqg506sVGwJ1A894OoLmBi6hdPjhTt9OvO2aWZ/uynblRuXMm53DF4kBnI5brHOO8xscB9/ZOuL2tbfD49HZi1NNOv+2k4/a5HToFcufQyS3xcc583E6WHfD7tbaTO9pOru8SuZMVJnuZlfUK9yWvcr3+CSz8jOP0NezH69ytvMFu8qZSVTPcnOJtSHICAfZKvjnJ2N3thKN6Yw+ra5vTPrSd5KTb+6Ssjjecbw0efh+BDwQKaz2McSYbY1Wni17rxPfCNBf9XaeL7qXf13DB+LOK0b/uFEgkhZOH/m7XzXb6h9TLf6a8xoYyv8JwvIUxeBtFDDGn4Xec0H6DBfiDA285ExUx712c3SO//nJA9URG34K/PQEVif8G9nSGio3M/8zBMZ+RoS1GMdOQAMq3xYgUUyf73Re+k5YDzqFyh8RKJ76kTVhazGCOnlbtDf1nGN19v0pseQIwOmh2xe3vcRP5LyUYQ6/jGMOhsCRNuKGanL44ws2X/3ONP8cUlyicyDVElMoaf2hXj1prM/2cIs6Nhm8BMa1AZ+Yaz5SEls41O0kfPtpN2Lu7sOCRIzKHhcnOssEBXjVXlrJ5P9rdbfXNvFVpp6ukb3Wy+1Y3pEk7RevAJOW8SDxsWPFh5AZKOEV9GBDtnkx5jJ1Nt7EyWznXXKFkzQJ50iiexZkwAyOa1p2R+rRlUzvVvsRRu0C/USV2gdGyD2j6TgxyLNGb+jcqlnKQdTrjGFbkNG26Q3SeQ3R0oMOWw/qhtb7DlKMUqRnaTIfU6Y7PZwf2anndTTGNk+csRWm2djZ/PoPR2jk8tkBbqC3WKnjuUue5Wlvh3F3g3K3SVvOffXch/8nsi9T1EnVd77wznVkLtCCvlDeb1DWkrpudWU0OhWZ1jalrwlm3xVnXqq5XquvV6nqtul6vrjeq683aLSxHgDWxHbu1W+HTtuMj7dM5uVSJo9ptC3z0LCq1HTz+Ge127U74/hdQSwMEFAAACAgAAABBAA+qwRndAwAAXwcAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2VydmVyJEFuc3dlci5jbGFzc41US3MbRRD+Rpa9a2X9Up4mibOA7ciKYxECJOAk2BE4lpEdEwmHPCCMVmN57dXO1s5KTn4GxQVOULnkkkOoIkqVqYI7P4qiZ6WKjRGgw85r+/u65+ue/uPPvd8AXEE1hQT6DCQt9GOAYXSbN3nO434td7uyLZyIYeCa67vRDYa+zMzGIEwMGkhZOAKLYboqmjknqAk/F4Sy6SpX+rkd16/mSiJsinBy0Ve7IiQSFfGooRhYQVMMWxjBKEOyIqtPGGaKjqznNrmKRPi47uW2ubOjiKnKI17RbCu0W5NVMW8izZASYSjDRw4dpHAMxw2csHASpxjO98hDngMebTFczxT3b1yKQtevzfcejfb+hoXTOMPQz1XBj2KVCiYmGIy6UIrXRJqEti28ibcYTtb5jshL3+HRXTfaohXp4keky/FMYeafoWgHkxamME0SclUWj8nDdNeYu2BNZCzMIEtYV92SshpHd9/ELMPZvAxDyq8dbQnbkzXXt+UmbVxlr8iKiTmG9EGTJvcaQhl4h+HUftJJqDopc0dsNhT3tMd3LUzgMsOxTNeQ3scHBq5YuKptRg8bkIqKFoGJjyjUh3OTJq4xQMNuWPgYC5T7UAQed8Si5zFc7aJET9qkwXBT52QhhRw+0cX/qc5BF/AGw8VMoeeS0PbJfFxiI0XXF2uNekWEZV7x6GSoFBFwlQedfdJp12Itzk2WJOvtPc2TDiXZCB2x5GqeI+2/czp6BnNNqGhZqsjA5wzn/oeS0nBTyoh058GqiLZkVY0MoJzCF9gwcFeL9CXD5L4wrt+UO6KjT7uWl7gTyZAe8vcHFewYtkmXuV/1hJosSrnTCLpk6d+A5SeB6GL+oHi4U/0tzx2KPPe8khvpvnGfYUoXsopvbfNYSGXv0jO0l8vldbvdoWxm4iGlhM3ZjMEq+L4I8x5XStAjHWjLb+AbIuvpogYqDBP/bUq8bWNcogeUoHaRwJjur7Qa032S5v74W6KyvUWry7pp0zySfQWWPf0SRnb2JYZ+piOGZRrTSNLIaaxgEA6GUaU9tYIDBPSwMJr9BcYYm30KI/kMyb7nsXPNMBD/r6EQO04ML+jtCs50CKY6BENEMJQea+FoC+PPX/tvoz36qBl0IHMdyIkYcpYg2vkezgEtvP3iEDag8TMUO9hAx0DzYraF8z+gP/uiHfi3P8YR0Oq7n2CmLzxDf/pi8Vfk7pHhpRbeS3+Ynm/h+oU9LAKvkP/99QWHYwUbJE+TbrMbX3QQycGjyUWD+k0Sq7HpGm7H8zruxKAEShTTvXh8gK9irROUtnV8jXE8Is0djP8FUEsDBBQAAAgIAAAAQQAFOtqcMBEAAG8mAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc7VaCXhU5bl+v2xnMjkiJIAJIkaMmIUwgFUgQZaEIIEEUhKCSCmezJwkQyZzxpkzAaxrXUvrblXsrVpti7fVFhGTSahCq8XW2n23tftmV9vS9rblyn3/MzPJJJkJsc9z8/Cc5T/f9/3fvvzDK28NvQBgifzDjSxka8jRkYs8wdRdRp/hCRjBLs+mjl2m1xbkLfcH/fYKQXZ5RXs+XMjX4NZRAF1wrs/s83hDXWbQEwpbff6I3wp6evxBn6fVDPeZYYHLDPpClj9IQmVN6aAjtmGbnoYEVG0+puBMDVN1TEOhYO7pUchYNBwQFDaN8N5qh/3BrloXpguyPGUuzBTAjWKUaJil42zMHiVqHFzgDpuhgOE1VwdIb2n5eILjVyrGLykdUYRzBdOcb1HbH/C0hU2z2Qi5MQfZhVT9XB3no4zaNbxeM0QhFia2c6AJmaTsvHdGg15biV7nr7eCkWivGa4twDxcqKFcRwUqBWeMwhZonVa4wfB2U4flp6EUN+t8HdVYQI68Ab+p1DorjhY0bU+3bYc863ipd77VurEQizQs1nER3iEozgRIlQbN3XVRf8CnnKGsvCIjzbIEFNV3CZZoWKpjGWoEpRkR2s2wcgf62Lq2tpadi3YuoqyZ6SfAqbfluFTDCh0rsWoi+sNsa33JndaWn57+JETMRfzP7cYaNGhYq+MyrKMLO5i2v9f0rImGDdvZM9/qbDW9VtAXEZxVvj5BfhSQI9N6HRvQJJhC2CAjt40QVtQeceTRKJOyxBRs1LFJBeIUOxyN2BHbCptr/QFTwzsFukPBb3nUihstaFVZpE0wI03oVLS76WTtOrbicprMIecEXWUCOEEnwdgeh7NIJOBpbW2ip9rmHtsR8wod2/EuOha/JdYFK8ozI01CUA3vFhQluWjc1LBHxSS1pOFKwTznQ8T0RsN+e6/nMjNoho1Aa+I9BbaDkTCSr7xWby/jbLPZGY0YgUIIfDpMdNKKvUaPSfa8hr3Vb3erOLSNoE37zkunuPFLbhhoVcrw69iFHkFuh5JEMHuCAKtVFurVEYTFIDf3+CNqRyb1K1RivEpHGBHl60Ygam7qHMNLvBik46WQBcTnRh92a9ijYy+uFpw32hhtytbNRtDoMsNrDS99aC/V3WXaa8xOIxqwVwe6LKqyu1cwvTytuH24Rse1uE5QQLRGR19eU7Ako74m3L1WueINOm7Ee6k7f6TF5NbTxvrhFQrqZh234FZCWZ0OVHlabx3xjg3m3lYVJPSp21l7tte7sQ/v1/ABxf8dgpnpwceHwfb6jKSVPu7ScTfuEeSo4iw4uzwTcEW7C/fRzm1NrW58EA9oeFCx8lAia6cLGcGCSeg1JcQUQw/r+BD+i2WVBkpVOX3q3PKK7RMYpVbx9YiS51HB1vKxoJQkCTghlTEKcOLT3GwEfVavk3xa8BEdj+MJOr9ttRg2K+PM4XCh1jupdY9aJz8fw8c1HNDxJP47mRiGQZR1KJQeNg0fG4W6vbZ6LS5PR6lie10+PomnNDyt41P4dCI0HChvtxGOUJBW+rLPCPvq4++k5W5s3bRz6dKLl6mKNqtpHEYCslbF7TMq5R5SOt5elxlSOcFhekm1+qtruKxxY2l9w+a2xrWN9avbGpxVRaxfxwBizM4sIbbhD0ZGHMvxBEWu1bwqajL4GB8uDNGx1m9oVT7+GeVVzwvmZ05h6Tx5H47qOIbP0pMDlsEUNmskDhqDoahNEqbRq8KhXcOLw71GUs2bQmZwk5N/ldU+r+M4Xma1YteRgp1SuEeZZ3tTJmJJlsdw4cIXmQouX3DxwmVufAmvaviyEvsrggtGS+g1w9Q+L/5OP9O8OZz2aiehngzItWrLr+n4Or7BRNnllCHbTIGjuarTay+1l6y3AgHTm2gbvoVva/iOju/ie6SZDoje4LfVTlY4JWAcoMbEOum8hh9o+KGO11VxKRwPwsLSbUQ2Mlko2B/r+Al+SpMHnWwzOuknSo2GnwvmTKwY5T6/1PEr/Jq0Iv6rTaeeNRYiG2+oWvtb1Yo0pq0o+/B7HX/AHxneDJAUmg1BW9np4ozdf0ZunCzzJv6s4S86/qqmqaI0tqD/eANWhB3U35IAzh5t3WFrt9GhGqkT+IeO/8E/2dQbPl9rNBQKm5GI6RvJMqMxuHEhcvBvJfJsN/4Xb2k4xelMJNmjqYS5ZXOjau7Jg22ODAVp/DABXOuWbMnRJJdNvlCYkvGNxWaVCyK04EXlo1HTdSEJ4JTu0iUuXfLFTedoa2xu2LSFreP0tO2t6HKGJlN0OVOmDufQCYiTop1sf5dNuv0dy6FL2PjqTpEL2tVte0OmSzhQTjVCoYCyuBqjdkWsoGJvpi5nSTEV3M2yoBhofDvj42nYmEW6q5050S2z5RxN5uhyrpSyG5kA2/LtbYl2BPyRbqcI5wUttSSoStsjpkWrzZe5cr4mZbpcIPMYjpmn8fURlSrymle3tDRsZh5qYvvr6TQijP89vQHPLsPbQwiPz7CNDnU+EI9yTqoh1QBIuVRoUqlLlepBq94GLrPNbkaj2a7a1tWRuFqVlqp1WSAeZi+OT4nx/tKJff40ulBWXqTLYrmIcvaadrfFgLwyo5UnQXFyUTJFLtblEjWD5QesLn/QGbZkqSzTpEaXWjVQlGW2C9ugsGkrHKZI1bK45FLmldVR8h/2X+04sVtWyipNVutSJ/XJgxEnfdcZEfMSDvhuNnUNQa/lePbsUUUgDlKW+Ep+PykNuqxVvU7ulra1O5eysZB1ujTKehqDdBIN05yUijyuXdle55YmadZkoy6bpCVZ9dNsyFpvOk9tVtLMM9kKpR1UctWg4pJWddDRo8y5heOTtAvOmSgk6J2XyzZNrlAOtV1wYTrISIhDnOnYdx3buYATcpUZyI4HVgcqskOXd8tOVcnMIF3LSHfWkORpsnQnYoCb7hBDlw41sikLN7PKsJUuRB58hdDwbwXQyQZTUsb0DPkstRhp4uf4eJqjwbLVwchuM1wgPRLQpFeXoKriszKzq0Z+unQ0Uk9rK7SQLlc5XUQHBVaGjehiS5TRGVJu5MsU8KfJLiqTbeQWtHu37FbS71F9VeOk8Sra84l5tS7vkWvITJxpVuNGRfA6Xa532hXls9nAiy1q9b263KSsoPXGTeCSWwQ15SsjFQsqy1Xh8pWyll3TaYV3c1K4pt6KBnylQcsudXLfNex2zXAp1eyLsikhjoq523S5Xd6naBq2t1uFXNpjmSsKOeUqS6NVpeE7dLlT6dClcoU6tNTkbsHi9LJ72cM7creELS85J8Hh4xBF7F5d7pP7mVHiXUc8bysdkWL5aQ0RJKBnBIf2eEAe1OQhXfbLw8NjmdNxNA1ng7x4NhCsypyZ02WcNIfHwmlWqlzyCLvKCxYvVDp9TJePyOPUaeKgWLAm43yUcW5K14665KPK0z7G9FI+mWPyivYCzJMDujwpnFCzQ6nnfKld9MRHOIml5HEkIyan3lHemU3+oLkx2tthhttUUHMLQ52Jl050SK3eWaRa/V1Berw607hjDPjyNCaZhLArxm4zWTop6YZEWPY4a3t7SMARSpPDozrwYddlphl+jkxU4zOsDGt6cimwVpNYhrKSpmvQZCg5FzmbNbI7DYejIdv0pQiQE3IOOPSA0dvhM8povLKFgnVjzfef2aOCJdO13BtI/C7kbrWiYa8Z7zEK4qItUIT5tpH8N5vKj6jIqXWWZUfssBFqdtqnyJl58pJbPi/HNXlZly8Ih+u5Ixz5g31Wj+lpckQghtGZHKILelPfXk21TwIpvkG8CkbKmiyrJ5pW2gyIqtf/zz7Gt5wYt2L813paqJWpvHaqfMnJAZOJ5Hbq78sqd3xFl8/I81PlayPTztu3KYl9wy3flG9p8m1OkvId9pXj+IxTjJ9dD59pPPT/b4AE+PaJ89lYZbrke2wCpNQfYbEsdX5yKHV+wlhQWm+Fw0QvtbvN0niPzEfDVqC9VpQx5VOfwqzErwmWJEjY8TViO/VsEsg/VJXeqBaX/EiQJbz/hNWDLazfW8qXnzGx1qiHX3COkVKfZca3MZzEwPVfEV8IwVBuDAbNcH3AiERULddGJt3h38GmjJ35zhi1QNDhMqmndqqa/Cn5K8dpO0oG36i3vHgO0+SvyTOw03mBJn8blcDSgZJuHBiL2J1ksTblYJY6KuBTofpl2LkXQOc9S/1syXsBRFVQiDzFt0uJofBKKgcglVXPQausOowzCosKZ/TjrOdwzjP8KPK0QyiH1wpeK5GPKhRjPmPqU/JpGkyRuoSEFKmZRzBn2wBKmyqrhnAeMIgLslB1cJjOFLCfw0IyvAjTsVjUlyx5xmGwJ8HWS9xFQQUqD6PqOFzqdjAGzyFcPIjaLOKtjqF+EI1ZaOI37TCaj+PsqiNo2ZZ4HcDmGLYMYlsWth5AcfMRGMlPQ/ACA+g6Wlk1CGb/51Dl0CcH56MB69jjxe87yZfieC55BZZA/dR6Pmr5bQW/Lkcj1bcDK9GFVXLIkSxHP4mlGpbXafLsdLjVj3gJ7RxISLShsh+BhzHd4SeG0BDsODMxRGN4T1MVF6/fDzdvNx1AQaUcw20xvK8fdxbeG8P9zfOlqh/7pR8fnh9XnGJwDqcQYA2vDTTLWpxL9paRvZVYz+sGh7l5yC4+hRnI0tCioQ/CyyliJN9579OwT54jbB5VsYPiu9VPPwkBPBRAeD/rCIq3UYjHYvjoIXxiAAcLn+3Hc08N2zfPAdvkEFIoO0jmFtyaIPMGtaAaqVDhYAxHmqqEorygyGU/j8/F8FJz4RdieGV+P746iG8KNlYP4vuC/SjlA3PDMfysJqeKKvjFEH5Dt83px+8OnHp9/nGUEudPB1Cykc+F8eeCmpxqBfH36qOOdYvRTHucIEcGfLynWreVfLfRwlsI1U4bb3VgL+d7ENscBXqQ95b6nwT7NLyp4bV/4YL1Gk6cYkDlOCqMr59Qij2h/ZPKSNWkcGbtj6sgK0gFcEtZTq87Z/4Q/gXEcDImWYdEG5SCLBTJtCIpGpQZ2XwsST5WVb+M/JicfQBnHJLzqvvlwpjMH5SF2ajJcTxb3nEc1YmnmCypyS3JKZLlMVlRkntI1vTLZf2yYUjeyYhU5LZW9svmkpxBaRPEZGu/vKsm9wA8NXlHsENFyjklef1y5ctwFc7gjs7LkDBwhsRHvecNiHn0iHRvK8kdlF0CdbOUeYpjEh6Qvpq8krzDsneanHgCixOPTz+KC5Orj6FUkby2SG54AtPU441FcnO/3LofWg5jJfsSbYa2HyWpzNw4JPsYK/L+oyV5B+lY1+Ee3E/txs3YQcMB16KI63NwPRPVDTTZTbgINzMWbkE9fXk93bANt+FK3A4T+7CH9+twJ+ncS0p34QHcjUf4dgz34XVwIsODUoCHZA4jbhkedtzgIApOkSBt7tJQ7Pxj3tNE5+MpJsbRH7LjHzQZOIkaPm/RsOMUZkJLheI6A3EHsl14wKV+enQIpQXJGQZxoNzIGwOlSQ9wEu2adGevkpOYneKHMgi3Gv0TSXZNImFPpTvRGT5wsIkP/XLPQSeASVfuSug2nrIfpdc+RsYed/TAMF+nEcIlR9CZoFhBOIU7rZIOF5MPFsmHiuTD/fLowTHZ4cmpbtWKDaPlOhtMq2QGd22bPyBPDMrH6aLPjEFjlZMX1LODNtfhHnBPl0+wGjwr2lj489kVHHWy5DH5bDwdSbd8jk/LkS8vIltekVflq/J1rn/XuX7fuf7Aub7uXH/sXH/qXH/uXH8pvyaFzVT+ciyU3+Sp/4mzUN5YVSK6ZKt3mc37b7nDAO+/43uTrJTf8/1y6ZE/8P5H3t/kejfl+TNK5C9yQv6Okv8DUEsDBBQAAAgIAAAAQQApT8nV6RUAAAoyAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1N0YXRlbWVudHMuY2xhc3PNWgt8FNW5/3+TTWazDAQ2ICwijBAh2ZAsoqIm+EhCgEBIQhKDCApDdpIs2ewsOxtCLK1VW9val1pfqNXWqlRpiyAshNhKa2tba+3Dtre1vaXt7dO+39VS6ffN7ua5CcFb7+/+fsnMnDPnfOc7/+99Zp9//dhnAFyslHmgIEuFS0M2cghTtxs7jUDYiLQH6rdtN1vjhJzloUgofjkhq7CoJRdu5KrwaJgEjbAgaO4MtEbbzUggGrN2huyQFQl0hiLBQFPciJtdZiRuM9GQ3cSk+N0GIxQPRdoJc2udhbrjoXCgrTvivAw0xMxgqJXnlcsyUzTkYSoht9WK2N1dZowpnZNpWlN3NBoOmTGe5UW+iukaZuAswrxMzNnCV5I7gscewmXeENrrjKjDwywNPiGV02NE4mZQFjhbwxzpcnXaO8IezMU8FbqGczF/jBWTcJixnWaMMTTCYYJeOGKtogxrF2g4TxZSbWeuLX2LNBSiSPiJheJCT6/NtGSsOxLY4IxwKBVrWIwSnhUzo1YsPt6sRmdEuYoAYfogTw0xK2rG4iHT9qAUWXJZquECXMhEo93xCtmUd9SmWtxYxriGbCtsiKRKw+ZOM+zGJYQpMdMIbmm1urpCcQZWCJZpKMdyhogJEi5JURuiiuWje4pGd7nBqjqLYbZ6So3uuFXaykvFzdK4FQ212m5cSchuM8K2qaKSELBi7QEjarR2mIFOo63TCLSyKrE+BNJaF1gr3VWplooVhPLRk3gjolxmLGSEQ9c7uw1U9sbNiljM6F1hpl+YMQ+qBL8KrBKLW024cShsgziX105skaG039CcopZJWIO1Kmo1rEMdYfIwKRLcDEest8lkoUwrHKqo3FU+CQ1Yr6JRQxOah811JrhFB424xZp61rC5Nal+JtCCDSqu1rAR17ASjR7CFtBh2HXmrrjjgq6RGZs1XIvr2AgjTvf0wgyKoGIrIX/YZgqqZSsqtvFWBl80x0yTX3pgiCc0hznBpniM/ZUg1K6hAyFmoV02tjCDembkoXMMJznED4n/ycV2dGmIwGKLslPOwls7khGGawt2aIjJ5nOYk7VmrwdBxDV0Yyd3mTu6WbcJMzLxd42ssktDL67noZHurm2yCtV4sBtvVfE2DTfg7WlonJk17PXaZZC60wh3m/VtIseaoRtNjSgXiMrkcrOGd4gk1ZBd3RWN9wrHt2h4l3DsZo5bhJAMfI+GW/FeZsQhzTzPGqYhVVY4nAwaTPv9omQfGOaSBt972MXdpuF23MHSYSfmOI/TeOLyTLpY1CKk7tRwF+5mUmGLA1X96UkVZTC7kU4k7T9YI+4dpnyrDbvDUb57xC24cb+GB/Bh1mxxkITLC8+E+CgHLBQfEmg+QtgxUVCG6tv/cvWH8TEVj2h4FI9xzB8/6HCkZztfaYTCZnCEAqeYKbpGKH5cw+NCLjdkp9KJSdiHT6j4pIZPSQ7jnzjPHAtaw5bEgifTvsJZsLkjZvUY28KmB/txUMNTOMTOzQgGJdeImbYtLM4ayuLADN63ikSaWsgK1NRX72o1o6KpKo6y6xjLSTuBZsjYY7zEIGSpQY1mW7dthAWIpzV8Gp9hVWljzHjbGRAb0jNAmBn0cu53XMNn8TnCzC6j02Q8OO/aEIp3CDJxw0mIFmYSweguYeXzwsoXCIvG5yFNhBkgHJeJX9LwZZmYbfSwLN34CtvdqupmN77KfYFQpM2SFOtrGr6Ob/BObTPCwG+d0CqZHPRpDKCgImL3sCZ78BK+peLbGr6D/2IgJjaN+Wu3rKBIYsIr5fJK39PwMr7Ps7dZwV5CUS2LOtBm2OyWdnWFA9uN1k6bZweNuLFNKKzhVp0VNDnV+W/OpNZyHpokWuPAdQI/UvFjDT/B/7BAJkiLV48a8Q7CZRmFPnGOfsZ20pniKNRq1gSFoV9o+CV+xa7esJszBOzUMip+PY51NEv+1mBwciRK7OWyhRXoFfxO0qjfS1gaTbBGcpsG/FHDn/BngmJx+FowduAektT8FX9T8XeJ+By1zh6n5hDX86qG1/BPZ3d2qJ3Dj68wcxwTdvbhXxpel+F5tml2NluVZnsoEmF2PRyKSSVFoyxyDU9Cehn5Lg6fESNiNYe6TCcRWpPNVjz5H6uu5lJsH7k1ypXszZNkQnIK6Z6kkUaTuZsNp76tzTbFsBeNxd8IDy4E8jSaStN47ahlO8gTijPFpExCKi9ao1I+q+jgVmot2aiXZmh0luwyN8wdTkqg0qyM6XiSsBmLWTE7IJu3uuMDvsxNswnnNneYuowzIkHdSfP1oGXaesSK64ZjZh6aSXNYUeicMQJLi4fmka7SuRrNpwXpNDTOqwVWdMeM5L5zrTYuY61IkCGcWbgmhdawQQ5k52m0kBaJRVlSF9UUZhp4JklDI68aC9rlHiriPIj8hPPPeLJKiwlLznSah4qpVKOAmEG2k6fl0vm0VKULNLqQLhojpidzW3EKbBTrKhoaqhsJJadzIkljZL2LSppEF7PBbqr00KVUplK5RsvpMla9M6DBOis5lGT3vHrhpsqJuzFOm+gKja6kCpZilxHrdPziRGdnjJFB3Owmrh1J52daqdEq4uIv22Yvwv6wMKP32pSJ0G5aw3k6rc0cbDOl5m5axymnHWc0uuzBCtNN9Sw/8dWlabdmlzqiLLWHlCW0XqNGKUvcrDW85e4uL7KombMHukp4qJlQkuCmDYRIKK5ziqe3dvAbM6gbbYylzp0xI1KqN5o2J+Emt209zlFCb4tZXfqqUHyxLobNyZdu6AOc6UZcj7Pdm2LzHdxIErWdTs7QusNxD/pojpu4FslJFf+0WY5TeB9dhj2JrqMtKm3l4EBG2kc5rq82ZLNIlp3JAcTAvHImi/WTKEjs0No0apeqbM54Z12sYXHeuRcuHBe4t2vUKcc+nuiQM5d7qEvi3IVuzBHdjGq0g1jBJ/Vwxra+24z11nDacWnmBH9EpZlJOlyOUVyA6CZsnNC+zxQbCSfCeY9Gu4TzbLvD6omodP04ZUGVI9Fc2k1vVeltGt1Abx8jFxssIgrqu+Nsp4yqWtVYXdFczSaXGZbRc8q9DPFxL3LkotI7uG6idxKePqO6KY3GG6+bJijE8c/9CiqSId1DvfQuiXzvJhgTBuINptccRW+l96r0Po3eTx8YR7IbUqeXOUmjJVyUKaMfXy+Sxxl0m0a3i3fKHfAMbvoQobbwilDRdYU1dU3Vjc2b7eKauub6zba/8Ioy/tu66bqt1/q3FhXv5sb8TdfNv9Y/nxubNvdceW3x5m1FRc7Iy5qqa6urmrntZcW9Sxze3ZI+1GT273SvRnvoPoIWM6Nho9VcGYrZIw8yxy6JMtF8iR7Q6MNymJITsldxaZHLjDyk0Ufoo6zfdfXNWzZWN3O6OUSBYuzxdwUajDjjG3FIfEyjRyT3Vru4bDXaTQ89RntV+rhGj9MTnMiMMVcmGHFWXxbTBUO3wOjHmswd3Wak1Rxm4snp65KTWPE+QZ9U6VMa7ZcNjFpmXZq4q40NyYPD4qoPcjInLs1x4rbRZeoRuRhhCeS9urmLPawtWB/S6DAlJCZZkbgRinBGdvbYTF7jRa5UCyew3k1cVU9OJYtiTt0cFZ6WM7fUM9fT2dWNjfWNbnrECw+Ou4mL5CxWIVn38xp9QWTsScm4IhyW7i9q9CX6MlMJm5F2qaI4Pa+RF1/R6AX6qmhn9zbbEatzgJZJhbycxvNiX2dEGuqbmt30TamAJTyLd/6WRt+WUDIpveG1Zq+buDbdySUBoxXT2TKc4GpLcAwNxEcHRUk9S3WhtaJSD5phM54KlMls2WrjyBoTuOx4MpjKiYJdpiePzoVaqM252npXiOsLzuFZE7+n0cv0fTlCkcTAqQsmWPUWtbiJS9cfDqTpjmT1UMRhqskJ0JwPtHNnrHd3qh1LtfU2k1VHb7NiSfZ3O0WHvqjUv0gfTnC3c6IysiRIvqqyusNBp91uxvXCsCFBWE/mBrtZWuLRHO2zi4aMTfLAaCcHlvoL2YtHeOhugTioc22yu87SY3w3i8TSTmj0I/oxGxOrXDQUdjLRMa0/gwWrxEX8nLE84dqQHIe41lU0cjo4OX1045RTbBsNFc011XVV1Zx0rmEpNa2u31CXxTVjA+tjE9eIrPAxHrd6ePxZPkFPPDIiXV5OWPHGSA0NpUJm/Xhf+ZafQWhdvqlyU+XlDs2l435wzMCpTHqocDxOyscleVrUxg5wqU93p/tIV9TCsq9yDm/yakMRs8450G+WQ0jCL8Zl/Q2BeOYI/p9A4G4dOMxdMca3tDM6oSes+Q+QSaHGphaTM4NWx/aHfSKVkybhfzJD0drJ5pKSnGfgdIOL9n8OO5YeeDN4OJsmlRF/IV/7hr6FjEnuqv/s95ABmG46kw8dqVlje5t06Tvhmj25ucNv8ieSN4tvLWx0bQsaBWwZBUsId/+/rFjEVJczzeSPSTxNVndMkmRR+bzBX4uUCmnC1ErLinO0N6LrzHiHFbTzchS3R8lVPKoyiVNxRSMUDO4hFNlpdZopiSQ/Zqw0WlmPewn3Dg24qYFJoqs5BwybdkGtZXV2R8evcYZNbO6NZiqSNo1GtWg0iSojHG5i71buVqYQzuO0qs2SXyvYQw43aLHe0xGSLMf5HFbqVqZyDp15KL/0EuZtYTG1ceCPxEsk0SuhLaksd4uT/7iV6ZyWkk5uRX4aI3kWSeInD8kPsHKEauptUrUwyVmcMcSMiIyfLY+cXRLLYI5HOUeZqyrzNEVXziXMH7W9WkcVGSejLS2BSV1DWy+8+fKY+MvkkuPPHU+GU5HDqBRwOqycpymkKG5lEeGcgvP1DTXNq/XC9VdVN27cUrPiskVVDauq67bQoiLdrRSx/6ZS3QlyevKcQq9v1BurG2orqqo5YdWNoBWVNN6tFBNKeWzFaY6/UgWJ7cwp4cSASktL2TPUcHoaqwobti2f2LOdH0BwoZL+YqWmSn5VuYB1cUJnCjLbeVCVZTxnQrJUlUsIc8cfynSTg7EEbigg+gnXX7Ppp7D4+WecuCpUx22ufvl5Nv2cfjHQn83tX+L6gfav4JUfbnH7Faf9a26fN6T9G27nYepA+7eQ8ksbaP+O24Uo4mev/HSK71P4P5t+z+/+wE/bmL8cvpf6j4D8iw9D9RcfxmR/ySFMO4yZcp99FOccxgK/z3UYC/2+7MPwH+AZRH/k63zeIVABFyq5NK1i6iuYu2qci5VYhFW84uoUJ3/iQuvP9JfUutfxqgrfl/WjdOMRLKkt9idwfrH3Iu/FCVy6odh7mfcKeehHxcbiflTxmOrU7QhWPjmw/lmQj0e1zMU6TEYdt+sxjwuD5Jp/5VGN+BxfZc3ZIGdNhQbn53Af0MKtv9Hf2a3wOHIhy9nVY/5DWNCHGkIf6gnrFvfhKsIe3MYPmwjHsaWuHwaz1FrmKnaGlGX7slODquXJGRUsy2FCM305fWhTuL29TPWphxAu6UOUkIC9BzN8LunqOYq3yLAbs7Bh76kjPlcfbiLchzl+HvtOoTVX+t4tDL1Ppn5w76muA86OZC8LWQLAJpbJZhTjWtQwyhuxBbuxFTfAwMMs7UfRSv/gUTpyTiJPRcvrWKBii4o1/PxPrH4NyquYz1d6lUe5GJfXUlieZOxuxx0pjPYy7ir3/yiNRbDOX5zAh8pc/biHIdnDULh82Udxn7+4RJ4SeDCNXxHD4S9J4KP3YW7qce8e5OzF1EFie08963M9B7/s9wnCXuhC8DmcNdChleX4sn05CRzwZT+zF3llLoeWz5VAf3qBZa70mmUzXHsYR+4fWKPkGJ4Bg/js3lM/GPniOXnxRWbiAO9zGq5BCPsRRQ9b5n625VvwHhxO3Y+k7n0pKazk8UA793bwU4i1rpOtIcwS6WIdjTCtKPd28JwYz4rivdiBu2DjIcTxcXTz0jtxArscKVVAex2zVQRV7GMRLX0NWp2K/afY4HNUuFXMZamlX+8H8cX9KpRKlV6bdBK5tHDWKDH+i8V4F+5OihHv43diQA3F3ue9L1ACLybwzUP4rvcHCfzQ+1O+JPDzdf14ZePiY/gNkHUEvz2KP9QxXpP78BeBa1+Zy+di/fyHAud+Uu6DBuZnIMAqmIu3Mhw3sIG+nR3ajTgHNyGAm3EZ3sHu4p0MzS2jeH2d5z6AD6dUrpbfCa2Xj+LUdMo2Kvz+PlLZFsijYNBMhZ2U0A/KU9JSy7L9YpBRabzSR1OYyeykTZE3QdPvfAA3MVn9zgcxpZ9mbswn3xE6+xm/5yjN7aMCBQkqZH3LSRFukichTMVizAkq+SLr76mfHKQlTus4LUvQJWVun/soXV6W68tNUOV9mF3sy82nquwEVWctPUo1Pnfa1B/fe6p176k1g6a8lF04WDXceD+W4QPYgA9iO27j6+3sD+7AE/gQDuBOfJ1l+R3cg+/hXkdhCpH7L+gu1oqTmMF2fcFJTHEaukrFr+EiNuzkXxprHE5hfQoe+UyYcpVFErb4Ps2fT7WsBflUl9SFkZ7zfscrfCQlol7Iz6l5gDi8xQP+jr0iOze+UMMxagIYSZfTxf4uNeiE4PgcpvlURkysmr2i64B0TelHH8uj5Qhd/Uw+8dOmo3RtH21jSbsFQUcgS+Qp5W1zeXHVl9tHrQpjlZO2bl/uMepwzPqAuCjhJnSEwkKEd5d2u/kUYa9FFm9bhGez8Li5s8zDNBYu7qfejQfpLT7PMboRkNtNAEvV8XDH6GbgCN2SoPdsGJRkJdsq8FEO0g+z0/0YLsQjHBYf5ZD1GEv1cbaKJ1i++1jLP4EH8Sm+7mc9fhJfYfl+EwcZ46cdyc5F9utYpWK7Y+4n8pLe+yQWcvtV5I20HY5zbvm0lpLnYg5pIq7p/kP0wXy6g3fTc4zuZDjonpEifZY14WX6fipQv8JUXXx/wJ+g++/DvIP0ID89nKBHE7RvD/L6cXijdByhJ59JDjlXmvl0IEFP7cF0kZ50HKMjgs7VPMjxMAk6Wluckl5lcUp4J9Ytzqc+1rS6knzqT2pcPn3a0YbZQom7n0l2H6PjSXp7T/WPDIFfxgI8j4sZw9V4AW34KrvdF9nnfA33ssXcj284iE5F9oKCk/A4gW/FMJtgBHYNYNfC2EnaUJjE7rNswgl6trY4Qc9NbXgE3uKsqQ0Jev4YvQgOS67iJwe48TjzvsVJ0bedFTUoSYFdyf9TPZJlp1C+nteVNGw529vX8ukbHEpfFLNxAC1YXMJxlHUsZTH0ksKgTRHk8+k7Arzo6HcHUZjrhOanOCE6hBm8m9ms9cUcqJbhGMrR7/DiBkf0ZSpeGtQcTv2zRAccjuY7usB7yKcfHKUfPkUPHhihJ6XIUlyOrmUrwnsdNEUFKZOda55zneZc853rDOc607n6lLN59nxlAf9Le6FzLXSufue6WCl1okc2JzBrlECO/L5srrIEPtqNh5Xzr/QpS+lW5cKcXOUi5WLlUvj+DVBLAwQUAAAICAAAAEEAeeroFnsCAADKBAAAMQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4kUHJvcGVydHkuY2xhc3OVVFtPE0EU/qYtbFsXKOUiICI3pbsFFm8glhhN1UhSLhHCA4kPw3a6DN3urntp5D/5YiKR+OAP8EcZz66EGkGFlz1nvjnnm+/MnLPff3z9BmAFlTxSSCvIqOhCN0PhiLe5YXPHMrYOjoQZMnSvSUeGzxjSJW0vhyxyCvIqbkBlKNdF2zA9SziG57ttGUjXMZrSqRu7rifNbSKa3fZdT/jhMUNXm9uRYCjWOqfshL50rErM26uiLybNSedQ+DIU9RjtV1GM0Ux47Ik8BjGkYFjFTYwwLLi+ZXCPm4fCaPJGkxum22qRBNN1GtIyqol5KRqzu5TMoCQCthoM1dJFDVrtWnSVLMYYkMc4biuYUHEHkwylq3JQnR73A/FLmXWJntqfb1G5pkDtIkMe05hRMKviLu4x9CcBUSjts4CA3lu8j7hNzlzpEgUXEG1fQYlh8UrSXn0whRdSkyjQGaY7ZOu2LSxuv/CtqCWc8DyOYfXfN/NXRNujnqm6dbrcvpp0xGbUOhD+Lj+wCUlJqm/osh7YZ+jZCbnZ3OBeEqzgAcNYJ/Bt5ISyJX5TmN9xI98Ur2XM3Hve+ItxDkN2UwThGzcIFaxQyf8fGAZ13XGEX7V5EAjSme1MUCZ+VyzRWKRofNMoxGNIXiGenMQWExvvdqEMhnny1midITuofwHTyydQ9PkT9OgLJyh8IpwGib7DlAFq4gwmkcMUeqlVBjBD2CKMMyaLdtNk5/TPKJxiYKM4Wp4/xa3iKAFK7J1i6uNGvCjHXiKE5gNzZ1YjJD6smAgqUSEaoTomSOwSId1g7xTcp0MeJmU8wuPELuNJkpWijGWsYoR+BON4+nz0J1BLAwQUAAAICAAAAEEAGlL8HYEKAADYGAAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3O1WAlcFNcd/t7uwizLCOsKHjHRjSERdmHJHRWjKCURswgNFItplGH3ASOzM5uZWQ1J2/SubdM7baOm92HbmEYTRSBtml5Jm6Ztet/3fd93EvN/s8OyC8uhTf35Y975/e/j7aNPTTwI4Cp2XgAeeCX4ZJSglCG4V9mnNGqKPtjY0b+XJ2yG0o2qrtqbGLy1dT0S/AzLnEMZW9Ua46o+zJPbFGuoXUkHIMFbhnLIEhbJqEAlw5ok39eYSA9yvTFtGvtUSzX0xmFVTzZ2G2k10UmkGKTEEFHkFkNlfAqbEJskLGZYMrW2xTSVkbhq2QEEs7SqZFRjKbGZ0S1lgJMI8Xz2LLtJnFouY4Vgx2vs10Mk+UoZ5+I8uqUkEjxNUnbXxufntGkad3V584GMnrDFla1qi6FbmRQ3m8qxGmEJ58tYgwsYFhXcJrEHDLNVSQyRlmrnQarrCYHhQsH1RQyJs2E2b9rF7QXxXiujDhHS0jAfoTsMi2vrpsGUox4NEmIyGnFxgYjOhVLLNrmSYlhZcDO72tjlfJpC5IOXyrgMlzP4bG7RvXBtUf46TZ5UE4rNie6VuErCOhnrsaHAJQuwiYMBVbO5ybC+qI6nEGfnL4CNuFrCJhmb0UyizDjXYmgaxYphkgeX2IYj+apiAucOOvxvldGCZwn3zy4zXFw71x0XMC86Hd++Rsa12EaSxtva27q7CoNo0kbbZVyHOIM/Yei2ourEaXXtTLy6XX7sYKhIaFzRM+lY2tDUxEgAnXi2hOtldAmMvCRBGlL1QaLNb8oomuXHcwjX5CnD5jGLeFYGeYzrSr/G/dgprGtmeAC92CXhBhnPw40M0flduabTNNLctEcYPOp0zrMsEOcB0sUeGX0CtEy1rs0oZpIny4hav4wEkmJVH+KmanMah2ZCCIABGYOgiCzR1JRqz0JquwDdK2NYgJbsUzQhVCdSMnQYtEKWUym+q2rrihG5CaYES4Yt6FRMHYgbQpNlacW0uBiX3HY6+8+PmxlWx0ye1oSrkn5i9pBp2LbGk5OrlmDgFhm3Cun9XE9aO1V7yI8XMATI5APEom7HxKHbZLxIHApYtmLazrFyvAQvlfAyGS/HKyZ5yiVQclDVak2lhfqpBpCeD+BVEl4t4zW4nRQ5dbojLZhTNFIBz55fWhAFk/tNfryOUPvCip4M9wmm3iDjjXgTOcheQ6WC0Jyv9ZYhxewi/+J6gjflrbdRWAvPaiqi5RC8uEPGW/BWyg0pZZhTXiPVCWFFhrMV3SY/uqiYcYuZ7ADulHEQh8j/jAGG2mKRU0xOCXeRDvKi0QHcTjJy0493EFx9OIDDeJcov+8WWXI2uUUB8OG9ogC8j+HGMy0A+YTnTf2Cow/IOCJ82U/pzLkr6sGHZHxYJIDyySRyHR8R60dl3IOPkHcMisx30ezayV/y4xj5QJIPKBnNDpH89wl73c+wvYhVFrJS1HKHcVLGKE4Rc0qSovXS2TU8m7pEWhiXMSGCZrFqtSs6ZbXk1pEOm5KJJXY/KuNjeJBB1gyLW9fzhGEmyb22FhPkDLId5bQQSvGQ0MsnGNYtSC9FtCDC+1NCC3FhrM/IeBiPkD7SGXsaqGuZBZrvcySwyW3KKyIjpSj5f55qz9RK/wjVcj++QA1ckmu0HCs8/SXKrilVjyWMVFpxnDCmKYO0JerVl0W8fYWhd0H8nYEMuapIRauzI97W0ktdy2RO6BGpnDa621qvb6XKXNalDuqKnTFp8YLC+xtn6nkTYV5R2HUVOVX8Xuf8987EcwRkzbRGeBaOC3qOaY1isb6xh7J0i5Hkos+g+NiRSfVzs1skYoa7a89K/Gda9gVYSoghDWZbBNFuztHZZ51l19mJVrcgr1nUZSuJYUJ19SiZfCBjiUIaKVpAZ4Gh5vlmiulFmpLqTyo1YlZzKcPmfNYLUtuCEkqPSGxZRJ3vr7mEoW8OlxHa+l/T3jSK9K64sjjF+Tn3b0xo7vs10GVkzAS/RhUarsjRjYl7VNN20MOjnQtnptQd3GoYNrVxSrqd20NG0qosxV8C+Cv+JuHvMv6Bf9KjbYqgqu8zhnlj3OGZbigDiujYqQEqT+XPHsvPZu6lLIFt1App3KqJG8ZwZh7xCi52j6T52W1mSc59t27mbouiaV3UQzcF8W+GtQurHz2VEv4rSuUTMn6D3wbx1LSrcxixUiLboZwxGb/Cr4PM+0xU1p4g4mTT3UHcWFnK/AFWxgISK6dSy2RKnTOkzhLJdpHXTJrzzv+/Od3jN8xdk6ebxs8qGA6odnhIscJ9rK/e6bSpXwn3m3TQtNaG3cYrvN/IaMlwtkCHzWzrEgt301FbqC1MdXHEChMMoam0syUpgFSLtmnJCovHhTpYHzZMB995DNFIscMjRia8n4pqjAwYFAZcLOMX+KWfLaGwZGEmEJifVVPeYhvCjGK+Taek1KIpliV+C/JPWktiKxguXJCmJbaSnt5zHxUvZecwLiaH9ADUY52DryIJhq/RzIN2mn89b95Nc3pi0/wbzvybCIpft3LzbyEkfl7Kzb9N82oszc2/A5m+Jfgujb9Ho2Fq5X30bYqcAos8AKn3FMpOIkDDIA1DJ7EkUn8Sy6KR+gkijXGs8qA+Em2YQI07O07XGb5Pf1dBEj/lEeAlxMLldH4ddXnrqYfaiA3Y4rLwA/jxQ/zIZWA9fRl9z4+MYy0jxCij/vYSgX2FB2NoGscWDx5C/bEcmVLnQqsL92OKSHpo05qA2+bC1dyHVkJs8+AQqiOh9lF0HIIcCXXT4CAk3xH4vEed+1OIbfiJM/au8jaLOKdG2kW9lUQS1olPAgSioZ5RPPdoZAy7D6IiGj0BheYHUeI9OkntXLH4MKrFZwycPip97rhrBvUKeiGCLB3EDlJqh8NFGUqDi9n5WUYGMeQy0kyMiMNLI6PQxpBuXl1GgGVVyBDk6ntykAGH3S7SdLcD54fnCVT5mn20M5FT1kZXWcsjof2jGHEU9PxRvHA2BfVOKigk+AJ+ittdK3a4SGsiJ7BkHC9m1DJLY3jlsdBrxcoYXj+BN4PM+bZjOcyQ43i7Sew95KB95D17HHwvWNC17c/o789huOxupi0h1uoHcLg39PZTeGecwAOR6ATe4/pidBTvn3KUrGI5yTxAvjgU9Iigd8Eedx1/XbSeQJbVj+ODHmJ6qTu5W/hcL5nsCEpC9zY8An/oXlIJuT25+yhO7Dw+zXwDZLpBXEZfIYMJ32msgU9CuYTDEjrpPzzZ4WnioHDDmxueJkvNvodpe77ckP6TdFSTXOluIZ5K6Ls92uAIdgiBhjGMHYTveH2DGxY1DSt8Y3jgIFYKE9GEpJ3Ax4UmP+nBziOoFNptYOP4tBd58mbtdjV9N9HfzRQ2za5f+BYjUk58UFl1+dhBfIjTtdFJBVdFc9ptoIg5lKUimCqkkvXgDViLJgedAnBlOWnnd44vCuxGBxmoDH029GjosdAXx/D4/Wg9Ps38VXSpmsZVdPz3Dvwf8EcHkJ50+JMTBhL+TGf/hf/gSXd0mnnEiPlYCStlEhhblN1hlXjSmYecv1VsqaMSD2GVs2VYzpazc9i5WPE0UEsDBBQAAAgIAAAAQQAiGNk9ZgsAAPgaAAAuAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUHJvcGVydGllcy5jbGFzc7VYCVhcVxX+D9uD4RIIzcK0ISsJO5N9gSSFsCQkw1IgRNKm+Bge8MLMvOmbGRLqVvdEq3WpNm1dqm3FpdoUmwkk2qYujdZqrfteq9bdqlW7psFz3wzLhGEJfn4fvHfn3nPOPfcs/zn3PXbxzEMAttABG+IQryBBIBFJhIzDap/qcKvebkdDx2HNFSAkbde9emAnIT4vvzUFyUhRYBNIhSDkdWp9DpevW/M6fKbRp/t1w+vo1b2djhbDp7saTcOnmQFd8xMS1U6P7iWscRpmt0P1qa4ezdGrdvWqDpdb17wBv8OicFTIZ5mCeYSl4+JNTfX79W6vhykdlYa3S+/2pyAD8xVkClyBBYT1kwUbHg8r5LLII1xNmt8Imi4tp6Xfp7FaLQ2NtZWEjTHUmom7zIY0LJKWW0w4lDe7g81ln7Dd7QJX4ip2SEDalk263Dm9fcpSkI2lCpYJLMcKwpYZFAyzVXsDZn9OeNxsKUFYUNVWX1FXW9luWau9sqG+pnY3YdtMR55KIrt3FWG+FWzBgO52tJiaVqf6bFiJ+EyOzDUCucgj2FSfz91f4a/1ciTm5OU7x1m6gl5XQMZbi8GrNZFf7JMCFCooEihGSVQIjUeoGfQ6Dph6QDPZmp16n97JZ9ybN0F4peF2a2GBM285USun7g+UpWIt1ilYL7ABGwnzopcJyXJrNWDw9ouizlQbmWcJm7FFwVaBbSglZE4mISg9qr9eOxqwMvOg5NgusAOcqQlea3rBqOwJ+WzFbLlABXaxHp2a32XqHXz6vClOf3Cieuwh1qwK1QpqBHZjDyEtapVFatLZzRpvPz/qaDzFvHulXfZFsfGCgjrCFVGScqygSYUTDQKN8lDJ3VqgVXUHNQVNhFVTpdE++aMmGAiamg3XoEVgv+SO75bbHCCsnlXI2tCKNoGDuJbtLI9kYVhW1IkmWCkVh+TBrmebx1pX8FpCwexzxYZ2dAi40Mnx6Y/kYBlvPtd0kwK7BLrRw3b093sNb7+Hz5OZFzN0Dwv0wi23DjCseAhXRdGFZx3N1qssEwSvgAF2fkJAk+HdNiMUTqlozARvNLVO3aUGNNbOhF9BQCCIPsLiKZRi1bt0t5Xe2/Kmlzj1weReRwX6cSMhpYtrWo1uytNFZ2yDTwpU3WyHOLxe4A14o6x1ErUIy2ID1gSsuglvVvAWgbfibVFZPiqWA9cj02pDzGPERKAxjaT0dwi8E8fYHoZZ7fZzFK3JmwwJMVBCwbuimgG2ie7tlmF0s8B78F6JMapHuxRjwmRlyXgfQZhagF3OupR4/DYcxwcEPohbWRfthqDq5vBbGEuXgzYudR8WuE3aPaPDNHo10980KkrB7YTCGboOlpcTaT2sVLpT4CNS5cQ+CR9y5mMCH8ddMmCtJmDbXFIr0gEcxycF7sY9jBOW+IaumY0cMZMNJ/Ap2T4MjMfpxPXZzOS3SkD+jMBn8TkOFl+QI3RrjO1n5XUJt58X+IIEzCQGzH1av2w8Tgo8gEGeCnuDkDs7a7G8B3FKQUjgNIa4fs+mQSKkj1alSnfQbyXx1pn9UxXNw/1T0C2L3RmcVfAlgS/jIW7y5iKE48ZrdEr4z42pxqSyw8lzjrBkKsp6FmbDw/iKwFdlVCbrnWFfynb26wKPyl42aVdTw77qJlkwvyHwTTxGiDM4slZNHVljVVZW+McFvo3vcIAzlHVKzWPXrVjF/buyYh5T8D1mG1/l7tQVNE3ZXVYf1VxByV591KVZYGPDk/iBwA/xo3CZrlSDEmsWR2FDS49pHFE73NI+PyFsmso+mmkapt9REQz0GKZ+oxq1kyxPP5MG6ZEV+hcyeX5JsE91PO6bn8KvFTwt8Bv8lpAd80Atukfbz3ccTuG62vr9LdXNDN3OaUnLpOBnBH4vpSbuadjf1CxV+6NU7U+EzZeTgePF18ZCb07BX/E3Bc8K/B3/GAXhMI3hUt1s14SmhoYWLhfOS5csOHpO4F/4NyE1YDiNI5pZqU7E/YnUMSApE/F4XuAFvMju86i9Gmcy18kDeqCHR/6AyslyCb6NAlEsfGvFyzKaXiGUx2SZPeiysFdxUcEI3zqJRntqS5rT8HZzifappl8LjxfG2mwvW5fiBSVQIkdpwKjT3W6dD5OQt1euvUqKoGRKsdbCPFLQ3pjnuolS2dMkxvvmqfw6sRrTPEHpsqwlah4flyaajw6FMhnfLr9dCvdwhPxZXjvzW/mklYa86KQ7da9WH/R0aGaLzEcuG8YRxt205oDq6mUYiMzaxrLOr9CVow26ddCxFbZ7M986VYl7hLti5+H2ySbcOeliEYNoZoLLaAR4y51l3IXH7N5iasgtjFv1dHSqOWyenHWEvrn3tXNgDHuYG6JoPdZOEd617LDwZjW69N6CS77AlEgWhpNdhhHgRlf11WkMsJ3+9CRaY6NcylMoX1ABFRJWjkvXvX1c8h1Oa3/mULtUF18+ubdN9Uz89fhElSJM4Q32qN5Ot+bPcRpGb9A3fU8TxWj1V3NaDG85PW/+5NVK1e1u5pt5WQYVT9Gc1rK1HNyg0lpBy2lFBv/hVp7bKOc2CVpKyzJoC2HHXCJlzOEZOJaeSKUSH+7MoO2E+v9F3GSLs8I7bXQ1lStUwVhPu7g1m2SNMG0Y/mtG3Xzi/+/mCPm10zesl7osmaoY2NxGd8n4rYOrhKj1erkCulW/X2MQ200ovqzPb4yZ4c+EIvp7WKJlaYWcnCwzYxCXlFEUUqghZuszi7sG5/fEH2lRblaIe5bVs/KNQvsJS6cn5QY0TMw9TTJfbMFtQab85MujTPkVkt9x8lLA70T5T1dwVV7Aox38W9LbC06DCgpPQSk4i7S2wkGkn8bCU8h6gBeJFlqCEvi5lJ/LkILlyMIKXlqEXYiXougFKNzJgjYNYkn9WaxsO42c0oTCM1gNDCF/GA5CaaI9cRibiK+F8+SIQfsc1pYmFTyILHvSkhCuHkYlYRgMj6WKXQnT4ik5smidpcmjolPsycOol5PXhNB8Dq0hvGYY1zGjzW6LMN4iRxZje2mqPTUEtfheJA2MPC3H2jB0jrAz8IB3vCGOH0eIbyCvA0J4E4Xw9nM4XiqW3I6VdnEe2ZLn3Zm3hPD+25FREMKHxkjsKdbaWZxok4M77EK+PjqET5zGvcP4dDwODIx47AlS4/ukNsftKaPT2QMXn7UnnJQessx8PRbzczWbeQ2bMxcbkM834AL0oJDvn0W4B8V8TSthZR18IVmL81iHJ7AezzDlc9iI57EJI9jMnctGlreFsrCVirCNHCil9WwLKd2J5IvIVuRflYLNr8ovsGt5cBFbFTjDkxewQkH7BdQpOP4iVo9gEZIUJCs4RGOMwMusdRZLTOAgsZMVZ7SEI+o23BgJCydHmAyc8+zj+8+ji1/szC8S23jY8tshy2kRNz0cwiNOKwQl3SC+xlFYOITzIXyrcBhPxDFJ6yncP4CldUUhfP8R/PgOJBY9zBytbUP46Wn8nFcH8atB/G4If7BizlkYCYaqwsgmT9VJXZj/z4P4Swj/PIP/SJe/VF/8KJYUs/8excIi+R7ChRDFDVHSENlODowMD1HaSXBTIj9z8h0q7LCdSOdnOUd/Ba9UopQvZRWoZppapqpBI3bjOuzBYezDzTx7N+r4yl7PejSwAxsth+QiaYR/xlkGPg628JMXIPj5EtIuYB6b+hXUxLJ1doZNVrFINq9jy8tsnlcYooyCe6EkDCAh/r6x2Epi5YESa0vOe1FOzM6FMcJ+JS9LgjjlvrGsD7PksjNXWmJWUY783o8EWs1zRVRC66zRetpAm63RVtpGZbSD+SupmmlL2TIZVEN7yu3IRjvV8tuJKtqblIITtI/qkEX1PN9YbucK2k7XIIWaqIVaYf8vUEsDBBQAAAgIAAAAQQB3cwSU3RcAALE7AAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljcy5jbGFzc7VbCXxU1dX/n5uZvGRygRBAGUSMGjCrARGVBBEMQSJJQAhEcB2SRzIwmYmzsKjVqrV1X+qK+1ZxX2FIgvrZWpcudrO73Wv31u5fW6vwnXPfSyaZTDKBfv0B8967755zz/2f/c7wxX19rwA4UfX4oJBjwaPhRS6hcFNgS6A6FAh3VK/YsMluixNyFwTDwfhCQk5p2VoLeYSJZlIiHgxVLwvEOpsC3T5YyMlHAbSFcRrjMYFwRLu9pbqtu8MOV3dHI1uCsWAkXL05GG6vbol0B9tizDDYzp8TGlPsmFWtsJmoUYRJBG+gvSsYJsxqjEQ7qgPdgbZOu3pzYOPmQHVbKGiH47FqM6N6sXwa0ikah+BQFntrNBi3o4TixkyCRBPh6lYzw1D5NabhMKaK2t2RaHw0qlVmhqE6XGMGjmCqkN3eMfpajWYGUx2JoywcrVEyIkaxeCBuV6+WT2YdN2DJarM0jhGi3K2BcNxut1BGmJFiELUDsViwI9zFsFTXRcIbgx1MVoFKC1Uax6KacNxwFCNdXbxkm5nuUq2yY5FEtM0uadnezRJ4W1asbKgjHJ9BB9moa30oxRyxreMI55SOTYsHs07ZWkHoeI15OIFgOTNjQxWSCaBaCycRSkc31ZXRSLcdjQftmA8noka2U0soG+N2HNFO1liIUwi+7gFmhPKM5pJpYZZzMWH6CJtZxaYSywMrKT/eGY3E4yERtR5LLZymsQwNQwwlk2GymrsC0c0s03GljakYsDoeDYY7astGQrFJaFjJi7BcUGkkLBurkkfluF4iTTPhyBHxYS8MBdsCvM0mrJS1zyA8duBrZ/S6EYUzOGcmHxRPskUOxyBWa7RgDSEv6u6EcPTI5tC/3doCtOJMC+s01ku8HjckdrIW20J2IGrhbMLsLFg0BmNxJxKv6I7zQgzlWciRj/M0zkeAoEM8pYFjTTQcCBHmla4vywbwMKYscBs4VtkaG9FBKBmLhthNQgOMCHZWvQ5f9gAk5UiSCMXZioPYZGGzRghdhOoDpGdNiszsLizxMaWZ1nei2HJ5WJqIJ6ISHiPotnCBRhRiAGOg4bTZYfNqk3mJ9GTNUSLBb1I2URcJhXicESlAHFs1tmE7CypmGohH2OsP6edipje446y0i3CxhY9pXIJLCUXDp3CQ7QzEmu1tcVMYrBeKyzQul214wjxs4ROEiiwgGgAbHdh8uAKf1PgUrhIOgS47fY9uMJJ512hci+tYBpMdG9o50I+C+JpEsN04zg0aN+ImFrg7wWKfVDocwOEjGVH+9LAiaLUdlxVu1bgNt3OO3mxvXy1qmjgEYB5i+W/GnRKxdhD8pY2ZlMUhQpjdLWZxD1c/GQTNIJYP9+F+Cw9oPIiHRoj4TpQ7PRZhH8tjoNo2xxJdYq9njb6Ei72FRzgLjYZzPh7Goxo78Rgno/X1q1act2ZNwxKWZnTt+JjsCY0n8RRjZ1+QCITYjqZk2vd6mfqMxrNiJ3nxiCOZjyPq8xovCPZ59jbHoizsGqKnlqhtm2L1RSl59xAmpd4tjkYD28USfUgipwB92Gph75AAy8qz8PKQGtlZ3ML/jAr36m67zYdX8FmNz+E1tu6OiGT/o0tHS0RMUytu1YfXNd4QXPK4qokHguFYAd7CFyx8UeNLMj4+JaJsgM070N7uw9v4ioWvanwNXx8l/dd18j6kzmy3Q7YUnMdnNLbRyWuLuJl4R+Ob+BaH7kB3d2j74hgnDg73Q8x/YyJs7Jv9nt8udZ+YmvAdje/ie4xNzA6zOy/PjM2g9mEUoZw8XLKK7ciOiV+8ix9Y+KHGj/DjUaBodRuG3DYXk02laa1J9q2MVabhQaEAP9X4GX4u63PRIaqYNHh9US3HBalAf6HxS/yK9RzZym5cOkIMWV+WJr2s8RuN3+J37JpOhWzyyZHp2yxLX7aIm8R3BMb3Nf6IP4m1BLcE25n29BEWz47UsEXEqrdKtfBXjb/h72zX7XasLRrcYPfXAU0jRctsuX7JEEYD+f4f+KeFf2l8IPl+7kHw4PAQCIXMSDMnrJgE7Q81PsI+hohzzOIQl01Fw+BlJRZwdUVESoJBNLJV8tcoShALYd7k0eSVhMBdaldki22RNWoLaQTLp1zK51qTfBwLB0f0TqlFfaRpnEXjNU2gwlF8Y5XbFltRW0bjacG5v09Y66MimmTRZE1TRNBBwdcJJazF8VH2gWDUbo6EmxOhUBFy6FBNU8nPWHB5zawXZXb+wSV0JvtaGbXbuUbm+p2jJh2maTodbuprwaphY5qhZyCT3NJER2gqpiPZRaI2O0lbMJTJRYarlIE8WlMJzWTKrsD2/riaEab1opRjNJWadt5xRR+VU4VFlZqqxCyOytIZMj/WRkciEG23OdjXU7Wm2cbuglywh9vFxI6ToZ9bdDwn+CzW3WxvHbCWEzSdSCdJqxrg3tOU0xyLBm1DWgI5zPBRDdVatEDTybRwSJXoVOHSNPgiG0XLgQ0CY+nIhcwQMuY8lxZxjUTc9J6cAcFMNJnGytbmEXfFKIKH6jUtpdMIh3YFNtvc/rPKW4PxTr5jbwnHTdWeYZOZKlCWrkFjHp1OqBnut2OEmgPQ29TIMZ+aCEtH3OQB5mEv3inixpBb4u8St8Trs+fRYfKPOa1GaLWmFuImdmI8Uhfp6uYKgidzD91hlD1YteJKiWjUOXoZMpOFtqhV05m0Tg78pHjgqJa5bhjIHgV0Fp1t0TmazqXzuMwYy0Icre1tbbZrG7JKfcaAkDFFjSK/yBLQtIHa2E0GgBCL7+/YyrNAkZrLtmVzR0gcrWaNjaIIedQp6AUJKw5C26MBILXwnUXIp5AE6K6UL44BsIxh+S06rIC66QKLoiyyZIjDRuEnITGuKUFbTOLZmIhJRBnasg4KGTW0TdN26VfzgzFelSvJOI+iW2LzxZo+RpeY1Ml87DRnH+5xAxktn4X4uKbLJFRbTmUoeZ6u0PQJWcsKxuq7uuPbRdhPanLa1zg3wOLeV2u6Rtw7N9HdzggUwSfuWUDXi3veYMqnLOeTB+CO9XQTN4x0M2F+ljO8FKNNkYQc7lQvZrcL2u21+XQL3WrRbZpupzu4RRkDDUPQFQizI7QPPct3ytoXaYf0uvvy6W66x6J7Nd1H9/cXBka+UyORkC3ZzNOyak390EzjvquVtPSgpoeE1NMW6Wa078YToobPaHrUafrC8ai03EVcWD0m5vo4YeVoHZYThNMEzmLBouQnJS9x2zU7S02Qzpkt6Rl61qLnND1PL7Dlp0TrCkajkagj0apESJpDz/L6lS3ca2aqkl/3MafdmpK0x9j6KjsU2Cbwj9Gm1xdhHPVq6iNucHMDbRITCWf8/wSPU4OSURNddtSUrC9reoW4PbY2RqL1nBO5sskYQwaRla0twnjxkwn4DvcD9Jqmz9PrjIXTF60cVJUsO+DsW5fGo78ZoDfpLYu+oOmL9CXCvIPiwmBuCYQSor6hxz6m+6K36SsWfVWKq69lP140iDs9h4lw0kdkapnoG5reoW9K4xy80DZncQ0++jZ9x6LvavoefX+Ir7lFDavDCLpio4TThsElTqq2K6IfaPqhHJcVDa3Y60MxW5b4saafyMp5XHGuFXZFKKSfSZXFTeyhpQ0NDRlqpyJMpF/InF+apTNN8dGv6TcW/VbT7+j3hMrs9dRgk/AFw2InMW7UCHNkcwdCz8n8ffqjRX/S9Gc5ypw0RIkl9RJkWM0ddny5vV3m/lXT32RiHg8ZECz6X0JF9uq9xP1yZ3s+/Z3+qelf9AGXP0YtjHimY88C+lDTR+LzvmBsxcYmEzTEx/ZrBTkIKug/IGLZJB1ewTQqRyuP8rJ9dJuW4bTRq+mRK8Ch0otvK4u9ReURpg6xzEGNOXuv8mlVoDS3u4739vfyyw+2l68bxKbfedV4NcFShRrXqoms9APmMFLGHNMRvhpPb3FHoCZrNUXcYVw40ZUyKJ86VE21lF+raeqw/rM6s0pTIM7RMKcrsI31Lp7QIFwOl77iS6LVbwh6xVodqY5i9Jzjuf8YvSWD2AygV6JmWmqWVsdI6MuG3nAOnPbj/UcgxgViliob8mXl0MJleVBO+PJXc6kTcOrjJUMtcEEGE82WxxfWEhZnZzPqIbTweOK/8B3iQX1LmO2XBGVr2afrInIIN6ExGLabE10b7GiL02iPYxnaNjMG7rOvvr/xYd3M7Q9rBpmBN4SZ6d9VZEBQMJqV0VmGDRFUsD3t/MuphFIsRl1JJh6TfgY64swdpdnVf1BmNkLc5mUXDjvFHAGxq7JG3f9cmDGFbcL2McB0gLVJGg4jG874UKBrQ3ugRI48S+bMznLqKc9syoNp5hPWZC67/yP5xXz615E0WXKSKS0PsHcYKpdTK3CxzR7gsh44cy85MfU7ixFa6UxleyZOJ6RS+iiIjNE2JvSzNxmyZJ585z+IWUsn60ACyiip0QTSYZyO54I32xHqMM2n8eCwVZk1OA8crpU1pNAaOMgtOW6EA9mMk+dkGmSj9a02Pzxaak6GC5xMeKzw5BaFG9Z4LB4NdDfZ8c5Ie2xCrlrjU2tVq6XO1GqdYh0elVo+GN4S2WxXN5pFmCKwMdAWj0iFWdA1+OnLg2V2iZwFlgXC7dwvljRGIpsTGX1hBELzq6mDeuksOTpt2fC3dYFQaDVnvtpCdfYIX+02MFrnSs16nlYrVXOh/F3IhV2bjLVrtYKfctVGeerQqolf46kJXrXJR1pt1ipkzt47A7GlAVZNeyHN5NkRn+pWF1gqyj2HivWfFA4WzAHKORBe2o/4nf99xN3pWb54T0cvTyXYMyqLU2fzNcXE+9wqqGzTarlqLFSNDNpFMnCxVg3q9ELcwzMulYGPa3WaWlaolvEM0x58Qqt6tbRQfTLt9xAHEjiY+VXC62qt6tSSCflqRqG6LtMXXw2srRt8KFU3anWTWijHvSGuhZj+00J/i1aL1amF6jZpKUaIpoXqjrRzjpF/ubGWN7lDGN+l1SlqUaG6Z4SD9gPPF7yR+7hPVfdr9YAU/b54JB4I1UUS4XihekgazwNrOxkaSz0isn5Gq5PVwjy1k1N1MF7M5lxMg7RdWcz2V2wakOK2QDgciRc7X3Dx+PZji01xOdQ4Kosj0WInhhYHisP21mJTrRdvDcY7mbWwkxO14ninXSxxLtoeOzZPPU7cqPPMIYtzH9IQDtvRulAgFpMyn5vOqgP6taac8rEfWOpZrgHHdrJJsAbuvG4Dntdf91hqF9etY3JVSyUJM0afyq29MxmzUQAFUqXIR5H8GBnyLdIxmMBj5XyvVAU/H4JDzfg0HGauM3CEuc7DCea6EKeYawvWmOv4QfSVTA14VRWPHMt3zyMPFl+7yveAyvfCWrcH+bvhK6/YjcLyqt2YXO737MbUcr93N6aXV+5C8W7M5Iml6ypeABPN3o25/Hjiuoo9mL8bC/Zi0boKv7fo1CSW5OzB6TW5/LZpXUWlP7fK79mDFbux6nlekFQ1fx4HzZ+z4cGxLOQcTOYRP+byho7HTN5QFW9pAU7EMpyE9ZiPEGpA8oMb5BjxH0IO/wHs8l3w9YIrKr4p3IuzeBvneJI4txcbFJLoTCL8KuK92EJorOjFhVy54yi++TjhVVzRJOSVSVzJ/67uxfU5aN25/929uHmdw/cWwh7c8ZxBUMSehlz+XMhaWowpjPbhWIRivm/BqWo2v2Etfig/gb7oAxyj5vCAh/d7nKuC43kHD6p5rgKq4GWVA1M8L0Oty+H1ZrJYdyms7sG9zw0AlctEwGn8dMIAaYv8ip6vM0VIh+hVPNxU+QbGVb6AzyTx+A5YtBMW7+rplPA+s14jm0WTEXYccj7EdAsP59RZeAlExepEB162Fg9PB20pT+K5pr14kWHd3bwXSb721Hj6b7y8eC+hJtef60J7ttwZbF+qsWRPfsuV75UevHoXiitl4POKp+b5vTvh9Xtk4E3FwGN66uXEKr/lt3rw5X6lPMDMJlf14RtAeR++Ddbt91vZRJP4Cb9Z4PfmJPFeTa4rKq/tz03i1334PdCDP/Tizyxmnj/PFbNK7oyYb9Xk+0XQQn9+L/4iJvO/xmRae/FvhZ37v1rut5LY7+wzxWD+AIOXhAETUw7vwew439kx5e6ivDegeWyqPz9JBTv3vyb7u8XY6tR1PTSxtY/YK3tpmkO6ihnlJmnG8wMqW8tWBqxiU1nN6mphH17DLrIWJ6MVYZyJT2EdrmEHuQ9n4xGcg+dwLnpxHt7D+aQQoJloo2q0UyNsWoGNtAkdlECnUf8yFOznEGNZKLDQZ/62WnjL/L0I+BDz2SoW86PvA0z9AGof6syMVmPecz+U/31x0QJ+MczQT4KSnwLwnVjrbfzOy9cz3SDTVGG00VzlQllTNYCkx2DlSdJRO8RSPAZOTwrOWT1U1m8Qr/HL6ZVJOjaF1iFmnc0c2UI4Gl1YwRi1ImJ2OwE5H2GCI70R2hF1PvvEz1hUY/b0ADPI4/F/llckaY5rS+nyhofKO0jAGu9emruOLdq7i+b10Hy55vF1D53CLiKDbyJ/Ep26E+PMUx8tAWqsSvEBv5kwK0nLemh5/x5vdCFrFuOv7KNmNv6qPtakWH+NR1YWs/T6va5si+XOFS5XooME31zXAyNJWtVHa8Xg1iv+OJ+QpHaOHP3L7U03vCjjEWPDi6MUCY7EW1CHrWyK2xjc7bgSF+IqNpWbcDEe5afX2Ry/gqvZOa/Bj3Ato3odfo3r8T6P/w034B+40aiiBrkfYbKjin1oZCuzKNeiuQ18tx/T5deSBcYKW4F9mGUm9hmjO22YqYn+fovfufrbxvLm8/gfyiv6qANokkBV4YRx2tRcxRBulu2H2d8qJGxUcfx4z3j6oNjmRBCvQ5ce4CKDA5zEK4qI7sslNiQplqStOzDNmLHlDlzIU5N00c79r6RinT9vF13aS5cT7sI0v9eZe6UZ7aGr+vVxvcQ3miPK93v76FpI4JjrBo7rnBDo96QC/FJM5M9b2IRvZV+4jX3gdk6rd6AWd2IJy97Bq8VxNy7FPTzrXn57Px7gP5/Hg3iTU+rbeJjBfMQoqQqe/TjDjQ6tFnX3h4ZWEx0+whKjt/J/oSpTCKjhfx7ldUPA3fLfvfjamspy7C5i1dPZ0W7cRZ92cK/cQ3fWeF+gu6p20QNJengHw+jtpUe47vN7+jijubFyL5Wv4ymzGDnPHnoihcAMU9M8xinuca6RnuBS4klG4CnO0E9zDn3O7Gw8aB9OE5MzIc8VuBY++bbDzbAL2awkWU57gZ4u76UXFSNXUF7RQ7s4s3p2wpPz1MCaTobeZXjnImdyziLi+Eccf51SpYGBkWxdNhBPytkOe2QvLym4nv2qpDX6rNFpKvmPN4S9rNA+9sc3hqG8oFBJ+e6iPMsVeryks4pe+hxnM3ojvZT4QooLU3Oj4m55p6ujYFWSvtxLXyecYMJbZSr8zpvi6aFv9dC7r9K3k/SjE7xTvFM8D8Ev5l45xcN/2Ep/yntga8fR8vIRVnClM/4elzreHvrVgH0/n6a1vVw9vYQKvMwae4Wz0+c4fr+GTrxukM2D+gjLiI4o9Enb5godcyuhUyt76Q/GKfnmL3xDf99F/+ihf+9AaTkbivO6l/aJIg+pcB+l1LhrmD6LGBywvRTjGVTjWbEdI4EF9W8sWkQsAPedrgBlLuYTyyv6I4E4vaKn0mC/jcHm1tclK3VtorC8ssIFGK1JpdKVdQsvxh20SzWNx2RUUfq8a5k7t96uIVzC3EWVp4shVPaqXN6ryldorhwU0kz2MCHtSLlzQ5qXS/gqvzepxg1Uw1VJVZTyMMckL0MhLkc9rnA9inVzuKXGpxe+LP1y1ThQ8OYYWad4POVJNalHHXI+X6f3qhmE89PhupRJm1Rz+sat9Hnn8cZXDHhAhauNSY4HmM2qI9gN1NHpiJ01RMqVw5fypC91FvvzGQaHVWo1X59AkWrhsbPUOep8cxdQG/ifM2a7Y50qqLpUmDnF3Tdb1HZ39oXu7I+pS9Rl7t3l6kqX7lNM51Bco651Ka53KTrVzepWc3e7ulPd7c67Vz3oznuY/8maj5rPx9QTLG85O3iFelI9vcivnsG76rncfHqf49/zufKdcLl6AVPVi2q32gP//wFQSwMEFAAACAgAAABBALCnRr5lCwAALBwAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVXNlcnMuY2xhc3O9WAl4FOUZfv/NJpNsBrKsIGwIcYFANrtJllOOoBICCBoECQQDtXWyO0mGbGaWmdlgbK2tPaw9rbVVqPawB7alVlqSmFCPHtJq7X239tDep71Ptf2+2U2ym+xmgz7t88D8s///f/f7HZPHnht9EMA6scEDF4okuGUUo0TAe1jpVyJxRe+O7O48rEZtgZJNmq7ZFwsUBevaJZQKzHEuJW0tHtlnquouJeGBhKIylEOWMEvGbFQIVMfU/kg00a3qkYRp9GuWZuiRXk2PRfZbqmkJeKJGX8LQVd2mHxWtE0yJYVMZ5sAn4TwZc5nZBbmYWbZiq5E2fgoUJ5kr63C+jPlMU3JU0W01xpz8MiqxUKDUUm1b07tJYE3rNCzTt5qYnZ8f1TIuQIB4mmrCMMkrgZzkZlKP7HVuOKRLZCxFDVHF1Vi3ak5H1ercaPJRVJbLqEWQqJRoVE2QLCWYk2zCl02FlKnL8G5XUo/afL5FazF0K9lHYssRQlhCvYwGNArMyoqFgNRlmNuUaI/AkmABTgyRFXQvr8J7FMs6apgxS8KqPHF17rUa3ZpO8VyDtRIulLGOQ5qTbXbM2NsOqQcrsYFhvVEgmKn2HtNIqKatqeS3bNDVtZdik0BZYkxHDy7GJRI2y2jGljyQnogeibZ6FFONCaxJC3Qyqc02STMKQoHgexDBVtZ4m8BIsNUwuyNKgtyuRnqVrl4lEo1rnCwRJdan6ZFmfuaOfIYDJ5uYV4cDpmaTDoWQVMiGunYG/qUyNmFHviTLxkGThMsEFuW92ByNWz4ItMrYhSso0ZVEIj4gsLVgVuRE/X5dMQd2EwAU22CX78QedvmVAo+/EJdn1KKmwmL/P1Fok7EP+wXcCrmQci2/v9jHFIcD0yXklUnDVigj2tHBDjsocN1MHTYJgi/YPSnzXiTjaryYku6Io5nA4vwGppRv4j51DWuvCPiCU7Kfy2BURgzUT0r6lXhSJa4Lgpk4ajHicdXRmWq1C90yeqCRi23VokrdnBuTmeDICco9VDS0KB+XoxdxCX0ydBgCc3NJpj5mqn1Gv7qzi4zOWZEnGNYdZF8dkWGCe25SN1UlpnTGycTKDGWpF/cZjK+upKXECQvJrD6/Q7F6qMJyPTwq41pQ/hUp8TjdyfIOu5Gd+FIZL8P15MRedYDIJl+jLQqFjRs4FK8Q8Adze5gjciNeJeHVMl6D12Y1JodtiRKLNbMaeTkc5Ax/nYyb8Xpym3qtZnGXoE4cnKTPZDO487xRxpvwZhLbp+hKtxpLlVQBcZBL9S3MdYAT4hYfivA2hsJtApufX13KhMCNiLMXb5dxB46Rp7vZ1uWZLSU1nI1xytzyULTfKeNO3CXg0mKT6MZb0ZQtD96N90h4r4y78b48rS6F48ssB4KU89FeavoCtcFD06uWFsE2fUDGB3FCQCabdptb1S4lGSfj1ucwbkbmSvhQ1tSaEsXh+YiMk/goDS+mwWrHCsScf0v42JTp1kH9vbjBBzc+zpPZJwT2FB7I8gvKNTWxvoMyhjBM04epRg09qnGG+qZo3M54HmTQDXIynmGIfFJgw4znjcNG0tSVeKSZuqimxgjnD+IhCQ8zZD4lsHQGNKRXLvyswWdkfBaPUFpq1j5V6XM+GQ4ynD8n4/N41BmfuW4JzMsF5oOl+ALVULtHDSTiik1DZ1+tFZj4SgjQbBWwezQrwLN+Y2Cvwyyg2YEu0+gLMJ1NYhs9+CK+JOHLMr6Cr04zte1Nz/LuLkWLM4ynWpXDqxSBe/B1Gd9wDFKPJJW4VYpvCVzVq6oJy1GjuaXVChhdzvuE/o2BVio/rO9Rze4JXOOk08aA0mnR6TUBCjqbpw4EehQyy6SOopgEXMee78j4Lhvj1g1b5UT6vownWINZBBZbobLUzv2KT34o40d8Uj52crk6UIYn8ZSEn8j4KX42bXYzfolrgoyNagklvp1cK5AbSxMUNTtjZINmDxAOfoFfSviVjF/jN3nwlBoAxyRQQXUZ1Mkumq55ZgvJU1x+J+P3XFyKEklbwh+od+drcOzSPzE+/iwQmj7u267lr7BUO5LwV4GqfHi6nMyi/G3TunXFTpoE85bsprIph6DpTW66uElgbWEuU3aY7uFzn88yv40Kjrn/8yGW4N5ixFT+64Cmq1ck+zpVc19qdimJUypxKVp1biMXt3aBrnMmep6hm0XMor1En1bbM44mSxIugfNy4Exg2eRpKYd05i6Zar/Ry0Pq8uAMCNihvrjS1xlTasabTM1qgQsnt5mZFULqlWluY3NVzapJpX3sLn0tVKTvpgJXszLvF1xBjGX4mBnLaca6erRmhcD+3FwzgXfOoWRbPW3UBaPqdqcxe5w238iMaPzYYhi2ZZtKYpdq9xgxq6JE+DziPDFXEvNkcb6YL7BkQqamc9AirY7WRKF0KVH66qGRurwv89fjmY5ME6UE7FD0WFy1aloNozeZmD5aWYT7BhLq8ztMiZyetm7qaQt9JLRRNWjyCv+kDpt/ymuvkMRCmmNFlSxkMcsrqqkG5irSBaPmxbGKYhz34i4vHqWo1DDXZbLwiHKvqKXuVKjlEMBImTomC8miVJR5RRltNPBGoyxKhOTlrizv1HXVbIkrlqVSYlMW1M6wldEgPfYqibWU+jMKuSTWUROf/irVyNRlrKBPAhcE/oIy+Phvo/T+N4D2/k6/K7GQ3n38901nXYoaZ52dce8f9J++H539TdjhrPuw31npG5xWmf4X459E8S96ewL8pQ3cERqGCJ2B1DGMskF4Qg2n4R3EPF4XDKIq5C8exKKQv2QQi0Onad9fPIplwAjqXCC6SEf4DFZ21NNZ1WmsHsZ6vuV3+4v9Jb6mIVw0jJZBbKebOzvCDaFRXA6kToexexB76aC9I+xwTp8N46pBHDpFugn8m56rHM2X0nC/kOytIe8sI08sp2ctwgiStSvIwpXoops3YDVupzG3FM/gWfIIW7qZvvxctAbYSBLkHcZLWsMj6KS5YpSoyJTDLhwI3zcucTZRAOtJ7gZUY2Paw8/R6c24ns6Y61OkD9+6jTgmzqKUl4fOwGYJi4fQP4LrBIbx8lbHNufXCF5JctJ39oaHcNPYpV0p773hOOrYkduH8JYMCt46NIS3Zm2N4lbW/O3pc0/m4X2OvmxJiKIMXEKWbCbsNJOntmAbWrAbW9FJb0lcSrP/DuK1E/9xMOKSn0WPhBvpn6ANslKINMZEEXngbtyVRtBaQhP7dVHxA3B1FLGZ5NV3uNDW4Q6Rdcfb7se7JpxaAuZ3BT3vHGdRmw5NBVsQJur3F+Fh3DOZqI2eJ8nzqXjWOZkCzGFPjTt3CB+eTHbVhNrCjUfSMitp5VOX++Sk+1eD2QynA3wrrRzgvdkBvrcjPIz7OGCeUP0oTo1lwlgAy1mr+iGc5hjTen/WySHaGTk1Hp5qJwU7ye1RzEOMIJ3AOhyhgJm4kpKZQ+JBkfwMQhQP/5SAFHtdXODSlt1E+hbTuoMhSIJGT+OBjW6WP4RPH0NluGEEZ104hjraW9Tge2wIj59Ald99FvP97oYhfO04ZvOR3+375hC+PVlPFbMoXeajB4uhoRGHKfV6CUCGo2cZXM+gUcI9C0gpKsNppVqIhZN9TohH8D1WYG4aLD9w4Tgk9wm4i06OC0sF41KHKSGserPwergdpBlupJUZzg+fxo/POihY4NiXm8+GMT7ziI+Lm1Waj572Vn2Dw2ce6+e834+fj+C3RThwAj5yn989iES43u8ewh9POSz9qMLTaSGVJIbTzE/+qKJyVI16KlEN9BZxBJeiyL9FwtNUUsRsJ2YVwkvrGhSLObS3QFSKRc7bBSIgFjtvS8RSsTz9FhTh9L16ERErnHLuEivxpFgNv1gjLhTr4f8vUEsDBBQAAAgIAAAAQQB3laXp9wMAADAKAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vQ2hhbmdlLmNsYXNztVZrc9NGFD3rl2wjYuMEgqENoSTgR4KhpaUlaZrgOITWSajtBgh9ra2dRMSRNJKcGT70f/QXtF/bzngyAzP9Af1RhbuSeDh23LTQsa3dvbv33HPPau/6r7+f/gngJloJhBBWEFERRYzhsib2Sy1rWxglyzb3dUc3jZLdMUo1YZm2O7XRcVvmnmBQyrXKUqOyzJCrHs9nLok4EgqSKk5AZZg4yq28w41tChGb1w3dXWBoHjtE9THf56U2+Zfqrq0b28MtG83HouXObeU3kxhBSkFacjvFkD68hiGcy28mKINRFWM4zRDXnTXdcYTGwLbkxLiKs1JCxfTJSNs5FefxHkNEMw3KKNPPRq6aUHFBrlIsmjGEJm0XVXyAS+Rpcdvt9QxYZ2gDp1VcxhWG8T2+K8qm0eLufd3doZ7jcsN1aENz/THz/aYMGKblBhWkAkUG/j9rLsUMYVbFVU+z8urS+p3KcoZs03LiuooPvYnlSrVCr1kcN2igibZwhRbHJwzJppgMxgyJur5tcLdjk8jhRmOOdCubGg1SVd0Q6529prAbvNkmy8m6y1u7a9zyxgo+79ltny9D7Z2mT4zymwz1dw26JVFjLVtwlzJbGbDVA4Q/koN/7ki72nzjVr/jwgB4mdg/4M3TmgUCjXJtT6c3+cFwlm/DWzs277fKJNaxNE/wmP/+MdzI/Se+i0fw/RdccoMh+k10YOpmx26JFV2eghM+zFW5jg7AbdN0Hdfm1ppwd0zNScWwkcQ9fK2gJktMnWHqNaRu7Ju7IlDOrzorvOWa9hOGn9+UIljog65yQ2sLZ6pqmrsda/ie9zg2nliDTsSjQZr3QZR5u13XXTEXxzdUtP2zorE47pMIVEJeGx7KaU+VScag3qVKbJfbnEq8o+DbIfeVf3apPAWnV8EPVEyPpYICUn9i+FJ6z/zFuE71eYSqfhRpedVQLy2vF6+9ELR0aVApv0n9ED6lMd1V1I+Rjco62T6j0U9QCAM4UyjOzGYjxT/AfoES+RWR8AGU3z3fW/RMUgtkCGEUc9SrIPQcpxCNKQgpmPe+I4eGzyW/3gWxnuFLcgv0o/8BAaV71MqEJgsHOFk4He0iUyh2ieFMF9nCbBfvF7KRLiYlOeaRm6AkQNQiOENEx5EiScaQpc85EuN8EOULJLCIpSDKNYohUzr7DPGHlHXhKaYAeuaA4gHyv71Cl4LJGD7KbUIpYzlAuUKRw9SmfJQZUjFCuh12vhQ4V8h55RWFYkBh9KUzRS8Njp57I/odrAYAuWA27QNcy3yU+bgwwHsm8L5LCvm9L/GV11axRu0Y5bBOKxvec9N7PsCWt+Eh+jzCd4tZfI8f0UT2BVBLAwQUAAAICAAAAEEAEu0HFncIAAAREwAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tlcHQuY2xhc3O1WGdgU9cV/p48ni1fjFESdpgOyJJBGMgAEwI4UAiySWowwYS2D+vaFpafFOnJ4O6R7r0h3ZO0pWndYoOdjnS3STrSvZvuvXfaJP3O0/OQJdn86Q/rvXfumd8959xzfd+jYx8DcK1h+OFDmYlyhQpUGqg7YQ1YkYRl90QOHD+huxwDldvidtzZbqAs2NBRjSpUm/Ar1EAZWBrTA5GuVI+2I6l0ciCeiSftSDprR/brFEWrMtpx4nZPxkB9tBhrxrEcHWn3uJpFe63CXNQZMDO0Th4DgeikU+1OmpzNATofULgMlxtY0G/16Zak3WU5h+NOL9+o1XZoc02wULKhkOTHfCwwsVBhERYbWFYqpqiO9eg0Acn0WmkdM7C5qP6Zxd0YlypciWXUlPBUrphdagVWmlilsBr1BlbNDqaB8j6tUwbm5pzMOvFEpNVKNddgDdaaCCo0IGSgdnI1Gs9w03zJbmIebIjmL1CuEetMrFeIYIOBOXlaDage7RxI36i7rWyCWq6bik0ulZoLKQ2FJMFno8ImbGYOdGXTaW1TXd10b0xcY2DeJHGvlell6H5cjeskl7cYWBScItSSTCRyCdXc0FGFZgNGqAbXY7uJGxR2YGdeRNTE3Unr/uSANnBFkVgaOmVLWhRulP0oT560MwLsHoXHYS8zP+7otOUkubfz86Dc59EJ503YbyKq0Io2Al7Iwvh7rUybPuW4tdcpEjcr3ILH06Dtki8PFkHQxMG8Qs5lZgA0IhEfVrhVwi2zYjE/we6U76Oy5dE8AIiTVMYxhSfgicKeSBDxvGBy6dQIS+E4uohYnx50octnE2ViWSt0o0cKyElrq9/Akjy2HFXc5YMl7kNc4QT6GK2jJTNX5LF3Z213PyM3sxjjrH5NI/2wTSQVUridnaGEbnrQHU84UnhbgjNrLO2fHxk4JrIKAzjJUAr4vIxLplmKlU4yV1zLikU8wekGMKjwZDxFkj9HNrAhOJNMkQwIoAxPE+yebuCG6ds6vZJmwVTS/JkKz8Kz2StiOqEdfchOUFA6oNEpSX+HwnMlo6q6krZjxe1MAOV4vth/gYHtwZK9TQ6J2cxL3rxI4cV4CfXnCnIf+9PK2fatUwRfpvByKS4zntndn3IGa/BKvMrEqxVeI+la+vSK2wyuSp9imG7pVOB1Es7rDUQKqmRmR6SEzijcKQ2psjuZZpcMoBJvVHgT3mygwkqlEoMG1gZnOzjqd8fijqvurQpvw9upLpuK0YQLcdFGd0ka5Ux/J95l4t0KZ2WTVxeTOpHMpm0rEdlJd+Oy8xXseJr9YwXeo/BevI8g91tOV69mtodL+VN4WnZW4f08ckIhP9rxAYUPYkiAt2MZOcuntd4JITH7YWm95wW5Qo5iMpIPd4iVC5KtF6X5TGFr4ZHerm/PartLkofRHGrb33bgMJNnzvhE0WElskS7uj3eY1tONq1lqskvpm2FlrfzqDlSvAamTT9F4phlKmjoYG9sSca0nPJxW7dl+4/r9EHreELnqkXLN0Nod6yuPnZrb6nCtvplozbP0lBLhFNpW+l08qRbhTOVkOuff/epLtY56RkTnzdw2aTKiZXJUW28rIpaFnUqYfUfj1n1PLzqOSFsLbb7l5DArq65nq5cOPWbuJ/Fm2V+JhUIbmRnnKAQ2PqmydmwZNstrjlfD8csfzsd79J74rJv1dIx14sgD/hdyaTDw8BKtWqnNxnLzK3EN/34Fr5t4jsyGn+X4UzaiNsDyT7tmcpNy3ssOT/YfE5PBdFjzCnda9mxBB2JJpN92VSxDC0heHAwpYuwH515BPRUtHDUaOcA1VyF77tDRcpZZ1ThhxxCjFCIcT7kx4/xExM/VfgZfs5xuEBF1IWRvljd41HW9E/9euD/H/OlL+ZMziw7E0512ElUfiXT3K8VHsRQHYZI+J0Qfq/wZXxlrok/ytefFL7krv1Fvv6q8AC+WIf7SfiHEP6pcB/uZ5Xts22dbklYmYxm2T5c4lSYdpawGcnDxCMGrrokdE08xploZlZmQI4ZG+ihjze/CizGKOo40I7xy4dzCMh1VO6Ecnd0n7w/cP0ed/0j/OZ9i+9+V/qjXJHr7zGOKeV8NoUu8DYQHoYZahzGnNC6xjHMA0ZwxTCWhMLnsbzxIq4aRbgM92LNMJqGKGTg4/xdzLMcWEA1C1HN+2MtKUuxhK4uJf1eruZMneZEJqZuuwdXHwmdR9MFXBsNB7aOYpsPZ7CLJPO8+5gzxdQodhtobRzFPoNMV/LlgEF6e1t43RgOgSB0+HD47GMPhcIjODLkBitezWeQwHJCsoK+rUQHVuEob46fILUWvkewycT1Jm56mHTgk+ijnHh5i/wzwAXkPJaM4LZRPMlANDyKmEDdKwYTPlxEehSnfOJga5hQPRU8tscBqXUVrMUcBHm/bPB24FP8/TQ+45m52wOjOxf1M85gnkAiaDxH0Cgfmmq/tTE0hueJ7RcyWGLwUsPlESTp2isMEMs22bPXjjOF1hEO0dE4gtOTsKzhFgHruU0Rvm9gjjRxKNiI/Xy7lflyjJdHjWtcmPwoW4j/YjWBwmf5Xc74Pkc9vCp5UYQYhWRjrRgKj+ENkjFvmUwNv7u6hUhs9VD4Qp1fystLiWWkCEdluHwY75iUk5ShHHlZmx5vk8dbGwpfxF13wiw/i/KycxOR5WQ2uZ5XwKd2GHU+KXRPfJfn6rJw4NwI7j6DgCAvyca8+VApdRtcdZUEooz6/NJGPH3bvDxZGOJ2DPs43daEWSJ3nSmhqWFcUyCn6cEJz5aTTzjMUGDrCEbOTUMhSDNfdZV9DV/ncwdMfIMr33N/f4Afcf0X+CV+4739duLtDxNvf/be/oa/8+9fbnfw4d8skv9UVnOLH6WhRf8DUEsDBBQAAAgIAAAAQQDsohPEagEAAKICAAAiAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2luZC5jbGFzc41RuU7DQBB9a5s4F+TgDgEaQE6DS4ogGgQNERRGFHSOvYTNsY58RPkoCkpEwQfwUYhZC0hwCthi53jz3szOvn+8vgE4wV4JGnQTRhlLyDEs992JayexGNoOjxm04IGhZrU6v/JtE3mGps8ntjfucWmPw2AiIhFIO0ykfSWkb6LIUE1ZQ1f27Jtun3skmOdTEcVC9hiM88DnDJWOkPw6GXV5eOt2h5QpXkw9Po5JLjJRZVidyfwgDAVH9KQbJyExDrMTnnZmHCcOqV/7rE2ckHuB9ITqUrcyj2rdMRxZ/9BRhXnvkXuDKBnNOPNFrcUULVP4DGYYxG7MU49PggGPGHSrdU/PdoIk9PhlOl1BLfFYidCvmChAnRwYSnTrKFPUpIiRNV7AnsnS733VgPAVhZBfQY08DXWDFok18rLIOiEb2EwVtsiyVL1BVlP4grZCtsnX/pxi/7s3RQ3szCkrVNOfMvUHdDdTxu4nUEsDBBQAAAgIAAAAQQBqS0ih0gAAACQBAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyJEVkaXQuY2xhc3N9T7FuwkAMfSaQkEArvoAFhnbhRqQyoaqoSBEMSOxHYkUXnS7RXYjUX2PoB/Sjql7owILw4GfZfs/PP7+XbwBLPEfoEWY5tyKrCzaitlWrnKqMsGcjUs4LtvOPXDUR+oRJKVsptDSF2J9KzhrCQNa1/iK8vaS34aGxyhSr9J5uWZ2tkVqsPU9xvno9EpKDb2a8UZoJo/+ri06OMNyxaz4r5w2MCNPHTgnjrTFs37V0jh2h31kPCYQAXZB/YoDQVwEin3sYIr5igrHHBN1ugqcw/gNQSwMEFAAACAgAAABBAER+czPbCAAA6BUAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9MZWRnZXIuY2xhc3OtWHlcFOcZfmZZGFxGWaioaGo81mTZIxuPpBGIUVEiCGhEMdpEM7ADrOyV2V0S26bplbbpfTfaI21taw/baisYoE3TK2nT9Ejv+0jvu/23v1+aPu/MwMKywNbmt+zMt9+8x/M97/F9w+P/GX8YwPPwLw9cKFPh1lCOCgXeE/qwHonryYHIvt4TRl9WQUVzLBnLblNQ5m/oUVGpoMYSymVj8cgePTPYqac9UFG2CFXQVCzWsATVClZHjeFIX3rASEbSZmo4lomlkhEzl4x0GNEBw1RQGUtmjWTUiCqo7sibpLkmMVWjoRbPUaCeSOXMpB5XsKGjmEnncaTdvlu6dRqWYTl1M1wChRTUduRX1p01Y8kBS7Bew0oRdGcNPSETV2h4LlYr8MQyBww9ui8ZP6lAOerhozXC0VoFnf6ScMx2OHvmqDC6XsEVeYOmoWcysYFkwkhmyYU5lPFgHTaI76sUNF6u74YeD/xoUBHQEERIwfoS7AiBfam00cYQXeUvYnT2lHi5RkME1ypYFMvsypl6b9ywkscicZOGzdiioNwyrGCpfw4j12tMzxuoOGAwCfcW8V4Mz3yL2pFOx2NGlHFvRJOKZkGyfAEiHB0PtuEmFds17MDOGQVgV0mGZWLcmdPjHFw9Har9uGn2jLDRiF0adqOV6UcyTopqaSsQ1TIhqU3yvJ1rmDs4UzVVhQ50qujSsA/7FSye8ZT4h/V4ziD+Ff7pmi2peNyuoaZadowDGrpx0KqXDMOyaQG//bmkpRvZbxrRWJ+eNQijB4dV3KrhCI4y/sVcsTeYRiI1bLT1K1jrn99gw1ExeZuG23FMmkrWMPVsiv1l2YyFtDnzBHAHdBW9GvokSWtnizDtB/VMl3F3VmQNDf0Y4JKTnChMWCeaKmIzeqdNRS0UDGmII8F81xk7hvim4gWc74vF+Wt1BlYUUxrSuJNdsy+VSOeyZGlHb4btQkHLnLk3h7kia6lCBlkVOQE+PEd55OH6dkdjWasvza7PUlK5oaeWO9Dd4uykxLro6nfGZqz/hRpehHvYo00jHdf7jB1xdqp1RdNkmqbdAe/V8BK8lPG4y2SmKPDN2VimCqehR5y+XMMrcB/7ERlXcENpRV6M3Q68SsOrcT9LjqYs7LX+oi5fq+F1eD3lhoyT3dIFa2bQwynWZBneKOS9ScH1s6wskGpW7JqkK79Fw1vxNnrKpaO60LLNX7wHlGRRYurGOwTWOxXEF8z40oyWJCW9/ZSG03gXizihJ/WBwuOFsCbkvkfDeyWeGveXfeYuo1/PxZn275vRGSkssh+QvehMwR44X4wfxIc0fBhnyagejVoxrp+DUXsj+KiGj0k3UmOZ3Yl0lqWwqJuHAD2bMxmN1pmBbZ43ZYm5iMA2ftjDWlJRQ/iIJY2uXKLXMA/a23NFZlA3haotRTv6AgFkOSXkpDLXhjDf6YbKi7uzet8QF+aA2VoyhsJuwvLUheyZhSK1oKC9cK4YjaU4ESIPFI9mUeJLrBkGoT9lWqedOXOFQuH/wbNl1D5lK2jzPztZJEYrZeeJG9IpauJ6ojeq+yZnfJsVHF+o5O01X/aWwQx2vNqL822avbxnw7rdDX0bFRy77P2txLzVHJdMX9+1/89+yjOVp5uTfUZrTIqpymb8GjHHX108t3UaUvmsVu/OVCqbyZp6utPIDqaimeoKPOHBN/BNFd/S8G08yX01jyOWHE4NGZEOCyk19H69j8clNquqxPRfT0wH7yjZDvboyWjcyPg6UqmhXNEQzaF48GTauLyHtsv5dRtmP21hILp5Qmjy4rsK6oo1/qNk6/uye/5Aw1fwqBc/UuCf//0sHyUvzlSX46ei/jPZXS565e8+mvyVzP1aw5fwZa/8DXPudzL3ew1fwBerVfxRfv1Jw+fxCBOnLZk0zJY4+6qc3t1SWSr+xrflkmKg4h98VZ9flE3EFsZGOnbxNaCcr+Z8OeeoVl60rftK587XZ+u+BNU8/36cYxfOcSxaaznzCY4O8dhSzvuGwCUogQmoRy5h0Qg8geAIvIHQCJYGwiNYEahzj2DVBQoq+CSvq6HyuoyHi6U0uJzXFajnZzWd+7CKUp/CecdFABUW1NoJVB0JXIQ3qPC66hKuPD9lr4J34EpeL+DTjt4GWhe9xRNYZ+tdgq9QxUcRvsY6Ks38JbPLKb7iMajKWSwRTfk5iqvPWxTklf34DK8qXFXtKgY5xZdlx9Ia3kWkUtRHET5X4DfEK3PFkb7LYbExMIqNnY7HpcFRXNcVfhR14YvYGnoIN56CJzyKlrPwTKCRRN/c6K53k+Ot9e48tGWWpY28bmLsNnO0hZ6us6BWw/U0/MSqorGVX7ofwSgVBUSb/APJCiVBdEyCGMWeztAY9ioIjuMWYAyHXDgcyvMoJ0Qip78m1JDB9bjRyRVmhBxGHfNn5P9SvPdK8E7BfcFJlq7gGJ7PPsmljOG4glMIyoj73CMYbCwP1ZeH68sD4zghvpNlnG0cg1mGs888GR4nc5x9gQuTcMnPiy9McbHS8tiKStwML/agnZ9D2AudR0Gbj7LKp8FC7FBxx79JlQ38IQIfw7gD/B4nOLscwJ024K6wA3dVeAqtO1TvVsbwsjIcPvvMU7LQ06iehBaaAc2mbR+h7WfS3IIWHJiENA3RmloH0gQhfRb3O5CaCElSexXtegjnlSSAt9dYQXoDGNI352ttiRXVHnhwmITc6hj8HK8PTwWngWhEanEgGAiN4+0FJjyWt9ug8S3aocjrkq7l5O82qstyVocFUIj5+sAY3i2xenAEDwRDYStihZBuRx2Oscsc93qkHzq2wnwmT+tCtCKrer+LdnrG8EHmXd6EXUaHqcr26qhu4t2qeFbOR05Z5esOFhZt+1TRbmcFUJ8d39HfQkHRrwmy4AIsuNNQ3bRRdq7ARrNloxyu6u1s1HjMevxVfI13NwUyeNyyVo6vcynfwffwQ2v0Y/wEP7dGv8Av8ZQ1+g1+y689+gO/f7Zyw0UbVfhLxSL8FX/HP1H/X1BLAwQUAAAICAAAAEEAdFiZ83kCAACHBAAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL01vZGUuY2xhc3OFVG1P01AUfu7arV3t2BwvyuRdlG0oBQTFjBDIMiPJYAvFmemnUupSLB3ZW+IPUr/4QUciRKPhsz/KeO61CnEG2qSn5+lznueec2/64+eX7wAe4bGCEMPIvtMx7KOa4xtHjXrHbbp132i0fWOrvu9EwSDrCCPCEN4ol4tVhrHiZRU5XqLqiPKSyE6hXNrZ5dA1HbpQeb6xm3/KkT4dcY4om9tmuZAXrOs6kugnbLqyUXxWMBnGX15up2EQQwr6ddzATZK3vbrvMAykM8UDq2MZnuXXjNLegWO3iJvCLQUjOkYxRgs4JxT89iG5diyv7ZReMSynL1TnPavZzF0AzFbD9Wu5iw5cQOhP6JjEFLW+6vpua41hKN1buZmpqAhr1PCEiqgKXUWcZxkdWczy9sVKmgyT6cwVAyCrP2Q5TwBDvOj6znb7cM9p7Fp7HiGL/1lD5irZqOnWfKvVbpCAlM5UGDS3ueNY+yXfeyOgFwwxs2XZr7eso8BJXbW9oPH5f8azernhGllqZr3dsJ0nLpeKcniOa6wv0GxSdGbD68P8LAIUo0HUgxjnMZHi54eYEfp+D7NUd5+yKYr80rpIfMbAGQY/UsYwJ5j8m0z8URh/+SGBakmWPcXwGVgvP8T3mZ6cPw6JbkDJzo6cYPxTD3meniHwNhbxIDBZCUwGsl0ob6FRiL2DIr+HLH0Q/HOFOJbEu9QnrbOExk9JoLJM6vwaVb6BVaUuJLMqk6BZDXdpntUIqZq9q1epcCGQsAOJ3FdSSN6WTjB9DEkkd2SRKCK5GxaJJpKZiEhip0gfI3He8RBtELeJkUUKGmZog5bEuH7P4CH9eHhc+QVQSwMEFAAACAgAAABBAGwWILwiAQAAWAIAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QcmludGVyLmNsYXNzjVHBSsNAEH3TpomtrW0VD3rxqAVxwUvBihfBU1Eh4qG3pN2Gre0mbJL6W3r14Af4UeJsKShpRBd29s2bN2+XnY/Pt3cAfex5qBCOJnIpxkkktUhMvFSpirUwuRb3RulMGg8OoTMLloGYBzoSd+FMjjNCLbF1wv7J8LvoZ0xGg94jwZuo6VSalHBRothkRuU2znU8kYT2UGl5my9CaR6CcM6Ml+snHT9rwvG//K2ZmwaLxDaf/9qSZ2oufJkNeoWcUPdVpIMsN2ww+tPgclNwVTQt1RAafpybsbxR9qnN9RzOrNQlEKqwy+Gx1OAy4r/AFsc64wPeNcu9rgoNji6fYETYRvOHrFoma3FsYQeVlexwfVvl9KWg66JteXQ4667Q7hdQSwMEFAAACAgAAABBAEhpr1iqAgAALwUAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQkT3V0Y29tZS5jbGFzc41T7U4aQRQ9Ix+74FgQhRa1atVawFZqrW0VakHESkIwcdWE9BfilqzBXbMsvEHfp8WkmjZt/N2HanpnWKMpTcNuMpdzOffcO2dnfv3+9hPAaxQUDDEsnuiddP28oZvpc9vqGC3DMtN220zv6+eW7SzstZ26daYHwODl8MHPEDisFHbzlffFbYZEebD6jBBQOQJCQNneL+0cFLdFbpiDy5wrKXL3OEK93H4x7/JGOSK92mK56ObGOaIi59/Jl8q91H2OB4gTbeEoXz4sagzJD4OOGMQkphTEOR5imsFXb1qmTl0SyfJprVNLN2tmI713fKrXHeLO4pGCOY55LNDEt4Si2T6j/p1as63vfWRYS9ypLjRrrVbmTkJzbMNsZO52EAJSf5HjCRK0vaxhGs4mQyzRX1lKHqnwBWnriyoCKriKkIqIiqjIrXC8wKqwQ87TYlhKDG4Itb4p8xasE/IiVDZMvdI+O9btg9pxkzLZf8yUHLxBQDMaZs1p2yTlSSSP6JBk6013vxt/uZIdVHeTlIOa1bbr+o4hphzuEZaFHrWo6C1n12o5CnIM0/8XZeAl09Rt+emEFYrbJbdCBs/SVVJycXExAIoBN3I3htwYcWNUxPCEOKRU6SP+S6ySzhqhOYriCXYR+4qJa0x+JsTwila//C9M/Hm6ujf8IZkNRljqCjPXYP38IXGEaBX8GXjopXlTS1OXePylj/yG1iGsh4Pi0LhNtuCVQ6XC/h9gVU8XHq3q7ULRqr4umVz1dzGiVZUuwlpV7WJM6x9CxQbWXb1Prt7hd1KLJD2XSF3AI8GSVwJFgqc+CYISPPNLMCLBsiJBWIK0KsHYFZ5fIHa7pWkotI5ihJyfwBi5ME5OR5FHDBUayetuNoOsjG+xKeM7YpCjpMLo91Yu/gdQSwMEFAAACAgAAABBALkgsP0BEQAAdyYAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQuY2xhc3O1WQt8VNWZ/3+ZmdzJ5ELC8DIKOECQZJIQFVEJCIQQJJAEJCEUtNWbzE0yZDIz3nsnEK3PWl9t1VqrQlutWo1aH0AhEHxU27UP7bbb7b7a7na3+2r3/X65tvT7ztyZTJJJmO5v++PHnXPOPed7/r/HuXn3l2feBHAFvR5AETwavDp8KCaUHzCGjPqYEe+r39l9wOxxCMXro/Gos4Hgqaru0uAnzFGbUk40Vt9pmWabkQxAg6cEpdA1zNIxG2WEJRFzqL4n2WfG65NWYihqRxPxeisVr99tJhMWE/YnUk5PYtC0CWWt4ySZ3DoNcwgLx9dao/EBM7LNsPsVs/I0s3k65gsn7aARdaLxPg0LJwgn+ztMJ4AF6f3n67gAiwhe24hGJjLlbetkyxIdF8oWPwuWNCwzIotLdSzDcj43EI3zuWDruJE6HIsZq6MrdFyElbxrMBExWf3W6fRv4/fqRLWOMGpY/iQTcUyLsHTaQ7vSW9aVog6rNNTruBiXEOaNq9CUiMXYYXyAxY/yXsNJMMkFVdU5era460xnNS7TsEbH5QwDBKduYbn6DbvdPOQo1++XE2t1NGAd6xhXy/MytHMAw767agKO0iYqwUZs0tCoYzOaCBfNDI7KnWloEEr2tDdta2y/unkLoWpa60w8xco1Y6uGq3VsQwth1gRwsTbJFAt/ZdVU2aeu5FEwyJGzQ0cr2hijg8aA2ZSI9xjO3qjTzyPbMeIOQ/qiqqkwqZ66JKLu1LFLgs/XEzMNS5CxW0cHOln7qL03YTHs+gi0P4Au7NXwIR37xGeLZgIYIRC1d5tGZGc8NlyKa3Gdhg/r+Aiun2APxr0Ce9wxonGWen4eo1TvL2HGho5ugbfW0t6xq7mpsxQRmBp6dfShn3DhOYDLB1PxgXjiIKNzZR7T5DFWl4i9Sh4DOmIieLFlDiaGTFmK60jIkseIREpxIywNtg5HzLhiOlH2WhIWlY1ukHh4TUgN6TiIQ0ydSTXGYoSKqtZ8YaUMsRE36bhZIKxt2d2ytbN5Swluwa0abtNxuyxPm/aa+lk59ovmpr0A+/lOHR/DXex5yzR62IpX5bNMgaCv7hJJ7tZxjyDHH7XborYtCewW3KfjfklgWpIJx81IEIQd4sBP6XgAD/KLSLS317QYAA0F+WZ/Pnf58WlOqg2hiBXtdWpDBxOpWCTkx2dYmAZ3Jjp/VsejeIyxPWgMZ2wyP1+w7BfRD+s4onJvJBE3g1ysdgThwRck/J6YFMPTI2nqkgjyRR1P4WnGgW0MFwzK/WK2L+l4Fs8xYmxjMBlj+S+d9nC2ulRPmmt4npmOr3EM9qQsy4w79c2HzJ6UIK75UI+ZlEEAL+LLGl7S8TJeIcwdZ5bdwlbuM50mI2WzPAsnJObOfitx0OiOmaz2URzTcFzHV3CCcN44tBhCg4yrTiuR6haNOBiGoj08qK7KSymPTTWMElYnrL56I8loNusHjN4BI0PZtKyEZdd3JpLRnuZDUduxc7Q7itM6xnCGkcio2GXYjMTzpmG8X3z3uo43JO34DKn9svJVHW/JirfXiMYkq35NksbXJyXimbK6Fzskvr+h45sSyMVbG1tam7cEuTHaIQze1fGeYhBPOCp4f1vHdxWQuUxuZaZmxI/fIdRFnVCPwrUdMpyQ02+GBjk+486q0O5UnOdRO7Q90R0y+jjlrhJJf1fHD6RO6ezAndYWs9dIxZwgirHDjz8gLI86dsgyk7Foj2GHJAGGnEQowYStULeVGOC4XSXy/JGOH+JHbELLlCzhTBNWXaLkH+v4E5XE3OLqx58S4MdPCbVi0VBvwhrn6fSzInkZBzhE/0J6x78kGAXX50IiLY/TukTLv9bxM/ycJU/bmPuxNb9O0kxnHBXHzfhbHX8nEPGw4WX+Dzr+UYpKaaYg7jCHZf2fdfyLVFwtajcPJp1h6UD/TbT+d+6ccouF9K7VXUHuhv9Tx3/hvyWOegTlhMZzWWdChuhNxVXNqd8clZ4iNcitn3B9X8f/4gOWhP3TrErGsqpzHJPE/EuOlD22aTUEsJ5xRiS4DXCrYjm29C2y7NHJSz6Gs53qtpUVBUAteQI9yJcAjTMw8V1ge0Fps8BWKEIBnUoFwz7VEgdRQrN0mk1lEunJZIzz9NKqaey01R1KS0VzdArSXD7FFpACs7egZu8chPNkDY4lmq/TgnQs7W5u5IaAUUrn6VRB50tLl0jF2fs1BcdG9XahuUinxekmo7m12aV5oU4hQWGA800axraflnERSdfWHu4hHDO0wq51048aRsyYqVbXhfxUSahcYbs7I7UhGaejSI3Te3kcoItopUZVOlVTmDB7XO3WhMBCGzJiKXNnL1eiqu25VpHX6wRMtTrV0SqGP+N00GADrM2Dk2tnTszjpZou1ukSupQZ25kbzsSrR87Wy3RaI1bys5W2SCcSRICuELReKXjenhfPpdQgO/hm01oQnrdvL7S5p6t02kAb2RLKZqqu5QI4p73kqx016rSZpPhwBJrGIOGCCbvTq0Kef9YFqJm2anS1Ttski+XcfNPWZGazLfPGVNQy2xPx9lQsFuTY367TDmrlOuaYNjtmW+HIzBceu/iOzDXC4UsXtdNOjXbpdA3tnnB7nyC1YCIaUzeCtXlT1zjF6TUXXp0SYnvU3XR7gENmr04fon2cv9yre2dC4JnjlOZ4anBdNdfZko5oX9xwUhYnhh0Ts/f6/3v/vYHRs+bc1KasyLnlE5vDPOdk14GZu8wcKM387eGcHxmquxgeTeoWWdYajZvtqcFu0+o0VGc4q8MxegZYO3d+a6FS5dXq/0HSQLfZF43v5kQbmVSOVd/dNd4Czmhf2ag7Voo7091mT8JiYgG+jw+Z9s6kyRlHM+OczKQlXjuZx7RiTrhxMgeNBiZ079m2lnll22EO27ZCBC6Y6zT3pJlbpPVhNsl+QmiKQSfNVQopwLwFQTw8c/rN2khpVWyZveq6U6JuAW3coKY/maQ/B7I7o3ZjfDg7Le6LDpl7kmpPR4r7MrlmaNwlDRoWdxazY8Zgd8SoVHfxyosJNxXe0BacQgvcyHjoSKQYbVujAo7S9OtVYgmetXPmbjMlJlmB8s2JhMPp0Ui2mU5/ImKXFdPtAbqD7tToY1LV7uKqP27CaHyIO3fXtukvV1uNHichFng81/ruxjTRbUY8EjPtytZEYiCVnLnDm3CwcziZr98/R+l3STQZsVgHY3mdn+4mFBH3O/fKhy3H/ZzADej9XAAaZPBJ2cC/D/CGUPrqptYf4lbA/SLBs4fZ+SEBi80v2VCPBOiz9KhGj+n0OB3mbnqKDK0KFKyM0ZsxU+lg7uw7v3mjFf4yzXLmszMZupw+N+lTyPRfRrvKfHizHP1+epLLBYWIytHCNn1a2rBndBqmm8rpJj89xxZj46e/C/ElmZ4nnE9sfwpxzc/0nxTqVXdoJnJ9mY++HKCX6GWNXtHpVbmS5fSgUsc5mLmxMWJ2OR37tbprzmh6SzxuWk0xw7alH9PcdxqdnOHrXTqnMtt0VtXoNGFFQX7X6AzTnXkr001vxiV8xS2CXMWD8kcHHgXlzwrqN4wa9TsbZSDaz+Miupbn83Pm1/H8AizKzj/M1C6cNO9AJ48X838ffYTXrufR9+HhWytwY/gUKPwatH2nUHISAR6W8zB4EnN5uICH551ExfhwcbjmJELhupOoDFd4T6Kqdgy1hAZfhW8M3LEfxlIZce/9FtY3FIdPIFBRfBwbxrDFg70jZ398TIl1Az/DCPCzEl4Wt4zFOx9LsAIhXMzPNWyEBjbDJlQhiWoyeOcSFJ3FNhRrKNWwXkOdhi4NEQ2rgfex0lW4G5C7AxtA1FwG4n9gvU4gdAbbgaM8I8W/WL2p42kPRVyzXMnmEnfMEzUX86G5Y2jnMuU5iWuOZU/KtyOw63y4lJ2zGnNxmcvdZJqP4jGX+yaXmhCqHMWeI0z3BBbXjGF/EY5A847A63kpa5C0QFcqZX0oumATy069+akdxw3P5lI7PA21qyZS68tSa2YACLUlTKNKrMN0ejxwaT83hVxA7d7M+jZlSC5SJPspCo8i+XXeIpgyXbS0M8koY8Nb4XWxUS0jFxs+EV6wckCk1+tkOFgkGPkBY4qrtryvG0NK1jBXYSkzryj+6jFmtglbFbQ70aV+05Iu42ACA8WPFt6xg/e04Rq08442GPwbwU6lwTz4foFyDdcygmrfR1GHRgfKKMZvvGy6F12PDvLzZ/h5Gh+crHzK9zeFa3JtX3IcwyPQak/go6O4w/X24Rzb8puP8/97z+ATwBg+6UPucX/woRH4gg+3M9WaUTxyGGW8+fEz+Bwwgll16ZOfB0bx5LhH0ijs4OjpRCP2sA26lF4xaGc5R3gycXILitLDs+zynNXscOPKOY3q9QJ4s6/5OX6uZNKL7NH1rpXibLFnKeFG0UoXW2U52HrGMyX0rnUPJ3n2HvpdYFaLlPw7K1xTqyzASu8dj700Dm+Azr5kINGN7rE7+ZDYo7n2bYwcRqB2FC8wgmvbMzLUncarCuJ1b+PkEQR4fooNHa6RF6N4bQR6ZvzmeJJawA5nRKMcvVjKMq5DFFtwQBm6DL7Zmxg0H+BCfpb6RZ6sGltcNUKSRFj/txm2SqPfSmsUrjmOdxgsk7PKIBeEOBYiwWmcDUNWlmKSRRGKDVmremqnQKlC8fiW8Pi2sBhmFiMo4dUJap3PLgAcVivFmXeIs+xBzmPDWIublWpeFK32sT4/xI9c7i2uTxcJQr9zGN5jYU7/1yjtgt9Lp/dx+mldbmPg3M4Z4w4uUXcquh5QCZN9I6vUHa7bWqRS1KhC8X0P+PdZNwNtUPyOYE42qvyLFXdhXJvmq3T+vXGk5LrublTgHq4p9zJs7+OscL+SIwDvwk30ARaQWN/Oank9Zw3Rss6Nw2C4Jvj7DA6Z/uEIzgvXvIZb9h3Hj4M/Cf5ZzSn8+Sj+agrLB5jIg4yOh9iND6MWj2RMunAe6/7dbApe6yb0BUr3MfxNESv+ztTUm46WxzJpd55Ku06WzHKXTKmLtL8vwkuTIo2jiFK4wj2wxi2KwXR9+yeathY9meFZvolUrsmQWOySkCR+zWRuz/B0SMZq6yXidP6dL52FcDyFfw2fwX+Iu/5nclw/z1n5BR49hafd43e5ALlSIT74i1GcPYzSGv8oFbHE7HhiJEuQV9Sp+nEEPs9LEiF1Y1RSBO/kfPkyy/4KO+VVXI6jSr1l8OxRWQ45eU1yn/x+gPlqJn+3dSVaxXQ8rvkCIoDOKZ3KvZiSpU5gDk7yUihrt2ZVW5hn+DjNG6WFYYYS/xg8vUB+Sx55YhpXnM64IiSukG+eWW96XW9KtNPC6Um8PsGbdDBL4mqXxPKw5CQhcYShnom3QHiUlkyHkLcUzWJ4FnsU0UPZ1uunbijZWUIlc2npCIrn0vLiN1C0z+Pa4DSt6NjndS2hJj7XHDI5TTWtLEB9DW/YkLaYiMhLqw9ndT5Dl0ul9AV/cobWpnu83F7gG+zzb3K/+S3W+NvYgHe4j3mXK+Z7sPCuUuAyeMs3KxDszVQ9KXmCAK/3LGuaWfRlFhUq5KO/q+56Nz9WCirGaD0xJtgiNftO05a9Z6hFMNJWxI8OYgxODJjvlQfk9uRSWu3G82xOOtTFzgwL0I9OMvwJJbeGIn0TV3C+j92sNnyUbkG6gdlIt/LoOsyi25jwx9XzHvW8Tz0/oZ6fUs8H1fPT9Bnu5I7Q5+kLav6Emn+RnqIvqfmz6jmiVl+gF+koHVelxMP8S+krmypwI52g0eISOkVj9BoqfgVQSwMEFAAACAgAAABBAIqm+tHVAAAAaAEAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SdW4kRmFjdG9yeS5jbGFzc31QsU7DMBB910LchoLYGelQFjwydESqiqhAKgOzcU6Rq8iOzk4kNr6LoR/ARyEcxBpuuPeke3d6776+P48A7nChMCFcV9xr29bsdSuhd9EFr6Xzet/55cbYFORd4YRweTC90Y3xtX5+O7BNhMIKm8SEj9Vu7MyruMSyHp3vuQ2Sxuc7ruq8fzMqeHS+WhPKl9CJ5Y1rsp9ZNn87+M30iWPahpgUzghX/6QlLB68Z7lvTIwcCeovfkEgTDEU5UecoshsCpX7BDPMf7HEImOJQVvivJj/AFBLAwQUAAAICAAAAEEAVA/uyEMQAAD0JAAAIQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1bi5jbGFzc7VaCVwb15n/fyBpQIyByMEY42Mc45gbnyQ2jmsbYxsbMDUYCnHqjqUBZKQZZSTZJnGcpHeOpk3aJoGmV9KYpkmTOMVywGnT7tFuu93d7n13d9Pt3vdud5usE/d7MyMhsCTY/H77+8WaN++973jf8f++N+QH78x8C8AtlPAiD/kSXDLc8BBKT6mn1aaQqg83HTl5SvPHCJ6dQT0Y20XIr67pk1BAWGptiseCoaY9pqmOdQSjMS8k5BeiCLKEJTKKUUKoDGinm/yRYU1vipjG6WA0aOhNZlxvOhrXCQVRZs8zUZbaMctRMGuRcAOhPH1SH9UCB9XoSKca8aLUFnWjjDIsIxQGtJDmsCpJY8V7W8S+5TIqsILgjsbUmEZY25FJMWuxqUf8WlQrZazCaoJ0yoibuhoirM9I5yw3HbKfFq0iYy1uIrjCRoAFrs5IKCzRyesWRZWM9biZdRyOq2aAcGPHrCfYXLp6MmRvrJZRg1pWK2IG9ZhmZjuO4N5tb2Fz1rMSWb2hRQwzVoRGNEnYKGMTNhOWzDEjR8GoNtajcTjcUF2TZmKeavGiDltF/GwjnKpO07snxvKHW9K2txqhkO31ltwmWfBINX1C7C0ybsV2NoYTS2y3pHrpGnjZbi0yduI2PkhICwwLs23NoGpNVrkdFhVb8j05LNlvBlk3H2fWHhl70co5Y4pQ31KdlS/7tqUmk6+92IU2YdX9hFty0FvOa8nEQWTrQcKabKQ9ts0KcQiHJXTI6ERXlu1puWElbizG1uJsq8qVSc6uliJ0470SjsroQS9hXQ5TVO1X/THDHGM3+U3NknZf9rPb5s4eK0nbLODT7E4/HNQD7IgD6BOO6Ce8klmZeQeeB0G52S+k3bs+nZVHNX1FGMCghNtlHMcdhOK5SMsRqgYYbsrSk8FG/paawUKcwAckqDJOCjRbmUsUJ2F7V093W2uvhECOHLGPVYghDEsYkRHEKcJNC1uVwTSmqWGCL1N+n0BIRhica95g9KimBo7ooTGrZA164UdE+O9OQmdm/82H8GwYlj4zKEwbRUxCXOQ6107f9TnoxRmclTAm4y7cnSX05wnnEqAGwkH2zIacwaarkeiIIbwk4Z4FWO85yZGiBQpwL2Gid0RTTM1vmAFlRI0qIeZmKqfVUFyLKrERVeefYFSJGIFGpX3Ifgmp0Vi0XvGPaP5RntEUf8jwj0YVY8h609n9vKzqAcEgxu+KwfOmEmHmQ4YZtgSJnVE1rCkp/diMjbYmvUYk6G/04hzuF5764LyATKJzXwE+zNAQPaNpkajw60dlfAwfZz8Pi9K0fdGInjJMJBIKagGrQDwo4yE8zGEcjPYIAYTq3NGSJK4ZFDn2iIxP4lOMjgKTVAYxwrI5pbLdmWc8fAyflvAZGZ8VAeu7fgsrwRbr0s7GxN4nZDyJcY5/nSfmVzgnVwsZpD4n4yl8nveNapFYrqbjMK/zkb+IL0n4soynRfBmze3DFrMCUwtr4ZOaKdDwKzKexQUWxP7lA7iqB0WWFeGrMp4TvIpDQQ7gfcmmzAfC8zJewNfZd6rfbzFcM8c2Q3HdqkXcIOjReFgTRhrASzJexkU2BsdQm+ofISjVOYlEU3AA35AxJdRwq+ygMR83uAkZl/GqhSAC8pTMsrtNLRD0i/ZPHGZGxhW8JvBRZyBZm1HwLEXNoA/5SAg3vC7j2/gOH9W0AJrFLQThopP5ZRm/IpT2DAdPa8ciQoPvyvieCJBCDsg4my0aFaf7vowfiI1eXTVN44xwj4DpH8r4DYHR7j3d3R0DXobX35LxI0HuCUZ7GTiL8Dv4XQm/J+P38Qdz+jurrcszhhhEMlWBed2eDy78kbDwHxPacvc1gwu1U1VtgaA4vh9/KuPP8OesbDwSsMr+rur/Y9uYzrGmT9SXv5Dxl/grDkfreqAd00Nc8DSuTcSF7Sf4awk/lfE3Ykdu8LTTnE1rnNG1gDD238n4e8vY/Xt6Ww8KX/2jjH8SxpaD0XY9Gkl2VifwLzL+VWz1HG3rPnK0V+j17zL+Q0gVAaIGTdF//Ze4oZwSWv23jP8RFbHAAlsOay/exFsS/lfGVVG/S+cjHPPR7oyrIU4ztx2A1/haxIeccxUSnhMR8IiPYydfJhe5+YIVVkc1Th6O4P5gbESkUUzVY1xqb83axs/F1uum+BZBkkwFVMiZE4nH5rFyYiprlM2FtCEqkkmmJWzWsHp23+wlj9qFnBKZSonvia5o8C7NqvXtEi0lLJ/1pt8Ihw2RZ0PxqBoqILZLWaPSxdWJlVW4svm54A1rgcYCKiesmF0KG6Y2d72Cc6ReEXIrZVpJq9judtFkgXPwJC1Y2Xe0RiaF1rKWp4wgB8judHO0jqhmD3tP0/1aulGsOmC18Ndb2AeJ1gkHVhF2VLe3v0tHecmH+318m9/A2EjVhM0Zi2dO0GOMplqZ6qheFOWYabVnlXOMYc8Kfvxg3QupUchrmpfgmRB1Adm0iTZLtEWmrQKly7OI5ERi/O5UY/4RH7xIMNTSLTLdanWKXGNbLf9GBQJ/l9GVWmTa6YDmsagWENt3yfQe+44ZD4dVc6yI9tBeiVpl2icalazXq+7k/dxt3dR9jBKJAjpAaN9nBodiCufaWLRR4cyc3xEJVFBihsKdEbdHMSUYq1cM04lFq4+yI6+xiNrpkESHRXljbFiZy2LiKJ0ydTkotUcf61eDorPmHpW6ZXqvVTKHRCiy0Y4c6923p7dtHxeKJCz0CZlcjXqCw7oai5s83jLvu83OrOjs3DVbdrUQts29H+1cTAQLuqdy9sPWd5vFdfe5vzxkuEkv4msEJ3irdQsq6QjqWldc9Eq9gpj9nfubSM4rYtqd2BJyfkFeGcxZl8tuXKvYuotWYAkb2j/KcpzDuU0jrgey9srzLivcKHLetZ0VPaCAconU5OdES+HUitX1OAGa5TLAnFpzY0j2cHQar10WF89QUA9Gubv0hdTwyYBaleq3qrZaPdECXAQP2SFlsKnaQti7ALgtmCeC56w6jiGqNnPyZAqARShY7DCz3FW1idBSPbhITtfdd/rSzhsIVG1kl/bwHr+2PyhCooBjplGwJhR1ccPdaV0cxGfevYYRY3hWI51abMQIREs8FPNSnE5LdEams8SN9k2zOgX108ao1tRhSWIKdSj5cagonP72w3STOES2gIN8JQ1p0aoOwxiNR3Jf6+cQ9o5FtHe3aIvMTVtz/WqrGgr18M2xpRSeEonOcU9J98ikw1NK92b5PNNX4qb7RdH6oEwfEui9ZMQIBVJtUil9hFCVPXpTodZXijuY1cdFhXhApgedO0e/YY6yjUppmBc7SukR0W+865DhQ31KHOpRmUIUZo7N7PzPeOmz9LhET4h+5knW9jq72ELsHjX1bfDJ/3+HO9tvz92pzndeAU1wH8rdTQE9RTjbK76dsKmVM0Y8FFDsa4hCiqYz9+QXkzm1P73NVZircSaqEInvMPzifG4JK2F1TBk26pUz4vunoiojwWHxtUW3is4OhdiyXxC2/qJMp2iU374s3p6WaYSCpfSVxUXFINNdEHSTMg1ZMfCcCJCvyfS8CJACbp6sPoaxoF3XNbM1pEajohuWHD9J9FKOj71p1zUuneIh0SuE9YtyrERThNW5tzKu25uxiTuvPAAFWEFHcQpEPfyWh/Pwib8L8dgn/tJjPdfiJuu5HjdbzxrUWs9ilDBdr6CjY/xehmWp9z6U8m3LTf088z6e0ZEPDz+bay+Daq9AGriMwkvw8rCUh75LWFpbdwnltfWXUFnbcAlraitcl7CutsJ9CRsuMiXRAP/ejEL+Vfi+XcnSV7Gma7GG9avCOtarCk2s5TbeRThOg6yHkP0g00j8PHkFdQN19dNoINROsYQpbLiMLTtcLCqB5gR27HBfwa6BClftDHaD+8d9Ozy8yXsFBwb4WT6F9vqGCk+Fq8I9jSMuVLh5KzO6jGPTeF8e+mf1XMYXT7A2y7GRNduErayVimbHOrezfnw1dmyzhe1O/CwVvF7B+y9Ack3Clf+CtVdw81jr2+k4/7qRV7yb713iLzcOg2beIJy5+gr8QtHKOkfbKWiCZwKjl2G8nFLOZieo76D320bKq2OTFvCGJ5lg3TRM20RMOYHlFssETk9gyRWcG/Cdv4z7Xq/1fYgt1lXbMCsrgY8k8ECzsIl3Gp9gbHQLSz1KGMcKMXqc8G0c2OGp8ExhIoEvTF57w9Xsnt3OC8721WLkbJfK3BVSGbvomfPN7slrP65NYLLMPYEbBOEMvgZM48U8ZGJTns6mQkrglclrP2XvXgISmJ7goJvBN63xOApXTsCd/0ImNivmspnCtxL4JVY+ZaItrNOvjqN+UTr8mtDBcvWvX0CNY74EfnMcK9OM+Sp+u7bMNYM/FOr9iWs2GPZyaonfQrSiGvs4yNp4tB8GDsDEQTyNdlzAITbKYbyBDnZ1J9Wji4ZwhO5BNz2OfiuQtqOk+h2sl+AnCY+9BeVtLLFHVcuuwmuNVlVScqhcRaU910QnmNzF4fMBDruH8LAThvfymwjDY6lD/HicA2cKb4zjRvvAf/ssp3wC/zDuWJqn/vlZrE0R/NuEtZNf/pPpfpbAzyeuSwavJeQ4NvD17rgFYe71tCHfyonnRGwLZfgeKlmA8xp7+G3H2zannSknddY7LuqqT3qoq2EK70wTsQddFS5nuV6MrPU3d4hoXdpgRUBzhXuGWBeObPLko3/y2o8mr72UPAt5bxNbp6mYL6HPwHXxCvkGZmcqOeCW0o2T8CylZUtpub2ygvAqrZ4hBtzLtP711Jlt2FMZZE+yv/2IIIC7oeEBDOFRDOMJjOB5BC17HEJh6W56G17hzLexSsIBHryJzW8h7yqW0zWUi/+7oYjP6CrAA/wf8Vxecs6dnJPwJtvyJPkd965z3FtUWzdDN1smfWEepOi84Qpec3C3wSEoswxONQQmbOBspY15mE9qOtAYYJLvpaBxmwONvtoZ2jbHi/PB8XQSHPnsTKylWHyfWbj4eS7l9o46x69H6pJu73TC8wIq64VvqZnhxR5tH3ck7qpP0A5O51UCNrh02Mu3TdPuPExee5E1bHOQpEQsL6X91pJAhlllV1uV6G6uXOewB/dwGJ/HCc6cUdyHM7jfOkQ5PHbSXcVWdt5ueguV7LvyUq9oOpxjbQRZ515SyyouaJSi3cTU3Opc70s+xTQdzOAQJuBOySFocQiWcx1o5iP9fBzFdQnqGM8iWU9KXsaS80R76zB6mtmI0rivwcKFYs6DYhs8bUZW9RD535DM//KGMtc4n9Oe5j10CT9r4ObgjYspoT7LxUe5denBLvQyHh6zFNgKj4+R4Rp3CG4R3hzTEn7CluPfa0LB9Mk8/uVxHuurJ3GES7dt5xvS62Jlgo7M1vpi7m2AzZyiWxiat7KChqVYhO60cZJB1xQWhUxRboXvorv5nxidp/vow9boo/QxesgZPeyMPkGf5H/23GM892mWN279fs6Z/XyK5kv0jDN6NjX3VR4Jv6xg/br5nF/3FNKLjPYv8/MifYPNWPELUEsDBBQAAAgIAAAAQQA2HWIdaRIAAPYoAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VjdGlvbi5jbGFzc8VZB3hU15X+z2hmnjS6EkIY8FAHEKAyIGwM2JJDE2AwksAIkJEbj9GTNGg0I8+MKHbcG+6xU2xwb8gFF2wkIVxInMTeOM5uNlu8my3eeEu2ZHu22IutnHPfG2k0qsv37befke6959177qn/OVf+6KtT7wFYQR/74EKWAbeCB15CwV5zn1keMaPN5Vv27LVCSYL34nA0nFxJyCou2WkgmzBRb+pIhiPlG81ES43Z7oOBrBzkQhnIU8jHBMLsRmtfeai92YqWt8dj+8KJcCxaHu+IltcxW54Tss329sjBcLSZMKF6gCfzqzQwccg9dVbShwL7nnMUJmMKs2hi4RItVuNgFryVWZw7iMX2uGVpFlNtFtMVZggLd6zdigphlsJsIRht4USCpcrFHMw1ME+hCPMJeYPYE1yxJuZfXJJxrXBaqFAsnLxNsXizlRRSqUKZkHIarYgl6ieEukhhMcpZjYSVTPKVCUJR9XB2SyTNpCX89S59yXkK54udvZFwImk1CukChWVYziq1hqNskVnDshIXbObvmsmFChehQphYjc1WnBAY8Uy13qFPXazwNXBEeONWeyyeHO3UNr1Dn1qtsAZrWbq2WKM1mnQ1/J3dt44wY0QFrHb25AZcYmCjwiZcyvxGF4H9mkgF3jkpr+lAr0vG2aiVPlShWtKghrCreDxeGMpjLOOV7BRDbFHYisvETazFqG7i75W5qMN2AzsUdqJ+UBhyorBW4cT6tvbkQZ2fDTnYhQYDVyhcKbExd2wtJAH2RxNyy9UK12A3ITcUiybNcDSx2WK2k4urM0GhsqTBx3rsUQgJaKhQSyyWsKp1HErWWApN8sETilhm3IcWhA3sVWhFZBQ/VTshmGVGIpmZJZggIkYVYpKM3lbroE7maxE3kFBIomNQttuCsnb5cevajnDcqo1FazuE8YLh9BlKKmR83K9wAGwCd9JKsKPKizMkSpewqSOqo6t8a9xqDIfYxJViiusVvo4bOMPjVltsn7WJMWNO8ejHxLgFuElC8WaCP313VSwSsYOYQ0mQ7KZCEG4TMW8nrBk+atMwdzwSbxc736VwCHeznfeZkQ6LzXjuIHekyZGLe3GfgfsVHsCDnFrDbWI+iWTcMtsI0wfxsamSPTywyV14SHR5mBGleExRv4VvG/iOwiNi36kjMJUqEz1YYyZDLTk4jCMGHlN4XGBoRGyp0fDkqV+zvWpjNp4kUKnY5WmFZyQ7slPZIfyeU3hemBmbauu2rq9i2x1Fp4EXFV6SMB0ZvzRAZ1sHOGc4Cw28Qlg4oAJfEeqIx61osnz9ASvUIbqvPxBiOOCJgVc5irmylJvtZqjFKm81m1pNPtPWxtw3yyJt7+uESZpxOFa+aUvah+Ps1AHxnNPbrKaOhBkRfd9SOIEuFjKctOJmMsaZOWWQUzY5dHZFD04a6FU4JQhVOHQLG6jFTNRaB5Ky9x2Fd/Eep1WUCZlo7KSfge8O6kZsgBXIf1/h+/gBn24yw5zOpcXDwPAApV9hThjR6gOFD/FbXIftfFwjiDBiijUUIgsfSUT+mFA3dnYNlWQc+fYThd+WuMoyGxslfH6q8Lv4GfcX4cYMsBrMM50kKfv7Cn+AP2Q+7R1s1AuHQblx4Z6BP2KIGllTxzgC6j9X+BNxeE44sa4jbu6JWCLHn0m/FJFq+qnCX0gue6Jmm5Xw4RN8JqD2l4R9Z1tfB+NvxrJhDFzl4vsJ/lrhb6Q0cvG12gvhxt8q/B3+niHKDIV0PV57ljC6NlzFbV1HmxXX/viVwj/inzjyuQlcz3nK1XhY4E87Zkv4Lwr/qrtH3SpaEiP/rvBriVovxwiHrITJfyr8l0CMEY+J1Rp9jEafK3whDvGFE9sss3FLNHJQQOqMwpcCUp41W7dW75IWoU8xqpHdwJlhTk/imrOBshS5ycMO5WTdwNklbfXk4SKwgSUgQ1G2BGo2Y1ColTXgmCCfolxi7lnN0iNfNGz4DmfdvbGOeNSMlK/hJ0HY4uaU8mmCQQV8B/FTYN44zjDyDNfVnaZJis6RDPNyJ2BGEqLpFEVTid8Hvj1Wczi6LdYhcFyY7h/p5QUyjtI0RdPFqkbc2hdrtRLZNJOwMZwMhBOBaCwZsN3UGNjfwhYLJFuYzLESCJlR+Rpi3skAtzQBRvN42ErwDjMZ2B/riDQGmmOLRZrZigI0hx1k7jfDbLaFo2NaypA7C+GheYqKaL6clccUCzae6B29BSta3xhOVoo3FyoqphK2XEd7IwcZYeUIUDkujiKwF7cVwqB5YthFihaLExiLpeCx9Qr5ebmE8ZbOI6weWRHnUTEGuHKLSksVXSBXeOWKOCdJFS1XtIIuZFLUjMdj+3U/Nuo7iV+9VJGqovqyNfG4eVDaXR9dhCxOdvoahz06cmkVfmLQau46BzbrfWzLtfIovLkQObROXLZe3Dw+TxTCR/OExUZFm8Qd3IK0tUvQGbR5hIbagdJ2K5RDl1KNolqd7+aeBIehJNdWRZcJycPdP78emVLHhYcmymyHop32S9iMms2CLdfS5ZxEtCsjNkcuLA0+vvYKRVfSVYy1zTHpIeeNivosqj6WT9co2k2mTjh+PyQ47NzFDRI8uRRS1CiYM7XNbLUYN9nR9eFkiyBo0owmdW43KWqWbHJz+lk+7KIwv4Zo77jTqoFv3lG7uXZLfS0/t1Ksd0ojzLFaF26OmsmOOM/XDa4/Fw/lVTaWwisrCcvGZDOUIufmDUarYc7Jrjf/F6V2oLCOmhBjvXLHytvRH/4lO9l1VboHn1Adjlq1HW17rPh2aS8IvzwLbc7OL//fJvCGEzsSUtTy6pJmqJX1cEzgbmdN7JRoMOi6FDAN7na5svXPOfPyWmKRxnWpvzzxRxv7Nut+Z0HxOAJJRJoQMdv2NJpFNpYWMYZWDJdR4ynvw7BbwajpUHQpK1qeSViWSbiANXMIYpSipRnr8zPWXFWKhw+gIfI1ZBxdwkar400ha0NYvKCcYrpY9OeXytpYLMkPT7O9xkq2xBoTE7z0gI8epG8Y9JCih+mb3P4NmCoclU6ivFpfwCfMJjPEzyQu37lt6auP0+3rHLIv2GhGGyNWoqg6FmvtaB+xVR56cPvBduvsPtpXjn62ZOjXKu596vgNWVmA3RNycFUBebixe1Sq82FFd/PKS4/J6nFFd9GhAjrEn58SwtOK7qS9BfTsuKvOTj76vBx9QdEdNKdA/t3MtJeE9rKi2/XqmKxeVXSbluR1Wb2h6Fb+5qE3pYK8peiE7oPDiXpuyNicLGO37OtRdIvm0SurU4pu4pWX3vHRu/SeQae5PBE/XIuGWMH2il2xNqTc++j/vXud7VeM/vbLdFU2vc91SdpX+4/LwQDLE2B8PJioCNDiwG4NlRUBu53Y7bTAiUA4uZhTY1M0asWrImYiYSUM+uEI3XtGl8OIJoNB/MyZPy6rGPQRNz+jb2UctTdjCXLhApCPadRKE/n5E+GVC0+gQP6YzfMC+assj4XyN3k9no8JvK9N9lGU18uwXNMvQoUe12CtHvPT9sV4PRlT+tftvJ6RsZ49aO2S/1mQti6Q/1OQtp7Io4eu5XmcZx9yC23I3yZLe0Clb8PY1YOcLvh4WsDTwi5M4ulUnvq7MG2AOrP0JAJdWDDwsaS0rAvB0mAXlpQu6sLSUr+7CytK/Z4uVJb6vV1YxXurdpX5Pd1Y73f3YHMXao/z1UQJ/r2SlQaL6kaAZ3MxDfP5vwVs6IVYgRI2TRCXYBGq2ZyXsUHr+ctVOA8hNus+LHXUSzK7Dv5GWrlqNgbxWFx6Akt6sY349ernefAELuehkgXpxVUuphruTrizjmkeIo1Xn1tO+/Q8a24WN+Gg/XTANpv7BLKRB2Sp0m6YzKqkF1xbeTIzNRHmNc5dQX3LSl6t6EZzhdvv7kWb3rVk10m0159iDdCL61yo1xZ2vvfgRrawGJh3TuvBLRUev6f0FG5NbfZ7enGHKFU0k3+mH8EMOXkn8ed7CKfwDdn4zQH9lnuFkXNmNs9XvYlHX8BEnk0qfKIXT6VtNSZ7j+Bc5ls42TiCPHvzs0fhcR/j+dJevMD1OrsT4YocEeNNXvn8vl50C++ZMnub8F2crsgVY/hz/Tnd+F5n36fMMV8ohU9oiggk538oup/geAqewo9S+okIjmdSIn7MZCdK+eLszIuXZVy8xJ+rbc+q+HP8QlkqlN9x8Q2/l4X6zr4P38YnYt9g0HbPHx9Gtp/v9J7En/pzpjOxtht/3oNfyC0n8Fds/1+KfP/gEv8tENo/94s/zZYnV+7Q8pTKzJFH+bP9Shv5CCZIqMhK9Ons+5mwOtuzKfOPdfKwPlmSftIWfvDhYPphMfugi9OO/1QUtmP/35jgPsa5+2v0kQsvO+MxZ3zNGd9wsusBzOPflbz/Ys6irzE8rcQsrOIMX82guIaBcy32oAoxrMMNWI+HsAGvc/b/HJuYUzX6+InsQg25UUvnYQutxlaqxmV0Fad4C7YzCuygG7CT3kc9/RiX06/41XYGV7hycaXrEg6H23C1611c4zqD3Vk+mDrLP0OgDy/Ca3AhNnCaf+oMzOEUX81H55Me/EQ1Bh38Cj7wYKDnC8zLn7+a+vh8zuCDRPr0l5ip1z0XfgFXH6bCN8w2nsLNNZL/GdjFH/sYt0ba6EnfyIQvcaGBT/iGRXzDGTnmzLL7Z7k8K+cZXc9yuhkbDzL/kGCcYBk9hSwpATTDDmCGLwflqx2EOKo9zyn/HwSdGAEBtlXd+O8jmGrv+Z+jGkUY7L5KIchKG3TbBI0kwjTq6Qh7VWZOhHl0hHnsCOv7VGOFp5tch+G1I2wpfySvCxXemYJv3g8w1S8wtkK25ZygvG4qPKIv9/k9fq+d1vbKyXxVJtOP7Qy19ZkxaEN+0BHAzpBpqe2dfVtEnrJumny8vzJUcHkGmpCDZi6lLVyxwtiCvehAKx5GBE+hDe8gio84en+BdirAtTQJcZqOhI6z85B3BgvZmWv55wxm8W+OrS9RwA7uOYPz2atnUMK/86bM/Ry5X0iXQV9POQu3sLOyeLxEe4T8Yk/3cTsL2crVZY6Np5elTCy+qgxOohndNKuz77OBpBXMGtBrCjzSBnA+HkApDuJCXMdZd72WWSGLhc7RAR9gcYpYHF0HaR0LI+feEo9o/D5Fc8EiLEirNO7jElB2Dbuxuoy3lPaXOz4mhLLUmaX6HAVdHGnlNf2QWrsopdei/tBx62BxB3Vd+SztihqB8kq7slJ5/1XBbjpfoi1o49VxToX12IYdDFf2eMwZX3PGNwa5/EZ2900MUzezeW7hluQ23nUP77ufd96LnbiPqQ/w6kE8y4W3k0HrTTyszTcb7ll93Ou5DEnFOSAGjy85UzWEfI5AWl6CccuxLUx2vbSYBVKDxDTdtIwTq1oEB7ef+Sy4PR5zxtecMSV4od75CNM4yPEo91WPaYEMuGr5dqQDgvxh03HqbBsQ8OrbdNGuHqqsccZaZ6xwl9kp7ZFM0W7ZLTPHL16dXN5eutiFD3SbUen36pQ2FrH8Qfm0UtILC3WF9jpp6O/fyf2G392/re9xne7ublojk0WnqCoVLSuCHDsbZHXJQCQvZn2BJ7lDe4qb36fhxzPsrmfZns/hDjyPQ3iBndPJO15ky72mLRKEt48947U9ZNAq5x/3YDiDpZyOq3npY7wXHLV7zRsLXPJecxLzpJOYOyT4fGVae7ZGF+UJYYlDoEtPUHWqqemiLcHgCdpyWLt4aZnuS/gDddE2oR+BLyhdNm3PTNOXOBZf5mb4FU7RY9iOV7USy+AJG5Qv1ShLK3KaVxx1lE/1w9N5WlDgkzeoo8UsJ+a8ZSxE3kB3bvfDnazxrf17T3PoiMZNLGvegNInqf4IsoNyXhqVMgdZNWXbAOWIU1RsCCsK7mKFBxnqJDWkDHUzW2rABHZU385+vYPR9y5YOKTVL4fXP/HcPkwfon2G5llCoyxWhp/sjjJVjuIBWwb7VXCOrZUdnsM/EW7RV3vgmrWamOHt/da5womHecE0Nc9J199m2E1XH8/geaPmOQ2uq0fwJl90B81xLlroXDRB16rgKdoj+WBl+q6BD91Je51Dc51DPinaZYyMLccy9l/GcXEXHXL2z2SaULlc05bMrRuY9d39lrzUseSCzLC3w3wMe65LPbkC8uTKonv093vpPh73QdH9TPsWfZu+48we6Z8doSec2ZMO7Rl6jo7qWSe9yD/211ecr530Wj/teD+ty6F10kn+eZt1+h59Xwedi36AFvrAm0Mf0o+4rfT/BlBLAwQUAAAICAAAAEEA7JvR6qYEAAD+CgAAJwAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlbGVjdGlvbi5jbGFzc61W21IbRxA9o9vqshgZo8RyiLOADJK4iCS+xSKOgdixY2E7EZFj4lwG7SAtWu2K3ZUofiAv+QL8mgf7LaHKl8KpSuXJD6n8SP7BlUqvZEAyMmCXq1SanZ7u091numfm7/+e/gngHOwwPPBK8MnwI8AQXeENntG5UcrcXFoRRYchMK0ZmnORwZtMFSQEGY42leqOpmcWLCHywglDgjeECGQJPTKOoJdhUBWNTLFWEkamZpkNzdZMI2PVjUxe6ARMM8JW6dsRDL25XUzCy0o4usfPPK+FEW356ZcRwzsMvooQtU5zUsv2UXLHZcRxgnzwYlHUKJEHydyBIWW7qtgOd4Qbl6MZJTub2yUp71gkyr7kfrFtvlw3msiZW5ZQtSIBZVPdlme1OdOw61VhZSMYwPsSTsr4AApDTwc4g7RsWpd5scwwlDwAKVUIYwjDEhIyTmGELA5Oj0g11wwaRpOvSrRdklp0w03KSCFNNVISxPRIu2WrjraTbhdJGGcY7hbRilm3DK5nZmo1XRNqCGOYlJHBFIOfghMqA1t0pR/J+BinGTwaifr2RhfGWZyTcF7GJ7jQUd4tBSoPsVrnOqUb6xb0osvftIxPXfL8brHZQXzGMHWdL1e4QiCCV+1xhStF0zDIxLQU+nFltS6sdaXK15W6LRTNcUmakTGLOSKpVieSznfxdyjaIriMKxK+kHHVzamno3MInatqEF8ynHbKQrFE0bRURTWFrRimo9hlc01xytxR3FWHolfK3FZ0zXaE2owzh3kJN2TcdMEH9itkqhRH2E4QXzFMckMR3KLdsjqp2CWizBvCZcN1wxDKayWDO3WLYIY7u3967z5ezDKc6eyyLlrd7Rrd+/51m/o1e7xA7MyZavNs0wxxo15dEtYCX9JJ8u9biagbAYdoJuLkjYjcP+Gue+aSIOu8uqTyhCHWEtS+v7ydzTiA/UMdXBRcT97hxQoBvtiYcJ64Koormjs5snMrTLrGdHrMmqZjOxavzQunbKp2bwA/hcGxJKEoQwUZDe360YyGWRGZXDN/suDL3G2KdYZItX32T/tB8MKo5eAqN1Rd2ImcaVbqtf2z6jBcWK+JN1tsudzfNrV3dY7rel4j5qMovXRzvPpoK/RK0MJ0m6/IuIPFKPRDXzpuYV2jU8aa07ltC1uCyXDqUDRKWGU4ub8qXQstZUxReB56TXjo5UHPGjB83ZzlaU4vkJ35QlPLj29oLNDXbXoRSTRm0k/A0n9AuvMEoUcI02eUPvse4Vjclx4bn4j544GneBfYwnsebJIJI2MQtJ/+FfiabqM4gUFM0o3Xcvdt1ONSRrrkjNETDmGS/z42Hg88xuA9+DYn4oEtjHrwF8YuBOPBZ0jEgw8xsYEBd/zwGaLNMS49xpkNSL778HnPhloA2Q30px9ShIG+i1u45MXt+yjEQhvoI2nYBf7c48pmY757O5rXtjXH435X5boHuzC3thd72xE2m7m42Y4gRP9DRPYwjiOBGXqu3CVpDaP4GUn8Ss+L35DGd6TVj1DkOSYljHkvsecYYMdiAxFi4G4T7Xv8QKNMzPxIsmWUUUGVJGGSGIRnIf4/UEsDBBQAAAgIAAAAQQCZy/edywAAAB8BAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJEFjdGlvbi5jbGFzc32Ou27CQBBF7/DwgnmLngok0mRLaoSCkiYpIoXaLCNkZK2t3cXi2yj4AD4KZQxS0jHF3Hmc0dzr7XwBsMBIoUaY7bjUptiz1YXLy9SnudXuaPXGpYHddGmCTBQahOEhKROdJXavv7YHNoFQF1Ly/OWHEL+dDBcV7RXahPE//rcR6js/OsPrNGNC5/HktSIJrU/24T33QaFPmDw3Ruh+WMtulSXesydED6cRQQyhChLPTUTSK+kaoi3ZxFLX0EH3rj0MRGNUVz0Mo/YvUEsDBBQAAAgIAAAAQQA01sSmMQEAAP0BAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJFJlcXVlc3QuY2xhc3N9UU1LAzEQfVNrt19qtZ7Fg0hVMMeCW3oRi+KqYAue4zauabfZNckWf5sHf4A/Ssy2YmEVc3nzZiZvMi8fn2/vALrY9VAiHI7FnIVpJBRLdTKXRiaK6UyxBy2t0Af34iUTxnooE1oTPucs5ipid48TEVpC2Qg1Jux3gkUtszJmNzz1jwqcUL94DUVqnbzxUCO0V2I/FUJtKCPFbaYFwRZEe8HqytBqqSJ/NPL7xVl/tJ0EiY4YT3n4LNiUP005C5PZzG16nZNBlg/sHfedGKHTG50FxU39/u+U22mYZDoUAxm75zaWjp3mfYTqrXPtMsmd2ybs/e8yoXmllNDnMTdGGIL3bXuFQFhDfsh9wDoqKMFzrOzyVdRdVELDsWXUxMYCN7G1wBZ2HNaRq7TQrtS+AFBLAwQUAAAICAAAAEEAU9IbIRkNAACmIQAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlci5jbGFzc7VZC3xT5RX/nzTtbdMLDaUUAxaLFGjSQkFEtCkVqK0U2gJtaaX4uiS3NDTNDclNAdnDTedjcw833cQ53btu4oYbFALTodvc5tymzs293dM93Jx7T8dg57v30ibpbRv6+/kDcr9895zznef/nC88dfr4YwBW0TYXHMiR4JSRizzCvKA6WBOI7lQjNdGYNhiKh7RITSwRqemOhXQ1RsirC0VCej3h0sqW8Wjb1agW0/0tu5RBpSasRHbWtCciEWVHWPX3eLtcyEeBBJc4sZDgHqXatGOXGtAJOZXergLWa5qM6SjiM2OGQEL5ZEcKrhkyijGTkNurRgIqocROD0E4S0YpZhMKYqoSjK9TAv0E6ilmv3hkzMFcgjOuRoKEq8c3taGPxaqppnbosVBkp987LovpyYp2dXdCjev+QpRhnoQLZJRjPmGaISmhh8I1rUqU4NB6CSsrWzK95B+7421J4/UXg7BARgUWElxKNBretzbeHGE3VlSmkvYmIgFdKNep8dsm65tfJMZiGZXwcgAChpmEXZUZZ0wuJ1s/pKrUoQq/VKFawhIZS1GT5hd+S5BC8caBqL7PyJYeCcsJM0dJ1sZiyr6WUFx3YRkKitmUi2WsxCVsihIIqFEWsGX8oJqapdomRPltnbYu1KBF4okBpheRvFTGZahl9Xq1WKMS6CNcWDkJm7dLQh1hduppkX41uF6J97GpLviFBTm4XIRyDWGrrcAMp6dHKctwr5PRgCvYR8HQYCjI4d6QelSDFg6rY8SPI86b6bxCNOFKCetlNGMDYXr6a0K+cLmiawwxpWnp2Wzts4QWtEpok7FJJETxWBJ2e58Sb1P36oJ2i4x2dHARR3iDYeCs1NSSkbB1HM+z21zoFEB1VRpGmeUtQt0jYzuu5vzbKfJxkU2J2h547QQga6JJAa7B9TIU7GDlo4oAvuKxkoQKQRkqGB9yogndQOTsUSJdVB9CEnbJ6BeIXDwWL/kI1q8QA4hI0AQ6MjQtyq6yGbYzUSMTqSRw7BZosZ01SpSLRq3pV3r7lZqANjDAIjeKL00JPRFTRZbqMhIYZHxX9ighlt5TORZ9J8XrLM7ye3sEBu2VsQ83sAOUILeCWXZhZvh5E2HxqE0BLRJIxGJqRK9p3KsGEqIkGvcK3OGFhLew7yZUIIX2xrO4FtJqmjelvHg74bxRKy3udrU3EVfCLtyMd0i4RcatuG2CfGu3+qqzVwmFCT47T47ujBzuF018N94pCqDDhf24Q8a78R4uYi6FBiUR53yZnVZunX0xbY/ReCW8jzN1POvVWEyLxVmvuJaIBdQ2TW/SEpHgyMnCsPfL+ADu4lo3m1Iwoz1mmQHeHiHrgzI+hHtYVkwVJHpGgM/28i5RkvfK+DDuY2cFtYiaXpIWXTGcuF/GA/go2z+g9KuM8QFF7w7pfQLtdSWixzOQYmRaGLMl1Pu4SPVPcGpNHJgRNQvxKQGyn2a0s8PtQjyIz0j4rGgkD3FZTobi46R7s8DyavGxV3x8XsYhPCKGpdANqtGODYIviuw4LEQ020JOGYZlHMUxbjeDSpiBgvM5DfhT+o2w67iME/gSU8d1ntcGCHPTqM1d4Qp+cCRy8ZiML+OkwAkx+hAusJ96RlpWIZ7AVyR8VcbX8GRaV0iTLXp7WNGN4exS21Zs2wTT9RNnfUPGN4VB+UFugCFmceFbeFrCt2V8B99l+8YwWx7hCmE36JrZOOfZuWGE0jjpWRnP4XuiYsxtwrLKiXhs+9b3CTNGeUZa5PNiOMnDD8V49SNCazYDoq2D7CeqJ/ATGT8V8cgZUKLFkPBzEdYXxVxly506hAj2X8r4FX7NtuuaMRSOosX4fN7tdg74LZfu9qwahwDH38n4Pf4gsi8c3tQrHJMdrzfLE27GyzL+hD/z9WVA2ddgzee26MXt6S+EhZN067UWRLyCkND/bzL+jn8Qivj0aFjV1aB5NOEy20knG605Cu2NW7Y2dnTyRauZZ/qzqNglACAHkJ4hrJrSvdLbxQDUoImhtYiHOLUtMbBDjXWas0uhuOCxK8wrnkicSSZ/Vq1DZ2JOYEuEa6QFxSWisz05vS1yKDpCOyOK6aZrz70p1U12VzJj5K/nmBJeqOusHRuJ+owCrDt3LTo7+YT6yYd8kzDL+51JnHHJs1Gu3i+R+B1i9AWfyGNBIsopmOLq66fgXl99VoOfoBMOvsf+9mOr9OTOsuPKvCXV2X9PZ6r3Wy1IV9kP8yearY2bFyE81UypsneAlSBjtDf2uQ53aSHWbPWUW4EgJvz3jdF6Ii0ETbYZUp+psl2lZSMrha1LCwWtCE8LKwM7gkqF8GXFSkL3OXlzvHExc7ASsJl20sUELw9s2fUqxlqL1xzFK1YQms791wmbltU8RvRFhMbKzNSewtjfNUbycuPikx3y2ii2jNA+hd8HJ7kRc8fpMK5ATSGjg5lqLBVE/K2NAbVVFR2OJ0H3Ok3TeYZToq2q3qcF40V5VO6i+XShRAtkqqCF3PNGzw9FBrV+tabFMII5lF5FDH08GBUOpH57OhVgLSbzgPVKJBhW4xUtmtafsAvfeIyd+6Lq1F6aR07M6x37toGHrw52nN+NKHul0gUHeWXy0Bw3HuKNarGxRKbZdJ5b/F2WcdUa/0eUriKJLhLcK2SaRaVuWjnFa2gXq7FKCLpUpplU4qbacaa4Ziasc9Fqqpfocr5k0hpCxRiLTWrz3tl0NpT3vPGhtMhtBueJwpJP63ie1PvU8rgaG1Rj5X1KvNz8gVYNlivlZolVl7OW5UFNjZdHNL083qftKQ/pteXkxtVFBUi6qYmwfJyfKse/g7E/1wvHN8tURG43bSRUjXvPHgucbhxmCW1CwiaZZlCxm4oJcnMkosYawko8Lm600shvYHkmgki0lUfxrKIhUXfaHGRHynJNYiyHA/kAnJiDf+JfIPybvznwHxSL/0ThdbH4bxHjWYrZ/BR7uXiNKV/nVQVz8gSOfF9Vdc5R0CO85h7Mn+I3N+BCvnot4FUuX/ZMjjr+5uRnie8oJF/VEci+6iNw+8qOoGSUu5Q5gIVMuQgFWMy6VLIWXn57Cv+zJHmZhvg54wQc23yHWdBhuJ2sxKERMXkGwRL+rMRdrKhg28JChQILq6uO4zygjVU/hvOPs65YMoxFSfgI90JyDsGZc9Dwxqg9deytNThtfj+FBRIGuKDOGB7k+Z4EjYNyjAO95oH0Musp83PBCSzbdhQX1TqrfB7ncawAkljlwAn4eXt1ba7HKVSqB45hbRKNhNo8T14SnGEH8JJYbSacRFOtdAKdzNFVm++RTLoCT4FF5xMrg6671uXJ97iqPK4ktjl445rDuC6JQA66h848J3yVxE7CEk9+EmGHkGEJcwkOQ1idWFnCCn2ewipP4VlZnoKR9e5hxA9gmidX7OxxCPEnh9hMG4FlaQI5ZJ5CT8Ewbho68+LQmVJP7iF24914mW+T+63nm63nW63n26xw1HJKABs4OTZyWm5COTajmWPbzn/uQAdTb8UD6GKebczVjVdxFZWhh8qx3QhfF1ynsUJCk4QqCS2nsdhYl/H6dSz7H+aa68tfg2OdRJxzLv7kjTOczpIEh/H6QQ7/iAhwsB1jUsHJewkMWrn3JD9FYgc50W7vHsKCWid7oeQApnucw3jX43jvvSgSfqkS32/KOWisq4dx5yUW4cxZTqY2todx9xDmmtslJuFhHDiOjwDD+JjzoJH7uZyw+y2fLUUhf17Pezt5V+EUDuB8BLnEVE7XPk7IEHt0F3uxHzsQNvxUgtz1Evafwkz+fB2FpzCfZo9YmWtZKXEcGnAFnyOsfJatzOPnPivhW3PqfUl8kjPB6XFamXCtWFmZkFtW5clNYsiBYH11EgeN8iu7D/OqLQFJPMxpNUN6JoWOCT8nflVN4gsiCZvEm4eN5Lu/+tBI1frYSGA3mxvjVZzN1NnMBNfwINqwh5NhH+/cwKv9hrmlcJ5GMceUTWo5hSUSuue8hrmWmfkooAJyWWbW81O4eBEbd4S4lpOE43hUVPXjDv74OnEhP5XEM4Z+maB0oyWzkGXKNM2SuYpdJ/B09gk8z5b/oNUnIOEFCymqR4VMN8huYcNuxSzcbgmb7naJrmQB5OqzSOerXmJoV5XEjx2s48+EvF8ItX5zDC+ZmPBIhn63sShuT5aoMn4a6TTnUezONEWQ8hBikVZbJpQwrqYhD8ftYAbnZrdDzEEW50bmE/rOF8nMSf9HznQhwwgrphm7XDh3Gro6UtzQwnFrZQhoM2LIJVdawCrxeGYJnmNp73BmKrCG6Xius7wvuqGQN4uPuu4kXkniVXYaHcNfuUGMWm22gtUM6vWj9Q4nzTVicD7jjBDvwABeoXm8bkM+XYAcWkSL+Z9Y+aiKlhqrGlpOF1t7l9Bl5GdZa43vDXQFNVo0V9IGY9VCrbSZthgm5bB8B7XnFTC+Oagjr4A6qYuuguf/UEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAkAAAAAAAAAAAAQAO1BAAAAAE1FVEEtSU5GL1BLAQIUAxQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAAAAAAAAAAAACkgScAAABNRVRBLUlORi9NQU5JRkVTVC5NRlBLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAEADtQZkAAABkZXYvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAAAAAAAAAAAQAO1BuwAAAGRldi9jcGdlbi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFAAAAAAAAAAAABAA7UHjAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAAAAAAAAABAA7UEVAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAZAAAAAAAAAAAAEADtQU8BAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABgAAAAAAAAAAAAQAO1BhgEAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAAAAAAAAAEADtQbwBAABkZXYvY3BnZW4vYmFsYW5jZS9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAAAAAAAAABAA7UHsAQAAZGV2L2NwZ2VuL21pcnJvci9QSwECFAMUAAAICAAAAEEAI9XpqKgGAABADAAAGQAAAAAAAAAAAAAApIEbAgAAZGV2L2NwZ2VuL1Byb3Zpc2lvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQB9x/0XQgQAAJgHAAAfAAAAAAAAAAAAAACkgfoIAABkZXYvY3BnZW4vYmFsYW5jZS9BbW91bnRzLmNsYXNzUEsBAhQDFAAACAgAAABBAMi8+2duDAAA/xoAABwAAAAAAAAAAAAAAKSBeQ0AAGRldi9jcGdlbi9taXJyb3IvR3VhcmQuY2xhc3NQSwECFAMUAAAICAAAAEEAAsvsBSAEAABgCAAAHAAAAAAAAAAAAAAApIEhGgAAZGV2L2NwZ2VuL21pcnJvci9OYW1lcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsoJUNcBAAADIpAAAeAAAAAAAAAAAAAACkgXseAABkZXYvY3BnZW4vbWlycm9yL1JlY29yZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAMxughxoBAAB5AQAAIQAAAAAAAAAAAAAApIEnLwAAZGV2L2NwZ2VuL21pcnJvci9TeW5jcyRTeW5jLmNsYXNzUEsBAhQDFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAAAAAAAAAAAAAKSBgDAAAGRldi9jcGdlbi9taXJyb3IvU3luY3MuY2xhc3NQSwECFAMUAAAICAAAAEEAnkfK54UHAABsEAAAIQAAAAAAAAAAAAAApIGYNgAAZGV2L2NwZ2VuL21pcnJvci9Ub3BpY1J1bGVzLmNsYXNzUEsBAhQDFAAACAgAAABBAKszeWipBQAAbA8AAB8AAAAAAAAAAAAAAKSBXD4AAGRldi9jcGdlbi9taXJyb3IvcHJvcGVydGllcy50c3ZQSwECFAMUAAAICAAAAEEA6U0QCg8EAAAOBwAAIQAAAAAAAAAAAAAApIFCRAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9CYWNrb2ZmLmNsYXNzUEsBAhQDFAAACAgAAABBAFr1I0nJAAAAHgEAACkAAAAAAAAAAAAAAKSBkEgAAGRldi9jcGdlbi9wcm92aXNpb24vSW5zcGVjdG9yJENoZWNrLmNsYXNzUEsBAhQDFAAACAgAAABBADDvY/irFQAAMjIAACMAAAAAAAAAAAAAAKSBoEkAAGRldi9jcGdlbi9wcm92aXNpb24vSW5zcGVjdG9yLmNsYXNzUEsBAhQDFAAACAgAAABBAOCyCFi4BwAAyA8AAB0AAAAAAAAAAAAAAKSBjF8AAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNzUEsBAhQDFAAACAgAAABBAKY+/bDWDQAAOiAAACEAAAAAAAAAAAAAAKSBf2cAAGRldi9jcGdlbi9wcm92aXNpb24vU2Vzc2lvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCDUf8kFhMAAN0oAAAhAAAAAAAAAAAAAACkgZR1AABkZXYvY3BnZW4vcHJvdmlzaW9uL1dhdGNoZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAEg7PJVwRAADvLAAAKAAAAAAAAAAAAAAApIHpiAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0FjY2Vzcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDpmraHJw8AAEImAAApAAAAAAAAAAAAAACkgYuaAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQnJva2Vycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDuO2l57AUAANgNAAAqAAAAAAAAAAAAAACkgfmpAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvRGVjbGFyZWQuY2xhc3NQSwECFAMUAAAICAAAAEEAXNwQCzoCAAB8BAAAMgAAAAAAAAAAAAAApIEtsAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0ZpbmRpbmdzJEZpbmRpbmcuY2xhc3NQSwECFAMUAAAICAAAAEEAkfkYSvwDAACXCAAAKgAAAAAAAAAAAAAApIG3sgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0ZpbmRpbmdzLmNsYXNzUEsBAhQDFAAACAgAAABBABEkQKV9AgAAHwQAACoAAAAAAAAAAAAAAKSB+7YAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Sb3RhdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQBNgNsVfwYAACMQAAAoAAAAAAAAAAAAAACkgcC5AABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvU2NvcGVzLmNsYXNzUEsBAhQDFAAACAgAAABBALFK9j9/DQAAzyEAAC8AAAAAAAAAAAAAAKSBhcAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Ub3BpY1NldHRpbmdzLmNsYXNzUEsBAhQDFAAACAgAAABBAChyN70XBQAAWQsAACYAAAAAAAAAAAAAAKSBUc4AAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xQbGFuLmNsYXNzUEsBAhQDFAAACAgAAABBAGgZs1ZpFgAAejoAACMAAAAAAAAAAAAAAKSBrNMAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xzLmNsYXNzUEsBAhQDFAAACAgAAABBAIQgnQW1BQAANA0AACgAAAAAAAAAAAAAAKSBVuoAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9DbGllbnRJZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAR1pV2ucJAADHFAAAJgAAAAAAAAAAAAAApIFR8AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3QuY2xhc3NQSwECFAMUAAAICAAAAEEAr9w5ZkEgAADeTgAAKQAAAAAAAAAAAAAApIF8+gAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3RvcnMuY2xhc3NQSwECFAMUAAAICAAAAEEAwv7bV1QKAAD/GAAAKwAAAAAAAAAAAAAApIEEGwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0dyb3VwQ29uZmlncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDw4cU0rAYAAPoWAAAkAAAAAAAAAAAAAACkgaElAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvS2luZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAkHs9pFMOAAAzHwAAJQAAAAAAAAAAAAAApIGPLAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0xvZ2lucy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBYge0VZgwAANobAAArAAAAAAAAAAAAAACkgSU7AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvTW92ZVByb2dyZXNzLmNsYXNzUEsBAhQDFAAACAgAAABBAJKAlfjCDwAAPSUAAC0AAAAAAAAAAAAAAKSB1EcBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9PZmZzZXRSZXF1ZXN0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDJC6i0lxQAAAM1AAAoAAAAAAAAAAAAAACkgeFXAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUGFzc3dvcmRzLmNsYXNzUEsBAhQDFAAACAgAAABBAL/G2nmFBwAAcg8AACkAAAAAAAAAAAAAAKSBvmwBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QcmluY2lwYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBALS4TwheDwAATCoAACUAAAAAAAAAAAAAAKSBinQBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9RdW90YXMuY2xhc3NQSwECFAMUAAAICAAAAEEAMYI3WhUYAAApPQAAJwAAAAAAAAAAAAAApIErhAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1JlcGxpY2FzLmNsYXNzUEsBAhQDFAAACAgAAABBAKdfbkI7AgAA3QMAAC8AAAAAAAAAAAAAAKSBhZwBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXN0YXJ0cyRSZXN0YXJ0LmNsYXNzUEsBAhQDFAAACAgAAABBAJY5xIajCgAABRcAACcAAAAAAAAAAAAAAKSBDZ8BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXN0YXJ0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAEVCpBBBkAAPs5AAAmAAAAAAAAAAAAAACkgfWpAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2NoZW1hcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAPqsEZ3QMAAF8HAAAsAAAAAAAAAAAAAACkgT3DAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2VydmVyJEFuc3dlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQAFOtqcMBEAAG8mAAAlAAAAAAAAAAAAAACkgWTHAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2VydmVyLmNsYXNzUEsBAhQDFAAACAgAAABBAClPydXpFQAACjIAACkAAAAAAAAAAAAAAKSB19gBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TdGF0ZW1lbnRzLmNsYXNzUEsBAhQDFAAACAgAAABBAHnq6BZ7AgAAygQAADEAAAAAAAAAAAAAAKSBB+8BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4kUHJvcGVydHkuY2xhc3NQSwECFAMUAAAICAAAAEEAGlL8HYEKAADYGAAAKAAAAAAAAAAAAAAApIHR8QEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUGxhbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQAiGNk9ZgsAAPgaAAAuAAAAAAAAAAAAAACkgZj8AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQcm9wZXJ0aWVzLmNsYXNzUEsBAhQDFAAACAgAAABBAHdzBJTdFwAAsTsAACUAAAAAAAAAAAAAAKSBSggCAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY3MuY2xhc3NQSwECFAMUAAAICAAAAEEAsKdGvmULAAAsHAAAJAAAAAAAAAAAAAAApIFqIAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1VzZXJzLmNsYXNzUEsBAhQDFAAACAgAAABBAHeVpen3AwAAMAoAACQAAAAAAAAAAAAAAKSBESwCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0NoYW5nZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAS7QcWdwgAABETAAAiAAAAAAAAAAAAAACkgUowAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LZXB0LmNsYXNzUEsBAhQDFAAACAgAAABBAOyiE8RqAQAAogIAACIAAAAAAAAAAAAAAKSBATkCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tpbmQuY2xhc3NQSwECFAMUAAAICAAAAEEAaktIodIAAAAkAQAAKQAAAAAAAAAAAAAApIGrOgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyJEVkaXQuY2xhc3NQSwECFAMUAAAICAAAAEEARH5zM9sIAADoFQAAJAAAAAAAAAAAAAAApIHEOwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyLmNsYXNzUEsBAhQDFAAACAgAAABBAHRYmfN5AgAAhwQAACIAAAAAAAAAAAAAAKSB4UQCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL01vZGUuY2xhc3NQSwECFAMUAAAICAAAAEEAbBYgvCIBAABYAgAAJQAAAAAAAAAAAAAApIGaRwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUHJpbnRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBIaa9YqgIAAC8FAAAsAAAAAAAAAAAAAACkgf9IAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQkT3V0Y29tZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQC5ILD9AREAAHcmAAAkAAAAAAAAAAAAAACkgfNLAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SZXBvcnQuY2xhc3NQSwECFAMUAAAICAAAAEEAiqb60dUAAABoAQAAKQAAAAAAAAAAAAAApIE2XQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuJEZhY3RvcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAVA/uyEMQAAD0JAAAIQAAAAAAAAAAAAAApIFSXgIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuLmNsYXNzUEsBAhQDFAAACAgAAABBADYdYh1pEgAA9igAACUAAAAAAAAAAAAAAKSB1G4CAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlY3Rpb24uY2xhc3NQSwECFAMUAAAICAAAAEEA7JvR6qYEAAD+CgAAJwAAAAAAAAAAAAAApIGAgQIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VsZWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAJnL953LAAAAHwEAACsAAAAAAAAAAAAAAKSBa4YCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRBY3Rpb24uY2xhc3NQSwECFAMUAAAICAAAAEEANNbEpjEBAAD9AQAALAAAAAAAAAAAAAAApIF/hwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJFJlcXVlc3QuY2xhc3NQSwECFAMUAAAICAAAAEEAU9IbIRkNAACmIQAAJAAAAAAAAAAAAAAApIH6iAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyLmNsYXNzUEsFBgAAAABKAEoAdhcAAFWWAgAAAA==
---
# Source: cpgen/provisioning/configmap-shared.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-shared
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "9992607ab17c8ff7289a4ec0662f7f18dd1476aa90e7c2c7838bb22a884bc55a"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAZGV2L2NwZ2VuL2NvbW1vbi9SZWZ1c2FsLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgaJlNQy/eSC9NQ8/eT83Nz8PP2g1LTS4sQcRgYW5/yUVEYGfp/MvFS/0tyk1KKQxKQcoAhXcH5pUXKqWyaIwwNVrweygcGQgR3oQBBgBEKgE4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAZu810fQCAAAbBQAAIQAAAGRldi9jcGdlbi9jb21tb24vU2NydWJiZXIkMS5jbGFzc31T21LTUBRdp00JDUGqUqDcVER7AYmIaLmIUgTtWEAtMsPwgCE9lkibYC44fIbjk09+A44URh0+wI9y3CeUGUcKnWlyzt577ay9zjq///w4BvAQ+ShCCMuQVETQxNBT4ruasVPmlmbY1aptaUXD8Tc3uTM4yqDs6pVBT3fK3GOIF97ru7pm2tpLx7S8oudwvTqloBlRGYqKFqgM7ac1y76349eLGJqmTcv0ZhjCqfSqjEsMfaeFuT2PzzqOvvcvQkErooLqZRVXcJVBqpgWZ7hWuBBGbEKIq+hAJ0Pko2N6hJFT67l8Pr0qesaj6EaPjF4VfehnuBG0s6ifsaU7Lve0oqdbJd0pzZ3sXRIhX1zeyGbHJzZIke7CGUS9ckr0v67iBgYYmj2bGJlWmWEkdT4kfZKq6FZZO6kPugyquCXEjDicqhQkkZKRVpHBEEPi3BOjUV1uOAHp4dQ/rcXnivyDzy2Dn37T98yKljO9YsA8iTsqRqDRSVV1d5uXGLKps+TOQhtOMIp7MsZU3Mc4Q+z/AlKH/CTOj3j2X6TOek4hy8ZlZBmuNjCfyE6qmAq0elfx3S2GrlRDm6ZXyUNzdon80FYgKy35VVJsRd+sUERK5UW+lc7e2F7Ud+phpWj7jsEXTLFpPVV5RLSnLvOWUbFdmmeRe1t2ScU8FugEyj6ZR+g3fA6RhlHSZIm73nPbpYum5i2LO3MV3XW5i+tk6Wa6uyG6CHQVgFhMXF2KhOnfgmkwPKLVKO1D9I5nhg7AMoeQMz/RunaItgPE9inBMENPJSiaRRQ5inTgcR0+RE1Fpi0j/WpeC/d8WglLNbT/D1zAJTwLgJ114GdIAZs3me+IDfX21dDV9wVttHorlcZiyldI+yL1DYkark1KYl3DzYSUkI5w+wjDQeLuZIQSLBEJJyLHNTwQmxom9oPBxecHAhFeEI0CerBEjl0mw77EE7zCIl5jBUVag8iEusVzNkDmMBfEknhKtEUkiefBMCwYh35/AVBLAwQUAAAICAAAAEEANQ2NBCQOAABsGwAAHwAAAGRldi9jcGdlbi9jb21tb24vU2NydWJiZXIuY2xhc3O1WAtYm+d1fg+S+CXxg2VANmDjYEJsEMLEdoJTsLEB45iYiwsYB5w4lsVvkBGSIglfkiZNVze9JUuzLW7stDFxl7JuvTh2K3DcJu26ZWvTbe0uXbfu0q7rsnVbt+7Sxa5j+n6/JBA3N9vzzH4e/ef7vnPOd+7nfHz9xsuvANgih5zIgkWDVYcN2QLXUd8xX23QFxqq7Tp81PDHBdlbA6FAvFFgqazq02AXFJhIY/FAsLYpGvWdbA/E4k44kaNB15GLvDl8euLRQGhIoAVCg8aJriMCa2VbVZsicOlYjnyBIzZ2OJZCc/OwfT51Qw4K4dawQsdKFAnyZiVQlwuywuRbV9k+X/yGhTsp7jPEDU5oKFH6rxIUV2actoSDQVIEwqGGqj4nSrFGwy06yrA2raCJ1uyLGXV3CJxDRrw15A8PGlHB6srMe5IoFanTBgduRYWG23Ssw3rBWhMxFAjX+od90ZgRp9a+0KAvOtiSXMcEtn29ux64S1DSvgA5hdSgLFqlw4NqgZ2yNJ+MG6RcU7k0SdWBZidqsEFDrY7bsVFQtJTQNLphQr3htEdXVB5oXsJXm3XcgTsZM77BQeXTRdww4MQW3KXhHTrq0UDTDxrHav2RISNU6w+PjoZDtT3+6Njhw+pqLWb4o6YdvJmslBo9xoNjFMyY49fmQLzHtMg2NGrYrmPHbFBmINBnIeOEgrhWyM06WhSmrrZbgoYvah440aoidZdSuW2x8MxnMu3W0YZ7GN20OjmXzQmAI2MhM5Bq90aNwYDfFzdMM7Xr6EAn3RU1RsPHjDYG8drKm5NVDThot7063oluhsWezq79ZLAsg0hpnoNe7NPQp2M/7hXkzjllTtMtTcHgTeJ9QHEY0HEA91G8QNyI+uLhqDJAplptqX3edxAPaDikw4fDgvyFKHTisC/WSbualWRAUQzqMKAKQsjcLqysWhgnyvrDqqoE5sVRyvTJSjKiI4hRKhY0QkPxYfOKNuXRsI4IHuQ6pvS2Kff1KYKYYhlX+ixkaVanLTim4zhOkOeoLzZiMIzvWgR3YdAtEh4OPISHNbxLxyN4dG5xPBmLG5TbEh6jMO4kKRN1L+nipDZ8ow1Klsd0vAe/RBsOjbEsKGHSiTAPuWoJFg/hlI734XGqQ0t0qduKluDQp8T9gI4PKlktRjSqqD+s44k0dWs0quGX031gLrmGjwhWLZnKFRudeAq/oqrt4048iV9T0DOzcUhmlC0yNiuMho8KVs43afNYIMii5MRpWJSbz+p4Dh+juEPKzarBDCgvP6/jHMYptSp8TamTFmXQ8zo+gV9XXSnWzJtG1FGLIjqNT+qYwG+oJIlEjNCgquUtC52akqDBjt9kGalkfvr8cWOwSnH4tOLwGUHNYvG6JCdF+TkdF/ASMy4+U2XnZkWKi9LZogrB53V8AQlKv6e1dS9Da35zU1VmQMPltA3Nk6gxZJyo3euLMzdDTkzhio4v4ku0xqgv7h9WFXfz26qzSUYdSSIK9Sq+rOErOn5bFYEFF3akmVuPcBZQ2L+j43dV2tpicV80rnZ+T8fvqx0LLa/0+7qO15V+tru7u/btVRh/oGjyFPRHCjdPYX1Lxx8rrOzm1l1d3a3KwX+q48/wbc4Wo77oSJ8vOGYINiypVNsiedyWg+9gRMNfsEosTqYQnlfjg8WOv2bXiCQtGtsQP0Fl/hbf0/B9HX+HH7BAZ3AI+mLsZAUM1W4jFh6L+o2mWDLeBVVLhwxzoy00mxp2/FDAGH8D/6jhn3T8CP+ckZIZmBSMH1XvUxOBtdLs+078q8q+HwtuYSO/yZDQZ8e/c8S6r1vR/IeO/8R/KZdFggFmVOWiBfTAwk07fkqqkG/UKFN83tRxFdeYOqbrY/sDqmovWuAH7LiuxlBF2qhIb+iYFjBao0Yk6PPTsTuXdOwviOK5TVwkSxeLWBm7o74RoyUcYstVkhGimCE1gKx7WznNXJiSbF004byssQhGAkHjpgVhYWKSxxvi1CVHDeY2fzAcMzTJTfvYZNE7HA0f9x0OGk7RZZkuLlnOZs/m3jMWiUSNWEx1iqLMS2coVGmVgsyI6Wo94Tciqv1r4mbVSx/sCzFr/eyAGRhOKZSVjB4pmtNHMjBU2EgJlT9sHAlHlc+3yGpdSmUNq1s6UQQVv8AiZhGzSxkDYCgaHouU2aWc1hgxjEiZUyrkNk3W6bJeKumZWSo/PTcWjRohRvEMuNsXG+7wRVgSQsbxPcZJcxK6c848czO6iiRJX8A4zmnV3t26s6mlt3Unh52FGtAJ6ZBJlR57z+6u7t7Wnl4GbpuF4yJ96ugJDIV88bEoz6vn6bx1yahoJPdb5457WxdKoLCsLRzX1WwYCBmdY6Nsv73K88lx0xg1J+tFM66P8vMJ4h+h2ikSW0x1cEGOOYAke7Qm9YyfRVJdsP1tuPXmKi4P+kYPD/oq0qJW3E65t/qDqceos8csnLvMtMpNjxcbFEcK2ckRvMMkY4i5msPhOJ+XvkiHER8OD8aWZUuLU3ZKqya7dLlbdgvKZ6UNhI6FR4zadvN6UviOsLGHoyfJdjRz9Y1MFVNEyQt28/EWNGIV7eHwyFikYaElliLsPRkx/m+HyStvTlu18LTFFwz2cLhvcOFOWmWPStJ2XbbimgvXuNHllL3yTk26VVnsYbYu4JDUKFkpd6VN8+z/v2lS6JnBN/d9v6iadtmnHgHbA1XCrtgWChlRsxurrqilHrqa9As2/q9rAkNydqEJX023vS0baHKQb/Sbo7L4JZGxkZNNlqoeKJEq8bBjVXOVhU9x7ZWa9Fo2oERNRFzXmuvbuX593voL89Z8UM6sN0InVxvvEdnEnVKohgvYPJOQlwiIbDbFUJtlcMgdcmcK9UvctfIbuQKt3+PxuOoTcFgPJbBsCgWTKG6vnsJqz0WUJ1CZgPcyNmVhv2cKdR1eSwJbG0ufw9pqT6m3NIGmBHYmz72p5dbGienvV7+Mu4HL2MODi+iqvoweQi+Zgiup1sHB3woU4TZ4udqI9WhAJdr57UcV35wehFEtdcRahqwb2KKhUMM2uYa1VGWLWFOqnKciNn57lXjtvOoyGBsdlPl+wRnUE/ALvgxnp6cmgaE6q9uqhHfzy/VR6hzy1MzA0TrrxPT3Jqa/6qEFxi7MiLuGAyRQy5tu5/0bUYNNqOd3DzajE3eYYhbB+hbyKKOGg2+hWINTrqL8Gn3kkLtmvLTZdAdQcBEnp/DuKbz3It5vAh+a9VkeVPvZShttQz4aYVcvyxSDSgqhWLiu4Mn+K3iqn+5+ehK/emGex5s4hfFtnKJ6iRyz+T14Baf7J/Fsh6XRomzhod7nsYv2SODMGRR4FPDxKbxwFpp1AlZLnc1tO4vl3uRBAi/un0Be6Vk4vfmfSuC39rttjaesMjE96U3gsxfm+fdeSt5POQawAgdosvvQivuxFwfRw71+HDIN50b2DeRqOC2ydodcR6E4r5LQrv7mlBRfztDLygM/u4JtFP9ie+rbcRGXLmNS0FmTcvimmpTDp+qtxUq9l+ttxbYEXjmDwmoFfFX9vEa3T0z/aGL69Yv42lwGTUszuJUMaIVv0FRnp3/sTS7M3z80+X13YvqLF/HNufzaMvjRmimW2cXZJstK9X3NbXth+ifVJmjy/qHHhL1T+JM628T0tyemP++dtW0jMwIYpIEMuHCEwTjEIBxmcQgghKN4FCN4HqN4gatXmEVfQQTfwoP4KWKc5+OmzXdDv6FidFs6XldpmNLw6lUUMWKvwz53c/3M5g31F9Yp4e6b8Krgdqo3XMpN1xllOr81lsZVpYc8l/HnwgRd6eHiMv4yC677xuE4ZWG4/CDjfNnM+QRsrjIVlq7yc3Dzs/4c8vh5eBw5pRkRae7YXY8Q322ty3bbziCHPKyHeL6qTnNrdXZLncNtT9/wjMdtNy+oc7qdZnC/V0V1odvpKjuH4/w4xpE9gVHFaY3b6c4eR4HbYSsdth2KlI6bF5dZJrCamJTMxU9oHLluh3U8LVSOO+cMVrjtioNWqgRzDNbZJ1BCXGrtJO4hE9Fxyk79j3jdmtvOqHHbPz3j2G4U8vckjfoQyvEwHf0upsojdOOj/P9uloDH8BGWgrOEWDhYxk/xdfs+PvYex5t4v9jxAb5EPiSr8ZiU4wn2nidNZxsous4rblnZRA+ViEUlWa6oRZ7skBuwixDeJKssBTybxnLoGr4jqtym/9HB0ywrC/ezRGy5O+RNpqdT/bkmVW/qqISqQvklLuc5OEpcuWlLzaqbrFNPmyJmw6LzbtZMvj54rqLpJJPermqX6lKT+G57/pb8v0rgbzry/77zCpz9rDj/wB41iX/J/7esBH6i8vWVOpuFAcGQOI/2Yqs7e1O9Vqzl/3cC/3MGeUnoKPtcZ7HmMffWVpuQ2sv/GbvAWy9TKQa4LdnUTmXTWZe8r6HMmxDHBIo7Cecn4Zx6a02xNSF5Na9OILfjihT2eydlxavVF5gGLvrpCdHxNJ7Bs/zaGYYvSn5K9Waegyd2nCb0URTgWWxnseilb+/Hc/DhY4jy+zD338NkfoJ45zGOFwl/EufwObxgmq0Pzmm2IY3GN/vjGwqQdygVrqOci2tYN82GYZlBAO7RRJ9GDqyzRJSPz2Bduwpp1iTfkZowGlxONWemXLop5dJlylyu7PNL+LPKFMyGLEYFI2vbTOfblep85QVSPCWrLuGbBXKLCXytQNaawKUpufUSumYbYb45pqxiM1lNuJTQGlil0bxyu+zgl3MAnpImEzdLmmGRNrlHOqSTHHqlT91HnBqUyn5yecqUAHIvn6UD7MsH5H55AMU/B1BLAwQUAAAICAAAAEEAzeMY3+4FAABXCwAAHgAAAGRldi9jcGdlbi9jb21tb24vVHJvdWJsZS5jbGFzc41WSXMTRxh9bRuPrMiAxWZIIE3igBchhbAlQFhiICjYQCxjEiBLW2pLg0fTyszIxmTf94QjcE4VlxzIxaE4pConqvKbqFRej2Vjg4iRqrq/6fnW9y3T//x79y8A+/BrEi1oddCWwgq0C6y+rKZUzlN+OXdm/LIuRgLtB13fjQ4JtPb2jTlICOw0QTmnaqpY0blJNTGpckVTrRo/p4PABGFuREeBq8Y9ffxKUdci1/gOkgJHlhHL+1PKc0sjuua5RWXFTqhiZIJFWlICh5Y1rsLQLftV7Ud5/2xgyoEOw0U6Vgq8vIyOgi7WAzeaOeaGNozSIunVAmtijFyTy59Z9CItsD1+UY9cj/p8qgjoQ+74FWqzPAvMSazFOgfrU9iA7nl9MeajlcBMW5MCibKOBlU9JLmht2+oCc8Bq2dTCk/jGYEk2YcZqCpTYO0SgQKz4ZcP2ExvSeFZyIZyj0DR+hLe+JCsz+F5Bz0pvGB1r3rovUAn5Qtutebp06qqk9iOXgd9KfRjQGBjSU/lirWy9udhLRSD+vi4DgRWhJYU2Nb7qINNfd6BrINcCi9aR1Y/zGAVkqgl8BKDuhT2XxrhksBuASGt8N4Ui/xlwhOwqlRRH/U8pr+J8SdyJ4H9bINL2Z4EDgrAGjiUwmEcYZd42i9HlbhL8g5eE+h+BIbRwNSZNyt2LIXjOCHQEdbHw0Yo63vz+cdgcNKy5wXW9TbjSLOVT6UwZAPdUFWTepDVp6LzblQhFUbKj0IHp5u5NKIn6qHy0hA4azUMJHEUIykUMMqYAl3VpRmBvt6m9dfUlRacSuC8wA5ZiFQQyaoJtBwPzKQOwow0gZxmZ2k5oad1IIO5Xg+zCbwtsEcWdCTjhsyqelQxgXs1ngMZGRoZVVQ0r0iyc4uT8ujgUMjyuEjRZTr66GJ1C42YwDsCh+VoxQ2lZ8quL6tqRvomkiUj3Wi/tGCSkEqG9Rr9ZTsG0kzQl4WYaP89gb1PYJ/DoDHXFjmgBHrkoOGoKEaxWs6egChMM3l8nneMVooC+5axctYQzZkx13gPm+FQOMg4F7yWFTWlGVYtlpCqrFwWShzzXH6mLdo2cs8z0zZIFuj+Zcyf84lSzQSRLo3RxlIPXIJkPQgf+KBYGZEx0nglOcHKsNbrtXKgStpCUZUTbhBGWVuSkyl4qAo4TNDZeAR1P6YmLyRgBLJyyJhJqeYwJYThfNqYwSkm0Z1ooKvCyJbfB5yaS/LAb1Fdh1maHDpz+vXjBfaDYAd2znfUmH3fCohrAm2DpkSEVw25vj5dr3LSjc4N8U72QHFyWNUaz+2qNOUWSSQLph4U9QnXnqYagyFrA+KUe82YiENB1YY1q7YUrmrHJ0l8is8cfG6b9AvWzIPYXX+KcDYacK7z576bbNzri0FqMM4pPan8kqfDHgtTvdZk/D1OcHSmppuwXxx6+OawZDw0VAyynAosL07Sr4iskNlsVooEvhFoEczCd5yfIisISd73dRB/bTRn148CLzxRIA5+Ftjy/6xMwxwzdrKyWjg8BTYhQMg94lML6mjjygsRT6Z4spk75z1W9P8J8UcsMM21PT5cgw5bmw3W4QZrX//fcG7iWW4dN9HN7amb6OLWeRNJbqtuwGm7hbbW32OLD9RtwJWYbn2+lZ+VDsxgtKH6Hr1iwWGG4l03qGUWa6ihf2hgFhvvoZPb5llsvQXHHgxn7mDbLDLpnelds9iTfiV9gNtwZhavdrXK37A509olrs1iMBMfiWulWbx+F28whIG/MUz9mbs4A9zODNzBm3dxjuSCq1vgcJVYja3YxsvCQfTgBC8L7/PJ523AhtCN9pVHHKy9jy6ugw523Md+rp38bhYWgrrewCtvgbqB9vTYbQuSpd6y1AVLXbLUu5Z631LjlipZasJSldv9d3DZUv7tdO2Bk1k8xXWA5jK8KO3gPSlLx19EL/Oew0v878Ir2E3n99D5vbHTHXCSHfGPUF+NVX2Ij7iv5fPH9PTLeP06Xr/F97C3AIEf8BN+wcb/AFBLAwQUAAAICAAAAEEAhPIYAYMGAADjDAAAHQAAAGRldi9jcGdlbi9jb21tb24vcGF0dGVybnMudHh0lVdtd9u2Ff7uX4Hj9tRmIkqNk3o7XFTZbb3VSZp18daeTmAckIRERBTBAqBlR9B++54LUopsdx9mH4sicN/w3OfeC3/Bfi2lkczK3EhnmXWiLpiq2cxIyZy8dcPu01hGO1e5abNMmuFHcSNYpl3JjBQFc6WybKYqOWBWM9PWjARGWauqgomZk4YJlpeinsvhwRcwaZ0dNcLalTaFHclbsWwqaYfu1rFSWNiTbLvIZtoEV9CE7oXIS1apWjK4FGyhEBaFJhDJvK2EgWJjpLVK1wO2KhXE1bzWWGK5sDIIL2q9skzX1R07v/r+8jKBYcZqsZR4kOGVUc7JmqCoBIVPHuHPspck9W2QzyRCg4bo8cPCXNVQDpjSGZbCwb2sCztkl44M/95qJ4sBGc6MyKUdMBxP4zgERTA7N7pt8CQDM2Ws61fCeTtPQW4hJYmxWj/0r5CP+nMAkH4V8iXyhYPThU0AViOFI91gfBBgqdRSOSYJYdp3ygFE2IFgLmqW6xsgQWbBE+OYnkELicFi8DM8OAgQHk+SkFs8tYkmhZ34ZlV4WmtKgxz46fA6pVffBe6dXsja42sha6dEBY3WSgOxOJ2oeqY9bIlGeZEDMksP3dbOi9aVvjHqBjna2qpULmv4WMg765CfqLOC1whGuhd8uRFVK/1Hq2ufnb7wGcI6fRFFkwOg9bPRjTROUXb+9e4NPl+dn18N2NU/3gScXl39/e1Bn/2OD5yvvx78aTM9PEonU8Zd+mTcPQ663D2S6naT7tGvHx1P3x9xw+v0afSH5g/vaf2xyIDbrb3DSTjk7i25FxLPCOLrKV8Nz+J0/Wxw+mIz3soikkPOH8TCMxXyM1OyoCQTzxhfdaosmmR3U5burG/Lm+0f62iLB7mF169JtTvAtxB72Yu9HFEafjv/qcO7RI+RhmqoZo3RFm2G2IyQPnRJTz6AnEsUaB8pcTRQkSjKroLMoG8TnV5gHNRCUTXCAIojO9ye9CGD97gbPUCfOBXO0p3C84yUQXfQ9TPzeq2nn6G8jaG2RQAqkOrLoDtSdD9bxHRt1CdBJfmYbdNknN7jEvb4NBAdzFa5zySObXoPCI3c2aZq60WEpAF6bqHBBzylhHc+qeb+f7fpBBh07mA5OiZ0/vN0NCaOnQ42EWX2jQ6NCk1KFAU1a/R+9oOaK7dLIVpdJWxJ3VFQcpeCibDcaOOGfYTJaDR9PzrjNiEgn538eZOEo4wOidAn35xuorNHosBlJ4wjjjwv6P10A80CuoPDszQKgJyR4EMrx2D8yYPlj0WWgykir2QSCgLWEnKXcEuRkLNRiOzsUWDTyVcpwrBq7vFXC9ca6W9jsfwU77/PtZ7vLeS6kNG4z9tXnKfrgG0PXqn1wvIhEMwXfAj0RuD3DRqjHflC2Rxl2S2DCaOVzII8gBj23/lQz2YQ74QoY99TBsKIwBzc4/57z20Ux5P9et5WD7zsN/0d92IiX14p9JK4Jzs1jm1pWOjHrY9j6k/YAcUC43DUBF96OBOK6idQR8xR96jz1y0uJrV0sruqvBazhehmV5i5YE7ohg+6ZjpJ0FWwo4puP/ncw+6tM8KaulOfv0kULia5rmdq3ppQIGyHAkWIY/Q94aMQlqAk0Sjprf8SrGJ+MtvIvGuqZBHg3GuZdM6r/n4WjlNLSGJwk+3eVkw/31387fItm57H/2YUwvOTzc/vLn85/+cFe33xW5CA1SGfHqZPJjQKw9LF2x8wjWnR80/RrnmjMGKVyLtXfl421x6FWbbZdSMcvld4xP5W306zJo29XVxX6kZe+/PLT8KXNzhp1ONw8qyv918p7nC5DEXfgJd9b7Z7vXlFUmjINa5DB+F2Mx0nLN1vLQibT0tVYA5xRPzldH2Mx5qvwV369fwJ/YI80f+2ULdV5Z3B+J/hqiHDtYDK6AP631+iTYdE0MbO/Zk7XaN7+ITxNcNnAOmd/L1VuLl0NPH3SOP/qk0Woo16i/xLviYmb7Y84ptuI45nRi9jukSPe/hI4PlmPOw1MxpUXVklrF/8MUxGfoyqei3vxnS5fiv2BiG1zkrXSQd2091r7gaP52K4y+Gm6swd6++OlZ7TMpRuFN2mVT3fofKI+qgatP3+/whMh1EaSDDaHWMX8vFkmbyngu+abshoNwpxj3i+4SluElh0usHYohbQtwofuInGV9cyx8XO27yUS+FBKyeXJIBxhrESMX7VY0s+/wtQSwMEFAAACAgAAABBALXggxkRBAAAiAcAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L0dvYWwuY2xhc3N1VG1XG0UUfibZZCEZXlMoUqXUQpsEaNqqLRrEVqA0GEAJtoJanWyGsLBs0t1NTvE/+APwD/ClXzyn0EbP8fjFL/6knh71ziYWQsKXmTt37jz3mfvM3L//+e0PAHdRjSCAoA6NI4QwQ++OqIqUJexiajW/Iw2PITxj2qY3yxCMJx7p6GDo84Mqnmml1h0pc9KLQEewE1FwHV0c3ehhGCrIasooF6WdKlvCkHvS9lKLJWEx6JYUVdMuMvRkT7AIJ62jrwV/WZQj6K3jX+AYwCADbyDMm+6u2wxD4QQzxBA78d13HLGfNV0ierEOdInjXbzH0C2fGValIAvrpbJpEFTvKSh1Iq2iL3OM4goRzwuqjSEZ2KbyX+UYU/4uR1qmrErX56N2rnFcV0Q7HFm2TEO4USSQ1DHBMYkpOtF0b0I23YW9srfvl3kzipQKvtkU59fhNj7Q8SHHR7jzf6F8tTK2J4vSIaCqsCpydYthMJ5JZFsi0orINMfH+ITYGSXbE6ZN9x6IZ89qn1ZEEpjh+BSkf6BEoH3xxBnJFNd7HPfxOclSlN6qMy+3RMWiS023wWyTpdUVxTwWdDzgWMRDEqlZEuJtetIRXslRtzxNKNPwE8ISvtCR5VhW5e5vDaFSbQt3RT7zVOwqx5f4ikGzycFwId6GlY5c0w/JeQ49wQ58Tc8hGcEaHnN8gw2iJ+2C+9j0ts+UtX6AyqqCv+X4Dt/T/7KkXVShJHxGbfzA8SMEQ6dbybv+CV/LJjEbSCrc4CiopBHXE47np1XuLY6ikjgsn1aERQJ35syiLbyKQ693rFnDmTbPZDbNsNj8rdqFnQ/UoDjrI42d+VVtAxnunJ+wEXUOU22uVJCqD5i2XKns5aWzLvIWeaIl29pfk675k6QadOU8YewScmM3rNqI2qD6ttNJSVnvDxQTyZUqjiEfmOpkp+pkN9QR3KLvHqBuGgZTnY/GbVoFYJJFzerteocs6jlv17tkUVchm6ku4s/XT8Vb0MgO+bh75NlFkCwgnXxJ7+136Bsv0XmECJm9ZPYfIUbmRTLfOcJwUjvCiBreP9kf/9VPYtM4Qh0bRFxDF1HuwTD6MI4YkkQghSGKKmGqkfghzSrxePIFRn7BZZoiNcQZDijjC8RquKFsXTuEFnzuc7cb9QDduExjCIGr9xTKUzgN1Cd0nSDNtxXcpVe4VcPdAOrwMbV+hXQNnwXxJxKT/l5rim4fYZTKfIVkGPVThRGcDPq5XGw0cv1MBDSalwh7uIY5hmWCzCjW02SsMEqytjLVv36MRwcYmpgKTh1jUysc48kx8gfoPUR0glzyACHt+eG/f53iMEjYVBsS9hrmSMAFxKliCZ/LAEJvENGx9AY3dazpr8Fe0zEGzz9e+Q9QSwMEFAAACAgAAABBAAsHq3VTBgAAiwoAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L0hvc3QuY2xhc3ONVd1TE1cU/91ks5sNi6ASBJGC+BUWS6ooqCgiUjUxqBW0ili7JCushN00WbBarbalH9oPa2tbQX2o0xn70D50hvhRHaedTqczfej/0Mc+9bntKD33kgj4NSaTnHvPnvu75/zOx/5+/8e7AJrwVQAeeBVIGnyQGYqPGMNGOGnYfeGdvUfMuMsgr7dsy21h8IZq9yrw542GXCsZbrPcTtMNQIFXRQE0BYUaZqGIoSxhDofjqT7TDqeSRtwcNG03vM3JEKLUbyYTDHNiD+M0c4zZGuZgLt3bm3YGzDTDktjjoDptI5Xpd9zFbcJMHA1qKMU8Bp9lJ8zXGViEa8s1zOdaKW3EB1QsQKWC5zRUofoJXm51jCSDkjSNYcvuYyia5uiklzVYpGCxhiUcd9EzuMfgsRIBLENIQa0GHXUMs6e4jtiu2cetlGEjOWTuPMxQGorUxh6xaC7A86hXENbwAlYwFM7wjMEfd2zXsOwMQzAUeziZzbXdnJAGDauwmkG1MrF8jKybR9WkYQ3WEoEJKzNAGMXTIo9ZGZeub8Z6BRs0tGAjw6yZj4njjHXcFKUiqN+koQ2bKZecS5MAPQeEBy9q2IKtZJ4yjQGujXLgiIYottPpPh5KcCYBuQgUdDAsfCrj7eS7ihh2atiFl/glhtv/oNwEWKebpqibA1QMndzFLsH3owacrxj2angZ+4ivoYyZaDvm8kBYNEBxdGs4gB6Kz8rsTJk23UVOizOvaDjEzwRcxzWS4lCACDY09HLiAocNK2km8q4mNJg8I/KkmqeiT0M/V0kJ56jNOTvC71rNV0kNgxzbHzdSRtxyj3EIR0NKQMSTDrnJvUtryIAXhTmYci1T5CcUrY0oGJ7R6e3OUG/SlE/9PSE+ARzHGwpOaDiJN/M5FoYdgkjvoEG95QtFo7VReeNfo/wzRtBb9sRiREw7VeVmx864hu3u5dVMtr2TpPnizpBNXrSHnqmlI5HHmvH2bK7dSzdudhImb0/LNncMDfaa6S6DAqH7O11q9Q4jldsr/UZmt+MMTsbfTYq0mTHTw9y1UCQqsNLiORVulLLT6Qyl4+YWix9W+dCq5yQwaBHbNtObk0YmY2YUXGBY8LRAKBv59pd4qrGCsuKhwauhHG/hbTC8QzsPTmE2H3q0ns0nmJDzc5JaVcgDOUmpF5KmLEmGEbFneFfYz+ENJyQ1GEmFfj68R8/fJ6M/aR0guUy/AabfhrL/BtQsAnpdFsX6gixK9MosyvRyaRwVdeNYeBNLb2G5B1ms1GnfeAvrGO5IWbTq+jha794pyKJdrMagSNcgeRt9apPsbfQH/UJ9Ffv4uaD/FrZ58BNi61SuD/rLJY5fro5jx3Xs7iJlOylpu2dX0KcH/dex/3RjbjGKwlKZPztoNMkjfnZt4pu663i10e9tVINq7p56cY+av2cc8VEKR9zV0yCk2nC6a0Sl03/oQd8o5pNy5Rjm0rnDY9CC/su5ELKw9FI5i4EfRHI+oP9uSgvolSGRLEI1SrCQUliD57AIDVhMpC9BB5aih0b8IYSQRC1O0Jg/jzpcwXJ8S2P7Nul/Rhi/URlMoIFVYxVbSkk9Q8jbEJjAfvgUFCioYUyhyYRWdh8Kk9h/2PcvfPfo1cvqadFDRhN0xj/NmKzgoT3984k0mW5C9YhyW8LDr2gYQyUtiommiimW7HzivnsQrEzHQS+CM6J2PItaqaspwjxqSw41x19xxSWqHXHB6BOgNggoGd4Sr8A6iw9zWJvgpS+EY9Yo5vEyuDuKAr3qOl679AS4TXm4eRwOfMjl4H4hbQFJ29NSgqNrqRrloCwwr+JALvagPBX8wSZFFJ4crjLOBkqVmzh21lmr6kFZVF1NqaJeGIVWppbg1MUrmFOmlkkXLyMQlFvK1LXSiEzF9HXllH867y7qPA/1nkL0lyBCuihRtp3KIkazvwOHSZ+kNxOPYS6k+wgwL7uHmOT9B7MovaT+CB/nAlpFAUkki4jkQu5qRU+42tg1VZgBkYoumgZ7BKIXbBad/QTncggn4RcI7Wqrt6Uyx8UavVIEqFepOVYqp5FylqIdOMdNK8MmUWK0jngp0F+rvn9wbanwcz/tulFIFbeeZBsOChcK4L0HSWJNPBgPPhWHzuMzMZU81DSf4wtqnhjJL1H+P1BLAwQUAAAICAAAAEEAVZftSa8PAAAAIQAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvTGF5b3V0LmNsYXNztVkJeBTneX6/vUZaDbIQLGiRBNgGLC06QAZhJMCYy5YiwEEEG/C1kga0ZrWraFfC2I6PhLh1kjZt4tgGXwQfpI3tQCsJBDaOWztuYuIEJ3GSpmnrnkmauEfS1iUQ9f1mZnWuZNLn6YOemX/+/7vvf/nGb06eBrBMPhqEB14DPhN+BAQFt0d7otXxaGJ39eaW263WtCCwIpaIpVcJvGXl2wzkCKbZQN3pWLz6mq6u6L6mWCodhAFvLvJgGphiIh+XCGa1WT3VrZ27rUR1ZzzaanVYiXR1U3Rfsptk/e3JVDpFjk3D1JRQvYGpgqnDm9dFU+0bo51BFDgMppsIYYbA17KvoU1wyQh8gtXnoghhA7NMFKsMJdlkaE5EO1PtSUphtHQl91hdKRW/VG0wWxAuG0FybTIepxliyUR9+bZC2myuiUtxmSAY7eyM77sm1ZAgmXll5SNwdnUnbIzqrUmebnC/6vMwD/MNLDBxBcoE00cy6eiMdkXTyS6B2Wp/xBK7bcp1ZR9MuLwpGynyi2ChgQoTlagS5I+2Mw2YSnalx6k7hF6+TQksMrEYNYKcWNpyJZwxStkGd5/slmCpgVoTy3CVoHA8CM3dHk1tsu5I28G0QzHqTNRjBYVJ2NvTM7RHhCAjgtF3+WSOnLfGdmMuVmK1iWuwhgS7oq17KMYIcs1pNSsFXYf1BjaYuBbXCaaMih81S+xOyxawIYhGfMhAk4mN2JQJSpsUzW/ttlSjnmi829q8S83SMFJ2F8Lmdr2JD2OLIK+zO92w65qWlKWuvapsvKrjd7LaY6ugKJs9rmNOqdfWK9cbTNyI7dRkt0VuC7Jwy0JbVd5p4ia1TE4skd6m6gXRjFs0O24VrCtrughP1Dc0ZAW7NhmNu5EVNdGCVooXbWMah7KJt0MdapnYhd0CT4xg0qCoMdXsdkVqyKKC6h430aEW99LiWjSSJjqViF+jIqU1ostESgtEkPGejmkepQx0006Tand9BljF2GviDuxjDKSTdh0UlJXtzKJGlj0Ddwl4cHHM6lWFj6nAdxVCcK+J+3A/w8ktQU3JBFWbP1EN0uNRRegTJvbjk4z8oVLjUKifoNaMIjBBsSlkH/kdE7+LB2lkWy7BnOwSjZLl0yY+g9+jLOl2K7E2I49gaVZZPlgKL+Yq2T8w8YdaZAtGkWVOBvF5PGTgC1oUH870u+FWxoZUkc2HE5VIA48yMnc2qIMOmngMjzNtuqzOeKw1Slrenc7Rkyae0iN/Wyyl4ZfGFxX4UQNPj8pkOqSDam6xdnWnovFC+PCsiedwRDCzI7rHWptMtEbTN8TS7Vyl0tGENtAxSeAWuSAO4480Zf94TG655+XbcpnUz5t4wU6LWKLNuiNIub5i4iiOsQqqpHyROMtgHv7URC/6CNma7NbiNacse4JrBapvUOppHDdxAgPEadmXtiipNCqlUyZewsvMGpunVs5A2c4Gl80rJr6KV8lXpwPB7DIeTMxH69Kfm3gNr5NI3Ir2KBcVeYcq94Z2gt26+rqJb+BNQW4s1UQoO8DEhvmmibfwLeVnxduGuoXt5zWxdLOlPM7ibQPf0ZLz+qiAcQBU6u+ZeAffpwyxxBa76wQot6vRD9UIf+mI1agC/5WJH+OvnV64JZns0KPG8h3eewcHB/PwLv7OwN+b+Af8I3te1nRcl+xuiVuZVGDquGXA2Z+glK5TWf7ZxE/wU4rXE2UcEdSv9t2mR/9i4uf4BY+Sra3dnXbyTlDCbcsrUjP+1cS/4d8Z8VZHZzpm2UMFdWnQs1+a+BX+k2p2WSmrq8dh1qh4n8d/m3gf/0NmrcnOfRoBhh0BO22D/drEeVzQPrxX27FjSrtjDJp0mzDfkkSp/W265/B0SaeL1xSf+EnaGf5YOi+qpTE9xNDgPcaYkFxTgpLHFE9pd6VuO+yUkimaKHbUHdd84sialqmmFOpM4k8nO2OtujPdlJAmXu5Q9wniEZlpSpEOQ/7WeDJhKdwsLRyPGlIyQcPfmOyxglIss5nqMkfQ/AHdebilXCxc+TZK2RzbnYimu7voxYoxFl0xcZCsqhesGj2er8gyIU1OoH5yjbJju2MGg2htss3SS0IsYW3q7mixurZG7SSZ0pxmplIi+9uQsgkMrJQEC8smKENZDKaRG086xWuSBGpws28H4zAajyf3pj4w5wia18Ysi9EXduavVfiLqBH1k9RQwa0XSWVST0/KwdeR7MlUG+odbG2n/611doeZ3Ep0YaDLctH1RSsVlo3LakHVuM3s4mrC2HFlxqMdLW3ReQlr77wr1cMXnRANo5F5OVpx8cjjO/Foaot/K1EaRyMv0gn0omqZ7YbmZHdXq7UhpvmQ59zLq1Q8drk1yWQ6le6Kdm600u3JttQlAdkQlGvlOkMaTGmUDwkuG9YklughVV7tVRJiRHdFWzkfsYvkdYz8OjOyZrtIDoProom2uJWa15RM7unurB9vpYkQt+7rtP5vhw7LyXHLx5+uZbI28zJcXyAbJ+i1DbTWZrYyud6U1XJNgf41TwDbSNiPKOw2U1bJ1QX8w3bu7dC9naaskJUFspIbt+jGrabUCTnXc6MlKK3SZgjvR88JG+K8caI6pnOGxg0ZHzz6/+8DFzzbVWgSe+ZIu6B4a7s1N+UG69y4XtbmOl16Lhu/2ZBIWF1r49FUSgtBYI3bv3OHUsIQzlPzL0pBQ5KsPpODkocDjMWcTDwAApiqP25xDpnLL49cym/eLLku1J+lhvYv4zeva/Y+bwX2+yn7PYs3OL9cTsh5BHwWBnIBeTtyHBI5BWP7ceT2IchlAZeFfZjmrjbp4cJezDyOkjpf2HcSc8DR8vIBlHsQ9g2gWlDnD/sHwHJ2APfoarlwnF5ZF6gMB3pxdeUA1gpRGgaw2YsbIr0InkLz9nBAVwP4iMCBG8A2D/Ea+7Gj4jhuHsBtHht6mp62EV/hh3B8bQNoV/jmAewh2SOD90QcTn1IRCjwR70vIz2AHoW5sw93E/Puk7hHhf/4STwADOBTHpzE7+vqsx5ufy6iMKdfxiN9ODBi/YS31h/y29+HcVjfIX9NnYp/IORX4Q6dfinYzM8nRnx6a42Q4YDUEM3KKHIoZFTZtrCVba7LCee8gaJTOLw9c3oSzwDH8aVXXOyQEc7pxZc3Owz0MxAy+vHi5gjZ5fj68Sf7DTky+NB+P587jtlxMJ/PB3ApnyW8zU1l5IQYAaW4DLNRTQ+uwlzczPMu7hzC5fg6L69nMJ/3iQX4Ga7AL1GOXyMifiyUIK6QKaiQMCpJt0pq6PJ6LJJGLJbtqJEYPf9xLJHHsVS+jFp5Ccvkde6/SdizqJMFlGIpjEFci4CBPANFhlxhYJ2BiIElwDnsP4+dcgFXGhw9z+NqA83vo+ocb5E5emdzQhbr9SdjvsPelSURWrQwUlJVfAj+kuf3e6j4e57nhzQP2jmzEjOxyuYehPc8j/KVpOjPby7J2fwSzS7bt4ovNn7A3l3Lr5CUu7BzSFOpqk/vLq45OgaYJPXC5QJf5gIHHeBe9L8wBr6Jz8dwzIWf68LnqMuLa8aJcj00o151oStpB7VEyE0IYpRUZbJhrGBb+RWRhS7qAteI+Q5aBePqBE6OZXcjn69JhYsTcdkVRopL+nFaw1AZ9uPPxuLdzCdvpC7eXcQy+F7lrfVlMkiVO4yKSHHIT1J1gZC/9CnM1Mj/Wskh5OviLw4isN8ndjS/FfINe3UWuQAtpNrKqtaGYliMq1bU80ajXs6D9wICInbkiFRKlStIOxF9fC+v7MWZ4n58+yCqI8WVyrMf340UO3q5n09jWmWEQD/ox48OwPAdgc87LEOhTSjOdwftksBViNu8/fAsW63XxGpZRFBylRyCTuHRg1LnK/ybWn/+crfgacFk1rsF83Zd2QWzuS43nJuRcPDdcG5GDBrkyODZSLGe2jLWBkPBkP8Z3T5ZGc4dwN96sDxP976IvKK8osCjj+OScG6dLxSs9RflLSfc58K+o0Na1LGXAD205F566A7mxz4sxJ3MjLsYL3fjFnyMRruHp/dy5z4+78cn+O8B7Le1rURgkAUlh9ksYuBdQ2+3di6fx2J+nMcM5nGR933knSNLpzUtpnVq8AvXJ1W0js8ORDX+P/FZ2Y+fHRsKqHw75B6k5z5FK36agXVUrnRxL3WDODcTimPj8LP8WoKfuuCb6B1lFXH8vMnFynj5vc2VGTruzn8Mi+H4+yFa6QsowsOsio9oDMpSl/ZNLu0lbmyvst/OR6nvthP4L7svFDscMjvFpRWjlJ1BKmA5yGGnnoUnUIEncSX7NqR2SIs212BXuQZz+PnaVvG7tB/nRjIey1a/h7k5efQ0n8+gAM+ySj7Hin8Ey/AlWu88Lrgc7yc/zd91DlWH1gn8xolgn/Z+O4IX6MqO4Ed0ECipqg3wGfaXVm3mIxTYfGTwneGu5HB/njq+gBq8yFj8ClbjKKvtMTeLPQwfBtM5gnj0hyNXnAcojppp07AbWVore8XD6aBfArW+kO8xhJ3tENviixm3PoXQaBd308csAB62zmHBHCf0UuU+hNGPDezBG3HCbSCeC1iiYT6VMv18KIp/ov99yfc9EwhTOUIa1suDbj2pdUthSWWmr3Md8h/A1BHwR2AOh2jIfxDTx8UpdfCN0mG27bBTDNuXsIidcwVO4za8wlT/KlP6VVuXJfCfZydfLYP0esBN4Wb9fcvAI9zMGbXp1U2ZQa17aRdH6/vIRUOxskKrVemTrlb9klOxvVfM0tv6xNRVfuknbUlj0T7JHxbSyanXOJW8zhr+Nbr5DVuwcngGmes+5a7MVaCzFAgjtry6pXV2mVzl1tmH6QNqLYY7xTbZzdzXtrLkMfxK1yU1myp1KFObl9ScPpRxgt2UfAew3ulMJdqZtEUcCvmrIiV2g3L8eYiO1E87oEpqeDxMw25TLymZwBHcewrp7cflEk0DxkJBnxTYi2l9Mk0X6O9Df9jvkOmXGcyYPgmHCd0rYQ6NfTjkrQ2EAs73YczmguIEKE1gSJrN+wNk+eOFp6R4e2XYf1xKnUl5v2fwyGD+wuEq3wj9j+M36dAzmI5v0tZv8T7xLQ5S30Y333fhLGv62/gMvsPq9l3WnO+xCrzDMeb79MwP8B5+iEGc4Qz4I7fqmxdQwKmNtb2Uo9pqjmw+kZWr5RwM44IOdGku57+PAnZgt+ovLwjq3dGNnFJ34KIJZNrYqr2QoLx3ZgEtGDvURAjKa+sQqCcDOn7QKicob8PjqaJtrABz4JU1ttRrZR3fi6jFeu41ySb5sL3aIlvlBnt1o2yXm9zTm+U2iZLSbo7CWuC8HD2L5HZWkTTfexCWuCSkE+H/BVBLAwQUAAAICAAAAEEALvqqEXUDAAAABgAAHgAAAGRldi9jcGdlbi9wbGFjZW1lbnQvTW92ZS5jbGFzc41T3W4TVxD+jr3OxpuN82sngN1SGhL/1UsIhFIHQ5qW1qlDoE5BoVcn6xOzxN61dtcRcF1egRsuKuWmV5WoFBJopDxA36PvUKG2MGfjOhFBVWR5ZvbMmZ/vmzl//Pv7PoAr+EFDCGEVio4IehgGH/JNbjS4XTeW1x4K02fombNsyy8xhNOZu1H0IqpC09EHnWG8JjYNs1UXttFqcFM0he0bS86mYFDWXafJkK586ErV5i3vgeNP3Oaub/mWYxdl5piOAZk25DsqhhhGgm7avtUw5l2XP65Ynq9hEOEoRhFXkdAxhnGGyZPVYOh1RathmdyjGj+WNcpyWscZJBlUy66JR8vr1Hi6nAlcH+n4WLqUmuVtaPgE51R8qmMC5xmGDnkq276oC5dSbPJGW8gUCUpROXaj2IcppFVkdGSRY4gdopPAiGBeqzHE05X3h1DM3FfxGeF03LrBW9x8IIwNvr7BDdNpNh3bWHFaltnFKdkxdFzANEPEly6G4SNJq75r2fWivDaj4xIuM0RbhyQxQp/HFbkRn0ssxyPLchFG8YWOIuaoxtpjXxClbFGjIZZ0XMcN2huTKsvj4XSHjC7UgIkvdSzgK6LXs56IYLvKDNUT78tJ72XuUokFp0YlBiqWLW61m2vCXeFrDTrpr/rc3Fjirc53tGrVbe63XbKnjrU994GZloqU3uZNCshSwMkGVAzgLqpyd7Wq03ZNcdMK6su3U5BVGPSybQt3ocE9T3gqqgzJ/4NMwd38mKY5hOiBhzAkHypZQ/JlkY4E/6/BcJOsGfn6SQ9kd8GyuZdQs/mX6P+Njhi+ITkMhaROsh9RxOg3QB6aLwXKBM8oXN64s4fB1V3asvC1ZHYb/dsY2d/CHJlq5zNZ2MGpUuo5EvIwtYOUdCRJ/4xYLvkKZ19jMoR7P4XYL2/3cy+C7mULp9FDcoQQjSKBOG1OAmWylzGObwOP8g80FVPsb8ywN9DeEMByEL5IvX6HSgdsgTplpBN7yK/KJrZROFAXdzH7oou5J7iVJFnEUic214kdOQi4mt3BtdeYZ3hq/fpe4FmSY12CPNKy/9n/COrQsZTfL4VnlbiS2sKZfFwpzEZy8cghCwqx8OcRFmLBnCaIhfP0YicD5GMIvSUyIip6Cb6KW4zq/4VUF32ISJLWbdwhrVFjo/geKzj1DlBLAwQUAAAICAAAAEEA9AprYnEIAACwEgAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUmVzaXplLmNsYXNzzVd7WBxXFf9ddtjZx4Xd0EAgQJI2lOwuJJumDQSWYAI0zUYSYsDUoK0ddgeYsMysu7O0VKu2JqZGra/6iKmtYhQf0ZpKSCBa31Zr1Kr1Hd/6ff7lP/7TL6bBc2eXhA0DIfYf+ZaZufeec+45v/O45z5/efpZAI34h4wChpVxdSQcSw6oejiZUGLqsKqb4U5l1MiYMiSGcrv1uwwl4YEDTg4ZLgZni6ZrZiuDIxDc7wGDRyx4GSKBTjv+bl1JpgcNM2K7KqRHhJwiFMvwCVH+BRTdp6a1B1WGPfb7ZO2IdB5URpRwxtQS4d1Kcu6wP6PHTM3Qw23a3pQa12KKqdLWbrKthOMmLGdwpdRkghbSDL5rBJUQjmUcK1DOIJlq2mS4JRC8nngPVsIpo5LBb1EmFH0g3NV3UI0R4tUMy67y96RUtVs1PaiC001wrOG4GbeQThndMjKerxORRtyEfg3HrahlKBw00ibp7Z9D06mlzYgXAQRlhDjqUM9QnL9M8jVTTSmmkWIoyzMompsnCRsQlrGR4zZsYiiZT8IgDyrpPeoDphUWvYLjDo7NaCCwdGt6+azsORBEZGxZIOp2kjVuCtxmjghayLy+UQKdge0Ss60cr8I2mo0ZGZ2Es6gIxDaOdnTQjtk4IUWs6R0cd2EngzuppExNuIihLhANLhqtNXtniQnlXXi1jE6O3djDULs0NlLONJJajPCaY3e3mdL0gYhQa6+IudeQtqQK6dmNHhmv5diPu2fDwuKI6qY6oAqER5RERu3qF26KzsUyR0FuOoBeGa/neAPuYSjKi18GPqCaXakOtV/JJAiyLYH57pg/Y+MzoeobOe4TSLs03dwv1BL528cRA0WpnM6kkokMOWvbopkavW5uWu7r5xjAINWdlDpsjJBfCwPRqEjbXWj2YggJGcMcOow8kyk9SL2YoZuKppMqpTbmBntLSP6bOFIgiiIlmUyMbk93GJm+BG0TCHTYpnePkaXYkZuwnJnhGMH9DN44VQZNV7IR0E6aLkmEfSyKHIgIE0c5HhT2OZR4XOz2FjF+iGFVILowY7Y4v43j7XiYQBPYkZUleSluFQhRbN4hyGpLUIDDosa9k6HF3nfZIhyxReaq50TNeZTjXThq1VSxd5QC9+bA4mzBXqHyezjei8fI4QlVsXS2HN5bOJP7EzQf5PgQHqfkEVXPAmKBfLagECXjIxwfxcdIal/KGBL5dOvi+d9mkRHrx3FcxhMcnxAFZ+0SeBgKtLgXT+GTMj4l0BwjBRcPdYZ1S0vHXmHKCY7PCGWklBIbEmiMc3wOnyfbNH0fTdEH4UFVxY0v4qSML3F8GU8vUGh3Wzkl9aeMYYr5pdZEqqbd2gDFeSZF3PXXhFSLrRixU6SVWNfmH2Mt8+ujoNp7vXbiRg96srLdiKviGNV0dU9muE9N9ShWrk/c0F42CtuU49brqWSPkg3YtsKFPUXdJrmbNMqZ8cwNdEb/N0Y89IoOiVe4f5TOxYQy3BdXanT1/hrqbqrt1bGCN9ibT36bqDwdi5Tgjnz6jQytS04xG4XF/p5uI5OKqTs04XBvthxvEKTU+rUZhpk2U0pyt2oOGvG0z4nvevA9fF/Gcxw/wA+pZ70qVdNHqFwR0EI/4lD6lRj1cqMkdnju6Pzc0pRjym6wU9HjCTVd02kYQ5lkZNGIymPsGU2q/9tidsvFeYPzV9uVRKKbGt2IH2OEynnRr/yY41l8wy9+LyzQIHQQ7c8F7S84voav+/HLBQMk53A/DJ+M3wie33JM45wf5ygIorquptoTSjqtpmX8gaFqsSig6jqnj3RmjxUZf6FDa0mekPG32SNnQVKSmyWmpr6Ibimgs3+ZaALoPPmKNTpFY7qBXBk/Q3cz6u7wVfqeoJlNcEISt6LQObADdefgOHAGhWfgrl9/BvwUrTCcpqeH6IESlFK/m5U0acnx0lPIuR2FdAUDVmTl1AsJE1g2TQywEbQCZSinL7ooZhVhL5AAP72rQ2dQQUKqSI9Vp7Ha1yT5mpx1E1g7hXUMza4K1xTWMxxDQHzdzvBNNDa7y6UK9wSajsaapHKn+Nx6JNbkHJ95sZzGRpOrbhLbpXiDp9RzHCfqSj2TuLPZW1/hnUDUGnWdxb4pvM5B0roncW8Dz86W8hO4iT7pt/4slEmo4zP/FFza0XKXQb+molnCMewITWC1JXIKBwuo59hMawXlRdNIguAym30VvudQOofqgQLcPQ4vkVX4JvHm8ZnThzwz4zP3hEjdt57GI0T6SGgah4ApHCHaUxbyAsZ7CUKQxyUUw4dK8kwVQV2NBqzCdqxGJ9agizy/n3wfw1rqP2twhC6ZY1hH/gvgPIK4gBD+TRfK/6Ael+mWKmED4wizKmwknwFb4ZkhMbKMIgoaGQdkPOVwyHQtxEVseBnFDvYyAjJ2sZWXUOS4hDYZjRchv4SCi+TNbJicJY/TjSIXbi9RuHF6vz9USaBJ8dbq41geqqyexLuPobD65CEHmf8vqXU53tcoSQ3OUqdFOIb7QpWlzkl8oFmuFzN3VsgT+PAEjllue9JB4SC7xyF5Gl1lLv/G0VClIPi0YPnsYf+aUUUMtx5WGj1lnjLp8SfhKXW2lnkapUNONj7zRPXJK8BusvS7g6DcTDA2EGyNlFxb0Iwm9NJzlK6yD6OFfLIVj9LaY9hmgbUKrktwsWKy/DLcTGKXxHW7cZt0EeGraEz5C0Q9ySVNkGZENiwTIUEh/oXZ0Dl5JV2c9AbCfo8oXTm2WvK6yLXi2noR8kP1VrQ/fQ1PkHioNOZ4VtJbbFUgXSt7BUTQC+W+hW/Tew2Nv0P/z+NH+In19VP8DC9aX7/Cr/E7/N6S56C72wX8ERUU6BfwJ3r/GX/F31HxX1BLAwQUAAAICAAAAEEAyQNJqhACAABDAwAAKQAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkQnJva2VyLmNsYXNzhZJPbxJBGMafdxe6ZVlapKICtYhUBcSu1RgPkCZaYyTBesAY9TbAiFO2C9ldavTsl/DqxUsvJjVNNTGe/Qp+E2PUd1dJbQ/1MPM+8/79TWa+/vz4GcBNXDehQTcQsxDHDCG9KbaF7Qh3YD/obspeQJhpKlcFawS9Un1kYJawECVNAuXYtzxPvGwrPzBhQE8gCctAysIc5gnlvty2e+OBdO2xI3pyS7qB3XHF2H8+CpZve6Oh9AjxvvKHPo9uH7QNOzaSOIGMgQULJ5ElzB0OE2K+eiUjrFaYetrCGeT4PJAczFZa1fbRyzQMFAilY7HuME0CeZy1sIQiX/+ZUI7sE+gpQVOhaPFsT/SGhMw/IzqBp9xBg2P90QuXkOiogSuCiceMN47crdn+L0NjLWy1Pupz+XxbuXJjstWV3kPRddhj/qEKEwmpTsA098V4GuyMJl5P3lXhITXtuhIiEGY3pB/cG/mBAZuweBwHwWq5rvTWHeH7kp9oZvpmsXAwVvm5Nf5GMRDOocSKcB7lyC6jGFn+CLxfYK3hIi8K/xnvl9hTh84KSNf2QLVPMJ7sIfEB5vuossK7GfXP8YQie6rI/q18zP4wUtebhdouzH2kCW+xFOrCPk5p+IL8LhbfIF7YeU307tc3bSdiOOhaRo0pa9FZ/wGNSt+ZTcflKK+OK5FdwVW2GVZJ1qvMkmd7DbnfUEsDBBQAAAgIAAAAQQDdjp/OeQEAACQCAAAnAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCREaXNrLmNsYXNzfVC7TgMxEBwnRy45LglvCO9IFEDBiQYKEAUgBIhHEURB51yc5MD4TjknEr+QmoofoERISEgUfAAfhVhbQXQ0Ozu7O/bsfn1/fALYRtVDBlkXjo8h5BhGbnmPB5KrVnBZvxWhZsjtRirSewzZ1bXrAvIouPB8DMNnqDZELwiTllBBInko7oXSQU3xJG3HeuUwSu8YPB1rLvcftEgZ2Kl5oeSjbOSFbioag46TcN1mGDv7c1DTnUi1dshCKGOaJPkNkSaPpCHOQdwQDOWzSImL7n1ddK54XVLFaUZSWr+HDMWa5uHdOU8GTa8WdzuhOIoMKf563TC/MuQvRKqP41S7WGSY/287Bv9EKdE5kDxN7QJmXWzSehk67RDomBiljJlTWSwPcAzjFicsZiij21OcJLZAyIx+/R3s1Y5NUczZ4hrFacwMRnfh2Gpl/Q1u4fEJbukZJSLFvqn04xf7+p98CxXrLFM8zSKLWduew7zFBSwRejSYp3wZlR9QSwMEFAAACAgAAABBAKeIst6OAgAAqwQAACwAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JFBhcnRpdGlvbi5jbGFzc41TW08TQRT+ppRuW5aLFUWuihZoUaioiFq8xEZCtVySEn3gabodYWmZ2exOif0n/gNfeNDERMODryb+KOOZbQVCkfiwc86e+c53vjlz5tfvox8AlvAiiQi6LERtdCPGMLDHD3iuzuVObqOyJxzNEFt2paufMXRlsm8TiCNhIWmjBzbDdFUc5BxvR8icV+eO2BdS58qSe8Gu0ulN7mtXu0oydFfdoBYwRLaLhqLPRr/Jj/vCq7sOD5K4hJSFyzYGcYVh5DzeEm+qBgmyXFkVHzbek7TMdrGYDRmHbFzDMBXSynMdhlTp5CRl7btyJ29gozbGMM6Q8E60sWKKenHdxg1MMgzt85ooKOlw/c7Vu+QFmktN2mcynZzFbGeMRFSaWlAGe80QLaiqYOgvuVKsN/Yrwt/ilTpFoqYlZDJ0AobesuZObY177d24Vi06hsHMuUWSZdXwHbHiGnjv36bPGySlr4tAr6pAW8gxjF10TXTpL5XSgfa5tyb0rqoG/THcS+I+HlhYNG15yJA+UeDKA1UTbSGtTq1wRyu/yfDxdI/awBbpKpfVugjSJaVqDS/feaJ/JW41PXEOfLt0dlTz2U6KAq/Xy64W+Tge0QSzOcZgF6UUfqHOg8BcUuJ4TC0sM0z9l34L9CAmLobSfLbAWKDJi9CMdYOZKSWPmTEM7U3cCi29h9D2hDZKHj1IWtP0N06WmfzZb2BfQtgUrbEwmKd1GjNt6CIVMqVSs19h/YQV+YSEcUfnDykaOZW3gkwoKdLzyrAPHlNMtilMXu/odwwcnqn4htYsZtvwaQKbaB/Br9I3coQJ4POZnE060u1QwR3MhXYed8nGaXeBviU8NqopHqedJ9SkPJ7iOYb/AFBLAwQUAAAICAAAAEEAxkCSXysDAAB2BQAAIgAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QuY2xhc3OVVEtTE0EQ/ibZZEkYBIGgURRUlDyEiA9QElEeRqKBKEFEPA3JGFaWTWp3Q+ndP2F58eZBL1ahFFpFefYnafnoWUHwUZQeMtPd6f76+3pm9uPXd5sAhjAfhg9+HRpHAEGGlodiVaRMYVVShcWHsuQyBDOGZbgjDP5YfE5HA0NnWa6mSrWKtFI1U5TkirTcVNESNWep6oagI8zRCE6lD6r2iiAMltOxj6HNQ6+7hpkatW3xOG84bhhN8Kui/RytaGPQF+3qsrQdIpPfyVepaZUW4ehQaeGasF3DNaqW04iDiOo4xHEYnQz7fq1iaDBcaQu3ajN0xOK7QHNb8XQjjqJLRzfHMRxnaP0zhXgtCWdaPnK9QSyoih6OkzjFoFleuH0be9f40jpiDCf2GljPmKc3hF4kOJJqbj6jHEYf+nWkOM5ggOHUngi3tkdBLA2rLB8VHhCrWC6eUzDnOM4rDK1sOMuqzSCnk6cRBlTAm94ljmGkSVlFkpAIVf5NyWWGY3vymPAaZHCF4ypG1fkLw5RlOv+FEBEZ55jANToPW9ZMoyToiH33c5SWLcxMjc4yNI3TabrCcueEWZd+uqGMIVQ0KpZw67ZkGPrtRmTy/zDZ9AgpG/6/yp8T9Yq18WqZujfnDUtO11cWpT0rFk2KtNKdKFjm46ynU8knTcnYv2LHF0hz0RWl5SlR24IMF6t1uySzhnKatov6FXuGxmnpuFNSMaBGPGdZ0h43heNIcoM/5NLEdt0HTZHCAD0cH41TQxRZcDBcJ8+HSbLopapBq8dHa86L3yCrY5d/k35MfSFozVNkAn6ygO7EOlhCe4NQ4j2a7q2j+Q1adsz21x7yFK2t1BvEQkMYIerZ7rGYRmEL8SUhBmmv+C8n1tCygQP0b98GjjA8RZaMEwwf0DusJaPaGuJvcXowEAk8QywZCbzF2WfoUvELP7wNXPRRdmYNI08RfOJjL76tdybXMLb5HLr2Apr/lSdLETvktW0hbz+6iWaSZN8hevOI4JZHPPCF3qSOo58x+Qk+fpWeCW579TMo0t5Afh/d+l7Menh+snTCiFJUxxztGdrvIvodUEsDBBQAAAgIAAAAQQBgbjOjww8AAC8lAAAgAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TdXJ2ZXkuY2xhc3PFWQl8VPWd//7mesnkDwlIwAmggEFyMqCAmCASQpDBkEQSwgIqvMy8JEMm88Y5gIj1RK22alu1LWjrUW2qFQVLQgJWbdd1rdu7e+9274M93KN7uCKa/n5vJsckkwNxdz+fMO///v/fff8f73586nUAV9Grbthg1+BQcMJFyNur79O9IT3c5q1v2Wv44wTXmmA4GF9LsBcVN2vIIiwzo21ePaL72w1vh97aoXv9oaARjse8eqAzGPbWBmPxJjMS9MfqI/GgGY65ocEuPzkKCtMIKsQgvnDciIb1EGFl0c7i2vMlWpmDXORpmKEwExcRCichUCW/BHdoiBDBKDp/tuch6VYjlgjFK93Ix2wNcxQuhofgPU98gjOsdxos7pKiTMzNzk4z7L1eXjYm4omowQznYp6G+QqX4FLCZVPAYfe2GcxqFrMYHQOVGhbyibWdiAdD3mozFOJ9Nocbl6FQw2KFy7GEUBAw9nn9kTYj7I2EdL/RyWp5GxPRfUYXB1I8ZfW6Sa1u+aqyNhPHyuIR22Iqlq6YcNHwZlU0qnfJiRtFKJXALiN4isah1ixQ9hx4sUzDcoUrcCVhejoLgiMWvNWwUsDnxkqs0nCVwmpcPQhqWWuLHm9nGCvMnEU+X7FPyFYqrME1BC2WaEkSmyVno7WQaL5WYR2qmGbAiPmjwRZjME63jCf9ZIbckEZoKB6rsUFDjcJGXEe48hPQIORa3qzjwGzWQwmJzhlFI5XaokdYJx82a7heoRZbCNPSTjkg9qUwL07DHKFfDhagXqEBNxCyglwu9LgZJcxOg/el9hm6EU0atik0Yzth5lgQ9kK7HqszDsQtX+4UjB0KOyVLHGHe1nDj5AlqGSJpFasmiJdvVtiNPUxVDwQI+UVjk6h4p4YWzuFhqfxm2J+IRiVHag4Y/oTQqjngNyLJzNIRUDDQyqpzalbriRhH4Jy0/Gxqj5r79ZaQwUnAoXfteIluRKNmNObdFu4Im/vDlvz10QY9Gg+m8dSwl904LGBT1DDYU24EpUd0pp1t0mPt1llIztib8zLmfliPxNpNTkVTOsAuxBTiSHAZjgxyZ//PLMqQDl7UazhAKBlPKUuNISV84VZTw62EyyeSo3AI3o2upESfUbgdd4j/OZZHF8DGeDQYbqvMZuC7FO7GPZzZVuCz0GPB3NiPexXukxKSPaSgIH9Wdh8gkE9gPqfweTFCVtSIhIJ+PSbaPqzwCL7AWRGLRw2djT03zSrJXeHEj8qZ3L2/pPAoHmNT6pFIqKsqxv2Uu2AaUmsibCUS24pPN6be2Lhfxlc0fFXhMI5wTI3DhQXs1CMWKmFd0eR0M8jLxymRc/Akvqbh6wpP4WluFeODcpbGTauKs1eKinf5xILPis2+QbAlX59X+Ka8OgPBWAcPGN/CCxpeVPg2XhqcYoabAYeYozUY4knDVbSLay+PMS9zwI4XWHVmwHDjKI4pHBdX2oIBN76DExp6FHpxcjAPLNfLFNNmSGWxqll9q5Qn38gYSkFY1bBf4ZSUiRzO/bgeDMeuN7qkh74m5eO7hG1Fo0rouP1ehKzksWnCaF8fNTuYs4Y3OC+mlkduvI7vSdP8vigyNsbZeqLIWwq/hbe53kUSHByrM9S7DBVw7FY214V3pCT8gL2WqSX+jsIP8SNuN4MtsTqUiMXF3qszDkMZO1cKZ6j9/QQ/1fAzhZ/LOLbikxCRmYwdYCXu7yr8Hn6fw8RslfwbV+90xf5Q4Y/wxyMUqzXbNgSjyfHowpp9itKQun+KX2r4M4U/l24/VXXTiPDEHhjudzEJgL+U4fKvOKzGV3jklvSQv5Gw+lsp96OCXIawIP5e4Qz+gYsOSxPtapRpNH2k4C023T9JX/jntGmCDzT8S9oQyGQLa4RODt7Dvyn8u7R4F/dRTjgN/5F200lGtgD+l8J/C6A0XGus0fA/U7jvWKYaMRBIRp9V+BDnuCzwQLCBaxThYNGUknVsyk164RjNvzKDfS/DxwoD3IGQ0xoMB+pbW0PBMPe71kmkGioM45eisY14rACc6GRTZJdE11osTSV5yKnIRRq7hs1UJRV63EF9J3dOylbkphwGDxl6QKrAggmuRFaJ5EJO0xRNl4lQC8ZqOiPxLqGUp2iG9GB7MBadCaKLFM2ifG4UcUNm9IVFvoyNtCFqBLhjxw1pojRH0cXENSQ7bIZ5Uor72wVzYjyeA2kuX8qmEAtuKqD5ii6RJuRu1YMhwwol3oY9m88WSoN6QDS8TFGhNcREdX+HHF0uG/fIqkhRMZXwUYBHP/Y/s+f70MIJ2Se5lAqXUvIqWiaDjyPC9xs33qcrFF1JK7gEWmMlz8sT+CA1eVZFgkNTZqUQXaXoKpHKlVRLtq5WVGFt+UNmzAgIpzWKrpGipVKDksRWbCZsdK2idVQlYeMXqoQDk4SxaDQ6KqeUjhmjYH2wmstgojPZ1ala0Qaq4fhqNaM1ugTBooxBMAJNUvJ9uk7RJvKxc+NmXA+t74rLbaggreglPzvooVpTBky6nmo12qKoTuJ5dmYwjsdgjAMuxvoIlwZFNwiXnERM7goWG6HUqKiJtjE0V7uqWBKTb0WbxRnbRbLf4HCx3nYq2iVv2XwHCSTxme5Nim4WMdzBWLUZDXAKBDTi4WbucAWrMxsT/vYtRrzdDNRIKEhEtsjs9gM3BcjQqJWv3CJEhjE/rchtHY4AwWxXFBTeWcFY8gMGz/PUoShEMj5ygTMOyCjm4DSWeZFMRRHRwNmSlH4lRRXFSO6BnfoBua9v3ly8mXtTU32Dr7pxd0PN1t1ba27YVtPYxK1G3BbXw8meYAfsZ5h0NZcX7t+1XEbrEp0tRrRJrGsNQ1P6vDFmLGBLDiVJTKPPEC5JnyKj0UQkbgSGgNghjcG2sJ78gNPxCfmumQxt9H23ci2LOq0xzqWG0yil9eMX8lFnzdimt/ZTktPBNwq+kd94gd+cJioVzOWRC9P+/BWbVKKn/w/6+poMt5wpFVWWv9ky2qdF7lO5JhF+9P81omUKgUxOmMQew3BJC+eF9M6WgF6YmkELlxNe/t9qlFPWYOqF3tJhVkqHEVNr4TLpsL6JnV68k+tpo5mI+o2NQalQOckP0UtFNzbNetOMx+JRPZLsTrFcF33BTV+kL2n0qKLH6HHmMeznYHgfa+mttWRhDL1V98fNaBeT7Rz59sOR16EUUpLBJj0cCBmxwlrT7EhEMsXQOIhNXRHjkx0mWU6MWzz2tFoPhRqDPKrm0VfG+Zbpy3XilTw6Yo27E7vBl4c9bNuv8RWEvq7oQfpcHj09BbydefSs/JfHlL4sNDOH54TD84o+Sw/kUTdh+/gcLjAklS8cNqLVIT0Wk4Ete4gSD6TJbOCBwrp9cv+RhNLoZcLiKQWGRsfS+n4mUGaTBMZyvtfZAL7VFVACD/A9Zh+/2Wg/snnfCRfvHOCd+ZCbH+AsOQk6LgjUxb8ua9PDwJfTrbBboNfBYe1eWlJyGtqOk8h29MLdj+k29GJWLwrexII+LDo2RGQ28xEOblyKmViAfCzEXMyngxYDG3S6jW63pLpDGGFJkhEtZrxs3n/8NIp2lJ5EyRZZnER5nX2VI99R1o+lhGexv2xwne+YYT+zpw8r+lFhR4WzxOPsx1oRa30/NhH6UUeocHlc/dhKOIwVsuKZ703MrdDKPZol+65+3GTD9m5cVJHlyeqF/3toOwKXJ+uN7oF33joEh/1M98Ch8mNsAwNx7IfOgouaV0Dx7xIWuQgzUMzKlmA1yhhqKcMtZ0gvurAM9zPkg3z+KFbQnYyxFq6PMUuDl//oI1RYq8YBppSlIVfDgtRRcl9j0/FSP4vcD2A7i6wMZrwL2XQ33ZM0o/0gm5Els119GkG2XgdbMcTPcN1pmPy8pcJRmjSMU8xlGeY9WVmG2SXm6kW0H/sYQvNoKYh3ZGVB7K/IOo0uJnSwItuTLcC39eBOXrHtDvXg/uTqwX48RDiFL4K98LiNf54g9OAZPs0+gWdef83dg+dk+ZytD90pDGHp9rhTLEtlZbE8WpFT5snpxSt9eLUffTYcgWw4+nB6e/fAz8pP4/UdliCWDCfxpie7H79px3aP4wR+W14sDw+s6B7ILenHu8QR8uNk4I62xENDljha4SrzuOzMo0IrEerCvQ+/6McfSIT9yeBWP/7CJhFl0fOJcYI7PFkn8de9+Lt+/CNTzxYJLOplsrKov8eKaqLgv8rbr2T1n7J6v7wPH3QP/LR7wBzjpe2TeumKkV4aa5aUqF2erLI+fNQ98G73wPNsIqKyZLqQwyY2O2YFlYT47RzUwNXIQgXyUMmFYQ2uwjXYwUHcgmsRwjrsQxUew3o8g2q8iA04gxqyYSPl8j19JpPN5/twFTbTZtTSLmyhPaxVGPVclxroKdxAr7Hob6CRfokmGsA22yI02Raj2baKb3OSLi8hd4ALiGswN3zWn8mpAXyEhRp28fJjRDXs19DF66VnYRvgfMuIwWfnkG/l201wj4XQcFSjAuuVoQc4dccno/FySIIPsJo3MyTnIa6DAyQrKaZvcTF18TNR2ktZb2OGPHpJHYHm6OZSs9aqdCWSIc+ikZ/P5TuWPgFXN9bJJr+scs4/jLmMlmtlWL7zFFuZXTfbxv6fm8Qoy3cOBSYV9NK8+kMO6h544fiQYxexS8EWmIObUYjdXK32sIt1NLNbw7wXR8Ayfj60/HVcpOxEs8+hkM5izlk4U5rdy5rtxndTmu2EnXUDlp6mgh0n6dK68lJOkB5awE9a1EOLy+f10JKS8hPE3eLV8mSClg93jQLLLm0sWDvHWhAXYy/3kA4uqKEUv/uY34c4l+RHC61uBjx8mkqZX3mFw+Mo7aGlHkdZLy1/O2XQHlrpcUiMr+yh1XxQ6XGUl5yitWKy9TbwzsZe2szFhlf11mqhRYB3t/ZQcxK3OXm41eihHR7HjhMWpRvvZIrdcHLbOUG6x5EsMse5TazBbbiDdqdMvQrT+PcWbhNR5CLG/TDOjSLBULejAXfgRtzJJr+bce7lt3twF+7DQ7jfMv81cA5gHpxWSP5Kw/sSglTKDYFKB6R7jz6w8Q99iIYGjXZTymz357llBEo1/ufZbBo/95SwHqxNL/l1Vqu0fLA4SMF5Gzly0nYYmq0byuMsY6/10t5VrnzXk3Ac9zglzly8q1uNuN7DSCcobJHro1t6KDwca5dY/PZhOnfEAhxgg3Sx8rdiCw5y+NxmKZoLxzks4fy1byJOLGKReS5Mibyc80lmmukSUAVPpzz70hCD5NCiW4ScsKl1xPH6eev4IXqYnwv4/RH+92X6Kh22Vk/Qk/SUtXqGvkHfpG8xVAkjd8GkF+ChAn6+yOXuPS5e33Zls2VNeon3j9IrPC15fg1QSwMEFAAACAgAAABBAFSYrjf0AwAAYQcAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNznVRbVxtVFP5OEjJkGCAgdwtVCJqgNq2irQ32FtISGqAlAQ1e6mHmFAaGmTgXav+HL/oH6oMv1LVCV1lL313+Jpf7TC5citplspKZvc+3v72/ffY5f/z18jcAV7GlIoKogpiGDsQZkjt8n2ctbm9lVzZ3hO4zxOdM2/RvMETTmXUVnUgoUDV0QTsFr2y7ghsM3XrgusL2W/ZAOlM6i8qp6EGvgqSGPvQz9B0DVgPbN/cEg7ol/LYxeIqk6c71k4QBDYMYouLcwGZIp1/NdSbS5puWyEkdI1LzKMNw+jyE1NqDNzVcwDhDLzeM8nbgG84Te8FxdmVJ56RaT+Ai3lLwtoZJTDFcMMR+Vq9tCTtbc5190zMdO9viYUisFh6uFcqVwjzDdIMu8E0rqzt2s4vZvENi5wld4r6+TXVP4x0F72pII8Mw9RoxDJ3UytAX7uFiAu/hfQUfaLiELMP4uRwVavAa7TuDtlQslYrlQn5leb7McPH8Olv4sMIrGj7ERwwd/AmXFFPpxf+Iymwo+Jhh4rilRdsXrhvUfGEUvtdFzafWqZhFVCa4puFTOa4JvSW1A+GH/yx39jMNN3CTIbbjmNTmWHqxMbm3NdwJw8wWuSSbl3NQkLBiZp303lu9nS88aqhmYIs003nH9nxu++vcCmgcY3nHoEdvybTFcrC3KdyKnBkGxZQ4y2LoMr1V8V0gPKo/bPsG0ZR9ru8u8VoT3eFZQtRo1NsCPTpSFt/bNHiqyZS6TPs3p1vNM6iWncDVxV1Txne3JumSbBuF3nEc3/NdXlsS/rZjeL1xfK7iC1QVbGj4El8xTB532LT3nV2RLYX5KII/5rrvuE+p+L2T1p8nJ70Z1EiwwG3DEl6qRCciqOVOwMq+a9pbuX8KrDytif+32Ej577GZV1fz1Mqy6YtcEnHqyiOVzum3Gh7Ks60VbVu4eYt7nvAU6HQWX0uvAnFqYs+D0vXZAOMKZYzQhEYwhru4B4aF0LpONt0V9B4niy5hWimSNU5PRs+OmUOwA3phWAxB0tmNBO63odcQC70jL6Dcf4HuI3RWZ17iDeAQw3WMHUf3IEr/fYTvxzAl7kQJS02WWfLKT99zTNSRSvzwE5TYM8Siv4R1Hicfx7KsC5HeW3SUsIKbtCwZcsQgJQ4Rw8RzzNRx+Ud0HWG2eohPfj9o06ghapIu7qmQKgo2iAf0ImXMJlW5Lc2iqrQowSNhUVdnBnC9jrlnUEuktY5bB4SLUzuSVH6DfIxskPY40XdjhFaGSPAwfUfDZAoiDxTMxkn7aruDqbAvgHaE6WrsEPlfMXG2512EKYcaKliTWPKuk+9rfEM/Hupi2ISBxxj9G1BLAwQUAAAICAAAAEEA2bZKedAAAAD5AAAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgbllNQy/eSC9NQ8/YKi/LLMYqBO/az80qK8xBx9x6T8opLUFEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIVzBQaXKqWyaIwwNVrweyjMGQgR3oVhBgBEKga4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAQjWeTpEDAABNBgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BcHBsaWVkLmNsYXNzjVRbc9tUEP6OZVuOo6ZOaULSOr2lTnwpFaWQAg4hbmgpRUkAZco4PCn2qVEqS0aSw/Sn0B9AX3igMzW9DTySmf6oDrvHanPjIQ8+Z3W8++337e45r9+8/AfADWzkkYKmI20gg6xAYdvZcUzP8Tvm+ta2bMUC2UXXd+MlAa1cuacjJzCunPqx65kboZS2jPPQoY1gFIaOEwbGcFJgti13zFavI32zFwY7buQGvrkd9EPf8cxGr+e5si2gdx3f6bB10tqDJch6nuAU5ikD7+G0QCZqBT0pcMraI2nHoet36uw2aeB9dsu1fpatB1G/y4fTBs7gLMUGv/qcRGzy6YyBc+yactujuICLOi4ZmMVlgRMHOJB4p91ueJ7AdHkfvZXA86g2JKheUYBzBuZRJvdISr9BcYV9HK2AGHKeqoEaFznT8qQT8skHBq7CpCq40a1uL36oirzJyq8Z+AjXCfG+K712RKrLlX0MLDeKCfMTLOi4YeBTfCYwdvBvipW/9B2PYifK1uG+1jlNHYs6vjCwhC/fdlW53AwCYugTrx3H68v1+wKT5c2KdcSDmtTATR0rBr7Crbfjoyg0wtB5GHEFoyGbUvmn/2FxWJPAiO12fCfuh9Tq2YMzsXi080sUkV4J2pIHyPXlWr+7JcMNZ8ujkzQNDNV0nkp3jGEkJD2UJCviUNJ7j+bBjp3Wg1WnlyBm3ch2umSslo8FeSynyqbA3JH2Lh6tFovN2xTdkrddpmMkEFfZFddoblJ0rbMQfGPIEnwl1E63QO3nkm+6orTeJjuFr8mi8U0iM2q9Q19XoJEFFKrPIKqvoDefYWSA/BOF8A2teZVvBGnKJ3AX3yaRMZ3zP8uvMEpBBatWfYrxAcZ5nxhggvepAaZ4Lw5QrD1Fnsz8C5xP4Uc+LQ1Qqv35LtMl5GidonUaBVIzRXouoEisZ7BAqpZwnjwtrCYM1hIGM1VB6aoa5WKrePYRjGGiisATJZ/hJ0k2cJnWEomao+LMK/A1OqUiFAmVLmqCfZd2rss8i9nFRdbyCGeGsFcEfsMYC9iFnn6MtPbHuyxZFVZTqBmkSsv0WmEd3yW4dxLOs9V/odd2qe613xXGae0xffyFD2v0e4GPUziMaSpMesdzOc2ih40fD1qHlUgrl4VC9m+kmhp3wm6mmbvdzDD35/jcbma5E3ZTZxV2M8cC7OdY3uvAMNH1ZGa+p68flGX/B1BLAwQUAAAICAAAAEEAWEPHU5oTAAAhLAAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Kb3VybmFsLmNsYXNztVoJfFTV9f7OLHmTyQPisMiAwoABQhaCqKggKLLUQBZKEAtq62PykgyZzMSZCUj3ulZtrdVWhW7aWlNb24LCEKCt1qq4d7F0tdrNVrvvi1X5f+fNm8m+yO/3V8i7795zzz3rd8594ck3Dn0DwJmecUF44DXgM+FHkaB0m7Xdqolbidaaxq3b7GhGUHROLBHLLBd4y+dvMhAQRJrt7TXRzlY7UdOZSm6PpWPJRM22ZFcqYcVr6pLR9iAMeItRAtPAOBPjMUFwykib1uaeAl+c2wWz60Y7YqmBEwQnOOJ2ZWLxmo0p2663OoMozR09ycRkTBEE0tSCu9OCCXW95CQli6mUq3cumkxEu1IpO5GpWZnsSmRWJXck6qxMtC2IEzFNLTSdEpbXzt+kB5xsYgZm0j7ReDJtNwvm1I2BFQ+dJZg5lHrpjJWxa2oTzfYVQURyWpSZmIO5An9MpwWzhjRMn51LdVe5ifmooMfiydbh9vQas3VpCapQbWCBiRosHEa6PvSC4lh6VVfK2hq3nbDYEmIwLTJxGk6nPaxo1O5k4DSWj3iw6/Ol80cTr2yDbTXbKUfKxSbOxFn0QopzgsqRj+izWX1mYImJpTiHMtMdgtE2R9vLVsatWAd9xvCfOzbiIJbBG6QTVpg4X1PKH81Nl2CVidU6Y6TslpSdbtM0eYuJC9TmRbF0g31Fppi715pYhzqStSXjzbEEzS1bDDT0i/YLrHSbE+31epiBt5rYgCbapdmxS6h8fp9grIulM7TehWD6XmTibdgsGN9/mXkSy9gpK5NMCab0213rzpPDxbjEwKUm3q4ShwaTqMyWo4fSXmbCwlbKlOCEYFKeax90oWWb+4FOUyZFjUMQtJhoRZvgxA6r3V7JdLIyF8UybRwx2hMZpvPc8rqBG5fOHzxVgm1oNxA30QE6fVw/DGAodHZRuLPKB8s2eGYIBdSvnSYuR0ojv7PTTjjmH4A0CpyZfopubNMIDhF9t5vYAaa2N9VF8c4ZW9LU9hVlQ1cioblIYdJ4p+LUu2i38qEo5m9SmveYeC/exzRO25lVlt2RTCiubcktfsDElU7c0s6pjAbX1Sau0Rmv1WobuG4ULF+xNZnK2M0BXE8kWZFIZtrsVIS6RRgakQydmYhwKqJAvyCIa3GjCvwhweSh3Olk7U0mPoKbBZ6Y2nYwVRC34FYDHzPxcdxGRr22X5mMxwvwb6ZJHLczyYTj+DPejMsLnlR/32Fil9oj0GYlmhu326kgPoFPGviUiU/jM6xew2N0U8LqTLcltazG+a6Jt2poj/fF9KEhsj/qR3CXic/ic+Sctu3ECnKWtSrt503c4/izxU5E7QC+oGCjm2o0M75o4ktqNE+ypZhafNnEV/DVnPMz9sj1pkl/LtVStdfE/XiAAUIXC8pGUii3af4WLVP7TWRV4KDa0XYtWYoeDYhUCF4c0pJyWLBmrJWk11ctXQnH7zXnxxQyujpYA5T51018Aw8SqFqSqdVWlAAzu3yUbRqEEXzTxMPaTxSlo8lOO622e8TEo3hMUMJqn7FiifQ6e+eAOM5H0Ralf9zEE3iSZmq1MwPga3iAMfA0W4tR/F/WpEIV4yncpAd9W536HRaM8oHhq6vfM/GcIqFJMRpTq+wWqyue0UrSY+AHoyV3Z2c8ZhO3fPiROufHgtaxOWdw2g7EyFHcoKJ/XX88b+JnWoCMWHp1R2dmp4EXCXd961mi3W4uVMgX4A0xoH6p4v5KsHAQNo96bhVeUoT/jWDJwM1jbz80FV828Qp+x+zqtFJpe0DV6WeV4WpaoepE8QcTf8Sf1AwaAY0tuda0Vpf+YuKv+Jvie9fWtMNEi3pt7RDVUcn/YeKf+JdCkp1ozbQ5LZ3D5z/K578a0kNtDWC8Er1m4nXNgiL78i4rntaCccwk+AhFS25N26nt1HR5+dohVB1j+zV/UwBzQsQwnyl+UShjoY0z1WaWD+m8Ne5AQ0YCphRLkM1/NNnBUm/XtqygUAkm4MphC8Aw7IZwRAiGmCrVOMFpwyf0wODqJ+EEU0qFlxnDlVCweoyS9WE0hGwBmcgm3HIrMC3cmrI6IjtSyYzNChxLR1J2NJlqXhBpsDrsiBVJ2DsimWRnLBqJJSIFh9BRC3KEG3UtIJPp2xo6Xk40ZaqEWQbz8CeY3lfwlW1WqolBoWWHCGgIb09Te11Obdl41GywW7rSVjwo03BjscyQmYZETJklswUzhke9tWntWYrqV6xfv3qDoLqO3GparDQb0Ss64jXbrGg7KWqarYy1lfnhmqReGzTWASmTOYbMNWWelPMS8Sb2Ulvt2/SyKVg2ZAM6CjeVvCHZbNM9vKEVsQx1WJmgVEm1IQtMqVGJ5o2RB1O+08q06e5TTVmkOey30rWJTIjX9NO1gf5vQBZzcrsV77KV7CxTzlbsDMTSObUCspTr2ow5Pl1mynI5lyXZaf7S2nEP05ltUXa84zwh5WrPlaasktWshRmaZmNykx4oWFs+jDkYT7ZzZXdM0Tdo4lY6PWQdlLcIFo3ATY2yPpWM2mnt81ZfoZdQBgzv7lJrylptgYqj+bs4QV3qTKl3L2i8wAelUdYb8lZTNkhT/q7lCEB72q3qesMxoyLtlP6A6FI42Xwha69sEmweU3t5XC0os+RtpmyWLfR/xrlbjdZLFMC+RC5Rl10qWDfG2jOGboB8j8o7TLlMLOci20Q8EdSP3Bfk946JSL8wFEuUES3Nx1M23akQgviRGqHVlDaJ0fU7UjEF3LJhOfa5whVTy3ZT4noV8TtdYEAIQv4u1jiWvYh0mnK5Jg9NsNG2OgKS1nZxh213OstdpmzXG62/k1UtoTNXmLJTFfIzIrX3jci7THm3svCzk65tVru+15T3yfvpaR7IkjevfOwuudKUq/SaZ6TsuG0xxHEUz/vh/Od92R0gWCw3yI2GfMiUD8tNgpOH/Iq1MdZhX5iIMdbM+tq6utqm1SsbG1YxUWYO/dUrT79U8+9mUz4qtyg47bCUxSn5bmDYXYQXuuljpnxcM9SXiUXbDbmdJaF/0qVSXZ28a/ZJ9rTsMmW3fIIXfZdp7qY98PtDblZvzPIpUz7toEMsz5Fua7po9er1VG9c/oODi2i+usaV66hJbcOq1W8j3ZrGDfUrNrIk1nppS/Y8xU2x1oSV6UqRuL1/DJ0zWpANRTAWZy/n/8Peu/p+6JtPYPKtdCrHBLbJdkNXx1Y7tTH3Ic/IpHbWOZ9fx/GWFm2nQO7KeKcaXGDzx1bbUvN0JXIfav1Wc4d6dN6Idz730kuv8hQnc2qbdZS7mms8DJu+hfwTXDI61fEbUHDpqBhw/NzV7meVjzEa+oJ4bmv5kN3zEF9LDDlIzw6oppyJWx1bm62y3JfZMnYEnSNXpzej3djwaJAQZ/SZcT6blZ0uWDzofjUGG6mFxrusHDwvO01w8eiIfrz68rgT3OPyH4DKFg0xdypvpe5c//wpW2jIo4Jp/b7PZQh9BRxjA9bEY6P2mpjmn+leohfoDkHp+clkhvc6q7PezrQlm9MTiuTJoDwlTxvyjCnPyrcFs3uZxxLbk+12TZ0jCndYLVY0k0yxmJR09H17uq/J3E25Ay6gSnE7XVaXTLZ3jeKUfhs37uy0j28xd+TIe+cPXl1pxeNNDIGlpXJggiHf0yryHG/+fCuSo0H5gfzQkB9pH/FjAuag7Tl1cl+b1+Ttcsf/v11c8otH7uIG6hiQn+qlXXt3KUUR9X1B9X3RlG9heqn8woHlsTSYm7j1V7r116Z8U2KlEuPEb3XiZVMelIdK5Xe93z6OI2Fo+z8otz+a8nX5Rqn8eYBkI6R2KZ7k7r/p7r+b8jV5oJR/kODcv3XuP6YcksOl8qrg7cct35ioAvKaYLlzS+Zt2qEefJeu0qtz7koXkQWRC9O6yjHhQJkG5A2Bl3e8CYaHrWiJR0x5WB5igtcm2AA6aG2nDY9v1N825T8s0f/5gd/5WMKn8y3Q8BQL5owpbg1PSb/GaihSnpMjxqkogUfbRoTlM7iZLc+dfPNIClPlrt53vIpp8tk+6x6+f07uLrx/HiH9JSXHIf0FsfOcjClcv8dZ7+b7DMx0eM3BXOeZxef4nAYqKV8g5b18a4XPkefMigOQisMwNh9A8X4EOSzlMLQfEzk8cbPvAML7cRLHEU7P3o9TKir3Y95ep2v7In/OgMGfs8luOsU5iceczGNnUOFTsBhlPLQGC91DZ/NN1AgV+zDvICoF9xX4FDkr8zBLf9nn0ldRRJ0tVfqKQ+SJgzjDg97Tg44SlTy5CrPkS/mTZAK8lAi4hzuD+3D2EUzV0WEsoxbn7sfZFVmc1w2Dj5W6kMWa3fB773PJfftRqxTu6z7U7sK4At0kd9rrUnnvO4x68m2sy5GsPwi2tvVVB8HGbRdmcPAOwUOINlRWH4JN8Q4i5sVF3cderKjMIum7z3Gd6rPccelC6nUqpmIRHXm6Y8canIklOIvrZ+NCji7DUjTjHLRwJoFz8Rmch7uxQpTTRBgzvSVzSl/HJAPbDFz8KlmIfJkOypl1GU2jbXf4MNKbK6YfQhdwADvrq3xZvLsqi/f32jfkWHENpWrCJGykTBfSzh8veGiV69ETC3b27c0bLour9hYUyzHazCzYQmYXM2IvcYT1Qkro83sKHFfrFJ8n9bf/bow7jGs3hz54ADc82Mt2vKPIZWRuUb2teZbTKeRXCiwbGCQaJicoOyk431e3lycFYFKga11+U6D3O5uzrZzfxpU2lKLd4WvA02iQkrzOL/A+0xV3ekVO1g87Dnbl7sFH6d6B0ZpgjiQp4Fdlj8vkCtchSyjY7ZXcfEoWu+ur9uFOHfPxsV2YzLW7K0LdVT24l0yVUhcr9+G+LPb0RlAuHzPk2IVx2M6M3IEIT6jATizAuxxNApDXsMDgvEd/JedKcSn3qCoLyXdf/uDddKhCAt8nHsABJuFBEFC+VuES7Me+gU5+Py32AWb+LYzaW/MeKaXCe2nM3FH1rkfKc1weqjyIb6ko4d73Ix5mzFP78AwdVbmncEQOJm7PO2TueQaiZH2/PECCe53c8Tusp2pOqtSVPXj2IL7rJbttB/D9PQMQ5xMucO5jFD4hl7oCLqLM6pFpAzlUuZIdHcjnTkrRJjFXimZaQm2Rh9OGqgrN/R8qgP3Eg+qD+KlCg5Msd1dUu1GSU3EaOQKfp5fuYTzeSy99kdb8EmH/vl7vRZjaruT7qe/lSLknX+ZKvuAwXuDJP6+vrDqEX7jnVjnn7ia2E1Cr8oj6ay8G+vCrPGUPM/5+VOOB3lOre0/N8lT2h669/kqrB/i8rjrs68Fvl/irvdWlNVn8Pos/LymqDhdl8XffZVn8e4kRLgq9msX/NKKZJTPDRtj/EJZl8UY31oWLJorHWZxREfYf0Zx3yk43AkoVYfnpxhz1SbjokFDNg2I4blEuh4gknBhPZO1VJ5cOWQp3gHWyhyXoICHzEB1EOMHXHNVOh/8NLGc0MZb4Z4uBkmO0gsGnLzdVWNNnCRPHP4scX8Hv3HIzjyZXp901UUL1FY+xVkyUSVmZshvmYZm2ueqAnPRg5RGW3z33y8mVWTmloXqizM8KhwsX+yb7fHcjpISTfYfkNIIxyTl5J0pJdoZDdmZfVuS+JCvn7EIgtKybzgx1u2+RbvhDR5f4eUpu53lhf1bO39NQ2MpYnYXbmEBrXAMtIYaCJvThm0TQh7n6CCPtUZyBx1hjjmAtHmeVeQKdeJKI8hSuw9O4Hc/gDjzrGK8KwdcQomkC/tdRbkiVhALjx60wpOcYTtB/Ixd1LScGz5yl347dmDnVrR0Kyydl5QKnKZB10qe85+D9Ofrw+wSVo6VBbVvd7Sdzs676K4bIxsMkZdfrkkbcPiLg1umhqNlhu9SXc1YZz66orDoCgy3VJDrL1yMNNGlVj2zskYtyBbw3zHJ89joWORWeY4R6r1N8NXQ0aHR4TP+RXe9sYRgt9eh1oVBSfU4Rmhn2ETOycnGPvJ0ZW0X8kK0s2r6BZ+eqSjdD/Qt5tJ1BjryRuBxXuGB0sqt+DozEdkHBOaVlYM2/kgF+FfHnZlaQj5Ldw3kB5ec8oZgUPWHfPtmmFb9yonQwaxf7nZkeSe7CCZxLcW43DB8R3Lu4aHLRLsxUfJ/s34VgdY9kOF/t7MjKjm5WUK65r+/chRJnSBIhZOgwbDjA4Nsb9mXlPUsCYeMIpoUDytZUlrlzsvKBbgTDXN0v26qqw4GsXL3LcaI/HBhouUWs8cDV1OYaan0t6+N1OA0fRCOuRww3sHLeiPfiQwTMD+Mu3EQI+Yhj4Rcwofg1xvJ5cowWMhxIiOa9eVQY1oSIY1qhBi8xFojd0eAUrVyvYYITF9NRPIgy91RWR5XVsAQeffEXHWO1H4kmF4AyPE0hHI/S298qNIs3Mxg1G6o1S6dfM0muiU2S6zrul+uz8pHdGF+RlVu7j71U333sFzR8fY/ckZVP7uWWE8liBo3qPGWaJhTmyG2u6ec6IXQBV9dyvZ6U69js1pPmrby3NHJ9PaFlg2PucRThUkMe8Z5vyG3MTXnM8eARedyptCXyBOe+I9/l3+9T6p8478/Lz/hXRz+XX8pL7ug38oo7+r38yRn9Rf4q/3BG/5R/yX8dDv9zfr7uUh6TVzweR3yfx4sqj79I/7mh4SlCmHgYoW3DnoAn6DER/j9QSwMEFAAACAgAAABBAN/OEW47EgAA0ysAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvS2Fma2FMb2cuY2xhc3PtWnd4HNW1/53Vau9qNS6sq4zBizG2uixTbCRTZFuAjCQXCRkZDIx2R9JYq5llZ9a2DIQOCdWh2xBCFwRDwICKRTAQAoGQQkgICemk9+S1PJ4fzrmzRbvSqpj3ve+9P6Lv2yl37j33lN9pM3rr4/0vAVhOf/PBhRwBt4JceAjTt6rb1IqwanRUrGvbqgVtgmelbuj2qYScwqIWAS9hsRntqFAjarBTq+hS27vUiqDZ3W0aFc1mRA+uV6O2buum4YOAT9LNJ8wurB+m3GRHdaOjuq6oJQ9TMFVgmoLpOIKwKKRtqwhGOjSjIhI1t+kWU6nYasaihhquOFvuVG92EPIiyS0IhfWTY6ZaYAZhpsNEzNbDFeujZkTjh5rlgx858jBbwRzMZYkjMbsmHCb4E1w7CxrUSHVRixfzCHPVcNjcXq7GbLM8GNVUWyu35W6WF/MJue1q2NK8OJpwhDPFbG+3NLs8qvHRiwDBbZgGT1jIE9o1O9hZ3q3uKN+u6nZ5N5NYxKquXLrUi8VsD/kkYobDvDpoRkP8uJB34MdyQjGTUoNdPFjKa5gpL8oJvjZV0rT0nbzHUhZn2UnLKk84wYtlLJFmqG1hrVwPad0R09aMIM85gXCc3Ec3ytvDekenZPXimGbZVjmrqDxoGgYjgZXoxUkEqszHCpwsUKWgGisJUzJ0RHCZ7USV6QaPQ6n6nyPpI0UjsCXAPlYxGs1hXTNsi1FtWLFuLRr3g9WJO4HTCSvGcgFLi+pqWN+pSuMl3G6NlhzVoj6cJpF/ClZLN11DuDId8MMeUj2mk2XukE77E62JR4QzFJyJswjepMyE0izURiomqZPqfKzF2QL1Ep8NGfhs0jigHZsFmunG4ElMYh3WC2xQsBFNhOLJ787+plqW3sGxqSBdm6vZieNexFJK8ucoaJG0p1ma1tVsrtI6dMNgAwmcOx4OODCGYsEkDtYn7gQ2E046HBw0paGgVaJgE7ZIFFxAuOx/hoKmw8ZA00gEXKRARRsjICntuAhIqSSpjWofQtAE2hV0oJOj3rA46yJyR5WDey5HQLtHpqZ04yefV+dhK7oEwgq6wbYsz5aaLJtDv8SLzQq1Fm10QrSTd5i8HT/7Ryc+H0sYUXAxJFi0HToHWkJ1tkyWEFANdetGRY08Vo8mV7RZ8moriGEbqyyqRcJ6UGWSM9Lm1hm21uFoZgd6BHYquASXEqYOz2hQbVZVDu/BzBfW1RXV+fApXC5whYIrcRXnqlHUeDfdsFvUcExzyoM6Kdk1Cq7FdSxZPDMSVn5iybhCkBQ/LXH5GULJWLgcrRJn3Y0KbpJFTS5brE2TmLhFhoRbuWqYIASkUCDwWcKS4Qfs7sFYNMq8V9Tu0IIxOa12R1Bz5gvcPk5x5Phraq7k704Fdzn8BcOmxfzdg90CexTci/vYeMMMphaxvjs0e7Uas1itc5K4deY0d0bN7TK1M8v3E04ciwstGjWjVkVNzO40own/SxPgAcLyCZauNxlePS26Gc5c7MNDeFjgEQWP4rEM/lO8cW3C/DdolqV28M3MDAkSpsvH43hC4AsKnsRewpHDum+PGU78zAi1Qbk7YVY2g3KYfRpfFHhGwbPYx+XlZGDIPhHSrGBUb9McT2Y/ahgrjk+E6zUZhDZqVixsswc+jxcE+hT0Y4Bw/CegwTmNiz1npFHt1pjFJYXZmEkD3hkxOxbVePP9GBJ4UcGX8BKnwkmsYc/ukGkz01oJHfuwS4L2FcJpE8DmHKPLMLcbDtProqm6PAUfL77Mqg+GNdWIRWTJyyDz4isEwXSYLFfObzB+LK2jm7XDhbIPb+Itga8peBtfT8Z4W+/WKtbEomrcXTxm+xq1x5LOsjbBfcaMaknkmwq+hXfYt2yzQQ+HdcuJZWt9eBffEfiugvfwvYxIWW8aHc70OGQl+tZmQbIX32c3YBtyYW31GMHyZGSWMfgDBT+UATiHC28ZZ38st/mJJFWX1SlW4Gcydv18ODv/X1Wpv2C0TYDZRm27Y2cfPsSvZPD+tbRAlvjeJAP1h/itgt/h946pjXa9gw1QNarzmsjXkntWS6f/o4I/4c8EJZ6Dko589id15NVpZFJu/Ff8TeBfFJRKN648bAoC/5bV+zO8xllQ65QIGanjPxT8XWI2RzNCspj8SMF/4aAsmEwr0RmXTLo1LlrrB/CxjLiHuNZlPx+vD+cWnCsdNeQUE1OIFHJRDrsaC8i1DxdqhWsnu76oRVAuYenkK7t4ieWDICELs8fYdShPIR/lM3q2yUJkXbss6TKcKFn7CJrCIW883tbGz16axlk5bAa7KnzkpiMYwuQn1GeBcJZtJuVWLfk0k2YJmq3QHJo7XocxSgfc9FtsdsKGcQqrMTSX4c9pxUwiPeTTPE4PdGRG3h01TdBRkzJafMsGzVZDqq36aD4tUCggYeuJvxJh5NJChY6lRY5MWpdEz2RRu7aoxQ/Cx5LIEoUKqYjTA+tlnUPayYljeXtmaOHgSiWcEKmUq7exC8PMtPculStUIWXJC3M6cGpgH1XSMkHHK3SCfJD2Lq2px7K1bnZPQzXMZs5A3OTQSQotpxU8uL6mua62cXUt59gxchRVKVQtaQrbbGQSlqBTsjaJmcGDyZgxezjF0mmEeXW2FQg7/hcImZoVMEw7oBrWdm4EaSXVSKyvGlFQpVXVb9IahWplws0z25vYwEbIkhY4U6GzqI7NKF9WEeoKs0kyTpwd1UfHwWNV++hsqhfUoFAjrRsvzo5FQTYptsYcmNGRzV5dYpxxv4E2CmpSqJnOyegX61JLRadqNWo7bKc62CxXbFLoXFlFuQ0eFrR5PKcYgzsftdICedii0AWSVk6X1iPookz0OOqXs9oUCspZuU6oyyeN2gV1cOAmbt0WTy7qyu5n7biBLGVuQVsJc4fJJuC1UWuPWWrYRzoe9sNF3QoZxJF/TrfapbF8QdXepNudUlJbNaQrnpwFTVl4yFL58CZUI/NMVCGLWPmiXdXDTll6fDrR4f4nncjGmCERmPIATgHbkq2JY96aaFTtqef06qMYcvzIoR6pzZ2ETYXjZrHk2+jqNDhJOhnRJdWxrNLTXk6toEsVuow+JWUxo7UMFsLCwgmWxRPGFQpd6XSM7eGY1ZlPV0vXuCZZnKaY8MNN10mjXD8ioo2tZ0HcYB+dmcyi0VjE1kLDhQfdSDcJulmhW+jWbMBojpoxp83zqKFtepAviia2UYIBP8edz0qebyOsGD/RjoeWG+kOhe6ku1i53WrPetVi9M0dg4nNgu6ZoCCoaTOjrAIf3U01eRz87lXoPhmz3ZtrN66TFrmfe3j6/HB5OyLgyTd9dL801EMKPUyPyNf0odAY/epmHxdTjynUS4/LlxZqVLb5h6+LBLlcxP9WCuI+esEEwYHjeZPeYajxjm/jYQTqlZPh79TqcYmOqlYmTdS92gwxw9PqdUNrjHW3adHm+JsGtxnRuAp+8LBePo16s3R4b/2q6zZnc+NhJ872iomb+SZbDXZxKZJg3ZfyOAbv+/+PBMhilVOzCrVyog4gbjvZMjiNyqT7BRlaIhGn+h3VIh4OlYtGLJ4k3g6nsfkS11pjZyL2N92SccKx+LSw2t0WUhfFZVu0jLC8cGRimVzK5lyQoOW89FxUOXJgKddDKxlA8W+6viZmPqidoUsupiSTWrkkzCXIKtO0LTuqRriG7zRD1jQPfdVHb9Jbgr6m0NvEVeDCYR50Y5vZpVXUO7vJqr9dDXLl1EPI706/ezs9oiUWxTc4SzVCYc1aVG+aXbHI+BJnLGzuiWif7GF8y/HXFo1+uloNh5u4rKyeTp2slW/JCuUdhV517t6Vd99R6BXn7j0ffY/eF/R9mdx+QFg0ilhcuHjhdEZSS/f872spMf288VuekRJ76YfcqDjhIkClgXgnF6CqAE2nHw93XRP1v9ME/VTq6WcKHaCXp9OHI5aOg3Ev/ZIbgQQHge2qFQhpYY3TdCAUk1MCdqduBaIxozzAbhfQub/pUHVuf37NBUlzpxaIf0sP6EbAThDRE33QNi4upUuyNASlzjC06OowFxEad1y/Y7RPHE4Z7RnfgTzxkCDoT4TjJmVRQX/JKMWyTWW68cmoxBS4QPQk3JgnG0pO+X757xTO+Uycxc+e4msXPc33KtpS91/kWS75ZYVHnuGR93iNm897ivtBxUMQraU5/ch7AcoQ/K39mNlYVtKHWWX+Av+R/qP8C/zH+I/1H+df4i/yl/jL/BX+Sh4/3n/iAJbzNCZwSmvZEE7jlTWJUz9WvYDa4uednzKAukE0upBx38z3Q9gkV7bykvMSp36c/wIufJa5I5LHYvicoxslzHUpClCGo1GOWqzAhTgZJqpwOaqxGyuRR/voOa7sWUbq5hV5vPL+0jcgBhB8hqo8xaXPQx+AuQfFs9x74sPOGP+sN5DvOWoA23vhk7d9uGwAVw9hSmuJnNGP66s8s9y74S3w9OGGAs8Abn6mShR4Xo+P3FEgXsGu3cgvEH24uxe5BaLKW+B9BZ/bg6ny/Pk98BSIAwW5Bd4+PDiIXhfk9sxlPstzHnYlzrdhATY79/HzbWw/qYcqTOXjmfCyneVn79k4m2fU4xQ08tU6nIP1PHsDtmAjOtCES9CMW3h0D1roeV65Bfneg5gtMOUQZkAIPC3gF9hKJPC4kNCSQ3ThIXiyPc2JPyXXnFqBew4in4/TagQeOoiZfKQXeAsPg2wXfToBuj423MWI8pWEXEj+9xGfFxaXONZ/yoU+PNeHwU3uvQ2lfTjwCl7ejdycvaUHQA6gZ7AK4qLPhqxwz2fzb+HRCzCTDR/ARY5YClxNArsOQuFjOhe8+7W4LrH7AKtN0mjyv+p/zf+6bwBf7cM3BvBt//vu+e7QAH4wgB8N4KeNjMgPW0vc82/vxy/L+vAbh9c/SF7/InntxYwqd4HbYfdfpUHdB55ldgM4DatS7JazfYB2CHQy6zrm83UAXYzXMOO0m+dGeLaBNYzdjbjYEWMOXId40J3QsuDJfNg1LUMil/zImZDoNSYv9Xl1cR/+PelXg/hPF+64H0cWZ4z41P34b6CPpANeOETuVvmojzw5A+SdQVOpn6YP0gwXBqmA8DLN76OjT09SWDBIx7hRvICJ0HFJIhle/Kxjbnlc7HhcDLOwjb10O6NzB6OwB+diJ+vgEgbDpbgKlzkS54DKRkj3d7yTCFArZKDjcyB9L1rsRBBlkIpdeBnv9lHZU6kw4XHmX8GMuCgnToUqeVQy9NwALd1HJ/bRyepyd4ZmFtxxH+7mp7PdWh7rbeoQrWydQaf20+kH5DzfAK0epDPY/LS2ylPgGaT1xIGmTV61SE21Vokydng6Tx7Of5kulGeVz4MUykUvTqzyJvdzpjm6HCI9aYD4Wm8fde2nMNBPkQO9h/b0HtoiUXU+a3An6QndLmOoA9dAfnM/moF9Aq7nGZ/hObeydm9gzd7E/n4z7uLjXsbiPtzm6LkUgp3DveQgjhC04RCOh4f92S1I498GQa0MNNI/QuVHcMns0k8DCSNs4NgkITazWGKshC3PobGhuLSPLnZQD1aukopPcSe9m8f28Og9HDJ2s7Pe6/Ag4KoXuI1tRIO0P45gKuQFXn541xDFWvtpe2NJcdl+2gFG4SWOoVmJl3PxvNxdNkhXcRcwbIBjUgaYxyFYpMF2ubv30AezM43MNp6TpvP9dG1c08Wz3T611BFrZmMxe/sBKZm8cgSUol/JCt/lnG9hQZ2zRGpaQH6AZXiQAf8wG+URHINHWW2PcbTrZeg/zvOfYgpPsMm+wBSeZFPtxZ142lFKITwfo0jQ1dIOH2HJ4kMcNzjMTmHnZ+s4/l/HUdaTiKdD/LPIThhnM/MnOSxNSFUyQDfsJ+a1ga9u3y2hfHdraT/t7kW+FJ4vI8+kHFX+LyjYcY/AvmQUPYhjOfKcKehF3uElOiexzzw2tDS1y713hK9x6SD/qSEx7+SExxZIw+2jPYP0uXi+d64fiEeJ+PKpDuMvQn6ZnouXprtkWZggcwqrU1Ymx5VkCVWlZcOB6kEXNj07gqOHpvtkJZ4gVcA/SYpGTruEp72amraAGZfTRGnZAD06iuY2eOnLKSkXOnpj/c2kJzg2PEcnjpy/iMuP1xw9f4Ved9zWQ2/w2Dfom/yLX32bf9/lVR849z+in9DPnftfOMdf0W8cvedw9v0t/R4FpNGT9AdPHv2R/kx/RcE/AFBLAwQUAAAICAAAAEEA7C6uwBgBAACIAQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrJENsYWltLmNsYXNzhVC7TsNAEJyN4zgYQ8ybFEgUCAEFFhUFiCYSIpIVChAFnR8nc45zF/kc/xcVEgUfwEch1tdQ0uzM7GpnR/v98/kF4BqHPnpwPPQDuBgQwjJpk6hKVBE9pqXIGsLgVirZ3BGcs/MXD0PCaS7aKFsWQkXLWrfSSK2iUq9qlVRRrLP5yaRK5IJXG5nNBXuE8Z9vrFVxQ/DedJVLVRDolZWRlVCZYDUl9Cc6ZzqKpRKz1SIV9XOSVtzxn/hKJu5lJ9a6U5edMWE4E6Z50KbxsEc4/i8gIZgqJWrOaYwwBNcmxhU8/gfggO3hMyOsI2DsYQObVlP3Ka4jVkdWA+7FB+jdjkOuA9scs82WXd3GjsVd7DP6PPWYH2D8C1BLAwQUAAAICAAAAEEATsHJ0mUGAAB8DQAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrLmNsYXNznVb5VxNXFP5eEhhIHhIiLpFWFIJNoBhcWtAotaJWIIAti4Xa1iEZYGCYickEta2tdt8XaxetXbWli221BQR7Tk9/0nN6+h/0f2l73yQsgYDUc5KZN3fu/e69373vzvvznxu/A6jFpBM22CU4OHKQy+AelEfkoCbr/cG23kElYjLk7lJ11axnsPsDXU7kIV+Ck8MFzrDCUk+aqhbs7Gzcx+CMy3rUGE49ePyBcKZCSNiv4CiEmyHPNNrNuKr3MxRPa1qeU9JQPjxYKaGYYxVWM2yIKiPBSKxf0YOxuDGiJlRDDw4aybgua8GwERlisKlR8roQScJahqLZUA7KiYEWOebEGtiFlxKOu3A3pWqYA0o8wVA4J25SpLBLsUHCRo4ylGewNJ1BrnIsKWtkusofns9hKNAjvFRwbMI9xKNxXGfwh2+Xj69Bk9VhoiGASglVHPeimmHT8swoIlONDClUQPecgMIG0eFEEDUStnBsxbbpIs68ZsjX6NYla0nFKnqT0L+P437UMkgjQt7Wx7DS3xSYj+zCDuyUEOLYhd0MBRksUkhxZdgYIdRN2UhaKBKpP8CxBw+S4wFDi1pUsx7hpoFjH/ZTgLEk5ViXBXBZLgTUQxwH0UjhWblRDddmNG6DoWmkSjyHPLRpmjnCaCFtORJRYuS7NEO7L6lbumSmJ5LDSpxctOGQhIc5HkE79Xo2ZMqvz4jvlyMD1Oj+JeECXQKwk6MLhymKhBlXZCp3SUYUKanoTrpR2AzdHD14jMFhKgkKeu/t+y+UNa1DcSWqRmRTobwexxMSnuQ4CplhzSLeqZ90Q1daZFMktzFrcrOgAau4EY4oqE9yh5ST7aKHizKyIxF570enhIGMLqMXHhpo3SK0IQ4NYh/0qZqpxBl23M71ovw5YSAm4RhHHNQeJQv00oU0xOzINY2wKihen60iM5oWfUmOERyn4kdSYoYa/1I2WRpYwsmMOSx8Cwqf5nhG7EF7v2KKffQsx3M4Ta4SqqboESKXUcvndDQ2NFNTFoj2MmXdtLa9ndrcSXVrV/t12UzGSbk5cyLuWjhklzvP6kPUhA1GVBFjVtWV1uRwrxLvkHs1kkhGb0KJixFR72+6cx+BLkqp3ZQjQxRrGtou94uOUhOtygnTGmw9FEhUkaPzv1SCwpAYUvOFWbIW2RRo8nBvVPYJLN/WeZ+AtJ5wVpjWS4Xg28JQteyvgLDnaXtKxFfzv4yJDmc7ySPKAVVwkS9ebhZBMrhaaSC0KKII1L3uvYZhUt/JsRbFHDCiicJcXHTiU3wm4XOOL/AlQ9lsdqo+YgwpwbAVGFnIfbJoVGpJ1/Dcp7/mUpI2Sjk4SAcGTUn4woYxlIyFstR8EcOOkzHlzl6mXC5tG1j4tkHWtHaVBoUblxb5zncRW1876Vv/DccH+NAtfuWFEr4Xsh843sc5N86R4Cch+JnjPZx14yyVtlHXlThVK5EQH6Acq24SxhgqlsWbhAkaOEurUvOnlLEFYkoCDnhxBqfp6/A8PdnwAtzirEVrjzgQkfxFS/4SXenoQtc8ktFBka4v09NO2GkFrKu8DlY5CWkCBeMoqvwNa7qvwzuOddfoLcMrdF0BMVWKyedGWpfR+lW8lsb5m97l0P1MdeUYiiaw/jxqaOW7iWNex01oYu11jMF/C1LpKFzWegKbJ7F9HP5RNHsdt8jtGNZVT6HOhsOjqEvrc6+jNKUmBPXn4UkBu8TNPo56y8rrmMJeOw5fs9IV4ZZRqqCUXfCjjsbnblSimU5gR1CNBDYTaTV4nTQ2QOqXEPgXdIaW4KF/KT3CRhdHnse9mpPOGzOE1RC6IKxYeJ3CAYYbaAKm0GrDLFVOqzjbsBLb6f4m3pqh25ame9p6Ch0MlTfwqMA4YsOVeXTXEuF1VORaWr+Nd8he4DSmcSpSOL0Cp8/CUQXOoA2T0Kdg2vAHTlydgfRQ7UAHu2Iiw4t6+Gid6o933TbRyekw60kiEigR8FVTeErgBMZwyu28DMkxCof9ygzPuVYkuy0uc2Dz7mGERdskjdVGPgVWVZVlfwnltKi/gLVVqQ4QVUytzl1cBLvOws6FvcJO4E6xL9Pg5en2dVV2E7rj6DhOzRYhZbyN/H9kAX6M89aOYVTdC1bh7fiE/l/hMkat1bf4jgqQWv2Iq1ZBxT4L0PUXYuxXjIN2xX9QSwMEFAAACAgAAABBAI2I+k/HAAAAFgEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nJFJlYWRlci5jbGFzc4WOPW7CQBCF3/BjgyEoN6BBkdOwZYqUSChEKJGCRL+sR5Yta9faNT4cBQfgUBHjpKCgYIp5TzNPM9/l93QG8IZZjB7hJeNWmTpnq2rv2iIUzqrSHb3Vldq6fPHDOmMfY0B4LnWrVaVtrr4PJZuGEGljuBaTpp/b23rX+MLm7/eT1z0h2cl5w+uiYsJIfiy7mNgvDs2HC02MCWH+AIww3VjLflXpEDgIyj9pRCD00RUJ8xCRuD5i6T2MMP7TBFPRBF02wVM0vgJQSwMEFAAACAgAAABBADvgEw8YAQAAEQIAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nLmNsYXNzlVFLS8NAEP62j6RNq9bn1YtIi+AeC1a8KIKQKhjw4MltOoQtcRN2k/w4D/4Af5Q4SQ+CHrR7mvnmeww7H59v7wCmOPLREjheUiXjPCEjc5tV2unMyFVWWqNSGWaJj47AaKUqJVNlEvmwWFFcCHQsqaXA2Tj8w+DkkYlkZ5MnAU/lORmWXYzDxrIsdCrnKp9t4tKPdGJUUVoSePlhdBl+rxoVVptk9hu52ixOu5vSqkXKce3x5FmgG6eZW3c8DyLWxXSra0KPxed1oMDgnlwxp9cFWedjX+D0f6ECwztjyF6nyjly/Gtr3BPgSNSvwzfpwkN9Gx89xvuMthBwP8CwwbewzVgbO81khN1ax8w9HHAVNJXAodf/AlBLAwQUAAAICAAAAEEAl/8z7AoEAABECgAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9NZW1vcnlMb2cuY2xhc3OtVmtT20YUPWsbKzYCjAl5AM3DdRK/wElo2jSmpMWBAjWhjSlp6CtreTECWdJIMjP8lf6GfmhmmmZCZ/oDOv1Nnd6VNWBwYpxMP9javXvvuefs3n38/e/hXwA+wXYcIYQVRFQMIMqQ2OX7vGhws1Fcr+0KzWOIzumm7s0zhDPZTQXnGEZ9p5anG8Vl7u6scTsOBeEYBqEqGFIxjBGGG3WxX9TshjCLtmPt665umcVdq+WY3CiuiablHFSsBkNMs5o21zxRZxipHEMTbElCjqpIYox46O4TwcmJbSWJ+7iKC7hIZq5pwiaeK5lKr4yUKy3jhVPKdmTZbpmaJ/0W9LJluq0mjQ/iMiYUTKqYwgcMQyc4MSjblrPItR2GVOYMpOxmnBRcVXEN1xkijs8/3z/RzSQYPpRK0wx277ijKS39X/OQpNq4qeIWMgwD3LaNA4bZQLJfIlXP0c3G23CWgqY/nzkVeRRo8uRqtzzBsNiJ1C620hlA2e6IQcygqOC2nKM7DDf7k86Qyax2C3mDNKr4WYarZ8BSFVf1hsm9lkPK7p2s4rl+Es2XqD7KVl3ITaCb4nGrWRPOBq8ZZBmqelzbI6igH6XFECaV0oPMqQ3Tf2UxPM+8F893SRHT3Uctp02ajo8tqiPNsFwp0uDNWp2n20rSdxnW+94W/S1cVw4qj9U3VG9faN0mWpUAXu7q9G2GeJWoamJJl2qHj7bjjAylk3XBsjzXc7i9Jrwdq+6ORLEcxwpWFXylooI1Ok+Os+jmvrUnihU/BUXwbToiCZBhsNnZ+6dTURDUTrDMzboh3HTFsvZadm+ZJwI3DmzxfoPtlL1js92jZW4YVd0TpQTWGW699VzotGQ3af6+kafrExVlfJ7AxqnQHqUxosA/mJ+qeChDnzHc7y9rt4lofC+xflDxBRYS+OkU1rvVlLpimsIpG9x1hUsbvV3xCmp0n/a1zgroWLjS25Vw2864Q8RDdMXcpf+kvLap/RFdriHc8y1j1D5HNnob0P/H1CsgTC0gkXsFlvsTyrNXiL1E/AXZGD0oAPmiAL0HIn4kXXxB5CLZ5chU7nckfkGSPvH8Ic4Dr3EphFzkJRIv/NwSZZjyAEN0qg9jknjdpx5lvkBgn+IBOUnIWTJJt7Fc4Q9cyecKh0gFcMd82khjpOE8KboU6CvR6Bw+C7hN0FeqCoV/PYqL+pYp+p8/Up/yZ4vGcuGAbafm65QjlQjJmgr8S2SJ0HdSii1MH+KGpJcN42k+Vph+jemBLqLjGCXRE7iYiMuC6iAoR0O5304RHCe/8lHCFCWUfvFcLF84hd/2H6LxR/4ULGKJvteo/yX9HuNrVIPWt0HrO2zhR/xMXvIpMENl8jwaA4cGgcv/AVBLAwQUAAAICAAAAEEAJIq8qB0BAACgAQAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ2xpZW50SWQuY2xhc3N1kE9Lw0AQxd+ksbFpaq3/vXjw1Pbg4kE8pPRSEQT1EvG+bdewEndjuun38iCKBz+AH0qcRgQryMJb3m/YNzvz8fn2DuAU+yE81AL4EVZQJxxM1VxM8lQZkRd2rmfaGjFz0imR5GpCqA+00W5IqHV7t02sohEgjNBERGjdy7kUpdOZuJI5wbN3hE63d7nE4wbW0A6wHqGDDcLh/y1HmVbGXUy57WNpnZwR2n/CCI1Ep0a6slCEk+Xq4Ntm0qQicYU2afyLnNlynKl4yBn+yE7VIlwbdV0+jFVxI7lGCBNbFhN1rhem9fOfo0UIjnkOj7dIfHgS1k12HrYqwutk3WbSZUZ8R/0XUP8VwTNaT9W7HdawyqjDR8Bkt0rY+wJQSwMEFAAACAgAAABBAMax40s6AQAA9AEAADcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3RvciRPZmZzZXRSZXF1ZXN0LmNsYXNzjVHLTkIxED3ldfEKgoivhStdqAsbVi4gbEh8JFdIxLgvUG5Kri22vfyXKxMXfoAfZRyuiQ/cmKYzZ87MnGamb+8vrwDOsRcih3yAQgVFlBjqM7EQPBE65oPRTI49Q6mjtPJdhvzxyX2AMkNrIhd8PI+l5nNrFsopo7nzwkveM1pTl7FHg+nUSX8rH1PpSCWnJgyN6Ft+6K3ScZtkqYwe/kylXiU8Us5TYm2oYi18aiXD5Uq68yO+EfPOX+FodZJ2lw5DoWcmJFiLlJb99GEk7Z0YJcSEQ5PasbxQy2Dja5CzpQ5DuU9jXBnnA2wzHP5jAwyVa4K2lwjnpGOo/loJWgho96BLoyIkxLCOCtlqxm4QYstfIVsj5iCLgeLpM9hTVl4nW8rIJvLYzNoa2Mp8EzvkQ8oGhHex/wFQSwMEFAAACAgAAABBAHNiPGe9AQAACgMAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3Rvci5jbGFzc5VSW08TQRT+Tlu6tN0WKMrFC8pN25q4QUN4gPBgExITLgklPvg2LNPNkHWmzs72f/lAND74A/xRxLODIVRioi/nNt9ldvb8vP7+A8AOXtVRQjlAJcQUqoSVCzmO4lEidTSyZqwyZXSUOeFkNBjJmFDdU1q5fUK50/3QwDRqAeohGggJzUsxFlHuVBodiRGhZIaEuU73cGK+W0MLMwFmQ8yhTVj/u2XfaC1jZyz7xkYPVUKY+UNtGg8Igc21VjoppBdCLGKJMOU1CO0bQip0Eg2cZdQuy2XSjiXr1gYq0cLllpHbk9J794n3J/ss1hC5M6eS/awj0EfCrL3pTvSBUKkXn7/DfWdMKoVmamCGw0y6jPD28B/eYePEw0/l55wNmF/pmwtZPIrS8jj/dC7tmThPeVIfmNzG8kAVTetW4HVxCb7xMdOPZIHPAnQIW/9tTgjf84HtpyLLJH9Ac+IYW/wrSrxjVRCWscQVFf+b4yOuS3jM1eLv+RM89XkFz3x+jlWfqVhKjmvcvWEOcW73voJ63xBcodlrz1/h4RePXefYQpkjbzPvI28kdxveaxMvOFcY9RJdruq+aqGH5V9QSwMEFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0VuZHBvaW50LmNsYXNzRU+7TsNAEJyNHZuYvKCnoQopOFFRgGgQVFEogujP9sm6yNxZ57P/iwqJgg/go1DWxhHNzO7M7qz25/frG8AtzhKMEMQIpxgjIiz3spWilKYQL+leZZ4Q3Wuj/QMhWF29xTghXOaqFVlVKCMqZ1tda2tE7aVX4snkldWG14LGlYTzzX/gzjttijvCpLSFNs+6VIS5d03ta2+d+hPCR5szLTbaqG3znir3KtPOSHa2cdkwNTseuu7ycYOY/wACcDoSrginA08Hpu5Dxhl3F30PjNefoI/enjNGvRgyLphHWB4AUEsDBBQAAAgIAAAAQQCn8RRiEQEAAJoBAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Hcm91cC5jbGFzc3WQvU7DMBRGv5uGhKQppfyzwNp2qMWAGFp1QYIFWILY3dSNjIIdpUneiwGBGHgAHgpxG6aCkKVrfcfyse/9/Hr/AHCB4xAOWj7cCBvwCCdzVYskT5UReWFrvdTWiGUpSyXiXCUEb6KNLqeEVn/w0MYmAh9hhDYiQudR1lJUpc7ErcwJjl0Qev3BzRofB9hC18d2hB52CKf/P3ld2Io9XmLNQqeE7i8TIYh1amRZFYpwvn46+YmZNKmIy0KbdPyXTNnhXtq5Wsm1UXfV00wV93KWMQljWxWJutJNaD4zWhlwxh04PD/ixT1w3eXkYK8hPEiu+0z6zIj3aPgKGr7Bf0Hnubl3wDVsHB5c+EwOG8PRN1BLAwQUAAAICAAAAEEA3b0SKVYBAAATAgAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXgkU2NvcGUuY2xhc3OFUUlLw0AU/iZd0iV2c61bFSq0PRg8ebD0UhALoR4q3tNkLFPqTEkm1b/lQRQP/gB/lPg6CGI9eHnr9763fXy+vQM4x3EBFlI20g4yyDJUpv7Cd2e+nLjX4ykPNEO2K6TQPYZUq31bRA55GwUHRTgMJQNPtJi5nogJbKk7hlqr7f1OXORRQtlGxUEVNYaTkC/cYD7h0p1HaiFioaQba19zdyBD/tgcBWrOGdLqQcY01SodQ8agqZf3M/FIR0JOKJkfiYn0dRIRoLlS2/1b0KMSS4TUrq9CKil7QvJhcj/m0Y0/nlGkMFJJFPBLYRwz4umShiE35LG+UrG2ccjQ+GcvBmcgJY/6Mz+OOW2WMYvijM5j0UNSYFjHBllseSiSm2Rb2CJr+zvOlp8iuUNei3KMtNN5Aeu8wn7G2pNB1UkWDGcVaWJJYdcw7WHf6AM0DIJ+SPYR6l9QSwMEFAAACAgAAABBADwSLLL5BgAA8g8AACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4LmNsYXNztVdpexvVGT1X21jyBCsiIVESsrgKSLKNILQksZzVTcBGdig2Cjgk7Via2BPLM2JmZGK6AF2hLXQHkhZa6OICIU1aO6kdytNPfOjTb/wa+pSm544Ur/Ly0PJBo7u863nfe+7MP/4z8wGAvfggAh/8CgIqgggJRM9pY1qmpJlDmROD5/SCKxDqMEzDPSjgT6byChoE1ntCFdcoZfptXe/RyhEo8IfRCFXBOhW3oUlgR1EfyxTKQ7qZKdvWmOEYlplxXM3VM11mUT9Py07BKuuOQFNuziKtZcNYj5iC21VswMYVLfXJp0CDo7uuYQ7RViK3gnRNig42YbOCuIot2CrQvLqKQMDVtVGBWG4Ooj7X5l62EXdiu4IdKnZil8C6BckQtyGdMN6VzC3GNptauqTgcwK7V4Eu0SeBC6MZu1XcJTMIersSt90RpJBW0KKiFW0LKloNl7jrT1W0ElPaWC+mAZlORsW9uI+iY1qpIku0OZmaV6ROq1SiMMNi8vfj8wq+oOIB7BXYUE9Iltq1Pfi2LrBTXZWB8S8bY0vuV9GOrIe2Q9T2JJfCPd/A2Yrpecg8YutFo0AMGNABHFRwSMVhHBHYtIw3No1mjvdobmFYYFdyZZupgQZ0CojDEtxjKo7jQYEIMbdd56ThDi+C8lagAxKcLhXdeJjuDFe3NdeyBe5YAEJXbZ2R96BXwQkVj+BL7LSlIgLKsOb06udd7zgOSI0+Ff14jIiZ3vKGZJ2ukq1yUsXjeIJy1tMmCxqdF0HOcFx6P4UuBU8K3LZwRyqfUfFl2Wc+o9gATUA985ij2+3Jzt4DqUMNKAhAQqOrOAt2mGrr5ZJW0I8btqzivjrgLFvX+UsRUorHK+dUjKAk+0jXzSM0KbpjEDBVWOARC2mFgl7mcjG5wvH3zk62e1WJug121Oi0TKcyqtveebdVOKBD5axlH9NkDzXX7aF5aql8hEj6pfbTKs7Lw9lYsExXM0znYX08RiZ+RsVX8TU27ag2olORzSfbS5pwNdNl2e6uA2V3HeSkl2+oeBbPsVPKlcVFqPXFmiiJ8B4/8WjPkX6i3kV6uxVNXlKDn2dWCIT7jCFTcys2ybh7IZt31Kn9mvgte1DyQKdV1OUNYZh6b2V0ULf7tcESV/w8CGT7lertXQ48hYyZw8IIg6kpB6ncVWRihtPvcUGQh0Ln8QqybQ1zEVsv358C9ycX3V0sxmr9xb5N/v8wWpPDdSVtdLCoJSRHJMjrZ5KrH4NPHVMqTw6pOfSATtwr0FGPA9ZojxWM9FkVWxKKLF/E271H2uMZ6uVN0aPL1pC0dtSyXBK9Vu7R3WGr6DSF8KsIXscbCn6t4jd4kyd1LhDDHLNG9EzOC5Ya2lmtQJ4dp9nR+bN/zo++plR18JBmFku6k8hZ1kilXA+0ZRT7x5nap9qsulxZN7V0t1Mrlfp4CWWjaCMqv5Pk+nsVv8ArUUwIpFelztlyRPH2IiZank/yTQrela4uqfgZfh7F5f+tF/IM/UoEV/FnBX+RdDlJFliSa9VolUGP3yria599EWvip1Ym1sUFacA1Epo4TCJVu0wSUWdJcxz52hX0slYww5fCNcWu4H2B7SuLkveqwriPdfGRwf3YjOfxTd6o3+LMh29zxJd4Pr/jzb/LEe9fjsMc8UuBz+9x1kpNXv2Ipq9DpG9AeeI6wlOIXJW3Al6AfCuQ9hsQgMqVF/H9mubj8rtDWkhPItIyiegk7pjGNh/+juae1g+xsXUSCa7ffQ3JC1ACEwj4L3mxzFndys+DbfhBdf5v+dLbfJh3FH6IB2te9lBOSm6RXqZxj8A09gi0zGAfOOzw4dJspCEvk53M8KUF+nK1KR07eg1fvLgkkKrSbi+IIHzrPP8vY6imf5liDfw3RO+8CB4SaA/EA9PICVxArxw9KmTi7cF4cBL5aZDw2kPxUE0iJUeeRKpdaYkrjOQC1re2EZqLCEuV070TNz+auHm57cpsZDFCDqQ5a0GShRpCmxflVgQ/kR9XKQU9n2AXMeOg9WP4/kXRMH6EH9di31WrbTgd+0ps8BqKVxZBtYe/fvyEalL8GPMPSrUbaGQXDMsMd07BaEnvjAdmMCrxfsqHeGDOTDXEvfS6j722H9v5xl7tt59GfZIsapF8SDmF/6duoJmmKxIamXViConqKD+FfDwkIZZgjvkI2qZbs2pPEaMJNMYDO2YwDkzhdJu3LZH9uh8nr87itoXZgd8gYWRxOzr4GnUAORzEAA55+O2H7yaOIKSgMcCfByQhbIbg4ybjXLrj8/5T0Yjk2ll0q50ZZo+fTrOSSxsxgFe9qF5jNuCMFxcucrSNhfklf2/ht/iDN/oj3sF7+BMlpnDdA9ZH2Ub8FXGifgN/Q/y/UEsDBBQAAAgIAAAAQQAApPhrQwUAADMMAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Kc29uLmNsYXNznVb7VxNXEP4uIAtxfZT6wBeopRpA2PpCK2pNIJFoSGiyYFNa47K5hMXNbrq7QbAP+7bv11/S0nMipz19/Nw/qqdzN4uGGprKL9mdzcw3M9/M3Dt//f3L7wAu4IcQWtAqoU3GNrQz7F7UljTF1Kyikp5b5LrH0H7ZsAzvKkNruH+mEx3olBCSsR0yQ0+BLyl6ucgtpezYS4Zr2JbieprHlRuubZHxZGRqKpZhGErqdkmZ11yPO8slU1nU9LukoRQ0T5szrELgblIrl7kzGsJO7JKwW8Zz6GIYfAZbhq57juHxGc2s8Iib9RzDKjKcCCf/ndpof92nmt6ohD0MZxq7022nltaUY+vcdUk/tqzzskdJS9jHcPwJXMI0eVEzI06xUuKW91gvhL3oFlwfYOiuD0ldcOx72pzJR/tnOnCIQcpORIbOnB8J4Qh6JPTKOIpjDId8E5frFUpyRZmkOLQiHzeK3KVabS9yL2FRASydM5wOP51gkHNjAOK9Ay/I6BOkt3l82evECZyUEJbRjwGGY76xZdiKvqA5LvcIVrMKmlMYq8kuw7ZpNZ6/yHAw+ZRyoERuTmFIwrAMBS9taLr1cnVQItEVjxNeT3hzoP7ZqODnjIyzOEfdVgh4aA/PRv3/RnBBwkUZL+PSup+KZ5hKVHP5CFmEyE/M0u2CaJzD4YCdOpW+4F+K+TKuSLgq4xVc24AVcRxthQJt1+3ySnqeSkfeE777KMYkjMuIIU713gybYSf331R7Pf99IoFG7TlBrbyxgte5xR3NzAZyXUveYOh9qiWzYjrr+jGB7hAmkZKQljGFVxmGm0zbopDEHKwPnDRXMUw/j0vE4LNZ90VrtpRaluF8E+Nx7nLH0Ezjviaij3PNqzi8ExlMy5jBLeq6eCSRzKdT+enUzVT6Vio/lUnTAaQmYgR/oVlwjfGp9jm8LmFWxht4k2FkaykSUQXDFTPOYIZntxhLU4L1+aJSc/yE2jzDqSZmNZPHjN6GJmMOOrViZFpN58djamxMzSey+esxVY1liM3hZpFsgPRJ5IJBmhC9efobjbeQtchhQYYhcujJpjNqXSvkI8mpiUg0pibGIslkToR2V4YpQmvnliiRBLq9zjZxmm3YjCWUZbwFqveBdGY8lsnTHZiPpdSMcBzN5W/GcqLVm2XUCNwn0RORVhgWm5PYEGNLXN7DsoQVGffxNsO5xgCaZdme78rv/oSlm5UC7wuedKinaC5T08kkjdAmMfw3hJ/+uzLewwPqyw3j4WuI9UPwsjXwLfAi4vlAxof4iO49/xRkUJqfgRt2Hbppx2xBz66kYfFUpTTHHbV2Suygw1q/S3qB3KEvcIKqlBhOUvH/z0JDRpd1M9jgQlm74ug8bgiwTsHBsDBgkBMWXSJjpua64sqVHl9MUpCphO82PUIa00q2wRtO01bRQusmDYRYG+mtjWTaN+nLxyQdoSej57aBR2A/+Yqf0G+7//EgOsU+EqjG0epDda1CGqhix4/JX7E3N/gI+//wtSVy9TxpCPudpAv00JdewjiKT2uYExJpfI6H+CzAnA8wB7oOruHwwBqOr+LFKgarOJ1cw/nB3fIaRquICF8J4etmzVcvYV4PfO2jdEC7UgtOEnqY/unHMQys+7wjkWYHeV1P+aGvD2TXkGz7DZlc6yrUbBWv/YkcybeFfIfkQp1cJHmxJpeEbJPskryKpSreoZcq3v8Z0hMCj5NLogo7KKQj2IMhWj6vUKhx7EcS3XRrdlHAX5BOC77EVz7ZrbSzjOBrIixHW8E3EJP/Lb6/duAfUEsDBBQAAAgIAAAAQQDZog/wkgoAAL8VAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Nb3VudC5jbGFzc7VYeVwc9RX//pZlZ3eZBEIIsGriJqJZFjbrHYWYSggxECAxYGJMr2F3gEl2Z9bZgYT0sPfd2sO2mrbWVltqq220CQmh9azaWnvYu7Wnrb3vy6pR+v3NLscCIfSPfoA53u/93nu/977vGB594fg9ANaKlUF4UKTAq6IYPoGyPdqgFk9pZl98a88ePeEI+NYZpuGsFyiK1O5Q4BdY4jINOEYqvlnL9ndomSAUFAVQAlXBIhWLUSpwZlIfjCcyfboZz9jWoJE1LDOedTRHj3dYAyYlFztGWs8KlLZPCaSwRiloiYpyLKX2XiuV1G2BihyTaVjxXiOlx7dpTn+jH8sEgoaZ1Pev2ZO1zBJUoVpBSMVpOF2gfPYWAcXWs1ZqUBeIRNqnjtvl2IbZ11g7lxpp0HIVK6RBxa62EoSxUsEqFWdJty0qOACZEildsxWcPa8bWqWkIGWvVhFBrYDX1rWkQENkLiOm2dqc0rLZxtba9pnRalRQJ7B0ypom29aG2o2sE0RUxnnNvAZ1yWsQMRTJ852n4nxcwLj36QzWOZHZ2uY04CKBxVPkdsvsC+JCrFVxCS4VCKRI2KGlBnQXUG1+NDLIUTd6QVyG9QpepOJyNE0cY9IJm3ghWMpNfd9Gw6Yuyx5i0HQtLXDFqTx2kujOENRYgmZsVNCiYhOuEFg+L7eA33B0WyNFoDJSOw3FrXk6BbaiTcEWFe3omABkAQsB2a9lO/X9juuQa+SOrSq24UriwXTJFZE5HC2h3qWiG1fRf/q1A1qKzlk2V5AocieuVrBLxTWSe/GUERIZVKslkwFG/cUqXoKXUm1Gs0kWrdIdL1ehSYgT0lZWV5CYCIyro7vftvZpPSmipge6il70MRsor2sgk2GiZXXiuXq6VZM7GmU1MWZVky6dWO2XCNyJjdKqtAoTFg1wMUofzg5rENeiS4FdUL9ya0E4GFAwqGIf9k8oc9dbTUfvk5VFGZRw3Norg1iQU3kOuvqA9N8rCvLctTOGV0mnvlqgJtJ+irxyz/sagVXz8JlaJttvOVLh61S8Hm9gMLLGgVyutEpvvEnFm2WMimWMskFch7fK0v02NwdOZcE8DG4tamy7pnaHLEjvUPFOvIvZus82HEc3mwiHqjlzrLZNZve7pXvfQ2RE2qY7UCZ/oywl71NxA97PU2QGKOmSOVC6oOISwAdxo4KbVBzEhwRWnPw4bSwnzIuOpm3bWrYLxNoTVjreq2WZdPvTqfgeLbGXHPGk5mg9LOh5BazdGcZb1qGPqLgZHxVQZUluSqU2DDmy+lTP7YTdG4L4GD6u4FYVt+ETAnX/gz7WEamk29YZ51hk94baU1krT9dpJXX2v2G3RdppjWi8HZ9W8BkVd+BOgdULlOGmu+yLl83ZDRdqidT+ORWHJGSLtSxTR8Hd9NdUiCgpza3b9d6BrJaSKXtYoubIqVtL3phyTixHVRzDKMGY1vbqzZaZ0JydhtPPJ8bddLIzhBWW/cKScRfGZOZ8YUbVnNiyQ0b0HhX34j6BEhZ8vdvK9622yEnckrBsPS7j6LpkVsOes10+ILCyEFKdVtdAol+2u5b9CT3jENUKviRw/jxKZRy22VaCFZfWT+4L4kE8rOIRfJl1k218q230GaaW6iCf1qfPbC2TjhZ4VDr6qzNyNb++IAfLtP+aiq/jG8S3bjrsmnKMWFLQJ0lyq+vjKr6FbxPK2XxnPb2ALUeN55t0OUfW76r4Hr5P7DIrKTVcwN47YCbk6ePbbD1pJGTlK8EP8SMFT6j4MX5C+JxENk3VUqkOzUkwIVZG5pcpG2sVfqbi5/gFTXcsGTK2oAlbGE9JIdR+iV8peErFr+UEpE5f5Cuh4XRYSaPX0JMl+C1+p+D3Kv4g+/+0QY6loqZFepGaGMgt+pDk/ZOKP0tGP0l5cBa3dm5suZqtaiIn8vRAl9Fnas6AzeeLCgfudacYntwyvp5zWt08Y9aMiriDsWl2y0tpu2HqnQPpHt3uln1fpmjtfK0q3wSpbxHbVmIvLcxvDE4CO6vg2Qn/UHHr1mmpcoI6Z6SewKZ13Q2z02/9gibtdd3dPH5rLW8sBUb2KjPRz0U52lSktHRPUquZRqw5d6pNFIaOiOEZuqwBO6Hngh90v4TWSF4CZ4NlOYSjlunQnX4rmS31ieKg8AlFEX6mowhwzJgyzTAHrb16Pt1ypXCT5o6nAjdOz9o8Y07oZs1Mco6uabesvQOZOVL5ZBu7hzL6HOy75y/deRHNzKouDsuNflEisEGEjWy417bSYS3McV63wy4U1oSbMpnUUJjM4bRmGr3M7WzY6g07/Xo4k9Ic2ejCWp9mmH6xSCDqyklqaZayZENYrAlv1znG2GGeMay5ogwnx09XlgZFmViiiHJVLBUVnMNmWdnuxpLH1XonHFmSnv722P/frQtfzKmcf+98oSjDVfRKFcc9Ua1inPjjyA+11TR124W9nHeKXeAqYrnA2Qs6uiLO5GA2PytLWI4Z53HW9LCte/m9/hdY1P9XvnlQwY9/fv7zuVx+dbv3xSjl+t/c9b/Dx+di/IPXf5LSiiL+ACujRyGiY1B2HUXgCILRuiMoi9aXV4yi0oMjOOMuMgn8i9dKbgd7lJcKSrGSKlfx7SyuRvBvqqBYz0H4EeSGTPQwgqPgyaJ8OqO8xjuCc+5DTfsYotRU3zGGGO/xTsknOUZxrgf34cIRXLzWS0JZecMxrGvwhXyjRD8alJAyis0CNyEtnzoFmasa/CF/bvN2D1cUMYzSaMhfHit2tcUaAqHAI/ANjz9UHwqMYocHO0OBw9h9EL5QoDP/eFrdI6iUZoT8BUYMj18f8j2MqLTgZQLDCNMIEionCSr1KyH/CJIh5d4x9PNAexp89aPYW2Bw06TBMWnwYaRi/BtB5iacFfJJwu5jyI5iSJ5hift+MwIxKfiVw+NjY7huV6yu0htzrV0mtb+WU+9hvPEWKN5heIuO4i2H6P/NeAjf4UflE3gST/HucaO2nXECViPAKFWjlhGL8qmOA3s9d8TQhzX8PorjepyLGwmvW3E+HsAFlHUhpdUTPhfhWVwsqrFWXIFLRBsuxdOUeAhl47gSioISBTUKdiqIeRU0K4QWTmC1gqotJJ1AgNelz2DFs/B0KugZR9lcm3ogePE/A8/zKFNwgGKew0buGafFvhn8B1DsF2385Svp3nHaM5vHV8Aj8B83bQSoQ/7ziPCXifA4aRLXCQmBurpjePsxXD+K9xZh5934AN8/PIJbGrwhb/knR/CpEXx2+W2oGMNdu7j0+eMY4YSN4/eSNeStH8EXDzV4Bf8mGELE/UPH8ZUcFxWXy/+T4H73voWzZi5I5zA8wHpSL2dyNdHtGxigZnJupDtbyLkJHXx72k3AohO4TMHt49zkdU9dpeA5IR14Pz354LSD5nL/eT6/wP25zD+PFMF7KJeijwmM4psCxxltPv3Aw4+hiYz3uYzt1MNv2/z2Vfntwegofip4/ifvnMF/ZVlQFsc8f4trCveR/zdu1tLFfP6jyGfaDQfzML7DNXa6XnncYnjCl/M7WEiSR3iErFrVfKdYEXSvqljM92WiUoTEaW7l83DSC4vTfQFxhlghwgj9F1BLAwQUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hJFJlZmVyZW5jZS5jbGFzc4VQPU8CQRB9CweLJwqCH7EwsbBQCi5WFhobEiMJwcQz9ssxnktgj+wu97+sTCz8Af4o49xJ1M5m3rw3k/d25+Pz7R3ABQ5CVFCVCJqooS7QnqlcRXNl0uhuMqPEC9SvtNH+WqB6evYo0RDoTSmPkmVKJlraLNdOZyZyXnmK4uSZFurknp7IkklIIDBqwdAZ/TrH3mqTXgpIt1qHyJxsYSPQ/bM4NJ5SsrwZDLIpu7RG2tB4tZiQfVCTOSthnK1sQje6IJvf8f3CQaAxJudvM+cldgWO/3u0QHNoDNnBXDlHTmDj5xc4h+Q7AVWwjJA7DltjE1sliuKCXLeZHZUcqPVeIV7KcYtrvRRbbNNmrGAHnRK72GMMeSq538fhF1BLAwQUAAAICAAAAEEA6XmRG2wBAABsAgAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzjVI9TwJBEH0DyMlxguL3NxoLoPBiZaGhITExQQox9su54ppj73K7kPizLIzGwh/gjzLOIZpooTbz9Wbem8zu69vzC4BD7LrIIOsg52EKecLWlRz5QdyX2o+TaKSMirRvrLDS78YyIOSPlVa2ScjW6pdFTKPgwPVQhEco3YqR8IdWhX5bGUvIRNeESq3e/g4cFVBC2cGshzlUCNVfRIMbORAEN5HXMpE6kIYw+5OPkLN3sWStDyQUuu93baJ0n7G8mZDMBNEgFlb1VKjsHaHQVX0t7DDhyeYPzuP2X0vtnX+udNRMN2hFV8xTbistO8NBTyYXohdyxe1GwySQJypNih+z+6kYZx1p7JlMm42DbULj/6IE71RrmbRCYUx6lcIXhAO+b4bfNwfCPBY4IixO/NLE8+XZLnOcwQpHlH4AtqtcqXGN2HuNR1DjCc4DZu7HU2ts3TF3ntk9ZLE+ZtjA5kRvC9VxTxqVsIPVd1BLAwQUAAAICAAAAEEAZBE7zBkEAADKBwAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2VjcmV0RmlsZS5jbGFzc41V21cbRRj/TbhsCIuUcCtaYFWoIanZ1ltrqb1FsGgClSBYoNrJZghbNjs5u5Mob/4JPtonH32tLy3gUd/9m3o8frObSlvSnu7D7Mx3v/y+mX/+PfoLwEXsppBAl4FuEz3oZTh1n7e47XG/Zq9U7gtHMfRecX1XXWXoysytG0g+J1RWgevX+pFCvwHTxADeYEhHfN+V9o7rCfs2V7sMCbnDMJ8pvqg7v3WSNFc8aWE+hVMYMpA2MYwRhuHnRRZpCRlSgeDV2ApDJtPJztxJf0mMMSS3toNt/25uJonTDJSRgTdNvIUzkdWGxx1xw/MYLnXI4aUpPEsyMPU0bApoaWXhR0c0lCt9AxbD6apo2U6jJnzbkfW69O1VsdMMuZfCO3jXwIyJWZ33zLFcI5AtNyQDdqi4EnZZOIFQuhIMRt0NQ/KawjTe083NMIx2iHxuXSeaNZHDOdJyw4V6Q+1Hzd5ME0TyJmycZxiv8z1RkL7D1YardmlHPn1FJT/byepJUgof4EMDH5n4WMcycSLdshM0KxURUCcCURd12iZxkWHIFsppi3qy5vqhhtunJi5jnlpDYQQq1DFRkJ0bvqkVPjNxFdcYzJpQy7xOuTR9FeW5pCtww8RNFKgCLe41xcrOC3nFw9AprzQY8trBookvcIsstB3ocJY6IllLf2niKxQZ+mtxx2KNsUxHhTQN6bJuBGGxuyCrJDlYdH2x3NRVWuMV3fFuDX2GgbLizl6JN9rkVFk2A0fEqBg8hkhe+6FZvimlClXAGyWhdmU1HOzFRgrf4o6BTe1yiyB3nLTrt+SeaOcew2GRO0oGBJlfni1YWzA2eov7VRrPmaKUe81Gh2l5meLafkN0EN96dWfaJgrc88quEjTedxmuM8sNLaHRnbc2AqJb3Iqabbm+kpbaFVZcHdpypYXrGiKiqlmByCfxPcNlZjnc96WyKsLSBc9bBfqRsdfQp3Kvrum9ZvryqTizfiD0Rgb2xL7F/jfpqnOWDCxHBgGlSEfSIphQvJFwFHyYJ0gv+b4ICh4PQxEaIBDMvlYjDBDMp14tSvd/LIwLdA8loL8u+tNrQcBfodMk/em+RE/2MdjvtGG4TWtvROxHH77G+bboz+gmZWAh2/UnjAP0HWAwPZoef4SJ4m8YL/2B6TvHrLcf4+zfuUeYe4ChiHOE94GIeIALuYeRg2GMUQSJyOUUzTEwpN8HoqYxTrssRnGNTgU6rRJ3AF30iE0+wbABYwRJfam2o/spSgwopT9px1DM5g5xKYEHGMke4gpDLlp77v2KgewBrh/hc+BhNqYeYiEBIpLkEkPELRGXDMbRpSl54AzN/iQ5naLRmo4i6kPiCWYNpPrIfzkSX8M39B+h8zrFth2t30XrPVSg3yYGBwI1TPwHUEsDBBQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncyRSZWNvcmRUb3BpYy5jbGFzc4VQy0oDQRCsyWvjmpiY+DwIIh6MhyyePCheAmIgRHCD98lus0xYZ5aZSf7Lk+DBD/CjxM6KmJuXrq7uovrx+fX+AeAaRyEqqAaotVBHQ6C7kCsZ5VJn0eN8QYkXaNwqrfydQPVi8BygKTBMaRUlRUY6KqxZKaeMjpyXnqKYvFc6c+dPlBibzkyhEoG6/8He5M8+9paFNwJNS0WuEukE+hv9sfaUkWVBKyfpKGZDnbJIjAVqI5OSQGeiNE2XL3OyMznPuRLGZmkTuldr0v7dZri25UlTcv7BOB9gX+Ds/yt49lhrsqNcOkdMtzfOwhUCfh5QhcAWQs5YgFaJbeyUKNZv5dhhdlJyoH75BvFatrscG2XxlG12GSvooV/iHg4YQ+4GnB/i+BtQSwMEFAAACAgAAABBAMNRqtEGBQAA0goAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzLmNsYXNznVbrVxNHFP9NCFlIFompaKmtVYsYohJLi9rGIhVUsAHUoFZqH8NmSBY2u3F3gtL3+/363H+gX/zSc6oFPvT0c0//pp7e2awmgYXanj1nZ/bOffzu787c2T//Xv8dwEn8GEcEbRqiOtoRY0gu8mWetbhdys7MLwpDMsROm7YpRxja0gPXOtDBgE7EkdCg6+jCDoaDRbGcNaolYWerrrNseqZjZz3JpcgWhJSmXfIYolLwCkMq34hQkC6t5RJIYqeGlI7HsIuhy1eoSdPKTvEqQ8RZYNiZHsi3yHMKw24de/A4+XZu2xSiO0TlCR17fZUlIapK8JSOfUoQs5ySaXsq+H4dB3CQQTO9c5WqXPFTnUugD4c09CtYhxl2NHznTY94SbVAUjI/kwEdGRxh0EtCzrjjYoHXLNI+lc5vpDa3WTKwWaRgHNMxiCxh9qTrs7i3JXZdquikIRfHsxjS8JyO5zFMzDX06h6JqB2uuFUzXTHt2NM1y2LoD0EXgiWl9oyOU3jBr6diYSi9uaDN2BZqtiHVfrjkiqJp0J6gjHI4reElHSM4w7Bni0QYOri9MsWlUWY4kN7e58CchpcZdjWUxhzLEr5anKo+pmMc56jEFeVPEAdHmj02lHMh6dBWGMWxFBhOxjGJixpe0ZHHVAt2V5TEnewlLqVwbYb2WzVHig3MtvLTLOrADAPLdOAyVfnmucHMzctxFDCr4aqOa7jecjLrNpSMK6oWNyjKeHOUsTJ3C1RgYRsit5U8BIMKeEPxNMfQEwab5J0Fs2RzWXMp6IXW43Z6s8WG8xGiMUIP7ceisIQUV22LtESRmKBQMcqOmy6dpAq/M64UqDxUODapRM6ymC27jpQWIWEXGRK3uSkLwnDsIikly4IXC5K7DdHwI8JthUf9qMJtXhLFvN8vfFyG4xLI4/l/73t9V3zlWadqGuQrOuYUhWpUpi2ma5V54c7yeZVBzPRm/T3fRaCNJcIXLBwOKUR4adpVhyN8Z8I3dij54Z6SFq/MF3lfcFb6jjPEC07NNcR5U2HqepDdoDIn6qepFUwJlY6nYZlh8L8RQxHPOo6k08+rU0KWnaLXHcNKHG/jHQ3v6ngP79Mt08Bq2svOksjmfZhkwRe4IR2XGnei0vz1VzN5gVE9wAS3ixallnecpVo1hIetDGdXquL/LdZDbm87sHl1jFtWwaQWl8SHG87lg0Y9192Oj9Xp/UTHp+r0xj21873rpiwnMUdcfqF64Jc6boFakz5p28Ids7jnqUaYaKqEhm8ZDj0SZxq+Z9i3vSrt67oyXUnqRwPQqYnSPwPNmLq66f0azSO4SbO9G75fxxu+3pvB+Ba4P87D8Mdi8C2CcV+T/QLNSoFdGSaNMZq1++9F+pogHfqRwf7Mb9R2U9o9dGZW0X0PPfWhtz48+YvvYYneu8la/flEkaBcurAT3RSvl1YtHAy8DtOovKYyv6JnDU8z/AQt+jOibXd9VEsBDtAvQoXe7YgkR5lPhR24GEEbPUC/cnFkFc+sId2GP9C3hqMMR2+s4vj1dZwA1vBiBHcfwqu7HaS389DXscBXD/nqbfI1enQVZzeaDlFudEUSykUfX8SvVyqzhvN0Wa7jwhYhTwSMV5Nxtb2C0GniSdknMxR3IjWdunQfV+7j1c3WUbi+vQdJY5SkNdz2+Y7gDsH/AB/hs2D2Oc2+UqhorUZV+Jr4/wbf4Qf0/gNQSwMEFAAACAgAAABBAIojS4krCAAA8xAAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNznVd5XBTXHf8+2N1xl0FhFRMMiQui2WVVNKapgklVlAgBJIFipeewOwujszPrziyR9Ep632eSRts0PdKkaW1rWlDRNk2bNmnT9L6P9L7v/t9PP/2+mWUBgSXthw/73rz3u3+/7++99+R/LjwC4Nn4VwQVqFQQUBFESKDmqDautZqaNdp6aOSonnIFQrsNy3BvEKiMJ4bCWIGwgoiKKqgCTWl9vDWVG9Wt1lzeHjccw7ZaHVdz9dYBS8s5YzYFBL0FgcaeMtTyt11KX6liFWrIZVhp/UR5ri5J4nFFVazGGhrr6Lq1l0pFt1xeq+IyXC5QNaY5e02zX8u7DveGI1iHKxQ0qLgSVwmsX0YFfacAgeb4si4khlcgJgCpoUnFBjTTlZypGZbApnjPbHgH3LxhjbYnFi6FybpJxdWIS39Sdk6n6lU+XcE1zNZeLddehRYkFWxWsQVbBarn7Qqs0C03PzGgMxK18cQcXi6Rdxu2K7hGxQ5cO4/XYwg5bl7XsgJXzOP0V6WRHNqjLJ/rVFbQToGAqzvku2Zp9zwBmYKVcmW8+vN62kjJaFWhDe0Kdqu4Hqywy5bQRpsyhunqeYFd8fISy1kssEfFXuxjRrRczpxg4uOLGthZnHj27VdxAJ0sgawM7M5F9ZcYllYvRR1U0YVugXCGxd1p5GXU1s4z4VBOitHM9gh60KugT8Uh9AtEF5IwKHb+gOnolxSWj9t5hVVcUnDLPIT7OQpjEM9VMKTiMJ5XFgsDPo4DOcKIKOqSnMMqno8XsOAc3XUpTaKkHEiKVCzyF+HFCl6iQsNI+UZSEsw6k7UQXVhmEg1pFToyxHrKtlzizblJZ4brFgvNsLR8TPawkQhuxlEVxyRnSD9e0ExH4i8q8WupsMGcByz9BB3eEb8Eg92JZXuTAtZs7SzbQc0ZI2sEx+HKllugO5eKTQwpuFVg4zKymwdka4hgHJVh/ozJiL5Uxctk2wjYt1qODMorVLwSt9O1cc0syD5y+bxy67BNU58p9VfJpvBqgTWL7Ud5TuyRNfw6Fa+XcFAypubS3Cgq/Y03qXizbCcr0obDhKXcCN6Ktyl4u4p34J3sJguQUZRu52lXyLV7DImHqxZrOiVKD0bvVnEn7qIJKX9ZYFu8HM+iUHiPwMpZHqlbRvGkDOApoqRn/p5XYe9TcS/ez06QK7iznWCu2GcEwwg+gA8q+JCKD+P+GSs8gl7NHfMaDU+cYLy7O9FdhQfwoIKPqngIHxNYPa9Smg/IJs+Ij+rukMwvcxdfRGEV7sb2CD6BTyr4lIozsqHMqUmfijlYmScAjLzeZ1t9BdOMIoDrZLw/o2ISU9SjWRM0MUUbG5drw8MCka6+jkO9/T0HBg/wkOmwLRav5Ru6AtMCRwfH9FjWLliuno5xO2OM0iknpuX1WCZvZ2NpI5PR8zzJYn71bo3tlW07pplmLKtZRobHjhOzMzGXgnjGuhk7n41powR/zJCrhhMzNdLwgLxx+aN7WTB3DyeGiK0OO63LA9mw9L5CdkTPD2ojJlcihtNhZ3OmLpskL0sMQTUlp47RqyJJkLiUp1jYcG7RXYY6zajmddqekuCsW+wEpZgQffOO2P3lvPCNXL4nMdGmlh1Ja82eNc3bBFoWUdyzSK35eR2wC/mU3mlIj6pn7nlbJTmBs8+2XSJQy/Xq7piddlaF8FQEX8c3FHxTxbfwbTb7WV2GNW4f01t7PHvIoWU0CVkWdVV27tdTcw0sMvkKDmpW2tSd5h7bPlbItS/lx0LGwYmc/v9t+irL8yYW7nawbgcMFloNMozK9yK8oH5fxeN4ogY/lJ15iYjXoH9VGD+RreCnKn4m+0CIiOfxVoOfCySW4FsYCUq5owa/EkjGL21vS99baGljDZpXBfE7eVb+XsUf8BiLgBXFy/Rhwx2rkd9ql8Va6iDcHFnJQe9w4ugZo+BvPM+eUQIV/INnQHlS+u8TYztDWMGbaBD1OIsR3vDO8asC51ErHyicR+Vrwhv5PvBGPgg4KqQN4gJ/L/Krk4dYiOO6lnMQLckpKC2bp1Dd0jiF2pa64BTqHuauwGcljUe5hs2xDmGsxUpKXE2Z9fwT+BweKcms4AxoaplE3Uk0cKh+nOI48F85i/qTUAIPIlB52rNZyg55HA34vDevbKjcw3sWHkVzUebt8rXGsUNKeQKh6PozyfNo7JWfk9g4jYTANFoFNl/As8Dprgr6+Bw566jgz428bqw/i5sexc1nSkqbGESgkU+WJgZrAzZR3TZspIBN2M1nyD6uSYMqISK04wslDweKHm6T/kxi4BSu9p2MFe3x149M4oXTSFXg1BL+bvbEB1Gx1XP3i3isqOAwyWR6d5QUtPiz0eRZGKf+l5hun4npFj+mX8KXfSWije4Hufe0H9Mrk0sbfj3Xa7lv3nkvwg2nEEye8S1YnZz1uPYssmeSJXNIcxHHj0ip5+D0XcT4kXM40RaoDxRdmcLEzJwKb5vGy2UO7xBM3Gtk4l4rU/iGUgrfKFjdb5nGuypYF3dP4Z4ts8bWB6bx3kocTm6ZMTSincd90qBSONpYsPLlvwE7meFdfGa04wjzrPMJZuEG3MZyuQt7cB9fSvcz9w+hg6Dajyf5CpIhrEKwcY/4N6JirVoTkd2rmKw2FohMVlNyGh+RRTs+iXum8XGeLkfO4/ThC3hYOvHpCpwuYcnPTTM5v+IZ+FWqAa5lPr7Gte/gu/iBN/sRfoyni7Nf4JfF2a/xmyLdb/FH/MnDZiUvcevwZ2LxAd7Y/hIK46/4O/6J+v8CUEsDBBQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TcGVjLmNsYXNzfU+xSsRAEH172UtMLufdqa2C2NylcCuxUEQQrE4tIhZ2m9wS9jw3IcnlX/wCGxtBECwsLfwocbIE7GyGNzPvvZn3/fPxCeAYOwF6cDzwEH24DOOlbKRYSZOJm2Sp0prBPdVG12cMznR252MDvocgxAAhw95CNSItMmVEUeaNrnRuRFXLWom4UCmJZVIpQy7snoFf5AvFMJpro67Xj4kqb2WyognPclUxHEzn//udzMhlGNcyfbiSRScO4nxdpupSt43f0g7bEHyfXu1RSLrdPkuoR4hSUh1St2s3QD96B3u1xE2qrh1y+Bhh3FGPOuok+kIQvcF7gsefwZ0X6/on8zGx2Bk4561ky+63fwFQSwMEFAAACAgAAABBAEHAjwVuAwAAEwgAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlLmNsYXNzpVVfUxtVHD2bhAbCpfwp/asVWtOSbEtDodBiIjRNgaJQlKTR6tOSXNOtYTfuHxxffXf01Y/hjJmOOuMH8Nmv4Vdweu4NOxvoTPuQB+6ec+7es/d3z4+bf/7/828A9/FVBgkk00gJDOGMgYmX1pFVaFtOq7B38FI2AgNnSrZjB2sGkrl8fRjDBjCCDEbTEAJjOGtgpimPCo1OSzqFjuce2b7tOgU/sAJZqKrRwJDfe07txP7VwLOdVlF5TQhMYspAqmN5/KKxrcRpgfNKHFKin8ZFA9ff8iEZBLTzM7iApFp+ReA9vG9g2D+eMZDdeff6YhofGJjU2wwDu12oeVLuWp0MrvZ8rwlcx4c8lsDt2A26ju/EL/NFXdANgZvqpaHQl56vlJxAXinpRtuWTqC1WwK3tVXLc8OOlu4IFJSUabiOw+N3e6vvCizq1X7jhTy0tHZPYFlpk578RnrSachmNZ69L/BAG+nyDqNPfiRQ7G2j56+0jwXWlHa2Z74vW7YfeD+oqYcCZTWV+tb/rj2KCh6nsSGwiS0DYyfKZhWdMCi32ww5d+pE8nXObu7t75ZrXFZxHe7JCepWO5RJdmHCwEjVbjlWEHrskccnV5febJm3xFhToRTXigYqg9g8Y2zaZWsQl4qOerupnQYqa0s1iLZ5MtCGoqbSVhuDWPVabfAtVaP2HPy4N5xmx7WPnVIVtynVP6ftyKfh4YH0atZBm0rSajZ5FeTetSfdtZmqG3oNuWmrlRmt31Fbwl2oixOYwCU8wRQMbKtOxidEvBOJDXWl6ef54yevI/3k9cHxU/3+DtHNPr5LlO/jT4lu9/E9okIf/4xosY9/TrR8ij/o4/tExT5eJVo7xcsneIKYPw0ca1T+Q5II+NV8BcOcSncxYia6GDdTXZwz/8KF569wqYvLhFcJZ7qYjWE2hnMxNGM4H8OFGC7FcCWGqzEsxXD9N33Ezzg+YjgAf9owyrDGMM5YpjnOUDcZzjJjeYhzLHQadYZk4SLauIzvcQU/MqyfdFx1fHFc+r88ChX5L+bvmL3Fvz/wKAGSLEk2InMkcxExScyIzJPMR2SBZCEiSyRLEVkhWYnIKslqREokpYisk6xrEle8CMFxhrXOsoZrmGOr3WOYZWTZSDfwNVvtBdUQOVaYx888BwNf6qCfvwZQSwMEFAAACAgAAABBALZng15DAQAACAIAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc31Ru07DQBCcdR6OHSch4f0KBU2SAosCURClQUJCApogesc5zJHkbPn1XxQIRMEH8FGItYlAIRLN7O7M3eze3sfn2zuAUxyY0FDQUbRQQpnQHovUdgNPKDsI/VRG0ld2FDuxsIeBcAnlvlQyHhAKne5dFRUYOkwLVViE2qOTOnYSy6l97QQEzb8nNDvdqwX+zEAdDR0rFppoEQ7/aZnhTKiYYLIWiDCWIiI0/jjyWJEIUxESWt/S1FEeXw+l8jJVJbNRptIlwYh+XY2h9JQTJ6EgnCya9peNlpkBm1fcB+FOomRGKJ77Y5GNJ5W4yVveOqMpM+bQT0JXXMisqP886ygzxDHvQ+PfKIGwijXOCOvYyOPmvOZNMW5xrmGbs505T9m3Me5y1WGNOFq9F1DvFfozak/5qT1GM+9RRhEWM/u5U/sLUEsDBBQAAAgIAAAAQQB9MKbRTQEAABECAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc3VRy04CMRQ9BQRmGER8P2ELLJy4MC4gLDQxMVE3Q9yXoYw1YzspHRI/y4XRuPAD/CjjnXEDGjf3cc7pue3t59f7B4AztF0UUKyg5GEFZYbWRMz9MImE8hOj53ImtfJnllvhB4kIGcoDqaQdMhQ73bsaqnAqcD3U4DHUH/ic+6mVsX/DE4aCnjI0O93rJbzvYBWNCtY8NLHO0P5/5EgnMpsZajWVEUPjlxODm3BjpaUjM4aNHzrmKvKvlBWRMCSpGpHEMuQkaC4IgnttLNFOICPFbWoEw+my/2BRbo1UUf8vMiSPUqiTp+X551rHgquMvNATkd1dKnGbPo6FGfFxTIgb6NSE4lLmTf7W48wAJ7SgAn1PCeSJTaoYtrCdZ1oZxR2qC9ilag/7Oc6y/6N4QF2HOEbZ672C9d5QeUH9OVcdUnRz7zK5O4Qc5U6tb1BLAwQUAAAICAAAAEEAUgaFYk0BAAAAAgAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3N9kctKw0AUhv9p2qaN1dZ6rbeFZKEuDK5cWApSEIVSF1X303SIU9JJmJn0vVwJLnwAH0o8iQFBwc3858L55vwzH59v7wAuceChAsdFtYUa6gydOV/yIOYqCu6ncxFahnpfKmkHDM7J6ZOLBsPxTCyDMI2EClKdLKWRiQqM5VYEj0Zo/zqMGRpamCTToWDojn6oE6uliq4YqoovqOem3FqhFYOXpEJzSyxDe3yPZFbGwUgaSwPNiYwUt5mmKf9Xu//3hkF+x3NiyIFH4IU0+ZpUGyYzIrRHUolxtpgK/cCnMVW8SbHujcyTZm7kPIeSk7Ew9pZILnoMR/+bZ2jdKSX0MObGCHLi0GvgAi69M1AHoeFRxLBSaqvUVazR2aa4gg5F62W9WyrLf4jODcoOixyonb2CvRTtzRIP+HCwVWC2sVPoLvZIPeq6FO+j9wVQSwMEFAAACAgAAABBAAXDDyeOAQAAUgIAAC0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkSWRlbnRpdHkuY2xhc3N9UV1rE0EUPZPETJJukpp+aLUmfkHbPLj41EJFKNFiIUYwSd8nm2mYuJ1ddiYBf5GvLVgKfehroT+qeGdSERF8ued+nHvvnDu3d1fXAHbxqoIc8hyFAA9QZFieirkIY6En4ZfRVEaWofhOaWXfM+S3d45LKDHwDx8PD4bdQRkVLHEEAaqoMWyN5TyM0onUYZolc2VUokNjhZXh0Mjs9dFYaqvsd4bgVKSp0pOvs1gahkb3z9a+zaiw70YvB3jo5pamQphDFUuXXAmw6pL1SGZWnaiIxrsaQ6GTjAnqXaVlb3Y6ktlAjHzhxNdXt3f+3cNQ7VsRffssUs/mePrXERY0hko/mWXR/aayk/PGkehxPWnsp8RYjucMzf+fgJQfaS2zTiyMccpLv2+Ct3A/AeTBnGrymBPqseoxRx79Edk1irZ8DCy1L8HaDX6B8rknr5NdjHqMAjYp84i8RdMeoWtaaf9E/QYVgsYPcBed+Q2uuegpLWyQ5cjVOhxP6FmbnvAMTY8tvPB76DLkv8TGL1BLAwQUAAAICAAAAEEAmpe+RycBAACqAQAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRTY3JhbS5jbGFzc31QPU8CQRB9y8cdnCgIfhZaUSiFFysLjYUkRg3BArVfjgkuudsluwv+LisTC3+AP8o4d5JoZTNv3s6+lzfz+fX+AeAMexFKKIeoNFBFINCayaWMU6mn8f14RokXCC6UVv5SoHx0/BSiJtCd0DJO5lPS8dyapXLK6Nh56Sl+dGS7o8TKTKCeUfIstXLctwe/xiNvlZ6eC1S0zEigMZfOvRg7uVYp00C5OymdQOeP5sqYlKTORX0z4V/NgdI0XGRjsg9ynOuikVnYhH5M6nmQk1wvUBuS8zfG+RDbAof/h+c4t1qT7accijhFtdgGpwj5UkAFbI6IO4G1FTZWuI6NAkV+S65NZgcFB6q9N4jXYtziGhSPTZSxyVhCG50Ct7DDGPE05H4X+99QSwMEFAAACAgAAABBACNgqA5SAgAAlAQAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIuY2xhc3ONVN1PE0EQ/22/rh/XghU/igKCFdqqPVGLH21IDISkScGHou/b69IcHnfn3bbGv8hXTYgSH3zUxD/KOHttsFJCedmZnZ35zW9md/b3n+8/ADxDPY0IohpiOuJIMCx2xcAwvZ5wDM93B1ZguY4RSC6F0faEyZBoWI4lNxmipfLbFJJIaUjryEC/MPhNIHyGrOdbjml53N7x3SOGcuviiGKzKxxpyY9EM4cZDbM6riDPsHbJOIbYgWULhrlSuXXIB9ywudMz2pJ49OoZzOGahus6buAmQy506EvLNlpWIBki7gFDsTQW+LpzKExZH2GdutZVI+Z13MJthnhg+pyKW51WXFv5hSQWFYMlhnzpHORlrGi4q6OIe8TmMpgMuseD4IPrd3fC6vOTtVNnuGkHDLNnMzKk2lbP4bLvU+jGmePGtKpemXZ9k0AS7/uu5JRgZgxhl3t0VPvf0phkN2bZdvsdW4SQsS23KxSg5Yi9/lFH+Pu8o+rLBML0hVTFUsJsW3LzHQGPTlcnunpORoWfbrt93xTDnqVUNVXlR/h7IpC7QmUMNGwwrExvAl1C03GEv2XTVShayX+PMj66pij5YZ3eToSGMQamHhBpRBlrtJZIj6BMWgX3T/cPSKNxC3WmppbWh7RbIMlIxivfwL6EMFVaE6FRo9XAEoUo1/2Ra6VyDO0nckp8RfYEVz+TWviF1AkWPiGrNse4o+xhOoWXDslWkSe8R6QlEc3rTY1e8ZDeOqJ4HGpP8HR4jhpN7zL9NsA87XJke44CWZJ4QbJG8iUKfwFQSwMEFAAACAgAAABBAGLADAExCwAAAh4AACQAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvbmZpZ3MuY2xhc3O1WQl4G8UV/kfXyvI6VoSd4CSEkCiOLMmIJECJZZwEx06cKM4hY7DNtZbWtmJ5V6wkJ+5NW+hJb9qmTendlJaWo+BEccvRA1qgpfSg933R+74gIX2zWixLWseyW75P3tmdfe/N+981b9aPPHviPgAvYD4XLLAKsImww8HgPiCNS6GkpAyH9gwekGMZBkdrQklk2hisvqbeKjhRJcAlohoiw8q4PB6KpYZlJaTJUjqdGFbGZCUTaleVocRwmsEuxccSCkNjRNWGQ1JKio3IoVFpaFQKxZIJIk2HdIrQVn4Nc/GLRNTCzWDLTKRkhgtNONWxMVWhgS9irLVfTqtZLSZ7e4grLMDDcJaOJZtJJENbNU2aiCTSGRcWw1qNeiwRsFTE2WhgqCvQtavJJIFOqKSyM5GRNSmjagxLfE2RAlGXMR+uxnKsEHCOiJU4l8FTTsIgjEjpbvlQRjdfP+c4T8RqrCF8ij5d95zsGUYn/dcW+SKa0RLKsIB1DM3zMocLjWjivvUzdPkWYspIqRbhpt5qBNEs4HwRIVzAsKgAnNuYoErxOEO9rxxYU7+ADQwXzREN2+R0TEsMykYc7Ulxl6RdWA8rv1wk4mIKXtQmlFgyG5ejE4qqTIxRvLX4+pvmCjVz4eTNTWgREBbRiksZvJUELKkQL5bGcKMvYhZQ4QWqNV845L1sMhN2YTO2CNgq4jK0UxYtRAjl/riUzMoEanFRBuyWUrSAEx0iOrGdyAYnuqUxStZVvhIqM64uETuxixKASgaFiW8We/WX8grYTYoU5no0WaZ5FyI8KpzYK2Ifl+t8ziXViKJHwOUienEFQ02ROKIj/NpEVM6UwqMpioY+XiP6i9johYCriioLSfJ2cDnVGMA1Iq7lqe0cljO93HICJIY1s2XdLv7Qmc1kNZnrHxMRBxnRIR+iLErrlqmANczLygCGRYzwtR209i55woXrcEDEKJ+yDnO9xxjWzhEFee9zs6kiUrieWFNZMs8lJplskttmdSxd5LIdUnpEd5kGq4c2oHERB3GIlJZiMTlFK+31Rc68pYTPEGBDWUUPndBlCaJOZ8dkXqOjeKGIF+HFVIuHVK2DwDOs9s3BxmvcJrxUxMvwcoalVGc0mashJbcmqbZPJ/u28oCfq27M4J/O1VfwXH0lw/p5M/PAuVHETTwN7RJ/zRG/hqf9axnOLorrGcnlAcPrufHfwHDBmZLWzDgC3siwrkBDu0csq2ncSx2H5FiW03cc4g6lGxduxptFvAVvzedFu5RNU5AvLdr2ekY09aA0mOQ799sZNs8W9rKmqVo6dLkyqqgHlR41lYjt0fZKWiZRtKaAd5RVCspdF27hlSKJwzwx3s2wxWeyu83lwLz59Zwnzx3BewXcKuJ9eD+Dv3JW8pZeW0sbAEMLJz5I8XpV2h+kPxe8+LCIj+CjxJVOJROZQtWcydTVNFA+yffqj4m4DR9nsKhDVAR8A7Pm7vQerte/20V8Ep/i2RmPb00mGRpmKdVN/U7cyQDOdLeIT/OmwEEJo47LvNe6V8Qkb5CERLpjLJWZcOI4AwtyWCdETOEztBccUPluWuSQ9hFJi8rXZ2UlVtSG6M0VjxUTu/F+5z4R93Nv2BTakzzU3z7IA/1zDIPzLS5m0XHm1PDAii+I+CIe4umYSiXJ0ef6TLk6jRu9RH1JxJfxCLUTFOhUcuWuoa2DadKMoX3W2juLONMy/BhDsPLasifFA/urvG98nDLdJNTMusIqPIGvC/iGiG/iWwwb57Oed0+qR2/3Hds6Ih09HdQizqOQTvOHuQ7fFvEdroA12tHjwqP4HsfxfYa42XY6a2ovaHm+bdSjmeHqOdfKH3gW0pE39VJst6txslZtJKHI3dmxQVnr4SlB3Uo0I8VGKXiN56ooxbjE+wSGW83Tt7XcmW1l3ZcJUSXNSWtlJqcF28KFSCurLyV5yeCarvVpAb+ig+iM8qCQY7RsKiPHp4kYxueBfUHQzVExHHzejT7byvf45pZWGUGxlgs0kElsFNh61UTcCAL7QY1O3nScLmtLKO4Hnj9MJP2G1p6W8urZVrbmvJI23NNTkcl0MoZARU1/q59E0uHEltQP3DsrLG1z7Gj84MNwzf9NmGmQU43nm71MRz//mfN9Jh9D2/wzuFhAbVIaG4xL3vxh1buRIVoaYvP0rEkfRVG0yFhH78a9G2gnLFtmjqA1EbOeYUelYubaqEtlU7e2fZ7fhsKznCuoMkd1gs4E331Eo7E6nxMzuC9T1Uw6o0mp3XJmRI2nax2MuZiFWQVmE5mdOehoVlA4oYyro3IooutKHNKQFMuovHeuHpv59NjMBsVgyi+wQ1LiSTntjajqaHYOgxUxln76qvxlfskz8zaVv22Xksko1b2wmzlLWq7ZD9y9tQJz0QmQVYv4F/7tZjUM3lm7tRnRRXav5XxuEf/AP93Mo59k//fgJ33quNx6Ef/B02487mZnMzSafQgsnyKllnHm5SKewUk3TlL8dCkKdVlJatXltMDoDLFh/g0TVcn8YDdOXo58tyYwL52GKoocgTUW9RhmpCQ3T4z1dCa3APTn4Z/J6c7DP2nTuIiO3Xb8kK4/oqeN/Ns7jbX+Y2D+wL0Q/MF7UXMXTTH8WGez0XU5XVegCucQ+0p6sw+7iJELuIV/tKexbwqL+47hrO5ADnUMLbYGWw7LGA6jkd+tYngA3hZ78xQa+/z3oKbBfgy+HAIWXHH09JM0I9Cr9SRh44pJXJjDJVY6sLUdx7Y7dRRclSW0FLCakK3BpXRw24+1uJzGn+ioLKfgFhAUsPxpOm7+VOf6Gam6Ez8nhFzVc2nkNhH8Aeskdtw5jdFBI+DHL/R7C27GLw0Bv9YF7DIE3EYjxzo0hQhp2t3tD5Cye3LYz5DDlUWo26dRD7TYG+w5XM3vrzuOwcPwNvOJId0khVeTSDyAZA6KlZsk11wAvkxfNUTA1+MCbMAWcptEYxwX6uAXw3oKywRECfwz6Hya2MqhPEVQbsJ2w22dBIX7vXEKGkHJ7A74gyeQBeGYsIC7I5jDSyzkgxsMH+RNtUjn2kSqtNApY7Mh+zf09rf4nWGmPprhQRP0Bybxqhxeza1DMbE7aNimPmiY5rruZjIIoX3qrmmwLt1H2xBAhw6uGpaT3LPk1mUmsH5PDJ3TsC6mkbMvMTwU8QdO4HUGqkApjB38SzDqyMN5WX+g5zhkA8aVRKvL8pNnrrDdHiE0b3oQbzsMu/X2wP16zDggkC4zw3MvXffR7H6SFSXZPToIEZbtRHkSIqcvR/FHyq0/4c8GiiyZjxvwkincQijeuZsb8l3dzQ9hZfMk3vMQlgb56PmAZRIfOo6jOXyC0ijouSOHu/hNaeT0ky4DhPkqNOBqNOMastO1hnHZKf5vlD6BDtt5Vf5CqvwVfzNU2UQjB1rnz+Ee7juBHUWV55j/OHKFZfIJFNdFCrDUdAiUlnlxf3e7eH03ys1aI+xqOKLPBvPBXig2eTldbgvfSgyWdYYxapv9AQrRBwxnljK1EBPV+zwTqyM1uDd2Bp6rN0EqNyfwec79sJWk1E/hUapZR/qaG2wPw+m54yjsDbZj+Ap/rLobXzsKx9148hi+m8MPLHklZ/q5RS9CG9CGdrRSFLXo4I/AdpoMbBfg1NPRm//BIaDeiWX6byX9aO40r8OldEI5nU5aU05qmyYl350m3coo7DMpBDxBnqBNzTDrKsOxTqNul1bDMPnplI75WZzWq6ONpq1MYFVMNO4WscXG3VlsiX63lDWwFewcvUzb2Eo0slVbGij2ouw8B/8u8ihbvaWBrWFr2To0/BdQSwMEFAAACAgAAABBAGRe7snJCwAAkhoAACMAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvcGllcy5jbGFzc7VYCXhcVRX+b2Z5ycxrmqYNdELTpmnaTrZOF0iahbRpktKshSZNharwMnlJhszGmzexZVEUBKkLioIVxQWVKKKClDRJtYIim6jwuaMiguKG+8bSEM+5M81kJpPFfp9Nv5l77zv33Hv+/2xvnnh94iSAKtHgQAYsCqwqbLAL5FyuDWsevxYc8OztvVz3mgL2Ol/QZ9YLWNwlPQoyBZZJoajp83u6DV3v0MIOKLBkwQlVwRIV2VgqUNCnD3u84QE96DF0LRLxDQQDetD0NIbCPj0i4PTrWp9utPsiJs2WtieUksJaVrZMRS5ryjJ0r+4b1o2IEyuQp+AsFWdjpcCKxJ7GkN9P1/WFggKZPlM3NDNkCJzlLpmhuCW+XutEPs5RsEpFAVYL5M4WEVAGtUinfsiUhl/COwpVrEWRgDUol1ec1j0DrloFxQIrE6aH/ZpXl3Z3hIZ1BRsElidOazAM7TAj4MB6BnAdSlSUoozO6DdCAQF3ezpVXUEtHBkMmcUXaobpY6MJrwpsUuBRsRlbBDYsbhthZehhv8+rEQUZB1sc2IZzFZynopKcI060NK8laOoDOsMyrPmj+t5+xrZlJgBxCcK2GjUKalXU4XyB7IS1bCihqfX1CeS5Z2NXcomDENjBJuwkUpKo471S9S4VjWiSThEgRBv8fgGXuz2dJ9QybdXYreICZlnxRZoDYfMwr7WoaGUtdroMqVDQTpiFjAGPFta8g7pnSOsf0jzeUCAQCnq6yWO905gx0p0q9uJCAZvJj+iuM4zpMg1fcEASsk9FF7rpruEE4IJAbkMPx9sBxnD2zpaSHr7ixSouwUHCa0A3Ga+WNN7GfL1JxZtxKXt90OxhbqTD0ilOaMxBr0C7u31xttWmIt6SusApoG9WCujSyYO9sDgxgEEFPhWXY0hgSVJME9pD+uEutmZZEre0RNQGOLKDSZuk2jaEGe0rUgMujhZvrGFjLQ5EMazgLSoO4bBAftoQiBrDOj20S+LI6TvTQeP3kWzEo/UFfEFPA3/WzuFg6TyUzLhawLOAWgl8kx7xGr4w63LgKrxVxdvY9R3T/hJR8HaB0sWx1xLsD7Ga61Rcz3hZg1pAd+Ba3MB+eCmT8y52qpvI19OFX7ps9m6BcxewZPr8fTPSvANH8F4V72NzsinIiKp98UzDue797P8fmCdye/jeH1TxIVZg8UUMBbcJrJoLiM5QH1l6K46q+AgHQ4avj6n4qIqPcRKyx5IF6/y4ik/gk7QUKz8CheRV86mVnN6p4tNcH21e2mawcTtyqYDepWIEn6NlLRz2k1utSfLr/mhQWuPZHR/UMgV3q/gC7qGKR2eEo6be0t/QGyHEBBrTkDKvurQZoQ035ELgyyruxX0CZwe0Ib0xFPRq5gGfOUijiKkFueRS/m5JE1C51BHcpeBYUpDv0SKDss7fHwvy4yrGME4oympAylYmWT6DSUbvhIqvMivWiO9KIuEkvq7gQa4xDyV1HE2haK9f51zXNPNesWW6lwXfZLwfFlibHuddviSkH1HxKB4jdgK6MUB6D8yJ70KIz1CcBvNcWPGEim/jSS4oXq8eJjJ3ulM6mpRp6xwWMEHRgKyjA/iuiu/hKSpd/SGjmdxToMi9wLaSHvuOpyD/MdI/UPFD/Ii6rT6JYqJANDnwE/xUwTMqfoafn67T0qwOzaSTrOQNZIeVyJCyz6r4JZ6jvQHtEGHqboqvP8/rL/BKa2tJqwO/wYsKfsvs/i5Ja3soOEDNj7t1JoK8KC39g4o/4iXSTiEhsH1RTKWhgu7b1d1MlVlQcV9y2tnjVmd1UXLSzKhB493JdNTNjoPkApVGoJ7+BFrmVnS6I0opEulEYrqsjZRvuBf2BfXOaKBXN7o1GRFVc6XJ9nmbbFK5pMvUvEN0MalJ4d6wK72yurStJnetdLeFD7LSMjUGPf97PeVoWEi/glMCxYvRTNWz+RCHYKx6TglsTBzlpTwYNQxW3HxI90ZZaFpaEUJgdTI3hhENm3rftIzA6BkZWLfoBuxMiu2iCBo+0yYwvb+mdobppUp6Ups9ZltgT+ramQegjd7XuALlultnn1M1a3HuAE0kJFab7dcCvX1asdRevFWgeaGEvnDkSzjUuGJqioopGte70+yb1Vcmb9sssC7Ni0NqT02h0BWKGl59t4+TiDPmCptYiOrurlDIjJiGFu7QzcFQX2SpXSx3iBUiTxFnqeJsQe/XRYkjfMHh0JDuaZeXoB1av+al12TqeZyBmbMnZ94rvil2wB4t2OcnKNtDoaFouHYuvmdv7D4c1s/sYezI+feWzH7aqPn9XT5Tr83BTYTKOfR2IVapYonIzhHZtLDGIQrFWkUUUYsl1lFemqUhZlGs69p9Gpqj/39o4uIH56+VqWZmivVUeEWNINs2srFuVTiFmkP/8RKtlVMjISpUsUmWf2ozcsTmlBod79Fmr6Rp5HIERdPGxVX4Hjr+XL7SearIEo4cUZXy7jJvpLUEg7rR6KdsqEcUsg+r5vtZhBqE6RyoCHprWL8ouhSxI6lspBOlvjAmjC30pppBvZkF+fgT/kyN+l9oloGnkcs/m9H8r3L+N5rnzpj/HVk0tsFOn/+glVrSIOj7nNLjEKUnoFx8HFkPwJEY5txHjwX+SZ/ZJAysoTZ1HalcT6t1+BcpJUViIynNoqf3lI1juUBH+Thcgl6i7qDBGoEHsa7zBNaTyo011opjcB9DeY3NZTtZabdUKnlKnv1OFLhsecqmykyXNS9zDFvHsT0DB65XxMjU8xWjqGdxl3UcDbTqso2jmdXbR6aOuqw83UPLdOu2i2PaO2JfFx3HfnputYzjDRl0i22jeKPLNorLRqYuK71XQsKWlVKTC5QQmKVkWxn2oxwHUQEdm2DAg6uxmd4YtuBubMW/SbIatlNQFORPkWCmAqeCFTRTsE5BtYL/UAeAl1F4CqtoPoUqZMRkaGuMh5cJrFfwKgHK4L1I4C2h76oT8BJEegeB2C8wDr9AZ0UcyYKKOJJtNdZyl3UUoXEYZPTI1HMn4KRtkc7S8jGY47hSoMbKUMl9L/BIbryKIRzFNTEJu8selzjJIylxbY3CELLUO1zKKN5J8NVklrkyx3Ejw3ekJsuV9cjUY66sUbwnQcEYUyvXjuPmGgfvvCV2iNPljB9SxCN5yK01qsvhUkfxYcny7dKGZ3jTHY/C4XKM41P0Rh+bKhkjcMoxiVc6K1yZfMxn8pwuhySxfmTKVZHgcRdy6HM7MomhKtRgBzm4Rl56Hc7Hbainl+8d9MK5E4+gAa9hl3CgURSiSXjIlK3YLc7DBZLf/VAnmdEAkfoqiiaxXPKXP4m1Cq6iwetoVXCtgjYFRybpssw6SbqznReIKSyHTcFrCgakBt4I4joDk6TaTt+vi7gfiAya1aE3FkR0NQsU+jbKY+jZ2LElerU8kuixB1faS4/BUUYuMIHPgvzk8xZ6EqCFL+bZJ/AlXoq5xkNMPtF0OwppS04BIT6Br0xvqebHHDn3TUNYROAB7ViLDmxAJ8G4l0DpQCsuRDcuwhXYJyFSYTnFrk9WN2yIW8O5JFtY49YU0Ixzi40ve+90FrHLxZ74Fhst24US3/IsPeXjbzmB+8mjH+jkS49jlGNheZJX75/26uoYTMkuvW3apSVeSkWeQqYvZcEJgRtDY/jaBL7BOHzLyjg9PjI1Ek95NVY+tMJlXTOBx1niOxlwWRM+lk93BC6le15G2UGDSfRdAy9uxqAEJh/WSayU5JO/rI65xiuoZgeI2ZyZ4+AqFE/BR0kTZ5/epdX204ZkcsRJQ7bzKGFI1kr7CjxdmpclQ0fG5MlRfJ/WyKQfD43hF9UUjw+XuayOwiMr7aGbx/CrMfx6HL+3zCSZf2oA+sjddLShn6wYiJOaMQnVIlmtp1tS+Y7fspB2Mm+Z8SyeyudFJE2dzWxpmdBSpTupT1gqscgRy+h7M2wil9ZcIl8UiNUQojg+3yBK5KhUlAmPHG0R20Sl2C6tyECFqBa1BFWdqBc74fovUEsDBBQAAAgIAAAAQQDv5/68+AQAANILAAAiAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9NYXJrcy5jbGFzc51Wa1MTVxh+TkiyEBYJkdLGCyIGDUkwWG1rCVIRFdCgtaFY6fWQHMLCZjfdbFB6s/f/0F/g13bGy6AznX7rTKe/oj+j09t7NosJSQypk9k9m3Pe93ne9znvufz2z+OfAbyG7wPwoEOBV4UPfobgOt/kSZ0b+eT1lXWRtRn8k5qh2VMMHdHRpS50oktBQEU3VIZDObGZzBbzwkhagpdKWt4oCMNOLnBro8SgrJtly+A6w0i6alm0zE2tpJlG0h1OXqm0KYm+T0UvguRbInYyYgilq0FlbEsz8ikFIYY+p7tsa3py0RJigRcD6ENHAC9gQMGLEuclhmNtEJNVtJFkNF0lIPBUiBQ7oOIgDpEoPJsVRVJnPFpnVeu1WjacHJIXtBnTKJULwkp1YxBHFAypOIphhp5d3pT2qmld4tk1huHoHkijSwoiu2SY46U1R4Zj6AiB4YSMNspwLZpuNVGp/5mCVDimIo4Eg++2pdmCIdJEwHrYpW6cRFLBuIpTeJmhvzo+Y+r6znx3EqDFbdNiGIjWxjLv9pOGZ/CKgldVquCzVCCNJiTkGi9dE3dsp26XpceEihQmGbyG092/g11T7VRYU7sWQSUTOWfnVUzjAqEVy+R8Ntro29jThEBqd1HFJVwmqLwgqKvPVG53Mbaq4+liUddEjsKf26PiXcsAZuVKmcVVFWkskChZs7hFFRNtj6iLXK+reBM3SOkCN3he5Bh6ayYrI2yapwwWFbytYgk3d9V6Rmbu57nctE6rL1xb6tVSSI0uM0xE29o6mii2RFnNmDkh49IMca1cWBHWIl/RqaeDS96+aP0aZ+jK0Nrgdtkiq7n68cmWRU5JNTGYop8kzJFAoYbdgoK8Ed2TJN5Un2eQSUy/JQrmpmghLRn1ZGye3SBGV5Sx5rZNaaS/qvPCSo5HKLXIKWemdifXUqy6WJ5i6XpknGG+Dax26lRCBzLUmRWXNZljwNnxTko0WugXTNMu2RYvLgh7zcyVev0wAjBRVPCxCgt0hg1XiTVj09wQybQTKXnwVZ6lvYaWTXeh9t/vtSvadaoQzHEjp4tSJG2aG+VnC9TouLhVFM83WKFs7TvaODpDE5GhjTgVRFluC21td0uk3+0AHeJ3VKxBC+KTalU8x9T1KvhMon2uYhX5IO4yxFsfM/VFNW8YwprR6cATJQVf0z2krYlR8C3DYGtTWmMVYzrLOukSBXpC8lZEXyF5haHWT2ewD+/Q+xb9Oy2vWtT2xh6BxeIPoMQSD9DzE3UxLDtuXnrvp3c/uuic2IcBGnkX75GjBDhPrSQaeoK+W4+wPx27Txj30fMQ/fHHCAPbOOxB/MeniPscwjAFeICOsIN43wnzAxr9EB+5qJfJRloNP8ExQh1ZiMcSj3HcBduhSDzEaH2kRwh3iOI8TleZEy42J4sVZF3sMiH7qD33FHsbY3QfGdvGaYYfcJA+Xmf4BecmvImwl23jjQ7cvPfvH/W0nhraGNHGMY4EJjGGnJOm529QtQwqOPMnhVQJRQQ9sm5c9WUofmpTNdAzE96w91f0PMEsRTd/D51h70NcmfCFffedIN/y4GY8EfZV4qoGMuBkdZSIhxGh29Y4vScw4gSjwvMXDiuYvUhPMCAXghvCiKt0TyyeIPwqaEVUWS10wySTdYdoA7pD5UGB+mxsYsv9+hRf4EsaC5DHV/gG3yH8H1BLAwQUAAAICAAAAEEAzF6sNXENAABVIAAAIgAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUmF0ZXMuY2xhc3O1WXlgFOUV/71kd2ez+YAQDlkQCBAg2VygnFmQhBwkYZMIgSDxwMnuJFmyF7OzSKzaau/btrYKvbWWHtailTUJrdrLWmvtaVt7196Xvau1In3f7OTa7CaBtn+Qne+b9973jt87vuHxl4YfArCZbnIhB7kKbAJ2OAgFh9WjalVIjfRWtXcf1vwGwbEtGAkalxFyS0o78+FEngKXQD4EYZZJnjCCoapWNUbIifYQ5paU+ibse/MwG3MUFAjMRSHh4oB2tMof69UiVbqmxuPB3khYixhVe1VDixNcITVudPSpulzMySBqvsACLCTY1UA4GCGs8UX13io1pvr7tKp+tadfrfKHgiwxXmVSVNXKvybrIgE3FjNrWNX7WfwyXxZdWuV7r4KLmSYLSV000hPsjedhGZYrKBJYgZWESybrEg2HoxH+keQW114tHk3ofq1430BMYx/v3Nu+u2EvYUMGU6Zj97qwBMUygKsJV5fMzBkXck5pp3ThWoESlBKUbj3ar+nsxKJsTrQ85HWijLAipKkBTa/UtVgo6FeNYDRSafTpUcMIaYFKnWPvRAVhVU80FIpeNw1hFWHkfaUaMpg6FO2tDAT1eGUwWhlWj1V2DzCYKmP8Jq6xTYF8rMclCi6VyN1AmD0GK18wzjBvKvGlY987k53xWJeSvPKgTfKUzYRNMxI6SYR081aBang5G2J6lK0wgjIbCtIpFWznhBvb3KdrWodmuLANufmoQa2CnQJ1qCcUzwQXnHABLe7Xg91aXSgRZ8cStnA+T8NbP5GHYZMIGYzLRuxS0CTQjBbG9oUI4VSNRAPS9rUZ1UiBdrdcNCaMhC6zwYdWBW0C7bic8TQDHq5tvRofNX+kco2PjgLOy/ljLq5jfPI+ozIfe7BPYD86Cc4gq6waUfbXwgn1r9naZ1xcgYMKugSuxFWEwskknFN9arxNO2aYxbZLclwjcEiaYYvwtgKVq2c2g9rYTy5cC79AAJpUKdBh6MFIb7phqV1WqBd9CoICh9E/oZZ3SGfkqoEAYUEGBJd2yYoTFoggyppxygdkeHyZfORN7wUKjkxCLO+7EJOIXY99ChIT+lBKWxeuwzEFAzKq1xNWT4OlVOUh1JRMtntaNKeYGyKGPsBougE3KrhJ4OV4BcEzc1au6qniSfBOn0HjGItTzx0mM9eCW/BKBa8SeDVeQ9h8gXI4kvUH22pbm+sOpXrNobr2tsbmXYStF6yaBNDrBF6PN0hbDcZBmLBkAvpTu9Lz/OMt5JnjTQJvxlsYNlyeGWW+afvV+GiMF92TiJgIq7pc1wKyT0iFbsXbFLxd4B24jXBRFj04NdTIQKtq+Pu4LZVMLVOmoRPvErgdd3BSxBKGrIjnUdbHb7lg4ITAu/EezvVgJKAda+eByVbSXNosX71P4P34ACEvnuiOW6m7gF9OxrCkvlPgLpm4Du1IQg3FJVLvFviwTH1bRA1rhSB8ROCj+Bi7Iqz2a+xJNulA0Ojjp7ihso95eMqYIRkPvEfgE7iXWxLz6kZcCkorECP8XVKZUwL3SWXsR9VQQpM97VMCD+A0QcgJb5/V0gnU4sKDGFQwJDCMM4SlWeeJmNkG7XpqUiwsaUkvLzJYd7r4rIcEHsYjHLG4LGarSrLPKFKmtyU1235O4POyOivBeEM4ZgzIvS8KPIovsZ9NO/jYRRMgPq7WufBlPK7gKwJP4KvsmkxEzJ9rNlrP1AVzYgv62sjEYm77orIgPolvCHwT32K8hHijU2pnNg5251P4joLvCnxPTunZ5u3W1Aycq4ZCCr4/oSo3qfE+syo/jVzpzR/JYi8K+bLwE4Gf4mfsDdXv12Ls2huzutac571pAUpbtrRM/T5jxu8MSgAnwppuxvvnAr/ALzloPVG9QZVJvTJjUo9jK+2UPvq1bH2/kThKP7VTdrjfCfxevrZfp3N3l9Xuj3Kuezb9isPtkktbLv4sXfMXcwb/LzwyE4v/JvB3qYejXxswx72n8E+B5/A8b+laOHqUgeDOhi8T6C8I/FsWj3yejQ01GInv1kywn5UN9qW0sjBVQZvN6UxEOVx0uCswnHbNsKJ70zyYIZPJJsguy67g8axdr9d6VB4JXaSQU6E8QS7KH0GtqVRzxNB65ciqmKkqa+vaacqbxcKGPEmzpES2Z95oWRnNNvN9gaC5xPdXpxHtGK3OLRknKyfNF7RAqq7Ia4rq52pso4sYILSIsDMdb1l1zIqCQthpsaAldLG8B8diIZ43lpdk5Gq0Hky1lglaTkU85vPQyL1Ma+6p7Y5zbAh1WZtaFnEZ4FAIB63klkOr0pqkZdUMW81sWi1oDa1lNPtDajDMqKrNJO18JocuFuZrqK2Xt+zCybJ4/h1pilYhdTa2+3ztByS9vb65Y3cH19kOTmQ1dWMoTruKbZss8zKvvNBPiPS2DNBLh5pka5rpNX7KzxddpXwzsdXxvUB+SAlGtLZEuFvT96ndsu3O6jBUfz8rZa1dDcdkRZc9SqFNnDpjmnOR8Cd0XUpuOKb5E5JolFqhLYRlE+3S9UTM0AKjNHLQK83uivMKqOmgmy+symSM0gwUyxhbR+pTBd9G0ttBFjDMCanh7oBanCrRxRsIXZkrwRSFYYZmy8gL6ziegIovJVw/zVnTteL/mS6XjH1tmUr4TKpHmuT15qQ3ZTGVrYaxbzHJllW8ziwv51FMMk28nD+pa1Fj0Ewms9VXSkK+ze6MRg0e6NVYq2b0RQPxOQ7a7SIftSrUJqid+IK/ckxmMHI02q9V+UwVmUPtUf1GVN4o88PjV0+MN9ViSh3QpEYCIS1e7ItG+xPTOHcCo/md74Jepo6cmrd08ts6Hj47eLryFqCfvdIhi/8+QQ3UWIB7eeOAi66ggwp1ya5yJZfdSRJSFqXuNo0jrrnj/+8ai/zKqeekdDOddDUhh7YX0KG04ST7PbJzjkKqdEy3oB1UU0ABwrYL7ocpeT1SXq+g7XQZezkoV4cF1dLOAgplnpoyZV8BXmLuqOSOCaqj+gKqd5K8U7BgTs3mSETT6/i2F9e4pxwlVJzXZ2duXqnv42L8dweF5AegGYVXoRsmtKZMpHIuMImxni86OQDysJhKqBREHl7lwMPrsnHrcl6Xj1tXolD+hwQ/F8pP4+avG4vN32p4ma5C0lEl0/L91+SZy+9G9qsg+Kpup3W8s5537oIdNv6t8TwI8gxCOY1ZnrLTmOcpP42LPGew5GDZ/Vj6IFadxhrP0uOYU+gpLC+sHMS6k3DJ50FsPI0t95nSL+G/y6Dw39UsdSVfYNagAGtZ4xIUs7Y74KFL+W0Fcs5hI2wKZiuoUfAUX8z5+RwcE/ZyzOf1bAJfCDnOUuGbeCUVbjmDbQcfxGU+zwOYN4QdhCQaktj9CPYMgeen1vIhHCAcxxJ+4Dx4BNe2lVUk0T2EnhwcOHnuGWZcU5ZE6NSo6rP5YgV2sRNVqMU6U1UO01kUKehVcMULKKINvOdg+o202XLpVv7HlxL+K/V7jGU4+ffIGcRYP72Nj9kyBA59tc1ts3TaL59MpYxqe5nbnsTRaofb8Shmux1JvOx+3Hw3FNtJ2HI3KQuUE1jENryWr1mOYbwRGMJbc1jIrAq3nYbwzlxpzcmKU2kR2MhqbGKfb2YHbkETtiLECInCa5q1AspZzFPgZLPOokKBoeCG3Bp6EUvoeeS9wKJS1lXDJcdjCy5xtk76aLvHU7A9ieO2a5N4b6unPIkPnmDMsDs/NIyT4Fh8/DjcvPwk2yR/JMVxy6Z7RjUtNEO5A7NQw0ipxTbUmNoJ2F7EalZqLqvER3vZUyn37mIOybOiiP16/20nML+sKIkkL2YN4dM5OIE8j9z5zBggXWaiNaIIu0zhNuQsto+PIyfEw6MHPM70Lv693pSbitlnZcyUopOYJ1dfIAzisUfwZBJf32znky9K4tvVyhk8zfH+QbXTCnx1nieJH3rcitu20F7kdrrzhvFjGbxnOMuZye1M4lcSg+68JH7rKTqN+z1uG6ffmOaVnEDAbg6nj5OoFevQxmFsx05cjqvQBQ1XcmZcxVG5GgO4xrSOrX0RCziw7bY0G5/Ds1YO3c4+kFHcbynv8+Tx6WUjhg7iD6csI1pNG8rKh/GnMdXXlEuFmZVR+VeZd/+w5JjLMRyuNBOhm//6OcIBrlIa7/XgUgS5Uh1mTPabKjvBsFvMKmdIrm0FObJvWPBr4rd2/l1VVjGEf+WY2V3BXpPLF3M4hr1JnEulRHr8e/noPvO4XNBKlsrdzZJ6K0sV/BvwuF1l7jw2f4hycy1p1fnu/EJPOW+TY8UgCeuVDP4gzRmieXwWU1QutI9bctDzhmmh5TIZe3f+mFpkqrWYTwX2cC3fy/nZwcjehwO4gn11sMAlu6OlXQsrbCK+4lEs95QNk5vF0lJTv/KKYVohT5ElbcziVB3bz2ydjPoDI1YXsVzum5bcInYLSe9bhfTUqGYOc7+TqXk0sqiXMbV0o6PMM0jF96TRbmVg7TKPb6Jm2U2gEOtNe2gv7adOpr3KXF9D15LfetJGn/qo33wKU4SOmNQ6GaaHcrGMEnRdjRu34AY6VuOmAXoZ3Qj3fwBQSwMEFAAACAgAAABBAEgwoe1kDAAAzR8AACoAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JlYXNzaWdubWVudHMuY2xhc3O9WXlgHGUV/71kN9NshjZNm5ZN6ZWGdnN121J6ZEOvpKVLkzQkbUpbC042k2Sazc52ZrYHKKioeKKiqK2ogGhVPFoJadIi4IEHFlFBvLWKKF4o3hZKfd/sZO80aUH/yM433/He+97v9973vsmjLx1/EMBy2uFBHvIluGS4UUAo3q3sVfxhJdLj39y5Ww1ZhIJ6LaJZqwj5vsqOQkxAoQSPjCLIhIouda8/FO1RI35DVUxT64n0qxHL35byYhLcSle/FiHMb9KNHr8SVUK9qr9P6e5T/KGwJub47Rn+teI3UISJmCShWMZklLCS8SwilIU102pVDEuzND2SYUGDr3Is3U2jLm9TzVjYCngwFaUSpsmYjosJq1+mPMJFRrqRC3Iaqff36xH/JvGyIWbFDJUNKcMMCZfImIlZhHnjWMPo9aisciqryIQ4IGEOG2N3xywt7G9Woh6UY56EChmXYj5hcnJNMGKpPapBkPYq4Zi6uZswzRdMlerMYBh9qJRQJaMaNYSJSQXCNYQ8nddW+LLtcYQlptqEWCjDj0WESV2qGTK0TrVJ72nUDHZbiy9lfoMeDrMMdnlgTMQb0yUlYF6CyyQslXE5lhGWXogQghw3MyosYRsn+1I3xQ7mPc3GCoHgSo6L0Z2QjlNgBApbzEbF7LWxqkN+IVZhtYQ1MtZiHeGSZGBGw0pItaOyPaJEzV6drZM6Db1PFc4rzva1D40y1mMDYYJmqYZi6YbAOHUDQaefZ29EUMJVMjahiVCSPYWV9Spmi7rfsjPIDrGiRcZmwVxXhLslXM0cPpe9FetsawvRinYZW7CVuaN1ESgourbJuEZs2d2lmX2mcOsOGTvxKlYXjbHSFTmcO053X0u4OJdhzfpe1YNdeLUMBZ2cIkN6VFPZmyW+LO6KSOqSoaJb+DNidYiosV3B1u9CrwwNu3lDlk7wNZ3TDYlsEihEGP0SIjJ0RJk/41vGBhhqNKyFFDY1b2dQQG3IMIVpLlO73t5TTMZe7BPYKP1sZ9U5ctIW3nUoaZSHz4YDMq7HDYy5o4iwwzfe9cHxamqLy2aFYbxWxo24ic0V6PODU5G9r9eL0HoDoTQ9NyWgfSNh7jm91sjyCnEz3izjFryFJUcVq5cRThHWbhlapCcgYHybjLcLGF3dht7vwTtxq4R3yXg33jNyptqMWGsYygF2foG6J6aEuSH5dgZ3Bit3SHgvYfkYqaZF3ZfzQBGw3S6o0OnBbfiAOMo/SJjiy6RiZYcHh/AhCXeIlPzhtHDdbGcqJcwkHCMjj8y08f6ojDtxF6Eo1KvrpiqcZodBRrKr7BBx+TEZ94gsIWnm+v6odUD0fUKYskwk+E/K+BQ+TZihhDl1jHaQt2eJHrOmGF1cIuN/Bp+V8DkZnxcZf83LFcj42mejKeEoofa8SO3BfRiQcL+MQRzjyB7fYs5+lujIPOAdhgqhwzKOi0AvjI4s8uAIHhBk+SJhui97VTAoYJuIh2Q8jC8xoWxgHDsTp++mCwMkXUwCiK8IIL7KSftCZQhOfU0A+XXO3WnZOKUykPBNQmA016qGoRum35Heoltr9ypaWOkMq+v3h9Ro3HUT8C0ZJ/GYKG73KZolMmVuZSmObQgzV+xgeByNEr6TVnW1q5YIz+/JeAJPslhVhEjmwZsIPglP5WRq2hZa9FR2BiOtht5jqKaZ2IeA94cyfoQfpxRWDeGYaYkKb8XYRXNj+poEjj/FzyT8XMYvRKU83hIqTQh7IKJ3iRj6JbM6l2eLcEp48ddc7YzmhxaWIOE3WVWT7etnkO/B0/idKCm6BaJ/EJXEH0X6CmZWayV8W3pOxp/xFw5uJSTcRwinIs4iA5mv5zIrkBU2yffuWMTeoX+d1sDlY6zfrqZn468y/oa/cwLt1o31LJZQ7htjWTzz/lPGv/BvNr1PPdAu7gHp9agwVnDytIwX8CLnCEO1FC2yNszHgXe06pqvji/hrMSlLhHlEWaNchdkU7q1HvvQ28+nkGmfMOO55vCpSC6+FSXVh/RIKGYYQur6/WooJgxJxiTlU4FMEk3gOocvOw1KzFRFZktNiFt6DX2fCOWAhzxUJJEs00U0kdmfEaUEj2YGI6alREKqKCNyHIo7PFRMkyUqkWmKODgWjXUjtBNVY/JiwL5z6qRgpFs3S0BUyiSjaYQbX0luZef2sdn2OF0sk1e4ZgK7XdDB9NAMukSimTLNEsd41RjbbUtuTZS+ZhxWIXmOTHOF5Hyli8v4ylx0yPFZoLKD66sG3h6j1aRF1JZYf6dqbBFoioIzFonwzhi3BCNMiXzMy/SbqWHEopbalZjEbG9nqirxW/KezHta/Xir17H2kLNgCKziG901WemmPhuwMb9eZHLLFu1m/hoc7quzasFz3jQCmemPD6p2Swn1cdvx9wOZEutzShQ3JbbkvLS9HJdnZZFUV3boWhcbIxyz1XdhOkeuHtkArbL5WRAS+SKcUQKLgBWj9Rmd495pXPioqZjH2nKPja5hLB8JoTe80kIza6H66pSeREg62ieFlf7OLqUi7tKKxYTb/rdJ8fxjLIeZiwgD/3czLygjpeRneyOedj1mhNQNmojvkrR7zUJhBN9k1+m6ZVqGEm1WrV69y5xUQKs9tIbWSrROpgZq5Iokaa8W2av3qf4m2z+8QulWQpZucFFb1J/6djL1cHUWxRVsVCJdYdWsaNL1vlhOX4yycMuBqHphg3GV515bmT3aoITD7ZqlBoppg/iSO65vTh3sv41ceVJQpuW0opg2Ea7McRO7EGKy6GYhukWmlVRXTK2EbeP+FHO+1JGDkYhq2CEtPoMVxD/Y8dGackN1iY8DEvHsS8eFtkTXpB3euaayqvhkLOb6PY+LdGau+NcEt4q47aZyrqnm8VsVj4pxT9UxUFX1/ZCOitlUwb8Tkc+/M+HCLBRytUx0KZYh315XzVKIn1OqBiAN4yLie/mUQXgfxuwjCQEF9pR5NN9u53EhuoAquZ1HVTzCdwpH2CrHiPlC2IwhzB3CgmHU5rHMxeJ1GMvz+K5dllv+ghzy2Tyqodq4fHqCL/NF/AyeQN32Y6hvqRnAFcNoINS5vK5hXEk4iPmi1Uysp7XOXet1D6CNVYtnxzC252Pb4bNPOevrXCMNd3VcTIG3wBHziGjZYnbVSV5pENfFZ0zwTnBmRETLnlE+iNCyQq80gJ4B9JUWLlzmqS31JDfsG8YeJsg9WOF1CVGWGNyfPsVeXVo4iNcM43Wi5+YBvGnE4FvF6FtZ9oiOIbzjEGZ73ba0E7htu2i87xjeP4SDI4uWV3ldg/iI1z2Mu4W90hA+fkQgI3oOC1DuPWI7WUCwDsX8W8ssW4g18COIRWhj1kWxBLfjMtyNpRjG5XiOmfM8lpOEFQzJSoasjmoQoDrU00KWsAiFZzBFwmwJG0+j5iV47bZ4PYO5EnZx4wXsOY2801jMv1NygO6HR3xldZhdyaALUk0+gSPbqwbxBf4bmnEMJzL5s4an3Ym7HC5e5XBxbrW9/UMoE1vnlwfFzr88jEc4lL4xhEePJnwQj5P1HCMbMIcxFvvJB83JYeIi1ryYlji8nMEmStx/3KFTM6v5NqGl1mHKzFqHKPfVuWq8riF8dwSjU8KomhE44kZ9n42KR+MPRDT+xI6WU8P4VYrEthGJT6dw+ASe4cZv6wps4J8dxO+rvQXMOPdx/AmM3vN5END/gyst5vZ/8rCtyutmhhw+e2/SCUvs5LKJidDE7WYmQgti2Iwb0YpbcDXuYFrchW04wnE/iO0sdoftqOlwnRH/1YwDX/4iFtqNbTmcdxl7+CQtdYBqZfCE3+dV2Vtsqna2WFrtbLGsuWYIZ9hZzyat9NjYXotyXGdrL0Lei5BsjWU5NF7OC07iMUfjQV7sFv8ejmtsrnE0VtaMaGyptTViap2rmn1J7kEqPAT25UOHzz55lA0u4zRaTvmONbNs9EPcq3J/L1vVjQr0cNhoHC67bQsr4IpbeJanuSScksjDbxK/8Z0+/zSKORpymL6s2CPOTicYFvJoAT+nMXA0qaq6ptbrOk5THXSTKT8eEW28lg9HZ63GbhZ21jHqwzQ9j2PCddRbMEhlBzGt2uuuYc5wWhqm2cyMwyitTXSJjCr4mvR/CR8mQDvEt6UF2IqV6LB36Ua+XDaZ/Rywp9bTFcJYbq3ivvV0JV3ltJpoM13NY+UsqBWrqA1ehPnZzs+b+bkFXtpK22g7vP8FUEsDBBQAAAgIAAAAQQBkm943tQgAANwTAAAuAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9UaHJvdHRsZWRSZXBsaWNhcy5jbGFzc7VYCXRUVxn+bpZ5k8kDpgOlvAoFQgqTjQGKUDOEJoSkpA6EkhiEWvVl5iUZ8ua94c2bAHWh7vu+tLgvVVyqlloCSZRSq1Vr3W3d12rrvnuOR1vrd98MWWYmAerx5Jw3d/nX7//vf/+b+/8zfgbAZvwjgDKUK6hQUQmfQPCAPqJHTN0ajHT3HzDiroBvS9JKulsFysN1fVXwo0pBQEU1VIFwwhiJxNODhhVxDD2TSQ5aKcNyI71Dju26ppHYY6TNZFzPCFSmdGeYv1fEZuHZKfejCuaTZhaSdtsaSA5mqhDEJQpCKhZikcAG2xmM6Gk9PmREhvWBYT0St1Mp2+KPJM9z7TEydtaJG7W9R9IGzent3t3VLrAxdvHc0QDmYbFE7DKBG8MlJJhJmpuJ6IlU0oq0yW/0yejJ4a2puBxPYSBcO52ME8IVs0GYx4f2LcMVCparWIGVAstmJU8nDcqrNg09YTixZMbl7JJwXczLgqybNBmVdFQasUpFLa6kESapjITAggKiaqxBWEGdino0CMybsUs+42BWNyn+0nCsMMeidfsDaMJaBREV66TFS+fKEWaibpoKNtDWKS29jmH0GK40Y6OKp2ITdQ4bR7hU6BKXiNB6XC0j+DQBLTxts902TZqUtC2iX40otihoUbEV18zwyRPr0xOJNtOcQ8J+BW0zrNyhZ4aIRwCt8tRtL/LA22tHucywa1XsQJdABSEg4GtmU1IQiBAP9tNVxLBTWhiPG2nXy9KZVBc1na5iIGt5eiPbkky3TDZlOF7su1XsxvUCyoDtdDDLBWrC52Gr65Nh71HRi2fIoCboZajQUEk0D3tVPFMSVR5ykq4h85sQ+XGDimfhRvo5QDzsQ57OOZM9r/M5Kp4rQ+9zjJQ9Ysg496uIy6QpswekO4aKAQwKqIOG2+1sNwb0rEkcry6RvSXyuXjJj6TAlbmDttbJVUWJx1r3XKk8t5rxY5jRznl0XuJqpGApsKX1PGbzp8CTx1lg08UYPMkXlWIdFRlQhJ+IO7prOwKLZxykrvw6qUdwSMFhFUdwE2NYTMK8GNIzu4zDrneP7Jccz1fxAryQ+W15y4vCJWBTcPOMS6nHdZLWoMyIF6t4CV5KbtPz87rzluFccZzufE5YtLA2+PFyAVEvk+KVKl4lq5mfRdrVk1YmBIHXqHgtXkfNriE1t4UL+OfWMHkQdjtGQsbViEpNb1DxRryJmnIZ2TUgsLLk+Zlik1XzKMKS25Gft8mD1BDihX6LiltxjKdFT6fNIwLLwyUt6MwPvPP7ThXvwrtZ13ktpbMuLWjrzxA+gfZZU2gWcSXiGEI53qvifXi/wGUpfdhgNOjE3qQ7JMuBq1vy6plxuvLYzYrm9KUQKnCLzIrbVHwIH+bBPmAnLXlN1c9dNacLkSh8RMVH5bEvJwTyjihn4sY62rZ37OlhXhfz8FI4Z3+fbmbZWFR1dsdi3Xs9hqoeVh/dzTpc75xZ17bM5um5NCpBsJV/AtdeaMMxZ59V18cEbrcThrzJCdWubKrfcHr1fpMr83pcPT5MK/PzQMdheY0Qt4yCUyxOU5byYMSzjiMFdxw24llJNEmtYIzN3JQfXRbLgZNNs4GYpGGWxlkWWSEWmHqqP6HX5ipf7VUCh/+nW6sEwhdWIiQ2Bcaw11hVIjkL794ivvXn55Mlo4hv3VTlnqOulBC8n9Hq8VrIzqQM3eKiVnytZGJR3WbbbsZ19PROwx2yE5kFPnwxgC/hywruV/EVPMDbdEp+0hqxh41IzLOSHPqAHmddZ3GpTk2fPTDd2zxTTsEO3UqYRqY2ZtvD2ZLRmYXRa4Wf1GZO5dy8dcW77Wwve3jpRYP42lTfdZ4btI/4fUP2JN9UMYHPBPFtgS2l6tmF5mAQDRT5kBT5XRX34HNBfL+gfZ4MehA/FFhdqrMuXqLQH0uhP1FxN84GcZYLPw/gF3hYwS9lif6VQG0RJjlVuardeS7Yt/7/g50nv2Fu1woD58ejrOGiRdC330hnf6viszgTxBl2dF2WZTjtJkuiwXL2R4Gmi3qasW5KIxX8hQ3dBbmv4G8zymApUl5ZOWJeOn5e4eDbRMPHcTsbjk9wVoYhzj85bX4AIfku5DgkH+PeGp9o3P+UN74DCseVOMHvnVxp4bicv1r9KXY3jSeh1E9g3r6GO7HgFC49iSUnuCnwaU9ghSTk93JUUcUSLOUOO22KlaIeoiiFvzc3jGLpzsb6u1AzhtVlOIaKE/XiJGq4ooyicdcE1u9rGgNL+Slsbq7QKhq9yRiay7B3Aq37TmFbc+UE2jnoaPaRbYlWMYrOpkatUvON4zqQdlcZpDytchR7PArfKPqkAzUnPEelxZt494Ov3UqsxELU0OJVnNUiQkBasBqd8oWCMEHciIN8Hd5EjqPYjLvI5Yd4DAsVUpzkzEeJozhNf8e9sfT3egIn+FuXc24Cy2jvvlHsl3blffUcG8WzPZIpKBfTJGALvy0I8hm5CtfQjNbpqoIBWTByURL7qErG8tF6reI09DEkynEW0WZfaCh04DTMMRwUaFY0ZQxZQcDvkaPnCdIcbfYTNP9pvKi5SqsKvWwMr5AR8R1/4kGtSvNp/nG8WsL5ekKv+UNDo3jzMSxqmKHmOHze7C3UEdACeR0tcpTXUU1Z1WN4qxRd06hVjOPtUug7PHbNr1WP4z1ygQR7jz9xd5Ok+MAkxRpSVJ3GB8dwvFzuR6ciuMFzu44g1TNGDYSrkW/YJubcWjazEdyGdbiXv/fxgDxM6kdwlRe9MPyPy3928Kkw8jiaFBzluGEbP4/Bx7V/o/VfKPsnlhNmloD8YVhBrTKi/nzu3TEZMJ+3vp7UrI7F1OtJ/bFC6nWkZoHOU69mCOVBm1/f0JhHg5G4vYCniTT3et5/Hl+QMpgi93Htq/g6vuWNvoMH8T1v9AP8CD/Fz8j3SH7+a/wOv/dOahkR+wP+1Krhz/gr/g7tv1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAsn8C7hsAAAAZAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UF0AAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQZYAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BvgAAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1B7QAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1BHwEAAGRldi9jcGdlbi9wcm92aXNpb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABwAAAAAAAAAAAAQAO1BUQEAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGgAAAAAAAAAAABAA7UGLAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAAAAAAAAABAA7UHDAQAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9QSwECFAMUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAAAAAAAAAAAApIH4AQAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3NQSwECFAMUAAAICAAAAEEAgvSOR8cAAADuAAAAHgAAAAAAAAAAAAAApIFKBAAAZGV2L2NwZ2VuL2NvbW1vbi9SZWZ1c2FsLmNsYXNzUEsBAhQDFAAACAgAAABBAGbvNdH0AgAAGwUAACEAAAAAAAAAAAAAAKSBTQUAAGRldi9jcGdlbi9jb21tb24vU2NydWJiZXIkMS5jbGFzc1BLAQIUAxQAAAgIAAAAQQA1DY0EJA4AAGwbAAAfAAAAAAAAAAAAAACkgYAIAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyLmNsYXNzUEsBAhQDFAAACAgAAABBAM3jGN/uBQAAVwsAAB4AAAAAAAAAAAAAAKSB4RYAAGRldi9jcGdlbi9jb21tb24vVHJvdWJsZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCE8hgBgwYAAOMMAAAdAAAAAAAAAAAAAACkgQsdAABkZXYvY3BnZW4vY29tbW9uL3BhdHRlcm5zLnR4dFBLAQIUAxQAAAgIAAAAQQC14IMZEQQAAIgHAAAeAAAAAAAAAAAAAACkgckjAABkZXYvY3BnZW4vcGxhY2VtZW50L0dvYWwuY2xhc3NQSwECFAMUAAAICAAAAEEACwerdVMGAACLCgAAHgAAAAAAAAAAAAAApIEWKAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Ib3N0LmNsYXNzUEsBAhQDFAAACAgAAABBAFWX7UmvDwAAACEAACAAAAAAAAAAAAAAAKSBpS4AAGRldi9jcGdlbi9wbGFjZW1lbnQvTGF5b3V0LmNsYXNzUEsBAhQDFAAACAgAAABBAC76qhF1AwAAAAYAAB4AAAAAAAAAAAAAAKSBkj4AAGRldi9jcGdlbi9wbGFjZW1lbnQvTW92ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQD0CmticQgAALASAAAgAAAAAAAAAAAAAACkgUNCAABkZXYvY3BnZW4vcGxhY2VtZW50L1Jlc2l6ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQDJA0mqEAIAAEMDAAApAAAAAAAAAAAAAACkgfJKAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JEJyb2tlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdjp/OeQEAACQCAAAnAAAAAAAAAAAAAACkgUlNAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JERpc2suY2xhc3NQSwECFAMUAAAICAAAAEEAp4iy3o4CAACrBAAALAAAAAAAAAAAAAAApIEHTwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRQYXJ0aXRpb24uY2xhc3NQSwECFAMUAAAICAAAAEEAxkCSXysDAAB2BQAAIgAAAAAAAAAAAAAApIHfUQAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBgbjOjww8AAC8lAAAgAAAAAAAAAAAAAACkgUpVAABkZXYvY3BnZW4vcGxhY2VtZW50L1N1cnZleS5jbGFzc1BLAQIUAxQAAAgIAAAAQQBUmK439AMAAGEHAAAiAAAAAAAAAAAAAACkgUtlAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNzUEsBAhQDFAAACAgAAABBANm2SnnQAAAA+QAAACkAAAAAAAAAAAAAAKSBf2kAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzUEsBAhQDFAAACAgAAABBAEI1nk6RAwAATQYAACkAAAAAAAAAAAAAAKSBlmoAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BcHBsaWVkLmNsYXNzUEsBAhQDFAAACAgAAABBAFhDx1OaEwAAISwAACkAAAAAAAAAAAAAAKSBbm4AAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Kb3VybmFsLmNsYXNzUEsBAhQDFAAACAgAAABBAN/OEW47EgAA0ysAACoAAAAAAAAAAAAAAKSBT4IAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9LYWZrYUxvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsLq7AGAEAAIgBAAAsAAAAAAAAAAAAAACkgdKUAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jayRDbGFpbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQBOwcnSZQYAAHwNAAAmAAAAAAAAAAAAAACkgTSWAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jay5jbGFzc1BLAQIUAxQAAAgIAAAAQQCNiPpPxwAAABYBAAAsAAAAAAAAAAAAAACkgd2cAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nJFJlYWRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQA74BMPGAEAABECAAAlAAAAAAAAAAAAAACkge6dAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAJf/M+wKBAAARAoAACsAAAAAAAAAAAAAAKSBSZ8AAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9NZW1vcnlMb2cuY2xhc3NQSwECFAMUAAAICAAAAEEAJIq8qB0BAACgAQAAKAAAAAAAAAAAAAAApIGcowAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9DbGllbnRJZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDGseNLOgEAAPQBAAA3AAAAAAAAAAAAAACkgf+kAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3RvciRPZmZzZXRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAHNiPGe9AQAACgMAACkAAAAAAAAAAAAAAKSBjqYAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzUEsBAhQDFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAAAAAAAAAAAAAKSBkqgAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvRW5kcG9pbnQuY2xhc3NQSwECFAMUAAAICAAAAEEAp/EUYhEBAACaAQAAJQAAAAAAAAAAAAAApIG5qQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Hcm91cC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdvRIpVgEAABMCAAArAAAAAAAAAAAAAACkgQ2rAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4JFNjb3BlLmNsYXNzUEsBAhQDFAAACAgAAABBADwSLLL5BgAA8g8AACUAAAAAAAAAAAAAAKSBrKwAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXguY2xhc3NQSwECFAMUAAAICAAAAEEAAKT4a0MFAAAzDAAAJAAAAAAAAAAAAAAApIHoswAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Kc29uLmNsYXNzUEsBAhQDFAAACAgAAABBANmiD/CSCgAAvxUAACUAAAAAAAAAAAAAAKSBbbkAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvTW91bnQuY2xhc3NQSwECFAMUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAAAAAAAAAAAApIFCxAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEkUmVmZXJlbmNlLmNsYXNzUEsBAhQDFAAACAgAAABBAOl5kRtsAQAAbAIAACYAAAAAAAAAAAAAAKSBrcUAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzUEsBAhQDFAAACAgAAABBAGQRO8wZBAAAygcAACoAAAAAAAAAAAAAAKSBXccAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2VjcmV0RmlsZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAAAAAAAAAAACkgb7LAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzJFJlY29yZFRvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAMNRqtEGBQAA0goAACgAAAAAAAAAAAAAAKSBN80AAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEAiiNLiSsIAADzEAAAKAAAAAAAAAAAAAAApIGD0gAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TbmFwc2hvdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAAAAAAAAAAACkgfTaAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NwZWMuY2xhc3NQSwECFAMUAAAICAAAAEEAQcCPBW4DAAATCAAAJQAAAAAAAAAAAAAApIFD3AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQC2Z4NeQwEAAAgCAAApAAAAAAAAAAAAAACkgfTfAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQB9MKbRTQEAABECAAAlAAAAAAAAAAAAAACkgX7hAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1RvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAFIGhWJNAQAAAAIAACgAAAAAAAAAAAAAAKSBDuMAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3NQSwECFAMUAAAICAAAAEEABcMPJ44BAABSAgAALQAAAAAAAAAAAAAApIGh5AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJElkZW50aXR5LmNsYXNzUEsBAhQDFAAACAgAAABBAJqXvkcnAQAAqgEAACoAAAAAAAAAAAAAAKSBeuYAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRTY3JhbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAjYKgOUgIAAJQEAAAkAAAAAAAAAAAAAACkgennAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAYsAMATELAAACHgAAJAAAAAAAAAAAAAAApIF96gAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db25maWdzLmNsYXNzUEsBAhQDFAAACAgAAABBAGRe7snJCwAAkhoAACMAAAAAAAAAAAAAAKSB8PUAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvQ29waWVzLmNsYXNzUEsBAhQDFAAACAgAAABBAO/n/rz4BAAA0gsAACIAAAAAAAAAAAAAAKSB+gEBAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvTWFya3MuY2xhc3NQSwECFAMUAAAICAAAAEEAzF6sNXENAABVIAAAIgAAAAAAAAAAAAAApIEyBwEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9SYXRlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBIMKHtZAwAAM0fAAAqAAAAAAAAAAAAAACkgeMUAQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JlYXNzaWdubWVudHMuY2xhc3NQSwECFAMUAAAICAAAAEEAZJveN7UIAADcEwAALgAAAAAAAAAAAAAApIGPIQEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9UaHJvdHRsZWRSZXBsaWNhcy5jbGFzc1BLBQYAAAAAQQBBAJEUAACQKgEAAAA=
---
# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-state-0
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"format":2,"state":"5deb6756b71f8686","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-shop","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "topics":{
    "refunds":{"config":{}}
    },
    "users":{
    "User:web":{"scram":{"mechanism":"SCRAM-SHA-512","name":"web","passwordFile":"/etc/cpgen/logins/web/password"},"acls":[{"resource":"topic","name":"refunds","pattern":"literal","operations":["Write"],"host":"*","permission":"allow"}]}
    }}
---
# Source: cpgen/provisioning/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-config
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9091,shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9091,shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9091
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
    bootstrap.servers=shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9092,shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9092,shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/shop-kafka-tls/ca.crt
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
---
# Source: cpgen/provisioning/configmap-agent.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQDd6OIwlgoAAJIWAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeXwcZRl+vuxmZ7OZtOm20AZKs0Baks2xASy0TYS229LGpmlpQkpTUKa702bIZGfZmU0bFMUqnoi3kuKJSjyitkrTpJVDUVREvC8U71vxPgAp8flmd5PdZjfmH3+/ZOY73u/93uN5j9lHnjt5P4DLxaIAyuBR4FVRDp9A9Y3akBYxtcSByI59N+oxR8DXbiQM5woBT31DbwX8qFAQUFEJVaAmrg9FYskDeiLimHYkmtLjesIxNNMWKI/1a0ZCINg5w7PbSRmJA22SywIVCyULz4A+LOeLVATlvFJLO/1WynAM3Q5SxiUqzsLZAksHtQE9aiVimrPbcPo5sh0t4fCiVfWzb2iYvRTgJctU1EhmyqCVTjh6PAiBJUGaYIncPU8aYYXA2iIM57PS0KsgREnP3NiYNsy4ngqgFh4/LhSock3WYuuxlO7YfqyklSK6E8uaMrsewEWoV9CgIozGAtd0D9uOPkhbHdCdnSkrqaecYYE18xK7iGUUNBeyd5crEUGrgotVXIJLKaC7nzCsyH7D1CM7NadfoMzaL9BW5N69JS8u4OA6ZbWKywhFKIROil6f8WghbZZB2jHMSKdhO22VWIt1CtpUtOP5AgsKtwX8hqOnNMdKCZxdn3+6I7tODldivYINKjYimtOxgIRi9Wt2l37IcQOgT57YrOIqbBHwJtzlJfX5Ns2ETZu0XoeKF2AbOaR02zKHdIH60lAt1FXBdoFlhRudRmJgR9IxrEQAO7BTwdUqdqFbYHEh3VV80Ig+/RCtwMElRa25t7MU97aGPnnBNSp6sVsgkNK1eEbWGQWKeqYw2mqxR0Uf9lISLZnUE3GB5nlFajZcXBbXSxYvFFheH52b8AYVGvbR546Vk7XQL9Ny7UBchQ4C12u6MIn8T7TZDm0wKFnw1RaEB/0qDNxIFo4uWYQK4LU/nYhJQ0Z2Mh8aTFg64WBiUEFChYVkLkXM5k1bUQJCbyYJleJYWj55V0qFDZm8bSvFPCdwbn3pAwEM4aCCQyqGcTNJZ9FFLdMkqK2UhJVjZaJrRTGO05SuFC9RcQteygCIZZYFWuvnOlM0jkzcquLlsjiVx0zL1hW8Igd5l7CnP2Ud1PaZegCHcZuKV+HVzLBaPN6dTiYZebZUf1k+8qZPMGMH0ITXqnidxE45BTKScuV2FW/AHTKGbkq7xeys+tmiyTB5E96s4C0q3oq3CSwqrIY7ZYpWY0zOxn7XZ+RTVzoCCvPaO1S8E3cy5zDFy+s7ithGwRGBC9xllow0a+ZwRF4XuXZ169rozL0yyb5LxbvxHpaMPHlkos2ynfN8m9TzfbJev19gV8kqMzePMy/amTKGuL5NHyb7EXxAxQelj6ti/XpsoFczjTip5M49KkbxYcYMLdGddjUn71aeT8SMpGYKhLNaHJrhLpuIyCGSRQpoedVHcbuCj1H1+Z1Q8PEs7QzpFj3B4mB2Z+ebD8V0N3H68UnmOMMJsWKEtITl9OupkJ0RuSl0sN+I9YcSuh7nZojAdLSUE8AYjsm241NnYGy6pZDOu1fFcYwzFRt2t3Egocc3Dsv46yzZfRGbfkwIrLfMOCWJ89qDoaRmpOxQ3ApRspCTSttOSNcokitnG2WSRNEN0yImKUgAJ3FKwWdU3If7GXaFN2613ALji1lDuswNuZw1NxKKaNkXhFf2YCP4rIrP4SHGjWxt0vtMI0aE5KWvGfzkNl34fEHFw/giRaEgxv5hWTBK0jf0yuL8ZRWP4CuZHkpWzC5tUM/rEwqLgTxwgx+PseNpaZEJ4usqvoFv0iOuF23ZkZZwYB/zSnTrho4uYjvXtBLead2P79KJtm22sAO2mf70lrzYbMl2z55tm/f48QP2ZwWUA9Io5T27runu8eNHDA656/o0s29aZEJIskJFrTgVW8j6rnelB/fpqR6Z+rgh6/pM9SvMSKWRRZ2nAW8r+EUuF9NeHTumd6hst6PFBrZryex1FRK5mpNOcdw+r/6uvRjRFRTAZ9idxoAuk5lMFrsYjgeJvtq5AqKvoZeSu/TbdD1pu6WoNHmxSKQPTG1wX1yryzaqda00fHFV6PVAt5VOxXSJLZ7MY94iD3Bpo2XRWyktuV3nF0/cXujD3wL4O/6h4J/yo+dfLBczYhiJIWtAz0qT+Q66SpNVk0C4M9+HWcIM060MfnaDdZ2WNZBOzv0VU3CwZzhZLFL3FimDs1lENdPsZvPd5sdT9IuYG+R+PMPaKc7Etx/Psm6LEsCmsZ4LYIq9hRCqKBOeXCXMl6PTdRcV0vbnTFU5mD979P9vuPlvZq6c++xcxq7GHQt9wseCIRQVf8ST1XjSLwIMcZYkk8Foh5jpQwkmupDI1SOn37BZEOJ6SIsPSc/Ysk1ROxIscVFTY/dkK6JKYOW87KSIhcxpc5MyfjPEaGVpK+Mnvg/L8C2o/Bb/Nmdl+A7n38ubf5/zx/PmP0S1/PmB42r5G4L7DrrvAP/5CU/KJzhqJ61X/oQQPgERbjwOJdx0HFXh5uOoPsZ1gR/zeTZPyKcXS1HBmxagBotxDmX7CX5KDpJTG2kE3xeegn9P+CT3MYGlHJyTG5zrDk5g+dFpxj73yAr8jE8vxz+neDW8KMPycX5F+Pi+7RRq95zA+Z3BC4J1E1jluQ9NE2iZwPMmsUZge9MkrhCscHs52CTwICJdzbnNdd4ab3Z7rRxl9teV15SHJ7G1DOTVOYGuESxrzC1NoGcc11YHxnHd7tGph0an7m4cx4uOunaVQl9Avaknn3X87l+Jbqzix9JFuJnvWzi/FfX4JSnORflp1Cry78rTOE9BhIP2p1H2DBnla8xPe2oqNZ7IuiMankCss/EkDgCTGCjj4ybB3fQkXlxGBdZub3wYFY2TeJlA01E5CWYmo6joamoexyubHiCrcpyPZrb8l2AN/XM4K/8KKHw2cbeFqIgwjbaS7mI0ct7MdSl7BN7TaFTA5m7tFMUsc6U3IRQcnkKV/D0s4u4edpfK8/T5lWuoX/P5G4xnYTbAFQnj9vC9UMbxmsbMaxyvH0ED16oya1W5tbO4Vs2FanemeEfh9YxNOyDo2mg1gXgZRb+cqq12hS5H2br1ElBs47MQauBbriySF0/gjZ5JvF0acORMDLZNayDv+S1+l2VwDz0jb7s+PI67uqSohNZ7d9PEdy8/Au8xDj5EeNzF1zg+cgRVpzC2J/iJEzj6QCPXPz2CleGw+14czswrG+U8R3lCUh6bVm0V4wtYT1U2MMo2UtUoY24TEbWZXtyCXdiK69DhqlsJ77NYqmDknNqKAul/jz9kpe+i9B6+V0oRGTOTI1gezg6PYJGUoOkkHgAKpVjgHtrOQOwixne4t3kg6vJuKZPtdvaWx/iWkNojPUYjF0blplxUjnRlnXBmYNZOB+aIDEya9MFxfN47ts43OvXE6NQkXS9ogy5KMlYQg7sQYvRtwjWUtZe7u3E1+tCDvRxd50p9KcqfRZUbgCFaioMpnvEp8Lt/V2bW+JQwHnsK3vzYHKsOyBqRlyolUmqYJb4kGJGPCgS/Oo6vHZkF0AykWnKgXEpQevAnd/vP+AvfdVz+K4n+7T6fdp//wWl4hFeUC7+ciwpR6aZrWbwXiGrU/BdQSwMEFAAACAgAAABBAEFJaIoECgAAORQAABkAAABkZXYvY3BnZW4vdGxzL0hvc3RzLmNsYXNztVd3XBvXHf8+rRPiGWPZxhZeiYttIQHyHuCFMY5pARPLKwbsHNIZzog7WXfCkCZt0r3TpE0a0pWmwx1u66StDE7jOk0bN2marnQk6W7TvXddj/7ecSABwuaffj6gu3vvN7+/8X7vqctnzgJYxxb64IBTgovDDQ9D8VG5V44kZK0zsqvjqBIzGTwbVU01NzM4g+X7JHgZZlpEaVNNRGpTKbm/UTVMHyQ4vShkmCXHe5WUqRpKvCpBO4qmpIxCTEORhOkcxZjBMC0roUlOkuhOhTQtDTaOV19TPnHJh5mYJWE2RwnmkDVxpTcSS3YqWsRMGJGdumEaDG7VVHroWTa5TEu9sL2mEAGUSpjHMR8LGIrGbjN4SVhKNvUUQ0kwl7vBXicJi3CdhOs5FuMlDP6JJAxSl2w0K32mheRBwbGEYymWMbg0a3lWMI+3EsrHhCVqplSt00/RC3NUoJJhTo/crdTpWkw296tmF70ZpqwJEMYAOsw4BlB7yYcgIhzLsYLBR7wp0xCCGGbn4z8oyFdxrMYaSo6EonUKUnKpQWys41iPDQwFRrrDsDiEmIa8WmeihmOjcMHVRVETUdjMsQVbSZwcj4/TPxK8g15sYwjEdM1M6YmEkhrNsipN7lEMIWY7Rz12EOSqFlf6dh2ZRFSDFzuJSNPjSpUaF+a/lONlaKS1XjmRVgTjtZLS9sYPhrAXuxjm5lh2LK2n0j1VvTolgSHhRopxNjPqBE3MVHWtEC0oFZW4h2Mv9lHCmXrUBm9sUuRE7ADHTYLWLWBOetFKVrcZoQr6F9vtHIdwWGwnEyolVzBPLBvKWycuCvxkjg7EGBw6IbAk2DrFGlI4joBs9lD0ahMJilKwMZ+/VhBVsre6cktbPFzmRTcDhNU9HBp0Bp5Skgk5puxQU6IA1+cxfkqp7cUxMqe1rbWtvV3INzhMId9nyycrvehlYNVit4+jH7cQ/CKEsqpRCc3L1VzXJaeiyrG0osUUy4dbyYfW5ZUbqtrDgv8VHK8URST1yGasSzF8uAOvkvBqjtfgtQyLLUmGEkunVLM/EqMuGTmwZvmGOtEuj6hUvwpDKbXCaNoCuTZBaaPJptqrNIvMptwa031yABXov14E7Q3UfIJ5g/Mm0XvfPKEaR5vqW/E2CXeK/H87w4wsQYNmKp2K1frGMNrrNSJv7+Z4hyhbD4EjJwxR2vdw3CtKuyAma7pGziWEEfcJhLd6cb8wc0v1oVsryuuaNwVbD1WE28PlPrwH75XwPo734wFqbFkvUqSqL9IimwIRAjim9yTVBMFVOXmLm8hYIwLyIMcH8SGSngWagrC8hVhjalKmrA3ZAPZlYyWnza5IH5FFxtCSwI/ghISPcnxM1OLSqbGRA6RcxFR4/AmOk/jkaNYQ0qsmT7oJrjUNM1kh/jTHKXH8SKpR35M0+314GJ+R8FmOz4nlCXg2jSh0HaFGKahPcwyK9u3uTOnpZAHO4BEJn+d4FGdHTqHhrNIpoAS/a/euXXsolo3jt6wWdY7jMXyRodDUG/XjSqpONpRsR82lzlO6wqEvcXwZT1BeUY9T5B5RjrkIDK8KBnpQC3bgKxxP4imyy1RE31h5jew4ktas+om0pJS4VYCk9ml8TcIzHF/HN8ZgNkYbNQlZ67cAZLg+eHWZ5Qf9cIJaxLfxrITvcHwX3xs5CjTFpFJSzNp4PKUYVOOcUoPa0rZ+kR90qORzwW7I43hrhILnOJ4XqVhEYsQsZO9J+AHDglGuvVq3ph/XBEF9X0xJCoNFLv6I48eiat10cpmKFz+l1hjy4udUx231rYeq2kNtN4rIvsjxS/yKMs3uowzbJ83Za+RyrmOE6vbm6OHm2qZ6UtxAg+LINLNPnMdOmnoc1LwbWg7Xbt++uz4aFSsShbuOjnCG6Y2qpjSnezqU1B65Q+SnLzuMZstqZO6c/AjJdk4yIWrKsW4it0UWRNVOasrpFL23jZO4caLE0OYpqMnDt7lm3LE3ycE7CasnppPjlE4bbBlXPXbymXiQ0BvNDcqfC3Z7y0q6QQxdciJqf48SUyASck9HXC4bNqJsOcOyqZ3gQmlUT6fEyW/FzxrnqwQh9Z9tum5SFcrJJsXs0uPGdA9jPuZgTonRBaaCuWnez8pUtV69W7FFD8/HO+QYjeL9DPflmmMTDgvdKWvxhGKUNep6dzpfikzGuKc/mQ/HyWenXBF1ciIRpVtGjZeJdGbVkYiXFdAAxraSk4U+xtk0iRVxNp0VjwwSufyNFt5kiHxkxMXCntyvp///Dk99c1jl1XmvBlIxBCozacxgszj+i4vFWOFldBd0trJ26qANGiVmXUI2DMWQWCmNsFPyXWLzGRZenZQqa5iYrksz6cChhoRS/Bq/ofn/t9bX7+j79znff6CbsUPcrmnlj7SygJ407cIdOg32EL0w/Il+PdbiLHjxZ/yFGIiUlcJF68Djj0C66TQKmkJ+3xC4g85o/xDmMjRXDmEhwwBW00sZwzkEq10BV/gMQkAGVQOYW0GfGaz03JzB2kFUD2GTA/tPXHky5K8dERUeQp2DhLgrToX8N9irDWfQBDSH/M1jNArxts4q8WYrdQfclZa+kgrrbeVYbc9UnLKwEI4uJheBufQbQCVhFcU8qHTxvoWQeRALaWJYhL9aOEmXEJDE36K1F+CYfQmLJQTpawV94W+WwL/TraEEc4bxwl2El4ue+228GkOPoYUMDZ1DyxB2MzRV2LbPrbBMbw6TrdERK188gYWhJ1AaDtFiBvv9Bx0ZtA3i5iHEiSCc9cFvqSkjH5agmu7we7HMsrkYrlGbL2CBo9Q28x9kJl107QwI0jAggl0c8nf5j2aQ8CfFI3VqXDKESf4/8S87Ge4mLolWnw/70xkcvx887H95BrcNQHKdgMu5yXa6may/XYTpPAoG8boTcIs4kfMiSLb7W8SbFbpAtSfgcQ7hjQ7MH4C3WCJR7kG8JYO7BjC7MuBxWXs5KD1KdEWV4UG8cwjvcuCkf2AQ7yadH8jgwxl8vNpNqfgpC+OAO4OHBlBcGXC7MsgMCwg/jKEMvlDtIbLH6YboOYPzwBC+SqJG8d2M6fQboSxZjuuwghBeSVfkVejGatxGz9uxBndiHe7BejyADThLUTiPGjxLKD9HTxGLDnC/cyu7jACzAtJSS/8X4aHQXCGBkoQ7KJ3sPVqkF9CX44oYKfJtOmiTXUApZV/RRVRJNC7/m2hdFKv/UHzvHY3vAfJCdIZFIStSA5gVOoNvgmroW04qjO8TxKFTjaFTVpDnUeq/YLtdBDHP1NHKdkr/esuNQjhLt5It9P9CsU80O1vLWtIstJSEbEgH8UP/T/w/y+AXlBUnR3NpWOhG6kCbKG830tclC+fLEJ4upMOGKJnH+vUyH5xsBvOz2dZ3CZsLcTFnLMDmsQUI/A9QSwMEFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc51aC3xU1Zn/f3ndyeTycHg5UXFASPMkCqKQWDAJAQfyMglBiEovk0syZDIzzL0TiNb6WFsVi69qK7a11mpRay0gDAnUatutu+tu9/3qut3t7nZfZd+vLq5C/+fOK5NMgC6/+d17zznf+c73fpzw3rlT3wFwo4y7UYBCDUU6ilEimLfHGDXq43YwVN8bHDFjvYY1LCi5KRgO2usEhZVVfRpcgsuycLcY1lC7EXVDQ2EpyqBrmKVjNuYIFg2Yo/WB6KAZrrdDVv0Wc6zHjsRMS1BkmWZYMKcti4c4GtX+y3R4MI+H7o6EBsyYYH4SKByM1O8Ohsz6LsMeanQTcoGOhVhEZKGgZQuqK/MBVuXf7UW5hit0XImrcugMREZGIuH6llDQDBNnUcw0BgS1F0LtUN8Vi0TNmB00LYeJq3X4sERQGjUsa18kNkCeF+YH13CNYK6zFDLCg/U9diwYHizDclRo+JiOSlQJPNOPFxREdgsaU6RN2tvYP31qBjGUoUZHLeoEWiASHiVJlEZ+Zqn4ekGFs2SZgXgsaI/VbzLDZswI9aTGrfsDZtQORsIarhMszVLhD4XMQSPUFBuMj1CwGbhSrML1GlbruIHWmCOGMcs2R2hyZow2sCBJEinqIjs2mTKNEdK/Fg0aGnXchI+njdfZnTlA4B407XbTsoxBk7ZUWTVdNh66wnodN6OJzI8Yw2ZLJBww7G1Be4hflm2EbaqvIo+g8yBzowUbNLTq2IhNaZpy6aawo2oUInUL8mHtc1Msfh2bsYUmaO4PKkus9Ff1udAuKKu3R6L1luNJGjoFl+eqqy0YHu50mHfjVnRr6NHRi61pWjJwG/kgXyXEbykGV+bVe3/bTNgbq3Zo2EYnnhIzXNhOTTruVDdsjtUlKXWjD/0qytxOT8jD9A7FdRnuVCB1xXD+zXtY7dqlIwA6ocsKDJkD8RDVWF7ZlidQNW7erEREp5ifcbsV0YynKZca0hHEHiqAFEVCo0RVObNacwXhQojCSjKjUIV1RBSq2SlUPcFdIW7WsFewPHe/YRPvrridlHlTeqTUY+mwEWdADdAybHNDMGYGeERQaab7khQyA/L8TGjYR+nki0NujKJQPe7ScTc+SWuxHGGkIMY6jBFF02WVk6Nej2k3luFTuFfDfTruxwOCWTmr1FrQZoQgS0rtk/f6U/NE8CA+reEzOh7Cw+lQlwNCfQ0ZVoe533ZS0A6144COR/FZ+kXYmc517M5deyhGcvuYwJubhFpi5gAjUNAIWS48QUO1rNAKmqmjWPXhxlI8peNzeJrEm+EBS8WBGRx1hwL+vI4v4FnaRsgMDypQkuhXC8/p+CK+xCRgxXclhalk4PfnDUGC9Ur6X9HxAr5KJ2c4to1g2GLSnHJ4irmqHR7mbm56CS9r+LqOw3iF1piV3tat/g0MfzEjPBAZSQ48ORpQc41q/2s6vqECqMuOJOlRlHxTxxv4FtmKmSMR5SkV+YiYPuXCUQHcOIg3lS8fF6zNI7pLmanq86BQcViGkzrGMUFR7mOaMbuMIG0imNc98iCe0QDynZkPp3L315RMvq3jLXyH2rFMO+0YgjWXxF8eUXlQhPUeCmm9C99j7lGmaMfijMaOMYYizEJOGB/Fr+r4gcpPZYPZkz0oUdK5Fb+u4zfwnkBX1UpTKNQ8ZitfvTx/Iu9vLsVv4YcaflvH7+B3BUsyUIEhI0bWSDKNxogNtCTHxOX293TuXLNm9dqdTOzlbdN2pCAbld3/vtL7HwiuruxvnhlSaVdTnP+x4Io69a+5dZO/w9fS2t3r3+hvaeptdWYVxj/V8SP8GQ007RXcMlnoCmePuTduhgOm45Vl+HMdP8ZfCIrNkahSUnna9DO1S7ocJc0/wV9p+Gsdf4OfMsTl2kuXqkL0gIqSu4NUiJLsspmThuNZbcyotJq/U4Hx73OcUq1o+Md0cZQhRuGvv231tWtbsge5cQb/pOGfdfyLii8L85OviungXaYHLvybKmL+XYWLfDFGoftPHf+F/1bB3bQnndQatmOU0eoZDTmXzkk7HTWWJp30f3WcxQcUueOkgt4LOOh0LfwSNeuHOj7COcW4oQJT3QXOmVptqyrjIPWJK0UE9Xn1OHO8KJNCKdKkWJcS0XJyHbsXBv5o3J4SDlKefkmRU1FWqotbyhh1g1ZbcJjMLa68AD3K1A/KLF1myxyVM4bMwHA3S/J9lvK+C2zcodTmxnpGNvHoMk/m80g7oioIpsS0q1CeaqZRk4XsNvpbaEFyuS5eKU8GIr9THAfMbO+V3tHfMqO3ueRKVUeZMXYbCuFiXa4WH51kMMckBdfP7GQzm6OSx1JdrpFlSh6T0VVMCwD5fK7RLRXyMU0qdalSeXjxhc9T5fPeOCWqSc2kYt/fme2EhM1VeZaR7jhVMGJO7oCkXpdrVftTGInbHtr3+lJysUqX62U1vYmBM8hOwTNdGgrsRl3WKLBCli6MONKgS6PcxPGgqr6mRIKMof1E1ql967NF5sV8fqqcpgqT/c0o56lmlQOkSZdmaaEO7IgKzk2xmDGmmpiq/hZFZasuG4XtkWZHUkuVlf15nCTPnCZ+pqz+ixvCGdmiS5u0J9M1CUtFuS0X51hx0d9y0TPYbQj7r8LNW3rUcbcq1+jO3hZcyHAnJZ8z0qvLVulTFxkRddtQnnUmf5ghJdXt0qf6lL/epst22cFaSJUCRsy5p8iU1lN7lkdZH8gdutwpO+liySajlykx6emjl1pCzXTF8P/sQsSY1rV2Rs1wpmuVgC4DQgLnMJZ1xu2MEASbLqkpymJrzMayyYgcuQ/qMiRBupiVTKRXVOaHVZJ3y7CENBnRJawuyubnA1TOGopYpibRnNuI3qFYZJ+xK2S6JSIxXSyhymYZAwM98WiU7aNlDmSrtdwd6t5FRqdJqyUSHUvyVyr7ZUyTu3S5W9i1+XLhMoVcBp7e0NTb2e5v2dne2dfKOqTtYjsalUI+pcu9ch9NNNkLbL+A4VxYM5PwzpDfR+UBpZdfEdTMoI98rQJzelfT1p7Wne3+tjZ/j0A2U8bp+5s+IxQn2aU9wcGwYceVstfl3j3e9Es1DusaKYqWyIAy0bZg2OyIj+xSlxC7lFe5M8Fd3XSOONF7YWW+SzlSPYsCDwyTgNRmjQaR3FIYi6vrq55IPBYwk/46O3OFukIhY6pujkTYLcSMaLtpD0UGrDkl8oxbPi9f0ORZVoNyiMVq9txgeDQybKaOT95ybTTUfQPD4rOT7S8FmER6Cy0iZFrL2iKR4Xj0wuEhZ2PvWDRfXZcv0E9H0WKEQj2sI1kwfFFwc2t3d2d3gy9ghMMR26du6XyGjznP5/iub3csMuKzh0xfV2u7T1mT5YvsJkSPyZhnN/jEJV9mDpWcbt8mfS75Cmul3PlJdcMKJ/u6hKXAwlygdHfmkq9NW0tfP7nkZfYT6bVJ04dZT9WTplcZSWRK25ek6hs0nYBRR5hv0sZk0vqeYcslbMxnSeY8Z4ptd+e2pu4Of8emBkcUWekMm2bU8gVtyzeJtVrfLjNgxC3TAU4Kyhe0fPFw3FK2SKHRqfzhsBlrCZFyk0XO8fTd1sWsRJNEuniaEZTFUxIY17HoKQDYDpfLg/JpiHyGowLshEf9MYDfHnWf7rxnYw7XH1Lr8jBrWKgLQ34/wq9bUOjg8VWfhFSfhrb9JEpPwF1dcwJzq2vGMX8cl5/A4qOEETnA50Kou8ZrePIS4l2G+Wz1r0aFPOpQI1KNUvmsHEzhDxO7wr+8unBl4VtYOo5l46g+jEVtx7CyJoE1p7AOSKC5aBy3HHVAZ2EuVqTe1xKNOrScjTtQzbkVnK3BZagle3U8vl4e44qGgi4Na+flUPE4NqWoGOB2hXqlpy1FRJtijd8d4+g6hCtPo2+757aik9hxGmXba07ijtL52JmAcdSR2gFHjkV8rqL8rsflWE0N3OAc7YJ8iOs0lhnZs93qzyz8Umcv4cnCd2m1x5zAYAGOZERZ4iysJYratEIK3uBsGQFOVXuGJzBSABIZHUesrZqKaD+NUSpof0dtAmMTuEfQUOQtmgAj/yG5R309IngHSxuKvcWexxN48hBe9BYXeosTeEaNnxlI4FBDSa235BS+rMT+/HPnv+eMXkyOUHL4/NFxfC2BVxu00zi4Pbv4OvHWKkzqw3PkJI41uJzVE0CNt8Tr8mrjSEzglBD49DZn6W3Aq2VG76RHdQR3Pg7jByT0uw6hpx3k3/cWn8K76jxOvZKh/bsZ2k9j6fYkZMacfu0YfvMkfq9Bc075wyQn537m1Tx/lMCfKJ7O/Xgc7zc4FP7lBP6WYiv1libFhmvUlyO2f2hwkwtXAj87hX8lre4E/uPw+R/xtBqF+H8AR39el+fIOH6e4fTwuXuVMdWN4/+qa/nImswBLOVzHS12PRbgZlyFJo6a6XQt6McG7EMr7sJGPEBDfYyzL8GPN7EFp/l+G234IdrxPjrwU3RKEbpkEcuKxeiWVeiRLeiVDmyVHvRJHNtoO9vlafTLC7hdXub3q7hTXsdOOY5PyAQMx1S74TqPShTTWJ3fqPN7EPgIt2pYyt8HCH2E3cnvjzBXwxmuf4Cq83Tx6ds+IJ+POnZcQKNfQat+Qtm0smPSVUyvBF6pPo7FaWttq0kJ/ematKm2U2TnOwjkrq2bkIJCzh1URv0u5tR5ixLiOqRs8r26usKE6ASbW3tK5qY0ocx8Qi5j5fKOLBiXRfPkioRc1VDiLalLyJKELH8OC5wtdYoI+sz3aaE0unkdx2RFnQo+cp0TfA6fDx4l5T7q5Wly4rzJT3JcSw096cw7b84nx7UpLTdTv4BJ6EH19xKGhiAh9lB/w7gDIYbkEVgMhE8ixt0RPIMoJbAXX+X7Ja4chu1oZwlKPsQsCvYc1jgaOMjfWWxuZmD7AHMobMaVcXKejGljJFgFxfba47KSdt1QpGycEqEUOHWDt6hwQtYWKLsel49TIDdz5i2pmJANnJRbErK5uiYrS28xDfjn2diUjLj7UcqDZtNKy3E3buS7AZ/M0blbXRqmSKpnMlERbc486RiXri3VwpzWU51FOpsAwH00jPsZyh+YguisY1AK0fucVcZzZ/WEbGNjIP3ihEG5vaOOPHxiXHY1FNV4i2rJVUJ2K2upUMay5zAWUwQczk8NdVpDsbckIXu9xW/XVRe9JfHthcdkX8+43HOEEr0SFVglEbK1Hs18T043DzHmP0yIRwhzgJH/Ybrio46qGlF0nhNJjzjjKGu5JsMQTSLnyWXJlAVOO2uus1M8xq2u5VJMP0/hqNR6XXWKxfaaWsrv/tp34at1mPF28NuT/C5rKHL8Y2/d2yptljIXl/OUq5mZKzJ8JHP141x9gutPkq/HmVKfcnioVzyUq//K4Lh0hvoyFGWm0nRrZ6nAbHorlCedGPeUfI7vzdAZeUSec55fcp7PO88XnOeLzvMl5/l15/mK83zNeb7uPN9wnkfkGNQfQkTelBNyEt5fAFBLAwQUAAAICAAAAEEAUZVb20oJAAAOEgAAFwAAAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzjVgJeBPHFf7Hlr2yWMAIAggMEYRDtiyLcgUsB7BlAcIHLjIG44R4vVrsxfKuol0ZnNLQJE2PpHd6QJpeKa3b9CKklW2cOvRK2zS97zu97/vOl4S+Wa9sYckEvg/N7Js37/3vnBk/+fzFCQA34hkXilAswCGiBKUM5celQSmYkLTe4P6e44psMpTWqZpq7mAo9lV2CHAyLLSY0qaaCNanUtJQs2qYLghczhyGCmtV1YMNQ6ZirUe1ZNqMmSlFGijDXMwTMF9EORYwrLJ4NWKW+6SUoZjBmClpcSkVD09+GwwlB9t337qNYVlzHrPNFHJhIRYJuE7EYiy5wgjSqmq9DM5exeR4SN5K3+yCKrsaXHDBw72xjFT7uhoqO5yooOnhmi0btruwEtcL8IpYhdUMay1BhiKnU6o5FJSVFImiH/WYKkumsluSTT01xDCHtEc1g0yTFYaQDSAHYKiy+ZpEhTiANSLWYh3Dol5FU1K0mMNH9gVs8WRejuOzGqyohfVEgmKr6lpoDnyoFFAlwo9qklmIidynmlyTnmJY7MuVFLXpJKcGQQEbRLwIGxnc+SwMQp9ktConTSuVjvAdm0VswVYGh2aRF2Vl5yRgSAAFf+XV3SOglmF1AZ7DFLQcvjmow00CdojYiV0M86ZR8hwmXFI8znCdLx8Fx1uHBhFhbp6gGpGBpDkkIMKw7kq9e6yoJGL2d+SkrCS5F53Yw7DE7FNSilc1vJrulaeBudCIKM+6fTPUZ/OjowzNaBHQKmI/2hgWxJXBoJykFAiaCSPYpgwQ+qZIJ4MnJzwppVc5GWyTTIqBRslzADEB7SIOooOwzMJH5g1IpkxAGTblYuFVElNuSyuUxlfk0+T2lslNpOYwOgUcEdHFfZWnpiUr3HFM1eJO3MJwkGyo6VeGbMekNVKRGkqaStxrUTVvW6Sl1ivr2iD5zKua3hOq2eft1pOKZhgJb7JfNrZ5A6ae7KdB063N3S5sx60iuiExiFSCbemehCo3KVSRy30zK25qkVJZRlyAIuIYerP48/kmZdYnenWi9w3MzF47cC6oOC6gX0QCA9nWZDmjQTKUrZspCUlKizqgNCqyHuduqbiiwibZ1tirlnN1EUncRj2pN6WnkzxhogU1GzAFpEUM4gTD0tlEUoePWzNe2wUyr6uBO2RIxO14CYOL0EY0zk6F4vBZDbMZLxVxB04TIisQ1C+ocVLr5It34i4Bd/OG+fIsiClfkhenemTNNXTFaX7qCq/IqzwjqcjBtqZwbJuNkPhjRHPhHng4kleLuBf3MczPds62lDpIA8M2X3MBWfb+PBz2Np4sTryWoSgS5kfQ60W8gbeVUqoRKWE48SZSFdtbv3HLVp6ukXBjrN6JN1OhHuCTtzLMnV4lkgtncFbAA9xZb89LvJjaq0lmOqVMt/ir+WqKPcTFvkPEO/Eu3sjpLOdLDCtmmpxjVWUH3/QeEQ/xmDsM2sAJ50S8D++nJOBSOpSUemyIp+uslTQp5gMiPoiHyS2D9g7rWD3ixIepZ2cLP64rvPRNb4+S0LVer6l7+ZKcMnkFfVTEx3A+N/tmqxN7lYr4Aqg9P5qXc9NWuvAJZASMiBjFWKECmdI0T7Fm7Xr2OrGYW5AfAzfdqcZFPIZPUvQGpH4lrGvU3Q9ReGnGz39+oVk3e/RySQIepyDlXab2p82pQ92FCRTz+vu0iM/gs5RYFlzBF7WLbwJPiPg8v8q4TpD1inUF4uQvingSX6JQWGS+pashGuXxmsCXRXyFh32OqU9p5fSv8T1f51Uf5ZeibzJsCfB/DZE90VavjxLYeyoS9lbubDsQ7ahvj3jpOLIYfF1HA7f4K615pLWRH0PfFvEdfJf0yvpAUk1cPacLHGWEImy1rPnNqqa0pgd6lFS71MMFifIV16E1LyCXH/whXommJPe3SElbimvq3CYZZTm1t+8a5NUVus3NuIqEdpDW4n5+jhwoIPJaJFylLQn4BbWlrgbyk2ldrWquVu356qlT1MkJ++LviunplKzstuLkpKtGDeenw6xB103DTEnJFsXs0+PG/FL8wYU/4k8C/szL4C/k/mnRqjao9yu2hsnKmOr+Z3JdYDNOCt1L74GEYqxp1vX+dDI0m6fyN7YPJZUC7F0F7nb5IsJSIhGjyqD+/jc6HXLyfGZyu5grm9gF1iBGNTpqwgnJMHg2ClOHrmB3FwH/zj4kXsh4Af/N3oRnZaU2O8mMDdQXiqgh0cuJXxlpJtA3vfKI8j36WkEjo7GkagTsEYvx+/RbahGXwokf4IcotlgfgoM2AkfHIXSOoKx5HK7OqgsQM3CPYGmLe/koVlRncMMY1jO0BsYQYDiLFTTZxHAJN9Y6/B7HJWwfQ6gIh4YvP+0fQz1nmTuOxk737hHsfdx/njQUWRiWEQpgOWGowBICWkuvniiux83w4ke04kbx81gnoE6AS0DNM1jtxo+J7iDsjfiJJeentPtp/IxmZAFbS2tOoj98AU1VGby4hdAeesBWf7OlPoOjY+gh+KPoqy7JQMsgVeuodtDsCSz0OCYZTjI6LU7VOgKjeNk47un0OEbwygxeVVsScL8mg9edhdP9xmG4A+777a+3DINzv6221FPqIbkPekozeHet4CnlEjN4L5GFDIazaD7E0XhKpr2xA/Ppdy3hX0ez9fCgEjegigLsxzZUYy8COIIgTtCD6hRR76Yn2L3YiPuxCcPYbHlsLUqfhUfA4edQI2ChgJ8/yx+yF+buoq/n+MvtDNFynOjEL/ErO1OqCAhPCvcoPlI1hkcYMvj4RVwEzs9Im+30eKaLoL3vPso4B427S/yOTQ9CpN/y03eQO4q7bxrHBGXSpdZAieMx5yg+lcHnAv6KEn+Fo3tTdwZfCAhVk9TyDYEMnqL5zPTYSTeuXZQk9eSWBjI1TO+zRsvYhShqY5c5O9nEzSpi1MT4CWkDG6a8LqZxn42ipXpZBl/1T5SfPoel1f6JBbh8DmULcNcwShfgTmvNoom0WO68nQg0sX4JIaXSU9PgVpLRoJg4KWPnYh/Fqonyt5mgtiCCVgvgejguUwiLmYVvAjROXOZ/iMkSCPgEKyonIb+eqtdVloeBMvc3RvGtR9E0s2YXk02/sXD8Fr+j0UnU39P/v+LvltOK6UGg4h8oo3uPin/S+C/8B/+D5/9QSwMEFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzfU+7TgMxEJwN4ZwcCYSClgoQNLjkA9DxKkAiEr1xVpYjy3c6+6Lk1yj4AD4KsRcQBQXbzI52Z3b24/PtHcAVDhUGhNMFr7RtHEedQ9LPHGqz8NFV0fnI6aRaN77dKAwJs6VZGR1MdPrpdck2E0aO84sJHRN2zi8eCGW1ttxkX8ekMCacbTWJbdf6vNG3HLk1Yf7Df5dFOK+71vKND+J19DfGZW8j5x455bs6ZYV9wvH/0QmT+yjnroNJqafF9y8FQdKiL5KvdlEIV8KGgiOZlNIPsIfJFqc4ECzRq6aYFeMvUEsDBBQAAAgIAAAAQQCOaaeyihAAAFoiAAAkAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNztVkJfBPnlf8/W3hsebhkQjAQEASCLR+ChISAcTiMEwy2oZhA7CSEsfTZFpY0imZk7JCQO6RJ2jR3IGmbHglpSFpIsGxgS9J2N+12u0f36t7d7XZ3u3f33m1z7HujkWzLMrC//hZ+nuP73vG9+73Rdz86ex7AGhqZhsy/Ii88mKahRIeGUoLvgDFgBO1ITAW3pJKGHTHjhDKzp0OFzHjYIlxeta26dTJQgxdelGvQdUzHDMKisBoIhhK9Kh60o1Zwl4qaRjgS722O90biiumUrI/EI/YNQrAQueo9XszCbA0+IVhBmOUARY14b3BH9wEVsgnFVdV7SnEZAWXM/HId81DJhw2ZsUTUiMQZwtc6htVhJ5l/g8i7QMdCXEHQbLPdiJuWQ2qbEFmsw48lBG/CSFnK3aRtGq4kzHZopexINLjVsPrajIQXS7FczncVs3LFcPZ5jyUQglU6qhFgVqy+nkgvU5uZB6ehlrDeTPYGjYQR6lPBfqOn3wiyFDEzHrRUKJWM2ENBy4oGt6geIxW1O6xoRo03GiHbTA55UYPZwiyoYyVWMTOV1fINrb8I4QahfI2O1SJgWUaCVFJ5cR3WaLhex1rR4jjLdAxZtooRSuOsud1sUDlVg471otMyPkOoX4U32RrY7pUTPaQpqcIqbkeMqFWKjewWfK56O5mybIuPouqjZsjxjHJsRpOGLTqacSNh+gRlsiF7Fdv9qqrWfHdpqJ68JC62VUcLtvGRbTPjIYQ5VdWT/UZD60RRneVytGOHhp06PoFd2eiJR8xgTySqgjsNu49QZPYQGqomk7x18pLLeAKFBmGyW8fN2EMoZ/lu5J12I6YIc6umRNjqxXZ06ujCrSyc4tjdG5HTXFbgINVdpbidY1ZU3q+GMgoPqaQd6Ymw1vm5j+NJwx2Euqn8KeMdQXsooSw+hWUdNJNhOYOhoxshDvgoe6WcgGOtRTaUjh6wususVLflqn5uVUtLAeWLG0V0HJD4LkkkVU9kUPJNVEcMnJ88thrMt/pEhY5fKgX7yawJsvKDF41I6rDAhDxJZYQJwYL0pnRbPmUjBnQclFOWGym7z+QAiyhLSA9JmriLsLYAzUtZyWSTu3Xcg8OsA0slBxQfccEFjiMauk/H/eI2GussZRlRLx7EQxoe1vEIjhAqJjqPOBYnjRlhFVW2aulpHoxw+I2l6IleVt2l4ZNZGrzTsqN5MKQSEqQaHmdzTOUq2+UlB1uKTxEWh4x43LT9oni/3af8MTMVt1XYz3UnqWxW4WN4UlT4GULgwirc3Zc0DxrdUdUg1eFpFifKUqi4StbHOWjqy/AsntPwvI4X8GI2pJ0E0sopJspR5dm1Y8fuXPEYt9UgbntMx0t4mS1smzcnEirZZFhqzPfGQxfwPS/24XM6Pi8ZZ9qAEU0pcY4v6PgivsRmjVitkX6mtqjqAnat7hLLvqrjNRxnKkkW7eDFUPYIyld0vIETnA2yFXKKbLBHw1sskbORKxM3iQaNaIf7Ps7UXyPMHyOyi+3GiT+378UpvK3hHR2nReiKMcgcCJdbzmptyrKMXiUqTusYwSh7raOhHT0XT+g59W7HWR3n8EuMHLGaYwl7yEk4XbJzXse7eI/VrO5MsVbypM9S7Srj8vZNHd/CLzOqmeJ8cFlr1sd3MhubmSkj1uDj9ul9Hd/GdzhCYka/ajLjnC0lzfKTZRtxiZ3rLyngC8ryXfyahu/p+HUxWkWBI7CQCXmLxkW839TxW/i+E+ts3ZBTHpqaClD2gfC+ht8lzJsY1jsSKr7DtdqD+H0dP8AfsKMfZIOrbHG8vWAuGMekqc9IdrCGVTyksiWuAIfCpa4Uf8QBKxv1EbPejiXCkaS0G3+i408l00v525k0OezsIR+K8EPRvyP9X+j4kZQ6Lys+aTvFrhQ/5mCOm3FVir/mxktSfiga4aCol+wskfcTHX+Lv2O6Tm+yS0KJbbb4QrHUlQmmf9Dxj07fkM0uXvwzfqrhX3T8K/6N7TWRwlbTyaReIzwgddWS5H1Nfss4pV9ksgoz4tL+H/hPDf+l47/xP66qxrb5OGwqbqHN5LjmwNlucdeZws/xgYYPdXwkYeKbDMIu1GdY7VxTGZagE1GRKNIpshObo1wj1UgenaZRCYvoqHK7UgmWd+WFNFm4yjVSqU5lUkOnOW0Hp0wql9R/gls/mq7TDJrJgZmQwLy+QABfUucnbGbr5BM2xZnqT3N0uozmii+MdT6SeVz0XCaU7eAt165c2zQG1+CleVSp0XymSQt4Vpgo9U5pindNmQkuTDqfPyeAAV7froYcrldwE0SLCPVVU8MV6oLIz+1DXpM9TnJLtL1Upyulyy5Jqpg5oLy0HOc14mFg6cXPzcBUpVM1BTJh227am3rYw2RUGu+YWzLqq6U6jep1CtLKCW69xbFCmW22ZFKqZO3xA6i7zEmtGO9zYNI1Oq2ma2XiSiW5NjLCRkb4xcYgWkPXa7RWp3Uy8MyexJ1PzBI2J8xQX2ZQ5maN1uvUSDzolEesnaluThN9EvTU5aWNtEmjzTo10ZZsnXVMEzPiXAFjfGhOB9lH9xAcz5L7oobdYyZjbZuVEe+QJpD16XcVMjiBwBhEg0ZswwWTQDKxIJOEj4fiH3qpmcrLaRtt16hVpzZqJyy8EF1ODRFrl+qVBJgU2fxVk88xxoRLq1DfqdMniGelmal40sV1aF4cfY9G3JYtmgTTwSYIG8mwQ8aHabRHp710CydD1tgeaSEILfmJKP+LxKTOPh9gWfNgIsLOoFEXYfklwXqpg27j1EW3F+5gxlfNKI9MLKJo6A6d9pPBs22efnZNRWJKjU21m3Fbrs8ahQoZeVtbrjnzoUTiqoZ6dOolGSC5IeeYbHIKaS5UJMomJ5mWqSraYDCubCfmOjpaMxRkXqEDOvXL1x4tkYkYYRzTKU5mjnHG98Yxri/EeGo28gHhvNBN6mSR5JOkyn7akLGhKfuhZvaENNWhpMzV0IBOB2mQfSs7PHL3O6lEcM7tkD0H4y6dDgmGdyzRyvI9Oh0WUaeFoqalNLqPcN1Fs5T0LcH8/MSHaW3p2N3c3sxhNT3be7qOX9YR6Y0bdkoOeu3EfmP9BTtT18FuaODS32SGlXy5Yp7tqVi3Su4WTTEzDr1QP5Ny31dUXZRD4Ab2clZGzsHkW6BywkVatD4zFQ1vVrtUdyoStQt9VusaK/v/R0EEdXm+UQvgisjeDjOVDCmZiNlD8uO7XnA4s7cri+cWUQhLMWuzabJ5k0aiTfHsH7ZmltCzXnqOntfoBe5TiafNZWPMIvEBs1+5PDOjQ86eL453aRcwQ3Qrpzoe0pe1mmZ/qlDHOBXi7qGEKgB+62RFVU8m0WREox3cWXLXcIxw495Nu9pb2m9a5ycOLX+/tHr+iG35x7UPtf5uFZJvqM40n5ni/RHLn4qnLPEVxi0lnqI9VEbeUvocYYmTTuvG0ahzPlqocN3AqnqyB+1SeoVQ5/Dk/tRv+J3RV4Un8uWZMRL2yxQaFR5fJDQ6sVTvfDNJrpMvVI3j+hRWTzISsmrl40BjtkmpzXb1jcRW/LKXXqXXNDqu0+v0lWz3M15BrUasO2wwKaMna8Py2Pi37/3/W/TSNzMsL4x7IS+YhStmavSmJOy3dHoMV5TS1whrcm7BJk8qsXbc9Mcc9fq5aXE8YZyp/GaPn9gPuI1oibOqnRLo/DSQqZ4avcPxekla02jYbQymBmW6GWCsgnz4JboXZZhP96OSnx+Q30LwFHzy/d95rkaA1x+UZ3qI3w8wnKyvZHy534PDzn2eu74+gyc9H99lxp6OCqbwML+t4OaU+F4emAMaRfEIyk7xK9EjfPUyMlDD91q+T8cMF2kNI8lORWAEMwO+OcOYG6hJY/4wFo0hS+cG1PP1KvkBgN9X8jlW81uREKGNXL7lt55vBs5haWfNCJYNYwU/13SOoG4Y9YHTzt+KNK4OjOJaflykhrFOlnwbzmBTEdpqv41S35zjmFebxk3FX8f2UbSdQQfhDPYS2ut8G9K45SjmODi3OTjfwL5j8JwK1BXXpbFfAPaH0wgPo49ZN3YGfLel0R/wmXI9jb5R3HkaqREMDuNQII17R/HA3uOYvc5zDo91+p6o9Izg0++eYg0ewUm8g0dZNpH9Rszm61roWIfL0YClbIN6HurX4Qb+vwFN2IhObILNFf8ImvEkY7yOrUxjO1NpwTC28Ulb6QhTmYeSD+R3hVm7NWz/APP5isMaHp3uegDzlHnfNc1q1rfYc6Gc3vcUiycPfPOImG/jmTSOnszZqMSB3cEUYoi7FKr5TYw7W7RW4yjtPexL47P5aB1YKvOMi/YtZixoNwu/91GRMdk6JXZ79mWUijlPiiEzNhTNttbww6E0XjnG2+w/X2ZXSuP141zO5fXkKIb51UFkh7uS9bWFNZy5v+nev+pq/CqOGGAvFuIW3ulip72V9X4bw9zBULezjvdhJ/a7Gp12uecDLNLQ+DFKQRr7J19OlbMAb+CEK9B59s5ivsf4KGeOYgafY67z5DklK8ewqCaz9PVjqHgb3xChas7iV4A0fjVQwzGRRcz5jV8eHbhZ3ln+NH7jLH4bYMf9nVH8Hu972sSV1qIP/TlXygimOHx6sAy9bOAIQ0TZCWIMl2DIOL/d6QhWjhLfkrkLN7N3SNzfjz2uLKtYFjFZpe8PR/HHHo6UzmI5x1n8GduRoybftjajv4bjbqg+nglVmpV1qj8/irm+v3TC6q8cD3G0oHlYhOJGx6oL0/ibcdDiCytY+r8fxT+dwb9LcJ7BzwhHsYAfPiZ2se3rPA5mpSdNxcc//pFkBcHixMCRfNs57OusOU3aCHnPkF6MvXU+012bVZOmilG6fJQWju1W0OLMNofvGMqGM7SkCHvdLLPOU+nhNHC14DuuSBVpWnYMi7PmdBZWpKmGXfEsrcqYttIj2YkNfOiUE4CitW2Qb66DWI4hDvS7ONAPsVXu5pV78ASn4zdwL97FffgOG+X7eAA/wIP4CR7CT/EwV5mHyINHyIsjNBOPOpasRMni4o30Ia5ix/z5z+D/EC9oYMPW0Cd5W2L8TQ4/LnAZE+FqNpgYbm4gTVfvzQkjZ0/TdW/lpfTH2ZxPTKDUn6sIP+Y9ydypwGlqOMYEnXiemTOmkz49w9Qg5mwdpQ1t56i5s+Ys3QSM0Nb22roz1FLElvXK044i1J6jjs7AWbqZCwZ1jtCtvLyPrXEcc9pY0TW1jnLDjnLF/5djP0LU7Wq2nr0aXP4W4GkugM/w7nOcop7nGvQCJ8wXGfYlhJhbGMfYa192tLcE0+bjI9RyqtRom0bNH2M+ijjMJXeSRt1SY3lkdCW+kuX1ODWQdVezsC5NKj8eXuE3HvVchAAnBkkNHNoUySClKXoyT8mvMtHXsIQepydcI13nptYKcfQVZyhRhGzUvJlzpQzDE44g01A0e2O21H+KqfNY6NLyM5gAlgr/NN2Zf+KTLtaneZXHQvfkeVipfKxhfjs0FfRQPvRZlu5wznFWu9DiKvXvwyu3NN09FiQZtbzLbcR7jnTceczgNvtJB+Az9FTGHamTnuanldDoGX476lxfcq6fda6fd65foC+hmN6gE/wn71+lk07TUUSd3PydKimjt+k0pVH5v1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAB7jy50MAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGcAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQb4AAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAAAAAAAAAAAQAO1B5gAAAGRldi9jcGdlbi90bHMvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BEgEAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBQQEAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAN3o4jCWCgAAkhYAAB8AAAAAAAAAAAAAAKSBkwMAAGRldi9jcGdlbi90bHMvQ3JlZGVudGlhbHMuY2xhc3NQSwECFAMUAAAICAAAAEEAQUloigQKAAA5FAAAGQAAAAAAAAAAAAAApIFmDgAAZGV2L2NwZ2VuL3Rscy9Ib3N0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAAAAAAAAAAACkgaEYAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBRlVvbSgkAAA4SAAAXAAAAAAAAAAAAAACkgfkoAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAAAAAAAAAAACkgXgyAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzUEsBAhQDFAAACAgAAABBAI5pp7KKEAAAWiIAACQAAAAAAAAAAAAAAKSBojMAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc1BLBQYAAAAADQANAHgDAABuRAAAAAA=
---
# Source: cpgen/provisioning-watcher/configmap-watcher.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: shop
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9091,shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9091,shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9091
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
    bootstrap.servers=shop-kafka-0.shop-kafka-headless.released.svc.cluster.local:9092,shop-kafka-1.shop-kafka-headless.released.svc.cluster.local:9092,shop-kafka-2.shop-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/shop-kafka-tls/ca.crt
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "8b4694d2f2c0e393b5d9f59cb72ced7d"
---
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"5deb6756b71f8686","owns":[]}
    }}
---
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: shop
    namespace: released
    security:
      mode: strict
      networkPolicies: true
      restrictJolokia: true
    zookeeper:
      networkPolicy:
        enabled: true
    kraft:
      replicas: 1
      clusterId: eojffXEiJXlsuG6QB6v77w
      listeners:
        quorum:
          port: 9090
          tls:
            secret: shop-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=shop-node
        controller: null
      listener: quorum
    kafka:
      listeners:
        replication:
          tls:
            secret: shop-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=shop-node
        internal:
          tls:
            secret: shop-kafka-tls
            reload: true
          authentication:
            scramSha512:
              secret: shop-logins
              perComponent: true
      authorization: {}
    schemaRegistry:
      enabled: false
      tls:
        secret: shop-schema-registry-tls
      authentication:
        secret: shop-schema-registry-users
    connect:
      enabled: false
      tls:
        secret: shop-connect-tls
      authentication:
        secret: shop-connect-users
    restProxy:
      enabled: false
      tls:
        secret: shop-rest-proxy-tls
      authentication:
        secret: shop-rest-proxy-users
    ksql:
      enabled: false
      tls:
        secret: shop-ksql-tls
      authentication:
        secret: shop-ksql-users
        clients: clients
    controlCenter:
      tls:
        secret: shop-control-center-tls
      authentication:
        secret: shop-control-center-users
    gitops:
      runner:
        tool: argocd
        image: registry.example.com/cpgen:0.4.0-runner
  staged-settings.v1: |
    kafka.clientListener=a1aaebe5
    kafka.config=8cd268a7
    kafka.listeners.internal=80b09afa
    kafka.listeners.replication=aa717987
    kafka.storage=a5aad8be
    kraft.clusterId=43ddcda0
    kraft.config=addbb971
    kraft.listener=e9c494d0
    kraft.metadataVersion=0fc9e981
    kraft.storage=3a66cd4b
    metadata=b3a8ee7d
    nodes=1521738b
    security.issuer=a6336ae0
    version=2a121b08
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: shop-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
  ports:
  - name: quorum
    port: 9090
    protocol: TCP
    targetPort: quorum
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kraft/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: shop-kraft-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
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
    cpgen.dev/platform: shop
  ports:
  - name: quorum
    port: 9090
    protocol: TCP
    targetPort: quorum
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: shop-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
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
  name: shop-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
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
    cpgen.dev/platform: shop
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
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
---
# Source: cpgen/provisioning-watcher/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: shop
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
      cpgen.dev/platform: shop
      cpgen.dev/cluster: watcher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: watcher
        cpgen.dev/platform: shop
        cpgen.dev/cluster: watcher
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "8b4694d2f2c0e393b5d9f59cb72ced7d"
    spec:
      serviceAccountName: shop-provisioning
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
                  cpgen.dev/platform: shop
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
            cpgen.dev/platform: shop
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
        - name: CPGEN_STORES
          value: ""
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
            cpu: "100m"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: shop-provisioning-program
          - configMap:
              name: shop-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: shop-kafka-tls
              items:
              - key: ca.crt
                path: shop-kafka-tls/ca.crt
              optional: true
          - secret:
              name: web
              items:
              - key: password
                path: web/password
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: shop-provisioning-index
          - configMap:
              name: shop-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: shop-provisioning-watcher
      - name: secrets
        projected:
          sources:
          - secret:
              name: shop-node-tls
              items:
              - key: tls.crt
                path: shop-node-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: shop-node-tls
              items:
              - key: tls.key
                path: shop-node-tls/tls.key/ssl.keystore.key
          - secret:
              name: shop-node-tls
              items:
              - key: ca.crt
                path: shop-node-tls/ca.crt/ssl.truststore.location
      - name: tls-agent
        configMap:
          name: shop-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: shop-shared-scripts
          optional: true
---
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "9e66f7eb"
spec:
  replicas: 1
  serviceName: shop-kraft-headless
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
      cpgen.dev/platform: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: shop
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "8467e21702dffa4685ea50131fabbab8"
    spec:
      serviceAccountName: shop-kraft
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
                cpgen.dev/platform: shop
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: shop
      containers:
      - name: kraft
        image: confluentinc/cp-kafka:8.3.0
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
        - name: CPGEN_CLUSTER_ID
          value: eojffXEiJXlsuG6QB6v77w
        - name: CPGEN_FIRST_ID
          value: "9990"
        - name: CPGEN_JOLOKIA_PORT
          value: "7777"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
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
            port: 9090
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9090 && { [ ! -e /etc/cpgen/live/last-good.sh ] || bash /etc/cpgen/live/last-good.sh; }"
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: 9090
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /etc/cpgen/live/stop.sh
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
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: shop-kraft-config
      - name: live
        configMap:
          name: shop-kraft-live
      - name: exporter
        configMap:
          name: shop-kraft-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: shop-node-tls
              items:
              - key: tls.crt
                path: shop-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: shop-node-tls
              items:
              - key: tls.key
                path: shop-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: shop-node-tls
              items:
              - key: ca.crt
                path: shop-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: shop-kraft-tls-agent
      - name: shared-scripts
        configMap:
          name: shop-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: shop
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
  name: shop-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "9811db16"
spec:
  replicas: 3
  serviceName: shop-kafka-headless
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
      cpgen.dev/platform: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: shop
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "4656d99b857441ea8a30532618adc074"
    spec:
      serviceAccountName: shop-kafka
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
                cpgen.dev/platform: shop
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: shop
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
        - name: CPGEN_WAIT_CONTROLLERS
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
          failureThreshold: 302400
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: shop-kafka-config
      - name: live
        configMap:
          name: shop-kafka-live
      - name: exporter
        configMap:
          name: shop-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: shop-node-tls
              items:
              - key: tls.crt
                path: shop-node-tls/tls.crt/listener.name.replication.ssl.keystore.certificate.chain
          - secret:
              name: shop-node-tls
              items:
              - key: tls.key
                path: shop-node-tls/tls.key/listener.name.replication.ssl.keystore.key
          - secret:
              name: shop-node-tls
              items:
              - key: ca.crt
                path: shop-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
          - secret:
              name: shop-kafka-tls
              items:
              - key: tls.crt
                path: shop-kafka-tls/tls.crt/listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: shop-kafka-tls
              items:
              - key: tls.key
                path: shop-kafka-tls/tls.key/listener.name.internal.ssl.keystore.key
          - secret:
              name: shop-kafka-tls
              items:
              - key: tls.crt
                path: shop-kafka-tls/tls.crt/listener.name.internal.ssl.truststore.location
          - secret:
              name: shop-node-tls
              items:
              - key: tls.crt
                path: shop-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: shop-node-tls
              items:
              - key: tls.key
                path: shop-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: shop-node-tls
              items:
              - key: ca.crt
                path: shop-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: shop-kafka-tls-agent
      - name: shared-scripts
        configMap:
          name: shop-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: shop
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "100Gi"
---
# Source: cpgen/provisioning/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: shop-provisioning-958006d49f
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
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
  activeDeadlineSeconds: 7200
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: shop
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "0fdbc1f157df390c2e8506290a526f56"
    spec:
      serviceAccountName: shop-provisioning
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
                  cpgen.dev/platform: shop
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: shop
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
          value: "5deb6756b71f8686"
        - name: CPGEN_SECRET_KEYS
          value: shop-node-tls/ca.crt shop-node-tls/tls.crt shop-node-tls/tls.key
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: shop-provisioning-program
          - configMap:
              name: shop-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: shop-kafka-tls
              items:
              - key: ca.crt
                path: shop-kafka-tls/ca.crt
              optional: true
          - secret:
              name: web
              items:
              - key: password
                path: web/password
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: shop-provisioning-state-0
              optional: false
          - configMap:
              name: shop-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: shop-provisioning-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: shop-node-tls
              items:
              - key: tls.crt
                path: shop-node-tls/tls.crt/ssl.keystore.certificate.chain
              optional: true
          - secret:
              name: shop-node-tls
              items:
              - key: tls.key
                path: shop-node-tls/tls.key/ssl.keystore.key
              optional: true
          - secret:
              name: shop-node-tls
              items:
              - key: ca.crt
                path: shop-node-tls/ca.crt/ssl.truststore.location
              optional: true
      - name: tls-agent
        configMap:
          name: shop-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: shop-shared-scripts
          optional: true
---
# Source: cpgen/provisioning/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shop-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: shop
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
        cpgen.dev/platform: shop
        app.kubernetes.io/part-of: confluent-platform
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      activeDeadlineSeconds: 7200
      template:
        metadata:
          labels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: shop
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: shop-provisioning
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
                      cpgen.dev/platform: shop
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: shop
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
              value: "5deb6756b71f8686"
            - name: CPGEN_SECRET_KEYS
              value: shop-node-tls/ca.crt shop-node-tls/tls.crt shop-node-tls/tls.key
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
            - name: shared-scripts
              mountPath: /etc/cpgen/shared-scripts
              readOnly: true
          volumes:
          - name: program
            projected:
              sources:
              - configMap:
                  name: shop-provisioning-program
              - configMap:
                  name: shop-provisioning-shared
          - name: logins
            projected:
              sources:
              - secret:
                  name: shop-kafka-tls
                  items:
                  - key: ca.crt
                    path: shop-kafka-tls/ca.crt
                  optional: true
              - secret:
                  name: web
                  items:
                  - key: password
                    path: web/password
                  optional: true
          - name: state
            projected:
              sources:
              - configMap:
                  name: shop-provisioning-state-0
                  optional: false
              - configMap:
                  name: shop-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: shop-provisioning-config
          - name: secrets
            projected:
              sources:
              - secret:
                  name: shop-node-tls
                  items:
                  - key: tls.crt
                    path: shop-node-tls/tls.crt/ssl.keystore.certificate.chain
                  optional: true
              - secret:
                  name: shop-node-tls
                  items:
                  - key: tls.key
                    path: shop-node-tls/tls.key/ssl.keystore.key
                  optional: true
              - secret:
                  name: shop-node-tls
                  items:
                  - key: ca.crt
                    path: shop-node-tls/ca.crt/ssl.truststore.location
                  optional: true
          - name: tls-agent
            configMap:
              name: shop-provisioning-tls-agent
          - name: shared-scripts
            configMap:
              name: shop-shared-scripts
              optional: true
---
# Source: cpgen/runner/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-runner
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: runner
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "-1"
automountServiceAccountToken: false
---
# Source: cpgen/runner/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-runner
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: runner
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "-1"
    argocd.argoproj.io/sync-options: ServerSideApply=true
data:
  format: "1"
  version: "0.4.0"
  id: "20a6a06ada"
binaryData:
  parcel: "7Vxbb9s4Fv4rhh4Xjddxbo2BfUjTJttB02TSdneAyWJBS7StWiJVSnKSBv3v851DUpIvmaSN0wQz6kstijw8PLfvEynlJii0ToJBIMxYh1HwIpiJpJR5MLgJRtqkoggGm3VjoEQqB518orMLRb/zTIRoMDKRIpfRhcoSUdDAwYXqdGbS5LFWg87L7la3d6FyGZYmLq75ZqojElWYOCwu1NSIUcHtRmZJHIp80NmkyzAp80Kat9GgI/Xn0ei3N/EvvyV5ebz766vd2d7eJcSGE5mKczmOIc0Kl0oME4kxI5Hk8kKFWikZ2gkW7xmZF2dGX60eOc2/JCtvFDqLw9ypPCpVBI1vvl2oMsequflSDvn/TkeUxUSqAssqyB62sdPJQyPSDxOxs9mv2tAqQyOLAQ2vG6fyetDJRJ5fagMzs9AwsfPQv40O60OuYF3qkTqThqetO9sB/4UrsA66GMYqitW46tBwLWsxjiHdrbWEJY3rScEz6NjYsS1xKsYcENYZXXkl0iyR3VCn/wyzsVSDXne729uwYi4UIi6SI1EmBcfctBxKo2RhI9DFD+Jus7u1h64uGIKBKpOkunytUxFTL3fdTXQoEnTHIia277cXgY9MEiyjmCxCQ3Salgoxyd0LEYlCePEIQ4mYrSTw2lgxvzwIwLgMtz+w03Dz9//ZhjON4dTh7ei9RnzJHAEQQIpPApIT53lZL0deFUa8J9NbMaE4ljASO4/TEIGnPxqsEWMhSQqTxEgNFkJ6oQ22Q4RMefaYBBWmlC+gsE20X3SipzFWSM3o3rQ9DBTKlLR0+mQm1qTpYYK4842QpEsTkmhnJT0eI3bqRWTaNHyUiKFMqs5CKV3YaKxm0dG7uT5oOFjuJtWs0QHmZiMealXAbFVA4BKhIM3K+1jvV62nUiIjOApsRnsbVdFmZbG3rbMznSMBvLsLgcXSjyhGOEB2QG71ZSsYbMHH6O1G24C6CfL4K66Dzd5xzIHcMGmO6hlihPWgNxj9njMXN4SwfH6C0glZ51JEnMSnKpQQKjPUQcQL6jnXKBKmoevTTE420UmiS4pWWARxLMdkwnO0ImA+ZTANjcyEKVw69ti5J0LBeDYSgzMBmYlMrI2r2CO3fAEm2dANsxJd+zu9lLolcRrb9lSm1m2bWDhpNJEi8yv/PEtPM7c8TjetRjGZC/3s7yOj0yqx2Tw+1m+CRM6gFNL7/dEpFkF3qiT0yBlw7PHN7c9VDNYZshSCdCMY7G/3trHYMvFJZquXT86bYKJ53WyC2GA4BbZigM5Q/6WxbQqe+jDn3kInHgzsmsVoFHP1q+ZZlfOZ0UNr9LyAs0qYcEl1EhOL5LVMxDVspoFB1p8SEilfbcsOlIhTiahoNo1EnJRGfpzAwxOdQOguhk6EiqBvpZtByCG5Sa8fnX4TTfeaH0m8OH0Sz1COHzT7vVe/ODv5Tpo0Vuy8Y4NgOFuQ3cd86EB5WetAM0ZxbkoO9FdlNJYcQQv6p+LqkxIz6EHNGLaAJAxWC2NGSA4KoruqRqO+u8u56k5tYEwzYC2n1e2i6o4HYahLmwrEVGw1Xpo4pT4fUe9RWHw9ZBRh7FQzym6bBTOdlIy6rEwcyVD4VCbPHnpUqZewhC+oR6U6yN9rda41rh3sUtsnaE2R14ODuOHYaEoh2zJaeXkI949lxSFOWepJnKOshBMsNpcwQZqBto5icthNUFxnXJaxZkTYa4vrXPNuB8UbMIpEX56ZeAYpY/kmB29ydIMtRhwkE8M4QXjbAhAZDV1/Dw7evQvI9ZSTpyq5Jv2OICS/BgODWZlf4D7z+hXR8zCw/VJqU2IWqkdg1Q3u9p+KMhLOU+0FUSMWxdqTKQiUanriJYH+2Nrb26cSwSFIVkbtp2nwwLNB5XSD7tCqEy2qtYRgYao4AMefr8lcf8vhZxRg3Dh8/69KDPzCBcWqhptODarzJRDGBRp1fUtpjIex2NDq9/f3exSjNb+oSeuTwbyFu+NSGJjkFkzbwz8Kl2fDCPotI3gejODekNxSgrVQAmpsKUFLCZ6OEojRlOHq8Z6/ATO8iRIMDZxtAjh0GUsXgBQ5Me1xRfMo+iQw+hpqQII1yRx5cSu0vmjwFWwMEYDQRhWCH/Od8R2rMPGUV/Agpq04D/AKZaVaE4ILqOsuwG/Om9d++/WsqvwQfqTNJYO9K4OPT5dgzrkt1GrqGHFrFNmxYZH+87QIB/4Kk6xYHYbWe8PLkkAfiCQymhwi6QH1VPtshlEssVlecfC/q1lmM4K8Hxq3K1tafYD6X706VOKazNTmVVX8tM8CoNCUU4wLKdhFhg3H8TVXe85SML1jInm3MR3iiS+CMXD1U3Ywgj4VblljExjWAPeS6aFO/t1s3drtUWobObRenpvL1TA6MohAp1xFmRhdFHy10zuhpJdXcHMko4+8ye8wjUqhXKa5TiRWypXZefQnM93NW2judktznwfNRU1a5HloWsEye/1tQv1HYLorqCaR3ydkuqunf/n9VBcpv4Lqbj0G1XXp3nLdluvezXXnj6ZJwrpYLtWTVSTDzrjhTyiZblAwLROMPx3Gp9g08AFEivVtT2xolAeuJkq1GzR/9w0aMtgSaD3GiU2LWS1m3RuzMDm9K0VD1whWY7LRW/eEvPA0CXDStI7GayQrsc1pdl9M893XhGXuwd/pfAey7fSew8lDoM24C3ghQLHCgzfn56fnpFkLeS3k/XzIW30m0T6otaD3tKBXvQRMg9cFe/TK5j2hjebfQAW7uvcTW2NE+7DWIleLXDR7+7DW4tbf6zA9/8Jnn2uELPowB+18Gijw3DCjgyoXGfUDHNDBOJ1jBXjDEHvDGsz+tnX+xIMCV2ecNpKmPhrqA3h6l8/+sAfw/Z98/r76zBb2vS8ic1+Lxf50FRKrX7z6B+Hzmo8U1/VA+9c8Y2zRv0X/u55bH+X1+hb/W/z/ns1aeqP9EMVroei5CdZIDG7/qm3n537VhoqZSmBxaavmE72vd9sWNfljI2SHfMdOdXPUmp7nFYKw+QVp84Pafne32yO2MGfK746Oh1EGsgyKcJEyQ+HwXbcGt27C7+yeOBXgB/KNVq/FNdf0u+Xe9rbVy+fOhKp31f76VOjeZOCRqNB954cLnpAK/dC7Vu1GSEuEnhsRoo0F/yJ44yt/W1fcV4juwn5/4AjCwgta1b6FPQJ3I3iTxSWnfZz/tUQMODeNyZDutxupvQutfB8osTHVnUKK1PvZ6FlMwOyK/kLWPIzCzb/qjDEihl2c1VM9o2qw8PZzBFvTlk6V3Xt9fr9SXKHuSBf5yHiD+8a+I+2VAybJeEx1w25+XApD75r7P77hzWY7X1KQrXxWF8klg7FT8y44vp1obL3crnH+R4XsbPZZyM87s0cywDJdF6rB6dHR3Uf2Twvdd4AGnfCuqXo/alFuy/DDynCKIoZQWixk1WcXRrDatC1pe1JxqC54yjpMKE7o+WChmamGE0wOLDyd8YMikU+GWhhuqAeiUIsRHjX+X933VH6ZACRUS1cQZyKo1Yai32nFIMfOxgr1L2KXUvaQL3LkEz3g5Qgys/EP+hZtHZWopvC40PzVFFgj976kB1f82t/v7luPVRfwtlQUYrjkjMQq6SdJRDI5t+XFNcMB/8EmBg3+814+1YEZxoC8OGfwh/bWahkXdF838ECdUdRRwtGfNnKdKIK9mRE7BA1elLyiITI6t88kXFUnMpzCdlBHhPv9cH+0t7e9Fe7JcCv49gc="
---
# Source: cpgen/runner/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop-runner
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: runner
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "-1"
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - serviceaccounts
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - apps
  resources:
  - deployments
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - cert-manager.io
  resources:
  - certificates
  - issuers
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - monitoring.coreos.com
  resources:
  - podmonitors
  - prometheusrules
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - rolebindings
  - roles
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - route.openshift.io
  resources:
  - routes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - delete
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/exec
  verbs:
  - get
  - create
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - get
  - list
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - secrets
  resourceNames:
  - shop-kafka-tls
  - shop-node-tls
  - web
  verbs:
  - get
---
# Source: cpgen/runner/rolebinding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop-runner
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: runner
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "-1"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop-runner
subjects:
- kind: ServiceAccount
  name: shop-runner
  namespace: released
---
# Source: cpgen/runner/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: shop-runner
  namespace: released
  labels:
    cpgen.dev/platform: shop
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: runner
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "0"
spec:
  activeDeadlineSeconds: 300
  backoffLimit: 6
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - type: DisruptionTarget
        status: "True"
    - action: FailJob
      onExitCodes:
        containerName: runner
        operator: In
        values:
        - 1
        - 2
  template:
    metadata:
      labels:
        cpgen.dev/platform: shop
        app.kubernetes.io/part-of: confluent-platform
        app.kubernetes.io/managed-by: cpgen
        app.kubernetes.io/name: runner
    spec:
      automountServiceAccountToken: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: runner
        image: registry.example.com/cpgen:0.4.0-runner
        imagePullPolicy: IfNotPresent
        command:
        - cpgen
        env:
        - name: HOME
          value: /tmp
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
        - name: tmp
          mountPath: /tmp
        args:
        - apply
        - "--yes"
        - "--timeout"
        - "10m"
        - "--runner"
        - shop
        - "--runner-id"
        - "20a6a06ada"
      volumes:
      - name: tmp
        emptyDir: {}
      serviceAccountName: shop-runner
