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
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: standby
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
  checksum: "099c9412d90b70ed4fec54f4142f2bc7"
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
    cpgen.dev/jar-sha256: a34b5b403287e3315863a80f994ccba22ebd7245856aa02c07141390c135fa52
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/stopping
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
binaryData:
  stopping.jar: jars/a34b5b403287e331.jar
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
  checksum: e580c6c68a229c74d93f0aad592677fa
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
---
# Source: cpgen/schema-registry/configmap-startup.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-schema-registry-startup-agent
  namespace: released
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "8ae9892a2dd2b2993ddb80465c158761623443a1b5fe3f496afe16b3aead4c71"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/startup
data: {}
binaryData:
  cpgen.jar: jars/8ae9892a2dd2b299.jar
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
      org.eclipse.jetty.security.jaas.spi.PropertyFileLoginModule required file="/etc/cpgen/users/standby-schema-registry-users/users/users" reloadInterval="10";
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "9e41beecc5b279a3ab6e46786abb2be7"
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
  startup: |
    file=/tmp/schema-registry.properties
    prefix=kafkastore.
    acls=true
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
---
# Source: cpgen/connect/configmap-startup.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-startup-agent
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
    cpgen.dev/jar-sha256: "8ae9892a2dd2b2993ddb80465c158761623443a1b5fe3f496afe16b3aead4c71"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/startup
data: {}
binaryData:
  cpgen.jar: jars/8ae9892a2dd2b299.jar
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
    [ ! -e /etc/cpgen/mirror-admin/cpgen.jar ] || CLASSPATH+=:/etc/cpgen/mirror-admin/cpgen.jar
    attach KAFKA
    exec connect-distributed /tmp/connect-distributed.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: f6980d30642e418b4302c28faabfc1c1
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
  startup: |
    file=/tmp/connect-distributed.properties
    prefix=
    acls=true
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
---
# Source: cpgen/connect/configmap-mirror.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-connect-mirror-admin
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
    cpgen.dev/jar-sha256: "99aab8ffc41f457bf74d80c281197f7ceafc09036d6ed6d7031868cfcebe3fa2"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/mirror
data: {}
binaryData:
  cpgen.jar: jars/99aab8ffc41f457b.jar
---
# Source: cpgen/rest-proxy/configmap-startup.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rest-proxy-startup-agent
  namespace: released
  labels:
    app.kubernetes.io/name: rest-proxy
    app.kubernetes.io/component: proxy
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "8ae9892a2dd2b2993ddb80465c158761623443a1b5fe3f496afe16b3aead4c71"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/startup
data: {}
binaryData:
  cpgen.jar: jars/8ae9892a2dd2b299.jar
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
  jaas.conf: |
    KafkaConnect {
      org.eclipse.jetty.security.jaas.spi.PropertyFileLoginModule required file="/etc/cpgen/users/standby-rest-proxy-users/users/users" reloadInterval="10";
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: c459eabcc6fda279c98020c85a3721f1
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
  startup: |
    file=/tmp/kafka-rest.properties
    prefix=client.
    acls=true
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
  annotations:
    cpgen.dev/jar-sha256: "04b0d56b2d42966c05a49df92827cb1815e77030a4798f837f564f6d736cf7ec"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: jars/04b0d56b2d42966c.jar
---
# Source: cpgen/provisioning/configmap-shared.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-provisioning-shared
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "9992607ab17c8ff7289a4ec0662f7f18dd1476aa90e7c2c7838bb22a884bc55a"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: jars/9992607ab17c8ff7.jar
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
    {"format":2,"state":"63e40aae60af66c6","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-standby","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "users":{
    "User:standby-schema-registry":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-schema-registry","passwordFile":"/etc/cpgen/logins/standby-logins/schema-registry","isJaas":true}},
    "User:standby-connect":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-connect","passwordFile":"/etc/cpgen/logins/standby-logins/connect","isJaas":true}},
    "User:standby-rest-proxy":{"scram":{"mechanism":"SCRAM-SHA-512","name":"standby-rest-proxy","passwordFile":"/etc/cpgen/logins/standby-logins/rest-proxy","isJaas":true}},
    "in Secret standby-logins, key schema-registry":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/schema-registry"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]},
    "in Secret standby-logins, key connect":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/connect"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]},
    "in Secret standby-logins, key rest-proxy":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/standby-logins/rest-proxy"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]}
    },
    "connectors":{
    "mirror-orders-source":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.mirror.MirrorSourceConnector","cpgen.mirror":"orders","source.cluster.alias":"orders","target.cluster.alias":"orders-copy","topics":".*,_schemas","topics.exclude":"__.*,mm2.*[.]internal,.*[.]checkpoints[.]internal,heartbeats,(.*-)?connect(-.*)?-(configs?|offsets?|status),.*ksql_processing_log,_confluent.*,_?cpgen.*","groups":".*","groups.exclude":"console-consumer-.*,connect-.*,__.*,_confluent.*,_?cpgen.*","key.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","value.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","header.converter":"org.apache.kafka.connect.converters.ByteArrayConverter","source.consumer.isolation.level":"read_committed","replication.policy.class":"org.apache.kafka.connect.mirror.IdentityReplicationPolicy","offset-syncs.topic.location":"target","emit.offset-syncs.enabled":"true","sync.group.offsets.enabled":"true","emit.checkpoints.interval.seconds":"10","sync.group.offsets.interval.seconds":"10","refresh.topics.interval.seconds":"30","refresh.groups.interval.seconds":"30","emit.heartbeats.interval.seconds":"10","heartbeats.replication.enabled":"false","sync.topic.acls.enabled":"false","sync.topic.configs.enabled":"true","replication.factor":"3","checkpoints.topic.replication.factor":"3","heartbeats.topic.replication.factor":"3","offset-syncs.topic.replication.factor":"3","source.cluster.bootstrap.servers":"orders-kafka.streaming.svc.cluster.local:9092","target.cluster.bootstrap.servers":"standby-kafka-0.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-1.standby-kafka-headless.released.svc.cluster.local:9092,standby-kafka-2.standby-kafka-headless.released.svc.cluster.local:9092","target.cluster.security.protocol":"SASL_SSL","target.cluster.ssl.truststore.type":"PEM","target.cluster.sasl.mechanism":"SCRAM-SHA-512","tasks.max":"4","forwarding.admin.class":"dev.cpgen.mirror.CopyAdmin","source.admin.cpgen.source.of":"orders","target.admin.cpgen.target.of":"orders","producer.override.max.request.size":"33554432","producer.override.compression.type":"zstd","target.cluster.ssl.truststore.certificates":"${cpgen:/etc/cpgen/connector-secrets/standby-kafka-tls:ca.crt}","target.cluster.sasl.jaas.config":"${cpgen:/etc/cpgen/connector-secrets/standby-logins:connect}"},"state":"running","autoRestart":true},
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
  name: standby-provisioning-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "3ee5eb9e04a543c8ee2a20b44f0a96fb"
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
  annotations:
    cpgen.dev/jar-sha256: "2805b12035216108ca4fc05dcf5c4f1bfbd8fe7039854d0f2f8f7778e837f5a5"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/mirror
data: {}
binaryData:
  cpgen.jar: jars/2805b12035216108.jar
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
    {"step":"measure","format":1,"name":"orders","platform":"standby","topics":{"included":[".*","_schemas"],"excluded":["__.*","mm2.*[.]internal",".*[.]checkpoints[.]internal","heartbeats","(.*-)?connect(-.*)?-(configs?|offsets?|status)",".*ksql_processing_log","_confluent.*","_?cpgen.*"]},"groups":{"included":[".*"],"excluded":["console-consumer-.*","__.*","_confluent.*","_?cpgen.*"]},"connectors":["mirror-orders-source","mirror-orders-checkpoint","mirror-orders-heartbeat"],"rpoSeconds":300,"connect":{"url":"https://standby-connect.released.svc.cluster.local:8083","loginFile":"/etc/cpgen/logins/standby-connect-users/clients","truststoreFile":"/etc/cpgen/logins/standby-connect-tls/ca.crt"}}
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
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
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
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
    "":{"state":"63e40aae60af66c6","owns":[]}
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
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: standby-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: standby
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: standby
    namespace: released
    security:
      mode: strict
      networkPolicies: true
      restrictJolokia: true
    zookeeper:
      networkPolicy:
        enabled: true
    kraft:
      clusterId: eojffXEiJXlsuG6QB6v77w
      listeners:
        quorum:
          port: 9090
          tls:
            secret: standby-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=standby-node
        controller: null
      listener: quorum
    kafka:
      roles:
        - broker
        - controller
      storage:
        disk0:
          size: 2Gi
      listeners:
        replication:
          tls:
            secret: standby-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=standby-node
        internal:
          tls:
            secret: standby-kafka-tls
            reload: true
          authentication:
            scramSha512:
              secret: standby-logins
              perComponent: true
      authorization: {}
      pools:
        large:
          replicas: 2
          nodeIds:
            first: 100
    schemaRegistry:
      tls:
        secret: standby-schema-registry-tls
      authentication:
        secret: standby-schema-registry-users
    connect:
      tls:
        secret: standby-connect-tls
      authentication:
        secret: standby-connect-users
    restProxy:
      tls:
        secret: standby-rest-proxy-tls
      authentication:
        secret: standby-rest-proxy-users
    ksql:
      enabled: false
      tls:
        secret: standby-ksql-tls
      authentication:
        secret: standby-ksql-users
        clients: clients
    controlCenter:
      tls:
        secret: standby-control-center-tls
      authentication:
        secret: standby-control-center-users
    mirrors:
      orders:
        source:
          bootstrap: orders-kafka.streaming.svc.cluster.local:9092
    monitoring:
      enabled: true
  staged-settings.v1: |
    connect.config=dbaee051
    connect.tls=447026c8
    kafka-large.config=413e9743
    kafka-large.storage=b69605ec
    kafka.clientListener=a1aaebe5
    kafka.config=413e9743
    kafka.listeners.internal=5baa5fc3
    kafka.listeners.replication=8aa10dc3
    kafka.storage=ca4e79e8
    kraft.clusterId=43ddcda0
    kraft.listener=eff9d6a7
    kraft.metadataVersion=0fc9e981
    metadata=b3a8ee7d
    mirrors.orders.config=44136fa3
    nodes=6747e970
    restProxy.tls=28989ca1
    schema-registry.config=813ab090
    schemaRegistry.tls=13814107
    security.issuer=a6336ae0
    version=38ecdc63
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
        cpgen.dev/config-checksum: "9e41beecc5b279a3ab6e46786abb2be7"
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
        - name: startup-agent
          mountPath: /etc/cpgen/startup-agent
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: users
        secret:
          secretName: standby-schema-registry-users
          items:
          - key: users
            path: standby-schema-registry-users/users/users
      - name: startup-agent
        configMap:
          name: standby-schema-registry-startup-agent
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: f6980d30642e418b4302c28faabfc1c1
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
        - name: startup-agent
          mountPath: /etc/cpgen/startup-agent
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
        - name: mirror-admin
          mountPath: /etc/cpgen/mirror-admin
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: startup-agent
        configMap:
          name: standby-connect-startup-agent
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
      - name: mirror-admin
        configMap:
          name: standby-connect-mirror-admin
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: c459eabcc6fda279c98020c85a3721f1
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
        - name: startup-agent
          mountPath: /etc/cpgen/startup-agent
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: users
        secret:
          secretName: standby-rest-proxy-users
          items:
          - key: users
            path: standby-rest-proxy-users/users/users
      - name: startup-agent
        configMap:
          name: standby-rest-proxy-startup-agent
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: "3ee5eb9e04a543c8ee2a20b44f0a96fb"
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
        - name: CPGEN_STORES
          value: schema-registry=_schemas connect=standby-connect-configs connect=standby-connect-offsets connect=standby-connect-status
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
              name: standby-provisioning-program
          - configMap:
              name: standby-provisioning-shared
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
              name: standby-provisioning-index
          - configMap:
              name: standby-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
        cpgen.dev/config-checksum: "36d026b63da927a997dfeb0757cf0aa9"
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
        - name: logins
          mountPath: /etc/cpgen/logins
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
        configMap:
          name: standby-mirroring-orders-program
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
  annotations:
    cpgen.dev/size: ff010b81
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
        cpgen.dev/config-checksum: "099c9412d90b70ed4fec54f4142f2bc7"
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
  annotations:
    cpgen.dev/size: "25bdfae3"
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
        cpgen.dev/config-checksum: e580c6c68a229c74d93f0aad592677fa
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
          failureThreshold: 302400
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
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
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
  name: standby-provisioning-2101e1cec2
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
  activeDeadlineSeconds: 7200
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: standby
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: aa663e1b453e03fcc4ba0a470ec3f2e7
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
          value: "63e40aae60af66c6"
        - name: CPGEN_SECRET_KEYS
          value: standby-node-tls/ca.crt standby-node-tls/tls.crt standby-node-tls/tls.key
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
              name: standby-provisioning-program
          - configMap:
              name: standby-provisioning-shared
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
              optional: true
          - secret:
              name: standby-node-tls
              items:
              - key: tls.key
                path: standby-node-tls/tls.key/ssl.keystore.key
              optional: true
          - secret:
              name: standby-node-tls
              items:
              - key: ca.crt
                path: standby-node-tls/ca.crt/ssl.truststore.location
              optional: true
      - name: tls-agent
        configMap:
          name: standby-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: standby-shared-scripts
          optional: true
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
      activeDeadlineSeconds: 7200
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
              value: "63e40aae60af66c6"
            - name: CPGEN_SECRET_KEYS
              value: standby-node-tls/ca.crt standby-node-tls/tls.crt standby-node-tls/tls.key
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
                  name: standby-provisioning-program
              - configMap:
                  name: standby-provisioning-shared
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
                  optional: true
              - secret:
                  name: standby-node-tls
                  items:
                  - key: tls.key
                    path: standby-node-tls/tls.key/ssl.keystore.key
                  optional: true
              - secret:
                  name: standby-node-tls
                  items:
                  - key: ca.crt
                    path: standby-node-tls/ca.crt/ssl.truststore.location
                  optional: true
          - name: tls-agent
            configMap:
              name: standby-provisioning-tls-agent
          - name: shared-scripts
            configMap:
              name: standby-shared-scripts
              optional: true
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
