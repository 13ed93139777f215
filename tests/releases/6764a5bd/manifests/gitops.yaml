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
  cpgen.jar: jars/0891c853516a0811.jar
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
  cpgen.jar: jars/0891c853516a0811.jar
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
  cpgen.jar: jars/9a915249220936cf.jar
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
  shared.jar: jars/a32a1d66e8361d74.jar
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
  cpgen.jar: jars/0891c853516a0811.jar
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
