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
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-shared-scripts
  namespace: streaming
  labels:
    cpgen.dev/platform: legacy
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
    . /etc/cpgen/config/fallback.sh

    configure_or_fall_back "$live/members" zookeeper.properties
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
  checksum: aa93f436f4fc1d24942296b1286ad757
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  members: |
    legacy-zookeeper-0.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
    legacy-zookeeper-1.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
    legacy-zookeeper-2.legacy-zookeeper-headless.streaming.svc.cluster.local:2181
  hold-seconds: |
    60
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this server belongs to a quorum. One that has lost it says that it is not serving requests.
    reply=$(timeout 3 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && cat <&3' 2>/dev/null)
    [[ $reply == *"Mode: "* ]] && exec bash /etc/cpgen/live/last-good.sh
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
    # Before this server stops: waits until the others are a majority that serves.
    set -u
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/stopping.sh
    . /etc/cpgen/live/majority.sh

    hold 2181 is_serving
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
    <!-- Numbers may be read, nothing else: no list, no write, no operation. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands>
        <command>read</command>
      </commands>
    </restrict>
  checksum: "64793ff10a3ea6af4cba603bb14d0b10"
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: e824b4d7c211fe88aafd5e9394010f71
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  kafka-rest.properties: |
    listeners=http://0.0.0.0:8082
    bootstrap.servers=legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092,legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
    schema.registry.url=http://legacy-schema-registry.streaming.svc.cluster.local:8081
  pod.properties: |
    id={pod}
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
  checksum: "0ab7860438de7eb561e0876e967d79c4"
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
    [ ! -e "$config/truststore.sh" ] || bash "$config/truststore.sh" >>/tmp/ksql-server.properties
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "927c64d30602d58a3ae817451687d040"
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  started: |
    560 8088
  brokers: |
    legacy-kafka-0.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-1.legacy-kafka-headless.streaming.svc.cluster.local:9092
    legacy-kafka-2.legacy-kafka-headless.streaming.svc.cluster.local:9092
  degraded: "7777 \n"
  started.sh: |
    #!/usr/bin/env bash
    # Started: this server runs its queries. One that has failed or is paused does not count, and after the time in the file
    # `started` none does: users must be able to reach the server to repair it.
    set -u
    read -r seconds port </etc/cpgen/live/started
    waits() { echo "$1" && exit 1; }

    [ -z "$port" ] || : 2>/dev/null <>"/dev/tcp/127.0.0.1/$port" || waits "the port is closed"
    read -ra process </proc/1/stat
    read -r uptime _ </proc/uptime
    [[ $((${uptime%.*} - process[21] / 100)) -lt $seconds && ! -e /tmp/without-exporter ]] || exit 0
    # ksqlDB starts this thread when it has read its command topic. No metric says so, and bash speaks no TLS.
    [[ -z $port || $(cat /proc/[0-9]*/task/*/comm 2>/dev/null) == *CommandRunner* ]] || waits "the server reads its command topic"

    page=$(timeout 4 bash -c '
      exec 3<>"/dev/tcp/127.0.0.1/$1" && printf "GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n" >&3 && cat <&3' \
      - "$CPGEN_EXPORTER_PORT" 2>/dev/null) || waits "the exporter does not answer"
    declare -A states=()
    series='^ksql_ksql_metrics_ksql_queries_([a-z_]+)\{ksql_query="([^"]+)",status="([A-Z_]+)"'
    while read -r line; do
      [[ ! $line =~ $series ]] || states[${BASH_REMATCH[2]}]+=" ${BASH_REMATCH[1]}=${BASH_REMATCH[3]}"
    done <<<"$page"
    [[ -n $port || ${states[*]} == *" query_status="* ]] || waits "no query has started"
    for query in "${!states[@]}"; do
      state=${states[$query]}
      [[ ! $state =~ =(CREATED|REBALANCING) || $state == *=PAUSED* || $state != *=NO_ERROR* ]] || waits "$query does not run yet"
    done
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
  name: legacy-provisioning-shared
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
    {"format":2,"state":"24e4ffb803f76d89","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-legacy","leaseSeconds":30,"replicas":3}},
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
# Source: cpgen/provisioning-watcher/configmap-watcher.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-provisioning-watcher
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
  checksum: "1057b0039e5a832374398eba89d5111b"
---
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-provisioning-index
  namespace: streaming
  labels:
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"24e4ffb803f76d89","owns":[]}
    }}
---
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: legacy-rendered-values
  namespace: streaming
  labels:
    cpgen.dev/platform: legacy
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: legacy
    namespace: streaming
    platform:
      version: 7.9.2
      metadata: zookeeper
    kafka:
      storage:
        disk1:
          size: 100Gi
    connect:
      enabled: false
    ksql:
      queries: "(withheld)"
  staged-settings.v1: |
    kafka.clientListener=a1aaebe5
    kafka.config=6722b90e
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=07229429
    kraft.clusterId=12ae32cb
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    ksql.config=432a79c8
    ksql.storage=8113f436
    metadata=b64ae6b6
    nodes=7496eda8
    schema-registry.config=813ab090
    security.issuer=a6336ae0
    version=bc11b200
    zookeeper.storage=39a8949a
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
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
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
        cpgen.dev/config-checksum: e824b4d7c211fe88aafd5e9394010f71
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: "0ab7860438de7eb561e0876e967d79c4"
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
---
# Source: cpgen/provisioning-watcher/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: legacy-provisioning-watcher
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: legacy
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.2"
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
      cpgen.dev/platform: legacy
      cpgen.dev/cluster: watcher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: watcher
        cpgen.dev/platform: legacy
        cpgen.dev/cluster: watcher
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "1057b0039e5a832374398eba89d5111b"
    spec:
      serviceAccountName: legacy-provisioning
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
                  cpgen.dev/platform: legacy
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
            cpgen.dev/platform: legacy
            cpgen.dev/cluster: watcher
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:7.9.2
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
        - name: state
          mountPath: /etc/cpgen/state
          readOnly: true
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: legacy-provisioning-program
          - configMap:
              name: legacy-provisioning-shared
      - name: state
        projected:
          sources:
          - configMap:
              name: legacy-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
          - configMap:
              name: legacy-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-provisioning-watcher
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: aa93f436f4fc1d24942296b1286ad757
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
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
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /etc/cpgen/live/stop.sh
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: "64793ff10a3ea6af4cba603bb14d0b10"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: "927c64d30602d58a3ae817451687d040"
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
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
        - name: rest
          containerPort: 8088
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/started.sh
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
  name: legacy-provisioning-1256bf05bb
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
  activeDeadlineSeconds: 7200
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: legacy
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: e04e69410b7e2cbf7fd416c06ce3658a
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
        - name: CPGEN_REVISION
          value: "24e4ffb803f76d89"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: legacy-provisioning-program
          - configMap:
              name: legacy-provisioning-shared
      - name: state
        projected:
          sources:
          - configMap:
              name: legacy-provisioning-state-0
              optional: false
          - configMap:
              name: legacy-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: legacy-provisioning-config
      - name: shared-scripts
        configMap:
          name: legacy-shared-scripts
          optional: true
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
    metadata:
      labels:
        app.kubernetes.io/name: provisioning-report
        app.kubernetes.io/component: job
        cpgen.dev/platform: legacy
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
            - name: CPGEN_REVISION
              value: "24e4ffb803f76d89"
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
            - name: shared-scripts
              mountPath: /etc/cpgen/shared-scripts
              readOnly: true
          volumes:
          - name: program
            projected:
              sources:
              - configMap:
                  name: legacy-provisioning-program
              - configMap:
                  name: legacy-provisioning-shared
          - name: state
            projected:
              sources:
              - configMap:
                  name: legacy-provisioning-state-0
                  optional: false
              - configMap:
                  name: legacy-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: legacy-provisioning-config
          - name: shared-scripts
            configMap:
              name: legacy-shared-scripts
              optional: true
