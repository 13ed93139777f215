---
# Source: cpgen/kraft/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mill-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: mill
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: mill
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
  name: mill-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: mill
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: mill
    ports:
    - port: 7777
    - port: 9091
  - ports:
    - port: 9092
    - port: 9099
    - port: 9404
---
# Source: cpgen/connect/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mill-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: mill
      cpgen.dev/cluster: main
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: mill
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
# Source: cpgen/kraft/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mill-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: mill
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mill-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: mill
---
# Source: cpgen/connect/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mill-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: mill
      cpgen.dev/cluster: main
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mill-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mill-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/connect/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mill-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mill-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: mill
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

    # jaas_text TEXT: prints TEXT as it must stand between the quotes of a JAAS option. A config provider would replace ${...}.
    jaas_text() {
      local text=$1 slash=\\ special
      for special in "$slash" '"' '{'; do text=${text//"$special"/"$slash$special"}; done
      text=${text//$'\n'/"${slash}n"}
      printf %s "${text//$'\r'/"${slash}r"}"
    }

    # jaas_start PROPERTY FILE: prints the line of this property without its final semicolon.
    jaas_start() {
      local line
      while IFS= read -r line; do
        [[ $line != "$1"=* ]] || printf %s "${line%;} "
      done <"$2"
    }

    # secret_properties FILE: prints a property for each mounted key of a Secret. The file is SECRET/KEY/PROPERTY. A property that
    # ends in `.location` wants the file itself, others what is in it. `sasl.jaas.password` completes the JAAS line in FILE.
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
        if [[ $file == *sasl.jaas.password ]]; then
          key=${file##*/}
          jaas_start "${key%password}config" "${1:-/dev/null}"
          text="password=\"$(jaas_text "$text")\";"
        else
          printf '%s=' "${file##*/}"
        fi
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
          secret_properties "$config/$name"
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

    # attach PREFIX: sets heap, options, logging, users and agents of the server in PREFIX_HEAP_OPTS, PREFIX_LOG4J_OPTS and
    # PREFIX_OPTS. They are no variables of the pod, because tools that run beside the server would take them too: they would
    # print its log, need as much memory, and clash on the ports of the agents.
    attach() {
      set -- "${1%_OPTS}" # start scripts of users may name the variable instead of its prefix
      local heap=$1_HEAP_OPTS log=$1_LOG4J_OPTS name=$1_OPTS base=/usr/share/java jar
      local options=${!name:-}${CPGEN_JVM_OPTS:+ $CPGEN_JVM_OPTS} logging=-Dlog4j2.configurationFile=$config/log4j2.properties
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
        # A lookup of the caller's name blocks all requests while DNS is silent.
        options+=",allowDnsReverseLookup=false"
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
        [ -z "$is_later" ] || is_listening "${peer%:*}" "${peer##*:}" || return 0
        [[ $peer != "$HOSTNAME".* ]] || is_later=1
      done <"$1"
      return 1
    }

    # is_listening HOST PORT: whether a server there waits for a request. The proxy of a mesh accepts every connection, and closes it
    # if the server behind it is down.
    is_listening() {
      timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 1; read -r -t 1 -n 1 <&3; [ $? != 1 ]' - "${1//[][]/}" "$2" 2>/dev/null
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
      # kafka-storage loads the config providers of the server, which may need its options.
      [ -z "${CPGEN_JVM_OPTS:-}" ] || export KAFKA_OPTS="${KAFKA_OPTS:-} $CPGEN_JVM_OPTS" CPGEN_JVM_OPTS=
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
  name: mill-kraft-config
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.voters=9990@mill-kraft-0.mill-kraft-headless.released.svc.cluster.local:9090,9991@mill-kraft-1.mill-kraft-headless.released.svc.cluster.local:9090,9992@mill-kraft-2.mill-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listeners=QUORUM://:9090
    listener.security.protocol.map=QUORUM:SSL
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=mill-node$/cpgen-node/,DEFAULT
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
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: be8f3ad5f219fc9ce355dd62c7701894
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-kraft-live
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    mill-kraft-0.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-1.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-2.mill-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9092
    mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9092
    mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9092
  members: |
    mill-kraft-0.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-1.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-2.mill-kraft-headless.released.svc.cluster.local:9090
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

    keep_time_limit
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

    # keep_time_limit: if the hook has a limit, runs it again under that limit, and exits. A peer that hangs cannot delay the end.
    keep_time_limit() {
      [[ -s /etc/cpgen/live/hook-seconds && -z ${CPGEN_HAS_TIME_LIMIT:-} ]] || return 0
      CPGEN_HAS_TIME_LIMIT=1 timeout "$(</etc/cpgen/live/hook-seconds)" bash "$0" &>/dev/null || await_handler
      : >/tmp/hold
      exit 0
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
  name: mill-kraft-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-kraft-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=9990@mill-kraft-0.mill-kraft-headless.released.svc.cluster.local:9090,9991@mill-kraft-1.mill-kraft-headless.released.svc.cluster.local:9090,9992@mill-kraft-2.mill-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=mill-node$/cpgen-node/,DEFAULT
    listeners=REPLICATION://:9091,INTERNAL://:9092,APPS://:9099
    listener.security.protocol.map=REPLICATION:SSL,INTERNAL:SASL_SSL,APPS:SSL,QUORUM:SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    listener.name.replication.ssl.keystore.type=PEM
    listener.name.replication.ssl.truststore.type=PEM
    listener.name.replication.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.replication.ssl.client.auth=required
    listener.name.replication.ssl.principal.mapping.rules=RULE:^CN=mill-node$/cpgen-node/,DEFAULT
    listener.name.internal.ssl.keystore.type=PEM
    listener.name.internal.ssl.truststore.type=PEM
    listener.name.internal.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.internal.ssl.client.auth=none
    listener.name.internal.sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    listener.name.apps.ssl.keystore.type=PEM
    listener.name.apps.ssl.truststore.type=PEM
    listener.name.apps.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.apps.ssl.client.auth=required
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
    advertised.listeners=REPLICATION://{pod}.mill-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.mill-kafka-headless.released.svc.cluster.local:9092,APPS://{pod}.mill-kafka-headless.released.svc.cluster.local:9099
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
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: "403b11bc512d3994aa4bea3529ffb824"
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
    ssl.keystore.certificate.chain=${dir:/etc/cpgen/secrets/mill-node-tls/tls.crt:listener.name.replication.ssl.keystore.certificate.chain}
    ssl.keystore.key=${dir:/etc/cpgen/secrets/mill-node-tls/tls.key:listener.name.replication.ssl.keystore.key}
    ssl.truststore.location=/etc/cpgen/secrets/mill-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
  controllers: |
    mill-kraft-0.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-1.mill-kraft-headless.released.svc.cluster.local:9090
    mill-kraft-2.mill-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9091
    mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9091
    mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9091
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
        # The time limit of the hook may come before that second.
        trap ': >/tmp/all-stop; exit' TERM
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
      trap - TERM
    }

    keep_time_limit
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

    # keep_time_limit: if the hook has a limit, runs it again under that limit, and exits. A peer that hangs cannot delay the end.
    keep_time_limit() {
      [[ -s /etc/cpgen/live/hook-seconds && -z ${CPGEN_HAS_TIME_LIMIT:-} ]] || return 0
      CPGEN_HAS_TIME_LIMIT=1 timeout "$(</etc/cpgen/live/hook-seconds)" bash "$0" &>/dev/null || await_handler
      : >/tmp/hold
      exit 0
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
  name: mill-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-kafka-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: a94fedb77a3e06630b34800f04902e401e8e7c47d19961307d5631b6758657f4
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/tls
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAHuPLnQwAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrySnW806tDC7JL0ot5uXi5QIAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAABkZXYvY3BnZW4vdGxzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBBQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAZGV2L2NwZ2VuL2NvbW1vbi9DbGllbnQuY2xhc3N1U0tv00AQ/jZxsq3j5lnahlD64JVnLU4IgrhUVEJKm0qpKiFOjr20Ls7a8qPlHyFxgkuLQMCNA/+IC2XsQJVAsOWd9cw3s5+/GX//+fELgAfQVaSQ5lA0ZJBlKJ4Yp4buGPJI7w9PhBkyZB/b0g6fMKTrjUOOOYbFBBSFtqPv+64n/NAWgQoeF8oxrCRhabv6S9sRet8Tsu+FtitVLCDPUdBQRImhMo3boSVgyEtx9kx6UTgIfWGMGHbqvWngvhEed1/0/ndKtzEOUWSiTjfmV9GwiGsMiuMaFhGtz0Q2DlUsY4WjquF6LEplBoohYzpuIDhu/AEkqh0c++6ZMXSEihpualjDOsOCYVmDyPN8EQRi4uDpjG4s7ybDsiVOddM7ElI33dHIlfq2YwtJrVC2XUswFHq2FHvRaCj8gziRAkSJ6rZnSvVbj7/61SVag9AwX+0aXlKFo8FQ/jefQX362hSJtgFHe1KP/lWEUAM38k0Rt5EhN6a8FSNxHxs0ZfGVopvmDAy36G2VLCObaV6AvacNw21as4kzh3ncwV1KiKFvk0Tg4Sfw5xeY7zXTn6F+gLbbap+j3P6GdbJLb1Ddo315vM89UjpV5Ryrna+td1SghCViUqOiTXTIppLjqMW05jGHAiGKhCkRqkA/Rxn3KKJDuSQHzXadg3MaDcZRuySCypWLHImX/yDuTUpSyLbo6SQfvfULUEsDBBQAAAgIAAAAQQDd6OIwlgoAAJIWAAAfAAAAZGV2L2NwZ2VuL3Rscy9DcmVkZW50aWFscy5jbGFzc7VYeXwcZRl+vuxmZ7OZtOm20AZKs0Baks2xASy0TYS229LGpmlpQkpTUKa702bIZGfZmU0bFMUqnoi3kuKJSjyitkrTpJVDUVREvC8U71vxPgAp8flmd5PdZjfmH3+/ZOY73u/93uN5j9lHnjt5P4DLxaIAyuBR4FVRDp9A9Y3akBYxtcSByI59N+oxR8DXbiQM5woBT31DbwX8qFAQUFEJVaAmrg9FYskDeiLimHYkmtLjesIxNNMWKI/1a0ZCINg5w7PbSRmJA22SywIVCyULz4A+LOeLVATlvFJLO/1WynAM3Q5SxiUqzsLZAksHtQE9aiVimrPbcPo5sh0t4fCiVfWzb2iYvRTgJctU1EhmyqCVTjh6PAiBJUGaYIncPU8aYYXA2iIM57PS0KsgREnP3NiYNsy4ngqgFh4/LhSock3WYuuxlO7YfqyklSK6E8uaMrsewEWoV9CgIozGAtd0D9uOPkhbHdCdnSkrqaecYYE18xK7iGUUNBeyd5crEUGrgotVXIJLKaC7nzCsyH7D1CM7NadfoMzaL9BW5N69JS8u4OA6ZbWKywhFKIROil6f8WghbZZB2jHMSKdhO22VWIt1CtpUtOP5AgsKtwX8hqOnNMdKCZxdn3+6I7tODldivYINKjYimtOxgIRi9Wt2l37IcQOgT57YrOIqbBHwJtzlJfX5Ns2ETZu0XoeKF2AbOaR02zKHdIH60lAt1FXBdoFlhRudRmJgR9IxrEQAO7BTwdUqdqFbYHEh3VV80Ig+/RCtwMElRa25t7MU97aGPnnBNSp6sVsgkNK1eEbWGQWKeqYw2mqxR0Uf9lISLZnUE3GB5nlFajZcXBbXSxYvFFheH52b8AYVGvbR546Vk7XQL9Ny7UBchQ4C12u6MIn8T7TZDm0wKFnw1RaEB/0qDNxIFo4uWYQK4LU/nYhJQ0Z2Mh8aTFg64WBiUEFChYVkLkXM5k1bUQJCbyYJleJYWj55V0qFDZm8bSvFPCdwbn3pAwEM4aCCQyqGcTNJZ9FFLdMkqK2UhJVjZaJrRTGO05SuFC9RcQteygCIZZYFWuvnOlM0jkzcquLlsjiVx0zL1hW8Igd5l7CnP2Ud1PaZegCHcZuKV+HVzLBaPN6dTiYZebZUf1k+8qZPMGMH0ITXqnidxE45BTKScuV2FW/AHTKGbkq7xeys+tmiyTB5E96s4C0q3oq3CSwqrIY7ZYpWY0zOxn7XZ+RTVzoCCvPaO1S8E3cy5zDFy+s7ithGwRGBC9xllow0a+ZwRF4XuXZ169rozL0yyb5LxbvxHpaMPHlkos2ynfN8m9TzfbJev19gV8kqMzePMy/amTKGuL5NHyb7EXxAxQelj6ti/XpsoFczjTip5M49KkbxYcYMLdGddjUn71aeT8SMpGYKhLNaHJrhLpuIyCGSRQpoedVHcbuCj1H1+Z1Q8PEs7QzpFj3B4mB2Z+ebD8V0N3H68UnmOMMJsWKEtITl9OupkJ0RuSl0sN+I9YcSuh7nZojAdLSUE8AYjsm241NnYGy6pZDOu1fFcYwzFRt2t3Egocc3Dsv46yzZfRGbfkwIrLfMOCWJ89qDoaRmpOxQ3ApRspCTSttOSNcokitnG2WSRNEN0yImKUgAJ3FKwWdU3If7GXaFN2613ALji1lDuswNuZw1NxKKaNkXhFf2YCP4rIrP4SHGjWxt0vtMI0aE5KWvGfzkNl34fEHFw/giRaEgxv5hWTBK0jf0yuL8ZRWP4CuZHkpWzC5tUM/rEwqLgTxwgx+PseNpaZEJ4usqvoFv0iOuF23ZkZZwYB/zSnTrho4uYjvXtBLead2P79KJtm22sAO2mf70lrzYbMl2z55tm/f48QP2ZwWUA9Io5T27runu8eNHDA656/o0s29aZEJIskJFrTgVW8j6rnelB/fpqR6Z+rgh6/pM9SvMSKWRRZ2nAW8r+EUuF9NeHTumd6hst6PFBrZryex1FRK5mpNOcdw+r/6uvRjRFRTAZ9idxoAuk5lMFrsYjgeJvtq5AqKvoZeSu/TbdD1pu6WoNHmxSKQPTG1wX1yryzaqda00fHFV6PVAt5VOxXSJLZ7MY94iD3Bpo2XRWyktuV3nF0/cXujD3wL4O/6h4J/yo+dfLBczYhiJIWtAz0qT+Q66SpNVk0C4M9+HWcIM060MfnaDdZ2WNZBOzv0VU3CwZzhZLFL3FimDs1lENdPsZvPd5sdT9IuYG+R+PMPaKc7Etx/Psm6LEsCmsZ4LYIq9hRCqKBOeXCXMl6PTdRcV0vbnTFU5mD979P9vuPlvZq6c++xcxq7GHQt9wseCIRQVf8ST1XjSLwIMcZYkk8Foh5jpQwkmupDI1SOn37BZEOJ6SIsPSc/Ysk1ROxIscVFTY/dkK6JKYOW87KSIhcxpc5MyfjPEaGVpK+Mnvg/L8C2o/Bb/Nmdl+A7n38ubf5/zx/PmP0S1/PmB42r5G4L7DrrvAP/5CU/KJzhqJ61X/oQQPgERbjwOJdx0HFXh5uOoPsZ1gR/zeTZPyKcXS1HBmxagBotxDmX7CX5KDpJTG2kE3xeegn9P+CT3MYGlHJyTG5zrDk5g+dFpxj73yAr8jE8vxz+neDW8KMPycX5F+Pi+7RRq95zA+Z3BC4J1E1jluQ9NE2iZwPMmsUZge9MkrhCscHs52CTwICJdzbnNdd4ab3Z7rRxl9teV15SHJ7G1DOTVOYGuESxrzC1NoGcc11YHxnHd7tGph0an7m4cx4uOunaVQl9Avaknn3X87l+Jbqzix9JFuJnvWzi/FfX4JSnORflp1Cry78rTOE9BhIP2p1H2DBnla8xPe2oqNZ7IuiMankCss/EkDgCTGCjj4ybB3fQkXlxGBdZub3wYFY2TeJlA01E5CWYmo6joamoexyubHiCrcpyPZrb8l2AN/XM4K/8KKHw2cbeFqIgwjbaS7mI0ct7MdSl7BN7TaFTA5m7tFMUsc6U3IRQcnkKV/D0s4u4edpfK8/T5lWuoX/P5G4xnYTbAFQnj9vC9UMbxmsbMaxyvH0ED16oya1W5tbO4Vs2FanemeEfh9YxNOyDo2mg1gXgZRb+cqq12hS5H2br1ElBs47MQauBbriySF0/gjZ5JvF0acORMDLZNayDv+S1+l2VwDz0jb7s+PI67uqSohNZ7d9PEdy8/Au8xDj5EeNzF1zg+cgRVpzC2J/iJEzj6QCPXPz2CleGw+14czswrG+U8R3lCUh6bVm0V4wtYT1U2MMo2UtUoY24TEbWZXtyCXdiK69DhqlsJ77NYqmDknNqKAul/jz9kpe+i9B6+V0oRGTOTI1gezg6PYJGUoOkkHgAKpVjgHtrOQOwixne4t3kg6vJuKZPtdvaWx/iWkNojPUYjF0blplxUjnRlnXBmYNZOB+aIDEya9MFxfN47ts43OvXE6NQkXS9ogy5KMlYQg7sQYvRtwjWUtZe7u3E1+tCDvRxd50p9KcqfRZUbgCFaioMpnvEp8Lt/V2bW+JQwHnsK3vzYHKsOyBqRlyolUmqYJb4kGJGPCgS/Oo6vHZkF0AykWnKgXEpQevAnd/vP+AvfdVz+K4n+7T6fdp//wWl4hFeUC7+ciwpR6aZrWbwXiGrU/BdQSwMEFAAACAgAAABBAEFJaIoECgAAORQAABkAAABkZXYvY3BnZW4vdGxzL0hvc3RzLmNsYXNztVd3XBvXHf8+rRPiGWPZxhZeiYttIQHyHuCFMY5pARPLKwbsHNIZzog7WXfCkCZt0r3TpE0a0pWmwx1u66StDE7jOk0bN2marnQk6W7TvXddj/7ecSABwuaffj6gu3vvN7+/8X7vqctnzgJYxxb64IBTgovDDQ9D8VG5V44kZK0zsqvjqBIzGTwbVU01NzM4g+X7JHgZZlpEaVNNRGpTKbm/UTVMHyQ4vShkmCXHe5WUqRpKvCpBO4qmpIxCTEORhOkcxZjBMC0roUlOkuhOhTQtDTaOV19TPnHJh5mYJWE2RwnmkDVxpTcSS3YqWsRMGJGdumEaDG7VVHroWTa5TEu9sL2mEAGUSpjHMR8LGIrGbjN4SVhKNvUUQ0kwl7vBXicJi3CdhOs5FuMlDP6JJAxSl2w0K32mheRBwbGEYymWMbg0a3lWMI+3EsrHhCVqplSt00/RC3NUoJJhTo/crdTpWkw296tmF70ZpqwJEMYAOsw4BlB7yYcgIhzLsYLBR7wp0xCCGGbn4z8oyFdxrMYaSo6EonUKUnKpQWys41iPDQwFRrrDsDiEmIa8WmeihmOjcMHVRVETUdjMsQVbSZwcj4/TPxK8g15sYwjEdM1M6YmEkhrNsipN7lEMIWY7Rz12EOSqFlf6dh2ZRFSDFzuJSNPjSpUaF+a/lONlaKS1XjmRVgTjtZLS9sYPhrAXuxjm5lh2LK2n0j1VvTolgSHhRopxNjPqBE3MVHWtEC0oFZW4h2Mv9lHCmXrUBm9sUuRE7ADHTYLWLWBOetFKVrcZoQr6F9vtHIdwWGwnEyolVzBPLBvKWycuCvxkjg7EGBw6IbAk2DrFGlI4joBs9lD0ahMJilKwMZ+/VhBVsre6cktbPFzmRTcDhNU9HBp0Bp5Skgk5puxQU6IA1+cxfkqp7cUxMqe1rbWtvV3INzhMId9nyycrvehlYNVit4+jH7cQ/CKEsqpRCc3L1VzXJaeiyrG0osUUy4dbyYfW5ZUbqtrDgv8VHK8URST1yGasSzF8uAOvkvBqjtfgtQyLLUmGEkunVLM/EqMuGTmwZvmGOtEuj6hUvwpDKbXCaNoCuTZBaaPJptqrNIvMptwa031yABXov14E7Q3UfIJ5g/Mm0XvfPKEaR5vqW/E2CXeK/H87w4wsQYNmKp2K1frGMNrrNSJv7+Z4hyhbD4EjJwxR2vdw3CtKuyAma7pGziWEEfcJhLd6cb8wc0v1oVsryuuaNwVbD1WE28PlPrwH75XwPo734wFqbFkvUqSqL9IimwIRAjim9yTVBMFVOXmLm8hYIwLyIMcH8SGSngWagrC8hVhjalKmrA3ZAPZlYyWnza5IH5FFxtCSwI/ghISPcnxM1OLSqbGRA6RcxFR4/AmOk/jkaNYQ0qsmT7oJrjUNM1kh/jTHKXH8SKpR35M0+314GJ+R8FmOz4nlCXg2jSh0HaFGKahPcwyK9u3uTOnpZAHO4BEJn+d4FGdHTqHhrNIpoAS/a/euXXsolo3jt6wWdY7jMXyRodDUG/XjSqpONpRsR82lzlO6wqEvcXwZT1BeUY9T5B5RjrkIDK8KBnpQC3bgKxxP4imyy1RE31h5jew4ktas+om0pJS4VYCk9ml8TcIzHF/HN8ZgNkYbNQlZ67cAZLg+eHWZ5Qf9cIJaxLfxrITvcHwX3xs5CjTFpFJSzNp4PKUYVOOcUoPa0rZ+kR90qORzwW7I43hrhILnOJ4XqVhEYsQsZO9J+AHDglGuvVq3ph/XBEF9X0xJCoNFLv6I48eiat10cpmKFz+l1hjy4udUx231rYeq2kNtN4rIvsjxS/yKMs3uowzbJ83Za+RyrmOE6vbm6OHm2qZ6UtxAg+LINLNPnMdOmnoc1LwbWg7Xbt++uz4aFSsShbuOjnCG6Y2qpjSnezqU1B65Q+SnLzuMZstqZO6c/AjJdk4yIWrKsW4it0UWRNVOasrpFL23jZO4caLE0OYpqMnDt7lm3LE3ycE7CasnppPjlE4bbBlXPXbymXiQ0BvNDcqfC3Z7y0q6QQxdciJqf48SUyASck9HXC4bNqJsOcOyqZ3gQmlUT6fEyW/FzxrnqwQh9Z9tum5SFcrJJsXs0uPGdA9jPuZgTonRBaaCuWnez8pUtV69W7FFD8/HO+QYjeL9DPflmmMTDgvdKWvxhGKUNep6dzpfikzGuKc/mQ/HyWenXBF1ciIRpVtGjZeJdGbVkYiXFdAAxraSk4U+xtk0iRVxNp0VjwwSufyNFt5kiHxkxMXCntyvp///Dk99c1jl1XmvBlIxBCozacxgszj+i4vFWOFldBd0trJ26qANGiVmXUI2DMWQWCmNsFPyXWLzGRZenZQqa5iYrksz6cChhoRS/Bq/ofn/t9bX7+j79znff6CbsUPcrmnlj7SygJ407cIdOg32EL0w/Il+PdbiLHjxZ/yFGIiUlcJF68Djj0C66TQKmkJ+3xC4g85o/xDmMjRXDmEhwwBW00sZwzkEq10BV/gMQkAGVQOYW0GfGaz03JzB2kFUD2GTA/tPXHky5K8dERUeQp2DhLgrToX8N9irDWfQBDSH/M1jNArxts4q8WYrdQfclZa+kgrrbeVYbc9UnLKwEI4uJheBufQbQCVhFcU8qHTxvoWQeRALaWJYhL9aOEmXEJDE36K1F+CYfQmLJQTpawV94W+WwL/TraEEc4bxwl2El4ue+228GkOPoYUMDZ1DyxB2MzRV2LbPrbBMbw6TrdERK188gYWhJ1AaDtFiBvv9Bx0ZtA3i5iHEiSCc9cFvqSkjH5agmu7we7HMsrkYrlGbL2CBo9Q28x9kJl107QwI0jAggl0c8nf5j2aQ8CfFI3VqXDKESf4/8S87Ge4mLolWnw/70xkcvx887H95BrcNQHKdgMu5yXa6may/XYTpPAoG8boTcIs4kfMiSLb7W8SbFbpAtSfgcQ7hjQ7MH4C3WCJR7kG8JYO7BjC7MuBxWXs5KD1KdEWV4UG8cwjvcuCkf2AQ7yadH8jgwxl8vNpNqfgpC+OAO4OHBlBcGXC7MsgMCwg/jKEMvlDtIbLH6YboOYPzwBC+SqJG8d2M6fQboSxZjuuwghBeSVfkVejGatxGz9uxBndiHe7BejyADThLUTiPGjxLKD9HTxGLDnC/cyu7jACzAtJSS/8X4aHQXCGBkoQ7KJ3sPVqkF9CX44oYKfJtOmiTXUApZV/RRVRJNC7/m2hdFKv/UHzvHY3vAfJCdIZFIStSA5gVOoNvgmroW04qjO8TxKFTjaFTVpDnUeq/YLtdBDHP1NHKdkr/esuNQjhLt5It9P9CsU80O1vLWtIstJSEbEgH8UP/T/w/y+AXlBUnR3NpWOhG6kCbKG830tclC+fLEJ4upMOGKJnH+vUyH5xsBvOz2dZ3CZsLcTFnLMDmsQUI/A9QSwMEFAAACAgAAABBAIIeD1QdEAAAdiEAAB0AAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc51aC3xU1Zn/f3ndyeTycHg5UXFASPMkCqKQWDAJAQfyMglBiEovk0syZDIzzL0TiNb6WFsVi69qK7a11mpRay0gDAnUatutu+tu9/3qut3t7nZfZd+vLq5C/+fOK5NMgC6/+d17zznf+c73fpzw3rlT3wFwo4y7UYBCDUU6ilEimLfHGDXq43YwVN8bHDFjvYY1LCi5KRgO2usEhZVVfRpcgsuycLcY1lC7EXVDQ2EpyqBrmKVjNuYIFg2Yo/WB6KAZrrdDVv0Wc6zHjsRMS1BkmWZYMKcti4c4GtX+y3R4MI+H7o6EBsyYYH4SKByM1O8Ohsz6LsMeanQTcoGOhVhEZKGgZQuqK/MBVuXf7UW5hit0XImrcugMREZGIuH6llDQDBNnUcw0BgS1F0LtUN8Vi0TNmB00LYeJq3X4sERQGjUsa18kNkCeF+YH13CNYK6zFDLCg/U9diwYHizDclRo+JiOSlQJPNOPFxREdgsaU6RN2tvYP31qBjGUoUZHLeoEWiASHiVJlEZ+Zqn4ekGFs2SZgXgsaI/VbzLDZswI9aTGrfsDZtQORsIarhMszVLhD4XMQSPUFBuMj1CwGbhSrML1GlbruIHWmCOGMcs2R2hyZow2sCBJEinqIjs2mTKNEdK/Fg0aGnXchI+njdfZnTlA4B407XbTsoxBk7ZUWTVdNh66wnodN6OJzI8Yw2ZLJBww7G1Be4hflm2EbaqvIo+g8yBzowUbNLTq2IhNaZpy6aawo2oUInUL8mHtc1Msfh2bsYUmaO4PKkus9Ff1udAuKKu3R6L1luNJGjoFl+eqqy0YHu50mHfjVnRr6NHRi61pWjJwG/kgXyXEbykGV+bVe3/bTNgbq3Zo2EYnnhIzXNhOTTruVDdsjtUlKXWjD/0qytxOT8jD9A7FdRnuVCB1xXD+zXtY7dqlIwA6ocsKDJkD8RDVWF7ZlidQNW7erEREp5ifcbsV0YynKZca0hHEHiqAFEVCo0RVObNacwXhQojCSjKjUIV1RBSq2SlUPcFdIW7WsFewPHe/YRPvrridlHlTeqTUY+mwEWdADdAybHNDMGYGeERQaab7khQyA/L8TGjYR+nki0NujKJQPe7ScTc+SWuxHGGkIMY6jBFF02WVk6Nej2k3luFTuFfDfTruxwOCWTmr1FrQZoQgS0rtk/f6U/NE8CA+reEzOh7Cw+lQlwNCfQ0ZVoe533ZS0A6144COR/FZ+kXYmc517M5deyhGcvuYwJubhFpi5gAjUNAIWS48QUO1rNAKmqmjWPXhxlI8peNzeJrEm+EBS8WBGRx1hwL+vI4v4FnaRsgMDypQkuhXC8/p+CK+xCRgxXclhalk4PfnDUGC9Ur6X9HxAr5KJ2c4to1g2GLSnHJ4irmqHR7mbm56CS9r+LqOw3iF1piV3tat/g0MfzEjPBAZSQ48ORpQc41q/2s6vqECqMuOJOlRlHxTxxv4FtmKmSMR5SkV+YiYPuXCUQHcOIg3lS8fF6zNI7pLmanq86BQcViGkzrGMUFR7mOaMbuMIG0imNc98iCe0QDynZkPp3L315RMvq3jLXyH2rFMO+0YgjWXxF8eUXlQhPUeCmm9C99j7lGmaMfijMaOMYYizEJOGB/Fr+r4gcpPZYPZkz0oUdK5Fb+u4zfwnkBX1UpTKNQ8ZitfvTx/Iu9vLsVv4YcaflvH7+B3BUsyUIEhI0bWSDKNxogNtCTHxOX293TuXLNm9dqdTOzlbdN2pCAbld3/vtL7HwiuruxvnhlSaVdTnP+x4Io69a+5dZO/w9fS2t3r3+hvaeptdWYVxj/V8SP8GQ007RXcMlnoCmePuTduhgOm45Vl+HMdP8ZfCIrNkahSUnna9DO1S7ocJc0/wV9p+Gsdf4OfMsTl2kuXqkL0gIqSu4NUiJLsspmThuNZbcyotJq/U4Hx73OcUq1o+Md0cZQhRuGvv231tWtbsge5cQb/pOGfdfyLii8L85OviungXaYHLvybKmL+XYWLfDFGoftPHf+F/1bB3bQnndQatmOU0eoZDTmXzkk7HTWWJp30f3WcxQcUueOkgt4LOOh0LfwSNeuHOj7COcW4oQJT3QXOmVptqyrjIPWJK0UE9Xn1OHO8KJNCKdKkWJcS0XJyHbsXBv5o3J4SDlKefkmRU1FWqotbyhh1g1ZbcJjMLa68AD3K1A/KLF1myxyVM4bMwHA3S/J9lvK+C2zcodTmxnpGNvHoMk/m80g7oioIpsS0q1CeaqZRk4XsNvpbaEFyuS5eKU8GIr9THAfMbO+V3tHfMqO3ueRKVUeZMXYbCuFiXa4WH51kMMckBdfP7GQzm6OSx1JdrpFlSh6T0VVMCwD5fK7RLRXyMU0qdalSeXjxhc9T5fPeOCWqSc2kYt/fme2EhM1VeZaR7jhVMGJO7oCkXpdrVftTGInbHtr3+lJysUqX62U1vYmBM8hOwTNdGgrsRl3WKLBCli6MONKgS6PcxPGgqr6mRIKMof1E1ql967NF5sV8fqqcpgqT/c0o56lmlQOkSZdmaaEO7IgKzk2xmDGmmpiq/hZFZasuG4XtkWZHUkuVlf15nCTPnCZ+pqz+ixvCGdmiS5u0J9M1CUtFuS0X51hx0d9y0TPYbQj7r8LNW3rUcbcq1+jO3hZcyHAnJZ8z0qvLVulTFxkRddtQnnUmf5ghJdXt0qf6lL/epst22cFaSJUCRsy5p8iU1lN7lkdZH8gdutwpO+liySajlykx6emjl1pCzXTF8P/sQsSY1rV2Rs1wpmuVgC4DQgLnMJZ1xu2MEASbLqkpymJrzMayyYgcuQ/qMiRBupiVTKRXVOaHVZJ3y7CENBnRJawuyubnA1TOGopYpibRnNuI3qFYZJ+xK2S6JSIxXSyhymYZAwM98WiU7aNlDmSrtdwd6t5FRqdJqyUSHUvyVyr7ZUyTu3S5W9i1+XLhMoVcBp7e0NTb2e5v2dne2dfKOqTtYjsalUI+pcu9ch9NNNkLbL+A4VxYM5PwzpDfR+UBpZdfEdTMoI98rQJzelfT1p7Wne3+tjZ/j0A2U8bp+5s+IxQn2aU9wcGwYceVstfl3j3e9Es1DusaKYqWyIAy0bZg2OyIj+xSlxC7lFe5M8Fd3XSOONF7YWW+SzlSPYsCDwyTgNRmjQaR3FIYi6vrq55IPBYwk/46O3OFukIhY6pujkTYLcSMaLtpD0UGrDkl8oxbPi9f0ORZVoNyiMVq9txgeDQybKaOT95ybTTUfQPD4rOT7S8FmER6Cy0iZFrL2iKR4Xj0wuEhZ2PvWDRfXZcv0E9H0WKEQj2sI1kwfFFwc2t3d2d3gy9ghMMR26du6XyGjznP5/iub3csMuKzh0xfV2u7T1mT5YvsJkSPyZhnN/jEJV9mDpWcbt8mfS75Cmul3PlJdcMKJ/u6hKXAwlygdHfmkq9NW0tfP7nkZfYT6bVJ04dZT9WTplcZSWRK25ek6hs0nYBRR5hv0sZk0vqeYcslbMxnSeY8Z4ptd+e2pu4Of8emBkcUWekMm2bU8gVtyzeJtVrfLjNgxC3TAU4Kyhe0fPFw3FK2SKHRqfzhsBlrCZFyk0XO8fTd1sWsRJNEuniaEZTFUxIY17HoKQDYDpfLg/JpiHyGowLshEf9MYDfHnWf7rxnYw7XH1Lr8jBrWKgLQ34/wq9bUOjg8VWfhFSfhrb9JEpPwF1dcwJzq2vGMX8cl5/A4qOEETnA50Kou8ZrePIS4l2G+Wz1r0aFPOpQI1KNUvmsHEzhDxO7wr+8unBl4VtYOo5l46g+jEVtx7CyJoE1p7AOSKC5aBy3HHVAZ2EuVqTe1xKNOrScjTtQzbkVnK3BZagle3U8vl4e44qGgi4Na+flUPE4NqWoGOB2hXqlpy1FRJtijd8d4+g6hCtPo2+757aik9hxGmXba07ijtL52JmAcdSR2gFHjkV8rqL8rsflWE0N3OAc7YJ8iOs0lhnZs93qzyz8Umcv4cnCd2m1x5zAYAGOZERZ4iysJYratEIK3uBsGQFOVXuGJzBSABIZHUesrZqKaD+NUSpof0dtAmMTuEfQUOQtmgAj/yG5R309IngHSxuKvcWexxN48hBe9BYXeosTeEaNnxlI4FBDSa235BS+rMT+/HPnv+eMXkyOUHL4/NFxfC2BVxu00zi4Pbv4OvHWKkzqw3PkJI41uJzVE0CNt8Tr8mrjSEzglBD49DZn6W3Aq2VG76RHdQR3Pg7jByT0uw6hpx3k3/cWn8K76jxOvZKh/bsZ2k9j6fYkZMacfu0YfvMkfq9Bc075wyQn537m1Tx/lMCfKJ7O/Xgc7zc4FP7lBP6WYiv1libFhmvUlyO2f2hwkwtXAj87hX8lre4E/uPw+R/xtBqF+H8AR39el+fIOH6e4fTwuXuVMdWN4/+qa/nImswBLOVzHS12PRbgZlyFJo6a6XQt6McG7EMr7sJGPEBDfYyzL8GPN7EFp/l+G234IdrxPjrwU3RKEbpkEcuKxeiWVeiRLeiVDmyVHvRJHNtoO9vlafTLC7hdXub3q7hTXsdOOY5PyAQMx1S74TqPShTTWJ3fqPN7EPgIt2pYyt8HCH2E3cnvjzBXwxmuf4Cq83Tx6ds+IJ+POnZcQKNfQat+Qtm0smPSVUyvBF6pPo7FaWttq0kJ/ematKm2U2TnOwjkrq2bkIJCzh1URv0u5tR5ixLiOqRs8r26usKE6ASbW3tK5qY0ocx8Qi5j5fKOLBiXRfPkioRc1VDiLalLyJKELH8OC5wtdYoI+sz3aaE0unkdx2RFnQo+cp0TfA6fDx4l5T7q5Wly4rzJT3JcSw096cw7b84nx7UpLTdTv4BJ6EH19xKGhiAh9lB/w7gDIYbkEVgMhE8ixt0RPIMoJbAXX+X7Ja4chu1oZwlKPsQsCvYc1jgaOMjfWWxuZmD7AHMobMaVcXKejGljJFgFxfba47KSdt1QpGycEqEUOHWDt6hwQtYWKLsel49TIDdz5i2pmJANnJRbErK5uiYrS28xDfjn2diUjLj7UcqDZtNKy3E3buS7AZ/M0blbXRqmSKpnMlERbc486RiXri3VwpzWU51FOpsAwH00jPsZyh+YguisY1AK0fucVcZzZ/WEbGNjIP3ihEG5vaOOPHxiXHY1FNV4i2rJVUJ2K2upUMay5zAWUwQczk8NdVpDsbckIXu9xW/XVRe9JfHthcdkX8+43HOEEr0SFVglEbK1Hs18T043DzHmP0yIRwhzgJH/Ybrio46qGlF0nhNJjzjjKGu5JsMQTSLnyWXJlAVOO2uus1M8xq2u5VJMP0/hqNR6XXWKxfaaWsrv/tp34at1mPF28NuT/C5rKHL8Y2/d2yptljIXl/OUq5mZKzJ8JHP141x9gutPkq/HmVKfcnioVzyUq//K4Lh0hvoyFGWm0nRrZ6nAbHorlCedGPeUfI7vzdAZeUSec55fcp7PO88XnOeLzvMl5/l15/mK83zNeb7uPN9wnkfkGNQfQkTelBNyEt5fAFBLAwQUAAAICAAAAEEAUZVb20oJAAAOEgAAFwAAAGRldi9jcGdlbi90bHMvUGVtLmNsYXNzjVgJeBPHFf7Hlr2yWMAIAggMEYRDtiyLcgUsB7BlAcIHLjIG44R4vVrsxfKuol0ZnNLQJE2PpHd6QJpeKa3b9CKklW2cOvRK2zS97zu97/vOl4S+Wa9sYckEvg/N7Js37/3vnBk/+fzFCQA34hkXilAswCGiBKUM5celQSmYkLTe4P6e44psMpTWqZpq7mAo9lV2CHAyLLSY0qaaCNanUtJQs2qYLghczhyGCmtV1YMNQ6ZirUe1ZNqMmSlFGijDXMwTMF9EORYwrLJ4NWKW+6SUoZjBmClpcSkVD09+GwwlB9t337qNYVlzHrPNFHJhIRYJuE7EYiy5wgjSqmq9DM5exeR4SN5K3+yCKrsaXHDBw72xjFT7uhoqO5yooOnhmi0btruwEtcL8IpYhdUMay1BhiKnU6o5FJSVFImiH/WYKkumsluSTT01xDCHtEc1g0yTFYaQDSAHYKiy+ZpEhTiANSLWYh3Dol5FU1K0mMNH9gVs8WRejuOzGqyohfVEgmKr6lpoDnyoFFAlwo9qklmIidynmlyTnmJY7MuVFLXpJKcGQQEbRLwIGxnc+SwMQp9ktConTSuVjvAdm0VswVYGh2aRF2Vl5yRgSAAFf+XV3SOglmF1AZ7DFLQcvjmow00CdojYiV0M86ZR8hwmXFI8znCdLx8Fx1uHBhFhbp6gGpGBpDkkIMKw7kq9e6yoJGL2d+SkrCS5F53Yw7DE7FNSilc1vJrulaeBudCIKM+6fTPUZ/OjowzNaBHQKmI/2hgWxJXBoJykFAiaCSPYpgwQ+qZIJ4MnJzwppVc5GWyTTIqBRslzADEB7SIOooOwzMJH5g1IpkxAGTblYuFVElNuSyuUxlfk0+T2lslNpOYwOgUcEdHFfZWnpiUr3HFM1eJO3MJwkGyo6VeGbMekNVKRGkqaStxrUTVvW6Sl1ivr2iD5zKua3hOq2eft1pOKZhgJb7JfNrZ5A6ae7KdB063N3S5sx60iuiExiFSCbemehCo3KVSRy30zK25qkVJZRlyAIuIYerP48/kmZdYnenWi9w3MzF47cC6oOC6gX0QCA9nWZDmjQTKUrZspCUlKizqgNCqyHuduqbiiwibZ1tirlnN1EUncRj2pN6WnkzxhogU1GzAFpEUM4gTD0tlEUoePWzNe2wUyr6uBO2RIxO14CYOL0EY0zk6F4vBZDbMZLxVxB04TIisQ1C+ocVLr5It34i4Bd/OG+fIsiClfkhenemTNNXTFaX7qCq/IqzwjqcjBtqZwbJuNkPhjRHPhHng4kleLuBf3MczPds62lDpIA8M2X3MBWfb+PBz2Np4sTryWoSgS5kfQ60W8gbeVUqoRKWE48SZSFdtbv3HLVp6ukXBjrN6JN1OhHuCTtzLMnV4lkgtncFbAA9xZb89LvJjaq0lmOqVMt/ir+WqKPcTFvkPEO/Eu3sjpLOdLDCtmmpxjVWUH3/QeEQ/xmDsM2sAJ50S8D++nJOBSOpSUemyIp+uslTQp5gMiPoiHyS2D9g7rWD3ixIepZ2cLP64rvPRNb4+S0LVer6l7+ZKcMnkFfVTEx3A+N/tmqxN7lYr4Aqg9P5qXc9NWuvAJZASMiBjFWKECmdI0T7Fm7Xr2OrGYW5AfAzfdqcZFPIZPUvQGpH4lrGvU3Q9ReGnGz39+oVk3e/RySQIepyDlXab2p82pQ92FCRTz+vu0iM/gs5RYFlzBF7WLbwJPiPg8v8q4TpD1inUF4uQvingSX6JQWGS+pashGuXxmsCXRXyFh32OqU9p5fSv8T1f51Uf5ZeibzJsCfB/DZE90VavjxLYeyoS9lbubDsQ7ahvj3jpOLIYfF1HA7f4K615pLWRH0PfFvEdfJf0yvpAUk1cPacLHGWEImy1rPnNqqa0pgd6lFS71MMFifIV16E1LyCXH/whXommJPe3SElbimvq3CYZZTm1t+8a5NUVus3NuIqEdpDW4n5+jhwoIPJaJFylLQn4BbWlrgbyk2ldrWquVu356qlT1MkJ++LviunplKzstuLkpKtGDeenw6xB103DTEnJFsXs0+PG/FL8wYU/4k8C/szL4C/k/mnRqjao9yu2hsnKmOr+Z3JdYDNOCt1L74GEYqxp1vX+dDI0m6fyN7YPJZUC7F0F7nb5IsJSIhGjyqD+/jc6HXLyfGZyu5grm9gF1iBGNTpqwgnJMHg2ClOHrmB3FwH/zj4kXsh4Af/N3oRnZaU2O8mMDdQXiqgh0cuJXxlpJtA3vfKI8j36WkEjo7GkagTsEYvx+/RbahGXwokf4IcotlgfgoM2AkfHIXSOoKx5HK7OqgsQM3CPYGmLe/koVlRncMMY1jO0BsYQYDiLFTTZxHAJN9Y6/B7HJWwfQ6gIh4YvP+0fQz1nmTuOxk737hHsfdx/njQUWRiWEQpgOWGowBICWkuvniiux83w4ke04kbx81gnoE6AS0DNM1jtxo+J7iDsjfiJJeentPtp/IxmZAFbS2tOoj98AU1VGby4hdAeesBWf7OlPoOjY+gh+KPoqy7JQMsgVeuodtDsCSz0OCYZTjI6LU7VOgKjeNk47un0OEbwygxeVVsScL8mg9edhdP9xmG4A+777a+3DINzv6221FPqIbkPekozeHet4CnlEjN4L5GFDIazaD7E0XhKpr2xA/Ppdy3hX0ez9fCgEjegigLsxzZUYy8COIIgTtCD6hRR76Yn2L3YiPuxCcPYbHlsLUqfhUfA4edQI2ChgJ8/yx+yF+buoq/n+MvtDNFynOjEL/ErO1OqCAhPCvcoPlI1hkcYMvj4RVwEzs9Im+30eKaLoL3vPso4B427S/yOTQ9CpN/y03eQO4q7bxrHBGXSpdZAieMx5yg+lcHnAv6KEn+Fo3tTdwZfCAhVk9TyDYEMnqL5zPTYSTeuXZQk9eSWBjI1TO+zRsvYhShqY5c5O9nEzSpi1MT4CWkDG6a8LqZxn42ipXpZBl/1T5SfPoel1f6JBbh8DmULcNcwShfgTmvNoom0WO68nQg0sX4JIaXSU9PgVpLRoJg4KWPnYh/Fqonyt5mgtiCCVgvgejguUwiLmYVvAjROXOZ/iMkSCPgEKyonIb+eqtdVloeBMvc3RvGtR9E0s2YXk02/sXD8Fr+j0UnU39P/v+LvltOK6UGg4h8oo3uPin/S+C/8B/+D5/9QSwMEFAAACAgAAABBAJ0ILGbhAAAAQQEAACsAAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzfU+7TgMxEJwN4ZwcCYSClgoQNLjkA9DxKkAiEr1xVpYjy3c6+6Lk1yj4AD4KsRcQBQXbzI52Z3b24/PtHcAVDhUGhNMFr7RtHEedQ9LPHGqz8NFV0fnI6aRaN77dKAwJs6VZGR1MdPrpdck2E0aO84sJHRN2zi8eCGW1ttxkX8ekMCacbTWJbdf6vNG3HLk1Yf7Df5dFOK+71vKND+J19DfGZW8j5x455bs6ZYV9wvH/0QmT+yjnroNJqafF9y8FQdKiL5KvdlEIV8KGgiOZlNIPsIfJFqc4ECzRq6aYFeMvUEsDBBQAAAgIAAAAQQCOaaeyihAAAFoiAAAkAAAAZGV2L2NwZ2VuL3Rscy9SZWxvYWRpbmdFbmdpbmVzLmNsYXNztVkJfBPnlf8/W3hsebhkQjAQEASCLR+ChISAcTiMEwy2oZhA7CSEsfTZFpY0imZk7JCQO6RJ2jR3IGmbHglpSFpIsGxgS9J2N+12u0f36t7d7XZ3u3f33m1z7HujkWzLMrC//hZ+nuP73vG9+73Rdz86ex7AGhqZhsy/Ii88mKahRIeGUoLvgDFgBO1ITAW3pJKGHTHjhDKzp0OFzHjYIlxeta26dTJQgxdelGvQdUzHDMKisBoIhhK9Kh60o1Zwl4qaRjgS722O90biiumUrI/EI/YNQrAQueo9XszCbA0+IVhBmOUARY14b3BH9wEVsgnFVdV7SnEZAWXM/HId81DJhw2ZsUTUiMQZwtc6htVhJ5l/g8i7QMdCXEHQbLPdiJuWQ2qbEFmsw48lBG/CSFnK3aRtGq4kzHZopexINLjVsPrajIQXS7FczncVs3LFcPZ5jyUQglU6qhFgVqy+nkgvU5uZB6ehlrDeTPYGjYQR6lPBfqOn3wiyFDEzHrRUKJWM2ENBy4oGt6geIxW1O6xoRo03GiHbTA55UYPZwiyoYyVWMTOV1fINrb8I4QahfI2O1SJgWUaCVFJ5cR3WaLhex1rR4jjLdAxZtooRSuOsud1sUDlVg471otMyPkOoX4U32RrY7pUTPaQpqcIqbkeMqFWKjewWfK56O5mybIuPouqjZsjxjHJsRpOGLTqacSNh+gRlsiF7Fdv9qqrWfHdpqJ68JC62VUcLtvGRbTPjIYQ5VdWT/UZD60RRneVytGOHhp06PoFd2eiJR8xgTySqgjsNu49QZPYQGqomk7x18pLLeAKFBmGyW8fN2EMoZ/lu5J12I6YIc6umRNjqxXZ06ujCrSyc4tjdG5HTXFbgINVdpbidY1ZU3q+GMgoPqaQd6Ymw1vm5j+NJwx2Euqn8KeMdQXsooSw+hWUdNJNhOYOhoxshDvgoe6WcgGOtRTaUjh6wususVLflqn5uVUtLAeWLG0V0HJD4LkkkVU9kUPJNVEcMnJ88thrMt/pEhY5fKgX7yawJsvKDF41I6rDAhDxJZYQJwYL0pnRbPmUjBnQclFOWGym7z+QAiyhLSA9JmriLsLYAzUtZyWSTu3Xcg8OsA0slBxQfccEFjiMauk/H/eI2GussZRlRLx7EQxoe1vEIjhAqJjqPOBYnjRlhFVW2aulpHoxw+I2l6IleVt2l4ZNZGrzTsqN5MKQSEqQaHmdzTOUq2+UlB1uKTxEWh4x43LT9oni/3af8MTMVt1XYz3UnqWxW4WN4UlT4GULgwirc3Zc0DxrdUdUg1eFpFifKUqi4StbHOWjqy/AsntPwvI4X8GI2pJ0E0sopJspR5dm1Y8fuXPEYt9UgbntMx0t4mS1smzcnEirZZFhqzPfGQxfwPS/24XM6Pi8ZZ9qAEU0pcY4v6PgivsRmjVitkX6mtqjqAnat7hLLvqrjNRxnKkkW7eDFUPYIyld0vIETnA2yFXKKbLBHw1sskbORKxM3iQaNaIf7Ps7UXyPMHyOyi+3GiT+378UpvK3hHR2nReiKMcgcCJdbzmptyrKMXiUqTusYwSh7raOhHT0XT+g59W7HWR3n8EuMHLGaYwl7yEk4XbJzXse7eI/VrO5MsVbypM9S7Srj8vZNHd/CLzOqmeJ8cFlr1sd3MhubmSkj1uDj9ul9Hd/GdzhCYka/ajLjnC0lzfKTZRtxiZ3rLyngC8ryXfyahu/p+HUxWkWBI7CQCXmLxkW839TxW/i+E+ts3ZBTHpqaClD2gfC+ht8lzJsY1jsSKr7DtdqD+H0dP8AfsKMfZIOrbHG8vWAuGMekqc9IdrCGVTyksiWuAIfCpa4Uf8QBKxv1EbPejiXCkaS0G3+i408l00v525k0OezsIR+K8EPRvyP9X+j4kZQ6Lys+aTvFrhQ/5mCOm3FVir/mxktSfiga4aCol+wskfcTHX+Lv2O6Tm+yS0KJbbb4QrHUlQmmf9Dxj07fkM0uXvwzfqrhX3T8K/6N7TWRwlbTyaReIzwgddWS5H1Nfss4pV9ksgoz4tL+H/hPDf+l47/xP66qxrb5OGwqbqHN5LjmwNlucdeZws/xgYYPdXwkYeKbDMIu1GdY7VxTGZagE1GRKNIpshObo1wj1UgenaZRCYvoqHK7UgmWd+WFNFm4yjVSqU5lUkOnOW0Hp0wql9R/gls/mq7TDJrJgZmQwLy+QABfUucnbGbr5BM2xZnqT3N0uozmii+MdT6SeVz0XCaU7eAt165c2zQG1+CleVSp0XymSQt4Vpgo9U5pindNmQkuTDqfPyeAAV7froYcrldwE0SLCPVVU8MV6oLIz+1DXpM9TnJLtL1Upyulyy5Jqpg5oLy0HOc14mFg6cXPzcBUpVM1BTJh227am3rYw2RUGu+YWzLqq6U6jep1CtLKCW69xbFCmW22ZFKqZO3xA6i7zEmtGO9zYNI1Oq2ma2XiSiW5NjLCRkb4xcYgWkPXa7RWp3Uy8MyexJ1PzBI2J8xQX2ZQ5maN1uvUSDzolEesnaluThN9EvTU5aWNtEmjzTo10ZZsnXVMEzPiXAFjfGhOB9lH9xAcz5L7oobdYyZjbZuVEe+QJpD16XcVMjiBwBhEg0ZswwWTQDKxIJOEj4fiH3qpmcrLaRtt16hVpzZqJyy8EF1ODRFrl+qVBJgU2fxVk88xxoRLq1DfqdMniGelmal40sV1aF4cfY9G3JYtmgTTwSYIG8mwQ8aHabRHp710CydD1tgeaSEILfmJKP+LxKTOPh9gWfNgIsLOoFEXYfklwXqpg27j1EW3F+5gxlfNKI9MLKJo6A6d9pPBs22efnZNRWJKjU21m3Fbrs8ahQoZeVtbrjnzoUTiqoZ6dOolGSC5IeeYbHIKaS5UJMomJ5mWqSraYDCubCfmOjpaMxRkXqEDOvXL1x4tkYkYYRzTKU5mjnHG98Yxri/EeGo28gHhvNBN6mSR5JOkyn7akLGhKfuhZvaENNWhpMzV0IBOB2mQfSs7PHL3O6lEcM7tkD0H4y6dDgmGdyzRyvI9Oh0WUaeFoqalNLqPcN1Fs5T0LcH8/MSHaW3p2N3c3sxhNT3be7qOX9YR6Y0bdkoOeu3EfmP9BTtT18FuaODS32SGlXy5Yp7tqVi3Su4WTTEzDr1QP5Ny31dUXZRD4Ab2clZGzsHkW6BywkVatD4zFQ1vVrtUdyoStQt9VusaK/v/R0EEdXm+UQvgisjeDjOVDCmZiNlD8uO7XnA4s7cri+cWUQhLMWuzabJ5k0aiTfHsH7ZmltCzXnqOntfoBe5TiafNZWPMIvEBs1+5PDOjQ86eL453aRcwQ3Qrpzoe0pe1mmZ/qlDHOBXi7qGEKgB+62RFVU8m0WREox3cWXLXcIxw495Nu9pb2m9a5ycOLX+/tHr+iG35x7UPtf5uFZJvqM40n5ni/RHLn4qnLPEVxi0lnqI9VEbeUvocYYmTTuvG0ahzPlqocN3AqnqyB+1SeoVQ5/Dk/tRv+J3RV4Un8uWZMRL2yxQaFR5fJDQ6sVTvfDNJrpMvVI3j+hRWTzISsmrl40BjtkmpzXb1jcRW/LKXXqXXNDqu0+v0lWz3M15BrUasO2wwKaMna8Py2Pi37/3/W/TSNzMsL4x7IS+YhStmavSmJOy3dHoMV5TS1whrcm7BJk8qsXbc9Mcc9fq5aXE8YZyp/GaPn9gPuI1oibOqnRLo/DSQqZ4avcPxekla02jYbQymBmW6GWCsgnz4JboXZZhP96OSnx+Q30LwFHzy/d95rkaA1x+UZ3qI3w8wnKyvZHy534PDzn2eu74+gyc9H99lxp6OCqbwML+t4OaU+F4emAMaRfEIyk7xK9EjfPUyMlDD91q+T8cMF2kNI8lORWAEMwO+OcOYG6hJY/4wFo0hS+cG1PP1KvkBgN9X8jlW81uREKGNXL7lt55vBs5haWfNCJYNYwU/13SOoG4Y9YHTzt+KNK4OjOJaflykhrFOlnwbzmBTEdpqv41S35zjmFebxk3FX8f2UbSdQQfhDPYS2ut8G9K45SjmODi3OTjfwL5j8JwK1BXXpbFfAPaH0wgPo49ZN3YGfLel0R/wmXI9jb5R3HkaqREMDuNQII17R/HA3uOYvc5zDo91+p6o9Izg0++eYg0ewUm8g0dZNpH9Rszm61roWIfL0YClbIN6HurX4Qb+vwFN2IhObILNFf8ImvEkY7yOrUxjO1NpwTC28Ulb6QhTmYeSD+R3hVm7NWz/APP5isMaHp3uegDzlHnfNc1q1rfYc6Gc3vcUiycPfPOImG/jmTSOnszZqMSB3cEUYoi7FKr5TYw7W7RW4yjtPexL47P5aB1YKvOMi/YtZixoNwu/91GRMdk6JXZ79mWUijlPiiEzNhTNttbww6E0XjnG2+w/X2ZXSuP141zO5fXkKIb51UFkh7uS9bWFNZy5v+nev+pq/CqOGGAvFuIW3ulip72V9X4bw9zBULezjvdhJ/a7Gp12uecDLNLQ+DFKQRr7J19OlbMAb+CEK9B59s5ivsf4KGeOYgafY67z5DklK8ewqCaz9PVjqHgb3xChas7iV4A0fjVQwzGRRcz5jV8eHbhZ3ln+NH7jLH4bYMf9nVH8Hu972sSV1qIP/TlXygimOHx6sAy9bOAIQ0TZCWIMl2DIOL/d6QhWjhLfkrkLN7N3SNzfjz2uLKtYFjFZpe8PR/HHHo6UzmI5x1n8GduRoybftjajv4bjbqg+nglVmpV1qj8/irm+v3TC6q8cD3G0oHlYhOJGx6oL0/ibcdDiCytY+r8fxT+dwb9LcJ7BzwhHsYAfPiZ2se3rPA5mpSdNxcc//pFkBcHixMCRfNs57OusOU3aCHnPkF6MvXU+012bVZOmilG6fJQWju1W0OLMNofvGMqGM7SkCHvdLLPOU+nhNHC14DuuSBVpWnYMi7PmdBZWpKmGXfEsrcqYttIj2YkNfOiUE4CitW2Qb66DWI4hDvS7ONAPsVXu5pV78ASn4zdwL97FffgOG+X7eAA/wIP4CR7CT/EwV5mHyINHyIsjNBOPOpasRMni4o30Ia5ix/z5z+D/EC9oYMPW0Cd5W2L8TQ4/LnAZE+FqNpgYbm4gTVfvzQkjZ0/TdW/lpfTH2ZxPTKDUn6sIP+Y9ydypwGlqOMYEnXiemTOmkz49w9Qg5mwdpQ1t56i5s+Ys3QSM0Nb22roz1FLElvXK044i1J6jjs7AWbqZCwZ1jtCtvLyPrXEcc9pY0TW1jnLDjnLF/5djP0LU7Wq2nr0aXP4W4GkugM/w7nOcop7nGvQCJ8wXGfYlhJhbGMfYa192tLcE0+bjI9RyqtRom0bNH2M+ijjMJXeSRt1SY3lkdCW+kuX1ODWQdVezsC5NKj8eXuE3HvVchAAnBkkNHNoUySClKXoyT8mvMtHXsIQepydcI13nptYKcfQVZyhRhGzUvJlzpQzDE44g01A0e2O21H+KqfNY6NLyM5gAlgr/NN2Zf+KTLtaneZXHQvfkeVipfKxhfjs0FfRQPvRZlu5wznFWu9DiKvXvwyu3NN09FiQZtbzLbcR7jnTceczgNvtJB+Az9FTGHamTnuanldDoGX476lxfcq6fda6fd65foC+hmN6gE/wn71+lk07TUUSd3PydKimjt+k0pVH5v1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAB7jy50MAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGcAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQb4AAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAA4AAAAAAAAAAAAQAO1B5gAAAGRldi9jcGdlbi90bHMvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BEgEAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBQQEAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAN3o4jCWCgAAkhYAAB8AAAAAAAAAAAAAAKSBkwMAAGRldi9jcGdlbi90bHMvQ3JlZGVudGlhbHMuY2xhc3NQSwECFAMUAAAICAAAAEEAQUloigQKAAA5FAAAGQAAAAAAAAAAAAAApIFmDgAAZGV2L2NwZ2VuL3Rscy9Ib3N0cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCCHg9UHRAAAHYhAAAdAAAAAAAAAAAAAACkgaEYAABkZXYvY3BnZW4vdGxzL0tleVN0b3Jlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBRlVvbSgkAAA4SAAAXAAAAAAAAAAAAAACkgfkoAABkZXYvY3BnZW4vdGxzL1BlbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCdCCxm4QAAAEEBAAArAAAAAAAAAAAAAACkgXgyAABkZXYvY3BnZW4vdGxzL1JlbG9hZGluZ0VuZ2luZXMkRXhwaXJ5LmNsYXNzUEsBAhQDFAAACAgAAABBAI5pp7KKEAAAWiIAACQAAAAAAAAAAAAAAKSBojMAAGRldi9jcGdlbi90bHMvUmVsb2FkaW5nRW5naW5lcy5jbGFzc1BLBQYAAAAADQANAHgDAABuRAAAAAA=
---
# Source: cpgen/connect/configmap-startup.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-connect-startup-agent
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "8ae9892a2dd2b2993ddb80465c158761623443a1b5fe3f496afe16b3aead4c71"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/startup
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQAD5HgqQQAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrLkksKikt0HMEckp4uXi5AFBLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAGRldi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAABkZXYvY3BnZW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL3N0YXJ0dXAvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAZGV2L2NwZ2VuL2NvbW1vbi9QSwMEFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc3VTS2/TQBD+NnGyrePmWdqGUPrglWctTgiCuFRUQkqbSqkqIU6OvbQuztryo+UfIXGCS4tAwI0D/4gLZexAlUCw5Z31zDezn78Zf//58QuAB9BVpJDmUDRkkGUonhinhu4Y8kjvD0+EGTJkH9vSDp8wpOuNQ445hsUEFIW2o+/7rif80BaBCh4XyjGsJGFpu/pL2xF63xOy74W2K1UsIM9R0FBEiaEyjduhJWDIS3H2THpROAh9YYwYduq9aeC+ER53X/T+d0q3MQ5RZKJON+ZX0bCIawyK4xoWEa3PRDYOVSxjhaOq4XosSmUGiiFjOm4gOG78ASSqHRz77pkxdISKGm5qWMM6w4JhWYPI83wRBGLi4OmMbizvJsOyJU510zsSUjfd0ciV+rZjC0mtULZdSzAUerYUe9FoKPyDOJECRInqtmdK9VuPv/rVJVqD0DBf7RpeUoWjwVD+N59BffraFIm2AUd7Uo/+VYRQAzfyTRG3kSE3prwVI3EfGzRl8ZWim+YMDLfobZUsI5tpXoC9pw3DbVqziTOHedzBXUqIoW+TRODhJ/DnF5jvNdOfoX6Atttqn6Pc/oZ1sktvUN2jfXm8zz1SOlXlHKudr613VKCEJWJSo6JNdMimkuOoxbTmMYcCIYqEKRGqQD9HGfcookO5JAfNdp2DcxoNxlG7JILKlYsciZf/IO5NSlLItujpJB+99QtQSwMEFAAACAgAAABBABE2PTZuBgAADw0AAB0AAABkZXYvY3BnZW4vc3RhcnR1cC9BZ2VudC5jbGFzc7VW+XcTVRT+Hk0ybTrQEmhLWGrBFlNaiCCoNLVYStlsQyGlZRN5TV7ToZOZMDMp4L4ct+OuqICKu3XXgpaIR+Vnj/4/HH8A75uktCFhOZ4j5czL3HfvnXu/+9373p+XL/wO4B5k/ZiFMgUeFV74GKoP8zEe1rmRDO8YOiziDoOvXTM0p4OhLNQ8oKC8QCnmWJqRrIQflQpUFbMxhyHg7huaGR7WdBHu484IwyxzmCES6rnWNrK/WNTcU+wh4kc15ioIqJiH+Qx1CTEWjqeTwgjHzVTKNMJduiYMCthjCZ5gaA2V8pJ3nXE0PdxnmWlhOZqwIwpqC1zaDrecTDocFSJhl2MBeZU+/FiIRQoWq1iCeob5pXwxVCaFk38/zrC8RM7NxSI/atAgq7CUIRwqHWVpafOAH7ejUUGTiuW4g2HutFquiBTTHEscyWiWiJpGNKPr14SVUysIKy8KEE2aVaxAC0EQ59KyLdRzHaAK0I2bRjxjWVSScBfZ8SFdRCqwEqsUhFXcidUlAe9MujUs7+vs39Yd7eomkHM+HS0lwpsyFnc003Ad3aVirfTi7evcHev2k+RulSh9L0n4Ua6Rl+2hm8RTynUpmYS4Bm0qIrJJvHHdtIWC+xjmTQPWP2KZR6VXP9qxQcX96GSYzROJWCadtoRtCyLlgpmoX7WIyMbqKvDWfSwu0vLbCgiD2umNHs0Y5UnRbVmmVYEt2Kpgm4rteKCwL4/bjkhRz5oZwqEm91FqhD7imkOMEzxFjFPQqyKKHQzKGNczYsfwzXmRp2sADDtV7JJtUJfio6KL4OXOoOaM0C+qpuHYfvRjt4IBFYPYM5VdYRD05bR80w2KslSjEPBbsE/FfhwgVhjcMPupMu4w2u7HQTyk4JAKLncDxYUj944ZJSOKJY6EAqFiGMkp3VyLuDBzIrZXpNKyY2tDM3k8tR+phIbDCkZlN5D2khtSi3gbKtFOMgxDhYk0Q4Vm9xEvXL5TOvvknqXCls7LaIQEaDTvlMIxFUdxjCYxtTDX7WuQmqrRvgDKpP5BPKLiURcux+zVdF2j5B/HEwqeVPEUni7gCVHQHZZeWxeCYvKEtjcPeJH755XOnlPxPF6gaM3hXs3IOHLA1ZFWqTaZMiyThi+reCVvGBOEUIIMPV1mgqCpIhKLaCY1JKz+HFjEApHiGhVsdszh8dFens7v+K92AtlXxLSkwZ2MRRvOTZq7vUQN24sZ1kF/tz4GCNT2uJ4/EP0xM2PFxWbNjdOdXKukFSG80TQd27F4ulc4I2bCrvLhtB/v4X0FH6g4gw8Zlk2Hohlj5qgI9/DUUIKTBR/mcce0iIqVqZlvf82se94o94Gt3Ejowm7sMc3RTDpSnOb1DPuPp8V/28x98sa2zcW7sjwxzRGRauhVXnwiB+unKj6TXamkNNumaKuRJMDG/fgSXyn4Wo6Zbxgai3zlcstNns1TIJ38/0EqcXMpMSmvTbgc3zGsG+zcFd0W3dLW4J545KbhKM1MGtMN8syS78Om1ZC2zDHNJs6RoK2BleMHhsXFplyXpskRqTHBsOgGLhjUbYYhrC6d01FkK/iJoemWgFIwyVB/Y1UaTjllrKZzeBbNgFl0VaJDnn4tlMc0rR6S0SWTDo5X6W0JrUwOmRXnwSboB8Nr9PS5wgAq8Dr25FUvkZkcLcMryn6DkkVFlibIr6jZ29ISqJtEcFp6Hrf1tu7NYtngBYSAs2g9izVZrGudxPpx1ERza2WbZ2XQM4mOlX+MY17PWWxuyaLnAvqAScQmKNAmrKfzux2d6MZWWkEM3I2N+XUTJSJjXU5RAnVQsYAsgmSzkKwWkM4S0lqEASyGQD3eIK218F2hTbpqKwoWKkR6pqD9Ch3BnqsiErhS5RLYRlqrUC7vMzTWJQp/U1wKrWNZ7G2ZxIN8YxZDbd4Vv4Bu1xcRb/MFfZNIncIgKSwVFSfOoI5Sk8IjF6FcgJNLL+gLeieROY3agt3j7m7Q1+YlkB7O4rEZjsevjE+4JZVZr0IlPZdS7sswhy6eS9GIFsq/g/DYQKgfQDMO0RGZpL0MWt3s58JzGUHKNE7/mxb/QyC96TKCEahvua5PULJvX2VH2OUQMG8+nsni2XNonY8Xs3jpHNZMc8XvKlVRJNWE0Tuum3dxktZ6cn2KZB/hY3yOL0j/W/f5vfv8kYghrRnO4WecR/BfUEsDBBQAAAgIAAAAQQC+UySJZQ4AAM0cAAAdAAAAZGV2L2NwZ2VuL3N0YXJ0dXAvTmVlZHMuY2xhc3OdWQl4FOd5fj8haVbLcK24hIktsIDVatFijLGDbIMkBMishNEKYVAcPNodSYNWO+uZWYwcYueoczhxTrcN7uHUqUPapC2h8SJwEuO0JSVJ0zatk7Zu07Tpkd5XWqcU4r7/7K6kFSsbhwf+ub7/O9/v+Jev/fj8lwHcLk8GUYV5Gqp11KBWsPioccyIpY3MSGzf0FEz6Qlq77Qylne3YF64eaAOAdRpCOqYD12wImUeiyWzI2Ym5nqG4+WysV7TTLmCgGt6npUZ4e3yuM8051np2L2OnTUdzzLdNsVqoY5Fik+tazrHTCeAJbzPOuawdTyIeizVsEzHcqwQLK3EQzB/xPSKzxOC9eH4tP4Jz6H8tuZrXwUpuUHHKtwgCCbtTIZ2WnZGsCNcWdU5uc4mnI834UYNN+loxBpBk+2MxIyskRw1Y2PG8JgRS6YtM+O5MSM1bmVi7WqlxUnHNDxTcPcc8pvj18PI9+jNOpqwTlBjFHivv76tytvz1BLW0YyIoN71DS35ttcYV+5eEp5peML0aHEUGzW06ohhk2BB2VfCwPJMx/BshzAo29tdfE8Gm3Grhi06bsNWQehaEoE2ari95nHPx+BhteMOHW/GNkF1xn+9NDwzzAXktmm4swzQhdAFQCg3Ddm2RwuNbGsBee4J4mDYGmnNOvYxK8UXrZEg2rBDRzs6qMG44dGDdMGyShg7rFy3U0cXdlHHEWV5GRaLGlVQUm3co6Mb9xDM2ZzXPdw+5DI8gjsqMLhOlm2I6+hRegf9tHQPWt6oer1Px73YT8SlzcyIN+r7s1t9SOjoxwFBnZsbKkReWdpdIXkCOCgg0A4J1oan3HjCNdz0CddM5hzLmzjhuunmwdb7lQ/rMajjLcq8eTQvgLdSSAGBrVYqgAeIGb+AbCwWkACGGE/HLOZl65CRHLOHh1vH3QBSjKdjes7EjLfzMYwRDaM6LBwVLJzGT9xy6cYqe1iw9Y34cmpzm+K9MYBx4uyWTZs2abAFt71OPu003aRjDZmd6ZxLAO/LqtLiBpFR+ZWBo8MF1brByiTTuZTZnvNGbcd62Eztyyq4K2LBtvDh1835yoL8EnRMx0M4LliUKqcR2OGfkO0bVafPdHNphcWH8TYNJ3S8HY8ItvwkTAgHo6KXNoQraWWPj9uZ2F71sCvn5RyTSrwD79TwLpWfrBk3X8eeAH6KQTeSaUbuPXivhvfpeL9KqCXTqOmw7bRpsMbqWcNxzeJjHT6AD2p4QseH8GFBeC5h5B1rT6an7CG0d3YlOvu6O7qOdO7r3dW9OyGIzGnf7O1+If6ojo/h46y6TB7PsDKzy1UJ54cD+Gn6wRs1G3Osf432cKM3armNhVrYyGrbmLEb2zvjtP5n8QkNJ1V2PVVWnQvAMNI0ce5KV0bJ0vHzLD2enbWSrurBv6jjaXySfk77mdo0d/cuT8lndHxK9QrNcrvGs96EMv1ZpWFEgf+Ujs/gV1j6FNd+X5jg1opQKcNefIp8Crufxec0/JqOX1fYjb3B/ezBGdU1Qxy0Tuv4vJpiVowbY2annUkanirJvGPVIwsNv0k4T5vK+LGSOuQe6zrOoqoc2HU8afqeDOIMntORx1lGmr2m02AQybusB/aPOvZDxlDaZBs8x4IyF45Mx7EdN5Zg+ValiBKtpFEmLoDn2c383GjkZEZZbqNCTtoesTKzoKPhS4JbXkdWHyu4pVSbIeIFIrUgImWbCn1eo5FxH1Ij4Yss6o45Qu+y7mcNb9THzm/p+G2Vj/NLn/YY9LTgtELsV3X8Li4xAKaCx+zRYwqPqjl9Xc2X35jVbYvgu85hsg3PKFT+vkLgHzBHwteANoBvCSSqSP9Yx0v4NlVzs2nLm5U8RZbdzYPXvlQi/kSJ+FPBuvDgdXSvAF5mC5h2nT9Whzjv/4VC4zcC+Ev25JyTVu78Kx1/rQAatIf7ihsC+Bu26tj2cLQ10ry9SSn/dzr+Xjkr6JjZtJE029Pc/A/4Rw3/pCbef2Yp9HXImF7sQF+3mhDm9GGRpk0x+Fcd/4Z/p1M8+0BfnJUwXEYUJ9F/4r80/FDHf+N/yqWQfCFn1EznjDl+1az909+YDT/i96mPezwvW0YQxCu4rOP/cIW1nmeY4pd+a9y0c4xXNYeiAUX0Yx2vKqKFJOozjVSRIiDCfjVkuFayVXWtVlVgW63MsB2QeZx1Sv3ez7Gg1EitJpouAakrzap+ADsM19y6hZ5mfndlknZKNe/VZcgqkDQVv7bVyXzRNVmgy0JZJFhTMNGyY8lR1Z08ut/IpAwn1Vl4ZlGsOdC/68gddEf8GuIikUK3LNElJPWFWtMx4akh+Mbw3FuaBzuCskyWa7JCl5XSIFg5l9L0nunf9duJ4tC5PDzYUSHLQpinUvsVWa3Lm+RGZpnv9gdzpjvj/Lfh+pJ4ICCNrJccUls9h4OGy0OG2Zq2C4VPk7WCRrXruA8RkvkwcctxIk2yTpP1umyQcNHd0/T9im2PkTFGTGeXkSR/aldP/+00hw32hvb0CEHgjY7PPrqUigq5R3RpkWjhiNvt94kkq/ztc2bUa0pv06S1lDeM2S4rbQZlo2zisV9umeNQM6DJrZyfBzuDcpts1eR2pRDhstwnLc36sb3mREI5kNNKkUtRQNtgZ9G0a2h9A7fp0iY8olWr3xc4EYfnIlYBU78/9McTQdkh7Zp0KFU6i8iaNjyRUBHy/CNh63U4apreV6hLl12ym3lIj8/0IQF/U7hYkyt7uU3p1a3s4TnnYHg2KS0pEb4ml1kOSKgbs49pa4/TCUpGXJce6S2omLCTY6Y3Ba+14QrmldFQyzVyry77pU8d8MlhFgFnwvDr8fCrn/TrckAdJBeNqDR0sxxkONekTPXtoC73qd+SginLLZ7iNDlMiSVwdO+b6vw18P9sWByUt8oRTR7QxZCh0qDpsabGduZKA3LAHu6x0hzr1LBzTxFbZTTq9CMpXUzhoa8mmbYLg1ElSgVvHoBXTIOEpdnuVFvUbMLS1N/d07XvQP+Rnu54vJvDuLChLSiNbANGOmfOU5pzMnzNn42u+TFngJBXvqL34lbG7M2ND5lOf0HoAlbp5FiPkS0+a+OW6/qFMTjlM1cTr+RNX/GpL+zXCWskY6gTjErHSlPPndemxd1tleef2RNFxa2aTJQpMzV4avI2zo3liN5tZnheSSeKzzMUDybsnJM0Vd3gg/8jYqvaS6h3lH5k6DHZO1Puolp5R1DeKe/S5N2cZIQntaZp+VbmmD1mFvUrjNpT6P7ETCOLhAWme5hkadNtitv2WC5boWnMtbF/ImtWIJ97PpvJotNIpxOWZ7YF5D10Iqdqx2y0/MOXf0pq5FzwPjajBEfpcaOxNJlNz8j+1K2oHmehFl4/SMh0qOGjkWOI3s3kczrThuuqpq0Vu64mH+EIeV2O0ORjbPavTcojXYEYmzhIVkFkBNVYJZYc5f0Ys7tK0gipH4x5H1I/+PrXJqzjVeO/GhknZYZ3e7iTSYXGyFlIpOU5aJHoc1gQibaEFucRmsTKSax+Dms/TxoRm+tyqBKynvs2oA5hLEQzbkKEmqzCDQWuMp9fa0n1medRf+gs1vdE8thwDi2C3o3nwPZ3Evfx5nbBBbRtq26oDt2Vx/aTWBxtqI40VOfRmcfugw3VLXnsPYlF/k1vHn2nUBMa2FbTUBO6r0RfU6I/fPDUq89GQ/eHjqj7kBFKTsI8h7EZMlfNkElJoXRh1/ejp32f2b5ddVxbaU2M95twF27BADZjHLciiy2YwFZ8mkyypFqHwFWENNRr2HwFEQ1tS9u5XMbKy6i6gmV8fZmugTyIS5jnO+ZLdHaN8mTkC1j7PDJ0TpbqP3gOuSqeLyfyePQConF+1ULv9v3/2Ek0tFzEspYzePwcPlKFp1AXenISP3M6Evq5PH7hHH5JmVY3iV8+hWWK7Tl8WsjrVwu8ekpkMx2xodwRRb4LG6rP4zcAxfzUq98+hfVx+v0LL2KS/EPn1evC8xfV85f95xcioQsl9vGWIvu1LSX2PZFoHl95Cgui5/E7Jc4vT+LiaR91HfTlGXTiaf/6SXzKvxYicZhIA/2v424i+C4sxXaswA7ciHbcxj13YSfXLuzHLhzEbhwllh9HN3nsI5d7cAp7eeiK4yx68FX0MgT34gekvoo+P3qbseAKOjVE6/dzuQqdKyPW/CNUdWg4cwWLuS66DLmC+XzfxJiKw33VjJ4rOR8xx5h9T1PvKj+X9tMmZdXNKnwtoYE8vtZD83/Pj843T9EJoT+syuOPJvGdacCp/w4CITYfB321dAWdlYRRt4bhopiHSMPDYjFlYxSi9qygmAU+Uv6MSGk5jz8Hwx46PZWptTydA4Mk5sG9oKN8kfAL8O13I6Hv5vG90PeVmn9b2DyJH+TxL3n8xwW80hNdsoEF4H8Ll6uRegWp7/VuvIjV0XqpmpTqjWckmJfFeVl6XlZRstxAoptIpPL5InZHX5Q1J7FjUm6elGaVs8/LxkMN1WclJhdk86Rsycub6+WuSdm+rbahVhpq8rJT8rInekHWNNTmZW9e9kXzkthas6xmiTz5NBap6w+fgVZ9CtXzttby48Cy2s9tq5lxr6mbBu0FRulZfAWX5JB/fYkWX8I3/etL+I5/LbjfwWquR+jSB4g3Aw0Y4rk6ydqWYhUwme3D2IYRYnCU+BlBAhbeQqyNYoz1II3HWBmeQIagtynJxWfhUd5xXOT1EnL4Oo5R7nF8i9eXeH0ZE36Yt6D2KhIaXmGkr2C/vzZw3HyV0anREOCLwkf+hWhyaK8mx3381VLzQ/IwY2yqCPuQiFJ/FevFKv+XyuCk3H9OklWYrtoFmD3CTHqUpeiEb//b5RFeV6FaHiXVY/76Xn99v79+QJ7w+0YVD5c18iHUyYflo/JxNPw/UEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAkAAAAAAAAAAAAQAO1BAAAAAE1FVEEtSU5GL1BLAQIUAxQAAAgIAAAAQQAD5HgqQQAAAEEAAAAUAAAAAAAAAAAAAACkgScAAABNRVRBLUlORi9NQU5JRkVTVC5NRlBLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAEADtQZoAAABkZXYvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAAAAAAAAAAAQAO1BvAAAAGRldi9jcGdlbi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEgAAAAAAAAAAABAA7UHkAAAAZGV2L2NwZ2VuL3N0YXJ0dXAvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BFAEAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBQwEAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBABE2PTZuBgAADw0AAB0AAAAAAAAAAAAAAKSBlQMAAGRldi9jcGdlbi9zdGFydHVwL0FnZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAL5TJIllDgAAzRwAAB0AAAAAAAAAAAAAAKSBPgoAAGRldi9jcGdlbi9zdGFydHVwL05lZWRzLmNsYXNzUEsFBgAAAAAJAAkAQwIAAN4YAAAAAA==
---
# Source: cpgen/connect/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-connect-config
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  connect-distributed.properties: |
    rest.advertised.listener=http
    bootstrap.servers=mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9092
    group.id=mill-connect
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
    config.storage.topic=mill-connect-configs
    config.storage.replication.factor=3
    offset.storage.topic=mill-connect-offsets
    offset.storage.replication.factor=3
    status.storage.topic=mill-connect-status
    status.storage.replication.factor=3
    key.converter=org.apache.kafka.connect.json.JsonConverter
    value.converter=org.apache.kafka.connect.json.JsonConverter
  pod.properties: |
    rest.advertised.host.name={podIP}
  jaas.conf: |
    KafkaConnect {
      org.apache.kafka.connect.rest.basic.auth.extension.PropertyFileLoginModule required file="/etc/cpgen/users/mill-connect-users/users/users";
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
    # Connect puts these into the JAAS lines of mirrors as they are.
    for file in /etc/cpgen/mirror-passwords/*/{,.[!.]}*; do
      [ -f "$file" ] || continue
      quoted=/tmp/mirror-passwords/${file#*/mirror-passwords/}
      (umask 077 && mkdir -p "${quoted%/*}" && jaas_text "$(<"$file")" >"$quoted")
    done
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
  checksum: "99ed557f70dabfd8ff2d3495656fcf5c"
---
# Source: cpgen/connect/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-connect-live
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9092
    mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9092
    mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9092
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
  name: mill-connect-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-connect-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-provisioning-program
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "93e3b7a2fdcf0095b0392c1291ad78292f7a896f039599a8efa25dc242ef8021"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5XLOSSwu1g1ILMmwUijOSCxKTdHLSixS0NPTh/D0kwvSU/NAYrxcvFwAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL2JhbGFuY2UvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAZGV2L2NwZ2VuL21pcnJvci9QSwMEFAAACAgAAABBACPV6aioBgAAQAwAABkAAABkZXYvY3BnZW4vUHJvdmlzaW9uLmNsYXNzlVbpc1vVFf9da7ny84udiJhYOCaPxCGWHVklBUNtGnAcOzGRFyxjY1JKnqVr68XSe8pbnKSlZW2hZd/api37YnaIZ3AUMjD9lA/9yB/CDNNvDBN67rPkJRaZoJF0t7Of37nn/vfSl18DuBVnFdQgwBFUEUKYYfNxfV5P5nVzNjkyfVxkXIbw7YZpuPsZAm3xCY4IwxafyHONfPKw7uSG9KICjkAt6qBybFJRjwaG7Vkxn8wUZ4WZLNrWvOEYlpm0PTM5ZGUFQ6h3dDQ1xXB96kp0PRFsYeCJhOPqrojgGoZIIpHJG8J0I2j0j07qbiZXh21o4oipuA7NDJtWTUwLcqLGmmE41Ja63L2eq9mJp9ZJ65G6WlRcjx1kTcYyXd0wHYbGKuLj93HcsC6sadc2zNk67EIrx25p7o0MUf/cNKzkjJEXyVHdzTH0rJW3zNZzdONW2bp1zGRiG+Ic7So6sHddOChblMqiR0G57ariEd+4FUGnnwdbFC3bVaDhFypukuEIixOennckFH6p4maJg/BY/+jI2LiCLtzKcZuKX0mgXbOa9dFK1gkUnqPPCml8j4rb8WuydFam78Zqod24peAO3MnRq+KA1BFb1ZGxCgWCVTpje9PTwmaom/V0OzviuRQJBQfRzzGg4pBkqwrcdM5zs9ZJspFTsl09n+cYZGiuRjspASlsBUeQ4hhSMYwRhm0brOnzYcwQtIWeZdjbVi2Ta8FHkSoK2zWEQ64ext2yaMcYeqsyVuerqmJCShtXcY90P0C1xzG5zuBV3+6yphVMYEqqvo/hyM9RfcVCj09E8BuG+r7RQ/3DD4z1TwymB0eGFfwWD3AcU6Fjen0dnXZcUSB4EUCEOX8ZRtbXxtotaX1Wuiouq9gKC1XsLEPThmyNiRlCJ6XdIF2WPZvUizqlOTmnz8zpFaIjctF/KiOKLnnHMUdI91VQfAZHVg5qya2CChMWxduStdiYqpCNkhkuGSP0Ahl7AjaHo8KFV82ocdvypvPkSljPzhsZmsTX+jSes62TOhFUi0SUOsBJFadkYLcV9DnRZ5kZ3Z003BzNCOOm6yj4HX7P8aCKP+CPa3xZYyRVRFGu8uZPBJSaxsN0z68eDJqusG2v6IrsSkQieJRBS7tWsSiyndp4TmimOOVqhA9NXrGG6QmnU5rzuIo/SZyGZvKek1PwBJ7k+IuKv+KpSmvytYx5xFWgiCiEkJVFY9vaSJS3e6SUZ1Q8i+eoGnN6XhZl22B8QubpBRUv+nkimyN4mWHyHnlJdWuUjE4/GZ0rN5hWblTawEjqYP+YVmlV2sBgql87WrkxtQe1ctvSxvp7D04l5PH9Eut/U/F33whxypBG9Pm9siFlmGLYK9DNNa776Q4WqOcwXNtWrSFM0IWfdvXMHN31Pj3Ha5Xc+YQrUafgrMypgylpy7MzYsCQKupXvOqUnFR8ByzLdVxbLw4JN2dlnYYw3lHwLt7jWJA4ep+hdVWJYc5bc6Js1DK0BvSMa9mnGf6xFidlwmWhh3UzmxdOa8qy5rxiz0bvfopx/HRRVCE/euXGURbRR/d52nDlc+NDhtqBXsrHwW6NMaiDpinsvrzuOMLh+IRh91VZzvHZOsxXI6WqXSam3tlF7zD5CdBILzFQjGjVQiOjMdR+DuwsTRjO0H/Y39yKWvwT/yIGImU/EluExtYL4FPnUJtahDIU2N/S/vVbOBbdHI1Gt5ZwbXvLvvPYXkNSGlqCx+QZDy4gGOgKNgbPoKWDztsfD7CWfYGvoJWw8zz2BDC5gCY6iCaWkDwDZRH7hhYQLuEWolz48Y2O6Obz6K7Bf7BruCMarcy7gx3RrSuLUOIitsaCF9EQC13Epr0k5D1fRgn7S+gLdoXlftMFHJ5KxIIl3BULncPoEtIL2HEBE+XNvedwb/RoCfcvIXMG4UBXeAF7uvki8jFeQvFLzANLOL2AqL8ZfYQWW/BcV5gWS3ishD83hpfw9FkEUcK3+A4z5TFXHo/LkYXxEGr8SJtopv9tFNkmqIhRzK+jV3Mz9ZDtxNOCOdo7gR10O2p0Ad1AxbsTn9HbbhGt+AK7SdoefEPPmW/RSdLj+B/aWYBeT2F0sAi9zDYjwRqRZM24ie3CPvybtN2C+kuo52jjqGO772Q/QGNbvkfN9whdQjfHruVvzQ/YyZoPcLw6zvFQPV4n1iAB41Uo8olVRlCijKtNi3g++hKFI1TCK6tIqifASY0RAqBKngXwBq1r8CbeojFCVG/T7wN8RCuFZh/jU3yO2P8BUEsDBBQAAAgIAAAAQQB9x/0XQgQAAJgHAAAfAAAAZGV2L2NwZ2VuL2JhbGFuY2UvQW1vdW50cy5jbGFzc51U31MbVRT+LvmxyboQXAgVpOliQZOqxNaKrWAtEGkDgdRu2prWqjfZBZYku+lmQ8Vf1QenDk8+9MFxfO9rrTOaYab9A/ybHMdzN6H8io5jMnPvufeee757vu+c/eOvnacA3sa3MnoQkBBUEEKYoX+Db/J0ldtr6Xxpwyx7DOEZy7a8CwyBZOp6CP4vCJVGWcFzUBiO1XjFnHfsMvduWN46WQ2P216DIZ5cTOX2Quqea9lr01H0ISahX8HzUBmGDXMzXa6vmXa6xMmvbKZna07TDxC6tpIt6AwDt46GkTGIuIQhBcfwAkPfnkPOsdcYBu1mrWS6+dWcyQ26cNN0HQoZpDdlZYzgRQmjCo4jceDuMvfWKdeaZRN6MptNZaPQMCbhJQUnMb5LUdOzqoRT5lWTQl7N5wsMau7w0XQELzNIE5OnV7WJRvjiD236BPopBa/iNUKqO3cFUiaTysiYRFrCGwpO48wBMTJOsySQpE1ebZr5VUFtZj+1bQfi5CzekjClkLbnDkRok0ZyrjpujZOuS8mjzz1K8n7e2xUx3UXRTlnAUMEg764Su8aMSlUmqwhgTpTMPMNQcrFbZQhi3lewgEtEiUs1YAi9MqlFcZAVYi0KrujuYgQ5BnZSJLyiII8rlJpr1k2RWjyZ7RI8gqt0Y1Kl6i2IZ1xjOJc86nZ0p2usGyTdkjUXQZGMZWHcIuOSMG6TURDGJ2RcseYoh3nHIPViOcs2V/yqLHBfz1BpyzOpKHt1j5cry7ze2Q96Vo2mQIm71F+UcLeEGCIz5WqnO2Xdabplc8ES15VOA02KO1QGc47jNTyX15dNb90xGrEwqjJqsCU4goo6w/heeMvedCpmB6Xd1wu87DnuFsOP+xnrOLaDXua2UTUb4znHqTTrXWj8p4uFrfr/qLxOiHlereqWJzqNmAowjWj3fKMRwSYRzDRq5Qg+Y4gybV3rLD9n6GGMiMratunOV3mjYTYkfMUw8Z/Sk3CPIfHvrlSQbWfq5j5qAFBvjIhPHlkhWtMHl3Y+pdVxmpnYPfU72C++I6cx7G9G6V+C0nF1Sa0AzdnEIKQHP0NO7NA5Hj1G79P+9xItDBj9crWF4Xcf44Q6EXqCnmIgsT2IV0bvt5ByWnhdLwbJezRonNFbePMRBevx4fr8wApi6MUYrcq0CoDFKL7xDL9CrwrS/A7hn+/gTxM+LWf4IC7UZrX2gaLt4CLwEKomtsVwZwez5HoIUCXAAQzTx1wAUnaxPzESXJGosaMwsdoBvk3AYZqntOiDnyAFHmIoHvwusR0P3q9o25RXpoXL30+F1KV46Dcsqx/Eg/GQQdYO9P2gsq/EME6QFuW2EjJ9FyJYeybHeT9DYCzyBGeLAfU6MaZ+qBdD6k29GFY/0ouS+rH+K3oPSyVRQus+koUNmjWKXqGTO/7Y8MemP971xy184b+I4Ut8jW8w/DdQSwMEFAAACAgAAABBAMi8+2duDAAA/xoAABwAAABkZXYvY3BnZW4vbWlycm9yL0d1YXJkLmNsYXNzvVgJfBTVGf+/bHZns3lAWEJgRXCAILmXQzk2gJBwBZaEkggFbM1k9yVZsruzzsyC0dZabWtv29IDtLS1V2prFUVDErx6aWutPdVetva+7H1Zy9HvzWyO3Www9tf6S347b9573/m+7/99bx47O/QggJUs7EMBXAoKOdzwMJQc0A5qwbiW7Aq2dBwQEYvBsyaWjFnrGFwVlbsVeBmm25vSViwebDOEaBWWD4rkUsxQFhUHg5FUl0gGEzHD0I3glrRmRL2YwsDt+TpnvhjTUKJgOocfMxjUUZ6d6WTEiunJ4OVJzehtSQlDs3SDwa2lUvFehosrwrla1leOnyqCDzM5yjCLoah1U3hTY1tTSzOZGB4VFY6ZVr2fPBHguABzyFgtEhEpsnpnxZhtZGF9+MUUHNYhe0ujnjTTCWHUF2Mu5im4iEPFfIap2UowKJ26sUmLdJMrKs7LqHJ3MRaiXMEijoul66aM7t6hpeicuoSloCLrMFstI5bs8qEK1QpqOGpRx+AfJWxJSSFanLwsEimLvFxWMdae4fV6BUsYZo875F0iohtR04cglslQWs4QGGvGTkMnN1kxYZL+ctelHCso/uCx9FQsYlJQZckjQ+p9WI2QgnqONVibL7KatYQgSl+nSEZEm+STExyO1VnBkZmSLryMYz02MBRH9KSlxZLmdkF2z8wXXfu8aGR4QFM7tVhcPygMtVszVZGMiqhqdcdM1dGoRtWSUTVmqYf0dDyqHjJillB1GhmOe9QO0R2jHUlxSNWTwqxT23Q1ofUIh0kqrlkUBQlVUyN6qpe4yYCnNZHhrx6KWd1qu2lplgipJrkuJaLtjlQjnVTbbfdIPslRTWtrO7RIT3udPPxNHJuxhaFA72SomDiPss9cnlcTxzYJEO5IXDeFPJowxw55Lj6zNxkxbfd70cIwjdyZJF66UReJa6bpxStoslVPGxHROLzkw2K0crThcgYv+dHcQ5blOH/49Pb5sAevVLCXY5+M9zHw42hNMTDVEFelY4Zo1pPN6XjcD4YrJLK8imF5RU5c5c3T7FT2EXZcydEOjbDDFHFhb8rhNQkYkMAheUU4ohDkvaQTspW56FIZzh/dNop1cXQjRhDR3NK2tamZzm9aDrkM5x6OOBKUUT2il+ZyM0pu8xPY6xwpXMVQaAkJOx0VE0mecH6i/Mp2yk5DRGMRClRSzgQBUprjIA5lwZWtptcQCQrUJorI+XndO8qpcp80tJfjGlxL7oiZmxysospkr7xWhvdKBa/LhxatMkx9uA6vlwB1wwTBtlvueAPHG/Em8pEhtChDdR4fZQCvPhe0FLw5K0K3amY3zftwE1wyj97G8Xa8g7ImpREcSvvMHLtzQ9SuUbJ63MzxLrybHEaokimJ2SDdlJmn3YfxXgXv43i/dJR//BbyHiFYs7jaknuPcBzFLWRvkiYYSivylFMFHyR01Y2uoJaiMiWCPVpnjxaM6IkEnZGd/juHTVLwIYY5+U+gXP4W4Rg+wnEbPkpCJdYxsG0+fByfUPBJjj58arhC2iqE9WQXaXxQi6dFC8XJjIptYzWUy3YKfJrjM7iD4iGVJjNW5cG3SXUO8pzu5LgLxyljO2OGzBP1fEck32WU3+zDrTjBcS/uI0rLqUjZ3hypPyZOcgzI+uPSolH53qvgFNk2ynaDYWi98vh9GMIDMmofzCmrjXo8g012W2DiYY7P4fPkVDN2jbATo8mHL+JLCh7heBRfznLrDk1irisRI2RzVzQ1yb1DeIzjq3ic3G2mO5zWpFSu5UakF09QHalRJZJ/g+Ob+BZJPaBLXuvHOr6xWzNaCZxljR7rfjsSO+IiX3X2w4XvcDwpy8ssWR+pbhAAyBoh2yBLS1qmgqeHnWWTtnUb+iHJ0Ien8D2O7+MHhDXk2tZ0KmUI0xSUybPHajZCYWf9ari8+BHF4Vpp0bMcP8FPyS1mKh6zcmplRsumyv3jJ734OfGokfn6S4lGv2JYVLF/wrDLzvDfyI7utxKZmvKG5WI8x/F7GTMe8qgWN4tI7T9y/En2uN5YMhJPU0ciJ//C8Vd7UlztTEoD/87xD1lwXZT68v15jn/hBQqJmLlVUO52CM0yZX4tzmNtvsLsRyFOy3M6k5NtE9Pk89gKulOQFk4nWJfRmPzBCsiDzMWw4qVk8pgQZW4KY4ftWsoOpkh+JGzhi3Q+slZSNO/YsGs7oed4lSmwhuNwt8QkecGIdSU1K23QuDxHjzXjGawjFu4NWzY0NXtZCUP85ewDyfxsUyfQr7BRjwrZasSSojmd6BBGm0wWsr3VIkaEeZn3/S/eFOUVUTkpNYp0+3zs9mtbLghPfEcbe+HIe49hAQK2fPsZjuSIyaNZPl0nYc7kFcxLrrALCfPyoA7D2opJiJ+wy6Qoj2uJjqhWPuLt8qUMe/4HzWE+3BgVN9Jbl9O1cvNLv3Pn6+AI9dZE4pmPFj7n4rE5JiPVZ3+LqJM0dDtu0HXLtAwttUNY3XrUnOZhi32sglUqrIqzalbDsGCUfSx5UO8RwbCtN1FonZq8yFDnUpwY+/b4WGzJEDkCtlJ6xoVZHtb1nnTq/K7KImzrTYn/btEReX7ayvGrjVo83kpdZn0Jq5vgRrybvLWErjZsKWcqm1+CG0owY1oRFpRgbQk20Ooqubqas3nsohJcThNrfGwtW6cwunc/ydYTTo6T6/jBKfabhx165P/v0Mz2ict0Xud4WQPDc2NQOTLm1m/pqlN4CLY1S+3WDoqRrwBaXN4rCNfNdKRb1UyV1alhIXcQs4Sqp60MwA8Xb7u7NttVktFuUu+d0MwQAXvcFO0v6ycEL9tI3QOdIgNvopu80Sgv+BIyC2VXr7Ct1O1M6rAUto1h3vm3UpfjbMZSyM+UoG7jAlbEfGCsmN4KID/alWEWvXP5zqbQ+tTRdTYNAXlzHlmfDoWo3PDQjPzqNxey8QDcVSfB7qYBYzPo12NPzkWR/ABAZHLrLmpJpQrlp6DsPYmicJWfD2JqAR6B/x6UVlcNYTYwiAsLUH3cFiY5TSUqYD68WEB/C1kpvXnBTmOBQu2Io9RMFLEyNsuR40qS9KmkyOM2/wUFeBiLm2sfhTKAyuOnENxbcxJLQ4WBwn5cEnIH3LUDWDWIdQV0gfP7GwawMeSRa1sDnuP24nZ7cYVnpucoFlb5m4d5+nf2Y9ctKCG2IcWhUI5X7R3A7j1D2A+6mbx6AB0hRdIp1X3w3INOOeENuAdxgK4hSsBbO4SktNkowB45fTUjLYoG8Jo+lJzCdXtrT+J6yfrGUNEp3ERee0vIF3AP4K2DeCdDqDhQPIj3SJr1cvQBRnrdGuIBX4AHigI8Y9UsZ2xrfexefNin9aGQhHxsELe7sKfv3P2ZEyF+hQFfPz5r6zeIu0kEl6S2iIvkKCNiSqA4MKUf9wyiv0ByeEaKH5S7bHdwxx2c3D20N1B8Eve75IaHqK4M4Av9+EqI+78W4AP4+hC+LT21kTjaJFOO05HIUR84nYM74OnHdwPuhyjk5iHE+ulm0oC4/bTYtfLJbmR32s8B9gB7mOaduLkBKv3WQH6oLUUdUQexCEuwnFIhhI24jJ4N9NaCSxGn96voaWEFbsJKHMEq3E7d/V208wnU42msoTZ/LavCOrYcl7E41rNrsZFdT88b6S5xDA3sNjSy2+l5J82foGc/6uxYfRbTT6NUweIzqFUQVLDwNJZS+M5RsLqBQvi0/Jy8OkzzZ1FGv/b/4XMkfYo9NBU2m6gdUkZb7f/MNoUuywX28NZzJGuSFC6HovBfKD4j9aCL4OEXsKjsHJbBncMCxOCpc5THnnG8n7LXvJkcvIAAJgqRyfUByloPPbVTWE2R9cNwlR1NO2oysbStJhNKlJn+Z9z9+LFMyMJl/p8V0HgAv5BR4FpGsOAaxK8L0I/fHQWvDrjvwx/6UGQP/tx37sQYoFhAsABspd8mGm9DNbbT8YWxGztwBZpxJVrsA5mLwjOYZvvk8FlsltYwcsLc5+F+gVg51swt8cmqmwG5BsKtQnrOq6rtx9+OYka1fN6C4hqCh39SdhdSQrnuGFHFQb/VtjgPXLNd6xnxoxqf4beEuElUm11VU11jQyA5Ygj/lkgg8ykXR8k0tmAEcpfYKAqU+s/6zw0wirbSGaxwgHlOoHOU0oH7MnrOoXqz0NatnC2yc8LNLqa5WhZky+zRcnYJu9QerWArWYjVE48N9m8j20QU8qPnMVzHNmM228Ka2HYE/gNQSwMEFAAACAgAAABBAALL7AUgBAAAYAgAABwAAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzjVVbVxtVFP5OSJkhDBdDgULpxZZyCSZpi1eClDaKoAGqwVZblZ5MTpIhk5k4c8Iqa/lDxD/giw+6lkVWH3x1LX+Uy30mAwSSuHzZ5zLf+fbe397nzN//vP4TwHtwYoigR0PUwCX0Mgzv8X2etrlTTm8X9oQpGXqXLceSKww9c/NP+qGjT0PMQD8MhsEA3pCWnc5ZPoEjbokhPjefO/8h04dBDGkYNvAG4gxjRbGfNutl4aRrlue5XnqL14TPoFuOaTeKokihdOK4bGBUEejiZRMXo81xA1cwwRCz/Id+VRTXXI9hdC53lkteepZTzsw/UxxXDUzhGoMWcjBMtLjyRFm8TD/mUgrPycRwAzc1vGngFm4zjHfBEVmNS7MiyPFiq+NshXt58X1DOKbIzLe52WweIjd3MKNh1sAc5ju42TwhD934QTWCbBYMvBVkEyqnI8XAfojhLu5puG9gEW+fq2tTC4bonmtR4Ktdw23Z36AkecE+TaFVVCXRuwb10vsUhOnW6pZNkiY7yd9V5jg145KBDJYp+RqviqzrmFw+tWSFZr7kjqSUZ7pzng/oLlYMPAhags560ldEOh4y9KcqgjYKgktf4bIGPlI4XTjFABUHw1KcLgWZHmWiWGLoy1tlh8uGR5lNX+jL5fYIVjIkb9ZVrTWUsxyx1agVhLejFKTCVTjlMpCX3Kxu8nq4O2j566eRbdMlmu2QbKeOVjkeOKa/49YtkwpN3WFW61RaebpVFCV1hS1SMtyKlVSFTxZ5t+GZYi2oWyy4iCnliE4+cl3pS4/XN4WsuEV/qBdfx/AMzzV8o8r1LclxFpPl7LtVEYbWrOAaN6XrHTD82JpOCGySrnOnaAt/Oue61Ua9Q47dDu4c1EUH+PPcxTfsXJOEFFlu23lLioyOXXq2WEoHJXy1VrufdEslX8hkoGqKpUhJalFu6yCtxliqReCWbyRdfHc3eNKSJW7ZBapukukoX9h394WXZAzGhuMIL2tz3xe+hj2GO/9LHw02w/X/htKb3QTjHj0QEbpbUepqenjJbtAqgk9pNnpuHVGvSDCfCkadvtEfgexntFqkfUbjSOIPsMQxtFcYaA4jv9E2Q47sIF0YgP4ldLgffTTfxERI8IAIVCBTiYUjjB1iNPE7Jml6/QjTP0GL/oxozy+Be8XUGzgbwhbZS4hMrqrllVOyF+RIkS0SSeIv3E7EkzQbOEb6GO+8QqK5HjlZTypY6OvMh7rZwGWKdxTjGMMsOVD+esBmKYFtPL4Y+kLiNT4AjvDhIYYX4qtHeHTYJfRrraHr+BzLIdkNGhVAI66PgV9PxWueu0XgLzqC19rBMwTOdwR/0g5OEHinI3i9HZwiFb4MUnqCpzTepFS+oi/fBfZFYAuBLQa2hAqhYjSzUEUNE/8CUEsDBBQAAAgIAAAAQQDsoJUNcBAAADIpAAAeAAAAZGV2L2NwZ2VuL21pcnJvci9SZWNvcmRzLmNsYXNzzVoLfFTllf+fyeNOJhcIE17hJYQAk+eAvCKJPBKgBEJAgkESFG4mN2HMZO4wcweJb6xVW22rlaLgo9Vq6UNbwBoSoqjV0tYqtda6L3e7r+66u93d7m53u0tr2XPuvXnNTCBJ3d9v5Ze53733O//vvP7nO9+Mb/7+zFkAK+j9NBDgQRrSFWSoyIRCmNaiH/AHIm162N8RjEaNqH+7HjCiLTFCZmUwHDRXEab7am/UDmj+uBkM+bdFjYgeNYN6rKKmsMGDLHgUZAuaSsix5oW0cJt/a/ONesAkpPkKGxSMJ0xKheHBOHjkY6IKL3J50UjcXBsKEbyDF92iRSoKG9yYTJgQjBkhzQwa4bKQfkAPuTGVMD6qay17AkZHR9A09RYBzFMxHTN4fQYklDtog1SrSH5SmPzIjVmEiVrcNMqM1taYbpZFdf504wqCW9eiITaC7+ayJ7VQyLipzJoaYH1Mvcw0IsFAzI15hIxWLRTT3ZhPyOvQDpZFNLbfsqJVNwP7ypo7TfHGQvgUFKooQjEvO6BNTdjU2/Qor2ka9WY0GG4jTPbVDFbYfswKl7KTbFBZyAJ2w09QypeUly9fVO7GYsYemHGTFjTLOnjOEoJr8SIFywh+I9rm1yJaYJ/ub9da2zV/gC0NmzF/wAjH4h161L9ZHlc7dwrnFyqShTgiRtgf06NBLRS82Qqbv4o1WhuNap3r9L4XetSD5ZIIS7FSUqmCcGiYpKsd2SKDscckU9iQxUy5WsUqrGa395lNKEmBluibPrdUKFjbF0fLkB1RXedk9mANPNlYh/UKNqj4BDYSikYOS/CEgjFzh5VejO8rTOCKlwm/ScVm1DKjtEBAjzAHFiUxatB9azwcsKMT7Fc+G3XYqmCbimuwnTBuiDTnU6sRXc/qEvJ9l0GSErCDkDswy0qAWjbCg3p4vFyZdoq+1xEWDwaTGSPQcx0aVTRhN1egZr0tGA4zE7ZadGX3LBwMWG2EQrqFUJHoNIG5QcUegfHo4RYHQIE2JIQbtdg+K4R77RC2qNDRypyz60NsgxHdEezQeeE5l3K4HSYXNmUjiBsVtKsIoYNL2VDjmZIGgxekqF+FiX6S0m6oiIgB6WxATAIYVRGD1OE2nT8XDI8z+JGCA32aWI9rjXCbB3EcVNGJmwlZIX7QoIXiulXgN4kfblVxm+wB2XEOS3MsEA026/L8DhV34pDkYSwWbAtz/RsuHg0y/ZMq7san2ICYrrcz23zDktdK/219dbRikyTZvUP2GafK7I/rHtwjWZaGz4g77ifEfLXD7XwVg9S7Jq7H9eHrR5IKqTK1Ph6JMJNtPn1WxefwefZGu95ZLxEZSl5+VCGZ9ZBUwVwReFjFYRFwcymIiogX6Tii4hE8yk7i2s4Y/hExe1tUbwkGeF9iRY7hMQWPq3gCTw4htqWSO6p3GAf0Gs67uSmZPYBU2Cj8/bJoe8iLDDwtJP4KYePI3DusroO4fQzPSgH6agKfkqdKN/I1fF3BN1R8U7J0UDdS3xkzdWaXO6yFDaGnuPZ5Fd/Ct7mQBWPrOyJmp5XLjQpOJvGd3eLBCXgyYP/HHUYXTivoVtGDM9ysWNNNxvWvi0et3YTXMlq3BENcqAlTfX2pMWSOVXJeUvEyznIsI4b0PTW+VBMLR7Hp9PnZg1fxmoLvqngdb3BdHTUCmxA0ddbA4B1nypA8rXGeswXn8H0FP1DxQ3GlN3kK+3efFqvTD5oy90cq3sLbbG2YHzBZfSmrz495txqtulL9fiJF9F3C7lRV49LiKV2ckuWSku+p+Bnet/sCUwuGY9KOpSitjdn4Y/yJgj8VwvL8mZdikwB/oOLPZWKa1tLiZVb9XAj1l4RNIyOU1I+RbJd/reJvpChnRLR4zFr4Fyr+Dn/Ppd0mv9WDD1upG6U3+gcV/4h/4n1i29odNevrqtfvqVtbt7WeQJsU/HPKHtL2py7ax/xCQyNurj8o7QnDihavefAr/JuCf1fxH/j1UAo7ba9yQPadra2X38ycjtgLBf+l4jf4byZih9ausyfY3TuD5j7xiamFpUsYAuZIpgDz4Je4IOXutwkR7xNp8MKNI5KMv1dxkZ3BO1lAC6dovy5TWRsUcrFaI0tKD85TukoZlMkxtY4didzq1/88uVXKIg+Huv8QYlW+Gg8RqWwbjRO6J8ta573zNEGlHKFwGm9hCnm5Q2mq4nygSSpNltv0uq1bt3loKk1TKE+l6TSjL44Dm7IcL3lf5jMRNwy+pqqaGvkTuqyjWSrNlkYiIxAyYrxzp9EcleZSPosEY3WGwa3nsrHwu1Fqfp6sMF+lBbSQ2RsxYo79xSPuM7jboUIqUqhYpRLxQ+6QsBasl32adeV+a7PeKXPLVPLLRDc/spqmbFqM5xW6kpvGhFaD39BS2RDe9tByWqFQuUpXSfs2aEOyMz1mnXr3x4NRvc4I18VDIS+yqILLBVUmJJvdxFx6n5XN4lkPraY1Cq1VqUr2z6WX97HdI68Nt1gtr6l1cHAy7UaY+0VaxzSm9eyi/v2vv53kFRfSJ1TaKJnoDoYdz3Az/AF/0GaVauVNeoxPYzK1TqC2SmIOOfU6B2NG66JrVNouu3GWbLzhuHWg7qIdKl0r1iimUcebf8xNO9mdt+Rz9pqdET1/Zb7ka34W7aJGhZpU2k3Xc+NjLREOGv7APi3K5jAJtHCLFm2ptu/Z/xnX7tiwp5wwvTZpsjOJ1foV7VFpL2l2+OXsy5KzfcOLFDZVKcT0nTpg5Nq4aVQLGbTmEHfcWfXcR2tmPMrjK0dBhMqmqqaqVRUJdX3Q2bqwgR1ebbQw7oTaYFivi3c069Ed9qqZpnPcLE88blYml4oUEZKFPf0VJ5bQWyZ2gtaBhhD1jW2pRKjKkbJbtMzkRI5KgO9Pvf+NAizJUyOUTCSLqJURC4YDHIjDST4ZM+jHqV6mfAcn301sHMWR7ZLnJcJdHxNUKsMuvV04XBHDxjHzA+3sHocIz3x8/r9kC/AHKC1EzmgNRuVw+NL/g3T5A7y/d/RbfWVR0aqRt/OEijEsYStY2Mi7cEjraG7RCix3F6wgrEtq9MbQq3DaObjSPRYst04AQ/v8scZRkmMI+DLCyhHonLobSgRbmvCFW0Kn298hWTZOcCTt0lGwhBBOblxGUQJG7eiB8FnFtYBbsshYXTGC1ZPbJcuBuY4OA7tjweKB3ywG9sMRbX4C2OdXe8suWMS9XOqYJGMN+tqVgdyVbIP9K5Cn3ohHA/qGoNRA1Tl7lokMt/dVhmHGzKgW2aKb+4yW2IRMetBDD9EXFHpYpcP0RUL+wILB8AGjXffXWkqyhNaqBUxDuubsjsF3bw0+hDhC9gIbuRcL6bGCWsNojw9vTLLgDm75xvbSXvLSsoXJb6u1UKg+yAe6HHpkgBqX+R2qgf13VE4+x1T6NH0mhx4nzE9xIksOGQs+KYJfUuleui+HniL4hhVMyBuW/YrIPqPSp+ieHPoqQRvxBjzW7Oej5ASFvi7rfkOlT9LdOfScpOsYyJyD99mEbwvUCZUO0V05dIowzTdM+cmh7wzzrU0Da9QlMKdVuoPuzKGeUR0QRbxXxF9S6Ta6PYfODrPHjLBcs1Gveug1+q5Cr6v4Db1BKEjKMzuw9lcbG/oI9Oj/PYGc6U2X/iomkQxuOsdVg+bwjhE2zDnN+hzZAtjQH4jffqjSLXRrDuVPyKK35LD8QQ6dH+Opn4uYWhMO69HqkBaLyeErw0oAhd5lTo3IOwq9x0e2S0/l/teejEVIQxaImvk6Xb4hAzBdvhnhq1d+TeR3LTx2kY4pfM2kVn7SxqMClnDx1V1U7KXTcJ3kMdE+yI/2Luu9gvkiwVdb4hkepcv30UWn4e7FuF2nMaGutLgLOaXeSd4pXZi2s9Q70zvbHszx5tuDgpndWGAPS7xl9mCR90oZFPVi6a7SXixnqHLnchpXvYjKAW3KkM2fC3llH1QUYiKK2NJizEMJ/yvFCp6xhv1Qg8UI4EoWC2Ij2ysar2JLxJbZvVjD2FW1Rd9BZQ+qmWBnWAA92OJC8Yn+tcazT4DlcDPqTJQ7nrsRbmqnkIO53MGc0ot6xry2toixGobDqmSsqzEJaxysDn4dxm4Ha56DlS16FfdglwsDAJnyP1BgnSNo8GdkWMHrkwVrBgQpglZHcDWLiV5X9GIva9+8xQEIuFByBm2OGSWJZtSxGVsxC9sd0P38OkoxB/QgMjg1AHZFN/Z1IcyA+114FfEu3LQi3Xb6LQRrLZ7Rg9td9s2cHtyVjl7cw7rctzKzKC+zeEr6GXwag8yZzgYBOzl9r8MV2MVBb+TwNHHQdzvamPx5kWBrQ89xqnj4Ol9MLGJVHiCwTqfxYF1pD75gxf6LYuhRF3YO0U0iWmrNP40vWUradxLhp0TiGRe6cXxFOj/mbeMY3ujFCdb8FGvO4pPwQjde7EGvi9d7ZaWSp/Tge4SjWC2jN4kdcn6lO8/djXdWZlk4eZl5WT34qYuhppXkuXvwRzIcZz/+M1bv+MWXS9kpZ/AXTmRknbzMHvxVn25y87cuXsRtIfLHlHT9FD48/CTm9eKXjj09+Bf5YB268a9n8J9gC//nleMXrzppOVDcvJ2zFOjgqhFm7hvMrAiqsR/XIsoOjzG3TIQQxxEcwBO4CU9z2F9HJ87hZryH2/Bz3I5f4w4i3ElzcYgKcBfFGXEWlI/QqKAu/SPMV3BMwbnfouoCXKUXUOJyIniA43VTf5Iu45yTrJvcn6TFnJy/A7v1o6TUvIdT817k4j4H6iDfh/CuA+XjZBA25PQS7SrqojT+U05TdiJbHnCkO5nrcynfkW7it0IzP0uNf5Um1hafQ0Hx2VOUe/YpzChOkwH/WddumnIUSvpxpKc91+9Uu5Q+yCo9ZDmD73+HUoUmrukryzezGrO5sNkldgHIUsdj5SXNJCSW5SNc7h/J8ciW5cisdgr5jOJuuuIYJgoJ3ynuoXlpHJtEhWxr77WUyUTa5LQ1lOOSvsEBW8P+kho/QxQo6aECzjMm8eHHkF1cYufkyQTrbmGG3moBpoGmMxo3MQ7aIsaSGE2z0ASgvyxYxD+ZEIX9bBh3Uo70ZpaWBXxMYvJJ/vZL84NScsasW2orw5ZSGXAtsIzkbs8B/pCBs/j6BMMsEh6P48ESi58nhEUZA8avUOw5RxGcosw9/DiahWEZDsMmCcNKBlMqoQ4U7+qmZTvP0ErOXbp6AHaKcthh7JC1jl88PKBJvzULLGWv5xy/AdOwB0uxF2uhMWObmactuBs6HkabZe04ZOR+hJz09NLFFzCe3cm9tWP1VU4wJpWcg5cZ1UWruqnaypOkmG7jxa7pi2kuw3B778DUskclQ+amrZrFGBueRl6RkKt4FtOqh2o4Q+5Oo+MXf5GIuQpzsNrCzBIWuOgCZjEynzgc5CKH9qJcD23iWkVbBtQbnCcrmKX395NmiQUPTPV007Yuqn8BH+ZSwym6rotueIFyExk0k6+zue97wNLvs/Q5vjbDQ5/nZ0foUXrMGT1BX3ZGT9Oz1ug4fY2+aY2ep2/RSWv0Ar1I3c68M/QyvcJrfc+Z831605nzI3qbfiym8YqFqKN3MrPoJ/RT+hny/hdQSwMEFAAACAgAAABBADMboIcaAQAAeQEAACEAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NtT8FOwlAQnKWFllqhFETUgzHxAByoiQcvxguJUWLwgOFeygspgVfyXiHhszwQEw9+gB9l3FevHnZ2ZrOzmf3++fwCcIdzDyVYDmwfZVQIwTLexdEqlovodbYUSU6o3KcyzR8IVrc3rcJF1YHn4wg+4WIudlGyWQgZrVOlMhVN9jLR1wbZqbOtSgSBRsZX81E3JjvJNntCuTsa9aYsh9mcd+ovqRTj7Xom1Fs8W/HEmxT2x/RPmMMDE4/gjoXOnzKdOzgltP8PQfCfpRRquIq1FixtM8YNJynx7yUE5gdmgYnFnbjKrAgNZrewWAH1/geof3mA07864Pi9WAwZQ9iMDcYQVTRRQ4stzeJ0CydFb6PD3WOHy/wMnV9QSwMEFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzLmNsYXNzrVb5dxNVFP5emnbadGoXFilFllIg6RZEESQFsUWkJS1ISrCg4uvkJR0ymYkzk2LdxX3fcEFw3xUVUNIWPB5+9vgneTzeNym0aUNP9fhDJnfeu/e793733vfmj78v/Q5gC34JwIcyBX4V5ahgqDvGR3nY4GYqvG/4mNBchoou3dTdHQxlwVBcQSVDvaeUc3UjvIc7I/08G4CCsipUQ1VQo+IG1DIsTYjRsJZNCTOc0W3bssOxMVNzCNDgrnAIuTY6DUQgEQX1DOstOxXmWa6NiHCaJ9M8rFmZjGWGB62sru3ntqu7umUGsAiLFSxRsRQ3lnI2wDOCnAUc6dSzJexgdDq/mGvrZioSmrsUQB0aJSHLCbiESW8oLnNdoeImrCReDCvFEIwuLHBCX401CppVrEULw7I5kR8QmmUnJFGutCShPhiaRZUMcb2KDQgylLuF7BYHS+RSjVa0KWhX0YFOhpoiGIZqzTJdrpvOXjHGsGRmsoX6R0KHq7ERNyvYpOIW3MpwwzREVJdl9FlJhpZSptFiVS/121Rqu60MfmHKHDcEZyj1WIZBhpKl2QnLPLapiKCLCE8Jd1Yxiz3OXFKw42rM3nLUMlMBbMdOFXeim6HKoIU4N3LC6/A+WdldKu7CbobKrOV4RWNgfTKCPSp65ZiUa4bgtoTZqyKKfgZlVELsIyYWBftmhiH9edHvk/ztZ9hcIu75uZP5N9C4HlARwyBRVxifrcFo6RErMk7mTI/R8H5bJHSNRs8rQ1zFIdxLWI7GKb2NwVn+5kcIxeXEH5YzcoShYbax3L4fDyg4quJBcIKfOxuGLkzXoRkxnVxG2FT7glDofqpFWnZkcU9fKyl1u+9IdwACSQUpFSPQiXhP0dStcPeYK7pzyaSwKcHjtmz0xuCR7imoYo2IREmrMJChglNnxUYs2/V6ISa3LNl0uoKHig7HwnRVwYGrIKdiFMcZ1lyD10a47QiX1LiZ4Haip/BO/V5+cHD3UWr/5dE5ylNKFFAWY5LaRxhWUdjX15Q8Czym4nE8QccFBd9rFkLvlQV4SsXTkv1yrzcVPMPQVLpjWuRTYj2n4nk5FQphFSblBF6UsbxEMMG+vlBctvIrKl7Fa+Qomyv04cIbeuaSjPENFW9KhxVWMunIsa6K6SmTuzmb5jFe3FddCz1irzMXXpaRHZFZB93ViyBOzdJjJYS8mHRTDOQyw8Ie5MMGrfhtwakp20qM3NRxPWdi6bCl8mtpkqdA7IVb/3+p1hg8M5zgLTKBlo3e8fNvh5HuALpIY1bO1sRuXWYS8Jx0ypDpDhmg46hfSLaoweu6Lct1XBq6fuGOWAmntgKfBfA5vlDwpYqv8DVD8zT5ujlqpUU46gVJFjzJNdeyafSrMzPf/pxZsSmjgoM9NGKGcFqilpXOZSNzC3s9w8GxrPhvmwWX89uG5u72cMOI6XR81qGzVsF3AbpqvlfxIU7X4TSD2muawu4xuOPILxe/5FjBzwzrFpS5gvMMK+dXpTkrKNOVXk1ffkAZGuRXDEkN8rMNDG+R7MPb9KM70NMAzf87tHOSpF0kS7vVreNgrZehDI2j6iICJNYNtU2goWwcyy6i6TzpMLzr4frp2UTPZYS/AqvIH/Ae3iccifgD7UgfmbY8VrX+iqY81k0i5MP2Faewrk2uTCCcx2YpTeJ2H65gex530GvPyTOop//AJO5maKU4esimybOR2xPom8BA6yXcA+RxUEYrtccxdM5LUoa3ki4yYA3q0UwfJmuxEy2U+Hq65zeAYxM+oN1KlP2FLaymaYqcU3U+WbUpSk7RfgX9C0rgvisYnkCivz2PY79VDrR35GEektRcRnao4wLscTxMe48SSdv8pP9kQX9buYyr0X8ZJ4Yay/N41nuM44VJvFyGQ62k+XqAU3r+s9d4bSa3QAjyQG5AG7HbTlXtQBc6MYQwNHrz44wX8Ef4mP79ZHkCn5CkkvQpsf4NviX+z3pV8tFeNX4knJ9wDhfQ+A9QSwMEFAAACAgAAABBAJ5HyueFBwAAbBAAACEAAABkZXYvY3BnZW4vbWlycm9yL1RvcGljUnVsZXMuY2xhc3OdV/t/FFcV/85mN7NZhmRZKAkUKIRt2d1AtoRHaUNrkxBMZGloEggPtUx2J8mQyc52ZjYEtdbWt23V+m59PyposVLQQFItPlFrfb/1P/HzUfze2ckm2Z1E9Je59557Xvec7zn3zmv/nn0VwD34RwQB1MgIKgihVkL0jDqppg01P5ruGz6jZR0Jtfv1vO48IKEmkTxWhzDqZEQUrIAi4facNpnOFka1fHpCtyzTSg+aBT3bXzQ0W4Lc353pON59QEJDxtVbdHQjfVgttK9APRpkRBWsQkzCykW7tDSq0fBdiUylN+3JalIEa3CbjLUKGtG06AQDjqXnR3kC7dGiatCh2/w0nhRnWq/gdmyQEOzvGxqgkgX+ZnTbocObcIeMzQq2oFlC/eJtmrAdS1MnGJFEcoFsiSoc4dAeY8jjCu7EXTTkaEKubaFHJX/bFyoYKeazjm7m00csLadnVUejKwkkZaQUtGC7hMYlrNGnEd1wNEvCvYnlNS7nsYRWBWncLSGkFgrGOQl3JHwdPOhNXP/aFOzCbiZyQqRzn6/9ssDS5iPYi3tk7FNwL+5jbKv4ukzDYBJNi8mtdcxSLjb5paDM6fq3X8H9IKTlbIks4e7EcjI+sAvjQeKgYJkFzXJ0zW517MkIOtEl44CCbhwk6ueFugzVpo+rCex+zTaLVlbrsOcSlVwaBLqZ7s0Xik45ID3olfEmBYeQoTofHgkKh1yHYXSec0QVBhPJU511eAh9Mo4oeBj9Era4gnlKZsdUy9YcmlXzOdXKdZXWlAsdHTz4yD4J6zNVzB6TW3qDonMcFbA41bk0Z/KY4B1ScFyUT8jQ85odY+s5KcrhlITN/qCax2gMNWgVx3+rgkdEpwplDdPWZKhzYXCjNzhmmWfVYUOL4DSyCnLQ2F7UXG6gWChYmm1rOQlNC+NdlqCPMkYXBrWveyqrFYQjMnQJG+Y2juazY1p2XMst4IhgDOMiFMa8/sU6qD+MvASpToSioOBRsDZDdsHQib+EDwZ6k6eqiWGQW9oqdEwqOIspCRHbUS3HHtKdsYoeNwemk2G8jVI7Imx171DwGN5JXAiYSIgtirzb7MJ4F7fH6bbgf1LBu/Ee1oqAlyPiF/8vTctVIrrq+xS83+2qh7qPDIbxQQnhs3RyTDNyYvspBU+L7fBQ72BPT3fmQBgfZh1bqs40CYaPKnhWMNT2d/QOdB+IIYiTMca4NYZagYa9+JSCT+MzElY55tH8hJnTR3SRS/cWOb582/lfe9J8N5BQN6CP5lWnaBFdd1acfL9P0h6gTLySz59tz+Kr0ofLXy7YZeY0cdOytB4qTgxr1qCIBH3V7X7NUKdE5rb5ZM4PLqwZNoTsOB3wtOy7hZwvcaJtVQhbKkQrDXViOKfGBTLje/3d9auJCsk9vMC9tYfZ+G6hzEcy6aesUniXf3n6qWPkGjxpFqWjZ+NtVZSdVRTermt9vaO68P6s4T3AIgPuxXFQFwlpmH9ptQpBut1pmg7BqhYOa86YmbMbavGdCL6LaRlXFVzDjITmeRt6ftIc19IZ1xNKqCOqQDdv+BUTC1evLzy6J1Qy0MMrg+bjGdMcLxZ8gLSU4OC5gvb/bZZMLi+brN7tUg1jQOc1EkUTo/I90de+r+Ab+GYUL0URI+2HgvYjBedxIYoLJPxUEG4o+Dqmopgi4ReC8JqCr+GFKF4g4VeC8GsF38JLXP1WrH6n4KIr/Qex+qOCF3GBN3JvPq9Z7htAs2X8hU3jlkIq4298zizPyu5YYsZOWgzwiRlCk3jM8un2HFcBPI91og2X15/l/tMV62cr1nzdl9ef4zwgfg9I+TwpGzlKwk7qKqSXOZHwBX5rXeJ61OGL+JLHej9vbeHS+pYbaGy5DDk1g5UBTGP1c5CD5xGsueiamJffiC+7Rwg08XkVETcPt4WqhzkKhuRlrJvBRgmpWWwFZrAtgFnsELOdAYJ8zwzaA/gBNl0qe7aW+sCHez2aebSttBHnG3CLd7yv0AwvRM/MP3nH1HBUY+HYG6bRcegVrDmRmsYbL+PwVQxM49gsTpTNvrnabCZ1g8ecxltaLolpVEzPo+5wy/ZpDLdcp76xEwzcmes0FOa7tosPlR5k0McR6MAQRkgbcsdSYFqZDdDhMJI8Sop/Ii1cbeeZd1C+lTJJSiQo0crnVdoN4C6E/oUOGT0yNt0U+eJUfE7fpLKASz/trkM33ahyOuLF46vRiIC4l8HNjIZgCKdiE4FpmJcq8r2d3KwQj7vNS1JDKmZPo/j8EklumUvyygclyrPkPPkNnnwwVdNWaWkrOVmwZb8CLrLCLcE2hnj1xQruZnK/6KM3VKW3iZwXb8kDwcla9zh3e5yrqDN2ji4sddrGudM2ENJhfLtcSI+5SAN6r+HtV7Au9vg1PHEF7419wB0/FHvGHT8yB/hZfKwMvI+Dn0+AwPukB7z6K5Dni7GZhkDA1/IHux6riZs1xM1aRr4R97EIejivwSXX05dxmWMPZFwhbRav4FV3dp1af+zRfoKfebSf45ce7fUy3288vuv4PWd/orYI/fgz/oq/Y91/AFBLAwQUAAAICAAAAEEAqzN5aKkFAABsDwAAHwAAAGRldi9jcGdlbi9taXJyb3IvcHJvcGVydGllcy50c3atV01v20YQPUu/YoFcbTaxlDrJLUkLtGiTAKmBXLMiR+TGy112d2mF/vV9M0tSH1aCGKkvlsT5fjNvhk/U77psVPKdKVUXfEchDcpv1V96e6vVqniJZ2pdrC+UdpXaNToprVoTgg+q8hTVzqRGmVSoEjYoFiGK5A1b/Nhb/PJF32m18RALpCuVGhPV1li6UNEvn6jQO8Uiv2x6Yyult4kCfJSNdjUV6rX6fPlZGbaqqO0QXelt37pi+QTKzwp109AcOX65KtQffscGfDeomlJEdK/wQP5uqUv5U4IabbdUJnNH6k7bnjhv/jn6PpQIbzPI18BZ8LOPlMgl452kNJmMgyup4k/vpCzv9C0SyNXIBdvbHAvd6KgiJQQWyW4nQ0GbmA2Jgm45hB71TsqSjkk9g4c3k7T1pbbq1C0E74gzVr5PkyhD1BBqq8quJociUCcy2+DbQ3UorHJBA1n9FcHkuiTOAvIc964BdPyFIZEiM0Zbbay/QwCRCy7yR8WE5XWhPo12SmBZee4snQtVwWHpQ/UK/7d9ROIZ/gtVAVkoP2flYVkiP9d3ReetKYcFo7m4XIw6LLp469tOlwySqAI3WyGsbF5Q1Mh/yO2cFeP8lAuFuinvaFnCUKAYGe763nSFpTuyi4w2nF4u3kqIsOlsbpTNkOSrqky8PTJg79c/pZ+Gjo6zXTBK0dxTTmmjE8a49L1D+fMIicXguSsYt8kcag0EdK2NO3JxH1P16BgrspiJIsyD0cYpTEHjxrebmFDOqGo/x4XOSaalJXHjxaICK8AMnv3bU09FHTwgJqc3lg5j+cAxxEYHUiISM5+YtGQ2KcZY8E8PHMdhFh4fg+Ohq1tyU4eypawF2rFsbFhubR+bokVRNPJ+4H7XYH6mdoEGcyeqIsUYVR+p5K31OwqoYYee1lLF1ASfkqVq+jUuZNzF5HsQQxyRlYZGeVUJ3yjg0riKvhbG4TNGtxC0HsTDzkVwKYIOgmNhRoWJMPbd9s9UuC14HyIpXjATIJNWD2qDVmy1tYIuZnvsxyWmtfrfUhOxg1Z7kNtvAuXYq8dIJ0MBIKMVA2DleXhgrv0JW63+WpQz8RRW16eDcEBLEIRh55XVaSoYz4RYqWg/p1MXnoJy9Wx9vX6x+nX18ogL8oJhOBpw3txvwvEbAm6UKbwS/K1pMTjs8tiLBD15WF//rIcL5cNMPRDiKV9OHiu/c6V3WBvCQOPEHzTf5SKfIWtVYmxSLlteoQIF8xpnMdpDBK1OxWjv0FDeJosPiDoLRehi7cNcIz0aC/UoV8xfMem2K4TUCinkAUYvr65Wq+urp6tfXzxfX18/f/F0LuUH9DS2TMh1m7x6l1dS76RuaLBc0TMe84PHuPw4IsWEl/ehUBJQGuS3vIPPuKoMLqRAGIvHuPvTTeejLPu8lOAxkDQGLkHu+50X33PCZ9zL2ps9vhVgbvB0wvNvX7/uOnIV/6iYUHRJebmIAcyUcYUcDdxaSAc3YhGYic6T9H6I+Swd1X90sGOHfPbHhDDlvOvYknHs9BzxfQqGW26n+SjzQU0iuSe4aOPJnQJflXl7Y6bAubCRHq7JdHAd8HaMy0Ctx3qUg43zOL8apAoz3wk+nfWYkOqBgW8tuu9qW19nC1h+p/t93jHAbhjv295V4ymzA+cwxiNfHxocNz8AmqwejL6g9Cm/pKCc8yHOQ43OicLnxtVq53vQQ7aV737xsM8HpcTBLifv5H1cAmeOlTfjEptOypOtkUmGOSb2crh1w7RQ5TQIxlruAh8SQ3e88w77jyltjrD2y2+eYieC89vNflhOLvbjkyC/nOwPgvd+vDnR4FaHmsIFborjVx3/HVKV10bLS0EWYH61mVzmK+ZHOjTgfJrVvpgkXPwopR+T7p2wSDFeNGiSzAgj8PtJ5kVZNt6UMnpy600HzH9QSwMEFAAACAgAAABBAOlNEAoPBAAADgcAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3ONVF1XG1UU3TcEJhmGAOGjQPlqCyUEIV1+tNpgRVJogwFqQ0FArZfkAgOTuePMHSr/wwf1wVdf+tIuoay6lr77e3x2eWaSEpHoMlmTc+fmnH322efc+/ufr38FcAeOjgiaNEQNNKOFoeOAH/GMxe29zOrOgSgphpZZ0zbVPYam1OR6M8IP+yMOHa0aDANtSDBcLYujTMnZE3bGceWR6ZnSzszz0qHc3SWIimlZpsfAlmLoYEAQnTTQhW6GqMfNMkOyUE9dVK5p72V19OKKhj4D/Ri4wK147ClRYYjZ3JZrZkWE7JbiGMSQhmEDIxhlGAoDfGVamZK0S77rCltlAvcnVBGDVlzIra7cLzKMFP7TlZgM4rqBGxijKCVXKCtVE00tBTl13DQwEagQKwtetkxb6JhEWsOUgbcwzTDYSJ3ivq/K8pnN0OxZQjhVvDcKI1JbTHToeAfvanjPwG3cYUjUZVjmap8qr5gBSGqJ2OjE5gMDd5El1U2vwFVVmi0NHzL01XmUZKVCJB6LXd/jlo5ZfBSMwBxDT+pyJybXdcwjp+G+gQUsXuxF6ELpxNc+t7x/AFSnKDu5FadmPjSQxxIRkj7J31N1M2XmESEowhG8kk1SzQUDy1hhuFLhhyJH/eBqw1T7tPIUtxXluNmIZKMJeoRPNTw2UAxK62qQkBrqBG8WaZgorK48WCiuPV3OFwp5mou2NynXueWTktGcLJNpL1CPV/zKjnDX+I5FO21FRcO+zJ3ae8yRnnKkTctmh/seWX3hm5JwFLXe0/AFw3Cdbd5WwnV9R4nyuRNhPOOm8halS7FF6bslsWgG2EbtXM0EANSKeSmVp1zuLAu1L8teewtKOsoQGnYDIak3Y/Vcpn0kD0VNoKq2i7ykpHvM8N3fVa05VkEfcrtsCW+sIOWh72QvK/1vgWvHjmjgvt1gRC5D5LhlFU0lsjGYJMIG6UHBM6OMRMjbtnBzFvc8QXpaDOP/i7oG+4L0jVxplqvOuIXgfgSiGMAaEmB4EhxN2o8EJz5ct9UsXWZkm8NnmjzXaZVHC5rIXku/Akt3QztBPJ1sP0Fn+gw9L3F15BTX+AnGXwSXKjbotzeESFDKVvoa6EQ7RtFBe3Soa7C36V+6RdFFIOmfMS7i3/4ILfoTok3PQy4BUEvVBZ+FjCKdc8Hr5jm1CdoMqLWmNwlh5CKJatV9ZPvJbhFWJAy6S0EBzABljZ8hRSXNBEuzG7fO8DZVV8dIhPCD0DBEKMPYDnVk+Jzsl5ir0dgmryDXdPoU738P4xfMbk69wr3fpgi38xQf/4D2l3gw9RqfAKdYTU+ReC/Oi0wSJHCd9LlBFY3RdTseFhxFpKOXoJ+Gnl+Bk41Ryh169nEQlshwiAok+v8CUEsDBBQAAAgIAAAAQQBa9SNJyQAAAB4BAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IkQ2hlY2suY2xhc3N9TrtuwkAQnCXgA4dXlJoKCmi4Mh+AQNBAgUTvHCswWHfWnbH4Ngo+gI+KslBAxxY7M5pZ7dz+LlcAP/hSqBD6Wy61yXdsde5dmYbUWb2wIWdTOD+Y7NkcFaqE7iEpE50ldqdXvwdxCR/+ZGUPRxtCPD0bzgu5DgoNwvcr/nQktXYnb3iWZkxoP9+M72FCfcmhmLtQKLQJvbfNCM2FtewnWRICB0LtUTUCpBHuQ1K6hki0ElUVrIsTC6/gE80HttARjMUj4d0o/gdQSwMEFAAACAgAAABBAKwtZZkFGQAAIzkAACMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0luc3BlY3Rvci5jbGFzc807CXhTVdbn3CZ5aXoLJZSlyFKhQhfaAgpoC2rpAoXSlraUARd8TV9pbJrEvASoy7jhuI7buOLuqKgDikhDW8R9G/dtHGdzHGffl382/XX4z3nvJW3StFR//+/71Sbv3nvOvWdf7ouv/GfgSQBYKn7kAgFpCtgk2MGBkHWmulUt9an+LaUNbWdqnjCCY5nX7w2fiJCWX9CqgBMh2wCKhL2+0sZQIKiFwl5Nd4ECaemQAVKBTAnjYDzCjHZta6knuEXzlwZDga1e3Rvwl9b69SBtHAjR1h6fV/PTGZPrUm1ZrsAEhAmDS6tUvXOtGnRBlnlUtoRJMBnB2a55fGpIa0cYP2QnAi3PgKmQo8A0CUfBdIRxg6t1Xp1OFoEOBHd+QV3iQjlvP1PCLMhFUNRgkAil3bOSwTJgNsxRII+3PwYhc3C5WaPdJyRsTFPGvvMk5EMBQnow0ubz6p3JdDOcAkUI81PJzxPw65FuLaSXVlpPK0OBSFB3k0KLJZRAKe28RQtX6HUB/xaEOQk0dET8njBvw4vNEYOxULkLCmEhm8AihLz8I4IXtDIbx0lYDEtIi1uM8xFK6r4IvYYojpdwApTRHh0BX7tGJpFtHu73Bko7vD6ttFENd5azbS2TsBzICh3BSLjC52OlJam6oNUJJ9N8SDsrounhkrC3WwtEwiXduhNWINgXLqB/eKsqCdVQQwZNWyEcb+0zxOjLh88UDJ9ywiqy3HatQ434wiVq0Jtw4mo+cbFxYh2sVaBeQgM0JnhYc48e1rpZgFpY829NNhfmyQlNCLKycWV1/ebmloam6mYntCCQ5FphgwJfk7CROclMwCIM2rEhVGWSpsApiceGQ17/FiechoC5LtgEmyWcASrRq5N6SSL5QyViQpfXFpwyfNIJHtpjORNTpQA5UkEqA/CaDl/aEgh6PWTbYUKlcKFBJ1vciWwGZ0roAtKpI8wwZEpFKU0p5U6Gi/slBIAYd+jhkKaSTI9KEKU5y2TTV7kbEEISdCBebWGNw0BuaidppJji9ahhjQ7ZCtsU2C6hB85GmDLC3mzJXl+YLfmElH40uOPI9LngXDhPga9LOB8uIFaGwVUGfD4jhOqGyMxINjMVx3FIg4GLJFwMOyigecxphAX5o+GkMHq25m9IuBQuo7DrV/2BFrJ5IzesdpEir5BwJVzFYo2E/AgT85MDZkGrHcx/7Kz4ayVcB9eTAdc11K+sbm7Z3Fixvrk6HgbYoUqrIiGVZUdn3wA3KnCThJv5ePdwEGItHKgnqsi+boWdCtwm4Xa4Ixb3DUbWUkQhgru9BG3PX726YDUTcpeEu5mQcc2rGppa4pTwNvdK+DbvkdatbmfQ+yU8ALsQMsy4VxXRKsLx1GAcwcGSqH0IHlbgOxJ2M7XjEpcpRvvoq1X1RTQFHqGwO5rB13j97abX7IE0N6XsxyTsg8eJplCE2KjJT+ku8UxLihx1Pa+yU/N0lbMCeyVE4QAx5+GplVZkr099QDJ55WM6ZtAEPnXBQXhCgUMSnoSnEKanQm/ujITbA9tYW7pP08jJbfmrC1rZ65+R8Cw8Rz5AEV/1EZ2TUsTygk3M1wsSXoSXyD68eoXexRmXTHaTAt8lxxlEqfWT64YiwbDWXr3dowXZplzwKrymwOsS3oA3EwJpSyf5C+2U6YmEQlTHxMbZ+UMdx5wt523elvAOV1np3tg5TniPwr7BcrElzWJ/YFsGvA/fV+ADCT+AH8YsPSEnEichTQ/4tmqp43VBqjyqwI8RpiYu1Hn9XQ0Wox/CTxX4SMLP4GPy3US4GvrgcKNtJzemh0X5qU44pW6k3S09/ELCL+FXrAeT26Q4acSITanNdZi18X6/kfBb+B3Zhs/rZ/qWjtFSkxMt57A/SPgjV3GOLq2HsgvXdn+W8Bf4K7tDwB9WaRej9MgZSrIVLk0WLctW3mLkf0j4J/yL4qSXtK0aFe/khCBda83T6Z/Apwr8t4TP2Ejdw0FIYp2qXq9tDzPsfyQcpswLNj9NJBucZfdEAQqJaewgzhj56VCHdokOVMgBAlz+TDIxSWGNZDhhKwWRODBdogszCG4Ll7JzU7nW8Ck3pGGmxHFI5f+UbrVLo6KP0t0Gb7iTy7+w6mfjmTuyxQ6dcuEEdCs4UWI2TopZZCKlJJcgj3z+JO+P7drKrEyROJXlEFfjGq3HDTbMdOFROF3BGRJn4qxYr2GklFqTWGKf/JH3LqgbtljO6EdLnG0EeBJTdTDg6WzW6JT2dNiDeRKPwbmcDY0kiaudmB93d7PUKTlTZ8/TsFBiEdeH9i46j2YysFhiCVIxb98WIgNCmJeCvRQ6aXXiQpKVeUiHZe/WMR/isRKPw8VEbbvmo6qztqPa8ucpKf2ZQiQuHSL52oYhcXETniCxDMtJB1s5jzV0HNlMLLrdYMdMBU9MaO9aQprG7R0u5/ZuD1ZIXMH9l70jEPG3c8D/h4LVI7RFyR6eZz24sApXSlyFteyI7RSmveGeZJeJ21sVrpFYZ8CGA+asmyI22UkDNiq4TmIT8zszFQVkEmGtdLXOZQiVldvDCrYMC7cNQc0fD7fYKnEDfo3s0lCxeR7CaSlVMYTcyk411Mxdjt+jDQu5gyeMkARw0zCqKgPBHhMnHU/F0xQ8XeJmPIPq4kS4ZrL6djXUPghPtFe0NKytrdy8tqGVdDO77kgY5cx4m0QPUqq0dQc4g20chePRE8yQfVNyS1aDHRK3WLm/ujsY7mHb8ko8k68O0qkw56pEa3ciRfapa9SOLjVX3cJBIpwb7tRyDdPWnUis5vF4mxomjFAuheNcfyCca10OMGx3bg+njakY5NB5FkeN2hQxUkHyt9kjm1CzXw3qnYFwOoYwInErbuPah5cQjk6Z3iw8/ixPxx48W8FzJJ6L5yHMOgI8WbpudVLE4Gi7x/qtdDwfL1DwQokX4cWjMxLf2BHSgqqXshhuYulf4AYFqY3Yh5cinHek6nVYfTDWFD/Gohcvl3gFXklCNkwB4YyxlrvD4/GYCmCSQQZ+U+LVeA1Zpa7puuFJM1JiN5vLFJyuw+sV/JbEG7iGPGoUWObEF9A1FxTiTRJvZnhHRyBEGYqVd6vEnXiboRRPIEReuGAMas9rMoCN1ptM4A68U8G7JN6N9yCUfDF0MjkyBx+1wWQZE4cIkcvvLXwdRax+W+J9eD9xorYbrVo+BWzioFQNqqSl0i7201Lz/lAvNWBKK/iTO1TcJaEBxyv40AjmGdNksycQ1HQXPojUptlxN+eF4dUoZVRq0NKrNH9PbkVlne4GJ+5l430M4eb8sVE1qkGZZIwO8wXN2onUHTrOigTCKtGbjnudGKWsbxQduTGHd4ML+5iRfoToEb3w/ymfBxHGt4UCXRSSB/nKwEPM15MI+lehoC9M1NMIMhxS/bpqdAZEkcRDbsjEPgWfRzhmtMNi16SUc14k3mL3p7nmdQOHjpclfpcvKzJWNjWsb7RuKvBVfE3B1yW+gdSmzh20YtrAalCtXrQu4FF9TZSXA1w+W2sIhQm9yWhY5bEGXvCp70p8j+9HnNyM8N2GCx7C97ky/D7fAK0emgGNmxEFfzBC/FqheroCHR0u/AB/xJeDT6XjT/BDBX8q8SP82QgXBKGIv3RtoJ0ymVJb39xYXUlV18yUeopBEgU/H0EJZwYiIb9KPaHWHQj11AWofvwY0jgg/Urir/E3VLKQDVM86h0aKIa8sxhLBh2duJSrMbqIotQAluhGsNBYEsnA3+HvFfyDxD/inyjfj8U1yAbbNd0T8rZplb6IblxuHn/kaFyViNOk6REfd0x/wb8q+DeJ/4V/Rzjuy2xCScFPgtK5JUpFRqC7m1g2KrmaSDgS0ujUf+K/FPw3l2XUNs8ZAw4nyk8l/jd+ZlTz3Gm6U/Ux4/A/Eg8L4ExFlSC1FrNS3yXXWA/cWwshRZqwGd7dHYxwH1bRphteWDni64gRtktVYArHES4Uq6wXZlSsCqcU6eTIYNO9Z5tXubVuGC+kFJlinPkuoUJfEQj4NNXPDV5K7qz1wTdKwi6ypJgg3CwY88atIP8INzsxqgzsbCkmCarQbdTdB8Z+BTnWE/A6MVWKHDHNrK1DJPpLUh8xtLgeC+sjerdxbaGNdBvLEE0Ro84T06WYIWYSZSHufBHU1JTFUEYj2+oljhA0Nrlgj8iV4mgxmyodNUzW3Rbh5mByfm3KSxWRJ45RxFy+hiZbmzOGrKiI/NhFgrHX4EWCKBRFipgvRbEooRZscC/LK1tICm0+Isahtm/1ejS2pMQL1sA2lQBSXiEJO4fv58RCCb8UixDu+d/UAyO+y/wKy55WlzhOLFbEEolPi6UjyDaGtsIofCgSNny1ZY5BxAnUQoqlLtBEOQtv2VdUTH1hcZwoTlLEyRIfZxJGrecrPB5KdIyxQopKBlfaNb9X9enU5olqKWrESuP1V3eQogBC2fBqf8xkQaGolWK1WMNvHdXuoM+0yzHJh9AxJNZKUc/3EulevUkLeykspYtGsU4RTVI0C6piZqQux7zd2no/v6jNqK+ob2iurmyor2qmvDNC9WaBkys0ilYpNoiv0ZHhgHlNqZuvU1bHKrpsF9wgTpXiNHE6QQU64lBT4oXcsJdy4gwpVAt+rddPcUOPbUcpzllTW19VW7+SKMyMXQEbr71Ibi0NjbWVtKA0Va9bX91MLDvMt9wIrurW6qaNLasIkxhtbKir27y2tq6ulpbGEcM1tU1r4xPSqIA311RUEjIl+No0fr9I9DR7t/hVzuYItYkX/svG2LsPSxwnliMsSbKaZWMJwIw4J/FXHimIYKjikUrLVBe0raTASqP6HV/n9Wv1ke42LdSiGvEyk5KWp4u4NcaK2E4BOMVrfPPnFz6+5h72MmaMrDEZrnhE1407zC/zHiaVWlLKaPOXJHSs75aMS6Avd8JYIwjCBJ/a3dau5lnxKG/hwhRzCwbDVOLrkjGZK0KWtaG1lHfC8Knjh08tHT61ZPjU4uFTxw2fOpY81JqiiiWPkvB4a2iaXd5C4+XGGKRbsGlwK7+2LY9k41xGAdb8gZqrmZokj8ZvKilIxMuPEpYdB0tND1Nb12bkyyyq2sI6tejBtVq4M9Cuj3eIb7nEDeJGRdwkxc3iFko1g0L3+rdSoi2tM44mDLVD5a2p2s/oHjp6baimLCTzgFXUOfs0Pa8uEOiKBFNdHY6A2NIT1L7connk6LgFw1crVZ+v2UvFbhZcRlK5jVPn7VJcBZdlwXM0cRdP3C3FFeLKLPoPHOMVcR/P3S/F5TRyiF0u8aB4SBEPSxwnvkOtyLAzTJ7Nd4M1MeHd8n8vPAt8aBBM8ZIqWRBOsYdyVA3X4rnoFI+Sl9YHcvn3G1ootyM2/RhC0YaKpnrKWGW5ZxiWnMv2G9HPyKUeit8W5Mbex5UxwuNU4GMJ2TEJsJcFGJXiMrGSBNjHo34pLhXLaHSQR09I8Q0aKeJJHj0lxSXG2jM8elaKHWIpjZ7n0QtSXEwjRbzEo5eluEgsy8IMWn6VJ16T4gJxYRb9By/R3Fs897YU53MlImv9fi1U6VN1ndtre6V5H65YUYusfcg1riK+j3DMmDSmiB8k/M4iFShlIRMYFkAGCK5FYJpox88AhcZ3TbiAxh1DxvNovGVwDO/SuHPIeB2NvUPgu2h8Js6Nr/fRuGvI+G8wjX8ERM/T+FdJ/C18oju2Lvwwje/d6NnNv281vk+AMuN7EkwmuIABF6RxF/joeQX/gDQ+fxadkQ8F8XGIaLoarzHwF8MSg4YHYBd9T+X6RegEGQbACrBBOs28UHgAsPAgKBsPQHovuOgxix7dvTCxsA+m9MIM+jq6F+bSQuHGAZgPcAAW9MKxhfN7YWnhfnAVRaGcv90nuSuiULnBeF7pruVna7P6PljjXudu7of1afA0bHKfKqJwepktx/bkEnvaEsckxyT7vbAgxzbJsahMyVHcbXZed+Y4n7TfDe7iHKdtUY4zbVE/tKfBhh0O3HX4TaJH21h8ALb0gvcxg/UIfdbABOPTBuUkzOUk9JPgaDiZRLQCjoeVNLMKqqGW1LgaToM1oEEdCX8t3A711HXWkfoa4XlYJ7bSLjMh7TDsAEWBDIU/31egVRHbEAGK/w1UjYoeuIrOJXHCMkgzzCu3sKgfuhEG4CyAfoiwQZzTDxcKYnsqCZMpRYNSlwG/npTZaqnubPqkztdSUBo9OWnmSpLnjLo+uKSikCR9eTZ8k55zNe8+uCYK3+qDW5baaGKybR/caYzvUZc6COW+FyGP5vkpCg9q6TfcBtkksj2kjkcLB2AvQBT2Z0NfHwwwuoMgbocpRXxYPzwt4FYyhSg8f+vh6K7DF9Dxr0ThrceAWIeL6d+XLXEvgUz6PIWEcSpZ02lkwafDbNgMx4JKAm6jFQ89tcMFJOiLoYOkuQWuAK8h3tmEdRgWgd2Q71SbzQYw7zDkAdIEmbnCp/APrEyBQBEI4/yJRONS97v98D0BaYfgR33wk91xqToMEB+BXkm6STMk2Ue6Ueh7FjO0vLBoehR+Xk+bzC3ug1/3w++RFPUnATshKxv+RvIoLEpjiEFZ7ATbYwzLBmvB/50KKHuOvR/+jSSqpfz0ObJpl7Hw5+Y4+hEZcdo+JCQeOtkENg2gJMlj1q7DLzBc8kZFQzcy8SYblPE2jgHMsZDfLrQo6WUucFoUc3txTuFEnEe7eqNYEMX5NFpQTN/TbwX3EJH14aINu2BSmZ23tPfh8QO4zNiVtfsRpqPEJZZ2myhaAgRJT2eBhBA5kg7zIAwlsJUMfhu51HbSaQ9cDWfDo3AOvArnwvtwHnwE58OfSOf/hAsxHXYQyxfhOLgYZ8IlhubnQcbnUEJq3pP5OUxkr4JPyj4F8Rm46KmEnpavUHDJBHEOd3tE1stxD3HxL7Msn+smvZLNwAkHcfnGA3hSXeF+PLkfKxHWzrfkOWu+KU6sqi8iWdTQ32oziOw6/GHR3njYGAfc3V1ODncFLIUrDSrHgfgc3CZ1n0KeRcK5FF9LsNQiYT0ZHJOwmAVcNIBr2elJyPP7sD7tEDb34fr6YmPNmLYdwo0b0/bhKbSgbhiMBebx18BRcC0cB9fF+GZF8C/bLDvuNSMCHlVIj/dZvlxf1I8aszqpeD92TsSuidhtcli8tyitHwNkdhjaj+H9uL3MVpxj249f78UdxQRJnlA8gJcAmcRlO2EWSe+qF8nr6SuK19IZeBVRfmwUbyzey2i3vAjjjO/9ePtLYC/ea0LeW2Z3r+vDB14ExbYLbBTND+KDG4smOQ7gw2UKnbMnx56j0EGPGgdtoJl91sz++ExvoTV1wJya5NjJJ9DKQI6dpp+IQz5ljJ8xx4XFMbxnjXhWPKjRNiPf3UC2eyPFqJsok94Mc+EWSgQ7KbveBpUU8lvhTopNd4GXMnQQ7iELvw8uhftJCQ/Q7C74DjwIh+AheBMeho9p9FvYDZ/AHrLpR8gTHzWsJBecn0E+mfJnUK7g+Zluqg2yFfzdyfg5rEEFHxxmxOeRUqOURE0L8gD/3wMA5RSFVxRNxBfmM2NmlD+aojy+ZEb1pXbKw5f04SuT7dn41mQ7Ofk7ah9+jyxh0I4mc1aCx+m4/cR0LzlslJg9MEgCHVojVlr2tJDsiUuAtw/iBxvTD+APy2ys0peguNDI60nWsw9/fBA/Jkf7RY6tD39J5rELJls20I+/RYohf47iPzYUGS44JKjpsaCGISM6TsxxmDvux08GSEzQLyjbPS3sZC7swUJBWOLknfnPAB4QlBFylOlRMb44KiZGxZQcCo9RcdSG4knOIdtFxaxdhy8fLAfM/DQA/JvgCfAEFQWHKNE/SQniKfL0p8k2niHdPktJ+hlafQ5ep+T/FrxgaNYNNkOnH7g/4+xPMaAnJkgxz9Ll18HFv/JICkgz5veLOQi23fXFT1Giwc6i4j5RYHpl2m4j7yvkyS8b3xlinkXsTMMQ3iCtvEmrb5Fu3qZE+A6F3ncpMrxnEEVVwypKjCsUIiGu1SwXV9pWmpxmZEAizpacFZ8lOKrSLbhcK506Dwr7xgOidG8S9FNZgot8i7U5dBKzlsFZ8dj5xM+Cx5IQHhmUDh1E3YKFOpMOYpYdhUV94thkrD0JWDtSYx2fjLV7CJbgriWZTE6DRfPJVsqSUR9OOPAbcdRZpDyOwkph0fw+sTwZ7aEEtEtHQKtIRnswgVBqxCy0XItQJwfhqKhKxrs9AY86YAtvnqW18awGy/miYlUyelsCtdRUW0pfAGisZxZGRd1OK2LvjruLibzesDQ7iIyTkbCpR7ewZxuckhHuEw0UjKJi/Z6kc1eAU3wzVsJSjSAM+OnZYmOfOOVxuJNCV5/Y/Dhcky3aeAZfSk6Cx5HZLzZ6IJu42iDsGnGtxUueuI6erocscT2FsFvFTvrjpzvEneIe4+le8W36e4Bgdxufjxife43PfRbEfvoznw7EnwbiT4fiT0/Hn56LP71oPX1XvCJeN57eEG/S3zuGdGwij9z5XYcLq8iu34McvAPPF9+DHPG++ED8EHL+B1BLAwQUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNznVf5cxPXHf+sLWlleQ2OjQERSjaEw4dsNYRiYie0YCCY2LJrGVLTI11LT9ba0q7YXdlxr0wPkrRNW3qlJW16N/SgLaG2TCETfgsznU5/yUz/gP4ZHab081bC2FgWnnrG7+1773vf+vt/b7wHoBfvRlCHehUBDUGEFDRPG7NGPGdYU/GRyWmR8hSEnjEt0zuioL6946yKsILH0mI2nipMCStecOxZ0zVtK+56hifiw3bR8iJQEZEEGxV0tQ/5JC3TjmfMnIiPGl62v9pdx9kGNGGTis0amvGIgm3V2Jy2JxUE85KNgseHHiJJvyTZqmEL2qhIKmcKiba1zL7ombn4qGMXhOOZwvVht2nYjqiCQN5OCwW7qjJwihbJpwUxHsVOFR/SsEsi7awFTP5jJ0ZHxsYboONxFbs1PIE9qyyenHc9kaeh7SKlbCtLSRuNOqblJT1HGPn+MPYpODCeNV2dlPVUlojC1S3by5rWVI8+6OmOKNiO5+pzWcPT02YmIxy3J4J2dKjo1NCFmILWKrQVqAV5yllkXnFbWS6P11N0UIQW6tEQx4dpIaKkFRyuBljDLUnLKLhZW3rmAJ5ScVDDR3BIwe6Ho9Dv/kVtvyfl2q/isIJHq0EdM1IzdibTgD4Q6hkNz+JIzZBOlnmGXeF51M5VsKcW+woU9fsYjqo4pmEAx2vrt0y4cc4wvaRI2VaaJ2Uwwgw9KRPpOdq7/bRMv0EFe6uRmraLjmXk4sMibzvzQ/ZUBKdQH8EQhlUkNIxgdB2DJIUrd3JgJnBbbK+eHhtRuna6VH29JzhFrg5Qcdg6UVWRvj+CMSRVjGs4g7MKHrmvQrmO0Z6bHHG+aDoiYVuJYi6nYN/K2C2DkcuaqxZWyk9omMA5BdqU8I66x2w7Jwza6rn2h1agjhXWzBStlOfrVCaQLBYKrEkOWSj4lIZP4zMMcj8J72fWAwWguhmkjX0oEpNO/6wGA5PljHFI7EItQcspsxE5H8p7fenGitJJKtIaBDKMddM9Y5XLV9rvLedkSmZlOTAVtKytKlKtGQ052aaCqZztCnljabBR4I1Da5OQUV3RexJspDLVjsJzEThwVXgailKPqjlVYcean2HzdLMykec0vOTLXjCKrlDxuXtV2FdyPOvYc8ZkjkrN4wsavogvKWgy0mlpe4dBLq20fWXALmOwMAdR/ntDWvgrskJ/VYb3hgpxhIX4goZXpDINpjsmPOZIOozXFCTGs0KfNXJFv8PoOZvOcvSsMSt0T3YgNmO/4zzQhWK6YaX1ebuopwxLT4uc8IRuej2S0zc0fBOvs5yyS+WMlHDX6TXnwvg2BRjxsuRYEWFOOEI3/FBM60aG8UYxGAe6nVktD2N2lvDEZTN0Pd2z5XfeF+Cihu9KVSOmO2DnC1K2ML6vYFrq6s8VJD5gWxlzapgW0g3yzDh2vtJJOUBUxOnRj1KUed3I5fS8YZkZcnLLogidunkZ28nrxpRhWrpZETBnEKZHRsMPNbwhG3FYlnz3pO3Q28MjZxLjLyZPDIwkjid5phT0leWdlfzqpXsVPF9jntpQxV6uxh0sk4EBfzLZPGRaIlHMTwpnXEYU89GR0dvEypCaoRn8WxW/WD2u+K6iJU+8lBIFWS+YFr9eFdXLLyp+u2LoGBxZ8XCZY9Z9jEFZRpxigV5YhiGLJLtESpw0pWxh6WaJQWlYoDzXc4zCsGAopN3NIVyJ4E/4s4q/aLiKd9h57xM3rVl7RsSHjPxk2iCGkTFSHtslq1F+5ekfKyOyglRmcIqRnRPuniHbnikW+tcG7nqI4/MF8f89llnWxu1Y+zrAuEyarOvNyGwOItWMGLf9bGGDliWcAYaiK+iw6xwoNqSsihurPFUNlAWvDIwnOSrWMWQD2IEf4Tj72495qsMltMjpnt8tcir3d07c3OsJE8SbXH/C03F+B7jv7FyC0nkT6kRX1xIaFqF1xhbR0tm9iK3v8F3BT7luRdBfA9hG2tv5FeVovoOvb+F1ciVF5QPCNBDq350L2HoNO95G4zU81rK3hP2dXSV0D8duIxi4ElvAk4mb6J3oXsDTC/johSWc6AsQp0VeSNybODWxhNPRwHU83xeMBrt5qU1cx8dfuIEXABKtHD4JlPBiXyjWp0qQElJvoqmTZKbIrk+NqrfRGjgUjgbfB5cSptvCV6LBaCiqRgMl5C9hWzRUwvkHIfg2e/nu1b6QvN7iX1+GRnpELOHz0dAt2iGBi7jNVvIW5ZH7La5y/yc+wL+41/l2O+l7Yjd98ASttoc/Y/byax8OYj8ptOM8OuChE6/xV8NF9NA7XaQYI80evMv9Ft9vE/ZnpOKiseUOGlUcuMsZLKyiScXPeVLRp6JXxZAKh0eg9Q5/3f0HdXewS2532bJCa6GhqJi/i01Qq1Ga95/D+KUfYgp+RYX4s6TsarzNOxk8o9KPW/AyXThc9sCXE90lfO0SmqTrX6Xrlatd76OtmwHw9crtt/xbgn3nEoLdV2Mt3yvhBzHf5u/5ISwN14NGrk9xPYhWjiw7cIhm7KUJn6YUfTiMfq7PcvY/gkHCSQM1I+Dbp/cOtlObtrL0IVL8DSWux+986r/HH/xQrsMfeXcNf+W//FrAIv9LfItQ3yX8DTcR/R9QSwMEFAAACAgAAABBAL60skqYEAAArSYAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1Nlc3Npb24uY2xhc3O1WQl8VOW1/59kMneSXCAEgo4iDhgg+6CyaIIIhKDBEDAJUGJbuZm5SYZM5g73zgQjal1rW23VFq1BrdqqdKFVLIQAbdU+n12efe/5Nt/e9/r2fd/6aOn/u3MnG5NF28Ivd/nuOd93lv853znffP+nZ74FYJ18swh5yNfg01EAv6BkvzFghONGoie8o2u/GUkJ/OtjiVhqgyC/onJ3IQIo1FCkoxi64NKoORCOJHvMRDhpWwMxJ2Ylwu2mo+6CAiPaH+N9RYtl94SNpBHpNcN9RnefEY7EY2Yi5YRdivAmdW1Qc8/VMQ8lXDRDIFjU4kqUTsXi4Z22lTTtVMx0XNpSHQuwUODrt6KmYElLLmHsdCK8nd9djkU6LsLF1CRu9QiW5mTYb6XthBEPt1g9DRouEVwxHdW2zL0IQSxWJrxMUF4x47wZO16uI4SlAs37JFg+Lae3VkMxrkC5huU6VmAl15uNcZVFbdNI0U4bKnKbtHJ2XlKrV+qoQrVgXtR0Inasy2yMp52UaQuuqZhxmi0TedpMJx1PNRShFnUawjpW4UrB6vczCRGXoKsdwcqcYlj9/TTnTeplazqVtk2uejVWa1ijYy2DAVfMgofo6TG51EIuMTlYCJhr+WXMvI1WPM5xerEY16BBx3pcR8A6sdtNN56aC3E9NmrYpGMzGgXLcvnfSdFvjKpUKpbooXJ+24xYdlSwKidcJpKXt7nEHVYyFqG6Tdiq4QYdN6JZsHi6gBEUxZw204juSMQHXWE7S5kybtLRgu0UwohEzCTt0Jgb7hOlaKgch7nudMI1Ca2TcNL9pk25dmCnhpt1tKGdiJ4uClxXtKj49RG6BPbzFbMDbm7Uv1cTNndOq8l4PXck1TcGbBF2YbeGPTo+gL2C0gtJaE/Lboo7tPqKigthlRNptwgunyHRFDHLfEilpQ8L7vrFm2k0t84i4Skb7NNhKNwVxpydtulw6UJEENVg6ugGPVr33pwh0OOm4ZjtHEpEGRnSrBJxTMd+9AnmktNO3Wjy0sXUR8BUNFfSD/3MD2NKkjWStm0KE266zYyklUOablPY5oMGix6ZNiuM0hbiAGwNjo4U0lkvp2L9ZnhL2jZS7o7o62xq28EM0XLhRzexHtRxGxhtBZG4pcBwUUUuSmXNQ7hDw5067sJHBAvG4DEqjiDAPNVopDPzjIdQR69tHTS64iZRdI9g7VT6mbZt2U54UzrVS/PEIsYk29wnuHjMYx5Tm9mddtSO+AA+quFBHR/Dx3PRddhWmiKoTBIdiEX4UFmRU8bxkrenbIKgoRSCh3Q8jE9StX6jz2T8Ubo9sVSvisSUQVBPiiSPM8dkRbgXj6ggeVRQlotldwCfFszvsqyUk7KNZJ1j2gOm7RThMB7X8ISOzypBFuYKHEExveC9D5ay2BpSch9RO+WFS81S3qfxjIbP6XhWiZyzBNtsRPqs7m5i4KARSzlbLVtxPa/j86rIK0gqVBTiBbyo4SUdR/HFCZVf+yD3VEZJvpVm1JRlRIhZVCuWSFEK0+hvUJH7ZR1fwTHOl8pEY2kuT+VjqAgv4xUNx3W8qiRekGM+VkFJ9RbnRtmJEzpOeolCgZ4oKIUPp3SM4DTFYt4R1FfkSsSbLYspIdGeTiaZ2+wJ9mtLJxIe6s9OYTeV0UhWhDP4poLEtwRPT7u/qev06S9btc2QQXOIOSWHazelHPPA63hDw7d1/AreZAmci6MvloiGb4q5CZKxFt0U53ZzZ26tPP2n3RUzKv8ce4kS+wW8peM7+C4RmjASVgfzm1tjbCul1b+v49fwNrNlxFCyPpNbVq/NyC2rFwAN2963mgkj6fRaqQk7+ri9opGiuV5Se+yv6/gN/CbNG7cifSYrs2UVM3BVdmr4rRl6i01dlp0yo0V4B7+j43fxeyzJmEy2U2+jx5xcgXoBp+H3Z5rWDQ1O+y7yC/FH+GMNf6LjT1Ug56wnxrmdoe6+FZL3z3T8ueIJEAKRPlY/AfwFBTQTUTNaSwM7au6/0vHX+BsSOaPVa/lsykVVFv+djr9XC/hSzA/F+Ef8k4Z/1vEv+FfBnDHrbjeSgjyLuW5Njsppyloqy9ugKoZ/1/Ef+E9qd9COKS3Lp8zNo2wKxAfw3zr+R4FYS1mthLGjJvs/HT9WWVazzW5WOb2q8j+n4yf4KQHieNnu0orxcmRGw15qLVXcuojkuco7zMHXTR8COatrllhRtWebDcXikwJN/LpoEuCOOcXCdBPhud1IRXrZHOdMr2NzVnYWIPPvu0WiyxxN5uoyT0qm6Crae9OpqHVQHQo4cdNMqmJsm7JhUNjGr5UFgptmuSHOAtsNRVImizS5SJeLJThxb3OnoSfMA2kj7kza8rMYYaujyaVMQ7JY0PU+8s97TCLFskQu1ySkEh/70MumpdZkGcuRMaG9Pa9Ilkq5LsvVxql3ZcZ2G/G0qYy8UpcK9UFL2YMtTFKe81aWBKSG6WoPqwSapS60KWGx2LNDDOBQr+GE+BJSSa1OTVKnS1hh059OqDE1dKUqWP3q6WpdVssa79AnpVrwWRmmU4m9TpdrhJ2zNqDk3cFYXlTROT65eSrSrw2yXpPrdNmgtJmuXfZWcIuINjMVI3ILyb2RqU42TXX4M36LY2KXRl22SBMDg7ZoUpltyuOd8ZxUCk/LDbrcqOIhkLScVNJKmGpwmy43Kcn9MaeFpCw0ZLsurcKmoIAFcYILVMzKcJ1qkYDcrEubsGUuzJwJNCVmKeFuFbS7dNmthClWFjqQZqYxowH5gGBeR2/MCSWtaMhhaefUqS3okWK5RT6oyYd0+bBr+5mrL+KQ+9UmxxsOyD42Ah1ElOtmhwAbMEORXjrYjNYpbbp0iQg1mHvQsBM7ulutNu+k49pZHTLkqt016c5mPPcDmxmrUTVXhtt86DfvatrVdOv25paWZppRtnFvybYQbvBwS2tq3dK05da2Xa0k8DW6RyPzWmIJszXd32XaHZmJTk5xqjYruX++5nraAih3vszmLmpLQET6uKN1ZFJLckI3OdqFKTNkGz9HE+bNJWNUzaoatdNJwmdc+1kx81FgpkokehleWVcXuF274IFZ1N2zaABmLqKnrRAFxvuvlLOxOr2DOqm/odo0Tke71o4H0tj5YUPOgwDF2x7rSRiZk8n23LzrZyPkhilXCBiJBFOTatFnmdR3C9bNUAGvz5HdN7jLzY8b/V1Rozy7avnqmeJ/0i47YU52pdn5sjYuv5oZxht0c275VYJU7hV+4X3EJOGycrigL7/StfBs2lpaeI7Hqk5By1cxQNuZEyLm1pib17wIr1OTsQDanD282G6meq2oM88vDxfJJ+VTmjyiy6PyWDahu/LFEgNWnxlucRcgh9FtRFKWPciton/829vjayePKbPAjUYiGjed8hbL6ksnc2TmqRg7BpPm+/uYWXJ63soLvypAtrPqbyiRz0xRDe6mtR5X+9MTujwo0RI8yoGhIjkiT2nytI6H5RnuuhfMnNE0czS1NWuyJ3/5JvPIb5n+HHmy+gF5VrDCPdIM2eoMz8xWfz2xRMjq5gtrgm1WV32ITcTzgksytEYqJCF+YeFIPiM66H7/guClPZvaWptbb6hX09hmhiaUqVNqQo4VshLxwdA+N0zqQ0aXOg/eF4qacZM9T02I1giZA6Y9qNYkW9KI2U4oase6UyxT43HrYKjR/UWrJqR+pXDp96j2jfOG3AOpkNSELDvE1jM0GpWqyLXHTpDrQlICP735knLvUV0ekI+WYN08Tb6sBr6iy31yf4l8VQEjVwCXSJC0ryja47rcK2tKZA0HTqiBk7rcLfcwFJsTCdNujBuO454HjjvA1uS0YPms8KDJ2Ql7bi5SlpUZYqxCAHkQMaF+wuyRXj7HWO/nSSHf9+NY9h0/Qqn6KZfPpeqXV/e+AAvd+0W42L2HsNS9Q/2SQM4+Pu2BD6qJWFl1ClJVfRJaVc1JzKmqPYn5VUHfSZRVnUVwb9B3CpeexJLjJBWJ87qEIgGVZK9CIaoxFzVcsJaNcx1WIEzB26SfgnIReZO0haR+W+oLqkawrL4gWHAaFYJh1AzjqtdxzWnUC9b6gwVV1SewoczP4S1HoPmOwpdffQbbgBG01mtnEdhLmpqgVjuMjtfReQofrA8EtWHcOoTSYOAElij+E+gaRm8w8Eo9Z3wLc4IFryJ5GgN5CPqHcft3EAj6j6oLX+q1oPYG7h5C2VncuzeojeD+M/gEcAqfei3oqyp9bBif8UafBAV+KugbxnNHz69TP7jDQhJx756gtsoyrbQDsIaj66j1NTT7tbTRBjTwvpH/d2MT+rGZHI2wsQX3oAmPYyuewQ14GTfiNJrxBu9vUu3voUUSnO1eznQeV0PTcFjD9RqaNHRqeFrDFSxmeXXHI3KetDlpCsZo5CdYp2GXhsB56uC/kBqi4dA5lPCqb9HEOodLeZUDnNtH79soUuW9B6BV1DOP94Wv4gtVru2/RId9VZnqa2NoKXJpdtIy7bwXS8rjvgws1hUgyaq9Mkrudwd38zVNY2RIl3mkRSQtO42vC9E/kb6TrwNy0KNvI+j8vNfVnKEsqPedxZm91WRewr/5QV/tKXxDAVENafybM4LXggVjMqijauBWAjlCMaOEuMlPrXJbBtQ4wPlVCCwbwa+u81VV1S7yVXOp7ynNf3Cs3l+r4PXbBEw+o5QxthBlbL8yEFnkxtx+XuMctRmhDmGScl0dBL1YphwW0HBGkwY6xadc8k7WAzjEadgueoo2cyyf9+Vn8e7eU/iD7TWMgT88iR8qXUt/xJe/PIG/rRnBPwzj345P0m+Q+t3OfHEI5biDnwblduR7+mUyQwP1Yzj+l7FZzTeM/60+jf8XVJ0hIHFa8vMwhALfMVItNQsPP4WC/GMLpXBEio+ef8dNVWMK300U38vF7mOGuB9X4QFX4QDyz6HQt7h4DGFyyOW8g3/s2z09d1FLpWflBL2GZf72mrdQpnSuOYEfDsvCIS9xHBtdPgO/T2A+HnKX5Ps5rNTw7kbiRu6UuzyfVnpgnlNVVX1GLnFduWcyih9lmn1svC/UobFntB9wTJk1rjDGHDaEi0atJpcJXpelw3LFMd917qisOILlix+guWILpfLwEegMogVSzdDJmPD+PDl6/t3xrB5j7eJjrd5T7WuUYgn2omtU3avcjeAw5X2cKj/Br0PMQEeYe55inhlCC3PNXjyLfbx38b4fz7lmmYeCJeeo6+U/RvGucSGPQ55DPsLn21S0ucquVnuTCv2MJKtUIGUT7ZjR5rpOe5Gx8hLD/2hJntpOPXuXcwZlUl3NUD0sV43I2slZ4NExKcjLvdlbfb3HezH56o9gLncOuX5YNl/o/cw897kq+pFfmr9ROBMrAk+KKMGpInl1NUEcModla9DHvDAszcPSstZf5h/CIs+fdFFVsMBdaGeZ35M2b1w89RPiCcLd4jaY9FaUc6iTcVoUqfLE02InraOkWzEiHUOYexbv7F0ge07J3teqTgu7qCPZsVvV2PHR1TJW3Uf3GliOLnclH/LmL+DsD44m5yWejfxV1SNiHJ9k2esJ2o+5M35cuOMRGgF5iGOflsPyWXmStJ9zr8+518+7316QF/mnnr4oX5Jj7tPX5GV51Rv7OseGXWvkMW9eL6cQlBE5I99A8GdQSwMEFAAACAgAAABBAL4C98iHEwAAkSkAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1dhdGNoZXIuY2xhc3O1Wgl8XFXV/5/JzLzJ5LUJ6QLDUqa0QNaGtlJowtamW8okLUlLSZDlJfOSTDOZN8y8aalYqCAgtioCKi2LoEAEURbbNGlVXFERFRcUENEPFxQ/9w2wNN//vnmTZtJJWr/fTyAz79177rn3nvM//3PuHZ45uO+LAM7yHBOEB0UavDp88AvKNhqbjLq4keipW9O50eyyBf5zYomYfZ6gqKLyYg0BwalRc1NdV7LHTNQlU9amWDpmJeo2WplUwojXNZv9VmpLxOoJQkNRMUqga5iiYypKBScUGrnBsLt6zZQg0G3E451GV59gdmSyOai9QcMxgmnOcjN2LF63JJUytkRiaTuIsuy803XMwExuoN/KJOw0Nxc5JK4kqeM4wTGHGlcZ6d5mIxnEsVkNJ+g4EScJtLTZlTKVitIxKihJDSdzsYXW2hdLROtazbRtpOx0MWbjFA1zdMzFqXlWbtuSts1+GtfK0NYzsupjVt3aVCxht9kp0+hvCOJ0VGio1FGF6rwFZ33EdU1NmVdlYimzxUq0ZOJxwWkVkfGubKg8vKmcKKjVMQ91Al9SzSk4u6LgKioLuiSVSWSlzBTXOQvzFZAWCOZWHFG88mJl43foOBOL6PyUayvBnIJD8wzaoIaerWMx6umeWHpFLJXm0qVDtZ+j41wQsP5uKx5VwJqe3VCCO+qOxc26tYbd62i4QMcSLKVkVzxmqr3PHOPftSkraabsmJmdbZmO5Uqrj9aIbglgJR8vnT3vsqogmrBaw4U6ImjOYXJ0rhX84J7KE+bmZXRQl83oyFpUsLKi0MLGeImCsURPznGjYuMUNZRgDdZquEhHK9oEJ00qTVPHaH6DLdxvReWYHTe57VS4Hoz1DTouQTsXf7gIrd5rpFvMq22HGDrUiEt1vBOXCbwJp3l6RQHAabgipy9v1xoMwXH57ZFYom9N0qbzlYm7dERhCkpi6dEdCRYUNOGlkYk0NVR2aOgRnFwIYsSWbdY1K7oIohsxheWNgupJ3JTfVnlxCeLo15DQYSHJuMxnHNrKiEYZ54Wis0O5MaUjrYjY1xW30qaGTA5Qjui63pS12eiMm0HY2KzjatAEU6iyLZNMMoDSJpUfN1b56Ah3bdfoeLdyKWNmeX/S3qLhWo44ZIwuq7+flmg1uzNpIx7ENrxHw/U6bsB783nLQSb1bDLiGXNN95EZx8VyOQQ36bgZ7xMc22/0mY1WosuwN8TsXj7RAw5V5ynLj4KxTUFsxfuVl7aPs2luCEH8AQZEIWc3JdJJB0UluBwf0nErPkx/2daSzrQVz9imcuiYAMl3tBpzu4471JjiHtNea6RMBZod+KhazscEtRWFqaQwbMqZhnfq2IW7CBGSpGBhYQJ1k2WeMVoziYTj4nIU4R6l5V7BmYXHj+66sAYFkft03I9PCDwWvbqogFcn9POhzKr0kJEezMV63iwaBvKwRIySUoN4CA8r4z1CYFQUWlzlxUrmUR2fwWdp9rRpLzNYbdBY3oqObOfjOp5wwsdJE4o2PqdjN/bQs1EzbtpmU/fyq7nA9KE5xrmiQy19rzLBEBdfcdjOlI/36diPz2cTTNzazBCtGC+mllOCL+p4Cl/i+tQGmbnz1Kn6QQl9RcdX8TWu2Ugm41vUpOOE1Jqexjc0fFPHt/AMIz6vn+voM7e0mfb4CdjkOOJZHd/Bd1WWs5JbVKhWjJ2hkXugDx1uPLxAeo7lXr6ZDJux1ckAcVLbktybsvUPdPwQPxIEWS2RSVW/oPWoGHoCrYelPmdwAD+m/9b1mmGHfdJhRl9YWS9mRucF8ALpfVxnwrJzAuEtpj0viJfwUw0v6/iZ4o5pBQoecptTEMUTGn4+Qem6lMWq1d3tQ/af3UG8gl8qDP9KYXJ1FgS/0fGaolwmrvWJrl5C2owqwd/peF21+2PpCK3lKtGeC+KP+JOGP+v4i9JzYqGJ23ozdtTanFBIj5tmspil1990/B3/oL61y1ub1iwbLXvsWD+LgAzTtvJxEP/CGxre1PEW/p0LzzwRFgi21RyLx2NpJ7evDrJ6fVvHQSUfSBgJax3FqUegi4iHhrK6W9jsBNXqysKzzhKvLj5xUluvqWr8XADmS5KyhWeMWYfiv0lVi6lM0jajy6/uMt2C4CEJ6lIiOqOhK5NS7JulkfF1R7a1QQ2YqkupIofiWE6jJjxEHDsW9Ik+M5o7BggPEow8ma7LDDcnm0aKlYEcy7iW41SaKlwVZwuJtoSRTPdaKgifluN1OUFOpEGTmTE19lHR6timoMySkzUJ6zJbYeeUI8/OcIylG63+pKK/Yg6fo8tcOTXLkbY50VnLVaI+G4rldKnQpFKXKnUcmqR2asuq9GXSZiqttl2jS63MIyizwaiqk8rC5FMiZzBlyHw6sFC/JguJiolnXs8Zg7JAztRlkaLukuyZzSm/ma2Fh4X7ZbGgoUCZcOmRS26Hd5TrG3Q5R84liDanYrZtJpbYE6aS1UE5Xy7QZAnLJ1maKwadWSKWKp6mjUbLaKMTKTxq7JflgtBEPK1KOVmpyyppomnTLl+dkGfabGude0Qoh1cu1CUiPKF4bVOVouE88e5MwlFOCjSjsS7l9hJZI/TIRbq0SltenOTpJinw3N6sChOCqWJyncxlsl5WanJxXhpjqiqHTy5RKySszz2q4mfida/HWoXZd+pymVzO9bFUsOlVwm/uZGB3pYj3K8XQpFOXLolOHmSjiks2GzG7zeyyElG+SVOxdEuPJr26xGTjBCyuTsPNVlQFzIYl6xpXEeATnpqVHKM/Lv2aJHSxJDlBTmrjMcBhcS9rTn7tmagQPQpDTL6aI97RFBRwc+YE9wnu6p2dpnRJi63glUjwTNZFO51eGBjj+JZ5l8M36bJZcWQxD6qtdEwqqvy6RZd3KaeW9TIttKkq0XWaSmjv1mWrSmjFVneulYqu02WbvIethvIxy9H0uPJ+TGgWTGkdAblBcFGLFV5tdYZj6XBfgrk7bFvhXmPTaOUSZhSFre6w3Wumc8VLTThtqYbw5iz0Xdm0auufp/Zzoy43yc1OUKtQLC904vLLLTrmyfudU0EBqjvixQ6zxg5dPuBYM0Zj2jyARxW9f0iXW9WdVFGPCmBNbtPldrmDhQHfl6SXWhYzZsK56DjCebtwTLsK1OmWu045qOAB6wnhAevGSaHg5K2jUXnka6oJJYiEhoDsFGxU1aZzy0gv8hTbHeth/ZCtPLtTVn84GuvuNlWN4rp1XniJqvUdj/cbiVg3CTnt+j6cjBt2t5XqDxs9RiwRjqlWYiZuUGZeidwld2tyj7qz2z5BKh6zetaf8nFd7pP71WklloilydGRwpbLhd6408fkQdxBlyClyQOCOZPRwZJOK0XrBOWT8pAuA/IpliXESDPnNHrM8UWbi0xNHpmA5FzzKzw8qstn5LPqXo4OYGAbE988KocdDX8cccsPy+M0KtqD8qR8TpPduuyRwUL3KOu4qE51CvIb0U0xxWCVE9zOFIrbAG5SQTasyz4VZP4UT7ubTHUYvIYHCPmCLl906tKkwXpL3dVcU45i+bKOm+Ur42pMV+fR3aqwbPmaLl9X9X5xnEXJxQq0THFr10QiVzQ3RSJNLAdkNTN47srGlZjSunxda/sVbcsb17QsaytSRyKqaIv1JAw7k6LAwnEnzHOOyAvnNeSPIiTPmXRfThWlRi2Z5Nru6G5lyKqNTnou5cHAbMn0d5qpdYbjzylkmK4+LsZ9D44eTdKa/Cjv0m60h+dz95KbZks4tzAU/smY42fTmjHCl4y/LZjMWJNjd7xB2yv+O5orOwQf+k/YpfDE/0msnnekaGXdHTf6O6PGXOd+Ze58p4o4msig/6e7Q8cc3eeeMcFdI2cKtpHuutyLD90tV+cpURYczDw2C2cj2WzavVY0XeqXXwblV/JrTX6jy2vyW1aah7TGEpusPrMu4szPEUa34V55l/SPfXt27FLcQdkJVhmJKA8/cyOW1ZdJFtjgRAPXbUma/7/O7JSTj608vLeRebAtxoRdhu2lPrxIy/xvUP4gf9TkT4rM/sy6/bBB2U1kb49X5Kxx53/fGgXOjAWO6+N3FpC/ChYLC750OGGFHRD/B1VAGfylmvxDpfN/6vI833zyRhA75E113esvQ5INB9SPFr8pk4MT/vyWV3B1lGoeUKNHdPmZvFImr5T6PV7V4NPlp/JyGdoDngD5e8WSpsjyZfVhCXiC6kcvuSwshHcTOSzVyLIkbaY1z5TcReGRTK95SvOudwqJMtdlhTEfJfAwjwRxvDwt34DIN/nmwe/5/i2J5t7lGZSrH/34XK5+0nO+l7vvU1HqfM/ATMp/25F/lu8n4qTR9+/w/UwscnQvRj2/i8G9yncp8T2+fRA+ePndWrUXUrUfWvteFO9BkI9lfCzfg2l8PJaPoT04no+z2p9EuH0Ip23YhxpgL87Yg4VV3j04q6p6Dxqqavbg/KraPWh8glpFnuNnFXcJnMF5KrniKhyPapzKweeiljuaj5VYgAgW4iK8g2uj27lurs2zlGvzUcllVbvRUL5iCKsi1cNoETTXDGOdYCfm84H09CVc3lJb9AVcOYTOnQhRfNp+dLfXqnF70TuMPg82DIw8W/00TqGGqwQDCDXzrTz3VtxSUzuITTVPqbHDeJdSfux+bG1XKoZw3T7cqPZ6y1P7sUO1nc+/xmF8UDCM24Q9H4lU7cOdQLVrmruBIXx8GJ8cs9pTc6t9oGU/Hmqv3YtP1XtDXu8gPh3ix2MDIy8otUN4ckP1EAYHMVw1iC80V9UM4svnnbQTJ1ZTwdeFir+t+ijKPX9vCN/fQJewP1D+/AB85T8ZxIv78Ur7dPxiL16t91LJr3fiuJN2oURN89td0Kfj90P4w8DIawMjt0IFyyqsh40OXIkufnsct3UQVsDZ7F3M/npKnI0+NGA7zsGDdN4PCMOXcT5exQV4jeB8HY34K5bhTQL0IFaIFyslgFUyA00yGxcKnSznoVk66MLvU3MXyt7GMRrWaFi/8C14IhrsEUxR/9tGidNqQ/jhexNy8ttYqGEHBd9C1dtYpLF6vFDDSyPEi9cR36Ga4GGbhm0HMFXDK+VvICA/4ERe4vCH3BTpxUX95Shyom/2k/jrIP5JW9CaC4dwYAgjg1I0MPJ6ZEiKB2XKE5wACCHElWStMlNBEusYRuvZvoFgvgRhulXtiDK4RFOi6ucRFKm5ZC3nV/j/yX5hREl5xI2sZk55/LBME2QxR6S01LpIeaDWRUq3AsigzKz3VYd8Ie+whIqwIeQbFLq7tCbk2y2nZNHtPO6W04aFBfWw1Anq/SG/q65VPSl9sqBeC2mD8g5nuvpAKOBK1KonZ8Zt9cVqYaHiUDHRtW1IzhqS+iE5Lzv1wMj3BkYeGRhRMbCwZlAaqx93aEZZZgF0fl7G6v5ylOEKWudKnAWDKOlUP3OzJ4qbYeIZsvl30IPn0etYrQ7aQcyh/zTE6eG3sVhDtyazDmCa8zpbkwV8eBML34CHOBn16Y9djnuB9n4N7a5vu/imnHa2Y1ZZIdgnq0GbtHi40TmO1VUUDQt3XrVPNoz2ad4BeIseHd3QVKhKP04X93MjcWexPngWXUCgqZ+2sg72PEm/T6Gjk9Wu3g7FCo65ZzXXOG65tEUFZO1uueLGbEiSQWqfFJPfwZB3SPrqfSEfzXmVcm1mJ0ooevWNA/Azhofkmno/Bc8iAYR82TlC/kG5lnHMuJ8m1zPeq4pIwN5Fmoux+sCYtdTTla6bN6mn7Mrqg6Fgdm275b31JaGSffI+oF4PBQdl+074SZfqkTibHwoQe0q4OhQclg96FC6zNCcfZnDog/IR1eHgA2UhfZrcOSy7PChapA2M3FTFwYGx2x+Ue3dCn6HlDL6oOOR7GgG19U/MKH6UuOXrdOd1ADoB6ydkuXT/U/U+blh1PMgt01FenCuLZQVsaZZWUQxWJY1i8Cy+gp/8dh2ZwAn8vArTkWJyTDMF2eSvDPnqalyKLWx9F67hv9vwbtyArdiBa/EYrsPn2fJ1vAfP4Xq8gBvEjxulDDfJNLxPZuIWWYz3SyO/1QoMPndhuyRYvCig3I3SEbTB77DT04SzJleSlDSJA0u9BzBXw78O4iRxcL/+IDmNItimyV1nvgGdMD/5AjnAsmiEWCukRBy2nArt8L4ccwbUWN+4fvbQPqO06IbQi/y7T+53KauYfQG2b/cucrPH9aOZJ8schKsLqfXqyYHUw/X+6pC/hlzjYERm1Q7Kp3cpJD0/w6sQ+9i1i+jw4+o15UVtSJ7YJ3sB5cpFXmfYkJOmB2qGZb9S7Z/hfZQ6Pj8wspXO9rCCWE7S3cpk1Op8Z51bTyMAtzFWbyfP3kGpj1LiY5S5i1J3kqJ3kmx2YSNdksY92IR76c7bcQvucxx1IgIHuO8DmEk/HECtJg8zE22d/iZKSvyHGeqlsqCqIV2uWevmkRB3VDUoTxHS1QMsnqr3yZecnT0xSiZ+h5S2OVOG4GlxspdfZaxt/C+Xuco8qmR1ta/izEr7qYqzql2rnj8oX60+xMx37DqMtrIz9efoag7pqkh+7nT/Qv7HSexBeZVtv5PX+fd7zvYX5/1v8nf+ZZ/+5T69Jf+Wt92nEY8nO86jxvLJ45d/848aPJrzWewpcWpa8eieqZ4yhP4PUEsDBBQAAAgIAAAAQQASDs8lXBEAAO8sAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0FjY2Vzcy5jbGFzc81aCXhU1dl+v8kkdzK5QJywRZRFgoYsDshqgggkQZawGQRBBW8mN2HIZGaYBYy1rd3sqrXLX4Vfbaut1L9WBTEkwQWsYrV2tbXV7vu+01ZblP89994kk8lMMlD+5/mBZ+bec873ne+8336GF97sfRLAAle+Fy7kaXDryEeBoHinsdvwh4xwm39d804zkBAULAqGg4nFgrzymZs0eARzI7E2vxE1AjtMf7vR2m74A5GOjkjYbwRC/qWBgBmP10XCiVgk1MDPzuXBUMKMFcKLIg26jlEYLSgfnkdoXdSMGYlgJMx9l67dIqhozJWithDFOEeDT0cJxgqqRyBcb8Y6gvE4KTd2Rk2Bu75BbegfacPBdLVeaBivYJwguLm8cQDIpkQsGG6rzTCS84lOUxSlp1JB1QhUy4LhFsrRp59JOE/D+Uo/kwXzs9HGzHgkGQuY/iudh/VGguRhm4tgYVZZh6ckfhMxVeE3TbCr/Ey5jIBUZtskYEWYjjINM3RciIsEZUPZhIJmOBH3Gy0dwbB/qfoU6C1mPBALNptEMy4IZBc7E+S1MzMsH7RNfQp7njcZShCmmajQUKmjCtWC2afNgR692wglTcp7UXkmCWyBV6uX5clEMqZM249ZGmbruARzBNNzoKHbtpncayy3SI8ptRrmccYaTiaCIX9dJBTiOM3XiwVYqOFSHTWoFVzQYu72B6JtZtgfjUV2B5WF+4PheJSrHW1SCTuTLW1mvRkOGo4SMnGubRyOV1MgEjXjw69ZbusubrnXZURvYJtAJBxIxmLE3d9wgxlIqg0bbgiYUftMi3C5jiVYKvAQlDojGSc+EwYhs3FHLLLHaA6ZBKeOXpQNYjMWi8Ti/iZuEgsmOuuDcUXU0r9ZEeaiQcdyXMHNggkVQCL0yvF9m1nirnTGa4uwEqs0rNbRiDUC39AlAm2HEV9r3pCwEsBWRbFOx3plB+4whzVcKbgwN7P3YgM26rgKmwT5pvI/wSXD2GBmn6U5Xo0tGrbquAbXCi4+PXJBYZThNxCMGqF0+3QCs4+5cZuO7biechrRaIhEUwYh2JoMW1blX+48UKhmBDS06DDROoLl2tZGAFuJi6CufFjOQ+XL6FI7BJMzbRpPGAnTf1Vchfg27NTRDp7bbVgRqzhl58ZgPEGLCCOiIapjF6j80YOnGTviiZhpdAgmDcLDHlXy8Yv4CRI6ktjNjRKmoluRa2iszQjz+pjZEgzwIBTwBnRquFHHW3ATvSiLDLR+I9y5xkgEiMu0jAAP8Jy5VWnvbTrejpsFXiMc32PG4suV9Y/LkMnV8g14p4534d30j6idgFgXDWPK2dIW7eYWvFfD+3S8Hx8QzDpdBox/fVN2+TL7dKRwKpcF+JCOW3Eb1bUnEqNJlqUeuyGc7KjN4CZK9Nt1fEQ5oTtsdJg+FpMf0/Fx/BcV02G0m/Q7Arw5mNjBJxoi8xJjW07FUYb9PLiDam0xw53VtBkPrlGBYJ+O/8ZddOrIQMVYNWJMSamt1Cnu0fFJfEpQ5OjSRnJWLkiuH6Bg4Xkv7tPwGR2fxf3D1F+ZiHmy9Vc2LF95dUM9Q9rp7evB5wRS4cH/COBDHh5USviCYFVudWgu4HvxMB7RcEDHQTxKA8klUzJlGC20ptVnKEYGwTYV4jF0aTisoxs9WeLsQMgro6rp0dH++phJLtPZFuCIjsfxBOO9MmRKPmN4mW2f2KqkeUq5QI8Xx/C0hi/qeAbPDmqkbGKGTnNX0qpQBsUUJ37brJ7T8SV1Kk+fmtXgCyrQ9KinF3V8RQVvb7+tx31wI+HB16n/7UqEb+p4Cd9iVIqZ0ZARoFnVp+5Wt8OINVEOMxwwa7ONZ9T+y7hdw3f6MkI/BmrPV3S8qgJnsX3AlW3hSMysM+KU/vv4gYYf6vgRftyHiZ1MIgEjpHqtK9et29ivk5SpWsX4pzp+hp/TLRORxghDsuLJYqN86OqMIv8Sv9Lwax2/wW/ZzmXzqF3JSMLw11lV8wb13NfJ5BkhYj1nmCCQhbRWNRO/1/EH/JEFRl+LkLKMNhDOng+zcc25W0jdqb9r+DP+ouGvOv6muoZLz5gTbZMjwUTQjGv4u2DUgCrWGFHlSP/U8Rpep9KssrzvvNemKo0rz2o57mPX+G8dJ/EGvcwIqFJY0F5+FrfIVD8sC6qkluywFH4Cp3T6oNDzWiOxBkOVHRdkLDtSyFTbeULydHFLPn0hHrzRtKrslZpop2OxDUojnR4pFLiCUcWzSBddhaEidiYJg+dZbXJ+NNOkrejqYItaVsyOTs4ZcKlBEWnokA8F2OaDhm0eGUeB2cfEfPDIBKYbmZjGJnsqYR0q5+oySc6junY5BjImzT4KZbJM0WSqLtPUuinZ43yT+mTgVtLEFdl0XcoUjeYYtSYXCs4ZYL8xZprKWGUG8rxSIDN1qZBKrlctSVAF/3MGFbdKHB8KpZomJheruiBtMgfzkFm6zJZLWK2xA1wXqzdbDcubFmZAPidd0NVkri7zZD7zQTBebwZCBgtawfwz8TTV2J2QhTqq5FLBxEHHT+mhVXcZ8cEri1jdy2Wqe8uq8WEKeLlclyWqevcwxFo1uibL2KQO0NmsVkWCYTPmEVZErqqpXlkqy3XkyxWq+8iavDZRr7JSrVvFxDJEVQwWRdKoNMmGt6Z8a2PmTUfUqbKeUwq09bpsEPbABe1mZ5O68hhsPByqLZKNcpUmm3TZLFcPipkWgSvChnF6dhdM5YOnFQzX6HKtChkFITPcltjB7kW26bJd2K+OohWsa10fMhKMQx2ZENjqkWbaoRMILP/zCA1HKplzpVWXNmHwcu+MqBuuJblUD9ZlQXOWNExxd+rSrpoETyJij3qlQ8KaRHSJyq5BxVJ9JNmsCoOiFuthk7qpsmJifSENPq5LwooaVzUtXdbYoNjs1mWP3EDntS611rWq8qo+VQ6bI+W4Ud6iyU1q+Vv7bp86jMQOKrWN3hPsUNcBpf20aVMW/dt1uVneQUzZagajG2NGMMTDbDVjkXiK02SifJcu71YIjEpEqJpg2IbBBx0fUwC9l1W1vC/NnTLVZEPtVJngB3T5oIotedFkQsWFW3W5TT5s9UpWVKB06zJnw8GV8oj3zP09Om3oI8SBjFqSATO2vbkzYW5nSWoWLHkG1h+PsAn0BRx3GVjgETZxvpg6VzyxnXVsgFZotHF8LzEM2Bc1IVJ0JBNWiWuzvbxnr/qzzyN328vCdkjaHmC3379MgfFJ5WXs5Z7NKbL+fxtJzzvM2E3BtrBh36nOGzy7aNgWxTH8xeThrou0mCrH0mTWJjuazdhGw3IzraXv2jSeqSAdeud9Vus2+gOTd6CdR3Hk8fZfZDJrs5stSek2+mYEt2a+4l2Uq/kuPsunKB+5V1xUsZheo67cM00MJRc8U56u7NOsB2vPyFjONjbphf/wYjgjuQmh8CwJGR3NLUbZQAVUtsCKoyPUixkcLQMr1lZjndGUbqZsnmWCZw2m/1CxFsyZxJyr0nfWAicXc8jGeU6mMjOn6xuWRw6/vtxUxsR1Wc63w5luY5nyU2V0fgkqm21lvVz55pAds+40i6l2EYOl/Tu5t8m6umHXruoY+weIi5XYLHSWRSIJFg9GdI2Z2BFpiY8pkC965Rl5VpPjujwnX2LXOHDCYHh3pN30N1pbksJoNQKJiPoJo6gj9e3F1KDiENkbrDDCLSFi3BiJtCdH0NEgQute8Ywm7S2Hp505dLaOrUBTkI5ZLOcQlS+rOuZFXZ6QA8X8h2c59nU19g1djsjjxfKSFUtz0hpJv+2Vl+U7mnxXdaqvCMqG7G/jYV9YL+8D9s7/e2Cd5dcM3/Slg+SR77Hck6nikR9YP0OHO6fK1Eh4qghP+yMF1I916ZHeYtxcLD9LyzvZq49NpP6Fov6lLo/KoWL5tfXz1H8coMj2t4rt73Q5KAf49gf19kddHpEDHvmzquiprxol/F/VzN90OSzdxfL3NMmHiSxj8nGU5K8p8td1eUy6iuXfI5L3BzqPvKEQvUwI50pWl7G6kBGPq9I5j1akuTg+Iydb0Fx5gsnDL+V57cWYjQVwsVwWnKtaG4h8mm8uuRfqx5R8FHDkPo6czxXC7/yKw5ADikA+w88Ca3A6CuWzcj/J1NJ7OJrP7yuOQNsichCFBzHmMMatPYKJWw7i3OrDmFLjrih19+ACF7pQ3oWLj2JuZVU35u9HSY271N2FxcewbB8KSt1PHeAWxZiD+VjEDdSmk6Hx80KOzqRcFZy7mLOVWIhqLIdf9nO2FK5THHRrmK6hWcPDGolEw6Ix8jlOuyn/A/CoX/ltqa03L2eOVvSA/f7a6h6sEOzFQT6sFRzFBluwpi5srsmv7MV13CS/C8ZRtNUUlBYcR3lpwSEEj2Oq9d0DNr+l7l7EgR7scZGV5t4Pd958bZy279R9lYr4rTzi/lN3KL7vqPGUerrwnm58UH1/uBcfBWoKq3yf8N1Zmu/svFfNFqr5uw/i0/fD49u/H/m+B3rxeRDJh/afWn3AUp+CqQaj+XkJJhGgGZiLefx7BTFppsrjBOtGXIrbuOoOLMa9uJxS1uBxLMFTWGpBeAe0k9A0rHwTmzVs0HBMQ9sSOQmfnCKJV8PcPmhX9s8T4lv4hAJr/Fjqv1NU5PBE2lAii86r/ouYQ0dV2Rb6eXhVl+nY593q/5Hxe0sloVxTcQiHaHTd6N2LFXx5soqIduHoXtTw7XiVhTPnqvj2PN/utt4m8+3Llt6o3q+mqe3BflwvoKUA9bTxBkygwc0gqnOwgsitxGqswtVosPDzwnVSIXfLEp5b/bjj+Ief1qdcbkKF72u+B7rwDYr8beexC999MM251jrnfZBMbqXCbCbTyULNFlWQ+CC+14WfPJJGeKVD+AV656R+71xEmBRQEyu68Yse/E554J8sDzyhPPAfA76tftoBNpHXZozl9wRcPch3XsPrDs8Kh+foisqqXvxLIfemCwOcvNZ5r8UoRB2ZHqLy5sl8h/4h8lR7tVf0iIvd4qcwpqJEPD3iVfjn5z3It1E9MsZFNzy2puo4xlf2ig+g5ozjffrhUAlFKZGxfSt7ZbzyCuWha6uPY3T1ISk9PkSd461gFcdEJKjKJAHaja3YY6lwHLTxNPhptEIq8SSqLA9wzvBwsVeljyEB8pCcn66K3Vx6MOPSC9KXJrmUmc9eKqsoXCFHXz0iM7Yclotq3FVdUs6wIlUOyqVunti3v0f8ef1nrmG8qOiWOfugVzhhxn2A8VbYmvRIjcC3v1dqyUAWuzC/4Igs3VIidYeloUZT+1QflhXjCkq1XllN/GTtuIJ9OE+Rr2OTImO7palHtqQENE+p1iVb96J4nGcvd6zukuv2csPKEjFKJOAQdovpvCywXhRNkCFrIF4txhh+XsfzbmP43k4/uR7LYNBumrEDAdzEz7sRxKPYSW8K4Xl04CWE8TLfX0HEUti5KHgDSzWcUOHkDWwWTZaqkDWeOcSrcrKjgp1EW1ncwnP3YTIFDh2UWNXobknaOEoHh+68C5Mqq9Rkt3R2ydu65J298h6FyC2bD6SZTwumwGRkaGUkMBlf2yxp6OdTJnBflhLOvs2Op5TQU56zw7e7qkfen4cUlrYhbLNYzFZ5rEjFvxN2NITLfjzFyZTRgUfux7rL2a+Mnqd8T6+s6EsgvekBZhUpWNI6FJMdioJKWtCH0tfO59oncrP5ufDIk/31w/U8hPozq0RuHysfJdIl8vG+h0+Msb7uHCv7rIe71Hu33POoxAaCiJ31zyPH82kokwn8FP6dyjpgGuuA81g7PWUheFSO8TuBUfI0x56XF+Qr1tNX5WvyTfkWub1qfX7fGf2h/MR6+qn8XH7l0PzGoXlefs8ntfpPzpq/yAmH7h/9dP+Uf1lrTsqbVth04TEawCmUEkmXy43S/wVQSwMEFAAACAgAAABBAOmatocnDwAAQiYAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQnJva2Vycy5jbGFzc7VaCVgb95X/PRCMEGODhe1Ejk2wgxPAgGI7vsCxw2mDOVwgOCZ17EEaYIykUaSRA02apE16X2mbNrGbNukVeqRJ7TQY7DZNz6Rpvna33W2/PbpX9uhe3+522+7W68b73kiAJAQotPXHp9H85/3f/73fu0d++bULzwPYRd93IQe5Chwq8pBPKD6pndK8AS007O0ePKn7LEL+XiNkWPsIuRWV/YVwokCBS0UhVEK5GRn2amHNN6J7R7WhUc3rCxh6yIp6NX/QCHkb5JNQ5NejvogxqDcFYlFLjxB2V1R2LLG3OXVPjx6NBax6F1aiSEGxilVwE25aDhNCXshkkQg3ZBTDDAbNkPeQ3LTGrFhE51NXY42CtSquwtWE67LYw3gN63zUaj4iHdR6Bev4ib0cs4yAt8kMBHjdMEOF8GC9ig0oZeSjVkTXgoRrZnjYxPFVb699qXezHctUbMQmVksLhwPjhGtT6IdiIZu1tzXxpb4Q5dis4HoVN6CCcNUCvFmFoBYWYy3KbWHZXKjCFgXVKmpQy2rMo0vobUbYFvmW2WFEGbHSTNrOUtrC36hiK7YRFF98mXBjxWJ7MprgJsLKuT1ytoKdfLxfP+X1hYf1kJe5RKPGcCjIHsXcQkPGcLQAu7FHQZ2KeuwlbFvIFXw2eWIX+50Zi/j08r7xMHtGfmNP96GWHnbfBb1v4e2M6g7sk3jdTzhWsVQY2SFYv5xzKvvlpAYVjWgiOBgMP6EiGec5t60fSLZZpxZmKVvQquCAioNo45CZQzUcMU8ZUXEhIxQN835vY8Qc1cUHVpyM+Yf1Xt2yjNBwNM3zhGvHYmxajZBf9rHkCg6l+HWHERrV/Qe16Agzd6EduW4QulR04zDbQ/P59DB70f7k85iyPu02Y1g1GoxeNBbUxTd70KugT8Wt6Bd1koVndx0yIy1sA8KmjCGVxElUuI1QMkfVEIlo4+KlLhzBgNj/doJnAXNU9hfgGO5QcFzFCWicqbMBjuCMzmJf3JEaHKycD34FuoohDKco1yuJzmlwgtU42ghrUyK4LbHODAycVDCqIgBOLu75JAzRiBbt0scsu9wMyA5TRViSriPEy04wzcpB219qErI6IVUqvlaI7TglWfouwpqKtoxxP55S5jhVMQ8XxnC3intELsWItgTD1rgT9xKoysVA3q/iLXgry6T5OQYOVXSk769f3opY+UHCziViWODvi2ihqGZbN9odti8uPIDcArwD71TwLhXvxnsI3iVYJbHptTSLk5HS3XWgu63rAGHrUrkkfXO9wP0+Fe/HBwg55hC7WcV8xCvTHUnk/qCKD+HDBHXICLDxbXbsdIcX8uelRFsAonppWD6i4qN4hK0eSCMi3Llk/lyI8euWaLaBOY0zCj6m4jFpYHYsi4t4YiDg5t6tTExwt2j5hIpP4lPcVsw0W6ma9i4X2eYM7GZ1+Yzo8lnCnmUzcWECn1PweRVfwBdTI3OcWzaOx1W+WCTCvPqMoN5pBNiIdnJolwrzJRVP4xmmsQtHqsZ70otHe7bVw41cnJXacI5wsCLbbUtkdBe+gucUTKo4j6mlDZ+kSxw82+84t1opQRiJw8LqrktJunE31QIdJqcZFy7gooKvqvganmcWmck4iXJ5CkQ5Jzgq2gXfF/ANBd9U8S18eyZdW3yatznG2dqWxmkOzZjkKt7TMZ/G1vu7Kl7ES9ygRuM5Z/vS7f+8XCPivKzi++IlBZbZq3Pr4o/mIf5vrxzzQxV/hD/mecMyw4bvMINjJHxhVQo4Usqlmq13wyERVI4/VfGTeMttRizdP8M1V579uYq/wF+y8AEjaHDorZ9VNEPL68RfcSqsLpPW929U/C3+jjPsSZNHKAF4Z3J6bBrRIr36nTE95NMzNdFz7asTf8+RYYb1UE2S9Z34R0Jh0oIg9HMV/5xAqNMIxTipCjD/quLfZHV1ErX4jRmzOmcgzP25m3uK/1TxX/gFWzOojersuz7NOmJYI+LFlsbWkQ6wfX4ha6+cv+bCL/ErBb9W8T/4X8LmJQweb0EZLV6LGFIMrk4xWlLOkiGJO5H/I1RlxbSFOY4XcLr4rYrXcIXPaD7a1dDZxm1tUZpbuHCJSKUcyrWdQbphQv3S7pp0UHn8e6+9WfyM8lTKJ4WjhV3W0gxxyDWZCuWAnF6gkosKpd/Rgnr6/JiA1kkrCC7p3QPsPlYtty9UpFIxreLlqGSFqFgt7ZiZpmOggEpotUJrVFpLVxF2LVM3Zp/A8Xh8oDne1N3V2sadxJ5lw+UkDwGCwzUqracN0pKOh8zQeJBBc1fM6yWk/HEY51OZShuJZ2AHuzwHaVnmEfhwRPcbvnjrUk7lKm2m69nQ8SYkrWRk2LRw3Au7CpUqqYpjb4hrQqsRETnWZszKPLUrKHNRDdUq5OUxnG5M6Ydn6CRTZj17zzIXvts419N2wvULN2TJSwL4DpV2iuPlndLYq5y0m7GvGDH8fj1U6aI6qldor0o30z4pt3On2gzEOBHOZUZE7zJDXbFAIF5Idmc4PiuBOFrpFpUaJFqd3a3HO7v7W3rZ2NTE7SY1S13OhnMW3agEaCv396RIFB1UqU1CNZ+V0QJRN5x0iFMidaRBORNL85fcKKAu2dJNaF/mpJCBrej+BtG9J62MZK+pi/qIdbuVzfL6wzMehE46QtgY0DW/HqmN6OGAxAV7Xa01EjEtK6D7a7nss/Mc5ZF/iDO2edcShDzEzjyv1SQKawPmcK2fo6fWMGuD2ljt4DiHdG2Yn0Ttmu+kY9IUmhG/GWI2M+Rix+MC0AnC0WU6x+IgSn2Q1Dmokk/y5oaZ7Nfc0tpwa0dfahYUeXSRh8eiHa/bYHIWj/99PQ1dvQ1NfW3dXcd7W5hxcy/PpO08fc9U5H4JVs45vcZwSIu/eLwulc/e+c60j3m3p1MtN2ULM0eT6delmhohvSsWHNQjfdpggFe6s31BlWVrzvWtZUxe1khfp1Bk5hWJrd3sE8aHm0bfKHf9CTmiacNABlCyA4DVzV5W1UqZSB783YXIPBawUFkPNzwpBLTgoF8rnzczlW8ToLLk9HuTXURamyzSzPu/8q2EgSXeyC3bjAufyqX45iW9dsEMye0VV6y9TB3/1cQVj5JWQ7xQTbzprBWpuaVvNE2L+wgt3KlbI6Y/WpRPb3XRA/SgQm9T6e30DsKmOQWN0Cne7e2wheYd2pAm48E4TwHB5LtXkrNNYlP8gINayB/Qo+UdpjkaCy9eilI22i+El/UwfuTieyvnP23SAoFeg1uuYtpelEfvdtF76L0KvU+l90uPsn6h99lddh5yGv64QsX0EGFbJmvOkWeqtsX0Ifl1KKus3c9We9jF/cpHVBqnNxXTI4S9mQp/to7J+p520Rn6mEKPqfRx0Xdr9qElpd4eNouSko8WaPMX0+OEA0t69nxWmQBinT8pOn9KpbtorJg+Q+hYhs4LpgTG4EkXcmhCpc8JAE6e+BMW/YIN70IW7UsZ/RcQ/SkXfYmeVugZ6dO+TCif539x2vgA3DoTWI/+4QMrQX774k1yepA46Ry3UfKCoGzIjJRRGWNbZobKqL7M/kmyTBs0eSYsM6wybYh7LKaIFpPCSDwnRpxU6W66p5juYdSnpUvcUUwXCV2/SxbMNLR+jSfv6rKQaZWRk77OXQNPE8RZsS0U0iNNAS0a1bmmf5NQ87p+rmJG8d/V1NTpdEWKSAq9SNiclf0U+h6hdHFSHhHixNiKFuTICxSso2EaAZHBdzl4he95fuH7k3JPo1gnbx9m7wMoYKo85PNKkFc2gFs7vuZVnQed5S9EIf7Mtxc3M/EJMnmbkA7DwccB+6umwcPKJFZMouQFeKZxDeECrgWmcV0OplA5DW8OXsD2zovYcbTqHHadx83VjkncsmUKzXOHrIW8BaqAB5UoRZX8bot9qKYwrzqY5k445Xe8+PG0goXK5yf3XUT70fPo6Excu6qqay6gU05/Qw62XMSRo9XncfQ5vLFmGoOEOofHMY0Rwmm0yjfu01i0urwt7jvdUU9e7jRiIuzYJN50Gk73myewMmnVk+eYI7hv4srkWRtGEb+Ux2nAy0LeiGI2yAY0sSLNOMCmuRetFOWnt8HxGrYq8Nl/xhUmzVfQo+DY7JqC7fKfIXhhjP+uwJWRwjFLwX+/QXHCnBbPfbFZCz3OsDn4esdFPMDQvO0c3j6F907ioc6q6mk8nMM2ezTFZh+fb7MuRu0TApbjbBV/fVw2fdre1DOFJ9mAT6Uj0IZVaGfTHWLlOrCXTdGKLhxDt41AIei38pvsA6xFimWfxjMJsasSYq+supYt+eWEJef8xGV7eg9WsDnjap8qdkkFSPjwD/gQEeSuUg872bOlk5jWp/D1ujy5/Q6D8CSKPHmT+N5qvPLwY6yYrP9gGj8SCH6cgGAaf0JYjZ9O489y4f7ZFP46gchYXX61+1X3P9QIi3/y5Mvmf1mNfw9ewH+AwblvDo+dLCLQy1HSxx5xK7t2P3bhCGNyG/vFUUZogL/djhM4ztF0AlH+fgqajROH5WXcoPCBrBtX9Lhu9CrHSAE//nXNJP57Gr9J8edXZ/35Ul3eOVxmCQnT5MjB6Ss/kxtnCamTtPI08ieuvGI/PUfuJzkfTiC/hK6uy5e1ddNUykiQBDAJEnSD3G5h5aiaJmmrYKAI5U0ltGuK9si98xztt0+IH4eNHicH0Bl0Vnlspk6Pc4oap6klB0cmsMvj9CiTdOAMarbMPvcoL6KApZiAy6NcoHbwoRzGU3Q4se2KZw7afSjiz23YiJvQiB0M7E7oDO5J7IaFPRhDHe5HPR5isJ/AzXied7yE/fgFGvArNNoQP4KCyyjkgLqMnQourWzkUHpNwmtsJvZK5f8ZxaOOF35px96l2ecShL4k6vzFqfOSqe0NKxJrcxuAS8hhg3MlTDjzbnZ2yb1r2J5Vk9Rr43sGimMCjtynZvGIJ+hdtl55yCm5hbsVevNsWm+yAwq4toT6S+i2EhoooTdO0R3P0n72gHOkTZH/WVyeizG3vWE9XzfhalzHSGxCLt1rn3cf3c/XAbjoLbz2TnoXfcD+9kH6MH00sfYofSKx9gR9OrH2Wfo8fZH5n7Xvn6Wv0PnEkym6YD/5qv35PL3A/DexBLvpG/StWzxUgkv0bb728fU7nOK+Sy/Ry/D8P1BLAwQUAAAICAAAAEEAkI1QcUIGAAAiDwAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Db25zdW1lcnMuY2xhc3OtV+l3E1UU/72m7aTptA0pBSk7FGjalLC4gEGFlhYqXdBg0SriZDJph6Qz01kqdV9xX3AHRcUNF1RQCFAV/eQHj/+RHo/3TaYlTdOSg56cM/Penbv87n13efnjn4nLAG7CrwGUwSegXEQFKhmCh6QxKZqRtKFof+KQItsMldtUTbVvZfA1hwcC8KNKQEBENUSGSFIZi8rGkKJFDVMfUy1V16KyrlnOiGJa0Q5vtcvUHcMiVZY0YmQUhnBzj24ORSVDkoeVaFpKpaWonFEVzbaiUnJE1aI7+DOWM1grog5BhgrLduQ0w7zmcI+L07HVTLRXMmIhciYkoh7zyYgky4pBwNPNPcXgqZplkGPRuKwbihWbk6dL1ZKqNmTF8g2mHE22OVe7OulgrBoLsFDAdSIWoZGhZho8BiGlm53kK8Oq5qtoyrm8RMRS7nK1qSQkOg6ZUITAsJw7uYJh19y+lYyb21olYjWaGKro+7Aip5Ukw4JpIe43uJyUoTiXYS2HsI6h879AyAMQRouAVhERtDGEZholYGpqr6lYlB0MK4rGryB6UREbsJESRtYdLkSZ280NbRZxPW6g41CtzhHDHne/DAaoDrYI2CriZsQou66UQLdmK0OKSQJjUsZR+lM8MN2eQ/kcsSrcglsF3CZiO3YwNJUSGUrVIa8w6ouoFNDBsGYuRZNeW350Mvip7jQitwWwC7sFdIu4HXumlXTcNskwQ8CyJdO29qs2ZWRDc08hRyw8GIIPvSL60E9hlAwjQ8Fa3lz0LLu8RYwbvkPEnTz0lRlFG7KHOWmfiLswQMdoOQnLQ9AwPYye2QDuxj0CBkXci/uoVq5evgzlKQonQ0fRvJiCVsTFnsJWRxG/n2F1MaMUL1vh8eYB1s0qHMADIiQk3KZE3yhzZ5rwg4BVGpJjKUkeiJSIIVDEK5VRR8pYBaH3QIQHq3AIaQEZESPQKOqzA4rnTAfkSWCks66gNfLMNHiFa35QJtdNducVudzjjcsW4WCMisFwqFi2FAFVBOZMkh+HqXpctW15bcuPhyhKLjlAWB4R8Sgeo84mJZO9imQ5Ju83e4ok4bVReAdoxxMinsRTDKJq7XXjH1c1mhxbi5kpYUiEB/14hjDnnPPGUEXH7s4OKrAaXoe2pNkDvElQs+jvOhjv7qMv5R16UuFHompKnzOSUMx9UoLPP8HTz3CyxElYFOVsk7Ykn0rs3lS4NZRncpqSyUMf6DzMJyzxWwJeY1g2vXmZpmPYSnKKifI8I40kklJT/mE0bWbYVHyE5CV3rHDSUz+bVJaD2rSJIVbiKCqWLTMVUvfqvWaFpZnYwDD6P95OSoURiOuOKStdKj/F2qnxsZ4zE8h2XbepQUtGr2IP60mrrhIfBHACHwr4SMTHOEkt+YpeVRvT00q0x/WMJKSUxFsQzYnqkfzdn/k15wnlDOyWtGRGsZp6dD3tGHN7MU1w37ihXNvHnMm5ZcMzv3ZImUxcpXQM4lOGdaV1yAGK3+e8GX0h4h28G8SXBaJznBWJfs1FvxHxFt4O4ttZhgVn/J4znhHxBt4M4odZBvpAEOcY1hbTMZNESrNc6QURr+NoEEepkXbTiDE7MpJlKVT1P9HVpKRTFfDLtAZRjJUmYo4ZG8loGd3ly+ga/SwSdOE94u5G0Yjn8vY7IdCT/rEQ5XmiLKU3o3dFywWws7RgeIGelS5RRBVexEskwFmP0MWmnN59rS1ZCK1Z1ETaJjAPuISGMtB+MW2XXdmupO0aIItm2qw/gRpOy2LTMdS2ccpF3Hge2866sLjNRrIKBAncPDRgPprouZGGbC8W4mUXU9lfaA/gFVqXE75XEeCjynNkmGg+/s+sJbQzi67jqPCdbp1AD+AS9mYRz2L/bzjQG/kd9ZFzOBiSs1COQSg/hXLf6SkYta6aRvqbthgrscQ1XQ1f9d8ICziwnQUD/GhnhO8c1DMF4VtMrJRaHuta0stPqJZY9dBo6yVYPuwvDHkDyVDeejKrKRgcTXVL6MHQeGski4cLBeaTANWIJ7CFBPgZ1UdaLuLx4xTz0NOh8UibJ5jzMODiCNGv3vXOB8Yvre+5DMdwnN4tpOV9on2Cz3DKW33lrU7jO5x1Vz/iPC7SeXOVDBP4GZex6F9QSwMEFAAACAgAAABBAB5QfulwBwAARBEAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvRGVjbGFyZWQuY2xhc3O1VwlXG9cV/h5IjDwMRlZiOzh1TB3sSCyWcdvYRdgNwabGwcKNMK5J63aQBhgjzagzI4i773vadI+77+6Wxk4N2LhN3b1Nk+79Mz2nTb8nDSAJgXV6TjlImnffvd+7+33z/H+WnwNwGP9U0YBGBQENQTQJhC/qc3o8q1vT8dHJi0baE2jqNy3TOybQGI2NKwgJbCsyFTwzGz+puzOn9bwKBY1b0AxNQYuGrWgV6MgYc/F0ftqw4nnHnjNd07bipuXmiRo/bqSzumNkBLY4tqd73HMFWkfWkImaULBNYH8tHKdgxccc08ic0V133nYyboT23KXhbmwn5rThDbgjtjUtcH80VoY6VbDS8rC43EwV8vmsaTgJFWHslB64h2pH78geG5em7tJwL17Gw/IrKghER+pTlpbdt86PKcNTsbvkx5dr2Iv7CZ4xp6YMx7C8Su+QN9GMfdiv4AENUcQEWip2BRrsKR5RYb2UkuhdGrolujavu8dXDlBw4A5BGzKtjGlNuyp6Slr2ajiEVwiEpvwdRqumB6oRih5/lYYHcVggOGlMm5ZAIDoRG1fxavQpSEij+gUia8qP5mUk9Cy97IeoLE0T5WaucCYiEDim4TV4SGBnTp81Bm0rrXvnTG+GT66nWx5VPlIOl/IcKphYT4mtJ8kAPKxhEMdZHHqGyby9lmYTIQyxsjJ+yvfkTNeleAgny6mlQLshnGLJXTjrGk5fCCMCUJHEqIIzGl4n7QhXq8EwOkY+q6eNIdNxPRmclFRqTOCRuiyry3qmfA/GNZyTpb2FZTFjpGeNTITt47z08ARDX+O0ml57A96o4IKGN+HNFWnLkhdozhe84amBSbeY80dqOHTD4JeTImjEpIY0GJWgzsK9JLCndisY8h+Kmk1pmMYMiy1t56iJsabK4IaqbABXQysFF+9QY4/63VCFiayGHGRhWMbjVKA9WlXK1aUt8zGv4S1wWJKmZzi6Z/NxR4XZwz6d3B4KCuY0zOPxikobXhVVZnQ3WTyczX9CSrxV6vQ2gbujNcyTCrxDwztlQYTStuXpNEta8m7ZXN8jS3xYZtL78H4FH9DwQXxIYPfawRRJFxzZjOJjZs44y7nDhEgOJEdTJwZHk8dTjOHIpuxsLB/BRxV8TMPH8URltVxyPSNHxSzdsiV/0ahTKrX5pIYn8SnmtWenDKLKVh6InoqdUvAZHrlRTz/DfKarWK+pgdNnRk4IiGEm9EprGdezBaORY0klcsqctnSv4PDU4cop11+j/urJkMSxBKdbZQrUwJJcgUE7Y8gBYlpGspCbNJwxfTJLSoAG2ALJ2nNrXdeObcq2MtMTsuLcWTncY2zp9cps9SpGZHXerjZ1gYdqbvTXO3ulR4J5Gbuqhr3a65j4fjsW6Kurh07UhmlJeXp6lkH2/a0UrFnLnmdNP1Df0CFGk6vn8lL40IYiG3YEgYk7CtXMmVhdedWa1XOTGb2jpGFHb21vbZ4Bq+nMOebDWcZ8x0EBNWUXHDnVpPEtK5lyQOKzsB+2bc/1HD1/2vBm7Izb2oQFFYtYUnBDw00sC+xdU8W05uxZIz5SPIAS+pSeZofjUGjOla9eKNffFyodcFK3MlnD7Rix7dlCfvOhWSE4dilv/G+bpSM3l42t3x3Us9kU238ijCfolZ+pvKk9p+FqcXVbxS/wSwW/kkP71xxG68RL5pRuSkMrfnnq/+8Xn/2xzcd7tY0h/JZ9XLSLEH7PYK5cp9qFG8bzVXeSjW8LdMwL0k0vavgxngnjGSbjsGUZzmCWbcNwFfxVYF9dHlDwd4H7NmdlUZeY0ctDG3hL/TSasAufxef4/HmOjAZ8ARH5HsX1U8X1Za75vlF85qvBKv2L/HRXrXkpl2OHNL7U8ftLXJkI8Ak42rkE0XkLyvklbFmAysfw+WWCYwk7FtDG9W5u7VlAe+cNdCygk5QeUuILOHiNAAJf5vcuAgMtBN1GJSPYwzevTmynQTvI8RV81T/2GO9hDZK/s4vynZ3X0V6CXD3k6ipmhGgSOUhDW2jqPXwbEvgavu5j7SeSxFKJ0nbvIl5ZJqsWd/YiVHTFN/BNrqVMO1fS7JCUuYEjaxJNRXrUd9u3uPo2vuOf1FakkfNaFXs3v7+LKz5bgdQgf+PSrK7uZRwFO89AA86RcHD3ZYQiJ64gGHltV3dkOPLIIk63BRbx6LUiugTdCnk/OEgf9uIAw/a9osYNFxT0vCSjp6BZQZL/gh80kCx/Bb6PH/gq9BJBYmyXJ17H2a5lvJ5q3sRjjTh3rco9DzJIh0n5IX7ku+dJCstASoVVyurSAF5absPsXsRskkC8H/QF2gI3wbS9jLh8YkO4jWRfkEKdXW1B3+63yyTVetqCJRdceenFnqurlpZi209FjmIns+Is24+0thWN/8YeBfsUeIf+ReZSOJ4Oq7ISfSP3UkvpffUWzPNhdQnvqg7jUfKzwZXxyz/1Wbz3Bj68iE88XcV/FzlKYXgWPylKBHCdtFv4KT8/J89vit+/K1L/gD/iT/izX1N/wd/wD7T9F1BLAwQUAAAICAAAAEEAVP8WQcYCAACwBQAAMgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncyRGaW5kaW5nLmNsYXNzrVTtThNBFD1TSretWz7KlxWFolXb8lFQBKWISJWgKWhSggn6Z2gnsLSdbXanjbyJPoF/MbGa8MMH8KGMd7fLlxDSGH/M3Lt3z5x75u69++v30U8A83gRhg8dGvw6OhFg6NnnDZ6pcLmbebOzL4qKIbBoSEMtMXQkU1shBBHSENZxDTrDREk0MsXarpCZmmU2DNswZcaQdo1OZlYNWTLkrp3wHAZ/mTyGaP40S0FZ9Crr8Hbp6HZI/eqgJpxAr46oG5C86gb6dQy0EOKjcgJDOq4jxhA27HXB7boliJ5tR+luwzpu4hbDUJWXRc6URa7eGWqPPFtxqWyG18mLOtqJpC6GwqRlVEccYwxBZbaiDP3JS7BRMNxxxCUYPvyjhLZEuXXiVYb8f8uyndoi1pxZEgzdeUOKjXp1R1ibfKdCkaBRElIZ6oAhUlC8WF7nNfeVholzrXVcn3DBrFtFsWo4pyPH/TLlAIltQ9hqzbSVhhmGRDudRklWTFPZyuK1daH2zJLdHcBsGI8wp2HeKfpjojoVYsiGWRaenlaTrPKiMi26wqezVfOALdI1LksVYSfyplmu164u3LmDm9TYl8Df5/+eunOf06PI8UqlYCiRDWKBppItxFmcBbHIEGr5tDHor6QUVq7CbVtQPTSvNBqWGe62dR8NKwwjV0MpfwuMGep8H41bAL3OL4G8XmeKXRv17IBrKb9ro87Iku2g1Yl7FL9P3ltiCZCNp3+Apceb0NITTUTSk030pGP+JvrSA51NDH51mZK0j0CjfQZ+PEAID9GFWfTRl45hDqP0a2NIYcxjf0nZmMv+DYOfMURGoxWh1XOEG8AXev6OkUPC+Fz2gIvPIk27Bt9wTsM4heInlFOU2IEMnuWi1XeE28DhicwW0TKhJ13yKWRcO02yQaJ9JJ3hibtn8dQtkI+KOo0lusozPEcOsT9QSwMEFAAACAgAAABBAP6pvdCyBQAATAwAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvRmluZGluZ3MuY2xhc3OtVllTFFcU/i4MNAwNDIgaNEZFNAygE5O4xEGjIMjIZjIIkSykmblAy0z3pLsHxez7vq9m9SFVPlslGkxVKo9WKv8gvyRVqZjvNoMMMFJq5eXWOae/892z3dv3j3+v/QZgHy4EUYRiDQEdJSgVCJ02po1IyrAmIgNjp2XCEyhtMy3TOyRQ3BQeKkcZyjUEdVRAF2hMyulIIjMhrUjGsadN17StiGm5GXpGukwraVoTLinGbSdtkEvENFQJrPF3yXpmKnLEcYyZXtP1gqhEsaKv0VGLNQIl43bWSjKk3kW0AkY1rBWoWTQOOlL2GZkg6uYJ7tFRjw0Cmp02PU+SojqPgsioQt2rY5NClWetxKRMTMmkhs0COwpl5GQt7mLK5AnDdc/YTtJVDFt1NKgiVGdy1rhM2FbS1dC4JL5uw53049s2H9/9OprUzqUJJugR3izQejuFbMwJQYTRqhq2U6C3qXexZXHP4efo3VlGwkNBRhfR8QB2CwSmpMwI7G7qvZPQouGhCjyEhzXs0bEX+wSqlnaPxK55TvrTFFPQR3QcQJTdcrNj84C6plgsvLzpCnpQxyE8KlBmetIxPNsRWNeUj4zl7EQfQbuGDh1H0SlQuxLCDScNt1+e9fxQRpTHMR3diDFCyzfXLXDnHYdoED3o1dCno18xh5aXkbym25nOeDPl7NIJHY/hcTJ60kgzjpVVV6hBHSd91BSLGMQwntBwSscInlyYI98jZnlyQqrIp41UVg6Mq/Rj+THmENFanu2ndTyDUR4jI5NJzQhsXVKpcU69pxrZbnblRBbNwJiGhI4k2KDKJWeGRGnpTNA+3LSyKrey3HKvgpUdxoSOSTU0ZablDakkVdtP65hCim0ykjzLawtsHx5hJ/oG4oOjA12jA/2doz2x/qPMoMO2XM/IURWzKNfVIlQ/zDRTEcd5/uPmhGV4WYf64WVT13Zns3+IY7x36VXTturJW+iXctxzJ445i/Irc6XnzV+ze1eEX1BfyqA4SiccO5shw5oCwbFkVSFiHJkxTE6fYLEDHXZSqnvVtGR/Nj0mnUFjLEVLz/92HYWH2BvDozKW9aQ/6oVBlXHPSEyxZLkQKjgmfdJw2VGOSzBuZ52E7DLVp8qFlu1STIT2S9frkyp+Jh9qt23P9Rwj0ye9STvpVpfivSDexwcaPtTxET4WaFgMwbSm7SkZ6TXSY0mDHsa4keDFwqNWkc7X/swvSc5pfoNuw0qmpNvYa9tT2czqVVniODiTkXf3cX7L1X3DK792GKlUnLduNIRPBfbf1g1Q4IizoJ+rY/6Fji/xFU+0m+WtWKLu+1gI3whEmwoMYAFToUtPQI9ZlnQ6UvwdS/ZTy3Vbw/cC22+rBxp+FLhvdSiPwjwYu/m7LOKFUoENSEOHgEWtCDZq1PPopp6h9BwcyjXqaUPN9e0edb5UbupZ6pvy9GlKZ/LwZynN4JzP05DH/zylF/Ai5Vr1ssjjK6HMdx3Xl2hJo5gScLD5KkRzYBZa86+oPHUV1bMIUayjuG4W6xfFjc01VaFZbKFlGy3bZ7HjkrpB8TLX+6D5yQdQjXKGWYe12Iz1aGYSu7GVqCm8ktt6F0tVogIkU/hUS+vO+kDxVbRcwa5FvqBfzE4m10XLq3gt53uBYSvf9ubLCG1UyxweFJjD/mIubQL9O+dwWOA8Gih0CfyO8IFAfaD1Co6fhyYuItA6i4GLN/665Jdlca/j/On34HVKbQj8g3oNR25gC0o0lAkNPVQ1/p4phm8Qs8xcxIXa335sb6yWaaBwpgPM9AQlPrdyvtOspfrSzSR3tFxGPPALhq7hKTDPZwPMa/gKxmtw/WdsImL9SsTwRVSpArXMwSzC8GK+tWQG4hybQeZ6Escw5OfN/dqCXN/0kW/hbd8mmN47lNSIvcvqf4LP8DXrq3iK+K0M33Jwv8MP+An1/wFQSwMEFAAACAgAAABBABEkQKV9AgAAHwQAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvUm90YXRpb24uY2xhc3NtU11vElEQPReWboGlfLSlpVVba22Xr27VarVg+9DESAKYSINf8WELK9xKF7IsxPhzfOmrJjaIJsY3E3+CP8VE69zFitJms7uzc8+cM3MYvv36+BnAJnZ8cMEtQ1LgwRhD6EDv6lpDN2vag/0Do2IzjGW5ye1tBrcaL49jnAFe+OCXoSgIYIJhuWp0tUqrZphay2p2eZs3TY2b7RbVaw+btm5TgkFq6G3ii+SHGiXb4mYtI/hCCsKIEKrNXxsMLCdjiiHsYDs2b2h7lmGUDNuHSURFtzMMMTU/PN9tNhokSFKZeFmg3H7MYV7GBcF8kSEwxBKPM0/OjwUBWWSIDk+LepfX9P3GQG4JV2QsK7iKFYaJYe8F3a4TySGn0TxqLjcgUxXEkSDX6rxWNyyGFTU/6mkmfjYlI/Wf+wNnBOOaAg3rpPGCW8K/KfWccjHqdQU3sEEt6dUqw/R5uk/JXzUXL9Nrt1klm4N5bhrFzuG+Ye2JienANF6RyuK/1pIPpz3//SY/S7ZeeVnQW38qvSVeM3W7Y1F8f6Q8e/ZH3x6lPBfD4Cs1O1bFuMeFRuB0ndYEFusQ+wu6I2J7nIhW0nmDduQmGG5RtEHfIhNK9MASEfkY3sT8MYLvKMfobwCqleip0NNHVwBBh+U27lCdYPgON/EBzz9h8kmyh+mCCHqYLab7iDEk3iOY6uMSwwdcfoPNFCW8fay68AXJLSkRk746gDQTiSN4YhI1kR6grrnw6Oikn37rNC7aWcK405SX9jiMKaximtqIooAZPMYsniGGLULsQvqJsIwFGXMnhPDI8FE4SMhIglHihGY8c+ByEskfCCHjyGYJddeJtn8DUEsDBBQAAAgIAAAAQQBNgNsVfwYAACMQAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L1Njb3Blcy5jbGFzc51XCVcTVxT+XlhGwiARUXADlyAJUONeFYpWlErLYg3aNnYbkgkODDPjzARL933f7aLdd7vYVlvEhrbWbnY5/Uk9Pb1vMkASQkAPh1nevPvd7373vvte/v5v/AKAq/GXFx4UCCgUUYRiBt+ANCyFVEnrD/X0DchRm6G4RdEUu5WhIBA8VIJ5KBHgFVEKkWF1TB4ORY1+WQsZpj6sWIquhRTNMsgyFI7qhmwxlFiaZFhHdJuefZ2Og4StqKFOxbKbOeB8EeXwMQiK1a6YFvlkkVJUYKGAShGLsJhhfqYZkemX6boo0BHszKbcLKB6BmqWLdlyKOzy8aIKS0Usw3KGIv2YJpsMawNpeGHbVLT+5uD0IS9qUCtgpYhVWJ0hW2qCE8zeIcMecXRzwvGLqMNaEtSyTVkaYlgWCKbJkRrl9nRrrqD0BEQE0cBQaMs85I0zU3MA4gktavMo95tyTIlSpM2laMJVAtaJCGE9Q9UM3hjmSdpIl2RHjzCsCuTHDEYqQGREbMJm0k0yDJWCrA3kpNLuPjhMtopUcdtImrgq2V2SwbAtp69Jo3zyeLCDy9PMEEoHIdjZRKlAAa7h9Kmmu/MTmKPgGVHuEnEtj7JgSDIqUIg2TnMPw8rcCmUmq13EddhHNRJXVJvX4/bZsjGjRBzuehE3oJOWYFzRYu7aWpzBo8fggJJKFd2NHgH7RdyIAwwV06cQK93cq1py1ipxV12OhVhCC6xXxEEcokJx1h6VV2eehWmndLgZtwiI8BQRk2V5BBdwK0NZRvZLcRi3865xoAR3QhLQJyKKGEPNzH4PWlzqMoMyHFUMSW03dVoTwTxMuYW/IyZrtmKPNHNPcRH9oOVTfDSh2xK1uvKsquTEBkQMggspH01IqsUbWA4hIyXQoAswRBzlkLWzKEbiJoiPxT1YImwkyMOwpCZ4963OSHebrqryRK0eg1/AXQyVub5zDneLuAf3UnewZNum6ic4f770ubNIj/vxgIAHRTyEh/O34klganK8EVXk7rUDVMNhpV+T7IRJ8W7N2kZa8rFyu31zK/WKykD2BhQJUnEWtukxmadM0eTuxFCfbPZKfSqN7MieP0dPDqpX0qxjlJd23czK9EQziVDVUQqjg1QgrscyyZR74vupQ8Z1kwsyrbtFsvomDbZMx04b2aMnCJpYcdNC3goY2q6w8aUXKsPxlt4d08db82LnVdBpALPG1ttLwbTmIklfSEJVGuqLSX4eqX8TQ//lxjqXHOfUY7HrOSOH/o1Te/dkFmfpLU6qcqNtYNgZuAyGObYGhoUT0JMV6l8/tdlcthZE1hvWE2ZUbld4EZemzn7rOBqdjnbrdPizTcnoku0jeswqL8a7XryH9wV8IOJDfEQ9Ysqxog3rg3Ko02FIFlJcitq6SYeM0qH0t3/S2bpGKQf7JC2mypa/U9cHE0auBM9g2DtiyFf2MeUyv21w+tc2SVXDCtW8DyqpcspLx+FPRZzEGz58zlA/t0RHfDhA1l9y669EvI4TPpyggbN84BsRr+I1H0YZ1uSDc8uOzMa42XkRx/GKD0mn21zZgiCs7734AT8KuCDiJ77zLUg7VziTqPULmq51J1T6KnZodApvUyXLki0Bv5ACc9yDaZOaeBTwO0PdnEpDwB90MMg/lfbS1GRsIFk8dC730GGefv7QKfhR5+0x+PgPGHqeR2NFeJzGnqC3Tfy3Fd3LG86DNTSeg9Cw/BzKztIQw5N05cdDkGEhFqCE3uZjoQv5FF2fxjM0jwNJLtCWhlEIBUks8OAiqhrHsKSraQwrTsJLH8pOoYp/T2INQ9M46oEkGj047QByd16HfRU5qsazqfd/sVJATZjR23N43uXdRnc+s3YSbpxiJ7QtHjSOY3sacHocK4h/DZaglq4r3DheoOuLeMkFPkhR8DiCk8CNRLSF4+30kJPd/Gmvhy4d9BtwDF1nJl0sRTFd/SRWHT2vJSf19BSgP7/r6mWfl1esK1mTK1llQ9MowkncxCU73JjEbR5MoRaDR15HlrREXMtr3OiXNo7ijksEQHc5CcVDq1IoPIXCgilFU/a1jppF8FTvYgRFy8+FaqA7n1BB8YZHMZQEHQSSGGbTKNSQHS16167epVDe6NiNjOK+hjE8cjrLqJoifNPh8hbepvtm4vAOjX2MT/CZ8/QFJelrd+wMvnXHzuE7d2yc/i86CfTgZzrE/krp+w2X8CeW/A9QSwMEFAAACAgAAABBALFK9j9/DQAAzyEAAC8AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvVG9waWNTZXR0aW5ncy5jbGFzc7VZCVhU1xX+DzPMG8an4CDqGHdJHJZh3BdAAyIogqCCGNCEPGYeMDKb82ZQTMwes++rNm2aNI1Nm7aJRgRNk7RpmyYx6Zau6b433dt0S43tuW9GYIYBBr805nvz7n33LPec/yz38trZky8AWEmHLEiDQYJRRjpMhKzdSrfi9Cr+Dmd9227VFSaYSj1+T3gtwWDPa5JgJuS61W6nK9ih+p3BUKDbo3kCfqfHrwV5vXNbIKyEeUKChZA32srGQNDjalDDYY+/Q7NAgiyUmEgw2qvzmjKQgUwZWZhMMIdiTAkX1aYivERCNmGyvplI2ON1NoZUdbMStMAKg+A8VcY0TCekd/kDe5ltZu3gWl7H9DPi6DcqWieraoEtSj9LxmzMYc20iC5Zi2fBS0vEsnky5gsxJi0cCKmahFzCokCow6kEFVen6uxS2rsUp8vrUf1hzam4fR6/s9ajhXXTaPVBsRc2zQIYxGOhDDvyCLKXl1T7w2rIr3gJy+0tebXjZVoyAQUolOCQUQQn+3QMBuXiSbB4BxgRVPv4xY5D022qFvGGSyxYjCUSlspYhuUE5zjp2cd+xaeyugvtyYQHfD4GUI0YVEXCkZDKAldilYTVMopRQliQAg0HR4fKoqawiMQIYiyt4S+D4KgIeL08z+YQcLpYgL6MYLPXJltSktdk5UhdJ6MC6xlIisulBllSkz0BbqPGRZXH7xZRVpI3hKo94tdFONd5Ktg1EZ8aYlRUYYOEjTKqsYkwMS4qCFJ7IFTJliDMt4/BSehNqJWxGXUc0mFVY63X20dVs8EVCKojKLklpLo9LiWsso5bsFXCNhkNaIzTsUH4wBxSfYFutbqdMC+pkoOc8lrEfptk7MAlbNsutUfnMNmel2BcIbJFxk7sImSE1LDi8Zd7vaM4rUXks8tktOJy3rxf3cds5ya6LJmUNhkuuHkXHg5vhbMGYWqcOtWxeV7djg4JnTI82E2wDl/C/upUtDpdOCfvFkHhFToxJP1xub4hHGJ4WDhjBWXsAVNaOgNet9bA6ZTBnWOvTVyr224LwjIi6GZ1XQG/sIqWsDgWAtHF+2T0iMUGxe2WcAVh9iAYQqqiaZ4Ov49DmS3pb/d0aBk4gKskXC3jGlxLWDJSILr05TEqjvpAJORScxt7gqx6emP9luoKwrIRQ39kas4E+3G9iM8bCJeOmez0FFlyPnLymoSkgzJuws0MF7aFW6SrEbCVUKqEZW+VcZso3+kur6qErFzT7xAJ407Cg6NHXFwNTjGHnHcID8kOojjeLeMevYbWV7XWlFfVlItgvE/G/QIjE84BqkbtEVX7QeGGhxjm9oTtizxjwCGx3cOE5tG3O7iH4XgeQ2OhxAYzPsxBtct9xeLC1Qcs8OFRGR8V4SL5lDB7nGv14/iYhCdkfBxPEiYNiqkN+Ds4eQSVkKZG35NG1SZhmU/IeEpvG7Y3lK+rrRRMPyXjaXyaBXUr3ohaz8kt275paLERPPX0/VkZz+BZ7hK4ItWH1qvtil4FVyUJyySBOnxKSD8m4zkcZ/W9LKVJaKBnlE1mnOAoZmsx7PxF/HCroSI1htQi1a+0eVVhpn4ZJ4VXTeqeiOLVzHhelIRQRDXjBc7gYYFChxaFoRkvMZD1KSuM+IKMl/FFwjSf0qWyNzhx7/CEO4VfwopfNF6rkthxRP8OnbLgy3hFwldEWnp1jLb2HHIINSmJS0klbqdfH9Zm6m3qa6LjexNflfA1GV/HNwgXjpF9onmFAcJzIY/od6bH1Y0hGWQCStEm4VuE/JSYVjJHDsK38B0Z38X3RDurJy9CSdKWaiQWudH3Bp2YU8Db+IGEH8r4EX5MWHmefLi1Wt9cV765uqJVT/WtFfV1VdUbCKvPWzOx1Z/K+Bl+Lmo3N4+Jjd0Afnz4pYxfiXUmj96PC9LfyPitmErXQ1Us+p0I3t/z4SVZaRzOV0TxH2X8SUSxIRgJi/FfZPwVf2M5nF97RPjPHZYIE8YZjO6/y/gH/smqtAcifq4pWUPWiEaZRf0b70n4j4wzeP9cvhr4zNvXPPujsV5txn95gR7pkWBRMOD1uBgU+4lkSiMDL/XqFJvGrJNRW4+RgkU/ZKZ03rCb80lYNZPEiUIT/YhD3Rf0hESufZMyuEknPmiWJcul4wBAiRXpxOfPl2ligptGTh9WrriZMmURn1DTlWDQ20OYY09aR6piLyUWyqYpEuXINJWmcRc9dillw7Z7hO8qkjazA5xHV3kgl2eQTaYZdAGrvDvi7lB1h42QqwaglOLZoimDZtFsiebINFeUrznJyHQXOmONpUlP85qwynyZFuiNp+LX9qohrSoQMtOFAz73ebg95OJACwkwE5+Cra2trlhxbg20t3P10MxUwHWxtTUcYiaKbpdWnZx7JHLIVER80k0LtIsz8ziq4RBALuZ07VP2FfGBUlM61KK2Hj7YpEP/z8h68QFV5vMBg0wUQN+5T+9cbqbVhMzBT0MIswCOcFoj9FtLOJCSah/UTGLW4BDX02hDa3lja31dRSWBqtkL5+qtXvwNAL3L3ttSX1td0cyuGI4g7hUauJ1XoqfjBfGGLB2+fi1TLI3XJcmqxH5HUC0fD9UQaZekSDdOxoK1sSLgVsWNkMev1kV8bWqoUXRCg63KOHnmNSUeSqOuakmc+yA3IcUCnKClevRJ4WCQaiphyHGOcHWxzjHbWSr3iasPcYskEZ/7swf1HvhCCI6ZzVI0QeqKTvIqvja3kqvn09xlhNbzPoSk1jVyHY+JjLHMXUo4mKrQVJw0XI3Uanoy3ZbwyT25bkNKQZI8lMiHU+/qlK6Pkt1VDGe3iLDr/O7QUnWSuZRtFL06t0Q7yyqPALI17tBdJGhZvXWBQFjjwhXcrIY7A24t00SqhdqpQ6JOmTy0m7uFQTEef3egS3XW6ntiCqWdy10gxB3IBN/Q0emh4RAjigrYqPjdXlXLrQ0EuiLB0TcVR6jfWJzXx6jI0Wnzhn+tULzeBg9jJIu8g9ciY5S1JrafX7Q7AZkuo9Ys2pNAOorrstDN1GFBHZFpF12ahVCmRPvERI9Ml1BzFl1BKE3GLtU4YQEHBL+rZGqiHTy6xkLX0nUSXS+a0Bv4NDrMDlER0SNw1TkHP/z/d3Bs+c7Rzy6JzjLTQT430Boy080M7/hzwxrumm8d+zwUm2Lr3C5sdYdMLbQzi3Zyk1Xt96uhCq+iaSqXg3sIjnHdu3GNjt4PykNPfhI9wAftlOwp0UOE2aMv5Q4puhiLkYE0bvXMmEEXUxmIynmURut4XEHrz41xFjPEnRiPK/XvVTx+CtMHxhtgFX9QGhhv5HEWJvO7Vfw9a2C+msez4/hMAIkLNH7fxDMt3KwKfYryT4DyT0FqnkzvnsCE45jEI2vzCUw5jhx+tfHrBccxM7/gOOY+yxRENfycARM/5zGXmSxpFv+bAztr5sCCmMRaljeNNsfkzeIR9+1Iz38OOc8MsDHpkwtjJHU8W09boiS0iNU18/xpoUTBKSxgTS409uKifuSnoReLerHiJZSewNpiI3OdazM6ToKt2I/KNNiMhSdRIwb1adghhPZjO/F0P5qjE5NszOvS4nQxxem32GQz9YPxcAhLxVsX4SX4iqV8m9SLwGFMZpKZNqkfWhovmWhLF+97mdWR/756CvubC47iyhO4zpbeixuLTWJxP25hgaZ8B2tye0ytZ/V9ip0vgczPAuSgkN3GZkMRljFM1vGXBizFZTx6DMtxDCvwPFbidWykrbrhjWfFrf8W/f/2M+JPeL73kPEe892mn0GIGti1exDiN2H6Ch4JV885irsKdP0PI0sYjAf3is1IxiMwGp4eUC3qlBpdnAkGm6GM65c4MsZ86YSB/wHZAigFJ/BAYf5JPAx2yYcGAWLRZdYzOLbHvLs9yyIyXUyrm5i1OP00OKyP9OIjhzDf0YfHjuJIYUYfPtmPzxjY/o/34uj9j8QUXGHMMR5GTqG1txd9hzDTYT2lv2TnWz9nfbGgkL3/eaHElwaNLK4Pga1s5m1s2AZ+Nuq7ssBoL6MzfETNzEoT6TyqFC1jpQTk3jiF1xhtpwU6evFGP74ZB5DlAwB5q1gS+Pj2UXz/SVwgQNGLn/TiF+L31314px9/MAiIvCIQ6LCl9+HP0amC5/BuP/5FWMEAYYAdQpHNaD3bx10tGWMgm1mQTSbriw7xoZfMzPEkTdB3WHiSJgGOXrK+AguzLeij6QMcc0xPcBAzAB1RgA6aoxhMhVWcilazSYoZWSWo49+tKIWCNfBiLQ7iYk5AFXiEfx9FJeOvCqexQTdbDkzvI0dCFQNvFQPuDDZT9nR2KyflmFuHxDnNTIzzSl7KxTS2dHEMl5PyC3pp3uERYLhYl5yONLmMmJwreYy8lCeFd6flF8ZAncn2ynUUZtNFcSCIItGJqVik8zKApvJB/XIhQOe0DZJ+DC/KJns25fdR4THclU2LptAShmI2LZtCK/SXVVOomF/6qPQYjgxCPYqyKRzQU/Us7OBfAym6Am3k4t8ySOTmuS7yUVB/C5FG3bG5vbQ/9nYlf72aud6oP2/SZ2+h2+hOuksPfQMO0N10b5kNb+Mtuq/MRvfTg/QwbP8DUEsDBBQAAAgIAAAAQQAocje9FwUAAFkLAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0FjbFBsYW4uY2xhc3OdVltTU1cU/nZuG8LhKmDxVhDFAMED3jXUqnitEaiharS3TbIJhyTnxJMDam/23n/QGfStMy0vfWgdjdpOO53pTDvTl05/Qf9Gx2FK1z4ECcFqcCaTs/bae31rrW+tffnj3x9+BrAfnwfhgZfDp8GPAEPDlJgRekaYKX1kfEomHIbAoGEazmEGb6j7AkcVw3p30bRjZPSoYaZl8rTIT8akEwSHtxo10DhqNdShnqE9KWf0RC4lTT1nWzNG3rBMPW2YSf1oIjNKjghXJJMM9dFlVMKKKJxGDU0KJGDLrDUjlapZQ4tS8QnLlkbK5FjP0LhsOmZL6YbSuhjKBg0b3fVZYYqUTNZgM7ZwvKihHR0MtSucMlQZjrSFY9kMraHukpDOFPWRGnRiG8d2DV3YwdC0egk5mxT5YXndcTm7rCy6NfSgl8FnuurmJewSpiMcfQxdlp3SRU4kJqWeFhNpoSesbJY4E4mMouwYUWeYKZWGrqEfAxRzwjIdYZh5hpbQalgVwGbsVvUYCBIjezXsw34iVWQy1jUy6g1FK3NKUNU4iA0chxg6n1TYKWvaNgXZ5HIZQyaVu0ENL0F1T1reYBis3FdJJjHHVqogwjii4SiOMfil6dgEuIuYfDpiQubzQ8SQbWVOKBuCOY4THCc1nMJphp1rM2eoy0k7a+RVwmM3cpJh4JkxZEZXmFBzv4KzHFEN5zDM0Lcma0r+aDQ6cpFBX6NbReCohldxnno0JxxqWNp/e54Svi3zVNKE1M8XhdFFq0gVxhhYO8cF2inLlRqaFHZMXp2WZkIGKclLGuK4rPpeZGV53z8u63G8ruENvMlQbeXUJqKAGcLPpnVkaTWBvI1LHIIhVKmN8pvQkHTjm7TydGhMIMUxqcHAFEP/Wklh0Jamnt0Yq0CKFcqoNLJP6YknGqrQLQ05XGWoKVZ2MYb+SmIYXbagEPIqBDqlwmuxUxFcCuIarnPc0PAO3l1xmyzWmoiesgwi6kTpQVXaNJEr/zfxhM6hfonRHSCcaZsyPbjyBhms9KQ5TDid5barfKlVp0Jll1T5sIIzMXK5m7aMb8hKSnXpGaYcns6OS3tMjGdIUxtzRCJ9TuSK49uh587q+Q0rTiMYc/vgpKFC1Yo3+k7ll66mGnpaAD40qJcAGN6jkQfv07ipbNxSNt5YMv4AXvr6cZPkDwF2h8ZV9G3tuQ/W8yN4/D6q7yG4LDYsi+tIbCXxhXto632ITQyH/G3+h9jKMIsJJYUYfkH4UCDcFniInR7cQn3PXQTVaJcHF/t+R2Bu4c+2wAPsuYWtS1Puwua+uzigZiKuYhZNNN1WVCjjuYUvw+VORanT3iLWrHLyd99v6FgJeQsNLb5Z1LvuZ8F9c/B59/EWPkv53kXDHDh91i0FO7dw+3uXs4/o/xjxCGLS57Jfjw1oxHaso7pswjA9CCS20FnTjq/Qga+xFb/SK+UvbMMjbGdN6GIt2IGPXZy6BRxAgKOGY7P7O8g4LcY8whzhQNcj1D2CZx6ctPPoJF2H9wibRy0bouX/IFis5Cck0cuDKkt1JMlDEqhEBbxcwNAdnPmmmOG3j5MIuEt63ED88DQeoZZTz4kixhekVN1xVmFE6W/kXFOsIfATXot7ewmzgIuxuI+kKwW8FYv7SRqPxQPhAmQB6Vick2QWYMfiVSRNxx5g5juCY67vHnIF6OSin6QBNGM3UbYHIewl7T56CO3HEDFziuYYPnVj/uw/UEsDBBQAAAgIAAAAQQBoGbNWaRYAAHo6AAAjAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0FjbHMuY2xhc3O9Wwl8FOXZ/z+TZCe7GUgIgq4XUSIkm4QAAkKiQAgBAjkoRyCo6GR3kizZ7IbZDRC04q2t1qO2VvCoPZTWthYpJCSxtcdXba3Vtva+7H3a66ttqRX5nmdmcm0mm6T1688w+84773O8z/28Mz7/Zt9nAFyi3OGDgjQV6Roy4CHk7NL36KURPdpSWt+0ywgmCJ5Lw9FwYjkhraCwwYtMeFX4NGRBI5wXMvaUBjtajGhphxnbE46HY9HStnA0VFoRjMQJGXqoPRwlzKmJmS2leocebDVK2/TmNr00GAkb0US81FpRWiHXcsE+VUM2cghZHWY4Ggx36JH6ZsKFNRZjnYlwpLS5MxpMCKGtUd3squ8wTD0RMy3gXA3TcQbzvNcMJwyTkFfjxqHZGS3dZq2woGZqOBNnMZRpdMTMRCqoTdYKC+psDefgXIaKGKGW1LRqrBUMdT5mqcjTcAEuJMxyWx5P6AmjdLNcWXydccNkMWYP232t3mGRz9dwkWDx7NWjCSMkuOdqKEAhITNuJBLhaAtD5rvy5BBxVlno5qooJkwborNOj7cyLR+KkOZFKearWKBhIS4mFI9WZqy9nfHqwYgofhUbACNeE45YOkirqGskzHMxgbGhyn3M02INS3AJ7ydkxINmuIklsqZgcmgKh0muMhaJGJbllGdhGcpUlGu4FJcRznBbxHTFQsS2CDMLhmOqduYZzwqsVFGhYRUqCbmjlxDUVj1eZ+xLWA60QyCqNKzBWkJ61Jo+YwD3MLcrV1HNbjOxvfqwDhs01KCWTYadyuwiLGSkqaGDRjxeGePVsUiVwLDI67FRxds0bMJmVtjkwAneQY9N3tPmBD9pKc/lkLNVQwO2SWTo6Igw0KwRgh107TXOgCXciB0qLtdwBa4kTBnhCOwZzFNHZ8Kobq5oivPWCZUFo4WZkoKr8K8aQYo9JQs7oWtoQpD1qIdChBkuhAp3eGGgWUWLhlaEOW6N735MqV2P6i1GqCbWEo7yPe0QamyfkREB2ZZiFqKIqegQOe7moDNeXGQrcmPUbdNMetHklG57mRed2KNir4SHfYSCcazW5szysMB43jy4loPUflyj4loh8nZCyTiAGw2zPRwXcW/p6uDAUToepZEA7AwmDkhSvJ5wfcFoW3aZmfBWJsmKZN0bcZOKm2XvtxCWjAVvGvFYpxk0OE3Zg416gvUTHYjES8eknBqSpVGK20QatxN2jx2Cx8EyyYA0EMIbJDC9U8MdEpXSW2PxhEy8S8NduJujTmzInIrHDXrDtCBI7tXwbtxHmNqRZC4Lxsc0ymDqcSAXhK0Sjt+n4QEc5ODfYUuAPSsFxrHkVi6oHhS5P0QwJi/3yUqcZZ2FR/B+FY9q+AA+yPXDROo2gjaQoe2yLzjpLD0OmdXD0PMeOyMJFs2H8ZiKxzUcxkdYYZPGwKXTHj3SaTC/c1PoZoPcrOlMdJqi4yfwMRUf1/AJyd+zJwDD2aLFSKj4JFMZCtXBWDTYaZrMX2nVPiPYKQZZtS9odMjAhyfxlIaj+BSXIAxcqXMZSDhzRErd0mrG9upNEYPj9nH27LFYMUwzZsY52TC9cKJrdTguQKFBYlnowQkVvRr60M+OMMRjTTjOMlJiXH3njkjS8oCpfnpEubjFNAzOaD48jWfEYD9L8Be4F1+FDbncdHxewxfwP+zQCUPorChwrVQHe4ly1zJho2mEwkHOpuWSMZ/V8By+xEIzjfbYHq4JCBcUpAYrtFLt8xq+IvWbGo5XtXckuqT4/KqGF/GSlPe8XYPz/bQRQpAyXJZ9XcM38DLTNPbxOjZpTsnDabJMypPhVHxrlOysUvubSJN657tiX7tVfJ9wfor6ocMI+vA9/FDDj/BjFmRLTGx5trsgh2B4zyp+wmymkvdGNjKRzM/ELn6evHnZlDD6Sw2/wq/Z/dlK683VRrNu+dXSMUuwcUoQHxdPv9XwO9GFJxzfYujtPryKP6j4o4jkT2PIY6jFIixzydWFrhLZxZEyqnM04kI0bISY+Cv4i5ju/xLWJqsw+XYiCHdI5noNf1Pxdw3/wMkU3G9yGk9vu95V2cqsG0n15cBOuL58Ba9r+BfeYHN16saRDeKAct7UcFqUk8b1MUMRSfX6BtsspWmUThmW60n/MXsMex1OWBCoGmUKWY/tXj604flcpFGWRhpN4QDVrrcZnE7YsbaFE608YqPjCJxUgQ4qxaU/SKcsH+XQNJVyNZpOZ6QQ2YCYrCMG3sX2iRVpLmaYmkK5l2bSmSqdpZGfzua9pNZhfn1ngkMvM6aurqqp2lK1mgvicY4TBmAsUudqdJ7QUSvXVdStrVqdiwzKyoXHlswFbKDEXb8+YZz/plQaROP5Gl1kGVpzzDTCLdFcqMwGXqMCjQopIB1sTM4p5k5I9uIOr1KxRiU0T/w7mjCiIUkuSeFR8kMmzddoAS0k+KxGsSJeLc1dvnu3uCXGTwcbulx4aZFGi2kJMxi3aFSPn11SnxPlbzJ2c6nAIYqW0jKVyjQqp0tTmOc25wDKE3TsdFfyNsffyER5Sg7NufDRolxk0QqNVlIFM6EHJd0T6seTQ7Iq3JhcFRbX7mw35PyjkSo1Wk1VtpFUcQHCTa9r0h0GxtZFa2mdStUaracNKdvkrXHeKfNmpXW7umWbGW1dEthqNaqTSJQZdGKPjzbS21TapNFm2pKiaRxVQNtdgK/ZjLXb+JMOFgaD2KQwlsu2G7g1oA0+2k6NKu0Qzi5PcaQ2iMcp6W3GVv17vAzDYbFypUY7Rfy+ofbHh/10tTClT3bH7m2RSkHC9CFzqDBNvUsqSB81IU2YaNaohdhqfIONHGeMnOR6U+rUMh86qU2YY2tY/u8wN6z7Y8uIahSTUsMbjm+NtkVje6OiFUsEUSEVVYl95qwh23SQbTKaO+N6xEd7aK9K+ySbdqUs1dbHpTsd7xxmMAtqEuvjdK3E+rePUQg0qHSAMH+yHaEI/AaNbhStp0f1dsNH19HNQugWgjmJDtNS7iQOQVxt0I4Dt3FrTxtEwXomvZN7kILL9ZL9VxYWXF5RsuPKwky6k7N8/oKr8hdyyUF3aXQ33cPmYhodET1oVEQiSRXn2AnIpa6hd9N9Kr1Ho/fS/QOnbbbVxYJ6hF0tfVN9/ZbBiDPsUblw84BGB+kQISsR29rBxlWpS6s2p2D0ahfiPnqIHlbpEdaHHG1MHVpQFe1sF/SPavQBB31NbK+NXlqsNIl2H9boMXqcOdwbM0OSG2tGInAneR19RKOP0hNctZsjgl2qIw939Quyh+XyCY2epE/KO5vhQWr+RBCODEnb6SmNjpI0vhs3Va2p3i7l09hvDlyxZBL3wxTIpB4CRIi9GvXJsa2H06UeiediihRUU+nTUrd+ZsLHe2/RjItSMom7ZaU8T5j9vEZfIGmLd8XkYGXlcN64IDU3S86PBkf4nvWuocndxrz0LD2n0pc0+rIE2RRBShIt0+VIySLKlmOsTHpBo6/Si6yNJvu8hiPzOjdpjZ++y0edIHB7SV/T6Ov0DSlQQiHLkcc8M9ih0je5xRiOI9pmhOQtlRw70MvsE1yafUej79L3pBiJiElEk04AkmuagdRCP9Doh/QjZiSeMLnrJJwzotK0Z2W7/MMROgdbs+gn9FOVfqbRz+kXIzgbsZj7r3Z5UbHUtSZKfgnhQsxHv6Jfq/QbjX5Lv2O+Rq1zpBSTF4UejhPWsc35buwPriwX5l/V6A/0RxZV0J4Wh00F49KvZ+ER+rNGfyFumX0hI2IknAPA6rHUOP5B3wCSgWM+eo3+ptLf5ZjvJULpJOFzMY1Oamigf3IcSWUJo1Ui5vQv8UZugC6bSPHuqkz7nGgdvanRaQXsSYnYwGl8qvjoekzK4lYUTUlT0lncQVbPfyzuykEkA+JWPCxuRR1f0smgPsWr+FQlS1M0eS817HjLNhZmc6rJwStsGnWxaF1nJJKLXDrJ1ddm7ix1+6y0cqTkLp10qClfXk5YMu7HAi6IBfAFtwLI5TuFVCdscnU1j5FfK4z3XcJ4XyCM961BYQPH8spYyJDDoXDUqOtsbzLMLZImCD/5r+3TVdD/jb1PYQaDbWxDzpZ9gyfecVU5a6AlsWulgSeEG5KOwlzZLxzfSJOQTMzLGbUYYcdb8onDJIiyC5qGvJEIi6ByR50GNqjK+YTZEzjyTKp8xxQg62dn8mn6Wy1G8y2qUyYlyLnJNfilgeVuVRmhdpSgJkzGFV92RG9vCun59tuK/EsIq91z1mSCqSgqCfGSofNil6p20GjYjhy4QdPKX5z0aiQ5Bcu9G9wisZbkvUxQWhN7r+dG9WK3yYWc2JzJgfc9+Qtc5uZzwNlstSZrLKfySp6cJ1vgHnNVLJbg6krvqDUSrbFQPNujLPIpi5UlqnKJpixVlhEuHBJwOLon1maU1lgUGEJv1qUc6+Juq3343QvDteIA2QTW6dFQxIjn18RibZ2uZjAGYHKPP/GHNsnUsIWjn1bqkchmTgHlOdjNUrmUWxDlMk0pVebmKHN5YqVMVGjKPJ5AMFtVVstElaaU4GQOTvKKdT6lWlmvKhu4t1NquCkeRcPes/2aYs2A8B74/xees/zy1GdAyYLIVOo4l1VU1sTzuEUyQmV5lKlsZN3zXZ5MWxOb2E2tNfabGXvVFqvgkvuhhezPy9oMoyNuTeUlWvUEX4w8sXAzlBeKGfG8aCyRF2+N7c3T49azBLcBcwU8R9k+xldP1dleRV6kKpdryhXKlXLsHt5vWB+8VecoV7klFZ4vZAU2iQKDmlJs3Rly16wpBUphjtKaFE7HfpHYwKC7BLRNU/KVi3IU7roWTz78M6JMJcaB0woNQ8KQk0GWRNgSGsthXl5lzGSJJfLCCRG5fQaRFzPzhk4w52UqXASreXKALILn6lejPMqLRflCRGyqncLxHk2Zw6adQadylC7rJdZ/HNhciwSmd43Qu1ZTAkpRjnKd9S7gLQ2i2V58h3dZHY0aZmVEj8flbbTqvIZSlZtSvDob+T6DoQZHacyGqtxGuGhC/qkq7+DeN/VS7pLtxZiPTCgAVOTK58w8ypVvakHKVB4rSjbfF6DQms/mnn9gPofvp+MMa/5MnGX9noNz+Xca/8tQpvEa+dYxzNhV/l0Q6AEFio5DDZQcx5SAP/04pgX8GccxI+D3HIc/UHwM5x3HbPmdcxyBpxiIlOl8nQMvXy9GOhbxaDGmYgkTvgRnYynysIzZK+NtlDuMCUvfwMtIE/J0HB74+HdKP4oae1BSGziKed1Y1IulhLqSXiwnHEQpD1YTPot1ZenF/vRurO9GXR+2AL3YnsbzO/3pvbhawbbDp18MHAP/hQ4ho/hIUS92DcPzkQE8bWXpvGaKQLUr1n1GP8xGfwYdReIounpwXZkn0I/SxqO4we/pwa0DPJWpftXBtk1GDluZ/kzmqszbj3rG4vd24x1yuVMu9/TgPWXeYn9GH947xHE/1jUK0P1+bw8ODXD/2OHTW4uPWIIS0a6xtLWCbWAl67iC/1uFtXxdj0o0oAq7ecUNPHMfqhnnejyHDfgpavAP1FIG6igT9ZSFjcoMxrIe6inMUNGoYsXrWJT1Bjw8Os2rM1X522k/UtFm/Zk8Bk7jSqQPfwy8zrzNZHzprP4zHaX62YqWsMotpSIo3+vz70UsY5VV8LCCbnyoGx/9LJYdqS3uxpHP4dhBqCfQfaT4GRAvFVN90tl0LqMGtvJMA2ZgO2aj0dqABmWLiiffwFS+jmLhbL6co5xrs5B2Possh+2qux9PNxb14DO1xYE+fE7E/0UWdHEvviwqTH8q0I0X6gLM09fK0vvxTbbBb4st2AOPY5VlarFlSKJmW/lULCPHlryWLXkHbcnH97Pl/jty/70T+MGSrH680lji953AT3vxC8dkR9yK2XbjNweRzSO/2M3vDyOdZmT14M9lGs/NkLm/HkSuX/V7/dox/LMXp9LYCrVjhBOklE2RkUdGU/1Tusl7iJlgU/RP6SN2MflhSTmrs23YGVkH4T1KMw7Dc5TOKcv2T7XgCv0ev7efchr9PNNH5zMY/8yyoT09lDdEebYlyUMcHywOrSlmoY/mAN009/CbX7O2o3ZTEQ+msRNQKRDoo4vl+SXbrEnPwORl9uRTgw6wH0wcOzmuXIWZuJrjic7hrwnFbGSLEcJyGGz+zXxtQSdacTsHtLuxC4+gDR9FhB0iip8hhlfRgb+zu7wJk7cTp3lI0BJ00hXYR2F00QHspxtxDd2Ba+lR3MBx6XbL5r4N9pM8tv7TmCf/U4ntCLYvDP+zXCUGLcUK27G47sjE7fxnLzstdj0BoIzhQKpy3hu4QMUrp1BuL/CtUmnmGyjl62lODqkZdXPgWeyyL+IlJymUsftK0jnbsf8aMehAUR8tZweiVQqKjgxG/6mWq9/J/vYuTjP3Ofjy4JNTeRsfFXOMlxzRU3SM1pygmhNUX8vDrdZwWx0Pr7CGV7EPUlNjD4XKMnjS6KUwO53H73Ei7l4ZOU7HcdiC2VWWWdxN7Ydwdkk3dRzCdM4PtPsQsji4knkQZ/RTvLHoBHX20X7mgK55xp8hsbefrmssZiLXl/TQTRK2A3xzqz/Tn87hWiIy3W5F5Fv8GUPxeKGVgd/HmfgBNseDLOpDKMKDHEMf4mD1MBJseF14P27BB/AUPoxjeMwyoyKkn+YAqYq2aK1KG1XarmK/ih5LI6dwmaXHzpyTmOdI8AKWYB1NYSmLRgpZyhInpwWm0zum0x3d9K6jdG83vW9IER5rwRMM9hg97ihyNhRrNivQTQ9aAO9PBnjSoXchA6Zz0rA1dhfrM4Pn75f42UMfrAlYAbC22NFEV/FA6qsr4RxWll5UYmXle07Qh+zRnTwSVRx2fj8ml48fpSOPwzudjnHEmU7d9lLe0LFuOnFQHnQfRrYz20f9QB89LUHbzo43T6dnWJWfS1bIUeb2U6yMY1xrHOcqpJtjQg9HjRPs/b2slD5WyHHcgX7chacthTwJzylkWw7CKXADMgbchT1unUrXORNtg3+nWZKjFnmSFlnrZkxwXdboderodfx3ElMcHc3OUaR5cGzifrYJKd0aS47RF5+TXMZpqHgwC6XLtO1BGf6MgUpKRqI4WlvmKfKn99Hzw4soP6ePr/TSS5a0vzoUhmdaxiBGcTdXk/dwYXcvJ+Z3W6LMRlrmKfgtXrmwWJzjk3bB4THPMcDMfnqZ7ehbydZ3L++IOynHXK/m1ZL7l7KSv91L3ydW/48l5LyicM76ZS/9XrbWUyt1RXEv/YnrCvprXVFJH/0DvOD1Iew2wzcyjZswCzcjny2gBLcOxT3mkpsMh8s5TFfi3dRAUTedcvL2E8m83sq8Fg/yusKJkbOKrCpHGFaIGVIyGk8omdv6lClJLNmB8gAju54r8QPDWFHkbMBhpd5hpVhCbtGwEoID3LApetbSuZrONULaxwf1ZDN6laUXduXASuJ9zpuwNmp4demEV1dwrTXfIr1AWci/j2K6cjHPlSnlynJntMIZrVIqlTXKWoavta711vVt1nWzdd1qrdumNCo7rdHVis7/7FHIGbUoYSVirY5a1w7rajq0EoNU9yr7nNF+5e3O6ACPrmcuL+SiaiZeU25Y6VdupKXKzR75vuNZ5Rb4lVuV25V3wv9/UEsDBBQAAAgIAAAAQQCEIJ0FtQUAADQNAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0NsaWVudElkcy5jbGFzc51W+3MTVRT+btN003RbIJRCQKEDpSR9sCgi0NQqhBYKfYipLQVft8ltumSzG3Y3hfp+4ltRURAVdXTGX2UGJIXR4Wf/JJ1Bz92GPtMHzCR7754999xzvnO+c+/fd2/9BWAvfg6iDD4F5Sr8qGBYfZqPc83gZlrrHzktki5DRbtu6m4Hgy8SHaxEAJUKgiqqoDJsTYlxLZlLC1PL2da47uiWqWV0M6XFDV2YbnfKYfDzVFY3GRp7LDut8RxPjgktw0czXEt6Wo7maWgH5DMmt6hRsQqrae+z3HRFimFVj+dY3tUNrZfnPKWQirWolUq27gqbob6nlDt23tSGPI1YFeqwXsEGFWFsZKieY5MCTAuKtzHSMx+EWHShKIiH8LCCzSq2oJ5hc6mtHZe7QjvqWBR9gKJOZpx8lmFH5NTSWyRcWzfTMQVbGbSFoFnZLBk/k7dcXsT5uJx3mq7uTgTQwFA5BWyrngqiETsURFRE0cSwZdGEeSYoW+W24AR4d2Rl2VrodXReqhS0MKyZkQ3YQpA8iGb4qqBhl4JHVDyK3XMSkpCpCMiscdei3NZFZtvtLsopo3vwuIK9KvZhP0NooQqDMsadPnHO9Sr4pFwRU9GOJyhW0xPXRkrkV8GTc+gwFZ2E84CKg4hT3QkPcIahyEIUSuFyn5kkFzop8FmYeIaOWrop7AAOM5S11AdxCN2SvEcZNs32Iz7G7YQ4kxdmUsSig7L0e1T0oo+WWaOUkcj8REmVp1UcxzMMKlGh3z4kRnneIIT2leDEiliiYGCRLjHFjXttohIJDKoY8kjv4eFIqIdVnMQphiA3vHTqkklXS5Xm0kjOi3Tx19kQ30/GDkz7R43hebyg4EUVL4Ez7H4AG1SpVo64uGFOjuKWYRCmco8qJJFSIFSMyrKvLaVEha87ndmcOxFEB8ZU6DhNsnFu5EX/6PJ9rli2ITonDBVZkMH1WZ4RcctMcndId8doRlmkjjDP2NxGMFtUhRzOKLBlIdKqmhm/e3SH6qxhcZ+mtQjgPMYVnFVxDhOLdF7Z9IkBZlpQPeVzKao1hq6leTq939IGPZ68ouJVyRNfLu/KQn1dxRt4U551hncUnVhp+1zmxJpXqdFBBW8zPLTYqmPUyan7J/S0yd28TTEfnmuhvQQCy7Mz1hG7j5DmkWuZCKOD1IfjVkrIQ55o15fPjgh7gI8YJLnwQHs+cJAr8bXSFkligC7dC0Vmtw7hegrVCZcnM+RGMYZg57mkyElGOgo+Y1g749z0lxkC3TNVIoYOz3wwYeXtpOjyHKiZvmbtlOp0YB20LNdxbZ7rFe6YlXJWVeBiEF/jGwWXJIsvE8lmLOvmuJURxQ2miN3Fk3RqEq8uz2ZLUXHK6BFupgzhNPRYViafK3HULbZwYCInSqgvcxsqmohzw0hQGmIBXKE0TB0SbfWMDqtuk9p13OCOIwjjHxi2r8hzBT9S+1haldrHlDJ20ZWzDAxvwYeQvP5SYwzJayrJ3qF5Gd6ld7qR0txHfz/eI9l5mrXTWE5jbdNNsKbmG1CaWm6guqn1BtZcIznD+/SsoxXAetLcgEq6oNZgI1nbVLT9AWltgUlPabGVdMtoXFf+J8qGfU3XUd08iXVlSBSw6fdpkxU0gpYxfIiPyCm59C5tUEnjr7RICW0rYHvvbTQP30RrH5nYydBWHi6fxGMM32JcztoY7qCjzR/aFvYX8FRbxW0cGg513cSRNiVc0RKuKODYJPp9pFUnHQn7PU/uIHEdz4aVAk60BcKBP/DcJEYYrmBza9gvxelbyADhQAFWAe4kXvZh6Lf/zku36L+mtYDXrnmhy0h2EuBAA4LYTiA3UjJ2YD8idPmJohtNMOg2eREtuETQ/ELaH0u44buLjQrqvN+efzHxD1n7hL6UEyKfFoH9nHC54M2+wJc0BujbV5DRf0dvQZp9j6v4CeH/AVBLAwQUAAAICAAAAEEAR1pV2ucJAADHFAAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0LmNsYXNztVh5fBxVHf++ZLOz3U5pOjSFlNouJYTNbtItIBWaHoY0bRY2ScmG1AQUJruTZprdmWVnNjReiALeiIpK8KDiUW9bLFuaKoe3iCcqXnjf9y1ioX7f7OZoui0RP/6R2Xlv3u/6/r6/33svDz45eS+AZwkliCpUK/CpqIFfoHaXPqbHMrq1M9YztMtIuQL+DaZlupsEqsNN/QoCAqvSxlgsldtpWLFc3h4zHdO2YqOmlY4ljfyYkQ9CQVAqXChwTjhRabXj6q4R67DSOdu03Nam/gVYhFMULFZRiyUCoROaaLctq+SX4xkTOLOihVn+tCo4VWCJF1rBNTOxvrxhdOm5IDRUa8RhmYrTcDpV6qmUkaPuteHEzGqubG2aNR4uWClXmrjYpDNOIUsLC7EcZyhYoeIZWCmw6BhpAWXYznfoqRGB1eGn0NTUH0CIYG/r6AtgtcDyzcbunG6lN5rWsN1YfpfwFZwgMWtQcTYaBXyOYaUFri6r9zKYdPOmtbP1pDOlLDO+p8Cwoc1yrqV7CxBGk4KIiiiaBRrnJyaz5bksIOIK1gic6rlg2rF4T8duCToFA1grsLSc4JBDhDJ86nmXkbbgPMmo8wXqKoTY1B+kXxeoWEdOw7fTtolFJPxfRXWRivVopfSQnR4XaEqk7GxsWHdcI787m4nt0lOjDqXTuqsPSQ2XcNRtp41WDQIbVWzCZoHTsvqowQhSurvDdEdkVl3dchl3YyW3j5+StdMgg7lYRTu2kDpZw3H0nQaRCVdYH8BWgXDcGtMzZjrEZ8GQtbPGC3pN1szn7fyadjs33pbOmlYQnSD+l6i4FIljqr2kTiCQsi1XNy16fMZsj9tH9HzSuKZgWCmjtWkwgG6By/XQVLKutfOjRj6Utg0nZNluaEQfM0Ixw02V0S850qJLJ0pTa3bp+ZBphUzXCbUn2pLJ7W19naFxw5UIbFdxmYTTl9PdEY0tamMAfRxu70n2sWaxUYNPzj1HoMbVnVESZBBXKLhSyj2XXWeeuWPiKqZlvqmXZq9ScTV0Imdyue7aJPuy8Ox+ES/Ps0mkkFZgqBgGodaOX8J0j+hOt7Hb9drtoJQwVezCKIO3vOljWVAu3wCyRMJrqtIlW0VOcsevO30UCkAW4Na2eKJji2SAq6KAMU4xn3rGmVNSUx2BOd4tUGWmpcbnq3gBXkgbuhO3Ss7FNdbjiyXvr/Pa/HEwxivSexGuV/FSvIzmUyP8whxc9HSbFlvljWRxLFVioZ2PTUPwchWvkEyo0hn+qwSCl3eTY/Ft3RKCQbxGIrR5AW7G6xTcouL1eMNUOXgJSdgpPUPXfL09PSSelpj7qVUCeauKN+HNAgtdO2Gzj7TrjjFT6bNXV6zc27hRuCNGaNr9AG4XWDA9lGC9TcXb8Q6ClTd0sk6gpxJY8+VrxYx0Yo+Kd0pGKqbTkc254xr8srreLYAA3itrLK+njADeRzyv7JUSH1DxQXxIci6XMcmHcMX8X1Ep6o8Qr3a94Bjp0ND4+pDUtk/FftzFJJW6veycJ+jzg3L5ARV3o0iknMKQU+5bdeHKdLsHhxRMqjgs20n9zHZAxLKEKJnKF4aG5AZV48hXjc3nE5LT9wpcOC9anoDkQXkieEDFJ/EpVkuu4M7RV6ZwpZ34uCkBtSve29vTe1Xblq549zQdZ9sklaY2m365CRDknsSWq3b09F7a0Zskkdu9drc4YVpGdyHLkPv0IcnwQCpTkMRhGwid7NQjx4Q8ae60uJHnKXnznOUbKsA1j7Pfprlm5qtn9nGQWgiznskIRMPz799ELenyK62W4QhOn0YcBQ8LrJzxhY3PyOcLOddITy+igrzhsXarbmaMtLeh/A/VKI+KVER8FXybp6QKFcSTbEbPDqX1hqnMNfDY1Dk3d08vGU39hCBpF/IpY6sp8VDLAK+R6tgiL7ZtlzWn57oMd8ROO4v9+GEQP8KPFfxExU/xMx5xZyyb1pg9asQSnr+U0Id12dh4vFqYnT16aHZplIVKBjp53M0YTkPCtkcLFaM6gWDfeM54eh9LJk8u23T813ayL8kzQGstfjFnQzxxsfcTv1/JfvFrFd/Bd2vx2xNsh/PKHZX9Pog/4I8K/iSb2J8FGo7zs6SxdEbdOpWA2/7/CSgvv+LkLW8umAH8lSSc2eEdEcDfuQ3F+PtPFruIletvs2mxHtJGnzwObnTzBaPRtjLjpbL0xgH8i+1OxEo3kQD+zUoSMe/4GJtWE8AT3GzlZIgWjpKoIjTs6VgfEvQkTj/y7RndcQx2TH/p/qCIaoGz5wWgImqOaSqVllJvaTHWkhlVvKBW43R8Gp/hReOzHFWhg+PPzRp38SbLezPfg/zjxZtfPs+3c3lMlvJLIgchIoehDEQPYsHdUPdzUuALfJ5C5bwBc+FpVHE6N/wH8UUKSfF1/JXiyw5DGziIpYlIdBJ1wCHUVyG6b46OMyi7Akt5A37Ic+pLfH4ZXynr6iu70hjRVmlniiLOSkQP4Jwl4tY9WHQYLQNa7CDOvS9axDMP4MJ9noYZ3asZ2FlYiQZ8FfJQIo5gpcJb0tc48nNlC77ON96Ey9aup7Ua/nZHDkCNNk9iA9BSxLPX++p9ntWJPaiVVut9RbRJw+X5W/ZguTendRSxbaLsWldpxYxX8v4B2l+CCJp4Fb4UzZ5nC1B1RN6Pw2fOcY0n3rJrYYpKYTUSbaZLZzHgHTPpCHogrWUGz52j4Rs4v6zhm/J/Nfy9KXoPeibRC3RFtCSDvJxaqLG7xQPxnCV46A749hNwfusvfSvBq+0oYqCI50k4DmFIYAKt8o3HrvsxuL6mvkbLeCss7ZoinAkslwY4e603Oz6JF3nqXrL36AP7p0FZzcQAFzCGdSTShUzGRRjgpXoUrYx/A27ERg+kOvieQKOCTuJ0BCsUpDY9ThWzw+WFhmGWSBzhnJCYR7QbirhJe2URr74Lry3ijTMM9Hsr2ij3rWm5G8kcCXSn9paINkHH78FbE5Gp0Luay4FHmqfi7ib57pjAspZymNYk7iRtpNjeow9HZ7K/zOPWVqjYxux38qIe5+gSL7jFqH4Cy7zgUs0yrKA8wJddOkSXJEbp6DH43g6/9q59Ue095bm9VUW8v6u5+rzuZpmhe9fVVK/z1/nrau7E6npfnf+89Uq9on24iI9OYGG9UruwiI913+AXe48+GqG7ByfxcWDG3ZU81LIUWJo9LKDtZOBlhKoXSf4OsDCl26vgW3pUrvQ8H1TwiPfyCHseVj2Gmtqg3J/KYTQx/mqvrUQPY9FA80Hcdwj3V2MWj0sJWcFl3/P8+D4e9RpKAD/g3M/xS/wGv+Oav3jPv3nPf3jPx7zn497ziPd8UqqC/DdAGAodqhdVwif8qP8PUEsDBBQAAAgIAAAAQQCv3DlmQSAAAN5OAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3RvcnMuY2xhc3PNOwl8FNX53/dmk9ndTEhISGA5F4wQkk0W5DRBJIRwhgRJCIIXw+4kLGx2w+4GiLXVqm2trS1qbSXaehSLbWkLlCwh1NZqa1vrVW297x720N6HVpD/972ZZHeTTQio////B5mZ9+a973338d7sw+/1fB8A5im6EwQoKtg0yIBMhNyt+g7dG9RDLd76zVsNXwwhc0EgFIgtRFCKpzepYEcYKQe1xwJB73I9umW13uYEFRQHZIGmQrYGIyAH4Sy/scPra2sxQt62SHhHIBoIh7zbAiG/tzocChHocCRK0NuCus+gh5zaBFSCWMnQRmqQx6DswUA0Fgi1RLlzlAYF3Kn6thCahuwbrcEYOTBiRGN6JCY7x2owjjtz20N6NBpoCRn+teH2kF++nKDBRJhE6/uCASNEZBYmrb8mEm4zIrGAESU0JsMUFc7SoIhhTUpHFC0ZM7wNfEVw+vqo43WmajCNJ2bu1EMxw8/gpmtQYhJgjuRhHg3KuM9hhPxt4UAoFnWCF2aoMFODc2AWgvtU3CTifcH2aMxgrrqL+3FzehruztFgrsQjakR2GIzuZJivwblQQbCiRkxyHKGodgiarVGVTlgA56mwUIPzYRHClFNPIZYEoo2G3ioVayMjtJhnVyOgbNVosBSWMeciAaKKiEqLSKQ95F0vR0iiVmiwElbRrIjRFo7Ehpq1Vo6Qs1ZrUAf1NCto+FuGXqtWjqhU4QKEaYMKpb65mTi41tjeTgpJslwDDWxhjQi+4lORcSqET4Xa9CYmqUmD9XChNAkTCYTpaWemwbcyCzbCRSpcrMEl7BWyU5QHIcMXNPQID7pMg02gE+O2GR0kWfINxcmqRl0Eywd+FQwNmqElBZacYGeadTIXMsGUuSusfgIQgK0qbNMgyLqVN3AI6fAWPVpn7Irx2JAGYSAsbSHqQBjVCzXJq5H4IinOriEWIaVkimIatMMOomiHHmxnxzQmBavqcDBIAIhxhNcu6FDhcg0+AlfQOukGEZxoLCK1fFwKHLOX16VbZR45449pcCVcRWjHSAQI5xTX9kcvxYqb20NyBXJWhj/gI9MihK6Ga1S4VoNPwCcRRg+yGnmZUDhkrNZjvi0Ik4uHBjp9I3PlOg0+DdeTqbawzKYWD+RoGiazC/usBjfA52iiHgwilBIPfOFWb7POjmpXa9C7Vfdti9KCfj2mb2ZNXEmturDfoNm74UYVbtLgZtabacOcRx64OWAE/XV6qxHNA4RbNPgifIkEoft8Rhth35TeAvuFpsphsp9mRNtbDVNN92jQCbeRZjWHIzW6b8tao1Wn6Blq6eeSB87m0PrlAaGVLMQJt8Md7DvuRHAVp9fE6U1Osvi7Nfgq7EUQAX8/EaXin9ylwteG9NY1VjhywD1wrwZfh2+QKNsjJMq8gcCcsB++pcK3NfgOHECYODhYFhYHrC0GSbGdNHJa8UVDq5S1BOviIQ2+C4cRsih+xoi90VVGB0JBOp3cqEJ8kEzERKRP3g7ogm4NjjKBmWZA5LWOafA9uI9obmsnzZmfZo1hWQL7wI48SrXu1+CH8AB5UL2tLUhYLxmeLqbVvKXWA/H9R/BjFR7S4CfwU3I0A+zeUhWZcDlbIuH2NuLlYlq+Mq1S9gFO47D6QElv87AGP4dHZCojuxFmFA81J60nfgwhPzGnKhLRO2op33PCo3AH6/UvNHgSnqJFrCwQ4by0yj1cx5IHCvyK5fA0wvLiYU8bWgZZ8Cw8p8LzGrwAL/YLBq1tuhWmHD7ZkETMGT7vEyBonZfhFRVe1eA1eB1hRGIQ84yiR1RmPf08Rd/06U0M4Dca/BZ+x4MDlxsy/1rB3b9nJ/8HNqUVab35bviTBm+yKGxtemwLy+bPGvwF/ioVgNcgYJtOrdFpXOvwpUB+8u+9ChMIe1fU1+xit05rqPBP8nvhSItXbyPfa3i36c3bdC9BbiVQq7iRNPbfFNkTiFqD1hrN7VE9yMx4W4N34L+cHbdvNlk7qnjFimSpcK+Uh98JJ+A9FU5qlLviII4vkcAR+5r1ALnQkjRqnNTTh6z077tR0dCGGSQuynX6+bteG9iYBzZUNbSjg+J/q77NIJZTGF8fiG3hUBOjIiTaz48NXHjwcEGEYpaGGmbLDJuYZbDvHha0JifmYK6KI1mH9g5SSkk1aZDuNw8yMJ9Igb1OLMBCFUdrOAZdQ8aVhjbDR+xtCXPidlZ6TUyMrOSyowvHaTgeJ5CkwzIJppmzhpjY55WLUnJmYk0WTtLQjZMpx/UbQSNm1PfC+7BtYiOrx1kaFnF+nB2Irg5QvRtq4Zd5lL9P1XAaFpPikA4iXHJGyKSvHRJVS1GVFYuwBEtV9GhYhuVDmEK1LN5Ji0xWIcxOm1MOPZ1Wm4EzVTxHw1k4e4jV1lslZKbPWnZOOp09xWKsLftxrobzcD6BWl21Zk3NWoSyU8nJJIYKpzZZo3ZhhYaVck+AEpjmQIsTz8OFKp6v4SKsohz5NMBREiTLlMZwY8Qw+gXGPiYOV49UpOK7/BSjQzTSAs2T7FjDlRYl205cjMsoXcLlMsUeloM5vbWkja3UcBXWUgbV0q5HKNG9IN1SZxLT66Wv1YOkVHVYr+IaDS/oV2/2DqFAHohSiRQ1QjEe3cCBs42xW6dhE/vobNKbaE0wauzcYkQMqv/xQg034Ea561HfZpAdbh+uCg7td07LS5zAizW8hBF0UBBZSlHI8NvxMo5ysTAplJ/VU9dwM6fBGXJhOxKTIQ9UbGY3QonLHR+KN+sv6/fnggIabsVtbGKUgbJ7WTq0Rg7b4ZCMWyl3xNAZ+pAmO7bJTQE91s57fBghbmNUmu5pam1qYN6O7Rru4LookzRDD0YZ1V0aduDlUpQGe4vohxuIBk7dyARfQR4iEGoO21Hy70oNr8KPk+vyB5qbyTpCcv+3efj0vy9G4TV4rYqf0PCT+KnULaAOAkilqD2kh8KNgVYzMV6p4qd702w5rDYcIo99HX5Gw88yBEeQOprYCWcAgGjM+g2wMHZreCN7DzUQrWlti3Ww7d2s4RfwFuqLGMz42CBJXFMe2DGfJ9zKCWW2AzvxNhVv1/DL+BXKcIfOLovq22PEH8JerV5eVbesZgnC4FuOqXOoNHJgfh44+ZKFd7PBfxXhhv8Vgz8d875Ho+Twawj6sCkbTjxK4w+aWAz3avh16TNb9Q7Tjtmhf5O5sx9h65lx5/Q9PTvwNfhtDb+DB2QcWRc1/LKE/WCg2/EQwt2BmNtP6bM7FI65jV1U4njcesjvtqa5zXQt6g6Hgh3u2BbDbSXNdHfr7r6zD3qlm4DK3UsDkWjMLTc83AR9J9Ui7k0SmQq3FXY2yTX4Tbg95t5kwdzkcROkiNEa3mEkOsudeBi7VIxreIS3JJO2zEypkTMZwZvegYhRR46gPRjMAw2Pstfuodx+qKORvjJ8XUiPdFCcNqtmJ34P71Px+xr+AO9HKExwtzUQiYQj3mVmLuKIGn37vrPSlvepcNNsleNuTige1PBH+GPy2wb7jv47432Zih1/QmWe1wwm3j7mm5LmmuBnGj7M9brQY9x8RMNH8THeCo02ptkbt5THjk8QBxsa6ym/XXLFmqp1DTVL2KU9qeFTbAZqK+8c8+ZqNvI+Cj6NsPp97qP05/ez+JyKz1NahS8MkdbXWqc156bdD0o3a2u4PUKc81aRNgYMf6UDX8KXVXxFw1fxtUF2CvvNkQwI6S38lNNPgA5SlF9r+BuGpdbVNy5fUbfMjr9jl98eCskTBh+2szr9QcM/4p9IZcJSZ6XKrOyvmv2gpz+hTKsZvM5bGv6Zz2ZEuJmbf6Um/k2WxYNtWfatlAcj8B8s2n8izC3u93JwR23Ko6jGH4hJGf5bw//g26Rv7W1+mYUtHGQDe1gQOZX4L9e3oUAsoAcvk1ruwON4QsX3NDwpoDeem9szYZ8epDVta+vrG/v2q5NecdIkhCYUYaNkJBZexxVVtc5bGlOLB45OvxstMomtQkX46LD2hj+onv7nuXbhIErX1Dc0Uk4psjQiK5v394yQX24/nFn0GzywmVs0RVWh6E4qap0iR+SqYqQm8ti9pM1QBk5jQzKiUZ3D6XYxShMFopAPBaxdfT4xS8KJAm+kgWMVpYscCmnJMZpwibFyvyfs5+20YSNsF+Mpu1uzrpE/L8hXxaSUMMK1NJ+8iImg5EGumKLBF8VZVBoPtIShjnTyYKQ4W4MrxVSEyIeX3Q5+GugTxZqYzkeBdjOIrmi2i1JyCB43c7xME+XCS+zbGg6Q91k0KLeT+uWJ6+b01kBZsZipiXPELJKs3Jaob0bIL16ZPJbTZ2L/HIptMT26LWrHzRSZxHxNnCsq+OCMSJTZdLTKilFFpzgIlduwdrGAFl27rq6OPG4WvCwWkjrBYSpnxSJNVPFXBVl6eyy81vw+xCmqxRJV1DC2S3tlbxIYihkyphSmboJb/STUPLGcPKNYwUenaUWwOJB0KrBRrNJErVhN9JJO8NbT+tNwFIMCTrc/TzTVa2INb+zbA6GY5KJdrEWYRlkXkd0RdSe+hHHv3ELFP+VjUbeUg5u8bR7k41Sq0MQ6TTSJ9bJQkexCqBueCxleBs8VziguMQr4UiguokxaXIxw1ZkezJ6y6h5uaQEnxKWauExsItoNqlgjPiORXSTi8HDJtIvNCM4E0+2C3JTTYiohzrxu1kQLn6DkUiFs7GyIUahpkPmcXQQQqkJh985wZJsRYQFFOX/uMGLl7tpweJubMmzOwIPhFpl+96bogWbqDkTdQfIh0XKmaZsmgrxln6Hv1AMxu+DPEprNzR/RRqR6CSVyWXbBW6RtenuUX/CnX17ZsIsdNNfLuXoejEY1D8aIDpbZ5QjhM6t+3s/mjriC04ptTpwhPqaJK8VVZNsRQ/fzmSY5S4QpgwSCpG9sOEperYlreOdFZVa0R4jMT1CpvCJErivgd0sHxl9dlUsw5WamX14dbuuo8rcGQnZBxX+T3sd1S0p9tdMWnYoWrxHzpVQKZTrPNbvKt+oRdyAkbbC6tqqhYU1V43Ip3jxwsWWM5cs4Nkmv+KwmbuC9g2xLe8y9uzwYjyq/3q3hLHFj+kx4eIVuHkzgTYfd4gu8mfkUB7877OJLCJqX92681l41DdijiU4O844Y+WfpZfJgIs/NEl/WcKv4CsKd/6+2CNMmAHeSei+pqa1prHGKu8VXVbGXg8E9KcFgcTgcNPQQB4ONyR7X6ufqQezjry6+wYHm65r4BgeaTH0zbwyrYj/C+MH0cFWAM7OMhsaqtZSc4kqSbO8BnWQp+fC1NfJtA71eoQCAQrKgntqay9bWr6tb0sB9lLk6Gsi3kMPgw9flqWnhgjPbGahcWImw7P2A6v1sREKqOTNIKcrCcOacGs6AHp5Xe+p5w025GNys00FDpjs8a+7pzOpNNnhi55CnmHwdpC788D8zpNSxWn5xlVMbCBl17a2bjUgjZ4ekvHLrSH7nkE1I+rYRzdYrZ9+5dlQVP+o9yk898UY4u/93hGk4xuxxRAzyTL4AQ84bkJ839SvlBoMzvUkVDyPMPO1tMwTjgz5/GoTQS0//tGHBMGPqQsmonKDeutmvF8mjgqKZ5yDMO7OT4oGwZiKs+KDyBII+0oJuhcKimTMQXH19qVlU0bkIo6x3SecNRfMRWj6EmizdNxkIIywE5JFl0TzJjXRbO6eUbf/tK+ZGKvC5CPWnQddglVVyF+Wm1hLWRz5FcyTz/jfOBJoGLj4boeP/Kr1Igw4Vu3l9ume5oiIynjUflBR6k42E3vf61qKZafrIFirO8ERA6qqzgXTMZyyVHjUnUXaVM0gin9CJRWMRvW21EdsS9kdzMsUbTvF78QdV/FETfxJvUv6dWD0Q2hHeZnhrJZI0Q2/WGVoHpeytya1HklG2JpkLLNdD/iAZLFc87W1D+4iUiY0dbcaZvTSXHHru9IFvq/VgsIH8amUuHCau/IUT4r9q4jXxeq74O1UWQwXyZBnkin8O8jlrU44q/s1g/6OJVzE7F2/JhetzMuCuXNhLK57gV+9p4mXxSq4C6T/MSqdZOZmKcCqKYlOVDA3tSiZC0QDqzPnm52RLe8V264cvNmv4KT4P7i8Cu2JHuJGqZbNqDslCubdUs34n40bzaGtnuD3o54Hu2M6AzxjkwMo6Xalwo3lY1XuCZSb7m8rdjf0Pw6LSkKgilPUg77+V2xUngvBiLmQS07NJXsoITbwkHqNWLrdGauIF8aJdyafakutCs+pqj+gcqN1mAIu69RY9ECJMyt0NYTKjLcQgtxGMGm7rJ1GMdSwcrnAHjZh5UhcOSUSiYUKhgCIiBclU2ATNroxGGGeCcA9YnAYQki5GcqwmnhPP5zjgU9QzgXsmauIZ8Wyu4j4N5zMwlhG0KQztLE38SjxtV86m9M6LVuWZ41CmZYFPKdaU6fyVg6L7/TShlCd4NPGU+GUuZuTCfdQ3wymqlZmaco5CzlmR35dn8LebK3KVOYlvnlMy7TRd6Xb/CPg8XnC+Jp4Uj9mVCmKllYUYfo97s+Hj/RJm5QKE0ZsNd7qXOaqykIGcr4lfYMiuVFHJiCQvyeBqfrNEE4+LJ+zKUoQFJOTqcCQiN3ass1gLqNTpxIkr/SfdcyftcpKslyPMJwizeudESYf85v6EEWwjBRl8H6mcsFnJ2KzSxKNM7GpSXSTS6ilIkFgsiHblAkr3e6VEJeoKmh2pDurRKH/WkZ2SLqvKOkrth5WVElN6H1TrEF9VNgxyRNfvqIgKE/OWaZb7qnIJLTssT6UqlyFMHHoowTUHwwzIAgEovgkjYaz4lvg2PX+HPwPBG6h9QBzsbYtD1P5uUvsw5PEPA6ndJdtxapcltY9Qe25Su5vaE2ES8KdY50O1vC+FZfK+ElbJex3Uy/t6uFDeRyTNP0rtvKR2D7UKktrHqD0mqf09ao9LaU+ge4a4j3r4p6MvQib9A7iu5AhgyTFQNxwBRxc4E4+5icf8xGNh4tFV4umC8SWlh8HdBWfzvbgLSktKDkNpN5R3wWzumheHyi6oKinrgiUlLlsXLC9xZXRBLYFZs6HMZXNlHIG1XbDuIOGC4gd0XQy5dD0PbDCH8J8HY+FcOBsqSFaV9G8hLCL+LafrGqiCi2h0M3FzGyyB7VADO4mnnyKuorgfdFAkpT8HBXir5VpCzHkUSAXpYfZRuBThKGxGqC09ClsQ9sA6eiBXcz9sX00jqjphCt3OPgpRHrgTwdMDHwV6/LigwZn7Tj7McDxH4VOC5njj8Jk4fL6EBn2BB90qYN/Je4/B7RvMZWm1I/CVA1IWTOVEUOm6ChxQC6WwmmRfBxeQ/NugAaLQKH5Ib0eCchzGqBA4DvNV2P4OTBYP8J4RkfegJdYfU5rwHdhrCXUJiVTQ3ZNxH4gNCqNfKvFr2GBjsZSUxuEuC+F7DsO+hm745oE+xmcSLIANdP1qH8QGgscQyy1YB5n2wgTg+6HrMBzZR8pCVPZ2bU+QacK8VJKjgnDXEh0E8El4igbwApcRObzAXAKQay7QCRNlg9lbmsTeo9CjwHprnOzdnVhohJTxZsgGHxSDXy5IOVRxgmP095D4iakUeIgwc9KbfzM4qRQE8/ukGj1A0LrhwaPwM15h42pPQlPqyixNeaCsV1MqbMfg0Q0el83CaNcReLwiQ5mbSboehycqVFeGS+2BXzLMZ47CSwIKMl0ZR+HXCHfDfLaV2X1zva6Mgsyj8IZkoUtNbsXhj3F469pM3HfygX2wqEK+tOAchf8odHmXQrfdZbcwnMBPFooOWmW5y+FS43B838lX9p2sPEisuRAOQRf8zbr/w7r/y2LnQjI9gACp51aYTOZVBUFYB600KgybSITbIULGEIX9dD8EO2hmjPS7Hf5OJvgv2CXZXwfqCShTYSNp8EkyUrsKWSr4zA7SAxVeRhV2A/wXFi1WxYMnSNfFg3LwWWBLHsxDxADd/ym56SbMsBTpGnpnYxtItW6Wn+RImaeXIXUlZSSa0jiKTjbj15g9pWVlPUj+MI5O235lf59aFQJ/FXgFTCFqZ8LHyO1cQy7nEwnzzJHmOVmaZ26Ssgn+XY2JmniVVE0jpTvJdtPrMLoqbJ5uHNGDeQAVGS5bN47aA/Nctoeg0GU7jGMfghElpZ6yOE7sBNtBuk/phNEEYImn1JXRg2eTRuH0OHrXHzyEc3jGuXFccD8ursh0ZebjEk8cl64v4fkrSFvUOK7eA6OYUg831rJOoVOC3QNaCY1u3EPL0IB1Hrk8vVk/1y4nxPEifldg3wOOfLx0H9h5xKYKhzl7bIknH32lHlemy9GDBuO1JY5BOX5qWT6GSXm7cbvLEcdYJ+FARJmdLocSx50HqfURauXjR7kvsxs/VuGkdfM9lreZ0o1XW21mHF4Xx+uNUXjDF24H1bYPbMrcLJczjp/vhJEFWUyMifNNB61edzKwfJMFzh78Igv7S72D5pZ4jmHJhkO4h9/dAcC3OwGI167MHrwL4AjuJaos4Ps6JUNYIknkFGQRPftgrIS5B/KYm6UmO+P4jfUH+7TqJiii66fJxq6n8PYZ0q7PUoC7gSzsc9BEFtEMN1IguAl2wc1wFcWT3XAL9XwJ7oJb4SBRcR/5yMfhNngaboc34cvwFtyJNrgLR8HdWAB7cTrcgxfC10gY92IrfB1D8E28BvbjTXAAb4ZDeBt8Fx+AY/gY3IdvkNt7D34gNXoejDwBFSp0kTqPBX7ExSrW5RyHcehcQp3HYRJdpx2H8+m2CI/DaCyqGFOYrPf8CxrLJJ8gJ5thRd6E3hM3Kmym6kyw9C2O3+okdWfe5uNBUkxlv/WG1bDTUlzSw05L5PsTekUaSYq1B3J6uU2s3p+QCr1mLUsy6ank1AAepPzoR+CCH1P7ITLth2EWPAJr4VFybY/B1fC4ZMgIyDwOM1XxMxy/iNLKFDpXYa1JJ3aSO6VggvkpcbGujGxyQzd+d30PdrNVHKuwka/HH7I3UrvxgQMeadSFRPNDcfxpHH+ej4/H8Rd7evU6w9ODvzRnZhLoWnJZzxzGFytUc2K2K9OC5jiEr+8DV0EGKZ1LlZ2dZKXqPiDtrbATIpvy8beSTeUFGZ2QQ3mX/Si+wbF2AqPpYksf342/r3CwnZKvIGM+kDzP0Y1vMji7GU4IlX17YDJHFQtOgcSwG//CXuDvbFz/Yhr72G5GlGeIpc9SRHkOvPA86fwLlMa9SGncy7AFXiUNf40iyeskmF+Tfv8Wfkf/TsAbmAO/l+KYCdknwCv10+dSFpHelqAMEr6M/Cq6SvX0ufLM5xK6WqHi5+Dkg01LLz9PqQjnvheWmdR1wgLymKXkgUgU75QdwnfjArtFRoWtJF/YybmRUgknOemMuBhBI+IivxMc3Bp9gEaMK2U/Lii/9tAw7uwjeqxc5y3Sjj+Trv2FCP8rEf43Cob/kARlAL4L1Ulq5eRP663cK2QlrkuPiYkbjgj36hJKMD2mRonJVpJZmqbPU1LaI8jDHBXTBKzPFyWebuFJ5HlmTHsb7PAOjKfIOgPeJem8RyHrh+QpzKS5kfDhtadxxCklffN2muEhn4i9ulvM6EvGWBVuSri2PA7CKCAbFZhITmkqZvTmYtkDIvgj9NfSGybJx2VIzC4ryxez2XTF3LiYly8qj4rzBMy1Fdis1DPhSsT5Flouj61bLO4Ry5jqlTa4X1THRZ3aJoOaJ19cUOrpEQ2klaIxgatkBDrIiTlhBmZBPWZT3jBS4mvn4O7tZ/P8VY2FbJ3l28qtsEHgqWij6waAMooVFTbJG7KHklKXrUds5LUvSVQ5Ml8lh+3CQijD0SmepQMvtzKHiWaaitsSqUJmGTk9Dun5Qpe6O4IffdJIJ/f27qFCjpMHYZhOVWyJi60HKae0ySkxHtcqx41w2Xo96KVkDfkinC+254sodeaLdjKCvvR0O6WXKpOyk8NipsveI3aRcxIfkR5hSVx81MO+w2vmGfmeZD05yKuYjsRZ1i0+vg8oR/Fxvioj5Uj2XFmJwG3PF9eSkZlOndH/JKNPz4VpxTzXMVArCsxAT0heJwP9Pphe4Mjcm9T/aat/ZAk1WT2u76ceISqgAcdBFo6HkTgBpuFEOBcnwRJ0Qw2eBQYWwRWUiH0Sp8IenAZfwWL4AcXe+7EUnkEPvIJl8CaWw1s4A97GmajgOWjD2TgJ59DTXFyC83AlzseLsQK34gKpdmUw4gRMk8nx9pFZk07ABn7Gknco3VwsA3AhV1CFFIFxdJJB5Tp5j8fSzYlW0ZZJ9Z74TELnZDGGFSmzHhdPWLOKLZPPlS6N+PE5GhwXn+8/f1rSfME7YNb8SZa7UkvYXwT7TytMWfbJPmRLrQIwn32t6Ulvkgs71/cHkZsC4inxS8tRXmSt7OE8VuyhGGzeJ1Bb3ExxtdS6SwW0MohUj0Uu0AnH6fkEIfSu5ZtFySKkhX4lnrYWOttiUbaHXXLJEXFLF77YD0t4g6Y8I561pkyzZJFD5H2Ronwpl3Li1v5V90s06TnxvMWTadY6OVIUPeI2GVr6S4JMIJkfL4gXremTrVLIwT6gW9zen5Fwe8rEl/pkMcWShZPWvaM0jfDhhpSZL4tXLDJnW2SOLDHrKpPJ3eKu/lsB23t5qxFvBZ+CWBA6iGJGusay5cROgydlp4HTxFoPZ0Lia3VlD0FWWWlf/uf0lFr+BlL3BdaABy6AJbDWyups7pXSmDS6ZhEhr4nXLTQqLULGlB4W91I6VUqLlqTVG5Oe1b30FFKCqIhfy9e/Eb8FfjtJ/I763hJ/Fn+TT/8Q/xJvy6d3xH/Fu9bTcXFSQUBFlVcH9ypZiqZkWU859Mdv8uR1lLwWWu/GmKPEO8q4XnjKePNJmaRMpj8eXWSurky1Vn9LKVHK5JhyxavMtmDNtdY5V14rrd7zrN5FVnux1a6R12VW7wqrt1Ze6+R1jbKWuHEOZIqfQZfSAC6lEWcoTZkOSphPKOsXuZQL8VllY6ZD5GCOchG9v1i5VNkErv8BUEsDBBQAAAgIAAAAQQDC/ttXVAoAAP8YAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0dyb3VwQ29uZmlncy5jbGFzc7VZCXQbxRn+Rpa0sjyJbSVxELmc4DiybEdJoCWNQ0hwLieOczjYOBToRlrbiiWt0EoOhl6U0pveLYTeLW3aJm2hJY6dFAo9oKW09L5bet/3DQXSb1aKbcmyrfq9vmdpZ2fmv7//n3/kR545cz+AS8U6Lxwo0+CUcMEtUHVEH9RDMT3RF9p7+IgRTgu4N0YT0fQmgbJAQ1c5PCjX4JWogBRYGTEGQ+Fkn5EIJVPmYNSKmonQQDQRCe1ImZlkq5nojfZZAi49Eo8mBOrbzVRfSE/q4X4jNKD3DuihcCxqJNJWyN4R2qK+W5SUuRKVqKL4o3oibUQEKttt3TLpaCy0R0/am3wS8zBfbUpF00ZKoLa9mEapTCLUbe9oqUANFmq4QMKPCwXm5PGkjX0GTa4PtBf6oaVh8pQXi7FEw1KJZagVWFpMtJXW00Zol2XSeg+tDg9YmbjAqsDV04voTKeiib4WDSvyGKcM3bKifYk4fRbKudeDOnp4x4G9V+7zoh6rNAQkGhAUWDfZ22Y8Tq3CNmWOwQHDMjOpsFF3cChpCGiDeixj7O0V2BmYrFBDkQjOxJOOWo4mhbBmgWsCpWFgNnIaujSEBKrHg3owZRgMrBerUaa0WCdxMS4RcNKRERWGCaBqNWMxhoFROx+JMaz5mCzPlrgU64k1PRw2kkRJd6Ao2CbBv6WA2UTmvZmELTF0RZS7CY0cRDdItGAjg9FrprbRBwIrAjOQNXT5ILBJ4nJsFvDqyWRsaIvVlqCmdYGiMg+aXN2ee2OQrkCrhq0S21RmTHBiFp5M47kp4/pMNGV0mImOTCzmY+3YIbETbXSoZSTo0F0TfVIMrLR++gytO0AZhqWyazfaNeyR6MDeKbJrnIxxCfcTpwTwkUCBw2e2vVSdJrqx01A67scBDZ0SB3FlXvXMpgvz0uKAhWV+oEh2K/JuiavQQ1qK0GNWW1/CTBmtukVDFhTLv0Mars6Lzk7d6rchfkhB/Fpcp+F5EjoOszzPkGnZmBBlnEtFDUb4gjykTMiICkRgaOiV6APROL/YJlY45S09bTIcNXmc2nLz5HMEAxpiEnGQwDd5C9Xp160O44a0feQcUhRJievBFWfCns53Zq56auBKsCSLt9HcIS8sDEocxQ3ETraKCLQEihW4qVjUZcedNjGjeSNu0vB8iRcoMFw6Sz7KSj1uePAiGrq1p2PLnrbW6+zqfl3r3o7tbTsUam6WeAluoeJZ1BRg5fx5ckjZeJP6epnEy5VSLru4qwrzSolX4dV0cTJDv60vQl7iGejBbRKvxet4mJpHE/tSZtJIpW0wrZ+x1GftnlRulX5vkHgj3kQLB4yhTnUoVwcKs68Cb1GYfGveMc4FDXcILJv6NLaLczlux50Sb7N7jOyZosS+Q+KdeBen6JYtsRgRWlhNGrrUvvdIvFep51GpoxT0oQx3SbwfH2AA0ywWAqFJpMUq0b6UEYmGqZdtzwclPoQPk2/KiJuDRhuP4eVFK/84mSoJJ5lwE3xg14pdZjRhpDz4qICjqdaLE7hbncH3CCyaGO3Wfj3VqepbImzYh4gTn1BH3b3jDcAkprM50oYlTquU16LWtngyPaQUGpU4o2DpSZtZ9l58EvdpuF/iU3hgmqLfmqv17kwyQh8IbC9SK4sBeHqGLR58mhpGjF49E0srrT8r8TmVJpKN4d7U1uyCj258WOLz+ILAwrg+YNBQhqI7mu5XJqfZsVr2WTidSlPOFD0oTuCLEo/iS0xYPcKDdt3UIZwqZhV4DF/R8FWJr6laOi8vhHV2IWIkaGdXtkY8hm9IfFNtdXNytzGkcv3bEt/BdzkVtTpZpcZbqBlsIka/L7B4KvfvjqruobyT3YKezqTId2s+xDYWkTJDhrdsahG4qtR2s6BlmOEa0dDFLG81I4a6l9C7HZn4YSN1UD8c48xts5I5OwtLUbS+aB8/aYr+TxmshOGoMiKv7qlqqzh5t92gel/KsDT86jyGbCZjK+PyzpMWsWyTzW5OZ1oPD9D2nOOuneWBUcx1RUTSqJgePxzR68bsrFsnsLt4v5jHrUS1uoqJWCvQUWohLSmXikpZU3CbKWh8x1Kcqcg4ZluN7XakqydeVlYrEnajV5hmmq2rntxjpPvNiFXpxj+8+Cf+peHfEk/gSd5IxjWLJgbNASPUbitFCr1XD7OVYz2piE98e3QiEnNEWQE79UQkZlh17aY5kJnBD3mE9sVvVotZkdPTNkxebdVjsU7mVksVnioof1M3Tl2VGp5R9fOcxO/w+yohBDYWq5ylAq1KlE3R9LVVlgsXjy7hlkITHnU1i95o2L10W5XwFutoOC8FaqdrV9R7pUvM5SVaVEphE7j0GEtMFW6pdIt5NE7Ml/gT/lwlatRFYgrwce8Faq9f4g/4Y5VYVPIR0kXSJV6xVCzTRC1PX7GcN9tJ4cnuzh7I28/j7o7/P+5y22f4WacQQx5xEc9cUStq02YtMSHbEqwKrTFenA1LE/UCzf/T7yCMtlJMEw0sw6VdatnvjI1k/kXEZQdNE6t5lSzJf5pgGVo6/Vb2DtnNWMN8cEDge2ydfeoHRYDPSlRx7gccO/BDvs/DfI49/LjwI849ztFGPp18zg+ehgg2noIWbDqFOcHmU6i+h/MCP+Z3DSkAP3deiHIswlwsJrclOd4/4a5l+Cm/Fcdm7nXwucB5Hxw9ZcF7MadxFAsc6BzBorvHWLr5BJbz+2f4OdVWpDGSKmW2nsXyHhJqvotGsPI0Gvecxeqe01jT0dQ4jLXB5jN4FjCK5zjAXdV8vQxo6hnBlu4z2A4MY1d3ofL1qMYqmhBAEBejFZfgF5x1cs8vc2b8Gl7VkeXMWM8Z24zgQ/AFh7GPkruOQXMeh7PspE0wbsZ6/Mb2qmOe+sFI3eFy7r2ZlimLdp7FIRrw3HZyumYUYYE9TaOIChzDag5MgQdgdTQPIzOMId8Lh/HiY/A18v2l/Nw6ileUofv4ucca7x4T7LP5bmQ4L8NKbKLZl9tKVKLsafg01Gg4suZJbs4a99sqhyqXOeOeILHCwV3NI3jNBmfOuxtcfucoXi/o2TcLbHD73TkVl6iRreP+DZrf5dfEeY0e97tUgJvsAD+A2+/FsVG83QG/axTvFvA7z+B9KlLHHeg+ixM9vo+cxsfI2eV3q7WP56Kotp8SuBMLGpv87mGM+F0jOJsVcs+YyfXEHtBAnwdpZiO2oAlXEW8xrMZRhHgvX0tp62w3LETZM+on5ZqsJ57ERU9B13CiyquKZc4Nt+bwtiLY1Njke3AUnylTNjY/DI/vQcaZwHpIoemRCUrMZURBYXOZdEv4VMIug+McJTrJ3xa3n3/qfwEnssNzCmh5a86xNf5RJdb6nEqXkL2C3WLmzJdtjwc5+rqKie3h/SP41smCJGomzV9sBf+Kv/G5gfN/59x/8DSXORIO4RTl9qhCzBEV9qha+MSC7D6xUFwoFkOIFaKO9EG6pV6sFKs2+0UAu0XQXY4bYYnGzX5eZWpEk7tcNIuQWAv/fwFQSwMEFAAACAgAAABBAPDhxTSsBgAA+hYAACQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvS2luZHMuY2xhc3PVWPl3E1UU/h5tkzYd2rRslq1IS0k3hh01oELZKqEgLYVWRKfJNB2azISZSQURBMV9F0XBBXEXN1Ck2CriiiIuP/irf4nneLxvMqQ9aSa00HKk53TmvTv3e++799133305/2/PGQCL8KcHo5DlRraAHLgYvNukLkmMSGpYXNe2TQ6aDK7FiqqYNzNk+Sqbc5HLkGNqMSWYBw/y3RAEjEYBQ2lI7hKDsbCsijFd61IMRVNFw5RMWWzkTxrIghkMhQFrlripRMS1UsxfTFS8AopQTEpBXba0VV9A08OiFJOCHbLYKbV3SmIwosiqaYhSKKqo4lL+9AcuMa+/Mq2GHlfFDXG1fKUUNDV9p9+DsRjnxngBE3Adw6QMGPKEFAox1PsCfd5qNHVFDftTLBvU1NyrExmy44asezAZU9yYKqAU0ximpsN3KmpI3EjK5EpXRDFMmcjM9Q3CEaluZ5jO3V7GsH+w3u4bYr2uxWTdVGRjuNYgFzN4AFjT8uiaKcDHQ8ttMymmWPXmopoiMKxr8RjXqRUwi+u4LAmpZHGVOQx5QU1VZT4wV5snYD5X8ySlpJqNhdz8RQxbL+299JYP1rAbiaFBro1KnI1fwGLLsISIqOTgZk7lFobVg1nIwUb0UgHLUMcgKEa9asTIcNK0dnJrLlaQk6xho7a/VwlYbTkpKSVmLtzGma1h2OUbwurbbIYrNNxYy1DmuBsa+xF2Y52A9bidzAzLlL8WONDuvx3a46rlGrExHotRsOnkvUY0ubFRQDM2MRT16SbyIu29Al3eHld0uUFTG+KRCENF/4SQULs4S39RMXLRIqAVd9CmN2WDOC5Jv+gXnZiW6npdDilB7kIPAriTJ/CtDEd8Gc3KPNClN4ETy026YvLhHa2QY5pO3mjmXO8WIKGNIZc2oxGPyjrDcsdFckxLF8Find2gIKFEOM05SBKbzYMg2rm3wgyhQez7KzbZDSVT7NYlM5IHHejkzCiWDl9uRrpSvo7fA3IoTHhuD6WQGY72rOKJmIxqV8JkUQzb3dAFGDAdjrM+bgz5dPiH6BxdJgU76XDyOScH2xoPoujiLruHYfPQz7CMZ7Q9BTd4J5FxXkBrjvoQWbsDXfwEv48z2s1wdmRP1aux1Pc7VHaW5U1WQefBHuzjFj/AcGy4qrarYdv+TAXWGnpQks+u00IyL1kVVW6IR9tkvUlqi/BqlmrApTzr786cuy9t6RWESGUzw2gaJthJkWwTK4xI0baQVJ7gV07VzV8jcnCP+Ao5KvCl8Q8wdOEAyQKGoyOf4IfbjvkM3f/b5D9EW+YxnLtmMsIQbZs7QEK3jr+v8Yw/RB/MpstCoxbXg/JKhecej5U1Z3HjGLzLNM00TF2KrZXNDi1kFLrwigev4jU3XhdwBG/QqdpXHStql9YpiwFrAkJI7Ynan6qCaP/ehf5Vtg1KTLBaUkMR2SgPaFpnPOZ3up0PBDbtjMmX9zExZWZs5cCvdVIk0kgr5vfiTYa9zifI1VlXWpi3PXgQ7wg4iOep9x7vvS/gBbxIvWO896GAA9a3j3nvEwHPWb3jvHdCwDN4lnqf895JAU/haeqd4r1uAY/jCS++ZBjrS3MbIr1erveVgCfR5sUZhlm+IZX9XpxlGJfu7tVamIPv+D34ewE/4Ee67yrGJkkxKRZSEHaAVLZ6uZpQTyW5XheRDEM23PjFoXxPuaTSfd5uuXGBKuRBRakbv1MVklmVio2EMuaQo0aB//Hf7XLocs7wEPWm0JvRO6eqG+wENRgepqfLEnqQh0fwqK16gaTZ9N5XVeyuPom8muoeFAKnMKaquKT6NCbV1JLkeltSTioVXKXSFlSRoIYLRFswmwRzq2t7sMAW3ECCm0hhSaJ/CrceQvaJquLlJF9ZW0Vf6q0vnOYoi+Ys5NOzAEVEZBw9p9G7DGMwHxOwApPoBl6KdqKkYjr2YiYe45aC/QPV6+HBZVu2gK7+Lu6MXgRaqnrQAFS3nMaGTT3YDNTUlmR3Y8vxFOdU0BAUdwP8eBp3pVOlwLZVy4gC92N+L4ItVdU13ZBTAaUEoH1hAyqIXg63sxcdHGDx2ZaKmUoY2lk2ppIQHFPUi2hLwvWnoHUjngqbSLAD6WA7LFhFAnZvKmw8wWiP27Bq5FoOHNOLyRZDApVkl+R0Y1cqsJiAB5Pz9TNtT9K0vamYAmThJWvRX8Yhem+huDxMsqN4i/4TrXeTrQ+SrY+SrU+Trc+SrS/s1mn04Gur9Q2+xU84x1nSXD/T9j/vysOv+A1/oOQ/UEsDBBQAAAgIAAAAQQAxxOxhfBEAACInAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0xvZ2lucy5jbGFzc81ZCXhT15X+jyX5yfLDGLMKCHEIIbaxrUACITYhsY0BgzAEGYiBNHmWnm3FsiT0JMBpszZp2qTZmwWSpknTli60JWlibMgCXZIu6d6mbabL7DOdJZ0ls3XSMv99kmUJS+Bmpt83WeT37j333HvO+c9/znvvm78/9jKAS+VXHpTAocGpw4VSQeX1xl7DFzGifb7NPdebwaSgdFU4Gk6uFjhqardrcAum2UKpZDjiW29Y/ZuMuAcaHGUoh65hio4KTBWcGzL3+oLxPjPqiydie8NWOBb1DYSjIZ8/1heOWoKyYL8ZHLBSg7ye6h9XSoXNStk0HVWYzhMEI2EzyqPMyhHakojFzUQybFq27Ewds9SuZZGwlTSjZsIqwxx4NczVMQ/zBYsKHcdKGknTt80yE4sCwYQxKHBGjUFTUOUfd0QgmQhH+5rLsQDnaqjWcR4WCirGj+LnloKSWK9gRY3/dA82Txyp9ecvbq5iMBbpuACLBS4jHo8MCfbX+M/iweaCAqfb1DzRlNz9e1PRYFKtW5u5oKE1qNVQp2MJ6gVT8gLDSAVjg/FU0uzobemx7LC0FTW6yA61E+U1NOahL31SDyN7kY6lWCZwp1GwmV7eUtg1f6DlOQhy4xJBczRWPYae6n3hZH91oCXgrw5b1QPR2L5ofbUVq6ZI3LCsfbFEqDpoRKt7zGoqNkPlWIFLNazUcRmaBPMLWL8lYYbCQZ6QIEuaCjEzC/itdmcVBKuUnssF1TUFQ5VV1awcdIWOK9Ei0IKxaNRO2UtrCpt5Zl0qu9sEl8USfT4jbjA5fQNG74DhY8AHKWkmErGE5QtYkZZUsp+hUMuoon1/0IyrCzfamQGcqu7yB6r7jWjI6jcGzLQv1XDWu7Fe+z7FUFnVvUY4YmlYx7Vn2brIvsoJHTo2YCNdaxkResD/v0VI7pAHm9CpYbOOLbhKsLiQ5kQq6utSSNiSgQc5zZ2k9V2pRFRwYc1EtQX23qkhIJg+HqaWRMIYUhThwVY4PNiOHRqu1tGNnXk8nEYP96xImHtS4YTZGYt2piIRnrYQyCYOVbEO7Faou0ZwUc3p/DQJFF6r4zoYpC8aP8CDdL/rCJwFpTsVEQd1hMBM0sJW+2A8OWRXJ3umT0c/wrzvM+0U6yhgrArogI4ISPil6rxmaNIh2u5GTMB6t0ewsChBB4jCq1JmYkhVIUtHUpWgskEzyKwIW4MexLFXldxBN/arQmhTW2M4VMaJG3S8V4lnCK8j5MGNuEnDzTpuwa2CGYVymwaTlAUr/5AClA8AB96vAHC7YM0ZSk/WsrOBQpnyAZWV85W1H9TxIdVguIKRmGVquHsM5vYZuvoTsX1GT8T04C7co+Ne3MfCY4RCgVQ8njAtSwVoTq5p2RWMiCpYD6iw71SecpTjI3hYwyOqUD/KUm4vioZjvt5wxPRtMZL95PoCwd5VlAzyFhM9B3BQw+M6nsBHBbPHXZVhq7ZMu+JMmAbPXV9TSEuRSqQs+JiOp/A0ocmItqgcrspNSNUdKRQ+QwKwzGAqEU4ONTJIyVgwFlHLP6njUzgkKGcGZDQPnQaM4vCeOFSGz+CzGj6n4zA+P1aj09QQCxoRVc62bt7cle2ZcqZoTQO+qOMInuVxkrFtcR6mzbDMcVrKlS6wuRtfon5Vh5WqF3QM46jAQxZJJK0dYRXKmQUMU0Q6KqgrVk9YKXvDlDasSJt9ablxnORpcaAxm6VuvER77bHrDcNqTK9SZPeKjhM4yQjtScWSCpuLCx1i4lAVnPiKjq+q8MweZHXg7kwWZQivaFU0aZXjVbym4es6voFvsm+daIMNL8tnhAbDUV+L+lU9MsGmeovVRWp/rX8yiprV7q/r+Da+w04vZFrBRLjHbIukWLgTCkRnVbMmf81W00pFFON+D9/X8AMdP8SPBJe8GyU2T9r3HTZdFzpKOrwb1c3aVDKVUBB8Az/R8FMdP1MF4/xJrKE3w9aaWNR0If2Py4Nf4JcafqXjT/FneX0qechOcpcVMU12x86aDbXb1Z5/oQjpL8nWNQXItgx/jb/R8Lc6fo2/G6OoZHjQ9K1JJezmhpp2tm/dzPX+iZN2lP5BMeo/Ekc1hSRUM/cbemkcC0QvySJBL/va95M3Tmuh3sI/6/gX/CvrDnmjzUipLJ2dd/hxztXwb8T8GV2Zo/pt/IeqdfepU/+Xjt/iv1m4B02mRJB1a1pej6vYTfH573T8HqcYib1GJKXK25w8sbZYJGJmHldEpEQThy5OceVVx3Eh6rGSDBTr/bw8PelRlZ78w/R0YVW5uKVME48u5aLTBUWE6ScjOrTJSAbJQefVnK1pcUuFQHa7pZJPirt3k82kSpfpMoOuSJjxiBE07bo77u22fiMRYDNnRoNmc7HxQpQps7jTQrfMUTstrGLVnaso52S5zJdzNFmgy7lSLVhQLHyb7MiQZdMh6rQfiBefId02ZeWaPbJQzteEz7Lz5AI2SGdfcnqGZK24UHCulQoGWf17U5EGI6/3b0jGkkZEebFWlzr1yFVKlxgRSxlZr0uDSr3ytAHbFYI08eXlbWdqsMdMeKRRluqyTC6mdCiWIrZtabudXKNKTpB0Lyt0uVRWUqTfsPjo3WeGOgip2prJUaoKPg8402IdGTCHrGQsYTZGYmlDWLBllSrYJ1XpfsAtV6iSkyvJC4+0SKsmbbqskfaxxinbTqzlDxNEV0TEdqF1KJnOl4Jdx65Wj6yT9Zp06LJB+MC0oHiXvsFSmeMee0ujOHfXRC4rEDxNNmWegff7gomheDLms+Jm0LeltX2jORTgpYrcZl22yFV2Y6AwbT/qKAKt3dVWJgHp0mSbLttlB9Mrawkrc8Iyk9yIT5dGItSWvqe9rm1da69ljOb6JwhnhFQ3It267JRdaZLLeGpBTfEltr/8cg35S97DAlSzq21Xa0cHKV6uE0OTHl2CEsrrilrZ36y4hOnDHdqjwVhIFc75eayTFlmUmSXWe5kFW1o3rlm7TLUC6weNYGB9y7LlKzzSL2FNrtdlQNgHnpPn0oDJmp+kQ9caQSJlKN3xddhthGKTi4v2JEVVNKsNo7rEhKWsok89qxMIaanxl1tjXWc6qJmIFlVNgk6IpUlSl5TsFcwqLJbrsFAaBnT9fhnS5AZd3ivvI6SLeZBnNe2rrljaTu5Ss6u1IDJvIpflW7HONjMSyNxnC5cmt4zlGpHRsTln4jYeZkLbv9XsTVkkJbld7tDkA7rcqSgw5yknqyBt6yYym9FnVkGTuR65Ve5SILu7SEO7nWs6utq3tnR1bO4MkOA7+IA01jPanOUAKkEMbNns91+7qcPv71BiGwjaQLgvaqQbm+X5pXbVZJ4JVjcL1hVcl31BUEDP6iKaas7+bir9hEMMtDGk6tVwOGqm+bpLdR+CzknpmKRxaqcp5JPgANdkNvBkQ0XgPkGKGF/XEWUDmkjF2fbnxHPwj/O2o6Bfa3faT0DhSGRH+lXLQ4Ue7d7tcSb3cuusL2kEh/6/naqoM699N69LV02u+KfxNSNiDPaEjEU5/cOiZXwYKdRB5DZI9vGmZBarN5uLlgo2TertzGR7EzbgGf1jdX7RRYLd/xd4zn11mE/CnyEvFmgliOtALJUImqqlIZWlP3M0KjmW2NZYLMkW3IjTN/2xkDW1VL7gkS/KEU2e1eU5+RL7zXGV4eje2IDp89u2cYXRm62Sg7l3r+fCNLMovcF6thjsrBb5Y7GBVLyoqRMXdg3FzXc3md7yzGtrJ862GZFIIMy8q8TOqZoMq571qC6fkkOVMipYVOx9bq4xlWiiQ5dXysqpZfJyORbIK7qcUJ21wwiFKnGUs19Rir+qyyfkk7x71SOvydc1+QafLkS9qZhwrrTq9DuObJPy2B/f4QVe6BVoVk93nlteF5BS+xrTadNop01jOiEbs6/aLAX8Rhv+Nj43xUKpiFmdee8esj9qqI+Il0v2U9Hl0kx/fUd577u6fFyeqZRn3PIDunahelD7EYEbTlp5X5aisaT6uKS+tRnU2lQt7PA7ouxU2iIUM1mXfnLG5l0lKbvizGdNLdMpafInggsm5X9NfpFX+AqJ8rErLYyLUI4S9aoEc+TDcg9E7uVdidyHuXK/PDB2jzdRpT7q8rpKfbDl+IO23EO8r8i5/wh0pU0e5vUjvGqFg/8Cc+uOQuqOQ+s+irIX4Klb8gIq6+pfwIxnOSvyKH9nQb24qYcTtdTYgBlohBe+jObHKLYBGymr9C6nrNJ7Tt3z8Cx5HrPrR3i9pP4YzgdGcaEDJ9BwJKu6lB0WsIL/XwcDDlvF3VRQyr9LuWwYvian1/ka9Iaqi0exvASHvc5jaAZGsNp5uMnVULUmPdzkchymP2apr8m0Tv1twFqeT22zEG7+XsXfrZzpQjW2cWw7FmEHpa6GD91yAKrhc7yDWRpu3KihdYOGtXLQPmSJ3CyPZ+z9KM/+pHwsc9inaa/SvbuuvmEY65tKvc4l3tJh+A/C5Tx8HFvp164mjbNerXsE23Ycwy5gGO/hvOOwVxtFj+AgZnldXs0xit4S5Z8xQ21N1zsP2/sqOxZAs13lprNmokd9uKHHQ7TKxE702jZMVTbM1NDwjvq8vmB+AROeoqNUyGwoyFwG1lab9ndnw2sorYoeOY54twog/08cRarJ2VC1z+t8HkPDeN+OBhWF2+woqLE7mlxe5zDu9LqOZK4OQacvXMqAD3tdrzQ5qZH7nIvL0Y67sA5+bObfCoZqF8PUzt9d2XA1EvzAAE8VocQgV0WxBDHiJM71e7gmzhWDXLEH1yBhm90F1zuoYOhOUcyloVzDHDqBAxqlRcNdp1CG0tMmOGzPuU/RJc7cSTWcF34KLMWyTPr8hraopEgR5jOUh0Zxvx26zuO4kSF/UKGWjvRwvvIQKhocL6FhBA+N4LFhPOl1Vn28KjqMTzyHTw/jC1XPDeN54kGOcOKY0qZczOsXlf9H8DJz6OVj+LLCjRo/ksVDHTz83Y9pGMJc3EAsvA+dPPtO3ER03IJe3ErX3YQEbrOdtBKOU7gwzz1jttJvnokTJbabaubZjnAyaW+m1JVoSaNf3ExV5YY9dSP42qb6UXxLeMbvdjIVfkxQL6m3kXwQ+gy8OYKfHzr16+yQmzJ/vqP+OfzVKP6+BIcU8IbxTyfx9gFMUVcn8PYhlB/H290NR/HvRFBW1ut85Vl745VYg7fsvz08xBomQk/WNSswxeYSF+5hStxL6rqPcg/z6I9Q8n7i5wEi8EF04yGuephoeoQ4edR201K4f4epGl7V8Ib3t6ggG7z1Dmbwd52Gt09RwmH7ZQVFbPhMyfpnLMWehke948qwYjPBo4huXt0o/lPIg++I+p4iOCZkulHRmO5ZTqywCfQgE/xxBvUgHX4CJzOKlnJOKfLWTZcp02XqsEybLjOny2xeHBMvcDq1PlXpUQUys7xLnZF/a+tGZR5DJedNl8XDUnMAcziyRHBCGofloopHn4TmPASnY5x60qd6nKXmCdTgcdtPLpRceKVwBzYwWUvFrluzCfw7huWSA6wCI7L8wAR96ePFbD2lcExzUFGJarHSiuRqjipWOqAyaLpcNizNTU73SyjpdqisCHQ7VaIEul1qvurFYbk80F2all1t32iqbGjUN9XrHMs+uTIwImubXMfF310/LJ1e13OydViunlaJyuuOyu6m0hG5drqYI9JH5pLBUdmjvLTvSJPzuNzaTWaT9x+TDwJH5UOv2HbejjvkxszfmzOmtbKOqFxTX38XYxUuJmldhtWE22WMwBWE3JXMyhYkKTmENubsGuZpK3W04A4C804Sj3LLNpWtrXlJuYC/BJ98mv/JKdLkhElnZlJDiWLCXE5bQKzK7Uzdz9pR+JyoaKyFWz7PseflBRmxr47JcXkxc/WSnMxcfZljX2NsvpW5/7Z8z77/vv37Q/mxaiaIkTnyhvwUXtkv18nPUCZvys/ll/D+D1BLAwQUAAAICAAAAEEAWIHtFWYMAADaGwAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Nb3ZlUHJvZ3Jlc3MuY2xhc3PNWAl4HGUZfr9ks5Nspk2aNilpaBmatN1sjm1LadqkFHKVJt0cTdKUlnOyO0mG7O4ss7NpAyqiIlpQFKpyiRbRiIq2SEOSKtYTBQQRFcUDxQPvAw8Egfr9s5tjk03Tp488j3mezP7z/999/d83j74+/jCAKupyIQ3pEhwyMuAk5F6pDqreoBru87b1XKn5LYJzix7Wra2EdHdptwuZyJLgkpENmbAqoA16/ZE+LeyNmMagHtWNsHdADwe8Lcag1m4afaYWjRKkqOY3woGoTaQ5i4kslJGDXEJmSFOjMVMLEIgP8rBYwhIZ+SggLLeFiVl60MvY/phpamHL26WHtF0sESG7tba1rbOxvq21oZNwlu+k4DUunIFCCctkFAnRp2naORS1tBDLElbDhoB3sRzLZazAWYQsy+icEN7hbi5tzkD8b0s2ilEiYZWM1VhDWDDFvkWNMHBUv1qzFW4SViuV4UEZ0+sZsrSoT+tlBTa5fYbZ51Ujqr9f8w6ovQOq1x/UWeyoVw2E9LC3VjxrfEmka0qbBcEKGZXwMp+gHmY+he6m5ubSaZBtEYu9oQZrsljxdTLW4xyWxogx3/w4mG542009bHVapqaG2EDnYqOEKhmbsJmwaBopOxTYAAtN7aqYbmqtRrg1FgwSVrt9MyOmpnT2Vh7bq0bGFpzH8aT6/VqEpdjgTinGdB16Y2G/0MJbb4SjsZBmspDn4wIJtTLqUE/Im60vm1jvbee4YzMSFPdJyYmIbsQ2CRfK2I4mNuNURPeorIJf89aGjFhYaJ9hu47N526eriPLrYf7WEfCDhk+tBCWhtQBjZn4VWu3bvULdpZq01jjbpqNmoKayJE2Ge3YSXBFVNPSheBMgJrEUaeMLpE+GUFOH0vsdMvYbe/06mZ8Z4+MvfZOj9anh/M40S8R4l06w2tzyyBsfbmMK6AS0oxegntubyeHnMD0ywiAAzNDC0WsIUKBew7QPvRL0GVciQGOsCkGLarVzxHLCcBE3BzczcJXIRlh4SiHxYmah3REhFJX2ck0S4NTUlNCNCnat6vR/k7NcsFEusjxQRn7sJ8Dd1ANxoT/z0jSpN4IBjU7rDgEHLhahPk1hMrpgcfk5onrbLwZb5FwrYy3irhekoo+19Few2zkYiHhbbNE5srgwnVC5OvxTgk3yHgX3p1UllgKLnK6pZmqZZgzPdKU2GdRbsRNEt4j4724OSnFmiZRpX412qrtt+z6tldgvF/GLbiV/RK2t5e4U5QBCR+YENvebgpbWp9munAQH5Jxm6iimVwIuoWdRYm7Q8aduIu9L0pp9NTrZVPpjIop3Hi3jI/go8yBwc0h2xaLkgwgnCThHsLiJOSSRgGfjUO4V8bHhYrOPs3aoQ0JosMyPimKZTpvSfgUF7V5BGyfSOUOTtyo3hcO8aGEz3BSzsY0QiGOkS4jovsn8YQgn5XxOSFIJnO1jSXhSFLq+IxwXx7f6J+X8SCOsgHVSCTIOXi2O2UU1unbEkvbUg/JGMUYY3Fg9nEG706R9nPtzEk4RTi4cB+OyfgCvsjCq4EAJ2OHFgnqfpV9nZckqk+PCviD+JKM4/gyB6CdjG29IoqbptNOxBQr8lV8TcLXZXwDj0wYZ5IW247vdEvVw3Y9T1HW9rpwGN+S8ahoFrKCbFDb0oJsiUixb4vC+ASheJ6aGI+q7xDOnScyGrSo39R7NJ/R18AlPF4goy48iXTxeFrG9/B90Y9w3eNbvIUFb3SnULx03hzpiVqm6rcSHNhSz+CHEn4k41n8mFByKilGyAkky0u43p26Ks4nT2rF59djBl6HFo0FRZD8FD+T8JyMn+MX8+djSiIEOa5dJHHpJhcKUVEk/JJ9P1fK7hAv22IWN7YuPI9fiypxqyjxXJh/S1g7j1BxYRqmRHDhBfxexh+ERrIZz5GmcK8RzYMTfxI3zp+ZqnuGjHPk+rQ7pxh/FRfO3wgrU/ZJ04BLuyX8nfuXlE12437NHxMYjftFb2dL/E/8S8JLojnmBPLMo3HHlE4i714WWf4KV+LkTkuUNbtqvCrjNVE1MhO2iIqMPMF8iESDGQjUiua0cI6ALN3L12J77a7Oxssnp4cFEz2aneX8Xtvaubux4/KWJp+vqTMdWMOdlKPeCPBZjo877tZYqEczu9SeoOhxIqKBPf2GvpsZdlqqf4DfEiRdk6aMSrSAsCI5000zFrG0wCQQF4ZOvk1UEXKE205Lji0pkFJdQfNmdMpLrmariCFalDx62S0YoWKu6WXL7H5ta83/r4LNBPM0m5RTF25GQgh7LAyqoZ6AWmI3SiXrCL0zi8H/SvVpmWrHbV6C8+RYW7KWsH1m83t6BhX0XZ1GzPRr23SRFIumf1aoFCw4muoMwxI3WqRFs/qNQDTHSctdtILOkkiR6WxaydVtymR6eNAY0Lw+W2rGUHv5KjRMbo6yQ9PfHp9+tyaQ4gy2q+FAkK3sM4yBWCTFjDEXYtdQRDu9wzjLk+OWzj6tV4PBTu73a3KpZI42pzsng1a7aA25JSqVyUNlE/1v8ljOHZdd44LhGYQm5qruXCpjy1e6yEtrJVrHUxmt525illBxhPhwvG3C2re98dZOgF988g8WMy2XSRt4lpsMz6hi9auWEuW4DiohDsZqhcqVfTzjK6RYhuI3IkOVmbSRE5CUWqVf7+vXTGXy2xgLUCmwuvpNw7KCmiK+E0QV3VJ6eYzXzHJFswu6YoSVHpMFMRMM+9VBTVEVnr40xejlPU03FWNfmHlt4guJefVwT8gyBDkDK9kP1Tw/UY1MS+mMXDqPsHneqjRXCubS+TOG6zlHgBQ9PotSyyM+1clUL+b79JC6P5caCevdM+vYzPdZN38uXSg+oJySJN3MWHx3o2aZ8qkgl3z2HPMGFUG5KRzWzPogG07MqRn2yChRO2HVKYW1RB1JN3wqUG5s4sBYy6NxGgAJyygNudz0cH/COwq/O7Bz4p0yeC+Hz8VZO++L392J967E7177N5P/M7iVJHLyyo10EP/KnodAnlFIR7HgCL8TSfx02bwXw4GlvM6GnMBaiXT7u6jrASwaxdIRnHn/JI7TpqfwayZlId2G7+ddgVHDDDwPYoG2BMrBu+A4kuDoKR8Dl+6y8lG4xfkIyh/A2j2j2LB7HNXACLYesdUUDMSXF2AVK7OaxVrD525y8Q4rkkvZvHCwJDIttBFy+FkJL69YDj51QkDcU6SMomEczUC1s4g5th6CrPBvB0slOYbhSN8o2fv3TrxmeoqOojU/83as8ChHsUs8OjwFjqO4qNA5jovBc/Rlh/OlOyCNouewRxBjJr0MJQjvOngnsgqdAkY5UODgnYu0AwPiQNEOGDdX8VlB1iiC4zDilCbVrYbQpJxtX4ES1uUc1mYTx8V5WIc6rMeFvNOCDbgIVVD5JITNeBNj3YIa2yxLkfkqlkuUm34BvYoFJJ6rKXNZwkB57FgPyuKOokfjBqLyYzD3PASrpWwMMUL5OIaAMbwpDcdwHR+8vTWrysFOewexAQudYzhAuB13i9X7iPv5gyP44EbJk8+2uH0MHybEQTMLMxOgEbGyQQ9VZ5UVZo3hYwLoE2m8c1+1q9D1CJzDJ56uSJwcx6fF6n6xOjyOB4QwIw7sLnSNYFxweXgMX0ljuvkFjinAEXxTrXIMn7hp+MRlWVXOipSSbJ0uSYEzCXumYMxsDI/x+KurVSzewwXOAod2/6SrmiE+ftdyitWhEPU4Gw3ssm1oZCeFsB3Xogk3MNQwduAx+PAEO+4ptPKw34aX0M7pspOK+Xc1OmzXbUHmCfa8U8IzEoolXM9Ph4QbwRORhzne+Bq8Eg5JuO9l1L+MtFeQ9hpyBMQraJiVCovZ03firkRKPsdn4vcaTxFbbxSPH8OT7NinFq3J5fcRfPc4nhzDD9I5935SZNvXNsHzLRMBUD6CXx1HsR0fY/gN29RR6EjYdKVY2TZ9oTqjMGMEv6sYxx+F0/6ShuETzw4jo9pRcZgrxSZY2IcXEwastLOz265dRfyrcFSXYA9H+16GvITj+1KGv4IxLuOAVG0jFcDxOnZIeN42EWvurpPwIs1Sf0muS9wOiQpWwWeiIuV7yliRf4zi39OiaqoAxovZpYzKl2sCtYTFS7NLZtkI/jOG19NmY9SxlQtttsuoyPakRGfyXjGtonKqYNhz7Oe59rMqcbaZttirrZykDfZqG22nHdRiV700HEIxtTqzqI12UicK/wtQSwMEFAAACAgAAABBAJKAlfjCDwAAPSUAAC0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvT2Zmc2V0UmVxdWVzdHMuY2xhc3O9WXlgFOd1/z1ppVktIyRWXMKABxBGWl22AYMljJGFOAUiSEZBNlij3ZG0aHdn2ZmVkI2vGDtOfCWxwQbndBzTprQ+AgsSScjRmiRNeiZ1c/RMj6Rt6qZ3E5z0vdlBF6tlQ9L+sXN8867vvd973/u+/drPRj8PYA2d9CEP+Qo8KgpQSCg9oA/q9RE91lff1nPACNqEwnXhWNheT8ivrNpTBC+KFPhUzIBKWBEyBuuD8T4jVh9PmINhK2zG6gfCsVB9W2+vZdi7jYNJw7ItljKUCNtGgqC1ZuJJJGP1nQ5Fo6iYqaIEpcyVMOJmws7GtduhcLj8Ksowm+ALmrEY224mrGycrUaoj/V5MZdQYjr21iZcg32Yj3IFC1Rch4WExdllsKFWv54wQoRVla3jLmy3E+FYX2PV1UwQ4xeruF6M9040YYmKpVjGru8z2Am35iz7gJlMxPRIfVM8HgkbIVawHDcoWKGiElWEmzLxWLZuG/XNl11XMSmChLwwz85/pQFFqBbRNYRlOVjiQx3qFdyo4ibcPAluaXHsSVaoRzhwcybONg3GxqoucdUqFatxC0Fp72ja3dGykcOXJk3a4Uh9u2FzTNdKTHhGSfZjAxoVrFNxGxjFK4JmtL5Xtxhqh6KR+gN6cMBiO0O6rfcIcLfx204zZBA8cd3uJ9yW0es5Smn0YQOaFNyhohlsqDZtwriOJxQ4gXD05qqk6koLZ2ATNivYomKrOLp4kn8YZZwith6OWX4uA9tVtGIHYV5UHzDYjqBud4btfn5iU2KSvTdk9MEVQz60YZeCd6nYjfYsWbPbzWpPzJSZrsggPYO+PT6O/Z0q9qCTg9vLVcnqnwKTSaR7VXThLnaoHbYjrGZzZcZcyYr7TLP0g7BdprpfxT0yT0+vHo5IHugqehxgRvWY3meE/Fxct0seGyp6weAuClsbkwm9R8zhctrlR74QNOCAigEhKA5bO8KWxWoksKIkqiIGk1mj+nBzP5thTDPnLgn5QRUJcMDyzF5OyEwZNCVT/PAgqWIQQ+wonZN0WOJxtYpV0RIK240ys2EV9+I+jkcyHnJgu75ygoZmMxJhrczcmJNEWWCqcb+KB/Ag22MOxaSmEvupANuliL1HxSM4ws6zBMWlE1S1hi3J+8eYLWHwVy8e8aMQ7xNsv5+wNjeMXTmk4MksSE5HpAhP4xkFH1DxQXyIsyU77ivakjZnNvtKad7StHOzFLDM0LySh+Ol4DkVR3GMncDfCSOZeTOswpljMLH6ZHDJNeVM9iW+oikNCR+ewAvSeBwn6Dl7IJc4ZsA9l4QX8WEFH1HxUXwsS0g73UalMOhm2+pM0MkOCM5Gyd1PqHhJipWSMITE9uFlfErBK7IUcb29ftpwtBuJQSPh5yK23Ytf50hvbumQleQ3VJzCb3LFsYwYJ0Z3TqDOVASuormiKWYNcWPiw6t4TcHrKt7AZ6YB9pVsbF+fabJ9gWkKSQZNRazpjIoUzjJ3jxniMpT7IuvFCDs53cJZ0mKcV/FZfI7HBvVI0mjrnbKCTa6Fk2t7Ebb74cMXpCZ+kdB1bYtGLsXOiy8zyja2tLZ0tHjxO1y4djV1NG+ZgYv4ioKvSiX/2qSVe4cen4JGdyLZyzyzOYH8uopvyBpTGLY2c3hk6PdV/AH+UBYsw7J0Afvsygxe8eKPJZi3W1V1gUrLNuNxI6RxcOIRwzYiw4fbO9p27WrZqDleYRoJwbdU/ImsW7wW2sF+w1Lwp4QyR3TYrN/a1nIoaMSlDPjwFr4jVaBTwfcI88ddxxqipuR/b9LSI178OSfC3XUVXvwlAaLjr1V8X4q7j7cJET1oNEUift6Y8Ir6XXxHWoC/V/ED/JAwo2d4l57gPoD1ERp+4c5qzI8SnH9U8U/iRyVstUTj9rCM/bOKt/Ev3FcZMTsx7LRYsyqnrrVF+Ff8m4J/V/Ef+M9pKlAaWKKfA7Wjid26m1B7NXvTUWcD407S/jf+R8FPVPwUlwjVvwAve8rJmA6zI2EYU3rfMWjl6jxpSH6m4ue8gmPG5YaTY0Qon6ZJkI5IlQQsRtKPmdiuUAF7cpx2i271s6k+8iCf+ybyqlREPva71GydM5Ewd5Lft7rjjTNIpWKFZqpUIsHzX0nCEe3XrZ3GIVtoZ6nkpzLpUXlgal64rvDSHI5Suu6INfNUmi+Y94kcdkIyEvHSAu7d4pfBx6CkhSotElAW2CzZYvTQ9SpptITRHU/aU1qVq2X4xCExYZlKFeIQX2/YiIR26pzYfpTQDSqtoEo2Vg9K2hE6K6cg+5pSojcZcwInldBKRo20mwMqVRNvCEt7zUSLHuzfbUQ58s7uTqvMyi2rdAPVya53vTzdqNJNUp8KdatD4oJNtFKlVbKjyddDIfHmLbwk0hrCgSxt0K+2u9njpVtlTU/GZE5eamT74nrSMkJeuk12JrwbMEJi6+1cw2mDs/PIIaJXb9YZSe3hvhjvahOcnMsmf1135ezWM0dw+sbKPXC52tHK1U4vqvZwljQ7W+aS1nDM2JmM9hiJjvQuhxebtrjBxexgrl1Udu/nDtMuXjvbbf7O6B435k5LdhRbfjXGiI7/P9yxMt/YqmkptPPyeuoIHvui0C5eW8Y/bI2xrxLJuG2ExmgIr1zzGrgu42v2FnR94zUxCX67f1lDr6aEMDOiR3tCeoVTjytWEXZcc3HMdBbBaeEqSJ9ZVKx0WpDcMDH1JE/EFbviZBNQwaUwei096i+hX3X1cw2ouGl8dulMr7iRV+N1wYh7aOxrZwFBY1NY8q9s8n60TkzgZeIO07QtO6HHdxh2vxmySgqp20c69SgU5O07ccJWjFsbjg2aA4ZrdPq0apMuE+QtwwsT3eoSpoVu0WOhiGFVtJrmQDKefZc0ibFjOJ4prHdlX5FdEc16JNLORZY7Bd6DNNr9hpbuFjT3lFfrpm6Nw2hpvBaasd5wImqE6rTmfiM4oIVtyyW36rzUT+i3eAMsmyONGwwWIYtmiMm0HoOXWkMjbYjHs8mp0dgPmnMWr+lazBjSwiygV2PLhjWdRQwlzFgfazvAazVpYbaLC2aaK2bwfk3joFua3scLOlNxK7d/KMxuStoigk0KmgkmZ0PMZCQkxJp814R1WNtm9tRp3ACaQxOoV1ga7yjCwRrNZOlG1Bw0tG7X3O46xkLMRybFFTqoUoIswtIr3NzqAJDjpfdeRsKM6MS3r//f4yL3j2mV2XmzYamU9rBXBqX5GVKpi7gf4SkeG/eoFjINS4uZtjYQc1wddkCRLgM1mmVyfKK6gIhdLSFKw6dO2xROMCSdU0AnQGNM2uUgjwXGBZLEttspNA2auzHsFjwxJqUNEtzeR7iOJmJQq5wA/qpSFJYo9IDM5kGV9tIaLz3MZaOe6l1yLz3C7fpE/iFDsM4+eFS4HlOpk97tpccJG6lO65hkN5s2bF22jHOMC7o2bCaZIsG+sjNBzku8o1ztlk0n0dI9M/NTetYWS4loVr85xDaxnxKXLWOTnhSTnlLpTgnLM7wbyZzzpfTBaf7hkNg+K0KeU6mdOkrl/EjdysYkmiO6ZfFGml6Y5r+WKQWfF4pJ9VahF6dhnHIywe1c+qa4Z24KfYywPKdDPW6yxh+cox2FPsnMOaWfQp+a1LpkImW5aWLcyBv8PAAFWCD/B4Goid/y6A7IIYDKz375F9G5l2G2c7/euZcIFzUzx0Z+2oZ8ePi+OHAWFKg+AyVQcwbFgdozmBWo9c9JYd4ZLHqdKYha+LoAhXwNME81ilDD29Rall+HRahnkk20OS2XzrJcpqSFgdNYVJ2C1uCpeRNza06jotxzGoEUao9D8ZyEJ/+WgjkFx1H+BlbW+tekcOs53D6CljycQIHnlEP8JhbMKTiBOSyruNoZGWXDkcJO97M3wCo6ai6iIP+UCJvnUNacw7tHcbcQ7juJZ4W2WwxwpE8mCjrSTiIm5qYQOjHpa78rYldtCuHj0JxPKUSOo8yZ3jnER2EL0aG0xYdPsPdOY5ZMnN+Oy0wmyHvIkZd/yomYePUA+xVYCR9WoYLjeTtHtBVrsB9rMYBbcRANGEQjDuM2HOH7+5niRWzAq2jCCO7ABWzERb5/A5vwTWzB29iKH2MbKdhORdjBu/42msf3BdhNW1hTOWZewhIF1RvoEhbSYrVgfsWiJbyhZ8DQVtrmgqNW/h/n+5zLQZzowFNjmCgE8XUP/47Sdp6RsD7GKBSkbKs9jYcvwut/9CQK/O/lt4pRPA40eFimUnMeT+x9A0+Ve8o9geqa2lE8C5zF8ymcSKNihnitJoWPzykY99ZcRj1wF8/ibvbVPvbNfmzGPc7MZiJfbVJQ9w7W8pWolcc8bOcOngpvldPW0bfYtiK+V3E8PjmKk649i2qcOQYuTkLmCseGav+vlXsohU+n8Funcdp/zkHq6Cg+70DH4WYc8BQuOEBIz7uk2v+lNNtJzK72/3a5x39OvpzDmzzWUFhemMLvnsAiuf+e/49S+OZxlJ7HW3udgbP49gWXYuF5fDc96P8z/1+k8Fej+Btx1d9eyGzY3zUoaQuKy5UR/APxHJfI048Ib+DH8imF/2IyZ2QE7+ThFu8c7wnMFuW1glIikf/tCwF2SsfrY86P4Tq+Bjm8IWgwsBy9XIzCDLxeBt0BdDGFDhNRxBnnCRyFhZc4OT6NJL6MIXwVh/A9DOP7uBc/YkC/jfvwUxxmbfdTId+L8QD58SAtw0NUiYedoN4A3yUs4ngKXAO0bJeCVy9hGV+1S6hScHEfj89LB7uQA/0WtfF1DzrHcJzvFMtZY9lKeU6QxuuazyE4whXzUX7uYnSlWZeCHHT7AoJc4mx4bQruH2f6H+CHLu4fYbRJPd12njx7z1JhayBFyo6aEZpBXHJW80Mp4Qto2FlbRrNTNPc4FlfzY7kEja5zBp2nEVqcj86TP/9K9Wtjrvc7kp/kyv8Uu/5pzvNnHPeUIP8dFLMbFFLX/ISJ00vBu+CTszbXsPWuDxZMMGxpdWCUlgMjVJWH6vGJpRU9x4qOcnE/hvl43pW5u9QnC7PrnCqmy3f8WlNdk6LaFNWn7X59io+OMRs3BS7bYjZETCmspjMITKU9wrTc07i0a9wSNI/rTrfEYIRuzkNnjTxOYp7pkA3wPcIFIlqaJ+2UO3fNDYpXakyKVk9VuW+8TLDyrgyGes7g8FSuLdyn3CXPDm2lox8oLaO1ZdRQRuvO0frPYOVUrqXIp7sdX+6j/XwfRCndwxSGc+1zrmHnOkBRprUpyT95P+Rc73VGD9P9/JP3h5zre1zaIy7te53r+9zRJ9zRp533D9CH6CgdY903s03L6Xni1ZdOYD59uFD+zG2jj2wop4/iRfp4ofwz9TJ9gr+/RC/TKyj/X1BLAwQUAAAICAAAAEEAY6cnvggXAAAuPQAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QYXNzd29yZHMuY2xhc3PNWgl8VNXV/5+XybzJ5JEMCUEGFYJEzEoAWSShSAhbIAQkEIy4PWZewpDJzDgLS6utS1urrW1daoXa1ra2qLUtIIQkqLUb2rrV7qtt7b7vrVoh3zlv3mSSyUxmQNvf94PM3Pfeveece5b/Oee++dqpwccBLFI8TijIU2HTkA87wbVT36XX+/VAd/2G7TsNT5RgX+IL+KJLCXmVVR0qHISJ5qRY1OevX6NHdqzXQ06oyCtAITQVEzQUoZhwntfYVe8JdRuB+lA4uMsX8QUD9T2+gLd+ox6J7A6GvRFCgScY6PKFew0vobg1SZdpNgq9iRpKUErI1729vgBhVmsw3F2vh3TPDqO+R+/q0es9fp8RiEbqzRn1TfJpLi3TMBlnsfz+YLcvwLxmtGaUqNWcYi5za5gq4tt364Go4ZVb52g4F9PkVtgXNcKE8rSUwrFA/VZzhkmoXMMMnMerwkYoGI6Ot2qTOcNcVaHhfMwSqQ1v9/i8Ws0ZjYWoRJWKag01qCVU5KIgwjleI+IJ+7YbWyJGuN0T1nubw4aX5/l0P+tqZWVVNk2vGIfAJiMS80cbnZiNehVzNMzFPELT66bITqj7/YQL0ooX7O1l1ayTi1WxaCxssADzsUDFQg2LcBFhZg5rmEW3wYwmMYvUYGhU0UCYMMpNnWy0JRreBI4QZ6/h2aEHfJFeVmF5ZYo/V6Vcl3AELtPQhOVsbt3jMULMds54q7piAU9UzL/c1xwMRGK9pvkXY4WGlVhFULuC4ZW8Ow6+yizLJJTXjArlzWHDaDeiTqxGXiHWoVXFeg1t2DBqx+2iG4c4uR4NsntOrhwpYIt1n6W6BJtUtGvYjC2EkrFTWNodeqTN2BM1keUyWbFVw6ViJ1uAb6u4bBQetUfDvkC3qPtyDVfgSgaFiDgJoaGyNXUaqy1d2ESietSoF/+qMB2MHeRq6Cq2a/CAIWhmZsxiqh5fyAwOR8gCMJN1TnyqxkroRBe6VezQ4MNOwvQs4MRs2W09PWw+QmuObNPpJY0gfvSqCEiQBAnTxscbwuKc1b0zGAsHdH99UyjEge5lgLsGYRUR2XI0g7ZT1rDvpJO4E7s07MYejhzjmphplbLKsfEqbrUOb9bwFpmap3u9Kq4jTEkytgBgk9EVi+h+Caa3iR6u51STjl46SLgxg87i1mgPGZxkb8DbNbwD72Tf7g4aLO3M8Swoa1h2Fe8al7QYugA341aJh3dLcszJKUQlt2l4rwSm6ous7A1F90pYvV/D7bjDTFi9wV0MhDNGgggHfmMqNHWI69yl4QO4m5cx+JjI6R65rDno9xsm+pjTV+MeqTTuFkXv1/Ah3MsLe4y9JqxMHIUlwlBE/YiGj+I+LhXCRlT3BZoE/zOyYJ19fEyBYqLa/fikik9pOIAHxvHxTVautkf03pDfSEFxESlVRCc+hnuE/Kc1PIzPEIrYRw3viBpnNERuCImkup/hn/A5gf+DhFB6bxhdLTVmtkY646RLAMPw78RhPKLiiIaj6BuFzwn5WOG+ro1hI8IJOEUNY8lVdYil+jUMWJYSB2JLiVsd1/Co6FwNB8UTvSVccT6u4fN4giOSdU7oeZ27j293/JKsoinuIWKpL2r4Er7MEhkB9lmPkYS0JPXcqFV1lCAPJzQ8iac4tKNGhHW1IqftpLUP69vr87CWTM//moan8QwDf1yfLV0pIZlmmQTAc2PSulmmPCsV+gv4hopvaviW4G9FLnAh2VjvNQRyv6Phu/ge622X7o8ZG7qyY+QwXv8AP1TxI8H9H48LaWsjwYCUd9tyoiso8hMNP8XP2JVCMd7SRWkEygnGHfg5ARIWv9TwK4HGAl/Ecn+5y1Xkb3m/mdxi86iYd+L3+IOKP2r4k2SSEdaIc2NQKApz3vKFjbZgoC3m95fAhr+IG/2VsCy9/4xoFLL4jlQWf9fwD/yTS9IIT/JvDYZ7mOmdaTL3mRYSGWUcrYrGbP4qwv5bw8t4hQu63XE5O8+4vMnGTSLgPxpeE/cvGK7WnTiFIZWgEZFCqMvSp5jM1ycWs327wsHkdRtHC6E5bZF0WoQFA8imUb4kSSXYxd5OqkYO8XaNM+2G8AqjS+euSOY5NSqUGsfBDbWkyQjvlCZoVCQ71RIF6yqf3ygkF01UqYQJU2kC+gO+YH0XP2SAinL70JhG+m3pNjR2caOTymiySmdpNIXcGerauCXXB2OSWwqkrY4agSYen1WZjmTVWq4c6WyNzqFzJTcb8cmuERK1BgVnaDqVqzRDo/NoJsfY6MfMyc9fHQJeZs+xVqXzea9ZjJKmG90S4nviWypdQJiXi1WTi1s46ThpFlVxIUTVhAsrT9MtWriQogqqlfV1hG3pgvr0RUrXK3DBdj/VazSH5rITRcOxSJQbcY/Z+ZSlc3CO5kK6kKOZ5guKZ4rP0WsctJAwWw8EozuMcHko6C3nxrBcL/ezj4TLdxlhcZnyYFe5Lxopbzc8XAfOFsEu0mgxNcjZ0G7dF82ZX4fE0RKpda8vYQ0u1ehiWsae16v3GFzQMFBs9UV3SGkT1QMC1bPShvLYJEfLqVmlFRqtpFXjlJjNbMZudkA7b4R3SFg1vtzDOWt8go0O4n5eCxi7yxPR7qC1HN+MFKzMkfdF0laN1lObdbDGyrs0J+WdgVhiqY0aXSIuVNCr743flkht53KCNhNKK9dWpUaySh2s+HGPa1bukRMT5iYcLtWoky7jWqVL93HpWj3+boaXmgWcnS7X6AqSAwWdm869BN/pFqRSgeZckMb76IqVXp90D366WiOdtrNDxEJe0yGWZuhucqIoO1LJq5FBXKA5zR01RVoEaCsq0xYOm4P8dJV1xW2Jg3Zo5KOdrE2ufjjU23IsaLPUzJu44uECmQPFT70qBTQKUmicQNlqnbbaPVbE7Ew9G8u+m1xlSu3qCnCKwhpFiNU2ob15U9P6q9rXNF01bwFDVf1p4rXQ2qXR7hRaC+bOK6S99GaV3iKp+NpEvjJlaPVJJ7HwdKrZ4XWNTBatXNPQ2zS6nm5grr2ji5PRZ5tWfBTQTfR2ld6h0Tvp5nFK3XgNWrEhFuVoZGLqipWtKzevXEHIVrcm1pisbtHoVuGjNq9palu9ckUJCmhpCZy0VKX3EhpOPyuvMPyGGN1B72enuVJmNHDbQndodCfdxdgYNkJ+3WOs8oUjqa1C5nSRDuhvo7sl+X7Q7PXOLPkm3UOy+XLaJwT3E/SclXiGeM3wUEheyYEf1ugj9FFWldnOcaKbMgofRgCP+OnHNPo4fUKiMRjaK71fZaYzmDHuiEr6pEafogMEt+7nsEv/zmFTZerKrAVzUyZqiRcQ9CA9pNKnZacPM7C+PnKpJ1TxQ3yNPquhiT5HuHgcfMrlKN9Jh+iwSo9odESidsnph4C5AV3oMnjH+LnYuU+jY9IaFCZag3WGnPfRgEaDct6XF5HzsUJ6VKPH6HFuIaySi01Sn+0EMOXaid/QExp9gb7IgR2HbW+WNyHWMR99WaOvyOGRXfd65eSInqSnVPqqRl+jp7NbLp3R4q+TQnFtFHtGVbu8t5LKMZ5aggmCQUX0nBQEz3Pzkj5jDqcXUe8LGn2Dvikcgr2hWNRo6WraHj80a84I3xnIpTmXkE7h29yw0ncIc7O/lEvBFjmczOO6q93XHdDjb7eaR9tiyWmfCDQubSQsyE5lzB1ZN5C12Ym/wM36qjY10rK8kM12opLtJWsVl6O25qDXkNfUvoDRFuvdboQ369vljPiP/51NnZFp/heKcBh7OFp80lE7h0vpiEovcS2fpsgmGKmwmdFfEpCw5DQdfanpXU9VZmfz+oCE2fxvtjKhPap7epi+5WNrKlOppomvqhzmmMfznAk8PiFbMub1Rkey4R2fF098LJeJ/49MMlowlf6QcFhfsL5lw7DDqvQnbkuSK7ihMMLhWChqeEfM+QthanLOphgL1muMeP63DC84Uxo2wi1vjBZft9OJRfPN+izFsm+Y2ZLlSW5Gy+HnGiOXdQR9Xit8ivx673avXmFup+IiwjVZarM3en+izGJLiPjrm4pFhKasmSIL1RZuYyyqXLVVLBx9uSB5jnMa+8zlzb1sp2R4OxZ8VMxPd/PCdDfnpUiW/f1lru8XRLJSi1/y5zcVcwne9Kp4I6EnA/M55vv9TL3k8I45fbaznqUjFSwuGt7UbJlHcC0PBqORaFgPrTeiO4LeSLFdKXAqTqVQVTRNmaAUEc5LcvEFdgV7jPpWUxxeoXfpnmgwvJcr/96RV8+MFM1aFGewRg94/UakojUY7Iml1VeGhZv3howzexhnOf7aqrFPm3W/v50LmkaX4ko5+c18TtLB+ivhTkcp1RRSFJdSRthyBg18dq9wKWdl+EFKR7GquEWGqRoNKXAp5xBqMvf8Y5zdBTtTmC4UyjU6hTtc2MM3ZsqNCo1O0lwXzS3OVy5w4n6lUlOq5NzV6Tf0XUZkQ8gIsApqnEqtUqcqszW6WKknVIzRblwP8cPwVQm3uee/7zZp3jSleWOb6gIOhbdYVFtu/s6zfLcvuqOcXMqF6X8XliPasUoXiEoXavQfes2lXJTBnC2szwaZ2KjRq/SKi/9jKS++WO4t0+gfWOpQlnMqIEu8eC7wOpQVHN/+YMQw32pYT5nYKlm4WqOX6RW+apGrtRr9i/7tUloJ7W+Mt47KUw6ljbtu87SMXLieuV4iXDdpSp5icyk2TjEtgYARbvazG8oxUb5JTVW2Es7P6WcSTD4xsEnJoyrbxjlfHH0yS1CTI+voS1WuYtY5OaOq6KNKuXRTWbz4ZMxBIRQAKkrkZ8c8KpHfEJvfU1EMou/xWKHv8/W5mGben4HzzO/zMcv8Lhox7weYxN/59EMe/4hHPuQxbWBu9TFQ9XGoncdQcBTO6pqjcFXXHsWk6rqjmFLtth3F2dXu/KOYXu22H8XMQ7yI6Mf8OQsF/DkbNtQyo3pmMAduzGVh5qECF6Ia8/nOAkuAF3nZT+hh5JnsZ4P4HzC5+ghcA7iA0Ie6Plz4BBb3o/HgMA+7OWsx/ZQ/bXzvZxa1n8Mpv3O1NrOQVSXKmmzto7W6ZhAXAwNoVlCTpFbEmwavc/DKSVhu0foFfz6KByxa37MU4z+O1UyrZX3NANYS2uoGsJGwD1t4wKn2CXQ22Fg7fdjWkO/OP4Fa3skkNw/7cVUfDL6aKU97jiDUh9h+aLVu2wD2Kth6AEUN9uTV0AO1B3mXNejE5biWpfixqZ9C/lzNkq7BTLTw03W4CK3YiPU8byPPbMOV2IBuXIKd2ES/5NnTkH8SxSrWqbjkJFpUdKp4YbmKa1+B81WmG9/tr1hTV/BaMne73tJcJcs7hXf6VoV3dkM/btoHlQ6gdOTtm4/gloMmjaRlOkzOKpSzNjAz1vOv6TdxE/PqfBYfNC2hSOu7La7QBptowFTpChlZOs1nX2OdnkBxrTs/oa9yEUMuR4in1Q0/H+qvHcB7hNKEOmtgOzTWsYQjOxezqBMe7xMT8aM7Ra7aY/hgg91tF5r7iB3nw0z4OD7WyZOmu+19+MQxPNigylUfHqp2qzzVNojPgskf4rE6gGO8otZtjw9kYnVtHwareRuDeEzmfaG2ehBfEa/8qsyoNYU4NKzQDpTx52Wss21wsYFns5ma2VBX4yp4+HMXdNyK7bidr+6BF/fBwEPoYnLdeBo78DOO6d+zM/wDPVSAXpqMAJ2LoGmgs5F/ClNM1xDveA3V7B2v4hx2i5IxsfVb/nuMHrfi4XdsXUc8Hp5l8z0/1nztY83XYGcV5z8GpTPPbeeAaO+0sWqO4OumCfvx7fZ+fH8AL+aJdV0NKs8uecm6HnqwTuJhNrayMkbHQ4QliTLuxPh6NxZjD3v/bp73Fp65l1X2ZlbFtayC68xNz4HtJFwqFvOOhziGVBWF5v4Xx+/FAwRkRoiWjJDfcUS8TPOt/d/C+7fx9yWW7dvYZX6xD1US7jXVNbzZWr7z6yfwG5nQ2Y/fbR3En8XefzuAaTIrPin16b8eHrb8ZI4U4Abe3I0MpDdhAd7OIX6juQknlNfkF1+HLyPTUHZe83v6I38O4o54pNkWsoiM7kpjwkQWDDbYEoN8y2h28U8xGu2XkWU0lf1ZjOZwO47g1X6cbCiodav9lDdA9jyesc5dMEAFCvZDtR2ALW+hkyeSlvcYOvupuJ8mLSp0O9jKDRNMDHS4JzAANhSZEMiEexqK3cVHaOoJlE0uNEd9NO2uexPEXO4ivmmi5MKJx6miU6T4+nGa1ekumOjCMap0TzhGNQ0lZRP3YZYZj2ofzd6PyW5h4ZTYY6fi5fsSJEvLnPtRUVa6H0USqhP6aN4+toM52V2U8Lv2Mtc+nFU2cT9K4lRLaUEfLTqABossNXKc1rnVMuc+lJm6GaQ3Ae6SfmpiEC+l1aXUIlfr4iTdtiT5Mtd+zBTaxQmJN+xDCecHdXJhP21K+n5h/Lm7sI+2Hji1neOHgYW2gY1lKjAOSAxBdBVfn103SB6gepC62YmoJ25WVXRgxmK1jCyzOsxtOFgqh4WcnYkQ+0Yq6UPs8z46SI9w/JjftMVyzjs4lwPvYue8BRMZgKbi3ZyJ3oNluA1r8V4Gnfdz3N3O7nsHX93JMtzFtvgAvoi78SLTL8B+moYPUT3upcX4MK3BR2kz7qOt+Dhdjk9QAPfTXr5+Gz5F78YBOoiHWIoH6CgepCfwafoSHqbncZB+gkNKNQ4rDXhEAoOaUDbE9U5KUFuhDZxCczy+VZxaRkOcPovTzhyeRDZzyP+vAZZxO7OeSKVDecvoNUwm15QhLqtKcyZhriUo5ozOIQ7j016bF1+r0vL8GUNcuhRmIQAsV+nPQ9Ay6oQh7iRjCf2Vr17FnDHA/3d2gtsTqMJPNRYbeOkwXXOYYv20Z4CuG1EIPZMohE5JLuijtzbkW/jTYK9J9cubR/ml2yFwwyDjGAkyNhNk9g096y44gVJ3AcebJBMOazuneE6yjuO0nEHhSRQcphsPwH6Y3sXJlb0G8vUe4DjdxuhRSu8reamPbnfbjtEHjtE9CaePSfy47YP0oREBxPfnJnPwUsZf4BiXXP1cvg5wETvIijvOJdejuI6z+DvxODv5F3AUX2aRH8cJzudf5c8X8STn36dMxH4A6mvibJxzauAYYQq21SnTXHFrnMTauPGGuFR3ZppnJSlb3BkcuJX/D7Gdsi3IH7lApZteRu0Qtw95w8tMC4+xv3SJVuLbwoWwJL46qaRqBuheQj/dN0D3M9bSA+ut1NJWU1c7SJ+xau26ZK0dT2pP8+czPH6Wq9PnWB/PW6z+6XJKJ2lVodJD2MxuoLamro8OWnA1P265ZMcRrzmf47Xck1prp1qdhGJ7OGXeCZ73ag7zDrkU6ayteVfztkXyRW5bTV1cEJp+lKbW1iVA1G1L1PRlbptg7PCTowglfSnebHyGPeqz3KB8zvSNPNBC5naS5lrcmqz6WwqF6TVmkjDzFOv7aDLhJkuFuMS9JrF8KOcsIyZ3imM2brPpzEG4qtU1tX3Un6q5nqTJedmQAkuKGqYley6t4Q1xOUPH++jzA/QlZazyd7iccmBlLQxbympibidGw8McCx5oFvdJNYP0DDBIz7Kf0NetcO+jbyUK+GdT1XYx+8sy/tdk7rRQiiCniVoLmH+eYrP4l7PyRCqHlOrH6LupjeMy5Ckin6LYFdVMY8WKg+8VKxOVSeZosjJFOdscnatM4z8ZzVDOU863RrN4VA1S5pjX85T5/CejRcpiZYk5epOylP9kTpP52Ww9X2k9L1bWKOvMJ+vN6w3KRqVd2czSzGMpX8DNyha4lQ7yK5faC+iv8Cud9gLlMr6+nK9vwv3KFcvcypXK1cp2uP8PUEsDBBQAAAgIAAAAQQC/xtp5hQcAAHIPAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1ByaW5jaXBhbHMuY2xhc3OdV4l7E8cV/42vldcbjBVCEgeIIARky2gpgXCYkMgqBBHZpIjLcdt0WI3lxatdZXdl7PRIz6R3m7ZpSe+b3nXSVBg7DfSkTf8lvn59s7uWbCNjWvyh2Zl9897v3W/f/c/8OwD2498qWtCqoE1DOzoY1l/kU1y3uF3ST164KAyfoeOwaZv+EYbWZN9ZFTF0KlA1dEFj2FkUU7pRKQlbr7jOlOmZjq17PveFfsYT7vZcUdi+6c8wtI2blmDYkOzLN0QUfNe0S4Mq1qFbwXoNPYgzbF+daUEYrvCPBazaXMGLDDuStzNsIqOTgG/QcB82MsQucu6FTOLNKR/Q8KCk1Mq8UqHDU1VLeCoewiYFmzVswcMMjzSDOWnaRf1Z4mOYFW55DIpXjex4oAnQu4Iew1bCXCV72rwsJIpHNGyXEDqcik9S4+TKHRp2SuPdX+aTIuvYBvfPmf4EPZHlbN9T0Ee2Cnh7wqi65BT9aWELl1uFaH902hABPwUphnsDWtPRcyeXvNjFsK0BMGdZosStjFuqlsnRS+h0Eua4JZ1XuDEh9Ek+Psl1wymXyUbPyE2dNob3MOwxhOub4yahFgl/gvsJz7PSlUU7piM3pF3ph0SZ+8ZEDI8RlhOZTCFhOPa4Waq6XPJLXCK1EzyxaC8F+xgeaPgqAnFKjFc9bsXBsF+a7mEVe3FQZsEhhvuaxdTZThzGEwqOaHhSxsYdwjSI/YLh8jKFUIV73iXHLcqAkywyGoaQJeeZ3gmKQ7L0EmFDjmMJbg9KwqMajklBbaHbjyOn4ISGZ5BflqchPuInXqgGIbcMfZjFg33PxTBCUbQIJk5pv1/B+xj6V3NTaFW9wD0rGzx6MRRIskcHaZlB6ZBCwRmGXWtw8WcqwtOfjaSrOI2DXTiPUQXPaRjD+xnuCTBXfdPSh3mFocUZZ9jXRJUmyuWX3aV68kE8r+BDGjguMAyshq2eCNIPpKMvpilPeyyHF7OWSQFdP3syuUJEX/5/YRogKmoQIJ02LAvXoza5T5DX4smlauRNzx/swgRMBRc1TMJiWLf8NRXkkvClu3N9t9tEgc2gy+PpBiRe9Sd0yymZtp6pVLIrccyoKKOi4QW4DCoxPxlkKIHrSa60sfSeL4FVV5Tg5T5ZeqRiAK2y30xrmJHdI+Y7YfAq+DDDpsWCMzTji4zr8pmcXan6RCF4uRMfxccUvKTh4/gEw9aA1iZiY4K7nvApC7hd5G4xG+4Jc+xM4flMIZvLMfTmb6OP6AZlXn1Kw6fxGbpBKkvhdHlLcvUrfWNDKl7EK7JYfJahPTk21Hc2hs/T4/n0vt0HVXwRX1LwZQ1fwVcZHl1edGWl07ONcneMG77jUofsIum5oFob1JgGV29ra7EalAC+puHr+AYVl1JQ5H2xhI5KXsRdlveGkdcUQFH1zcUGsJzoPOm9hFDFZbyu4NsavoPvkrg1k4XKvV7wrHrnpBCrCIrCznHXKQfdl2G4qUn+T9ZkpNfwfQ0/wA+paZLpC2GfJkV210mpOkaBvzKJpolMX0ZLDH+Mnyj4qYafyeDecXfXaEIg4SNBhb+MK/IydfG2rFMkN3XnTVuMVMsXhHuaX5DzyhPJ/F2OXM0mCaqylCfGJJkg4Kfgt4uNPiCrN2WGQ2sKCvpbMykKZinlGsenqgSoLJYwV+vP5Fa14FRdQ4TzWHdjdkpLDtRvqCX6nu/yyrDwJ5yi192BmoqrmFNwTXbueWrFDWGmPeVMighKOAfVM+zy0gCKCEOmx6l4UIxtzzvOZLXSZCxb7eJp6mtNyMfuXBAjFlluWQWT0iqGt6l/S6seYjG8w2i2S0xwL2E7CZZOZB3XJQ40F4lEOACnY7jB8HidKJiCLIqVxLjjBnRy+lnlLo0kOZtqQtaibixoMPwrlbs7+5pKY2OSbw8cr+DmYmlby5wK/kUS7kxK6ofE2E3zbQvkv3Za6aOEJrRf0G4zrUye9l8Fe4MeGH5Jvx3B4Uaa2cfwq4j0bbTRH3C8vwZlDvfk+9/CvTexLkXr/XPovYLOVDwxh23zeBSYHQ5fx+K7r6A9vmdkAXtH5c1d83gcFGgHrhO3GJHuQDJa+6N1IFrTBFWi2UZ70KdDDJvo/CF6s1nOlvQ+gcewlfhtw6+Johftt9Cr4PjR8P9vbkGj3wzt6O4Ifhdp8ipJbqU1QxAHI02euon21GyoAG3fW8PTr0NNxYdpP3sFbcMBfqKXL+dxMlKhhT6udiJFkMN1EXIvmRCBYn30JkVP6YBqAHoAdR3abqGHgG0cUvB7QJWfHhG8agRvf/zUAk6PkmfOzuHcHD5Qg9F6DaUW3EC5Bid1DV4LhgduomsBA6NXMXV9oIZLs3Q1BLEFCv3uxXrswway0ib6NE3gANnvIPbgUAAkBnYLexS6ocoPMFolhHORr1MLeHG0/018pIZPXsXLw/HPzeELJOTVG3htJDWHb+2q4Xs1/KiGn8/WgyfU/Qi6aaLvwVMkNkNOGiL3ZvBGEFwtZI9+0vHNAOof8BatG2j/R+KwEPz+Kfi9jj8H/FoJ5l/wNwqBw7T+ndZ/4J94Fw/+F1BLAwQUAAAICAAAAEEAtLhPCF4PAABMKgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9RdW90YXMuY2xhc3O9WglcW/d9//5A8HT8OSyfShyb2MQWAizbiR0bHCcYQYzN4RgMsZ0mfogHyAg9WXpyTJqeSXO4V46mi9M0bXo5vUMaY46u67ot2bLuapbd647uSnd097o1Mf39nx4gCSEEbvcBnv7vf/zu8y9euzL5LQA306gTBShUYBMoQjGh/LR6VvWH1ciAv6P3tBY0CMX7QpGQsZ9Q6K3qdsAOhwKngAuCsLFPO+sPRge0iD8a08+G4iE94h8KRfr8dyR0Q40TXNFYKBIMRdVwRz9hU6sJP2GEwv7+RCRoyP3HImpspCOqxVRDj9VLDKUCZSgnFKl9w6EIYUurHhvwq1E1OKj5h9T+IdUfDIe0iBH3mzv8DfJpHnULrMQqpvpeNWJofYSyFJRtatTctEZgLdbJTbGQocUIFa3ZGIklIv4ec0e9gmsIK+YgHVTjgwzNCY+U3nUE/3wK9eFhBnJGCsLfaJJrCqUpYoSMETs2EmyJuBZzMkHXC2zCZp6IaSrT3OLNj+HWOW11GizngfqqDG7drOUbBLZgK3OrBoNalDW63ZuxqyqbWg6EGvVIPDHM3LtQBZ+CaoEa1BJK0k4TlH491sSksn69i0Cq6lbgT5NkV0zTTEluk5LcOU/KnZrhxA4UurALuxXcLLAHe9No4B0Eu1STNCDCGm8qPy3WPDNRj30KbhHYj1sJ7vlbmJNBNd6unTNMYz8hTzQIHEAjayZiTq+agZ3iImwcTWmek9SFFNrtAgfRwtAGJI1bvPPPZgV3mLAhm0HGDdXQ/J1RLejEIbQJtKODSRvQNfa0zd6sRjx3pl5yVIU7BI6ik1Cgs0Ou8GZajIJjObEfY5N1oAs9AneajmYaeNyFEzip4C6Bd0iGKxbzc+nc0Wh4xIkA7hE4BZVBaWcSaphZWZ1NUCekBQQF+uTWQrWvTzpOv8CAZMaunQvFDUvqIYHTGCIIlnpHLKD1q4kwi39PFqh5KmSYsHKOo4ZYTB1pZXxOhKXRsgusSTFHU/uH9FBEi9nBjBbUVDihw5AhNkG4NpWMxkE11slsa5Ggxs7hBuFe6a7nCHem+pLEVp+hqdbsOBf1Ziny+wTeifvZ4DlWa+dkaLZ5W6pa5NK7Bd6D9xIc8URv3IQrFdJSNT/YSAW8X+ABPCh1Z4Y1Qo93/sZscWqJ8dJE9pDAw3iE4FTDpssyY4TnsgXL3LAWFmRuueaNp2GWPqb7PD6o4EMCH8ZHCDcuAwabux5lt1iX5qyNejismcrl0PYYHlfwhMCTMrStyrZJ6jreNBw1Rlx4CkEFHyeUphuYXHjcgQt4RsEnBJ7FJzlmLZQYj2pRPWZUdiQMZkBj6IGm1qaupgAhexyaf6ZeovqUwKclHqXxYEP77U0BBZ9ZIPxIAOwukQFNWunnBD6PL/C5s2o4oUkDXiy6Wpbn5oLnBYEv4kuEtcPqkMZ+EVSNnpAxKD3E4LIhngEsPbemAyvEC048j69K5/4aQc2b+Xy8JAtD3TLAvSgwKgNcYTRhSL/4hsDLuCRDatgsZ+7Mt35YpOrJLBO6nbiMcQUTApOY4oiatzE3hyRljfpwVI/wHMdmvT/pjF0jUbae9qzyXi74emnJvyjz3LcIlQvbxVxodeLb+GUF3xH4FfzqUqq5JGZOQEE9YqihSNys3rJ66ZL5YTZewasKfl3gN/Aac5KPUtn9+7R4MBbq1VIAMlmRJcRJC382itMwBrJgOqrFOd2yRL+L31Lw2wK/g98l7F02JJncpaWEZJGz1buwFA/Ll+aEkYhpjP17eF3B78v6i6u3zXmcseMPCORz4o/wxwr+ROBP8Wec+bKpkgkRcTbRsGboEbME3rWU2mLWoZxYj+/LyPEXXI/OK8q5GrDhrwT+Gj+QKU9WSw3xFuk8ld6sOb5L59Vm641jUxH+VuDv8Pec3ONahPuKI3nGhapFAkPlUVmymG7zJn6o4B8F/gn/nCNu91h9VnHQDOCE05ncLs5PvjSlioZbA5ZDMX4ka6p/zaipMtBmllhLqqncUPAjmer/Q6rzPwmHrqoqSY0aHHT/G/+j4Mcy4/3vTHYfVo1BJmAgoAVDw2qY4PEGLCIzlurl+Z8IvIW32cpkRRftiqmhMDN3QovpqXVFtpPT3OYTccNl6EfCHOA6rZIwvROyQjYnJyoUZJMlumsmIh7WRhQqJuxeRulT2RF1UhHZWarkkO6fM0kG9ERvWNbRTnKRUKhEUCmVpfVmyS1MXZ856JbVg9ntBTiR0gpBblrJiTQqWZV1byBr1rfTai4haE1GU5Gj3M1SPOu0jrsZ8hB2LtwSLGSQzCHusdN62ZlyznPDQRskSRtN01tabZGLyDfpekGbaLPs8sOqYWgsletz3R+YbsSJi24QtIW2cotpFiXpuejIElJkenzKhDWTbaiKfApVC6qR7WAWU8sHDAcos5yMu+GkbdzKkp+wLa/bktkwJUW2Q9BOupFVc1qXVnRLPsFuFsD8JHGednGXRbu5e8iR/hZunNbTHkF7pVwUXouFJH8uvOCGoH2SyVsIG7NnlFmipGPfKug2aiCUMUIuPLWW/obeuFnMNS6Y/XLzmLqfG87O0EBElamYIaYLYV8W+819RVG/nyHuXvS6MQtgefC+JV3A5dRr+u3mYhV3VTdbTaPep8mLS3b09sRwrxbrUs2Y9Z1lUbUs2S1PcPlw52w6J28hZRWl0OGZexUTzuwK4dnMe6lsXGRsuLpbgAURpGaW/eYPm2pM4+wWDEmtpBVusuCQXJZ0GmpwiMFaqtuSsSmr+OTB0Z/V1e//mzwIb/xc2s187XbuXmBfRhpagghSLmySOpa6+OHV3izlKcOrPfQzuKViPwyrw719auXc1VolJ5y7l1sw51enZUW7i1CaOlt5E6F5eQE5M5dmQuYcPTSPw+XIL7+ulIOFhX42flTuNLPN8m56r/biUypghUXRzAV65Q7C0eXLZAmItpvfWSwWx1hozk49EQtqzWa4dSULtm1yE1f2B3Td4J5GjbZpxqDeFy8rJs1J/TSg0KCgEJ0mbJpDEYqc1Yc0f6tJCZ9Q+9UgJ7MRBjuc+vbdVLqsQ0kEB9VIX1iLV7bq+lAimtvM0w7Ke67lLSZR5j5bNX+1UQ2HOzmu1pdTOKNzWviCopvlF5GdkC7oHXR3OZ0xq7urVj+DjUuwhqCTdBe/nXXSvXROoRHZtNxHqJxHf1KeydvZ5hnFPP3zV4y1/WTu2+RMIdvpfi4Lkt+F1VWQnd7Nxpm87aiYnS2n9y7w5VZLmYPe78JT9ICgB+kD8sYmdF+yMW0pp4c5Ts6LEXLhUUJFrvZEvrOwPyhF/yFBPXQnv31Evn1UUDcdKycHTzwhJ54U1EXH7PQU+wJVUIWhV8jG0k6/QLyanKBytPD+Z+T+Twg6TifK6ZOEu5ZgIEuOmXb6FLdlsiytI8b9vMT9GUH30KlyOkUQLZGIbOXUeFzjgvILOS6hkhfw3ARZV/AKfTHH9xvpt0p8anZU0BFV6KuEG/KyRIW+zjTl3soMJjdjO+woAGCDW/4LBI/c8v8ZQHSAxwXUCNm6idn3AL+vxToel/FfETXxXDOPmhlKEX9e47sM8tVeguKrvoQSX80lrPB5bJewepRXiW6Xe1DMz82MsxIO3IBSbGGcW+GB18JykJ8D6EShCXs/w5Y0bpiC5/hlXNvqexkl7g3jqKieZBCYgLcA1S/Owi9FIT9rmLNarMdOajH5IzpkQW/ljW3UnoRecC/vY77pSWqbwjaGv719Cjv488Y6W/UEuBaoK/IUTaCOcIH65Og2wrcRqCtmMlZ4iifQXMDvh8bRultZrVyAYxxHLmJV2mrXy+ius/OUIqeOF5gAHJ5ij2MMd1+AQhdZTPKAY+ZAndNjf2X6UY/zFbg8Tj7+6vT9Hptc7y3AMyi+OD1c8yrsvjFobTUeiXMCg4V8sqrONYUw0x+pE1PQj7vPXEa8rkRSts7j8giP3VMyibOW2C6ixb3B4/A4yuvGMGI7NYZ3jeN9daWeUt5bmgJVHhvHB+rKPGVjeHQCHyWmooTBlU3gYwXo8YgJsOdeYMquvG6K4SU8fRHFL+G5utJaT/EUnj/OQBnGZycZK6zRl3kkLuMrE/h6IXouXnla6pb/VteO46VRU11Spf1sHMBuNoOb4cQeNpe92IE6BFCPXuxDjI3kMdyKUdyGSTTgNRzA62jE93nHD9CEH+N2Ag5SCVpoKw7RfrTSYbTRSbTTA+igh3CEnsAd1GHiKp3GtShWYFewS0GV+cuDeuBt3KggQEd46m1sNBcCbQq63sJKfpbar+AWc/IpBfpP0CScBxRcmGZbLMqAxgaXaZZH2BA3sVskjX6P/D8p/lxfPY6xcXxzHL/U5quZwK8VYAy/OYbfY53MmbzTdJBj7Krd8+DewXAfwIM8I+GG2E3l3mumsP64r9r9xqwB2hjTH17Gn784K/VisNBw0pTKDhRMs+8XMMP8i0I7GCx4OC23W7O22Vn5ZpdfElrsbGOSJDvu6ppJ/CXgm8TfgDn5h57RDCZOYQW0eUwcZWgP4xEr2nTzmow2O2cs3VZT7bHVTuJfZqJBjfn6b9brFM4f5yh0Gf8+JzL5ZYcUhwOnOZ5FOf4kLFydcMpbWUtgm63o49oyjv8aw/+N4cockKSERsqdMpdZB+5i0iRxfl/tBBUUsEvYRqunqOh4LV0mJektNbUe2xg5x6l8klaxHGhtz5yxJyk7w8qMsR3GWXaGqYJCkIsxdc9iekX+Dx1/djAmM2yQi2OVzVM0RtfMYWW+U9AWvQrHSrr2IkeVoiQFc5Rcl0nJGpORIY7/YY76w/AignboJjUtKHwLaxVyTeM66SyW1Uvdk4t/pVHopn0oWZcLrTcEmCcuFCzV7rXs3uOrHqeKCapkeydvG5sN1QLjtD0zzqt8oJfHwTmbYYBcKlhC2mLpr9RXPUY3WeH1e5kqDPIZLhStM15LheU+ll51Dce9pPxGM0418SmuWq1TjzE9UnO7GNHN7g0WqkC7r5YDtfsN9rDaSaoDJokjyQTtN+NqdU0y9GWqfxsnWD8/t+Mm7JjzQA9spizXJ2MPiD+lB6bPFiQ/mTouWyzqKlgKkma7lUUzJeBnT1VNInopyJ9RlFAfzw3RMEWtUYxHCT71TvP5LnP2PfQ+esgcPULn+S+588P0mDV6nEdy98fM58fN2afpAj1rvj9nvX+aPkufY6ybmPkL9Hm6eJuHXsCb9KViBxXhPH0ZDvoKfY1ehOenUEsDBBQAAAgIAAAAQQAxgjdaFRgAACk9AAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1JlcGxpY2FzLmNsYXNzvVsJfFTV1f+fm+XNTB5kGBYZRRw1QjJJCCCyJIqETQIhIMEgcWPIvCQDyUycmYCxtu77rrhA3duKtVqVkpAEa1eta1e7WmtXu7d2txblO+fOmyyTmWSwv34/YOa9++4959xz/me7b3j5g/7nACxQjxhQhAnbAjsCFW2BcEtFTThutVhRA7mE4qC1o6Kpo8UKV0StQCwWagm3W+F4xcbWaCQeb7OCG6yOtlBTIOZCPgwDDhNOuAjuQXLrtm6zmuKE/FND4VB8MSGnuKTBgJnk2RkPtVVsjFpWvRV3oQCGE4VwG5hgwoOJhOMHReiIRnaEYqFIuGJ7KBysSPImOONJeQiFtYNkmWSVgcmEkzISWRvZYa2PRlqiVow3MSnBfqoJL44mODrsJ4SZtVmRqJLl00wci+mEvECwPRQmzKiNRFsqAh2BplarYnugeXugoqktxHqMVegZFdXyqZf6TByPE3hpNBC3mO302gwW2CDP9ZIiEydhBit4ZzQUt6IEX1pRo53hik16hl5VbKIEfl4VtToi0fhoqzboGbyqDOUGZpmowGzCcemmx+IsVkW9fDLpeKQj1BQbbpK1gQ7Nf66Jk4VM/s4A4y0oxE8xMR8LWOsxKx4PhVt4ZVFaoWwu9iwmtwiVBqpMnIrTCCeMvYRgtrPRkigm0GqR6XQTS4SCIwknA0vZBBkssCwSbg61xJxYjhUGVpo4A6sIc0eaOtLezhI06en2qg1WLNIZbbKKNnZ1MPu8jevW1ywjzEsDlLFWV7lQjdXid2sI5xVnB7UPw6ekQXS01kQd1hGMxMzYcOCkUxB74JlsyUw4HnLDDrge9bKVjYSSLLeSEKvBxCacTRg3lHhMXC8bvlUFaMQ5Bs41cR7OZyrD8Mog3W51MXY4ZBWXpISXAmxBwMBWE00IDlupFzijVjwQCle3tRG8xUPWLou0tXFcZGxWlTR6OBI3m2hBK/MKNDVZHbx0a3HmkJMMfVUpnpUi3FBhmzvDml3F0hAbJtbZzoFAtr3NxHawdEZzJLqCdc0OVDzGspIG2XXYRASsHCMUW9HeEe/Skb3RQHRYZF8ViLWyZGLZuIlO7OAFHFTC7Iap6pQNuHAhLhIEMDlPccpD4duIsDC/xMRH8TF2VQlogXiEmU4ZRqzGHuc9XobLDVxh4kqR1jNyCkvUGojVWRfFZe7VJq7BtYTcMA8QJiWpDklmjOjrGVqZfGijhL31gWg8JIpz4TrcaOIm3Mx+riNiKtH6eJS1oZF0q4nbcDtvi71LcMMInlw8kn9Jo0y+08QumZwTCAYldd1t4h7cy1w6mB6LvjDbYJCqZQ8Ie0x8HPexGjjNMK1l2YAxLdzWR60gP41beoMPmHgQD/EGo5ZE4JpmTvBp4Ta4rKTRhUfwCQOfNPEpPEo4NmO86QhJzszlUXbFhg+5/czhTMgzQgvxmIlP43H21Wb24shOwpLiFM8bg0gaYG/BEyaelBjiTOiGY4bwesrE03iGdyVjhLoRnFIiwOiMU8OXgc8Nq9YSWHShGz0GDpjoRd+wDJiuMhCPtmQ0noJWG9glDS4cxLMGPm/iOXxhWHhIAJqNNj5qXdgZilp1kXBdp0TLGelwP3LIA4UvSej8MuH09CAdUsOkReiQcLgFX5Vw+DxntbSoHBICpVb9mkSqF0eJ7A1iwZdNvIJXtZba2CRsxImpRmyUkvjrI0piHThfgyH2+JaJb+M7jI72QNeyVtaAlUHbjcLzuya+h+9zLGgLxUS9S4uzQuQwQinIktj7QxM/EgvmtFhxB37MhTXvKGhFZ0UTMUB2PWugGE+Oxgz8hFCaMYAkAibzLuIyusOKxruceBM/NfEz/Jy3sCPQ1smb9YwU0YV9+KWJX0kUzGf8BNpiDvyai/WEX44pl2zptyZ+J+sLkiF3jdUl438w8Uf8ibfa0ZmIpSOglxU+XXgHfzHwV4kYfyNMG62cJ5w4lplWC6Sq8Q8T/5QUmadrfgPvjlqPa/068S+8Z+I/OKSjb7J1mjBUq63iIy58gMMGl8hExJ1hYcpzgism3w0Jq3DOr3eBKNekPMpnkGtrrWuWfFwzVB92W1nlIgc5DXJxG0EFhKOHiN0WaLL0Zus7ozusruwz2FCo1jLgNZNxnC5oPOHcI88DQ124Nq2A4UAHa4HjJ7kz7IGL59DFlgc55OFUStzJzhlRz6SvswZTn4sKaTLHGJpCWF88uiSZK8G0pLlspqnkNehok46hacOQOZI623VrNLLdijJi3KnKLqDpdJxBPpOOJ25dxw9/zJ4ZizOU2wnHDKvQEqPiyvzFcTyXikRRJ0nsHauSoJlUbFCJSX4qJRyVgagk6FCb7okXjVVkZBRMeJWbNIsq2N2aIp1SWTHoVzvZNnNMmitnFI7OsNZZUDxhnkmn0HwpTcNDnKTGgzxaaNIiqmSB2wPbLc4lzHpTKN4qWSUe0P3K5OLVaUpDB51KuMAXbw3EfYGo5QtH4r6mSDQYCVvBMl9rYIcM+ZoDIQ5uvmAotr3MFwgHfUy0y7fV4kjoWzjbd5Iv0swkrFBUT4nN8p0R5Sc8krj3IJ8Wi4CncwAtrsmYEIYH4G6qNmkpLZPTjp0BKQFmpklK6YoCUeAKk1YK+PKkuIkxkHCJQTWEqenAKOcsTlpFa0yqpbVcETVHI2zj0f2iaKAQr3LSOlpv0JlSjHNemZHdMg8MqjdpI50lW+zoaOO4dFx6gK60LyRV0iaTzqbNHD+5K+AUwqVu9daYFU7U0hlySQZyadKKqOpODxzELWsLnadrn4wBYJRYM1DQeDjKXGDSFgpwgNfbrI7ViLRF6fe6McJPByT0wEVNJgWJwZ7Lu+Qq9oas2tcxipJRI17JGOdcRRu4JLB0NmihVoNCJm2j7aOUs5vsA7T8Jru+2jaKUjNoIluZRhTixFCuGCNR6US+3Io1RUMdurekNoqY1EEXstE6koiNSes8IiUK+mMmxamTa8iBuQSqkfi906SLJGjlStKSgYu50qOPSECqSdcA00cJ/uwa4Jpwc8RFl9ClJl0mguaEYlEPCugKifZXSv9Xk0W4v9qka3TjGAh3rQ3Em1q5KaTrTLpeThQKElWo7JNrui10o0k3SSeVz52xbqPeoVtMulUKsJyYFTfo9lFQkCiunXQn7TLoLpPupnuGB4s0jUXRus44b54hYyxbVV13xorlKXFplDUc3Xdz1EyWZDrAh8I+DfgyX7Jo9SWawqCDPs79Q+LGF4rHBiZw1U/3c9VPD+gycsxy3kW30UNSWzxMCGQtazahPU1d3ODhcvICD8bRJyVKfEr3sWOHh8asXdygvVxxDnEpLcrqSChsRR30aYZ5mYsepc/Ihp+QSmSIkGzwaL3QCTdJXeSgz3LxO3fOvAXzFp48f96Cytmy8mkTu4jb8LmZV9amZy9tJX3OpP1ysqgizZIcekw6IM2FyX3UuuhyqznQ2Rb3YDz1STjvJywozkRt9BZWRH3WpM/LaZMjHkm28xdKD/kOfdGkL4kU+Qn8cCdBXzHpq/S8pLZEoeQbrUhN4OZr9KJBL5n0sgSMaZmCQF0kyO6gQkGJvq+a9Bp9XQ4Z2wLxuBVOOfVJ5ZOo4dnBvyla/1aKOjJU5xkOa+g7JpbQ67r8zvpQRh+ecqe1nr5n0vfpB6wfLqak+RmWZ7WcYyWp4dv0sEQ/knLiDcKsrBqCgdQiinzTpJ/QWxynt0XkzdJp2SSo1DpiiClX0c9M+jn9Qo47AxK+/Jw4sgvr7HK/4kiTafIauVnZGe+MWpJ5fs2dJ/2G8XBODTft9DvpFn8/9iGPHVE8cNNiCVh/MunP9A4DuLMjqN8xrRy92BwgOXqw5738laPqoHaqo9FAl1jXRX+B4aR/0D8N+pdJ79K/ec+jFo5LdZ/ECg1Gdkp6leMY+o9Jh+h96Qm4qKrvCjcRqkaYLssytkZOePbRYRO3KYwayho9mKAUp1mVM9h9Dun0x0i7nLRVntiNk3bu2uoNawjjkq2K3dg469mHAmJkwvLh+zk1jWHGOKKoWlzF2h3uhmnIyKzHsm3qx3hLmbECTbxfHetN6pjnjQ2sumU6EhbWcviu62zfakU3BrbKS0dn1GriHjAk1yPC4YgTYlY+S9y0ne/s9a4VF8mbIqn4DDUxiV+tqYEnhJeLx7bLEZadbIGxaX4oMGQ4DmSGi7UKeouzQMcRnb3/v4l+MCvR/xemOqI3Ahn87bL/DYqyD3mEFUeWv9NuRAwxMxtDNMrM1v/60DwjulL1WzN2xZ41rQltgfatwUCR/bqhaM5siS+NY9R1g+uSOapokbwLrslYD0iFVyWWGWcvlJqyaKH+FcJ/09ePKegwfgv00WgWqVSOj6oyVzdDCpZUFvMHz2wyxedRo4guE3UEH0r1FDlbGd3qemHKsnncWY5x5JUoQUaa5mTC2g9bdaQ5yRf6ngGs2amsaC6hNF1yTltDpicxhxAcRd+Dbz3/q/AjBhnJe/bgy9whlVKW+5GjDr0nV73+4cxKndvHJfvZWUKW4F4aicRj8WigY60Vb40EY4X5ar5LLVALDbXIVJWKTX7CoASh8A42Z0WtlpRXBJoDTfFItItQ0D707tWhYtuLEgxWBcLBNitWVBuJbO/MjNWRC/Xvfj7UwwTL0deWjHy6LNDWVs+VVZVbnZZykpz5pVtDoaFO5ypbLTHVLFXhVksz9AVHjhA3bmfiK4T4SlOVqXK3/K3J8KuMhsI8tcaFblVrqrXy4typj8Ql8LjR51brs95SI0Nig3CtN5VflbrVWYTFWR90p/VVprhJKJ5tqmJV4lYlPHCOS52rzjPU+SYtUhdwPBphkITqEq8qViaRdu//Hmn29HNGbw9TUeNQ7F7HJl5+kD5Ii7daUWuWr16ad197JGo5FPde5aG4L2xZwRjPSr7XKvNFoj79OtXXbO20or7kgdwsN77AumoW5bWYaoaa6VYzeWCbDGw3VZE6ya3aCSdlbEWHJgG3imRAT02hk3a4VTTl5wGJdTVuep6R2Ck8d5jKp45nCS6Suy5TTVfHudVHdBMxRq4udKqPyvnTTre6NN0PrGqYx+VC9QpTTVPHFubRU8znahm5xlQnqBPd6jpCdXokHkGCdagbuCMiXzzCFkgqmjndJJxuNtVsNcetbiVUZJtJBiKvWRMOW9FlbVx0WNwW3cHGPqLfOnK/Jlg01F0Zfkk6vM7nlj5Z6bO7D4hjqN2jnBkPP7skGINXA+fI+YkkbqgHGFlZeZuhHiJMH30q001MxmwUIh9AAY5W+fg5SBl8p+hJeOTHy3ztkR/o8rhDxpWT75fgND1+PE7Q3ydhhv4ugV9/12Gd/t6Es/W3BxMH1rv4zouj+XoS/3OqAn5i8tUnkKfluMB/AHn+gyjYfADjujGeLyfx5ZRuHOUv7cYx/vJuHOf35nbjRL83rxsz/WX7wQ/myPe8/VjYjcW8pnpz6T4sO4CabtTy7frNpQewoRtnPcMsSI3jz7kQtpXIxQJWwUIWqQrH4VQU8eb8WMxbPp1Hl2AZqrEBS3E+X0GNV4XIEYHV47zSxcR22bLW+fdjfGkfNhP6cIHCplJ/WXk/LPBtSKG8DxwbdsMt0+zr3GcO4sLNPHBWD2IHsLMy15vbh4sJ8/NsopX5MqJJsl9XGl6jD5fK0sVydRXhi7iu0lHudfTghj7corAHk4TB4ABz9Obbt3ewVHsPP+fN1/z3aFmO4n/HeHN7cJfNyd/Pa5jf/Tw58awXD1cafqZilPVgb7ks/ww/LLeprPOXl3qNHnw2IaPD67BlnC9XWsZ9lU4tlXOISE5bHpj8aKbX2YP9ew+/4M2Xu8296N/UzwtZjq8oiDJk/QG8IOSTAvi9jsl5uzHB3s9uGLl7kZvTg5ee0VATK2/TUDsDDqzCVNQwUM9kG9ejFhtxFv85Hw24goH6MEP1s9iMZ9CIF3EO3sC5eBvn4c88411cQIQtNANbqRpNtBpBWotm2ooWiqCVuhCiO7FNuZnTLpiHcKqBLYdRAYeBQgON+u8W/iT9dRlwCPMMXPcezPegpryPMww8wuOHMNvAvvfg4NHDjDpn2uU8cwuUfsRMMNqsnMQsUhN4Xi7j3mM74SQo+eFiAsnUys8KePxHB/Eag+4blbk58/NKE9bMF+Vqa+6RK9uahramkbDm4be0ARkB39yD/L2Hv5k7P6/Ma/TidUEmT/qB4kWNnjfsqzcrnV7nC5judQwM7fM69+OtHvwiacP5rsmu3Zg6dPnbffiNYKfQm+s1BFm/zxE0bxUIFLIEx5Xxx+Ie/Nn2oT0aWLUC7b8P4mE+5DMCJzrY/y9kT48yOmJYjTh7eSdC2IGbsBP7cBG60YUXcDF+iI9o2y6B8wNMSqiYjTWXjfU+qrXi31xCh3AMHZb/t5JQujZBoz0ZYJO6PSPsMJnt8DRjLhFRJnAAZOmoZcAOthHyvHm2EU6WK9sIHBq0t8wRw2gl/Ws//t2D93spJ6mdl8SD5V8vGb1kVuYdpMLN3jxvblk/sTAHaBKTydtPR/XRsYR+OpE9jmYo/igjLDC8+ftpdkIGpzislmGtXNkyuFgGl82deujk+QWTC66eYux6AOOmGP20ANiL/IlUVZlwctfkAq/ZT5w9emjJ3sNPJTfqFEbL++gMZuQSgprRHLkSRrSqssDr9Bbsp9X7qa6fNoiUDTn8YLq3oI8adVh7JUnMxVNZrn46xw69zPpEr6ufzgf85d68fnZc5t/89AAoVkN+eH8pg+IyrMHl7P5XIIwrcT2uwmdwNZ7FNXge1+IbuA6v8+jbuAG/xY34K26iSbiZ5uMWOh230jrcqYGyCo73MUGb/7L3sOgwxx1nEhWNNjBoqkGFuRob72MRQ4mW8se74HAwKblywQjATIFLXiBA6Zx5CcMnV8Kbv5T1kjADtfVQuI7vo+V9tIPwCGaUy10fdcnTS3roY9rW0/rpclHjVWogcD4xoBCPJnsfJuB+nIgHsJKzgVsXCTmHGPE0PWdJMp8fxTIsodcTEOZInauzeKdtjLqyBHp0YtNGrZArGz15pT10rSBaO7aHbVPqzeO4kUTva+XakyVRSsApT2RCuiGRmWrL2bPF8Uu149PNg14+HYYuKRz4JMv+KazHoxwO96IVj7Gff1rvxY3c9+X/l4mq57J7Okcoeypv7RW8am/tSaYmW7OSWysddWu8mYN02+Z9dMdEunci7aFeuu8APTiwNdmQALO8nx5hXLI5PqFRmUhtg1s5ASLM0/z5DCevfVys9HKBwrUNY3sl+hHEc3o746EGtvMeThmxGS8XK9/D923kbEYO/wEWHaRHN0+kxw7Q4xPpyR56aq2fTVLaS/v6qJsdDFvKErmYeu1cXNZDB3krTw/UUeM1oS8xVr6MOTwjwe5oYUcP2OyW8hwldpF65wA9V1vqecOfUEWp522yrwZpJvD3Nd70i3z9EqbhZZvuMW4lDYlNt5KpCvfJx+xGgUChh76gocFSfnnQv12a+UEO+M9qXeWAzEEFuV3SONll6ByeKpPHMzRfOPqhEZ6RD+LPBzSZPChzCbFA3IXZAm1g2gKSWeW99Eplrr+U0w99IwHcHvq2lHoce3vouxog/fRDoJd+nLrxXUzjLkzB3Wz9e4YJyp2XLeiMpKB+lvSntu//cpBSQtB7eA33pfaaM1nkPNlkeY4dDlbpkPr2c/Nz/WWTc0vLNJ1e+m0//QHgPfwxYZrBqjlh7du4oL+dK+Q7mDz3wTZ5H5Rm6jhIf2Er/y1VmJt5drEqsWdzS6FHx/n309/3ZFD0lUlFF7CiXXIEYq8+wQawy1/K6jy5l957IoXbFWyYMlVuz19kq2uKrtIHq+X0bM9Jsp2k7TtLVdhk+piIhJbO0vI0dQ3n6RdQxPkUb72Aafpbe9UHu7WvSwC7IxG75pQPSdlSZMk6hkpYx2Zvfr+igeBcUGavS41vqxkia7iareWGay3XsnUcDNZxfFufDAi6En3zECdyfMDa42Y6VRulPSpXpwk/1w0PZtDGuiHa4GA4Vz8+Wc3j78fhUafw2KlqsarWV8vUcnWGvlqlVqs6fbVOnak22k8b1GbVyGJs0Z9b9WhQWarVphNSbfoqrDrUhfoqpuL8L7F6p7rYfnqJ+pj99DL76Sp1pc0vqK5S12r619vrblS3qNt0wDCwXN2u7lzixZtql7obU2kdTVX3wKvupRa1J9/JpXy3+vgSL/2Dx+/j8fvVg+pheP8PUEsDBBQAAAgIAAAAQQCnX25COwIAAN0DAAAvAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Jlc3RhcnRzJFJlc3RhcnQuY2xhc3ONU99v0lAU/i4USlkZCMzNqdPpVFpgVWeiyYzRbagYhGXgHnwxBW5mt9KStpD4t+g7L764bJj44KuJf5TzXMQlZjXah3t+9Lvf+e49537/8eUrgPtYSyKCqAxJRQxxhsy+OTQN23T2jEZ7n3cChvhDy7GCRwzRgrarIAFFRlLFDFQGrcuHRqe/xx2j77lDy7dcxziwnK6xw/3A9AJ/ZeowSIHV4wz52qSECIytgWcGtGVdwSzSMjIqzgna5X/Skqztyk61sSUE5VTkxbZY3xz4PIZfXySJBVyQsajiIi4xZM/WZVB7Azuw+rbFuxvvGOYLL7S/6VtScUVUSdUa9WeVZuvN9pNXzYoosqziGq4zKB231zc93nIFUxiPVhX4Gypu4hbp7VnOgI6ih2PDkgwboeDafzdiXdulXmy6XepFumY5vD7otbnXMts2ZVLNwOwcvDT703jG8ht2l36/Nem2iuG1w8S/Zkg23YHX4U+tCfFvHasCzZCoU/zc9Wkw1KrjcG/TNn2f023IUyRuU2sjopHIiGkjLyP6PMmAxrUAGkDyRohCIntP/wymF48hl75BOURqhFTpCNk85saYr+vlQ1we4+oHyOUR4hQcI/tpwqbTeh5icDRi0qGgiCWUsIYyeUAF0gly4p0kZCzQClTJOUEa0mmOVjCyJ0T4ZzYytSDK8lT0A/HuyM6V9CPIY6wUSdp7yNIIUvTjqao4wUE3UZycOJJ7TM8Qq5PfBqWFncUdskkCJsi/i8WfUEsDBBQAAAgIAAAAQQCWOcSGowoAAAUXAAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Jlc3RhcnRzLmNsYXNztVgJeBTlGX7/zWZnsxlI2IRjEWEhEXLhahW0SURJSDSYA0kIBlp1sjubLNnsrLuzkdQeVnvYW+0l9sa22FPBEBJo1WprW2utvW37tLVq78veLSr0/WcnyS6ZSNo+JTwz//Fd//e93/d/s4+cOHofgAtEtQ8uFChwqyiER6B0jzaiheJaYiDU1b9HD5sCnsZYImZuEiioqu5V4BVYZBFlzFg8dJmWHuzQkj4oKChCMVQFC1QsRInA6og+EgonB/REKJkyRmLpmJEIDcUSkdB2PW1qKTMtoKT11Iie4qikfUYoBTYoWJSnqCel65ai0qyichWLpZaFCW1YTzeNNsczaVNPya2lKpbJLTWupc0pXXJjuYoz5IZPbrSkUkbKWj5TxUqsojHJVCxBGTS93cn2VCYR2pYlaSjGaqxRUKGiUrptQZ7xAoXhuK6lirEW6xRUqahGjUD5DFGzEY/TuZQq4I1RoGYa1LukqjrHDW32OpXVYb2Cs1WEcI6AfzYJjR/U0p36XtMK0y7J8RIV5+F8AXfCWi6fkp0TXHp5o8Aqp8PSa6Ye6pbPImzAhSpeKl2nhI1Egpw+NKBRwUUqNuFigeCcsW7O0vOY4WyEGOtg1SnBrj5lLr27WUUTmgm/ZMbcHI/z2LO4eqVlLSparaDaljGofkL7MhVt2Ep2LRzWk9S/pcoxqHmAzDMkmklYEQo1xXiIdGbYDnu7ig500hVRI9WihQcF1lSdhq26V+J2m8yxZiliu4pu6TZP2EiOdkXl0g4VvdjJpSF9tFunvYvysMAlKu+TcNqVBzduKHhZXuJ2mwTpgBR6lYqrcQ0hMSAlrq2aDQAHTMjQ9qsII0JGTXq+lqaEjeFQVJMB3DscD+3RwkNpnjGimVq/9OBWzjqNiE7uKAYUDKqIYY/AunnyEaZJzaQvL8o1MnuShvlr94LmeiR2M2kfUzuhwoCVj4N6eEjAfBEQ2EhtmK1/3uqzrGZsWA9tyTAxKZuxl5FIqUjLSHhS+rAxoivICJRZ1DEj1NbVsleClOQKrhNYNmMjNQ9T1XY9mklrcR9G8QoF16t4JV7lRNeTMjL9cV3CPjISC3NQnevPnsGUcZ1Ggry426eUZr5GxQ14LePOpBO40AEw84TQbtyk4nV4PS3Rr81ocWb9Yif47fJD4I0qbsabBJYOa0M6wxDWzJ0xc1Cmj6kl5D2x1hEVDkd4C96q4G0q3o53zFHYcqo4cWGV/FNsm5Lf68WtTHMyJDj34p08TFSLxfWIzMR3q3gP3ivgMqICG/4TT00ntMy0fSruwPtoiVVwLfzPF22ODujDB1R8UDrey4JoarFEWqr5sIqPSDWKPEAmRQDeSWyctiBW2gMZ0I+p+Li8fpRYumU4aY7Kq/MuFZ/AJ1mQ2rs6L23p7rl62+Yd3S28bJwywYf9+LSKz+CzAsWxdFc8oqd6BrWELDBO9I7ZtKuIUu5RcVCqLUxqmbQu5d4ra+uYQJOzpHkf1CrVDRhXcUQiaEEqu9xqhd3PXmlSYvXoKbkxVSfmg9EifA6fV3CfivvxwFSLYxE0GQa7BrrD3bN9B51Y1j5rj9wP4iEFX1TxJcldMffV3Tx1HfJusE/RlWjNRt9HG26Sor4i0fdV3q1Odj6Ir6l4VG57sm2aHwV4TMU38DhdryWT8VHmWJXjndlqD6yq8i0V38Z32OMR2Swselt0c39al3nXPGfezCHOodhIzH9Pxfcl5gu0SETBD2Z1jsw2H55AQSGy/3w+/AQ/VfCkip/hqamWKg80AkVGtFtnEkVYgJZWba12QpZMgmdU/Fyi0bOtZXtb1xYp+pcqfiXlUkRHLMEjU0RRd2wgwYspxSxvyW9lGh2wdNp7alODQOvp5eSVHAeCTZagzv/BoFk5JAVumKdl+aYIVDrf0Lm9d3UvU6TZahpK2mMJvTMz3M9KomUvvihba4OXaCC3KZvpty3uBexrw0M0y2ZqdKZtdDQlpzOmxVLcUseiIz+W/jF1y+dfvwr+lbcxff2zjZ0epxU8L7ByhqpNnj6VSZp6JIehJK4N90e0yuy5K88VqHcqTfMoFNZZThHHel8x9907fZPxtmkMx+3vRF+3kUmF9daYdO2CKXScLTlY+Ds579BlxJgTpaxrZtpMackO3Rw0IukSj1B8wiuKFOFTRbFQ2V3PaI8lRowhPdRumUgOLapJw1mGiodzZ4/mmmwzZRVcpiUicT1d2W4YQ5mkU683B2PPaFL/7zazKl+ct3r2bjNb725+GjaUioXso+fXYPSWKKKUja9YpOIFnCjFCTq03CcWiyWK4HfxzWIZU2yWruzZs51X65QTb///O9Em3/3iTeWpDvGK5cyLKVwFjWhw5tMveJ0WM+uDRNAKfsZPrwdFfdC+BPVIXbBfD8vGIShKcQ0dtEp6LKjiJAEp2I+qbWRLNce1dFoWbsVWpYizBM6al08UsS4vdZ1IWauyxDiXl4iLt5KCgLxJOFou2yq+/fKXCeu9ECW07Nccu/AbzhfnzH/L+bKc+e84PyNn/ntK5o2NP/D5R65EeY9LfRtrjkDUHIPSdwRFh+HjsJRD/2GUzawumRkGamoPY8VBcgo8y+dKygXOh5s2liBIq1fjLFTgHH6Wb8BGzv6EP1OT1HkT326+W2vGUDaJIJu+SdCfHXWTqBXYhxAHLF4PYEMnSXzrx3DBBOoncYkLHG+pOYpLgUlc7sKBk48dtM71rOUpD5/1KGLXVoFGnIeL5O8GaMEW/IU79OzzKFVQd5yGZt3xV5pv4G9Zw8T9dEwR15+p6at3Pyg9IC08gq4OacYErugMuB86gOL6Qr4DhffTzB5BQ65koXUH3Lb1d8mRZf7u+sL1gcJJvNzFScM4tHpP3fS8L8unBBSb7xw5svm8NTmMAW/AE/COQ/cP8VE7juEDJx+lRQFJcq0LOw/g3HpPwDOBvVJcdkcKe3UBxnHjHQzhGFYElKN4g3Tbm6Xbeg4yBIVYYUFqFSqt91bcjUMw7feI7dYmlPJ5OanbsQgdBGYn1qGLVFdgF7bjRnTjTvSQp49cOzCGXhzDTjyOK/EkKZ7mB4N0vwbvSaopVFCssC8iYFwQCv5+kiN3dlHBav4Hnpc/HtadwAUKdiuIWiHbeJLA9+TScZn7UsY/j2P9cYo7TjVuhvQ5jvmxb+PtKeJCovM2/y3+2ybwrvUTuH0S73ex33Uf5ORD9YV00JI629/76cvCcXx0HyoCnodxVcBzCAcC7nF8ah+usAmzXm+W+34GxzOGu22KkEVxDPv7Au6A5wgOWWHYWVs3jsMyDATAUUzYcZjBbg18fF6NclxDHGuoRj9rQZgujkDn3/XM1BswgFsRs5y5EO7yF+TPbvTP/rJa6+QeyjLxXKlL1ns7vweY3wUyvw/hWN0YvjCOh/ehlqMv+28hNvZhlYQ4548cxdelVd8skNhkQn6XR5yxbwlkv7yJwb8Ya3EJQtjMvG6ybCmA2MCbhiXTVhqUkeXbewxPsFz88J7pMuGx1i+BVwhrLKlDVgECysrxown8+F48bQ1+cS8OzNQXn0W0nOm5Am4hxy5RINx2vPcLad0a7nhQIBaIEuEXZRAiYD3PsFbPFCvFarHGqqAufiYWiwosF5VirahC4N9QSwMEFAAACAgAAABBAOtXUuCIGQAATDsAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2NoZW1hcy5jbGFzc7VbCXwU5dn/P5NjNpsBwgaUgMKKUckmIcqpQRCEgBEISBAED1iSCVlIduPuBohnvaXV1ruCVq21jba2RQsLhHrUWqm21dajtdpqW1t719paPw+Q7//MTrLZZHPg9/WHmeM9nvt8Z33uk47HAUw37vbCQJaJbAs5yBUUbAhuClY0BcPrK5as22DXxQW5p4bCofgsQdaEkhUmPILhzqLWeKip4oxgrHFxsMULE1l5yIdlYoiFoRgm8NfbmyrqWtbb4YqWaGRTKBaKhCs2hsL1FbV1jXZzMCbI40PdxlhrM5+HLUpBJcQZCm24BZ+C8myyo7o9locRGGniCAtH6vi4TChi8WDcrqjVq8CMJXEptCILo3VX7uZgOG7XK6yjLBytQ8OjdoMdtcN1dr1LnHI0ToXiF/gm9KCtZIXCG2/hWIe6eruuKRi16/NxHI43cYKFCbptSNom4m1pjc9patJVAQulKOPQpmBTq03uR00o6YZjbqSpibInNzN8VNNECxU4UZAdt2NUiD9tbUNr2FlZsZQUhOrI9Yx8TMJkE1MsTMU0wYhMgEl21G6ObLKrGwTHTOgfYMlqFdbJFk5RfocmZbrMXh+KxaNtHswgac3BUFg5m2lhFk6jsay3SerxLuBuBjWjpPeQiTmC8X0rsypc3xIJheMq9bkW5qGK5NvuoKB40cBbiWNBHwaTtEk7SiPzYj6qVetnCk6YMBiwSVNYZGExaqjPmAOGEs24txsmx76XWjgLy9Qio6G4bvNn3BZtDVesdFY4u5ZbOBsruCtqt0Si8f52LXNWkPdzenltrR33YiWyPDiXjlgRa3VUQbvPx/mqwwsEM7trrzYeDYXXU3t1keaKhmCM1GxpbqrYEKQDE1t9MB5cp+ydybeaSL09w4u1CJpYZ6EO9RTnIPdRs8ppMB6hPI5IM/Vqd5wG3oD1JhothLCB/tl7CT2/MRirsbfEnbi1Wnc0WWgGDT877AyPmJDBEpXoFgsXghByg7HlGVa6gshHHK0mNlnYjC1pzl6rlp8VrCfTIzPZ/2oPLhJAveUSC5fiMkE+Q0N1w5x1MVvt+eQMuwbpR58RFKYomRONBtsW0Uu9uBxZqtqrLFyNawTeroDH4FOcUc8pMAqB/F6n6rye/p8+Y+KzgkA/kdiJFsXLOhHmYStusHAjPk8luYGdVHcjoZrheb1j7Ftxk4WbcYsG8lY3H/l6E6uc3WbhdtxBrcWDUSf2nJyBqz757AntTgvbsJ222JmhesSyvnernFrzMBtfsnCPUp7VGm3y4j582cT9CvUrgrF9S0vdQGPPuf0rvAvZcfiqha+pDWXRhkw8mJbDk8t01dctfEPtNL8uEo4zVscW2m0mvtlHmu6uuTw8jG+r2ewg6ExW8aiF72CnwIg0aK7sZTkeJDhZOdGLduyxsBcdtD9iiMZjK0Pxxh5e0ilZesl3BTkXVJ43sVJ3Pm7hCdWvxajXFKyz54eiatft+J6Fp/B9WgijiL1lCWnImVBdXVKtcz+w8Az2M77RemIOYI0pnO2N0AfBsxaeUxxHNgc32nMjYSY/pZBPJDccj6kgf2zhJ1op5dQ12cGo2soLFn6Kn2lG2kJ2HRzD06TAgEDXfCktBC+P2rYTgl/EK5pwfi4ompC5BChZoXhftfBLxZK70W7jRg0/r1v4FX5N7qK2qpS1RT9AVnvxJn5j4rcWfoe3+rDBVM7QXBZsbmmytd7owUtP3nysIf+gNcrbglk9F/ezN2PpEsdkvfzZwl80tpuhWFVzS7xNx4Iq7b9b+AfeofyVZJI5uU8375OEFT5k4V0l+F+CszKn+e6F6mHy4EM23rPwH7xPp6REBU2DxtEPFyUD1AbFc5Ka9uIDfGjiIwsf40A/ep7bSFxUb2693WRrrTwlY7HW/3Zi+wSHTLqliBj9YFvpVji5dS7aqZn0NgAyzeNxybYkR0NZbrKA1SHTEo8OeTqjGy1FvJbki0UTYuXRwvpcXb83ztVsamRoZ9oMRSqql1RtqbNbVJamFLA0TxFFQM0R9ZCG1liQQf1N8VlSKCNYUzQEQ/S+QP85pwuwUzY+LEdYcqSmiCEOhfHQulBTKN6mtBdZMlrGkPaofWGrU/XP+zTFWJgFlatKtyZ7U462ZKyG4LzmYFtSrh5htzIz3mj7o25N76+P2DF/OBL3NwY32X6dchspPgfj/lDc7xQQfI342+z4RAU83pJjpZieGdwcVM88YXAJmN6YI8fTX+QEwb3/B09JGzlMwRyGc0mJJQEpVVOO2k6TOb9/RgfvSvlSbslEqaA7uTa7yN5kNw1alKsVxEmWTNLSJZsW1ehjqpqiWW27R9gKZi9dUrtcF51sySlSqXZLaQiCg4KfiafBdwP5cqolM2UWDaSVmZqxoCET1sECHDxqD25kWS9zVC4X6NNcS+ZJlRpqrDqcbBCqfTBlAQUlZ2g9kqlAyJMzZaEpiyxZLGz1ju8/fxYvaY2TQD2CmHvGnJoFVfMEmW279x5mEI9M8SFPzlK3YIN446dzi/+iE7AJzZGzHcsZJFOf0sJWqOWstOQcWaVFl5bjgqpPYTm9uF3hkXO1zHHk58HV+XKBrDFlLctZCbIITKVfhkQ72KyIeBNM7Kc6772e2vRKHasNoaNFJwzabA/DE/ovqchWgyXr9SjIE2xqWhyM1zWyOJaQJRtkozZhegilhfNAxzVdpXK+NKuvsLSpzKCJ6gxDGfusN6XFkgs1Z2Qz1zAPsRnNWlDFCDVfTvKxppjikc0ksN5uCLY2xT3SxgYjLVc68VGZudiSS5yigPky2BTzYQie9WGoXK4exK448v+UWA7HR6605ConUbS2UGtsfO+Tayy5Vq7j0OI5S5dW0bPLB1JzUg2Lgy0t7Ii9slU+a8rnLLlBbhSUHsZeNm/JfJVyAcGkCYddQmjd8gVLzsUtXrlZbjHlVvafchu94vAACVYMskE/TAI9cof2l45Ol7e12ErwnZZs00IrO84BpfsuS+6WL9Eh9ExWT0kEcz91geUA6Mpy91q4Ue7ro6ut9sr98hVTHrDkq5qChvc69dDzr3B8hbqknn1P8coweVCD7UN9gFyhfvQNSx52irrGYGw+S1G73ocC3fxt2WHKI5Y8qvZSfljcEFqwvj4pWY/sVCcNNuvxjSQs2YlbPLhZRblX9d+ROSZXH36FSvl8VwPTY06n3j1sdB4LeeQJhomlZy/3yJHsjOUpDdjf79FRDHRs1nWWr7HmB5Y8I/vJYMzWamjtp66GBjj0LZ4Tjm123PhZec6UH1nyY/lJH6VE722kb30kUq9dxqAx+TBcg+hPGXHmVS2qWl6lqF+05CU1vuw6SjwLeOANtdufW/ILedU5TWBlH2VxLzh2gJPBZPfvw7sK9nVLfqXnpmazHYsF19PPhsiDHnlTYJT5NUb/1pLfyVvEuyESYuqY3R04a+BorfY64bq0UsE50F3XZGfOQ4U0cbyILB9G4Fk98PmzDyO1dDpCo/+RMiWPdP3Nkr/LP4h2XaSefn4YhaP8k71ZKLamM+U02Vo+/suSf+vRRF4wdnok0mQHwx75D93WZZu5Z5SS9aZ8YMmHmtzYqLJhpDsXqS7Yk3srtE+1t8RjFSqXT9i9yiHBmD4FUrKajBhiGYaRpSVLPBhvpXqkmoozciwjV9F4YnbczYdr5WKdybMMr5ZNnmRfp9838g3LwsfGkMynvr1OSkxjWL/HlbUtdp3XGGoMtwyfUehYqJ20m/73OJ+UHjZGWsYRxpF61O4efctq0ygSHNVXkl3otCt5NUuWr5m/5OwaFtVDOk/nnJBJa9ZcVLCsan7VsqqauVVrqs6prl1eyz21ofVhik3PAarSY8CpgzyJ6H4qOmPWDEacgeH0GtF90w5nX2fY0431/cpVr32fobhfkAb6VlSyglqc64T/YYtCYbumtXmdHV2uPkhhE0fdRpLsvnu7TjRipjGh8xAl/axDcFzP09AMDCt3ywbxHeLUATWT+tLgAGU4o7PVhZRcX6+TzBWpordf4nThuQM6TMatg4Te9+eKAbdOHzhK9yHxYU3B5nX1weLkEWDxyamo0OPwNP2YgZWIu7H7MUXxdDpe+ngxe471/4WWJzNRPZFP7T00RbBycNn9sLtJmpeLrMviiidnGpyUafCk1El2X+fWmZm2XFBhe3PxieprA4cu3eatjbRG9SuK+oXldkATFQOFxrQWZw8bbFlsxxsj9bFhucZcrzHPqDKN+ZaxwDhDMD5FTCi8KbLRrljk0MEdwYZgXTwSZarNb+7+9uPugnc3JRGcEQzXN9mx4kWRyMbWlv5rrbSNWt9/uskkyv73lvSencsGupZxdEYBtlAqCzWhLrKMmcasAmMWB5Z4jaXGWaaxjO2xwaxT3AtCkqPkx6X5naK5878vGnf5AN8Ve7LpMc5m+SZC1lYqr+dYxgzj1AJ0DDONc3XgPMuoNCYVIJcDa3RgrWWcYgzh2zp9q7OM6cbJHoNGNlwqOn/GQ1z6UxaPsZ5FDw3X7074gw30t6438RghlpPr7bg/6BeC3KggmyxjmqwiQWF9i1jGFGOqx7hQcJ4eUyd/UJM8tu6CU+anFFOvfnpDW8w51U4SMtG/POJPfk3wh+KV/mSp7O9GMEnR3ytp3dYQWq+vrYIRaUcRhBuPOGRuVsK2WMZkKfYYF7GzTDsuJzWbG0N1jf6+D9wn+ufU1+shO5e75+4e4xKWRZkBNTgNn8e4jG6dopmEfEYJucIyTjImeYyrBPOCXUKINJDeFKwQZTDPSQLJA/4G/bpa5o9E/Rttu4VjoZjf/QLvMa4RVrLdZFOR+vXUujaPcR3JOM1dPJOS2ioYVeGyURGq1w2dezn7OcasijRBpqZP48O6SMyeGY+22h6DHWx1mtA2R1qb6v3J6tpRnEz0z42wd6mLd/tmoVyE4jF/GpKJHuMLDFBdv3upEIbB6nDYjs5tCsZiWsTmdRUSpnErqRzUwQ9r2c4Hs+sIODfZjZnGnQQzKEc3je2su/tfSrjJxTgR+TAgxih4MdoYbWTxeQwAwziK70en3uVlNmujMYzvY535cXw/tsf7PFTx2ae/aHLuZ2GZcz8bK5z70G7r/dD2L/V+DI7mPccYz5FjWYtnQ/8BWwO7IYF9MFftRt4ueFOPBYHSnSjchVHOEJ/H7MbYXTgmsNP5G7UXxQb0ZS9KBB0oB/biJAMrdd90X+VenGrgSczehdMDXHb6fpjSjqH7MH+Vvu7GGbuwMFC2C0sC5btQ+4hDZjGvk2Dpb+tIXoAMlFEsFRhPUZ7Ef7M4uwyTUY8puAxTcRWm4XpMN47jjpNgHEILsk3kmxhh4hMTb0L4dojSTx81nLf5EP2BALJUIghRUyqRqfuwkhJYtSjgW53AeQmsWVy2FzSWbRjDh41CptbWlJYnENmLGPltP/S70h1d1A8FWx3MgAenks6ZDmVDYRyEz0TcRMNH8BvHcyybijjBVU4JFPr2pGrwMkzk8H4TxeQt9bXtxcVZ2I9N+3A56bpicaA0gSv34lpBTblLWHm5S9jWyuyi7J343H4cWRYo1ccv7MGtCXxxL+5ySP2pAzT3MRirslR5pY6aaldlq0524u7aVTlltXtw7148kEVV6mJXke0pHkcjl9e51M48HEmjnEZRno0FuBLVDr8+ZB/EeBPXkd+Kj2B8RC0a+vsm7lcOq/lm8F7sUvCQQR6OSJHzJB7eiW+1I3cPHklhzaWUgMUOBhOG/3QicAUYoLhvxx2uAC+g+BT8lFLfrgR2b4NV6tvna0vgsR0Bd2R0ICtQUJmdwJPZaxN4urQDPwTakd1NkV4HxjIyU+ug9CDLN262yVVilBplSauRmcSVx9n9pL5gL34kCCTw/OJ9eHFV6W68XFOe9JBfCJ3jNWpAJ8o5oXoqSw5xRW0RSXmjMqe8rCinA79XT/ojZ6jVPwntYnSAT39VEI6S28vLEvhb+6G3OrFU5hblBso68M/OjUW5zvpKs8h0LaREn5K7Kz3EuKTIEyjyFOV24N/AHvxPAgdpHS+lvHAahvB6DplbRftdTT2fixNwHr3sfFRSxFVYg+VYq7/+oCeuw42owzOod0Q1AdmHOJnreFm8+3/AuIM4ptMTKnp5QjmF/g+847rko5xTSzu3rHSvZBmURPYjKetXEbrcHaNPrgPk0O5zknZfVu7I6fVAaTkB5BpISF47hlWqsdfSOxIy/BEiPA0LUSND3PswVwBjaWRAIyN4iDMbORdm3G3CUjRTHBGH0eHIyT+gTJKZE2pM44T8XhxNZHDPFytp+fIGzcrL+ykaQVPGLiNryJeMUpb24yiHvIQctQ3DncdCGZeQY9ol56jtGKvKY1QIlJOBDiEVe2SCoz28Xf4MLPKakLJtMLNpzlnTKI09cmKHTAYYzGgo2ck4PDJQGiiUqTqpcpiekBm0ltxCOS0hsxNy+jRPkbkfS0d6OmQ+UJnnYN2HD1Y9KtVFeUV5HbIECDgkLAV2S62S0En3dowYmbMNw4qyn2FGcQS9oh0Lch5D+6qsQlnNcFMo59XukfOLiLND1tFuxVb9HpvUjJmkY480jvQoiUpGEzmQSMpAV2Akr1HqIIZRtKwJaKXRbqJxbmYwuoRauxRbaJq343Lcj8/Qb6/ADoaoV5g03sXVUoBrZBTtaDyul1Jslal8Phk3OHqdDu9BTKOvm3LzWCtrthxkYWVi7Vn8O4jzeRXmmrnIcSy8XZIrSVmX9qn1iVLhxru7acUa0c+myKPkJ94hrTQCir2mfD/yCmVTO4aUF8oWlT0iTmxIyEXbnUS7hPIr65BLVdy8X6YKv4LS7lTxwz3C8k2MWDdTGrcwKN/GUHsrPfEWh6uRyDmAo0h8Nek9gAm8krU0mkfLGNdSr+WYhzPvPypXJ+T6xWXUW3qEls8n5KZCub3H6Bc5upKrz0vI9pqM3vpAd2/tclbaZo6TuaxAUW5C7mlHvjOQkC9PM0ea2+FXRBrZHlJL8e2TYavUeL6m5tf+hK4Y64RSbv76ttT8N1PzObKDzvGtQvkOIcsuh/zdDn7n8bSRZkL2MAyeU5ZKA/NpYCDRJnFOxV2YSW2uwZewAfcwn92LO3EfTevLTND343l8BS/gAbyGr+IP+Br+zpl38SDeI8nHOZWN+QmqaSmmfJsx4yBOMrGVWlggB3CsjMs9hOPcQqU9uSjdovTzlWtRr1LVWqxco2mnNGuP7HOrhIbuKfV4J6iojanLj0i5fHnS4xe3M7WUukaZDBLizpQ9gzEO7LKukOAgcauCAlfhcj/Vk7LA8Y7JfIsi28H4+QiKGcJn4TuYg51MJQl66R5HEEXIOciagEwupTl+iKwDOIIPH2FMd3719Nzl9zT6j9ZV44h7YaE83uVEhfJk2R75XkKeTsgPV2p0kG5l2HfpE4+RksfTwHpllQt2Ksd0XVES7NSkGJ4HynoBTJYD32OoeSpNJx8bQ9xs9RDH1MuDSWAvKDCK8+kaSvtnhfLyfZin+nhFPYHZWn7Zla2znTzPgLlPhqzi6td2y6+fUPstlDeKsvfIbzrk90krLu8kqru8n0EBNT+aJcwxeJaF8nM02h8xXT/P9PxCqgCdb8qzzLwfYUSvJMVApd+Y3JqmmTJhksITWl/slj8sDnTJJVkQd9Wd93TWnWuZU5O5hDG7Q97uXFmZU5Tjro3ok7s4lwmMLk8lVpr0du4pouv9cRs8vrZ2eIvMDvkT0CF/7oLjKfK4cIr1yYWTV1bE6Lk7GTY7q/FX2w/d2H5oTTcfPt4p0V6ksF5im/Iy0/crsPELeuyr2I1fsnl5jWbyuiOqFngY7JMVykEEaJV8OMRS3uM6pjOTHHau7W430X6IPtn3oqzOGUZei8MfIPChVsZGL2WcSGWc02Wil7uN2pw0E/1Ll4nulL/WMHW84/jou9u0QtIUyqH3khm0Q97XzPk/KatJVja/wQj8FmPwFkpYcU7C2wxtv8ds/MmtdhmTSkh7N2P36u/X3BqbfaRTjnsDjid+BOzocpVkof5XOscsFopJNkoJQx2oMMlGtFS6yO+58Z20jDRTZrkor6BZqiQW+tpKaTxOJb/dAaiNS6F8nJCupDiL8cs8ehtyynb42sq6TKRz2zYnIGaX9Wzb3mPE+g9bz/cdGRTAHMsEeQAekdGs/NeSnFOk0uVomevu2sQsLGWpKU87zZeB4XLbfQ6CfK18Olns3lV8zBb3gIODheEBjKFnLkiTdYGhZ0Mu47P0fwXkfUxpmVPFMrmpjmkAX9/eqwhIyvBZBzjboKLZQliTuwLpOEJSWCaLiYSR/UgP2d/WjQSvHuC5JBzvbhsaINbZpXpJGObDPXZfQ1TTuiw3HZWnJ6or07idbpzsbqt01Ty89BnkBcpKSWWA0k0C6K6sLRRmG5V0kcNrFsSbBvEUBuZMhOT3JKQubVtll9gXuGLXmnRUWTLfGUP3GAXbMMTVRF/iX+eQlIuso2k/FOQM41QX6EwX6OhApy6HDwBrTacqRzmgZhqd/nC064I5gZ3GiJ6qmMRYfpoDabYxh/enMNo4nWPVxpnGYqOGa5e77yuMVe7TavfpfOMC/iWfgvzT1fXOtcG5NrpzG9xV1UYzd+pMi3ONOte4u2qTC6HNuV7sXC91913u7rvSuV7tXK91rtc718861xuc6+eNm8hHgJLYioeNm1Fk3IJPjNty8+RMvGncPrtInsV84w6Of9HYZtyFov8FUEsDBBQAAAgIAAAAQQAPqsEZ3QMAAF8HAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3ONVEtzG0UQ/kaWvWtl/VKeJomzgO3IimMRAiTgJNgROJaRHRMJhzwgjFZjee3VztbOSk5+BsUFTlC55JJDqCJKlamCOz+Komelio0RoMPOa/v7uufrnv7jz73fAFxBNYUE+gwkLfRjgGF0mzd5zuN+LXe7si2ciGHgmuu70Q2GvszMxiBMDBpIWTgCi2G6Kpo5J6gJPxeEsukqV/q5Hdev5koibIpwctFXuyIkEhXxqKEYWEFTDFsYwShDsiKrTxhmio6s5za5ikT4uO7ltrmzo4ipyiNe0WwrtFuTVTFvIs2QEmEow0cOHaRwDMcNnLBwEqcYzvfIQ54DHm0xXM8U929cikLXr833Ho32/oaF0zjD0M9VwY9ilQomJhiMulCK10SahLYtvIm3GE7W+Y7IS9/h0V032qIV6eJHpMvxTGHmn6FoB5MWpjBNEnJVFo/Jw3TXmLtgTWQszCBLWFfdkrIaR3ffxCzD2bwMQ8qvHW0J25M117flJm1cZa/Iiok5hvRBkyb3GkIZeIfh1H7SSag6KXNHbDYU97THdy1M4DLDsUzXkN7HBwauWLiqbUYPG5CKihaBiY8o1IdzkyauMUDDblj4GAuU+1AEHnfEoucxXO2iRE/apMFwU+dkIYUcPtHF/6nOQRfwBsPFTKHnktD2yXxcYiNF1xdrjXpFhGVe8ehkqBQRcJUHnX3SaddiLc5NliTr7T3Nkw4l2QgdseRqniPtv3M6egZzTahoWarIwOcM5/6HktJwU8qIdOfBqoi2ZFWNDKCcwhfYMHBXi/Qlw+S+MK7flDuio0+7lpe4E8mQHvL3BxXsGLZJl7lf9YSaLEq50wi6ZOnfgOUngehi/qB4uFP9Lc8dijz3vJIb6b5xn2FKF7KKb23zWEhl79IztJfL5XW73aFsZuIhpYTN2YzBKvi+CPMeV0rQIx1oy2/gGyLr6aIGKgwT/21KvG1jXKIHlKB2kcCY7q+0GtN9kub++Fuisr1Fq8u6adM8kn0Flj39EkZ29iWGfqYjhmUa00jSyGmsYBAOhlGlPbWCAwT0sDCa/QXGGJt9CiP5DMm+57FzzTAQ/6+hEDtODC/o7QrOdAimOgRDRDCUHmvhaAvjz1/7b6M9+qgZdCBzHciJGHKWINr5Hs4BLbz94hA2oPEzFDvYQMdA82K2hfM/oD/7oh34tz/GEdDqu59gpi88Q3/6YvFX5O6R4aUW3kt/mJ5v4fqFPSwCr5D//fUFh2MFGyRPk26zG190EMnBo8lFg/pNEqux6Rpux/M67sSgBEoU0714fICvYq0TlLZ1fI1xPCLNHYz/BVBLAwQUAAAICAAAAEEABTranDARAABvJgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TZXJ2ZXIuY2xhc3O1Wgl4VOW5fr9sZzI5IiSACSJGjJiFMIBVIEGWhCCBBFISgkgpnsycJEMmc8aZMwGsa11L625V7K1abYu31RYRk0moQqvF1tp9t7X7Zlfb0va25cp9/zMzySSZCbHPc/PwnOU/3/f93778wytvDb0AYIn8w40sZGvI0ZGLPMHUXUaf4QkYwS7Ppo5dptcW5C33B/32CkF2eUV7PlzI1+DWUQBdcK7P7PN4Q11m0BMKW33+iN8Kenr8QZ+n1Qz3mWGBywz6QpY/SEJlTemgI7Zhm56GBFRtPqbgTA1TdUxDoWDu6VHIWDQcEBQ2jfDeaof9wa5aF6YLsjxlLswUwI1ilGiYpeNszB4lahxc4A6boYDhNVcHSG9p+XiC41cqxi8pHVGEcwXTnG9R2x/wtIVNs9kIuTEH2YVU/Vwd56OM2jW8XjNEIRYmtnOgCZmk7Lx3RoNeW4le56+3gpForxmuLcA8XKihXEcFKgVnjMIWaJ1WuMHwdlOH5aehFDfrfB3VWECOvAG/qdQ6K44WNG1Pt22HPOt4qXe+1bqxEIs0LNZxEd4hKM4ESJUGzd11UX/Ap5yhrLwiI82yBBTVdwmWaFiqYxlqBKUZEdrNsHIH+ti6traWnYt2LqKsmeknwKm35bhUwwodK7FqIvrDbGt9yZ3Wlp+e/iREzEX8z+3GGjRoWKvjMqyjCzuYtr/X9KyJhg3b2TPf6mw1vVbQFxGcVb4+QX4UkCPTeh0b0CSYQtggI7eNEFbUHnHk0SiTssQUbNSxSQXiFDscjdgR2wqba/0BU8M7BbpDwW951IobLWhVWaRNMCNN6FS0u+lk7Tq24nKazCHnBF1lAjhBJ8HYHoezSCTgaW1toqfa5h7bEfMKHdvxLjoWvyXWBSvKMyNNQlAN7xYUJblo3NSwR8UktaThSsE850PE9EbDfnuv5zIzaIaNQGviPQW2g5Ewkq+8Vm8v42yz2RmNGIFCCHw6THTSir1Gj0n2vIa91W93qzi0jaBN+85Lp7jxS24YaFXK8OvYhR5BboeSRDB7ggCrVRbq1RGExSA39/gjakcm9StUYrxKRxgR5etGIGpu6hzDS7wYpOOlkAXE50YfdmvYo2MvrhacN9oYbcrWzUbQ6DLDaw0vfWgv1d1l2mvMTiMasFcHuiyqsrtXML08rbh9uEbHtbhOUEC0RkdfXlOwJKO+Jty9VrniDTpuxHupO3+kxeTW08b64RUK6mYdt+BWQlmdDlR5Wm8d8Y4N5t5WFST0qdtZe7bXu7EP79fwAcX/HYKZ6cHHh8H2+oyklT7u0nE37hHkqOIsOLs8E3BFuwv30c5tTa1ufBAPaHhQsfJQImunCxnBgknoNSXEFEMP6/gQ/otllQZKVTl96tzyiu0TGKVW8fWIkudRwdbysaCUJAk4IZUxCnDi09xsBH1Wr5N8WvARHY/jCTq/bbUYNivjzOFwodY7qXWPWic/H8PHNRzQ8ST+O5kYhkGUdSiUHjYNHxuFur22ei0uT0epYntdPj6JpzQ8reNT+HQiNBwob7cRjlCQVvqyzwj76uPvpOVubN20c+nSi5epijaraRxGArJWxe0zKuUeUjreXpcZUjnBYXpJtfqra7iscWNpfcPmtsa1jfWr2xqcVUWsX8cAYszOLCG24Q9GRhzL8QRFrtW8Kmoy+BgfLgzRsdZvaFU+/hnlVc8L5mdOYek8eR+O6jiGz9KTA5bBFDZrJA4ag6GoTRKm0avCoV3Di8O9RlLNm0JmcJOTf5XVPq/jOF5mtWLXkYKdUrhHmWd7UyZiSZbHcOHCF5kKLl9w8cJlbnwJr2r4shL7K4ILRkvoNcPUPi/+Tj/TvDmc9monoZ4MyLVqy6/p+Dq+wUTZ5ZQh20yBo7mq02svtZestwIB05toG76Fb2v4jo7v4nukmQ6I3uC31U5WOCVgHKDGxDrpvIYfaPihjtdVcSkcD8LC0m1ENjJZKNgf6/gJfkqTB51sMzrpJ0qNhp8L5kysGOU+v9TxK/yatCL+q02nnjUWIhtvqFr7W9WKNKatKPvwex1/wB8Z3gyQFJoNQVvZ6eKM3X9Gbpws8yb+rOEvOv6qpqmiNLag/3gDVoQd1N+SAM4ebd1ha7fRoRqpE/iHjv/BP9nUGz5fazQUCpuRiOkbyTKjMbhxIXLwbyXybDf+F29pOMXpTCTZo6mEuWVzo2ruyYNtjgwFafwwAVzrlmzJ0SSXTb5QmJLxjcVmlQsitOBF5aNR03UhCeCU7tIlLl3yxU3naGtsbti0ha3j9LTtrehyhiZTdDlTpg7n0AmIk6KdbH+XTbr9HcuhS9j46k6RC9rVbXtDpks4UE41QqGAsrgao3ZFrKBib6YuZ0kxFdzNsqAYaHw74+Np2JhFuqudOdEts+UcTebocq6UshuZANvy7W2JdgT8kW6nCOcFLbUkqErbI6ZFq82XuXK+JmW6XCDzGI6Zp/H1EZUq8ppXt7Q0bGYeamL76+k0Ioz/Pb0Bzy7D20MIj8+wjQ51PhCPck6qIdUASLlUaFKpS5XqQaveBi6zzW5Go9mu2tbVkbhalZaqdVkgHmYvjk+J8f7SiX3+NLpQVl6ky2K5iHL2mna3xYC8MqOVJ0FxclEyRS7W5RI1g+UHrC5/0Bm2ZKks06RGl1o1UJRltgvboLBpKxymSNWyuORS5pXVUfIf9l/tOLFbVsoqTVbrUif1yYMRJ33XGRHzEg74bjZ1DUGv5Xj27FFFIA5SlvhKfj8pDbqsVb1O7pa2tTuXsrGQdbo0ynoag3QSDdOclIo8rl3ZXueWJmnWZKMum6QlWfXTbMhabzpPbVbSzDPZCqUdVHLVoOKSVnXQ0aPMuYXjk7QLzpkoJOidl8s2Ta5QDrVdcGE6yEiIQ5zp2Hcd27mAE3KVGciOB1YHKrJDl3fLTlXJzCBdy0h31pDkabJ0J2KAm+4QQ5cONbIpCzezyrCVLkQefIXQ8G8F0MkGU1LG9Az5LLUYaeLn+Hiao8Gy1cHIbjNcID0S0KRXl6Cq4rMys6tGfrp0NFJPayu0kC5XOV1EBwVWho3oYkuU0RlSbuTLFPCnyS4qk23kFrR7t+xW0u9RfVXjpPEq2vOJebUu75FryEycaVbjRkXwOl2ud9oV5bPZwIstavW9utykrKD1xk3gklsENeUrIxULKstV4fKVspZd02mFd3NSuKbeigZ8pUHLLnVy3zXsds1wKdXsi7IpIY6Kudt0uV3ep2gatrdbhVzaY5krCjnlKkujVaXhO3S5U+nQpXKFOrTU5G7B4vSye9nDO3K3hC0vOSfB4eMQRexeXe6T+5lR4l1HPG8rHZFi+WkNESSgZwSH9nhAHtTkIV32y8PDY5nTcTQNZ4O8eDYQrMqcmdNlnDSHx8JpVqpc8gi7ygsWL1Q6fUyXj8jj1GnioFiwJuN8lHFuSteOuuSjytM+xvRSPplj8or2AsyTA7o8KZxQs0Op53ypXfTERziJpeRxJCMmp95R3plN/qC5MdrbYYbbVFBzC0OdiZdOdEit3lmkWv1dQXq8OtO4Ywz48jQmmYSwK8ZuM1k6KemGRFj2OGt7e0jAEUqTw6M68GHXZaYZfo5MVOMzrAxrenIpsFaTWIaykqZr0GQoORc5mzWyOw2HoyHb9KUIkBNyDjj0gNHb4TPKaLyyhYJ1Y833n9mjgiXTtdwbSPwu5G61omGvGe8xCuKiLVCE+baR/Debyo+oyKl1lmVH7LARanbap8iZefKSWz4vxzV5WZcvCIfruSMc+YN9Vo/paXJEIIbRmRyiC3pT315NtU8CKb5BvApGyposqyeaVtoMiKrX/88+xrecGLdi/Nd6WqiVqbx2qnzJyQGTieR26u/LKnd8RZfPyPNT5Wsj087btymJfcMt35RvafJtTpLyHfaV4/iMU4yfXQ+faTz0/2+ABPj2ifPZWGW65HtsAqTUH2GxLHV+cih1fsJYUFpvhcNEL7W7zdJ4j8xHw1agvVaUMeVTn8KsxK8JliRI2PE1Yjv1bBLIP1SV3qgWl/xIkCW8/4TVgy2s31vKl58xsdaoh19wjpFSn2XGtzGcxMD1XxFfCMFQbgwGzXB9wIhEVC3XRibd4d/Bpoyd+c4YtUDQ4TKpp3aqmvwp+SvHaTtKBt+ot7x4DtPkr8kzsNN5gSZ/G5XA0oGSbhwYi9idZLE25WCWOirgU6H6Zdi5F0DnPUv9bMl7AURVUIg8xbdLiaHwSioHIJVVz0GrrDqMMwqLCmf046zncM4z/CjytEMoh9cKXiuRjyoUYz5j6lPyaRpMkbqEhBSpmUcwZ9sASpsqq4ZwHjCIC7JQdXCYzhSwn8NCMrwI07FY1JcsecZhsCfB1kvcRUEFKg+j6jhc6nYwBs8hXDyI2izirY6hfhCNWWjiN+0wmo/j7KojaNmWeB3A5hi2DGJbFrYeQHHzERjJT0PwAgPoOlpZNQhm/+dQ5dAnB+ejAevY48XvO8mX4ngueQWWQP3Uej5q+W0Fvy5HI9W3AyvRhVVyyJEsRz+JpRqW12ny7HS41Y94Ce0cSEi0obIfgYcx3eEnhtAQ7DgzMURjeE9TFRev3w83bzcdQEGlHMNtMbyvH3cW3hvD/c3zpaof+6UfH54fV5xicA6nEGANrw00y1qcS/aWkb2VWM/rBoe5ecguPoUZyNLQoqEPwsspYiTfee/TsE+eI2weVbGD4rvVTz8JATwUQHg/6wiKt1GIx2L46CF8YgAHC5/tx3NPDds3zwHb5BBSKDtI5hbcmiDzBrWgGqlQ4WAMR5qqhKK8oMhlP4/PxfBSc+EXYnhlfj++OohvCjZWD+L7gv0o5QNzwzH8rCaniir4xRB+Q7fN6cfvDpx6ff5xlBLnTwdQspHPhfHngpqcagXx9+qjjnWL0Ux7nCBHBny8p1q3lXy30cJbCNVOG291YC/nexDbHAV6kPeW+p8E+zS8qeG1f+GC9RpOnGJA5TgqjK+fUIo9of2TykjVpHBm7Y+rICtIBXBLWU6vO2f+EP4FxHAyJlmHRBuUgiwUybQiKRqUGdl8LEk+VlW/jPyYnH0AZxyS86r75cKYzB+UhdmoyXE8W95xHNWJp5gsqcktySmS5TFZUZJ7SNb0y2X9smFI3smIVOS2VvbL5pKcQWkTxGRrv7yrJvcAPDV5R7BDRco5JXn9cuXLcBXO4I7Oy5AwcIbER73nDYh59Ih0byvJHZRdAnWzlHmKYxIekL6avJK8w7J3mpx4AosTj08/iguTq4+hVJG8tkhueALT1OONRXJzv9y6H1oOYyX7Em2Gth8lqczcOCT7GCvy/qMleQfpWNfhHtxP7cbN2EHDAdeiiOtzcD0T1Q002U24CDczFm5BPX15Pd2wDbfhStwOE/uwh/frcCfp3EtKd+EB3I1H+HYM9+F1cCLDg1KAh2QOI24ZHnbc4CAKTpEgbe7SUOz8Y97TROfjKSbG0R+y4x80GTiJGj5v0bDjFGZCS4XiOgNxB7JdeMClfnp0CKUFyRkGcaDcyBsDpUkPcBLtmnRnr5KTmJ3ihzIItxr9E0l2TSJhT6U70Rk+cLCJD/1yz0EngElX7kroNp6yH6XXPkbGHnf0wDBfpxHCJUfQmaBYQTiFO62SDheTDxbJh4rkw/3y6MEx2eHJqW7Vig2j5TobTKtkBndtmz8gTwzKx+miz4xBY5WTF9SzgzbX4R5wT5dPsBo8K9pY+PPZFRx1suQx+Ww8HUm3fI5Py5EvLyJbXpFX5avyda5/17l+37n+wLm+7lx/7Fx/6lx/7lx/Kb8mhc1U/nIslN/kqf+Js1DeWFUiumSrd5nN+2+5wwDvv+N7k6yU3/P9cumRP/D+R97f5Ho35fkzSuQvckL+jpL/A1BLAwQUAAAICAAAAEEAKU/J1ekVAAAKMgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TdGF0ZW1lbnRzLmNsYXNzzVoLfBTVuf9/k01mswwENiAsIowQIdmQLKKiJvhIQoBASEISgwgKQ3aSLNnsLDsbQiytVVvb2pdaX6jV1qpUaYsgLITYSmtrW2vtw7a3tb2l7e3Tvt/VUun3ze7muQnBW+/v/n7JzJwz53znO//vfWaff/3YZwBcrJR5oCBLhUtDNnIIU7cbO41A2Ii0B+q3bTdb44Sc5aFIKH45IauwqCUXbuSq8GiYBI2wIGjuDLRG281IIBqzdobskBUJdIYiwUBT3IibXWYkbjPRkN3EpPjdBiMUD0XaCXNrnYW646FwoK074rwMNMTMYKiV55XLMlM05GEqIbfVitjdXWaMKZ2TaVpTdzQaDpkxnuVFvorpGmbgLMK8TMzZwleSO4LHHsJl3hDa64yow8MsDT4hldNjROJmUBY4W8Mc6XJ12jvCHszFPBW6hnMxf4wVk3CYsZ1mjDE0wmGCXjhiraIMaxdoOE8WUm1nri19izQUokj4iYXiQk+vzbRkrDsS2OCMcCgVa1iMEp4VM6NWLD7erEZnRLmKAGH6IE8NMStqxuIh0/agFFlyWarhAlzIRKPd8QrZlHfUplrcWMa4hmwrbIikSsPmTjPsxiWEKTHTCG5ptbq6QnEGVgiWaSjHcoaICRIuSVEboorlo3uKRne5wao6i2G2ekqN7rhV2spLxc3SuBUNtdpuXEnIbjPCtqmikhCwYu0BI2q0dpiBTqOt0wi0siqxPgTSWhdYK91VqZaKFYTy0ZN4I6JcZixkhEPXO7sNVPbGzYpYzOhdYaZfmDEPqgS/CqwSi1tNuHEobIM4l9dObJGhtN/QnKKWSViDtSpqNaxDHWHyMCkS3AxHrLfJZKFMKxyqqNxVPgkNWK+iUUMTmofNdSa4RQeNuMWaetawuTWpfibQgg0qrtawEdewEo0ewhbQYdh15q6444KukRmbNVyL69gII0739MIMiqBiKyF/2GYKqmUrKrbxVgZfNMdMk196YIgnNIc5waZ4jP2VINSuoQMhZqFdNrYwg3pm5KFzDCc5xA+J/8nFdnRpiMBii7JTzsJbO5IRhmsLdmiIyeZzmJO1Zq8HQcQ1dGMnd5k7ulm3CTMy8XeNrLJLQy+u56GR7q5tsgrVeLAbb1XxNg034O1paJyZNez12mWQutMId5v1bSLHmqEbTY0oF4jK5HKzhneIJNWQXd0VjfcKx7doeJdw7GaOW4SQDHyPhlvxXmbEIc08zxqmIVVWOJwMGkz7/aJkHxjmkgbfe9jF3abhdtzB0mEn5jiP03ji8ky6WNQipO7UcBfuZlJhiwNV/elJFWUwu5FOJO0/WCPuHaZ8qw27w1G+e8QtuHG/hgfwYdZscZCEywvPhPgoBywUHxJoPkLYMVFQhurb/3L1h/ExFY9oeBSPccwfP+hwpGc7X2mEwmZwhAKnmCm6Rih+XMPjQi43ZKfSiUnYh0+o+KSGT0kO4584zxwLWsOWxIIn077CWbC5I2b1GNvCpgf7cVDDUzjEzs0IBiXXiJm2LSzOGsriwAzet4pEmlrICtTUV+9qNaOiqSqOsusYy0k7gWbI2GO8xCBkqUGNZlu3bYQFiKc1fBqfYVVpY8x42xkQG9IzQJgZ9HLud1zDZ/E5wswuo9NkPDjv2hCKdwgyccNJiBZmEsHoLmHl88LKFwiLxuchTYQZIByXiV/S8GWZmG30sCzd+Arb3arqZje+yn2BUKTNkhTraxq+jm/wTm0zwsBvndAqmRz0aQygoCJi97Ame/ASvqXi2xq+g/9iICY2jflrt6ygSGLCK+XySt/T8DK+z7O3WcFeQlEtizrQZtjslnZ1hQPbjdZOm2cHjbixTSis4VadFTQ51flvzqTWch6aJFrjwHUCP1LxYw0/wf+wQCZIi1ePGvEOwmUZhT5xjn7GdtKZ4ijUatYEhaFfaPglfsWu3rCbMwTs1DIqfj2OdTRL/tZgcHIkSuzlsoUV6BX8TtKo30tYGk2wRnKbBvxRw5/wZ4JicfhaMHbgHpLU/BV/U/F3ifgctc4ep+YQ1/OqhtfwT2d3dqidw4+vMHMcE3b24V8aXpfhebZpdjZblWZ7KBJhdj0cikklRaMscg1PQnoZ+S4OnxEjYjWHukwnEVqTzVY8+R+rruZSbB+5NcqV7M2TZEJyCumepJFGk7mbDae+rc02xbAXjcXfCA8uBPI0mkrTeO2oZTvIE4ozxaRMQiovWqNSPqvo4FZqLdmol2ZodJbsMjfMHU5KoNKsjOl4krAZi1kxOyCbt7rjA77MTbMJ5zZ3mLqMMyJB3Unz9aBl2nrEiuuGY2YemklzWFHonDECS4uH5pGu0rkazacF6TQ0zqsFVnTHjOS+c602LmOtSJAhnFm4JoXWsEEOZOdptJAWiUVZUhfVFGYaeCZJQyOvGgva5R4q4jyI/ITzz3iySosJS850moeKqVSjgJhBtpOn5dL5tFSlCzS6kC4aI6Ync1txCmwU6yoaGqobCSWncyJJY2S9i0qaRBezwW6q9NClVKZSuUbL6TJWvTOgwTorOZRk97x64abKibsxTpvoCo2upAqWYpcR63T84kRnZ4yRQdzsJq4dSednWqnRKuLiL9tmL8L+sDCj99qUidBuWsN5Oq3NHGwzpeZuWscppx1nNLrswQrTTfUsP/HVpWm3Zpc6oiy1h5QltF6jRilL3Kw1vOXuLi+yqJmzB7pKeKiZUJLgpg2ESCiuc4qnt3bwGzOoG22Mpc6dMSNSqjeaNifhJrdtPc5RQm+LWV36qlB8sS6GzcmXbugDnOlGXI+z3Zti8x3cSBK1nU7O0LrDcQ/6aI6buBbJSRX/tFmOU3gfXYY9ia6jLSpt5eBARtpHOa6vNmSzSJadyQHEwLxyJov1kyhI7NDaNGqXqmzOeGddrGFx3rkXLhwXuLdr1CnHPp7okDOXe6hL4tyFbswR3YxqtINYwSf1cMa2vtuM9dZw2nFp5gR/RKWZSTpcjlFcgOgmbJzQvs8UGwknwnmPRruE82y7w+qJqHT9OGVBlSPRXNpNb1XpbRrdQG8fIxcbLCIK6rvjbKeMqlrVWF3RXM0mlxmW0XPKvQzxcS9y5KLSO7huoncSnj6juimNxhuvmyYoxPHP/QoqkiHdQ730Lol87yYYEwbiDabXHEVvpfeq9D6N3k8fGEeyG1KnlzlJoyVclCmjH18vkscZdJtGt4t3yh3wDG76EKG28IpQ0XWFNXVN1Y3Nm+3imrrm+s22v/CKMv7buum6rdf6txYV7+bG/E3Xzb/WP58bmzb3XHlt8eZtRUXOyMuaqmurq5q57WXFvUsc3t2SPtRk9u90r0Z76D6CFjOjYaPVXBmK2SMPMscuiTLRfIke0OjDcpiSE7JXcWmRy4w8pNFH6KOs33X1zVs2VjdzujlEgWLs8XcFGow44xtxSHxMo0ck91a7uGw12k0PPUZ7Vfq4Ro/TE5zIjDFXJhhxVl8W0wVDt8Dox5rMHd1mpNUcZuLJ6euSk1jxPkGfVOlTGu2XDYxaZl2auKuNDcmDw+KqD3IyJy7NceK20WXqEbkYYQnkvbq5iz2sLVgf0ugwJSQmWZG4EYpwRnb22Exe40WuVAsnsN5NXFVPTiWLYk7dHBWeljO31DPX09nVjY31jW56xAsPjruJi+QsViFZ9/MafUFk7EnJuCIclu4vavQl+jJTCZuRdqmiOD2vkRdf0egF+qpoZ/c22xGrc4CWSYW8nMbzYl9nRBrqm5rd9E2pgCU8i3f+lkbfllAyKb3htWavm7g23cklAaMV09kynOBqS3AMDcRHB0VJPUt1obWiUg+aYTOeCpTJbNlq48gaE7jseDKYyomCXaYnj86FWqjNudp6V4jrC87hWRO/p9HL9H05QpHEwKkLJlj1FrW4iUvXHw6k6Y5k9VDEYarJCdCcD7RzZ6x3d6odS7X1NpNVR2+zYkn2dztFh76o1L9IH05wt3OiMrIkSL6qsrrDQafdbsb1wrAhQVhP5ga7WVri0Rzts4uGjE3ywGgnB5b6C9mLR3joboE4qHNtsrvO0mN8N4vE0k5o9CP6MRsTq1w0FHYy0TGtP4MFq8RF/JyxPOHakByHuNZVNHI6ODl9dOOUU2wbDRXNNdV1VdWcdK5hKTWtrt9Ql8U1YwPrYxPXiKzwMR63enj8WT5BTzwyIl1eTljxxkgNDaVCZv14X/mWn0FoXb6pclPl5Q7NpeN+cMzAqUx6qHA8TsrHJXla1MYOcKlPd6f7SFfUwrKvcg5v8mpDEbPOOdBvlkNIwi/GZf0NgXjmCP6fQOBuHTjMXTHGt7QzOqEnrPkPkEmhxqYWkzODVsf2h30ilZMm4X8yQ9HayeaSkpxn4HSDi/Z/DjuWHngzeDibJpURfyFf+4a+hYxJ7qr/7PeQAZhuOpMPHalZY3ubdOk74Zo9ubnDb/InkjeLby1sdG0LGgVsGQVLCHf/v6xYxFSXM83kj0k8TVZ3TJJkUfm8wV+LlAppwtRKy4pztDei68x4hxW083IUt0fJVTyqMolTcUUjFAzuIRTZaXWaKYkkP2asNFpZj3sJ9w4NuKmBSaKrOQcMm3ZBrWV1dkfHr3GGTWzujWYqkjaNRrVoNIkqIxxuYu9W7lamEM7jtKrNkl8r2EMON2ix3tMRkizH+RxW6lamcg6deSi/9BLmbWExtXHgj8RLJNEroS2pLHeLk/+4lemclpJObkV+GiN5FkniJw/JD7ByhGrqbVK1MMlZnDHEjIiMny2PnF0Sy2CORzlHmasq8zRFV84lzB+1vVpHFRknoy0tgUldQ1svvPnymPjL5JLjzx1PhlORw6gUcDqsnKcppChuZRHhnILz9Q01zav1wvVXVTdu3FKz4rJFVQ2rquu20KIi3a0Usf+mUt0JcnrynEKvb9QbqxtqK6qqOWHVjaAVlTTerRQTSnlsxWmOv1IFie3MKeHEgEpLS9kz1HB6GqsKG7Ytn9iznR9AcKGS/mKlpkp+VbmAdXFCZwoy23lQlWU8Z0KyVJVLCHPHH8p0k4OxBG4oIPoJ11+z6aew+PlnnLgqVMdtrn75eTb9nH4x0J/N7V/i+oH2r+CVH25x+xWn/Wtunzek/Rtu52HqQPu3kPJLG2j/jtuFKOJnr/x0iu9T+D+bfs/v/sBP25i/HL6X+o+A/IsPQ/UXH8Zkf8khTDuMmXKffRTnHMYCv891GAv9vuzD8B/gGUR/5Ot83iFQARcquTStYuormLtqnIuVWIRVvOLqFCd/4kLrz/SX1LrX8aoK35f1o3TjESypLfYncH6x9yLvxQlcuqHYe5n3CnnoR8XG4n5U8Zjq1O0IVj45sP5ZkI9HtczFOkxGHbfrMY8Lg+Saf+VRjfgcX2XN2SBnTYUG5+dwH9DCrb/R39mt8DhyIcvZ1WP+Q1jQhxpCH+oJ6xb34SrCHtzGD5sIx7Glrh8Gs9Ra5ip2hpRl+7JTg6rlyRkVLMthQjN9OX1oU7i9vUz1qYcQLulDlJCAvQczfC7p6jmKt8iwG7OwYe+pIz5XH24i3Ic5fh77TqE1V/reLQy9T6Z+cO+prgPOjmQvC1kCwCaWyWYU41rUMMobsQW7sRU3wMDDLO1H0Ur/4FE6ck4iT0XL61igYouKNfz8T6x+DcqrmM9XepVHuRiX11JYnmTsbscdKYz2Mu4q9/8ojUWwzl+cwIfKXP24hyHZw1C4fNlHcZ+/uESeEngwjV8Rw+EvSeCj92Fu6nHvHuTsxdRBYntPPetzPQe/7PcJwl7oQvA5nDXQoZXl+LJ9OQkc8GU/sxd5ZS6Hls+VQH96gWWu9JplM1x7GEfuH1ij5BieAYP47N5TPxj54jl58UVm4gDvcxquQQj7EUUPW+Z+tuVb8B4cTt2PpO59KSms5PFAO/d28FOIta6TrSHMEuliHY0wrSj3dvCcGM+K4r3Ygbtg4yHE8XF089I7cQK7HClVQHsds1UEVexjES19DVqdiv2n2OBzVLhVzGWppV/vB/HF/SqUSpVem3QSubRw1igx/ovFeBfuTooR7+N3YkANxd7nvS9QAi8m8M1D+K73Bwn80PtTviTw83X9eGXj4mP4DZB1BL89ij/UMV6T+/AXgWtfmcvnYv38hwLnflLugwbmZyDAKpiLtzIcN7CBvp0d2o04BzchgJtxGd7B7uKdDM0to3h9nec+gA+nVK6W3wmtl4/i1HTKNir8/j5S2RbIo2DQTIWdlNAPylPSUsuy/WKQUWm80kdTmMnspE2RN0HT73wANzFZ/c4HMaWfZm7MJ98ROvsZv+coze2jAgUJKmR9y0kRbpInIUzFYswJKvki6++pnxykJU7rOC1L0CVlbp/7KF1eluvLTVDlfZhd7MvNp6rsBFVnLT1KNT532tQf33uqde+pNYOmvJRdOFg13Hg/luED2IAPYjtu4+vt7A/uwBP4EA7gTnydZfkd3IPv4V5HYQqR+y/oLtaKk5jBdn3BSUxxGrpKxa/hIjbs5F8aaxxOYX0KHvlMmHKVRRK2+D7Nn0+1rAX5VJfUhZGe837HK3wkJaJeyM+peYA4vMUD/o69Ijs3vlDDMWoCGEmX08X+LjXohOD4HKb5VEZMrJq9ouuAdE3pRx/Lo+UIXf1MPvHTpqN0bR9tY0m7BUFHIEvkKeVtc3lx1ZfbR60KY5WTtm5f7jHqcMz6gLgo4SZ0hMJChHeXdrv5FGGvRRZvW4Rns/C4ubPMwzQWLu6n3o0H6S0+zzG6EZDbTQBL1fFwx+hm4AjdkqD3bBiUZCXbKvBRDtIPs9P9GC7EIxwWH+WQ9RhL9XG2iidYvvtYyz+BB/Epvu5nPX4SX2H5fhMHGeOnHcnORfbrWKViu2PuJ/KS3vskFnL7VeSNtB2Oc275tJaS52IOaSKu6f5D9MF8uoN303OM7mQ46J6RIn2WNeFl+n4qUL/CVF18f8CfoPvvw7yD9CA/PZygRxO0bw/y+nF4o3QcoSefSQ45V5r5dCBBT+3BdJGedByjI4LO1TzI8TAJOlpbnJJeZXFKeCfWLc6nPta0upJ86k9qXD592tGG2UKJu59Jdh+j40l6e0/1jwyBX8YCPI+LGcPVeAFt+Cq73RfZ53wN97LF3I9vOIhORfaCgpPwOIFvxTCbYAR2DWDXwthJ2lCYxO6zbMIJera2OEHPTW14BN7irKkNCXr+GL0IDkuu4icHuPE4877FSdG3nRU1KEmBXcn/Uz2SZadQvp7XlTRsOdvb1/LpGxxKXxSzcQAtWFzCcZR1LGUx9JLCoE0R5PPpOwK86Oh3B1GY64TmpzghOoQZvJvZrPXFHKiW4RjK0e/w4gZH9GUqXhrUHE79s0QHHI7mO7rAe8inHxylHz5FDx4YoSelyFJcjq5lK8J7HTRFBSmTnWuec53mXPOd6wznOtO5+pSzefZ8ZQH/S3uhcy10rn7nulgpdaJHNicwa5RAjvy+bK6yBD7ajYeV86/0KUvpVuXCnFzlIuVi5VL4/g1QSwMEFAAACAgAAABBAHnq6BZ7AgAAygQAADEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuJFByb3BlcnR5LmNsYXNzlVRbTxNBFP6mLWxbFyjlIiAiN6W7BRZvIJYYTdVIUi4RwgOJD8N2ugzd7q57aeQ/+WIikfjgD/BHGc+uhBpBhZc9Z74555vvzJyz3398/QZgBZU8UkgryKjoQjdD4Yi3uWFzxzK2Do6EGTJ0r0lHhs8Y0iVtL4cscgryKm5AZSjXRdswPUs4hue7bRlI1zGa0qkbu64nzW0imt32XU/44TFDV5vbkWAo1jqn7IS+dKxKzNuroi8mzUnnUPgyFPUY7VdRjNFMeOyJPAYxpGBYxU2MMCy4vmVwj5uHwmjyRpMbpttqkQTTdRrSMqqJeSkas7uUzKAkArYaDNXSRQ1a7Vp0lSzGGJDHOG4rmFBxB5MMpatyUJ0e9wPxS5l1iZ7an29RuaZA7SJDHtOYUTCr4i7uMfQnAVEo7bOAgN5bvI+4Tc5c6RIFFxBtX0GJYfFK0l59MIUXUpMo0BmmO2Trti0sbr/wraglnPA8jmH13zfzV0Tbo56punW63L6adMRm1DoQ/i4/sAlJSapv6LIe2Gfo2Qm52dzgXhKs4AHDWCfwbeSEsiV+U5jfcSPfFK9lzNx73viLcQ5DdlME4Rs3CBWsUMn/HxgGdd1xhF+1eRAI0pntTFAmflcs0VikaHzTKMRjSF4hnpzEFhMb73ahDIZ58tZonSE7qH8B08snUPT5E/ToCycofCKcBom+w5QBauIMJpHDFHqpVQYwQ9gijDMmi3bTZOf0zyicYmCjOFqeP8Wt4igBSuydYurjRrwox14ihOYDc2dWIyQ+rJgIKlEhGqE6JkjsEiHdYO8U3KdDHiZlPMLjxC7jSZKVooxlrGKEfgTjePp89CdQSwMEFAAACAgAAABBABpS/B2BCgAA2BgAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuLmNsYXNztVgJXBTXHf7e7sIsywjrCh4x0Y0hEXZhyR0VoyglEbMIDRSLaZRh9wEjszObmVkNSdv0rm3TO22jpvdh25hGE0UgbZpeSZumbXrf933fdxLzf7PDsgvLoU39+WPe+f3v4+2jT008COAqdl4AHngl+GSUoJQhuFfZpzRqij7Y2NG/lydshtKNqq7amxi8tXU9EvwMy5xDGVvVGuOqPsyT2xRrqF1JByDBW4ZyyBIWyahAJcOaJN/XmEgPcr0xbRr7VEs19MZhVU82dhtpNdFJpBikxBBR5BZDZXwKmxCbJCxmWDK1tsU0lZG4atkBBLO0qmRUYymxmdEtZYCTCPF89iy7SZxaLmOFYMdr7NdDJPlKGefiPLqlJBI8TVJ218bn57RpGnd1efOBjJ6wxZWtaouhW5kUN5vKsRphCefLWIMLGBYV3CaxBwyzVUkMkZZq50Gq6wmB4ULB9UUMibNhNm/axe0F8V4row4R0tIwH6E7DItr66bBlKMeDRJiMhpxcYGIzoVSyza5kmJYWXAzu9rY5XyaQuSDl8q4DJcz+Gxu0b1wbVH+Ok2eVBOKzYnulbhKwjoZ67GhwCULsImDAVWzucmwvqiOpxBn5y+AjbhawiYZm9FMosw412JoGsWKYZIHl9iGI/mqYgLnDjr8b5XRgmcJ988uM1xcO9cdFzAvOh3fvkbGtdhGksbb2tu6uwqDaNJG22VchziDP2HotqLqxGl17Uy8ul1+7GCoSGhc0TPpWNrQ1MRIAJ14toTrZXQJjLwkQRpS9UGizW/KKJrlx3MI1+Qpw+Yxi3hWBnmM60q/xv3YKaxrZngAvdgl4QYZz8ONDNH5Xbmm0zTS3LRHGDzqdM6zLBDnAdLFHhl9ArRMta7NKGaSJ8uIWr+MBJJiVR/ipmpzGodmQgiAARmDoIgs0dSUas9CarsA3StjWICW7FM0IVQnUjJ0GLRCllMpvqtq64oRuQmmBEuGLehUTB2IG0KTZWnFtLgYl9x2OvvPj5sZVsdMntaEq5J+YvaQadi2xpOTq5Zg4BYZtwrp/VxPWjtVe8iPFzAEyOQDxKJux8Sh22S8SBwKWLZi2s6xcrwEL5XwMhkvxysmecolUHJQ1WpNpYX6qQaQng/gVRJeLeM1uJ0UOXW6Iy2YUzRSAc+eX1oQBZP7TX68jlD7woqeDPcJpt4g4414EznIXkOlgtCcr/WWIcXsIv/ieoI35a23UVgLz2oqouUQvLhDxlvwVsoNKWWYU14j1QlhRYazFd0mP7qomHGLmewA7pRxEIfI/4wBhtpikVNMTgl3kQ7yotEB3E4yctOPdxBcfTiAw3iXKL/vFllyNrlFAfDhvaIAvI/hxjMtAPmE5039gqMPyDgifNlP6cy5K+rBh2R8WCSA8skkch0fEetHZdyDj5B3DIrMd9Hs2slf8uMY+UCSDygZzQ6R/PcJe93PsL2IVRayUtRyh3FSxihOEXNKkqL10tk1PJu6RFoYlzEhgmaxarUrOmW15NaRDpuSiSV2PyrjY3iQQdYMi1vX84RhJsm9thYT5AyyHeW0EErxkNDLJxjWLUgvRbQgwvtTQgtxYazPyHgYj5A+0hl7GqhrmQWa73MksMltyisiI6Uo+X+eas/USv8I1XI/vkANXJJrtBwrPP0lyq4pVY8ljFRacZwwpimDtCXq1ZdFvH2FoXdB/J2BDLmqSEWrsyPe1tJLXctkTugRqZw2uttar2+lylzWpQ7qip0xafGCwvsbZ+p5E2FeUdh1FTlV/F7n/PfOxHMEZM20RngWjgt6jmmNYrG+sYeydIuR5KLPoPjYkUn1c7NbJGKGu2vPSvxnWvYFWEqIIQ1mWwTRbs7R2WedZdfZiVa3IK9Z1GUriWFCdfUomXwgY4lCGilaQGeBoeb5ZorpRZqS6k8qNWJWcynD5nzWC1LbghJKj0hsWUSd76+5hKFvDpcR2vpf0940ivSuuLI4xfk5929MaO77NdBlZMwEv0YVGq7I0Y2Je1TTdtDDo50LZ6bUHdxqGDa1cUq6ndtDRtKqLMVfAvgr/ibh7zL+gX/So22KoKrvM4Z5Y9zhmW4oA4ro2KkBKk/lzx7Lz2bupSyBbdQKadyqiRvGcGYe8Qoudo+k+dltZknOfbdu5m6Lomld1EM3BfFvhrULqx89lRL+K0rlEzJ+g98G8dS0q3MYsVIi26GcMRm/wq+DzPtMVNaeIOJk091B3FhZyvwBVsYCEiunUstkSp0zpM4SyXaR10ya887/vznd4zfMXZOnm8bPKhgOqHZ4SLHCfayv3um0qV8J95t00LTWht3GK7zfyGjJcLZAh81s6xILd9NRW6gtTHVxxAoTDKGptLMlKYBUi7ZpyQqLx4U6WB82TAffeQzRSLHDI0YmvJ+KaowMGBQGXCzjF/ilny2hsGRhJhCYn1VT3mIbwoxivk2npNSiKZYlfgvyT1pLYisYLlyQpiW2kp7ecx8VL2XnMC4mh/QA1GOdg68iCYav0cyDdpp/PW/eTXN6YtP8G878mwiKX7dy828hJH5eys2/TfNqLM3NvwOZviX4Lo2/R6NhauV99G2KnAKLPACp9xTKTiJAwyANQyexJFJ/EsuikfoJIo1xrPKgPhJtmECNOztO1xm+T39XQRI/5RHgJcTC5XR+HXV566mH2ogN2OKy8AP48UP8yGVgPX0Zfc+PjGMtI8Qoo/72EoF9hQdjaBrHFg8eQv2xHJlS50KrC/djikh6aNOagNvmwtXch1ZCbPPgEKojofZRdByCHAl10+AgJN8R+LxHnftTiG34iTP2rvI2izinRtpFvZVEEtaJTwIEoqGeUTz3aGQMuw+iIho9AYXmB1HiPTpJ7Vyx+DCqxWcMnD4qfe64awb1CnohgiwdxA5SaofDRRlKg4vZ+VlGBjHkMtJMjIjDSyOj0MaQbl5dRoBlVcgQ5Op7cpABh90u0nS3A+eH5wlU+Zp9tDORU9ZGV1nLI6H9oxhxFPT8UbxwNgX1TiooJPgCforbXSt2uEhrIiewZBwvZtQyS2N45bHQa8XKGF4/gTeDzPm2YznMkON4u0nsPeSgfeQ9exx8L1jQte3P6O/PYbjsbqYtIdbqB3C4N/T2U3hnnMADkegE3uP6YnQU759ylKxiOck8QL44FPSIoHfBHncdf120nkCW1Y/jgx5ieqk7uVv4XC+Z7AhKQvc2PAJ/6F5SCbk9ufsoTuw8Ps18A2S6QVxGXyGDCd9prIFPQrmEwxI66T882eFp4qBww5sbniZLzb6HaXu+3JD+k3RUk1zpbiGeSui7PdrgCHYIgYYxjB2E73h9gxsWNQ0rfGN44CBWChPRhKSdwMeFJj/pwc4jqBTabWDj+LQXefJm7XY1fTfR380UNs2uX/gWI1JOfFBZdfnYQXyI07XRSQVXRXPabaCIOZSlIpgqpJL14A1YiyYHnQJwZTlp53eOLwrsRgcZqAx9NvRo6LHQF8fw+P1oPT7N/FV0qZrGVXT89w78H/BHB5CedPiTEwYS/kxn/4X/4El3dJp5xIj5WAkrZRIYW5TdYZV40pmHnL9VbKmjEg9hlbNlWM6Ws3PYuVjxNFBLAwQUAAAICAAAAEEAIhjZPWYLAAD4GgAALgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1Byb3BlcnRpZXMuY2xhc3O1WAlYXFcV/g/bg+ESCM3CtCErCTuTfYEkhbAkJMNSIETSpvgYHvDCzLzpmxkS6lb3RKt1qTZtXaptxaXaFJsJJNqmLo3Waq37XqvW3apVu6bBc98My4RhCX5+H7x3595zzj33LP859z128cxDALbQARviEK8gQSARSYSMw2qf6nCr3m5HQ8dhzRUgJG3XvXpgJyE+L781BclIUWATSIUg5HVqfQ6Xr1vzOnym0af7dcPr6NW9nY4Ww6e7Gk3Dp5kBXfMTEtVOj+4lrHEaZrdD9amuHs3Rq3b1qg6XW9e8Ab/DonBUyGeZgnmEpePiTU31+/Vur4cpHZWGt0vv9qcgA/MVZApcgQWE9ZMFGx4PK+SyyCNcTZrfCJouLael36exWi0NjbWVhI0x1JqJu8yGNCySlltMOJQ3u4PNZZ+w3e0CV+IqdkhA2pZNutw5vX3KUpCNpQqWCSzHCsKWGRQMs1V7A2Z/TnjcbClBWFDVVl9RV1vZblmrvbKhvqZ2N2HbTEeeSiK7dxVhvhVswYDudrSYmlan+mxYifhMjsw1ArnII9hUn8/dX+Gv9XIk5uTlO8dZuoJeV0DGW4vBqzWRX+yTAhQqKBIoRklUCI1HqBn0Og6YekAz2Zqdep/eyWfcmzdBeKXhdmthgTNvOVErp+4PlKViLdYpWC+wARsJ86KXCclyazVg8PaLos5UG5lnCZuxRcFWgW0oJWROJiEoPaq/XjsasDLzoOTYLrADnKkJXmt6wajsCflsxWy5QAV2sR6dmt9l6h18+rwpTn9wonrsIdasCtUKagR2Yw8hLWqVRWrS2c0abz8/6mg8xbx7pV32RbHxgoI6whVRknKsoEmFEw0CjfJQyd1aoFV1BzUFTYRVU6XRPvmjJhgImpoN16BFYL/kju+W2xwgrJ5VyNrQijaBg7iW7SyPZGFYVtSJJlgpFYfkwa5nm8daV/BaQsHsc8WGdnQIuNDJ8emP5GAZbz7XdJMCuwS60cN29Pd7DW+/h8+TmRczdA8L9MIttw4wrHgIV0XRhWcdzdarLBMEr4ABdn5CQJPh3TYjFE6paMwEbzS1Tt2lBjTWzoRfQUAgiD7C4imUYtW7dLeV3tvyppc49cHkXkcF+nEjIaWLa1qNbsrTRWdsg08KVN1shzi8XuANeKOsdRK1CMtiA9YErLoJb1bwFoG34m1RWT4qlgPXI9NqQ8xjxESgMY2k9HcIvBPH2B6GWe32cxStyZsMCTFQQsG7opoBtonu7ZZhdLPAe/BeiTGqR7sUY8JkZcl4H0GYWoBdzrqUePw2HMcHBD6IW1kX7Yag6ubwWxhLl4M2LnUfFrhN2j2jwzR6NdPfNCpKwe2Ewhm6DpaXE2k9rFS6U+AjUuXEPgkfcuZjAh/HXTJgrSZg21xSK9IBHMcnBe7GPYwTlviGrpmNHDGTDSfwKdk+DIzH6cT12czkt0pA/ozAZ/E5DhZfkCN0a4ztZ+V1CbefF/iCBMwkBsx9Wr9sPE4KPIBBngp7g5A7O2uxvAdxSkFI4DSGuH7PpkEipI9WpUp30G8l8daZ/VMVzcP9U9Ati90ZnFXwJYEv4yFu8uYihOPGa3RK+M+NqcakssPJc46wZCrKehZmw8P4isBXZVQm651hX8p29usCj8peNmlXU8O+6iZZML8h8E08RogzOLJWTR1ZY1VWVvjHBb6N73CAM5R1Ss1j161Yxf27smIeU/A9Zhtf5e7UFTRN2V1WH9VcQclefdSlWWBjw5P4gcAP8aNwma5UgxJrFkdhQ0uPaRxRO9zSPj8hbJrKPpppGqbfUREM9BimfqMatZMsTz+TBumRFfoXMnl+SbBPdTzum5/CrxU8LfAb/JaQHfNALbpH2893HE7hutr6/S3VzQzdzmlJy6TgZwR+L6Um7mnY39QsVfujVO1PhM2Xk4HjxdfGQm9OwV/xNwXPCvwd/xgF4TCN4VLdbNeEpoaGFi4XzkuXLDh6TuBf+DchNWA4jSOaWalOxP2J1DEgKRPxeF7gBbzI7vOovRpnMtfJA3qgh0f+gMrJcgm+jQJRLHxrxcsyml4hlMdkmT3osrBXcVHBCN86iUZ7akua0/B2c4n2qaZfC48XxtpsL1uX4gUlUCJHacCo091unQ+TkLdXrr1KiqBkSrHWwjxS0N6Y57qJUtnTJMb75qn8OrEa0zxB6bKsJWoeH5cmmo8OhTIZ3y6/XQr3cIT8WV4781v5pJWGvOikO3WvVh/0dGhmi8xHLhvGEcbdtOaA6uplGIjM2sayzq/QlaMNunXQsRW2ezPfOlWJe4S7Yufh9skm3DnpYhGDaGaCy2gEeMudZdyFx+zeYmrILYxb9XR0qjlsnpx1hL6597VzYAx7mBuiaD3WThHeteyw8GY1uvTegku+wJRIFoaTXYYR4EZX9dVpDLCd/vQkWmOjXMpTKF9QARUSVo5L1719XPIdTmt/5lC7VBdfPrm3TfVM/PX4RJUiTOEN9qjeTrfmz3EaRm/QN31PE8Vo9VdzWgxvOT1v/uTVStXtbuabeVkGFU/RnNaytRzcoNJaQctpRQb/4Vae2yjnNglaSssyaAthx1wiZczhGTiWnkilEh/uzKDthPr/Rdxki7PCO210NZUrVMFYT7u4NZtkjTBtGP5rRt184v/v5gj5tdM3rJe6LJmqGNjcRnfJ+K2Dq4So9Xq5ArpVv19jENtNKL6sz2+MmeHPhCL6e1iiZWmFnJwsM2MQl5RRFFKoIWbrM4u7Buf3xB9pUW5WiHuW1bPyjUL7CUunJ+UGNEzMPU0yX2zBbUGm/OTLo0z5FZLfcfJSwO9E+U9XcFVewKMd/FvS2wtOgwoKT0EpOIu0tsJBpJ/GwlPIeoAXiRZaghL4uZSfy5CC5cjCCl5ahF2Il6LoBSjcyYI2DWJJ/VmsbDuNnNKEwjNYDQwhfxgOQmmiPXEYm4ivhfPkiEH7HNaWJhU8iCx70pIQrh5GJWEYDI+lil0J0+IpObJonaXJo6JT7MnDqJeT14TQfA6tIbxmGNcxo81uizDeIkcWY3tpqj01BLX4XiQNjDwtx9owdI6wM/CAd7whjh9HiG8grwNCeBOF8PZzOF4qltyOlXZxHtmS592Zt4Tw/tuRURDCh8ZI7CnW2lmcaJODO+xCvj46hE+cxr3D+HQ8DgyMeOwJUuP7pDbH7Smj09kDF5+1J5yUHrLMfD0W83M1m3kNmzMXG5DPN+AC9KCQ759FuAfFfE0rYWUdfCFZi/NYhyewHs8w5XPYiOexCSPYzJ3LRpa3hbKwlYqwjRwopfVsCyndieSLyFbkX5WCza/KL7BreXARWxU4w5MXsEJB+wXUKTj+IlaPYBGSFCQrOERjjMDLrHUWS0zgILGTFWe0hCPqNtwYCQsnR5gMnPPs4/vPo4tf7MwvEtt42PLbIctpETc9HMIjTisEJd0gvsZRWDiE8yF8q3AYT8QxSesp3D+ApXVFIXz/Efz4DiQWPcwcrW1D+Olp/JxXB/GrQfxuCH+wYs5ZGAmGqsLIJk/VSV2Y/8+D+EsI/zyD/0iXv1Rf/CiWFLP/HsXCIvkewoUQxQ1R0hDZTg6MDA9R2klwUyI/c/IdKuywnUjnZzlHfwWvVKKUL2UVqGaaWqaqQSN24zrswWHsw808ezfq+Mpez3o0sAMbLYfkImmEf8ZZBj4OtvCTFyD4+RLSLmAem/oV1MSydXaGTVaxSDavY8vLbJ5XGKKMgnuhJAwgIf6+sdhKYuWBEmtLzntRTszOhTHCfiUvS4I45b6xrA+z5LIzV1piVlGO/N6PBFrNc0VUQuus0XraQJut0VbaRmW0g/krqZppS9kyGVRDe8rtyEY71fLbiSram5SCE7SP6pBF9TzfWG7nCtpO1yCFmqiFWmH/L1BLAwQUAAAICAAAAEEAd3MElN0XAACxOwAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY3MuY2xhc3O1Wwl8VNXV/5+bmbxkcoEQQBlEjBowqwERlQQRDEEiSUAIRHAdkkcyMJmJs7Co1aq1dV/qivtWcV9hSIL62VqXLnazu91r99buX1ur8J1z30smmUwygX79AfPeu++ec8/9n/3O8MV9fa8AOFH1+KCQY8Gj4UUuoXBTYEugOhQId1Sv2LDJbosTchcEw8H4QkJOadlaC3mEiWZSIh4MVS8LxDqbAt0+WMjJRwG0hXEa4zGBcES7vaW6rbvDDld3RyNbgrFgJFy9ORhur26JdAfbYsww2M6fExpT7JhVrbCZqFGESQRvoL0rGCbMaoxEO6oD3YG2Trt6c2Dj5kB1Wyhoh+OxajOjerF8GtIpGofgUBZ7azQYt6OE4sZMgkQT4epWM8NQ+TWm4TCmitrdkWh8NKpVZoahOlxjBo5gqpDd3jH6Wo1mBlMdiaMsHK1RMiJGsXggblevlk9mHTdgyWqzNI4RotytgXDcbrdQRpiRYhC1A7FYsCPcxbBU10XCG4MdTFaBSgtVGseimnDccBQjXV28ZJuZ7lKtsmORRLTNLmnZ3s0SeFtWrGyoIxyfQQfZqGt9KMUcsa3jCOeUjk2LB7NO2VpB6HiNeTiBYDkzY0MVkgmgWgsnEUpHN9WV0Ui3HY0H7ZgPJ6JGtlNLKBvjdhzRTtZYiFMIvu4BZoTyjOaSaWGWczFh+gibWcWmEssDKyk/3hmNxOMhEbUeSy2cprEMDUMMJZNhspq7AtHNLNNxpY2pGLA6Hg2GO2rLRkKxSWhYyYuwXFBpJCwbq5JH5bheIk0z4cgR8WEvDAXbArzNJqyUtc8gPHbga2f0uhGFMzhnJh8UT7JFDscgVmu0YA0hL+ruhHD0yObQv93aArTiTAvrNNZLvB43JHayFttCdiBq4WzC7CxYNAZjcScSr+iO80IM5VnIkY/zNM5HgKBDPKWBY000HAgR5pWuL8sG8DCmLHAbOFbZGhvRQSgZi4bYTUIDjAh2Vr0OX/YAJOVIkgjF2YqD2GRhs0YIXYTqA6RnTYrM7C4s8TGlmdZ3othyeViaiCeiEh4j6LZwgUYUYgBjoOG02WHzapN5ifRkzVEiwW9SNlEXCYV4nBEpQBxbNbZhOwsqZhqIR9jrD+nnYqY3uOOstItwsYWPaVyCSwlFw6dwkO0MxJrtbXFTGKwXiss0LpdteMI8bOEThIosIBoAGx3YfLgCn9T4FK4SDoEuO32PbjCSeddoXIvrWAaTHRvaOdCPgviaRLDdOM4NGjfiJha4O8Fin1Q6HMDhIxlR/vSwImi1HZcVbtW4Dbdzjt5sb18tapo4BGAeYvlvxp0SsXYQ/KWNmZTFIUKY3S1mcQ9XPxkEzSCWD/fhfgsPaDyIh0aI+E6UOz0WYR/LY6DaNscSXWKvZ42+hIu9hUc4C42Gcz4exqMaO/EYJ6P19atWnLdmTcMSlmZ07fiY7AmNJ/EUY2dfkAiE2I6mZNr3epn6jMazYid58YgjmY8j6vMaLwj2efY2x6Is7Bqip5aobZti9UUpefcQJqXeLY5GA9vFEn1IIqcAfdhqYe+QAMvKs/DykBrZWdzC/4wK9+puu82HV/BZjc/hNbbujohk/6NLR0tETFMrbtWH1zXeEFzyuKqJB4LhWAHewhcsfFHjSzI+PiWibIDNO9De7sPb+IqFr2p8DV8fJf3XdfI+pM5st0O2FJzHZzS20clri7iZeEfjm/gWh+5Ad3do++IYJw4O90PMf2MibOyb/Z7fLnWfmJrwHY3v4nuMTcwOszsvz4zNoPZhFKGcPFyyiu3IjolfvIsfWPihxo/w41GgaHUbhtw2F5NNpWmtSfatjFWm4UGhAD/V+Bl+Lutz0SGqmDR4fVEtxwWpQH+h8Uv8ivUc2cpuXDpCDFlflia9rPEbjd/id+yaToVs8smR6dssS1+2iJvEdwTG9zX+iD+JtQS3BNuZ9vQRFs+O1LBFxKq3SrXwV42/4e9s1+12rC0a3GD31wFNI0XLbLl+yRBGA/n+H/inhX9pfCD5fu5B8ODwEAiFzEgzJ6yYBO0PNT7CPoaIc8ziEJdNRcPgZSUWcHVFREqCQTSyVfLXKEoQC2He5NHklYTAXWpXZIttkTVqC2kEy6dcyudak3wcCwdH9E6pRX2kaZxF4zVNoMJRfGOV2xZbUVtG42nBub9PWOujIppk0WRNU0TQQcHXCSWsxfFR9oFg1G6OhJsToVARcuhQTVPJz1hwec2sF2V2/sEldCb7Whm127lG5vqdoyYdpmk6HW7qa8GqYWOaoWcgk9zSREdoKqYj2UWiNjtJWzCUyUWGq5SBPFpTCc1kyq7A9v64mhGm9aKUYzSVmnbecUUflVOFRZWaqsQsjsrSGTI/1kZHIhBttznY11O1ptnG7oJcsIfbxcSOk6GfW3Q8J/gs1t1sbx2wlhM0nUgnSasa4N7TlNMciwZtQ1oCOczwUQ3VWrRA08m0cEiV6FTh0jT4IhtFy4ENAmPpyIXMEDLmPJcWcY1E3PSenAHBTDSZxsrW5hF3xSiCh+o1LaXTCId2BTbb3P6zyluD8U6+Y28Jx03VnmGTmSpQlq5BYx6dTqgZ7rdjhJoD0NvUyDGfmghLR9zkAeZhL94p4saQW+LvErfE67Pn0WHyjzmtRmi1phbiJnZiPFIX6ermCoIncw/dYZQ9WLXiSolo1Dl6GTKThbaoVdOZtE4O/KR44KiWuW4YyB4FdBadbdE5ms6l87jMGMtCHK3tbW22axuySn3GgJAxRY0iv8gS0LSB2thNBoAQi+/v2MqzQJGay7Zlc0dIHK1mjY2iCHnUKegFCSsOQtujASC18J1FyKeQBOiulC+OAbCMYfktOqyAuukCi6IssmSIw0bhJyExrilBW0zi2ZiISUQZ2rIOChk1tE3TdulX84MxXpUryTiPolti88WaPkaXmNTJfOw0Zx/ucQMZLZ+F+LimyyRUW05lKHmertD0CVnLCsbqu7rj20XYT2py2tc4N8Di3ldrukbcOzfR3c4IFMEn7llA14t73mDKpyznkwfgjvV0EzeMdDNhfpYzvBSjTZGEHO5UL2a3C9rttfl0C91q0W2abqc7uEUZAw1D0BUIsyO0Dz3Ld8raF2mH9Lr78uluuseiezXdR/f3FwZGvlMjkZAt2czTsmpN/dBM476rlbT0oKaHhNTTFulmtO/GE6KGz2h61Gn6wvGotNxFXFg9Jub6OGHlaB2WE4TTBM5iwaLkJyUvcds1O0tNkM6ZLekZetai5zQ9Ty+w5adE6wpGo5GoI9GqREiaQ8/y+pUt3GtmqpJf9zGn3ZqStMfY+io7FNgm8I/RptcXYRz1auojbnBzA20SEwln/P8Ej1ODklETXXbUlKwva3qFuD22Nkai9ZwTubLJGEMGkZWtLcJ48ZMJ+A73A/Saps/T64yF0xetHFSVLDvg7FuXxqO/GaA36S2LvqDpi/QlwryD4sJgbgmEEqK+occ+pvuit+krFn1ViquvZT9eNIg7PYeJcNJHZGqZ6Bua3qFvSuMcvNA2Z3ENPvo2fcei72r6Hn1/iK+5RQ2rwwi6YqOE04bBJU6qtiuiH2j6oRyXFQ2t2OtDMVuW+LGmn8jKeVxxrhV2RSikn0mVxU3soaUNDQ0ZaqciTKRfyJxfmqUzTfHRr+k3Fv1W0+/o94TK7PXUYJPwBcNiJzFu1AhzZHMHQs/J/H36o0V/0vRnOcqcNESJJfUSZFjNHXZ8ub1d5v5V099kYh4PGRAs+l9CRfbqvcT9cmd7Pv2d/qnpX/QBlz9GLYx4pmPPAvpQ00fi875gbMXGJhM0xMf2awU5CCroPyBi2SQdXsE0Kkcrj/KyfXSbluG00avpkSvAodKLbyuLvUXlEaYOscxBjTl7r/JpVaA0t7uO9/b38ssPtpevG8Sm33nVeDXBUoUa16qJrPQD5jBSxhzTEb4aT29xR6AmazVF3GFcONGVMiifOlRNtZRfq2nqsP6zOrNKUyDO0TCnK7CN9S6e0CBcDpe+4kui1W8IesVaHamOYvSc47n/GL0lg9gMoFeiZlpqllbHSOjLht5wDpz24/1HIMYFYpYqG/Jl5dDCZXlQTvjyV3OpE3Dq4yVDLXBBBhPNlscX1hIWZ2cz6iG08Hjiv/Ad4kF9S5jtlwRla9mn6yJyCDehMRi2mxNdG+xoi9Noj2MZ2jYzBu6zr76/8WHdzO0PawaZgTeEmenfVWRAUDCaldFZhg0RVLA97fzLqYRSLEZdSSYek34GOuLMHaXZ1X9QZjZC3OZlFw47xRwBsauyRt3/XJgxhW3C9jHAdIC1SRoOIxvO+FCga0N7oESOPEvmzM5y6inPbMqDaeYT1mQuu/8j+cV8+teRNFlykiktD7B3GCqXUytwsc0e4LIeOHMvOTH1O4sRWulMZXsmTiekUvooiIzRNib0szcZsmSefOc/iFlLJ+tAAsooqdEE0mGcjueCN9sR6jDNp/HgsFWZNTgPHK6VNaTQGjjILTluhAPZjJPnZBpko/WtNj88WmpOhgucTHis8OQWhRvWeCweDXQ32fHOSHtsQq5a41NrVaulztRqnWIdHpVaPhjeEtlsVzeaRZgisDHQFo9IhVnQNfjpy4NldomcBZYFwu3cL5Y0RiKbExl9YQRC86upg3rpLDk6bdnwt3WBUGg1Z77aQnX2CF/tNjBa50rNep5WK1VzofxdyIVdm4y1a7WCn3LVRnnq0KqJX+OpCV61yUdabdYqZM7eOwOxpQFWTXshzeTZEZ/qVhdYKso9h4r1nxQOFswByjkQXtqP+J3/fcTd6Vm+eE9HL08l2DMqi1Nn8zXFxPvcKqhs02q5aixUjQzaRTJwsVYN6vRC3MMzLpWBj2t1mlpWqJbxDNMefEKrerW0UH0y7fcQBxI4mPlVwutqrerUkgn5akahui7TF18NrK0bfChVN2p1k1oox70hroWY/tNCf4tWi9Wpheo2aSlGiKaF6o60c46Rf7mxlje5QxjfpdUpalGhumeEg/YDzxe8kfu4T1X3a/WAFP2+eCQeCNVFEuF4oXpIGs8DazsZGks9IrJ+RquT1cI8tZNTdTBezOZcTIO0XVnM9ldsGpDitkA4HIkXO19w8fj2Y4tNcTnUOCqLI9FiJ4YWB4rD9tZiU60Xbw3GO5m1sJMTteJ4p10scS7aHjs2Tz1O3KjzzCGLcx/SEA7b0bpQIBaTMp+bzqoD+rWmnPKxH1jqWa4Bx3aySbAG7rxuA57XX/dYahfXrWNyVUslCTNGn8qtvTMZs1EABVKlyEeR/BgZ8i3SMZjAY+V8r1QFPx+CQ834NBxmrjNwhLnOwwnmuhCnmGsL1pjr+EH0lUwNeFUVjxzLd88jDxZfu8r3gMr3wlq3B/m74Suv2I3C8qrdmFzu9+zG1HK/dzeml1fuQvFuzOSJpesqXgATzd6Nufx44rqKPZi/Gwv2YtG6Cr+36NQkluTswek1ufy2aV1FpT+3yu/ZgxW7sep5XpBUNX8eB82fs+HBsSzkHEzmET/m8oaOx0zeUBVvaQFOxDKchPWYjxBqQPKDG+QY8R9CDv8B7PJd8PWCKyq+KdyLs3gb53iSOLcXGxSS6Ewi/CrivdhCaKzoxYVcueMovvk44VVc0STklUlcyf+u7sX1OWjduf/dvbh5ncP3FsIe3PGcQVDEnoZc/lzIWlqMKYz24ViEYr5vwalqNr9hLX4oP4G+6AMco+bwgIf3e5yrguN5Bw+qea4CquBllQNTPC9Drcvh9WayWHcprO7Bvc8NAJXLRMBp/HTCAGmL/IqerzNFSIfoVTzcVPkGxlW+gM8k8fgOWLQTFu/q6ZTwPrNeI5tFkxF2HHI+xHQLD+fUWXgJRMXqRAdethYPTwdtKU/iuaa9eJFh3d28F0m+9tR4+m+8vHgvoSbXn+tCe7bcGWxfqrFkT37Lle+VHrx6F4orZeDziqfm+b074fV7ZOBNxcBjeurlxCq/5bd68OV+pTzAzCZX9eEbQHkfvg3W7fdb2UST+Am/WeD35iTxXk2uKyqv7c9N4td9+D3Qgz/04s8sZp4/zxWzSu6MmG/V5PtF0EJ/fi/+Iibzv8ZkWnvxb4Wd+79a7reS2O/sM8Vg/gCDl4QBE1MO78HsON/ZMeXuorw3oHlsqj8/SQU7978m+7vF2OrUdT00sbWP2Ct7aZpDuooZ5SZpxvMDKlvLVgasYlNZzepqYR9ewy6yFiejFWGciU9hHa5hB7kPZ+MRnIPncC56cR7ew/mkEKCZaKNqtFMjbFqBjbQJHZRAp1H/MhTs5xBjWSiw0Gf+tlp4y/y9CPgQ89kqFvOj7wNM/QBqH+rMjFZj3nM/lP99cdECfjHM0E+Ckp8C8J1Y6238zsvXM90g01RhtNFc5UJZUzWApMdg5UnSUTvEUjwGTk8Kzlk9VNZvEK/xy+mVSTo2hdYhZp3NHNlCOBpdWMEYtSJidjsBOR9hgiO9EdoRdT77xM9YVGP29AAzyOPxf5ZXJGmOa0vp8oaHyjtIwBrvXpq7ji3au4vm9dB8uebxdQ+dwi4ig28ifxKduhPjzFMfLQFqrErxAb+ZMCtJy3poef8eb3Qhaxbjr+yjZjb+qj7WpFh/jUdWFrP0+r2ubIvlzhUuV6KDBN9c1wMjSVrVR2vF4NYr/jifkKR2jhz9y+1NN7wo4xFjw4ujFAmOxFtQh61sitsY3O24EhfiKjaVm3AxHuWn19kcv4Kr2TmvwY9wLaN6HX6N6/E+j/8NN+AfuNGooga5H2Gyo4p9aGQrsyjXorkNfLcf0+XXkgXGCluBfZhlJvYZozttmKmJ/n6L37n628by5vP4H8or+qgDaJJAVeGEcdrUXMUQbpbth9nfKiRsVHH8eM94+qDY5kQQr0OXHuAigwOcxCuKiO7LJTYkKZakrTswzZix5Q5cyFOTdNHO/a+kYp0/bxdd2kuXE+7CNL/XmXulGe2hq/r1cb3EN5ojyvd7++haSOCY6waO65wQ6PekAvxSTOTPW9iEb2VfuI194HZOq3egFndiCcvewavFcTcuxT08615+ez8e4D+fx4N4k1Pq23iYwXzEKKkKnv04w40OrRZ194eGVhMdPsISo7fyf6EqUwio4X8e5XVDwN3y37342prKcuwuYtXT2dFu3EWfdnCv3EN31nhfoLuqdtEDSXp4B8Po7aVHuO7ze/o4o7mxci+Vr+Mpsxg5zx56IoXADFPTPMYp7nGukZ7gUuJJRuApztBPcw59zuxsPGgfThOTMyHPFbgWPvm2w82wC9msJFlOe4GeLu+lFxUjV1Be0UO7OLN6dsKT89TAmk6G3mV45yJncs4i4vhHHH+dUqWBgZFsXTYQT8rZDntkLy8puJ79qqQ1+qzRaSr5jzeEvazQPvbHN4ahvKBQSfnuojzLFXq8pLOKXvocZzN6I72U+EKKC1Nzo+Jueaero2BVkr7cS18nnGDCW2Uq/M6b4umhb/XQu6/St5P0oxO8U7xTPA/BL+ZeOcXDf9hKf8p7YGvH0fLyEVZwpTP+Hpc63h761YB9P5+mtb1cPb2ECrzMGnuFs9PnOH6/hk68bpDNg/oIy4iOKPRJ2+YKHXMroVMre+kPxin55i98Q3/fRf/ooX/vQGk5G4rzupf2iSIPqXAfpdS4a5g+ixgcsL0U4xlU41mxHSOBBfVvLFpELAD3na4AZS7mE8sr+iOBOL2ip9Jgv43B5tbXJSt1baKwvLLCBRitSaXSlXULL8YdtEs1jcdkVFH6vGuZO7feriFcwtxFlaeLIVT2qlzeq8pXaK4cFNJM9jAh7Ui5c0Oal0v4Kr83qcYNVMNVSVWU8jDHJC9DIS5HPa5wPYp1c7ilxqcXviz9ctU4UPDmGFmneDzlSTWpRx1yPl+n96oZhPPT4bqUSZtUc/rGrfR55/HGVwx4QIWrjUmOB5jNqiPYDdTR6YidNUTKlcOX8qQvdRb78xkGh1VqNV+fQJFq4bGz1DnqfHMXUBv4nzNmu2OdKqi6VJg5xd03W9R2d/aF7uyPqUvUZe7d5epKl+5TTOdQXKOudSmudyk61c3qVnN3u7pT3e3Ou1c96M57mP/Jmo+az8fUEyxvOTt4hXpSPb3Ir57Bu+q53Hx6n+Pf87nynXC5egFT1Ytqt9oD//8BUEsDBBQAAAgIAAAAQQCwp0a+ZQsAACwcAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1VzZXJzLmNsYXNzvVgJeBTlGX7/zSaTbAayrCBsCHGBQDa7SZZTjqASAggaBAkEA7V1sjtJhmxmlpnZYGytrT2sPa21Vaj2sAe2pVZakphQjx7Sau19t/bQ3qe9T7X9vtlNspvsZoM+7fPA/LP//3/3+x2Tx54bfRDAOrHBAxeKJLhlFKNEwHtY6VcicUXvjuzuPKxGbYGSTZqu2RcLFAXr2iWUCsxxLiVtLR7ZZ6rqLiXhgYSiMpRDljBLxmxUCFTH1P5INNGt6pGEafRrlmbokV5Nj0X2W6ppCXiiRl/C0FXdph8VrRNMiWFTGebAJ+E8GXOZ2QW5mFm2YquRNn4KFCeZK+twvoz5TFNyVNFtNcac/DIqsVCg1FJtW9O7SWBN6zQs07eamJ2fH9UyLkCAeJpqwjDJK4Gc5GZSj+x1bjikS2QsRQ1RxdVYt2pOR9Xq3GjyUVSWy6hFkKiUaFRNkCwlmJNswpdNhZSpy/BuV1KP2ny+RWsxdCvZR2LLEUJYQr2MBjQKzMqKhYDUZZjblGiPwJJgAU4MkRV0L6/CexTLOmqYMUvCqjxxde61Gt2aTvFcg7USLpSxjkOak212zNjbDqkHK7GBYb1RIJip9h7TSKimrankt2zQ1bWXYpNAWWJMRw8uxiUSNstoxpY8kJ6IHom2ehRTjQmsSQt0MqnNNkkzCkKB4HsQwVbWeJvASLDVMLsjSoLcrkZ6la5eJRKNa5wsESXWp+mRZn7mjnyGAyebmFeHA6Zmkw6FkFTIhrp2Bv6lMjZhR74ky8ZBk4TLBBblvdgcjVs+CLTK2IUrKNGVRCI+ILC1YFbkRP1+XTEHdhMAFNtgl+/EHnb5lQKPvxCXZ9SipsJi/z9RaJOxD/sF3Aq5kHItv7/YxxSHA9Ml5JVJw1YoI9rRwQ47KHDdTB02CYIv2D0p814k42q8mJLuiKOZwOL8BqaUb+I+dQ1rrwj4glOyn8tgVEYM1E9K+pV4UiWuC4KZOGox4nHV0ZlqtQvdMnqgkYtt1aJK3Zwbk5ngyAnKPVQ0tCgfl6MXcQl9MnQYAnNzSaY+Zqp9Rr+6s4uMzlmRJxjWHWRfHZFhgntuUjdVJaZ0xsnEygxlqRf3GYyvrqSlxAkLyaw+v0OxeqjCcj08KuNaUP4VKfE43cnyDruRnfhSGS/D9eTEXnWAyCZfoy0KhY0bOBSvEPAHc3uYI3IjXiXh1TJeg9dmNSaHbYkSizWzGnk5HOQMf52Mm/F6cpt6rWZxl6BOHJykz2QzuPO8Ucab8GYS26foSrcaS5VUAXGQS/UtzHWAE+IWH4rwNobCbQKbn19dyoTAjYizF2+XcQeOkae72dblmS0lNZyNccrc8lC03ynjTtwl4NJik+jGW9GULQ/ejfdIeK+Mu/G+PK0uhePLLAeClPPRXmr6ArXBQ9OrlhbBNn1AxgdxQkAmm3abW9UuJRkn49bnMG5G5kr4UNbUmhLF4fmIjJP4KA0vpsFqxwrEnH9L+NiU6dZB/b24wQc3Ps6T2ScE9hQeyPILyjU1sb6DMoYwTNOHqUYNPapxhvqmaNzOeB5k0A1yMp5hiHxSYMOM543DRtLUlXikmbqopsYI5w/iIQkPM2Q+JbB0BjSkVy78rMFnZHwWj1BaatY+VelzPhkOMpw/J+PzeNQZn7luCczLBeaDpfgC1VC7Rw0k4opNQ2dfrRWY+EoI0GwVsHs0K8CzfmNgr8MsoNmBLtPoCzCdTWIbPfgiviThyzK+gq9OM7XtTc/y7i5FizOMp1qVw6sUgXvwdRnfcAxSjySVuFWKbwlc1auqCctRo7ml1QoYXc77hP6NgVYqP6zvUc3uCVzjpNPGgNJp0ek1AQo6m6cOBHoUMsukjqKYBFzHnu/I+C4b49YNW+VE+r6MJ1iDWQQWW6Gy1M79ik9+KONHfFI+dnK5OlCGJ/GUhJ/I+Cl+Nm12M36Ja4KMjWoJJb6dXCuQG0sTFDU7Y2SDZg8QDn6BX0r4lYxf4zd58JQaAMckUEF1GdTJLpqueWYLyVNcfifj91xcihJJW8IfqHfna3Ds0j8xPv4sEJo+7tuu5a+wVDuS8FeBqnx4upzMovxt07p1xU6aBPOW7KayKYeg6U1uurhJYG1hLlN2mO7hc5/PMr+NCo65//MhluDeYsRU/uuApqtXJPs6VXNfanYpiVMqcSladW4jF7d2ga5zJnqeoZtFzKK9RJ9W2zOOJksSLoHzcuBMYNnkaSmHdOYumWq/0ctD6vLgDAjYob640tcZU2rGm0zNaoELJ7eZmRVC6pVpbmNzVc2qSaV97C59LVSk76YCV7My7xdcQYxl+JgZy2nGunq0ZoXA/txcM4F3zqFkWz1t1AWj6nanMXucNt/IjGj82GIYtmWbSmKXavcYMauiRPg84jwxVxLzZHG+mC+wZEKmpnPQIq2O1kShdClR+uqhkbq8L/PX45mOTBOlBOxQ9FhctWpaDaM3mZg+WlmE+wYS6vM7TImcnrZu6mkLfSS0UTVo8gr/pA6bf8prr5DEQppjRZUsZDHLK6qpBuYq0gWj5sWximIc9+IuLx6lqNQw12Wy8Ihyr6il7lSo5RDASJk6JgvJolSUeUUZbTTwRqMsSoTk5a4s79R11WyJK5alUmJTFtTOsJXRID32Kom1lPozCrkk1lETn/4q1cjUZaygTwIXBP6CMvj4b6P0/jeA9v5OvyuxkN59/PdNZ12KGmednXHvH/Sfvh+d/U3Y4az7sN9Z6RucVpn+F+OfRPEvensC/KUN3BEahgidgdQxjLJBeEINp+EdxDxeFwyiKuQvHsSikL9kEItDp2nfXzyKZcAI6lwgukhH+AxWdtTTWdVprB7Ger7ld/uL/SW+piFcNIyWQWynmzs7wg2hUVwOpE6HsXsQe+mgvSPscE6fDeOqQRw6RboJ/JueqxzNl9Jwv5DsrSHvLCNPLKdnLcIIkrUryMKV6KKbN2A1bqcxtxTP4FnyCFu6mb78XLQG2EgS5B3GS1rDI+ikuWKUqMiUwy4cCN83LnE2UQDrSe4GVGNj2sPP0enNuJ7OmOtTpA/fuo04Js6ilJeHzsBmCYuH0D+C6wSG8fJWxzbn1wheSXLSd/aGh3DT2KVdKe+94Tjq2JHbh/CWDAreOjSEt2ZtjeJW1vzt6XNP5uF9jr5sSYiiDFxClmwm7DSTp7ZgG1qwG1vRSW9JXEqz/w7itRP/cTDikp9Fj4Qb6Z+gDbJSiDTGRBF54G7clUbQWkIT+3VR8QNwdRSxmeTVd7jQ1uEOkXXH2+7HuyacWgLmdwU97xxnUZsOTQVbECbq9xfhYdwzmaiNnifJ86l41jmZAsxhT407dwgfnkx21YTawo1H0jIraeVTl/vkpPtXg9kMpwN8K60c4L3ZAb63IzyM+zhgnlD9KE6NZcJYAMtZq/ohnOYY03p/1skh2hk5NR6eaicFO8ntUcxDjCCdwDocoYCZuJKSmUPiQZH8DEIUD/+UgBR7XVzg0pbdRPoW07qDIUiCRk/jgY1ulj+ETx9DZbhhBGddOIY62lvU4HtsCI+fQJXffRbz/e6GIXztOGbzkd/t++YQvj1ZTxWzKF3moweLoaERhyn1eglAhqNnGVzPoFHCPQtIKSrDaaVaiIWTfU6IR/A9VmBuGiw/cOE4JPcJuItOjgtLBeNShykhrHqz8Hq4HaQZbqSVGc4Pn8aPzzooWODYl5vPhjE+84iPi5tVmo+e9lZ9g8NnHuvnvN+Pn4/gt0U4cAI+cp/fPYhEuN7vHsIfTzks/ajC02khlSSG08xP/qiiclSNeipRDfQWcQSXosi/RcLTVFLEbCdmFcJL6xoUizm0t0BUikXO2wUiIBY7b0vEUrE8/RYU4fS9ehERK5xy7hIr8aRYDb9YIy4U6+H/L1BLAwQUAAAICAAAAEEAd5Wl6fcDAAAwCgAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0NoYW5nZS5jbGFzc7VWa3PTRhQ965dsI2LjBIKhDaEk4EeCoaWlJWma4DiE1kmo7QYIfa2tnUTEkTSSnBk+9H/0F7Rf2854MgMz/QH9UYW7kng4dty00LGt3b2799xzz2rv+q+/n/4J4CZaCYQQVhBREUWM4bIm9ksta1sYJcs293VHN42S3TFKNWGZtju10XFb5p5gUMq1ylKjssyQqx7PZy6JOBIKkipOQGWYOMqtvMONbQoRm9cN3V1gaB47RPUx3+elNvmX6q6tG9vDLRvNx6Llzm3lN5MYQUpBWnI7xZA+vIYhnMtvJiiDURVjOM0Q15013XGExsC25MS4irNSQsX0yUjbORXn8R5DRDMNyijTz0aumlBxQa5SLJoxhCZtF1V8gEvkaXHb7fUMWGdoA6dVXMYVhvE9vivKptHi7n3d3aGe43LDdWhDc/0x8/2mDBim5QYVpAJFBv4/ay7FDGFWxVVPs/Lq0vqdynKGbNNy4rqKD72J5Uq1Qq9ZHDdooIm2cIUWxycMyaaYDMYMibq+bXC3Y5PI4UZjjnQrmxoNUlXdEOudvaawG7zZJsvJustbu2vc8sYKPu/ZbZ8vQ+2dpk+M8psM9XcNuiVRYy1bcJcyWxmw1QOEP5KDf+5Iu9p841a/48IAeJnYP+DN05oFAo1ybU+nN/nBcJZvw1s7Nu+3yiTWsTRP8Jj//jHcyP0nvotH8P0XXHKDIfpNdGDqZsduiRVdnoITPsxVuY4OwG3TdB3X5taacHdMzUnFsJHEPXytoCZLTJ1h6jWkbuybuyJQzq86K7zlmvYThp/flCJY6IOuckNrC2eqapq7HWv4nvc4Np5Yg07Eo0Ga90GUebtd110xF8c3VLT9s6KxOO6TCFRCXhseymlPlUnGoN6lSmyX25xKvKPg2yH3lX92qTwFp1fBD1RMj6WCAlJ/YvhSes/8xbhO9XmEqn4UaXnVUC8trxevvRC0dGlQKb9J/RA+pTHdVdSPkY3KOtk+o9FPUAgDOFMozsxmI8U/wH6BEvkVkfABlN8931v0TFILZAhhFHPUqyD0HKcQjSkIKZj3viOHhs8lv94FsZ7hS3IL9KP/AQGle9TKhCYLBzhZOB3tIlModonhTBfZwmwX7xeykS4mJTnmkZugJEDUIjhDRMeRIknGkKXPORLjfBDlCySwiKUgyjWKIVM6+wzxh5R14SmmAHrmgOIB8r+9QpeCyRg+ym1CKWM5QLlCkcPUpnyUGVIxQroddr4UOFfIeeUVhWJAYfSlM0UvDY6eeyP6HawGALlgNu0DXMt8lPm4MMB7JvC+Swr5vS/xlddWsUbtGOWwTisb3nPTez7AlrfhIfo8wneLWXyPH9FE9gVQSwMEFAAACAgAAABBABLtBxZ3CAAAERMAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LZXB0LmNsYXNztVhnYFPXFf6ePJ4tX4xREnaYDsiSQRjIABMCOFAIsklqMMGEtg/r2haWnxTpyeDuke69Id2TtKVp3WKDnY50t0k60r2b7r132iT9ztPzkCXZ/OkP67137pnfPefcc33fo2MfA3CtYfjhQ5mJcoUKVBqoO2ENWJGEZfdEDhw/obscA5Xb4nbc2W6gLNjQUY0qVJvwK9RAGVga0wORrlSPtiOpdHIgnokn7Ug6a0f26xRFqzLaceJ2T8ZAfbQYa8axHB1p97iaRXutwlzUGTAztE4eA4HopFPtTpqczQE6H1C4DJcbWNBv9emWpN1lOYfjTi/fqNV2aHNNsFCyoZDkx3wsMLFQYREWG1hWKqaojvXoNAHJ9FppHTOwuaj+mcXdGJcqXIll1JTwVK6YXWoFVppYpbAa9QZWzQ6mgfI+rVMG5uaczDrxRKTVSjXXYA3WmggqNCBkoHZyNRrPcNN8yW5iHmyI5i9QrhHrTKxXiGCDgTl5Wg2oHu0cSN+ou61sglqum4pNLpWaCykNhSTBZ6PCJmxmDnRl02ltU13ddG9MXGNg3iRxr5XpZeh+XI3rJJe3GFgUnCLUkkwkcgnV3NBRhWYDRqgG12O7iRsUdmBnXkTUxN1J6/7kgDZwRZFYGjplS1oUbpT9KE+etDMC7B6Fx2EvMz/u6LTlJLm38/Og3OfRCedN2G8iqtCKNgJeyML4e61Mmz7luLXXKRI3K9yCx9Og7ZIvDxZB0MTBvELOZWYANCIRH1a4VcIts2IxP8HulO+jsuXRPACIk1TGMYUn4InCnkgQ8bxgcunUCEvhOLqIWJ8edKHLZxNlYlkrdKNHCshJa6vfwJI8thxV3OWDJe5DXOEE+hitoyUzV+Sxd2dtdz8jN7MY46x+TSP9sE0kFVK4nZ2hhG560B1POFJ4W4Izayztnx8ZOCayCgM4yVAK+LyMS6ZZipVOMldcy4pFPMHpBjCo8GQ8RZI/RzawITiTTJEMCKAMTxPsnm7ghunbOr2SZsFU0vyZCs/Cs9krYjqhHX3ITlBQOqDRKUl/h8JzJaOqupK2Y8XtTADleL7Yf4GB7cGSvU0OidnMS968SOHFeAn15wpyH/vTytn2rVMEX6bwcikuM57Z3Z9yBmvwSrzKxKsVXiPpWvr0itsMrkqfYphu6VTgdRLO6w1ECqpkZkekhM4o3CkNqbI7mWaXDKASb1R4E95soMJKpRKDBtYGZzs46nfH4o6r7q0Kb8PbqS6bitGEC3HRRndJGuVMfyfeZeLdCmdlk1cXkzqRzKZtKxHZSXfjsvMV7Hia/WMF3qPwXryPIPdbTlevZraHS/lTeFp2VuH9PHJCIT/a8QGFD2JIgLdjGTnLp7XeCSEx+2FpvecFuUKOYjKSD3eIlQuSrRel+Uxha+GR3q5vz2q7S5KH0Rxq29924DCTZ874RNFhJbJEu7o93mNbTjatZarJL6ZthZa386g5UrwGpk0/ReKYZSpo6GBvbEnGtJzycVu3ZfuP6/RB63hC56pFyzdDaHesrj52a2+pwrb6ZaM2z9JQS4RTaVvpdPKkW4UzlZDrn3/3qS7WOekZE583cNmkyomVyVFtvKyKWhZ1KmH1H49Z9Ty86jkhbC22+5eQwK6uuZ6uXDj1m7ifxZtlfiYVCG5kZ5ygENj6psnZsGTbLa45Xw/HLH87He/Se+Kyb9XSMdeLIA/4Xcmkw8PASrVqpzcZy8ytxDf9+Ba+beI7Mhp/l+FM2ojbA8k+7ZnKTct7LDk/2HxOTwXRY8wp3WvZsQQdiSaTfdlUsQwtIXhwMKWLsB+deQT0VLRw1GjnANVche+7Q0XKWWdU4YccQoxQiHE+5MeP8RMTP1X4GX7OcbhARdSFkb5Y3eNR1vRP/Xrg/x/zpS/mTM4sOxNOddhJVH4l09yvFR7EUB2GSPidEH6v8GV8Za6JP8rXnxS+5K79Rb7+qvAAvliH+0n4hxD+qXAf7meV7bNtnW5JWJmMZtk+XOJUmHaWsBnJw8QjBq66JHRNPMaZaGZWZkCOGRvooY83vwosxijqONCO8cuHcwjIdVTuhHJ3dJ+8P3D9Hnf9I/zmfYvvflf6o1yR6+8xjinlfDaFLvA2EB6GGWocxpzQusYxzANGcMUwloTC57G88SKuGkW4DPdizTCahihk4OP8XcyzHFhANQtRzftjLSlLsYSuLiX9Xq7mTJ3mRCambrsHVx8JnUfTBVwbDQe2jmKbD2ewiyTzvPuYM8XUKHYbaG0cxT6DTFfy5YBBentbeN0YDoEgdPhw+OxjD4XCIzgy5AYrXs1nkMByQrKCvq1EB1bhKG+OnyC1Fr5HsMnE9SZueph04JPoo5x4eYv8M8AF5DyWjOC2UTzJQDQ8iphA3SsGEz5cRHoUp3ziYGuYUD0VPLbHAal1FazFHAR5v2zwduBT/P00PuOZudsDozsX9TPOYJ5AImg8R9AoH5pqv7UxNIbnie0XMlhi8FLD5REk6dorDBDLNtmz144zhdYRDtHROILTk7Cs4RYB67lNEb5vYI40cSjYiP18u5X5coyXR41rXJj8KFuI/2I1gcJn+V3O+D5HPbwqeVGEGIVkY60YCo/hDZIxb5lMDb+7uoVIbPVQ+EKdX8rLS4llpAhHZbh8GO+YlJOUoRx5WZseb5PHWxsKX8Rdd8IsP4vysnMTkeVkNrmeV8Cndhh1Pil0T3yX5+qycODcCO4+g4AgL8nGvPlQKXUbXHWVBKKM+vzSRjx927w8WRjidgz7ON3WhFkid50poalhXFMgp+nBCc+Wk084zFBg6whGzk1DIUgzX3WVfQ1f53MHTHyDK99zf3+AH3H9F/glfuO9/Xbi7Q8Tb3/23v6Gv/PvX2538OHfLJL/VFZzix+loUX/A1BLAwQUAAAICAAAAEEA7KITxGoBAACiAgAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tpbmQuY2xhc3ONUblOw0AQfWubOBfk4A4BGkBOg0uKIBoEDREURhR0jr2EzbGOfET5KApKRMEH8FGIWQtIcArYYud4897Mzr5/vL4BOMFeCRp0E0YZS8gxLPfdiWsnsRjaDo8ZtOCBoWa1Or/ybRN5hqbPJ7Y37nFpj8NgIiIRSDtMpH0lpG+iyFBNWUNX9uybbp97JJjnUxHFQvYYjPPA5wyVjpD8Ohl1eXjrdoeUKV5MPT6OSS4yUWVYncn8IAwFR/SkGychMQ6zE552ZhwnDqlf+6xNnJB7gfSE6lK3Mo9q3TEcWf/QUYV575F7gygZzTjzRa3FFC1T+AxmGMRuzFOPT4IBjxh0q3VPz3aCJPT4ZTpdQS3xWInQr5goQJ0cGEp06yhT1KSIkTVewJ7J0u991YDwFYWQX0GNPA11gxaJNfKyyDohG9hMFbbIslS9QVZT+IK2QrbJ1/6cYv+7N0UN7MwpK1TTnzL1B3Q3U8buJ1BLAwQUAAAICAAAAEEAaktIodIAAAAkAQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzfU+xbsJADH0mkJBAK76ABYZ24UakMqGqqEgRDEjsR2JFF50u0V2I1F9j6Af0o6pe6MCC8OBn2X7Pzz+/l28ASzxH6BFmObciqws2orZVq5yqjLBnI1LOC7bzj1w1EfqESSlbKbQ0hdifSs4awkDWtf4ivL2kt+GhscoUq/SeblmdrZFarD1Pcb56PRKSg29mvFGaCaP/q4tOjjDcsWs+K+cNjAjTx04J460xbN+1dI4dod9ZDwmEAF2Qf2KA0FcBIp97GCK+YoKxxwTdboKnMP4DUEsDBBQAAAgIAAAAQQBEfnMz2wgAAOgVAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyLmNsYXNzrVh5XBTnGX5mWRhcRlmoqGhqPNZk2SMbj6QRiFFRIghoRDHaRDOwA6zsldldEtum6ZW26X032iNtbWsP22orGKBN0ytp0/RI7/tI77v9t79fmj7vzMDCssDW5rfszLffvMfzPe/xfcPj/xl/GMDz8C8PXChT4dZQjgoF3hP6sB6J68mByL7eE0ZfVkFFcywZy25TUOZv6FFRqaDGEsplY/HIHj0z2KmnPVBRtghV0FQs1rAE1QpWR43hSF96wEhG0mZqOJaJpZIRM5eMdBjRAcNUUBlLZo1k1IgqqO7Im6S5JjFVo6EWz1GgnkjlzKQeV7Cho5hJ53Gk3b5bunUalmE5dTNcAoUU1HbkV9adNWPJAUuwXsNKEXRnDT0hE1doeC5WK/DEMgcMPbovGT+pQDnq4aM1wtFaBZ3+knDMdjh75qgwul7BFXmDpqFnMrGBZMJIZsmFOZTxYB02iO+rFDReru+GHg/8aFAR0BBESMH6EuwIgX2ptNHGEF3lL2J09pR4uUZDBNcqWBTL7MqZem/csJLHInGThs3YoqDcMqxgqX8OI9drTM8bqDhgMAn3FvFeDM98i9qRTsdjRpRxb0STimZBsnwBIhwdD7bhJhXbNezAzhkFYFdJhmVi3JnT4xxcPR2q/bhp9oyw0YhdGnajlelHMk6KamkrENUyIalN8ryda5g7OFM1VYUOdKro0rAP+xUsnvGU+If1eM4g/hX+6ZotqXjcrqGmWnaMAxq6cdCqlwzDsmkBv/25pKUb2W8a0VifnjUIoweHVdyq4QiOMv7FXLE3mEYiNWy09StY65/fYMNRMXmbhttxTJpK1jD1bIr9ZdmMhbQ58wRwB3QVvRr6JElrZ4sw7Qf1TJdxd1ZkDQ39GOCSk5woTFgnmipiM3qnTUUtFAxpiCPBfNcZO4b4puIFnO+LxflrdQZWFFMa0riTXbMvlUjnsmRpR2+G7UJBy5y5N4e5ImupQgZZFTkBPjxHeeTh+nZHY1mrL82uz1JSuaGnljvQ3eLspMS66Op3xmas/4UaXoR72KNNIx3X+4wdcXaqdUXTZJqm3QHv1fASvJTxuMtkpijwzdlYpgqnoUecvlzDK3Af+xEZV3BDaUVejN0OvErDq3E/S46mLOy1/qIuX6vhdXg95YaMk93SBWtm0MMp1mQZ3ijkvUnB9bOsLJBqVuyapCu/RcNb8TZ6yqWjutCyzV+8B5RkUWLqxjsE1jsVxBfM+NKMliQlvf2UhtN4F4s4oSf1gcLjhbAm5L5Hw3slnhr3l33mLqNfz8WZ9u+b0RkpLLIfkL3oTMEeOF+MH8SHNHwYZ8moHo1aMa6fg1F7I/ioho9JN1Jjmd2JdJalsKibhwA9mzMZjdaZgW2eN2WJuYjANn7Yw1pSUUP4iCWNrlyi1zAP2ttzRWZQN4WqLUU7+gIBZDkl5KQy14Yw3+mGyou7s3rfEBfmgNlaMobCbsLy1IXsmYUitaCgvXCuGI2lOBEiDxSPZlHiS6wZBqE/ZVqnnTlzhULh/8GzZdQ+ZSto8z87WSRGK2XniRvSKWrieqI3qvsmZ3ybFRxfqOTtNV/2lsEMdrzai/Ntmr28Z8O63Q19GxUcu+z9rcS81RyXTF/ftf/Pfsozlaebk31Ga0yKqcpm/Boxx19dPLd1GlL5rFbvzlQqm8maerrTyA6mopnqCjzhwTfwTRXf0vBtPMl9NY8jlhxODRmRDgspNfR+vY/HJTarqsT0X09MB+8o2Q726Mlo3Mj4OlKpoVzREM2hePBk2ri8h7bL+XUbZj9tYSC6eUJo8uK7CuqKNf6jZOv7snv+QMNX8KgXP1Lgn//9LB8lL85Ul+Onov4z2V0ueuXvPpr8lcz9WsOX8GWv/A1z7ncy93sNX8AXq1X8UX79ScPn8QgTpy2ZNMyWOPuqnN7dUlkq/sa35ZJioOIffFWfX5RNxBbGRjp28TWgnK/mfDnnqFZetK37SufO12frvgTVPP9+nGMXznEsWms58wmODvHYUs77hsAlKIEJqEcuYdEIPIHgCLyB0AiWBsIjWBGoc49g1QUKKvgkr6uh8rqMh4ulNLic1xWo52c1nfuwilKfwnnHRQAVFtTaCVQdCVyEN6jwuuoSrjw/Za+Cd+BKXi/g047eBloXvcUTWGfrXYKvUMVHEb7GOirN/CWzyym+4jGoylksEU35OYqrz1sU5JX9+AyvKlxV7SoGOcWXZcfSGt5FpFLURxE+V+A3xCtzxZG+y2GxMTCKjZ2Ox6XBUVzXFX4UdeGL2Bp6CDeegic8ipaz8EygkUTf3Oiud5PjrfXuPLRllqWNvG5i7DZztIWerrOgVsP1NPzEqqKxlV+6H8EoFQVEm/wDyQolQXRMghjFns7QGPYqCI7jFmAMh1w4HMrzKCdEIqe/JtSQwfW40ckVZoQcRh3zZ+T/Urz3SvBOwX3BSZau4Biezz7JpYzhuIJTCMqI+9wjGGwsD9WXh+vLA+M4Ib6TZZxtHINZhrPPPBkeJ3OcfYELk3DJz4svTHGx0vLYikrcDC/2oJ2fQ9gLnUdBm4+yyqfBQuxQcce/SZUN/CECH8O4A/weJzi7HMCdNuCusAN3VXgKrTtU71bG8LIyHD77zFOy0NOonoQWmgHNpm0foe1n0tyCFhyYhDQN0ZpaB9IEIX0W9zuQmghJUnsV7XoI55UkgLfXWEF6AxjSN+drbYkV1R54cJiE3OoY/ByvD08Fp4FoRGpxIBgIjePtBSY8lrfboPEt2qHI65Ku5eTvNqrLclaHBVCI+frAGN4tsXpwBA8EQ2ErYoWQbkcdjrHLHPd6pB86tsJ8Jk/rQrQiq3q/i3Z6xvBB5l3ehF1Gh6nK9uqobuLdqnhWzkdOWeXrDhYWbftU0W5nBVCfHd/R30JB0a8JsuACLLjTUN20UXauwEazZaMcrurtbNR4zHr8VXyNdzcFMnjcslaOr3Mp38H38ENr9GP8BD+3Rr/AL/GUNfoNfsuvPfoDv3+2csNFG1X4S8Ui/BV/xz9R/19QSwMEFAAACAgAAABBAHRYmfN5AgAAhwQAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Nb2RlLmNsYXNzhVRtT9NQFH7u2q1d7dgcL8rkXZRtKAUExYwQyDIjyWALxZnpp1LqUiwd2VviD1K/+EFHIkSj4bM/ynjutQpxBtqkp+fpc57nnnNv+uPnl+8AHuGxghDDyL7TMeyjmuMbR416x226dd9otH1jq77vRMEg6wgjwhDeKJeLVYax4mUVOV6i6ojykshOoVza2eXQNR26UHm+sZt/ypE+HXGOKJvbZrmQF6zrOpLoJ2y6slF8VjAZxl9ebqdhEEMK+nXcwE2St7267zAMpDPFA6tjGZ7l14zS3oFjt4ibwi0FIzpGMUYLOCcU/PYhuXYsr+2UXjEspy9U5z2r2cxdAMxWw/VruYsOXEDoT+iYxBS1vur6bmuNYSjdW7mZqagIa9TwhIqoCl1FnGcZHVnM8vbFSpoMk+nMFQMgqz9kOU8AQ7zo+s52+3DPaexaex4hi/9ZQ+Yq2ajp1nyr1W6QgJTOVBg0t7njWPsl33sjoBcMMbNl2a+3rKPASV21vaDx+X/Gs3q54RpZama93bCdJy6XinJ4jmusL9BsUnRmw+vD/CwCFKNB1IMY5zGR4ueHmBH6fg+zVHefsimK/NK6SHzGwBkGP1LGMCeY/JtM/FEYf/khgWpJlj3F8BlYLz/E95menD8OiW5Ayc6OnGD8Uw95np4h8DYW8SAwWQlMBrJdKG+hUYi9gyK/hyx9EPxzhTiWxLvUJ62zhMZPSaCyTOr8GlW+gVWlLiSzKpOgWQ13aZ7VCKmavatXqXAhkLADidxXUkjelk4wfQxJJHdkkSgiuRsWiSaSmYhIYqdIHyNx3vEQbRC3iZFFChpmaIOWxLh+z+Ah/Xh4XPkFUEsDBBQAAAgIAAAAQQB1eVbhcAEAACEDAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUHJpbnRlci5jbGFzc41STUsCQRh+xq9NMzVLTQs6phAtdAlSIgg6SQpKB2+rO8qazi6zu0r/qm7RoR/Qj4re2YRqXak5zLzv8wUz77x/vL4BuMBhBjHENSSySCLFUJwaC0P3PWumdxzPsoUxY0jyueM9MpTrjfY639SwxXBs8oU+ciZc6I60F5ZLnC59oXelJTwuNWQYCoF7ZoiJ3hlO+cijbEfxDKV6+5vseQROmo17Bs20xmMuXYbLCMU6MoiOSdzYJmfIty3B7/z5kMu+MZwRovniQdhLwXDyr3wVlnKNuaPM5xstwQv1uNdshHqGdM+aCMPzJQUM/gxorQuuwqGRGoYcldzsGq67tKVJL3gdOb9We9Po+r/8QWamZ/tyxG8tdf3sarZnKpQ+j4Y01EomGLaRpYphBzna81RXFaOw54Ao0J6iEyRl2EXxhyweJVM5e9in/6pkNeqULHb6FNIVUVI4ytRVCPvSH1Gn2MQLWNhRWTkOqKsGVe0TUEsDBBQAAAgIAAAAQQCZrcPtqgIAAC8FAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0JE91dGNvbWUuY2xhc3ONU+1OGkEUPSMfu+BYEAWLWrVqLWArtda2CrUgYiUhmLhqQvoLcUvW4K5ZFt6g79NiUk2bNv3dh2p6Z1ijKU3DbjKXczj33Dt3Z379/voDwCsUFAwxLJ3qnXT9oqGb6Qvb6hgtwzLTdttMH+gXlu0s7redunWuB8Dg5fDBzxA4qhT28pV3xR2GRHmw/IwwUDkCwkDZOSjtHhZ3BDfMwSXnWgruHkeoxx0U865ulCPSyy2Wiy43zhEVnH83Xyr3qAmO+4iTbPE4Xz4qagzJ94O2GMQUphXEOR5ghsFXb1qmTlUSyfJZrVNLN2tmI71/cqbXHdLO4aGCeY4FLFLHt4Ki2T6n+p1as63vf2BYT9zJLjRrrVbmDqE5tmE2MncrCAPpv8TxGAnaXtYwDWeLIZbozywlj1X4grT1JRUBFVxFSEVERVRwqxzPsSbGIftpMSwnBh8Ilb5J8xasU5pFqGyYeqV9fqLbh7WTJjHZf/SUHLxAQDMaZs1p22TlSSSP6ZBk6013v5t/TSU7qO8WOQc1q23X9V1DdDncE6wIPypR0VvOntVyFOQYZv5vysBLpqnb8tOJUShuldwqDXiOrpKSi4uLAVAMuJG7MeTGiBujIoYnxSGlTB/pX2CNfNYJzVMUT7CL2BdM/sTUJ0IML2n1y/9GSb9AV/dGPyTZYISlrjH7E6xfPySOEK1CPwsPvdRvann6Co8+94lf0zqEjXBQHBq3yDa8sqlU2P8drOrpwqNVvV0oWtXXpSFX/V2MaFWli7BWVbsY0/qbULGJDdfvo+t39I3cIknPFVKX8Eiw7JVAkeCJT4KgBE/9EoxIsKJIEJYgrUowdo1nl4jdbmkGCq0RjGAMkxinKURp0jHkMYEKteR1N5tBVsY32JLxLSloouTC6Pd2Lv4HUEsDBBQAAAgIAAAAQQACUelAOxEAACcnAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0LmNsYXNztVl7XFzVnf/+mBkuDDeBTF5iHk4SYmCAoMZUA2mEADEQQmIg0ERbvTAXmDDMjHPvkOBbW7Wtr7Y+Sa1Vq6JWrYkJCVgf6WN3a23ta5/ddrfd97b7fru22d/vzGWYgYFM97P7B3fOOfec3/P7e5zLO7+efBPAZXTGizy4NLh1eJBPKDlkDBs1YSPSX7On55DZaxPyt4YiIXsbwVVe0aWhgLBIbUrYoXBNZ9w0dxsxLzS4ClEEXcMCHQtRTFgdNIdremP9ZqQmFo8Oh6xQNFITT0Rq9pmxaJwJF0QTdm90yLQIxW3TJJlcnYZFhOXTa22hyKAZ3GlYA4pZSZLZEh1LhZN22AjZoUi/huUZwsn+DtP2Ylly//k6VmAlwW0ZoWAmU95WJ1tW67hAthSwYDEjbgZlcY2OtVjH5wZDET7na5s2UocdZ8bq6HodF2ID7xqKBk1Wv20u/Xfze3WiQkcAlSx/jInYZpywZs5De5Nb6opQjY0aanRchIsJS6ZVaIyGw+wwPsDih3ivYUeZ5LLyijQ9W5x1prMJl2rYrONDDAP4Zm9huQYMq908YivXH5QTW3TUoo51jKjlJVO00wDDvvtwBo6SJirEFajX0KBjOxoJF84PjrI9SWgQCve3N+5saL+yuYlQPqd1Mk+xcs3YoeFKHTvRQliQAS7WJpZg4S8vny377JUsCvo4cnbpaMNuxuiQMWg2RiO9ht0dsgd4ZNlGxGZIX1g+GyYVs5dE1D069krweXrDphEXZOzT0YFO1j5kdUfjDLt+Ah30ogvdGj6i44D4bOV8ACN4Q9Y+0wjuiYRHinA1rtHwUR0fw7UZ9mDcK7BHbCMUYamXZjFKxcFCZmzo6BF4ay3tHXubGzuLEISpoU9HPwYIF5wDuHwwERmMRA8zOjdkMU0WY3WJ2BvlMagjLILnx82h6LApSxEdUVlyGcFgEa5HXIOlwxYzrp9LlO64hEVZgxMkLl4TUsM6DuMIU2dSDeEwobS8LVtYKUNcgRt03CgQ1pr2tezobG4qxM24RcOtOm6T5TnTXuMAK8d+0Zy052U/36Hj4/gEez5uGr1sxQ9ns0yOoK/oEknu0nG3IKcgZO0OWZYksJvxKR2flgSmxZhwxAz6QNglDrxPx/14gF8EQ319ZpwBUJuTbw5mc1cBPstJtdYfjIf67Cr/4WgiHPQX4EEWptaZic4P63gEjzK2h4yRKZsszRYsB0X0UR1HVe4NRiOmj4vVLh9c+IKE3xMzYnhuJM1eEkGe1PEUnmYcWMZIzqA8KGZ7RsezeI4RYxlDsTDLf8mch1PVpWLGXOg8r+MFvEhYyCfM4F7Dsg5H40FrZtLeExP4GWFOrS+xoNMvOG57E/G4GbFrmo+YvQnZ1nyk11T7vXgFX9Hwqo5jOE5YPC1gagt7pt+0G42ExTosz0jmnQPx6GGjJ2yyqU7gpIZxHadwmnDeNBwZdkOMxc54NNEjVuAAGg718qCiPCulLH7QMEnYFI331xgxjgCzZtDoGzSmKJvxeDRu1XRGY6He5iMhy7bStDuBr+p4A28yehlJYjwWbg7GB8Xfb+s4I6nKY0i/ICtf1/ENWXH3GaGwZOLfkkTz2zOS93yVwI1dkhPe0fFtCf78HQ0tbc1NPm6mdgmD7+p4TzGIRG0V8N/X8QMFfi6tO5ipGSzAjwjVIdvfq2LB8hu23x4w/UMc0xF7o39fIsLzkOVvjfb4jX5O0xtF0t/T8ftS23R24J54k9lnJMK2D/nYVYA/IqwL2ZY/bsbCoV7D8kvS9NtRf5QJx/098eggx/pGkeePdfwEP2UTxk3JLPYcodglSv6pjp+pxOcU5AL8GQEF+AtClVjU3xeNT/O0B1iRrIy9HNZ/Jf3mXxOMnGt6LtGZxWldouXf6vgFfsmSJ23MPdzm3yTRJrOUiv1m/L2OfxCIuNjwMv8nHf8shahoqojuMkdk/V91/JtUaS1kNQ/F7BHpWv9DtP5P7rbSC4z0uxVdPu6g39fx3/hA4qhXUE5oOJd1MrJKXyKi6lTN9pD0IYkhbheF6691nOX2ARr7p1mVmbXl5zjGyZzyOFL2W2a81out5NbJI7j1cnsTty3pdWRZ06mAChnOVqLHUlYUALVkCXQfXxyKOGuTTmjNKdXm2D4FaaFOxYJhj2qjfSikRTr5aLFEeiwW5ty+pnwOO+1whtKG0VKdlhHfIDxsASlK3Tk1iOcgnCVrcCxRqU7nJ2NpX3MDNxGMUlqp0ypaLW1gNBFh71fmHBsVrULTr9OaZGPS3Nbs0FynU5mg0Mv5Jgljq4Au5CKSrMe93HfYpn+9VeWkHzUMmmFTrdb5C6icULbecnYGq/wyTkaRGif38thLAarUqEqnatrIJW1a7baowEIbNsIJc08fV6Ly1nSryOs6AdNFOl1MlzD8GadDBhtgSxacXD1/Yp4u73SpTpvpQ8zYmroVZV5X0rZertMWsVIBW6lJuhcfvFQnaN0qeG7Niuci2iY7riC05YTn1tZcLwTUoNN2knKibKbqWjqA01pSvg5Ss0476ErpRmx20hBhRcbu5KqQ5586L7VQq0a7dGqTLJZ2W05ak5ktjJvXJ0Jxsz0aaU+Ewz7o1K7THtrLdcw2LXbMztyRmS089vK9mmuEzRc12kcdGnXqtJ+6Mm78GVILJkJhdYvYkjV1TVOcW3Ph9REJsQPqPtvq5ZC5Wqdr6KOcv5zrfmdU4JnmlOZIYqiugutsYUeoP2LYiTgnhl2Z2Xvr/75n38Z36c3npjZrRc6ty2wos5yTXYfm70zToDT/94pzfpioYP+5G9XNs7gtFDHbE0M9ZrzTUJ3hgg7b6B1k7Zz5LblKlVWr/wNJvT1mfyiyjxNtcEY5Vr1613QLOK99ZaNuxxPcme4ze7l3Z8p8hx82rT0xkzOOZkY4mUlLvGUmjznFzLilMgeNohnde6qtZV6pdpjDdncuAufMdY671fwt0tYAm+QgwT/LoDPmKoXkYN6cIF6f9bK0dU5ZOzMuW4pEYP4MnjKzMkx+3OxTN6ZCdZHYzT1u8ktN8iskIyJkNURGUtP8/tCwuT+m9nQkuLWTm4rGjdaQEefmZGHYGOoJGmXqE0DZRYQbcu+Jc87COW5kSHVEEwzYHSHBV1Hy9UaxBM/aOfnvNiWsWYGS7dGozRnWiO027YFo0CrOpzu9dBfdrdEnpTB+ihuHaROGIsPc/Du2TX4w22H02lGxwGPp1nc2JonuNCLBsGmVtUWjg4nY/E1ixsHOkVi2K8M5ugeHRKMRDndwONQV0D2EPOKW6T75nmY7XzG4532Aa0itDD4rG/j3Qd7gT97+1PrD3E04H0J4Jjc+v4DF4pdsqFEvHaXPa/S4Tl+gJ7ghnyVDmwIFK2P0TZmpaCh99u7/v9Fyf5lkOf/Z+QxdQk/O+AIz9wfZrmIPvlaCgQJ6hisO+YlK0MI2HZNO7nmdbqFbS+jWAvoyW4yNn/wcxfdseplwPrH9yc9tw1QLS/4+dQ1nItcWe+hVLx2j4xq9ptMJudWltbHSCnAwc29khK0SGv+NGnROinpLJGLGG8OceKSl05x3Gk3O89EwmZaZbTIxa/QGYX1OftfoLaY7/1amm9yMi/mWnAe5zfvkfx088sl/M9RvAJXqdyGKQfQxHufRtTxfmja/jucrsDI1N5jaBTPmHejk8Wr+81APr/Xy6Ptw8cUXuD5wChR4HdqBUyg8CS8PS3joO4nFPFzGw/NOonR6uCpQeRL+QPVJlAVK3SdRXjWBKkKtp9QzAb5DjGKNjC4nvI2ttfmBE/CW5h/Htgk0udA9dvbHx5RYQX4G4OXnerixihVajfNZ8PVYg4vYAJvZBLUoRz0qEEOATKVA3lnsRL6GIg1bNVRr6NIQ1LAJeB8bHIX7ALl+sAFEzbWQCzhYrxPwT6IVeJVnpPjnqzcbedpPA45ZLmdziTuWiJqr+NDiCbRzmXKdxFXHUifl8xNwCTzMeiEuxWJsdriHmOYjeNThXu9QE0Jl49h/lOmewKrKCRzMw1Fo7jG4XS+lDJIUaItS1oO8FfUsOx3KTu04rns2ndroHNS2ZVIbTFFrZgAItdVMo1ysw3R6XXBoPzeLnFftbmR9m6ZIrlQkwzQElyL5dd4imDIdtLQzyRBjw13qdrBRISMHGx4RXrBySKTXq2U4lCcY+SFjiqu2vK+eQELWsFhhaWpemv/WMWZWjx0K2p3oUr9JSddyMAEt/GzlHW28px1XYQ/vaIfBv0HsVRosgedXKNFwNSOo6n3k8X0oUkwxfuNm073iePR6fv4Cv0zig5OVR/n+hkBluu0Lj2NkDFrVCdw0jtsdb4+m2Zbf3Ml/n5zEPcAE7vUg/XiB7zNj8Pg+185UK8fx0CiKefNjk/g8MIYF1cmTjwPj+OK0R5Io7ORg348GtkAXupVeYWhnOUe4puLkZuQlh2fZ5WmrqeEVGxY1qNfL4E695uf0ucIZL1JHtzpWirPFniXLiaINDraK07D1Jdes0LvGOWzz7AW86BxOD9nyCYzRrHPXOecSPHsPAw6gK0Q7/l0QqKxSlmNjdU/HbBK/JnT08bFv0LBz7A4+JHZsrjqDL4/CWzWOlxn5Ve1TslefxmsqNKrPYOIovDx/nR0UqJQX43hrDPrU+GvTyW0ZAwU4hBIMckobQh0iaEJUOagYnoX1DLYPcAE/iwpEnpQaTY4afkk+bLdvMtyVRr+T1ChQeRzfYpDNzEZxLiQWlsPmLMqGocMpijEWRSjWprzhqpoFwVLF413h8R1hMcIsxlDIqxlqnc8uAEZYrRs4a9/IGfomzoG3YAtuU6q5kbfJw/r8BD91uLc4WFgpyP7eKNzHAlw2rlLa+X6YLAvT9JO6fIIBdydnmru4tN2t6LpAhUz2TEqp2x23tUiFqVQF5ndd4N9nncy1TfE7ikWpaCxYpbgL46okX6XzH0wjJd1196AU93Ituo/hfj+XnQeUHF64l9fTB1hGYv0jKS2v5WwjWlY78esLVPr+kMEh0x+P4bxA5eu4+cBx/Inv574/rzyFvxzH38xi+SATeYjR8TC78VFUYXTKpMuXsO4/SKXuLU4hWKZ0n8Df5bHi35qdspPR8vhUul6i0vVIisw6h0yRg7R/zMNLMyLtSZ7egMucA5udyPQl6+K/0Jw17JkpniX1Mu1IkVjlkJDkf9VMbs/z9EYZq60Xi9P5d6l0JMLxFP49MIn/Enf9amZcv8zZ/BUePYWnneN3OgDZohC/mLhvdI2iqLJgnPJZZPY8cfshUV5arQrPUXhcL0mIVE/Qgjy4Zyba49yAvIZqnGBlTir91sLVpdIj0hKiJE35/QBL1Uz+z+yItJHpuBz7eUWAEq4FtMSNWWlqAoswyUtlKcM1q6LEPAPH6bxxWhFgLPGPwdML5LfwoSfm8MUbU77wiy/ke2vKnW7HnRLutGJuEmcy3Ek3pUhc6ZBYF5CkJCSOMtanAs4bGKe1c0Hkm4pmPlyrXIrozame7WdOLFkpQoWLaf0Y8hfThvw3kHfA5djgNFV0HHA7llATj2MOmZymmjYWYFMlb9iWtJiIyEuXjaZ0nqRaKbEe388n6cPJ5jC9ifg2A/ZdblS/wxp/F9vwDrZzxdmP73G6fU8pcCncJdsVCLqnyqXUSkGA232WNZ1a9EwtKlTIPxwcdbc6CbJMUDFBbIwJauI7zoHTtLN7knYLRq7K40c3McwzI+ZHJV65djmUNjkBvZCzDh1kZwYE6K/OMPyEkltDnl7PpZ8vcrepDbfTHUh2PlfQx6U4YwEJcD+tnveq5/3q+Rn1/Jx6PqSej9Bj3AJ+kZ6ip9X8S2r+LD1HL6j5i+r5klp9hb5CJ+mUqiUu5l9Ep+tLcT1N0Ov5hfRVepPeRun/AFBLAwQUAAAICAAAAEEAiqb60dUAAABoAQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1biRGYWN0b3J5LmNsYXNzfVCxTsMwEH3XQtyGgtgZ6VAWPDJ0RKqKqEAqA7NxTpGryI7OTiQ2vouhH8BHIRzEGm6496R7d3rvvr4/jwDucKEwIVxX3Gvb1ux1K6F30QWvpfN63/nlxtgU5F3hhHB5ML3RjfG1fn47sE2EwgqbxISP1W7szKu4xLIene+5DZLG5zuu6rx/Myp4dL5aE8qX0InljWuyn1k2fzv4zfSJY9qGmBTOCFf/pCUsHrxnuW9MjBwJ6i9+QSBMMRTlR5yiyGwKlfsEM8x/scQiY4lBW+K8mP8AUEsDBBQAAAgIAAAAQQBUD+7IQxAAAPQkAAAhAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuLmNsYXNztVoJXBvXmf9/IGlAjIHIwRjjYxzjmBufJDaOaxtjGxswNRgKceqOpQFkpBllJNkmcZykd46mTdomgaZX0pimSZM4xXLAadPu0W673d3ufXd30+3e9253m6wT93szIyGwJNj8fvv7xZo3773veN/x/7435AfvzHwLwC2U8CIP+RJcMtzwEEpPqafVppCqDzcdOXlK88cInp1BPRjbRcivrumTUEBYam2Kx4Khpj2mqY51BKMxLyTkF6IIsoQlMopRQqgMaKeb/JFhTW+KmMbpYDRo6E1mXG86GtcJBVFmzzNRltoxy1Ewa5FwA6E8fVIf1QIH1ehIpxrxotQWdaOMMiwjFAa0kOawKkljxXtbxL7lMiqwguCOxtSYRljbkUkxa7GpR/xaVCtlrMJqgnTKiJu6GiKsz0jnLDcdsp8WrSJjLW4iuMJGgAWuzkgoLNHJ6xZFlYz1uJl1HI6rZoBwY8esJ9hcunoyZG+sllGDWlYrYgb1mGZmO47g3m1vYXPWsxJZvaFFDDNWhEY0SdgoYxM2E5bMMSNHwag21qNxONxQXZNmYp5q8aIOW0X8bCOcqk7TuyfG8odb0ra3GqGQ7fWW3CZZ8Eg1fULsLTJuxXY2hhNLbLekeukaeNluLTJ24jY+SEgLDAuzbc2gak1WuR0WFVvyPTks2W8GWTcfZ9YeGXvRyjljilDfUp2VL/u2pSaTr73YhTZh1f2EW3LQW85rycRBZOtBwppspD22zQpxCIcldMjoRFeW7Wm5YSVuLMbW4myrypVJzq6WInTjvRKOyuhBL2FdDlNU7Vf9McMcYzf5Tc2Sdl/2s9vmzh4rSdss4NPsTj8c1APsiAPoE47oJ7ySWZl5B54HQbnZL6Tduz6dlUc1fUUYwKCE22Ucxx2E4rlIyxGqBhhuytKTwUb+lprBQpzABySoMk4KNFuZSxQnYXtXT3dba6+EQI4csY9ViCEMSxiREcQpwk0LW5XBNKapYYIvU36fQEhGGJxr3mD0qKYGjuihMatkDXrhR0T4705CZ2b/zYfwbBiWPjMoTBtFTEJc5DrXTt/1OejFGZyVMCbjLtydJfTnCecSoAbCQfbMhpzBpquR6IghvCThngVY7znJkaIFCnAvYaJ3RFNMzW+YAWVEjSoh5mYqp9VQXIsqsRFV559gVIkYgUalfch+CanRWLRe8Y9o/lGe0RR/yPCPRhVjyHrT2f28rOoBwSDG74rB86YSYeZDhhm2BImdUTWsKSn92IyNtia9RiTob/TiHO4XnvrgvIBMonNfAT7M0BA9o2mRqPDrR2V8DB9nPw+L0rR90YieMkwkEgpqAatAPCjjITzMYRyM9ggBhOrc0ZIkrhkUOfaIjE/iU4yOApNUBjHCsjmlst2ZZzx8DJ+W8BkZnxUB67t+CyvBFuvSzsbE3idkPIlxjn+dJ+ZXOCdXCxmkPifjKXye941qkViupuMwr/ORv4gvSfiyjKdF8GbN7cMWswJTC2vhk5op0PArMp7FBRbE/uUDuKoHRZYV4asynhO8ikNBDuB9yabMB8LzMl7A19l3qt9vMVwzxzZDcd2qRdwg6NF4WBNGGsBLMl7GRTYGx1Cb6h8hKNU5iURTcADfkDEl1HCr7KAxHze4CRmX8aqFIALylMyyu00tEPSL9k8cZkbGFbwm8FFnIFmbUfAsRc2gD/lICDe8LuPb+A4f1bQAmsUtBOGik/llGb8ilPYMB09rxyJCg+/K+J4IkEIOyDibLRoVp/u+jB+IjV5dNU3jjHCPgOkfyvgNgdHuPd3dHQNehtffkvEjQe4JRnsZOIvwO/hdCb8n4/fxB3P6O6utyzOGGEQyVYF53Z4PLvyRsPAfE9py9zWDC7VTVW2BoDi+H38q48/w56xsPBKwyv6u6v9j25jOsaZP1Je/kPGX+CsOR+t6oB3TQ1zwNK5NxIXtJ/hrCT+V8TdiR27wtNOcTWuc0bWAMPbfyfh7y9j9e3pbDwpf/aOMfxLGloPRdj0aSXZWJ/AvMv5VbPUcbes+crRX6PXvMv5DSBUBogZN0X/9l7ihnBJa/beM/xEVscACWw5rL97EWxL+V8ZVUb9L5yMc89HujKshTjO3HYDX+FrEh5xzFRKeExHwiI9jJ18mF7n5ghVWRzVOHo7g/mBsRKRRTNVjXGpvzdrGz8XW66b4FkGSTAVUyJkTicfmsXJiKmuUzYW0ISqSSaYlbNawenbf7CWP2oWcEplKie+JrmjwLs2q9e0SLSUsn/Wm3wiHDZFnQ/GoGiogtktZo9LF1YmVVbiy+bngDWuBxgIqJ6yYXQobpjZ3vYJzpF4RcitlWkmr2O520WSBc/AkLVjZd7RGJoXWspanjCAHyO50c7SOqGYPe0/T/Vq6Uaw6YLXw11vYB4nWCQdWEXZUt7e/S0d5yYf7fXyb38DYSNWEzRmLZ07QY4ymWpnqqF4U5ZhptWeVc4xhzwp+/GDdC6lRyGual+CZEHUB2bSJNku0RaatAqXLs4jkRGL87lRj/hEfvEgw1NItMt1qdYpcY1st/0YFAn+X0ZVaZNrpgOaxqBYQ23fJ9B77jhkPh1VzrIj20F6JWmXaJxqVrNer7uT93G3d1H2MEokCOkBo32cGh2IK59pYtFHhzJzfEQlUUGKGwp0Rt0cxJRirVwzTiUWrj7Ijr7GI2umQRIdFeWNsWJnLYuIonTJ1OSi1Rx/rV4Ois+Yelbpleq9VModEKLLRjhzr3bent20fF4okLPQJmVyNeoLDuhqLmzzeMu+7zc6s6OzcNVt2tRC2zb0f7VxMBAu6p3L2w9Z3m8V197m/PGS4SS/iawQneKt1CyrpCOpaV1z0Sr2CmP2d+5tIziti2p3YEnJ+QV4ZzFmXy25cq9i6i1ZgCRvaP8pynMO5TSOuB7L2yvMuK9woct61nRU9oIByidTk50RL4dSK1fU4AZrlMsCcWnNjSPZwdBqvXRYXz1BQD0a5u/SF1PDJgFqV6reqtlo90QJcBA/ZIWWwqdpC2LsAuC2YJ4LnrDqOIao2c/JkCoBFKFjsMLPcVbWJ0FI9uEhO1913+tLOGwhUbWSX9vAev7Y/KEKigGOmUbAmFHVxw91pXRzEZ969hhFjeFYjnVpsxAhESzwU81KcTkt0RqazxI32TbM6BfXTxqjW1GFJYgp1KPlxqCic/vbDdJM4RLaAg3wlDWnRqg7DGI1Hcl/r5xD2jkW0d7doi8xNW3P9aqsaCvXwzbGlFJ4Sic5xT0n3yKTDU0r3Zvk801fipvtF0fqgTB8S6L1kxAgFUm1SKX2EUJU9elOh1leKO5jVx0WFeECmB507R79hjrKNSmmYFztK6RHRb7zrkOFDfUoc6lGZQhRmjs3s/M946bP0uERPiH7mSdb2OrvYQuweNfVt8Mn/f4c722/P3anOd14BTXAfyt1NAT1FONsrvp2wqZUzRjwUUOxriEKKpjP35BeTObU/vc1VmKtxJqoQie8w/OJ8bgkrYXVMGTbqlTPi+6eiKiPBYfG1RbeKzg6F2LJfELb+okynaJTfvizenpZphIKl9JXFRcUg010QdJMyDVkx8JwIkK/J9LwIkAJunqw+hrGgXdc1szWkRqOiG5YcP0n0Uo6PvWnXNS6d4iHRK4T1i3KsRFOE1bm3Mq7bm7GJO688AAVYQUdxCkQ9/JaH8/CJvwvx2Cf+0mM91+Im67keN1vPGtRaz2KUMF2voKNj/F6GZan3PpTybctN/TzzPp7RkQ8PP5trL4Nqr0AauIzCS/DysJSHvktYWlt3CeW19ZdQWdtwCWtqK1yXsK62wn0JGy4yJdEA/96MQv5V+L5dydJXsaZrsYb1q8I61qsKTazlNt5FOE6DrIeQ/SDTSPw8eQV1A3X102gg1E6xhClsuIwtO1wsKoHmBHbscF/BroEKV+0MdoP7x307PLzJewUHBvhZPoX2+oYKT4Wrwj2NIy5UuHkrM7qMY9N4Xx76Z/VcxhdPsDbLsZE124StrJWKZsc6t7N+fDV2bLOF7U78LBW8XsH7L0ByTcKV/4K1V3DzWOvb6Tj/upFXvJvvXeIvNw6DZt4gnLn6CvxC0co6R9spaIJnAqOXYbycUs5mJ6jvoPfbRsqrY5MW8IYnmWDdNEzbREw5geUWywROT2DJFZwb8J2/jPter/V9iC3WVdswKyuBjyTwQLOwiXcan2BsdAtLPUoYxwoxepzwbRzY4anwTGEigS9MXnvD1eye3c4LzvbVYuRsl8rcFVIZu+iZ883uyWs/rk1gssw9gRsE4Qy+BkzjxTxkYlOezqZCSuCVyWs/Ze9eAhKYnuCgm8E3rfE4CldOwJ3/QiY2K+aymcK3EvglVj5loi2s06+Oo35ROvya0MFy9a9fQI1jvgR+cxwr04z5Kn67tsw1gz8U6v2JazYY9nJqid9CtKIa+zjI2ni0HwYOwMRBPI12XMAhNsphvIEOdnUn1aOLhnCE7kE3PY5+K5C2o6T6HayX4CcJj70F5W0ssUdVy67Ca41WVVJyqFxFpT3XRCeY3MXh8wEOu4fwsBOG9/KbCMNjqUP8eJwDZwpvjONG+8B/+yynfAL/MO5Ymqf++VmsTRH824S1k1/+k+l+lsDPJ65LBq8l5Dg28PXuuAVh7vW0Id/KiedEbAtl+B4qWYDzGnv4bcfbNqedKSd11jsu6qpPeqirYQrvTBOxB10VLme5Xoys9Td3iGhd2mBFQHOFe4ZYF45s8uSjf/LajyavvZQ8C3lvE1unqZgvoc/AdfEK+QZmZyo54JbSjZPwLKVlS2m5vbKC8CqtniEG3Mu0/vXUmW3YUxlkT7K//YgggLuh4QEM4VEM4wmM4HkELXscQmHpbnobXuHMt7FKwgEevInNbyHvKpbTNZSL/7uhiM/oKsAD/B/xXF5yzp2ck/Am2/Ik+R33rnPcW1RbN0M3WyZ9YR6k6LzhCl5zcLfBISizDE41BCZs4GyljXmYT2o60Bhgku+loHGbA42+2hnaNseL88HxdBIc+exMrKVYfJ9ZuPh5LuX2jjrHr0fqkm7vdMLzAirrhW+pmeHFHm0fdyTuqk/QDk7nVQI2uHTYy7dN0+48TF57kTVsc5CkRCwvpf3WkkCGWWVXW5Xobq5c57AH93AYn8cJzpxR3IczuN86RDk8dtJdxVZ23m56C5Xsu/JSr2g6nGNtBFnnXlLLKi5olKLdxNTc6lzvSz7FNB3M4BAm4E7JIWhxCJZzHWjmI/18HMV1CeoYzyJZT0pexpLzRHvrMHqa2YjSuK/BwoVizoNiGzxtRlb1EPnfkMz/8oYy1zif057mPXQJP2vg5uCNiymhPsvFR7l16cEu9DIeHrMU2AqPj5HhGncIbhHeHNMSfsKW499rQsH0yTz+5XEe66sncYRLt23nG9LrYmWCjszW+mLubYDNnKJbGJq3soKGpViE7rRxkkHXFBaFTFFuhe+iu/mfGJ2n++jD1uij9DF6yBk97Iw+QZ/kf/bcYzz3aZY3bv1+zpn9fIrmS/SMM3o2NfdVHgm/rGD9uvmcX/cU0ouM9i/z8yJ9g81Y8QtQSwMEFAAACAgAAABBADYdYh1pEgAA9igAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzxVkHeFTXlf7PaGaeNLoSQhjwUAcQoDIgbAzYkkMTYDCSwAiQkRuP0ZM0aDQjz4wodtwb7rFTbHBvyAUXbCQhXEicxN44zm42W7ybLd54S7Zke7bYi62cc98baTSqy/ftt5+R7r3n3Xvuqf85V/7oq1PvAVhBH/vgQpYBt4IHXkLBXnOfWR4xo83lW/bstUJJgvficDScXEnIKi7ZaSCbMFFv6kiGI+UbzURLjdnug4GsHORCGchTyMcEwuxGa195qL3Zipa3x2P7wolwLFoe74iW1zFbnhOyzfb2yMFwtJkwoXqAJ/OrNDBxyD11VtKHAvuecxQmYwqzaGLhEi1W42AWvJVZnDuIxfa4ZWkWU20W0xVmCAt3rN2KCmGWwmwhGG3hRIKlysUczDUwT6EI8wl5g9gTXLEm5l9cknGtcFqoUCycvE2xeLOVFFKpQpmQchqtiCXqJ4S6SGExylmNhJVM8pUJQlH1cHZLJM2kJfz1Ln3JeQrni529kXAiaTUK6QKFZVjOKrWGo2yRWcOyEhds5u+ayYUKF6FCmFiNzVacEBjxTLXeoU9drPA1cER441Z7LJ4c7dQ2vUOfWq2wBmtZurZYozWadDX8nd23jjBjRAWsdvbkBlxiYKPCJlzK/EYXgf2aSAXeOSmv6UCvS8bZqJU+VKFa0qCGsKt4PF4YymMs45XsFENsUdiKy8RNrMWobuLvlbmow3YDOxR2on5QGHKisFbhxPq29uRBnZ8NOdiFBgNXKFwpsTF3bC0kAfZHE3LL1QrXYDchNxSLJs1wNLHZYraTi6szQaGypMHHeuxRCAloqFBLLJawqnUcStZYCk3ywROKWGbchxaEDexVaEVkFD9VOyGYZUYimZklmCAiRhVikozeVuugTuZrETeQUEiiY1C224Kydvlx69qOcNyqjUVrO4TxguH0GUoqZHzcr3AAbAJ30kqwo8qLMyRKl7CpI6qjq3xr3GoMh9jElWKK6xW+jhs4w+NWW2yftYkxY07x6MfEuAW4SULxZoI/fXdVLBKxg5hDSZDspkIQbhMxbyesGT5q0zB3PBJvFzvfpXAId7Od95mRDovNeO4gd6TJkYt7cZ+B+xUewIOcWsNtYj6JZNwy2wjTB/GxqZI9PLDJXXhIdHmYEaV4TFG/hW8b+I7CI2LfqSMwlSoTPVhjJkMtOTiMIwYeU3hcYGhEbKnR8OSpX7O9amM2niRQqdjlaYVnJDuyU9kh/J5TeF6YGZtq67aur2LbHUWngRcVXpIwHRm/NEBnWwc4ZzgLDbxCWDigAl8R6ojHrWiyfP0BK9Qhuq8/EGI44ImBVzmKubKUm+1mqMUqbzWbWk0+09bG3DfLIm3v64RJmnE4Vr5pS9qH4+zUAfGc09uspo6EGRF931I4gS4WMpy04mYyxpk5ZZBTNjl0dkUPThroVTglCFU4dAsbqMVM1FoHkrL3HYV38R6nVZQJmWjspJ+B7w7qRmyAFch/X+H7+AGfbjLDnM6lxcPA8AClX2FOGNHqA4UP8Vtch+18XCOIMGKKNRQiCx9JRP6YUDd2dg2VZBz59hOF35a4yjIbGyV8fqrwu/gZ9xfhxgywGswznSQp+/sKf4A/ZD7tHWzUC4dBuXHhnoE/YogaWVPHOALqP1f4E3F4TjixriNu7olYIsefSb8UkWr6qcJfSC57omablfDhE3wmoPaXhH1nW18H42/GsmEMXOXi+wn+WuFvpDRy8bXaC+HG3yr8Hf6eIcoMhXQ9XnuWMLo2XMVtXUebFdf++JXCP+KfOPK5CVzPecrVeFjgTztmS/gvCv+qu0fdKloSI/+u8GuJWi/HCIeshMl/KvyXQIwRj4nVGn2MRp8rfCEO8YUT2yyzcUs0clBA6ozClwJSnjVbt1bvkhahTzGqkd3AmWFOT+Kas4GyFLnJww7lZN3A2SVt9eThIrCBJSBDUbYEajZjUKiVNeCYIJ+iXGLuWc3SI180bPgOZ929sY541IyUr+EnQdji5pTyaYJBBXwH8VNg3jjOMPIM19WdpkmKzpEM83InYEYSoukURVOJ3we+PVZzOLot1iFwXJjuH+nlBTKO0jRF08WqRtzaF2u1Etk0k7AxnAyEE4FoLBmw3dQY2N/CFgskW5jMsRIImVH5GmLeyQC3NAFG83jYSvAOMxnYH+uINAaaY4tFmtmKAjSHHWTuN8NstoWjY1rKkDsL4aF5iopovpyVxxQLNp7oHb0FK1rfGE5WijcXKiqmErZcR3sjBxlh5QhQOS6OIrAXtxXCoHli2EWKFosTGIul4LH1Cvl5uYTxls4jrB5ZEedRMQa4cotKSxVdIFd45Yo4J0kVLVe0gi5kUtSMx2P7dT826juJX71Ukaqi+rI18bh5UNpdH12ELE52+hqHPTpyaRV+YtBq7joHNut9bMu18ii8uRA5tE5ctl7cPD5PFMJH84TFRkWbxB3cgrS1S9AZtHmEhtqB0nYrlEOXUo2iWp3v5p4Eh6Ek11ZFlwnJw90/vx6ZUseFhybKbIeinfZL2IyazYIt19LlnES0KyM2Ry4sDT6+9gpFV9JVjLXNMekh542K+iyqPpZP1yjaTaZOOH4/JDjs3MUNEjy5FFLUKJgztc1stRg32dH14WSLIGjSjCZ1bjcpapZscnP6WT7sojC/hmjvuNOqgW/eUbu5dkt9LT+3Uqx3SiPMsVoXbo6ayY44z9cNrj8XD+VVNpbCKysJy8ZkM5Qi5+YNRqthzsmuN/8XpXagsI6aEGO9csfK29Ef/iU72XVVugefUB2OWrUdbXus+HZpLwi/PAttzs4v/98m8IYTOxJS1PLqkmaolfVwTOBuZ03slGgw6LoUMA3udrmy9c858/JaYpHGdam/PPFHG/s2635nQfE4AklEmhAx2/Y0mkU2lhYxhlYMl1HjKe/DsFvBqOlQdCkrWp5JWJZJuIA1cwhilKKlGevzM9ZcVYqHD6Ah8jVkHF3CRqvjTSFrQ1i8oJxiulj055fK2lgsyQ9Ps73GSrbEGhMTvPSAjx6kbxj0kKKH6Zvc/g2YKhyVTqK8Wl/AJ8wmM8TPJC7fuW3pq4/T7escsi/YaEYbI1aiqDoWa+1oH7FVHnpw+8F26+w+2leOfrZk6Ncq7n3q+A1ZWYDdE3JwVQF5uLF7VKrzYUV388pLj8nqcUV30aECOsSfnxLC04rupL0F9Oy4q85OPvq8HH1B0R00p0D+3cy0l4T2sqLb9eqYrF5VdJuW5HVZvaHoVv7moTelgryl6ITug8OJem7I2JwsY7fs61F0i+bRK6tTim7ilZfe8dG79J5Bp7k8ET9ci4ZYwfaKXbE2pNz76P+9e53tV4z+9st0VTa9z3VJ2lf7j8vBAMsTYHw8mKgI0OLAbg2VFQG7ndjttMCJQDi5mFNjUzRqxasiZiJhJQz64Qjde0aXw4gmg0H8zJk/LqsY9BE3P6NvZRy1N2MJcuECkI9p1EoT+fkT4ZULT6BA/pjN8wL5qyyPhfI3eT2ejwm8r032UZTXy7Bc0y9ChR7XYK0e89P2xXg9GVP61+28npGxnj1o7ZL/WZC2LpD/U5C2nsijh67leZxnH3ILbcjfJkt7QKVvw9jVg5wu+HhawNPCLkzi6VSe+rswbYA6s/QkAl1YMPCxpLSsC8HSYBeWlC7qwtJSv7sLK0r9ni5Ulvq9XVjFe6t2lfk93Vjvd/dgcxdqj/PVRAn+vZKVBovqRoBnczEN8/m/BWzohViBEjZNEJdgEarZnJexQev5y1U4DyE26z4sddRLMrsO/kZauWo2BvFYXHoCS3qxjfj16ud58AQu56GSBenFVS6mGu5OuLOOaR4ijVefW0779DxrbhY34aD9dMA2m/sEspEHZKnSbpjMqqQXXFt5MjM1EeY1zl1BfctKXq3oRnOF2+/uRZvetWTXSbTXn2IN0IvrXKjXFna+9+BGtrAYmHdO68EtFR6/p/QUbk1t9nt6cYcoVTSTf6YfwQw5eSfx53sIp/AN2fjNAf2We4WRc2Y2z1e9iUdfwESeTSp8ohdPpW01JnuP4FzmWzjZOII8e/OzR+FxH+P50l68wPU6uxPhihwR401e+fy+XnQL75kye5vwXZyuyBVj+HP9Od34Xmffp8wxXyiFT2iKCCTnfyi6n+B4Cp7Cj1L6iQiOZ1IifsxkJ0r54uzMi5dlXLzEn6ttz6r4c/xCWSqU33HxDb+XhfrOvg/fxidi32DQds8fH0a2n+/0nsSf+nOmM7G2G3/eg1/ILSfwV2z/X4p8/+AS/y0Q2j/3iz/NlidX7tDylMrMkUf5s/1KG/kIJkioyEr06ez7mbA627Mp84918rA+WZJ+0hZ+8OFg+mEx+6CL047/VBS2Y//fmOA+xrn7a/SRCy874zFnfM0Z33Cy6wHM49+VvP9izqKvMTytxCys4gxfzaC4hoFzLfagCjGsww1Yj4ewAa9z9v8cm5hTNfr4iexCDblRS+dhC63GVqrGZXQVp3gLtjMK7KAbsJPeRz39GJfTr/jVdgZXuHJxpesSDofbcLXrXVzjOoPdWT6YOss/Q6APL8JrcCE2cJp/6gzM4RRfzUfnkx78RDUGHfwKPvBgoOcLzMufv5r6+HzO4INE+vSXmKnXPRd+AVcfpsI3zDaews01kv8Z2MUf+xi3RtroSd/IhC9xoYFP+IZFfMMZOebMsvtnuTwr5xldz3K6GRsPMv+QYJxgGT2FLCkBNMMOYIYvB+WrHYQ4qj3PKf8fBJ0YAQG2Vd347yOYau/5n6MaRRjsvkohyEobdNsEjSTCNOrpCHtVZk6EeXSEeewI6/tUY4Wnm1yH4bUjbCl/JK8LFd6Zgm/eDzDVLzC2QrblnKC8bio8oi/3+T1+r53W9srJfFUm04/tDLX1mTFoQ37QEcDOkGmp7Z19W0Sesm6afLy/MlRweQaakINmLqUtXLHC2IK96EArHkYET6EN7yCKjzh6f4F2KsC1NAlxmo6EjrPzkHcGC9mZa/nnDGbxb46tL1HADu45g/PZq2dQwr/zpsz9HLlfSJdBX085C7ews7J4vER7hPxiT/dxOwvZytVljo2nl6VMLL6qDE6iGd00q7Pvs4GkFcwa0GsKPNIGcD4eQCkO4kJcx1l3vZZZIYuFztEBH2BxilgcXQdpHQsj594Sj2j8PkVzwSIsSKs07uMSUHYNu7G6jLeU9pc7PiaEstSZpfocBV0caeU1/ZBauyil16L+0HHrYHEHdV35LO2KGoHySruyUnn/VcFuOl+iLWjj1XFOhfXYhh0MV/Z4zBlfc8Y3Brn8Rnb3TQxTN7N5buGW5DbedQ/vu5933ouduI+pD/DqQTzLhbeTQetNPKzNNxvuWX3c67kMScU5IAaPLzlTNYR8jkBaXoJxy7EtTHa9tJgFUoPENN20jBOrWgQHt5/5LLg9HnPG15wxJXih3vkI0zjI8Sj3VY9pgQy4avl2pAOC/GHTcepsGxDw6tt00a4eqqxxxlpnrHCX2SntkUzRbtktM8cvXp1c3l662IUPdJtR6ffqlDYWsfxB+bRS0gsLdYX2Omno79/J/Ybf3b+t73Gd7u5uWiOTRaeoKhUtK4IcOxtkdclAJC9mfYEnuUN7ipvfp+HHM+yuZ9mez+EOPI9DeIGd08k7XmTLvaYtEoS3jz3jtT1k0CrnH/dgOIOlnI6reeljvBcctXvNGwtc8l5zEvOkk5g7JPh8ZVp7tkYX5QlhiUOgS09Qdaqp6aItweAJ2nJYu3hpme5L+AN10TahH4EvKF02bc9M05c4Fl/mZvgVTtFj2I5XtRLL4AkblC/VKEsrcppXHHWUT/XD03laUOCTN6ijxSwn5rxlLETeQHdu98OdrPGt/XtPc+iIxk0sa96A0iep/giyg3JeGpUyB1k1ZdsA5YhTVGwIKwruYoUHGeokNaQMdTNbasAEdlTfzn69g9H3Llg4pNUvh9c/8dw+TB+ifYbmWUKjLFaGn+yOMlWO4gFbBvtVcI6tlR2ewz8RbtFXe+CatZqY4e391rnCiYd5wTQ1z0nX32bYTVcfz+B5o+Y5Da6rR/AmX3QHzXEuWuhcNEHXquAp2iP5YGX6roEP3Ul7nUNznUM+KdpljIwtxzL2X8ZxcRcdcvbPZJpQuVzTlsytG5j13f2WvNSx5ILMsLfDfAx7rks9uQLy5Mqie/T3e+k+HvdB0f1M+xZ9m77jzB7pnx2hJ5zZkw7tGXqOjupZJ73IP/bXV5yvnfRaP+14P63LoXXSSf55m3X6Hn1fB52LfoAW+sCbQx/Sj7it9P8GUEsDBBQAAAgIAAAAQQDsm9HqpgQAAP4KAAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VsZWN0aW9uLmNsYXNzrVbbUhtHED2j2+qyGBmjxHKIs4AMkriIJL7FIo6B2LFjYTsRkWPiXAbtIC1a7YrdlSh+IC/5AvyaB/stocqXwqlK5ckPqfxI/sGVSq9kQDIyYJerVJqdnu7T3We6Z+bv/57+CeAc7DA88ErwyfAjwBBd4Q2e0blRytxcWhFFhyEwrRmac5HBm0wVJAQZjjaV6o6mZxYsIfLCCUOCN4QIZAk9Mo6gl2FQFY1MsVYSRqZmmQ3N1kwjY9WNTF7oBEwzwlbp2xEMvbldTMLLSji6x888r4URbfnplxHDOwy+ihC1TnNSy/ZRcsdlxHGCfPBiUdQokQfJ3IEhZbuq2A53hBuXoxklO5vbJSnvWCTKvuR+sW2+XDeayJlbllC1IgFlU92WZ7U507DrVWFlIxjA+xJOyvgACkNPBziDtGxal3mxzDCUPAApVQhjCMMSEjJOYYQsDk6PSDXXDBpGk69KtF2SWnTDTcpIIU01UhLE9Ei7ZauOtpNuF0kYZxjuFtGKWbcMrmdmajVdE2oIY5iUkcEUg5+CEyoDW3SlH8n4GKcZPBqJ+vZGF8ZZnJNwXsYnuNBR3i0FKg+xWuc6pRvrFvSiy9+0jE9d8vxusdlBfMYwdZ0vV7hCIIJX7XGFK0XTMMjEtBT6cWW1Lqx1pcrXlbotFM1xSZqRMYs5IqlWJ5LOd/F3KNoiuIwrEr6QcdXNqaejcwidq2oQXzKcdspCsUTRtFRFNYWtGKaj2GVzTXHK3FHcVYeiV8rcVnTNdoTajDOHeQk3ZNx0wQf2K2SqFEfYThBfMUxyQxHcot2yOqnYJaLMG8Jlw3XDEMprJYM7dYtghju7f3rvPl7MMpzp7LIuWt3tGt37/nWb+jV7vEDszJlq82zTDHGjXl0S1gJf0kny71uJqBsBh2gm4uSNiNw/4a575pIg67y6pPKEIdYS1L6/vJ3NOID9Qx1cFFxP3uHFCgG+2JhwnrgqiiuaOzmycytMusZ0esyapmM7Fq/NC6dsqnZvAD+FwbEkoShDBRkN7frRjIZZEZlcM3+y4MvcbYp1hki1ffZP+0Hwwqjl4Co3VF3YiZxpVuq1/bPqMFxYr4k3W2y53N82tXd1jut6XiPmoyi9dHO8+mgr9ErQwnSbr8i4g8Uo9ENfOm5hXaNTxprTuW0LW4LJcOpQNEpYZTi5vypdCy1lTFF4HnpNeOjlQc8aMHzdnOVpTi+QnflCU8uPb2gs0NdtehFJNGbST8DSf0C68wShRwjTZ5Q++x7hWNyXHhufiPnjgad4F9jCex5skgkjYxC0n/4V+JpuoziBQUzSjddy923U41JGuuSM0RMOYZL/PjYeDzzG4D34NifigS2MevAXxi4E48FnSMSDDzGxgQF3/PAZos0xLj3GmQ1Ivvvwec+GWgDZDfSnH1KEgb6LW7jkxe37KMRCG+gjadgF/tzjymZjvns7mte2Ncfjflfluge7MLe2F3vbETabubjZjiBE/0NE9jCOI4EZeq7cJWkNo/gZSfxKz4vfkMZ3pNWPUOQ5JiWMeS+x5xhgx2IDEWLgbhPte/xAo0zM/EiyZZRRQZUkYZIYhGch/j9QSwMEFAAACAgAAABBAJnL953LAAAAHwEAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkQWN0aW9uLmNsYXNzfY67bsJAEEXv8PCCeYueCiTSZEtqhIKSJikihdosI2Rkra3dxeLbKPgAPgplDFLSMcXceZzR3OvtfAGwwEihRpjtuNSm2LPVhcvL1Ke51e5o9calgd10aYJMFBqE4SEpE50ldq+/tgc2gVAXUvL85YcQv50MFxXtFdqE8T/+txHqOz86w+s0Y0Ln8eS1IgmtT/bhPfdBoU+YPDdG6H5Yy26VJd6zJ0QPpxFBDKEKEs9NRNIr6RqiLdnEUtfQQfeuPQxEY1RXPQyj9i9QSwMEFAAACAgAAABBADTWxKYxAQAA/QEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkUmVxdWVzdC5jbGFzc31RTUsDMRB9U2u3X2q1nsWDSFUwx4JbehGL4qpgC57jNq5pt9k1yRZ/mwd/gD9KzLZiYRVzefNmJm8yLx+fb+8Autj1UCIcjsWchWkkFEt1MpdGJorpTLEHLa3QB/fiJRPGeigTWhM+5yzmKmJ3jxMRWkLZCDUm7HeCRS2zMmY3PPWPCpxQv3gNRWqdvPFQI7RXYj8VQm0oI8VtpgXBFkR7werK0GqpIn808vvFWX+0nQSJjhhPefgs2JQ/TTkLk9nMbXqdk0GWD+wd950YodMbnQXFTf3+75TbaZhkOhQDGbvnNpaOneZ9hOqtc+0yyZ3bJuz97zKheaWU0OcxN0YYgvdte4VAWEN+yH3AOioowXOs7PJV1F1UQsOxZdTExgI3sbXAFnYc1pGrtNCu1L4AUEsDBBQAAAgIAAAAQQBT0hshGQ0AAKYhAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyLmNsYXNztVkLfFPlFf+fNO1t0wsNpRQDFosUaNJCQUS0KRWorRTaAm1ppfi6JLc0NM0NyU0B2cNN52NzDzfdxDndu27ihhsUAtOh29zm3KbOzb3d0z3cnHtPx2Dnu/fSJultG/r7+QNyv3z3nPOd5/+cLzx1+vhjAFbRNhccyJHglJGLPMK8oDpYE4juVCM10Zg2GIqHtEhNLBGp6Y6FdDVGyKsLRUJ6PeHSypbxaNvVqBbT/S27lEGlJqxEdta0JyIRZUdY9fd4u1zIR4EElzixkOAepdq0Y5ca0Ak5ld6uAtZrmozpKOIzY4ZAQvlkRwquGTKKMZOQ26tGAiqhxE4PQThLRilmEwpiqhKMr1MC/QTqKWa/eGTMwVyCM65GgoSrxze1oY/FqqmmduixUGSn3zsui+nJinZ1d0KN6/5ClGGehAtklGM+YZohKaGHwjWtSpTg0HoJKytbMr3kH7vjbUnj9ReDsEBGBRYSXEo0Gt63Nt4cYTdWVKaS9iYiAV0o16nx2ybrm18kxmIZlfByAAKGmYRdlRlnTC4nWz+kqtShCr9UoVrCEhlLUZPmF35LkELxxoGovs/Ilh4JywkzR0nWxmLKvpZQXHdhGQqK2ZSLZazEJWyKEgioURawZfygmpql2iZE+W2dti7UoEXiiQGmF5G8VMZlqGX1erVYoxLoI1xYOQmbt0tCHWF26mmRfjW4Xon3saku+IUFObhchHINYautwAynp0cpy3Cvk9GAK9hHwdBgKMjh3pB6VIMWDqtjxI8jzpvpvEI04UoJ62U0YwNhevprQr5wuaJrDDGlaenZbO2zhBa0SmiTsUkkRPFYEnZ7nxJvU/fqgnaLjHZ0cBFHeINh4KzU1JKRsHUcz7PbXOgUQHVVGkaZ5S1C3SNjO67m/Nsp8nGRTYnaHnjtBCBrokkBrsH1MhTsYOWjigC+4rGShApBGSoYH3KiCd1A5OxRIl1UH0ISdsnoF4hcPBYv+QjWrxADiEjQBDoyNC3KrrIZtjNRIxOpJHDsFmixnTVKlItGrelXevuVmoA2MMAiN4ovTQk9EVNFluoyEhhkfFf2KCGW3lM5Fn0nxesszvJ7ewQG7ZWxDzewA5Qgt4JZdmFm+HkTYfGoTQEtEkjEYmpEr2ncqwYSoiQa9wrc4YWEt7DvJlQghfbGs7gW0mqaN6W8eDvhvFErLe52tTcRV8Iu3Ix3SLhFxq24bYJ8a7f6qrNXCYUJPjtPju6MHO4XTXw33ikKoMOF/bhDxrvxHi5iLoUGJRHnfJmdVm6dfTFtj9F4JbyPM3U869VYTIvFWa+4logF1DZNb9ISkeDIycKw98v4AO7iWjebUjCjPWaZAd4eIeuDMj6Ee1hWTBUkekaAz/byLlGS98r4MO5jZwW1iJpekhZdMZy4X8YD+CjbP6D0q4zxAUXvDul9Au11JaLHM5BiZFoYsyXU+7hI9U9wak0cmBE1C/EpAbKfZrSzw+1CPIjPSPisaCQPcVlOhuLjpHuzwPJq8bFXfHxexiE8Ioal0A2q0Y4Ngi+K7DgsRDTbQk4ZhmUcxTFuN4NKmIGC8zkN+FP6jbDruIwT+BJTx3We1wYIc9OozV3hCn5wJHLxmIwv46TACTH6EC6wn3pGWlYhnsBXJHxVxtfwZFpXSJMtentY0Y3h7FLbVmzbBNP1E2d9Q8Y3hUH5QW6AIWZx4Vt4WsK3ZXwH32X7xjBbHuEKYTfomtk459m5YYTSOOlZGc/he6JizG3CssqJeGz71vcJM0Z5Rlrk82I4ycMPxXj1I0JrNgOirYPsJ6on8BMZPxXxyBlQosWQ8HMR1hfFXGXLnTqECPZfyvgVfs2265oxFI6ixfh83u12Dvgtl+72rBqHAMffyfg9/iCyLxze1Csckx2vN8sTbsbLMv6EP/P1ZUDZ12DN57boxe3pL4SFk3TrtRZEvIKQ0P9vMv6OfxCK+PRoWNXVoHk04TLbSScbrTkK7Y1btjZ2dPJFq5ln+rOo2CUAIAeQniGsmtK90tvFANSgiaG1iIc4tS0xsEONdZqzS6G44LErzCueSJxJJn9WrUNnYk5gS4RrpAXFJaKzPTm9LXIoOkI7I4rppmvPvSnVTXZXMmPkr+eYEl6o66wdG4n6jAKsO3ctOjv5hPrJh3yTMMv7nUmcccmzUa7eL5H4HWL0BZ/IY0EiyimY4urrp+BeX31Wg5+gEw6+x/72Y6v05M6y48q8JdXZf09nqvdbLUhX2Q/zJ5qtjZsXITzVTKmyd4CVIGO0N/a5DndpIdZs9ZRbgSAm/PeN0XoiLQRNthlSn6myXaVlIyuFrUsLBa0ITwsrAzuCSoXwZcVKQvc5eXO8cTFzsBKwmXbSxQQvD2zZ9SrGWovXHMUrVhCazv3XCZuW1TxG9EWExsrM1J7C2N81RvJy4+KTHfLaKLaM0D6F3wcnuRFzx+kwrkBNIaODmWosFUT8rY0BtVUVHY4nQfc6TdN5hlOirarepwXjRXlU7qL5dKFEC2SqoIXc80bPD0UGtX61psUwgjmUXkUMfTwYFQ6kfns6FWAtJvOA9UokGFbjFS2a1p+wC994jJ37ourUXppHTszrHfu2gYevDnac340oe6XSBQd5ZfLQHDce4o1qsbFEptl0nlv8XZZx1Rr/R5SuIokuEtwrZJpFpW5aOcVraBersUoIulSmmVTiptpxprhmJqxz0Wqql+hyvmTSGkLFGItNavPe2XQ2lPe88aG0yG0G54nCkk/reJ7U+9TyuBobVGPlfUq83PyBVg2WK+VmiVWXs5blQU2Nl0c0vTzep+0pD+m15eTG1UUFSLqpibB8nJ8qx7+DsT/XC8c3y1REbjdtJFSNe88eC5xuHGYJbULCJplmULGbiglycySixhrCSjwubrTSyG9geSaCSLSVR/GsoiFRd9ocZEfKck1iLIcD+QCcmIN/4l8g/Ju/OfAfFIv/ROF1sfhvEeNZitn8FHu5eI0pX+dVBXPyBI58X1V1zlHQI7zmHsyf4jc34EK+ei3gVS5f9kyOOv7m5GeJ7ygkX9URyL7qI3D7yo6gZJS7lDmAhUy5CAVYzLpUshZefnsK/7MkeZmG+DnjBBzbfIdZ0GG4nazEoRExeQbBEv6sxF2sqGDbwkKFAgurq47jPKCNVT+G84+zrlgyjEVJ+Aj3QnIOwZlz0PDGqD117K01OG1+P4UFEga4oM4YHuT5ngSNg3KMA73mgfQy6ynzc8EJLNt2FBfVOqt8HudxrACSWOXACfh5e3VtrscpVKoHjmFtEo2E2jxPXhKcYQfwklhtJpxEU610Ap3M0VWb75FMugJPgUXnEyuDrrvW5cn3uKo8riS2OXjjmsO4LolADrqHzjwnfJXETsIST34SYYeQYQlzCQ5DWJ1YWcIKfZ7CKk/hWVmegpH17mHED2CaJ1fs7HEI8SeH2EwbgWVpAjlknkJPwTBuGjrz4tCZUk/uIXbj3XiZb5P7reebredbrefbrHDUckoAGzg5NnJabkI5NqOZY9vOf+5AB1NvxQPoYp5tzNWNV3EVlaGHyrHdCF8XXKexQkKThCoJLaex2FiX8fp1LPsf5prry1+DY51EnHMu/uSNM5zOkgSH8fpBDv+ICHCwHWNSwcl7CQxaufckP0ViBznRbu8ewoJaJ3uh5ACme5zDeNfjeO+9KBJ+qRLfb8o5aKyrh3HnJRbhzFlOpja2h3H3EOaa2yUm4WEcOI6PAMP4mPOgkfu5nLD7LZ8tRSF/Xs97O3lX4RQO4HwEucRUTtc+TsgQe3QXe7EfOxA2/FSC3PUS9p/CTP58HYWnMJ9mj1iZa1kpcRwacAWfI6x8lq3M4+c+K+Fbc+p9SXySM8HpcVqZcK1YWZmQW1blyU1iyIFgfXUSB43yK7sP86otAUk8zGk1Q3omhY4JPyd+VU3iCyIJm8Sbh43ku7/60EjV+thIYDebG+NVnM3U2cwE1/Ag2rCHk2Ef79zAq/2GuaVwnkYxx5RNajmFJRK657yGuZaZ+SigAnJZZtbzU7h4ERt3hLiWk4TjeFRU9eMO/vg6cSE/lcQzhn6ZoHSjJbOQZco0zZK5il0n8HT2CTzPlv+g1Scg4QULKapHhUw3yG5hw27FLNxuCZvudomuZAHk6rNI56teYmhXlcSPHazjz4S8Xwi1fnMML5mY8EiGfrexKG5PlqgyfhrpNOdR7M40RZDyEGKRVlsmlDCupiEPx+1gBudmt0PMQRbnRuYT+s4XycxJ/0fOdCHDCCumGbtcOHcaujpS3NDCcWtlCGgzYsglV1rAKvF4ZgmeY2nvcGYqsIbpeK6zvC+6oZA3i4+67iReSeJVdhodw1+5QYxabbaC1Qzq9aP1DifNNWJwPuOMEO/AAF6hebxuQz5dgBxaRIv5n1j5qIqWGqsaWk4XW3uX0GXkZ1lrje8NdAU1WjRX0gZj1UKttJm2GCblsHwHtecVML45qCOvgDqpi66C5/9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAII2wWpAAAAARQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BmQAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG7AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAEADtQeMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAcAAAAAAAAAAAAEADtQRUBAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABkAAAAAAAAAAAAQAO1BTwEAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGAAAAAAAAAAAABAA7UGGAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABIAAAAAAAAAAAAQAO1BvAEAAGRldi9jcGdlbi9iYWxhbmNlL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQewBAABkZXYvY3BnZW4vbWlycm9yL1BLAQIUAxQAAAgIAAAAQQAj1emoqAYAAEAMAAAZAAAAAAAAAAAAAACkgRsCAABkZXYvY3BnZW4vUHJvdmlzaW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAH3H/RdCBAAAmAcAAB8AAAAAAAAAAAAAAKSB+ggAAGRldi9jcGdlbi9iYWxhbmNlL0Ftb3VudHMuY2xhc3NQSwECFAMUAAAICAAAAEEAyLz7Z24MAAD/GgAAHAAAAAAAAAAAAAAApIF5DQAAZGV2L2NwZ2VuL21pcnJvci9HdWFyZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQACy+wFIAQAAGAIAAAcAAAAAAAAAAAAAACkgSEaAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzUEsBAhQDFAAACAgAAABBAOyglQ1wEAAAMikAAB4AAAAAAAAAAAAAAKSBex4AAGRldi9jcGdlbi9taXJyb3IvUmVjb3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAzG6CHGgEAAHkBAAAhAAAAAAAAAAAAAACkgScvAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NQSwECFAMUAAAICAAAAEEANDSv/N4FAAAlDAAAHAAAAAAAAAAAAAAApIGAMAAAZGV2L2NwZ2VuL21pcnJvci9TeW5jcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCeR8rnhQcAAGwQAAAhAAAAAAAAAAAAAACkgZg2AABkZXYvY3BnZW4vbWlycm9yL1RvcGljUnVsZXMuY2xhc3NQSwECFAMUAAAICAAAAEEAqzN5aKkFAABsDwAAHwAAAAAAAAAAAAAApIFcPgAAZGV2L2NwZ2VuL21pcnJvci9wcm9wZXJ0aWVzLnRzdlBLAQIUAxQAAAgIAAAAQQDpTRAKDwQAAA4HAAAhAAAAAAAAAAAAAACkgUJEAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3NQSwECFAMUAAAICAAAAEEAWvUjSckAAAAeAQAAKQAAAAAAAAAAAAAApIGQSAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IkQ2hlY2suY2xhc3NQSwECFAMUAAAICAAAAEEArC1lmQUZAAAjOQAAIwAAAAAAAAAAAAAApIGgSQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IuY2xhc3NQSwECFAMUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAAAAAAAAAAAApIHmYgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9Kb2IuY2xhc3NQSwECFAMUAAAICAAAAEEAvrSySpgQAACtJgAAIQAAAAAAAAAAAAAApIHZagAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TZXNzaW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAL4C98iHEwAAkSkAACEAAAAAAAAAAAAAAKSBsHsAAGRldi9jcGdlbi9wcm92aXNpb24vV2F0Y2hlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQASDs8lXBEAAO8sAAAoAAAAAAAAAAAAAACkgXaPAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQWNjZXNzLmNsYXNzUEsBAhQDFAAACAgAAABBAOmatocnDwAAQiYAACkAAAAAAAAAAAAAAKSBGKEAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Ccm9rZXJzLmNsYXNzUEsBAhQDFAAACAgAAABBAJCNUHFCBgAAIg8AACsAAAAAAAAAAAAAAKSBhrAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Db25zdW1lcnMuY2xhc3NQSwECFAMUAAAICAAAAEEAHlB+6XAHAABEEQAAKgAAAAAAAAAAAAAApIERtwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0RlY2xhcmVkLmNsYXNzUEsBAhQDFAAACAgAAABBAFT/FkHGAgAAsAUAADIAAAAAAAAAAAAAAKSByb4AAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncyRGaW5kaW5nLmNsYXNzUEsBAhQDFAAACAgAAABBAP6pvdCyBQAATAwAACoAAAAAAAAAAAAAAKSB38EAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQARJEClfQIAAB8EAAAqAAAAAAAAAAAAAACkgdnHAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvUm90YXRpb24uY2xhc3NQSwECFAMUAAAICAAAAEEATYDbFX8GAAAjEAAAKAAAAAAAAAAAAAAApIGeygAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L1Njb3Blcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCxSvY/fw0AAM8hAAAvAAAAAAAAAAAAAACkgWPRAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvVG9waWNTZXR0aW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAocje9FwUAAFkLAAAmAAAAAAAAAAAAAACkgS/fAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNsUGxhbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQBoGbNWaRYAAHo6AAAjAAAAAAAAAAAAAACkgYrkAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNscy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCEIJ0FtQUAADQNAAAoAAAAAAAAAAAAAACkgTT7AABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ2xpZW50SWRzLmNsYXNzUEsBAhQDFAAACAgAAABBAEdaVdrnCQAAxxQAACYAAAAAAAAAAAAAAKSBLwEBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0LmNsYXNzUEsBAhQDFAAACAgAAABBAK/cOWZBIAAA3k4AACkAAAAAAAAAAAAAAKSBWgsBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0b3JzLmNsYXNzUEsBAhQDFAAACAgAAABBAML+21dUCgAA/xgAACsAAAAAAAAAAAAAAKSB4isBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Hcm91cENvbmZpZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEA8OHFNKwGAAD6FgAAJAAAAAAAAAAAAAAApIF/NgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0tpbmRzLmNsYXNzUEsBAhQDFAAACAgAAABBADHE7GF8EQAAIicAACUAAAAAAAAAAAAAAKSBbT0BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Mb2dpbnMuY2xhc3NQSwECFAMUAAAICAAAAEEAWIHtFWYMAADaGwAAKwAAAAAAAAAAAAAApIEsTwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL01vdmVQcm9ncmVzcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCSgJX4wg8AAD0lAAAtAAAAAAAAAAAAAACkgdtbAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvT2Zmc2V0UmVxdWVzdHMuY2xhc3NQSwECFAMUAAAICAAAAEEAY6cnvggXAAAuPQAAKAAAAAAAAAAAAAAApIHoawEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQC/xtp5hQcAAHIPAAApAAAAAAAAAAAAAACkgTaDAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUHJpbmNpcGFscy5jbGFzc1BLAQIUAxQAAAgIAAAAQQC0uE8IXg8AAEwqAAAlAAAAAAAAAAAAAACkgQKLAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUXVvdGFzLmNsYXNzUEsBAhQDFAAACAgAAABBADGCN1oVGAAAKT0AACcAAAAAAAAAAAAAAKSBo5oBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXBsaWNhcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCnX25COwIAAN0DAAAvAAAAAAAAAAAAAACkgf2yAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMkUmVzdGFydC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCWOcSGowoAAAUXAAAnAAAAAAAAAAAAAACkgYW1AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMuY2xhc3NQSwECFAMUAAAICAAAAEEA61dS4IgZAABMOwAAJgAAAAAAAAAAAAAApIFtwAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NjaGVtYXMuY2xhc3NQSwECFAMUAAAICAAAAEEAD6rBGd0DAABfBwAALAAAAAAAAAAAAAAApIE52gEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEABTranDARAABvJgAAJQAAAAAAAAAAAAAApIFg3gEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQApT8nV6RUAAAoyAAApAAAAAAAAAAAAAACkgdPvAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU3RhdGVtZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB56ugWewIAAMoEAAAxAAAAAAAAAAAAAACkgQMGAgBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuJFByb3BlcnR5LmNsYXNzUEsBAhQDFAAACAgAAABBABpS/B2BCgAA2BgAACgAAAAAAAAAAAAAAKSBzQgCAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3NQSwECFAMUAAAICAAAAEEAIhjZPWYLAAD4GgAALgAAAAAAAAAAAAAApIGUEwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUHJvcGVydGllcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB3cwSU3RcAALE7AAAlAAAAAAAAAAAAAACkgUYfAgBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNzLmNsYXNzUEsBAhQDFAAACAgAAABBALCnRr5lCwAALBwAACQAAAAAAAAAAAAAAKSBZjcCAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Vc2Vycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB3laXp9wMAADAKAAAkAAAAAAAAAAAAAACkgQ1DAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9DaGFuZ2UuY2xhc3NQSwECFAMUAAAICAAAAEEAEu0HFncIAAAREwAAIgAAAAAAAAAAAAAApIFGRwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2VwdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsohPEagEAAKICAAAiAAAAAAAAAAAAAACkgf1PAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LaW5kLmNsYXNzUEsBAhQDFAAACAgAAABBAGpLSKHSAAAAJAEAACkAAAAAAAAAAAAAAKSBp1ECAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzUEsBAhQDFAAACAgAAABBAER+czPbCAAA6BUAACQAAAAAAAAAAAAAAKSBwFICAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQB0WJnzeQIAAIcEAAAiAAAAAAAAAAAAAACkgd1bAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Nb2RlLmNsYXNzUEsBAhQDFAAACAgAAABBAHV5VuFwAQAAIQMAACUAAAAAAAAAAAAAAKSBll4CAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1ByaW50ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAma3D7aoCAAAvBQAALAAAAAAAAAAAAAAApIFJYAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0JE91dGNvbWUuY2xhc3NQSwECFAMUAAAICAAAAEEAAlHpQDsRAAAnJwAAJAAAAAAAAAAAAAAApIE9YwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0LmNsYXNzUEsBAhQDFAAACAgAAABBAIqm+tHVAAAAaAEAACkAAAAAAAAAAAAAAKSBunQCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1biRGYWN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBAFQP7shDEAAA9CQAACEAAAAAAAAAAAAAAKSB1nUCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1bi5jbGFzc1BLAQIUAxQAAAgIAAAAQQA2HWIdaRIAAPYoAAAlAAAAAAAAAAAAAACkgViGAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAOyb0eqmBAAA/goAACcAAAAAAAAAAAAAAKSBBJkCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlbGVjdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCZy/edywAAAB8BAAArAAAAAAAAAAAAAACkge+dAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkQWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBADTWxKYxAQAA/QEAACwAAAAAAAAAAAAAAKSBA58CAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAFPSGyEZDQAApiEAACQAAAAAAAAAAAAAAKSBfqACAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlci5jbGFzc1BLBQYAAAAASwBLAM8XAADZrQIAAAA=
---
# Source: cpgen/provisioning/configmap-shared.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-provisioning-shared
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: f9de5eb4f433a9813c14456f237d5579bb811ee48b5cacc715c576239f02cab5
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHgAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAZAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1BLAwQUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzdVNLb9NAEP42cbKt4+ZZ2oZQ+uCVZy1OCIK4VFRCSptKqSohTo69tC7O2vKj5R8hcYJLi0DAjQP/iAtl7ECVQLDlnfXMN7Ofvxl///nxC4AH0FWkkOZQNGSQZSieGKeG7hjySO8PT4QZMmQf29IOnzCk641DjjmGxQQUhbaj7/uuJ/zQFoEKHhfKMawkYWm7+kvbEXrfE7LvhbYrVSwgz1HQUESJoTKN26ElYMhLcfZMelE4CH1hjBh26r1p4L4RHndf9P53SrcxDlFkok435lfRsIhrDIrjGhYRrc9ENg5VLGOFo6rheixKZQaKIWM6biA4bvwBJKodHPvumTF0hIoabmpYwzrDgmFZg8jzfBEEYuLg6YxuLO8mw7IlTnXTOxJSN93RyJX6tmMLSa1Qtl1LMBR6thR70Wgo/IM4kQJEieq2Z0r1W4+/+tUlWoPQMF/tGl5ShaPBUP43n0F9+toUibYBR3tSj/5VhFADN/JNEbeRITemvBUjcR8bNGXxlaKb5gwMt+htlSwjm2legL2nDcNtWrOJM4d53MFdSoihb5NE4OEn8OcXmO8105+hfoC222qfo9z+hnWyS29Q3aN9ebzPPVI6VeUcq52vrXdUoIQlYlKjok10yKaS46jFtOYxhwIhioQpEapAP0cZ9yiiQ7kkB812nYNzGg3GUbskgsqVixyJl/8g7k1KUsi26OkkH731C1BLAwQUAAAICAAAAEEAgvSOR8cAAADuAAAAHgAAAGRldi9jcGdlbi9jb21tb24vUmVmdXNhbC5jbGFzczv1b9c+BgYGcwZeLgYmBmZ2BhYeBlYGNkYGqazEskT9nMS8dP2g0rySzNxU14rk1IKSzPw8RgY2m8y8zBI7RgZRDR+EuuCSosy8dGvNMHYGDkYGiZTUMv3kgvTUPP3k/Nzc/Dz9oNS00uLEHEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIV3B+aVFyqlsmiMMDVa8HsoHBkIEd6EAQYARCoBOBJCeQpwQUBYmzaWlvZ2DcCJbnApJcEFGgSnagCDeQzcTAAwBQSwMEFAAACAgAAABBAGbvNdH0AgAAGwUAACEAAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyJDEuY2xhc3N9U9tS01AUXadNCQ1BqlKg3FREewGJiGi5iFIE7VhALTLD8IAhPZZIm2AuOHyG45NPfgOOFEYdPsCPctwnlBlHCp1pcs7ee+2svc46v//8OAbwEPkoQgjLkFRE0MTQU+K7mrFT5pZm2NWqbWlFw/E3N7kzOMqg7OqVQU93ytxjiBfe67u6ZtraS8e0vKLncL06paAZURmKihaoDO2nNcu+t+PXixiapk3L9GYYwqn0qoxLDH2nhbk9j886jr73L0JBK6KC6mUVV3CVQaqYFme4VrgQRmxCiKvoQCdD5KNjeoSRU+u5fD69KnrGo+hGj4xeFX3oZ7gRtLOon7GlOy73tKKnWyXdKc2d7F0SIV9c3shmxyc2SJHuwhlEvXJK9L+u4gYGGJo9mxiZVplhJHU+JH2SquhWWTupD7oMqrglxIw4nKoUJJGSkVaRwRBD4twTo1FdbjgB6eHUP63F54r8g88tg59+0/fMipYzvWLAPIk7Kkag0UlVdXeblxiyqbPkzkIbTjCKezLGVNzHOEPs/wJSh/wkzo949l+kznpOIcvGZWQZrjYwn8hOqpgKtHpX8d0thq5UQ5umV8lDc3aJ/NBWICst+VVSbEXfrFBESuVFvpXO3the1HfqYaVo+47BF0yxaT1VeUS0py7zllGxXZpnkXtbdknFPBboBMo+mUfoN3wOkYZR0mSJu95z26WLpuYtiztzFd11uYvrZOlmurshugh0FYBYTFxdioTp34JpMDyi1SjtQ/SOZ4YOwDKHkDM/0bp2iLYDxPYpwTBDTyUomkUUOYp04HEdPkRNRaYtI/1qXgv3fFoJSzW0/w9cwCU8C4CddeBnSAGbN5nviA319tXQ1fcFbbR6K5XGYspXSPsi9Q2JGq5NSmJdw82ElJCOcPsIw0Hi7mSEEiwRCScixzU8EJsaJvaDwcXnBwIRXhCNAnqwRI5dJsO+xBO8wiJeYwVFWoPIhLrFczZA5jAXxJJ4SrRFJInnwTAsGId+fwFQSwMEFAAACAgAAABBADUNjQQkDgAAbBsAAB8AAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyLmNsYXNztVgLWJvndX4Pkvgl8YNlQDZg42BCbBDCxHaCU7CxAeOYmIsLGAecOJbFb5ARkiIJX5ImTVc3vSVLsy1u7LQxcZeybr04ditw3CbtumVr023tLl237tKu67J1W7fu0sWuY/p+vyQQNzfb88x+Hv3n+75zznfu53x8/cbLrwDYIoecyIJFg1WHDdkC11HfMV9t0Bcaqu06fNTwxwXZWwOhQLxRYKms6tNgFxSYSGPxQLC2KRr1nWwPxOJOOJGjQdeRi7w5fHri0UBoSKAFQoPGia4jAmtlW1WbInDpWI58gSM2djiWQnPzsH0+dUMOCuHWsELHShQJ8mYlUJcLssLkW1fZPl/8hoU7Ke4zxA1OaChR+q8SFFdmnLaEg0FSBMKhhqo+J0qxRsMtOsqwNq2gidbsixl1dwicQ0a8NeQPDxpRwerKzHuSKBWp0wYHbkWFhtt0rMN6wVoTMRQI1/qHfdGYEafWvtCgLzrYklzHBLZ9vbseuEtQ0r4AOYXUoCxapcODaoGdsjSfjBukXFO5NEnVgWYnarBBQ62O27FRULSU0DS6YUK94bRHV1QeaF7CV5t13IE7GTO+wUHl00XcMODEFtyl4R066tFA0w8ax2r9kSEjVOsPj46GQ7U9/ujY4cPqai1m+KOmHbyZrJQaPcaDYxTMmOPX5kC8x7TINjRq2K5jx2xQZiDQZyHjhIK4VsjNOloUpq62W4KGL2oeONGqInWXUrltsfDMZzLt1tGGexjdtDo5l80JgCNjITOQavdGjcGA3xc3TDO16+hAJ90VNUbDx4w2BvHaypuTVQ04aLe9Ot6JbobFns6u/WSwLINIaZ6DXuzT0KdjP+4V5M45ZU7TLU3B4E3ifUBxGNBxAPdRvEDciPri4agyQKZabal93ncQD2g4pMOHw4L8hSh04rAv1km7mpVkQFEM6jCgCkLI3C6srFoYJ8r6w6qqBObFUcr0yUoyoiOIUSoWNEJD8WHzijbl0bCOCB7kOqb0tin39SmCmGIZV/osZGlWpy04puM4TpDnqC82YjCM71oEd2HQLRIeDjyEhzW8S8cjeHRucTwZixuU2xIeozDuJCkTdS/p4qQ2fKMNSpbHdLwHv0QbDo2xLChh0okwD7lqCRYP4ZSO9+FxqkNLdKnbipbg0KfE/YCODypZLUY0qqg/rOOJNHVrNKrhl9N9YC65ho8IVi2ZyhUbnXgKv6Kq7eNOPIlfU9Azs3FIZpQtMjYrjIaPClbON2nzWCDIouTEaViUm8/qeA4fo7hDys2qwQwoLz+v4xzGKbUqfE2pkxZl0PM6PoFfV10p1sybRtRRiyI6jU/qmMBvqCSJRIzQoKrlLQudmpKgwY7fZBmpZH76/HFjsEpx+LTi8BlBzWLxuiQnRfk5HRfwEjMuPlNl52ZFiovS2aIKwed1fAEJSr+ntXUvQ2t+c1NVZkDD5bQNzZOoMWScqN3rizM3Q05M4YqOL+JLtMaoL+4fVhV389uqs0lGHUkiCvUqvqzhKzp+WxWBBRd2pJlbj3AWUNi/o+N3VdraYnFfNK52fk/H76sdCy2v9Pu6jteVfra7u7v27VUYf6Bo8hT0Rwo3T2F9S8cfK6zs5tZdXd2tysF/quPP8G3OFqO+6EifLzhmCDYsqVTbInncloPvYETDX7BKLE6mEJ5X44PFjr9m14gkLRrbED9BZf4W39PwfR1/hx+wQGdwCPpi7GQFDNVuIxYei/qNplgy3gVVS4cMc6MtNJsadvxQwBh/A/+o4Z90/Aj/nJGSGZgUjB9V71MTgbXS7PtO/KvKvh8LbmEjv8mQ0GfHv3PEuq9b0fyHjv/EfymXRYIBZlTlogX0wMJNO35KqpBv1ChTfN7UcRXXmDqm62P7A6pqL1rgB+y4rsZQRdqoSG/omBYwWqNGJOjz07E7l3TsL4jiuU1cJEsXi1gZu6O+EaMlHGLLVZIRopghNYCse1s5zVyYkmxdNOG8rLEIRgJB46YFYWFikscb4tQlRw3mNn8wHDM0yU372GTROxwNH/cdDhpO0WWZLi5ZzmbP5t4zFolEjVhMdYqizEtnKFRplYLMiOlqPeE3Iqr9a+Jm1Usf7Asxa/3sgBkYTimUlYweKZrTRzIwVNhICZU/bBwJR5XPt8hqXUplDatbOlEEFb/AImYRs0sZA2AoGh6LlNmlnNYYMYxImVMq5DZN1umyXirpmVkqPz03Fo0aIUbxDLjbFxvu8EVYEkLG8T3GSXMSunPOPHMzuookSV/AOM5p1d7durOppbd1J4edhRrQCemQSZUee8/uru7e1p5eBm6bheMiferoCQyFfPGxKM+r5+m8dcmoaCT3W+eOe1sXSqCwrC0c19VsGAgZnWOjbL+9yvPJcdMYNSfrRTOuj/LzCeIfodopEltMdXBBjjmAJHu0JvWMn0VSXbD9bbj15iouD/pGDw/6KtKiVtxOubf6g6nHqLPHLJy7zLTKTY8XGxRHCtnJEbzDJGOIuZrD4Tifl75IhxEfDg/GlmVLi1N2Sqsmu3S5W3YLymelDYSOhUeM2nbzelL4jrCxh6MnyXY0c/WNTBVTRMkLdvPxFjRiFe3h8MhYpGGhJZYi7D0ZMf5vh8krb05btfC0xRcM9nC4b3DhTlplj0rSdl224poL17jR5ZS98k5NulVZ7GG2LuCQ1ChZKXelTfPs/79pUuiZwTf3fb+omnbZpx4B2wNVwq7YFgoZUbMbq66opR66mvQLNv6vawJDcnahCV9Nt70tG2hykG/0m6Oy+CWRsZGTTZaqHiiRKvGwY1VzlYVPce2VmvRaNqBETURc15rr27l+fd76C/PWfFDOrDdCJ1cb7xHZxJ1SqIYL2DyTkJcIiGw2xVCbZXDIHXJnCvVL3LXyG7kCrd/j8bjqE3BYDyWwbAoFkyhur57Cas9FlCdQmYD3MjZlYb9nCnUdXksCWxtLn8Paak+ptzSBpgR2Js+9qeXWxonp71e/jLuBy9jDg4voqr6MHkIvmYIrqdbBwd8KFOE2eLnaiPVoQCXa+e1HFd+cHoRRLXXEWoasG9iioVDDNrmGtVRli1hTqpynIjZ+e5V47bzqMhgbHZT5fsEZ1BPwC74MZ6enJoGhOqvbqoR388v1Ueoc8tTMwNE668T09yamv+qhBcYuzIi7hgMkUMubbuf9G1GDTajndw82oxN3mGIWwfoW8iijhoNvoViDU66i/Bp95JC7Zry02XQHUHARJ6fw7im89yLebwIfmvVZHlT72UobbUM+GmFXL8sUg0oKoVi4ruDJ/it4qp/ufnoSv3phnsebOIXxbZyieokcs/k9eAWn+yfxbIel0aJs4aHe57GL9kjgzBkUeBTw8Sm8cBaadQJWS53NbTuL5d7kQQIv7p9AXulZOL35n0rgt/a7bY2nrDIxPelN4LMX5vn3XkreTzkGsAIHaLL70Ir7sRcH0cO9fhwyDedG9g3kajgtsnaHXEehOK+S0K7+5pQUX87Qy8oDP7uCbRT/Ynvq23ERly5jUtBZk3L4ppqUw6fqrcVKvZfrbcW2BF45g8JqBXxV/bxGt09M/2hi+vWL+NpcBk1LM7iVDGiFb9BUZ6d/7E0uzN8/NPl9d2L6ixfxzbn82jL40ZopltnF2SbLSvV9zW17Yfon1SZo8v6hx4S9U/iTOtvE9Lcnpj/vnbVtIzMCGKSBDLhwhME4xCAcZnEIIISjeBQjeB6jeIGrV5hFX0EE38KD+ClinOfjps13Q7+hYnRbOl5XaZjS8OpVFDFir8M+d3P9zOYN9RfWKeHum/Cq4HaqN1zKTdcZZTq/NZbGVaWHPJfx58IEXenh4jL+Mguu+8bhOGVhuPwg43zZzPkEbK4yFZau8nNw87P+HPL4eXgcOaUZEWnu2F2PEN9trct2284ghzysh3i+qk5za3V2S53DbU/f8IzHbTcvqHO6nWZwv1dFdaHb6So7h+P8OMaRPYFRxWmN2+nOHkeB22ErHbYdipSOmxeXWSawmpiUzMVPaBy5bod1PC1UjjvnDFa47YqDVqoEcwzW2SdQQlxq7STuIRPRccpO/Y943Zrbzqhx2z8949huFPL3JI36EMrxMB39LqbKI3Tjo/z/bpaAx/ARloKzhFg4WMZP8XX7Pj72HsebeL/Y8QG+RD4kq/GYlOMJ9p4nTWcbKLrOK25Z2UQPlYhFJVmuqEWe7JAbsIsQ3iSrLAU8m8Zy6Bq+I6rcpv/RwdMsKwv3s0RsuTvkTaanU/25JlVv6qiEqkL5JS7nOThKXLlpS82qm6xTT5siZsOi827WTL4+eK6i6SST3q5ql+pSk/hue/6W/L9K4G868v++8wqc/aw4/8AeNYl/yf+3rAR+ovL1lTqbhQHBkDiP9mKrO3tTvVas5f93Av9zBnlJ6Cj7XGex5jH31labkNrL/xm7wFsvUykGuC3Z1E5l01mXvK+hzJsQxwSKOwnnJ+GcemtNsTUheTWvTiC344oU9nsnZcWr1ReYBi766QnR8TSewbP82hmGL0p+SvVmnoMndpwm9FEU4FlsZ7HopW/vx3Pw4WOI8vsw99/DZH6CeOcxjhcJfxLn8Dm8YJqtD85ptiGNxjf74xsKkHcoFa6jnItrWDfNhmGZQQDu0USfRg6ss0SUj89gXbsKadYk35GaMBpcTjVnply6KeXSZcpcruzzS/izyhTMhixGBSNr20zn25XqfOUFUjwlqy7hmwVyiwl8rUDWmsClKbn1ErpmG2G+OaasYjNZTbiU0BpYpdG8crvs4JdzAJ6SJhM3S5phkTa5Rzqkkxx6pU/dR5walMp+cnnKlAByL5+lA+zLB+R+eQDFPwdQSwMEFAAACAgAAABBAM3jGN/uBQAAVwsAAB4AAABkZXYvY3BnZW4vY29tbW9uL1Ryb3VibGUuY2xhc3ONVklzE0cYfW0bj6zIgMVmSCBN4oAXIYWwJUBYYiAo2EAsYxIgS1tqS4NH08rMyMZk3/eEI3BOFZccyMWhOKQqJ6rym6hUXo9lY4OIkaq6v+n51vct0//8e/cvAPvwaxItaHXQlsIKtAusvqymVM5Tfjl3ZvyyLkYC7Qdd340OCbT29o05SAjsNEE5p2qqWNG5STUxqXJFU60aP6eDwARhbkRHgavGPX38SlHXItf4DpICR5YRy/tTynNLI7rmuUVlxU6oYmSCRVpSAoeWNa7C0C37Ve1Hef9sYMqBDsNFOlYKvLyMjoIu1gM3mjnmhjaM0iLp1QJrYoxck8ufWfQiLbA9flGPXI/6fKoI6EPu+BVqszwLzEmsxToH61PYgO55fTHmo5XATFuTAomyjgZVPSS5obdvqAnPAatnUwpP4xmBJNmHGagqU2DtEoECs+GXD9hMb0nhWciGco9A0foS3viQrM/heQc9Kbxgda966L1AJ+ULbrXm6dOqqpPYjl4HfSn0Y0BgY0lP5Yq1svbnYS0Ug/r4uA4EVoSWFNjW+6iDTX3egayDXAovWkdWP8xgFZKoJfASg7oU9l8a4ZLAbgEhrfDeFIv8ZcITsKpUUR/1PKa/ifEncieB/WyDS9meBA4KwBo4lMJhHGGXeNovR5W4S/IOXhPofgSG0cDUmTcrdiyF4zgh0BHWx8NGKOt78/nHYHDSsucF1vU240izlU+lMGQD3VBVk3qQ1aei825UIRVGyo9CB6ebuTSiJ+qh8tIQOGs1DCRxFCMpFDDKmAJd1aUZgb7epvXX1JUWnErgvMAOWYhUEMmqCbQcD8ykDsKMNIGcZmdpOaGndSCDuV4Pswm8LbBHFnQk44bMqnpUMYF7NZ4DGRkaGVVUNK9IsnOLk/Lo4FDI8rhI0WU6+uhidQuNmMA7AoflaMUNpWfKri+rakb6JpIlI91ov7RgkpBKhvUa/WU7BtJM0JeFmGj/PYG9T2Cfw6Ax1xY5oAR65KDhqChGsVrOnoAoTDN5fJ53jFaKAvuWsXLWEM2ZMdd4D5vhUDjIOBe8lhU1pRlWLZaQqqxcFkoc81x+pi3aNnLPM9M2SBbo/mXMn/OJUs0EkS6N0cZSD1yCZD0IH/igWBmRMdJ4JTnByrDW67VyoEraQlGVE24QRllbkpMpeKgKOEzQ2XgEdT+mJi8kYASycsiYSanmMCWE4XzamMEpJtGdaKCrwsiW3wecmkvywG9RXYdZmhw6c/r14wX2g2AHds531Jh93wqIawJtg6ZEhFcNub4+Xa9y0o3ODfFO9kBxcljVGs/tqjTlFkkkC6YeFPUJ156mGoMhawPilHvNmIhDQdWGNau2FK5qxydJfIrPHHxum/QL1syD2F1/inA2GnCu8+e+m2zc64tBajDOKT2p/JKnwx4LU73WZPw9TnB0pqabsF8cevjmsGQ8NFQMspwKLC9O0q+IrJDZbFaKBL4RaBHMwnecnyIrCEne93UQf200Z9ePAi88USAOfhbY8v+sTMMcM3ayslo4PAU2IUDIPeJTC+po48oLEU+meLKZO+c9VvT/CfFHLDDNtT0+XIMOW5sN1uEGa1//33Bu4lluHTfRze2pm+ji1nkTSW6rbsBpu4W21t9jiw/UbcCVmG59vpWflQ7MYLSh+h69YsFhhuJdN6hlFmuooX9oYBYb76GT2+ZZbL0Fxx4MZ+5g2ywy6Z3pXbPYk34lfYDbcGYWr3a1yt+wOdPaJa7NYjATH4lrpVm8fhdvMISBvzFM/Zm7OAPczgzcwZt3cY7kgqtb4HCVWI2t2MbLwkH04AQvC+/zyedtwIbQjfaVRxysvY8uroMOdtzHfq6d/G4WFoK63sArb4G6gfb02G0LkqXestQFS12y1LuWet9S45YqWWrCUpXb/Xdw2VL+7XTtgZNZPMV1gOYyvCjt4D0pS8dfRC/znsNL/O/CK9hN5/fQ+b2x0x1wkh3xj1BfjVV9iI+4r+Xzx/T0y3j9Ol6/xfewtwCBH/ATfsHG/wBQSwMEFAAACAgAAABBAITyGAGDBgAA4wwAAB0AAABkZXYvY3BnZW4vY29tbW9uL3BhdHRlcm5zLnR4dJVXbXfbthX+7l+B4/bUZiJKjZN6O1xU2W291UmadfHWnk5gHJCEREQUwQKgZUfQfvueC1KKbHcfZh+LInDf8Nzn3gt/wX4tpZHMytxIZ5l1oi6YqtnMSMmcvHXD7tNYRjtXuWmzTJrhR3EjWKZdyYwUBXOlsmymKjlgVjPT1owERlmrqoKJmZOGCZaXop7L4cEXMGmdHTXC2pU2hR3JW7FsKmmH7taxUljYk2y7yGbaBFfQhO6FyEtWqVoyuBRsoRAWhSYQybythIFiY6S1StcDtioVxNW81lhiubAyCC9qvbJM19UdO7/6/vIygWHGarGUeJDhlVHOyZqgqASFTx7hz7KXJPVtkM8kQoOG6PHDwlzVUA6Y0hmWwsG9rAs7ZJeODP/eaieLARnOjMilHTAcT+M4BEUwOze6bfAkAzNlrOtXwnk7T0FuISWJsVo/9K+Qj/pzAJB+FfIl8oWD04VNAFYjhSPdYHwQYKnUUjkmCWHad8oBRNiBYC5qlusbIEFmwRPjmJ5BC4nBYvAzPDgIEB5PkpBbPLWJJoWd+GZVeFprSoMc+OnwOqVX3wXunV7I2uNrIWunRAWN1koDsTidqHqmPWyJRnmRAzJLD93WzovWlb4x6gY52tqqVC5r+FjIO+uQn6izgtcIRroXfLkRVSv9R6trn52+8BnCOn0RRZMDoPWz0Y00TlF2/vXuDT5fnZ9fDdjVP94EnF5d/f3tQZ/9jg+cr78e/GkzPTxKJ1PGXfpk3D0Outw9kup2k+7Rrx8dT98fccPr9Gn0h+YP72n9sciA2629w0k45O4tuRcSzwji6ylfDc/idP1scPpiM97KIpJDzh/EwjMV8jNTsqAkE88YX3WqLJpkd1OW7qxvy5vtH+toiwe5hdevSbU7wLcQe9mLvRxRGn47/6nDu0SPkYZqqGaN0RZthtiMkD50SU8+gJxLFGgfKXE0UJEoyq6CzKBvE51eYBzUQlE1wgCKIzvcnvQhg/e4Gz1AnzgVztKdwvOMlEF30PUz83qtp5+hvI2htkUAKpDqy6A7UnQ/W8R0bdQnQSX5mG3TZJze4xL2+DQQHcxWuc8kjm16DwiN3NmmautFhKQBem6hwQc8pYR3Pqnm/n+36QQYdO5gOTomdP7zdDQmjp0ONhFl9o0OjQpNShQFNWv0fvaDmiu3SyFaXSVsSd1RUHKXgomw3Gjjhn2EyWg0fT864zYhIJ+d/HmThKOMDonQJ9+cbqKzR6LAZSeMI448L+j9dAPNArqDw7M0CoCckeBDK8dg/MmD5Y9FloMpIq9kEgoC1hJyl3BLkZCzUYjs7FFg08lXKcKwau7xVwvXGulvY7H8FO+/z7We7y3kupDRuM/bV5yn64BtD16p9cLyIRDMF3wI9Ebg9w0aox35QtkcZdktgwmjlcyCPIAY9t/5UM9mEO+EKGPfUwbCiMAc3OP+e89tFMeT/XreVg+87Df9HfdiIl9eKfSSuCc7NY5taVjox62PY+pP2AHFAuNw1ARfejgTiuonUEfMUfeo89ctLia1dLK7qrwWs4XoZleYuWBO6IYPumY6SdBVsKOKbj/53MPurTPCmrpTn79JFC4mua5nat6aUCBshwJFiGP0PeGjEJagJNEo6a3/EqxifjLbyLxrqmQR4NxrmXTOq/5+Fo5TS0hicJPt3lZMP99d/O3yLZuex/9mFMLzk83P7y5/Of/nBXt98VuQgNUhnx6mTyY0CsPSxdsfMI1p0fNP0a55ozBilci7V35eNtcehVm22XUjHL5XeMT+Vt9OsyaNvV1cV+pGXvvzy0/Clzc4adTjcPKsr/dfKe5wuQxF34CXfW+2e715RVJoyDWuQwfhdjMdJyzdby0Im09LVWAOcUT85XR9jMear8Fd+vX8Cf2CPNH/tlC3VeWdwfif4aohw7WAyugD+t9fok2HRNDGzv2ZO12je/iE8TXDZwDpnfy9Vbi5dDTx90jj/6pNFqKNeov8S74mJm+2POKbbiOOZ0YvY7pEj3v4SOD5ZjzsNTMaVF1ZJaxf/DFMRn6Mqnot78Z0uX4r9gYhtc5K10kHdtPda+4Gj+diuMvhpurMHevvjpWe0zKUbhTdplU936HyiPqoGrT9/v8ITIdRGkgw2h1jF/LxZJm8p4Lvmm7IaDcKcY94vuEpbhJYdLrB2KIW0LcKH7iJxlfXMsfFztu8lEvhQSsnlySAcYaxEjF+1WNLPv8LUEsDBBQAAAgIAAAAQQC14IMZEQQAAIgHAAAeAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Hb2FsLmNsYXNzdVRtVxtFFH4m2WQhGV5TKFKl1EKbBGjaqi0axFagNBhACbaCWp1shrCwbNLdTU7xP/gD8A/wpV88p9BGz/H4xS/+pJ4e9c4mFkLCl5k7d+4895n7zNy///ntDwB3UY0ggKAOjSOEMEPvjqiKlCXsYmo1vyMNjyE8Y9qmN8sQjCce6ehg6PODKp5ppdYdKXPSi0BHsBNRcB1dHN3oYRgqyGrKKBelnSpbwpB70vZSiyVhMeiWFFXTLjL0ZE+wCCeto68Ff1mUI+it41/gGMAgA28gzJvurtsMQ+EEM8QQO/HddxyxnzVdInqxDnSJ4128x9AtnxlWpSAL66WyaRBU7ykodSKtoi9zjOIKEc8Lqo0hGdim8l/lGFP+LkdapqxK1+ejdq5xXFdEOxxZtkxDuFEkkNQxwTGJKTrRdG9CNt2FvbK375d5M4qUCr7ZFOfX4TY+0PEhx0e483+hfLUytieL0iGgqrAqcnWLYTCeSWRbItKKyDTHx/iE2Bkl2xOmTfceiGfPap9WRBKY4fgUpH+gRKB98cQZyRTXexz38TnJUpTeqjMvt0TFoktNt8Fsk6XVFcU8FnQ84FjEQxKpWRLibXrSEV7JUbc8TSjT8BPCEr7QkeVYVuXubw2hUm0Ld0U+81TsKseX+IpBs8nBcCHehpWOXNMPyXkOPcEOfE3PIRnBGh5zfIMNoiftgvvY9LbPlLV+gMqqgr/l+A7f0/+ypF1UoSR8Rm38wPEjBEOnW8m7/glfyyYxG0gq3OAoqKQR1xOO56dV7i2OopI4LJ9WhEUCd+bMoi28ikOvd6xZw5k2z2Q2zbDY/K3ahZ0P1KA46yONnflVbQMZ7pyfsBF1DlNtrlSQqg+Ytlyp7OWlsy7yFnmiJdvaX5Ou+ZOkGnTlPGHsEnJjN6zaiNqg+rbTSUlZ7w8UE8mVKo4hH5jqZKfqZDfUEdyi7x6gbhoGU52Pxm1aBWCSRc3q7XqHLOo5b9e7ZFFXIZupLuLP10/FW9DIDvm4e+TZRZAsIJ18Se/td+gbL9F5hAiZvWT2HyFG5kUy3znCcFI7woga3j/ZH//VT2LTOEIdG0RcQxdR7sEw+jCOGJJEIIUhiiphqpH4Ic0q8XjyBUZ+wWWaIjXEGQ4o4wvEarihbF07hBZ87nO3G/UA3bhMYwiBq/cUylM4DdQndJ0gzbcV3KVXuFXD3QDq8DG1foV0DZ8F8ScSk/5ea4puH2GUynyFZBj1U4URnAz6uVxsNHL9TAQ0mpcIe7iGOYZlgswo1tNkrDBKsrYy1b9+jEcHGJqYCk4dY1MrHOPJMfIH6D1EdIJc8gAh7fnhv3+d4jBI2FQbEvYa5kjABcSpYgmfywBCbxDRsfQGN3Ws6a/BXtMxBs8/XvkPUEsDBBQAAAgIAAAAQQALB6t1UwYAAIsKAAAeAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Ib3N0LmNsYXNzjVXdUxNXFP/dZLObDYugEgSRgvgVFkuqKKgoIlI1MagVtIpYuyQrrITdNFmwWq22pR/aD2trW0F9qNMZ+9A+dIb4UR2nnU6nM33o/9DHPvW57Sg995II+DUmk5x7z577u+f8zsf+fv/HuwCa8FUAHngVSBp8kBmKjxjDRjhp2H3hnb1HzLjLIK+3bMttYfCGavcq8OeNhlwrGW6z3E7TDUCBV0UBNAWFGmahiKEsYQ6H46k+0w6nkkbcHDRtN7zNyRCi1G8mEwxzYg/jNHOM2RrmYC7d25t2Bsw0w5LY46A6bSOV6XfcxW3CTBwNaijFPAafZSfM1xlYhGvLNcznWiltxAdULEClguc0VKH6CV5udYwkg5I0jWHL7mMomubopJc1WKRgsYYlHHfRM7jH4LESASxDSEGtBh11DLOnuI7YrtnHrZRhIzlk7jzMUBqK1MYesWguwPOoVxDW8AJWMBTO8IzBH3ds17DsDEMwFHs4mc213ZyQBg2rsJpBtTKxfIysm0fVpGEN1hKBCSszQBjF0yKPWRmXrm/GegUbNLRgI8OsmY+J44x13BSlIqjfpKENmymXnEuTAD0HhAcvatiCrWSeMo0Bro1y4IiGKLbT6T4eSnAmAbkIFHQwLHwq4+3ku4oYdmrYhZf4JYbb/6DcBFinm6aomwNUDJ3cxS7B96MGnK8Y9mp4GfuIr6GMmWg75vJAWDRAcXRrOIAeis/K7EyZNt1FToszr2g4xM8EXMc1kuJQgAg2NPRy4gKHDStpJvKuJjSYPCPypJqnok9DP1dJCeeozTk7wu9azVdJDYMc2x83Ukbcco9xCEdDSkDEkw65yb1La8iAF4U5mHItU+QnFK2NKBie0entzlBv0pRP/T0hPgEcxxsKTmg4iTfzORaGHYJI76BBveULRaO1UXnjX6P8M0bQW/bEYkRMO1XlZsfOuIbt7uXVTLa9k6T54s6QTV60h56ppSORx5rx9myu3Us3bnYSJm9PyzZ3DA32mukugwKh+ztdavUOI5XbK/1GZrfjDE7G302KtJkx08PctVAkKrDS4jkVbpSy0+kMpePmFosfVvnQquckMGgR2zbTm5NGJmNmFFxgWPC0QCgb+faXeKqxgrLiocGroRxv4W0wvEM7D05hNh96tJ7NJ5iQ83OSWlXIAzlJqReSpixJhhGxZ3hX2M/hDSckNRhJhX4+vEfP3yejP2kdILlMvwGm34ay/wbULAJ6XRbF+oIsSvTKLMr0cmkcFXXjWHgTS29huQdZrNRp33gL6xjuSFm06vo4Wu/eKciiXazGoEjXIHkbfWqT7G30B/1CfRX7+Lmg/xa2efATYutUrg/6yyWOX66OY8d17O4iZTspabtnV9CnB/3Xsf90Y24xisJSmT87aDTJI352beKbuut4tdHvbVSDau6eenGPmr9nHPFRCkfc1dMgpNpwumtEpdN/6EHfKOaTcuUY5tK5w2PQgv7LuRCysPRSOYuBH0RyPqD/bkoL6JUhkSxCNUqwkFJYg+ewCA1YTKQvQQeWoodG/CGEkEQtTtCYP486XMFyfEtj+zbpf0YYv1EZTKCBVWMVW0pJPUPI2xCYwH74FBQoqGFMocmEVnYfCpPYf9j3L3z36NXL6mnRQ0YTdMY/zZis4KE9/fOJNJluQvWIclvCw69oGEMlLYqJpooplux84r57EKxMx0EvgjOidjyLWqmrKcI8aksONcdfccUlqh1xwegToDYIKBneEq/AOosPc1ib4KUvhGPWKObxMrg7igK96jpeu/QEuE15uHkcDnzI5eB+IW0BSdvTUoKja6ka5aAsMK/iQC72oDwV/MEmRRSeHK4yzgZKlZs4dtZZq+pBWVRdTamiXhiFVqaW4NTFK5hTppZJFy8jEJRbytS10ohMxfR15ZR/Ou8u6jwP9Z5C9JcgQrooUbadyiJGs78Dh0mfpDcTj2EupPsIMC+7h5jk/QezKL2k/ggf5wJaRQFJJIuI5ELuakVPuNrYNVWYAZGKLpoGewSiF2wWnf0E53IIJ+EXCO1qq7elMsfFGr1SBKhXqTlWKqeRcpaiHTjHTSvDJlFitI54KdBfq75/cG2p8HM/7bpRSBW3nmQbDgoXCuC9B0liTTwYDz4Vh87jMzGVPNQ0n+MLap4YyS9R/j9QSwMEFAAACAgAAABBAFWX7UmvDwAAACEAACAAAABkZXYvY3BnZW4vcGxhY2VtZW50L0xheW91dC5jbGFzc7VZCXgU53l+v71GWg2yECxokQTYBiwtOkAGYSTAmMuWIsBBBBvwtZIGtGa1q2hXwtiOj4S4dZI2beLYBl8EH6SN7UArCQQ2jls7bmLiBCdxkqZp655JmrhH0tYlEPX9ZmZ1rmTS5+mDnpl//v+773/5xm9OngawTD4ahAdeAz4TfgQEBbdHe6LV8Whid/Xmltut1rQgsCKWiKVXCbxl5dsM5Aim2UDd6Vi8+pqurui+plgqHYQBby7yYBqYYiIflwhmtVk91a2du61EdWc82mp1WIl0dVN0X7KbZP3tyVQ6RY5Nw9SUUL2BqYKpw5vXRVPtG6OdQRQ4DKabCGGGwNeyr6FNcMkIfILV56IIYQOzTBSrDCXZZGhORDtT7UlKYbR0JfdYXSkVv1RtMFsQLhtBcm0yHqcZYslEffm2QtpsrolLcZkgGO3sjO+7JtWQIJl5ZeUjcHZ1J2yM6q1Jnm5wv+rzMA/zDSwwcQXKBNNHMunojHZF08kugdlqf8QSu23KdWUfTLi8KRsp8otgoYEKE5WoEuSPtjMNmEp2pcepO4Revk0JLDKxGDWCnFjaciWcMUrZBnef7JZgqYFaE8twlaBwPAjN3R5NbbLuSNvBtEMx6kzUYwWFSdjb0zO0R4QgI4LRd/lkjpy3xnZjLlZitYlrsIYEu6KteyjGCHLNaTUrBV2H9QY2mLgW1wmmjIofNUvsTssWsCGIRnzIQJOJjdiUCUqbFM1v7bZUo55ovNvavEvN0jBSdhfC5na9iQ9jiyCvszvdsOualpSlrr2qbLyq43ey2mOroCibPa5jTqnX1ivXG0zciO3UZLdFbguycMtCW1XeaeImtUxOLJHepuoF0YxbNDtuFawra7oIT9Q3NGQFuzYZjbuRFTXRglaKF21jGoeyibdDHWqZ2IXdAk+MYNKgqDHV7HZFasiiguoeN9GhFvfS4lo0kiY6lYhfoyKlNaLLREoLRJDxno5pHqUMdNNOk2p3fQZYxdhr4g7sYwykk3YdFJSV7cyiRpY9A3cJeHBxzOpVhY+pwHcVQnCviftwP8PJLUFNyQRVmz9RDdLjUUXoEyb245OM/KFS41Con6DWjCIwQbEpZB/5HRO/iwdpZFsuwZzsEo2S5dMmPoPfoyzpdiuxNiOPYGlWWT5YCi/mKtk/MPGHWmQLRpFlTgbxeTxk4AtaFB/O9LvhVsaGVJHNhxOVSAOPMjJ3NqiDDpp4DI8zbbqsznisNUpa3p3O0ZMmntIjf1sspeGXxhcV+FEDT4/KZDqkg2pusXZ1p6LxQvjwrInncEQwsyO6x1qbTLRG0zfE0u1cpdLRhDbQMUngFrkgDuOPNGX/eExuuefl23KZ1M+beMFOi1iizbojSLm+YuIojrEKqqR8kTjLYB7+1EQv+gjZmuzW4jWnLHuCawWqb1DqaRw3cQIDxGnZl7YoqTQqpVMmXsLLzBqbp1bOQNnOBpfNKya+ilfJV6cDwewyHkzMR+vSn5t4Da+TSNyK9igXFXmHKveGdoLduvq6iW/gTUFuLNVEKDvAxIb5pom38C3lZ8XbhrqF7ec1sXSzpTzO4m0D39GS8/qogHEAVOrvmXgH36cMscQWu+sEKLer0Q/VCH/piNWoAv+ViR/jr51euCWZ7NCjxvId3nsHBwfz8C7+zsDfm/gH/CN7XtZ0XJfsbolbmVRg6rhlwNmfoJSuU1n+2cRP8FOK1xNlHBHUr/bdpkf/YuLn+AWPkq2t3Z128k5Qwm3LK1Iz/tXEv+HfGfFWR2c6ZtlDBXVp0LNfmvgV/pNqdlkpq6vHYdaoeJ/Hf5t4H/9DZq3Jzn0aAYYdATttg/3axHlc0D68V9uxY0q7YwyadJsw35JEqf1tuufwdEmni9cUn/hJ2hn+WDovqqUxPcTQ4D3GmJBcU4KSxxRPaXelbjvslJIpmih21B3XfOLImpapphTqTOJPJztjrboz3ZSQJl7uUPcJ4hGZaUqRDkP+1ngyYSncLC0cjxpSMkHD35jssYJSLLOZ6jJH0PwB3Xm4pVwsXPk2Stkc252Ipru76MWKMRZdMXGQrKoXrBo9nq/IMiFNTqB+co2yY7tjBoNobbLN0ktCLGFt6u5osbq2Ru0kmdKcZqZSIvvbkLIJDKyUBAvLJihDWQymkRtPOsVrkgRqcLNvB+MwGo8n96Y+MOcImtfGLIvRF3bmr1X4i6gR9ZPUUMGtF0llUk9PysHXkezJVBvqHWxtp/+tdXaHmdxKdGGgy3LR9UUrFZaNy2pB1bjN7OJqwthxZcajHS1t0XkJa++8K9XDF50QDaOReTlacfHI4zvxaGqLfytRGkcjL9IJ9KJqme2G5mR3V6u1Iab5kOfcy6tUPHa5NclkOpXuinZutNLtybbUJQHZEJRr5TpDGkxplA8JLhvWJJboIVVe7VUSYkR3RVs5H7GL5HWM/Dozsma7SA6D66KJtriVmteUTO7p7qwfb6WJELfu67T+b4cOy8lxy8efrmWyNvMyXF8gGyfotQ201ma2MrnelNVyTYH+NU8A20jYjyjsNlNWydUF/MN27u3QvZ2mrJCVBbKSG7foxq2m1Ak513OjJSit0mYI70fPCRvivHGiOqZzhsYNGR88+v/vAxc821VoEnvmSLugeGu7NTflBuvcuF7W5jpdei4bv9mQSFhda+PRVEoLQWCN279zh1LCEM5T8y9KQUOSrD6Tg5KHA4zFnEw8AAKYqj9ucQ6Zyy+PXMpv3iy5LtSfpYb2L+M3r2v2Pm8F9vsp+z2LNzi/XE7IeQR8FgZyAXk7chwSOQVj+3Hk9iHIZQGXhX2Y5q426eHCXsw8jpI6X9h3EnPA0fLyAZR7EPYNoFpQ5w/7B8BydgD36Gq5cJxeWReoDAd6cXXlANYKURoGsNmLGyK9CJ5C8/ZwQFcD+IjAgRvANg/xGvuxo+I4bh7AbR4bepqethFf4YdwfG0DaFf45gHsIdkjg/dEHE59SEQo8Ee9LyM9gB6FubMPdxPz7pO4R4X/+Ek8AAzgUx6cxO/r6rMebn8uojCnX8YjfTgwYv2Et9Yf8tvfh3FY3yF/TZ2KfyDkV+EOnX4p2MzPJ0Z8emuNkOGA1BDNyihyKGRU2bawlW2uywnnvIGiUzi8PXN6Es8Ax/GlV1zskBHO6cWXNzsM9DMQMvrx4uYI2eX4+vEn+w05MvjQfj+fO47ZcTCfzwdwKZ8lvM1NZeSEGAGluAyzUU0PrsJc3MzzLu4cwuX4Oi+vZzCf94kF+BmuwC9Rjl8jIn4slCCukCmokDAqSbdKaujyeiySRiyW7aiRGD3/cSyRx7FUvoxaeQnL5HXuv0nYs6iTBZRiKYxBXIuAgTwDRYZcYWCdgYiBJcA57D+PnXIBVxocPc/jagPN76PqHG+ROXpnc0IW6/UnY77D3pUlEVq0MFJSVXwI/pLn93uo+Hue54c0D9o5sxIzscrmHoT3PI/ylaToz28uydn8Es0u27eKLzZ+wN5dy6+QlLuwc0hTqapP7y6uOToGmCT1wuUCX+YCBx3gXvS/MAa+ic/HcMyFn+vC56jLi2vGiXI9NKNedaEraQe1RMhNCGKUVGWyYaxgW/kVkYUu6gLXiPkOWgXj6gROjmV3I5+vSYWLE3HZFUaKS/pxWsNQGfbjz8bi3cwnb6Qu3l3EMvhe5a31ZTJIlTuMikhxyE9SdYGQv/QpzNTI/1rJIeTr4i8OIrDfJ3Y0vxXyDXt1FrkALaTayqrWhmJYjKtW1PNGo17Og/cCAiJ25IhUSpUrSDsRfXwvr+zFmeJ+fPsgqiPFlcqzH9+NFDt6uZ9PY1plhEA/6MePDsDwHYHPOyxDoU0ozncH7ZLAVYjbvP3wLFut18RqWURQcpUcgk7h0YNS5yv8m1p//nK34GnBZNa7BfN2XdkFs7kuN5ybkXDw3XBuRgwa5Mjg2Uixntoy1gZDwZD/Gd0+WRnOHcDferA8T/e+iLyivKLAo4/jknBunS8UrPUX5S0n3OfCvqNDWtSxlwA9tOReeugO5sc+LMSdzIy7GC934xZ8jEa7h6f3cuc+Pu/HJ/jvAey3ta1EYJAFJYfZLGLgXUNvt3Yun8difpzHDOZxkfd95J0jS6c1LaZ1avAL1ydVtI7PDkQ1/j/xWdmPnx0bCqh8O+QepOc+RSt+moF1VK50cS91gzg3E4pj4/Cz/FqCn7rgm+gdZRVx/LzJxcp4+b3NlRk67s5/DIvh+PshWukLKMLDrIqPaAzKUpf2TS7tJW5sr7Lfzkep77YT+C+7LxQ7HDI7xaUVo5SdQSpgOchhp56FJ1CBJ3El+zakdkiLNtdgV7kGc/j52lbxu7Qf50YyHstWv4e5OXn0NJ/PoADPsko+x4p/BMvwJVrvPC64HO8nP83fdQ5Vh9YJ/MaJYJ/2fjuCF+jKjuBHdBAoqaoN8Bn2l1Zt5iMU2Hxk8J3hruRwf546voAavMhY/ApW4yir7TE3iz0MHwbTOYJ49IcjV5wHKI6aadOwG1laK3vFw+mgXwK1vpDvMYSd7RDb4osZtz6F0GgXd9PHLAAets5hwRwn9FLlPoTRjw3swRtxwm0gngtYomE+lTL9fCiKf6L/fcn3PRMIUzlCGtbLg249qXVLYUllpq9zHfIfwNQR8EdgDodoyH8Q08fFKXXwjdJhtu2wUwzbl7CInXMFTuM2vMJU/ypT+lVblyXwn2cnXy2D9HrATeFm/X3LwCPczBm16dVNmUGte2kXR+v7yEVDsbJCq1Xpk65W/ZJTsb1XzNLb+sTUVX7pJ21JY9E+yR8W0smp1ziVvM4a/jW6+Q1bsHJ4BpnrPuWuzFWgsxQII7a8uqV1dplc5dbZh+kDai2GO8U22c3c17ay5DH8StclNZsqdShTm5fUnD6UcYLdlHwHsN7pTCXambRFHAr5qyIldoNy/HmIjtRPO6BKang8TMNuUy8pmcAR3HsK6e3H5RJNA8ZCQZ8U2ItpfTJNF+jvQ3/Y75DplxnMmD4JhwndK2EOjX045K0NhALO92HM5oLiBChNYEiazfsDZPnjhaekeHtl2H9cSp1Jeb9n8Mhg/sLhKt8I/Y/jN+nQM5iOb9LWb/E+8S0OUt9GN9934Sxr+tv4DL7D6vZd1pzvsQq8wzHm+/TMD/AefohBnOEM+CO36psXUMCpjbW9lKPaao5sPpGVq+UcDOOCDnRpLue/jwJ2YLfqLy8I6t3RjZxSd+CiCWTa2Kq9kKC8d2YBLRg71EQIymvrEKgnAzp+0ConKG/D46mibawAc+CVNbbUa2Ud34uoxXruNckm+bC92iJb5QZ7daNsl5vc05vlNomS0m6OwlrgvBw9i+R2VpE033sQlrgkpBPh/wVQSwMEFAAACAgAAABBAC76qhF1AwAAAAYAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L01vdmUuY2xhc3ONU91uE1cQ/o69zsabjfNrJ4DdUhoS/9VLCIRSB0OaltapQ6BOQaFXJ+sTs8TetXbXEXBdXoEbLirlpleVqBQSaKQ8QN+j71ChtjBn4zoRQVVkeWb2zJmf75s5f/z7+z6AK/hBQwhhFYqOCHoYBh/yTW40uF03ltceCtNn6JmzbMsvMYTTmbtR9CKqQtPRB51hvCY2DbNVF7bRanBTNIXtG0vOpmBQ1l2nyZCufOhK1eYt74HjT9zmrm/5lmMXZeaYjgGZNuQ7KoYYRoJu2r7VMOZdlz+uWJ6vYRDhKEYRV5HQMYZxhsmT1WDodUWrYZncoxo/ljXKclrHGSQZVMuuiUfL69R4upwJXB/p+Fi6lJrlbWj4BOdUfKpjAucZhg55Ktu+qAuXUmzyRlvIFAlKUTl2o9iHKaRVZHRkkWOIHaKTwIhgXqsxxNOV94dQzNxX8RnhdNy6wVvcfCCMDb6+wQ3TaTYd21hxWpbZxSnZMXRcwDRDxJcuhuEjSau+a9n1orw2o+MSLjNEW4ckMUKfxxW5EZ9LLMcjy3IRRvGFjiLmqMbaY18QpWxRoyGWdFzHDdobkyrL4+F0h4wu1ICJL3Us4Cui17OeiGC7ygzVE+/LSe9l7lKJBadGJQYqli1utZtrwl3haw066a/63NxY4q3Od7Rq1W3ut12yp461PfeBmZaKlN7mTQrIUsDJBlQM4C6qcne1qtN2TXHTCurLt1OQVRj0sm0Ld6HBPU94KqoMyf+DTMHd/JimOYTogYcwJB8qWUPyZZGOBP+vwXCTrBn5+kkPZHfBsrmXULP5l+j/jY4YviE5DIWkTrIfUcToN0Aemi8FygTPKFzeuLOHwdVd2rLwtWR2G/3bGNnfwhyZauczWdjBqVLqORLyMLWDlHQkSf+MWC75CmdfYzKEez+F2C9v93Mvgu5lC6fRQ3KEEI0igThtTgJlspcxjm8Dj/IPNBVT7G/MsDfQ3hDAchC+SL1+h0oHbIE6ZaQTe8ivyia2UThQF3cx+6KLuSe4lSRZxFInNteJHTkIuJrdwbXXmGd4av36XuBZkmNdgjzSsv/Z/wjq0LGU3y+FZ5W4ktrCmXxcKcxGcvHIIQsKsfDnERZiwZwmiIXz9GInA+RjCL0lMiIqegm+iluM6v+FVBd9iEiS1m3cIa1RY6P4His49Q5QSwMEFAAACAgAAABBAPQKa2JxCAAAsBIAACAAAABkZXYvY3BnZW4vcGxhY2VtZW50L1Jlc2l6ZS5jbGFzc81Xe1gcVxX/XXbY2ceF3dBAIECSNpTsLiSbpg0ElmACNM1GEmLA1KCtHXYHmLDMrLuztFSrtiamRq2v+oiprWIUH9GaSkggWt9Wa9Sq9R3f+n3+5T/+0y+mwXNnl4QNAyH2H/mWmbn3nnPuOb/zuOc+f3n6WQCN+IeMAoaVcXUkHEsOqHo4mVBi6rCqm+FOZdTImDIkhnK79bsMJeGBA04OGS4GZ4uma2YrgyMQ3O8Bg0cseBkigU47/m5dSaYHDTNiuyqkR4ScIhTL8AlR/gUU3aemtQdVhj32+2TtiHQeVEaUcMbUEuHdSnLusD+jx0zN0MNt2t6UGtdiiqnS1m6yrYTjJixncKXUZIIW0gy+awSVEI5lHCtQziCZatpkuCUQvJ54D1bCKaOSwW9RJhR9INzVd1CNEeLVDMuu8vekVLVbNT2ogtNNcKzhuBm3kE4Z3TIynq8TkUbchH4Nx62oZSgcNNIm6e2fQ9Oppc2IFwEEZYQ46lDPUJy/TPI1U00pppFiKMszKJqbJwkbEJaxkeM2bGIomU/CIA8q6T3qA6YVFr2C4w6OzWggsHRrevms7DkQRGRsWSDqdpI1bgrcZo4IWsi8vlECnYHtErOtHK/CNpqNGRmdhLOoCMQ2jnZ00I7ZOCFFrOkdHHdhJ4M7qaRMTbiIoS4QDS4arTV7Z4kJ5V14tYxOjt3Yw1C7NDZSzjSSWozwmmN3t5nS9IGIUGuviLnXkLakCunZjR4Zr+XYj7tnw8LiiOqmOqAKhEeUREbt6hduis7FMkdBbjqAXhmv53gD7mEoyotfBj6gml2pDrVfySQIsi2B+e6YP2PjM6HqGznuE0i7NN3cL9QS+dvHEQNFqZzOpJKJDDlr26KZGr1ublru6+cYwCDVnZQ6bIyQXwsD0ahI211o9mIICRnDHDqMPJMpPUi9mKGbiqaTKqU25gZ7S0j+mzhSIIoiJZlMjG5PdxiZvgRtEwh02KZ3j5Gl2JGbsJyZ4RjB/QzeOFUGTVeyEdBOmi5JhH0sihyICBNHOR4U9jmUeFzs9hYxfohhVSC6MGO2OL+N4+14mEAT2JGVJXkpbhUIUWzeIchqS1CAw6LGvZOhxd532SIcsUXmqudEzXmU4104atVUsXeUAvfmwOJswV6h8ns43ovHyOEJVbF0thzeWziT+xM0H+T4EB6n5BFVzwJigXy2oBAl4yMcH8XHSGpfyhgS+XTr4vnfZpER68dxXMYTHJ8QBWftEngYCrS4F0/hkzI+JdAcIwUXD3WGdUtLx15hygmOzwhlpJQSGxJojHN8Dp8n2zR9H03RB+FBVcWNL+KkjC9xfBlPL1Bod1s5JfWnjGGK+aXWRKqm3doAxXkmRdz114RUi60YsVOklVjX5h9jLfPro6Dae7124kYPerKy3Yir4hjVdHVPZrhPTfUoVq5P3NBeNgrblOPW66lkj5IN2LbChT1F3Sa5mzTKmfHMDXRG/zdGPPSKDolXuH+UzsWEMtwXV2p09f4a6m6q7dWxgjfYm09+m6g8HYuU4I58+o0MrUtOMRuFxf6ebiOTiqk7NOFwb7YcbxCk1Pq1GYaZNlNKcrdqDhrxtM+J73rwPXxfxnMcP8APqWe9KlXTR6hcEdBCP+JQ+pUY9XKjJHZ47uj83NKUY8pusFPR4wk1XdNpGEOZZGTRiMpj7BlNqv/bYnbLxXmD81fblUSimxrdiB9jhMp50a/8mONZfMMvfi8s0CB0EO3PBe0vOL6Gr/vxywUDJOdwPwyfjN8Int9yTOOcH+coCKK6rqbaE0o6raZl/IGharEooOo6p490Zo8VGX+hQ2tJnpDxt9kjZ0FSkpslpqa+iG4poLN/mWgC6Dz5ijU6RWO6gVwZP0N3M+ru8FX6nqCZTXBCErei0DmwA3Xn4DhwBoVn4K5ffwb8FK0wnKanh+iBEpRSv5uVNGnJ8dJTyLkdhXQFA1Zk5dQLCRNYNk0MsBG0AmUopy+6KGYVYS+QAD+9q0NnUEFCqkiPVaex2tck+ZqcdRNYO4V1DM2uCtcU1jMcQ0B83c7wTTQ2u8ulCvcEmo7GmqRyp/jceiTW5ByfebGcxkaTq24S26V4g6fUcxwn6ko9k7iz2Vtf4Z1A1Bp1ncW+KbzOQdK6J3FvA8/OlvITuIk+6bf+LJRJqOMz/xRc2tFyl0G/pqJZwjHsCE1gtSVyCgcLqOfYTGsF5UXTSILgMpt9Fb7nUDqH6oEC3D0OL5FV+Cbx5vGZ04c8M+Mz94RI3beexiNE+khoGoeAKRwh2lMW8gLGewlCkMclFMOHSvJMFUFdjQaswnasRifWoIs8v598H8Na6j9rcIQumWNYR/4L4DyCuIAQ/k0Xyv+gHpfpliphA+MIsypsJJ8BW+GZITGyjCIKGhkHZDzlcMh0LcRFbHgZxQ72MgIydrGVl1DkuIQ2GY0XIb+EgovkzWyYnCWP040iF24vUbhxer8/VEmgSfHW6uNYHqqsnsS7j6Gw+uQhB5n/L6l1Od7XKEkNzlKnRTiG+0KVpc5JfKBZrhczd1bIE/jwBI5ZbnvSQeEgu8cheRpdZS7/xtFQpSD4tGD57GH/mlFFDLceVho9ZZ4y6fEn4Sl1tpZ5GqVDTjY+80T1ySvAbrL0u4Og3EwwNhBsjZRcW9CMJvTSc5Susg+jhXyyFY/S2mPYZoG1Cq5LcLFisvwy3Exil8R1u3GbdBHhq2hM+QtEPcklTZBmRDYsEyFBIf6F2dA5eSVdnPQGwn6PKF05tlryusi14tp6EfJD9Va0P30NT5B4qDTmeFbSW2xVIF0rewVE0AvlvoVv03sNjb9D/8/jR/iJ9fVT/AwvWl+/wq/xO/zekuegu9sF/BEVFOgX8Cd6/xl/xd9R8V9QSwMEFAAACAgAAABBAMkDSaoQAgAAQwMAACkAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JEJyb2tlci5jbGFzc4WST28SQRjGn3cXumVZWqSiArWIVAXErtUYD5AmWmMkwXrAGPU2wIhTtgvZXWr07Jfw6sVLLyY1TTUxnv0KfhNj1HdXSW0P9TDzPvP+/U1mvv78+BnATVw3oUE3ELMQxwwhvSm2he0Id2A/6G7KXkCYaSpXBWsEvVJ9ZGCWsBAlTQLl2Lc8T7xsKz8wYUBPIAnLQMrCHOYJ5b7ctnvjgXTtsSN6cku6gd1xxdh/PgqWb3ujofQI8b7yhz6Pbh+0DTs2kjiBjIEFCyeRJcwdDhNivnolI6xWmHrawhnk+DyQHMxWWtX20cs0DBQIpWOx7jBNAnmctbCEIl//mVCO7BPoKUFToWjxbE/0hoTMPyM6gafcQYNj/dELl5DoqIErgonHjDeO3K3Z/i9DYy1stT7qc/l8W7lyY7LVld5D0XXYY/6hChMJqU7ANPfFeBrsjCZeT95V4SE17boSIhBmN6Qf3Bv5gQGbsHgcB8Fqua701h3h+5KfaGb6ZrFwMFb5uTX+RjEQzqHEinAe5cguoxhZ/gi8X2Ct4SIvCv8Z75fYU4fOCkjX9kC1TzCe7CHxAeb7qLLCuxn1z/GEInuqyP6tfMz+MFLXm4XaLsx9pAlvsRTqwj5OafiC/C4W3yBe2HlN9O7XN20nYjjoWkaNKWvRWf8BjUrfmU3H5SivjiuRXcFVthlWSdarzJJnew2531BLAwQUAAAICAAAAEEA3Y6fznkBAAAkAgAAJwAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkRGlzay5jbGFzc31Qu04DMRAcJ0cuOS4JbwjvSBRAwYkGChAFIASIRxFEQedcnOTA+E45JxK/kJqKH6BESEhIFHwAH4VYW0F0NDs7uzv27H59f3wC2EbVQwZZF46PIeQYRm55jweSq1ZwWb8VoWbI7UYq0nsM2dW16wLyKLjwfAzDZ6g2RC8Ik5ZQQSJ5KO6F0kFN8SRtx3rlMErvGDwday73H7RIGdipeaHko2zkhW4qGoOOk3DdZhg7+3NQ051ItXbIQihjmiT5DZEmj6QhzkHcEAzls0iJi+59XXSueF1SxWlGUlq/hwzFmubh3TlPBk2vFnc7oTiKDCn+et0wvzLkL0Sqj+NUu1hkmP9vOwb/RCnROZA8Te0CZl1s0noZOu0Q6JgYpYyZU1ksD3AM4xYnLGYoo9tTnCS2QMiMfv0d7NWOTVHM2eIaxWnMDEZ34dhqZf0NbuHxCW7pGSUixb6p9OMX+/qffAsV6yxTPM0ii1nbnsO8xQUsEXo0mKd8GZUfUEsDBBQAAAgIAAAAQQCniLLejgIAAKsEAAAsAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRQYXJ0aXRpb24uY2xhc3ONU1tPE0EU/qaUbluWixVFrooWaFGoqIhavMRGQrVckhJ94Gm6HWFpmdnsTon9J/4DX3jQxETDg68m/ijjmW0FQpH4sHPOnvnOd745c+bX76MfAJbwIokIuixEbXQjxjCwxw94rs7lTm6jsicczRBbdqWrnzF0ZbJvE4gjYSFpowc2w3RVHOQcb0fInFfnjtgXUufKknvBrtLpTe5rV7tKMnRX3aAWMES2i4aiz0a/yY/7wqu7Dg+SuISUhcs2BnGFYeQ83hJvqgYJslxZFR823pO0zHaxmA0Zh2xcwzAV0spzHYZU6eQkZe27cidvYKM2xjDOkPBOtLFiinpx3cYNTDIM7fOaKCjpcP3O1bvkBZpLTdpnMp2cxWxnjERUmlpQBnvNEC2oqmDoL7lSrDf2K8Lf4pU6RaKmJWQydAKG3rLmTm2Ne+3duFYtOobBzLlFkmXV8B2x4hp479+mzxskpa+LQK+qQFvIMYxddE106S+V0oH2ubcm9K6qBv0x3EviPh5YWDRteciQPlHgygNVE20hrU6tcEcrv8nw8XSP2sAW6SqX1boI0iWlag0v33mifyVuNT1xDny7dHZU89lOigKv18uuFvk4HtEEsznGYBelFH6hzoPAXFLieEwtLDNM/Zd+C/QgJi6G0ny2wFigyYvQjHWDmSklj5kxDO1N3AotvYfQ9oQ2Sh49SFrT9DdOlpn82W9gX0LYFK2xMJindRozbegiFTKlUrNfYf2EFfmEhHFH5w8pGjmVt4JMKCnS88qwDx5TTLYpTF7v6HcMHJ6p+IbWLGbb8GkCm2gfwa/SN3KECeDzmZxNOtLtUMEdzIV2HnfJxml3gb4lPDaqKR6nnSfUpDye4jmG/wBQSwMEFAAACAgAAABBAMZAkl8rAwAAdgUAACIAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90LmNsYXNzlVRLUxNBEP4m2WRJGASBoFEUVJQ8hIgPUBJRHkaigShBRDwNyRhWlk1qd0Pp3T9hefHmQS9WoRRaRXn2J2n56FlB8FGUHjLT3en++vt6Zvbj13ebAIYwH4YPfh0aRwBBhpaHYlWkTGFVUoXFh7LkMgQzhmW4Iwz+WHxORwNDZ1mupkq1irRSNVOU5Iq03FTREjVnqeqGoCPM0QhOpQ+q9oogDJbTsY+hzUOvu4aZGrVt8ThvOG4YTfCrov0crWhj0Bft6rK0HSKT38lXqWmVFuHoUGnhmrBdwzWqltOIg4jqOMRxGJ0M+36tYmgwXGkLt2ozdMTiu0BzW/F0I46iS0c3xzEcZ2j9M4V4LQlnWj5yvUEsqIoejpM4xaBZXrh9G3vX+NI6Ygwn9hpYz5inN4ReJDiSam4+oxxGH/p1pDjOYIDh1J4It7ZHQSwNqywfFR4Qq1gunlMw5zjOKwytbDjLqs0gp5OnEQZUwJveJY5hpElZRZKQCFX+TcllhmN78pjwGmRwheMqRtX5C8OUZTr/hRARGeeYwDU6D1vWTKMk6Ih993OUli3MTI3OMjSN02m6wnLnhFmXfrqhjCFUNCqWcOu2ZBj67UZk8v8w2fQIKRv+v8qfE/WKtfFqmbo35w1LTtdXFqU9KxZNirTSnShY5uOsp1PJJ03J2L9ixxdIc9EVpeUpUduCDBerdbsks4ZymraL+hV7hsZp6bhTUjGgRjxnWdIeN4XjSHKDP+TSxHbdB02RwgA9HB+NU0MUWXAwXCfPh0my6KWqQavHR2vOi98gq2OXf5N+TH0haM1TZAJ+soDuxDpYQnuDUOI9mu6to/kNWnbM9tce8hStrdQbxEJDGCHq2e6xmEZhC/ElIQZpr/gvJ9bQsoED9G/fBo4wPEWWjBMMH9A7rCWj2hrib3F6MBAJPEMsGQm8xdln6FLxCz+8DVz0UXZmDSNPEXziYy++rXcm1zC2+Ry69gKa/5UnSxE75LVtIW8/uolmkmTfIXrziOCWRzzwhd6kjqOfMfkJPn6Vnglue/UzKNLeQH4f3fpezHp4frJ0wohSVMcc7Rna7yL6HVBLAwQUAAAICAAAAEEAYG4zo8MPAAAvJQAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU3VydmV5LmNsYXNzxVkJfFT1nf/+5nrJ5A8JSMAJoIBBcjKggJggEkKQwZBEEsICKrzMvCRDJvPGOYCI9USttmpbtS1o61FtqhUFS0ICVm3Xda3bu3vvdu+DPdyje7gimv5+bybHJJMDcXc/nzDv//7/333/H+9+fOp1AFfRq27YYNfgUHDCRcjbq+/TvSE93Oatb9lr+OME15pgOBhfS7AXFTdryCIsM6NtXj2i+9sNb4fe2qF7/aGgEY7HvHqgMxj21gZj8SYzEvTH6iPxoBmOuaHBLj85CgrTCCrEIL5w3IiG9RBhZdHO4trzJVqZg1zkaZihMBMXEQonIVAlvwR3aIgQwSg6f7bnIelWI5YIxSvdyMdsDXMULoaH4D1PfIIzrHcaLO6SokzMzc5OM+y9Xl42JuKJqMEM52KehvkKl+BSwmVTwGH3thnMahazGB0DlRoW8om1nYgHQ95qMxTifTaHG5ehUMNihcuxhFAQMPZ5/ZE2I+yNhHS/0clqeRsT0X1GFwdSPGX1ukmtbvmqsjYTx8riEdtiKpaumHDR8GZVNKp3yYkbRSiVwC4jeIrGodYsUPYceLFMw3KFK3AlYXo6C4IjFrzVsFLA58ZKrNJwlcJqXD0Iallrix5vZxgrzJxFPl+xT8hWKqzBNQQtlmhJEpslZ6O1kGi+VmEdqphmwIj5o8EWYzBOt4wn/WSG3JBGaCgeq7FBQ43CRlxHuPIT0CDkWt6s48Bs1kMJic4ZRSOV2qJHWCcfNmu4XqEWWwjT0k45IPalMC9OwxyhXw4WoF6hATcQsoJcLvS4GSXMToP3pfYZuhFNGrYpNGM7YeZYEPZCux6rMw7ELV/uFIwdCjslSxxh3tZw4+QJahkiaRWrJoiXb1bYjT1MVQ8ECPlFY5OoeKeGFs7hYan8ZtifiEYlR2oOGP6E0Ko54DciyczSEVAw0Mqqc2pW64kYR+CctPxsao+a+/WWkMFJwKF37XiJbkSjZjTm3RbuCJv7w5b89dEGPRoPpvHUsJfdOCxgU9Qw2FNuBKVHdKadbdJj7dZZSM7Ym/My5n5Yj8TaTU5FUzrALsQU4khwGY4Mcmf/zyzKkA5e1Gs4QCgZTylLjSElfOFWU8OthMsnkqNwCN6NrqREn1G4HXeI/zmWRxfAxng0GG6rzGbguxTuxj2c2Vbgs9BjwdzYj3sV7pMSkj2koCB/VnYfIJBPYD6n8HkxQlbUiISCfj0m2j6s8Ai+wFkRi0cNnY09N80qyV3hxI/Kmdy9v6TwKB5jU+qRSKirKsb9lLtgGlJrImwlEtuKTzem3ti4X8ZXNHxV4TCOcEyNw4UF7NQjFiphXdHkdDPIy8cpkXPwJL6m4esKT+FpbhXjg3KWxk2rirNXiop3+cSCz4rNvkGwJV+fV/imvDoDwVgHDxjfwgsaXlT4Nl4anGKGmwGHmKM1GOJJw1W0i2svjzEvc8COF1h1ZsBw4yiOKRwXV9qCATe+gxMaehR6cXIwDyzXyxTTZkhlsapZfauUJ9/IGEpBWNWwX+GUlIkczv24HgzHrje6pIe+JuXju4RtRaNK6Lj9XoSs5LFpwmhfHzU7mLOGNzgvppZHbryO70nT/L4oMjbG2XqiyFsKv4W3ud5FEhwcqzPUuwwVcOxWNteFd6Qk/IC9lqkl/o7CD/EjbjeDLbE6lIjFxd6rMw5DGTtXCmeo/f0EP9XwM4Wfyzi24pMQkZmMHWAl7u8q/B5+n8PEbJX8G1fvdMX+UOGP8McjFKs12zYEo8nx6MKafYrSkLp/il9q+DOFP5duP1V104jwxB4Y7ncxCYC/lOHyrzisxld45Jb0kL+RsPpbKfejglyGsCD+XuEM/oGLDksT7WqUaTR9pOAtNt0/SV/457Rpgg80/EvaEMhkC2uETg7ew78p/Lu0eBf3UU44Df+RdtNJRrYA/pfCfwugNFxrrNHwP1O471imGjEQSEafVfgQ57gs8ECwgWsU4WDRlJJ1bMpNeuEYzb8yg30vw8cKA9yBkNMaDAfqW1tDwTD3u9ZJpBoqDOOXorGNeKwAnOhkU2SXRNdaLE0lecipyEUau4bNVCUVetxBfSd3TspW5KYcBg8ZekCqwIIJrkRWieRCTtMUTZeJUAvGajoj8S6hlKdohvRgezAWnQmiixTNonxuFHFDZvSFRb6MjbQhagS4Y8cNaaI0R9HFxDUkO2yGeVKK+9sFc2I8ngNpLl/KphALbiqg+YoukSbkbtWDIcMKJd6GPZvPFkqDekA0vExRoTXERHV/hxxdLhv3yKpIUTGV8FGARz/2P7Pn+9DCCdknuZQKl1LyKlomg48jwvcbN96nKxRdSSu4BFpjJc/LE/ggNXlWRYJDU2alEF2l6CqRypVUS7auVlRhbflDZswICKc1iq6RoqVSg5LEVmwmbHStonVUJWHjF6qEA5OEsWg0OiqnlI4Zo2B9sJrLYKIz2dWpWtEGquH4ajWjNboEwaKMQTACTVLyfbpO0SbysXPjZlwPre+Ky22oIK3oJT876KFaUwZMup5qNdqiqE7ieXZmMI7HYIwDLsb6CJcGRTcIl5xETO4KFhuh1KioibYxNFe7qlgSk29Fm8UZ20Wy3+Bwsd52Ktolb9l8Bwkk8ZnuTYpuFjHcwVi1GQ1wCgQ04uFm7nAFqzMbE/72LUa83QzUSChIRLbI7PYDNwXI0KiVr9wiRIYxP63IbR2OAMFsVxQU3lnBWPIDBs/z1KEoRDI+coEzDsgo5uA0lnmRTEUR0cDZkpR+JUUVxUjugZ36Abmvb95cvJl7U1N9g6+6cXdDzdbdW2tu2FbT2MStRtwW18PJnmAH7GeYdDWXF+7ftVxG6xKdLUa0SaxrDUNT+rwxZixgSw4lSUyjzxAuSZ8io9FEJG4EhoDYIY3BtrCe/IDT8Qn5rpkMbfR9t3ItizqtMc6lhtMopfXjF/JRZ83Yprf2U5LTwTcKvpHfeIHfnCYqFczlkQvT/vwVm1Sip/8P+vqaDLecKRVVlr/ZMtqnRe5TuSYRfvT/NaJlCoFMTpjEHsNwSQvnhfTOloBemJpBC5cTXv7fapRT1mDqhd7SYVZKhxFTa+Ey6bC+iZ1evJPraaOZiPqNjUGpUDnJD9FLRTc2zXrTjMfiUT2S7E6xXBd9wU1fpC9p9Kiix+hx5jHs52B4H2vprbVkYQy9VffHzWgXk+0c+fbDkdehFFKSwSY9HAgZscJa0+xIRDLF0DiITV0R45MdJllOjFs89rRaD4Uagzyq5tFXxvmW6ct14pU8OmKNuxO7wZeHPWzbr/EVhL6u6EH6XB49PQW8nXn0rPyXx5S+LDQzh+eEw/OKPksP5FE3Yfv4HC4wJJUvHDai1SE9FpOBLXuIEg+kyWzggcK6fXL/kYTS6GXC4ikFhkbH0vp+JlBmkwTGcr7X2QC+1RVQAg/wPWYfv9loP7J53wkX7xzgnfmQmx/gLDkJOi4I1MW/LmvTw8CX062wW6DXwWHtXlpSchrajpPIdvTC3Y/pNvRiVi8K3sSCPiw6NkRkNvMRDm5ciplYgHwsxFzMp4MWAxt0uo1ut6S6QxhhSZIRLWa8bN5//DSKdpSeRMkWWZxEeZ19lSPfUdaPpYRnsb9scJ3vmGE/s6cPK/pRYUeFs8Tj7MdaEWt9PzYR+lFHqHB5XP3YSjiMFbLime9NzK3Qyj2aJfuuftxkw/ZuXFSR5cnqhf97aDsClyfrje6Bd946BIf9TPfAofJjbAMDceyHzoKLmldA8e8SFrkIM1DMypZgNcoYainDLWdIL7qwDPcz5IN8/ihW0J2MsRaujzFLg5f/6CNUWKvGAaaUpSFXw4LUUXJfY9PxUj+L3A9gO4usDGa8C9l0N92TNKP9IJuRJbNdfRpBtl4HWzHEz3DdaZj8vKXCUZo0jFPMZRnmPVlZhtkl5upFtB/7GELzaCmId2RlQeyvyDqNLiZ0sCLbky3At/XgTl6x7Q714P7k6sF+PEQ4hS+CvfC4jX+eIPTgGT7NPoFnXn/N3YPnZPmcrQ/dKQxh6fa4UyxLZWWxPFqRU+bJ6cUrfXi1H302HIFsOPpwenv3wM/KT+P1HZYglgwn8aYnux+/acd2j+MEflteLA8PrOgeyC3px7vEEfLjZOCOtsRDQ5Y4WuEq87jszKNCKxHqwr0Pv+jHH0iE/cngVj/+wiYRZdHziXGCOzxZJ/HXvfi7fvwjU88WCSzqZbKyqL/Himqi4L/K269k9Z+yer+8Dx90D/y0e8Ac46Xtk3rpipFeGmuWlKhdnqyyPnzUPfBu98DzbCKismS6kMMmNjtmBZWE+O0c1MDVyEIF8lDJhWENrsI12MFB3IJrEcI67EMVHsN6PINqvIgNOIMasmEj5fI9fSaTzef7cBU202bU0i5soT2sVRj1XJca6CncQK+x6G+gkX6JJhrANtsiNNkWo9m2im9zki4vIXeAC4hrMDd81p/JqQF8hIUadvHyY0Q17NfQxeulZ2Eb4HzLiMFn55Bv5dtNcI+F0HBUowLrlaEHOHXHJ6PxckiCD7CaNzMk5yGugwMkKymmb3ExdfEzUdpLWW9jhjx6SR2B5ujmUrPWqnQlkiHPopGfz+U7lj4BVzfWySa/rHLOP4y5jJZrZVi+8xRbmV0328b+n5vEKMt3DgUmFfTSvPpDDuoeeOH4kGMXsUvBFpiDm1GI3Vyt9rCLdTSzW8O8F0fAMn4+tPx1XKTsRLPPoZDOYs5ZOFOa3cua7cZ3U5rthJ11A5aepoIdJ+nSuvJSTpAeWsBPWtRDi8vn9dCSkvITxN3i1fJkgpYPd40Cyy5tLFg7x1oQF2Mv95AOLqihFL/7mN+HOJfkRwutbgY8fJpKmV95hcPjKO2hpR5HWS8tfztl0B5a6XFIjK/sodV8UOlxlJecorVisvU28M7GXtrMxYZX9dZqoUWAd7f2UHMStzl5uNXooR0ex44TFqUb72SK3XBy2zlBuseRLDLHuU2swW24g3anTL0K0/j3Fm4TUeQixv0wzo0iwVC3owF34EbcySa/m3Hu5bd7cBfuw0O43zL/NXAOYB6cVkj+SsP7EoJUyg2BSgeke48+sPEPfYiGBo12U8ps9+e5ZQRKNf7n2WwaP/eUsB6sTS/5dVartHywOEjBeRs5ctJ2GJqtG8rjLGOv9dLeVa5815NwHPc4Jc5cvKtbjbjew0gnKGyR66Nbeig8HGuXWPz2YTp3xAIcYIN0sfK3YgsOcvjcZimaC8c5LOH8tW8iTixikXkuTIm8nPNJZprpElAFT6c8+9IQg+TQoluEnLCpdcTx+nnr+CF6mJ8L+P0R/vdl+iodtlZP0JP0lLV6hr5B36RvMVQJI3fBpBfgoQJ+vsjl7j0uXt92ZbNlTXqJ94/SKzwteX4NUEsDBBQAAAgIAAAAQQBUmK439AMAAGEHAAAiAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TaHV0ZG93bi5jbGFzc51UW1cbVRT+ThIyZBggIHcLVQiaoDatoq0N9hbSEhqgJQENXuph5hQGhpk4F2r/hy/6B+qDL9S1QldZS99d/iaX+0wuXIraZbKSmb3Pt7+9v332OX/89fI3AFexpSKCqIKYhg7EGZI7fJ9nLW5vZVc2d4TuM8TnTNv0bzBE05l1FZ1IKFA1dEE7Ba9su4IbDN164LrC9lv2QDpTOovKqehBr4Kkhj70M/QdA1YD2zf3BIO6Jfy2MXiKpOnO9ZOEAQ2DGKLi3MBmSKdfzXUm0uablshJHSNS8yjDcPo8hNTagzc1XMA4Qy83jPJ24BvOE3vBcXZlSeekWk/gIt5S8LaGSUwxXDDEflavbQk7W3OdfdMzHTvb4mFIrBYerhXKlcI8w3SDLvBNK6s7drOL2bxDYucJXeK+vk11T+MdBe9qSCPDMPUaMQyd1MrQF+7hYgLv4X0FH2i4hCzD+LkcFWrwGu07g7ZULJWK5UJ+ZXm+zHDx/Dpb+LDCKxo+xEcMHfwJlxRT6cX/iMpsKPiYYeK4pUXbF64b1HxhFL7XRc2n1qmYRVQmuKbhUzmuCb0ltQPhh/8sd/YzDTdwkyG245jU5lh6sTG5tzXcCcPMFrkkm5dzUJCwYmad9N5bvZ0vPGqoZmCLNNN5x/Z8bvvr3ApoHGN5x6BHb8m0xXKwtyncipwZBsWUOMti6DK9VfFdIDyqP2z7BtGUfa7vLvFaE93hWULUaNTbAj06Uhbf2zR4qsmUukz7N6dbzTOolp3A1cVdU8Z3tybpkmwbhd5xHN/zXV5bEv62Y3i9cXyu4gtUFWxo+BJfMUwed9i0951dkS2F+SiCP+a677hPqfi9k9afJye9GdRIsMBtwxJeqkQnIqjlTsDKvmvaW7l/Cqw8rYn/t9hI+e+xmVdX89TKsumLXBJx6sojlc7ptxoeyrOtFW1buHmLe57wFOh0Fl9LrwJxamLPg9L12QDjCmWM0IRGMIa7uAeGhdC6TjbdFfQeJ4suYVopkjVOT0bPjplDsAN6YVgMQdLZjQTut6HXEAu9Iy+g3H+B7iN0Vmde4g3gEMN1jB1H9yBK/32E78cwJe5ECUtNllnyyk/fc0zUkUr88BOU2DPEor+EdR4nH8eyrAuR3lt0lLCCm7QsGXLEICUOEcPEc8zUcflHdB1htnqIT34/aNOoIWqSLu6pkCoKNogH9CJlzCZVuS3Noqq0KMEjYVFXZwZwvY65Z1BLpLWOWweEi1M7klR+g3yMbJD2ONF3Y4RWhkjwMH1Hw2QKIg8UzMZJ+2q7g6mwL4B2hOlq7BD5XzFxtuddhCmHGipYk1jyrpPva3xDPx7qYtiEgccY/RtQSwMEFAAACAgAAABBAPjNx/d9AQAAIgIAAC8AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9CYWNrbG9nJExhZy5jbGFzc42QS0/CQBDH/0uBQq1SH/jAB+AjEQ7WmweNiRKNEqImGg/eSlmbRdg13YKfywMx8eAH8EMZZ6uJVw+7/5nZmd/OzOfX+weAA2w7yMCykXWRQ57B6wfjwB8EMvKvu30eJgz5IyFFcsxg7TbuiyigaMNxMQWXodHjYz98jrj0n2M1Floo6YdK6tGQx9o/DcKngYq2O0FEnFANh4KArG0oMy5KBmFx2TP+rIs54xceRayTs5/ggouyCRbT4C3nkjhRzF9OiON1/prtKBkdMjhC38SKErSmfx4oebfdbjfuGbIt1eMMpY6Q/Go07PL4LugOKOLcqlEc8nNhHPe34z1Dpl6uuE4ulE5s1Bl2/jUsQS6l5HFrEGjNqQ2Lpsc+DZOhjefhmc2R5ZlxUy2nCrOOVBexlOoyVuhmdHKokK6SdQ4LNmml+QbWrE5gN+sTTJvLay7mJph/TWvWTA79BmwgiyqKqGEGdcxjk6hbRFmntwy9VlOtURxwqLJA9hYq31BLAwQUAAAICAAAAEEAqdIDfG8LAAA8GQAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0JhY2tsb2cuY2xhc3O1WAlYXNUV/u9sb5bHQAgQJtEwCSQZCMkkxpiEIZtIDGSAJGA2tfFleMDIzLzpzIMY7abda1ebtu61K11sa9pgGNJata1aa9Xa1dZu1lq72H21UXrOm8cyM4A0X5t83Hfvueee/Zx77jz80ug9ADaIrW5YYJVgk2GHQ6DkSmVQCcaURG+w48iVakQXcDRGE1F9i4A1ULvPAydcEtwyPJAFigz0AT0aC7YpSQGL1iMwL1AbzoGHXPCiWEKJjHkoFVjWrQ4GI8leNRFMprTBaDqqJYIRLZEeiKupdPBCJdIf03oFbDGlNy1QnEfNgzKUS6hgGRbkyNCp6vnsCWSw98lYiEVELKLF41FdV7u7tGQ0kkeesVnFc2UsZtqOfvUYwST4ie4k2k4l3UeSuFEFK0tTLaMGywScUV1NKbqWEqjIkaLFhBPxFQhIqJVRh5UCpYUoAlKfkm5Xr9INix/iE6tkrEaQDJIwwGXjtKf4KSRhrcByLdUbVJJKpE8N9is9/UqQ1SXrGsruVlJ6VCdj28fMf26sxwUSNsjYiE0C3kmqYS1BHpAGldiA2kFOnR9oncqUtw1LhWQ0YrOA3KvqHamL1B5lIEYibgwUSlgImUYNlmirjG3YLuCKEZd9LIFhilY3mnCRhGYZO3BxjrRtit5HOHHlKgF7oLW1tpVla5HRil0E7+W4WD6NSNPasU2gdk4RWhNWel0Io0PGbuyhaMnGloBoZXCnjC4GW9VEt5vW+zjH9hMaCdhau49RDso4hEsF3NH07pTWm1LTFJDiEG9dLuMVOEzYBD26nYiWTGd+RcYRNr81OaBzJHbLUEHucqT1lKrEBRblxGEWGuw0PqFSKgF9MqK4kqymJJOxYwJVOfg9A4kIB0xwhzkhpjHEJSRkaKCEXzADbcMZyck4mIHazLK5kUJagi5jAIOkRgFekxaLkb+0FFnMrmtG6i+eTtkJREP2q2Qcw9UU2ZEsWGBNYLYz00bIqygHJ8+YyKQPe+A1Ml6L11HwplRdiSa2x2ICvqksJtFDnN1OXCfj9XgD+cxINlKnMkeNKfgeXIPuUgi8WcZb8FYqCLqaJhX80zttd0rtjkYUXTU0v17G2/EOKlJKLEb5EqGEWTKtdyaPsXzXoJqFfLeM93BFdKoJPZWtie+lqpBTmWuaec+DG/A+Ge/nguWkzDMSmIE3yriJ09GZNoGldPfcwprcKnBxIDynnAvNQdPbZXwQd5BBe6IxqqoCm15Oz1lSxIoPs4gfEdg5VxFbX1bGj+HjEoZkfAKfzAuleFIxrwFXxFhEuQ6vn3saTZIg4W3oY2Z3yvgMcyrS+9RE0zhZNtXnZNyFE1wvtBTdiQJrA9PTmj1TvyDjJKepQ9fC0TTFxt3j5dk4wDAPhjEiI8PXnhRNN8eT+jE3TuOLEr4k4x58Oec27EiyYgrljl1lzPwLdXw/xGTv4zp/v0B5oGWadOVi+lUZX+NS7OyJptJ6c4KSyI4HZTyEr1MNiyv9apOWIN/sj+p9NEvrSkJPM8/WnFuPNCa7kV0d+AYffoQOG8W8EMeNR/GYhMf5Zv1WTl+VRXj5+8gkxOJ/W8Z3WHyXIX6nqiZY7e/J+D5+QEUgHb06e0O2OPFDAZRCwlMs348LbDKhgRM/ZYyfCewKFO63FoIKIdNqfRpPc1/2C4HAzPrlutCO7L9dbqzBr2Q8h18bJZ06lvxex2TDdfa3Mn6H58mllH9caNOs6zQcD1HYd3Zd0rTrcGdzU0f7RZ20Hnex2Vu42jsON3W0tbV00bwz2ptQ9IEUwbtzG8/G8Ny6q9DcygR3D6EtIYHq3Aa0sVBfxrI1ad0qd6vRhNo+ED+iprqUIzGCuJPjjMkEofzmd85CMw9rWlXzSgB3xHn9d96SWhk2sU5a0dIU6rHAWYtxtkbP647+h4QMDWWdqsRkkybRR6cz5JiAse9UB6PdaiKi8v3d2jptpAvUz7A1g9PnxZT4kW6lZpx2zXkGibmqwsFfQIKeCSsD/w2FcpPCVAPUrBFYPcf70Ah0JuTu1AZSEXVHlCNENndXs+ICnnayZ5vKcU3WLblQ03S6ZpRkm6r3ad3pYococguvKJZEiSzmCXpFLp20WDQxqPWrwbAhJ51QehRu3ujW8MSnrh6ZWiDMQ1kGO5VEd0xN14Q1rX8gOU2xm+lg17GkenabWZazn60t3G2i9q2T3pmhEuwqtuPZElEh0Dh3hxaqVoLnybw+N7xioSwcQioREtn5XAYsloVN2EuEnQBLGLBUFhZhLbaLGqrWYpkslvMV5JqoQSUiILD5rMRpSehqr5oKkTB1brFS1EuCHr4PidUCNQVmyMqevbV3jPv3xv+/f030S2e/u/N95RSUL5VRPe2nt6CfX3T+npQW9wu/rvmFU1Ba1/BuTOn1K7pf6+mhHpl2CzHPJzohWk0Wfb+SUv1pfSDS7xQXkO2ZTjybSP4+ZVD1T/zi4U9o/qSZwH4tQVR6tBSN6Xr/0T5KSr8QlJctiYSaaoop6TS/RayUvHQbG529JKgkLZuThSVBj9LFs6NSu5hFpmvfS08BULu6EL/HHnrg/IFWFjxD6z9OWZ9Hf/PAD6A/Ges/099CLJpY/wUu+tqpPRP4K83WEYz6IcyvOwVRNwJpGEX0mT+MyhMEFvgbjV5q8YEiYr6cGpcAzf+OBXSQCSwlHCbgrjuJogzOEdQtj59zGDsrTdb/oPGf+Ff2nHiK+qti+m45jaqDp7CkwbEyg6UCDZJPymC5oIfQ4zyrF7gXaxqc9T5nGc4bwfkZNFgJtP5ubNngWuVzuvJgngpPhYuAFx6/DY6hsZMsl8+ZwU4LYYQbinxFD8DnKzqJ9grX8ZvhrfDwYu/xWzH/NMIHK1x03nYKlwzB7itq8DJ62Tj6TXD5vLZhHPB5T+KyB1FJh718+Hbi4a2wkSjDuIxmnmHs9Tl8Tp83gyus2D80Vl/nc7Bt6w0bZUCN2yh6QbN+C0bwygyOsoBlZHiSuNLnmB3vmgxebcH+E4Zl2dat4N8q1pB712IFhcFmcu0enI8rsB5JbKDn3kZqiDfhCTTgSYTwSzRSG7mZgmmLKMVWUYltYgN9N2M7XiBKjXC+iHkSnBJWvIR2CWtstjOokxAu3k7DGSyg8ZwxlMMhwSuhzEB12uiPTmc9/m8az5D/s6F2lCA2+jZnI+Va1u6NrN2bWLu3WdA4ZeOdAm31ZhyU15thEG5fZSXjD409t+jOCcWzwdkMH3agCRcbwsuwvIiAINFfoOgHXsRLphDXkYG4m96T5fUu5kVR177K5BVaZfK6ocHms3FA+GwZHDe4UwxMXeytoijJ4AMWdu/9J/IECqMabdiNdkMgDyxn+PddkmcbLccEzDS4lszFBnt2In0Ml9eN4ma2ym0W1FWN4kPm3IiEEXx0FJ9iyKctNHyWw+LzZlgMN9h99gxOsSrSCEbvMqLfbs3gXsY1c8Dhc5AulE4U/+U8/woPe0fxADCEamN3AtyuGpvZ6SgeBqeoSXEE31zCG0+oPon5fpd6vTvgLH1yCMXmehQ/Ag0/Ybl/fteEkS6gcgLspVdKJ/zoQh0uoZDbhxbsp/8HEMdBHMMhXI/L6GF+Oe7DYTxNXzZmG+xnsF/C8BmsoyA8LOHRMSwz4tBG8TdMMALxb/aP2ow9T8GezdzjuRGrQpRY+No2w+QARSrH6nq236pxw1HOP4DqqnwYVR21DM8cvwWSbQg262RsZgtglyG1HZZ125gLdQsml+WExkXdyxm/8m48m8FvLLgzr352lri55TDPnGvWWzudOZCP2gybcBrquITbuC0EwsJjhKNLyLCK+aJMlBuzBaJSLDJn54gqc+Y3Z/NFtVghaiFE0BjXGuM6Y1xPhQKUV1ai6hUbaXYDnGKTwyUaRKPYAt9/AFBLAwQUAAAICAAAAEEA7Rp2iIsOAAArIgAAMgAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0NvbnN1bWVyR3JvdXBzLmNsYXNztVoLXFvndf8fIXRBfJiHgUR2Eis2sUFg40dsbHAcYwyxHB4OwjgmdZ2LdAEZISnSFQ5J82oTN23Sd9ombtLG6zb3ka1OG2ODu65ZuzbrvO6V7t29H1336Lbu0XVrvXOuLgIJgXH8m3/80Pc453zn+f/OJ/ytn858BUAznXHDgQINToVCuAjlJ/QJvSmiR0eaeodOGEGT4NodjobNPYSCuvoBDUWECosoZYYjTQf05Gi3HndDQ0ExSqA0lCqsQBmhMWRMNAXjI0a0KZ6ITYST4Vi0KRiLJlPjRiLZ1G6P7krEUvEkoXg0nDRjibDB47KuuRNYemsRKggQ+SsVqlBNcEb0JOtW2TWnb8BMhKMjrUJ1g8KN8BC0pMEHhljirfMkDqeiQVOU6YpFRwKpeDwSNhKtGlYT6pfW2dK1z9BDRsKNVbhZnHYLc9V1xRIjTXpcD44aTWP68JjeFGShUTPZpIfGw9GmNvndWj8gXF6FW7FWTAiLCRV19TnWlqAWt2lYr7ABdYTSrF2Ox5gxGTAWcPISc/rQoKFRYSM2ZXFaDMUJw9TD0bZIhOCpm8fbHotEDMsnrfWDcvxmhS3YymdN6JGUROTGrLPm0VdyGt2usB072CLTEIu8WbQZbx9KGKFwUDcNVnMndmloUWjFbkJVPsGEooQxHpsw/MMcvbqlBdYPauAEXTlH1JZI6JNd7GA37sBeiVPbEjYPVILQLlbsJxyr67qWzG3Nid5Vbe8U2+8irJijE0UruRD9CgdxN6FQ56ScJHRfoyp5z+60B3x0N3o09Cocwj05bh+P6wmdy4+TJGhNuJQI2/P6PSMwOyVmRXBKFCAglvQT1uTPhSydBhSOiEKl5qgRbZ89XRx1VGEQ93FiJWMJc0H8MgfWD5TgGN6u4bjC/dD51KsUO1s5YphtSVmzcO1gIdL/CuRYQ2EYI3Js+CHD2ve7EcYJDWMKEYzPxs6CnW7dHGUarm+OW53fX+8XETGFOB4QBEoNdVl1XiV7Xdkxb3UzWCUVTKT4tAQDC2HP1WI+D4Rac+WJJ2phCAY+qDCJhwjucChizIIs+WXrHQqPyFbpST1ssqvTu8WMTY8pPC7wqvHBQxFjXKgfE3vepfAknmI7RwRIqutmTZl3UzCCvjvrAkkDskDeexTei2fEG/p4PCJ4smGxUsypJg3vW3DfMJa58SwKKuHEBxU+hA8zUOnBoBFn1aLXV70HcxA1b/buC88KsbD6OYWP4mNs3XAs0cFXAGFt3rqZx5a+CZ5XeAGnOfKGdUd565Y4XJSrZBjjTHwJn9TwKYWXcSbLN+kwsKAVCeOBVDhh9MSiPSkB+/V1C6OVJ4CVcOHT4tCfJWyqWw6uzfNDJ35e/HA2x46FpPUDBaBTL8sl8DmFz+MVjl7S5OTnulqdBRfpVckj/mDtNPyiwhdwjpPaAsi2pD/KIa/NjzH9Md6dBzRfxJc0vKZwHlOEGxY5ha+dcT1usRL25jUkW24efXnbVrkEFzGtYUbhkuDJqsVJubLYO+LFX1L4Cn6Z9Qibhg3JNVkG+u11lv46fkXD1xS+jl/lXmghCefkqJ7sMR40LRQbFI5vKryBX+Oki1rLVXV5EkGy+tel4s9o+A2CbxmAdMDq3iY1/CZhy/LpawMWIrhxGb+t8Dv4XXGEwaDbuSwYzJayoJilzC7DEHN+T+H38QcsPZ5iq3fmKYhllYiI+iOFP5ZeuTAYMXRuBL+LP9XwZwp/jr/IikJvXDJE5/pzx4alEHWGVELd4sWYxcYJX4S/Uvhr/A3n67g+ZnAJcQ9xJGyOSjGZelSKPQeL7S5YtPo7he+JSo7YcCU3zwG5bP5B4R/xT5xdxkQ4ZESDRk6lL33Jp0HIDb+Gf8mCnv6EYVjPgB8ILJfgh4Ii/241MEvJXg7EZIHtf+K/NPxIeguGvtVLiK6Ewo9Fif/JKWM5Z6G7lgY3ceZPFH4q4FYcHuZmLsm9PacWQRGRg1CSMIZ0Fhi02qYb6g7mDSgnDzkVFRInTwlnsjTjybuNSQlinpwYdFMRFWvkVlRCatbfFsm+WIxzjzsOzWrQe4cFJAbn54FN0SparuD+l/hF5mS9pEGgCkWVUgyKb/PexH5jWE9FLHuqFFVTDScst1ZmWNTmDNv/Vkoxz9OEblTkkXeJSw+F+BHixilaregmujnTdRr9sRxnzAbIL85Yo8grUKeG0tYNiPHsmLv6eg8fChz39xzv67jncEeAG8/S2RKxaAq4tXuDF5muZ//xQEd7b8/+ALdDBzkQ3b2B/uNpCUy28mkWby119PT3+TuYqjgQHonqZirBR/Vmp9LuhZpeg69a97TK7XXVp2n9AMeuPRYy5GUcjho9qfEhI9GfhhNXuqdi4wKmHhxjpawNjbaw7OU8SznaHQ9K8yTR1uh2wi1zRvEFZSQSqbhphDJEhL7r6FHzuGyPZaGL2yeruywMxlJy/RazM0aN4JgRyr0CMxXFd1PejbyHsOSkmQqOEZpz39z54phXwueWBLTd1xL85aq9JxeCl61sRUQfHwrptbNYX9tMGL8mRL6+9JaoLtBhB2HH1QE5DwKwsCpb2Dy0rd1O2HctAJX/ruXyycjWQ7W3z71Q8lwTWQCbw7mNMJJrXu6j4rq8mgFY9keZfXIaAmq35nT6ebS2lxawblmwsjkHmha5OAcZPgKxVCJodIYFhVZmv682CQe/CtlbJve8erzbMEdjoWSZi+5xUx8FNOpXdJjYmLVzwsPRidiY0dRlKcQc+rAeFNsZrcfnzy7Pt9ZmSh9wQI/yszdZ2xWLjaWukmBZjP2TceOtbaaPXJq3fuFuux6JBLjXby0nV1khHZVreFDRfXLPlYSTbUMsNhY1QuV0jNB0bZk+WKbRcW776H5Fd1NXOQ0tcrsOluMM0xpCO6z4Wuwopw6OUVgWTig6QP5y+RnPqYvFW+cBFhcT7riiTrqrnPgxciDP0W8p81m2KbJTivaLqicX6aAGyoppUhqehxQ9LC2jK/2dYjk9sogjBsrpsUWE+csK8WY5vfOao+BnRz7ppqfolEbv5n6euMWoXZAHaQ3SLX7nbII///+f4Db5fUs/f3KTtYjeS3iEvCNWlXtH9QnDG42ZPAh5zVEjnPByvxT1ThpmozeW8BrcOxjWjvekbvKtntiQ9EbC42HTGxv2bt+8efOspJP8uvFu2Sz/vOOG9DlJL5vqjegjI6ynd64x5WJ5VorlfYpaaVc5tXNWfFCy4kOK9vHMRR+R2XOK9tCd5fQxQtv15Z/kk4ueF6EvKNpLbdwp+qNRI9Ee0ZNJ+VbLlc5QjV4i3LaswGn0qax+Kx8py00TYws/rRzcyrqxim7FQyBayzMHreN5Ld02O8cQz9fP29/A87q5OT6DSvkDCY8r5W81vF5v0fl4rwrVFs0k08vnI/bn49Z6BbiLogbmaORZOwosfVb7LoB8l6AdvYDi83D7KsvPo9LXcB41r/I20Ub+XQP5knU9nLiZj1zD4lgt1PHuJtzCh7NAikLjRy/ww0tYdbThAm7qbpzCmh7fa3BPYx1ho/V7GvUOHEkvNhFmsA281sxrl3DH0TTNBdzZ4vQ4fRtnsE92O3iXpzM4AFxE1wz6ZPWwg3/d6wDLqpnG27jDwJDeXFiwQ6vWPM5pcOf5M9iV2a0pfO5F+HyNHmdmu1qrwBv3X8ToNKIFmELi60+yDW+cvfK6jxWZINh0ofM46bPHac0nrMWHfY2v4dHzeOJVKwLiqE72MtDIT/aNHJ1NWIcmNGMzr2/BYWzFMbb3BH/GcDsexXa8iB3sg+34GlN9BzvxfezCv6GFmljKzXBcwRPQNJRotFnDKg21GjqdBPwYbbSVSZwcgW0cRhMpFFhR+DJcfDDI62tstBR2hqbxTge+ilMc1gYOydM9GZ80O+24t7gu4VkevL9F2+jzuGqcHm0GHxAvf8SBBo82hY+3FGUHqNhTzBH5hBURKw6N4pqjF/HikRl2PLP+nAOVn8lEehqflXD/guy8KqG7wD7c4fYUT+PLhJYST8k0vkp4AaMy+gaJxi3K4/KoaXxL9L/cUuop3ZiZfttTVOOcwm95SqfwZrX70xy02dBUrHz6DFxnr3yh2m3t8jGy51Ge0ml8pwBHzl55bi5kfZw4wB2c03uwGndylu/loLVxMPbhIAeuj9NOhx8P8Owp3I1n0IWz6MY30IM30Yvv4RA5cQ+tQB/dhACtQb8Vvq0ouIJzHDv54dh1cvicVgh96UCShteBnyCg4ZSGyz/iQs/E1C7q7TzewRFNl+x6LmASCElb+oeEuQp1W8V8LyfeUV5pxojNs4HXhacs4x0enLz/lQyjy9o+xrOdtCtdymxs+qB1TPvEN63zHj6NEpldxJ+ck+kM/lJC/7fnMn5MazDEWBG07HfCsUKz7Whh8a1Ya4tfa+vk5gT6e3Dhff9cjjphm283r1KGb53NV+Jjxn/OyxjNMDrkyzKbsYWxTr5GWHUJP+As/9ducUZD4wyXWjrFG+fkrLAoEwxlScZZ05Z3R7lbriLbqRuZxsmf1YIT/yHZ+F2R9t+i0v++mqNSkln5wrFZ19qquH0NjelkXEjvkDswE/M0TK9oyFTtFK4sMJt5uJuyeTiMFk+NZeY0FThwGprzLJwFF0mbi1ia129FqxCOir3EYrjhs8Xcyz7Q+HNng6fQqp/CS7h81HuBSqepvEAqMm2Ax8kEs0XqcU3Rymm6wTHfsLRP2/ni2M8418EO4abUPmWVnWsOX65R21ibgxmjmm2jqsQRlVO06qXFTdo2a1KZZRK3z7aQTvkfE5JJ4nxRmIqm6JbTqBL7GrM89UqOzC2zMm/dS4y13dZ2D/Xy5+MopUO8doTupbfZo7eTbo2CFKIRezRKY9YoQlF6wF5L2rsT9CC9wxo9So/TE/Qu1vg9Ns0z9H579AF7FKEP00dtvo8z32mrHXDg29xTfQI30ov0SXoZnv8DUEsDBBQAAAgIAAAAQQBLJwLH4gEAAEMDAAA3AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvR3JvdXBIaXN0b3J5JFNhbXBsZS5jbGFzc41S2W7TQBQ9k82Ja2gWlrJTWkobJAxPCKXqSyVIUCiVXCHRt4kzONPGM9Z4HInP4qGqBBIfwEchrh1E0vJSP9xlfO85d/v1+/tPAK/x3EUJZQcVD1XUGJonfMb9KVeR/3F0IkLLUNuVSto9hvL2zicHdYZWEZRZOfX7PJ0EwrpwUG5gBZ6Dax6uY5Xh1VjM/DCJhPITo2cylVr5oVZpFguT+u+MzpK+TK02XzcDHidTweDEIh7RX4bV4YKECHo5eMtDO0eu8zSVkRJjBzf+q+YDT1x05tXc9rCGOwQb6jiW9hIsRfYYGgFBcZsZot+4SLo7XEwjsEaqqLdHGW8uR2kT+Tzh4UT4p/zLKfdzOmr2SCcyPOTGSku9F7mDi/xXzl2qZKj/1lGXaWD5KJ8bO2aoikSHE4bOUuxAWREJQ8GVfT0Wef9SiYMsH/LRPNUNdGZC8VbmTmt5Ky9yHKI5EKnt69Q62GboXn2rDN5AKWH2p7QvQcOvzdeMl7SaEp1fFc38VMBwl7wS7pHfXvLvk0/7++c/IPkQj5B/j7FOkhUoNdJPyHqPcvGy1T0H6/6A8/kcjTO4C7NJZofMm2e49a3I3yDZRoVkk2SL2NvERveDzYLzKbYK/Qw7pF3KWCG7i7U/UEsDBBQAAAgIAAAAQQA8imQP3wQAAPIJAAAwAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvR3JvdXBIaXN0b3J5LmNsYXNzrVbZUhtHFD0tCY0lBiMWA8YLxjYgiUXYjhcsQgxiVcRiixADSWA0asQgaUaZGZHgLJWPyAt5yEse8uIHU2WgHFflA/JNqVRujyYYE8VQSaCm93vu6XNvd+u3P375FcB9fBuEB14JPhk18DOEtpRtJVZQ9FxsPrPFVZvBP6zpmj3C4A1HliScY+jK8u2YWspxPVYyjW3N0gw9phq6VS5y04o94VuGpltBSPAGUAtZQp2M86hniL7bcso0yqVpzbINc4dBMitADD2pM3mMS2g4ld2YouYLRi6IUIVds4wLaCFvmcrE6d5chLiwbpNxEe0M5xTV1rb5KOnFkmLisowrYsJvca6P2hI6GBocccu2VohNK9ZmmtsBdOK6hBsybqKL4dbZ5bmZVoqlAheeLUvL6TzLUJ9644DA40FcRY8IbJjhYvjYZMIoFCi2hB6PLAkOURm96CMwzUrbSkbgspVaDCAmYVDGLdxmqHsLnATTrIliyd5xEmNF6PmejLu4xxAsKaatCXiKXUM4coKWwH0gYwgPSR4lmx0tFN7Bb0XwG5bxvhBIKvJihqQQYx/IeIRRhhpeMtRNhqbUm9yd0W2e42Zc5GBCxjgmiCVFgqE7fIJNFatkZClIIZwS25lmGA+fkhBV4hI/uWnBOCnjQ6RoF6pRLGq29XbEZpVSXKg4J/jOUzJUZ3q09kTXIR3CYxlPRLRkW8nzBdPImdxyjuKijI/ECfdvGGaO2zWo/A0Lo2UZK1h1TpxlU+wYfGEX71MZn2GNMoNva1muqyRhWziZPL69+ZKIlFJw1FbE+gxDa7j6Gtev56lYvCEjBwqdz9KecSePZkRybJAw6cX5hYWJ8bX0RGJ+bjxN6ZcgvW1Ft5eUQpkW+xJGlgsFNZ3PlUVWLFYSt44yWM2TJG4/kKbjodhlk9r6/xDK4RQJGFNKirrJY3llI6/ERDwJZtEoaerCX7kfH4kzTP4bh3+PLMN3/x3ozMSPHYmUoedoIw6FGssuq3mGlnDVyNLtXnVi+Bhc2jY1B5Ch1uQZhQZVGmDorZ4u/2SrWaMZRc8azrUXTBtlU+WTmoh2w3EdBoQ1LZ+jtJ6t3Bx0MmZ0nZuJAt2bnLr+ilYYpBPvocysQTu26GPIizzFEhrF20XtRvFQOGN05Tv1FaeWHKtVsihQ6zG89A90RQ/Boq8hLR8isI8gNUPUbNxHU7RjH62iuLRHCxmKVLbDT+U1+Ai8nnrtdF904Dq9CzdonO4hcifgV134vte4utz7EtcO0T1LdWQXct8r9DPsoqEv+hJNB7jzCvc9+LjvhUNWeDnv2PZARhhRRKBTLwDP77gsYaAOhrOwROU4Pncd/kTExKFdj3YSYQIOkrc4fSOdBxgTjqK9B5ikgZk+GhFc4g6PHxAQJq17FTILu6QBWR8g3Ul1K2/G0vc/olbMkt3TvSOS3UQJ6CevA6R4jOgO4g69QQ9wmx6Nu0jiHtbot4vu6O4dCjW7xE0qLdgu8TBNMqpDDkfySN+lA3zy4khzvzP/0LUuU7mNjGvd6eocEJw7DrB+0mzENfuCyi+JWSX6QxRAMdsinLnbVGmbku9n+LzPj/ZYwRhz9+BpfiS6dBe6MP20TIxcqCjGj+KpMaw/P8FkiojuOMjP8BXVgkEnvqZW0GnV4hu0/QlQSwMEFAAACAgAAABBAJm93oszDgAAVCYAAC8AAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Hcm91cFJlYWRlci5jbGFzc81aC3xT53X/H1vytcUFm4cBJYHyMESWbUQSwsM2To0xQUSyCVYgOA9yLV3bAllXSFcOkHXrunbN2m7L1i1ZkrI164N1W1OaBscOfdCtbbY+ty7L1q7rHm33fj8bCvXOubqynkay2/5+4wfy1Xe/833n/M85/3O+z3z++y9/EsAuesyFGtQqcKhwoo7QdFKb1HwxLT7mGxw5qYdNQl13NB41ewi1ntajDahHgwKXiiVQCa0RfdIXTozpcV8iaUxGU1Ej7gsb8VR6Qk+mfHcnjXTiiK5F9CTBqUUmonHC1oCRHPNpCS08rvtOaaOnNF84FtXjZspnzfD1ymeXgmWE3RWmBqIps8/eztosNZgwWYeUC0tR68JyrFCwUsUqNBOW52zzx019TJRSJrVYWh8cJaz2+FsDJTO6ZKE1KtbCTWgwoxO6kTaDKUK/p8zk1oqmjaTMpBY2bS27luBm3KJgnYr1eAOhpRpkCCtiJWYT0p5Km88LVmW9S0WP6Kl0zGR4NmKTgs0qWrCFsGuR63CU6cmkkWQ7bvWU08aYmODIuke+HEib6aTOO9fjVhUetHJkjum8RFc5BEoFbS+nzWjMlwFAi7Ej2tCuoEPFNvgIy3JTRGVCjcEhssKTLysvWIvbcLuCO1TswJ08o3RpNs1I9sdSOkd+fsxk0qurtXRI4bzEqtxKfUYsxuO82hLsxB4Vnegi1EdNPamZRlJCN18vvz3ONu1Fj4K7VLwRvQW6+edElXEtNaCfMa3sHhaJPhX70U9wxK3hVZ6yGt5NWJkbDo0njUe1kZjugh+HFNyjIoAgYW2OHmxHhNjpPI9B0SKT0TA/tOaDMrdQAS5DZjIaH+sS7hlUcRj3st5MNzxtgs0qnahgKJvtlrkHtdR4UEu4cEQ4YSOOqjgm0erk5I9GFBwn3FEhcAuCVjzP+7hwPx5Q8SAeYn3G5IU/UgyYrZFMPaHiEWi8a8rUTL3Ya3OR2IAwWCddxSjGCN75QrpAo6HMks7+4OEQW9M+byKUSlkhHJW4P0nwzB+hhVqKUEzFBOKSuqfTWoxTt7mc9LALCZxWkBQWThWw8D7DiOlaXKAYzgfNHucATmNSwaMqzuAsYWlOD/YmR2wizQG6u8ymVabZY4TuCn7fr6fCyeiIPk+ROScBdQ5rhMd/QsWb8ZNsTKSsDOHdnkC5pO6qRL431KEyd5cXn+Pvn8JbFbxNxU/j7UyhP8BahMas5ZGsycsLYpy9ZtH2z6h4B97JSWOMjqZ00yL98tAUSyv42YIeJZNeEic/L6XgTgW/QNhcRRWQ+H23il8SYmyIpg4n9RSbKaNPykL9Cn6lcjUrQCEDjeUUsfEZFc/iPZwcKW0iIYT3por1eb7luopAaA1U0XUdZI4ykmdbhqztGbhfJfQstDoPZvwzF+7nJdzPY42CX68cK/OtNpTQwy48h1pJmg+o+CAucKUoaWkGs7HxhKfI/gU3K4VmLKLbsReYy5kP4TcV/JaK38aHCXt/oNUI6xJa0oxaqoWMzLveeCSom1pEM7le7PGU1pPqWiQFHyGszwkPGH0xLZXar48eMNLxSL90XOKEj4oTXsgRVP5O/x/AflGQ3qJginDbgkPfhUsStU9hRurvy4RtN2gwy5RHqccfV/EJKcZ1Q6HefYH+Bl7yUyqu4NPShqV4ntXS0LAk/u+q+Aw+y7VYTxjhccLA4vO+3HlE9n5Ftvg97sDKnleewudVfAFfZH6d0CdGdGmq1xbwcB7BKvgyYXsFBYPWMnmaiRJ/IJv8IZN+3sJDujjsS/gjFa9KV+TKesYfWYLX8CcK/lTF16RnWFogxLVci0Rk1T9T8Q1ZtZ7jNDoW1yOy3DdV/AX+kpfLDE6watyxlXVjGb1754RYt7/GtxR8W8V38DcE3wLl2VjTSETDh+cStrjCCQBi6d+p+Hv8g9XlRnpjfAZwz1fghlfwOfyfVPwz/kWmh8N6gvcJeRbB8fmKjKbj1ga+fdFseFnt1L+p+Hf8B4fGKB9KNInPTZ4KYq1HJab+S8V/S/fqshrdfoltBf9LuDmfXobS4XEmrnEjyy2v4XUVV6XIKtFU/0TCPCtjexRc59PQfEkYKsDYhVmWJlKphmr5uFDBZxn2kBrDcMY4geX01lE5VnJyXQo5mWiqoK1CqmsgheoValDJRUtuYJ4/ZbBeLBHQJ3UOjWVH+nv3n+gbDAb9oVD/fm7C56WnQtEuFzloqQonLSO0VS3F/iSH1bLScpVW0ErCkljOGsLkYgruYmi/iOmpmVYrtEalteSuTEolC3B2zlXS7Mjg/KgURlmVFXUFiG7mZKVbCEergGmercok3Fy6cQ9K61V6A22QznTU7kwJG8rmaUGWPoEnFdrM3XRuIjNGOJ1M8gq+/jN6OC1C/WeEZCS1aBNtUWkr3cqEO6abfVparinWFJxgc0dyhVrL9sQZIzP3Nxli8kcGDDPTY8ztxWa1qdRunYB1YQIXbSOfQttVuo1uJxxYqL9bSkb88VFDrlusMetG45CLdtCdCu3kwyftyt7rWHYFjDhX9JWeQ/nGyqCUWNqjUid1MfGIdVHJisbigwztFfV7bnR3kOVrX5m2blnIH+wfvC90IugPBPxD3D74uSyKP00tbh6Va8laYOXj1g1JVTemrUcJjj4joouy0bg+kJbyFco0J46YdY+1lJuV8CnW3x52zTkopdChgm5ROopkMp0w9ZwXOSSHuBhqkgxy9C46n3WX6R9Lj/U9gmvmWMS4vqV8ZSyzVE/xcbDcdgsvm6LOt3+4SlRBJd3Fq1RJHvOHwvzBxkr3WGZ+44d1Bv1Rq7uYIy7HuB6PpIqYUjqy4lsEwluLplRtTxn3V4tEEcuIPx7oDnWWXkz1VHWP3R0KFWmTvZzLvOFcj2kTIxGtRVBpua0o0xZSsBZcy8tTs0VQjbZSmfxv2W6dOhfu7B9p/ImeriEjnQzrB6LCkk15v8jaJhjyELOZKb/MSWQa3lRjHT3koofphEKPqKTRCLfWOddG45PGKd0XsIyXjUa1sNjDvddE/rcv5h/BbaHMBge1eIQJsyVgGKfSia4bMm2BYOhsQl/cy8yWN5ZtLX3bp8ViQ1E+OjdRJHe1V+F+9ijjN8rnZxpT6Rjd30RRwiNVd2+LdHMTnZrn1lrUmRB14irdRzwxQbinqt+wVZsIqj8e15PWhYzOtZd5y1t9GshVhH2v2Fx2C4UeJWypKpQUOltQ98tN5f0yk7Ed9ajhI2stbqK76I3cD/fytxrahxXyK2HIn8O4lz9d/M9JfTxjPz95WUrkXN6XQN62S1A+yt+I+vlzGa8GbIEDW9GAW3n4AN6OWpGjHTzq5Lcf8b4I5TKWHn8JjctXPj6NpimsvoKlM7ipBgFv2xQ2TGHrNLxT2H4FO2ewmxBsn0E34Wms5Yd9hCs4MODtmMbBSxi4MPudyzjCq4WCInxfifBAhy28s8MWvr/T0e52TGFYPh5+ASPTGJ/CqWegOC7AUTsNYwZmLY5dmH2l/aIFihh3E+r4sw3r0I4j6MAwtuFt8OHD2E5385sh1F3HDgUbFey9inXXsV5Bmp9neZ5TQb31RgYU3I8a6/FdswJt8bvazDt6HUvoIE9wMLp+usdSJMBIBvFOG9MV/K6Bx98nmLZdxjmG4ceyoL7pCs7N4MdrMYW3WNA8PmAD1elos5DpdLqdNjaaPFngvKuzztvurpvBz9XwtycYzk7F21E4UO9WpvCLT8Pjrrd+bnA73HUy9stX8JSM8c/0NJ7Owvis25HDcSeW8ucONOJOrOWf63hkI3ZxuOzmoNyDAXTiBLqQQDfejL04jx68F3dZGG9E7SxPq7Mg22nhlPm7F/geIld5i2LEBjha38GI1ViIPcwxWM/jr13GeYbi17JgvfcKzgdteG4A0+Z8mMToy3iOp74va+jXxBFuB0fp+2tZzpavE/Qs+U3yZMsrHW7F7RTUfiMr/vUL6Cmzqzd/V3aFtUkdb3JRnPuxrPRXOy6CcAueZJHnbbC3cS4DfViF/fzmAOfm3TiGg9Dh53kDPPMQnkUAMwjiVQxaIHdCmeX4ngP5fB7IV9F6Hc0KPsTfvgvPPgXPX5f/R/I8f3+dEyGD+SBzxrN4TwZzfItZQTI/dRmXGKyXgu2cntMv4PIH7YS7hE+2e6fxO5fwOX7z+4VZe3s2a7/EWfsiviI5+9UZ/HENjvHXr8vXP5/CX83gb2sEhC+0tb+MfwQb9K81yMverVaiDLHzQ7gZ92EzjqKXoTjMCTeC4wzIME7jIQuA2+GYxRrJw6csuy+B+ENyNW+IM/gSXcMqK9t32YYfZsM/g8/aVNlnU2UjW/WfZFHS8osBEi/B4tj/sZXL8OYIj4Q5OSKWEnWggMIzQPfSETvfnYyjIvmeZTwOle8KSM72i9ng5aHvcfQ43A4bwPXyZCF4rdPZ4XZO4/vZiPmmRFLHZXIcf4HqXiLVzgZqvEKOGWriEHbYy+WC0TMXjNeYKSQHpmgVkwJzxst0EzBF6y7MvpqHvNcqICcZ+VNYiRijP8EBGGe8DTY3zm8SeJyxfw5Jy/ANcF7DSkb5OhozYXcVLdfRqlCz9bytJMWHGGUPWjMgYVz+I5R4vG2KNjKzXwyylQOvoLl9ilo+TZ5nsMTbnqkd0+TNOINDnTbZ+q62gvVR1vcMx8xZ5v1z2ITHLN1U1BxUaNM1uPmzRI9Qk0t6DNv7Hn4nejR523jnjmm6IwN7rlzWWXufZilulGypbltqTfvn0Ox9kXaLcHeBcEZNlxVaD7C6D1qq1YJWMwLHrQnD9IBlSQ09yGNh0mncejpJMTLotFXNajl+k2RiLW2jZkqjgSbpDJ2D+/8AUEsDBBQAAAgIAAAAQQBSbESsoQIAAKsEAAAyAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvUmVqb2lucyRTZXJpZXMuY2xhc3OdVF1P01AYfg4t61rKmLIhAXV823W4Kn7LMCpq3AIjCjF6pWU7YnFrsd2If8B/4JUXXhiT3XihUYRo4qUX/iZjfM+hQuKV2OT0Pec97/s871f749eXbwAuYE5DF8NknW86tY017jsbYbDpRV7gO7XAj9pNHkbOXb4eeH5kQEW3hoQJDUmG9Lq76ToN119zllbXea3FkCh5vte6wqBY+Xs6DPRoME30IsUw/U8cE8s89HjE0F0L2j5BsrLASZs4hMOkfeyFkdBWhDZjIiu0asONWt2QT9f9eAPlz6Zk4BiOa8iZGMEoQ2o/8EW39YSibXo+YVuVSr4ibMdNTAhDpek+N4hnysQJWAyajOka8atWJV8WV7YoRoEyt8rkLXM+aaIIh2yqS9WbDMWFgyQ+S37zQZ0z9C14Pq+2m6s8XHFXG6TpXW65taeL7kZ81gmk5fltXmc4TQEdlCgZhAuBv8ZDhofWwZz/g6xUa8TDYSwH7bDGb3kiCTO2LIqmkFmVR63bgeixWfZ9Hs5TbyMxEIldKJyCmEPQGhR1pl1aDJiUNCNSZqUU/afmgJEPMAcFCZJZexuKPbwF3R7ZQp89oG6h/wNdUBHpPSDdRgl+DDrGCXgCGUySjkYghnqGpLS6YX+CnngDPYOBDgYzGCRFP60+7okrtf6ieT0ndDyDoVGy2sHRHYy9fA1N6UATNu/EzEpmgySQJz4bM7TrgZpaUX9iWJ1ndDyDszH9ImWlkLTs3GdMvkL6K4wHai63jXwHWXGQ5I9EIEL5fo8iAYFUlPD04WfvaMQKnMP5GLpEeYviHil8R6YwQvC2eL2FVuhAtf9GmtlDuiqQkvRDScZIU6QWT0rEo+g6xfER0/t13gUYpkQuStBLuCwlw6ysBZOrhKHfUEsDBBQAAAgIAAAAQQDUd/N/FgcAABwPAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvUmVqb2lucy5jbGFzc7VX+3NbRxX+VpJ1ZXnd2G4TVykkN8FNJNmNkgZKsIITR9ixVFlKLNdJE4pZS2v7xlf3qrpXTlMeBQaYFmih5dUApW9CX5CUOKnDDMNPZYbpXwD8JQyvs1eyI9tqcOigGe3j7Dlnzznf2bN7//yvG38A8Gksh+GDX0OAow1Bhq5zYlEkTGHNJfIz52TRZQgeNizDHWLwR2NTGkIM3R5TzTXMxJhw5sdFJQwN/nZ0gGvo5LgDWxjuLcnFRLEyJ61EpWovGo5hW4mibTm1sqw6iQl5zjYsh0Ery/IMURi2ZG8qJqXJdnSjR8OdHHdhK8PAphT2FWTVkKQtkMvnRhj2ZW9HLKmc6OW4W22ombY1Jx1X0bZz3IOPMbSbwnFHKnZxnuHO7M1opS1XzslqMowd2KlB59iF3SuhauZgCBmWOyXMmvRCmu5AH+7VsIdjL6IMnWtiQOFfkBcKknDojsaa4kOkZAfi6NcwwHEf9q2R9ASC8tGaMCkSW6PZ9bAmY2fCFN39HAdwP3lF8XANqyZLDAeimdjtx+yTHJ9SMQuVZEVUXVnqUfnFcQifIUtEsSgrZNLp6OY0J9d5mml2fbZmFV0ldsxINQSTKohJjsP4LME2a1dHhAJod/S/iMWmVAyPcBzFMEWhKl1hWMOmyRBpFk3Zpik9YYqb2irF8TkFb8AxHpdKRUo1xznGkFYAu7IqXJuw3rYGtHSDTuY+iKyGcY4c8gw9G1nIjXnh5ORjrpclZ5TESY4JFGhXyyPftaK7GVcND605xQW3alhzyuZTHKfxMENHpeamZ4dnHGmRkkMtcqNFtmwkqfQ5y/F5PEIO29WsOipk9fQmEV7JndvNNbXtNMcXIShCRbtmucPkRYByNh1GESUNkmMWc2uCmq8o7ATB2ibLFffCelxW1r2KY3CcwwKxetoZWFpRyxwWbNpJnX8iZhTxUY6qIrbNGlXH7QGDy1HDIkNvWSxISrOicE8Z7rxKOFdYLh3G3mg6k2mOZx2hpLL+MY4LeJzBZ88yRFud2lZGq9T7MsdXVA0IqYMsvLoamsznp8eHcwR558r+Xtnx08n0EzGbzx0fKUxOnxh+qDDSBu/nO00JkhrOjteplGydhbH8xKTiU+QGGw5Tko2cyKfGCtP50emJkUw+nVN6fXSKCsacJdxalerbybUV/fBGt28P/aEkIZCyS1JdFoYlczV1dUyKGVMVU0dSuye6rna0KNKZ2JRyzBXFBbKqIT64TrCFsUMfqixINWdOFd2QXDRK0ipKhXSmJV4M/a1XWu7IwE1RnimJPnKvbz9DYb2DmY8aVeVAuGDXqkU5aqhQ8AbDPqWYEiJHl+D4yi3ddcy2Xcetisq4dOftkrMliBfC+CVe1PASx8t4hQrvTYsMa9FekIms5wNJiFlRpPpGZ7Cj3Dz7oDndG0L1DcaEVTKl05e17YVaJdnC2w8RnLxQkf/bYn3LW8vGNq6mhGkWqPgnu/Aaw97NldapLRp+FaYr9BLHT/DTLrzBkIp+dEwJlrfCeBvvaPiNqkq/ZejbYHFdd71Qja5A8fz/H4oG+9lbXzXrwxrCFQYh9PqLUTflrKuTRbptSV15L0u6cIlMJVpnumuUpaMbli70qn1eP091mCZMdwZ0s87h6DOSDq7U3XlJjE6lfsnTAUhblqymiM1RT8lgPagaluhZu6nQaLjOsOPWrKS3zoz9hL6Pqmc7tuOrWKB75AlVS/E1eod+Hfbq/Bu0/s0169vxrab1b9P8yab1p9Cj3uI0/443/y796ZXmje9u9PSqpT5If/oAIM7ved8FfhoBvfHrYPHfQ3v4OtqXEI6/i64lbLtCSwxPU3sH/F4bwAO0zSCNn8H3SSkpYUdJYTtR/jrwPnbEryLyPnoHruHjakhdqe1laIFLCPgfaIsPLCGyte0iYv20Gl7GJxiWEfPhIplAlG27riFBG3vjJRxUTPH+XTdoV+Ib9GFVqn8ZQz6cqs+PeXP6BngJgStEOvgntJMHl9ChJkrnYJAYRqn2axFtGRlGG+pqdILhj5gcDCk9kVAkuIwpP05d+vff4pFgw54zjUD4vEDcD07tEeyml+ReDGMIx5BBit5rI3Svj8FBmtDJ4AV6xn2ALP6CcfyAJO5BaOdR9g8cYAf5cQ3d/0Q7tRoe/Dv2NEB7ltrnVqG5jygKms44U4FoDchJCv0EWVSgMb1TG6KqV6Lh1ei8vSoX9Fam6P9D/KgOIB5RH3XUH1Ie77yGLwRfgfYeZi6r+VXM1zuz3lXkzsZc3iBv8R7OX16NTtjL7jPowlnPa8quroZ3P+7yqarXMPGIl4TA9v5IYBlf8uFn6I5H2hRcuhfyg1fWKR1FBMdXlEYoEZ/3GC6SJGhGn034OY16iPYLYnkVr+PXeJPol/Fug95Np+93dHKu4hqZHfkPUEsDBBQAAAgIAAAAQQDZtkp50AAAAPkAAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0Fib3J0ZWQuY2xhc3M79W/XPgYGBnMGXi4GJgZmdgYWHgZWBjZGBqmsxLJE/ZzEvHT9oNK8kszcVNeK5NSCksz8PEYGNpvMvMwSO0YGUQ0fhLrgkqLMvHRrzTB2Bg5GBuWU1DL95IL01Dz9gqL8ssxioE79rPzSorzEHH3HpPyiktQURgYW5/yUVEYGfp/MvFS/0tyk1KKQxKQcoAhXMFBpcqpbJojDA1WvB7KMwZCBHehWEGAEQqBrgSQnkKcEFAWJs2lpb2dg3AiW5wKSXBBRoEp2oAg3kM3EwAMAUEsDBBQAAAgIAAAAQQBCNZ5OkQMAAE0GAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0FwcGxpZWQuY2xhc3ONVFtz21QQ/o5lW46jpk5pQtI6vaVOfCkVpZACDiFuaClFSQBlyjg8KfapUSpLRpLD9KfQH0BfeKAzNb0NPJKZ/qgOu8dqc+MhDz5ndbz77fft7jmv37z8B8ANbOSRgqYjbSCDrEBh29lxTM/xO+b61rZsxQLZRdd34yUBrVy5pyMnMK6c+rHrmRuhlLaM89ChjWAUho4TBsZwUmC2LXfMVq8jfbMXBjtu5Aa+uR30Q9/xzEav57myLaB3Hd/psHXS2oMlyHqe4BTmKQPv4bRAJmoFPSlwytojaceh63fq7DZp4H12y7V+lq0HUb/Lh9MGzuAsxQa/+pxEbPLpjIFz7Jpy26O4gIs6LhmYxWWBEwc4kHin3W54nsB0eR+9lcDzqDYkqF5RgHMG5lEm90hKv0FxhX0crYAYcp6qgRoXOdPypBPyyQcGrsKkKrjRrW4vfqiKvMnKrxn4CNcJ8b4rvXZEqsuVfQwsN4oJ8xMs6Lhh4FN8JjB28G+Klb/0HY9iJ8rW4b7WOU0dizq+MLCEL992VbncDAJi6BOvHcfry/X7ApPlzYp1xIOa1MBNHSsGvsKtt+OjKDTC0HkYcQWjIZtS+af/YXFYk8CI7XZ8J+6H1OrZgzOxeLTzSxSRXgnakgfI9eVav7slww1ny6OTNA0M1XSeSneMYSQkPZQkK+JQ0nuP5sGOndaDVaeXIGbdyHa6ZKyWjwV5LKfKpsDckfYuHq0Wi83bFN2St12mYyQQV9kV12huUnStsxB8Y8gSfCXUTrdA7eeSb7qitN4mO4WvyaLxTSIzar1DX1egkQUUqs8gqq+gN59hZID8E4XwDa15lW8EaconcBffJpExnfM/y68wSkEFq1Z9ivEBxnmfGGCC96kBpngvDlCsPUWezPwLnE/hRz4tDVCq/fku0yXkaJ2idRoFUjNFei6gSKxnsECqlnCePC2sJgzWEgYzVUHpqhrlYqt49hGMYaKKwBMln+EnSTZwmdYSiZqj4swr8DU6pSIUCZUuaoJ9l3auyzyL2cVF1vIIZ4awVwR+wxgL2IWefoy09se7LFkVVlOoGaRKy/RaYR3fJbh3Es6z1X+h13ap7rXfFcZp7TF9/IUPa/R7gY9TOIxpKkx6x3M5zaKHjR8PWoeVSCuXhUL2b6SaGnfCbqaZu93MMPfn+NxuZrkTdlNnFXYzxwLs51je68Aw0fVkZr6nrx+UZf8HUEsDBBQAAAgIAAAAQQBYQ8dTmhMAACEsAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0pvdXJuYWwuY2xhc3O1Wgl8VNX1/s4seZPJA+KwyIDCgAFCFoKoqCAostRAFkoQC2rrY/KSDJnMxJkJSPe6Vm2t1VaFbtpaU1vbgsIQoK3Wqrh3sXS12s1Wu++LVfl/582byb7I7/dXyLvv3nPPPet3zn3hyTcOfQPAmZ5xQXjgNeAz4UeRoHSbtd2qiVuJ1prGrdvsaEZQdE4sEcssF3jL528yEBBEmu3tNdHOVjtR05lKbo+lY8lEzbZkVyphxWvqktH2IAx4i1EC08A4E+MxQXDKSJvW5p4CX5zbBbPrRjtiqYETBCc44nZlYvGajSnbrrc6gyjNHT3JxGRMEQTS1IK704IJdb3kJCWLqZSrdy6aTES7Uik7kalZmexKZFYldyTqrEy0LYgTMU0tNJ0SltfO36QHnGxiBmbSPtF4Mm03C+bUjYEVD50lmDmUeumMlbFrahPN9hVBRHJalJmYg7kCf0ynBbOGNEyfnUt1V7mJ+aigx+LJ1uH29BqzdWkJqlBtYIGJGiwcRro+9ILiWHpVV8raGredsNgSYjAtMnEaTqc9rGjU7mTgNJaPeLDr86XzRxOvbINtNdspR8rFJs7EWfRCinOCypGP6LNZfWZgiYmlOIcy0x2C0TZH28tWxq1YB33G8J87NuIglsEbpBNWmDhfU8ofzU2XYJWJ1TpjpOyWlJ1u0zR5i4kL1OZFsXSDfUWmmLvXmliHOpK1JePNsQTNLVsMNPSL9gusdJsT7fV6mIG3mtiAJtql2bFLqHx+n2Csi6UztN6FYPpeZOJt2CwY33+ZeRLL2Ckrk0wJpvTbXevOk8PFuMTApSberhKHBpOozJajh9JeZsLCVsqU4IRgUp5rH3ShZZv7gU5TJkWNQxC0mGhFm+DEDqvdXsl0sjIXxTJtHDHaExmm89zyuoEbl84fPFWCbWg3EDfRATp9XD8MYCh0dlG4s8oHyzZ4ZggF1K+dJi5HSiO/s9NOOOYfgDQKnJl+im5s0wgOEX23m9gBprY31UXxzhlb0tT2FWVDVyKhuUhh0nin4tS7aLfyoSjmb1Ka95h4L97HNE7bmVWW3ZFMKK5tyS1+wMSVTtzSzqmMBtfVJq7RGa/Vahu4bhQsX7E1mcrYzQFcTyRZkUhm2uxUhLpFGBqRDJ2ZiHAqokC/IIhrcaMK/CHB5KHc6WTtTSY+gpsFnpjadjBVELfgVgMfM/Fx3EZGvbZfmYzHC/BvpkkctzPJhOP4M96MywueVH/fYWKX2iPQZiWaG7fbqSA+gU8a+JSJT+MzrF7DY3RTwupMtyW1rMb5rom3amiP98X0oSGyP+pHcJeJz+Jz5Jy27cQKcpa1Ku3nTdzj+LPFTkTtAL6gYKObajQzvmjiS2o0T7KlmFp82cRX8NWc8zP2yPWmSX8u1VK118T9eIABQhcLykZSKLdp/hYtU/tNZFXgoNrRdi1Zih4NiFQIXhzSknJYsGaslaTXVy1dCcfvNefHFDK6OlgDlPnXTXwDDxKoWpKp1VaUADO7fJRtGoQRfNPEw9pPFKWjyU47rbZ7xMSjeExQwmqfsWKJ9Dp754A4zkfRFqV/3MQTeJJmarUzA+BreIAx8DRbi1H8X9akQhXjKdykB31bnfodFozygeGrq98z8ZwioUkxGlOr7BarK57RStJj4AejJXdnZzxmE7d8+JE658eC1rE5Z3DaDsTIUdygon9dfzxv4mdagIxYenVHZ2angRcJd33rWaLdbi5UyBfgDTGgfqni/kqwcBA2j3puFV5ShP+NYMnAzWNvPzQVXzbxCn7H7Oq0Uml7QNXpZ5Xhalqh6kTxBxN/xJ/UDBoBjS251rRWl/5i4q/4m+J719a0w0SLem3tENVRyf9h4p/4l0KSnWjNtDktncPnP8rnvxrSQ20NYLwSvWbidc2CIvvyLiue1oJxzCT4CEVLbk3bqe3UdHn52iFUHWP7NX9TAHNCxDCfKX5RKGOhjTPVZpYP6bw17kBDRgKmFEuQzX802cFSb9e2rKBQCSbgymELwDDshnBECIaYKtU4wWnDJ/TA4Oon4QRTSoWXGcOVULB6jJL1YTSEbAGZyCbcciswLdyasjoiO1LJjM0KHEtHUnY0mWpeEGmwOuyIFUnYOyKZZGcsGoklIgWH0FELcoQbdS0gk+nbGjpeTjRlqoRZBvPwJ5jeV/CVbVaqiUGhZYcIaAhvT1N7XU5t2XjUbLBbutJWPCjTcGOxzJCZhkRMmSWzBTOGR721ae1ZiupXrF+/eoOguo7calqsNBvRKzriNdusaDspapqtjLWV+eGapF4bNNYBKZM5hsw1ZZ6U8xLxJvZSW+3b9LIpWDZkAzoKN5W8Idls0z28oRWxDHVYmaBUSbUhC0ypUYnmjZEHU77TyrTp7lNNWaQ57LfStYlMiNf007WB/m9AFnNyuxXvspXsLFPOVuwMxNI5tQKylOvajDk+XWbKcjmXJdlp/tLacQ/TmW1RdrzjPCHlas+VpqyS1ayFGZpmY3KTHihYWz6MORhPtnNld0zRN2jiVjo9ZB2UtwgWjcBNjbI+lYzaae3zVl+hl1AGDO/uUmvKWm2BiqP5uzhBXepMqXcvaLzAB6VR1hvyVlM2SFP+ruUIQHvarep6wzGjIu2U/oDoUjjZfCFrr2wSbB5Te3lcLSiz5G2mbJYt9H/GuVuN1ksUwL5ELlGXXSpYN8baM4ZugHyPyjtMuUws5yLbRDwR1I/cF+T3jolIvzAUS5QRLc3HUzbdqRCC+JEaodWUNonR9TtSMQXcsmE59rnCFVPLdlPiehXxO11gQAhC/i7WOJa9iHSacrkmD02w0bY6ApLWdnGHbXc6y12mbNcbrb+TVS2hM1eYslMV8jMitfeNyLtMebey8LOTrm1Wu77XlPfJ++lpHsiSN6987C650pSr9JpnpOy4bTHEcRTP++H8533ZHSBYLDfIjYZ8yJQPy02Ck4f8irUx1mFfmIgx1sz62rq62qbVKxsbVjFRZg791StPv1Tz72ZTPiq3KDjtsJTFKfluYNhdhBe66WOmfFwz1JeJRdsNuZ0loX/SpVJdnbxr9kn2tOwyZbd8ghd9l2nupj3w+0NuVm/M8ilTPu2gQyzPkW5rumj16vVUb1z+g4OLaL66xpXrqEltw6rVbyPdmsYN9Ss2siTWemlL9jzFTbHWhJXpSpG4vX8MnTNakA1FMBZnL+f/w967+n7om09g8q10KscEtsl2Q1fHVju1Mfchz8ikdtY5n1/H8ZYWbadA7sp4pxpcYPPHVttS83Qlch9q/VZzh3p03oh3PvfSS6/yFCdzapt1lLuaazwMm76F/BNcMjrV8RtQcOmoGHD83NXuZ5WPMRr6gnhua/mQ3fMQX0sMOUjPDqimnIlbHVubrbLcl9kydgSdI1enN6Pd2PBokBBn9JlxPpuVnS5YPOh+NQYbqYXGu6wcPC87TXDx6Ih+vPryuBPc4/IfgMoWDTF3Km+l7lz//ClbaMijgmn9vs9lCH0FHGMD1sRjo/aamOaf6V6iF+gOQen5yWSG9zqrs97OtCWb0xOK5MmgPCVPG/KMKc/KtwWze5nHEtuT7XZNnSMKd1gtVjSTTLGYlHT0fXu6r8ncTbkDLqBKcTtdVpdMtneN4pR+Gzfu7LSPbzF35Mh75w9eXWnF400MgaWlcmCCId/TKvIcb/58K5KjQfmB/NCQH2kf8WMC5qDtOXVyX5vX5O1yx/+/XVzyi0fu4gbqGJCf6qVde3cpRRH1fUH1fdGUb2F6qfzCgeWxNJibuPVXuvXXpnxTYqUS48RvdeJlUx6Uh0rld73fPo4jYWj7Pyi3P5rydflGqfx5gGQjpHYpnuTuv+nuv5vyNXmglH+Q4Ny/de4/phySw6XyquDtxy3fmKgC8ppguXNL5m3aoR58l67Sq3PuSheRBZEL07rKMeFAmQbkDYGXd7wJhoetaIlHTHlYHmKC1ybYADpobacNj2/U3zblPyzR//mB3/lYwqfzLdDwFAvmjCluDU9Jv8ZqKFKekyPGqSiBR9tGhOUzuJktz51880gKU+Wu3ne8imny2T7rHr5/Tu4uvH8eIf0lJcch/QWx85yMKVy/x1nv5vsMzHR4zcFc55nF5/icBiopXyDlvXxrhc+R58yKA5CKwzA2H0DxfgQ5LOUwtB8TOTxxs+8AwvtxEscRTs/ej1MqKvdj3l6na/sif86AwZ+zyW46xTmJx5zMY2dQ4VOwGGU8tAYL3UNn803UCBX7MO8gKgX3FfgUOSvzMEt/2efSV1FEnS1V+opD5ImDOMOD3tODjhKVPLkKs+RL+ZNkAryUCLiHO4P7cPYRTNXRYSyjFufux9kVWZzXDYOPlbqQxZrd8Hvvc8l9+1GrFO7rPtTuwrgC3SR32utSee87jHrybazLkaw/CLa29VUHwcZtF2Zw8A7BQ4g2VFYfgk3xDiLmxUXdx16sqMwi6bvPcZ3qs9xx6ULqdSqmYhEdebpjxxqciSU4i+tn40KOLsNSNOMctHAmgXPxGZyHu7FClNNEGDO9JXNKX8ckA9sMXPwqWYh8mQ7KmXUZTaNtd/gw0psrph9CF3AAO+urfFm8uyqL9/faN+RYcQ2lasIkbKRMF9LOHy94aJXr0RMLdvbtzRsui6v2FhTLMdrMLNhCZhczYi9xhPVCSujzewocV+sUnyf1t/9ujDuMazeHPngANzzYy3a8o8hlZG5Rva15ltMp5FcKLBsYJBomJyg7KTjfV7eXJwVgUqBrXX5ToPc7m7OtnN/GlTaUot3ha8DTaJCSvM4v8D7TFXd6RU7WDzsOduXuwUfp3oHRmmCOJCngV2WPy+QK1yFLKNjtldx8Sha766v24U4d8/GxXZjMtbsrQt1VPbiXTJVSFyv34b4s9vRGUC4fM+TYhXHYzozcgQhPqMBOLMC7HE0CkNewwOC8R38l50pxKfeoKgvJd1/+4N10qEIC3ycewAEm4UEQUL5W4RLsx76BTn4/LfYBZv4tjNpb8x4ppcJ7aczcUfWuR8pzXB6qPIhvqSjh3vcjHmbMU/vwDB1VuadwRA4mbs87ZO55BqJkfb88QIJ7ndzxO6ynak6q1JU9ePYgvuslu20H8P09AxDnEy5w7mMUPiGXugIuoszqkWkDOVS5kh0dyOdOStEmMVeKZlpCbZGH04aqCs39HyqA/cSD6oP4qUKDkyx3V1S7UZJTcRo5Ap+nl+5hPN5LL32R1vwSYf++Xu9FmNqu5Pup7+VIuSdf5kq+4DBe4Mk/r6+sOoRfuOdWOefuJrYTUKvyiPprLwb68Ks8ZQ8z/n5U44HeU6t7T83yVPaHrr3+SqsH+LyuOuzrwW+X+Ku91aU1Wfw+iz8vKaoOF2Xxd99lWfx7iREuCr2axf80opklM8NG2P8QlmXxRjfWhYsmisdZnFER9h/RnHfKTjcCShVh+enGHPVJuOiQUM2DYjhuUS6HiCScGE9k7VUnlw5ZCneAdbKHJeggIfMQHUQ4wdcc1U6H/w0sZzQxlvhni4GSY7SCwacvN1VY02cJE8c/ixxfwe/ccjOPJlen3TVRQvUVj7FWTJRJWZmyG+Zhmba56oCc9GDlEZbfPffLyZVZOaWheqLMzwqHCxf7Jvt8dyOkhJN9h+Q0gjHJOXknSkl2hkN2Zl9W5L4kK+fsQiC0rJvODHW7b5Fu+ENHl/h5Sm7neWF/Vs7f01DYylidhduYQGtcAy0hhoIm9OGbRNCHufoII+1RnIHHWGOOYC0eZ5V5Ap14kojyFK7D07gdz+AOPOsYrwrB1xCiaQL+11FuSJWEAuPHrTCk5xhO0H8jF3UtJwbPnKXfjt2YOdWtHQrLJ2XlAqcpkHXSp7zn4P05+vD7BJWjpUFtW93tJ3OzrvorhsjGwyRl1+uSRtw+IuDW6aGo2WG71JdzVhnPrqisOgKDLdUkOsvXIw00aVWPbOyRi3IFvDfMcnz2OhY5FZ5jhHqvU3w1dDRodHhM/5Fd72xhGC316HWhUFJ9ThGaGfYRM7JycY+8nRlbRfyQrSzavoFn56pKN0P9C3m0nUGOvJG4HFe4YHSyq34OjMR2QcE5pWVgzb+SAX4V8edmVpCPkt3DeQHl5zyhmBQ9Yd8+2aYVv3KidDBrF/udmR5J7sIJnEtxbjcMHxHcu7hoctEuzFR8n+zfhWB1j2Q4X+3syMqOblZQrrmv79yFEmdIEiFk6DBsOMDg2xv2ZeU9SwJh4wimhQPK1lSWuXOy8oFuBMNc3S/bqqrDgaxcvctxoj8cGGi5RazxwNXU5hpqfS3r43U4DR9EI65HDDewct6I9+JDBMwP4y7cRAj5iGPhFzCh+DXG8nlyjBYyHEiI5r15VBjWhIhjWqEGLzEWiN3R4BStXK9hghMX01E8iDL3VFZHldWwBB598RcdY7UfiSYXgDI8TSEcj9Lb3yo0izczGDUbqjVLp18zSa6JTZLrOu6X67Pykd0YX5GVW7uPvVTffewXNHx9j9yRlU/u5ZYTyWIGjeo8ZZomFObIba7p5zohdAFX13K9npTr2OzWk+atvLc0cn09oWWDY+5xFOFSQx7xnm/IbcxNeczx4BF53Km0JfIE574j3+Xf71Pqnzjvz8vP+FdHP5dfykvu6Dfyijv6vfzJGf1F/ir/cEb/lH/Jfx0O/3N+vu5SHpNXPB5HfJ/HiyqPv0j/uaHhKUKYeBihbcOegCfoMRH+P1BLAwQUAAAICAAAAEEA384RbjsSAADTKwAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9LYWZrYUxvZy5jbGFzc+1ad3gc1bX/ndVq72o1LqyrjMGLMba6LFNsJFNkW4CMJBcJGRkMjHZH0lirmWVn1rYMhA4J1aHbEEIXBEPAgIpFMBACgZBCSAgJ6aT35LU8nh/OubNFu9KqmPe9770/ou/bKXfuPfeU32kzeuvj/S8BWE5/88GFHAG3glx4CNO3qtvUirBqdFSsa9uqBW2CZ6Vu6PaphJzCohYBL2GxGe2oUCNqsFOr6FLbu9SKoNndbRoVzWZED65Xo7Zu66bhg4BP0s0nzC6sH6bcZEd1o6O6rqglD1MwVWCaguk4grAopG2rCEY6NKMiEjW36RZTqdhqxqKGGq44W+5Ub3YQ8iLJLQiF9ZNjplpgBmGmw0TM1sMV66NmROOHmuWDHznyMFvBHMxliSMxuyYcJvgTXDsLGtRIdVGLF/MIc9Vw2NxersZsszwY1VRbK7flbpYX8wm57WrY0rw4mnCEM8Vsb7c0uzyq8dGLAMFtmAZPWMgT2jU72Fnere4o367qdnk3k1jEqq5cutSLxWwP+SRihsO8OmhGQ/y4kHfgx3JCMZNSg108WMprmCkvygm+NlXStPSdvMdSFmfZScsqTzjBi2UskWaobWGtXA9p3RHT1owgzzmBcJzcRzfK28N6R6dk9eKYZtlWOauoPGgaBiOBlejFSQSqzMcKnCxQpaAaKwlTMnREcJntRJXpBo9DqfqfI+kjRSOwJcA+VjEazWFdM2yLUW1YsW4tGveD1Yk7gdMJK8ZyAUuL6mpY36lK4yXcbo2WHNWiPpwmkX8KVks3XUO4Mh3wwx5SPaaTZe6QTvsTrYlHhDMUnImzCN6kzITSLNRGKiapk+p8rMXZAvUSnw0Z+GzSOKAdmwWa6cbgSUxiHdYLbFCwEU2E4snvzv6mWpbewbGpIF2bq9mJ417EUkry5yhokbSnWZrW1Wyu0jp0w2ADCZw7Hg44MIZiwSQO1ifuBDYTTjocHDSloaBVomATtkgUXEC47H+GgqbDxkDTSARcpEBFGyMgKe24CEipJKmNah9C0ATaFXSgk6PesDjrInJHlYN7LkdAu0empnTjJ59X52ErugTCCrrBtizPlposm0O/xIvNCrUWbXRCtJN3mLwdP/tHJz4fSxhRcDEkWLQdOgdaQnW2TJYQUA1160ZFjTxWjyZXtFnyaiuIYRurLKpFwnpQZZIz0ubWGbbW4WhmB3oEdiq4BJcSpg7PaFBtVlUO78HMF9bVFdX58ClcLnCFgitxFeeqUdR4N92wW9RwTHPKgzop2TUKrsV1LFk8MxJWfmLJuEKQFD8tcfkZQslYuBytEmfdjQpukkVNLlusTZOYuEWGhFu5apggBKRQIPBZwpLhB+zuwVg0yrxX1O7QgjE5rXZHUHPmC9w+TnHk+GtqruTvTgV3OfwFw6bF/N2D3QJ7FNyL+9h4wwymFrG+OzR7tRqzWK1zkrh15jR3Rs3tMrUzy/cTThyLCy0aNaNWRU3M7jSjCf9LE+ABwvIJlq43GV49LboZzlzsw0N4WOARBY/isQz+U7xxbcL8N2iWpXbwzcwMCRKmy8fjeELgCwqexF7CkcO6b48ZTvzMCLVBuTthVjaDcph9Gl8UeEbBs9jH5eVkYMg+EdKsYFRv0xxPZj9qGCuOT4TrNRmENmpWLGyzBz6PFwT6FPRjgHD8J6DBOY2LPWekUe3WmMUlhdmYSQPeGTE7FtV48/0YEnhRwZfwEqfCSaxhz+6QaTPTWgkd+7BLgvYVwmkTwOYco8swtxsO0+uiqbo8BR8vvsyqD4Y11YhFZMnLIPPiKwTBdJgsV85vMH4sraObtcOFsg9v4i2Bryl4G19Pxnhb79Yq1sSiatxdPGb7GrXHks6yNsF9xoxqSeSbCr6Fd9i3bLNBD4d1y4lla314F98R+K6C9/C9jEhZbxodzvQ4ZCX61mZBshffZzdgG3JhbfUYwfJkZJYx+AMFP5QBOIcLbxlnfyy3+YkkVZfVKVbgZzJ2/Xw4O/9fVam/YLRNgNlGbbtjZx8+xK9k8P61tECW+N4kA/WH+K2C3+H3jqmNdr2DDVA1qvOayNeSe1ZLp/+jgj/hzwQlnoOSjnz2J3Xk1WlkUm78V/xN4F8UlEo3rjxsCgL/ltX7M7zGWVDrlAgZqeM/FPxdYjZHM0KymPxIwX/hoCyYTCvRGZdMujUuWusH8LGMuIe41mU/H68P5xacKx015BQTU4gUclEOuxoLyLUPF2qFaye7vqhFUC5h6eQru3iJ5YMgIQuzx9h1KE8hH+UzerbJQmRduyzpMpwoWfsImsIhbzze1sbPXprGWTlsBrsqfOSmIxjC5CfUZ4Fwlm0m5VYt+TSTZgmardAcmjtehzFKB9z0W2x2woZxCqsxNJfhz2nFTCI95NM8Tg90ZEbeHTVN0FGTMlp8ywbNVkOqrfpoPi1QKCBh64m/EmHk0kKFjqVFjkxal0TPZFG7tqjFD8LHksgShQqpiNMD62WdQ9rJiWN5e2Zo4eBKJZwQqZSrt7ELw8y09y6VK1QhZckLczpwamAfVdIyQccrdIJ8kPYuranHsrVudk9DNcxmzkDc5NBJCi2nFTy4vqa5rrZxdS3n2DFyFFUpVC1pCttsZBKWoFOyNomZwYPJmDF7OMXSaYR5dbYVCDv+FwiZmhUwTDugGtZ2bgRpJdVIrK8aUVClVdVv0hqFamXCzTPbm9jARsiSFjhTobOojs0oX1YR6gqzSTJOnB3VR8fBY1X76GyqF9SgUCOtGy/OjkVBNim2xhyY0ZHNXl1inHG/gTYKalKomc7J6BfrUktFp2o1ajtspzrYLFdsUuhcWUW5DR4WtHk8pxiDOx+10gJ52KLQBZJWTpfWI+iiTPQ46pez2hQKylm5TqjLJ43aBXVw4CZu3RZPLurK7mftuIEsZW5BWwlzh8km4LVRa49ZathHOh72w0XdChnEkX9Ot9qlsXxB1d6k251SUls1pCuenAVNWXjIUvnwJlQj80xUIYtY+aJd1cNOWXp8OtHh/iedyMaYIRGY8gBOAduSrYlj3ppoVO2p5/Tqoxhy/MihHqnNnYRNheNmseTb6Oo0OEk6GdEl1bGs0tNeTq2gSxW6jD4lZTGjtQwWwsLCCZbFE8YVCl3pdIzt4ZjVmU9XS9e4Jlmcppjww03XSaNcPyKija1nQdxgH52ZzKLRWMTWQsOFB91INwm6WaFb6NZswGiOmjGnzfOooW16kC+KJrZRggE/x53PSp5vI6wYP9GOh5Yb6Q6F7qS7WLndas961WL0zR2Dic2C7pmgIKhpM6OsAh/dTTV5HPzuVeg+GbPdm2s3rpMWuZ97ePr8cHk7IuDJN310vzTUQwo9TI/I1/Sh0Bj96mYfF1OPKdRLj8uXFmpUtvmHr4sEuVzE/1YK4j56wQTBgeN5k95hqPGOb+NhBOqVk+Hv1OpxiY6qViZN1L3aDDHD0+p1Q2uMdbdp0eb4mwa3GdG4Cn7wsF4+jXqzdHhv/arrNmdz42EnzvaKiZv5JlsNdnEpkmDdl/I4Bu/7/48EyGKVU7MKtXKiDiBuO9kyOI3KpPsFGVoiEaf6HdUiHg6Vi0YsniTeDqex+RLXWmNnIvY33ZJxwrH4tLDa3RZSF8VlW7SMsLxwZGKZXMrmXJCg5bz0XFQ5cmAp10MrGUDxb7q+JmY+qJ2hSy6mJJNauSTMJcgq07QtO6pGuIbvNEPWNA991Udv0luCvqbQ28RV4MJhHnRjm9mlVdQ7u8mqv10NcuXUQ8jvTr97Oz2iJRbFNzhLNUJhzVpUb5pdscj4EmcsbO6JaJ/sYXzL8dcWjX66Wg2Hm7isrJ5OnayVb8kK5R2FXnXu3pV331HoFefuPR99j94X9H2Z3H5AWDSKWFy4eOF0RlJL9/zvaykx/bzxW56REnvph9yoOOEiQKWBeCcXoKoATacfD3ddE/W/0wT9VOrpZwodoJen04cjlo6DcS/9khuBBAeB7aoVCGlhjdN0IBSTUwJ2p24FojGjPMBuF9C5v+lQdW5/fs0FSXOnFoh/Sw/oRsBOENETfdA2Li6lS7I0BKXOMLTo6jAXERp3XL9jtE8cThntGd+BPPGQIOhPhOMmZVFBf8koxbJNZbrxyajEFLhA9CTcmCcbSk75fvnvFM75TJzFz57iaxc9zfcq2lL3X+RZLvllhUee4ZH3eI2bz3uK+0HFQxCtpTn9yHsByhD8rf2Y2VhW0odZZf4C/5H+o/wL/Mf4j/Uf51/iL/KX+Mv8Ff5KHj/ef+IAlvM0JnBKa9kQTuOVNYlTP1a9gNri552fMoC6QTS6kHHfzPdD2CRXtvKS8xKnfpz/Ai58lrkjksdi+JyjGyXMdSkKUIajUY5arMCFOBkmqnA5qrEbK5FH++g5ruxZRurmFXm88v7SNyAGEHyGqjzFpc9DH4C5B8Wz3Hviw84Y/6w3kO85agDbe+GTt324bABXD2FKa4mc0Y/rqzyz3LvhLfD04YYCzwBufqZKFHhej4/cUSBewa7dyC8Qfbi7F7kFospb4H0Fn9uDqfL8+T3wFIgDBbkF3j48OIheF+T2zGU+y3MediXOt2EBNjv38fNtbD+phypM5eOZ8LKd5Wfv2TibZ9TjFDTy1Tqcg/U8ewO2YCM60IRL0IxbeHQPWuh5XrkF+d6DmC0w5RBmQAg8LeAX2Eok8LiQ0JJDdOEheLI9zYk/JdecWoF7DiKfj9NqBB46iJl8pBd4Cw+DbBd9OgG6PjbcxYjylYRcSP73EZ8XFpc41n/KhT4814fBTe69DaV9OPAKXt6N3Jy9pQdADqBnsArios+GrHDPZ/Nv4dELMJMNH8BFjlgKXE0Cuw5C4WM6F7z7tbgusfsAq03SaPK/6n/N/7pvAF/twzcG8G3/++757tAAfjCAHw3gp42MyA9bS9zzb+/HL8v68BuH1z9IXv8iee3FjCp3gdth91+lQd0HnmV2AzgNq1LslrN9gHYIdDLrOubzdQBdjNcw47Sb50Z4toE1jN2NuNgRYw5ch3jQndCy4Ml82DUtQyKX/MiZkOg1Ji/1eXVxH/496VeD+E8X7rgfRxZnjPjU/fhvoI+kA144RO5W+aiPPDkD5J1BU6mfpg/SDBcGqYDwMs3vo6NPT1JYMEjHuFG8gInQcUkiGV78rGNueVzseFwMs7CNvXQ7o3MHo7AH52In6+ASBsOluAqXORLngMpGSPd3vJMIUCtkoONzIH0vWuxEEGWQil14Ge/2UdlTqTDhceZfwYy4KCdOhSp5VDL03AAt3Ucn9tHJ6nJ3hmYW3HEf7uans91aHutt6hCtbJ1Bp/bT6QfkPN8ArR6kM9j8tLbKU+AZpPXEgaZNXrVITbVWiTJ2eDpPHs5/mS6UZ5XPgxTKRS9OrPIm93OmObocIj1pgPhabx917acw0E+RA72H9vQe2iJRdT5rcCfpCd0uY6gD10B+cz+agX0CrucZn+E5t7J2b2DN3sT+fjPu4uNexuI+3ObouRSCncO95CCOELThEI6Hh/3ZLUjj3wZBrQw00j9C5UdwyezSTwMJI2zg2CQhNrNYYqyELc+hsaG4tI8udlAPVq6Sik9xJ72bx/bw6D0cMnazs97r8CDgqhe4jW1Eg7Q/jmAq5AVefnjXEMVa+2l7Y0lx2X7aAUbhJY6hWYmXc/G83F02SFdxFzBsgGNSBpjHIVikwXa5u/fQB7Mzjcw2npOm8/10bVzTxbPdPrXUEWtmYzF7+wEpmbxyBJSiX8kK3+Wcb2FBnbNEalpAfoBleJAB/zAb5REcg0dZbY9xtOtl6D/O859iCk+wyb7AFJ5kU+3FnXjaUUohPB+jSNDV0g4fYcniQxw3OMxOYedn6zj+X8dR1pOIp0P8s8hOGGcz8yc5LE1IVTJAN+wn5rWBr27fLaF8d2tpP+3uRb4Uni8jz6QcVf4vKNhxj8C+ZBQ9iGM58pwp6EXe4SU6J7HPPDa0NLXLvXeEr3HpIP+pITHv5ITHFkjD7aM9g/S5eL53rh+IR4n48qkO4y9Cfpmei5emu2RZmCBzCqtTVibHlWQJVaVlw4HqQRc2PTuCo4em+2QlniBVwD9JikZOu4SnvZqatoAZl9NEadkAPTqK5jZ46cspKRc6emP9zaQnODY8RyeOnL+Iy4/XHD1/hV533NZDb/DYN+ib/ItffZt/3+VVHzj3P6Kf0M+d+184x1/Rbxy953D2/S39HgWk0ZP0B08e/ZH+TH9FwT8AUEsDBBQAAAgIAAAAQQDsLq7AGAEAAIgBAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvY2skQ2xhaW0uY2xhc3OFULtOw0AQnI3jOBhDzJsUSBQIAQUWFQWIJhIikhUKEAWdHydzjnMX+Rz/FxUSBR/ARyHW11DS7MzsamdH+/3z+QXgGoc+enA89AO4GBDCMmmTqEpUET2mpcgawuBWKtncEZyz8xcPQ8JpLtooWxZCRctat9JIraJSr2qVVFGss/nJpErkglcbmc0Fe4Txn2+sVXFD8N50lUtVEOiVlZGVUJlgNSX0JzpnOoqlErPVIhX1c5JW3PGf+Eom7mUn1rpTl50xYTgTpnnQpvGwRzj+LyAhmColas5pjDAE1ybGFTz+B+CA7eEzI6wjYOxhA5tWU/cpriNWR1YD7sUH6N2OQ64D2xyzzZZd3caOxV3sM/o89ZgfYPwLUEsDBBQAAAgIAAAAQQBOwcnSZQYAAHwNAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvY2suY2xhc3OdVvlXE1cU/l4SGEgeEiIukVYUgk2gGFxa0Ci1olYggC2LhdrWIRlgYJiJyQS1ra123xdrF61dtaWLbbUFBHtOT3/Sc3r6H/R/aXvfJCyBgNRzkpk3d+797r3fve/O+/OfG78DqMWkEzbYJTg4cpDL4B6UR+SgJuv9wbbeQSViMuTuUnXVrGew+wNdTuQhX4KTwwXOsMJST5qqFuzsbNzH4IzLetQYTj14/IFwpkJI2K/gKISbIc802s24qvczFE9rWp5T0lA+PFgpoZhjFVYzbIgqI8FIrF/Rg7G4MaImVEMPDhrJuC5rwbARGWKwqVHyuhBJwlqGotlQDsqJgRY55sQa2IWXEo67cDelapgDSjzBUDgnblKksEuxQcJGjjKUZ7A0nUGuciwpa2S6yh+ez2Eo0CO8VHBswj3Eo3FcZ/CHb5ePr0GT1WGiIYBKCVUc96KaYdPyzCgiU40MKVRA95yAwgbR4UQQNRK2cGzFtukizrxmyNfo1iVrScUqepPQv4/jftQySCNC3tbHsNLfFJiP7MIO7JQQ4tiF3QwFGSxSSHFl2Bgh1E3ZSFooEqk/wLEHD5LjAUOLWlSzHuGmgWMf9lOAsSTlWJcFcFkuBNRDHAfRSOFZuVEN12Y0boOhaaRKPIc8tGmaOcJoIW05ElFi5Ls0Q7svqVu6ZKYnksNKnFy04ZCEhzkeQTv1ejZkyq/PiO+XIwPU6P4l4QJdArCTowuHKYqEGVdkKndJRhQpqehOulHYDN0cPXiMwWEqCQp67+37L5Q1rUNxJapGZFOhvB7HExKe5DgKmWHNIt6pn3RDV1pkUyS3MWtys6ABq7gRjiioT3KHlJPtooeLMrIjEXnvR6eEgYwuoxceGmjdIrQhDg1iH/SpmqnEGXbczvWi/DlhICbhGEcc1B4lC/TShTTE7Mg1jbAqKF6frSIzmhZ9SY4RHKfiR1Jihhr/UjZZGljCyYw5LHwLCp/meEbsQXu/Yop99CzHczhNrhKqpugRIpdRy+d0NDY0U1MWiPYyZd20tr2d2txJdWtX+3XZTMZJuTlzIu5aOGSXO8/qQ9SEDUZUEWNW1ZXW5HCvEu+QezWSSEZvQomLEVHvb7pzH4EuSqndlCNDFGsa2i73i45SE63KCdMabD0USFSRo/O/VILCkBhS84VZshbZFGjycG9U9gks39Z5n4C0nnBWmNZLheDbwlC17K+AsOdpe0rEV/O/jIkOZzvJI8oBVXCRL15uFkEyuFppILQoogjUve69hmFS38mxFsUcMKKJwlxcdOJTfCbhc44v8CVD2Wx2qj5iDCnBsBUYWch9smhUaknX8Nynv+ZSkjZKOThIBwZNSfjChjGUjIWy1HwRw46TMeXOXqZcLm0bWPi2Qda0dpUGhRuXFvnOdxFbXzvpW/8Nxwf40C1+5YUSvheyHzjexzk3zpHgJyH4meM9nHXjLJW2UdeVOFUrkRAfoByrbhLGGCqWxZuECRo4S6tS86eUsQViSgIOeHEGp+nr8Dw92fAC3OKsRWuPOBCR/EVL/hJd6ehC1zyS0UGRri/T007YaQWsq7wOVjkJaQIF4yiq/A1ruq/DO4511+gtwyt0XQExVYrJ50Zal9H6VbyWxvmb3uXQ/Ux15RiKJrD+PGpo5buJY17HTWhi7XWMwX8LUukoXNZ6ApsnsX0c/lE0ex23yO0Y1lVPoc6Gw6OoS+tzr6M0pSYE9efhSQG7xM0+jnrLyuuYwl47Dl+z0hXhllGqoJRd8KOOxuduVKKZTmBHUI0ENhNpNXidNDZA6pcQ+Bd0hpbgoX8pPcJGF0eex72ak84bM4TVELogrFh4ncIBhhtoAqbQasMsVU6rONuwEtvp/ibemqHblqZ72noKHQyVN/CowDhiw5V5dNcS4XVU5Fpav413yF7gNKZxKlI4vQKnz8JRBc6gDZPQp2Da8AdOXJ2B9FDtQAe7YiLDi3r4aJ3qj3fdNtHJ6TDrSSISKBHwVVN4SuAExnDK7bwMyTEKh/3KDM+5ViS7LS5zYPPuYYRF2ySN1UY+BVZVlWV/CeW0qL+AtVWpDhBVTK3OXVwEu87CzoW9wk7gTrEv0+Dl6fZ1VXYTuuPoOE7NFiFlvI38f2QBfozz1o5hVN0LVuHt+IT+X+EyRq3Vt/iOCpBa/YirVkHFPgvQ9Rdi7FeMg3bFf1BLAwQUAAAICAAAAEEAjYj6T8cAAAAWAQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2ckUmVhZGVyLmNsYXNzhY49bsJAEIXf8GODISg3oEGR07BlipRIKEQokYJEv6xHli1r19o1PhwFB+BQEeOkoKBginlPM08z3+X3dAbwhlmMHuEl41aZOmerau/aIhTOqtIdvdWV2rp88cM6Yx9jQHgudatVpW2uvg8lm4YQaWO4FpOmn9vbetf4wubv95PXPSHZyXnD66Jiwkh+LLuY2C8OzYcLTYwJYf4AjDDdWMt+VekQOAjKP2lEIPTRFQnzEJG4PmLpPYww/tMEU9EEXTbBUzS+AlBLAwQUAAAICAAAAEEAO+ATDxgBAAARAgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2cuY2xhc3OVUUtLw0AQ/raPpE2r1ufVi0iL4B4LVrwogpAqGPDgyW06hC1xE3aT/DgP/gB/lDhJD4IetHua+eZ7DDsfn2/vAKY48tESOF5SJeM8ISNzm1Xa6czIVVZao1IZZomPjsBopSolU2US+bBYUVwIdCyppcDZOPzD4OSRiWRnkycBT+U5GZZdjMPGsix0Kucqn23i0o90YlRRWhJ4+WF0GX6vGhVWm2T2G7naLE67m9KqRcpx7fHkWaAbp5lbdzwPItbFdKtrQo/F53WgwOCeXDGn1wVZ52Nf4PR/oQLDO2PIXqfKOXL8a2vcE+BI1K/DN+nCQ30bHz3G+4y2EHA/wLDBt7DNWBs7zWSE3VrHzD0ccBU0lcCh1/8CUEsDBBQAAAgIAAAAQQCX/zPsCgQAAEQKAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL01lbW9yeUxvZy5jbGFzc61Wa1PbRhQ9axsrNgKMCXkAzcN1Er/ASWjaNKakxYECNaGNKWnoK2t5MQJZ0kgyM/yV/oZ+aGaaZkJn+gM6/U2d3pU1YHBinEw/2Nq9e++55+zeffz97+FfAD7BdhwhhBVEVAwgypDY5fu8aHCzUVyv7QrNY4jO6abuzTOEM9lNBecYRn2nlqcbxWXu7qxxOw4F4RgGoSoYUjGMEYYbdbFf1OyGMIu2Y+3rrm6ZxV2r5ZjcKK6JpuUcVKwGQ0yzmjbXPFFnGKkcQxNsSUKOqkhijHjo7hPByYltJYn7uIoLuEhmrmnCJp4rmUqvjJQrLeOFU8p2ZNlumZon/Rb0smW6rSaND+IyJhRMqpjCBwxDJzgxKNuWs8i1HYZU5gyk7GacFFxVcQ3XGSKOzz/fP9HNJBg+lErTDHbvuKMpLf1f85Ck2rip4hYyDAPcto0DhtlAsl8iVc/RzcbbcJaCpj+fORV5FGjy5Gq3PMGw2InULrbSGUDZ7ohBzKCo4LacozsMN/uTzpDJrHYLeYM0qvhZhqtnwFIVV/WGyb2WQ8runaziuX4SzZeoPspWXchNoJvicatZE84GrxlkGap6XNsjqKAfpcUQJpXSg8ypDdN/ZTE8z7wXz3dJEdPdRy2nTZqOjy2qI82wXCnS4M1anafbStJ3Gdb73hb9LVxXDiqP1TdUb19o3SZalQBe7ur0bYZ4lahqYkmXaoePtuOMDKWTdcGyPNdzuL0mvB2r7o5EsRzHClYVfKWigjU6T46z6Oa+tSeKFT8FRfBtOiIJkGGw2dn7p1NRENROsMzNuiHcdMWy9lp2b5knAjcObPF+g+2UvWOz3aNlbhhV3ROlBNYZbr31XOi0ZDdp/r6Rp+sTFWV8nsDGqdAepTGiwD+Yn6p4KEOfMdzvL2u3iWh8L7F+UPEFFhL46RTWu9WUumKawikb3HWFSxu9XfEKanSf9rXOCuhYuNLblXDbzrhDxEN0xdyl/6S8tqn9EV2uIdzzLWPUPkc2ehvQ/8fUKyBMLSCRewWW+xPKs1eIvUT8BdkYPSgA+aIAvQcifiRdfEHkItnlyFTudyR+QZI+8fwhzgOvcSmEXOQlEi/83BJlmPIAQ3SqD2OSeN2nHmW+QGCf4gE5SchZMkm3sVzhD1zJ5wqHSAVwx3zaSGOk4TwpuhToK9HoHD4LuE3QV6oKhX89iov6lin6nz9Sn/Jni8Zy4YBtp+brlCOVCMmaCvxLZInQd1KKLUwf4oaklw3jaT5WmH6N6YEuouMYJdETuJiIy4LqIChHQ7nfThEcJ7/yUcIUJZR+8VwsXziF3/YfovFH/hQsYom+16j/Jf0e42tUg9a3Qes7bOFH/Exe8ikwQ2XyPBoDhwaBy/8BUEsDBBQAAAgIAAAAQQAS1Gk/3QMAAI8IAAAwAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NhbHRRdWVyeSRGYWN0b3J5LmNsYXNztVXfUxtVFP5uErghbIGmsS21lLTSNgnCCpYKhaI0FqkmgRIEEX/MZXMJW5bdzO4NI+/+ET77Uh/VB6ydacc3Z/wz/Ct8sp5ddviRBOiM+pCcveee+51zvnvOuX/8/fwlgPfwdRwRhoRRq0p7yBOWiiPGwEbiaGe4vChFxUurTZn2t7y0s5Eu5xdnignE0cGR0NAJjeHiE7EjdE8adddUu/qC6+yYFekytE+ZtqmmGSYyhcDGEnZVLyvXtKuTr6PJLneiC90cPRrOI8lwLjCpK9PSi6LGEHE2GM5nsoVj+skEUniD46KGS7jMkKvIHT3IUa/5wXmmY+tbpl3Ry5TX47p0dwdmhaEcd5fQqlIVpbEpbNPbLolt6TEMZBocZNeag00So1c0vImrDJe2xZbMO7Yh1IqpNunLU8JWBHWrBRXZZlUC19DPkdZwHTcYug8N8pbwCIdTmH50DKlMy/MpDGi4iVsM0VpdMYwfdTy//kQaarJZk21WdSCDLEdOwyDeZrhxNpkMsfmFhyUKu4G2OIYZOgzLlLYaNiv+5b6jYQSjFCTl08DOySElcAdjHHc1KuFxhp7G9ImeHWHV5fzG2ZAhYRz3GK756m8OS9kTnkVpeVY+CDmOKSrBoAWGynMzQ6Njd+OYPqYaGxnl+IDh5ulIB9UWzWSXia68U5E+XaYtS/XtdekuiXVL+shKGFtEXbDmmGW40KL0iALDlULJQw8MP2RaWP4bzcE1FhqSE3W1qRvCstYpWD0ffswJu2JJNyT7ZC4o+o6yWbWFqruU8ov/K+ypZoPc9H+fy0Tmddy2GiA0iMtO3TXkrOnffddBPw37pgzxkvTUnOPR3fY8cBzlKVfUilJtOhWvux2PE1hEmWPJn0Gf0tA6dGDaO86WDP3sj6WDCvzuaH+Ehvug+0l7AwXH2arXTmf82MGl3ZpsYb52eiOGED7lZVNJGhYrVO1NPTPMGLRHti3dYBL645mHWxxrYeedmQ3Hl2G7n2xKD9i+MU2oFD15DO/TiI+S7MQM/T+glYcY2khO5JIsGU22/QKee4Zze7hQGHx5Pzrdd/V79A/2jd6L5Xpjz9ELJFN76NvDWyvfRtnTV3/+RIcjyNN/F0EDffBH/zj68SGtUoi8ojcsxpHieEiZ4y+kyfVHmKNTfgCzdIqTvN7b9js4e4orP+N2b1ty6FfoETzDu4H8DRM/HjhqJwAgGzjgiHQsc0zgUbD9MW3Rkxli36bkIiS7217gzmo0OVlejSXvl30kdgRpODz8CZkXgq8iSoHMYJ6kz9wC/ZbxGa2SpE/RziqR8Tm+wFfo/QdQSwMEFAAACAgAAABBAI6Z2OEPBgAAaQwAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2FsdFF1ZXJ5LmNsYXNzjVZpVxNXGH5uCJkQR8RURKgiImoI0VS0dQlYIYikZVHZitjqkFzDwGQmzkwidN/3fbV2/94PaguonGO/90f19L2TkSUG4eTk3jvvPPfdl/n3v/sPABzDHwF4UCbBK6McPoaqKSWvRDVFT0cHJqZ40mbwtam6ap9iKAs1jwTgR4WEgIxNkBkqHXjOVrXo8HCiiyFgKnrKyBQegqHm3tWAWACV2CKhSsZWBFeJG7RNVU8zSHlFy/GBqwz7Q73F2sSae4tvxIJkyDYZ1djOUJNRpnnc0JOKParak3SybEW3rSJm7s0SzCqwA7US6mQ8iZ0MjSmejyazaa5Hs6aRVy3V0KPTqp6KDiqafT7HzVkGf1JTuW4nUmTxoxz9qGeA4NsgY49g6rXoriDsldHkEHIWNwVhv4wDglCR4clJRVetjKA2ywijhWAD5870M2xZ4dM+JRvbhIM4JCEq4ykcZti86i1FLZujIB4v4cvHe9cl+XGEgbX78TSxaj/SJQJ4TMZxnKBQmTyrKUnO0LWSfXxSMQf5tRzXkzy2Fr2E7/2IkaiIH+1CVGs8CIZnRWBPF+nv4jcY0E7EJXTJOINuhj0OQFeNKDnYtLhNOMpYxUzFC8+UKuXDQ92XjzPU9T4CdkFOGvfISOA5Cn+a252zNqeb9aG1rzSPd4pbvaLQ+hh2h8Y7HwMe8WOAvBCx2sWl8zIuYJAcTpnHZ0RtVJdK54TADssYwSjlkJWbsNyaqg4lSrgmQLk1JuMixqluVT1pZLIatymae0Mr0QlN42lFIz/Z/MxMkmdtKoKYhBfJiHVQflxmaFAarolCabhqmHQWyd+g8zw3GzQjbTWoegCXoAi3TKxh14hI8ZQMDrLcZ/KMkefrtweXJGGSsMtFkaTukDNNKthofOnYo1iTVC0BpEUznGYIr1/4Td1K0jbM2QCmUBaADkNCVsY1mAzbHXkWJ/aqPRsddA/U8FSdat0+J3imuNlBpbnTtWMJ/fBlLNGckECIevF+ZhlgKZZGelha3Gk8EvLU+ZYN78jZRlwzLK5MaOSnikE1rSt2zqTz2dW9o61EUa1veOwU1emBjRXkCLWtuJHiom2pOu/PZSa4OVRQbCsXrZ7yhbKeskdPE81HZUGVQm2MMik5TTq64Cqqsr6HXbFfyRBpW6hEUlMPnlSsBE0sVdEucCtLI4A7s+uiyHIrvpTlvpx+3RQd0k8yEwlHqrdAqSZh/TxtEA+bpygeWYrZ7PpDxE05KtSUSpKF4PKk5uz+NpoShTkaGDRyZpJ3q8KuyiW3HhJ8GDb1c4ssFX6ijlLVaRg2lbGS7eP2pJGytvjwVQBf4xsJ34re+B1D07ICqp43prmrWmEOulnKcGOl8i6wwLSHOqDGraZew5jOZUuEca2LQ7NZXgI+/vjCdFnEKeiDqs2p7//AIDs5d1B0h4PMjx/JTXokoreziNnO6HVC17kZ1xTLEo1Wcq2S8AvDvg2ZJeE3t5LWhlJSFMA0SnfQh5EHFnLUmOrEAKZpdJ0+NTyYQZX4OqDzaTHQaQ+KOe7sB5xdpn85ZunGy3SaQBn9gNbwAlj4LqS72HwfTwBzqAkHd81hd7hlDo3hyBz23UEo/DeR7yFShtHbdIvhFVrrIdF6Al600s2jqMVJosWwF204jHZCvYrXXHmvE0rIS7Q8uIlmYtcYbA0encczwZPBNtr6Ig91OAXcQcc8zt5aROVYC50X8HxfOBIJ9s/jnPfKPIZIO3bLMVuoUQcfrR1kXCc5KE5O6aaPyLP06yGxILFM+OkNvOnqsot2JrxBauy7tWSOzyH20foW3nahdS7U4/2zCHeB1ncexZUV40ZpfRfvubidtHtp997FC/8UIS/R+v6GkAqtH+DDFUjPGsirCIhZ6iIbnRAAgUVcGgu+tIArxdZP0fqRcxb4Wuct/W8XwQxaP16ChUm8oFa6iXIPSc/KPAk46lnYDJu+1D9ZunfMoQM1i0iPLUD9C6FFTNFJI1MyKxhUOnpvI0Y12E4x9uJTJ/qf4XNhN6Gm8IWD8+BLevreWW/gppP+Hnq7Az+RNT/jV/yO2v8BUEsDBBQAAAgIAAAAQQAM+seozQUAAMkMAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vVHJpZWRQYXNzd29yZHMuY2xhc3OdVulXE1cU/70kZCSMEEBRsLhgxCREI25FY1EIKHhYbJNipYsdkkcYmczEmUks2n3fV7uo/dBv/dIP9ZyqRc/p6eee/kk9Pb1vkjYLAamcw8x7d+7yu79738374+/7vwF4HN/74IJbgkdGA7wM/ktKQYlqip6JTs9d4imbwXtC1VV7kMEdDM1I2MDQ6ijlbVWLjinWwqSS80GCuxFNkCVslNGMFobeNC9EU7kM16M50yiolmroUTOvR5OmytPnFMu6Yphpi2FDgZviIy1bJsquyW1MuGyV0Sb8NViKZltCsknGZkdiq1nuSLbI2IpOBsniKUMXTndVeJrP6ylbRJ8w9Ewin8tpKjcd39tkPIZuslOtIWuRpxnYbBN2YKeEXTJ6sJthYxUiomORLyU48dIaDFXEIFGsCXvQK2GvjCBCVZaOQaPJbUXVhzSNoTNYYRs3NI07CGOhWQl9VQwnTc7J3Icw3G1Us/0yojhAOJRUiufI7TPBifUxHauBG6pH0bAap0rks0SQIOKgjEM4TATNG+aoklpg6Ak+xCw0IwyPytRdA9Q0GZF6b8moorH+DV8p8uE4YhJOyHgCg1XNmLBNVc9Q1vxyXtGovpvreaTancKQhGEZcYww7HhID1BNCN6QJWROf5+VcJqhuexZfPFhFGMyxoXHRo0EM4qW5w1w/pr9IttJGVMiW6/Js0aBC9E5GU/iKfKayxMBA3XgrpOSUSRlPI0ZKkJBBJ6eZ2gPnq3UFShjbaBekHEBs3QyFEpwiaG/MmyRw/plP11aOEV/TsbzeIFOY8rIEno+Pj80Z3Gd0oivmsYq7upkJE7JizIUzDF4LPUqd5gfF+K0DC4K71bSdBSlxGh8emokQYdynE6TaDBb0W2HfbdgnkGenE4kL8bHhqbOjI6QDD4qUULN6IqdN8nxkep5cmIlGyslgzGGQ//HzmFfWAXqHo2qoROiMnriRpqLWafqfCqfneNmUpnTSNIwxzOqTgrBWaEnpRbIvRhKO4M1c7F28jDMBh8p1RpHdaxEYhtsZZEn8yZh21uno+r0GPXgxoStpBYJSik7Lw0hZ8Su0wUx4NeU7FxaCZSICPQzHA3WpP6ovg7UHMrVjVeKGHwJI2+m+GlVZNZePWf3C30KOGwYtmWbSm6S2wtG2mrx4m0f3sG7Et6T8T4+oGFadq3qBWORRycclGShzCsp2zDpEDdlK3d/VoIuGRUDjCl6WuNWYMIwFvO5tYmpMkwu5fijfSyGXNs2tPJrXNG0hGrzmB8f1fTD6rNxpkXCJz760f5Uxst4xY9rfgwQp18K2VcyXsVrfnxd81uzVg3lcV3nZlyjunFLwncMe9bFrISbDNvXVqV2Lyqjn9C5aDJJ6MQ8MjSkF2jngoouXKrYL9Ith+4wtG4T9yeSa448S/u2mv3mir1O/3SHcSLQCIFBzxztzsPtxO0L3wMLP4B04R4a78BXXvrLy/Zw3x103CZ1hsv07IKXnlvgQSuFaqN9O43nrXQH6SQNE1YpSA+FEEG84W130FW29znSboKznSQ28rQX+m8SKDGmZ8K/wLeM7Qx9znMZARfOk9BfT9i+QvgAYQIemewLR+5jH0ja70Lk5xr8PUTUbsIcwElCfwa9SJJykbYCaV7BS6U8XqdMPfQ+R9G6buJIREChgEdcuItjNxCgfccyTjIIOMUPv2P0Ls7wTTh7/RYkz4/wuAe7b6C5ZDpBMLt/cmIJRM1O3gcJySG6KhzGksOS55j7FPtL3GUZruJaCc0IYRHaAcdVZBnT7iIPff/B+BWJorjMeTHCAGQco6yP+13ilJQ8Xi3lN7JPEB/Zd5/ag0h71l1Mz3NbRIoUQRP2izS9fD+QWARPFYtAVuWIrgqW91JfBCliiO6lYbr09dHdK+Lk54Fra4ffJ05mCUcXvUVnuMLlWnnpLby4qQrC8xvUJUAHrd4i2Yf4GJ85q8/xBa7jG4c3hm9xA7fQ+Q9QSwMEFAAACAgAAABBACSKvKgdAQAAoAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0NsaWVudElkLmNsYXNzdZBPS8NAEMXfpLGxaWqt/7148NT24OJBPKT0UhEE9RLxvm3XsBJ3Y7rp9/Igigc/gB9KnEYEK8jCW95v2Dc78/H59g7gFPshPNQC+BFWUCccTNVcTPJUGZEXdq5n2hoxc9IpkeRqQqgPtNFuSKh1e7dNrKIRIIzQRERo3cu5FKXTmbiSOcGzd4ROt3e5xOMG1tAOsB6hgw3C4f8tR5lWxl1Mue1jaZ2cEdp/wgiNRKdGurJQhJPl6uDbZtKkInGFNmn8i5zZcpypeMgZ/shO1SJcG3VdPoxVcSO5RggTWxYTda4XpvXzn6NFCI55Do+3SHx4EtZNdh62KsLrZN1m0mVGfEf9F1D/FcEzWk/Vux3WsMqow0fAZLdK2PsCUEsDBBQAAAgIAAAAQQDGseNLOgEAAPQBAAA3AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Db25uZWN0b3IkT2Zmc2V0UmVxdWVzdC5jbGFzc41Ry05CMRA95XXxCoKIr4UrXagLG1YuIGxIfCRXSMS4L1BuSq4ttr38lysTF36AH2UcrokP3JimM2fOzJxmpm/vL68AzrEXIod8gEIFRZQY6jOxEDwROuaD0UyOPUOpo7TyXYb88cl9gDJDayIXfDyPpeZzaxbKKaO588JL3jNaU5exR4Pp1El/Kx9T6UglpyYMjehbfuit0nGbZKmMHv5MpV4lPFLOU2JtqGItfGolw+VKuvMjvhHzzl/haHWSdpcOQ6FnJiRYi5SW/fRhJO2dGCXEhEOT2rG8UMtg42uQs6UOQ7lPY1wZ5wNsMxz+YwMMlWuCtpcI56RjqP5aCVoIaPegS6MiJMSwjgrZasZuEGLLXyFbI+Ygi4Hi6TPYU1ZeJ1vKyCby2MzaGtjKfBM75EPKBoR3sf8BUEsDBBQAAAgIAAAAQQBzYjxnvQEAAAoDAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Db25uZWN0b3IuY2xhc3OVUltPE0EU/k5burTdFijKxQvKTduauEFDeIDwYBMSEy4JJT74NizTzZB1ps7O9n/5QDQ++AP8UcSzgyFUYqIv5zbfZXb2/Lz+/gPADl7VUUI5QCXEFKqElQs5juJRInU0smasMmV0lDnhZDQYyZhQ3VNauX1CudP90MA0agHqIRoICc1LMRZR7lQaHYkRoWSGhLlO93BivltDCzMBZkPMoU1Y/7tl32gtY2cs+8ZGD1VCmPlDbRoPCIHNtVY6KaQXQixiiTDlNQjtG0IqdBINnGXULstl0o4l69YGKtHC5ZaR25PSe/eJ9yf7LNYQuTOnkv2sI9BHwqy96U70gVCpF5+/w31nTCqFZmpghsNMuozw9vAf3mHjxMNP5eecDZhf6ZsLWTyK0vI4/3Qu7Zk4T3lSH5jcxvJAFU3rVuB1cQm+8THTj2SBzwJ0CFv/bU4I3/OB7aciyyR/QHPiGFv8K0q8Y1UQlrHEFRX/m+Mjrkt4zNXi7/kTPPV5Bc98fo5Vn6lYSo5r3L1hDnFu976Cet8QXKHZa89f4eEXj13n2EKZI28z7yNvJHcb3msTLzhXGPUSXa7qvmqhh+VfUEsDBBQAAAgIAAAAQQBA4CbG4QAAACgBAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9FbmRwb2ludC5jbGFzc0VPu07DQBCcjR2bmLygp6EKKThRUYBoEFRRKILoz/bJusjcWeez/4sKiYIP4KNQ1sYRzczuzO6s9uf36xvALc4SjBDECKcYIyIs97KVopSmEC/pXmWeEN1ro/0DIVhdvcU4IVzmqhVZVSgjKmdbXWtrRO2lV+LJ5JXVhteCxpWE881/4M47bYo7wqS0hTbPulSEuXdN7WtvnfoTwkebMy022qht854q9yrTzkh2tnHZMDU7Hrru8nGDmP8AAnA6Eq4IpwNPB6buQ8YZdxd9D4zXn6CP3p4zRr0YMi6YR1geAFBLAwQUAAAICAAAAEEAp/EUYhEBAACaAQAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvR3JvdXAuY2xhc3N1kL1OwzAURr+bhoSkKaX8s8DadqjFgBhadUGCBViC2N3UjYyCHaVJ3osBgRh4AB4KcRumgpCla33H8rHv/fx6/wBwgeMQDlo+3Agb8Agnc1WLJE+VEXlha73U1ohlKUsl4lwlBG+ijS6nhFZ/8NDGJgIfYYQ2IkLnUdZSVKXOxK3MCY5dEHr9wc0aHwfYQtfHdoQedgin/z95XdiKPV5izUKnhO4vEyGIdWpkWRWKcL5+OvmJmTSpiMtCm3T8l0zZ4V7auVrJtVF31dNMFfdyljEJY1sVibrSTWg+M1oZcMYdODw/4sU9cN3l5GCvITxIrvtM+syI92j4Chq+wX9B57m5d8A1bBweXPhMDhvD0TdQSwMEFAAACAgAAABBAN29EilWAQAAEwIAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4JFNjb3BlLmNsYXNzhVFJS8NAFP4mXdIldnOtWxUqtD0YPHmw9FIQC6EeKt7TZCxT6kxJJtW/5UEUD/4Af5T4OghiPXh56/e+t318vr0DOMdxARZSNtIOMsgyVKb+wndnvpy41+MpDzRDtiuk0D2GVKt9W0QOeRsFB0U4DCUDT7SYuZ6ICWypO4Zaq+39TlzkUULZRsVBFTWGk5Av3GA+4dKdR2ohYqGkG2tfc3cgQ/7YHAVqzhnS6kHGNNUqHUPGoKmX9zPxSEdCTiiZH4mJ9HUSEaC5Utv9W9CjEkuE1K6vQiope0LyYXI/5tGNP55RpDBSSRTwS2EcM+LpkoYhN+SxvlKxtnHI0PhnLwZnICWP+jM/jjltljGL4ozOY9FDUmBYxwZZbHkokptkW9gia/s7zpafIrlDXotyjLTTeQHrvMJ+xtqTQdVJFgxnFWliSWHXMO1h3+gDNAyCfkj2EepfUEsDBBQAAAgIAAAAQQA8Eiyy+QYAAPIPAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleC5jbGFzc7VXaXsb1Rk9V9tY8gQrIiFRErK4CkiyjSC0JLGc1U3ARnYoNgo4JO1YmtgTyzNiZmRiugBdoS10B5IWWujiAiFNWjupHcrTT3zo02/8GvqUpueOFK/y8tDyQaO7vOt533vuzD/+M/MBgL34IAIf/AoCKoIICUTPaWNapqSZQ5kTg+f0gisQ6jBMwz0o4E+m8goaBNZ7QhXXKGX6bV3v0coRKPCH0QhVwToVt6FJYEdRH8sUykO6mSnb1pjhGJaZcVzN1TNdZlE/T8tOwSrrjkBTbs4irWXDWI+YgttVbMDGFS31yadAg6O7rmEO0VYit4J0TYoONmGzgriKLdgq0Ly6ikDA1bVRgVhuDqI+1+ZethF3YruCHSp2YpfAugXJELchnTDelcwtxjabWrqk4HMCu1eBLtEngQujGbtV3CUzCHq7ErfdEaSQVtCiohVtCypaDZe4609VtBJT2lgvpgGZTkbFvbiPomNaqSJLtDmZmlekTqtUojDDYvL34/MKvqDiAewV2FBPSJbatT34ti6wU12VgfEvG2NL7lfRjqyHtkPU9iSXwj3fwNmK6XnIPGLrRaNADBjQARxUcEjFYRwR2LSMNzaNZo73aG5hWGBXcmWbqYEGdAqIwxLcYyqO40GBCDG3Xeek4Q4vgvJWoAMSnC4V3XiY7gxXtzXXsgXuWABCV22dkfegV8EJFY/gS+y0pSICyrDm9OrnXe84DkiNPhX9eIyImd7yhmSdrpKtclLF43iCctbTJgsanRdBznBcej+FLgVPCty2cEcqn1HxZdlnPqPYAE1APfOYo9vtyc7eA6lDDSgIQEKjqzgLdphq6+WSVtCPG7as4r464Cxb1/lLEVKKxyvnVIygJPtI180jNCm6YxAwVVjgEQtphYJe5nIxucLx985OtntViboNdtTotEynMqrb3nm3VTigQ+WsZR/TZA811+2heWqpfIRI+qX20yrOy8PZWLBMVzNM52F9PEYmfkbFV/E1Nu2oNqJTkc0n20uacDXTZdnurgNldx3kpJdvqHgWz7FTypXFRaj1xZooifAeP/Foz5F+ot5FersVTV5Sg59nVgiE+4whU3MrNsm4eyGbd9Sp/Zr4LXtQ8kCnVdTlDWGYem9ldFC3+7XBElf8PAhk+5Xq7V0OPIWMmcPCCIOpKQep3FVkYobT73FBkIdC5/EKsm0NcxFbL9+fAvcnF91dLMZq/cW+Tf7/MFqTw3UlbXSwqCUkRyTI62eSqx+DTx1TKk8OqTn0gE7cK9BRjwPWaI8VjPRZFVsSiixfxNu9R9rjGerlTdGjy9aQtHbUslwSvVbu0d1hq+g0hfCrCF7HGwp+reI3eJMndS4QwxyzRvRMzguWGtpZrUCeHafZ0fmzf86PvqZUdfCQZhZLupPIWdZIpVwPtGUU+8eZ2qfarLpcWTe1dLdTK5X6eAllo2gjKr+T5Pp7Fb/AK1FMCKRXpc7ZckTx9iImWp5P8k0K3pWuLqn4GX4exeX/rRfyDP1KBFfxZwV/kXQ5SRZYkmvVaJVBj98q4muffRFr4qdWJtbFBWnANRKaOEwiVbtMElFnSXMc+doV9LJWMMOXwjXFruB9ge0ri5L3qsK4j3XxkcH92Izn8U3eqN/izIdvc8SXeD6/482/yxHvX47DHPFLgc/vcdZKTV79iKavQ6RvQHniOsJTiFyVtwJegHwrkPYbEIDKlRfx/Zrm4/K7Q1pITyLSMonoJO6YxjYf/o7mntYPsbF1Egmu330NyQtQAhMI+C95scxZ3crPg234QXX+b/nS23yYdxR+iAdrXvZQTkpukV6mcY/ANPYItMxgHzjs8OHSbKQhL5OdzPClBfpytSkdO3oNX7y4JJCq0m4viCB86zz/L2Oopn+ZYg38N0TvvAgeEmgPxAPTyAlcQK8cPSpk4u3BeHAS+WmQ8NpD8VBNIiVHnkSqXWmJK4zkAta3thGaiwhLldO9Ezc/mrh5ue3KbGQxQg6kOWtBkoUaQpsX5VYEP5EfVykFPZ9gFzHjoPVj+P5F0TB+hB/XYt9Vq204HftKbPAailcWQbWHv378hGpS/BjzD0q1G2hkFwzLDHdOwWhJ74wHZjAq8X7Kh3hgzkw1xL30uo+9th/b+cZe7befRn2SLGqRfEg5hf+nbqCZpisSGpl1YgqJ6ig/hXw8JCGWYI75CNqmW7NqTxGjCTTGAztmMA5M4XSbty2R/bofJ6/O4raF2YHfIGFkcTs6+Bp1ADkcxAAOefjth+8mjiCkoDHAnwckIWyG4OMm41y64/P+U9GI5NpZdKudGWaPn06zkksbMYBXvaheYzbgjBcXLnK0jYX5JX9v4bf4gzf6I97Be/gTJaZw3QPWR9lG/BVxon4Df0P8v1BLAwQUAAAICAAAAEEAAKT4a0MFAAAzDAAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSnNvbi5jbGFzc51W+1cTVxD+LiALcX2U+sAXqKUaQNj6QitqTSCRaEhosmBTWuOyuYTFzW66u0GwD/u279df0tJzIqc9ffzcP6qnczeLhhqayi/Znc3MNzPfzNw7f/39y+8ALuCHEFrQKqFNxja0M+xe1JY0xdSsopKeW+S6x9B+2bAM7ypDa7h/phMd6JQQkrEdMkNPgS8pernILaXs2EuGa9iW4nqax5Ubrm2R8WRkaiqWYRhK6nZJmddcjzvLJVNZ1PS7pKEUNE+bM6xC4G5SK5e5MxrCTuySsFvGc+hiGHwGW4aue47h8RnNrPCIm/UcwyoynAgn/53aaH/dp5reqIQ9DGcau9Ntp5bWlGPr3HVJP7as87JHSUvYx3D8CVzCNHlRMyNOsVLilvdYL4S96BZcH2Dorg9JXXDse9qcyUf7ZzpwiEHKTkSGzpwfCeEIeiT0yjiKYwyHfBOX6xVKckWZpDi0Ih83itylWm0vci9hUQEsnTOcDj+dYJBzYwDivQMvyOgTpLd5fNnrxAmclBCW0Y8BhmO+sWXYir6gOS73CFazCppTGKvJLsO2aTWev8hwMPmUcqBEbk5hSMKwDAUvbWi69XJ1UCLRFY8TXk94c6D+2ajg54yMszhH3VYIeGgPz0b9/0ZwQcJFGS/j0rqfimeYSlRz+QhZhMhPzNLtgmicw+GAnTqVvuBfivkyrki4KuMVXNuAFXEcbYUCbdft8kp6nkpH3hO++yjGJIzLiCFO9d4Mm2En999Uez3/fSKBRu05Qa28sYLXucUdzcwGcl1L3mDofaols2I66/oxge4QJpGSkJYxhVcZhptM26KQxBysD5w0VzFMP49LxOCzWfdFa7aUWpbhfBPjce5yx9BM474moo9zzas4vBMZTMuYwS3qungkkcynU/np1M1U+lYqP5VJ0wGkJmIEf6FZcI3xqfY5vC5hVsYbeJNhZGspElEFwxUzzmCGZ7cYS1OC9fmiUnP8hNo8w6kmZjWTx4zehiZjDjq1YmRaTefHY2psTM0nsvnrMVWNZYjN4WaRbID0SeSCQZoQvXn6G423kLXIYUGGIXLoyaYzal0r5CPJqYlINKYmxiLJZE6EdleGKUJr55YokQS6vc42cZpt2IwllGW8Bar3gXRmPJbJ0x2Yj6XUjHAczeVvxnKi1Ztl1AjcJ9ETkVYYFpuT2BBjS1zew7KEFRn38TbDucYAmmXZnu/K7/6EpZuVAu8LnnSop2guU9PJJI3QJjH8N4Sf/rsy3sMD6ssN4+FriPVD8LI18C3wIuL5QMaH+IjuPf8UZFCan4Ebdh26acdsQc+upGHxVKU0xx21dkrsoMNav0t6gdyhL3CCqpQYTlLx/89CQ0aXdTPY4EJZu+LoPG4IsE7BwbAwYJATFl0iY6bmuuLKlR5fTFKQqYTvNj1CGtNKtsEbTtNW0ULrJg2EWBvprY1k2jfpy8ckHaEno+e2gUdgP/mKn9Bvu//xIDrFPhKoxtHqQ3WtQhqoYsePyV+xNzf4CPv/8LUlcvU8aQj7naQL9NCXXsI4ik9rmBMSaXyOh/gswJwPMAe6Dq7h8MAajq/ixSoGqzidXMP5wd3yGkariAhfCeHrZs1XL2FeD3zto3RAu1ILThJ6mP7pxzEMrPu8I5FmB3ldT/mhrw9k15Bs+w2ZXOsq1GwVr/2JHMm3hXyH5EKdXCR5sSaXhGyT7JK8iqUq3qGXKt7/GdITAo+TS6IKOyikI9iDIVo+r1CocexHEt10a3ZRwF+QTgu+xFc+2a20s4zgayIsR1vBNxCT/y2+v3bgH1BLAwQUAAAICAAAAEEA2aIP8JIKAAC/FQAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvTW91bnQuY2xhc3O1WHlcHPUV//6WZWd3mQRCCLBq4iaiWRY26x2FmEoIMRAgMWBiTK9hd4BJdmfW2YGE9LD33drDtpq21lZbaqtttAkJofWs2lp72Lu1p62978uqUfr9zS7HAiH0j36AOd7v/d57v/e+7xgefeH4PQDWipVBeFCkwKuiGD6Bsj3aoBZPaWZffGvPHj3hCPjWGabhrBcoitTuUOAXWOIyDThGKr5Zy/Z3aJkgFBQFUAJVwSIVi1EqcGZSH4wnMn26Gc/Y1qCRNSwznnU0R493WAMmJRc7RlrPCpS2TwmksEYpaImKciyl9l4rldRtgYock2lY8V4jpce3aU5/ox/LBIKGmdT3r9mTtcwSVKFaQUjFaThdoHz2FgHF1rNWalAXiETap47b5diG2ddYO5caadByFSukQcWuthKEsVLBKhVnSbctKjgAmRIpXbMVnD2vG1qlpCBlr1YRQa2A19a1pEBDZC4jptnanNKy2cbW2vaZ0WpUUCewdMqaJtvWhtqNrBNEVMZ5zbwGdclrEDEUyfOdp+J8XMC49+kM1jmR2drmNOAigcVT5HbL7AviQqxVcQkuFQikSNihpQZ0F1BtfjQyyFE3ekFchvUKXqTicjRNHGPSCZt4IVjKTX3fRsOmLsseYtB0LS1wxak8dpLozhDUWIJmbFTQomITrhBYPi+3gN9wdFsjRaAyUjsNxa15OgW2ok3BFhXt6JgAZAELAdmvZTv1/Y7rkGvkjq0qtuFK4sF0yRWRORwtod6lohtX0X/6tQNais5ZNleQKHInrlawS8U1knvxlBESGVSrJZMBRv3FKl6Cl1JtRrNJFq3SHS9XoUmIE9JWVleQmAiMq6O737b2aT0poqYHuope9DEbKK9rIJNhomV14rl6ulWTOxplNTFmVZMunVjtlwjciY3SqrQKExYNcDFKH84OaxDXokuBXVC/cmtBOBhQMKhiH/ZPKHPXW01H75OVRRmUcNzaK4NYkFN5Drr6gPTfKwry3LUzhldJp75aoCbSfoq8cs/7GoFV8/CZWibbbzlS4etUvB5vYDCyxoFcrrRKb7xJxZtljIpljLJBXIe3ytL9NjcHTmXBPAxuLWpsu6Z2hyxI71DxTryL2brPNhxHN5sIh6o5c6y2TWb3u6V730NkRNqmO1Amf6MsJe9TcQPez1NkBijpkjlQuqDiEsAHcaOCm1QcxIcEVpz8OG0sJ8yLjqZt21q2C8TaE1Y63qtlmXT706n4Hi2xlxzxpOZoPSzoeQWs3RnGW9ahj6i4GR8VUGVJbkqlNgw5svpUz+2E3RuC+Bg+ruBWFbfhEwJ1/4M+1hGppNvWGedYZPeG2lNZK0/XaSV19r9ht0XaaY1ovB2fVvAZFXfgToHVC5Thprvsi5fN2Q0XaonU/jkVhyRki7UsU0fB3fTXVIgoKc2t2/XegayWkil7WKLmyKlbS96Yck4sR1UcwyjBmNb26s2WmdCcnYbTzyfG3XSyM4QVlv3CknEXxmTmfGFG1ZzYskNG9B4V9+I+gRIWfL3byvettshJ3JKwbD0u4+i6ZFbDnrNdPiCwshBSnVbXQKJftruW/Qk94xDVCr4kcP48SmUcttlWghWX1k/uC+JBPKziEXyZdZNtfKtt9Bmmluogn9anz2wtk44WeFQ6+qszcjW/viAHy7T/moqv4xvEt2467JpyjFhS0CdJcqvr4yq+hW8Tytl8Zz29gC1HjeebdDlH1u+q+B6+T+wyKyk1XMDeO2Am5Onj22w9aSRk5SvBD/EjBU+o+DF+QvicRDZN1VKpDs1JMCFWRuaXKRtrFX6m4uf4BU13LBkytqAJWxhPSSHUfolfKXhKxa/lBKROX+QroeF0WEmj19CTJfgtfqfg9yr+IPv/tEGOpaKmRXqRmhjILfqQ5P2Tij9LRj9JeXAWt3ZubLmarWoiJ/L0QJfRZ2rOgM3niwoH7nWnGJ7cMr6ec1rdPGPWjIq4g7FpdstLabth6p0D6R7d7pZ9X6Zo7XytKt8EqW8R21ZiLy3MbwxOAjur4NkJ/1Bx69ZpqXKCOmeknsCmdd0Ns9Nv/YIm7XXd3Tx+ay1vLAVG9ioz0c9FOdpUpLR0T1KrmUasOXeqTRSGjojhGbqsATuh54IfdL+E1kheAmeDZTmEo5bp0J1+K5kt9YnioPAJRRF+pqMIcMyYMs0wB629ej7dcqVwk+aOpwI3Ts/aPGNO6GbNTHKOrmm3rL0DmTlS+WQbu4cy+hzsu+cv3XkRzcyqLg7LjX5RIrBBhI1suNe20mEtzHFet8MuFNaEmzKZ1FCYzOG0Zhq9zO1s2OoNO/16OJPSHNnowlqfZph+sUgg6spJammWsmRDWKwJb9c5xthhnjGsuaIMJ8dPV5YGRZlYoohyVSwVFZzDZlnZ7saSx9V6JxxZkp7+9tj/360LX8ypnH/vfKEow1X0ShXHPVGtYpz448gPtdU0dduFvZx3il3gKmK5wNkLOroizuRgNj8rS1iOGedx1vSwrXv5vf4XWNT/V755UMGPf37+87lcfnW798Uo5frf3PW/w8fnYvyD13+S0ooi/gAro0chomNQdh1F4AiC0bojKIvWl1eMotKDIzjjLjIJ/IvXSm4He5SXCkqxkipX8e0srkbwb6qgWM9B+BHkhkz0MIKj4MmifDqjvMY7gnPuQ037GKLUVN8xhhjv8U7JJzlGca4H9+HCEVy81ktCWXnDMaxr8IV8o0Q/GpSQMorNAjchLZ86BZmrGvwhf27zdg9XFDGM0mjIXx4rdrXFGgKhwCPwDY8/VB8KjGKHBztDgcPYfRC+UKAz/3ha3SOolGaE/AVGDI9fH/I9jKi04GUCwwjTCBIqJwkq9Ssh/wiSIeXeMfTzQHsafPWj2FtgcNOkwTFp8GGkYvwbQeYmnBXyScLuY8iOYkieYYn7fjMCMSn4lcPjY2O4blesrtIbc61dJrW/llPvYbzxFijeYXiLjuIth+j/zXgI3+FH5RN4Ek/x7nGjtp1xAlYjwChVo5YRi/KpjgN7PXfE0Ic1/D6K43qcixsJr1txPh7ABZR1IaXVEz4X4VlcLKqxVlyBS0QbLsXTlHgIZeO4EoqCEgU1CnYqiHkVNCuEFk5gtYKqLSSdQIDXpc9gxbPwdCroGUfZXJt6IHjxPwPP8yhTcIBinsNG7hmnxb4Z/AdQ7Bdt/OUr6d5x2jObx1fAI/AfN20EqEP+84jwl4nwOGkS1wkJgbq6Y3j7MVw/ivcWYefd+ADfPzyCWxq8IW/5J0fwqRF8dvltqBjDXbu49PnjGOGEjeP3kjXkrR/BFw81eAX/JhhCxP1Dx/GVHBcVl8v/k+B+976Fs2YuSOcwPMB6Ui9ncjXR7RsYoGZybqQ7W8i5CR18e9pNwKITuEzB7ePc5HVPXaXgOSEdeD89+eC0g+Zy/3k+v8D9ucw/jxTBeyiXoo8JjOKbAscZbT79wMOPoYmM97mM7dTDb9v89lX57cHoKH4qeP4n75zBf2VZUBbHPH+Lawr3kf83btbSxXz+o8hn2g0H8zC+wzV2ul553GJ4wpfzO1hIkkd4hKxa1XynWBF0r6pYzPdlolKExGlu5fNw0guL030BcYZYIcII/RdQSwMEFAAACAgAAABBALAL+NodAQAAoAEAADAAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NjaGVtYSRSZWZlcmVuY2UuY2xhc3OFUD1PAkEQfQsHiycKgh+xMLGwUAouVhYaGxIjCcHEM/bLMZ5LYI/sLve/rEws/AH+KOPcSdTOZt68N5P3dufj8+0dwAUOQlRQlQiaqKEu0J6pXEVzZdLobjKjxAvUr7TR/lqgenr2KNEQ6E0pj5JlSiZa2izXTmcmcl55iuLkmRbq5J6eyJJJSCAwasHQGf06x95qk14KSLdah8icbGEj0P2zODSeUrK8GQyyKbu0RtrQeLWYkH1QkzkrYZytbEI3uiCb3/H9wkGgMSbnbzPnJXYFjv97tEBzaAzZwVw5R05g4+cXOIfkOwFVsIyQOw5bYxNbJYrigly3mR2VHKj1XiFeynGLa70UW2zTZqxgB50Su9hjDHkqud/H4RdQSwMEFAAACAgAAABBAOl5kRtsAQAAbAIAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NjaGVtYS5jbGFzc41SPU8CQRB9A8jJcYLi9zcaC6DwYmWhoSExMUEKMfbLueKaY+9yu5D4syyMxsIf4I8yziGaaKE28/Vm3pvM7uvb8wuAQ+y6yCDrIOdhCnnC1pUc+UHcl9qPk2ikjIq0b6yw0u/GMiDkj5VWtknI1uqXRUyj4MD1UIRHKN2KkfCHVoV+WxlLyETXhEqt3v4OHBVQQtnBrIc5VAjVX0SDGzkQBDeR1zKROpCGMPuTj5Czd7FkrQ8kFLrvd22idJ+xvJmQzATRIBZW9VSo7B2h0FV9Leww4cnmD87j9l9L7Z1/rnTUTDdoRVfMU24rLTvDQU8mF6IXcsXtRsMkkCcqTYofs/upGGcdaeyZTJuNg21C4/+iBO9Ua5m0QmFMepXCF4QDvm+G3zcHwjwWOCIsTvzSxPPl2S5znMEKR5R+ALarXKlxjdh7jUdQ4wnOA2bux1NrbN0xd57ZPWSxPmbYwOZEbwvVcU8albCD1XdQSwMEFAAACAgAAABBAGQRO8wZBAAAygcAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NlY3JldEZpbGUuY2xhc3ONVdtXG0UY/024bAiLlHArWmBVqCGp2dZba6m9RbBoApUgWKDayWYIWzY7ObuTKG/+CT7aJx99rS8t4FHf/Zt6PH6zm0pb0p7uw+zMd7/8vpl//j36C8BF7KaQQJeBbhM96GU4dZ+3uO1xv2avVO4LRzH0XnF9V11l6MrMrRtIPidUVoHr1/qRQr8B08QA3mBIR3zflfaO6wn7Nle7DAm5wzCfKb6oO791kjRXPGlhPoVTGDKQNjGMEYbh50UWaQkZUoHg1dgKQybTyc7cSX9JjDEkt7aDbf9ubiaJ0wyUkYE3TbyFM5HVhscdccPzGC51yOGlKTxLMjD1NGwKaGll4UdHNJQrfQMWw+mqaNlOoyZ825H1uvTtVbHTDLmXwjt418CMiVmd98yxXCOQLTckA3aouBJ2WTiBULoSDEbdDUPymsI03tPNzTCMdoh8bl0nmjWRwznScsOFekPtR83eTBNE8iZsnGcYr/M9UZC+w9WGq3ZpRz59RSU/28nqSVIKH+BDAx+Z+FjHMnEi3bITNCsVEVAnAlEXddomcZFhyBbKaYt6sub6oYbbpyYuY55aQ2EEKtQxUZCdG76pFT4zcRXXGMyaUMu8Trk0fRXluaQrcMPETRSoAi3uNcXKzgt5xcPQKa80GPLawaKJL3CLLLQd6HCWOiJZS39p4isUGfprccdijbFMR4U0DemybgRhsbsgqyQ5WHR9sdzUVVrjFd3xbg19hoGy4s5eiTfa5FRZNgNHxKgYPIZIXvuhWb4ppQpVwBsloXZlNRzsxUYK3+KOgU3tcosgd5y067fknmjnHsNhkTtKBgSZX54tWFswNnqL+1Uaz5milHvNRodpeZni2n5DdBDfenVn2iYK3PPKrhI03ncZrjPLDS2h0Z23NgKiW9yKmm25vpKW2hVWXB3acqWF6xoioqpZgcgn8T3DZWY53PelsirC0gXPWwX6kbHX0Kdyr67pvWb68qk4s34g9EYG9sS+xf436apzlgwsRwYBpUhH0iKYULyRcBR8mCdIL/m+CAoeD0MRGiAQzL5WIwwQzKdeLUr3fyyMC3QPJaC/LvrTa0HAX6HTJP3pvkRP9jHY77RhuE1rb0TsRx++xvm26M/oJmVgIdv1J4wD9B1gMD2aHn+EieJvGC/9gek7x6y3H+Ps37lHmHuAoYhzhPeBiHiAC7mHkYNhjFEEicjlFM0xMKTfB6KmMU67LEZxjU4FOq0SdwBd9IhNPsGwAWMESX2ptqP7KUoMKKU/acdQzOYOcSmBBxjJHuIKQy5ae+79ioHsAa4f4XPgYTamHmIhASKS5BJDxC0RlwzG0aUpeeAMzf4kOZ2i0ZqOIupD4glmDaT6yH85El/DN/QfofM6xbYdrd9F6z1UoN8mBgcCNUz8B1BLAwQUAAAICAAAAEEAGzGTBicBAAC1AQAANAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MkUmVjb3JkVG9waWMuY2xhc3OFUMtKA0EQrMlr45qYmPg8CCIejIcsnjwoXgJiIERwg/fJbrNMWGeWmUn+y5PgwQ/wo8TOipibl66u7qL68fn1/gHgGkchKqgGqLVQR0Ogu5ArGeVSZ9HjfEGJF2jcKq38nUD1YvAcoCkwTGkVJUVGOiqsWSmnjI6cl56imLxXOnPnT5QYm85MoRKBuv/B3uTPPvaWhTcCTUtFrhLpBPob/bH2lJFlQSsn6ShmQ52ySIwFaiOTkkBnojRNly9zsjM5z7kSxmZpE7pXa9L+3Wa4tuVJU3L+wTgfYF/g7P8rePZYa7KjXDpHTLc3zsIVAn4eUIXAFkLOWIBWiW3slCjWb+XYYXZScqB++QbxWra7HBtl8ZRtdhkr6KFf4h4OGEPuBpwf4vgbUEsDBBQAAAgIAAAAQQDDUarRBgUAANIKAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncy5jbGFzc51W61cTRxT/TQhZSBaJqWiprVWLGKISS4vaxiIVVLAB1KBWah/DZkgWNrtxd4LS9/v9+tx/oF/80nOqBT709HNP/6ae3tmsJoGF2p49Z2f2zn387u/O3Nk//17/HcBJ/BhHBG0aojraEWNILvJlnrW4XcrOzC8KQzLETpu2KUcY2tID1zrQwYBOxJHQoOvowg6Gg0WxnDWqJWFnq66zbHqmY2c9yaXIFoSUpl3yGKJS8ApDKt+IUJAureUSSGKnhpSOx7CLoctXqEnTyk7xKkPEWWDYmR7It8hzCsNuHXvwOPl2btsUojtE5Qkde32VJSGqSvCUjn1KELOckml7Kvh+HQdwkEEzvXOVqlzxU51LoA+HNPQrWIcZdjR8502PeEm1QFIyP5MBHRkcYdBLQs6442KB1yzSPpXOb6Q2t1kysFmkYBzTMYgsYfak67O4tyV2XaropCEXx7MY0vCcjucxTMw19OoeiagdrrhVM10x7djTNcti6A9BF4IlpfaMjlN4wa+nYmEovbmgzdgWarYh1X645IqiadCeoIxyOK3hJR0jOMOwZ4tEGDq4vTLFpVFmOJDe3ufAnIaXGXY1lMYcyxK+WpyqPqZjHOeoxBXlTxAHR5o9NpRzIenQVhjFsRQYTsYxiYsaXtGRx1QLdleUxJ3sJS6lcG2G9ls1R4oNzLby0yzqwAwDy3TgMlX55rnBzM3LcRQwq+Gqjmu43nIy6zaUjCuqFjcoynhzlLEydwtUYGEbIreVPASDCnhD8TTH0BMGm+SdBbNkc1lzKeiF1uN2erPFhvMRojFCD+3HorCEFFdti7REkZigUDHKjpsunaQKvzOuFKg8VDg2qUTOspgtu46UFiFhFxkSt7kpC8Jw7CIpJcuCFwuSuw3R8CPCbYVH/ajCbV4SxbzfL3xchuMSyOP5f+97fVd85VmnahrkKzrmFIVqVKYtpmuVeeHO8nmVQcz0Zv0930WgjSXCFywcDilEeGnaVYcjfGfCN3Yo+eGekhavzBd5X3BW+o4zxAtOzTXEeVNh6nqQ3aAyJ+qnqRVMCZWOp2GZYfC/EUMRzzqOpNPPq1NClp2i1x3DShxv4x0N7+p4D+/TLdPAatrLzpLI5n2YZMEXuCEdlxp3otL89VczeYFRPcAEt4sWpZZ3nKVaNYSHrQxnV6ri/y3WQ25vO7B5dYxbVsGkFpfEhxvO5YNGPdfdjo/V6f1Ex6fq9MY9tfO966YsJzFHXH6heuCXOm6BWpM+advCHbO456lGmGiqhIZvGQ49EmcavmfYt70q7eu6Ml1J6kcD0KmJ0j8DzZi6uun9Gs0juEmzvRu+X8cbvt6bwfgWuD/Ow/DHYvAtgnFfk/0CzUqBXRkmjTGatfvvRfqaIB36kcH+zG/UdlPaPXRmVtF9Dz31obc+PPmL72GJ3rvJWv35RJGgXLqwE90Ur5dWLRwMvA7TqLymMr+iZw1PM/wELfozom13fVRLAQ7QL0KF3u2IJEeZT4UduBhBGz1Av3JxZBXPrCHdhj/Qt4ajDEdvrOL49XWcANbwYgR3H8Krux2kt/PQ17HAVw/56m3yNXp0FWc3mg5RbnRFEspFH1/Er1cqs4bzdFmu48IWIU8EjFeTcbW9gtBp4knZJzMUdyI1nbp0H1fu49XN1lG4vr0HSWOUpDXc9vmO4A7B/wAf4bNg9jnNvlKoaK1GVfia+P8G3+EH9P4DUEsDBBQAAAgIAAAAQQCKI0uJKwgAAPMQAAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TbmFwc2hvdC5jbGFzc51XeVwU1x3/PtjdcZdBYRUTDIkLotllVTSmqYJJVZQIASSBYqXnsDsLo7Mz684skfRKet9nkkbbND3SpGlta1pQ0TZNmzZp0/S+j/S+7/7fTz/9vpllAYEl7YcP+96897t/v+/vvffkfy48AuDZ+FcEFahUEFARREig5qg2rrWamjXaemjkqJ5yBUK7DctwbxCojCeGwliBsIKIiiqoAk1pfbw1lRvVrdZc3h43HMO2Wh1Xc/XWAUvLOWM2BQS9BYHGnjLU8rddSl+pYhVqyGVYaf1Eea4uSeJxRVWsxhoa6+i6tZdKRbdcXqviMlwuUDWmOXtNs1/Luw73hiNYhysUNKi4ElcJrF9GBX2nAIHm+LIuJIZXICYAqaFJxQY005WcqRmWwKZ4z2x4B9y8YY22JxYuhcm6ScXViEt/UnZOp+pVPl3BNczWXi3XXoUWJBVsVrEFWwWq5+0KrNAtNz8xoDMStfHEHF4ukXcbtiu4RsUOXDuP12MIOW5e17ICV8zj9FelkRzaoyyf61RW0E6BgKs75Ltmafc8AZmClXJlvPrzetpIyWhVoQ3tCnaruB6ssMuW0EabMobp6nmBXfHyEstZLLBHxV7sY0a0XM6cYOLjixrYWZx49u1XcQCdLIGsDOzORfWXGJZWL0UdVNGFboFwhsXdaeRl1NbOM+FQTorRzPYIetCroE/FIfQLRBeSMCh2/oDp6JcUlo/beYVVXFJwyzyE+zkKYxDPVTCk4jCeVxYLAz6OAznCiCjqkpzDKp6PF7DgHN11KU2ipBxIilQs8hfhxQpeokLDSPlGUhLMOpO1EF1YZhINaRU6MsR6yrZc4s25SWeG6xYLzbC0fEz2sJEIbsZRFcckZ0g/XtBMR+IvKvFrqbDBnAcs/QQd3hG/BIPdiWV7kwLWbO0s20HNGSNrBMfhypZboDuXik0MKbhVYOMyspsHZGuIYByVYf6MyYi+VMXLZNsI2LdajgzKK1S8ErfTtXHNLMg+cvm8cuuwTVOfKfVXyabwaoE1i+1HeU7skTX8OhWvl3BQMqbm0twoKv2NN6l4s2wnK9KGw4Sl3AjeircpeLuKd+Cd7CYLkFGUbudpV8i1ewyJh6sWazolSg9G71ZxJ+6iCSl/WWBbvBzPolB4j8DKWR6pW0bxpAzgKaKkZ/6eV2HvU3Ev3s9OkCu4s51grthnBMMIPoAPKviQig/j/hkrPIJezR3zGg1PnGC8uzvRXYUH8KCCj6p4CB8TWD2vUpoPyCbPiI/q7pDML3MXX0RhFe7G9gg+gU8q+JSKM7KhzKlJn4o5WJknAIy83mdbfQXTjCKA62S8P6NiElPUo1kTNDFFGxuXa8PDApGuvo5Dvf09BwYP8JDpsC0Wr+UbugLTAkcHx/RY1i5Yrp6OcTtjjNIpJ6bl9Vgmb2djaSOT0fM8yWJ+9W6N7ZVtO6aZZiyrWUaGx44TszMxl4J4xroZO5+NaaMEf8yQq4YTMzXS8IC8cfmje1kwdw8nhoitDjutywPZsPS+QnZEzw9qIyZXIobTYWdzpi6bJC9LDEE1JaeO0asiSZC4lKdY2HBu0V2GOs2o5nXanpLgrFvsBKWYEH3zjtj95bzwjVy+JzHRppYdSWvNnjXN2wRaFlHcs0it+XkdsAv5lN5pSI+qZ+55WyU5gbPPtl0iUMv16u6YnXZWhfBUBF/HNxR8U8W38G02+1ldhjVuH9Nbezx7yKFlNAlZFnVVdu7XU3MNLDL5Cg5qVtrUneYe2z5WyLUv5cdCxsGJnP7/bfoqy/MmFu52sG4HDBZaDTKMyvcivKB+X8XjeKIGP5SdeYmI16B/VRg/ka3gpyp+JvtAiIjn8VaDnwskluBbGAlKuaMGvxJIxi9tb0vfW2hpYw2aVwXxO3lW/l7FH/AYi4AVxcv0YcMdq5HfapfFWuog3BxZyUHvcOLoGaPgbzzPnlECFfyDZ0B5UvrvE2M7Q1jBm2gQ9TiLEd7wzvGrAudRKx8onEfla8Ib+T7wRj4IOCqkDeICfy/yq5OHWIjjupZzEC3JKSgtm6dQ3dI4hdqWuuAU6h7mrsBnJY1HuYbNsQ5hrMVKSlxNmfX8E/gcHinJrOAMaGqZRN1JNHCofpziOPBfOYv6k1ACDyJQedqzWcoOeRwN+Lw3r2yo3MN7Fh5Fc1Hm7fK1xrFDSnkCoej6M8nzaOyVn5PYOI2EwDRaBTZfwLPA6a4K+vgcOeuo4M+NvG6sP4ubHsXNZ0pKmxhEoJFPliYGawM2Ud02bKSATdjNZ8g+rkmDKiEitOMLJQ8Hih5uk/5MYuAUrvadjBXt8dePTOKF00hV4NQS/m72xAdRsdVz94t4rKjgMMlkeneUFLT4s9HkWRin/peYbp+J6RY/pl/Cl30loo3uB7n3tB/TK5NLG34912u5b955L8INpxBMnvEtWJ2c9bj2LLJnkiVzSHMRx49Iqefg9F3E+JFzONEWqA8UXZnCxMycCm+bxstlDu8QTNxrZOJeK1P4hlIK3yhY3W+ZxrsqWBd3T+GeLbPG1gem8d5KHE5umTE0op3HfdKgUjjaWLDy5b8BO5nhXXxmtOMI86zzCWbhBtzGcrkLe3AfX0r3M/cPoYOg2o8n+QqSIaxCsHGP+DeiYq1aE5Hdq5isNhaITFZTchofkUU7Pol7pvFxni5HzuP04Qt4WDrx6QqcLmHJz00zOb/iGfhVqgGuZT6+xrXv4Lv4gTf7EX6Mp4uzX+CXxdmv8Zsi3W/xR/zJw2YlL3Hr8Gdi8QHe2P4SCuOv+Dv+ifr/AlBLAwQUAAAICAAAAEEAMioF8w0BAABvAQAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3BlYy5jbGFzc31PsUrEQBB9e9lLTC7n3amtgtjcpXArsVBEEKxOLSIWdpvcEvY8NyHJ5V/8AhsbQRAsLC38KHGyBOxshjcz772Z9/3z8QngGDsBenA88BB9uAzjpWykWEmTiZtkqdKawT3VRtdnDM50dudjA76HIMQAIcPeQjUiLTJlRFHmja50bkRVy1qJuFApiWVSKUMu7J6BX+QLxTCaa6Ou14+JKm9lsqIJz3JVMRxM5//7nczIZRjXMn24kkUnDuJ8XabqUreN39IO2xB8n17tUUi63T5LqEeIUlIdUrdrN0A/egd7tcRNqq4dcvgYYdxRjzrqJPpCEL3Be4LHn8GdF+v6J/MxsdgZOOetZMvut38BUEsDBBQAAAgIAAAAQQBBwI8FbgMAABMIAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZS5jbGFzc6VVX1MbVRw9m4QGwqX8Kf2rFVrTkmxLQ6HQYiI0TYGiUJSk0erTklzTrWE37h8cX3139NWP4YyZjjrjB/DZr+FXcHruDTsb6Ez7kAfunnPu3rP3d8+Pm3/+//NvAPfxVQYJJNNICQzhjIGJl9aRVWhbTquwd/BSNgIDZ0q2YwdrBpK5fH0YwwYwggxG0xACYzhrYKYpjwqNTks6hY7nHtm+7ToFP7ACWaiq0cCQ33tO7cT+1cCznVZReU0ITGLKQKpjefyisa3EaYHzShxSop/GRQPX3/IhGQS08zO4gKRafkXgPbxvYNg/njGQ3Xn3+mIaHxiY1NsMA7tdqHlS7lqdDK72fK8JXMeHPJbA7dgNuo7vxC/zRV3QDYGb6qWh0Jeer5ScQF4p6Ubblk6gtVsCt7VVy3PDjpbuCBSUlGm4jsPjd3ur7wos6tV+44U8tLR2T2BZaZOe/EZ60mnIZjWevS/wQBvp8g6jT34kUOxto+evtI8F1pR2tme+L1u2H3g/qKmHAmU1lfrW/649igoep7EhsIktA2MnymYVnTAot9sMOXfqRPJ1zm7u7e+Wa1xWcR3uyQnqVjuUSXZhwsBI1W45VhB67JHHJ1eX3myZt8RYU6EU14oGKoPYPGNs2mVrEJeKjnq7qZ0GKmtLNYi2eTLQhqKm0lYbg1j1Wm3wLVWj9hz8uDecZse1j51SFbcp1T+n7cin4eGB9GrWQZtK0mo2eRXk3rUn3bWZqht6Dblpq5UZrd9RW8JdqIsTmMAlPMEUDGyrTsYnRLwTiQ11penn+eMnryP95PXB8VP9/g7RzT6+S5Tv40+JbvfxPaJCH/+MaLGPf060fIo/6OP7RMU+XiVaO8XLJ3iCmD8NHGtU/kOSCPjVfAXDnEp3MWImuhg3U12cM//CheevcKmLy4RXCWe6mI1hNoZzMTRjOB/DhRguxXAlhqsxLMVw/Td9xM84PmI4AH/aMMqwxjDOWKY5zlA3Gc4yY3mIcyx0GnWGZOEi2riM73EFPzKsn3RcdXxxXPq/PAoV+S/m75i9xb8/8CgBkixJNiJzJHMRMUnMiMyTzEdkgWQhIkskSxFZIVmJyCrJakRKJKWIrJOsaxJXvAjBcYa1zrKGa5hjq91jmGVk2Ug38DVb7QXVEDlWmMfPPAcDX+qgn78GUEsDBBQAAAgIAAAAQQC2Z4NeQwEAAAgCAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZW1lbnQuY2xhc3N9UbtOw0AQnHUejh0nIeH9CgVNkgKLAlEQpUFCQgKaIHrHOcyR5Gz59V8UCETBB/BRiLWJQCESzezuzN3s3t7H59s7gFMcmNBQ0FG0UEKZ0B6L1HYDTyg7CP1URtJXdhQ7sbCHgXAJ5b5UMh4QCp3uXRUVGDpMC1VYhNqjkzp2Esupfe0EBM2/JzQ73asF/sxAHQ0dKxaaaBEO/2mZ4UyomGCyFogwliIiNP448liRCFMRElrf0tRRHl8PpfIyVSWzUabSJcGIfl2NofSUEyehIJwsmvaXjZaZAZtX3AfhTqJkRiie+2ORjSeVuMlb3jqjKTPm0E9CV1zIrKj/POsoM8Qx70Pj3yiBsIo1zgjr2Mjj5rzmTTFuca5hm7OdOU/ZtzHuctVhjThavRdQ7xX6M2pP+ak9RjPvUUYRFjP7uVP7C1BLAwQUAAAICAAAAEEAfTCm0U0BAAARAgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVG9waWMuY2xhc3N1UctOAjEUPQUEZhhEfD9hCyycuDAuICw0MTFRN0Pcl6GMNWM7KR0SP8uF0bjwA/wo451xAxo393HO6bnt7efX+weAM7RdFFCsoORhBWWG1kTM/TCJhPITo+dyJrXyZ5Zb4QeJCBnKA6mkHTIUO927GqpwKnA91OAx1B/4nPuplbF/wxOGgp4yNDvd6yW872AVjQrWPDSxztD+f+RIJzKbGWo1lRFD45cTg5twY6WlIzOGjR865iryr5QVkTAkqRqRxDLkJGguCIJ7bSzRTiAjxW1qBMPpsv9gUW6NVFH/LzIkj1Kok6fl+edax4KrjLzQE5HdXSpxmz6OhRnxcUyIG+jUhOJS5k3+1uPMACe0oAJ9TwnkiU2qGLawnWdaGcUdqgvYpWoP+znOsv+jeEBdhzhG2eu9gvXeUHlB/TlXHVJ0c+8yuTuEHOVOrW9QSwMEFAAACAgAAABBAFIGhWJNAQAAAAIAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkQWNsLmNsYXNzfZHLSsNAFIb/adqmjdXWeq23hWShLgyuXFgKUhCFUhdV99N0iFPSSZiZ9L1cCS58AB9KPIkBQcHN/OfC+eb8Mx+fb+8ALnHgoQLHRbWFGuoMnTlf8iDmKgrup3MRWoZ6XyppBwzOyemTiwbD8UwsgzCNhApSnSylkYkKjOVWBI9GaP86jBkaWpgk06Fg6I5+qBOrpYquGKqKL6jnptxaoRWDl6RCc0ssQ3t8j2RWxsFIGksDzYmMFLeZpin/V7v/94ZBfsdzYsiBR+CFNPmaVBsmMyK0R1KJcbaYCv3ApzFVvEmx7o3Mk2Zu5DyHkpOxMPaWSC56DEf/m2do3Skl9DDmxghy4tBr4AIuvTNQB6HhUcSwUmqr1FWs0dmmuIIORetlvVsqy3+Izg3KDoscqJ29gr0U7c0SD/hwsFVgtrFT6C72SD3quhTvo/cFUEsDBBQAAAgIAAAAQQAFww8njgEAAFICAAAtAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJElkZW50aXR5LmNsYXNzfVFdaxNBFD2TxEySbpKafmi1Jn5B2zy4+NRCRSjRYiFGMEnfJ5tpmLidXXYmAX+Rry1YCn3oa6E/qnhnUhERfLnnfpx775w7t3dX1wB28aqCHPIchQAPUGRYnoq5CGOhJ+GX0VRGlqH4Tmll3zPkt3eOSygx8A8fDw+G3UEZFSxxBAGqqDFsjeU8jNKJ1GGaJXNlVKJDY4WV4dDI7PXRWGqr7HeG4FSkqdKTr7NYGoZG98/Wvs2osO9GLwd46OaWpkKYQxVLl1wJsOqS9UhmVp2oiMa7GkOhk4wJ6l2lZW92OpLZQIx84cTXV7d3/t3DUO1bEX37LFLP5nj61xEWNIZKP5ll0f2mspPzxpHocT1p7KfEWI7nDM3/n4CUH2kts04sjHHKS79vgrdwPwHkwZxq8pgT6rHqMUce/RHZNYq2fAwstS/B2g1+gfK5J6+TXYx6jAI2KfOIvEXTHqFrWmn/RP0GFYLGD3AXnfkNrrnoKS1skOXI1TocT+hZm57wDE2PLbzwe+gy5L/Exi9QSwMEFAAACAgAAABBAJqXvkcnAQAAqgEAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkU2NyYW0uY2xhc3N9UD1PAkEQfcvHHZwoCH4WWlEohRcrC42FJEYNwQK1X44JLrnbJbsL/i4rEwt/gD/KOHeSaGUzb97Ovpc38/n1/gHgDHsRSiiHqDRQRSDQmsmljFOpp/H9eEaJFwgulFb+UqB8dPwUoibQndAyTuZT0vHcmqVyyujYeekpfnRku6PEykygnlHyLLVy3LcHv8Yjb5WengtUtMxIoDGXzr0YO7lWKdNAuTspnUDnj+bKmJSkzkV9M+FfzYHSNFxkY7IPcpzropFZ2IR+TOp5kJNcL1AbkvM3xvkQ2wKH/4fnOLdak+2nHIo4RbXYBqcI+VJABWyOiDuBtRU2VriOjQJFfkuuTWYHBQeqvTeI12Lc4hoUj02UsclYQhudArewwxjxNOR+F/vfUEsDBBQAAAgIAAAAQQAjYKgOUgIAAJQEAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyLmNsYXNzjVTdTxNBEP9tv64f14IVP4oCghXaqj1Rix9tSAyEpEnBh6Lv2+vSHB535922xr/IV02IEh981MQ/yjh7bbBSQnnZmZ2d+c1vZnf295/vPwA8Qz2NCKIaYjriSDAsdsXAML2ecAzPdwdWYLmOEUguhdH2hMmQaFiOJTcZoqXy2xSSSGlI68hAvzD4TSB8hqznW45pedze8d0jhnLr4ohisyscacmPRDOHGQ2zOq4gz7B2yTiG2IFlC4a5Url1yAfcsLnTM9qSePTqGczhmobrOm7gJkMudOhLyzZaViAZIu4BQ7E0Fvi6cyhMWR9hnbrWVSPmddzCbYZ4YPqciludVlxb+YUkFhWDJYZ86RzkZaxouKujiHvE5jKYDLrHg+CD63d3wurzk7VTZ7hpBwyzZzMypNpWz+Gy71PoxpnjxrSqXpl2fZNAEu/7ruSUYGYMYZd7dFT739KYZDdm2Xb7HVuEkLEttysUoOWIvf5RR/j7vKPqywTC9IVUxVLCbFty8x0Bj05XJ7p6TkaFn267fd8Uw56lVDVV5Uf4eyKQu0JlDDRsMKxMbwJdQtNxhL9l01UoWsl/jzI+uqYo+WGd3k6EhjEGph4QaUQZa7SWSI+gTFoF90/3D0ijcQt1pqaW1oe0WyDJSMYr38C+hDBVWhOhUaPVwBKFKNf9kWulcgztJ3JKfEX2BFc/k1r4hdQJFj4hqzbHuKPsYTqFlw7JVpEnvEekJRHN602NXvGQ3jqieBxqT/B0eI4aTe8y/TbAPO1yZHuOAlmSeEGyRvIlCn8BUEsDBBQAAAgIAAAAQQBiwAwBMQsAAAIeAAAkAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db25maWdzLmNsYXNztVkJeBvFFf5H18ryOlaEneAkhJAojizJiCRAiWWcBMdOnCjOIWOwzbWW1rZieVesJCfuTVvoSW/apk3p3ZSWlqPgRHHL0QNaoKX0oPd90fu+ICF9s1osS1rHslu+T97ZnX3vzfvfNW/Wjzx74j4AL2A+FyywCrCJsMPB4D4gjUuhpKQMh/YMHpBjGQZHa0JJZNoYrL6m3io4USXAJaIaIsPKuDweiqWGZSWkyVI6nRhWxmQlE2pXlaHEcJrBLsXHEgpDY0TVhkNSSoqNyKFRaWhUCsWSCSJNh3SK0FZ+DXPxi0TUws1gy0ykZIYLTTjVsTFVoYEvYqy1X06rWS0me3uIKyzAw3CWjiWbSSRDWzVNmogk0hkXFsNajXosEbBUxNloYKgr0LWrySSBTqiksjORkTUpo2oMS3xNkQJRlzEfrsZyrBBwjoiVOJfBU07CIIxI6W75UEY3Xz/nOE/EaqwhfIo+Xfec7BlGJ/3XFvkimtESyrCAdQzN8zKHC41o4r71M3T5FmLKSKkW4abeagTRLOB8ESFcwLCoAJzbmKBK8ThDva8cWFO/gA0MF80RDdvkdExLDMpGHO1JcZekXVgPK79cJOJiCl7UJpRYMhuXoxOKqkyMUby1+Pqb5go1c+HkzU1oERAW0YpLGbyVBCypEC+WxnCjL2IWUOEFqjVfOOS9bDITdmEztgjYKuIytFMWLUQI5f64lMzKBGpxUQbsllK0gBMdIjqxncgGJ7qlMUrWVb4SKjOuLhE7sYsSgEoGhYlvFnv1l/IK2E2KFOZ6NFmmeRciPCqc2CtiH5frfM4l1YiiR8DlInpxBUNNkTiiI/zaRFTOlMKjKYqGPl4j+ovY6IWAq4oqC0nydnA51RjANSKu5antHJYzvdxyAiSGNbNl3S7+0JnNZDWZ6x8TEQcZ0SEfoixK65apgDXMy8oAhkWM8LUdtPYuecKF63BAxCifsg5zvccY1s4RBXnvc7OpIlK4nlhTWTLPJSaZbJLbZnUsXeSyHVJ6RHeZBquHNqBxEQdxiJSWYjE5RSvt9UXOvKWEzxBgQ1lFD53QZQmiTmfHZF6jo3ihiBfhxVSLh1Stg8AzrPbNwcZr3Ca8VMTL8HKGpVRnNJmrISW3Jqm2Tyf7tvKAn6tuzOCfztVX8Fx9JcP6eTPzwLlRxE08De0Sf80Rv4an/WsZzi6K6xnJ5QHD67nx38BwwZmS1sw4At7IsK5AQ7tHLKtp3Esdh+RYltN3HOIOpRsXbsabRbwFb83nRbuUTVOQLy3a9npGNPWgNJjkO/fbGTbPFvaypqlaOnS5MqqoB5UeNZWI7dH2SlomUbSmgHeUVQrKXRdu4ZUiicM8Md7NsMVnsrvN5cC8+fWcJ88dwXsF3CrifXg/g79yVvKWXltLGwBDCyc+SPF6VdofpD8XvPiwiI/go8SVTiUTmULVnMnU1TRQPsn36o+JuA0fZ7CoQ1QEfAOz5u70Hq7Xv9tFfBKf4tkZj29NJhkaZinVTf1O3MkAznS3iE/zpsBBCaOOy7zXulfEJG+QhES6YyyVmXDiOAMLclgnREzhM7QXHFD5blrkkPYRSYvK12dlJVbUhujNFY8VE7vxfuc+Efdzb9gU2pM81N8+yAP9cwyD8y0uZtFx5tTwwIoviPgiHuLpmEolydHn+ky5Oo0bvUR9ScSX8Qi1ExToVHLlrqGtg2nSjKF91to7izjTMvwYQ7Dy2rInxQP7q7xvfJwy3STUzLrCKjyBrwv4hohv4lsMG+eznndPqkdv9x3bOiIdPR3UIs6jkE7zh7kO3xbxHa6ANdrR48Kj+B7H8X2GuNl2OmtqL2h5vm3Uo5nh6jnXyh94FtKRN/VSbLercbJWbSShyN3ZsUFZ6+EpQd1KNCPFRil4jeeqKMW4xPsEhlvN07e13JltZd2XCVElzUlrZSanBdvChUgrqy8lecngmq71aQG/ooPojPKgkGO0bCojx6eJGMbngX1B0M1RMRx83o0+28r3+OaWVhlBsZYLNJBJbBTYetVE3AgC+0GNTt50nC5rSyjuB54/TCT9htaelvLq2Va25rySNtzTU5HJdDKGQEVNf6ufRNLhxJbUD9w7Kyxtc+xo/ODDcM3/TZhpkFON55u9TEc//5nzfSYfQ9v8M7hYQG1SGhuMS978YdW7kSFaGmLz9KxJH0VRtMhYR+/GvRtoJyxbZo6gNRGznmFHpWLm2qhLZVO3tn2e34bCs5wrqDJHdYLOBN99RKOxOp8TM7gvU9VMOqNJqd1yZkSNp2sdjLmYhVkFZhOZnTnoaFZQOKGMq6NyKKLrShzSkBTLqLx3rh6b+fTYzAbFYMovsENS4kk57Y2o6mh2DoMVMZZ++qr8ZX7JM/M2lb9tl5LJKNW9sJs5S1qu2Q/cvbUCc9EJkFWL+Bf+7WY1DN5Zu7UZ0UV2r+V8bhH/wD/dzKOfZP/34Cd96rjcehH/wdNuPO5mZzM0mn0ILJ8ipZZx5uUinsFJN05S/HQpCnVZSWrV5bTA6AyxYf4NE1XJ/GA3Tl6OfLcmMC+dhiqKHIE1FvUYZqQkN0+M9XQmtwD05+GfyenOwz9p07iIjt12/JCuP6KnjfzbO421/mNg/sC9EPzBe1FzF00x/Fhns9F1OV1XoArnEPtKerMPu4iRC7iFf7SnsW8Ki/uO4azuQA51DC22BlsOyxgOo5HfrWJ4AN4We/MUGvv896CmwX4MvhwCFlxx9PSTNCPQq/UkYeOKSVyYwyVWOrC1Hce2O3UUXJUltBSwmpCtwaV0cNuPtbicxp/oqCyn4BYQFLD8aTpu/lTn+hmpuhM/J4Rc1XNp5DYR/AHrJHbcOY3RQSPgxy/0ewtuxi8NAb/WBewyBNxGI8c6NIUIadrd7Q+Qsnty2M+Qw5VFqNunUQ+02BvsOVzN7687jsHD8DbziSHdJIVXk0g8gGQOipWbJNdcAL5MXzVEwNfjAmzAFnKbRGMcF+rgF8N6CssERAn8M+h8mtjKoTxFUG7CdsNtnQSF+71xChpByewO+IMnkAXhmLCAuyOYw0ss5IMbDB/kTbVI59pEqrTQKWOzIfs39Pa3+J1hpj6a4UET9Acm8aocXs2tQzGxO2jYpj5omOa67mYyCKF96q5psC7dR9sQQIcOrhqWk9yz5NZlJrB+Twyd07AuppGzLzE8FPEHTuB1BqpAKYwd/Esw6sjDeVl/oOc4ZAPGlUSry/KTZ66w3R4hNG96EG87DLv19sD9esw4IJAuM8NzL1330ex+khUl2T06CBGW7UR5EiKnL0fxR8qtP+HPBoosmY8b8JIp3EIo3rmbG/Jd3c0PYWXzJN7zEJYG+ej5gGUSHzqOozl8gtIo6Lkjh7v4TWnk9JMuA4T5KjTgajTjGrLTtYZx2Sn+b5Q+gQ7beVX+Qqr8FX8zVNlEIwda58/hHu47gR1FleeY/zhyhWXyCRTXRQqw1HQIlJZ5cX93u3h9N8rNWiPsajiizwbzwV4oNnk5XW4L30oMlnWGMWqb/QEK0QcMZ5YytRAT1fs8E6sjNbg3dgaeqzdBKjcn8HnO/bCVpNRP4VGqWUf6mhtsD8PpueMo7A22Y/gKf6y6G187CsfdePIYvpvDDyx5JWf6uUUvQhvQhna0UhS16OCPwHaaDGwX4NTT0Zv/wSGg3oll+m8l/WjuNK/DpXRCOZ1OWlNOapsmJd+dJt3KKOwzKQQ8QZ6gTc0w6yrDsU6jbpdWwzD56ZSO+Vmc1qujjaatTGBVTDTuFrHFxt1ZbIl+t5Q1sBXsHL1M29hKNLJVWxoo9qLsPAf/LvIoW72lga1ha9k6NPwXUEsDBBQAAAgIAAAAQQBkXu7JyQsAAJIaAAAjAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db3BpZXMuY2xhc3O1WAl4XFUV/m9mecnMa5qmDXRC06Zp2k62ThdImoW0aZLSrIUmTYWq8DJ5SYbMxps3sWVRFASpC4qCFcUFlSiigpQ0SbWCIpuo8LmjIoLihvvG0hDPuTPNZCaTxX6fTb+Ze+8799x7/v9sb554feIkgCrR4EAGLAqsKmywC+Rcrg1rHr8WHPDs7b1c95oC9jpf0GfWC1jcJT0KMgWWSaGo6fN7ug1d79DCDiiwZMEJVcESFdlYKlDQpw97vOEBPegxdC0S8Q0EA3rQ9DSGwj49IuD061qfbrT7IibNlrYnlJLCWla2TEUua8oydK/uG9aNiBMrkKfgLBVnY6XAisSexpDfT9f1hYICmT5TNzQzZAic5S6Zobglvl7rRD7OUbBKRQFWC+TOFhFQBrVIp37IlIZfwjsKVaxFkYA1KJdXnNY9A65aBcUCKxOmh/2aV5d2d4SGdQUbBJYnTmswDO0wI+DAegZwHUpUlKKMzug3QgEBd3s6VV1BLRwZDJnFF2qG6WOjCa8KbFLgUbEZWwQ2LG4bYWXoYb/PqxEFGQdbHNiGcxWcp6KSnCNOtDSvJWjqAzrDMqz5o/refsa2ZSYAcQnCtho1CmpV1OF8geyEtWwooan19QnkuWdjV3KJgxDYwSbsJFKSqOO9UvUuFY1okk4RIEQb/H4Bl7s9nSfUMm3V2K3iAmZZ8UWaA2HzMK+1qGhlLXa6DKlQ0E6YhYwBjxbWvIO6Z0jrH9I83lAgEAp6usljvdOYMdKdKvbiQgGbyY/orjOM6TINX3BAErJPRRe66a7hBOCCQG5DD8fbAcZw9s6Wkh6+4sUqLsFBwmtANxmvljTexny9ScWbcSl7fdDsYW6kw9IpTmjMQa9Au7t9cbbVpiLekrrAKaBvVgro0smDvbA4MYBBBT4Vl2NIYElSTBPaQ/rhLrZmWRK3tETUBjiyg0mbpNo2hBntK1IDLo4Wb6xhYy0ORDGs4C0qDuGwQH7aEIgawzo9tEviyOk700Hj95FsxKP1BXxBTwN/1s7hYOk8lMy4WsCzgFoJfJMe8Rq+MOty4Cq8VcXb2PUd0/4SUfB2gdLFsdcS7A+xmutUXM94WYNaQHfgWtzAfngpk/MudqqbyNfThV+6bPZugXMXsGT6/H0z0rwDR/BeFe9jc7IpyIiqffFMw7nu/ez/H5gncnv43h9U8SFWYPFFDAW3CayaC4jOUB9ZeiuOqvgIB0OGr4+p+KiKj3ESsseSBev8uIpP4JO0FCs/AoXkVfOplZzeqeLTXB9tXtpmsHE7cqmA3qViBJ+jZS0c9pNbrUny6/5oUFrj2R0f1DIFd6v4Au6hikdnhKOm3tLf0BshxAQa05Ayr7q0GaENN+RC4Msq7sV9AmcHtCG9MRT0auYBnzlIo4ipBbnkUv5uSRNQudQR3KXgWFKQ79Eig7LO3x8L8uMqxjBOKMpqQMpWJlk+g0lG74SKrzIr1ojvSiLhJL6u4EGuMQ8ldRxNoWivX+dc1zTzXrFlupcF32S8HxZYmx7nXb4kpB9R8SgeI3YCujFAeg/Mie9CiM9QnAbzXFjxhIpv40kuKF6vHiYyd7pTOpqUaescFjBB0YCsowP4rorv4SkqXf0ho5ncU6DIvcC2kh77jqcg/zHSP1DxQ/yIuq0+iWKiQDQ58BP8VMEzKn6Gn5+u09KsDs2kk6zkDWSHlciQss+q+CWeo70B7RBh6m6Krz/P6y/wSmtrSasDv8GLCn7L7P4uSWt7KDhAzY+7dSaCvCgt/YOKP+Il0k4hIbB9UUyloYLu29XdTJVZUHFfctrZ41ZndVFy0syoQePdyXTUzY6D5AKVRqCe/gRa5lZ0uiNKKRLpRGK6rI2Ub7gX9gX1zmigVze6NRkRVXOlyfZ5m2xSuaTL1LxDdDGpSeHesCu9srq0rSZ3rXS3hQ+y0jI1Bj3/ez3laFhIv4JTAsWL0UzVs/kQh2Csek4JbEwc5aU8GDUMVtx8SPdGWWhaWhFCYHUyN4YRDZt637SMwOgZGVi36AbsTIrtoggaPtMmML2/pnaG6aVKelKbPWZbYE/q2pkHoI3e17gC5bpbZ59TNWtx7gBNJCRWm+3XAr19WrHUXrxVoHmhhL5w5Es41LhiaoqKKRrXu9Psm9VXJm/bLLAuzYtDak9NodAVihpefbePk4gz5gqbWIjq7q5QyIyYhhbu0M3BUF9kqV0sd4gVIk8RZ6nibEHv10WJI3zB4dCQ7mmXl6AdWr/mpddk6nmcgZmzJ2feK74pdsAeLdjnJyjbQ6GhaLh2Lr5nb+w+HNbP7GHsyPn3lsx+2qj5/V0+U6/NwU2Eyjn0diFWqWKJyM4R2bSwxiEKxVpFFFGLJdZRXpqlIWZRrOvafRqao/9/aOLiB+evlalmZor1VHhFjSDbNrKxblU4hZpD//ESrZVTIyEqVLFJln9qM3LE5pQaHe/RZq+kaeRyBEXTxsVV+B46/ly+0nmqyBKOHFGV8u4yb6S1BIO60einbKhHFLIPq+b7WYQahOkcqAh6a1i/KLoUsSOpbKQTpb4wJowt9KaaQb2ZBfn4E/5MjfpfaJaBp5HLP5vR/K9y/jea586Y/x1ZNLbBTp//oJVa0iDo+5zS4xClJ6BcfBxZD8CRGObcR48F/kmf2SQMrKE2dR2pXE+rdfgXKSVFYiMpzaKn95SNY7lAR/k4XIJeou6gwRqBB7Gu8wTWk8qNNdaKY3AfQ3mNzWU7WWm3VCp5Sp79ThS4bHnKpspMlzUvcwxbx7E9AweuV8TI1PMVo6hncZd1HA206rKNo5nV20emjrqsPN1Dy3Trtotj2jtiXxcdx356brWM4w0ZdItto3ijyzaKy0amLiu9V0LClpVSkwuUEJilZFsZ9qMcB1EBHZtgwIOrsZneGLbgbmzFv0myGrZTUBTkT5FgpgKnghU0U7BOQbWC/1AHgJdReAqraD6FKmTEZGhrjIeXCaxX8CoByuC9SOAtoe+qE/ASRHoHgdgvMA6/QGdFHMmCijiSbTXWcpd1FKFxGGT0yNRzJ+CkbZHO0vIxmOO4UqDGylDJfS/wSG68iiEcxTUxCbvLHpc4ySMpcW2NwhCy1DtcyijeSfDVZJa5MsdxI8N3pCbLlfXI1GOurFG8J0HBGFMr147j5hoH77wldojT5YwfUsQjecitNarL4VJH8WHJ8u3Shmd40x2PwuFyjONT9EYfmyoZI3DKMYlXOitcmXzMZ/KcLocksX5kylWR4HEXcuhzOzKJoSrUYAc5uEZeeh3Ox22op5fvHfTCuROPoAGvYZdwoFEUokl4yJSt2C3OwwWS3/1QJ5nRAJH6KoomsVzylz+JtQquosHraFVwrYI2BUcm6bLMOkm6s50XiCksh03BawoGpAbeCOI6A5Ok2k7fr4u4H4gMmtWhNxZEdDULFPo2ymPo2dixJXq1PJLosQdX2kuPwVFGLjCBz4L85PMWehKghS/m2SfwJV6KucZDTD7RdDsKaUtOASE+ga9Mb6nmxxw5901DWETgAe1Yiw5sQCfBuJdA6UArLkQ3LsIV2CchUmE5xa5PVjdsiFvDuSRbWOPWFNCMc4uNL3vvdBaxy8We+BYbLduFEt/yLD3l4285gfvJox/o5EuPY5RjYXmSV++f9urqGEzJLr1t2qUlXkpFnkKmL2XBCYEbQ2P42gS+wTh8y8o4PT4yNRJPeTVWPrTCZV0zgcdZ4jsZcFkTPpZPdwQupXteRtlBg0n0XQMvbsagBCYf1kmslOSTv6yOucYrqGYHiNmcmePgKhRPwUdJE2ef3qXV9tOGZHLESUO28yhhSNZK+wo8XZqXJUNHxuTJUXyf1sikHw+N4RfVFI8Pl7msjsIjK+2hm8fwqzH8ehy/t8wkmX9qAPrI3XS0oZ+sGIiTmjEJ1SJZradbUvmO37KQdjJvmfEsnsrnRSRNnc1saZnQUqU7qU9YKrHIEcvoezNsIpfWXCJfFIjVEKI4Pt8gSuSoVJQJjxxtEdtEpdgurchAhagWtQRVnagXO+H6L1BLAwQUAAAICAAAAEEA7+f+vPgEAADSCwAAIgAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvTWFya3MuY2xhc3OdVmtTE1cYfk5IshAWCZHSxgsiBg1JMFhtawlSERXQoLWhWOn1kBzCwmY33WxQerP3/9Bf4Nd2xsugM51+60ynv6I/o9PbezaLCUkMqZPZPZtz3vd53vc577n89s/jnwG8hu8D8KBDgVeFD36G4Drf5EmdG/nk9ZV1kbUZ/JOaodlTDB3R0aUudKJLQUBFN1SGQzmxmcwW88JIWoKXSlreKAjDTi5wa6PEoKybZcvgOsNIumpZtMxNraSZRtIdTl6ptCmJvk9FL4LkWyJ2MmIIpatBZWxLM/IpBSGGPqe7bGt6ctESYoEXA+hDRwAvYEDBixLnJYZjbRCTVbSRZDRdJSDwVIgUO6DiIA6RKDybFUVSZzxaZ1XrtVo2nBySF7QZ0yiVC8JKdWMQRxQMqTiKYYaeXd6U9qppXeLZNYbh6B5Io0sKIrtkmOOlNUeGY+gIgeGEjDbKcC2abjVRqf+ZglQ4piKOBIPvtqXZgiHSRMB62KVunERSwbiKU3iZob86PmPq+s58dxKgxW3TYhiI1sYy7/aThmfwioJXVargs1QgjSYk5BovXRN3bKdul6XHhIoUJhm8htPdv4NdU+1UWFO7FkElEzln51VM4wKhFcvkfDba6NvY04RAandRxSVcJqi8IKirz1RudzG2quPpYlHXRI7Cn9uj4l3LAGblSpnFVRVpLJAoWbO4RRUTbY+oi1yvq3gTN0jpAjd4XuQYemsmKyNsmqcMFhW8rWIJN3fVekZm7ue53LROqy9cW+rVUkiNLjNMRNvaOpootkRZzZg5IePSDHGtXFgR1iJf0amng0vevmj9GmfoytDa4HbZIqu5+vHJlkVOSTUxmKKfJMyRQKGG3YKCvBHdkyTeVJ9nkElMvyUK5qZoIS0Z9WRsnt0gRleUsea2TWmkv6rzwkqORyi1yClnpnYn11KsulieYul6ZJxhvg2sdupUQgcy1JkVlzWZY8DZ8U5KNFroF0zTLtkWLy4Ie83MlXr9MAIwUVTwsQoLdIYNV4k1Y9PcEMm0Eyl58FWepb2Glk13ofbf77Ur2nWqEMxxI6eLUiRtmhvlZwvU6Li4VRTPN1ihbO072jg6QxORoY04FURZbgttbXdLpN/tAB3id1SsQQvik2pVPMfU9Sr4TKJ9rmIV+SDuMsRbHzP1RTVvGMKa0enAEyUFX9M9pK2JUfAtw2BrU1pjFWM6yzrpEgV6QvJWRF8heYWh1k9nsA/v0PsW/Tstr1rU9sYegcXiD6DEEg/Q8xN1MSw7bl5676d3P7ronNiHARp5F++RowQ4T60kGnqCvluPsD8du08Y99HzEP3xxwgD2zjsQfzHp4j7HMIwBXiAjrCDeN8J8wMa/RAfuaiXyUZaDT/BMUIdWYjHEo9x3AXboUg8xGh9pEcId4jiPE5XmRMuNieLFWRd7DIh+6g99xR7G2N0HxnbxmmGH3CQPl5n+AXnJryJsJdt440O3Lz37x/1tJ4a2hjRxjGOBCYxhpyTpudvULUMKjjzJ4VUCUUEPbJuXPVlKH5qUzXQMxPesPdX9DzBLEU3fw+dYe9DXJnwhX33nSDf8uBmPBH2VeKqBjLgZHWUiIcRodvWOL0nMOIEo8LzFw4rmL1ITzAgF4IbwoirdE8sniD8KmhFVFktdMMkk3WHaAO6Q+VBgfpsbGLL/foUX+BLGguQx1f4Bt8h/B9QSwMEFAAACAgAAABBAMxerDVxDQAAVSAAACIAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JhdGVzLmNsYXNztVl5YBTlFf+9ZHdns/mAEA5ZEAgQINlcoJxZkIQcJGGTCIEg8cDJ7iRZshezs0is2mrv27a2Cr21lh7WopU1Ca3ay1pr7Wlbe9fel72rtSJ93+zk2uwmgbZ/kJ3vm/fe947fO77h8ZeGHwKwmW5yIQe5CmwCdjgIBYfVo2pVSI30VrV3H9b8BsGxLRgJGpcRcktKO/PhRJ4Cl0A+BGGWSZ4wgqGqVjVGyIn2EOaWlPom7HvzMBtzFBQIzEUh4eKAdrTKH+vVIlW6psbjwd5IWIsYVXtVQ4sTXCE1bnT0qbpczMkgar7AAiwk2NVAOBghrPFF9d4qNab6+7SqfrWnX63yh4IsMV5lUlTVyr8m6yIBNxYza1jV+1n8Ml8WXVrle6+Ci5kmC0ldNNIT7I3nYRmWKygSWIGVhEsm6xINh6MR/pHkFtdeLR5N6H6teN9ATGMf79zbvrthL2FDBlOmY/e6sATFMoCrCVeXzMwZF3JOaad04VqBEpQSlG492q/p7MSibE60POR1ooywIqSpAU2v1LVYKOhXjWA0Umn06VHDCGmBSp1j70QFYVVPNBSKXjcNYRVh5H2lGjKYOhTtrQwE9XhlMFoZVo9Vdg8wmCpj/CausU2BfKzHJQoulcjdQJg9BitfMM4wbyrxpWPfO5Od8ViXkrzyoE3ylM2ETTMSOkmEdPNWgWp4ORtiepStMIIyGwrSKRVs54Qb29yna1qHZriwDbn5qEGtgp0CdagnFM8EF5xwAS3u14PdWl0oEWfHErZwPk/DWz+Rh2GTCBmMy0bsUtAk0IwWxvaFCOFUjUQD0va1GdVIgXa3XDQmjIQus8GHVgVtAu24nPE0Ax6ubb0aHzV/pHKNj44Czsv5Yy6uY3zyPqMyH3uwT2A/OgnOIKusGlH218IJ9a/Z2mdcXIGDCroErsRVhMLJJJxTfWq8TTtmmMW2S3JcI3BImmGL8LYClatnNoPa2E8uXAu/QACaVCnQYejBSG+6YaldVqgXfQqCAofRP6GWd0hn5KqBAGFBBgSXdsmKExaIIMqaccoHZHh8mXzkTe8FCo5MQizvuxCTiF2PfQoSE/pQSlsXrsMxBQMyqtcTVk+DpVTlIdSUTLZ7WjSnmBsihj7AaLoBNyq4SeDleAXBM3NWruqp4knwTp9B4xiLU88dJjPXglvwSgWvEng1XkPYfIFyOJL1B9tqW5vrDqV6zaG69rbG5l2ErResmgTQ6wRejzdIWw3GQZiwZAL6U7vS8/zjLeSZ400Cb8ZbGDZcnhllvmn71fhojBfdk4iYCKu6XNcCsk9IhW7F2xS8XeAduI1wURY9ODXUyECravj7uC2VTC1TpqET7xK4HXdwUsQShqyI51HWx2+5YOCEwLvxHs71YCSgHWvngclW0lzaLF+9T+D9+AAhL57ojlupu4BfTsawpL5T4C6ZuA7tSEINxSVS7xb4sEx9W0QNa4UgfETgo/gYuyKs9mvsSTbpQNDo46e4obKPeXjKmCEZD7xH4BO4l1sS8+pGXApKKxAj/F1SmVMC90ll7EfVUEKTPe1TAg/gNEHICW+f1dIJ1OLCgxhUMCQwjDOEpVnniZjZBu16alIsLGlJLy8yWHe6+KyHBB7GIxyxuCxmq0qyzyhSprclNdt+TuDzsjorwXhDOGYMyL0vCjyKL7GfTTv42EUTID6u1rnwZTyu4CsCT+Cr7JpMRMyfazZaz9QFc2IL+trIxGJu+6KyID6Jbwh8E99ivIR4o1NqZzYOdudT+I6C7wp8T07p2ebt1tQMnKuGQgq+P6EqN6nxPrMqP41c6c0fyWIvCvmy8BOBn+Jn7A3V79di7Nobs7rWnOe9aQFKW7a0TP0+Y8bvDEoAJ8Kabsb75wK/wC85aD1RvUGVSb0yY1KPYyvtlD76tWx9v5E4Sj+1U3a43wn8Xr62X6dzd5fV7o9yrns2/YrD7ZJLWy7+LF3zF3MG/y88MhOL/ybwd6mHo18bMMe9p/BPgefwPG/pWjh6lIHgzoYvE+gvCPxbFo98no0NNRiJ79ZMsJ+VDfaltLIwVUGbzelMRDlcdLgrMJx2zbCie9M8mCGTySbILsuu4PGsXa/XelQeCV2kkFOhPEEuyh9BralUc8TQeuXIqpipKmvr2mnKm8XChjxJs6REtmfeaFkZzTbzfYGgucT3V6cR7Ritzi0ZJysnzRe0QKquyGuK6udqbKOLGCC0iLAzHW9ZdcyKgkLYabGgJXSxvAfHYiGeN5aXZORqtB5MtZYJWk5FPObz0Mi9TGvuqe2Oc2wIdVmbWhZxGeBQCAet5JZDq9KapGXVDFvNbFotaA2tZTT7Q2owzKiqzSTtfCaHLhbma6itl7fswsmyeP4daYpWIXU2tvt87Qckvb2+uWN3B9fZDk5kNXVjKE67im2bLPMyr7zQT4j0tgzQS4eaZGua6TV+ys8XXaV8M7HV8b1AfkgJRrS2RLhb0/ep3bLtzuowVH8/K2WtXQ3HZEWXPUqhTZw6Y5pzkfAndF1Kbjim+ROSaJRaoS2EZRPt0vVEzNACozRy0CvN7orzCqjpoJsvrMpkjNIMFMsYW0fqUwXfRtLbQRYwzAmp4e6AWpwq0cUbCF2ZK8EUhWGGZsvIC+s4noCKLyVcP81Z07Xi/5kul4x9bZlK+EyqR5rk9eakN2Uxla2GsW8xyZZVvM4sL+dRTDJNvJw/qWtRY9BMJrPVV0pCvs3ujEYNHujVWKtm9EUD8TkO2u0iH7Uq1CaonfiCv3JMZjByNNqvVflMFZlD7VH9RlTeKPPD41dPjDfVYkod0KRGAiEtXuyLRvsT0zh3AqP5ne+CXqaOnJq3dPLbOh4+O3i68hagn73SIYv/PkEN1FiAe3njgIuuoIMKdcmuciWX3UkSUhal7jaNI6654//vGov8yqnnpHQznXQ1IYe2F9ChtOEk+z2yc45CqnRMt6AdVFNAAcK2C+6HKXk9Ul6voO10GXs5KFeHBdXSzgIKZZ6aMmVfAV5i7qjkjgmqo/oCqneSvFOwYE7N5khE0+v4thfXuKccJVSc12dnbl6p7+Ni/HcHheQHoBmFV6EbJrSmTKRyLjCJsZ4vOjkA8rCYSqgURB5e5cDD67Jx63Jel49bV6JQ/ocEPxfKT+PmrxuLzd9qeJmuQtJRJdPy/dfkmcvvRvarIPiqbqd1vLOed+6CHTb+rfE8CPIMQjmNWZ6y05jnKT+NizxnsORg2f1Y+iBWncYaz9LjmFPoKSwvrBzEupNwyedBbDyNLfeZ0i/hv8ug8N/VLHUlX2DWoABrWeMSFLO2O+ChS/ltBXLOYSNsCmYrqFHwFF/M+fkcHBP2cszn9WwCXwg5zlLhm3glFW45g20HH8RlPs8DmDeEHYQkGpLY/Qj2DIHnp9byIRwgHMcSfuA8eATXtpVVJNE9hJ4cHDh57hlmXFOWROjUqOqz+WIFdrETVajFOlNVDtNZFCnoVXDFCyiiDbznYPqNtNly6Vb+x5cS/iv1e4xlOPn3yBnEWD+9jY/ZMgQOfbXNbbN02i+fTKWManuZ257E0WqH2/EoZrsdSbzsftx8NxTbSdhyNykLlBNYxDa8lq9ZjmG8ERjCW3NYyKwKt52G8M5cac3JilNpEdjIamxin29mB25BE7YixAiJwmuatQLKWcxT4GSzzqJCgaHghtwaehFL6HnkvcCiUtZVwyXHYwsucbZO+mi7x1OwPYnjtmuTeG+rpzyJD55gzLA7PzSMk+BYfPw43Lz8JNskfyTFccume0Y1LTRDuQOzUMNIqcU21JjaCdhexGpWai6rxEd72VMp9+5iDsmzooj9ev9tJzC/rCiJJC9mDeHTOTiBPI/c+cwYIF1mojWiCLtM4TbkLLaPjyMnxMOjBzzO9C7+vd6Um4rZZ2XMlKKTmCdXXyAM4rFH8GQSX99s55MvSuLb1coZPM3x/kG10wp8dZ4niR963IrbttBe5Ha684bxYxm8ZzjLmcntTOJXEoPuvCR+6yk6jfs9bhun35jmlZxAwG4Op4+TqBXr0MZhbMdOXI6r0AUNV3JmXMVRuRoDuMa0jq19EQs4sO22NBufw7NWDt3OPpBR3G8p7/Pk8ellI4YO4g+nLCNaTRvKyofxpzHV15RLhZmVUflXmXf/sOSYyzEcrjQToZv/+jnCAa5SGu/14FIEuVIdZkz2myo7wbBbzCpnSK5tBTmyb1jwa+K3dv5dVVYxhH/lmNldwV6TyxdzOIa9SZxLpUR6/Hv56D7zuFzQSpbK3c2SeitLFfwb8LhdZe48Nn+IcnMtadX57vxCTzlvk2PFIAnrlQz+IM0Zonl8FlNULrSPW3LQ84ZpoeUyGXt3/phaZKq1mE8F9nAt38v52cHI3ocDuIJ9dbDAJbujpV0LK2wivuJRLPeUDZObxdJSU7/yimFaIU+RJW3M4lQd289snYz6AyNWF7Fc7puW3CJ2C0nvW4X01KhmDnO/k6l5NLKolzG1dKOjzDNIxfek0W5lYO0yj2+iZtlNoBDrTXtoL+2nTqa9ylxfQ9eS33rSRp/6qN98ClOEjpjUOhmmh3KxjBJ0XY0bt+AGOlbjpgF6Gd0I938AUEsDBBQAAAgIAAAAQQBIMKHtZAwAAM0fAAAqAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9SZWFzc2lnbm1lbnRzLmNsYXNzvVl5YBxlFf+9ZDfTbIY2TZuWTemVhnZzddtSemRDr6SlS5M0JG1KWwtONpNkms3Odma2ByioqHiioqitqIBoVTxaCWnSIuCBBxZRQby1iiheKN4WSn3f7GTvNGlB/8jON9/x3vve7/fe977Joy8dfxDActrhQR7yJbhkuFFAKN6t7FX8YSXS49/cuVsNWYSCei2iWasI+b7KjkJMQKEEj4wiyISKLnWvPxTtUSN+Q1VMU+uJ9KsRy9+W8mIS3EpXvxYhzG/SjR6/ElVCvaq/T+nuU/yhsCbm+O0Z/rXiN1CEiZgkoVjGZJSwkvEsIpSFNdNqVQxLszQ9kmFBg69yLN1Noy5vU81Y2Ap4MBWlEqbJmI6LCatfpjzCRUa6kQtyGqn39+sR/ybxsiFmxQyVDSnDDAmXyJiJWYR541jD6PWorHIqq8iEOCBhDhtjd8csLexvVqIelGOehAoZl2I+YXJyTTBiqT2qQZD2KuGYurmbMM0XTJXqzGAYfaiUUCWjGjWEiUkFwjWEPJ3XVviy7XGEJabahFgow49FhEldqhkytE61Se9p1Ax2W4svZX6DHg6zDHZ5YEzEG9MlJWBegsskLJVxOZYRll6IEIIcNzMqLGEbJ/tSN8UO5j3NxgqB4EqOi9GdkI5TYAQKW8xGxey1sapDfiFWYbWENTLWYh3hkmRgRsNKSLWjsj2iRM1ena2TOg29TxXOK872tQ+NMtZjA2GCZqmGYumGwDh1A0Gnn2dvRFDCVTI2oYlQkj2FlfUqZou637IzyA6xokXGZsFcV4S7JVzNHD6XvRXrbGsL0Yp2GVuwlbmjdREoKLq2ybhGbNndpZl9pnDrDhk78SpWF42x0hU5nDtOd19LuDiXYc36XtWDXXi1DAWdnCJDelRT2ZslvizuikjqkqGiW/gzYnWIqLFdwdbvQq8MDbt5Q5ZO8DWd0w2JbBIoRBj9EiIydESZP+NbxgYYajSshRQ2NW9nUEBtyDCFaS5Tu97eU0zGXuwT2Cj9bGfVOXLSFt51KGmUh8+GAzKuxw2MuaOIsMM33vXB8Wpqi8tmhWG8VsaNuInNFejzg1ORva/Xi9B6A6E0PTcloH0jYe45vdbI8gpxM94s4xa8hSVHFauXEU4R1m4ZWqQnIGB8m4y3Cxhd3Ybe78E7cauEd8l4N94zcqbajFhrGMoBdn6BuiemhLkh+XYGdwYrd0h4L2H5GKmmRd2X80ARsN0uqNDpwW34gDjKP0iY4sukYmWHB4fwIQl3iJT84bRw3WxnKiXMJBwjI4/MtPH+qIw7cRehKNSr66YqnGaHQUayq+wQcfkxGfeILCFp5vr+qHVA9H1CmLJMJPhPyvgUPk2YoYQ5dYx2kLdniR6zphhdXCLjfwaflfA5GZ8XGX/NyxXI+NpnoynhKKH2vEjtwX0YkHC/jEEc48ge32LOfpboyDzgHYYKocMyjotAL4yOLPLgCB4QZPkiYbove1UwKGCbiIdkPIwvMaFsYBw7E6fvpgsDJF1MAoivCCC+ykn7QmUITn1NAPl1zt1p2TilMpDwTUJgNNeqhqEbpt+R3qJba/cqWljpDKvr94fUaNx1E/AtGSfxmChu9ymaJTJlbmUpjm0IM1fsYHgcjRK+k1Z1tauWCM/vyXgCT7JYVYRI5sGbCD4JT+VkatoWWvRUdgYjrYbeY6immdiHgPeHMn6EH6cUVg3hmGmJCm/F2EVzY/qaBI4/xc8k/FzGL0SlPN4SKk0IeyCid4kY+iWzOpdni3BKePHXXO2M5ocWliDhN1lVk+3rZ5DvwdP4nSgpugWifxCVxB9F+gpmVmslfFt6Tsaf8RcObiUk3EcIpyLOIgOZr+cyK5AVNsn37ljE3qF/ndbA5WOs366mZ+OvMv6Gv3MC7daN9SyWUO4bY1k88/5Txr/wbza9Tz3QLu4B6fWoMFZw8rSMF/Ai5whDtRQtsjbMx4F3tOqar44v4azEpS4R5RFmjXIXZFO6tR770NvPp5BpnzDjuebwqUguvhUl1Yf0SChmGELq+v1qKCYMScYk5VOBTBJN4DqHLzsNSsxURWZLTYhbeg19nwjlgIc8VCSRLNNFNJHZnxGlBI9mBiOmpURCqigjchyKOzxUTJMlKpFpijg4Fo11I7QTVWPyYsC+c+qkYKRbN0tAVMoko2mEG19JbmXn9rHZ9jhdLJNXuGYCu13QwfTQDLpEopkyzRLHeNUY221Lbk2UvmYcViF5jkxzheR8pYvL+MpcdMjxWaCyg+urBt4eo9WkRdSWWH+namwRaIqCMxaJ8M4YtwQjTIl8zMv0m6lhxKKW2pWYxGxvZ6oq8Vvynsx7Wv14q9ex9pCzYAis4hvdNVnppj4bsDG/XmRyyxbtZv4aHO6rs2rBc940Apnpjw+qdksJ9XHb8fcDmRLrc0oUNyW25Ly0vRyXZ2WRVFd26FoXGyMcs9V3YTpHrh7ZAK2y+VkQEvkinFECi4AVo/UZnePeaVz4qKmYx9pyj42uYSwfCaE3vNJCM2uh+uqUnkRIOtonhZX+zi6lIu7SisWE2/63SfH8YyyHmYsIA/93My8oI6XkZ3sjnnY9ZoTUDZqI75K0e81CYQTfZNfpumVahhJtVq1evcucVECrPbSG1kq0TqYGauSKJGmvFtmr96n+Jts/vELpVkKWbnBRW9Sf+nYy9XB1FsUVbFQiXWHVrGjS9b5YTl+MsnDLgah6YYNxledeW5k92qCEw+2apQaKaYP4kjuub04d7L+NXHlSUKbltKKYNhGuzHETuxBisuhmIbpFppVUV0ythG3j/hRzvtSRg5GIatghLT6DFcQ/2PHRmnJDdYmPAxLx7EvHhbZE16Qd3rmmsqr4ZCzm+j2Pi3RmrvjXBLeKuO2mcq6p5vFbFY+KcU/VMVBV9f2QjorZVMG/E5HPvzPhwiwUcrVMdCmWId9eV81SiJ9TqgYgDeMi4nv5lEF4H8bsIwkBBfaUeTTfbudxIbqAKrmdR1U8wncKR9gqx4j5QtiMIcwdwoJh1OaxzMXidRjL8/iuXZZb/oIc8tk8qqHauHx6gi/zRfwMnkDd9mOob6kZwBXDaCDUubyuYVxJOIj5otVMrKe1zl3rdQ+gjVWLZ8cwtudj2+GzTznr61wjDXd1XEyBt8AR84ho2WJ21UleaRDXxWdM8E5wZkREy55RPojQskKvNICeAfSVFi5c5qkt9SQ37BvGHibIPVjhdQlRlhjcnz7FXl1aOIjXDON1oufmAbxpxOBbxehbWfaIjiG84xBme922tBO4bbtovO8Y3j+EgyOLlld5XYP4iNc9jLuFvdIQPn5EICN6DgtQ7j1iO1lAsA7F/FvLLFuINfAjiEVoY9ZFsQS34zLcjaUYxuV4jpnzPJaThBUMyUqGrI5qEKA61NNClrAIhWcwRcJsCRtPo+YleO22eD2DuRJ2ceMF7DmNvNNYzL9TcoDuh0d8ZXWYXcmgC1JNPoEj26sG8QX+G5pxDCcy+bOGp92JuxwuXuVwcW61vf1DKBNb55cHxc6/PIxHOJS+MYRHjyZ8EI+T9RwjGzCHMRb7yQfNyWHiIta8mJY4vJzBJkrcf9yhUzOr+TahpdZhysxahyj31blqvK4hfHcEo1PCqJoROOJGfZ+NikfjD0Q0/sSOllPD+FWKxLYRiU+ncPgEnuHGb+sKbOCfHcTvq70FzDj3cfwJjN7zeRDQ/4MrLeb2f/KwrcrrZoYcPntv0glL7OSyiYnQxO1mJkILYtiMG9GKW3A17mBa3IVtOMJxP4jtLHaH7ajpcJ0R/9WMA1/+IhbajW05nHcZe/gkLXWAamXwhN/nVdlbbKp2tlha7WyxrLlmCGfYWc8mrfTY2F6Lclxnay9C3ouQbI1lOTRezgtO4jFH40Fe7Bb/Ho5rbK5xNFbWjGhsqbU1Ymqdq5p9Se5BKjwE9uVDh88+eZQNLuM0Wk75jjWzbPRD3Ktyfy9b1Y0K9HDYaBwuu20LK+CKW3iWp7kknJLIw28Sv/GdPv80ijkacpi+rNgjzk4nGBbyaAE/pzFwNKmquqbW6zpOUx10kyk/HhFtvJYPR2etxm4WdtYx6sM0PY9jwnXUWzBIZQcxrdrrrmHOcFoaptnMjMMorU10iYwq+Jr0fwkfJkA7xLelBdiKleiwd+lGvlw2mf0csKfW0xXCWG6t4r71dCVd5bSaaDNdzWPlLKgVq6gNXoT52c7Pm/m5BV7aSttoO7z/BVBLAwQUAAAICAAAAEEAZJveN7UIAADcEwAALgAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvVGhyb3R0bGVkUmVwbGljYXMuY2xhc3O1WAl0VFcZ/m6WeZPJA6YDpbwKBUIKk40BilAzhCaEpKQOhJIYhFr1ZeYlGfLmveHNmwB1oe77vrS4L1VcqpZaAkmUUqtVa91t3ddq6757jkdb63ffDFlmJgHq8eScN3f51+//73//m/v/M34GwGb8I4AylCuoUFEJn0DwgD6iR0zdGox09x8w4q6Ab0vSSrpbBcrDdX1V8KNKQUBFNVSBcMIYicTTg4YVcQw9k0kOWinDciO9Q47tuqaR2GOkzWRczwhUpnRnmL9XxGbh2Sn3owrmk2YWknbbGkgOZqoQxCUKQioWYpHABtsZjOhpPT5kRIb1gWE9ErdTKdvijyTPc+0xMnbWiRu1vUfSBs3p7d7d1S6wMXbx3NEA5mGxROwygRvDJSSYSZqbieiJVNKKtMlv9MnoyeGtqbgcT2EgXDudjBPCFbNBmMeH9i3DFQqWq1iBlQLLZiVPJw3KqzYNPWE4sWTG5eyScF3My4KsmzQZlXRUGrFKRS2upBEmqYyEwIIComqsQVhBnYp6NAjMm7FLPuNgVjcp/tJwrDDHonX7A2jCWgURFeukxUvnyhFmom6aCjbQ1iktvY5h9BiuNGOjiqdiE3UOG0e4VOgSl4jQelwtI/g0AS08bbPdNk2alLQtol+NKLYoaFGxFdfM8MkT69MTiTbTnEPCfgVtM6zcoWeGiEcArfLUbS/ywNtrR7nMsGtV7ECXQAUhIOBrZlNSEIgQD/bTVcSwU1oYjxtp18vSmVQXNZ2uYiBreXoj25JMt0w2ZThe7LtV7Mb1AsqA7XQwywVqwudhq+uTYe9R0YtnyKAm6GWo0FBJNA97VTxTElUecpKuIfObEPlxg4pn4Ub6OUA87EOezjmTPa/zOSqeK0Pvc4yUPWLIOPeriMukKbMHpDuGigEMCqiDhtvtbDcG9KxJHK8ukb0l8rl4yY+kwJW5g7bWyVVFicda91ypPLea8WOY0c55dF7iaqRgKbCl9Txm86fAk8dZYNPFGDzJF5ViHRUZUISfiDu6azsCi2ccpK78OqlHcEjBYRVHcBNjWEzCvBjSM7uMw653j+yXHM9X8QK8kPltecuLwiVgU3DzjEupx3WS1qDMiBereAleSm7T8/O685bhXHGc7nxOWLSwNvjxcgFRL5PilSpeJauZn0Xa1ZNWJgSB16h4LV5Hza4hNbeFC/jn1jB5EHY7RkLG1YhKTW9Q8Ua8iZpyGdk1ILCy5PmZYpNV8yjCktuRn7fJg9QQ4oV+i4pbcYynRU+nzSMCy8MlLejMD7zz+04V78K7Wdd5LaWzLi1o688QPoH2WVNoFnEl4hhCOd6r4n14v8BlKX3YYDToxN6kOyTLgatb8uqZcbry2M2K5vSlECpwi8yK21R8CB/mwT5gJy15TdXPXTWnC5EofETFR+WxLycE8o4oZ+LGOtq2d+zpYV4X8/BSOGd/n25m2VhUdXbHYt17PYaqHlYf3c06XO+cWde2zObpuTQqQbCVfwLXXmjDMWefVdfHBG63E4a8yQnVrmyq33B69X6TK/N6XD0+TCvz80DHYXmNELeMglMsTlOW8mDEs44jBXccNuJZSTRJrWCMzdyUH10Wy4GTTbOBmKRhlsZZFlkhFph6qj+h1+YqX+1VAof/p1urBMIXViIkNgXGsNdYVSI5C+/eIr715+eTJaOIb91U5Z6jrpQQvJ/R6vFayM6kDN3iolZ8rWRiUd1m227GdfT0TsMdshOZBT58MYAv4csK7lfxFTzA23RKftIasYeNSMyzkhz6gB5nXWdxqU5Nnz0w3ds8U07BDt1KmEamNmbbw9mS0ZmF0WuFn9RmTuXcvHXFu+1sL3t46UWD+NpU33WeG7SP+H1D9iTfVDGBzwTxbYEtperZheZgEA0U+ZAU+V0V9+BzQXy/oH2eDHoQPxRYXaqzLl6i0B9LoT9RcTfOBnGWCz8P4Bd4WMEvZYn+lUBtESY5Vbmq3Xku2Lf+/4OdJ79hbtcKA+fHo6zhokXQt99IZ3+r4rM4E8QZdnRdlmU47SZLosFy9keBpot6mrFuSiMV/IUN3QW5r+BvM8pgKVJeWTliXjp+XuHg20TDx3E7G45PcFaGIc4/OW1+ACH5LuQ4JB/j3hqfaNz/lDe+AwrHlTjB751caeG4nL9a/Sl2N40nodRPYN6+hjux4BQuPYklJ7gp8GlPYIUk5PdyVFHFEizlDjttipWiHqIohb83N4xi6c7G+rtQM4bVZTiGihP14iRquKKMonHXBNbvaxoDS/kpbG6u0CoavckYmsuwdwKt+05hW3PlBNo56Gj2kW2JVjGKzqZGrVLzjeM6kHZXGaQ8rXIUezwK3yj6pAM1JzxHpcWbePeDr91KrMRC1NDiVZzVIkJAWrAanfKFgjBB3IiDfB3eRI6j2Iy7yOWHeAwLFVKc5MxHiaM4TX/HvbH093oCJ/hbl3NuAsto775R7Jd25X31HBvFsz2SKSgX0yRgC78tCPIZuQrX0IzW6aqCAVkwclES+6hKxvLReq3iNPQxJMpxFtFmX2godOA0zDEcFGhWNGUMWUHA75Gj5wnSHG32EzT/abyouUqrCr1sDK+QEfEdf+JBrUrzaf5xvFrC+XpCr/lDQ6N48zEsapih5jh83uwt1BHQAnkdLXKU11FNWdVjeKsUXdOoVYzj7VLoOzx2za9Vj+M9coEEe48/cXeTpPjAJMUaUlSdxgfHcLxc7kenIrjBc7uOINUzRg2Eq5Fv2Cbm3Fo2sxHchnW4l7/38YA8TOpHcJUXvTD8j8t/dvCpMPI4mhQc5bhhGz+Pwce1f6P1Xyj7J5YTZpaA/GFYQa0yov587t0xGTCft76e1KyOxdTrSf2xQup1pGaBzlOvZgjlQZtf39CYR4ORuL2Ap4k093refx5fkDKYIvdx7av4Or7ljb6DB/E9b/QD/Ag/xc/I90h+/mv8Dr/3TmoZEfsD/tSq4c/4K/4O7b9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBALJ/Au4bAAAAGQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BdAAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UGWAAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQb4AAABkZXYvY3BnZW4vY29tbW9uL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAEADtQe0AAABkZXYvY3BnZW4vcGxhY2VtZW50L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAEADtQR8BAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAeAAAAAAAAAAAAEADtQVEBAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAAAAAAAAABAA7UGNAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAaAAAAAAAAAAAAEADtQccBAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAXAAAAAAAAAAAAEADtQf8BAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAZAAAAAAAAAAAAEADtQTQCAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABgAAAAAAAAAAAAQAO1BawIAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1BLAQIUAxQAAAgIAAAAQQDNVwIwFwIAAHADAAAdAAAAAAAAAAAAAACkgaECAABkZXYvY3BnZW4vY29tbW9uL0NsaWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCC9I5HxwAAAO4AAAAeAAAAAAAAAAAAAACkgfMEAABkZXYvY3BnZW4vY29tbW9uL1JlZnVzYWwuY2xhc3NQSwECFAMUAAAICAAAAEEAZu810fQCAAAbBQAAIQAAAAAAAAAAAAAApIH2BQAAZGV2L2NwZ2VuL2NvbW1vbi9TY3J1YmJlciQxLmNsYXNzUEsBAhQDFAAACAgAAABBADUNjQQkDgAAbBsAAB8AAAAAAAAAAAAAAKSBKQkAAGRldi9jcGdlbi9jb21tb24vU2NydWJiZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAzeMY3+4FAABXCwAAHgAAAAAAAAAAAAAApIGKFwAAZGV2L2NwZ2VuL2NvbW1vbi9Ucm91YmxlLmNsYXNzUEsBAhQDFAAACAgAAABBAITyGAGDBgAA4wwAAB0AAAAAAAAAAAAAAKSBtB0AAGRldi9jcGdlbi9jb21tb24vcGF0dGVybnMudHh0UEsBAhQDFAAACAgAAABBALXggxkRBAAAiAcAAB4AAAAAAAAAAAAAAKSBciQAAGRldi9jcGdlbi9wbGFjZW1lbnQvR29hbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQALB6t1UwYAAIsKAAAeAAAAAAAAAAAAAACkgb8oAABkZXYvY3BnZW4vcGxhY2VtZW50L0hvc3QuY2xhc3NQSwECFAMUAAAICAAAAEEAVZftSa8PAAAAIQAAIAAAAAAAAAAAAAAApIFOLwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9MYXlvdXQuY2xhc3NQSwECFAMUAAAICAAAAEEALvqqEXUDAAAABgAAHgAAAAAAAAAAAAAApIE7PwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Nb3ZlLmNsYXNzUEsBAhQDFAAACAgAAABBAPQKa2JxCAAAsBIAACAAAAAAAAAAAAAAAKSB7EIAAGRldi9jcGdlbi9wbGFjZW1lbnQvUmVzaXplLmNsYXNzUEsBAhQDFAAACAgAAABBAMkDSaoQAgAAQwMAACkAAAAAAAAAAAAAAKSBm0sAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkQnJva2VyLmNsYXNzUEsBAhQDFAAACAgAAABBAN2On855AQAAJAIAACcAAAAAAAAAAAAAAKSB8k0AAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkRGlzay5jbGFzc1BLAQIUAxQAAAgIAAAAQQCniLLejgIAAKsEAAAsAAAAAAAAAAAAAACkgbBPAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JFBhcnRpdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQDGQJJfKwMAAHYFAAAiAAAAAAAAAAAAAACkgYhSAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90LmNsYXNzUEsBAhQDFAAACAgAAABBAGBuM6PDDwAALyUAACAAAAAAAAAAAAAAAKSB81UAAGRldi9jcGdlbi9wbGFjZW1lbnQvU3VydmV5LmNsYXNzUEsBAhQDFAAACAgAAABBAFSYrjf0AwAAYQcAACIAAAAAAAAAAAAAAKSB9GUAAGRldi9jcGdlbi9wcm92aXNpb24vU2h1dGRvd24uY2xhc3NQSwECFAMUAAAICAAAAEEA+M3H930BAAAiAgAALwAAAAAAAAAAAAAApIEoagAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvQmFja2xvZyRMYWcuY2xhc3NQSwECFAMUAAAICAAAAEEAqdIDfG8LAAA8GQAAKwAAAAAAAAAAAAAApIHyawAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvQmFja2xvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDtGnaIiw4AACsiAAAyAAAAAAAAAAAAAACkgap3AABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Db25zdW1lckdyb3Vwcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBLJwLH4gEAAEMDAAA3AAAAAAAAAAAAAACkgYWGAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Hcm91cEhpc3RvcnkkU2FtcGxlLmNsYXNzUEsBAhQDFAAACAgAAABBADyKZA/fBAAA8gkAADAAAAAAAAAAAAAAAKSBvIgAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0dyb3VwSGlzdG9yeS5jbGFzc1BLAQIUAxQAAAgIAAAAQQCZvd6LMw4AAFQmAAAvAAAAAAAAAAAAAACkgemNAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Hcm91cFJlYWRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBSbESsoQIAAKsEAAAyAAAAAAAAAAAAAACkgWmcAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9SZWpvaW5zJFNlcmllcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDUd/N/FgcAABwPAAArAAAAAAAAAAAAAACkgVqfAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9SZWpvaW5zLmNsYXNzUEsBAhQDFAAACAgAAABBANm2SnnQAAAA+QAAACkAAAAAAAAAAAAAAKSBuaYAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BYm9ydGVkLmNsYXNzUEsBAhQDFAAACAgAAABBAEI1nk6RAwAATQYAACkAAAAAAAAAAAAAAKSB0KcAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9BcHBsaWVkLmNsYXNzUEsBAhQDFAAACAgAAABBAFhDx1OaEwAAISwAACkAAAAAAAAAAAAAAKSBqKsAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Kb3VybmFsLmNsYXNzUEsBAhQDFAAACAgAAABBAN/OEW47EgAA0ysAACoAAAAAAAAAAAAAAKSBib8AAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9LYWZrYUxvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsLq7AGAEAAIgBAAAsAAAAAAAAAAAAAACkgQzSAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jayRDbGFpbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQBOwcnSZQYAAHwNAAAmAAAAAAAAAAAAAACkgW7TAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jay5jbGFzc1BLAQIUAxQAAAgIAAAAQQCNiPpPxwAAABYBAAAsAAAAAAAAAAAAAACkgRfaAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nJFJlYWRlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQA74BMPGAEAABECAAAlAAAAAAAAAAAAAACkgSjbAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAJf/M+wKBAAARAoAACsAAAAAAAAAAAAAAKSBg9wAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9NZW1vcnlMb2cuY2xhc3NQSwECFAMUAAAICAAAAEEAEtRpP90DAACPCAAAMAAAAAAAAAAAAAAApIHW4AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NhbHRRdWVyeSRGYWN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBAI6Z2OEPBgAAaQwAACgAAAAAAAAAAAAAAKSBAeUAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TYWx0UXVlcnkuY2xhc3NQSwECFAMUAAAICAAAAEEADPrHqM0FAADJDAAALAAAAAAAAAAAAAAApIFW6wAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vVHJpZWRQYXNzd29yZHMuY2xhc3NQSwECFAMUAAAICAAAAEEAJIq8qB0BAACgAQAAKAAAAAAAAAAAAAAApIFt8QAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9DbGllbnRJZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDGseNLOgEAAPQBAAA3AAAAAAAAAAAAAACkgdDyAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3RvciRPZmZzZXRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAHNiPGe9AQAACgMAACkAAAAAAAAAAAAAAKSBX/QAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yLmNsYXNzUEsBAhQDFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAAAAAAAAAAAAAKSBY/YAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvRW5kcG9pbnQuY2xhc3NQSwECFAMUAAAICAAAAEEAp/EUYhEBAACaAQAAJQAAAAAAAAAAAAAApIGK9wAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Hcm91cC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdvRIpVgEAABMCAAArAAAAAAAAAAAAAACkgd74AABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4JFNjb3BlLmNsYXNzUEsBAhQDFAAACAgAAABBADwSLLL5BgAA8g8AACUAAAAAAAAAAAAAAKSBffoAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXguY2xhc3NQSwECFAMUAAAICAAAAEEAAKT4a0MFAAAzDAAAJAAAAAAAAAAAAAAApIG5AQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Kc29uLmNsYXNzUEsBAhQDFAAACAgAAABBANmiD/CSCgAAvxUAACUAAAAAAAAAAAAAAKSBPgcBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvTW91bnQuY2xhc3NQSwECFAMUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAAAAAAAAAAAApIETEgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEkUmVmZXJlbmNlLmNsYXNzUEsBAhQDFAAACAgAAABBAOl5kRtsAQAAbAIAACYAAAAAAAAAAAAAAKSBfhMBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzUEsBAhQDFAAACAgAAABBAGQRO8wZBAAAygcAACoAAAAAAAAAAAAAAKSBLhUBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2VjcmV0RmlsZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAAAAAAAAAAACkgY8ZAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzJFJlY29yZFRvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAMNRqtEGBQAA0goAACgAAAAAAAAAAAAAAKSBCBsBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEAiiNLiSsIAADzEAAAKAAAAAAAAAAAAAAApIFUIAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TbmFwc2hvdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAAAAAAAAAAACkgcUoAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NwZWMuY2xhc3NQSwECFAMUAAAICAAAAEEAQcCPBW4DAAATCAAAJQAAAAAAAAAAAAAApIEUKgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TdGF0ZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQC2Z4NeQwEAAAgCAAApAAAAAAAAAAAAAACkgcUtAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQB9MKbRTQEAABECAAAlAAAAAAAAAAAAAACkgU8vAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1RvcGljLmNsYXNzUEsBAhQDFAAACAgAAABBAFIGhWJNAQAAAAIAACgAAAAAAAAAAAAAAKSB3zABAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3NQSwECFAMUAAAICAAAAEEABcMPJ44BAABSAgAALQAAAAAAAAAAAAAApIFyMgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJElkZW50aXR5LmNsYXNzUEsBAhQDFAAACAgAAABBAJqXvkcnAQAAqgEAACoAAAAAAAAAAAAAAKSBSzQBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRTY3JhbS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAjYKgOUgIAAJQEAAAkAAAAAAAAAAAAAACkgbo1AQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAYsAMATELAAACHgAAJAAAAAAAAAAAAAAApIFOOAEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db25maWdzLmNsYXNzUEsBAhQDFAAACAgAAABBAGRe7snJCwAAkhoAACMAAAAAAAAAAAAAAKSBwUMBAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvQ29waWVzLmNsYXNzUEsBAhQDFAAACAgAAABBAO/n/rz4BAAA0gsAACIAAAAAAAAAAAAAAKSBy08BAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvTWFya3MuY2xhc3NQSwECFAMUAAAICAAAAEEAzF6sNXENAABVIAAAIgAAAAAAAAAAAAAApIEDVQEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9SYXRlcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBIMKHtZAwAAM0fAAAqAAAAAAAAAAAAAACkgbRiAQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JlYXNzaWdubWVudHMuY2xhc3NQSwECFAMUAAAICAAAAEEAZJveN7UIAADcEwAALgAAAAAAAAAAAAAApIFgbwEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9UaHJvdHRsZWRSZXBsaWNhcy5jbGFzc1BLBQYAAAAATwBPAGcZAABheAEAAAA=
---
# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-provisioning-state-0
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"format":2,"state":"7775fbde25482497","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-mill","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "users":{
    "User:CN=reports":{"acls":[{"resource":"topic","name":"orders","pattern":"literal","operations":["Read"],"host":"*","permission":"allow"},{"resource":"group","name":"reports","pattern":"literal","operations":["Read"],"host":"*","permission":"allow"}]},
    "User:mill-connect":{"scram":{"mechanism":"SCRAM-SHA-512","name":"mill-connect","passwordFile":"/etc/cpgen/logins/mill-logins/connect","isJaas":true}},
    "in Secret mill-logins, key connect":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/mill-logins/connect"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]}
    },
    "connectors":{
    "orders":{"server":"main","absent":true,"offsets":{"id":"delete retire-1"}}
    },
    "connect":{
    "main":{"url":"https://mill-connect.released.svc.cluster.local:8083","loginFile":"/etc/cpgen/logins/mill-connect-users/clients","truststoreFile":"/etc/cpgen/logins/mill-connect-tls/ca.crt"}
    }}
---
# Source: cpgen/provisioning/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-provisioning-config
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9091,mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9091,mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9091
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
    bootstrap.servers=mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/mill-kafka-tls/ca.crt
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
  name: mill-provisioning-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
  name: mill-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: mill
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9091,mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9091,mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9091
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
    bootstrap.servers=mill-kafka-0.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-1.mill-kafka-headless.released.svc.cluster.local:9092,mill-kafka-2.mill-kafka-headless.released.svc.cluster.local:9092
    security.protocol=SASL_SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/cpgen/logins/mill-kafka-tls/ca.crt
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
  checksum: da8551c2e4c840c51604071bff76a20c
---
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"7775fbde25482497","owns":[]}
    }}
---
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mill-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: mill
    namespace: released
    platform:
      version: 8.4.0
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
            secret: mill-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=mill-node
        controller: null
      listener: quorum
    kafka:
      listeners:
        replication:
          tls:
            secret: mill-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=mill-node
        internal:
          tls:
            secret: mill-kafka-tls
            reload: true
          authentication:
            scramSha512:
              secret: mill-logins
              perComponent: true
        apps:
          port: 9099
          tls:
            secret: mill-kafka-tls
            clientAuth: required
            reload: true
      authorization: {}
    schemaRegistry:
      enabled: false
      tls:
        secret: mill-schema-registry-tls
      authentication:
        secret: mill-schema-registry-users
    connect:
      tls:
        secret: mill-connect-tls
      authentication:
        secret: mill-connect-users
    restProxy:
      enabled: false
      tls:
        secret: mill-rest-proxy-tls
      authentication:
        secret: mill-rest-proxy-users
    ksql:
      enabled: false
      tls:
        secret: mill-ksql-tls
      authentication:
        secret: mill-ksql-users
        clients: clients
    controlCenter:
      tls:
        secret: mill-control-center-tls
      authentication:
        secret: mill-control-center-users
    provisioning:
      deadlineSeconds: 600
      watcher:
        always: true
  staged-settings.v1: |
    connect.config=dbaee051
    connect.tls=881e3b81
    kafka.clientListener=a1aaebe5
    kafka.config=820b4bc0
    kafka.listeners.apps=17f9e163
    kafka.listeners.internal=9e704f07
    kafka.listeners.replication=289fd10c
    kafka.storage=0465ed53
    kraft.clusterId=43ddcda0
    kraft.config=92d7ca7d
    kraft.listener=7f553aa0
    kraft.metadataVersion=0fc9e981
    kraft.storage=847b4de3
    metadata=b3a8ee7d
    nodes=79fd148f
    security.issuer=a6336ae0
    version=7ecb7fae
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: mill-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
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
  name: mill-kraft-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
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
  name: mill-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: apps
    port: 9099
    protocol: TCP
    targetPort: apps
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: mill-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: apps
    port: 9099
    protocol: TCP
    targetPort: apps
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
---
# Source: cpgen/connect/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: mill-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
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
# Source: cpgen/connect/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mill-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: mill
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
      cpgen.dev/platform: mill
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: mill
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "99ed557f70dabfd8ff2d3495656fcf5c"
    spec:
      serviceAccountName: mill-connect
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
                  cpgen.dev/platform: mill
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
            cpgen.dev/platform: mill
            cpgen.dev/cluster: main
      containers:
      - name: connect
        image: confluentinc/cp-kafka-connect:8.4.0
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
          secretName: mill-connect-users
          items:
          - key: users
            path: mill-connect-users/users/users
      - name: startup-agent
        configMap:
          name: mill-connect-startup-agent
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: mill-connect-config
      - name: live
        configMap:
          name: mill-connect-live
      - name: exporter
        configMap:
          name: mill-connect-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: mill-connect-tls
              items:
              - key: tls.crt
                path: mill-connect-tls/tls.crt/listeners.https.ssl.keystore.certificate.chain
          - secret:
              name: mill-connect-tls
              items:
              - key: tls.key
                path: mill-connect-tls/tls.key/listeners.https.ssl.keystore.key
          - secret:
              name: mill-connect-tls
              items:
              - key: ca.crt
                path: mill-connect-tls/ca.crt/listeners.https.ssl.truststore.location
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt/ssl.truststore.location
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect/sasl.jaas.config
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt/producer.ssl.truststore.location
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect/producer.sasl.jaas.config
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt/consumer.ssl.truststore.location
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect/consumer.sasl.jaas.config
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt/admin.ssl.truststore.location
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect/admin.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: mill-connect-tls-agent
      - name: shared-scripts
        configMap:
          name: mill-shared-scripts
          optional: true
---
# Source: cpgen/provisioning-watcher/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mill-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: mill
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
      cpgen.dev/platform: mill
      cpgen.dev/cluster: watcher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: watcher
        cpgen.dev/platform: mill
        cpgen.dev/cluster: watcher
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: da8551c2e4c840c51604071bff76a20c
    spec:
      serviceAccountName: mill-provisioning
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
                  cpgen.dev/platform: mill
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
            cpgen.dev/platform: mill
            cpgen.dev/cluster: watcher
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:8.4.0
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
          value: connect=mill-connect-configs connect=mill-connect-offsets connect=mill-connect-status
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
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 1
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
              name: mill-provisioning-program
          - configMap:
              name: mill-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: mill-connect-tls
              items:
              - key: ca.crt
                path: mill-connect-tls/ca.crt
              optional: true
          - secret:
              name: mill-connect-users
              items:
              - key: clients
                path: mill-connect-users/clients
              optional: true
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt
              optional: true
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: mill-provisioning-index
          - configMap:
              name: mill-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: mill-provisioning-watcher
      - name: secrets
        projected:
          sources:
          - secret:
              name: mill-node-tls
              items:
              - key: tls.crt
                path: mill-node-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: mill-node-tls
              items:
              - key: tls.key
                path: mill-node-tls/tls.key/ssl.keystore.key
          - secret:
              name: mill-node-tls
              items:
              - key: ca.crt
                path: mill-node-tls/ca.crt/ssl.truststore.location
      - name: tls-agent
        configMap:
          name: mill-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: mill-shared-scripts
          optional: true
---
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mill-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "342f07b1"
spec:
  replicas: 3
  serviceName: mill-kraft-headless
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
      cpgen.dev/platform: mill
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: mill
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: be8f3ad5f219fc9ce355dd62c7701894
    spec:
      serviceAccountName: mill-kraft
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
                cpgen.dev/platform: mill
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: mill
      containers:
      - name: kraft
        image: confluentinc/cp-kafka:8.4.0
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
          name: mill-kraft-config
      - name: live
        configMap:
          name: mill-kraft-live
      - name: exporter
        configMap:
          name: mill-kraft-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: mill-node-tls
              items:
              - key: tls.crt
                path: mill-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: mill-node-tls
              items:
              - key: tls.key
                path: mill-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: mill-node-tls
              items:
              - key: ca.crt
                path: mill-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: mill-kraft-tls-agent
      - name: shared-scripts
        configMap:
          name: mill-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: mill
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
  name: mill-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: aba3f46a
spec:
  replicas: 3
  serviceName: mill-kafka-headless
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
      cpgen.dev/platform: mill
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: mill
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "403b11bc512d3994aa4bea3529ffb824"
    spec:
      serviceAccountName: mill-kafka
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
                cpgen.dev/platform: mill
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: mill
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.4.0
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
        - name: apps
          containerPort: 9099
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
          name: mill-kafka-config
      - name: live
        configMap:
          name: mill-kafka-live
      - name: exporter
        configMap:
          name: mill-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: mill-node-tls
              items:
              - key: tls.crt
                path: mill-node-tls/tls.crt/listener.name.replication.ssl.keystore.certificate.chain
          - secret:
              name: mill-node-tls
              items:
              - key: tls.key
                path: mill-node-tls/tls.key/listener.name.replication.ssl.keystore.key
          - secret:
              name: mill-node-tls
              items:
              - key: ca.crt
                path: mill-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
          - secret:
              name: mill-kafka-tls
              items:
              - key: tls.crt
                path: mill-kafka-tls/tls.crt/listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: mill-kafka-tls
              items:
              - key: tls.key
                path: mill-kafka-tls/tls.key/listener.name.internal.ssl.keystore.key
          - secret:
              name: mill-kafka-tls
              items:
              - key: tls.crt
                path: mill-kafka-tls/tls.crt/listener.name.internal.ssl.truststore.location
          - secret:
              name: mill-kafka-tls
              items:
              - key: tls.crt
                path: mill-kafka-tls/tls.crt/listener.name.apps.ssl.keystore.certificate.chain
          - secret:
              name: mill-kafka-tls
              items:
              - key: tls.key
                path: mill-kafka-tls/tls.key/listener.name.apps.ssl.keystore.key
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt/listener.name.apps.ssl.truststore.location
          - secret:
              name: mill-node-tls
              items:
              - key: tls.crt
                path: mill-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: mill-node-tls
              items:
              - key: tls.key
                path: mill-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: mill-node-tls
              items:
              - key: ca.crt
                path: mill-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: mill-kafka-tls-agent
      - name: shared-scripts
        configMap:
          name: mill-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: mill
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
  name: mill-provisioning-a3e83b024c
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/run: on-change
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  backoffLimit: 6
  ttlSecondsAfterFinished: 86400
  activeDeadlineSeconds: 600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: mill
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: eb18450b573fc21af649ceb4229ba093
    spec:
      serviceAccountName: mill-provisioning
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
                  cpgen.dev/platform: mill
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: mill
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:8.4.0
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
          value: "7775fbde25482497"
        - name: CPGEN_SECRET_KEYS
          value: mill-node-tls/ca.crt mill-node-tls/tls.crt mill-node-tls/tls.key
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
              name: mill-provisioning-program
          - configMap:
              name: mill-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: mill-connect-tls
              items:
              - key: ca.crt
                path: mill-connect-tls/ca.crt
              optional: true
          - secret:
              name: mill-connect-users
              items:
              - key: clients
                path: mill-connect-users/clients
              optional: true
          - secret:
              name: mill-kafka-tls
              items:
              - key: ca.crt
                path: mill-kafka-tls/ca.crt
              optional: true
          - secret:
              name: mill-logins
              items:
              - key: connect
                path: mill-logins/connect
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: mill-provisioning-state-0
              optional: false
          - configMap:
              name: mill-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: mill-provisioning-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: mill-node-tls
              items:
              - key: tls.crt
                path: mill-node-tls/tls.crt/ssl.keystore.certificate.chain
              optional: true
          - secret:
              name: mill-node-tls
              items:
              - key: tls.key
                path: mill-node-tls/tls.key/ssl.keystore.key
              optional: true
          - secret:
              name: mill-node-tls
              items:
              - key: ca.crt
                path: mill-node-tls/ca.crt/ssl.truststore.location
              optional: true
      - name: tls-agent
        configMap:
          name: mill-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: mill-shared-scripts
          optional: true
---
# Source: cpgen/provisioning/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mill-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: mill
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.4.0"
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
        cpgen.dev/platform: mill
        app.kubernetes.io/part-of: confluent-platform
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      activeDeadlineSeconds: 600
      template:
        metadata:
          labels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: mill
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: mill-provisioning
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
                      cpgen.dev/platform: mill
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: mill
          containers:
          - name: provisioning
            image: confluentinc/cp-kafka:8.4.0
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
              value: "7775fbde25482497"
            - name: CPGEN_SECRET_KEYS
              value: mill-node-tls/ca.crt mill-node-tls/tls.crt mill-node-tls/tls.key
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
                  name: mill-provisioning-program
              - configMap:
                  name: mill-provisioning-shared
          - name: logins
            projected:
              sources:
              - secret:
                  name: mill-connect-tls
                  items:
                  - key: ca.crt
                    path: mill-connect-tls/ca.crt
                  optional: true
              - secret:
                  name: mill-connect-users
                  items:
                  - key: clients
                    path: mill-connect-users/clients
                  optional: true
              - secret:
                  name: mill-kafka-tls
                  items:
                  - key: ca.crt
                    path: mill-kafka-tls/ca.crt
                  optional: true
              - secret:
                  name: mill-logins
                  items:
                  - key: connect
                    path: mill-logins/connect
                  optional: true
          - name: state
            projected:
              sources:
              - configMap:
                  name: mill-provisioning-state-0
                  optional: false
              - configMap:
                  name: mill-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: mill-provisioning-config
          - name: secrets
            projected:
              sources:
              - secret:
                  name: mill-node-tls
                  items:
                  - key: tls.crt
                    path: mill-node-tls/tls.crt/ssl.keystore.certificate.chain
                  optional: true
              - secret:
                  name: mill-node-tls
                  items:
                  - key: tls.key
                    path: mill-node-tls/tls.key/ssl.keystore.key
                  optional: true
              - secret:
                  name: mill-node-tls
                  items:
                  - key: ca.crt
                    path: mill-node-tls/ca.crt/ssl.truststore.location
                  optional: true
          - name: tls-agent
            configMap:
              name: mill-provisioning-tls-agent
          - name: shared-scripts
            configMap:
              name: mill-shared-scripts
              optional: true
