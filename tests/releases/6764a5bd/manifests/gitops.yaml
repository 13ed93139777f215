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
  checksum: "1a7f043076928a7551d5328e0fca0892"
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
  stop.sh: |
    #!/usr/bin/env bash
    # Before this controller stops: waits until the others are a majority that has all metadata.
    set -u
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh
    . /etc/cpgen/live/stopping.sh
    . /etc/cpgen/live/majority.sh

    read -r first </etc/cpgen/live/members
    hold "${first##*:}" is_voting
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

    # stop_together: waits for the second in which all combined nodes stop. A broker that stops after the rest of its quorum would
    # wait five minutes for a controller, and kubelets start their hooks seconds apart.
    stop_together() {
      local second
      second=$(cat /etc/cpgen/live/stop-at 2>/dev/null)
      while [ "$(printf '%(%s)T' -1)" -lt "$second" ] 2>/dev/null && ((SECONDS < 60)); do sleep 0.1; done
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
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
    cpgen.dev/jar-sha256: "0891c853516a08115b6af30cc15d3e8be33b86c2fb81d5983366fdb1a19f8073"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBAFGVW9tKCQAADhIAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41YCXgTxxX+x5a9sljACAIIDBGEQ7Ysi3IFLAewZQHCBy4yBuOEeL1a7MXyrqJdGZzS0CRNj6R3ekCaXimt2/QipJVtnDr0Sts0ve87ve/7zpeEvlmvbGHJBL4PzeybN+/975wZP/n8xQkAN+IZF4pQLMAhogSlDOXHpUEpmJC03uD+nuOKbDKU1qmaau5gKPZVdghwMiy0mNKmmgjWp1LSULNqmC4IXM4chgprVdWDDUOmYq1HtWTajJkpRRoow1zMEzBfRDkWMKyyeDVilvuklKGYwZgpaXEpFQ9PfhsMJQfbd9+6jWFZcx6zzRRyYSEWCbhOxGIsucII0qpqvQzOXsXkeEjeSt/sgiq7GlxwwcO9sYxU+7oaKjucqKDp4ZotG7a7sBLXC/CKWIXVDGstQYYip1OqORSUlRSJoh/1mCpLprJbkk09NcQwh7RHNYNMkxWGkA0gB2CosvmaRIU4gDUi1mIdw6JeRVNStJjDR/YFbPFkXo7jsxqsqIX1RIJiq+paaA58qBRQJcKPapJZiIncp5pck55iWOzLlRS16SSnBkEBG0S8CBsZ3PksDEKfZLQqJ00rlY7wHZtFbMFWBodmkRdlZeckYEgABX/l1d0joJZhdQGewxS0HL45qMNNAnaI2IldDPOmUfIcJlxSPM5wnS8fBcdbhwYRYW6eoBqRgaQ5JCDCsO5KvXusqCRi9nfkpKwkuRed2MOwxOxTUopXNbya7pWngbnQiCjPun0z1Gfzo6MMzWgR0CpiP9oYFsSVwaCcpBQImgkj2KYMEPqmSCeDJyc8KaVXORlsk0yKgUbJcwAxAe0iDqKDsMzCR+YNSKZMQBk25WLhVRJTbksrlMZX5NPk9pbJTaTmMDoFHBHRxX2Vp6YlK9xxTNXiTtzCcJBsqOlXhmzHpDVSkRpKmkrca1E1b1ukpdYr69og+cyrmt4Tqtnn7daTimYYCW+yXza2eQOmnuynQdOtzd0ubMetIrohMYhUgm3pnoQqNylUkct9MytuapFSWUZcgCLiGHqz+PP5JmXWJ3p1ovcNzMxeO3AuqDguoF9EAgPZ1mQ5o0EylK2bKQlJSos6oDQqsh7nbqm4osIm2dbYq5ZzdRFJ3EY9qTelp5M8YaIFNRswBaRFDOIEw9LZRFKHj1szXtsFMq+rgTtkSMTteAmDi9BGNM5OheLwWQ2zGS8VcQdOEyIrENQvqHFS6+SLd+IuAXfzhvnyLIgpX5IXp3pkzTV0xWl+6gqvyKs8I6nIwbamcGybjZD4Y0Rz4R54OJJXi7gX9zHMz3bOtpQ6SAPDNl9zAVn2/jwc9jaeLE68lqEoEuZH0OtFvIG3lVKqESlhOPEmUhXbW79xy1aerpFwY6zeiTdToR7gk7cyzJ1eJZILZ3BWwAPcWW/PS7yY2qtJZjqlTLf4q/lqij3Exb5DxDvxLt7I6SznSwwrZpqcY1VlB9/0HhEP8Zg7DNrACedEvA/vpyTgUjqUlHpsiKfrrJU0KeYDIj6Ih8ktg/YO61g94sSHqWdnCz+uK7z0TW+PktC1Xq+pe/mSnDJ5BX1UxMdwPjf7ZqsTe5WK+AKoPT+al3PTVrrwCWQEjIgYxVihApnSNE+xZu169jqxmFuQHwM33anGRTyGT1L0BqR+Jaxr1N0PUXhpxs9/fqFZN3v0ckkCHqcg5V2m9qfNqUPdhQkU8/r7tIjP4LOUWBZcwRe1i28CT4j4PL/KuE6Q9Yp1BeLkL4p4El+iUFhkvqWrIRrl8ZrAl0V8hYd9jqlPaeX0r/E9X+dVH+WXom8ybAnwfw2RPdFWr48S2HsqEvZW7mw7EO2ob4946TiyGHxdRwO3+CuteaS1kR9D3xbxHXyX9Mr6QFJNXD2nCxxlhCJstaz5zaqmtKYHepRUu9TDBYnyFdehNS8glx/8IV6JpiT3t0hJW4pr6twmGWU5tbfvGuTVFbrNzbiKhHaQ1uJ+fo4cKCDyWiRcpS0J+AW1pa4G8pNpXa1qrlbt+eqpU9TJCfvi74rp6ZSs7Lbi5KSrRg3np8OsQddNw0xJyRbF7NPjxvxS/MGFP+JPAv7My+Av5P5p0ao2qPcrtobJypjq/mdyXWAzTgrdS++BhGKsadb1/nQyNJun8je2DyWVAuxdBe52+SLCUiIRo8qg/v43Oh1y8nxmcruYK5vYBdYgRjU6asIJyTB4NgpTh65gdxcB/84+JF7IeAH/zd6EZ2WlNjvJjA3UF4qoIdHLiV8ZaSbQN73yiPI9+lpBI6OxpGoE7BGL8fv0W2oRl8KJH+CHKLZYH4KDNgJHxyF0jqCseRyuzqoLEDNwj2Bpi3v5KFZUZ3DDGNYztAbGEGA4ixU02cRwCTfWOvwexyVsH0OoCIeGLz/tH0M9Z5k7jsZO9+4R7H3cf540FFkYlhEKYDlhqMASAlpLr54orsfN8OJHtOJG8fNYJ6BOgEtAzTNY7caPie4g7I34iSXnp7T7afyMZmQBW0trTqI/fAFNVRm8uIXQHnrAVn+zpT6Do2PoIfij6KsuyUDLIFXrqHbQ7Aks9DgmGU4yOi1O1ToCo3jZOO7p9DhG8MoMXlVbEnC/JoPXnYXT/cZhuAPu++2vtwyDc7+tttRT6iG5D3pKM3h3reAp5RIzeC+RhQyGs2g+xNF4Sqa9sQPz6Xct4V9Hs/XwoBI3oIoC7Mc2VGMvAjiCIE7Qg+oUUe+mJ9i92Ij7sQnD2Gx5bC1Kn4VHwOHnUCNgoYCfP8sfshfm7qKv5/jL7QzRcpzoxC/xKztTqggITwr3KD5SNYZHGDL4+EVcBM7PSJvt9Himi6C97z7KOAeNu0v8jk0PQqTf8tN3kDuKu28axwRl0qXWQInjMecoPpXB5wL+ihJ/haN7U3cGXwgIVZPU8g2BDJ6i+cz02Ek3rl2UJPXklgYyNUzvs0bL2IUoamOXOTvZxM0qYtTE+AlpAxumvC6mcZ+NoqV6WQZf9U+Unz6HpdX+iQW4fA5lC3DXMEoX4E5rzaKJtFjuvJ0INLF+CSGl0lPT4FaS0aCYOClj52IfxaqJ8reZoLYgglYL4Ho4LlMIi5mFbwI0Tlzmf4jJEgj4BCsqJyG/nqrXVZaHgTL3N0bxrUfRNLNmF5NNv7Fw/Ba/o9FJ1N/T/7/i75bTiulBoOIfKKN7j4p/0vgv/Af/g+f/UEsDBBQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzJEV4cGlyeS5jbGFzc31Pu04DMRCcDeGcHAmEgpYKEDS45APQ8SpAIhK9cVaWI8t3Ovui5Nco+AA+CrEXEAUF28yOdmd29uPz7R3AFQ4VBoTTBa+0bRxHnUPSzxxqs/DRVdH5yOmkWje+3SgMCbOlWRkdTHT66XXJNhNGjvOLCR0Tds4vHghltbbcZF/HpDAmnG01iW3X+rzRtxy5NWH+w3+XRTivu9byjQ/idfQ3xmVvI+ceOeW7OmWFfcLx/9EJk/so566DSamnxfcvBUHSoi+Sr3ZRCFfChoIjmZTSD7CHyRanOBAs0aummBXjL1BLAwQUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc7VYCXgU53l+f2nRSKvh0ApzG9YcRlodazvYYIQwIAQIJIElGSxMiEe7v6RFuzvrnVkBdm3HSdokzdXGaYJp0sRJW+ImaY0LKwHN3ThtnLZJ7/u+7zZt07SOnfebHa1WqwP65Cl62Jn/+L7//97vnq+9dv1zALar8UUo/KsIIoBFBqpMGKhWCJ2xxq2om0jp6P5c1nITdlqhxh7u1zE7HXcUVjYcbuyevaktiCBqDZgmFmOJwvq4Ho/GMiM6HXWTTrRPJ20rnkiPdKZHEmlNPlW7EumEu1sYzsWu8XgQy1BnICQM6xWWeZuSVnokenTojI65CpUNjcercZsCanj4ShOrsJqXjdmpTNJKpLkj1D1N1e9meX6byLvWxDrcrmC4dq+Vth2P1WFhssFEGHcoBDNWztH+ojpsYJNCnccr5yaS0UOWM9pjZYLYiC1yvzt5lC+Gt841SiAMG0w0IsKjCN9wYoTclpbtM9CssMvOjkStjBUb1dExa3jMilKKlJ2OOjqWyybc81HHSUb362Erl3T7nWQBxgNWzLWz54NoQp0cFjVxF+7mYXoK5d3d3w/jNuH8BhPbRMCaggS5rA7iPmw3sMPE/YJiiWb6zzuuTilUp4ncABUqt2ozsUswreEdYmM6vtc1QL2vnmkhHVkd12k3YSWdauyhWfBerW4257gOr6Jbk3bMs4xa7EOHgf0mOnFAYfEMMKnIEU2939nQXW4ubY2zp8TEDpnowmFe2bULFqKwvKFxtt0Y6J4pqjddi14cNXDMxIPom/KedMKODieSOnrMckcVKuxhhbaG2SwfmT3lHzyDQ5scMmDiIRxXqKV8B7jSa6W0woqGeQkOBXEEgyZO4hEKp+m7JxJym9vmuEjjyWq8kT4rkI/p8wXAYzrrJoYTRJ3vo/QnA29SaJnPngrWEXXPZ7TDWzjOWTsblztYJoYQo8MnaZVyA/palyxoE8Mg3DVObsjxoV/R0NU1B/hiRgkTZ8S/qzJZPZw4J/EmaSIFxqeAq8+Va30moKVT1aCdLJshK1+CaEfWhAMyCmS1FVeIzslvXrPlLdsxbuKs3LLWyrmjNh0soR1hfV7CxOMK98/B81ZmCtHkB0w8iaeIgaOz45pXXLvAdQy8WaHe40Tr6DraeS6mM+JCBt5CsOZT5BEZFPdW420KG2JWOm27YYEl7I7qcMrOpV0dDzMrZLVLAZ/BD4mAb1eILCzgwGjWPmsNJbUX4U/jnSZ+WNxv0biVzGlB6t0m3oP3UsaE050Yo5Gvb1hAyMaTYgg/YuJH8X5yyeq0PnszkuMGPkAAvEsVw+BBUmatZL8/LgHrgwprpgXoo+QMbMX1IC7gOQMXTfy4yFE/vbO4hemEXtujHcca0WL5HzHxE/go47Qn9NHhmwesYvI6gudNfByfID76sRzFKfPoKdqTNQzSP2Xip3GJHmfnaNW3dU/ZwjEyc8lSW6m2EIuAF0z8DD7FmJuyxnSHnabPS7Dgm+NaaZdn7Lgls53zxp/Bzxr4ORMv4nKJOZZcgThkZJRMzxOdmOR/XmFJMsHkQiW1phn7WgWKqybyEt6CvGbW9QJcNSbpv2k7ratxnclW3DyWTFD3reKRYmC/YOKz+Bxd1MtHfWIxlHDDQiZzUtyvHV8w8UVx7kVePBTz/bJY/WXJSV8x8TK+SqwzgvWOOXRySylJjvllE1+TYyr9sPR1E7+CX5ULT4dkMRmfvGjCshx9+N677u+Y3kcFfAPfNPDrwvM3WMTMFPKYZOu+eZW7MOvy86nTcc4f0ee9U39LovNvK7Q2zL9vzvD8u4xrZdm/RHJH0P59E38g6b8qq1P2OJ3qj/C8gT9W2Hjze8vmPzXxZ/jzQjrttd29w67OSg3XWFKc7S/A95f4KwN/beJv8Lc0wpnLTF6u3VXwEjHe0srYn6aDKbwgQeofTPwj/klKwVyWcYoEe0jwfdZn/4J/NfBvJv5dKrG6WafzxpSwM2PHRgsVvGSR/zDxn/gvCp9wjuWG6FajkkoUQ8Z/4zsG/sfE/+LVqWLHk7WbxVeS0gb6jh4dKJbVJUteZHrNxOvkg1rXfiiT0dkOy9HToa1091yBQlWoSkMFTLVIVU1FZ29DykozbqaIGEu8qVcfAVYMlO9Y0nKH7WyqZ5+20v2SGqnMsK+NczMYTO9oMxT7nbWzthQcUeqrECpUUEJjOqgMfLlWLVZLDLXUVMtUncK6hZgrmAmnT49IyMoKuuGG2ZeZPonxWrjXm2q5Yj+zNJfO+rQez5uTHzfUSqa9WXv6aQRxKxv32IRQqVabao1ay4qQsB2X7KPQVR75ypu1WUVP+YbNnecyCZqjoWiEW25pb1CtUGy2Fqvw3MmvZKYjyWqSIgpCG021SW1m2V+GT998LOZFbL7VguPENIW5cy4lH+4p5vUQW0l6dpNqNFVENTEAsBpiVOjw8k3RWcXPZ9t713zp81w0rV3P6/v7uwscpLlWLaZqlUbYyBR8Vg6+y1R3q3uKBxdsr+Tg1rkOnv8YiazPC997TXWf2k6+WT3V9UnN1jHVw9bNCJT9WlqpJnW/qXaqNtrWVF3NwmlWkmLU75c1j6LdVLuFIjgd6mV6j6n2iqiLYknb0YbqULjvpnFS0nu0PELyMt1d/QOdvZ3szhZPFTS+4df0J0bSlpuTi947syvftWC54xvYbt480GHHtTT1PLM3lxrS2QFBiofR9WJjZOWPtzbc9ITIblo5wSgamHwm0Z67SCUzaueS8X26Tw/lEkl3ri8OJ6cLj/+jIEK6pVypc9CKyMF+O5eNaelCaSHl/t0qNMwBvdphySuAUIpl+2yb6s1amR7NtijuLK1SJ4LqYTVoqJOMsIpF3ObpwxLpcXtM+2cW6tGiPi+UmrS/scD0EENdkgGm27bHcpmFu6oZhAPsWefY/shsoBpns+iwksn+BCuFasUW+sCJvX29Xb0Hd4YVXSs8pnXGCSdcJ1xSwDSHh3RMPi95rVShhQonnHAunXPEVkhbraTV9liMWk7YCnt9DRuuGWzYPSTiYelHkkJC1Ns912j1usPsTunF20sKH0qbTcScZqmf26eqnuapsrpdUSmxoIoretywqUbU6FQ5VSpvt5UailtkZQ1PqaQ2VTr6+v+/gm59sXDkwrQLKXUZbl9qqDGJv0lT9eD2asVss72oZWowq0V5aTuc8uANsxDxFFuiqrA9HFZUK6uCrjSh9jKa9xG0kAwNxYJhyy2hZijXz/PzbyXfwmbcDfnEpdQ+1GCN2o/VfO+Ur754CSH50um9NyLC+QPyrg5yfIb7ZP4u0svzSTzlPVf587t8OhaRfC5lxbcY9eRwiKOtqOQYqI0sh5pE5QRqLnOoVBd/gyQCD5PPipDvxD7RdhLJSn1kAksjoeVXsSLSlMeaq1g/TSzZFmjh7xYyaOU4yntsw528NZmobaiCfNW+HrmBjYNNE9h8FVv53jQ4gZaraI1c8f5vzeOeyCTu5et6fRU7ZSr0wDXsrUBP81dRHVp+Caua8zhY+VkcmUTPNfQrXMMJhd6W0AN5PPwclns0pzyaL+L0RQQuR1oqW/J4VDY8Gs8jfhWjPLp9MBI6lcdYJGTL7xWMTuKxK8hN4NxVPHEJdTsDN/DMYOitqwMT+MHPXyZyb8cn8Sk8TZlE5n3UHrAD8qV1JXZiI9oo+S6+tWM3/zrwAAaxBy72knI/3odO0h8ihwPsuw/y3l3qMDmsQtWr8tV02YCBI69iDX8xbuDpxb7WjxD+FNK+Oho5EnXUiZxNnphfwOk83vFiURlVnpK7eSG2ND7Zt6maSj6zIujLqC+AvFML0h/4MKpFAS8K9AXUBYvuJr48kce7LnKZGn9fQfmX0NzN0Ycm8eGeZu5YkcfHLqL+Jfyk0DVfp4xs/D8daRZDEa48dxMh2E/gCs9n/eeP+UDeQwiBY1iHB7nST/sbIJQPcc8p7jpO2E6gBw/zbxCjeIRgvNEDbhOqVgZexXoD7a+jGmwDgvJz4bvYxF/C+B0KXSEfn3wrbPOt8Jty09BLeVx5DitCE57FXPOg9GQxApcQqGz3xF+Xxw0xWdlDq6WZnbqB04NNV/D5CXzpGn6xEidaQrY/90sE5pVJ/NokfrNk9Xf81VzJHI369ypwwveAnYHVAZroPUJeAP2VPP7wIjb4qDZ5E3+Sx18Q9ev4uwLCqwPiOU201sueoUwbpUU3HKIxxmiMcfRCI4lhvBkjeCcRfD8SuMBA8gLGcJkrX+LzK0T1FRrZN2B72C5DYEPlHvUaPkZE9xms+7o5G6BlPYuNEmsLkFJ3FZ61rYjk8fcnineXq+bxz58piy5Zwu/M4NRaDE6vc02CyLvJ5FsXPduhoS4tqsrzZEr8ramZR+WFj4D49Ev4dh7f7Z5UqueGMgabrqsaYELV9ja3XFNmBZ5DUN5CFWi+oVYMRq6rVQxpat2EWs/pO6iTS1jeQ7ibmgVitdWDWJx+F87icbVlhq2ew1qcZ4h+nAHuCe54km7+FHF+Gm8iymfxVq48w5W34F14m4fnHVi0Bq+Jmx8x1GJDGa9jDSposeLtylBbJBOwT/HB2EQoAl6kJqxN61ryqqHcv9/BEfsLnyBCLxP/XhLJq+YCUV5FXyzD/z1k+l7coXrVUV9/9/nhpF6sfes19YYKTDnAp4tGVTjwWU+QRaio2zOVkI6RO3sRn1cYyttYLefn1bbyG1/wqR7kLHsR/+ZlVDvKqT7C0e75du8q3/1xSre3aFPb/N1iRa0vIyiPvHpg2l0KsFxisvukJx3z4xIEVJ+3oV8NFCxVrVMP8W0zFqnjHJ3yfk97v4+qITbuCXWG/2WcUraXDivUOpYlmaoa9ZhyVA6rvwdQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBAFGVW9tKCQAADhIAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBqycAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAAAAAAAAAAAApIHVKAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAE83AAAAAA==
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
  checksum: a3e2b97fb51d195f78044a986119772e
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
    if is_planned_stop; then
      [ ! -f /etc/cpgen/live/members ] || stop_together
      exit 0
    fi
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

    # is_planned_stop: whether a backup or `cpgen uninstall` stops all nodes at once.
    is_planned_stop() {
      [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
    }

    # stop_together: waits for the second in which all combined nodes stop. A broker that stops after the rest of its quorum would
    # wait five minutes for a controller, and kubelets start their hooks seconds apart.
    stop_together() {
      local second
      second=$(cat /etc/cpgen/live/stop-at 2>/dev/null)
      while [ "$(printf '%(%s)T' -1)" -lt "$second" ] 2>/dev/null && ((SECONDS < 60)); do sleep 0.1; done
    }

    # is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
    is_alone() {
      local peer
      while read -r peer; do
        [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat "$@" 2>/dev/null)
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
    cpgen.dev/jar-sha256: "0891c853516a08115b6af30cc15d3e8be33b86c2fb81d5983366fdb1a19f8073"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBAFGVW9tKCQAADhIAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41YCXgTxxX+x5a9sljACAIIDBGEQ7Ysi3IFLAewZQHCBy4yBuOEeL1a7MXyrqJdGZzS0CRNj6R3ekCaXimt2/QipJVtnDr0Sts0ve87ve/7zpeEvlmvbGHJBL4PzeybN+/975wZP/n8xQkAN+IZF4pQLMAhogSlDOXHpUEpmJC03uD+nuOKbDKU1qmaau5gKPZVdghwMiy0mNKmmgjWp1LSULNqmC4IXM4chgprVdWDDUOmYq1HtWTajJkpRRoow1zMEzBfRDkWMKyyeDVilvuklKGYwZgpaXEpFQ9PfhsMJQfbd9+6jWFZcx6zzRRyYSEWCbhOxGIsucII0qpqvQzOXsXkeEjeSt/sgiq7GlxwwcO9sYxU+7oaKjucqKDp4ZotG7a7sBLXC/CKWIXVDGstQYYip1OqORSUlRSJoh/1mCpLprJbkk09NcQwh7RHNYNMkxWGkA0gB2CosvmaRIU4gDUi1mIdw6JeRVNStJjDR/YFbPFkXo7jsxqsqIX1RIJiq+paaA58qBRQJcKPapJZiIncp5pck55iWOzLlRS16SSnBkEBG0S8CBsZ3PksDEKfZLQqJ00rlY7wHZtFbMFWBodmkRdlZeckYEgABX/l1d0joJZhdQGewxS0HL45qMNNAnaI2IldDPOmUfIcJlxSPM5wnS8fBcdbhwYRYW6eoBqRgaQ5JCDCsO5KvXusqCRi9nfkpKwkuRed2MOwxOxTUopXNbya7pWngbnQiCjPun0z1Gfzo6MMzWgR0CpiP9oYFsSVwaCcpBQImgkj2KYMEPqmSCeDJyc8KaVXORlsk0yKgUbJcwAxAe0iDqKDsMzCR+YNSKZMQBk25WLhVRJTbksrlMZX5NPk9pbJTaTmMDoFHBHRxX2Vp6YlK9xxTNXiTtzCcJBsqOlXhmzHpDVSkRpKmkrca1E1b1ukpdYr69og+cyrmt4Tqtnn7daTimYYCW+yXza2eQOmnuynQdOtzd0ubMetIrohMYhUgm3pnoQqNylUkct9MytuapFSWUZcgCLiGHqz+PP5JmXWJ3p1ovcNzMxeO3AuqDguoF9EAgPZ1mQ5o0EylK2bKQlJSos6oDQqsh7nbqm4osIm2dbYq5ZzdRFJ3EY9qTelp5M8YaIFNRswBaRFDOIEw9LZRFKHj1szXtsFMq+rgTtkSMTteAmDi9BGNM5OheLwWQ2zGS8VcQdOEyIrENQvqHFS6+SLd+IuAXfzhvnyLIgpX5IXp3pkzTV0xWl+6gqvyKs8I6nIwbamcGybjZD4Y0Rz4R54OJJXi7gX9zHMz3bOtpQ6SAPDNl9zAVn2/jwc9jaeLE68lqEoEuZH0OtFvIG3lVKqESlhOPEmUhXbW79xy1aerpFwY6zeiTdToR7gk7cyzJ1eJZILZ3BWwAPcWW/PS7yY2qtJZjqlTLf4q/lqij3Exb5DxDvxLt7I6SznSwwrZpqcY1VlB9/0HhEP8Zg7DNrACedEvA/vpyTgUjqUlHpsiKfrrJU0KeYDIj6Ih8ktg/YO61g94sSHqWdnCz+uK7z0TW+PktC1Xq+pe/mSnDJ5BX1UxMdwPjf7ZqsTe5WK+AKoPT+al3PTVrrwCWQEjIgYxVihApnSNE+xZu169jqxmFuQHwM33anGRTyGT1L0BqR+Jaxr1N0PUXhpxs9/fqFZN3v0ckkCHqcg5V2m9qfNqUPdhQkU8/r7tIjP4LOUWBZcwRe1i28CT4j4PL/KuE6Q9Yp1BeLkL4p4El+iUFhkvqWrIRrl8ZrAl0V8hYd9jqlPaeX0r/E9X+dVH+WXom8ybAnwfw2RPdFWr48S2HsqEvZW7mw7EO2ob4946TiyGHxdRwO3+CuteaS1kR9D3xbxHXyX9Mr6QFJNXD2nCxxlhCJstaz5zaqmtKYHepRUu9TDBYnyFdehNS8glx/8IV6JpiT3t0hJW4pr6twmGWU5tbfvGuTVFbrNzbiKhHaQ1uJ+fo4cKCDyWiRcpS0J+AW1pa4G8pNpXa1qrlbt+eqpU9TJCfvi74rp6ZSs7Lbi5KSrRg3np8OsQddNw0xJyRbF7NPjxvxS/MGFP+JPAv7My+Av5P5p0ao2qPcrtobJypjq/mdyXWAzTgrdS++BhGKsadb1/nQyNJun8je2DyWVAuxdBe52+SLCUiIRo8qg/v43Oh1y8nxmcruYK5vYBdYgRjU6asIJyTB4NgpTh65gdxcB/84+JF7IeAH/zd6EZ2WlNjvJjA3UF4qoIdHLiV8ZaSbQN73yiPI9+lpBI6OxpGoE7BGL8fv0W2oRl8KJH+CHKLZYH4KDNgJHxyF0jqCseRyuzqoLEDNwj2Bpi3v5KFZUZ3DDGNYztAbGEGA4ixU02cRwCTfWOvwexyVsH0OoCIeGLz/tH0M9Z5k7jsZO9+4R7H3cf540FFkYlhEKYDlhqMASAlpLr54orsfN8OJHtOJG8fNYJ6BOgEtAzTNY7caPie4g7I34iSXnp7T7afyMZmQBW0trTqI/fAFNVRm8uIXQHnrAVn+zpT6Do2PoIfij6KsuyUDLIFXrqHbQ7Aks9DgmGU4yOi1O1ToCo3jZOO7p9DhG8MoMXlVbEnC/JoPXnYXT/cZhuAPu++2vtwyDc7+tttRT6iG5D3pKM3h3reAp5RIzeC+RhQyGs2g+xNF4Sqa9sQPz6Xct4V9Hs/XwoBI3oIoC7Mc2VGMvAjiCIE7Qg+oUUe+mJ9i92Ij7sQnD2Gx5bC1Kn4VHwOHnUCNgoYCfP8sfshfm7qKv5/jL7QzRcpzoxC/xKztTqggITwr3KD5SNYZHGDL4+EVcBM7PSJvt9Himi6C97z7KOAeNu0v8jk0PQqTf8tN3kDuKu28axwRl0qXWQInjMecoPpXB5wL+ihJ/haN7U3cGXwgIVZPU8g2BDJ6i+cz02Ek3rl2UJPXklgYyNUzvs0bL2IUoamOXOTvZxM0qYtTE+AlpAxumvC6mcZ+NoqV6WQZf9U+Unz6HpdX+iQW4fA5lC3DXMEoX4E5rzaKJtFjuvJ0INLF+CSGl0lPT4FaS0aCYOClj52IfxaqJ8reZoLYgglYL4Ho4LlMIi5mFbwI0Tlzmf4jJEgj4BCsqJyG/nqrXVZaHgTL3N0bxrUfRNLNmF5NNv7Fw/Ba/o9FJ1N/T/7/i75bTiulBoOIfKKN7j4p/0vgv/Af/g+f/UEsDBBQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzJEV4cGlyeS5jbGFzc31Pu04DMRCcDeGcHAmEgpYKEDS45APQ8SpAIhK9cVaWI8t3Ovui5Nco+AA+CrEXEAUF28yOdmd29uPz7R3AFQ4VBoTTBa+0bRxHnUPSzxxqs/DRVdH5yOmkWje+3SgMCbOlWRkdTHT66XXJNhNGjvOLCR0Tds4vHghltbbcZF/HpDAmnG01iW3X+rzRtxy5NWH+w3+XRTivu9byjQ/idfQ3xmVvI+ceOeW7OmWFfcLx/9EJk/so566DSamnxfcvBUHSoi+Sr3ZRCFfChoIjmZTSD7CHyRanOBAs0aummBXjL1BLAwQUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc7VYCXgU53l+f2nRSKvh0ApzG9YcRlodazvYYIQwIAQIJIElGSxMiEe7v6RFuzvrnVkBdm3HSdokzdXGaYJp0sRJW+ImaY0LKwHN3ThtnLZJ7/u+7zZt07SOnfebHa1WqwP65Cl62Jn/+L7//97vnq+9dv1zALar8UUo/KsIIoBFBqpMGKhWCJ2xxq2om0jp6P5c1nITdlqhxh7u1zE7HXcUVjYcbuyevaktiCBqDZgmFmOJwvq4Ho/GMiM6HXWTTrRPJ20rnkiPdKZHEmlNPlW7EumEu1sYzsWu8XgQy1BnICQM6xWWeZuSVnokenTojI65CpUNjcercZsCanj4ShOrsJqXjdmpTNJKpLkj1D1N1e9meX6byLvWxDrcrmC4dq+Vth2P1WFhssFEGHcoBDNWztH+ojpsYJNCnccr5yaS0UOWM9pjZYLYiC1yvzt5lC+Gt841SiAMG0w0IsKjCN9wYoTclpbtM9CssMvOjkStjBUb1dExa3jMilKKlJ2OOjqWyybc81HHSUb362Erl3T7nWQBxgNWzLWz54NoQp0cFjVxF+7mYXoK5d3d3w/jNuH8BhPbRMCaggS5rA7iPmw3sMPE/YJiiWb6zzuuTilUp4ncABUqt2ozsUswreEdYmM6vtc1QL2vnmkhHVkd12k3YSWdauyhWfBerW4257gOr6Jbk3bMs4xa7EOHgf0mOnFAYfEMMKnIEU2939nQXW4ubY2zp8TEDpnowmFe2bULFqKwvKFxtt0Y6J4pqjddi14cNXDMxIPom/KedMKODieSOnrMckcVKuxhhbaG2SwfmT3lHzyDQ5scMmDiIRxXqKV8B7jSa6W0woqGeQkOBXEEgyZO4hEKp+m7JxJym9vmuEjjyWq8kT4rkI/p8wXAYzrrJoYTRJ3vo/QnA29SaJnPngrWEXXPZ7TDWzjOWTsblztYJoYQo8MnaZVyA/palyxoE8Mg3DVObsjxoV/R0NU1B/hiRgkTZ8S/qzJZPZw4J/EmaSIFxqeAq8+Va30moKVT1aCdLJshK1+CaEfWhAMyCmS1FVeIzslvXrPlLdsxbuKs3LLWyrmjNh0soR1hfV7CxOMK98/B81ZmCtHkB0w8iaeIgaOz45pXXLvAdQy8WaHe40Tr6DraeS6mM+JCBt5CsOZT5BEZFPdW420KG2JWOm27YYEl7I7qcMrOpV0dDzMrZLVLAZ/BD4mAb1eILCzgwGjWPmsNJbUX4U/jnSZ+WNxv0biVzGlB6t0m3oP3UsaE050Yo5Gvb1hAyMaTYgg/YuJH8X5yyeq0PnszkuMGPkAAvEsVw+BBUmatZL8/LgHrgwprpgXoo+QMbMX1IC7gOQMXTfy4yFE/vbO4hemEXtujHcca0WL5HzHxE/go47Qn9NHhmwesYvI6gudNfByfID76sRzFKfPoKdqTNQzSP2Xip3GJHmfnaNW3dU/ZwjEyc8lSW6m2EIuAF0z8DD7FmJuyxnSHnabPS7Dgm+NaaZdn7Lgls53zxp/Bzxr4ORMv4nKJOZZcgThkZJRMzxOdmOR/XmFJMsHkQiW1phn7WgWKqybyEt6CvGbW9QJcNSbpv2k7ratxnclW3DyWTFD3reKRYmC/YOKz+Bxd1MtHfWIxlHDDQiZzUtyvHV8w8UVx7kVePBTz/bJY/WXJSV8x8TK+SqwzgvWOOXRySylJjvllE1+TYyr9sPR1E7+CX5ULT4dkMRmfvGjCshx9+N677u+Y3kcFfAPfNPDrwvM3WMTMFPKYZOu+eZW7MOvy86nTcc4f0ee9U39LovNvK7Q2zL9vzvD8u4xrZdm/RHJH0P59E38g6b8qq1P2OJ3qj/C8gT9W2Hjze8vmPzXxZ/jzQjrttd29w67OSg3XWFKc7S/A95f4KwN/beJv8Lc0wpnLTF6u3VXwEjHe0srYn6aDKbwgQeofTPwj/klKwVyWcYoEe0jwfdZn/4J/NfBvJv5dKrG6WafzxpSwM2PHRgsVvGSR/zDxn/gvCp9wjuWG6FajkkoUQ8Z/4zsG/sfE/+LVqWLHk7WbxVeS0gb6jh4dKJbVJUteZHrNxOvkg1rXfiiT0dkOy9HToa1091yBQlWoSkMFTLVIVU1FZ29DykozbqaIGEu8qVcfAVYMlO9Y0nKH7WyqZ5+20v2SGqnMsK+NczMYTO9oMxT7nbWzthQcUeqrECpUUEJjOqgMfLlWLVZLDLXUVMtUncK6hZgrmAmnT49IyMoKuuGG2ZeZPonxWrjXm2q5Yj+zNJfO+rQez5uTHzfUSqa9WXv6aQRxKxv32IRQqVabao1ay4qQsB2X7KPQVR75ypu1WUVP+YbNnecyCZqjoWiEW25pb1CtUGy2Fqvw3MmvZKYjyWqSIgpCG021SW1m2V+GT998LOZFbL7VguPENIW5cy4lH+4p5vUQW0l6dpNqNFVENTEAsBpiVOjw8k3RWcXPZ9t713zp81w0rV3P6/v7uwscpLlWLaZqlUbYyBR8Vg6+y1R3q3uKBxdsr+Tg1rkOnv8YiazPC997TXWf2k6+WT3V9UnN1jHVw9bNCJT9WlqpJnW/qXaqNtrWVF3NwmlWkmLU75c1j6LdVLuFIjgd6mV6j6n2iqiLYknb0YbqULjvpnFS0nu0PELyMt1d/QOdvZ3szhZPFTS+4df0J0bSlpuTi947syvftWC54xvYbt480GHHtTT1PLM3lxrS2QFBiofR9WJjZOWPtzbc9ITIblo5wSgamHwm0Z67SCUzaueS8X26Tw/lEkl3ri8OJ6cLj/+jIEK6pVypc9CKyMF+O5eNaelCaSHl/t0qNMwBvdphySuAUIpl+2yb6s1amR7NtijuLK1SJ4LqYTVoqJOMsIpF3ObpwxLpcXtM+2cW6tGiPi+UmrS/scD0EENdkgGm27bHcpmFu6oZhAPsWefY/shsoBpns+iwksn+BCuFasUW+sCJvX29Xb0Hd4YVXSs8pnXGCSdcJ1xSwDSHh3RMPi95rVShhQonnHAunXPEVkhbraTV9liMWk7YCnt9DRuuGWzYPSTiYelHkkJC1Ns912j1usPsTunF20sKH0qbTcScZqmf26eqnuapsrpdUSmxoIoretywqUbU6FQ5VSpvt5UailtkZQ1PqaQ2VTr6+v+/gm59sXDkwrQLKXUZbl9qqDGJv0lT9eD2asVss72oZWowq0V5aTuc8uANsxDxFFuiqrA9HFZUK6uCrjSh9jKa9xG0kAwNxYJhyy2hZijXz/PzbyXfwmbcDfnEpdQ+1GCN2o/VfO+Ur754CSH50um9NyLC+QPyrg5yfIb7ZP4u0svzSTzlPVf587t8OhaRfC5lxbcY9eRwiKOtqOQYqI0sh5pE5QRqLnOoVBd/gyQCD5PPipDvxD7RdhLJSn1kAksjoeVXsSLSlMeaq1g/TSzZFmjh7xYyaOU4yntsw528NZmobaiCfNW+HrmBjYNNE9h8FVv53jQ4gZaraI1c8f5vzeOeyCTu5et6fRU7ZSr0wDXsrUBP81dRHVp+Caua8zhY+VkcmUTPNfQrXMMJhd6W0AN5PPwclns0pzyaL+L0RQQuR1oqW/J4VDY8Gs8jfhWjPLp9MBI6lcdYJGTL7xWMTuKxK8hN4NxVPHEJdTsDN/DMYOitqwMT+MHPXyZyb8cn8Sk8TZlE5n3UHrAD8qV1JXZiI9oo+S6+tWM3/zrwAAaxBy72knI/3odO0h8ihwPsuw/y3l3qMDmsQtWr8tV02YCBI69iDX8xbuDpxb7WjxD+FNK+Oho5EnXUiZxNnphfwOk83vFiURlVnpK7eSG2ND7Zt6maSj6zIujLqC+AvFML0h/4MKpFAS8K9AXUBYvuJr48kce7LnKZGn9fQfmX0NzN0Ycm8eGeZu5YkcfHLqL+Jfyk0DVfp4xs/D8daRZDEa48dxMh2E/gCs9n/eeP+UDeQwiBY1iHB7nST/sbIJQPcc8p7jpO2E6gBw/zbxCjeIRgvNEDbhOqVgZexXoD7a+jGmwDgvJz4bvYxF/C+B0KXSEfn3wrbPOt8Jty09BLeVx5DitCE57FXPOg9GQxApcQqGz3xF+Xxw0xWdlDq6WZnbqB04NNV/D5CXzpGn6xEidaQrY/90sE5pVJ/NokfrNk9Xf81VzJHI369ypwwveAnYHVAZroPUJeAP2VPP7wIjb4qDZ5E3+Sx18Q9ev4uwLCqwPiOU201sueoUwbpUU3HKIxxmiMcfRCI4lhvBkjeCcRfD8SuMBA8gLGcJkrX+LzK0T1FRrZN2B72C5DYEPlHvUaPkZE9xms+7o5G6BlPYuNEmsLkFJ3FZ61rYjk8fcnineXq+bxz58piy5Zwu/M4NRaDE6vc02CyLvJ5FsXPduhoS4tqsrzZEr8ramZR+WFj4D49Ev4dh7f7Z5UqueGMgabrqsaYELV9ja3XFNmBZ5DUN5CFWi+oVYMRq6rVQxpat2EWs/pO6iTS1jeQ7ibmgVitdWDWJx+F87icbVlhq2ew1qcZ4h+nAHuCe54km7+FHF+Gm8iymfxVq48w5W34F14m4fnHVi0Bq+Jmx8x1GJDGa9jDSposeLtylBbJBOwT/HB2EQoAl6kJqxN61ryqqHcv9/BEfsLnyBCLxP/XhLJq+YCUV5FXyzD/z1k+l7coXrVUV9/9/nhpF6sfes19YYKTDnAp4tGVTjwWU+QRaio2zOVkI6RO3sRn1cYyttYLefn1bbyG1/wqR7kLHsR/+ZlVDvKqT7C0e75du8q3/1xSre3aFPb/N1iRa0vIyiPvHpg2l0KsFxisvukJx3z4xIEVJ+3oV8NFCxVrVMP8W0zFqnjHJ3yfk97v4+qITbuCXWG/2WcUraXDivUOpYlmaoa9ZhyVA6rvwdQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBAFGVW9tKCQAADhIAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBqycAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAAAAAAAAAAAApIHVKAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAE83AAAAAA==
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
    cpgen.dev/jar-sha256: "9a915249220936cfb9238d6ce0118948857a8e05fc0fe5ce4c616cb305010b45"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5XLOSSwu1g1ILMmwUijOSCxKTdHLSixS0NPTh/D0kwvSU/NAYrxcvFwAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABEAAABkZXYvY3BnZW4vbWlycm9yL1BLAwQUAAAICAAAAEEAyFfaBYAGAAACDAAAGQAAAGRldi9jcGdlbi9Qcm92aXNpb24uY2xhc3OVVulTFFcQ/z32mGUcQFdRUNExXrvAsomJmIAxIoKiyxGWQIg5HHYf7MjuzDozi5poTnMf5o7kvslVlQpVwTVWUvnkh3zJH5KqVD6mUimTfsMuh2wsQwFvXr/ufn38ul//cuWHnwDswjcyyuCR4FXgg59h+TFtQoumNWMs2jtyjCccBv9u3dCdPQyeUHhQQoBhhcuUc/R09KBmp7q1rAwJnnIsgyKhQkElqhjWJ/lENJEd40Y0a5kTuq2bRtTKGdFuM8kZfG19fbFhhg2xa/G1BrCCQYpEbEdzeAArGQKRSCKtc8MJoNo9OqE5idQyrEGNhFoFa7GOoWLexDgnJ8rMUYYDodjV7rVeDyUcW6StVdxVp2ADNpI1CdNwNN2wGapLqA/fI2HTorDGHUs3xpZhM7ZI2CrM3cYQdM8N3YyO6mke7dOcFEPrQn2zYq1HlpIK1i0SJhNDCEuoV9CAxkXhoGxRKrM5Csqt1xWP8FJSAE1uHiyeNS1HhoobFdwkwuHnx3Na2hZQuFnBLQIH/v6Ovt7+ARnN2CXhVgW3CaCtnM96XzHrBIqcrY1xYXyrgt24nSwdE+nbViq0S0ky7sBeCW0K9ok7SiIwnso5SfMEXSZR1hwtnZawn2FdKd4hgSxuyejEAQkHFXThEMOaedaEmckQX7uLRwavxbUkQ2OoVEoWoohcznLL0blNNrcjJqqvm6GtpGBpuZJXDAptvQr6hPseKiIJ/YsMnvftkDki404MiKvvYjj8f66+ZsWGBwMYYqhs7zvQ0fNAf8dgV7yrt0fGMKgWjii4F/ctLohTtsMzhBPKNDcmrkr2YpAvJAnrHxCuHr2q9IoidN0IQ82SbPXzUYIZpZ1Stc20xqJaVqM0R8e10XGtyHRYbDpOJnjWIe8kUPtY6V5B8enqnTsoJ7dSCnQco3iboqiqY0W2PjLDIWO4liFj08hIMBSYyJYyasAycyNp6ot+LTmhJ+gjvNCngZRlntCIoVQkgtTKLQW2COyajDbO200joTlDupOiL8K44dgycpiQcELBSZxa4MsCI6kismKXNv4joNT9H6KGPX/QZTjcsnJZhyfnIhLAGQY17pjZLE82qQMprhr8pKMSPlTRK3Ujx+0mYc4jCh4VOPWNpnN2SsbjeELCWQVP4qniG+Pe0p8jqQxFRCaEzG2qQwsjUSC3Ci3PKHgWz1E1prS0KMpQV3hQ5OkFBS+6eSKbAzjHMHSX6DYtKiWjyU1G01wrUgsvjtrZG9vf0a8W3xy1syvWoR4ptj71tFp4f9T+jrb9wxFxfJ/A+isKXnWN4Cd1YUS7++hVxXSD9+QyI9wa0Nx0ezP0eDCsDpXq7IPUueOOlhinpu3yS5gs5s5lnIs6BWfum54iOW7mrATv1MUVlXNeNQlJKr59punYjqVlu7mTMpN2lR8fyPgQH0n4WODoE4Yt85foxoQ5zgtGzUKrU0s4pkU4Or8QJwXGWaUHNSOZ5vaWmGmO57KtS737L8GBU1legv3ItV+Agop26udx3RFzw2cM5Z1tlI/9LSpjULoMg1vtac22uS3hC4at12W5hK8WYb4UK1XtLDM9gs00UIkfD600UoHhNdrV0cpo9dVfAPuOPhhep/9+l7gS5XgDb5IAsbI/SSxA66ZLkIYvoDw2Dbnbs6eu/qePcTS4PBgMrspjdX3djotYX4ZJVNV5j4ozyTsFr6fZW+2dRF0Dndef9bC6HZ4foeZxw0Vs92BoCjV0EIzMIDoJeRo7uqfgz2MncU7982FDcPlFtJThZ2zuaQgGi98t3obgqrmNL3IZq2q9l1FV67uMikZS8rmrI4893ma/INZcQvtwpNabR0et7wIOz6BnChsv4c4CsfEC4sHBPO6ewf2T8Hua/VPY3iJNY6xWymP8BxwHZuBMIegSg6dpswLnmv20mcHDeTxW7Z/B09/Bi+/xG36HVlgThZWLlXnwIIVUhPkYTVnAagrrGiiowSrU0uy7FoNYhxTWY5xox2meO4ONeI6mmbewCd/iBkzTlPY9tuJXbCO9jaR5O/5AiHLWSNrDzId6VoEGFkSE1SDKaA4iWWAnKq+gUkJIwjK2dS/7Gypb8RfK/oLvClokbJ79LfubRqZ1+yScH5DwYCXeJlEvIeI8ZDEkFaATKQCqYhrPB1+iUPjyeHkeQpWENOBm8u0W8m0n7d6hfRnexXu0Bojrffr7FJ/TTqavKXyJr1H7L1BLAwQUAAAICAAAAEEAkhnKzUIMAACJGgAAHAAAAGRldi9jcGdlbi9taXJyb3IvR3VhcmQuY2xhc3O9WQl4E9cR/p9laWX5AUaAQSHAAib4FkfCIXM7HAZhU+xAgbTxWlrbi1daZXcFMW2Tlh7pnbb0gBxtejptk5RAMLbJ1Stpc/QOPdOm95XeV5pydN6ubMuyTJx+X/PhT/v2vTfzZubN/DOzPH5h4CEAy9mWAArgkVDI4YWPoWS/ckAJ60qyI9zUtl+N2Qy+VVpSs9cweMordknwM0x2NqVtTQ+3mKrarNoBSIJLMUNpXD0QjqU61GQ4oZmmYYY3pxUz7scEBu7M17rzxZiEEgmTOYKYwiAP82xPJ2O2ZiTD1yQVs7sppZqKbZgMXiWV0rsZriiP5kpZVzF6qggBTOMoxXSGouaN0Y31LQ1NjaRidPioqGbZdUGyRIjjMswkZZVYTE2R1jvKs7aRhnXRFxNwUIaRW+qNpJVOqGZdMWZhtoQ5HDLmMkwcKQSD1G6YG5VYJ5mi/JKMKnYVYz7KJCzguEKYbsLw7u1Kiu6pQ7UllI+4zGbb1JIdAVSiSkI1Rw1qGYLDhE0pcYiik5XVRMomK5eWZ+szuF4nYRHDjFGXvFONGWbcCiCMJcKVljKEstXYYRpkJltTLZJf7LqKYxn5H3y2kdJiFjnViPNIkboAViIioY5jFVbn86xGJaESZaBdTcbUFsEnxzlcrUc4R2ZKmHAtxzqsZyiOGUlb0ZLWNpX0npbPu/b6Uc/woCK3K5puHFBNuVOxZDUZV+Oy3alZsitRtawk47JmyweNtB6XD5qarcoGjUzXPHKb2qnRjqR6UDaSqlUrtxhyQulSXSYpXbHJCxKyIseMVDdxEw5Pa2qGv3xQszvlVstWbDUiW2S6lBpvdU8100m51TGP4JMclrSmpk2JdbXWisvfyLEJmxkKjHaG8rHjaOSdi/tq4NgqAMIb0w1LFVcT5dgu7iVgdSdjlmN+P5oYJpE5k8TLMGtjumJZfryCJpuNtBlT6weXAliIZo4WXMPgJztau0mzHOMP3t7eAHbjlRL2cOwV/p4FP67U5AMTTfX6tGaqjUayMa3rQTBcK5DlVQxLy3P8Km+cjgzlAGHHdRytUAg7LFVXnU05vMYBAwI4BK8YRxwqWS/pumxFLrpURPN7t4NiHRyd0AgiGptatjQ00v1NyiEX7tzFoSNBEdWldtNcbkSJbUECe4MjhesZCm3VcnFujJPHms9rvh2mGtdi5JYkigWCnzTHARwcAU6OUH5TTZBbNpD/zc1rzGFOFXuFWt0ch/AaUl6zNrrIRHnIWXmdcOblEm7Khw3NwikDuBFvEHB0eAzX2iV2vInjzXgLWcRUlThDVR6LZOCtLheiJLx1hD9uUaxOmg/gZnhE1LyD4514F8VISiHwE/pZOXrnOqSTkUSuuIXjPXgvGYwwJJMAR0JyQ2aedh/B+yV8gOODwlDB0VvIeoRXjeoNtth7lOMYbiV9kzTBMLU8T/KUcDthqWF2hJUUJSU13KW0dynhmJFI0B05wb5jUCUJH2aYmf8GysRvEe7AnRwfxcfoUIFsDGxrAJ/AJyV8iqMHdw3mQ0eEqJHsIIkPKHpabSI/mVK+NVtCsew4/Gc4Pou7yR9SaVJjRR40G1edIO7pXo7P4TjFZ7tmiqiQL3VF4l14+S0B3IaTHPfjFFHabv4Zac2hbGPhNEefyDYeJR4X790SzpBuw2zXm6bSLa4/gAE8KLz2oZwkWm/oGSRyigALj3B8Hl8go1raIdUJjIYAvoQvS3iU4zF8ZYRZtysCYT0JjXDMW97QIPYO4HGOJ/AkmdtKt7mFyFSxluuRfnyNska1LHD7GxzfxLfo1P2G4LUu2/D1nYrZTFAsMnK2+R1PbNPVfLk4CA++w/G0SCbTRTakLEEAIDKCKHpsJWlbEr47aCyHtKXTNA4KhgGcxfc5foAfEtaQaZvTqZSpWpZKkTwjW7IhCifqV8Ljx4/JD1cLjZ7l+Cl+RmaxUrpm52TGjJQNFftGT/rxC+JRLeL1VwKNfs2woHzfmG43MsJ/K+q33wlkasjrlgvxHMcfhM/4yKKKbhWR2H/i+LOoaP1aMqanqf4Qk3/l+Jszqd7gTgoF/8HxT5FePRT6QRTieWHif+cESkaPcdVMfizz4xz5lFuy1WYOE6pcEMpfZFj2UoIwy7sYIw902a4mx2Ye4scKGea/SIkikho54vb1O7cR8I0WmXxi0IV2CTgRnYDWkVTstEnjshw5Vo1msIZYeNdvXt/Q6GecQX85CzZSf6SqY8hXWG/EVVETaEm1MZ1oU80W4eeke7NNjAiuMu/7Xrx6yXtExbjEKDKc+3HqpK25+Dl2M5XdGeRtONg0wqR8+xmO5hyTR7J8so5DnfELmJdcYjMIrvIABsPq8nEcP2Y5SF6uK4m2uFI2ZO2yxQwbX3IVl6/OHmY+VPKWUbe36aW3wvlKLYKnVTE98y0h4PYDmzThlwHnE0GtoKGmdYNh2JZtKqntqt1pxK1JPjY/wMrYAoldwdlCRo3tvGH2WvKA0aWGo47cRKG0K6K/oBKjOJH99mQ2kmSI3AO2UDDqqlUWNYyudCqP6GMRtnSn1P9t0T3y0rQVo1frFV1vpnKwroRVjtGo7iJrVVPHwWo4u5zNKsHhEkyZVIR5JVhdgvW0eqVYvYqzy9jMElxDEysCbCWLSIz67KfZKkLFUee6dnCz8qZBgx79/xs0s33sfJrXOH5G/vVcFgbHsppx25DdNEMgrdjUxR9Qh5pzRRcNAKG4lY51ytTfs1o5qoodxCwhG2k7A+eDWdYpg61Wmc5otahITihWhGBct9TWl7Wz97N1lObZakqivIEabLNe9N0CIAtF+S2xq6ksGddlSWwTw+xLb6VyxN2MxRBfD0G1xWXMy3xgTKK3AohvaaWYTu9+8c6KaD0wvM6KERIN7dD6BEhE5YXYMZFmZlH3zujprTwNdh8NGJtEvz5nchaKRF9OZGLrTqodhQhlZyDtOY2iaGWQ92NiAR5F8ASmVlUOYAbQj8sLUHXcOUxwmkhUwFz4MY/+zWcl9OYHO4d5EhUfrlCTUcSCbIp7jkej0+nJnnD4zyvAI1jYWPMYpD5UHD+D8J7q01gcKQwV9uLKiDfkrenDin6sKaBOKxjc0IerIz6xtiXkO+4sbnMWl/mm+Y5hfmWwcZBncEcvdt6KEmIbkVwK6Xjlnj7s2j2AfaAW4tV9aItIgk6q6oHvBNrFhD/k7cd+6hekkH8ASaGyWYDdYvYGRkIU9eG1PSg5gxv31JzG6wXnN0aKzuBmMtrbIoGQtw9v78e7GSLFoeJ+vE/QrBOjDzES67YIDwVCPFQU4hmlprtjR+g77sdHAkoPCumQj/fj0x7s7rn4QOZCiF9hKNCLexzx+nEfHcEFqXPEHDHKHDEhVBya0IsT/egtEByeEcf3i12ONbhrDU7WHtgTKj6NBzxiw8OUVvrwxV58NcKDT4V4H74+gG8LQ11NHB2SCcfpRsSoB5yuwRvy9eJ7Ie/D5HGzEWGnqIPYAN152uyQeLLD7B7neZo9wB6meddtbsQc+q2G+Hw6FbVEHcYCLMJSioQI6rGWnhvorQlXQaf36+lpYxluxnIcxQrcS1X5U7TzLOrwPFaxCup4lmAN68Jadgj17CZ6HsY6djvV/HdiA7uLnvfQ/Al6nkKt46bPYvI5TJWw8DxqJIQlzD+HxeS5MyWs3EDeew6VNIrS/AWU0q/zd+QinTzBGVoSE9QuKcXjSucvs02ihrbAGd52kc4aJ4XHpSj8N4rPCzmoWTvyAhaUXsQSeHNYgBicvUgh7BvF+6yz5s+EXylhSxxqJsz7KGB99FTOYCV51Y+ilY4nba/O+NHW6owbUVAGn/H24iciFguXBH9eQOM+/FJ4gGcJIYKnH78pQC9+fwy8KuQ9hT/2oMgZ/KXn4sksjJgHIchm+t1C4wZUYStd3TbsQhTXYjuuQ6NzIbNQeB6THJscuYBNQhs2XcKs5+F9gVi52oRKAiLhZvAtIv7PhZ6lldW9+PsxFFe5T6mQgshz95AILuCtcI7xwVPiWceID6X1DJ9FhLyCz4zK6qpqB/XIAAP4l4h+EUO50EkqsdlDKLvIAU5gavCF4H/6cP4kpk5h6GMFJ9E+TOkivLiNmZRi5jiyyWyuEwdeNo/mKlgVq3VGYbaILXZGS9hStowtJx6rnd+1bD1RiM+Pd+BGtgEzWD3byDYj9F9QSwMEFAAACAgAAABBALl/hYXKAwAAiAcAABwAAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzjVRtVxtFFH4mSdmwLFBDA4XS1looJDWJLb4SpLRRLJrQ2tBWWxWHzSRZstmJuxNOOccfov4Bv/hBz+kLpx/86jn+KI93NwsEknj8cmfmzjP3ufeZO/P3P6//BPABuI4IohpiBs5giOHsLt/jOZs7tdy9nV1hKoahFcux1CpDdDH1aARxDGvQDYzAYBgL4G1l2bmi5RE4IqsMicVU8eRGfhhjGNdw1sAbSDBMVsRezmzVhJNrWq4r3dwmbwqPIW45pt2uiAql0i/GOQNJP0BcPOvgdHJOGTiPaQbd8m57DVFZly5DcrF4XEtZuZZTy6ee+DEuGJjFRQYtjMEw3UXlipp4lrvPlRKuk9dxGW9quGLgLVxlmBqAo2BNrsy6IOKlbuJCnbtl8UNbOKbIp3poSp1DRDOPaxoWDCwi1YemdBg8pPGC2wiquW7g7aCaULk4sgzsRx3v4IaGmwaW8O6Je+1owRDblRYlvjYw3S7/BhXJd+yjErpF9SV636Be+pCSMGWzZdkkaaaf/ANlTlAzLhvIY4WKb/KGKEjH5Oqxpeo08xR3FJV8bXDMblcCDMsJ6msyUSwzDJetmsNV26W85k511Urv+dU8iVOQfmOMFy1HbLabO8Ld8usn2eucMhktK242SrwVenVv3zG9LdmyTNKaLshstEhddeSqiKr/iiwqJnTpVV/kw0VZtl1TrAfS6cFbyPp50ck7UipPubxVEqouK974EDZ13MN9DV/6ij2gmo5LsJw92RBhJR0R17mppLvP8FO3fCGwE/Qudyq28OaKUjbarXyvJIMObu23RB/40+Lpb+TEPYUhCty2y5YS+Ti2GC40mzczslr1hMoEamZZlhSk7uB2HI/oz2DZLmG79r6iH2d7O/hNMlVu2Tt0NRkWx5NTfrkn3AxjMDYcR7gFm3ue8DR8yzD/v3TRsM1w6b+h9F12wLhBbzNCbR2jbqQ/j+warSK4TbPkiXXEf8DBfDYYNdqjz5jsHVotkZ/ROJF+BZY+gPYCo51h4g9yMxTIjlGj+wdj9D2PYJjmn2A6DHCLAviJzKavv8Tkz0imn2OGppdeYu4XaLFfEYv+FtD7kYYCsnF8SvYMIjNr/vL8UbDvicgPtkRB0n/hajqRodnoAXIHeO8F0p31xOF6xoeFXMccCcoTOEf5JjGFSSwQgc8XBVugAtaxErJdptHn19Kv8RHw+1G9nSwvEvizvuCPe8FXCHy3L3i1FzxP4I2+4Fu94BQl/nlQ3Bco0jhD5ZVopxzYh4F9HNiv8ZT2dZp9g+9Iy+l/AVBLAwQUAAAICAAAAEEAf9sNQSkQAADfKAAAHgAAAGRldi9jcGdlbi9taXJyb3IvUmVjb3Jkcy5jbGFzc81aC3xU5ZX/n8njTiYXCMNDgiCvAJPngPIIJPJIAAmEBA0GCSjeTG6SIZO5w9w7QNS2Yq1tta22pVbx1VotfWgLWvMgPqulrVVq7WNf7nZf3e3udnfdbXe7a7XsOffevGYmIUnd36/wY+beO9/5f+f1P+d8M7z6+7PPA1hLP84AAT5kIFNBlopsKIQ5LfqRYCjWpkeDneF43IgHr9FDRrzFJGRXhqNhawNhbqD2kHZECyascCS4O27E9LgV1s2KmsJGH3LgU5AraCohz14X0aJtwfrmQ3rIImQEChsVTCXMTIfhwxT45GW6Cj9m8KaxhLU5EiH4h2+6S4tVFDZ6MYswLWwaEc0KG9GyiH5Ej3hxCWFqXNdaDoaMzs6wZektApivYi4u5f0ZkFDuog1TrSL1SWHqIy/mE6ZrCcsoM1pbTd0qi+v86sUCglfX4hE2gu8WsSe1SMQ4WmYvDbE+ll5mGbFwyPRiCSGrVYuYuhdLCfmd2rGymMb221a06laovay5yxJvLEdAQaGKIhTztkPa1EQtvU2P856W0WDFw9E2wqxAzXCFncescCk7yQGVjWxgL4IEpfyK8vI1K8q9WMnYQyuOamGrrJPXXMHeWrlihYLVhKARbwtqMS3Urgc7tNYOLRhiU6OWGQwZUTPRqceDO+VxtXuncIKhIlWIQ2JEg6YeD2uR8E123IJVrNLmeFzr2qIPfKDHfVgjmbAK6yWXKgjHR8m62vFtMhx7UjKFjTlMlStVbMBG9vuA2YSSNGjJvhlwS4WCzQOBtA3ZE9d1zmYfNsGXiy3YqmCbiquwnVA0fliCLxI2rT12fjF+oDCJLH5m/A4VO1HLlNJCIT3GJFiRQqlh962JaMiJTnhQ+VzUoV7BbhVX4xrClBHSnFCtRnwrq0tYHLgIktSAPYQZQ6vsBKhlI3xogM/PpWmv6HsdYeVwMFkxDj23oEnFfhzgEtSst4WjUaZCvc1Xds/y4YDVRiSi2wgVyU4TmBtUHBQYnx5tcQEUaCNCuF0z2+0Q3uiEsEWFjlYmnVMgzG1GfE+4U+eNF47lcCdMHuzIRRiHFHSoiKCTa9lI4wkeg8EL0hSwwmQ/SW03VMTEgEw2wJQAxlWYkELcpvPrstFxhj9ScGRAE/txrRFt8yGBYyq6cBMhJ8IPGrVIQrcr/A7xwy0qPiBNIDfBYWk2Q/Fwsy7PP6TiVhyXPDTNcFuUC+Bo8WiU5R9WcTs+wgaYut7BbAuMSl47/XcPFNKKHZJkHx3RaNwqczih+3CHZFkG7hR33EUwA7Wjtb6KYepdndAT+uj1I0WFdJnakIjFmMkOnz6p4lO4m73RoXc1SERGkpcfVUhmfVqq4AwR+KyKEyLg5VIQFxE/MnGvis/jPnYSF3fGCI6L2bvjeks4xI2JFTmJBxQ8qOIhPDyC2LZK3rjeaRzRazjvFqVl9hBSYZPw9wui7XE/svCokPhLhO3jc++oug7j9kk8LgXoy0l8Sl0q48hX8FUFX1PxdcnSYeNIQ5dp6cwub1SLGkJPce2TKr6Bb3IhC5tbO2NWl53LTQrOpPCd3eLDafiy4PzhEaMbPQp6VfThLE8r9nKLcYNbEnG7m/BeRuuucIQLNeGSwEBqjFhjl5xnVTyH5zmWMUMGn5pAuoWFE2g6A3724UW8pODbKl7GK1xXJ4zAJoQtnTUwuOPMHpGnNe5ztuAcvqvgeyq+L670py5h/7ZrZp1+zJK1P1DxGl5na6P8gMkaSFt9fsjdaqLqSvX7kRTRNwkH0lWNscXTujgtyyUlf6Lip/iZMxdYWjhqyjyWprQ25eJP8WcK/lwIy+vnjcUmAX5LxV/KwgytpcXPrPq5EOqvCTvGRyipH+Npl3+r4u+kKGfFtIRpb/wLFf+Af+TS7pDfHsJHrdRNMhv9k4p/xr9wn9i9eU/N1rrqrQfrNtfVNxBoh4J/TTtDOv7URXszKDQ0EtbWYzKeMKxo8ZIPb+M/FPynil/jNyMp7M69yhHpO/WtF29m7kjsh4L/VvFb/A8TsVPr0NkT7O69YatdfGJpUZkSRoC5kmnAfPgV3pFy97ukiA+INPrhxb2SjL9XcYGdwZ0spEXTjF8XqayNCnlYrfElpQ/nKVOlLMrmmNrnjmRuDep/nrwq5ZCPQz14CrErX42PiFS2jaYI3VNl7QPfeZqmUp5QOINbmEJ+nlD2V+XQTJql0GyVLqE53DZs2WjYCIbatThPRQyhRVu0eEu1c88O99U01B8sL1+97iCfR+bWpki4K1njt2muaMWnuQWB/VWjr+QjIslx7ebFrJnVFdMXr19cV1+/e7FALFBpIfE5zccBj1umRH+UCDJnt9ASlQpkmskKRQyTx4cMWqbScgpw5w6bdYbB8+/qyRSZJmk8+bJDsUolxIc1b8ww3SAUj3vY4ZGLgrRCoZUqXS7BmDEitwq2yrDAuvLQt1PvkrWrVFotC738yJ7ccmktnlSonCfXpHnHR+upQqFKla6UyXFYL3RIZton7sOJcFyvM6J1iUjEjxzayJWKNiXluTM/jd3ipU89ztpQtXTC1320lbYpdJVK26WJr7q4j51BfXO0xZ67La2Tg5PtTOM8tBIfhH5NO9lFg014cKblvZfTLpXqhA7ecNT1DE/kb/ELXa3SNfJJpslHQlm6R6CuFXaMOHu7x3NG66a9Kl0nI0GOdP9owj7Wd1OTSvvFGsUy6ngCMRW6novREMLmhGVUS6ZpzRGeqTMlbbmbpmYnT2sDRcudv3MaeKrWrEScry+fQEZW7q/aX7WhIqnKDztpFzayItVGC+NOqw1H9bpEZ7Me3+NomG25h8/y5MNnZarSaVwlG/sG64+ZNGkmz4X28YYQD0xuq2SoyvHSTLTMdgoG4a703XACYCmeGqdkctaKWllmOBriQJxI8cmkQd9P9bLlKzn5pmL7BA5wY56eCLe9T1DpDBu7brtcEcOmcCcLdbB7XCI89v75f8yB4A9QWoic1RqOy1Hx2T+CdPkDvH/jxHtuZVHRhvEP94SKSWzhKFjYxI0xonU2t2gFtrsL1hK2pIx9kxgaOO1cXJklC9bY54GRU/9k4yjJMQJ8NWH9OHROP5Ykg61K+votae4dHFVsG6e5kk7pKLiCEE2dJSZQAibs6KHw2cW14HJCbLKuGMfuqXOL7cAZrg5D3bFg5dBPGEP9cFzNTwAH/Oq07IIVPFSlj0kq1rAvYRnIW8k2OD8K+RqMRDykbwtLDVTdk2iZyPChrcowLNOKa7FdutVutJjTsumTPvoU3a3QPSp9mj5DWDy0YTh6xOjQg7W2kiyhtWohy5DxNbdz+N1rw4d1V8jZYDufLSK6WVBrGB2J0Y1JFdzDh4TJfehsObZsYeqn1Vok0hDm410enRiixkV+lmpk/8mJkj6v0h300Ty6n7A0zcklNWQs+IAIPqjS7fSRPHqYEBhVMClvWPYLIvtFlW6jD+fRlwjauBvwZLOfD5bTFPqy7HtKpVvpeB59VdJ1EmTOw8/YhCcE6kmVPkgfyqNvEuYERik/eXRmlO9wGlmjpwXmWyrdQh/Io+4JndREvFfE+1S6iW7Oo/5Resw4yzUb9ZyPnqcXFHpRxW/pJUJBSp45gXW+6Ng2QKD7/v8J5C7fP/YXM8lk8NLLXDVoIXeMqGEtbNYXSgtgQ78jfjun0jHqyqPAtBz6vpxa38qjH0zy+M1FTK2JRvV4dUQzTfmRJstOAIV+yJwal3cU+hHhsrGX8vzrLMYKZCAHRAf4fa58XwZgLt1AB/nZjXztoXnwy2+MfK/Z982Yze/ZFOInLXxVwJIefvcWFfupB54zfE2kQ37Ll+dLoPAayO/5rsRjfJUp31IX9cDbjyn7ejCtrrS4G3ml/pn+2d2Ys7fUP89/mXOx0L/YuSiY14tlzmWJv8y5WOG/XC6K+rFqX2k/1jBUufvWg3XPoHJImzLk8usy3nk5VAQwHYVscRHrV4wS/rsWpdjEq2oQRIj9AmrFdrZXNN7Alogtl/VjE2NX1RZ9C5V9qGainWUB9GGXB8WnB/eayj4BVsGL1ZiHNa7n2uCldgq7mGtczNn9aGDMa2uLGKtxNKz1jFWBmdjgYh3ijztwwMVa4mLlil7FfdjnwRBAtvy/ClS5ghF+jY0qeH2q4FVDgtSJVldwI4uJXgv6cSNr37zLBQh5UHIWba4ZJclm1LIZuzAfu13QKH9sUMwFPYYsTg1eVVTci/ZuRBnwsAcvItGNo2szHaffTLD34hV9+KDHuVnYh9sy0Y87WJePrc8uys8unp15Fh/HMHPmskHAtZy+jViAvRzy6zjo+zjoTa42h/n1AsHRhp7gVPHx+1IxsYhV+QSBderBPXWlffiMHfvPiaH3e7B3hG4S0VJ7fQ8esZV07iTCXxSJxzzoxam1mfz4CcJJvNKP06z5U6w5i8/E0714pg/9Ht7vhfVKvtKH7xDux0a5epXYIefXe/O9vXhjfY6Nk5+dn9OHH3sYak5JvrcPfyKXU5zHf8HqnbrwXCk75Sz+yo2M7JOf3Ye/GdBNbv7ew5t4bUR+mZ2pP4VfnngYS/rxK9eePvybvLAOvfj3s/gvsIX/+8KpC+vO2A4UN1/DWQrOAD/amfdhZtUhVKODHR9BEzqZW1G+MnAvp+FDOIxHEcfLMHEOFn6Co/g5p8Fv0EWEm2gRe7QAt1CcEedDeQ9NCuoy38NSBScVnPsdqt6Bp/QdlHjcCJocL2swSVdzzknWzRpM0mJOznfBbn0vJTVv5dQ8jhm4zYVK8H0Eb7pQAU4GYUNeP9G+om7K4H9KD+Ums+UOV/oIc305BVzpHa70cpaaeg6L+vG2gEx9kaY/RTN6KH8Gzeumy+6HknkKmRlPDDrTAb3TdkAWPEs3DVTho7xrAdcxp6IuA9kLfXYa0mJCchW+m6v8PXk+6VSuzEa3bl9a3EtLT2K6cO6N4j4qzOBQpNfjuK1HNjJmZWyiPI+MCy7YJjZQSvqlokBJHxVxWjFnTzyA3OISJwWHMsTRKMGEPGIDZoDmMhrPLi7aCsaSkMyx0QRgsArYPD+T5PQONowHKFd6J0vLBgHmLJVJug5K84MryL1m3dJb2T7g7WW2kTzkucCPMLCUJ10YksVYa4SUu4dMXnTiQWwW5mS5zJkpzCkZTpUkfhfv66V1e8/SBs5J2nzqwpOMWmUT/PSgVk7d2s8aHWASXM8t6wZuBQf5iWZr6kXGu8jKXL2AvcCTsKvsOteHM0vOwc95301beqnGDm9KKOo47esHQjGDYXgYd2FqeVsJ7KKMDfMZo/ZR5BcJBYrnc/L3UT0H9naehS/8IhmzEgtxpY2ZA8+7/NE7mM/IfD5wkYtccopyfbSbKwo1DKk3PLyrmUsfG8z1JTY8tyxfLzV2076n8ctkgUt5Kvu4rc+ddBe/N8NHn+Bnn6XP0X3u1Ul6yL16hB61rx6jx+kr9tXX6Ov0DfvqND1Fz7jreugsPcv7fNtd8wp9113zPXqVXhNTeMcg6uj17Bw6T2/Qm8j/P1BLAwQUAAAICAAAAEEAetU8x44KAADtFwAAIAAAAGRldi9jcGdlbi9taXJyb3IvUmV0ZW50aW9uLmNsYXNztVgJXFv1Hf8+kvBCeG1pWmlDPahSByEQu83WllrLkVaQEAbYA531kbzAK0keTUItc1O3OXe7q9tsdZvTbWxTN+tBoW7uUrc5d9+nO9x931vHht//e48QIFTwM/Mhj//vf/zO7+/3+788/r+TDwPYjP/KKJKw/IB6SA0m1FR/sN1I9XvghEtGsQIZbgllM6uRvgNaNCuheJue0rPbJTiqa3bL8EhYaW4azuqJYE9a08LqkAclcJVgGZbLWKGgDCslVMS0Q8HoUL+WCib1dNpIB7u0rJbK6kaKTA+piWEtI2FF+wwzMmooxSqslnGGgnKskbBs1irPDQ1nGxMJCd7qOQdrdnvgQ4WMdQrOxFkSNhjp/qA6pEYHtOCgGh9Ug9GETvmZoBpL6qlgs5GK6/0SZM6ldaHL2uqaPKbNRiJBB1BdKnUOKmWsV3AuzpOwutAmCW49q6XVrJGWUD6LU6s9Tz4bcL6M5ymoRg1tmL+F6gyomQ7tcNb0d684UasggDoJzpQ5vXqad16UGmQEJfgXZXGI5o6IWG1U8Hy8QIKnsyvSGerqaQ11EwB5erfrmWyDB/W4UMEmbBYaqEltrgbd9F6qn7ZtwVYZDQq24eJpmOXY0DtRI5VV9RT9fEb1fANqeoWgSxTsEIJcJjwEFpoUNKOFzmDgJVxU4GQBXvOn3NhJnaIJTU0ND9UPGQk9OiLYX6qgVahbOq3dZdqIG5dJUNLTYK1PZsTOsIIORKhIv0ZFzi9kQqGwvGhWTlm+coOOlqNGkqHKetCJy4XTdktYl8+1eUBNd2sHh7VUVKN73NhL+Me0BPXyMHq9Cq4QIHLbfDJi8sUKrhKTsrXPnLtagYo+WqRnIvEWMW+idVYQ7BjW9Lqun7I+bsQlFNVtFKYPKNBFDBSaHkm3aHF1OGHqPaggYYYrw/MsAhJSCgwwT0uG1HRGEwVmAUltMgj2VTMoaUyn1REBFQ8OwiUUH1ZwCNcQnzE9HtfSwg8Smgowa1+40jQsgNQRBS8RcXeosZgbL2Udmol33wg9JzZdp+B63EA3GPTFpqVALz99DuIVori+UoKvunB5qdntxqvoDCto9fnIc+PVdCCTt94Os5hOqP0mKLfgtQpeh9cTFzTDLIsLiugV2yuFW29W8CYRIldCT+pmGN+i4K3CGcVEm5rIeNktjih4O94hYU1SHdRYN6Jqdo+eHeAok1VZUSS0FQrEImYKBER0j1uEj9a4cYztJakerk9qmYzar1nBEGrfpuBdeDfVTqt6hkDYMbcBLBEXuwXT2xW8F3cwibTD9O1OUX/rqhcBp5xQN94n4kOFC8bnAwJBoxISiwLPs5uZBzkv8/BDCj6Mu+gtdWgoMSLh4kVbFR9OmVYEm/Sd9tBsyvco+Ag+ymxMa0MJNaqZcDu3+hlOCjcfx30y7lfwAB6cdf0Iq9kBZiCdRz2r29pq2kQFOaFgHBMMSdawwigKSFsB1LjxEGurcHuaWBF+z44MacLrHxdef1jCHc+h1/9PsWLSdUbaW5v38TYw30Tef6YzbrdoiOzAPa3hEN3VtK9HdOvSrlBzpKtlf3drL2dLLu9obw239oRYq6U2rjZHwp1doe7u1kgHPd8TCTd190Q6QvstJnK4tWN/e+MuMWrca41KuvX+lJodTlNW1Rxlt81XcDtVvHB2ShTYVfics9mIaeICqKe0juFkn5buUfsS2kyTXyLHGjZQf3X7ou5A5uZl3Vk1OkgBtlxZz1yWMq5hbyzlHazTvCNEWPnPOX3u9DInMgNGOhtXEwkWxvpFp5qNgKYlHVggCt1LKVuLjpGcUeOaWRbjzy4oSy3KzOiEmuyLqVW25KoLJPSc1rZn2XRYYbYRGtarjafbGE5HtZ26wMHyHO96cYoqNRlGllccdSisZQeMWGZFMX7mwVP4uYxfiEb5SybLjAA9dcgY1Gw5Vu/cyc5gpFmHb8kvSfZGi+mlaiqW0DJV7YYxOFywmy1wsIdVr8D2K05/QbVZNBOz3XxvYTX9NQ2VLpYqeQnOamqs0ohXSjT0tx78Dr+X8QcFf8SfWPLn8Wg3A0Zl1Pi0maXJfOqJ597oxS9aIk9/9nSOKkMLvfJXcXv4m4If4Idl+MecF5OlwVBpTaW0dHNCzWS0jIx/8811Ud6S8R8JZ59+K9uLtRkbqa+TF7tSrMUn8Ek22k+RKkKI9Kfz6DbSn8mjryX9SB59lPSjeCxHR1GBz+atnyT9uTz6RtKfz6NvIv14Hn0nX9r5Fkr6Cyb9BMrEzwc5+otYwf+8GnL8JY62w8ERUOE/AYf/IZTsO4HSB6H4H4BSOwFvEa8b4Okv8+k1LT6Hz7PIpZKS1ttcv2Ly/Cr3CZ63kafYuXcOz9oxrJ3A2RLCgQlUSbT9Ig78EtWv77gPF9SN4YUTuEg45UyOtz+GM4QaYlqQE2h0YM/o1KPHTZlCo3K4+DzP1qiK7/UbsAfn42vmmmOKKjpkLJPhk7mCradMW7+OGlvTEGmJ/88VcryhCewSwk2p3jabkp2jcDruzsksNk/UmDJcKKrcIcgrciwDNsvV0yzbi2hfp7drDD1351xpManj3que8eSeAic38vsNfNM+eQlPCsPO9I9hH72873Z4ObySwytvX8CAC6cNqDAN4CuMzUyjN0X0NtWOY/9RLBeMjkFejeg9Jii82gT6HUKzMRwYR7KxsuTIbSjhOsVU3pMTs5wooMuJmgZU831ciCuBwzuJ9c4dQsC38G0LhFKYAmXOPPIQDhIrmbCwg5khTDmGlQG/N8RhdgKHi7BH7PG2ea8dx8tO4OUdeVuPYmWd90bvTVyZwGu4tW4Cb5Cw1elz2niLiZEJuM6trlpa43NZUZ560u9zjeGNtebzyK0oHp16wl9rml7qc9ETx+D2uUbhslTZWhzwFZtYPQbFHArVRqduCdybc4AfHj4b4UYTodnMpGxBhJBLYiduxi7chUtZOlpZLtpM5+xCySSqZGyZhN98ygTtJDbJ6IwQxC38TjFGxSag+bfF/NvAZRSZE52n4BMIt3LyOxSvos+O6jYbXGv93rYxvJla+73XcrAQvjtMlYoZL4eJj0O4xua0hcESkV1fa9cIC6aBfOIk3gbcOwezXfzy7dAuPJtsNuWiPghOJ/DOsD/gPUr33hqYOWvBaA8U7MVq7LON+y6f38vxepQ4FoXgBhGx99joqbYg4bGCWBFg4GbllVVOBJIEZrx3juP9Jlw66myw+OpyWHH6Az6nUGx06ikrH8ottisCtSfxQWACdxchL/YVtBnM7WLsZzm+GjEGIs3ifh1HwrGr4JrEOhmryifhZRBP4WxfzrQi8WZum3YfWQhWYeGigF2SyupyxDE4j/sDxGydeIzj3s3O2kC5k9l4RGhnprDbq43CXe4cx5hl9EwBtUr6ANZBJ14PoB2Dpn4NcFZgijXTZSJrFcHFgVMATYynrF+581cc0+NO247vl3lEO8+VKIcZyAqrqpg1rjYwXUmIwDznWXCJmorIKFq7QzB140f8Wsw2cyQ+a7yhmfh5j3pPjuNj9+OC43PA42MHrGA/YDPAk6aUH+MnpvFF+Cl3/gq/4cqf8Rf8Hf/kvHht/hdOYRK+pwFQSwMEFAAACAgAAABBADMboIcaAQAAeQEAACEAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NtT8FOwlAQnKWFllqhFETUgzHxAByoiQcvxguJUWLwgOFeygspgVfyXiHhszwQEw9+gB9l3FevHnZ2ZrOzmf3++fwCcIdzDyVYDmwfZVQIwTLexdEqlovodbYUSU6o3KcyzR8IVrc3rcJF1YHn4wg+4WIudlGyWQgZrVOlMhVN9jLR1wbZqbOtSgSBRsZX81E3JjvJNntCuTsa9aYsh9mcd+ovqRTj7Xom1Fs8W/HEmxT2x/RPmMMDE4/gjoXOnzKdOzgltP8PQfCfpRRquIq1FixtM8YNJynx7yUE5gdmgYnFnbjKrAgNZrewWAH1/geof3mA07864Pi9WAwZQ9iMDcYQVTRRQ4stzeJ0CydFb6PD3WOHy/wMnV9QSwMEFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzLmNsYXNzrVb5dxNVFP5emnbadGoXFilFllIg6RZEESQFsUWkJS1ISrCg4uvkJR0ymYkzk2LdxX3fcEFw3xUVUNIWPB5+9vgneTzeNym0aUNP9fhDJnfeu/e793733vfmj78v/Q5gC34JwIcyBX4V5ahgqDvGR3nY4GYqvG/4mNBchoou3dTdHQxlwVBcQSVDvaeUc3UjvIc7I/08G4CCsipUQ1VQo+IG1DIsTYjRsJZNCTOc0W3bssOxMVNzCNDgrnAIuTY6DUQgEQX1DOstOxXmWa6NiHCaJ9M8rFmZjGWGB62sru3ntqu7umUGsAiLFSxRsRQ3lnI2wDOCnAUc6dSzJexgdDq/mGvrZioSmrsUQB0aJSHLCbiESW8oLnNdoeImrCReDCvFEIwuLHBCX401CppVrEULw7I5kR8QmmUnJFGutCShPhiaRZUMcb2KDQgylLuF7BYHS+RSjVa0KWhX0YFOhpoiGIZqzTJdrpvOXjHGsGRmsoX6R0KHq7ERNyvYpOIW3MpwwzREVJdl9FlJhpZSptFiVS/121Rqu60MfmHKHDcEZyj1WIZBhpKl2QnLPLapiKCLCE8Jd1Yxiz3OXFKw42rM3nLUMlMBbMdOFXeim6HKoIU4N3LC6/A+WdldKu7CbobKrOV4RWNgfTKCPSp65ZiUa4bgtoTZqyKKfgZlVELsIyYWBftmhiH9edHvk/ztZ9hcIu75uZP5N9C4HlARwyBRVxifrcFo6RErMk7mTI/R8H5bJHSNRs8rQ1zFIdxLWI7GKb2NwVn+5kcIxeXEH5YzcoShYbax3L4fDyg4quJBcIKfOxuGLkzXoRkxnVxG2FT7glDofqpFWnZkcU9fKyl1u+9IdwACSQUpFSPQiXhP0dStcPeYK7pzyaSwKcHjtmz0xuCR7imoYo2IREmrMJChglNnxUYs2/V6ISa3LNl0uoKHig7HwnRVwYGrIKdiFMcZ1lyD10a47QiX1LiZ4Haip/BO/V5+cHD3UWr/5dE5ylNKFFAWY5LaRxhWUdjX15Q8Czym4nE8QccFBd9rFkLvlQV4SsXTkv1yrzcVPMPQVLpjWuRTYj2n4nk5FQphFSblBF6UsbxEMMG+vlBctvIrKl7Fa+Qomyv04cIbeuaSjPENFW9KhxVWMunIsa6K6SmTuzmb5jFe3FddCz1irzMXXpaRHZFZB93ViyBOzdJjJYS8mHRTDOQyw8Ie5MMGrfhtwakp20qM3NRxPWdi6bCl8mtpkqdA7IVb/3+p1hg8M5zgLTKBlo3e8fNvh5HuALpIY1bO1sRuXWYS8Jx0ypDpDhmg46hfSLaoweu6Lct1XBq6fuGOWAmntgKfBfA5vlDwpYqv8DVD8zT5ujlqpUU46gVJFjzJNdeyafSrMzPf/pxZsSmjgoM9NGKGcFqilpXOZSNzC3s9w8GxrPhvmwWX89uG5u72cMOI6XR81qGzVsF3AbpqvlfxIU7X4TSD2muawu4xuOPILxe/5FjBzwzrFpS5gvMMK+dXpTkrKNOVXk1ffkAZGuRXDEkN8rMNDG+R7MPb9KM70NMAzf87tHOSpF0kS7vVreNgrZehDI2j6iICJNYNtU2goWwcyy6i6TzpMLzr4frp2UTPZYS/AqvIH/Ae3iccifgD7UgfmbY8VrX+iqY81k0i5MP2Faewrk2uTCCcx2YpTeJ2H65gex530GvPyTOop//AJO5maKU4esimybOR2xPom8BA6yXcA+RxUEYrtccxdM5LUoa3ki4yYA3q0UwfJmuxEy2U+Hq65zeAYxM+oN1KlP2FLaymaYqcU3U+WbUpSk7RfgX9C0rgvisYnkCivz2PY79VDrR35GEektRcRnao4wLscTxMe48SSdv8pP9kQX9buYyr0X8ZJ4Yay/N41nuM44VJvFyGQ62k+XqAU3r+s9d4bSa3QAjyQG5AG7HbTlXtQBc6MYQwNHrz44wX8Ef4mP79ZHkCn5CkkvQpsf4NviX+z3pV8tFeNX4knJ9wDhfQ+A9QSwMEFAAACAgAAABBAGjGbyTzAwAAzgYAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3ONVFtXG1UU/g4EhkyHEMKtUG5VaCEI6fLSaoMVSaENBqgNBQtqPSQHGJjMGWfOUPkfPqgPvvrSl3YJZdW17Ht/j88u95mkjUh0GVY4l+zz7W9/+/Lqzxe/A7gBaaIJzQZiFlrQypDc54c843B3N7O6vS9KiqF11nZtdYuheWJyvQXRh/0Rh4kLBiwL7UgwXCqLw0zJ2xVuxvPloR3Y0s3M89KB3NkhiIrtOHbAwJbakGSAfp2y0IVuhljA7TJDqlB3XVS+7e5mTfSiz8BFC/0YOMOteBQoUWFoc7kr1+yKiNgtxTGIIQPDFkYwyjAUPQiV7WRK0i2Fvi9cldHmDygiBqO4kFtduV1kGCn8pykxGcRbFt7GGL1ScoW8UjSxiSXt08QVC1e1Cm1lwcuO7QoTk0gbmLLwDqYZBhupU9wLVVk+dhlaAkcIr4r3WmE01TZXkybew/sGPrBwHTcYEnUZlrnao8grtgaZWCI2JrH5yMJNZEl1OyhwVZVm08DHDBfrPEqyUiES98VOGHDHxCw+0SUwx9AzcT4Tk+sm5pEzcNvCAhbP5iIyIXfi25A7wT8AqlWUndyMUzLvWshjiQjJkOTvqZrZMnOPEBThCF7JpijmgoVlrDD0VfiByFE+uNqw1R7tAsVdRT6uNCLZqILu4XMD9y0UdWhdDRxSQj19ckjDRGF15c5Cce3Rcr5QyFNdtL92uc6dkJSM5WSZlo4C5XglrGwLf41vO3TTXlRU7Mvcq51bPB4GtJoL35WEpyjfgYEvGYbrFPOuEr4fekqU3xhRCT3mtgoWpU9vizL0S2LR1oBWrZlmNADpPy+lCpTPvWWh9mQ56GjFtokSygaEVo+6bqzuy3YP5YGoqVIVdJGXlPSPGH74u5Q1wyroXe6WHRGMFaQ8CL3seXn/7eHakScamG81qIvzEDnuOEVbiWwbqLjNDdKDHs+MMhIh77rCzzk8CATpecAw/r+oG6ickb6RKRVw1RjXoIciEMMA1pAAwwPdj3Sf0m0e7dtrK02wyBLUO9NkuU67PFrRTOvl9HOwdDeMY8TTqY5jdKZP0fMMl0ZOcJkfY/ypnqTYoP+90N2eIKAL9GehEx0YRZLuqJNrsNfpVxqd6CKQ9K8YF/Hvf4YR+wWx5icRFw3UWjXBFxGjps45fXxI100Rxk261DcDBBA/xQSxm9FbuxvXTvEuEa1zSkRB9IEGMM3ffmxGgTJs0foV5mqstshKizWdPsGHP8L6DbMPp57j1sspwu08wac/oeMZ7ky9wGfACVbTU6TD0zd8U5F2QxTqMGk7QuNyNOIeQ1Oyl6C/jiwf4Rta28glp+8ubDqZtNuHAxf9fwFQSwMEFAAACAgAAABBAOCyCFi4BwAAyA8AAB0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL0pvYi5jbGFzc51X+XMT1x3/rC1pZXkNjo0BEUo2hMOHbDWEYmIntGAgmNiyaxlS0yNdS0/W2tKu2F3Zca9MD5K0TVt6pSVtejf0oC2htkwhE34LM51Of8lM/4D+GR2m9PNWwthYFp56xu/te+973/r7f2+8B6AX70ZQh3oVAQ1BhBQ0TxuzRjxnWFPxkclpkfIUhJ4xLdM7oqC+veOsirCCx9JiNp4qTAkrXnDsWdM1bSvueoYn4sN20fIiUBGRBBsVdLUP+SQt045nzJyIjxpetr/aXcfZBjRhk4rNGprxiIJt1dicticVBPOSjYLHhx4iSb8k2aphC9qoSCpnCom2tcy+6Jm5+KhjF4TjmcL1Ybdp2I6ogkDeTgsFu6oycIoWyacFMR7FThUf0rBLIu2sBUz+YydGR8bGG6DjcRW7NTyBPassnpx3PZGnoe0ipWwrS0kbjTqm5SU9Rxj5/jD2KTgwnjVdnZT1VJaIwtUt28ua1lSPPujpjijYjufqc1nD09NmJiMctyeCdnSo6NTQhZiC1iq0FagFecpZZF5xW1kuj9dTdFCEFurREMeHaSGipBUcrgZYwy1Jyyi4WVt65gCeUnFQw0dwSMHuh6PQ7/5Fbb8n5dqv4rCCR6tBHTNSM3Ym04A+EOoZDc/iSM2QTpZ5hl3hedTOVbCnFvsKFPX7GI6qOKZhAMdr67dMuHHOML2kSNlWmidlMMIMPSkT6Tnau/20TL9BBXurkZq2i45l5OLDIm8780P2VASnUB/BEIZVJDSMYHQdgySFK3dyYCZwW2yvnh4bUbp2ulR9vSc4Ra4OUHHYOlFVkb4/gjEkVYxrOIOzCh65r0K5jtGemxxxvmg6ImFbiWIup2Dfytgtg5HLmqsWVspPaJjAOQXalPCOusdsOycM2uq59odWoI4V1swUrZTn61QmkCwWCqxJDlko+JSGT+MzDHI/Ce9n1gMFoLoZpI19KBKTTv+sBgOT5YxxSOxCLUHLKbMROR/Ke33pxorSSSrSGgQyjHXTPWOVy1fa7y3nZEpmZTkwFbSsrSpSrRkNOdmmgqmc7Qp5Y2mwUeCNQ2uTkFFd0XsSbKQy1Y7CcxE4cFV4GopSj6o5VWHHmp9h83SzMpHnNLzky14wiq5Q8bl7VdhXcjzr2HPGZI5KzeMLGr6ILyloMtJpaXuHQS6ttH1lwC5jsDAHUf57Q1r4K7JCf1WG94YKcYSF+IKGV6QyDaY7JjzmSDqM1xQkxrNCnzVyRb/D6DmbznL0rDErdE92IDZjv+M80IViumGl9Xm7qKcMS0+LnPCEbno9ktM3NHwTr7OcskvljJRw1+k158L4NgUY8bLkWBFhTjhCN/xQTOtGhvFGMRgHup1ZLQ9jdpbwxGUzdD3ds+V33hfgoobvSlUjpjtg5wtStjC+r2Ba6urPFSQ+YFsZc2qYFtIN8sw4dr7SSTlAVMTp0Y9SlHndyOX0vGGZGXJyy6IInbp5GdvJ68aUYVq6WREwZxCmR0bDDzW8IRtxWJZ896Tt0NvDI2cS4y8mTwyMJI4neaYU9JXlnZX86qV7FTxfY57aUMVersYdLJOBAX8y2TxkWiJRzE8KZ1xGFPPRkdHbxMqQmqEZ/FsVv1g9rviuoiVPvJQSBVkvmBa/XhXVyy8qfrti6BgcWfFwmWPWfYxBWUacYoFeWIYhiyS7REqcNKVsYelmiUFpWKA813OMwrBgKKTdzSFcieBP+LOKv2i4infYee8TN61Ze0bEh4z8ZNoghpExUh7bJatRfuXpHysjsoJUZnCKkZ0T7p4h254pFvrXBu56iOPzBfH/PZZZ1sbtWPs6wLhMmqzrzchsDiLVjBi3/Wxhg5YlnAGGoivosOscKDakrIobqzxVDZQFrwyMJzkq1jFkA9iBH+E4+9uPearDJbTI6Z7fLXIq93dO3NzrCRPEm1x/wtNxfge47+xcgtJ5E+pEV9cSGhahdcYW0dLZvYit7/BdwU+5bkXQXwPYRtrb+RXlaL6Dr2/hdXIlReUDwjQQ6t+dC9h6DTveRuM1PNayt4T9nV0ldA/HbiMYuBJbwJOJm+id6F7A0wv46IUlnOgLEKdFXkjcmzg1sYTT0cB1PN8XjAa7ealNXMfHX7iBFwASrRw+CZTwYl8o1qdKkBJSb6Kpk2SmyK5Pjaq30Ro4FI4G3weXEqbbwleiwWgoqkYDJeQvYVs0VML5ByH4Nnv57tW+kLze4l9fhkZ6RCzh89HQLdohgYu4zVbyFuWR+y2ucv8nPsC/uNf5djvpe2I3ffAErbaHP2P28msfDmI/KbTjPDrgoROv8VfDRfTQO12kGCPNHrzL/RbfbxP2Z6TiorHlDhpVHLjLGSysoknFz3lS0aeiV8WQCodHoPUOf939B3V3sEtud9myQmuhoaiYv4tNUKtRmvefw/ilH2IKfkWF+LOk7Gq8zTsZPKPSj1vwMl04XPbAlxPdJXztEpqk61+l65WrXe+jrZsB8PXK7bf8W4J95xKC3VdjLd8r4Qcx3+bv+SEsDdeDRq5PcT2IVo4sO3CIZuylCZ+mFH04jH6uz3L2P4JBwkkDNSPg26f3DrZTm7ay9CFS/A0lrsfvfOq/xx/8UK7DH3l3DX/lv/xawCL/S3yLUN8l/A03Ef0fUEsDBBQAAAgIAAAAQQDhqbXUZA0AAFIfAAAhAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TZXNzaW9uLmNsYXNzvVkJeBzleX4/abWzWo1tWbYxa4xYjGxLK1lrjINBMjayLINs+ZJkCQkIjHZH0qDVzDIzK9vQHJDQJmlztCFpTEmbpA1uE7cBiuUrDdCmuQq9j/RIj6R5+rRNr6RnSuK+/+zo9FpSSBM9z87x/999/6MvfffiZwDskEwcZSjXENFRgaig+iFjwkjnDHskfXjoITPjC6I7LdvydwnK6xv6KhFDpYa4jiroguuy5kQ6kx8x7XTedSYsz3LsdI/pqbugwsiOW7xv6nLckbSRNzKjZnrMGB4z0pmcZdq+lw4g0m3q2qpoL9exAtVkWgQQXNMVSFTwrVz6iOvkTde3TC+ArdGxCqsFkXEnawpqu0oJ4xbs9EHuBxjX6FiLa6lJzhkR3FgS4SGn4NpGLt3ljLRqWCe4aSGo/cV7HAmsVya8XlBXvyjdoh1v0JHEjQIt3BJsXBAz5NVahZtQp2Gjjk3YTH5LMa6yqGsaPu20q760SRuW5iXFvUFHCo2CFVnTy7jWkNmeK3i+6Qpuq1+UzN65ON2mV8j5rXFsQbOGtI6tuFmw/fUQYcTZdLUn2FxSDGd8nOY8oF72FfyCa5LrLdiu4Q06bmUy4KYl4DB6RkyyWk0W85OFAXM7d2bM2+7kclynF6twG1p17MQdDFjPesQM8qmzErtxp4Y2HXvQLthQyv+eT78xq3zfskeoXNQ1M46bFWwtGS5zweu6A+BeJ29lmAMd2KfhLh13q8RZv1DCkE93x5HD3b01LBT7dRxAF5eMTMbMU/v20kE+l3drw6xIGy7YgSFoE9srjJsujX8IhzUc0XEU3YzjhWI/cECXytoIA5bh/NH6pYVr6Vj/Xg3XObigJrP1PJxXe0zTOHpxTEOfjn7cI6i5EoT2dNyOnEdbb6q/MphKxteg4IZFykucteU+VYzuF7z5/99M0xV1CWVO2eABHQ/CEFRa3hHX9IKqztAfrEQGWQ2mjmHQr83fm0sEes40PLOHS3aWWSGdqghbOh7CmGA5MV3/bpOXIZY9hk19Z0OfhnHWhhlViZopuC5FSnecMDMF5ZaOEyrC+aDBoV8WrAjTsJV4GK4GT4ePwpSvfWvcTO8tuIYfdMPIYEf3YVaHris3g6J6XMcJnGQNy+QcFRJr60tBKps+ih/R8CYdb8ZbBKtmgmRaHEGMNardKBTpzA6k3lHXOW4M5UzG0mOCW6+mn+m6juul2wr+KM1jZYx5tnmb4NoZj4VI3eZwwVPd8An8qIYf0/EOvLMUXK/rFCiCqifZCSvDh4b6kjLOlrzHdxkErTUQ/LiOn8C7qdq4MWYyCyldv+WPqnz0DYb2vHwKMUsQi+NxvFelyvsEa0qh9MXwU4KVQ47je75r5Js9050wXS+OJ/EBDR/U8dNKkNWl0kdQRS+E7ydrOGidUnI/pbrklayWKO/T+LCGn9Xxc0rkkuPXHiMz5gwPMwaOG5bv7XNchfVRHR9TA15FXkVFJX4BH9fwjI7T+MU5U1/PSfZTZkm5U2DWrCmKYDlUy7J9SmEa460qcz+h45M4Q3p+MRtrSnmqHKfi+BSe1fCcjueVxKtK0OMElFdvOTbJAbyg42xYLlTQMwpqEME5HedxgWKx+gha6kuV4z2Ow5Jg9xTyeVY4d479ugu2HUb9pavYTdU1gsVxEb+mQuIzgqcX7HLqunARnJrYFqmjJcS8KkZgN6Uc68BLeFnDr+v4DXyW428pjDHLzqYPWEGBZK5l23JsOm8qrVWo/4K9sajy99FRGvpqaNrP6fg8vsCSmDGUQG95/QLZRt4bdfzSMGEmzGnPs0p+O5kHxlYN80s6fguv0Eo5JzNmcrjaUL8IVsOght9e5HjQNuS4vpmN41X8ro7fw+8L4qwJB3lCMkbM+UPkdN5E8YfKQn8kGCptmvCItSTTLK59An+i48uqOmiuOcwePVqFP8Ofa/gLJQXn4usXpKDhL1kiZ9QI8zCOr+CvdfyNSmZ9qLjWZ+QKpmL4NR1/qzY03z3ZRYtXoPj3hfBhc3UM/0An9LOE0SbNyTbbYSdykwyK5KjhJfmSVK5qjuMb+CcN/6zjX/CvV5lpe0YLftY5ro6kXs4082oc2K8yKIFv6viW0jxasBU5tfQfqhFH1dN/6fhv/E94kPXVsWJJBh9Uqv+vjtfwHWo4oXQ+zHp8Tf3gbG+HZgpq+mWepZU5opbXRVqsQVKmS7lEyJu90mY81i+J96Bi/g2J6qIpelWW120+XDBZ07MxqeSJrXfU8pJ5J5v0WLi9ZhWZ760SXZZpslyXFQppw+K1lR5lGLd54XJMVrLN99IlgbIePTRhJjOjVNPMkkdMVumyWtZwLjtuuPbh4UNOd3iGuX1JB4lSnVmTtZwAZjY4qjjtanQygtFCP3qs41jHAwc7u7o6ezge7hcsmxoQgjBkELQH55wVXZZtHiqMD5lubxH37FWOyEsS9fubmRcpZAsVAyrIAp0ZO2jkAz00Sc4ZD6fHKhah6UnO0+QmNo8ZqE7VXtxCnhEza56sZM5NuawimK0FTyyhOy6hTS/e6hbsDgLjB90+eOaKGbbNPFSj6hKLQB+N1mON2Ebxo8GORdrJzhKVYVfAemXOGB/KGnVTEtTdsljWzKv8c2gyBUN6QV2p2ybwfjjt9ypiBMFUd3Ng16UMdbTrshBVfQmo28po7mECZcx9VpD3YTo0K2IcbfdMje4HTX/UyXororIjLrfJ7Zq06NIqO6cKXiCfZU84Y2a6K2BADGPYyPiOy2NZ1fjst1dmT/AhUpHB3YadzZleXZfjjBXyJSrX1RB7T+bN17dZZLkwbsOVuyr0eixmabXsmnf8mfoC0Udr3anqd5su22RNNd7Hhb1x6ZB9mtzF04zcLai7gnJR0+LBbN+UyT70gzdZCH7vwt9S5qsfU71hU3CgT7rqBGtOjRcjlp10hvnCnrnfGWpJSky6BOuKsIaflCR3OJkQz8ieDPYPCZ7pb+s+1HnorhZFxjWLMMniV7umpOckHTt3MvlgkEMtSWNIfRN5MJk1c6Zvek1JWiNp8pB5UvEkWt6wXC+Zda1hn3NQLuccT7YH33Kbkt1kG8D3u9SEdJPBcSwpTUnHTXqmn5xORzVFuTPfT5qTUo0ovXlUubdbl61yczV2cOGYWujTpVnS1XKPCoxSCbxCk0EFeK8uTbKFaddp26bbnjM8Lzj5zvpUo8kDgo1L8r0mxpxmVAqUU1IRGFs5t5dB5BoOzOvkWknweR2HxzJ8HTXqHxR8rlH/Twjuq7A6uK/FtcE9iRt5X0boCtxPzOv41s+jpppAN6fOQVKNZ6Glms5iWWrLWaxMJSJnsSZ1CYmBROQcrjuL2ucIKrKe11povNYRfSMqsQnLsZkM6zlDNvAtRUGPyvUoU0zk04StJPQr0lKROo8NLRWJiguoF0yiaRLbXsJtF9AiuDWaqEg1voBda6JNz2Pvx6FFTiNS3ngRneBh+GCLdgmxAcI0JbQtk+h5CQPncG9LLKFN4o2nUJOIvYBahf8ChiYxmog920KKn8OyRMXzyF/ARBkS0Uk88nnEEtHT6sKXFi2hvYy3nsKaS3h8IKGdx9sv4l3AObznxUQkVfOTk3h/uPohUOCfSUQm8ZHTl3eofyPBQR658G5TW2WZfVjJ61aubqPWt9Ds23EnWtGHnRjHHYTcBRe78RhXP4A2fBh78Cm04wL24mXeP4sOfBF3SS2pPE4Kl0lD0/Ckht0aOjQMaHhaA2eYCK/BekYuE7YkTMUMjHwHOzT0aohdpuzRK6HBEfrR11DNq75Xkxtew3W8igqaCL2+AXE10oaBo/Qr43318/j5VGDzX6KjflmZ6FdmoiQewBxgZBziUh2MEHsDOKCqfaKuuYBfFZyZxokGO0f5ulE2hfDdjKAo781NF8kALZFLuDjQSORa/lYmIlvO4dMqqtSSxt+y83gxUfHsNE31RQX0QAyDuB73ohH3catcNhcjlPSLabAu1di05SJ+U6nxxTMtkS3K279Dr5efCaTSmT6vhn4u0hziSoYpl2WSmYHPKP9BDa9O2Q2PklO9NIScGkK7LUulaK8/CBj1zzfYGBnlZhEoU0d1lAcEXuGaYjymNGeaPIO1yg6T+OPGC/hTwUv4yiT+6kzkjuLqV59C3fonVuPr1mr83ZNPoYr+qvl7OolL5/GPby+T05e/PBszxPu39WcOhU9bXqQQtbiH3kOo+7ag1DgUN89of5i7PnO+wKieYPT69PgJwj+CB3g3eLfwaGCbFaiofY2q1n4bVcdmBRe3UwHxRj6fUCYMdN2uqp0KsqIk/668O5XKMzZbTpMCb2WIPMZAe7y6TBXo0Nx1pKAsqisKjZP4z/P49kxYFENtbEaK6rjqAiHuRtItD1zVyDL13UmREshDc5DZU0LRjxBV7W86LxWnsPwSXh1YJbFzEn8xdUGqBE9NrVWrteemLVtUpp9WvYcCDARWi6Bs5SpS3zadfbWhWtFU43mpeW6eTC0MlVsCitvlDbzvhCa3cu0O2S17pJ2wncH1QHA9GOwdliP8qace6ZX+8GmAT/cFsV7GKN8t9yMhb5QHZQiJ/wNQSwMEFAAACAgAAABBAPXITIQ0EgAAzyYAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1dhdGNoZXIuY2xhc3O1WQt4VNW1/lcymZNMDhDCQ0cBw0PNk4goQgIqBpDgJGACxARfh8yZ5JDJzDhzJkAVRXt9IPi2VrC1vVYba61VhJBAFa1e21qtttXat23tQ+21ve9buGj67zMnIRMmAe/3Vcw5Z++99tp7r/Wv155XP9n/PIDz5C8+ZCFbg0dHDryCgg1Gl1EZNiJtlSvXbzBbbYF3oRWx7PMF2cUlazXkCk4Pml2VrbE2M1IZi0e7rIQVjVRuiCbjESNcWWd2RuObA9E2HzRk5yEfuoYxOsZinODUTDObDLu13YwLckNGOLzeaO0QTA+Mtga5V2sYL5jgbDdpW+HKxfG4sTlgJWwfClLrTtQxCZN5gM5oMmIneLjAUXJFSR4nC8Yf7VxuJNrrjJgPJ6U4nKpjCqYKtITZGjcVi3FDWJCSHE7jZjPttcOKBCsbzIRtxO1EHqZjhoaZOmbh9DQpN25O2GYnhRtNUtaTUuytaOWquBWxG+24aXRW+3AmijWU6ChFWdqGUzrivsbGzWuSVtysj0bqk+Gw4IziwHBVVpcc21VIFFTomI1KQU5MrSmYX5xxFyUZVRJPRlJUZpz7nIY5CkhnC2YVH5e8ZK2S8Tk6zsU8Kj/uykowM+PUNIFWq6nzdSxAFdVjJZZZ8QS3Li2qf6GORSBgvaFoOKiANTF1oAhPFLLCZuUqw253OFyoYzEuImVr2DLV2ScP0e+qeDRmxm3LTK22RMdSxTWH0ghuzsXF/Fw3ffYVpT7UYoWGS3QEUDeAycG1lvHBMxVGzI1LqKBWm9aRkqjg4uJMGxuiJRJakbYBxQ2SDWNUnY+VWKXhUh0NaBRMHZWaorYofoM9PG9xyZAT17r9ZLgGtPUmHZehmZs/loRSbzcS9eYm23EMLWrGOh2X4wqBJ+J0TyzOADgNVw3wSzu1BkNwcnp/wIp0rIzZVL4ScauOIExBvpUYPJHg7IwiXBcYiVN1SYuGNsFpmSBGbNlmZZ1yFz6EYCksbxCUjaKm9L6StfkIo1NDREcUMdplusehrIxgkHaeyTpblBrjOhLKEee0hqMJU0NyAFAO6er2eHSjsT5s+mBjo45NoAjGkGVjMhajASVMMj95KPPBGe7ertVxnVIpbWZpZ8zerOF6zjgqjNZoZycl0WCGkgkj7MNW3KjhJh2fxT+l+y0HmeTTZYST5srQ8T2Oi+VCCG7RcStuE5zUaXSYNdFIq2E3WXY7v6gBx1WnMUu3gqFdPmzB7UpL24fJdGAKQXxH2r4pD5pvIaPeXTruxj3UCH2SYG5mf+XGprS1G5KRiCNRH3bgPrX6/TxKcSaKkrWK5gEdn8eDgryEaS8xGB+5nqe4JTW4S8dDjsIdx6aA/kUdD+NLxE7QDJu2WRtauonQSRxdYxjmWnz0Tv+s4xF8hXzV8Rgj0uxaRSpF9JiOr6KbaxmxWJjIKSweRqSM42sM8OnLGDaluT5pp5zZ4oGW2uvXdTyJbwh8jI+0HTUuaDghmxyB6zHOzpmci2/y/KvbzSIHb4kiI24WqVNYZnB2Lp6hQQ8bjETtAYKizaY924dnsUfDXh09Ci0TMoQ4otkJgeGIht4RkpWLmJ5EQ6EcpP7b48M+fEth4Dml0xVKp/k4qOMFZWR0VWsire2EhBlUhN/W8ZLq91qJAKXlMtHe9OE7+K6G7+l4VfGZkmnhxvakHYxujCikhE0zlsdg+5qO1/ED8lu1tKF25ZLBQGdbnXT7STpq5fF8eBM/1PAjHT/GWwPON42EIcGO1lnhsJVwvPkKH/OVn+h4R9HnRoxIdDXJFZ+f6fg5fkFBRUP17HZAuaIk86rT8Csdv8a7ypm1myqrGwBwOqUy0t8Kph21n1qVH8STMdsMLt3UarohYAfe0/F7/IEerzUZjzNep4x5eKRJ9TrW+Scd7yvjyrMGOGr4kPsY6pUjHWZwMPH7ANn5+Ah/0fBXHf+mpo5JsxDHMZtGXLnSVSpG/Keyu/9SDitzfpQKKY0RI5Zoj9rVivn/6Phf/I2CjiWHZFtD3eYJpW4+HMb/aTii42OFqRnHX51maiVqop0x5VbyOL1fZ8okKd9jmyNl3S4T9azOk2zxaJKji1clxqNE0cYUy5xkwowneGzJ1SVPfARrykhVnBrqo2qi4TCPpQCRLzrTGRlDxWYa14SVxLSRV17DFX0yVsbrUigTaIWp7H0gEUtb1SkD8nGlTNJlspwkyIoylFVnCCXrjp+WOZ6KoBC/LqfIqYTdxrhl22ZksT2i817hk6kyTZPTGGKlaCBhcFYJRFWAnTBoX4OdyrZkhi4zZVYqyQ1HNwr8xZml6cR9OUOXM6WY5AnX1Z2aJodUb6WbTxYiW0p1KZNyOjXbVHlLURp5KBlxmNN7mkGrVSEjX2ZLpSZn6TJHzk4zsTTe9Ccs8upUWCXeikfnqVKij+QcXc4VVgjeDnNzo2kPD27s4uLz5QxNFqSZKwcK4ZFqdZCFgkUnFOFHPt58rFLov0CXC2Uxj8FgbhMFhNSs0czGpaLl1MgSTZbqskwuHt1cBxnnbzQsu9FsjUaCbEltntTKCk0u0SUgdSPECVVh1UWDyvSaFq+uWU5TGbESU3TVPlkptLZLdWmQxhGiXiNTSydOeFgS8bV3qOKG1EknIojRd3Pcuj8jgRuVR6hR3d07J12jy1ppUiiMRJjnt1JOZ2YGxjDPXbLWDdfZ7ys+63S5XLndPFZBDdRQPKgUfKUuVyntFrQzAjWqhM7Vnho0dFkvrY5FKTsozJQb54jJalzog87NmAEfvwQ/LO26WM7WLO7MZqkUVFbUoUtY3R5ktymz8EpEl6gwnulsL05cFI0yrEWckvQ4lVFmS3EZqDqEKVfckTVrmYeEwL15VAE7ceVEWB7/QmFECibk1bnCWmqDyhKd+yCmhaw3QlYbo3oqYwzFo51FQSsUMlVu4eaSs4sWq1y5iE6rqNOIWCF6w0RRNFRkk1EsbNihaLyzyGgzrEiRpXqtRFHYIM3sfNkomzTZrG5Xto8QKofsnnmjXKvLdbJF+XQrYiXoIAOZJTcA6GHZ++im0UKVIK7JVsHM0Yxs8fponNLxyQ1yky6fFdZ9PmKkjmsabebwZMtFpgoxt+hyq9ymLlOisc2qIiweKSIdcw8nt4/geFzlKTTt0OUOuVPdv1B9TPqMkW+YlLpPxKaPK7BtcjdVgmaf3Cv3aXK/Lp+TBzLVy6u5qfWq9vEawS5LeZWSEarwTFav4RZlojt12aVM1BtnjdhlqlzxWpYN8kVdHnZKxJjBbErV5NcWIldY8t0qjwzLIF2eJ1Y9M/V4VJfHVJafF2ZisVZBnmFn1cpA4Kq62kCglgFBVjCqDpTmLsWYhqWrG5qvalxas7J+SWO2KoTIotFqixh2Mk6CucNUvPC4XuX86vRZBPTCUc/lZEJq1uJRrmeOCVAZL23ok2uckDmO5YBZn+xcb8ZXG44+x9A/tXZwM27bN1iQJDTZk3Y5MzjCDMW9zKTYIs5NFYn3DSk6a1cOIb5seK0+mrBGx+5wgTYX/2M4l7QI7vo0vinzwp/GVs8/nrUydw4bneuDxizndmPWHCeyn4hlUP8T3alDCvZZZ41wp8SVfI10lq3udYfuppCzFSljP+OWzZzXiNWZdns0mBjnlZd88rL8iyav6PId+S6zv6NcrUhXtMOsDDjrc4YRMtyrzfzOoa3Xhm7FnZRaYLkRCbK0mRWIRjuSsQwHHGni6s0x8/83mFpy9Lklx47WMIo2Wgz3Bdg+Lge7KZnXfPK6/ECTN5Qze5O59DGTUodI3RIuG5DGg/94aWSo+zIU48NPlis/EiyQIqaFRZFokQPiT5FDFMA7TpO3VTLwE132wluA2Lgc+Zm6ajhYIL8Y8YeVtASthTx+pXj8Wpfn5PkCeZ6S/q3q+J0uB+RbBWjOlT/QYy9bXBtYuqSqSHLlT+rnDLmiSAjoWnqteA3TmIRJx/XhwIXg8YStyb+mXeNkImV0SxFjDvKRxcjhwynyVemGyONsZeFltr8mFw+05QkUqp9z+F2ofqxx3kvd9liMc96TMJn0X3fon2R7CqYOtr/B9rmY5/BegCq+88CzylOk+CZbdyIHHr4bSvdBSg9Aa96HvL3w8bOAn4V7MYGfJ/HTvxen8HNa824UNffijKb9KAf24ay9mFvq2YvzSsv2orq0fC8uKK3Yi5pnyFXkaT5LeUrgLK5Twh2X4hSU4XROXoQKnmgOLsbZCGAuLsU53Nvd8HLf3Jvsd/f2cekeVBcu68XyQFkf6gV15X1YLdiJOfygQ3oBV9ZXZD+Hq3uxfif8JJ9wAKHmCjVvH9r70JGFpu7+18pewQxyuEbQDX8dW4UDrbz68ooedJUfVHP78BnF/KQD2NKsWPTihv24WZ1128ED2NFcup9iY+veQJmnB58r68FOktX04gtNpaU9+HIPHl00ZSfGqU7u6vFePNFEobErt/CpbuQUPt2D3Qewr3ki+vbhQD3nPM/lpuyCj5t4cRf0iXi5F69097/f3f84FefDcqyBjRZcjVa+sxyxnu+ofz5HF3C8ihTz0YFqbMdC7n4RHibFI7gQTxA4z1LQL6EGb2EJ3iWADmOZKAU1YdzHGK9hpYY1cw8jK6DB7scY9aN4vtNrQ/jIOQQ57Qgma9hxBEVyiYZn+6mqFNUOQRY7NGw9gjEa9o0/xPRsN5l7qP9nuVkasou2K5HtoH76bny/B2/wjJTR3F683Yuf9uCX3f0fBnrxux788RlyB/z89xv3tJOhKtAA4VvH3pUE0SoUocE5hUaml2mKVP0MgGwHPau4vsLdOwfwAeH754CL6DoueUofaKwpXf+7oL7CxdOjFS6eQlUeP3X7H1U5Zf4cv6cP/52NJn9ODw5Rr+X+nD34JIUq53OPZPWJJuiTfEGV1+912TWoL8VPxlZpfq1HCpzlqnL9uS5FhfpyVtxalac25s/z5xEzW3tlYq+c3CtTUkt397/R3f9Ed7/C49zyHple9rRj3up5NnQ+1yAXa1FAjfpxGc5DM7XfglqswxW4HLfy+SrF/zquwtu42pFaJbRPMFPDRxrCVP/HWKAhpOHwEUxwmtM1GcuPQ5j7N2QRG4M67XF9Sy/l/QIXSum2lS2ltPmOWOV0wX4pAWVSkcWDznSkLnOVkM6j6PdL1eCY5umGJ/vJwQONhcqpg1SxyYMEnc3mIGvehQSa+gknpeCsx6l3nlyay1y+i/hICfNwXbmjlvPrlZlV7JGLbqahVXm4iQsqdstyvn1+T6/UV+X4cyjO1ew4byemTpTLqGRp2UlL3CNXdMM7HntuthROs+nhPPO8LpiqtCGLDtFn16A+D1dRk6lN7JGrq3x+334JAlX5/rweadsJL/0RPxWg5vg1gkwRl/nz+mSDkmoo5WKlk1aQ3yPXcCAFBBT48yeI3SddWcieRy63lHKyNvScPfKZndAneQckOy/Xn/MKctXJrp+U+yQByuZEp9kNncj0EpvcuvdgVQ79lBq4kR6KGvFgkcyQStgyT6rlfHqDUilnSXSDVPLJt6uxEEEHWJiIDYw+HfTxYTqgTjqcGPV4DUfi7EkgSQ4P8vkYuvAUNlJdm/AiNuOvuBaHcB2O4Hr04waZga1SznclC+sV/A7gRmnCTQ4SnsG4fiLa6/geYvewJjX0Ohrre/H0EyGZRrI84vkEU8XpX/MJ5qlRbNVk47l/g05wn3ahHGGGMNJ8cfziWGjHjg34yFw1N2fYOEcorEFn6BpOH/+uky2uo8rjWC77t3vmeVKh4KZyB1y9cnPKXxCkLr7WqC/Ho2yr8pb5veX0MCnAHK7oke27FKzenuTxe3vkruvnUfsnV2lKpVqv3LNfPg8ovc7zONMedIJiN9d6SLH2TvI8SR5f6O7fQs1nMV4vpVPZwtDS4LxTmq6iEIDbaKHb6F1vJ9UOUtxBmntIdSfdz11oYwzfgHup7/uo5/txE2m34QFHe1OQe4TndmLJmiOo0GQbY86WiYeQn+89RlD7C3wqY3M9zCo3evh5otIe+RLxXdbNVKVsv3zZOdkzgy7E67iiLmdJP7LqnYDlVXFqK/8fiFcFWSpBdLkv58qK++nKU5WlpCpTe+QrZUf98f27jnFWqZXMASc1k04qWw46wy/Ii86u8+Tb7PuevMq/73O1HzrtH8tb/FNf78hP5efu1y/lXZf6N/xTX+9x9D1n3u+d5x/lfSdvFPlA/iwfwf93UEsDBBQAAAgIAAAAQQAocje9FwUAAFkLAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0FjbFBsYW4uY2xhc3OdVltTU1cU/nZuG8LhKmDxVhDFAMED3jXUqnitEaiharS3TbIJhyTnxJMDam/23n/QGfStMy0vfWgdjdpOO53pTDvTl05/Qf9Gx2FK1z4ECcFqcCaTs/bae31rrW+tffnj3x9+BrAfnwfhgZfDp8GPAEPDlJgRekaYKX1kfEomHIbAoGEazmEGb6j7AkcVw3p30bRjZPSoYaZl8rTIT8akEwSHtxo10DhqNdShnqE9KWf0RC4lTT1nWzNG3rBMPW2YSf1oIjNKjghXJJMM9dFlVMKKKJxGDU0KJGDLrDUjlapZQ4tS8QnLlkbK5FjP0LhsOmZL6YbSuhjKBg0b3fVZYYqUTNZgM7ZwvKihHR0MtSucMlQZjrSFY9kMraHukpDOFPWRGnRiG8d2DV3YwdC0egk5mxT5YXndcTm7rCy6NfSgl8FnuurmJewSpiMcfQxdlp3SRU4kJqWeFhNpoSesbJY4E4mMouwYUWeYKZWGrqEfAxRzwjIdYZh5hpbQalgVwGbsVvUYCBIjezXsw34iVWQy1jUy6g1FK3NKUNU4iA0chxg6n1TYKWvaNgXZ5HIZQyaVu0ENL0F1T1reYBis3FdJJjHHVqogwjii4SiOMfil6dgEuIuYfDpiQubzQ8SQbWVOKBuCOY4THCc1nMJphp1rM2eoy0k7a+RVwmM3cpJh4JkxZEZXmFBzv4KzHFEN5zDM0Lcma0r+aDQ6cpFBX6NbReCohldxnno0JxxqWNp/e54Svi3zVNKE1M8XhdFFq0gVxhhYO8cF2inLlRqaFHZMXp2WZkIGKclLGuK4rPpeZGV53z8u63G8ruENvMlQbeXUJqKAGcLPpnVkaTWBvI1LHIIhVKmN8pvQkHTjm7TydGhMIMUxqcHAFEP/Wklh0Jamnt0Yq0CKFcqoNLJP6YknGqrQLQ05XGWoKVZ2MYb+SmIYXbagEPIqBDqlwmuxUxFcCuIarnPc0PAO3l1xmyzWmoiesgwi6kTpQVXaNJEr/zfxhM6hfonRHSCcaZsyPbjyBhms9KQ5TDid5barfKlVp0Jll1T5sIIzMXK5m7aMb8hKSnXpGaYcns6OS3tMjGdIUxtzRCJ9TuSK49uh587q+Q0rTiMYc/vgpKFC1Yo3+k7ll66mGnpaAD40qJcAGN6jkQfv07ipbNxSNt5YMv4AXvr6cZPkDwF2h8ZV9G3tuQ/W8yN4/D6q7yG4LDYsi+tIbCXxhXto632ITQyH/G3+h9jKMIsJJYUYfkH4UCDcFniInR7cQn3PXQTVaJcHF/t+R2Bu4c+2wAPsuYWtS1Puwua+uzigZiKuYhZNNN1WVCjjuYUvw+VORanT3iLWrHLyd99v6FgJeQsNLb5Z1LvuZ8F9c/B59/EWPkv53kXDHDh91i0FO7dw+3uXs4/o/xjxCGLS57Jfjw1oxHaso7pswjA9CCS20FnTjq/Qga+xFb/SK+UvbMMjbGdN6GIt2IGPXZy6BRxAgKOGY7P7O8g4LcY8whzhQNcj1D2CZx6ctPPoJF2H9wibRy0bouX/IFis5Cck0cuDKkt1JMlDEqhEBbxcwNAdnPmmmOG3j5MIuEt63ED88DQeoZZTz4kixhekVN1xVmFE6W/kXFOsIfATXot7ewmzgIuxuI+kKwW8FYv7SRqPxQPhAmQB6Vick2QWYMfiVSRNxx5g5juCY67vHnIF6OSin6QBNGM3UbYHIewl7T56CO3HEDFziuYYPnVj/uw/UEsDBBQAAAgIAAAAQQAzgOMIVxYAABQ6AAAjAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0FjbHMuY2xhc3O9Wwl8FOXZ/z+Tzc5mMyEhAXW9iBIg2SQEEBASBUIIlyGhHMFgRYfdISzZ7C6zGyCo9b56qNXWCm2tPZSeFikkJNHa2sPWWu19t/Y+7W1b6yfyPc/MZJNsJpukn19/htl33nmf433u553xmdf6Pw3gYuV2PxTkqPBoyIWXULRH36fXRPVYe03Lzj1GKEXwXhKJRVLLCDnlFa158CFPhV9DPjTCeWFjX00o0W7EahJmfF8kGYnHajoisXBNfSiaJOTq4c5IjDC7KW621+gJPbTbqOnQd3XoNaFoxIilkjXWipp6udYJ9ikaClFEyE+YkVgoktCjLbsIFzZZjHWlItGaXV2xUEoIbY3pZndLwjD1VNy0gIs1lGAa87zfjKQMk1Da5Mah2RWr2WatsKDO0HAmzmIo00jEzVQ2qE3WCgvqbA3n4FyGihrh9uy0mqwVDHU+Zqgo1XABLiTMcFueTOkpo2azXFl8XUnDZDEWDtv9Bj1hkS/TMEuwePfrsZQRFtxzNJSjguBLGqlUJNbOkGWuPDlEnFUWujkqqghTh+is1ZO7mZYflcjJQw3mqZivYQEuIlSNVma8s5Px6qGoKH4lGwAjXh2JWjrIqW9uI8x1MYGxoer8zNMiDYtxMe8nbCRDZmQnS2R1+eTQVAyTXEM8GjUsy6nLx1LUqqjTcAkuJUxzW8R0xULEtghnlA/HtM6ZZzzLsUJFvYaVaCAUj15CUHfryWbjQMpyoO0C0ahhNdYQPDFretog7mFuV6diHbvNxPbqx1pcpqEJG9hk2KnMbsICRpodOmQkkw1xXh2PNgoMi7wFG1W8QcMmbGaFTQ6ckJf22Mw9bU7xk/a6Yg45WzW0YptEhkQiykAzRgg27dqrnQFLuA3bVVyh4Y24klAwwhHYM5inRFfKWLerfmeSt05oKB8tzKwUXIV/1QhS7Cn52AFdw06EWI96OEyY7kKoYnseDOxS0a5hNyIct8Z3P6bUqcf0diPcFG+PxPietgs1ts/oiIBsSzEfMcRVJESOeznojBcX2YrcGHXbNJNeODml216Why7sU7FfwsMBQvk4VmtzZnlYcDxvTq/lIHUQ16i4VohcR6geB3CjYXZGkiLuLd0JDhw141EaCcDOYOJ6SYo3EG4oH23LLjMT3sokWZGsexNuVnGL7P1WwuKx4E0jGe8yQwanKXuwUU+xfmKDkXjJmJSzQ7I0anC7SOMOwt6xQ/A4WCYZkAZDeKsEpjdreItEJc/ueDIlE2/TcBfu5qgTHzKnqnGD3jAtCJK3a7gX9xGmJDLMZf74mEYZTAuuLwZhq4Tjd2l4AIc4+CdsCbBnZcE4ltzqBNW7Re7vIRiTl/tkJc6yzseDeJ+KhzS8Hx/g+mEidRtBG8zQdtkXmnSWHofMqmHoeY9d0RSL5kN4WMUjGo7gw6ywSWPg0mmfHu0ymN85WXRzmdys7kp1maLjj+JjKj6u4ROSv2dOAIazRbuRUvFJpjIUqkPxWKjLNJm/msYDRqhLDLLxQMhIyMCPR/GYhmP4FJcgDNygcxlIOHNESt2y24zv13dGDY7bJ9izx2LFMM24meRkw/Qiqe5VkaQAhdPE8tGLkyr6NPRjgB1hiMemSJJlpMS5+i4ekaTlAVN9YkS5uMU0DM5ofjyOJ8VgP0MIlLsXXxWtxdx0PKXhc/g8O3TKEDrLy10r1XQvUedaJmw0jXAkxNm0TjLmFzU8jS+x0EyjM76PawLCBeXZwSqsVPuMhq9I/aZGko2diVS3FJ9f1fAcnpfynrdrcL6fOkIIUobLsq9r+Aa+yTSNA7yOTZpT8nCaLJO6TDgV3x4lO6vU/hZypN75ntjXXhU/IJyfpX5IGCE/vo8fafgxfsKCbI+LLc90F+QQDO9ZxU+ZzWzy3shGJpL5udjFLzI3L5sSRn+l4df4Dbs/W2mLucrYpVt+tWTMEmycEsTPxdPvNPxedOGNJLcYeqcfL+KPKv4kIvnzGPIYarEIS11ydYWrRPZwpIzpHI24EI0YYSb+Av4qpvs3wppMFWbeTgThdslcL+EfKv6p4V94OQv3m5zGM69T727YzawbGfXl4E64vnwBr2j4H7zK5urUjSMbxEHlvKbhtCgnh+tjhiKS6vVVtlnK0chDuZbrSf8xcwx7HU5YEKga+YSs13YvPzrwjEr5WbZlbyWPCmiKSoUaFdFULkezC6GspSvFsYsFoDasrW9e07iKK8px+vFBGO4wcqhEo2k0neNlp95hcHZjP98WSe3mEfsAJ4SMgjhtIy7tiodK/OSns9gqKEDQJ8zHhOrF0R7RKqI6R6NzRU7qqsamxi2Nq4qZeEkxvFQiSijV6AJL97viphFpjxVDZSbxEpVpNItmS1MZl6ODOROqWcVCX6RyjSooKC4XSxmxsMT7jIglIdtHVRpV01yC3+rd6pPrpN8qc2/gtsT5abrHKkYezdNoPi1gBpMWjXXjB/zsRzdlm4y9nL05atBCWqTSYo0upiVZrHGbcybkDTketidzm+NvZKI8ZUbLYvhpXjHyqU6jS+hSZkIPSQYmtIwnh0xVuDG5MiLm3dVpyJFEGy3XaAXV20bSyDUB96GueXAYmNheA61SqVGj1bQma+e6Nck7Zd6sTGsXnGwzo61LYs06jdaLN/pCjv/5qYk2qNSsUQttzNLHjapp7cLcv8uMd9r4M3r9tCNPCmOdbHsTV+u0xk9baKtKrcLZtiynXGk8TpVtM7byP+NlGA6LlTaNtov4/UMdiR8H6Y3C1JWT3bF7p6LSVYSSIXOoN029W4o6P+1AjjCxU6MQsY/6070VR82izBJQSsdaP7qoXZhjI1v2nzA3rCFjy9ijUYdk/7xIcmusIxbfHxOt7BER7BFSe1RKEM4ask0H2SZjV1dSj/rJpKRKKUlwXVmrp/VJaRjHOxpJZwJNMkGcDkgm6B4jN7eqdA1h3mSbNBH4dRq9iawTQb3T8NNBukEI3UgwJ9H0WcqdxLmEqw3aceBm7rZpjShY99Ft3BaUX6FXH7yyovyK+urtV1b46A5Cbtn8q8oWcBVAb9boLfRWNhfTSET1kFEfjWYUgWMnIJdSg+6iu1W6R6O3072DB2C21cVDepRdzbOppWVLOuIMe1Qn3LxDo3fS/YT8VHxrgo2rQZfuaXb56NUuxP30AB1S6TDrQ04bpgwtaIx1dQr692j0Xgd9U3y/jV66nhyJdg9p9H7ittmzP26GJTc2jUTgTvIgfUijh+kRLqTNEcEu2ymEu/oF2SG5fESjj9LH5DXK8CA1byIIR4akLfQJjR4l7l99Gzc1rl53uRRkYx/mu2Lx0WMECvqIO1qIEE9o1CMnqV5Ol3o0WYwCKXGmUJ/Ubv0TPnF7nWZclOKjx7n3rSsVZj+t0ZPE/axnT1zOOlYM540rXHOz5PxYaITvWcf/O91tLI+eos+p9HmNviBBNkuQkkTLdDlSsogK5WTJR1/S6Mv0DGtjp32EwpF5rZu0xk/fdaOaeu746FmNvkrPSYESDluOPGYbv12lr3GZPRxHrMMIy4sjOQmg59knuDT7pkbfom9LMRIVk4hlNOWZNc1gaqHvavQ9+j4zkkyZ3AgSzhlRadqzsl3+4QhdhK359CP6sUo/0egF+ukIzkYs5paoU94dLHGtiTLfC7gQ89PP6Rcq/VKjX9Gvma9R6xwpxeXdnZfjhHWScr4b++mVdcL8bzX6Hf2eRRWyp8Vhs8G4tND5eJBe1OiP9CeOx2EjaqScM7l1Y6lx/LO3QSSDJ2/0F/qrSn+Tk7fnCTWThC/GVHpJQyv9g+NINksYrRIxp3+JN3IvfelEindXZdpHN2vpFY3+h7iV8qXigwfk2eKj68mliPs1jU4rYHGHWD3/Z3E3pJEMiltRWNxKzviSzgT1K7mKV1VUTfHJq6JhJ062sTCbU0wOXhHTaI7Hmrui0WIU00tcfW3mzlK3jy8bRkrukkmHmrpldYTF476/d0EsgM+6FUAunw5kO/SSq6t5jPyAYLxPBcb7KGC81/8VrRzLG+JhQ85rIjGjuatzp2FukTRB+Ol/bZ+ugv5v7L2AGQx1sA05W/anD6GTqjJtsCWxa6XBJ4QbM06nXNmvGN9IM5BMzMsZtRhh4nX56mASRNkFTUNeEkREUMWjDuhaVeVswswJnEJmVL5jCpD1syPzgPv1FqP5OtUpkxLknMwa/JLgMreqjLBhlKAmTMYVX2FU79wZ1svsFwhlFxNWueesyQRTUVQG4sVDR7guVW3aaNiOHLi0aZUtynhbkZmC5d4NbqFYS+ZeJiitib1qc6N6kdvkAk5szuTgK5iy+S5z8zjgbLZak9WWU+VJnpwrW+Aec2U8nuLqSk9sMFK74+FkoVeZ51fmKwtU5SJNWaiwnC4cEnAkti/eYdQ0WRQYQt+lSznWzd1W5/C7Z4drxQGyCazVY+GokSxrisc7ulzNYAzAzB5/4g9tktlhK0Y/bdCj0c2cAuqKsJelsoRbEGWpplQqM4uUmTxxiUxcqilBnkCoUFVWyES9plTg5SK8zCtW+ZVGZbWqrOHeTlnLTfEoGvae7aP61YPCe+D/X3jO8iuynwFlCsKnrOdcVt/QlCzlFskI15aST2li3fNdqUxbE83sptYa+2WJvWqjVXDJ/dDCTYSlHYaRSFpTpandeoovRqlYuBkuDceNZGksnipN7o7vL9WT1rMUtwFzBLxI2TLGh0jrCvOUVu7nlG2acrnSJsfukYOG9Q3auiLlCrekwvOzWIE7RIFXaUq5dafL3U5NKVNmFSnhjHA69ru9VgbdJaDtmlKqXFCkRAiLJh/+GZFP6eDAaYWGIWHIySBLImIJjeUwt7QhbrLEUqWRlIjcPoMojZulQyeYc30Kt35qqRwgi+DjBI1KqTQe4wsRsanuFY5NTbmQTTuX/l2kdBEun2juH/+oc2SRwPT2C70DmjJbmVOkHLTeBbyuQbQwD9/lXa6LxQyzIaonk/KCWHVeUqnK9Vlexo18n8FQ6VEOs6EqNxNmTcg/VeVW7n2zL+Uu2V6MefBBAaCiWL4w5lGxfOYKUvw8VpR8vi9HhTVfyD3/4LzG9yWYZs2fibOs33NwLv9O5X+5SgGvmcKjCGNX+Xd+sBcUrDwBNVh9AgXBgOcEpgYDuScwPRjwnkAgWHUc553ATPmdfQLBxxiIlEK+zkYeXy+CBwt5tAhTsJgJX4yzsQSlWMrs1fI26hzGivj6DXwTOUKeTsALnqeCAVS29aJ6Q/AY5vZgYR+WEJqr+7CMcAg1PFhF+AzW1nqqAp4erO9Bcz+2AH24PIfndwQ8fbhawbYjp58LHgf/hQ8jt+poZR/2DMPz4UE8HbUeXlMgUJ2KdZ87ALMtkEvHkDqG7l68qdYbHEBN2zHcGPD24rZBnmrVgOpg2yYjhy1fwMdc1eYNoIWxBPJ6cKdc3iqXe3rxjtq8qkBuP945xPEA1rYJ0P2BvF4cHuT+4SOnt1YdtQQlol1taWs528AK1nE9/7cSa/i6Hg1oRSP28oobeeY+rGOc6/E0LsPP0IR/YQPlopl8aKF8bFQEy3qopzBdRZuK5a9gYf6r8PLoNK/2qfK3w36kosP6M3kMnMaV8Ax/DLzCvMmHqx5Wf4mj1OlsRYtZ5ZZSEZJP6Pl3FstYZRW8V0EPPtiDj3wGS49uqOrB0c/i+CGoJ9FztOpJEC8VU33U2XQxowa28kwrpuNyzESbtQENyhYVj76KKXwdxcIZfDlTOctmIWcWi4wtjZ4YwONtlb349IaqYD8+K+L/Agu6qg9fFhV6Hgv24NnmIPP0tVrPAL7FNvgdsQV74HWsslatsgxJ1Gwrny6SkWNLeZYt5aVtyc/3M+X+u3L//ZP44eL8AbzQVh3wn8TP+vBLx2RH3IrZ9uC3h1DIo4DYzR+OwEPT83vxl1qN56bL3N8PoTigBvIC2nH8uw+nctgKteOEk6TUFsjIK6MpgYIeyjuMoJjiAPnbjpEWKOgnlpn8sKgsoF4600YxPf8Q8o7R2Ufg5ZW1hYEpFnhFwGuDB3imn85jMP4534b2pqHlboYl0MMcJixGrSnmpJ8uBHpo5pHXvmztSu2hOTyYyr5AlUCwn2rk+UXbrEnv4ORSe/KxtB8cBFPFDg4vV+EMXM1hRecouBNVbGuLEMYyGOwFu/jaji7sxh0c1+7GHjyIDnwEUfaLGH6OOF5EAv9kr3kNJs1Cihahiy7FPgqhmxI4SLfhGroT19K9uI6O4CZ6HHdapvcdsLuUshOcxlz53z1sf7BdYvif5TFxaFlW2P7F5YcPd/Cfvey0mPcEgHKHA6lK4FVcoOKFU1hpL/CvVKngVdTw9TTniOyMuvnxOey5z+F5JzfUshdL7jnbcYMmsetgZT/Vsh/RMgWVR9NJYIrl8W9jt7uLs807HHznwi+H8zY+quJQL6mit/I4rTxJa0/SZRt4+AZruLmZh5dbwyvYFWlHWy9dXZvLk3ofcZ1W6w14ncC7X0aO73E4tmB21fqqeihyGGdX91D0MEo4TVDnYeRzjKXYIUwboHhb5Una20/7mAPa/2QgV0LwAB1sq2Ii11b30vUSvYN8c1PAF/Bw1JbATLdYgfnWQO5QWF5gJeIHOCEfYnM8zKJ+NyrxHg6l7+WY9SBSeB+68RBuxQfwGB7GcTximVElPKc5TqqiLWpQqUkljmgHVfRaGjmFSy09dhW9jLmOBM9jCa6n6Sxl0UgFS1nC5dRgCd1aQrf30J3H6G09dN+QIrzWgo8x2PvpA44iZ0KxZvODPfQuC+DdmQCfdOidz4Aezh22xu5ifeby/P0SRnvpwaagFQc3VDma6K4azIDN1ZzKaj2V1VZyvuckvc8evZVHoooPOr9H5PLhY/TxR5BXQkc54pTQMXvpnXzfQ5wY+MGxIyh0ZvupF+inkxK77SR5SwkNsCqfyFTIp5jb46yME1xycL5GL8eEkxw1+tj7+1kpA6yQHrwFj7ONPmEp5FF4T6HQchDOhJchd9Bd2OPWqnTQmehI/51mSY5a5M1YZK2bPsF1+aPXqaPX8d/LKHB0NKNIkR7CsYn72SakgmurPk6ffVpSGmejqnQy8si07UG5gdzBgkpGojhqqPVWBjz99MXhtVSAs8jTffQVS9pfHQrDZ1jGcDeL+R4uKt/O9d29nJ/vs0RZiBzfKQQsXrm+WFTkl67B4bHUMUDfAD3PdvT1TOu7l3fEDZVjrlfzaikBlrCSv9FH3yFW/w8k5PxQ4UT3sz76jWytd4OUF1V99AcuL+jPzZXV/fR38IJ/DmG3Gb6ZadyCGaz9MtyGatw+FPeYS+41HC5nM12Jd1OClT30byd9fzST19uZ1/I0r8udGDmj0ip2LIZPMUMKtZ1UPNv6lbwMluxAeQMju5EL8huGsaLIEYHDSovDSpWE3MphlQQHuGFT9JSlc9XDpULOx9N6shm9ytILu3JwBfE+gxPWRhOvrpzw6nouuaos0tXKXP59CCVKDc8tVi5Wap1RnTNapixXVioNDL/Oul5mXTdY1xbr+gZr3WZlq7LdGr1RuZL/2aOrnVFIMZTd1uo91jVqXWMOrUSaalJJOaN9SrczuoZH1zKXF3JtVYCXlOtWBJQ30ULlBq985vGUciMCyk3KLcptCPwvUEsDBBQAAAgIAAAAQQCEIJ0FtQUAADQNAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0NsaWVudElkcy5jbGFzc51W+3MTVRT+btN003RbIJRCQKEDpSR9sCgi0NQqhBYKfYipLQVft8ltumSzG3Y3hfp+4ltRURAVdXTGX2UGJIXR4Wf/JJ1Bz92GPtMHzCR7754999xzvnO+c+/fd2/9BWAvfg6iDD4F5Sr8qGBYfZqPc83gZlrrHzktki5DRbtu6m4Hgy8SHaxEAJUKgiqqoDJsTYlxLZlLC1PL2da47uiWqWV0M6XFDV2YbnfKYfDzVFY3GRp7LDut8RxPjgktw0czXEt6Wo7maWgH5DMmt6hRsQqrae+z3HRFimFVj+dY3tUNrZfnPKWQirWolUq27gqbob6nlDt23tSGPI1YFeqwXsEGFWFsZKieY5MCTAuKtzHSMx+EWHShKIiH8LCCzSq2oJ5hc6mtHZe7QjvqWBR9gKJOZpx8lmFH5NTSWyRcWzfTMQVbGbSFoFnZLBk/k7dcXsT5uJx3mq7uTgTQwFA5BWyrngqiETsURFRE0cSwZdGEeSYoW+W24AR4d2Rl2VrodXReqhS0MKyZkQ3YQpA8iGb4qqBhl4JHVDyK3XMSkpCpCMiscdei3NZFZtvtLsopo3vwuIK9KvZhP0NooQqDMsadPnHO9Sr4pFwRU9GOJyhW0xPXRkrkV8GTc+gwFZ2E84CKg4hT3QkPcIahyEIUSuFyn5kkFzop8FmYeIaOWrop7AAOM5S11AdxCN2SvEcZNs32Iz7G7YQ4kxdmUsSig7L0e1T0oo+WWaOUkcj8REmVp1UcxzMMKlGh3z4kRnneIIT2leDEiliiYGCRLjHFjXttohIJDKoY8kjv4eFIqIdVnMQphiA3vHTqkklXS5Xm0kjOi3Tx19kQ30/GDkz7R43hebyg4EUVL4Ez7H4AG1SpVo64uGFOjuKWYRCmco8qJJFSIFSMyrKvLaVEha87ndmcOxFEB8ZU6DhNsnFu5EX/6PJ9rli2ITonDBVZkMH1WZ4RcctMcndId8doRlmkjjDP2NxGMFtUhRzOKLBlIdKqmhm/e3SH6qxhcZ+mtQjgPMYVnFVxDhOLdF7Z9IkBZlpQPeVzKao1hq6leTq939IGPZ68ouJVyRNfLu/KQn1dxRt4U551hncUnVhp+1zmxJpXqdFBBW8zPLTYqmPUyan7J/S0yd28TTEfnmuhvQQCy7Mz1hG7j5DmkWuZCKOD1IfjVkrIQ55o15fPjgh7gI8YJLnwQHs+cJAr8bXSFkligC7dC0Vmtw7hegrVCZcnM+RGMYZg57mkyElGOgo+Y1g749z0lxkC3TNVIoYOz3wwYeXtpOjyHKiZvmbtlOp0YB20LNdxbZ7rFe6YlXJWVeBiEF/jGwWXJIsvE8lmLOvmuJURxQ2miN3Fk3RqEq8uz2ZLUXHK6BFupgzhNPRYViafK3HULbZwYCInSqgvcxsqmohzw0hQGmIBXKE0TB0SbfWMDqtuk9p13OCOIwjjHxi2r8hzBT9S+1haldrHlDJ20ZWzDAxvwYeQvP5SYwzJayrJ3qF5Gd6ld7qR0txHfz/eI9l5mrXTWE5jbdNNsKbmG1CaWm6guqn1BtZcIznD+/SsoxXAetLcgEq6oNZgI1nbVLT9AWltgUlPabGVdMtoXFf+J8qGfU3XUd08iXVlSBSw6fdpkxU0gpYxfIiPyCm59C5tUEnjr7RICW0rYHvvbTQP30RrH5nYydBWHi6fxGMM32JcztoY7qCjzR/aFvYX8FRbxW0cGg513cSRNiVc0RKuKODYJPp9pFUnHQn7PU/uIHEdz4aVAk60BcKBP/DcJEYYrmBza9gvxelbyADhQAFWAe4kXvZh6Lf/zku36L+mtYDXrnmhy0h2EuBAA4LYTiA3UjJ2YD8idPmJohtNMOg2eREtuETQ/ELaH0u44buLjQrqvN+efzHxD1n7hL6UEyKfFoH9nHC54M2+wJc0BujbV5DRf0dvQZp9j6v4CeH/AVBLAwQUAAAICAAAAEEA/RMo5BsJAABXEwAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0LmNsYXNztVd5fBRXHf++HDubzVDClIQGKiyQhj2SLKUtLYRAQw6ydJNgNgQDKLzsTpIhuzPbmdlAvCraelurVm3qhfXAW1rpAkGpt7bWs95a7/s+/vHjp4q/Nzs5WBa64sdPPpmd9+Z3fN/3d7z3Hvv3zDkAN+PvPpShXEKFjEp4GGoO8UkeSXF9LNI/ckhN2AyeLZqu2VsZygPBIQlehlVJdTKSyIypeiRjGpOapRl6ZELTk5G4ak6qpg8SfMJgNcO6QKyYtGVzW4106cmMoel2a3CoCotwlYTFMmqwhMF/SRcdhq7ncVmOM4bVRT0swNMq4WqGJc7SsraWigyaqtrLMz4oKFeIhzoZy3ANmeSJhJoh2+sDsXlpkmwNLhiPZvWELVxs1wiMlU2Th2osxwoJ18p4BlYyLLpAm0EaNcwunhhnWBN4GkvBIS/8RPaOrkEv1jAs36YeyXA92abpo0aj+y7oy1o+4qxBxnVoZKiwVD3JcNA170QwbpuaPtZ62Zl8lGl9T8NhQ7tuHSZ4VQggKCEkI4wmhsbS1ES0HMgMLCqhheFqB4JmRKL9XUcE6aToxXqGpW6A/RYxlKInN21aaTM2iIy6gaG2yBKDQz7CdZOMjbiZuBgzDOIiFPivVrVJxma0kvaIkZxiCMYSRjoyyi1bNY+kU5FDPDFhkXaS23xEWNhJoz4jqbYqYGiTsRXbGJal+YRKK0hwe49mj4uo2ly3ad2NxWBfPCVqp0EsZruMDnRS6qRVy+JjKjETKCLvRTdDIKpP8pSW9NMzq4raaXEW3ZLWTNMwWzqMzFR7Mq3pPvSA+N8p4zbELqj2vDkGb8LQba7phHjFQsQd49yMq7dnVT2htgb3etHHsJv7Z4N12DAnVNOfNFTLrxu2f5xPqv6Iaidc9vNAmrkAkZ9qOcRNv6b7Ndvyd8Ta4/Fd7YM9/inV9mIXBWFXf3xQcDEgIy6Irchwe1yhZtUmsn5Ixh48i7IqMU7giJtNV5r3VG17iYhIIr8Qw8y3Jh/249kSniPjAA5SFysxFxjKOLWPtqKxLjWfvBhh8O3uI06iO/q6OgWWpAxV0ODh1qB6xK7CGMYlaDIOYWI2jk5LiRkJniIcFQP9/YMMSqzwU6vIgbQMHQZDtW3EDCqADm6p8ym6ULpoyt1OHc4eV/1zpHlB+VI1NxSIsyJwB0WwDss4Aqooj6lyWiNDf7FglcpOUUDPY6i0uTVhCc8vkPFC3EGprJExTnAY6gILG3jUnaeufRQvlvASGXfiLiLrYhGqv3Fu9RHlzv63V2i8TMbL8QqiWHemLyxLN68Eya+S8WphVtKsrnTGnvLibsoPLSkw3iPi2UnbD9q8eAOhd7LOizcSTd3t0ZiIeg/eLOM+TNMUFR5PWQW9bzaFqRjfwgAv3iZYMHmC7LyDPO0fEDbeKeMBvEt4yKQ0ghsoQn40uK8Yq++hBOngWUtN+kemNvuFteMy3of3U3rm+7LocZfoyHuF+AdlfAgfptSwsiOW22FqA9EiMVRQgY+KJnqC4ZaSirlo81wEn9iKPybjJB6mkGWydoE9l7ViW+BFUwxyb3RgoH/gQHtnb7RvrpwW+qRSmO3yQ6L7Emf9sc4De/oHbusaiFOWdDh9YXFM09W+bHpENQf5iKhQbyKVFelOYfVf7rghxsRgXBvTaQc1SfPuAvEtRegq4dC1tdBNqXYWnsPICtHMUymGcKD0HkesxW36Sl5dOnxzxwBLwucYVs5jiepkz8xmbDU5J0QGTNVJwm6updSk03T/hx4izmhkiPiV8BgdT4oUBB0hUzw9kuQNs5FroPNKT2HsriwYwSGiIG5kzYTarQk+ZJfgFmGOWvx2w7CphHimV7XHjaS12IOv+/ANPCHhmzK+hW/T2XLes6ZPGhNqJObgJQ0+ykVjpi5cnV44enxhabhKeQc9dM5MqVZDzDAmskVXdQnFwamMemUf8y4vrxu8+GsHZV+cen1rDb7rXDhKKfYh4u/7ol/8QMaX8HgNnrzEIaKk2JGxH/vwE/xUws9EE/s5Q8NFOPMW84fD7tkA3Pf/D4Arvu/yLa+QTC9+SUk4fy6ymBe/ZmiKsIhbeNs0nQohqQ6KjbfNNrNqo6GnpvL16Iy9+C1tXmJj9pP27yn5mH/U+bzZz8h6lGybHSluWSp1QU/+MC7hzwzXlUSKhL9e0CiKiZLdvDDWU7TL6LZXjmuQwyk6tZ+mURm6aHxmwbiXroV0CaV3H/3TLZa+zNDb9bRFCf0lIZINnYU0HD6FqochP0iTDGfpeRUZB2pJsI5MLKM9+eP4BCkJ9Y30K9TrzkIZPoWlsVB4hkTJdX0ZwicKbCwn3RVYimtxzgH1CD0/iU+5tgZdKI0hZZWymuWwNhY+iXVL2L3HsOgsmoeVyClc/0g4hxtP4pYTjoV526tpYWuwEmvxaYhzA3sKKyW6cnyGRh6SbMZn6Y2ula63o+Stkn77Qichh5tmsAVozuHWzRX1FY7X6WOoEV7rK3JoF47d+XuOYbkzp3TlsGPahdabl5hHJfZ+YB1RHqS/EN1Nwg6yKpQ9JS6bgdUF0Ojs70ILkKpQlkPhJoK0lha8Zz4cPoekCEVwfYGFz+MG10LzXFSV/vBpPHOGyAUxurvQzI0U0ZsuMEMnN3zBTY4QzTGxlpAynMM+heeQeAijOaTmI+txJDaR3hfn9O6iiIgF9CiZkGLmYJ/GZCykPJfecnh+b9MZvIhhGiF6eSmjDNjfR0F95TTqmpXXODKvncHraBVC7fj5J8LzrNY5MdsKGduI1VvpNtmObmx3mF2M8n+hTkKPhKNN/yQFnziiu5ByBMlLvzysvD7vQrk3hzfdD49y/4mw8lZ37u1lORzrbSrf0NckEuHcxsryjZ5aT23lA1hTX1Hr2bBZqpeUd+fw3mlU10s11Tl8oO9ODzt+/slQ8ww+AsxjXUk3PRC6pdiBBjo3BhAltDvpBhHFMGIO5lWoWHpeSDqw90t41Hl5lBoJVv0DlTU+0cjdNQRp8eVOVMNnsWi46RQePIOHyrEgOfLRWEFiX3ZwfAVfpd8GUvwazX0H38MP8SOS+YXz/JXz/I3z/B3+4GRtGeGU8EfU40/4C/6G+v8AUEsDBBQAAAgIAAAAQQBLikJyUh8AAFVMAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3RvcnMuY2xhc3PNWwl8VNXVP+dOMm9mckNChgADCAMGCMkkI4IICSIBwhoSJCEIbjxmXpKByUyYmQCxVttqa21dsIs1aKtWLNbaKpQMSazWWuu+W+1mtXaxtdUudtMK8p1z30sySSYhYP2+76e8efe+e8899yz/c859L0980P0AAJxp2+gCATYNMiRkgh0hd5u+U/eH9Uijv2brNiOQQLAvDEVCiUUItsJZ9Ro4EEarQa2JUNi/Uo83rdVbXKCBzQlZIDXIljAKchBODRo7/YGWRiPib4lFd4bioWjEvz0UCfqXRiMRIh2NxYl6S1gPGHSTU9VHlSiWM7XREvKYlCMciidCkcY4d46RkM+dWqCJ2DRU3zgJ49XAmBFP6LGE6pwgYSJ35rZG9Hg81BgxguujrZGgeniKhMkwhdYPhENGhLY5NmX9dbFoixFLhIw4sTEVpmlwqoQCpjUl3aZoyYThr+UrgivQuzteZ4aEmTzRvkuPJIwgk5slocjcgDmSh/kklHCf04gEW6KhSCLuAj+cpsFsCafDHATv8aRJmw+EW+MJg6XqLRwgzVlppHuGhHmKj7gR22kwu1NhvoQFUEa04kZCSRyhoGqYPVujyl2wEM7SYJGEs2ExwrTjTyGRhOJ1ht6sDGszM7SEZy9FQNWqlLAcVrDkYiHaFW0qLSOx1oh/oxqhNrVKwmpYQ7NiRks0lhhu1no1Qs1aK6EaamhW2Ag2Dr9WlRpRrsE5CDOHVEpNQwNJcL2xo5UMknS5DmrZw+oQAoXH28bxGD4ea7PqeUv1EjbCucolTCYQZqWdmYbf8izYDOdpcL6ECxgVsvsZD0JmIGzoMR50kYQtoJPgthttpFnChsJUU6MuohWAoAaGhAZo7EdLTXDwnnVyF3LBfnNXWf1EIATbNNguIcy2lTd4CNlwkx6vNnYneGxEQhSIy4wIdSCM6aGagmqkvlg/sKtNxMgoeUcJCa2wk3a0Uw+3MjCN78fV0mg4TARIcMTXbmjT4GIJH4NLaJ10g4hOPBFTVj6xHx2zl9eln/I8AuNLJVwGnyC2E6QChNMLqway18+LG1ojagUCKyMYCpBrEUOfgss1uELCp+EzCOOGWI1QJhKNGGv1RKAJYWrh8ERnbWapfFbCVfA5ctVG1tmMwsESTSNkhrCrJVwD19JEPRxGKCYZBKLN/gadgWp3c9i/TQ9sj9OCQT2hb2VLXE2t6mjQoNl74HoNviDhi2w3M0c4jxC4IWSEg9V6sxHPA4QvS7gBvkKK0AMBo4W4r0/vgQNCU/kIxU8z4q3Nhmmm7RL2wk1kWQ3RWKUeaFpvNOsUPSONAyB58GwOrV8dFFrJQ1xwM9zC2HErgqcwvSXOqneRx39dwu2wD0GEggNU1J//1C4NvjEsWlda4cgJd8CdEr4Jd5EqW2OkyrzBxFxwN3xbg+9IuAfuRZg8NFlWFgesJoO02EoWObPwvOFNylqCbfGghO/CIYQsip8JEm98jdGGkJ/OJjdrkBwiEzEZ6dW3EzqgU0IXb9BuBkRe6z4J34P7ac8trWQ589OsMSJPYAxsy6NU60EJP4CHCEH1lpYwcb1sZLaY1vKWWzck94fhRxo8IuFReIyAZpDfW6aiEi5XYyza2kKyXELLl6c1yl7CaQCrl5RCmyckPAlPqVRGdSOcVjjcnLRI/AyCu29ORSymt1VRvueCp+EWtuvnJbwAL9IiVhaIcFZa4x4psOSBDV5iPbyMsLJwxNOG10EW/BR+psHPJfwCXhkQDJpbdCtMOQOqoTZxxshl30eC1nkVXtPgVxJeh18jjOobxDKj6BFXWc8ApOidPqueCfxWwu/gDR4cuthQ+dcq7v4Dg/yb7Eqr0qL5HviThLdYFRkteqKJdfNnCX+BvyoD4DWI2JbjW3QaaB25Fggn3+kxmFDUv6qmcjfDOq2hwT8I96KxRr/eQthr+LfrDdt1P1FuJlJruJEy9l8U2fsYtQatNxpa43qYhfGuhPfgP5wdt241RTumcNWqVK1wr9JH0AVH4QMNjknKXXEI4OtL4Eh8DXqIILQojRmn9PQyq/B9D9okZmAmqYtynQF41+MDm/MgAzWJDnRS/G/WtxskcgrjG0OJJg41CSpC4gNwbPDCQ4cL2ihmSZSYrTJsEpbB2D0iavUuzMFcDUezDe0bopRSZlKr4DcPMtFNW4F9LszHsRqOkzgePcPGldoWI0DibYxy4nZqekvsG0nyYrlOlDiJE8vsUHxtiArFSCNbWh4lvpMlTkEvSZyUh3DBSVl2+qS7L90vqLBAHKfhqRoWSJyOM4axoaWq6iXxB42wwQXn3LTJ2PDTabVCnKVhkcRi9A2z2kar9rIHrGXPSKfs4yzG1d3dWCrRj6cRqbUV69ZVrkcoOZ7Tm5uhiqNFFXcdeLrEOaqYpsjfEGp04Rk4T8MzJc7HBZRcngA5yh5Ufl8XrYsZxoCI0ivEkYKShuUIpccZHaGRFmme5MCzuEShLNWFZXg25Rm4WOWmI/LME1uL/DYLl0hcisso9Whs1WOUIZ6TbqmTCYY1CqT0MBnVclyh4UqJqwYUaj1DKAKG4lRbxI1Igkev4YjTwtytlVjN4JZNdhOvDMeNXU1GzGClr5N4DpK5aFFVo5JjzxnGr3uTpoJ+JS1JYB3WSdyA9ergoabFII/eMVJjHp72yKW2mQH0XImbeKtOwvHlFAiMoAPP40CTiJJpBnnPF0i8kDPRTLWwA7cgQB5ouJUBiRDulo8kyA60mg8HZobEBmxkZ6UkkIFq+fC2PWLoImsJUfqG204SjeodGFZ1uZ5o5WM2jJC0MapA4ATtv39s3IE7JMa4NLGTZejhOLOakNiKO5UqDcad+EebHw2eupk3vJuwJhRpiDpwDjP1MYmX4McJBIOhhgbys4g6gm0Y+f4/lKDwMvyEhp+U+Cm8vP8pTBsRpGrQEdEj0bpQs5mbrtbw0z2ZrhpWFY0Q9l+BV0r8LFNwhqmjnuE8EwBEXdZvgZVxtcRrGIe0ULyyuSXRxr53ncQ9eD31xQwWfGKIPKo+Dxzo5glf4pwu24k34Fc0vFFiO+6lJHP4BK+gpjVB8iHutaUrK6pXVBLqDn3q138OVSdOdOeBiy9Z+DV2+FsQrvlfcfgTce/bJOVnX0fQR7yzkUS2NHhQz2rYJ/EOhZnNepvpxwzo+1k6dyJsOznpnDjScxJ7F35Lw7slfpvPw1LOa0x+yY1G8YlrKGZUkwu0hsN5IPEexqt7KXINdy7fWwNuiOixNopQZsnmwoP4XQ0PSezAJMLYPq6bQ7FYNOZfYcZzZ9zoPXSck7a27E83zTktXs1BuUtiN95HiGWw1ww8lu2N9g68n2oMvwmj/t63HqYEOa/+vsQHuVgUeoKbD0n8IT7M53DxujQHs5ZSHPgISbC2roZyxGWXrKvYUFu5jJ35MYmPswFozXxsySd72fgkS/UphLUfsogfKO9n8FkNn6PUBJ8fJjWusl4VLEh7GJFu1rZoa4wk569oaQmHjGC5E1/EH2v4ksSX8SdDHFMNmKMEENEb+S5ngAKdZCg/k/hzpqVV19StXFW9woGvMNi1RiLqeDuAO9icXpP4K3ydTCaqbFaZzOqBpjmAevrXY2ktg9f5jcTf8osBEW3g5hvUxN+rmmyo87LelfJgFL7Jqv0jwrzCAQ+HhihTHwWVwVBC6fAtiW/jn8neWluCKv9YNMTp6YgochD9K9eIkVAipIcvUlbuxHfw7xr+Q+I/8V89kcw8G4gG9DCtmbG+pqau97A05ZFKF96V+B7+h8JwIrqBq5KlOtfTMwoHj05/FIpHWKxHET4+ooPJ/1bPwJeJDjxGO11XU1tH2ZRAKYSw8eGSEQmq86CTw/2hId08HyioiMR3UWHoEpnCrglNCgfDS9rYPHgaO5IRj+scSHYIlxRZQvKJtHWkzK9rUniikBOr5RhAiRJn8bTkKClyRK46bIgG+SxnxAw7RB7lNes21PG7bbcm8vuFEa5H+dhfjAFbHuSK8RJuEB4qLwd7wnDvE/JgtJgo4TIxCSH20eV1Q7+KCojJUkzh91COmNEc3WmsanCIqQQIPi9L/FQpCsR0Et+2aIjQZ/GQ0k7pV6/7tqb3BsoHxUwpCsUs0qwq7WsaENyFq1PHcuJI4i+m2JbQ49vjDryQIpMolcIvTuO3NrRFlUfGK6wYVXCct3DqDNAhTqdF12+oribEzYJXxVwyJzhEhZyYJ8WZ/Eo7S29NRNebHye4xAJRpoly5nZhj+7NDUYShoopY/ufwFr9pNQ8sYiQUZzN7+3SqmBJKOVIerOokGKJoPUzySb4+GbjCQDFkITTHQ7TniqlWM6nyo5QJKGk6BArEWaGEl7adlvc2/cZhndXE5W93lAi7lV68BLa5oEbJ1NtItZIUSXWqhRdiQuhemQQMrLclXP7MZxc5/NlrDiHckixHuETJ/tW8Lj15kiTajgq6qTYIOpp7wbVarGA0Zdd9MXhkW7TIc5FcPUJ3SE2U9sSKjHOsj5figv4+D6XSkBjV22CQk2tyucc4iKEikjUuysa227EWEFx0pe3zUiUequi0e1ePeFNNBnecLQx7o02eC0ReUMN1B2Ke8OEIfFS3pMuxVY+L87Ud+mhhEMQWNobzGMPQS6q+YklgiyHaOKvgfTWOD+g2t7uVw2HoGI908+HI3kwDrU8GC+irLMWhOjJ5f0f5lhDxDitoPKzUCSkaBVU2WfFDD3IL9QILBGmDREIUj7w4Ci5W4o2PnPQWBStMdrmx6hIXBUh6AoFvQrA+JOfUkWm1Mz0S5dGW9oqgs2hiENQ8V6v90rd0lIwasS9kWjC26TvNLx+IxHoVymU6DzX7Crdpse8oYjywaVVFbW16yrqVir15oGHPWMCXyayS/rFp6S4nKvmbMt6zFOrPJiEGj/+jMRicWX6THhkJV4enMLl9h7xOT4QfJGD3y0OcQ2C9POphd8676UB10mxh8O8M0H4rFAmDybz3CzxRYkN4ksIt/6/OhxLmwDcQOa9rLKqsq7SJW4U7ZrYy8Hgpn7BYEk0Gjb0CAeDzamIa/Vz9SC+yq/87+JAc4sUt3Kgsetb+XBVE1SaTxrKDteEODPLrK2rWE/JKa4mzfa8HVIiJQxfX6me1tLjVTYAoIROUk9V5UXrazZUL6vlvgxSQy1hCwEGv/lb2T8tXHhyFXf5onKEFR+GVM83C4pS5clR6mcsTOeM49MZ1MPzqo4/b6QpF5ObcyJsqHSHZ807kVk9yQZP3DvsKzS+DlEXfvTfuFHquFR97pNTFYoY1a3NW41YHWeHZLzG7p4vBbKJycB22rP1yNX7UjWuie6e98j9X7ciTB/4EVsaibF4nDGDkCkQYsp5g/Lz+gGl3FB0eKDx334ZMwTHF574gfnCEQZHcyM5Yb15a1AvUKfdBbMpMT7z5F6bDqY1G2HVfyvgE/XRFnUrphXMpgrA09vXPx0qWIAwxnqWcmReMB+h8SMortK92UcYZTGg3t8VnKmkke6M5ri6HXgOxdLoT3weQs0J7Gsknw5QkmktYX0qUnCGEt7/xrF2/eDF5yK0/V/lCWnYmUMA0mt7FqYUkPOs+29poSdr6LP7HpAsmJ2mj3yh7CRfjipbddWSjQWM5Qoac/rqp1ImSdsndhLxRExvWWskmqLBeI5d/MIlXhG/1MSrUrwmfkWJdN/qocjO6HbDX6WYpBl6g87U2ij3bk5tPZXKsjXJXGClHgmGyWG5dGltGR4j+k2sa2sxTu6hueTwc2cNfrpUD4drCVfLc+EQSeU3nNn+VoqXxMu5gorrwuEicqoOcsUfhvgosj5HE39ksn+S4seYnYvX58LncjLhtlzYRyv+jR+9I8UL4sVc8Y/0n/eksyya+i+X+Ld4VxPvSXSI/yAUDNqdOd/8KGl5j9pu/OjVZg0/zkemA1XgEEcQrqey1yx/I6ri7am5rL+28KLPS1xSCdYaDvJAb2JXKGCUepeHYvGEV33nyZXzrlCiybvFek1S5sUtatYWpbgyr5m1byn11tEK1ocOXFbr3rhyJCrtVGHHB2mlDvEBgvBjLthz7DYkfdmEFM+Lh6iVwa1MKZ4VzzlsGhWJXOCZ5VNrTOdA7TUDWNyrN+qhCHFS6q2Nkhs1kYC8RjhueK0/rGGuE9FomTdsJLzRCG0jGlGMxKOlDpuTIiIFyf60iZrDloUw0SThHbQ4DSAms5nJUVI8LZ7JccKV1DOae/KkeFI8lWsbcwLgMziWEbWxTG2cFI+LJxw2D+VpfrRKyBynbWIWBGyTpO0UflFv04NBmjCFJ3ileFQ8louZuXA/9RW4xALbdGmbYZtJ49RXypn8BeCqXNusvi9n+6XMabrSHeMR8WJe0CfFI+Ihh62URGllIUbQ591qBPjgg0VJMDxuq+FN9zBHs53OROZI8SPc5rBRNLUj6UsJ+Ex+Ml+KH4qHHbYyhIWk5KXRWEyd0CRMg7WIKpvufXvnpf/J9rwpx5Wk64UI84nCnJ45cbKhoHnQYIRbyECGPhAqJW4WMTdnS/ED3mwFmS7S1qhWdZFaLIoOWyXl7T1aolpzFc2OLQ3r8bgR12wrKScfURZKQjBvNNsahNkn/IaXKoYBbc16fa3ZaoZ4RTfgVREVJuaP3Sz3NRsV0dNHBHCabQPC5OGHEl1zMJwGWSAAxW0wGiaI28U+ur+DP4DAq6j9DbG/py3upPY3U9p3QR7/VRq1v6Xad1O7JKX9bWrPS2l/h9qTYQrwR0hnw1L1uxxWqN/VsEb9VkON+t0I56rfUSnz76F2Xkr7Xmrlp7QPUHt8SvsgtSf2a0+i30zxXeo5RHevgJ3+A/hs0WHAovtA23QYnB3g6rvN7bt1992O7bv1FPk6YFJR8SHwdsB0/i3sgOKiokNQ3AmlHTCXu85MQnkHVBSVdMCyIk9GB6ws8mR2QBWRWbepxJPhyTwM6ztgwwHiBUUHXZdALl3Pggw4g/g/EybAApgOZaSrcvpvESwm+a2k6zqogPNodANJczssgx1QCbtIpleSVFEkQQeb2umTYAM+armCGHN1wSYEupnbBRcidMFWhKriLmhCaIcNdEMI9SDsWEsjKvbCNPqZ3gVxHrgLwdcNHwe6/aSgwfb9x55gOr4uuFLQHH8SPp+E64po0Jd40I0C9h+78z64eZO5LK12GL52r9IF73IyaHRdA06ogmJYS7qvhnNI/y1QC3GoE4fp6WiwHYHxGoSOwHwNdrwHU0UnnxnR9rostd4HCPfAPkupy0ilgn59mfeD2GRj9osVf7WbMlgtRcVJuM1i+I5DsL+2E751b6/g7UQLYBNdb++lWEv0mGKpResA731sH+EHoeMQHN5PxkK77Ona0bdNk+aFajsaCG8V7YMIvgAv0gBe4CLaDi8wjwjkmgvshcmqweItThFvF3TbYKM1TvXu6VtolNLxVsiGABRCUC1oAyzskxj9+5643zQKPEicuejJv5icMgqi+QCZRjd8H6ATftgFj/MKm9f6+iylusSylIdKeiylLOM+eHqTz5NhcbT7MDxblmmbZydbT8JzZZon06N1w4+Z5k+64JcC8u2ezC74DcLXYT77ytzeuX5PZr69C36vROjRUltJ+GMS3r7CjvuPPbQfFpephxadLvi3jS7vU8R3eBwWh6fwncWik1ZZ6XF6tCQc2X/stf3Hyg+QaM6Fg9ABf7N+/279/tMS5yJyPYAQmec2mEruVQFh2ADNNCoKW0iFOyBGzhCHu+n3IOykmQmy71Z4h1zwn7Bbib8atKNQosFmsuBj5KQODbI0CJgdZAcavIoa7AH4Dyxeoomuo2TroksNPhUyUgfzEDHI9h8gmK7GTMuQLqdnGewD/b2b9ackUuLrEUh1UQmppjiJYi+78essnuKSkm4kPEyiK+Nu2929ZjUW+Hu4S2Aa7XY2XEqwczlBzqf73DNHuedU5Z65KcYm+I86TNbEQ2RqkozuDfabHsDoKMvwdeKobswDKMv0ZHTimHaYUpLECXthHA1c5iv2ZHbjKWQ5ODWJMzceOIiEl4dwdhLnPohlZXaP3Y0LfUlctLHIR/MqyCq0JFa2wxjekY8bq9l20HWAybaDLKLRVe2QcYAGbPAxsRp6UjvPoSYkcSM/y3e0g9ONm/eDg0ecX+Y0Z08o8rnxomKfx+5xdqPOfAWT2KTGzyhx43Yy0k5s9jiT2LKXeCj2WZ0epy2J8QPU2kUtN7Zxn70TLy5z0bpun4Uq0zrxUqvNAsIrkvgZYwxe9aWbQcvYDxm2eVkeVxI/vxdG52fxZkyerz1g9XpTiblNEbi68Qus1C/2DJpX5LsPp206iF/mZzcB8M/NACRrj70bvwpwGG+lXVnEb9+rBMIaSdlOfhbtZz94FM12GM3SLDbFmcRvHOg1nmvJjgGuIlf6HEWxz5MRXU1x7RpyruvIOfaQM11PzvQFaIIvwm4KG21wA43+CrF/I9xB18MEhQ/ATYQeN8NLcAu8BbfCEbgNjsLtOBr24WK4A9fCftwAd2I93IXb4Vt4MdyDH4MDeDkcxLugG5PwPXwW7sffwQPKaOdB7lH+M/MOBuKjUKYh/b885whMRNcy6jsCU+g68wicTT+L8QiMw4Ky8fmpls3fwJuWjXsJSAhG0d0vIlSXkJVu6sRvbuzG77CdHCjLIJTDw+yHWid23utTZj6WDOp7SXwgiT9w44+S+Gh7j6Yzfd34hDnTTqSryFmfPoQvlGnmxGyP3aLmPIg/JU3kZ7ZDnkdTnXvJbrX9QPoscxAj57vxF2SR7VCan7kXcijjcHThLznKnMJsetj2J3Xiq2VOtlzyHjLve1PnOTvx10zOYQIpsXJ7O0xlPLXo5CsOO/F37Bd/YHP7E++x1wxMLP0RhahHCEsfBT88RunM45TAPEEJzFOk/mdI6c8Shj4HD8PzdPcivEFKPwovYQ68rNQ2G7KPgl+pLeCxLcYPoAgVPAYy3RV0VWoLePLM+yK6WiD5fXDxKz0LJK+jIMxZ37kl5u72wkLCkGLySVLFX0oO4t+S+O9OfL8so8iNH5C7UxQTDE+ZSZFBI5LCuRec3Mq+t8gtRhczggk3ZRw0jDt7Nz1BrfMLso5XwAO/pI2/Sht/jcLA62pDmYDvw9IUs3Lx59RW1hGxUrbl94kxmw6LsWuLKLXymRYlxlnpVXGaPl9RcbeYQA1xioCNbuH1dYppfRmOieZvgAN+T+nwHyilfJO08xaB9Q9wm5Uu1hE/vPZMxuBisreZe03AdNNmL+0UM3rTEDaFa/u8PU+Fn79SBvI3yu7egRnw954sJHtQ7HqQ/l3QEyDgy8QXc3ZRiVsUMUYKkifdz+4ScwTMy8jPsJKu3uBxSJxhseXxZXSK+d3iLN714gx4UCxIimVai4J5n1usKPZ1i1VklWJ1H6+mIP4N4+BdEsJ7lHe+DxfCMcWvg8Oan4qoVJ/n70ksZqtJszy71AJSIl9NBtAtqHgpIfQsy1CyIX8oKvZkdIt1vHZtX36vMjUU4MEMKMHMfsjSijutmDnZTNBwe1+QtJdQeOEg5xYble2O4ttNykmn9vS2UwlDUJ0U5ykId4sLk2LLAcqmMtSUBI8LqHGjPGTRm9XtheQNbmG4RaNbhKjTLbaTE/QmZjsosdJ4K80cKOweR7eIEDgJM7ValhRxH2PHTDPyun2pdnKAVzGBxFXSKXbtB4raF3GmZsYORq6svlDmcIuLycnaIcdi/xJmn+7HplXzPOdgq8g3Qx8xeakKffthVr7Tvi+l/zKrf3QRNdk8PjHAPCJUOgI6IQtdMBqzYCZKWIDZsAxHQSWFHoP0cQm64TM4BtoxH76GY+H7OI6Ctgd+ghPgNZwIb+EkeBsnw7s4BW3oxQycRnen4ulYgMtwOq7GGXg+FuI2LFJmVwKjjsJMlRbuGJ015Shs4nuc9h4lWktUYBrLIWssRSYcl+JQuS4+FLFsc7JVrtip0hGf7LM5VYakFgM064fiYWtWoeXyuQrSSB5X0OCk+PTA+SlRMFfwkZE1f4oFV1oR40XTwGkZ/ZZ9pJfZYqv0cTPWmkj6WbUwWc2AouyDfiQeFY9ZQHmetbKPMzvRTjHY/D2F2uIqiqvF1q8yQDO49iW3JmK9SX72R7r/EzH0poXNomgx0kKPiyeshaZbIsr2MSQXHRaf78AXBnL5Ek15UjxlTZlp6SKHpHo1RfliLmLEtQPrzSdp0tPiGUsmM611cpQqusX1KrQM1AT5Xqo8nhXPWdOnWkWAkzGgU3xhkCBv6jfx+V5dTLN04aJ1v1ycRvlwdb+ZL4gXrW3OtbY5usisKEwhd4qvDCyCd/TIVpJsBb82sCi00Y6Z6UrLl/tqbF+/GnsU5xk+zoTEzdUlj0BWSbFSK0OFy1ds4c2Aingd+OAcWAbr1eqjIMO7WjmTpGsWbeQl8bLFRrm1kfHFh8TXKJ0qpkWL0tqNuZ+1PfsZuxgpdv5EPf6p+Bnw0yni59T3uvi1+J26+714U7yl7t4WfxZ/se7+Kv4u/knLv6+uR1XvMRuIY9Yd/eMnNru6OtTVZT2T1qi3bTk99Gy55p3Nbcu3udXo8ebqtgnW6q/bJtumqjHTbKfaCi1aRdY6Jerqt3pnW71zrfY8q71AXcut3rOs3sXqukRdl9mWkzROB7ttBRbaVtmdttXQYauikHcDHLWtXeyxVeMztnV2p8jEHNs54LGtt9XZ6sHzP1BLAwQUAAAICAAAAEEAwv7bV1QKAAD/GAAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Hcm91cENvbmZpZ3MuY2xhc3O1WQl0G8UZ/kaWtLI8iW0lcRC5nOA4smxHSaAljUNIcC4njnM42DgU6EZa24olrdBKDoZelNKb3i2E3i1t2iZtoSWOnRQKPaCltPS+W3rf9w0F0m9Wim3Jsq36vb5naWdn5r+//59/5EeeOXM/gEvFOi8cKNPglHDBLVB1RB/UQzE90Rfae/iIEU4LuDdGE9H0JoGyQENXOTwo1+CVqIAUWBkxBkPhZJ+RCCVT5mDUipqJ0EA0EQntSJmZZKuZ6I32WQIuPRKPJgTq281UX0hP6uF+IzSg9w7ooXAsaiTSVsjeEdqivluUlLkSlaii+KN6Im1EBCrbbd0y6WgstEdP2pt8EvMwX21KRdNGSqC2vZhGqUwi1G3vaKlADRZquEDCjwsF5uTxpI19Bk2uD7QX+qGlYfKUF4uxRMNSiWWoFVhaTLSV1tNGaJdl0noPrQ4PWJm4wKrA1dOL6Eynoom+Fg0r8hinDN2yon2JOH0WyrnXgzp6eMeBvVfu86IeqzQEJBoQFFg32dtmPE6twjZljsEBwzIzqbBRd3AoaQhog3osY+ztFdgZmKxQQ5EIzsSTjlqOJoWwZoFrAqVhYDZyGro0hASqx4N6MGUYDKwXq1GmtFgncTEuEXDSkREVhgmgajVjMYaBUTsfiTGs+Zgsz5a4FOuJNT0cNpJESXegKNgmwb+lgNlE5r2ZhC0xdEWUuwmNHEQ3SLRgI4PRa6a20QcCKwIzkDV0+SCwSeJybBbw6slkbGiL1ZagpnWBojIPmlzdnntjkK5Aq4atEttUZkxwYhaeTOO5KeP6TDRldJiJjkws5mPt2CGxE210qGUk6NBdE31SDKy0fvoMrTtAGYalsms32jXskejA3imya5yMcQn3E6cE8JFAgcNntr1UnSa6sdNQOu7HAQ2dEgdxZV71zKYL89LigIVlfqBIdivybomr0ENaitBjVltfwkwZrbpFQxYUy79DGq7Oi85O3eq3IX5IQfxaXKfheRI6DrM8z5Bp2ZgQZZxLRQ1G+II8pEzIiApEYGjolegD0Ti/2CZWOOUtPW0yHDV5nNpy8+RzBAMaYhJxkMA3eQvV6detDuOGtH3kHFIUSYnrwRVnwp7Od2auemrgSrAki7fR3CEvLAxKHMUNxE62igi0BIoVuKlY1GXHnTYxo3kjbtLwfIkXKDBcOks+yko9bnjwIhq6tadjy5621uvs6n5d696O7W07FGpulngJbqHiWdQUYOX8eXJI2XiT+nqZxMuVUi67uKsK80qJV+HVdHEyQ7+tL0Je4hnowW0Sr8XreJiaRxP7UmbSSKVtMK2fsdRn7Z5UbpV+b5B4I95ECweMoU51KFcHCrOvAm9RmHxr3jHOBQ13CCyb+jS2i3M5bsedEm+ze4zsmaLEvkPinXgXp+iWLbEYEVpYTRq61L73SLxXqedRqaMU9KEMd0m8Hx9gANMsFgKhSaTFKtG+lBGJhqmXbc8HJT6ED5Nvyoibg0Ybj+HlRSv/OJkqCSeZcBN8YNeKXWY0YaQ8+KiAo6nWixO4W53B9wgsmhjt1n491anqWyJs2IeIE59QR9294w3AJKazOdKGJU6rlNei1rZ4Mj2kFBqVOKNg6UmbWfZefBL3abhf4lN4YJqi35qr9e5MMkIfCGwvUiuLAXh6hi0efJoaRoxePRNLK60/K/E5lSaSjeHe1Nbsgo9ufFji8/iCwMK4PmDQUIaiO5ruVyan2bFa9lk4nUpTzhQ9KE7gixKP4ktMWD3Cg3bd1CGcKmYVeAxf0fBVia+pWjovL4R1diFiJGhnV7ZGPIZvSHxTbXVzcrcxpHL92xLfwXc5FbU6WaXGW6gZbCJGvy+weCr3746q7qG8k92Cns6kyHdrPsQ2FpEyQ4a3bGoRuKrUdrOgZZjhGtHQxSxvNSOGupfQux2Z+GEjdVA/HOPMbbOSOTsLS1G0vmgfP2mK/k8ZrIThqDIir+6paqs4ebfdoHpfyrA0/Oo8hmwmYyvj8s6TFrFsk81uTmdaDw/Q9pzjrp3lgVHMdUVE0qiYHj8c0evG7KxbJ7C7eL+Yx61EtbqKiVgr0FFqIS0pl4pKWVNwmylofMdSnKnIOGZbje12pKsnXlZWKxJ2o1eYZpqtq57cY6T7zYhV6cY/vPgn/qXh3xJP4EneSMY1iyYGzQEj1G4rRQq9Vw+zlWM9qYhPfHt0IhJzRFkBO/VEJGZYde2mOZCZwQ95hPbFb1aLWZHT0zZMXm3VY7FO5lZLFZ4qKH9TN05dlRqeUfXznMTv8PsqIQQ2FqucpQKtSpRN0fS1VZYLF48u4ZZCEx51NYveaNi9dFuV8BbraDgvBWqna1fUe6VLzOUlWlRKYRO49BhLTBVuqXSLeTROzJf4E/5cJWrURWIK8HHvBWqvX+IP+GOVWFTyEdJF0iVesVQs00QtT1+xnDfbSeHJ7s4eyNvP4+6O/z/ucttn+FmnEEMecRHPXFEratNmLTEh2xKsCq0xXpwNSxP1As3/0+8gjLZSTBMNLMOlXWrZ74yNZP5FxGUHTROreZUsyX+aYBlaOv1W9g7ZzVjDfHBA4HtsnX3qB0WAz0pUce4HHDvwQ77Pw3yOPfy48CPOPc7RRj6dfM4PnoYINp6CFmw6hTnB5lOovofzAj/mdw0pAD93XohyLMJcLCa3JTneP+GuZfgpvxXHZu518LnAeR8cPWXBezGncRQLHOgcwaK7x1i6+QSW8/tn+DnVVqQxkipltp7F8h4Sar6LRrDyNBr3nMXqntNY09HUOIy1weYzeBYwiuc4wF3VfL0MaOoZwZbuM9gODGNXd6Hy9ajGKpoQQBAXoxWX4BecdXLPL3Nm/Bpe1ZHlzFjPGduM4EPwBYexj5K7jkFzHoez7KRNMG7GevzG9qpjnvrBSN3hcu69mZYpi3aexSEa8Nx2crpmFGGBPU2jiAocw2oOTIEHYHU0DyMzjCHfC4fx4mPwNfL9pfzcOopXlKH7+LnHGu8eE+yz+W5kOC/DSmyi2ZfbSlSi7Gn4NNRoOLLmSW7OGvfbKocqlznjniCxwsFdzSN4zQZnzrsbXH7nKF4v6Nk3C2xw+905FZeoka3j/g2a3+XXxHmNHve7VICb7AA/gNvvxbFRvN0Bv2sU7xbwO8/gfSpSxx3oPosTPb6PnMbHyNnld6u1j+eiqLafErgTCxqb/O5hjPhdIzibFXLPmMn1xB7QQJ8HaWYjtqAJVxFvMazGUYR4L19LaetsNyxE2TPqJ+WarCeexEVPQddwosqrimXODbfm8LYi2NTY5HtwFJ8pUzY2PwyP70HGmcB6SKHpkQlKzGVEQWFzmXRL+FTCLoPjHCU6yd8Wt59/6n8BJ7LDcwpoeWvOsTX+USXW+pxKl5C9gt1i5syXbY8HOfq6iont4f0j+NbJgiRqJs1fbAX/ir/xuYHzf+fcf/A0lzkSDuEU5faoQswRFfaoWvjEguw+sVBcKBZDiBWijvRBuqVerBSrNvtFALtF0F2OG2GJxs1+XmVqRJO7XDSLkFgL/38BUEsDBBQAAAgIAAAAQQAI57z0dQYAALQWAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0tpbmRzLmNsYXNz1Vj7XxRVFP9eYXdhnWDBV/jCAmlZwPGFVquWYgqJaIIgZtqwO6wjy8w6M0uiWVb2Lsve2cPsnb20TAjK7GlZP/Zr/0qfzp0dFz7LzrIo+Ek+H2buOXO+9zzuueeeuxf/HTgHYDn+9GIScjzIFeCCm8G3R+qRxKikRsRNHXvkkMngXqGoirmKIcdf2ZqHPAaXqcWUUD68mOyBIOA6FDCUhuUeMRSLyKoY07UexVA0VTRMyZTFZv6kiSyYwVDYaGmJm0pU3CjFgsVkik9AEYpJKKTLlrTqb9T0iCjFpNBuWeySOrskMRRVZNU0RCncrajiav4MNo6iN1iZVkKPq+KWuFq+TgqZmt4b9GIqpnkwXcAMXM8wKwOGIiGFwwwN/sahaDWbuqJGgimeZaWaR3UmQ27ckHUvZmOOB3MFlGIew9x0+C5FDYtbSZhC6Y4qhimTMYv9WQQiNewMN/KwlzEczjbaQ1Ns1rWYrJuKbIzXGuRhPk8ASy3PrpsE+HlqeWxLiilXfXmoogyM6Fo8xmVqBCzgMm6LQyI5XGQRQ35IU1WZT8zFlghYysW8SS6J5mIZd385w87Ro5fe82wdu4UsNCi03RK3JihgheVYgkWmuLCKm3IbQ302C5md0tUUBQvXbQe0TsBaKwpJLql2Yx1XvZ7hgH8My2urG6+196CBocwx3ZuHGezBBgGN2Ej7MCJTgap1MHt4vnfG1ZDJZ2uOx2KUTTpt+E3Y7MFdAragmaFoSDZR+GhzFejy3riiy02a2hSPRhkqhu/4hNglLcNZxcjDVgGtaKNdbcoG2bgy/apeCmJaUzfrclgJ8RB6UY92XqG3Mxz3Z3Qr80SjZ7mTlW26YvLpHb2QY5pO0Wjltu4QcA92MuTRbjPi3bLOsNZxkRzrziWwWGcPKEnuZZjnnCSJ3eTFLnTwaIUYwlls7Ct22QM5U+7WJUuOF2FEuGW7GY5dbsm5UnsdvzfK4QjhuT97GOY7+rOeV1pyqlOJkEdRdHugCtAQczivhmxjmEyne5gOyjVSqItOH79zcbC98UKBzkNG+3Hb2A+pjIewrYI7HCdjnBfQ0tEQJm9NWEf0Pm5RL8P5iT02r8ZSH3Bo3SzPW6yOzYv9OMg9foDh5Hi1ZVfDt0OZOqgN9KCkyq3TwjLvSRVVbop3d8h6i9QR5e0qNXmredU/mLl2j+7pFaRIZSuZFpW6O8JSecKecmpX/p6Qg3rCV8RRgC9FcISjy0ZwahlOTHxBH28/ljL0/W+L/Rh9WcJw4ZqpAGP0bfEIDl0j/rnGK/wYY7CQLgfNWlwPyesUXgS9VpVcwJ1j8K3RNNMwdSm2UTZ3a2Gj0I1XvHgVr3nwuoBjeINO0aFuWFF7tC5ZbLQUEELqTPT61AV0D6f+Gt5V26CEgnpJDUdlo7xR07risaDTdXsksKU3Jl/ex4TKzNjKkV/rpGi0mVYs6MNbDIecT4yrs660MMe9eBDvCDiKZ4l6l1PvCXgOzxP1Aac+FHDE+vYxpz4R8IxFfcqpzwQ8haeJ+oJTXwp4Ak8SdZpTXwl4FI/5cIZhqj/N7YfkznK5PgGPY6cP3zIs8I+pzfdhkGFaurvW9kIXvuc/1ZwT8APO0/1WMdokxaRcSEHYCVK53cfFhAZqwfW6qGQYsuHBLw7tesqllC7o9siDC9QRZ5WlHvxBXUdmUWouEsJYRIGaBP7Hf4hz0WWc4SGi5tCb0dsV6AM7TQOGh+nptphe5OMRHLZFvyFuLr17A8WeqjPIr64aQCFwFlMCxSVV/ZhVXUOcG2xOOYlUcJFKmxEgRjVniDZjITEWV9UMoNZm3EyMW0lgpU3fTvSamgBx7rA4Q+YFyDSgAEVkwDR6zqN3GaZgKWaQ7Cy6EZeik7j7MN/n5Vlku1BLd3o393oQ9e2BAdwJVLX3o6ltAC1AdU1Jbh+2nUqJQjlNQQk2ImD9uDudKGWwLVpGceYBmzyIXe2Bquo+SKmAUgLQBrABFWSeizs2iDAHWPZ0pmLmEoa2kI2pJATHFA1CaU/E+Cy6+rA3FTaTYEfSwUwLVpGA9aTCphOMNrMNq0KeFcApg5htWUigktwSVx/uSwUWE/BoUt8w1/YnXbs/FVOAHLxA70l4ES/Rewcl4MvEexNv039idCI5ej85+ig5OpkcfZ4cnbJHX1MK91ujAXyHH/ETt5J0/Uz7/Fd3Pn7D77iIkv8AUEsDBBQAAAgIAAAAQQC0Jwh73woAALsXAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0xvZ2lucy5jbGFzc7VYCXQbxRn+xpK1srxJHJFLIQQnOEF2YiscNsFKUmwlISbKQeSjjtPS9Wpsb7zSKrurEEMLTUpbSm9aCqW0lF6BkrZAE9mJG0JPWkpP2tKT0tL7vu/i/rOSZdmSgl/e63v2anbmn3/+4/uP2SeeP/UogCvYah8q4JLgllEJD0PNfuWgEtKV5GBoV/9+rtoMng1aUrM3MbiC9d0SvAzzHaK0remhbYo1tENJ+SDBVYVqyBLmyJiLeQwXxvnBkJoa5MlQyjQOapZmJEPDWjIeihqDWtJiqFKHuDpspRM0nhedYkoMw4LZfBl+nEcSqLrGkyTKogKi3aaR4qatccuhXShjkTi1Stcsmye5aVVhCQISlso4H8sY6kqJY9mKzUNdFjfrYqqpJBjcSSXBGfzRKUPEbFNLDoarsRwXSqiVsQIrGeZOiRKlIxkqjAGGlmB0pgXDxTP10embw35yRp2MVVjNUKmkUvoIw6Fg9AUsGC5JMFOncLEqhecPpJOqLfZtzQ1I0SDqJTTIWIO1DHOmOYY8pRqJVNrmHQNt/ZbjlkhZpcucUF9ML6FpGvqykgofrpNxiXBgVYKrQ0pSsxJCwMtkXI5mAuUgJwlWl5Cg5CFXMCwohSEfWuCqRiuIZoPw8EbCgEOY1IzQgKbz0G7FHmIIB4vN2VfWwtM2h314Ea6S0CajHRGGxVPeI5MmyECRHM7dJlfiDGuDpbjUlw4CocEWGVtxNQUM+adN10mF4Iywqu/2ooMi2OJq2tTskSbCjW2ohu7FdgYIJjtk7MQuhmqybI4/oXF9Cb3Lql04VYVrsUdCTEYnuiZdnEW+oSo6xZp7z65dnfmQK1ginRrRI+PF6CVxbKMrRcJEFItPObyQusThXvQR/1hbLCpYvUTGS3Edg49CxLStHk04dGEJxer3SlAYGgxzMKSkFEpToWFlYFiZ9JNqJAc0olYsPeIMLS9USgkWTTTlYSqMyWUMYJBgSh6ZYcQXyg6FU15oZDqH/X5FsZqyAvgo7w3L0EF5y3Mgbdg8PiMUyrvFDwZDRkp4enFCGeakiKrYwiY0IgMlbUuCSYAvZwRKMJqiazcoTmy3j9i8zTSVkc18coGbPhwQxSXNECrm4mDdErakCsDN0HYxHcm9+WDjelGTDjEcDpZGfHR2khUKdE576rurcQNulPByGa/ATSVxMVOZST0IbKIgdRopTaUqNz9YPyMgBetXyjgsim+lqhsWl/AqhvOmHNY5ZBrXK/069+EIXi3jNXgtJWUlHo+lUymTW5bw+pJCr+d3hEXBfh1VpXJac9M0TCvUlraHSH5NdbTfckjlKTHw4vUMbJ8Xb6Tqtm+fCKE3y3gL3sogmTylKypF4ubCkyNDihnjB9I8qfJwufmScfo2OmmlF3eIk1b6qSm5U4Az4cU7KUQtwv0wH7Fsw+RNupEVU4TXu0SucgLtMi/eI0KkkJIGPrwX90l4n4z34wOTZs3n0630IK/IIt1SvhQYtqZsOSPt9rX78CEclXC/jAfwYYbl5avvNZaRZPBO9jcMFwf7zh7oOUNIOMawTEwfCqnmSMo2QlaKq6Hd7Vu285EYDYUXPirjY3jIyYnCsk7cUZ4L1vdFqvAIPi7huIwTyDCsyGtCScm0uE0HKcm4YsYj2XfSt7Krc+t16xmWRouIc0ROIh6TcRKnSCuqCzlLLQ+W3+LY60F8QgTxaarewb5IX3tHR323D2fwmIRPyvgUPj2tILRTam+5nEKGTtiSVI24iJ9l00ImS1KXWyXcfJYK+u727Zu3XipS17aEosa2tV3a3OLD4/i8hC/IeAJfZLhgmkljXDW5TQbdqqiElJFssetw0p7A9GVlc2hZFmFx4JdkfBlfoUIwKDpQAkKWaqotnCy7WafmPFqWNSWHr+HrEp6S8Q18k9rf0mSFBotnYUCmfxrflvAdGd/F9wjS5SxIsnJn1Glk9aRTgn3tJZH5Ayou07W42lFTj+Xe84lDwg8nY42Q0bGrYOFHJExR37OHD6QtRffhOfxEwk9l/Aw/n5YD8wyyuu6grKcMkqMWBEuWNhfu9OFZ/Epg79dlSnw3sero3LKnrbNj184YZR9qi+ZMlr5uRU9zF1BDVbIqpg0mFTtt0nnN07P3htn0RJvCDFeX3Jfv/0vw2VSGU7BcMZzZ5xEQIuRXcbPSknxnOtHPzU5RFBh2zorHLJUTJ0VLX1VmfxMpnKKEdL1hDltOr32ubPeSMynTqcOkSE5rXx5EohDrSqI/rtRNZui6dQz7zvm4mde5kuEzQYguUQRIsJiRNlUuihElouzVrknQUXJsNwzbsk0ltYPbQ0bcmudhbh+rZB6JSTLzsiqGlVMsteRBY5iHoo5utEMZyOe3ROHbk4UBkduUPWAbFQeqiXVRwxhOp8qqWryxcyTFz20xe+TZ99YXr0YUXY9pNg/XoHmexGRqhtkcGf/Bf2vYPLruB2fhFLLmfB/zs/MktoDaDbaQ9hUdlKXNtsf5enHX/9+CJS6XJfqGmdbwssUMPdTvNWX7vSan32vKJtqm/LXPEkhucvDsAG6HEU/rvNakHk0zebw2TXAXX0I2stqUYlkUkPGNjJgH6Cqzkho1dj4BT7Ot/GqtqiSThl3bz2vF9wGFmLTWMuqtOpJUIyI6kXFLYsvP2jaJIKPwz32KkXI1SmIrGVbNytwSq6MDzk5Kd6UsMdbR/akCgBtL8Bv8lnL97+itAr+HX3x4orFffFSi+T8483+k97kF73+i8gL6/zON/0Kjdio8VDSwtGEUrGEcUu8oqk7A17DmBGoa1p7AgodpleGv9Fzk7K2js1cQx1VYgNUI4OIc57/R8wH8nWgF32aiFXwvaDgO35rjWLx2jMZr1p7CRaCe7GIXHkPjQ3nWHvoFmuj/H/hnVjT2FLGooplxYrGAWIRO4tIKsW3nOFpIzPWt7oC78XGS9ThqjmJuo+s0Gsdw5Rg2ZbA54PZv81+TQfQR7M6g2783g313o9J1jBb6BbcM4j00HhLCjWE/ybf/FJKAmB/HATrAaq0ch90bcAcqA5WjONjqCXhOgiKpx90iieHNVKelY62T46OQW70BKeDN4JaAdKbV4zpGtroNd+Beugbdh/uptzyCG3EPRnErzY06vxWOAa6B+J62DfPRgaX01owoXRN2YC89+7GbbuTXknA7YWIPcYgR107cji7i3U38uohbjLh1k2l78C/i9A5IE+SaSgnVEpZIaHT+WsDoMQFf8UIFPSQEz5+gw6QZixIOSHTno71HJgh/3pLLtOhQeCdIJU8xiVi8Ff92sMvwDMmgI5FDSyNhRQBgYYP/Nv8bMniT/3b/2+nnFOmBmSjZV1MhUmZ2K+uiWUkoLFDgvyuDu1vd3tOo6HUJx8Z63cLXsd5KZ3kog3tivR5n/G5nLAXcj0NiRzEv4M7j597YGD4onP9g79oMPhKofAQPZzA6vwY1LxvFeKtnDI/6PzOGzwU8GTx5El9lhJpvPdTqHsezBJcMfnwKvwD545dnnGA9TKb5fu73mZzD26lRgxPOl1AoXU7PZlwhPmXRaA+NerCeDHQl2a0VBxHGCDbgJhofprkj2IhbsMlxdBdcE7hqmj+XS8KgEp6nPyYcVrTozi1KqJigc92F68JPz8ElLI0KxphQYDncjPIE87FqNpdRh8kWOc8lznMpWyYyCPlwCbuAXUg54WmcYbWoYivYRWwVAv8DUEsDBBQAAAgIAAAAQQBByg6ukw8AADYkAAAtAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL09mZnNldFJlcXVlc3RzLmNsYXNztVp5YBTndf89aaVZLSMQKy5hwAMsRtrVYRtsbAljZCFOgQhSkJFtrNHuSFq0u7PszErIJrZjOz4TH0nsWDin44Q0pfURWJBoQ9q0JkmTJm2Tujl6pkfSNnXTuwk53psddLFaNiT5g5nZb971vfd7xzfiSz8d/yyADfSyD0UoVuBRUYJSQsUhfUhviOmJ/ob23kNG2CaUbowmovYmQnF1zf4yeFGmwKdiDlTC2ogx1BBO9huJhmTKHIpaUTPRMBhNRBra+/osw95nHE4blm2xlOFU1DZSBK0tF08qnWjociiaRMVcFfNQwVwpI2mm7Hxc+xwKh8uvohILCL6wmUiw7WbKysfZZkT6WZ8XiwjzTMfeupRrsA9LUKVgqYqrsIywIr8MNtQa0FNGhLC+um3ShR12Kprob6q5nAli/AoVV4vx3qkmrFSxCqvZ9f0GO+HmgmUfMtOphB5raE4mY1EjwgrW4BoFa1VUo4ZwXS4ey9Zto6HlousC0yJIKIry7vyXGlCGkIiuJawuwBIf6tGg4FoV1+H6aXDLimNPskI9xoFbOHW3WTA21XSLq9aruAE3EpSOzuZ9na1bOHxZ0rQdjTV0GDbH9CaJCe8ozX5sRJOCjSpuAaN4bdiMN/TpFkPtSDzWcEgPD1psZ0S39V4B7k7+tceMGARPUrcHCLfk9HqBUpp82IxmBbepaAEbqs2aMK7jCSVOIBy9hSqpudTCOdiKbQq2q9ghji6f5h9GGaeIrUcTlp/LwC4VbdhNWBzXBw22I6zbXVF7gJ/YlIRk7zU5fXDJkg/t2KvgbSr2oSNP1uxzs9qTMGWna3NIz6Fvv49j/3YV+9HFwe3jqmQNzIDJNNIDKrpxBzvUjtoxVrOtOmeu5MV9rl36QdglWz2o4m7Zp6dPj8YkD3QVvQ4w43pC7zcifi6uuySPDRV9YHCXRa0t6ZTeK+ZwOe32o1gIGnFIxaAQlEet3VHLYjUSWFESV5GAyaxxfaRlgM0wZtlzt4T8sIoUOGBFZh8nZK4MmpEpfniQVjGEYXaUzkk6IvG4XMUKtEaidpPsbETFPbiX45FORhzYbqqeoqHFjMVYKzM3FSRRGkwI71BxH+5ne8zhhNRUYj+VYJcUsQdVPISH2XmWoLhiiqq2qCV5/wizpQx+68VDfpTiccH2E4SbCsPYpUsK3p0HydmIlOEpPK3gGRXP4r2cLflxH2hP25zZ7CulZXvznm1SwHJD81IejpeC96t4Ds+zE/g9YSw3b44unDsGU6tPDpdcUc7kb/GB5iwkfHgSL8jgMUrQC/ZAIXHMgXsuCS/igwo+pOLD+EiekHa5g0pp2M22G3JBJz8gOBsldz+m4iUpVkrKEBLbh5fxCQWflFbE9fbqWcPRYaSGjJSfi9guL36DI72ttVM6yW+qOIHf4opjGQlOjJ6CQJ2rCFxGc6A5YQ3zYOLDK3hVwWsqXsdnZgH2pWxsX79psn3BWQpJDk1lrOmUigxOM3evGeEyVHiT9WKMnZwd4SwZMc6q+B38Lq8N6bG00d43o4NNr4XTa3sZdvnhw+ekJv4eofvKmkYhxc6LzzPKtrS2tXa2evGHXLj2Nne2bJ+D8/iCgi9KJf/StM69W0/OQKO7kfxlntmcQH5ZxVekx5RGrW0cHln6qoqv4U+kYRmWpQvYF1Tn8IoXfybBvNWqqQ9WW7aZTBoRjYOTjBm2ERs52tHZvndv6xbN8QrTSAi+oeLPpW9xL7TDA4al4C8IlY7oqNmwo731SNhIShnw4U18S6pAl4LvEJZMuo41xE3J/760pce8+CtOhDvrA178DQGi4+9UfFeKu4+PCTE9bDTHYn4+mHBH/Ta+JSPAP6n4Hr5PmNM7sldP8RzA+giNv/BkNeFHCc6/qPhX8aMStVrjSXtE1v5NxVv4d56rjISdGnFGrPnVM3ttGf4D/6ngv1T8N/5nlgqUBZbo50Dtbma37iPUXc7ebNTZwKSTtP+H/1fwIxU/xgVC6BfgZU85GdNpdqYMY8bsOwGtQp0nA8lPVfyMOzjmXBw4OUaEqlmGBJmIVEnAcqT9mItdCpWwJydpt+vWAJvqIw+KeW4ir0pl5GO/S83WORMJi6b5fYe73jSHVCpXaK5K8yR4/ktJOKIDurXHOGIL7XyV/FQpMyovzMwL1xVeWshRytYdsWaxSksE8z6Rw05Ix2JeWsqzW/Ii+BiUtEyl5QLKEpslW4weuloljVYyupNpe8aocrkMn7okJqxWKSAO8fVFjVhkj86J7cc8ukaltVTNxuphSTtCV/UMZF9RSvSlE07gpBJa6biRdXNQpRDxgbCiz0y16uGBfUacI++c7rTqvNzSpRupXk69m+TpWpWuk/pUqludEhdspXUqrZcTTbEeiYg3b+SWSBsIh/KMQb/a6Wa/l26Wnp5OyJ681MT2JfW0ZUS8dIucTPg0YETE1lu5htNm5+RRQEQvP6wzkjqi/Qk+1aY4OVdPf7vx0t1tYo7w7IOV+8Hlcp9WLvf1omY/Z0mLc2Se1xZNGHvS8V4j1Zk95XCzaU8aXMwOFzpF5fd+4TDt5t7ZYfN7RrdrjG+i6VgK7brYjhyLJt4oxJPZiskXOxKsKpVO2kZkgobwyStuIRtz/sw/wW1quiImCX/PL2vo5ZQQ5sb0eG9EDzjlLLCesPuKa0uuozyjylWQPfIH1jkdvDAwzfwQJuLKXXEyQwe4ksSvZMT7JfSrrn5OocB1k7vLJkrgWm5mG8Mx95urr4MFhI2tUYFv5fTjXL2YwFX2NtO0LTulJ3cb9oAZseaV0l0+Okh3K9TDp19imsCktdHEkDlouEZnP/Zs1WWDPHG/MNWtLmFW6HY9EYkZVqDNNAfTyfyHjGmMnSPJXGG9I39Dc0W06LFYB9cobrRhQpM9YGjZZqu5H0m1HurROIyWxq3ETPRFU3EjUq+1DBjhQS1qWy65Ve8l9t+AxedHOVto3J9ZhPScCJNpvQZ3KkMjbZjX88mp1dgPmvMpW9O1hDGsRVlAn8aWjWg6ixhOmYl+1iatjrQo28VtIcuVMPi4o3HQLU3v537IVFHCweEouyltiwg2KWymmJwNMdOxiBBr8l4T1hFtp9lbr/H8ZA5PoV5raTyQR8O1msnSjbg5ZGg9rrk99YyFQR/FKK5QQiWT+ACx6hI3tzkA5HjpfReRMCc+9deXf/24KPxlVmV+3nxYqqAO9ools4OtUhd1eGmI8PykR7WIaVhawrS1wYTj6qgDimwZqNUsk+MT1wVE7GoJURY+9drWaIoh6XxEcwI0waRdDPJEYFwgSWx7nELTqLnnqh7BE2NSpgjB7RHCVTQVg1r1FPDXVKB0nkL3ym6OqrSfNnjpPi4bDdTgknvpAZ52p/LzcZuxzj54ULgeUqmT3u6ldxG2UL3WOc1uNm3EumgZ5xgXdG3ETDNFin1l54Kclx7lQ6pbNp1Ey46czE/ZXVssJaZZA+Yw28R+Sl20jE16XEx6QqV9EpZ38zCfO+cr6KlZ/kCwn4U8I0KeVWkvva1CPr+oO9iYVEtMtyw+h9Jzs/ypYkbB50Yxrd4q9MIsjDMO9jwNZW+K+8lKoQ8S1hT0TYwHpskH58uIQh9l5oLST6GXpo0uuUhZbpYY1/L5uAjgg/dS+XMKiJr5VxHdBjlDq/zslz/COfdKLHDuVzv3ucJFLcyxhZ92ohgevq8IngYFQ6egBGtPoTxYdwrzg3X+hRksPoXlrzEFUStfl6KUr0HmCaEMtSytjuXXYzkamGQrbcvKpdMslylpWfAklocy0Bo9tW9gUe1JBKo8JxHMoG4Uiuc4PMU3liwsGUXV61hX59+Qwc1ncOsYWotwDCWeEw7xG1i6sOQYFrKs8pCzMs6GI4M97mtvkFV01p5HSfEJEbbYoaw9g9vHcacQ3nUc7xPaHjHAkT6dKOxIO46EmJtB5Ni0twOuiL11GURHoTmvMoiNotLZ3hkkx2EL0ZGsxUePsfdOYr5snH+Nyk6myHvAkVd8womYePUQ+xVYBx/WI8DxvJUj2oYNOIibMIibcRiNGEITjuIWPMz3J5jiRWzGK2jGGG7DOWzBeb5/hc/sX8d2vIUd+CF2koJdVIbdfGhup8V8X4p9tJ01VWHuBaxUENpMF7CMVqglSwLLV/J5WADzHG1gswQc9zKUSvi+pe4k3nkeXv+7jqPE/yj/CozjMaDRw5tSas/iyQOv4z1VnipPMFRbN473AafxgQyOjWKObLs2g4++NrFZvwO4Ljbidt7KAbSg2zGqHMVqs4L6C1jPV9rBSx5G007G+YmLJtE3GFVlfK9hT358HMddI5bXOp4Onp+GqbWO8pD/U1UeyuDTGfz2SZz0n3EwNj6OzzpBd7g5gmz3OSeE2c3OC/l/P8t2HAtC/j+o8vjPyJszeIPXGkurSjP4o2NYLvc/9v9pBl8fRcVZvHnAWTiNb55zKZadxbezi/6/9P91Bn87jr8X//zDudyG/WOjkrWgvEoZwz8T73GlPP2A8Dp+KK8y+F8mc1bG8JMi3Ohd6D2GBaK8TvBFJPK/eS7ITumc9HsCV/H1Lo7pQWi4G2vQw2UkzJDpYbhE0M041xFFnOH4AGJ4jp9eYq5Pw8TnGYJfRArfgYXvMtR/wHB8C2n8GEOsbZhK+V6OI+THCK3GPVSNe52YXgPfBSzncArQgrR6r4JXLmA1X7ULqFFw/i5eX0xOsEs50G9SG1/3Mzqy5amOy4iUufkTeUZFTpAmK5LPIbiPa939/NyNO1zWVZAvV/w+KHClYuDVCZ5S582DTP89fN8F+0OMNgHmzrPkOXCaStuCGVJ2147RHOJicQM/VBA+h8Y9dZW0IEOLRrEixI9VEjS6yll0nsZoRTG6jv/sC6FXZ0D+Ea7Zj7LrH+MMfdxxzzwU/wTl7AaF1A0/YuJsEd8Dn3xkcg3b5Ppg6RTDVoWC47QGGKOaIoQmN5ZV9BQreprL8jNYgmddme0VPmmprnNqmK7Y8WttqDZDdRlqyNr92gwfPcNs3M5dthVsiJhSGqJTCM6kvY9peRpxaTfI/03h+2IuuT0SgzG6vghdtfI4jXmuQ2bwvQ+L0F9RJIOQu3fNDYpXCkuGbpip8vbJMsHKu3IY6jmFozO5tvOEcbs8O7TVjn6gopJuqqTGStp4hjZ9Butmcq1CMR1wfNlNd/B9CBV0J1P0OteIc+1zrgN0iGkPU4r/ye+0cx12VkfoHv4nv9/hXO93ad/p0j7sXB9xVx9zV590fr+Hnqb3EldXXM82raH30/Ooog9gCY2Wyl8x2+nY5ip6ES/Sh0rlTzIv04f5/UfoY/RxVP0cUEsDBBQAAAgIAAAAQQDS0ns1mhMAANsyAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc71aCXwU1Rn/f5vdnc1mIMtCkAGFAFGTTUIQBCRBJIQAwSRoQoKI17A7SZbsxR4civU+qfdRsR5YD9RqC5QsSahWbYut1dZa22oPrdq7tffhAaTfm53NsdlkF237+yW7M2/ed7zv+H/fe7MvHe19FsACk9UOE3IkmGVYYCU4Nqqb1QqfGmivWL1ho+aOEqyLvAFvdDEhp7ikVYKNME6fFIt6fRUr1UhHgxqyQ0JOLvIgSxgjYyzyCTM82uYKd6hdC1SEwsHN3og3GKjo9AY8FWepkciWYNgTIeS6g4E2b9iveQj59QN8mWeV4DdOhhPjCRbV4/cGCCfVB8PtFWpIdXdoFZ1qW6da4fZ5tUA0UqHPqKgWnzppgYyJOI719wXbvQGWNb1+RI3q9Sk6mSJjslDfukUNRDWPGDpexgmYKobC3qgWJhSm5RSOBSrW6jN0RoUypmMGU4W1UDAcHY2qSZ+hUxXJOBEnCa01T/vosur1GVV5KEaJBJeMUpQRirIxEOF4jxZxh70btJaIFm52h1V/TVjz8Dyv6mNb1RaXZLL0slEYNGmRmC9aZccsVEiYLeMUzCFUf2qOHISqz0c4Oa16Qb+fTXOmuFkei8bCGitwKuZJmC9jAU4jzMyChkW0ayxoAotITYYqCZWEMUPC1Ml5tEjG6eAMsaputxZi4tnFKbFcMui+LRZwR4UTl3prgoFIzK87cSGWyKjGUoLUFgzXso6cQsUZyERCLhuSkGvCmtasRe2oQU4eVmClhDoZq3DmEL2bxQptIlTVaJCDbGLxYAXrjHHWqgGNElbLOAtnE5zDp7C2HWqkUdsa1fHhXEHRLGONsLY5wMMSWoegSnM07A202znSz5GxDudyakeEqwmVxfWp09hs6YI/ElWjWoWIkiI9TNjN5+F8CRfIuBAXsZtHRh7m6vaG9BC3hQwY0kVnJadkuIZ2bIBbgkeGhjbCtAwQw2I5+Nyd7D5CfZZi09kljSId8ErYKEK9kzB1dNQgLMza3BuDsXBA9VVUh0Kcrh6GKT8CEoJiyaERrJ1Cw7GTTuMWhGVEIIqMtimme6WgeHjWibBagc0ytkBHAI9HwjbCpAHBRho3aW2xiOoTyXSJsMN2Lhjp+KVL7M+MYLOEN5pDmtuOS3G5jCtwJcd2e1BjbWeO5kFBw7pLuHpU1sLRubgK14p8uE6UuKyCQpjkBhk3isSUvJFafyi6TaTVZ2XchJs5zrSt3kiU7czwMCS7BRyJibfKuA236/XJH9zMuDd9MNowQlSlYliriLE7ZdyFu5mMUUoHSmUwWU3Q59N0mNKn5+EeGTtxL6sYDooVcCQUpoopSbl3gnCfjPvxADubQ5bQmd7MQ5uJqgzaZ6jZRdUJte3YhYckfEHGw3hklDxqMqq6pAXYEm5tIKMGNMhOYkmrk5uwx2TsxuMcWVEtwmyXZbXktGXlLK6aXjcbW4+RJ2V8EU9xPCTcXNeW4ug0ZCJmvzSsquht3tOizduLfRK+ImO/SP+ibKKVGz2/5u5QA96I3444DkjoltGDXkJ5hqZAp29IErNWbeHgwH2j6mfL16TFsmNirNvqqzKewbMEU7AtNWuEPwWuPCfjebxAkDn2V4eXaW2q3paclgZmsgIeIfYbMr4pkM3GzXBU5SohTPyijG8J+8rJMrXc69Py8BK+I+FloecryYIc8AYr2vghx0WUm4aqNMZYP2IJGULMwf89vCrh+zJeww9GqGYJ3zYEYwFWOVe0xFEtUM3XxxWnY1myStSLH8r4EX7MqBHREpMdgzSqD+rV4E38RMJPZfwMPyeMHfqYJfn4q1X1xTS901gl4W1eawYfp+kkW0I8JgJeGPkdGe8KI5sDHEcSfkmYk03UDHCr4+S34z38WuyffkOYW3yMYVcnYPIt/E7Q/56wPo3zsuI4VKV0LUOraFX+KON9/ImbLo6ozogeLJ+0BTlXpMNfZPxVpENOKBa14e+EWWogGO3QwoWhoKeQW8NCtdDHvMKFm7WwYF0YbCv0RiOFzZo7rEVnCbT9p4x/4d9ij7dF9UZFc5/GBmnWI+R/KIrYdidy8LGMwzjCUehXOzVukBnJ1nqjHaJVjvJOLpLSCozWSPUxqhPJZKKcUQpADXuwnYPRygvhFRKWj653PwaMzrAqlyxklUiSyUa5rPXoBahodSzK3Q+Ll2pWVjeuqOXtQHqfDqepslEeA0xA21KYBBkbjWFYYWxjvw0eF0bJ5xglB0HNmn82fkxjIY7UXeSUaTxNEIVD3ZY0dUE6D57LyEETZTqOJrERNguEWM3wPb54VUkqxkg0mQ066iawdqvYwfF6hA7Hy3QC8cbf3KZ6edfpGt3B/aR6RTdToUzTaYaIa26CuV/1HmsXI9qWrLuYRF9fVOvx6oWKimQ6UdQya6e2Td8QdtDJMhVTCQ/FQh49YheP0LplJUQs0kKlMpVROcGuL7I6UieqQlFx2sZkTZCfLjfuuM2zUoVMs+kUNnBEC3Br2Jhl05Ohr2rizQQ3UVV2mkunSjRPpvm0YJRMXmsc61jdRpxtTN2+Z15Ntjql9hS5iNNCmSqpijfozTVN1Q0XNq+svnDOvPmEimOsJYLX6TItTuE175Q5ebSEqiVayn0D1SSLq65DvVd0m/OPpX3pp6titljJ/Rwtl2kFrWSp/qGN2dBDFCNlBMCtkulMgW7Sstr62jW1y5yQ8LETNnws0WrekB97XV+m+TThCRvxhsh6gZhRaaNmAnifSS0ytdJaBruwFvKpbm25NxxJbdtGLjVpigQ10jqBh+fqrfonq9kDnhO5lEulIm/Pl+kCupCXoCMZl61JQ5JpUJYKp6oybSC3CN1gaJuAveKRdmPDfIdi0mRqI+6tFNXHMZr+JLCpOJUyY2ddPRK35LEgeWmjRJ28UrFTXfzp2DlhJ7+M04k3imeMkrjZHMPZKUSbJArLFBHhvOjYw1BXVhV8GdVi/Fz4NCbTZtHg5yUb/DM1sVenrTJtE1vwnAgDNF1C2yW6VKbP0GWZjZLOHonz01BCeL57SEfInnQWDwsCJ+/QOe1kulLUqqu440+P3P0wJ1ZzjUzX0nVCQtDPbR9vKas3MH5HU/ZhQ2BkBHZpNkTcTdMNvLekGwmnZD6FTkkkiT477P2EqH60A9zL5TZ72wNq4pS3ZmhoLEqTw6N3xlWLGWbnZeYybETQ9WTcJyReZGR8ZZEa7xleTGR6BZHpZUNJK4d1TdCjidc13oDWGPNv0MJr1A0+Hnn/f7OoT+Sa/4ch7P0dX0Siz3HLmaYXJGipp28jBkmyKVh0jEG/WA+pMc1R1d3J/A1vrCxO5ZomEkuymMN5E9YYudxewdY57PiudWBrNbqsVokeJEweeNQUY3zya/3GkuihEc6TU5pPwg3ZSPw/2F2s3qKXz5STzdRyI+4JzxRn1unTFJ0Ul2YtYdhrsMFkrUGvxwiysT7Vv8GjFukrLuKmelOGivvfXp+wd76hROJEs4g75eqMyJOBax23hgZXrsVF84benko459jXmc27FLEcZ/9yjCQrmptucA4XNmMwebRfxFsnT3rFPqXFB/cSupLDRM/W336M1Cv3owOjZDOvWXTcAj3G9m/jZol5BMfSYDAaiYbVUIMW7Qh6IvlWOmCnbuqRqFemg/RVwowBKd7A5mCnVlGvK8MUapvqjgbDvLvO8w++e3mwagZRQsBKNeDxaZGi+mCwM5bWWiMQrtkW0j7Zw4TI0WlLhj+tUX2+Zi5WVQ56NuVUbOQtWivb7znRWz4v05dpj4O+Tmj5BBuUzDHhgDVfokNC1osyfQm3OxDlgZfEwHdkepomOGgCa/NdO32PXpXo+zIO02uEomELTaiUOLNbnvTgPf97D6Y5HE9zUJ/qDRu9znFcVqj/rKRwizfaUUgO+lH6F9hZggDb7Q1htzdl+iI95aCfjvAitI7t+XMx8S2ZnqQnHOLvESZ+V4y9J9PD9IiNfsUISYZ6CYj02Og3nGq+YETTD1+Np8zsd4Lw9zI9Tk/w3R/F3fsyPUa7HfRnQvN/J3CGwLeN/srbVX17Tg5sZ6n/EFL/KdNe2uegfYy8dYGAFq7xMVKI/a9F5ybRR4QTs3qhxuyTF1L/6ahZtA0S9Y1yoDr0pIaJjSvJZGLRWQWjZDITpo4+ldVLTMZs3n2ZAEhwil858ZVT/GRJ/56MfBDdzNcmuoXvT8BUfXw6ZujfJ+Ik/XvsoHm3wsHfFrqNr2/nKy9ymDdwiusAyHUQ0roDyO2C3VXaBYerrAsTXOVdmORSzF2Y4lIsXZjmUqxdmLmXiYju4M+TkMufJTDjZBbkwgSUQkEZK1OOIszikQpexmxDgTv58ybczFstIX4FL04s72RDcr1rPxw9OJkQR3kcc5/DwtJeVAE9OMOE0j39Qsey3sCpsGEer3Mh3cV3Zn52tyHmHv7ciXuNVb5hrNJ3EDUsprahtAfLCY3lPagnntfCF02E59BSaealxrG20qJYDqGM1Zmg8GU31seh8t1M8bR9P3xxbLoXcpli7kHMhLW7MbbSOnDX93jZHhAbYh3Ow1bWQug8i30JLGadz8BMLOGnS3EaanAWlvG8FTyzFhdgOdqxEhtRRzt59lRYjiBfwgoJDUdQJ6FFwt6lErZ+CPtHzDexWl6n+KEMr1+stsEwajHrO4lXerGJV3ZpNy7bCYl2Y/zg4av245o9Og+hoZV1ZnpdsgTTcatZGFv883Rfwl80Q/wEkB92JQ1pfDcmDFppFhbQTbpMXBk2tXDgsE0PIb9MsSTtVSjUELeD1JPL+5/3dZf14HrBaUy5cWHe64pjB3uoXDjhFuENjpE7+HuaqyyOz7nY/r34PDh2Hixz9eJRETZPMDPxgAn29q+zkuMHOJs90cT50MyeWcN+aMFFaIUba7EZ52A7W/QqtukOrMcunI+n2Tf7caFumymwHMUk3SvCMYfhYsd8hOPZI85hoXg//2/D7QkLmqewUE5jU9lBPM2W+3KjEfmV5uSFxbClVbEmbEk7xJVhS8mlSCI+bYptP/Z0o6syt0yRunGwB1/L4RkrlNwefN3EoS+Zd8OcM98uJh7KeQYt3fh2N767IE+xcThXjtFj26aM4cCuHKuHNjNur8xX8vfj9UMomJinX8Xxxp33JZk5lLFiUET//HEH8dY6wfwXB/HeOiV3nAMH8CtlzAH8ttJZYL8XlQXjdmKiInjbFUl3tJ414wYk/2EnA4z+WBnbgz/niMBYV+BgsoJxiYnTFMn5tzj+sRvVST4fsEvLFanAvhMFuhV68RGgOLtxdDcKDqJv3T4yjyf7eJIV5wEyGCvmASEFjnsxU0jIT0iIE2vq5ESXJuZ1U0FSE0dlXuK5khenKbuPbuI45hCjaRxBVt1ilh6aSVCscTqJ76eU95ILcPXSLA5CmpPwoyR01nPCJa4MP9r01dhYK5uRAi2G2L7XUlnv5XT28r73EYYS/ZsUI5BvZiABNnBMuTEOHi4JGkNKG4NLO1aJX3sxkFyMTlwBH8/1sw4B9kEQLyCEtxCmXERoMqJUhBjNwRZajK1UjYtpOS4hTgHayPchfIa24zJ6CFeyBpfTY7iC9uIq2o+r6TnOzFdxg2kKbjSVYodIDlqI8X1cgSQJeXp6LBz01wAcRU0CxSTEl1AfzhTwlmZm/yQy65f85weW0FE2KkkUGuM4ro+h35k1sU4Fkz6hpY/NdaykOQlSCX2W6X2MIHkZ6IGlEj3QB3lEWzBeHME8iXbx3UdcIlOh4wvs+NuS0EHvMCc7j7+3j07bR4u66YweWjaoir2SrGJxgcNxqq20GCBTaS1NjcXrh8SiYhOYwkhiG4wkZh1Jdva9ouQewngll1NNAPmmnbAyPitWxSaSTcl9Ebn7qG43rJx3iqWX6jkb+YsXeJAaGSLG01njqSlOaxTzATqnPyN390VF0ijWXlo/KGt4fPYAVC/mngK4heP8Vu4kbsNcNsfZuIPB+U5cirtwLe7myN7JUX0fnufrF3E/XsIDeBsP4l3s0uH6cUiHRZQ19HHNtQ3yBTsrrvsr4Y4jWJXwXh93TfaR5iWmwJyIBhtu5L8+dlQmAstgAoksH6C8jzu5nH4ydnGaABANu9HGtHAbY+bvctEllfbQeYRuuqiHPAys1NFgFJDG0vKyXvIZPVP5QM80kYs38DB/PsLXj3Jv8RjbY7ch6lGHXTT1Rg8xiwUJURNdZaXlcQoaGHVqwnMDzV+iY3iMaXl7YNBO5jExajI/lTLvAZ73ZBbzbnCYxCbHmHcRL1tovkAxl5YbirzZhdfLkjctijnZkRUoZgGs/U+64BuIpUTTeA1H1LWYj+v02MgBzWdpvBU1pFUb3dNUAf2lemXQSxTbOzpQVp9K6ZnO15lZYDp+CTE73uoaPpvGEoRUyVVaFqctqZZbP+Bytg3vxg0twsaaq5no4qFpPjuZ5u9xK1TaS5cDvXQFu5uuNtI2Ttcnu6hXUlc/n92+gOvDabrCvLk4LAKX0Wcey+ftlSG/kG0g9LMdpB3rDtBNe1L0XsCY9BWd9X7q4u8oxlCcx56hr9EL+tU36Jv8L66+Rd+ml+kVpv+Bfv9D+jH/i6uf0M/obf3qF/QO/4s5v9Q/f208/63x/Bn6A/1Jf/IX/f5v9Hf6F/2bJc9hjUQ5+gAKfUhz6WNrLlk48Q8vUWgXOugI3x+luSZYc01kyjFZoPwHUEsDBBQAAAgIAAAAQQCQmQhyhAcAAG8PAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1ByaW5jaXBhbHMuY2xhc3OdV4l7E8cV/42vldcbjBVDEodDEAKSZbSUQDhMSGQVgohkUsTluG06SGN58WpX2V0ZOz3SM+ndpm1a0vumd500FcZOAz1p03+Jr1/frNaSbGRMiz80O7Nv3vu9++27/1l4B8AB/FtFG9oVdGjoRBfD+kt8musmt4r6qYuXRN5j6DpiWIZ3lKE9GjunIoRuBaqGHmgMuwpiWs+Xi8LSy449bbiGbemuxz2hn3WFsyNdEJZneLMMHROGKRj6o7FMQ0TOcwyrOKxiHXoVrNfQhzDD1tWZZu2KJSG5Iu8IetgZvZNbCwHdhLpfwwZsZAhd4tw97oMJt6Z8UMNDklIr8XKZDk9XTOGqeBibFGzWsAVbGR5phXHKsAr6s8Qnb5S56TIobiUw4sEWQO8JegjbCHOFjGnxkpAoHtGwQ0LossseSQ2TH3dq2CUt90CJT4mUbeW5d97wJumJzGZ5roIY2crnTZarOOQR/WlhCYebuWB/bCYvfH4K4gz3+7SGradPNb3YzbC9ATBtmqLIzaRTrJTIy010OgmznaLOyzw/KfQpPjHF9bxdKpGNnpGbOm0I72HYmxeOZ0wYhFpEvEnuRVzXTJSX7JgI3JBwpB8iJe7lJ0N4jLCcTCZzkbxtTRjFisMlv8hlUjvCI0v2UrCf4cGGrwIQp8VExeVmGAwHpOm2qtiHQzIFDjNsaBVT57pxBE8oOKrhSRkbO9YI/Fze4SUKoTJ33cu2U5ABJ1kkNYwgRc4z3JMUh2TpJmEjtm0Kbg1LwmMajktBHTW3n0BawUkNzyCzLElr+IifeKHih9wy9LUUHo49F8IoRdESmDDl/AEF72MYXM1NNavqOe6aKf/RDSFHkl06SMgMStQoFJxl2L0GF2+2LFz92UC6ijM41IMLGFPwnIZxvJ/hPh9zxTNMPcvLDG32BMP+Fqq0UC6z7C4Vkw/ieQUf0sBxkWFoNWz1RJB+IB09MUN52mfavJAyDQro+tmT0RUiYpn/hamPqKBBgHTqXxauxyxynyCvhaPNamQM1xvuwSQMBZc0TMFkWLf8NVXjoiyAG6Lp2J02UWAx6PJ4pgGJV7xJ3bSLhqUny+XUShyzKkooa3gBDoNKzE/5GUrg+qIrbSy950lglRUleLlPmo9UDKFdNpsZDbOydYQ8uxa8Cj7MsGmp4IzMeiLpOHw2bZUrHlEIXurGR/ExBS9p+Dg+wbDNp7WIOD/JHVd4lAXcKnCnkKrtCXPobO75ZC6VTjMMZO6gD+iGZV59SsOn8Rm6QSpL4XR5S3T1K7HxERUv4hVZLD7L0BkdH4mdC+Hz9HghsX/PIRVfxJcUfFnDV/BVhkeXF11Z6fRUo9wd53nPdqg99pD0tF+t89SYhldva2uxGpYAvqbh6/gGFZeiX+Q90URHJS/gLst7w8hrCqCo+uZSA1hOdIH0biJUcQWvK/i2hu/guyRuzWShcq/nXLPeOSnEyoKisHvCsUt+92XItjTJ/8majPQavq/hB/ghNU0yfa7Wp0mRPXVSqo5B4K9Mohki05fREsMf4ycKfqrhZzK4d97bNZoQSPioX+Gv4Kq8TF28I2UXyE29GcMSo5XSReGc4RflvPJENHOP81arSYKqLOVJfopM4PNT8NulRu+T1Zsyw+E1Bfn9rZUUBXOUco3j0zSwGSXRxFytP5Nb1ZxdcfKiNo/1NmanhORA/YZaoud6Di9nhTdpF9zeLlRVXMO8guuycy9QK24IM6xpe0oEUGpzUD3DrjQHUEBYY3qCigfF2I6MbU9Vyi3GstUunqG+1oJ8/O4FMWCR4qaZMyitQnib+re06mEWwjs0/7LIJHcjlh1hiUjKdhziQHORiOT8qTcRwk2Gx+tE/hRkUqxEJmzHp5PTzyp3aSRJW1QTUiZ1Y0GD4V+p3N3d11QaG2N8p+94BbeWStta5lTwL5Jwd1JSv0aMPTTftkH+66SVvkhoQvsF7TbTyuTp4DWwN+iB4Zf02+UfbqSZfRy/CkjfRgf9AScGq1DmcV9m8C3cfwvr4rQ+MI+Bq+iOhyPz2L6AR4G5bO11KLznKjrDe0cXsW9M3ty9gMdBgXbwBnELEelORIN1MFiHgjVBUCWa7bQHfTqEsInOH6Y3m+VsSe8jeAzbiN92/JooBtB5GwMKThyr/f/NbWj0m6Qd3R3F7wJNXiXJ7bQmCeJwoMlTt9AZn6spQNv3VvH061Dj4Szt566iI+vjJ3r5cgGnAhXa6MtqF+IEubYuQR4gE8JXLEZv4vSU8KmGoPtQ16HjNvoI2MYRBb8HVPnpEcCrBPAOhE8v4swYeebcPM7P4wNV5Nuvo9iGmyhVYcevw21DdugWehYxNHYN0zeGqrg8R1drILZAod99WI/96CcrbaLv0ggOkv0OYS8O+0BCYLexV6EbqvwAo1VCOB/4Or6IF8cG38RHqvjkNbycDX9uHl8gIa/exGuj8Xl8a3cV36viR1X8fK4ePDXdj6KXJvo+PEVik+SkEXJvEm/4wdVG9hgkHd/0of4Bb9HaT/s/EodF//dP/u8N/Nnn104w/4K/UQgcofXvtP4D/8S7eOi/UEsDBBQAAAgIAAAAQQDrtL8PtQ4AAJkoAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1F1b3Rhcy5jbGFzc71aB3hT1xX+jy37aVzACAiIJOCAIbJsI8IK2JgEPIKDB8GOjQlN8iw/28KynpCeWG3TNulKm9l0QJqmu3Q3pInx6EjTkY50N53p3nu3aZNAz316toZlIZukH1h69757zz7/OffaXzwz9gkAl9O7nChAoQKbQBGKCSUH1EOqP6SG+/1tPQe0gEEo3hoMB41thEJveacDdjgUOAVcEITlvdohfyDSr4X9kah+KBgL6mH/YDDc678mrhtqjFCk9g4Fw4TVzXq0369G1MCA5h9U+wZVfyAU1MJGzG+u8G+XnzWS/lyBeShhxofVsKH1EuY1m1LFjWDI36JGzEVugQVYKBdFg4YWJZQ2Z5MlGg/7u8wVNQouIMxPUtqpxgaYmhOLpAE8BP9UCfWhISZyUOrirzPFNfVqCBtB46gdFxJs8ZgWdbJAFwssw3KeiGoqy9zkzU/h5qTB241oMNxfU56hrZsddYnACqxkbdVAQIuwU9Z6M1al7uqLhwOG1H5HsE4Px+JDrL0Lq7BawaUCXpQT5qTtJih9erSBRSWs8J6DUnmngoo0S3ZENc20pA+FLqyBX8FagcuwLo1Pu8Zy26UrVENnh13gTZW5yZpnQTdgo4JNApdjM8E9dQlLO6DGWrUjhhmT++SOaoEabGXrh83phRO0UyKZA2BbWoAn7C0Nc6XAduxgav1SxtXeqXuzkqsnLMsWdDFDNTR/e0QLOFGHRoGrsJNF69c1ToiV3qyBmtxTIzVahasFdqGZUKD3sbG9mVGhoDUn92s5LB1owW6Ba8xkMoM4JiO1XaBDUrZrR4IxwzJBp0AX9hIEm6AtWq/1qfEQ22JzFlvkaZ19hAVJmbdHo+rRZubnRLfMtxdwAKTEhumKq/VgWIvacQNrXVnqxH6oEpZ6CBemilE3oEbbtYNxLRzQOBrdIPTK/NAIe1ODV3KryTBbc3ae50wfJ2rRLzCAIEcf45t2pI3dYvM2lTfJV4MCIQwRHLF4T8ykS1jEL6dmt3SALhDBQfaJZuIIocs7dWE2YJghQJnMYgIG4gSnGjLzhxUj3J8NnXLTmt6Que2aN5/tk/Kx3IdxRMFRgWN4IWH9LGhwMusRTrclaZlTp4dCmulcxpkX4yYFLxF4qcSZhdkWSV/HGoYixlEXbsYtCl4u8Aq8kjA3PcqYmdrbK12eJTf2yb03OXArXqPgtQK34XbGmOmK1R4tokeNsra4wTpyRCv1Dc0NHQ0MNdlxY+qeGsnqToG7JB+lbuf21qsa6hW8bhq4kAQ4o8L9mgzk1wu8AW/kfYfUUFyTMX4uNLSC0819xHGBE7iXsHhIHdQ4dQKq0RU0BmQSGVzKYxnE0utdOrFCHHfibrxF5v/9BDVv5fNJpCwKdUoMfJvA2yUGFkbihkyddwq8C++WPUzIbDH25lvTz9GJZJbuTidO4r0K3ifwfnyAQTfveG8MSsnq9KGIHuY5hm+9L5GvHUcjHD2tWe09W/I1MpI/JOvShwll08dFEn2deACnFDwo8FE8NJMOK8GZa1RADxtqMBwzO6qsiTxjfViNYZxWMCIwijHWJB+nMkL0arFANNijpRBkscIzgFKLfzaJ0zjWZ+G0R4txRWaLfgwfV/AJgU/iEcKWWVOS9V9GSlA2JZd6p7fiLjlojBvxqMbcH8WnFXxG9kvcba3MY48dnyOQT4LL5wW+INGzmIu3GuJe5Et4XMGXBb6CrzJ4ZvMuyyZiHLUhzdDDZqe6cSYdyWSOObEEX5dg8g1uKaf0ztxD2PAtgSfwbVkoI5HQ0e2xJplPZd6snUGHzm8brRHDVRG+K/A9fJ9bgpgW5kqwO0+oKD8HVpTtkY2OmUlP4ocKfiTwY/wkB5R3Wceh4oCJ6YQDmdqeW598ZUo1DXf3bIdi/Ex2Yj/P6MQy2GY2ZjPqxNxQ8DPZIPxKuvPXhKvPq5dJBRLG4d/idwp+L4vgHyZ6giHVGGAB+uu1QHBIDRE83npLyIxXNXL/nwT+jL9wlMk+MNIRVYMhVm6fFtVTu5FsO/8m8Hf8g89Mhr47xJjXbjWS6YcZC8VlvfqXwL9lPrkmQHKXdlTBfwibZtEwlbXxAe4pPC2t+oxEhJx1s16P94Q002RncFbhLCWigrTjVWIJS9drPnTKhsI8sNVzbSWboCIq5toakarK1qk+ayNgJzt3FeTIOIrkaJKztNz7ycWNGwnCuukPEtMFpNTw83aaJw+XXAbdcNB8KZLbDL2ZtRu5hHySFgpaRBfIw3hINQyNrXJJrmO+mUZcy2iJIA8t5VOi2aekl6fdM6ia6fiUSWuiANFFdLFCywQtl4fILKGWDxkGKLPDjLnhpEsEraCVss+SyEtYk9flxiRcSdOtErSaLmUXHdBlNNXmA3qTBKYWi8NUzmc08vHZI0dlnP7YtYQqBVVJ+yj8LhqUerpw3M1pslYqexlhefbKMikUJzitF7SBNhLmMUPuSbWmvu09MbPPq5u2CubWMXU9H1fbg/1hVVZppphuhK1Z4jj3bUPNtpoZtMgZ7jlHx1zeya6t03s1eRnIWdkaH+rRoh2qCTC3zYrnrBTMR05nwxF5RyebF4W2TVyCmHwm3xDuy7zRySZPxoLzO7JPyyAV0LeZ/zgyohoXlUBQ2jetX5J1Xmo5p91QA4NM1nLC6oxFWbhtMzeeeq4uRv9v9iA88bwc/PKNwOQJfWsG+s/ABCm3KwkfS1/87nyvgfK04flueg6ulDgPQ+pQT69alrwHK9tEuH62fWp+7VFWtozoc1NnyzYQGmcHnJmlK5PyesLgFA1nY7/8zocMFhb7SfwoW0c4Nttr2fO9pZQOmG9JNHHbXcbFd8/sbTIDRmvN2/5z4Rgbzdmux6MBrdGEW1eiT1ojF3FDvUPXDT5KqJEWzRjQe2Pzimmvk7ppn0LXCdpPLyCsSLIIhg/pg5q/2ZSEd6h9asDQo9xUuYZSR4+nymVtSjDYqYZ7Q1qsrFnXB+OR3GGetlHeOM3uZYJl7r3lU9/WqaFQO+NqTQndkHFgmf5eoJPtp8oDSI+g3XRNCfWazdR5u5/J9kmy/YJaqY1HQScdoEGFQvKsMEQomyJ/wp6Je9LGCcccf/4dYy2/Lve9bqaR7aRzW5D4LVJ1KdnpIAdn4pKhdHK2hGLT3II3zXNQ3IWb6ZCgw3REXpQEjyXOg00ldIxxcgpGyBcvIpTmOg3IMRv7Jmn6lwi6mnbx6GVydLOgJtpZgmd44hVy4pWCrqKddno15wKVUqmhl8rznJ1eQ/w2MUEl2MHrb5fr7xDUTC0ldBdh/wwCZMaYaafX8WlINpjVxLxfL3m/QdAeai+hdj5YN4XD8gSlxmIaN5Qnctz9JK7C+cxhXYYrdF+O3zSkX+bwrsmngraIQm8jrMorEhV6B8uUeykrmFiMtbCjAEAh5IlI8JNb/rYfRJv4uYAu5/ECLOTnefxTRJt5bgs/beVdNv5e6DsN8lU8DMVX+TDm+KoexvxTPE9UzZ8XoIg/l/HK5XCgFHNxCVNbYdGu4c8ONKPQpLiNKUpJlo1jUfdpLG72PQTFvXQEF1WM8VaMoqwAFQ9M0p7LMgOrWf5LcREqaSuPbPyu1qJ+BS+8krYnqNOzvG4Of9dRyzh8TL+ytWIUVYRqm8c2Cq7LJ+hi+bSF8Ahqq4uY+xxP0SiuKOBx3QgaNhUvKj4BxwiaTrLWqW9bHkJbteJRHkPxybMPVT4Gu28Ye1oqPUW8eBTXFvKaVdX2cXQz3+uqHePY3+2+/jRurHZKkks8do/Do3icYwhYap5Ek3upp8hTVFI9jD7bjcM4MIJwtcvj4rWuFKpy2wii1cIjhnFoFJyf97JkDo8YxcsK0OVxjOJVrJuUbKkp/4N49UkUP4g7ql1VnqJx3N3NRJnGPWN4E2A9vZmfHKdx3yjeWoiuk2d+LH3BP/OrRvCOU6Z5pQv2sYPBIVSAy+DEOnixHjXYgG5shIpNOIDLcQybcQu24A5U4x5++17U4gF29sdxBb6DK/En7MDTqCMX6mk9Gth5jbQDV/EPsBOuM3ArWGX+3/As1iuopd08ekb+1csq+xnUmq9uVrD/aTQI5w4Ft55FJWwK7ArWJLay2zODo47DYRkHZSL0Nss/uuHviypG8J4RfHAEH2nxVY7i4QIMY3wYn2JLJwPPaYbpLk6X5il065luBAd5RtINcvjLtUvHsaTbV+H+7DAeOwGFTsLGnL54Gl97YNKWxSD+vMbU+zIUnOW8K1CkerUotIPJgh/PyuXWrG1yVo7s8ldjljprWCSpjruicgzfBHxjbGnW5AddpzKU6MR8XDdFiQamZiBuZXonv5NZvG4ifm2VFR5b1Rh+OpGTlebwF9ZwHIe7fR7bafwyaTK3iRU3MAbciCXo44wdtHg1wikvHi2DrbQwwLV6BL8Zxh+H8dckkYSF9BKnrBvWhv0smhTO76saxT8LONBtpyrG8VR3FZ3GfxM5UFnlsQ3j2REqHCOF7UDOrmQIJyTrZ2cO4EJ22BocMF1QCHIxp6ZJTp+Tf5DF322Sk5n2Z6qLPDZP0TDNSXKVeifZFj0GxwKaexIuXmZKkJSkJFOSBFaqjME9WMxI4EUvWqGZ0jSh8BksVnDmLC5G8WTIm74/w/9lUOw340PJ+rpwYlTLOnFRtly7xYp7j69ihBaM0mKOd7qwhcOGGHBHqCwTbbt4w15+7k7GDBPksmwZabXlv7m+imHyWnZ6NNOF3byHmzJrj9dyYYmPrVdRyWiWsN+pjF01vIs7RGvXXSyP9NxGZlThXmqxqm31VTH8uj/LGVY1RmuAMfJzXNI6Ey0rKhOAlul+Lxe3cna9j7GrIpmBHgkjbMsl5mctOHpWyQxMny1IfLN03CJY0pWyFaTMdquWZVqgnDO1wxTiWurk7wjmUBfPXU83UsB60vhpgHeFzc+IORslg46aTy+kF/NPYuVL6Rbr6eX8JFe/yvy81Zx9Ld1Gd5rju63xPfRGYqzHClb+VjpO917poTfjSXpLsQNP4TDdDwe9ld5O74Tnf1BLAwQUAAAICAAAAEEArnsN4u4YAAAtPgAAJwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXBsaWNhcy5jbGFzc71bB3xb1fX+zvV4kvwSK8oAJRBEMMGW7TiLDDtkmQwnjhPi4BAnDNl+jpXIkpHkBANl00LYm4QNhdCy08RxnJZOaAu0ZXTvFrr3opSS5n/O1ZOHLNkK/fX/g0jv3Xfvueee893vnHOf/Mp/el8EMFd9yoAijNkW2BGoCAXCWytqwnFrqxU1kEsobrF2VDR3bLXCFVErEIsFt4bbrXC8YkNbNBKPh6yW9VZHKNgciLmQD8OAw4QTLoK7X9zapm1Wc5yQvyAYDsYXEnKKSxoMmMk5O+PBUMWGqGXVW3EXCmA4UQi3gTEmPBhLOLlfhY5oZEcwFoyEK7YHwy0VybkJznhSH0Jhbb9YFlnlwnhMMHCciePhHaRZfVcsbrUTHOFAOLIh2G5p3VbJ/JNMnIAT+VEoEIvXReL8iPSDk0z4cDIhL9DSHgwTptZGolsrAh2B5jarYnugdXugojkUZBPFKnSPiiXyWSVDTzFRhFN5aDQQt1jpybUZjLtenushp5koRgnbbmc0GLeiBF9tOmtEO8MVG3UPParURBnKeVTU6ohE48ONWq978KgKTDcww8RMzCKclK57LM5qVdTLJ4uORzqCzbHB1l4T6NDzn25ijojJ3xlgKLWI8Hkm5qOS7Rmz4vFgeCuPLEqrlD2L3YvFLcAZBhaaWCTumDLyEILZHtlhJQEq+iwxsVQ7M4kSA2ey+TNYvzoSbg1ujTmxHCsMrDRRg1WEmUPdHGlv59mbdXd71HorFumMNltFG7o62Ep5G9auq6kmzE4DkpFGM26rUSvbaQ3h3OLsYPZh5ilpEButNbEOZxGMRM/YYNCkM1CVgXr2YiYMD7hhcliPs2UpDYSSLJeSUOscE5vQSBg1UHhMtl0281YVYAvONXCeifNxAUsZhFUG6Hari3HDTFRcksIaBWhCs4EWExZaB43UA5xRKx4IhpeEQgRv8YCx1ZFQiOmOcVlV0uhhgm0zEcQ2nivQ3Gx18NCm4rTAH8RoVSm7KkW5gcq2dob1dBVLg+yYWGc7k4AsO2SiHUxQRmskuoxtzZuneIRhJQ2y6g4TF4KpxgjGlrV3xLs0KTYaiA8i7JWBWBtrJp7dYWInLuIBTChh3oKp5pQFuBDDxYKASwie4pSHMu8WdMjkl5m4HFfwVhUyC8QjrMeEQcJq7HZe41W42sA1Jq4VbT1Du7BGbYFYnXVRXPp+zMR1uJ6QG+YGwrik1AExihF9A0Mr0x7aIJS3LhCNB8VwLuzCTSZuxi28zzUbpgqtj0fZGhpJt5m4HXfwsnh3CW4YweOLh85f0iid7zJxt3TOCbS0iGHuNbEbe1jzWPDiRIiqcfHWuN/EA3hQFqTDU25xTUmDB4SHTTyCR7mBgwgvtDobuKUF1Lqo1cJP45ZewsdNPI4neAlRS/i1hjfFyWkB1T+spNGFJ/EJA5808RSeJpyYkVE6ghIRc7mVI3hDtmyXAqPMhCXiq8Roz5p4Ds/zbmzlfRrZSVhcnLK3RhCSBrpN2GfiU8ISzoRtmBVkrgMmunGQVyVthLohM6Xs8eEnTiUoA4cGJzMabS4cxqcNfMbEi/jsoBiXLu7LnrWkNZ6CRxu6JQ0ufB5fMPBFE1/CS4MIIAFZdtroqHVhZzBq1UXCdZ3Ch1PTIXtokwcKXxZy/AphUXqQDshQ0iJ0AOE14RUhvFc5bqVF5QCSkyTza8JFXx+GuxvEg6+beANvaiuF2CXsxLGpTmyUXPabQ3JZTY1vwRB/fMfEd/E9Rkd7oKu6jS1gZbB2o8z5AxM/xI+YU0LBmJh3aXFWiBwkKAVZQiI/MfFT8WDOVivuwM8Jp/KKWqzotGiCA2TV0/qy6GRrzMA7hNKMBJKgRJ67aF000mFF411OvI1fmvgVfs1L2BEIdfJiPUNVdKEHvzXxO+G5fMZPIBRz4A+E0xL7ckS9ZEl/MvFnGV+QJNXVVpe0/9XE3/B3XmpHJ+N6Xho0ZoVPF97FPw28J4zxL8IJwyXrhFNGctMqgVQ1/m3iAwmCeTqjz+MEYdR7K85hMI7nxJWIuBTLiYje4xMaBSNMqMFwnO1mBdp50+RQrkl5lE84rj2w3WJcs5E2BuNtgvB4QGdH4zkWpLE5OchpkMukAuGGsWnkM9Q75C4UNmjUsHWA9ryTTCo0yU1jdFxIVmNjBs7dJrvXRWNpnEHjTZpAx3HRkPKc4IrJd0MCLxzh6l0g8po0kSaxThpHa1slFxi0MLtSZfEn0mSDuDabST7CxAFqhwLNlnZDfWd0h9Wl8ZBd/jlgE9XyVtSTTOFARqcQthx7hBpILrVpFQwHOtgKzOx0aoY1cOLOKYCHC3MuDB+hYsKMIblU+hyvPyi7qIj8zH5USlhXPLwmmbPQtKI5ZadymmZQhUnTacagPTNUOvu1KRrZbkUZMe5UYxfQLJpt0OkmzaG5HGMGP2bOiNl4nTQoO0y0VvRtljyaL4aqlKgwUo5DC+gMgxaatIgW8+bKIFRSh2BI1+LzR0p/Miomcy01qVrOI/KaI53huJO9ssyk5XLg4egMa2u1yB5YaVKNJH8O3pV6e3iQT6uFAWpln69Ks88dVEc43xdvC8R9gajl4/zQ1xyJtkTCVkuZry2wQ5p8rYEgE6qvJRjbXuYLhFt8vK+7fE0Ws69v3nTfqb5IK4uwglHdJTbNtyLKT7glce+BQetEDa4ZTyuuyRiEBpP+Yao3aQOdLecnOwOSdpyWJhCmS0TEQBtNOkdglScJVYwhgssM2kw4Ph3M1nAfJzXSuSadR+dzFtYajbD3hkd8UV96X+WkADUZ1CwpPseyqdkN88BBlkmttFWW2NERYsY5KT30ltsXEp4paNI22s7MyLUGhy1Or5c0xXgKnb9niF8ZxKUJZWKquzy858Ocb1FE51sZt/YwLNKXRHngogtNihLvXZde5pJYjWhblH6tGyL8tE9DDwqo06QdtFOKGivMKf+urIriERKhYbmsZISTs6L1nIZYmue76GKDLjHpUvrIMCn0RvtILr/Zzum2DWPUDJbIVqchyT9dTqgYIQTpEH2mFWuOBjt0xUqX0ZUmXUVXs9M6koiNSUE+JNgJ+q816aP0Mc5b+/oSqEawdK/Q8y7OKOmGIclGspSmmwj+7ErpmnBrxEU30i0m3SrK5QRjUQ9nQ7cLd98hdWZNFuR9l0l36wI1EO5aE4g3t3HxSfeatFvOJgoS2a6sjXPHJrrPpPulYsvnGluXa+/SgyY9JIleTsyKG/TIMJ5PJPFOeow+btDjJj1BewcTRJoCpmhtZ5wXzzAxqlcuqVux7MwULhpmDDP6J5gpkwmWJvVg2KdBXuZLJse+RPHZ4qCnOLlL3PiC8VhfB64u6BmuLuhZna6OWDa46GF6XjKFFwiBrHXNhs7T5N8NHoyiCz0YTfuFGQ7oenlkSmjMelsbxKX4hAHbSKuyKhIMW1EHcS1NZS7qpsOy4E9LXjFASXZ4tF7khJsly3HQi5ysz5wxe+7sebPmzJ5bOV1Gfs7E3fR5wszMI2vTTy/lK33RpC/JGaWKtEpAeNmkL0sRY3K9tjZ6ptUa6AzFPezBrwqFv0KYW5xJ2vClsqj6mklfk3MrRzySPDaISa36Lr1u0huiRX4CP1yx0FsmfZO+JeEskfb4hks5E7j5Dn3XoO+Z9H3JXE7IRAJ1kRbeDirYIoz7Q5N+RD+W48pQIB63wimnS6nzJDJy3uA/Fav/LMUcGXLtDIdC9LaJpfSOTqazPvzRx7Bc0a2nX5r0K5JqlxMoKWUGxVat50iBafAyPXDTbyWF+B1hWlbpfV84EUP+waQ/0p84sG6LyPupM7IJSqm5wwBXNtJfTPor/U3OGQNCX34OFtnROm+5fzDTZOq8Wm6Wd8Y7o5ZEm39KHfke42FzjQs99L7Ufv8e+TDJZhQPxtA6Iaz/mHRUgQHc2dGi31QtHz7B7BM5PNlXGUolS2ZtnSXRaKBLvOvidsOp8lS+oQxTOZST1zxssrhUVz1s0JbITgmpcuyjCkxlqlGS53MiVd8VbiZUDXFdlqlrjZwk9ahCE7cr97BU1uiBR3k4zKqx/bXkgLp9hLDLQVuNF79x0M5ds2T9asKo5DGEXcs763kPBcTJhDMHr2dBGseMcOBQtbCKrTt4G6YRI72ezLZEH+FdZ8asM/GWdqT3sSOeazaw6ao1ExbWMn3XdbY3WdENgaaQpc+TmyPh5qBcD6HDISfRbHzWuHk739njXcsukndOkuUZ6pQkfrWl+p4QXike2S/HmGqyB0aW+aHAkOHYkSdcqE3QU5wFOo7pjP//TfXDWan+v3DVMb15yLDfrvjfoCh7yiMsO7b4nXYh4ojTsnFEo/Rs+68P5zOiK9W+NSNn7FnLGhMKtDe1BIrs1xpFM6YLvzSOkNf1j0vGqKL58la5JmM+IBlelXhmlD1Qcsqiefr3DP9NLT+iooPmm6sPOrMIpXJkVJU5uxmQsKROMaf/nCYTPw/LIjpN1Aw+UOrpcp4yvNf1wJRhs7myHOGYK5GCDHXNLMKaD5t1pDmXF/mePqzZoaxoJqE0XXBOm0OmFzGD0DKMvfvfrv5X9CMOGTr39P6XxgMypSzXI0cdek2uev0TnOU6to9K1rPTRCzBvTQSicfi0UDHGiveFmmJFear5S61Qq00VI2pVilOtKb0axAM72B3VtRqTXlEoDXQHI9EuwgF7QPvXhuotj0oMcHKQLglZMWKaiOR7Z2ZsTp0oP4F0Yd6mJhy+LElQ59WB0Khes6sqtxqTcrpceaXew2FhlorWfY6Uy1Ui9xqfYa64NgR4sYdLPxsEd5gqgXqDLf8vynD7zsaCvPUZhcOqy2mOldewjn1MbgQjxufZS9f4FIB1WSoZpPyVAvv/yEGSKiaeO23POnZe//3nrW7bx6+HEv1kkO1Eq7ug38s8VYixps05BPGqfTRNN8SX1twa5sV9fXlSjzTtIG/4vPJq86YLxj3tQZinFaX+Sydv/oiYZ/9EikhWb/dCPjkF5b9LzC4zJrmVm1Zw6WRHbFNPLrdVJWKkdZOWJj1i4O0PMgSIyKxw1Tz1Hy3mu9QMcKJiTcvpE/0WNeoNc1XL6cIbJuo5VCdhHJec9iyWmLcK/m6rMwXifr0+2Nfq7WT7ZY8GZzmxks800UyU5ep5qi5bjWXGy6Vho+YarY63a0uJ5yasSYeGI3c6soMMK4pdNJ1bnVNyu8hEuNq3PQt3hIfkzmvM9V0NYM12CV3N5hqmqpwq5t0NTNC0lDoxD1udWu6n4vVsPjbReAdpipT5YV5JFvnbmm5x1Qz1Sy32k1Ykt5jxxDkHeo+rsrIF4+w8ZM25pkekJkeNNVitcStHiZUZBvN+tjfrAmHrWh1iBMfi0uzx9jPx/TLTa4ZZX8a6okMv4kdXGsQHMlqgymnTx1DfXKYc+vB56cEo/+q7yw7P5FIGOo5BlVWDGSoFwiTh+/KchOdMR2FyAdQgIlqAn4NUsfxnaLPwCM/w+Zrj/zUmNuPl3bl5fulOFG3F+FU/V2MEv1dhnL9vQ5n6e9NaNTfHoztGz8RSn73zdfj+Z9TTeInJ/DVQ8jTemz2H0Se/zAKNh3EqAMY7e/BuAOY6C89gMn+8gOY4vfmHsBUvzfvAPz+sv2YdgCz5XvuflQdwGIeWr2pdB+WHcTqA6jj2/WbSg9iwwFsfIHFk5KpZ8Lkz0rkYi4vfx4moAqTsIAXfAamYiEvZBFmYzF/LkEdL7cR1az7ZHUSckRZ9SSPdLGw22096/z7Mbr0EDYTDiGgsLHUX1bei63g2+0K5YcQIeyGW7rZ17kvHEZsEzds7EbnQXRV5npzD+FSwpw8W2hlvrRokR8hVBpe4xCulKEL5eqjhM9hV6Wj3Ovoxo2HcKvCHoyTCfobeEZvvn17J2u19+iL3nw9/x42rEi/h9CN++x5/L3sBZ7tMe7KgiZ7c3uwt9LwswyjrBvPlMvgF/hhuS1jrb+81Gt0Y39CQ4fXYWs4R660hj2VTq2Tc4BCTlsbmPzI73V2o3fv0Ze9+XK3qQef29iLl0WPryqIKWT8Qbwm4pMK+L2O8Xm7McZezW4YuXuRm9ONb7ygQSY+3oaJ/LkCDqzE8ahhv57FHq5HLTbgbP7vPDTgKmzEIzgHzzJUX2Avv4zN+B624B2ciz9wj3dxPo7iAipCEy1CM61EC61GK12ArdSONtqJIN2GbcrHM90J8wMsMNB0FBVwGCg0sEX/38SfpL+uAj7AbAO73of5PtS4I/Lz9ye5/QP504Ce9+Hg1qOMOWfa4dyzCUo/4kkwXK+cRC9SsoFzGfVT7O1XxNvvOTyfwDG18bMCbv/+YbzFkPtWZW7OnLzShDfzxbjam3vkyvamob1pJLx59CfagYyAb+9B/t6jr+fOySvzGj34vuCSO/1Y8aAtnp/ZV29XOr3OlxlYjr6mHq9zP37Rjd8kfTjHNd61G8cPHP77Q/ijYKfQm+s1BFl/yREsNwkEClmDKWX8sbgb/7B30B4NrDpvbjfe78fDHIzizwic6ID8/tqPKKMjhlWIYz06EcQO3Iid2IeLcABdjIWLGQuXaN8uhvM/GJcwMTtrJjvrCJZow7+9mD7AJDoqf1aTMLp2wRa7M8AudXuG+OFU9sMDeNAmv7P4meLvoh69hSda43DkzvuZI2z224ejk3opB+gmo39FHh4FXA43rsBxuBKn4BqtbQ7IzeK6cdCmqzHMrLx42trnZtvHed4828ez5Mr2MfOO3oyzxe/iAzL30+hu8vTQ8Unjf1UIQv710Ak9dHJl3mEq2uTN8+aW9dJU4CCVsJi8/VR2iLgY7aV5vKGpSvHHEsJcw5u/n85M6OAUPtA6rJErWwcX6+CyEUDdtGJOwfiCaycYdz6IUROMXloF7EX+WFpTmeAQ1/gCr9lLa8VC6/cefS65UKdM1HCIuFpgkS57ohlyJRNRY2WB1+kt2E9b9tMFvdQiWrbl8INZ3oJDFNKc+WpSmIu7sl69vPUTvM5TT/W6eqkD8Jd783opLvNf9Hyfh1ZB/j7hOsbc9ViNXcwuNyDMKLseN+Ep3IxP4xa8hFvxDdyGb+J2/BJ34DfMJH/FXTQOd9McJuhFuJfXdb/27Eo4jmCMRtdV72P+UaY1ZxJ0W2zcUblBRbkaekcwn5FKS/njPUw4ohGsR84dgsepcMnbEb4SPF7K8BFsrfCXsl1sEFzWTVfU8f015YfoOsKjmFoud4foenl6YzfdrH19Qi9TIpvxTtXHy0+nQPZxjMETDNe9WI4n9MIKkPMBbyialbM4mSicxjospXcSEOZAkKvTg07bGXVlCfToqKmdWiFXNnrySrvpHkG05g0P+6bUm8e0lETv18o1UUgUFj4rT4RZ2pMIfHXlTBzCK6WaV+iB/i03GQZ/Ps1B5RnW/VnOdJ7DBUynbRw+4tin1+JG7hH56zox9Uze/c4hxi7mpb2BN+2lPcPSZGlWcmmlwy6NF3OYHt60jx4dS0+OpU9SDz19kJ7rW5osSIBZ3kv7GJfsjk9pVCYiZ/9SpvC0gmMHejk2HuZM6POc/XD2hC/w0r6IFnxZL2c0VN9y3sfpQxZTwpnQD/EjGzmbmH2YpzD/MHVvGks9B6l3LH2mmz67xs8uKe2hLxyil3iDoaksEerpK3aoL+umV3kpz/claaO1oFcYK69iBl6zp/PLdPSsPd1S7iPEOVmSqYP09dpSz8/8CVOUen5P9lW/zAT+XudFv8HXb3Im+pYtt9StpNKx5VayVJl9/KTdKBAodNM3NDRYyzf797dLT/4ljicvJZnX7DeQ2yXFmE3xM7irdB7N0Pz2xIeH7Ix8EH/u1WLyoMzFxApxZWcrtJ5lC0imlffQDypz/aUc3egnCeB2088lj2Tu7aZfaID00m/AG//3qQt/gGU8yNnuQ+z9hwcpyiWdrejUpKJ+1vTP9t7/e7+khKIP8xiudfviVx7kh9YzynNsOmjUlPrui3Ny/WXjc0vLtJwe+lcvR0vwGo4kXNOfkie8vZsrhT1ck9zH4rm2tsX7oPSkjsOKNh1UOanK3M29uea3e0/nNmkd5d+vcvdkMPSNSUMXsKFdcgZhj55iA9jlL2VzruhRrqdTZruBHbNAnWH3n2+ba4IuAfpT8fTTbk5OO077d6FaZIs5xEKEWjpLy9OkTRynX0YRx1P84mWcoL9lV6nRu/VeFwK7M8Fds8sHhGzJ4WQcQ+UKzc3e/F5OBpLkXFBmj0vlt1UMkdWcLNdy8bOGU+U6JoO1zG/rkoSgE923P+BATmPZelylp1qjtFuN02GCt73noQzWWDvAGkyGS/XjanUmfz+PsWoZt9WqOnWWvqpXG9RGfXWOalTnqfN5Skvfb1VBFbL7hNWF+klUf8Z16w61U11sS7tEXaavrlBXqav11bXqo/wvMfp6daP99GZ1i/30NvvpOepOnjUh7y51r5a/xx53v3pIPaJpw8By9aj6+GIv3laPq704ngJUzvWiV32CutRT+U56DIfV04u9Ko/bn+H2Z9Xzah+8/wdQSwMEFAAACAgAAABBAKdfbkI7AgAA3QMAAC8AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMkUmVzdGFydC5jbGFzc41T32/SUBT+LhRKWRkIzM2p0+lUWmBVZ6LJjNFtqBiEZeAefDEFbma30pK2kPi36DsvvrhsmPjgq4l/lPNcxCVmNdqHe370u9/57j3nfv/x5SuA+1hLIoKoDElFDHGGzL45NA3bdPaMRnufdwKG+EPLsYJHDNGCtqsgAUVGUsUMVAaty4dGp7/HHaPvuUPLt1zHOLCcrrHD/cD0An9l6jBIgdXjDPnapIQIjK2BZwa0ZV3BLNIyMirOCdrlf9KSrO3KTrWxJQTlVOTFtljfHPg8hl9fJIkFXJCxqOIiLjFkz9ZlUHsDO7D6tsW7G+8Y5gsvtL/pW1JxRVRJ1Rr1Z5Vm6832k1fNiiiyrOIarjMoHbfXNz3ecgVTGI9WFfgbKm7iFuntWc6AjqKHY8OSDBuh4Np/N2Jd26VebLpd6kW6Zjm8Pui1udcy2zZlUs3A7By8NPvTeMbyG3aXfr816baK4bXDxL9mSDbdgdfhT60J8W8dqwLNkKhT/Nz1aTDUquNwb9M2fZ/TbchTJG5TayOikciIaSMvI/o8yYDGtQAaQPJGiEIie0//DKYXjyGXvkE5RGqEVOkI2Tzmxpiv6+VDXB7j6gfI5RHiFBwj+2nCptN6HmJwNGLSoaCIJZSwhjJ5QAXSCXLinSRkLNAKVMk5QRrSaY5WMLInRPhnNjK1IMryVPQD8e7IzpX0I8hjrBRJ2nvI0ghS9OOpqjjBQTdRnJw4kntMzxCrk98GpYWdxR2ySQImyL+LxZ9QSwMEFAAACAgAAABBAJY5xIajCgAABRcAACcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMuY2xhc3O1WAl4FOUZfv/NZmezGUjYhGMRYSERcuFqFbRJRElINJgDSQgGWnWyO5ss2eysu7OR1B5We9hb7SX2xrbYU8EQEmjVamtba629bfu0tWrvy94tKvT9ZyfJLplI2j4lPDP/8V3/973f93+zj5w4eh+AC0S1Dy4UKHCrKIRHoHSPNqKF4lpiINTVv0cPmwKexlgiZm4SKKiq7lXgFVhkEWXMWDx0mZYe7NCSPigoKEIxVAULVCxEicDqiD4SCicH9EQomTJGYumYkQgNxRKR0HY9bWopMy2gpPXUiJ7iqKR9RigFNihYlKeoJ6XrlqLSrKJyFYulloUJbVhPN402xzNpU0/JraUqlsktNa6lzSldcmO5ijPkhk9utKRSRspaPlPFSqyiMclULEEZNL3dyfZUJhHaliVpKMZqrFFQoaJSum1BnvECheG4rqWKsRbrFFSpqEaNQPkMUbMRj9O5lCrgjVGgZhrUu6SqOscNbfY6ldVhvYKzVYRwjoB/NgmNH9TSnfpe0wrTLsnxEhXn4XwBd8JaLp+SnRNcenmjwCqnw9Jrph7qls8ibMCFKl4qXaeEjUSCnD40oFHBRSo24WKB4Jyxbs7S85jhbIQY62DVKcGuPmUuvbtZRROaCb9kxtwcj/PYs7h6pWUtKlqtoNqWMah+QvsyFW3YSnYtHNaT1L+lyjGoeYDMMySaSVgRCjXFeIh0ZtgOe7uKDnTSFVEj1aKFBwXWVJ2GrbpX4nabzLFmKWK7im7pNk/YSI52ReXSDhW92MmlIX20W6e9i/KwwCUq75Nw2pUHN24oeFle4nabBOmAFHqViqtxDSExICWurZoNAAdMyND2qwgjQkZNer6WpoSN4VBUkwHcOxwP7dHCQ2meMaKZWr/04FbOOo2ITu4oBhQMqohhj8C6efIRpknNpC8vyjUye5KG+Wv3guZ6JHYzaR9TO6HCgJWPg3p4SMB8ERDYSG2YrX/e6rOsZmxYD23JMDEpm7GXkUipSMtIeFL6sDGiK8gIlFnUMSPU1tWyV4KU5AquE1g2YyM1D1PVdj2aSWtxH0bxCgXXq3glXuVE15MyMv1xXcI+MhILc1Cd68+ewZRxnUaCvLjbp5RmvkbFDXgt486kE7jQATDzhNBu3KTidXg9LdGvzWhxZv1iJ/jt8kPgjSpuxpsElg5rQzrDENbMnTFzUKaPqSXkPbHWERUOR3gL3qrgbSrejnfMUdhyqjhxYZX8U2ybkt/rxa1MczIkOPfinTxMVIvF9YjMxHereA/eK+AyogIb/hNPTSe0zLR9Ku7A+2iJVXAt/M8XbY4O6MMHVHxQOt7LgmhqsURaqvmwio9INYo8QCZFAN5JbJy2IFbaAxnQj6n4uLx+lFi6ZThpjsqr8y4Vn8AnWZDauzovbenuuXrb5h3dLbxsnDLBh/34tIrP4LMCxbF0Vzyip3oGtYQsME70jtm0q4hS7lFxUKotTGqZtC7l3itr65hAk7OkeR/UKtUNGFdxRCJoQSq73GqF3c9eaVJi9egpuTFVJ+aD0SJ8Dp9XcJ+K+/HAVItjETQZBrsGusPds30HnVjWPmuP3A/iIQVfVPElyV0x99XdPHUd8m6wT9GVaM1G30cbbpKiviLR91XerU52PoivqXhUbnuybZofBXhMxTfwOF2vJZPxUeZYleOd2WoPrKryLRXfxnfY4xHZLCx6W3Rzf1qXedc8Z97MIc6h2EjMf0/F9yXmC7RIRMEPZnWOzDYfnkBBIbL/fD78BD9V8KSKn+GpqZYqDzQCRUa0W2cSRViAllZtrXZClkyCZ1T8XKLRs61le1vXFin6lyp+JeVSREcswSNTRFF3bCDBiynFLG/Jb2UaHbB02ntqU4NA6+nl5JUcB4JNlqDO/8GgWTkkBW6Yp2X5pghUOt/Qub13dS9TpNlqGkraYwm9MzPcz0qiZS++KFtrg5doILcpm+m3Le4F7GvDQzTLZmp0pm10NCWnM6bFUtxSx6IjP5b+MXXL51+/Cv6VtzF9/bONnR6nFTwvsHKGqk2ePpVJmnokh6Ekrg33R7TK7LkrzxWodypN8ygU1llOEcd6XzH33Tt9k/G2aQzH7e9EX7eRSYX11ph07YIpdJwtOVj4Oznv0GXEmBOlrGtm2kxpyQ7dHDQi6RKPUHzCK4oU4VNFsVDZXc9ojyVGjCE91G6ZSA4tqknDWYaKh3Nnj+aabDNlFVymJSJxPV3ZbhhDmaRTrzcHY89oUv/vNrMqX5y3evZuM1vvbn4aNpSKheyj59dg9JYoopSNr1ik4gWcKMUJOrTcJxaLJYrgd/HNYhlTbJau7NmznVfrlBNv//870Sbf/eJN5akO8YrlzIspXAWNaHDm0y94nRYz64NE0Ap+xk+vB0V90L4E9UhdsF8Py8YhKEpxDR20SnosqOIkASnYj6ptZEs1x7V0WhZuxValiLMEzpqXTxSxLi91nUhZq7LEOJeXiIu3koKAvEk4Wi7bKr798pcJ670QJbTs1xy78BvOF+fMf8v5spz57zg/I2f+e0rmjY0/8PlHrkR5j0t9G2uOQNQcg9J3BEWH4eOwlEP/YZTNrC6ZGQZqag9jxUFyCjzL50rKBc6HmzaWIEirV+MsVOAcfpZvwEbO/oQ/U5PUeRPfbr5ba8ZQNokgm75J0J8ddZOoFdiHEAcsXg9gQydJfOvHcMEE6idxiQscb6k5ikuBSVzuwoGTjx20zvWs5SkPn/UoYtdWgUach4vk7wZowRb8hTv07PMoVVB3nIZm3fFXmm/gb1nDxP10TBHXn6npq3c/KD0gLTyCrg5pxgSu6Ay4HzqA4vpCvgOF99PMHkFDrmShdQfctvV3yZFl/u76wvWBwkm83MVJwzi0ek/d9Lwvy6cEFJvvHDmy+bw1OYwBb8AT8I5D9w/xUTuO4QMnH6VFAUlyrQs7D+Dcek/AM4G9Ulx2Rwp7dQHGceMdDOEYVgSUo3iDdNubpdt6DjIEhVhhQWoVKq33VtyNQzDt94jt1iaU8nk5qduxCB0EZifWoYtUV2AXtuNGdONO9JCnj1w7MIZeHMNOPI4r8SQpnuYHg3S/Bu9JqilUUKywLyJgXBAK/n6SI3d2UcFq/geelz8e1p3ABQp2K4haIdt4ksD35NJxmftSxj+PY/1xijtONW6G9DmO+bFv4+0p4kKi8zb/Lf7bJvCu9RO4fRLvd7HfdR/k5EP1hXTQkjrb3/vpy8JxfHQfKgKeh3FVwHMIBwLucXxqH66wCbNeb5b7fgbHM4a7bYqQRXEM+/sC7oDnCA5ZYdhZWzeOwzIMBMBRTNhxmMFuDXx8Xo1yXEMca6hGP2tBmC6OQOff9czUGzCAWxGznLkQ7vIX5M9u9M/+slrr5B7KMvFcqUvWezu/B5jfBTK/D+FY3Ri+MI6H96GWoy/7byE29mGVhDjnjxzF16VV3yyQ2GRCfpdHnLFvCWS/vInBvxhrcQlC2My8brJsKYDYwJuGJdNWGpSR5dt7DE+wXPzwnuky4bHWL4FXCGssqUNWAQLKyvGjCfz4XjxtDX5xLw7M1BefRbSc6bkCbiHHLlEg3Ha89wtp3RrueFAgFogS4RdlECJgPc+wVs8UK8VqscaqoC5+JhaLCiwXlWKtqELg31BLAwQUAAAICAAAAEEACbhQnnsYAAB/OAAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TY2hlbWFzLmNsYXNztVsJfFTV1f+fN5O8yeQBYQJCRGWACMkkIcqqQRAMASMkIGERVOCReUkGJjNxZgJErfvaVmtXhbrV2qa2tFULAwmfSxelWqtW7d6qtbZ2sa22apWCfOfc9zKTSSYLfl9//PLmvfvuPffs53/uDE9/2P0ogLnajV5ocOlwG8hBLqFgq7ndrAybkebKFVu2Wo0JQu5ZoUgosYDgKildq8NDGK0mtSdC4cpzzXhLndnmhQ5XHvJh6BhhYCRGEfxBa3tlY1uzFalsi0W3h+KhaKRyWygSrGxobLFazTghj28at8XbW/l+1PI0VaY4T6iNNuATUp7tVkyWx/MwBmN1nGBgnIxPzLZFPGEmrMoGuRL0uL2XUCsycKKsyt1hRhJWUGidZOBkGRods5qsmBVptIIOcyLRRFGKn+Ar6cNb6VqhN9nAFMVd0GoMmzErmI9TMVXHNAMlsmxExiLet609sSgcllkBA2Uo56HtZrjdYunHl5T22qM6Gg6z7lmaeT4203QDlTiN4E5YcTaIP2NuU3tEzaxcyRyEGlnqefmYgZk6ZhmYjTmEMdkIM9sxqzW63aptIkwqGZxg6QZR1hkGzhR5R9o6XWU1h+KJWIcH85i1VjMUEcnmG1iAs9lZmi1mdapDuJdDzSvtP6RjEWHywMasiQTboqFIQrRebWAxaph9yxkkFC8feinvsXQAh7F90oqxk3mxBLVi9fMI00qGQ9Z2heUG6lDP9owrMqzRrGt77aT8e6WB87FKPDIWSsgyf9ZlsfZI5To1Q61abWAN1vKqmNUWjSUGW7VKzWDZL+gXtQ1Wwot1cHlwIQdiZbxdmYL9Ph8Xiw03Eub3tl5DIhaKNLP1GqOtlU1mnLnZ2Rqu3GpyAPNuQTNhbhHxzuOn+mjQmufFZpg6thhoRJDVOcx1bFmR1ExEWR8nZLh6rTPODt6EZh0tBkLYyvHZfwpHfosZr7d2JlTe2iArwgZawY7vjqjhMSVZPFGYbjNwCZhCrhlfnWWmo4h8JNCuY7uBHdiZEewN4vkuM8hCj83m/xs8uJQAiZbLDXwMVxDyOTXUNi3aErfEn8/IsmqYcXQVoTDNyaJYzOxYzlHqxZVwiWmvNXAdrid4UwmPk09xVjunyQgFlvdGMedNHP+Zb3R8nBAYJBOrbFG8qmfDPNyMTxq4BbeykZzEzlz3YqGW03OzcvabcZuBT+MzksjbnXrk68+sSPY5A5/HF9hqCTOmcs8ZWaQaUM6+1O4wsAu72Rd7KlSfXDbwatFTex4W4i4DdwvnrvZY2It78SUd9wnVLxNOGVhbEgaSey4c3OCpzU7FVwx8VXzIxT6k42sZNdyeJrO+buAb4qf5jdFIgnN1fJnVoeObA5Tp3pbLwx58W9zmQSadzSseNvAd7CVo0Saplf08x4Mkv6ya7kUnDhjoQjf7H+8QS8TXhRItfaKkR7McJf9DyNlYddH0Kln5qIHHxL4GZ72w2WgtCcXErzvxXQPfw/fZQziLWDtXMA85JbW1pbXy7gkDT+IQ5zf2nrgiLDmF3/bf0AfCUwaelj3GtZrbrOpohIufcMh3zG4kERdFPmPgx4KUchrDlhkTX3nOwPP4iVSknSyu2mN0hhY4IXBovpiRglfHLEul4BfwUyk4PyMUlWSHAKVrZd9fGPil7JK7zerghZJ+fm3gN/gtSxezxKSMLQYhskFWvGLgVcmYeihe09qW6JAxU2T4vYHX8QeWShyAg2fmgMGTkqjPY+laH0PJNwSq/Ilwfvbi2Rv+9SMwFKhJYKYPLvzVwJv4G/s7FzhCeNgbDSJK6RBlt3iRrUQv/oG3dLxt4J/41wBhLKuqW3gvrmS5QStsCQydlRUHDb6cd3sX7+n4t4H38cEgu61zwENuo7Pt7GzGG2Iz2z/+Y+CIZIlcGxvK0IcGjsmQpydxsLsQGaSRi/2Ii3obQ1+Jqv57buB+gXJ6KlIoWlm7omZno9UmutRJZ9SbZooJtUYFsDS1x82wl/LIq1O+wRuNGET0VQ4CcjeZIXb+wOApP7W5Qm17aJRBBZKhRygpEqEtoXAo0SHy+QwqpDEsX8y6pF2B7sUfBQtFGM845rYhEYt1gkHjJAPmtZodtu49VMRYK9Fi+WMOpPYHo1bcH4km/C3mdssvr5w+hu/NhD+U8Kv6zY9Rf4eVmC6EJxh0Ep3MIWzuMCWEpw2v/nHYuok7nTeJW5Z7/g/RlDFynIo5jgCkyQZNoWJx95ilerwlgws6/HDLp6kGTaMSLjKOXy+3tlvhYatyg5AIGFQmyMHNHtXiQw5VSFHZ7aFKHlu5omG1TDrdoBk0U/yWtUEwh0U/m0zDBeMe3MLQluYIcxvl7gyDzqQq8ZZ4bcQGybU+rmtnMbc0X2pytiKZR2fTQp0WGXQOVTMkGjwui1e0J5hBacOrz11Uv7RmMSG7g/Vfw/VYpwofPLREfJN7t1s+mm/+Fz1ROkU6T5lvmEJ9RDOvFZ9ZblAd1QvwEEhKqMnmNMcr7VoPrZS2VenPg+vyqYFW67SGIR1xizkuXSc5L1lmq2zEH4TpgyDU/vPZmnl0AWMDWk+IlQzbbYc9cSjwwGJdaNBFchziMcPhOjPR2MIAkTYatIk2SyMiBzECHoc6skjBRS9tkVhpJFRlsURtlqFsvQYnbsugJkncbk74XAwYELuW1nCaWEIBH9u9wkOcgvSg1WS2hxMeYtDjyyhYKkmJMG0GXaKqNxctMxz3wcBTPoyghERQOyH6/5TdjydGdhi0U2Xr9ja2Gjd/99KlBl1Gl/NQ3aKVK2tWESqGMrNthjqzrY27Qi9dQVfqdJVBV9M1hLLjWMsNjF000iFAmFFy3HVcwMN1Bq3EZ7x0A92o003cg9HNHBXHR4iwdphN6nEy6KFPSI+lbLq6o80Shm8x6FZBO+4EDwjftxn0aeIBj5xLykkBofojoxxFwDn3ySduxm+hzw/Q2dV66Xa6Q6ddBu2WEjS6X+cvZ0CRxFoJSR9GUoWXcukuSbZ3D0ByrcTRvQZ9SSGrFjO+hPGgFZTDY158P31Fp68a1Cn+UnFc0jA1Mxi0NeuhByRIzVY5wqBvGPQAPuPBp0WV3xL7fzt7Tq79CDDxdnpIEtPDqlvtnTZ6jkY8xA23a+Wa1R4q4O6Q9kvCPtAH+g91dJQ6z5Zc023QQeKO2x23BJJs/siQZIiDz+JFkfgOFcaP0mM6PW7Qd+l7A0CJ/suYv+ZoNChQf9g7+VAgSfQJzjiLa5bXrK6RrQ8Z9ENxPncja9wF3P+y+O2PDHqGfqw6aobXMUbYhClDnI5JA+nDaLwhZJ836Cdydqi3WvG42cxx5qa7PPQSQSv3S47+mUE/p1/wvlujIc7kC3sTZyAaa5CGI9KYARXUoeaWsJW9DvnYxfECXD4U4ik59HjFhzECncZK9j+BKvKYr98Z9Br9nrfdEg1ynB8HcKQ/cIMUim/qKTlhS+DjGwb9SQ4S8sz4OdFo2DIjHvoLh60jNteecRJ5efQ3g/4uxY07Su7sOJzH2wy9bdA/6V8CPRJmop3VTLVigHcNek+me+JWwqlrm6lN3nxg0GGBPx67SZKz+nw6wp04Hc1+gtnvfEKnY4MevTW0WY1e+lAjQ9M0l/I0y7b/4GvU1yN7tBxDy9V0OTZ2jnFpg67lEU4aqFguU9g/r37F6k1LVqypZ3A8ouekSaU+9kr6HJesVTVLalbV1FfXbKq5oLZhdQOvaQg1R1ht0njXZMbyWcNs/Xuf8M1bMI8zx9B0+o3IujnHs64nfcnC4KB6levAhxbOtyFDfe9RyhDWXa3S+KjloYhV3966xYqtllhiZfMejduYZefZmzoeiOva+J5Ti8yDA8KpfU/2sggs0q0axpn6WUNaJn1qrohyWmqMRhpDwm7Gl5K2g6fB66DMycQLhwyYrEuHSX3go/chl84dOtsOoPFRYbN1S9Asts/ciuems0KfI8vMnp0RhbOwd89fzI1CQeZ48WxC83+hdcnOVN/NZ/UfmklYN7wqfdxdIbuXs1nK44pnZBs8nWA4gxFrR/FpEiBD5xsR0NsQbY/JMb44s+G0H9OFd5aUa0qCG0izrc5KtESD8VG52ulebYY2U9dmGdpsja0zOS1mKLI9us2qXK744BVmk9mYiMa4zuW39n56pre2nEX2BueakWDYihcvj0a3tbcNDnQyFgq4/mgv7S0HX1va/201d68NnPzmFWAna+VMroJalaGVaeUFWjkPzPdqC7SzdW0h96baIo6BfhRsiexvN5b0qOaO/75qnOlDfLHVV0yPVs3YiWiUrtWIrEsMLaBNLkB3AXJ57DwZW2ZopXSUn+rkqd7QpmklHm0ldxZU2fPLEaYuv57waNxvTmBX9Tsv/GYTh0XqiTzaakZvzVbCb/plUzl60dYZ2lSqZ+2ul6cNhlasnerRLiJcJEez9m847KPaFJ1yP+st/ehn/++Iq5Ncm5Hp/tVRv33K7g8lqvw2MvX3YphZ2SjfzHOoNYWa5XEzYUxG5890E1HF5hZhrNHQptDJHo0DqjrjiJi52dESamzxD3zIPN2/KBiUg2We7pw1e7RmRi/ZCTWp/sqjhTiQ0zwzI9uEkbChTdImezSul4vNlBKiTcxvmlaIdbBY5Wr7ULtJvtAr90dj/m2W1cZjobjf+dLXo7URinrrpjL9g50tHR6NEbf3bGfyfNYUo6/xlY4YlaGgLOhZy2+3c5aqzFBk+vXZfLMlGrfmJ2LtlkfbSajNUNqOaHs46LfBrDIcTfdXR7lVaEz0OqcXKUKJuD9jk+ke7VJOSamfWlQSJ77aSMSKVYfNeFywZl6q3uvaFczlsM5ZGHL23OipE9dcu/nRtWuZzLBCW9euZ3g8+FSma0/GaciHBtI88OJEzUv/4vt8AJpm8POI9DM9BZ/87oqfR6r3o/h5Sp/nxajhe5/8iEZ9no9V6nMN1qrPkb3mF/Czr9fzaEzgzxzNxyOFDJndkH/AzYH9oMBB6Ov3I28fvOnbgkDZXhTuw3g1xPcT9uOUfZgU2Kv+xnehWIM8dKGU0I0KoAuna1gn6+b6qrpwlobHsXAfzgnwtHMOQadOjDyIJevlcT/O3YdlgfJ9WBGo2IeGhxSbY/g6A4b8nIvZC7AA5ayWSkxmVZ7O/xbw21WYiSBm4QrMxrWYg5swVxvLK06HdgxtcOvI1zFGx7s65YH46RhrP3NUU09LQPKdNFyiEYTYUqKR2QexjjWwfnnAtyGJi5LYVFfeBXaWXZjAN9uIhdpcX1aRRLQLcZa389hrZQ+muB8J7kgwDx6cxXzOV5yNhHYUPh0JHU2H4ddO4DE3G2KcY5wiCPXdtmnwEnTk8OdtrCZvma+jC5e5cAjbD+JK5uvqukBZEtd04QZCfYXDWEWFw9jNVe4i91584hDGlQfK5PZTB/DZJG7vwhcVq88rormPQFvvEuOVKTM1rHeLTfbizob1OeUNB3BPF+53sSllsmPIzrSMJyKXr9VsncUYx045h1W5BktxDWqVvD64j2KyjhtZ3srD0A6zFTX5SQ2vFwlr+Unjz2KHgwc0luGENDuPY89efKsTuQfwUHrXXNYSUKd20KH5z+ENHAWeyOr+PL7gKHAjq0/Izyrz7Uti/y4YZb6Dvo4kHnkw4IycGHAFCqrcSTzu3pzED8q68UOgE+5ehvQqGqtYmAa1pQcu38SFOs8ibYJ2kuM1b/FeOn/uZu4LuvAjQiCJZ+sO4oX1ZfvxUn2FHSE/Jw6OX7EF2FAvE5v6xADf/U5Gld06K8qTeK3z2O97FoodA+Xd+KNE1Z95YZFbza/KKcpxjF4qd/bqqlzeZkVRbqAot8jdjb8AB/D3JN5hg7+YDqypyOPrBXxdzy65gU13IabhIjbcxZxLNmIzNjHZzUra8WLCacplExOPYlKP81b2c96TWU+v4w+OPh7md+IcF5azKQ9rLKn7obTDilQO95PkzvHZHHbVHNtVyyuUHn4dKKtgAkc1+VVMJ0ZViX82sEMnyfMQb3g2lqGek5j9mesIeIoyRZCTrsVvmvndVk6VLVjJwb0B25Rgo5GTf0Sin4WZVq9r4/L7SXQK52ONXLaz0i/ZE7z8OUuSXto/aWQ9y0WjRaRDOEmxl6SxuzBa3RbS+CSd2MnQYDdOEeNwIAcqWIBuOoWtQ5OUdfC7iidhsKxJOnUXdDd7oGsOa+MAlXZTOcD5pypX6EvqLAgU0nR5JVo4rUovyi2kWUmanaS5czxF+iGsHOvppnlAVZ7a8CD+sf5hWlCUV5TXTYuBgNqdS8h+Old272F5N8aMzdmFUUXuJzn/Kx0v68TSnEfQud5VSCs4ORTS+Q0HaFUR79lN69glaYOYdoptFN3m4wBdPNYj/AkbJjNPwbTvrYUoP8Lqj7JvtaEEl3DaiKEKcU4dO9lAHXy9FLfhMtyFy3EfPoZvcIp/HlfiTVxF+biaCnENnYzraCqup9P4fiZuUiadC+9RzOHI1OmGUwzXQjrKMEjH5uX8dxQX85W4MlQjR2X9TrJnMmcpw7PBp1GJk53uZAeW/LuG9d3M8oS6aSvbn3VeX3EIeYW0rRMjKgqpVXSPqDhAeZKiu1VZXMH6K++mmKibP+Ni6+2s7R7r7umTRD/J+eUW1satnEJv48T4KazGrUqqscg5gpOY+Vrm9whK+MqiZfBcSGMcJ72Bxzz85r2HqSNJH6srZ7tl5lO6NknXF9LH+4x+kkfX8ezzk/Sp+qyBen/vQE3FKbtljqozBuecJH22E/lqIElfmKOP1XfDLxsV5arkvhu+g5S7Xpzni+J+dz4mMyQsGmTxPbvS7+9Lv8+hBzkuvlxIX2PK9HXF/h61v7qdNVZP0jc5w11Qnk7aS9jBwKVA52IwG7djPu5QSW0r83A9vshPd3I6uYvL6d14FvfgOdyLX+FLnL7uw9/wZbyN+/EOvqIMMAP6h6hlT9Hpfk4XR3G6jpvZCkvpCKbQxNxjONWBFZ32pEyPku92HI961gFbl0mRKHMdoAedmn5R7wI4SeUT8TGJ9lE90c46OK2uE2Mdb7QTg3hjXfmTmKAolqcSgSLtVO4Cx8x0Oxsl7XeTlaN8nRW1hxPmN1GMb+FMfJvhyoOcLB9mVe1V4hch5yjXbRZtGTvhB3AdwWi+OYwJGT74HoekLeXZHDWCfSby3ssK6Tup0CmkfeUHKJmkriQ9sk5yAvWCSgc4ErqYk+4Msoep3iE7m8dkXpFNdrqtg+8D5f0I2iX7EU4wj2ZY4p+cEezy9ACPSWybNrEfCDHWZVc9a/nJQnrqXiwWKzztlF96tnf5fVnCYdRBcq/n2c/tpxceE68tpBeL3Afop91cKZTvVvQw1Vvf30MBvs+S/gCT8ASD2SfZVQ9x/X2aq+6P0iBxiU6Pcqk9jDH9qtJE1soz9GNbEGplnXBVwmMCGPbTr+oCKb3YoDWFDe/uwYabuYja5YMzdTf9umdmL0gRTUGKzVW5XLE40NmIVTrHOK8p4oD7zS54fB2d8Bbp3fRboJteTtHxFHkcOsVy59DJKy/inLnHTpY9iPkXncdu6Ty2qVfk2uDkWVbWc9xKPM/1+idcxV/kuHwJ+/FTbjB+xpb9uVJVGzyc4m1IchQB9kq+OcZw2+OEo3pjD6trp4P4O49x0h14kqvnDedbg4ffR+ADQa9aP2P42Rh1KRe90onvRRku+krKRffSq/VcMF5XMfrHXQKJpHDy0J/tutlNf5V6+Wbaa2wo8xuMwW+5c3sFpXiVE9JrnNBexUK87iBSzkSlzHsvZ/fK76ocHDyZAbNAZm9AReI/gAdToWKD6Tc4OBYw8rPFKGMaEkCFthjNZZRiv+/Cv2YE6wwuxTaJVU58CbJfVsZgjrpUR0JvjabP3asSW74AjB6avaH2W9z3va0EM6AdwQQOhaUZwhVocmDiCLdA/ksWf04oK1c4kWuIKJU1fs/ufrXWZvoJRZx7g6KFxLSmpDLXRKYktHSu2Ul656E+wt7WiwWvnGo5LEx1lo0M8KrZspTN++89fVZfzVtNTblK5lbv993qigxpp2k9mKSKF4mHjS57EnmBck5R7wREu++nPcbOpglWZjvnmu1KVhfIm0GxlDNhNkb+05eRTRnLAim1L3XULtBvfLlTYD48IPof4VhiIPVvVCzlwnUy4xhWZJlW7hA92XHUnMBezd1XfzM441UoUtO1SlUvirTTeGyudoY2TzuL557jPC/Wlqq7c7Va/rPvlvOfzFmhruera4Pzbo0za652Aa+UNxeq68XqusmZZToUgurapK4tzrqtzrpWdY2q6yXqGlfXdnXdoa4d2mXMfYD972bs0S5nKT6Gd7Urc+XXgnnaVQuL6FEs0a7m8Wu067QbUPS/UEsDBBQAAAgIAAAAQQCaMIp83QMAAF8HAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3ONVN1zE1UU/9007W7D9it8VqCsmpY0lEZEBS1gS7Q0NS2VxCIfCjeb23Sbzd7M3k2AP8PxRZ90fOGFB5yRMFNm8N0/yvHcTYbWGjUPe7/2/H7n3N859/zx5+5rAJdQSSCGAQNxC4MYYhjf4S2e9bhfzd4s7wgnZBi64vpueI1hID27OQwTwwYSFg7BYpipiFbWaVSFn20EsuUqV/rZmutXskURtESQWvLVIxEQiQp52FQMLK8pRi2MYZwhXpaVJwyzBUfWs1tchSJ4XPeyO9ypKWKq8JCXNdsq7dZlRSyYSDIkRBDI4IFDBwkcwVEDxywcxwmGs33ykOcGD7cZrqYLezcuhoHrVxf6j0Z7f8vCSZxiGOQq74eRSnkTUwxGXSjFqyJJQtsW3sY7DMfrvCZy0nd4eNsNt2lFuvgh6XI0nZ/9ZyjaQcrCNGZIQq5K4jF5mOkZcw+sibSFWWQI66obUlai6O6amGM4nZNBQPm1w21he7Lq+rbcoo2r7FVZNjHPkNxv0uJeUygD7zGc2Es6CVUnZW6Jrabinvb4voUpXGQ4ku4Z0of4yMAlC5e1zfhBA1JR0aJh4hMK9f58ysQVBmjYNQufYpFyH4iGxx2x5HkMl3so0Zc2STBc1zlZTCCLz3Txf65z0AO8yXA+ne+7JLR9PBeV2FjB9cV6s14WQYmXPToZKYYEXOON7j7udGqxGuUmQ5L1954WSIeibAaOWHY1z6HO33kdPYO5LlS4IlVo4EuGM/9DSWm4LmVIuvPGmgi3ZUWNDaGUwFfYNHBbi/Q1Q2pPGNdvyZro6tOp5WXuhDKgh/zDfgW7hh3SFe5XPKFSBSlrzUaPLP0bsPSkIXqY3ysc7FR/y3OXIsc9r+iGum/cZZjWhayiW9s8ElLZj+gZ2iul0obd6VA2M3GfUsLmbcZg5X1fBDmPKyXokQ515DfwkMj6uqiBMsPUf5sSb8cYF+gBxahdxDCh+yutJnSfpHkw+papbG/Q6qJu2jSPZV6CZU6+gJGZe4GRX+mIYYXGJOI0PqSRYxhljMKhPbWCfQT0sDCe+Q3GBJv7BUb8KeIDzyLnmmEo+r+FfOQ4Nrqot6s41SWY7hKMEMFIcqKNw21MPnvjv4Ou0UfNoAuZ70KORZDTBNHOd3EGaOPd5wewksYvUOhiGzoGmpcybZz9EYOZ553Av/spioBW3/8MM3nuKQaT5wuvkL1Dhhfa+CD5cXKhjavndrEEvETu9zcXHI0UDEmeJt2mFV10GPHhw/Elg/pNHGuR6TpuRvMGbkWgGIoU051ovIdvIq1jlLYNfItJPCC9HUz+BVBLAwQUAAAICAAAAEEAY50T3DIRAABsJgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TZXJ2ZXIuY2xhc3O1Wgl8VFe5/3/Z7mRyoJAATShLSgOdJIQBKlvCmhBgIIHIhLCJ9GbmJhkyuXc6cydApXRvLdrVSkt9drEqPm2VUkgmwZZqK/XVuu/VPvelrlVRn8or7ztnZpJJMhNSf7+XH7+7nPt93/n25QyvvNX/PIAl9HcnspCtIUcgF3mECfv0bt0d1M1295bWfYbPJuQtD5gBeyUh21Xekg8H8jU4BQogCDP9RrfbF2o3THcobHUHIgHLdHcGTL/ba4S7jTDBYZj+kBUwmVBZQzroiK3bhrs+AVWTj/G4TMMEgYkoJMy6NAozFg0HCYUNg7x77XDAbK9xYBIhy13mwBQCnChGiYapAldg2hBR4+AEZ9gIBXWfsSbI9Ja6RhIcuVI+cknqiEWYSZiovkXtQNDdHDaMRj3kxAxkF7LqZwlchTLWru7zGSEWYn5iOwXNkEnK6r0tavpsKXptoM4yI9EuI1xTgDm4WoNLoBwVhHFDsAlamxWu130drEPXJSjFzTpXoArzmCNfMGBItU6No5mG7e6w7ZB7A1/q1LcaJ+ZjgYaFAtfgHYTiTICsUtPYXxsNBP3SGcpc5RlpliWgWH2LsUTDUoFlqCaUZkRoMcLSHdjHNjQ3N+1dsHcBy5qZfgKc9bYcKzSsFFiF1aPRH2Bb607utM51afpjEDEX8T+nE2tRr2GdwHpsYBdWmHagy3CvjYZ1W+2Zb7V5DZ9l+iOEy10bE+SHACmZNgpsQgNhPMOaHLnNDGFF7UFHHooyJkuMx2aBLTIQx9vhaMSO2FbYWBcIGhreSRCKQsByyxUnmuCVWaSZMDlN6JS3ONnJWgS2YwebTJFTQVeRAE7QSTB2QHEWiQTdXm8De6ptHLCVmLsEduNd7Fj8LbFOWOnKjDQGQTW8m1CU5MKzpf6AjEnWkoZrCXPUh4jhi4YD9kH3esM0wnrQm3hPgW3lSBjMVz6rq4vjbKvRFo3owUIQ/AIG2tiKXXqnwez5dHt7wO6QcWjrps32nZNOcSOXnNDhlcoICOxDJyG3VUpCmDZKgNVIC3UJmLA4yI0DgYjckZP6LpkYrxMIIyJ9XQ9GjS1tw3iJF4N0vBRyAfE70Y39Gg4IHMT1hCuHGqNZ2rpRN/V2I7xO97EPHWR1txv2WqNNjwbtNcF2i1XZ0UWY5EorbjcOCdyAw4QCRvMoffkMwpKM+hp19xrpijcJ3IxbWHeBSJPBW08c7oe7JNRtArfjDoay2hSUK623DnrHJuOgVwYJ+9R7ufbsrnPiCN6n4f2S/7sJU9KDjwyD3XUZSUt93CtwH+4n5MjiTLjClQm4vMWBD7Cdmxu8TnwQRzU8JFl5OJG104UMYd4Y9JoSYpKhRwQ+hP/gssoGSlU5+9RMV/nuUYxSI/l6VMrzGGG7azgoS5IEHJXKMAWo+DS26qbf6lLJpwlPCHwET7Lz21aTbnNlnDIQLqz1Nta6W64zPx/DxzUcF/gE/jOZGAZApHVYKBE2dD83CrUHbfla7EpHqXx3bT4+hac0PC3waXwmERoKytehhyMsiJd92a+H/XXxd6bl9Hi37F26dNEyWdGmNozASEDWyLh9Rqbck1LHu2szQ0onOMVeUiX/auvXezaX1tVvbfas89Staa5Xq5JYj0AvYpyduYTYesCMDDqW8gRJzmtcFzU4+Dg+HOhnx9q4ySt9/LPSq54jzM2cwtJ58hGcFXgBn2NPDlo6p7Cpg3HgMUNRm0kYepcMhxYNLw70Gkk1bwkZ5haVf6XVviBwDi9zteKuIwU7pXAPMc/uhkzEkiwP48KB/+JUsGPeovnLnPgSXtXwZSn2Vwizh0roM8Ksfb4E2gKc5o2BtFczBvVkQK6RW35N4Ov4BifKdlWGbCMFjs1VlV57qb1knRUMGr5E2/AtfFvDdwS+i+8xzXRA7A0BW+5khVMCRgF5EutM5zX8QMMPBV6XxaVwJAgXlg49spmThYT9kcCP8RM2uamyzdCknyg1Gn5GmDG6YqT7/ELgl/gV04oErjdUPfMUIhtvyFr7G9mKeNJWlCP4ncDv8QcObw6QFJr1pi3ttChj95+RG5Vl3sSfNPxZ4C9ymipKYwv2H1/QinAH9dckgNqjuSNs7ddbZSN1Hn8X+B/8g5t63e/3RkOhsBGJGP7BLDMUgzcuRA7+JUWe5sT/4i0NF3k6I0r2aDJhbtvqkc0982Abg0NBGj9MANc4KZtyNMrlJp9YmJKRjcVWmQsibMFrXENR03UhCeCU7tJBDkH55GTnaPY01m/Zxq3jpLTtLQkap9F4QZfRhIEcOgpxpmgn299lY25/h3PoIG58hSpypl3VfDBkOIgHygl6KBSUFpdj1L6IZUr2pgi6nIpZwR1cFiQDnrczPl6CjalMd42aE500jaZrNEPQTCrlbmQUbMt/sCnaGgxEOlQRzjMtuUSoTNsjpkWryadZdJVGZYJm0xwOx8zT+MaITBV5jWuamuq3ch5q4PbX3aZHOP4PdAXd+3RfJ0O4/bqtt8rzgXiU86Qakg0AuahcowpBlbIHrXwbuJxt9nM0Gi2ybV0TiatVaqlK0Dxyc/bi8Skx3q8Y3ecvoQtp5QWCFtI1LGeXYXdYHJDXZrTyGCiOLUrG0yJBi+UMlh+02gOmGrZoKS3TqFpQjRwo0h7DxO3SaEXlGJ7HWSts2A5awUllTZSZDweuVx7spFW0WqM1gmqpLnkqonJ3rR4xFvN07+SOrt70Wcqtpw2pAHGQssRXZvZTVC9onWx0crc1r9u7lLsK2iDIQxvZEkwn0S3NSCnHI3qV3bVOaqBGjTYL2kJNyZKfZkMu9IZ6araSNp7CfVDaKSVXTikO8spTjk5py208O1ELYfpo8cCuuYN2arRLetNuwtXpICMhnuAMZdwN3MsFVbxVZCA7ElieptAeQe+mvbKMGSb7lZ7uoCHJ01jpjsYAb7qHdEGtcl6TFm7kEsN9dCHy4C+Ehn9JgDbuLillRs+QzFIrkUYBnh0vcS5YtsaM7DfCBdRJQY26BJmyhE/NzK6c99mfo5E6trZECwm6TrUQrSywNGxEkE1R9vSQdCN/pmi/RGqRaWwzb8F276D9UvoDsqnyjBmvvCWfMa8X9B46JMNOMc2l2CMJHhZ0o+pVpM9mAy82ydVbBN0qraB1xU3goNsJ1a5VkfJ5FS5ZtfylXMgOtVnh/TwmHKqzokF/qWnZpSrxHeJW1wiXspr9Ue5IGEfG3J2C3kt3SZq67euQIZf2TGZXIY+40tLwyhx8t6B7pA4dcraRJ5Ya3UdYmF52HzfwSu6msOVjzpngwFmIJPaAoA/Qg5xR4i1HPGlLHTFF1yUNYTKgexCH7XGUHtLoYUHH6JGBmUy1Gw0D2SAvng0IqzOn5XQZJ83JMfEoS5UOepRbytkL50udPi7oCfoI6zRxSkxYm3E4yjg0petFHfRR6Wkf4/TiGssZeXlLAebQcUGfIB5Ps0Oph3ypLfTo5zeJpeRZJEdMTp1S3mUNAdPYHO1qNcLNMqh5C10eiJeOdkIt37lCeQPtJnu8PNC4exj48jQmGYOwK4dvM1Y6KemGiXDZ40Hb18kElFAanRrSfg+4LmeagefIaAU+w8qApseWAms0imUoK2laBo36k0OR2szDrWk4HA3Zhj9FgJyQOt0QQb2r1a+XsfHK5hM2DDffv2ePci6ZjuW+YOJHIafXioZ96kyYUBAXbZ4kzG+bmf9GQ/oRK3JCrWXZETushxpV7xS5LI9ectIX6JxGLwv6IvFkPWuQo4DZbXUa7gYlAmPobckJuqAr9e3VVPskkOIbxKtgpKzBsjqjaaXNgCgb/X/vY3zL0XHLR36tYwt5OZXXTKAvqRwwlkhuYf19WeaOrwj6LD03gb42OOq8fZsysW846Zv0LY2+zWMkfYdQNoLPOMX4wfXAgcbD//8GSIDvHj2fDVemg77HTQCVBiJcLEvV7w2l6veLeaV1VjjM6KV2h1HqVY0xP+q2BO2S/TJXXP4U5kr8GmFJgoQdX2NsVc/GgPxDWen1KnLQfxOyiO8/5urBLWzAV8ovP+XEWi0ffs5DDJX6LSO+ja4SA6//kvGJITiUPaZphOuCeiQia7k2OOYO/Ag2fvjAN27IAoMOlEmR2qlq9MfkTxyX7Cg5+Ia85cVzmEZ/SR6AXcoLNPrrkASWDpTpxoGxgLuTLK5NOZgqzwn4qVD+LKzuBRB8z5K/WfK9ACQrKIie4rcVjCHxSip6QRWVp6FVVJ7CuMKiwsk9uPw0pj/DH4meVoRy+OriaznyUYFiVHJMfZo+wwaTpBYzIUlqyhnM2NmL0oaKyn5cCfRhdhYqTwzQGQ/u5+BmhudjEhaQ/JJFzygGOxNsvcS7SKhgxSlUnoND3k7E4D6JRX2oyWK8NTHU9cGThQb+pp1C4zlcUXkGTTsTr73YGsO2PuzMwvbjKG48Az35qR8+oBftZysq+8DZ/zQqFX3m4CrUYwP3ePH7XuZLcjyLeZXyCSzlL9X8bQV/rYEHyxl2Jdqxik4qyXLEBSzVsLxWo2cnwSl/wUto53hCok0VPQg+gkmKnxhC/bDjzMQQjeE9DZW8eOMxOPl263EUVNALuDOGu3pwT+EDMTzYOJcqe3CMevDhuXHFSQZn8BQC1PF1LZulHjOxHsuYxVXMogcbFXNzkF18EZORpaFJQzeILxcZI/nO924NR+g0w+axKvaw+E75u09CADcLQHy//AyKd7IQj8fw0ZP4ZC9OFD7bg9NPDdg3T4FtVoQkyh4mczvuSJB5g7UgG6lQYV8MZxoqiUV5XpLLfg6fj+GlxsIvxvDK3B58tQ/fJGyu6sP3CcdQyg+cG17AT6tzKlkFP+/Hr9ltc3rw2+MXX597DqWM88fjKNnMz4Xx54LqnCoJ8beqs8q6xWhke5xnjnT4+Z5q3a3Mt5ct3MxQ29i2LQwrrdcMEzuUAt3Ie0v+N4IjGt7U8No/MXujhvMXOaBylArj6+elYs9r/2BlpGqSeGbtiasgy2QF8Ja0nL1u+tx+/BOI4UKMsk6S1kcFWSiiiUVU1EeTs/mxJPlYWfUy8mN0xXGMO0lXVvXQ1TGa20fzs1Gdozyb3nEOVYmnGC2pzi3JKaLlMVpZknuS1vbQ+h7a1E/v5IiU5LZX9NDWkpw+aibEaHsPvas69zjc1XlnsEdGyvSSvB669mU4Cifzjuqlnzhw+snPes/rJePsGerYWZLbR/sI8mZJ8xTHKNxL3dV5JXmn6OBEOv8kFiYen34MVydXH0epJHlDEd30JCbKx5uL6LYeuuMYtByOlezF2mTtGEpSmbm5n45wrND7zpbknWDHOoz78SBrN27GVjYccAhFuIHj4TAnqRvZZLfgGtzKsXAbR8dN2MiO2MyueC3uhIG7cIDvh3E305GU7sFR3ItHcR+L8QBel78F4igV4CGagYdpGUeddIMTKLjIBNnmDg3F6h/nPY0EP17kxDj0Q3b8g0a9F1DNz9s07LmIKdBSoXidA3EPsh046pC/OypCaUFyBkAUlBN5w6A06gQuoEWjjuzVdAHTUvyQ+uCUo38iya5NJOwJ7E7sDO8/0cAPPXT/CRXATJfuTeg2nrIfZa99jBl7QumBw3yDxhAOOoO2BMVyhpO4EyvY4WL0wSL6UBF9uIceOzEsOxyf4JSt2ABartpgYgVncMfOub30ZB99nF30mWFo83m35+WzQpuluAeck+iTXA2eJW04/CzuCs6qLPkCfS6ejqiDPs9Py5FPLyKbXqFX6av0dV7/rrp+X11/oK6vq+uP1PUn6vozdf0F/UolDCdTmU+/zpP/DWc+vbG6hARly3eaxvff8A69fP8tvzfQKvodv++gTvo93//A9zd5vYPl+RNK6M90nv6Gkv8DUEsDBBQAAAgIAAAAQQApT8nV6RUAAAoyAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1N0YXRlbWVudHMuY2xhc3PNWgt8FNW5/3+TTWazDAQ2ICwijBAh2ZAsoqIm+EhCgEBIQhKDCApDdpIs2ewsOxtCLK1VW9val1pfqNXWqlRpiyAshNhKa2tba+3Dtre1vaXt7dO+39VS6ffN7ua5CcFb7+/+fsnMnDPnfOc7/+99Zp9//dhnAFyslHmgIEuFS0M2cghTtxs7jUDYiLQH6rdtN1vjhJzloUgofjkhq7CoJRdu5KrwaJgEjbAgaO4MtEbbzUggGrN2huyQFQl0hiLBQFPciJtdZiRuM9GQ3cSk+N0GIxQPRdoJc2udhbrjoXCgrTvivAw0xMxgqJXnlcsyUzTkYSoht9WK2N1dZowpnZNpWlN3NBoOmTGe5UW+iukaZuAswrxMzNnCV5I7gscewmXeENrrjKjDwywNPiGV02NE4mZQFjhbwxzpcnXaO8IezMU8FbqGczF/jBWTcJixnWaMMTTCYYJeOGKtogxrF2g4TxZSbWeuLX2LNBSiSPiJheJCT6/NtGSsOxLY4IxwKBVrWIwSnhUzo1YsPt6sRmdEuYoAYfogTw0xK2rG4iHT9qAUWXJZquECXMhEo93xCtmUd9SmWtxYxriGbCtsiKRKw+ZOM+zGJYQpMdMIbmm1urpCcQZWCJZpKMdyhogJEi5JURuiiuWje4pGd7nBqjqLYbZ6So3uuFXaykvFzdK4FQ212m5cSchuM8K2qaKSELBi7QEjarR2mIFOo63TCLSyKrE+BNJaF1gr3VWplooVhPLRk3gjolxmLGSEQ9c7uw1U9sbNiljM6F1hpl+YMQ+qBL8KrBKLW024cShsgziX105skaG039CcopZJWIO1Kmo1rEMdYfIwKRLcDEest8lkoUwrHKqo3FU+CQ1Yr6JRQxOah811JrhFB424xZp61rC5Nal+JtCCDSqu1rAR17ASjR7CFtBh2HXmrrjjgq6RGZs1XIvr2AgjTvf0wgyKoGIrIX/YZgqqZSsqtvFWBl80x0yTX3pgiCc0hznBpniM/ZUg1K6hAyFmoV02tjCDembkoXMMJznED4n/ycV2dGmIwGKLslPOwls7khGGawt2aIjJ5nOYk7VmrwdBxDV0Yyd3mTu6WbcJMzLxd42ssktDL67noZHurm2yCtV4sBtvVfE2DTfg7WlonJk17PXaZZC60wh3m/VtIseaoRtNjSgXiMrkcrOGd4gk1ZBd3RWN9wrHt2h4l3DsZo5bhJAMfI+GW/FeZsQhzTzPGqYhVVY4nAwaTPv9omQfGOaSBt972MXdpuF23MHSYSfmOI/TeOLyTLpY1CKk7tRwF+5mUmGLA1X96UkVZTC7kU4k7T9YI+4dpnyrDbvDUb57xC24cb+GB/Bh1mxxkITLC8+E+CgHLBQfEmg+QtgxUVCG6tv/cvWH8TEVj2h4FI9xzB8/6HCkZztfaYTCZnCEAqeYKbpGKH5cw+NCLjdkp9KJSdiHT6j4pIZPSQ7jnzjPHAtaw5bEgifTvsJZsLkjZvUY28KmB/txUMNTOMTOzQgGJdeImbYtLM4ayuLADN63ikSaWsgK1NRX72o1o6KpKo6y6xjLSTuBZsjYY7zEIGSpQY1mW7dthAWIpzV8Gp9hVWljzHjbGRAb0jNAmBn0cu53XMNn8TnCzC6j02Q8OO/aEIp3CDJxw0mIFmYSweguYeXzwsoXCIvG5yFNhBkgHJeJX9LwZZmYbfSwLN34CtvdqupmN77KfYFQpM2SFOtrGr6Ob/BObTPCwG+d0CqZHPRpDKCgImL3sCZ78BK+peLbGr6D/2IgJjaN+Wu3rKBIYsIr5fJK39PwMr7Ps7dZwV5CUS2LOtBm2OyWdnWFA9uN1k6bZweNuLFNKKzhVp0VNDnV+W/OpNZyHpokWuPAdQI/UvFjDT/B/7BAJkiLV48a8Q7CZRmFPnGOfsZ20pniKNRq1gSFoV9o+CV+xa7esJszBOzUMip+PY51NEv+1mBwciRK7OWyhRXoFfxO0qjfS1gaTbBGcpsG/FHDn/BngmJx+FowduAektT8FX9T8XeJ+By1zh6n5hDX86qG1/BPZ3d2qJ3Dj68wcxwTdvbhXxpel+F5tml2NluVZnsoEmF2PRyKSSVFoyxyDU9Cehn5Lg6fESNiNYe6TCcRWpPNVjz5H6uu5lJsH7k1ypXszZNkQnIK6Z6kkUaTuZsNp76tzTbFsBeNxd8IDy4E8jSaStN47ahlO8gTijPFpExCKi9ao1I+q+jgVmot2aiXZmh0luwyN8wdTkqg0qyM6XiSsBmLWTE7IJu3uuMDvsxNswnnNneYuowzIkHdSfP1oGXaesSK64ZjZh6aSXNYUeicMQJLi4fmka7SuRrNpwXpNDTOqwVWdMeM5L5zrTYuY61IkCGcWbgmhdawQQ5k52m0kBaJRVlSF9UUZhp4JklDI68aC9rlHiriPIj8hPPPeLJKiwlLznSah4qpVKOAmEG2k6fl0vm0VKULNLqQLhojpidzW3EKbBTrKhoaqhsJJadzIkljZL2LSppEF7PBbqr00KVUplK5RsvpMla9M6DBOis5lGT3vHrhpsqJuzFOm+gKja6kCpZilxHrdPziRGdnjJFB3Owmrh1J52daqdEq4uIv22Yvwv6wMKP32pSJ0G5aw3k6rc0cbDOl5m5axymnHWc0uuzBCtNN9Sw/8dWlabdmlzqiLLWHlCW0XqNGKUvcrDW85e4uL7KombMHukp4qJlQkuCmDYRIKK5ziqe3dvAbM6gbbYylzp0xI1KqN5o2J+Emt209zlFCb4tZXfqqUHyxLobNyZdu6AOc6UZcj7Pdm2LzHdxIErWdTs7QusNxD/pojpu4FslJFf+0WY5TeB9dhj2JrqMtKm3l4EBG2kc5rq82ZLNIlp3JAcTAvHImi/WTKEjs0No0apeqbM54Z12sYXHeuRcuHBe4t2vUKcc+nuiQM5d7qEvi3IVuzBHdjGq0g1jBJ/Vwxra+24z11nDacWnmBH9EpZlJOlyOUVyA6CZsnNC+zxQbCSfCeY9Gu4TzbLvD6omodP04ZUGVI9Fc2k1vVeltGt1Abx8jFxssIgrqu+Nsp4yqWtVYXdFczSaXGZbRc8q9DPFxL3LkotI7uG6idxKePqO6KY3GG6+bJijE8c/9CiqSId1DvfQuiXzvJhgTBuINptccRW+l96r0Po3eTx8YR7IbUqeXOUmjJVyUKaMfXy+Sxxl0m0a3i3fKHfAMbvoQobbwilDRdYU1dU3Vjc2b7eKauub6zba/8Ioy/tu66bqt1/q3FhXv5sb8TdfNv9Y/nxubNvdceW3x5m1FRc7Iy5qqa6urmrntZcW9Sxze3ZI+1GT273SvRnvoPoIWM6Nho9VcGYrZIw8yxy6JMtF8iR7Q6MNymJITsldxaZHLjDyk0Ufoo6zfdfXNWzZWN3O6OUSBYuzxdwUajDjjG3FIfEyjRyT3Vru4bDXaTQ89RntV+rhGj9MTnMiMMVcmGHFWXxbTBUO3wOjHmswd3Wak1Rxm4snp65KTWPE+QZ9U6VMa7ZcNjFpmXZq4q40NyYPD4qoPcjInLs1x4rbRZeoRuRhhCeS9urmLPawtWB/S6DAlJCZZkbgRinBGdvbYTF7jRa5UCyew3k1cVU9OJYtiTt0cFZ6WM7fUM9fT2dWNjfWNbnrECw+Ou4mL5CxWIVn38xp9QWTsScm4IhyW7i9q9CX6MlMJm5F2qaI4Pa+RF1/R6AX6qmhn9zbbEatzgJZJhbycxvNiX2dEGuqbmt30TamAJTyLd/6WRt+WUDIpveG1Zq+buDbdySUBoxXT2TKc4GpLcAwNxEcHRUk9S3WhtaJSD5phM54KlMls2WrjyBoTuOx4MpjKiYJdpiePzoVaqM252npXiOsLzuFZE7+n0cv0fTlCkcTAqQsmWPUWtbiJS9cfDqTpjmT1UMRhqskJ0JwPtHNnrHd3qh1LtfU2k1VHb7NiSfZ3O0WHvqjUv0gfTnC3c6IysiRIvqqyusNBp91uxvXCsCFBWE/mBrtZWuLRHO2zi4aMTfLAaCcHlvoL2YtHeOhugTioc22yu87SY3w3i8TSTmj0I/oxGxOrXDQUdjLRMa0/gwWrxEX8nLE84dqQHIe41lU0cjo4OX1045RTbBsNFc011XVV1Zx0rmEpNa2u31CXxTVjA+tjE9eIrPAxHrd6ePxZPkFPPDIiXV5OWPHGSA0NpUJm/Xhf+ZafQWhdvqlyU+XlDs2l435wzMCpTHqocDxOyscleVrUxg5wqU93p/tIV9TCsq9yDm/yakMRs8450G+WQ0jCL8Zl/Q2BeOYI/p9A4G4dOMxdMca3tDM6oSes+Q+QSaHGphaTM4NWx/aHfSKVkybhfzJD0drJ5pKSnGfgdIOL9n8OO5YeeDN4OJsmlRF/IV/7hr6FjEnuqv/s95ABmG46kw8dqVlje5t06Tvhmj25ucNv8ieSN4tvLWx0bQsaBWwZBUsId/+/rFjEVJczzeSPSTxNVndMkmRR+bzBX4uUCmnC1ErLinO0N6LrzHiHFbTzchS3R8lVPKoyiVNxRSMUDO4hFNlpdZopiSQ/Zqw0WlmPewn3Dg24qYFJoqs5BwybdkGtZXV2R8evcYZNbO6NZiqSNo1GtWg0iSojHG5i71buVqYQzuO0qs2SXyvYQw43aLHe0xGSLMf5HFbqVqZyDp15KL/0EuZtYTG1ceCPxEsk0SuhLaksd4uT/7iV6ZyWkk5uRX4aI3kWSeInD8kPsHKEauptUrUwyVmcMcSMiIyfLY+cXRLLYI5HOUeZqyrzNEVXziXMH7W9WkcVGSejLS2BSV1DWy+8+fKY+MvkkuPPHU+GU5HDqBRwOqycpymkKG5lEeGcgvP1DTXNq/XC9VdVN27cUrPiskVVDauq67bQoiLdrRSx/6ZS3QlyevKcQq9v1BurG2orqqo5YdWNoBWVNN6tFBNKeWzFaY6/UgWJ7cwp4cSASktL2TPUcHoaqwobti2f2LOdH0BwoZL+YqWmSn5VuYB1cUJnCjLbeVCVZTxnQrJUlUsIc8cfynSTg7EEbigg+gnXX7Ppp7D4+WecuCpUx22ufvl5Nv2cfjHQn83tX+L6gfav4JUfbnH7Faf9a26fN6T9G27nYepA+7eQ8ksbaP+O24Uo4mev/HSK71P4P5t+z+/+wE/bmL8cvpf6j4D8iw9D9RcfxmR/ySFMO4yZcp99FOccxgK/z3UYC/2+7MPwH+AZRH/k63zeIVABFyq5NK1i6iuYu2qci5VYhFW84uoUJ3/iQuvP9JfUutfxqgrfl/WjdOMRLKkt9idwfrH3Iu/FCVy6odh7mfcKeehHxcbiflTxmOrU7QhWPjmw/lmQj0e1zMU6TEYdt+sxjwuD5Jp/5VGN+BxfZc3ZIGdNhQbn53Af0MKtv9Hf2a3wOHIhy9nVY/5DWNCHGkIf6gnrFvfhKsIe3MYPmwjHsaWuHwaz1FrmKnaGlGX7slODquXJGRUsy2FCM305fWhTuL29TPWphxAu6UOUkIC9BzN8LunqOYq3yLAbs7Bh76kjPlcfbiLchzl+HvtOoTVX+t4tDL1Ppn5w76muA86OZC8LWQLAJpbJZhTjWtQwyhuxBbuxFTfAwMMs7UfRSv/gUTpyTiJPRcvrWKBii4o1/PxPrH4NyquYz1d6lUe5GJfXUlieZOxuxx0pjPYy7ir3/yiNRbDOX5zAh8pc/biHIdnDULh82Udxn7+4RJ4SeDCNXxHD4S9J4KP3YW7qce8e5OzF1EFie08963M9B7/s9wnCXuhC8DmcNdChleX4sn05CRzwZT+zF3llLoeWz5VAf3qBZa70mmUzXHsYR+4fWKPkGJ4Bg/js3lM/GPniOXnxRWbiAO9zGq5BCPsRRQ9b5n625VvwHhxO3Y+k7n0pKazk8UA793bwU4i1rpOtIcwS6WIdjTCtKPd28JwYz4rivdiBu2DjIcTxcXTz0jtxArscKVVAex2zVQRV7GMRLX0NWp2K/afY4HNUuFXMZamlX+8H8cX9KpRKlV6bdBK5tHDWKDH+i8V4F+5OihHv43diQA3F3ue9L1ACLybwzUP4rvcHCfzQ+1O+JPDzdf14ZePiY/gNkHUEvz2KP9QxXpP78BeBa1+Zy+di/fyHAud+Uu6DBuZnIMAqmIu3Mhw3sIG+nR3ajTgHNyGAm3EZ3sHu4p0MzS2jeH2d5z6AD6dUrpbfCa2Xj+LUdMo2Kvz+PlLZFsijYNBMhZ2U0A/KU9JSy7L9YpBRabzSR1OYyeykTZE3QdPvfAA3MVn9zgcxpZ9mbswn3xE6+xm/5yjN7aMCBQkqZH3LSRFukichTMVizAkq+SLr76mfHKQlTus4LUvQJWVun/soXV6W68tNUOV9mF3sy82nquwEVWctPUo1Pnfa1B/fe6p176k1g6a8lF04WDXceD+W4QPYgA9iO27j6+3sD+7AE/gQDuBOfJ1l+R3cg+/hXkdhCpH7L+gu1oqTmMF2fcFJTHEaukrFr+EiNuzkXxprHE5hfQoe+UyYcpVFErb4Ps2fT7WsBflUl9SFkZ7zfscrfCQlol7Iz6l5gDi8xQP+jr0iOze+UMMxagIYSZfTxf4uNeiE4PgcpvlURkysmr2i64B0TelHH8uj5Qhd/Uw+8dOmo3RtH21jSbsFQUcgS+Qp5W1zeXHVl9tHrQpjlZO2bl/uMepwzPqAuCjhJnSEwkKEd5d2u/kUYa9FFm9bhGez8Li5s8zDNBYu7qfejQfpLT7PMboRkNtNAEvV8XDH6GbgCN2SoPdsGJRkJdsq8FEO0g+z0/0YLsQjHBYf5ZD1GEv1cbaKJ1i++1jLP4EH8Sm+7mc9fhJfYfl+EwcZ46cdyc5F9utYpWK7Y+4n8pLe+yQWcvtV5I20HY5zbvm0lpLnYg5pIq7p/kP0wXy6g3fTc4zuZDjonpEifZY14WX6fipQv8JUXXx/wJ+g++/DvIP0ID89nKBHE7RvD/L6cXijdByhJ59JDjlXmvl0IEFP7cF0kZ50HKMjgs7VPMjxMAk6Wluckl5lcUp4J9Ytzqc+1rS6knzqT2pcPn3a0YbZQom7n0l2H6PjSXp7T/WPDIFfxgI8j4sZw9V4AW34KrvdF9nnfA33ssXcj284iE5F9oKCk/A4gW/FMJtgBHYNYNfC2EnaUJjE7rNswgl6trY4Qc9NbXgE3uKsqQ0Jev4YvQgOS67iJwe48TjzvsVJ0bedFTUoSYFdyf9TPZJlp1C+nteVNGw529vX8ukbHEpfFLNxAC1YXMJxlHUsZTH0ksKgTRHk8+k7Arzo6HcHUZjrhOanOCE6hBm8m9ms9cUcqJbhGMrR7/DiBkf0ZSpeGtQcTv2zRAccjuY7usB7yKcfHKUfPkUPHhihJ6XIUlyOrmUrwnsdNEUFKZOda55zneZc853rDOc607n6lLN59nxlAf9Le6FzLXSufue6WCl1okc2JzBrlECO/L5srrIEPtqNh5Xzr/QpS+lW5cKcXOUi5WLlUvj+DVBLAwQUAAAICAAAAEEAeeroFnsCAADKBAAAMQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4kUHJvcGVydHkuY2xhc3OVVFtPE0EU/qYtbFsXKOUiICI3pbsFFm8glhhN1UhSLhHCA4kPw3a6DN3urntp5D/5YiKR+OAP8EcZz66EGkGFlz1nvjnnm+/MnLPff3z9BmAFlTxSSCvIqOhCN0PhiLe5YXPHMrYOjoQZMnSvSUeGzxjSJW0vhyxyCvIqbkBlKNdF2zA9SziG57ttGUjXMZrSqRu7rifNbSKa3fZdT/jhMUNXm9uRYCjWOqfshL50rErM26uiLybNSedQ+DIU9RjtV1GM0Ux47Ik8BjGkYFjFTYwwLLi+ZXCPm4fCaPJGkxum22qRBNN1GtIyqol5KRqzu5TMoCQCthoM1dJFDVrtWnSVLMYYkMc4biuYUHEHkwylq3JQnR73A/FLmXWJntqfb1G5pkDtIkMe05hRMKviLu4x9CcBUSjts4CA3lu8j7hNzlzpEgUXEG1fQYlh8UrSXn0whRdSkyjQGaY7ZOu2LSxuv/CtqCWc8DyOYfXfN/NXRNujnqm6dbrcvpp0xGbUOhD+Lj+wCUlJqm/osh7YZ+jZCbnZ3OBeEqzgAcNYJ/Bt5ISyJX5TmN9xI98Ur2XM3Hve+ItxDkN2UwThGzcIFaxQyf8fGAZ13XGEX7V5EAjSme1MUCZ+VyzRWKRofNMoxGNIXiGenMQWExvvdqEMhnny1midITuofwHTyydQ9PkT9OgLJyh8IpwGib7DlAFq4gwmkcMUeqlVBjBD2CKMMyaLdtNk5/TPKJxiYKM4Wp4/xa3iKAFK7J1i6uNGvCjHXiKE5gNzZ1YjJD6smAgqUSEaoTomSOwSId1g7xTcp0MeJmU8wuPELuNJkpWijGWsYoR+BON4+nz0J1BLAwQUAAAICAAAAEEAGlL8HYEKAADYGAAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3O1WAlcFNcd/t7uwizLCOsKHjHRjSERdmHJHRWjKCURswgNFItplGH3ASOzM5uZWQ1J2/SubdM7baOm92HbmEYTRSBtml5Jm6Ztet/3fd93EvN/s8OyC8uhTf35Y975/e/j7aNPTTwI4Cp2XgAeeCX4ZJSglCG4V9mnNGqKPtjY0b+XJ2yG0o2qrtqbGLy1dT0S/AzLnEMZW9Ua46o+zJPbFGuoXUkHIMFbhnLIEhbJqEAlw5ok39eYSA9yvTFtGvtUSzX0xmFVTzZ2G2k10UmkGKTEEFHkFkNlfAqbEJskLGZYMrW2xTSVkbhq2QEEs7SqZFRjKbGZ0S1lgJMI8Xz2LLtJnFouY4Vgx2vs10Mk+UoZ5+I8uqUkEjxNUnbXxufntGkad3V584GMnrDFla1qi6FbmRQ3m8qxGmEJ58tYgwsYFhXcJrEHDLNVSQyRlmrnQarrCYHhQsH1RQyJs2E2b9rF7QXxXiujDhHS0jAfoTsMi2vrpsGUox4NEmIyGnFxgYjOhVLLNrmSYlhZcDO72tjlfJpC5IOXyrgMlzP4bG7RvXBtUf46TZ5UE4rNie6VuErCOhnrsaHAJQuwiYMBVbO5ybC+qI6nEGfnL4CNuFrCJhmb0UyizDjXYmgaxYphkgeX2IYj+apiAucOOvxvldGCZwn3zy4zXFw71x0XMC86Hd++Rsa12EaSxtva27q7CoNo0kbbZVyHOIM/Yei2ourEaXXtTLy6XX7sYKhIaFzRM+lY2tDUxEgAnXi2hOtldAmMvCRBGlL1QaLNb8oomuXHcwjX5CnD5jGLeFYGeYzrSr/G/dgprGtmeAC92CXhBhnPw40M0flduabTNNLctEcYPOp0zrMsEOcB0sUeGX0CtEy1rs0oZpIny4hav4wEkmJVH+KmanMah2ZCCIABGYOgiCzR1JRqz0JquwDdK2NYgJbsUzQhVCdSMnQYtEKWUym+q2rrihG5CaYES4Yt6FRMHYgbQpNlacW0uBiX3HY6+8+PmxlWx0ye1oSrkn5i9pBp2LbGk5OrlmDgFhm3Cun9XE9aO1V7yI8XMATI5APEom7HxKHbZLxIHApYtmLazrFyvAQvlfAyGS/HKyZ5yiVQclDVak2lhfqpBpCeD+BVEl4t4zW4nRQ5dbojLZhTNFIBz55fWhAFk/tNfryOUPvCip4M9wmm3iDjjXgTOcheQ6WC0Jyv9ZYhxewi/+J6gjflrbdRWAvPaiqi5RC8uEPGW/BWyg0pZZhTXiPVCWFFhrMV3SY/uqiYcYuZ7ADulHEQh8j/jAGG2mKRU0xOCXeRDvKi0QHcTjJy0493EFx9OIDDeJcov+8WWXI2uUUB8OG9ogC8j+HGMy0A+YTnTf2Cow/IOCJ82U/pzLkr6sGHZHxYJIDyySRyHR8R60dl3IOPkHcMisx30ezayV/y4xj5QJIPKBnNDpH89wl73c+wvYhVFrJS1HKHcVLGKE4Rc0qSovXS2TU8m7pEWhiXMSGCZrFqtSs6ZbXk1pEOm5KJJXY/KuNjeJBB1gyLW9fzhGEmyb22FhPkDLId5bQQSvGQ0MsnGNYtSC9FtCDC+1NCC3FhrM/IeBiPkD7SGXsaqGuZBZrvcySwyW3KKyIjpSj5f55qz9RK/wjVcj++QA1ckmu0HCs8/SXKrilVjyWMVFpxnDCmKYO0JerVl0W8fYWhd0H8nYEMuapIRauzI97W0ktdy2RO6BGpnDa621qvb6XKXNalDuqKnTFp8YLC+xtn6nkTYV5R2HUVOVX8Xuf8987EcwRkzbRGeBaOC3qOaY1isb6xh7J0i5Hkos+g+NiRSfVzs1skYoa7a89K/Gda9gVYSoghDWZbBNFuztHZZ51l19mJVrcgr1nUZSuJYUJ19SiZfCBjiUIaKVpAZ4Gh5vlmiulFmpLqTyo1YlZzKcPmfNYLUtuCEkqPSGxZRJ3vr7mEoW8OlxHa+l/T3jSK9K64sjjF+Tn3b0xo7vs10GVkzAS/RhUarsjRjYl7VNN20MOjnQtnptQd3GoYNrVxSrqd20NG0qosxV8C+Cv+JuHvMv6Bf9KjbYqgqu8zhnlj3OGZbigDiujYqQEqT+XPHsvPZu6lLIFt1App3KqJG8ZwZh7xCi52j6T52W1mSc59t27mbouiaV3UQzcF8W+GtQurHz2VEv4rSuUTMn6D3wbx1LSrcxixUiLboZwxGb/Cr4PM+0xU1p4g4mTT3UHcWFnK/AFWxgISK6dSy2RKnTOkzhLJdpHXTJrzzv+/Od3jN8xdk6ebxs8qGA6odnhIscJ9rK/e6bSpXwn3m3TQtNaG3cYrvN/IaMlwtkCHzWzrEgt301FbqC1MdXHEChMMoam0syUpgFSLtmnJCovHhTpYHzZMB995DNFIscMjRia8n4pqjAwYFAZcLOMX+KWfLaGwZGEmEJifVVPeYhvCjGK+Taek1KIpliV+C/JPWktiKxguXJCmJbaSnt5zHxUvZecwLiaH9ADUY52DryIJhq/RzIN2mn89b95Nc3pi0/wbzvybCIpft3LzbyEkfl7Kzb9N82oszc2/A5m+Jfgujb9Ho2Fq5X30bYqcAos8AKn3FMpOIkDDIA1DJ7EkUn8Sy6KR+gkijXGs8qA+Em2YQI07O07XGb5Pf1dBEj/lEeAlxMLldH4ddXnrqYfaiA3Y4rLwA/jxQ/zIZWA9fRl9z4+MYy0jxCij/vYSgX2FB2NoGscWDx5C/bEcmVLnQqsL92OKSHpo05qA2+bC1dyHVkJs8+AQqiOh9lF0HIIcCXXT4CAk3xH4vEed+1OIbfiJM/au8jaLOKdG2kW9lUQS1olPAgSioZ5RPPdoZAy7D6IiGj0BheYHUeI9OkntXLH4MKrFZwycPip97rhrBvUKeiGCLB3EDlJqh8NFGUqDi9n5WUYGMeQy0kyMiMNLI6PQxpBuXl1GgGVVyBDk6ntykAGH3S7SdLcD54fnCVT5mn20M5FT1kZXWcsjof2jGHEU9PxRvHA2BfVOKigk+AJ+ittdK3a4SGsiJ7BkHC9m1DJLY3jlsdBrxcoYXj+BN4PM+bZjOcyQ43i7Sew95KB95D17HHwvWNC17c/o789huOxupi0h1uoHcLg39PZTeGecwAOR6ATe4/pidBTvn3KUrGI5yTxAvjgU9Iigd8Eedx1/XbSeQJbVj+ODHmJ6qTu5W/hcL5nsCEpC9zY8An/oXlIJuT25+yhO7Dw+zXwDZLpBXEZfIYMJ32msgU9CuYTDEjrpPzzZ4WnioHDDmxueJkvNvodpe77ckP6TdFSTXOluIZ5K6Ls92uAIdgiBhjGMHYTveH2DGxY1DSt8Y3jgIFYKE9GEpJ3Ax4UmP+nBziOoFNptYOP4tBd58mbtdjV9N9HfzRQ2za5f+BYjUk58UFl1+dhBfIjTtdFJBVdFc9ptoIg5lKUimCqkkvXgDViLJgedAnBlOWnnd44vCuxGBxmoDH029GjosdAXx/D4/Wg9Ps38VXSpmsZVdPz3Dvwf8EcHkJ50+JMTBhL+TGf/hf/gSXd0mnnEiPlYCStlEhhblN1hlXjSmYecv1VsqaMSD2GVs2VYzpazc9i5WPE0UEsDBBQAAAgIAAAAQQAiGNk9ZgsAAPgaAAAuAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUHJvcGVydGllcy5jbGFzc7VYCVhcVxX+D9uD4RIIzcK0ISsJO5N9gSSFsCQkw1IgRNKm+Bge8MLMvOmbGRLqVvdEq3WpNm1dqm3FpdoUmwkk2qYujdZqrfteq9bdqlW7psFz3wzLhGEJfn4fvHfn3nPOPfcs/zn3PXbxzEMAttABG+IQryBBIBFJhIzDap/qcKvebkdDx2HNFSAkbde9emAnIT4vvzUFyUhRYBNIhSDkdWp9DpevW/M6fKbRp/t1w+vo1b2djhbDp7saTcOnmQFd8xMS1U6P7iWscRpmt0P1qa4ezdGrdvWqDpdb17wBv8OicFTIZ5mCeYSl4+JNTfX79W6vhykdlYa3S+/2pyAD8xVkClyBBYT1kwUbHg8r5LLII1xNmt8Imi4tp6Xfp7FaLQ2NtZWEjTHUmom7zIY0LJKWW0w4lDe7g81ln7Dd7QJX4ip2SEDalk263Dm9fcpSkI2lCpYJLMcKwpYZFAyzVXsDZn9OeNxsKUFYUNVWX1FXW9luWau9sqG+pnY3YdtMR55KIrt3FWG+FWzBgO52tJiaVqf6bFiJ+EyOzDUCucgj2FSfz91f4a/1ciTm5OU7x1m6gl5XQMZbi8GrNZFf7JMCFCooEihGSVQIjUeoGfQ6Dph6QDPZmp16n97JZ9ybN0F4peF2a2GBM285USun7g+UpWIt1ilYL7ABGwnzopcJyXJrNWDw9ouizlQbmWcJm7FFwVaBbSglZE4mISg9qr9eOxqwMvOg5NgusAOcqQlea3rBqOwJ+WzFbLlABXaxHp2a32XqHXz6vClOf3Cieuwh1qwK1QpqBHZjDyEtapVFatLZzRpvPz/qaDzFvHulXfZFsfGCgjrCFVGScqygSYUTDQKN8lDJ3VqgVXUHNQVNhFVTpdE++aMmGAiamg3XoEVgv+SO75bbHCCsnlXI2tCKNoGDuJbtLI9kYVhW1IkmWCkVh+TBrmebx1pX8FpCwexzxYZ2dAi40Mnx6Y/kYBlvPtd0kwK7BLrRw3b093sNb7+Hz5OZFzN0Dwv0wi23DjCseAhXRdGFZx3N1qssEwSvgAF2fkJAk+HdNiMUTqlozARvNLVO3aUGNNbOhF9BQCCIPsLiKZRi1bt0t5Xe2/Kmlzj1weReRwX6cSMhpYtrWo1uytNFZ2yDTwpU3WyHOLxe4A14o6x1ErUIy2ID1gSsuglvVvAWgbfibVFZPiqWA9cj02pDzGPERKAxjaT0dwi8E8fYHoZZ7fZzFK3JmwwJMVBCwbuimgG2ie7tlmF0s8B78F6JMapHuxRjwmRlyXgfQZhagF3OupR4/DYcxwcEPohbWRfthqDq5vBbGEuXgzYudR8WuE3aPaPDNHo10980KkrB7YTCGboOlpcTaT2sVLpT4CNS5cQ+CR9y5mMCH8ddMmCtJmDbXFIr0gEcxycF7sY9jBOW+IaumY0cMZMNJ/Ap2T4MjMfpxPXZzOS3SkD+jMBn8TkOFl+QI3RrjO1n5XUJt58X+IIEzCQGzH1av2w8Tgo8gEGeCnuDkDs7a7G8B3FKQUjgNIa4fs+mQSKkj1alSnfQbyXx1pn9UxXNw/1T0C2L3RmcVfAlgS/jIW7y5iKE48ZrdEr4z42pxqSyw8lzjrBkKsp6FmbDw/iKwFdlVCbrnWFfynb26wKPyl42aVdTw77qJlkwvyHwTTxGiDM4slZNHVljVVZW+McFvo3vcIAzlHVKzWPXrVjF/buyYh5T8D1mG1/l7tQVNE3ZXVYf1VxByV591KVZYGPDk/iBwA/xo3CZrlSDEmsWR2FDS49pHFE73NI+PyFsmso+mmkapt9REQz0GKZ+oxq1kyxPP5MG6ZEV+hcyeX5JsE91PO6bn8KvFTwt8Bv8lpAd80Atukfbz3ccTuG62vr9LdXNDN3OaUnLpOBnBH4vpSbuadjf1CxV+6NU7U+EzZeTgePF18ZCb07BX/E3Bc8K/B3/GAXhMI3hUt1s14SmhoYWLhfOS5csOHpO4F/4NyE1YDiNI5pZqU7E/YnUMSApE/F4XuAFvMju86i9Gmcy18kDeqCHR/6AyslyCb6NAlEsfGvFyzKaXiGUx2SZPeiysFdxUcEI3zqJRntqS5rT8HZzifappl8LjxfG2mwvW5fiBSVQIkdpwKjT3W6dD5OQt1euvUqKoGRKsdbCPFLQ3pjnuolS2dMkxvvmqfw6sRrTPEHpsqwlah4flyaajw6FMhnfLr9dCvdwhPxZXjvzW/mklYa86KQ7da9WH/R0aGaLzEcuG8YRxt205oDq6mUYiMzaxrLOr9CVow26ddCxFbZ7M986VYl7hLti5+H2ySbcOeliEYNoZoLLaAR4y51l3IXH7N5iasgtjFv1dHSqOWyenHWEvrn3tXNgDHuYG6JoPdZOEd617LDwZjW69N6CS77AlEgWhpNdhhHgRlf11WkMsJ3+9CRaY6NcylMoX1ABFRJWjkvXvX1c8h1Oa3/mULtUF18+ubdN9Uz89fhElSJM4Q32qN5Ot+bPcRpGb9A3fU8TxWj1V3NaDG85PW/+5NVK1e1u5pt5WQYVT9Gc1rK1HNyg0lpBy2lFBv/hVp7bKOc2CVpKyzJoC2HHXCJlzOEZOJaeSKUSH+7MoO2E+v9F3GSLs8I7bXQ1lStUwVhPu7g1m2SNMG0Y/mtG3Xzi/+/mCPm10zesl7osmaoY2NxGd8n4rYOrhKj1erkCulW/X2MQ200ovqzPb4yZ4c+EIvp7WKJlaYWcnCwzYxCXlFEUUqghZuszi7sG5/fEH2lRblaIe5bVs/KNQvsJS6cn5QY0TMw9TTJfbMFtQab85MujTPkVkt9x8lLA70T5T1dwVV7Aox38W9LbC06DCgpPQSk4i7S2wkGkn8bCU8h6gBeJFlqCEvi5lJ/LkILlyMIKXlqEXYiXougFKNzJgjYNYkn9WaxsO42c0oTCM1gNDCF/GA5CaaI9cRibiK+F8+SIQfsc1pYmFTyILHvSkhCuHkYlYRgMj6WKXQnT4ik5smidpcmjolPsycOol5PXhNB8Dq0hvGYY1zGjzW6LMN4iRxZje2mqPTUEtfheJA2MPC3H2jB0jrAz8IB3vCGOH0eIbyCvA0J4E4Xw9nM4XiqW3I6VdnEe2ZLn3Zm3hPD+25FREMKHxkjsKdbaWZxok4M77EK+PjqET5zGvcP4dDwODIx47AlS4/ukNsftKaPT2QMXn7UnnJQessx8PRbzczWbeQ2bMxcbkM834AL0oJDvn0W4B8V8TSthZR18IVmL81iHJ7AezzDlc9iI57EJI9jMnctGlreFsrCVirCNHCil9WwLKd2J5IvIVuRflYLNr8ovsGt5cBFbFTjDkxewQkH7BdQpOP4iVo9gEZIUJCs4RGOMwMusdRZLTOAgsZMVZ7SEI+o23BgJCydHmAyc8+zj+8+ji1/szC8S23jY8tshy2kRNz0cwiNOKwQl3SC+xlFYOITzIXyrcBhPxDFJ6yncP4CldUUhfP8R/PgOJBY9zBytbUP46Wn8nFcH8atB/G4If7BizlkYCYaqwsgmT9VJXZj/z4P4Swj/PIP/SJe/VF/8KJYUs/8excIi+R7ChRDFDVHSENlODowMD1HaSXBTIj9z8h0q7LCdSOdnOUd/Ba9UopQvZRWoZppapqpBI3bjOuzBYezDzTx7N+r4yl7PejSwAxsth+QiaYR/xlkGPg628JMXIPj5EtIuYB6b+hXUxLJ1doZNVrFINq9jy8tsnlcYooyCe6EkDCAh/r6x2Epi5YESa0vOe1FOzM6FMcJ+JS9LgjjlvrGsD7PksjNXWmJWUY783o8EWs1zRVRC66zRetpAm63RVtpGZbSD+SupmmlL2TIZVEN7yu3IRjvV8tuJKtqblIITtI/qkEX1PN9YbucK2k7XIIWaqIVaYf8vUEsDBBQAAAgIAAAAQQAl4qb30hYAAFc5AAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljcy5jbGFzc7VbCXxU1dX/n5uZvGRygRBFGUSMrFkJO5IggiFIIAmYBGLAbcg8kiGTmTgLi1rX2rovdamobd1arLWtCwxJsJZWq9ZWu9jd7rWt3b8uXxer8p3z3ptMMpls9OsPmPfmvruc+z/n/M859w2vvNf3HIDl6h4PFLIMuDTcyCbk7/Lt9lUEfaH2ik07dpltMUL2ykAoEFtFyCoq3moghzDZ6hSPBYIV633RjnpftwcGsnKRB21ggsZETCKc5jd3V7R1t5uhiu5IeHcgGgiHKjoDIX9Fc7g70BblCQN+/pxUl5qOp6qSaSZrFOAEgtvn7wqECHPrwpH2Cl+3r63DrOj07ez0VbQFA2YoFq2welSskU9r6BSNk3Ayi70nEoiZEUJhXSZBIvFQRYvVwxrl1ZiGU3hUxOwOR2IjjWq0elijTtWYgdN4VND0t4+8Vp3Vg0edjpkGZmnMHhajaMwXMyua5JOnjllgyWpzNebJoOw9vlDM9BsoJsxITRAxfdFooD3UxbBUVIdDOwPtPKwUZQbKNeajgrBoKIrhri5ess3q7oxqNKPheKTNnN28r5slcDdv2lxbTViSQQejja7yoAgLxbYWES4oGpsWj2ed4q2C0BKNpVhGMOye0cEKyQRQlYEzCEUjm+rmSLjbjMQCZtSD5aiU7VQRise4HVu0MzVW4SyCp7t/MkJJRnPJtDDLuYYwfZjNNLKpRHPASsqNdUTCsVhQRK3BOgPnaKxH7SBDyWSYrOYuX6STZVpUVJfigKZYJBBqryoeDsV6GcNKXo2NgkodYf1YlTzijNuEaRoIpw+LD3thMNDm423WY7OsfS7hsfGvndHrhhXOwjnz8AF8Mhpz2AbRpNGMLYSciLMTwqzhzSG53ao8tOA8A60a24SvJwziTtZiW9D0RQycT1gwChZ1gWjMZuJN3TFeiKHcjiz5uEjjYvgIOshdaplrIiFfkLC0aFvxaAAPmZQFbgNzlamxE+2E2WPRELtJsH8igjmqXocuOw5JmUniwRhbcQC7DHRqBNFFqBjneNakyMzuwhLPK8q0vs1iG+XLungsHhF6DKPbwCUaEYgBjGEMh812k1c7kZdID9bMEnF+krKJ6nAwyO2MSB5i2KOxF/tYUDFTXyzMXn9Schare63Tzkq7DJcbeJ/GFbiSUDC0C5Nshy/aYO6NWYnBNhlxtcY1sg1XiJsNvJ9QOgqIFoB1NmweXIsPaHwQ18sMvi4zfY8OGUm/GzVuws0sgxUda/1M9CMgviUe8FuOc6vGbbidBe6Os9hnFA0FcGhLRpQ/NCQJajJjssJdGnfjHo7Rnea+JlHT5EEAcxPLfwfuFcbaT/AW1WVSFlOETHa/mMUDnP1kEDSDWB58FB8z8KDGQ3h4GMa3WW5DNMw+lsNAtXVG411ir9tHXsLB3sCjHIVGwjkXj+ATGgfwGAejbTWNmy7asqV2LUszsnY8POxxjU/hCcbOvCTuC7IdTcm0723S9TManxU7yYmFbck8zKhPaTwt2OeYe22LMnBwkJ6aI6ZpJavPSMp7mHBC6tmaSMS3TyzRgwSy8tCHPQaODCJYVp6Bzw3Kke3FDXx+RLibus02D57DFzS+iOfZutvDEv1nFY0UiHhMlbhVH76k8aLgksNZTcwXCEXz8DK+bOAVja9I+8SUiLIBNm+f3+/Bq3jNwNc0vo5vjBD+qzt4H5Jn+s2gKQnnkozGNvLwqgIuJl7X+Ba+zdTt6+4O7lsT5cDBdD/I/HfGQ5Z9s9/z03XONx5N+K7G9/B9xiZqhtidN2bGZkD5MIJQdhye3ch2ZEbFL97ADw38SOPH+MkIULQ4BUN2m4PJrqK00mT0rYxVpqGkkIefafwcv5D1OekQVZwwcH1RLfOCZKC/1PgVfs16Du9hNy4ahkO2FadJL2v8RuO3+B27pp0hW/Hk9PRtFqcvW8BF4usC4x81/oT/EWsJ7A74eeyGYRYfHakhi4hV75Fs4a8af8P/sl37zWhbJLDDTOYB9cOx5Wixfu2gifrj/T/wTwP/0nhb4v3i45iD6cEXDFotDRywokLa72i8i/cYIo4xa4KcNhUMgZeVmMfZFREpIYNIeI/ErxGUIBbCc5NLk1sCAlepXeHdpkHGiCWkJVguZVMu55rkYS4cyOgdkot6SNMEgyZqmkT5I/hGo1MWGxFTWmNp5JysE7Z6qIBOMOhETVNE0AHka1MJa3FihH0gEDEbwqGGeDBYgCw6WdNU8jIWnF7z1KszO//AFDqTfW2OmH7OkTl/Z9akUzRNp1Ot/Fqwqt2ZZugZhklsqafTNBXS6ewiEZOdpC0QzOQiQ1XKQM7SNJvm8Mgu374kr2aEaZsoZZ6mIquct13RQyVUalCZpnIxi5mjVIY8H2ujPe6L+E0m+xqq0LTAsrsAJ+whv5jYImn6hUFLOMCPYt0N5p5+a1mmaTmdIaWqj2tPK51mLhqwDSkJ5DDDQ5VUZdBKTWfSqkFZop2FS9HgCe8ULft2CIxFwycyg4bxzItpNedIxEXvmRkQzDQmU1vx1hziqhgFcFGNpnV0DuHkLl+nyeU/q7wlEOvgO/aWUMzK2jNsMlMGytLVaiylDYTKoX47RqiZgF6lOuZ8qiesG3aT44zDbrxewIUhl8TfIy6Jt40eR4fIP+awGqYmTc3ERezkWLg63NXNGQR35hq63VL2QNWKK8UjEfvoZVBPFtqgFk3nUasc+EnywKyWOW/ojx55tJ3ON+gCTRfSRZxmjGUhZmtzb5vp2IasUpOREDKGqBHkF1l8mnZQG7tJPxBi8cmKrWQUKFJ92bZMrgiJ2Wru2EYUIIc6BL0AYdNxaHskACQXvrcAuRQUgu5K+eIYAMtIyy/TKXnUTZcYFGGRJUKcMsJ8QokxTXHabQWenfGoMMrgknUAZVTSXk37pF7NDUR5Vc4kY9yKbuHmyzW9j66wQifPY6Y5+1CP649ouSzEVZquFqo27MxQ4jxdq+n9spYRiNZ0dcf2ibAf0GSXrzEugMW9b9B0o7h3drzbzwgUwCPumUe3iHveaqVPo5xPjsMda+h2LhjpDsKKUc7wUhPtCsflcKdiDbtdwPRX5dKddJdBd2u6hz7MJcoYxjAEXb4QO4J/8Fm+ndY+Q/ul1n0vl+6nBwz6iKaP0seSiYEl39nhcNCUaOZqbtxSMzjSOM+qJCw9pOlhGepqC3cz2vfj8Vz6OH3CoAOaHqNPEqalhO0KRCLhCGcLHArFPjgObW7ctLmmsbm2pokruKG5Zwt9StMTUk7lJcusjaal1M9IHPosYcEoOUDa1ou3FnCK95Smp+kZNgBfmzAP4dz/Hxc9OyBxK95lRizZD2lKEBe0xs5wpIYjD+cPGT11wDCRb4JY40R8l7NuOqLpWZLq1q4+Ng+I/evHHeOq0+ZIptz0eTpq0Bc0fZG4Dl56XLMwmLt9wbhU0IMPV6wah75ELxr0kqQwL49+iGchbmf23badFBRlKkzoFU1foa9KeRq41LROvGo99Bp9zaCva/oGfXOQRTupA6vDEnTTTiGt2uIMyYWky9/S9G05lCoYnBfXBKOmLPFdTd+TlXM4r9sq0xUwE/1Acpk3OJcpqq2tzZChFCCffiR9fmwtnamLh35KPzPo55p+QW8SykbPWgaahCcQEjuJcjlEWCibG894i6yvlRT115reot8wrt1WQnvOyLne8PnJ4MzY8onfiZX9njB1kEYHlI1i9X/U9CfiglbbVp+sNDceb6VZPWCafqP/C/3VoL9p3ERc1S4c9wzD8fmYDph58aOSr/5T07/EjCaE4l0pRXjo3/SOQe9qeo+OJU+SrFXqfTFmkawu315OysSC2N4XK5Ks93lB9xVGT7m0cqtsRs8+PPqP0Vs7YJokeipH5RrKo1WeUMZo6A2dgYNSLFmgW/4TNdSEQa/SBofVjQE5f8pt4kDss7O3tYMtcGUGEx2lBq9aVUVYM/o0Ix6RyhyP/xfecB3XO6zR3nMXb2Wfrg7LEdGkukDIbIh37TAjzXYZOIFlaOtkDJzvnppkWs66OTl5LGsh0/+EMCf9JD0DgoLR3IzOMqSJoAL+tNMZO26nphhxJek4L/2Ebtie+4tGV/9xmdlg5pvtvDLex8uuGnLGNgxi14/Kuv+5MGOibcK+McA0zpiehsPwhjMh6Ova4ffNlgO52StGOZKT72lDziBsyZwj/kfii/UUOOv0n9rOXp56Uz9MMZbp3CnTTMtSYXcEsceov0nJ6a0oNnupvDUeMFlzBwMlTj9C+LLIbshMSziZG+0Qboh60uZYzGnOqATafzxTXJtCq/8ocPaiYY70MnZemKlxARNek/XTlXXW2WKeHa3my5ycfnPJE4vGIr7uejPWEfZHJ2Wr5R51hlphqEqtqtRKzu1TywdCu8OdZkWdtQiP8O30tcXCkX08bdfAb18dKLMzyF5gvS/kD5rR2XXhcGc8o8EOM9D63c1xPbSXHHls8dCn1b5gsImjU1W+WjXMy8FaRms155VqjVaL1IJ8+TtzkqFqpG2dVgv5W7ZaL99qtargx3hiklvVeUireq0arNPbDl90nY9V48+nOdz7XI9qVE2GauZ8Wm1JnjUNFMwGyj5SXJdE/N7/PuJO91Fe3aajl6Na2DPKClOnu5WFxPtsFVS2aVWu5uer+QzaBdJwoValqiwfD3APnzTs0KpYleSrEu5hSsNOreaponzVkfZGfTzEwZPvkrk6tZqj5k7KVSpfhTK9OqllbXV7UKQu0SqiZsqBYZDzlXwVSzvRGf59/lYWfLcstkerWWp2vto3zPHr+ImahbuM6yp1uVbvk2TbEwvHfMHqcDwUy1dXSqE0vjKJt2uoq0XWa7Q6Xc3MUe/nEBmIFbKJFtIADZYVsk0VWol/YZsvFArHCu3XHty+b36hldQNVnhZYThSaPNioa8wZO4ptLLkwj2BWAdPLdPJOUthrMMsFO6K+KPzc9QHuM4l7jlocc7/a0MhM1Id9EWjkl7fQCgf12/45OyHbdtQN3PuNbbzLi6unTtD3UYoHUc2wrV08tZQH+LEckx+aqi7CDNG7krItjtjAfKgQEojFwXyW1bIS4h5mMRtE/leqUn8/SScbLVPwynWdQZOs65Lscy6rsJZ1rUZW6zrxAHj83EiX91qMrfI6/enkAODr10lh0ElR2C0HkbuIXhKSg8hv6T8EE4s8boOYWqJ130I00vKDqLwEOZwx6LW0qfBgxYcwmL+ury19DBWHMLKI1jdWup1F5ydwNqsw9hQmc1P61tLy7zZ5V7XYWw6hManeEFSsrlF0Py5AC7MZyEXsnCL4MVi3tASzOENlfOWVmI51uMMbMMKBFEJkt9rIMsS/2Fk8R/ALDkITy845+Gb/CPYztu4wJXAhb3YoZBARwKho4j1YjehrrQXl3JqjZl8cxXhKK6tl+FlCVzH/27oxS1ZaDlw7I0juKPVnvdOwmF8+EkLQRF7GrL5cxVraQ2mMNqnYjUK+b4ZZyvBl7X4jvyC9rK3MU9N4QYX7/ckRwVTeQcPKa+jgHK4WeXAFNfnoFqzeL05LNZ9Ck09+MiT/UBl8yDgHP42rX9os/wIm69zREh70FE8Ul/2IiaUPY2PJ/DJ/TDoAAze1adTwnus9erYLOotYScg6x1MN/BIVrWBZ0FUqE6x4VVlLLiHRdhdksCT9UfwDMN6qOEIEnztqXQlb9y8eC+hMtub7UB7vtxZ2D5bacievIYj33M9OHofCsuk4QXFXXO87gNwe13S8JJi4DE99XByudfwGj34alIpD/JkJ5b34ZtASR++A9btD1rYRBP4KT9Z6XVnJfBmZbYjKq/tzU7grT78HujBH3rxZxYzx5vjiFkud5aYL1fmekXQfG9uL/4iJvN3y2RaevFvhQPHvlbiNRI4Zu8zNcGK/gmelQl4MGXxHqwd59o7puyDlPMiNLdN9eYmKO/Asedlf3datjq1tYcmt/TRSeCZp9lDG3mi7ATNeKpfZVshRtTIptLE6mpmBtjCLrIVZ6IFIZyHD6IVN7KDfBTn41FcgCdxIXpxEd7ExaTgozloowr4qQ4mbcJO2oV2iqPDUv965B1jijEM5Bnos/62GHjZ+nsZ8A5WsFWs4a+etzH1baj3UG31aLHMe/E78uP9y1bygyGGPh1K3iTznVjr3fzMzdfzHJKpL7W00VDuQFlZ3o+ky8LKlaCZ+8VSXBacrhScc3uoOGkQz/PD6WUJmp9C6yRrnU5mtiBmoQubGKMWhK3dTkLWu5hkS28JbYt6KvvEz1lUy+zpQZ4gh9v/WVKaoIWOLaXLGxos7wABK91HaHErW7T7IC3toRVyzeHrYTqLXUQaX0LuCXT2AUywvvXRWqDSKBMf8Fod5iZofQ9tTO7xNgeyBjH+sj5qYOMv72NNivVXumRlMUu31+3ItkbuHOGyhR2EfLMdDwwnqLGPtorBbVP8cTEhQX5mjuRyR9INL8J4RNnwYihCnJl4N6qxh01xL4O7D9fhUlzPpnI7Lscn+NuX2Bxfww3snDfix7iJUb0Zb+EW/JHb/4Zb8Q/cZqmiEtnv4kRbFe+hjq3MoGyDFtfy3TFMlx/b5VlW2AK8h7lWxz7L6M4ZYmqiv9/id47+9rK8udz+h5LSPmoH6oWoSm0ap10N5Qxhp2w/xP5WKrRRzvzxpuXpA7jNZhC3PS6d4MIDCU74isKi+xLhhgRFE7RnP6ZZZmw4DZdy1wRdduDYcymu8+YcpCt76RrCfZjmddt9r7Nae+j6pD5uEX6jhaJ8r7uPboIQx2KHOG62KdDrShH8OkzmzzvZhO9iX7ibfeAeDqsfRhXuxVqWvZ1Xi+F+XIkHuNdH+OnH8CD/eQEP4SUOqa/iEQbzUUtJ5XAdw7kOO7QY1J2khhaLHd7FWktvJf9CeSYKmMEU8Bb9xqGAnzl+dUMqyrG7iFVPZ0e77SB9yMa97DDdW+l+mu4rP0gPJuiR/djwND1qk3dKBcsGqoB7zhUtPK54c14b4RfkfoLAarPygWMvHqGSVqsrB5zDNCAozrCyoMc4KH6Ss6rHOfn4FGP2BHPup9nEP2NhMRNZxzgbsbF41oIjO8mXjMWKFJ2cxtsmZl47SallSCROF/czSQlb4JNigQcVHJ/ukYBGvZY2U2F/ojXwGUbtIHvi0SH4FuYryfAdfOeyF0hsnyiBrLSX+jiO0XPpScTzqVl4NNcyTjpxQP4vF18D5Ql6oZe+TFhmEVtZiniXTnH10Ks99PpRei1B31nmnuKe4noYXjH0siku/sP2+X3eA9s5ZsnDR1m1ZXb7DznJcffQT/ot+6k09A9x3pRAKadaizhYr+dcZBM+hw583kI/B+pdrCc6Ld8j1Z4jdLGz5cklpUkXtLztl0+k7fpu3isXnM6wIkcl+SVlpc7+0JKgX6VjdScvxnWrM2oat0mrovR+N/HsXPA6eriCZxckN4geynrpt8wf9AeFhrIBXGLRtmXIp8udY8huzp3Lve4E/bk/DWV1/D1lqLZFXI18XIMaXGtBM1GgOdWgv6RnnCw91+X9mWaWJesUl4sx+kcPvX1xSYIDgFKEi9PhupKHVqgF6Rs30vtdxBtf2G+ApY42TrAN0NqsYtdLKCMdse2DpFw0dClX+lLb2Z0WWzgsUUv5+iAmq2XcdqY6S51t3VWrtfzPbjvHadugNqpNajPPtNV5cp7a7vQ+3+l9kbpYtTl3ftXujAvwOHtEUHU5I8LOiKiKq73O00vVFc7Tq/ifrHSt9Xmd+qBFGi6UquvVjau96ia8oW7JzlW3Uom6HVPVHepOdTe8/wdQSwMEFAAACAgAAABBAGkoj6NgCwAABBwAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVXNlcnMuY2xhc3O9WAl4FOUZfv/NJpNsBrKsIGwIcYFANrtJllOOoBICCBoECQQDtXWyO0mGbGaWmdlg2lpbelh7qrUHVHvYA9tSKy1JTKhHD2m19m7tfWjv096nWr9vdpPsJrvZYJ/2eWD+2f//v/v9jsmjz44+AGCd2OCBC0US3DKKUSLgPaz0K5G4ondHdnceVqO2QMkmTdfsSwWKgnXtEkoF5jiXkrYWj+wzVXWXkvBAQlEZyiFLmCVjNioEqmNqfySa6Fb1SMI0+jVLM/RIr6bHIvst1bQEPFGjL2Hoqm7Tj4rWCabEsKkMc+CTcIGMuczsolzMLFux1UgbPwWKk8yVdbhQxnymKTmq6LYaY05+GZVYKFBqqbat6d0ksKZ1GpbpW03Mzs+PahkXIUA8TTVhmOSVQE5yM6lH9jo3HNIlMpaihqjiaqxbNaejanVuNPkoKstl1CJIVEo0qiZIlhLMSTbhy6ZCytRleLcrqUdtPt+itRi6lewjseUIISyhXkYDGgVmZcVCQOoyzG1KtEdgSbAAJ4bICrqXV+E9imUdNcyYJWFVnrg691qNbk2neK7BWgkXy1jHIc3JNjtm7G2H1IOV2MCw3igQzFR7j2kkVNPWVPJbNujq2kuxSaAsMaajB5fiMgmbZTRjSx5IT0SPRFs9iqnGBNakBTqZ1GabpBkFoUDwPYhgK2u8TWAk2GqY3RElQW5XI71KV68SicY1TpaIEuvT9EgzP3NHPsOBk03Mq8MBU7NJh0JIKmRDXTsD/3IZm7AjX5Jl46BJwhUCi/JebI7GLR8EWmXswlWU6EoiER8Q2FowK3Kifr+umAO7CQCKbbDLd2IPu/xqgcf+G5dn1KKmwmL/P1Fok7EP+wXcCrmQci2/v9jHFIcD0yXk1UnDVigj2tHBDjsocM1MHXZ+EEwp/wIZ1+KFlFJHHLkCi/Orn1KtibvQdaybIuALTsltLnJRGTFQtyjpV+JJlbguCGaipMWIx1UnYFSJXeiW0QONHGirFtXh5tyIywx9TsjtoZKgRfm4HL2IS+iTocMQmJtLMnUpU+0z+tWdXWR0zno7wbDuIPvqiAwT3FGTuqkqMaUzTiZWZihLnbbPYPR0JS0lTpFOZnXxHYrVQ/WTq91RGdeDsqtIicfpTpZ32I3sxJfIeCluICf2qgNENvkabVEobNzIoXi5gD+Y28MckWN4pYRXyXg1XpPVdhy2JUos1sxq5OVwkPP3tTJuxuvIber1msU9gPpscJI+k83gvvIGGW/Em0hsn6Ir3WosVTAFxEEuxLcw1wGG+y0+FOEtDIXbBTY/v6qTCYFjiLMX3y7jHThOnu5mW5dnNozU6DXGKXPLQ9F+p4w7cKeAS4tNohtvNFO2PHg33iPhvTLuwvvyNLIUjq+wHAhSRkd7qaUL1AYPTa9aWgTb9AEZH8RJAZls2m1uVbuUZJyMW5/DuBmZK+FDWTNpShSH5yMyTuGjNJqYBqsdKxBz/i3hY1NmVwf19+BGH9z4OM9dnxDYU3jcyi8o10zE+g7KGMIwzRamGjX0qMYZ6puicTvjeZBBN8jJeJYh8kmBDTOeJg4bSVNX4pFm6pGaGiOcP4AHJTzEkPmUwNIZ0JBeufCzBp+R8Vk8TGmpWftUpc/5IDjIcP6cjM/jEWc45rolMC8XmA+W4gtUQ+0eNZCIKzaNlH21VmDiGyBAk1PA7tGsAE/yjYG9DrOAZge6TKMvwHQ2iW304Iv4koQvy/gKvjrNTLY3Pam7uxQtzjCealUOr1IE7sbXZXzDMUg9klTiVikep2bXq6oJy1GjuaXVChhdzvuE/o2BVio/rO9Rze4JXOek08aA0mnR6XUBCjqbpw4EehQyy6SOopgEXMeeb8v4Dhvj1g1b5UT6nozvswazCCy2QmWpnfsVn/xQxo/4pHzs5Ep1oAxP4EkJP5HxU/xs2uxm/BLXBBkb1RJKfDu5ViA3liYoanbGyAbNHiAc/AK/lPArGb/Gb/LgKTXejUmgguoyqJNdMl3zzBaSp7j8TsbvubgUJZK2hD9Q787X4Nilf2J8/FkgNH3ct13P31ipdiThrwJV+fB0JZlF+dumdeuKnTQJ5i3ZTWVTDkHTm9x0aZPA2sJcpuww3UPnP31lfvkUHGL/5yMqwb3FiKn87a/p6lXJvk7V3JeaXUrilEpcilad38jFrV2g67yJnmfoZhGzaC/Rp9X2jKPJkoRL4IIcOBNYNnlayiGduUum2m/08pC6PDgDAnaoL670dcaUmvEmU7Na4OLJbWZmhZB6ZZrb2FxVs2pSaR+7S98CFem7qcDVrMz7fVYQYxk+ZsZymrGuHq1ZIbA/N9dM4J13KNlWTxt1wai63WnMHqfNNzIjGj+2GIZt2aaS2KXaPUbMqigRPo+4QMyVxDxZXCjmCyyZkKnpHLRIq6M1UShdSpQ++WikLu/L/PVYpiPTRCkBOxQ9FletmlbD6E0mpo9WFuG+gYT6/A5TIqenrZt62kIfCW1UDZq8wj+pw+af8torJLGQ5lhRJQtZzPKKaqqBuYp0wah5cbyiGCe8uNOLRygqNcx1mSw8otwraqk7FWo5BDBSpo7JQrIoFWVeUUYbDbzRKIsSIXm5K8s7dV01W+KKZamU2JQFtTNsZTRIj71KYi2l/oxCLol11MSnv0o1MnUZK+iTwAWBv6AMPv7LJ73/DaC9v9PvSiykdx//9dJZl6LGWWdn3PsH/afvR2d/E3Y46z7sd1b6BqdVpv/F+CdR/IveHgd/aQO3hYYhQmchdQyjbBCeUMMZeAcxj9cFg6gK+YsHsSjkLxnE4tAZ2vcXj2IZMII6F4gu0hE+i5Ud9XRWdQarh7Geb/nd/mJ/ia9pCJcMo2UQ2+nmzo5wQ2gUVwKp02HsHsReOmjvCKdohnHNIA6dJq0E/k3PVY7OS2msX0iW1pBflpEPltOzFmEEyc4VZNtKdNHNG7Eat9KAW4qn8Qz5gm3cTN98LloDbB6J8A7jRa3hEXTSRDFKVGTEYRcOhO8dlzibKID1JHcDqrEx7dtn6fRm3EBnzPVJ0odv3U4cE+dQysuDZ2GzhMVD6B/BiwWG8bJWxyrn1wheQXLSd/aGh3DT2KVdKb+9/gTq2IXbh/DmDAreOjSEW7O2RnEba/7W9Lkn8/BeR1+2JETxBS4jSzYTaprJU1uwDS3Yja3opLckLqepfwfx2on/OOhwyc+gR8Ix+idog6wUIo0uUUQeuAt3prGzlnDEfl1UfD9cHUVsJnn1bS60dbhDZN2JtvvwrgmnloD5XUXPO8ZZ1KZDU8EWhIn6/UV4CHdPJmqj5ynyfCqedU6OAHPYU+POHcKHJ5NdM6G2cOPhtMxKWvnU5T416f61YDbD6QDfRisHeG92gO/pCA/jXg6YJ1Q/itNjOTAWwHLWqn4IZzjGtN6XdXKIdkZOj4en2km+TnJ7FPMQI0gnsA5HKGAmrqY05pB4UCQ/jRDFwz8lIMVeF5e2tGU3kb7FtO5gCJKg0TO4f6Ob5Q/h08dRGW4YwTkXjqOO9hY1+B4dwmMnUeV3n8N8v7thCF87gdl85Hf7vjmEb03WU8UsSpf56MFiaGjEYUq9XgKQ4ehZBtfTaJRw9wJSigpwWqkWYuFknxPiEXyXFZibBssPXDgByX0S7qJT48JSwbjcYUoIq94svB5uBGmGG2llhvPDZ/Djcw4KFjj25eazYYzPPOLj4jaV5qOnvVXf4PCZx/o57/fh5yP4bREOnISP3Od3DyIRrve7h/DH0w5LP6rwVFpIJYnhNPOTP6qoHFWjnkpUA71FHMGlKPJvkfAUlRQx24lZhfDSugbFYg7tLRCVYpHzdpEIiMXO2xKxVCxPvwVFOH2vXkTECqeQu8RKPCFWwy/WiIvFevifA1BLAwQUAAAICAAAAEEAKrhb7jADAACABwAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0NoYW5nZS5jbGFzc61U/07TUBT+Lsx1jApjoDBFREUdRR0qijJEoGyATtBtaox/lfUGKqNt2rslvImPoSaEBBMfwIcynts2oNlANP5zz+n58d1zvnt6vv84+AZgGq+T6ECngpiKM4gzpD4YTSNXN+zN3PrGB14TDPFZy7bEHENndvxNFxLoUpBU0Q2VYcTkzVzN3eR2zvWcpuVbjp3zGnZO3yIIzqA4DVFzdkjLlo6LLXPX8cTYehiZl1f0qOhFiiFmOjblpktHZVWEZ9mbQVRaRb+MUlzy2NyUtnMqzmOQMl3DE79nhg1RZgYXFFxUMSxbuHG6sugWvVxYqBaW0kTciIrLGGUY3DG2ue7YNUO8tcQWab4wbOETbLa15vFWUxpEYpLqviYfYIzBODVPrWAnWqLu5RNmcEPFTdm8oq8srC3LnjowIh2aionAsVQoFajZBG7Th8nrXHAzgRxDcoOPRt8MXRVr0zZEwyN+OqvVPPGuOyZ99JYsm681dja4VzU26mQp/9fG6K7xNzSbNY8bgtCLbehu0/yxJYTzSvWXZ6szrYlzbeBlCX/Am6WYOQKNN1wzKDMeMscwlf2n6uaPqe4vasm2h2g10VNXnIZX40VLvl93CHNHxtGeWHQc4QvPcF9wseWYfm8cC0ksQlewJH+OAsPYEaRlN51tHjEX/i9FoyYcb5fh469URIEh6Iphm3Xuj5UcZ7vhnjwXvyVWd912Y/S+HectELpRr1cswfMJLDMkwgkzWQKrRAIN/5HhuXQHrIwyBnWVdpCn1w3f576CtRO2Yzjw9GNFI6/gFcP1U7GgoELAJ4fSnIXBuEubpYP2VQwpubBJS8nFGsj+SNK6pCU0SXoHxcdIp0VE+j2yFEmeIXlB2wfTJvagaLf2cFa7vYc+LRPbw8Bn8jLclzGI09kb3NWFPvQgTXf001IZiNCnyP4ADyPsSYqXtQ19ReLdFwxpB7gE0HkFmNjH1U+HyHGSoCpDlGlCeXSIMhGh9Ico1zUCyLYHGP4F4DFmIoBs5E2FAOPpW+k7Wpvs0Sg7Tw2G2iyeBHIOT0kOoBPzFFkMzpXgfIYSeeRyzeAF1uczeIkyqsj8BFBLAwQUAAAICAAAAEEAEu0HFncIAAAREwAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tlcHQuY2xhc3O1WGdgU9cV/p48ni1fjFESdpgOyJJBGMgAEwI4UAiySWowwYS2D+vaFpafFOnJ4O6R7r0h3ZO0pWndYoOdjnS3STrSvZvuvXfaJP3O0/OQJdn86Q/rvXfumd8959xzfd+jYx8DcK1h+OFDmYlyhQpUGqg7YQ1YkYRl90QOHD+huxwDldvidtzZbqAs2NBRjSpUm/Ar1EAZWBrTA5GuVI+2I6l0ciCeiSftSDprR/brFEWrMtpx4nZPxkB9tBhrxrEcHWn3uJpFe63CXNQZMDO0Th4DgeikU+1OmpzNATofULgMlxtY0G/16Zak3WU5h+NOL9+o1XZoc02wULKhkOTHfCwwsVBhERYbWFYqpqiO9eg0Acn0WmkdM7C5qP6Zxd0YlypciWXUlPBUrphdagVWmlilsBr1BlbNDqaB8j6tUwbm5pzMOvFEpNVKNddgDdaaCCo0IGSgdnI1Gs9w03zJbmIebIjmL1CuEetMrFeIYIOBOXlaDage7RxI36i7rWyCWq6bik0ulZoLKQ2FJMFno8ImbGYOdGXTaW1TXd10b0xcY2DeJHGvlell6H5cjeskl7cYWBScItSSTCRyCdXc0FGFZgNGqAbXY7uJGxR2YGdeRNTE3Unr/uSANnBFkVgaOmVLWhRulP0oT560MwLsHoXHYS8zP+7otOUkubfz86Dc59EJ503YbyKq0Io2Al7Iwvh7rUybPuW4tdcpEjcr3ILH06Dtki8PFkHQxMG8Qs5lZgA0IhEfVrhVwi2zYjE/we6U76Oy5dE8AIiTVMYxhSfgicKeSBDxvGBy6dQIS+E4uohYnx50octnE2ViWSt0o0cKyElrq9/Akjy2HFXc5YMl7kNc4QT6GK2jJTNX5LF3Z213PyM3sxjjrH5NI/2wTSQVUridnaGEbnrQHU84UnhbgjNrLO2fHxk4JrIKAzjJUAr4vIxLplmKlU4yV1zLikU8wekGMKjwZDxFkj9HNrAhOJNMkQwIoAxPE+yebuCG6ds6vZJmwVTS/JkKz8Kz2StiOqEdfchOUFA6oNEpSX+HwnMlo6q6krZjxe1MAOV4vth/gYHtwZK9TQ6J2cxL3rxI4cV4CfXnCnIf+9PK2fatUwRfpvByKS4zntndn3IGa/BKvMrEqxVeI+la+vSK2wyuSp9imG7pVOB1Es7rDUQKqmRmR6SEzijcKQ2psjuZZpcMoBJvVHgT3mygwkqlEoMG1gZnOzjqd8fijqvurQpvw9upLpuK0YQLcdFGd0ka5Ux/J95l4t0KZ2WTVxeTOpHMpm0rEdlJd+Oy8xXseJr9YwXeo/BevI8g91tOV69mtodL+VN4WnZW4f08ckIhP9rxAYUPYkiAt2MZOcuntd4JITH7YWm95wW5Qo5iMpIPd4iVC5KtF6X5TGFr4ZHerm/PartLkofRHGrb33bgMJNnzvhE0WElskS7uj3eY1tONq1lqskvpm2FlrfzqDlSvAamTT9F4phlKmjoYG9sSca0nPJxW7dl+4/r9EHreELnqkXLN0Nod6yuPnZrb6nCtvplozbP0lBLhFNpW+l08qRbhTOVkOuff/epLtY56RkTnzdw2aTKiZXJUW28rIpaFnUqYfUfj1n1PLzqOSFsLbb7l5DArq65nq5cOPWbuJ/Fm2V+JhUIbmRnnKAQ2PqmydmwZNstrjlfD8csfzsd79J74rJv1dIx14sgD/hdyaTDw8BKtWqnNxnLzK3EN/34Fr5t4jsyGn+X4UzaiNsDyT7tmcpNy3ssOT/YfE5PBdFjzCnda9mxBB2JJpN92VSxDC0heHAwpYuwH515BPRUtHDUaOcA1VyF77tDRcpZZ1ThhxxCjFCIcT7kx4/xExM/VfgZfs5xuEBF1IWRvljd41HW9E/9euD/H/OlL+ZMziw7E0512ElUfiXT3K8VHsRQHYZI+J0Qfq/wZXxlrok/ytefFL7krv1Fvv6q8AC+WIf7SfiHEP6pcB/uZ5Xts22dbklYmYxm2T5c4lSYdpawGcnDxCMGrrokdE08xploZlZmQI4ZG+ihjze/CizGKOo40I7xy4dzCMh1VO6Ecnd0n7w/cP0ed/0j/OZ9i+9+V/qjXJHr7zGOKeV8NoUu8DYQHoYZahzGnNC6xjHMA0ZwxTCWhMLnsbzxIq4aRbgM92LNMJqGKGTg4/xdzLMcWEA1C1HN+2MtKUuxhK4uJf1eruZMneZEJqZuuwdXHwmdR9MFXBsNB7aOYpsPZ7CLJPO8+5gzxdQodhtobRzFPoNMV/LlgEF6e1t43RgOgSB0+HD47GMPhcIjODLkBitezWeQwHJCsoK+rUQHVuEob46fILUWvkewycT1Jm56mHTgk+ijnHh5i/wzwAXkPJaM4LZRPMlANDyKmEDdKwYTPlxEehSnfOJga5hQPRU8tscBqXUVrMUcBHm/bPB24FP8/TQ+45m52wOjOxf1M85gnkAiaDxH0Cgfmmq/tTE0hueJ7RcyWGLwUsPlESTp2isMEMs22bPXjjOF1hEO0dE4gtOTsKzhFgHruU0Rvm9gjjRxKNiI/Xy7lflyjJdHjWtcmPwoW4j/YjWBwmf5Xc74Pkc9vCp5UYQYhWRjrRgKj+ENkjFvmUwNv7u6hUhs9VD4Qp1fystLiWWkCEdluHwY75iUk5ShHHlZmx5vk8dbGwpfxF13wiw/i/KycxOR5WQ2uZ5XwKd2GHU+KXRPfJfn6rJw4NwI7j6DgCAvyca8+VApdRtcdZUEooz6/NJGPH3bvDxZGOJ2DPs43daEWSJ3nSmhqWFcUyCn6cEJz5aTTzjMUGDrCEbOTUMhSDNfdZV9DV/ncwdMfIMr33N/f4Afcf0X+CV+4739duLtDxNvf/be/oa/8+9fbnfw4d8skv9UVnOLH6WhRf8DUEsDBBQAAAgIAAAAQQDsohPEagEAAKICAAAiAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2luZC5jbGFzc41RuU7DQBB9a5s4F+TgDgEaQE6DS4ogGgQNERRGFHSOvYTNsY58RPkoCkpEwQfwUYhZC0hwCthi53jz3szOvn+8vgE4wV4JGnQTRhlLyDEs992JayexGNoOjxm04IGhZrU6v/JtE3mGps8ntjfucWmPw2AiIhFIO0ykfSWkb6LIUE1ZQ1f27Jtun3skmOdTEcVC9hiM88DnDJWOkPw6GXV5eOt2h5QpXkw9Po5JLjJRZVidyfwgDAVH9KQbJyExDrMTnnZmHCcOqV/7rE2ckHuB9ITqUrcyj2rdMRxZ/9BRhXnvkXuDKBnNOPNFrcUULVP4DGYYxG7MU49PggGPGHSrdU/PdoIk9PhlOl1BLfFYidCvmChAnRwYSnTrKFPUpIiRNV7AnsnS733VgPAVhZBfQY08DXWDFok18rLIOiEb2EwVtsiyVL1BVlP4grZCtsnX/pxi/7s3RQ3szCkrVNOfMvUHdDdTxu4nUEsDBBQAAAgIAAAAQQBqS0ih0gAAACQBAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyJEVkaXQuY2xhc3N9T7FuwkAMfSaQkEArvoAFhnbhRqQyoaqoSBEMSOxHYkUXnS7RXYjUX2PoB/Sjql7owILw4GfZfs/PP7+XbwBLPEfoEWY5tyKrCzaitlWrnKqMsGcjUs4LtvOPXDUR+oRJKVsptDSF2J9KzhrCQNa1/iK8vaS34aGxyhSr9J5uWZ2tkVqsPU9xvno9EpKDb2a8UZoJo/+ri06OMNyxaz4r5w2MCNPHTgnjrTFs37V0jh2h31kPCYQAXZB/YoDQVwEin3sYIr5igrHHBN1ugqcw/gNQSwMEFAAACAgAAABBAER+czPbCAAA6BUAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9MZWRnZXIuY2xhc3OtWHlcFOcZfmZZGFxGWaioaGo81mTZIxuPpBGIUVEiCGhEMdpEM7ADrOyV2V0S26bplbbpfTfaI21taw/baisYoE3TK2nT9Ejv+0jvu/23v1+aPu/MwMKywNbmt+zMt9+8x/M97/F9w+P/GX8YwPPwLw9cKFPh1lCOCgXeE/qwHonryYHIvt4TRl9WQUVzLBnLblNQ5m/oUVGpoMYSymVj8cgePTPYqac9UFG2CFXQVCzWsATVClZHjeFIX3rASEbSZmo4lomlkhEzl4x0GNEBw1RQGUtmjWTUiCqo7sibpLkmMVWjoRbPUaCeSOXMpB5XsKGjmEnncaTdvlu6dRqWYTl1M1wChRTUduRX1p01Y8kBS7Bew0oRdGcNPSETV2h4LlYr8MQyBww9ui8ZP6lAOerhozXC0VoFnf6ScMx2OHvmqDC6XsEVeYOmoWcysYFkwkhmyYU5lPFgHTaI76sUNF6u74YeD/xoUBHQEERIwfoS7AiBfam00cYQXeUvYnT2lHi5RkME1ypYFMvsypl6b9ywkscicZOGzdiioNwyrGCpfw4j12tMzxuoOGAwCfcW8V4Mz3yL2pFOx2NGlHFvRJOKZkGyfAEiHB0PtuEmFds17MDOGQVgV0mGZWLcmdPjHFw9Har9uGn2jLDRiF0adqOV6UcyTopqaSsQ1TIhqU3yvJ1rmDs4UzVVhQ50qujSsA/7FSye8ZT4h/V4ziD+Ff7pmi2peNyuoaZadowDGrpx0KqXDMOyaQG//bmkpRvZbxrRWJ+eNQijB4dV3KrhCI4y/sVcsTeYRiI1bLT1K1jrn99gw1ExeZuG23FMmkrWMPVsiv1l2YyFtDnzBHAHdBW9GvokSWtnizDtB/VMl3F3VmQNDf0Y4JKTnChMWCeaKmIzeqdNRS0UDGmII8F81xk7hvim4gWc74vF+Wt1BlYUUxrSuJNdsy+VSOeyZGlHb4btQkHLnLk3h7kia6lCBlkVOQE+PEd55OH6dkdjWasvza7PUlK5oaeWO9Dd4uykxLro6nfGZqz/hRpehHvYo00jHdf7jB1xdqp1RdNkmqbdAe/V8BK8lPG4y2SmKPDN2VimCqehR5y+XMMrcB/7ERlXcENpRV6M3Q68SsOrcT9LjqYs7LX+oi5fq+F1eD3lhoyT3dIFa2bQwynWZBneKOS9ScH1s6wskGpW7JqkK79Fw1vxNnrKpaO60LLNX7wHlGRRYurGOwTWOxXEF8z40oyWJCW9/ZSG03gXizihJ/WBwuOFsCbkvkfDeyWeGveXfeYuo1/PxZn275vRGSkssh+QvehMwR44X4wfxIc0fBhnyagejVoxrp+DUXsj+KiGj0k3UmOZ3Yl0lqWwqJuHAD2bMxmN1pmBbZ43ZYm5iMA2ftjDWlJRQ/iIJY2uXKLXMA/a23NFZlA3haotRTv6AgFkOSXkpDLXhjDf6YbKi7uzet8QF+aA2VoyhsJuwvLUheyZhSK1oKC9cK4YjaU4ESIPFI9mUeJLrBkGoT9lWqedOXOFQuH/wbNl1D5lK2jzPztZJEYrZeeJG9IpauJ6ojeq+yZnfJsVHF+o5O01X/aWwQx2vNqL822avbxnw7rdDX0bFRy77P2txLzVHJdMX9+1/89+yjOVp5uTfUZrTIqpymb8GjHHX108t3UaUvmsVu/OVCqbyZp6utPIDqaimeoKPOHBN/BNFd/S8G08yX01jyOWHE4NGZEOCyk19H69j8clNquqxPRfT0wH7yjZDvboyWjcyPg6UqmhXNEQzaF48GTauLyHtsv5dRtmP21hILp5Qmjy4rsK6oo1/qNk6/uye/5Aw1fwqBc/UuCf//0sHyUvzlSX46ei/jPZXS565e8+mvyVzP1aw5fwZa/8DXPudzL3ew1fwBerVfxRfv1Jw+fxCBOnLZk0zJY4+6qc3t1SWSr+xrflkmKg4h98VZ9flE3EFsZGOnbxNaCcr+Z8OeeoVl60rftK587XZ+u+BNU8/36cYxfOcSxaaznzCY4O8dhSzvuGwCUogQmoRy5h0Qg8geAIvIHQCJYGwiNYEahzj2DVBQoq+CSvq6HyuoyHi6U0uJzXFajnZzWd+7CKUp/CecdFABUW1NoJVB0JXIQ3qPC66hKuPD9lr4J34EpeL+DTjt4GWhe9xRNYZ+tdgq9QxUcRvsY6Ks38JbPLKb7iMajKWSwRTfk5iqvPWxTklf34DK8qXFXtKgY5xZdlx9Ia3kWkUtRHET5X4DfEK3PFkb7LYbExMIqNnY7HpcFRXNcVfhR14YvYGnoIN56CJzyKlrPwTKCRRN/c6K53k+Ot9e48tGWWpY28bmLsNnO0hZ6us6BWw/U0/MSqorGVX7ofwSgVBUSb/APJCiVBdEyCGMWeztAY9ioIjuMWYAyHXDgcyvMoJ0Qip78m1JDB9bjRyRVmhBxGHfNn5P9SvPdK8E7BfcFJlq7gGJ7PPsmljOG4glMIyoj73CMYbCwP1ZeH68sD4zghvpNlnG0cg1mGs888GR4nc5x9gQuTcMnPiy9McbHS8tiKStwML/agnZ9D2AudR0Gbj7LKp8FC7FBxx79JlQ38IQIfw7gD/B4nOLscwJ024K6wA3dVeAqtO1TvVsbwsjIcPvvMU7LQ06iehBaaAc2mbR+h7WfS3IIWHJiENA3RmloH0gQhfRb3O5CaCElSexXtegjnlSSAt9dYQXoDGNI352ttiRXVHnhwmITc6hj8HK8PTwWngWhEanEgGAiN4+0FJjyWt9ug8S3aocjrkq7l5O82qstyVocFUIj5+sAY3i2xenAEDwRDYStihZBuRx2Oscsc93qkHzq2wnwmT+tCtCKrer+LdnrG8EHmXd6EXUaHqcr26qhu4t2qeFbOR05Z5esOFhZt+1TRbmcFUJ8d39HfQkHRrwmy4AIsuNNQ3bRRdq7ARrNloxyu6u1s1HjMevxVfI13NwUyeNyyVo6vcynfwffwQ2v0Y/wEP7dGv8Av8ZQ1+g1+y689+gO/f7Zyw0UbVfhLxSL8FX/HP1H/X1BLAwQUAAAICAAAAEEAa446ihkCAADoAwAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL01vZGUuY2xhc3OFUmFv0lAUPY+2lNbiEOdwyIab07XM0W2J8QNkGSEYTVAIRQzxU2GVdOnKApTfpSxxi0azz/4o430VHRHDXpN3e0/POffevvfj55fvAJ7jQEaEIXPsjM3uWc/xzbNBf+wO3b5vDgLffN0/dhQwiBokRBmkUr1ebTOsVxcpClwS06BwSbRRqdcaTQ7d0qCFLu9KzfJLjtzWsIQEg7zVKlXfViyG7PvF1iqSuCsjoWEZ98iq6/V9h2FZN6on9tg2PdvvmbXOidMdETeF+zJWNaTxgIpdEyp+cEpVx7YXOLUPDM/0GXXZs4fDwgxgjQau3yvMVuAGof+ahnVkacyi67ujQ4YVfV75ymjFIKk08FoMSgwaf32s4Qm2+exhG0OGDd24YXqq84cslglgWKq6vvMmOO04g6bd8Qg5+E8Dxk22iuX2fHsUDMhA0I0WnV+x601H2vtn8OJit0PyU61+MOg6L1zekcLhPPc42qfBU3TzxKNVfqMAiso0ajwm0vxGEEMiXMc28Q3KNinypU4Q/4w7V0h+pIwhR3s0/CYSP42dv/xIiKpJlrvEyhXYPD/CT452zs9CoAeQczuZC2Q+zZGf0h7BbkLlhzYtYhLOVyr6DawtTCBYbXEC2WpLE/oD8xVjyGN3Km5MxfmvpE0+FC6wcQ4hTDbFMJHD5JEUJuolts4Rv24sGeqjiJNrGio1xSf63aaJvTDu/wJQSwMEFAAACAgAAABBAER2CteIAAAAnwAAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QcmludGVyLmNsYXNzO/Vv1z4GBgZzBk52BiZGBvmU1DL95IL01Dz9gqL8sszizPw8/aLSPP2Aosy8ktQidgYWRgaBrMSyRP2cxLx0ff+krNTkEkYG1gKQPCODqIYPQjK4BCiYbq0ZxsjAFZxfWpSc6paZk8rIwAM1TA+klI2RgZGBmQEEGIFmszKwgVgM7ECSiYEDAFBLAwQUAAAICAAAAEEASGmvWKoCAAAvBQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydCRPdXRjb21lLmNsYXNzjVPtThpBFD0jH7vgWBCFFrVq1VrAVmqtbRVqQcRKQjBx1YT0F+KWrMFdsyy8Qd+nxaSaNm383YdqemdYoylNw24yl3M599w7Z2d+/f72E8BrFBQMMSye6J10/byhm+lz2+oYLcMy03bbTO/r55btLOy1nbp1pgfA4OXwwc8QOKwUdvOV98VthkR5sPqMEFA5AkJA2d4v7RwUt0VumIPLnCspcvc4Qr3cfjHv8kY5Ir3aYrno5sY5oiLn38mXyr3UfY4HiBNt4ShfPixqDMkPg44YxCSmFMQ5HmKawVdvWqZOXRLJ8mmtU0s3a2YjvXd8qtcd4s7ikYI5jnks0MS3hKLZPqP+nVqzre99ZFhL3KkuNGutVuZOQnNsw2xk7nYQAlJ/keMJErS9rGEaziZDLNFfWUoeqfAFaeuLKgIquIqQioiKqMitcLzAqrBDztNiWEoMbgi1vinzFqwT8iJUNky90j471u2D2nGTMtl/zJQcvEFAMxpmzWnbJOVJJI/okGTrTXe/G3+5kh1Ud5OUg5rVtuv6jiGmHO4RloUetajoLWfXajkKcgzT/xdl4CXT1G356YQVitslt0IGz9JVUnJxcTEAigE3cjeG3BhxY1TE8IQ4pFTpI/5LrJLOGqE5iuIJdhH7iolrTH4mxPCKVr/8L0z8ebq6N/whmQ1GWOoKM9dg/fwhcYRoFfwZeOileVNLU5d4/KWP/IbWIayHg+LQuE224JVDpcL+H2BVTxcerertQtGqvi6ZXPV3MaJVlS7CWlXtYkzrH0LFBtZdvU+u3uF3UoskPZdIXcAjwZJXAkWCpz4JghI880swIsGyIkFYgrQqwdgVnl8gdrulaSi0jmKEnJ/AGLkwTk5HkUcMFRrJ6242g6yMb7Ep4ztikKOkwuj3Vi7+B1BLAwQUAAAICAAAAEEA9YC6r84PAAAtIwAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydC5jbGFzc7VZCVhc13X+DzPMG4YnwKMVWbJHEpJhAGFbki0BlkAsFgihBQSWvOUx84Axw8x43hskeY0TJ3FsJ3YS27HkpXUcm6axW0uRkJCTOG7SLc3SNt3Tpnu6t+nepk7Uc+57zAwI0KTf10+f3rv3vnvP+p/lDl//8cUvA7iZXg6gCB4NXh3F8BEq7jEmjIa4kRhp2D90jxmxCb7mWCJm7yR4qmsGNPgJV6lNGTsWb+hPm+Y+IxWABk8JSqFrWKKjDOWEa6LmREMkNWImGlLp5ETMiiUTDelMouGQmUqmmbA/mbEjyXHTIpT35EgyuSYNVxFW5tZ6YokxM7rHsEYVswqH2TIdy4WTdsyI2bHEiIaVs4ST/X2mHcAKZ/9qHVdjDcFrGbHobKa8rUm2XKPjWtniZ8FSRtqMyuI6Heuxgc+NxRJ8LtiTM1KfnWbG6uhGHZtwHR+NWe3pE4cyCQIdlQ81OsKoZTFTvNc204R1PQvZ5oCzpakU9disoUHH9biBsCwnaVsyHme/8AFhxXsNO8kkV1TX5KnT5a4znS3YqmGbjpvY2whevoXlGjWsXvO4rTx8VE7s0NGIJlY4oZaXzdDOwwW76JZZcHEsUYJdaNHQqmM32gibFsdA1X4HAYSSw71te1p7b+1oJ1QvaJ3Zp1i5DnRquFXHHnQRlszCEGuTyrDw26svl/3ylXkUDHKA7NXRg30MxXFjzGxLJiKGPRizR3lk2UbCZuRuqr4cDTWXL4mo+3UckBgrjsRNIy3IOKSjTyBTErMGk2lG10gpDoODbFDHbTgySyVGqIJlwjZiCWa8fB69xHuHsVked+i4Uyj40uZ4csKUpbt1vE+WPEY0WoohRDREdZgi0saFLD6YFohVtbqA8/CakBrRMYoYU2dSrfE4obK6Zz6IskSCiDEdcYGD1n6oq7O/o70ECSQ1pHTcK8sLZoq2UVaO0aG5mSLANrN02MiwFdOmERkl3DKPAwoFUM2AH8c4ETSGounYsF0XOpbMxKMhP06wqRvdmTC9X8cDeJAdNW6cmBFq+XyePyqqPazj/SpfRJMJMwjCXln9oI5HZVVL8YmEGQ1y5v2w4Osjc0A6o0QhuBLhPqrjcTzBzrEMlvu6wkgd1fAx3pxzGiMrkkmnzYTd0HHcjGTEfR3HI2ZKBgE8hac1fELHJ/EpwtIcvewWttiIabcZGYtts3JWxugfTSePGUNxk5PGs4QtyfRIg5Fi75kNY8bwmMG8x8fZQ2Y6nUxbDf3JVCzScTxm2VaeAJ/G8xpO6jiFFwircg52z/ankxnmwOZlFx0wLI6QVdXzylBzVIi9pONl/JRC8EQswudqFtg9v81f0fEZvMooNKT2FGz1ATn7mo7X5ax32IjFJTH8jMTq5+bkksUSk0cQtQtv6HhT4sfX2drV09EehBd7hcFbOk4rBomkrWLmCzrOKvhypu9kpmbUjylCfcwORRSarZBhh+xRMzTOYZGwN4e4fPE8ZoW6k0MhY4RTzmaR9IKOaUm1Ort6f7rdHDYycTvIrcNeP75I2BCzrVDaTMVjEcMKSd4J2clQkgmnQ0Pp5JiZtjaLPF/W8Q6+wr5KmxKc9gLBNCBK/oKOr6rc4dYHP36RAD9+mVAntg8NJ9M5nvYoKzIv4wCH4K9Kl/N1glFwiSnEq/M4Tfn5Gzq+iW+x5I6NuXPY9pPkKifPqJzegV/X8RsCEQ8bXubf0fFbkstLZwrCXvOErP+Ojt+VQq/FrI7xlH1CeqXfF63/gIt/9Zwuq2YgCB/+UMcf4XsSCREJNkLrlazTlN9qDGcSKtU37I5JWcyMc/ciXP9Ex5/iz1gS9k+HytTrq69wTNLxX3BMHbbMdGMAzfi+jr8S3Aa42qZtS0qvLP+Njr/F3zGcrcyQpawoAOqaJ1SD3Jf+g+TYfyR0FxSiBVbzH+CfNfyLjn8VGF97hW6OVVKtX5Bh++86/gP/KYkjlYpzul5XvYAxO92hah3+W8cP8T98is0ktWewoKbmCoTnSS0ScD/S8WMn4A51tHKxZihzwBNRkbQuyUyCIVJbcADVdDNN8upU7DQAHT0dLk1NJ79ANcBJycG65acAp1Kn7Ea4vttmaKNV5+YoNYyacVOtNoX8pBOqNlruzmhdSMZOqKmxs5fHASqjco0qdLqKgoSynNo9ScGONmHEM+b+YS5s1d35VpHPDOZmWqbTclrBMcJgHjfYADvmAdPti2fvXPWgVTpV0mpmbM108rNb7Lyta3RaK1bys5XapUkJooSuZUhTSEDfPS/oA7RednCz0VMQ6Lu7C21iaaNOm4hbVp+ymaqy+QDOa/34CkM1OoWJrz4+DlPTGCdcPWu3syrk+dUUoHrarFGDTtdLqsu7yDnWZGZlafPeTCxt9iYTvZl4PMgGulGnLbSVi51tWuyYPYUjc77wOMBXPi4kNl8u6Ca6WaPtOu2gxlmX0VlSCyZicRXkO+bNbzmKC2suvJolxG5Rd7DuAIfMLp1aqJWTnHsT7U8KPPOc0pHIjDfVcDEu6YuNJAw7k+bEsHd2im/+v/fGO/n+t+3K1C5bkXMbZt+s5zknu/YtiM25UDp6xftyzQAjoC0ZNeVaH0uYvZnxITPdb6iWcEmfbUTGWAF3bhTKeF7BCxMmMGSOxBKHOF1G51Re+alBdmyqLsBKslEzE5x2pEfdMZfOgqLMurcxFY0Ozmrbsw0uS5ptsq2cTxYVqmCuC1xsFu94msOs9lFCePHUlZVa8eFr7rC6eZSohnwfd4DOtdr5ZYgLWMxqTZzITn0jsQnzcErt6ctw4yMXBo3bkHEjzVW5LG6MD0WNKnXHrLqecF/hHWPB6afAjeyhvmSG/d8ZE3eVOp83iyV41stZb58pYGcFKnYnkzanFiO1z7RHk1Gr3EfRAJk0rNGIVATuwqpyJowlJrg1dm3r/LrRaUTspFjg+XzruxsdonuMRDRuWlU9yeRYJrV4CzXrYP+J1HwN9RXKpkuizYjH+xhdTX66h1BE3CvEOVk2hshPCVngN7szEHLuQmqdc7LfvdjzjItDSUjAYfFHNsxEgI7RcY1O6HQf3c/t6WU8exQIWHhjeMYspeP5s2/8/xup8I8Oy8XPLmbYCnpwzj124V/LBsqL8dkKvOqnRzjvcitCFehimz4qLcuHdLqT7qqgu/z0GFuMje/8vMK3TnqcsJrY/hTi+jjTq1FoWF1KmciR8mL6WIA+Tk9p9LROn5A7Tl6/JjWPg5ebACNuVdCnfqJOlHOK3pVImOm2uGFZ0rto7jeNPr3Ir1BOVmO2Tl7T6BRhY0F+1+hFprv4VqbrbMYNfGcsgtxtg/J7M4+C8ouyeodRq95lKAfRbh4XURvPl+fN23l+NdZk5x1M7do58z5FbzX/L6ZOXruVR9+Gh69JwL3h86Dw29COnEfJOQR4WMHD4Dks5eEKHq46h8rccG249hxC4bXnUBWu9J5Ddd006giNxZXF07iRcBLrZLSd8BU0N/rCZxGo9J3Bzmm0ezA4eem7p5VYe/gZRoCfVfCyuOVYywJeg40I4Xp+bmMjNLLYLahGCjXUxTvXoOgS9sCnoVRDs8adpoYfaNgCviZd56rbDUiXzeqLkutB/A+s1VmELoI/vsUzUtx96ks9T/dSj2uU7WwsccYyUXItH1o6jV4uSp5zOHg6e1J+cgE7rhg3smu2YCm2utz3Mc0H8KDL/RaX2momVHWKiZ7F2tpp9BfhFDTvJLyeN7K2cKTZrvQsRtGqFhacemk/PIrUV5mQeMt0/dDLdBjZjd5Kr2v1Ghm5Vi8WTuKF24v4i14vw7uKxPrfYW9xAZHv9dMYljUsVV6amVf63jnNzFrQiX5m2I8B9XakXM8wFb382Mk7ZM9uHEQb79gNg99RtCsNlqH4R6jQcJi9U/dDFPVpdKCcDvEXL+v5lGutPn5+E99ybf99/iZ2PRyuzRnqJErO4J5JaHVnMT6FdP4Xf3BiEsXB4718oHYK951EOe966CIeASaxpJ4nH7iIDwFTeCxn6DLGPRhFa9DFLuxW4o7Bd4mDyjMDrASKnOEl3py3mh3uWtaqvq6AN/uVn7ljJXM+ZE82u7r3sx1O41UXKTXCh99LwrV1Sn4WeTAHuICC0X7InxIIr9Nh99g4HxKTba17F0+eRKBuCh9nWNX11r+LZ04hUH8Bz7FVwrU8eHEKPz0JfWb82VwYOnDuRwW7OoxBBvRtyirlKC5rYce9hzJ+lvqFdVbidlfikAQJe2SSoaOE/1lH+HDtGXyeHTY3am7ndHcHVuJOTlJ38ZeBLMU7XIrhfB9XKpo/JzR/XkjewyQnUcKrs1RYwTEDDGEJIljFKNyAYbbpqFLDi6INxSz7OxwaDqcu5iMGXSOwOXMS3tNhTmQHlSbBc06immueOLt0nMGT4GSbVHQ9oBIm+5msAg+53uiUnFerUt55D/j9mhvtOxW/UyiTfMD4XatYC9c6h6lS9mLO+/nKWaiEzekqgx2YQAeOKSEC8K5sofewlMTMg1kV7+YQFRXr3cgIhmuDbzMCZPqlSawK176NxJEzeDf4teAv1Z7Hr0zh1y5jeT8TeYBh8CD762HU4ZEZe65cxoqfzea5HW6eW6EUn8a3i1jrz7++QI57dCbHLVM57rYsmQ0umVIXUr9ZhDfmZOvHeHoEN7sHtrnZPegk6t+mBfPqkzM8K1pk2pclsdYlIRnz4FxuT/P0qIzV1hvE4/xeLgVSOJ7H74Uv4rvirj+eG6vPcgp8jkeP4wn3+KMuOrZLKaoN/vkU/vIkSmv9U/hrllgc//dAL3+srFfJ+hSKPW/wtJqn/1QEb04lB5CnWPYX2Ckv4ia8pNRbD89hlXyQl24kJcn7PSxXM/kzmivRZqbjcc0XEAH+DZjGf3lxWeZ5BVcxziG/3LlnO1QiZ57hM3hvCpf49S6/jPAZ8si75JmXF3DFazOuCIkr5GeurDe9rjdVmF9amMTnZnmTbs+SaHdJhMIq+TCJU1juBFsgPEW+heDxpiLog2e1R1G8I9tAfM+No5RDpWQplUzCt5RKfV9C0RGPq/0FWtJ3xOvaQE2KXUPI5AIt7WHuK2t5w07HViIcL119MqvtRbpGqlZx8GsXaZ3TpuSX3C9wc3SW26Fz2Mpwa+L42oXzOIQLSOK8kn4rvEt2K/cPzpQhqUHie6/3Eqs5s1g8s6jwIL/wuro2u2mxSvAwTVWEaarmXvvIBaobvEg3MDpoWxE/+HL65pxQ+WJFQNp/l9IWN5LLON3QTnZjWCD+1hyrv6Lk1lCkt3BF5QvF3WrD+8hw+4RdNMSjAegUYcIx9RxTz3H1TKrnveppUYZbpQfoIXpYzd+v5h+gD9KH1fwj6vlRtfoEPUmfpGcgLbGHOZfSsy2VGKLn6HlfCZ2kF+glVP4vUEsDBBQAAAgIAAAAQQCKpvrR1QAAAGgBAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuJEZhY3RvcnkuY2xhc3N9ULFOwzAQfddC3IaC2BnpUBY8MnREqoqoQCoDs3FOkavIjs5OJDa+i6EfwEchHMQabrj3pHt3eu++vj+PAO5woTAhXFfca9vW7HUroXfRBa+l83rf+eXG2BTkXeGEcHkwvdGN8bV+fjuwTYTCCpvEhI/VbuzMq7jEsh6d77kNksbnO67qvH8zKnh0vloTypfQieWNa7KfWTZ/O/jN9Ilj2oaYFM4IV/+kJSwevGe5b0yMHAnqL35BIEwxFOVHnKLIbAqV+wQzzH+xxCJjiUFb4ryY/wBQSwMEFAAACAgAAABBACdlmxQpEAAA5iQAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9SdW4uY2xhc3O1Wgl4U9eV/o8t6dnyszECY4xZHmDAu9kTMCEYA8FgG4KNiZ31IT3bsiU95UkCnIQkXbO0TZu0TWKabkmD24YuScDEpm3aaWem20w7+9ZpM5nprJ1pZp9mSNxz73uSZSPJ/vJ9/b6gd9+99yz3LP859znff3vyGwCuoy95kYd8BS4VbngIpUP6Kb0ppEcGmo6cHDL8cYJnVzASjO8m5FfX9CgoICySmxLxYKipxbL0kfZgLO6FgvxCFEFVUKyiBAsIlQHjVJM/OmBEmqKWeSoYC5qRJisRaTqWiBAKYsyeZ2IstX2ao2DWrGAhoTx9MjJsBA7qscEOPepFqS1qsYoyLCEUBoyQ4bBakMaK9zaLfUtVVGAZwR2L63GDsLo9k2JysalL/Eqq5SpWYCVBGTITVkQPEdZlpHOWmw7ZT0mrqViNNQRX2AywwJUZCYUlOnhdUlSpWIf1rONAQrcChMXt055gc0X0kyF7Y7WKGtSyWlErGIkbVrbjCO5H7S1sznpWIqs3jKhpxYvQiCYFG1VswmZC8QwzchQMGyNdBofDwuqaNBPzFGu1FdsUbFdxnTjz8lxnZUbH9h89cqzbizrsEEG3k9BRnXbYrjgrPdCcJqPVDIXsUGnum/OoNT2C8y4VN4BDVnFijO2ZVDtdiJftuUdFC/ayXiEjMCDMuTWDNjVZ5bZLKrbwvhwWPmEFWTcfZ9wBFTfhIOeSJVJgS3VWvuzz5ppMMeBFKw4Jwx0mXJeDXjq1ORMHkcUdhFXZSLtsmxXiCI4quFnFMXRl2Z6WMzKh43G2FmdhVa4Mc3Y1F+E4WJUTKm5BL2FtDlNUHdD9cdMaYTf5LUNKezD72W1zN89pmzl8mt3ph4ORADuiHbcKR9xGeCmzMrMOPAuacrOfS7t3fDoJOTU9RbgDdyq4S4WOk4SSmQjMEaoHGIbK0pPBrgjNNX0KAjmi3VawEP0YUDCoIoghwpq57cNwGTf0MMGXKVP9CAljhyVczAeHs2FK+kyfsIOJqIK7RWJyAfRdmzBexBBXkFBxCqezxOks4YzjeiAcZDNuyBkZET0aGzRtk47MwbrlJLvVCBTgXsK57kFDswy/aQW0QT2mhZibpZ3SQwkjpsUH9Qj/BGNa1Aw0am399ktIj8Vj9Zp/0PAP84yh+UOmfzimmf3yLcJhwct6JCAYxPldM3ne0qLMvN+0wlKQ2BnTw4aW0o/N2Ghr0m1Gg/5GL87grPDU/bOiJwmlPQV4kPM4dtowojHh13ereA/eyxE3IOrLjnnDb8ow0WgoaAQkmr9fxUN4mIE/GOsSAgjVuaMlSVzTJxLiURUfwAcZygSA6Iw4hCUz6l2bM8/g9Rg+rOAjKh7HE8mwmbGFlWCLdRpn4rJ16hMUH1PxcTzJgR6R0zOLkpNehYwrT6sYxTneN2xE47n6h8O8zgd/Bp9U8CkVnxYhnLUAH5bMCiwjbIRPGpYAsM+qeBbPsSD2MhckV3VfTZ+w4/MqzgteJaEgh/G+ZH/lA+HzKr6AL7IHdb9fMlw1w0L9iYgsH1y2I7FE2BCmugMXVHwJX2aTcCTt1/2DBK06J5Go4+34qooXhRpund004uNe9WUVF3FJQoVAKS2z7KOWEQj6RScnDnNZxSuYEJAW4SRbnVHwNEVNnw/5eFm44Wsqvo5v8FEtiaksbi7UFc3HN1V8SyjtGQieMo5HhQbfVvEdESaFHJYJNlssJk73Oyp+V2z0RnTLMk8L94he6nsqvi8aKXfL0aPtvV7G0R+q+D1B7gnGuhkhi/Aj/FjBH6j4Q/zRjFZNdmh5Zj9DSSbgntW4+eDCnwgL/ylhf+5WpG+uDqhqfyAYlzD95yr+An/JyiaiAVmpd1dnbubmxbGmRxSSn6j4a/yUw1F2+sbxSIhrlMFFiPoK8Rr+RsHrKv5W7MgNoXays2nN0xEjIIz9cxV/L419oqW79aCQ9Y8q/klwEk7Xg5Zog/5FXCCGhKR/VfFvopwVSBjlUPXiDfy7gv9Q8Z+ijJbOxi7mY9yd0EOcOm47qP5H3Fr+d+ZNRXhDePVRHzx4U8X/4yrff8L6sMEJwVF5IhgfFKkR1yNxrpPXZ22YZ6LmNVOiyX9bxRQbDvnRRHwWKydOskbOTJjqpzyV8slFUMP6mX3TdzBqYznkUUkhvi26YsF7DAmBbQp5CUunPeQ3w2FT5E5/IqaHCkjlktGodXLdYWU1rll+LmUDRqCxgEoIy6aXwqZlzFwv5biv14Rcn0qLaDHb3S6HLHAGRqQFIPuOlqhUTktZyyEzyAC4J90crYO61cXeMyJ+I90oEuFlJ32thX1QaBk7kCoJO6vb2t6ho7xUiLM+vmyvZLyjVYTNGctiTiBj3KXVKq2htaLcxi3ZW1XOMIY9K/jxg3UvpHVC3vpZSZsJJeeQTdVUo1CtSnUCecuziOREYkzu0OP+QR+8eJnhkxpVahJg5+Xq2Sr9GxOo+m1GTNqs0hYHCI/HjIDYvk2l7fZVLxEO69ZIEV1POxTaqVKzaEGy3nKOJq/PbnmR9jFKv1xAzKhtnxXsj2ucayOxRo0zc3avI1BBi5sa9zzc+MS1YLxeMy0nFmWHZEdeYxHtoRaF9oqSxdiwPJfFxFH2qbRfnE4NxloiIyf0oGiLufukm1Q6KMtgvwhFNtqR4937Wrr3852zOAkLPUImV5iu4EBEjycsHm+Z9VllV1bEda58zbubCdtmXlN2zSeCBd0zOTtd+Vllfn17zotLpgvtPD4KcIK3ys8PC9qDEaMzIfqfbkHM/s799SHnTS3taiqFFPM5/cNM4vC+f07eGcxbl8uOUcPP1p63Qm7LTEQCWbvgWdcQbv447/afEX2dgHKFbkl+7ZMKplZkJ+MEaJY2nzm15saQ7OHoNFO7JRdPfzASjHHH6Avp4ZMBvSrVQ1VtlX3OHFwED9UhZbCp2kLYOwe4zZkngue0Oo4hqjZz8mRy+DwULHGYSXdVbSI0V/fNk9M1N5metPMGAlUb2aVdvMdvHAiKmCzgGGkUrAlFndxEd8jLgPgKu9c04wzPerTDiA+agdgCDw17KURhhSIqmcS3qTXTOgUjp8xho6ldSmIKvT/5jaYonP72w3STOES2gIN82QwZsap20xxORHNf2GcQdo9EjXe2aIvMTVtz7WqrHgp18Z2wuRSeBQpxQSqiuEoGPKV0KstXkp4FbjojitaISvcI9C4eNEOBVJtUSvcRqrJHbyrUekpxklk9ICrEgyq9y7lHnDCtYbZRKd3Bi62l9D7Rb7zjkOFDPSQO9bBKfgowxwZ2/ge89EH6kEKPiX7mw6ztNXaxhdg9auoT3dO/eYc722/N3anOdl4BPc59KDVxV/pRwplu8VWETa2dNhOhgGZfLTTSjAhzT34LmVH709tcjbmap2MakfjCwi/Oh5SwFtZHtAGzXjstPkNqujYYHBDfUSKy6OzUiC37cWHrJ1XS6SS/PS3eRlW6k+4qpU/MLyr6mO6Tgu5TKt0uY+AzIkA+q9KzIkAKuHmSfQxjQVskYlitIT0WE92w4vhJofM5vrmmXcG4dIqHQl8grJuXYxV6gbAy91bGdXszNnHnlQegAMuoDUMgOsRvebgHPvFnGx77xB9i5HM11sjnOqyXzxrUymcJFjDdYUFH7fxehiWp9w6xBjd18swRnonw7d7Dz+21l0G1V6D0XkbhJXh5WMpD3yUsqq27hPLa+kuorG24hFW1Fa5LWFtb4b6EDS8yJdFR/l2PQv7V+A5dyRJWsKarsYr1q8Ja1qsKTazlNt5F0Olm1kPI/gnTKPwMX0Fdb139BBoItRex6iVsOQ/FNQZXPr9uuIzrd7pY6jiax3HjTvcVtPZWuGonsR+4jLadHt7kvYL2Xn6WX0RnfUOFp8JV4Z5AtwsVbt7KPC+jbwK35+HEi9IMQuUlfAcFK7YWG/kiuAk3soIhbKdjPNuCvCm2t0tBkYI3FDQqOA5XgfAL5MSPpnjXzGV3+nLS3l3suxbsdaz9AK8K766/Ar9Qt7LO0fkijFknv4zhr6ZU9bDdgB1StWah2mrk2bKnpcak4DeEXsk1z6w1voxSNx23zZ9Xx87iVXqaJa+dQCRl/OexVOo2Dusciq/gTK/vnsu479Va3wPsgM7ahmmlx/GucbxvuzCxdwKPMOq6heE/RBjFMjFiaPkm2nd6KjwX8dQ4PjE29bpru3t6Oy8421eKkbNdKXNXKGXs8c/cv909NvXT2nF8rsx9DgsF4STGgAm8kIdMbMrT2VQo4/jK2NTPOVheAsYxfo7DeRKTcjyKwuXn4M6/kInNsplsLuLKOF5l5VMm2sI6/dYo6uelw28LHSTld8+jxjHfOH4wiuVpxnwFv19b5prEHwv1/sx1IeX+vSjl392cLjeiGns4ZlvQyrMm/1rYh2c5Fc7jABvlJrwu/qCGNqrHIerHYTrLNfdJdMnQ2YEF1W9jnQI/KXjsTWhvodgeVS25Cq8craik5FC7ikp7rol6RLhz+Jzg+H0IDzvxfIbfRDx3pg7xV6NYXHcRPxtFsX3gvzvvmNg22+rUzn84h8X2yz8zwS/G8ctzTuhPH9wrud/CuNIrD1AA90rakL+HeP68yAqhBe3jCBcY9jV27X85brY57Up5p6Pe8U1nfdI1nQ0X8d8T+D92navC5SzXi5Fcf2OnCNNFDdL1zRXuSfwKECH9Vj5OjE39eGzqK8mzEN0gtk6Qm++1z8H14hUq7J2eqeRIW0RFY/AsouJFtMBeWUh4hcomqYJRjJa/mjqzjaS3M27fwY6+E1HchXuh4xGcxOPw4ykE8AIMaY9DKCzdQ2/BK7z4FlYoaOfBr7D5TeRdxVKaQrn4/xmKiAR4PcL/Ec/lJefcyTkBFkS91Of4da3j16LauklaIU16IQX1NhgN8YZXOOJsKG9wCMqkwUkjMGEVpyltyMNs0oiDjbcyyXfwhCNzG7+JVV/tJAdvuhen48Gmt+TZ3cjjszPxbSkW32MWLn7el3J7e53j1yN1Sbd3pOKysl74lhoYV+zRxlFH4u76cdrEebxC4AWXIHt56wRdl4exqS+zhrscCBHO3LCIbpBLAhKmlV0pi9tpLoZnOF9HcBsX8TvZlcO4j2fPykOUw2Nn21VsZeftoTdRyb4rL/WKPsY51kaQPHdxLas4p1GK9hBTc/d0rS/5FBN0YwaHMAE3Xw5Bs0OwlAtAMx/pl6MoqRun1tEskoeSkpew5DzRMTuMnmU2osTua5CAUMJ5UGKjps1Ilg2R/w3J/C9vKHPZyCGmeQ9dwi8auN/42XTZ9kkXd3J1PsKQeJQh8GapwFZ4fIwMU9x0uEV4y5L3GluOf0VRnDHJFfI1HuexvkYSR7gFsO28ML0gVo7Tgek2p4TbJWAzp+gWxuStrGC/VGyABm2AxHEKCm9ApSHuru8mi/+JUYJO071ydJbup3c7o/c4o/fS+/mfPfcIzz3K8j4if59wZj+WonmKzjmjZ1Jzn+bRcyx3Get3nM/5OU8hPc8wP8bPz9MX6QIqfg1QSwMEFAAACAgAAABBAA6Pv1pMEgAA1CgAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzxVkJeFRVlv5PpapeUrkkIQhYrAUEyFIQFFlMENkFSQKyxcSNR+UlKVKpilUVFrtV3Pe1u1XS7iK4QNtoEggyai+jrdMz09PjbD2L087SMz27Mz3TOmjmnPteJZXKOnzffPMBefeee++5Z/3PueGjr868A2AZfeiDC1kG3AoeeAkFe819ZnnEjDaVb9mz1wolCd4V4Wg4uZKQVVyyy0A2Ybze1J4MR8o3monmarPNBwNZOciFMjBOIQ/5hJkN1r7yUFuTFS1vi8f2hRPhWLQ83h4t385seUzINtvaIgfD0SZCflU/T+ZXaWD8oHu2W0kfCux7LlCYiEnMopGFSzRbDQNZ8FZmceEAFjvilqVZTLZZTFWYJizcsTYrKoQZCjOFYLSGEwmWKhezMNvAHIUizCWMG8Ce4Io1Mv/ikoxrhdN8hWLh5G2MxZuspJBKFcqElNNgRSxRPyHUBQoLUc5qJKxkkq9MEIqqhrJbImkmLeGvd+lLLlK4WOzsjYQTSatBSJcoLMFSVqklHGWLzBiSlbhgM69rJssVLkWFMLEamqw4ITDsmSq9Q59aoXAZOCK8castFk+OdGqb3qFPrVJYjTUsXWuswRpJumpeZ/etI0wbVgGrjT25AVcY2KiwCVcyv5FFYL8mUoF3QcprOtC3J+Ns1Eof1qJK0qCaUFc8Fi8M5jGa8Up2iSG2KGzFVeIm1mJEN/F6ZS62Y4eBnQq7UDsgDDlRWKtwYn1rW/Kgzs/6HNSh3sA1CtdKbMweXQtJgP3RhNxyvcIN2E3IDcWiSTMcTWy2mO3E4qpMUKgsqfexHnsUQgIaKtQciyWsKh2HkjWWQqMseEIRy4z70Iywgb0KLYiM4KcqJwSzzEgkM7MEE0TEqEJMktHbYh3UyXwj4gYSCkm0D8h2W1DWLi9u3dgejls1sWhNuzCeN5Q+g0mFjI/7FQ6ATeBOWgl2VHlxhkTpEja2R3V0lW+NWw3hEJu4UkzxNYWv42bO8LjVGttnbWLMmFU88jExbgFulVA8RPCn714bi0TsIOZQEiS7tRCEO0TMOwmrh47aNMwdi8Q7xM73KNyL+9jO+8xIu8VmvHCAO9LkyMUDeNDAQwoP4xFOraE2MZ9EMm6ZrYSpA/jYVMke/rDJXXhMdHmcEaV4VFG/iW8ZeELhSbHv5GGYSpWJHqw2k6HmHBxGh4FvKzwtMDQstlRrePLUrt6xdmM2niVQqdjleYUXJDuyU9mRi5dwxMDLCkclJIfHKg3G2dYBzg/OOAOvEOb3i8vsQu3xuBVNlq8/YIXaRc/1B0Kc+jww8BpHLFeRcrPNDDVb5S1mY4vJZ1pbmftmmaTtPU6YoBmHY+WbtqQtfIcd2C+ec3qb1dieMCOi23cVTuJNFjKctOJmMsZZOGmAAzY5dDZ7J7oMdCucEjQqHLyFIanZTNRYB5Kyt0fhDN7mFIoyIRN5nVQz8BsDOg8bTAXe31V4D9/j041mmFO3tHgIyO2n9CnMySFa/UDhh/hNrrl27q2W7B82neoLkYUPJPp+RNg+eiYNlmQMufWRwm9JDGWZDQ0SPr+t8Dv4Xe4lwg0ZwDSQZzpJ0vP3FH6K32c+be1s1OVDINqYMM7AHzAcDa+pYxwB8D9S+GNxeE44sa49bu6JWCLHz6Q3ikjl/DOFP5e89UTNVivhw8f4RADsLwn7zreWDsTajGn9KBjKhfZjfKrwV1IGudBabYVw428U/ha/YDgyQyFde9ecJ2SuCa/lFq691Yprf/y9wi/xDxz53PCt5zzlyjskyKcdsyX8J4V/1p2ibgstiZF/Vfg3iVovxwiHrITJvyv8h0CMEY+J1RoEyf5T4b8Exrzb1m/dsm2HkD5X+EJIntVbt1bVSStwTuFLfGU3amaYU5O4tmzgik1ELnYmJ+oGzixpnycOFX31fDu5FXkkSLMZf0ItLD3HAxmKsimHI7BJeuFLhwzdoSy7N9Yej5qR8tXc+octbkIpl5RB4/gOyiPMGcMZRp2hurezVKBovGSXlyu+GUmIphMUXUATCb49VlM4ui3WLlBcmO4b6dkFLl6iyYoulBA34ta+WIuVyKYphI3hZCCcCERjyYDtoobA/ma2WCDZzGSOk0DIjMpqiHknA9y6BBjJ42ErwTvMZGB/rD3SEGiKLRRppimaTjPYQeZ+M8xmmz8ynqUMuasQHgoomkWz5aw8mliwsUTuyK1W0fqGcLJSvFmkaC7NY8u1tzVwgBFWDgOTY+IoAntxRyEMCohhSxWViRMYh6XYsfUK+RnJb58DtJCwanhFnMfDKMDKrSgtUnSRXOGVK+INjEi0WNEltIRJUTMej+3XfdeI7yF+3dKyVAXVl62Ox82D0tb6aCmyONGpgsMe7bm0Ah8ZdBl3l/2b9T625eXy+DtUiBxaLS5bI24emycK4aOAsFivaIO4g1uN1jYJOoM2DtM4OzDaZoVy6Aq6UtFmne/mngSHoSRXtaIaIXm4y2fkYMpWLjqUJ6NtirbbL14zajZZbLYbaScnEe3KiM3hi0q9j6+9WlEd1TPONsWkV5wzIuKzqPpYLl2r6Dq6XiccvxMSHHbu4noJnlzarcgUzJncarZYjJns6NpwslnQM2lGkzq3Q4oaJJvcnH6WD3XUyK8eahpzWrHAxs6azTVbamv4WZVivUsaXo7V7eGmqJlsj/N43cDas2Iwr7LRFF5ZSVgyKpvBFDk3ZyBaDXFOdr35vyiz/UV1xIQY7TU7Wt6O/MAv4SBzr9W9dn5VOGrVtLfuseI7pLUg/OI8tDk/v/x/m8AbTuxMSFEbtz1phlpYD8cE7jbWxE6JeoP2p4BpYKfLla1vzJk3rjkWaViX+g0TL9rYt1n3OvOKxxBIIlJ+xGzd02AW2VhatJxQMVRGjaW8D8GOITbPoehSVrQ0k7Akk3AJa+YQxChFizPmF2fMLyIUDx1Ag+Srzzi6iI22nTeFrA1h8YJyiulC0Z9fKWtisSQ/MM22aivZHGtI5HvpAR89SA8Z9LCiR+hRbv36TRWOSidRXqUv4BNmoxniJxKX79zW9NmP0+3rHLIv2GhGGyJWoqgqFmtpbxu2TR58cMfBNuv8Fu0rRz5bMnh1Lfc+2/n9WFmA3fk5uK6AXPkGfUuq8xOK7uaZl56S2WFFd9JdBXQXLz8thGcU3UFNBfTcmKvOLj76ghx9UdHtNKNA/t7MtKNCO6boNj17VWavKTqkJTkusxOKbuU1D70hFeS7ik7qPjicqOWGjM3JMr4l+zoV3aJ5dMvslKKv88xLPT46Q28bdJbLE/GjtWiQFWyv2BVrQ8q9T/3fu9fZfs3I775MV2XTu1yXpH21f4kcDLA8AcbHg4mKAC0M7NZQWRGw24ndTgucCIST3LipTdGoFV8bMRMJK2HQ94fp3jO6HEY0+RjET5y5Y7KKQR9w8zPyVsZRezMWIRcuAHmYQs2UB6Iwz1x4BgXyS2seF8hvX/lbKL9719+Lkc/79so+auH5EizV9EtRob+rsUZ/89L2RXg+EZP65q08n5Yxnzlg7pL/FEibF8j/CKTNx/PXQ1Eex3j0AbfQhvwOsvQUqPRtGHWnkNMFHw8LeFjYhQk8nMxDfxem9FOnl55GoAvz+hdLSsu6ECwNdmFR6YIuLC71u7uwrNTv6UJlqd/bhct579q6Mr+nG+v97lPY3IWak3w1URv/XMlKg0V1I8Cj2ZiCufxnHht6PpahhE0TxBVYgCo251Vs0FpeuQ4XIcRm3YfFjno3Mrs4r5FWroqNQfwtLu3Eoh5sI369+nkc7MTV/KlkQXpwnYuphvsY3FnHNQ+RxqvPLaWEHmfNzlrFc0pSu20292vIxjggy1XaDZNZlfSAaysPpqcGwrzauSuob1nJs2XdaKpw+909aNW7FtWdRlvtGdYAPbjJhVptYWf9FG5hC4uBeeeUU7itwuP3lJ7B7anNfk8P7hKliqbzv6kdmCYn7yZevp9wBo/Kxm/067fUK4ycMzN5fPmbeOpljOfRhMJnevBc2lZjorcDecw3e6JxGB73cd60uAcvcpXOPoZwRY5c/gbPfH5fD94SjtNldJrwHs5W5IoJ/Ln+nG68c6z3E+aTJ5TCZzRFxJDz3xeNOzmKgmfwfkorudjxR0qwD5nsxCZfnJ158ZKMixf5c7XFO3ChP8cvlMVC+bGLb/hJFmqP9X7wNj4WqwaDtlP+kPX0853e0/gTf85UJtZ0409P4S/klk78nK3+1yLf37nEa/OE9o994k+x5cmVO7Q8pTJy5FH+bL/Spu1AvgSIzESfY70/FVbnezZl/tFOHtYnS9JP2sIPPBxMPyxmH3Bx2vGfiMJ2xP8LE9zHOWN/iV/h1zjmfF91vq873xNOTj2MOfyzkvev4Ny5jEFpJWbgcs7rVQyFqxku12AP1iKGdbgZ6/EYNuANzvmfYSNz2sy8tjG3KnyBapqPGn4rb6E12Mpvy6voen4078UOzteddBq76HuopU9xNX2Gei6817guw7WugxwSb+F612e4IQvYrXP7UwR68Qq8BpdfA2f533YDszixV9E5zCX9ySeqNmjfV/CBPwY6v8CcvLmrqJfP5ww8SKRPf4npet65/Au4ejEZviG28RDubDrNfw3U8WIvo9VwGz3pG5nwJZYb+JhvWMA3nJNjzii7b5TLo3Ie0QGW082IuI/5hwTZBMHoOWQJ8NM0O4AZtBxsr3Jw4aj2PKf8ZwSdGIFqe+VXL2OyPfr1UY0dDHH/ncKNlTbUtgoGSYRprNMRdkJGToR5dIR57Ajr/URjBZeF3sPw2hG2mBcpy4UK73RBNe/7mOwX8FrG28jbSb5uyu/Ql/v8Hr/XTmt75mS+KpPhh3aG2vpMG7AhL+gIYGfIlNT2Y71bRJ6ybio82VcPKrgoAxZy0MgFtInrVDO2IIx27MXjaMFziOAsWvERovg5YlSANpqAG2kq4jrOLsK4c5jPzlzD/85hBv/k2PoSBezgznO4mL16DiX8c9yk2Z8j9wvpLehgylm4jZ3FMYsrtEdoktjTfdLOQrZyVZlj46llKROLryqDE8jfTVOP9X7an7SCWf16TYKHf+7jfNyPUhzAchzkrLtJy6yQxULn6IAPsDizWBxd/WgdCyPn3hKPaPw+QzOBbpqTVl/cJyWg7Mp1S1UZb5nfV+T4mBCKU2cW63NU4uJIK6/ug9SaBSm9FvSFjlsHizuo68qnaVdUC5RX2vWUgn1XBbupXKItaOPVSU6F9QwkO/km+/uq833d+Z4Y4PKb2d23MEzdyuY5xI3I7bzrPt73IO+8H7vwAPvmIf7zMF7EI8zzUbyJx7T5ZsI9o5c7PJchqTgLxODxJWeqhpDPEUjLS9BNKdvCZNdLY1kgNUhM000Xc2JVieDgpjOPL7G/rzrf151vSvBCvfMJpnHRxZPcTXVogQy4avh2pAOC/DrTcepMGxBw4m1aWneKllc73xrnW+Eus1PaI5mi3bJbRo5fvDq5vD10qYtL+UztJa9OaWMByx+UpUpJL8zXFdrrpKG/b2cHxvndfdt6n9bp7u4m3TctOEOrUtGyLMixs1Zm6/ojeSHrC26/s/Est7zPwY/n2V0vsD1fxF14CffiCFeUo7x6DMdxQlskCG8ve8Zre8igFc5fdALnsJjTcRVPfYz3gqN2h/m1Ape80pzEPO0k5k4JPl+Z1p6t0UU+ISxyCHRFJ21KNTVdVBUMdlLVYe3ixWW6L+EF6qItQu+ALyi9NV2VmaavcCy+yi3wa5yir2MHjmsllsATNihXqlGWVuQszzjqKJdqh6bzsKDAJy9PR4sZTsx5y1gIX39PbnfBR1njW/v2vsuhIxo3sqy+fqVP044OZAflvDQqZQ6yasqWfkqHU1RsCCsK1rHCAwx1mmpThjrEluo3gR3Vd7Bf72T0vZux+B6tfjm8/vEX9mLqIO0zNM8SGmWxMvxQd5RZ6ygesGWw3wIX2FrZ4Tn0w+CQvtoD14xVxAxv67PONU48zAmmqXlBuv42w2665mQGz5s1zylwXT+MN/mi22mGc9F856J8XauCZ+gGyYc9mb6r40N3UJNzaLZzSFwULGNktI5n7N/KcXEn3eXsn840oXK5pqrMrRuY9d19lrzSseS8zLC3w3wUe65LPbQC8tDKonv0+r10ny5Oiu5n2mP0OH3DGX2zb/QkdTijbzu0Z+l5ekmPjtDL/M9efcVZPUKv99G+00d706Ed4Wg9wg0k0Tv0ng46F7eSzfQDbw79kN6nH8H/P1BLAwQUAAAICAAAAEEA7JvR6qYEAAD+CgAAJwAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlbGVjdGlvbi5jbGFzc61W21IbRxA9o9vqshgZo8RyiLOADJK4iCS+xSKOgdixY2E7EZFj4lwG7SAtWu2K3ZUofiAv+QL8mgf7LaHKl8KpSuXJD6n8SP7BlUqvZEAyMmCXq1SanZ7u091numfm7/+e/gngHOwwPPBK8MnwI8AQXeENntG5UcrcXFoRRYchMK0ZmnORwZtMFSQEGY42leqOpmcWLCHywglDgjeECGQJPTKOoJdhUBWNTLFWEkamZpkNzdZMI2PVjUxe6ARMM8JW6dsRDL25XUzCy0o4usfPPK+FEW356ZcRwzsMvooQtU5zUsv2UXLHZcRxgnzwYlHUKJEHydyBIWW7qtgOd4Qbl6MZJTub2yUp71gkyr7kfrFtvlw3msiZW5ZQtSIBZVPdlme1OdOw61VhZSMYwPsSTsr4AApDTwc4g7RsWpd5scwwlDwAKVUIYwjDEhIyTmGELA5Oj0g11wwaRpOvSrRdklp0w03KSCFNNVISxPRIu2WrjraTbhdJGGcY7hbRilm3DK5nZmo1XRNqCGOYlJHBFIOfghMqA1t0pR/J+BinGTwaifr2RhfGWZyTcF7GJ7jQUd4tBSoPsVrnOqUb6xb0osvftIxPXfL8brHZQXzGMHWdL1e4QiCCV+1xhStF0zDIxLQU+nFltS6sdaXK15W6LRTNcUmakTGLOSKpVieSznfxdyjaIriMKxK+kHHVzamno3MInatqEF8ynHbKQrFE0bRURTWFrRimo9hlc01xytxR3FWHolfK3FZ0zXaE2owzh3kJN2TcdMEH9itkqhRH2E4QXzFMckMR3KLdsjqp2CWizBvCZcN1wxDKayWDO3WLYIY7u3967z5ezDKc6eyyLlrd7Rrd+/51m/o1e7xA7MyZavNs0wxxo15dEtYCX9JJ8u9biagbAYdoJuLkjYjcP+Gue+aSIOu8uqTyhCHWEtS+v7ydzTiA/UMdXBRcT97hxQoBvtiYcJ64Koormjs5snMrTLrGdHrMmqZjOxavzQunbKp2bwA/hcGxJKEoQwUZDe360YyGWRGZXDN/suDL3G2KdYZItX32T/tB8MKo5eAqN1Rd2ImcaVbqtf2z6jBcWK+JN1tsudzfNrV3dY7rel4j5qMovXRzvPpoK/RK0MJ0m6/IuIPFKPRDXzpuYV2jU8aa07ltC1uCyXDqUDRKWGU4ub8qXQstZUxReB56TXjo5UHPGjB83ZzlaU4vkJ35QlPLj29oLNDXbXoRSTRm0k/A0n9AuvMEoUcI02eUPvse4Vjclx4bn4j544GneBfYwnsebJIJI2MQtJ/+FfiabqM4gUFM0o3Xcvdt1ONSRrrkjNETDmGS/z42Hg88xuA9+DYn4oEtjHrwF8YuBOPBZ0jEgw8xsYEBd/zwGaLNMS49xpkNSL778HnPhloA2Q30px9ShIG+i1u45MXt+yjEQhvoI2nYBf7c48pmY757O5rXtjXH435X5boHuzC3thd72xE2m7m42Y4gRP9DRPYwjiOBGXqu3CVpDaP4GUn8Ss+L35DGd6TVj1DkOSYljHkvsecYYMdiAxFi4G4T7Xv8QKNMzPxIsmWUUUGVJGGSGIRnIf4/UEsDBBQAAAgIAAAAQQCZy/edywAAAB8BAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJEFjdGlvbi5jbGFzc32Ou27CQBBF7/DwgnmLngok0mRLaoSCkiYpIoXaLCNkZK2t3cXi2yj4AD4KZQxS0jHF3Hmc0dzr7XwBsMBIoUaY7bjUptiz1YXLy9SnudXuaPXGpYHddGmCTBQahOEhKROdJXavv7YHNoFQF1Ly/OWHEL+dDBcV7RXahPE//rcR6js/OsPrNGNC5/HktSIJrU/24T33QaFPmDw3Ruh+WMtulSXesydED6cRQQyhChLPTUTSK+kaoi3ZxFLX0EH3rj0MRGNUVz0Mo/YvUEsDBBQAAAgIAAAAQQA01sSmMQEAAP0BAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyJFJlcXVlc3QuY2xhc3N9UU1LAzEQfVNrt19qtZ7Fg0hVMMeCW3oRi+KqYAue4zauabfZNckWf5sHf4A/Ssy2YmEVc3nzZiZvMi8fn2/vALrY9VAiHI7FnIVpJBRLdTKXRiaK6UyxBy2t0Af34iUTxnooE1oTPucs5ipid48TEVpC2Qg1Jux3gkUtszJmNzz1jwqcUL94DUVqnbzxUCO0V2I/FUJtKCPFbaYFwRZEe8HqytBqqSJ/NPL7xVl/tJ0EiY4YT3n4LNiUP005C5PZzG16nZNBlg/sHfedGKHTG50FxU39/u+U22mYZDoUAxm75zaWjp3mfYTqrXPtMsmd2ybs/e8yoXmllNDnMTdGGIL3bXuFQFhDfsh9wDoqKMFzrOzyVdRdVELDsWXUxMYCN7G1wBZ2HNaRq7TQrtS+AFBLAwQUAAAICAAAAEEAU9IbIRkNAACmIQAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlci5jbGFzc7VZC3xT5RX/nzTtbdMLDaUUAxaLFGjSQkFEtCkVqK0U2gJtaaX4uiS3NDTNDclNAdnDTedjcw833cQ53btu4oYbFALTodvc5tymzs293dM93Jx7T8dg57v30ibpbRv6+/kDcr9895zznef/nC88dfr4YwBW0TYXHMiR4JSRizzCvKA6WBOI7lQjNdGYNhiKh7RITSwRqemOhXQ1RsirC0VCej3h0sqW8Wjb1agW0/0tu5RBpSasRHbWtCciEWVHWPX3eLtcyEeBBJc4sZDgHqXatGOXGtAJOZXergLWa5qM6SjiM2OGQEL5ZEcKrhkyijGTkNurRgIqocROD0E4S0YpZhMKYqoSjK9TAv0E6ilmv3hkzMFcgjOuRoKEq8c3taGPxaqppnbosVBkp987LovpyYp2dXdCjev+QpRhnoQLZJRjPmGaISmhh8I1rUqU4NB6CSsrWzK95B+7421J4/UXg7BARgUWElxKNBretzbeHGE3VlSmkvYmIgFdKNep8dsm65tfJMZiGZXwcgAChpmEXZUZZ0wuJ1s/pKrUoQq/VKFawhIZS1GT5hd+S5BC8caBqL7PyJYeCcsJM0dJ1sZiyr6WUFx3YRkKitmUi2WsxCVsihIIqFEWsGX8oJqapdomRPltnbYu1KBF4okBpheRvFTGZahl9Xq1WKMS6CNcWDkJm7dLQh1hduppkX41uF6J97GpLviFBTm4XIRyDWGrrcAMp6dHKctwr5PRgCvYR8HQYCjI4d6QelSDFg6rY8SPI86b6bxCNOFKCetlNGMDYXr6a0K+cLmiawwxpWnp2Wzts4QWtEpok7FJJETxWBJ2e58Sb1P36oJ2i4x2dHARR3iDYeCs1NSSkbB1HM+z21zoFEB1VRpGmeUtQt0jYzuu5vzbKfJxkU2J2h547QQga6JJAa7B9TIU7GDlo4oAvuKxkoQKQRkqGB9yogndQOTsUSJdVB9CEnbJ6BeIXDwWL/kI1q8QA4hI0AQ6MjQtyq6yGbYzUSMTqSRw7BZosZ01SpSLRq3pV3r7lZqANjDAIjeKL00JPRFTRZbqMhIYZHxX9ighlt5TORZ9J8XrLM7ye3sEBu2VsQ83sAOUILeCWXZhZvh5E2HxqE0BLRJIxGJqRK9p3KsGEqIkGvcK3OGFhLew7yZUIIX2xrO4FtJqmjelvHg74bxRKy3udrU3EVfCLtyMd0i4RcatuG2CfGu3+qqzVwmFCT47T47ujBzuF018N94pCqDDhf24Q8a78R4uYi6FBiUR53yZnVZunX0xbY/ReCW8jzN1POvVWEyLxVmvuJaIBdQ2TW/SEpHgyMnCsPfL+ADu4lo3m1Iwoz1mmQHeHiHrgzI+hHtYVkwVJHpGgM/28i5RkvfK+DDuY2cFtYiaXpIWXTGcuF/GA/go2z+g9KuM8QFF7w7pfQLtdSWixzOQYmRaGLMl1Pu4SPVPcGpNHJgRNQvxKQGyn2a0s8PtQjyIz0j4rGgkD3FZTobi46R7s8DyavGxV3x8XsYhPCKGpdANqtGODYIviuw4LEQ020JOGYZlHMUxbjeDSpiBgvM5DfhT+o2w67iME/gSU8d1ntcGCHPTqM1d4Qp+cCRy8ZiML+OkwAkx+hAusJ96RlpWIZ7AVyR8VcbX8GRaV0iTLXp7WNGN4exS21Zs2wTT9RNnfUPGN4VB+UFugCFmceFbeFrCt2V8B99l+8YwWx7hCmE36JrZOOfZuWGE0jjpWRnP4XuiYsxtwrLKiXhs+9b3CTNGeUZa5PNiOMnDD8V49SNCazYDoq2D7CeqJ/ATGT8V8cgZUKLFkPBzEdYXxVxly506hAj2X8r4FX7NtuuaMRSOosX4fN7tdg74LZfu9qwahwDH38n4Pf4gsi8c3tQrHJMdrzfLE27GyzL+hD/z9WVA2ddgzee26MXt6S+EhZN067UWRLyCkND/bzL+jn8Qivj0aFjV1aB5NOEy20knG605Cu2NW7Y2dnTyRauZZ/qzqNglACAHkJ4hrJrSvdLbxQDUoImhtYiHOLUtMbBDjXWas0uhuOCxK8wrnkicSSZ/Vq1DZ2JOYEuEa6QFxSWisz05vS1yKDpCOyOK6aZrz70p1U12VzJj5K/nmBJeqOusHRuJ+owCrDt3LTo7+YT6yYd8kzDL+51JnHHJs1Gu3i+R+B1i9AWfyGNBIsopmOLq66fgXl99VoOfoBMOvsf+9mOr9OTOsuPKvCXV2X9PZ6r3Wy1IV9kP8yearY2bFyE81UypsneAlSBjtDf2uQ53aSHWbPWUW4EgJvz3jdF6Ii0ETbYZUp+psl2lZSMrha1LCwWtCE8LKwM7gkqF8GXFSkL3OXlzvHExc7ASsJl20sUELw9s2fUqxlqL1xzFK1YQms791wmbltU8RvRFhMbKzNSewtjfNUbycuPikx3y2ii2jNA+hd8HJ7kRc8fpMK5ATSGjg5lqLBVE/K2NAbVVFR2OJ0H3Ok3TeYZToq2q3qcF40V5VO6i+XShRAtkqqCF3PNGzw9FBrV+tabFMII5lF5FDH08GBUOpH57OhVgLSbzgPVKJBhW4xUtmtafsAvfeIyd+6Lq1F6aR07M6x37toGHrw52nN+NKHul0gUHeWXy0Bw3HuKNarGxRKbZdJ5b/F2WcdUa/0eUriKJLhLcK2SaRaVuWjnFa2gXq7FKCLpUpplU4qbacaa4Ziasc9Fqqpfocr5k0hpCxRiLTWrz3tl0NpT3vPGhtMhtBueJwpJP63ie1PvU8rgaG1Rj5X1KvNz8gVYNlivlZolVl7OW5UFNjZdHNL083qftKQ/pteXkxtVFBUi6qYmwfJyfKse/g7E/1wvHN8tURG43bSRUjXvPHgucbhxmCW1CwiaZZlCxm4oJcnMkosYawko8Lm600shvYHkmgki0lUfxrKIhUXfaHGRHynJNYiyHA/kAnJiDf+JfIPybvznwHxSL/0ThdbH4bxHjWYrZ/BR7uXiNKV/nVQVz8gSOfF9Vdc5R0CO85h7Mn+I3N+BCvnot4FUuX/ZMjjr+5uRnie8oJF/VEci+6iNw+8qOoGSUu5Q5gIVMuQgFWMy6VLIWXn57Cv+zJHmZhvg54wQc23yHWdBhuJ2sxKERMXkGwRL+rMRdrKhg28JChQILq6uO4zygjVU/hvOPs65YMoxFSfgI90JyDsGZc9Dwxqg9deytNThtfj+FBRIGuKDOGB7k+Z4EjYNyjAO95oH0Musp83PBCSzbdhQX1TqrfB7ncawAkljlwAn4eXt1ba7HKVSqB45hbRKNhNo8T14SnGEH8JJYbSacRFOtdAKdzNFVm++RTLoCT4FF5xMrg6671uXJ97iqPK4ktjl445rDuC6JQA66h848J3yVxE7CEk9+EmGHkGEJcwkOQ1idWFnCCn2ewipP4VlZnoKR9e5hxA9gmidX7OxxCPEnh9hMG4FlaQI5ZJ5CT8Ewbho68+LQmVJP7iF24914mW+T+63nm63nW63n26xw1HJKABs4OTZyWm5COTajmWPbzn/uQAdTb8UD6GKebczVjVdxFZWhh8qx3QhfF1ynsUJCk4QqCS2nsdhYl/H6dSz7H+aa68tfg2OdRJxzLv7kjTOczpIEh/H6QQ7/iAhwsB1jUsHJewkMWrn3JD9FYgc50W7vHsKCWid7oeQApnucw3jX43jvvSgSfqkS32/KOWisq4dx5yUW4cxZTqY2todx9xDmmtslJuFhHDiOjwDD+JjzoJH7uZyw+y2fLUUhf17Pezt5V+EUDuB8BLnEVE7XPk7IEHt0F3uxHzsQNvxUgtz1Evafwkz+fB2FpzCfZo9YmWtZKXEcGnAFnyOsfJatzOPnPivhW3PqfUl8kjPB6XFamXCtWFmZkFtW5clNYsiBYH11EgeN8iu7D/OqLQFJPMxpNUN6JoWOCT8nflVN4gsiCZvEm4eN5Lu/+tBI1frYSGA3mxvjVZzN1NnMBNfwINqwh5NhH+/cwKv9hrmlcJ5GMceUTWo5hSUSuue8hrmWmfkooAJyWWbW81O4eBEbd4S4lpOE43hUVPXjDv74OnEhP5XEM4Z+maB0oyWzkGXKNM2SuYpdJ/B09gk8z5b/oNUnIOEFCymqR4VMN8huYcNuxSzcbgmb7naJrmQB5OqzSOerXmJoV5XEjx2s48+EvF8ItX5zDC+ZmPBIhn63sShuT5aoMn4a6TTnUezONEWQ8hBikVZbJpQwrqYhD8ftYAbnZrdDzEEW50bmE/rOF8nMSf9HznQhwwgrphm7XDh3Gro6UtzQwnFrZQhoM2LIJVdawCrxeGYJnmNp73BmKrCG6Xius7wvuqGQN4uPuu4kXkniVXYaHcNfuUGMWm22gtUM6vWj9Q4nzTVicD7jjBDvwABeoXm8bkM+XYAcWkSL+Z9Y+aiKlhqrGlpOF1t7l9Bl5GdZa43vDXQFNVo0V9IGY9VCrbSZthgm5bB8B7XnFTC+Oagjr4A6qYuuguf/UEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAkAAAAAAAAAAAAQAO1BAAAAAE1FVEEtSU5GL1BLAQIUAxQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAAAAAAAAAAAACkgScAAABNRVRBLUlORi9NQU5JRkVTVC5NRlBLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAEADtQZkAAABkZXYvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAAAAAAAAAAAQAO1BuwAAAGRldi9jcGdlbi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFAAAAAAAAAAAABAA7UHjAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGQAAAAAAAAAAABAA7UEVAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAAAAAAAAAEADtQUwBAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAAAAAAAAABAA7UGCAQAAZGV2L2NwZ2VuL21pcnJvci9QSwECFAMUAAAICAAAAEEAyFfaBYAGAAACDAAAGQAAAAAAAAAAAAAApIGxAQAAZGV2L2NwZ2VuL1Byb3Zpc2lvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCSGcrNQgwAAIkaAAAcAAAAAAAAAAAAAACkgWgIAABkZXYvY3BnZW4vbWlycm9yL0d1YXJkLmNsYXNzUEsBAhQDFAAACAgAAABBALl/hYXKAwAAiAcAABwAAAAAAAAAAAAAAKSB5BQAAGRldi9jcGdlbi9taXJyb3IvTmFtZXMuY2xhc3NQSwECFAMUAAAICAAAAEEAf9sNQSkQAADfKAAAHgAAAAAAAAAAAAAApIHoGAAAZGV2L2NwZ2VuL21pcnJvci9SZWNvcmRzLmNsYXNzUEsBAhQDFAAACAgAAABBAHrVPMeOCgAA7RcAACAAAAAAAAAAAAAAAKSBTSkAAGRldi9jcGdlbi9taXJyb3IvUmV0ZW50aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBADMboIcaAQAAeQEAACEAAAAAAAAAAAAAAKSBGTQAAGRldi9jcGdlbi9taXJyb3IvU3luY3MkU3luYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQA0NK/83gUAACUMAAAcAAAAAAAAAAAAAACkgXI1AABkZXYvY3BnZW4vbWlycm9yL1N5bmNzLmNsYXNzUEsBAhQDFAAACAgAAABBAGjGbyTzAwAAzgYAACEAAAAAAAAAAAAAAKSBijsAAGRldi9jcGdlbi9wcm92aXNpb24vQmFja29mZi5jbGFzc1BLAQIUAxQAAAgIAAAAQQDgsghYuAcAAMgPAAAdAAAAAAAAAAAAAACkgbw/AABkZXYvY3BnZW4vcHJvdmlzaW9uL0pvYi5jbGFzc1BLAQIUAxQAAAgIAAAAQQDhqbXUZA0AAFIfAAAhAAAAAAAAAAAAAACkga9HAABkZXYvY3BnZW4vcHJvdmlzaW9uL1Nlc3Npb24uY2xhc3NQSwECFAMUAAAICAAAAEEA9chMhDQSAADPJgAAIQAAAAAAAAAAAAAApIFSVQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9XYXRjaGVyLmNsYXNzUEsBAhQDFAAACAgAAABBAChyN70XBQAAWQsAACYAAAAAAAAAAAAAAKSBxWcAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xQbGFuLmNsYXNzUEsBAhQDFAAACAgAAABBADOA4whXFgAAFDoAACMAAAAAAAAAAAAAAKSBIG0AAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9BY2xzLmNsYXNzUEsBAhQDFAAACAgAAABBAIQgnQW1BQAANA0AACgAAAAAAAAAAAAAAKSBuIMAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9DbGllbnRJZHMuY2xhc3NQSwECFAMUAAAICAAAAEEA/RMo5BsJAABXEwAAJgAAAAAAAAAAAAAApIGziQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3QuY2xhc3NQSwECFAMUAAAICAAAAEEAS4pCclIfAABVTAAAKQAAAAAAAAAAAAAApIESkwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3RvcnMuY2xhc3NQSwECFAMUAAAICAAAAEEAwv7bV1QKAAD/GAAAKwAAAAAAAAAAAAAApIGrsgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0dyb3VwQ29uZmlncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAI57z0dQYAALQWAAAkAAAAAAAAAAAAAACkgUi9AABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvS2luZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAtCcIe98KAAC7FwAAJQAAAAAAAAAAAAAApIH/wwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0xvZ2lucy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBByg6ukw8AADYkAAAtAAAAAAAAAAAAAACkgSHPAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvT2Zmc2V0UmVxdWVzdHMuY2xhc3NQSwECFAMUAAAICAAAAEEA0tJ7NZoTAADbMgAAKAAAAAAAAAAAAAAApIH/3gAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCQmQhyhAcAAG8PAAApAAAAAAAAAAAAAACkgd/yAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUHJpbmNpcGFscy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDrtL8PtQ4AAJkoAAAlAAAAAAAAAAAAAACkgar6AABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUXVvdGFzLmNsYXNzUEsBAhQDFAAACAgAAABBAK57DeLuGAAALT4AACcAAAAAAAAAAAAAAKSBogkBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXBsaWNhcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCnX25COwIAAN0DAAAvAAAAAAAAAAAAAACkgdUiAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMkUmVzdGFydC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCWOcSGowoAAAUXAAAnAAAAAAAAAAAAAACkgV0lAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMuY2xhc3NQSwECFAMUAAAICAAAAEEACbhQnnsYAAB/OAAAJgAAAAAAAAAAAAAApIFFMAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NjaGVtYXMuY2xhc3NQSwECFAMUAAAICAAAAEEAmjCKfN0DAABfBwAALAAAAAAAAAAAAAAApIEESQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAY50T3DIRAABsJgAAJQAAAAAAAAAAAAAApIErTQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQApT8nV6RUAAAoyAAApAAAAAAAAAAAAAACkgaBeAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU3RhdGVtZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB56ugWewIAAMoEAAAxAAAAAAAAAAAAAACkgdB0AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuJFByb3BlcnR5LmNsYXNzUEsBAhQDFAAACAgAAABBABpS/B2BCgAA2BgAACgAAAAAAAAAAAAAAKSBmncBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3NQSwECFAMUAAAICAAAAEEAIhjZPWYLAAD4GgAALgAAAAAAAAAAAAAApIFhggEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUHJvcGVydGllcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAl4qb30hYAAFc5AAAlAAAAAAAAAAAAAACkgROOAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNzLmNsYXNzUEsBAhQDFAAACAgAAABBAGkoj6NgCwAABBwAACQAAAAAAAAAAAAAAKSBKKUBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Vc2Vycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAquFvuMAMAAIAHAAAkAAAAAAAAAAAAAACkgcqwAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9DaGFuZ2UuY2xhc3NQSwECFAMUAAAICAAAAEEAEu0HFncIAAAREwAAIgAAAAAAAAAAAAAApIE8tAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2VwdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsohPEagEAAKICAAAiAAAAAAAAAAAAAACkgfO8AQBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LaW5kLmNsYXNzUEsBAhQDFAAACAgAAABBAGpLSKHSAAAAJAEAACkAAAAAAAAAAAAAAKSBnb4BAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzUEsBAhQDFAAACAgAAABBAER+czPbCAAA6BUAACQAAAAAAAAAAAAAAKSBtr8BAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBrjjqKGQIAAOgDAAAiAAAAAAAAAAAAAACkgdPIAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Nb2RlLmNsYXNzUEsBAhQDFAAACAgAAABBAER2CteIAAAAnwAAACUAAAAAAAAAAAAAAKSBLMsBAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1ByaW50ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEASGmvWKoCAAAvBQAALAAAAAAAAAAAAAAApIH3ywEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0JE91dGNvbWUuY2xhc3NQSwECFAMUAAAICAAAAEEA9YC6r84PAAAtIwAAJAAAAAAAAAAAAAAApIHrzgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0LmNsYXNzUEsBAhQDFAAACAgAAABBAIqm+tHVAAAAaAEAACkAAAAAAAAAAAAAAKSB+94BAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1biRGYWN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBACdlmxQpEAAA5iQAACEAAAAAAAAAAAAAAKSBF+ABAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1bi5jbGFzc1BLAQIUAxQAAAgIAAAAQQAOj79aTBIAANQoAAAlAAAAAAAAAAAAAACkgX/wAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAOyb0eqmBAAA/goAACcAAAAAAAAAAAAAAKSBDgMCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlbGVjdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCZy/edywAAAB8BAAArAAAAAAAAAAAAAACkgfkHAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkQWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBADTWxKYxAQAA/QEAACwAAAAAAAAAAAAAAKSBDQkCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAFPSGyEZDQAApiEAACQAAAAAAAAAAAAAAKSBiAoCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlci5jbGFzc1BLBQYAAAAAOwA7AIgSAADjFwIAAAA=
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
    cpgen.dev/jar-sha256: a32a1d66e8361d741e8809e09cfa562ad70452fe62fc6e888300e2e1a47a5c8a
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAZGV2L2NwZ2VuL2NvbW1vbi9SZWZ1c2FsLmNsYXNzO/Vv1z4GBgZzBl4uBiYGZnYGFh4GVgY2RgaprMSyRP2cxLx0/aDSvJLM3FTXiuTUgpLM/DxGBjabzLzMEjtGBlENH4S64JKizLx0a80wdgYORgaJlNQy/eSC9NQ8/eT83Nz8PP2g1LTS4sQcRgYW5/yUVEYGfp/MvFS/0tyk1KKQxKQcoAhXcH5pUXKqWyaIwwNVrweygcGQgR3oQBBgBEKgE4EkJ5CnBBQFibNpaW9nYNwIlucCklwQUaBKdqAIN5DNxMADAFBLAwQUAAAICAAAAEEAp/m14NIFAAAjCwAAHgAAAGRldi9jcGdlbi9jb21tb24vVHJvdWJsZS5jbGFzc41W21MTVxj/HYJsiEEgoqCteqwoAWLiHRWqYkRNy60EsVVse0hOwprNnnR3E8Te75cnH5XnzvjSB/pCHR4640xnOtO/yen0O0u4GovJzDnfnv2uv+9y9p9/l/8E0IdfQqhDwEB9GDvQwNByX1REwhJ2PjE2c19mPIaGAdM2vUsMgWj3lIEgw0nl5BOiJDKzMlEQuYJIZFSxqOyEdBzluIkJ6TmmmLHk0IOMLHmmsg2EGK5sI5ayK8IysxOyZJkZocWui4ynnA1awgyXtjUuXNfM20Vpeyl73FF5R7ruBh27GM5voyMtM2XH9Oavma4OI7tBuoVht4+RqRKpsQ0vIgxd/ouyZ1qkzyYVDvmQGHpA2jTPGnMIbdhjYG8Y7ehY1edjPjnrqDltkiGYl15SlF0i26PdwzV4+rWe/WG8gTcZQsQ+QoGKPAm0bRJIUzbsfL/O9MEwDoFXlVsEFFnfxOsfEutbOGKgM4yjWnfzlvcMTSSfNoslS46KogyhC1ED3WH0aPaWraYZdrhElIKIkelpt2d6gpYg4gyMa+ETYZzEKQrCodyLjBy0LEpS9OUYXj6pEWgQZ6hYp+OdQZxjgDZwPowLuEi1bEk77836tZwyMMDQkZWVRKaUl/ZqDUw6qkzoarFLYVzGFYZGtzzjVkPZG02laqLbhauaPcmwJ1qLI0INNxTGdR1oe1EUZJJqRHi3TW+WKNcTtucauFnLpQmZK7vCioDhHa3hXYZjNdCp6VY/RsIYxRgF78iizM4zdEdrllNNn+swFMQEw3Ge9oTj8aJyJJ9xVEE6bowrh89Ro0iek3PS4c5K67rxICYZzvK09LjfX3FR9maVYz702zrGXcW9WeGtKuLUiJkCH0wOu3EDUyS6TYMOblS31ldBvM9wmU/Omi63VN60eVHMc1t5PKu46V3kGnUiuOBuuUT+Unc5XOXIl7WYyP4dhnOvYZ96uzqmNjgwzdDJk4o6P+P5ammUOITCHGWZnlcdIysfMvRtY2VcEZrzU6aytpr5mGGA4lzzms+KiqSwSr4EF3lhUkX5Ma/kZ06jrSO3LDWng5xhuLiN+Vs2oVRSjiezU2RjswdZAkl74K77IKgyPKW4srI8R5WhrZdLeUdkpYaiyHOm43pxXZK5MPKgNjQoQeP+ROl4RU3eCeI+Q5wPK1XgYgVTgtBdTRtlsEJJNHNVdIXr6fKj+dG2KQ90tZSlSxPHGB4bvTGUpvpkKRpkq603pd8HAPaIoT6psjRFm4dNW46WizPSmVyZyU3UA5nCiChVnxtEtmJmiAilVdnJyOumPg1XJ0hcB0Tj8KpSHk0PURqRVLVZt7kB8yE8xKcGPtPd/DnVzHrspl0hOKsNuDIiVq5BatzHG0GqMq4ovSnsrCXdTg1TuVRjTr5KcHK+JGuw3x3e+iGwaTxUVSSpnNJUXjRyvyRkGY/H45wF8TVDHaMsfEuDlsUZQZKyben4l4ekIfcDw9HXCsTATwwH/5+V0rDCTHdIP80ryiH2owibdkVPdSihnlb6vqGTT+jkAO10MWBHzx9gv/sCDq0N/uFuNOrarLKOVFm7e57DWMAh2hoX0EHbzgW00ta0gBBtzU9g1D9FfeA33+K6una4Ph04EtAXCTyMVVX/RV5RwaFC4q1PSMsSdpOGnuHeJez7G020HVjC4acw9MFIbAnHIr2R40tIRE5HztKmj/paA/xXHIgFWtmjJbwd84/Yo+wSBpdxjfzvfY4bpDy2jBSwGOt9huFljBO55udBGLRytOAwjtHFfwGdSNLFf4+eCnSraf870LDrioG2F2ilNWmg6wX6aG2i23V0LaLHVbBSGqUnaIi8t6gR0lRaU7c0dVtTH2jqrqbuaeojTQlNZRZ7nkFqylyMFNadjGMnrb1kLkYfPcfpmydOjp9AlJKewCn6nybHz2AAZ6mjzvlON8IINfo/wrnsq6pgjvY2en5Ann7hr1/56zf4DvpbgeF7/Iifse8/UEsDBBQAAAgIAAAAQQC14IMZEQQAAIgHAAAeAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Hb2FsLmNsYXNzdVRtVxtFFH4m2WQhGV5TKFKl1EKbBGjaqi0axFagNBhACbaCWp1shrCwbNLdTU7xP/gD8A/wpV88p9BGz/H4xS/+pJ4e9c4mFkLCl5k7d+4895n7zNy///ntDwB3UY0ggKAOjSOEMEPvjqiKlCXsYmo1vyMNjyE8Y9qmN8sQjCce6ehg6PODKp5ppdYdKXPSi0BHsBNRcB1dHN3oYRgqyGrKKBelnSpbwpB70vZSiyVhMeiWFFXTLjL0ZE+wCCeto68Ff1mUI+it41/gGMAgA28gzJvurtsMQ+EEM8QQO/HddxyxnzVdInqxDnSJ4128x9AtnxlWpSAL66WyaRBU7ykodSKtoi9zjOIKEc8Lqo0hGdim8l/lGFP+LkdapqxK1+ejdq5xXFdEOxxZtkxDuFEkkNQxwTGJKTrRdG9CNt2FvbK375d5M4qUCr7ZFOfX4TY+0PEhx0e483+hfLUytieL0iGgqrAqcnWLYTCeSWRbItKKyDTHx/iE2Bkl2xOmTfceiGfPap9WRBKY4fgUpH+gRKB98cQZyRTXexz38TnJUpTeqjMvt0TFoktNt8Fsk6XVFcU8FnQ84FjEQxKpWRLibXrSEV7JUbc8TSjT8BPCEr7QkeVYVuXubw2hUm0Ld0U+81TsKseX+IpBs8nBcCHehpWOXNMPyXkOPcEOfE3PIRnBGh5zfIMNoiftgvvY9LbPlLV+gMqqgr/l+A7f0/+ypF1UoSR8Rm38wPEjBEOnW8m7/glfyyYxG0gq3OAoqKQR1xOO56dV7i2OopI4LJ9WhEUCd+bMoi28ikOvd6xZw5k2z2Q2zbDY/K3ahZ0P1KA46yONnflVbQMZ7pyfsBF1DlNtrlSQqg+Ytlyp7OWlsy7yFnmiJdvaX5Ou+ZOkGnTlPGHsEnJjN6zaiNqg+rbTSUlZ7w8UE8mVKo4hH5jqZKfqZDfUEdyi7x6gbhoGU52Pxm1aBWCSRc3q7XqHLOo5b9e7ZFFXIZupLuLP10/FW9DIDvm4e+TZRZAsIJ18Se/td+gbL9F5hAiZvWT2HyFG5kUy3znCcFI7woga3j/ZH//VT2LTOEIdG0RcQxdR7sEw+jCOGJJEIIUhiiphqpH4Ic0q8XjyBUZ+wWWaIjXEGQ4o4wvEarihbF07hBZ87nO3G/UA3bhMYwiBq/cUylM4DdQndJ0gzbcV3KVXuFXD3QDq8DG1foV0DZ8F8ScSk/5ea4puH2GUynyFZBj1U4URnAz6uVxsNHL9TAQ0mpcIe7iGOYZlgswo1tNkrDBKsrYy1b9+jEcHGJqYCk4dY1MrHOPJMfIH6D1EdIJc8gAh7fnhv3+d4jBI2FQbEvYa5kjABcSpYgmfywBCbxDRsfQGN3Ws6a/BXtMxBs8/XvkPUEsDBBQAAAgIAAAAQQALB6t1UwYAAIsKAAAeAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Ib3N0LmNsYXNzjVXdUxNXFP/dZLObDYugEgSRgvgVFkuqKKgoIlI1MagVtIpYuyQrrITdNFmwWq22pR/aD2trW0F9qNMZ+9A+dIb4UR2nnU6nM33o/9DHPvW57Sg995II+DUmk5x7z577u+f8zsf+fv/HuwCa8FUAHngVSBp8kBmKjxjDRjhp2H3hnb1HzLjLIK+3bMttYfCGavcq8OeNhlwrGW6z3E7TDUCBV0UBNAWFGmahiKEsYQ6H46k+0w6nkkbcHDRtN7zNyRCi1G8mEwxzYg/jNHOM2RrmYC7d25t2Bsw0w5LY46A6bSOV6XfcxW3CTBwNaijFPAafZSfM1xlYhGvLNcznWiltxAdULEClguc0VKH6CV5udYwkg5I0jWHL7mMomubopJc1WKRgsYYlHHfRM7jH4LESASxDSEGtBh11DLOnuI7YrtnHrZRhIzlk7jzMUBqK1MYesWguwPOoVxDW8AJWMBTO8IzBH3ds17DsDEMwFHs4mc213ZyQBg2rsJpBtTKxfIysm0fVpGEN1hKBCSszQBjF0yKPWRmXrm/GegUbNLRgI8OsmY+J44x13BSlIqjfpKENmymXnEuTAD0HhAcvatiCrWSeMo0Bro1y4IiGKLbT6T4eSnAmAbkIFHQwLHwq4+3ku4oYdmrYhZf4JYbb/6DcBFinm6aomwNUDJ3cxS7B96MGnK8Y9mp4GfuIr6GMmWg75vJAWDRAcXRrOIAeis/K7EyZNt1FToszr2g4xM8EXMc1kuJQgAg2NPRy4gKHDStpJvKuJjSYPCPypJqnok9DP1dJCeeozTk7wu9azVdJDYMc2x83Ukbcco9xCEdDSkDEkw65yb1La8iAF4U5mHItU+QnFK2NKBie0entzlBv0pRP/T0hPgEcxxsKTmg4iTfzORaGHYJI76BBveULRaO1UXnjX6P8M0bQW/bEYkRMO1XlZsfOuIbt7uXVTLa9k6T54s6QTV60h56ppSORx5rx9myu3Us3bnYSJm9PyzZ3DA32mukugwKh+ztdavUOI5XbK/1GZrfjDE7G302KtJkx08PctVAkKrDS4jkVbpSy0+kMpePmFosfVvnQquckMGgR2zbTm5NGJmNmFFxgWPC0QCgb+faXeKqxgrLiocGroRxv4W0wvEM7D05hNh96tJ7NJ5iQ83OSWlXIAzlJqReSpixJhhGxZ3hX2M/hDSckNRhJhX4+vEfP3yejP2kdILlMvwGm34ay/wbULAJ6XRbF+oIsSvTKLMr0cmkcFXXjWHgTS29huQdZrNRp33gL6xjuSFm06vo4Wu/eKciiXazGoEjXIHkbfWqT7G30B/1CfRX7+Lmg/xa2efATYutUrg/6yyWOX66OY8d17O4iZTspabtnV9CnB/3Xsf90Y24xisJSmT87aDTJI352beKbuut4tdHvbVSDau6eenGPmr9nHPFRCkfc1dMgpNpwumtEpdN/6EHfKOaTcuUY5tK5w2PQgv7LuRCysPRSOYuBH0RyPqD/bkoL6JUhkSxCNUqwkFJYg+ewCA1YTKQvQQeWoodG/CGEkEQtTtCYP486XMFyfEtj+zbpf0YYv1EZTKCBVWMVW0pJPUPI2xCYwH74FBQoqGFMocmEVnYfCpPYf9j3L3z36NXL6mnRQ0YTdMY/zZis4KE9/fOJNJluQvWIclvCw69oGEMlLYqJpooplux84r57EKxMx0EvgjOidjyLWqmrKcI8aksONcdfccUlqh1xwegToDYIKBneEq/AOosPc1ib4KUvhGPWKObxMrg7igK96jpeu/QEuE15uHkcDnzI5eB+IW0BSdvTUoKja6ka5aAsMK/iQC72oDwV/MEmRRSeHK4yzgZKlZs4dtZZq+pBWVRdTamiXhiFVqaW4NTFK5hTppZJFy8jEJRbytS10ohMxfR15ZR/Ou8u6jwP9Z5C9JcgQrooUbadyiJGs78Dh0mfpDcTj2EupPsIMC+7h5jk/QezKL2k/ggf5wJaRQFJJIuI5ELuakVPuNrYNVWYAZGKLpoGewSiF2wWnf0E53IIJ+EXCO1qq7elMsfFGr1SBKhXqTlWKqeRcpaiHTjHTSvDJlFitI54KdBfq75/cG2p8HM/7bpRSBW3nmQbDgoXCuC9B0liTTwYDz4Vh87jMzGVPNQ0n+MLap4YyS9R/j9QSwMEFAAACAgAAABBAFWX7UmvDwAAACEAACAAAABkZXYvY3BnZW4vcGxhY2VtZW50L0xheW91dC5jbGFzc7VZCXgU53l+v71GWg2yECxokQTYBiwtOkAGYSTAmMuWIsBBBBvwtZIGtGa1q2hXwtiOj4S4dZI2beLYBl8EH6SN7UArCQQ2jls7bmLiBCdxkqZp655JmrhH0tYlEPX9ZmZ1rmTS5+mDnpl//v+773/5xm9OngawTD4ahAdeAz4TfgQEBbdHe6LV8Whid/Xmltut1rQgsCKWiKVXCbxl5dsM5Aim2UDd6Vi8+pqurui+plgqHYQBby7yYBqYYiIflwhmtVk91a2du61EdWc82mp1WIl0dVN0X7KbZP3tyVQ6RY5Nw9SUUL2BqYKpw5vXRVPtG6OdQRQ4DKabCGGGwNeyr6FNcMkIfILV56IIYQOzTBSrDCXZZGhORDtT7UlKYbR0JfdYXSkVv1RtMFsQLhtBcm0yHqcZYslEffm2QtpsrolLcZkgGO3sjO+7JtWQIJl5ZeUjcHZ1J2yM6q1Jnm5wv+rzMA/zDSwwcQXKBNNHMunojHZF08kugdlqf8QSu23KdWUfTLi8KRsp8otgoYEKE5WoEuSPtjMNmEp2pcepO4Revk0JLDKxGDWCnFjaciWcMUrZBnef7JZgqYFaE8twlaBwPAjN3R5NbbLuSNvBtEMx6kzUYwWFSdjb0zO0R4QgI4LRd/lkjpy3xnZjLlZitYlrsIYEu6KteyjGCHLNaTUrBV2H9QY2mLgW1wmmjIofNUvsTssWsCGIRnzIQJOJjdiUCUqbFM1v7bZUo55ovNvavEvN0jBSdhfC5na9iQ9jiyCvszvdsOualpSlrr2qbLyq43ey2mOroCibPa5jTqnX1ivXG0zciO3UZLdFbguycMtCW1XeaeImtUxOLJHepuoF0YxbNDtuFawra7oIT9Q3NGQFuzYZjbuRFTXRglaKF21jGoeyibdDHWqZ2IXdAk+MYNKgqDHV7HZFasiiguoeN9GhFvfS4lo0kiY6lYhfoyKlNaLLREoLRJDxno5pHqUMdNNOk2p3fQZYxdhr4g7sYwykk3YdFJSV7cyiRpY9A3cJeHBxzOpVhY+pwHcVQnCviftwP8PJLUFNyQRVmz9RDdLjUUXoEyb245OM/KFS41Con6DWjCIwQbEpZB/5HRO/iwdpZFsuwZzsEo2S5dMmPoPfoyzpdiuxNiOPYGlWWT5YCi/mKtk/MPGHWmQLRpFlTgbxeTxk4AtaFB/O9LvhVsaGVJHNhxOVSAOPMjJ3NqiDDpp4DI8zbbqsznisNUpa3p3O0ZMmntIjf1sspeGXxhcV+FEDT4/KZDqkg2pusXZ1p6LxQvjwrInncEQwsyO6x1qbTLRG0zfE0u1cpdLRhDbQMUngFrkgDuOPNGX/eExuuefl23KZ1M+beMFOi1iizbojSLm+YuIojrEKqqR8kTjLYB7+1EQv+gjZmuzW4jWnLHuCawWqb1DqaRw3cQIDxGnZl7YoqTQqpVMmXsLLzBqbp1bOQNnOBpfNKya+ilfJV6cDwewyHkzMR+vSn5t4Da+TSNyK9igXFXmHKveGdoLduvq6iW/gTUFuLNVEKDvAxIb5pom38C3lZ8XbhrqF7ec1sXSzpTzO4m0D39GS8/qogHEAVOrvmXgH36cMscQWu+sEKLer0Q/VCH/piNWoAv+ViR/jr51euCWZ7NCjxvId3nsHBwfz8C7+zsDfm/gH/CN7XtZ0XJfsbolbmVRg6rhlwNmfoJSuU1n+2cRP8FOK1xNlHBHUr/bdpkf/YuLn+AWPkq2t3Z128k5Qwm3LK1Iz/tXEv+HfGfFWR2c6ZtlDBXVp0LNfmvgV/pNqdlkpq6vHYdaoeJ/Hf5t4H/9DZq3Jzn0aAYYdATttg/3axHlc0D68V9uxY0q7YwyadJsw35JEqf1tuufwdEmni9cUn/hJ2hn+WDovqqUxPcTQ4D3GmJBcU4KSxxRPaXelbjvslJIpmih21B3XfOLImpapphTqTOJPJztjrboz3ZSQJl7uUPcJ4hGZaUqRDkP+1ngyYSncLC0cjxpSMkHD35jssYJSLLOZ6jJH0PwB3Xm4pVwsXPk2Stkc252Ipru76MWKMRZdMXGQrKoXrBo9nq/IMiFNTqB+co2yY7tjBoNobbLN0ktCLGFt6u5osbq2Ru0kmdKcZqZSIvvbkLIJDKyUBAvLJihDWQymkRtPOsVrkgRqcLNvB+MwGo8n96Y+MOcImtfGLIvRF3bmr1X4i6gR9ZPUUMGtF0llUk9PysHXkezJVBvqHWxtp/+tdXaHmdxKdGGgy3LR9UUrFZaNy2pB1bjN7OJqwthxZcajHS1t0XkJa++8K9XDF50QDaOReTlacfHI4zvxaGqLfytRGkcjL9IJ9KJqme2G5mR3V6u1Iab5kOfcy6tUPHa5NclkOpXuinZutNLtybbUJQHZEJRr5TpDGkxplA8JLhvWJJboIVVe7VUSYkR3RVs5H7GL5HWM/Dozsma7SA6D66KJtriVmteUTO7p7qwfb6WJELfu67T+b4cOy8lxy8efrmWyNvMyXF8gGyfotQ201ma2MrnelNVyTYH+NU8A20jYjyjsNlNWydUF/MN27u3QvZ2mrJCVBbKSG7foxq2m1Ak513OjJSit0mYI70fPCRvivHGiOqZzhsYNGR88+v/vAxc821VoEnvmSLugeGu7NTflBuvcuF7W5jpdei4bv9mQSFhda+PRVEoLQWCN279zh1LCEM5T8y9KQUOSrD6Tg5KHA4zFnEw8AAKYqj9ucQ6Zyy+PXMpv3iy5LtSfpYb2L+M3r2v2Pm8F9vsp+z2LNzi/XE7IeQR8FgZyAXk7chwSOQVj+3Hk9iHIZQGXhX2Y5q426eHCXsw8jpI6X9h3EnPA0fLyAZR7EPYNoFpQ5w/7B8BydgD36Gq5cJxeWReoDAd6cXXlANYKURoGsNmLGyK9CJ5C8/ZwQFcD+IjAgRvANg/xGvuxo+I4bh7AbR4bepqethFf4YdwfG0DaFf45gHsIdkjg/dEHE59SEQo8Ee9LyM9gB6FubMPdxPz7pO4R4X/+Ek8AAzgUx6cxO/r6rMebn8uojCnX8YjfTgwYv2Et9Yf8tvfh3FY3yF/TZ2KfyDkV+EOnX4p2MzPJ0Z8emuNkOGA1BDNyihyKGRU2bawlW2uywnnvIGiUzi8PXN6Es8Ax/GlV1zskBHO6cWXNzsM9DMQMvrx4uYI2eX4+vEn+w05MvjQfj+fO47ZcTCfzwdwKZ8lvM1NZeSEGAGluAyzUU0PrsJc3MzzLu4cwuX4Oi+vZzCf94kF+BmuwC9Rjl8jIn4slCCukCmokDAqSbdKaujyeiySRiyW7aiRGD3/cSyRx7FUvoxaeQnL5HXuv0nYs6iTBZRiKYxBXIuAgTwDRYZcYWCdgYiBJcA57D+PnXIBVxocPc/jagPN76PqHG+ROXpnc0IW6/UnY77D3pUlEVq0MFJSVXwI/pLn93uo+Hue54c0D9o5sxIzscrmHoT3PI/ylaToz28uydn8Es0u27eKLzZ+wN5dy6+QlLuwc0hTqapP7y6uOToGmCT1wuUCX+YCBx3gXvS/MAa+ic/HcMyFn+vC56jLi2vGiXI9NKNedaEraQe1RMhNCGKUVGWyYaxgW/kVkYUu6gLXiPkOWgXj6gROjmV3I5+vSYWLE3HZFUaKS/pxWsNQGfbjz8bi3cwnb6Qu3l3EMvhe5a31ZTJIlTuMikhxyE9SdYGQv/QpzNTI/1rJIeTr4i8OIrDfJ3Y0vxXyDXt1FrkALaTayqrWhmJYjKtW1PNGo17Og/cCAiJ25IhUSpUrSDsRfXwvr+zFmeJ+fPsgqiPFlcqzH9+NFDt6uZ9PY1plhEA/6MePDsDwHYHPOyxDoU0ozncH7ZLAVYjbvP3wLFut18RqWURQcpUcgk7h0YNS5yv8m1p//nK34GnBZNa7BfN2XdkFs7kuN5ybkXDw3XBuRgwa5Mjg2Uixntoy1gZDwZD/Gd0+WRnOHcDferA8T/e+iLyivKLAo4/jknBunS8UrPUX5S0n3OfCvqNDWtSxlwA9tOReeugO5sc+LMSdzIy7GC934xZ8jEa7h6f3cuc+Pu/HJ/jvAey3ta1EYJAFJYfZLGLgXUNvt3Yun8difpzHDOZxkfd95J0jS6c1LaZ1avAL1ydVtI7PDkQ1/j/xWdmPnx0bCqh8O+QepOc+RSt+moF1VK50cS91gzg3E4pj4/Cz/FqCn7rgm+gdZRVx/LzJxcp4+b3NlRk67s5/DIvh+PshWukLKMLDrIqPaAzKUpf2TS7tJW5sr7Lfzkep77YT+C+7LxQ7HDI7xaUVo5SdQSpgOchhp56FJ1CBJ3El+zakdkiLNtdgV7kGc/j52lbxu7Qf50YyHstWv4e5OXn0NJ/PoADPsko+x4p/BMvwJVrvPC64HO8nP83fdQ5Vh9YJ/MaJYJ/2fjuCF+jKjuBHdBAoqaoN8Bn2l1Zt5iMU2Hxk8J3hruRwf546voAavMhY/ApW4yir7TE3iz0MHwbTOYJ49IcjV5wHKI6aadOwG1laK3vFw+mgXwK1vpDvMYSd7RDb4osZtz6F0GgXd9PHLAAets5hwRwn9FLlPoTRjw3swRtxwm0gngtYomE+lTL9fCiKf6L/fcn3PRMIUzlCGtbLg249qXVLYUllpq9zHfIfwNQR8EdgDodoyH8Q08fFKXXwjdJhtu2wUwzbl7CInXMFTuM2vMJU/ypT+lVblyXwn2cnXy2D9HrATeFm/X3LwCPczBm16dVNmUGte2kXR+v7yEVDsbJCq1Xpk65W/ZJTsb1XzNLb+sTUVX7pJ21JY9E+yR8W0smp1ziVvM4a/jW6+Q1bsHJ4BpnrPuWuzFWgsxQII7a8uqV1dplc5dbZh+kDai2GO8U22c3c17ay5DH8StclNZsqdShTm5fUnD6UcYLdlHwHsN7pTCXambRFHAr5qyIldoNy/HmIjtRPO6BKang8TMNuUy8pmcAR3HsK6e3H5RJNA8ZCQZ8U2ItpfTJNF+jvQ3/Y75DplxnMmD4JhwndK2EOjX045K0NhALO92HM5oLiBChNYEiazfsDZPnjhaekeHtl2H9cSp1Jeb9n8Mhg/sLhKt8I/Y/jN+nQM5iOb9LWb/E+8S0OUt9GN9934Sxr+tv4DL7D6vZd1pzvsQq8wzHm+/TMD/AefohBnOEM+CO36psXUMCpjbW9lKPaao5sPpGVq+UcDOOCDnRpLue/jwJ2YLfqLy8I6t3RjZxSd+CiCWTa2Kq9kKC8d2YBLRg71EQIymvrEKgnAzp+0ConKG/D46mibawAc+CVNbbUa2Ud34uoxXruNckm+bC92iJb5QZ7daNsl5vc05vlNomS0m6OwlrgvBw9i+R2VpE033sQlrgkpBPh/wVQSwMEFAAACAgAAABBAC76qhF1AwAAAAYAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L01vdmUuY2xhc3ONU91uE1cQ/o69zsabjfNrJ4DdUhoS/9VLCIRSB0OaltapQ6BOQaFXJ+sTs8TetXbXEXBdXoEbLirlpleVqBQSaKQ8QN+j71ChtjBn4zoRQVVkeWb2zJmf75s5f/z7+z6AK/hBQwhhFYqOCHoYBh/yTW40uF03ltceCtNn6JmzbMsvMYTTmbtR9CKqQtPRB51hvCY2DbNVF7bRanBTNIXtG0vOpmBQ1l2nyZCufOhK1eYt74HjT9zmrm/5lmMXZeaYjgGZNuQ7KoYYRoJu2r7VMOZdlz+uWJ6vYRDhKEYRV5HQMYZxhsmT1WDodUWrYZncoxo/ljXKclrHGSQZVMuuiUfL69R4upwJXB/p+Fi6lJrlbWj4BOdUfKpjAucZhg55Ktu+qAuXUmzyRlvIFAlKUTl2o9iHKaRVZHRkkWOIHaKTwIhgXqsxxNOV94dQzNxX8RnhdNy6wVvcfCCMDb6+wQ3TaTYd21hxWpbZxSnZMXRcwDRDxJcuhuEjSau+a9n1orw2o+MSLjNEW4ckMUKfxxW5EZ9LLMcjy3IRRvGFjiLmqMbaY18QpWxRoyGWdFzHDdobkyrL4+F0h4wu1ICJL3Us4Cui17OeiGC7ygzVE+/LSe9l7lKJBadGJQYqli1utZtrwl3haw066a/63NxY4q3Od7Rq1W3ut12yp461PfeBmZaKlN7mTQrIUsDJBlQM4C6qcne1qtN2TXHTCurLt1OQVRj0sm0Ld6HBPU94KqoMyf+DTMHd/JimOYTogYcwJB8qWUPyZZGOBP+vwXCTrBn5+kkPZHfBsrmXULP5l+j/jY4YviE5DIWkTrIfUcToN0Aemi8FygTPKFzeuLOHwdVd2rLwtWR2G/3bGNnfwhyZauczWdjBqVLqORLyMLWDlHQkSf+MWC75CmdfYzKEez+F2C9v93Mvgu5lC6fRQ3KEEI0igThtTgJlspcxjm8Dj/IPNBVT7G/MsDfQ3hDAchC+SL1+h0oHbIE6ZaQTe8ivyia2UThQF3cx+6KLuSe4lSRZxFInNteJHTkIuJrdwbXXmGd4av36XuBZkmNdgjzSsv/Z/wjq0LGU3y+FZ5W4ktrCmXxcKcxGcvHIIQsKsfDnERZiwZwmiIXz9GInA+RjCL0lMiIqegm+iluM6v+FVBd9iEiS1m3cIa1RY6P4His49Q5QSwMEFAAACAgAAABBAPQKa2JxCAAAsBIAACAAAABkZXYvY3BnZW4vcGxhY2VtZW50L1Jlc2l6ZS5jbGFzc81Xe1gcVxX/XXbY2ceF3dBAIECSNpTsLiSbpg0ElmACNM1GEmLA1KCtHXYHmLDMrLuztFSrtiamRq2v+oiprWIUH9GaSkggWt9Wa9Sq9R3f+n3+5T/+0y+mwXNnl4QNAyH2H/mWmbn3nnPuOb/zuOc+f3n6WQCN+IeMAoaVcXUkHEsOqHo4mVBi6rCqm+FOZdTImDIkhnK79bsMJeGBA04OGS4GZ4uma2YrgyMQ3O8Bg0cseBkigU47/m5dSaYHDTNiuyqkR4ScIhTL8AlR/gUU3aemtQdVhj32+2TtiHQeVEaUcMbUEuHdSnLusD+jx0zN0MNt2t6UGtdiiqnS1m6yrYTjJixncKXUZIIW0gy+awSVEI5lHCtQziCZatpkuCUQvJ54D1bCKaOSwW9RJhR9INzVd1CNEeLVDMuu8vekVLVbNT2ogtNNcKzhuBm3kE4Z3TIynq8TkUbchH4Nx62oZSgcNNIm6e2fQ9Oppc2IFwEEZYQ46lDPUJy/TPI1U00pppFiKMszKJqbJwkbEJaxkeM2bGIomU/CIA8q6T3qA6YVFr2C4w6OzWggsHRrevms7DkQRGRsWSDqdpI1bgrcZo4IWsi8vlECnYHtErOtHK/CNpqNGRmdhLOoCMQ2jnZ00I7ZOCFFrOkdHHdhJ4M7qaRMTbiIoS4QDS4arTV7Z4kJ5V14tYxOjt3Yw1C7NDZSzjSSWozwmmN3t5nS9IGIUGuviLnXkLakCunZjR4Zr+XYj7tnw8LiiOqmOqAKhEeUREbt6hduis7FMkdBbjqAXhmv53gD7mEoyotfBj6gml2pDrVfySQIsi2B+e6YP2PjM6HqGznuE0i7NN3cL9QS+dvHEQNFqZzOpJKJDDlr26KZGr1ublru6+cYwCDVnZQ6bIyQXwsD0ahI211o9mIICRnDHDqMPJMpPUi9mKGbiqaTKqU25gZ7S0j+mzhSIIoiJZlMjG5PdxiZvgRtEwh02KZ3j5Gl2JGbsJyZ4RjB/QzeOFUGTVeyEdBOmi5JhH0sihyICBNHOR4U9jmUeFzs9hYxfohhVSC6MGO2OL+N4+14mEAT2JGVJXkpbhUIUWzeIchqS1CAw6LGvZOhxd532SIcsUXmqudEzXmU4104atVUsXeUAvfmwOJswV6h8ns43ovHyOEJVbF0thzeWziT+xM0H+T4EB6n5BFVzwJigXy2oBAl4yMcH8XHSGpfyhgS+XTr4vnfZpER68dxXMYTHJ8QBWftEngYCrS4F0/hkzI+JdAcIwUXD3WGdUtLx15hygmOzwhlpJQSGxJojHN8Dp8n2zR9H03RB+FBVcWNL+KkjC9xfBlPL1Bod1s5JfWnjGGK+aXWRKqm3doAxXkmRdz114RUi60YsVOklVjX5h9jLfPro6Dae7124kYPerKy3Yir4hjVdHVPZrhPTfUoVq5P3NBeNgrblOPW66lkj5IN2LbChT1F3Sa5mzTKmfHMDXRG/zdGPPSKDolXuH+UzsWEMtwXV2p09f4a6m6q7dWxgjfYm09+m6g8HYuU4I58+o0MrUtOMRuFxf6ebiOTiqk7NOFwb7YcbxCk1Pq1GYaZNlNKcrdqDhrxtM+J73rwPXxfxnMcP8APqWe9KlXTR6hcEdBCP+JQ+pUY9XKjJHZ47uj83NKUY8pusFPR4wk1XdNpGEOZZGTRiMpj7BlNqv/bYnbLxXmD81fblUSimxrdiB9jhMp50a/8mONZfMMvfi8s0CB0EO3PBe0vOL6Gr/vxywUDJOdwPwyfjN8Int9yTOOcH+coCKK6rqbaE0o6raZl/IGharEooOo6p490Zo8VGX+hQ2tJnpDxt9kjZ0FSkpslpqa+iG4poLN/mWgC6Dz5ijU6RWO6gVwZP0N3M+ru8FX6nqCZTXBCErei0DmwA3Xn4DhwBoVn4K5ffwb8FK0wnKanh+iBEpRSv5uVNGnJ8dJTyLkdhXQFA1Zk5dQLCRNYNk0MsBG0AmUopy+6KGYVYS+QAD+9q0NnUEFCqkiPVaex2tck+ZqcdRNYO4V1DM2uCtcU1jMcQ0B83c7wTTQ2u8ulCvcEmo7GmqRyp/jceiTW5ByfebGcxkaTq24S26V4g6fUcxwn6ko9k7iz2Vtf4Z1A1Bp1ncW+KbzOQdK6J3FvA8/OlvITuIk+6bf+LJRJqOMz/xRc2tFyl0G/pqJZwjHsCE1gtSVyCgcLqOfYTGsF5UXTSILgMpt9Fb7nUDqH6oEC3D0OL5FV+Cbx5vGZ04c8M+Mz94RI3beexiNE+khoGoeAKRwh2lMW8gLGewlCkMclFMOHSvJMFUFdjQaswnasRifWoIs8v598H8Na6j9rcIQumWNYR/4L4DyCuIAQ/k0Xyv+gHpfpliphA+MIsypsJJ8BW+GZITGyjCIKGhkHZDzlcMh0LcRFbHgZxQ72MgIydrGVl1DkuIQ2GY0XIb+EgovkzWyYnCWP040iF24vUbhxer8/VEmgSfHW6uNYHqqsnsS7j6Gw+uQhB5n/L6l1Od7XKEkNzlKnRTiG+0KVpc5JfKBZrhczd1bIE/jwBI5ZbnvSQeEgu8cheRpdZS7/xtFQpSD4tGD57GH/mlFFDLceVho9ZZ4y6fEn4Sl1tpZ5GqVDTjY+80T1ySvAbrL0u4Og3EwwNhBsjZRcW9CMJvTSc5Susg+jhXyyFY/S2mPYZoG1Cq5LcLFisvwy3Exil8R1u3GbdBHhq2hM+QtEPcklTZBmRDYsEyFBIf6F2dA5eSVdnPQGwn6PKF05tlryusi14tp6EfJD9Va0P30NT5B4qDTmeFbSW2xVIF0rewVE0AvlvoVv03sNjb9D/8/jR/iJ9fVT/AwvWl+/wq/xO/zekuegu9sF/BEVFOgX8Cd6/xl/xd9R8V9QSwMEFAAACAgAAABBAMkDSaoQAgAAQwMAACkAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JEJyb2tlci5jbGFzc4WST28SQRjGn3cXumVZWqSiArWIVAXErtUYD5AmWmMkwXrAGPU2wIhTtgvZXWr07Jfw6sVLLyY1TTUxnv0KfhNj1HdXSW0P9TDzPvP+/U1mvv78+BnATVw3oUE3ELMQxwwhvSm2he0Id2A/6G7KXkCYaSpXBWsEvVJ9ZGCWsBAlTQLl2Lc8T7xsKz8wYUBPIAnLQMrCHOYJ5b7ctnvjgXTtsSN6cku6gd1xxdh/PgqWb3ujofQI8b7yhz6Pbh+0DTs2kjiBjIEFCyeRJcwdDhNivnolI6xWmHrawhnk+DyQHMxWWtX20cs0DBQIpWOx7jBNAnmctbCEIl//mVCO7BPoKUFToWjxbE/0hoTMPyM6gafcQYNj/dELl5DoqIErgonHjDeO3K3Z/i9DYy1stT7qc/l8W7lyY7LVld5D0XXYY/6hChMJqU7ANPfFeBrsjCZeT95V4SE17boSIhBmN6Qf3Bv5gQGbsHgcB8Fqua701h3h+5KfaGb6ZrFwMFb5uTX+RjEQzqHEinAe5cguoxhZ/gi8X2Ct4SIvCv8Z75fYU4fOCkjX9kC1TzCe7CHxAeb7qLLCuxn1z/GEInuqyP6tfMz+MFLXm4XaLsx9pAlvsRTqwj5OafiC/C4W3yBe2HlN9O7XN20nYjjoWkaNKWvRWf8BjUrfmU3H5SivjiuRXcFVthlWSdarzJJnew2531BLAwQUAAAICAAAAEEA3Y6fznkBAAAkAgAAJwAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkRGlzay5jbGFzc31Qu04DMRAcJ0cuOS4JbwjvSBRAwYkGChAFIASIRxFEQedcnOTA+E45JxK/kJqKH6BESEhIFHwAH4VYW0F0NDs7uzv27H59f3wC2EbVQwZZF46PIeQYRm55jweSq1ZwWb8VoWbI7UYq0nsM2dW16wLyKLjwfAzDZ6g2RC8Ik5ZQQSJ5KO6F0kFN8SRtx3rlMErvGDwday73H7RIGdipeaHko2zkhW4qGoOOk3DdZhg7+3NQ051ItXbIQihjmiT5DZEmj6QhzkHcEAzls0iJi+59XXSueF1SxWlGUlq/hwzFmubh3TlPBk2vFnc7oTiKDCn+et0wvzLkL0Sqj+NUu1hkmP9vOwb/RCnROZA8Te0CZl1s0noZOu0Q6JgYpYyZU1ksD3AM4xYnLGYoo9tTnCS2QMiMfv0d7NWOTVHM2eIaxWnMDEZ34dhqZf0NbuHxCW7pGSUixb6p9OMX+/qffAsV6yxTPM0ii1nbnsO8xQUsEXo0mKd8GZUfUEsDBBQAAAgIAAAAQQCniLLejgIAAKsEAAAsAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRQYXJ0aXRpb24uY2xhc3ONU1tPE0EU/qaUbluWixVFrooWaFGoqIhavMRGQrVckhJ94Gm6HWFpmdnsTon9J/4DX3jQxETDg68m/ijjmW0FQpH4sHPOnvnOd745c+bX76MfAJbwIokIuixEbXQjxjCwxw94rs7lTm6jsicczRBbdqWrnzF0ZbJvE4gjYSFpowc2w3RVHOQcb0fInFfnjtgXUufKknvBrtLpTe5rV7tKMnRX3aAWMES2i4aiz0a/yY/7wqu7Dg+SuISUhcs2BnGFYeQ83hJvqgYJslxZFR823pO0zHaxmA0Zh2xcwzAV0spzHYZU6eQkZe27cidvYKM2xjDOkPBOtLFiinpx3cYNTDIM7fOaKCjpcP3O1bvkBZpLTdpnMp2cxWxnjERUmlpQBnvNEC2oqmDoL7lSrDf2K8Lf4pU6RaKmJWQydAKG3rLmTm2Ne+3duFYtOobBzLlFkmXV8B2x4hp479+mzxskpa+LQK+qQFvIMYxddE106S+V0oH2ubcm9K6qBv0x3EviPh5YWDRteciQPlHgygNVE20hrU6tcEcrv8nw8XSP2sAW6SqX1boI0iWlag0v33mifyVuNT1xDny7dHZU89lOigKv18uuFvk4HtEEsznGYBelFH6hzoPAXFLieEwtLDNM/Zd+C/QgJi6G0ny2wFigyYvQjHWDmSklj5kxDO1N3AotvYfQ9oQ2Sh49SFrT9DdOlpn82W9gX0LYFK2xMJindRozbegiFTKlUrNfYf2EFfmEhHFH5w8pGjmVt4JMKCnS88qwDx5TTLYpTF7v6HcMHJ6p+IbWLGbb8GkCm2gfwa/SN3KECeDzmZxNOtLtUMEdzIV2HnfJxml3gb4lPDaqKR6nnSfUpDye4jmG/wBQSwMEFAAACAgAAABBAMZAkl8rAwAAdgUAACIAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90LmNsYXNzlVRLUxNBEP4m2WRJGASBoFEUVJQ8hIgPUBJRHkaigShBRDwNyRhWlk1qd0Pp3T9hefHmQS9WoRRaRXn2J2n56FlB8FGUHjLT3en++vt6Zvbj13ebAIYwH4YPfh0aRwBBhpaHYlWkTGFVUoXFh7LkMgQzhmW4Iwz+WHxORwNDZ1mupkq1irRSNVOU5Iq03FTREjVnqeqGoCPM0QhOpQ+q9oogDJbTsY+hzUOvu4aZGrVt8ThvOG4YTfCrov0crWhj0Bft6rK0HSKT38lXqWmVFuHoUGnhmrBdwzWqltOIg4jqOMRxGJ0M+36tYmgwXGkLt2ozdMTiu0BzW/F0I46iS0c3xzEcZ2j9M4V4LQlnWj5yvUEsqIoejpM4xaBZXrh9G3vX+NI6Ygwn9hpYz5inN4ReJDiSam4+oxxGH/p1pDjOYIDh1J4It7ZHQSwNqywfFR4Qq1gunlMw5zjOKwytbDjLqs0gp5OnEQZUwJveJY5hpElZRZKQCFX+TcllhmN78pjwGmRwheMqRtX5C8OUZTr/hRARGeeYwDU6D1vWTKMk6Ih993OUli3MTI3OMjSN02m6wnLnhFmXfrqhjCFUNCqWcOu2ZBj67UZk8v8w2fQIKRv+v8qfE/WKtfFqmbo35w1LTtdXFqU9KxZNirTSnShY5uOsp1PJJ03J2L9ixxdIc9EVpeUpUduCDBerdbsks4ZymraL+hV7hsZp6bhTUjGgRjxnWdIeN4XjSHKDP+TSxHbdB02RwgA9HB+NU0MUWXAwXCfPh0my6KWqQavHR2vOi98gq2OXf5N+TH0haM1TZAJ+soDuxDpYQnuDUOI9mu6to/kNWnbM9tce8hStrdQbxEJDGCHq2e6xmEZhC/ElIQZpr/gvJ9bQsoED9G/fBo4wPEWWjBMMH9A7rCWj2hrib3F6MBAJPEMsGQm8xdln6FLxCz+8DVz0UXZmDSNPEXziYy++rXcm1zC2+Ry69gKa/5UnSxE75LVtIW8/uolmkmTfIXrziOCWRzzwhd6kjqOfMfkJPn6Vnglue/UzKNLeQH4f3fpezHp4frJ0wohSVMcc7Rna7yL6HVBLAwQUAAAICAAAAEEAYG4zo8MPAAAvJQAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU3VydmV5LmNsYXNzxVkJfFT1nf/+5nrJ5A8JSMAJoIBBcjKggJggEkKQwZBEEsICKrzMvCRDJvPGOYCI9USttmpbtS1o61FtqhUFS0ICVm3Xda3bu3vvdu+DPdyje7gimv5+bybHJJMDcXc/nzDv//7/333/H+9+fOp1AFfRq27YYNfgUHDCRcjbq+/TvSE93Oatb9lr+OME15pgOBhfS7AXFTdryCIsM6NtXj2i+9sNb4fe2qF7/aGgEY7HvHqgMxj21gZj8SYzEvTH6iPxoBmOuaHBLj85CgrTCCrEIL5w3IiG9RBhZdHO4trzJVqZg1zkaZihMBMXEQonIVAlvwR3aIgQwSg6f7bnIelWI5YIxSvdyMdsDXMULoaH4D1PfIIzrHcaLO6SokzMzc5OM+y9Xl42JuKJqMEM52KehvkKl+BSwmVTwGH3thnMahazGB0DlRoW8om1nYgHQ95qMxTifTaHG5ehUMNihcuxhFAQMPZ5/ZE2I+yNhHS/0clqeRsT0X1GFwdSPGX1ukmtbvmqsjYTx8riEdtiKpaumHDR8GZVNKp3yYkbRSiVwC4jeIrGodYsUPYceLFMw3KFK3AlYXo6C4IjFrzVsFLA58ZKrNJwlcJqXD0Iallrix5vZxgrzJxFPl+xT8hWKqzBNQQtlmhJEpslZ6O1kGi+VmEdqphmwIj5o8EWYzBOt4wn/WSG3JBGaCgeq7FBQ43CRlxHuPIT0CDkWt6s48Bs1kMJic4ZRSOV2qJHWCcfNmu4XqEWWwjT0k45IPalMC9OwxyhXw4WoF6hATcQsoJcLvS4GSXMToP3pfYZuhFNGrYpNGM7YeZYEPZCux6rMw7ELV/uFIwdCjslSxxh3tZw4+QJahkiaRWrJoiXb1bYjT1MVQ8ECPlFY5OoeKeGFs7hYan8ZtifiEYlR2oOGP6E0Ko54DciyczSEVAw0Mqqc2pW64kYR+CctPxsao+a+/WWkMFJwKF37XiJbkSjZjTm3RbuCJv7w5b89dEGPRoPpvHUsJfdOCxgU9Qw2FNuBKVHdKadbdJj7dZZSM7Ym/My5n5Yj8TaTU5FUzrALsQU4khwGY4Mcmf/zyzKkA5e1Gs4QCgZTylLjSElfOFWU8OthMsnkqNwCN6NrqREn1G4HXeI/zmWRxfAxng0GG6rzGbguxTuxj2c2Vbgs9BjwdzYj3sV7pMSkj2koCB/VnYfIJBPYD6n8HkxQlbUiISCfj0m2j6s8Ai+wFkRi0cNnY09N80qyV3hxI/Kmdy9v6TwKB5jU+qRSKirKsb9lLtgGlJrImwlEtuKTzem3ti4X8ZXNHxV4TCOcEyNw4UF7NQjFiphXdHkdDPIy8cpkXPwJL6m4esKT+FpbhXjg3KWxk2rirNXiop3+cSCz4rNvkGwJV+fV/imvDoDwVgHDxjfwgsaXlT4Nl4anGKGmwGHmKM1GOJJw1W0i2svjzEvc8COF1h1ZsBw4yiOKRwXV9qCATe+gxMaehR6cXIwDyzXyxTTZkhlsapZfauUJ9/IGEpBWNWwX+GUlIkczv24HgzHrje6pIe+JuXju4RtRaNK6Lj9XoSs5LFpwmhfHzU7mLOGNzgvppZHbryO70nT/L4oMjbG2XqiyFsKv4W3ud5FEhwcqzPUuwwVcOxWNteFd6Qk/IC9lqkl/o7CD/EjbjeDLbE6lIjFxd6rMw5DGTtXCmeo/f0EP9XwM4Wfyzi24pMQkZmMHWAl7u8q/B5+n8PEbJX8G1fvdMX+UOGP8McjFKs12zYEo8nx6MKafYrSkLp/il9q+DOFP5duP1V104jwxB4Y7ncxCYC/lOHyrzisxld45Jb0kL+RsPpbKfejglyGsCD+XuEM/oGLDksT7WqUaTR9pOAtNt0/SV/457Rpgg80/EvaEMhkC2uETg7ew78p/Lu0eBf3UU44Df+RdtNJRrYA/pfCfwugNFxrrNHwP1O471imGjEQSEafVfgQ57gs8ECwgWsU4WDRlJJ1bMpNeuEYzb8yg30vw8cKA9yBkNMaDAfqW1tDwTD3u9ZJpBoqDOOXorGNeKwAnOhkU2SXRNdaLE0lecipyEUau4bNVCUVetxBfSd3TspW5KYcBg8ZekCqwIIJrkRWieRCTtMUTZeJUAvGajoj8S6hlKdohvRgezAWnQmiixTNonxuFHFDZvSFRb6MjbQhagS4Y8cNaaI0R9HFxDUkO2yGeVKK+9sFc2I8ngNpLl/KphALbiqg+YoukSbkbtWDIcMKJd6GPZvPFkqDekA0vExRoTXERHV/hxxdLhv3yKpIUTGV8FGARz/2P7Pn+9DCCdknuZQKl1LyKlomg48jwvcbN96nKxRdSSu4BFpjJc/LE/ggNXlWRYJDU2alEF2l6CqRypVUS7auVlRhbflDZswICKc1iq6RoqVSg5LEVmwmbHStonVUJWHjF6qEA5OEsWg0OiqnlI4Zo2B9sJrLYKIz2dWpWtEGquH4ajWjNboEwaKMQTACTVLyfbpO0SbysXPjZlwPre+Ky22oIK3oJT876KFaUwZMup5qNdqiqE7ieXZmMI7HYIwDLsb6CJcGRTcIl5xETO4KFhuh1KioibYxNFe7qlgSk29Fm8UZ20Wy3+Bwsd52Ktolb9l8Bwkk8ZnuTYpuFjHcwVi1GQ1wCgQ04uFm7nAFqzMbE/72LUa83QzUSChIRLbI7PYDNwXI0KiVr9wiRIYxP63IbR2OAMFsVxQU3lnBWPIDBs/z1KEoRDI+coEzDsgo5uA0lnmRTEUR0cDZkpR+JUUVxUjugZ36Abmvb95cvJl7U1N9g6+6cXdDzdbdW2tu2FbT2MStRtwW18PJnmAH7GeYdDWXF+7ftVxG6xKdLUa0SaxrDUNT+rwxZixgSw4lSUyjzxAuSZ8io9FEJG4EhoDYIY3BtrCe/IDT8Qn5rpkMbfR9t3ItizqtMc6lhtMopfXjF/JRZ83Yprf2U5LTwTcKvpHfeIHfnCYqFczlkQvT/vwVm1Sip/8P+vqaDLecKRVVlr/ZMtqnRe5TuSYRfvT/NaJlCoFMTpjEHsNwSQvnhfTOloBemJpBC5cTXv7fapRT1mDqhd7SYVZKhxFTa+Ey6bC+iZ1evJPraaOZiPqNjUGpUDnJD9FLRTc2zXrTjMfiUT2S7E6xXBd9wU1fpC9p9Kiix+hx5jHs52B4H2vprbVkYQy9VffHzWgXk+0c+fbDkdehFFKSwSY9HAgZscJa0+xIRDLF0DiITV0R45MdJllOjFs89rRaD4Uagzyq5tFXxvmW6ct14pU8OmKNuxO7wZeHPWzbr/EVhL6u6EH6XB49PQW8nXn0rPyXx5S+LDQzh+eEw/OKPksP5FE3Yfv4HC4wJJUvHDai1SE9FpOBLXuIEg+kyWzggcK6fXL/kYTS6GXC4ikFhkbH0vp+JlBmkwTGcr7X2QC+1RVQAg/wPWYfv9loP7J53wkX7xzgnfmQmx/gLDkJOi4I1MW/LmvTw8CX062wW6DXwWHtXlpSchrajpPIdvTC3Y/pNvRiVi8K3sSCPiw6NkRkNvMRDm5ciplYgHwsxFzMp4MWAxt0uo1ut6S6QxhhSZIRLWa8bN5//DSKdpSeRMkWWZxEeZ19lSPfUdaPpYRnsb9scJ3vmGE/s6cPK/pRYUeFs8Tj7MdaEWt9PzYR+lFHqHB5XP3YSjiMFbLime9NzK3Qyj2aJfuuftxkw/ZuXFSR5cnqhf97aDsClyfrje6Bd946BIf9TPfAofJjbAMDceyHzoKLmldA8e8SFrkIM1DMypZgNcoYainDLWdIL7qwDPcz5IN8/ihW0J2MsRaujzFLg5f/6CNUWKvGAaaUpSFXw4LUUXJfY9PxUj+L3A9gO4usDGa8C9l0N92TNKP9IJuRJbNdfRpBtl4HWzHEz3DdaZj8vKXCUZo0jFPMZRnmPVlZhtkl5upFtB/7GELzaCmId2RlQeyvyDqNLiZ0sCLbky3At/XgTl6x7Q714P7k6sF+PEQ4hS+CvfC4jX+eIPTgGT7NPoFnXn/N3YPnZPmcrQ/dKQxh6fa4UyxLZWWxPFqRU+bJ6cUrfXi1H302HIFsOPpwenv3wM/KT+P1HZYglgwn8aYnux+/acd2j+MEflteLA8PrOgeyC3px7vEEfLjZOCOtsRDQ5Y4WuEq87jszKNCKxHqwr0Pv+jHH0iE/cngVj/+wiYRZdHziXGCOzxZJ/HXvfi7fvwjU88WCSzqZbKyqL/Himqi4L/K269k9Z+yer+8Dx90D/y0e8Ac46Xtk3rpipFeGmuWlKhdnqyyPnzUPfBu98DzbCKismS6kMMmNjtmBZWE+O0c1MDVyEIF8lDJhWENrsI12MFB3IJrEcI67EMVHsN6PINqvIgNOIMasmEj5fI9fSaTzef7cBU202bU0i5soT2sVRj1XJca6CncQK+x6G+gkX6JJhrANtsiNNkWo9m2im9zki4vIXeAC4hrMDd81p/JqQF8hIUadvHyY0Q17NfQxeulZ2Eb4HzLiMFn55Bv5dtNcI+F0HBUowLrlaEHOHXHJ6PxckiCD7CaNzMk5yGugwMkKymmb3ExdfEzUdpLWW9jhjx6SR2B5ujmUrPWqnQlkiHPopGfz+U7lj4BVzfWySa/rHLOP4y5jJZrZVi+8xRbmV0328b+n5vEKMt3DgUmFfTSvPpDDuoeeOH4kGMXsUvBFpiDm1GI3Vyt9rCLdTSzW8O8F0fAMn4+tPx1XKTsRLPPoZDOYs5ZOFOa3cua7cZ3U5rthJ11A5aepoIdJ+nSuvJSTpAeWsBPWtRDi8vn9dCSkvITxN3i1fJkgpYPd40Cyy5tLFg7x1oQF2Mv95AOLqihFL/7mN+HOJfkRwutbgY8fJpKmV95hcPjKO2hpR5HWS8tfztl0B5a6XFIjK/sodV8UOlxlJecorVisvU28M7GXtrMxYZX9dZqoUWAd7f2UHMStzl5uNXooR0ex44TFqUb72SK3XBy2zlBuseRLDLHuU2swW24g3anTL0K0/j3Fm4TUeQixv0wzo0iwVC3owF34EbcySa/m3Hu5bd7cBfuw0O43zL/NXAOYB6cVkj+SsP7EoJUyg2BSgeke48+sPEPfYiGBo12U8ps9+e5ZQRKNf7n2WwaP/eUsB6sTS/5dVartHywOEjBeRs5ctJ2GJqtG8rjLGOv9dLeVa5815NwHPc4Jc5cvKtbjbjew0gnKGyR66Nbeig8HGuXWPz2YTp3xAIcYIN0sfK3YgsOcvjcZimaC8c5LOH8tW8iTixikXkuTIm8nPNJZprpElAFT6c8+9IQg+TQoluEnLCpdcTx+nnr+CF6mJ8L+P0R/vdl+iodtlZP0JP0lLV6hr5B36RvMVQJI3fBpBfgoQJ+vsjl7j0uXt92ZbNlTXqJ94/SKzwteX4NUEsDBBQAAAgIAAAAQQBUmK439AMAAGEHAAAiAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TaHV0ZG93bi5jbGFzc51UW1cbVRT+ThIyZBggIHcLVQiaoDatoq0N9hbSEhqgJQENXuph5hQGhpk4F2r/hy/6B+qDL9S1QldZS99d/iaX+0wuXIraZbKSmb3Pt7+9v332OX/89fI3AFexpSKCqIKYhg7EGZI7fJ9nLW5vZVc2d4TuM8TnTNv0bzBE05l1FZ1IKFA1dEE7Ba9su4IbDN164LrC9lv2QDpTOovKqehBr4Kkhj70M/QdA1YD2zf3BIO6Jfy2MXiKpOnO9ZOEAQ2DGKLi3MBmSKdfzXUm0uablshJHSNS8yjDcPo8hNTagzc1XMA4Qy83jPJ24BvOE3vBcXZlSeekWk/gIt5S8LaGSUwxXDDEflavbQk7W3OdfdMzHTvb4mFIrBYerhXKlcI8w3SDLvBNK6s7drOL2bxDYucJXeK+vk11T+MdBe9qSCPDMPUaMQyd1MrQF+7hYgLv4X0FH2i4hCzD+LkcFWrwGu07g7ZULJWK5UJ+ZXm+zHDx/Dpb+LDCKxo+xEcMHfwJlxRT6cX/iMpsKPiYYeK4pUXbF64b1HxhFL7XRc2n1qmYRVQmuKbhUzmuCb0ltQPhh/8sd/YzDTdwkyG245jU5lh6sTG5tzXcCcPMFrkkm5dzUJCwYmad9N5bvZ0vPGqoZmCLNNN5x/Z8bvvr3ApoHGN5x6BHb8m0xXKwtyncipwZBsWUOMti6DK9VfFdIDyqP2z7BtGUfa7vLvFaE93hWULUaNTbAj06Uhbf2zR4qsmUukz7N6dbzTOolp3A1cVdU8Z3tybpkmwbhd5xHN/zXV5bEv62Y3i9cXyu4gtUFWxo+BJfMUwed9i0951dkS2F+SiCP+a677hPqfi9k9afJye9GdRIsMBtwxJeqkQnIqjlTsDKvmvaW7l/Cqw8rYn/t9hI+e+xmVdX89TKsumLXBJx6sojlc7ptxoeyrOtFW1buHmLe57wFOh0Fl9LrwJxamLPg9L12QDjCmWM0IRGMIa7uAeGhdC6TjbdFfQeJ4suYVopkjVOT0bPjplDsAN6YVgMQdLZjQTut6HXEAu9Iy+g3H+B7iN0Vmde4g3gEMN1jB1H9yBK/32E78cwJe5ECUtNllnyyk/fc0zUkUr88BOU2DPEor+EdR4nH8eyrAuR3lt0lLCCm7QsGXLEICUOEcPEc8zUcflHdB1htnqIT34/aNOoIWqSLu6pkCoKNogH9CJlzCZVuS3Noqq0KMEjYVFXZwZwvY65Z1BLpLWOWweEi1M7klR+g3yMbJD2ONF3Y4RWhkjwMH1Hw2QKIg8UzMZJ+2q7g6mwL4B2hOlq7BD5XzFxtuddhCmHGipYk1jyrpPva3xDPx7qYtiEgccY/RtQSwMEFAAACAgAAABBANm2SnnQAAAA+QAAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQWJvcnRlZC5jbGFzczv1b9c+BgYGcwZeLgYmBmZ2BhYeBlYGNkYGqazEskT9nMS8dP2g0rySzNxU14rk1IKSzPw8RgY2m8y8zBI7RgZRDR+EuuCSosy8dGvNMHYGDkYG5ZTUMv3kgvTUPP2CovyyzGKgTv2s/NKivMQcfcek/KKS1BRGBhbn/JRURgZ+n8y8VL/S3KTUopDEpBygCFcwUGlyqlsmiMMDVa8HsozBkIEd6FYQYARCoGuBJCeQpwQUBYmzaWlvZ2DcCJbnApJcEFGgSnagCDeQzcTAAwBQSwMEFAAACAgAAABBAEI1nk6RAwAATQYAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQXBwbGllZC5jbGFzc41UW3PbVBD+jmVbjqOmTmlC0jq9pU58KRWlkAIOIW5oKUVJAGXKODwp9qlRKktGksP0p9AfQF94oDM1vQ08kpn+qA67x2pz4yEPPmd1vPvt9+3uOa/fvPwHwA1s5JGCpiNtIIOsQGHb2XFMz/E75vrWtmzFAtlF13fjJQGtXLmnIycwrpz6seuZG6GUtozz0KGNYBSGjhMGxnBSYLYtd8xWryN9sxcGO27kBr65HfRD3/HMRq/nubItoHcd3+mwddLagyXIep7gFOYpA+/htEAmagU9KXDK2iNpx6Hrd+rsNmngfXbLtX6WrQdRv8uH0wbO4CzFBr/6nERs8umMgXPsmnLbo7iAizouGZjFZYETBziQeKfdbniewHR5H72VwPOoNiSoXlGAcwbmUSb3SEq/QXGFfRytgBhynqqBGhc50/KkE/LJBwauwqQquNGtbi9+qIq8ycqvGfgI1wnxviu9dkSqy5V9DCw3ignzEyzouGHgU3wmMHbwb4qVv/Qdj2InytbhvtY5TR2LOr4wsIQv33ZVudwMAmLoE68dx+vL9fsCk+XNinXEg5rUwE0dKwa+wq2346MoNMLQeRhxBaMhm1L5p/9hcViTwIjtdnwn7ofU6tmDM7F4tPNLFJFeCdqSB8j15Vq/uyXDDWfLo5M0DQzVdJ5Kd4xhJCQ9lCQr4lDSe4/mwY6d1oNVp5cgZt3IdrpkrJaPBXksp8qmwNyR9i4erRaLzdsU3ZK3XaZjJBBX2RXXaG5SdK2zEHxjyBJ8JdROt0Dt55JvuqK03iY7ha/JovFNIjNqvUNfV6CRBRSqzyCqr6A3n2FkgPwThfANrXmVbwRpyidwF98mkTGd8z/LrzBKQQWrVn2K8QHGeZ8YYIL3qQGmeC8OUKw9RZ7M/AucT+FHPi0NUKr9+S7TJeRonaJ1GgVSM0V6LqBIrGewQKqWcJ48LawmDNYSBjNVQemqGuViq3j2EYxhoorAEyWf4SdJNnCZ1hKJmqPizCvwNTqlIhQJlS5qgn2Xdq7LPIvZxUXW8ghnhrBXBH7DGAvYhZ5+jLT2x7ssWRVWU6gZpErL9FphHd8luHcSzrPVf6HXdqnutd8VxmntMX38hQ9r9HuBj1M4jGkqTHrHcznNooeNHw9ah5VIK5eFQvZvpJoad8Juppm73cww9+f43G5muRN2U2cVdjPHAuznWN7rwDDR9WRmvqevH5Rl/wdQSwMEFAAACAgAAABBAFhDx1OaEwAAISwAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvSm91cm5hbC5jbGFzc7VaCXxU1fX+zix5k8kD4rDIgMKAAUIWgqioICiy1EAWShALautj8pIMmczEmQlI97pWba3VVoVu2lpTW9uCwhCgrdaquHexdLXazVa774tV+X/nzZvJvsjv91fIu+/ec88963fOfeHJNw59A8CZnnFBeOA14DPhR5GgdJu13aqJW4nWmsat2+xoRlB0TiwRyywXeMvnbzIQEESa7e010c5WO1HTmUpuj6VjyUTNtmRXKmHFa+qS0fYgDHiLUQLTwDgT4zFBcMpIm9bmngJfnNsFs+tGO2KpgRMEJzjidmVi8ZqNKduutzqDKM0dPcnEZEwRBNLUgrvTggl1veQkJYuplKt3LppMRLtSKTuRqVmZ7EpkViV3JOqsTLQtiBMxTS00nRKW187fpAecbGIGZtI+0XgybTcL5tSNgRUPnSWYOZR66YyVsWtqE832FUFEclqUmZiDuQJ/TKcFs4Y0TJ+dS3VXuYn5qKDH4snW4fb0GrN1aQmqUG1ggYkaLBxGuj70guJYelVXytoat52w2BJiMC0ycRpOpz2saNTuZOA0lo94sOvzpfNHE69sg2012ylHysUmzsRZ9EKKc4LKkY/os1l9ZmCJiaU4hzLTHYLRNkfby1bGrVgHfcbwnzs24iCWwRukE1aYOF9Tyh/NTZdglYnVOmOk7JaUnW7TNHmLiQvU5kWxdIN9RaaYu9eaWIc6krUl482xBM0tWww09Iv2C6x0mxPt9XqYgbea2IAm2qXZsUuofH6fYKyLpTO03oVg+l5k4m3YLBjff5l5EsvYKSuTTAmm9Ntd686Tw8W4xMClJt6uEocGk6jMlqOH0l5mwsJWypTghGBSnmsfdKFlm/uBTlMmRY1DELSYaEWb4MQOq91eyXSyMhfFMm0cMdoTGabz3PK6gRuXzh88VYJtaDcQN9EBOn1cPwxgKHR2UbizygfLNnhmCAXUr50mLkdKI7+z00445h+ANAqcmX6KbmzTCA4Rfbeb2AGmtjfVRfHOGVvS1PYVZUNXIqG5SGHSeKfi1Ltot/KhKOZvUpr3mHgv3sc0TtuZVZbdkUworm3JLX7AxJVO3NLOqYwG19UmrtEZr9VqG7huFCxfsTWZytjNAVxPJFmRSGba7FSEukUYGpEMnZmIcCqiQL8giGtxowr8IcHkodzpZO1NJj6CmwWemNp2MFUQt+BWAx8z8XHcRka9tl+ZjMcL8G+mSRy3M8mE4/gz3ozLC55Uf99hYpfaI9BmJZobt9upID6BTxr4lIlP4zOsXsNjdFPC6ky3JbWsxvmuibdqaI/3xfShIbI/6kdwl4nP4nPknLbtxApylrUq7edN3OP4s8VORO0AvqBgo5tqNDO+aOJLajRPsqWYWnzZxFfw1ZzzM/bI9aZJfy7VUrXXxP14gAFCFwvKRlIot2n+Fi1T+01kVeCg2tF2LVmKHg2IVAheHNKScliwZqyVpNdXLV0Jx+8158cUMro6WAOU+ddNfAMPEqhakqnVVpQAM7t8lG0ahBF808TD2k8UpaPJTjuttnvExKN4TFDCap+xYon0OnvngDjOR9EWpX/cxBN4kmZqtTMD4Gt4gDHwNFuLUfxf1qRCFeMp3KQHfVud+h0WjPKB4aur3zPxnCKhSTEaU6vsFqsrntFK0mPgB6Mld2dnPGYTt3z4kTrnx4LWsTlncNoOxMhR3KCif11/PG/iZ1qAjFh6dUdnZqeBFwl3fetZot1uLlTIF+ANMaB+qeL+SrBwEDaPem4VXlKE/41gycDNY28/NBVfNvEKfsfs6rRSaXtA1elnleFqWqHqRPEHE3/En9QMGgGNLbnWtFaX/mLir/ib4nvX1rTDRIt6be0Q1VHJ/2Hin/iXQpKdaM20OS2dw+c/yue/GtJDbQ1gvBK9ZuJ1zYIi+/IuK57WgnHMJPgIRUtuTdup7dR0efnaIVQdY/s1f1MAc0LEMJ8pflEoY6GNM9Vmlg/pvDXuQENGAqYUS5DNfzTZwVJv17asoFAJJuDKYQvAMOyGcEQIhpgq1TjBacMn9MDg6ifhBFNKhZcZw5VQsHqMkvVhNIRsAZnIJtxyKzAt3JqyOiI7UsmMzQocS0dSdjSZal4QabA67IgVSdg7IplkZywaiSUiBYfQUQtyhBt1LSCT6dsaOl5ONGWqhFkG8/AnmN5X8JVtVqqJQaFlhwhoCG9PU3tdTm3ZeNRssFu60lY8KNNwY7HMkJmGREyZJbMFM4ZHvbVp7VmK6lesX796g6C6jtxqWqw0G9ErOuI126xoOylqmq2MtZX54ZqkXhs01gEpkzmGzDVlnpTzEvEm9lJb7dv0silYNmQDOgo3lbwh2WzTPbyhFbEMdViZoFRJtSELTKlRieaNkQdTvtPKtOnuU01ZpDnst9K1iUyI1/TTtYH+b0AWc3K7Fe+ylewsU85W7AzE0jm1ArKU69qMOT5dZspyOZcl2Wn+0tpxD9OZbVF2vOM8IeVqz5WmrJLVrIUZmmZjcpMeKFhbPow5GE+2c2V3TNE3aOJWOj1kHZS3CBaNwE2Nsj6VjNpp7fNWX6GXUAYM7+5Sa8pabYGKo/m7OEFd6kypdy9ovMAHpVHWG/JWUzZIU/6u5QhAe9qt6nrDMaMi7ZT+gOhSONl8IWuvbBJsHlN7eVwtKLPkbaZsli30f8a5W43WSxTAvkQuUZddKlg3xtozhm6AfI/KO0y5TCznIttEPBHUj9wX5PeOiUi/MBRLlBEtzcdTNt2pEIL4kRqh1ZQ2idH1O1IxBdyyYTn2ucIVU8t2U+J6FfE7XWBACEL+LtY4lr2IdJpyuSYPTbDRtjoCktZ2cYdtdzrLXaZs1xutv5NVLaEzV5iyUxXyMyK1943Iu0x5t7Lws5OubVa7vteU98n76WkeyJI3r3zsLrnSlKv0mmek7LhtMcRxFM/74fznfdkdIFgsN8iNhnzIlA/LTYKTh/yKtTHWYV+YiDHWzPraurraptUrGxtWMVFmDv3VK0+/VPPvZlM+KrcoOO2wlMUp+W5g2F2EF7rpY6Z8XDPUl4lF2w25nSWhf9KlUl2dvGv2Sfa07DJlt3yCF32Xae6mPfD7Q25Wb8zyKVM+7aBDLM+Rbmu6aPXq9VRvXP6Dg4tovrrGleuoSW3DqtVvI92axg31KzayJNZ6aUv2PMVNsdaElelKkbi9fwydM1qQDUUwFmcv5//D3rv6fuibT2DyrXQqxwS2yXZDV8dWO7Ux9yHPyKR21jmfX8fxlhZtp0DuyninGlxg88dW21LzdCVyH2r9VnOHenTeiHc+99JLr/IUJ3Nqm3WUu5prPAybvoX8E1wyOtXxG1Bw6agYcPzc1e5nlY8xGvqCeG5r+ZDd8xBfSww5SM8OqKaciVsdW5utstyX2TJ2BJ0jV6c3o93Y8GiQEGf0mXE+m5WdLlg86H41Bhuphca7rBw8LztNcPHoiH68+vK4E9zj8h+AyhYNMXcqb6XuXP/8KVtoyKOCaf2+z2UIfQUcYwPWxGOj9pqY5p/pXqIX6A5B6fnJZIb3Oquz3s60JZvTE4rkyaA8JU8b8owpz8q3BbN7mccS25Ptdk2dIwp3WC1WNJNMsZiUdPR9e7qvydxNuQMuoEpxO11Wl0y2d43ilH4bN+7stI9vMXfkyHvnD15dacXjTQyBpaVyYIIh39Mq8hxv/nwrkqNB+YH80JAfaR/xYwLmoO05dXJfm9fk7XLH/79dXPKLR+7iBuoYkJ/qpV17dylFEfV9QfV90ZRvYXqp/MKB5bE0mJu49Ve69demfFNipRLjxG914mVTHpSHSuV3vd8+jiNhaPs/KLc/mvJ1+Uap/HmAZCOkdime5O6/6e6/m/I1eaCUf5Dg3L917j+mHJLDpfKq4O3HLd+YqALymmC5c0vmbdqhHnyXrtKrc+5KF5EFkQvTusox4UCZBuQNgZd3vAmGh61oiUdMeVgeYoLXJtgAOmhtpw2Pb9TfNuU/LNH/+YHf+VjCp/Mt0PAUC+aMKW4NT0m/xmooUp6TI8apKIFH20aE5TO4mS3PnXzzSApT5a7ed7yKafLZPusevn9O7i68fx4h/SUlxyH9BbHznIwpXL/HWe/m+wzMdHjNwVznmcXn+JwGKilfIOW9fGuFz5HnzIoDkIrDMDYfQPF+BDks5TC0HxM5PHGz7wDC+3ESxxFOz96PUyoq92PeXqdr+yJ/zoDBn7PJbjrFOYnHnMxjZ1DhU7AYZTy0BgvdQ2fzTdQIFfsw7yAqBfcV+BQ5K/MwS3/Z59JXUUSdLVX6ikPkiYM4w4Pe04OOEpU8uQqz5Ev5k2QCvJQIuIc7g/tw9hFM1dFhLKMW5+7H2RVZnNcNg4+VupDFmt3we+9zyX37UasU7us+1O7CuALdJHfa61J57zuMevJtrMuRrD8Itrb1VQfBxm0XZnDwDsFDiDZUVh+CTfEOIubFRd3HXqyozCLpu89xneqz3HHpQup1KqZiER15umPHGpyJJTiL62fjQo4uw1I04xy0cCaBc/EZnIe7sUKU00QYM70lc0pfxyQD2wxc/CpZiHyZDsqZdRlNo213+DDSmyumH0IXcAA766t8Wby7Kov399o35FhxDaVqwiRspEwX0s4fL3holevREwt29u3NGy6Lq/YWFMsx2sws2EJmFzNiL3GE9UJK6PN7ChxX6xSfJ/W3/26MO4xrN4c+eAA3PNjLdryjyGVkblG9rXmW0ynkVwosGxgkGiYnKDspON9Xt5cnBWBSoGtdflOg9zubs62c38aVNpSi3eFrwNNokJK8zi/wPtMVd3pFTtYPOw525e7BR+negdGaYI4kKeBXZY/L5ArXIUso2O2V3HxKFrvrq/bhTh3z8bFdmMy1uytC3VU9uJdMlVIXK/fhviz29EZQLh8z5NiFcdjOjNyBCE+owE4swLscTQKQ17DA4LxHfyXnSnEp96gqC8l3X/7g3XSoQgLfJx7AASbhQRBQvlbhEuzHvoFOfj8t9gFm/i2M2lvzHimlwntpzNxR9a5HynNcHqo8iG+pKOHe9yMeZsxT+/AMHVW5p3BEDiZuzztk7nkGomR9vzxAgnud3PE7rKdqTqrUlT149iC+6yW7bQfw/T0DEOcTLnDuYxQ+IZe6Ai6izOqRaQM5VLmSHR3I505K0SYxV4pmWkJtkYfThqoKzf0fKoD9xIPqg/ipQoOTLHdXVLtRklNxGjkCn6eX7mE83ksvfZHW/BJh/75e70WY2q7k+6nv5Ui5J1/mSr7gMF7gyT+vr6w6hF+451Y55+4mthNQq/KI+msvBvrwqzxlDzP+flTjgd5Tq3tPzfJU9oeuvf5Kqwf4vK467OvBb5f4q73VpTVZ/D6LPy8pqg4XZfF332VZ/HuJES4KvZrF/zSimSUzw0bY/xCWZfFGN9aFiyaKx1mcURH2H9Gcd8pONwJKFWH56cYc9Um46JBQzYNiOG5RLoeIJJwYT2TtVSeXDlkKd4B1socl6CAh8xAdRDjB1xzVTof/DSxnNDGW+GeLgZJjtILBpy83VVjTZwkTxz+LHF/B79xyM48mV6fdNVFC9RWPsVZMlElZmbIb5mGZtrnqgJz0YOURlt8998vJlVk5paF6oszPCocLF/sm+3x3I6SEk32H5DSCMck5eSdKSXaGQ3ZmX1bkviQr5+xCILSsm84MdbtvkW74Q0eX+HlKbud5YX9Wzt/TUNjKWJ2F25hAa1wDLSGGgib04ZtE0Ie5+ggj7VGcgcdYY45gLR5nlXkCnXiSiPIUrsPTuB3P4A486xivCsHXEKJpAv7XUW5IlYQC48etMKTnGE7QfyMXdS0nBs+cpd+O3Zg51a0dCssnZeUCpymQddKnvOfg/Tn68PsElaOlQW1b3e0nc7Ou+iuGyMbDJGXX65JG3D4i4NbpoajZYbvUl3NWGc+uqKw6AoMt1SQ6y9cjDTRpVY9s7JGLcgW8N8xyfPY6FjkVnmOEeq9TfDV0NGh0eEz/kV3vbGEYLfXodaFQUn1OEZoZ9hEzsnJxj7ydGVtF/JCtLNq+gWfnqko3Q/0LebSdQY68kbgcV7hgdLKrfg6MxHZBwTmlZWDNv5IBfhXx52ZWkI+S3cN5AeXnPKGYFD1h3z7ZphW/cqJ0MGsX+52ZHknuwgmcS3FuNwwfEdy7uGhy0S7MVHyf7N+FYHWPZDhf7ezIyo5uVlCuua/v3IUSZ0gSIWToMGw4wODbG/Zl5T1LAmHjCKaFA8rWVJa5c7LygW4Ew1zdL9uqqsOBrFy9y3GiPxwYaLlFrPHA1dTmGmp9LevjdTgNH0QjrkcMN7By3oj34kMEzA/jLtxECPmIY+EXMKH4NcbyeXKMFjIcSIjmvXlUGNaEiGNaoQYvMRaI3dHgFK1cr2GCExfTUTyIMvdUVkeV1bAEHn3xFx1jtR+JJheAMjxNIRyP0tvfKjSLNzMYNRuqNUunXzNJrolNkus67pfrs/KR3RhfkZVbu4+9VN997Bc0fH2P3JGVT+7llhPJYgaN6jxlmiYU5shtrunnOiF0AVfXcr2elOvY7NaT5q28tzRyfT2hZYNj7nEU4VJDHvGeb8htzE15zPHgEXncqbQl8gTnviPf5d/vU+qfOO/Py8/4V0c/l1/KS+7oN/KKO/q9/MkZ/UX+Kv9wRv+Uf8l/HQ7/c36+7lIek1c8Hkd8n8eLKo+/SP+5oeEpQph4GKFtw56AJ+gxEf4/UEsDBBQAAAgIAAAAQQDfzhFuOxIAANMrAAAqAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0thZmthTG9nLmNsYXNz7Vp3eBzVtf+d1WrvajUurKuMwYsxtrosU2wkU2RbgIwkFwkZGQyMdkfSWKuZZWfWtgyEDgnVodsQQhcEQ8CAikUwEAKBkEJICAnppPfktTyeH865s0W70qqY973vvT+i79spd+4995TfaTN66+P9LwFYTn/zwYUcAbeCXHgI07eq29SKsGp0VKxr26oFbYJnpW7o9qmEnMKiFgEvYbEZ7ahQI2qwU6voUtu71Iqg2d1tGhXNZkQPrlejtm7rpuGDgE/SzSfMLqwfptxkR3Wjo7quqCUPUzBVYJqC6TiCsCikbasIRjo0oyISNbfpFlOp2GrGooYarjhb7lRvdhDyIsktCIX1k2OmWmAGYabDRMzWwxXro2ZE44ea5YMfOfIwW8EczGWJIzG7Jhwm+BNcOwsa1Eh1UYsX8whz1XDY3F6uxmyzPBjVVFsrt+VulhfzCbntatjSvDiacIQzxWxvtzS7PKrx0YsAwW2YBk9YyBPaNTvYWd6t7ijfrup2eTeTWMSqrly61IvFbA/5JGKGw7w6aEZD/LiQd+DHckIxk1KDXTxYymuYKS/KCb42VdK09J28x1IWZ9lJyypPOMGLZSyRZqhtYa1cD2ndEdPWjCDPOYFwnNxHN8rbw3pHp2T14phm2VY5q6g8aBoGI4GV6MVJBKrMxwqcLFCloBorCVMydERwme1ElekGj0Op+p8j6SNFI7AlwD5WMRrNYV0zbItRbVixbi0a94PViTuB0wkrxnIBS4vqaljfqUrjJdxujZYc1aI+nCaRfwpWSzddQ7gyHfDDHlI9ppNl7pBO+xOtiUeEMxScibMI3qTMhNIs1EYqJqmT6nysxdkC9RKfDRn4bNI4oB2bBZrpxuBJTGId1gtsULARTYTiye/O/qZalt7BsakgXZur2YnjXsRSSvLnKGiRtKdZmtbVbK7SOnTDYAMJnDseDjgwhmLBJA7WJ+4ENhNOOhwcNKWhoFWiYBO2SBRcQLjsf4aCpsPGQNNIBFykQEUbIyAp7bgISKkkqY1qH0LQBNoVdKCTo96wOOsickeVg3suR0C7R6amdOMnn1fnYSu6BMIKusG2LM+WmiybQ7/Ei80KtRZtdEK0k3eYvB0/+0cnPh9LGFFwMSRYtB06B1pCdbZMlhBQDXXrRkWNPFaPJle0WfJqK4hhG6ssqkXCelBlkjPS5tYZttbhaGYHegR2KrgElxKmDs9oUG1WVQ7vwcwX1tUV1fnwKVwucIWCK3EV56pR1Hg33bBb1HBMc8qDOinZNQquxXUsWTwzElZ+Ysm4QpAUPy1x+RlCyVi4HK0SZ92NCm6SRU0uW6xNk5i4RYaEW7lqmCAEpFAg8FnCkuEH7O7BWDTKvFfU7tCCMTmtdkdQc+YL3D5OceT4a2qu5O9OBXc5/AXDpsX83YPdAnsU3Iv72HjDDKYWsb47NHu1GrNYrXOSuHXmNHdGze0ytTPL9xNOHIsLLRo1o1ZFTczuNKMJ/0sT4AHC8gmWrjcZXj0tuhnOXOzDQ3hY4BEFj+KxDP5TvHFtwvw3aJaldvDNzAwJEqbLx+N4QuALCp7EXsKRw7pvjxlO/MwItUG5O2FWNoNymH0aXxR4RsGz2Mfl5WRgyD4R0qxgVG/THE9mP2oYK45PhOs1GYQ2alYsbLMHPo8XBPoU9GOAcPwnoME5jYs9Z6RR7daYxSWF2ZhJA94ZMTsW1Xjz/RgSeFHBl/ASp8JJrGHP7pBpM9NaCR37sEuC9hXCaRPA5hyjyzC3Gw7T66KpujwFHy++zKoPhjXViEVkycsg8+IrBMF0mCxXzm8wfiyto5u1w4WyD2/iLYGvKXgbX0/GeFvv1irWxKJq3F08ZvsatceSzrI2wX3GjGpJ5JsKvoV32Ldss0EPh3XLiWVrfXgX3xH4roL38L2MSFlvGh3O9DhkJfrWZkGyF99nN2AbcmFt9RjB8mRkljH4AwU/lAE4hwtvGWd/LLf5iSRVl9UpVuBnMnb9fDg7/19Vqb9gtE2A2UZtu2NnHz7Er2Tw/rW0QJb43iQD9Yf4rYLf4feOqY12vYMNUDWq85rI15J7Vkun/6OCP+HPBCWeg5KOfPYndeTVaWRSbvxX/E3gXxSUSjeuPGwKAv+W1fszvMZZUOuUCBmp4z8U/F1iNkczQrKY/EjBf+GgLJhMK9EZl0y6NS5a6wfwsYy4h7jWZT8frw/nFpwrHTXkFBNTiBRyUQ67GgvItQ8XaoVrJ7u+qEVQLmHp5Cu7eInlgyAhC7PH2HUoTyEf5TN6tslCZF27LOkynChZ+wiawiFvPN7Wxs9emsZZOWwGuyp85KYjGMLkJ9RngXCWbSblVi35NJNmCZqt0ByaO16HMUoH3PRbbHbChnEKqzE0l+HPacVMIj3k0zxOD3RkRt4dNU3QUZMyWnzLBs1WQ6qt+mg+LVAoIGHrib8SYeTSQoWOpUWOTFqXRM9kUbu2qMUPwseSyBKFCqmI0wPrZZ1D2smJY3l7Zmjh4EolnBCplKu3sQvDzLT3LpUrVCFlyQtzOnBqYB9V0jJBxyt0gnyQ9i6tqceytW52T0M1zGbOQNzk0EkKLacVPLi+prmutnF1LefYMXIUVSlULWkK22xkEpagU7I2iZnBg8mYMXs4xdJphHl1thUIO/4XCJmaFTBMO6Aa1nZuBGkl1UisrxpRUKVV1W/SGoVqZcLNM9ub2MBGyJIWOFOhs6iOzShfVhHqCrNJMk6cHdVHx8FjVfvobKoX1KBQI60bL86ORUE2KbbGHJjRkc1eXWKccb+BNgpqUqiZzsnoF+tSS0WnajVqO2ynOtgsV2xS6FxZRbkNHha0eTynGIM7H7XSAnnYotAFklZOl9Yj6KJM9Djql7PaFArKWblOqMsnjdoFdXDgJm7dFk8u6sruZ+24gSxlbkFbCXOHySbgtVFrj1lq2Ec6HvbDRd0KGcSRf0632qWxfEHV3qTbnVJSWzWkK56cBU1ZeMhS+fAmVCPzTFQhi1j5ol3Vw05Zenw60eH+J53IxpghEZjyAE4B25KtiWPemmhU7ann9OqjGHL8yKEeqc2dhE2F42ax5Nvo6jQ4SToZ0SXVsazS015OraBLFbqMPiVlMaO1DBbCwsIJlsUTxhUKXel0jO3hmNWZT1dL17gmWZymmPDDTddJo1w/IqKNrWdB3GAfnZnMotFYxNZCw4UH3Ug3CbpZoVvo1mzAaI6aMafN86ihbXqQL4omtlGCAT/Hnc9Knm8jrBg/0Y6HlhvpDoXupLtYud1qz3rVYvTNHYOJzYLumaAgqGkzo6wCH91NNXkc/O5V6D4Zs92bazeukxa5n3t4+vxweTsi4Mk3fXS/NNRDCj1Mj8jX9KHQGP3qZh8XU48p1EuPy5cWalS2+YeviwS5XMT/VgriPnrBBMGB43mT3mGo8Y5v42EE6pWT4e/U6nGJjqpWJk3UvdoMMcPT6nVDa4x1t2nR5vibBrcZ0bgKfvCwXj6NerN0eG/9qus2Z3PjYSfO9oqJm/kmWw12cSmSYN2X8jgG7/v/jwTIYpVTswq1cqIOIG472TI4jcqk+wUZWiIRp/od1SIeDpWLRiyeJN4Op7H5EtdaY2ci9jfdknHCsfi0sNrdFlIXxWVbtIywvHBkYplcyuZckKDlvPRcVDlyYCnXQysZQPFvur4mZj6onaFLLqYkk1q5JMwlyCrTtC07qka4hu80Q9Y0D33VR2/SW4K+ptDbxFXgwmEedGOb2aVV1Du7yaq/XQ1y5dRDyO9Ov3s7PaIlFsU3OEs1QmHNWlRvml2xyPgSZyxs7olon+xhfMvx1xaNfrpaDYebuKysnk6drJVvyQrlHYVede7elXffUegV5+49H32P3hf0fZncfkBYNIpYXLh44XRGUkv3/O9rKTH9vPFbnpESe+mH3Kg44SJApYF4JxegqgBNpx8Pd10T9b/TBP1U6ulnCh2gl6fThyOWjoNxL/2SG4EEB4HtqhUIaWGN03QgFJNTAnanbgWiMaM8wG4X0Lm/6VB1bn9+zQVJc6cWiH9LD+hGwE4Q0RN90DYuLqVLsjQEpc4wtOjqMBcRGndcv2O0TxxOGe0Z34E88ZAg6E+E4yZlUUF/ySjFsk1luvHJqMQUuED0JNyYJxtKTvl++e8UzvlMnMXPnuJrFz3N9yraUvdf5Fku+WWFR57hkfd4jZvPe4r7QcVDEK2lOf3IewHKEPyt/ZjZWFbSh1ll/gL/kf6j/Av8x/iP9R/nX+Iv8pf4y/wV/koeP95/4gCW8zQmcEpr2RBO45U1iVM/Vr2A2uLnnZ8ygLpBNLqQcd/M90PYJFe28pLzEqd+nP8CLnyWuSOSx2L4nKMbJcx1KQpQhqNRjlqswIU4GSaqcDmqsRsrkUf76Dmu7FlG6uYVebzy/tI3IAYQfIaqPMWlz0MfgLkHxbPce+LDzhj/rDeQ7zlqANt74ZO3fbhsAFcPYUpriZzRj+urPLPcu+Et8PThhgLPAG5+pkoUeF6Pj9xRIF7Brt3ILxB9uLsXuQWiylvgfQWf24Op8vz5PfAUiAMFuQXePjw4iF4X5PbMZT7Lcx52Jc63YQE2O/fx821sP6mHKkzl45nwsp3lZ+/ZOJtn1OMUNPLVOpyD9Tx7A7ZgIzrQhEvQjFt4dA9a6HleuQX53oOYLTDlEGZACDwt4BfYSiTwuJDQkkN04SF4sj3NiT8l15xagXsOIp+P02oEHjqImXykF3gLD4NsF306Abo+NtzFiPKVhFxI/vcRnxcWlzjWf8qFPjzXh8FN7r0NpX048Ape3o3cnL2lB0AOoGewCuKiz4ascM9n82/h0Qswkw0fwEWOWApcTQK7DkLhYzoXvPu1uC6x+wCrTdJo8r/qf83/um8AX+3DNwbwbf/77vnu0AB+MIAfDeCnjYzID1tL3PNv78cvy/rwG4fXP0he/yJ57cWMKneB22H3X6VB3QeeZXYDOA2rUuyWs32Adgh0Mus65vN1AF2M1zDjtJvnRni2gTWM3Y242BFjDlyHeNCd0LLgyXzYNS1DIpf8yJmQ6DUmL/V5dXEf/j3pV4P4TxfuuB9HFmeM+NT9+G+gj6QDXjhE7lb5qI88OQPknUFTqZ+mD9IMFwapgPAyze+jo09PUlgwSMe4UbyAidBxSSIZXvysY255XOx4XAyzsI29dDujcwejsAfnYifr4BIGw6W4Cpc5EueAykZI93e8kwhQK2Sg43MgfS9a7EQQZZCKXXgZ7/ZR2VOpMOFx5l/BjLgoJ06FKnlUMvTcAC3dRyf20cnqcneGZhbccR/u5qez3Voe623qEK1snUGn9tPpB+Q83wCtHqQz2Py0tspT4Bmk9cSBpk1etUhNtVaJMnZ4Ok8ezn+ZLpRnlc+DFMpFL06s8ib3c6Y5uhwiPWmA+FpvH3XtpzDQT5EDvYf29B7aIlF1PmtwJ+kJ3S5jqAPXQH5zP5qBfQKu5xmf4Tm3snZvYM3exP5+M+7i417G4j7c5ui5FIKdw73kII4QtOEQjoeH/dktSOPfBkGtDDTSP0LlR3DJ7NJPAwkjbODYJCE2s1hirIQtz6Gxobi0jy52UA9WrpKKT3EnvZvH9vDoPRwydrOz3uvwIOCqF7iNbUSDtD+OYCrkBV5+eNcQxVr7aXtjSXHZftoBRuEljqFZiZdz8bzcXTZIV3EXMGyAY1IGmMchWKTBdrm799AHszONzDaek6bz/XRtXNPFs90+tdQRa2ZjMXv7ASmZvHIElKJfyQrf5ZxvYUGds0RqWkB+gGV4kAH/MBvlERyDR1ltj3G062XoP87zn2IKT7DJvsAUnmRT7cWdeNpRSiE8H6NI0NXSDh9hyeJDHDc4zE5h52frOP5fx1HWk4inQ/yzyE4YZzPzJzksTUhVMkA37CfmtYGvbt8toXx3a2k/7e5FvhSeLyPPpBxV/i8o2HGPwL5kFD2IYznynCnoRd7hJTonsc88NrQ0tcu9d4Svcekg/6khMe/khMcWSMPtoz2D9Ll4vneuH4hHifjyqQ7jL0J+mZ6Ll6a7ZFmYIHMKq1NWJseVZAlVpWXDgepBFzY9O4Kjh6b7ZCWeIFXAP0mKRk67hKe9mpq2gBmX00Rp2QA9OormNnjpyykpFzp6Y/3NpCc4NjxHJ46cv4jLj9ccPX+FXnfc1kNv8Ng36Jv8i199m3/f5VUfOPc/op/Qz537XzjHX9FvHL3ncPb9Lf0eBaTRk/QHTx79kf5Mf0XBPwBQSwMEFAAACAgAAABBAOwursAYAQAAiAEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jayRDbGFpbS5jbGFzc4VQu07DQBCcjeM4GEPMmxRIFAgBBRYVBYgmEiKSFQoQBZ0fJ3OOcxf5HP8XFRIFH8BHIdbXUNLszOxqZ0f7/fP5BeAahz56cDz0A7gYEMIyaZOoSlQRPaalyBrC4FYq2dwRnLPzFw9Dwmku2ihbFkJFy1q30kitolKvapVUUayz+cmkSuSCVxuZzQV7hPGfb6xVcUPw3nSVS1UQ6JWVkZVQmWA1JfQnOmc6iqUSs9UiFfVzklbc8Z/4SibuZSfWulOXnTFhOBOmedCm8bBHOP4vICGYKiVqzmmMMATXJsYVPP4H4IDt4TMjrCNg7GEDm1ZT9ymuI1ZHVgPuxQfo3Y5DrgPbHLPNll3dxo7FXewz+jz1mB9g/AtQSwMEFAAACAgAAABBAE7BydJlBgAAfA0AACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jay5jbGFzc51W+VcTVxT+XhIYSB4SIi6RVhSCTaAYXFrQKLWiViCALYuF2tYhGWBgmInJBLWtrXbfF2sXrV21pYtttQUEe05Pf9Jzevof9H9pe98kLIGA1HOSmTd37v3uvd+97877858bvwOoxaQTNtglODhykMvgHpRH5KAm6/3Btt5BJWIy5O5SddWsZ7D7A11O5CFfgpPDBc6wwlJPmqoW7Oxs3MfgjMt61BhOPXj8gXCmQkjYr+AohJshzzTazbiq9zMUT2tanlPSUD48WCmhmGMVVjNsiCojwUisX9GDsbgxoiZUQw8OGsm4LmvBsBEZYrCpUfK6EEnCWoai2VAOyomBFjnmxBrYhZcSjrtwN6VqmANKPMFQOCduUqSwS7FBwkaOMpRnsDSdQa5yLClrZLrKH57PYSjQI7xUcGzCPcSjcVxn8Idvl4+vQZPVYaIhgEoJVRz3opph0/LMKCJTjQwpVED3nIDCBtHhRBA1ErZwbMW26SLOvGbI1+jWJWtJxSp6k9C/j+N+1DJII0Le1sew0t8UmI/swg7slBDi2IXdDAUZLFJIcWXYGCHUTdlIWigSqT/AsQcPkuMBQ4taVLMe4aaBYx/2U4CxJOVYlwVwWS4E1EMcB9FI4Vm5UQ3XZjRug6FppEo8hzy0aZo5wmghbTkSUWLkuzRDuy+pW7pkpieSw0qcXLThkISHOR5BO/V6NmTKr8+I75cjA9To/iXhAl0CsJOjC4cpioQZV2Qqd0lGFCmp6E66UdgM3Rw9eIzBYSoJCnrv7fsvlDWtQ3ElqkZkU6G8HscTEp7kOAqZYc0i3qmfdENXWmRTJLcxa3KzoAGruBGOKKhPcoeUk+2ih4sysiMRee9Hp4SBjC6jFx4aaN0itCEODWIf9KmaqcQZdtzO9aL8OWEgJuEYRxzUHiUL9NKFNMTsyDWNsCooXp+tIjOaFn1JjhEcp+JHUmKGGv9SNlkaWMLJjDksfAsKn+Z4RuxBe79iin30LMdzOE2uEqqm6BEil1HL53Q0NjRTUxaI9jJl3bS2vZ3a3El1a1f7ddlMxkm5OXMi7lo4ZJc7z+pD1IQNRlQRY1bVldbkcK8S75B7NZJIRm9CiYsRUe9vunMfgS5Kqd2UI0MUaxraLveLjlITrcoJ0xpsPRRIVJGj879UgsKQGFLzhVmyFtkUaPJwb1T2CSzf1nmfgLSecFaY1kuF4NvCULXsr4Cw52l7SsRX87+MiQ5nO8kjygFVcJEvXm4WQTK4WmkgtCiiCNS97r2GYVLfybEWxRwwoonCXFx04lN8JuFzji/wJUPZbHaqPmIMKcGwFRhZyH2yaFRqSdfw3Ke/5lKSNko5OEgHBk1J+MKGMZSMhbLUfBHDjpMx5c5eplwubRtY+LZB1rR2lQaFG5cW+c53EVtfO+lb/w3HB/jQLX7lhRK+F7IfON7HOTfOkeAnIfiZ4z2cdeMslbZR15U4VSuREB+gHKtuEsYYKpbFm4QJGjhLq1Lzp5SxBWJKAg54cQan6evwPD3Z8ALc4qxFa484EJH8RUv+El3p6ELXPJLRQZGuL9PTTthpBayrvA5WOQlpAgXjKKr8DWu6r8M7jnXX6C3DK3RdATFVisnnRlqX0fpVvJbG+Zve5dD9THXlGIomsP48amjlu4ljXsdNaGLtdYzBfwtS6Shc1noCmyexfRz+UTR7HbfI7RjWVU+hzobDo6hL63OvozSlJgT15+FJAbvEzT6OesvK65jCXjsOX7PSFeGWUaqglF3wo47G525UoplOYEdQjQQ2E2k1eJ00NkDqlxD4F3SGluChfyk9wkYXR57HvZqTzhszhNUQuiCsWHidwgGGG2gCptBqwyxVTqs427AS2+n+Jt6aoduWpnvaegodDJU38KjAOGLDlXl01xLhdVTkWlq/jXfIXuA0pnEqUji9AqfPwlEFzqANk9CnYNrwB05cnYH0UO1AB7tiIsOLevhoneqPd9020cnpMOtJIhIoEfBVU3hK4ATGcMrtvAzJMQqH/coMz7lWJLstLnNg8+5hhEXbJI3VRj4FVlWVZX8J5bSov4C1VakOEFVMrc5dXAS7zsLOhb3CTuBOsS/T4OXp9nVVdhO64+g4Ts0WIWW8jfx/ZAF+jPPWjmFU3QtW4e34hP5f4TJGrdW3+I4KkFr9iKtWQcU+C9D1F2LsV4yDdsV/UEsDBBQAAAgIAAAAQQCNiPpPxwAAABYBAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZyRSZWFkZXIuY2xhc3OFjj1uwkAQhd/wY4MhKDegQZHTsGWKlEgoRCiRgkS/rEeWLWvX2jU+HAUH4FAR46SgoGCKeU8zTzPf5fd0BvCGWYwe4SXjVpk6Z6tq79oiFM6q0h291ZXaunzxwzpjH2NAeC51q1Wlba6+DyWbhhBpY7gWk6af29t61/jC5u/3k9c9IdnJecPromLCSH4su5jYLw7NhwtNjAlh/gCMMN1Yy35V6RA4CMo/aUQg9NEVCfMQkbg+Yuk9jDD+0wRT0QRdNsFTNL4CUEsDBBQAAAgIAAAAQQA74BMPGAEAABECAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZy5jbGFzc5VRS0vDQBD+to+kTavW59WLSIvgHgtWvCiCkCoY8ODJbTqELXETdpP8OA/+AH+UOEkPgh60e5r55nsMOx+fb+8Apjjy0RI4XlIl4zwhI3ObVdrpzMhVVlqjUhlmiY+OwGilKiVTZRL5sFhRXAh0LKmlwNk4/MPg5JGJZGeTJwFP5TkZll2Mw8ayLHQq5yqfbeLSj3RiVFFaEnj5YXQZfq8aFVabZPYbudosTrub0qpFynHt8eRZoBunmVt3PA8i1sV0q2tCj8XndaDA4J5cMafXBVnnY1/g9H+hAsM7Y8hep8o5cvxra9wT4EjUr8M36cJDfRsfPcb7jLYQcD/AsMG3sM1YGzvNZITdWsfMPRxwFTSVwKHX/wJQSwMEFAAACAgAAABBAJf/M+wKBAAARAoAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTWVtb3J5TG9nLmNsYXNzrVZrU9tGFD1rGys2AowJeQDNw3USv8BJaNo0pqTFgQI1oY0paegra3kxAlnSSDIz/JX+hn5oZppmQmf6Azr9TZ3elTVgcGKcTD/Y2r1777nn7N59/P3v4V8APsF2HCGEFURUDCDKkNjl+7xocLNRXK/tCs1jiM7ppu7NM4Qz2U0F5xhGfaeWpxvFZe7urHE7DgXhGAahKhhSMYwRhht1sV/U7IYwi7Zj7euubpnFXavlmNworomm5RxUrAZDTLOaNtc8UWcYqRxDE2xJQo6qSGKMeOjuE8HJiW0lifu4igu4SGauacImniuZSq+MlCst44VTynZk2W6Zmif9FvSyZbqtJo0P4jImFEyqmMIHDEMnODEo25azyLUdhlTmDKTsZpwUXFVxDdcZIo7PP98/0c0kGD6UStMMdu+4oykt/V/zkKTauKniFjIMA9y2jQOG2UCyXyJVz9HNxttwloKmP585FXkUaPLkarc8wbDYidQuttIZQNnuiEHMoKjgtpyjOww3+5POkMmsdgt5gzSq+FmGq2fAUhVX9YbJvZZDyu6drOK5fhLNl6g+ylZdyE2gm+Jxq1kTzgavGWQZqnpc2yOooB+lxRAmldKDzKkN039lMTzPvBfPd0kR091HLadNmo6PLaojzbBcKdLgzVqdp9tK0ncZ1vveFv0tXFcOKo/VN1RvX2jdJlqVAF7u6vRthniVqGpiSZdqh4+244wMpZN1wbI813O4vSa8HavujkSxHMcKVhV8paKCNTpPjrPo5r61J4oVPwVF8G06IgmQYbDZ2funU1EQ1E6wzM26Idx0xbL2WnZvmScCNw5s8X6D7ZS9Y7Pdo2VuGFXdE6UE1hluvfVc6LRkN2n+vpGn6xMVZXyewMap0B6lMaLAP5ifqngoQ58x3O8va7eJaHwvsX5Q8QUWEvjpFNa71ZS6YprCKRvcdYVLG71d8QpqdJ/2tc4K6Fi40tuVcNvOuEPEQ3TF3KX/pLy2qf0RXa4h3PMtY9Q+RzZ6G9D/x9QrIEwtIJF7BZb7E8qzV4i9RPwF2Rg9KAD5ogC9ByJ+JF18QeQi2eXIVO53JH5Bkj7x/CHOA69xKYRc5CUSL/zcEmWY8gBDdKoPY5J43aceZb5AYJ/iATlJyFkySbexXOEPXMnnCodIBXDHfNpIY6ThPCm6FOgr0egcPgu4TdBXqgqFfz2Ki/qWKfqfP1Kf8meLxnLhgG2n5uuUI5UIyZoK/EtkidB3UootTB/ihqSXDeNpPlaYfo3pgS6i4xgl0RO4mIjLguogKEdDud9OERwnv/JRwhQllH7xXCxfOIXf9h+i8Uf+FCxiib7XqP8l/R7ja1SD1rdB6zts4Uf8TF7yKTBDZfI8GgOHBoHL/wFQSwMEFAAACAgAAABBACSKvKgdAQAAoAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0NsaWVudElkLmNsYXNzdZBPS8NAEMXfpLGxaWqt/7148NT24OJBPKT0UhEE9RLxvm3XsBJ3Y7rp9/Igigc/gB9KnEYEK8jCW95v2Dc78/H59g7gFPshPNQC+BFWUCccTNVcTPJUGZEXdq5n2hoxc9IpkeRqQqgPtNFuSKh1e7dNrKIRIIzQRERo3cu5FKXTmbiSOcGzd4ROt3e5xOMG1tAOsB6hgw3C4f8tR5lWxl1Mue1jaZ2cEdp/wgiNRKdGurJQhJPl6uDbZtKkInGFNmn8i5zZcpypeMgZ/shO1SJcG3VdPoxVcSO5RggTWxYTda4XpvXzn6NFCI55Do+3SHx4EtZNdh62KsLrZN1m0mVGfEf9F1D/FcEzWk/Vux3WsMqow0fAZLdK2PsCUEsDBBQAAAgIAAAAQQDGseNLOgEAAPQBAAA3AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Db25uZWN0b3IkT2Zmc2V0UmVxdWVzdC5jbGFzc41Ry05CMRA95XXxCoKIr4UrXagLG1YuIGxIfCRXSMS4L1BuSq4ttr38lysTF36AH2UcrokP3JimM2fOzJxmpm/vL68AzrEXIod8gEIFRZQY6jOxEDwROuaD0UyOPUOpo7TyXYb88cl9gDJDayIXfDyPpeZzaxbKKaO588JL3jNaU5exR4Pp1El/Kx9T6UglpyYMjehbfuit0nGbZKmMHv5MpV4lPFLOU2JtqGItfGolw+VKuvMjvhHzzl/haHWSdpcOQ6FnJiRYi5SW/fRhJO2dGCXEhEOT2rG8UMtg42uQs6UOQ7lPY1wZ5wNsMxz+YwMMlWuCtpcI56RjqP5aCVoIaPegS6MiJMSwjgrZasZuEGLLXyFbI+Ygi4Hi6TPYU1ZeJ1vKyCby2MzaGtjKfBM75EPKBoR3sf8BUEsDBBQAAAgIAAAAQQBzYjxnvQEAAAoDAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Db25uZWN0b3IuY2xhc3OVUltPE0EU/k5burTdFijKxQvKTduauEFDeIDwYBMSEy4JJT74NizTzZB1ps7O9n/5QDQ++AP8UcSzgyFUYqIv5zbfZXb2/Lz+/gPADl7VUUI5QCXEFKqElQs5juJRInU0smasMmV0lDnhZDQYyZhQ3VNauX1CudP90MA0agHqIRoICc1LMRZR7lQaHYkRoWSGhLlO93BivltDCzMBZkPMoU1Y/7tl32gtY2cs+8ZGD1VCmPlDbRoPCIHNtVY6KaQXQixiiTDlNQjtG0IqdBINnGXULstl0o4l69YGKtHC5ZaR25PSe/eJ9yf7LNYQuTOnkv2sI9BHwqy96U70gVCpF5+/w31nTCqFZmpghsNMuozw9vAf3mHjxMNP5eecDZhf6ZsLWTyK0vI4/3Qu7Zk4T3lSH5jcxvJAFU3rVuB1cQm+8THTj2SBzwJ0CFv/bU4I3/OB7aciyyR/QHPiGFv8K0q8Y1UQlrHEFRX/m+Mjrkt4zNXi7/kTPPV5Bc98fo5Vn6lYSo5r3L1hDnFu976Cet8QXKHZa89f4eEXj13n2EKZI28z7yNvJHcb3msTLzhXGPUSXa7qvmqhh+VfUEsDBBQAAAgIAAAAQQBA4CbG4QAAACgBAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9FbmRwb2ludC5jbGFzc0VPu07DQBCcjR2bmLygp6EKKThRUYBoEFRRKILoz/bJusjcWeez/4sKiYIP4KNQ1sYRzczuzO6s9uf36xvALc4SjBDECKcYIyIs97KVopSmEC/pXmWeEN1ro/0DIVhdvcU4IVzmqhVZVSgjKmdbXWtrRO2lV+LJ5JXVhteCxpWE881/4M47bYo7wqS0hTbPulSEuXdN7WtvnfoTwkebMy022qht854q9yrTzkh2tnHZMDU7Hrru8nGDmP8AAnA6Eq4IpwNPB6buQ8YZdxd9D4zXn6CP3p4zRr0YMi6YR1geAFBLAwQUAAAICAAAAEEAp/EUYhEBAACaAQAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvR3JvdXAuY2xhc3N1kL1OwzAURr+bhoSkKaX8s8DadqjFgBhadUGCBViC2N3UjYyCHaVJ3osBgRh4AB4KcRumgpCla33H8rHv/fx6/wBwgeMQDlo+3Agb8Agnc1WLJE+VEXlha73U1ohlKUsl4lwlBG+ijS6nhFZ/8NDGJgIfYYQ2IkLnUdZSVKXOxK3MCY5dEHr9wc0aHwfYQtfHdoQedgin/z95XdiKPV5izUKnhO4vEyGIdWpkWRWKcL5+OvmJmTSpiMtCm3T8l0zZ4V7auVrJtVF31dNMFfdyljEJY1sVibrSTWg+M1oZcMYdODw/4sU9cN3l5GCvITxIrvtM+syI92j4Chq+wX9B57m5d8A1bBweXPhMDhvD0TdQSwMEFAAACAgAAABBAN29EilWAQAAEwIAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4JFNjb3BlLmNsYXNzhVFJS8NAFP4mXdIldnOtWxUqtD0YPHmw9FIQC6EeKt7TZCxT6kxJJtW/5UEUD/4Af5T4OghiPXh56/e+t318vr0DOMdxARZSNtIOMsgyVKb+wndnvpy41+MpDzRDtiuk0D2GVKt9W0QOeRsFB0U4DCUDT7SYuZ6ICWypO4Zaq+39TlzkUULZRsVBFTWGk5Av3GA+4dKdR2ohYqGkG2tfc3cgQ/7YHAVqzhnS6kHGNNUqHUPGoKmX9zPxSEdCTiiZH4mJ9HUSEaC5Utv9W9CjEkuE1K6vQiope0LyYXI/5tGNP55RpDBSSRTwS2EcM+LpkoYhN+SxvlKxtnHI0PhnLwZnICWP+jM/jjltljGL4ozOY9FDUmBYxwZZbHkokptkW9gia/s7zpafIrlDXotyjLTTeQHrvMJ+xtqTQdVJFgxnFWliSWHXMO1h3+gDNAyCfkj2EepfUEsDBBQAAAgIAAAAQQA8Eiyy+QYAAPIPAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleC5jbGFzc7VXaXsb1Rk9V9tY8gQrIiFRErK4CkiyjSC0JLGc1U3ARnYoNgo4JO1YmtgTyzNiZmRiugBdoS10B5IWWujiAiFNWjupHcrTT3zo02/8GvqUpueOFK/y8tDyQaO7vOt533vuzD/+M/MBgL34IAIf/AoCKoIICUTPaWNapqSZQ5kTg+f0gisQ6jBMwz0o4E+m8goaBNZ7QhXXKGX6bV3v0coRKPCH0QhVwToVt6FJYEdRH8sUykO6mSnb1pjhGJaZcVzN1TNdZlE/T8tOwSrrjkBTbs4irWXDWI+YgttVbMDGFS31yadAg6O7rmEO0VYit4J0TYoONmGzgriKLdgq0Ly6ikDA1bVRgVhuDqI+1+ZethF3YruCHSp2YpfAugXJELchnTDelcwtxjabWrqk4HMCu1eBLtEngQujGbtV3CUzCHq7ErfdEaSQVtCiohVtCypaDZe4609VtBJT2lgvpgGZTkbFvbiPomNaqSJLtDmZmlekTqtUojDDYvL34/MKvqDiAewV2FBPSJbatT34ti6wU12VgfEvG2NL7lfRjqyHtkPU9iSXwj3fwNmK6XnIPGLrRaNADBjQARxUcEjFYRwR2LSMNzaNZo73aG5hWGBXcmWbqYEGdAqIwxLcYyqO40GBCDG3Xeek4Q4vgvJWoAMSnC4V3XiY7gxXtzXXsgXuWABCV22dkfegV8EJFY/gS+y0pSICyrDm9OrnXe84DkiNPhX9eIyImd7yhmSdrpKtclLF43iCctbTJgsanRdBznBcej+FLgVPCty2cEcqn1HxZdlnPqPYAE1APfOYo9vtyc7eA6lDDSgIQEKjqzgLdphq6+WSVtCPG7as4r464Cxb1/lLEVKKxyvnVIygJPtI180jNCm6YxAwVVjgEQtphYJe5nIxucLx985OtntViboNdtTotEynMqrb3nm3VTigQ+WsZR/TZA811+2heWqpfIRI+qX20yrOy8PZWLBMVzNM52F9PEYmfkbFV/E1Nu2oNqJTkc0n20uacDXTZdnurgNldx3kpJdvqHgWz7FTypXFRaj1xZooifAeP/Foz5F+ot5FersVTV5Sg59nVgiE+4whU3MrNsm4eyGbd9Sp/Zr4LXtQ8kCnVdTlDWGYem9ldFC3+7XBElf8PAhk+5Xq7V0OPIWMmcPCCIOpKQep3FVkYobT73FBkIdC5/EKsm0NcxFbL9+fAvcnF91dLMZq/cW+Tf7/MFqTw3UlbXSwqCUkRyTI62eSqx+DTx1TKk8OqTn0gE7cK9BRjwPWaI8VjPRZFVsSiixfxNu9R9rjGerlTdGjy9aQtHbUslwSvVbu0d1hq+g0hfCrCF7HGwp+reI3eJMndS4QwxyzRvRMzguWGtpZrUCeHafZ0fmzf86PvqZUdfCQZhZLupPIWdZIpVwPtGUU+8eZ2qfarLpcWTe1dLdTK5X6eAllo2gjKr+T5Pp7Fb/AK1FMCKRXpc7ZckTx9iImWp5P8k0K3pWuLqn4GX4exeX/rRfyDP1KBFfxZwV/kXQ5SRZYkmvVaJVBj98q4muffRFr4qdWJtbFBWnANRKaOEwiVbtMElFnSXMc+doV9LJWMMOXwjXFruB9ge0ri5L3qsK4j3XxkcH92Izn8U3eqN/izIdvc8SXeD6/482/yxHvX47DHPFLgc/vcdZKTV79iKavQ6RvQHniOsJTiFyVtwJegHwrkPYbEIDKlRfx/Zrm4/K7Q1pITyLSMonoJO6YxjYf/o7mntYPsbF1Egmu330NyQtQAhMI+C95scxZ3crPg234QXX+b/nS23yYdxR+iAdrXvZQTkpukV6mcY/ANPYItMxgHzjs8OHSbKQhL5OdzPClBfpytSkdO3oNX7y4JJCq0m4viCB86zz/L2Oopn+ZYg38N0TvvAgeEmgPxAPTyAlcQK8cPSpk4u3BeHAS+WmQ8NpD8VBNIiVHnkSqXWmJK4zkAta3thGaiwhLldO9Ezc/mrh5ue3KbGQxQg6kOWtBkoUaQpsX5VYEP5EfVykFPZ9gFzHjoPVj+P5F0TB+hB/XYt9Vq204HftKbPAailcWQbWHv378hGpS/BjzD0q1G2hkFwzLDHdOwWhJ74wHZjAq8X7Kh3hgzkw1xL30uo+9th/b+cZe7befRn2SLGqRfEg5hf+nbqCZpisSGpl1YgqJ6ig/hXw8JCGWYI75CNqmW7NqTxGjCTTGAztmMA5M4XSbty2R/bofJ6/O4raF2YHfIGFkcTs6+Bp1ADkcxAAOefjth+8mjiCkoDHAnwckIWyG4OMm41y64/P+U9GI5NpZdKudGWaPn06zkksbMYBXvaheYzbgjBcXLnK0jYX5JX9v4bf4gzf6I97Be/gTJaZw3QPWR9lG/BVxon4Df0P8v1BLAwQUAAAICAAAAEEAAKT4a0MFAAAzDAAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSnNvbi5jbGFzc51W+1cTVxD+LiALcX2U+sAXqKUaQNj6QitqTSCRaEhosmBTWuOyuYTFzW66u0GwD/u279df0tJzIqc9ffzcP6qnczeLhhqayi/Znc3MNzPfzNw7f/39y+8ALuCHEFrQKqFNxja0M+xe1JY0xdSsopKeW+S6x9B+2bAM7ypDa7h/phMd6JQQkrEdMkNPgS8pernILaXs2EuGa9iW4nqax5Ubrm2R8WRkaiqWYRhK6nZJmddcjzvLJVNZ1PS7pKEUNE+bM6xC4G5SK5e5MxrCTuySsFvGc+hiGHwGW4aue47h8RnNrPCIm/UcwyoynAgn/53aaH/dp5reqIQ9DGcau9Ntp5bWlGPr3HVJP7as87JHSUvYx3D8CVzCNHlRMyNOsVLilvdYL4S96BZcH2Dorg9JXXDse9qcyUf7ZzpwiEHKTkSGzpwfCeEIeiT0yjiKYwyHfBOX6xVKckWZpDi0Ih83itylWm0vci9hUQEsnTOcDj+dYJBzYwDivQMvyOgTpLd5fNnrxAmclBCW0Y8BhmO+sWXYir6gOS73CFazCppTGKvJLsO2aTWev8hwMPmUcqBEbk5hSMKwDAUvbWi69XJ1UCLRFY8TXk94c6D+2ajg54yMszhH3VYIeGgPz0b9/0ZwQcJFGS/j0rqfimeYSlRz+QhZhMhPzNLtgmicw+GAnTqVvuBfivkyrki4KuMVXNuAFXEcbYUCbdft8kp6nkpH3hO++yjGJIzLiCFO9d4Mm2En999Uez3/fSKBRu05Qa28sYLXucUdzcwGcl1L3mDofaols2I66/oxge4QJpGSkJYxhVcZhptM26KQxBysD5w0VzFMP49LxOCzWfdFa7aUWpbhfBPjce5yx9BM474moo9zzas4vBMZTMuYwS3qungkkcynU/np1M1U+lYqP5VJ0wGkJmIEf6FZcI3xqfY5vC5hVsYbeJNhZGspElEFwxUzzmCGZ7cYS1OC9fmiUnP8hNo8w6kmZjWTx4zehiZjDjq1YmRaTefHY2psTM0nsvnrMVWNZYjN4WaRbID0SeSCQZoQvXn6G423kLXIYUGGIXLoyaYzal0r5CPJqYlINKYmxiLJZE6EdleGKUJr55YokQS6vc42cZpt2IwllGW8Bar3gXRmPJbJ0x2Yj6XUjHAczeVvxnKi1Ztl1AjcJ9ETkVYYFpuT2BBjS1zew7KEFRn38TbDucYAmmXZnu/K7/6EpZuVAu8LnnSop2guU9PJJI3QJjH8N4Sf/rsy3sMD6ssN4+FriPVD8LI18C3wIuL5QMaH+IjuPf8UZFCan4Ebdh26acdsQc+upGHxVKU0xx21dkrsoMNav0t6gdyhL3CCqpQYTlLx/89CQ0aXdTPY4EJZu+LoPG4IsE7BwbAwYJATFl0iY6bmuuLKlR5fTFKQqYTvNj1CGtNKtsEbTtNW0ULrJg2EWBvprY1k2jfpy8ckHaEno+e2gUdgP/mKn9Bvu//xIDrFPhKoxtHqQ3WtQhqoYsePyV+xNzf4CPv/8LUlcvU8aQj7naQL9NCXXsI4ik9rmBMSaXyOh/gswJwPMAe6Dq7h8MAajq/ixSoGqzidXMP5wd3yGkariAhfCeHrZs1XL2FeD3zto3RAu1ILThJ6mP7pxzEMrPu8I5FmB3ldT/mhrw9k15Bs+w2ZXOsq1GwVr/2JHMm3hXyH5EKdXCR5sSaXhGyT7JK8iqUq3qGXKt7/GdITAo+TS6IKOyikI9iDIVo+r1CocexHEt10a3ZRwF+QTgu+xFc+2a20s4zgayIsR1vBNxCT/y2+v3bgH1BLAwQUAAAICAAAAEEA/xFEap4MAACPGQAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvTW91bnQuY2xhc3O1WHl8VNUV/u5kMm9m8iBhCMug4AABJpNlAFEwASSEAAlJWBJZRFtfZl6SBzPvDTMvQOii3VtbtYttlbZqqy211RYVAoG6V22tXeze2tXW7pvdVWz63TeTZZIQ6B/9/ZL37rv33HPOPct3zp2n/3PqIQDLxVY/XChQ4FZRCI9AyR5tvxZNaGZXdHPHHj1mC3hWGqZhrxYoCJdvV+AVmOIQ9dhGIrpRy3S3aCk/FBT4UARVwSQVk1EscFFc3x+Npbp0M5pKW/uNjGGZ0Yyt2Xq0xeoxybnQNpJ6RqC4eZghmdVKRlNUBDCV0jutRFxPC5RmiUzDinYaCT26RbO7a72YJuA3zLh+sHpPxjKLMAMzFQRVzMIFAoGxWwSUtJ6xEvt1gXC4efi4bXbaMLtqy8cTIxWarWKOVKjQkVaEEOYqmKdivjTbpLwDkCiW0LW0ggUTmqFRcvKT9yIVYZQLuNO6FheoCY+nxAhd6xNaJlPbWN482lu1CioEpg5rU5dOa73NRsb2IyL9XD2hQm3y6UcVCuT5lqhYiovp9y6dzloYHittXAUuEZg8PN1smV1+LMNyFStwmYAvwYntWqJHdwKqyYtaOjnieM+PVVit4HIVa1A3eIwhI6zng8ESMPUD64w0ZVnpXjpN15ICG85lsbN4dxSj2iLUY52CBhXrsUFg9oTUAl7D1tMaZwSmh8tHRHFjbp4MG9GkYJOKZrQMBmQeCQOyW8u06gdtxyBXyh2bVWzBVsaD6UyXhscxtAz1NhXtuIL20/f1aAkaZ9p4TiLLHdipYJeKKyX15GElZGRQrBaP++j1q1RcjddQbEpLc1o0SnNco0KTIc6QtjK6gtigYxwZ7d1p64DWkWDUdEBX0YkuZgP5tfWkUky0jM54njlSq6EdtRJNjDFo0qYzVrtlBO7AOqlVUoUJiwo4MUobjnWrH/vQpiCdh1/ZNT9s9CjYr+IADg4Kc9YbTVvvksii7JfhuLlTOjEvp3IUNPUhab/X5eW5o2cV3iCN+kaBsnDzOfLKOe91AvMmoDO1VKbbsqXAN6t4C95KZ2SMQ9lcaZTWeLuKd0gfFUofZfy4Fu+S0H29kwPn0mACAgeLapuuLN8uAek9Km7AjczWA2nDtnWzjuEwY9wcK2+S2f1ead73MTLCTSMNKJO/VkLJB1TcjA/yFKkecloxTpSeF7j48GHcouBWFYfxEYE5Zz9OE+GEedFSt2VLwzaBquaYlYx2ahkm3cFkIrpHi+0lRTSu2VoHAT0ngNidor8lDn1MxW24XUCVkFyXSKzttSX6zBzfCLvX+vFxfELBnSruwicFKv4HecQRKaQ9rdPPVeHda8vPpa08XasV11n/jjglMp3UGI134zMKPqviHtwrsOg8eTjpLuviqnGr4flqIqV/XsVRGbKFWoapo+B+2mvYReSU5NZtemdPRkvIlD0mo+b4uUtLTpkAO5YTKk6in8GY1Pbq9ZYZ0+wdht3NEf1u2plRzPJhPx8y7sNpmTlfGIWag1u2S48+pOJhPCJQRMDX261c3WoKn8UsMSutR6UfHZOMKdjjlsvHBObmh1Sr1dYT65blruFgTE/ZjGoFXxRYOoFQ6YctaStGxKX2Q/v8eBxPqngKXyJusoxvThtdhqklWkindemjS8uQoQWelob+yqhcza2fl4Fl2n9Vxdfwdca3btqsmrKNmJJXJznloOuzKr6JbzGUM7nKekEeWXY2mivSAbas31HxXXyPscusJNdQHnlnjxmTp49uSetxIyaRrwg/wA8VPKfiR/gxw+csvKmqlki0aHaMCTE3PDFPWVhn4KcqfoafU3Xbki5jCRrUhf6UMwy1X+CXCl5Q8SvZAakjF/nJ0LBbrLjRaehxL35DE0V1O5ZLmoRFf2WknN+p+D3+IOCyWKhqx/HK7vNsZiWzP6n4M/7C1plZwzIiU+isAO+c8q8q/iZTW2UQtWpJph47+AAKcEKu/lPFv/BvVtLcquTVeFbhL6t4BWeYVKSWNsjuGGqg8jcE4MbTEpAHVHYkgipLrMyeb7iDH6XyWEt4RQF9u/uq9FXm1RVlXlEoAEKQUFThlWFOrqmEFtOJ9IrwD7Y45Nq4eUQyFQlVFZOkFkrScDJN8ihWRYls7hQj05BM2b0BosqJIjFVlCpimiqmy05uREtO0C9rkPnAmKEFNum9knamKoKS0MupHMwUNraua9jJpmMQ3XLzvjajy9TsnjTHl+RfnVaeow12CvJqdtwVEzTMo4y5nVlW7xSK4mbD1Ft7kh16ul12cBJsyydqOnLtDOVNYgMS20sNcxv9Q1bNKIK3pOJRWCmwfmV7zVi8XH1eV6OV7e08ZWM5XwwzI3OFGevmouxFPRk9lpZAVJrQkh1xrWzEatni4QKf7ypmAXVus3rSMT2btn7nDlstaZnyay3LJpBoqRbd7rbimWKPiPrFYrFEEUsJpIK3qLJhHQ1zv7VXz4Vmtoit15yLhcAtIzM7R5hlulEz47wBlTVb1t6e1DggfLaN7b0pfRzy3WOtWz6WRT3xsI3XHGYQL3ZrRcjIhDrTVjKkhXgR09Mhx/XVobpUKtEbInEoqZlGJ1E5E7I6Q3a3HmJi2bJFCWldmmF6xXKBiMMnriVZhOI1IVEd2qazAU2HeMaQ5rAy7Cw9TXmZX9SIWkWsVMUqsZod9Bgtmx1f8rha56Ahi5Ijv575/5v1/BezIifeO5ErSnAFrVIn8WitKspFpEREvKJBoEaEYpppWnaoQw9JnKwO1fNl644f2pzI51CzpfWTMoD1uFxK69VewfvutnY5loumNUguQgdYHRwGe/Ve6aocS8OuDFn0v5WWt2J+cheRPGSYDrFzqcqQb6PAGsfdugTH6tAOXil0ho9DQGrbOrd2LDyNpqmnneyWfXihk5aKIOwuOC/HKmIzLwwTkxIdssRYwjuQi+2mG7PELFgsPBfwy4VSBOTPUhwH5K9Bznsyirl+oVwXs+Fl71Qo5nDmIs40skIW8D03cgIichrKrhPwHYc/UnEcJZHKQGk/prtwHBfeRyIhQnxOZ/UAeyc3BRRjLkXO49d8sg2LuRRBtq7DFOPnhlTkGPz9uIgJxdGFgTJ3HxY+grLm04hQUmXLaVTxHW2VdJKiH4tdeATL+nDpcjcnSgI1J7GyxhP09DO3UaMElX5sFLgVSTlqFSSeUeMNerObt7m4oogjKI4EvYGqQkdaVY0v6HsKniMDT1QGff3Y7sKOoO8Ydh+GJ+hrzQ1nVTyF6VKNoDdPiSMDNwU9TyIiNXitwBGEqAQnpg9NqJSvBL19iAeVh0+jmwfaU+Op7MfePIXrhhSukgofQ6KK/31I3Yr5QY+c2H0SmX70yjNMcb5vg69KMn79kYHTp3HtrqqK6e4qR9tpUvqbeBs7hrfdAcV9BO6CE3jnUYbARjyBb6MDz+F5vMC3y/HaNvoJWAQfwpiJcnoswlEF+5ZK7qhCF6p5b4/iJizGLQyvO7EUj+Fi8lpGbpV4EZfgZVwqZmK52IAVoomd4jxyPIqSAWyFoqBIQZmCHQqq3ArqFYYWzmCRghmbOHUGPj6nvoQ5L8PVqqBjACXjbeqA4MP7ElyvokTBIbJ5Beu4Z4Aae0bRH0KhVzTxj5+cdw9Qn7E0njwaIeY7aSOEj7YK0xIFTiI8yzkZ1zEZAhUVJ/Huk7ipH+8vwI778SF+f7QPd9S4g+7Ap/rw6T58bvZdKD2N+3Zx6YFT6OPND6ceJmnQXdmHB4/WuAX/BwmCjPsnTuHLWSoKDsjf7/Co897EO1DWSQvpHmA1Z9cwuepo9rV0UD0p19GcDaRcjxZscAwfQsEZrFJw9wA3uZ1Tz1BEmZAGfJSWfHz4oLncX8jxIu7PZv4SasEeE8Fsij4j0I9vCJyitzn6vouX9MGM9ziEzZRzA27MbZ+X2+6P9OMngud//t5R9Fvhl61ojv46wowErJbArwsexL6T+G1zpKIff5TBXkoeL7Llc56F19yOSRHHqH9neEWys/34h4v3vQdI+ZKAs/qqDD7kLCe7cGA7QWcHFmAnA3mXYyU6+QwW0DQ++ESYbLLaXE9yCXv1kZwyJ/GfqcI1Vbj7hKf5CGa0SM8NLYoi6baKPjGZmemsnBJTsr6sOOocdhpmyoBydJlFAwAa5+JMtQ4EEaMndfqz09FpEgp2KsJ3BlMV7Cst8csCmdOrQTpMWjfSLwIOtjEQOZ4hcnh08+Fcst8zdPScdxzWhXCF1giGdIWzXCmq+I7AI6opYJnzvFSs4PrlYo2od77XOc/1znMj01ra0iWmIiQ2eXyiWbSKLQj+F1BLAwQUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hJFJlZmVyZW5jZS5jbGFzc4VQPU8CQRB9CweLJwqCH7EwsbBQCi5WFhobEiMJwcQz9ssxnktgj+wu97+sTCz8Af4o49xJ1M5m3rw3k/d25+Pz7R3ABQ5CVFCVCJqooS7QnqlcRXNl0uhuMqPEC9SvtNH+WqB6evYo0RDoTSmPkmVKJlraLNdOZyZyXnmK4uSZFurknp7IkklIIDBqwdAZ/TrH3mqTXgpIt1qHyJxsYSPQ/bM4NJ5SsrwZDLIpu7RG2tB4tZiQfVCTOSthnK1sQje6IJvf8f3CQaAxJudvM+cldgWO/3u0QHNoDNnBXDlHTmDj5xc4h+Q7AVWwjJA7DltjE1sliuKCXLeZHZUcqPVeIV7KcYtrvRRbbNNmrGAHnRK72GMMeSq538fhF1BLAwQUAAAICAAAAEEA6XmRG2wBAABsAgAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzjVI9TwJBEH0DyMlxguL3NxoLoPBiZaGhITExQQox9su54ppj73K7kPizLIzGwh/gjzLOIZpooTbz9Wbem8zu69vzC4BD7LrIIOsg52EKecLWlRz5QdyX2o+TaKSMirRvrLDS78YyIOSPlVa2ScjW6pdFTKPgwPVQhEco3YqR8IdWhX5bGUvIRNeESq3e/g4cFVBC2cGshzlUCNVfRIMbORAEN5HXMpE6kIYw+5OPkLN3sWStDyQUuu93baJ0n7G8mZDMBNEgFlb1VKjsHaHQVX0t7DDhyeYPzuP2X0vtnX+udNRMN2hFV8xTbistO8NBTyYXohdyxe1GwySQJypNih+z+6kYZx1p7JlMm42DbULj/6IE71RrmbRCYUx6lcIXhAO+b4bfNwfCPBY4IixO/NLE8+XZLnOcwQpHlH4AtqtcqXGN2HuNR1DjCc4DZu7HU2ts3TF3ntk9ZLE+ZtjA5kRvC9VxTxqVsIPVd1BLAwQUAAAICAAAAEEAGzGTBicBAAC1AQAANAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MkUmVjb3JkVG9waWMuY2xhc3OFUMtKA0EQrMlr45qYmPg8CCIejIcsnjwoXgJiIERwg/fJbrNMWGeWmUn+y5PgwQ/wo8TOipibl66u7qL68fn1/gHgGkchKqgGqLVQR0Ogu5ArGeVSZ9HjfEGJF2jcKq38nUD1YvAcoCkwTGkVJUVGOiqsWSmnjI6cl56imLxXOnPnT5QYm85MoRKBuv/B3uTPPvaWhTcCTUtFrhLpBPob/bH2lJFlQSsn6ShmQ52ySIwFaiOTkkBnojRNly9zsjM5z7kSxmZpE7pXa9L+3Wa4tuVJU3L+wTgfYF/g7P8rePZYa7KjXDpHTLc3zsIVAn4eUIXAFkLOWIBWiW3slCjWb+XYYXZScqB++QbxWra7HBtl8ZRtdhkr6KFf4h4OGEPuBpwf4vgbUEsDBBQAAAgIAAAAQQDDUarRBgUAANIKAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncy5jbGFzc51W61cTRxT/TQhZSBaJqWiprVWLGKISS4vaxiIVVLAB1KBWah/DZkgWNrtxd4LS9/v9+tx/oF/80nOqBT709HNP/6ae3tmsJoGF2p49Z2f2zn387u/O3Nk//17/HcBJ/BhHBG0aojraEWNILvJlnrW4XcrOzC8KQzLETpu2KUcY2tID1zrQwYBOxJHQoOvowg6Gg0WxnDWqJWFnq66zbHqmY2c9yaXIFoSUpl3yGKJS8ApDKt+IUJAureUSSGKnhpSOx7CLoctXqEnTyk7xKkPEWWDYmR7It8hzCsNuHXvwOPl2btsUojtE5Qkde32VJSGqSvCUjn1KELOckml7Kvh+HQdwkEEzvXOVqlzxU51LoA+HNPQrWIcZdjR8502PeEm1QFIyP5MBHRkcYdBLQs6442KB1yzSPpXOb6Q2t1kysFmkYBzTMYgsYfak67O4tyV2XaropCEXx7MY0vCcjucxTMw19OoeiagdrrhVM10x7djTNcti6A9BF4IlpfaMjlN4wa+nYmEovbmgzdgWarYh1X645IqiadCeoIxyOK3hJR0jOMOwZ4tEGDq4vTLFpVFmOJDe3ufAnIaXGXY1lMYcyxK+WpyqPqZjHOeoxBXlTxAHR5o9NpRzIenQVhjFsRQYTsYxiYsaXtGRx1QLdleUxJ3sJS6lcG2G9ls1R4oNzLby0yzqwAwDy3TgMlX55rnBzM3LcRQwq+Gqjmu43nIy6zaUjCuqFjcoynhzlLEydwtUYGEbIreVPASDCnhD8TTH0BMGm+SdBbNkc1lzKeiF1uN2erPFhvMRojFCD+3HorCEFFdti7REkZigUDHKjpsunaQKvzOuFKg8VDg2qUTOspgtu46UFiFhFxkSt7kpC8Jw7CIpJcuCFwuSuw3R8CPCbYVH/ajCbV4SxbzfL3xchuMSyOP5f+97fVd85VmnahrkKzrmFIVqVKYtpmuVeeHO8nmVQcz0Zv0930WgjSXCFywcDilEeGnaVYcjfGfCN3Yo+eGekhavzBd5X3BW+o4zxAtOzTXEeVNh6nqQ3aAyJ+qnqRVMCZWOp2GZYfC/EUMRzzqOpNPPq1NClp2i1x3DShxv4x0N7+p4D+/TLdPAatrLzpLI5n2YZMEXuCEdlxp3otL89VczeYFRPcAEt4sWpZZ3nKVaNYSHrQxnV6ri/y3WQ25vO7B5dYxbVsGkFpfEhxvO5YNGPdfdjo/V6f1Ex6fq9MY9tfO966YsJzFHXH6heuCXOm6BWpM+advCHbO456lGmGiqhIZvGQ49EmcavmfYt70q7eu6Ml1J6kcD0KmJ0j8DzZi6uun9Gs0juEmzvRu+X8cbvt6bwfgWuD/Ow/DHYvAtgnFfk/0CzUqBXRkmjTGatfvvRfqaIB36kcH+zG/UdlPaPXRmVtF9Dz31obc+PPmL72GJ3rvJWv35RJGgXLqwE90Ur5dWLRwMvA7TqLymMr+iZw1PM/wELfozom13fVRLAQ7QL0KF3u2IJEeZT4UduBhBGz1Av3JxZBXPrCHdhj/Qt4ajDEdvrOL49XWcANbwYgR3H8Krux2kt/PQ17HAVw/56m3yNXp0FWc3mg5RbnRFEspFH1/Er1cqs4bzdFmu48IWIU8EjFeTcbW9gtBp4knZJzMUdyI1nbp0H1fu49XN1lG4vr0HSWOUpDXc9vmO4A7B/wAf4bNg9jnNvlKoaK1GVfia+P8G3+EH9P4DUEsDBBQAAAgIAAAAQQBAvV2oMgYAACENAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TbmFwc2hvdC5jbGFzc51W+VNTVxT+bhYeCQ9ZFBVFDRY1IUIQqlVQK0ZQMKAVxErt8khu4MHLezHvBZfu+75rW2mtXWztYls7AyI60+lP7YzTf6H/SafTc1/CDqHtMOTed+4539m+u9z9+/YvAO7DDS8ccEpwyXAjj6F4UBlWQpqi94eO9A3yqMWQt1vVVWsvg9Mf6PEgHx4JXhkFkBk2xvhwKJrs53oomTKGVVM19JBpKRYPdelK0hwwCMBtCxgqIzm0xW+TQF8mowjFZKXqMX42t1WbULGtSmUsxwoK1uRcbyanrF2IV8pYhdUMBQOK2axpR5WUZdJarxdrsFZChYx1WM+wYQkXlDsBMFT5l0wh0OuBD5USNsq4B1U5sbsydXElKSyKqs1DUW2WsQV+kUjUSHLyWRSxW5K2VC3UoSSbBHy1jCC2MuSb3LJUvV+EliuyrBbZ1iIkoU7GNtTn7t4UsMviSoKhNDLNjC4rRWtNBbgX2yXskIlHOxkKZ8VJNY8auqWounmYn2Mo80fmUitbq0bBpXovdmOPhL0y7hdgxXO9UUX46bSimaJIpaJ/+2WEcYAC1PlZKl+Df06h2gNLMkdCK0PJtNkhxRwgUy9acEhsiDbKey5soEfCYYZNS2BXdYn+edEOp4d+GkXpj8g4KnrrMs7opqjeMRld6KbUhhUtLZq92h+Y4S5saBrViZCp1j04IeFBGSfRy7BiISVBGitld2vtLJyMVBSShqZS2vinZDyMR2iTKcmkRt3ZMEs/ntZtwFBrdkLuH4MioU9GFDGGVYtgM0hxTbHs9u/050TMFR/DKeGwX8aA8OZMKEnxPShjSCSfH1NNImfU8iIBXYIhI4nTlPQ8xGxtjBSVNs8yImTHsH6h2kxp2qmaMiykKZtoRsxQ589lE5jPbQlnGJZN2wjfggjnBAfOE8Ejs9fs3fSEjCfxFGWcTFvTFZwJu8Ammi/y4hk8K+E5Gc/jhckobIUOxRqwC0pHmtvf3h5oZ/C2dYaPdByNtHS30CYOGzqxWLd6BCPz8QrDYPcA9yWMtG7xmI+W42o/Ndj0KSnui6eMhC+mxuM8xXXLl6Fxra9ZsMqnaJovoehqnJuW6TPiPouAksSPuJFK+JR+Oht8qpCqpk9TSKeW4eDSJ+ySu7q9N9BDmyxsxLg4PlWdd6YTfTzVrfRpJPGqZthIJDUuzl6604hRhYQcHaKssioe1TzGLTXFiX35KU4xR8XunHWGZQ9BYZ5HOXFBrQO5os8Et/ShRBF2GelUlLeqIpbCyYu0Vvgm4uw3DIsYqCQ7uDVgxMyiPHzkxSWMSPhYxie4TAf7dJiqPmwM8VBESfTFFLJQ4oqgLO35gsTMrz9m5pY1yjg4pOgxjZtVEcMYSieb5pdgMcPuc0n+/xYzLnPbBuavholxXSpRpBhXGDYvdOPMFxV5cLwYXzAE/XO35OJnFNX8qriDvpLxNa7RXiKKqPocn5MMmS8qFjZym67zVJiYbwpyue0LQ8J1ulv+VSck/EiHWW5V4mZGmS78fHrpgS61cryIejpjX6IvB15GiXjK0bxUvLvskV5S9khPJ9uCgsOr9PsafbXCiTwa11SPg1UHxyBVbx1DYXXlGEqqy9xjKPuZVhleFzq25gq4UAYPVmIZIS4nzHL6Y3gDb05hOmgGbKweRdklVNBQ+BvB0UD/0k2UX4LkugaX87ods8DOsy0q8JY9d1Y499ELCm9PYXZlMesEwig2jGBLBtYnhlFsysgDo6iZQIMDI4t4qLQ9uOGotR28g3ezDk6Qmihow5SD6sxsV/Ammkb+SxabJ7OoyWTxHt7POGGN1DU3rf0pUH7HuuDige8heQmt77twGZ6KEbiDNzIRLA9OZ1xyE803glPhkM4dtJwUqOM42HkH7SfHEWl0lbuyqYyhY3JODjsn8ADDBI4z3MZDoNmjDppxMYs76EdluAVtAikHfsXwGM7WTAdb7prA406cCNZMBupVbuFpEdBUORqJIsBWejjXYDs9mCKoo/fONvJQDx0NOE935EVauYIduEqvzm+xE+PYhbtkKUpYAHflPvYXShk9/J24YANfxAc0rqTZhyT7FJ/h8+zsS3xDEILpDrqZ1+A74uX3+AE/ofwfUEsDBBQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TcGVjLmNsYXNzfU+xSsRAEH172UtMLufdqa2C2NylcCuxUEQQrE4tIhZ2m9wS9jw3IcnlX/wCGxtBECwsLfwocbIE7GyGNzPvvZn3/fPxCeAYOwF6cDzwEH24DOOlbKRYSZOJm2Sp0prBPdVG12cMznR252MDvocgxAAhw95CNSItMmVEUeaNrnRuRFXLWom4UCmJZVIpQy7snoFf5AvFMJpro67Xj4kqb2WyognPclUxHEzn//udzMhlGNcyfbiSRScO4nxdpupSt43f0g7bEHyfXu1RSLrdPkuoR4hSUh1St2s3QD96B3u1xE2qrh1y+Bhh3FGPOuok+kIQvcF7gsefwZ0X6/on8zGx2Bk4561ky+63fwFQSwMEFAAACAgAAABBAEHAjwVuAwAAEwgAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlLmNsYXNzpVVfUxtVHD2bhAbCpfwp/asVWtOSbEtDodBiIjRNgaJQlKTR6tOSXNOtYTfuHxxffXf01Y/hjJmOOuMH8Nmv4Vdweu4NOxvoTPuQB+6ec+7es/d3z4+bf/7/828A9/FVBgkk00gJDOGMgYmX1pFVaFtOq7B38FI2AgNnSrZjB2sGkrl8fRjDBjCCDEbTEAJjOGtgpimPCo1OSzqFjuce2b7tOgU/sAJZqKrRwJDfe07txP7VwLOdVlF5TQhMYspAqmN5/KKxrcRpgfNKHFKin8ZFA9ff8iEZBLTzM7iApFp+ReA9vG9g2D+eMZDdeff6YhofGJjU2wwDu12oeVLuWp0MrvZ8rwlcx4c8lsDt2A26ju/EL/NFXdANgZvqpaHQl56vlJxAXinpRtuWTqC1WwK3tVXLc8OOlu4IFJSUabiOw+N3e6vvCizq1X7jhTy0tHZPYFlpk578RnrSachmNZ69L/BAG+nyDqNPfiRQ7G2j56+0jwXWlHa2Z74vW7YfeD+oqYcCZTWV+tb/rj2KCh6nsSGwiS0DYyfKZhWdMCi32ww5d+pE8nXObu7t75ZrXFZxHe7JCepWO5RJdmHCwEjVbjlWEHrskccnV5febJm3xFhToRTXigYqg9g8Y2zaZWsQl4qOerupnQYqa0s1iLZ5MtCGoqbSVhuDWPVabfAtVaP2HPy4N5xmx7WPnVIVtynVP6ftyKfh4YH0atZBm0rSajZ5FeTetSfdtZmqG3oNuWmrlRmt31Fbwl2oixOYwCU8wRQMbKtOxidEvBOJDXWl6ef54yevI/3k9cHxU/3+DtHNPr5LlO/jT4lu9/E9okIf/4xosY9/TrR8ij/o4/tExT5eJVo7xcsneIKYPw0ca1T+Q5II+NV8BcOcSncxYia6GDdTXZwz/8KF569wqYvLhFcJZ7qYjWE2hnMxNGM4H8OFGC7FcCWGqzEsxXD9N33Ezzg+YjgAf9owyrDGMM5YpjnOUDcZzjJjeYhzLHQadYZk4SLauIzvcQU/MqyfdFx1fHFc+r88ChX5L+bvmL3Fvz/wKAGSLEk2InMkcxExScyIzJPMR2SBZCEiSyRLEVkhWYnIKslqREokpYisk6xrEle8CMFxhrXOsoZrmGOr3WOYZWTZSDfwNVvtBdUQOVaYx888BwNf6qCfvwZQSwMEFAAACAgAAABBALZng15DAQAACAIAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc31Ru07DQBCcdR6OHSch4f0KBU2SAosCURClQUJCApogesc5zJHkbPn1XxQIRMEH8FGItYlAIRLN7O7M3eze3sfn2zuAUxyY0FDQUbRQQpnQHovUdgNPKDsI/VRG0ld2FDuxsIeBcAnlvlQyHhAKne5dFRUYOkwLVViE2qOTOnYSy6l97QQEzb8nNDvdqwX+zEAdDR0rFppoEQ7/aZnhTKiYYLIWiDCWIiI0/jjyWJEIUxESWt/S1FEeXw+l8jJVJbNRptIlwYh+XY2h9JQTJ6EgnCya9peNlpkBm1fcB+FOomRGKJ77Y5GNJ5W4yVveOqMpM+bQT0JXXMisqP886ygzxDHvQ+PfKIGwijXOCOvYyOPmvOZNMW5xrmGbs505T9m3Me5y1WGNOFq9F1DvFfozak/5qT1GM+9RRhEWM/u5U/sLUEsDBBQAAAgIAAAAQQB9MKbRTQEAABECAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc3VRy04CMRQ9BQRmGER8P2ELLJy4MC4gLDQxMVE3Q9yXoYw1YzspHRI/y4XRuPAD/CjjnXEDGjf3cc7pue3t59f7B4AztF0UUKyg5GEFZYbWRMz9MImE8hOj53ImtfJnllvhB4kIGcoDqaQdMhQ73bsaqnAqcD3U4DHUH/ic+6mVsX/DE4aCnjI0O93rJbzvYBWNCtY8NLHO0P5/5EgnMpsZajWVEUPjlxODm3BjpaUjM4aNHzrmKvKvlBWRMCSpGpHEMuQkaC4IgnttLNFOICPFbWoEw+my/2BRbo1UUf8vMiSPUqiTp+X551rHgquMvNATkd1dKnGbPo6FGfFxTIgb6NSE4lLmTf7W48wAJ7SgAn1PCeSJTaoYtrCdZ1oZxR2qC9ilag/7Oc6y/6N4QF2HOEbZ672C9d5QeUH9OVcdUnRz7zK5O4Qc5U6tb1BLAwQUAAAICAAAAEEAUgaFYk0BAAAAAgAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3N9kctKw0AUhv9p2qaN1dZ6rbeFZKEuDK5cWApSEIVSF1X303SIU9JJmJn0vVwJLnwAH0o8iQFBwc3858L55vwzH59v7wAuceChAsdFtYUa6gydOV/yIOYqCu6ncxFahnpfKmkHDM7J6ZOLBsPxTCyDMI2EClKdLKWRiQqM5VYEj0Zo/zqMGRpamCTToWDojn6oE6uliq4YqoovqOem3FqhFYOXpEJzSyxDe3yPZFbGwUgaSwPNiYwUt5mmKf9Xu//3hkF+x3NiyIFH4IU0+ZpUGyYzIrRHUolxtpgK/cCnMVW8SbHujcyTZm7kPIeSk7Ew9pZILnoMR/+bZ2jdKSX0MObGCHLi0GvgAi69M1AHoeFRxLBSaqvUVazR2aa4gg5F62W9WyrLf4jODcoOixyonb2CvRTtzRIP+HCwVWC2sVPoLvZIPeq6FO+j9wVQSwMEFAAACAgAAABBAAXDDyeOAQAAUgIAAC0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkSWRlbnRpdHkuY2xhc3N9UV1rE0EUPZPETJJukpp+aLUmfkHbPLj41EJFKNFiIUYwSd8nm2mYuJ1ddiYBf5GvLVgKfehroT+qeGdSERF8ued+nHvvnDu3d1fXAHbxqoIc8hyFAA9QZFieirkIY6En4ZfRVEaWofhOaWXfM+S3d45LKDHwDx8PD4bdQRkVLHEEAaqoMWyN5TyM0onUYZolc2VUokNjhZXh0Mjs9dFYaqvsd4bgVKSp0pOvs1gahkb3z9a+zaiw70YvB3jo5pamQphDFUuXXAmw6pL1SGZWnaiIxrsaQ6GTjAnqXaVlb3Y6ktlAjHzhxNdXt3f+3cNQ7VsRffssUs/mePrXERY0hko/mWXR/aayk/PGkehxPWnsp8RYjucMzf+fgJQfaS2zTiyMccpLv2+Ct3A/AeTBnGrymBPqseoxRx79Edk1irZ8DCy1L8HaDX6B8rknr5NdjHqMAjYp84i8RdMeoWtaaf9E/QYVgsYPcBed+Q2uuegpLWyQ5cjVOhxP6FmbnvAMTY8tvPB76DLkv8TGL1BLAwQUAAAICAAAAEEAmpe+RycBAACqAQAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRTY3JhbS5jbGFzc31QPU8CQRB9y8cdnCgIfhZaUSiFFysLjYUkRg3BArVfjgkuudsluwv+LisTC3+AP8o4d5JoZTNv3s6+lzfz+fX+AeAMexFKKIeoNFBFINCayaWMU6mn8f14RokXCC6UVv5SoHx0/BSiJtCd0DJO5lPS8dyapXLK6Nh56Sl+dGS7o8TKTKCeUfIstXLctwe/xiNvlZ6eC1S0zEigMZfOvRg7uVYp00C5OymdQOeP5sqYlKTORX0z4V/NgdI0XGRjsg9ynOuikVnYhH5M6nmQk1wvUBuS8zfG+RDbAof/h+c4t1qT7accijhFtdgGpwj5UkAFbI6IO4G1FTZWuI6NAkV+S65NZgcFB6q9N4jXYtziGhSPTZSxyVhCG50Ct7DDGPE05H4X+99QSwMEFAAACAgAAABBACNgqA5SAgAAlAQAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIuY2xhc3ONVN1PE0EQ/22/rh/XghU/igKCFdqqPVGLH21IDISkScGHou/b69IcHnfn3bbGv8hXTYgSH3zUxD/KOHttsFJCedmZnZ35zW9md/b3n+8/ADxDPY0IohpiOuJIMCx2xcAwvZ5wDM93B1ZguY4RSC6F0faEyZBoWI4lNxmipfLbFJJIaUjryEC/MPhNIHyGrOdbjml53N7x3SOGcuviiGKzKxxpyY9EM4cZDbM6riDPsHbJOIbYgWULhrlSuXXIB9ywudMz2pJ49OoZzOGahus6buAmQy506EvLNlpWIBki7gFDsTQW+LpzKExZH2GdutZVI+Z13MJthnhg+pyKW51WXFv5hSQWFYMlhnzpHORlrGi4q6OIe8TmMpgMuseD4IPrd3fC6vOTtVNnuGkHDLNnMzKk2lbP4bLvU+jGmePGtKpemXZ9k0AS7/uu5JRgZgxhl3t0VPvf0phkN2bZdvsdW4SQsS23KxSg5Yi9/lFH+Pu8o+rLBML0hVTFUsJsW3LzHQGPTlcnunpORoWfbrt93xTDnqVUNVXlR/h7IpC7QmUMNGwwrExvAl1C03GEv2XTVShayX+PMj66pij5YZ3eToSGMQamHhBpRBlrtJZIj6BMWgX3T/cPSKNxC3WmppbWh7RbIMlIxivfwL6EMFVaE6FRo9XAEoUo1/2Ra6VyDO0nckp8RfYEVz+TWviF1AkWPiGrNse4o+xhOoWXDslWkSe8R6QlEc3rTY1e8ZDeOqJ4HGpP8HR4jhpN7zL9NsA87XJke44CWZJ4QbJG8iUKfwFQSwMEFAAACAgAAABBAGLADAExCwAAAh4AACQAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvbmZpZ3MuY2xhc3O1WQl4G8UV/kfXyvI6VoSd4CSEkCiOLMmIJECJZZwEx06cKM4hY7DNtZbWtmJ5V6wkJ+5NW+hJb9qmTendlJaWo+BEccvRA1qgpfSg933R+74gIX2zWixLWseyW75P3tmdfe/N+981b9aPPHviPgAvYD4XLLAKsImww8HgPiCNS6GkpAyH9gwekGMZBkdrQklk2hisvqbeKjhRJcAlohoiw8q4PB6KpYZlJaTJUjqdGFbGZCUTaleVocRwmsEuxccSCkNjRNWGQ1JKio3IoVFpaFQKxZIJIk2HdIrQVn4Nc/GLRNTCzWDLTKRkhgtNONWxMVWhgS9irLVfTqtZLSZ7e4grLMDDcJaOJZtJJENbNU2aiCTSGRcWw1qNeiwRsFTE2WhgqCvQtavJJIFOqKSyM5GRNSmjagxLfE2RAlGXMR+uxnKsEHCOiJU4l8FTTsIgjEjpbvlQRjdfP+c4T8RqrCF8ij5d95zsGUYn/dcW+SKa0RLKsIB1DM3zMocLjWjivvUzdPkWYspIqRbhpt5qBNEs4HwRIVzAsKgAnNuYoErxOEO9rxxYU7+ADQwXzREN2+R0TEsMykYc7Ulxl6RdWA8rv1wk4mIKXtQmlFgyG5ejE4qqTIxRvLX4+pvmCjVz4eTNTWgREBbRiksZvJUELKkQL5bGcKMvYhZQ4QWqNV845L1sMhN2YTO2CNgq4jK0UxYtRAjl/riUzMoEanFRBuyWUrSAEx0iOrGdyAYnuqUxStZVvhIqM64uETuxixKASgaFiW8We/WX8grYTYoU5no0WaZ5FyI8KpzYK2Ifl+t8ziXViKJHwOUienEFQ02ROKIj/NpEVM6UwqMpioY+XiP6i9johYCriioLSfJ2cDnVGMA1Iq7lqe0cljO93HICJIY1s2XdLv7Qmc1kNZnrHxMRBxnRIR+iLErrlqmANczLygCGRYzwtR209i55woXrcEDEKJ+yDnO9xxjWzhEFee9zs6kiUrieWFNZMs8lJplskttmdSxd5LIdUnpEd5kGq4c2oHERB3GIlJZiMTlFK+31Rc68pYTPEGBDWUUPndBlCaJOZ8dkXqOjeKGIF+HFVIuHVK2DwDOs9s3BxmvcJrxUxMvwcoalVGc0mashJbcmqbZPJ/u28oCfq27M4J/O1VfwXH0lw/p5M/PAuVHETTwN7RJ/zRG/hqf9axnOLorrGcnlAcPrufHfwHDBmZLWzDgC3siwrkBDu0csq2ncSx2H5FiW03cc4g6lGxduxptFvAVvzedFu5RNU5AvLdr2ekY09aA0mOQ799sZNs8W9rKmqVo6dLkyqqgHlR41lYjt0fZKWiZRtKaAd5RVCspdF27hlSKJwzwx3s2wxWeyu83lwLz59Zwnzx3BewXcKuJ9eD+Dv3JW8pZeW0sbAEMLJz5I8XpV2h+kPxe8+LCIj+CjxJVOJROZQtWcydTVNFA+yffqj4m4DR9nsKhDVAR8A7Pm7vQerte/20V8Ep/i2RmPb00mGRpmKdVN/U7cyQDOdLeIT/OmwEEJo47LvNe6V8Qkb5CERLpjLJWZcOI4AwtyWCdETOEztBccUPluWuSQ9hFJi8rXZ2UlVtSG6M0VjxUTu/F+5z4R93Nv2BTakzzU3z7IA/1zDIPzLS5m0XHm1PDAii+I+CIe4umYSiXJ0ef6TLk6jRu9RH1JxJfxCLUTFOhUcuWuoa2DadKMoX3W2juLONMy/BhDsPLasifFA/urvG98nDLdJNTMusIqPIGvC/iGiG/iWwwb57Oed0+qR2/3Hds6Ih09HdQizqOQTvOHuQ7fFvEdroA12tHjwqP4HsfxfYa42XY6a2ovaHm+bdSjmeHqOdfKH3gW0pE39VJst6txslZtJKHI3dmxQVnr4SlB3Uo0I8VGKXiN56ooxbjE+wSGW83Tt7XcmW1l3ZcJUSXNSWtlJqcF28KFSCurLyV5yeCarvVpAb+ig+iM8qCQY7RsKiPHp4kYxueBfUHQzVExHHzejT7byvf45pZWGUGxlgs0kElsFNh61UTcCAL7QY1O3nScLmtLKO4Hnj9MJP2G1p6W8urZVrbmvJI23NNTkcl0MoZARU1/q59E0uHEltQP3DsrLG1z7Gj84MNwzf9NmGmQU43nm71MRz//mfN9Jh9D2/wzuFhAbVIaG4xL3vxh1buRIVoaYvP0rEkfRVG0yFhH78a9G2gnLFtmjqA1EbOeYUelYubaqEtlU7e2fZ7fhsKznCuoMkd1gs4E331Eo7E6nxMzuC9T1Uw6o0mp3XJmRI2nax2MuZiFWQVmE5mdOehoVlA4oYyro3IooutKHNKQFMuovHeuHpv59NjMBsVgyi+wQ1LiSTntjajqaHYOgxUxln76qvxlfskz8zaVv22Xksko1b2wmzlLWq7ZD9y9tQJz0QmQVYv4F/7tZjUM3lm7tRnRRXav5XxuEf/AP93Mo59k//fgJ33quNx6Ef/B02487mZnMzSafQgsnyKllnHm5SKewUk3TlL8dCkKdVlJatXltMDoDLFh/g0TVcn8YDdOXo58tyYwL52GKoocgTUW9RhmpCQ3T4z1dCa3APTn4Z/J6c7DP2nTuIiO3Xb8kK4/oqeN/Ns7jbX+Y2D+wL0Q/MF7UXMXTTH8WGez0XU5XVegCucQ+0p6sw+7iJELuIV/tKexbwqL+47hrO5ADnUMLbYGWw7LGA6jkd+tYngA3hZ78xQa+/z3oKbBfgy+HAIWXHH09JM0I9Cr9SRh44pJXJjDJVY6sLUdx7Y7dRRclSW0FLCakK3BpXRw24+1uJzGn+ioLKfgFhAUsPxpOm7+VOf6Gam6Ez8nhFzVc2nkNhH8Aeskdtw5jdFBI+DHL/R7C27GLw0Bv9YF7DIE3EYjxzo0hQhp2t3tD5Cye3LYz5DDlUWo26dRD7TYG+w5XM3vrzuOwcPwNvOJId0khVeTSDyAZA6KlZsk11wAvkxfNUTA1+MCbMAWcptEYxwX6uAXw3oKywRECfwz6Hya2MqhPEVQbsJ2w22dBIX7vXEKGkHJ7A74gyeQBeGYsIC7I5jDSyzkgxsMH+RNtUjn2kSqtNApY7Mh+zf09rf4nWGmPprhQRP0Bybxqhxeza1DMbE7aNimPmiY5rruZjIIoX3qrmmwLt1H2xBAhw6uGpaT3LPk1mUmsH5PDJ3TsC6mkbMvMTwU8QdO4HUGqkApjB38SzDqyMN5WX+g5zhkA8aVRKvL8pNnrrDdHiE0b3oQbzsMu/X2wP16zDggkC4zw3MvXffR7H6SFSXZPToIEZbtRHkSIqcvR/FHyq0/4c8GiiyZjxvwkincQijeuZsb8l3dzQ9hZfMk3vMQlgb56PmAZRIfOo6jOXyC0ijouSOHu/hNaeT0ky4DhPkqNOBqNOMastO1hnHZKf5vlD6BDtt5Vf5CqvwVfzNU2UQjB1rnz+Ee7juBHUWV55j/OHKFZfIJFNdFCrDUdAiUlnlxf3e7eH03ys1aI+xqOKLPBvPBXig2eTldbgvfSgyWdYYxapv9AQrRBwxnljK1EBPV+zwTqyM1uDd2Bp6rN0EqNyfwec79sJWk1E/hUapZR/qaG2wPw+m54yjsDbZj+Ap/rLobXzsKx9148hi+m8MPLHklZ/q5RS9CG9CGdrRSFLXo4I/AdpoMbBfg1NPRm//BIaDeiWX6byX9aO40r8OldEI5nU5aU05qmyYl350m3coo7DMpBDxBnqBNzTDrKsOxTqNul1bDMPnplI75WZzWq6ONpq1MYFVMNO4WscXG3VlsiX63lDWwFewcvUzb2Eo0slVbGij2ouw8B/8u8ihbvaWBrWFr2To0/BdQSwMEFAAACAgAAABBAGRe7snJCwAAkhoAACMAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvcGllcy5jbGFzc7VYCXhcVRX+b2Z5ycxrmqYNdELTpmnaTrZOF0iahbRpktKshSZNharwMnlJhszGmzexZVEUBKkLioIVxQWVKKKClDRJtYIim6jwuaMiguKG+8bSEM+5M81kJpPFfp9Nv5l77zv33Hv+/2xvnnh94iSAKtHgQAYsCqwqbLAL5FyuDWsevxYc8OztvVz3mgL2Ol/QZ9YLWNwlPQoyBZZJoajp83u6DV3v0MIOKLBkwQlVwRIV2VgqUNCnD3u84QE96DF0LRLxDQQDetD0NIbCPj0i4PTrWp9utPsiJs2WtieUksJaVrZMRS5ryjJ0r+4b1o2IEyuQp+AsFWdjpcCKxJ7GkN9P1/WFggKZPlM3NDNkCJzlLpmhuCW+XutEPs5RsEpFAVYL5M4WEVAGtUinfsiUhl/COwpVrEWRgDUol1ec1j0DrloFxQIrE6aH/ZpXl3Z3hIZ1BRsElidOazAM7TAj4MB6BnAdSlSUoozO6DdCAQF3ezpVXUEtHBkMmcUXaobpY6MJrwpsUuBRsRlbBDYsbhthZehhv8+rEQUZB1sc2IZzFZynopKcI060NK8laOoDOsMyrPmj+t5+xrZlJgBxCcK2GjUKalXU4XyB7IS1bCihqfX1CeS5Z2NXcomDENjBJuwkUpKo471S9S4VjWiSThEgRBv8fgGXuz2dJ9QybdXYreICZlnxRZoDYfMwr7WoaGUtdroMqVDQTpiFjAGPFta8g7pnSOsf0jzeUCAQCnq6yWO905gx0p0q9uJCAZvJj+iuM4zpMg1fcEASsk9FF7rpruEE4IJAbkMPx9sBxnD2zpaSHr7ixSouwUHCa0A3Ga+WNN7GfL1JxZtxKXt90OxhbqTD0ilOaMxBr0C7u31xttWmIt6SusApoG9WCujSyYO9sDgxgEEFPhWXY0hgSVJME9pD+uEutmZZEre0RNQGOLKDSZuk2jaEGe0rUgMujhZvrGFjLQ5EMazgLSoO4bBAftoQiBrDOj20S+LI6TvTQeP3kWzEo/UFfEFPA3/WzuFg6TyUzLhawLOAWgl8kx7xGr4w63LgKrxVxdvY9R3T/hJR8HaB0sWx1xLsD7Ga61Rcz3hZg1pAd+Ba3MB+eCmT8y52qpvI19OFX7ps9m6BcxewZPr8fTPSvANH8F4V72NzsinIiKp98UzDue797P8fmCdye/jeH1TxIVZg8UUMBbcJrJoLiM5QH1l6K46q+AgHQ4avj6n4qIqPcRKyx5IF6/y4ik/gk7QUKz8CheRV86mVnN6p4tNcH21e2mawcTtyqYDepWIEn6NlLRz2k1utSfLr/mhQWuPZHR/UMgV3q/gC7qGKR2eEo6be0t/QGyHEBBrTkDKvurQZoQ035ELgyyruxX0CZwe0Ib0xFPRq5gGfOUijiKkFueRS/m5JE1C51BHcpeBYUpDv0SKDss7fHwvy4yrGME4oympAylYmWT6DSUbvhIqvMivWiO9KIuEkvq7gQa4xDyV1HE2haK9f51zXNPNesWW6lwXfZLwfFlibHuddviSkH1HxKB4jdgK6MUB6D8yJ70KIz1CcBvNcWPGEim/jSS4oXq8eJjJ3ulM6mpRp6xwWMEHRgKyjA/iuiu/hKSpd/SGjmdxToMi9wLaSHvuOpyD/MdI/UPFD/Ii6rT6JYqJANDnwE/xUwTMqfoafn67T0qwOzaSTrOQNZIeVyJCyz6r4JZ6jvQHtEGHqboqvP8/rL/BKa2tJqwO/wYsKfsvs/i5Ja3soOEDNj7t1JoK8KC39g4o/4iXSTiEhsH1RTKWhgu7b1d1MlVlQcV9y2tnjVmd1UXLSzKhB493JdNTNjoPkApVGoJ7+BFrmVnS6I0opEulEYrqsjZRvuBf2BfXOaKBXN7o1GRFVc6XJ9nmbbFK5pMvUvEN0MalJ4d6wK72yurStJnetdLeFD7LSMjUGPf97PeVoWEi/glMCxYvRTNWz+RCHYKx6TglsTBzlpTwYNQxW3HxI90ZZaFpaEUJgdTI3hhENm3rftIzA6BkZWLfoBuxMiu2iCBo+0yYwvb+mdobppUp6Ups9ZltgT+ramQegjd7XuALlultnn1M1a3HuAE0kJFab7dcCvX1asdRevFWgeaGEvnDkSzjUuGJqioopGte70+yb1Vcmb9sssC7Ni0NqT02h0BWKGl59t4+TiDPmCptYiOrurlDIjJiGFu7QzcFQX2SpXSx3iBUiTxFnqeJsQe/XRYkjfMHh0JDuaZeXoB1av+al12TqeZyBmbMnZ94rvil2wB4t2OcnKNtDoaFouHYuvmdv7D4c1s/sYezI+feWzH7aqPn9XT5Tr83BTYTKOfR2IVapYonIzhHZtLDGIQrFWkUUUYsl1lFemqUhZlGs69p9Gpqj/39o4uIH56+VqWZmivVUeEWNINs2srFuVTiFmkP/8RKtlVMjISpUsUmWf2ozcsTmlBod79Fmr6Rp5HIERdPGxVX4Hjr+XL7SearIEo4cUZXy7jJvpLUEg7rR6KdsqEcUsg+r5vtZhBqE6RyoCHprWL8ouhSxI6lspBOlvjAmjC30pppBvZkF+fgT/kyN+l9oloGnkcs/m9H8r3L+N5rnzpj/HVk0tsFOn/+glVrSIOj7nNLjEKUnoFx8HFkPwJEY5txHjwX+SZ/ZJAysoTZ1HalcT6t1+BcpJUViIynNoqf3lI1juUBH+Thcgl6i7qDBGoEHsa7zBNaTyo011opjcB9DeY3NZTtZabdUKnlKnv1OFLhsecqmykyXNS9zDFvHsT0DB65XxMjU8xWjqGdxl3UcDbTqso2jmdXbR6aOuqw83UPLdOu2i2PaO2JfFx3HfnputYzjDRl0i22jeKPLNorLRqYuK71XQsKWlVKTC5QQmKVkWxn2oxwHUQEdm2DAg6uxmd4YtuBubMW/SbIatlNQFORPkWCmAqeCFTRTsE5BtYL/UAeAl1F4CqtoPoUqZMRkaGuMh5cJrFfwKgHK4L1I4C2h76oT8BJEegeB2C8wDr9AZ0UcyYKKOJJtNdZyl3UUoXEYZPTI1HMn4KRtkc7S8jGY47hSoMbKUMl9L/BIbryKIRzFNTEJu8selzjJIylxbY3CELLUO1zKKN5J8NVklrkyx3Ejw3ekJsuV9cjUY66sUbwnQcEYUyvXjuPmGgfvvCV2iNPljB9SxCN5yK01qsvhUkfxYcny7dKGZ3jTHY/C4XKM41P0Rh+bKhkjcMoxiVc6K1yZfMxn8pwuhySxfmTKVZHgcRdy6HM7MomhKtRgBzm4Rl56Hc7Hbainl+8d9MK5E4+gAa9hl3CgURSiSXjIlK3YLc7DBZLf/VAnmdEAkfoqiiaxXPKXP4m1Cq6iwetoVXCtgjYFRybpssw6SbqznReIKSyHTcFrCgakBt4I4joDk6TaTt+vi7gfiAya1aE3FkR0NQsU+jbKY+jZ2LElerU8kuixB1faS4/BUUYuMIHPgvzk8xZ6EqCFL+bZJ/AlXoq5xkNMPtF0OwppS04BIT6Br0xvqebHHDn3TUNYROAB7ViLDmxAJ8G4l0DpQCsuRDcuwhXYJyFSYTnFrk9WN2yIW8O5JFtY49YU0Ixzi40ve+90FrHLxZ74Fhst24US3/IsPeXjbzmB+8mjH+jkS49jlGNheZJX75/26uoYTMkuvW3apSVeSkWeQqYvZcEJgRtDY/jaBL7BOHzLyjg9PjI1Ek95NVY+tMJlXTOBx1niOxlwWRM+lk93BC6le15G2UGDSfRdAy9uxqAEJh/WSayU5JO/rI65xiuoZgeI2ZyZ4+AqFE/BR0kTZ5/epdX204ZkcsRJQ7bzKGFI1kr7CjxdmpclQ0fG5MlRfJ/WyKQfD43hF9UUjw+XuayOwiMr7aGbx/CrMfx6HL+3zCSZf2oA+sjddLShn6wYiJOaMQnVIlmtp1tS+Y7fspB2Mm+Z8SyeyudFJE2dzWxpmdBSpTupT1gqscgRy+h7M2wil9ZcIl8UiNUQojg+3yBK5KhUlAmPHG0R20Sl2C6tyECFqBa1BFWdqBc74fovUEsDBBQAAAgIAAAAQQDv5/68+AQAANILAAAiAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9NYXJrcy5jbGFzc51Wa1MTVxh+TkiyEBYJkdLGCyIGDUkwWG1rCVIRFdCgtaFY6fWQHMLCZjfdbFB6s/f/0F/g13bGy6AznX7rTKe/oj+j09t7NosJSQypk9k9m3Pe93ne9znvufz2z+OfAbyG7wPwoEOBV4UPfobgOt/kSZ0b+eT1lXWRtRn8k5qh2VMMHdHRpS50oktBQEU3VIZDObGZzBbzwkhagpdKWt4oCMNOLnBro8SgrJtly+A6w0i6alm0zE2tpJlG0h1OXqm0KYm+T0UvguRbInYyYgilq0FlbEsz8ikFIYY+p7tsa3py0RJigRcD6ENHAC9gQMGLEuclhmNtEJNVtJFkNF0lIPBUiBQ7oOIgDpEoPJsVRVJnPFpnVeu1WjacHJIXtBnTKJULwkp1YxBHFAypOIphhp5d3pT2qmld4tk1huHoHkijSwoiu2SY46U1R4Zj6AiB4YSMNspwLZpuNVGp/5mCVDimIo4Eg++2pdmCIdJEwHrYpW6cRFLBuIpTeJmhvzo+Y+r6znx3EqDFbdNiGIjWxjLv9pOGZ/CKgldVquCzVCCNJiTkGi9dE3dsp26XpceEihQmGbyG092/g11T7VRYU7sWQSUTOWfnVUzjAqEVy+R8Ntro29jThEBqd1HFJVwmqLwgqKvPVG53Mbaq4+liUddEjsKf26PiXcsAZuVKmcVVFWkskChZs7hFFRNtj6iLXK+reBM3SOkCN3he5Bh6ayYrI2yapwwWFbytYgk3d9V6Rmbu57nctE6rL1xb6tVSSI0uM0xE29o6mii2RFnNmDkh49IMca1cWBHWIl/RqaeDS96+aP0aZ+jK0Nrgdtkiq7n68cmWRU5JNTGYop8kzJFAoYbdgoK8Ed2TJN5Un2eQSUy/JQrmpmghLRn1ZGye3SBGV5Sx5rZNaaS/qvPCSo5HKLXIKWemdifXUqy6WJ5i6XpknGG+Dax26lRCBzLUmRWXNZljwNnxTko0WugXTNMu2RYvLgh7zcyVev0wAjBRVPCxCgt0hg1XiTVj09wQybQTKXnwVZ6lvYaWTXeh9t/vtSvadaoQzHEjp4tSJG2aG+VnC9TouLhVFM83WKFs7TvaODpDE5GhjTgVRFluC21td0uk3+0AHeJ3VKxBC+KTalU8x9T1KvhMon2uYhX5IO4yxFsfM/VFNW8YwprR6cATJQVf0z2krYlR8C3DYGtTWmMVYzrLOukSBXpC8lZEXyF5haHWT2ewD+/Q+xb9Oy2vWtT2xh6BxeIPoMQSD9DzE3UxLDtuXnrvp3c/uuic2IcBGnkX75GjBDhPrSQaeoK+W4+wPx27Txj30fMQ/fHHCAPbOOxB/MeniPscwjAFeICOsIN43wnzAxr9EB+5qJfJRloNP8ExQh1ZiMcSj3HcBduhSDzEaH2kRwh3iOI8TleZEy42J4sVZF3sMiH7qD33FHsbY3QfGdvGaYYfcJA+Xmf4BecmvImwl23jjQ7cvPfvH/W0nhraGNHGMY4EJjGGnJOm529QtQwqOPMnhVQJRQQ9sm5c9WUofmpTNdAzE96w91f0PMEsRTd/D51h70NcmfCFffedIN/y4GY8EfZV4qoGMuBkdZSIhxGh29Y4vScw4gSjwvMXDiuYvUhPMCAXghvCiKt0TyyeIPwqaEVUWS10wySTdYdoA7pD5UGB+mxsYsv9+hRf4EsaC5DHV/gG3yH8H1BLAwQUAAAICAAAAEEAzF6sNXENAABVIAAAIgAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUmF0ZXMuY2xhc3O1WXlgFOUV/71kd2ez+YAQDlkQCBAg2VygnFmQhBwkYZMIgSDxwMnuJFmyF7OzSKzaau/btrYKvbWWHtailTUJrdrLWmvtaVt7196Xvau1In3f7OTa7CaBtn+Qne+b9973jt87vuHxl4YfArCZbnIhB7kKbAJ2OAgFh9WjalVIjfRWtXcf1vwGwbEtGAkalxFyS0o78+FEngKXQD4EYZZJnjCCoapWNUbIifYQ5paU+ibse/MwG3MUFAjMRSHh4oB2tMof69UiVbqmxuPB3khYixhVe1VDixNcITVudPSpulzMySBqvsACLCTY1UA4GCGs8UX13io1pvr7tKp+tadfrfKHgiwxXmVSVNXKvybrIgE3FjNrWNX7WfwyXxZdWuV7r4KLmSYLSV000hPsjedhGZYrKBJYgZWESybrEg2HoxH+keQW114tHk3ofq1430BMYx/v3Nu+u2EvYUMGU6Zj97qwBMUygKsJV5fMzBkXck5pp3ThWoESlBKUbj3ar+nsxKJsTrQ85HWijLAipKkBTa/UtVgo6FeNYDRSafTpUcMIaYFKnWPvRAVhVU80FIpeNw1hFWHkfaUaMpg6FO2tDAT1eGUwWhlWj1V2DzCYKmP8Jq6xTYF8rMclCi6VyN1AmD0GK18wzjBvKvGlY987k53xWJeSvPKgTfKUzYRNMxI6SYR081aBang5G2J6lK0wgjIbCtIpFWznhBvb3KdrWodmuLANufmoQa2CnQJ1qCcUzwQXnHABLe7Xg91aXSgRZ8cStnA+T8NbP5GHYZMIGYzLRuxS0CTQjBbG9oUI4VSNRAPS9rUZ1UiBdrdcNCaMhC6zwYdWBW0C7bic8TQDHq5tvRofNX+kco2PjgLOy/ljLq5jfPI+ozIfe7BPYD86Cc4gq6waUfbXwgn1r9naZ1xcgYMKugSuxFWEwskknFN9arxNO2aYxbZLclwjcEiaYYvwtgKVq2c2g9rYTy5cC79AAJpUKdBh6MFIb7phqV1WqBd9CoICh9E/oZZ3SGfkqoEAYUEGBJd2yYoTFoggyppxygdkeHyZfORN7wUKjkxCLO+7EJOIXY99ChIT+lBKWxeuwzEFAzKq1xNWT4OlVOUh1JRMtntaNKeYGyKGPsBougE3KrhJ4OV4BcEzc1au6qniSfBOn0HjGItTzx0mM9eCW/BKBa8SeDVeQ9h8gXI4kvUH22pbm+sOpXrNobr2tsbmXYStF6yaBNDrBF6PN0hbDcZBmLBkAvpTu9Lz/OMt5JnjTQJvxlsYNlyeGWW+afvV+GiMF92TiJgIq7pc1wKyT0iFbsXbFLxd4B24jXBRFj04NdTIQKtq+Pu4LZVMLVOmoRPvErgdd3BSxBKGrIjnUdbHb7lg4ITAu/EezvVgJKAda+eByVbSXNosX71P4P34ACEvnuiOW6m7gF9OxrCkvlPgLpm4Du1IQg3FJVLvFviwTH1bRA1rhSB8ROCj+Bi7Iqz2a+xJNulA0Ojjp7ihso95eMqYIRkPvEfgE7iXWxLz6kZcCkorECP8XVKZUwL3SWXsR9VQQpM97VMCD+A0QcgJb5/V0gnU4sKDGFQwJDCMM4SlWeeJmNkG7XpqUiwsaUkvLzJYd7r4rIcEHsYjHLG4LGarSrLPKFKmtyU1235O4POyOivBeEM4ZgzIvS8KPIovsZ9NO/jYRRMgPq7WufBlPK7gKwJP4KvsmkxEzJ9rNlrP1AVzYgv62sjEYm77orIgPolvCHwT32K8hHijU2pnNg5251P4joLvCnxPTunZ5u3W1Aycq4ZCCr4/oSo3qfE+syo/jVzpzR/JYi8K+bLwE4Gf4mfsDdXv12Ls2huzutac571pAUpbtrRM/T5jxu8MSgAnwppuxvvnAr/ALzloPVG9QZVJvTJjUo9jK+2UPvq1bH2/kThKP7VTdrjfCfxevrZfp3N3l9Xuj3Kuezb9isPtkktbLv4sXfMXcwb/LzwyE4v/JvB3qYejXxswx72n8E+B5/A8b+laOHqUgeDOhi8T6C8I/FsWj3yejQ01GInv1kywn5UN9qW0sjBVQZvN6UxEOVx0uCswnHbNsKJ70zyYIZPJJsguy67g8axdr9d6VB4JXaSQU6E8QS7KH0GtqVRzxNB65ciqmKkqa+vaacqbxcKGPEmzpES2Z95oWRnNNvN9gaC5xPdXpxHtGK3OLRknKyfNF7RAqq7Ia4rq52pso4sYILSIsDMdb1l1zIqCQthpsaAldLG8B8diIZ43lpdk5Gq0Hky1lglaTkU85vPQyL1Ma+6p7Y5zbAh1WZtaFnEZ4FAIB63klkOr0pqkZdUMW81sWi1oDa1lNPtDajDMqKrNJO18JocuFuZrqK2Xt+zCybJ4/h1pilYhdTa2+3ztByS9vb65Y3cH19kOTmQ1dWMoTruKbZss8zKvvNBPiPS2DNBLh5pka5rpNX7KzxddpXwzsdXxvUB+SAlGtLZEuFvT96ndsu3O6jBUfz8rZa1dDcdkRZc9SqFNnDpjmnOR8Cd0XUpuOKb5E5JolFqhLYRlE+3S9UTM0AKjNHLQK83uivMKqOmgmy+symSM0gwUyxhbR+pTBd9G0ttBFjDMCanh7oBanCrRxRsIXZkrwRSFYYZmy8gL6ziegIovJVw/zVnTteL/mS6XjH1tmUr4TKpHmuT15qQ3ZTGVrYaxbzHJllW8ziwv51FMMk28nD+pa1Fj0Ewms9VXSkK+ze6MRg0e6NVYq2b0RQPxOQ7a7SIftSrUJqid+IK/ckxmMHI02q9V+UwVmUPtUf1GVN4o88PjV0+MN9ViSh3QpEYCIS1e7ItG+xPTOHcCo/md74Jepo6cmrd08ts6Hj47eLryFqCfvdIhi/8+QQ3UWIB7eeOAi66ggwp1ya5yJZfdSRJSFqXuNo0jrrnj/+8ai/zKqeekdDOddDUhh7YX0KG04ST7PbJzjkKqdEy3oB1UU0ABwrYL7ocpeT1SXq+g7XQZezkoV4cF1dLOAgplnpoyZV8BXmLuqOSOCaqj+gKqd5K8U7BgTs3mSETT6/i2F9e4pxwlVJzXZ2duXqnv42L8dweF5AegGYVXoRsmtKZMpHIuMImxni86OQDysJhKqBREHl7lwMPrsnHrcl6Xj1tXolD+hwQ/F8pP4+avG4vN32p4ma5C0lEl0/L91+SZy+9G9qsg+Kpup3W8s5537oIdNv6t8TwI8gxCOY1ZnrLTmOcpP42LPGew5GDZ/Vj6IFadxhrP0uOYU+gpLC+sHMS6k3DJ50FsPI0t95nSL+G/y6Dw39UsdSVfYNagAGtZ4xIUs7Y74KFL+W0Fcs5hI2wKZiuoUfAUX8z5+RwcE/ZyzOf1bAJfCDnOUuGbeCUVbjmDbQcfxGU+zwOYN4QdhCQaktj9CPYMgeen1vIhHCAcxxJ+4Dx4BNe2lVUk0T2EnhwcOHnuGWZcU5ZE6NSo6rP5YgV2sRNVqMU6U1UO01kUKehVcMULKKINvOdg+o202XLpVv7HlxL+K/V7jGU4+ffIGcRYP72Nj9kyBA59tc1ts3TaL59MpYxqe5nbnsTRaofb8Shmux1JvOx+3Hw3FNtJ2HI3KQuUE1jENryWr1mOYbwRGMJbc1jIrAq3nYbwzlxpzcmKU2kR2MhqbGKfb2YHbkETtiLECInCa5q1AspZzFPgZLPOokKBoeCG3Bp6EUvoeeS9wKJS1lXDJcdjCy5xtk76aLvHU7A9ieO2a5N4b6unPIkPnmDMsDs/NIyT4Fh8/DjcvPwk2yR/JMVxy6Z7RjUtNEO5A7NQw0ipxTbUmNoJ2F7EalZqLqvER3vZUyn37mIOybOiiP16/20nML+sKIkkL2YN4dM5OIE8j9z5zBggXWaiNaIIu0zhNuQsto+PIyfEw6MHPM70Lv693pSbitlnZcyUopOYJ1dfIAzisUfwZBJf32znky9K4tvVyhk8zfH+QbXTCnx1nieJH3rcitu20F7kdrrzhvFjGbxnOMuZye1M4lcSg+68JH7rKTqN+z1uG6ffmOaVnEDAbg6nj5OoFevQxmFsx05cjqvQBQ1XcmZcxVG5GgO4xrSOrX0RCziw7bY0G5/Ds1YO3c4+kFHcbynv8+Tx6WUjhg7iD6csI1pNG8rKh/GnMdXXlEuFmZVR+VeZd/+w5JjLMRyuNBOhm//6OcIBrlIa7/XgUgS5Uh1mTPabKjvBsFvMKmdIrm0FObJvWPBr4rd2/l1VVjGEf+WY2V3BXpPLF3M4hr1JnEulRHr8e/noPvO4XNBKlsrdzZJ6K0sV/BvwuF1l7jw2f4hycy1p1fnu/EJPOW+TY8UgCeuVDP4gzRmieXwWU1QutI9bctDzhmmh5TIZe3f+mFpkqrWYTwX2cC3fy/nZwcjehwO4gn11sMAlu6OlXQsrbCK+4lEs95QNk5vF0lJTv/KKYVohT5ElbcziVB3bz2ydjPoDI1YXsVzum5bcInYLSe9bhfTUqGYOc7+TqXk0sqiXMbV0o6PMM0jF96TRbmVg7TKPb6Jm2U2gEOtNe2gv7adOpr3KXF9D15LfetJGn/qo33wKU4SOmNQ6GaaHcrGMEnRdjRu34AY6VuOmAXoZ3Qj3fwBQSwMEFAAACAgAAABBAEgwoe1kDAAAzR8AACoAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JlYXNzaWdubWVudHMuY2xhc3O9WXlgHGUV/71kN9NshjZNm5ZN6ZWGdnN121J6ZEOvpKVLkzQkbUpbC042k2Sazc52ZrYHKKioeKKiqK2ogGhVPFoJadIi4IEHFlFBvLWKKF4o3hZKfd/sZO80aUH/yM433/He+97v9973vsmjLx1/EMBy2uFBHvIluGS4UUAo3q3sVfxhJdLj39y5Ww1ZhIJ6LaJZqwj5vsqOQkxAoQSPjCLIhIouda8/FO1RI35DVUxT64n0qxHL35byYhLcSle/FiHMb9KNHr8SVUK9qr9P6e5T/KGwJub47Rn+teI3UISJmCShWMZklLCS8SwilIU102pVDEuzND2SYUGDr3Is3U2jLm9TzVjYCngwFaUSpsmYjosJq1+mPMJFRrqRC3Iaqff36xH/JvGyIWbFDJUNKcMMCZfImIlZhHnjWMPo9aisciqryIQ4IGEOG2N3xywt7G9Woh6UY56EChmXYj5hcnJNMGKpPapBkPYq4Zi6uZswzRdMlerMYBh9qJRQJaMaNYSJSQXCNYQ8nddW+LLtcYQlptqEWCjDj0WESV2qGTK0TrVJ72nUDHZbiy9lfoMeDrMMdnlgTMQb0yUlYF6CyyQslXE5lhGWXogQghw3MyosYRsn+1I3xQ7mPc3GCoHgSo6L0Z2QjlNgBApbzEbF7LWxqkN+IVZhtYQ1MtZiHeGSZGBGw0pItaOyPaJEzV6drZM6Db1PFc4rzva1D40y1mMDYYJmqYZi6YbAOHUDQaefZ29EUMJVMjahiVCSPYWV9Spmi7rfsjPIDrGiRcZmwVxXhLslXM0cPpe9FetsawvRinYZW7CVuaN1ESgourbJuEZs2d2lmX2mcOsOGTvxKlYXjbHSFTmcO053X0u4OJdhzfpe1YNdeLUMBZ2cIkN6VFPZmyW+LO6KSOqSoaJb+DNidYiosV3B1u9CrwwNu3lDlk7wNZ3TDYlsEihEGP0SIjJ0RJk/41vGBhhqNKyFFDY1b2dQQG3IMIVpLlO73t5TTMZe7BPYKP1sZ9U5ctIW3nUoaZSHz4YDMq7HDYy5o4iwwzfe9cHxamqLy2aFYbxWxo24ic0V6PODU5G9r9eL0HoDoTQ9NyWgfSNh7jm91sjyCnEz3izjFryFJUcVq5cRThHWbhlapCcgYHybjLcLGF3dht7vwTtxq4R3yXg33jNyptqMWGsYygF2foG6J6aEuSH5dgZ3Bit3SHgvYfkYqaZF3ZfzQBGw3S6o0OnBbfiAOMo/SJjiy6RiZYcHh/AhCXeIlPzhtHDdbGcqJcwkHCMjj8y08f6ojDtxF6Eo1KvrpiqcZodBRrKr7BBx+TEZ94gsIWnm+v6odUD0fUKYskwk+E/K+BQ+TZihhDl1jHaQt2eJHrOmGF1cIuN/Bp+V8DkZnxcZf83LFcj42mejKeEoofa8SO3BfRiQcL+MQRzjyB7fYs5+lujIPOAdhgqhwzKOi0AvjI4s8uAIHhBk+SJhui97VTAoYJuIh2Q8jC8xoWxgHDsTp++mCwMkXUwCiK8IIL7KSftCZQhOfU0A+XXO3WnZOKUykPBNQmA016qGoRum35Heoltr9ypaWOkMq+v3h9Ro3HUT8C0ZJ/GYKG73KZolMmVuZSmObQgzV+xgeByNEr6TVnW1q5YIz+/JeAJPslhVhEjmwZsIPglP5WRq2hZa9FR2BiOtht5jqKaZ2IeA94cyfoQfpxRWDeGYaYkKb8XYRXNj+poEjj/FzyT8XMYvRKU83hIqTQh7IKJ3iRj6JbM6l2eLcEp48ddc7YzmhxaWIOE3WVWT7etnkO/B0/idKCm6BaJ/EJXEH0X6CmZWayV8W3pOxp/xFw5uJSTcRwinIs4iA5mv5zIrkBU2yffuWMTeoX+d1sDlY6zfrqZn468y/oa/cwLt1o31LJZQ7htjWTzz/lPGv/BvNr1PPdAu7gHp9agwVnDytIwX8CLnCEO1FC2yNszHgXe06pqvji/hrMSlLhHlEWaNchdkU7q1HvvQ28+nkGmfMOO55vCpSC6+FSXVh/RIKGYYQur6/WooJgxJxiTlU4FMEk3gOocvOw1KzFRFZktNiFt6DX2fCOWAhzxUJJEs00U0kdmfEaUEj2YGI6alREKqKCNyHIo7PFRMkyUqkWmKODgWjXUjtBNVY/JiwL5z6qRgpFs3S0BUyiSjaYQbX0luZef2sdn2OF0sk1e4ZgK7XdDB9NAMukSimTLNEsd41RjbbUtuTZS+ZhxWIXmOTHOF5Hyli8v4ylx0yPFZoLKD66sG3h6j1aRF1JZYf6dqbBFoioIzFonwzhi3BCNMiXzMy/SbqWHEopbalZjEbG9nqirxW/KezHta/Xir17H2kLNgCKziG901WemmPhuwMb9eZHLLFu1m/hoc7quzasFz3jQCmemPD6p2Swn1cdvx9wOZEutzShQ3JbbkvLS9HJdnZZFUV3boWhcbIxyz1XdhOkeuHtkArbL5WRAS+SKcUQKLgBWj9Rmd495pXPioqZjH2nKPja5hLB8JoTe80kIza6H66pSeREg62ieFlf7OLqUi7tKKxYTb/rdJ8fxjLIeZiwgD/3czLygjpeRneyOedj1mhNQNmojvkrR7zUJhBN9k1+m6ZVqGEm1WrV69y5xUQKs9tIbWSrROpgZq5Iokaa8W2av3qf4m2z+8QulWQpZucFFb1J/6djL1cHUWxRVsVCJdYdWsaNL1vlhOX4yycMuBqHphg3GV515bmT3aoITD7ZqlBoppg/iSO65vTh3sv41ceVJQpuW0opg2Ea7McRO7EGKy6GYhukWmlVRXTK2EbeP+FHO+1JGDkYhq2CEtPoMVxD/Y8dGackN1iY8DEvHsS8eFtkTXpB3euaayqvhkLOb6PY+LdGau+NcEt4q47aZyrqnm8VsVj4pxT9UxUFX1/ZCOitlUwb8Tkc+/M+HCLBRytUx0KZYh315XzVKIn1OqBiAN4yLie/mUQXgfxuwjCQEF9pR5NN9u53EhuoAquZ1HVTzCdwpH2CrHiPlC2IwhzB3CgmHU5rHMxeJ1GMvz+K5dllv+ghzy2Tyqodq4fHqCL/NF/AyeQN32Y6hvqRnAFcNoINS5vK5hXEk4iPmi1Uysp7XOXet1D6CNVYtnxzC252Pb4bNPOevrXCMNd3VcTIG3wBHziGjZYnbVSV5pENfFZ0zwTnBmRETLnlE+iNCyQq80gJ4B9JUWLlzmqS31JDfsG8YeJsg9WOF1CVGWGNyfPsVeXVo4iNcM43Wi5+YBvGnE4FvF6FtZ9oiOIbzjEGZ73ba0E7htu2i87xjeP4SDI4uWV3ldg/iI1z2Mu4W90hA+fkQgI3oOC1DuPWI7WUCwDsX8W8ssW4g18COIRWhj1kWxBLfjMtyNpRjG5XiOmfM8lpOEFQzJSoasjmoQoDrU00KWsAiFZzBFwmwJG0+j5iV47bZ4PYO5EnZx4wXsOY2801jMv1NygO6HR3xldZhdyaALUk0+gSPbqwbxBf4bmnEMJzL5s4an3Ym7HC5e5XBxbrW9/UMoE1vnlwfFzr88jEc4lL4xhEePJnwQj5P1HCMbMIcxFvvJB83JYeIi1ryYlji8nMEmStx/3KFTM6v5NqGl1mHKzFqHKPfVuWq8riF8dwSjU8KomhE44kZ9n42KR+MPRDT+xI6WU8P4VYrEthGJT6dw+ASe4cZv6wps4J8dxO+rvQXMOPdx/AmM3vN5END/gyst5vZ/8rCtyutmhhw+e2/SCUvs5LKJidDE7WYmQgti2Iwb0YpbcDXuYFrchW04wnE/iO0sdoftqOlwnRH/1YwDX/4iFtqNbTmcdxl7+CQtdYBqZfCE3+dV2Vtsqna2WFrtbLGsuWYIZ9hZzyat9NjYXotyXGdrL0Lei5BsjWU5NF7OC07iMUfjQV7sFv8ejmtsrnE0VtaMaGyptTViap2rmn1J7kEqPAT25UOHzz55lA0u4zRaTvmONbNs9EPcq3J/L1vVjQr0cNhoHC67bQsr4IpbeJanuSScksjDbxK/8Z0+/zSKORpymL6s2CPOTicYFvJoAT+nMXA0qaq6ptbrOk5THXSTKT8eEW28lg9HZ63GbhZ21jHqwzQ9j2PCddRbMEhlBzGt2uuuYc5wWhqm2cyMwyitTXSJjCr4mvR/CR8mQDvEt6UF2IqV6LB36Ua+XDaZ/Rywp9bTFcJYbq3ivvV0JV3ltJpoM13NY+UsqBWrqA1ehPnZzs+b+bkFXtpK22g7vP8FUEsDBBQAAAgIAAAAQQBkm943tQgAANwTAAAuAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9UaHJvdHRsZWRSZXBsaWNhcy5jbGFzc7VYCXRUVxn+bpZ5k8kDpgOlvAoFQgqTjQGKUDOEJoSkpA6EkhiEWvVl5iUZ8ua94c2bAHWh7vu+tLgvVVyqlloCSZRSq1Vr3W3d12rrvnuOR1vrd98MWWYmAerx5Jw3d/nX7//vf/+b+/8zfgbAZvwjgDKUK6hQUQmfQPCAPqJHTN0ajHT3HzDiroBvS9JKulsFysN1fVXwo0pBQEU1VIFwwhiJxNODhhVxDD2TSQ5aKcNyI71Dju26ppHYY6TNZFzPCFSmdGeYv1fEZuHZKfejCuaTZhaSdtsaSA5mqhDEJQpCKhZikcAG2xmM6Gk9PmREhvWBYT0St1Mp2+KPJM9z7TEydtaJG7W9R9IGzent3t3VLrAxdvHc0QDmYbFE7DKBG8MlJJhJmpuJ6IlU0oq0yW/0yejJ4a2puBxPYSBcO52ME8IVs0GYx4f2LcMVCparWIGVAstmJU8nDcqrNg09YTixZMbl7JJwXczLgqybNBmVdFQasUpFLa6kESapjITAggKiaqxBWEGdino0CMybsUs+42BWNyn+0nCsMMeidfsDaMJaBREV66TFS+fKEWaibpoKNtDWKS29jmH0GK40Y6OKp2ITdQ4bR7hU6BKXiNB6XC0j+DQBLTxts902TZqUtC2iX40otihoUbEV18zwyRPr0xOJNtOcQ8J+BW0zrNyhZ4aIRwCt8tRtL/LA22tHucywa1XsQJdABSEg4GtmU1IQiBAP9tNVxLBTWhiPG2nXy9KZVBc1na5iIGt5eiPbkky3TDZlOF7su1XsxvUCyoDtdDDLBWrC52Gr65Nh71HRi2fIoCboZajQUEk0D3tVPFMSVR5ykq4h85sQ+XGDimfhRvo5QDzsQ57OOZM9r/M5Kp4rQ+9zjJQ9Ysg496uIy6QpswekO4aKAQwKqIOG2+1sNwb0rEkcry6RvSXyuXjJj6TAlbmDttbJVUWJx1r3XKk8t5rxY5jRznl0XuJqpGApsKX1PGbzp8CTx1lg08UYPMkXlWIdFRlQhJ+IO7prOwKLZxykrvw6qUdwSMFhFUdwE2NYTMK8GNIzu4zDrneP7Jccz1fxAryQ+W15y4vCJWBTcPOMS6nHdZLWoMyIF6t4CV5KbtPz87rzluFccZzufE5YtLA2+PFyAVEvk+KVKl4lq5mfRdrVk1YmBIHXqHgtXkfNriE1t4UL+OfWMHkQdjtGQsbViEpNb1DxRryJmnIZ2TUgsLLk+Zlik1XzKMKS25Gft8mD1BDihX6LiltxjKdFT6fNIwLLwyUt6MwPvPP7ThXvwrtZ13ktpbMuLWjrzxA+gfZZU2gWcSXiGEI53qvifXi/wGUpfdhgNOjE3qQ7JMuBq1vy6plxuvLYzYrm9KUQKnCLzIrbVHwIH+bBPmAnLXlN1c9dNacLkSh8RMVH5bEvJwTyjihn4sY62rZ37OlhXhfz8FI4Z3+fbmbZWFR1dsdi3Xs9hqoeVh/dzTpc75xZ17bM5um5NCpBsJV/AtdeaMMxZ59V18cEbrcThrzJCdWubKrfcHr1fpMr83pcPT5MK/PzQMdheY0Qt4yCUyxOU5byYMSzjiMFdxw24llJNEmtYIzN3JQfXRbLgZNNs4GYpGGWxlkWWSEWmHqqP6HX5ipf7VUCh/+nW6sEwhdWIiQ2Bcaw11hVIjkL794ivvXn55Mlo4hv3VTlnqOulBC8n9Hq8VrIzqQM3eKiVnytZGJR3WbbbsZ19PROwx2yE5kFPnwxgC/hywruV/EVPMDbdEp+0hqxh41IzLOSHPqAHmddZ3GpTk2fPTDd2zxTTsEO3UqYRqY2ZtvD2ZLRmYXRa4Wf1GZO5dy8dcW77Wwve3jpRYP42lTfdZ4btI/4fUP2JN9UMYHPBPFtgS2l6tmF5mAQDRT5kBT5XRX34HNBfL+gfZ4MehA/FFhdqrMuXqLQH0uhP1FxN84GcZYLPw/gF3hYwS9lif6VQG0RJjlVuardeS7Yt/7/g50nv2Fu1woD58ejrOGiRdC330hnf6viszgTxBl2dF2WZTjtJkuiwXL2R4Gmi3qasW5KIxX8hQ3dBbmv4G8zymApUl5ZOWJeOn5e4eDbRMPHcTsbjk9wVoYhzj85bX4AIfku5DgkH+PeGp9o3P+UN74DCseVOMHvnVxp4bicv1r9KXY3jSeh1E9g3r6GO7HgFC49iSUnuCnwaU9ghSTk93JUUcUSLOUOO22KlaIeoiiFvzc3jGLpzsb6u1AzhtVlOIaKE/XiJGq4ooyicdcE1u9rGgNL+Slsbq7QKhq9yRiay7B3Aq37TmFbc+UE2jnoaPaRbYlWMYrOpkatUvON4zqQdlcZpDytchR7PArfKPqkAzUnPEelxZt494Ov3UqsxELU0OJVnNUiQkBasBqd8oWCMEHciIN8Hd5EjqPYjLvI5Yd4DAsVUpzkzEeJozhNf8e9sfT3egIn+FuXc24Cy2jvvlHsl3blffUcG8WzPZIpKBfTJGALvy0I8hm5CtfQjNbpqoIBWTByURL7qErG8tF6reI09DEkynEW0WZfaCh04DTMMRwUaFY0ZQxZQcDvkaPnCdIcbfYTNP9pvKi5SqsKvWwMr5AR8R1/4kGtSvNp/nG8WsL5ekKv+UNDo3jzMSxqmKHmOHze7C3UEdACeR0tcpTXUU1Z1WN4qxRd06hVjOPtUug7PHbNr1WP4z1ygQR7jz9xd5Ok+MAkxRpSVJ3GB8dwvFzuR6ciuMFzu44g1TNGDYSrkW/YJubcWjazEdyGdbiXv/fxgDxM6kdwlRe9MPyPy3928Kkw8jiaFBzluGEbP4/Bx7V/o/VfKPsnlhNmloD8YVhBrTKi/nzu3TEZMJ+3vp7UrI7F1OtJ/bFC6nWkZoHOU69mCOVBm1/f0JhHg5G4vYCniTT3et5/Hl+QMpgi93Htq/g6vuWNvoMH8T1v9AP8CD/Fz8j3SH7+a/wOv/dOahkR+wP+1Krhz/gr/g7tv1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAsn8C7hsAAAAZAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UF0AAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQZYAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BvgAAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1B7QAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1BHwEAAGRldi9jcGdlbi9wcm92aXNpb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABwAAAAAAAAAAAAQAO1BUQEAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGgAAAAAAAAAAABAA7UGLAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAAAAAAAAABAA7UHDAQAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9QSwECFAMUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAAAAAAAAAAAApIH4AQAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3NQSwECFAMUAAAICAAAAEEAgvSOR8cAAADuAAAAHgAAAAAAAAAAAAAApIFKBAAAZGV2L2NwZ2VuL2NvbW1vbi9SZWZ1c2FsLmNsYXNzUEsBAhQDFAAACAgAAABBAKf5teDSBQAAIwsAAB4AAAAAAAAAAAAAAKSBTQUAAGRldi9jcGdlbi9jb21tb24vVHJvdWJsZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQC14IMZEQQAAIgHAAAeAAAAAAAAAAAAAACkgVsLAABkZXYvY3BnZW4vcGxhY2VtZW50L0dvYWwuY2xhc3NQSwECFAMUAAAICAAAAEEACwerdVMGAACLCgAAHgAAAAAAAAAAAAAApIGoDwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Ib3N0LmNsYXNzUEsBAhQDFAAACAgAAABBAFWX7UmvDwAAACEAACAAAAAAAAAAAAAAAKSBNxYAAGRldi9jcGdlbi9wbGFjZW1lbnQvTGF5b3V0LmNsYXNzUEsBAhQDFAAACAgAAABBAC76qhF1AwAAAAYAAB4AAAAAAAAAAAAAAKSBJCYAAGRldi9jcGdlbi9wbGFjZW1lbnQvTW92ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQD0CmticQgAALASAAAgAAAAAAAAAAAAAACkgdUpAABkZXYvY3BnZW4vcGxhY2VtZW50L1Jlc2l6ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQDJA0mqEAIAAEMDAAApAAAAAAAAAAAAAACkgYQyAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JEJyb2tlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdjp/OeQEAACQCAAAnAAAAAAAAAAAAAACkgds0AABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JERpc2suY2xhc3NQSwECFAMUAAAICAAAAEEAp4iy3o4CAACrBAAALAAAAAAAAAAAAAAApIGZNgAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRQYXJ0aXRpb24uY2xhc3NQSwECFAMUAAAICAAAAEEAxkCSXysDAAB2BQAAIgAAAAAAAAAAAAAApIFxOQAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBgbjOjww8AAC8lAAAgAAAAAAAAAAAAAACkgdw8AABkZXYvY3BnZW4vcGxhY2VtZW50L1N1cnZleS5jbGFzc1BLAQIUAxQAAAgIAAAAQQBUmK439AMAAGEHAAAiAAAAAAAAAAAAAACkgd1MAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNzUEsBAhQDFAAACAgAAABBANm2SnnQAAAA+QAAACkAAAAAAAAAAAAAAKSBEVEAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzUEsBAhQDFAAACAgAAABBAEI1nk6RAwAATQYAACkAAAAAAAAAAAAAAKSBKFIAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BcHBsaWVkLmNsYXNzUEsBAhQDFAAACAgAAABBAFhDx1OaEwAAISwAACkAAAAAAAAAAAAAAKSBAFYAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Kb3VybmFsLmNsYXNzUEsBAhQDFAAACAgAAABBAN/OEW47EgAA0ysAACoAAAAAAAAAAAAAAKSB4WkAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9LYWZrYUxvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsLq7AGAEAAIgBAAAsAAAAAAAAAAAAAACkgWR8AABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jayRDbGFpbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQBOwcnSZQYAAHwNAAAmAAAAAAAAAAAAAACkgcZ9AABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jay5jbGFzc1BLAQIUAxQAAAgIAAAAQQCNiPpPxwAAABYBAAAsAAAAAAAAAAAAAACkgW+EAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nJFJlYWRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQA74BMPGAEAABECAAAlAAAAAAAAAAAAAACkgYCFAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAJf/M+wKBAAARAoAACsAAAAAAAAAAAAAAKSB24YAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9NZW1vcnlMb2cuY2xhc3NQSwECFAMUAAAICAAAAEEAJIq8qB0BAACgAQAAKAAAAAAAAAAAAAAApIEuiwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9DbGllbnRJZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDGseNLOgEAAPQBAAA3AAAAAAAAAAAAAACkgZGMAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3RvciRPZmZzZXRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAHNiPGe9AQAACgMAACkAAAAAAAAAAAAAAKSBII4AAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzUEsBAhQDFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAAAAAAAAAAAAAKSBJJAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvRW5kcG9pbnQuY2xhc3NQSwECFAMUAAAICAAAAEEAp/EUYhEBAACaAQAAJQAAAAAAAAAAAAAApIFLkQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Hcm91cC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdvRIpVgEAABMCAAArAAAAAAAAAAAAAACkgZ+SAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4JFNjb3BlLmNsYXNzUEsBAhQDFAAACAgAAABBADwSLLL5BgAA8g8AACUAAAAAAAAAAAAAAKSBPpQAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXguY2xhc3NQSwECFAMUAAAICAAAAEEAAKT4a0MFAAAzDAAAJAAAAAAAAAAAAAAApIF6mwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Kc29uLmNsYXNzUEsBAhQDFAAACAgAAABBAP8RRGqeDAAAjxkAACUAAAAAAAAAAAAAAKSB/6AAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvTW91bnQuY2xhc3NQSwECFAMUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAAAAAAAAAAAApIHgrQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEkUmVmZXJlbmNlLmNsYXNzUEsBAhQDFAAACAgAAABBAOl5kRtsAQAAbAIAACYAAAAAAAAAAAAAAKSBS68AAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzUEsBAhQDFAAACAgAAABBABsxkwYnAQAAtQEAADQAAAAAAAAAAAAAAKSB+7AAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MkUmVjb3JkVG9waWMuY2xhc3NQSwECFAMUAAAICAAAAEEAw1Gq0QYFAADSCgAAKAAAAAAAAAAAAAAApIF0sgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBAvV2oMgYAACENAAAoAAAAAAAAAAAAAACkgcC3AABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNzUEsBAhQDFAAACAgAAABBADIqBfMNAQAAbwEAACQAAAAAAAAAAAAAAKSBOL4AAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3BlYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBBwI8FbgMAABMIAAAlAAAAAAAAAAAAAACkgYe/AABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlLmNsYXNzUEsBAhQDFAAACAgAAABBALZng15DAQAACAIAACkAAAAAAAAAAAAAAKSBOMMAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3RhdGVtZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAH0wptFNAQAAEQIAACUAAAAAAAAAAAAAAKSBwsQAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVG9waWMuY2xhc3NQSwECFAMUAAAICAAAAEEAUgaFYk0BAAAAAgAAKAAAAAAAAAAAAAAApIFSxgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJEFjbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAFww8njgEAAFICAAAtAAAAAAAAAAAAAACkgeXHAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkSWRlbnRpdHkuY2xhc3NQSwECFAMUAAAICAAAAEEAmpe+RycBAACqAQAAKgAAAAAAAAAAAAAApIG+yQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJFNjcmFtLmNsYXNzUEsBAhQDFAAACAgAAABBACNgqA5SAgAAlAQAACQAAAAAAAAAAAAAAKSBLcsAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBiwAwBMQsAAAIeAAAkAAAAAAAAAAAAAACkgcHNAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvbmZpZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEAZF7uyckLAACSGgAAIwAAAAAAAAAAAAAApIE02QAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db3BpZXMuY2xhc3NQSwECFAMUAAAICAAAAEEA7+f+vPgEAADSCwAAIgAAAAAAAAAAAAAApIE+5QAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9NYXJrcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDMXqw1cQ0AAFUgAAAiAAAAAAAAAAAAAACkgXbqAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JhdGVzLmNsYXNzUEsBAhQDFAAACAgAAABBAEgwoe1kDAAAzR8AACoAAAAAAAAAAAAAAKSBJ/gAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUmVhc3NpZ25tZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBkm943tQgAANwTAAAuAAAAAAAAAAAAAACkgdMEAQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1Rocm90dGxlZFJlcGxpY2FzLmNsYXNzUEsFBgAAAAA9AD0AUhMAANQNAQAAAA==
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
    cpgen.dev/jar-sha256: "0891c853516a08115b6af30cc15d3e8be33b86c2fb81d5983366fdb1a19f8073"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeWAU1Rn/vWQ3s9lMJC4oIEhWBEw2x0YsCiTlWhFSQ4gkBAFtHXYHMmays87MBmJra2ntae3dGuxpW9MjbaGVkEAVW1vbWmvvy9ae9r5vtWD6e7O7yS7JpvmnJHnz3vd973vf/b3Ho8+dfBDAVaIsiBKUKvCp8KNMoOpmrV+LmlryQHT7vpv1uCtQ1mIkDXedQGlNbXc5AihXEFRRAVVgYULvj8ZTB/Rk1DWdaMzWE3rSNTTTEfDHezQjKRBqm+TZ6dpG8kCz5HKeijmSRWmvPiDX56sIyXWFlnZ7LNtwDd0JUcZ5Ki7AhQLz+7RePWYl45q7y3B7OHNcLenyoBU1U0+onQoK8pAFKhZKZkqflU66eiIEgXkhmmCexF4sjbBEYM00DGcDqe1WEKak5yI2pQ0zodtBVKM0gEsFKj2TNTp63NZdJ4DltFJUd+NZU2bhQVyGGgW1KiKoK3BN54Dj6n201QHd7bCtlG67AwKrZyX2NJZR0FDI3gNXIIomBZerWIkrKKCHTxpWdL9h6tEOze0RKLH2CzRPc+7eogcXcPCcskrFlQxFKAwdm16f9GghbZZB2jXMaJvhuM0VWIO1CppVtOD5AucVogUChqvbmmvZAhfW5O9uzcLJYT02KNioYhNiOR0LSChWj+a064dcLwH2yB2bVVyDLQK+pAeeV5Nv00zaNEvrtap4Aa4lB1t3LLNfF6gpHqqFuirYJrCgENFmJHu3p1zDSgaxHR0KrlOxA50CcwvpruFAI5bph2gFTlZOa829bcW4N9fukQfsVNGNXQJBW9cSGVknFZjWM4XZVo3dKvZgLyXRUik9mRBomFWmZtPFY3GjZPFCgcU1sZkJb1KhYR997lo5WQv9MiHXdiRU6GDg+kwvTKL/M9oclzbokyz4aQ6hFD0qDNxMFq4uWYQLwmt/OhmXhox2sB4aLFg6w8FEn4KkCgupXImYypu2ogQMvckiVIxjcfnkWbYKB7J4O5bNOiewqKb4hiD6cVDBIRUDuJWkU+hilmkyqC1bhpVrZbJryXQcJyg9KV6i4ja8lAkQz4AFmmpm2jNtHpm4XcXLZXPyx03L0RW8IhfyHmFXj20d1PaZehCHcYeKV+HVrLBaItGZTqWYeY5Uf0F+5E3sYMUOoh6vVfE6GTt+CmSkJOROFW/AXTKHbkl7zeyCmqmiyTR5E96s4C0q3oq3CZxf2A07ZIlW4yzOxn7PZ+SzrHgGFNa1d6h4J+5mzWGJl8e3TmMbBUcElnpgtow0e+ZAVB4XvX5V05rY5LmyyL5LxbvxHraMPHlkoc2ynXF/s9TzfbJfv19gR9EuMzOPcw/qsI1+wq/VB8h+EB9Q8UHp48p4jx7v7dZMI0EqiblPxRA+zJyhJTrTnubk3cT9ybiR0kyBSFaLQ5Pc5SUieohk0QJaHvVR3KngY1R9djsUfDxLO0m6RU+yOZid2fXmQ3HdK5wBfJI1znDD7BhhLWm5PboddjIi14cP9hjxnnBS1xNEhhmYrma7QQzjmLx2fOqcGJu4Ukjn3a/iOEZYig2n0ziQ1BObBmT+tRW9fTE2AxgV2GCZCUqS4LEHwynNsJ1wwgpTsrBrpx03rGsUyZOzmTJJotjGCRFTFEQ64KSKU/gMQ1neNtL7TCNOp+VVlEmX5pCeRx9UcRoPMYf6ddvYPyBreFH62m7ZLz+n4mF8PnOtkU2sXevT81p3YX2WG24K4Iu8hDQ2ypz9sopH8RUayTOsIy+JRWy6h6ke27qxtZ3hlrtHMuLSegBfo10dx2zkpdRhRdIb89KlMXuhLb128+4AvskrUwFlrzSKv2vHzs6uAL7DeJVYz8wZvGmRCaOETSNmJajYHLZcvT3dt0+3u2Q1IkK22smGVFgkijubOk/EoKPgR7nySHu1bp/AUNlOV4v3btNS2ePKZTBpbtrmvGVWV66W6YjWUYAyw2kzenVZX2T+7mCGHGS5q54pRvfUdtOGpta3L6Ety979ljXRcNOLQq8FO620HddlbHBnHq9GuYGgTZZFa9taapvOR0TCmVOG3wbxO/xewR/kO+KPrMCTpjWS/VavnrVw5mlxjSYbER15d74PsoQZpluZT7xgLWuzrN50auaHQcHGroGUPg353mk6y1QWMc00O3mfbQ7gz7SrmDlIA/gr25E4Nz4D+DtboSgSmDTWP4P4F/6t4GkVz+DZXHPJl6PNcxcV0vbnTFXRl7967P9vuNkjM0fOvHcmY1fhLlrlrKzBz6n4BZ6qwlMshK1JNoCYqfFu4SiiRGD5rFRWhI/lZWZSplKGGE08tIQP4DIswGNQ+VL9KlcleJzrr+etv8H1t/LW30aVfJxzXiVf2N435H3L+ccHLim/y1kLaX3ygR05ARGpOw4lUn8clZGG46g6RrjA9zheyB1y9GE+9y/AeXxAz8VFlO37+AE5SE7NpBH8XnoKgd2Rk8RjFPM5uSg3WeRNTmDx0QnGZd6WJXiCo4/zHyIo3+ZZlk/wjl3G7x2nUL37BC5pCy0NLRvFitIHUD+KxlE8bwyrBbbVj2GdYLPZy8nVAg8h2t6QQ671LfRl0WvkLINf61/oj4xhawnIq20U7YNYUJcDjaJrBNdXBUdww66h8YeHxu+tG8GLjnp2lUIvpd7Uk+MyvoqXoxMr+JS4DLfyexvXt6MGT5JiEfxnUa3I3/VncbGCKCctz6DkWTLK15gPX2oqNR7NuiMWGUW8re4kDgBj6C3hcIsgNj2GF5dQgTXb6h5Bed0YXiZQf1QuQpnFEMrb6xtG8Mr602TlxyVo4IV4JVbTP4ez8i+BwrGe2EZGRZQVsYl0l6OO6wbCpexR+M6iTgGvPmvGKWaJJ70JoeDwOCrl/xZFPexhD+TP0+fHnqF+wvGnGMmGWS8hMoxbIvdDGcFr6jKfEbx+ELWEVWZglTnYBYRVEVDlrRTfEHylwxMOCHk2WsVAvJKiX0XVVnlC+1GydoMMKF5ysyFUy6+EnC8PHsUbS8fwdmnAwXNjsHlCA3nOz/DzLIP76Bl52o2REdzTLkVlaL13F0187+Ij8B3j5EMMj3v4GcFHjqDyFIZ3hz5xAkdP1xH+6UEsj0S879xIZl1RJ9c5yhOS8tiEaiu8/NxAVTYyyzZR1Rhz7mpG1GZ6cQuf+ltxA1o9dSvgO4P5CgYvqi7Pk75EXhOz0j/Or3T2bmlLql+YL1fn8mWwPWuec1OmeiJlBmXKUNmxETzgG15bNjT+5ND4GJ0iKF0739PDBdnRhjC2EbOdYwfH6/jTxZ+d2IVuT/or4D+DSi81wtSBk3HuKVMQ8H7XZ2AcZYANPw1fftYMVwVlIc4rYtKHC5m/nxXMlS8IhB4ZwZeOTAmdjLMbc+Eyn+FSil966F/h115y+PAbEv3JG//ijX/DP0j1H5zBuNzNjBX8Vyr8WPhfUEsDBBQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAZGV2L2NwZ2VuL3Rscy9LZXlTdG9yZXMuY2xhc3OdWgt8VNWZ/3953cnk8nB4OVFxQEjzJAqikFgwCQEH8jIJQYhKL5NLMmQyM8y9E4jW+lhbFYuvaiu2tdZqUWstIAwJ1Grbrbvrbvf96rrd7e52X2Xfry6uQv/nziuTTIAuv/nde8853/nO936c8N65U98BcKOMu1GAQg1FOopRIpi3xxg16uN2MFTfGxwxY72GNSwouSkYDtrrBIWVVX0aXILLsnC3GNZQuxF1Q0NhKcqga5ilYzbmCBYNmKP1geigGa63Q1b9FnOsx47ETEtQZJlmWDCnLYuHOBrV/st0eDCPh+6OhAbMmGB+EigcjNTvDobM+i7DHmp0E3KBjoVYRGShoGULqivzAVbl3+1FuYYrdFyJq3LoDERGRiLh+pZQ0AwTZ1HMNAYEtRdC7VDfFYtEzZgdNC2Hiat1+LBEUBo1LGtfJDZAnhfmB9dwjWCusxQywoP1PXYsGB4sw3JUaPiYjkpUCTzTjxcURHYLGlOkTdrb2D99agYxlKFGRy3qBFogEh4lSZRGfmap+HpBhbNkmYF4LGiP1W8yw2bMCPWkxq37A2bUDkbCGq4TLM1S4Q+FzEEj1BQbjI9QsBm4UqzC9RpW67iB1pgjhjHLNkdocmaMNrAgSRIp6iI7NpkyjRHSvxYNGhp13ISPp43X2Z05QOAeNO1207KMQZO2VFk1XTYeusJ6HTejicyPGMNmSyQcMOxtQXuIX5ZthG2qryKPoPMgc6MFGzS06tiITWmacummsKNqFCJ1C/Jh7XNTLH4dm7GFJmjuDypLrPRX9bnQLiirt0ei9ZbjSRo6BZfnqqstGB7udJh341Z0a+jR0YutaVoycBv5IF8lxG8pBlfm1Xt/20zYG6t2aNhGJ54SM1zYTk067lQ3bI7VJSl1ow/9KsrcTk/Iw/QOxXUZ7lQgdcVw/s17WO3apSMAOqHLCgyZA/EQ1Vhe2ZYnUDVu3qxERKeYn3G7FdGMpymXGtIRxB4qgBRFQqNEVTmzWnMF4UKIwkoyo1CFdUQUqtkpVD3BXSFu1rBXsDx3v2ET7664nZR5U3qk1GPpsBFnQA3QMmxzQzBmBnhEUGmm+5IUMgPy/Exo2Efp5ItDboyiUD3u0nE3PklrsRxhpCDGOowRRdNllZOjXo9pN5bhU7hXw3067scDglk5q9Ra0GaEIEtK7ZP3+lPzRPAgPq3hMzoewsPpUJcDQn0NGVaHud92UtAOteOAjkfxWfpF2JnOdezOXXsoRnL7mMCbm4RaYuYAI1DQCFkuPEFDtazQCpqpo1j14cZSPKXjc3iaxJvhAUvFgRkcdYcC/ryOL+BZ2kbIDA8qUJLoVwvP6fgivsQkYMV3JYWpZOD35w1BgvVK+l/R8QK+SidnOLaNYNhi0pxyeIq5qh0e5m5uegkva/i6jsN4hdaYld7Wrf4NDH8xIzwQGUkOPDkaUHONav9rOr6hAqjLjiTpUZR8U8cb+BbZipkjEeUpFfmImD7lwlEB3DiIN5UvHxeszSO6S5mp6vOgUHFYhpM6xjFBUe5jmjG7jCBtIpjXPfIgntEA8p2ZD6dy99eUTL6t4y18h9qxTDvtGII1l8RfHlF5UIT1HgppvQvfY+5RpmjH4ozGjjGGIsxCThgfxa/q+IHKT2WD2ZM9KFHSuRW/ruM38J5AV9VKUyjUPGYrX708fyLvby7Fb+GHGn5bx+/gdwVLMlCBISNG1kgyjcaIDbQkx8Tl9vd07lyzZvXanUzs5W3TdqQgG5Xd/77S+x8Irq7sb54ZUmlXU5z/seCKOvWvuXWTv8PX0trd69/ob2nqbXVmFcY/1fEj/BkNNO0V3DJZ6Apnj7k3boYDpuOVZfhzHT/GXwiKzZGoUlJ52vQztUu6HCXNP8FfafhrHX+DnzLE5dpLl6pC9ICKkruDVIiS7LKZk4bjWW3MqLSav1OB8e9znFKtaPjHdHGUIUbhr79t9bVrW7IHuXEG/6Thn3X8i4ovC/OTr4rp4F2mBy78mypi/l2Fi3wxRqH7Tx3/hf9Wwd20J53UGrZjlNHqGQ05l85JOx01liad9H91nMUHFLnjpILeCzjodC38EjXrhzo+wjnFuKECU90Fzplabasq4yD1iStFBPV59ThzvCiTQinSpFiXEtFych27Fwb+aNyeEg5Snn5JkVNRVqqLW8oYdYNWW3CYzC2uvAA9ytQPyixdZssclTOGzMBwN0vyfZbyvgts3KHU5sZ6Rjbx6DJP5vNIO6IqCKbEtKtQnmqmUZOF7Db6W2hBcrkuXilPBiK/UxwHzGzvld7R3zKjt7nkSlVHmTF2GwrhYl2uFh+dZDDHJAXXz+xkM5ujksdSXa6RZUoek9FVTAsA+Xyu0S0V8jFNKnWpUnl48YXPU+Xz3jglqknNpGLf35nthITNVXmWke44VTBiTu6ApF6Xa1X7UxiJ2x7a9/pScrFKl+tlNb2JgTPITsEzXRoK7EZd1iiwQpYujDjSoEuj3MTxoKq+pkSCjKH9RNapfeuzRebFfH6qnKYKk/3NKOepZpUDpEmXZmmhDuyICs5NsZgxppqYqv4WRWWrLhuF7ZFmR1JLlZX9eZwkz5wmfqas/osbwhnZokubtCfTNQlLRbktF+dYcdHfctEz2G0I+6/CzVt61HG3Ktfozt4WXMhwJyWfM9Kry1bpUxcZEXXbUJ51Jn+YISXV7dKn+pS/3qbLdtnBWkiVAkbMuafIlNZTe5ZHWR/IHbrcKTvpYskmo5cpMenpo5daQs10xfD/7ELEmNa1dkbNcKZrlYAuA0IC5zCWdcbtjBAEmy6pKcpia8zGssmIHLkP6jIkQbqYlUykV1Tmh1WSd8uwhDQZ0SWsLsrm5wNUzhqKWKYm0ZzbiN6hWGSfsStkuiUiMV0socpmGQMDPfFolO2jZQ5kq7XcHereRUanSaslEh1L8lcq+2VMk7t0uVvYtfly4TKFXAae3tDU29nub9nZ3tnXyjqk7WI7GpVCPqXLvXIfTTTZC2y/gOFcWDOT8M6Q30flAaWXXxHUzKCPfK0Cc3pX09ae1p3t/rY2f49ANlPG6fubPiMUJ9mlPcHBsGHHlbLX5d493vRLNQ7rGimKlsiAMtG2YNjsiI/sUpcQu5RXuTPBXd10jjjRe2Flvks5Uj2LAg8Mk4DUZo0GkdxSGIur66ueSDwWMJP+OjtzhbpCIWOqbo5E2C3EjGi7aQ9FBqw5JfKMWz4vX9DkWVaDcojFavbcYHg0Mmymjk/ecm001H0Dw+Kzk+0vBZhEegstImRay9oikeF49MLhIWdj71g0X12XL9BPR9FihEI9rCNZMHxRcHNrd3dnd4MvYITDEdunbul8ho85z+f4rm93LDLis4dMX1dru09Zk+WL7CZEj8mYZzf4xCVfZg6VnG7fJn0u+Qprpdz5SXXDCif7uoSlwMJcoHR35pKvTVtLXz+55GX2E+m1SdOHWU/Vk6ZXGUlkStuXpOobNJ2AUUeYb9LGZNL6nmHLJWzMZ0nmPGeKbXfntqbuDn/HpgZHFFnpDJtm1PIFbcs3ibVa3y4zYMQt0wFOCsoXtHzxcNxStkih0an84bAZawmRcpNFzvH03dbFrESTRLp4mhGUxVMSGNex6CkA2A6Xy4PyaYh8hqMC7IRH/TGA3x51n+68Z2MO1x9S6/Iwa1ioC0N+P8KvW1Do4PFVn4RUn4a2/SRKT8BdXXMCc6trxjF/HJefwOKjhBE5wOdCqLvGa3jyEuJdhvls9a9GhTzqUCNSjVL5rBxM4Q8Tu8K/vLpwZeFbWDqOZeOoPoxFbcewsiaBNaewDkiguWgctxx1QGdhLlak3tcSjTq0nI07UM25FZytwWWoJXt1PL5eHuOKhoIuDWvn5VDxODalqBjgdoV6pactRUSbYo3fHePoOoQrT6Nvu+e2opPYcRpl22tO4o7S+diZgHHUkdoBR45FfK6i/K7H5VhNDdzgHO2CfIjrNJYZ2bPd6s8s/FJnL+HJwndptcecwGABjmREWeIsrCWK2rRCCt7gbBkBTlV7hicwUgASGR1HrK2aimg/jVEqaH9HbQJjE7hH0FDkLZoAI/8huUd9PSJ4B0sbir3FnscTePIQXvQWF3qLE3hGjZ8ZSOBQQ0mtt+QUvqzE/vxz57/njF5MjlBy+PzRcXwtgVcbtNM4uD27+Drx1ipM6sNz5CSONbic1RNAjbfE6/Jq40hM4JQQ+PQ2Z+ltwKtlRu+kR3UEdz4O4wck9LsOoacd5N/3Fp/Cu+o8Tr2Sof27GdpPY+n2JGTGnH7tGH7zJH6vQXNO+cMkJ+d+5tU8f5TAnyiezv14HO83OBT+5QT+lmIr9ZYmxYZr1Jcjtn9ocJMLVwI/O4V/Ja3uBP7j8Pkf8bQahfh/AEd/XpfnyDh+nuH08Ll7lTHVjeP/qmv5yJrMASzlcx0tdj0W4GZchSaOmul0LejHBuxDK+7CRjxAQ32Msy/BjzexBaf5fhtt+CHa8T468FN0ShG6ZBHLisXollXokS3olQ5slR70SRzbaDvb5Wn0ywu4XV7m96u4U17HTjmOT8gEDMdUu+E6j0oU01id36jzexD4CLdqWMrfBwh9hN3J748wV8MZrn+AqvN08enbPiCfjzp2XECjX0GrfkLZtLJj0lVMrwReqT6OxWlrbatJCf3pmrSptlNk5zsI5K6tm5CCQs4dVEb9LubUeYsS4jqkbPK9urrChOgEm1t7SuamNKHMfEIuY+XyjiwYl0Xz5IqEXNVQ4i2pS8iShCx/DgucLXWKCPrM92mhNLp5HcdkRZ0KPnKdE3wOnw8eJeU+6uVpcuK8yU9yXEsNPenMO2/OJ8e1KS03U7+ASehB9fcShoYgIfZQf8O4AyGG5BFYDIRPIsbdETyDKCWwF1/l+yWuHIbtaGcJSj7ELAr2HNY4GjjI31lsbmZg+wBzKGzGlXFynoxpYyRYBcX22uOyknbdUKRsnBKhFDh1g7eocELWFii7HpePUyA3c+YtqZiQDZyUWxKyubomK0tvMQ3459nYlIy4+1HKg2bTSstxN27kuwGfzNG5W10apkiqZzJREW3OPOkYl64t1cKc1lOdRTqbAMB9NIz7GcofmILorGNQCtH7nFXGc2f1hGxjYyD94oRBub2jjjx8Ylx2NRTVeItqyVVCditrqVDGsucwFlMEHM5PDXVaQ7G3JCF7vcVv11UXvSXx7YXHZF/PuNxzhBK9EhVYJRGytR7NfE9ONw8x5j9MiEcIc4CR/2G64qOOqhpRdJ4TSY844yhruSbDEE0i58llyZQFTjtrrrNTPMatruVSTD9P4ajUel11isX2mlrK7/7ad+GrdZjxdvDbk/wuayhy/GNv3dsqbZYyF5fzlKuZmSsyfCRz9eNcfYLrT5Kvx5lSn3J4qFc8lKv/yuC4dIb6MhRlptJ0a2epwGx6K5QnnRj3lHyO783QGXlEnnOeX3KezzvPF5zni87zJef5def5ivN8zXm+7jzfcJ5H5BjUH0JE3pQTchLeXwBQSwMEFAAACAgAAABBAFGVW9tKCQAADhIAABcAAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc41YCXgTxxX+x5a9sljACAIIDBGEQ7Ysi3IFLAewZQHCBy4yBuOEeL1a7MXyrqJdGZzS0CRNj6R3ekCaXimt2/QipJVtnDr0Sts0ve87ve/7zpeEvlmvbGHJBL4PzeybN+/975wZP/n8xQkAN+IZF4pQLMAhogSlDOXHpUEpmJC03uD+nuOKbDKU1qmaau5gKPZVdghwMiy0mNKmmgjWp1LSULNqmC4IXM4chgprVdWDDUOmYq1HtWTajJkpRRoow1zMEzBfRDkWMKyyeDVilvuklKGYwZgpaXEpFQ9PfhsMJQfbd9+6jWFZcx6zzRRyYSEWCbhOxGIsucII0qpqvQzOXsXkeEjeSt/sgiq7GlxwwcO9sYxU+7oaKjucqKDp4ZotG7a7sBLXC/CKWIXVDGstQYYip1OqORSUlRSJoh/1mCpLprJbkk09NcQwh7RHNYNMkxWGkA0gB2CosvmaRIU4gDUi1mIdw6JeRVNStJjDR/YFbPFkXo7jsxqsqIX1RIJiq+paaA58qBRQJcKPapJZiIncp5pck55iWOzLlRS16SSnBkEBG0S8CBsZ3PksDEKfZLQqJ00rlY7wHZtFbMFWBodmkRdlZeckYEgABX/l1d0joJZhdQGewxS0HL45qMNNAnaI2IldDPOmUfIcJlxSPM5wnS8fBcdbhwYRYW6eoBqRgaQ5JCDCsO5KvXusqCRi9nfkpKwkuRed2MOwxOxTUopXNbya7pWngbnQiCjPun0z1Gfzo6MMzWgR0CpiP9oYFsSVwaCcpBQImgkj2KYMEPqmSCeDJyc8KaVXORlsk0yKgUbJcwAxAe0iDqKDsMzCR+YNSKZMQBk25WLhVRJTbksrlMZX5NPk9pbJTaTmMDoFHBHRxX2Vp6YlK9xxTNXiTtzCcJBsqOlXhmzHpDVSkRpKmkrca1E1b1ukpdYr69og+cyrmt4Tqtnn7daTimYYCW+yXza2eQOmnuynQdOtzd0ubMetIrohMYhUgm3pnoQqNylUkct9MytuapFSWUZcgCLiGHqz+PP5JmXWJ3p1ovcNzMxeO3AuqDguoF9EAgPZ1mQ5o0EylK2bKQlJSos6oDQqsh7nbqm4osIm2dbYq5ZzdRFJ3EY9qTelp5M8YaIFNRswBaRFDOIEw9LZRFKHj1szXtsFMq+rgTtkSMTteAmDi9BGNM5OheLwWQ2zGS8VcQdOEyIrENQvqHFS6+SLd+IuAXfzhvnyLIgpX5IXp3pkzTV0xWl+6gqvyKs8I6nIwbamcGybjZD4Y0Rz4R54OJJXi7gX9zHMz3bOtpQ6SAPDNl9zAVn2/jwc9jaeLE68lqEoEuZH0OtFvIG3lVKqESlhOPEmUhXbW79xy1aerpFwY6zeiTdToR7gk7cyzJ1eJZILZ3BWwAPcWW/PS7yY2qtJZjqlTLf4q/lqij3Exb5DxDvxLt7I6SznSwwrZpqcY1VlB9/0HhEP8Zg7DNrACedEvA/vpyTgUjqUlHpsiKfrrJU0KeYDIj6Ih8ktg/YO61g94sSHqWdnCz+uK7z0TW+PktC1Xq+pe/mSnDJ5BX1UxMdwPjf7ZqsTe5WK+AKoPT+al3PTVrrwCWQEjIgYxVihApnSNE+xZu169jqxmFuQHwM33anGRTyGT1L0BqR+Jaxr1N0PUXhpxs9/fqFZN3v0ckkCHqcg5V2m9qfNqUPdhQkU8/r7tIjP4LOUWBZcwRe1i28CT4j4PL/KuE6Q9Yp1BeLkL4p4El+iUFhkvqWrIRrl8ZrAl0V8hYd9jqlPaeX0r/E9X+dVH+WXom8ybAnwfw2RPdFWr48S2HsqEvZW7mw7EO2ob4946TiyGHxdRwO3+CuteaS1kR9D3xbxHXyX9Mr6QFJNXD2nCxxlhCJstaz5zaqmtKYHepRUu9TDBYnyFdehNS8glx/8IV6JpiT3t0hJW4pr6twmGWU5tbfvGuTVFbrNzbiKhHaQ1uJ+fo4cKCDyWiRcpS0J+AW1pa4G8pNpXa1qrlbt+eqpU9TJCfvi74rp6ZSs7Lbi5KSrRg3np8OsQddNw0xJyRbF7NPjxvxS/MGFP+JPAv7My+Av5P5p0ao2qPcrtobJypjq/mdyXWAzTgrdS++BhGKsadb1/nQyNJun8je2DyWVAuxdBe52+SLCUiIRo8qg/v43Oh1y8nxmcruYK5vYBdYgRjU6asIJyTB4NgpTh65gdxcB/84+JF7IeAH/zd6EZ2WlNjvJjA3UF4qoIdHLiV8ZaSbQN73yiPI9+lpBI6OxpGoE7BGL8fv0W2oRl8KJH+CHKLZYH4KDNgJHxyF0jqCseRyuzqoLEDNwj2Bpi3v5KFZUZ3DDGNYztAbGEGA4ixU02cRwCTfWOvwexyVsH0OoCIeGLz/tH0M9Z5k7jsZO9+4R7H3cf540FFkYlhEKYDlhqMASAlpLr54orsfN8OJHtOJG8fNYJ6BOgEtAzTNY7caPie4g7I34iSXnp7T7afyMZmQBW0trTqI/fAFNVRm8uIXQHnrAVn+zpT6Do2PoIfij6KsuyUDLIFXrqHbQ7Aks9DgmGU4yOi1O1ToCo3jZOO7p9DhG8MoMXlVbEnC/JoPXnYXT/cZhuAPu++2vtwyDc7+tttRT6iG5D3pKM3h3reAp5RIzeC+RhQyGs2g+xNF4Sqa9sQPz6Xct4V9Hs/XwoBI3oIoC7Mc2VGMvAjiCIE7Qg+oUUe+mJ9i92Ij7sQnD2Gx5bC1Kn4VHwOHnUCNgoYCfP8sfshfm7qKv5/jL7QzRcpzoxC/xKztTqggITwr3KD5SNYZHGDL4+EVcBM7PSJvt9Himi6C97z7KOAeNu0v8jk0PQqTf8tN3kDuKu28axwRl0qXWQInjMecoPpXB5wL+ihJ/haN7U3cGXwgIVZPU8g2BDJ6i+cz02Ek3rl2UJPXklgYyNUzvs0bL2IUoamOXOTvZxM0qYtTE+AlpAxumvC6mcZ+NoqV6WQZf9U+Unz6HpdX+iQW4fA5lC3DXMEoX4E5rzaKJtFjuvJ0INLF+CSGl0lPT4FaS0aCYOClj52IfxaqJ8reZoLYgglYL4Ho4LlMIi5mFbwI0Tlzmf4jJEgj4BCsqJyG/nqrXVZaHgTL3N0bxrUfRNLNmF5NNv7Fw/Ba/o9FJ1N/T/7/i75bTiulBoOIfKKN7j4p/0vgv/Af/g+f/UEsDBBQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzJEV4cGlyeS5jbGFzc31Pu04DMRCcDeGcHAmEgpYKEDS45APQ8SpAIhK9cVaWI8t3Ovui5Nco+AA+CrEXEAUF28yOdmd29uPz7R3AFQ4VBoTTBa+0bRxHnUPSzxxqs/DRVdH5yOmkWje+3SgMCbOlWRkdTHT66XXJNhNGjvOLCR0Tds4vHghltbbcZF/HpDAmnG01iW3X+rzRtxy5NWH+w3+XRTivu9byjQ/idfQ3xmVvI+ceOeW7OmWFfcLx/9EJk/so566DSamnxfcvBUHSoi+Sr3ZRCFfChoIjmZTSD7CHyRanOBAs0aummBXjL1BLAwQUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc7VYCXgU53l+f2nRSKvh0ApzG9YcRlodazvYYIQwIAQIJIElGSxMiEe7v6RFuzvrnVkBdm3HSdokzdXGaYJp0sRJW+ImaY0LKwHN3ThtnLZJ7/u+7zZt07SOnfebHa1WqwP65Cl62Jn/+L7//97vnq+9dv1zALar8UUo/KsIIoBFBqpMGKhWCJ2xxq2om0jp6P5c1nITdlqhxh7u1zE7HXcUVjYcbuyevaktiCBqDZgmFmOJwvq4Ho/GMiM6HXWTTrRPJ20rnkiPdKZHEmlNPlW7EumEu1sYzsWu8XgQy1BnICQM6xWWeZuSVnokenTojI65CpUNjcercZsCanj4ShOrsJqXjdmpTNJKpLkj1D1N1e9meX6byLvWxDrcrmC4dq+Vth2P1WFhssFEGHcoBDNWztH+ojpsYJNCnccr5yaS0UOWM9pjZYLYiC1yvzt5lC+Gt841SiAMG0w0IsKjCN9wYoTclpbtM9CssMvOjkStjBUb1dExa3jMilKKlJ2OOjqWyybc81HHSUb362Erl3T7nWQBxgNWzLWz54NoQp0cFjVxF+7mYXoK5d3d3w/jNuH8BhPbRMCaggS5rA7iPmw3sMPE/YJiiWb6zzuuTilUp4ncABUqt2ozsUswreEdYmM6vtc1QL2vnmkhHVkd12k3YSWdauyhWfBerW4257gOr6Jbk3bMs4xa7EOHgf0mOnFAYfEMMKnIEU2939nQXW4ubY2zp8TEDpnowmFe2bULFqKwvKFxtt0Y6J4pqjddi14cNXDMxIPom/KedMKODieSOnrMckcVKuxhhbaG2SwfmT3lHzyDQ5scMmDiIRxXqKV8B7jSa6W0woqGeQkOBXEEgyZO4hEKp+m7JxJym9vmuEjjyWq8kT4rkI/p8wXAYzrrJoYTRJ3vo/QnA29SaJnPngrWEXXPZ7TDWzjOWTsblztYJoYQo8MnaZVyA/palyxoE8Mg3DVObsjxoV/R0NU1B/hiRgkTZ8S/qzJZPZw4J/EmaSIFxqeAq8+Va30moKVT1aCdLJshK1+CaEfWhAMyCmS1FVeIzslvXrPlLdsxbuKs3LLWyrmjNh0soR1hfV7CxOMK98/B81ZmCtHkB0w8iaeIgaOz45pXXLvAdQy8WaHe40Tr6DraeS6mM+JCBt5CsOZT5BEZFPdW420KG2JWOm27YYEl7I7qcMrOpV0dDzMrZLVLAZ/BD4mAb1eILCzgwGjWPmsNJbUX4U/jnSZ+WNxv0biVzGlB6t0m3oP3UsaE050Yo5Gvb1hAyMaTYgg/YuJH8X5yyeq0PnszkuMGPkAAvEsVw+BBUmatZL8/LgHrgwprpgXoo+QMbMX1IC7gOQMXTfy4yFE/vbO4hemEXtujHcca0WL5HzHxE/go47Qn9NHhmwesYvI6gudNfByfID76sRzFKfPoKdqTNQzSP2Xip3GJHmfnaNW3dU/ZwjEyc8lSW6m2EIuAF0z8DD7FmJuyxnSHnabPS7Dgm+NaaZdn7Lgls53zxp/Bzxr4ORMv4nKJOZZcgThkZJRMzxOdmOR/XmFJMsHkQiW1phn7WgWKqybyEt6CvGbW9QJcNSbpv2k7ratxnclW3DyWTFD3reKRYmC/YOKz+Bxd1MtHfWIxlHDDQiZzUtyvHV8w8UVx7kVePBTz/bJY/WXJSV8x8TK+SqwzgvWOOXRySylJjvllE1+TYyr9sPR1E7+CX5ULT4dkMRmfvGjCshx9+N677u+Y3kcFfAPfNPDrwvM3WMTMFPKYZOu+eZW7MOvy86nTcc4f0ee9U39LovNvK7Q2zL9vzvD8u4xrZdm/RHJH0P59E38g6b8qq1P2OJ3qj/C8gT9W2Hjze8vmPzXxZ/jzQjrttd29w67OSg3XWFKc7S/A95f4KwN/beJv8Lc0wpnLTF6u3VXwEjHe0srYn6aDKbwgQeofTPwj/klKwVyWcYoEe0jwfdZn/4J/NfBvJv5dKrG6WafzxpSwM2PHRgsVvGSR/zDxn/gvCp9wjuWG6FajkkoUQ8Z/4zsG/sfE/+LVqWLHk7WbxVeS0gb6jh4dKJbVJUteZHrNxOvkg1rXfiiT0dkOy9HToa1091yBQlWoSkMFTLVIVU1FZ29DykozbqaIGEu8qVcfAVYMlO9Y0nKH7WyqZ5+20v2SGqnMsK+NczMYTO9oMxT7nbWzthQcUeqrECpUUEJjOqgMfLlWLVZLDLXUVMtUncK6hZgrmAmnT49IyMoKuuGG2ZeZPonxWrjXm2q5Yj+zNJfO+rQez5uTHzfUSqa9WXv6aQRxKxv32IRQqVabao1ay4qQsB2X7KPQVR75ypu1WUVP+YbNnecyCZqjoWiEW25pb1CtUGy2Fqvw3MmvZKYjyWqSIgpCG021SW1m2V+GT998LOZFbL7VguPENIW5cy4lH+4p5vUQW0l6dpNqNFVENTEAsBpiVOjw8k3RWcXPZ9t713zp81w0rV3P6/v7uwscpLlWLaZqlUbYyBR8Vg6+y1R3q3uKBxdsr+Tg1rkOnv8YiazPC997TXWf2k6+WT3V9UnN1jHVw9bNCJT9WlqpJnW/qXaqNtrWVF3NwmlWkmLU75c1j6LdVLuFIjgd6mV6j6n2iqiLYknb0YbqULjvpnFS0nu0PELyMt1d/QOdvZ3szhZPFTS+4df0J0bSlpuTi947syvftWC54xvYbt480GHHtTT1PLM3lxrS2QFBiofR9WJjZOWPtzbc9ITIblo5wSgamHwm0Z67SCUzaueS8X26Tw/lEkl3ri8OJ6cLj/+jIEK6pVypc9CKyMF+O5eNaelCaSHl/t0qNMwBvdphySuAUIpl+2yb6s1amR7NtijuLK1SJ4LqYTVoqJOMsIpF3ObpwxLpcXtM+2cW6tGiPi+UmrS/scD0EENdkgGm27bHcpmFu6oZhAPsWefY/shsoBpns+iwksn+BCuFasUW+sCJvX29Xb0Hd4YVXSs8pnXGCSdcJ1xSwDSHh3RMPi95rVShhQonnHAunXPEVkhbraTV9liMWk7YCnt9DRuuGWzYPSTiYelHkkJC1Ns912j1usPsTunF20sKH0qbTcScZqmf26eqnuapsrpdUSmxoIoretywqUbU6FQ5VSpvt5UailtkZQ1PqaQ2VTr6+v+/gm59sXDkwrQLKXUZbl9qqDGJv0lT9eD2asVss72oZWowq0V5aTuc8uANsxDxFFuiqrA9HFZUK6uCrjSh9jKa9xG0kAwNxYJhyy2hZijXz/PzbyXfwmbcDfnEpdQ+1GCN2o/VfO+Ur754CSH50um9NyLC+QPyrg5yfIb7ZP4u0svzSTzlPVf587t8OhaRfC5lxbcY9eRwiKOtqOQYqI0sh5pE5QRqLnOoVBd/gyQCD5PPipDvxD7RdhLJSn1kAksjoeVXsSLSlMeaq1g/TSzZFmjh7xYyaOU4yntsw528NZmobaiCfNW+HrmBjYNNE9h8FVv53jQ4gZaraI1c8f5vzeOeyCTu5et6fRU7ZSr0wDXsrUBP81dRHVp+Caua8zhY+VkcmUTPNfQrXMMJhd6W0AN5PPwclns0pzyaL+L0RQQuR1oqW/J4VDY8Gs8jfhWjPLp9MBI6lcdYJGTL7xWMTuKxK8hN4NxVPHEJdTsDN/DMYOitqwMT+MHPXyZyb8cn8Sk8TZlE5n3UHrAD8qV1JXZiI9oo+S6+tWM3/zrwAAaxBy72knI/3odO0h8ihwPsuw/y3l3qMDmsQtWr8tV02YCBI69iDX8xbuDpxb7WjxD+FNK+Oho5EnXUiZxNnphfwOk83vFiURlVnpK7eSG2ND7Zt6maSj6zIujLqC+AvFML0h/4MKpFAS8K9AXUBYvuJr48kce7LnKZGn9fQfmX0NzN0Ycm8eGeZu5YkcfHLqL+Jfyk0DVfp4xs/D8daRZDEa48dxMh2E/gCs9n/eeP+UDeQwiBY1iHB7nST/sbIJQPcc8p7jpO2E6gBw/zbxCjeIRgvNEDbhOqVgZexXoD7a+jGmwDgvJz4bvYxF/C+B0KXSEfn3wrbPOt8Jty09BLeVx5DitCE57FXPOg9GQxApcQqGz3xF+Xxw0xWdlDq6WZnbqB04NNV/D5CXzpGn6xEidaQrY/90sE5pVJ/NokfrNk9Xf81VzJHI369ypwwveAnYHVAZroPUJeAP2VPP7wIjb4qDZ5E3+Sx18Q9ev4uwLCqwPiOU201sueoUwbpUU3HKIxxmiMcfRCI4lhvBkjeCcRfD8SuMBA8gLGcJkrX+LzK0T1FRrZN2B72C5DYEPlHvUaPkZE9xms+7o5G6BlPYuNEmsLkFJ3FZ61rYjk8fcnineXq+bxz58piy5Zwu/M4NRaDE6vc02CyLvJ5FsXPduhoS4tqsrzZEr8ramZR+WFj4D49Ev4dh7f7Z5UqueGMgabrqsaYELV9ja3XFNmBZ5DUN5CFWi+oVYMRq6rVQxpat2EWs/pO6iTS1jeQ7ibmgVitdWDWJx+F87icbVlhq2ew1qcZ4h+nAHuCe54km7+FHF+Gm8iymfxVq48w5W34F14m4fnHVi0Bq+Jmx8x1GJDGa9jDSposeLtylBbJBOwT/HB2EQoAl6kJqxN61ryqqHcv9/BEfsLnyBCLxP/XhLJq+YCUV5FXyzD/z1k+l7coXrVUV9/9/nhpF6sfes19YYKTDnAp4tGVTjwWU+QRaio2zOVkI6RO3sRn1cYyttYLefn1bbyG1/wqR7kLHsR/+ZlVDvKqT7C0e75du8q3/1xSre3aFPb/N1iRa0vIyiPvHpg2l0KsFxisvukJx3z4xIEVJ+3oV8NFCxVrVMP8W0zFqnjHJ3yfk97v4+qITbuCXWG/2WcUraXDivUOpYlmaoa9ZhyVA6rvwdQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAAe48udDAAAAQQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BnAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG+AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAOAAAAAAAAAAAAEADtQeYAAABkZXYvY3BnZW4vdGxzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQRIBAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgUEBAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCjOR2fBAoAAEQVAAAfAAAAAAAAAAAAAACkgZMDAABkZXYvY3BnZW4vdGxzL0NyZWRlbnRpYWxzLmNsYXNzUEsBAhQDFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAAAAAAAAAAAAAKSB1A0AAGRldi9jcGdlbi90bHMvS2V5U3RvcmVzLmNsYXNzUEsBAhQDFAAACAgAAABBAFGVW9tKCQAADhIAABcAAAAAAAAAAAAAAKSBLB4AAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzUEsBAhQDFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAAAAAAAAAAAAAKSBqycAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcyRFeHBpcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAaKNqCjgOAADeHQAAJAAAAAAAAAAAAAAApIHVKAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNzUEsFBgAAAAAMAAwAMQMAAE83AAAAAA==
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
  checksum: "8ef73911a9834b10c0909fcee2233fa0"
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
        image: registry.example.com/cpgen:0.3.0-runner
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
        cpgen.dev/config-checksum: "8ef73911a9834b10c0909fcee2233fa0"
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
              name: shop-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
          - configMap:
              name: shop-provisioning-index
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
        cpgen.dev/config-checksum: "1a7f043076928a7551d5328e0fca0892"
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
        cpgen.dev/config-checksum: a3e2b97fb51d195f78044a986119772e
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
  name: shop-provisioning-0e83f50f84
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
        cpgen.dev/config-checksum: da40777b5a0b6e7d1a939fce4daba26e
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
  version: "0.3.0"
  id: aa8edd8b59
binaryData:
  parcel: "7VzZcts4Fv0VFR+nYo28xlbVPDhO7ElXvLSTzHRVe2oKIiEJEQkwICnbceXf+9wLcNHithPLS3UzLxFB4OLibueAIH0T5MbEQT8QdmTCKHgVTEVcyCzo3wRDYxORB/31ujHQIpH9TjY26YWm31kqQjRYGUuRyehCp7HIaWD/Qnc6U2kzZXS/s9vd7PYudCbDwqr8mm8mJiJRuVVhfqEnVgxzbrcyjVUosn5nnS7DuMhyad9H/Y40X4bD396pX36Ls+Jo59c3O9PXry8hNhzLRJzLkYI0J1xqMYglxgxFnMkLHRqtZegmmL9nZZafWXO1fOQk+xovvZGbVIWZV3lY6Aga33y/0EWGVXPzpRzw/52OKPKx1DmWlZM9XGOnk4VWJB/HYnt9o2pDqwytzPs0vG6cyOt+JxVZdmkszMxCw9jNQ//WOqwPuYJ1qUeaVFqetu7sBvwXrsA66GKgdKT0qOrQcC1rMVKQ7tdawJLW96Tg6Xdc7LgWlYgRB4RzRldeiSSNZTc0yT/DdCR1v0exsObEXGhEXCSHoohzjrlJMZBWy9xFoI8fxN16d/M1uvpgCPq6iOPq8q1JhKJe/robm1DE6I5FjF3f76+CMjJJsIwUWYSGmCQpNGKSu+ciErkoxSMMJWK2ksBrY8XK5UEAxqW4/ZGdhpu//881nBkMpw7vhycG8SUzBEAAKWUSkByVZUW9HHmVW3FCpndiQnEkYSR2HqchAs98slgjxkKSFDZWSA0WQnqhDbZDhEx4dkWCclvIV1DYJdovJjYThRVSM7o3bQ8DhTIhLb0+qVWGND2IEXdlIySZwoYk2lvJjEaInXoRqbENH8ViIOOqs9Da5C4aq1lM9GGmDxr2F7tJPW10gLnZiAdG5zBbFRC4RChIu/Q+1vvNmImUyAiOApfRpY2qaHOy2NvO2anJkAClu3OBxdKPSCEcIDsgt5ZlK+hvwsfo7Ue7gLoJMvUN18F670hxIDdMmqF6hhjhPFgajH7PmIsbQlg+O0bphKxzKSJO4lMdSgiVKeog4gX1nGsUCTPQ9XkmJ5uYODYFRSssgjiWIzLhOVoRMJ9TmIZGpsLmPh177NxjoWE8F4nBmYDMWMbOxlXskVu+ApNc6IZpga4b272EusUqUa49kYlz2zoWThqNpUjLlX+ZJqepXx6nm9FDReZCP/f70JqkSmw2TxnrN0Esp1AK6X1yeIpF0J0qCUvkDDj2+ObWlyoG6wxZCEG6EfT3tnpbWGwRl0nmqleZnDfB2PC62QTKYjgFtmaATlH/pXVtGp76OOPe3MQlGLg1i+FQcfWr5lmW86k1A2f0LIezCphwQXUSo0T8VsbiGjYzwCDnTwmJlK+uZRtKqEQiKppNQ6HiwspPY3h4bGII3cHQsdAR9K10swg5JDfp9bPTr6PpXvMjieenj9UU5fhBs9979fOzk++kTZRm5x1ZBMPZnOwNzIcOlJe1DjRjpDJbcKC/KaKR5Aia0z8RV5+1mEIPasawOSRhsJobM0RyUBDdVTUa9d1fzlR3agNjmgJrOa1uF1V33A9DU7hUIKbiqvHCxAn1+YR6j8JS1kNGEcZOPaXsdlkwNXHBqMvKqEiGokxl8uxBiSr1EhbwBfWo0PvZidHnxuDawy61fYbWFHk9OIgbjqyhFHItw6WXB3D/SFYc4pSlHqsMZSUcY7GZhAmSFLR1qMhhN0F+nXJZxpoRYW8drnPNux0Ub8AoYnN5ZtUUUkbyXQbe5OkGW4w4SCoGKkZ4uwIQWQNdfw/2P3wIyPWUk6c6vib9DiEkuwYDg1mZX+A+8/ol0fMwsP1aGFtgFqpHYNUN7vafijISzlPtBVEjFsXakykIlGp6UkoC/XG1t7dHJYJDkKyM2k/TYMOzRuV0je7QqmMjqrWEYGE63wfHn63JXH+LwRcUYNw4OPlXJQZ+4YLiVMNNrwbV+QII4wONur6nNMZmTFla/d7eXo9itOYXNWl9Nph3cHdUCAuT3IJpr/GPwuXFMIKNlhG8DEZwb0huKcFKKAE1tpSgpQTPRwnEcMJw9Xj7b8AMP0QJBhbOtgEcuoilc0CKnJj0uKKVKPosMPoWakCCM8kMefErdL5o8BU8GCIAoQdVCH7Md8Z3nMLEU97Ag5i24jzAK5SVak0ILqCuvwC/OW9el49fz6rKD+GHxl4y2Psy+Ph0CeaceYRaTa0Qt1aTHRsW2XiZFuHAX2KSJavD0PrZ8KIk0AciiYwmB0h6QD3VPpdhFEtsljcc/B9qltmMoNIPjduVLZ0+QP1vpTpU4prM1OVVVfxMmQVAoQmnGBdSsIsUDxxH11ztOUvB9I6I5N3GdIgnvgpGwNXP6f4Q+lS45YxNYFgD3C7TQxP/u9m6udOj1LZy4Lw8M5evYXRkEIFO+YoytibP+Wq7d0xJL6/g5khGn/ghv8c0KoVykeZ6kVgpV2bv0Sdmuuu30Nytlua+DJqLmjTP89C0hGX2NrYI9R+B6S6hmkR+n5HpLp9+98epLlJ+CdXdfAyq69O95bot172b684eTZOEVbFcqifLSIabca08oWS6QcG0SDD+dBifYtPABxAp1rc9saFRJXA1Uap9QPN3f0BDBlsArcc4sWkxq8Wse2MWJqd3pWjoCsFqRDZ673fIc7tJgJOhdTReI1mKbV6z+2Ja2X1FWOY3/l7nO5Btu/cSTh4CY0ddwAsBihMevDs/Pz0nzVrIayHv6SFv+ZlEu1FrQe95Qa96CZgGrwr26JXNe0Ibzb+GCnZ17x1bY0S7WWuRq0Uumr3drLW49fc6TM++8tnnCiGLPsxBO58GCuwbpnRQ5SOj3sABHazXWWnAG4a4G85g7rer88clKHB1xmkjaVpGQ30AT+/yuR/uAH7jic/fl5/Zwr73RWTu67C4PF2FxOoXr/5B+LziI8VVbWj/mmeMLfq36H/XvvVRXq9v8b/F/x95WEtvtB+geM0VPT/BConB7V+1bT/tV22omIkEFheuaj7T+3q3PaImf6yF7JAfeFLdHLWi/bxGEDa/IG1+ULvR3en2iC3MmPKHo+NhlIEsgyKcJ8xQOHxXrcGtD+G3d469CvAD+cbot+Kaa/rdcm9722r3pTOh6l21vz4VujcZeCQqdN/54YJnpEI/9a5V+yCkJUIvjQjRg4XyRfDGV/6urvivEP2F+/7AE4S5F7Sq5xbuCNyP4IcsPjnddv7XAjHg3TQiQ/rffqQpXejkl4GirK3u5FIkpZ+tmSoCZl/057LmYRRu9lVnjBEKdvFWT8yUqsHc289IUxQY6UMcqW2R5ta9DF1qAfCRakQFwj3luBSWXiq/pLhZuv2+C1JvJwubu1s1Vv+skO31DRbydOfuCGiYouvDLTg9PLz72P154feOwk+ntCuqwI9aWNtS+rBSmqAQIZTmi1H16YQVrDY9WnQ9aR9RXfCUdZhQnBDHn2tmuuAFkwPzkpKUgyKRjQdGWG6oB6LYiiG2C/+v7pd0fBHEY6qHS8gvkcyKT400ClnEDqRcIctnyB7akmUIKbv2D/p6bBV1pybduDD8nRN4Hve+pK0mfu3tdfecf6oL+FZqCihccv5hTfSTJCJ1vJOy/JoLOP+JJS7z/Ae5ysRGlbcWdMObnj+NdzZKuV6XVQJb4JRijNKL/hiR70TxWhoVkUJ/SakUJa9oiIzO3S6Ca+hYhhPYjha/J+T6ziDc3dncxKI2gu9/AA=="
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
        image: registry.example.com/cpgen:0.3.0-runner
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
        - aa8edd8b59
      volumes:
      - name: tmp
        emptyDir: {}
      serviceAccountName: shop-runner
