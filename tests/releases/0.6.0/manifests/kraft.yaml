---
# Source: cpgen/kraft/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: orders
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: orders
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - kafka
          - kraft
  - ports:
    - port: 9404
---
# Source: cpgen/kraft/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: orders
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: orders
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/connect/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/provisioning-billing/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders-provisioning-billing
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    cpgen.dev/team: billing
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: shared-scripts
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  functions.sh: |
    # What the start scripts of all components share. It needs bash and coreutils, no more: newer images carry neither curl
    # nor nc nor python.
    #
    # A failed command must end the start. Bash ignores failures in a condition, before `&&`, in <(...), and in a $(...) that is an
    # argument. So only builtins and questions to other servers stand there.

    config=/etc/cpgen/config
    live=/etc/cpgen/live
    ordinal=${HOSTNAME##*-}

    # end_on_failure: extends `set -e` to pipelines and $(...). Call it in a subshell, because users' start scripts do not expect it.
    end_on_failure() {
      set -eo pipefail
      shopt -s inherit_errexit
    }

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
      if [[ ! -f $config/checksum || $(<"$config/checksum") != "$CPGEN_CONFIG_CHECKSUM" ]]; then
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
    # Without these commands, every other server would seem to be down.
    [[ $0 != */start.sh ]] || timeout 60 bash -c 'cat /dev/null'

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
      local first_bytes replacements
      first_bytes=$(tr -cd "$1" <<<"$text" | fold -b -w 1)
      # Lines that end where these characters begin start with their other bytes. The first line gets blanks in that place.
      replacements=$(
        tr "$1" '\n' <<<"$text" | tail -n +2 | cut -b "$2-" --complement | paste -d '\0' <(printf '%s\n' "$first_bytes") - |
          tr '\200-\277\300-\337\340-\357\360-\364' 'A-Za-z0-9+/A-Za-fA-PA-E' | "${@:3}"
      )
      text=$(
        printf '%*s%s' $(($2 - 1)) '' "$text" | tr "$1" '\n' | cut -b "$2-" |
          paste -d '\0' - <(printf '%s\n' "$replacements") | tr -d '\n'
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
      local planes digits # AAA, 0ppppp, hhhhhh, llllll, llll00, A
      digits=$(paste -d AAA=AA== /dev/null{,,,} - /dev/null{,,,} | base64 -d | base64 -w 8)
      planes=$(cut -b 4 <<<"$digits" | tr B-Q g-v)
      cut -b 5,6- --output-delimiter 3 <<<"$digits" |
        paste -d 'AN\0AAA=' /dev/null{,} <(echo "$planes") - /dev/null{,,,} | base64 -d |
        od -An -v -w8 -tx8 --endian=big | cut -b 1,4-7,8-11 --output-delimiter '\u' | tr -d ' '
    }

    # is_utf8 TEXT
    is_utf8() {
      local LC_ALL=C.UTF-8 beyond=$'\355[\240-\277]|\364[\220-\277]|[\365-\377]' # not UTF-8 either, though . matches it
      [[ $1 =~ ^.*$ ]] || return
      LC_ALL=C
      [[ ! $1 =~ $beyond ]]
    }

    # escaped TEXT: prints TEXT as the value of a property, or fails if it is not UTF-8.
    escaped() {
      is_utf8 "$1" || return
      local -x LC_ALL=C
      local text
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
      for one in "${all[@]}"; do cat "$one"; echo; done >"/tmp/trust/${1##*/}"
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
      key=$(printf %b "${key// /\\x}" | base64 -w 64)
      printf '%s\n' '-----BEGIN PRIVATE KEY-----' "$key" '-----END PRIVATE KEY-----'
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
        if ! is_utf8 "$text"; then
          file=${file#/etc/cpgen/secrets/}
          key=${file#*/}
          echo "key ${key%/*} of Secret ${file%%/*} must be UTF-8 text without NUL bytes to become ${file##*/}" >&2
          exit 1
        fi
        escaped "$text"
        printf '\n'
      done
    }

    # configure NAME [FILE...]: writes /tmp/NAME from the mounted file, FILEs, what only this pod knows, and secrets. The
    # last entry for a property is the one that Java keeps.
    configure() {
      local name=$1
      shift
      (
        end_on_failure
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
      [ ! -e "/tmp/without-$name" ] || rm "/tmp/without-$name"
      for pattern; do
        for file in $pattern; do
          [ -f "$file" ] && echo "$file" && return
        done
      done
      : >"/tmp/without-$name"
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
        [ ! -e "$live/traffic.jar" ] || options+=" -javaagent:$live/traffic.jar"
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
      prepare_fallback "$1" "$config/$2" "${@:3}"
      if [ -d /tmp/fallback ]; then
        echo "this server has failed to start while another one is down: it starts with the properties that it was last Ready with"
        config=/tmp/fallback configure "$2"
      else
        configure "${@:2}"
      fi
    }

    # prepare_fallback PEERS FILE...: copies the last good properties to /tmp/fallback if they should replace those in FILEs.
    # /tmp/static.properties has no Secrets, and /tmp/last-good points to its place on the first disk.
    prepare_fallback() {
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
      [[ -n $has_failed && -s $good && $(<$good) != "$(<$static)" ]] || return 0
      [ "$(identity <$good)" = "$(identity <$static)" ] && is_later_peer_down "$peers" || return 0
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
  name: orders-kraft-config
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.bootstrap.servers=orders-kraft-0.orders-kraft-headless.released.svc.cluster.local:9093,orders-kraft-1.orders-kraft-headless.released.svc.cluster.local:9093,orders-kraft-2.orders-kraft-headless.released.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://:9093
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:ANONYMOUS;User:admin
  pod.properties: |
    node.id={id}
    advertised.listeners=CONTROLLER://{pod}.orders-kraft-headless.released.svc.cluster.local:9093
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
    <!-- Numbers may be read, nothing else: no list, no write, no operation. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands>
        <command>read</command>
      </commands>
    </restrict>
  checksum: "287f4f880da85c0521f5e0a7b07b048e"
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kraft-live
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    orders-kraft-0.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.released.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9092
  members: |
    orders-kraft-0.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.released.svc.cluster.local:9093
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
        say_hold "$held" "$limit"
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

    # say_hold REASON LIMIT: tells `cpgen status` why the hook waits, and in how many seconds it gives up.
    say_hold() {
      local limit=$2
      [ ! -s /etc/cpgen/live/hook-seconds ] || read -r limit </etc/cpgen/live/hook-seconds
      echo $(((limit < $2 ? limit : $2) - SECONDS)) >/tmp/hold-left
      echo "$1" >/tmp/hold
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

    # has_no_ready_broker: whether every broker is Terminating or not Ready. From Kubernetes 1.34 on, that is the only sign of a deleted
    # namespace, whose Services outlast its pods.
    has_no_ready_broker() {
      [[ -s /etc/cpgen/live/ready-service && -e /tmp/ready-service-seen ]] && has_dns || return 1
      resolves "$(</etc/cpgen/live/ready-service)"
      # A timeout proves nothing.
      [ $? = 1 ] && has_dns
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
  name: orders-kraft-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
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
# Source: cpgen/kafka/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.bootstrap.servers=orders-kraft-0.orders-kraft-headless.released.svc.cluster.local:9093,orders-kraft-1.orders-kraft-headless.released.svc.cluster.local:9093,orders-kraft-2.orders-kraft-headless.released.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=REPLICATION://:9091,INTERNAL://:9092,EXTERNAL://:9094
    listener.security.protocol.map=REPLICATION:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    listener.name.replication.sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    listener.name.internal.sasl.enabled.mechanisms=PLAIN
    listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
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
    super.users=User:admin
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.orders-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.orders-kafka-headless.released.svc.cluster.local:9092,EXTERNAL://{hostIP}:{31090+ordinal}
    broker.rack={zone}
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
  checksum: c166f52bbdda1daa445770d9c03cd13e
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    cpgen.dev/jar-sha256: "7370953662af1bb7fa243d90db38577e54775cfc3ddf0290ebf2134c625b08ec"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/traffic
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controllers: |
    orders-kraft-0.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.released.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.released.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9091
    orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9091
    orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9091
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this broker runs and no broker that can be reached has under-replicated partitions. If another broker is dead or
    # removed, that never happens: then it is enough that its own replicas have been in sync for 30 seconds. Once it was Ready,
    # only the port counts until the process restarts; otherwise one bad broker would take all the others out of service. The
    # port is all that counts where the image has no Jolokia. With `closeBudget`, budget.sh has the last word.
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

    # note_ready_service: a name that has never resolved must not look like a deleted namespace to the hook.
    note_ready_service() {
      [[ -s /etc/cpgen/live/ready-service && ! -e /tmp/ready-service-seen ]] || return 0
      timeout 0.5 bash -c ': >"/dev/udp/$1/9"' - "$(</etc/cpgen/live/ready-service)" 2>/dev/null && : >/tmp/ready-service-seen
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [[ -e /tmp/without-jolokia || -d /tmp/fallback ]] && pass
    if [ "$(cat $latch 2>/dev/null)" = "$started" ]; then
      note_ready_service
      [ ! -e /etc/cpgen/live/budget.sh ] || exec bash /etc/cpgen/live/budget.sh
      exit 0
    fi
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

    # closes_budget PLACE: whether this pod has that place among those that are behind, as lag.sh says.
    closes_budget() {
      local expiry place uptime
      IFS=. read -r uptime _ </proc/uptime
      read -r expiry place _ 2>/dev/null </tmp/closing && ((uptime < expiry)) && [ "$place" = "$1" ]
    }

    # obstacles: prints why this node should not stop now.
    obstacles() {
      local reason
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting. Nobody needs the only broker
      # that is behind. But if a partition that it leads lacks a replica, a second one is behind.
      local is_the_fault=${offline:-0}
      if closes_budget alone && [[ $(verdict 127.0.0.1 "$CPGEN_READY_PORT") != *under-replicated* ]]; then is_the_fault=1; fi
      reasons | while read -r reason; do
        if [ "$is_the_fault" = 0 ] || [[ $reason == *": down" ]]; then echo "$reason"; fi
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
      local now second was_healthy=
      printf -v now '%(%s)T' -1
      second=$(((now - SECONDS + 45) / 30 * 30))
      has_brokers 1 || return 0
      # A healthy broker that is not Ready must be Terminating.
      [[ ! -s /etc/cpgen/live/ready-service || -n $(obstacles) ]] || was_healthy=1
      await_services
      while [ ! -e /tmp/stop ] && { is_removed || { [[ -n $was_healthy && ! -e /tmp/turn ]] && has_no_ready_broker; }; }; do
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
    # A rolling update of Kubernetes 1.37 deletes both pods that close the budget at once. The second has to wait for the first.
    ! closes_budget first || CPGEN_HOLD_SECONDS=$((CPGEN_HOLD_SECONDS / 3))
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
        needed=$SECONDS end=$limit
      else
        end=$((needed + CPGEN_HOLD_SECONDS < limit ? needed + CPGEN_HOLD_SECONDS : limit))
      fi
      if { [ -z "$held" ] && ((SECONDS - healthy >= quiet)); } || ((SECONDS - needed >= CPGEN_HOLD_SECONDS)); then
        is_turn && release
      fi
      say_hold "${held:-waiting for the turn of this pool}" "$end"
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

    # say_hold REASON LIMIT: tells `cpgen status` why the hook waits, and in how many seconds it gives up.
    say_hold() {
      local limit=$2
      [ ! -s /etc/cpgen/live/hook-seconds ] || read -r limit </etc/cpgen/live/hook-seconds
      echo $(((limit < $2 ? limit : $2) - SECONDS)) >/tmp/hold-left
      echo "$1" >/tmp/hold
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

    # has_no_ready_broker: whether every broker is Terminating or not Ready. From Kubernetes 1.34 on, that is the only sign of a deleted
    # namespace, whose Services outlast its pods.
    has_no_ready_broker() {
      [[ -s /etc/cpgen/live/ready-service && -e /tmp/ready-service-seen ]] && has_dns || return 1
      resolves "$(</etc/cpgen/live/ready-service)"
      # A timeout proves nothing.
      [ $? = 1 ] && has_dns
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
binaryData:
  traffic.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQD9UzjMQQAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrKUpMS8tM1nMEckp4uXi5AFBLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAGRldi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAABkZXYvY3BnZW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL3RyYWZmaWMvUEsDBBQAAAgIAAAAQQBfY0jxpAQAACQJAAAdAAAAZGV2L2NwZ2VuL3RyYWZmaWMvQWdlbnQuY2xhc3O1VUlTG0cU/ppFA8MQMIsdbAMyxgZBbDmrY2Q7YbUBIQjDEuwkppFaYmAWZaaFIft6zTn/IKcczAEoXJUfkMq/yTUV5/VI7ISkUhWpZqb77e/1917/+ufuLwBu43sdZSjXUGGgEhGG+hW+xuM2d3PxyaUVkZYMkbuWa8n7DOXdsTkNVUeEZpZ9wTMNZEs3UAODpPyCy3C+O5Y8kJouuC5fskWiCi8x1KbzOeHekD7PZq20Dg31yvs5hlj3aUqHaKb0LTeXiM0prUYDTWhmqA6EHOLC8chvRfejIvOCgZdVQpWB5L6sxkVc0nDZQCvaGFpDiwVp2fG056YLvi9cGZ+xHDFLqTJo5vDgZGrIZGhPnima0BBluJARa/EwqXgpqXg/bWQlir9Kndx3GriG6yogW4i8inRMlbOboeWkusmdvC18HT3o1fCKgRu4yXD9oBAOd3lOOCqWif3lCE9Lz9+g6ueEnLK5zHq+MzEguGsKf034DNHSsawfMXAgkWgAwy0Dr+I1qitZ6Q+SnptjuLp3nmElsgU3LS3PjSumWcjnbYt0dXThDXWSbzIMdJ/t5x+NqVPswm0Db6tTjARhQTT0MTQeVGF4PS3ySrcad3FPw30D7+DdIwA1NwIpHIKl8Cn/5qJfy4tPEZAkwUlwhwIfwKCGIQPDGDmqHeKNALHG7YKYzNIZHIZosUUSsZMIbaC2emhgFGMED4evikECD5fzllymFWHSlcExY3vYPknSkcSEhpSBSUztFeBoDhRiXu1s6oHm06zOqRaYNmAq/Nek+lOTJYzrVLpZA3OYZ6hyuespbIfNPqZgu2DgER4TGKRnCuqATFCELuVVO9U/aw4/2e8VNkq0vezmVMHKFfhJftDLkMm6pOWKVMFZEv6MauwwZuFwi2KuNSVPr07wfIlj2NxZyvBOGiadtxh00yv4aTFiKZ4eNtdNlSMd1oDnyYD6Jj8h5LKXCeoisHSsYFWDbcABGe84KIflrnmrIp4MrZMGz+71TI1zePfb4RqWlIoOHnI3Y4ugM+l5q4X8KcPp7xRnNvLivzGLLs/WjZ3kDnLbNi0pEvWIUFU+1tEOX03pSD3miVBQhDUDmXC3rmMDn2j4VKH2M4bOE/aK+RWBvD9qfvz/C1USf3x24x1PugpfMPTN90+nRlMP+qKL4YCNEjZlIViMul7UpnEj/GggRBB9usxlNE2Dh9oySmOvL8oIg6OuK/xBmweBCDR8zXDtX6Wq4VuGtrNFaaQVhWnUttOsAM3di/gAH9L3I9qV4Qkq6E2XMlEWidJKX6b6qWcb7FmowOkdCYm1qMYSpkqi90JVoOU5tIVdYqGhdpvar7diCw29Wzh/oN5AosA51NGqCY10ZzZBVxApmfqB+MpB3yZamnBlC1efo2thB7FdxIFtvD7es4W39pk/vfh9fBOJnh307+IBsIXxZ6F+jP53KCjlswNVKjioiVSLS7Rqo+zaSeIK3XcdJNeJdBhb2R9o0dD1gsKjgDXcqdcVWkuxdaA8vF71Tby3g5ktvP/zsbJcJgkRVjOLXGm/TI+HPD1qFUDS85SkP8eXyhatvsI3+A4tfwFQSwMEFAAACAgAAABBAE3+45MoDgAA/xwAAB8AAABkZXYvY3BnZW4vdHJhZmZpYy9TYW1wbGVyLmNsYXNztVkJeFTXdf6PZnmj0UOIkS1LmB1BNDMSwhgwloCANizQgpGQjLzAk/RGGjTzZph5I8Cx49jO6jjOUrcObZK2SWMl3XAcEBI4sZ22SZumS7q7TRs33de06eYk2Op/34zESBoBzfeVD2bucu65Z/nPcoevv3X5ywDukg/7UQSXBrcOD7yCspPGuFEfM6yR+u7Bk+aQLfDujlpRe6/AVRPs88OHYg1+HSXQBZXD5nj9UHLEtOrtlBGJRIfqexKZ1JBJaiMWEwRqgh0Oy4wdjdV3RNN2YzFKsVxDmY4VCAiqCrAw4smYmRJoaYdZmnIt5KLhFsGKa4v3GOnRTiPpRzlc6obbdFSiiixOR63hxGmyWJ7HgpSOHLfrWKWovHbCNmLpEqzBWg3rdKzHBsGyeQcERYkI75yn0Syjah2bFKNlppGKRc1Ur8NP7bxNRw2CvCJtpsaVUmuc42fq44ZljJhx07LrO5tMw+px9h1uYR21qBN4hmKJoTHB+rwbIxlryI4mrPqOhDXSk0km1XWNJajHVg136NiGOwVrb0AvKB4x7f1pteY49qC6doeOncQE/DEjbWedIJCDfm7draPBwcdwKpG8NxM17f6sXUuwG3s07NXxduwTlM53k8AXtc2UYSd4ZcU8y7Xn1il6E5o1tOhoRRsRs5iEXhw10l3mGduRdUCduEdHOw4K3JazfMss7zzoEiMdgtsXWTu722XEzWKiuUtHNw7ziqRh8z6LEuRx6rFTUWuk0Y9DOKJCpEdwa83i/WBfCY6iT0O/jvtwTLDqej6mhU9lzNRZJQKB2V6zGBHXZGxcvHmvOtx6JtmYb88e06Yp71fOeGAedLnhw0O0VFd3V6sPJwgrM5VKpJROgzqGMEy3EQ2HzLOH6VwzZZ8VbC6kZCG7RDCiYVRHFCfnZY8sAWFvnsowEhaYLeeg4ICG2LxjLYnMYMz0PvYGnD8Kekkdp0CbuVOmQVEbajqWSjoFTJVnx2CLH2OwdWQwrnCZblN5jQh317QEBxQUzug4i4e5YJ9Ncn3tkhdV95KAkfoIHtXwTh2PqVOrr0tNq/e2d7YeURo9ruMJPEnbxIxBU9nm0I+sUyGXjOE9Ot6L9xHT40YsY3ZHlPVb8mmzZm4M0MQf0PEUPkjxDKYGen79vCidyx5N0bbcsFFlyQ/peAYf5qm4mRqhcv0FvLvUypKMC4SwuuujOj6GH6PLqHzqLOG8MAkr6Gv4cUH5vMRc3arolWOf0/FxFeMqB0dN5qxn8ZM6fkrlD28W+cqXn9TxKeVIT3P30a5eRfQzOn5WEflI1KdMqYz7GR0/h88KSoYdIzrrTl5qUb6d0PE5fF6Vv2GCNVggjBavDLQE+3z4BfqrxxxKWMNpH35JACX5eR0vKMmLmZxS0cGMbapLXtTxRVyg8FYmPqjyybabSCHzY7lFaTyp45Kj8YH9Rw+0qmCeVsi5vCD+Z6N1MZsABC/p+BK+LLgtboyZzQlryGBtsEc5StuGZRPeu27KCgWxXIpXdLyKryhHpRKn7VFVRhYTtgRbfPhV5bpExrID7Gm+qqQa9uPX8Rsavq7jN/GN2erkHOw0FC9X3DjDUzUtZBCAC19VePsdHb+Lb3IzmbEXCL8kspeA7u/r+APFSieAulMtZsTIxGxVKv5Ixx/jT7Ib+2ddK2j+P/uxUNX703kptcvBiB+v4TMa/rxQaTrY2XpmyEyqGNTwbcHGAhRHaNdo3Mwj/Eu6fKE8TZlobFhd9rrqwnz4a5XpAj78LfuIDQpff6/jH/CPLIDERspOK6AsUVEHVH36Zx3/ouqTlrFOZRIK/BF8V8e/4d9V9jStEceJNcF25ej/0PGf+C/l1KilnNrertYj+B8db+D7jKF0ZjCdK0sVanfxrcX4Ia5qeFPHW5hhLnQIrGiifmjUSKVNm3SGNWykhpuzc4Lbc7S37fguwcqORcQ5oka/iBRp4tLFLZ7ZLGWR4OiRjlZrKDGsQthrOiPBviWjpRDvglHzumi6+KSYXJnVTYsWXFXTvJg05y7nRIk6wZa+7qYq/+xJn5TStWGflNHum7Ztpb0loEu5sDvXUmYyZqi3QEs+TyV5D7sC6jsP0fPWC6jlkwpeFfJJpXPVfiX0Sl1ul1VM0HZituGY3wnO5Sm3rGGhk7Us64ULXH55k/W6bJCNfDMMJeLMAmZ7ZP9gmoEwF6E3LGs3KGqySZfNqmUqYcK3jaiVZhFS6zW6BCVEDUdUnbtRGp4Neakt+BbL9uh+CcsWliWpz/Y6feqeO3TZpqLInY4+bCqK7WxvZYdgU80NHxsDwb4Ae+GXmMhkly53SwMbzpQ5wobfTDl9ruDIUna6fitTYLfdqSPEhBJ7ty57VC/gHTNVJ8DXh7xdl32yn0tDieRZ1evU5GvQnIjFzHmeuPaGVGo369Ki7OCnvbNPHvUKlDZdDig3eFNmPDFuKk3bdTkoh4iJjLVA13XXz9rBPvI5fKS1rf0+2mm2Ljp9g0+6+SAcMyJjxhbHdQ2q9dzTTDOzctZaPL6Hyaqzu6f3eH97V0t3f8/x7rbjPa1H2lv5FJF2Fzs4PruWdXR3HWglUcf+ptYOtcjsVdwTHbEMO5NiBNYu0H330g3n3kbBiflP3N1LZaTrESwFR16grthxk1fk96vqXFMBY+e/n2+IXuUOd7OTapd3RC0zWx97jUH12vWmc8/eZcz0Q2MULLfhn6t8aU1OzCZxR7i5HZbzmBEfHDaq2fxVb2UhXTqXzv16QNZZw7dF1T167sePLYqKdbwpkbBZtIxkp2mPJobTy70y4pdRiWpyUpcx4fNpw7U7otZ4Ysys73Ck4AkjYgzxAc22viSeP/tGvmC5Q9kL7mF9YwxUdyQSY5lkgY5jqYPOk+hH2sxeef2zwcW7zUYs1sMHXGMZvkmrJNibS1KXU6rRc6Uz8TJZ2HrmULR4pcDTiBwzfhmX05rwWfglodGqF4mQNUm2522bte3H//9tmyO///rFYaGdfPIOQZGwzD/KCJCeTNwnjxHy4jTNZRKizk+w5ZYndTFksEwGffJeZrcbpCchaNsty0w1x4x0Wv2g4c49eJ33lyZ8XG66KYto8iFmw+uTUt4sMbbycVDk/EawUjpwGCKdnBVJFyrlsNw7Nz/C/Z68eS8C6hc5jgPqVzbnewX/iRx19vs4rkTV3Lyft6zKm9/H+aYF8524C+rBBtbQY9wZ4CjD94TKxHtCl9i2TEG7iGWhKyg/dgm3XkTFteFKbq6+iI2h8EVsDtVeRChUO40tgovY/gUyELmfn5sd9uvh5tUluB0VWM3ZGqqygUpsxDZUYzcFgzwAL8WiCEW3sgX3cWVnaBK7QqELWKmuybv4ApZNgymoIzwNltBz+C4HBwSvwNeZI+si0eYrOHSs9gI6L+FemUavC9MYEDS4q9y5cyfUyDl4qMETeLDKEzg+CWMS5jkU34L4BPyh2irPJBJ3eyu9U0ifQ7jSW/rcJ7GMbE+/iHc8j5V1pJjCu9T+uy/j/eAlT7vRPzHzibppfEQW3blv7s5nGzwh8vmJKs80zqmFSJbrJ56H5p6A26U2flptjE3i05N4fmLmpYmZUmoWcgy9LxT4+cAvutdyYbv5FPdDa3O2L3Js30aAgJZ2EzY6QrgNYWwneHbT8ha24GnU47ME5Eu4Ay/TE9/BnVKO7VKBHbIOO2Ur7pId2CUPksvj0K9ivYamt7BTg0/DGo6vIqThUJvrKla6vo+KH6DoKnSuz5CZV0Mph3O0Gp5Vv9hzLcK/M2RZiMI9RyEzBHRRlgQga3mIZ9x8uX+LyD2FVA6vzxEqGr8HQ7XhC/jlSXzhYNix4sXn4QmeD89atCJUO4UpRXIZV4DgJF4+H6oN/AoP3O0pdTYv49e4UemhtV+ewtdya78FVBICLyfOzxm2gm0kaEY/9nC8F3diH2f7HUNpyggVrlUU8lV8JSdkE7HtVtGgwByuIVKm8dsu9NdwvjFc6sx/z5Vz9Mj5uejxO6miDctxgKMv4kKO36MM0Vl+m8MMuz90oavuVbx2DsvqXsFrk/izCXiJ4PNd6sPhso5x963c91/kFAk4XDqIjk6udjEmux0lVoM+XU1VmlzKU1m/HaJXIJocp1hP4MmcKN8jC2X/j1zB6wy873RSpL9yorOrLof4dF0O8JEGd7jKzQhr8FR5vgbvxMy3GXJ/M4m/Owe/iqJ/UhsuFXH/ugIzU/jeJP77RfxgigHkrS2rnRQvj4u/bI8aectlWbksn5QV5XJrudzGAfcYeE+RsOqFOW9to3rAUeKkj+mon8C/j5nvGE06gBO4H6N4AHE8iDN4iOF7HB/ECccIlXC/iYCG14nAN7ExC8uyN9BMc34On88mK7rYq5IVzlLvivBlWc0EIOuUL9c0UMbaaakuog0qnOHbivCKhCupQ90E2qu808J2q2zfp7HnioSPqcBefUnubNCqNIeGZ6q0LFKUo6s0ldDCtZdlJ8CcNi13cedavGdz7TBugYm19NU2jBCco/RvFD04SfXGqGTcUa5EwXQbA++HaJ0XWQ2zaZgx5+EY+JjSbFoac6lsLuk+Mpt0I8rnFTn1sIZ+V8RTsteBQV7qOzCX+iINnjpmt5xBJqXpUwoNrzlrrUVZdZ3sXeW5pu09RZiYuTgx8/hClZME7ikmshQ9nKaiNj8z9OM4nsFpfBRnHJVD8FxV/4XHFLbVcWY2hQWddLRxiVxT5ldNRQ7r62gf4bcvV2RemAtUr7M+DJcMObINi8nvLexSIlyLiyUpsUn7sPP5iPP5TmfvXfK4vNuZv0fexzMrGdqPwCfv31fJfLhGPuAtlqfkaXkGVf8LUEsDBBQAAAgIAAAAQQDm9VMzQgIAAEYEAAAjAAAAZGV2L2NwZ2VuL3RyYWZmaWMvU291cmNlJFR5cGUuY2xhc3OFU11vElEQPZevhe1iEWuhtUhFtEAt24q1D5CGhtBKgpCUj4T4tNCFbEOXBhYS/5XSxDYaTZ/9Uca5F7REVNjkDnM458zMzuX7j8/fABzgQIKNIXSmj9TWZUc3VauvtdtGS630hv2WHq2+v9Q9YHAocMLF4MyVa6UqQ7j4X0maa9wKPEJTLbzNn3JkSYEikJOj2kmeI/cULMPHIEXrR8VavsKw+W6BtQw/HkjwKVjBQ/JqdXumzrASixfPtZGmdjWzo5ab53rLIm4AQQlrCtbxiKrdEfLm8ILKjrTuUC+3GfZjM+pcVxsM0jNAxeobZic9W4EbCP+QgscIM7gyhmlYhwyrsXllIV53wynTxCE3PG4o/OszBc+xxYcXbQwYIrH4ovGp0C+2I9c7o8mXi4apl4YXTb1f1ZpdQlJ/6SC+0NdTMTqmZg375GCPxeu0wUyrOx1q74/RMwvsDslQngDHBu9paZIkuQ05l/SB9aY3sCS8Ygj+y4tBKZim3hcLESNz8+wuvbwA3V9Hdo1fS4CiZxoVHn3r/FoRw0l4DFvEj1MWocg/8hjeT7h/C/8HyhgSdLrEb7Qcuirbv/k2gcp+lrjB6i3YPN/Gt08n54dhpweQEtsb19j4OEd+QacNOz6ZL35aRIVDNBVwfQVr2MewVxqOMaRKwzmmVzhf0Y0kdqbi06k4+YW0/k37NZ5cwS6SiEMkkkieOkUi3yB6Be9dY36hl+EF/4t4qSk3IZM2VeyKuIeXIqawL7iMnhReZ4M/AVBLAwQUAAAICAAAAEEAq7E8DE4HAAB7DwAAHgAAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZS5jbGFzc61X+X8bxRX/ji1ba2chZpKGOBQoiYltWbIJIZCQ2JAIOTGRj0iKUye91quxvdF6V9kdGdwDWnrQk7b04OpBT3qXpjWxk5LSu01b6K/9jb+DhrZvdtexbNk5+PQHrea9ffPO73sze+E/Z88DuAf/jKOOYXNRzPSY5Unh9EjPmJiwzJ68W/FM0YwYGuJo1BGHxtBy0pgxemzDmewZHj8pTMnQuM9yLNnHUN/ROdoEhmYd66DTC194lvAZeHZpV156ljO5V8ldr2M9WhhicrYsGG7NruVDW4EEgi1cxwalOl42pBSeo3hv07FJ8ZqI5VnjFSnWYTNa49ii4ya8newE1ivSsnuylk8e17kTDLd3nMiuDGZvZ3a5bGD0Fh234h0Uj22MC5viaVkpFcdWhg1LzP2eZ8yqN824DQ0abqfNGc9zPb8J7eiIo1NHQoV+82VDZmhIDx8dKmhIMuwqGRMlo9sR8iHXK92rctabE6cqwpeDggI3/aRjTIve0M6I8PLCTCY0dCstbsWRcdyxrH5hJTTcSen0QkUa7iJpoTQ0U+B3q6Lfw1DqqC3gFYq1yoYazolaVueoqt0eHfdiLwHKKBapvh2r1Om4hl7y+8CsFP6Ao+E+Bi0ghisUxX4C4aDwfWMyfJsm5ORE2bZMQ1quE+1SpjIKI/0Mx1cx8tY4NRBSZg7pGMCD5KNFqDWk6zFs6qiWHIj4JJ3FYBxDOoYxQm7XilDYU4Y/JB6WQcsdVztyOvIoUCs5AXvjou5qxzi1+6iOY3gnw43TRkmkXYfyccySU7TypeFIwvb2VWrdWcvScJzhuiCROaHUi6KGd1Gx+g3LFsURzy1WTBHh01cpeI/K9HsJVFeV6ZoscsLjqIZxwqd0y5apgaDRUHClYWugdtYjW0cqoiI0TNHLrGuqlyep+XJi2pXEtsnpnPDLFK+IJJ1gb8jKC6eofC0rX08xPPJ/Q8VbjLkOo2piSB0VNS4aCgODmRxHvUrFw1TuQWEQvN/PcNNEkPeUUZFTwpER0FMyzM8HadJEAp5YXeQRSkNYu6w7aTm+hg8zZMKZQ3N8RnjhyPFdsyRkKmSlpqPJY5O7whFebyIZDShCgEkd6BJLw2OE/EURDR9juCFtu74oEu4cipzcIHufoJ4wLzFSppJY9O6TBPoIUxo+TYnoF9Kc0vBZ4ucWZ9cT1C6kUXqubQtvsCKDADkdYKMcDWEmn9TxpSCTB/cfPZjR8BUChJzyXCltMmZNk/qnKK8VXzn6DB0qpm1RslIWwfs5OqOqHDRMU5RlasXurzNstcqpK8p9k2FLIWIVk6cqFGfvUjo0fIvhzmvPPuU5lzlyNJMv5CmwxbYeNWyF9O8xtF/lIUItUxgeGUjnNfyAIVHryAHPLQmvoDpxxcZ4fjh9OKPsN4/khtOZfH44R0RT3pp0DFnx6FRrWwH0fbXzpY/GfyztFkl6fdZyxFBlepzsGeO2UOeCTY3MO2oahmLOS8MsDRrlSLS7RmjfmidXYLQ5XPdbave6kOhWGogaCtKkHFGXgAOuK33SUKYETLlFf30j5puxgLNxnFNj9tcU6FJcljNDGYvCCydvv2HSOJ9leLp6zESCodJDhlO0hd+Wdd1SpXz5U3XZxjUO4bWvPNUq0pTfPJ1UNOXPM+y4huqH1w4NrzDsueZtyWCwq3nxO5oQxzzyoEC9kizTcUdCGv7A0He1AFY7B/1kdLHpvTQ8/kRnVK1nTN2U/kJWV7Yko7E4QF3ppW3D99VlNqZSG8ff6QZ5VUWL41W6Ql5elNotFMYddMzF6KBuwhZ8GzpR3yGqDt8l+vtV9AtE/7CKfp7oH1XRj6JFXcJp3aIu2cH/hojeFP3TpZbkfxzI/4R+j6nbHnF+Spw80Y30vy1xBvWJrjk0JZJzuC6RmsMNidbYHDYmWhvmceMcbv4FiTH8jJ63kAL1jJHqJlJ+Pd1+N2ArWrGNnm3Q8HO8SIrJQN2z5B4Fyt48h9vGzmDb4cQ5sDHedhrbeRdPNbyMnrF6viM/FuM782ewawG763CM7+N9/H5+YB4PLOAgQ7ZrAYcZnkE3LY4wvIKewUBRkvQkz+IowFP1pOuShhf++xof4yfm8e7lCnauruB9SkEsdMbIV2m5wE0u+CS3eIlPz8O9graz8IDT8GkxQyofWuHTBT7LP1DjU88KLfxDKjuPJiN/PlLtz6uhxEcDCf7xZfr54/xT/DP8czVZu2/JADn2eWBo0dsvKG+/mOJfjgrxVVWIp6sNnufP8q9d2eVvkBr+/BouvxhgT0HnQajraTtBpAMpdOIIfR956MKTSGKeOK/Td0wjfcBsxw52iD5ZTOxkj9PXyhPYxV7C3WyBvlP+hd3s39gDBci90N9EXxyb48i+gZ0XoQeL3RexcXERcu66iK5g8cAlTtQSpwmfvwxWv8Ic/ccI5e14iVbbqTXOEPVy8PxN8Pxt8Px98Pxj8Pwz/kqy6g7XTtSF+zfjb/gHXkPr/wBQSwMEFAAACAgAAABBABc9o3urBQAA0gsAAB4AAABkZXYvY3BnZW4vdHJhZmZpYy9XaW5kb3cuY2xhc3OdVvlTE1cc/zySsJIsEBQVPEDxIIeaWm21DdpCIhUboG2oVLDVR/KIC8luutmg9L7v+66972PasZ0pCHaG6c+d/kmdTr9vEyAhwTLNTPZd3+/ne33ed/fPf64tADiCH92ogUOBU4ULtQzeCT7FQ2mup0KDYxMiYTHUdmm6Zh1ncPj8pxWsY2iyhfKWlg4NmUL086wbChx18EBVUK+iAY0MLUkxFUpkU0IPWSYfH9cSoWFNTxoXGZQcz2TTIsewIVaBFZY4TSrWYwODK5E2EpMMO0vkxvN6wtIMPRQz9FQ8n82mNWHaWhtVbMJmwtdyESOvk/NsxINWbFGwVcU2bGdo/w8chrqUsLpzcs8O+ZQEblexAzvJnXHNzElYe3eXit1y15nmOcuNvehU4FPhR4ChYTmRBShliqfzYnCcYvad8sfKj8Nu7MN+BQekdqisDFEjP5YWDBt90VKtwnZ4PVXxoIobcYic4xTCNOXK56+WrR6ttzgNy3LdpOJmHCGtjDBThD/si62sfXi1nVWB/ZUaLhR+XdJoWEUXjlEyLgiepFoz7K9idqTU/wE+paU4xSqp4cFtuF1Bt4oeydZN1cVs2ghuSotRFSfQSyy200+MaynLTsRIp0XBdw9Ook/BKRV3IsbQXE2IcHKWKXiGYWsZTmE3FLcHqgrDgIpB3MVQb1elO7dYx87q1RkyCgJLqfTgHsQVDKm4F6cZNq9ii8GT4dlFbYZe35rQq/hekChG4MF9OKNgRMUozjJsv660zIphWiK5knurIT+g4hzOEw0so9s0OXHW6fOPRt10p8akxfNuJCEUjMtapBavgw1py1MZd/lGo2sxpamYADUQRy6fse9zVLIio0KHQWu66wx7q3CwCpPlHX1QhSnhPEnb0GlJKjcs5BVMqbiIS2U3v59bF8hIRiPiuHzRqD+q4CHK5mqdsb9HcBJtGO4biA4On4ufiAwOROPUbvqIRxFDz1lct2ybDnmjqFfFtZTOrbxJlT9S2Uq7VraZygZyPMywpypnyrrriJ846IwYSTLUGNN0MZDPjAlziNukc/BkUtYwKqXWUU5tH8nnuMUTk+SILafgRYaa0SiDm0Tii68AqgmFVyu7ruxDijzLyjS440beTIheTZrwFDJ0QDpKhOgxDItKzrP9wrpgJHONtXjLjbfxjoJ3VbyH9xk6lmPV9CljUoRiPDOW5KTBx3nCMsxpeXlKV3+VEqGoVDBwkutJ8nZ3zDAm89nSPBLXtPLMlikOTWfF/zssmLy+rr/yNMLT6bhmibAXHzIcXVNXr0J2SuhHkvAfy/tzyYtPV2AV6VO5U+Ul5cXn8v1VxW600YWsF1+tOF6EIqqofbouzAi9YXMip+BbYuuaSqTge4a264sS6wrCuIE6Tw017WnUogUP4xGaP0pXrAaP0XcIfc7Q+nF7/QSt6cuE5uvlt4Y90qeBfbbbHhX6u/AkaTxFs7NwQF7WfYGrYIHfoZy5iroZuAPBGXgD22bQHAjOo4VhBm2BwG9om0HHryTP8DQ922y0JjjJv0ay1EyWW+m5CxsRJPs78AyeLVrqJSlpaa+E8RYxO2jupn/HHPZ0ziF4jULFLA4PL9tosLVaUY8t2IOt6JANuIg5QZEwGo8XYQqwzTgqCM85i1vnQR+G8nAWkXncwXAN/cA87q6hxzCjx/0MvyzZ2kL5lVFtRzsOkPeHKGNHyeIxWu/Ec5gssVtDYzgwCx4j/ObLWBdcuIz64BwS86CueiUYXHAmXemDJRHOIv0H9s0iO4fcFbskywF2EqSPwgvgeVrVoeZvNCl4oY4svoSXi3bbaJTx1kq7Cz8t+V1r74bIx1fI94JsJ+Vb7jYu5UV6IX5eoXSYlF5dUuooKtkey3JXyN9C3r5m+/463qBxE83epL0PcBmf2LPP8AW+xNcShTS+wXf4Aa3/AlBLAwQUAAAICAAAAEEAjC9b3qwAAADWAAAAIwAAAGRldi9jcGdlbi90cmFmZmljL1dpbmRvd01CZWFuLmNsYXNzTY7NDoIwEISniBTxJ7yAd73Yo2eNMdHEeDDRcy2lgdRCEPDdPPgAPpSxxYt72Elmv83M+/N8AVhiQuERTBPZMlEqaVhd8TTNBLtkJikeh7XkhsIniHPecqa5Uex4zaWoCUIl6zPXjSTozeYbgsgaJ34rtbx31o4gsNZK/Yg9AXVEyY1lT0VTCbnNtD3Gf2kLFxQQ2Be48W14HwFcCYqw0wGiTodOLTmy28P4C1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEA/VM4zEEAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGaAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQbwAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABIAAAAAAAAAAAAQAO1B5AAAAGRldi9jcGdlbi90cmFmZmljL1BLAQIUAxQAAAgIAAAAQQBfY0jxpAQAACQJAAAdAAAAAAAAAAAAAACkgRQBAABkZXYvY3BnZW4vdHJhZmZpYy9BZ2VudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBN/uOTKA4AAP8cAAAfAAAAAAAAAAAAAACkgfMFAABkZXYvY3BnZW4vdHJhZmZpYy9TYW1wbGVyLmNsYXNzUEsBAhQDFAAACAgAAABBAOb1UzNCAgAARgQAACMAAAAAAAAAAAAAAKSBWBQAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZSRUeXBlLmNsYXNzUEsBAhQDFAAACAgAAABBAKuxPAxOBwAAew8AAB4AAAAAAAAAAAAAAKSB2xYAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAXPaN7qwUAANILAAAeAAAAAAAAAAAAAACkgWUeAABkZXYvY3BnZW4vdHJhZmZpYy9XaW5kb3cuY2xhc3NQSwECFAMUAAAICAAAAEEAjC9b3qwAAADWAAAAIwAAAAAAAAAAAAAApIFMJAAAZGV2L2NwZ2VuL3RyYWZmaWMvV2luZG93TUJlYW4uY2xhc3NQSwUGAAAAAAsACwD1AgAAOSUAAAAA
---
# Source: cpgen/kafka/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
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
# Source: cpgen/connect/configmap-startup.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-connect-startup-agent
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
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
  name: orders-connect-config
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  connect-distributed.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9092,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9092,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9092
    group.id=orders-connect
    listeners=http://0.0.0.0:8083
    rest.advertised.port=8083
    plugin.path=/usr/share/java,/usr/share/confluent-hub-components,/usr/share/filestream-connectors
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=PLAIN
    producer.security.protocol=SASL_PLAINTEXT
    producer.sasl.mechanism=PLAIN
    consumer.security.protocol=SASL_PLAINTEXT
    consumer.sasl.mechanism=PLAIN
    admin.security.protocol=SASL_PLAINTEXT
    admin.sasl.mechanism=PLAIN
    config.storage.topic=orders-connect-configs
    config.storage.replication.factor=3
    offset.storage.topic=orders-connect-offsets
    offset.storage.replication.factor=3
    status.storage.topic=orders-connect-status
    status.storage.replication.factor=3
    key.converter=org.apache.kafka.connect.json.JsonConverter
    value.converter=org.apache.kafka.connect.json.JsonConverter
  pod.properties: |
    rest.advertised.host.name={podIP}
  libraries: |
    kafka
    confluent-common
    confluent-hub-client
    confluent-telemetry
    cp-base-*
    rest-utils
    schema-registry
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

    # is_library FOLDER: whether the file `libraries` names it, and nobody has added a subfolder.
    is_library() {
      local pattern subfolders=("$1"/*/)
      while read -r pattern; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ ${1##*/} != $pattern || -d ${subfolders[0]} ]] || return 0
      done <"$config/libraries"
      return 1
    }

    # skip_libraries: replaces /usr/share/java in plugin.path by links to its other entries. For each entry, Connect scans its whole
    # class path again.
    skip_libraries() {
      local entry line
      rm -rf /tmp/plugins
      mkdir /tmp/plugins
      for entry in /usr/share/java/{,.[!.]}*; do
        [ ! -e "$entry" ] || is_library "$entry" || ln -s "$entry" /tmp/plugins
      done
      while IFS= read -r line; do
        [[ $line != plugin.path=/usr/share/java,* ]] || printf '%s\n' "plugin.path=/tmp/plugins,${line#*,}"
      done <"$config/connect-distributed.properties" >>/tmp/connect-distributed.properties
    }

    configure connect-distributed.properties
    [ ! -e "$config/libraries" ] || skip_libraries
    # Connect puts these into the JAAS lines of mirrors as they are.
    for file in /etc/cpgen/mirror-passwords/*/{,.[!.]}*; do
      [ -f "$file" ] || continue
      quoted=/tmp/mirror-passwords/${file#*/mirror-passwords/}
      password=$(<"$file")
      (umask 077 && mkdir -p "${quoted%/*}" && jaas_text "$password" >"$quoted")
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
  checksum: "0e377086ddcd2e75c437438fd2d85459"
---
# Source: cpgen/connect/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-connect-live
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9092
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
  name: orders-connect-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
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
# Source: cpgen/provisioning/configmap-program.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-program
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: d892b14cbab4039bd9af30b5c2bf1c501a5804e1d3ff245830eaf6f98a1c1c1b
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCCNsFqQAAAAEUAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5XLOSSwu1g1ILMmwUijOSCxKTdHLSixS0NPTh/D0kwvSU/NAYrxcvFwAUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAEAAAAZGV2L1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAGRldi9jcGdlbi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAYAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL2JhbGFuY2UvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAZGV2L2NwZ2VuL21pcnJvci9QSwMEFAAACAgAAABBACPV6aioBgAAQAwAABkAAABkZXYvY3BnZW4vUHJvdmlzaW9uLmNsYXNzlVbpc1vVFf9da7ny84udiJhYOCaPxCGWHVklBUNtGnAcOzGRFyxjY1JKnqVr68XSe8pbnKSlZW2hZd/api37YnaIZ3AUMjD9lA/9yB/CDNNvDBN67rPkJRaZoJF0t7Of37nn/vfSl18DuBVnFdQgwBFUEUKYYfNxfV5P5nVzNjkyfVxkXIbw7YZpuPsZAm3xCY4IwxafyHONfPKw7uSG9KICjkAt6qBybFJRjwaG7Vkxn8wUZ4WZLNrWvOEYlpm0PTM5ZGUFQ6h3dDQ1xXB96kp0PRFsYeCJhOPqrojgGoZIIpHJG8J0I2j0j07qbiZXh21o4oipuA7NDJtWTUwLcqLGmmE41Ja63L2eq9mJp9ZJ65G6WlRcjx1kTcYyXd0wHYbGKuLj93HcsC6sadc2zNk67EIrx25p7o0MUf/cNKzkjJEXyVHdzTH0rJW3zNZzdONW2bp1zGRiG+Ic7So6sHddOChblMqiR0G57ariEd+4FUGnnwdbFC3bVaDhFypukuEIixOennckFH6p4maJg/BY/+jI2LiCLtzKcZuKX0mgXbOa9dFK1gkUnqPPCml8j4rb8WuydFam78Zqod24peAO3MnRq+KA1BFb1ZGxCgWCVTpje9PTwmaom/V0OzviuRQJBQfRzzGg4pBkqwrcdM5zs9ZJspFTsl09n+cYZGiuRjspASlsBUeQ4hhSMYwRhm0brOnzYcwQtIWeZdjbVi2Ta8FHkSoK2zWEQ64ext2yaMcYeqsyVuerqmJCShtXcY90P0C1xzG5zuBV3+6yphVMYEqqvo/hyM9RfcVCj09E8BuG+r7RQ/3DD4z1TwymB0eGFfwWD3AcU6Fjen0dnXZcUSB4EUCEOX8ZRtbXxtotaX1Wuiouq9gKC1XsLEPThmyNiRlCJ6XdIF2WPZvUizqlOTmnz8zpFaIjctF/KiOKLnnHMUdI91VQfAZHVg5qya2CChMWxduStdiYqpCNkhkuGSP0Ahl7AjaHo8KFV82ocdvypvPkSljPzhsZmsTX+jSes62TOhFUi0SUOsBJFadkYLcV9DnRZ5kZ3Z003BzNCOOm6yj4HX7P8aCKP+CPa3xZYyRVRFGu8uZPBJSaxsN0z68eDJqusG2v6IrsSkQieJRBS7tWsSiyndp4TmimOOVqhA9NXrGG6QmnU5rzuIo/SZyGZvKek1PwBJ7k+IuKv+KpSmvytYx5xFWgiCiEkJVFY9vaSJS3e6SUZ1Q8i+eoGnN6XhZl22B8QubpBRUv+nkimyN4mWHyHnlJdWuUjE4/GZ0rN5hWblTawEjqYP+YVmlV2sBgql87WrkxtQe1ctvSxvp7D04l5PH9Eut/U/F33whxypBG9Pm9siFlmGLYK9DNNa776Q4WqOcwXNtWrSFM0IWfdvXMHN31Pj3Ha5Xc+YQrUafgrMypgylpy7MzYsCQKupXvOqUnFR8ByzLdVxbLw4JN2dlnYYw3lHwLt7jWJA4ep+hdVWJYc5bc6Js1DK0BvSMa9mnGf6xFidlwmWhh3UzmxdOa8qy5rxiz0bvfopx/HRRVCE/euXGURbRR/d52nDlc+NDhtqBXsrHwW6NMaiDpinsvrzuOMLh+IRh91VZzvHZOsxXI6WqXSam3tlF7zD5CdBILzFQjGjVQiOjMdR+DuwsTRjO0H/Y39yKWvwT/yIGImU/EluExtYL4FPnUJtahDIU2N/S/vVbOBbdHI1Gt5ZwbXvLvvPYXkNSGlqCx+QZDy4gGOgKNgbPoKWDztsfD7CWfYGvoJWw8zz2BDC5gCY6iCaWkDwDZRH7hhYQLuEWolz48Y2O6Obz6K7Bf7BruCMarcy7gx3RrSuLUOIitsaCF9EQC13Epr0k5D1fRgn7S+gLdoXlftMFHJ5KxIIl3BULncPoEtIL2HEBE+XNvedwb/RoCfcvIXMG4UBXeAF7uvki8jFeQvFLzANLOL2AqL8ZfYQWW/BcV5gWS3ishD83hpfw9FkEUcK3+A4z5TFXHo/LkYXxEGr8SJtopv9tFNkmqIhRzK+jV3Mz9ZDtxNOCOdo7gR10O2p0Ad1AxbsTn9HbbhGt+AK7SdoefEPPmW/RSdLj+B/aWYBeT2F0sAi9zDYjwRqRZM24ie3CPvybtN2C+kuo52jjqGO772Q/QGNbvkfN9whdQjfHruVvzQ/YyZoPcLw6zvFQPV4n1iAB41Uo8olVRlCijKtNi3g++hKFI1TCK6tIqifASY0RAqBKngXwBq1r8CbeojFCVG/T7wN8RCuFZh/jU3yO2P8BUEsDBBQAAAgIAAAAQQB9x/0XQgQAAJgHAAAfAAAAZGV2L2NwZ2VuL2JhbGFuY2UvQW1vdW50cy5jbGFzc51U31MbVRT+LvmxyboQXAgVpOliQZOqxNaKrWAtEGkDgdRu2prWqjfZBZYku+lmQ8Vf1QenDk8+9MFxfO9rrTOaYab9A/ybHMdzN6H8io5jMnPvufeee757vu+c/eOvnacA3sa3MnoQkBBUEEKYoX+Db/J0ldtr6Xxpwyx7DOEZy7a8CwyBZOp6CP4vCJVGWcFzUBiO1XjFnHfsMvduWN46WQ2P216DIZ5cTOX2Quqea9lr01H0ISahX8HzUBmGDXMzXa6vmXa6xMmvbKZna07TDxC6tpIt6AwDt46GkTGIuIQhBcfwAkPfnkPOsdcYBu1mrWS6+dWcyQ26cNN0HQoZpDdlZYzgRQmjCo4jceDuMvfWKdeaZRN6MptNZaPQMCbhJQUnMb5LUdOzqoRT5lWTQl7N5wsMau7w0XQELzNIE5OnV7WJRvjiD236BPopBa/iNUKqO3cFUiaTysiYRFrCGwpO48wBMTJOsySQpE1ebZr5VUFtZj+1bQfi5CzekjClkLbnDkRok0ZyrjpujZOuS8mjzz1K8n7e2xUx3UXRTlnAUMEg764Su8aMSlUmqwhgTpTMPMNQcrFbZQhi3lewgEtEiUs1YAi9MqlFcZAVYi0KrujuYgQ5BnZSJLyiII8rlJpr1k2RWjyZ7RI8gqt0Y1Kl6i2IZ1xjOJc86nZ0p2usGyTdkjUXQZGMZWHcIuOSMG6TURDGJ2RcseYoh3nHIPViOcs2V/yqLHBfz1BpyzOpKHt1j5cry7ze2Q96Vo2mQIm71F+UcLeEGCIz5WqnO2Xdabplc8ES15VOA02KO1QGc47jNTyX15dNb90xGrEwqjJqsCU4goo6w/heeMvedCpmB6Xd1wu87DnuFsOP+xnrOLaDXua2UTUb4znHqTTrXWj8p4uFrfr/qLxOiHlereqWJzqNmAowjWj3fKMRwSYRzDRq5Qg+Y4gybV3rLD9n6GGMiMratunOV3mjYTYkfMUw8Z/Sk3CPIfHvrlSQbWfq5j5qAFBvjIhPHlkhWtMHl3Y+pdVxmpnYPfU72C++I6cx7G9G6V+C0nF1Sa0AzdnEIKQHP0NO7NA5Hj1G79P+9xItDBj9crWF4Xcf44Q6EXqCnmIgsT2IV0bvt5ByWnhdLwbJezRonNFbePMRBevx4fr8wApi6MUYrcq0CoDFKL7xDL9CrwrS/A7hn+/gTxM+LWf4IC7UZrX2gaLt4CLwEKomtsVwZwez5HoIUCXAAQzTx1wAUnaxPzESXJGosaMwsdoBvk3AYZqntOiDnyAFHmIoHvwusR0P3q9o25RXpoXL30+F1KV46Dcsqx/Eg/GQQdYO9P2gsq/EME6QFuW2EjJ9FyJYeybHeT9DYCzyBGeLAfU6MaZ+qBdD6k29GFY/0ouS+rH+K3oPSyVRQus+koUNmjWKXqGTO/7Y8MemP971xy184b+I4Ut8jW8w/DdQSwMEFAAACAgAAABBAMi8+2duDAAA/xoAABwAAABkZXYvY3BnZW4vbWlycm9yL0d1YXJkLmNsYXNzvVgJfBTVGf+/bHZns3lAWEJgRXCAILmXQzk2gJBwBZaEkggFbM1k9yVZsruzzsyC0dZabWtv29IDtLS1V2prFUVDErx6aWutPdVetva+7H1Zy9HvzWyO3Www9tf6S347b9573/m+7/99bx47O/QggJUs7EMBXAoKOdzwMJQc0A5qwbiW7Aq2dBwQEYvBsyaWjFnrGFwVlbsVeBmm25vSViwebDOEaBWWD4rkUsxQFhUHg5FUl0gGEzHD0I3glrRmRL2YwsDt+TpnvhjTUKJgOocfMxjUUZ6d6WTEiunJ4OVJzehtSQlDs3SDwa2lUvFehosrwrla1leOnyqCDzM5yjCLoah1U3hTY1tTSzOZGB4VFY6ZVr2fPBHguABzyFgtEhEpsnpnxZhtZGF9+MUUHNYhe0ujnjTTCWHUF2Mu5im4iEPFfIap2UowKJ26sUmLdJMrKs7LqHJ3MRaiXMEijoul66aM7t6hpeicuoSloCLrMFstI5bs8qEK1QpqOGpRx+AfJWxJSSFanLwsEimLvFxWMdae4fV6BUsYZo875F0iohtR04cglslQWs4QGGvGTkMnN1kxYZL+ctelHCso/uCx9FQsYlJQZckjQ+p9WI2QgnqONVibL7KatYQgSl+nSEZEm+STExyO1VnBkZmSLryMYz02MBRH9KSlxZLmdkF2z8wXXfu8aGR4QFM7tVhcPygMtVszVZGMiqhqdcdM1dGoRtWSUTVmqYf0dDyqHjJillB1GhmOe9QO0R2jHUlxSNWTwqxT23Q1ofUIh0kqrlkUBQlVUyN6qpe4yYCnNZHhrx6KWd1qu2lplgipJrkuJaLtjlQjnVTbbfdIPslRTWtrO7RIT3udPPxNHJuxhaFA72SomDiPss9cnlcTxzYJEO5IXDeFPJowxw55Lj6zNxkxbfd70cIwjdyZJF66UReJa6bpxStoslVPGxHROLzkw2K0crThcgYv+dHcQ5blOH/49Pb5sAevVLCXY5+M9zHw42hNMTDVEFelY4Zo1pPN6XjcD4YrJLK8imF5RU5c5c3T7FT2EXZcydEOjbDDFHFhb8rhNQkYkMAheUU4ohDkvaQTspW56FIZzh/dNop1cXQjRhDR3NK2tamZzm9aDrkM5x6OOBKUUT2il+ZyM0pu8xPY6xwpXMVQaAkJOx0VE0mecH6i/Mp2yk5DRGMRClRSzgQBUprjIA5lwZWtptcQCQrUJorI+XndO8qpcp80tJfjGlxL7oiZmxysospkr7xWhvdKBa/LhxatMkx9uA6vlwB1wwTBtlvueAPHG/Em8pEhtChDdR4fZQCvPhe0FLw5K0K3amY3zftwE1wyj97G8Xa8g7ImpREcSvvMHLtzQ9SuUbJ63MzxLrybHEaokimJ2SDdlJmn3YfxXgXv43i/dJR//BbyHiFYs7jaknuPcBzFLWRvkiYYSivylFMFHyR01Y2uoJaiMiWCPVpnjxaM6IkEnZGd/juHTVLwIYY5+U+gXP4W4Rg+wnEbPkpCJdYxsG0+fByfUPBJjj58arhC2iqE9WQXaXxQi6dFC8XJjIptYzWUy3YKfJrjM7iD4iGVJjNW5cG3SXUO8pzu5LgLxyljO2OGzBP1fEck32WU3+zDrTjBcS/uI0rLqUjZ3hypPyZOcgzI+uPSolH53qvgFNk2ynaDYWi98vh9GMIDMmofzCmrjXo8g012W2DiYY7P4fPkVDN2jbATo8mHL+JLCh7heBRfznLrDk1irisRI2RzVzQ1yb1DeIzjq3ic3G2mO5zWpFSu5UakF09QHalRJZJ/g+Ob+BZJPaBLXuvHOr6xWzNaCZxljR7rfjsSO+IiX3X2w4XvcDwpy8ssWR+pbhAAyBoh2yBLS1qmgqeHnWWTtnUb+iHJ0Ien8D2O7+MHhDXk2tZ0KmUI0xSUybPHajZCYWf9ari8+BHF4Vpp0bMcP8FPyS1mKh6zcmplRsumyv3jJ734OfGokfn6S4lGv2JYVLF/wrDLzvDfyI7utxKZmvKG5WI8x/F7GTMe8qgWN4tI7T9y/En2uN5YMhJPU0ciJ//C8Vd7UlztTEoD/87xD1lwXZT68v15jn/hBQqJmLlVUO52CM0yZX4tzmNtvsLsRyFOy3M6k5NtE9Pk89gKulOQFk4nWJfRmPzBCsiDzMWw4qVk8pgQZW4KY4ftWsoOpkh+JGzhi3Q+slZSNO/YsGs7oed4lSmwhuNwt8QkecGIdSU1K23QuDxHjzXjGawjFu4NWzY0NXtZCUP85ewDyfxsUyfQr7BRjwrZasSSojmd6BBGm0wWsr3VIkaEeZn3/S/eFOUVUTkpNYp0+3zs9mtbLghPfEcbe+HIe49hAQK2fPsZjuSIyaNZPl0nYc7kFcxLrrALCfPyoA7D2opJiJ+wy6Qoj2uJjqhWPuLt8qUMe/4HzWE+3BgVN9Jbl9O1cvNLv3Pn6+AI9dZE4pmPFj7n4rE5JiPVZ3+LqJM0dDtu0HXLtAwttUNY3XrUnOZhi32sglUqrIqzalbDsGCUfSx5UO8RwbCtN1FonZq8yFDnUpwY+/b4WGzJEDkCtlJ6xoVZHtb1nnTq/K7KImzrTYn/btEReX7ayvGrjVo83kpdZn0Jq5vgRrybvLWErjZsKWcqm1+CG0owY1oRFpRgbQk20Ooqubqas3nsohJcThNrfGwtW6cwunc/ydYTTo6T6/jBKfabhx165P/v0Mz2ict0Xud4WQPDc2NQOTLm1m/pqlN4CLY1S+3WDoqRrwBaXN4rCNfNdKRb1UyV1alhIXcQs4Sqp60MwA8Xb7u7NttVktFuUu+d0MwQAXvcFO0v6ycEL9tI3QOdIgNvopu80Sgv+BIyC2VXr7Ct1O1M6rAUto1h3vm3UpfjbMZSyM+UoG7jAlbEfGCsmN4KID/alWEWvXP5zqbQ+tTRdTYNAXlzHlmfDoWo3PDQjPzqNxey8QDcVSfB7qYBYzPo12NPzkWR/ABAZHLrLmpJpQrlp6DsPYmicJWfD2JqAR6B/x6UVlcNYTYwiAsLUH3cFiY5TSUqYD68WEB/C1kpvXnBTmOBQu2Io9RMFLEyNsuR40qS9KmkyOM2/wUFeBiLm2sfhTKAyuOnENxbcxJLQ4WBwn5cEnIH3LUDWDWIdQV0gfP7GwawMeSRa1sDnuP24nZ7cYVnpucoFlb5m4d5+nf2Y9ctKCG2IcWhUI5X7R3A7j1D2A+6mbx6AB0hRdIp1X3w3INOOeENuAdxgK4hSsBbO4SktNkowB45fTUjLYoG8Jo+lJzCdXtrT+J6yfrGUNEp3ERee0vIF3AP4K2DeCdDqDhQPIj3SJr1cvQBRnrdGuIBX4AHigI8Y9UsZ2xrfexefNin9aGQhHxsELe7sKfv3P2ZEyF+hQFfPz5r6zeIu0kEl6S2iIvkKCNiSqA4MKUf9wyiv0ByeEaKH5S7bHdwxx2c3D20N1B8Eve75IaHqK4M4Av9+EqI+78W4AP4+hC+LT21kTjaJFOO05HIUR84nYM74OnHdwPuhyjk5iHE+ulm0oC4/bTYtfLJbmR32s8B9gB7mOaduLkBKv3WQH6oLUUdUQexCEuwnFIhhI24jJ4N9NaCSxGn96voaWEFbsJKHMEq3E7d/V208wnU42msoTZ/LavCOrYcl7E41rNrsZFdT88b6S5xDA3sNjSy2+l5J82foGc/6uxYfRbTT6NUweIzqFUQVLDwNJZS+M5RsLqBQvi0/Jy8OkzzZ1FGv/b/4XMkfYo9NBU2m6gdUkZb7f/MNoUuywX28NZzJGuSFC6HovBfKD4j9aCL4OEXsKjsHJbBncMCxOCpc5THnnG8n7LXvJkcvIAAJgqRyfUByloPPbVTWE2R9cNwlR1NO2oysbStJhNKlJn+Z9z9+LFMyMJl/p8V0HgAv5BR4FpGsOAaxK8L0I/fHQWvDrjvwx/6UGQP/tx37sQYoFhAsABspd8mGm9DNbbT8YWxGztwBZpxJVrsA5mLwjOYZvvk8FlsltYwcsLc5+F+gVg51swt8cmqmwG5BsKtQnrOq6rtx9+OYka1fN6C4hqCh39SdhdSQrnuGFHFQb/VtjgPXLNd6xnxoxqf4beEuElUm11VU11jQyA5Ygj/lkgg8ykXR8k0tmAEcpfYKAqU+s/6zw0wirbSGaxwgHlOoHOU0oH7MnrOoXqz0NatnC2yc8LNLqa5WhZky+zRcnYJu9QerWArWYjVE48N9m8j20QU8qPnMVzHNmM228Ka2HYE/gNQSwMEFAAACAgAAABBAALL7AUgBAAAYAgAABwAAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzjVVbVxtVFP5OSJkhDBdDgULpxZZyCSZpi1eClDaKoAGqwVZblZ5MTpIhk5k4c8Iqa/lDxD/giw+6lkVWH3x1LX+Uy30mAwSSuHzZ5zLf+fbe397nzN//vP4TwHtwYoigR0PUwCX0Mgzv8X2etrlTTm8X9oQpGXqXLceSKww9c/NP+qGjT0PMQD8MhsEA3pCWnc5ZPoEjbokhPjefO/8h04dBDGkYNvAG4gxjRbGfNutl4aRrlue5XnqL14TPoFuOaTeKokihdOK4bGBUEejiZRMXo81xA1cwwRCz/Id+VRTXXI9hdC53lkteepZTzsw/UxxXDUzhGoMWcjBMtLjyRFm8TD/mUgrPycRwAzc1vGngFm4zjHfBEVmNS7MiyPFiq+NshXt58X1DOKbIzLe52WweIjd3MKNh1sAc5ju42TwhD934QTWCbBYMvBVkEyqnI8XAfojhLu5puG9gEW+fq2tTC4bonmtR4Ktdw23Z36AkecE+TaFVVCXRuwb10vsUhOnW6pZNkiY7yd9V5jg145KBDJYp+RqviqzrmFw+tWSFZr7kjqSUZ7pzng/oLlYMPAhags560ldEOh4y9KcqgjYKgktf4bIGPlI4XTjFABUHw1KcLgWZHmWiWGLoy1tlh8uGR5lNX+jL5fYIVjIkb9ZVrTWUsxyx1agVhLejFKTCVTjlMpCX3Kxu8nq4O2j566eRbdMlmu2QbKeOVjkeOKa/49YtkwpN3WFW61RaebpVFCV1hS1SMtyKlVSFTxZ5t+GZYi2oWyy4iCnliE4+cl3pS4/XN4WsuEV/qBdfx/AMzzV8o8r1LclxFpPl7LtVEYbWrOAaN6XrHTD82JpOCGySrnOnaAt/Oue61Ua9Q47dDu4c1EUH+PPcxTfsXJOEFFlu23lLioyOXXq2WEoHJXy1VrufdEslX8hkoGqKpUhJalFu6yCtxliqReCWbyRdfHc3eNKSJW7ZBapukukoX9h394WXZAzGhuMIL2tz3xe+hj2GO/9LHw02w/X/htKb3QTjHj0QEbpbUepqenjJbtAqgk9pNnpuHVGvSDCfCkadvtEfgexntFqkfUbjSOIPsMQxtFcYaA4jv9E2Q47sIF0YgP4ldLgffTTfxERI8IAIVCBTiYUjjB1iNPE7Jml6/QjTP0GL/oxozy+Be8XUGzgbwhbZS4hMrqrllVOyF+RIkS0SSeIv3E7EkzQbOEb6GO+8QqK5HjlZTypY6OvMh7rZwGWKdxTjGMMsOVD+esBmKYFtPL4Y+kLiNT4AjvDhIYYX4qtHeHTYJfRrraHr+BzLIdkNGhVAI66PgV9PxWueu0XgLzqC19rBMwTOdwR/0g5OEHinI3i9HZwiFb4MUnqCpzTepFS+oi/fBfZFYAuBLQa2hAqhYjSzUEUNE/8CUEsDBBQAAAgIAAAAQQDsoJUNcBAAADIpAAAeAAAAZGV2L2NwZ2VuL21pcnJvci9SZWNvcmRzLmNsYXNzzVoLfFTllf+fyeNOJhcIE17hJYQAk+eAvCKJPBKgBEJAgkESFG4mN2HMZO4wcweJb6xVW22rlaLgo9Vq6UNbwBoSoqjV0tYqtda6L3e7r+66u93d7m53u0tr2XPuvXnNTCBJ3d9v5Ze53733O//vvP7nO9+Mb/7+zFkAK+j9NBDgQRrSFWSoyIRCmNaiH/AHIm162N8RjEaNqH+7HjCiLTFCZmUwHDRXEab7am/UDmj+uBkM+bdFjYgeNYN6rKKmsMGDLHgUZAuaSsix5oW0cJt/a/ONesAkpPkKGxSMJ0xKheHBOHjkY6IKL3J50UjcXBsKEbyDF92iRSoKG9yYTJgQjBkhzQwa4bKQfkAPuTGVMD6qay17AkZHR9A09RYBzFMxHTN4fQYklDtog1SrSH5SmPzIjVmEiVrcNMqM1taYbpZFdf504wqCW9eiITaC7+ayJ7VQyLipzJoaYH1Mvcw0IsFAzI15hIxWLRTT3ZhPyOvQDpZFNLbfsqJVNwP7ypo7TfHGQvgUFKooQjEvO6BNTdjU2/Qor2ka9WY0GG4jTPbVDFbYfswKl7KTbFBZyAJ2w09QypeUly9fVO7GYsYemHGTFjTLOnjOEoJr8SIFywh+I9rm1yJaYJ/ub9da2zV/gC0NmzF/wAjH4h161L9ZHlc7dwrnFyqShTgiRtgf06NBLRS82Qqbv4o1WhuNap3r9L4XetSD5ZIIS7FSUqmCcGiYpKsd2SKDscckU9iQxUy5WsUqrGa395lNKEmBluibPrdUKFjbF0fLkB1RXedk9mANPNlYh/UKNqj4BDYSikYOS/CEgjFzh5VejO8rTOCKlwm/ScVm1DKjtEBAjzAHFiUxatB9azwcsKMT7Fc+G3XYqmCbimuwnTBuiDTnU6sRXc/qEvJ9l0GSErCDkDswy0qAWjbCg3p4vFyZdoq+1xEWDwaTGSPQcx0aVTRhN1egZr0tGA4zE7ZadGX3LBwMWG2EQrqFUJHoNIG5QcUegfHo4RYHQIE2JIQbtdg+K4R77RC2qNDRypyz60NsgxHdEezQeeE5l3K4HSYXNmUjiBsVtKsIoYNL2VDjmZIGgxekqF+FiX6S0m6oiIgB6WxATAIYVRGD1OE2nT8XDI8z+JGCA32aWI9rjXCbB3EcVNGJmwlZIX7QoIXiulXgN4kfblVxm+wB2XEOS3MsEA026/L8DhV34pDkYSwWbAtz/RsuHg0y/ZMq7san2ICYrrcz23zDktdK/219dbRikyTZvUP2GafK7I/rHtwjWZaGz4g77ifEfLXD7XwVg9S7Jq7H9eHrR5IKqTK1Ph6JMJNtPn1WxefwefZGu95ZLxEZSl5+VCGZ9ZBUwVwReFjFYRFwcymIiogX6Tii4hE8yk7i2s4Y/hExe1tUbwkGeF9iRY7hMQWPq3gCTw4htqWSO6p3GAf0Gs67uSmZPYBU2Cj8/bJoe8iLDDwtJP4KYePI3DusroO4fQzPSgH6agKfkqdKN/I1fF3BN1R8U7J0UDdS3xkzdWaXO6yFDaGnuPZ5Fd/Ct7mQBWPrOyJmp5XLjQpOJvGd3eLBCXgyYP/HHUYXTivoVtGDM9ysWNNNxvWvi0et3YTXMlq3BENcqAlTfX2pMWSOVXJeUvEyznIsI4b0PTW+VBMLR7Hp9PnZg1fxmoLvqngdb3BdHTUCmxA0ddbA4B1nypA8rXGeswXn8H0FP1DxQ3GlN3kK+3efFqvTD5oy90cq3sLbbG2YHzBZfSmrz495txqtulL9fiJF9F3C7lRV49LiKV2ckuWSku+p+Bnet/sCUwuGY9KOpSitjdn4Y/yJgj8VwvL8mZdikwB/oOLPZWKa1tLiZVb9XAj1l4RNIyOU1I+RbJd/reJvpChnRLR4zFr4Fyr+Dn/Ppd0mv9WDD1upG6U3+gcV/4h/4n1i29odNevrqtfvqVtbt7WeQJsU/HPKHtL2py7ax/xCQyNurj8o7QnDihavefAr/JuCf1fxH/j1UAo7ba9yQPadra2X38ycjtgLBf+l4jf4byZih9ausyfY3TuD5j7xiamFpUsYAuZIpgDz4Je4IOXutwkR7xNp8MKNI5KMv1dxkZ3BO1lAC6dovy5TWRsUcrFaI0tKD85TukoZlMkxtY4didzq1/88uVXKIg+Huv8QYlW+Gg8RqWwbjRO6J8ta573zNEGlHKFwGm9hCnm5Q2mq4nygSSpNltv0uq1bt3loKk1TKE+l6TSjL44Dm7IcL3lf5jMRNwy+pqqaGvkTuqyjWSrNlkYiIxAyYrxzp9EcleZSPosEY3WGwa3nsrHwu1Fqfp6sMF+lBbSQ2RsxYo79xSPuM7jboUIqUqhYpRLxQ+6QsBasl32adeV+a7PeKXPLVPLLRDc/spqmbFqM5xW6kpvGhFaD39BS2RDe9tByWqFQuUpXSfs2aEOyMz1mnXr3x4NRvc4I18VDIS+yqILLBVUmJJvdxFx6n5XN4lkPraY1Cq1VqUr2z6WX97HdI68Nt1gtr6l1cHAy7UaY+0VaxzSm9eyi/v2vv53kFRfSJ1TaKJnoDoYdz3Az/AF/0GaVauVNeoxPYzK1TqC2SmIOOfU6B2NG66JrVNouu3GWbLzhuHWg7qIdKl0r1iimUcebf8xNO9mdt+Rz9pqdET1/Zb7ka34W7aJGhZpU2k3Xc+NjLREOGv7APi3K5jAJtHCLFm2ptu/Z/xnX7tiwp5wwvTZpsjOJ1foV7VFpL2l2+OXsy5KzfcOLFDZVKcT0nTpg5Nq4aVQLGbTmEHfcWfXcR2tmPMrjK0dBhMqmqqaqVRUJdX3Q2bqwgR1ebbQw7oTaYFivi3c069Ed9qqZpnPcLE88blYml4oUEZKFPf0VJ5bQWyZ2gtaBhhD1jW2pRKjKkbJbtMzkRI5KgO9Pvf+NAizJUyOUTCSLqJURC4YDHIjDST4ZM+jHqV6mfAcn301sHMWR7ZLnJcJdHxNUKsMuvV04XBHDxjHzA+3sHocIz3x8/r9kC/AHKC1EzmgNRuVw+NL/g3T5A7y/d/RbfWVR0aqRt/OEijEsYStY2Mi7cEjraG7RCix3F6wgrEtq9MbQq3DaObjSPRYst04AQ/v8scZRkmMI+DLCyhHonLobSgRbmvCFW0Kn298hWTZOcCTt0lGwhBBOblxGUQJG7eiB8FnFtYBbsshYXTGC1ZPbJcuBuY4OA7tjweKB3ywG9sMRbX4C2OdXe8suWMS9XOqYJGMN+tqVgdyVbIP9K5Cn3ohHA/qGoNRA1Tl7lokMt/dVhmHGzKgW2aKb+4yW2IRMetBDD9EXFHpYpcP0RUL+wILB8AGjXffXWkqyhNaqBUxDuubsjsF3bw0+hDhC9gIbuRcL6bGCWsNojw9vTLLgDm75xvbSXvLSsoXJb6u1UKg+yAe6HHpkgBqX+R2qgf13VE4+x1T6NH0mhx4nzE9xIksOGQs+KYJfUuleui+HniL4hhVMyBuW/YrIPqPSp+ieHPoqQRvxBjzW7Oej5ASFvi7rfkOlT9LdOfScpOsYyJyD99mEbwvUCZUO0V05dIowzTdM+cmh7wzzrU0Da9QlMKdVuoPuzKGeUR0QRbxXxF9S6Ta6PYfODrPHjLBcs1Gveug1+q5Cr6v4Db1BKEjKMzuw9lcbG/oI9Oj/PYGc6U2X/iomkQxuOsdVg+bwjhE2zDnN+hzZAtjQH4jffqjSLXRrDuVPyKK35LD8QQ6dH+Opn4uYWhMO69HqkBaLyeErw0oAhd5lTo3IOwq9x0e2S0/l/teejEVIQxaImvk6Xb4hAzBdvhnhq1d+TeR3LTx2kY4pfM2kVn7SxqMClnDx1V1U7KXTcJ3kMdE+yI/2Luu9gvkiwVdb4hkepcv30UWn4e7FuF2nMaGutLgLOaXeSd4pXZi2s9Q70zvbHszx5tuDgpndWGAPS7xl9mCR90oZFPVi6a7SXixnqHLnchpXvYjKAW3KkM2fC3llH1QUYiKK2NJizEMJ/yvFCp6xhv1Qg8UI4EoWC2Ij2ysar2JLxJbZvVjD2FW1Rd9BZQ+qmWBnWAA92OJC8Yn+tcazT4DlcDPqTJQ7nrsRbmqnkIO53MGc0ot6xry2toixGobDqmSsqzEJaxysDn4dxm4Ha56DlS16FfdglwsDAJnyP1BgnSNo8GdkWMHrkwVrBgQpglZHcDWLiV5X9GIva9+8xQEIuFByBm2OGSWJZtSxGVsxC9sd0P38OkoxB/QgMjg1AHZFN/Z1IcyA+114FfEu3LQi3Xb6LQRrLZ7Rg9td9s2cHtyVjl7cw7rctzKzKC+zeEr6GXwag8yZzgYBOzl9r8MV2MVBb+TwNHHQdzvamPx5kWBrQ89xqnj4Ol9MLGJVHiCwTqfxYF1pD75gxf6LYuhRF3YO0U0iWmrNP40vWUradxLhp0TiGRe6cXxFOj/mbeMY3ujFCdb8FGvO4pPwQjde7EGvi9d7ZaWSp/Tge4SjWC2jN4kdcn6lO8/djXdWZlk4eZl5WT34qYuhppXkuXvwRzIcZz/+M1bv+MWXS9kpZ/AXTmRknbzMHvxVn25y87cuXsRtIfLHlHT9FD48/CTm9eKXjj09+Bf5YB268a9n8J9gC//nleMXrzppOVDcvJ2zFOjgqhFm7hvMrAiqsR/XIsoOjzG3TIQQxxEcwBO4CU9z2F9HJ87hZryH2/Bz3I5f4w4i3ElzcYgKcBfFGXEWlI/QqKAu/SPMV3BMwbnfouoCXKUXUOJyIniA43VTf5Iu45yTrJvcn6TFnJy/A7v1o6TUvIdT817k4j4H6iDfh/CuA+XjZBA25PQS7SrqojT+U05TdiJbHnCkO5nrcynfkW7it0IzP0uNf5Um1hafQ0Hx2VOUe/YpzChOkwH/WddumnIUSvpxpKc91+9Uu5Q+yCo9ZDmD73+HUoUmrukryzezGrO5sNkldgHIUsdj5SXNJCSW5SNc7h/J8ciW5cisdgr5jOJuuuIYJgoJ3ynuoXlpHJtEhWxr77WUyUTa5LQ1lOOSvsEBW8P+kho/QxQo6aECzjMm8eHHkF1cYufkyQTrbmGG3moBpoGmMxo3MQ7aIsaSGE2z0ASgvyxYxD+ZEIX9bBh3Uo70ZpaWBXxMYvJJ/vZL84NScsasW2orw5ZSGXAtsIzkbs8B/pCBs/j6BMMsEh6P48ESi58nhEUZA8avUOw5RxGcosw9/DiahWEZDsMmCcNKBlMqoQ4U7+qmZTvP0ErOXbp6AHaKcthh7JC1jl88PKBJvzULLGWv5xy/AdOwB0uxF2uhMWObmactuBs6HkabZe04ZOR+hJz09NLFFzCe3cm9tWP1VU4wJpWcg5cZ1UWruqnaypOkmG7jxa7pi2kuw3B778DUskclQ+amrZrFGBueRl6RkKt4FtOqh2o4Q+5Oo+MXf5GIuQpzsNrCzBIWuOgCZjEynzgc5CKH9qJcD23iWkVbBtQbnCcrmKX395NmiQUPTPV007Yuqn8BH+ZSwym6rotueIFyExk0k6+zue97wNLvs/Q5vjbDQ5/nZ0foUXrMGT1BX3ZGT9Oz1ug4fY2+aY2ep2/RSWv0Ar1I3c68M/QyvcJrfc+Z831605nzI3qbfiym8YqFqKN3MrPoJ/RT+hny/hdQSwMEFAAACAgAAABBADMboIcaAQAAeQEAACEAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NtT8FOwlAQnKWFllqhFETUgzHxAByoiQcvxguJUWLwgOFeygspgVfyXiHhszwQEw9+gB9l3FevHnZ2ZrOzmf3++fwCcIdzDyVYDmwfZVQIwTLexdEqlovodbYUSU6o3KcyzR8IVrc3rcJF1YHn4wg+4WIudlGyWQgZrVOlMhVN9jLR1wbZqbOtSgSBRsZX81E3JjvJNntCuTsa9aYsh9mcd+ovqRTj7Xom1Fs8W/HEmxT2x/RPmMMDE4/gjoXOnzKdOzgltP8PQfCfpRRquIq1FixtM8YNJynx7yUE5gdmgYnFnbjKrAgNZrewWAH1/geof3mA07864Pi9WAwZQ9iMDcYQVTRRQ4stzeJ0CydFb6PD3WOHy/wMnV9QSwMEFAAACAgAAABBADQ0r/zeBQAAJQwAABwAAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzLmNsYXNzrVb5dxNVFP5emnbadGoXFilFllIg6RZEESQFsUWkJS1ISrCg4uvkJR0ymYkzk2LdxX3fcEFw3xUVUNIWPB5+9vgneTzeNym0aUNP9fhDJnfeu/e793733vfmj78v/Q5gC34JwIcyBX4V5ahgqDvGR3nY4GYqvG/4mNBchoou3dTdHQxlwVBcQSVDvaeUc3UjvIc7I/08G4CCsipUQ1VQo+IG1DIsTYjRsJZNCTOc0W3bssOxMVNzCNDgrnAIuTY6DUQgEQX1DOstOxXmWa6NiHCaJ9M8rFmZjGWGB62sru3ntqu7umUGsAiLFSxRsRQ3lnI2wDOCnAUc6dSzJexgdDq/mGvrZioSmrsUQB0aJSHLCbiESW8oLnNdoeImrCReDCvFEIwuLHBCX401CppVrEULw7I5kR8QmmUnJFGutCShPhiaRZUMcb2KDQgylLuF7BYHS+RSjVa0KWhX0YFOhpoiGIZqzTJdrpvOXjHGsGRmsoX6R0KHq7ERNyvYpOIW3MpwwzREVJdl9FlJhpZSptFiVS/121Rqu60MfmHKHDcEZyj1WIZBhpKl2QnLPLapiKCLCE8Jd1Yxiz3OXFKw42rM3nLUMlMBbMdOFXeim6HKoIU4N3LC6/A+WdldKu7CbobKrOV4RWNgfTKCPSp65ZiUa4bgtoTZqyKKfgZlVELsIyYWBftmhiH9edHvk/ztZ9hcIu75uZP5N9C4HlARwyBRVxifrcFo6RErMk7mTI/R8H5bJHSNRs8rQ1zFIdxLWI7GKb2NwVn+5kcIxeXEH5YzcoShYbax3L4fDyg4quJBcIKfOxuGLkzXoRkxnVxG2FT7glDofqpFWnZkcU9fKyl1u+9IdwACSQUpFSPQiXhP0dStcPeYK7pzyaSwKcHjtmz0xuCR7imoYo2IREmrMJChglNnxUYs2/V6ISa3LNl0uoKHig7HwnRVwYGrIKdiFMcZ1lyD10a47QiX1LiZ4Haip/BO/V5+cHD3UWr/5dE5ylNKFFAWY5LaRxhWUdjX15Q8Czym4nE8QccFBd9rFkLvlQV4SsXTkv1yrzcVPMPQVLpjWuRTYj2n4nk5FQphFSblBF6UsbxEMMG+vlBctvIrKl7Fa+Qomyv04cIbeuaSjPENFW9KhxVWMunIsa6K6SmTuzmb5jFe3FddCz1irzMXXpaRHZFZB93ViyBOzdJjJYS8mHRTDOQyw8Ie5MMGrfhtwakp20qM3NRxPWdi6bCl8mtpkqdA7IVb/3+p1hg8M5zgLTKBlo3e8fNvh5HuALpIY1bO1sRuXWYS8Jx0ypDpDhmg46hfSLaoweu6Lct1XBq6fuGOWAmntgKfBfA5vlDwpYqv8DVD8zT5ujlqpUU46gVJFjzJNdeyafSrMzPf/pxZsSmjgoM9NGKGcFqilpXOZSNzC3s9w8GxrPhvmwWX89uG5u72cMOI6XR81qGzVsF3AbpqvlfxIU7X4TSD2muawu4xuOPILxe/5FjBzwzrFpS5gvMMK+dXpTkrKNOVXk1ffkAZGuRXDEkN8rMNDG+R7MPb9KM70NMAzf87tHOSpF0kS7vVreNgrZehDI2j6iICJNYNtU2goWwcyy6i6TzpMLzr4frp2UTPZYS/AqvIH/Ae3iccifgD7UgfmbY8VrX+iqY81k0i5MP2Faewrk2uTCCcx2YpTeJ2H65gex530GvPyTOop//AJO5maKU4esimybOR2xPom8BA6yXcA+RxUEYrtccxdM5LUoa3ki4yYA3q0UwfJmuxEy2U+Hq65zeAYxM+oN1KlP2FLaymaYqcU3U+WbUpSk7RfgX9C0rgvisYnkCivz2PY79VDrR35GEektRcRnao4wLscTxMe48SSdv8pP9kQX9buYyr0X8ZJ4Yay/N41nuM44VJvFyGQ62k+XqAU3r+s9d4bSa3QAjyQG5AG7HbTlXtQBc6MYQwNHrz44wX8Ef4mP79ZHkCn5CkkvQpsf4NviX+z3pV8tFeNX4knJ9wDhfQ+A9QSwMEFAAACAgAAABBAJ5HyueFBwAAbBAAACEAAABkZXYvY3BnZW4vbWlycm9yL1RvcGljUnVsZXMuY2xhc3OdV/t/FFcV/85mN7NZhmRZKAkUKIRt2d1AtoRHaUNrkxBMZGloEggPtUx2J8mQyc52ZjYEtdbWt23V+m59PyposVLQQFItPlFrfb/1P/HzUfze2ckm2Z1E9Je59557Xvec7zn3zmv/nn0VwD34RwQB1MgIKgihVkL0jDqppg01P5ruGz6jZR0Jtfv1vO48IKEmkTxWhzDqZEQUrIAi4facNpnOFka1fHpCtyzTSg+aBT3bXzQ0W4Lc353pON59QEJDxtVbdHQjfVgttK9APRpkRBWsQkzCykW7tDSq0fBdiUylN+3JalIEa3CbjLUKGtG06AQDjqXnR3kC7dGiatCh2/w0nhRnWq/gdmyQEOzvGxqgkgX+ZnTbocObcIeMzQq2oFlC/eJtmrAdS1MnGJFEcoFsiSoc4dAeY8jjCu7EXTTkaEKubaFHJX/bFyoYKeazjm7m00csLadnVUejKwkkZaQUtGC7hMYlrNGnEd1wNEvCvYnlNS7nsYRWBWncLSGkFgrGOQl3JHwdPOhNXP/aFOzCbiZyQqRzn6/9ssDS5iPYi3tk7FNwL+5jbKv4ukzDYBJNi8mtdcxSLjb5paDM6fq3X8H9IKTlbIks4e7EcjI+sAvjQeKgYJkFzXJ0zW517MkIOtEl44CCbhwk6ueFugzVpo+rCex+zTaLVlbrsOcSlVwaBLqZ7s0Xik45ID3olfEmBYeQoTofHgkKh1yHYXSec0QVBhPJU511eAh9Mo4oeBj9Era4gnlKZsdUy9YcmlXzOdXKdZXWlAsdHTz4yD4J6zNVzB6TW3qDonMcFbA41bk0Z/KY4B1ScFyUT8jQ85odY+s5KcrhlITN/qCax2gMNWgVx3+rgkdEpwplDdPWZKhzYXCjNzhmmWfVYUOL4DSyCnLQ2F7UXG6gWChYmm1rOQlNC+NdlqCPMkYXBrWveyqrFYQjMnQJG+Y2juazY1p2XMst4IhgDOMiFMa8/sU6qD+MvASpToSioOBRsDZDdsHQib+EDwZ6k6eqiWGQW9oqdEwqOIspCRHbUS3HHtKdsYoeNwemk2G8jVI7Imx171DwGN5JXAiYSIgtirzb7MJ4F7fH6bbgf1LBu/Ee1oqAlyPiF/8vTctVIrrq+xS83+2qh7qPDIbxQQnhs3RyTDNyYvspBU+L7fBQ72BPT3fmQBgfZh1bqs40CYaPKnhWMNT2d/QOdB+IIYiTMca4NYZagYa9+JSCT+MzElY55tH8hJnTR3SRS/cWOb582/lfe9J8N5BQN6CP5lWnaBFdd1acfL9P0h6gTLySz59tz+Kr0ofLXy7YZeY0cdOytB4qTgxr1qCIBH3V7X7NUKdE5rb5ZM4PLqwZNoTsOB3wtOy7hZwvcaJtVQhbKkQrDXViOKfGBTLje/3d9auJCsk9vMC9tYfZ+G6hzEcy6aesUniXf3n6qWPkGjxpFqWjZ+NtVZSdVRTermt9vaO68P6s4T3AIgPuxXFQFwlpmH9ptQpBut1pmg7BqhYOa86YmbMbavGdCL6LaRlXFVzDjITmeRt6ftIc19IZ1xNKqCOqQDdv+BUTC1evLzy6J1Qy0MMrg+bjGdMcLxZ8gLSU4OC5gvb/bZZMLi+brN7tUg1jQOc1EkUTo/I90de+r+Ab+GYUL0URI+2HgvYjBedxIYoLJPxUEG4o+Dqmopgi4ReC8JqCr+GFKF4g4VeC8GsF38JLXP1WrH6n4KIr/Qex+qOCF3GBN3JvPq9Z7htAs2X8hU3jlkIq4298zizPyu5YYsZOWgzwiRlCk3jM8un2HFcBPI91og2X15/l/tMV62cr1nzdl9ef4zwgfg9I+TwpGzlKwk7qKqSXOZHwBX5rXeJ61OGL+JLHej9vbeHS+pYbaGy5DDk1g5UBTGP1c5CD5xGsueiamJffiC+7Rwg08XkVETcPt4WqhzkKhuRlrJvBRgmpWWwFZrAtgFnsELOdAYJ8zwzaA/gBNl0qe7aW+sCHez2aebSttBHnG3CLd7yv0AwvRM/MP3nH1HBUY+HYG6bRcegVrDmRmsYbL+PwVQxM49gsTpTNvrnabCZ1g8ecxltaLolpVEzPo+5wy/ZpDLdcp76xEwzcmes0FOa7tosPlR5k0McR6MAQRkgbcsdSYFqZDdDhMJI8Sop/Ii1cbeeZd1C+lTJJSiQo0crnVdoN4C6E/oUOGT0yNt0U+eJUfE7fpLKASz/trkM33ahyOuLF46vRiIC4l8HNjIZgCKdiE4FpmJcq8r2d3KwQj7vNS1JDKmZPo/j8EklumUvyygclyrPkPPkNnnwwVdNWaWkrOVmwZb8CLrLCLcE2hnj1xQruZnK/6KM3VKW3iZwXb8kDwcla9zh3e5yrqDN2ji4sddrGudM2ENJhfLtcSI+5SAN6r+HtV7Au9vg1PHEF7419wB0/FHvGHT8yB/hZfKwMvI+Dn0+AwPukB7z6K5Dni7GZhkDA1/IHux6riZs1xM1aRr4R97EIejivwSXX05dxmWMPZFwhbRav4FV3dp1af+zRfoKfebSf45ce7fUy3288vuv4PWd/orYI/fgz/oq/Y91/AFBLAwQUAAAICAAAAEEAqzN5aKkFAABsDwAAHwAAAGRldi9jcGdlbi9taXJyb3IvcHJvcGVydGllcy50c3atV01v20YQPUu/YoFcbTaxlDrJLUkLtGiTAKmBXLMiR+TGy112d2mF/vV9M0tSH1aCGKkvlsT5fjNvhk/U77psVPKdKVUXfEchDcpv1V96e6vVqniJZ2pdrC+UdpXaNToprVoTgg+q8hTVzqRGmVSoEjYoFiGK5A1b/Nhb/PJF32m18RALpCuVGhPV1li6UNEvn6jQO8Uiv2x6Yyult4kCfJSNdjUV6rX6fPlZGbaqqO0QXelt37pi+QTKzwp109AcOX65KtQffscGfDeomlJEdK/wQP5uqUv5U4IabbdUJnNH6k7bnjhv/jn6PpQIbzPI18BZ8LOPlMgl452kNJmMgyup4k/vpCzv9C0SyNXIBdvbHAvd6KgiJQQWyW4nQ0GbmA2Jgm45hB71TsqSjkk9g4c3k7T1pbbq1C0E74gzVr5PkyhD1BBqq8quJociUCcy2+DbQ3UorHJBA1n9FcHkuiTOAvIc964BdPyFIZEiM0Zbbay/QwCRCy7yR8WE5XWhPo12SmBZee4snQtVwWHpQ/UK/7d9ROIZ/gtVAVkoP2flYVkiP9d3ReetKYcFo7m4XIw6LLp469tOlwySqAI3WyGsbF5Q1Mh/yO2cFeP8lAuFuinvaFnCUKAYGe763nSFpTuyi4w2nF4u3kqIsOlsbpTNkOSrqky8PTJg79c/pZ+Gjo6zXTBK0dxTTmmjE8a49L1D+fMIicXguSsYt8kcag0EdK2NO3JxH1P16BgrspiJIsyD0cYpTEHjxrebmFDOqGo/x4XOSaalJXHjxaICK8AMnv3bU09FHTwgJqc3lg5j+cAxxEYHUiISM5+YtGQ2KcZY8E8PHMdhFh4fg+Ohq1tyU4eypawF2rFsbFhubR+bokVRNPJ+4H7XYH6mdoEGcyeqIsUYVR+p5K31OwqoYYee1lLF1ASfkqVq+jUuZNzF5HsQQxyRlYZGeVUJ3yjg0riKvhbG4TNGtxC0HsTDzkVwKYIOgmNhRoWJMPbd9s9UuC14HyIpXjATIJNWD2qDVmy1tYIuZnvsxyWmtfrfUhOxg1Z7kNtvAuXYq8dIJ0MBIKMVA2DleXhgrv0JW63+WpQz8RRW16eDcEBLEIRh55XVaSoYz4RYqWg/p1MXnoJy9Wx9vX6x+nX18ogL8oJhOBpw3txvwvEbAm6UKbwS/K1pMTjs8tiLBD15WF//rIcL5cNMPRDiKV9OHiu/c6V3WBvCQOPEHzTf5SKfIWtVYmxSLlteoQIF8xpnMdpDBK1OxWjv0FDeJosPiDoLRehi7cNcIz0aC/UoV8xfMem2K4TUCinkAUYvr65Wq+urp6tfXzxfX18/f/F0LuUH9DS2TMh1m7x6l1dS76RuaLBc0TMe84PHuPw4IsWEl/ehUBJQGuS3vIPPuKoMLqRAGIvHuPvTTeejLPu8lOAxkDQGLkHu+50X33PCZ9zL2ps9vhVgbvB0wvNvX7/uOnIV/6iYUHRJebmIAcyUcYUcDdxaSAc3YhGYic6T9H6I+Swd1X90sGOHfPbHhDDlvOvYknHs9BzxfQqGW26n+SjzQU0iuSe4aOPJnQJflXl7Y6bAubCRHq7JdHAd8HaMy0Ctx3qUg43zOL8apAoz3wk+nfWYkOqBgW8tuu9qW19nC1h+p/t93jHAbhjv295V4ymzA+cwxiNfHxocNz8AmqwejL6g9Cm/pKCc8yHOQ43OicLnxtVq53vQQ7aV737xsM8HpcTBLifv5H1cAmeOlTfjEptOypOtkUmGOSb2crh1w7RQ5TQIxlruAh8SQ3e88w77jyltjrD2y2+eYieC89vNflhOLvbjkyC/nOwPgvd+vDnR4FaHmsIFborjVx3/HVKV10bLS0EWYH61mVzmK+ZHOjTgfJrVvpgkXPwopR+T7p2wSDFeNGiSzAgj8PtJ5kVZNt6UMnpy600HzH9QSwMEFAAACAgAAABBAOlNEAoPBAAADgcAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3ONVF1XG1UU3TcEJhmGAOGjQPlqCyUEIV1+tNpgRVJogwFqQ0FArZfkAgOTuePMHSr/wwf1wVdf+tIuoay6lr77e3x2eWaSEpHoMlmTc+fmnH322efc+/ufr38FcAeOjgiaNEQNNKOFoeOAH/GMxe29zOrOgSgphpZZ0zbVPYam1OR6M8IP+yMOHa0aDANtSDBcLYujTMnZE3bGceWR6ZnSzszz0qHc3SWIimlZpsfAlmLoYEAQnTTQhW6GqMfNMkOyUE9dVK5p72V19OKKhj4D/Ri4wK147ClRYYjZ3JZrZkWE7JbiGMSQhmEDIxhlGAoDfGVamZK0S77rCltlAvcnVBGDVlzIra7cLzKMFP7TlZgM4rqBGxijKCVXKCtVE00tBTl13DQwEagQKwtetkxb6JhEWsOUgbcwzTDYSJ3ivq/K8pnN0OxZQjhVvDcKI1JbTHToeAfvanjPwG3cYUjUZVjmap8qr5gBSGqJ2OjE5gMDd5El1U2vwFVVmi0NHzL01XmUZKVCJB6LXd/jlo5ZfBSMwBxDT+pyJybXdcwjp+G+gQUsXuxF6ELpxNc+t7x/AFSnKDu5FadmPjSQxxIRkj7J31N1M2XmESEowhG8kk1SzQUDy1hhuFLhhyJH/eBqw1T7tPIUtxXluNmIZKMJeoRPNTw2UAxK62qQkBrqBG8WaZgorK48WCiuPV3OFwp5mou2NynXueWTktGcLJNpL1CPV/zKjnDX+I5FO21FRcO+zJ3ae8yRnnKkTctmh/seWX3hm5JwFLXe0/AFw3Cdbd5WwnV9R4nyuRNhPOOm8halS7FF6bslsWgG2EbtXM0EANSKeSmVp1zuLAu1L8teewtKOsoQGnYDIak3Y/Vcpn0kD0VNoKq2i7ykpHvM8N3fVa05VkEfcrtsCW+sIOWh72QvK/1vgWvHjmjgvt1gRC5D5LhlFU0lsjGYJMIG6UHBM6OMRMjbtnBzFvc8QXpaDOP/i7oG+4L0jVxplqvOuIXgfgSiGMAaEmB4EhxN2o8EJz5ct9UsXWZkm8NnmjzXaZVHC5rIXku/Akt3QztBPJ1sP0Fn+gw9L3F15BTX+AnGXwSXKjbotzeESFDKVvoa6EQ7RtFBe3Soa7C36V+6RdFFIOmfMS7i3/4ILfoTok3PQy4BUEvVBZ+FjCKdc8Hr5jm1CdoMqLWmNwlh5CKJatV9ZPvJbhFWJAy6S0EBzABljZ8hRSXNBEuzG7fO8DZVV8dIhPCD0DBEKMPYDnVk+Jzsl5ir0dgmryDXdPoU738P4xfMbk69wr3fpgi38xQf/4D2l3gw9RqfAKdYTU+ReC/Oi0wSJHCd9LlBFY3RdTseFhxFpKOXoJ+Gnl+Bk41Ryh169nEQlshwiAok+v8CUEsDBBQAAAgIAAAAQQBa9SNJyQAAAB4BAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IkQ2hlY2suY2xhc3N9TrtuwkAQnCXgA4dXlJoKCmi4Mh+AQNBAgUTvHCswWHfWnbH4Ngo+gI+KslBAxxY7M5pZ7dz+LlcAP/hSqBD6Wy61yXdsde5dmYbUWb2wIWdTOD+Y7NkcFaqE7iEpE50ldqdXvwdxCR/+ZGUPRxtCPD0bzgu5DgoNwvcr/nQktXYnb3iWZkxoP9+M72FCfcmhmLtQKLQJvbfNCM2FtewnWRICB0LtUTUCpBHuQ1K6hki0ElUVrIsTC6/gE80HttARjMUj4d0o/gdQSwMEFAAACAgAAABBAMB63aUXGQAALzkAACMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL0luc3BlY3Rvci5jbGFzc807CXhTVdbn3CZ5aXqBEspSRKhQoU1pyyKLLailLVAobW1LGVAHH+krjU2TmJewuO/jNuq4i/uKCygiDW1R3NFx38bZHMfZ9/Wf1V+H/5z3XtIkTUv19/++X23y7r3n3Hv25b742n/6DwLAIvFjFwjIUsAmwQ4OhNwz1C1quV8NbC5v3HSG5o0gOJb4Ar7ICQhZRcVtCjgR8gygaMTnL28KB0NaOOLTdBcokJUNOSAVGCVhNIxBOLpd21LuDW3WAuWhcHCLT/cFA+V1AT1EGwfDtLXX79MCdMaE+kxbViowFmHswNJKVe9co4ZckGselSdhPExAcLZrXr8a1toRxiTtRKCVOTAJ8hWYLOEomIIwemC13qfTySLYgeAuKq5PXajk7adKmAYFCIoaChGhtHtuOlgOTIcZChTy9scijBpYbtFo97EpG9OUse8sCUVQjJAdim7y+/TOdLoZToEShNmZ5OcNBvRotxbWy6utpxXhYDSku0mhpRLKoJx23qxFqvT6YGAzwowUGjqiAW+Et+HFlqjBWLjSBR6YyyYwD6Gw6IjgxW3MxnESFsBC0uJm43yEsvovQq8hisUSjocK2qMj6G/XyCTyzMMDvmB5h8+vlTepkc5Ktq0lEpYCWaEjFI1U+f2stDRVF7c54SSaD2tnRjU9UhbxdWvBaKSsW3fCMgT73Dn0D29VI6EWlpNB01YIi619koy+cvBM8eApJ6wky23XOtSoP1KmhnwpJ67iExcYJ9bDGgUaJDRCU4qHtWzXI1o3C1CLaIEt6ebCPDmhGUFWN62obdjY0trYXNvihFYEklwbrFPgaxLWMyejUrAIg3ZsDNeYpClwSuqxkbAvsNkJpyFggQs2wEYJp4NK9OqkXpJIUbJETOjKuuJTBk86wUt7LGViahQgRyrOZAA+0+HLW4Mhn5dsO0KoFC406GSLO4HN4AwJXUA6dUQYhkypJKMpZdzJcPGAhCAQ4w49EtZUkulRKaI0Z5ls+qp0A0JYgg7Eqy2icRgoyOwkTRRTfF41otEhW2CrAtskbIezECYOsTdbss8fYUs+PqMfDew4NH0uOAfOVeA8CefDBcTKILjqoN9vhFDdEJkZyaZm4jgBaTBwkYSL4RIKaF5zGmFO0XA4GYyerfkyCd+AyynsBtRAsJVs3sgNq1ykyCslXAVXs1ij4QDCuKL0gFncZgfzHzsr/joJ34LryYDrGxtW1La0bmyqWttSmwgD7FDlNdGwyrKjs2+EmxS4WcItfLx7MAixFgk2EFVkX7fBDgVul3AH3BmP+wYjayiiEMHdPoK2F61aVbyKCblbwj1MyOiWlY3NrQlKeJv7JNzPe2R1q9sY9EEJD8FOhBwz7tVEtapIIjUYR3CwJGofgUcVeEzCLqZ2dOoyxWg/fbWp/qimwOMUdocz+OW+QLvpNbshy00p+0kJe+EpoikcJTaWF2V0l0SmJUUOu15Y3al5uypZgT0SYrCfmPPy1AorsjdkPiCdvMoRHTNgAp+64AA8rcAzEg7CswhTMqG3dEYj7cGtrC3dr2nk5LaiVcVt7PXPS3gBXiQfoIiv+onO8RliefEG5utlCYfgFbIPn16ld3HGJZPdoMC3yXEGUOoC5LrhaCiitddu82ohtikXvA5vKPCmhLfg7ZRA2tpJ/kI7jfJGw2GqY+LjvKJkxzFnK3mbdyW8x1VWti9+jhM+oLBvsFxqSbM0ENyaAx/CdxX4noTvww/ilp6SE4mTsKYH/Vu0zPG6OFMeVeAjhEmpC/W+QFejxejH8GMFPpHwE/gp+W4q3HL64HCjbSM3pod5RZlOOKV+qN0tPfxcwi/gl6wHk9u0OGnEiA2ZzXWQtfF+v5bwG/gt2YbfF2D6Fo3QUtMTLeew30v4A1dxji5tO2UXru3+JOHP8Bd2h2AgotIuRumRn0yyFS5NFi3LVt5h5L9L+Af8k+Kkj7StGhXvhJQgXWfN0+n/hk8V+G8Jn7GRugeDkMQ6Vb1B2xZh2P9IOEyZF2wBmkg3OMvuiQIUErPYQZxx8rOhHu0SHaiQAwS5/BlvYpLCmshwIlYKInFgtkQX5hDcZi5lZ2ZyrcFTbsjCURJHI5X/E7vVLo2KPkp363yRTi7/ImqAjWfm0BabPOXCsehWcJzEPBwft8hUSkkuIR75A2neH9+1jVmZKHESyyGhxtXadjfYcJQLj8IpCh4tcSpOi/caRkqpM4kl9skfee/i+kGLlYx+jMTpRoAnMdWGgt7OFo1Oac+G3Vgo8VicydnQSJK4yolFCXc3S52yM3T2PA09Eku4PrR30Xk0k4OlEsuQinn71jAZEMKsDOxl0EmbE+eSrMxDOix7t475GOdLPA4XELXtmp+qzrqOWsufJ2b0ZwqRuChJ8nWNSXFxAx4vsQIrSQdbOI81dhzZTCy63WDHUQqekNLetYY1jds7XMrt3W6skriM+y97RzAaaOeA/3cFa4doi9I9vNB6cGENrpC4EuvYEdspTPsi29NdJmFvNbhaYr0BGwmas26K2GQnjdik4MkSm5nfqZkoIJOIaOWrdC5DqKzcFlGwdVC4bQxpgUS4xTaJ6/BrZJeGis3zEE7LqIokcqs71XALdzkBrzYo5A6cMEQSwA2DqKoOhrabONl4Kp6m4NclbsTTqS5OhWshq29Xw+0D8ER7VWvjmrrqjWsa20g30+uPhFHJjG+S6EVKlbbuIGew9cNwPHyCSdo3I7dkNdghcbOV+2u7Q5HtbFs+iWfw1UE2FeZclWjtTqTIPmm12tGlFqibOUhECiKdWoFh2roTidVCHm9VI4QRLqBwXBAIRgqsywGG7S7YrkV495DEM7nDd3SoREk7h2JdYoRDUJbazqaMWzi6GoGlLkMYVZBsdPrQVtYSUEN6ZzCSjdvwbInn4LlcHvESwjEZM6CFx5+V2Xg+XqDghRIvwosRph0BnpxBt5otksFwu8dbsmy8FC9T8BsSL8crhmcksbEjrIVUHyU63MAivMwNCl5NZS5+E+HcIxW4g0qIkVYBI6yL8VqJ1+G3SMiGtSCcPtKKeHDIHlGNTDLIwRsk3og3keHqmq4bznZ0RuwWc5ni1y14q4K3SdzBZeZRw8AyJ/6grrnAg3dIvJPhHR3BMCUxVt7dEu/Bew2leINhctQ5I1B7YbMBbHTnZAL34wMKPijxIaRmqeyLoZPJkTn4qVMmyxiXJESu0DfzjRWx+ojER/Ex4kRtN7q5IorpxEG5GlJJS+Vd7Mrl5hWjXm7AlFfxJzexuFtCI45R8IkhzDOuyRZvMKTpLnwcqeey415OHYMLVkq6+yiY1GiB7QVV1fW6G5wYY+OlVuqWopFRNaxBmWQMD/MFzdqJfaTgM6PBiEr0ZmPMiU9TYWDUJQVxh3eDCw8yI9SexY7ohf9P+XweYcymcLCLovYAXzn4IvP1EoL+VSjoCxN1CEFGwmpAV43mgSiS+KIbRuFBBV9DOHa4w+I3qZSW3iDe4lesBeaNBIeOtyS+zfcZOSuaG9c2WZcZ+C6+p+D7Ej/A71CpNmDFtIHVw1rtan3Qq/qbKXUHucK21hA8Ke3LcFiV8R5f8Knfl/gDvkJxcr/C1x8ueAQ/4uLxR3xJtCo5AxqXJwr+eIj4tUz1dgU7Olz4Mf6E7w+fzcaf4c8V/IXEX+KvhrhDCEcD5WuC7ZTJlLqGlqbaairMpmbUUxySKPjNEEo4IxgNB1RqG7XuYHh7fZBKzF9DFgek30v8A/6RqhqyYYpHPcmBIum1xkgy6PDEZVyN00UUZQawRDeEhcaTSA7+Gf+i4F8l/hf+jfL9SFyDbLBd071h3yat2h/VjfvPxUeOxjWpOM2aHvVzU/UP/KeC/5L4b/wU4bgvswklhQAJSueuKRMZwe5uYtko9pZHI9GwRqd+hp8r+B8uy6iznjECHEqUAqRAIYyCn5tRd6ZWZ7SwSWEXDs5UVCxSZTct83XzcuuB22/hlCKbnIe9uzsU5VatapNueGH1kG8shtguU4Ep5BHuHGusd2pUrIrRUowRucSl7jvLvO2tc8MY4ZZinMgzXzdU6cuCQb+mBrgHzMidtT7w0knkiAlSTBSTWDDmpVxx0REuf+JUGdiTpThKTCGyfIFIcOS3lCM9AW8RU6WYJgrM2jpMor808xHJxfVIWB/Su42bDW2oC1uGaI4adZ6YLsUMUUiUhbk5RlAzUxZHGY5sq5c4QtDY4ILdYqYUs0QRVTpqhKx7U5SbgwlFdRnvXYRHlChiNt9Uk+nPGEFWVERZ/K7B2CvprmG3mCPFXDGPlM09FaeiYW9DKCEFt6qb/BpRQqbC8fnbYoGEX4iFCPf+bxL+kO8zv8K6hkheLI5XRIXEQ6JyCOHF0ZYZlQ2Fusavto4xiFhKPaKgglkTJ7LwTvqKqqUvLI5loloRNRL7mIRhC/Yqr5cyGWMsl2IFgyvtWsCn+nXq40SdFKvEauMVWHeI3ByhYnA5P2KywCPWSNEgGvnNo9od8mscwkYmH0LHbeJkKZr5biLbpzdrER/FnWzRKtYqok2KdeJr1PFlrrd83draAL+szWmoamhsqa1ubKhpocQyRHlmgVPUbBUbpDhFnEpHRoLmVaVuvlJZFS/Z8lxwozhdClVsIqhgRwJqYqJSG/RiTrRLoVnwa3wBCgx6fDsb1X3L6xpq6hpWEIWj4tfAxqsvkltrY1NdNS0ozbUnr61tocrMYb7pRnDVttU2r29dSZjEaFNjff3GNXX19XW0NJoYXl7XvCYxIY0Sd+PyqmpCpgxel8XvGImeFt/mgMrpGqEu9dJ/yQib80GZ4QRyyYVpVrNkJBGWEWek/tIjAxEMVTpU7ZjpkraNFFhtlLdj6n0BrSHavUkLt3L0I3lTVvJ2EbfGWBHnUITN8Crf/AmGn6+6B72QGSFrTIYrEbJ14x7zy7yLyaSWjDLa+CUJHen7JeOW58udMNIIgjDWr3ZvalcLrXhUOHduhrk5A2Eq9ZXJiMwVIdfa0FoqPH7w1OLBU4sGTy0cPLVg8NRxg6fmk4daU1SSFFIeH2MNTbMrnGu84BiBdIs3DGwV0LYWkmycSyjAmj9Sc7VQF+TV+G0lBYlEfVHGsuNgqekR6ts2Gfkyl8qyiE49eGiNFukMtutjHOIWl7hV3KaIHVLcLu6gVDMgdF9gCyXa8nrjaMJQO1Temsr5nO7k0RvJmrKQzANWUmvs1/TC+mCwKxrKdDc4BGLr9pD25RbNI4fHLR68Wq36/S0+qmZz4XKSyt2cOu+R4jq4PBdepIn7eeIBKa4R1+bSf+AYo4iHee4RKb5JI4d4zCV2id2KeFziaPEE9RqDzjB5Nt8PLo8L79b/e+FZ4MlBMMOLqnRBOMWTlKOWc7FdgE7xFHlpQ7CAf8OhhQs64tM9CCXrqpobKGNVFJxuWHIB229UP72AmiR+Y1AQfydXwQj7qYLHMrJjEmAfC7BfiqvFahLg0zx6RoqrxEk0epZHz0lxJY0U8QKPXpTiCmPtZR4dkuJyUUmjV3n0bSm+QSNFvM6jN6S4TJyUizm0/DZPvCPFJeLSXPoPXqG5D3juO1JczJWIrAsEtHC1X9V17p/t1eaFt2JFLbL2pHtaRfwQ4dgRaUwRP0r5rUUmUMpCJjDMgRwQXIvAZNEpBKDw8WUSzqHxGUnjWTTuGhjD+zT2J41PpnF3EnwXjQM4M7HeS+Ng0vivMJl/CETPk/mXSfwtQuLM+LoIw2S+WKNnN//G1fg+HiqM7/EwgeB0Ay5C4y7w0/My/hFpYj5KZxRBcWK8hWi6EW8y8BfAQoOGh2AnfU/i+kVsJchtAFgFNsimmZc9+wE9B0BZvx+ye8BFj7n06O6BcZ5emNgDR9PXMT0wkxY86/thNsB+mNMD8z2ze2CRZx+4SmJQyd/uE91VMaheZzyvcNfxs7VZQy+sdp/sbumDtVnwHGxwnypi8PUKW77t4EJ71kLHeMd4+30wJ9823jGvQslX3JvsvO7Mdx603wPu0nynbV6+M2teH7RnwbpLHLjz8NtEj7a+dD9s7gHfkwbr2+lzOYylz1piroKEuYSEfgIcAyeSiKpgMa0uhRW0upLUWAenwSrQYDUJvx7ugDXUVq4m9TXCS9AkzqJdpkLWYbgEFAVyFP78UIE2RZyNCFD6L6BqVJwLV9O5JE46KcswrwJPSR90I/TDmQB9EGWDOLsPLhTE9iQSJlOKBqUuA76VlLnWUt159EmtraWgLHpy0sxVJM+j63vh0ioPSfqKPPgmPRdovr1wbQxu6IVbF9loYoJtL9xljO9VFzkI5YFDUEjz/BSDh7XsG2+HPBLZblLHE55+2AMQg3150NsL/YzuIIg7YGIJH9YHzwm4jUwhBi/ddji28/AFdPxrMXjnSSDW4WL691VL3AthFH1uIGGcQtZ0KlnwaTAdvg7z4XQSrkqzm+jTCxdAO2FpJM0OuBI6DfFOJ6zDMA/shnwn2Ww2gFmHoRCQJsjMFT6Ff2RlCgRKaMTnjyMaF7nf74PvCMh6Bn7YCz/alZCqwwDpItCrSDdZhiR7STcKfU9jhpZ6SqbE4GcNtMnM0l74VR/8DklRfxSwA3Lz4K8kD09JFkMMyGIH2J5kWDZYC/5vVEDZ8+198C8kUS3ip8+RTbuChT8z39GHyIiT9yIh8dDJJrChHyVJHnN3Hn6Z4dI3KkneyMSbYFDG2zj6Md9CftdjUdLDXODkGBb04AzPOJxFu/piWBzD2TSaU0rfU24Dd5LIenHeup0wvsLOW9p7cXE/LjF2Ze1+gtkocaGl3WaKlgBB0lMIJBn0MRCGWaBDGUTJ4LdQJNpK+twG18B2eALOgtfhbPgQzoFP4Dz4I5wP/4ALMBsuJpYvxNFwEU6FSwzNz4Kcz6GM1Lx71Ocwjr0K/l3xKYjPwEVPZfS0dJmCC8eK87nbI7JeTXiIi3+dZflcN+mVbAaOP4BL1+/HE+s9+/CkPqxGWDPbkue02aY4saahhGSxnP5WmUFk5+GPS/YkwsZo4O7ucnK4K2ARXGlQORrE5+A2qfsUCi0SLqD4WoblFglryeCYhAUs4JJ+XMNOT0Ke3YsNWc9gSy+ubSg11oxp2zO4fn3WXjyFFtR1A7HAPP4aOAquhePgujjfrAj+dZtlx4fMiIBFHuyBByxfbijpQ41ZnV66DzvHYdc47DY5pHGQxn0YFjTYU5LVhxSOnsNt+/CsfXheha0037YPL+nBK0sJjNyitB+vArKPa3bANBLl9YcoBNBXDG+mA/F6YmN+DG8v3cNodx2C0cb3PrzvFbCX7jEhH66wu0/uxV2HQLHtBBuF9gP4+PqS8Y79uKdCoXOeyrfnK3RQj3HQOprptWb6EzMHPNbUM+bUeMcOPoFWnsu30/QLCciXjfEr5thTGsd71QhupQPq7QByHLiBDPlGClg3UVq9GWbCLRSmbqUkuYNywu3QRDnAC3eRmd9Npn0PnAv3kgk/QBgPwp2UQndREu2Fh+E1eAQ+gkfhT/AYGfgudMBunACPU8p/wjCbAnB+BgvItj+DSgUvHeXGzyBPwT+fhJ/DalTw8UFWfSFpOUZZ1TQpL/D/UgBQSWF5Wck4fH02M2eG/WMo7OObZphfZKfEfGkvvjPBnocfTrCT139P7cUfkmkMGNYETlPwFB23jxjvIQ+OUWLcP0ACHbpKrLYMbC4ZGNcE7x7Aj9dn78dPKmys1leg1GMk+jQL2os/PYC/Js/7bb6tF39HJrITJlh20Id/Qgoqf4/hf68rMXwyKcrp8SiH24xwOS7fYe64Dw/3C3KFPqFQnSByyGTYpcUohIVO3pn/DOB+QXk+X5kSE+NLYyI/Jo7Op3gZE8esKx3vTNouJo7defiKgfrATFj9wD8UHgtPQyU8Aw1wkAqrZykxPUe28Tzp9gXS9PO0+iK8SdXAO/CyoVk32Aydfuz+jMsBCgrb44IUpZYuLwIX/67D0mW7FaHyZveJYgTbrobSZxs8FIlEedYuI/8r5NGvGt85otSicaqh/7dIGW/T6jukkncpIb5HIfh9ouEDgxaqHlZSglym0MkJZea6uOK20uVkIxMSTbb07PgCwVG1bsEVWGnVeUDkrN8v5u9Jg342V3Cxb3E0g05ijnI4O86fXdorjnsyDeHxAaHQQdQ1WKhT6SBm2eEp6RWL0rF2p2BdnhlrSTrWriQswd1LOpmcDktmk8BPSEd9NOXAKxOo00hnHI0VT8nsXlGVjvZICtpVQ6DVpqM9nEIoNWQWWoFFqJPjb0ysTMe7IwWPOmELb5altTGsBsvnYqI+HV1NoZaaa0vpcwCN9VGemGjaYQXrXQkvMZFbDUuzg8g5CQmbenULe7rBKRnhXtFCMSgm1u9OO7cKnOJb8VKWagVhwE/JE6f1io1PwV0UsXqF9ym4Nk908Ay+mZ4M55PZH0fmvhhs4nqDsBvEjRYvHsH9zfWQK26myHWnuIv++OlecZ940Hh6SOykv0cJdo/xudf43Gd8xiyIXvoznw4kng4mnp5PPL2UeHol8fSa9fSmeEu8azy9J96nvw8N6diEh9z5uw4X1pBdfw/y8X68VHwf8sUPxEfiY8j/H1BLAwQUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAGRldi9jcGdlbi9wcm92aXNpb24vSm9iLmNsYXNznVf5cxPXHf+sLWlleQ2OjQERSjaEw4dsNYRiYie0YCCY2LJrGVLTI11LT9ba0q7YXdlxr0wPkrRNW3qlJW16N/SgLaG2TCETfgsznU5/yUz/gP4ZHab081bC2FgWnnrG7+1773vf+vt/b7wHoBfvRlCHehUBDUGEFDRPG7NGPGdYU/GRyWmR8hSEnjEt0zuioL6946yKsILH0mI2nipMCStecOxZ0zVtK+56hifiw3bR8iJQEZEEGxV0tQ/5JC3TjmfMnIiPGl62v9pdx9kGNGGTis0amvGIgm3V2Jy2JxUE85KNgseHHiJJvyTZqmEL2qhIKmcKiba1zL7ombn4qGMXhOOZwvVht2nYjqiCQN5OCwW7qjJwihbJpwUxHsVOFR/SsEsi7awFTP5jJ0ZHxsYboONxFbs1PIE9qyyenHc9kaeh7SKlbCtLSRuNOqblJT1HGPn+MPYpODCeNV2dlPVUlojC1S3by5rWVI8+6OmOKNiO5+pzWcPT02YmIxy3J4J2dKjo1NCFmILWKrQVqAV5yllkXnFbWS6P11N0UIQW6tEQx4dpIaKkFRyuBljDLUnLKLhZW3rmAJ5ScVDDR3BIwe6Ho9Dv/kVtvyfl2q/isIJHq0EdM1IzdibTgD4Q6hkNz+JIzZBOlnmGXeF51M5VsKcW+woU9fsYjqo4pmEAx2vrt0y4cc4wvaRI2VaaJ2Uwwgw9KRPpOdq7/bRMv0EFe6uRmraLjmXk4sMibzvzQ/ZUBKdQH8EQhlUkNIxgdB2DJIUrd3JgJnBbbK+eHhtRuna6VH29JzhFrg5Qcdg6UVWRvj+CMSRVjGs4g7MKHrmvQrmO0Z6bHHG+aDoiYVuJYi6nYN/K2C2DkcuaqxZWyk9omMA5BdqU8I66x2w7Jwza6rn2h1agjhXWzBStlOfrVCaQLBYKrEkOWSj4lIZP4zMMcj8J72fWAwWguhmkjX0oEpNO/6wGA5PljHFI7EItQcspsxE5H8p7fenGitJJKtIaBDKMddM9Y5XLV9rvLedkSmZlOTAVtKytKlKtGQ052aaCqZztCnljabBR4I1Da5OQUV3RexJspDLVjsJzEThwVXgailKPqjlVYcean2HzdLMykec0vOTLXjCKrlDxuXtV2FdyPOvYc8ZkjkrN4wsavogvKWgy0mlpe4dBLq20fWXALmOwMAdR/ntDWvgrskJ/VYb3hgpxhIX4goZXpDINpjsmPOZIOozXFCTGs0KfNXJFv8PoOZvOcvSsMSt0T3YgNmO/4zzQhWK6YaX1ebuopwxLT4uc8IRuej2S0zc0fBOvs5yyS+WMlHDX6TXnwvg2BRjxsuRYEWFOOEI3/FBM60aG8UYxGAe6nVktD2N2lvDEZTN0Pd2z5XfeF+Cihu9KVSOmO2DnC1K2ML6vYFrq6s8VJD5gWxlzapgW0g3yzDh2vtJJOUBUxOnRj1KUed3I5fS8YZkZcnLLogidunkZ28nrxpRhWrpZETBnEKZHRsMPNbwhG3FYlnz3pO3Q28MjZxLjLyZPDIwkjid5phT0leWdlfzqpXsVPF9jntpQxV6uxh0sk4EBfzLZPGRaIlHMTwpnXEYU89GR0dvEypCaoRn8WxW/WD2u+K6iJU+8lBIFWS+YFr9eFdXLLyp+u2LoGBxZ8XCZY9Z9jEFZRpxigV5YhiGLJLtESpw0pWxh6WaJQWlYoDzXc4zCsGAopN3NIVyJ4E/4s4q/aLiKd9h57xM3rVl7RsSHjPxk2iCGkTFSHtslq1F+5ekfKyOyglRmcIqRnRPuniHbnikW+tcG7nqI4/MF8f89llnWxu1Y+zrAuEyarOvNyGwOItWMGLf9bGGDliWcAYaiK+iw6xwoNqSsihurPFUNlAWvDIwnOSrWMWQD2IEf4Tj72495qsMltMjpnt8tcir3d07c3OsJE8SbXH/C03F+B7jv7FyC0nkT6kRX1xIaFqF1xhbR0tm9iK3v8F3BT7luRdBfA9hG2tv5FeVovoOvb+F1ciVF5QPCNBDq350L2HoNO95G4zU81rK3hP2dXSV0D8duIxi4ElvAk4mb6J3oXsDTC/johSWc6AsQp0VeSNybODWxhNPRwHU83xeMBrt5qU1cx8dfuIEXABKtHD4JlPBiXyjWp0qQElJvoqmTZKbIrk+NqrfRGjgUjgbfB5cSptvCV6LBaCiqRgMl5C9hWzRUwvkHIfg2e/nu1b6QvN7iX1+GRnpELOHz0dAt2iGBi7jNVvIW5ZH7La5y/yc+wL+41/l2O+l7Yjd98ASttoc/Y/byax8OYj8ptOM8OuChE6/xV8NF9NA7XaQYI80evMv9Ft9vE/ZnpOKiseUOGlUcuMsZLKyiScXPeVLRp6JXxZAKh0eg9Q5/3f0HdXewS2532bJCa6GhqJi/i01Qq1Ga95/D+KUfYgp+RYX4s6TsarzNOxk8o9KPW/AyXThc9sCXE90lfO0SmqTrX6Xrlatd76OtmwHw9crtt/xbgn3nEoLdV2Mt3yvhBzHf5u/5ISwN14NGrk9xPYhWjiw7cIhm7KUJn6YUfTiMfq7PcvY/gkHCSQM1I+Dbp/cOtlObtrL0IVL8DSWux+986r/HH/xQrsMfeXcNf+W//FrAIv9LfItQ3yX8DTcR/R9QSwMEFAAACAgAAABBAAVHNk5rEQAAPSgAACEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1Nlc3Npb24uY2xhc3O1Wgl8VNW5/3/JZO5kcoEQCDqKOECAbCSoCJogAiFoIAmYsEhs1ZuZGzJkMne4dyaAW+vWWpdqXVqCS+uKbXFBIQRoXdq6Vru9xde39O19S9+zz7e2PpT3P3duFsJk0fbx++Uu537fOd/y/5Zzhrc/PvoSgKXy4yBykKvBpyMPfkHhdqPHqI4biW3V69u3m5GUwL8sloillgtyS8s25yOAfA1BHQXQBWdGzZ7qSHKbmahO2lZPzIlZiepW01F3QZ4R7Y7xPr/RsrdVG0kj0mlWdxkdXUZ1JB4zEymn2qWoXqmutWruyTqmoJCLZggEMxpdidKpWLx6g20lTTsVMx2XtkjHNEwX+LqtqCmY1ZhNGDudqG7id5djho7TcDo1iVvbBLOzMmy30nbCiFc3WttqNZwhmDsW1drMPYgQZioTniUoKR133owdz9YRxmyB5n0SzBuT01urtgBzUaJhno75WMD1JmJcZVHbNFK00/LS7CYtm5iX1OplOspRIZgSNZ2IHWs36+JpJ2XaggtKx51m9ck8LaaTjqdqg1iIKg3VOhbhHMHiTzMJEZegqx3BgqxiWN3dNOc69bImnUrbJlc9D4s1nK9jCYMBcyfAQ/RsM7nUdC4xMlgImAv5Zci8dVY8znF6sQAXoFbHMlxEwDqxa0w3nhrycTFWaFipYxXqBHOy+d9J0W+MqlQqlthG5fy2GbHsqGBRVricTF7S4hJvtJKxCNWtxxoNl+i4FA2CmWMFjCAYc1pMI7o+Ed/tCttWxJSxTkcjmiiEEYmYSdqhLjvcT5aitmwY5jrSCdcktE7CSXebNuVajw0aLtPRglYieqwocF3RqOLXR+gS2I+WTgy42VH/SU3Y0DamJsP1XJ9U3xiwQWzCZg1bdFyOrYKiU0loT8uujzu0+vzSU2GVFWlXCM4eJ9EEmWU+q9LSlYIbfv9mGsytE0h4ygZX6zAU7vJjzgbbdLh0PiKIajB1dIAerfpkzhDocdNwzFYOJaKMDGlQiTimYzu6BJPJaacuNXlpZ+ojYEobyuiHbuaHISXJGknbNoWprt9lRtLKIfW7FLb5oMGiR8bMCoO0+dgBW4OjI4X0gJdTsW6zenXaNlJuRfS11besZ4ZoPPWjm1h36tgFRlteJG4pMJxWmo1SWfNaXKfheh034HOCaUPwGBRHEGCeqjPSmXmGQ2hjp23tNNrjJlF0o2DJaPqZtm3ZTvXKdKqT5olFjBG2uVlw+pDHPKYWsyPtqIp4K76g4Ys6bsOXstFttK00RVCZJNoTi/ChrDSrjMMlb03ZBEFtEQR36LgTd1G1bqPLZPxRui2xVKeKxJRBUI+IJI8zy2RB3IS7VZDcIyjOxkJr34v7NNyv4wF89SRrD0rJbElrN7HzMbaZI4vD4EJ70Kthr44H8dBJrVaGgJ1AjxFPm+s7xs8C3pQBPEILNFthhpMV71GShNstK+WkbCOp1vuGjkfxGKVzY8FRFhpFy7YgnsCTGp7SsU8FadbWbpUR6bI6KJ8/5jQyLDV8U1A9Dn42ErxWOjUInAC+zb4uYYXbbavLtMNGwtlp2k54t5mqCuAZwXmxlBNOGN1mOGqZfLJSnn5mVbiu04x0hQlIl6CSzNHw6uZWMj7HFnBURm/yA4Kpg/apcky7hwsH8SIOajiko08Banq2BCgooH+9991FbJr7Ff6OqI7nVGNOEHdP4JiO7yjcBXYaFH2NZavBl3S8rHrxvKQK3ny8iu9p+L6OH+C1k1Gzm60Pk1kujUunZlaIWZQ6lkhxEdPorlUJ9g0db+ItzpfKJM2ibAGVi/4g3sG7Gn6k48dKpmlZ5iNEk+otzn6mDT/V8TMvn6vcRPAVwYc/1PFH+GOKxfIgqCnNVi9XWRYzd6I1nUyyBNknmaclnUh4yelPRoGhKjwkC+I9/KmK3D8TPDRmG6KuY1epgeZ6nEKXRcxROVy7KeWYQP4Cv9Dwlzr+Cn9NmGbj6IolotXrYm4dY0qMroyzK7g+u1ae/mM2LxmVf4eSr8R+FX+r4+/w90RowkhYKpLdVnBtEa3+Dzr+Ef/EohYxlKwPZ5fV2w1ml9XLJ7VrP7WaCSPpdFqpkxqvYSW9jqK5XlKt0K90/Av+leaNW5Eukw30nNJxuMraNPx6nC3gynbLTpnRIN5XReLfx6N2EU/qD5Cbj//Cf2v4Hx2/UfGZtZsb5k1GsPuWT94Pdfyv4glEVD5k7xnAR8zyZiJqRhfSbo6a+wR36CIkcgb3DiUTada5KZFcXXxqAV+KYV8gftE0CeiSL0HBpCGjNRlJQY7FinB+loo1ag0b4KVbQqLrMkkmU7uddkxpWTJqRh1kU9jcIYW6TFXY1FJWM9HpqMmm6TJdJU/NNjuY+zu575IZupwm3Pb7HS+JnVk6XI7MaLWXMYvIfYYuZ8pMV3mHqfWisZGddW/DBjeqOiaztkBmydmahHWZLXNYrUdZmG4i6pqMVIQVenbWrDk0Z1lbHjL/3gzKfFmgSakuZVI+yp6utTOdilo71ZGMEzfNpGqF1yobhqSSW19ZKFg3wTI2AWyrRkeqdVkk3Mj7zR1pI+6MaDoG0MAtpSbnMY/IYkH7p0ggnzALFMgSWarJBSpzcb9/1pjUmtSwXRgS2itaQblQlulykap8entmbLPq25Q5L9ZlhfqgpezdjcwynpsWFAZkNfPNFpZ52rEqvJK9SSd7H4ZquNNw3IZGZaUqNckaXS5RGPanE2pMDTWojYFfPa3TpVGavMO1lDrqmJBh2pTY69l6ygY2X6Vtwyuup1htUFqkVZONumxSOox1GOHN69b+FjMVIzLzyc0t7m/k8tGO1oZXJuZjadPlCvkMgU8L1KvMNerh2XBOt1OVK3W5SuE9kLScVNJK0PrviaFLu7DDyePeIsHZSidkmzY1Y0BMXTqETXh+5nilPjFBcTarCIzpsl3ZrECZY0eaacOMBoRVccrGzpgTTlrRsMP2y6lSZeLuArEkqckOXWzX0ON3SIQa+8+VjjccEJr+9I0EjbtjcIgh9riRTnrTjFYpbXp02Sm7uAneadiJ9R3NVot3aHThhM5rsm2DNLlmIH25H7gvtOrUPjWzAdIv21S/qf6qpobGxoZWFp61LBQDuzE3Plif6ptX16++qmVTMwl8de4p05TGWMJsTne3m/bGzESHRjmgnJDcv9s5xZhNSvbkN5CeqC0BEeliefL0CA7ueBxNbmXbN2S6BtUY2ukkUTJsw146/uFppmEjSBkyAx7Nc/d2glsn0AJPoBcfv58ds1kTGJ++aR0IybH90Eb9DbVj4nSsLAuH42XoxLU269GJ4m2NbUsYmbPc1uy8yyYi5PJRVwgYiQQzkDrUmGB63ixYOk4zuixLxl7uLjc1bnS3R42SgVVLFo8X5iPq5UlzcoM4MN+AjUvOYyLxBt3UWnKuIJV9hd97Sz9CuAE5XNCXnONaeCI7TFp4kseqzo1LFjFAWxn6EXNNzE1fXiBXqcm4z141cEzQZKY6ragzxS+PBOXr8g1NHtXlMXl8IG+78sUSPVaXWd3oLkAOo8OIpCx7NytC9/C3d4Z3QR5TZoFLjUQ0bjoljZbVlU5mScCjMW7cnTQ/3cfMkmPzlp36VQGylZ16baE8OUpft5nW2qfK0NO69MquQtzDgW8HZb88o8mzOu6U51hcT5k5o2nmMG/NgMn2/P+bzCO/Yuwzt5HqB+SAYL57CBy21amnOdDHbYslwlYHX1j611rtNWEJyIuCMzK0Rios4djA8ZQR3e1+PyR4asvKluaG5ktq1DS2maEJZ9qRyrBjha1EfHf4ajdMasJGuzpBvzocNeMm9ymZozCzx7R3qzXJljRithOO2rGOFBvOeNzaGa5zfwOsDKvfdVz6LWrLxXnD7tlQWCrDlh3mdjE8GJWqXbWHztyrwlIIP73Zr9x7RJevyZ5CLJ2iyXfUwHd1eUC+WigvK2BkC+BCOYe031O039flfmkqlCYOvK4G3tDlXrmPodiQSJh2XdxwHPfkbdiRvyY/FMybEB40efekmpuNlD12hhiLEEAOd8u7oX70vVau4/P17NxzZC7fb8BbA+84jiL14zefi9Rv1e59Gqa799NwunsPY7Z7h/rthZyf49MW+KC2AwvKD0PKKw5BK688hEnlCw9hannIdwjF5ccQ2hryHcaZhzDrAElFPs/rLIoElJO9AvmoxGQs5IJVCKEa813BW+RGCspFcuaQNkjGfKnJK+/HnJq8UN4RlAr6UNmHc1/BBUfAXc0SfyivvOIglhf7Obx6LzTfPvhyK45iLdCP5hrtGAJbSVMZ0hb2YeMraDuMz9QEQlofrupFUShwELMU/0G096EzFHi+hjO+jkmhvBeQPIKeHIT8fbjmDQRC/n3qwpcaLaS9is/3ovgYbtoa0vpxy1HcDhzGl19WE3+lH18rergPX18ScD/W5Id8fXh8L6Yovqd7oRV9qya/ONCL6e6HXgSK9u9DXtGzirK86Pk+vBDKP8r5qO1RRfLdfR9/qP5/AywkEffuCZpKmbXd9dUSjl5As15In9XQyBejlvcVWInNWIVu1JFjNWzU40aswQO4BA/jUjxHO72EdXgNjfg5mvALNOOXWI9fYQN+jctE6BI/NspNXOFuTMIJnAdNw4saLtZQr6FNwxMa5rIJ5tUdj8gJ0malyRuikY+wVMMmDYET1Mt/KjVEw7XHUcirvlrDvcdxJq8foYzje6au5EXkZi7kI7ZuQVDtETx4LqIhcnif/gJeKXc9+zrh8Lay5Q+HsBh0aS4n/q7gvUC+4HGfBXb8Cu5k1Z4fJPe7g1fy9Yto8EjneKRBkhYfwU8E+0fQt/P1NvmSR99CSPt5r6o8ij8AanzH8N7WCjLP4t/UkG/hYfxcwVwNafyb1I8/D+UNyaDOpIFtDJMuihlnEHXzU7vcngkZ7OD8KsDm9ONvlvrKyxfO8FVwqV8qzf95f41/oQLvvxFRufspXR4jvZh7uAyGZrgRbfOa4ug1jP9riaPrXL+HQJcWK+8FNLynSQs95FP+eX/AAyTOUXtOT9EGjuXyPu8YPth6GP/RVMkI+89D+K3Steg4Xz4+KDmV/ZLXJwUHRuh3I/W7idnoZpTgFn66Q+5ErqdfJu/UUr/KPplirFLz9UlRxREpFpQflRBwRM7KQS/yfPtJNdvMv/9B5OXuny5z+2XevhM/dRPhkMK3MWBu52J3MP/ciXNxl6twALnHke+bWTCEMLnL5fwy/7jT9/TcRC2VnmUn6dUnFU2Vr6NY6Vx5EL/tk6peLy3tH1w+A797MRX3uUvy/TgWaPhgBXEjd8s9nk/LPDBPKi+vOCrnuq7cMhLFe5jEe4f7Qp0Oe0Z7l2PKrHGFMWbIXpw2ZLXzBa/IhX1Su993UWZ0+V7Mm3krzRWbLivv3wudQTRN6hg6GRPekiP7Trw3nNVjrJ+5v9l7WvgypZiFrQr+nrrnumXmIcr7MFV+hF8fZYp6jOnpcSajR5l8niT9PlzNezvv2/G0a5YpyJt1nLqe/SEKmCzuHVLSc8hX+LxLRZur7GJV+VToZyS5VAXSQBofMtpk12nPMFaeZfg/V5ijirVn7xLOoEyqqxkq+mRtvzSPzAJ7hqQgLyu/t/oyj/d08l22F5NZl2Rzn2w91fuZee5wVfQjtyh3hXAm9hueFFGCU0Xy4gqCOGz2yWdDPuYFloo+uXqJv9jfixmeP+mi8lCeu1C02O9JmzMsntKEeA/hvpOFdpe3ohxHlQzTIqiaH0+LDbSOkm5+v3T2YvIxvL91mnQdlu6Xy48I9/Z7B8YcNXZgcLWMVTvp3hjmYbu7kg85U6dx9t7B5DzLs5G/vKJf0gdGWHYFQbvXnfFBeYj3NeylHubYE/KUfFO+Rdrn3esL7vWg+61PDvNPPR2VY/KS+/SKvCo/8MZe49ibrjVyEMHF8hZC8ra8Iz9C6P8AUEsDBBQAAAgIAAAAQQC+AvfIhxMAAJEpAAAhAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9XYXRjaGVyLmNsYXNztVoJfFxV1f+fycy8yeS1CekCw1KmtEDWhrZSaMLWplvKJC1JS0mQ5SXzkkwzmTfMvGmpWKggILYqAioti6BABFEW2zRpVVxRERUXFBDRDxcUP/cNsDTf/755k2bSSVq/308gM+/de+65957zP/9z7h2eObjviwDO8hwThAdFGrw6fPALyjYam4y6uJHoqVvTudHssgX+c2KJmH2eoKii8mINAcGpUXNTXVeyx0zUJVPWplg6ZiXqNlqZVMKI1zWb/VZqS8TqCUJDUTFKoGuYomMqSgUnFBq5wbC7es2UINBtxOOdRlefYHZksjmovUHDMYJpznIzdixetySVMrZEYmk7iLLsvNN1zMBMbqDfyiTsNDcXOSSuJKnjOMExhxpXGeneZiMZxLFZDSfoOBEnCbS02ZUylYrSMSooSQ0nc7GF1toXS0TrWs20baTsdDFm4xQNc3TMxal5Vm7bkrbNfhrXytDWM7LqY1bd2lQsYbfZKdPobwjidFRoqNRRheq8BWd9xHVNTZlXZWIps8VKtGTiccFpFZHxrmyoPLypnCio1TEPdQJfUs0pOLui4CoqC7oklUlkpcwU1zkL8xWQFgjmVhxRvPJiZeN36DgTi+j8lGsrwZyCQ/MM2qCGnq1jMerpnlh6RSyV5tKlQ7Wfo+NcELD+biseVcCant1QgjvqjsXNurWG3etouEDHEiylZFc8Zqq9zxzj37UpK2mm7JiZnW2ZjuVKq4/WiG4JYCUfL50977KqIJqwWsOFOiJozmFydK4V/OCeyhPm5mV0UJfN6MhaVLCyotDCxniJgrFET85xo2LjFDWUYA3WarhIRyvaBCdNKk1Tx2h+gy3cb0XlmB03ue1UuB6M9Q06LkE7F3+4CK3ea6RbzKtthxg61IhLdbwTlwm8Cad5ekUBwGm4Iqcvb9caDMFx+e2RWKJvTdKm85WJu3REYQpKYunRHQkWFDThpZGJNDVUdmjoEZxcCGLElm3WNSu6CKIbMYXljYLqSdyU31Z5cQni6NeQ0GEhybjMZxzayohGGeeForNDuTGlI62I2NcVt9KmhkwOUI7out6UtdnojJtB2Nis42rQBFOosi2TTDKA0iaVHzdW+egId23X6Hi3ciljZnl/0t6i4VqOOGSMLqu/n5ZoNbszaSMexDa8R8P1Om7Ae/N5y0Em9Wwy4hlzTfeRGcfFcjkEN+m4Ge8THNtv9JmNVqLLsDfE7F4+0QMOVecpy4+CsU1BbMX7lZe2j7NpbghB/AEGRCFnNyXSSQdFJbgcH9JxKz5Mf9nWks60Fc/YpnLomADJd7Qac7uOO9SY4h7TXmukTAWaHfioWs7HBLUVhamkMGzKmYZ36tiFuwgRkqRgYWECdZNlnjFaM4mE4+JyFOEepeVewZmFx4/uurAGBZH7dNyPTwg8Fr26qIBXJ/Tzocyq9JCRHszFet4sGgbysESMklKDeAgPK+M9QmBUFFpc5cVK5lEdn8Fnafa0aS8zWG3QWN6Kjmzn4zqecMLHSROKNj6nYzf20LNRM27aZlP38qu5wPShOca5okMtfa8ywRAXX3HYzpSP9+nYj89nE0zc2swQrRgvppZTgi/qeApf4vrUBpm589Sp+kEJfUXHV/E1rtlIJuNb1KTjhNSansY3NHxTx7fwDCM+r5/r6DO3tJn2+AnY5DjiWR3fwXdVlrOSW1SoVoydoZF7oA8dbjy8QHqO5V6+mQybsdXJAHFS25Lcm7L1D3T8ED8SBFktkUlVv6D1qBh6Aq2HpT5ncAA/pv/W9Zphh33SYUZfWFkvZkbnBfAC6X1cZ8KycwLhLaY9L4iX8FMNL+v4meKOaQUKHnKbUxDFExp+PkHpupTFqtXd7UP2n91BvIJfKgz/SmFydRYEv9HxmqJcJq71ia5eQtqMKsHf6Xhdtftj6Qit5SrRngvij/iThj/r+IvSc2Khidt6M3bU2pxQSI+bZrKYpdffdPwd/6C+tctbm9YsGy177Fg/i4AM07bycRD/whsa3tTxFv6dC888ERYIttUci8djaSe3rw6yen1bx0ElH0gYCWsdxalHoIuIh4ayulvY7ATV6srCs84Sry4+cVJbr6lq/FwA5kuSsoVnjFmH4r9JVYupTNI2o8uv7jLdguAhCepSIjqjoSuTUuybpZHxdUe2tUENmKpLqSKH4lhOoyY8RBw7FvSJPjOaOwYIDxKMPJmuyww3J5tGipWBHMu4luNUmipcFWcLibaEkUz3WioIn5bjdTlBTqRBk5kxNfZR0erYpqDMkpM1CesyW2HnlCPPznCMpRut/qSiv2IOn6PLXDk1y5G2OdFZy1WiPhuK5XSp0KRSlyp1HJqkdmrLqvRl0mYqrbZdo0utzCMos8GoqpPKwuRTImcwZch8OrBQvyYLiYqJZ17PGYOyQM7UZZGi7pLsmc0pv5mthYeF+2WxoKFAmXDpkUtuh3eU6xt0OUfOJYg2p2K2bSaW2BOmktVBOV8u0GQJyydZmisGnVkiliqepo1Gy2ijEyk8auyX5YLQRDytSjlZqcsqaaJp0y5fnZBn2mxrnXtEKIdXLtQlIjyheG1TlaLhPPHuTMJRTgo0o7Eu5fYSWSP0yEW6tEpbXpzk6SYp8NzerAoTgqlicp3MZbJeVmpycV4aY6oqh08uUSskrM89quJn4nWvx1qF2XfqcplczvWxVLDpVcJv7mRgd6WI9yvF0KRTly6JTh5ko4pLNhsxu83sshJRvklTsXRLjya9usRk4wQsrk7DzVZUBcyGJesaVxHgE56alRyjPy79miR0sSQ5QU5q4zHAYXEva05+7ZmoED0KQ0y+miPe0RQUcHPmBPcJ7uqdnaZ0SYut4JVI8EzWRTudXhgY4/iWeZfDN+myWXFkMQ+qrXRMKqr8ukWXdymnlvUyLbSpKtF1mkpo79Zlq0poxVZ3rpWKrtNlm7yHrYbyMcvR9LjyfkxoFkxpHQG5QXBRixVebXWGY+lwX4K5O2xb4V5j02jlEmYUha3usN1rpnPFS004bamG8OYs9F3ZtGrrn6f2c6MuN8nNTlCrUCwvdOLyyy065sn7nVNBAao74sUOs8YOXT7gWDNGY9o8gEcVvX9Il1vVnVRRjwpgTW7T5Xa5g4UB35ekl1oWM2bCueg4wnm7cEy7CtTplrtOOajgAesJ4QHrxkmh4OSto1F55GuqCSWIhIaA7BRsVNWmc8tIL/IU2x3rYf2QrTy7U1Z/OBrr7jZVjeK6dV54iar1HY/3G4lYNwk57fo+nIwbdreV6g8bPUYsEY6pVmImblBmXoncJXdrco+6s9s+QSoes3rWn/JxXe6T+9VpJZaIpcnRkcKWy4XeuNPH5EHcQZcgpckDgjmT0cGSTitF6wTlk/KQLgPyKZYlxEgz5zR6zPFFm4tMTR6ZgORc8ys8PKrLZ+Sz6l6ODmBgGxPfPCqHHQ1/HHHLD8vjNCrag/KkfE6T3brskcFC9yjruKhOdQryG9FNMcVglRPczhSK2wBuUkE2rMs+FWT+FE+7m0x1GLyGBwj5gi5fdOrSpMF6S93VXFOOYvmyjpvlK+NqTFfn0d2qsGz5mi5fV/V+cZxFycUKtExxa9dEIlc0N0UiTSwHZDUzeO7KxpWY0rp8XWv7FW3LG9e0LGsrUkciqmiL9SQMO5OiwMJxJ8xzjsgL5zXkjyIkz5l0X04VpUYtmeTa7uhuZciqjU56LuXBwGzJ9HeaqXWG488pZJiuPi7GfQ+OHk3Smvwo79JutIfnc/eSm2ZLOLcwFP7JmONn05oxwpeMvy2YzFiTY3e8Qdsr/juaKzsEH/pP2KXwxP9JrJ53pGhl3R03+jujxlznfmXufKeKOJrIoP+nu0PHHN3nnjHBXSNnCraR7rrciw/dLVfnKVEWHMw8NgtnI9ls2r1WNF3ql18G5Vfya01+o8tr8ltWmoe0xhKbrD6zLuLMzxFGt+FeeZf0j317duxS3EHZCVYZiSgPP3MjltWXSRbY4EQD121Jmv+/zuyUk4+tPLy3kXmwLcaEXYbtpT68SMv8b1D+IH/U5E+KzP7Muv2wQdlNZG+PV+Ssced/3xoFzowFjuvjdxaQvwoWCwu+dDhhhR0Q/wdVQBn8pZr8Q6Xzf+ryPN988kYQO+RNdd3rL0OSDQfUjxa/KZODE/78lldwdZRqHlCjR3T5mbxSJq+U+j1e1eDT5afychnaA54A+XvFkqbI8mX1YQl4gupHL7ksLIR3Ezks1ciyJG2mNc+U3EXhkUyveUrzrncKiTLXZYUxHyXwMI8Ecbw8Ld+AyDf55sHv+f4tiebe5RmUqx/9+FyuftJzvpe771NR6nzPwEzKf9uRf5bvJ+Kk0ffv8P1MLHJ0L0Y9v4vBvcp3KfE9vn0QPnj53Vq1F1K1H1r7XhTvQZCPZXws34NpfDyWj6E9OJ6Ps9qfRLh9CKdt2IcaYC/O2IOFVd49OKuqeg8aqmr24Pyq2j1ofIJaRZ7jZxV3CZzBeSq54iocj2qcysHnopY7mo+VWIAIFuIivINro9u5bq7Ns5Rr81HJZVW70VC+YgirItXDaBE01wxjnWAn5vOB9PQlXN5SW/QFXDmEzp0IUXzafnS316pxe9E7jD4PNgyMPFv9NE6hhqsEAwg1860891bcUlM7iE01T6mxw3iXUn7sfmxtVyqGcN0+3Kj2estT+7FDtZ3Pv8ZhfFAwjNuEPR+JVO3DnUC1a5q7gSF8fBifHLPaU3OrfaBlPx5qr92LT9V7Q17vID4d4sdjAyMvKLVDeHJD9RAGBzFcNYgvNFfVDOLL5520EydWU8HXhYq/rfooyj1/bwjf30CXsD9Q/vwAfOU/GcSL+/FK+3T8Yi9erfdSya934riTdqFETfPbXdCn4/dD+MPAyGsDI7dCBcsqrIeNDlyJLn57HLd1EFbA2exdzP56SpyNPjRgO87Bg3TeDwjDl3E+XsUFeI3gfB2N+CuW4U0C9CBWiBcrJYBVMgNNMhsXCp0s56FZOujC71NzF8rexjEa1mhYv/AteCIa7BFMUf/bRonTakP44XsTcvLbWKhhBwXfQtXbWKSxerxQw0sjxIvXEd+hmuBhm4ZtBzBVwyvlbyAgP+BEXuLwh9wU6cVF/eUocqJv9pP46yD+SVvQmguHcGAII4NSNDDyemRIigdlyhOcAAghxJVkrTJTQRLrGEbr2b6BYL4EYbpV7YgyuERTournERSpuWQt51f4/8l+YURJecSNrGZOefywTBNkMUektNS6SHmg1kVKtwLIoMys91WHfCHvsISKsCHkGxS6u7Qm5Nstp2TR7TzultOGhQX1sNQJ6v0hv6uuVT0pfbKgXgtpg/IOZ7r6QCjgStSqJ2fGbfXFamGh4lAx0bVtSM4akvohOS879cDI9wZGHhkYUTGwsGZQGqsfd2hGWWYBdH5exur+cpThClrnSpwFgyjpVD9zsyeKm2HiGbL5d9CD59HrWK0O2kHMof80xOnht7FYQ7cmsw5gmvM6W5MFfHgTC9+AhzgZ9emPXY57gfZ+De2ub7v4ppx2tmNWWSHYJ6tBm7R4uNE5jtVVFA0Ld161TzaM9mneAXiLHh3d0FSoSj9OF/dzI3FnsT54Fl1AoKmftrIO9jxJv0+ho5PVrt4OxQqOuWc11zhuubRFBWTtbrnixmxIkkFqnxST38GQd0j66n0hH815lXJtZidKKHr1jQPwM4aH5Jp6PwXPIgGEfNk5Qv5BuZZxzLifJtcz3quKSMDeRZqLsfrAmLXU05Wumzepp+zK6oOhYHZtu+W99SWhkn3yPqBeDwUHZftO+EmX6pE4mx8KEHtKuDoUHJYPehQuszQnH2Zw6IPyEdXh4ANlIX2a3DksuzwoWqQNjNxUxcGBsdsflHt3Qp+h5Qy+qDjkexoBtfVPzCh+lLjl63TndQA6AesnZLl0/1P1Pm5YdTzILdNRXpwri2UFbGmWVlEMViWNYvAsvoKf/HYdmcAJ/LwK05FickwzBdnkrwz56mpcii1sfReu4b/b8G7cgK3YgWvxGK7D59nydbwHz+F6vIAbxI8bpQw3yTS8T2biFlmM90sjv9UKDD53YbskWLwooNyN0hG0we+w09OEsyZXkpQ0iQNLvQcwV8O/DuIkcXC//iA5jSLYpsldZ74BnTA/+QI5wLJohFgrpEQctpwK7fC+HHMG1FjfuH720D6jtOiG0Iv8u0/udymrmH0Btm/3LnKzx/WjmSfLHISrC6n16smB1MP1/uqQv4Zc42BEZtUOyqd3KSQ9P8OrEPvYtYvo8OPqNeVFbUie2Cd7AeXKRV5n2JCTpgdqhmW/Uu2f4X2UOj4/MLKVzvawglhO0t3KZNTqfGedW08jALcxVm8nz95BqY9S4mOUuYtSd5Kid5JsdmEjXZLGPdiEe+nO23EL7nMcdSICB7jvA5hJPxxArSYPMxNtnf4mSkr8hxnqpbKgqiFdrlnr5pEQd1Q1KE8R0tUDLJ6q98mXnJ09MUomfoeUtjlThuBpcbKXX2Wsbfwvl7nKPKpkdbWv4sxK+6mKs6pdq54/KF+tPsTMd+w6jLayM/Xn6GoO6apIfu50/0L+x0nsQXmVbb+T1/n3e872F+f9b/J3/mWf/uU+vSX/lrfdpxGPJzvOo8byyeOXf/OPGjya81nsKXFqWvHonqmeMoT+D1BLAwQUAAAICAAAAEEAEg7PJVwRAADvLAAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9BY2Nlc3MuY2xhc3PNWgl4VNXZfr/JJHcyuUCcsEWURYKGLA7IaoIIJEGWsBkEQQVvJjdhyGRmmAWMta3d7Kq1y1+FX22rrdS/VgUxJMEFrGK1drW11e77vtNWW5T/PffeJJPJTDJQ/uf5gWfm3nPO953vvN9+hhfe7H0SwAJXvhcu5Glw68hHgaB4p7Hb8IeMcJt/XfNOM5AQFCwKhoOJxYK88pmbNHgEcyOxNr8RNQI7TH+70dpu+AORjo5I2G8EQv6lgYAZj9dFwolYJNTAz87lwVDCjBXCiyINuo5RGC0oH55HaF3UjBmJYCTMfZeu3SKoaMyVorYQxThHg09HCcYKqkcgXG/GOoLxOCk3dkZNgbu+QW3oH2nDwXS1XmgYr2CcILi5vHEAyKZELBhuq80wkvOJTlMUpadSQdUIVMuC4RbK0aefSThPw/lKP5MF87PRxsx4JBkLmP4rnYf1RoLkYZuLYGFWWYenJH4TMVXhN02wq/xMuYyAVGbbJGBFmI4yDTN0XIiLBGVD2YSCZjgR9xstHcGwf6n6FOgtZjwQCzabRDMuCGQXOxPktTMzLB+0TX0Ke543GUoQppmo0FCpowrVgtmnzYEevdsIJU3Ke1F5JglsgVerl+XJRDKmTNuPWRpm67gEcwTTc6Ch27aZ3Gsst0iPKbUa5nHGGk4mgiF/XSQU4jjN14sFWKjhUh01qBVc0GLu9geibWbYH41FdgeVhfuD4XiUqx1tUgk7ky1tZr0ZDhqOEjJxrm0cjldTIBI148OvWW7rLm6512VEb2CbQCQcSMZixN3fcIMZSKoNG24ImFH7TItwuY4lWCrwEJQ6IxknPhMGIbNxRyyyx2gOmQSnjl6UDWIzFovE4v4mbhILJjrrg3FF1NK/WRHmokHHclzBzYIJFUAi9MrxfZtZ4q50xmuLsBKrNKzW0Yg1At/QJQJthxFfa96QsBLAVkWxTsd6ZQfuMIc1XCm4MDez92IDNuq4CpsE+abyP8Elw9hgZp+lOV6NLRq26rgG1wouPj1yQWGU4TcQjBqhdPt0ArOPuXGbju24nnIa0WiIRFMGIdiaDFtW5V/uPFCoZgQ0tOgw0TqC5drWRgBbiYugrnxYzkPly+hSOwSTM20aTxgJ039VXIX4NuzU0Q6e221YEas4ZefGYDxBiwgjoiGqYxeo/NGDpxk74omYaXQIJg3Cwx5V8vGL+AkSOpLYzY0SpqJbkWtorM0I8/qY2RIM8CAU8AZ0arhRx1twE70oiwy0fiPcucZIBIjLtIwAD/CcuVVp72063o6bBV4jHN9jxuLLlfWPy5DJ1fINeKeOd+Hd9I+onYBYFw1jytnSFu3mFrxXw/t0vB8fEMw6XQaMf31Tdvky+3SkcCqXBfiQjltxG9W1JxKjSZalHrshnOyozeAmSvTbdXxEOaE7bHSYPhaTH9PxcfwXFdNhtJv0OwK8OZjYwScaIvMSY1tOxVGG/Ty4g2ptMcOd1bQZD65RgWCfjv/GXXTqyEDFWDViTEmprdQp7tHxSXxKUOTo0kZyVi5Irh+gYOF5L+7T8Bkdn8X9w9RfmYh5svVXNixfeXVDPUPa6e3rwecEUuHB/wjgQx4eVEr4gmBVbnVoLuB78TAe0XBAx0E8SgPJJVMyZRgttKbVZyhGBsE2FeIxdGk4rKMbPVni7EDIK6Oq6dHR/vqYSS7T2RbgiI7H8QTjvTJkSj5jeJltn9iqpHlKuUCPF8fwtIYv6ngGzw5qpGxihk5zV9KqUAbFFCd+26ye0/EldSpPn5rV4Asq0PSopxd1fEUFb2+/rcd9cCPhwdep/+1KhG/qeAnfYlSKmdGQEaBZ1afuVrfDiDVRDjMcMGuzjWfU/su4XcN3+jJCPwZqz1d0vKoCZ7F9wJVt4UjMrDPilP77+IGGH+r4EX7ch4mdTCIBI6R6rSvXrdvYr5OUqVrF+Kc6foaf0y0TkcYIQ7LiyWKjfOjqjCL/Er/S8Gsdv8Fv2c5l86hdyUjC8NdZVfMG9dzXyeQZIWI9Z5ggkIW0VjUTv9fxB/yRBUZfi5CyjDYQzp4Ps3HNuVtI3am/a/gz/qLhrzr+prqGS8+YE22TI8FE0Ixr+Ltg1IAq1hhR5Uj/1PEaXqfSrLK877zXpiqNK89qOe5j1/hvHSfxBr3MCKhSWNBefha3yFQ/LAuqpJbssBR+Aqd0+qDQ81ojsQZDlR0XZCw7UshU23lC8nRxSz59IR680bSq7JWaaKdjsQ1KI50eKRS4glHFs0gXXYWhInYmCYPnWW1yfjTTpK3o6mCLWlbMjk7OGXCpQRFp6JAPBdjmg4ZtHhlHgdnHxHzwyASmG5mYxiZ7KmEdKufqMknOo7p2OQYyJs0+CmWyTNFkqi7T1Lop2eN8k/pk4FbSxBXZdF3KFI3mGLUmFwrOGWC/MWaaylhlBvK8UiAzdamQSq5XLUlQBf9zBhW3ShwfCqWaJiYXq7ogbTIH85BZusyWS1itsQNcF6s3Ww3LmxZmQD4nXdDVZK4u82Q+80EwXm8GQgYLWsH8M/E01didkIU6quRSwcRBx0/poVV3GfHBK4tY3ctlqnvLqvFhCni5XJclqnr3MMRaNbomy9ikDtDZrFZFgmEz5hFWRK6qqV5ZKst15MsVqvvImrw2Ua+yUq1bxcQyRFUMFkXSqDTJhremfGtj5k1H1KmynlMKtPW6bBD2wAXtZmeTuvIYbDwcqi2SjXKVJpt02SxXD4qZFoErwoZxenYXTOWDpxUM1+hyrQoZBSEz3JbYwe5FtumyXdivjqIVrGtdHzISjEMdmRDY6pFm2qETCCz/8wgNRyqZc6VVlzZh8HLvjKgbriW5VA/WZUFzljRMcXfq0q6aBE8iYo96pUPCmkR0icquQcVSfSTZrAqDohbrYZO6qbJiYn0hDT6uS8KKGlc1LV3W2KDY7NZlj9xA57Uutda1qvKqPlUOmyPluFHeoslNavlb+26fOozEDiq1jd4T7FDXAaX9tGlTFv3bdblZ3kFM2WoGoxtjRjDEw2w1Y5F4itNkonyXLu9WCIxKRKiaYNiGwQcdH1MAvZdVtbwvzZ0y1WRD7VSZ4Ad0+aCKLXnRZELFhVt1uU0+bPVKVlSgdOsyZ8PBlfKI98z9PTpt6CPEgYxakgEztr25M2FuZ0lqFix5BtYfj7AJ9AUcdxlY4BE2cb6YOlc8sZ11bIBWaLRxfC8xDNgXNSFSdCQTVolrs728Z6/6s88jd9vLwnZI2h5gt9+/TIHxSeVl7OWezSmy/n8bSc87zNhNwbawYd+pzhs8u2jYFsUx/MXk4a6LtJgqx9Jk1iY7ms3YRsNyM62l79o0nqkgHXrnfVbrNvoDk3egnUdx5PH2X2Qya7ObLUnpNvpmBLdmvuJdlKv5Lj7LpygfuVdcVLGYXqOu3DNNDCUXPFOeruzTrAdrz8hYzjY26YX/8GI4I7kJofAsCRkdzS1G2UAFVLbAiqMj1IsZHC0DK9ZWY53RlG6mbJ5lgmcNpv9QsRbMmcScq9J31gInF3PIxnlOpjIzp+sblkcOv77cVMbEdVnOt8OZbmOZ8lNldH4JKpttZb1c+eaQHbPuNIupdhGDpf07ubfJurph167qGPsHiIuV2Cx0lkUiCRYPRnSNmdgRaYmPKZAveuUZeVaT47o8J19i1zhwwmB4d6Td9DdaW5LCaDUCiYj6CaOoI/XtxdSg4hDZG6wwwi0hYtwYibQnR9DRIELrXvGMJu0th6edOXS2jq1AU5COWSznEJUvqzrmRV2ekAPF/IdnOfZ1NfYNXY7I48XykhVLc9IaSb/tlZflO5p8V3WqrwjKhuxv42FfWC/vA/bO/3tgneXXDN/0pYPkke+x3JOp4pEfWD9DhzunytRIeKoIT/sjBdSPdemR3mLcXCw/S8s72auPTaT+haL+pS6PyqFi+bX189R/HKDI9reK7e90OSgH+PYH9fZHXR6RAx75s6roqa8aJfxf1czfdDks3cXy9zTJh4ksY/JxlOSvKfLXdXlMuorl3yOS9wc6j7yhEL1MCOdKVpexupARj6vSOY9WpLk4PiMnW9BceYLJwy/lee3FmI0FcLFcFpyrWhuIfJpvLrkX6seUfBRw5D6OnM8Vwu/8isOQA4pAPsPPAmtwOgrls3I/ydTSeziaz+8rjkDbInIQhQcx5jDGrT2CiVsO4tzqw5hS464odffgAhe6UN6Fi49ibmVVN+bvR0mNu9TdhcXHsGwfCkrdTx3gFsWYg/lYxA3UppOh8fNCjs6kXBWcu5izlViIaiyHX/ZzthSuUxx0a5iuoVnDwxqJRMOiMfI5Trsp/wPwqF/5bamtNy9njlb0gP3+2uoerBDsxUE+rBUcxQZbsKYubK7Jr+zFddwkvwvGUbTVFJQWHEd5acEhBI9jqvXdAza/pe5exIEe7HGRlebeD3fefG2ctu/UfZWK+K084v5Tdyi+76jxlHq68J5ufFB9f7gXHwVqCqt8n/DdWZrv7LxXzRaq+bsP4tP3w+Pbvx/5vgd68XkQyYf2n1p9wFKfgqkGo/l5CSYRoBmYi3n8ewUxaabK4wTrRlyK27jqDizGvbicUtbgcSzBU1hqQXgHtJPQNKx8E5s1bNBwTEPbEjkJn5wiiVfD3D5oV/bPE+Jb+IQCa/xY6r9TVOTwRNpQIovOq/6LmENHVdkW+nl4VZfp2Ofd6v+R8XtLJaFcU3EIh2h03ejdixV8ebKKiHbh6F7U8O14lYUz56r49jzf7rbeJvPty5beqN6vpqntwX5cL6ClAPW08QZMoMHNIKpzsILIrcRqrMLVaLDw88J1UiF3yxKeW/244/iHn9anXG5Che9rvge68A2K/G3nsQvffTDNudY6532QTG6lwmwm08lCzRZVkPggvteFnzySRnilQ/gFeuekfu9cRJgUUBMruvGLHvxOeeCfLA88oTzwHwO+rX7aATaR12aM5fcEXD3Id17D6w7PCofn6IrKql78SyH3pgsDnLzWea/FKEQdmR6i8ubJfIf+IfJUe7VX9IiL3eKnMKaiRDw94lX45+c9yLdRPTLGRTc8tqbqOMZX9ooPoOaM43364VAJRSmRsX0re2W88grloWurj2N09SEpPT5EneOtYBXHRCSoyiQB2o2t2GOpcBy08TT4abRCKvEkqiwPcM7wcLFXpY8hAfKQnJ+uit1cejDj0gvSlya5lJnPXiqrKFwhR189IjO2HJaLatxVXVLOsCJVDsqlbp7Yt79H/Hn9Z65hvKjoljn7oFc4YcZ9gPFW2Jr0SI3At79XaslAFrswv+CILN1SInWHpaFGU/tUH5YV4wpKtV5ZTfxk7biCfThPka9jkyJju6WpR7akBDRPqdYlW/eieJxnL3es7pLr9nLDyhIxSiTgEHaL6bwssF4UTZAhayBeLcYYfl7H825j+N5OP7key2DQbpqxAwHcxM+7EcSj2ElvCuF5dOAlhPEy319BxFLYuSh4A0s1nFDh5A1sFk2WqpA1njnEq3Kyo4KdRFtZ3MJz92EyBQ4dlFjV6G5J2jhKB4fuvAuTKqvUZLd0dsnbuuSdvfIehcgtmw+kmU8LpsBkZGhlJDAZX9ssaejnUyZwX5YSzr7NjqeU0FOes8O3u6pH3p+HFJa2IWyzWMxWeaxIxb8TdjSEy348xcmU0YFH7se6y9mvjJ6nfE+vrOhLIL3pAWYVKVjSOhSTHYqCSlrQh9LXzufaJ3Kz+bnwyJP99cP1PIT6M6tEbh8rHyXSJfLxvodPjLG+7hwr+6yHu9R7t9zzqMQGgoid9c8jx/NpKJMJ/BT+nco6YBrrgPNYOz1lIXhUjvE7gVHyNMeelxfkK9bTV+Vr8k35Frm9an1+3xn9ofzEevqp/Fx+5dD8xqF5Xn7PJ7X6T86av8gJh+4f/XT/lH9Za07Km1bYdOExGsAplBJJl8uN0v8FUEsDBBQAAAgIAAAAQQDpmraHJw8AAEImAAApAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0Jyb2tlcnMuY2xhc3O1WglYG/eV/z0QjBBjg4XtRI5NsIMTwIBiO77AscNpgzlcIDgmdexBGmCMpFGkkQNNmqRNel9pmzaxmzbpFXqkSe00GOw2Tc+kab52t91tvz26V/boXt/udtvu1uvG+95IgCQEKLT1x6fR/Of93/+937tHfvm1C88D2EXfdyEHuQocKvKQTyg+qZ3SvAEtNOztHjyp+yxC/l4jZFj7CLkVlf2FcKJAgUtFIVRCuRkZ9mphzTeie0e1oVHN6wsYesiKejV/0Ah5G+STUOTXo76IMag3BWJRS48QdldUdiyxtzl1T48ejQWsehdWokhBsYpVcBNuWg4TQl7IZJEIN2QUwwwGzZD3kNy0xqxYROdTV2ONgrUqrsLVhOuy2MN4Det81Go+Ih3UegXr+Im9HLOMgLfJDAR43TBDhfBgvYoNKGXko1ZE14KEa2Z42MTxVW+vfal3sx3LVGzEJlZLC4cD44RrU+iHYiGbtbc18aW+EOXYrOB6FTeggnDVArxZhaAWFmMtym1h2VyowhYF1SpqUMtqzKNL6G1G2Bb5ltlhRBmx0kzazlLawt+oYiu2ERRffJlwY8ViezKa4CbCyrk9craCnXy8Xz/l9YWH9ZCXuUSjxnAoyB7F3EJDxnC0ALuxR0GdinrsJWxbyBV8NnliF/udGYv49PK+8TB7Rn5jT/ehlh523wW9b+HtjOoO7JN43U84VrFUGNkhWL+ccyr75aQGFY1oIjgYDD+hIhnnObetH0i2WacWZilb0KrggIqDaOOQmUM1HDFPGVFxISMUDfN+b2PEHNXFB1acjPmH9V7dsozQcDTN84Rrx2JsWo2QX/ax5AoOpfh1hxEa1f0HtegIM3ehHbluELpUdOMw20Pz+fQwe9H+5POYsj7tNmNYNRqMXjQW1MU3e9CroE/FregXdZKFZ3cdMiMtbAPCpowhlcRJVLiNUDJH1RCJaOPipS4cwYDY/3aCZwFzVPYX4BjuUHBcxQlonKmzAY7gjM5iX9yRGhysnA9+BbqKIQynKNcric5pcILVONoIa1MiuC2xzgwMnFQwqiIATi7u+SQM0YgW7dLHLLvcDMgOU0VYkq4jxMtOMM3KQdtfahKyOiFVKr5WiO04JVn6LsKairaMcT+eUuY4VTEPF8Zwt4p7RC7FiLYEw9a4E/cSqMrFQN6v4i14K8uk+TkGDlV0pO+vX96KWPlBws4lYljg74tooahmWzfaHbYvLjyA3AK8A+9U8C4V78Z7CN4lWCWx6bU0i5OR0t11oLut6wBh61K5JH1zvcD9PhXvxwcIOeYQu1nFfMQr0x1J5P6gig/hwwR1yAiw8W127HSHF/LnpURbAKJ6aVg+ouKjeIStHkgjIty5ZP5ciPHrlmi2gTmNMwo+puIxaWB2LIuLeGIg4OberUxMcLdo+YSKT+JT3FbMNFupmvYuF9nmDOxmdfmM6PJZwp5lM3FhAp9T8HkVX8AXUyNznFs2jsdVvlgkwrz6jKDeaQTYiHZyaJcK8yUVT+MZprELR6rGe9KLR3u21cONXJyV2nCOcLAi221LZHQXvoLnFEyqOI+ppQ2fpEscPNvvOLdaKUEYicPC6q5LSbpxN9UCHSanGRcu4KKCr6r4Gp5nFpnJOIlyeQpEOSc4KtoF3xfwDQXfVPEtfHsmXVt8mrc5xtnalsZpDs2Y5Cre0zGfxtb7uypexEvcoEbjOWf70u3/vFwj4rys4vviJQWW2atz6+KP5iH+b68c80MVf4Q/5nnDMsOG7zCDYyR8YVUKOFLKpZqtd8MhEVSOP1Xxk3jLbUYs3T/DNVee/bmKv8BfsvABI2hw6K2fVTRDy+vEX3EqrC6T1vdvVPwt/o4z7EmTRygBeGdyemwa0SK9+p0xPeTTMzXRc+2rE3/PkWGG9VBNkvWd+EdCYdKCIPRzFf+cQKjTCMU4qQow/6ri32R1dRK1+I0ZszpnIMz9uZt7iv9U8V/4BVszqI3q7Ls+zTpiWCPixZbG1pEOsH1+IWuvnL/mwi/xKwW/VvE/+F/C5iUMHm9BGS1eixhSDK5OMVpSzpIhiTuR/yNUZcW0hTmOF3C6+K2K13CFz2g+2tXQ2cZtbVGaW7hwiUilHMq1nUG6YUL90u6adFB5/HuvvVn8jPJUyieFo4Vd1tIMccg1mQrlgJxeoJKLCqXf0YJ6+vyYgNZJKwgu6d0D7D5WLbcvVKRSMa3i5ahkhahYLe2YmaZjoIBKaLVCa1RaS1cRdi1TN2afwPF4fKA53tTd1drGncSeZcPlJA8BgsM1Kq2nDdKSjofM0HiQQXNXzOslpPxxGOdTmUobiWdgB7s8B2lZ5hH4cET3G75461JO5SptpuvZ0PEmJK1kZNi0cNwLuwqVKqmKY2+Ia0KrERE51mbMyjy1KyhzUQ3VKuTlMZxuTOmHZ+gkU2Y9e88yF77bONfTdsL1CzdkyUsC+A6Vdorj5Z3S2KuctJuxrxgx/H49VOmiOqpXaK9KN9M+Kbdzp9oMxDgRzmVGRO8yQ12xQCBeSHZnOD4rgTha6RaVGiRand2txzu7+1t62djUxO0mNUtdzoZzFt2oBGgr9/ekSBQdVKlNQjWfldECUTecdIhTInWkQTkTS/OX3CigLtnSTWhf5qSQga3o/gbRvSetjGSvqYv6iHW7lc3y+sMzHoROOkLYGNA1vx6pjejhgMQFe12tNRIxLSug+2u57LPzHOWRf4gztnnXEoQ8xM48r9UkCmsD5nCtn6On1jBrg9pY7eA4h3RtmJ9E7ZrvpGPSFJoRvxliNjPkYsfjAtAJwtFlOsfiIEp9kNQ5qJJP8uaGmezX3NLacGtHX2oWFHl0kYfHoh2v22ByFo//fT0NXb0NTX1t3V3He1uYcXMvz6TtPH3PVOR+CVbOOb3GcEiLv3i8LpXP3vnOtI95t6dTLTdlCzNHk+nXpZoaIb0rFhzUI33aYIBXurN9QZVla871rWVMXtZIX6dQZOYVia3d7BPGh5tG3yh3/Qk5omnDQAZQsgOA1c1eVtVKmUge/N2FyDwWsFBZDzc8KQS04KBfK583M5VvE6Cy5PR7k11EWpss0sz7v/KthIEl3sgt24wLn8ql+OYlvXbBDMntFVesvUwd/9XEFY+SVkO8UE286awVqbmlbzRNi/sILdypWyOmP1qUT2910QP0oEJvU+nt9A7CpjkFjdAp3u3tsIXmHdqQJuPBOE8BweS7V5KzTWJT/ICDWsgf0KPlHaY5GgsvXopSNtovhJf1MH7k4nsr5z9t0gKBXoNbrmLaXpRH73bRe+i9Cr1PpfdLj7J+offZXXYechr+uELF9BBhWyZrzpFnqrbF9CH5dSirrN3PVnvYxf3KR1QapzcV0yOEvZkKf7aOyfqedtEZ+phCj6n0cdF3a/ahJaXeHjaLkpKPFmjzF9PjhANLevZ8VpkAYp0/KTp/SqW7aKyYPkPoWIbOC6YExuBJF3JoQqXPCQBOnvgTFv2CDe9CFu1LGf0XEP0pF32JnlboGenTvkwon+d/cdr4ANw6E1iP/uEDK0F+++JNcnqQOOkct1HygqBsyIyUURljW2aGyqi+zP5JskwbNHkmLDOsMm2IeyymiBaTwkg8J0acVOluuqeY7mHUp6VL3FFMFwldv0sWzDS0fo0n7+qykGmVkZO+zl0DTxPEWbEtFNIjTQEtGtW5pn+TUPO6fq5iRvHf1dTU6XRFikgKvUjYnJX9FPoeoXRxUh4R4sTYihbkyAsUrKNhGgGRwXc5eIXveX7h+5NyT6NYJ28fZu8DKGCqPOTzSpBXNoBbO77mVZ0HneUvRCH+zLcXNzPxCTJ5m5AOw8HHAfurpsHDyiRWTKLkBXimcQ3hAq4FpnFdDqZQOQ1vDl7A9s6L2HG06hx2ncfN1Y5J3LJlCs1zh6yFvAWqgAeVKEWV/G6LfaimMK86mOZOOOV3vPjxtIKFyucn911E+9Hz6OhMXLuqqmsuoFNOf0MOtlzEkaPV53H0ObyxZhqDhDqHxzGNEcJptMo37tNYtLq8Le473VFPXu40YiLs2CTedBpO95snsDJp1ZPnmCO4b+LK5FkbRhG/lMdpwMtC3ohiNsgGNLEizTjAprkXrRTlp7fB8Rq2KvDZf8YVJs1X0KPg2Oyagu3ynyF4YYz/rsCVkcIxS8F/v0FxwpwWz32xWQs9zrA5+HrHRTzA0LztHN4+hfdO4qHOquppPJzDNns0xWYfn2+zLkbtEwKW42wVf31cNn3a3tQzhSfZgE+lI9CGVWhn0x1i5Tqwl03Rii4cQ7eNQCHot/Kb7AOsRYpln8YzCbGrEmKvrLqWLfnlhCXn/MRle3oPVrA542qfKnZJBUj48A/4EBHkrlIPO9mzpZOY1qfw9bo8uf0Og/Akijx5k/jearzy8GOsmKz/YBo/Egh+nIBgGn9CWI2fTuPPcuH+2RT+OoHIWF1+tftV9z/UCIt/8uTL5n9ZjX8PXsB/gMG5bw6PnSwi0MtR0scecSu7dj924Qhjchv7xVFGaIC/3Y4TOM7RdAJR/n4Kmo0Th+Vl3KDwgawbV/S4bvQqx0gBP/51zST+exq/SfHnV2f9+VJd3jlcZgkJ0+TIwekrP5MbZwmpk7TyNPInrrxiPz1H7ic5H04gv4SursuXtXXTVMpIkAQwCRJ0g9xuYeWomiZpq2CgCOVNJbRrivbIvfMc7bdPiB+HjR4nB9AZdFZ5bKZOj3OKGqepJQdHJrDL4/Qok3TgDGq2zD73KC+igKWYgMujXKB28KEcxlN0OLHtimcO2n0o4s9t2Iib0IgdDOxO6AzuSeyGhT0YQx3uRz0eYrCfwM14nne8hP34BRrwKzTaED+Cgsso5IC6jJ0KLq1s5FB6TcJrbCb2SuX/GcWjjhd+acfepdnnEoS+JOr8xanzkqntDSsSa3MbgEvIYYNzJUw48252dsm9a9ieVZPUa+N7BopjAo7cp2bxiCfoXbZeecgpuYW7FXrzbFpvsgMKuLaE+kvothIaKKE3TtEdz9J+9oBzpE2R/1lcnosxt71hPV834Wpcx0hsQi7da593H93P1wG46C289k56F33A/vZB+jB9NLH2KH0isfYEfTqx9ln6PH2R+Z+175+lr9D5xJMpumA/+ar9+Ty9wPw3sQS76Rv0rVs8VIJL9G2+9vH1O5zivksv0cvw/D9QSwMEFAAACAgAAABBAJCNUHFCBgAAIg8AACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQ29uc3VtZXJzLmNsYXNzrVfpdxNVFP+9pu2k6bQNKQUpOxRo2pSwuIBBhZYWKl3QYNEq4mQyaYekM9NZKnVfcV9wB0XFDRdUUAhQFf3kB4//kR6P902mJU3TkoOenDPz3p27/O59d3n545+JywBuwq8BlMEnoFxEBSoZgoekMSmakbShaH/ikCLbDJXbVE21b2XwNYcHAvCjSkBARDVEhkhSGYvKxpCiRQ1TH1MtVdeisq5ZzohiWtEOb7XL1B3DIlWWNGJkFIZwc49uDkUlQ5KHlWhaSqWlqJxRFc22olJyRNWiO/gzljNYK6IOQYYKy3bkNMO85nCPi9Ox1Uy0VzJiIXImJKIe88mIJMuKQcDTzT3F4KmaZZBj0bisG4oVm5OnS9WSqjZkxfINphxNtjlXuzrpYKwaC7BQwHUiFqGRoWYaPAYhpZud5CvDquaraMq5vETEUu5ytakkJDoOmVCEwLCcO7mCYdfcvpWMm9taJWI1mhiq6PuwIqeVJMOCaSHuN7iclKE4l2Eth7COofO/QMgDEEaLgFYREbQxhGYaJWBqaq+pWJQdDCuKxq8gelERG7CREkbWHS5EmdvNDW0WcT1uoONQrc4Rwx53vwwGqA62CNgq4mbEKLuulEC3ZitDikkCY1LGUfpTPDDdnkP5HLEq3IJbBdwmYjt2MDSVEhlK1SGvMOqLqBTQwbBmLkWTXlt+dDL4qe40IrcFsAu7BXSLuB17ppV03DbJMEPAsiXTtvarNmVkQ3NPIUcsPBiCD70i+tBPYZQMI0PBWt5c9Cy7vEWMG75DxJ089JUZRRuyhzlpn4i7MEDHaDkJy0PQMD2MntkA7sY9AgZF3Iv7qFauXr4M5SkKJ0NH0byYglbExZ7CVkcRv59hdTGjFC9b4fHmAdbNKhzAAyIkJNymRN8oc2ea8IOAVRqSYylJHoiUiCFQxCuVUUfKWAWh90CEB6twCGkBGREj0CjqswOK50wH5ElgpLOuoDXyzDR4hWt+UCbXTXbnFbnc443LFuFgjIrBcKhYthQBVQTmTJIfh6l6XLVteW3Lj4coSi45QFgeEfEoHqPOJiWTvYpkOSbvN3uKJOG1UXgHaMcTIp7EUwyiau114x9XNZocW4uZKWFIhAf9eIYw55zzxlBFx+7ODiqwGl6HtqTZA7xJULPo7zoY7+6jL+UdelLhR6JqSp8zklDMfVKCzz/B089wssRJWBTlbJO2JJ9K7N5UuDWUZ3KakslDH+g8zCcs8VsCXmNYNr15maZj2EpyionyPCONJJJSU/5hNG1m2FR8hOQld6xw0lM/m1SWg9q0iSFW4igqli0zFVL36r1mhaWZ2MAw+j/eTkqFEYjrjikrXSo/xdqp8bGeMxPIdl23qUFLRq9iD+tJq64SHwRwAh8K+EjExzhJLfmKXlUb09NKtMf1jCSklMRbEM2J6pH83Z/5NecJ5QzslrRkRrGaenQ97RhzezFNcN+4oVzbx5zJuWXDM792SJlMXKV0DOJThnWldcgBit/nvBl9IeIdvBvElwWic5wViX7NRb8R8RbeDuLbWYYFZ/yeM54R8QbeDOKHWQb6QBDnGNYW0zGTREqzXOkFEa/jaBBHqZF204gxOzKSZSlU9T/R1aSkUxXwy7QGUYyVJmKOGRvJaBnd5cvoGv0sEnThPeLuRtGI5/L2OyHQk/6xEOV5oiylN6N3RcsFsLO0YHiBnpUuUUQVXsRLJMBZj9DFppzefa0tWQitWdRE2iYwD7iEhjLQfjFtl13ZrqTtGiCLZtqsP4EaTsti0zHUtnHKRdx4HtvOurC4zUayCgQJ3Dw0YD6a6LmRhmwvFuJlF1PZX2gP4BValxO+VxHgo8pzZJhoPv7PrCW0M4uu46jwnW6dQA/gEvZmEc9i/2840Bv5HfWRczgYkrNQjkEoP4Vy3+kpGLWumkb6m7YYK7HENV0NX/XfCAs4sJ0FA/xoZ4TvHNQzBeFbTKyUWh7rWtLLT6iWWPXQaOslWD7sLwx5A8lQ3noyqykYHE11S+jB0HhrJIuHCwXmkwDViCewhQT4GdVHWi7i8eMU89DTofFImyeY8zDg4gjRr971zgfGL63vuQzHcJzeLaTlfaJ9gs9wylt95a1O4zucdVc/4jwu0nlzlQwT+BmXsehfUEsDBBQAAAgIAAAAQQAd9h/1pwcAAMQRAAAqAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0RlY2xhcmVkLmNsYXNztVcJVxvXFf4eCEYeBoOV2A5OHVMHO0iAZdw2di3iBoOpcbBwI4xr0rodpAHGSDPqzAjsbumWdG+Trkn33d3SmtSAjdt039Kk+/5Tek6bfm80gCQE5vSccpA07717v7vf++bZ/yw9A+Aw/qmiBrUKQhrqUC/QfFGf0eNZ3ZqMD49fNNKeQH2PaZneMYHa9uiogrDANp+o4JnZ+EndnTqt51UoqN2CBmgKGjVsRZNAW8aYiafzk4YVzzv2jOmathU3LTdP1Hi/kc7qjpER2OLYnu7xzBVoGlpFJmpCwTaB/dVwnIIVH3FMI3NGd91Z28m4Edpzm4bbsZ2Yk4bX6w7Z1qTA3e3REtSJgpWWwuLyMFXI57Om4SRUNGOn9MAdVLv9luTRUWnqLg134kUUll9WQaB9aHPK0rK71vgxZXgqdhf9+GINe3E3wTPmxIThGJZX7h3SJhqwD/sV3KOhHVGBxrJTgRp7giLKrJdcEr1DQ6dE12Z1t39ZgIIDtwjagGllTGvSVdFV1LJbwyG8RCA8EZwwWlU9UInge/xlGu7FYYG6cWPStARC7WPRURUvx1EFCWlUj0BkVfnhvIyEnqWXgxCVpGmi1MxlykQEAsc0vAL3C+zM6dNGn22lde+c6U3xyfV0y6PKR0rhUp5DBRNrd6Jrt2QAjmvoQz+LQ88wmbdX02wsjAFWViZI+a6c6bpkD+Nk6W4x0G4Yp1hyF866hnM0jCEBqEhiWMEZDa+SdjRXqsEwOkY+q6eNAdNxPRmclFRqROCBTVm2KeuZ8l0Y1XBOlvYWlsWUkZ42MhG2j/PSw2MMfRVpVb32GrxWwQUNr8Pry9KWJS/QkC94gxO9466f80eqOHTd4JduSTeMa0iDUQlN6CbTJraxN0amHHtWH88aNDaCWkxomMQU01Nn2V8W2FO9kQwED75dFzVMg6Ka0naOdhirhvSta8g6cFVsUmDdokIfDHqpihzyGt4Ah9ZbxiUq0Npe0QgqG4PMZk9DATMsaNMzHN2zyb6jzOzBYJ/Ul3BZwRs1vAlvLqvTwRVWZUp3k75wjo4xyfFWqdPDAre3VzFPKvB2De+Q5RRO25an0yxpybtka35ENohBmYfvxnsUvFfD+/B+gd2rgsmSLjiylcVHzJxxllOL6ZTsTQ6nTvQNJ/tTjOHQhuTMmg/iQwo+rOExPF5ea5ddz8hRMUu3bEnvG3VKpTYf1fAxfJxV4dkpg6hyEITaT0VPKfgkRa43Ec4wAekqVnuq9/SZoRMCYpDlsNyYRvVswajlUFOJnDInLd0rOJQ6WD4je6rk9GYyJHEswdlYngJVsCRVqM/OGHL8mJaRLOTGDWdElgkPaIAtkKw+9db0/OiGZMs3goSsOHdaXg2iHAib5dnqlQ3YyrxdGQkC91c96Nns5JYeqcvL2FW0+5VOycQPmrnA0U114LHqMI0pT09PM8iBv5WCNW3Zs2wC92xuZBGjXvY+6cx6V8/lJcqhdXnXbQ0CY7dkqpo80U0lWFNWz41n9Laihm3d1d22cSqs5DXHYQBnGbNtBwXUlF1w5HCUxjcup8wBic8KP27bnus5ev604U3ZGbepHksqbuL7Cn6g4Rn8UGDvqiqmNWNPG/EhXwA59Ak9zVbH6dCQK109V6p/wFQUcFK3MlnDbRuy7elCfuPZW8Y4cjlv/G+HRZEb80bXnvbp2WyKcyDRjMfplZ+ovPD9VMO8v/q5il/glwp+JWf/rzmV1rAXzSleuAaW/fLE/98vAflDG98SKm0M4zds6KJVhPE8g7l8K2sVbjN+V3G1Wf/SQcf8Qbrpjxq+h2vNuMZkHLQsw+nLsn8YroK/CuzblAcU/F3gro1JWdRFYnRTaA0vu59APXbhCTzJ509xdtTg04jI1zGuP+OvP8s1X1v8Z75hrOx/jp/OijXv9nxu4B7fDfn9ea5MhPgE3BdbhIjdhHJ+EVvmofKx+fwSwbGIHfNo4Xo3j/bMozV2HW3ziHGnizvxeRycI4DAF/i9i8BAI0G3UckI9vAFLobtNGgHKb6ILwVij/FCViPpYx3kj8WuobUIuSLk6gpmhGgSuY6GNtLUO/hSJfBlfCXA2k8kiaUSpeXOBby0hFf1T/Yi7Lviq/ga15KnlStpdljyXMeRVY56f789cNsVrr6ObwSSWvw9Us5VkHfy+5v4VkBW4G4df+PSrI7OJdwH3EBvDc5x4+DuJxGOnLiCusgrOzojg5EHFnC6JbSAB+d8dAm6FfKicJA+7MYBhu3bvsY1FxR0vSCjp6BBQZL/gh/UcFv+CjyF7wQqdBNBYmyXEq/hbMcSXk01b+ChWpybq3DPvQzSYe58F5mAvSNgb5LsAe8C9ErGBDXt4c5VzAV+fYxsMgOkpSoZDWm5WYsfIUcAO0kN5BQNtYRuYFYwr+Py6S2CBMmjdWSKdbTUBQ57Ww3Pta6WuqLvrrzwfNfVFRcVk6KXihzHTr4dnUW/76Ym1P4bexTsU3Dp0L9IXIzj082qLOHAvL3UUoZNvYnc+WZ1Ee+sjP9x0rMzltDLP/VpPHodH1jAR56qoL+NFAu+pEVc9zlCtEDa/WN+fkaaZ/3v5/zd3+L3+BP+7PtR4C/4G/6Blv8CUEsDBBQAAAgIAAAAQQCV6BTIxgIAALAFAAAyAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0ZpbmRpbmdzJEZpbmRpbmcuY2xhc3OtVFtPE0EU/qaUblu3XMpNRKFo1bZcFrxwKyJSIWgKmpRggr4M7QSWtrPN7rSRf6K/wFdMrCY8+AP8Ucaz23ITQhrjw8w5++033zlz9pz99fv4J4BZvAzDhzYNfh3tCDB0HfAaN0pc7hlvdg9EXjEEFk1pqiWGtkRyO4QgQhrCOm5AZxgviJqRr+wJaVRsq2Y6piUNUzoVOmmsmbJgyj0n3nQY/EXyGKLZsyg5ZdOrtKvboaPTFfWrw4pwgW4dUQ+QvOwBvTr6GgzxUbnAgI6bGGQIm86G4E7VFiTPdqJ0tyEdt3GHYaDMiyJjyTxX70y1T56juFQOw+vE5TxaQZKXoTDlMqIjhlGGoLIaKENv4gpuFAz33OTiDB/+MYWWkvLqxMsM2f8WZSe5TaoZqyAYOrOmFJvV8q6wt/huiZCgWRBSmeqQIZJTPF/c4BXvlYbxC611Up9wzqraebFmuqcjJ/0y6RJJbVM4at1ylIZphngrnUZBVixLOcrmlQ2h9q2C0xnAkzCeYkbDrFv0OZI6S8SUNasomvk0mmSN55Vl0xU+na9ak9gQXeeyUBJOPGtZxWrl+sJdOLhFjX0F/X3276m78DmbEhleKuVMJdJBLNBUsoUYi7EgFhlCDZ82Bv2VlMLOlLjjCKqH1iyNhmWG+y3dR8MKw/D1VIrfIGOaOt9H4xZAt/tLIK/bnWLPRpu2z7MU37NRd2TJttFqxwPCH5L3llQCZGOpH2CpsTq01HgdkdREHV2pQX8dPam+9jr6v3pKCdqHodE+Az/9xkKYQwfm0YMF0k5jBIvESmK0qb5K0Zin/g39nzFARqMVodV1jFvAF3r+juEj4vg89YDHX0aKdg2+oYyGMYJip5KTFNil9J/XotVzjLvA0WmaDaFVYk944pMwPDuFR2Q7yHtMjHlvT+OZVyAfFXUKS3SV53iBDAb/AFBLAwQUAAAICAAAAEEA2b8w9JwGAAA+DgAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncy5jbGFzc61W+Xcb1RX+niV7bHnsyEkIMSEraWrJTuS0JFDkUhITEyVeksi1iaGYZ+nZnliaETMjG9MFytrSlX3rQssSti4pcRKHtocfOZz+B/1Lek4P4XsjJZZsYRIOv7xz7527fu/eO+/Tzy7+G8At+FcEdQgZCJuoR4NA9JSclYmctKcSQxOnVMYXaOixbMu/XSDUERtpQiOaDERMNMMU2JlVs4lMYUrZiYLrzFqe5dgJy/YKtEz0WXbWsqc8uph03LykL5Ey0CqwLohS9K1c4oDryvl+y/MjaEFIu28zsRbrBOonnaKdZUr9S9paMWngOoG2JeGwq9SALESwvuRgo4l23CBgOHnL9xVdrKlwQc2k1rrRxGat1VS0M9MqM6OyBrau8JtWTGxLye8OEzdhp65GWrnlbqnIxHYJ7KoFiVu06c5S2WPS8+YcN+tphx0mYhrFNYWyNK0yjp31DHRWJXJYetNBgfFSIntMJHTqDRki5FN9r0DX1dzEzjIRQTe+rW/8ZoH+jv6lO0/7Lj8nv5pkLDYSYXb7TfbVrQLhGaUKAns7+q8ltWRspBm3gVj2mPgu2HYtVSALNBIjX9Je4LrK3Ev9moyNRXAHDhg4aKIXdwpsXAqfcfJ5R9+EU5zIKQIos7NWhkSs0tHwtOvMSSokYyuLbEYf7jJw2EQKR6qS4w1xRgpFpnhrjbxqZLpSpFPvNzGAQYGI5Z0oss+GtMeNX5DgmAbrmInjGqmQzGabkcawge+bGMGoQGv17PBWPOshFcxySqueNDGGezgrXnGipLC+I5WKLR85rfoDE/dhnPhbvnKl77gCGzoqNVNlObUlJgxkTGTBWGtXqjDgtPQG1YN+kMqYtpgyMQ2LGdqBeH1HTXxmkDOQN2Frz9Hl10O/lncoX/Dnm9jiBRMPgLHCvpJ55rHyNrWWb6IYaM2wAyOYw4MG5k08hB9eHsLAImX7akrpzGdlrqiGJnX5qcocyxrJtdysPzbxEzzMJSYLhdy8wPYqpCa5c3w9BQetvjIZNNZPTTyKx2iVV+4U6xu9qj76Esc1YZzDEyae1B3SaNn+iK5I3/ExYjowlB4eH+obHxo8NH40NcgJaul1bM+XZb0Qy/tEH0Ija+WZp+AkNKWtKVv6RZf8Hcv6p+faVsDtSYH91Su7Z9UFdBl5bbjvWgzLEm13U/Uyr2GntRo95fuln9r+FUXW5Ks9aB8NU9w/BXpYV6MEAtsapY6rCtJit4kxotzrZJX+3Vi2GizmJ5Q7LIP9dfRr292xEYbR/zWB+OpOK5YPbVrSvszMEOdyRk3Sp8VE0VfBeNQO1Mw9NaCkx17hXzSSdopuRvVZ2r7lcjPs0ZZUHVSeP6B0zQQsetBxfM93ZWFA+dNO1lvTgHcieBfvGXjfxAf4i8COpZCWPevMqES/zE9kJS3kpMxw+XAcm/OV3H8qKy4blQIclnY2p7yd/Y4zUyysjmSV4fB8QX21j6WQq9vGVn7tlblcmps5GcURovJ3PeJnTPwDH3LDekWuv3q92FNRLAgkO2p0Xg1Rre0mYKZsW7m9OT5aFC/FKF+ZgUWBb1wVkAY+EtiyuipnoKSMvXxU1HHfmLgBP+Mp8HNydXgabfoVeoX/Balf4lek2/QLktyvA/lvyPNBeIX/LfnNFfwz5Pmwu8I/S+q5CvvnSb2AFwO/sYp4L5F6Ga+QXqvfYxX+G0jXB+erlPwIIVLA4fh5iHh4AUb8I7ScPI81C4iSXE9ywwKuXyI3kdxCctsCtsfbWqML+CYlcUq6FrD7jN69eI3nDiLDfYEwM2jCBj6AN2IrM4njRuzj1x7souZx/K6cyR7q1+t86a37ZGfX7vZw6Dy+dQ77lnxGAqyPsNajlPwefyjb3scq9Nbvjp/F9s5FfKeOpYfPkNvU2XUB31vEoRBGSR19Fa1lnaE6jJ4JMHktQCnMc4j5HiP+x4nZCfyRkjDqWrcxyuv4UznW64yk8zxIP9FN+ljECYFF3B3ica/A4O5F3C+YwA4S/BN/jO7bwu3hrnM49QoMcRphAuWcvvTfpeilukZwAKNB1B6E/492A/IStqHeQKMwMEPW4JOAZPcl6iwT1/Eg978gtz+vhmq4Nqr3ENV7SfF9XLad1dUHvXEWuzvPwgtfwOxFtgzrfCTMuubO4fE2fPImNlPj+pUao6cDtKNE+6kaaI+zC+5nrRJ3YeIy2j0Rnm8Emm/irUAmWN7bwYwJnCb6f8XfcBbnAj91/NaI85yhC7iIf6L9c1BLAwQUAAAICAAAAEEAESRApX0CAAAfBAAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Sb3RhdGlvbi5jbGFzc21TXW8SURA9F5ZugaV8tKWlVVtrbZevbtVqtWD70MRIAphIg1/xYQsr3EoXsizE+HN86asmNogmxjcTf4I/xUTr3MWK0mazu7Nzz5wzcxi+/fr4GcAmdnxwwS1DUuDBGEPoQO/qWkM3a9qD/QOjYjOMZbnJ7W0Gtxovj2OcAV744JehKAhggmG5anS1SqtmmFrLanZ5mzdNjZvtFtVrD5u2blOCQWrobeKL5IcaJdviZi0j+EIKwogQqs1fGwwsJ2OKIexgOzZvaHuWYZQM24dJREW3MwwxNT883202GiRIUpl4WaDcfsxhXsYFwXyRITDEEo8zT86PBQFZZIgOT4t6l9f0/cZAbglXZCwruIoVholh7wXdrhPJIafRPGouNyBTFcSRINfqvFY3LIYVNT/qaSZ+NiUj9Z/7A2cE45oCDeuk8YJbwr8p9ZxyMep1BTewQS3p1SrD9Hm6T8lfNRcv02u3WSWbg3luGsXO4b5h7YmJ6cA0XpHK4r/Wkg+nPf/9Jj9Ltl55WdBbfyq9JV4zdbtjUXx/pDx79kffHqU8F8PgKzU7VsW4x4VG4HSd1gQW6xD7C7ojYnuciFbSeYN25CYYblG0Qd8iE0r0wBIR+RjexPwxgu8ox+hvAKqV6KnQ00dXAEGH5TbuUJ1g+A438QHPP2HySbKH6YIIepgtpvuIMSTeI5jq4xLDB1x+g80UJbx9rLrwBcktKRGTvjqANBOJI3hiEjWRHqCuufDo6KSffus0LtpZwrjTlJf2OIwprGKa2oiigBk8xiyeIYYtQuxC+omwjAUZcyeE8MjwUThIyEiCUeKEZjxz4HISyR8IIePIZgl114m2fwNQSwMEFAAACAgAAABBAE2A2xV/BgAAIxAAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvU2NvcGVzLmNsYXNznVcJVxNXFP5eWEbCIBFRcAOXIAlQ414VilaUSstiDdo2dhuSCQ4MM+PMBEv3fd/tot13u9hWW8SGttZudjn9ST09vW8yQBJCQA+HWd68+93vfve++17+/m/8AoCr8ZcXHhQIKBRRhGIG34A0LIVUSesP9fQNyFGbobhF0RS7laEgEDxUgnkoEeAVUQqRYXVMHg5FjX5ZCxmmPqxYiq6FFM0yyDIUjuqGbDGUWJpkWEd0m559nY6DhK2ooU7Fsps54HwR5fAxCIrVrpgW+WSRUlRgoYBKEYuwmGF+phmR6ZfpuijQEezMptwsoHoGapYt2XIo7PLxogpLRSzDcoYi/ZgmmwxrA2l4YdtUtP7m4PQhL2pQK2CliFVYnSFbaoITzN4hwx5xdHPC8Yuow1oS1LJNWRpiWBYIpsmRGuX2dGuuoPQERATRwFBoyzzkjTNTcwDiCS1q8yj3m3JMiVKkzaVowlUC1okIYT1D1QzeGOZJ2kiXZEePMKwK5McMRipAZERswmbSTTIMlYKsDeSk0u4+OEy2ilRx20iauCrZXZLBsC2nr0mjfPJ4sIPL08wQSgch2NlEqUABruH0qaa78xOYo+AZUe4ScS2PsmBIMipQiDZOcw/DytwKZSarXcR12Ec1EldUm9fj9tmyMaNEHO56ETegk5ZgXNFi7tpanMGjx+CAkkoV3Y0eAftF3IgDDBXTpxAr3dyrWnLWKnFXXY6FWEILrFfEQRyiQnHWHpVXZ56Faad0uBm3CIjwFBGTZXkEF3ArQ1lG9ktxGLfzrnGgBHdCEtAnIooYQ83Mfg9aXOoygzIcVQxJbTd1WhPBPEy5hb8jJmu2Yo80c09xEf2g5VN8NKHbErW68qyq5MQGRAyCCykfTUiqxRtYDiEjJdCgCzBEHOWQtbMoRuImiI/FPVgibCTIw7CkJnj3rc5Id5uuqvJErR6DX8BdDJW5vnMOd4u4B/dSd7Bk26bqJzh/vvS5s0iP+/GAgAdFPISH87fiSWBqcrwRVeTutQNUw2GlX5PshEnxbs3aRlrysXK7fXMr9YrKQPYGFAlScRa26TGZp0zR5O7EUJ9s9kp9Ko3syJ4/R08OqlfSrGOUl3bdzMr0RDOJUNVRCqODVCCuxzLJlHvi+6lDxnWTCzKtu0Wy+iYNtkzHThvZoycImlhx00LeChjarrDxpRcqw/GW3h3Tx1vzYudV0GkAs8bW20vBtOYiSV9IQlUa6otJfh6pfxND/+XGOpcc59Rjses5I4f+jVN792QWZ+ktTqpyo21g2Bm4DIY5tgaGhRPQkxXqXz+12Vy2FkTWG9YTZlRuV3gRl6bOfus4Gp2Odut0+LNNyeiS7SN6zCovxrtevIf3BXwg4kN8RD1iyrGiDeuDcqjTYUgWUlyK2rpJh4zSofS3f9LZukYpB/skLabKlr9T1wcTRq4Ez2DYO2LIV/Yx5TK/bXD61zZJVcMK1bwPKqlyykvH4U9FnMQbPnzOUD+3REd8OEDWX3Lrr0S8jhM+nKCBs3zgGxGv4jUfRhnW5INzy47MxrjZeRHH8YoPSafbXNmCIKzvvfgBPwq4IOInvvMtSDtXOJOo9QuarnUnVPoqdmh0Cm9TJcuSLQG/kAJz3INpk5p4FPA7Q92cSkPAH3QwyD+V9tLUZGwgWTx0LvfQYZ5+/tAp+FHn7TH4+A8Yep5HY0V4nMaeoLdN/LcV3csbzoM1NJ6D0LD8HMrO0hDDk3Tlx0OQYSEWoITe5mOhC/kUXZ/GMzSPA0ku0JaGUQgFSSzw4CKqGsewpKtpDCtOwksfyk6hin9PYg1D0zjqgSQaPTjtAHJ3Xod9FTmqxrOp93+xUkBNmNHbc3je5d1Gdz6zdhJunGIntC0eNI5jexpwehwriH8NlqCWrivcOF6g64t4yQU+SFHwOIKTwI1EtIXj7fSQk938aa+HLh30G3AMXWcmXSxFMV39JFYdPa8lJ/X0FKA/v+vqZZ+XV6wrWZMrWWVD0yjCSdzEJTvcmMRtHkyhFoNHXkeWtERcy2vc6Jc2juKOSwRAdzkJxUOrUig8hcKCKUVT9rWOmkXwVO9iBEXLz4VqoDufUEHxhkcxlAQdBJIYZtMo1JAdLXrXrt6lUN7o2I2M4r6GMTxyOsuomiJ80+HyFt6m+2bi8A6NfYxP8Jnz9AUl6Wt37Ay+dcfO4Tt3bJz+LzoJ9OBnOsT+Sun7DZfwJ5b8D1BLAwQUAAAICAAAAEEAsUr2P38NAADPIQAALwAAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Ub3BpY1NldHRpbmdzLmNsYXNztVkJWFTXFf4PM8wbxqfgIOoYd0kclmHcF0ADIiiCoIIY0IQ8Zh4wMpvzZlBMzB6z76s2bZo0jU2btolGBE2TtGmbJjHplq7pvjfd23RLje25b0ZghgEGvzTme/Puffcs95z/LPfy2tmTLwBYSYcsSINBglFGOkyErN1Kt+L0Kv4OZ33bbtUVJphKPX5PeC3BYM9rkmAm5LrVbqcr2KH6ncFQoNujeQJ+p8evBXm9c1sgrIR5QoKFkDfaysZA0ONqUMNhj79Ds0CCLJSYSDDaq/OaMpCBTBlZmEwwh2JMCRfVpiK8REI2YbK+mUjY43U2hlR1sxK0wAqD4DxVxjRMJ6R3+QN7mW1m7eBaXsf0M+LoNypaJ6tqgS1KP0vGbMxhzbSILlmLZ8FLS8SyeTLmCzEmLRwIqZqEXMKiQKjDqQQVV6fq7FLauxSny+tR/WHNqbh9Hr+z1qOFddNo9UGxFzbNAhjEY6EMO/IIspeXVPvDasiveAnL7S15teNlWjIBBSiU4JBRBCf7dAwG5eJJsHgHGBFU+/jFjkPTbaoW8YZLLFiMJRKWyliG5QTnOOnZx37Fp7K6C+3JhAd8PgZQjRhURcKRkMoCV2KVhNUyilFCWJACDQdHh8qiprCIxAhiLK3hL4PgqAh4vTzP5hBwuliAvoxgs9cmW1KS12TlSF0nowLrGUiKy6UGWVKTPQFuo8ZFlcfvFlFWkjeEqj3i10U413kq2DURnxpiVFRhg4SNMqqxiTAxLioIUnsgVMmWIMy3j8FJ6E2olbEZdRzSYVVjrdfbR1WzwRUIqiMouSWkuj0uJayyjluwVcI2GQ1ojNOxQfjAHFJ9gW61up0wL6mSg5zyWsR+m2TswCVs2y61R+cw2Z6XYFwhskXGTuwiZITUsOLxl3u9ozitReSzy2S04nLevF/dx2znJrosmZQ2GS64eRceDm+FswZhapw61bF5Xt2ODgmdMjzYTbAOX8L+6lS0Ol04J+8WQeEVOjEk/XG5viEcYnhYOGMFZewBU1o6A1631sDplMGdY69NXKvbbgvCMiLoZnVdAb+wipawOBYC0cX7ZPSIxQbF7ZZwBWH2IBhCqqJpng6/j0OZLelv93RoGTiAqyRcLeMaXEtYMlIguvTlMSqO+kAk5FJzG3uCrHp6Y/2W6grCshFDf2RqzgT7cb2IzxsIl46Z7PQUWXI+cvKahKSDMm7CzQwXtoVbpKsRsJVQqoRlb5Vxmyjf6S6vqoSsXNPvEAnjTsKDo0dcXA1OMYecdwgPyQ6iON4t4x69htZXtdaUV9WUi2C8T8b9AiMTzgGqRu0RVftB4YaHGOb2hO2LPGPAIbHdw4Tm0bc7uIfheB5DY6HEBjM+zEG1y33F4sLVByzw4VEZHxXhIvmUMHuca/Xj+JiEJ2R8HE8SJg2KqQ34Ozh5BJWQpkbfk0bVJmGZT8h4Sm8btjeUr6utFEw/JeNpfJoFdSveiFrPyS3bvmlosRE89fT9WRnP4FnuErgi1YfWq+2KXgVXJQnLJIE6fEpIPybjORxn9b0spUlooGeUTWac4ChmazHs/EX8cKuhIjWG1CLVr7R5VWGmfhknhVdN6p6I4tXMeF6UhFBENeMFzuBhgUKHFoWhGS8xkPUpK4z4goyX8UXCNJ/SpbI3OHHv8IQ7hV/Cil80XquS2HFE/w6dsuDLeEXCV0RaenWMtvYccgg1KYlLSSVup18f1mbqbeprouN7E1+V8DUZX8c3CBeOkX2ieYUBwnMhj+h3psfVjSEZZAJK0SbhW4T8lJhWMkcOwrfwHRnfxfdEO6snL0JJ0pZqJBa50fcGnZhTwNv4gYQfyvgRfkxYeZ58uLVa31xXvrm6olVP9a0V9XVV1RsIq89bM7HVn8r4GX4uajc3j4mN3QB+fPiljF+JdSaP3o8L0t/I+K2YStdDVSz6nQje3/PhJVlpHM5XRPEfZfxJRLEhGAmL8V9k/BV/YzmcX3tE+M8dlggTxhmM7r/L+Af+yaq0ByJ+rilZQ9aIRplF/RvvSfiPjDN4/1y+GvjM29c8+6OxXm3Gf3mBHumRYFEw4PW4GBT7iWRKIwMv9eoUm8ask1Fbj5GCRT9kpnTesJvzSVg1k8SJQhP9iEPdF/SERK59kzK4SSc+aJYly6XjAECJFenE58+XaWKCm0ZOH1auuJkyZRGfUNOVYNDbQ5hjT1pHqmIvJRbKpikS5cg0laZxFz12KWXDtnuE7yqSNrMDnEdXeSCXZ5BNphl0Aau8O+LuUHWHjZCrBqCU4tmiKYNm0WyJ5sg0V5SvOcnIdBc6Y42lSU/zmrDKfJkW6I2n4tf2qiGtKhAy04UDPvd5uD3k4kALCTATn4Ktra2uWHFuDbS3c/XQzFTAdbG1NRxiJopul1adnHskcshURHzSTQu0izPzOKrhEEAu5nTtU/YV8YFSUzrUorYePtikQ//PyHrxAVXm8wGDTBRA37lP71xuptWEzMFPQwizAI5wWiP0W0s4kJJqH9RMYtbgENfTaENreWNrfV1FJYGq2Qvn6q1e/A0Avcve21JfW13RzK4YjiDuFRq4nVeip+MF8YYsHb5+LVMsjdclyarEfkdQLR8P1RBpl6RIN07GgrWxIuBWxY2Qx6/WRXxtaqhRdEKDrco4eeY1JR5Ko65qSZz7IDchxQKcoKV69EnhYJBqKmHIcY5wdbHOMdtZKveJqw9xiyQRn/uzB/Ue+EIIjpnNUjRB6opO8iq+NreSq+fT3GWE1vM+hKTWNXIdj4mMscxdSjiYqtBUnDRcjdRqejLdlvDJPbluQ0pBkjyUyIdT7+qUro+S3VUMZ7eIsOv87tBSdZK5lG0UvTq3RDvLKo8AsjXu0F0kaFm9dYFAWOPCFdyshjsDbi3TRKqF2qlDok6ZPLSbu4VBMR5/d6BLddbqe2IKpZ3LXSDEHcgE39DR6aHhECOKCtio+N1eVcutDQS6IsHRNxVHqN9YnNfHqMjRafOGf61QvN4GD2Mki7yD1yJjlLUmtp9ftDsBmS6j1izak0A6iuuy0M3UYUEdkWkXXZqFUKZE+8REj0yXUHMWXUEoTcYu1ThhAQcEv6tkaqIdPLrGQtfSdRJdL5rQG/g0OswOURHRI3DVOQc//P93cGz5ztHPLonOMtNBPjfQGjLTzQzv+HPDGu6abx37PBSbYuvcLmx1h0wttDOLdnKTVe33q6EKr6JpKpeDewiOcd27cY2O3g/KQ09+Ej3AB+2U7CnRQ4TZoy/lDim6GIuRgTRu9cyYQRdTGYjKeZRG63hcQevPjXEWM8SdGI8r9e9VPH4K0wfGG2AVf1AaGG/kcRYm87tV/D1rYL6ax7Pj+EwAiQs0ft/EMy3crAp9ivJPgPJPQWqeTO+ewITjmMQja/MJTDmOHH618esFxzEzv+A45j7LFEQ1/JwBEz/nMZeZLGkW/5sDO2vmwIKYxFqWN402x+TN4hH37UjPfw45zwywMemTC2MkdTxbT1uiJLSI1TXz/GmhRMEpLGBNLjT24qJ+5KehF4t6seIllJ7A2mIjc51rMzpOgq3Yj8o02IyFJ1EjBvVp2CGE9mM78XQ/mqMTk2zM69LidDHF6bfYZDP1g/FwCEvFWxfhJfiKpXyb1IvAYUxmkpk2qR9aGi+ZaEsX73uZ1ZH/vnoK+5sLjuLKE7jOlt6LG4tNYnE/bmGBpnwHa3J7TK1n9X2KnS+BzM8C5KCQ3cZmQxGWMUzW8ZcGLMVlPHoMy3EMK/A8VuJ1bKStuuGNZ8Wt/xb9//Yz4k94vveQ8R7z3aafQYga2LV7EOI3YfoKHglXzzmKuwp0/Q8jSxiMB/eKzUjGIzAanh5QLeqUGl2cCQaboYzrlzgyxnzphIH/AdkCKAUn8EBh/kk8DHbJhwYBYtFl1jM4tse8uz3LIjJdTKubmLU4/TQ4rI/04iOHMN/Rh8eO4khhRh8+2Y/PGNj+j/fi6P2PxBRcYcwxHkZOobW3F32HMNNhPaW/ZOdbP2d9saCQvf95ocSXBo0srg+BrWzmbWzYBn426ruywGgvozN8RM3MShPpPKoULWOlBOTeOIXXGG2nBTp68UY/vhkHkOUDAHmrWBL4+PZRfP9JXCBA0Yuf9OIX4vfXfXinH38wCIi8IhDosKX34c/RqYLn8G4//kVYwQBhgB1Ckc1oPdvHXS0ZYyCbWZBNJuuLDvGhl8zM8SRN0HdYeJImAY5esr4CC7Mt6KPpAxxzTE9wEDMAHVGADpqjGEyFVZyKVrNJihlZJajj360ohYI18GItDuJiTkAVeIR/H0Ul468Kp7FBN1sOTO8jR0IVA28VA+4MNlP2dHYrJ+WYW4fEOc1MjPNKXsrFNLZ0cQyXk/ILemne4RFguFiXnI40uYyYnCt5jLyUJ4V3p+UXxkCdyfbKdRRm00VxIIgi0YmpWKTzMoCm8kH9ciFA57QNkn4ML8omezbl91HhMdyVTYum0BKGYjYtm0Ir9JdVU6iYX/qo9BiODEI9irIpHNBT9Szs4F8DKboCbeTi3zJI5Oa5LvJRUH8LkUbdsbm9tD/2diV/vZq53qg/b9Jnb6Hb6E66Sw99Aw7Q3XRvmQ1v4y26r8xG99OD9DBs/wNQSwMEFAAACAgAAABBAChyN70XBQAAWQsAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNsUGxhbi5jbGFzc51WW1NTVxT+dm4bwuEqYPFWEMUAwQPeNdSqeK0RqKFqtLdNsgmHJOfEkwNqb/bef9AZ9K0zLS99aB2N2k47nelMO9OXTn9B/0bHYUrXPgQJwWpwJpOz9tp7fWutb619+ePfH34GsB+fB+GBl8OnwY8AQ8OUmBF6RpgpfWR8SiYchsCgYRrOYQZvqPsCRxXDenfRtGNk9KhhpmXytMhPxqQTBIe3GjXQOGo11KGeoT0pZ/RELiVNPWdbM0besEw9bZhJ/WgiM0qOCFckkwz10WVUwooonEYNTQokYMusNSOVqllDi1LxCcuWRsrkWM/QuGw6ZkvphtK6GMoGDRvd9VlhipRM1mAztnC8qKEdHQy1K5wyVBmOtIVj2Qytoe6SkM4U9ZEadGIbx3YNXdjB0LR6CTmbFPlhed1xObusLLo19KCXwWe66uYl7BKmIxx9DF2WndJFTiQmpZ4WE2mhJ6xsljgTiYyi7BhRZ5gplYauoR8DFHPCMh1hmHmGltBqWBXAZuxW9RgIEiN7NezDfiJVZDLWNTLqDUUrc0pQ1TiIDRyHGDqfVNgpa9o2BdnkchlDJpW7QQ0vQXVPWt5gGKzcV0kmMcdWqiDCOKLhKI4x+KXp2AS4i5h8OmJC5vNDxJBtZU4oG4I5jhMcJzWcwmmGnWszZ6jLSTtr5FXCYzdykmHgmTFkRleYUHO/grMcUQ3nMMzQtyZrSv5oNDpykUFfo1tF4KiGV3GeejQnHGpY2n97nhK+LfNU0oTUzxeF0UWrSBXGGFg7xwXaKcuVGpoUdkxenZZmQgYpyUsa4ris+l5kZXnfPy7rcbyu4Q28yVBt5dQmooAZws+mdWRpNYG8jUscgiFUqY3ym9CQdOObtPJ0aEwgxTGpwcAUQ/9aSWHQlqae3RirQIoVyqg0sk/piScaqtAtDTlcZagpVnYxhv5KYhhdtqAQ8ioEOqXCa7FTEVwK4hquc9zQ8A7eXXGbLNaaiJ6yDCLqROlBVdo0kSv/N/GEzqF+idEdIJxpmzI9uPIGGaz0pDlMOJ3ltqt8qVWnQmWXVPmwgjMxcrmbtoxvyEpKdekZphyezo5Le0yMZ0hTG3NEIn1O5Irj26Hnzur5DStOIxhz++CkoULVijf6TuWXrqYaeloAPjSolwAY3qORB+/TuKls3FI23lgy/gBe+vpxk+QPAXaHxlX0be25D9bzI3j8PqrvIbgsNiyL60hsJfGFe2jrfYhNDIf8bf6H2MowiwklhRh+QfhQINwWeIidHtxCfc9dBNVolwcX+35HYG7hz7bAA+y5ha1LU+7C5r67OKBmIq5iFk003VZUKOO5hS/D5U5FqdPeItascvJ332/oWAl5Cw0tvlnUu+5nwX1z8Hn38RY+S/neRcMcOH3WLQU7t3D7e5ezj+j/GPEIYtLnsl+PDWjEdqyjumzCMD0IJLbQWdOOr9CBr7EVv9Ir5S9swyNsZ03oYi3YgY9dnLoFHECAo4Zjs/s7yDgtxjzCHOFA1yPUPYJnHpy08+gkXYf3CJtHLRui5f8gWKzkJyTRy4MqS3UkyUMSqEQFvFzA0B2c+aaY4bePkwi4S3rcQPzwNB6hllPPiSLGF6RU3XFWYUTpb+RcU6wh8BNei3t7CbOAi7G4j6QrBbwVi/tJGo/FA+ECZAHpWJyTZBZgx+JVJE3HHmDmO4Jjru8ecgXo5KKfpAE0YzdRtgch7CXtPnoI7ccQMXOK5hg+dWP+7D9QSwMEFAAACAgAAABBAGgZs1ZpFgAAejoAACMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNscy5jbGFzc71bCXwU5dn/P5NkJ7sZSAiCrhdRIiSbhAACQqJACAECOShHIKjoZHeSLNnshtkNELTira3Wo7ZW8Kg9lNa2FikkJLG1x1dtrdW29r7sfdrrq22pFfmeZ2ZybSabpPXrzzD7zjvvc7zP/bwzPv9m32cAXKLc4YOCNBXpGjLgIeTs0vfopRE92lJa37TLCCYInkvD0XBiOSGtoLDBi0x4Vfg0ZEEjnBcy9pQGO1qMaGmHGdsTjodj0dK2cDRUWhGMxAkZeqg9HCXMqYmZLaV6hx5sNUrb9OY2vTQYCRvRRLzUWlFaIddywT5VQzZyCFkdZjgaDHfokfpmwoU1FmOdiXCktLkzGkwIoa1R3eyq7zBMPREzLeBcDdNxBvO81wwnDJOQV+PGodkZLd1mrbCgZmo4E2cxlGl0xMxEKqhN1goL6mwN5+BchooYoZbUtGqsFQx1PmapyNNwAS4kzHJbHk/oCaN0s1xZfJ1xw2QxZg/bfa3eYZHP13CRYPHs1aMJIyS452ooQCEhM24kEuFoC0Pmu/LkEHFWWejmqigmTBuis06PtzItH4qQ5kUp5qtYoGEhLiYUj1ZmrL2d8erBiCh+FRsAI14Tjlg6SKuoayTMczGBsaHKfczTYg1LcAnvJ2TEg2a4iSWypmByaAqHSa4yFokYluWUZ2EZylSUa7gUlxHOcFvEdMVCxLYIMwuGY6p25hnPCqxUUaFhFSoJuaOXENRWPV5n7EtYDrRDIKo0rMFaQnrUmj5jAPcwtytXUc1uM7G9+rAOGzTUoJZNhp3K7CIsZKSpoYNGPF4Z49WxSJXAsMjrsVHF2zRswmZW2OTACd5Bj03e0+YEP2kpz+WQs1VDA7ZJZOjoiDDQrBGCHXTtNc6AJdyIHSou13AFriRMGeEI7BnMU0dnwqhurmiK89YJlQWjhZmSgqvwrxpBij0lCzuha2hCkPWoh0KEGS6ECnd4YaBZRYuGVoQ5bo3vfkypXY/qLUaoJtYSjvI97RBqbJ+REQHZlmIWooip6BA57uagM15cZCtyY9Rt00x60eSUbnuZF53Yo2KvhId9hIJxrNbmzPKwwHjePLiWg9R+XKPiWiHydkLJOIAbDbM9HBdxb+nq4MBROh6lkQDsDCYOSFK8nnB9wWhbdpmZ8FYmyYpk3Rtxk4qbZe+3EJaMBW8a8VinGTQ4TdmDjXqC9RMdiMRLx6ScGpKlUYrbRBq3E3aPHYLHwTLJgDQQwhskML1Twx0SldJbY/GETLxLw124m6NObMiciscNesO0IEju1fBu3EeY2pFkLgvGxzTKYOpxIBeErRKO36fhARzk4N9hS4A9KwXGseRWLqgeFLk/RDAmL/fJSpxlnYVH8H4Vj2r4AD7I9cNE6jaCNpCh7bIvOOksPQ6Z1cPQ8x47IwkWzYfxmIrHNRzGR1hhk8bApdMePdJpML9zU+hmg9ys6Ux0mqLjJ/AxFR/X8AnJ37MnAMPZosVIqPgkUxkK1cFYNNhpmsxfadU+I9gpBlm1L2h0yMCHJ/GUhqP4FJcgDFypcxlIOHNESt3Sasb26k0Rg+P2cfbssVgxTDNmxjnZML1womt1OC5AoUFiWejBCRW9GvrQz44wxGNNOM4yUmJcfeeOSNLygKl+ekS5uMU0DM5oPjyNZ8RgP0vwF7gXX4UNudx0fF7DF/A/7NAJQ+isKHCtVAd7iXLXMmGjaYTCQc6m5ZIxn9XwHL7EQjON9tgergkIFxSkBiu0Uu3zGr4i9Zsajle1dyS6pPj8qoYX8ZKU97xdg/P9tBFCkDJcln1dwzfwMtM09vE6NmlOycNpskzKk+FUfGuU7KxS+5tIk3rnu2Jfu1V8n3B+ivqhwwj68D38UMOP8GMWZEtMbHm2uyCHYHjPKn7CbKaS90Y2MpHMz8Qufp68edmUMPpLDb/Cr9n92UrrzdVGs2751dIxS7BxShAfF0+/1fA70YUnHN9i6O0+vIo/qPijiORPY8hjqMUiLHPJ1YWuEtnFkTKqczTiQjRshJj4K/iLmO7/EtYmqzD5diIId0jmeg1/U/F3Df/AyRTcb3IaT2+73lXZyqwbSfXlwE64vnwFr2v4F95gc3XqxpEN4oBy3tRwWpSTxvUxQxFJ9foG2yylaZROGZbrSf8xewx7HU5YEKgaZQpZj+1ePrTh+VykUZZGGk3hANWutxmcTtixtoUTrTxio+MInFSBDirFpT9Ipywf5dA0lXI1mk5npBDZgJisIwbexfaJFWkuZpiaQrmXZtKZKp2lkZ/O5r2k1mF+fWeCQy8zpq6uqqnaUrWaC+JxjhMGYCxS52p0ntBRK9dV1K2tWp2LDMrKhceWzAVsoMRdvz5hnP+mVBpE4/kaXWQZWnPMNMIt0VyozAZeowKNCikgHWxMzinmTkj24g6vUrFGJTRP/DuaMKIhSS5J4VHyQybN12gBLST4rEaxIl4tzV2+e7e4JcZPBxu6XHhpkUaLaQkzGLdoVI+fXVKfE+VvMnZzqcAhipbSMpXKNCqnS1OY5zbnAMoTdOx0V/I2x9/IRHlKDs258NGiXGTRCo1WUgUzoQcl3RPqx5NDsircmFwVFtfubDfk/KORKjVaTVW2kVRxAcJNr2vSHQbG1kVraZ1K1Rqtpw0p2+Stcd4p82aldbu6ZZsZbV0S2Go1qpNIlBl0Yo+PNtLbVNqk0WbakqJpHFVA212Ar9mMtdv4kw4WBoPYpDCWy7YbuDWgDT7aTo0q7RDOLk9xpDaIxynpbcZW/Xu8DMNhsXKlRjtF/L6h9seH/XS1MKVPdsfubZFKQcL0IXOoME29SypIHzUhTZho1qiF2Gp8g40cZ4yc5HpT6tQyHzqpTZhja1j+7zA3rPtjy4hqFJNSwxuOb422RWN7o6IVSwRRIRVViX3mrCHbdJBtMpo743rER3tor0r7JJt2pSzV1selOx3vHGYwC2oS6+N0rcT6t49RCDSodIAwf7IdoQj8Bo1uFK2nR/V2w0fX0c1C6BaCOYkO01LuJA5BXG3QjgO3cWtPG0TBeia9k3uQgsv1kv1XFhZcXlGy48rCTLqTs3z+gqvyF3LJQXdpdDfdw+ZiGh0RPWhURCJJFefYCcilrqF3030qvUej99L9A6dtttXFgnqEXS19U339lsGIM+xRuXDzgEYH6RAhKxHb2sHGValLqzanYPRqF+I+eogeVukR1occbUwdWlAV7WwX9I9q9AEHfU1sr41eWqw0iXYf1ugxepw53BszQ5Iba0YicCd5HX1Eo4/SE1y1myOCXaojD3f1C7KH5fIJjZ6kT8o7m+FBav5EEI4MSdvpKY2OkjS+GzdVraneLuXT2G8OXLFkEvfDFMikHgJEiL0a9cmxrYfTpR6J52KKFFRT6dNSt35mwsd7b9GMi1IyibtlpTxPmP28Rl8gaYt3xeRgZeVw3rggNTdLzo8GR/ie9a6hyd3GvPQsPafSlzT6sgTZFEFKEi3T5UjJIsqWY6xMekGjr9KLrI0m+7yGI/M6N2mNn77LR50gcHtJX9Po6/QNKVBCIcuRxzwz2KHSN7nFGI4j2maE5C2VHDvQy+wTXJp9R6Pv0vekGImISUSTTgCSa5qB1EI/0OiH9CNmJJ4wuesknDOi0rRnZbv8wxE6B1uz6Cf0U5V+ptHP6RcjOBuxmPuvdnlRsdS1Jkp+CeFCzEe/ol+r9BuNfku/Y75GrXOkFJMXhR6OE9axzflu7A+uLBfmX9XoD/RHFlXQnhaHTQXj0q9n4RH6s0Z/IW6ZfSEjYiScA8DqsdQ4/kHfAJKBYz56jf6m0t/lmO8lQukk4XMxjU5qaKB/chxJZQmjVSLm9C/xRm6ALptI8e6qTPucaB29qdFpBexJidjAaXyq+Oh6TMriVhRNSVPSWdxBVs9/LO7KQSQD4lY8LG5FHV/SyaA+xav4VCVLUzR5LzXseMs2FmZzqsnBK2wadbFoXWckkotcOsnV12buLHX7rLRypOQunXSoKV9eTlgy7scCLogF8AW3AsjlO4VUJ2xydTWPkV8rjPddwnhfIIz3rUFhA8fyyljIkMOhcNSo62xvMswtkiYIP/mv7dNV0P+NvU9hBoNtbEPOln2DJ95xVTlroCWxa6WBJ4Qbko7CXNkvHN9Ik5BMzMsZtRhhx1vyicMkiLILmoa8kQiLoHJHnQY2qMr5hNkTOPJMqnzHFCDrZ2fyafpbLUbzLapTJiXIuck1+KWB5W5VGaF2lKAmTMYVX3ZEb28K6fn224r8Swir3XPWZIKpKCoJ8ZKh82KXqnbQaNiOHLhB08pfnPRqJDkFy70b3CKxluS9TFBaE3uv50b1YrfJhZzYnMmB9z35C1zm5nPA2Wy1Jmssp/JKnpwnW+Aec1UsluDqSu+oNRKtsVA826Ms8imLlSWqcommLFWWES4cEnA4uifWZpTWWBQYQm/WpRzr4m6rffjdC8O14gDZBNbp0VDEiOfXxGJtna5mMAZgco8/8Yc2ydSwhaOfVuqRyGZOAeU52M1SuZRbEOUyTSlV5uYoc3lipUxUaMo8nkAwW1VWy0SVppTgZA5O8op1PqVaWa8qG7i3U2q4KR5Fw96z/ZpizYDwHvj/F56z/PLUZ0DJgshU6jiXVVTWxPO4RTJCZXmUqWxk3fNdnkxbE5vYTa019psZe9UWq+CS+6GF7M/L2gyjI25N5SVa9QRfjDyxcDOUF4oZ8bxoLJEXb43tzdPj1rMEtwFzBTxH2T7GV0/V2V5FXqQql2vKFcqVcuwe3m9YH7xV5yhXuSUVni9kBTaJAoOaUmzdGXLXrCkFSmGO0poUTsd+kdjAoLsEtE1T8pWLchTuuhZPPvwzokwlxoHTCg1DwpCTQZZE2BIay2FeXmXMZIkl8sIJEbl9BpEXM/OGTjDnZSpcBKt5coAsgufqV6M8yotF+UJEbKqdwvEeTZnDpp1Bp3KULusl1n8c2FyLBKZ3jdC7VlMCSlGOcp31LuAtDaLZXnyHd1kdjRpmZUSPx+VttOq8hlKVm1K8Ohv5PoOhBkdpzIaq3Ea4aEL+qSrv4N439VLuku3FmI9MKABU5MrnzDzKlW9qQcpUHitKNt8XoNCaz+aef2A+h++n4wxr/kycZf2eg3P5dxr/y1Cm8Rr51jHM2FX+XRDoAQWKjkMNlBzHlIA//TimBfwZxzEj4Pcchz9QfAznHcds+Z1zHIGnGIiU6XydAy9fL0Y6FvFoMaZiCRO+BGdjKfKwjNkr422UO4wJS9/Ay0gT8nQcHvj4d0o/ihp7UFIbOIp53VjUi6WEupJeLCccRCkPVhM+i3Vl6cX+9G6s70ZdH7YAvdiexvM7/em9uFrBtsOnXwwcA/+FDiGj+EhRL3YNw/ORATxtZem8ZopAtSvWfUY/zEZ/Bh1F4ii6enBdmSfQj9LGo7jB7+nBrQM8lal+1cG2TUYOW5n+TOaqzNuPesbi93bjHXK5Uy739OA9Zd5if0Yf3jvEcT/WNQrQ/X5vDw4NcP/Y4dNbi49YghLRrrG0tYJtYCXruIL/W4W1fF2PSjSgCrt5xQ08cx+qGed6PIcN+Clq8A/UUgbqKBP1lIWNygzGsh7qKcxQ0ahixetYlPUGPDw6zaszVfnbaT9S0Wb9mTwGTuNKpA9/DLzOvM1kfOms/jMdpfrZipawyi2lIijf6/PvRSxjlVXwsIJufKgbH/0slh2pLe7Gkc/h2EGoJ9B9pPgZEC8VU33S2XQuowa28kwDZmA7ZqPR2oAGZYuKJ9/AVL6OYuFsvpyjnGuzkHY+iyyH7aq7H083FvXgM7XFgT58TsT/RRZ0cS++LCpMfyrQjRfqAszT18rS+/FNtsFviy3YA49jlWVqsWVIomZb+VQsI8eWvJYteQdtycf3s+X+O3L/vRP4wZKsfrzSWOL3ncBPe/ELx2RH3IrZduM3B5HNI7/Yze8PI51mZPXgz2Uaz82Qub8eRK5f9Xv92jH8sxen0tgKtWOEE6SUTZGRR0ZT/VO6yXuImWBT9E/pI3Yx+WFJOauzbdgZWQfhPUozDsNzlM4py/ZPteAK/R6/t59yGv0800fnMxj/zLKhPT2UN0R5tiXJQxwfLA6tKWahj+YA3TT38Jtfs7ajdlMRD6axE1ApEOiji+X5JdusSc/A5GX25FODDrAfTBw7Oa5chZm4muOJzuGvCcVsZIsRwnIYbP7NfG1BJ1pxOwe0u7ELj6ANH0WEHSKKnyGGV9GBv7O7vAmTtxOneUjQEnTSFdhHYXTRAeynG3EN3YFr6VHcwHHpdsvmvg32kzy2/tOYJ/9Tie0Iti8M/7NcJQYtxQrbsbjuyMTt/GcvOy12PQGgjOFAqnLeG7hAxSunUG4v8K1SaeYbKOXraU4OqRl1c+BZ7LIv4iUnKZSx+0rSOdux/xox6EBRHy1nB6JVCoqODEb/qZar38n+9i5OM/c5+PLgk1N5Gx8Vc4yXHNFTdIzWnKCaE1Rfy8Ot1nBbHQ+vsIZXsQ9SU2MPhcoyeNLopTA7ncfvcSLuXhk5Tsdx2ILZVZZZ3E3th3B2STd1HMJ0zg+0+xCyOLiSeRBn9FO8segEdfbRfuaArnnGnyGxt5+uayxmIteX9NBNErYDfHOrP9OfzuFaIjLdbkXkW/wZQ/F4oZWB38eZ+AE2x4Ms6kMowoMcQx/iYPUwEmx4XXg/bsEH8BQ+jGN4zDKjIqSf5gCpirZorUobVdquYr+KHksjp3CZpcfOnJOY50jwApZgHU1hKYtGClnKEienBabTO6bTHd30rqN0bze9b0gRHmvBEwz2GD3uKHI2FGs2K9BND1oA708GeNKhdyEDpnPSsDV2F+szg+fvl/jZQx+sCVgBsLbY0URX8UDqqyvhHFaWXlRiZeV7TtCH7NGdPBJVHHZ+PyaXjx+lI4/DO52OccSZTt32Ut7QsW46cVAedB9GtjPbR/1AHz0tQdvOjjdPp2dYlZ9LVshR5vZTrIxjXGsc5yqkm2NCD0eNE+z9vayUPlbIcdyBftyFpy2FPAnPKWRbDsIpcAMyBtyFPW6dStc5E22Df6dZkqMWeZIWWetmTHBd1uh16uh1/HcSUxwdzc5RpHlwbOJ+tgkp3RpLjtEXn5NcxmmoeDALpcu07UEZ/oyBSkpGojhaW+Yp8qf30fPDiyg/p4+v9NJLlrS/OhSGZ1rGIEZxN1eT93Bhdy8n5ndbosxGWuYp+C1eubBYnOOTdsHhMc8xwMx+epnt6FvJ1ncv74g7Kcdcr+bVkvuXspK/3UvfJ1b/jyXkvKJwzvplL/1ettZTK3VFcS/9iesK+mtdUUkf/QO84PUh7DbDNzKNmzALNyOfLaAEtw7FPeaSmwyHyzlMV+Ld1EBRN51y8vYTybzeyrwWD/K6womRs4qsKkcYVogZUjIaTyiZ2/qUKUks2YHyACO7nivxA8NYUeRswGGl3mGlWEJu0bASggPcsCl61tK5ms41QtrHB/VkM3qVpRd25cBK4n3Om7A2anh16YRXV3CtNd8ivUBZyL+PYrpyMc+VKeXKcme0whmtUiqVNcpahq+1rvXW9W3WdbN13Wqt26Y0Kjut0dWKzv/sUcgZtShhJWKtjlrXDutqOrQSg1T3Kvuc0X7l7c7oAI+uZy4v5KJqJl5TbljpV26kpcrNHvm+41nlFviVW5XblXfC/39QSwMEFAAACAgAAABBAIQgnQW1BQAANA0AACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ2xpZW50SWRzLmNsYXNznVb7cxNVFP5u03TTdFsglEJAoQOlJH2wKCLQ1CqEFgp9iKktBV+3yW26ZLMbdjeF+n7iW1FREBV1dMZfZQYkhdHhZ/8knUHP3YY+0wfMJHvvnj333HO+c75z7993b/0FYC9+DqIMPgXlKvyoYFh9mo9zzeBmWusfOS2SLkNFu27qbgeDLxIdrEQAlQqCKqqgMmxNiXEtmUsLU8vZ1rju6JapZXQzpcUNXZhud8ph8PNUVjcZGnssO63xHE+OCS3DRzNcS3pajuZpaAfkMya3qFGxCqtp77PcdEWKYVWP51je1Q2tl+c8pZCKtaiVSrbuCpuhvqeUO3be1IY8jVgV6rBewQYVYWxkqJ5jkwJMC4q3MdIzH4RYdKEoiIfwsILNKragnmFzqa0dl7tCO+pYFH2Aok5mnHyWYUfk1NJbJFxbN9MxBVsZtIWgWdksGT+Tt1xexPm4nHearu5OBNDAUDkFbKueCqIROxREVETRxLBl0YR5Jihb5bbgBHh3ZGXZWuh1dF6qFLQwrJmRDdhCkDyIZviqoGGXgkdUPIrdcxKSkKkIyKxx16Lc1kVm2+0uyimje/C4gr0q9mE/Q2ihCoMyxp0+cc71KvikXBFT0Y4nKFbTE9dGSuRXwZNz6DAVnYTzgIqDiFPdCQ9whqHIQhRK4XKfmSQXOinwWZh4ho5auinsAA4zlLXUB3EI3ZK8Rxk2zfYjPsbthDiTF2ZSxKKDsvR7VPSij5ZZo5SRyPxESZWnVRzHMwwqUaHfPiRGed4ghPaV4MSKWKJgYJEuMcWNe22iEgkMqhjySO/h4Uioh1WcxCmGIDe8dOqSSVdLlebSSM6LdPHX2RDfT8YOTPtHjeF5vKDgRRUvgTPsfgAbVKlWjri4YU6O4pZhEKZyjyokkVIgVIzKsq8tpUSFrzud2Zw7EUQHxlToOE2ycW7kRf/o8n2uWLYhOicMFVmQwfVZnhFxy0xyd0h3x2hGWaSOMM/Y3EYwW1SFHM4osGUh0qqaGb97dIfqrGFxn6a1COA8xhWcVXEOE4t0Xtn0iQFmWlA95XMpqjWGrqV5Or3f0gY9nryi4lXJE18u78pCfV3FG3hTnnWGdxSdWGn7XObEmlep0UEFbzM8tNiqY9TJqfsn9LTJ3bxNMR+ea6G9BALLszPWEbuPkOaRa5kIo4PUh+NWSshDnmjXl8+OCHuAjxgkufBAez5wkCvxtdIWSWKALt0LRWa3DuF6CtUJlycz5EYxhmDnuaTISUY6Cj5jWDvj3PSXGQLdM1Uihg7PfDBh5e2k6PIcqJm+Zu2U6nRgHbQs13FtnusV7piVclZV4GIQX+MbBZckiy8TyWYs6+a4lRHFDaaI3cWTdGoSry7PZktRccroEW6mDOE09FhWJp8rcdQttnBgIidKqC9zGyqaiHPDSFAaYgFcoTRMHRJt9YwOq26T2nXc4I4jCOMfGLavyHMFP1L7WFqV2seUMnbRlbMMDG/Bh5C8/lJjDMlrKsneoXkZ3qV3upHS3Ed/P94j2XmatdNYTmNt002wpuYbUJpabqC6qfUG1lwjOcP79KyjFcB60tyASrqg1mAjWdtUtP0BaW2BSU9psZV0y2hcV/4nyoZ9TddR3TyJdWVIFLDp92mTFTSCljF8iI/IKbn0Lm1QSeOvtEgJbStge+9tNA/fRGsfmdjJ0FYeLp/EYwzfYlzO2hjuoKPNH9oW9hfwVFvFbRwaDnXdxJE2JVzREq4o4Ngk+n2kVScdCfs9T+4gcR3PhpUCTrQFwoE/8NwkRhiuYHNr2C/F6VvIAOFAAVYB7iRe9mHot//OS7fov6a1gNeueaHLSHYS4EADgthOIDdSMnZgPyJ0+YmiG00w6DZ5ES24RND8QtofS7jhu4uNCuq8355/MfEPWfuEvpQTIp8Wgf2ccLngzb7AlzQG6NtXkNF/R29Bmn2Pq/gJ4f8BUEsDBBQAAAgIAAAAQQBHWlXa5wkAAMcUAAAmAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0Nvbm5lY3QuY2xhc3O1WHl8HFUd/75ks7PdTmk6NIWU2i4lhM1u0i0gFZoehjRtFjZJyYbUBBQmu5Nmmt2ZZWc2NF6IAt6IikrwoOJRb1ssW5oqh7eIJypeeN/3LWKhft/s5mi6LRE//pHZeW/e7/r+vr/fey8PPjl5L4BnCSWIKlQr8KmogV+gdpc+pscyurUz1jO0y0i5Av4NpmW6mwSqw039CgICq9LGWCyV22lYsVzeHjMd07Zio6aVjiWN/JiRD0JBUCpcKHBOOFFptePqrhHrsNI527Tc1qb+BViEUxQsVlGLJQKhE5poty2r5JfjGRM4s6KFWf60KjhVYIkXWsE1M7G+vGF06bkgNFRrxGGZitNwOlXqqZSRo+614cTMaq5sbZo1Hi5YKVeauNikM04hSwsLsRxnKFih4hlYKbDoGGkBZdjOd+ipEYHV4afQ1NQfQIhgb+voC2C1wPLNxu6cbqU3mtaw3Vh+l/AVnCAxa1BxNhoFfI5hpQWuLqv3Mph086a1s/WkM6UsM76nwLChzXKupXsLEEaTgoiKKJoFGucnJrPluSwg4grWCJzquWDasXhPx24JOgUDWCuwtJzgkEOEMnzqeZeRtuA8yajzBeoqhNjUH6RfF6hYR07Dt9O2iUUk/F9FdZGK9Wil9JCdHhdoSqTsbGxYd1wjvzubie3SU6MOpdO6qw9JDZdw1G2njVYNAhtVbMJmgdOy+qjBCFK6u8N0R2RWXd1yGXdjJbePn5K10yCDuVhFO7aQOlnDcfSdBpEJV1gfwFaBcNwa0zNmOsRnwZC1s8YLek3WzOft/Jp2Ozfels6aVhCdIP6XqLgUiWOqvaROIJCyLVc3LXp8xmyP20f0fNK4pmBYKaO1aTCAboHL9dBUsq6186NGPpS2DSdk2W5oRB8zQjHDTZXRLznSoksnSlNrdun5kGmFTNcJtSfaksntbX2doXHDlQhsV3GZhNOX090RjS1qYwB9HG7vSfaxZrFRg0/OPUegxtWdURJkEFcouFLKPZddZ565Y+IqpmW+qZdmr1JxNXQiZ3K57tok+7Lw7H4RL8+zSaSQVmCoGAah1o5fwnSP6E63sdv12u2glDBV7MIog7e86WNZUC7fALJEwmuq0iVbRU5yx687fRQKQBbg1rZ4omOLZICrooAxTjGfesaZU1JTHYE53i1QZaalxuereAFeSBu6E7dKzsU11uOLJe+v89r8cTDGK9J7Ea5X8VK8jOZTI/zCHFz0dJsWW+WNZHEsVWKhnY9NQ/ByFa+QTKjSGf6rBIKXd5Nj8W3dEoJBvEYitHkBbsbrFNyi4vV4w1Q5eAlJ2Ck9Q9d8vT09JJ6WmPupVQJ5q4o34c0CC107YbOPtOuOMVPps1dXrNzbuFG4I0Zo2v0AbhdYMD2UYL1NxdvxDoKVN3SyTqCnEljz5WvFjHRij4p3SkYqptORzbnjGvyyut4tgADeK2ssr6eMAN5HPK/slRIfUPFBfEhyLpcxyYdwxfxfUSnqjxCvdr3gGOnQ0Pj6kNS2T8V+3MUklbq97Jwn6PODcvkBFXejSKScwpBT7lt14cp0uweHFEyqOCzbSf3MdkDEsoQomcoXhobkBlXjyFeNzecTktP3Clw4L1qegORBeSJ4QMUn8SlWS67gztFXpnClnfi4KQG1K97b29N7VduWrnj3NB1n2ySVpjabfrkJEOSexJardvT0XtrRmySR2712tzhhWkZ3IcuQ+/QhyfBAKlOQxGEbCJ3s1CPHhDxp7rS4kecpefOc5RsqwDWPs9+muWbmq2f2cZBaCLOeyQhEw/Pv30Qt6fIrrZbhCE6fRhwFDwusnPGFjc/I5ws510hPL6KCvOGxdqtuZoy0t6H8D9Uoj4pURHwVfJunpAoVxJNsRs8OpfWGqcw18NjUOTd3Ty8ZTf2EIGkX8iljqynxUMsAr5Hq2CIvtm2XNafnugx3xE47i/34YRA/wo8V/ETFT/EzHnFnLJvWmD1qxBKev5TQh3XZ2Hi8WpidPXpodmmUhUoGOnnczRhOQ8K2RwsVozqBYN94znh6H0smTy7bdPzXdrIvyTNAay1+MWdDPHGx9xO/X8l+8WsV38F3a/HbE2yH88odlf0+iD/gjwr+JJvYnwUajvOzpLF0Rt06lYDb/v8JKC+/4uQtby6YAfyVJJzZ4R0RwN+5DcX4+08Wu4iV62+zabEe0kafPA5udPMFo9G2MuOlsvTGAfyL7U7ESjeRAP7NShIx7/gYm1YTwBPcbOVkiBaOkqgiNOzpWB8S9CROP/LtGd1xDHZMf+n+oIhqgbPnBaAiao5pKpWWUm9pMdaSGVW8oFbjdHwan+FF47McVaGD48/NGnfxJst7M9+D/OPFm18+z7dzeUyW8ksiByEih6EMRA9iwd1Q93NS4At8nkLlvAFz4WlUcTo3/AfxRQpJ8XX8leLLDkMbOIiliUh0EnXAIdRXIbpvjo4zKLsCS3kDfshz6kt8fhlfKevqK7vSGNFWaWeKIs5KRA/gnCXi1j1YdBgtA1rsIM69L1rEMw/gwn2ehhndqxnYWViJBnwV8lAijmClwlvS1zjyc2ULvs433oTL1q6ntRr+dkcOQI02T2ID0FLEs9f76n2e1Yk9qJVW631FtEnD5flb9mC5N6d1FLFtouxaV2nFjFfy/gHaX4IImngVvhTNnmcLUHVE3o/DZ85xjSfesmthikphNRJtpktnMeAdM+kIeiCtZQbPnaPhGzi/rOGb8n81/L0peg96JtELdEW0JIO8nFqosbvFA/GcJXjoDvj2E3B+6y99K8Gr7ShioIjnSTgOYUhgAq3yjceu+zG4vqa+Rst4KyztmiKcCSyXBjh7rTc7PokXeepesvfoA/unQVnNxAAXMIZ1JNKFTMZFGOClehStjH8DbsRGD6Q6+J5Ao4JO4nQEKxSkNj1OFbPD5YWGYZZIHOGckJhHtBuKuEl7ZRGvvguvLeKNMwz0eyvaKPetabkbyRwJdKf2log2QcfvwVsTkanQu5rLgUeap+LuJvnumMCylnKY1iTuJG2k2N6jD0dnsr/M49ZWqNjG7Hfyoh7n6BIvuMWofgLLvOBSzTKsoDzAl106RJckRunoMfjeDr/2rn1R7T3lub1VRby/q7n6vO5mmaF719VUr/PX+etq7sTqel+d/7z1Sr2ifbiIj05gYb1Su7CIj3Xf4Bd7jz4aobsHJ/FxYMbdlTzUshRYmj0soO1k4GWEqhdJ/g6wMKXbq+BbelSu9DwfVPCI9/IIex5WPYaa2qDcn8phNDH+aq+tRA9j0UDzQdx3CPdXYxaPSwlZwWXf8/z4Ph71GkoAP+Dcz/FL/Aa/45q/eM+/ec9/eM/HvOfj3vOI93xSqoL8N0AYCh2qF1XCJ/yo/w9QSwMEFAAACAgAAABBAK/cOWZBIAAA3k4AACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ29ubmVjdG9ycy5jbGFzc807CXwU1fnf92aT2d1MSEhIYDkXjBCSTRbkNEEkhHCGBEkIghfD7iQsbHbD7gaItdWqba2tLWptJdp6FIttaQuULCHU1mprW+tVbb3vHvbQ3odWkP/3vZlkd5NNCKj///8HmZn35r3vfffx3uzD7/V8HwDmKboTBCgq2DTIgEyE3K36Dt0b1EMt3vrNWw1fDCFzQSAUiC1EUIqnN6lgRxgpB7XHAkHvcj26ZbXe5gQVFAdkgaZCtgYjIAfhLL+xw+trazFC3rZIeEcgGgiHvNsCIb+3OhwKEehwJErQ24K6z6CHnNoEVIJYydBGapDHoOzBQDQWCLVEuXOUBgXcqfq2EJqG7ButwRg5MGJEY3okJjvHajCOO3PbQ3o0GmgJGf614faQX76coMFEmETr+4IBI0RkFiatvyYSbjMisYARJTQmwxQVztKgiGFNSkcULRkzvA18RXD6+qjjdaZqMI0nZu7UQzHDz+Cma1BiEmCO5GEeDcq4z2GE/G3hQCgWdYIXZqgwU4NzYBaC+1TcJOJ9wfZozGCuuov7cXN6Gu7O0WCuxCNqRHYYjO5kmK/BuVBBsKJGTHIcoah2CJqtUZVOWADnqbBQg/NhEcKUU08hlgSijYbeKhVrIyO0mGdXI6Bs1WiwFJYx5yIBooqISotIpD3kXS9HSKJWaLASVtGsiNEWjsSGmrVWjpCzVmtQB/U0K2j4W4Zeq1aOqFThAoRpgwqlvrmZOLjW2N5OCkmyXAMNbGGNCL7iU5FxKoRPhdr0JiapSYP1cKE0CRMJhOlpZ6bBtzILNsJFKlyswSXsFbJTlAchwxc09AgPukyDTaAT47YZHSRZ8g3FyapGXQTLB34VDA2aoSUFlpxgZ5p1MhcywZS5K6x+AhCArSps0yDIupU3cAjp8BY9WmfsivHYkAZhICxtIepAGNULNcmrkfgiKc6uIRYhpWSKYhq0ww6iaIcebGfHNCYFq+pwMEgAiHGE1y7oUOFyDT4CV9A66QYRnGgsIrV8XAocs5fXpVtlHjnjj2lwJVxFaMdIBAjnFNf2Ry/FipvbQ3IFclaGP+Aj0yKEroZrVLhWg0/AJxFGD7IaeZlQOGSs1mO+LQiTi4cGOn0jc+U6DT4N15OptrDMphYP5GgaJrML+6wGN8DnaKIeDCKUEg984VZvs86Oaldr0LtV922L0oJ+PaZvZk1cSa26sN+g2bvhRhVu0uBm1ptpw5xHHrg5YAT9dXqrEc0DhFs0+CJ8iQSh+3xGG2HflN4C+4WmymGyn2ZE21sNU033aNAJt5FmNYcjNbpvy1qjVafoGWrp55IHzubQ+uUBoZUsxAm3wx3sO+5EcBWn18TpTU6y+Ls1+CrsRRABfz8RpeKf3KXC14b01jVWOHLAPXCvBl+Hb5Ao2yMkyryBwJywH76lwrc1+A4cQJg4OFgWFgesLQZJsZ00clrxRUOrlLUE6+IhDb4LhxGyKH7GiL3RVUYHQkE6ndyoQnyQTMREpE/eDuiCbg2OMoGZZkDktY5p8D24j2huayfNmZ9mjWFZAvvAjjxKte7X4IfwAHlQva0tSFgvGZ4uptW8pdYD8f1H8GMVHtLgJ/BTcjQD7N5SFZlwOVsi4fY24uViWr4yrVL2AU7jsPpASW/zsAY/h0dkKiO7EWYUDzUnrSd+DCE/MacqEtE7ainfc8KjcAfr9S80eBKeokWsLBDhvLTKPVzHkgcK/Irl8DTC8uJhTxtaBlnwLDynwvMavAAv9gsGrW26FaYcPtmQRMwZPu8TIGidl+EVFV7V4DV4HWFEYhDzjKJHVGY9/TxF3/TpTQzgNxr8Fn7HgwOXGzL/WsHdv2cn/wc2pRVpvflu+JMGb7IobG16bAvL5s8a/AX+KhWA1yBgm06t0Wlc6/ClQH7y770KEwh7V9TX7GK3Tmuo8E/ye+FIi1dvI99reLfpzdt0L0FuJVCruJE09t8U2ROIWoPWGs3tUT3IzHhbg3fgv5wdt282WTuqeMWKZKlwr5SH3wkn4D0VTmqUu+Igji+RwBH7mvUAudCSNGqc1NOHrPTvu1HR0IYZJC7Kdfr5u14b2JgHNlQ1tKOD4n+rvs0gllMYXx+IbeFQE6MiJNrPjw1cePBwQYRiloYaZssMm5hlsO8eFrQmJ+ZgroojWYf2DlJKSTVpkO43DzIwn0iBvU4swEIVR2s4Bl1DxpWGNsNH7G0Jc+J2VnpNTIys5LKjC8dpOB4nkKTDMgmmmbOGmNjnlYtScmZiTRZO0tCNkynH9RtBI2bU98L7sG1iI6vHWRoWcX6cHYiuDlC9G2rhl3mUv0/VcBoWk+KQDiJcckbIpK8dElVLUZUVi7AES1X0aFiG5UOYQrUs3kmLTFYhzE6bUw49nVabgTNVPEfDWTh7iNXWWyVkps9adk46nT3FYqwt+3GuhvNwPoFaXbVmTc1ahLJTyckkhgqnNlmjdmGFhpVyT4ASmOZAixPPw4Uqnq/hIqyiHPk0wFESJMuUxnBjxDD6BcY+Jg5Xj1Sk4rv8FKNDNNICzZPsWMOVFiXbTlyMyyhdwuUyxR6Wgzm9taSNrdRwFdZSBtXSrkco0b0g3VJnEtPrpa/Vg6RUdViv4hoNL+hXb/YOoUAeiFKJFDVCMR7dwIGzjbFbp2ET++hs0ptoTTBq7NxiRAyq//FCDTfgRrnrUd9mkB1uH64KDu13TstLnMCLNbyEEXRQEFlKUcjw2/EyjnKxMCmUn9VT13Azp8EZcmE7EpMhD1RsZjdCicsdH4o36y/r9+eCAhpuxW1sYpSBsntZOrRGDtvhkIxbKXfE0Bn6kCY7tslNAT3Wznt8GCFuY1Sa7mlqbWpg3o7tGu7guiiTNEMPRhnVXRp24OVSlAZ7i+iHG4gGTt3IBF9BHiIQag7bUfLvSg2vwo+T6/IHmpvJOkJy/7d5+PS/L0bhNXitip/Q8JP4qdQtoA4CSKWoPaSHwo2BVjMxXqnip3vTbDmsNhwij30dfkbDzzIER5A6mtgJZwCAaMz6DbAwdmt4I3sPNRCtaW2LdbDt3azhF/AW6osYzPjYIElcUx7YMZ8n3MoJZbYDO/E2FW/X8Mv4Fcpwh84ui+rbY8Qfwl6tXl5Vt6xmCcLgW46pc6g0cmB+Hjj5koV3s8F/FeGG/xWDPx3zvkej5PBrCPqwKRtOPErjD5pYDPdq+HXpM1v1DtOO2aF/k7mzH2HrmXHn9D09O/A1+G0Nv4MHZBxZFzX8soT9YKDb8RDC3YGY20/pszsUjrmNXVTieNx6yO+2prnNdC3qDoeCHe7YFsNtJc10d+vuvrMPeqWbgMrdSwORaMwtNzzcBH0n1SLuTRKZCrcVdjbJNfhNuD3m3mTB3ORxE6SI0RreYSQ6y514GLtUjGt4hLckk7bMTKmRMxnBm96BiFFHjqA9GMwDDY+y1+6h3H6oo5G+MnxdSI90UJw2q2Ynfg/vU/H7Gv4A70coTHC3NRCJhCPeZWYu4ogaffu+s9KW96lw02yV425OKB7U8Ef4Y/LbBvuO/jvjfZmKHX9CZZ7XDCbePuabkuaa4GcaPsz1utBj3HxEw0fxMd4KjTam2Ru3lMeOTxAHGxrrKb9dcsWaqnUNNUvYpT2p4VNsBmor7xzz5mo28j4KPo2w+n3uo/Tn97P4nIrPU1qFLwyR1tdapzXnpt0PSjdra7g9QpzzVpE2Bgx/pQNfwpdVfEXDV/G1QXYK+82RDAjpLfyU00+ADlKUX2v4G4al1tU3Ll9Rt8yOv2OX3x4KyRMGH7azOv1Bwz/in0hlwlJnpcqs7K+a/aCnP6FMqxm8zlsa/pnPZkS4mZt/pSb+TZbFg21Z9q2UByPwHyzafyLMLe73cnBHbcqjqMYfiEkZ/lvD/+DbpG/tbX6ZhS0cZAN7WBA5lfgv17ehQCygBy+TWu7A43hCxfc0PCmgN56b2zNhnx6kNW1r6+sb+/ark15x0iSEJhRho2QkFl7HFVW1zlsaU4sHjk6/Gy0yia1CRfjosPaGP6ie/ue5duEgStfUNzRSTimyNCIrm/f3jJBfbj+cWfQbPLCZWzRFVaHoTipqnSJH5KpipCby2L2kzVAGTmNDMqJRncPpdjFKEwWikA8FrF19PjFLwokCb6SBYxWlixwKackxmnCJsXK/J+zn7bRhI2wX4ym7W7OukT8vyFfFpJQwwrU0n7yIiaDkQa6YosEXxVlUGg+0hKGOdPJgpDhbgyvFVITIh5fdDn4a6BPFmpjOR4F2M4iuaLaLUnIIHjdzvEwT5cJL7NsaDpD3WTQot5P65Ynr5vTWQFmxmKmJc8QskqzclqhvRsgvXpk8ltNnYv8cim0xPbotasfNFJnEfE2cKyr44IxIlNl0tMqKUUWnOAiV27B2sYAWXbuuro48bha8LBaSOsFhKmfFIk1U8VcFWXp7LLzW/D7EKarFElXUMLZLe2VvEhiKGTKmFKZuglv9JNQ8sZw8o1jBR6dpRbA4kHQqsFGs0kStWE30kk7w1tP603AUgwJOtz9PNNVrYg1v7NsDoZjkol2sRZhGWReR3RF1J76Ece/cQsU/5WNRt5SDm7xtHuTjVKrQxDpNNIn1slCR7EKoG54LGV4GzxXOKC4xCvhSKC6iTFpcjHDVmR7MnrLqHm5pASfEpZq4TGwi2g2qWCM+I5FdJOLwcMm0i80IzgTT7YLclNNiKiHOvG7WRAufoORSIWzsbIhRqGmQ+ZxdBBCqQmH3znBkmxFhAUU5f+4wYuXu2nB4m5sybM7Ag+EWmX73puiBZuoORN1B8iHRcqZpmyaCvGWfoe/UAzG74M8Sms3NH9FGpHoJJXJZdsFbpG16e5Rf8KdfXtmwix0018u5eh6MRjUPxogOltnlCOEzq37ez+aOuILTim1OnCE+pokrxVVk2xFD9/OZJjlLhCmDBIKkb2w4Sl6tiWt450VlVrRHiMxPUKm8IkSuK+B3SwfGX12VSzDlZqZfXh1u66jytwZCdkHFf5Pex3VLSn210xadihavEfOlVAplOs81u8q36hF3ICRtsLq2qqFhTVXjcinePHCxZYzlyzg2Sa/4rCZu4L2DbEt7zL27PBiPKr/ereEscWP6THh4hW4eTOBNh93iC7yZ+RQHvzvs4ksImpf3brzWXjUN2KOJTg7zjhj5Z+ll8mAiz80SX9Zwq/gKwp3/r7YI0yYAd5J6L6mprWmscYq7xVdVsZeDwT0pwWBxOBw09BAHg43JHtfq5+pB7OOvLr7BgebrmvgGB5pMfTNvDKtiP8L4wfRwVYAzs4yGxqq1lJziSpJs7wGdZCn58LU18m0DvV6hAIBCsqCe2prL1tavq1vSwH2UuToayLeQw+DD1+WpaeGCM9sZqFxYibDs/YDq/WxEQqo5M0gpysJw5pwazoAenld76nnDTbkY3KzTQUOmOzxr7unM6k02eGLnkKeYfB2kLvzwPzOk1LFafnGVUxsIGXXtrZuNSCNnh6S8cutIfueQTUj6thHN1itn37l2VBU/6j3KTz3xRji7/3eEaTjG7HFEDPJMvgBDzhuQnzf1K+UGgzO9SRUPI8w87W0zBOODPn8ahNBLT/+0YcEwY+pCyaicoN662a8XyaOCopnnIMw7s5PigbBmIqz4oPIEgj7Sgm6FwqKZMxBcfX2pWVTRuQijrHdJ5w1F8xFaPoSaLN03GQgjLATkkWXRPMmNdFs7p5Rt/+0r5kYq8LkI9adB12CVVXIX5abWEtZHPkVzJPP+N84EmgYuPhuh4/8qvUiDDhW7eX26Z7miIjKeNR+UFHqTjYTe9/rWoplp+sgWKs7wREDqqrOBdMxnLJUeNSdRdpUzSCKf0IlFYxG9bbUR2xL2R3MyxRtO8XvxB1X8URN/Em9S/p1YPRDaEd5meGslkjRDb9YZWgel7K3JrUeSUbYmmQss10P+IBksVzztbUP7iJSJjR1txpm9NJcceu70gW+r9WCwgfxqZS4cJq78hRPiv2riNfF6rvg7VRZDBfJkGeSKfw7yOWtTjir+zWD/o4lXMTsXb8mF63My4K5c2EsrnuBX72niZfFKrgLpP8xKp1k5mYpwKopiU5UMDe1KJkLRAOrM+ebnZEt7xXbrhy82a/gpPg/uLwK7Yke4kapls2oOyUK5t1SzfifjRvNoa2e4Pejnge7YzoDPGOTAyjpdqXCjeVjVe4JlJvubyt2N/Q/DotKQqCKU9SDvv5XbFSeC8GIuZBLTs0leyghNvCQeo1Yut0Zq4gXxol3Jp9qS60Kz6mqP6Byo3WYAi7r1Fj0QIkzK3Q1hMqMtxCC3EYwabusnUYx1LByucAeNmHlSFw5JRKJhQqGAIiIFyVTYBM2ujEYYZ4JwD1icBhCSLkZyrCaeE8/nOOBT1DOBeyZq4hnxbK7iPg3nMzCWEbQpDO0sTfxKPG1Xzqb0zotW5ZnjUKZlgU8p1pTp/JWDovv9NKGUJ3g08ZT4ZS5m5MJ91DfDKaqVmZpyjkLOWZHfl2fwt5srcpU5iW+eUzLtNF3pdv8I+DxecL4mnhSP2ZUKYqWVhRh+j3uz4eP9EmblAoTRmw13upc5qrKQgZyviV9gyK5UUcmIJC/J4Gp+s0QTj4sn7MpShAUk5OpwJCI3dqyzWAuo1OnEiSv9J91zJ+1ykqyXI8wnCLN650RJh/zm/oQRbCMFGXwfqZywWcnYrNLEo0zsalJdJNLqKUiQWCyIduUCSvd7pUQl6gqaHakO6tEof9aRnZIuq8o6Su2HlZUSU3ofVOsQX1U2DHJE1++oiAoT85ZplvuqcgktOyxPpSqXIUwceijBNQfDDMgCASi+CSNhrPiW+DY9f4c/A8EbqH1AHOxti0PU/m5S+zDk8Q8Dqd0l23FqlyW1j1B7blK7m9oTYRLwp1jnQ7W8L4Vl8r4SVsl7HdTL+3q4UN5HJM0/Su28pHYPtQqS2seoPSap/T1qj0tpT6B7hriPevinoy9CJv0DuK7kCGDJMVA3HAFHFzgTj7mJx/zEY2Hi0VXi6YLxJaWHwd0FZ/O9uAtKS0oOQ2k3lHfBbO6aF4fKLqgqKeuCJSUuWxcsL3FldEEtgVmzocxlc2UcgbVdsO4g4YLiB3RdDLl0PQ9sMIfwnwdj4Vw4GypIVpX0byEsIv4tp+saqIKLaHQzcXMbLIHtUAM7iaefIq6iuB90UCSlPwcFeKvlWkLMeRRIBelh9lG4FOEobEaoLT0KWxD2wDp6IFdzP2xfTSOqOmEK3c4+ClEeuBPB0wMfBXr8uKDBmftOPsxwPEfhU4LmeOPwmTh8voQGfYEH3Spg38l7j8HtG8xlabUj8JUDUhZM5URQ6boKHFALpbCaZF8HF5D826ABotAofkhvR4JyHMaoEDgO81XY/g5MFg/wnhGR96Al1h9TmvAd2GsJdQmJVNDdk3EfiA0Ko18q8WvYYGOxlJTG4S4L4XsOw76GbvjmgT7GZxIsgA10/WofxAaCxxDLLVgHmfbCBOD7oeswHNlHykJU9nZtT5BpwrxUkqOCcNcSHQTwSXiKBvAClxE5vMBcApBrLtAJE2WD2VuaxN6j0KPAemuc7N2dWGiElPFmyAYfFINfLkg5VHGCY/T3kPiJqRR4iDBz0pt/MzipFATz+6QaPUDQuuHBo/AzXmHjak9CU+rKLE15oKxXUypsx+DRDR6XzcJo1xF4vCJDmZtJuh6HJypUV4ZL7YFfMsxnjsJLAgoyXRlH4dcId8N8tpXZfXO9royCzKPwhmShS01uxeGPcXjr2kzcd/KBfbCoQr604ByF/yh0eZdCt91ltzCcwE8Wig5aZbnL4VLjcHzfyVf2naw8SKy5EA5BF/zNuv/Duv/LYudCMj2AAKnnVphM5lUFQVgHrTQqDJtIhNshQsYQhf10PwQ7aGaM9Lsd/k4m+C/YJdlfB+oJKFNhI2nwSTJSuwpZKvjMDtIDFV5GFXYD/BcWLVbFgydI18WDcvBZYEsezEPEAN3/KbnpJsywFOkaemdjG0i1bpaf5EiZp5chdSVlJJrSOIpONuPXmD2lZWU9SP4wjk7bfmV/n1oVAn8VeAVMIWpnwsfI7VxDLucTCfPMkeY5WZpnbpKyCf5djYmaeJVUTSOlO8l20+swuipsnm4c0YN5ABUZLls3jtoD81y2h6DQZTuMYx+CESWlnrI4TuwE20G6T+mE0QRgiafUldGDZ5NG4fQ4etcfPIRzeMa5cVxwPy6uyHRl5uMSTxyXri/h+StIW9Q4rt4Do5hSDzfWsk6hU4LdA1oJjW7cQ8vQgHUeuTy9WT/XLifE8SJ+V2DfA458vHQf2HnEpgqHOXtsiScffaUeV6bL0YMG47UljkE5fmpZPoZJebtxu8sRx1gn4UBEmZ0uhxLHnQep9RFq5eNHuS+zGz9W4aR18z2Wt5nSjVdbbWYcXhfH641ReMMXbgfVtg9sytwslzOOn++EkQVZTIyJ800HrV53MrB8kwXOHvwiC/tLvYPmlniOYcmGQ7iH390BwLc7AYjXrswevAvgCO4lqizg+zolQ1giSeQUZBE9+2CshLkH8pibpSY74/iN9Qf7tOomKKLrp8nGrqfw9hnSrs9SgLuBLOxz0EQW0Qw3UiC4CXbBzXAVxZPdcAv1fAnuglvhIFFxH/nIx+E2eBpuhzfhy/AW3Ik2uAtHwd1YAHtxOtyDF8LXSBj3Yit8HUPwTbwG9uNNcABvhkN4G3wXH4Bj+Bjch2+Q23sPfiA1eh6MPAEVKnSROo8FfsTFKtblHIdx6FxCncdhEl2nHYfz6bYIj8NoLKoYU5is9/wLGssknyAnm2FF3oTeEzcqbKbqTLD0LY7f6iR1Z97m40FSTGW/9YbVsNNSXNLDTkvk+xN6RRpJirUHcnq5Tazen5AKvWYtSzLpqeTUAB6k/OhH4IIfU/shMu2HYRY8AmvhUXJtj8HV8LhkyAjIPA4zVfEzHL+I0soUOldhrUkndpI7pWCC+Slxsa6MbHJDN353fQ92s1Ucq7CRr8cfsjdSu/GBAx5p1IVE80Nx/Gkcf56Pj8fxF3t69TrD04O/NGdmEuhaclnPHMYXK1RzYrYr04LmOISv7wNXQQYpnUuVnZ1kpeo+IO2tsBMim/Lxt5JN5QUZnZBDeZf9KL7BsXYCo+liSx/fjb+vcLCdkq8gYz6QPM/RjW8yOLsZTgiVfXtgMkcVC06BxLAb/8Je4O9sXP9iGvvYbkaUZ4ilz1JEeQ688Dzp/AuUxr1IadzLsAVeJQ1/jSLJ6ySYX5N+/xZ+R/9OwBuYA7+X4pgJ2SfAK/XT51IWkd6WoAwSvoz8KrpK9fS58sznErpaoeLn4OSDTUsvP0+pCOe+F5aZ1HXCAvKYpeSBSBTvlB3Cd+MCu0VGha0kX9jJuZFSCSc56Yy4GEEj4iK/ExzcGn2ARowrZT8uKL/20DDu7CN6rFznLdKOP5Ou/YUI/ysR/jcKhv+QBGUAvgvVSWrl5E/rrdwrZCWuS4+JiRuOCPfqEkowPaZGiclWklmaps9TUtojyMMcFdMErM8XJZ5u4UnkeWZMexvs8A6Mp8g6A94l6bxHIeuH5CnMpLmR8OG1p3HEKSV983aa4SGfiL26W8zoS8ZYFW5KuLY8DsIoIBsVmEhOaSpm9OZi2QMi+CP019IbJsnHZUjMLivLF7PZdMXcuJiXLyqPivMEzLUV2KzUM+FKxPkWWi6PrVss7hHLmOqVNrhfVMdFndomg5onX1xQ6ukRDaSVojGBq2QEOsiJOWEGZkE9ZlPeMFLia+fg7u1n8/xVjYVsneXbyq2wQeCpaKPrBoAyihUVNskbsoeSUpetR2zktS9JVDkyXyWH7cJCKMPRKZ6lAy+3MoeJZpqK2xKpQmYZOT0O6flCl7o7gh990kgn9/buoUKOkwdhmE5VbImLrQcpp7TJKTEe1yrHjXDZej3opWQN+SKcL7bniyh15ot2MoK+9HQ7pZcqk7KTw2Kmy94jdpFzEh+RHmFJXHzUw77Da+YZ+Z5kPTnIq5iOxFnWLT6+DyhH8XG+KiPlSPZcWYnAbc8X15KRmU6d0f8ko0/PhWnFPNcxUCsKzEBPSF4nA/0+mF7gyNyb1P9pq39kCTVZPa7vpx4hKqABx0EWjoeROAGm4UQ4FyfBEnRDDZ4FBhbBFZSIfRKnwh6cBl/BYvgBxd77sRSeQQ+8gmXwJpbDWzgD3saZqOA5aMPZOAnn0NNcXILzcCXOx4uxArfiAql2ZTDiBEyTyfH2kVmTTsAGfsaSdyjdXCwDcCFXUIUUgXF0kkHlOnmPx9LNiVbRlkn1nvhMQudkMYYVKbMeF09Ys4otk8+VLo348TkaHBef7z9/WtJ8wTtg1vxJlrtSS9hfBPtPK0xZ9sk+ZEutAjCffa3pSW+SCzvX9weRmwLiKfFLy1FeZK3s4TxW7KEYbN4nUFvcTHG11LpLBbQyiFSPRS7QCcfp+QQh9K7lm0XJIqSFfiWethY622JRtoddcskRcUsXvtgPS3iDpjwjnrWmTLNkkUPkfZGifCmXcuLW/lX3SzTpOfG8xZNp1jo5UhQ94jYZWvpLgkwgmR8viBet6ZOtUsjBPqBb3N6fkXB7ysSX+mQxxZKFk9a9ozSN8OGGlJkvi1csMmdbZI4sMesqk8nd4q7+WwHbe3mrEW8Fn4JYEDqIYka6xrLlxE6DJ2WngdPEWg9nQuJrdWUPQVZZaV/+5/SUWv4GUvcF1oAHLoAlsNbK6mzuldKYNLpmESGvidctNCotQsaUHhb3UjpVSouWpNUbk57VvfQUUoKoiF/L178RvwV+O0n8jvreEn8Wf5NP/xD/Em/Lp3fEf8W71tNxcVJBQEWVVwf3KlmKpmRZTzn0x2/y5HWUvBZa78aYo8Q7yrheeMp480mZpEymPx5dZK6uTLVWf0spUcrkmHLFq8y2YM211jlXXiut3vOs3kVWe7HVrpHXZVbvCqu3Vl7r5HWNspa4cQ5kip9Bl9IALqURZyhNmQ5KmE8o6xe5lAvxWWVjpkPkYI5yEb2/WLlU2QSu/wFQSwMEFAAACAgAAABBAML+21dUCgAA/xgAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvR3JvdXBDb25maWdzLmNsYXNztVkJdBvFGf5GlrSyPIltJXEQuZzgOLJsR0mgJY1DSHAuJ45zONg4FOhGWtuKJa3QSg6GXpTSm94thN4tbdombaEljp0UCj2gpbT0vlt63/cNBdJvVoptybKt+r2+Z2lnZ+a/v/+ff+RHnjlzP4BLxTovHCjT4JRwwS1QdUQf1EMxPdEX2nv4iBFOC7g3RhPR9CaBskBDVzk8KNfglaiAFFgZMQZD4WSfkQglU+Zg1IqaidBANBEJ7UiZmWSrmeiN9lkCLj0SjyYE6tvNVF9IT+rhfiM0oPcO6KFwLGok0lbI3hHaor5blJS5EpWoovijeiJtRAQq223dMuloLLRHT9qbfBLzMF9tSkXTRkqgtr2YRqlMItRt72ipQA0WarhAwo8LBebk8aSNfQZNrg+0F/qhpWHylBeLsUTDUollqBVYWky0ldbTRmiXZdJ6D60OD1iZuMCqwNXTi+hMp6KJvhYNK/IYpwzdsqJ9iTh9Fsq514M6enjHgb1X7vOiHqs0BCQaEBRYN9nbZjxOrcI2ZY7BAcMyM6mwUXdwKGkIaIN6LGPs7RXYGZisUEORCM7Ek45ajiaFsGaBawKlYWA2chq6NIQEqseDejBlGAysF6tRprRYJ3ExLhFw0pERFYYJoGo1YzGGgVE7H4kxrPmYLM+WuBTriTU9HDaSREl3oCjYJsG/pYDZROa9mYQtMXRFlLsJjRxEN0i0YCOD0WumttEHAisCM5A1dPkgsEnicmwW8OrJZGxoi9WWoKZ1gaIyD5pc3Z57Y5CuQKuGrRLbVGZMcGIWnkzjuSnj+kw0ZXSYiY5MLOZj7dghsRNtdKhlJOjQXRN9UgystH76DK07QBmGpbJrN9o17JHowN4psmucjHEJ9xOnBPCRQIHDZ7a9VJ0murHTUDruxwENnRIHcWVe9cymC/PS4oCFZX6gSHYr8m6Jq9BDWorQY1ZbX8JMGa26RUMWFMu/QxquzovOTt3qtyF+SEH8Wlyn4XkSOg6zPM+QadmYEGWcS0UNRviCPKRMyIgKRGBo6JXoA9E4v9gmVjjlLT1tMhw1eZzacvPkcwQDGmIScZDAN3kL1enXrQ7jhrR95BxSFEmJ68EVZ8Kezndmrnpq4EqwJIu30dwhLywMShzFDcROtooItASKFbipWNRlx502MaN5I27S8HyJFygwXDpLPspKPW548CIaurWnY8uettbr7Op+Xeveju1tOxRqbpZ4CW6h4lnUFGDl/HlySNl4k/p6mcTLlVIuu7irCvNKiVfh1XRxMkO/rS9CXuIZ6MFtEq/F63iYmkcT+1Jm0kilbTCtn7HUZ+2eVG6Vfm+QeCPeRAsHjKFOdShXBwqzrwJvUZh8a94xzgUNdwgsm/o0totzOW7HnRJvs3uM7JmixL5D4p14F6foli2xGBFaWE0autS+90i8V6nnUamjFPShDHdJvB8fYADTLBYCoUmkxSrRvpQRiYapl23PByU+hA+Tb8qIm4NGG4/h5UUr/ziZKgknmXATfGDXil1mNGGkPPiogKOp1osTuFudwfcILJoY7dZ+PdWp6lsibNiHiBOfUEfdveMNwCSmsznShiVOq5TXota2eDI9pBQalTijYOlJm1n2XnwS92m4X+JTeGCaot+aq/XuTDJCHwhsL1IriwF4eoYtHnyaGkaMXj0TSyutPyvxOZUmko3h3tTW7IKPbnxY4vP4gsDCuD5g0FCGojua7lcmp9mxWvZZOJ1KU84UPShO4IsSj+JLTFg9woN23dQhnCpmFXgMX9HwVYmvqVo6Ly+EdXYhYiRoZ1e2RjyGb0h8U211c3K3MaRy/dsS38F3ORW1OlmlxluoGWwiRr8vsHgq9++Oqu6hvJPdgp7OpMh3az7ENhaRMkOGt2xqEbiq1HazoGWY4RrR0MUsbzUjhrqX0LsdmfhhI3VQPxzjzG2zkjk7C0tRtL5oHz9piv5PGayE4agyIq/uqWqrOHm33aB6X8qwNPzqPIZsJmMr4/LOkxaxbJPNbk5nWg8P0Pac466d5YFRzHVFRNKomB4/HNHrxuysWyewu3i/mMetRLW6iolYK9BRaiEtKZeKSllTcJspaHzHUpypyDhmW43tdqSrJ15WVisSdqNXmGaaraue3GOk+82IVenGP7z4J/6l4d8ST+BJ3kjGNYsmBs0BI9RuK0UKvVcPs5VjPamIT3x7dCISc0RZATv1RCRmWHXtpjmQmcEPeYT2xW9Wi1mR09M2TF5t1WOxTuZWSxWeKih/UzdOXZUanlH185zE7/D7KiEENharnKUCrUqUTdH0tVWWCxePLuGWQhMedTWL3mjYvXRblfAW62g4LwVqp2tX1HulS8zlJVpUSmETuPQYS0wVbql0i3k0TsyX+BP+XCVq1EViCvBx7wVqr1/iD/hjlVhU8hHSRdIlXrFULNNELU9fsZw320nhye7OHsjbz+Pujv8/7nLbZ/hZpxBDHnERz1xRK2rTZi0xIdsSrAqtMV6cDUsT9QLN/9PvIIy2UkwTDSzDpV1q2e+MjWT+RcRlB00Tq3mVLMl/mmAZWjr9VvYO2c1Yw3xwQOB7bJ196gdFgM9KVHHuBxw78EO+z8N8jj38uPAjzj3O0UY+nXzOD56GCDaeghZsOoU5weZTqL6H8wI/5ncNKQA/d16IcizCXCwmtyU53j/hrmX4Kb8Vx2budfC5wHkfHD1lwXsxp3EUCxzoHMGiu8dYuvkElvP7Z/g51VakMZIqZbaexfIeEmq+i0aw8jQa95zF6p7TWNPR1DiMtcHmM3gWMIrnOMBd1Xy9DGjqGcGW7jPYDgxjV3eh8vWoxiqaEEAQF6MVl+AXnHVyzy9zZvwaXtWR5cxYzxnbjOBD8AWHsY+Su45Bcx6Hs+ykTTBuxnr8xvaqY576wUjd4XLuvZmWKYt2nsUhGvDcdnK6ZhRhgT1No4gKHMNqDkyBB2B1NA8jM4wh3wuH8eJj8DXy/aX83DqKV5Sh+/i5xxrvHhPss/luZDgvw0psotmX20pUouxp+DTUaDiy5kluzhr32yqHKpc5454gscLBXc0jeM0GZ867G1x+5yheL+jZNwtscPvdORWXqJGt4/4Nmt/l18R5jR73u1SAm+wAP4Db78WxUbzdAb9rFO8W8DvP4H0qUscd6D6LEz2+j5zGx8jZ5XertY/noqi2nxK4Ewsam/zuYYz4XSM4mxVyz5jJ9cQe0ECfB2lmI7agCVcRbzGsxlGEeC9fS2nrbDcsRNkz6iflmqwnnsRFT0HXcKLKq4plzg235vC2ItjU2OR7cBSfKVM2Nj8Mj+9BxpnAekih6ZEJSsxlREFhc5l0S/hUwi6D4xwlOsnfFreff+p/ASeyw3MKaHlrzrE1/lEl1vqcSpeQvYLdYubMl22PBzn6uoqJ7eH9I/jWyYIkaibNX2wF/4q/8bmB83/n3H/wNJc5Eg7hFOX2qELMERX2qFr4xILsPrFQXCgWQ4gVoo70QbqlXqwUqzb7RQC7RdBdjhthicbNfl5lakSTu1w0i5BYC/9/AVBLAwQUAAAICAAAAEEA8OHFNKwGAAD6FgAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9LaW5kcy5jbGFzc9VY+XcTVRT+Hm2TNh3atGyWrUhLSTeGHTWgQtkqoSAthVZEp8k0HZrMhJlJBREExX0XRcEFcRc3UKTYKuKKIi4/+Kt/ied4vG8ypD1pJrTQcqTndOa9O/d777v33XfffTn/b88ZAIvwpwejkOVGtoAcuBi826QuSYxIalhc17ZNDpoMrsWKqpg3M2T5KptzkcuQY2oxJZgHD/LdEASMRgFDaUjuEoOxsKyKMV3rUgxFU0XDlExZbORPGsiCGQyFAWuWuKlExLVSzF9MVLwCilBMSkFdtrRVX0DTw6IUk4IdstgptXdKYjCiyKppiFIoqqjiUv70By4xr78yrYYeV8UNcbV8pRQ0NX2n34OxGOfGeAETcB3DpAwY8oQUCjHU+wJ93mo0dUUN+1MsG9TU3KsTGbLjhqx7MBlT3JgqoBTTGKamw3cqakjcSMrkSldEMUyZyMz1DcIRqW5nmM7dXsawf7De7htiva7FZN1UZGO41iAXM3gAWNPy6JopwMdDy20zKaZY9eaimiIwrGvxGNepFTCL67gsCalkcZU5DHlBTVVlPjBXmydgPlfzJKWkmo2F3PxFDFsv7b30lg/WsBuJoUGujUqcjV/AYsuwhIio5OBmTuUWhtWDWcjBRvRSActQxyAoRr1qxMhw0rR2cmsuVpCTrGGjtr9XCVhtOSkpJWYu3MaZrWHY5RvC6ttshis03FjLUOa4Gxr7EXZjnYD1uJ3MDMuUvxY40O6/HdrjquUasTEei1Gw6eS9RjS5sVFAMzYxFPXpJvIi7b0CXd4eV3S5QVMb4pEIQ0X/hJBQuzhLf1ExctEioBV30KY3ZYM4Lkm/6BedmJbqel0OKUHuQg8CuJMn8K0MR3wZzco80KU3gRPLTbpi8uEdrZBjmk7eaOZc7xYgoY0hlzajEY/KOsNyx0VyTEsXwWKd3aAgoUQ4zTlIEpvNgyDaubfCDKFB7PsrNtkNJVPs1iUzkgcd6OTMKJYOX25GulK+jt8DcihMeG4PpZAZjvas4omYjGpXwmRRDNvd0AUYMB2Osz5uDPl0+IfoHF0mBTvpcPI5JwfbGg+i6OIuu4dh89DPsIxntD0FN3gnkXFeQGuO+hBZuwNd/AS/jzPazXB2ZE/Vq7HU9ztUdpblTVZB58Ee7OMWP8BwbLiqtqth2/5MBdYaelCSz67TQjIvWRVVbohH22S9SWqL8GqWasClPOvvzpy7L23pFYRIZTPDaBom2EmRbBMrjEjRtpBUnuBXTtXNXyNycI/4Cjkq8KXxDzB04QDJAoajI5/gh9uO+Qzd/9vkP0Rb5jGcu2YywhBtmztAQreOv6/xjD9EH8ymy0KjFteD8kqF5x6PlTVnceMYvMs0zTRMXYqtlc0OLWQUuvCKB6/iNTdeF3AEb9Cp2lcdK2qX1imLAWsCQkjtidqfqoJo/96F/lW2DUpMsFpSQxHZKA9oWmc85ne6nQ8ENu2MyZf3MTFlZmzlwK91UiTSSCvm9+JNhr3OJ8jVWVdamLc9eBDvCDiI56n3Hu+9L+AFvEi9Y7z3oYAD1rePee8TAc9ZveO8d0LAM3iWep/z3kkBT+Fp6p3ivW4Bj+MJL75kGOtLcxsivV6u95WAJ9HmxRmGWb4hlf1enGUYl+7u1VqYg+/4Pfh7AT/gR7rvKsYmSTEpFlIQdoBUtnq5mlBPJbleF5EMQzbc+MWhfE+5pNJ93m65cYEq5EFFqRu/UxWSWZWKjYQy5pCjRoH/8d/tcuhyzvAQ9abQm9E7p6ob7AQ1GB6mp8sSepCHR/CorXqBpNn03ldV7K4+ibya6h4UAqcwpqq4pPo0JtXUkuR6W1JOKhVcpdIWVJGghgtEWzCbBHOra3uwwBbcQIKbSGFJon8Ktx5C9omq4uUkX1lbRV/qrS+c5iiL5izk07MARURkHD2n0bsMYzAfE7ACk+gGXop2oqRiOvZiJh7jloL9A9Xr4cFlW7aArv4u7oxeBFqqetAAVLecxoZNPdgM1NSWZHdjy/EU51TQEBR3A/x4GnelU6XAtlXLiAL3Y34vgi1V1TXdkFMBpQSgfWEDKoheDrezFx0cYPHZloqZShjaWTamkhAcU9SLaEvC9aegdSOeCptIsAPpYDssWEUCdm8qbDzBaI/bsGrkWg4c04vJFkMClWSX5HRjVyqwmIAHk/P1M21P0rS9qZgCZOEla9FfxiF6b6G4PEyyo3iL/hOtd5OtD5Ktj5KtT5Otz5KtL+zWafTga6v1Db7FTzjHWdJcP9P2P+/Kw6/4DX+g5D9QSwMEFAAACAgAAABBAK/7KVCUEQAARScAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvTG9naW5zLmNsYXNzzVkJeFPXlf6PJfvJ8sMYswoIcQghtrGtQAIhNiHxBhiETZCBGJOGZ+nZVixLQk8CnH0hTZs0zd6ENEmbNC1daEvSxNiQBbqlzaR7m7aZbrNPZ0lnyWydtMx/n2TZwhK4men3DcvTffeee+495/xnufe9/vtjrwC4VH7lRgEcGpw6ClEkKLvO2Gt4w0akz9vRc50ZSAiK1oQiocRagaOyarsGl2CGTZRMhMLeDYbVv9mIuaHBUYwS6Bqm6SjFdMG5QXOvNxDrMyPeWDy6N2SFohHvQCgS9PqifaGIJSgO9JuBASs5yPZ03zhTMmxQzGboKMdM7iAQDpkRbmXOBKIt8WjMjCdCpmXTztYxR61aHA5ZCTNixq1izINHw3wdC7BQsCTXdqyEkTC92ywzvsQfiBuDAmfEGDQF5b5xRfgT8VCkr6EEi3Cuhgod52GxoHR8Kz4uKSiI9gpWVfpO12DD5J4qX/bkhnIaY4mOC7BUUGjEYuEhwf5K31k02JCT4HSZGiaLMnH93mQkkFDz1qUbFLQSVRqqdSxDjWBalmFoqUB0MJZMmG29jT2WbZbmvELnWaFqMr2Guiz0pXbqpmUv0rEcKwSuFAo6qOUtuVXzB0o+AUEuXCJoiEQrxtBTsS+U6K/wN/p9FSGrYiAS3RepqbCiFSSJGZa1LxoPVgSMSEWPWUHGZrAEq3CphtU6LkO9YGEO6bfEzWAowB0SZAlTIWZ2Dr1V7SyHYI3ic7mgojKnqTKsGpSCrtBxJRoFWiAaidgue2llbjHPzEt5d7Pgsmi8z2vEDDqnd8DoHTC8NPggKc14PBq3vH4r3JhM9NMUahpZtO4PmDHVcKGVHsChik6fv6LfiAStfmPATOlSdWe0G+2135M0lVXRa4TClob1nHuWpfOsq5TQpmMjNlG1lhGmBnz/W4RM7HJjM9o1dOjYgqsES3Nxjicj3k6FhC1peDCmuRKUvjMZjwgurJzMNsfaOzX4BTPHzdQYjxtDKkS4sRUON7Zjh4ardXRhZ1YcTqGHa5bGzT3JUNxsj0bak+Ewd5sLZJO7ypkHdinUXSO4qPL0+DQFFF6rYzcMhi8KP8CNdL1nC5wFpTtVIA7oCIKepIWs1sFYYsjOTvZIn45+hPjeZ9ou1pZDWGXQAR1hMOAXqf2awSmbaLsLUQHz3R7B4rwB2k8UXpU040MqC1k6EioFFQ+aAXpFyBp0I4a9KuUOurBfJUI7tNWFgsUcuF7HDYo8HfDagm7chJs13KLjVtwmmJXLtykwg7Jg9R+SgLIB4MAdCgAHBC1nSD0Zyc4GCiXK+5VXLlTSfkDHB1WBURgIRy1Twz1jMLf30Nkfj+4zesKmG3fjXh0fxn1MPEYw6E/GYnHTspSB5k0ULTODFlEJ6wFl9p1KU44SPIxHNHxEJepHmcrtSZFQ1NsbCpveLUain7E+h7G78waDrMlEz0E8ruGjOp7Ak4K546pKR6vmdLnijJsG911TmYtLnkykJPiYjo/jaUKTFm1UPlw+0SFVdaRQ+AkGAMsMJOOhxFAdjZSIBqJhNf2TOj6FQ4ISekCa89BpwMgP78ldxfgMPqvhczoO4/NjOToVGqIBI6zS2daOjs5MzTRhiNLU4os6juA5bicR3RbjZpoNyxwPSxOpcyzuwpfIX+VhxepFHcM4KnAzisQT1o6QMuXsHIKpQDoqqM6XT5gpe0OkNqxws920XDjO4Gmxoy7jpS68THntvusMw6pLzVLB7lUdJ3CSFtqTjCYUNpfm2sTkrnI48RUdX1XmmTvI7MDV6SxKELYoVSRhleDreE3DN3R8E6+zbp0sgw0vy2sEB0MRb6N6qhqZYFO1xdo8ub/KNxVGDWr1N3R8C99mpRc0rUA81GM2h5NM3HEForOyacmes9W0kmEVcb+L72n4vo4f4IeCS94LEztO2u9tdrjOtZWUeTepl3XJRDKuIPgmfqzhJzp+qhLG+VOYQ22GrJZoxCxE6k+hGz/HLzT8Usev8GdZdSrjkO3khVbYNFkdOys3Vm1Xa/6FCkh/yWhdmSPYFuOv8Tca/lbHr/F3YyEqERo0vS3JuF3ckNPO1q0dnO+bPGhb6R9URP1H4qgyF4Uq5n5DLY1jgehlsIhTy97W/Ywbp5VQb+OfdfwL/pV5h3Gj2UgqL52btfnxmKvh34j5M6pyAut38B8q192ndv1fOn6L/2biHjTpEgHmrRlZNa6Kbiqe/07H73GKlthrhJMqvc3LImuOhsNm+rgiIgWaOHRxSmFWdhwnIh8rQUMx3y/I4pPqVe7JH7pnIdaUiEuKNXHrUiI6VZCHmHoyIkObjUSAMei8yrMVLS4pFcgul5TxpLhrF6OZlOsyU2ZRFXEzFjYCpp13x7Xd3G/E/SzmzEjAbMjXnytkyhyutNgl89RKi8uZdeerkHOyRBbKOZos0uVcqRAsyme+zbZlGGVTJmq3D8RLz+BumzN0DW5ZLOdrwrPsArmABdLZp5zuIRkpLhScayUDAWb/3mS41siq/WsT0YQRVlqs0qVaHbmKqBIjbCkha3SpVa5XkhJgu0KQJt4sv21PDvaYcbfUyXJdVsjFpA5Gk8S2TW2Xky0q5QQY7mWVLpfKapL0GxaP3n1msI2QqqqcWkhVxucGZ1vMIwPmkJWIxs26cDQlCBO2rFEJ+6RK3Q+45AqVciZSsuGWRmnSpFmXFmkdK5wy5cQ6PuggugpELBeahhIpf8lZdXQ3uWW9bNCkTZeNwgPTovxV+kZLeY5r7JZGxdzuybEsh/E02Zw+A+/3BuJDsUTUa8XMgHdLU+smc8jPprJchy5b5Cq7MFCYto86KoBWdTcXi186Ndmmy3bZQffKSMLMHLfMBBfi6dKIB5tT75S3cFvnumtpo/m+ScRpIlWNSJcuO6U7FeTSmlpUmX+KrS+fXMP4Je9jAqrsbu5uamtjiJfdYmjSo0tAgllVURPrm1WX0H24QmskEA2qxLkwK+qkSJakR4n1XnrBlqZNLetWqFJgw6AR8G9oXLFylVv6JaTJdboMCOvAc7JU6jeZ8xNU6DojQKQMpSq+NruMUNHk4rw1SV4WDWrBiC5RYSor7VNndQIhRTV+uTVWdaaMmrZoXtYM0HGxNEnokpS9gjm5ySYqLJiCAVW/X4Y0uV6XG+RGQjqfBrlX0251RlNycpXK7qacyLyZsSxbivW2mGF/+j2TuDS5dczXiIy2jgkDt3Mzk8r+rWZv0mJQkgNypybv1+UuFQInnHIyDFKybmZkM/rMcmgy3y23yd0KZPfkKWi3c05bZ+vWxs62jnY/A3wbD0hjNaMdsxxAGYjEdY1tvtaWazc0trcQRJsYL0q2dPh8125u8/na1MyNxLE/1BcxUrXOyuzsu2Yqx4S1DYL1Oedl7gxy8Fmbh1Pl2a+rUocewqKZVla3xaGImQrhnaogEbRPiccUhVMrTWOICQxwTnoBd8Z6xDKPfYvG57VFWJPGkzGeBCaYePCPcwGSU69VO+1DUSgc3pG6fXko12nvvW5navddZ723ERz6/7arvMq89r3coK6ZWj2QwtessDHYEzSWTCgplqzg+SRXUTGxZrK3Ny09WV12Llku2DylC5upliusydP8x1L/kosEu/4v8DzxNjE7Ln+WoTJHdUFc+6PJeMBUVQ5DWerLR52iY6xrikYTrMqNGHXTHw1a04vki245Is9p8rwuX5IXWIKOswxF9kYHTK/Plo0zjN5M4hyc+PbGRJimJ6UW2MCqg8XWEl80OpCM5RV18sTOoZj53gZTS555btXk0WYjHPaH6Hdl2Dldk6OqjB3R5ZB8ukyOCZbku+KdKEwZ6qnQlWWyenqxvFqCRXJCl5Oq2HYYwWAZjnL0q4rx13T5pHyKb6+55RvyTU1e54FD/oTLTNpXinXq2iNTtzz2x1d4jju+HPXr6cpzybcEDKl9dSm3qbPdpi7lkHWZ2zdLAb/Ohr+Nz83RYDJsVqSv4oP2dw71XfFyyXw9ulwaqK/vKO19V5dPyLNl8qxLfkDVLlZntx8RuKGElfWxKRJNqO9N6vObQa71FcKivy3C4qU5TDKTeeknZ6znlZOyUE5/6dTSxZMmPxNcMCX9a/KLrMSXi5QnsRQxLkIJCgAUYZ58SO6FyIf5ViD38f1+LBx7RwvmywPyYOb9LZSr775sl6tvuux/yJ73MN9LJ7w/Al3dzchH2H6UrSY4+BeYX30UUn0cWtdRFL8Id/WyF1FWXfMiZj3HUZHH+JwDdbdTByeWkaMXs7hbD5anOR8k2UZsIq3iu5K0iu851S/AvewFzK0ZYXtZzTGcD4ziQgdOoPZIhnURizBgNf/vhgGHzeIeMiji73JOG4a33ulxvga9tvziUawswGGP8xgagBGsdR6uL6wtb0l11xc6DlMfc9QHZ0qnfmuxjvtTyyyGi08/n50c2Y4K7GDf1ViCLlLtpEzd8jhUTeh4F3M03LRJQ9NGDevko/YmC+QWeSIt71Pc+8fk4+nNPk15Fe9d1TW1w9hQX+RxLvMUDcP3OAqdh49jK/XaWa9x1KN1jWDbjmPoBobxPo47Dnu0UfQIHsccT6FHc4yit0DpZ0xQm9N1zsP2ukqORdD47OGKAcxGkO8mNd6LreijFP22DNOVDLM11L6rvsAvWphDhKepKGUyGwoyn4ZVbHen9N1e+xqKyiNHjiPWpQzI//GjSNY7a8v3eZwvYGgYN+6oVVa43baC6ruzvtDjHMZdnsIj6dYh6NRFoRLgQ57CV+ud5Mh1zsXlaMXdWA8fOvhbSlN100ytfHZnzFVHZwAGuasIKaKcFSP09mAV4pxvcU6cM6KcYeEaJGyxO1H4LkppulMkK9RQomEelcAOjbNFw92nUIyi0wbYbY+5TlElzomDqjvL/CRYjhVp9/kNZVFOkSTMZykNjeJ+23Ttx3ETTf6gQi0V6eZ42SGU1jpeRu0IHhrBY8N4yuMsf6Y8Moxnn8enh/GF8ueH8QLxIEc4cExxUypm+yWl/xG8Qh965Ri+rHCj+o9k8FANN5/XYwZuwHzcSCzcjHbcQizcSpTcTmTcQRXeSnUdsJW0Go5TuDBLPWOyUm/uyQMFtpoqF9iKcNJpbyHVlWhMoV9cdFWlhj3VI/ja5ppRMI0N4zvtdIUfEdTLamwkPw59Ft4awc8Onfp1pstFmj/fUfM8/moUf1+AQwp4w/ink3jnIKap1gm8cwglx/FOV+1R/DsRlKH1OF99zl54NcPh2/ZvDzfRQofoyahmFabxea+6SqVL3I8qPEC6R7n1x0j5IPHzEBH4MAPAI5z1KNH2GHFy0FbTcrh+h+kavq7hTc9vUcpo8Pa7mMXneg3vnCKFw9bLKpLY8JmW0c+Yiz0Dt7oGS0fFBoJHBboF1aP4T2EcfFfUJxfBMWGkGxWN7p6JiaV2AH2CDv4kjfoEFX4CJ9OMlnNMMfJUz5RpM2X6sMyYKbNnylw2jokHOD20PlPmVgkzPb1T7ZG/VdWjsoCmkvNmytJhqTyIeexZJjghdcNyUemjT0FzHoLTMR56Urt6kqnmKVTiSVtPhSi48ErhCixoMpKKncfmEvh3DsslB5kFRmTlwUn8UtvbY/MpgmOGg4wKVMmVYiRXs1dFpYPKg2bKZcPSUO90vYyCLofyCn+XUzmKv6tQjZe/NCyX+7uKUrRr7RdNpQ1NDmG6xznmfXKlf0TW1RceF19XzbC0ewqfl63DcvWMMpTtPiq76otG5NqZYo5IHyOXDI7KHqWlfUfqncflti5GNrnjmHwAOCoffNWW8wDulJvSv7ekRWtiHgHqmXEbsBRrcTGuwGX0mg6+dxKAXaSIoBkJAnGIQLyRge82tg+w706GxruwwVbLNuWtTVlOuYhPgk8+w39yimFy0qAzPaihQEXCiTFtEbEqB+i6n7OtcFg+z991cMkX2PeiDMuo3TouL8nL6dYr8uV06yvsI9jljfT7t+V79vv37ecP5U1VTBAj8+TH8lN4ZL/slrdQLH8qP5dfwvM/UEsDBBQAAAgIAAAAQQBYge0VZgwAANobAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL01vdmVQcm9ncmVzcy5jbGFzc81YCXgcZRl+v2Szk2ymTZo2KWloGZq03WyObUtp2qQUcpUm3RxN0pSWc7I7SYbs7iyzs2kDKqIiWlAUqnKJFtGIirZIQ5Iq1hMFBBEVxQPFA+8DDwSB+v2zm2OTTdOnjzyPeZ7M/vP/33393zePvj7+MIAq6nIhDekSHDIy4CTkXqkOqt6gGu7ztvVcqfktgnOLHtatrYR0d2m3C5nIkuCSkQ2ZsCqgDXr9kT4t7I2YxqAe1Y2wd0APB7wtxqDWbhp9phaNEqSo5jfCgahNpDmLiSyUkYNcQmZIU6MxUwsQiA/ysFjCEhn5KCAst4WJWXrQy9j+mGlqYcvbpYe0XSwRIbu1trWts7G+rbWhk3CW76TgNS6cgUIJy2QUCdGnado5FLW0EMsSVsOGgHexHMtlrMBZhCzL6JwQ3uFuLm3OQPxvSzaKUSJhlYzVWENYMMW+RY0wcFS/WrMVbhJWK5XhQRnT6xmytKhP62UFNrl9htnnVSOqv1/zDqi9A6rXH9RZ7KhXDYT0sLdWPGt8SaRrSpsFwQoZlfAyn6AeZj6F7qbm5tJpkG0Ri72hBmuyWPF1MtbjHJbGiDHf/DiYbnjbTT1sdVqmpobYQOdio4QqGZuwmbBoGik7FNgAC03tqphuaq1GuDUWDBJWu30zI6amdPZWHturRsYWnMfxpPr9WoSl2OBOKcZ0HXpjYb/QwltvhKOxkGaykOfjAgm1MupQT8ibrS+bWO9t57hjMxIU90nJiYhuxDYJF8rYjiY241RE96isgl/z1oaMWFhon2G7js3nbp6uI8uth/tYR8IOGT60EJaG1AGNmfhVa7du9Qt2lmrTWONumo2agprIkTYZ7dhJcEVU09KF4EyAmsRRp4wukT4ZQU4fS+x0y9ht7/TqZnxnj4y99k6P1qeH8zjRLxHiXTrDa3PLIGx9uYwroBLSjF6Ce25vJ4ecwPTLCIADM0MLRawhQoF7DtA+9EvQZVyJAY6wKQYtqtXPEcsJwETcHNzNwlchGWHhKIfFiZqHdESEUlfZyTRLg1NSU0I0Kdq3q9H+Ts1ywUS6yPFBGfuwnwN3UA3GhP/PSNKk3ggGNTusOAQcuFqE+TWEyumBx+TmietsvBlvkXCtjLeKuF6Sij7X0V7DbORiIeFts0TmyuDCdULk6/FOCTfIeBfenVSWWAoucrqlmaplmDM90pTYZ1FuxE0S3iPjvbg5KcWaJlGlfjXaqu237Pq2V2C8X8YtuJX9Era3l7hTlAEJH5gQ295uCltan2a6cBAfknGbqKKZXAi6hZ1FibtDxp24i70vSmn01OtlU+mMiinceLeMj+CjzIHBzSHbFouSDCCcJOEewuIk5JJGAZ+NQ7hXxseFis4+zdqhDQmiwzI+KYplOm9J+BQXtXkEbJ9I5Q5O3KjeFw7xoYTPcFLOxjRCIY6RLiOi+yfxhCCflfE5IUgmc7WNJeFIUur4jHBfHt/on5fxII6yAdVIJMg5eLY7ZRTW6dsSS9tSD8kYxRhjcWD2cQbvTpH2c+3MSThFOLhwH47J+AK+yMKrgQAnY4cWCep+lX2dlySqT48K+IP4kozj+DIHoJ2Mbb0iipum007EFCvyVXxNwtdlfAOPTBhnkhbbju90S9XDdj1PUdb2unAY35LxqGgWsoJsUNvSgmyJSLFvi8L4BKF4npoYj6rvEM6dJzIatKjf1Hs0n9HXwCU8XiCjLjyJdPF4Wsb38H3Rj3Dd41u8hQVvdKdQvHTeHOmJWqbqtxIc2FLP4IcSfiTjWfyYUHIqKUbICSTLS7jenboqzidPasXn12MGXocWjQVFkPwUP5PwnIyf4xfz52NKIgQ5rl0kcekmFwpRUST8kn0/V8ruEC/bYhY3ti48j1+LKnGrKPFcmH9LWDuPUHFhGqZEcOEF/F7GH4RGshnPkaZwrxHNgxN/EjfOn5mqe4aMc+T6tDunGH8VF87fCCtT9knTgEu7Jfyd+5eUTXbjfs0fExiN+0VvZ0v8T/xLwkuiOeYE8syjcceUTiLvXhZZ/gpX4uROS5Q1u2q8KuM1UTUyE7aIiow8wXyIRIMZCNSK5rRwjoAs3cvXYnvtrs7GyyenhwUTPZqd5fxe29q5u7Hj8pYmn6+pMx1Yw52Uo94I8FmOjzvu1lioRzO71J6g6HEiooE9/Ya+mxl2Wqp/gN8SJF2TpoxKtICwIjnTTTMWsbTAJBAXhk6+TVQRcoTbTkuOLSmQUl1B82Z0ykuuZquIIVqUPHrZLRihYq7pZcvsfm1rzf+vgs0E8zSblFMXbkZCCHssDKqhnoBaYjdKJesIvTOLwf9K9WmZasdtXoLz5FhbspawfWbze3oGFfRdnUbM9GvbdJEUi6Z/VqgULDia6gzDEjdapEWz+o1ANMdJy120gs6SSJHpbFrJ1W3KZHp40BjQvD5basZQe/kqNExujrJD098en363JpDiDLar4UCQrewzjIFYJMWMMRdi11BEO73DOMuT45bOPq1Xg8FO7vdrcqlkjjanOyeDVrtoDbklKpXJQ2UT/W/yWM4dl13jguEZhCbmqu5cKmPLV7rIS2slWsdTGa3nbmKWUHGE+HC8bcLat73x1k6AX3zyDxYzLZdJG3iWmwzPqGL1q5YS5bgOKiEOxmqFypV9POMrpFiG4jciQ5WZtJETkJRapV/v69dMZfLbGAtQKbC6+k3DsoKaIr4TRBXdUnp5jNfMckWzC7pihJUekwUxEwz71UFNURWevjTF6OU9TTcVY1+YeW3iC4l59XBPyDIEOQMr2Q/VPD9RjUxL6YxcOo+wed6qNFcK5tL5M4brOUeAFD0+i1LLIz7VyVQv5vv0kLo/lxoJ690z69jM91k3fy5dKD6gnJIk3cxYfHejZpnyqSCXfPYc8wYVQbkpHNbM+iAbTsypGfbIKFE7YdUphbVEHUk3fCpQbmziwFjLo3EaAAnLKA253PRwf8I7Cr87sHPinTJ4L4fPxVk774vf3Yn3rsTvXvs3k/8zuJUkcvLKjXQQ/8qeh0CeUUhHseAIvxNJ/HTZvBfDgaW8zoacwFqJdPu7qOsBLBrF0hGcef8kjtOmp/BrJmUh3Ybv512BUcMMPA9igbYEysG74DiS4OgpHwOX7rLyUbjF+QjKH8DaPaPYsHsc1cAIth6x1RQMxJcXYBUrs5rFWsPnbnLxDiuSS9m8cLAkMi20EXL4WQkvr1gOPnVCQNxTpIyiYRzNQLWziDm2HoKs8G8HSyU5huFI3yjZ+/dOvGZ6io6iNT/zdqzwKEexSzw6PAWOo7io0DmOi8Fz9GWH86U7II2i57BHEGMmvQwlCO86eCeyCp0CRjlQ4OCdi7QDA+JA0Q4YN1fxWUHWKILjMOKUJtWthtCknG1fgRLW5RzWZhPHxXlYhzqsx4W804INuAhVUPkkhM14E2PdghrbLEuR+SqWS5SbfgG9igUknqspc1nCQHnsWA/K4o6iR+MGovJjMPc8BKulbAwxQvk4hoAxvCkNx3AdH7y9NavKwU57B7EBC51jOEC4HXeL1fuI+/mDI/jgRsmTz7a4fQwfJsRBMwszE6ARsbJBD1VnlRVmjeFjAugTabxzX7Wr0PUInMMnnq5InBzHp8XqfrE6PI4HhDAjDuwudI1gXHB5eAxfSWO6+QWOKcARfFOtcgyfuGn4xGVZVc6KlJJsnS5JgTMJe6ZgzGwMj/H4q6tVLN7DBc4Ch3b/pKuaIT5+13KK1aEQ9TgbDeyybWhkJ4WwHdeiCTcw1DB24DH48AQ77im08rDfhpfQzumyk4r5dzU6bNdtQeYJ9rxTwjMSiiVcz0+HhBvBE5GHOd74GrwSDkm472XUv4y0V5D2GnIExCtomJUKi9nTd+KuREo+x2fi9xpPEVtvFI8fw5Ps2KcWrcnl9xF89zieHMMP0jn3flJk29c2wfMtEwFQPoJfHUexHR9j+A3b1FHoSNh0pVjZNn2hOqMwYwS/qxjHH4XT/pKG4RPPDiOj2lFxmCvFJljYhxcTBqy0s7Pbrl1F/KtwVJdgD0f7Xoa8hOP7Uoa/gjEu44BUbSMVwPE6dkh43jYRa+6uk/AizVJ/Sa5L3A6JClbBZ6Ii5XvKWJF/jOLf06JqqgDGi9mljMqXawK1hMVLs0tm2Qj+M4bX02Zj1LGVC222y6jI9qREZ/JeMa2icqpg2HPs57n2sypxtpm22KutnKQN9mobbacd1GJXvTQcQjG1OrOojXZSJwr/C1BLAwQUAAAICAAAAEEAkoCV+MIPAAA9JQAALQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9PZmZzZXRSZXF1ZXN0cy5jbGFzc71ZeWAU53X/PWmlWS0jJFZcwoAHEEZaXbYBgyWMkYU4BSJIRkE2WKPdkbRod2fZmZWQja8YO058JbHBBud0HNOmtD4CCxJJyNGaJE16JnVz9EyPpG3qpncTnPS92UEXq2VD0v6xc3zzru+933vf+7792s9GPw9gDZ30IQ/5CjwqClBIKD2gD+r1ET3WV9/Wc8AI2oTCdeFY2F5PyK+s2lMEL4oU+FTMgEpYETIG64PxPiNWH0+Yg2ErbMbqB8KxUH1bb69l2LuNg0nDsi2WMpQI20aCoLVm4kkkY/WdDkWjqJipogSlzJUw4mbCzsa126FwuPwqyjCb4AuasRjbbiasbJytRqiP9Xkxl1BiOvbWJlyDfZiPcgULVFyHhYTF2WWwoVa/njBChFWVreMubLcT4VhfY9XVTBDjF6u4Xoz3TjRhiYqlWMau7zPYCbfmLPuAmUzE9Eh9UzweCRshVrAcNyhYoaISVYSbMvFYtm4b9c2XXVcxKYKEvDDPzn+lAUWoFtE1hGU5WOJDHeoV3KjiJtw8CW5pcexJVqhHOHBzJs42DcbGqi5x1SoVq3ELQWnvaNrd0bKRw5cmTdrhSH27YXNM10pMeEZJ9mMDGhWsU3EbGMUrgma0vle3GGqHopH6A3pwwGI7Q7qt9whwt/HbTjNkEDxx3e4n3JbR6zlKafRhA5oU3KGiGWyoNm3CuI4nFDiBcPTmqqTqSgtnYBM2K9iiYqs4uniSfxhlnCK2Ho5Zfi4D21W0YgdhXlQfMNiOoG53hu1+fmJTYpK9N2T0wRVDPrRhl4J3qdiN9ixZs9vNak/MlJmuyCA9g749Po79nSr2oJOD28tVyeqfApNJpHtVdOEudqgdtiOsZnNlxlzJivtMs/SDsF2mul/FPTJPT68ejkge6Cp6HGBG9ZjeZ4T8XFy3Sx4bKnrB4C4KWxuTCb1HzOFy2uVHvhA04ICKASEoDls7wpbFaiSwoiSqIgaTWaP6cHM/m2FMM+cuCflBFQlwwPLMXk7ITBk0JVP88CCpYhBD7Cidk3RY4nG1ilXREgrbjTKzYRX34j6ORzIecmC7vnKChmYzEmGtzNyYk0RZYKpxv4oH8CDbYw7FpKYS+6kA26WIvUfFIzjCzrMExaUTVLWGLcn7x5gtYfBXLx7xoxDvE2y/n7A2N4xdOaTgySxITkekCE/jGQUfUPFBfIizJTvuK9qSNmc2+0pp3tK0c7MUsMzQvJKH46XgORVHcYydwN8JI5l5M6zCmWMwsfpkcMk15Uz2Jb6iKQ0JH57AC9J4HCfoOXsglzhmwD2XhBfxYQUfUfFRfCxLSDvdRqUw6Gbb6kzQyQ4IzkbJ3U+oeEmKlZIwhMT24WV8SsErshRxvb1+2nC0G4lBI+HnIrbdi1/nSG9u6ZCV5DdUnMJvcsWxjBgnRndOoM5UBK6iuaIpZg1xY+LDq3hNwesq3sBnpgH2lWxsX59psn2BaQpJBk1FrOmMihTOMnePGeIylPsi68UIOzndwlnSYpxX8Vl8jscG9UjSaOudsoJNroWTa3sRtvvhwxekJn6R0HVti0Yuxc6LLzPKNra0tnS0ePE7XLh2NXU0b5mBi/iKgq9KJf/apJV7hx6fgkZ3ItnLPLM5gfy6im/IGlMYtjZzeGTo91X8Af5QFizDsnQB++zKDF7x4o8lmLdbVXWBSss243EjpHFw4hHDNiLDh9s72nbtatmoOV5hGgnBt1T8iaxbvBbawX7DUvCnhDJHdNis39rWcihoxKUM+PAWviNVoFPB9wjzx13HGqKm5H9v0tIjXvw5J8LddRVe/CUBouOvVXxfiruPtwkRPWg0RSJ+3pjwivpdfEdagL9X8QP8kDCjZ3iXnuA+gPURGn7hzmrMjxKcf1TxT+JHJWy1ROP2sIz9s4q38S/cVxkxOzHstFizKqeutUX4V/ybgn9X8R/4z2kqUBpYop8DtaOJ3bqbUHs1e9NRZwPjTtL+N/5HwU9U/BSXCNW/AC97ysmYDrMjYRhTet8xaOXqPGlIfqbi57yCY8blhpNjRCifpkmQjkiVBCxG0o+Z2K5QAXtynHaLbvWzqT7yIJ/7JvKqVEQ+9rvUbJ0zkTB3kt+3uuONM0ilYoVmqlQiwfNfScIR7detncYhW2hnqeSnMulReWBqXriu8NIcjlK67og181SaL5j3iRx2QjIS8dIC7t3il8HHoKSFKi0SUBbYLNli9ND1Kmm0hNEdT9pTWpWrZfjEITFhmUoV4hBfb9iIhHbqnNh+lNANKq2gSjZWD0raETorpyD7mlKiNxlzAieV0EpGjbSbAypVE28IS3vNRIse7N9tRDnyzu5Oq8zKLat0A9XJrne9PN2o0k1Snwp1q0Pigk20UqVVsqPJ10Mh8eYtvCTSGsKBLG3Qr7a72eOlW2VNT8ZkTl5qZPvietIyQl66TXYmvBswQmLr7VzDaYOz88gholdv1hlJ7eG+GO9qE5ycyyZ/XXfl7NYzR3D6xso9cLna0crVTi+q9nCWNDtb5pLWcMzYmYz2GImO9C6HF5u2uMHF7GCuXVR27+cO0y5eO9tt/s7oHjfmTkt2FFt+NcaIjv8/3LEy39iqaSm08/J66gge+6LQLl5bxj9sjbGvEsm4bYTGaAivXPMauC7ja/YWdH3jNTEJfrt/WUOvpoQwM6JHe0J6hVOPK1YRdlxzccx0FsFp4SpIn1lUrHRakNwwMfUkT8QVu+JkE1DBpTB6LT3qL6FfdfVzDai4aXx26UyvuJFX43XBiHto7GtnAUFjU1jyr2zyfrROTOBl4g7TtC07ocd3GHa/GbJKCqnbRzr1KBTk7TtxwlaMWxuODZoDhmt0+rRqky4T5C3DCxPd6hKmhW7RY6GIYVW0muZAMp59lzSJsWM4nimsd2VfkV0RzXok0s5FljsF3oM02v2Glu4WNPeUV+umbo3DaGm8Fpqx3nAiaoTqtOZ+IzighW3LJbfqvNRP6Ld4AyybI40bDBYhi2aIybQeg5daQyNtiMezyanR2A+acxav6VrMGNLCLKBXY8uGNZ1FDCXMWB9rO8BrNWlhtosLZporZvB+TeOgW5rexws6U3Ert38ozG5K2iKCTQqaCSZnQ8xkJCTEmnzXhHVY22b21GncAJpDE6hXWBrvKMLBGs1k6UbUHDS0btfc7jrGQsxHJsUVOqhSgizC0ivc3OoAkOOl915GwozoxLev/9/jIvePaZXZebNhqZT2sFcGpfkZUqmLuB/hKR4b96gWMg1Li5m2NhBzXB12QJEuAzWaZXJ8orqAiF0tIUrDp07bFE4wJJ1TQCdAY0za5SCPBcYFksS22yk0DZq7MewWPDEmpQ0S3N5HuI4mYlCrnAD+qlIUlij0gMzmQZX20hovPcxlo57qXXIvPcLt+kT+IUOwzj54VLgeU6mT3u2lxwkbqU7rmGQ3mzZsXbaMc4wLujZsJpkiwb6yM0HOS7yjXO2WTSfR0j0z81N61hZLiWhWvznENrGfEpctY5OeFJOeUulOCcszvBvJnPOl9MFp/uGQ2D4rQp5TqZ06SuX8SN3KxiSaI7pl8UaaXpjmv5YpBZ8Xikn1VqEXp2GccjLB7Vz6prhnbgp9jLA8p0M9brLGH5yjHYU+ycw5pZ9Cn5rUumQiZblpYtzIG/w8AAVYIP8HgaiJ3/LoDsghgMrPfvkX0bmXYbZzv965lwgXNTPHRn7ahnx4+L44cBYUqD4DJVBzBsWB2jOYFaj1z0lh3hksep0piFr4ugCFfA0wTzWKUMPb1FqWX4dFqGeSTbQ5LZfOslympIWB01hUnYLW4Kl5E3NrTqOi3HMagRRqj0PxnIQn/5aCOQXHUf4GVtb616Rw6zncPoKWPJxAgeeUQ/wmFswpOIE5LKu42hkZZcORwk73szfAKjpqLqIg/5QIm+dQ1pzDu0dxtxDuO4lnhbZbDHCkTyYKOtJOIibmphA6MelrvytiV20K4ePQnE8pRI6jzJneOcRHYQvRobTFh0+w905jlkyc347LTCbIe8iRl3/KiZh49QD7FVgJH1ahguN5O0e0FWuwH2sxgFtxEA0YRCMO4zYc4fv7meJFbMCraMII7sAFbMRFvn8Dm/BNbMHb2IofYxsp2E5F2MG7/jaax/cF2E1bWFM5Zl7CEgXVG+gSFtJitWB+xaIlvKFnwNBW2uaCo1b+H+f7nMtBnOjAU2OYKATxdQ//jtJ2npGwPsYoFKRsqz2Nhy/C63/0JAr87+W3ilE8DjR4WKZScx5P7H0DT5V7yj2B6praUTwLnMXzKZxIo2KGeK0mhY/PKRj31lxGPXAXz+Ju9tU+9s1+bMY9zsxmIl9tUlD3DtbylaiVxzxs5w6eCm+V09bRt9i2Ir5XcTw+OYqTrj2Lapw5Bi5OQuYKx4Zq/6+VeyiFT6fwW6dx2n/OQeroKD7vQMfhZhzwFC44QEjPu6Ta/6U020nMrvb/drnHf06+nMObPNZQWF6Ywu+ewCK5/57/j1L45nGUnsdbe52Bs/j2BZdi4Xl8Nz3o/zP/X6TwV6P4G3HV317IbNjfNShpC4rLlRH8A/Ecl8jTjwhv4MfyKYX/YjJnZATv5OEW7xzvCcwW5bWCUiKR/+0LAXZKx+tjzo/hOr4GObwhaDCwHL1cjMIMvF4G3QF0MYUOE1HEGecJHIWFlzg5Po0kvowhfBWH8D0M4/u4Fz9iQL+N+/BTHGZt91Mh34vxAPnxIC3DQ1SJh52g3gDfJSzieApcA7Rsl4JXL2EZX7VLqFJwcR+Pz0sHu5AD/Ra18XUPOsdwnO8Uy1lj2Up5TpDG65rPITjCFfNRfu5idKVZl4IcdPsCglzibHhtCu4fZ/of4Icu7h9htEk93XaePHvPUmFrIEXKjpoRmkFcclbzQynhC2jYWVtGs1M09zgWV/NjuQSNrnMGnacRWpyPzpM//0r1a2Ou9zuSn+TK/xS7/mnO82cc95Qg/x0UsxsUUtf8hInTS8G74JOzNtew9a4PFkwwbGl1YJSWAyNUlYfq8YmlFT3Hio5ycT+G+Xjelbm71CcLs+ucKqbLd/xaU12TotoU1aftfn2Kj44xGzcFLttiNkRMKaymMwhMpT3CtNzTuLRr3BI0j+tOt8RghG7OQ2eNPE5inumQDfA9wgUiWpon7ZQ7d80NildqTIpWT1W5b7xMsPKuDIZ6zuDwVK4t3KfcJc8ObaWjHygto7Vl1FBG687R+s9g5VSupcinux1f7qP9fB9EKd3DFIZz7XOuYec6QFGmtSnJP3k/5FzvdUYP0/38k/eHnOt7XNojLu17nev73NEn3NGnnfcP0IfoKB1j3TezTcvpeeLVl05gPn24UP7MbaOPbCinj+JF+nih/DP1Mn2Cv79EL9MrKP9fUEsDBBQAAAgIAAAAQQCZOfKzVRcAAMM9AAAoAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc81aCXxU1fX+zstk3mTySIaEIIOKQSKGLARQtoQiIWyBAEogGHAbMi9hyGRmnJmwtNqqXah2dakVahdbW6zaFhBCEqql2tLNtYt2X+y+761aIf/vvnnZJpPMgLa//w8y8+5795x77lm+c8598/XTvY8BmK+1uaEhS4fDQDacAs8O305fVdAXaqtav22H2RIXOBcFQoH4YkFW6YwmHS7BeGtSZzwQrFrli21f64u4oSMrB7kwdIwzkId8wYV+c2dVS6TNDFVFouGdgVggHKpqD4T8VZf7YrFd4ag/JshpCYdaA9EO0y/IbxjkS541it94AwUoFGT7/B2BkGB6QzjaVuWL+Fq2m1XtvtZ2X1VLMGCG4rEqa0ZVrfq0SIsMTMQ5lD8YbguEuNbUhlElarCmWGReA5OV+M5dvlDc9Ktb5xk4H1PUrWggbkYFxSk5RTtDVZutGRajYgNTcSGpomYkHI2PRbXBmmFRlRi4CNOV1Ka/bey1GqwZNbkoxQwdZQbKUSEoyURBgvP8ZqwlGthmboqZ0caWqK+jLmr6OS/gC1JXy0tnpNP0sjEYbDBjncF4jRszUaVjloHZmCOofc0c6YS+YFBwcUrxwh0dVM0aNVjRGe+MmhTgUszVMc/AfCwQTMuAhku0mVxoApdIDoYaHdWCccPc1E2jLTLwBjBC3B1my3ZfKBDroAqLS5P8eUbSuIARuMRALZbS3L6WFjPCZWeNRdXaGWqJK/MvDdSFQ7HODsv8C7HMwHKsEOit4ehy7o7BV5qGTIXyqmGhvDFqmo1m3I2VyMrFGjToWGtgHdYP23Gj0o1LObkvHqZ7TiwdKmC9fZ9SXYENOhoNbMQmQcHIKZR2uy+2ztwdt5Bli6LYbOBKZSdHiLd1bBmGR43xaCDUptR9lYGrcQ1BIaacRFBd2pA8jWpLFTaxuC9uVin/KrEcjA5yHXw6thloASFo2uiYRa4tgYgVHK6IDWDW0hmtM2OkhG60ok3HdgMB7BBckAacuCzdtqWd5hM0ZLhsKr2kECSIDh0hFSRhwZSx8UawMGN17wh3RkO+YFVtJMJA9xPgrkdUR0xtOT6KtpNo6DupJG7GTgO7sJuRY17faVmlqHRkvCq3WoM3GniTmprl8/t13CiYNLiwDQAbzNbOmC+oguktSg83MdWk4pcKEm4ZRWcJazRGzBY3bsbbDLwd76Bvt4VNSjttLAsqGsqu451jslaGzsFe3Kbi4V0qOWbkFEol7zHwXhWYeiC2vCMS36PC6v0GbscdVsLqCO8kEE4dCiIM/JpkaGpSrnOXgQ/gbpIRfCzk9A4lqwsHg6aFPtb0lbhHVRp3K0XvN/Ah3EvCdnOPBSvjh2GJWlCJ+hEDH8XHWCpEzbgvEKpV+D/qEtTZx0cUKBaq3Y9P6viUgQN4YAwf32DnamfM1xEJmkkorkRKFtGN+3CPYv+QgYfxGUEefdT0D6lxhkPk+oiS1Bck/As+p+D/oCCS2huGV0s1o1sjlXFSJYAB+HfjMB7RccTAUXQNw+d++ajwQOvlUTPGBJykhpHsZjQpS3Ub6LEtpRyIllJuddzA55XO9WhYeaK/gBXnYwa+gBOMSOpc0P4ad5/Y7tglWUltwkOUpR438AS+RInMEH22xRyEtEHumXGb0VSALJw08BV8laEdN2PU1bKMtpPSPtS3P9BCLVme/3UD38CTBP6EPutbk0IyBZkKgKdHpHWrTHlKVejP4Zs6vmXg2wp/SzKBC5WNfR2mgtznDbyA71JvO33BTnN9a3qMHMDr7+MHOn6ocP9HY0La6lg4pMq7rRnxVSjyEwM/xc/oSpFObmlBCoEygnEXfi6ACotfGviVgsacQMx2f3WXVeRvud/R3GLjsJgvgAMnVX7/g4E/4k8sDGM0RXBzONpOPLgzRf4823Q+qp8OF6gmndcUEJQtif9q4G/4O2urXQlhm8+60ki3pHLGfxr4l/LEnIHC2Y2X8LKOVwz8B68KKtO0DNbia/uJ6fit0fDgeB0dV1CXsl45I8ZWOJ420KfylRZupeOJGKIpxzOY9NZHl5mtPjYonCcOQ7JVueFib6syVow7Fd0Ql9qp0V87rggEzVxxS64uBhnLuH4UDgXCVa18SKyIs5KvSSH91lQbGklc45Z88egy3pACKRylxExYcm24U8F8jupw42aoltfnlKZiOWM1izgpMmSiqN46ZiYme4ZI1BBWIS9emazLuYacJ+czKQ5/zJWC/GpSOGKV/6t1uYB7TWOUFI3hpgjvKd/SZapgTiZWHSSuJ/67pVimsSaREsElpWfoFvWsaWSKTFf0Fwu2porsMxcpVdnO2ul+mWFImZTTieLRzlicPXGL1YQUpXLwLcy9UslolpkKUEeLz+E0LpklmOkLhePbzWhxJOwvZo9W7CsO0keixTvNqHKZ4nBrcSAeK240W1iSzVSCzTHkErlUHdPs8gXiGa/XpOJonio7byqAUxYYslDYYJ/T4Ws3WVsQKDYH4ttVlRH3UWNJ+WaMjkYWyRt0WWzIZbJkjGqvjmZsowM6uRHuULBibLkH0sfYDGtcwpbeCJm7ivuj3SXLGN9ECipz6H0l6QpDVsoq+4yLyrsyI+WdhVjKUqsNWaNcKKfDtydxW0UqG/0XZJ2gsHT1jORI1uVyKn7Mk5Plu9XhBVdTK2wwpFE2smxo9QVYRZaNvZsBUquW0qXJkM1ypVIG+789gsCZ1oaqGMy4Nky0tCXL/QFVyAdliyFb5So6RGfEbznE4lEajYw4qh255BpDrpXrWANYO6qN1SugLSlNWf9tDPPpCnvEDiFHthnSIoxxBwsRfq3LsLZMU75uYNPMWpWB0iptumw3JCA7xgiUzfbBp7PFjpgdycdU6XeTqUzJDVYOXpKgIR3CwnBcY92G2rXXNq6qvXbO3HmCqjPEa8UrYsj1Sbzmzp6TKzGJ69KpUvHO/nxlydAQUEX9vDMpLAfoasgWDaxpZI8hb5Q3cdWO4cXJ8GNGOz5y5EZ5sy5vMeQmuXmMqjPRrZas74wzGslMX7a8YfnG5YSa1G4yksZa6q2GvE2to9etql23cvmyArhlQQHTxwJd3imoPvOsvMwMmsroLrmNTnONmlHNDkLebch75L3ExqgZCfpazBWBaCy5ah89XaQC+r3yfpV8b7farrNLvoPuobL5IrlTMbxL4MtYiWeJ14QHQ65ROfCDhtwj+6gqq7Niops0DB+GAI/y0w8Zcq98WEVjOLJHtWGlox2HjHBHlMpHDfmY3Cfw+oIMu9TH/xtKkynTFsy1o3Hrfxcgn5D7dfmk2umnCKyvjV3yYVHiPH2cPGCgVj4tuGwMfMrkVN0tD8nDunzGkM+qqF105iFgbcCn+BK8O/ncJQcJIyysijc2NLKuCvlj21nnFO9iiVOsbgepZzPEOov1lRorolixyqIxlVcPG/KIHGEeCZq+nWZsfcQMqbOlkZ62RZ16LpQuQ46pNiS3vw1ZY6pjPukxpFcd82XF1LFYrnzekEflMbYrdnlH81elO/hLGrvxGzlhyBflcYJIIkX407wAsU/35EuGfFmdGTl9fr86MJKvyFd1+ZohX5dvpPeSVA6SeIsUSWg+v2VYZc29FZSOiIoC5Cm8y5enVfHxDBul1Nl5IJUp9T5nyDflW2qFcEekM27Wt9ZuS5yV1Y2aKkZhl+I4QnUl32FzLM8LZqd/F5eEY+pMMos1XmOgLeRLvNSqG26LRWd8BFGzuEYwNz2XEXcUXU/axirx3jbtG9rkqE7zHjbdG9d071ZnNDF468J+U72dDoTMdZ0d28zoRt82dTT8x//Ops7KNP8LRbjM3YyWgOre3QNle0yXF9k3pCjoBWYyRI/qL/2QsOgMHX2x5V1fLU2/zGsDEi7zv9nKuMa4r6Wd/G0fW1WazDVFfM3IYI51Ks9M0BJQbAtGvNVoGmyux16LEx/NZOL/I5MMF0yXP/Q7bCBcVb9+wGF1+RNboEEKNi9mNNoZiZv+IXP+Ipg8OGdDJwXrMIc8/9so7zWTmkPBra+PFl+z0ymLZlu1YJJlXzezDZZCmRktg19pDCVrCgf8dvjkB30d2/y+Ems7JbNnCa5PUwi+3htU2uyXIvHapmShoDZtqkjDtZ49k82VZVvJguHD+YOHRmewz0ze2Kvt5NkrWW8ESuYl35hLOBnYsI0wJZemunlJqptzkmRP/2Yz03ceSvZCe73BH+aUzBb4Uyvr9USnURafZb35H621HdgxM2wjLaEaZAXXeQObmqnmCTxLw+F4LB71Rdaa8e1hfyzfqeW6NUMbp2t5hpaveQQXDq4SCO0Mt5tVDZY4pPC1+lri4egeNgcdQ0dPDhXNJkossIrtStCMlTSEw+2dKfU1CuHGPRHz7B4mlhybdsbIp3W+YLCRNU+NRytIOoge/dimifqbwGZIKzK0LM3h0c4RbDqL84T0XuHRvKP8VKUpX9fOVTKcZ2iiaR5tiqB89COIEc7ugZMcpioOFxoacIcHu3njInVjuiF9Uu6Rct6YoW6UGXLaGlWoUaUhpzhyalVubZY2W9fmGLJQY7iWjFBvQhGJw/kV/X5zz3/fb1K8+UrxMjfZB1wa0Smvotj6CWii0xaPNj/1T8YyBEQqbaFSWrUh/5FXPdqiUexZT30uVhMvM+QVednD/1hM4jp1b5kh/8Bil7aC2UJs8RLpwu/SVjHAg+GYab1lsZ+S2WpFuMaQl+Rljtaq0TpD/iX/9miXCxpfH3cdlspc2gZ25tbpnXhwE1fdpFZtMrRszenRnMxC9aGQGa0L0g/VsVW2xU3XtgouyugXFGTff+FQZZGuXTvGeefwk2KBPnhlH8XpWguXzsgZdc0cVu6lmkrxEpMxC7lgUEFHgfpFMq8K1M+Lre/JyIfId3mtyfc4Ph9TrPtTcaH1fRGmW995Q+Z9n9RAtvyA1z/kVQBZ5A3MLjsGKTsOvfkYco7CXVZ+FJ6yiqOYUFZ5FJPKvI6jOLfMm30UF5R5nUcx7RCJRH7Ez+nI4edMOFDBhaowgUJ7MZvCzEEJLkEZLuWdubYAPybZT+RTyLKWnwnhP2Bi2RF4enCxoAuVXbjkBBZ2o+bgwBpOa9ZC+Sk/Hbz3M5vbz+FWP4G1NzOPqlLKmmjvo6GsvBeXAT2o01A+yC2PmwbpXKScgKU2r1/w8/N4wOb1XVsxweNYSV71a8t7sFqwrrIH9Pp92MQL5toTaK52UDtd2Fqd7c0+iQruZIKXl924tgsmR9PU0/YjiHShcz+MCq+jB3s0bD6AvGrn4KjvgYqD3GU5mnEVbqAUP7L0k8vPlZR0Faahnk/XYAEacDnWct7lnLkO12A92nAFdmCD/JKzpyD7FPJ1rNFxxSnU62jW8dxSHTe8DPcr5JvY7a+oqatJK9Zu19qaK6W8k7jTN2vc2c3deOs+6HIAhUNv7z2CWw9aPAYt02StrEM7Zz0Xo55/Lb9JmJjU2RQfMqVfkfb3uoRCqx1KA5ZKl6krW6fZ9DXq9CTyK7zZ/foqVmKo4RDxjMqB533dFT14t+I0rtK+cBwa6VhqRToXl6hUa7xPmYiP7lRyVRzDB6udXqfiuU/oOB8m4+O4r5mTLvA6u/CJY/h0ta5GXXiwzKtzqqMXnwXZH+K13oNjpKjwOhMXamJZRRd6y7iNXjyq5n2xoqwXX1Ze+TU1o8IS4tCAQptQxM8t1NlWeGjgmTRTHQ11Ha5FCz93wofbsA23c3QP/PgYTDyIVrJrwzewHT9jTP+ezvAPtEsOOmQiQnI+wpaBzkX2aUyyXEN5x6soo3e8gvPoFgUjYuu3/HtUHrPj4Xe0risRD0/RfM+MNF/jSPNVO6ni7EehNWd5nQyIxmYHVXMEz1om7MZ3GrvxvR78OEtZ11Otc3bBi/a479OVKh5mYjOVMTweYpQkTtzp5HgXFmI3vX8X572JM/dQZW+kKm6gCm60Nj0LjlPw6FjIHfcxhnQdudb+FybuJQIEYkWIMRghv2NE/E1m2vt/Dz3dwe9a2/br6DK/2IepKtzLy8q52Qre+fUJ/IbW/Z2y8+8PWLA2IfGQd/+s7v7l4QFLlxG8gJu5mVsInG8lMr+dFtqLi3ldiVsJnbcRpG7FEtxibcQN7VVU6ji8QSxjOcnn9/JHfvbijkS0OebRTBO4QE2/mWworHb0X2TbhnMqH1WGk/3qyjacTp9WhnN5XUfwj278uzqnwqt341SPEBBPYI03p0eyNOyH7jgAR9Y8NyeKM+tRNHdLTrfkzc/1umjp6nEWDrq84wiC1XkWDJJxe3W+N/+ITDiJoom51lWXTLrr3n5mHm8eb1pIOW/8cZnSrKR49rgUN3tzxntwTC70jjsmF1UXFI3fh+lWTOpdUrofE71qCbeKPzoWyff1sywscu9HSVHhfuSpcB3XJRX7aBNrsjev3/caizz7cE7R+P0oSHAtlKoumX0A1TZbmctYrfTqRe59KLJ00yvzAW9Bt9QQyAultlDq1Gh5gqXXMci+yLMf0xTv/H6J6/ehgDlCn5jbLQ2D/p+beO7N7ZIrDpzexhgiuMgm0FiWAhOgRBgShUfnVvbK1fSiXvHRscRMmFVXOrDisUxd2WZ1WdtwUSqXjZ7N/WH2zWTWh+j3ATkojzCGrG9ZbzvsHcznwPvpsLdjPEeTcSez0V100A9gNe4m8NzD2NtHl96P9+JDvLqXtvgwHsdH8GPcRzj6uEzBJ6QK98tCfFJW4YBsxAOyGQ/KVXhIQnhY9nD8FnxW3oXPyUEcphQH5SgOyQk8Ik/giDyDbvkJerQy9GrVOK4CQ2pR1MeaJymw7fAGTqMuEeM6XloifUyh+SlnDkwSh3XJ/9cDS+Q01oro8lDWEnkVE8UzqY+lVWHGLCxagWbNaO5jGJ8xbVaCVpdF2VP7WL7kpmEALNXlz30wRtUJYe4U5uryV45ewawR4P93OsHt/ajCp4aFVS8elvbDEu6WaI/sGlIMPdlfDL2k8kGX7K7OtvGn2lme7Jd7h/ml16XghiDjGgoyDgtk9vU95c05iUJvDuNNJRSGtZNpnonWdVwWERS+gpzDcsMBOA/LLUyw8naGJL/eAXrGXqJHodxa8GKXvMvrOCbvOyZ39Dt9p4ofr7NXPjAkgHh/9mAeXkxMBr7AsusEkfqLROPHqbgnWHZ9CTcyf78DJ+nkX8NRPMkZJ/nvKY6epqM/wxz8rIXYD0B/VTkb8045XENMQVu9ZJkrYY1TWJ0wXh/Ldfdo8+xE5Ug4gwu38X8f7ZSOIHsogS43voSKPrYQWQNkloVH2F91inby20SzqORXqaqp8h65WxiF+3vkI8Ra+fhaO7WsK6+s6GW9l6i3Kwfr7YksAYFv8fPbvP4OK9TnqY8X7KX+6XGrbtKuRFUf4bA6goryyi550IarSxOWG+w6EnXn86RlX2rTTra7Cc3xcNK8pznvlQzm9Xg01V3b867jtpXk872O8sqEIOI9KhMqKvtB1Ovor+uLvA6FsQNPjiIy6EuJhuMoPaqLTcoxyzeyIPO42ikpt1cr5b5VDe5RWaC8vFA+R8ZdcihZxneT6vQZU72TVH0DVLV2vT/ForISkpUTadujg8l9sFRJ8OiwBM+Gdt4S8WjqrMf2jwu4G7VDvay8oku6k63UPuheJBNSJqQoJy+l38JyKo/lkxzvki/0yBPaSENv97jVCZlNGLUNU8vVTg6Holk2FEkx+7LyXnkS6JWnaFl51oaWLvl2f8PwVLKJLqNvLuG/WmunuargclsIOZfrZ2tOe/1iKk9J5VKtwTF5IblRXYIsTTWPmubScqzE6dHcvDdeK9QmWleTtMna+dbVBVox/9TVNK1Eu9i+Kh24KucV22TtUms8T1vAP3VVo71BW2Jd1WpL+afmLLc+V9rP6+3n47UGbb315Apr3Kht1DZrV1KuOZT3OezVmuHVtkirdpUzR/6KoHa1M0e7huPrOL4R92u+JV5tm+bXWuH9P1BLAwQUAAAICAAAAEEAFMzI07UJAADdEwAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QcmluY2lwYWxzLmNsYXNznVh5YBRnFf99uWazmRCyDZQghQVC2Fy7lBYCCVCTLZQlm4AsUELUOmy+JENmZ5aZWSBarVatZ7VVq23VWs9ovdLabkKiBas2Wu/7Pup931cVi++bvcOG0O4fc3zzvvf93u+977337WNPTj8MoJ1Vu1GCUgllMspRwbD4mHJCCWiKPhzYe/QYj9oMFdtUXbV3MJT6mg5VwoVKCW4ZVZAZ1g/yE4FofJjrgbhpnFAt1dADlq3YPHDQ4mZDaJDrtmqPMbiOKYq1S9U4gyecWyRim6o+3OnGItRIWCyjFh6GtcXUjqr6YGAfiUfVuKJZDJKVSEPc7gtfIpDOpmKL12GJhKUyLscyhob5VUV41OR2yooykyuDDI2+CxUWWcOF5cRBgqDoSowLc1fIuAIriV4jbtMKDFuKaLok3R7ypFfGagH+8pgyyoOGHlXs61V7hJ4IuW5bEtYSVmeqxaMJk6gIXMd1bipaJP2+81SUO1AkrGO4zJFVjUBob96H9QxrcuuHNI0PK1qXOZyIEb15ck20mGEOB5S4Eh3hgVFlaFQJRI1YjKjsES9ZWRdaGDZGuWmrQyqh5l57RLG9lqX54xlf+2NKPE6W+s2Exi1vTLGjIy60EZY9XV0Rb9TQh9ThhKkIfd6TZLZX8WaolhBgWJZzaRrEfj6UsBTNTeF8pYyNuIocOuT4tc5XlGKGTYLilW740S42yxaGJcV8T1ukA50StsnYLrbIRcLJicxI1FRiDHJcsayThjkookuouEbGM9FF8aFae2jrkEfyFus2DI0reqcQDMq4VixUloqsXbhOwm4ZIewp2M4pfKSPH08426cAfWqzdzYdcSFMgZoB46HssEnCXobm+dyZYj8QUSwt6DxaLjyLVrZowC82vT8lISHC0LaAFnsszq3AvvTqbuxHexUO4XoJh2X04whDtYM5YataoFeJM5QYQ+SaIqYUMS5cMJf2/bPxHAnPlXEDnsfQOh+27IYRfiAbbX6Kck6tZiiDQU2lwM+OXeObs0RT+KkodRAdlREFJZa6grDeqZP7OHnN48s3I6xadmcVhkD0jshQcYxhUeFnytvD3BbuDjVdyIkEjSEghk/lICkJeySgGcOqHuiKx4NzcYy5MQpdhgHi303K9zo7mcDV+uZyLLxnCmDWnFRZ6JP8ITcaUSrK0gkZJ8XGdNlGKnhF2hyT8Xy8gKEqL2Uw9DzlApA1VugJBHPKiJIXZrJcodDhTRu25gmKUniTjBeLvSenM9R+kaDcuBkvlfAyGS/HLQztC4YAJbtAxNKytY2Ii3OToXLINGKOSobeonXmaaomjm/EK2W8Cq+mkkEejKQqKVm4IStKez7tzrmhcYrEAgWypPC1uFXC62S8Xris8dKmUQ2nxfucvHUzbheTlwla3yjjTYLWWss2TL6vIDO68GYZbxFfa/JCIPXtLtwt4a0y3oa3M6x2+NKphEVHFNPiNtGm6IOKORhMvROrroORG7oiwVCIYXn4Avm0XKdIqu+QcS/eSTMIcPeYLVyy0jf/lKaBbhfezVB+2E9R48Z78T4J4zLejw8wrLt4BO5SomQ29UxVtFbIKeBRivHO+TuNhVRRTH+QYUWmpAv8XaapjIX0eMImVVyJuXEfPizq2kcItG+gu+mQAD0h4348QLVn2OkVbB7M33XtaUSiS8hpWniHCT4flPEQkmSjbQjOHDhUw3xNA0EJU7SjMpqFZ92YRLsbM/i4hE8IEh9mWFq4SA8fi4hgEVEbzp/bORCcCygj2ylUnpXxSTxCkahoqmIJv9YXZLGdOjU3qeRH8p/GZyQ8KmMWn6WUmpMKGtQLRdNpsExz8q7fN4+afPWO4U4ad+MxfF7CF2R8EV/KNGCFMhR+qi20GJQdlhbADKXHKeN+BV+V8DUZX8c3qF5cKEK2jihWn1OxqKc/ImZ8S8a38R3RRDjDhU1QNjHP4Hsyvo8fUNpXLWLRqQbz9EFHPCiFV8z5sYyf4HEqTBTOBfFz9dOIaOqkf0b47BHudZKDl0zx6oZ3lFNZWkMnGpQFjUFSXhNWdd6XiB3l5gHlqOjsqmn/R0cpAzrvEn6TIdlZP9uRMnQsWE2cpq1YLy7h95RKcsP7E1R1YjxPuTv7TE35n6iBEQH/F8omF7ebJkaMhBnlqdNHTe4g5BcTqeGintC2bFOJ93J7xBi0airwTzf+hX9LeEK0rv+hXjQHTNVPGKM8DTt1YMjmnTvz/ZIWTCndTQmUylFD2DBGE/Eix5P5Jh6gxq6I+MDFO4K0iqCiaRHV8f05amCFBzqYC08yrGIZ/zO/N2iYJmnwithIndT8LkaN++askHNc0CguvEOG6ciJY8K8c0sYHU6cuRY/IY5KIsosv7eH87jXIC2qnj+BklZIpzQZ1KhgcUti5eTViwcSbejcEbnciSqJVWYqxEL8S6wqEzfzihJfKWFsoO6pBOJXQXc67RM1v6C3KyBIAsqbJ8HupweGXzpCYrCe6m0/PGnRh1BGmxrobn4Q0izczVOoHkeNeJvCZZ76KTxjGquAiXBKwOVpHke5p7V3Bv7+5iQ2tE7jalAy33yGNIFEvbRnU/eG9L0xffcRSIGjEZV0XQmJRhfR+CoC7KVwXo21JNOANqwj0xrxK5JagvJFPRJ27ZTw63OQ6dpFb2RCGL9Nm3B72oQuQriVQAukO2ZR3jLR4uCn1+4kdt4Fd4unh94nxlGWgk/y4uM0etMWlKAW69FCa6fuGcTLiTuglZZtoy8BGt9IXzfQyFUOykUoO4daAra0W8LvALf4IyANL5GG1+7ZN4P9/eSSA1M4OIWBJJTS0+AlOIvRJGItp3G8BL2ts6iaQWP/JOwzrUkkJmhqCoQgDNiCxdiKOjolrkAn0baNwG4nODscIC6wc9go0Qy3+N+F7gLCDrqLOFlO3j11FjcKhl40hZe0JPGKJF6TxG0T2SDxOG7sJk1BWulaCpcg/pCOsDXkHLdo1lN6mZAVxNxL+t4wizV0u4Mc8ADuTOKesOddU3jPDO7rb5nEh5L46ISQos9JfCw8g0lB/x2TON0yhele1ke2npnCp5L4XEdZfdlpfJlR79chnr7JiKFdHeWt9eVJfPduVIyff7ztUdRlInAaP0y5zxH4Ud/4+UfaZlE9gzX9np9O4udn2nIcbkY1XXcTkyEKrT3EXRhXkvu70Ed27gXHPhynM+otiOBWHMBtOIh76MAjuG1AReN5cn25BJeEP0qYkfBniSotzmE1+b7uCVRWF3BVir86K/8Nf3eCqAz/IJb/61z/51zPiyv9Sp3vpXCxMlZBnHfQXUI9czE3k1H/f1BLAwQUAAAICAAAAEEAtLhPCF4PAABMKgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9RdW90YXMuY2xhc3O9WglcW/d9//5A8HT8OSyfShyb2MQWAizbiR0bHCcYQYzN4RgMsZ0mfogHyAg9WXpyTJqeSXO4V46mi9M0bXo5vUMaY46u67ot2bLuapbd647uSnd097o1Mf39nx4gCSEEbvcBnv7vf/zu8y9euzL5LQA306gTBShUYBMoQjGh/LR6VvWH1ciAv6P3tBY0CMX7QpGQsZ9Q6K3qdsAOhwKngAuCsLFPO+sPRge0iD8a08+G4iE94h8KRfr8dyR0Q40TXNFYKBIMRdVwRz9hU6sJP2GEwv7+RCRoyP3HImpspCOqxVRDj9VLDKUCZSgnFKl9w6EIYUurHhvwq1E1OKj5h9T+IdUfDIe0iBH3mzv8DfJpHnULrMQqpvpeNWJofYSyFJRtatTctEZgLdbJTbGQocUIFa3ZGIklIv4ec0e9gmsIK+YgHVTjgwzNCY+U3nUE/3wK9eFhBnJGCsLfaJJrCqUpYoSMETs2EmyJuBZzMkHXC2zCZp6IaSrT3OLNj+HWOW11GizngfqqDG7drOUbBLZgK3OrBoNalDW63ZuxqyqbWg6EGvVIPDHM3LtQBZ+CaoEa1BJK0k4TlH491sSksn69i0Cq6lbgT5NkV0zTTEluk5LcOU/KnZrhxA4UurALuxXcLLAHe9No4B0Eu1STNCDCGm8qPy3WPDNRj30KbhHYj1sJ7vlbmJNBNd6unTNMYz8hTzQIHEAjayZiTq+agZ3iImwcTWmek9SFFNrtAgfRwtAGJI1bvPPPZgV3mLAhm0HGDdXQ/J1RLejEIbQJtKODSRvQNfa0zd6sRjx3pl5yVIU7BI6ik1Cgs0Ou8GZajIJjObEfY5N1oAs9AneajmYaeNyFEzip4C6Bd0iGKxbzc+nc0Wh4xIkA7hE4BZVBaWcSaphZWZ1NUCekBQQF+uTWQrWvTzpOv8CAZMaunQvFDUvqIYHTGCIIlnpHLKD1q4kwi39PFqh5KmSYsHKOo4ZYTB1pZXxOhKXRsgusSTFHU/uH9FBEi9nBjBbUVDihw5AhNkG4NpWMxkE11slsa5Ggxs7hBuFe6a7nCHem+pLEVp+hqdbsOBf1Ziny+wTeifvZ4DlWa+dkaLZ5W6pa5NK7Bd6D9xIc8URv3IQrFdJSNT/YSAW8X+ABPCh1Z4Y1Qo93/sZscWqJ8dJE9pDAw3iE4FTDpssyY4TnsgXL3LAWFmRuueaNp2GWPqb7PD6o4EMCH8ZHCDcuAwabux5lt1iX5qyNejismcrl0PYYHlfwhMCTMrStyrZJ6jreNBw1Rlx4CkEFHyeUphuYXHjcgQt4RsEnBJ7FJzlmLZQYj2pRPWZUdiQMZkBj6IGm1qaupgAhexyaf6ZeovqUwKclHqXxYEP77U0BBZ9ZIPxIAOwukQFNWunnBD6PL/C5s2o4oUkDXiy6Wpbn5oLnBYEv4kuEtcPqkMZ+EVSNnpAxKD3E4LIhngEsPbemAyvEC048j69K5/4aQc2b+Xy8JAtD3TLAvSgwKgNcYTRhSL/4hsDLuCRDatgsZ+7Mt35YpOrJLBO6nbiMcQUTApOY4oiatzE3hyRljfpwVI/wHMdmvT/pjF0jUbae9qzyXi74emnJvyjz3LcIlQvbxVxodeLb+GUF3xH4FfzqUqq5JGZOQEE9YqihSNys3rJ66ZL5YTZewasKfl3gN/Aac5KPUtn9+7R4MBbq1VIAMlmRJcRJC382itMwBrJgOqrFOd2yRL+L31Lw2wK/g98l7F02JJncpaWEZJGz1buwFA/Ll+aEkYhpjP17eF3B78v6i6u3zXmcseMPCORz4o/wxwr+ROBP8Wec+bKpkgkRcTbRsGboEbME3rWU2mLWoZxYj+/LyPEXXI/OK8q5GrDhrwT+Gj+QKU9WSw3xFuk8ld6sOb5L59Vm641jUxH+VuDv8Pec3ONahPuKI3nGhapFAkPlUVmymG7zJn6o4B8F/gn/nCNu91h9VnHQDOCE05ncLs5PvjSlioZbA5ZDMX4ka6p/zaipMtBmllhLqqncUPAjmer/Q6rzPwmHrqoqSY0aHHT/G/+j4Mcy4/3vTHYfVo1BJmAgoAVDw2qY4PEGLCIzlurl+Z8IvIW32cpkRRftiqmhMDN3QovpqXVFtpPT3OYTccNl6EfCHOA6rZIwvROyQjYnJyoUZJMlumsmIh7WRhQqJuxeRulT2RF1UhHZWarkkO6fM0kG9ERvWNbRTnKRUKhEUCmVpfVmyS1MXZ856JbVg9ntBTiR0gpBblrJiTQqWZV1byBr1rfTai4haE1GU5Gj3M1SPOu0jrsZ8hB2LtwSLGSQzCHusdN62ZlyznPDQRskSRtN01tabZGLyDfpekGbaLPs8sOqYWgsletz3R+YbsSJi24QtIW2cotpFiXpuejIElJkenzKhDWTbaiKfApVC6qR7WAWU8sHDAcos5yMu+GkbdzKkp+wLa/bktkwJUW2Q9BOupFVc1qXVnRLPsFuFsD8JHGednGXRbu5e8iR/hZunNbTHkF7pVwUXouFJH8uvOCGoH2SyVsIG7NnlFmipGPfKug2aiCUMUIuPLWW/obeuFnMNS6Y/XLzmLqfG87O0EBElamYIaYLYV8W+819RVG/nyHuXvS6MQtgefC+JV3A5dRr+u3mYhV3VTdbTaPep8mLS3b09sRwrxbrUs2Y9Z1lUbUs2S1PcPlw52w6J28hZRWl0OGZexUTzuwK4dnMe6lsXGRsuLpbgAURpGaW/eYPm2pM4+wWDEmtpBVusuCQXJZ0GmpwiMFaqtuSsSmr+OTB0Z/V1e//mzwIb/xc2s187XbuXmBfRhpagghSLmySOpa6+OHV3izlKcOrPfQzuKViPwyrw719auXc1VolJ5y7l1sw51enZUW7i1CaOlt5E6F5eQE5M5dmQuYcPTSPw+XIL7+ulIOFhX42flTuNLPN8m56r/biUypghUXRzAV65Q7C0eXLZAmItpvfWSwWx1hozk49EQtqzWa4dSULtm1yE1f2B3Td4J5GjbZpxqDeFy8rJs1J/TSg0KCgEJ0mbJpDEYqc1Yc0f6tJCZ9Q+9UgJ7MRBjuc+vbdVLqsQ0kEB9VIX1iLV7bq+lAimtvM0w7Ke67lLSZR5j5bNX+1UQ2HOzmu1pdTOKNzWviCopvlF5GdkC7oHXR3OZ0xq7urVj+DjUuwhqCTdBe/nXXSvXROoRHZtNxHqJxHf1KeydvZ5hnFPP3zV4y1/WTu2+RMIdvpfi4Lkt+F1VWQnd7Nxpm87aiYnS2n9y7w5VZLmYPe78JT9ICgB+kD8sYmdF+yMW0pp4c5Ts6LEXLhUUJFrvZEvrOwPyhF/yFBPXQnv31Evn1UUDcdKycHTzwhJ54U1EXH7PQU+wJVUIWhV8jG0k6/QLyanKBytPD+Z+T+Twg6TifK6ZOEu5ZgIEuOmXb6FLdlsiytI8b9vMT9GUH30KlyOkUQLZGIbOXUeFzjgvILOS6hkhfw3ARZV/AKfTHH9xvpt0p8anZU0BFV6KuEG/KyRIW+zjTl3soMJjdjO+woAGCDW/4LBI/c8v8ZQHSAxwXUCNm6idn3AL+vxToel/FfETXxXDOPmhlKEX9e47sM8tVeguKrvoQSX80lrPB5bJewepRXiW6Xe1DMz82MsxIO3IBSbGGcW+GB18JykJ8D6EShCXs/w5Y0bpiC5/hlXNvqexkl7g3jqKieZBCYgLcA1S/Owi9FIT9rmLNarMdOajH5IzpkQW/ljW3UnoRecC/vY77pSWqbwjaGv719Cjv488Y6W/UEuBaoK/IUTaCOcIH65Og2wrcRqCtmMlZ4iifQXMDvh8bRultZrVyAYxxHLmJV2mrXy+ius/OUIqeOF5gAHJ5ij2MMd1+AQhdZTPKAY+ZAndNjf2X6UY/zFbg8Tj7+6vT9Hptc7y3AMyi+OD1c8yrsvjFobTUeiXMCg4V8sqrONYUw0x+pE1PQj7vPXEa8rkRSts7j8giP3VMyibOW2C6ixb3B4/A4yuvGMGI7NYZ3jeN9daWeUt5bmgJVHhvHB+rKPGVjeHQCHyWmooTBlU3gYwXo8YgJsOdeYMquvG6K4SU8fRHFL+G5utJaT/EUnj/OQBnGZycZK6zRl3kkLuMrE/h6IXouXnla6pb/VteO46VRU11Spf1sHMBuNoOb4cQeNpe92IE6BFCPXuxDjI3kMdyKUdyGSTTgNRzA62jE93nHD9CEH+N2Ag5SCVpoKw7RfrTSYbTRSbTTA+igh3CEnsAd1GHiKp3GtShWYFewS0GV+cuDeuBt3KggQEd46m1sNBcCbQq63sJKfpbar+AWc/IpBfpP0CScBxRcmGZbLMqAxgaXaZZH2BA3sVskjX6P/D8p/lxfPY6xcXxzHL/U5quZwK8VYAy/OYbfY53MmbzTdJBj7Krd8+DewXAfwIM8I+GG2E3l3mumsP64r9r9xqwB2hjTH17Gn784K/VisNBw0pTKDhRMs+8XMMP8i0I7GCx4OC23W7O22Vn5ZpdfElrsbGOSJDvu6ppJ/CXgm8TfgDn5h57RDCZOYQW0eUwcZWgP4xEr2nTzmow2O2cs3VZT7bHVTuJfZqJBjfn6b9brFM4f5yh0Gf8+JzL5ZYcUhwOnOZ5FOf4kLFydcMpbWUtgm63o49oyjv8aw/+N4cockKSERsqdMpdZB+5i0iRxfl/tBBUUsEvYRqunqOh4LV0mJektNbUe2xg5x6l8klaxHGhtz5yxJyk7w8qMsR3GWXaGqYJCkIsxdc9iekX+Dx1/djAmM2yQi2OVzVM0RtfMYWW+U9AWvQrHSrr2IkeVoiQFc5Rcl0nJGpORIY7/YY76w/AignboJjUtKHwLaxVyTeM66SyW1Uvdk4t/pVHopn0oWZcLrTcEmCcuFCzV7rXs3uOrHqeKCapkeydvG5sN1QLjtD0zzqt8oJfHwTmbYYBcKlhC2mLpr9RXPUY3WeH1e5kqDPIZLhStM15LheU+ll51Dce9pPxGM0418SmuWq1TjzE9UnO7GNHN7g0WqkC7r5YDtfsN9rDaSaoDJokjyQTtN+NqdU0y9GWqfxsnWD8/t+Mm7JjzQA9spizXJ2MPiD+lB6bPFiQ/mTouWyzqKlgKkma7lUUzJeBnT1VNInopyJ9RlFAfzw3RMEWtUYxHCT71TvP5LnP2PfQ+esgcPULn+S+588P0mDV6nEdy98fM58fN2afpAj1rvj9nvX+aPkufY6ybmPkL9Hm6eJuHXsCb9KViBxXhPH0ZDvoKfY1ehOenUEsDBBQAAAgIAAAAQQAxgjdaFRgAACk9AAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1JlcGxpY2FzLmNsYXNzvVsJfFTV1f+fm+XNTB5kGBYZRRw1QjJJCCCyJIqETQIhIMEgcWPIvCQDyUycmYCxtu77rrhA3duKtVqVkpAEa1eta1e7WmtXu7d2txblO+fOmyyTmWSwv34/YOa9++4959xz/me7b3j5g/7nACxQjxhQhAnbAjsCFW2BcEtFTThutVhRA7mE4qC1o6Kpo8UKV0StQCwWagm3W+F4xcbWaCQeb7OCG6yOtlBTIOZCPgwDDhNOuAjuQXLrtm6zmuKE/FND4VB8MSGnuKTBgJnk2RkPtVVsjFpWvRV3oQCGE4VwG5hgwoOJhOMHReiIRnaEYqFIuGJ7KBysSPImOONJeQiFtYNkmWSVgcmEkzISWRvZYa2PRlqiVow3MSnBfqoJL44mODrsJ4SZtVmRqJLl00wci+mEvECwPRQmzKiNRFsqAh2BplarYnugeXugoqktxHqMVegZFdXyqZf6TByPE3hpNBC3mO302gwW2CDP9ZIiEydhBit4ZzQUt6IEX1pRo53hik16hl5VbKIEfl4VtToi0fhoqzboGbyqDOUGZpmowGzCcemmx+IsVkW9fDLpeKQj1BQbbpK1gQ7Nf66Jk4VM/s4A4y0oxE8xMR8LWOsxKx4PhVt4ZVFaoWwu9iwmtwiVBqpMnIrTCCeMvYRgtrPRkigm0GqR6XQTS4SCIwknA0vZBBkssCwSbg61xJxYjhUGVpo4A6sIc0eaOtLezhI06en2qg1WLNIZbbKKNnZ1MPu8jevW1ywjzEsDlLFWV7lQjdXid2sI5xVnB7UPw6ekQXS01kQd1hGMxMzYcOCkUxB74JlsyUw4HnLDDrge9bKVjYSSLLeSEKvBxCacTRg3lHhMXC8bvlUFaMQ5Bs41cR7OZyrD8Mog3W51MXY4ZBWXpISXAmxBwMBWE00IDlupFzijVjwQCle3tRG8xUPWLou0tXFcZGxWlTR6OBI3m2hBK/MKNDVZHbx0a3HmkJMMfVUpnpUi3FBhmzvDml3F0hAbJtbZzoFAtr3NxHawdEZzJLqCdc0OVDzGspIG2XXYRASsHCMUW9HeEe/Skb3RQHRYZF8ViLWyZGLZuIlO7OAFHFTC7Iap6pQNuHAhLhIEMDlPccpD4duIsDC/xMRH8TF2VQlogXiEmU4ZRqzGHuc9XobLDVxh4kqR1jNyCkvUGojVWRfFZe7VJq7BtYTcMA8QJiWpDklmjOjrGVqZfGijhL31gWg8JIpz4TrcaOIm3Mx+riNiKtH6eJS1oZF0q4nbcDtvi71LcMMInlw8kn9Jo0y+08QumZwTCAYldd1t4h7cy1w6mB6LvjDbYJCqZQ8Ie0x8HPexGjjNMK1l2YAxLdzWR60gP41beoMPmHgQD/EGo5ZE4JpmTvBp4Ta4rKTRhUfwCQOfNPEpPEo4NmO86QhJzszlUXbFhg+5/czhTMgzQgvxmIlP43H21Wb24shOwpLiFM8bg0gaYG/BEyaelBjiTOiGY4bwesrE03iGdyVjhLoRnFIiwOiMU8OXgc8Nq9YSWHShGz0GDpjoRd+wDJiuMhCPtmQ0noJWG9glDS4cxLMGPm/iOXxhWHhIAJqNNj5qXdgZilp1kXBdp0TLGelwP3LIA4UvSej8MuH09CAdUsOkReiQcLgFX5Vw+DxntbSoHBICpVb9mkSqF0eJ7A1iwZdNvIJXtZba2CRsxImpRmyUkvjrI0piHThfgyH2+JaJb+M7jI72QNeyVtaAlUHbjcLzuya+h+9zLGgLxUS9S4uzQuQwQinIktj7QxM/EgvmtFhxB37MhTXvKGhFZ0UTMUB2PWugGE+Oxgz8hFCaMYAkAibzLuIyusOKxruceBM/NfEz/Jy3sCPQ1smb9YwU0YV9+KWJX0kUzGf8BNpiDvyai/WEX44pl2zptyZ+J+sLkiF3jdUl438w8Uf8ibfa0ZmIpSOglxU+XXgHfzHwV4kYfyNMG62cJ5w4lplWC6Sq8Q8T/5QUmadrfgPvjlqPa/068S+8Z+I/OKSjb7J1mjBUq63iIy58gMMGl8hExJ1hYcpzgism3w0Jq3DOr3eBKNekPMpnkGtrrWuWfFwzVB92W1nlIgc5DXJxG0EFhKOHiN0WaLL0Zus7ozusruwz2FCo1jLgNZNxnC5oPOHcI88DQ124Nq2A4UAHa4HjJ7kz7IGL59DFlgc55OFUStzJzhlRz6SvswZTn4sKaTLHGJpCWF88uiSZK8G0pLlspqnkNehok46hacOQOZI623VrNLLdijJi3KnKLqDpdJxBPpOOJ25dxw9/zJ4ZizOU2wnHDKvQEqPiyvzFcTyXikRRJ0nsHauSoJlUbFCJSX4qJRyVgagk6FCb7okXjVVkZBRMeJWbNIsq2N2aIp1SWTHoVzvZNnNMmitnFI7OsNZZUDxhnkmn0HwpTcNDnKTGgzxaaNIiqmSB2wPbLc4lzHpTKN4qWSUe0P3K5OLVaUpDB51KuMAXbw3EfYGo5QtH4r6mSDQYCVvBMl9rYIcM+ZoDIQ5uvmAotr3MFwgHfUy0y7fV4kjoWzjbd5Iv0swkrFBUT4nN8p0R5Sc8krj3IJ8Wi4CncwAtrsmYEIYH4G6qNmkpLZPTjp0BKQFmpklK6YoCUeAKk1YK+PKkuIkxkHCJQTWEqenAKOcsTlpFa0yqpbVcETVHI2zj0f2iaKAQr3LSOlpv0JlSjHNemZHdMg8MqjdpI50lW+zoaOO4dFx6gK60LyRV0iaTzqbNHD+5K+AUwqVu9daYFU7U0hlySQZyadKKqOpODxzELWsLnadrn4wBYJRYM1DQeDjKXGDSFgpwgNfbrI7ViLRF6fe6McJPByT0wEVNJgWJwZ7Lu+Qq9oas2tcxipJRI17JGOdcRRu4JLB0NmihVoNCJm2j7aOUs5vsA7T8Jru+2jaKUjNoIluZRhTixFCuGCNR6US+3Io1RUMdurekNoqY1EEXstE6koiNSes8IiUK+mMmxamTa8iBuQSqkfi906SLJGjlStKSgYu50qOPSECqSdcA00cJ/uwa4Jpwc8RFl9ClJl0mguaEYlEPCugKifZXSv9Xk0W4v9qka3TjGAh3rQ3Em1q5KaTrTLpeThQKElWo7JNrui10o0k3SSeVz52xbqPeoVtMulUKsJyYFTfo9lFQkCiunXQn7TLoLpPupnuGB4s0jUXRus44b54hYyxbVV13xorlKXFplDUc3Xdz1EyWZDrAh8I+DfgyX7Jo9SWawqCDPs79Q+LGF4rHBiZw1U/3c9VPD+gycsxy3kW30UNSWzxMCGQtazahPU1d3ODhcvICD8bRJyVKfEr3sWOHh8asXdygvVxxDnEpLcrqSChsRR30aYZ5mYsepc/Ihp+QSmSIkGzwaL3QCTdJXeSgz3LxO3fOvAXzFp48f96Cytmy8mkTu4jb8LmZV9amZy9tJX3OpP1ysqgizZIcekw6IM2FyX3UuuhyqznQ2Rb3YDz1STjvJywozkRt9BZWRH3WpM/LaZMjHkm28xdKD/kOfdGkL4kU+Qn8cCdBXzHpq/S8pLZEoeQbrUhN4OZr9KJBL5n0sgSMaZmCQF0kyO6gQkGJvq+a9Bp9XQ4Z2wLxuBVOOfVJ5ZOo4dnBvyla/1aKOjJU5xkOa+g7JpbQ67r8zvpQRh+ecqe1nr5n0vfpB6wfLqak+RmWZ7WcYyWp4dv0sEQ/knLiDcKsrBqCgdQiinzTpJ/QWxynt0XkzdJp2SSo1DpiiClX0c9M+jn9Qo47AxK+/Jw4sgvr7HK/4kiTafIauVnZGe+MWpJ5fs2dJ/2G8XBODTft9DvpFn8/9iGPHVE8cNNiCVh/MunP9A4DuLMjqN8xrRy92BwgOXqw5738laPqoHaqo9FAl1jXRX+B4aR/0D8N+pdJ79K/ec+jFo5LdZ/ECg1Gdkp6leMY+o9Jh+h96Qm4qKrvCjcRqkaYLssytkZOePbRYRO3KYwayho9mKAUp1mVM9h9Dun0x0i7nLRVntiNk3bu2uoNawjjkq2K3dg469mHAmJkwvLh+zk1jWHGOKKoWlzF2h3uhmnIyKzHsm3qx3hLmbECTbxfHetN6pjnjQ2sumU6EhbWcviu62zfakU3BrbKS0dn1GriHjAk1yPC4YgTYlY+S9y0ne/s9a4VF8mbIqn4DDUxiV+tqYEnhJeLx7bLEZadbIGxaX4oMGQ4DmSGi7UKeouzQMcRnb3/v4l+MCvR/xemOqI3Ahn87bL/DYqyD3mEFUeWv9NuRAwxMxtDNMrM1v/60DwjulL1WzN2xZ41rQltgfatwUCR/bqhaM5siS+NY9R1g+uSOapokbwLrslYD0iFVyWWGWcvlJqyaKH+FcJ/09ePKegwfgv00WgWqVSOj6oyVzdDCpZUFvMHz2wyxedRo4guE3UEH0r1FDlbGd3qemHKsnncWY5x5JUoQUaa5mTC2g9bdaQ5yRf6ngGs2amsaC6hNF1yTltDpicxhxAcRd+Dbz3/q/AjBhnJe/bgy9whlVKW+5GjDr0nV73+4cxKndvHJfvZWUKW4F4aicRj8WigY60Vb40EY4X5ar5LLVALDbXIVJWKTX7CoASh8A42Z0WtlpRXBJoDTfFItItQ0D707tWhYtuLEgxWBcLBNitWVBuJbO/MjNWRC/Xvfj7UwwTL0deWjHy6LNDWVs+VVZVbnZZykpz5pVtDoaFO5ypbLTHVLFXhVksz9AVHjhA3bmfiK4T4SlOVqXK3/K3J8KuMhsI8tcaFblVrqrXy4typj8Ql8LjR51brs95SI0Nig3CtN5VflbrVWYTFWR90p/VVprhJKJ5tqmJV4lYlPHCOS52rzjPU+SYtUhdwPBphkITqEq8qViaRdu//Hmn29HNGbw9TUeNQ7F7HJl5+kD5Ii7daUWuWr16ad197JGo5FPde5aG4L2xZwRjPSr7XKvNFoj79OtXXbO20or7kgdwsN77AumoW5bWYaoaa6VYzeWCbDGw3VZE6ya3aCSdlbEWHJgG3imRAT02hk3a4VTTl5wGJdTVuep6R2Ck8d5jKp45nCS6Suy5TTVfHudVHdBMxRq4udKqPyvnTTre6NN0PrGqYx+VC9QpTTVPHFubRU8znahm5xlQnqBPd6jpCdXokHkGCdagbuCMiXzzCFkgqmjndJJxuNtVsNcetbiVUZJtJBiKvWRMOW9FlbVx0WNwW3cHGPqLfOnK/Jlg01F0Zfkk6vM7nlj5Z6bO7D4hjqN2jnBkPP7skGINXA+fI+YkkbqgHGFlZeZuhHiJMH30q001MxmwUIh9AAY5W+fg5SBl8p+hJeOTHy3ztkR/o8rhDxpWT75fgND1+PE7Q3ydhhv4ugV9/12Gd/t6Es/W3BxMH1rv4zouj+XoS/3OqAn5i8tUnkKfluMB/AHn+gyjYfADjujGeLyfx5ZRuHOUv7cYx/vJuHOf35nbjRL83rxsz/WX7wQ/myPe8/VjYjcW8pnpz6T4sO4CabtTy7frNpQewoRtnPcMsSI3jz7kQtpXIxQJWwUIWqQrH4VQU8eb8WMxbPp1Hl2AZqrEBS3E+X0GNV4XIEYHV47zSxcR22bLW+fdjfGkfNhP6cIHCplJ/WXk/LPBtSKG8DxwbdsMt0+zr3GcO4sLNPHBWD2IHsLMy15vbh4sJ8/NsopX5MqJJsl9XGl6jD5fK0sVydRXhi7iu0lHudfTghj7corAHk4TB4ABz9Obbt3ewVHsPP+fN1/z3aFmO4n/HeHN7cJfNyd/Pa5jf/Tw58awXD1cafqZilPVgb7ks/ww/LLeprPOXl3qNHnw2IaPD67BlnC9XWsZ9lU4tlXOISE5bHpj8aKbX2YP9ew+/4M2Xu8296N/UzwtZjq8oiDJk/QG8IOSTAvi9jsl5uzHB3s9uGLl7kZvTg5ee0VATK2/TUDsDDqzCVNQwUM9kG9ejFhtxFv85Hw24goH6MEP1s9iMZ9CIF3EO3sC5eBvn4c88411cQIQtNANbqRpNtBpBWotm2ooWiqCVuhCiO7FNuZnTLpiHcKqBLYdRAYeBQgON+u8W/iT9dRlwCPMMXPcezPegpryPMww8wuOHMNvAvvfg4NHDjDpn2uU8cwuUfsRMMNqsnMQsUhN4Xi7j3mM74SQo+eFiAsnUys8KePxHB/Eag+4blbk58/NKE9bMF+Vqa+6RK9uahramkbDm4be0ARkB39yD/L2Hv5k7P6/Ma/TidUEmT/qB4kWNnjfsqzcrnV7nC5judQwM7fM69+OtHvwiacP5rsmu3Zg6dPnbffiNYKfQm+s1BFm/zxE0bxUIFLIEx5Xxx+Ie/Nn2oT0aWLUC7b8P4mE+5DMCJzrY/y9kT48yOmJYjTh7eSdC2IGbsBP7cBG60YUXcDF+iI9o2y6B8wNMSqiYjTWXjfU+qrXi31xCh3AMHZb/t5JQujZBoz0ZYJO6PSPsMJnt8DRjLhFRJnAAZOmoZcAOthHyvHm2EU6WK9sIHBq0t8wRw2gl/Ws//t2D93spJ6mdl8SD5V8vGb1kVuYdpMLN3jxvblk/sTAHaBKTydtPR/XRsYR+OpE9jmYo/igjLDC8+ftpdkIGpzislmGtXNkyuFgGl82deujk+QWTC66eYux6AOOmGP20ANiL/IlUVZlwctfkAq/ZT5w9emjJ3sNPJTfqFEbL++gMZuQSgprRHLkSRrSqssDr9Bbsp9X7qa6fNoiUDTn8YLq3oI8adVh7JUnMxVNZrn46xw69zPpEr6ufzgf85d68fnZc5t/89AAoVkN+eH8pg+IyrMHl7P5XIIwrcT2uwmdwNZ7FNXge1+IbuA6v8+jbuAG/xY34K26iSbiZ5uMWOh230jrcqYGyCo73MUGb/7L3sOgwxx1nEhWNNjBoqkGFuRob72MRQ4mW8se74HAwKblywQjATIFLXiBA6Zx5CcMnV8Kbv5T1kjADtfVQuI7vo+V9tIPwCGaUy10fdcnTS3roY9rW0/rpclHjVWogcD4xoBCPJnsfJuB+nIgHsJKzgVsXCTmHGPE0PWdJMp8fxTIsodcTEOZInauzeKdtjLqyBHp0YtNGrZArGz15pT10rSBaO7aHbVPqzeO4kUTva+XakyVRSsApT2RCuiGRmWrL2bPF8Uu149PNg14+HYYuKRz4JMv+KazHoxwO96IVj7Gff1rvxY3c9+X/l4mq57J7Okcoeypv7RW8am/tSaYmW7OSWysddWu8mYN02+Z9dMdEunci7aFeuu8APTiwNdmQALO8nx5hXLI5PqFRmUhtg1s5ASLM0/z5DCevfVys9HKBwrUNY3sl+hHEc3o746EGtvMeThmxGS8XK9/D923kbEYO/wEWHaRHN0+kxw7Q4xPpyR56aq2fTVLaS/v6qJsdDFvKErmYeu1cXNZDB3krTw/UUeM1oS8xVr6MOTwjwe5oYUcP2OyW8hwldpF65wA9V1vqecOfUEWp522yrwZpJvD3Nd70i3z9EqbhZZvuMW4lDYlNt5KpCvfJx+xGgUChh76gocFSfnnQv12a+UEO+M9qXeWAzEEFuV3SONll6ByeKpPHMzRfOPqhEZ6RD+LPBzSZPChzCbFA3IXZAm1g2gKSWeW99Eplrr+U0w99IwHcHvq2lHoce3vouxog/fRDoJd+nLrxXUzjLkzB3Wz9e4YJyp2XLeiMpKB+lvSntu//cpBSQtB7eA33pfaaM1nkPNlkeY4dDlbpkPr2c/Nz/WWTc0vLNJ1e+m0//QHgPfwxYZrBqjlh7du4oL+dK+Q7mDz3wTZ5H5Rm6jhIf2Er/y1VmJt5drEqsWdzS6FHx/n309/3ZFD0lUlFF7CiXXIEYq8+wQawy1/K6jy5l957IoXbFWyYMlVuz19kq2uKrtIHq+X0bM9Jsp2k7TtLVdhk+piIhJbO0vI0dQ3n6RdQxPkUb72Aafpbe9UHu7WvSwC7IxG75pQPSdlSZMk6hkpYx2Zvfr+igeBcUGavS41vqxkia7iareWGay3XsnUcDNZxfFufDAi6En3zECdyfMDa42Y6VRulPSpXpwk/1w0PZtDGuiHa4GA4Vz8+Wc3j78fhUafw2KlqsarWV8vUcnWGvlqlVqs6fbVOnak22k8b1GbVyGJs0Z9b9WhQWarVphNSbfoqrDrUhfoqpuL8L7F6p7rYfnqJ+pj99DL76Sp1pc0vqK5S12r619vrblS3qNt0wDCwXN2u7lzixZtql7obU2kdTVX3wKvupRa1J9/JpXy3+vgSL/2Dx+/j8fvVg+pheP8PUEsDBBQAAAgIAAAAQQCnX25COwIAAN0DAAAvAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Jlc3RhcnRzJFJlc3RhcnQuY2xhc3ONU99v0lAU/i4USlkZCMzNqdPpVFpgVWeiyYzRbagYhGXgHnwxBW5mt9KStpD4t+g7L764bJj44KuJf5TzXMQlZjXah3t+9Lvf+e49537/8eUrgPtYSyKCqAxJRQxxhsy+OTQN23T2jEZ7n3cChvhDy7GCRwzRgrarIAFFRlLFDFQGrcuHRqe/xx2j77lDy7dcxziwnK6xw/3A9AJ/ZeowSIHV4wz52qSECIytgWcGtGVdwSzSMjIqzgna5X/Skqztyk61sSUE5VTkxbZY3xz4PIZfXySJBVyQsajiIi4xZM/WZVB7Azuw+rbFuxvvGOYLL7S/6VtScUVUSdUa9WeVZuvN9pNXzYoosqziGq4zKB231zc93nIFUxiPVhX4Gypu4hbp7VnOgI6ih2PDkgwboeDafzdiXdulXmy6XepFumY5vD7otbnXMts2ZVLNwOwcvDT703jG8ht2l36/Nem2iuG1w8S/Zkg23YHX4U+tCfFvHasCzZCoU/zc9Wkw1KrjcG/TNn2f023IUyRuU2sjopHIiGkjLyP6PMmAxrUAGkDyRohCIntP/wymF48hl75BOURqhFTpCNk85saYr+vlQ1we4+oHyOUR4hQcI/tpwqbTeh5icDRi0qGgiCWUsIYyeUAF0gly4p0kZCzQClTJOUEa0mmOVjCyJ0T4ZzYytSDK8lT0A/HuyM6V9CPIY6wUSdp7yNIIUvTjqao4wUE3UZycOJJ7TM8Qq5PfBqWFncUdskkCJsi/i8WfUEsDBBQAAAgIAAAAQQCWOcSGowoAAAUXAAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Jlc3RhcnRzLmNsYXNztVgJeBTlGX7/zWZnsxlI2IRjEWEhEXLhahW0SURJSDSYA0kIBlp1sjubLNnsrLuzkdQeVnvYW+0l9sa22FPBEBJo1WprW2utvW37tLVq78veLSr0/WcnyS6ZSNo+JTwz//Fd//e93/d/s4+cOHofgAtEtQ8uFChwqyiER6B0jzaiheJaYiDU1b9HD5sCnsZYImZuEiioqu5V4BVYZBFlzFg8dJmWHuzQkj4oKChCMVQFC1QsRInA6og+EgonB/REKJkyRmLpmJEIDcUSkdB2PW1qKTMtoKT11Iie4qikfUYoBTYoWJSnqCel65ai0qyichWLpZaFCW1YTzeNNsczaVNPya2lKpbJLTWupc0pXXJjuYoz5IZPbrSkUkbKWj5TxUqsojHJVCxBGTS93cn2VCYR2pYlaSjGaqxRUKGiUrptQZ7xAoXhuK6lirEW6xRUqahGjUD5DFGzEY/TuZQq4I1RoGYa1LukqjrHDW32OpXVYb2Cs1WEcI6AfzYJjR/U0p36XtMK0y7J8RIV5+F8AXfCWi6fkp0TXHp5o8Aqp8PSa6Ye6pbPImzAhSpeKl2nhI1Egpw+NKBRwUUqNuFigeCcsW7O0vOY4WyEGOtg1SnBrj5lLr27WUUTmgm/ZMbcHI/z2LO4eqVlLSparaDaljGofkL7MhVt2Ep2LRzWk9S/pcoxqHmAzDMkmklYEQo1xXiIdGbYDnu7ig500hVRI9WihQcF1lSdhq26V+J2m8yxZiliu4pu6TZP2EiOdkXl0g4VvdjJpSF9tFunvYvysMAlKu+TcNqVBzduKHhZXuJ2mwTpgBR6lYqrcQ0hMSAlrq2aDQAHTMjQ9qsII0JGTXq+lqaEjeFQVJMB3DscD+3RwkNpnjGimVq/9OBWzjqNiE7uKAYUDKqIYY/AunnyEaZJzaQvL8o1MnuShvlr94LmeiR2M2kfUzuhwoCVj4N6eEjAfBEQ2EhtmK1/3uqzrGZsWA9tyTAxKZuxl5FIqUjLSHhS+rAxoivICJRZ1DEj1NbVsleClOQKrhNYNmMjNQ9T1XY9mklrcR9G8QoF16t4JV7lRNeTMjL9cV3CPjISC3NQnevPnsGUcZ1Ggry426eUZr5GxQ14LePOpBO40AEw84TQbtyk4nV4PS3Rr81ocWb9Yif47fJD4I0qbsabBJYOa0M6wxDWzJ0xc1Cmj6kl5D2x1hEVDkd4C96q4G0q3o53zFHYcqo4cWGV/FNsm5Lf68WtTHMyJDj34p08TFSLxfWIzMR3q3gP3ivgMqICG/4TT00ntMy0fSruwPtoiVVwLfzPF22ODujDB1R8UDrey4JoarFEWqr5sIqPSDWKPEAmRQDeSWyctiBW2gMZ0I+p+Li8fpRYumU4aY7Kq/MuFZ/AJ1mQ2rs6L23p7rl62+Yd3S28bJwywYf9+LSKz+CzAsWxdFc8oqd6BrWELDBO9I7ZtKuIUu5RcVCqLUxqmbQu5d4ra+uYQJOzpHkf1CrVDRhXcUQiaEEqu9xqhd3PXmlSYvXoKbkxVSfmg9EifA6fV3CfivvxwFSLYxE0GQa7BrrD3bN9B51Y1j5rj9wP4iEFX1TxJcldMffV3Tx1HfJusE/RlWjNRt9HG26Sor4i0fdV3q1Odj6Ir6l4VG57sm2aHwV4TMU38DhdryWT8VHmWJXjndlqD6yq8i0V38Z32OMR2Swselt0c39al3nXPGfezCHOodhIzH9Pxfcl5gu0SETBD2Z1jsw2H55AQSGy/3w+/AQ/VfCkip/hqamWKg80AkVGtFtnEkVYgJZWba12QpZMgmdU/Fyi0bOtZXtb1xYp+pcqfiXlUkRHLMEjU0RRd2wgwYspxSxvyW9lGh2wdNp7alODQOvp5eSVHAeCTZagzv/BoFk5JAVumKdl+aYIVDrf0Lm9d3UvU6TZahpK2mMJvTMz3M9KomUvvihba4OXaCC3KZvpty3uBexrw0M0y2ZqdKZtdDQlpzOmxVLcUseiIz+W/jF1y+dfvwr+lbcxff2zjZ0epxU8L7ByhqpNnj6VSZp6JIehJK4N90e0yuy5K88VqHcqTfMoFNZZThHHel8x9907fZPxtmkMx+3vRF+3kUmF9daYdO2CKXScLTlY+Ds579BlxJgTpaxrZtpMackO3Rw0IukSj1B8wiuKFOFTRbFQ2V3PaI8lRowhPdRumUgOLapJw1mGiodzZ4/mmmwzZRVcpiUicT1d2W4YQ5mkU683B2PPaFL/7zazKl+ct3r2bjNb725+GjaUioXso+fXYPSWKKKUja9YpOIFnCjFCTq03CcWiyWK4HfxzWIZU2yWruzZs51X65QTb///O9Em3/3iTeWpDvGK5cyLKVwFjWhw5tMveJ0WM+uDRNAKfsZPrwdFfdC+BPVIXbBfD8vGIShKcQ0dtEp6LKjiJAEp2I+qbWRLNce1dFoWbsVWpYizBM6al08UsS4vdZ1IWauyxDiXl4iLt5KCgLxJOFou2yq+/fKXCeu9ECW07Nccu/AbzhfnzH/L+bKc+e84PyNn/ntK5o2NP/D5R65EeY9LfRtrjkDUHIPSdwRFh+HjsJRD/2GUzawumRkGamoPY8VBcgo8y+dKygXOh5s2liBIq1fjLFTgHH6Wb8BGzv6EP1OT1HkT326+W2vGUDaJIJu+SdCfHXWTqBXYhxAHLF4PYEMnSXzrx3DBBOoncYkLHG+pOYpLgUlc7sKBk48dtM71rOUpD5/1KGLXVoFGnIeL5O8GaMEW/IU79OzzKFVQd5yGZt3xV5pv4G9Zw8T9dEwR15+p6at3Pyg9IC08gq4OacYErugMuB86gOL6Qr4DhffTzB5BQ65koXUH3Lb1d8mRZf7u+sL1gcJJvNzFScM4tHpP3fS8L8unBBSb7xw5svm8NTmMAW/AE/COQ/cP8VE7juEDJx+lRQFJcq0LOw/g3HpPwDOBvVJcdkcKe3UBxnHjHQzhGFYElKN4g3Tbm6Xbeg4yBIVYYUFqFSqt91bcjUMw7feI7dYmlPJ5OanbsQgdBGYn1qGLVFdgF7bjRnTjTvSQp49cOzCGXhzDTjyOK/EkKZ7mB4N0vwbvSaopVFCssC8iYFwQCv5+kiN3dlHBav4Hnpc/HtadwAUKdiuIWiHbeJLA9+TScZn7UsY/j2P9cYo7TjVuhvQ5jvmxb+PtKeJCovM2/y3+2ybwrvUTuH0S73ex33Uf5ORD9YV00JI629/76cvCcXx0HyoCnodxVcBzCAcC7nF8ah+usAmzXm+W+34GxzOGu22KkEVxDPv7Au6A5wgOWWHYWVs3jsMyDATAUUzYcZjBbg18fF6NclxDHGuoRj9rQZgujkDn3/XM1BswgFsRs5y5EO7yF+TPbvTP/rJa6+QeyjLxXKlL1ns7vweY3wUyvw/hWN0YvjCOh/ehlqMv+28hNvZhlYQ4548cxdelVd8skNhkQn6XR5yxbwlkv7yJwb8Ya3EJQtjMvG6ybCmA2MCbhiXTVhqUkeXbewxPsFz88J7pMuGx1i+BVwhrLKlDVgECysrxown8+F48bQ1+cS8OzNQXn0W0nOm5Am4hxy5RINx2vPcLad0a7nhQIBaIEuEXZRAiYD3PsFbPFCvFarHGqqAufiYWiwosF5VirahC4N9QSwMEFAAACAgAAABBAOtXUuCIGQAATDsAACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2NoZW1hcy5jbGFzc7VbCXwU5dn/P5NjNpsBwgaUgMKKUckmIcqpQRCEgBEISBAED1iSCVlIduPuBohnvaXV1ruCVq21jba2RQsLhHrUWqm21dajtdpqW1t719paPw+Q7//MTrLZZHPg9/WHmeM9nvt8Z33uk47HAUw37vbCQJaJbAs5yBUUbAhuClY0BcPrK5as22DXxQW5p4bCofgsQdaEkhUmPILhzqLWeKip4oxgrHFxsMULE1l5yIdlYoiFoRgm8NfbmyrqWtbb4YqWaGRTKBaKhCs2hsL1FbV1jXZzMCbI40PdxlhrM5+HLUpBJcQZCm24BZ+C8myyo7o9locRGGniCAtH6vi4TChi8WDcrqjVq8CMJXEptCILo3VX7uZgOG7XK6yjLBytQ8OjdoMdtcN1dr1LnHI0ToXiF/gm9KCtZIXCG2/hWIe6eruuKRi16/NxHI43cYKFCbptSNom4m1pjc9patJVAQulKOPQpmBTq03uR00o6YZjbqSpibInNzN8VNNECxU4UZAdt2NUiD9tbUNr2FlZsZQUhOrI9Yx8TMJkE1MsTMU0wYhMgEl21G6ObLKrGwTHTOgfYMlqFdbJFk5RfocmZbrMXh+KxaNtHswgac3BUFg5m2lhFk6jsay3SerxLuBuBjWjpPeQiTmC8X0rsypc3xIJheMq9bkW5qGK5NvuoKB40cBbiWNBHwaTtEk7SiPzYj6qVetnCk6YMBiwSVNYZGExaqjPmAOGEs24txsmx76XWjgLy9Qio6G4bvNn3BZtDVesdFY4u5ZbOBsruCtqt0Si8f52LXNWkPdzenltrR33YiWyPDiXjlgRa3VUQbvPx/mqwwsEM7trrzYeDYXXU3t1keaKhmCM1GxpbqrYEKQDE1t9MB5cp+ydybeaSL09w4u1CJpYZ6EO9RTnIPdRs8ppMB6hPI5IM/Vqd5wG3oD1JhothLCB/tl7CT2/MRirsbfEnbi1Wnc0WWgGDT877AyPmJDBEpXoFgsXghByg7HlGVa6gshHHK0mNlnYjC1pzl6rlp8VrCfTIzPZ/2oPLhJAveUSC5fiMkE+Q0N1w5x1MVvt+eQMuwbpR58RFKYomRONBtsW0Uu9uBxZqtqrLFyNawTeroDH4FOcUc8pMAqB/F6n6rye/p8+Y+KzgkA/kdiJFsXLOhHmYStusHAjPk8luYGdVHcjoZrheb1j7Ftxk4WbcYsG8lY3H/l6E6uc3WbhdtxBrcWDUSf2nJyBqz757AntTgvbsJ222JmhesSyvnernFrzMBtfsnCPUp7VGm3y4j582cT9CvUrgrF9S0vdQGPPuf0rvAvZcfiqha+pDWXRhkw8mJbDk8t01dctfEPtNL8uEo4zVscW2m0mvtlHmu6uuTw8jG+r2ewg6ExW8aiF72CnwIg0aK7sZTkeJDhZOdGLduyxsBcdtD9iiMZjK0Pxxh5e0ilZesl3BTkXVJ43sVJ3Pm7hCdWvxajXFKyz54eiatft+J6Fp/B9WgijiL1lCWnImVBdXVKtcz+w8Az2M77RemIOYI0pnO2N0AfBsxaeUxxHNgc32nMjYSY/pZBPJDccj6kgf2zhJ1op5dQ12cGo2soLFn6Kn2lG2kJ2HRzD06TAgEDXfCktBC+P2rYTgl/EK5pwfi4ompC5BChZoXhftfBLxZK70W7jRg0/r1v4FX5N7qK2qpS1RT9AVnvxJn5j4rcWfoe3+rDBVM7QXBZsbmmytd7owUtP3nysIf+gNcrbglk9F/ezN2PpEsdkvfzZwl80tpuhWFVzS7xNx4Iq7b9b+AfeofyVZJI5uU8375OEFT5k4V0l+F+CszKn+e6F6mHy4EM23rPwH7xPp6REBU2DxtEPFyUD1AbFc5Ka9uIDfGjiIwsf40A/ep7bSFxUb2693WRrrTwlY7HW/3Zi+wSHTLqliBj9YFvpVji5dS7aqZn0NgAyzeNxybYkR0NZbrKA1SHTEo8OeTqjGy1FvJbki0UTYuXRwvpcXb83ztVsamRoZ9oMRSqql1RtqbNbVJamFLA0TxFFQM0R9ZCG1liQQf1N8VlSKCNYUzQEQ/S+QP85pwuwUzY+LEdYcqSmiCEOhfHQulBTKN6mtBdZMlrGkPaofWGrU/XP+zTFWJgFlatKtyZ7U462ZKyG4LzmYFtSrh5htzIz3mj7o25N76+P2DF/OBL3NwY32X6dchspPgfj/lDc7xQQfI342+z4RAU83pJjpZieGdwcVM88YXAJmN6YI8fTX+QEwb3/B09JGzlMwRyGc0mJJQEpVVOO2k6TOb9/RgfvSvlSbslEqaA7uTa7yN5kNw1alKsVxEmWTNLSJZsW1ehjqpqiWW27R9gKZi9dUrtcF51sySlSqXZLaQiCg4KfiafBdwP5cqolM2UWDaSVmZqxoCET1sECHDxqD25kWS9zVC4X6NNcS+ZJlRpqrDqcbBCqfTBlAQUlZ2g9kqlAyJMzZaEpiyxZLGz1ju8/fxYvaY2TQD2CmHvGnJoFVfMEmW279x5mEI9M8SFPzlK3YIN446dzi/+iE7AJzZGzHcsZJFOf0sJWqOWstOQcWaVFl5bjgqpPYTm9uF3hkXO1zHHk58HV+XKBrDFlLctZCbIITKVfhkQ72KyIeBNM7Kc6772e2vRKHasNoaNFJwzabA/DE/ovqchWgyXr9SjIE2xqWhyM1zWyOJaQJRtkozZhegilhfNAxzVdpXK+NKuvsLSpzKCJ6gxDGfusN6XFkgs1Z2Qz1zAPsRnNWlDFCDVfTvKxppjikc0ksN5uCLY2xT3SxgYjLVc68VGZudiSS5yigPky2BTzYQie9WGoXK4exK448v+UWA7HR6605ConUbS2UGtsfO+Tayy5Vq7j0OI5S5dW0bPLB1JzUg2Lgy0t7Ii9slU+a8rnLLlBbhSUHsZeNm/JfJVyAcGkCYddQmjd8gVLzsUtXrlZbjHlVvafchu94vAACVYMskE/TAI9cof2l45Ol7e12ErwnZZs00IrO84BpfsuS+6WL9Eh9ExWT0kEcz91geUA6Mpy91q4Ue7ro6ut9sr98hVTHrDkq5qChvc69dDzr3B8hbqknn1P8coweVCD7UN9gFyhfvQNSx52irrGYGw+S1G73ocC3fxt2WHKI5Y8qvZSfljcEFqwvj4pWY/sVCcNNuvxjSQs2YlbPLhZRblX9d+ROSZXH36FSvl8VwPTY06n3j1sdB4LeeQJhomlZy/3yJHsjOUpDdjf79FRDHRs1nWWr7HmB5Y8I/vJYMzWamjtp66GBjj0LZ4Tjm123PhZec6UH1nyY/lJH6VE722kb30kUq9dxqAx+TBcg+hPGXHmVS2qWl6lqF+05CU1vuw6SjwLeOANtdufW/ILedU5TWBlH2VxLzh2gJPBZPfvw7sK9nVLfqXnpmazHYsF19PPhsiDHnlTYJT5NUb/1pLfyVvEuyESYuqY3R04a+BorfY64bq0UsE50F3XZGfOQ4U0cbyILB9G4Fk98PmzDyO1dDpCo/+RMiWPdP3Nkr/LP4h2XaSefn4YhaP8k71ZKLamM+U02Vo+/suSf+vRRF4wdnok0mQHwx75D93WZZu5Z5SS9aZ8YMmHmtzYqLJhpDsXqS7Yk3srtE+1t8RjFSqXT9i9yiHBmD4FUrKajBhiGYaRpSVLPBhvpXqkmoozciwjV9F4YnbczYdr5WKdybMMr5ZNnmRfp9838g3LwsfGkMynvr1OSkxjWL/HlbUtdp3XGGoMtwyfUehYqJ20m/73OJ+UHjZGWsYRxpF61O4efctq0ygSHNVXkl3otCt5NUuWr5m/5OwaFtVDOk/nnJBJa9ZcVLCsan7VsqqauVVrqs6prl1eyz21ofVhik3PAarSY8CpgzyJ6H4qOmPWDEacgeH0GtF90w5nX2fY0431/cpVr32fobhfkAb6VlSyglqc64T/YYtCYbumtXmdHV2uPkhhE0fdRpLsvnu7TjRipjGh8xAl/axDcFzP09AMDCt3ywbxHeLUATWT+tLgAGU4o7PVhZRcX6+TzBWpordf4nThuQM6TMatg4Te9+eKAbdOHzhK9yHxYU3B5nX1weLkEWDxyamo0OPwNP2YgZWIu7H7MUXxdDpe+ngxe471/4WWJzNRPZFP7T00RbBycNn9sLtJmpeLrMviiidnGpyUafCk1El2X+fWmZm2XFBhe3PxieprA4cu3eatjbRG9SuK+oXldkATFQOFxrQWZw8bbFlsxxsj9bFhucZcrzHPqDKN+ZaxwDhDMD5FTCi8KbLRrljk0MEdwYZgXTwSZarNb+7+9uPugnc3JRGcEQzXN9mx4kWRyMbWlv5rrbSNWt9/uskkyv73lvSencsGupZxdEYBtlAqCzWhLrKMmcasAmMWB5Z4jaXGWaaxjO2xwaxT3AtCkqPkx6X5naK5878vGnf5AN8Ve7LpMc5m+SZC1lYqr+dYxgzj1AJ0DDONc3XgPMuoNCYVIJcDa3RgrWWcYgzh2zp9q7OM6cbJHoNGNlwqOn/GQ1z6UxaPsZ5FDw3X7074gw30t6438RghlpPr7bg/6BeC3KggmyxjmqwiQWF9i1jGFGOqx7hQcJ4eUyd/UJM8tu6CU+anFFOvfnpDW8w51U4SMtG/POJPfk3wh+KV/mSp7O9GMEnR3ytp3dYQWq+vrYIRaUcRhBuPOGRuVsK2WMZkKfYYF7GzTDsuJzWbG0N1jf6+D9wn+ufU1+shO5e75+4e4xKWRZkBNTgNn8e4jG6dopmEfEYJucIyTjImeYyrBPOCXUKINJDeFKwQZTDPSQLJA/4G/bpa5o9E/Rttu4VjoZjf/QLvMa4RVrLdZFOR+vXUujaPcR3JOM1dPJOS2ioYVeGyURGq1w2dezn7OcasijRBpqZP48O6SMyeGY+22h6DHWx1mtA2R1qb6v3J6tpRnEz0z42wd6mLd/tmoVyE4jF/GpKJHuMLDFBdv3upEIbB6nDYjs5tCsZiWsTmdRUSpnErqRzUwQ9r2c4Hs+sIODfZjZnGnQQzKEc3je2su/tfSrjJxTgR+TAgxih4MdoYbWTxeQwAwziK70en3uVlNmujMYzvY535cXw/tsf7PFTx2ae/aHLuZ2GZcz8bK5z70G7r/dD2L/V+DI7mPccYz5FjWYtnQ/8BWwO7IYF9MFftRt4ueFOPBYHSnSjchVHOEJ/H7MbYXTgmsNP5G7UXxQb0ZS9KBB0oB/biJAMrdd90X+VenGrgSczehdMDXHb6fpjSjqH7MH+Vvu7GGbuwMFC2C0sC5btQ+4hDZjGvk2Dpb+tIXoAMlFEsFRhPUZ7Ef7M4uwyTUY8puAxTcRWm4XpMN47jjpNgHEILsk3kmxhh4hMTb0L4dojSTx81nLf5EP2BALJUIghRUyqRqfuwkhJYtSjgW53AeQmsWVy2FzSWbRjDh41CptbWlJYnENmLGPltP/S70h1d1A8FWx3MgAenks6ZDmVDYRyEz0TcRMNH8BvHcyybijjBVU4JFPr2pGrwMkzk8H4TxeQt9bXtxcVZ2I9N+3A56bpicaA0gSv34lpBTblLWHm5S9jWyuyi7J343H4cWRYo1ccv7MGtCXxxL+5ySP2pAzT3MRirslR5pY6aaldlq0524u7aVTlltXtw7148kEVV6mJXke0pHkcjl9e51M48HEmjnEZRno0FuBLVDr8+ZB/EeBPXkd+Kj2B8RC0a+vsm7lcOq/lm8F7sUvCQQR6OSJHzJB7eiW+1I3cPHklhzaWUgMUOBhOG/3QicAUYoLhvxx2uAC+g+BT8lFLfrgR2b4NV6tvna0vgsR0Bd2R0ICtQUJmdwJPZaxN4urQDPwTakd1NkV4HxjIyU+ug9CDLN262yVVilBplSauRmcSVx9n9pL5gL34kCCTw/OJ9eHFV6W68XFOe9JBfCJ3jNWpAJ8o5oXoqSw5xRW0RSXmjMqe8rCinA79XT/ojZ6jVPwntYnSAT39VEI6S28vLEvhb+6G3OrFU5hblBso68M/OjUW5zvpKs8h0LaREn5K7Kz3EuKTIEyjyFOV24N/AHvxPAgdpHS+lvHAahvB6DplbRftdTT2fixNwHr3sfFRSxFVYg+VYq7/+oCeuw42owzOod0Q1AdmHOJnreFm8+3/AuIM4ptMTKnp5QjmF/g+847rko5xTSzu3rHSvZBmURPYjKetXEbrcHaNPrgPk0O5zknZfVu7I6fVAaTkB5BpISF47hlWqsdfSOxIy/BEiPA0LUSND3PswVwBjaWRAIyN4iDMbORdm3G3CUjRTHBGH0eHIyT+gTJKZE2pM44T8XhxNZHDPFytp+fIGzcrL+ykaQVPGLiNryJeMUpb24yiHvIQctQ3DncdCGZeQY9ol56jtGKvKY1QIlJOBDiEVe2SCoz28Xf4MLPKakLJtMLNpzlnTKI09cmKHTAYYzGgo2ck4PDJQGiiUqTqpcpiekBm0ltxCOS0hsxNy+jRPkbkfS0d6OmQ+UJnnYN2HD1Y9KtVFeUV5HbIECDgkLAV2S62S0En3dowYmbMNw4qyn2FGcQS9oh0Lch5D+6qsQlnNcFMo59XukfOLiLND1tFuxVb9HpvUjJmkY480jvQoiUpGEzmQSMpAV2Akr1HqIIZRtKwJaKXRbqJxbmYwuoRauxRbaJq343Lcj8/Qb6/ADoaoV5g03sXVUoBrZBTtaDyul1Jslal8Phk3OHqdDu9BTKOvm3LzWCtrthxkYWVi7Vn8O4jzeRXmmrnIcSy8XZIrSVmX9qn1iVLhxru7acUa0c+myKPkJ94hrTQCir2mfD/yCmVTO4aUF8oWlT0iTmxIyEXbnUS7hPIr65BLVdy8X6YKv4LS7lTxwz3C8k2MWDdTGrcwKN/GUHsrPfEWh6uRyDmAo0h8Nek9gAm8krU0mkfLGNdSr+WYhzPvPypXJ+T6xWXUW3qEls8n5KZCub3H6Bc5upKrz0vI9pqM3vpAd2/tclbaZo6TuaxAUW5C7mlHvjOQkC9PM0ea2+FXRBrZHlJL8e2TYavUeL6m5tf+hK4Y64RSbv76ttT8N1PzObKDzvGtQvkOIcsuh/zdDn7n8bSRZkL2MAyeU5ZKA/NpYCDRJnFOxV2YSW2uwZewAfcwn92LO3EfTevLTND343l8BS/gAbyGr+IP+Br+zpl38SDeI8nHOZWN+QmqaSmmfJsx4yBOMrGVWlggB3CsjMs9hOPcQqU9uSjdovTzlWtRr1LVWqxco2mnNGuP7HOrhIbuKfV4J6iojanLj0i5fHnS4xe3M7WUukaZDBLizpQ9gzEO7LKukOAgcauCAlfhcj/Vk7LA8Y7JfIsi28H4+QiKGcJn4TuYg51MJQl66R5HEEXIOciagEwupTl+iKwDOIIPH2FMd3719Nzl9zT6j9ZV44h7YaE83uVEhfJk2R75XkKeTsgPV2p0kG5l2HfpE4+RksfTwHpllQt2Ksd0XVES7NSkGJ4HynoBTJYD32OoeSpNJx8bQ9xs9RDH1MuDSWAvKDCK8+kaSvtnhfLyfZin+nhFPYHZWn7Zla2znTzPgLlPhqzi6td2y6+fUPstlDeKsvfIbzrk90krLu8kqru8n0EBNT+aJcwxeJaF8nM02h8xXT/P9PxCqgCdb8qzzLwfYUSvJMVApd+Y3JqmmTJhksITWl/slj8sDnTJJVkQd9Wd93TWnWuZU5O5hDG7Q97uXFmZU5Tjro3ok7s4lwmMLk8lVpr0du4pouv9cRs8vrZ2eIvMDvkT0CF/7oLjKfK4cIr1yYWTV1bE6Lk7GTY7q/FX2w/d2H5oTTcfPt4p0V6ksF5im/Iy0/crsPELeuyr2I1fsnl5jWbyuiOqFngY7JMVykEEaJV8OMRS3uM6pjOTHHau7W430X6IPtn3oqzOGUZei8MfIPChVsZGL2WcSGWc02Wil7uN2pw0E/1Ll4nulL/WMHW84/jou9u0QtIUyqH3khm0Q97XzPk/KatJVja/wQj8FmPwFkpYcU7C2wxtv8ds/MmtdhmTSkh7N2P36u/X3BqbfaRTjnsDjid+BOzocpVkof5XOscsFopJNkoJQx2oMMlGtFS6yO+58Z20jDRTZrkor6BZqiQW+tpKaTxOJb/dAaiNS6F8nJCupDiL8cs8ehtyynb42sq6TKRz2zYnIGaX9Wzb3mPE+g9bz/cdGRTAHMsEeQAekdGs/NeSnFOk0uVomevu2sQsLGWpKU87zZeB4XLbfQ6CfK18Olns3lV8zBb3gIODheEBjKFnLkiTdYGhZ0Mu47P0fwXkfUxpmVPFMrmpjmkAX9/eqwhIyvBZBzjboKLZQliTuwLpOEJSWCaLiYSR/UgP2d/WjQSvHuC5JBzvbhsaINbZpXpJGObDPXZfQ1TTuiw3HZWnJ6or07idbpzsbqt01Ty89BnkBcpKSWWA0k0C6K6sLRRmG5V0kcNrFsSbBvEUBuZMhOT3JKQubVtll9gXuGLXmnRUWTLfGUP3GAXbMMTVRF/iX+eQlIuso2k/FOQM41QX6EwX6OhApy6HDwBrTacqRzmgZhqd/nC064I5gZ3GiJ6qmMRYfpoDabYxh/enMNo4nWPVxpnGYqOGa5e77yuMVe7TavfpfOMC/iWfgvzT1fXOtcG5NrpzG9xV1UYzd+pMi3ONOte4u2qTC6HNuV7sXC91913u7rvSuV7tXK91rtc718861xuc6+eNm8hHgJLYioeNm1Fk3IJPjNty8+RMvGncPrtInsV84w6Of9HYZtyFov8FUEsDBBQAAAgIAAAAQQAPqsEZ3QMAAF8HAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3ONVEtzG0UQ/kaWvWtl/VKeJomzgO3IimMRAiTgJNgROJaRHRMJhzwgjFZjee3VztbOSk5+BsUFTlC55JJDqCJKlamCOz+Komelio0RoMPOa/v7uufrnv7jz73fAFxBNYUE+gwkLfRjgGF0mzd5zuN+LXe7si2ciGHgmuu70Q2GvszMxiBMDBpIWTgCi2G6Kpo5J6gJPxeEsukqV/q5Hdev5koibIpwctFXuyIkEhXxqKEYWEFTDFsYwShDsiKrTxhmio6s5za5ikT4uO7ltrmzo4ipyiNe0WwrtFuTVTFvIs2QEmEow0cOHaRwDMcNnLBwEqcYzvfIQ54DHm0xXM8U929cikLXr833Ho32/oaF0zjD0M9VwY9ilQomJhiMulCK10SahLYtvIm3GE7W+Y7IS9/h0V032qIV6eJHpMvxTGHmn6FoB5MWpjBNEnJVFo/Jw3TXmLtgTWQszCBLWFfdkrIaR3ffxCzD2bwMQ8qvHW0J25M117flJm1cZa/Iiok5hvRBkyb3GkIZeIfh1H7SSag6KXNHbDYU97THdy1M4DLDsUzXkN7HBwauWLiqbUYPG5CKihaBiY8o1IdzkyauMUDDblj4GAuU+1AEHnfEoucxXO2iRE/apMFwU+dkIYUcPtHF/6nOQRfwBsPFTKHnktD2yXxcYiNF1xdrjXpFhGVe8ehkqBQRcJUHnX3SaddiLc5NliTr7T3Nkw4l2QgdseRqniPtv3M6egZzTahoWarIwOcM5/6HktJwU8qIdOfBqoi2ZFWNDKCcwhfYMHBXi/Qlw+S+MK7flDuio0+7lpe4E8mQHvL3BxXsGLZJl7lf9YSaLEq50wi6ZOnfgOUngehi/qB4uFP9Lc8dijz3vJIb6b5xn2FKF7KKb23zWEhl79IztJfL5XW73aFsZuIhpYTN2YzBKvi+CPMeV0rQIx1oy2/gGyLr6aIGKgwT/21KvG1jXKIHlKB2kcCY7q+0GtN9kub++Fuisr1Fq8u6adM8kn0Flj39EkZ29iWGfqYjhmUa00jSyGmsYBAOhlGlPbWCAwT0sDCa/QXGGJt9CiP5DMm+57FzzTAQ/6+hEDtODC/o7QrOdAimOgRDRDCUHmvhaAvjz1/7b6M9+qgZdCBzHciJGHKWINr5Hs4BLbz94hA2oPEzFDvYQMdA82K2hfM/oD/7oh34tz/GEdDqu59gpi88Q3/6YvFX5O6R4aUW3kt/mJ5v4fqFPSwCr5D//fUFh2MFGyRPk26zG190EMnBo8lFg/pNEqux6Rpux/M67sSgBEoU0714fICvYq0TlLZ1fI1xPCLNHYz/BVBLAwQUAAAICAAAAEEABTranDARAABvJgAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TZXJ2ZXIuY2xhc3O1Wgl4VOW5fr9sZzI5IiSACSJGjJiFMIBVIEGWhCCBBFISgkgpnsycJEMmc8aZMwGsa11L625V7K1abYu31RYRk0moQqvF1tp9t7X7Zlfb0va25cp9/zMzySSZCbHPc/PwnOU/3/f93778wytvDb0AYIn8w40sZGvI0ZGLPMHUXUaf4QkYwS7Ppo5dptcW5C33B/32CkF2eUV7PlzI1+DWUQBdcK7P7PN4Q11m0BMKW33+iN8Kenr8QZ+n1Qz3mWGBywz6QpY/SEJlTemgI7Zhm56GBFRtPqbgTA1TdUxDoWDu6VHIWDQcEBQ2jfDeaof9wa5aF6YLsjxlLswUwI1ilGiYpeNszB4lahxc4A6boYDhNVcHSG9p+XiC41cqxi8pHVGEcwXTnG9R2x/wtIVNs9kIuTEH2YVU/Vwd56OM2jW8XjNEIRYmtnOgCZmk7Lx3RoNeW4le56+3gpForxmuLcA8XKihXEcFKgVnjMIWaJ1WuMHwdlOH5aehFDfrfB3VWECOvAG/qdQ6K44WNG1Pt22HPOt4qXe+1bqxEIs0LNZxEd4hKM4ESJUGzd11UX/Ap5yhrLwiI82yBBTVdwmWaFiqYxlqBKUZEdrNsHIH+ti6traWnYt2LqKsmeknwKm35bhUwwodK7FqIvrDbGt9yZ3Wlp+e/iREzEX8z+3GGjRoWKvjMqyjCzuYtr/X9KyJhg3b2TPf6mw1vVbQFxGcVb4+QX4UkCPTeh0b0CSYQtggI7eNEFbUHnHk0SiTssQUbNSxSQXiFDscjdgR2wqba/0BU8M7BbpDwW951IobLWhVWaRNMCNN6FS0u+lk7Tq24nKazCHnBF1lAjhBJ8HYHoezSCTgaW1toqfa5h7bEfMKHdvxLjoWvyXWBSvKMyNNQlAN7xYUJblo3NSwR8UktaThSsE850PE9EbDfnuv5zIzaIaNQGviPQW2g5Ewkq+8Vm8v42yz2RmNGIFCCHw6THTSir1Gj0n2vIa91W93qzi0jaBN+85Lp7jxS24YaFXK8OvYhR5BboeSRDB7ggCrVRbq1RGExSA39/gjakcm9StUYrxKRxgR5etGIGpu6hzDS7wYpOOlkAXE50YfdmvYo2MvrhacN9oYbcrWzUbQ6DLDaw0vfWgv1d1l2mvMTiMasFcHuiyqsrtXML08rbh9uEbHtbhOUEC0RkdfXlOwJKO+Jty9VrniDTpuxHupO3+kxeTW08b64RUK6mYdt+BWQlmdDlR5Wm8d8Y4N5t5WFST0qdtZe7bXu7EP79fwAcX/HYKZ6cHHh8H2+oyklT7u0nE37hHkqOIsOLs8E3BFuwv30c5tTa1ufBAPaHhQsfJQImunCxnBgknoNSXEFEMP6/gQ/otllQZKVTl96tzyiu0TGKVW8fWIkudRwdbysaCUJAk4IZUxCnDi09xsBH1Wr5N8WvARHY/jCTq/bbUYNivjzOFwodY7qXWPWic/H8PHNRzQ8ST+O5kYhkGUdSiUHjYNHxuFur22ei0uT0epYntdPj6JpzQ8reNT+HQiNBwob7cRjlCQVvqyzwj76uPvpOVubN20c+nSi5epijaraRxGArJWxe0zKuUeUjreXpcZUjnBYXpJtfqra7iscWNpfcPmtsa1jfWr2xqcVUWsX8cAYszOLCG24Q9GRhzL8QRFrtW8Kmoy+BgfLgzRsdZvaFU+/hnlVc8L5mdOYek8eR+O6jiGz9KTA5bBFDZrJA4ag6GoTRKm0avCoV3Di8O9RlLNm0JmcJOTf5XVPq/jOF5mtWLXkYKdUrhHmWd7UyZiSZbHcOHCF5kKLl9w8cJlbnwJr2r4shL7K4ILRkvoNcPUPi/+Tj/TvDmc9monoZ4MyLVqy6/p+Dq+wUTZ5ZQh20yBo7mq02svtZestwIB05toG76Fb2v4jo7v4nukmQ6I3uC31U5WOCVgHKDGxDrpvIYfaPihjtdVcSkcD8LC0m1ENjJZKNgf6/gJfkqTB51sMzrpJ0qNhp8L5kysGOU+v9TxK/yatCL+q02nnjUWIhtvqFr7W9WKNKatKPvwex1/wB8Z3gyQFJoNQVvZ6eKM3X9Gbpws8yb+rOEvOv6qpqmiNLag/3gDVoQd1N+SAM4ebd1ha7fRoRqpE/iHjv/BP9nUGz5fazQUCpuRiOkbyTKjMbhxIXLwbyXybDf+F29pOMXpTCTZo6mEuWVzo2ruyYNtjgwFafwwAVzrlmzJ0SSXTb5QmJLxjcVmlQsitOBF5aNR03UhCeCU7tIlLl3yxU3naGtsbti0ha3j9LTtrehyhiZTdDlTpg7n0AmIk6KdbH+XTbr9HcuhS9j46k6RC9rVbXtDpks4UE41QqGAsrgao3ZFrKBib6YuZ0kxFdzNsqAYaHw74+Np2JhFuqudOdEts+UcTebocq6UshuZANvy7W2JdgT8kW6nCOcFLbUkqErbI6ZFq82XuXK+JmW6XCDzGI6Zp/H1EZUq8ppXt7Q0bGYeamL76+k0Ioz/Pb0Bzy7D20MIj8+wjQ51PhCPck6qIdUASLlUaFKpS5XqQaveBi6zzW5Go9mu2tbVkbhalZaqdVkgHmYvjk+J8f7SiX3+NLpQVl6ky2K5iHL2mna3xYC8MqOVJ0FxclEyRS7W5RI1g+UHrC5/0Bm2ZKks06RGl1o1UJRltgvboLBpKxymSNWyuORS5pXVUfIf9l/tOLFbVsoqTVbrUif1yYMRJ33XGRHzEg74bjZ1DUGv5Xj27FFFIA5SlvhKfj8pDbqsVb1O7pa2tTuXsrGQdbo0ynoag3QSDdOclIo8rl3ZXueWJmnWZKMum6QlWfXTbMhabzpPbVbSzDPZCqUdVHLVoOKSVnXQ0aPMuYXjk7QLzpkoJOidl8s2Ta5QDrVdcGE6yEiIQ5zp2Hcd27mAE3KVGciOB1YHKrJDl3fLTlXJzCBdy0h31pDkabJ0J2KAm+4QQ5cONbIpCzezyrCVLkQefIXQ8G8F0MkGU1LG9Az5LLUYaeLn+Hiao8Gy1cHIbjNcID0S0KRXl6Cq4rMys6tGfrp0NFJPayu0kC5XOV1EBwVWho3oYkuU0RlSbuTLFPCnyS4qk23kFrR7t+xW0u9RfVXjpPEq2vOJebUu75FryEycaVbjRkXwOl2ud9oV5bPZwIstavW9utykrKD1xk3gklsENeUrIxULKstV4fKVspZd02mFd3NSuKbeigZ8pUHLLnVy3zXsds1wKdXsi7IpIY6Kudt0uV3ep2gatrdbhVzaY5krCjnlKkujVaXhO3S5U+nQpXKFOrTU5G7B4vSye9nDO3K3hC0vOSfB4eMQRexeXe6T+5lR4l1HPG8rHZFi+WkNESSgZwSH9nhAHtTkIV32y8PDY5nTcTQNZ4O8eDYQrMqcmdNlnDSHx8JpVqpc8gi7ygsWL1Q6fUyXj8jj1GnioFiwJuN8lHFuSteOuuSjytM+xvRSPplj8or2AsyTA7o8KZxQs0Op53ypXfTERziJpeRxJCMmp95R3plN/qC5MdrbYYbbVFBzC0OdiZdOdEit3lmkWv1dQXq8OtO4Ywz48jQmmYSwK8ZuM1k6KemGRFj2OGt7e0jAEUqTw6M68GHXZaYZfo5MVOMzrAxrenIpsFaTWIaykqZr0GQoORc5mzWyOw2HoyHb9KUIkBNyDjj0gNHb4TPKaLyyhYJ1Y833n9mjgiXTtdwbSPwu5G61omGvGe8xCuKiLVCE+baR/Debyo+oyKl1lmVH7LARanbap8iZefKSWz4vxzV5WZcvCIfruSMc+YN9Vo/paXJEIIbRmRyiC3pT315NtU8CKb5BvApGyposqyeaVtoMiKrX/88+xrecGLdi/Nd6WqiVqbx2qnzJyQGTieR26u/LKnd8RZfPyPNT5Wsj087btymJfcMt35RvafJtTpLyHfaV4/iMU4yfXQ+faTz0/2+ABPj2ifPZWGW65HtsAqTUH2GxLHV+cih1fsJYUFpvhcNEL7W7zdJ4j8xHw1agvVaUMeVTn8KsxK8JliRI2PE1Yjv1bBLIP1SV3qgWl/xIkCW8/4TVgy2s31vKl58xsdaoh19wjpFSn2XGtzGcxMD1XxFfCMFQbgwGzXB9wIhEVC3XRibd4d/Bpoyd+c4YtUDQ4TKpp3aqmvwp+SvHaTtKBt+ot7x4DtPkr8kzsNN5gSZ/G5XA0oGSbhwYi9idZLE25WCWOirgU6H6Zdi5F0DnPUv9bMl7AURVUIg8xbdLiaHwSioHIJVVz0GrrDqMMwqLCmf046zncM4z/CjytEMoh9cKXiuRjyoUYz5j6lPyaRpMkbqEhBSpmUcwZ9sASpsqq4ZwHjCIC7JQdXCYzhSwn8NCMrwI07FY1JcsecZhsCfB1kvcRUEFKg+j6jhc6nYwBs8hXDyI2izirY6hfhCNWWjiN+0wmo/j7KojaNmWeB3A5hi2DGJbFrYeQHHzERjJT0PwAgPoOlpZNQhm/+dQ5dAnB+ejAevY48XvO8mX4ngueQWWQP3Uej5q+W0Fvy5HI9W3AyvRhVVyyJEsRz+JpRqW12ny7HS41Y94Ce0cSEi0obIfgYcx3eEnhtAQ7DgzMURjeE9TFRev3w83bzcdQEGlHMNtMbyvH3cW3hvD/c3zpaof+6UfH54fV5xicA6nEGANrw00y1qcS/aWkb2VWM/rBoe5ecguPoUZyNLQoqEPwsspYiTfee/TsE+eI2weVbGD4rvVTz8JATwUQHg/6wiKt1GIx2L46CF8YgAHC5/tx3NPDds3zwHb5BBSKDtI5hbcmiDzBrWgGqlQ4WAMR5qqhKK8oMhlP4/PxfBSc+EXYnhlfj++OohvCjZWD+L7gv0o5QNzwzH8rCaniir4xRB+Q7fN6cfvDpx6ff5xlBLnTwdQspHPhfHngpqcagXx9+qjjnWL0Ux7nCBHBny8p1q3lXy30cJbCNVOG291YC/nexDbHAV6kPeW+p8E+zS8qeG1f+GC9RpOnGJA5TgqjK+fUIo9of2TykjVpHBm7Y+rICtIBXBLWU6vO2f+EP4FxHAyJlmHRBuUgiwUybQiKRqUGdl8LEk+VlW/jPyYnH0AZxyS86r75cKYzB+UhdmoyXE8W95xHNWJp5gsqcktySmS5TFZUZJ7SNb0y2X9smFI3smIVOS2VvbL5pKcQWkTxGRrv7yrJvcAPDV5R7BDRco5JXn9cuXLcBXO4I7Oy5AwcIbER73nDYh59Ih0byvJHZRdAnWzlHmKYxIekL6avJK8w7J3mpx4AosTj08/iguTq4+hVJG8tkhueALT1OONRXJzv9y6H1oOYyX7Em2Gth8lqczcOCT7GCvy/qMleQfpWNfhHtxP7cbN2EHDAdeiiOtzcD0T1Q002U24CDczFm5BPX15Pd2wDbfhStwOE/uwh/frcCfp3EtKd+EB3I1H+HYM9+F1cCLDg1KAh2QOI24ZHnbc4CAKTpEgbe7SUOz8Y97TROfjKSbG0R+y4x80GTiJGj5v0bDjFGZCS4XiOgNxB7JdeMClfnp0CKUFyRkGcaDcyBsDpUkPcBLtmnRnr5KTmJ3ihzIItxr9E0l2TSJhT6U70Rk+cLCJD/1yz0EngElX7kroNp6yH6XXPkbGHnf0wDBfpxHCJUfQmaBYQTiFO62SDheTDxbJh4rkw/3y6MEx2eHJqW7Vig2j5TobTKtkBndtmz8gTwzKx+miz4xBY5WTF9SzgzbX4R5wT5dPsBo8K9pY+PPZFRx1suQx+Ww8HUm3fI5Py5EvLyJbXpFX5avyda5/17l+37n+wLm+7lx/7Fx/6lx/7lx/Kb8mhc1U/nIslN/kqf+Js1DeWFUiumSrd5nN+2+5wwDvv+N7k6yU3/P9cumRP/D+R97f5Ho35fkzSuQvckL+jpL/A1BLAwQUAAAICAAAAEEAKU/J1ekVAAAKMgAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TdGF0ZW1lbnRzLmNsYXNzzVoLfBTVuf9/k01mswwENiAsIowQIdmQLKKiJvhIQoBASEISgwgKQ3aSLNnsLDsbQiytVVvb2pdaX6jV1qpUaYsgLITYSmtrW2vtw7a3tb2l7e3Tvt/VUun3ze7muQnBW+/v/n7JzJwz53znO//vfWaff/3YZwBcrJR5oCBLhUtDNnIIU7cbO41A2Ii0B+q3bTdb44Sc5aFIKH45IauwqCUXbuSq8GiYBI2wIGjuDLRG281IIBqzdobskBUJdIYiwUBT3IibXWYkbjPRkN3EpPjdBiMUD0XaCXNrnYW646FwoK074rwMNMTMYKiV55XLMlM05GEqIbfVitjdXWaMKZ2TaVpTdzQaDpkxnuVFvorpGmbgLMK8TMzZwleSO4LHHsJl3hDa64yow8MsDT4hldNjROJmUBY4W8Mc6XJ12jvCHszFPBW6hnMxf4wVk3CYsZ1mjDE0wmGCXjhiraIMaxdoOE8WUm1nri19izQUokj4iYXiQk+vzbRkrDsS2OCMcCgVa1iMEp4VM6NWLD7erEZnRLmKAGH6IE8NMStqxuIh0/agFFlyWarhAlzIRKPd8QrZlHfUplrcWMa4hmwrbIikSsPmTjPsxiWEKTHTCG5ptbq6QnEGVgiWaSjHcoaICRIuSVEboorlo3uKRne5wao6i2G2ekqN7rhV2spLxc3SuBUNtdpuXEnIbjPCtqmikhCwYu0BI2q0dpiBTqOt0wi0siqxPgTSWhdYK91VqZaKFYTy0ZN4I6JcZixkhEPXO7sNVPbGzYpYzOhdYaZfmDEPqgS/CqwSi1tNuHEobIM4l9dObJGhtN/QnKKWSViDtSpqNaxDHWHyMCkS3AxHrLfJZKFMKxyqqNxVPgkNWK+iUUMTmofNdSa4RQeNuMWaetawuTWpfibQgg0qrtawEdewEo0ewhbQYdh15q6444KukRmbNVyL69gII0739MIMiqBiKyF/2GYKqmUrKrbxVgZfNMdMk196YIgnNIc5waZ4jP2VINSuoQMhZqFdNrYwg3pm5KFzDCc5xA+J/8nFdnRpiMBii7JTzsJbO5IRhmsLdmiIyeZzmJO1Zq8HQcQ1dGMnd5k7ulm3CTMy8XeNrLJLQy+u56GR7q5tsgrVeLAbb1XxNg034O1paJyZNez12mWQutMId5v1bSLHmqEbTY0oF4jK5HKzhneIJNWQXd0VjfcKx7doeJdw7GaOW4SQDHyPhlvxXmbEIc08zxqmIVVWOJwMGkz7/aJkHxjmkgbfe9jF3abhdtzB0mEn5jiP03ji8ky6WNQipO7UcBfuZlJhiwNV/elJFWUwu5FOJO0/WCPuHaZ8qw27w1G+e8QtuHG/hgfwYdZscZCEywvPhPgoBywUHxJoPkLYMVFQhurb/3L1h/ExFY9oeBSPccwfP+hwpGc7X2mEwmZwhAKnmCm6Rih+XMPjQi43ZKfSiUnYh0+o+KSGT0kO4584zxwLWsOWxIIn077CWbC5I2b1GNvCpgf7cVDDUzjEzs0IBiXXiJm2LSzOGsriwAzet4pEmlrICtTUV+9qNaOiqSqOsusYy0k7gWbI2GO8xCBkqUGNZlu3bYQFiKc1fBqfYVVpY8x42xkQG9IzQJgZ9HLud1zDZ/E5wswuo9NkPDjv2hCKdwgyccNJiBZmEsHoLmHl88LKFwiLxuchTYQZIByXiV/S8GWZmG30sCzd+Arb3arqZje+yn2BUKTNkhTraxq+jm/wTm0zwsBvndAqmRz0aQygoCJi97Ame/ASvqXi2xq+g/9iICY2jflrt6ygSGLCK+XySt/T8DK+z7O3WcFeQlEtizrQZtjslnZ1hQPbjdZOm2cHjbixTSis4VadFTQ51flvzqTWch6aJFrjwHUCP1LxYw0/wf+wQCZIi1ePGvEOwmUZhT5xjn7GdtKZ4ijUatYEhaFfaPglfsWu3rCbMwTs1DIqfj2OdTRL/tZgcHIkSuzlsoUV6BX8TtKo30tYGk2wRnKbBvxRw5/wZ4JicfhaMHbgHpLU/BV/U/F3ifgctc4ep+YQ1/OqhtfwT2d3dqidw4+vMHMcE3b24V8aXpfhebZpdjZblWZ7KBJhdj0cikklRaMscg1PQnoZ+S4OnxEjYjWHukwnEVqTzVY8+R+rruZSbB+5NcqV7M2TZEJyCumepJFGk7mbDae+rc02xbAXjcXfCA8uBPI0mkrTeO2oZTvIE4ozxaRMQiovWqNSPqvo4FZqLdmol2ZodJbsMjfMHU5KoNKsjOl4krAZi1kxOyCbt7rjA77MTbMJ5zZ3mLqMMyJB3Unz9aBl2nrEiuuGY2YemklzWFHonDECS4uH5pGu0rkazacF6TQ0zqsFVnTHjOS+c602LmOtSJAhnFm4JoXWsEEOZOdptJAWiUVZUhfVFGYaeCZJQyOvGgva5R4q4jyI/ITzz3iySosJS850moeKqVSjgJhBtpOn5dL5tFSlCzS6kC4aI6Ync1txCmwU6yoaGqobCSWncyJJY2S9i0qaRBezwW6q9NClVKZSuUbL6TJWvTOgwTorOZRk97x64abKibsxTpvoCo2upAqWYpcR63T84kRnZ4yRQdzsJq4dSednWqnRKuLiL9tmL8L+sDCj99qUidBuWsN5Oq3NHGwzpeZuWscppx1nNLrswQrTTfUsP/HVpWm3Zpc6oiy1h5QltF6jRilL3Kw1vOXuLi+yqJmzB7pKeKiZUJLgpg2ESCiuc4qnt3bwGzOoG22Mpc6dMSNSqjeaNifhJrdtPc5RQm+LWV36qlB8sS6GzcmXbugDnOlGXI+z3Zti8x3cSBK1nU7O0LrDcQ/6aI6buBbJSRX/tFmOU3gfXYY9ia6jLSpt5eBARtpHOa6vNmSzSJadyQHEwLxyJov1kyhI7NDaNGqXqmzOeGddrGFx3rkXLhwXuLdr1CnHPp7okDOXe6hL4tyFbswR3YxqtINYwSf1cMa2vtuM9dZw2nFp5gR/RKWZSTpcjlFcgOgmbJzQvs8UGwknwnmPRruE82y7w+qJqHT9OGVBlSPRXNpNb1XpbRrdQG8fIxcbLCIK6rvjbKeMqlrVWF3RXM0mlxmW0XPKvQzxcS9y5KLSO7huoncSnj6juimNxhuvmyYoxPHP/QoqkiHdQ730Lol87yYYEwbiDabXHEVvpfeq9D6N3k8fGEeyG1KnlzlJoyVclCmjH18vkscZdJtGt4t3yh3wDG76EKG28IpQ0XWFNXVN1Y3Nm+3imrrm+s22v/CKMv7buum6rdf6txYV7+bG/E3Xzb/WP58bmzb3XHlt8eZtRUXOyMuaqmurq5q57WXFvUsc3t2SPtRk9u90r0Z76D6CFjOjYaPVXBmK2SMPMscuiTLRfIke0OjDcpiSE7JXcWmRy4w8pNFH6KOs33X1zVs2VjdzujlEgWLs8XcFGow44xtxSHxMo0ck91a7uGw12k0PPUZ7Vfq4Ro/TE5zIjDFXJhhxVl8W0wVDt8Dox5rMHd1mpNUcZuLJ6euSk1jxPkGfVOlTGu2XDYxaZl2auKuNDcmDw+KqD3IyJy7NceK20WXqEbkYYQnkvbq5iz2sLVgf0ugwJSQmWZG4EYpwRnb22Exe40WuVAsnsN5NXFVPTiWLYk7dHBWeljO31DPX09nVjY31jW56xAsPjruJi+QsViFZ9/MafUFk7EnJuCIclu4vavQl+jJTCZuRdqmiOD2vkRdf0egF+qpoZ/c22xGrc4CWSYW8nMbzYl9nRBrqm5rd9E2pgCU8i3f+lkbfllAyKb3htWavm7g23cklAaMV09kynOBqS3AMDcRHB0VJPUt1obWiUg+aYTOeCpTJbNlq48gaE7jseDKYyomCXaYnj86FWqjNudp6V4jrC87hWRO/p9HL9H05QpHEwKkLJlj1FrW4iUvXHw6k6Y5k9VDEYarJCdCcD7RzZ6x3d6odS7X1NpNVR2+zYkn2dztFh76o1L9IH05wt3OiMrIkSL6qsrrDQafdbsb1wrAhQVhP5ga7WVri0Rzts4uGjE3ywGgnB5b6C9mLR3joboE4qHNtsrvO0mN8N4vE0k5o9CP6MRsTq1w0FHYy0TGtP4MFq8RF/JyxPOHakByHuNZVNHI6ODl9dOOUU2wbDRXNNdV1VdWcdK5hKTWtrt9Ql8U1YwPrYxPXiKzwMR63enj8WT5BTzwyIl1eTljxxkgNDaVCZv14X/mWn0FoXb6pclPl5Q7NpeN+cMzAqUx6qHA8TsrHJXla1MYOcKlPd6f7SFfUwrKvcg5v8mpDEbPOOdBvlkNIwi/GZf0NgXjmCP6fQOBuHTjMXTHGt7QzOqEnrPkPkEmhxqYWkzODVsf2h30ilZMm4X8yQ9HayeaSkpxn4HSDi/Z/DjuWHngzeDibJpURfyFf+4a+hYxJ7qr/7PeQAZhuOpMPHalZY3ubdOk74Zo9ubnDb/InkjeLby1sdG0LGgVsGQVLCHf/v6xYxFSXM83kj0k8TVZ3TJJkUfm8wV+LlAppwtRKy4pztDei68x4hxW083IUt0fJVTyqMolTcUUjFAzuIRTZaXWaKYkkP2asNFpZj3sJ9w4NuKmBSaKrOQcMm3ZBrWV1dkfHr3GGTWzujWYqkjaNRrVoNIkqIxxuYu9W7lamEM7jtKrNkl8r2EMON2ix3tMRkizH+RxW6lamcg6deSi/9BLmbWExtXHgj8RLJNEroS2pLHeLk/+4lemclpJObkV+GiN5FkniJw/JD7ByhGrqbVK1MMlZnDHEjIiMny2PnF0Sy2CORzlHmasq8zRFV84lzB+1vVpHFRknoy0tgUldQ1svvPnymPjL5JLjzx1PhlORw6gUcDqsnKcppChuZRHhnILz9Q01zav1wvVXVTdu3FKz4rJFVQ2rquu20KIi3a0Usf+mUt0JcnrynEKvb9QbqxtqK6qqOWHVjaAVlTTerRQTSnlsxWmOv1IFie3MKeHEgEpLS9kz1HB6GqsKG7Ytn9iznR9AcKGS/mKlpkp+VbmAdXFCZwoy23lQlWU8Z0KyVJVLCHPHH8p0k4OxBG4oIPoJ11+z6aew+PlnnLgqVMdtrn75eTb9nH4x0J/N7V/i+oH2r+CVH25x+xWn/Wtunzek/Rtu52HqQPu3kPJLG2j/jtuFKOJnr/x0iu9T+D+bfs/v/sBP25i/HL6X+o+A/IsPQ/UXH8Zkf8khTDuMmXKffRTnHMYCv891GAv9vuzD8B/gGUR/5Ot83iFQARcquTStYuormLtqnIuVWIRVvOLqFCd/4kLrz/SX1LrX8aoK35f1o3TjESypLfYncH6x9yLvxQlcuqHYe5n3CnnoR8XG4n5U8Zjq1O0IVj45sP5ZkI9HtczFOkxGHbfrMY8Lg+Saf+VRjfgcX2XN2SBnTYUG5+dwH9DCrb/R39mt8DhyIcvZ1WP+Q1jQhxpCH+oJ6xb34SrCHtzGD5sIx7Glrh8Gs9Ra5ip2hpRl+7JTg6rlyRkVLMthQjN9OX1oU7i9vUz1qYcQLulDlJCAvQczfC7p6jmKt8iwG7OwYe+pIz5XH24i3Ic5fh77TqE1V/reLQy9T6Z+cO+prgPOjmQvC1kCwCaWyWYU41rUMMobsQW7sRU3wMDDLO1H0Ur/4FE6ck4iT0XL61igYouKNfz8T6x+DcqrmM9XepVHuRiX11JYnmTsbscdKYz2Mu4q9/8ojUWwzl+cwIfKXP24hyHZw1C4fNlHcZ+/uESeEngwjV8Rw+EvSeCj92Fu6nHvHuTsxdRBYntPPetzPQe/7PcJwl7oQvA5nDXQoZXl+LJ9OQkc8GU/sxd5ZS6Hls+VQH96gWWu9JplM1x7GEfuH1ij5BieAYP47N5TPxj54jl58UVm4gDvcxquQQj7EUUPW+Z+tuVb8B4cTt2PpO59KSms5PFAO/d28FOIta6TrSHMEuliHY0wrSj3dvCcGM+K4r3Ygbtg4yHE8XF089I7cQK7HClVQHsds1UEVexjES19DVqdiv2n2OBzVLhVzGWppV/vB/HF/SqUSpVem3QSubRw1igx/ovFeBfuTooR7+N3YkANxd7nvS9QAi8m8M1D+K73Bwn80PtTviTw83X9eGXj4mP4DZB1BL89ij/UMV6T+/AXgWtfmcvnYv38hwLnflLugwbmZyDAKpiLtzIcN7CBvp0d2o04BzchgJtxGd7B7uKdDM0to3h9nec+gA+nVK6W3wmtl4/i1HTKNir8/j5S2RbIo2DQTIWdlNAPylPSUsuy/WKQUWm80kdTmMnspE2RN0HT73wANzFZ/c4HMaWfZm7MJ98ROvsZv+coze2jAgUJKmR9y0kRbpInIUzFYswJKvki6++pnxykJU7rOC1L0CVlbp/7KF1eluvLTVDlfZhd7MvNp6rsBFVnLT1KNT532tQf33uqde+pNYOmvJRdOFg13Hg/luED2IAPYjtu4+vt7A/uwBP4EA7gTnydZfkd3IPv4V5HYQqR+y/oLtaKk5jBdn3BSUxxGrpKxa/hIjbs5F8aaxxOYX0KHvlMmHKVRRK2+D7Nn0+1rAX5VJfUhZGe837HK3wkJaJeyM+peYA4vMUD/o69Ijs3vlDDMWoCGEmX08X+LjXohOD4HKb5VEZMrJq9ouuAdE3pRx/Lo+UIXf1MPvHTpqN0bR9tY0m7BUFHIEvkKeVtc3lx1ZfbR60KY5WTtm5f7jHqcMz6gLgo4SZ0hMJChHeXdrv5FGGvRRZvW4Rns/C4ubPMwzQWLu6n3o0H6S0+zzG6EZDbTQBL1fFwx+hm4AjdkqD3bBiUZCXbKvBRDtIPs9P9GC7EIxwWH+WQ9RhL9XG2iidYvvtYyz+BB/Epvu5nPX4SX2H5fhMHGeOnHcnORfbrWKViu2PuJ/KS3vskFnL7VeSNtB2Oc275tJaS52IOaSKu6f5D9MF8uoN303OM7mQ46J6RIn2WNeFl+n4qUL/CVF18f8CfoPvvw7yD9CA/PZygRxO0bw/y+nF4o3QcoSefSQ45V5r5dCBBT+3BdJGedByjI4LO1TzI8TAJOlpbnJJeZXFKeCfWLc6nPta0upJ86k9qXD592tGG2UKJu59Jdh+j40l6e0/1jwyBX8YCPI+LGcPVeAFt+Cq73RfZ53wN97LF3I9vOIhORfaCgpPwOIFvxTCbYAR2DWDXwthJ2lCYxO6zbMIJera2OEHPTW14BN7irKkNCXr+GL0IDkuu4icHuPE4877FSdG3nRU1KEmBXcn/Uz2SZadQvp7XlTRsOdvb1/LpGxxKXxSzcQAtWFzCcZR1LGUx9JLCoE0R5PPpOwK86Oh3B1GY64TmpzghOoQZvJvZrPXFHKiW4RjK0e/w4gZH9GUqXhrUHE79s0QHHI7mO7rAe8inHxylHz5FDx4YoSelyFJcjq5lK8J7HTRFBSmTnWuec53mXPOd6wznOtO5+pSzefZ8ZQH/S3uhcy10rn7nulgpdaJHNicwa5RAjvy+bK6yBD7ajYeV86/0KUvpVuXCnFzlIuVi5VL4/g1QSwMEFAAACAgAAABBAHnq6BZ7AgAAygQAADEAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuJFByb3BlcnR5LmNsYXNzlVRbTxNBFP6mLWxbFyjlIiAiN6W7BRZvIJYYTdVIUi4RwgOJD8N2ugzd7q57aeQ/+WIikfjgD/BHGc+uhBpBhZc9Z74555vvzJyz3398/QZgBZU8UkgryKjoQjdD4Yi3uWFzxzK2Do6EGTJ0r0lHhs8Y0iVtL4cscgryKm5AZSjXRdswPUs4hue7bRlI1zGa0qkbu64nzW0imt32XU/44TFDV5vbkWAo1jqn7IS+dKxKzNuroi8mzUnnUPgyFPUY7VdRjNFMeOyJPAYxpGBYxU2MMCy4vmVwj5uHwmjyRpMbpttqkQTTdRrSMqqJeSkas7uUzKAkArYaDNXSRQ1a7Vp0lSzGGJDHOG4rmFBxB5MMpatyUJ0e9wPxS5l1iZ7an29RuaZA7SJDHtOYUTCr4i7uMfQnAVEo7bOAgN5bvI+4Tc5c6RIFFxBtX0GJYfFK0l59MIUXUpMo0BmmO2Trti0sbr/wraglnPA8jmH13zfzV0Tbo56punW63L6adMRm1DoQ/i4/sAlJSapv6LIe2Gfo2Qm52dzgXhKs4AHDWCfwbeSEsiV+U5jfcSPfFK9lzNx73viLcQ5DdlME4Rs3CBWsUMn/HxgGdd1xhF+1eRAI0pntTFAmflcs0VikaHzTKMRjSF4hnpzEFhMb73ahDIZ58tZonSE7qH8B08snUPT5E/ToCycofCKcBom+w5QBauIMJpHDFHqpVQYwQ9gijDMmi3bTZOf0zyicYmCjOFqeP8Wt4igBSuydYurjRrwox14ihOYDc2dWIyQ+rJgIKlEhGqE6JkjsEiHdYO8U3KdDHiZlPMLjxC7jSZKVooxlrGKEfgTjePp89CdQSwMEFAAACAgAAABBABpS/B2BCgAA2BgAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuLmNsYXNztVgJXBTXHf7e7sIsywjrCh4x0Y0hEXZhyR0VoyglEbMIDRSLaZRh9wEjszObmVkNSdv0rm3TO22jpvdh25hGE0UgbZpeSZumbXrf933fdxLzf7PDsgvLoU39+WPe+f3v4+2jT008COAqdl4AHngl+GSUoJQhuFfZpzRqij7Y2NG/lydshtKNqq7amxi8tXU9EvwMy5xDGVvVGuOqPsyT2xRrqF1JByDBW4ZyyBIWyahAJcOaJN/XmEgPcr0xbRr7VEs19MZhVU82dhtpNdFJpBikxBBR5BZDZXwKmxCbJCxmWDK1tsU0lZG4atkBBLO0qmRUYymxmdEtZYCTCPF89iy7SZxaLmOFYMdr7NdDJPlKGefiPLqlJBI8TVJ218bn57RpGnd1efOBjJ6wxZWtaouhW5kUN5vKsRphCefLWIMLGBYV3CaxBwyzVUkMkZZq50Gq6wmB4ULB9UUMibNhNm/axe0F8V4row4R0tIwH6E7DItr66bBlKMeDRJiMhpxcYGIzoVSyza5kmJYWXAzu9rY5XyaQuSDl8q4DJcz+Gxu0b1wbVH+Ok2eVBOKzYnulbhKwjoZ67GhwCULsImDAVWzucmwvqiOpxBn5y+AjbhawiYZm9FMosw412JoGsWKYZIHl9iGI/mqYgLnDjr8b5XRgmcJ988uM1xcO9cdFzAvOh3fvkbGtdhGksbb2tu6uwqDaNJG22VchziDP2HotqLqxGl17Uy8ul1+7GCoSGhc0TPpWNrQ1MRIAJ14toTrZXQJjLwkQRpS9UGizW/KKJrlx3MI1+Qpw+Yxi3hWBnmM60q/xv3YKaxrZngAvdgl4QYZz8ONDNH5Xbmm0zTS3LRHGDzqdM6zLBDnAdLFHhl9ArRMta7NKGaSJ8uIWr+MBJJiVR/ipmpzGodmQgiAARmDoIgs0dSUas9CarsA3StjWICW7FM0IVQnUjJ0GLRCllMpvqtq64oRuQmmBEuGLehUTB2IG0KTZWnFtLgYl9x2OvvPj5sZVsdMntaEq5J+YvaQadi2xpOTq5Zg4BYZtwrp/VxPWjtVe8iPFzAEyOQDxKJux8Sh22S8SBwKWLZi2s6xcrwEL5XwMhkvxysmecolUHJQ1WpNpYX6qQaQng/gVRJeLeM1uJ0UOXW6Iy2YUzRSAc+eX1oQBZP7TX68jlD7woqeDPcJpt4g4414EznIXkOlgtCcr/WWIcXsIv/ieoI35a23UVgLz2oqouUQvLhDxlvwVsoNKWWYU14j1QlhRYazFd0mP7qomHGLmewA7pRxEIfI/4wBhtpikVNMTgl3kQ7yotEB3E4yctOPdxBcfTiAw3iXKL/vFllyNrlFAfDhvaIAvI/hxjMtAPmE5039gqMPyDgifNlP6cy5K+rBh2R8WCSA8skkch0fEetHZdyDj5B3DIrMd9Hs2slf8uMY+UCSDygZzQ6R/PcJe93PsL2IVRayUtRyh3FSxihOEXNKkqL10tk1PJu6RFoYlzEhgmaxarUrOmW15NaRDpuSiSV2PyrjY3iQQdYMi1vX84RhJsm9thYT5AyyHeW0EErxkNDLJxjWLUgvRbQgwvtTQgtxYazPyHgYj5A+0hl7GqhrmQWa73MksMltyisiI6Uo+X+eas/USv8I1XI/vkANXJJrtBwrPP0lyq4pVY8ljFRacZwwpimDtCXq1ZdFvH2FoXdB/J2BDLmqSEWrsyPe1tJLXctkTugRqZw2uttar2+lylzWpQ7qip0xafGCwvsbZ+p5E2FeUdh1FTlV/F7n/PfOxHMEZM20RngWjgt6jmmNYrG+sYeydIuR5KLPoPjYkUn1c7NbJGKGu2vPSvxnWvYFWEqIIQ1mWwTRbs7R2WedZdfZiVa3IK9Z1GUriWFCdfUomXwgY4lCGilaQGeBoeb5ZorpRZqS6k8qNWJWcynD5nzWC1LbghJKj0hsWUSd76+5hKFvDpcR2vpf0940ivSuuLI4xfk5929MaO77NdBlZMwEv0YVGq7I0Y2Je1TTdtDDo50LZ6bUHdxqGDa1cUq6ndtDRtKqLMVfAvgr/ibh7zL+gX/So22KoKrvM4Z5Y9zhmW4oA4ro2KkBKk/lzx7Lz2bupSyBbdQKadyqiRvGcGYe8Qoudo+k+dltZknOfbdu5m6Lomld1EM3BfFvhrULqx89lRL+K0rlEzJ+g98G8dS0q3MYsVIi26GcMRm/wq+DzPtMVNaeIOJk091B3FhZyvwBVsYCEiunUstkSp0zpM4SyXaR10ya887/vznd4zfMXZOnm8bPKhgOqHZ4SLHCfayv3um0qV8J95t00LTWht3GK7zfyGjJcLZAh81s6xILd9NRW6gtTHVxxAoTDKGptLMlKYBUi7ZpyQqLx4U6WB82TAffeQzRSLHDI0YmvJ+KaowMGBQGXCzjF/ilny2hsGRhJhCYn1VT3mIbwoxivk2npNSiKZYlfgvyT1pLYisYLlyQpiW2kp7ecx8VL2XnMC4mh/QA1GOdg68iCYav0cyDdpp/PW/eTXN6YtP8G878mwiKX7dy828hJH5eys2/TfNqLM3NvwOZviX4Lo2/R6NhauV99G2KnAKLPACp9xTKTiJAwyANQyexJFJ/EsuikfoJIo1xrPKgPhJtmECNOztO1xm+T39XQRI/5RHgJcTC5XR+HXV566mH2ogN2OKy8AP48UP8yGVgPX0Zfc+PjGMtI8Qoo/72EoF9hQdjaBrHFg8eQv2xHJlS50KrC/djikh6aNOagNvmwtXch1ZCbPPgEKojofZRdByCHAl10+AgJN8R+LxHnftTiG34iTP2rvI2izinRtpFvZVEEtaJTwIEoqGeUTz3aGQMuw+iIho9AYXmB1HiPTpJ7Vyx+DCqxWcMnD4qfe64awb1CnohgiwdxA5SaofDRRlKg4vZ+VlGBjHkMtJMjIjDSyOj0MaQbl5dRoBlVcgQ5Op7cpABh90u0nS3A+eH5wlU+Zp9tDORU9ZGV1nLI6H9oxhxFPT8UbxwNgX1TiooJPgCforbXSt2uEhrIiewZBwvZtQyS2N45bHQa8XKGF4/gTeDzPm2YznMkON4u0nsPeSgfeQ9exx8L1jQte3P6O/PYbjsbqYtIdbqB3C4N/T2U3hnnMADkegE3uP6YnQU759ylKxiOck8QL44FPSIoHfBHncdf120nkCW1Y/jgx5ieqk7uVv4XC+Z7AhKQvc2PAJ/6F5SCbk9ufsoTuw8Ps18A2S6QVxGXyGDCd9prIFPQrmEwxI66T882eFp4qBww5sbniZLzb6HaXu+3JD+k3RUk1zpbiGeSui7PdrgCHYIgYYxjB2E73h9gxsWNQ0rfGN44CBWChPRhKSdwMeFJj/pwc4jqBTabWDj+LQXefJm7XY1fTfR380UNs2uX/gWI1JOfFBZdfnYQXyI07XRSQVXRXPabaCIOZSlIpgqpJL14A1YiyYHnQJwZTlp53eOLwrsRgcZqAx9NvRo6LHQF8fw+P1oPT7N/FV0qZrGVXT89w78H/BHB5CedPiTEwYS/kxn/4X/4El3dJp5xIj5WAkrZRIYW5TdYZV40pmHnL9VbKmjEg9hlbNlWM6Ws3PYuVjxNFBLAwQUAAAICAAAAEEAIhjZPWYLAAD4GgAALgAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1Byb3BlcnRpZXMuY2xhc3O1WAlYXFcV/g/bg+ESCM3CtCErCTuTfYEkhbAkJMNSIETSpvgYHvDCzLzpmxkS6lb3RKt1qTZtXaptxaXaFJsJJNqmLo3Waq37XqvW3apVu6bBc98My4RhCX5+H7x3595zzj33LP859z128cxDALbQARviEK8gQSARSYSMw2qf6nCr3m5HQ8dhzRUgJG3XvXpgJyE+L781BclIUWATSIUg5HVqfQ6Xr1vzOnym0af7dcPr6NW9nY4Ww6e7Gk3Dp5kBXfMTEtVOj+4lrHEaZrdD9amuHs3Rq3b1qg6XW9e8Ab/DonBUyGeZgnmEpePiTU31+/Vur4cpHZWGt0vv9qcgA/MVZApcgQWE9ZMFGx4PK+SyyCNcTZrfCJouLael36exWi0NjbWVhI0x1JqJu8yGNCySlltMOJQ3u4PNZZ+w3e0CV+IqdkhA2pZNutw5vX3KUpCNpQqWCSzHCsKWGRQMs1V7A2Z/TnjcbClBWFDVVl9RV1vZblmrvbKhvqZ2N2HbTEeeSiK7dxVhvhVswYDudrSYmlan+mxYifhMjsw1ArnII9hUn8/dX+Gv9XIk5uTlO8dZuoJeV0DGW4vBqzWRX+yTAhQqKBIoRklUCI1HqBn0Og6YekAz2Zqdep/eyWfcmzdBeKXhdmthgTNvOVErp+4PlKViLdYpWC+wARsJ86KXCclyazVg8PaLos5UG5lnCZuxRcFWgW0oJWROJiEoPaq/XjsasDLzoOTYLrADnKkJXmt6wajsCflsxWy5QAV2sR6dmt9l6h18+rwpTn9wonrsIdasCtUKagR2Yw8hLWqVRWrS2c0abz8/6mg8xbx7pV32RbHxgoI6whVRknKsoEmFEw0CjfJQyd1aoFV1BzUFTYRVU6XRPvmjJhgImpoN16BFYL/kju+W2xwgrJ5VyNrQijaBg7iW7SyPZGFYVtSJJlgpFYfkwa5nm8daV/BaQsHsc8WGdnQIuNDJ8emP5GAZbz7XdJMCuwS60cN29Pd7DW+/h8+TmRczdA8L9MIttw4wrHgIV0XRhWcdzdarLBMEr4ABdn5CQJPh3TYjFE6paMwEbzS1Tt2lBjTWzoRfQUAgiD7C4imUYtW7dLeV3tvyppc49cHkXkcF+nEjIaWLa1qNbsrTRWdsg08KVN1shzi8XuANeKOsdRK1CMtiA9YErLoJb1bwFoG34m1RWT4qlgPXI9NqQ8xjxESgMY2k9HcIvBPH2B6GWe32cxStyZsMCTFQQsG7opoBtonu7ZZhdLPAe/BeiTGqR7sUY8JkZcl4H0GYWoBdzrqUePw2HMcHBD6IW1kX7Yag6ubwWxhLl4M2LnUfFrhN2j2jwzR6NdPfNCpKwe2Ewhm6DpaXE2k9rFS6U+AjUuXEPgkfcuZjAh/HXTJgrSZg21xSK9IBHMcnBe7GPYwTlviGrpmNHDGTDSfwKdk+DIzH6cT12czkt0pA/ozAZ/E5DhZfkCN0a4ztZ+V1CbefF/iCBMwkBsx9Wr9sPE4KPIBBngp7g5A7O2uxvAdxSkFI4DSGuH7PpkEipI9WpUp30G8l8daZ/VMVzcP9U9Ati90ZnFXwJYEv4yFu8uYihOPGa3RK+M+NqcakssPJc46wZCrKehZmw8P4isBXZVQm651hX8p29usCj8peNmlXU8O+6iZZML8h8E08RogzOLJWTR1ZY1VWVvjHBb6N73CAM5R1Ss1j161Yxf27smIeU/A9Zhtf5e7UFTRN2V1WH9VcQclefdSlWWBjw5P4gcAP8aNwma5UgxJrFkdhQ0uPaRxRO9zSPj8hbJrKPpppGqbfUREM9BimfqMatZMsTz+TBumRFfoXMnl+SbBPdTzum5/CrxU8LfAb/JaQHfNALbpH2893HE7hutr6/S3VzQzdzmlJy6TgZwR+L6Um7mnY39QsVfujVO1PhM2Xk4HjxdfGQm9OwV/xNwXPCvwd/xgF4TCN4VLdbNeEpoaGFi4XzkuXLDh6TuBf+DchNWA4jSOaWalOxP2J1DEgKRPxeF7gBbzI7vOovRpnMtfJA3qgh0f+gMrJcgm+jQJRLHxrxcsyml4hlMdkmT3osrBXcVHBCN86iUZ7akua0/B2c4n2qaZfC48XxtpsL1uX4gUlUCJHacCo091unQ+TkLdXrr1KiqBkSrHWwjxS0N6Y57qJUtnTJMb75qn8OrEa0zxB6bKsJWoeH5cmmo8OhTIZ3y6/XQr3cIT8WV4781v5pJWGvOikO3WvVh/0dGhmi8xHLhvGEcbdtOaA6uplGIjM2sayzq/QlaMNunXQsRW2ezPfOlWJe4S7Yufh9skm3DnpYhGDaGaCy2gEeMudZdyFx+zeYmrILYxb9XR0qjlsnpx1hL6597VzYAx7mBuiaD3WThHeteyw8GY1uvTegku+wJRIFoaTXYYR4EZX9dVpDLCd/vQkWmOjXMpTKF9QARUSVo5L1719XPIdTmt/5lC7VBdfPrm3TfVM/PX4RJUiTOEN9qjeTrfmz3EaRm/QN31PE8Vo9VdzWgxvOT1v/uTVStXtbuabeVkGFU/RnNaytRzcoNJaQctpRQb/4Vae2yjnNglaSssyaAthx1wiZczhGTiWnkilEh/uzKDthPr/Rdxki7PCO210NZUrVMFYT7u4NZtkjTBtGP5rRt184v/v5gj5tdM3rJe6LJmqGNjcRnfJ+K2Dq4So9Xq5ArpVv19jENtNKL6sz2+MmeHPhCL6e1iiZWmFnJwsM2MQl5RRFFKoIWbrM4u7Buf3xB9pUW5WiHuW1bPyjUL7CUunJ+UGNEzMPU0yX2zBbUGm/OTLo0z5FZLfcfJSwO9E+U9XcFVewKMd/FvS2wtOgwoKT0EpOIu0tsJBpJ/GwlPIeoAXiRZaghL4uZSfy5CC5cjCCl5ahF2Il6LoBSjcyYI2DWJJ/VmsbDuNnNKEwjNYDQwhfxgOQmmiPXEYm4ivhfPkiEH7HNaWJhU8iCx70pIQrh5GJWEYDI+lil0J0+IpObJonaXJo6JT7MnDqJeT14TQfA6tIbxmGNcxo81uizDeIkcWY3tpqj01BLX4XiQNjDwtx9owdI6wM/CAd7whjh9HiG8grwNCeBOF8PZzOF4qltyOlXZxHtmS592Zt4Tw/tuRURDCh8ZI7CnW2lmcaJODO+xCvj46hE+cxr3D+HQ8DgyMeOwJUuP7pDbH7Smj09kDF5+1J5yUHrLMfD0W83M1m3kNmzMXG5DPN+AC9KCQ759FuAfFfE0rYWUdfCFZi/NYhyewHs8w5XPYiOexCSPYzJ3LRpa3hbKwlYqwjRwopfVsCyndieSLyFbkX5WCza/KL7BreXARWxU4w5MXsEJB+wXUKTj+IlaPYBGSFCQrOERjjMDLrHUWS0zgILGTFWe0hCPqNtwYCQsnR5gMnPPs4/vPo4tf7MwvEtt42PLbIctpETc9HMIjTisEJd0gvsZRWDiE8yF8q3AYT8QxSesp3D+ApXVFIXz/Efz4DiQWPcwcrW1D+Olp/JxXB/GrQfxuCH+wYs5ZGAmGqsLIJk/VSV2Y/8+D+EsI/zyD/0iXv1Rf/CiWFLP/HsXCIvkewoUQxQ1R0hDZTg6MDA9R2klwUyI/c/IdKuywnUjnZzlHfwWvVKKUL2UVqGaaWqaqQSN24zrswWHsw808ezfq+Mpez3o0sAMbLYfkImmEf8ZZBj4OtvCTFyD4+RLSLmAem/oV1MSydXaGTVaxSDavY8vLbJ5XGKKMgnuhJAwgIf6+sdhKYuWBEmtLzntRTszOhTHCfiUvS4I45b6xrA+z5LIzV1piVlGO/N6PBFrNc0VUQuus0XraQJut0VbaRmW0g/krqZppS9kyGVRDe8rtyEY71fLbiSram5SCE7SP6pBF9TzfWG7nCtpO1yCFmqiFWmH/L1BLAwQUAAAICAAAAEEAd3MElN0XAACxOwAAJQAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY3MuY2xhc3O1Wwl8VNXV/5+bmbxkcoEQQBlEjBowqwERlQQRDEEiSUAIRHAdkkcyMJmJs7Co1aq1dV/qivtWcV9hSIL62VqXLnazu91r99buX1ur8J1z30smmUwygX79AfPeu++ec8/9n/3O8MV9fa8AOFH1+KCQY8Gj4UUuoXBTYEugOhQId1Sv2LDJbosTchcEw8H4QkJOadlaC3mEiWZSIh4MVS8LxDqbAt0+WMjJRwG0hXEa4zGBcES7vaW6rbvDDld3RyNbgrFgJFy9ORhur26JdAfbYsww2M6fExpT7JhVrbCZqFGESQRvoL0rGCbMaoxEO6oD3YG2Trt6c2Dj5kB1Wyhoh+OxajOjerF8GtIpGofgUBZ7azQYt6OE4sZMgkQT4epWM8NQ+TWm4TCmitrdkWh8NKpVZoahOlxjBo5gqpDd3jH6Wo1mBlMdiaMsHK1RMiJGsXggblevlk9mHTdgyWqzNI4RotytgXDcbrdQRpiRYhC1A7FYsCPcxbBU10XCG4MdTFaBSgtVGseimnDccBQjXV28ZJuZ7lKtsmORRLTNLmnZ3s0SeFtWrGyoIxyfQQfZqGt9KMUcsa3jCOeUjk2LB7NO2VpB6HiNeTiBYDkzY0MVkgmgWgsnEUpHN9WV0Ui3HY0H7ZgPJ6JGtlNLKBvjdhzRTtZYiFMIvu4BZoTyjOaSaWGWczFh+gibWcWmEssDKyk/3hmNxOMhEbUeSy2cprEMDUMMJZNhspq7AtHNLNNxpY2pGLA6Hg2GO2rLRkKxSWhYyYuwXFBpJCwbq5JH5bheIk0z4cgR8WEvDAXbArzNJqyUtc8gPHbga2f0uhGFMzhnJh8UT7JFDscgVmu0YA0hL+ruhHD0yObQv93aArTiTAvrNNZLvB43JHayFttCdiBq4WzC7CxYNAZjcScSr+iO80IM5VnIkY/zNM5HgKBDPKWBY000HAgR5pWuL8sG8DCmLHAbOFbZGhvRQSgZi4bYTUIDjAh2Vr0OX/YAJOVIkgjF2YqD2GRhs0YIXYTqA6RnTYrM7C4s8TGlmdZ3othyeViaiCeiEh4j6LZwgUYUYgBjoOG02WHzapN5ifRkzVEiwW9SNlEXCYV4nBEpQBxbNbZhOwsqZhqIR9jrD+nnYqY3uOOstItwsYWPaVyCSwlFw6dwkO0MxJrtbXFTGKwXiss0LpdteMI8bOEThIosIBoAGx3YfLgCn9T4FK4SDoEuO32PbjCSeddoXIvrWAaTHRvaOdCPgviaRLDdOM4NGjfiJha4O8Fin1Q6HMDhIxlR/vSwImi1HZcVbtW4Dbdzjt5sb18tapo4BGAeYvlvxp0SsXYQ/KWNmZTFIUKY3S1mcQ9XPxkEzSCWD/fhfgsPaDyIh0aI+E6UOz0WYR/LY6DaNscSXWKvZ42+hIu9hUc4C42Gcz4exqMaO/EYJ6P19atWnLdmTcMSlmZ07fiY7AmNJ/EUY2dfkAiE2I6mZNr3epn6jMazYid58YgjmY8j6vMaLwj2efY2x6Is7Bqip5aobZti9UUpefcQJqXeLY5GA9vFEn1IIqcAfdhqYe+QAMvKs/DykBrZWdzC/4wK9+puu82HV/BZjc/hNbbujohk/6NLR0tETFMrbtWH1zXeEFzyuKqJB4LhWAHewhcsfFHjSzI+PiWibIDNO9De7sPb+IqFr2p8DV8fJf3XdfI+pM5st0O2FJzHZzS20clri7iZeEfjm/gWh+5Ad3do++IYJw4O90PMf2MibOyb/Z7fLnWfmJrwHY3v4nuMTcwOszsvz4zNoPZhFKGcPFyyiu3IjolfvIsfWPihxo/w41GgaHUbhtw2F5NNpWmtSfatjFWm4UGhAD/V+Bl+Lutz0SGqmDR4fVEtxwWpQH+h8Uv8ivUc2cpuXDpCDFlflia9rPEbjd/id+yaToVs8smR6dssS1+2iJvEdwTG9zX+iD+JtQS3BNuZ9vQRFs+O1LBFxKq3SrXwV42/4e9s1+12rC0a3GD31wFNI0XLbLl+yRBGA/n+H/inhX9pfCD5fu5B8ODwEAiFzEgzJ6yYBO0PNT7CPoaIc8ziEJdNRcPgZSUWcHVFREqCQTSyVfLXKEoQC2He5NHklYTAXWpXZIttkTVqC2kEy6dcyudak3wcCwdH9E6pRX2kaZxF4zVNoMJRfGOV2xZbUVtG42nBub9PWOujIppk0WRNU0TQQcHXCSWsxfFR9oFg1G6OhJsToVARcuhQTVPJz1hwec2sF2V2/sEldCb7Whm127lG5vqdoyYdpmk6HW7qa8GqYWOaoWcgk9zSREdoKqYj2UWiNjtJWzCUyUWGq5SBPFpTCc1kyq7A9v64mhGm9aKUYzSVmnbecUUflVOFRZWaqsQsjsrSGTI/1kZHIhBttznY11O1ptnG7oJcsIfbxcSOk6GfW3Q8J/gs1t1sbx2wlhM0nUgnSasa4N7TlNMciwZtQ1oCOczwUQ3VWrRA08m0cEiV6FTh0jT4IhtFy4ENAmPpyIXMEDLmPJcWcY1E3PSenAHBTDSZxsrW5hF3xSiCh+o1LaXTCId2BTbb3P6zyluD8U6+Y28Jx03VnmGTmSpQlq5BYx6dTqgZ7rdjhJoD0NvUyDGfmghLR9zkAeZhL94p4saQW+LvErfE67Pn0WHyjzmtRmi1phbiJnZiPFIX6ermCoIncw/dYZQ9WLXiSolo1Dl6GTKThbaoVdOZtE4O/KR44KiWuW4YyB4FdBadbdE5ms6l87jMGMtCHK3tbW22axuySn3GgJAxRY0iv8gS0LSB2thNBoAQi+/v2MqzQJGay7Zlc0dIHK1mjY2iCHnUKegFCSsOQtujASC18J1FyKeQBOiulC+OAbCMYfktOqyAuukCi6IssmSIw0bhJyExrilBW0zi2ZiISUQZ2rIOChk1tE3TdulX84MxXpUryTiPolti88WaPkaXmNTJfOw0Zx/ucQMZLZ+F+LimyyRUW05lKHmertD0CVnLCsbqu7rj20XYT2py2tc4N8Di3ldrukbcOzfR3c4IFMEn7llA14t73mDKpyznkwfgjvV0EzeMdDNhfpYzvBSjTZGEHO5UL2a3C9rttfl0C91q0W2abqc7uEUZAw1D0BUIsyO0Dz3Ld8raF2mH9Lr78uluuseiezXdR/f3FwZGvlMjkZAt2czTsmpN/dBM476rlbT0oKaHhNTTFulmtO/GE6KGz2h61Gn6wvGotNxFXFg9Jub6OGHlaB2WE4TTBM5iwaLkJyUvcds1O0tNkM6ZLekZetai5zQ9Ty+w5adE6wpGo5GoI9GqREiaQ8/y+pUt3GtmqpJf9zGn3ZqStMfY+io7FNgm8I/RptcXYRz1auojbnBzA20SEwln/P8Ej1ODklETXXbUlKwva3qFuD22Nkai9ZwTubLJGEMGkZWtLcJ48ZMJ+A73A/Saps/T64yF0xetHFSVLDvg7FuXxqO/GaA36S2LvqDpi/QlwryD4sJgbgmEEqK+occ+pvuit+krFn1ViquvZT9eNIg7PYeJcNJHZGqZ6Bua3qFvSuMcvNA2Z3ENPvo2fcei72r6Hn1/iK+5RQ2rwwi6YqOE04bBJU6qtiuiH2j6oRyXFQ2t2OtDMVuW+LGmn8jKeVxxrhV2RSikn0mVxU3soaUNDQ0ZaqciTKRfyJxfmqUzTfHRr+k3Fv1W0+/o94TK7PXUYJPwBcNiJzFu1AhzZHMHQs/J/H36o0V/0vRnOcqcNESJJfUSZFjNHXZ8ub1d5v5V099kYh4PGRAs+l9CRfbqvcT9cmd7Pv2d/qnpX/QBlz9GLYx4pmPPAvpQ00fi875gbMXGJhM0xMf2awU5CCroPyBi2SQdXsE0Kkcrj/KyfXSbluG00avpkSvAodKLbyuLvUXlEaYOscxBjTl7r/JpVaA0t7uO9/b38ssPtpevG8Sm33nVeDXBUoUa16qJrPQD5jBSxhzTEb4aT29xR6AmazVF3GFcONGVMiifOlRNtZRfq2nqsP6zOrNKUyDO0TCnK7CN9S6e0CBcDpe+4kui1W8IesVaHamOYvSc47n/GL0lg9gMoFeiZlpqllbHSOjLht5wDpz24/1HIMYFYpYqG/Jl5dDCZXlQTvjyV3OpE3Dq4yVDLXBBBhPNlscX1hIWZ2cz6iG08Hjiv/Ad4kF9S5jtlwRla9mn6yJyCDehMRi2mxNdG+xoi9Noj2MZ2jYzBu6zr76/8WHdzO0PawaZgTeEmenfVWRAUDCaldFZhg0RVLA97fzLqYRSLEZdSSYek34GOuLMHaXZ1X9QZjZC3OZlFw47xRwBsauyRt3/XJgxhW3C9jHAdIC1SRoOIxvO+FCga0N7oESOPEvmzM5y6inPbMqDaeYT1mQuu/8j+cV8+teRNFlykiktD7B3GCqXUytwsc0e4LIeOHMvOTH1O4sRWulMZXsmTiekUvooiIzRNib0szcZsmSefOc/iFlLJ+tAAsooqdEE0mGcjueCN9sR6jDNp/HgsFWZNTgPHK6VNaTQGjjILTluhAPZjJPnZBpko/WtNj88WmpOhgucTHis8OQWhRvWeCweDXQ32fHOSHtsQq5a41NrVaulztRqnWIdHpVaPhjeEtlsVzeaRZgisDHQFo9IhVnQNfjpy4NldomcBZYFwu3cL5Y0RiKbExl9YQRC86upg3rpLDk6bdnwt3WBUGg1Z77aQnX2CF/tNjBa50rNep5WK1VzofxdyIVdm4y1a7WCn3LVRnnq0KqJX+OpCV61yUdabdYqZM7eOwOxpQFWTXshzeTZEZ/qVhdYKso9h4r1nxQOFswByjkQXtqP+J3/fcTd6Vm+eE9HL08l2DMqi1Nn8zXFxPvcKqhs02q5aixUjQzaRTJwsVYN6vRC3MMzLpWBj2t1mlpWqJbxDNMefEKrerW0UH0y7fcQBxI4mPlVwutqrerUkgn5akahui7TF18NrK0bfChVN2p1k1oox70hroWY/tNCf4tWi9Wpheo2aSlGiKaF6o60c46Rf7mxlje5QxjfpdUpalGhumeEg/YDzxe8kfu4T1X3a/WAFP2+eCQeCNVFEuF4oXpIGs8DazsZGks9IrJ+RquT1cI8tZNTdTBezOZcTIO0XVnM9ldsGpDitkA4HIkXO19w8fj2Y4tNcTnUOCqLI9FiJ4YWB4rD9tZiU60Xbw3GO5m1sJMTteJ4p10scS7aHjs2Tz1O3KjzzCGLcx/SEA7b0bpQIBaTMp+bzqoD+rWmnPKxH1jqWa4Bx3aySbAG7rxuA57XX/dYahfXrWNyVUslCTNGn8qtvTMZs1EABVKlyEeR/BgZ8i3SMZjAY+V8r1QFPx+CQ834NBxmrjNwhLnOwwnmuhCnmGsL1pjr+EH0lUwNeFUVjxzLd88jDxZfu8r3gMr3wlq3B/m74Suv2I3C8qrdmFzu9+zG1HK/dzeml1fuQvFuzOSJpesqXgATzd6Nufx44rqKPZi/Gwv2YtG6Cr+36NQkluTswek1ufy2aV1FpT+3yu/ZgxW7sep5XpBUNX8eB82fs+HBsSzkHEzmET/m8oaOx0zeUBVvaQFOxDKchPWYjxBqQPKDG+QY8R9CDv8B7PJd8PWCKyq+KdyLs3gb53iSOLcXGxSS6Ewi/CrivdhCaKzoxYVcueMovvk44VVc0STklUlcyf+u7sX1OWjduf/dvbh5ncP3FsIe3PGcQVDEnoZc/lzIWlqMKYz24ViEYr5vwalqNr9hLX4oP4G+6AMco+bwgIf3e5yrguN5Bw+qea4CquBllQNTPC9Drcvh9WayWHcprO7Bvc8NAJXLRMBp/HTCAGmL/IqerzNFSIfoVTzcVPkGxlW+gM8k8fgOWLQTFu/q6ZTwPrNeI5tFkxF2HHI+xHQLD+fUWXgJRMXqRAdethYPTwdtKU/iuaa9eJFh3d28F0m+9tR4+m+8vHgvoSbXn+tCe7bcGWxfqrFkT37Lle+VHrx6F4orZeDziqfm+b074fV7ZOBNxcBjeurlxCq/5bd68OV+pTzAzCZX9eEbQHkfvg3W7fdb2UST+Am/WeD35iTxXk2uKyqv7c9N4td9+D3Qgz/04s8sZp4/zxWzSu6MmG/V5PtF0EJ/fi/+Iibzv8ZkWnvxb4Wd+79a7reS2O/sM8Vg/gCDl4QBE1MO78HsON/ZMeXuorw3oHlsqj8/SQU7978m+7vF2OrUdT00sbWP2Ct7aZpDuooZ5SZpxvMDKlvLVgasYlNZzepqYR9ewy6yFiejFWGciU9hHa5hB7kPZ+MRnIPncC56cR7ew/mkEKCZaKNqtFMjbFqBjbQJHZRAp1H/MhTs5xBjWSiw0Gf+tlp4y/y9CPgQ89kqFvOj7wNM/QBqH+rMjFZj3nM/lP99cdECfjHM0E+Ckp8C8J1Y6238zsvXM90g01RhtNFc5UJZUzWApMdg5UnSUTvEUjwGTk8Kzlk9VNZvEK/xy+mVSTo2hdYhZp3NHNlCOBpdWMEYtSJidjsBOR9hgiO9EdoRdT77xM9YVGP29AAzyOPxf5ZXJGmOa0vp8oaHyjtIwBrvXpq7ji3au4vm9dB8uebxdQ+dwi4ig28ifxKduhPjzFMfLQFqrErxAb+ZMCtJy3poef8eb3Qhaxbjr+yjZjb+qj7WpFh/jUdWFrP0+r2ubIvlzhUuV6KDBN9c1wMjSVrVR2vF4NYr/jifkKR2jhz9y+1NN7wo4xFjw4ujFAmOxFtQh61sitsY3O24EhfiKjaVm3AxHuWn19kcv4Kr2TmvwY9wLaN6HX6N6/E+j/8NN+AfuNGooga5H2Gyo4p9aGQrsyjXorkNfLcf0+XXkgXGCluBfZhlJvYZozttmKmJ/n6L37n628by5vP4H8or+qgDaJJAVeGEcdrUXMUQbpbth9nfKiRsVHH8eM94+qDY5kQQr0OXHuAigwOcxCuKiO7LJTYkKZakrTswzZix5Q5cyFOTdNHO/a+kYp0/bxdd2kuXE+7CNL/XmXulGe2hq/r1cb3EN5ojyvd7++haSOCY6waO65wQ6PekAvxSTOTPW9iEb2VfuI194HZOq3egFndiCcvewavFcTcuxT08615+ez8e4D+fx4N4k1Pq23iYwXzEKKkKnv04w40OrRZ194eGVhMdPsISo7fyf6EqUwio4X8e5XVDwN3y37342prKcuwuYtXT2dFu3EWfdnCv3EN31nhfoLuqdtEDSXp4B8Po7aVHuO7ze/o4o7mxci+Vr+Mpsxg5zx56IoXADFPTPMYp7nGukZ7gUuJJRuApztBPcw59zuxsPGgfThOTMyHPFbgWPvm2w82wC9msJFlOe4GeLu+lFxUjV1Be0UO7OLN6dsKT89TAmk6G3mV45yJncs4i4vhHHH+dUqWBgZFsXTYQT8rZDntkLy8puJ79qqQ1+qzRaSr5jzeEvazQPvbHN4ahvKBQSfnuojzLFXq8pLOKXvocZzN6I72U+EKKC1Nzo+Jueaero2BVkr7cS18nnGDCW2Uq/M6b4umhb/XQu6/St5P0oxO8U7xTPA/BL+ZeOcXDf9hKf8p7YGvH0fLyEVZwpTP+Hpc63h761YB9P5+mtb1cPb2ECrzMGnuFs9PnOH6/hk68bpDNg/oIy4iOKPRJ2+YKHXMroVMre+kPxin55i98Q3/fRf/ooX/vQGk5G4rzupf2iSIPqXAfpdS4a5g+ixgcsL0U4xlU41mxHSOBBfVvLFpELAD3na4AZS7mE8sr+iOBOL2ip9Jgv43B5tbXJSt1baKwvLLCBRitSaXSlXULL8YdtEs1jcdkVFH6vGuZO7feriFcwtxFlaeLIVT2qlzeq8pXaK4cFNJM9jAh7Ui5c0Oal0v4Kr83qcYNVMNVSVWU8jDHJC9DIS5HPa5wPYp1c7ilxqcXviz9ctU4UPDmGFmneDzlSTWpRx1yPl+n96oZhPPT4bqUSZtUc/rGrfR55/HGVwx4QIWrjUmOB5jNqiPYDdTR6YidNUTKlcOX8qQvdRb78xkGh1VqNV+fQJFq4bGz1DnqfHMXUBv4nzNmu2OdKqi6VJg5xd03W9R2d/aF7uyPqUvUZe7d5epKl+5TTOdQXKOudSmudyk61c3qVnN3u7pT3e3Ou1c96M57mP/Jmo+az8fUEyxvOTt4hXpSPb3Ir57Bu+q53Hx6n+Pf87nynXC5egFT1Ytqt9oD//8BUEsDBBQAAAgIAAAAQQCwp0a+ZQsAACwcAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1VzZXJzLmNsYXNzvVgJeBTlGX7/zSaTbAayrCBsCHGBQDa7SZZTjqASAggaBAkEA7V1sjtJhmxmlpnZYGytrT2sPa21Vaj2sAe2pVZakphQjx7Sau19t/bQ3qe9T7X9vtlNspvsZoM+7fPA/LP//3/3+x2Tx54bfRDAOrHBAxeKJLhlFKNEwHtY6VcicUXvjuzuPKxGbYGSTZqu2RcLFAXr2iWUCsxxLiVtLR7ZZ6rqLiXhgYSiMpRDljBLxmxUCFTH1P5INNGt6pGEafRrlmbokV5Nj0X2W6ppCXiiRl/C0FXdph8VrRNMiWFTGebAJ+E8GXOZ2QW5mFm2YquRNn4KFCeZK+twvoz5TFNyVNFtNcac/DIqsVCg1FJtW9O7SWBN6zQs07eamJ2fH9UyLkCAeJpqwjDJK4Gc5GZSj+x1bjikS2QsRQ1RxdVYt2pOR9Xq3GjyUVSWy6hFkKiUaFRNkCwlmJNswpdNhZSpy/BuV1KP2ny+RWsxdCvZR2LLEUJYQr2MBjQKzMqKhYDUZZjblGiPwJJgAU4MkRV0L6/CexTLOmqYMUvCqjxxde61Gt2aTvFcg7USLpSxjkOak212zNjbDqkHK7GBYb1RIJip9h7TSKimrankt2zQ1bWXYpNAWWJMRw8uxiUSNstoxpY8kJ6IHom2ehRTjQmsSQt0MqnNNkkzCkKB4HsQwVbWeJvASLDVMLsjSoLcrkZ6la5eJRKNa5wsESXWp+mRZn7mjnyGAyebmFeHA6Zmkw6FkFTIhrp2Bv6lMjZhR74ky8ZBk4TLBBblvdgcjVs+CLTK2IUrKNGVRCI+ILC1YFbkRP1+XTEHdhMAFNtgl+/EHnb5lQKPvxCXZ9SipsJi/z9RaJOxD/sF3Aq5kHItv7/YxxSHA9Ml5JVJw1YoI9rRwQ47KHDdTB02CYIv2D0p814k42q8mJLuiKOZwOL8BqaUb+I+dQ1rrwj4glOyn8tgVEYM1E9K+pV4UiWuC4KZOGox4nHV0ZlqtQvdMnqgkYtt1aJK3Zwbk5ngyAnKPVQ0tCgfl6MXcQl9MnQYAnNzSaY+Zqp9Rr+6s4uMzlmRJxjWHWRfHZFhgntuUjdVJaZ0xsnEygxlqRf3GYyvrqSlxAkLyaw+v0OxeqjCcj08KuNaUP4VKfE43cnyDruRnfhSGS/D9eTEXnWAyCZfoy0KhY0bOBSvEPAHc3uYI3IjXiXh1TJeg9dmNSaHbYkSizWzGnk5HOQMf52Mm/F6cpt6rWZxl6BOHJykz2QzuPO8Ucab8GYS26foSrcaS5VUAXGQS/UtzHWAE+IWH4rwNobCbQKbn19dyoTAjYizF2+XcQeOkae72dblmS0lNZyNccrc8lC03ynjTtwl4NJik+jGW9GULQ/ejfdIeK+Mu/G+PK0uhePLLAeClPPRXmr6ArXBQ9OrlhbBNn1AxgdxQkAmm3abW9UuJRkn49bnMG5G5kr4UNbUmhLF4fmIjJP4KA0vpsFqxwrEnH9L+NiU6dZB/b24wQc3Ps6T2ScE9hQeyPILyjU1sb6DMoYwTNOHqUYNPapxhvqmaNzOeB5k0A1yMp5hiHxSYMOM543DRtLUlXikmbqopsYI5w/iIQkPM2Q+JbB0BjSkVy78rMFnZHwWj1BaatY+VelzPhkOMpw/J+PzeNQZn7luCczLBeaDpfgC1VC7Rw0k4opNQ2dfrRWY+EoI0GwVsHs0K8CzfmNgr8MsoNmBLtPoCzCdTWIbPfgiviThyzK+gq9OM7XtTc/y7i5FizOMp1qVw6sUgXvwdRnfcAxSjySVuFWKbwlc1auqCctRo7ml1QoYXc77hP6NgVYqP6zvUc3uCVzjpNPGgNJp0ek1AQo6m6cOBHoUMsukjqKYBFzHnu/I+C4b49YNW+VE+r6MJ1iDWQQWW6Gy1M79ik9+KONHfFI+dnK5OlCGJ/GUhJ/I+Cl+Nm12M36Ja4KMjWoJJb6dXCuQG0sTFDU7Y2SDZg8QDn6BX0r4lYxf4zd58JQaAMckUEF1GdTJLpqueWYLyVNcfifj91xcihJJW8IfqHfna3Ds0j8xPv4sEJo+7tuu5a+wVDuS8FeBqnx4upzMovxt07p1xU6aBPOW7KayKYeg6U1uurhJYG1hLlN2mO7hc5/PMr+NCo65//MhluDeYsRU/uuApqtXJPs6VXNfanYpiVMqcSladW4jF7d2ga5zJnqeoZtFzKK9RJ9W2zOOJksSLoHzcuBMYNnkaSmHdOYumWq/0ctD6vLgDAjYob640tcZU2rGm0zNaoELJ7eZmRVC6pVpbmNzVc2qSaV97C59LVSk76YCV7My7xdcQYxl+JgZy2nGunq0ZoXA/txcM4F3zqFkWz1t1AWj6nanMXucNt/IjGj82GIYtmWbSmKXavcYMauiRPg84jwxVxLzZHG+mC+wZEKmpnPQIq2O1kShdClR+uqhkbq8L/PX45mOTBOlBOxQ9FhctWpaDaM3mZg+WlmE+wYS6vM7TImcnrZu6mkLfSS0UTVo8gr/pA6bf8prr5DEQppjRZUsZDHLK6qpBuYq0gWj5sWximIc9+IuLx6lqNQw12Wy8Ihyr6il7lSo5RDASJk6JgvJolSUeUUZbTTwRqMsSoTk5a4s79R11WyJK5alUmJTFtTOsJXRID32Kom1lPozCrkk1lETn/4q1cjUZaygTwIXBP6CMvj4b6P0/jeA9v5OvyuxkN59/PdNZ12KGmednXHvH/Sfvh+d/U3Y4az7sN9Z6RucVpn+F+OfRPEvensC/KUN3BEahgidgdQxjLJBeEINp+EdxDxeFwyiKuQvHsSikL9kEItDp2nfXzyKZcAI6lwgukhH+AxWdtTTWdVprB7Ger7ld/uL/SW+piFcNIyWQWynmzs7wg2hUVwOpE6HsXsQe+mgvSPscE6fDeOqQRw6RboJ/JueqxzNl9Jwv5DsrSHvLCNPLKdnLcIIkrUryMKV6KKbN2A1bqcxtxTP4FnyCFu6mb78XLQG2EgS5B3GS1rDI+ikuWKUqMiUwy4cCN83LnE2UQDrSe4GVGNj2sPP0enNuJ7OmOtTpA/fuo04Js6ilJeHzsBmCYuH0D+C6wSG8fJWxzbn1wheSXLSd/aGh3DT2KVdKe+94Tjq2JHbh/CWDAreOjSEt2ZtjeJW1vzt6XNP5uF9jr5sSYiiDFxClmwm7DSTp7ZgG1qwG1vRSW9JXEqz/w7itRP/cTDikp9Fj4Qb6Z+gDbJSiDTGRBF54G7clUbQWkIT+3VR8QNwdRSxmeTVd7jQ1uEOkXXH2+7HuyacWgLmdwU97xxnUZsOTQVbECbq9xfhYdwzmaiNnifJ86l41jmZAsxhT407dwgfnkx21YTawo1H0jIraeVTl/vkpPtXg9kMpwN8K60c4L3ZAb63IzyM+zhgnlD9KE6NZcJYAMtZq/ohnOYY03p/1skh2hk5NR6eaicFO8ntUcxDjCCdwDocoYCZuJKSmUPiQZH8DEIUD/+UgBR7XVzg0pbdRPoW07qDIUiCRk/jgY1ulj+ETx9DZbhhBGddOIY62lvU4HtsCI+fQJXffRbz/e6GIXztOGbzkd/t++YQvj1ZTxWzKF3moweLoaERhyn1eglAhqNnGVzPoFHCPQtIKSrDaaVaiIWTfU6IR/A9VmBuGiw/cOE4JPcJuItOjgtLBeNShykhrHqz8Hq4HaQZbqSVGc4Pn8aPzzooWODYl5vPhjE+84iPi5tVmo+e9lZ9g8NnHuvnvN+Pn4/gt0U4cAI+cp/fPYhEuN7vHsIfTzks/ajC02khlSSG08xP/qiiclSNeipRDfQWcQSXosi/RcLTVFLEbCdmFcJL6xoUizm0t0BUikXO2wUiIBY7b0vEUrE8/RYU4fS9ehERK5xy7hIr8aRYDb9YIy4U6+H/L1BLAwQUAAAICAAAAEEAd5Wl6fcDAAAwCgAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0NoYW5nZS5jbGFzc7VWa3PTRhQ965dsI2LjBIKhDaEk4EeCoaWlJWma4DiE1kmo7QYIfa2tnUTEkTSSnBk+9H/0F7Rf2854MgMz/QH9UYW7kng4dty00LGt3b2799xzz2rv+q+/n/4J4CZaCYQQVhBREUWM4bIm9ksta1sYJcs293VHN42S3TFKNWGZtju10XFb5p5gUMq1ylKjssyQqx7PZy6JOBIKkipOQGWYOMqtvMONbQoRm9cN3V1gaB47RPUx3+elNvmX6q6tG9vDLRvNx6Llzm3lN5MYQUpBWnI7xZA+vIYhnMtvJiiDURVjOM0Q15013XGExsC25MS4irNSQsX0yUjbORXn8R5DRDMNyijTz0aumlBxQa5SLJoxhCZtF1V8gEvkaXHb7fUMWGdoA6dVXMYVhvE9vivKptHi7n3d3aGe43LDdWhDc/0x8/2mDBim5QYVpAJFBv4/ay7FDGFWxVVPs/Lq0vqdynKGbNNy4rqKD72J5Uq1Qq9ZHDdooIm2cIUWxycMyaaYDMYMibq+bXC3Y5PI4UZjjnQrmxoNUlXdEOudvaawG7zZJsvJustbu2vc8sYKPu/ZbZ8vQ+2dpk+M8psM9XcNuiVRYy1bcJcyWxmw1QOEP5KDf+5Iu9p841a/48IAeJnYP+DN05oFAo1ybU+nN/nBcJZvw1s7Nu+3yiTWsTRP8Jj//jHcyP0nvotH8P0XXHKDIfpNdGDqZsduiRVdnoITPsxVuY4OwG3TdB3X5taacHdMzUnFsJHEPXytoCZLTJ1h6jWkbuybuyJQzq86K7zlmvYThp/flCJY6IOuckNrC2eqapq7HWv4nvc4Np5Yg07Eo0Ga90GUebtd110xF8c3VLT9s6KxOO6TCFRCXhseymlPlUnGoN6lSmyX25xKvKPg2yH3lX92qTwFp1fBD1RMj6WCAlJ/YvhSes/8xbhO9XmEqn4UaXnVUC8trxevvRC0dGlQKb9J/RA+pTHdVdSPkY3KOtk+o9FPUAgDOFMozsxmI8U/wH6BEvkVkfABlN8931v0TFILZAhhFHPUqyD0HKcQjSkIKZj3viOHhs8lv94FsZ7hS3IL9KP/AQGle9TKhCYLBzhZOB3tIlModonhTBfZwmwX7xeykS4mJTnmkZugJEDUIjhDRMeRIknGkKXPORLjfBDlCySwiKUgyjWKIVM6+wzxh5R14SmmAHrmgOIB8r+9QpeCyRg+ym1CKWM5QLlCkcPUpnyUGVIxQroddr4UOFfIeeUVhWJAYfSlM0UvDY6eeyP6HawGALlgNu0DXMt8lPm4MMB7JvC+Swr5vS/xlddWsUbtGOWwTisb3nPTez7AlrfhIfo8wneLWXyPH9FE9gVQSwMEFAAACAgAAABBABLtBxZ3CAAAERMAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LZXB0LmNsYXNztVhnYFPXFf6ePJ4tX4xREnaYDsiSQRjIABMCOFAIsklqMMGEtg/r2haWnxTpyeDuke69Id2TtKVp3WKDnY50t0k60r2b7r132iT9ztPzkCXZ/OkP67137pnfPefcc33fo2MfA3CtYfjhQ5mJcoUKVBqoO2ENWJGEZfdEDhw/obscA5Xb4nbc2W6gLNjQUY0qVJvwK9RAGVga0wORrlSPtiOpdHIgnokn7Ug6a0f26xRFqzLaceJ2T8ZAfbQYa8axHB1p97iaRXutwlzUGTAztE4eA4HopFPtTpqczQE6H1C4DJcbWNBv9emWpN1lOYfjTi/fqNV2aHNNsFCyoZDkx3wsMLFQYREWG1hWKqaojvXoNAHJ9FppHTOwuaj+mcXdGJcqXIll1JTwVK6YXWoFVppYpbAa9QZWzQ6mgfI+rVMG5uaczDrxRKTVSjXXYA3WmggqNCBkoHZyNRrPcNN8yW5iHmyI5i9QrhHrTKxXiGCDgTl5Wg2oHu0cSN+ou61sglqum4pNLpWaCykNhSTBZ6PCJmxmDnRl02ltU13ddG9MXGNg3iRxr5XpZeh+XI3rJJe3GFgUnCLUkkwkcgnV3NBRhWYDRqgG12O7iRsUdmBnXkTUxN1J6/7kgDZwRZFYGjplS1oUbpT9KE+etDMC7B6Fx2EvMz/u6LTlJLm38/Og3OfRCedN2G8iqtCKNgJeyML4e61Mmz7luLXXKRI3K9yCx9Og7ZIvDxZB0MTBvELOZWYANCIRH1a4VcIts2IxP8HulO+jsuXRPACIk1TGMYUn4InCnkgQ8bxgcunUCEvhOLqIWJ8edKHLZxNlYlkrdKNHCshJa6vfwJI8thxV3OWDJe5DXOEE+hitoyUzV+Sxd2dtdz8jN7MY46x+TSP9sE0kFVK4nZ2hhG560B1POFJ4W4Izayztnx8ZOCayCgM4yVAK+LyMS6ZZipVOMldcy4pFPMHpBjCo8GQ8RZI/RzawITiTTJEMCKAMTxPsnm7ghunbOr2SZsFU0vyZCs/Cs9krYjqhHX3ITlBQOqDRKUl/h8JzJaOqupK2Y8XtTADleL7Yf4GB7cGSvU0OidnMS968SOHFeAn15wpyH/vTytn2rVMEX6bwcikuM57Z3Z9yBmvwSrzKxKsVXiPpWvr0itsMrkqfYphu6VTgdRLO6w1ECqpkZkekhM4o3CkNqbI7mWaXDKASb1R4E95soMJKpRKDBtYGZzs46nfH4o6r7q0Kb8PbqS6bitGEC3HRRndJGuVMfyfeZeLdCmdlk1cXkzqRzKZtKxHZSXfjsvMV7Hia/WMF3qPwXryPIPdbTlevZraHS/lTeFp2VuH9PHJCIT/a8QGFD2JIgLdjGTnLp7XeCSEx+2FpvecFuUKOYjKSD3eIlQuSrRel+Uxha+GR3q5vz2q7S5KH0Rxq29924DCTZ874RNFhJbJEu7o93mNbTjatZarJL6ZthZa386g5UrwGpk0/ReKYZSpo6GBvbEnGtJzycVu3ZfuP6/RB63hC56pFyzdDaHesrj52a2+pwrb6ZaM2z9JQS4RTaVvpdPKkW4UzlZDrn3/3qS7WOekZE583cNmkyomVyVFtvKyKWhZ1KmH1H49Z9Ty86jkhbC22+5eQwK6uuZ6uXDj1m7ifxZtlfiYVCG5kZ5ygENj6psnZsGTbLa45Xw/HLH87He/Se+Kyb9XSMdeLIA/4Xcmkw8PASrVqpzcZy8ytxDf9+Ba+beI7Mhp/l+FM2ojbA8k+7ZnKTct7LDk/2HxOTwXRY8wp3WvZsQQdiSaTfdlUsQwtIXhwMKWLsB+deQT0VLRw1GjnANVche+7Q0XKWWdU4YccQoxQiHE+5MeP8RMTP1X4GX7OcbhARdSFkb5Y3eNR1vRP/Xrg/x/zpS/mTM4sOxNOddhJVH4l09yvFR7EUB2GSPidEH6v8GV8Za6JP8rXnxS+5K79Rb7+qvAAvliH+0n4hxD+qXAf7meV7bNtnW5JWJmMZtk+XOJUmHaWsBnJw8QjBq66JHRNPMaZaGZWZkCOGRvooY83vwosxijqONCO8cuHcwjIdVTuhHJ3dJ+8P3D9Hnf9I/zmfYvvflf6o1yR6+8xjinlfDaFLvA2EB6GGWocxpzQusYxzANGcMUwloTC57G88SKuGkW4DPdizTCahihk4OP8XcyzHFhANQtRzftjLSlLsYSuLiX9Xq7mTJ3mRCambrsHVx8JnUfTBVwbDQe2jmKbD2ewiyTzvPuYM8XUKHYbaG0cxT6DTFfy5YBBentbeN0YDoEgdPhw+OxjD4XCIzgy5AYrXs1nkMByQrKCvq1EB1bhKG+OnyC1Fr5HsMnE9SZueph04JPoo5x4eYv8M8AF5DyWjOC2UTzJQDQ8iphA3SsGEz5cRHoUp3ziYGuYUD0VPLbHAal1FazFHAR5v2zwduBT/P00PuOZudsDozsX9TPOYJ5AImg8R9AoH5pqv7UxNIbnie0XMlhi8FLD5REk6dorDBDLNtmz144zhdYRDtHROILTk7Cs4RYB67lNEb5vYI40cSjYiP18u5X5coyXR41rXJj8KFuI/2I1gcJn+V3O+D5HPbwqeVGEGIVkY60YCo/hDZIxb5lMDb+7uoVIbPVQ+EKdX8rLS4llpAhHZbh8GO+YlJOUoRx5WZseb5PHWxsKX8Rdd8IsP4vysnMTkeVkNrmeV8Cndhh1Pil0T3yX5+qycODcCO4+g4AgL8nGvPlQKXUbXHWVBKKM+vzSRjx927w8WRjidgz7ON3WhFkid50poalhXFMgp+nBCc+Wk084zFBg6whGzk1DIUgzX3WVfQ1f53MHTHyDK99zf3+AH3H9F/glfuO9/Xbi7Q8Tb3/23v6Gv/PvX2538OHfLJL/VFZzix+loUX/A1BLAwQUAAAICAAAAEEA7KITxGoBAACiAgAAIgAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0tpbmQuY2xhc3ONUblOw0AQfWubOBfk4A4BGkBOg0uKIBoEDREURhR0jr2EzbGOfET5KApKRMEH8FGIWQtIcArYYud4897Mzr5/vL4BOMFeCRp0E0YZS8gxLPfdiWsnsRjaDo8ZtOCBoWa1Or/ybRN5hqbPJ7Y37nFpj8NgIiIRSDtMpH0lpG+iyFBNWUNX9uybbp97JJjnUxHFQvYYjPPA5wyVjpD8Ohl1eXjrdoeUKV5MPT6OSS4yUWVYncn8IAwFR/SkGychMQ6zE552ZhwnDqlf+6xNnJB7gfSE6lK3Mo9q3TEcWf/QUYV575F7gygZzTjzRa3FFC1T+AxmGMRuzFOPT4IBjxh0q3VPz3aCJPT4ZTpdQS3xWInQr5goQJ0cGEp06yhT1KSIkTVewJ7J0u991YDwFYWQX0GNPA11gxaJNfKyyDohG9hMFbbIslS9QVZT+IK2QrbJ1/6cYv+7N0UN7MwpK1TTnzL1B3Q3U8buJ1BLAwQUAAAICAAAAEEAaktIodIAAAAkAQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzfU+xbsJADH0mkJBAK76ABYZ24UakMqGqqEgRDEjsR2JFF50u0V2I1F9j6Af0o6pe6MCC8OBn2X7Pzz+/l28ASzxH6BFmObciqws2orZVq5yqjLBnI1LOC7bzj1w1EfqESSlbKbQ0hdifSs4awkDWtf4ivL2kt+GhscoUq/SeblmdrZFarD1Pcb56PRKSg29mvFGaCaP/q4tOjjDcsWs+K+cNjAjTx04J460xbN+1dI4dod9ZDwmEAF2Qf2KA0FcBIp97GCK+YoKxxwTdboKnMP4DUEsDBBQAAAgIAAAAQQBEfnMz2wgAAOgVAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vTGVkZ2VyLmNsYXNzrVh5XBTnGX5mWRhcRlmoqGhqPNZk2SMbj6QRiFFRIghoRDHaRDOwA6zsldldEtum6ZW26X032iNtbWsP22orGKBN0ytp0/RI7/tI77v9t79fmj7vzMDCssDW5rfszLffvMfzPe/xfcPj/xl/GMDz8C8PXChT4dZQjgoF3hP6sB6J68mByL7eE0ZfVkFFcywZy25TUOZv6FFRqaDGEsplY/HIHj0z2KmnPVBRtghV0FQs1rAE1QpWR43hSF96wEhG0mZqOJaJpZIRM5eMdBjRAcNUUBlLZo1k1IgqqO7Im6S5JjFVo6EWz1GgnkjlzKQeV7Cho5hJ53Gk3b5bunUalmE5dTNcAoUU1HbkV9adNWPJAUuwXsNKEXRnDT0hE1doeC5WK/DEMgcMPbovGT+pQDnq4aM1wtFaBZ3+knDMdjh75qgwul7BFXmDpqFnMrGBZMJIZsmFOZTxYB02iO+rFDReru+GHg/8aFAR0BBESMH6EuwIgX2ptNHGEF3lL2J09pR4uUZDBNcqWBTL7MqZem/csJLHInGThs3YoqDcMqxgqX8OI9drTM8bqDhgMAn3FvFeDM98i9qRTsdjRpRxb0STimZBsnwBIhwdD7bhJhXbNezAzhkFYFdJhmVi3JnT4xxcPR2q/bhp9oyw0YhdGnajlelHMk6KamkrENUyIalN8ryda5g7OFM1VYUOdKro0rAP+xUsnvGU+If1eM4g/hX+6ZotqXjcrqGmWnaMAxq6cdCqlwzDsmkBv/25pKUb2W8a0VifnjUIoweHVdyq4QiOMv7FXLE3mEYiNWy09StY65/fYMNRMXmbhttxTJpK1jD1bIr9ZdmMhbQ58wRwB3QVvRr6JElrZ4sw7Qf1TJdxd1ZkDQ39GOCSk5woTFgnmipiM3qnTUUtFAxpiCPBfNcZO4b4puIFnO+LxflrdQZWFFMa0riTXbMvlUjnsmRpR2+G7UJBy5y5N4e5ImupQgZZFTkBPjxHeeTh+nZHY1mrL82uz1JSuaGnljvQ3eLspMS66Op3xmas/4UaXoR72KNNIx3X+4wdcXaqdUXTZJqm3QHv1fASvJTxuMtkpijwzdlYpgqnoUecvlzDK3Af+xEZV3BDaUVejN0OvErDq3E/S46mLOy1/qIuX6vhdXg95YaMk93SBWtm0MMp1mQZ3ijkvUnB9bOsLJBqVuyapCu/RcNb8TZ6yqWjutCyzV+8B5RkUWLqxjsE1jsVxBfM+NKMliQlvf2UhtN4F4s4oSf1gcLjhbAm5L5Hw3slnhr3l33mLqNfz8WZ9u+b0RkpLLIfkL3oTMEeOF+MH8SHNHwYZ8moHo1aMa6fg1F7I/ioho9JN1Jjmd2JdJalsKibhwA9mzMZjdaZgW2eN2WJuYjANn7Yw1pSUUP4iCWNrlyi1zAP2ttzRWZQN4WqLUU7+gIBZDkl5KQy14Yw3+mGyou7s3rfEBfmgNlaMobCbsLy1IXsmYUitaCgvXCuGI2lOBEiDxSPZlHiS6wZBqE/ZVqnnTlzhULh/8GzZdQ+ZSto8z87WSRGK2XniRvSKWrieqI3qvsmZ3ybFRxfqOTtNV/2lsEMdrzai/Ntmr28Z8O63Q19GxUcu+z9rcS81RyXTF/ftf/Pfsozlaebk31Ga0yKqcpm/Boxx19dPLd1GlL5rFbvzlQqm8maerrTyA6mopnqCjzhwTfwTRXf0vBtPMl9NY8jlhxODRmRDgspNfR+vY/HJTarqsT0X09MB+8o2Q726Mlo3Mj4OlKpoVzREM2hePBk2ri8h7bL+XUbZj9tYSC6eUJo8uK7CuqKNf6jZOv7snv+QMNX8KgXP1Lgn//9LB8lL85Ul+Onov4z2V0ueuXvPpr8lcz9WsOX8GWv/A1z7ncy93sNX8AXq1X8UX79ScPn8QgTpy2ZNMyWOPuqnN7dUlkq/sa35ZJioOIffFWfX5RNxBbGRjp28TWgnK/mfDnnqFZetK37SufO12frvgTVPP9+nGMXznEsWms58wmODvHYUs77hsAlKIEJqEcuYdEIPIHgCLyB0AiWBsIjWBGoc49g1QUKKvgkr6uh8rqMh4ulNLic1xWo52c1nfuwilKfwnnHRQAVFtTaCVQdCVyEN6jwuuoSrjw/Za+Cd+BKXi/g047eBloXvcUTWGfrXYKvUMVHEb7GOirN/CWzyym+4jGoylksEU35OYqrz1sU5JX9+AyvKlxV7SoGOcWXZcfSGt5FpFLURxE+V+A3xCtzxZG+y2GxMTCKjZ2Ox6XBUVzXFX4UdeGL2Bp6CDeegic8ipaz8EygkUTf3Oiud5PjrfXuPLRllqWNvG5i7DZztIWerrOgVsP1NPzEqqKxlV+6H8EoFQVEm/wDyQolQXRMghjFns7QGPYqCI7jFmAMh1w4HMrzKCdEIqe/JtSQwfW40ckVZoQcRh3zZ+T/Urz3SvBOwX3BSZau4Biezz7JpYzhuIJTCMqI+9wjGGwsD9WXh+vLA+M4Ib6TZZxtHINZhrPPPBkeJ3OcfYELk3DJz4svTHGx0vLYikrcDC/2oJ2fQ9gLnUdBm4+yyqfBQuxQcce/SZUN/CECH8O4A/weJzi7HMCdNuCusAN3VXgKrTtU71bG8LIyHD77zFOy0NOonoQWmgHNpm0foe1n0tyCFhyYhDQN0ZpaB9IEIX0W9zuQmghJUnsV7XoI55UkgLfXWEF6AxjSN+drbYkV1R54cJiE3OoY/ByvD08Fp4FoRGpxIBgIjePtBSY8lrfboPEt2qHI65Ku5eTvNqrLclaHBVCI+frAGN4tsXpwBA8EQ2ErYoWQbkcdjrHLHPd6pB86tsJ8Jk/rQrQiq3q/i3Z6xvBB5l3ehF1Gh6nK9uqobuLdqnhWzkdOWeXrDhYWbftU0W5nBVCfHd/R30JB0a8JsuACLLjTUN20UXauwEazZaMcrurtbNR4zHr8VXyNdzcFMnjcslaOr3Mp38H38ENr9GP8BD+3Rr/AL/GUNfoNfsuvPfoDv3+2csNFG1X4S8Ui/BV/xz9R/19QSwMEFAAACAgAAABBAHRYmfN5AgAAhwQAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Nb2RlLmNsYXNzhVRtT9NQFH7u2q1d7dgcL8rkXZRtKAUExYwQyDIjyWALxZnpp1LqUiwd2VviD1K/+EFHIkSj4bM/ynjutQpxBtqkp+fpc57nnnNv+uPnl+8AHuGxghDDyL7TMeyjmuMbR416x226dd9otH1jq77vRMEg6wgjwhDeKJeLVYax4mUVOV6i6ojykshOoVza2eXQNR26UHm+sZt/ypE+HXGOKJvbZrmQF6zrOpLoJ2y6slF8VjAZxl9ebqdhEEMK+nXcwE2St7267zAMpDPFA6tjGZ7l14zS3oFjt4ibwi0FIzpGMUYLOCcU/PYhuXYsr+2UXjEspy9U5z2r2cxdAMxWw/VruYsOXEDoT+iYxBS1vur6bmuNYSjdW7mZqagIa9TwhIqoCl1FnGcZHVnM8vbFSpoMk+nMFQMgqz9kOU8AQ7zo+s52+3DPaexaex4hi/9ZQ+Yq2ajp1nyr1W6QgJTOVBg0t7njWPsl33sjoBcMMbNl2a+3rKPASV21vaDx+X/Gs3q54RpZama93bCdJy6XinJ4jmusL9BsUnRmw+vD/CwCFKNB1IMY5zGR4ueHmBH6fg+zVHefsimK/NK6SHzGwBkGP1LGMCeY/JtM/FEYf/khgWpJlj3F8BlYLz/E95menD8OiW5Ayc6OnGD8Uw95np4h8DYW8SAwWQlMBrJdKG+hUYi9gyK/hyx9EPxzhTiWxLvUJ62zhMZPSaCyTOr8GlW+gVWlLiSzKpOgWQ13aZ7VCKmavatXqXAhkLADidxXUkjelk4wfQxJJHdkkSgiuRsWiSaSmYhIYqdIHyNx3vEQbRC3iZFFChpmaIOWxLh+z+Ah/Xh4XPkFUEsDBBQAAAgIAAAAQQARKpqeiQEAAH4DAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUHJpbnRlci5jbGFzc41TS0vrQBT+jraN1vq2vsWlVi434EawIoLgqqjQ4sLdtJnWqekkTJKW+6+uO3HhD/BHiWeioLbxEcjknO81ZB5Pzw+PAA6wVcQYxh3kSsijQFjoir5wk1j57kUYq0ALn5CXvTD+R1jerdRG+aqDCcK2J/tuK+xI7YYm6KuIOdck2r00SsfSOCgS5lK3L3THvWh2ZSvm7NDyhPJu7Z2sxwx2qpUrguOpdluaiHCYoRhFrrNjcqeBJwmzNaXledJrStMQTZ8RJ9G3Ohhows6v8m1YoS2ULz3C3veWxo0JBnaaV1ckeqGdcv9LV7qudRlXK0M9YbKuOlrEieGA6x8DjkYFx8OhmRrCDJfSuxRRNAiMx+t+krnrR7WvNrzxyZ9mFutBYlryTNnfL72diL82lI+cg0nYp5AjTKHEFWEaMzzOcr3Gb95idykxZ4X8BUsJ81j4IBvPktmcRSz9JJvnsYxlvgxWts6dlY39+T+kK2PF4ljlbo2xV/0md5bN3YOGHetvDpu5kVabL1BLAwQUAAAICAAAAEEAgk0LyaoCAAAvBQAALAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydCRPdXRjb21lLmNsYXNzjVPtThpBFD3D1y44FoqKRa1atQrYSq21rUItiFhJCCaumpD+QtySNbhrloU36Pu0mFTTpk1/96Ga3hnWaErTsJvM5VzOPffO2Zlfv7/+APAKBQUehsVTvZOuXzR0M31hWx2jZVhm2m6b6QP9wrKdhf22U7fO9SAYfBx+BBiCR5XCXr7yrrjDkCgPVp8RAipHUAgoOwel3cPijsgNcXCZcyVF7h5HuJc7KOZd3n2OaK+2WC66uVGOMZEL7OZL5V5qnOMB4kRbOM6Xj4oaQ/L9oCOGMIkpBXGOh5hm8NeblqlTl0SyfFbr1NLNmtlI75+c6XWHuLN4pGCOYx4LNPEtoWi2z6l/p9Zs6/sfGNYTd6oLzVqrlbmT0BzbMBuZux2EgNRf5FhCgraXNUzD2WKIJforS8ljFf4QbX1RRVAFVxFWEVUxJnKrHM+xJuyQ87QYlhODG0Ktb8p8BeuUvAiXDVOvtM9PdPuwdtKkTPYfMyUHbxDUjIZZc9o2SXkTyWM6JNl6093v5l+uZAfV3SLlkGa17bq+a4gph3qEFaFHLSp6y9mzWo6CHMP0/0UZeMk0dVt+OmGF4nbJrZLBs3SVlFxcXAyAYtCN3I1hN0bdOCZiZEIcUqr0E/8F1khnndAcRfGEuoh9wcRPTH4ixPCS1oD8L0r8ebq6N3yPzIaiLHWNmZ9g/XyPOEK0Cv4MvPTSvKnlqSs8/txHfk2rBxuRkDg0bpNt+ORQqUjgO1jV24VXq/q6ULSqv0smVwNdDGtVpYuIVlW7GNH6h1CxiQ1X76Ord/SN1KJJ7xVSl/BKsOyTQJHgiV+CkARPAxIMS7CiSBCRIK1KMHKNZ5eI3W5pGgqtIxjGKCbI9SXEyOlx5Mn5Co3kczebQVbGN9iS8S0xyFFSYfR7Oxf/A1BLAwQUAAAICAAAAEEAXj7JnIURAADHJwAAJAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1JlcG9ydC5jbGFzc7VZC3xU1Zn/f5mZ3GRyIXF4GQEdBCSZJERFVAJCQggSCAFJSASt9iZzk4yZzAxz7wTwra2offhofQVbbW01rW8QAgGfta2t1bbabre77qv76O5239vuy7Wl33funckkmYTp/rY/ftw559xzvuf/e5ybt39z4lUAl9DbfhTAo8Grw4dCQtl1xqBRGzVivbXbuq4zu21C4ZpILGKvJXgqKjs0FBHOUJtSdiRa2540za1Gwg8NnmKUQNcwQ8dMlBLODpuDtd2JXjNWm0jGByNWJB6rTaZitTvMRDzJhIviKbs7PmBahNKWMZJMbrWGMwjzxtZaIrF+M7zJsPoUszKH2Wwdc4STtteI2JFYr4Z544ST/W2m7cdcZ/9ZOuZjAcFrGZHweKa8bbVsOVvHObKliAVLGEkzLIuLdJyLxXyuPxLjc4GWMSO12UlmrI4u1XEelvGugXjYZPVbptJ/K79XJyp1hFDF8ieYiG0mCYumPLTd2bK6BDVYrqFWx/m4gDB7TIXGeDTKDuMDLH6E9xp2nEnOrajM0rPZXWc6K3CRhpU6LmYYIDB5C8vVZ1it5j5buX63nFilow6rWceYWp6dpp0FGPbdZeNw5JioGOtQr6FBx3o0Es6bHhxLtjnQIBTvbG3c1NB6edMGQsWU1hl/ipVrwkYNl+vYhGbCjHHgYm0SKRb+0orJsk9eyaFggCNni44WbGWMDhj9ZmM81m3YnRG7j0eWbcRshvR5FZNhUjl5SUTdpmO7BJ+vO2oaSUHGDh1taGftI1ZnPMmw6yXQbj860KnhSh27xGcLpgMYwR+xdphGeFssur8EV+FqDR/TcQ2uHWcPxr0Ce8w2IjGWek4Oo1TuLmbGho4ugbfW3Nq2vamxXQOHwpljIrDhB+LiiZ6UZUT96EaP5JTeCTTTlugoQQTXaejXEcUA4ZzTAJ/zUI8RiZrMNJSDXtZKe18yvtfoipouk7iOBPaw4KlYfyy+l6Nj2fQEskS8CsvlYetIieEKk+ZAfNCUpb069smSxwiHS3A9btBwo46bxI1Lp1KlMylhuaTBDVIPrwmpW3TcituYOpNqiEYJ5RUtucJaOWIdPqHjkxJC2oYdzRvbmzYU4wDu1HCXjrtlecq029jHyjEuNDft+hlnn9bxGXyWkZc0je4+wmW5LJNn0FV2iCT36rhPkFsUsbZGLEsS6AF8TsfnJYFqCSYcM8MBELaIbx7S8TAe4RfhSE+PmWQA1uXlm9253FWEg5zU64LhZKTHrg7ujaei4WARvsDC1Lkz0fkxHY/jSxxbA8b+tE1yQnS3iP6Ejq+o3B+Ox8wAF8stAXjwlIT/8IQcMjWSJi+JIF/X8TSeYRxYxv68QblbzPacjufxAiPGMgYSUZb/wikPZ6pb5YS50Dmk4zBeIszkE2Z4u2FZe+PJsDWxaGxLCPyMKKf2oyzo2AvOG92pZNKM2bVN+8zulGxr2tdtqv1+HMNxDaM6TuAkYdaYgJkt7Jle0240UhbrMG9cMRmLYg2vEFbEk721RoJBatb2Gz39RjrfmMlkPGnVtscTke6mfRHLtrIEeA2va3hDxzfwZq5c1Z6Mp7rEfBpDQbTnTRW5M8luIfYtHd/GWypQByPdfK5yit25/f1dHW9LIvIZ0q/Iyjs63pUVr6Q2qQQ/kETzwwnFY7pK5MUWyQk/0vFjCf7CjQ3NLU0bApx4twiDP9TxU8UgFrdVwP+xjg8U+Lm0b1T5tAh/SqiJ2MFuFQtW0LCDdp8ZHOCYjtnLgztSMZ5HrODmeFfQ6OUysVwk/XMdfyG1VWcHbktuMHuMVNQOoBBbivBXhMUR2womzUQ00m1YQUmaQTsejDPhZLArGe/nWF8u8vyNjp9LjdCSpmQWW5T5Ox1/rxKcW/iL8A8EFOGfCNViuWBPPDlG2+5jgXMy8HP4/ovUoH8lGHn3DvlEYQ7ndIg2/67jl/gVS+7YkmvVyt8loTrZSMV4E/5Tx38JFDxsYJn/j44PpeCUpIv1FnO/rH+k49fSDWgRq2kgYe+X7vgUa80NAwLZhUT66sqOADQq0MlDXsFxt4QKoeF01hmXPXpSMVWPatdHpN9JDXBbylypUCeN+HqgsX+aVDk5t+I0xzhpk58jYqdlJuv8WEO6TjMEn35uo5K2JT2VLJfqVEZ8JSi2Ul2WsqLk7OYcgRbgC8oszs40m7A5r5SaZ5sWobk6zROs+lS7HkAxlet0Fs2XiE4kopzDF1VMYaeN7lDaPVqo09l0Dp9iC0jx6cyrET0N4RzZgWOJFul0rhNLO5oauFlglNISnZbSedJuxlMx9n5V3rFRuVloVuhU6TQgTS1NLs0qnaoFhX7OKw6MrSJazsXCqbvd3F/YZnCpVe2mGTUMm1FTra4OFtH5hCVLLXdnuDooYyeK1NjZy2M/XUgrNLpIp5V0MZeuMbVb4gILbdCIpsxtPVxxKjZnW0VerxYwXarTKqqThjKeHDDYAKty4OSq6RPwWFqnNTpdRnw91qz07Wv8tShra71ODWKlIrbSBulSAvBTo6B1g+B5c048l9BG2XE5oSUvPG/enO/Fg5p12kxb2BLKZqr8ZQM4q/Xkaydt1amVtknXYbOTuGefP263syrk+We1n66gHRq16dQuWSzrVu5Yk5nNTJp7UpGk2RqPtaai0QB06tCpk67kemWbFjtmU/7IzBUe2/n+zjXC5gsh7aarNLpap4/RNeO+LIyTWjARiarbxqqcqWuM4tSaC6+PS4gZ6t682c8h061TmOQ2635WaI8LPLOc0hRLDayu5Hpa3BbpjRl2Ksm7t4zP3mv+7735Wr6zrzw9tUkrcm7x+MYxxznZdd30HWgWlKb/LnLaDyCVHQyPRnXDLW2JxMzW1ECXmWw3VCM3o802uvtZO3d+c75S5dTq/0FSf5fZG4nt4EQbnlCOVU/eMdbqTWtf2ajbyRS3tzvMbu7RmXLUNAZNa1vCjEm/nuOOVLmbk5IZ4ywnveqqicynlH/cNZVZa7RvXPueaXRZiEyzzfG8NR9N8uY6xeVq+t5pTYhtxWoHJ1l6wlzlljzsnhf263PeltZMKWv7uNuWInGabxoZMyvDFCblI4ukE3WT2MrNr/OpyPkMylCJWA2x/ZlpYW9k0NyZUHvaUtzzyU1H4w5swEhy1zIzagx0hY0l6hvAEq7D1+ffLOednvPcyJBqi6cYsBsjgq8S5/VysQTPWrkqbDUl3lmBsvXxuM2p10hsNe2+eNgqLaR7/HQv3afR/VIxP8cdxZgJI7FBvhW4tnW+2G00uu24WOCRbOu7Gx2im4xYOGpaS1ri8f5UYvrucdzB9v2JXHeJ07QVLolGIxpt43BYXUQPEAqIe6mH5IOe7X7G4C77ES4udTI4KBv49wu8Iehc/9T6Y9xmuF9CeCZXvqCAxeKXbKgn/PQV+qpGT+r0FA1zpz5JhhYFClbG6EmbqWQge/bO799o+b90WE5/djpDl9HXJ3yCmfqLcEepD98rw54ieo5LEQWJytDMNn1RWrxDOt1Jd5XRXUV0hC3Gxne+R/FFm0YIZxHbn4LcT6R7Wwq63zXLcG2pj0b9dIJOavSyTq/IdS+rv5UegYOZmyYjapXRa79T585JUW+OxcxkY5QTj/R6mvtOozen+WropGVm6yRmjb5NWJqX3zX6DtOdfivTdTbjAr4+F0Cu+QH5YwuPAvLnFPUbQpX6nYlSEPXwuIB6eT4na97H8/lYkJlHmNo5E+ZtaOfx2fzfR9fxWj+P3oMHGv/uCR0DhU5C23UMxUfh52EZDwNHMYuHc3l45lGUjw0XhqqOIhiqOYoloXLvUVRUj6KaUOcr943iQsIQFsnoUsLrWFNXGDoCf3nhYawdxQYPOodPfXBIiRXlZwh+fp4HL4tWykKfhSCWshHOZ/VXogJ1qEQ970qgigaUAgWnsAmFGko0rNFQo6FDQ0TDCuBDLHMVjgFyL2EDiJrnQr4HgPU6guAJbAZe5Bkp/oXqTS1P45RwzXIpm0vcMVvUXMiHZo2ilcuU5yiuOJQ5Kd+fwGx9uIidsxKzcLHLfQ/TfBxfcrnXu9SE0JIR7DzIdI9gYdUodhfgIDTvMLyeZzMGcQSqU8r6UDC/nmWnZG5qh/HxJ7OpDU1Bbd14ahbZLrVeXvQIuwVDmM90KsRCJ9G9q+oYzFH0eTCMM9LrzCPmgcv3qUmsZipKGxh2TeyvjYqlBu+CGTMU0xQNwqOYvskKCOpMF0+tTJiDrM5b7nXRUykjFz0+UU/QZIl+eo0MBwsERT9i1HEqlvc1o7hZ1jBLoS09Ly987RAzq8dGBf52dKhfR95zOdyALfxs4R2tvGc7ruB/7fxr8G8YO5QOs+H7Nco0XMUYq/4QBW0a7S2l/fzGy8Y95vr8en7+Er9yEMTpzKfQcX2oKts7xYdx+zC06iO4YwSfcvEwhLMzFuY39/D/+0/gAWAUD/qQfbwoMDQMX+DRVqZaNYIvDqGUN3/5BL4K9tOMGufkk8AIvjbmFwenHeyXTjTgSh7tUnpFoZ3iLOJJR9IBFDjDU+zIrNXMcN2yMxrU67nwZl7zc+xc8YQXmaNrXCvdwBZ7nm5042wZMxIsl2Yh7FnPpOC8xj18E88O4yX3cHZQV4ziRZp0rss9dzPPfoo9LuQrRTv+nRGqqlaWY2N1jkW1X0nUCx19fOxdusU9dgsfEjuur34DR4bgrx7BCOO/ujUte40Kl5o38PJB+GuO41X2TqiKB98cwXeGoafH3xvLfXMZJeKHMgxwXotz3kmwh/Yo75TCN7OekfYRFvCzpEiEyeiwwdUhKLmJjfZ9xrpS5z1HnVDVYbzPCJuYrGyuMynMwyAn2r385tYMxUQ6EWRc4amehL9yxeMPhMdPhMXtzGIYxbw6Tq2z2P7ADazWjViImziJ38xp8laswu1KNS8KVvhYn5+zmR3uzS4QFgis/2gI3kMhripXKO0Cf+JUjTH6ji4HGG13ctK5iyvf3YquB1TMZN/OKHWb67NmKUBVqv78mYchtPZJN3mtVfwOqhTnhGLRQsVdGFc7fJXOPxuDSbbrPoty3MOl6l7G+n1cle5XcvjhnVdPH2EuifVvy2h5Laca0bLGDd5AqCrwlwwOmf71MM4MVZ3EgV2H8beBXwT+kRPwP4/g3yaxfJCJPMToeJjdOIRqPJo26bzZrPsHmTqxyq0Tc5Xuo/iPAlb8/clZ2wmVx9IFYrbK1bdnyCx2yZS4SPvvAjw7Icye4OkncIl7YKUblgGnbP4vTVninkrzLKuXaVuGxEKXhGT+KyZye5qnn5Sx2nqBOJ1/50jDIhyP4TehE8RLI+SbGNQvcCp/kUdP4xn3+B0uQFYpxM+i4hEqGUJJVdEIzWSR2fMUACTEy2tU1TkIn+dZCZGaUZpTAO/ELHuE4/goahgsl3BlGFBpytOhciOysqFkTPn9CHPUTP4O7Yq0nOl4XPv5RYAzuRDQAi8m5aiTOAMv81J1xnBNqiIxz9BhCo7Q4hBjiX8Mni6T3+IHHpvCF6+lfREUX8h32ow7va47Jdxp8dQk3hznTrojQ+Jyl4SI874icZCxng44f2iEQlNB5C1FsxCehR5F9ECmpfuZG0tWhlDxLKoZRuEsqi18BQW7PK4NjtMFbbu8riXUxOeaQybH6ZIWFmB1FW9Y61hMROSldUMZnU/QeqmvvsAvTlCT0ztmdxDvMmC/zx3PD1jjH2It3sF6zsM78T6SeE8pcBG8ZesVCDrTtVIKpSDA6z3FmqYXfelFhQr5Q4Wr7ho3QS4RVIzSJmJMtPAVaNdx2t55gnYKRnYV8IMvTc9NiJiflPnlVuZSWuEG9EzOOtTFzgwJ0F+cYPiTbvdWoNdz3ed73t1qw6fo03DannX0GR5djRkkwP28ej6ong+r55B6PqqeX1TPx+nL3P99jZ6mZ9T8WTV/nl6gw2r+knoeVavH6Di9Sq+rWuJh/iX0Rn05rqdv0DcLi+lb9BZ9F+W/BVBLAwQUAAAICAAAAEEAiqb60dUAAABoAQAAKQAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1biRGYWN0b3J5LmNsYXNzfVCxTsMwEH3XQtyGgtgZ6VAWPDJ0RKqKqEAqA7NxTpGryI7OTiQ2vouhH8BHIRzEGm6496R7d3rvvr4/jwDucKEwIVxX3Gvb1ux1K6F30QWvpfN63/nlxtgU5F3hhHB5ML3RjfG1fn47sE2EwgqbxISP1W7szKu4xLIene+5DZLG5zuu6rx/Myp4dL5aE8qX0InljWuyn1k2fzv4zfSJY9qGmBTOCFf/pCUsHrxnuW9MjBwJ6i9+QSBMMRTlR5yiyGwKlfsEM8x/scQiY4lBW+K8mP8AUEsDBBQAAAgIAAAAQQBUD+7IQxAAAPQkAAAhAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUnVuLmNsYXNztVoJXBvXmf9/IGlAjIHIwRjjYxzjmBufJDaOaxtjGxswNRgKceqOpQFkpBllJNkmcZykd46mTdomgaZX0pimSZM4xXLAadPu0W673d3ufXd30+3e9253m6wT93szIyGwJNj8fvv7xZo3773veN/x/7435AfvzHwLwC2U8CIP+RJcMtzwEEpPqafVppCqDzcdOXlK88cInp1BPRjbRcivrumTUEBYam2Kx4Khpj2mqY51BKMxLyTkF6IIsoQlMopRQqgMaKeb/JFhTW+KmMbpYDRo6E1mXG86GtcJBVFmzzNRltoxy1Ewa5FwA6E8fVIf1QIH1ehIpxrxotQWdaOMMiwjFAa0kOawKkljxXtbxL7lMiqwguCOxtSYRljbkUkxa7GpR/xaVCtlrMJqgnTKiJu6GiKsz0jnLDcdsp8WrSJjLW4iuMJGgAWuzkgoLNHJ6xZFlYz1uJl1HI6rZoBwY8esJ9hcunoyZG+sllGDWlYrYgb1mGZmO47g3m1vYXPWsxJZvaFFDDNWhEY0SdgoYxM2E5bMMSNHwag21qNxONxQXZNmYp5q8aIOW0X8bCOcqk7TuyfG8odb0ra3GqGQ7fWW3CZZ8Eg1fULsLTJuxXY2hhNLbLekeukaeNluLTJ24jY+SEgLDAuzbc2gak1WuR0WFVvyPTks2W8GWTcfZ9YeGXvRyjljilDfUp2VL/u2pSaTr73YhTZh1f2EW3LQW85rycRBZOtBwppspD22zQpxCIcldMjoRFeW7Wm5YSVuLMbW4myrypVJzq6WInTjvRKOyuhBL2FdDlNU7Vf9McMcYzf5Tc2Sdl/2s9vmzh4rSdss4NPsTj8c1APsiAPoE47oJ7ySWZl5B54HQbnZL6Tduz6dlUc1fUUYwKCE22Ucxx2E4rlIyxGqBhhuytKTwUb+lprBQpzABySoMk4KNFuZSxQnYXtXT3dba6+EQI4csY9ViCEMSxiREcQpwk0LW5XBNKapYYIvU36fQEhGGJxr3mD0qKYGjuihMatkDXrhR0T4705CZ2b/zYfwbBiWPjMoTBtFTEJc5DrXTt/1OejFGZyVMCbjLtydJfTnCecSoAbCQfbMhpzBpquR6IghvCThngVY7znJkaIFCnAvYaJ3RFNMzW+YAWVEjSoh5mYqp9VQXIsqsRFV559gVIkYgUalfch+CanRWLRe8Y9o/lGe0RR/yPCPRhVjyHrT2f28rOoBwSDG74rB86YSYeZDhhm2BImdUTWsKSn92IyNtia9RiTob/TiHO4XnvrgvIBMonNfAT7M0BA9o2mRqPDrR2V8DB9nPw+L0rR90YieMkwkEgpqAatAPCjjITzMYRyM9ggBhOrc0ZIkrhkUOfaIjE/iU4yOApNUBjHCsjmlst2ZZzx8DJ+W8BkZnxUB67t+CyvBFuvSzsbE3idkPIlxjn+dJ+ZXOCdXCxmkPifjKXye941qkViupuMwr/ORv4gvSfiyjKdF8GbN7cMWswJTC2vhk5op0PArMp7FBRbE/uUDuKoHRZYV4asynhO8ikNBDuB9yabMB8LzMl7A19l3qt9vMVwzxzZDcd2qRdwg6NF4WBNGGsBLMl7GRTYGx1Cb6h8hKNU5iURTcADfkDEl1HCr7KAxHze4CRmX8aqFIALylMyyu00tEPSL9k8cZkbGFbwm8FFnIFmbUfAsRc2gD/lICDe8LuPb+A4f1bQAmsUtBOGik/llGb8ilPYMB09rxyJCg+/K+J4IkEIOyDibLRoVp/u+jB+IjV5dNU3jjHCPgOkfyvgNgdHuPd3dHQNehtffkvEjQe4JRnsZOIvwO/hdCb8n4/fxB3P6O6utyzOGGEQyVYF53Z4PLvyRsPAfE9py9zWDC7VTVW2BoDi+H38q48/w56xsPBKwyv6u6v9j25jOsaZP1Je/kPGX+CsOR+t6oB3TQ1zwNK5NxIXtJ/hrCT+V8TdiR27wtNOcTWuc0bWAMPbfyfh7y9j9e3pbDwpf/aOMfxLGloPRdj0aSXZWJ/AvMv5VbPUcbes+crRX6PXvMv5DSBUBogZN0X/9l7ihnBJa/beM/xEVscACWw5rL97EWxL+V8ZVUb9L5yMc89HujKshTjO3HYDX+FrEh5xzFRKeExHwiI9jJ18mF7n5ghVWRzVOHo7g/mBsRKRRTNVjXGpvzdrGz8XW66b4FkGSTAVUyJkTicfmsXJiKmuUzYW0ISqSSaYlbNawenbf7CWP2oWcEplKie+JrmjwLs2q9e0SLSUsn/Wm3wiHDZFnQ/GoGiogtktZo9LF1YmVVbiy+bngDWuBxgIqJ6yYXQobpjZ3vYJzpF4RcitlWkmr2O520WSBc/AkLVjZd7RGJoXWspanjCAHyO50c7SOqGYPe0/T/Vq6Uaw6YLXw11vYB4nWCQdWEXZUt7e/S0d5yYf7fXyb38DYSNWEzRmLZ07QY4ymWpnqqF4U5ZhptWeVc4xhzwp+/GDdC6lRyGual+CZEHUB2bSJNku0RaatAqXLs4jkRGL87lRj/hEfvEgw1NItMt1qdYpcY1st/0YFAn+X0ZVaZNrpgOaxqBYQ23fJ9B77jhkPh1VzrIj20F6JWmXaJxqVrNer7uT93G3d1H2MEokCOkBo32cGh2IK59pYtFHhzJzfEQlUUGKGwp0Rt0cxJRirVwzTiUWrj7Ijr7GI2umQRIdFeWNsWJnLYuIonTJ1OSi1Rx/rV4Ois+Yelbpleq9VModEKLLRjhzr3bent20fF4okLPQJmVyNeoLDuhqLmzzeMu+7zc6s6OzcNVt2tRC2zb0f7VxMBAu6p3L2w9Z3m8V197m/PGS4SS/iawQneKt1CyrpCOpaV1z0Sr2CmP2d+5tIziti2p3YEnJ+QV4ZzFmXy25cq9i6i1ZgCRvaP8pynMO5TSOuB7L2yvMuK9woct61nRU9oIByidTk50RL4dSK1fU4AZrlMsCcWnNjSPZwdBqvXRYXz1BQD0a5u/SF1PDJgFqV6reqtlo90QJcBA/ZIWWwqdpC2LsAuC2YJ4LnrDqOIao2c/JkCoBFKFjsMLPcVbWJ0FI9uEhO1913+tLOGwhUbWSX9vAev7Y/KEKigGOmUbAmFHVxw91pXRzEZ969hhFjeFYjnVpsxAhESzwU81KcTkt0RqazxI32TbM6BfXTxqjW1GFJYgp1KPlxqCic/vbDdJM4RLaAg3wlDWnRqg7DGI1Hcl/r5xD2jkW0d7doi8xNW3P9aqsaCvXwzbGlFJ4Sic5xT0n3yKTDU0r3Zvk801fipvtF0fqgTB8S6L1kxAgFUm1SKX2EUJU9elOh1leKO5jVx0WFeECmB507R79hjrKNSmmYFztK6RHRb7zrkOFDfUoc6lGZQhRmjs3s/M946bP0uERPiH7mSdb2OrvYQuweNfVt8Mn/f4c722/P3anOd14BTXAfyt1NAT1FONsrvp2wqZUzRjwUUOxriEKKpjP35BeTObU/vc1VmKtxJqoQie8w/OJ8bgkrYXVMGTbqlTPi+6eiKiPBYfG1RbeKzg6F2LJfELb+okynaJTfvizenpZphIKl9JXFRcUg010QdJMyDVkx8JwIkK/J9LwIkAJunqw+hrGgXdc1szWkRqOiG5YcP0n0Uo6PvWnXNS6d4iHRK4T1i3KsRFOE1bm3Mq7bm7GJO688AAVYQUdxCkQ9/JaH8/CJvwvx2Cf+0mM91+Im67keN1vPGtRaz2KUMF2voKNj/F6GZan3PpTybctN/TzzPp7RkQ8PP5trL4Nqr0AauIzCS/DysJSHvktYWlt3CeW19ZdQWdtwCWtqK1yXsK62wn0JGy4yJdEA/96MQv5V+L5dydJXsaZrsYb1q8I61qsKTazlNt5FOE6DrIeQ/SDTSPw8eQV1A3X102gg1E6xhClsuIwtO1wsKoHmBHbscF/BroEKV+0MdoP7x307PLzJewUHBvhZPoX2+oYKT4Wrwj2NIy5UuHkrM7qMY9N4Xx76Z/VcxhdPsDbLsZE124StrJWKZsc6t7N+fDV2bLOF7U78LBW8XsH7L0ByTcKV/4K1V3DzWOvb6Tj/upFXvJvvXeIvNw6DZt4gnLn6CvxC0co6R9spaIJnAqOXYbycUs5mJ6jvoPfbRsqrY5MW8IYnmWDdNEzbREw5geUWywROT2DJFZwb8J2/jPter/V9iC3WVdswKyuBjyTwQLOwiXcan2BsdAtLPUoYxwoxepzwbRzY4anwTGEigS9MXnvD1eye3c4LzvbVYuRsl8rcFVIZu+iZ883uyWs/rk1gssw9gRsE4Qy+BkzjxTxkYlOezqZCSuCVyWs/Ze9eAhKYnuCgm8E3rfE4CldOwJ3/QiY2K+aymcK3EvglVj5loi2s06+Oo35ROvya0MFy9a9fQI1jvgR+cxwr04z5Kn67tsw1gz8U6v2JazYY9nJqid9CtKIa+zjI2ni0HwYOwMRBPI12XMAhNsphvIEOdnUn1aOLhnCE7kE3PY5+K5C2o6T6HayX4CcJj70F5W0ssUdVy67Ca41WVVJyqFxFpT3XRCeY3MXh8wEOu4fwsBOG9/KbCMNjqUP8eJwDZwpvjONG+8B/+yynfAL/MO5Ymqf++VmsTRH824S1k1/+k+l+lsDPJ65LBq8l5Dg28PXuuAVh7vW0Id/KiedEbAtl+B4qWYDzGnv4bcfbNqedKSd11jsu6qpPeqirYQrvTBOxB10VLme5Xoys9Td3iGhd2mBFQHOFe4ZYF45s8uSjf/LajyavvZQ8C3lvE1unqZgvoc/AdfEK+QZmZyo54JbSjZPwLKVlS2m5vbKC8CqtniEG3Mu0/vXUmW3YUxlkT7K//YgggLuh4QEM4VEM4wmM4HkELXscQmHpbnobXuHMt7FKwgEevInNbyHvKpbTNZSL/7uhiM/oKsAD/B/xXF5yzp2ck/Am2/Ik+R33rnPcW1RbN0M3WyZ9YR6k6LzhCl5zcLfBISizDE41BCZs4GyljXmYT2o60Bhgku+loHGbA42+2hnaNseL88HxdBIc+exMrKVYfJ9ZuPh5LuX2jjrHr0fqkm7vdMLzAirrhW+pmeHFHm0fdyTuqk/QDk7nVQI2uHTYy7dN0+48TF57kTVsc5CkRCwvpf3WkkCGWWVXW5Xobq5c57AH93AYn8cJzpxR3IczuN86RDk8dtJdxVZ23m56C5Xsu/JSr2g6nGNtBFnnXlLLKi5olKLdxNTc6lzvSz7FNB3M4BAm4E7JIWhxCJZzHWjmI/18HMV1CeoYzyJZT0pexpLzRHvrMHqa2YjSuK/BwoVizoNiGzxtRlb1EPnfkMz/8oYy1zif057mPXQJP2vg5uCNiymhPsvFR7l16cEu9DIeHrMU2AqPj5HhGncIbhHeHNMSfsKW499rQsH0yTz+5XEe66sncYRLt23nG9LrYmWCjszW+mLubYDNnKJbGJq3soKGpViE7rRxkkHXFBaFTFFuhe+iu/mfGJ2n++jD1uij9DF6yBk97Iw+QZ/kf/bcYzz3aZY3bv1+zpn9fIrmS/SMM3o2NfdVHgm/rGD9uvmcX/cU0ouM9i/z8yJ9g81Y8QtQSwMEFAAACAgAAABBADYdYh1pEgAA9igAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzxVkHeFTXlf7PaGaeNLoSQhjwUAcQoDIgbAzYkkMTYDCSwAiQkRuP0ZM0aDQjz4wodtwb7rFTbHBvyAUXbCQhXEicxN44zm42W7ybLd54S7Zke7bYi62cc98baTSqy/ftt5+R7r3n3Xvuqf85V/7oq1PvAVhBH/vgQpYBt4IHXkLBXnOfWR4xo83lW/bstUJJgvficDScXEnIKi7ZaSCbMFFv6kiGI+UbzURLjdnug4GsHORCGchTyMcEwuxGa195qL3Zipa3x2P7wolwLFoe74iW1zFbnhOyzfb2yMFwtJkwoXqAJ/OrNDBxyD11VtKHAvuecxQmYwqzaGLhEi1W42AWvJVZnDuIxfa4ZWkWU20W0xVmCAt3rN2KCmGWwmwhGG3hRIKlysUczDUwT6EI8wl5g9gTXLEm5l9cknGtcFqoUCycvE2xeLOVFFKpQpmQchqtiCXqJ4S6SGExylmNhJVM8pUJQlH1cHZLJM2kJfz1Ln3JeQrni529kXAiaTUK6QKFZVjOKrWGo2yRWcOyEhds5u+ayYUKF6FCmFiNzVacEBjxTLXeoU9drPA1cER441Z7LJ4c7dQ2vUOfWq2wBmtZurZYozWadDX8nd23jjBjRAWsdvbkBlxiYKPCJlzK/EYXgf2aSAXeOSmv6UCvS8bZqJU+VKFa0qCGsKt4PF4YymMs45XsFENsUdiKy8RNrMWobuLvlbmow3YDOxR2on5QGHKisFbhxPq29uRBnZ8NOdiFBgNXKFwpsTF3bC0kAfZHE3LL1QrXYDchNxSLJs1wNLHZYraTi6szQaGypMHHeuxRCAloqFBLLJawqnUcStZYCk3ywROKWGbchxaEDexVaEVkFD9VOyGYZUYimZklmCAiRhVikozeVuugTuZrETeQUEiiY1C224Kydvlx69qOcNyqjUVrO4TxguH0GUoqZHzcr3AAbAJ30kqwo8qLMyRKl7CpI6qjq3xr3GoMh9jElWKK6xW+jhs4w+NWW2yftYkxY07x6MfEuAW4SULxZoI/fXdVLBKxg5hDSZDspkIQbhMxbyesGT5q0zB3PBJvFzvfpXAId7Od95mRDovNeO4gd6TJkYt7cZ+B+xUewIOcWsNtYj6JZNwy2wjTB/GxqZI9PLDJXXhIdHmYEaV4TFG/hW8b+I7CI2LfqSMwlSoTPVhjJkMtOTiMIwYeU3hcYGhEbKnR8OSpX7O9amM2niRQqdjlaYVnJDuyU9kh/J5TeF6YGZtq67aur2LbHUWngRcVXpIwHRm/NEBnWwc4ZzgLDbxCWDigAl8R6ojHrWiyfP0BK9Qhuq8/EGI44ImBVzmKubKUm+1mqMUqbzWbWk0+09bG3DfLIm3v64RJmnE4Vr5pS9qH4+zUAfGc09uspo6EGRF931I4gS4WMpy04mYyxpk5ZZBTNjl0dkUPThroVTglCFU4dAsbqMVM1FoHkrL3HYV38R6nVZQJmWjspJ+B7w7qRmyAFch/X+H7+AGfbjLDnM6lxcPA8AClX2FOGNHqA4UP8Vtch+18XCOIMGKKNRQiCx9JRP6YUDd2dg2VZBz59hOF35a4yjIbGyV8fqrwu/gZ9xfhxgywGswznSQp+/sKf4A/ZD7tHWzUC4dBuXHhnoE/YogaWVPHOALqP1f4E3F4TjixriNu7olYIsefSb8UkWr6qcJfSC57omablfDhE3wmoPaXhH1nW18H42/GsmEMXOXi+wn+WuFvpDRy8bXaC+HG3yr8Hf6eIcoMhXQ9XnuWMLo2XMVtXUebFdf++JXCP+KfOPK5CVzPecrVeFjgTztmS/gvCv+qu0fdKloSI/+u8GuJWi/HCIeshMl/KvyXQIwRj4nVGn2MRp8rfCEO8YUT2yyzcUs0clBA6ozClwJSnjVbt1bvkhahTzGqkd3AmWFOT+Kas4GyFLnJww7lZN3A2SVt9eThIrCBJSBDUbYEajZjUKiVNeCYIJ+iXGLuWc3SI180bPgOZ929sY541IyUr+EnQdji5pTyaYJBBXwH8VNg3jjOMPIM19WdpkmKzpEM83InYEYSoukURVOJ3we+PVZzOLot1iFwXJjuH+nlBTKO0jRF08WqRtzaF2u1Etk0k7AxnAyEE4FoLBmw3dQY2N/CFgskW5jMsRIImVH5GmLeyQC3NAFG83jYSvAOMxnYH+uINAaaY4tFmtmKAjSHHWTuN8NstoWjY1rKkDsL4aF5iopovpyVxxQLNp7oHb0FK1rfGE5WijcXKiqmErZcR3sjBxlh5QhQOS6OIrAXtxXCoHli2EWKFosTGIul4LH1Cvl5uYTxls4jrB5ZEedRMQa4cotKSxVdIFd45Yo4J0kVLVe0gi5kUtSMx2P7dT826juJX71Ukaqi+rI18bh5UNpdH12ELE52+hqHPTpyaRV+YtBq7joHNut9bMu18ii8uRA5tE5ctl7cPD5PFMJH84TFRkWbxB3cgrS1S9AZtHmEhtqB0nYrlEOXUo2iWp3v5p4Eh6Ek11ZFlwnJw90/vx6ZUseFhybKbIeinfZL2IyazYIt19LlnES0KyM2Ry4sDT6+9gpFV9JVjLXNMekh542K+iyqPpZP1yjaTaZOOH4/JDjs3MUNEjy5FFLUKJgztc1stRg32dH14WSLIGjSjCZ1bjcpapZscnP6WT7sojC/hmjvuNOqgW/eUbu5dkt9LT+3Uqx3SiPMsVoXbo6ayY44z9cNrj8XD+VVNpbCKysJy8ZkM5Qi5+YNRqthzsmuN/8XpXagsI6aEGO9csfK29Ef/iU72XVVugefUB2OWrUdbXus+HZpLwi/PAttzs4v/98m8IYTOxJS1PLqkmaolfVwTOBuZ03slGgw6LoUMA3udrmy9c858/JaYpHGdam/PPFHG/s2635nQfE4AklEmhAx2/Y0mkU2lhYxhlYMl1HjKe/DsFvBqOlQdCkrWp5JWJZJuIA1cwhilKKlGevzM9ZcVYqHD6Ah8jVkHF3CRqvjTSFrQ1i8oJxiulj055fK2lgsyQ9Ps73GSrbEGhMTvPSAjx6kbxj0kKKH6Zvc/g2YKhyVTqK8Wl/AJ8wmM8TPJC7fuW3pq4/T7escsi/YaEYbI1aiqDoWa+1oH7FVHnpw+8F26+w+2leOfrZk6Ncq7n3q+A1ZWYDdE3JwVQF5uLF7VKrzYUV388pLj8nqcUV30aECOsSfnxLC04rupL0F9Oy4q85OPvq8HH1B0R00p0D+3cy0l4T2sqLb9eqYrF5VdJuW5HVZvaHoVv7moTelgryl6ITug8OJem7I2JwsY7fs61F0i+bRK6tTim7ilZfe8dG79J5Bp7k8ET9ci4ZYwfaKXbE2pNz76P+9e53tV4z+9st0VTa9z3VJ2lf7j8vBAMsTYHw8mKgI0OLAbg2VFQG7ndjttMCJQDi5mFNjUzRqxasiZiJhJQz64Qjde0aXw4gmg0H8zJk/LqsY9BE3P6NvZRy1N2MJcuECkI9p1EoT+fkT4ZULT6BA/pjN8wL5qyyPhfI3eT2ejwm8r032UZTXy7Bc0y9ChR7XYK0e89P2xXg9GVP61+28npGxnj1o7ZL/WZC2LpD/U5C2nsijh67leZxnH3ILbcjfJkt7QKVvw9jVg5wu+HhawNPCLkzi6VSe+rswbYA6s/QkAl1YMPCxpLSsC8HSYBeWlC7qwtJSv7sLK0r9ni5Ulvq9XVjFe6t2lfk93Vjvd/dgcxdqj/PVRAn+vZKVBovqRoBnczEN8/m/BWzohViBEjZNEJdgEarZnJexQev5y1U4DyE26z4sddRLMrsO/kZauWo2BvFYXHoCS3qxjfj16ud58AQu56GSBenFVS6mGu5OuLOOaR4ijVefW0779DxrbhY34aD9dMA2m/sEspEHZKnSbpjMqqQXXFt5MjM1EeY1zl1BfctKXq3oRnOF2+/uRZvetWTXSbTXn2IN0IvrXKjXFna+9+BGtrAYmHdO68EtFR6/p/QUbk1t9nt6cYcoVTSTf6YfwQw5eSfx53sIp/AN2fjNAf2We4WRc2Y2z1e9iUdfwESeTSp8ohdPpW01JnuP4FzmWzjZOII8e/OzR+FxH+P50l68wPU6uxPhihwR401e+fy+XnQL75kye5vwXZyuyBVj+HP9Od34Xmffp8wxXyiFT2iKCCTnfyi6n+B4Cp7Cj1L6iQiOZ1IifsxkJ0r54uzMi5dlXLzEn6ttz6r4c/xCWSqU33HxDb+XhfrOvg/fxidi32DQds8fH0a2n+/0nsSf+nOmM7G2G3/eg1/ILSfwV2z/X4p8/+AS/y0Q2j/3iz/NlidX7tDylMrMkUf5s/1KG/kIJkioyEr06ez7mbA627Mp84918rA+WZJ+0hZ+8OFg+mEx+6CL047/VBS2Y//fmOA+xrn7a/SRCy874zFnfM0Z33Cy6wHM49+VvP9izqKvMTytxCys4gxfzaC4hoFzLfagCjGsww1Yj4ewAa9z9v8cm5hTNfr4iexCDblRS+dhC63GVqrGZXQVp3gLtjMK7KAbsJPeRz39GJfTr/jVdgZXuHJxpesSDofbcLXrXVzjOoPdWT6YOss/Q6APL8JrcCE2cJp/6gzM4RRfzUfnkx78RDUGHfwKPvBgoOcLzMufv5r6+HzO4INE+vSXmKnXPRd+AVcfpsI3zDaews01kv8Z2MUf+xi3RtroSd/IhC9xoYFP+IZFfMMZOebMsvtnuTwr5xldz3K6GRsPMv+QYJxgGT2FLCkBNMMOYIYvB+WrHYQ4qj3PKf8fBJ0YAQG2Vd347yOYau/5n6MaRRjsvkohyEobdNsEjSTCNOrpCHtVZk6EeXSEeewI6/tUY4Wnm1yH4bUjbCl/JK8LFd6Zgm/eDzDVLzC2QrblnKC8bio8oi/3+T1+r53W9srJfFUm04/tDLX1mTFoQ37QEcDOkGmp7Z19W0Sesm6afLy/MlRweQaakINmLqUtXLHC2IK96EArHkYET6EN7yCKjzh6f4F2KsC1NAlxmo6EjrPzkHcGC9mZa/nnDGbxb46tL1HADu45g/PZq2dQwr/zpsz9HLlfSJdBX085C7ews7J4vER7hPxiT/dxOwvZytVljo2nl6VMLL6qDE6iGd00q7Pvs4GkFcwa0GsKPNIGcD4eQCkO4kJcx1l3vZZZIYuFztEBH2BxilgcXQdpHQsj594Sj2j8PkVzwSIsSKs07uMSUHYNu7G6jLeU9pc7PiaEstSZpfocBV0caeU1/ZBauyil16L+0HHrYHEHdV35LO2KGoHySruyUnn/VcFuOl+iLWjj1XFOhfXYhh0MV/Z4zBlfc8Y3Brn8Rnb3TQxTN7N5buGW5DbedQ/vu5933ouduI+pD/DqQTzLhbeTQetNPKzNNxvuWX3c67kMScU5IAaPLzlTNYR8jkBaXoJxy7EtTHa9tJgFUoPENN20jBOrWgQHt5/5LLg9HnPG15wxJXih3vkI0zjI8Sj3VY9pgQy4avl2pAOC/GHTcepsGxDw6tt00a4eqqxxxlpnrHCX2SntkUzRbtktM8cvXp1c3l662IUPdJtR6ffqlDYWsfxB+bRS0gsLdYX2Omno79/J/Ybf3b+t73Gd7u5uWiOTRaeoKhUtK4IcOxtkdclAJC9mfYEnuUN7ipvfp+HHM+yuZ9mez+EOPI9DeIGd08k7XmTLvaYtEoS3jz3jtT1k0CrnH/dgOIOlnI6reeljvBcctXvNGwtc8l5zEvOkk5g7JPh8ZVp7tkYX5QlhiUOgS09Qdaqp6aItweAJ2nJYu3hpme5L+AN10TahH4EvKF02bc9M05c4Fl/mZvgVTtFj2I5XtRLL4AkblC/VKEsrcppXHHWUT/XD03laUOCTN6ijxSwn5rxlLETeQHdu98OdrPGt/XtPc+iIxk0sa96A0iep/giyg3JeGpUyB1k1ZdsA5YhTVGwIKwruYoUHGeokNaQMdTNbasAEdlTfzn69g9H3Llg4pNUvh9c/8dw+TB+ifYbmWUKjLFaGn+yOMlWO4gFbBvtVcI6tlR2ewz8RbtFXe+CatZqY4e391rnCiYd5wTQ1z0nX32bYTVcfz+B5o+Y5Da6rR/AmX3QHzXEuWuhcNEHXquAp2iP5YGX6roEP3Ul7nUNznUM+KdpljIwtxzL2X8ZxcRcdcvbPZJpQuVzTlsytG5j13f2WvNSx5ILMsLfDfAx7rks9uQLy5Mqie/T3e+k+HvdB0f1M+xZ9m77jzB7pnx2hJ5zZkw7tGXqOjupZJ73IP/bXV5yvnfRaP+14P63LoXXSSf55m3X6Hn1fB52LfoAW+sCbQx/Sj7it9P8GUEsDBBQAAAgIAAAAQQDsm9HqpgQAAP4KAAAnAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vU2VsZWN0aW9uLmNsYXNzrVbbUhtHED2j2+qyGBmjxHKIs4AMkriIJL7FIo6B2LFjYTsRkWPiXAbtIC1a7YrdlSh+IC/5AvyaB/stocqXwqlK5ckPqfxI/sGVSq9kQDIyYJerVJqdnu7T3We6Z+bv/57+CeAc7DA88ErwyfAjwBBd4Q2e0blRytxcWhFFhyEwrRmac5HBm0wVJAQZjjaV6o6mZxYsIfLCCUOCN4QIZAk9Mo6gl2FQFY1MsVYSRqZmmQ3N1kwjY9WNTF7oBEwzwlbp2xEMvbldTMLLSji6x888r4URbfnplxHDOwy+ihC1TnNSy/ZRcsdlxHGCfPBiUdQokQfJ3IEhZbuq2A53hBuXoxklO5vbJSnvWCTKvuR+sW2+XDeayJlbllC1IgFlU92WZ7U507DrVWFlIxjA+xJOyvgACkNPBziDtGxal3mxzDCUPAApVQhjCMMSEjJOYYQsDk6PSDXXDBpGk69KtF2SWnTDTcpIIU01UhLE9Ei7ZauOtpNuF0kYZxjuFtGKWbcMrmdmajVdE2oIY5iUkcEUg5+CEyoDW3SlH8n4GKcZPBqJ+vZGF8ZZnJNwXsYnuNBR3i0FKg+xWuc6pRvrFvSiy9+0jE9d8vxusdlBfMYwdZ0vV7hCIIJX7XGFK0XTMMjEtBT6cWW1Lqx1pcrXlbotFM1xSZqRMYs5IqlWJ5LOd/F3KNoiuIwrEr6QcdXNqaejcwidq2oQXzKcdspCsUTRtFRFNYWtGKaj2GVzTXHK3FHcVYeiV8rcVnTNdoTajDOHeQk3ZNx0wQf2K2SqFEfYThBfMUxyQxHcot2yOqnYJaLMG8Jlw3XDEMprJYM7dYtghju7f3rvPl7MMpzp7LIuWt3tGt37/nWb+jV7vEDszJlq82zTDHGjXl0S1gJf0kny71uJqBsBh2gm4uSNiNw/4a575pIg67y6pPKEIdYS1L6/vJ3NOID9Qx1cFFxP3uHFCgG+2JhwnrgqiiuaOzmycytMusZ0esyapmM7Fq/NC6dsqnZvAD+FwbEkoShDBRkN7frRjIZZEZlcM3+y4MvcbYp1hki1ffZP+0Hwwqjl4Co3VF3YiZxpVuq1/bPqMFxYr4k3W2y53N82tXd1jut6XiPmoyi9dHO8+mgr9ErQwnSbr8i4g8Uo9ENfOm5hXaNTxprTuW0LW4LJcOpQNEpYZTi5vypdCy1lTFF4HnpNeOjlQc8aMHzdnOVpTi+QnflCU8uPb2gs0NdtehFJNGbST8DSf0C68wShRwjTZ5Q++x7hWNyXHhufiPnjgad4F9jCex5skgkjYxC0n/4V+JpuoziBQUzSjddy923U41JGuuSM0RMOYZL/PjYeDzzG4D34NifigS2MevAXxi4E48FnSMSDDzGxgQF3/PAZos0xLj3GmQ1Ivvvwec+GWgDZDfSnH1KEgb6LW7jkxe37KMRCG+gjadgF/tzjymZjvns7mte2Ncfjflfluge7MLe2F3vbETabubjZjiBE/0NE9jCOI4EZeq7cJWkNo/gZSfxKz4vfkMZ3pNWPUOQ5JiWMeS+x5xhgx2IDEWLgbhPte/xAo0zM/EiyZZRRQZUkYZIYhGch/j9QSwMEFAAACAgAAABBAJnL953LAAAAHwEAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkQWN0aW9uLmNsYXNzfY67bsJAEEXv8PCCeYueCiTSZEtqhIKSJikihdosI2Rkra3dxeLbKPgAPgplDFLSMcXceZzR3OvtfAGwwEihRpjtuNSm2LPVhcvL1Ke51e5o9calgd10aYJMFBqE4SEpE50ldq+/tgc2gVAXUvL85YcQv50MFxXtFdqE8T/+txHqOz86w+s0Y0Ln8eS1IgmtT/bhPfdBoU+YPDdG6H5Yy26VJd6zJ0QPpxFBDKEKEs9NRNIr6RqiLdnEUtfQQfeuPQxEY1RXPQyj9i9QSwMEFAAACAgAAABBADTWxKYxAQAA/QEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkUmVxdWVzdC5jbGFzc31RTUsDMRB9U2u3X2q1nsWDSFUwx4JbehGL4qpgC57jNq5pt9k1yRZ/mwd/gD9KzLZiYRVzefNmJm8yLx+fb+8Autj1UCIcjsWchWkkFEt1MpdGJorpTLEHLa3QB/fiJRPGeigTWhM+5yzmKmJ3jxMRWkLZCDUm7HeCRS2zMmY3PPWPCpxQv3gNRWqdvPFQI7RXYj8VQm0oI8VtpgXBFkR7werK0GqpIn808vvFWX+0nQSJjhhPefgs2JQ/TTkLk9nMbXqdk0GWD+wd950YodMbnQXFTf3+75TbaZhkOhQDGbvnNpaOneZ9hOqtc+0yyZ3bJuz97zKheaWU0OcxN0YYgvdte4VAWEN+yH3AOioowXOs7PJV1F1UQsOxZdTExgI3sbXAFnYc1pGrtNCu1L4AUEsDBBQAAAgIAAAAQQBT0hshGQ0AAKYhAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vV3JpdGVyLmNsYXNztVkLfFPlFf+fNO1t0wsNpRQDFosUaNJCQUS0KRWorRTaAm1ppfi6JLc0NM0NyU0B2cNN52NzDzfdxDndu27ihhsUAtOh29zm3KbOzb3d0z3cnHtPx2Dnu/fSJultG/r7+QNyv3z3nPOd5/+cLzx1+vhjAFbRNhccyJHglJGLPMK8oDpYE4juVCM10Zg2GIqHtEhNLBGp6Y6FdDVGyKsLRUJ6PeHSypbxaNvVqBbT/S27lEGlJqxEdta0JyIRZUdY9fd4u1zIR4EElzixkOAepdq0Y5ca0Ak5ld6uAtZrmozpKOIzY4ZAQvlkRwquGTKKMZOQ26tGAiqhxE4PQThLRilmEwpiqhKMr1MC/QTqKWa/eGTMwVyCM65GgoSrxze1oY/FqqmmduixUGSn3zsui+nJinZ1d0KN6/5ClGGehAtklGM+YZohKaGHwjWtSpTg0HoJKytbMr3kH7vjbUnj9ReDsEBGBRYSXEo0Gt63Nt4cYTdWVKaS9iYiAV0o16nx2ybrm18kxmIZlfByAAKGmYRdlRlnTC4nWz+kqtShCr9UoVrCEhlLUZPmF35LkELxxoGovs/Ilh4JywkzR0nWxmLKvpZQXHdhGQqK2ZSLZazEJWyKEgioURawZfygmpql2iZE+W2dti7UoEXiiQGmF5G8VMZlqGX1erVYoxLoI1xYOQmbt0tCHWF26mmRfjW4Xon3saku+IUFObhchHINYautwAynp0cpy3Cvk9GAK9hHwdBgKMjh3pB6VIMWDqtjxI8jzpvpvEI04UoJ62U0YwNhevprQr5wuaJrDDGlaenZbO2zhBa0SmiTsUkkRPFYEnZ7nxJvU/fqgnaLjHZ0cBFHeINh4KzU1JKRsHUcz7PbXOgUQHVVGkaZ5S1C3SNjO67m/Nsp8nGRTYnaHnjtBCBrokkBrsH1MhTsYOWjigC+4rGShApBGSoYH3KiCd1A5OxRIl1UH0ISdsnoF4hcPBYv+QjWrxADiEjQBDoyNC3KrrIZtjNRIxOpJHDsFmixnTVKlItGrelXevuVmoA2MMAiN4ovTQk9EVNFluoyEhhkfFf2KCGW3lM5Fn0nxesszvJ7ewQG7ZWxDzewA5Qgt4JZdmFm+HkTYfGoTQEtEkjEYmpEr2ncqwYSoiQa9wrc4YWEt7DvJlQghfbGs7gW0mqaN6W8eDvhvFErLe52tTcRV8Iu3Ix3SLhFxq24bYJ8a7f6qrNXCYUJPjtPju6MHO4XTXw33ikKoMOF/bhDxrvxHi5iLoUGJRHnfJmdVm6dfTFtj9F4JbyPM3U869VYTIvFWa+4logF1DZNb9ISkeDIycKw98v4AO7iWjebUjCjPWaZAd4eIeuDMj6Ee1hWTBUkekaAz/byLlGS98r4MO5jZwW1iJpekhZdMZy4X8YD+CjbP6D0q4zxAUXvDul9Au11JaLHM5BiZFoYsyXU+7hI9U9wak0cmBE1C/EpAbKfZrSzw+1CPIjPSPisaCQPcVlOhuLjpHuzwPJq8bFXfHxexiE8Ioal0A2q0Y4Ngi+K7DgsRDTbQk4ZhmUcxTFuN4NKmIGC8zkN+FP6jbDruIwT+BJTx3We1wYIc9OozV3hCn5wJHLxmIwv46TACTH6EC6wn3pGWlYhnsBXJHxVxtfwZFpXSJMtentY0Y3h7FLbVmzbBNP1E2d9Q8Y3hUH5QW6AIWZx4Vt4WsK3ZXwH32X7xjBbHuEKYTfomtk459m5YYTSOOlZGc/he6JizG3CssqJeGz71vcJM0Z5Rlrk82I4ycMPxXj1I0JrNgOirYPsJ6on8BMZPxXxyBlQosWQ8HMR1hfFXGXLnTqECPZfyvgVfs2265oxFI6ixfh83u12Dvgtl+72rBqHAMffyfg9/iCyLxze1Csckx2vN8sTbsbLMv6EP/P1ZUDZ12DN57boxe3pL4SFk3TrtRZEvIKQ0P9vMv6OfxCK+PRoWNXVoHk04TLbSScbrTkK7Y1btjZ2dPJFq5ln+rOo2CUAIAeQniGsmtK90tvFANSgiaG1iIc4tS0xsEONdZqzS6G44LErzCueSJxJJn9WrUNnYk5gS4RrpAXFJaKzPTm9LXIoOkI7I4rppmvPvSnVTXZXMmPkr+eYEl6o66wdG4n6jAKsO3ctOjv5hPrJh3yTMMv7nUmcccmzUa7eL5H4HWL0BZ/IY0EiyimY4urrp+BeX31Wg5+gEw6+x/72Y6v05M6y48q8JdXZf09nqvdbLUhX2Q/zJ5qtjZsXITzVTKmyd4CVIGO0N/a5DndpIdZs9ZRbgSAm/PeN0XoiLQRNthlSn6myXaVlIyuFrUsLBa0ITwsrAzuCSoXwZcVKQvc5eXO8cTFzsBKwmXbSxQQvD2zZ9SrGWovXHMUrVhCazv3XCZuW1TxG9EWExsrM1J7C2N81RvJy4+KTHfLaKLaM0D6F3wcnuRFzx+kwrkBNIaODmWosFUT8rY0BtVUVHY4nQfc6TdN5hlOirarepwXjRXlU7qL5dKFEC2SqoIXc80bPD0UGtX61psUwgjmUXkUMfTwYFQ6kfns6FWAtJvOA9UokGFbjFS2a1p+wC994jJ37ourUXppHTszrHfu2gYevDnac340oe6XSBQd5ZfLQHDce4o1qsbFEptl0nlv8XZZx1Rr/R5SuIokuEtwrZJpFpW5aOcVraBersUoIulSmmVTiptpxprhmJqxz0Wqql+hyvmTSGkLFGItNavPe2XQ2lPe88aG0yG0G54nCkk/reJ7U+9TyuBobVGPlfUq83PyBVg2WK+VmiVWXs5blQU2Nl0c0vTzep+0pD+m15eTG1UUFSLqpibB8nJ8qx7+DsT/XC8c3y1REbjdtJFSNe88eC5xuHGYJbULCJplmULGbiglycySixhrCSjwubrTSyG9geSaCSLSVR/GsoiFRd9ocZEfKck1iLIcD+QCcmIN/4l8g/Ju/OfAfFIv/ROF1sfhvEeNZitn8FHu5eI0pX+dVBXPyBI58X1V1zlHQI7zmHsyf4jc34EK+ei3gVS5f9kyOOv7m5GeJ7ygkX9URyL7qI3D7yo6gZJS7lDmAhUy5CAVYzLpUshZefnsK/7MkeZmG+DnjBBzbfIdZ0GG4nazEoRExeQbBEv6sxF2sqGDbwkKFAgurq47jPKCNVT+G84+zrlgyjEVJ+Aj3QnIOwZlz0PDGqD117K01OG1+P4UFEga4oM4YHuT5ngSNg3KMA73mgfQy6ynzc8EJLNt2FBfVOqt8HudxrACSWOXACfh5e3VtrscpVKoHjmFtEo2E2jxPXhKcYQfwklhtJpxEU610Ap3M0VWb75FMugJPgUXnEyuDrrvW5cn3uKo8riS2OXjjmsO4LolADrqHzjwnfJXETsIST34SYYeQYQlzCQ5DWJ1YWcIKfZ7CKk/hWVmegpH17mHED2CaJ1fs7HEI8SeH2EwbgWVpAjlknkJPwTBuGjrz4tCZUk/uIXbj3XiZb5P7reebredbrefbrHDUckoAGzg5NnJabkI5NqOZY9vOf+5AB1NvxQPoYp5tzNWNV3EVlaGHyrHdCF8XXKexQkKThCoJLaex2FiX8fp1LPsf5prry1+DY51EnHMu/uSNM5zOkgSH8fpBDv+ICHCwHWNSwcl7CQxaufckP0ViBznRbu8ewoJaJ3uh5ACme5zDeNfjeO+9KBJ+qRLfb8o5aKyrh3HnJRbhzFlOpja2h3H3EOaa2yUm4WEcOI6PAMP4mPOgkfu5nLD7LZ8tRSF/Xs97O3lX4RQO4HwEucRUTtc+TsgQe3QXe7EfOxA2/FSC3PUS9p/CTP58HYWnMJ9mj1iZa1kpcRwacAWfI6x8lq3M4+c+K+Fbc+p9SXySM8HpcVqZcK1YWZmQW1blyU1iyIFgfXUSB43yK7sP86otAUk8zGk1Q3omhY4JPyd+VU3iCyIJm8Sbh43ku7/60EjV+thIYDebG+NVnM3U2cwE1/Ag2rCHk2Ef79zAq/2GuaVwnkYxx5RNajmFJRK657yGuZaZ+SigAnJZZtbzU7h4ERt3hLiWk4TjeFRU9eMO/vg6cSE/lcQzhn6ZoHSjJbOQZco0zZK5il0n8HT2CTzPlv+g1Scg4QULKapHhUw3yG5hw27FLNxuCZvudomuZAHk6rNI56teYmhXlcSPHazjz4S8Xwi1fnMML5mY8EiGfrexKG5PlqgyfhrpNOdR7M40RZDyEGKRVlsmlDCupiEPx+1gBudmt0PMQRbnRuYT+s4XycxJ/0fOdCHDCCumGbtcOHcaujpS3NDCcWtlCGgzYsglV1rAKvF4ZgmeY2nvcGYqsIbpeK6zvC+6oZA3i4+67iReSeJVdhodw1+5QYxabbaC1Qzq9aP1DifNNWJwPuOMEO/AAF6hebxuQz5dgBxaRIv5n1j5qIqWGqsaWk4XW3uX0GXkZ1lrje8NdAU1WjRX0gZj1UKttJm2GCblsHwHtecVML45qCOvgDqpi66C5/9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACQAAAAAAAAAAABAA7UEAAAAATUVUQS1JTkYvUEsBAhQDFAAACAgAAABBAII2wWpAAAAARQAAABQAAAAAAAAAAAAAAKSBJwAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BmQAAAGRldi9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAACgAAAAAAAAAAABAA7UG7AAAAZGV2L2NwZ2VuL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAEADtQeMAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAcAAAAAAAAAAAAEADtQRUBAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABkAAAAAAAAAAAAQAO1BTwEAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGAAAAAAAAAAAABAA7UGGAQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABIAAAAAAAAAAAAQAO1BvAEAAGRldi9jcGdlbi9iYWxhbmNlL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAARAAAAAAAAAAAAEADtQewBAABkZXYvY3BnZW4vbWlycm9yL1BLAQIUAxQAAAgIAAAAQQAj1emoqAYAAEAMAAAZAAAAAAAAAAAAAACkgRsCAABkZXYvY3BnZW4vUHJvdmlzaW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAH3H/RdCBAAAmAcAAB8AAAAAAAAAAAAAAKSB+ggAAGRldi9jcGdlbi9iYWxhbmNlL0Ftb3VudHMuY2xhc3NQSwECFAMUAAAICAAAAEEAyLz7Z24MAAD/GgAAHAAAAAAAAAAAAAAApIF5DQAAZGV2L2NwZ2VuL21pcnJvci9HdWFyZC5jbGFzc1BLAQIUAxQAAAgIAAAAQQACy+wFIAQAAGAIAAAcAAAAAAAAAAAAAACkgSEaAABkZXYvY3BnZW4vbWlycm9yL05hbWVzLmNsYXNzUEsBAhQDFAAACAgAAABBAOyglQ1wEAAAMikAAB4AAAAAAAAAAAAAAKSBex4AAGRldi9jcGdlbi9taXJyb3IvUmVjb3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAzG6CHGgEAAHkBAAAhAAAAAAAAAAAAAACkgScvAABkZXYvY3BnZW4vbWlycm9yL1N5bmNzJFN5bmMuY2xhc3NQSwECFAMUAAAICAAAAEEANDSv/N4FAAAlDAAAHAAAAAAAAAAAAAAApIGAMAAAZGV2L2NwZ2VuL21pcnJvci9TeW5jcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCeR8rnhQcAAGwQAAAhAAAAAAAAAAAAAACkgZg2AABkZXYvY3BnZW4vbWlycm9yL1RvcGljUnVsZXMuY2xhc3NQSwECFAMUAAAICAAAAEEAqzN5aKkFAABsDwAAHwAAAAAAAAAAAAAApIFcPgAAZGV2L2NwZ2VuL21pcnJvci9wcm9wZXJ0aWVzLnRzdlBLAQIUAxQAAAgIAAAAQQDpTRAKDwQAAA4HAAAhAAAAAAAAAAAAAACkgUJEAABkZXYvY3BnZW4vcHJvdmlzaW9uL0JhY2tvZmYuY2xhc3NQSwECFAMUAAAICAAAAEEAWvUjSckAAAAeAQAAKQAAAAAAAAAAAAAApIGQSAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IkQ2hlY2suY2xhc3NQSwECFAMUAAAICAAAAEEAwHrdpRcZAAAvOQAAIwAAAAAAAAAAAAAApIGgSQAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9JbnNwZWN0b3IuY2xhc3NQSwECFAMUAAAICAAAAEEA4LIIWLgHAADIDwAAHQAAAAAAAAAAAAAApIH4YgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9Kb2IuY2xhc3NQSwECFAMUAAAICAAAAEEABUc2TmsRAAA9KAAAIQAAAAAAAAAAAAAApIHragAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TZXNzaW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAL4C98iHEwAAkSkAACEAAAAAAAAAAAAAAKSBlXwAAGRldi9jcGdlbi9wcm92aXNpb24vV2F0Y2hlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQASDs8lXBEAAO8sAAAoAAAAAAAAAAAAAACkgVuQAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvQWNjZXNzLmNsYXNzUEsBAhQDFAAACAgAAABBAOmatocnDwAAQiYAACkAAAAAAAAAAAAAAKSB/aEAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Ccm9rZXJzLmNsYXNzUEsBAhQDFAAACAgAAABBAJCNUHFCBgAAIg8AACsAAAAAAAAAAAAAAKSBa7EAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9Db25zdW1lcnMuY2xhc3NQSwECFAMUAAAICAAAAEEAHfYf9acHAADEEQAAKgAAAAAAAAAAAAAApIH2twAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L0RlY2xhcmVkLmNsYXNzUEsBAhQDFAAACAgAAABBAJXoFMjGAgAAsAUAADIAAAAAAAAAAAAAAKSB5b8AAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncyRGaW5kaW5nLmNsYXNzUEsBAhQDFAAACAgAAABBANm/MPScBgAAPg4AACoAAAAAAAAAAAAAAKSB+8IAAGRldi9jcGdlbi9wcm92aXNpb24vaW5zcGVjdC9GaW5kaW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQARJEClfQIAAB8EAAAqAAAAAAAAAAAAAACkgd/JAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvUm90YXRpb24uY2xhc3NQSwECFAMUAAAICAAAAEEATYDbFX8GAAAjEAAAKAAAAAAAAAAAAAAApIGkzAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9pbnNwZWN0L1Njb3Blcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCxSvY/fw0AAM8hAAAvAAAAAAAAAAAAAACkgWnTAABkZXYvY3BnZW4vcHJvdmlzaW9uL2luc3BlY3QvVG9waWNTZXR0aW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAocje9FwUAAFkLAAAmAAAAAAAAAAAAAACkgTXhAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNsUGxhbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQBoGbNWaRYAAHo6AAAjAAAAAAAAAAAAAACkgZDmAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQWNscy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCEIJ0FtQUAADQNAAAoAAAAAAAAAAAAAACkgTr9AABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvQ2xpZW50SWRzLmNsYXNzUEsBAhQDFAAACAgAAABBAEdaVdrnCQAAxxQAACYAAAAAAAAAAAAAAKSBNQMBAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0LmNsYXNzUEsBAhQDFAAACAgAAABBAK/cOWZBIAAA3k4AACkAAAAAAAAAAAAAAKSBYA0BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Db25uZWN0b3JzLmNsYXNzUEsBAhQDFAAACAgAAABBAML+21dUCgAA/xgAACsAAAAAAAAAAAAAAKSB6C0BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Hcm91cENvbmZpZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEA8OHFNKwGAAD6FgAAJAAAAAAAAAAAAAAApIGFOAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL0tpbmRzLmNsYXNzUEsBAhQDFAAACAgAAABBAK/7KVCUEQAARScAACUAAAAAAAAAAAAAAKSBcz8BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Mb2dpbnMuY2xhc3NQSwECFAMUAAAICAAAAEEAWIHtFWYMAADaGwAAKwAAAAAAAAAAAAAApIFKUQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL01vdmVQcm9ncmVzcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCSgJX4wg8AAD0lAAAtAAAAAAAAAAAAAACkgfldAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvT2Zmc2V0UmVxdWVzdHMuY2xhc3NQSwECFAMUAAAICAAAAEEAmTnys1UXAADDPQAAKAAAAAAAAAAAAAAApIEGbgEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1Bhc3N3b3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAUzMjTtQkAAN0TAAApAAAAAAAAAAAAAACkgaGFAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUHJpbmNpcGFscy5jbGFzc1BLAQIUAxQAAAgIAAAAQQC0uE8IXg8AAEwqAAAlAAAAAAAAAAAAAACkgZ2PAQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUXVvdGFzLmNsYXNzUEsBAhQDFAAACAgAAABBADGCN1oVGAAAKT0AACcAAAAAAAAAAAAAAKSBPp8BAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9SZXBsaWNhcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCnX25COwIAAN0DAAAvAAAAAAAAAAAAAACkgZi3AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMkUmVzdGFydC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCWOcSGowoAAAUXAAAnAAAAAAAAAAAAAACkgSC6AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvUmVzdGFydHMuY2xhc3NQSwECFAMUAAAICAAAAEEA61dS4IgZAABMOwAAJgAAAAAAAAAAAAAApIEIxQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NjaGVtYXMuY2xhc3NQSwECFAMUAAAICAAAAEEAD6rBGd0DAABfBwAALAAAAAAAAAAAAAAApIHU3gEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlciRBbnN3ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEABTranDARAABvJgAAJQAAAAAAAAAAAAAApIH74gEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NlcnZlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQApT8nV6RUAAAoyAAApAAAAAAAAAAAAAACkgW70AQBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU3RhdGVtZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB56ugWewIAAMoEAAAxAAAAAAAAAAAAAACkgZ4KAgBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNQbGFuJFByb3BlcnR5LmNsYXNzUEsBAhQDFAAACAgAAABBABpS/B2BCgAA2BgAACgAAAAAAAAAAAAAAKSBaA0CAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Ub3BpY1BsYW4uY2xhc3NQSwECFAMUAAAICAAAAEEAIhjZPWYLAAD4GgAALgAAAAAAAAAAAAAApIEvGAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1RvcGljUHJvcGVydGllcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB3cwSU3RcAALE7AAAlAAAAAAAAAAAAAACkgeEjAgBkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvVG9waWNzLmNsYXNzUEsBAhQDFAAACAgAAABBALCnRr5lCwAALBwAACQAAAAAAAAAAAAAAKSBATwCAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9Vc2Vycy5jbGFzc1BLAQIUAxQAAAgIAAAAQQB3laXp9wMAADAKAAAkAAAAAAAAAAAAAACkgahHAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9DaGFuZ2UuY2xhc3NQSwECFAMUAAAICAAAAEEAEu0HFncIAAAREwAAIgAAAAAAAAAAAAAApIHhSwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vS2VwdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQDsohPEagEAAKICAAAiAAAAAAAAAAAAAACkgZhUAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9LaW5kLmNsYXNzUEsBAhQDFAAACAgAAABBAGpLSKHSAAAAJAEAACkAAAAAAAAAAAAAAKSBQlYCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlciRFZGl0LmNsYXNzUEsBAhQDFAAACAgAAABBAER+czPbCAAA6BUAACQAAAAAAAAAAAAAAKSBW1cCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL0xlZGdlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQB0WJnzeQIAAIcEAAAiAAAAAAAAAAAAAACkgXhgAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Nb2RlLmNsYXNzUEsBAhQDFAAACAgAAABBABEqmp6JAQAAfgMAACUAAAAAAAAAAAAAAKSBMWMCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1ByaW50ZXIuY2xhc3NQSwECFAMUAAAICAAAAEEAgk0LyaoCAAAvBQAALAAAAAAAAAAAAAAApIH9ZAIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0JE91dGNvbWUuY2xhc3NQSwECFAMUAAAICAAAAEEAXj7JnIURAADHJwAAJAAAAAAAAAAAAAAApIHxZwIAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUmVwb3J0LmNsYXNzUEsBAhQDFAAACAgAAABBAIqm+tHVAAAAaAEAACkAAAAAAAAAAAAAAKSBuHkCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1biRGYWN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBAFQP7shDEAAA9CQAACEAAAAAAAAAAAAAAKSB1HoCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1J1bi5jbGFzc1BLAQIUAxQAAAgIAAAAQQA2HWIdaRIAAPYoAAAlAAAAAAAAAAAAAACkgVaLAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9TZWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAOyb0eqmBAAA/goAACcAAAAAAAAAAAAAAKSBAp4CAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1NlbGVjdGlvbi5jbGFzc1BLAQIUAxQAAAgIAAAAQQCZy/edywAAAB8BAAArAAAAAAAAAAAAAACkge2iAgBkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9Xcml0ZXIkQWN0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBADTWxKYxAQAA/QEAACwAAAAAAAAAAAAAAKSBAaQCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlciRSZXF1ZXN0LmNsYXNzUEsBAhQDFAAACAgAAABBAFPSGyEZDQAApiEAACQAAAAAAAAAAAAAAKSBfKUCAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1dyaXRlci5jbGFzc1BLBQYAAAAASwBLAM8XAADXsgIAAAA=
---
# Source: cpgen/provisioning/configmap-shared.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-shared
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/jar-sha256: "6ded4894fda2e3a0bb00ad8c2716d139f6be399279475ee1420b948ab5097b0e"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQCyfwLuGwAAABkAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5eLlAgBQSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAQAAABkZXYvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAZGV2L2NwZ2VuL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAEQAAAGRldi9jcGdlbi9jb21tb24vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAUAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABQAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHgAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAHAAAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAABoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAFwAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAZAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1BLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGAAAAGRldi9jcGdlbi9wcm92aXNpb24vcnVuL1BLAwQUAAAICAAAAEEAzVcCMBcCAABwAwAAHQAAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzdVNLb9NAEP42cbKt4+ZZ2oZQ+uCVZy1OCIK4VFRCSptKqSohTo69tC7O2vKj5R8hcYJLi0DAjQP/iAtl7ECVQLDlnfXMN7Ofvxl///nxC4AH0FWkkOZQNGSQZSieGKeG7hjySO8PT4QZMmQf29IOnzCk641DjjmGxQQUhbaj7/uuJ/zQFoEKHhfKMawkYWm7+kvbEXrfE7LvhbYrVSwgz1HQUESJoTKN26ElYMhLcfZMelE4CH1hjBh26r1p4L4RHndf9P53SrcxDlFkok435lfRsIhrDIrjGhYRrc9ENg5VLGOFo6rheixKZQaKIWM6biA4bvwBJKodHPvumTF0hIoabmpYwzrDgmFZg8jzfBEEYuLg6YxuLO8mw7IlTnXTOxJSN93RyJX6tmMLSa1Qtl1LMBR6thR70Wgo/IM4kQJEieq2Z0r1W4+/+tUlWoPQMF/tGl5ShaPBUP43n0F9+toUibYBR3tSj/5VhFADN/JNEbeRITemvBUjcR8bNGXxlaKb5gwMt+htlSwjm2legL2nDcNtWrOJM4d53MFdSoihb5NE4OEn8OcXmO8105+hfoC222qfo9z+hnWyS29Q3aN9ebzPPVI6VeUcq52vrXdUoIQlYlKjok10yKaS46jFtOYxhwIhioQpEapAP0cZ9yiiQ7kkB812nYNzGg3GUbskgsqVixyJl/8g7k1KUsi26OkkH731C1BLAwQUAAAICAAAAEEAgvSOR8cAAADuAAAAHgAAAGRldi9jcGdlbi9jb21tb24vUmVmdXNhbC5jbGFzczv1b9c+BgYGcwZeLgYmBmZ2BhYeBlYGNkYGqazEskT9nMS8dP2g0rySzNxU14rk1IKSzPw8RgY2m8y8zBI7RgZRDR+EuuCSosy8dGvNMHYGDkYGiZTUMv3kgvTUPP3k/Nzc/Dz9oNS00uLEHEYGFuf8lFRGBn6fzLxUv9LcpNSikMSkHKAIV3B+aVFyqlsmiMMDVa8HsoHBkIEd6EAQYARCoBOBJCeQpwQUBYmzaWlvZ2DcCJbnApJcEFGgSnagCDeQzcTAAwBQSwMEFAAACAgAAABBAGbvNdH0AgAAGwUAACEAAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyJDEuY2xhc3N9U9tS01AUXadNCQ1BqlKg3FREewGJiGi5iFIE7VhALTLD8IAhPZZIm2AuOHyG45NPfgOOFEYdPsCPctwnlBlHCp1pcs7ee+2svc46v//8OAbwEPkoQgjLkFRE0MTQU+K7mrFT5pZm2NWqbWlFw/E3N7kzOMqg7OqVQU93ytxjiBfe67u6ZtraS8e0vKLncL06paAZURmKihaoDO2nNcu+t+PXixiapk3L9GYYwqn0qoxLDH2nhbk9j886jr73L0JBK6KC6mUVV3CVQaqYFme4VrgQRmxCiKvoQCdD5KNjeoSRU+u5fD69KnrGo+hGj4xeFX3oZ7gRtLOon7GlOy73tKKnWyXdKc2d7F0SIV9c3shmxyc2SJHuwhlEvXJK9L+u4gYGGJo9mxiZVplhJHU+JH2SquhWWTupD7oMqrglxIw4nKoUJJGSkVaRwRBD4twTo1FdbjgB6eHUP63F54r8g88tg59+0/fMipYzvWLAPIk7Kkag0UlVdXeblxiyqbPkzkIbTjCKezLGVNzHOEPs/wJSh/wkzo949l+kznpOIcvGZWQZrjYwn8hOqpgKtHpX8d0thq5UQ5umV8lDc3aJ/NBWICst+VVSbEXfrFBESuVFvpXO3the1HfqYaVo+47BF0yxaT1VeUS0py7zllGxXZpnkXtbdknFPBboBMo+mUfoN3wOkYZR0mSJu95z26WLpuYtiztzFd11uYvrZOlmurshugh0FYBYTFxdioTp34JpMDyi1SjtQ/SOZ4YOwDKHkDM/0bp2iLYDxPYpwTBDTyUomkUUOYp04HEdPkRNRaYtI/1qXgv3fFoJSzW0/w9cwCU8C4CddeBnSAGbN5nviA319tXQ1fcFbbR6K5XGYspXSPsi9Q2JGq5NSmJdw82ElJCOcPsIw0Hi7mSEEiwRCScixzU8EJsaJvaDwcXnBwIRXhCNAnqwRI5dJsO+xBO8wiJeYwVFWoPIhLrFczZA5jAXxJJ4SrRFJInnwTAsGId+fwFQSwMEFAAACAgAAABBADUNjQQkDgAAbBsAAB8AAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyLmNsYXNztVgLWJvndX4Pkvgl8YNlQDZg42BCbBDCxHaCU7CxAeOYmIsLGAecOJbFb5ARkiIJX5ImTVc3vSVLsy1u7LQxcZeybr04ditw3CbtumVr023tLl237tKu67J1W7fu0sWuY/p+vyQQNzfb88x+Hv3n+75zznfu53x8/cbLrwDYIoecyIJFg1WHDdkC11HfMV9t0Bcaqu06fNTwxwXZWwOhQLxRYKms6tNgFxSYSGPxQLC2KRr1nWwPxOJOOJGjQdeRi7w5fHri0UBoSKAFQoPGia4jAmtlW1WbInDpWI58gSM2djiWQnPzsH0+dUMOCuHWsELHShQJ8mYlUJcLssLkW1fZPl/8hoU7Ke4zxA1OaChR+q8SFFdmnLaEg0FSBMKhhqo+J0qxRsMtOsqwNq2gidbsixl1dwicQ0a8NeQPDxpRwerKzHuSKBWp0wYHbkWFhtt0rMN6wVoTMRQI1/qHfdGYEafWvtCgLzrYklzHBLZ9vbseuEtQ0r4AOYXUoCxapcODaoGdsjSfjBukXFO5NEnVgWYnarBBQ62O27FRULSU0DS6YUK94bRHV1QeaF7CV5t13IE7GTO+wUHl00XcMODEFtyl4R066tFA0w8ax2r9kSEjVOsPj46GQ7U9/ujY4cPqai1m+KOmHbyZrJQaPcaDYxTMmOPX5kC8x7TINjRq2K5jx2xQZiDQZyHjhIK4VsjNOloUpq62W4KGL2oeONGqInWXUrltsfDMZzLt1tGGexjdtDo5l80JgCNjITOQavdGjcGA3xc3TDO16+hAJ90VNUbDx4w2BvHaypuTVQ04aLe9Ot6JbobFns6u/WSwLINIaZ6DXuzT0KdjP+4V5M45ZU7TLU3B4E3ifUBxGNBxAPdRvEDciPri4agyQKZabal93ncQD2g4pMOHw4L8hSh04rAv1km7mpVkQFEM6jCgCkLI3C6srFoYJ8r6w6qqBObFUcr0yUoyoiOIUSoWNEJD8WHzijbl0bCOCB7kOqb0tin39SmCmGIZV/osZGlWpy04puM4TpDnqC82YjCM71oEd2HQLRIeDjyEhzW8S8cjeHRucTwZixuU2xIeozDuJCkTdS/p4qQ2fKMNSpbHdLwHv0QbDo2xLChh0okwD7lqCRYP4ZSO9+FxqkNLdKnbipbg0KfE/YCODypZLUY0qqg/rOOJNHVrNKrhl9N9YC65ho8IVi2ZyhUbnXgKv6Kq7eNOPIlfU9Azs3FIZpQtMjYrjIaPClbON2nzWCDIouTEaViUm8/qeA4fo7hDys2qwQwoLz+v4xzGKbUqfE2pkxZl0PM6PoFfV10p1sybRtRRiyI6jU/qmMBvqCSJRIzQoKrlLQudmpKgwY7fZBmpZH76/HFjsEpx+LTi8BlBzWLxuiQnRfk5HRfwEjMuPlNl52ZFiovS2aIKwed1fAEJSr+ntXUvQ2t+c1NVZkDD5bQNzZOoMWScqN3rizM3Q05M4YqOL+JLtMaoL+4fVhV389uqs0lGHUkiCvUqvqzhKzp+WxWBBRd2pJlbj3AWUNi/o+N3VdraYnFfNK52fk/H76sdCy2v9Pu6jteVfra7u7v27VUYf6Bo8hT0Rwo3T2F9S8cfK6zs5tZdXd2tysF/quPP8G3OFqO+6EifLzhmCDYsqVTbInncloPvYETDX7BKLE6mEJ5X44PFjr9m14gkLRrbED9BZf4W39PwfR1/hx+wQGdwCPpi7GQFDNVuIxYei/qNplgy3gVVS4cMc6MtNJsadvxQwBh/A/+o4Z90/Aj/nJGSGZgUjB9V71MTgbXS7PtO/KvKvh8LbmEjv8mQ0GfHv3PEuq9b0fyHjv/EfymXRYIBZlTlogX0wMJNO35KqpBv1ChTfN7UcRXXmDqm62P7A6pqL1rgB+y4rsZQRdqoSG/omBYwWqNGJOjz07E7l3TsL4jiuU1cJEsXi1gZu6O+EaMlHGLLVZIRopghNYCse1s5zVyYkmxdNOG8rLEIRgJB46YFYWFikscb4tQlRw3mNn8wHDM0yU372GTROxwNH/cdDhpO0WWZLi5ZzmbP5t4zFolEjVhMdYqizEtnKFRplYLMiOlqPeE3Iqr9a+Jm1Usf7Asxa/3sgBkYTimUlYweKZrTRzIwVNhICZU/bBwJR5XPt8hqXUplDatbOlEEFb/AImYRs0sZA2AoGh6LlNmlnNYYMYxImVMq5DZN1umyXirpmVkqPz03Fo0aIUbxDLjbFxvu8EVYEkLG8T3GSXMSunPOPHMzuookSV/AOM5p1d7durOppbd1J4edhRrQCemQSZUee8/uru7e1p5eBm6bheMiferoCQyFfPGxKM+r5+m8dcmoaCT3W+eOe1sXSqCwrC0c19VsGAgZnWOjbL+9yvPJcdMYNSfrRTOuj/LzCeIfodopEltMdXBBjjmAJHu0JvWMn0VSXbD9bbj15iouD/pGDw/6KtKiVtxOubf6g6nHqLPHLJy7zLTKTY8XGxRHCtnJEbzDJGOIuZrD4Tifl75IhxEfDg/GlmVLi1N2Sqsmu3S5W3YLymelDYSOhUeM2nbzelL4jrCxh6MnyXY0c/WNTBVTRMkLdvPxFjRiFe3h8MhYpGGhJZYi7D0ZMf5vh8krb05btfC0xRcM9nC4b3DhTlplj0rSdl224poL17jR5ZS98k5NulVZ7GG2LuCQ1ChZKXelTfPs/79pUuiZwTf3fb+omnbZpx4B2wNVwq7YFgoZUbMbq66opR66mvQLNv6vawJDcnahCV9Nt70tG2hykG/0m6Oy+CWRsZGTTZaqHiiRKvGwY1VzlYVPce2VmvRaNqBETURc15rr27l+fd76C/PWfFDOrDdCJ1cb7xHZxJ1SqIYL2DyTkJcIiGw2xVCbZXDIHXJnCvVL3LXyG7kCrd/j8bjqE3BYDyWwbAoFkyhur57Cas9FlCdQmYD3MjZlYb9nCnUdXksCWxtLn8Paak+ptzSBpgR2Js+9qeXWxonp71e/jLuBy9jDg4voqr6MHkIvmYIrqdbBwd8KFOE2eLnaiPVoQCXa+e1HFd+cHoRRLXXEWoasG9iioVDDNrmGtVRli1hTqpynIjZ+e5V47bzqMhgbHZT5fsEZ1BPwC74MZ6enJoGhOqvbqoR388v1Ueoc8tTMwNE668T09yamv+qhBcYuzIi7hgMkUMubbuf9G1GDTajndw82oxN3mGIWwfoW8iijhoNvoViDU66i/Bp95JC7Zry02XQHUHARJ6fw7im89yLebwIfmvVZHlT72UobbUM+GmFXL8sUg0oKoVi4ruDJ/it4qp/ufnoSv3phnsebOIXxbZyieokcs/k9eAWn+yfxbIel0aJs4aHe57GL9kjgzBkUeBTw8Sm8cBaadQJWS53NbTuL5d7kQQIv7p9AXulZOL35n0rgt/a7bY2nrDIxPelN4LMX5vn3XkreTzkGsAIHaLL70Ir7sRcH0cO9fhwyDedG9g3kajgtsnaHXEehOK+S0K7+5pQUX87Qy8oDP7uCbRT/Ynvq23ERly5jUtBZk3L4ppqUw6fqrcVKvZfrbcW2BF45g8JqBXxV/bxGt09M/2hi+vWL+NpcBk1LM7iVDGiFb9BUZ6d/7E0uzN8/NPl9d2L6ixfxzbn82jL40ZopltnF2SbLSvV9zW17Yfon1SZo8v6hx4S9U/iTOtvE9Lcnpj/vnbVtIzMCGKSBDLhwhME4xCAcZnEIIISjeBQjeB6jeIGrV5hFX0EE38KD+ClinOfjps13Q7+hYnRbOl5XaZjS8OpVFDFir8M+d3P9zOYN9RfWKeHum/Cq4HaqN1zKTdcZZTq/NZbGVaWHPJfx58IEXenh4jL+Mguu+8bhOGVhuPwg43zZzPkEbK4yFZau8nNw87P+HPL4eXgcOaUZEWnu2F2PEN9trct2284ghzysh3i+qk5za3V2S53DbU/f8IzHbTcvqHO6nWZwv1dFdaHb6So7h+P8OMaRPYFRxWmN2+nOHkeB22ErHbYdipSOmxeXWSawmpiUzMVPaBy5bod1PC1UjjvnDFa47YqDVqoEcwzW2SdQQlxq7STuIRPRccpO/Y943Zrbzqhx2z8949huFPL3JI36EMrxMB39LqbKI3Tjo/z/bpaAx/ARloKzhFg4WMZP8XX7Pj72HsebeL/Y8QG+RD4kq/GYlOMJ9p4nTWcbKLrOK25Z2UQPlYhFJVmuqEWe7JAbsIsQ3iSrLAU8m8Zy6Bq+I6rcpv/RwdMsKwv3s0RsuTvkTaanU/25JlVv6qiEqkL5JS7nOThKXLlpS82qm6xTT5siZsOi827WTL4+eK6i6SST3q5ql+pSk/hue/6W/L9K4G868v++8wqc/aw4/8AeNYl/yf+3rAR+ovL1lTqbhQHBkDiP9mKrO3tTvVas5f93Av9zBnlJ6Cj7XGex5jH31labkNrL/xm7wFsvUykGuC3Z1E5l01mXvK+hzJsQxwSKOwnnJ+GcemtNsTUheTWvTiC344oU9nsnZcWr1ReYBi766QnR8TSewbP82hmGL0p+SvVmnoMndpwm9FEU4FlsZ7HopW/vx3Pw4WOI8vsw99/DZH6CeOcxjhcJfxLn8Dm8YJqtD85ptiGNxjf74xsKkHcoFa6jnItrWDfNhmGZQQDu0USfRg6ss0SUj89gXbsKadYk35GaMBpcTjVnply6KeXSZcpcruzzS/izyhTMhixGBSNr20zn25XqfOUFUjwlqy7hmwVyiwl8rUDWmsClKbn1ErpmG2G+OaasYjNZTbiU0BpYpdG8crvs4JdzAJ6SJhM3S5phkTa5Rzqkkxx6pU/dR5walMp+cnnKlAByL5+lA+zLB+R+eQDFPwdQSwMEFAAACAgAAABBAN2R+GUaBgAAzwsAAB4AAABkZXYvY3BnZW4vY29tbW9uL1Ryb3VibGUuY2xhc3ONVttXE0cY/w0gG2IQiKioVceKGiAm9a6IF0TQtCCUIFrF1iGZJCubnXQvIPZ+v7c8Ks89x5c+2Bfq8aHn+OQ5/Zs8Pf1mE5BLLO7DzLez3+X3XXf++ffp3wBOYi6MGtQaqItgA+oZmu+KaZG0hJ1PDk/elRmPob7HtE3vHENtrGPcQIjhsHLySVESmYJMTonclEhmVLGo7KR0HOW4yVHpOaaYtGT/vYwseaayDYQZLqwjlrKnhWVmR2XJMjNCiw2IjKecZVoiDOfWNS5c18zbRWl7KXvEUXlHuu4yHZsYTq2jIy0zvmN6s5dMV7uRXSbdzLA5iJGpkqnhZR+iDAeDD75nWqTPJhUOYUj23yNtmmeJOYxWbDGwNYJtaFvUF8R8rOCoGW2SIZSXXp/wXSK3xToGq/CcMbCD4fg6vvT6XkE55n2xAoKBNxi61xG9Zrt+qaQcT2bHpeOudmF3BHvAGcKEdIhiLPKEtXUF1jQVgp0/o4vszQj2ob3il0U5IsdX8AaHxHoABw3EIujQuptWfWdoJPm0WSxZ8qooyjC6EDdwKIIEkgzbs3I6mSnlpb3oSjrj+JOT0mHY4GqS4UBsLcCqmA/jiIGjERzTQJpXM2iFRJRCOEFOTbidE6O0hHCKgXEt3B3BGfRQeBwqaJGRvZZFlVfF+GvBCUF34ESiPYQLDNAGLkbQh0vUoJa0814haNCUgQGGtjVhGHOUTyWjxa5EkMLbDA2uP+lWXNkaS6VeEYNBzT7EsCVWjSNKU2Q4ghHt6LaimJJ9VPjCu256BaJcT9iea2C0GqRRmfNdYUXBMKY1JMPox3gE13GDfHJkUWZnGTpiVUu/KpQaDIdwi+EQT3vC8XhROZJPOmqKijfOlcNnqKklz8kZ6XCnPGbcRAi3qYt4Wno8aIKEWN4xce4q7hWEt6iIU7dkpnhv36AW/YDhPB8rmC63VN60eVHMclt5PKu46XVzHREiuODUSWSU2tnhKkcKl4AlDAiGE6/RxTRMKnNxqQ1DyDC08z5FoybjBWppdjnkygxlgN4XgZEVas6T61gZURSS2XFTWavNUI30kJ9LqHlBTEtyqxRIcJEXJmU78Lkc5BkdMu25ZakZHSmTnNQa3Jc6BKXHU4orK8tzlB4t7ZfyjshK7UqR50zH9RK6LqYisFBkMCjAI8EcaHtFYdwMQTEk+KBSU1yUY0IhcBfDThmYpiSYuUp0hOtpeB/S6FoRR/oX+dJNkMnB4auX+9Nj1NcpGj+LZT2uv9cCbI6hrk9lKbxNg6Ytr/pFGjdj5SHeSIWYmRoSpcp72HRHffqhDPv6xyqy02ZGn6aV72TkgKlZIpVWTWjvaO5cVMqjNhWlIUllmXWb6vFZGJ/jCwNf6rb5igrgZSBMe5piW2mJci+Wf6LUSg+WR6zCWFZ6RdhZS7rtOmZ+qcpAepXg2GxJVmG/Nbj6GrGiYSsq+qg20lQrNNu+oTAznkgkOAvhO4YaRin5gSYaSzAKScq2pRPMf0nT5GeG/a/liIFfGXb/PyulocxMo66fJgglFDvgwKXdo7ca+HQzqtG3IzqZppNdtNMExobOv8D+DARmaK0PDjejQRdqhXWowtrR+QzGPPbQ1jCPNto2zqOFtsZ5hGlregij7hHqav8ILL5Utw33Arp2Xy1N/QbMLqm+TbtG20XiLQ9JywI2k4bOwa5n2E7Ku8rKadu5Vnk4EOVoxt7AQDM2bLpgoPWFvpa0lk3dx42KqeeoAxU6ZteYWsCu52ikbe8C9j+CoQ+G4k9AHG9Fj0dPLuB09Gz0PG1D8QX0ttTy37ErXtvC5hZwOR4csbnsAt55iqsULQL7LumPP0UaeBzveoJrT/EekUvAd8OgNUaAO+ie0IkexDGAQ7hDv38bycCZNtRXnGmhtc/A4RfoprWR3L6+5NSDSmpSOicPUR+9+VjnQ1MTmtquqfc1dUdTk5rKaiqnqZ2aKjzufIK7mrIfR0svQSawkdajZO4Y3ZKOYydOEPBTBPs0QezGEboXnCboPThL4M8FoBtghBuCh0L9UaDqY3xCeyu9f0pIvw7Wb4P1e/wYJJHhJ/yC37D9P1BLAwQUAAAICAAAAEEAhPIYAYMGAADjDAAAHQAAAGRldi9jcGdlbi9jb21tb24vcGF0dGVybnMudHh0lVdtd9u2Ff7uX4Hj9tRmIkqNk3o7XFTZbb3VSZp18daeTmAckIRERBTBAqBlR9B++54LUopsdx9mH4sicN/w3OfeC3/Bfi2lkczK3EhnmXWiLpiq2cxIyZy8dcPu01hGO1e5abNMmuFHcSNYpl3JjBQFc6WybKYqOWBWM9PWjARGWauqgomZk4YJlpeinsvhwRcwaZ0dNcLalTaFHclbsWwqaYfu1rFSWNiTbLvIZtoEV9CE7oXIS1apWjK4FGyhEBaFJhDJvK2EgWJjpLVK1wO2KhXE1bzWWGK5sDIIL2q9skzX1R07v/r+8jKBYcZqsZR4kOGVUc7JmqCoBIVPHuHPspck9W2QzyRCg4bo8cPCXNVQDpjSGZbCwb2sCztkl44M/95qJ4sBGc6MyKUdMBxP4zgERTA7N7pt8CQDM2Ws61fCeTtPQW4hJYmxWj/0r5CP+nMAkH4V8iXyhYPThU0AViOFI91gfBBgqdRSOSYJYdp3ygFE2IFgLmqW6xsgQWbBE+OYnkELicFi8DM8OAgQHk+SkFs8tYkmhZ34ZlV4WmtKgxz46fA6pVffBe6dXsja42sha6dEBY3WSgOxOJ2oeqY9bIlGeZEDMksP3dbOi9aVvjHqBjna2qpULmv4WMg765CfqLOC1whGuhd8uRFVK/1Hq2ufnb7wGcI6fRFFkwOg9bPRjTROUXb+9e4NPl+dn18N2NU/3gScXl39/e1Bn/2OD5yvvx78aTM9PEonU8Zd+mTcPQ663D2S6naT7tGvHx1P3x9xw+v0afSH5g/vaf2xyIDbrb3DSTjk7i25FxLPCOLrKV8Nz+J0/Wxw+mIz3soikkPOH8TCMxXyM1OyoCQTzxhfdaosmmR3U5burG/Lm+0f62iLB7mF169JtTvAtxB72Yu9HFEafjv/qcO7RI+RhmqoZo3RFm2G2IyQPnRJTz6AnEsUaB8pcTRQkSjKroLMoG8TnV5gHNRCUTXCAIojO9ye9CGD97gbPUCfOBXO0p3C84yUQXfQ9TPzeq2nn6G8jaG2RQAqkOrLoDtSdD9bxHRt1CdBJfmYbdNknN7jEvb4NBAdzFa5zySObXoPCI3c2aZq60WEpAF6bqHBBzylhHc+qeb+f7fpBBh07mA5OiZ0/vN0NCaOnQ42EWX2jQ6NCk1KFAU1a/R+9oOaK7dLIVpdJWxJ3VFQcpeCibDcaOOGfYTJaDR9PzrjNiEgn538eZOEo4wOidAn35xuorNHosBlJ4wjjjwv6P10A80CuoPDszQKgJyR4EMrx2D8yYPlj0WWgykir2QSCgLWEnKXcEuRkLNRiOzsUWDTyVcpwrBq7vFXC9ca6W9jsfwU77/PtZ7vLeS6kNG4z9tXnKfrgG0PXqn1wvIhEMwXfAj0RuD3DRqjHflC2Rxl2S2DCaOVzII8gBj23/lQz2YQ74QoY99TBsKIwBzc4/57z20Ux5P9et5WD7zsN/0d92IiX14p9JK4Jzs1jm1pWOjHrY9j6k/YAcUC43DUBF96OBOK6idQR8xR96jz1y0uJrV0sruqvBazhehmV5i5YE7ohg+6ZjpJ0FWwo4puP/ncw+6tM8KaulOfv0kULia5rmdq3ppQIGyHAkWIY/Q94aMQlqAk0Sjprf8SrGJ+MtvIvGuqZBHg3GuZdM6r/n4WjlNLSGJwk+3eVkw/31387fItm57H/2YUwvOTzc/vLn85/+cFe33xW5CA1SGfHqZPJjQKw9LF2x8wjWnR80/RrnmjMGKVyLtXfl421x6FWbbZdSMcvld4xP5W306zJo29XVxX6kZe+/PLT8KXNzhp1ONw8qyv918p7nC5DEXfgJd9b7Z7vXlFUmjINa5DB+F2Mx0nLN1vLQibT0tVYA5xRPzldH2Mx5qvwV369fwJ/YI80f+2ULdV5Z3B+J/hqiHDtYDK6AP631+iTYdE0MbO/Zk7XaN7+ITxNcNnAOmd/L1VuLl0NPH3SOP/qk0Woo16i/xLviYmb7Y84ptuI45nRi9jukSPe/hI4PlmPOw1MxpUXVklrF/8MUxGfoyqei3vxnS5fiv2BiG1zkrXSQd2091r7gaP52K4y+Gm6swd6++OlZ7TMpRuFN2mVT3fofKI+qgatP3+/whMh1EaSDDaHWMX8vFkmbyngu+abshoNwpxj3i+4SluElh0usHYohbQtwofuInGV9cyx8XO27yUS+FBKyeXJIBxhrESMX7VY0s+/wtQSwMEFAAACAgAAABBALXggxkRBAAAiAcAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L0dvYWwuY2xhc3N1VG1XG0UUfibZZCEZXlMoUqXUQpsEaNqqLRrEVqA0GEAJtoJanWyGsLBs0t1NTvE/+APwD/ClXzyn0EbP8fjFL/6knh71ziYWQsKXmTt37jz3mfvM3L//+e0PAHdRjSCAoA6NI4QwQ++OqIqUJexiajW/Iw2PITxj2qY3yxCMJx7p6GDo84Mqnmml1h0pc9KLQEewE1FwHV0c3ehhGCrIasooF6WdKlvCkHvS9lKLJWEx6JYUVdMuMvRkT7AIJ62jrwV/WZQj6K3jX+AYwCADbyDMm+6u2wxD4QQzxBA78d13HLGfNV0ierEOdInjXbzH0C2fGValIAvrpbJpEFTvKSh1Iq2iL3OM4goRzwuqjSEZ2KbyX+UYU/4uR1qmrErX56N2rnFcV0Q7HFm2TEO4USSQ1DHBMYkpOtF0b0I23YW9srfvl3kzipQKvtkU59fhNj7Q8SHHR7jzf6F8tTK2J4vSIaCqsCpydYthMJ5JZFsi0orINMfH+ITYGSXbE6ZN9x6IZ89qn1ZEEpjh+BSkf6BEoH3xxBnJFNd7HPfxOclSlN6qMy+3RMWiS023wWyTpdUVxTwWdDzgWMRDEqlZEuJtetIRXslRtzxNKNPwE8ISvtCR5VhW5e5vDaFSbQt3RT7zVOwqx5f4ikGzycFwId6GlY5c0w/JeQ49wQ58Tc8hGcEaHnN8gw2iJ+2C+9j0ts+UtX6AyqqCv+X4Dt/T/7KkXVShJHxGbfzA8SMEQ6dbybv+CV/LJjEbSCrc4CiopBHXE47np1XuLY6ikjgsn1aERQJ35syiLbyKQ693rFnDmTbPZDbNsNj8rdqFnQ/UoDjrI42d+VVtAxnunJ+wEXUOU22uVJCqD5i2XKns5aWzLvIWeaIl29pfk675k6QadOU8YewScmM3rNqI2qD6ttNJSVnvDxQTyZUqjiEfmOpkp+pkN9QR3KLvHqBuGgZTnY/GbVoFYJJFzerteocs6jlv17tkUVchm6ku4s/XT8Vb0MgO+bh75NlFkCwgnXxJ7+136Bsv0XmECJm9ZPYfIUbmRTLfOcJwUjvCiBreP9kf/9VPYtM4Qh0bRFxDF1HuwTD6MI4YkkQghSGKKmGqkfghzSrxePIFRn7BZZoiNcQZDijjC8RquKFsXTuEFnzuc7cb9QDduExjCIGr9xTKUzgN1Cd0nSDNtxXcpVe4VcPdAOrwMbV+hXQNnwXxJxKT/l5rim4fYZTKfIVkGPVThRGcDPq5XGw0cv1MBDSalwh7uIY5hmWCzCjW02SsMEqytjLVv36MRwcYmpgKTh1jUysc48kx8gfoPUR0glzyACHt+eG/f53iMEjYVBsS9hrmSMAFxKliCZ/LAEJvENGx9AY3dazpr8Fe0zEGzz9e+Q9QSwMEFAAACAgAAABBAAsHq3VTBgAAiwoAAB4AAABkZXYvY3BnZW4vcGxhY2VtZW50L0hvc3QuY2xhc3ONVd1TE1cU/91ks5sNi6ASBJGC+BUWS6ooqCgiUjUxqBW0ili7JCushN00WbBarbalH9oPa2tbQX2o0xn70D50hvhRHaedTqczfej/0Mc+9bntKD33kgj4NSaTnHvPnvu75/zOx/5+/8e7AJrwVQAeeBVIGnyQGYqPGMNGOGnYfeGdvUfMuMsgr7dsy21h8IZq9yrw542GXCsZbrPcTtMNQIFXRQE0BYUaZqGIoSxhDofjqT7TDqeSRtwcNG03vM3JEKLUbyYTDHNiD+M0c4zZGuZgLt3bm3YGzDTDktjjoDptI5Xpd9zFbcJMHA1qKMU8Bp9lJ8zXGViEa8s1zOdaKW3EB1QsQKWC5zRUofoJXm51jCSDkjSNYcvuYyia5uiklzVYpGCxhiUcd9EzuMfgsRIBLENIQa0GHXUMs6e4jtiu2cetlGEjOWTuPMxQGorUxh6xaC7A86hXENbwAlYwFM7wjMEfd2zXsOwMQzAUeziZzbXdnJAGDauwmkG1MrF8jKybR9WkYQ3WEoEJKzNAGMXTIo9ZGZeub8Z6BRs0tGAjw6yZj4njjHXcFKUiqN+koQ2bKZecS5MAPQeEBy9q2IKtZJ4yjQGujXLgiIYottPpPh5KcCYBuQgUdDAsfCrj7eS7ihh2atiFl/glhtv/oNwEWKebpqibA1QMndzFLsH3owacrxj2angZ+4ivoYyZaDvm8kBYNEBxdGs4gB6Kz8rsTJk23UVOizOvaDjEzwRcxzWS4lCACDY09HLiAocNK2km8q4mNJg8I/KkmqeiT0M/V0kJ56jNOTvC71rNV0kNgxzbHzdSRtxyj3EIR0NKQMSTDrnJvUtryIAXhTmYci1T5CcUrY0oGJ7R6e3OUG/SlE/9PSE+ARzHGwpOaDiJN/M5FoYdgkjvoEG95QtFo7VReeNfo/wzRtBb9sRiREw7VeVmx864hu3u5dVMtr2TpPnizpBNXrSHnqmlI5HHmvH2bK7dSzdudhImb0/LNncMDfaa6S6DAqH7O11q9Q4jldsr/UZmt+MMTsbfTYq0mTHTw9y1UCQqsNLiORVulLLT6Qyl4+YWix9W+dCq5yQwaBHbNtObk0YmY2YUXGBY8LRAKBv59pd4qrGCsuKhwauhHG/hbTC8QzsPTmE2H3q0ns0nmJDzc5JaVcgDOUmpF5KmLEmGEbFneFfYz+ENJyQ1GEmFfj68R8/fJ6M/aR0guUy/AabfhrL/BtQsAnpdFsX6gixK9MosyvRyaRwVdeNYeBNLb2G5B1ms1GnfeAvrGO5IWbTq+jha794pyKJdrMagSNcgeRt9apPsbfQH/UJ9Ffv4uaD/FrZ58BNi61SuD/rLJY5fro5jx3Xs7iJlOylpu2dX0KcH/dex/3RjbjGKwlKZPztoNMkjfnZt4pu663i10e9tVINq7p56cY+av2cc8VEKR9zV0yCk2nC6a0Sl03/oQd8o5pNy5Rjm0rnDY9CC/su5ELKw9FI5i4EfRHI+oP9uSgvolSGRLEI1SrCQUliD57AIDVhMpC9BB5aih0b8IYSQRC1O0Jg/jzpcwXJ8S2P7Nul/Rhi/URlMoIFVYxVbSkk9Q8jbEJjAfvgUFCioYUyhyYRWdh8Kk9h/2PcvfPfo1cvqadFDRhN0xj/NmKzgoT3984k0mW5C9YhyW8LDr2gYQyUtiommiimW7HzivnsQrEzHQS+CM6J2PItaqaspwjxqSw41x19xxSWqHXHB6BOgNggoGd4Sr8A6iw9zWJvgpS+EY9Yo5vEyuDuKAr3qOl679AS4TXm4eRwOfMjl4H4hbQFJ29NSgqNrqRrloCwwr+JALvagPBX8wSZFFJ4crjLOBkqVmzh21lmr6kFZVF1NqaJeGIVWppbg1MUrmFOmlkkXLyMQlFvK1LXSiEzF9HXllH867y7qPA/1nkL0lyBCuihRtp3KIkazvwOHSZ+kNxOPYS6k+wgwL7uHmOT9B7MovaT+CB/nAlpFAUkki4jkQu5qRU+42tg1VZgBkYoumgZ7BKIXbBad/QTncggn4RcI7Wqrt6Uyx8UavVIEqFepOVYqp5FylqIdOMdNK8MmUWK0jngp0F+rvn9wbanwcz/tulFIFbeeZBsOChcK4L0HSWJNPBgPPhWHzuMzMZU81DSf4wtqnhjJL1H+P1BLAwQUAAAICAAAAEEAVZftSa8PAAAAIQAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvTGF5b3V0LmNsYXNztVkJeBTneX6/vUZaDbIQLGiRBNgGLC06QAZhJMCYy5YiwEEEG/C1kga0ZrWraFfC2I6PhLh1kjZt4tgGXwQfpI3tQCsJBDaOWztuYuIEJ3GSpmnrnkmauEfS1iUQ9f1mZnWuZNLn6YOemX/+/7vvf/nGb06eBrBMPhqEB14DPhN+BAQFt0d7otXxaGJ39eaW263WtCCwIpaIpVcJvGXl2wzkCKbZQN3pWLz6mq6u6L6mWCodhAFvLvJgGphiIh+XCGa1WT3VrZ27rUR1ZzzaanVYiXR1U3Rfsptk/e3JVDpFjk3D1JRQvYGpgqnDm9dFU+0bo51BFDgMppsIYYbA17KvoU1wyQh8gtXnoghhA7NMFKsMJdlkaE5EO1PtSUphtHQl91hdKRW/VG0wWxAuG0FybTIepxliyUR9+bZC2myuiUtxmSAY7eyM77sm1ZAgmXll5SNwdnUnbIzqrUmebnC/6vMwD/MNLDBxBcoE00cy6eiMdkXTyS6B2Wp/xBK7bcp1ZR9MuLwpGynyi2ChgQoTlagS5I+2Mw2YSnalx6k7hF6+TQksMrEYNYKcWNpyJZwxStkGd5/slmCpgVoTy3CVoHA8CM3dHk1tsu5I28G0QzHqTNRjBYVJ2NvTM7RHhCAjgtF3+WSOnLfGdmMuVmK1iWuwhgS7oq17KMYIcs1pNSsFXYf1BjaYuBbXCaaMih81S+xOyxawIYhGfMhAk4mN2JQJSpsUzW/ttlSjnmi829q8S83SMFJ2F8Lmdr2JD2OLIK+zO92w65qWlKWuvapsvKrjd7LaY6ugKJs9rmNOqdfWK9cbTNyI7dRkt0VuC7Jwy0JbVd5p4ia1TE4skd6m6gXRjFs0O24VrCtrughP1Dc0ZAW7NhmNu5EVNdGCVooXbWMah7KJt0MdapnYhd0CT4xg0qCoMdXsdkVqyKKC6h430aEW99LiWjSSJjqViF+jIqU1ostESgtEkPGejmkepQx0006Tand9BljF2GviDuxjDKSTdh0UlJXtzKJGlj0Ddwl4cHHM6lWFj6nAdxVCcK+J+3A/w8ktQU3JBFWbP1EN0uNRRegTJvbjk4z8oVLjUKifoNaMIjBBsSlkH/kdE7+LB2lkWy7BnOwSjZLl0yY+g9+jLOl2K7E2I49gaVZZPlgKL+Yq2T8w8YdaZAtGkWVOBvF5PGTgC1oUH870u+FWxoZUkc2HE5VIA48yMnc2qIMOmngMjzNtuqzOeKw1Slrenc7Rkyae0iN/Wyyl4ZfGFxX4UQNPj8pkOqSDam6xdnWnovFC+PCsiedwRDCzI7rHWptMtEbTN8TS7Vyl0tGENtAxSeAWuSAO4480Zf94TG655+XbcpnUz5t4wU6LWKLNuiNIub5i4iiOsQqqpHyROMtgHv7URC/6CNma7NbiNacse4JrBapvUOppHDdxAgPEadmXtiipNCqlUyZewsvMGpunVs5A2c4Gl80rJr6KV8lXpwPB7DIeTMxH69Kfm3gNr5NI3Ir2KBcVeYcq94Z2gt26+rqJb+BNQW4s1UQoO8DEhvmmibfwLeVnxduGuoXt5zWxdLOlPM7ibQPf0ZLz+qiAcQBU6u+ZeAffpwyxxBa76wQot6vRD9UIf+mI1agC/5WJH+OvnV64JZns0KPG8h3eewcHB/PwLv7OwN+b+Af8I3te1nRcl+xuiVuZVGDquGXA2Z+glK5TWf7ZxE/wU4rXE2UcEdSv9t2mR/9i4uf4BY+Sra3dnXbyTlDCbcsrUjP+1cS/4d8Z8VZHZzpm2UMFdWnQs1+a+BX+k2p2WSmrq8dh1qh4n8d/m3gf/0NmrcnOfRoBhh0BO22D/drEeVzQPrxX27FjSrtjDJp0mzDfkkSp/W265/B0SaeL1xSf+EnaGf5YOi+qpTE9xNDgPcaYkFxTgpLHFE9pd6VuO+yUkimaKHbUHdd84sialqmmFOpM4k8nO2OtujPdlJAmXu5Q9wniEZlpSpEOQ/7WeDJhKdwsLRyPGlIyQcPfmOyxglIss5nqMkfQ/AHdebilXCxc+TZK2RzbnYimu7voxYoxFl0xcZCsqhesGj2er8gyIU1OoH5yjbJju2MGg2htss3SS0IsYW3q7mixurZG7SSZ0pxmplIi+9uQsgkMrJQEC8smKENZDKaRG086xWuSBGpws28H4zAajyf3pj4w5wia18Ysi9EXduavVfiLqBH1k9RQwa0XSWVST0/KwdeR7MlUG+odbG2n/611doeZ3Ep0YaDLctH1RSsVlo3LakHVuM3s4mrC2HFlxqMdLW3ReQlr77wr1cMXnRANo5F5OVpx8cjjO/Foaot/K1EaRyMv0gn0omqZ7YbmZHdXq7UhpvmQ59zLq1Q8drk1yWQ6le6Kdm600u3JttQlAdkQlGvlOkMaTGmUDwkuG9YklughVV7tVRJiRHdFWzkfsYvkdYz8OjOyZrtIDoProom2uJWa15RM7unurB9vpYkQt+7rtP5vhw7LyXHLx5+uZbI28zJcXyAbJ+i1DbTWZrYyud6U1XJNgf41TwDbSNiPKOw2U1bJ1QX8w3bu7dC9naaskJUFspIbt+jGrabUCTnXc6MlKK3SZgjvR88JG+K8caI6pnOGxg0ZHzz6/+8DFzzbVWgSe+ZIu6B4a7s1N+UG69y4XtbmOl16Lhu/2ZBIWF1r49FUSgtBYI3bv3OHUsIQzlPzL0pBQ5KsPpODkocDjMWcTDwAApiqP25xDpnLL49cym/eLLku1J+lhvYv4zeva/Y+bwX2+yn7PYs3OL9cTsh5BHwWBnIBeTtyHBI5BWP7ceT2IchlAZeFfZjmrjbp4cJezDyOkjpf2HcSc8DR8vIBlHsQ9g2gWlDnD/sHwHJ2APfoarlwnF5ZF6gMB3pxdeUA1gpRGgaw2YsbIr0InkLz9nBAVwP4iMCBG8A2D/Ea+7Gj4jhuHsBtHht6mp62EV/hh3B8bQNoV/jmAewh2SOD90QcTn1IRCjwR70vIz2AHoW5sw93E/Puk7hHhf/4STwADOBTHpzE7+vqsx5ufy6iMKdfxiN9ODBi/YS31h/y29+HcVjfIX9NnYp/IORX4Q6dfinYzM8nRnx6a42Q4YDUEM3KKHIoZFTZtrCVba7LCee8gaJTOLw9c3oSzwDH8aVXXOyQEc7pxZc3Owz0MxAy+vHi5gjZ5fj68Sf7DTky+NB+P587jtlxMJ/PB3ApnyW8zU1l5IQYAaW4DLNRTQ+uwlzczPMu7hzC5fg6L69nMJ/3iQX4Ga7AL1GOXyMifiyUIK6QKaiQMCpJt0pq6PJ6LJJGLJbtqJEYPf9xLJHHsVS+jFp5Ccvkde6/SdizqJMFlGIpjEFci4CBPANFhlxhYJ2BiIElwDnsP4+dcgFXGhw9z+NqA83vo+ocb5E5emdzQhbr9SdjvsPelSURWrQwUlJVfAj+kuf3e6j4e57nhzQP2jmzEjOxyuYehPc8j/KVpOjPby7J2fwSzS7bt4ovNn7A3l3Lr5CUu7BzSFOpqk/vLq45OgaYJPXC5QJf5gIHHeBe9L8wBr6Jz8dwzIWf68LnqMuLa8aJcj00o151oStpB7VEyE0IYpRUZbJhrGBb+RWRhS7qAteI+Q5aBePqBE6OZXcjn69JhYsTcdkVRopL+nFaw1AZ9uPPxuLdzCdvpC7eXcQy+F7lrfVlMkiVO4yKSHHIT1J1gZC/9CnM1Mj/Wskh5OviLw4isN8ndjS/FfINe3UWuQAtpNrKqtaGYliMq1bU80ajXs6D9wICInbkiFRKlStIOxF9fC+v7MWZ4n58+yCqI8WVyrMf340UO3q5n09jWmWEQD/ox48OwPAdgc87LEOhTSjOdwftksBViNu8/fAsW63XxGpZRFBylRyCTuHRg1LnK/ybWn/+crfgacFk1rsF83Zd2QWzuS43nJuRcPDdcG5GDBrkyODZSLGe2jLWBkPBkP8Z3T5ZGc4dwN96sDxP976IvKK8osCjj+OScG6dLxSs9RflLSfc58K+o0Na1LGXAD205F566A7mxz4sxJ3MjLsYL3fjFnyMRruHp/dy5z4+78cn+O8B7Le1rURgkAUlh9ksYuBdQ2+3di6fx2J+nMcM5nGR933knSNLpzUtpnVq8AvXJ1W0js8ORDX+P/FZ2Y+fHRsKqHw75B6k5z5FK36agXVUrnRxL3WDODcTimPj8LP8WoKfuuCb6B1lFXH8vMnFynj5vc2VGTruzn8Mi+H4+yFa6QsowsOsio9oDMpSl/ZNLu0lbmyvst/OR6nvthP4L7svFDscMjvFpRWjlJ1BKmA5yGGnnoUnUIEncSX7NqR2SIs212BXuQZz+PnaVvG7tB/nRjIey1a/h7k5efQ0n8+gAM+ySj7Hin8Ey/AlWu88Lrgc7yc/zd91DlWH1gn8xolgn/Z+O4IX6MqO4Ed0ECipqg3wGfaXVm3mIxTYfGTwneGu5HB/njq+gBq8yFj8ClbjKKvtMTeLPQwfBtM5gnj0hyNXnAcojppp07AbWVore8XD6aBfArW+kO8xhJ3tENviixm3PoXQaBd308csAB62zmHBHCf0UuU+hNGPDezBG3HCbSCeC1iiYT6VMv18KIp/ov99yfc9EwhTOUIa1suDbj2pdUthSWWmr3Md8h/A1BHwR2AOh2jIfxDTx8UpdfCN0mG27bBTDNuXsIidcwVO4za8wlT/KlP6VVuXJfCfZydfLYP0esBN4Wb9fcvAI9zMGbXp1U2ZQa17aRdH6/vIRUOxskKrVemTrlb9klOxvVfM0tv6xNRVfuknbUlj0T7JHxbSyanXOJW8zhr+Nbr5DVuwcngGmes+5a7MVaCzFAgjtry6pXV2mVzl1tmH6QNqLYY7xTbZzdzXtrLkMfxK1yU1myp1KFObl9ScPpRxgt2UfAew3ulMJdqZtEUcCvmrIiV2g3L8eYiO1E87oEpqeDxMw25TLymZwBHcewrp7cflEk0DxkJBnxTYi2l9Mk0X6O9Df9jvkOmXGcyYPgmHCd0rYQ6NfTjkrQ2EAs73YczmguIEKE1gSJrN+wNk+eOFp6R4e2XYf1xKnUl5v2fwyGD+wuEq3wj9j+M36dAzmI5v0tZv8T7xLQ5S30Y333fhLGv62/gMvsPq9l3WnO+xCrzDMeb79MwP8B5+iEGc4Qz4I7fqmxdQwKmNtb2Uo9pqjmw+kZWr5RwM44IOdGku57+PAnZgt+ovLwjq3dGNnFJ34KIJZNrYqr2QoLx3ZgEtGDvURAjKa+sQqCcDOn7QKicob8PjqaJtrABz4JU1ttRrZR3fi6jFeu41ySb5sL3aIlvlBnt1o2yXm9zTm+U2iZLSbo7CWuC8HD2L5HZWkTTfexCWuCSkE+H/BVBLAwQUAAAICAAAAEEALvqqEXUDAAAABgAAHgAAAGRldi9jcGdlbi9wbGFjZW1lbnQvTW92ZS5jbGFzc41T3W4TVxD+jr3OxpuN82sngN1SGhL/1UsIhFIHQ5qW1qlDoE5BoVcn6xOzxN61dtcRcF1egRsuKuWmV5WoFBJopDxA36PvUKG2MGfjOhFBVWR5ZvbMmZ/vmzl//Pv7PoAr+EFDCGEVio4IehgGH/JNbjS4XTeW1x4K02fombNsyy8xhNOZu1H0IqpC09EHnWG8JjYNs1UXttFqcFM0he0bS86mYFDWXafJkK586ErV5i3vgeNP3Oaub/mWYxdl5piOAZk25DsqhhhGgm7avtUw5l2XP65Ynq9hEOEoRhFXkdAxhnGGyZPVYOh1RathmdyjGj+WNcpyWscZJBlUy66JR8vr1Hi6nAlcH+n4WLqUmuVtaPgE51R8qmMC5xmGDnkq276oC5dSbPJGW8gUCUpROXaj2IcppFVkdGSRY4gdopPAiGBeqzHE05X3h1DM3FfxGeF03LrBW9x8IIwNvr7BDdNpNh3bWHFaltnFKdkxdFzANEPEly6G4SNJq75r2fWivDaj4xIuM0RbhyQxQp/HFbkRn0ssxyPLchFG8YWOIuaoxtpjXxClbFGjIZZ0XMcN2huTKsvj4XSHjC7UgIkvdSzgK6LXs56IYLvKDNUT78tJ72XuUokFp0YlBiqWLW61m2vCXeFrDTrpr/rc3Fjirc53tGrVbe63XbKnjrU994GZloqU3uZNCshSwMkGVAzgLqpyd7Wq03ZNcdMK6su3U5BVGPSybQt3ocE9T3gqqgzJ/4NMwd38mKY5hOiBhzAkHypZQ/JlkY4E/6/BcJOsGfn6SQ9kd8GyuZdQs/mX6P+Njhi+ITkMhaROsh9RxOg3QB6aLwXKBM8oXN64s4fB1V3asvC1ZHYb/dsY2d/CHJlq5zNZ2MGpUuo5EvIwtYOUdCRJ/4xYLvkKZ19jMoR7P4XYL2/3cy+C7mULp9FDcoQQjSKBOG1OAmWylzGObwOP8g80FVPsb8ywN9DeEMByEL5IvX6HSgdsgTplpBN7yK/KJrZROFAXdzH7oou5J7iVJFnEUic214kdOQi4mt3BtdeYZ3hq/fpe4FmSY12CPNKy/9n/COrQsZTfL4VnlbiS2sKZfFwpzEZy8cghCwqx8OcRFmLBnCaIhfP0YicD5GMIvSUyIip6Cb6KW4zq/4VUF32ISJLWbdwhrVFjo/geKzj1DlBLAwQUAAAICAAAAEEA9AprYnEIAACwEgAAIAAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUmVzaXplLmNsYXNzzVd7WBxXFf9ddtjZx4Xd0EAgQJI2lOwuJJumDQSWYAI0zUYSYsDUoK0ddgeYsMysu7O0VKu2JqZGra/6iKmtYhQf0ZpKSCBa31Zr1Kr1Hd/6ff7lP/7TL6bBc2eXhA0DIfYf+ZaZufeec+45v/O45z5/efpZAI34h4wChpVxdSQcSw6oejiZUGLqsKqb4U5l1MiYMiSGcrv1uwwl4YEDTg4ZLgZni6ZrZiuDIxDc7wGDRyx4GSKBTjv+bl1JpgcNM2K7KqRHhJwiFMvwCVH+BRTdp6a1B1WGPfb7ZO2IdB5URpRwxtQS4d1Kcu6wP6PHTM3Qw23a3pQa12KKqdLWbrKthOMmLGdwpdRkghbSDL5rBJUQjmUcK1DOIJlq2mS4JRC8nngPVsIpo5LBb1EmFH0g3NV3UI0R4tUMy67y96RUtVs1PaiC001wrOG4GbeQThndMjKerxORRtyEfg3HrahlKBw00ibp7Z9D06mlzYgXAQRlhDjqUM9QnL9M8jVTTSmmkWIoyzMompsnCRsQlrGR4zZsYiiZT8IgDyrpPeoDphUWvYLjDo7NaCCwdGt6+azsORBEZGxZIOp2kjVuCtxmjghayLy+UQKdge0Ss60cr8I2mo0ZGZ2Es6gIxDaOdnTQjtk4IUWs6R0cd2EngzuppExNuIihLhANLhqtNXtniQnlXXi1jE6O3djDULs0NlLONJJajPCaY3e3mdL0gYhQa6+IudeQtqQK6dmNHhmv5diPu2fDwuKI6qY6oAqER5RERu3qF26KzsUyR0FuOoBeGa/neAPuYSjKi18GPqCaXakOtV/JJAiyLYH57pg/Y+MzoeobOe4TSLs03dwv1BL528cRA0WpnM6kkokMOWvbopkavW5uWu7r5xjAINWdlDpsjJBfCwPRqEjbXWj2YggJGcMcOow8kyk9SL2YoZuKppMqpTbmBntLSP6bOFIgiiIlmUyMbk93GJm+BG0TCHTYpnePkaXYkZuwnJnhGMH9DN44VQZNV7IR0E6aLkmEfSyKHIgIE0c5HhT2OZR4XOz2FjF+iGFVILowY7Y4v43j7XiYQBPYkZUleSluFQhRbN4hyGpLUIDDosa9k6HF3nfZIhyxReaq50TNeZTjXThq1VSxd5QC9+bA4mzBXqHyezjei8fI4QlVsXS2HN5bOJP7EzQf5PgQHqfkEVXPAmKBfLagECXjIxwfxcdIal/KGBL5dOvi+d9mkRHrx3FcxhMcnxAFZ+0SeBgKtLgXT+GTMj4l0BwjBRcPdYZ1S0vHXmHKCY7PCGWklBIbEmiMc3wOnyfbNH0fTdEH4UFVxY0v4qSML3F8GU8vUGh3Wzkl9aeMYYr5pdZEqqbd2gDFeSZF3PXXhFSLrRixU6SVWNfmH2Mt8+ujoNp7vXbiRg96srLdiKviGNV0dU9muE9N9ShWrk/c0F42CtuU49brqWSPkg3YtsKFPUXdJrmbNMqZ8cwNdEb/N0Y89IoOiVe4f5TOxYQy3BdXanT1/hrqbqrt1bGCN9ibT36bqDwdi5Tgjnz6jQytS04xG4XF/p5uI5OKqTs04XBvthxvEKTU+rUZhpk2U0pyt2oOGvG0z4nvevA9fF/Gcxw/wA+pZ70qVdNHqFwR0EI/4lD6lRj1cqMkdnju6Pzc0pRjym6wU9HjCTVd02kYQ5lkZNGIymPsGU2q/9tidsvFeYPzV9uVRKKbGt2IH2OEynnRr/yY41l8wy9+LyzQIHQQ7c8F7S84voav+/HLBQMk53A/DJ+M3wie33JM45wf5ygIorquptoTSjqtpmX8gaFqsSig6jqnj3RmjxUZf6FDa0mekPG32SNnQVKSmyWmpr6Ibimgs3+ZaALoPPmKNTpFY7qBXBk/Q3cz6u7wVfqeoJlNcEISt6LQObADdefgOHAGhWfgrl9/BvwUrTCcpqeH6IESlFK/m5U0acnx0lPIuR2FdAUDVmTl1AsJE1g2TQywEbQCZSinL7ooZhVhL5AAP72rQ2dQQUKqSI9Vp7Ha1yT5mpx1E1g7hXUMza4K1xTWMxxDQHzdzvBNNDa7y6UK9wSajsaapHKn+Nx6JNbkHJ95sZzGRpOrbhLbpXiDp9RzHCfqSj2TuLPZW1/hnUDUGnWdxb4pvM5B0roncW8Dz86W8hO4iT7pt/4slEmo4zP/FFza0XKXQb+molnCMewITWC1JXIKBwuo59hMawXlRdNIguAym30VvudQOofqgQLcPQ4vkVX4JvHm8ZnThzwz4zP3hEjdt57GI0T6SGgah4ApHCHaUxbyAsZ7CUKQxyUUw4dK8kwVQV2NBqzCdqxGJ9agizy/n3wfw1rqP2twhC6ZY1hH/gvgPIK4gBD+TRfK/6Ael+mWKmED4wizKmwknwFb4ZkhMbKMIgoaGQdkPOVwyHQtxEVseBnFDvYyAjJ2sZWXUOS4hDYZjRchv4SCi+TNbJicJY/TjSIXbi9RuHF6vz9USaBJ8dbq41geqqyexLuPobD65CEHmf8vqXU53tcoSQ3OUqdFOIb7QpWlzkl8oFmuFzN3VsgT+PAEjllue9JB4SC7xyF5Gl1lLv/G0VClIPi0YPnsYf+aUUUMtx5WGj1lnjLp8SfhKXW2lnkapUNONj7zRPXJK8BusvS7g6DcTDA2EGyNlFxb0Iwm9NJzlK6yD6OFfLIVj9LaY9hmgbUKrktwsWKy/DLcTGKXxHW7cZt0EeGraEz5C0Q9ySVNkGZENiwTIUEh/oXZ0Dl5JV2c9AbCfo8oXTm2WvK6yLXi2noR8kP1VrQ/fQ1PkHioNOZ4VtJbbFUgXSt7BUTQC+W+hW/Tew2Nv0P/z+NH+In19VP8DC9aX7/Cr/E7/N6S56C72wX8ERUU6BfwJ3r/GX/F31HxX1BLAwQUAAAICAAAAEEAyQNJqhACAABDAwAAKQAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkQnJva2VyLmNsYXNzhZJPbxJBGMafdxe6ZVlapKICtYhUBcSu1RgPkCZaYyTBesAY9TbAiFO2C9ldavTsl/DqxUsvJjVNNTGe/Qp+E2PUd1dJbQ/1MPM+8/79TWa+/vz4GcBNXDehQTcQsxDHDCG9KbaF7Qh3YD/obspeQJhpKlcFawS9Un1kYJawECVNAuXYtzxPvGwrPzBhQE8gCctAysIc5gnlvty2e+OBdO2xI3pyS7qB3XHF2H8+CpZve6Oh9AjxvvKHPo9uH7QNOzaSOIGMgQULJ5ElzB0OE2K+eiUjrFaYetrCGeT4PJAczFZa1fbRyzQMFAilY7HuME0CeZy1sIQiX/+ZUI7sE+gpQVOhaPFsT/SGhMw/IzqBp9xBg2P90QuXkOiogSuCiceMN47crdn+L0NjLWy1Pupz+XxbuXJjstWV3kPRddhj/qEKEwmpTsA098V4GuyMJl5P3lXhITXtuhIiEGY3pB/cG/mBAZuweBwHwWq5rvTWHeH7kp9oZvpmsXAwVvm5Nf5GMRDOocSKcB7lyC6jGFn+CLxfYK3hIi8K/xnvl9hTh84KSNf2QLVPMJ7sIfEB5vuossK7GfXP8YQie6rI/q18zP4wUtebhdouzH2kCW+xFOrCPk5p+IL8LhbfIF7YeU307tc3bSdiOOhaRo0pa9FZ/wGNSt+ZTcflKK+OK5FdwVW2GVZJ1qvMkmd7DbnfUEsDBBQAAAgIAAAAQQDdjp/OeQEAACQCAAAnAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCREaXNrLmNsYXNzfVC7TgMxEBwnRy45LglvCO9IFEDBiQYKEAUgBIhHEURB51yc5MD4TjknEr+QmoofoERISEgUfAAfhVhbQXQ0Ozu7O/bsfn1/fALYRtVDBlkXjo8h5BhGbnmPB5KrVnBZvxWhZsjtRirSewzZ1bXrAvIouPB8DMNnqDZELwiTllBBInko7oXSQU3xJG3HeuUwSu8YPB1rLvcftEgZ2Kl5oeSjbOSFbioag46TcN1mGDv7c1DTnUi1dshCKGOaJPkNkSaPpCHOQdwQDOWzSImL7n1ddK54XVLFaUZSWr+HDMWa5uHdOU8GTa8WdzuhOIoMKf563TC/MuQvRKqP41S7WGSY/287Bv9EKdE5kDxN7QJmXWzSehk67RDomBiljJlTWSwPcAzjFicsZiij21OcJLZAyIx+/R3s1Y5NUczZ4hrFacwMRnfh2Gpl/Q1u4fEJbukZJSLFvqn04xf7+p98CxXrLFM8zSKLWduew7zFBSwRejSYp3wZlR9QSwMEFAAACAgAAABBAKeIst6OAgAAqwQAACwAAABkZXYvY3BnZW4vcGxhY2VtZW50L1NuYXBzaG90JFBhcnRpdGlvbi5jbGFzc41TW08TQRT+ppRuW5aLFUWuihZoUaioiFq8xEZCtVySEn3gabodYWmZ2exOif0n/gNfeNDERMODryb+KOOZbQVCkfiwc86e+c53vjlz5tfvox8AlvAiiQi6LERtdCPGMLDHD3iuzuVObqOyJxzNEFt2paufMXRlsm8TiCNhIWmjBzbDdFUc5BxvR8icV+eO2BdS58qSe8Gu0ulN7mtXu0oydFfdoBYwRLaLhqLPRr/Jj/vCq7sOD5K4hJSFyzYGcYVh5DzeEm+qBgmyXFkVHzbek7TMdrGYDRmHbFzDMBXSynMdhlTp5CRl7btyJ29gozbGMM6Q8E60sWKKenHdxg1MMgzt85ooKOlw/c7Vu+QFmktN2mcynZzFbGeMRFSaWlAGe80QLaiqYOgvuVKsN/Yrwt/ilTpFoqYlZDJ0AobesuZObY177d24Vi06hsHMuUWSZdXwHbHiGnjv36bPGySlr4tAr6pAW8gxjF10TXTpL5XSgfa5tyb0rqoG/THcS+I+HlhYNG15yJA+UeDKA1UTbSGtTq1wRyu/yfDxdI/awBbpKpfVugjSJaVqDS/feaJ/JW41PXEOfLt0dlTz2U6KAq/Xy64W+Tge0QSzOcZgF6UUfqHOg8BcUuJ4TC0sM0z9l34L9CAmLobSfLbAWKDJi9CMdYOZKSWPmTEM7U3cCi29h9D2hDZKHj1IWtP0N06WmfzZb2BfQtgUrbEwmKd1GjNt6CIVMqVSs19h/YQV+YSEcUfnDykaOZW3gkwoKdLzyrAPHlNMtilMXu/odwwcnqn4htYsZtvwaQKbaB/Br9I3coQJ4POZnE060u1QwR3MhXYed8nGaXeBviU8NqopHqedJ9SkPJ7iOYb/AFBLAwQUAAAICAAAAEEAxkCSXysDAAB2BQAAIgAAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QuY2xhc3OVVEtTE0EQ/ibZZEkYBIGgURRUlDyEiA9QElEeRqKBKEFEPA3JGFaWTWp3Q+ndP2F58eZBL1ahFFpFefYnafnoWUHwUZQeMtPd6f76+3pm9uPXd5sAhjAfhg9+HRpHAEGGlodiVaRMYVVShcWHsuQyBDOGZbgjDP5YfE5HA0NnWa6mSrWKtFI1U5TkirTcVNESNWep6oagI8zRCE6lD6r2iiAMltOxj6HNQ6+7hpkatW3xOG84bhhN8Kui/RytaGPQF+3qsrQdIpPfyVepaZUW4ehQaeGasF3DNaqW04iDiOo4xHEYnQz7fq1iaDBcaQu3ajN0xOK7QHNb8XQjjqJLRzfHMRxnaP0zhXgtCWdaPnK9QSyoih6OkzjFoFleuH0be9f40jpiDCf2GljPmKc3hF4kOJJqbj6jHEYf+nWkOM5ggOHUngi3tkdBLA2rLB8VHhCrWC6eUzDnOM4rDK1sOMuqzSCnk6cRBlTAm94ljmGkSVlFkpAIVf5NyWWGY3vymPAaZHCF4ypG1fkLw5RlOv+FEBEZ55jANToPW9ZMoyToiH33c5SWLcxMjc4yNI3TabrCcueEWZd+uqGMIVQ0KpZw67ZkGPrtRmTy/zDZ9AgpG/6/yp8T9Yq18WqZujfnDUtO11cWpT0rFk2KtNKdKFjm46ynU8knTcnYv2LHF0hz0RWl5SlR24IMF6t1uySzhnKatov6FXuGxmnpuFNSMaBGPGdZ0h43heNIcoM/5NLEdt0HTZHCAD0cH41TQxRZcDBcJ8+HSbLopapBq8dHa86L3yCrY5d/k35MfSFozVNkAn6ygO7EOlhCe4NQ4j2a7q2j+Q1adsz21x7yFK2t1BvEQkMYIerZ7rGYRmEL8SUhBmmv+C8n1tCygQP0b98GjjA8RZaMEwwf0DusJaPaGuJvcXowEAk8QywZCbzF2WfoUvELP7wNXPRRdmYNI08RfOJjL76tdybXMLb5HLr2Apr/lSdLETvktW0hbz+6iWaSZN8hevOI4JZHPPCF3qSOo58x+Qk+fpWeCW579TMo0t5Afh/d+l7Menh+snTCiFJUxxztGdrvIvodUEsDBBQAAAgIAAAAQQBgbjOjww8AAC8lAAAgAAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TdXJ2ZXkuY2xhc3PFWQl8VPWd//7mesnkDwlIwAmggEFyMqCAmCASQpDBkEQSwgIqvMy8JEMm88Y5gIj1RK22alu1LWjrUW2qFQVLQgJWbdd1rdu7e+9274M93KN7uCKa/n5vJsckkwNxdz+fMO///v/fff8f73586nUAV9Grbthg1+BQcMJFyNur79O9IT3c5q1v2Wv44wTXmmA4GF9LsBcVN2vIIiwzo21ePaL72w1vh97aoXv9oaARjse8eqAzGPbWBmPxJjMS9MfqI/GgGY65ocEuPzkKCtMIKsQgvnDciIb1EGFl0c7i2vMlWpmDXORpmKEwExcRCichUCW/BHdoiBDBKDp/tuch6VYjlgjFK93Ix2wNcxQuhofgPU98gjOsdxos7pKiTMzNzk4z7L1eXjYm4omowQznYp6G+QqX4FLCZVPAYfe2GcxqFrMYHQOVGhbyibWdiAdD3mozFOJ9Nocbl6FQw2KFy7GEUBAw9nn9kTYj7I2EdL/RyWp5GxPRfUYXB1I8ZfW6Sa1u+aqyNhPHyuIR22Iqlq6YcNHwZlU0qnfJiRtFKJXALiN4isah1ixQ9hx4sUzDcoUrcCVhejoLgiMWvNWwUsDnxkqs0nCVwmpcPQhqWWuLHm9nGCvMnEU+X7FPyFYqrME1BC2WaEkSmyVno7WQaL5WYR2qmGbAiPmjwRZjME63jCf9ZIbckEZoKB6rsUFDjcJGXEe48hPQIORa3qzjwGzWQwmJzhlFI5XaokdYJx82a7heoRZbCNPSTjkg9qUwL07DHKFfDhagXqEBNxCyglwu9LgZJcxOg/el9hm6EU0atik0Yzth5lgQ9kK7HqszDsQtX+4UjB0KOyVLHGHe1nDj5AlqGSJpFasmiJdvVtiNPUxVDwQI+UVjk6h4p4YWzuFhqfxm2J+IRiVHag4Y/oTQqjngNyLJzNIRUDDQyqpzalbriRhH4Jy0/Gxqj5r79ZaQwUnAoXfteIluRKNmNObdFu4Im/vDlvz10QY9Gg+m8dSwl904LGBT1DDYU24EpUd0pp1t0mPt1llIztib8zLmfliPxNpNTkVTOsAuxBTiSHAZjgxyZ//PLMqQDl7UazhAKBlPKUuNISV84VZTw62EyyeSo3AI3o2upESfUbgdd4j/OZZHF8DGeDQYbqvMZuC7FO7GPZzZVuCz0GPB3NiPexXukxKSPaSgIH9Wdh8gkE9gPqfweTFCVtSIhIJ+PSbaPqzwCL7AWRGLRw2djT03zSrJXeHEj8qZ3L2/pPAoHmNT6pFIqKsqxv2Uu2AaUmsibCUS24pPN6be2Lhfxlc0fFXhMI5wTI3DhQXs1CMWKmFd0eR0M8jLxymRc/Akvqbh6wpP4WluFeODcpbGTauKs1eKinf5xILPis2+QbAlX59X+Ka8OgPBWAcPGN/CCxpeVPg2XhqcYoabAYeYozUY4knDVbSLay+PMS9zwI4XWHVmwHDjKI4pHBdX2oIBN76DExp6FHpxcjAPLNfLFNNmSGWxqll9q5Qn38gYSkFY1bBf4ZSUiRzO/bgeDMeuN7qkh74m5eO7hG1Fo0rouP1ehKzksWnCaF8fNTuYs4Y3OC+mlkduvI7vSdP8vigyNsbZeqLIWwq/hbe53kUSHByrM9S7DBVw7FY214V3pCT8gL2WqSX+jsIP8SNuN4MtsTqUiMXF3qszDkMZO1cKZ6j9/QQ/1fAzhZ/LOLbikxCRmYwdYCXu7yr8Hn6fw8RslfwbV+90xf5Q4Y/wxyMUqzXbNgSjyfHowpp9itKQun+KX2r4M4U/l24/VXXTiPDEHhjudzEJgL+U4fKvOKzGV3jklvSQv5Gw+lsp96OCXIawIP5e4Qz+gYsOSxPtapRpNH2k4C023T9JX/jntGmCDzT8S9oQyGQLa4RODt7Dvyn8u7R4F/dRTjgN/5F200lGtgD+l8J/C6A0XGus0fA/U7jvWKYaMRBIRp9V+BDnuCzwQLCBaxThYNGUknVsyk164RjNvzKDfS/DxwoD3IGQ0xoMB+pbW0PBMPe71kmkGioM45eisY14rACc6GRTZJdE11osTSV5yKnIRRq7hs1UJRV63EF9J3dOylbkphwGDxl6QKrAggmuRFaJ5EJO0xRNl4lQC8ZqOiPxLqGUp2iG9GB7MBadCaKLFM2ifG4UcUNm9IVFvoyNtCFqBLhjxw1pojRH0cXENSQ7bIZ5Uor72wVzYjyeA2kuX8qmEAtuKqD5ii6RJuRu1YMhwwol3oY9m88WSoN6QDS8TFGhNcREdX+HHF0uG/fIqkhRMZXwUYBHP/Y/s+f70MIJ2Se5lAqXUvIqWiaDjyPC9xs33qcrFF1JK7gEWmMlz8sT+CA1eVZFgkNTZqUQXaXoKpHKlVRLtq5WVGFt+UNmzAgIpzWKrpGipVKDksRWbCZsdK2idVQlYeMXqoQDk4SxaDQ6KqeUjhmjYH2wmstgojPZ1ala0Qaq4fhqNaM1ugTBooxBMAJNUvJ9uk7RJvKxc+NmXA+t74rLbaggreglPzvooVpTBky6nmo12qKoTuJ5dmYwjsdgjAMuxvoIlwZFNwiXnERM7goWG6HUqKiJtjE0V7uqWBKTb0WbxRnbRbLf4HCx3nYq2iVv2XwHCSTxme5Nim4WMdzBWLUZDXAKBDTi4WbucAWrMxsT/vYtRrzdDNRIKEhEtsjs9gM3BcjQqJWv3CJEhjE/rchtHY4AwWxXFBTeWcFY8gMGz/PUoShEMj5ygTMOyCjm4DSWeZFMRRHRwNmSlH4lRRXFSO6BnfoBua9v3ly8mXtTU32Dr7pxd0PN1t1ba27YVtPYxK1G3BbXw8meYAfsZ5h0NZcX7t+1XEbrEp0tRrRJrGsNQ1P6vDFmLGBLDiVJTKPPEC5JnyKj0UQkbgSGgNghjcG2sJ78gNPxCfmumQxt9H23ci2LOq0xzqWG0yil9eMX8lFnzdimt/ZTktPBNwq+kd94gd+cJioVzOWRC9P+/BWbVKKn/w/6+poMt5wpFVWWv9ky2qdF7lO5JhF+9P81omUKgUxOmMQew3BJC+eF9M6WgF6YmkELlxNe/t9qlFPWYOqF3tJhVkqHEVNr4TLpsL6JnV68k+tpo5mI+o2NQalQOckP0UtFNzbNetOMx+JRPZLsTrFcF33BTV+kL2n0qKLH6HHmMeznYHgfa+mttWRhDL1V98fNaBeT7Rz59sOR16EUUpLBJj0cCBmxwlrT7EhEMsXQOIhNXRHjkx0mWU6MWzz2tFoPhRqDPKrm0VfG+Zbpy3XilTw6Yo27E7vBl4c9bNuv8RWEvq7oQfpcHj09BbydefSs/JfHlL4sNDOH54TD84o+Sw/kUTdh+/gcLjAklS8cNqLVIT0Wk4Ete4gSD6TJbOCBwrp9cv+RhNLoZcLiKQWGRsfS+n4mUGaTBMZyvtfZAL7VFVACD/A9Zh+/2Wg/snnfCRfvHOCd+ZCbH+AsOQk6LgjUxb8ua9PDwJfTrbBboNfBYe1eWlJyGtqOk8h29MLdj+k29GJWLwrexII+LDo2RGQ28xEOblyKmViAfCzEXMyngxYDG3S6jW63pLpDGGFJkhEtZrxs3n/8NIp2lJ5EyRZZnER5nX2VI99R1o+lhGexv2xwne+YYT+zpw8r+lFhR4WzxOPsx1oRa30/NhH6UUeocHlc/dhKOIwVsuKZ703MrdDKPZol+65+3GTD9m5cVJHlyeqF/3toOwKXJ+uN7oF33joEh/1M98Ch8mNsAwNx7IfOgouaV0Dx7xIWuQgzUMzKlmA1yhhqKcMtZ0gvurAM9zPkg3z+KFbQnYyxFq6PMUuDl//oI1RYq8YBppSlIVfDgtRRcl9j0/FSP4vcD2A7i6wMZrwL2XQ33ZM0o/0gm5Els119GkG2XgdbMcTPcN1pmPy8pcJRmjSMU8xlGeY9WVmG2SXm6kW0H/sYQvNoKYh3ZGVB7K/IOo0uJnSwItuTLcC39eBOXrHtDvXg/uTqwX48RDiFL4K98LiNf54g9OAZPs0+gWdef83dg+dk+ZytD90pDGHp9rhTLEtlZbE8WpFT5snpxSt9eLUffTYcgWw4+nB6e/fAz8pP4/UdliCWDCfxpie7H79px3aP4wR+W14sDw+s6B7ILenHu8QR8uNk4I62xENDljha4SrzuOzMo0IrEerCvQ+/6McfSIT9yeBWP/7CJhFl0fOJcYI7PFkn8de9+Lt+/CNTzxYJLOplsrKov8eKaqLgv8rbr2T1n7J6v7wPH3QP/LR7wBzjpe2TeumKkV4aa5aUqF2erLI+fNQ98G73wPNsIqKyZLqQwyY2O2YFlYT47RzUwNXIQgXyUMmFYQ2uwjXYwUHcgmsRwjrsQxUew3o8g2q8iA04gxqyYSPl8j19JpPN5/twFTbTZtTSLmyhPaxVGPVclxroKdxAr7Hob6CRfokmGsA22yI02Raj2baKb3OSLi8hd4ALiGswN3zWn8mpAXyEhRp28fJjRDXs19DF66VnYRvgfMuIwWfnkG/l201wj4XQcFSjAuuVoQc4dccno/FySIIPsJo3MyTnIa6DAyQrKaZvcTF18TNR2ktZb2OGPHpJHYHm6OZSs9aqdCWSIc+ikZ/P5TuWPgFXN9bJJr+scs4/jLmMlmtlWL7zFFuZXTfbxv6fm8Qoy3cOBSYV9NK8+kMO6h544fiQYxexS8EWmIObUYjdXK32sIt1NLNbw7wXR8Ayfj60/HVcpOxEs8+hkM5izlk4U5rdy5rtxndTmu2EnXUDlp6mgh0n6dK68lJOkB5awE9a1EOLy+f10JKS8hPE3eLV8mSClg93jQLLLm0sWDvHWhAXYy/3kA4uqKEUv/uY34c4l+RHC61uBjx8mkqZX3mFw+Mo7aGlHkdZLy1/O2XQHlrpcUiMr+yh1XxQ6XGUl5yitWKy9TbwzsZe2szFhlf11mqhRYB3t/ZQcxK3OXm41eihHR7HjhMWpRvvZIrdcHLbOUG6x5EsMse5TazBbbiDdqdMvQrT+PcWbhNR5CLG/TDOjSLBULejAXfgRtzJJr+bce7lt3twF+7DQ7jfMv81cA5gHpxWSP5Kw/sSglTKDYFKB6R7jz6w8Q99iIYGjXZTymz357llBEo1/ufZbBo/95SwHqxNL/l1Vqu0fLA4SMF5Gzly0nYYmq0byuMsY6/10t5VrnzXk3Ac9zglzly8q1uNuN7DSCcobJHro1t6KDwca5dY/PZhOnfEAhxgg3Sx8rdiCw5y+NxmKZoLxzks4fy1byJOLGKReS5Mibyc80lmmukSUAVPpzz70hCD5NCiW4ScsKl1xPH6eev4IXqYnwv4/RH+92X6Kh22Vk/Qk/SUtXqGvkHfpG8xVAkjd8GkF+ChAn6+yOXuPS5e33Zls2VNeon3j9IrPC15fg1QSwMEFAAACAgAAABBAFSYrjf0AwAAYQcAACIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL1NodXRkb3duLmNsYXNznVRbVxtVFP5OEjJkGCAgdwtVCJqgNq2irQ32FtISGqAlAQ1e6mHmFAaGmTgXav+HL/oH6oMv1LVCV1lL313+Jpf7TC5citplspKZvc+3v72/ffY5f/z18jcAV7GlIoKogpiGDsQZkjt8n2ctbm9lVzZ3hO4zxOdM2/RvMETTmXUVnUgoUDV0QTsFr2y7ghsM3XrgusL2W/ZAOlM6i8qp6EGvgqSGPvQz9B0DVgPbN/cEg7ol/LYxeIqk6c71k4QBDYMYouLcwGZIp1/NdSbS5puWyEkdI1LzKMNw+jyE1NqDNzVcwDhDLzeM8nbgG84Te8FxdmVJ56RaT+Ai3lLwtoZJTDFcMMR+Vq9tCTtbc5190zMdO9viYUisFh6uFcqVwjzDdIMu8E0rqzt2s4vZvENi5wld4r6+TXVP4x0F72pII8Mw9RoxDJ3UytAX7uFiAu/hfQUfaLiELMP4uRwVavAa7TuDtlQslYrlQn5leb7McPH8Olv4sMIrGj7ERwwd/AmXFFPpxf+Iymwo+Jhh4rilRdsXrhvUfGEUvtdFzafWqZhFVCa4puFTOa4JvSW1A+GH/yx39jMNN3CTIbbjmNTmWHqxMbm3NdwJw8wWuSSbl3NQkLBiZp303lu9nS88aqhmYIs003nH9nxu++vcCmgcY3nHoEdvybTFcrC3KdyKnBkGxZQ4y2LoMr1V8V0gPKo/bPsG0ZR9ru8u8VoT3eFZQtRo1NsCPTpSFt/bNHiqyZS6TPs3p1vNM6iWncDVxV1Txne3JumSbBuF3nEc3/NdXlsS/rZjeL1xfK7iC1QVbGj4El8xTB532LT3nV2RLYX5KII/5rrvuE+p+L2T1p8nJ70Z1EiwwG3DEl6qRCciqOVOwMq+a9pbuX8KrDytif+32Ej577GZV1fz1Mqy6YtcEnHqyiOVzum3Gh7Ks60VbVu4eYt7nvAU6HQWX0uvAnFqYs+D0vXZAOMKZYzQhEYwhru4B4aF0LpONt0V9B4niy5hWimSNU5PRs+OmUOwA3phWAxB0tmNBO63odcQC70jL6Dcf4HuI3RWZ17iDeAQw3WMHUf3IEr/fYTvxzAl7kQJS02WWfLKT99zTNSRSvzwE5TYM8Siv4R1Hicfx7KsC5HeW3SUsIKbtCwZcsQgJQ4Rw8RzzNRx+Ud0HWG2eohPfj9o06ghapIu7qmQKgo2iAf0ImXMJlW5Lc2iqrQowSNhUVdnBnC9jrlnUEuktY5bB4SLUzuSVH6DfIxskPY40XdjhFaGSPAwfUfDZAoiDxTMxkn7aruDqbAvgHaE6WrsEPlfMXG2512EKYcaKliTWPKuk+9rfEM/Hupi2ISBxxj9G1BLAwQUAAAICAAAAEEA+M3H930BAAAiAgAALwAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0JhY2tsb2ckTGFnLmNsYXNzjZBLT8JAEMf/S4FCrVIf+MAH4CMRDtabB42JEo0SoiYaD95KWZtF2DXdgp/LAzHx4AfwQxlnq4lXD7v/mdmZ387M59f7B4ADbDvIwLKRdZFDnsHrB+PAHwQy8q+7fR4mDPkjIUVyzGDtNu6LKKBow3ExBZeh0eNjP3yOuPSfYzUWWijph0rq0ZDH2j8NwqeBirY7QUScUA2HgoCsbSgzLkoGYXHZM/6siznjFx5FrJOzn+CCi7IJFtPgLeeSOFHMX06I43X+mu0oGR0yOELfxIoStKZ/Hih5t91uN+4Zsi3V4wyljpD8ajTs8vgu6A4o4tyqURzyc2Ec97fjPUOmXq64Ti6UTmzUGXb+NSxBLqXkcWsQaM2pDYumxz4Nk6GN5+GZzZHlmXFTLacKs45UF7GU6jJW6GZ0cqiQrpJ1Dgs2aaX5BtasTmA36xNMm8trLuYmmH9Na9ZMDv0GbCCLKoqoYQZ1zGOTqFtEWae3DL1WU61RHHCoskD2FirfUEsDBBQAAAgIAAAAQQCp0gN8bwsAADwZAAArAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvQmFja2xvZy5jbGFzc7VYCVhc1RX+72xvlsdACBAm0TAJJBkIySTGmIQhm0gMZIAkYDa18WV4wMjMvOnMgxjtpt1rV5u27rUrXWxr2mAY0lq1rVpr1drV1m7WWrvYfbVRes6bxzIzgDRfm3zcd++55579nHvuPPzS6D0ANoitblhglWCTYYdDoORKZVAJxpREb7DjyJVqRBdwNEYTUX2LgDVQu88DJ1wS3DI8kAWKDPQBPRoLtilJAYvWIzAvUBvOgYdc8KJYQomMeSgVWNatDgYjyV41EUymtMFoOqolghEtkR6Iq6l08EIl0h/TegVsMaU3LVCcR82DMpRLqGAZFuTI0Knq+ewJZLD3yViIRUQsosXjUV1Xu7u0ZDSSR56xWcVzZSxm2o5+9RjBJPiJ7iTaTiXdR5K4UQUrS1MtowbLBJxRXU0pupYSqMiRosWEE/EVCEiolVGHlQKlhSgCUp+Sblev0g2LH+ITq2SsRpAMkjDAZeO0p/gpJGGtwHIt1RtUkkqkTw32Kz39SpDVJesayu5WUnpUJ2Pbx8x/bqzHBRI2yNiITQLeSaphLUEekAaV2IDaQU6dH2idypS3DUuFZDRis4Dcq+odqYvUHmUgRiJuDBRKWAiZRg2WaKuMbdgu4IoRl30sgWGKVjeacJGEZhk7cHGOtG2K3kc4ceUqAXugtbW2lWVrkdGKXQTv5bhYPo1I09qxTaB2ThFaE1Z6XQijQ8Zu7KFoycaWgGhlcKeMLgZb1US3m9b7OMf2ExoJ2Fq7j1EOyjiESwXc0fTulNabUtMUkOIQb10u4xU4TNgEPbqdiJZMZ35FxhE2vzU5oHMkdstQQe5ypPWUqsQFFuXEYRYa7DQ+oVIqAX0yoriSrKYkk7FjAlU5+D0DiQgHTHCHOSGmMcQlJGRooIRfMANtwxnJyTiYgdrMsrmRQlqCLmMAg6RGAV6TFouRv7QUWcyua0bqL55O2QlEQ/arZBzD1RTZkSxYYE1gtjPTRsirKAcnz5jIpA974DUyXovXUfCmVF2JJrbHYgK+qSwm0UOc3U5cJ+P1eAP5zEg2UqcyR40p+B5cg+5SCLxZxlvwVioIupomFfzTO213Su2ORhRdNTS/Xsbb8Q4qUkosRvkSoYRZMq13Jo+xfNegmoV8t4z3cEV0qgk9la2J76WqkFOZa5p5z4Mb8D4Z7+eC5aTMMxKYgTfKuInT0Zk2gaV099zCmtwqcHEgPKecC81B09tlfBB3kEF7ojGqqgKbXk7PWVLEig+ziB8R2DlXEVtfVsaP4eMShmR8Ap/MC6V4UjGvAVfEWES5Dq+fexpNkiDhbehjZnfK+AxzKtL71ETTOFk21edk3IUTXC+0FN2JAmsD09OaPVO/IOMkp6lD18LRNMXG3ePl2TjAMA+GMSIjw9eeFE03x5P6MTdO44sSviTjHnw55zbsSLJiCuWOXWXM/At1fD/EZO/jOn+/QHmgZZp05WL6VRlf41Ls7Imm0npzgpLIjgdlPISvUw2LK/1qk5Yg3+yP6n00S+tKQk8zz9acW480JruRXR34Bh9+hA4bxbwQx41H8ZiEx/lm/VZOX5VFePn7yCTE4n9bxndYfJchfqeqJljt78n4Pn5ARSAdvTp7Q7Y48UMBlELCUyzfjwtsMqGBEz9ljJ8J7AoU7rcWggoh02p9Gk9zX/YLgcDM+uW60I7sv11urMGvZDyHXxslnTqW/F7HZMN19rcyfofnyaWUf1xo06zrNBwPUdh3dl3StOtwZ3NTR/tFnbQed7HZW7jaOw43dbS1tXTRvDPam1D0gRTBu3Mbz8bw3Lqr0NzKBHcPoS0hgercBrSxUF/GsjVp3Sp3q9GE2j4QP6KmupQjMYK4k+OMyQSh/OZ3zkIzD2taVfNKAHfEef133pJaGTaxTlrR0hTqscBZi3G2Rs/rjv6HhAwNZZ2qxGSTJtFHpzPkmICx71QHo91qIqLy/d3aOm2kC9TPsDWD0+fFlPiRbqVmnHbNeQaJuarCwV9Agp4JKwP/DYVyk8JUA9SsEVg9x/vQCHQm5O7UBlIRdUeUI0Q2d1ez4gKedrJnm8pxTdYtuVDTdLpmlGSbqvdp3elihyhyC68olkSJLOYJekUunbRYNDGo9avBsCEnnVB6FG7e6NbwxKeuHplaIMxDWQY7lUR3TE3XhDWtfyA5TbGb6WDXsaR6dptZlrOfrS3cbaL2rZPemaES7Cq249kSUSHQOHeHFqpWgufJvD43vGKhLBxCKhES2flcBiyWhU3YS4SdAEsYsFQWFmEttosaqtZimSyW8xXkmqhBJSIgsPmsxGlJ6GqvmgqRMHVusVLUS4Ievg+J1QI1BWbIyp69tXeM+/fG/79/TfRLZ7+7833lFJQvlVE97ae3oJ9fdP6elBb3C7+u+YVTUFrX8G5M6fUrul/r6aEemXYLMc8nOiFaTRZ9v5JS/Wl9INLvFBeQ7ZlOPJtI/j5lUPVP/OLhT2j+pJnAfi1BVHq0FI3pev/RPkpKvxCUly2JhJpqiinpNL9FrJS8dBsbnb0kqCQtm5OFJUGP0sWzo1K7mEWma99LTwFQu7oQv8ceeuD8gVYWPEPrP05Zn0d/88APoD8Z6z/T30Ismlj/BS762qk9E/grzdYRjPohzK87BVE3AmkYRfSZP4zKEwQW+BuNXmrxgSJivpwalwDN/44FdJAJLCUcJuCuO4miDM4R1C2Pn3MYOytN1v+g8Z/4V/aceIr6q2L6bjmNqoOnsKTBsTKDpQINkk/KYLmgh9DjPKsXuBdrGpz1PmcZzhvB+Rk0WAm0/m5s2eBa5XO68mCeCk+Fi4AXHr8NjqGxkyyXz5nBTgthhBuKfEUPwOcrOon2Ctfxm+Gt8PBi7/FbMf80wgcrXHTedgqXDMHuK2rwMnrZOPpNcPm8tmEc8HlP4rIHUUmHvXz4duLhrbCRKMO4jGaeYez1OXxOnzeDK6zYPzRWX+dzsG3rDRtlQI3bKHpBs34LRvDKDI6ygGVkeJK40ueYHe+aDF5twf4ThmXZ1q3g3yrWkHvXYgWFwWZy7R6cjyuwHklsoOfeRmqIN+EJNOBJhPBLNFIbuZmCaYsoxVZRiW1iA303YzteIEqNcL6IeRKcEla8hHYJa2y2M6iTEC7eTsMZLKDxnDGUwyHBK6HMQHXa6I9OZz3+bxrPkP+zoXaUIDb6Nmcj5VrW7o2s3ZtYu7dZ0Dhl450CbfVmHJTXm2EQbl9lJeMPjT236M4JxbPB2QwfdqAJFxvCy7C8iIAg0V+g6AdexEumENeRgbib3pPl9S7mRVHXvsrkFVpl8rqhweazcUD4bBkcN7hTDExd7K2iKMngAxZ27/0n8gQKoxpt2I12QyAPLGf4912SZxstxwTMNLiWzMUGe3YifQyX143iZrbKbRbUVY3iQ+bciIQRfHQUn2LIpy00fJbD4vNmWAw32H32DE6xKtIIRu8yot9uzeBexjVzwOFzkC6UThT/5Tz/Cg97R/EAMIRqY3cC3K4am9npKB4Gp6hJcQTfXMIbT6g+ifl+l3q9O+AsfXIIxeZ6FD8CDT9huX9+14SRLqByAuylV0on/OhCHS6hkNuHFuyn/wcQx0EcwyFcj8voYX457sNhPE1fNmYb7GewX8LwGayjIDws4dExLDPi0EbxN0wwAvFv9o/ajD1PwZ7N3OO5EatClFj42jbD5ABFKsfqerbfqnHDUc4/gOqqfBhVHbUMzxy/BZJtCDbrZGxmC2CXIbUdlnXbmAt1CyaX5YTGRd3LGb/ybjybwW8suDOvfnaWuLnlMM+ca9ZbO505kI/aDJtwGuq4hNu4LQTCwmOEo0vIsIr5okyUG7MFolIsMmfniCpz5jdn80W1WCFqIUTQGNca4zpjXE+FApRXVqLqFRtpdgOcYpPDJRpEo9gC338AUEsDBBQAAAgIAAAAQQDtGnaIiw4AACsiAAAyAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvQ29uc3VtZXJHcm91cHMuY2xhc3O1WgtcW+d1/x8hdEF8mIeBRHYSKzaxQWDjR2xscBxjDLEcHg7COCZ1nYt0ARkhKdIVDknzahM3bdJ32iZu0sbrNveRrU4bY4O7rlm7Nuu87pXu3b0fXffotu7RdWu9c64uAgmBcfybf/zQ9zjnfOf5/84n/K2fznwFQDOdccOBAg1OhUK4COUn9Am9KaJHR5p6h04YQZPg2h2Ohs09hIK6+gENRYQKiyhlhiNNB/TkaLced0NDQTFKoDSUKqxAGaExZEw0BeMjRrQpnohNhJPhWLQpGIsmU+NGItnUbo/uSsRS8SSheDScNGOJsMHjsq65E1h6axEqCBD5KxWqUE1wRvQk61bZNadvwEyEoyOtQnWDwo3wELSkwQeGWOKt8yQOp6JBU5TpikVHAql4PBI2Eq0aVhPql9bZ0rXP0ENGwo1VuFmcdgtz1XXFEiNNelwPjhpNY/rwmN4UZKFRM9mkh8bD0aY2+d1aPyBcXoVbsVZMCIsJFXX1OdaWoBa3aVivsAF1hNKsXY7HmDEZMBZw8hJz+tCgoVFhIzZlcVoMxQnD1MPRtkiE4Kmbx9sei0QMyyet9YNy/GaFLdjKZ03okZRE5Mass+bRV3Ia3a6wHTvYItMQi7xZtBlvH0oYoXBQNw1Wcyd2aWhRaMVuQlU+wYSihDEemzD8wxy9uqUF1g9q4ARdOUfUlkjok13sYDfuwF6JU9sSNg9UgtAuVuwnHKvrupbMbc2J3lVt7xTb7yKsmKMTRSu5EP0KB3E3oVDnpJwkdF+jKnnP7rQHfHQ3ejT0KhzCPTluH4/rCZ3Lj5MkaE24lAjb8/o9IzA7JWZFcEoUICCW9BPW5M+FLJ0GFI6IQqXmqBFtnz1dHHVUYRD3cWIlYwlzQfwyB9YPlOAY3q7huML90PnUqxQ7WzlimG1JWbNw7WAh0v8K5FhDYRgjcmz4IcPa97sRxgkNYwoRjM/GzoKdbt0cZRqub45bnd9f7xcRMYU4HhAESg11WXVeJXtd2TFvdTNYJRVMpPi0BAMLYc/VYj4PhFpz5YknamEIBj6oMImHCO5wKGLMgiz5ZesdCo/IVulJPWyyq9O7xYxNjyk8LvCq8cFDEWNcqB8Te96l8CSeYjtHBEiq62ZNmXdTMIK+O+sCSQOyQN57FN6LZ8Qb+ng8IniyYbFSzKkmDe9bcN8wlrnxLAoq4cQHFT6EDzNQ6cGgEWfVotdXvQdzEDVv9u4LzwqxsPo5hY/iY2zdcCzRwVcAYW3eupnHlr4Jnld4Aac58oZ1R3nrljhclKtkGONMfAmf1PAphZdxJss36TCwoBUJ44FUOGH0xKI9KQH79XULo5UngJVw4dPi0J8lbKpbDq7N80Mnfl78cDbHjoWk9QMFoFMvyyXwOYXP4xWOXtLk5Oe6Wp0FF+lVySP+YO00/KLCF3COk9oCyLakP8ohr82PMf0x3p0HNF/ElzS8pnAeU4QbFjmFr51xPW6xEvbmNSRbbh59edtWuQQXMa1hRuGS4MmqxUm5stg74sVfUvgKfpn1CJuGDck1WQb67XWW/jp+RcPXFL6OX+VeaCEJ5+SonuwxHjQtFBsUjm8qvIFf46SLWstVdXkSQbL616Xiz2j4DYJvGYB0wOreJjX8JmHL8ulrAxYiuHEZv63wO/hdcYTBoNu5LBjMlrKgmKXMLsMQc35P4ffxByw9nmKrd+YpiGWViIj6I4U/ll65MBgxdG4Ev4s/1fBnCn+Ov8iKQm9cMkTn+nPHhqUQdYZUQt3ixZjFxglfhL9S+Gv8DefruD5mcAlxD3EkbI5KMZl6VIo9B4vtLli0+juF74lKjthwJTfPAbls/kHhH/FPnF3GRDhkRINGTqUvfcmnQcgNv4Z/yYKe/oRhWM+AHwgsl+CHgiL/bjUwS8leDsRkge1/4r80/Eh6C4a+1UuIroTCj0WJ/8kpYzlnobuWBjdx5k8UfirgVhwe5mYuyb09pxZBEZGDUJIwhnQWGLTaphvqDuYNKCcPORUVEidPCWeyNOPJu41JCWKenBh0UxEVa+RWVEJq1t8Wyb5YjHOPOw7NatB7hwUkBufngU3RKlqu4P6X+EXmZL2kQaAKRZVSDIpv897EfmNYT0Use6oUVVMNJyy3VmZY1OYM2/9WSjHP04RuVOSRd4lLD4X4EeLGKVqt6Ca6OdN1Gv2xHGfMBsgvzlijyCtQp4bS1g2I8eyYu/p6Dx8KHPf3HO/ruOdwR4Abz9LZErFoCri1e4MXma5n//FAR3tvz/4At0MHORDdvYH+42kJTLbyaRZvLXX09Pf5O5iqOBAeiepmKsFH9Wan0u6Fml6Dr1r3tMrtddWnaf0Ax649FjLkZRyOGj2p8SEj0Z+GE1e6p2LjAqYeHGOlrA2NtrDs5TxLOdodD0rzJNHW6HbCLXNG8QVlJBKpuGmEMkSEvuvoUfO4bI9loYvbJ6u7LAzGUnL9FrMzRo3gmBHKvQIzFcV3U96NvIew5KSZCo4RmnPf3PnimFfC55YEtN3XEvzlqr0nF4KXrWxFRB8fCum1s1hf20wYvyZEvr70lqgu0GEHYcfVATkPArCwKlvYPLSt3U7Ydy0Alf+u5fLJyNZDtbfPvVDyXBNZAJvDuY0wkmte7qPiuryaAVj2R5l9choCarfmdPp5tLaXFrBuWbCyOQeaFrk4Bxk+ArFUImh0hgWFVma/rzYJB78K2Vsm97x6vNswR2OhZJmL7nFTHwU06ld0mNiYtXPCw9GJ2JjR1GUpxBz6sB4U2xmtx+fPLs+31mZKH3BAj/KzN1nbFYuNpa6SYFmM/ZNx461tpo9cmrd+4W67HokEuNdvLSdXWSEdlWt4UNF9cs+VhJNtQyw2FjVC5XSM0HRtmT5YptFxbvvofkV3U1c5DS1yuw6W4wzTGkI7rPha7CinDo5RWBZOKDpA/nL5Gc+pi8Vb5wEWFxPuuKJOuquc+DFyIM/RbynzWbYpslOK9ouqJxfpoAbKimlSGp6HFD0sLaMr/Z1iOT2yiCMGyumxRYT5ywrxZjm985qj4GdHPummp+iURu/mfp64xahdkAdpDdItfudsgj///5/gNvl9Sz9/cpO1iN5LeIS8I1aVe0f1CcMbjZk8CHnNUSOc8HK/FPVOGmajN5bwGtw7GNaO96Ru8q2e2JD0RsLjYdMbG/Zu37x586ykk/y68W7ZLP+844b0OUkvm+qN6CMjrKd3rjHlYnlWiuV9ilppVzm1c1Z8ULLiQ4r28cxFH5HZc4r20J3l9DFC2/Xln+STi54XoS8o2ktt3Cn6o1Ej0R7Rk0n5VsuVzlCNXiLctqzAafSprH4rHynLTRNjCz+tHNzKurGKbsVDIFrLMwet43kt3TY7xxDP18/b38Dzurk5PoNK+QMJjyvlbzW8Xm/R+XivCtUWzSTTy+cj9ufj1noFuIuiBuZo5Fk7Cix9VvsugHyXoB29gOLzcPsqy8+j0tdwHjWv8jbRRv5dA/mSdT2cuJmPXMPiWC3U8e4m3MKHs0CKQuNHL/DDS1h1tOECbupunMKaHt9rcE9jHWGj9Xsa9Q4cSS82EWawDbzWzGuXcMfRNM0F3Nni9Dh9G2ewT3Y7eJenMzgAXETXDPpk9bCDf93rAMuqmcbbuMPAkN5cWLBDq9Y8zmlw5/kz2JXZrSl87kX4fI0eZ2a7WqvAG/dfxOg0ogWYQuLrT7INb5y98rqPFZkg2HSh8zjps8dpzSesxYd9ja/h0fN44lUrAuKoTvYy0MhP9o0cnU1YhyY0YzOvb8FhbMUxtvcEf8ZwOx7FdryIHeyD7fgaU30HO/F97MK/oYWaWMrNcFzBE9A0lGi0WcMqDbUaOp0E/BhttJVJnByBbRxGEykUWFH4Mlx8MMjra2y0FHaGpvFOB76KUxzWBg7J0z0ZnzQ77bi3uC7hWR68v0Xb6PO4apwebQYfEC9/xIEGjzaFj7cUZQeo2FPMEfmEFRErDo3imqMX8eKRGXY8s/6cA5WfyUR6Gp+VcP+C7LwqobvAPtzh9hRP48uElhJPyTS+SngBozL6BonGLcrj8qhpfEv0v9xS6indmJl+21NU45zCb3lKp/BmtfvTHLTZ0FSsfPoMXGevfKHabe3yMbLnUZ7SaXynAEfOXnluLmR9nDjAHZzTe7Aad3KW7+WgtXEw9uEgB66P006HHw/w7CncjWfQhbPoxjfQgzfRi+/hEDlxD61AH92EAK1BvxW+rSi4gnMcO/nh2HVy+JxWCH3pQJKG14GfIKDhlIbLP+JCz8TULurtPN7BEU2X7HouYBIISVv6h4S5CnVbxXwvJ95RXmnGiM2zgdeFpyzjHR6cvP+VDKPL2j7Gs520K13KbGz6oHVM+8Q3rfMePo0SmV3En5yT6Qz+UkL/t+cyfkxrMMRYEbTsd8KxQrPtaGHxrVhri19r6+TmBPp7cOF9/1yOOmGbbzevUoZvnc1X4mPGf87LGM0wOuTLMpuxhbFOvkZYdQk/4Cz/125xRkPjDJdaOsUb5+SssCgTDGVJxlnTlndHuVuuItupG5nGyZ/VghP/Idn4XZH236LS/76ao1KSWfnCsVnX2qq4fQ2N6WRcSO+QOzAT8zRMr2jIVO0Uriwwm3m4m7J5OIwWT41l5jQVOHAamvMsnAUXSZuLWJrXb0WrEI6KvcRiuOGzxdzLPtD4c2eDp9Cqn8JLuHzUe4FKp6m8QCoybYDHyQSzRepxTdHKabrBMd+wtE/b+eLYzzjXwQ7hptQ+ZZWdaw5frlHbWJuDGaOabaOqxBGVU7TqpcVN2jZrUpllErfPtpBO+R8TkknifFGYiqboltOoEvsaszz1So7MLbMyb91LjLXd1nYP9fLn4yilQ7x2hO6lt9mjt5NujYIUohF7NEpj1ihCUXrAXkvauxP0IL3DGj1Kj9MT9C7W+D02zTP0fnv0AXsUoQ/TR22+jzPfaasdcODb3FN9AjfSi/RJehme/wNQSwMEFAAACAgAAABBAEsnAsfiAQAAQwMAADcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Hcm91cEhpc3RvcnkkU2FtcGxlLmNsYXNzjVLZbtNAFD2TzYlraBaWslNaShskDE8IpepLJUhQKJVcIdG3iTM408Yz1ngcic/ioaoEEh/ARyGuHUTS8lI/3GV87zl3+/X7+08Ar/HcRQllBxUPVdQYmid8xv0pV5H/cXQiQstQ25VK2j2G8vbOJwd1hlYRlFk59fs8nQTCunBQbmAFnoNrHq5jleHVWMz8MImE8hOjZzKVWvmhVmkWC5P674zOkr5MrTZfNwMeJ1PB4MQiHtFfhtXhgoQIejl4y0M7R67zNJWREmMHN/6r5gNPXHTm1dz2sIY7BBvqOJb2EixF9hgaAUFxmxmi37hIujtcTCOwRqqot0cZby5HaRP5POHhRPin/Msp93M6avZIJzI85MZKS70XuYOL/FfOXapkqP/WUZdpYPkonxs7ZqiKRIcThs5S7EBZEQlDwZV9PRZ5/1KJgywf8tE81Q10ZkLxVuZOa3krL3IcojkQqe3r1DrYZuhefasM3kApYfantC9Bw6/N14yXtJoSnV8VzfxUwHCXvBLukd9e8u+TT/v75z8g+RCPkH+PsU6SFSg10k/Ieo9y8bLVPQfr/oDz+RyNM7gLs0lmh8ybZ7j1rcjfINlGhWSTZIvY28RG94PNgvMptgr9DDukXcpYIbuLtT9QSwMEFAAACAgAAABBADyKZA/fBAAA8gkAADAAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9Hcm91cEhpc3RvcnkuY2xhc3OtVtlSG0cUPS0JjSUGIxYDxgvGNiCJRdiOFyxCDGJVxGKLEANJYDRqxCBpRpkZkeAslY/IC3nISx7y4gdTZaAcV+UD8k2pVG6PJhgTxVBJoKb3e+7pc29367c/fvkVwH18G4QHXgk+GTXwM4S2lG0lVlD0XGw+s8VVm8E/rOmaPcLgDUeWJJxj6Mry7ZhaynE9VjKNbc3SDD2mGrpVLnLTij3hW4amW0FI8AZQC1lCnYzzqGeIvttyyjTKpWnNsg1zh0EyK0AMPakzeYxLaDiV3Zii5gtGLohQhV2zjAtoIW+ZysTp3lyEuLBuk3ER7QznFNXWtvko6cWSYuKyjCtiwm9xro/aEjoYGhxxy7ZWiE0r1maa2wF04rqEGzJuoovh1tnluZlWiqUCF54tS8vpPMtQn3rjgMDjQVxFjwhsmOFi+NhkwigUKLaEHo8sCQ5RGb3oIzDNSttKRuCylVoMICZhUMYt3GaoewucBNOsiWLJ3nESY0Xo+Z6Mu7jHECwppq0JeIpdQzhygpbAfSBjCA9JHiWbHS0U3sFvRfAblvG+EEgq8mKGpBBjH8h4hFGGGl4y1E2GptSb3J3RbZ7jZlzkYELGOCaIJUWCoTt8gk0Vq2RkKUghnBLbmWYYD5+SEFXiEj+5acE4KeNDpGgXqlEsarb1dsRmlVJcqDgn+M5TMlRnerT2RNchHcJjGU9EtGRbyfMF08iZ3HKO4qKMj8QJ928YZo7bNaj8DQujZRkrWHVOnGVT7Bh8YRfvUxmfYY0yg29rWa6rJGFbOJk8vr35koiUUnDUVsT6DENruPoa16/nqVi8ISMHCp3P0p5xJ49mRHJskDDpxfmFhYnxtfREYn5uPE3plyC9bUW3l5RCmRb7EkaWCwU1nc+VRVYsVhK3jjJYzZMkbj+QpuOh2GWT2vr/EMrhFAkYU0qKusljeWUjr8REPAlm0Shp6sJfuR8fiTNM/huHf48sw3f/HejMxI8diZSh52gjDoUayy6reYaWcNXI0u1edWL4GFzaNjUHkKHW5BmFBlUaYOitni7/ZKtZoxlFzxrOtRdMG2VT5ZOaiHbDcR0GhDUtn6O0nq3cHHQyZnSdm4kC3Zucuv6KVhikE++hzKxBO7boY8iLPMUSGsXbRe1G8VA4Y3TlO/UVp5Ycq1WyKFDrMbz0D3RFD8GiryEtHyKwjyA1Q9Rs3EdTtGMfraK4tEcLGYpUtsNP5TX4CLyeeu10X3TgOr0LN2ic7iFyJ+BXXfi+17i63PsS1w7RPUt1ZBdy3yv0M+yioS/6Ek0HuPMK9z34uO+FQ1Z4Oe/Y9kBGGFFEoFMvAM/vuCxhoA6Gs7BE5Tg+dx3+RMTEoV2PdhJhAg6Stzh9I50HGBOOor0HmKSBmT4aEVziDo8fEBAmrXsVMgu7pAFZHyDdSXUrb8bS9z+iVsyS3dO9I5LdRAnoJ68DpHiM6A7iDr1BD3CbHo27SOIe1ui3i+7o7h0KNbvETSot2C7xME0yqkMOR/JI36UDfPLiSHO/M//QtS5TuY2Ma93p6hwQnDsOsH7SbMQ1+4LKL4lZJfpDFEAx2yKcudtUaZuS72f4vM+P9ljBGHP34Gl+JLp0F7ow/bRMjFyoKMaP4qkxrD8/wWSKiO44yM/wFdWCQSe+plbQadXiG7T9CVBLAwQUAAAICAAAAEEAmb3eizMOAABUJgAALwAAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0dyb3VwUmVhZGVyLmNsYXNzzVoLfFPndf8fW/K1xQWbhwElgfIwRJZtRBLCwzZOjTFBRLIJViA4D3ItXdsCWVdIVw6Qdeu6ds3absvWLVmSsjXrg3VbU5oGxw590K1ttj63LsvWrusebfd+PxsK9c65urKeRrLb/n7jB/LVd7/zfef8zzn/c77PfP77L38SwC56zIUa1CpwqHCijtB0UpvUfDEtPuYbHDmph01CXXc0HjV7CLWe1qMNqEeDApeKJVAJrRF90hdOjOlxXyJpTEZTUSPuCxvxVHpCT6Z8dyeNdOKIrkX0JMGpRSaiccLWgJEc82kJLTyu+05po6c0XzgW1eNmymfN8PXKZ5eCZYTdFaYGoimzz97O2iw1mDBZh5QLS1HrwnKsULBSxSo0E5bnbPPHTX1MlFImtVhaHxwlrPb4WwMlM7pkoTUq1sJNaDCjE7qRNoMpQr+nzOTWiqaNpMykFjZtLbuW4GbcomCdivV4A6GlGmQIK2IlZhPSnkqbzwtWZb1LRY/oqXTMZHg2YpOCzSpasIWwa5HrcJTpyaSRZDtu9ZTTxpiY4Mi6R74cSJvppM471+NWFR60cmSO6bxEVzkESgVtL6fNaMyXAUCLsSPa0K6gQ8U2+AjLclNEZUKNwSGywpMvKy9Yi9twu4I7VOzAnTyjdGk2zUj2x1I6R35+zGTSq6u1dEjhvMSq3Ep9RizG47zaEuzEHhWd6CLUR009qZlGUkI3Xy+/Pc427UWPgrtUvBG9Bbr550SVcS01oJ8xreweFok+FfvRT3DEreFVnrIa3k1YmRsOjSeNR7WRmO6CH4cU3KMigCBhbY4ebEeE2Ok8j0HRIpPRMD+05oMyt1ABLkNmMhof6xLuGVRxGPey3kw3PG2CzSqdqGAom+2WuQe11HhQS7hwRDhhI46qOCbR6uTkj0YUHCfcUSFwC4JWPM/7uHA/HlDxIB5ifcbkhT9SDJitkUw9oeIRaLxrytRMvdhrc5HYgDBYJ13FKMYI3vlCukCjocySzv7g4RBb0z5vIpRKWSEclbg/SfDMH6GFWopQTMUE4pK6p9NajFO3uZz0sAsJnFaQFBZOFbDwPsOI6VpcoBjOB80e5wBOY1LBoyrO4CxhaU4P9iZHbCLNAbq7zKZVptljhO4Kft+vp8LJ6Ig+T5E5JwF1DmuEx39CxZvxk2xMpKwM4d2eQLmk7qpEvjfUoTJ3lxef4++fwlsVvE3FT+PtTKE/wFqExqzlkazJywtinL1m0fbPqHgH3slJY4yOpnTTIv3y0BRLK/jZgh4lk14SJz8vpeBOBb9A2FxFFZD4fbeKXxJibIimDif1FJspo0/KQv0KfqVyNStAIQON5RSx8RkVz+I9nBwpbSIhhPemivV5vuW6ikBoDVTRdR1kjjKSZ1uGrO0ZuF8l9Cy0Og9m/DMX7ucl3M9jjYJfrxwr8602lNDDLjyHWkmaD6j4IC5wpShpaQazsfGEp8j+BTcrhWYsotuxF5jLmQ/hNxX8lorfxocJe3+g1QjrElrSjFqqhYzMu954JKibWkQzuV7s8ZTWk+paJAUfIazPCQ8YfTEtldqvjx4w0vFIv3Rc4oSPihNeyBFU/k7/H8B+UZDeomCKcNuCQ9+FSxK1T2FG6u/LhG03aDDLlEepxx9X8QkpxnVDod59gf4GXvJTKq7g09KGpXie1dLQsCT+76r4DD7LtVhPGOFxwsDi877ceUT2fkW2+D3uwMqeV57C51V8AV9kfp3QJ0Z0aarXFvBwHsEq+DJhewUFg9YyeZqJEn8gm/whk37ewkO6OOxL+CMVr0pX5Mp6xh9ZgtfwJwr+VMXXpGdYWiDEtVyLRGTVP1PxDVm1nuM0OhbXI7LcN1X8Bf6Sl8sMTrBq3LGVdWMZvXvnhFi3v8a3FHxbxXfwNwTfAuXZWNNIRMOH5xK2uMIJAGLp36n4e/yD1eVGemN8BnDPV+CGV/A5/J9U/DP+RaaHw3qC9wl5FsHx+YqMpuPWBr590Wx4We3Uv6n4d/wHh8YoH0o0ic9NngpirUclpv5LxX9L9+qyGt1+iW0F/0u4OZ9ehtLhcSaucSPLLa/hdRVXpcgq0VT/RMI8K2N7FFzn09B8SRgqwNiFWZYmUqmGavm4UMFnGfaQGsNwxjiB5fTWUTlWcnJdCjmZaKqgrUKqayCF6hVqUMlFS25gnj9lsF4sEdAndQ6NZUf6e/ef6BsMBv2hUP9+bsLnpadC0S4XOWipCictI7RVLcX+JIfVstJylVbQSsKSWM4awuRiCu5iaL+I6amZViu0RqW15K5MSiULcHbOVdLsyOD8qBRGWZUVdQWIbuZkpVsIR6uAaZ6tyiTcXLpxD0rrVXoDbZDOdNTuTAkbyuZpQZY+gScV2szddG4iM0Y4nUzyCr7+M3o4LUL9Z4RkJLVoE21RaSvdyoQ7ppt9WlquKdYUnGBzR3KFWsv2xBkjM/c3GWLyRwYMM9NjzO3FZrWp1G6dgHVhAhdtI59C21W6jW4nHFiov1tKRvzxUUOuW6wx60bjkIt20J0K7eTDJ+3K3utYdgWMOFf0lZ5D+cbKoJRY2qNSJ3Ux8Yh1UcmKxuKDDO0V9XtudHeQ5WtfmbZuWcgf7B+8L3Qi6A8E/EPcPvi5LIo/TS1uHpVryVpg5ePWDUlVN6atRwmOPiOii7LRuD6QlvIVyjQnjph1j7WUm5XwKdbfHnbNOSil0KGCblE6imQynTD1nBc5JIe4GGqSDHL0LjqfdZfpH0uP9T2Ca+ZYxLi+pXxlLLNUT/FxsNx2Cy+bos63f7hKVEEl3cWrVEke84fC/MHGSvdYZn7jh3UG/VGru5gjLse4Ho+kiphSOrLiWwTCW4umVG1PGfdXi0QRy4g/HugOdZZeTPVUdY/dHQoVaZO9nMu84VyPaRMjEa1FUGm5rSjTFlKwFlzLy1OzRVCNtlKZ/G/Zbp06F+7sH2n8iZ6uISOdDOsHosKSTXm/yNomGPIQs5kpv8xJZBreVGMdPeSih+mEQo+opNEIt9Y510bjk8Yp3RewjJeNRrWw2MO910T+ty/mH8FtocwGB7V4hAmzJWAYp9KJrhsybYFg6GxCX9zLzJY3lm0tfdunxWJDUT46N1Ekd7VX4X72KOM3yudnGlPpGN3fRFHCI1V3b4t0cxOdmufWWtSZEHXiKt1HPDFBuKeq37BVmwiqPx7Xk9aFjM61l3nLW30ayFWEfa/YXHYLhR4lbKkqlBQ6W1D3y03l/TKTsR31qOEjay1uorvojdwP9/K3GtqHFfIrYcifw7iXP138z0l9PGM/P3lZSuRc3pdA3rZLUD7K34j6+XMZrwZsgQNb0YBbefgA3o5akaMdPOrktx/xvgjlMpYefwmNy1c+Po2mKay+gqUzuKkGAW/bFDZMYes0vFPYfgU7Z7CbEGyfQTfhaazlh32EKzgw4O2YxsFLGLgw+53LOMKrhYIifF+J8ECHLbyzwxa+v9PR7nZMYVg+Hn4BI9MYn8KpZ6A4LsBROw1jBmYtjl2YfaX9ogWKGHcT6vizDevQjiPowDC24W3w4cPYTnfzmyHUXccOBRsV7L2KddexXkGan2d5nlNBvfVGBhTcjxrr8V2zAm3xu9rMO3odS+ggT3Awun66x1IkwEgG8U4b0xX8roHH3yeYtl3GOYbhx7KgvukKzs3gx2sxhbdY0Dw+YAPV6WizkOl0up02Npo8WeC8q7PO2+6um8HP1fC3JxjOTsXbUThQ71am8ItPw+Out35ucDvcdTL2y1fwlIzxz/Q0ns7C+KzbkcNxJ5by5w404k6s5Z/reGQjdnG47Oag3IMBdOIEupBAN96MvTiPHrwXd1kYb0TtLE+rsyDbaeGU+bsX+B4iV3mLYsQGOFrfwYjVWIg9zDFYz+OvXcZ5huLXsmC99wrOB214bgDT5nyYxOjLeI6nvi9r6NfEEW4HR+n7a1nOlq8T9Cz5TfJkyysdbsXtFNR+Iyv+9QvoKbOrN39XdoW1SR1vclGc+7Gs9Fc7LoJwC55kkedtsLdxLgN9WIX9/OYA5+bdOIaD0OHneQM88xCeRQAzCOJVDFogd0KZ5fieA/l8HshX0XodzQo+xN++C88+Bc9fl/9H8jx/f50TIYP5IHPGs3hPBnN8i1lBMj91GZcYrJeC7Zye0y/g8gfthLuET7Z7p/E7l/A5fvP7hVl7ezZrv8RZ+yK+Ijn71Rn8cQ2O8devy9c/n8JfzeBvawSEL7S1v4x/BBv0rzXIy96tVqIMsfNDuBn3YTOOopehOMwJN4LjDMgwTuMhC4Db4ZjFGsnDpyy7L4H4Q3I1b4gz+BJdwyor23fZhh9mwz+Dz9pU2WdTZSNb9Z9kUdLyiwESL8Hi2P+xlcvw5giPhDk5IpYSdaCAwjNA99IRO9+djKMi+Z5lPA6V7wpIzvaL2eDloe9x9DjcDhvA9fJkIXit09nhdk7j+9mI+aZEUsdlchx/gepeItXOBmq8Qo4ZauIQdtjL5YLRMxeM15gpJAemaBWTAnPGy3QTMEXrLsy+moe81yogJxn5U1iJGKM/wQEYZ7wNNjfObxJ4nLF/DknL8A1wXsNKRvk6GjNhdxUt19GqULP1vK0kxYcYZQ9aMyBhXP4jlHi8bYo2MrNfDLKVA6+guX2KWj5NnmewxNueqR3T5M04g0OdNtn6rraC9VHW9wzHzFnm/XPYhMcs3VTUHFRo0zW4+bNEj1CTS3oM2/sefid6NHnbeOeOabojA3uuXNZZe59mKW6UbKluW2pN++fQ7H2Rdotwd4FwRk2XFVoPsLoPWqrVglYzAsetCcP0gGVJDT3IY2HSadx6OkkxMui0Vc1qOX6TZGItbaNmSqOBJukMnYP7/wBQSwMEFAAACAgAAABBAFJsRKyhAgAAqwQAADIAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9SZWpvaW5zJFNlcmllcy5jbGFzc51UXU/TUBh+Di3rWsqYsiEBdXzbdbgqfsswKmrcAiMKMXqlZTticWux3Yh/wH/glRdeGJPdeKFRhGjipRf+JmN8z6FC4pXY5PQ95z3v+zzvV/vj15dvAC5gTkMXw2Sdbzq1jTXuOxthsOlFXuA7tcCP2k0eRs5dvh54fmRARbeGhAkNSYb0urvpOg3XX3OWVtd5rcWQKHm+17rCoFj5ezoM9GgwTfQixTD9TxwTyzz0eMTQXQvaPkGyssBJmziEw6R97IWR0FaENmMiK7Rqw41a3ZBP1/14A+XPpmTgGI5ryJkYwShDaj/wRbf1hKJtej5hW5VKviJsx01MCEOl6T43iGfKxAlYDJqM6Rrxq1YlXxZXtihGgTK3yuQtcz5pogiHbKpL1ZsMxYWDJD5LfvNBnTP0LXg+r7abqzxccVcbpOldbrm1p4vuRnzWCaTl+W1eZzhNAR2UKBmEC4G/xkOGh9bBnP+DrFRrxMNhLAftsMZveSIJM7YsiqaQWZVHrduB6LFZ9n0ezlNvIzEQiV0onIKYQ9AaFHWmXVoMmJQ0I1JmpRT9p+aAkQ8wBwUJkll7G4o9vAXdHtlCnz2gbqH/A11QEek9IN1GCX4MOsYJeAIZTJKORiCGeoaktLphf4KeeAM9g4EOBjMYJEU/rT7uiSu1/qJ5PSd0PIOhUbLawdEdjL18DU3pQBM278TMSmaDJJAnPhsztOuBmlpRf2JYnWd0PIOzMf0iZaWQtOzcZ0y+QvorjAdqLreNfAdZcZDkj0QgQvl+jyIBgVSU8PThZ+9oxAqcw/kYukR5i+IeKXxHpjBC8LZ4vYVW6EC1/0aa2UO6KpCS9ENJxkhTpBZPSsSj6DrF8RHT+3XeBRimRC5K0Eu4LCXDrKwFk6uEod9QSwMEFAAACAgAAABBANR3838WBwAAHA8AACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9SZWpvaW5zLmNsYXNztVf7c1tHFf5WknVled3YbhNXKSQ3wU0k2Y2SBkqwghNH2LFUWUos10kTillLa/vGV/equldOUx4FBpgWaKHl1QClb0JfkJQ4qcMMw09lhulfAPwlDK+zV7Ij22pw6KAZ7ePsOWfPOd/Zs3v//K8bfwDwaSyH4YNfQ4CjDUGGrnNiUSRMYc0l8jPnZNFlCB42LMMdYvBHY1MaQgzdHlPNNczEmHDmx0UlDA3+dnSAa+jkuANbGO4tycVEsTInrUSlai8ajmFbiaJtObWyrDqJCXnONiyHQSvL8gxRGLZkbyompcl2dKNHw50cd2Erw8CmFPYVZNWQpC2Qy+dGGPZlb0csqZzo5bhbbaiZtjUnHVfRtnPcg48xtJvCcUcqdnGe4c7szWilLVfOyWoyjB3YqUHn2IXdK6Fq5mAIGZY7Jcya9EKa7kAf7tWwh2Mvogyda2JA4V+QFwqScOiOxpriQ6RkB+Lo1zDAcR/2rZH0BILy0ZowKRJbo9n1sCZjZ8IU3f0cB3A/eUXxcA2rJksMB6KZ2O3H7JMcn1IxC5VkRVRdWepR+cVxCJ8hS0SxKCtk0uno5jQn13maaXZ9tmYVXSV2zEg1BJMqiEmOw/gswTZrV0eEAmh39L+IxaZUDI9wHMUwRaEqXWFYw6bJEGkWTdmmKT1hipvaKsXxOQVvwDEel0pFSjXHOcaQVgC7sipcm7Detga0dINO5j6IrIZxjhzyDD0bWciNeeHk5GOulyVnlMRJjgkUaFfLI9+1orsZVw0PrTnFBbdqWHPK5lMcp/EwQ0el5qZnh2ccaZGSQy1yo0W2bCSp9DnL8Xk8Qg7b1aw6KmT19CYRXsmd2801te00xxchKEJFu2a5w+RFgHI2HUYRJQ2SYxZza4KaryjsBMHaJssV98J6XFbWvYpjcJzDArF62hlYWlHLHBZs2kmdfyJmFPFRjqoits0aVcftAYPLUcMiQ29ZLEhKs6JwTxnuvEo4V1guHcbeaDqTaY5nHaGksv4xjgt4nMFnzzJEW53aVkar1Psyx1dUDQipgyy8uhqazOenx4dzBHnnyv5e2fHTyfQTMZvPHR8pTE6fGH6oMNIG7+c7TQmSGs6O16mUbJ2FsfzEpOJT5AYbDlOSjZzIp8YK0/nR6YmRTD6dU3p9dIoKxpwl3FqV6tvJtRX98Ea3bw/9oSQhkLJLUl0WhiVzNXV1TIoZUxVTR1K7J7qudrQo0pnYlHLMFcUFsqohPrhOsIWxQx+qLEg1Z04V3ZBcNErSKkqFdKYlXgz9rVda7sjATVGeKYk+cq9vP0NhvYOZjxpV5UC4YNeqRTlqqFDwBsM+pZgSIkeX4PjKLd11zLZdx62Kyrh05+2SsyWIF8L4JV7U8BLHy3iFCu9Niwxr0V6QiaznA0mIWVGk+kZnsKPcPPugOd0bQvUNxoRVMqXTl7XthVol2cLbDxGcvFCR/9tifctby8Y2rqaEaRao+Ce78BrD3s2V1qktGn4Vpiv0EsdP8NMuvMGQin50TAmWt8J4G+9o+I2qSr9l6NtgcV13vVCNrkDx/P8figb72VtfNevDGsIVBiH0+otRN+Wsq5NFum1JXXkvS7pwiUwlWme6a5SloxuWLvSqfV4/T3WYJkx3BnSzzuHoM5IOrtTdeUmMTqV+ydMBSFuWrKaIzVFPyWA9qBqW6Fm7qdBouM6w49aspLfOjP2Evo+qZzu246tYoHvkCVVL8TV6h34d9ur8G7T+zTXr2/GtpvVv0/zJpvWn0KPe4jT/jjf/Lv3pleaN72709KqlPkh/+gAgzu953wV+GgG98etg8d9De/g62pcQjr+LriVsu0JLDE9Tewf8XhvAA7TNII2fwfdJKSlhR0lhO1H+OvA+dsSvIvI+egeu4eNqSF2p7WVogUsI+B9oiw8sIbK17SJi/bQaXsYnGJYR8+EimUCUbbuuIUEbe+MlHFRM8f5dN2hX4hv0YVWqfxlDPpyqz495c/oGeAmBK0Q6+Ce0kweX0KEmSudgkBhGqfZrEW0ZGUYb6mp0guGPmBwMKT2RUCS4jCk/Tl3699/ikWDDnjONQPi8QNwPTu0R7KaX5F4MYwjHkEGK3msjdK+PwUGa0MngBXrGfYAs/oJx/IAk7kFo51H2DxxgB/lxDd3/RDu1Gh78O/Y0QHuW2udWobmPKAqazjhTgWgNyEkK/QRZVKAxvVMboqpXouHV6Ly9Khf0Vqbo/0P8qA4gHlEfddQfUh7vvIYvBF+B9h5mLqv5VczXO7PeVeTOxlzeIG/xHs5fXo1O2MvuM+jCWc9ryq6uhnc/7vKpqtcw8YiXhMD2/khgGV/y4WfojkfaFFy6F/KDV9YpHUUEx1eURigRn/cYLpIkaEafTfg5jXqI9gtieRWv49d4k+iX8W6D3k2n73d0cq7iGpkd+Q9QSwMEFAAACAgAAABBANm2SnnQAAAA+QAAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQWJvcnRlZC5jbGFzczv1b9c+BgYGcwZeLgYmBmZ2BhYeBlYGNkYGqazEskT9nMS8dP2g0rySzNxU14rk1IKSzPw8RgY2m8y8zBI7RgZRDR+EuuCSosy8dGvNMHYGDkYG5ZTUMv3kgvTUPP2CovyyzGKgTv2s/NKivMQcfcek/KKS1BRGBhbn/JRURgZ+n8y8VL/S3KTUopDEpBygCFcwUGlyqlsmiMMDVa8HsozBkIEd6FYQYARCoGuBJCeQpwQUBYmzaWlvZ2DcCJbnApJcEFGgSnagCDeQzcTAAwBQSwMEFAAACAgAAABBAEI1nk6RAwAATQYAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvQXBwbGllZC5jbGFzc41UW3PbVBD+jmVbjqOmTmlC0jq9pU58KRWlkAIOIW5oKUVJAGXKODwp9qlRKktGksP0p9AfQF94oDM1vQ08kpn+qA67x2pz4yEPPmd1vPvt9+3uOa/fvPwHwA1s5JGCpiNtIIOsQGHb2XFMz/E75vrWtmzFAtlF13fjJQGtXLmnIycwrpz6seuZG6GUtozz0KGNYBSGjhMGxnBSYLYtd8xWryN9sxcGO27kBr65HfRD3/HMRq/nubItoHcd3+mwddLagyXIep7gFOYpA+/htEAmagU9KXDK2iNpx6Hrd+rsNmngfXbLtX6WrQdRv8uH0wbO4CzFBr/6nERs8umMgXPsmnLbo7iAizouGZjFZYETBziQeKfdbniewHR5H72VwPOoNiSoXlGAcwbmUSb3SEq/QXGFfRytgBhynqqBGhc50/KkE/LJBwauwqQquNGtbi9+qIq8ycqvGfgI1wnxviu9dkSqy5V9DCw3ignzEyzouGHgU3wmMHbwb4qVv/Qdj2InytbhvtY5TR2LOr4wsIQv33ZVudwMAmLoE68dx+vL9fsCk+XNinXEg5rUwE0dKwa+wq2346MoNMLQeRhxBaMhm1L5p/9hcViTwIjtdnwn7ofU6tmDM7F4tPNLFJFeCdqSB8j15Vq/uyXDDWfLo5M0DQzVdJ5Kd4xhJCQ9lCQr4lDSe4/mwY6d1oNVp5cgZt3IdrpkrJaPBXksp8qmwNyR9i4erRaLzdsU3ZK3XaZjJBBX2RXXaG5SdK2zEHxjyBJ8JdROt0Dt55JvuqK03iY7ha/JovFNIjNqvUNfV6CRBRSqzyCqr6A3n2FkgPwThfANrXmVbwRpyidwF98mkTGd8z/LrzBKQQWrVn2K8QHGeZ8YYIL3qQGmeC8OUKw9RZ7M/AucT+FHPi0NUKr9+S7TJeRonaJ1GgVSM0V6LqBIrGewQKqWcJ48LawmDNYSBjNVQemqGuViq3j2EYxhoorAEyWf4SdJNnCZ1hKJmqPizCvwNTqlIhQJlS5qgn2Xdq7LPIvZxUXW8ghnhrBXBH7DGAvYhZ5+jLT2x7ssWRVWU6gZpErL9FphHd8luHcSzrPVf6HXdqnutd8VxmntMX38hQ9r9HuBj1M4jGkqTHrHcznNooeNHw9ah5VIK5eFQvZvpJoad8Juppm73cww9+f43G5muRN2U2cVdjPHAuznWN7rwDDR9WRmvqevH5Rl/wdQSwMEFAAACAgAAABBAFhDx1OaEwAAISwAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvSm91cm5hbC5jbGFzc7VaCXxU1fX+zix5k8kD4rDIgMKAAUIWgqioICiy1EAWShALautj8pIMmczEmQlI97pWba3VVoVu2lpTW9uCwhCgrdaquHexdLXazVa774tV+X/nzZvJvsjv91fIu+/ec88963fOfeHJNw59A8CZnnFBeOA14DPhR5GgdJu13aqJW4nWmsat2+xoRlB0TiwRyywXeMvnbzIQEESa7e010c5WO1HTmUpuj6VjyUTNtmRXKmHFa+qS0fYgDHiLUQLTwDgT4zFBcMpIm9bmngJfnNsFs+tGO2KpgRMEJzjidmVi8ZqNKduutzqDKM0dPcnEZEwRBNLUgrvTggl1veQkJYuplKt3LppMRLtSKTuRqVmZ7EpkViV3JOqsTLQtiBMxTS00nRKW187fpAecbGIGZtI+0XgybTcL5tSNgRUPnSWYOZR66YyVsWtqE832FUFEclqUmZiDuQJ/TKcFs4Y0TJ+dS3VXuYn5qKDH4snW4fb0GrN1aQmqUG1ggYkaLBxGuj70guJYelVXytoat52w2BJiMC0ycRpOpz2saNTuZOA0lo94sOvzpfNHE69sg2012ylHysUmzsRZ9EKKc4LKkY/os1l9ZmCJiaU4hzLTHYLRNkfby1bGrVgHfcbwnzs24iCWwRukE1aYOF9Tyh/NTZdglYnVOmOk7JaUnW7TNHmLiQvU5kWxdIN9RaaYu9eaWIc6krUl482xBM0tWww09Iv2C6x0mxPt9XqYgbea2IAm2qXZsUuofH6fYKyLpTO03oVg+l5k4m3YLBjff5l5EsvYKSuTTAmm9Ntd686Tw8W4xMClJt6uEocGk6jMlqOH0l5mwsJWypTghGBSnmsfdKFlm/uBTlMmRY1DELSYaEWb4MQOq91eyXSyMhfFMm0cMdoTGabz3PK6gRuXzh88VYJtaDcQN9EBOn1cPwxgKHR2UbizygfLNnhmCAXUr50mLkdKI7+z00445h+ANAqcmX6KbmzTCA4Rfbeb2AGmtjfVRfHOGVvS1PYVZUNXIqG5SGHSeKfi1Ltot/KhKOZvUpr3mHgv3sc0TtuZVZbdkUworm3JLX7AxJVO3NLOqYwG19UmrtEZr9VqG7huFCxfsTWZytjNAVxPJFmRSGba7FSEukUYGpEMnZmIcCqiQL8giGtxowr8IcHkodzpZO1NJj6CmwWemNp2MFUQt+BWAx8z8XHcRka9tl+ZjMcL8G+mSRy3M8mE4/gz3ozLC55Uf99hYpfaI9BmJZobt9upID6BTxr4lIlP4zOsXsNjdFPC6ky3JbWsxvmuibdqaI/3xfShIbI/6kdwl4nP4nPknLbtxApylrUq7edN3OP4s8VORO0AvqBgo5tqNDO+aOJLajRPsqWYWnzZxFfw1ZzzM/bI9aZJfy7VUrXXxP14gAFCFwvKRlIot2n+Fi1T+01kVeCg2tF2LVmKHg2IVAheHNKScliwZqyVpNdXLV0Jx+8158cUMro6WAOU+ddNfAMPEqhakqnVVpQAM7t8lG0ahBF808TD2k8UpaPJTjuttnvExKN4TFDCap+xYon0OnvngDjOR9EWpX/cxBN4kmZqtTMD4Gt4gDHwNFuLUfxf1qRCFeMp3KQHfVud+h0WjPKB4aur3zPxnCKhSTEaU6vsFqsrntFK0mPgB6Mld2dnPGYTt3z4kTrnx4LWsTlncNoOxMhR3KCif11/PG/iZ1qAjFh6dUdnZqeBFwl3fetZot1uLlTIF+ANMaB+qeL+SrBwEDaPem4VXlKE/41gycDNY28/NBVfNvEKfsfs6rRSaXtA1elnleFqWqHqRPEHE3/En9QMGgGNLbnWtFaX/mLir/ib4nvX1rTDRIt6be0Q1VHJ/2Hin/iXQpKdaM20OS2dw+c/yue/GtJDbQ1gvBK9ZuJ1zYIi+/IuK57WgnHMJPgIRUtuTdup7dR0efnaIVQdY/s1f1MAc0LEMJ8pflEoY6GNM9Vmlg/pvDXuQENGAqYUS5DNfzTZwVJv17asoFAJJuDKYQvAMOyGcEQIhpgq1TjBacMn9MDg6ifhBFNKhZcZw5VQsHqMkvVhNIRsAZnIJtxyKzAt3JqyOiI7UsmMzQocS0dSdjSZal4QabA67IgVSdg7IplkZywaiSUiBYfQUQtyhBt1LSCT6dsaOl5ONGWqhFkG8/AnmN5X8JVtVqqJQaFlhwhoCG9PU3tdTm3ZeNRssFu60lY8KNNwY7HMkJmGREyZJbMFM4ZHvbVp7VmK6lesX796g6C6jtxqWqw0G9ErOuI126xoOylqmq2MtZX54ZqkXhs01gEpkzmGzDVlnpTzEvEm9lJb7dv0silYNmQDOgo3lbwh2WzTPbyhFbEMdViZoFRJtSELTKlRieaNkQdTvtPKtOnuU01ZpDnst9K1iUyI1/TTtYH+b0AWc3K7Fe+ylewsU85W7AzE0jm1ArKU69qMOT5dZspyOZcl2Wn+0tpxD9OZbVF2vOM8IeVqz5WmrJLVrIUZmmZjcpMeKFhbPow5GE+2c2V3TNE3aOJWOj1kHZS3CBaNwE2Nsj6VjNpp7fNWX6GXUAYM7+5Sa8pabYGKo/m7OEFd6kypdy9ovMAHpVHWG/JWUzZIU/6u5QhAe9qt6nrDMaMi7ZT+gOhSONl8IWuvbBJsHlN7eVwtKLPkbaZsli30f8a5W43WSxTAvkQuUZddKlg3xtozhm6AfI/KO0y5TCznIttEPBHUj9wX5PeOiUi/MBRLlBEtzcdTNt2pEIL4kRqh1ZQ2idH1O1IxBdyyYTn2ucIVU8t2U+J6FfE7XWBACEL+LtY4lr2IdJpyuSYPTbDRtjoCktZ2cYdtdzrLXaZs1xutv5NVLaEzV5iyUxXyMyK1943Iu0x5t7Lws5OubVa7vteU98n76WkeyJI3r3zsLrnSlKv0mmek7LhtMcRxFM/74fznfdkdIFgsN8iNhnzIlA/LTYKTh/yKtTHWYV+YiDHWzPraurraptUrGxtWMVFmDv3VK0+/VPPvZlM+KrcoOO2wlMUp+W5g2F2EF7rpY6Z8XDPUl4lF2w25nSWhf9KlUl2dvGv2Sfa07DJlt3yCF32Xae6mPfD7Q25Wb8zyKVM+7aBDLM+Rbmu6aPXq9VRvXP6Dg4tovrrGleuoSW3DqtVvI92axg31KzayJNZ6aUv2PMVNsdaElelKkbi9fwydM1qQDUUwFmcv5//D3rv6fuibT2DyrXQqxwS2yXZDV8dWO7Ux9yHPyKR21jmfX8fxlhZtp0DuyninGlxg88dW21LzdCVyH2r9VnOHenTeiHc+99JLr/IUJ3Nqm3WUu5prPAybvoX8E1wyOtXxG1Bw6agYcPzc1e5nlY8xGvqCeG5r+ZDd8xBfSww5SM8OqKaciVsdW5utstyX2TJ2BJ0jV6c3o93Y8GiQEGf0mXE+m5WdLlg86H41Bhuphca7rBw8LztNcPHoiH68+vK4E9zj8h+AyhYNMXcqb6XuXP/8KVtoyKOCaf2+z2UIfQUcYwPWxGOj9pqY5p/pXqIX6A5B6fnJZIb3Oquz3s60JZvTE4rkyaA8JU8b8owpz8q3BbN7mccS25Ptdk2dIwp3WC1WNJNMsZiUdPR9e7qvydxNuQMuoEpxO11Wl0y2d43ilH4bN+7stI9vMXfkyHvnD15dacXjTQyBpaVyYIIh39Mq8hxv/nwrkqNB+YH80JAfaR/xYwLmoO05dXJfm9fk7XLH/79dXPKLR+7iBuoYkJ/qpV17dylFEfV9QfV90ZRvYXqp/MKB5bE0mJu49Ve69demfFNipRLjxG914mVTHpSHSuV3vd8+jiNhaPs/KLc/mvJ1+Uap/HmAZCOkdime5O6/6e6/m/I1eaCUf5Dg3L917j+mHJLDpfKq4O3HLd+YqALymmC5c0vmbdqhHnyXrtKrc+5KF5EFkQvTusox4UCZBuQNgZd3vAmGh61oiUdMeVgeYoLXJtgAOmhtpw2Pb9TfNuU/LNH/+YHf+VjCp/Mt0PAUC+aMKW4NT0m/xmooUp6TI8apKIFH20aE5TO4mS3PnXzzSApT5a7ed7yKafLZPusevn9O7i68fx4h/SUlxyH9BbHznIwpXL/HWe/m+wzMdHjNwVznmcXn+JwGKilfIOW9fGuFz5HnzIoDkIrDMDYfQPF+BDks5TC0HxM5PHGz7wDC+3ESxxFOz96PUyoq92PeXqdr+yJ/zoDBn7PJbjrFOYnHnMxjZ1DhU7AYZTy0BgvdQ2fzTdQIFfsw7yAqBfcV+BQ5K/MwS3/Z59JXUUSdLVX6ikPkiYM4w4Pe04OOEpU8uQqz5Ev5k2QCvJQIuIc7g/tw9hFM1dFhLKMW5+7H2RVZnNcNg4+VupDFmt3we+9zyX37UasU7us+1O7CuALdJHfa61J57zuMevJtrMuRrD8Itrb1VQfBxm0XZnDwDsFDiDZUVh+CTfEOIubFRd3HXqyozCLpu89xneqz3HHpQup1KqZiER15umPHGpyJJTiL62fjQo4uw1I04xy0cCaBc/EZnIe7sUKU00QYM70lc0pfxyQD2wxc/CpZiHyZDsqZdRlNo213+DDSmyumH0IXcAA766t8Wby7Kov399o35FhxDaVqwiRspEwX0s4fL3holevREwt29u3NGy6Lq/YWFMsx2sws2EJmFzNiL3GE9UJK6PN7ChxX6xSfJ/W3/26MO4xrN4c+eAA3PNjLdryjyGVkblG9rXmW0ynkVwosGxgkGiYnKDspON9Xt5cnBWBSoGtdflOg9zubs62c38aVNpSi3eFrwNNokJK8zi/wPtMVd3pFTtYPOw525e7BR+negdGaYI4kKeBXZY/L5ArXIUso2O2V3HxKFrvrq/bhTh3z8bFdmMy1uytC3VU9uJdMlVIXK/fhviz29EZQLh8z5NiFcdjOjNyBCE+owE4swLscTQKQ17DA4LxHfyXnSnEp96gqC8l3X/7g3XSoQgLfJx7AASbhQRBQvlbhEuzHvoFOfj8t9gFm/i2M2lvzHimlwntpzNxR9a5HynNcHqo8iG+pKOHe9yMeZsxT+/AMHVW5p3BEDiZuzztk7nkGomR9vzxAgnud3PE7rKdqTqrUlT149iC+6yW7bQfw/T0DEOcTLnDuYxQ+IZe6Ai6izOqRaQM5VLmSHR3I505K0SYxV4pmWkJtkYfThqoKzf0fKoD9xIPqg/ipQoOTLHdXVLtRklNxGjkCn6eX7mE83ksvfZHW/BJh/75e70WY2q7k+6nv5Ui5J1/mSr7gMF7gyT+vr6w6hF+451Y55+4mthNQq/KI+msvBvrwqzxlDzP+flTjgd5Tq3tPzfJU9oeuvf5Kqwf4vK467OvBb5f4q73VpTVZ/D6LPy8pqg4XZfF332VZ/HuJES4KvZrF/zSimSUzw0bY/xCWZfFGN9aFiyaKx1mcURH2H9Gcd8pONwJKFWH56cYc9Um46JBQzYNiOG5RLoeIJJwYT2TtVSeXDlkKd4B1socl6CAh8xAdRDjB1xzVTof/DSxnNDGW+GeLgZJjtILBpy83VVjTZwkTxz+LHF/B79xyM48mV6fdNVFC9RWPsVZMlElZmbIb5mGZtrnqgJz0YOURlt8998vJlVk5paF6oszPCocLF/sm+3x3I6SEk32H5DSCMck5eSdKSXaGQ3ZmX1bkviQr5+xCILSsm84MdbtvkW74Q0eX+HlKbud5YX9Wzt/TUNjKWJ2F25hAa1wDLSGGgib04ZtE0Ie5+ggj7VGcgcdYY45gLR5nlXkCnXiSiPIUrsPTuB3P4A486xivCsHXEKJpAv7XUW5IlYQC48etMKTnGE7QfyMXdS0nBs+cpd+O3Zg51a0dCssnZeUCpymQddKnvOfg/Tn68PsElaOlQW1b3e0nc7Ou+iuGyMbDJGXX65JG3D4i4NbpoajZYbvUl3NWGc+uqKw6AoMt1SQ6y9cjDTRpVY9s7JGLcgW8N8xyfPY6FjkVnmOEeq9TfDV0NGh0eEz/kV3vbGEYLfXodaFQUn1OEZoZ9hEzsnJxj7ydGVtF/JCtLNq+gWfnqko3Q/0LebSdQY68kbgcV7hgdLKrfg6MxHZBwTmlZWDNv5IBfhXx52ZWkI+S3cN5AeXnPKGYFD1h3z7ZphW/cqJ0MGsX+52ZHknuwgmcS3FuNwwfEdy7uGhy0S7MVHyf7N+FYHWPZDhf7ezIyo5uVlCuua/v3IUSZ0gSIWToMGw4wODbG/Zl5T1LAmHjCKaFA8rWVJa5c7LygW4Ew1zdL9uqqsOBrFy9y3GiPxwYaLlFrPHA1dTmGmp9LevjdTgNH0QjrkcMN7By3oj34kMEzA/jLtxECPmIY+EXMKH4NcbyeXKMFjIcSIjmvXlUGNaEiGNaoQYvMRaI3dHgFK1cr2GCExfTUTyIMvdUVkeV1bAEHn3xFx1jtR+JJheAMjxNIRyP0tvfKjSLNzMYNRuqNUunXzNJrolNkus67pfrs/KR3RhfkZVbu4+9VN997Bc0fH2P3JGVT+7llhPJYgaN6jxlmiYU5shtrunnOiF0AVfXcr2elOvY7NaT5q28tzRyfT2hZYNj7nEU4VJDHvGeb8htzE15zPHgEXncqbQl8gTnviPf5d/vU+qfOO/Py8/4V0c/l1/KS+7oN/KKO/q9/MkZ/UX+Kv9wRv+Uf8l/HQ7/c36+7lIek1c8Hkd8n8eLKo+/SP+5oeEpQph4GKFtw56AJ+gxEf4/UEsDBBQAAAgIAAAAQQDfzhFuOxIAANMrAAAqAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0thZmthTG9nLmNsYXNz7Vp3eBzVtf+d1WrvajUurKuMwYsxtrosU2wkU2RbgIwkFwkZGQyMdkfSWKuZZWfWtgyEDgnVodsQQhcEQ8CAikUwEAKBkEJICAnppPfktTyeH865s0W70qqY973vvT+i79spd+4995TfaTN66+P9LwFYTn/zwYUcAbeCXHgI07eq29SKsGp0VKxr26oFbYJnpW7o9qmEnMKiFgEvYbEZ7ahQI2qwU6voUtu71Iqg2d1tGhXNZkQPrlejtm7rpuGDgE/SzSfMLqwfptxkR3Wjo7quqCUPUzBVYJqC6TiCsCikbasIRjo0oyISNbfpFlOp2GrGooYarjhb7lRvdhDyIsktCIX1k2OmWmAGYabDRMzWwxXro2ZE44ea5YMfOfIwW8EczGWJIzG7Jhwm+BNcOwsa1Eh1UYsX8whz1XDY3F6uxmyzPBjVVFsrt+VulhfzCbntatjSvDiacIQzxWxvtzS7PKrx0YsAwW2YBk9YyBPaNTvYWd6t7ijfrup2eTeTWMSqrly61IvFbA/5JGKGw7w6aEZD/LiQd+DHckIxk1KDXTxYymuYKS/KCb42VdK09J28x1IWZ9lJyypPOMGLZSyRZqhtYa1cD2ndEdPWjCDPOYFwnNxHN8rbw3pHp2T14phm2VY5q6g8aBoGI4GV6MVJBKrMxwqcLFCloBorCVMydERwme1ElekGj0Op+p8j6SNFI7AlwD5WMRrNYV0zbItRbVixbi0a94PViTuB0wkrxnIBS4vqaljfqUrjJdxujZYc1aI+nCaRfwpWSzddQ7gyHfDDHlI9ppNl7pBO+xOtiUeEMxScibMI3qTMhNIs1EYqJqmT6nysxdkC9RKfDRn4bNI4oB2bBZrpxuBJTGId1gtsULARTYTiye/O/qZalt7BsakgXZur2YnjXsRSSvLnKGiRtKdZmtbVbK7SOnTDYAMJnDseDjgwhmLBJA7WJ+4ENhNOOhwcNKWhoFWiYBO2SBRcQLjsf4aCpsPGQNNIBFykQEUbIyAp7bgISKkkqY1qH0LQBNoVdKCTo96wOOsickeVg3suR0C7R6amdOMnn1fnYSu6BMIKusG2LM+WmiybQ7/Ei80KtRZtdEK0k3eYvB0/+0cnPh9LGFFwMSRYtB06B1pCdbZMlhBQDXXrRkWNPFaPJle0WfJqK4hhG6ssqkXCelBlkjPS5tYZttbhaGYHegR2KrgElxKmDs9oUG1WVQ7vwcwX1tUV1fnwKVwucIWCK3EV56pR1Hg33bBb1HBMc8qDOinZNQquxXUsWTwzElZ+Ysm4QpAUPy1x+RlCyVi4HK0SZ92NCm6SRU0uW6xNk5i4RYaEW7lqmCAEpFAg8FnCkuEH7O7BWDTKvFfU7tCCMTmtdkdQc+YL3D5OceT4a2qu5O9OBXc5/AXDpsX83YPdAnsU3Iv72HjDDKYWsb47NHu1GrNYrXOSuHXmNHdGze0ytTPL9xNOHIsLLRo1o1ZFTczuNKMJ/0sT4AHC8gmWrjcZXj0tuhnOXOzDQ3hY4BEFj+KxDP5TvHFtwvw3aJaldvDNzAwJEqbLx+N4QuALCp7EXsKRw7pvjxlO/MwItUG5O2FWNoNymH0aXxR4RsGz2Mfl5WRgyD4R0qxgVG/THE9mP2oYK45PhOs1GYQ2alYsbLMHPo8XBPoU9GOAcPwnoME5jYs9Z6RR7daYxSWF2ZhJA94ZMTsW1Xjz/RgSeFHBl/ASp8JJrGHP7pBpM9NaCR37sEuC9hXCaRPA5hyjyzC3Gw7T66KpujwFHy++zKoPhjXViEVkycsg8+IrBMF0mCxXzm8wfiyto5u1w4WyD2/iLYGvKXgbX0/GeFvv1irWxKJq3F08ZvsatceSzrI2wX3GjGpJ5JsKvoV32Ldss0EPh3XLiWVrfXgX3xH4roL38L2MSFlvGh3O9DhkJfrWZkGyF99nN2AbcmFt9RjB8mRkljH4AwU/lAE4hwtvGWd/LLf5iSRVl9UpVuBnMnb9fDg7/19Vqb9gtE2A2UZtu2NnHz7Er2Tw/rW0QJb43iQD9Yf4rYLf4feOqY12vYMNUDWq85rI15J7Vkun/6OCP+HPBCWeg5KOfPYndeTVaWRSbvxX/E3gXxSUSjeuPGwKAv+W1fszvMZZUOuUCBmp4z8U/F1iNkczQrKY/EjBf+GgLJhMK9EZl0y6NS5a6wfwsYy4h7jWZT8frw/nFpwrHTXkFBNTiBRyUQ67GgvItQ8XaoVrJ7u+qEVQLmHp5Cu7eInlgyAhC7PH2HUoTyEf5TN6tslCZF27LOkynChZ+wiawiFvPN7Wxs9emsZZOWwGuyp85KYjGMLkJ9RngXCWbSblVi35NJNmCZqt0ByaO16HMUoH3PRbbHbChnEKqzE0l+HPacVMIj3k0zxOD3RkRt4dNU3QUZMyWnzLBs1WQ6qt+mg+LVAoIGHrib8SYeTSQoWOpUWOTFqXRM9kUbu2qMUPwseSyBKFCqmI0wPrZZ1D2smJY3l7Zmjh4EolnBCplKu3sQvDzLT3LpUrVCFlyQtzOnBqYB9V0jJBxyt0gnyQ9i6tqceytW52T0M1zGbOQNzk0EkKLacVPLi+prmutnF1LefYMXIUVSlULWkK22xkEpagU7I2iZnBg8mYMXs4xdJphHl1thUIO/4XCJmaFTBMO6Aa1nZuBGkl1UisrxpRUKVV1W/SGoVqZcLNM9ub2MBGyJIWOFOhs6iOzShfVhHqCrNJMk6cHdVHx8FjVfvobKoX1KBQI60bL86ORUE2KbbGHJjRkc1eXWKccb+BNgpqUqiZzsnoF+tSS0WnajVqO2ynOtgsV2xS6FxZRbkNHha0eTynGIM7H7XSAnnYotAFklZOl9Yj6KJM9Djql7PaFArKWblOqMsnjdoFdXDgJm7dFk8u6sruZ+24gSxlbkFbCXOHySbgtVFrj1lq2Ec6HvbDRd0KGcSRf0632qWxfEHV3qTbnVJSWzWkK56cBU1ZeMhS+fAmVCPzTFQhi1j5ol3Vw05Zenw60eH+J53IxpghEZjyAE4B25KtiWPemmhU7ann9OqjGHL8yKEeqc2dhE2F42ax5Nvo6jQ4SToZ0SXVsazS015OraBLFbqMPiVlMaO1DBbCwsIJlsUTxhUKXel0jO3hmNWZT1dL17gmWZymmPDDTddJo1w/IqKNrWdB3GAfnZnMotFYxNZCw4UH3Ug3CbpZoVvo1mzAaI6aMafN86ihbXqQL4omtlGCAT/Hnc9Knm8jrBg/0Y6HlhvpDoXupLtYud1qz3rVYvTNHYOJzYLumaAgqGkzo6wCH91NNXkc/O5V6D4Zs92bazeukxa5n3t4+vxweTsi4Mk3fXS/NNRDCj1Mj8jX9KHQGP3qZh8XU48p1EuPy5cWalS2+YeviwS5XMT/VgriPnrBBMGB43mT3mGo8Y5v42EE6pWT4e/U6nGJjqpWJk3UvdoMMcPT6nVDa4x1t2nR5vibBrcZ0bgKfvCwXj6NerN0eG/9qus2Z3PjYSfO9oqJm/kmWw12cSmSYN2X8jgG7/v/jwTIYpVTswq1cqIOIG472TI4jcqk+wUZWiIRp/od1SIeDpWLRiyeJN4Op7H5EtdaY2ci9jfdknHCsfi0sNrdFlIXxWVbtIywvHBkYplcyuZckKDlvPRcVDlyYCnXQysZQPFvur4mZj6onaFLLqYkk1q5JMwlyCrTtC07qka4hu80Q9Y0D33VR2/SW4K+ptDbxFXgwmEedGOb2aVV1Du7yaq/XQ1y5dRDyO9Ov3s7PaIlFsU3OEs1QmHNWlRvml2xyPgSZyxs7olon+xhfMvx1xaNfrpaDYebuKysnk6drJVvyQrlHYVede7elXffUegV5+49H32P3hf0fZncfkBYNIpYXLh44XRGUkv3/O9rKTH9vPFbnpESe+mH3Kg44SJApYF4JxegqgBNpx8Pd10T9b/TBP1U6ulnCh2gl6fThyOWjoNxL/2SG4EEB4HtqhUIaWGN03QgFJNTAnanbgWiMaM8wG4X0Lm/6VB1bn9+zQVJc6cWiH9LD+hGwE4Q0RN90DYuLqVLsjQEpc4wtOjqMBcRGndcv2O0TxxOGe0Z34E88ZAg6E+E4yZlUUF/ySjFsk1luvHJqMQUuED0JNyYJxtKTvl++e8UzvlMnMXPnuJrFz3N9yraUvdf5Fku+WWFR57hkfd4jZvPe4r7QcVDEK2lOf3IewHKEPyt/ZjZWFbSh1ll/gL/kf6j/Av8x/iP9R/nX+Iv8pf4y/wV/koeP95/4gCW8zQmcEpr2RBO45U1iVM/Vr2A2uLnnZ8ygLpBNLqQcd/M90PYJFe28pLzEqd+nP8CLnyWuSOSx2L4nKMbJcx1KQpQhqNRjlqswIU4GSaqcDmqsRsrkUf76Dmu7FlG6uYVebzy/tI3IAYQfIaqPMWlz0MfgLkHxbPce+LDzhj/rDeQ7zlqANt74ZO3fbhsAFcPYUpriZzRj+urPLPcu+Et8PThhgLPAG5+pkoUeF6Pj9xRIF7Brt3ILxB9uLsXuQWiylvgfQWf24Op8vz5PfAUiAMFuQXePjw4iF4X5PbMZT7Lcx52Jc63YQE2O/fx821sP6mHKkzl45nwsp3lZ+/ZOJtn1OMUNPLVOpyD9Tx7A7ZgIzrQhEvQjFt4dA9a6HleuQX53oOYLTDlEGZACDwt4BfYSiTwuJDQkkN04SF4sj3NiT8l15xagXsOIp+P02oEHjqImXykF3gLD4NsF306Abo+NtzFiPKVhFxI/vcRnxcWlzjWf8qFPjzXh8FN7r0NpX048Ape3o3cnL2lB0AOoGewCuKiz4ascM9n82/h0Qswkw0fwEWOWApcTQK7DkLhYzoXvPu1uC6x+wCrTdJo8r/qf83/um8AX+3DNwbwbf/77vnu0AB+MIAfDeCnjYzID1tL3PNv78cvy/rwG4fXP0he/yJ57cWMKneB22H3X6VB3QeeZXYDOA2rUuyWs32Adgh0Mus65vN1AF2M1zDjtJvnRni2gTWM3Y242BFjDlyHeNCd0LLgyXzYNS1DIpf8yJmQ6DUmL/V5dXEf/j3pV4P4TxfuuB9HFmeM+NT9+G+gj6QDXjhE7lb5qI88OQPknUFTqZ+mD9IMFwapgPAyze+jo09PUlgwSMe4UbyAidBxSSIZXvysY255XOx4XAyzsI29dDujcwejsAfnYifr4BIGw6W4Cpc5EueAykZI93e8kwhQK2Sg43MgfS9a7EQQZZCKXXgZ7/ZR2VOpMOFx5l/BjLgoJ06FKnlUMvTcAC3dRyf20cnqcneGZhbccR/u5qez3Voe623qEK1snUGn9tPpB+Q83wCtHqQz2Py0tspT4Bmk9cSBpk1etUhNtVaJMnZ4Ok8ezn+ZLpRnlc+DFMpFL06s8ib3c6Y5uhwiPWmA+FpvH3XtpzDQT5EDvYf29B7aIlF1PmtwJ+kJ3S5jqAPXQH5zP5qBfQKu5xmf4Tm3snZvYM3exP5+M+7i417G4j7c5ui5FIKdw73kII4QtOEQjoeH/dktSOPfBkGtDDTSP0LlR3DJ7NJPAwkjbODYJCE2s1hirIQtz6Gxobi0jy52UA9WrpKKT3EnvZvH9vDoPRwydrOz3uvwIOCqF7iNbUSDtD+OYCrkBV5+eNcQxVr7aXtjSXHZftoBRuEljqFZiZdz8bzcXTZIV3EXMGyAY1IGmMchWKTBdrm799AHszONzDaek6bz/XRtXNPFs90+tdQRa2ZjMXv7ASmZvHIElKJfyQrf5ZxvYUGds0RqWkB+gGV4kAH/MBvlERyDR1ltj3G062XoP87zn2IKT7DJvsAUnmRT7cWdeNpRSiE8H6NI0NXSDh9hyeJDHDc4zE5h52frOP5fx1HWk4inQ/yzyE4YZzPzJzksTUhVMkA37CfmtYGvbt8toXx3a2k/7e5FvhSeLyPPpBxV/i8o2HGPwL5kFD2IYznynCnoRd7hJTonsc88NrQ0tcu9d4Svcekg/6khMe/khMcWSMPtoz2D9Ll4vneuH4hHifjyqQ7jL0J+mZ6Ll6a7ZFmYIHMKq1NWJseVZAlVpWXDgepBFzY9O4Kjh6b7ZCWeIFXAP0mKRk67hKe9mpq2gBmX00Rp2QA9OormNnjpyykpFzp6Y/3NpCc4NjxHJ46cv4jLj9ccPX+FXnfc1kNv8Ng36Jv8i199m3/f5VUfOPc/op/Qz537XzjHX9FvHL3ncPb9Lf0eBaTRk/QHTx79kf5Mf0XBPwBQSwMEFAAACAgAAABBAOwursAYAQAAiAEAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jayRDbGFpbS5jbGFzc4VQu07DQBCcjeM4GEPMmxRIFAgBBRYVBYgmEiKSFQoQBZ0fJ3OOcxf5HP8XFRIFH8BHIdbXUNLszOxqZ0f7/fP5BeAahz56cDz0A7gYEMIyaZOoSlQRPaalyBrC4FYq2dwRnLPzFw9Dwmku2ihbFkJFy1q30kitolKvapVUUayz+cmkSuSCVxuZzQV7hPGfb6xVcUPw3nSVS1UQ6JWVkZVQmWA1JfQnOmc6iqUSs9UiFfVzklbc8Z/4SibuZSfWulOXnTFhOBOmedCm8bBHOP4vICGYKiVqzmmMMATXJsYVPP4H4IDt4TMjrCNg7GEDm1ZT9ymuI1ZHVgPuxQfo3Y5DrgPbHLPNll3dxo7FXewz+jz1mB9g/AtQSwMEFAAACAgAAABBAE7BydJlBgAAfA0AACYAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTG9jay5jbGFzc51W+VcTVxT+XhIYSB4SIi6RVhSCTaAYXFrQKLWiViCALYuF2tYhGWBgmInJBLWtrXbfF2sXrV21pYtttQUEe05Pf9Jzevof9H9pe98kLIGA1HOSmTd37v3uvd+97877858bvwOoxaQTNtglODhykMvgHpRH5KAm6/3Btt5BJWIy5O5SddWsZ7D7A11O5CFfgpPDBc6wwlJPmqoW7Oxs3MfgjMt61BhOPXj8gXCmQkjYr+AohJshzzTazbiq9zMUT2tanlPSUD48WCmhmGMVVjNsiCojwUisX9GDsbgxoiZUQw8OGsm4LmvBsBEZYrCpUfK6EEnCWoai2VAOyomBFjnmxBrYhZcSjrtwN6VqmANKPMFQOCduUqSwS7FBwkaOMpRnsDSdQa5yLClrZLrKH57PYSjQI7xUcGzCPcSjcVxn8Idvl4+vQZPVYaIhgEoJVRz3opph0/LMKCJTjQwpVED3nIDCBtHhRBA1ErZwbMW26SLOvGbI1+jWJWtJxSp6k9C/j+N+1DJII0Le1sew0t8UmI/swg7slBDi2IXdDAUZLFJIcWXYGCHUTdlIWigSqT/AsQcPkuMBQ4taVLMe4aaBYx/2U4CxJOVYlwVwWS4E1EMcB9FI4Vm5UQ3XZjRug6FppEo8hzy0aZo5wmghbTkSUWLkuzRDuy+pW7pkpieSw0qcXLThkISHOR5BO/V6NmTKr8+I75cjA9To/iXhAl0CsJOjC4cpioQZV2Qqd0lGFCmp6E66UdgM3Rw9eIzBYSoJCnrv7fsvlDWtQ3ElqkZkU6G8HscTEp7kOAqZYc0i3qmfdENXWmRTJLcxa3KzoAGruBGOKKhPcoeUk+2ih4sysiMRee9Hp4SBjC6jFx4aaN0itCEODWIf9KmaqcQZdtzO9aL8OWEgJuEYRxzUHiUL9NKFNMTsyDWNsCooXp+tIjOaFn1JjhEcp+JHUmKGGv9SNlkaWMLJjDksfAsKn+Z4RuxBe79iin30LMdzOE2uEqqm6BEil1HL53Q0NjRTUxaI9jJl3bS2vZ3a3El1a1f7ddlMxkm5OXMi7lo4ZJc7z+pD1IQNRlQRY1bVldbkcK8S75B7NZJIRm9CiYsRUe9vunMfgS5Kqd2UI0MUaxraLveLjlITrcoJ0xpsPRRIVJGj879UgsKQGFLzhVmyFtkUaPJwb1T2CSzf1nmfgLSecFaY1kuF4NvCULXsr4Cw52l7SsRX87+MiQ5nO8kjygFVcJEvXm4WQTK4WmkgtCiiCNS97r2GYVLfybEWxRwwoonCXFx04lN8JuFzji/wJUPZbHaqPmIMKcGwFRhZyH2yaFRqSdfw3Ke/5lKSNko5OEgHBk1J+MKGMZSMhbLUfBHDjpMx5c5eplwubRtY+LZB1rR2lQaFG5cW+c53EVtfO+lb/w3HB/jQLX7lhRK+F7IfON7HOTfOkeAnIfiZ4z2cdeMslbZR15U4VSuREB+gHKtuEsYYKpbFm4QJGjhLq1Lzp5SxBWJKAg54cQan6evwPD3Z8ALc4qxFa484EJH8RUv+El3p6ELXPJLRQZGuL9PTTthpBayrvA5WOQlpAgXjKKr8DWu6r8M7jnXX6C3DK3RdATFVisnnRlqX0fpVvJbG+Zve5dD9THXlGIomsP48amjlu4ljXsdNaGLtdYzBfwtS6Shc1noCmyexfRz+UTR7HbfI7RjWVU+hzobDo6hL63OvozSlJgT15+FJAbvEzT6OesvK65jCXjsOX7PSFeGWUaqglF3wo47G525UoplOYEdQjQQ2E2k1eJ00NkDqlxD4F3SGluChfyk9wkYXR57HvZqTzhszhNUQuiCsWHidwgGGG2gCptBqwyxVTqs427AS2+n+Jt6aoduWpnvaegodDJU38KjAOGLDlXl01xLhdVTkWlq/jXfIXuA0pnEqUji9AqfPwlEFzqANk9CnYNrwB05cnYH0UO1AB7tiIsOLevhoneqPd9020cnpMOtJIhIoEfBVU3hK4ATGcMrtvAzJMQqH/coMz7lWJLstLnNg8+5hhEXbJI3VRj4FVlWVZX8J5bSov4C1VakOEFVMrc5dXAS7zsLOhb3CTuBOsS/T4OXp9nVVdhO64+g4Ts0WIWW8jfx/ZAF+jPPWjmFU3QtW4e34hP5f4TJGrdW3+I4KkFr9iKtWQcU+C9D1F2LsV4yDdsV/UEsDBBQAAAgIAAAAQQCNiPpPxwAAABYBAAAsAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZyRSZWFkZXIuY2xhc3OFjj1uwkAQhd/wY4MhKDegQZHTsGWKlEgoRCiRgkS/rEeWLWvX2jU+HAUH4FAR46SgoGCKeU8zTzPf5fd0BvCGWYwe4SXjVpk6Z6tq79oiFM6q0h291ZXaunzxwzpjH2NAeC51q1Wlba6+DyWbhhBpY7gWk6af29t61/jC5u/3k9c9IdnJecPromLCSH4su5jYLw7NhwtNjAlh/gCMMN1Yy35V6RA4CMo/aUQg9NEVCfMQkbg+Yuk9jDD+0wRT0QRdNsFTNL4CUEsDBBQAAAgIAAAAQQA74BMPGAEAABECAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0xvZy5jbGFzc5VRS0vDQBD+to+kTavW59WLSIvgHgtWvCiCkCoY8ODJbTqELXETdpP8OA/+AH+UOEkPgh60e5r55nsMOx+fb+8Apjjy0RI4XlIl4zwhI3ObVdrpzMhVVlqjUhlmiY+OwGilKiVTZRL5sFhRXAh0LKmlwNk4/MPg5JGJZGeTJwFP5TkZll2Mw8ayLHQq5yqfbeLSj3RiVFFaEnj5YXQZfq8aFVabZPYbudosTrub0qpFynHt8eRZoBunmVt3PA8i1sV0q2tCj8XndaDA4J5cMafXBVnnY1/g9H+hAsM7Y8hep8o5cvxra9wT4EjUr8M36cJDfRsfPcb7jLYQcD/AsMG3sM1YGzvNZITdWsfMPRxwFTSVwKHX/wJQSwMEFAAACAgAAABBAJf/M+wKBAAARAoAACsAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvTWVtb3J5TG9nLmNsYXNzrVZrU9tGFD1rGys2AowJeQDNw3USv8BJaNo0pqTFgQI1oY0paegra3kxAlnSSDIz/JX+hn5oZppmQmf6Azr9TZ3elTVgcGKcTD/Y2r1777nn7N59/P3v4V8APsF2HCGEFURUDCDKkNjl+7xocLNRXK/tCs1jiM7ppu7NM4Qz2U0F5xhGfaeWpxvFZe7urHE7DgXhGAahKhhSMYwRhht1sV/U7IYwi7Zj7euubpnFXavlmNworomm5RxUrAZDTLOaNtc8UWcYqRxDE2xJQo6qSGKMeOjuE8HJiW0lifu4igu4SGauacImniuZSq+MlCst44VTynZk2W6Zmif9FvSyZbqtJo0P4jImFEyqmMIHDEMnODEo25azyLUdhlTmDKTsZpwUXFVxDdcZIo7PP98/0c0kGD6UStMMdu+4oykt/V/zkKTauKniFjIMA9y2jQOG2UCyXyJVz9HNxttwloKmP585FXkUaPLkarc8wbDYidQuttIZQNnuiEHMoKjgtpyjOww3+5POkMmsdgt5gzSq+FmGq2fAUhVX9YbJvZZDyu6drOK5fhLNl6g+ylZdyE2gm+Jxq1kTzgavGWQZqnpc2yOooB+lxRAmldKDzKkN039lMTzPvBfPd0kR091HLadNmo6PLaojzbBcKdLgzVqdp9tK0ncZ1vveFv0tXFcOKo/VN1RvX2jdJlqVAF7u6vRthniVqGpiSZdqh4+244wMpZN1wbI813O4vSa8HavujkSxHMcKVhV8paKCNTpPjrPo5r61J4oVPwVF8G06IgmQYbDZ2funU1EQ1E6wzM26Idx0xbL2WnZvmScCNw5s8X6D7ZS9Y7Pdo2VuGFXdE6UE1hluvfVc6LRkN2n+vpGn6xMVZXyewMap0B6lMaLAP5ifqngoQ58x3O8va7eJaHwvsX5Q8QUWEvjpFNa71ZS6YprCKRvcdYVLG71d8QpqdJ/2tc4K6Fi40tuVcNvOuEPEQ3TF3KX/pLy2qf0RXa4h3PMtY9Q+RzZ6G9D/x9QrIEwtIJF7BZb7E8qzV4i9RPwF2Rg9KAD5ogC9ByJ+JF18QeQi2eXIVO53JH5Bkj7x/CHOA69xKYRc5CUSL/zcEmWY8gBDdKoPY5J43aceZb5AYJ/iATlJyFkySbexXOEPXMnnCodIBXDHfNpIY6ThPCm6FOgr0egcPgu4TdBXqgqFfz2Ki/qWKfqfP1Kf8meLxnLhgG2n5uuUI5UIyZoK/EtkidB3UootTB/ihqSXDeNpPlaYfo3pgS6i4xgl0RO4mIjLguogKEdDud9OERwnv/JRwhQllH7xXCxfOIXf9h+i8Uf+FCxiib7XqP8l/R7ja1SD1rdB6zts4Uf8TF7yKTBDZfI8GgOHBoHL/wFQSwMEFAAACAgAAABBABLUaT/dAwAAjwgAADAAAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2FsdFF1ZXJ5JEZhY3RvcnkuY2xhc3O1Vd9TG1UU/m4SuCFsgaaxLbWUtNI2CcIKlgqFojQWqSaBEgQRf8xlcwlblt3M7g0j7/4RPvtSH9UHrJ1pxzdn/DP8K3yynl12+JEE6Iz6kJy95577nXO+e865f/z9/CWA9/B1HBGGhFGrSnvIE5aKI8bARuJoZ7i8KEXFS6tNmfa3vLSzkS7nF2eKCcTRwZHQ0AmN4eITsSN0Txp111S7+oLr7JgV6TK0T5m2qaYZJjKFwMYSdlUvK9e0q5Ovo8kud6IL3Rw9Gs4jyXAuMKkr09KLosYQcTYYzmeyhWP6yQRSeIPjooZLuMyQq8gdPchRr/nBeaZj61umXdHLlNfjunR3B2aFoRx3l9CqUhWlsSls09suiW3pMQxkGhxk15qDTRKjVzS8iasMl7bFlsw7tiHUiqk26ctTwlYEdasFFdlmVQLX0M+R1nAdNxi6Dw3ylvAIh1OYfnQMqUzL8ykMaLiJWwzRWl0xjB91PL/+RBpqslmTbVZ1IIMsR07DIN5muHE2mQyx+YWHJQq7gbY4hhk6DMuUtho2K/7lvqNhBKMUJOXTwM7JISVwB2McdzUq4XGGnsb0iZ4dYdXl/MbZkCFhHPcYrvnqbw5L2ROeRWl5Vj4IOY4pKsGgBYbKczNDo2N345g+phobGeX4gOHm6UgH1RbNZJeJrrxTkT5dpi1L9e116S6JdUv6yEoYW0RdsOaYZbjQovSIAsOVQslDDww/ZFpY/hvNwTUWGpITdbWpG8Ky1ilYPR9+zAm7Ykk3JPtkLij6jrJZtYWqu5Tyi/8r7Klmg9z0f5/LROZ13LYaIDSIy07dNeSs6d9910E/DfumDPGS9NSc49Hd9jxwHOUpV9SKUm06Fa+7HY8TWESZY8mfQZ/S0Dp0YNo7zpYM/eyPpYMK/O5of4SG+6D7SXsDBcfZqtdOZ/zYwaXdmmxhvnZ6I4YQPuVlU0kaFitU7U09M8wYtEe2Ld1gEvrjmYdbHGth552ZDceXYbufbEoP2L4xTagUPXkM79OIj5LsxAz9P6CVhxjaSE7kkiwZTbb9Ap57hnN7uFAYfHk/Ot139Xv0D/aN3ovlemPP0QskU3vo28NbK99G2dNXf/5EhyPI038XQQN98Ef/OPrxIa1SiLyiNyzGkeJ4SJnjL6TJ9UeYo1N+ALN0ipO83tv2Ozh7iis/43ZvW3LoV+gRPMO7gfwNEz8eOGonACAbOOCIdCxzTOBRsP0xbdGTGWLfpuQiJLvbXuDOajQ5WV6NJe+XfSR2BGk4PPwJmReCryJKgcxgnqTP3AL9lvEZrZKkT9HOKpHxOb7AV+j9B1BLAwQUAAAICAAAAEEAjpnY4Q8GAABpDAAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9TYWx0UXVlcnkuY2xhc3ONVmlXE1cYfm4ImRBHxFREqCIiagjRVLR1CVghiKRlUdmK2OqQXMPAZCbOTCJ03/d9tXb/3g9qC6icY7/3R/X0vZORJQbh5OTeO+88992X+fe/+w8AHMMfAXhQJsEroxw+hqopJa9ENUVPRwcmpnjSZvC1qbpqn2IoCzWPBOBHhYSAjE2QGSodeM5WtejwcKKLIWAqesrIFB6Coebe1YBYAJXYIqFKxlYEV4kbtE1VTzNIeUXL8YGrDPtDvcXaxJp7i2/EgmTINhnV2M5Qk1GmedzQk4o9qtqTdLJsRbetImbuzRLMKrADtRLqZDyJnQyNKZ6PJrNprkezppFXLdXQo9OqnooOKpp9PsfNWQZ/UlO5bidSZPGjHP2oZ4Dg2yBjj2DqteiuIOyV0eQQchY3BWG/jAOCUJHhyUlFV62MoDbLCKOFYAPnzvQzbFnh0z4lG9uEgzgkISrjKRxm2LzqLUUtm6MgHi/hy8d71yX5cYSBtfvxNLFqP9IlAnhMxnGcoFCZPKspSc7QtZJ9fFIxB/m1HNeTPLYWvYTv/YiRqIgf7UJUazwIhmdFYE8X6e/iNxjQTsQldMk4g26GPQ5AV40oOdi0uE04yljFTMULz5Qq5cND3ZePM9T1PgJ2QU4a98hI4DkKf5rbnbM2p5v1obWvNI93ilu9otD6GHaHxjsfAx7xY4C8ELHaxaXzMi5gkBxOmcdnRG1Ul0rnhMAOyxjBKOWQlZuw3JqqDiVKuCZAuTUm4yLGqW5VPWlkshq3KZp7QyvRCU3jaUUjP9n8zEySZ20qgpiEF8mIdVB+XGZoUBquiUJpuGqYdBbJ36DzPDcbNCNtNah6AJegCLdMrGHXiEjxlAwOstxn8oyR5+u3B5ckYZKwy0WRpO6QM00q2Gh86dijWJNULQGkRTOcZgivX/hN3UrSNszZAKZQFoAOQ0JWxjWYDNsdeRYn9qo9Gx10D9TwVJ1q3T4neKa42UGludO1Ywn98GUs0ZyQQIh68X5mGWAplkZ6WFrcaTwS8tT5lg3vyNlGXDMsrkxo5KeKQTWtK3bOpPPZ1b2jrURRrW947BTV6YGNFeQIta24keKibak6789lJrg5VFBsKxetnvKFsp6yR08TzUdlQZVCbYwyKTlNOrrgKqqyvoddsV/JEGlbqERSUw+eVKwETSxV0S5wK0sjgDuz66LIciu+lOW+nH7dFB3STzITCUeqt0CpJmH9PG0QD5unKB5Zitns+kPETTkq1JRKkoXg8qTm7P42mhKFORoYNHJmknerwq7KJbceEnwYNvVziywVfqKOUtVpGDaVsZLt4/akkbK2+PBVAF/jGwnfit74HUPTsgKqnjemuataYQ66WcpwY6XyLrDAtIc6oMatpl7DmM5lS4RxrYtDs1leAj7++MJ0WcQp6IOqzanv/8AgOzl3UHSHg8yPH8lNeiSit7OI2c7odULXuRnXFMsSjVZyrZLwC8O+DZkl4Te3ktaGUlIUwDRKd9CHkQcWctSY6sQApml0nT41PJhBlfg6oPNpMdBpD4o57uwHnF2mfzlm6cbLdJpAGf2A1vACWPgupLvYfB9PAHOoCQd3zWF3uGUOjeHIHPbdQSj8N5HvIVKG0dt0i+EVWush0XoCXrTSzaOoxUmixbAXbTiMdkK9itdcea8TSshLtDy4iWZi1xhsDR6dxzPBk8E22voiD3U4BdxBxzzO3lpE5VgLnRfwfF84Egn2z+Oc98o8hkg7dssxW6hRBx+tHWRcJzkoTk7ppo/Is/TrIbEgsUz46Q286eqyi3YmvEFq7Lu1ZI7PIfbR+hbedqF1LtTj/bMId4HWdx7FlRXjRml9F++5uJ20e2n33sUL/xQhL9H6/oaQCq0f4MMVSM8ayKsIiFnqIhudEACBRVwaC760gCvF1k/R+pFzFvha5y39bxfBDFo/XoKFSbygVrqJcg9Jz8o8CTjqWdgMm77UP1m6d8yhAzWLSI8tQP0LoUVM0UkjUzIrGFQ6em8jRjXYTjH24lMn+p/hc2E3oabwhYPz4Et6+t5Zb+Cmk/4eersDP5E1P+NX/I7a/wFQSwMEFAAACAgAAABBAAz6x6jNBQAAyQwAACwAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9UcmllZFBhc3N3b3Jkcy5jbGFzc51W6VcTVxT/vSRkJIwQQFGwuGDEJEQjbkVjUQgoeFhsk2Klix2SRxiZzMSZSSzafd9Xu6j90G/90g/1nKpFz+np557+ST09vW+SNgsBqZzDzHt37vK7v3vfzfvj7/u/AXgc3/vggluCR0YDvAz+S0pBiWqKnolOz13iKZvBe0LVVXuQwR0MzUjYwNDqKOVtVYuOKdbCpJLzQYK7EU2QJWyU0YwWht40L0RTuQzXoznTKKiWauhRM69Hk6bK0+cUy7pimGmLYUOBm+IjLVsmyq7JbUy4bJXRJvw1WIpmW0KyScZmR2KrWe5ItsjYik4GyeIpQxdOd1V4ms/rKVtEnzD0TCKfy2kqNx3f22Q8hm6yU60ha5GnGdhsE3Zgp4RdMnqwm2FjFSKiY5EvJTjx0hoMVcQgUawJe9ArYa+MIEJVlo5Bo8ltRdWHNI2hM1hhGzc0jTsIY6FZCX1VDCdNzsnchzDcbVSz/TKiOEA4lFSK58jtM8GJ9TEdq4EbqkfRsBqnSuSzRJAg4qCMQzhMBM0b5qiSWmDoCT7ELDQjDI/K1F0D1DQZkXpvyaiisf4NXyny4ThiEk7IeAKDVc2YsE1Vz1DW/HJe0ai+m+t5pNqdwpCEYRlxjDDseEgPUE0I3pAlZE5/n5VwmqG57Fl88WEUYzLGhcdGjQQzipbnDXD+mv0i20kZUyJbr8mzRoEL0TkZT+Ip8prLEwEDdeCuk5JRJGU8jRkqQkEEnp5naA+erdQVKGNtoF6QcQGzdDIUSnCJob8ybJHD+mU/XVo4RX9OxvN4gU5jysgSej4+PzRncZ3SiK+axiru6mQkTsmLMhTMMXgs9Sp3mB8X4rQMLgrvVtJ0FKXEaHx6aiRBh3KcTpNoMFvRbYd9t2CeQZ6cTiQvxseGps6MjpAMPipRQs3oip03yfGR6nlyYiUbKyWDMYZD/8fOYV9YBeoejaqhE6IyeuJGmotZp+p8Kp+d42ZSmdNI0jDHM6pOCsFZoSelFsi9GEo7gzVzsXbyMMwGHynVGkd1rERiG2xlkSfzJmHbW6ej6vQY9eDGhK2kFglKKTsvDSFnxK7TBTHg15TsXFoJlIgI9DMcDdak/qi+DtQcytWNV4oYfAkjb6b4aVVk1l49Z/cLfQo4bBi2ZZtKbpLbC0baavHibR/ewbsS3pPxPj6gYVp2reoFY5FHJxyUZKHMKynbMOkQN2Urd39Wgi4ZFQOMKXpa41ZgwjAW87m1iakyTC7l+KN9LIZc2za08mtc0bSEavOYHx/V9MPqs3GmRcInPvrR/lTGy3jFj2t+DBCnXwrZVzJexWt+fF3zW7NWDeVxXedmXKO6cUvCdwx71sWshJsM29dWpXYvKqOf0LloMknoxDwyNKQXaOeCii5cqtgv0i2H7jC0bhP3J5JrjjxL+7aa/eaKvU7/dIdxItAIgUHPHO3Ow+3E7QvfAws/gHThHhrvwFde+svL9nDfHXTcJnWGy/TsgpeeW+BBK4Vqo307jeetdAfpJA0TVilID4UQQbzhbXfQVbb3OdJugrOdJDbytBf6bxIoMaZnwr/At4ztDH3OcxkBF86T0F9P2L5C+ABhAh6Z7AtH7mMfSNrvQuTnGvw9RNRuwhzASUJ/Br1IknKRtgJpXsFLpTxep0w99D5H0bpu4khEQKGAR1y4i2M3EKB9xzJOMgg4xQ+/Y/QuzvBNOHv9FiTPj/C4B7tvoLlkOkEwu39yYglEzU7eBwnJIboqHMaSw5LnmPsU+0vcZRmu4loJzQhhEdoBx1VkGdPuIg99/8H4FYmiuMx5McIAZByjrI/7XeKUlDxeLeU3sk8QH9l3n9qDSHvWXUzPc1tEihRBE/aLNL18P5BYBE8Vi0BW5YiuCpb3Ul8EKWKI7qVhuvT10d0r4uTngWtrh98nTmYJRxe9RWe4wuVaeektvLipCsLzG9QlQAet3iLZh/gYnzmrz/EFruMbhzeGb3EDt9D5D1BLAwQUAAAICAAAAEEAJIq8qB0BAACgAQAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ2xpZW50SWQuY2xhc3N1kE9Lw0AQxd+ksbFpaq3/vXjw1Pbg4kE8pPRSEQT1EvG+bdewEndjuun38iCKBz+AH0qcRgQryMJb3m/YNzvz8fn2DuAU+yE81AL4EVZQJxxM1VxM8lQZkRd2rmfaGjFz0imR5GpCqA+00W5IqHV7t02sohEgjNBERGjdy7kUpdOZuJI5wbN3hE63d7nE4wbW0A6wHqGDDcLh/y1HmVbGXUy57WNpnZwR2n/CCI1Ep0a6slCEk+Xq4Ntm0qQicYU2afyLnNlynKl4yBn+yE7VIlwbdV0+jFVxI7lGCBNbFhN1rhem9fOfo0UIjnkOj7dIfHgS1k12HrYqwutk3WbSZUZ8R/0XUP8VwTNaT9W7HdawyqjDR8Bkt0rY+wJQSwMEFAAACAgAAABBAMax40s6AQAA9AEAADcAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3RvciRPZmZzZXRSZXF1ZXN0LmNsYXNzjVHLTkIxED3ldfEKgoivhStdqAsbVi4gbEh8JFdIxLgvUG5Kri22vfyXKxMXfoAfZRyuiQ/cmKYzZ87MnGamb+8vrwDOsRcih3yAQgVFlBjqM7EQPBE65oPRTI49Q6mjtPJdhvzxyX2AMkNrIhd8PI+l5nNrFsopo7nzwkveM1pTl7FHg+nUSX8rH1PpSCWnJgyN6Ft+6K3ScZtkqYwe/kylXiU8Us5TYm2oYi18aiXD5Uq68yO+EfPOX+FodZJ2lw5DoWcmJFiLlJb99GEk7Z0YJcSEQ5PasbxQy2Dja5CzpQ5DuU9jXBnnA2wzHP5jAwyVa4K2lwjnpGOo/loJWgho96BLoyIkxLCOCtlqxm4QYstfIVsj5iCLgeLpM9hTVl4nW8rIJvLYzNoa2Mp8EzvkQ8oGhHex/wFQSwMEFAAACAgAAABBAHNiPGe9AQAACgMAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0Nvbm5lY3Rvci5jbGFzc5VSW08TQRT+Tlu6tN0WKMrFC8pN25q4QUN4gPBgExITLgklPvg2LNPNkHWmzs72f/lAND74A/xRxLODIVRioi/nNt9ldvb8vP7+A8AOXtVRQjlAJcQUqoSVCzmO4lEidTSyZqwyZXSUOeFkNBjJmFDdU1q5fUK50/3QwDRqAeohGggJzUsxFlHuVBodiRGhZIaEuU73cGK+W0MLMwFmQ8yhTVj/u2XfaC1jZyz7xkYPVUKY+UNtGg8Igc21VjoppBdCLGKJMOU1CO0bQip0Eg2cZdQuy2XSjiXr1gYq0cLllpHbk9J794n3J/ss1hC5M6eS/awj0EfCrL3pTvSBUKkXn7/DfWdMKoVmamCGw0y6jPD28B/eYePEw0/l55wNmF/pmwtZPIrS8jj/dC7tmThPeVIfmNzG8kAVTetW4HVxCb7xMdOPZIHPAnQIW/9tTgjf84HtpyLLJH9Ac+IYW/wrSrxjVRCWscQVFf+b4yOuS3jM1eLv+RM89XkFz3x+jlWfqVhKjmvcvWEOcW73voJ63xBcodlrz1/h4RePXefYQpkjbzPvI28kdxveaxMvOFcY9RJdruq+aqGH5V9QSwMEFAAACAgAAABBAEDgJsbhAAAAKAEAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0VuZHBvaW50LmNsYXNzRU+7TsNAEJyNHZuYvKCnoQopOFFRgGgQVFEogujP9sm6yNxZ57P/iwqJgg/go1DWxhHNzO7M7qz25/frG8AtzhKMEMQIpxgjIiz3spWilKYQL+leZZ4Q3Wuj/QMhWF29xTghXOaqFVlVKCMqZ1tda2tE7aVX4snkldWG14LGlYTzzX/gzjttijvCpLSFNs+6VIS5d03ta2+d+hPCR5szLTbaqG3znir3KtPOSHa2cdkwNTseuu7ycYOY/wACcDoSrginA08Hpu5Dxhl3F30PjNefoI/enjNGvRgyLphHWB4AUEsDBBQAAAgIAAAAQQCn8RRiEQEAAJoBAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Hcm91cC5jbGFzc3WQvU7DMBRGv5uGhKQppfyzwNp2qMWAGFp1QYIFWILY3dSNjIIdpUneiwGBGHgAHgpxG6aCkKVrfcfyse/9/Hr/AHCB4xAOWj7cCBvwCCdzVYskT5UReWFrvdTWiGUpSyXiXCUEb6KNLqeEVn/w0MYmAh9hhDYiQudR1lJUpc7ErcwJjl0Qev3BzRofB9hC18d2hB52CKf/P3ld2Io9XmLNQqeE7i8TIYh1amRZFYpwvn46+YmZNKmIy0KbdPyXTNnhXtq5Wsm1UXfV00wV93KWMQljWxWJutJNaD4zWhlwxh04PD/ixT1w3eXkYK8hPEiu+0z6zIj3aPgKGr7Bf0Hnubl3wDVsHB5c+EwOG8PRN1BLAwQUAAAICAAAAEEA3b0SKVYBAAATAgAAKwAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXgkU2NvcGUuY2xhc3OFUUlLw0AU/iZd0iV2c61bFSq0PRg8ebD0UhALoR4q3tNkLFPqTEkm1b/lQRQP/gB/lPg6CGI9eHnr9763fXy+vQM4x3EBFlI20g4yyDJUpv7Cd2e+nLjX4ykPNEO2K6TQPYZUq31bRA55GwUHRTgMJQNPtJi5nogJbKk7hlqr7f1OXORRQtlGxUEVNYaTkC/cYD7h0p1HaiFioaQba19zdyBD/tgcBWrOGdLqQcY01SodQ8agqZf3M/FIR0JOKJkfiYn0dRIRoLlS2/1b0KMSS4TUrq9CKil7QvJhcj/m0Y0/nlGkMFJJFPBLYRwz4umShiE35LG+UrG2ccjQ+GcvBmcgJY/6Mz+OOW2WMYvijM5j0UNSYFjHBllseSiSm2Rb2CJr+zvOlp8iuUNei3KMtNN5Aeu8wn7G2pNB1UkWDGcVaWJJYdcw7WHf6AM0DIJ+SPYR6l9QSwMEFAAACAgAAABBADwSLLL5BgAA8g8AACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0luZGV4LmNsYXNztVdpexvVGT1X21jyBCsiIVESsrgKSLKNILQksZzVTcBGdig2Cjgk7Via2BPLM2JmZGK6AF2hLXQHkhZa6OICIU1aO6kdytNPfOjTb/wa+pSm544Ur/Ly0PJBo7u863nfe+7MP/4z8wGAvfggAh/8CgIqgggJRM9pY1qmpJlDmROD5/SCKxDqMEzDPSjgT6byChoE1ntCFdcoZfptXe/RyhEo8IfRCFXBOhW3oUlgR1EfyxTKQ7qZKdvWmOEYlplxXM3VM11mUT9Py07BKuuOQFNuziKtZcNYj5iC21VswMYVLfXJp0CDo7uuYQ7RViK3gnRNig42YbOCuIot2CrQvLqKQMDVtVGBWG4Ooj7X5l62EXdiu4IdKnZil8C6BckQtyGdMN6VzC3GNptauqTgcwK7V4Eu0SeBC6MZu1XcJTMIersSt90RpJBW0KKiFW0LKloNl7jrT1W0ElPaWC+mAZlORsW9uI+iY1qpIku0OZmaV6ROq1SiMMNi8vfj8wq+oOIB7BXYUE9Iltq1Pfi2LrBTXZWB8S8bY0vuV9GOrIe2Q9T2JJfCPd/A2Yrpecg8YutFo0AMGNABHFRwSMVhHBHYtIw3No1mjvdobmFYYFdyZZupgQZ0CojDEtxjKo7jQYEIMbdd56ThDi+C8lagAxKcLhXdeJjuDFe3NdeyBe5YAEJXbZ2R96BXwQkVj+BL7LSlIgLKsOb06udd7zgOSI0+Ff14jIiZ3vKGZJ2ukq1yUsXjeIJy1tMmCxqdF0HOcFx6P4UuBU8K3LZwRyqfUfFl2Wc+o9gATUA985ij2+3Jzt4DqUMNKAhAQqOrOAt2mGrr5ZJW0I8btqzivjrgLFvX+UsRUorHK+dUjKAk+0jXzSM0KbpjEDBVWOARC2mFgl7mcjG5wvH3zk62e1WJug121Oi0TKcyqtveebdVOKBD5axlH9NkDzXX7aF5aql8hEj6pfbTKs7Lw9lYsExXM0znYX08RiZ+RsVX8TU27ag2olORzSfbS5pwNdNl2e6uA2V3HeSkl2+oeBbPsVPKlcVFqPXFmiiJ8B4/8WjPkX6i3kV6uxVNXlKDn2dWCIT7jCFTcys2ybh7IZt31Kn9mvgte1DyQKdV1OUNYZh6b2V0ULf7tcESV/w8CGT7lertXQ48hYyZw8IIg6kpB6ncVWRihtPvcUGQh0Ln8QqybQ1zEVsv358C9ycX3V0sxmr9xb5N/v8wWpPDdSVtdLCoJSRHJMjrZ5KrH4NPHVMqTw6pOfSATtwr0FGPA9ZojxWM9FkVWxKKLF/E271H2uMZ6uVN0aPL1pC0dtSyXBK9Vu7R3WGr6DSF8KsIXscbCn6t4jd4kyd1LhDDHLNG9EzOC5Ya2lmtQJ4dp9nR+bN/zo++plR18JBmFku6k8hZ1kilXA+0ZRT7x5nap9qsulxZN7V0t1Mrlfp4CWWjaCMqv5Pk+nsVv8ArUUwIpFelztlyRPH2IiZank/yTQrela4uqfgZfh7F5f+tF/IM/UoEV/FnBX+RdDlJFliSa9VolUGP3yria599EWvip1Ym1sUFacA1Epo4TCJVu0wSUWdJcxz52hX0slYww5fCNcWu4H2B7SuLkveqwriPdfGRwf3YjOfxTd6o3+LMh29zxJd4Pr/jzb/LEe9fjsMc8UuBz+9x1kpNXv2Ipq9DpG9AeeI6wlOIXJW3Al6AfCuQ9hsQgMqVF/H9mubj8rtDWkhPItIyiegk7pjGNh/+juae1g+xsXUSCa7ffQ3JC1ACEwj4L3mxzFndys+DbfhBdf5v+dLbfJh3FH6IB2te9lBOSm6RXqZxj8A09gi0zGAfOOzw4dJspCEvk53M8KUF+nK1KR07eg1fvLgkkKrSbi+IIHzrPP8vY6imf5liDfw3RO+8CB4SaA/EA9PICVxArxw9KmTi7cF4cBL5aZDw2kPxUE0iJUeeRKpdaYkrjOQC1re2EZqLCEuV070TNz+auHm57cpsZDFCDqQ5a0GShRpCmxflVgQ/kR9XKQU9n2AXMeOg9WP4/kXRMH6EH9di31WrbTgd+0ps8BqKVxZBtYe/fvyEalL8GPMPSrUbaGQXDMsMd07BaEnvjAdmMCrxfsqHeGDOTDXEvfS6j722H9v5xl7tt59GfZIsapF8SDmF/6duoJmmKxIamXViConqKD+FfDwkIZZgjvkI2qZbs2pPEaMJNMYDO2YwDkzhdJu3LZH9uh8nr87itoXZgd8gYWRxOzr4GnUAORzEAA55+O2H7yaOIKSgMcCfByQhbIbg4ybjXLrj8/5T0Yjk2ll0q50ZZo+fTrOSSxsxgFe9qF5jNuCMFxcucrSNhfklf2/ht/iDN/oj3sF7+BMlpnDdA9ZH2Ub8FXGifgN/Q/y/UEsDBBQAAAgIAAAAQQAApPhrQwUAADMMAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Kc29uLmNsYXNznVb7VxNXEP4uIAtxfZT6wBeopRpA2PpCK2pNIJFoSGiyYFNa47K5hMXNbrq7QbAP+7bv11/S0nMipz19/Nw/qqdzN4uGGprKL9mdzcw3M9/M3Dt//f3L7wAu4IcQWtAqoU3GNrQz7F7UljTF1Kyikp5b5LrH0H7ZsAzvKkNruH+mEx3olBCSsR0yQ0+BLyl6ucgtpezYS4Zr2JbieprHlRuubZHxZGRqKpZhGErqdkmZ11yPO8slU1nU9LukoRQ0T5szrELgblIrl7kzGsJO7JKwW8Zz6GIYfAZbhq57juHxGc2s8Iib9RzDKjKcCCf/ndpof92nmt6ohD0MZxq7022nltaUY+vcdUk/tqzzskdJS9jHcPwJXMI0eVEzI06xUuKW91gvhL3oFlwfYOiuD0ldcOx72pzJR/tnOnCIQcpORIbOnB8J4Qh6JPTKOIpjDId8E5frFUpyRZmkOLQiHzeK3KVabS9yL2FRASydM5wOP51gkHNjAOK9Ay/I6BOkt3l82evECZyUEJbRjwGGY76xZdiKvqA5LvcIVrMKmlMYq8kuw7ZpNZ6/yHAw+ZRyoERuTmFIwrAMBS9taLr1cnVQItEVjxNeT3hzoP7ZqODnjIyzOEfdVgh4aA/PRv3/RnBBwkUZL+PSup+KZ5hKVHP5CFmEyE/M0u2CaJzD4YCdOpW+4F+K+TKuSLgq4xVc24AVcRxthQJt1+3ySnqeSkfeE777KMYkjMuIIU713gybYSf331R7Pf99IoFG7TlBrbyxgte5xR3NzAZyXUveYOh9qiWzYjrr+jGB7hAmkZKQljGFVxmGm0zbopDEHKwPnDRXMUw/j0vE4LNZ90VrtpRaluF8E+Nx7nLH0Ezjviaij3PNqzi8ExlMy5jBLeq6eCSRzKdT+enUzVT6Vio/lUnTAaQmYgR/oVlwjfGp9jm8LmFWxht4k2FkaykSUQXDFTPOYIZntxhLU4L1+aJSc/yE2jzDqSZmNZPHjN6GJmMOOrViZFpN58djamxMzSey+esxVY1liM3hZpFsgPRJ5IJBmhC9efobjbeQtchhQYYhcujJpjNqXSvkI8mpiUg0pibGIslkToR2V4YpQmvnliiRBLq9zjZxmm3YjCWUZbwFqveBdGY8lsnTHZiPpdSMcBzN5W/GcqLVm2XUCNwn0RORVhgWm5PYEGNLXN7DsoQVGffxNsO5xgCaZdme78rv/oSlm5UC7wuedKinaC5T08kkjdAmMfw3hJ/+uzLewwPqyw3j4WuI9UPwsjXwLfAi4vlAxof4iO49/xRkUJqfgRt2Hbppx2xBz66kYfFUpTTHHbV2Suygw1q/S3qB3KEvcIKqlBhOUvH/z0JDRpd1M9jgQlm74ug8bgiwTsHBsDBgkBMWXSJjpua64sqVHl9MUpCphO82PUIa00q2wRtO01bRQusmDYRYG+mtjWTaN+nLxyQdoSej57aBR2A/+Yqf0G+7//EgOsU+EqjG0epDda1CGqhix4/JX7E3N/gI+//wtSVy9TxpCPudpAv00JdewjiKT2uYExJpfI6H+CzAnA8wB7oOruHwwBqOr+LFKgarOJ1cw/nB3fIaRquICF8J4etmzVcvYV4PfO2jdEC7UgtOEnqY/unHMQys+7wjkWYHeV1P+aGvD2TXkGz7DZlc6yrUbBWv/YkcybeFfIfkQp1cJHmxJpeEbJPskryKpSreoZcq3v8Z0hMCj5NLogo7KKQj2IMhWj6vUKhx7EcS3XRrdlHAX5BOC77EVz7ZrbSzjOBrIixHW8E3EJP/Lb6/duAfUEsDBBQAAAgIAAAAQQDZog/wkgoAAL8VAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Nb3VudC5jbGFzc7VYeVwc9RX//pZlZ3eZBEIIsGriJqJZFjbrHYWYSggxECAxYGJMr2F3gEl2Z9bZgYT0sPfd2sO2mrbWVltqq220CQmh9azaWnvYu7Wnrb3vy6pR+v3NLscCIfSPfoA53u/93nu/977vGB594fg9ANaKlUF4UKTAq6IYPoGyPdqgFk9pZl98a88ePeEI+NYZpuGsFyiK1O5Q4BdY4jINOEYqvlnL9ndomSAUFAVQAlXBIhWLUSpwZlIfjCcyfboZz9jWoJE1LDOedTRHj3dYAyYlFztGWs8KlLZPCaSwRiloiYpyLKX2XiuV1G2BihyTaVjxXiOlx7dpTn+jH8sEgoaZ1Pev2ZO1zBJUoVpBSMVpOF2gfPYWAcXWs1ZqUBeIRNqnjtvl2IbZ11g7lxpp0HIVK6RBxa62EoSxUsEqFWdJty0qOACZEildsxWcPa8bWqWkIGWvVhFBrYDX1rWkQENkLiOm2dqc0rLZxtba9pnRalRQJ7B0ypom29aG2o2sE0RUxnnNvAZ1yWsQMRTJ852n4nxcwLj36QzWOZHZ2uY04CKBxVPkdsvsC+JCrFVxCS4VCKRI2KGlBnQXUG1+NDLIUTd6QVyG9QpepOJyNE0cY9IJm3ghWMpNfd9Gw6Yuyx5i0HQtLXDFqTx2kujOENRYgmZsVNCiYhOuEFg+L7eA33B0WyNFoDJSOw3FrXk6BbaiTcEWFe3omABkAQsB2a9lO/X9juuQa+SOrSq24UriwXTJFZE5HC2h3qWiG1fRf/q1A1qKzlk2V5AocieuVrBLxTWSe/GUERIZVKslkwFG/cUqXoKXUm1Gs0kWrdIdL1ehSYgT0lZWV5CYCIyro7vftvZpPSmipge6il70MRsor2sgk2GiZXXiuXq6VZM7GmU1MWZVky6dWO2XCNyJjdKqtAoTFg1wMUofzg5rENeiS4FdUL9ya0E4GFAwqGIf9k8oc9dbTUfvk5VFGZRw3Norg1iQU3kOuvqA9N8rCvLctTOGV0mnvlqgJtJ+irxyz/sagVXz8JlaJttvOVLh61S8Hm9gMLLGgVyutEpvvEnFm2WMimWMskFch7fK0v02NwdOZcE8DG4tamy7pnaHLEjvUPFOvIvZus82HEc3mwiHqjlzrLZNZve7pXvfQ2RE2qY7UCZ/oywl71NxA97PU2QGKOmSOVC6oOISwAdxo4KbVBzEhwRWnPw4bSwnzIuOpm3bWrYLxNoTVjreq2WZdPvTqfgeLbGXHPGk5mg9LOh5BazdGcZb1qGPqLgZHxVQZUluSqU2DDmy+lTP7YTdG4L4GD6u4FYVt+ETAnX/gz7WEamk29YZ51hk94baU1krT9dpJXX2v2G3RdppjWi8HZ9W8BkVd+BOgdULlOGmu+yLl83ZDRdqidT+ORWHJGSLtSxTR8Hd9NdUiCgpza3b9d6BrJaSKXtYoubIqVtL3phyTixHVRzDKMGY1vbqzZaZ0JydhtPPJ8bddLIzhBWW/cKScRfGZOZ8YUbVnNiyQ0b0HhX34j6BEhZ8vdvK9622yEnckrBsPS7j6LpkVsOes10+ILCyEFKdVtdAol+2u5b9CT3jENUKviRw/jxKZRy22VaCFZfWT+4L4kE8rOIRfJl1k218q230GaaW6iCf1qfPbC2TjhZ4VDr6qzNyNb++IAfLtP+aiq/jG8S3bjrsmnKMWFLQJ0lyq+vjKr6FbxPK2XxnPb2ALUeN55t0OUfW76r4Hr5P7DIrKTVcwN47YCbk6ePbbD1pJGTlK8EP8SMFT6j4MX5C+JxENk3VUqkOzUkwIVZG5pcpG2sVfqbi5/gFTXcsGTK2oAlbGE9JIdR+iV8peErFr+UEpE5f5Cuh4XRYSaPX0JMl+C1+p+D3Kv4g+/+0QY6loqZFepGaGMgt+pDk/ZOKP0tGP0l5cBa3dm5suZqtaiIn8vRAl9Fnas6AzeeLCgfudacYntwyvp5zWt08Y9aMiriDsWl2y0tpu2HqnQPpHt3uln1fpmjtfK0q3wSpbxHbVmIvLcxvDE4CO6vg2Qn/UHHr1mmpcoI6Z6SewKZ13Q2z02/9gibtdd3dPH5rLW8sBUb2KjPRz0U52lSktHRPUquZRqw5d6pNFIaOiOEZuqwBO6Hngh90v4TWSF4CZ4NlOYSjlunQnX4rmS31ieKg8AlFEX6mowhwzJgyzTAHrb16Pt1ypXCT5o6nAjdOz9o8Y07oZs1Mco6uabesvQOZOVL5ZBu7hzL6HOy75y/deRHNzKouDsuNflEisEGEjWy417bSYS3McV63wy4U1oSbMpnUUJjM4bRmGr3M7WzY6g07/Xo4k9Ic2ejCWp9mmH6xSCDqyklqaZayZENYrAlv1znG2GGeMay5ogwnx09XlgZFmViiiHJVLBUVnMNmWdnuxpLH1XonHFmSnv722P/frQtfzKmcf+98oSjDVfRKFcc9Ua1inPjjyA+11TR124W9nHeKXeAqYrnA2Qs6uiLO5GA2PytLWI4Z53HW9LCte/m9/hdY1P9XvnlQwY9/fv7zuVx+dbv3xSjl+t/c9b/Dx+di/IPXf5LSiiL+ACujRyGiY1B2HUXgCILRuiMoi9aXV4yi0oMjOOMuMgn8i9dKbgd7lJcKSrGSKlfx7SyuRvBvqqBYz0H4EeSGTPQwgqPgyaJ8OqO8xjuCc+5DTfsYotRU3zGGGO/xTsknOUZxrgf34cIRXLzWS0JZecMxrGvwhXyjRD8alJAyis0CNyEtnzoFmasa/CF/bvN2D1cUMYzSaMhfHit2tcUaAqHAI/ANjz9UHwqMYocHO0OBw9h9EL5QoDP/eFrdI6iUZoT8BUYMj18f8j2MqLTgZQLDCNMIEionCSr1KyH/CJIh5d4x9PNAexp89aPYW2Bw06TBMWnwYaRi/BtB5iacFfJJwu5jyI5iSJ5hift+MwIxKfiVw+NjY7huV6yu0htzrV0mtb+WU+9hvPEWKN5heIuO4i2H6P/NeAjf4UflE3gST/HucaO2nXECViPAKFWjlhGL8qmOA3s9d8TQhzX8PorjepyLGwmvW3E+HsAFlHUhpdUTPhfhWVwsqrFWXIFLRBsuxdOUeAhl47gSioISBTUKdiqIeRU0K4QWTmC1gqotJJ1AgNelz2DFs/B0KugZR9lcm3ogePE/A8/zKFNwgGKew0buGafFvhn8B1DsF2385Svp3nHaM5vHV8Aj8B83bQSoQ/7ziPCXifA4aRLXCQmBurpjePsxXD+K9xZh5934AN8/PIJbGrwhb/knR/CpEXx2+W2oGMNdu7j0+eMY4YSN4/eSNeStH8EXDzV4Bf8mGELE/UPH8ZUcFxWXy/+T4H73voWzZi5I5zA8wHpSL2dyNdHtGxigZnJupDtbyLkJHXx72k3AohO4TMHt49zkdU9dpeA5IR14Pz354LSD5nL/eT6/wP25zD+PFMF7KJeijwmM4psCxxltPv3Aw4+hiYz3uYzt1MNv2/z2Vfntwegofip4/ifvnMF/ZVlQFsc8f4trCveR/zdu1tLFfP6jyGfaDQfzML7DNXa6XnncYnjCl/M7WEiSR3iErFrVfKdYEXSvqljM92WiUoTEaW7l83DSC4vTfQFxhlghwgj9F1BLAwQUAAAICAAAAEEAsAv42h0BAACgAQAAMAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hJFJlZmVyZW5jZS5jbGFzc4VQPU8CQRB9CweLJwqCH7EwsbBQCi5WFhobEiMJwcQz9ssxnktgj+wu97+sTCz8Af4o49xJ1M5m3rw3k/d25+Pz7R3ABQ5CVFCVCJqooS7QnqlcRXNl0uhuMqPEC9SvtNH+WqB6evYo0RDoTSmPkmVKJlraLNdOZyZyXnmK4uSZFurknp7IkklIIDBqwdAZ/TrH3mqTXgpIt1qHyJxsYSPQ/bM4NJ5SsrwZDLIpu7RG2tB4tZiQfVCTOSthnK1sQje6IJvf8f3CQaAxJudvM+cldgWO/3u0QHNoDNnBXDlHTmDj5xc4h+Q7AVWwjJA7DltjE1sliuKCXLeZHZUcqPVeIV7KcYtrvRRbbNNmrGAHnRK72GMMeSq538fhF1BLAwQUAAAICAAAAEEA6XmRG2wBAABsAgAAJgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2NoZW1hLmNsYXNzjVI9TwJBEH0DyMlxguL3NxoLoPBiZaGhITExQQox9su54ppj73K7kPizLIzGwh/gjzLOIZpooTbz9Wbem8zu69vzC4BD7LrIIOsg52EKecLWlRz5QdyX2o+TaKSMirRvrLDS78YyIOSPlVa2ScjW6pdFTKPgwPVQhEco3YqR8IdWhX5bGUvIRNeESq3e/g4cFVBC2cGshzlUCNVfRIMbORAEN5HXMpE6kIYw+5OPkLN3sWStDyQUuu93baJ0n7G8mZDMBNEgFlb1VKjsHaHQVX0t7DDhyeYPzuP2X0vtnX+udNRMN2hFV8xTbistO8NBTyYXohdyxe1GwySQJypNih+z+6kYZx1p7JlMm42DbULj/6IE71RrmbRCYUx6lcIXhAO+b4bfNwfCPBY4IixO/NLE8+XZLnOcwQpHlH4AtqtcqXGN2HuNR1DjCc4DZu7HU2ts3TF3ntk9ZLE+ZtjA5kRvC9VxTxqVsIPVd1BLAwQUAAAICAAAAEEAZBE7zBkEAADKBwAAKgAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2VjcmV0RmlsZS5jbGFzc41V21cbRRj/TbhsCIuUcCtaYFWoIanZ1ltrqb1FsGgClSBYoNrJZghbNjs5u5Mob/4JPtonH32tLy3gUd/9m3o8frObSlvSnu7D7Mx3v/y+mX/+PfoLwEXsppBAl4FuEz3oZTh1n7e47XG/Zq9U7gtHMfRecX1XXWXoysytG0g+J1RWgevX+pFCvwHTxADeYEhHfN+V9o7rCfs2V7sMCbnDMJ8pvqg7v3WSNFc8aWE+hVMYMpA2MYwRhuHnRRZpCRlSgeDV2ApDJtPJztxJf0mMMSS3toNt/25uJonTDJSRgTdNvIUzkdWGxx1xw/MYLnXI4aUpPEsyMPU0bApoaWXhR0c0lCt9AxbD6apo2U6jJnzbkfW69O1VsdMMuZfCO3jXwIyJWZ33zLFcI5AtNyQDdqi4EnZZOIFQuhIMRt0NQ/KawjTe083NMIx2iHxuXSeaNZHDOdJyw4V6Q+1Hzd5ME0TyJmycZxiv8z1RkL7D1YardmlHPn1FJT/byepJUgof4EMDH5n4WMcycSLdshM0KxURUCcCURd12iZxkWHIFsppi3qy5vqhhtunJi5jnlpDYQQq1DFRkJ0bvqkVPjNxFdcYzJpQy7xOuTR9FeW5pCtww8RNFKgCLe41xcrOC3nFw9AprzQY8trBookvcIsstB3ocJY6IllLf2niKxQZ+mtxx2KNsUxHhTQN6bJuBGGxuyCrJDlYdH2x3NRVWuMV3fFuDX2GgbLizl6JN9rkVFk2A0fEqBg8hkhe+6FZvimlClXAGyWhdmU1HOzFRgrf4o6BTe1yiyB3nLTrt+SeaOcew2GRO0oGBJlfni1YWzA2eov7VRrPmaKUe81Gh2l5meLafkN0EN96dWfaJgrc88quEjTedxmuM8sNLaHRnbc2AqJb3Iqabbm+kpbaFVZcHdpypYXrGiKiqlmByCfxPcNlZjnc96WyKsLSBc9bBfqRsdfQp3Kvrum9ZvryqTizfiD0Rgb2xL7F/jfpqnOWDCxHBgGlSEfSIphQvJFwFHyYJ0gv+b4ICh4PQxEaIBDMvlYjDBDMp14tSvd/LIwLdA8loL8u+tNrQcBfodMk/em+RE/2MdjvtGG4TWtvROxHH77G+bboz+gmZWAh2/UnjAP0HWAwPZoef4SJ4m8YL/2B6TvHrLcf4+zfuUeYe4ChiHOE94GIeIALuYeRg2GMUQSJyOUUzTEwpN8HoqYxTrssRnGNTgU6rRJ3AF30iE0+wbABYwRJfam2o/spSgwopT9px1DM5g5xKYEHGMke4gpDLlp77v2KgewBrh/hc+BhNqYeYiEBIpLkEkPELRGXDMbRpSl54AzN/iQ5naLRmo4i6kPiCWYNpPrIfzkSX8M39B+h8zrFth2t30XrPVSg3yYGBwI1TPwHUEsDBBQAAAgIAAAAQQAbMZMGJwEAALUBAAA0AAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncyRSZWNvcmRUb3BpYy5jbGFzc4VQy0oDQRCsyWvjmpiY+DwIIh6MhyyePCheAmIgRHCD98lus0xYZ5aZSf7Lk+DBD/CjxM6KmJuXrq7uovrx+fX+AeAaRyEqqAaotVBHQ6C7kCsZ5VJn0eN8QYkXaNwqrfydQPVi8BygKTBMaRUlRUY6KqxZKaeMjpyXnqKYvFc6c+dPlBibzkyhEoG6/8He5M8+9paFNwJNS0WuEukE+hv9sfaUkWVBKyfpKGZDnbJIjAVqI5OSQGeiNE2XL3OyMznPuRLGZmkTuldr0v7dZri25UlTcv7BOB9gX+Ds/yt49lhrsqNcOkdMtzfOwhUCfh5QhcAWQs5YgFaJbeyUKNZv5dhhdlJyoH75BvFatrscG2XxlG12GSvooV/iHg4YQ+4GnB/i+BtQSwMEFAAACAgAAABBAMNRqtEGBQAA0goAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NldHRpbmdzLmNsYXNznVbrVxNHFP9NCFlIFompaKmtVYsYohJLi9rGIhVUsAHUoFZqH8NmSBY2u3F3gtL3+/363H+gX/zSc6oFPvT0c0//pp7e2awmgYXanj1nZ/bOffzu787c2T//Xv8dwEn8GEcEbRqiOtoRY0gu8mWetbhdys7MLwpDMsROm7YpRxja0gPXOtDBgE7EkdCg6+jCDoaDRbGcNaolYWerrrNseqZjZz3JpcgWhJSmXfIYolLwCkMq34hQkC6t5RJIYqeGlI7HsIuhy1eoSdPKTvEqQ8RZYNiZHsi3yHMKw24de/A4+XZu2xSiO0TlCR17fZUlIapK8JSOfUoQs5ySaXsq+H4dB3CQQTO9c5WqXPFTnUugD4c09CtYhxl2NHznTY94SbVAUjI/kwEdGRxh0EtCzrjjYoHXLNI+lc5vpDa3WTKwWaRgHNMxiCxh9qTrs7i3JXZdquikIRfHsxjS8JyO5zFMzDX06h6JqB2uuFUzXTHt2NM1y2LoD0EXgiWl9oyOU3jBr6diYSi9uaDN2BZqtiHVfrjkiqJp0J6gjHI4reElHSM4w7Bni0QYOri9MsWlUWY4kN7e58CchpcZdjWUxhzLEr5anKo+pmMc56jEFeVPEAdHmj02lHMh6dBWGMWxFBhOxjGJixpe0ZHHVAt2V5TEnewlLqVwbYb2WzVHig3MtvLTLOrADAPLdOAyVfnmucHMzctxFDCr4aqOa7jecjLrNpSMK6oWNyjKeHOUsTJ3C1RgYRsit5U8BIMKeEPxNMfQEwab5J0Fs2RzWXMp6IXW43Z6s8WG8xGiMUIP7ceisIQUV22LtESRmKBQMcqOmy6dpAq/M64UqDxUODapRM6ymC27jpQWIWEXGRK3uSkLwnDsIikly4IXC5K7DdHwI8JthUf9qMJtXhLFvN8vfFyG4xLI4/l/73t9V3zlWadqGuQrOuYUhWpUpi2ma5V54c7yeZVBzPRm/T3fRaCNJcIXLBwOKUR4adpVhyN8Z8I3dij54Z6SFq/MF3lfcFb6jjPEC07NNcR5U2HqepDdoDIn6qepFUwJlY6nYZlh8L8RQxHPOo6k08+rU0KWnaLXHcNKHG/jHQ3v6ngP79Mt08Bq2svOksjmfZhkwRe4IR2XGnei0vz1VzN5gVE9wAS3ixallnecpVo1hIetDGdXquL/LdZDbm87sHl1jFtWwaQWl8SHG87lg0Y9192Oj9Xp/UTHp+r0xj21873rpiwnMUdcfqF64Jc6boFakz5p28Ids7jnqUaYaKqEhm8ZDj0SZxq+Z9i3vSrt67oyXUnqRwPQqYnSPwPNmLq66f0azSO4SbO9G75fxxu+3pvB+Ba4P87D8Mdi8C2CcV+T/QLNSoFdGSaNMZq1++9F+pogHfqRwf7Mb9R2U9o9dGZW0X0PPfWhtz48+YvvYYneu8la/flEkaBcurAT3RSvl1YtHAy8DtOovKYyv6JnDU8z/AQt+jOibXd9VEsBDtAvQoXe7YgkR5lPhR24GEEbPUC/cnFkFc+sId2GP9C3hqMMR2+s4vj1dZwA1vBiBHcfwqu7HaS389DXscBXD/nqbfI1enQVZzeaDlFudEUSykUfX8SvVyqzhvN0Wa7jwhYhTwSMV5Nxtb2C0GniSdknMxR3IjWdunQfV+7j1c3WUbi+vQdJY5SkNdz2+Y7gDsH/AB/hs2D2Oc2+UqhorUZV+Jr4/wbf4Qf0/gNQSwMEFAAACAgAAABBAIojS4krCAAA8xAAACgAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNznVd5XBTXHf8+2N1xl0FhFRMMiQui2WVVNKapgklVlAgBJIFipeewOwujszPrziyR9Ep632eSRts0PdKkaW1rWlDRNk2bNmnT9L6P9L7v/t9PP/2+mWUBgSXthw/73rz3u3+/7++99+R/LjwC4Nn4VwQVqFQQUBFESKDmqDautZqaNdp6aOSonnIFQrsNy3BvEKiMJ4bCWIGwgoiKKqgCTWl9vDWVG9Wt1lzeHjccw7ZaHVdz9dYBS8s5YzYFBL0FgcaeMtTyt11KX6liFWrIZVhp/UR5ri5J4nFFVazGGhrr6Lq1l0pFt1xeq+IyXC5QNaY5e02zX8u7DveGI1iHKxQ0qLgSVwmsX0YFfacAgeb4si4khlcgJgCpoUnFBjTTlZypGZbApnjPbHgH3LxhjbYnFi6FybpJxdWIS39Sdk6n6lU+XcE1zNZeLddehRYkFWxWsQVbBarn7Qqs0C03PzGgMxK18cQcXi6Rdxu2K7hGxQ5cO4/XYwg5bl7XsgJXzOP0V6WRHNqjLJ/rVFbQToGAqzvku2Zp9zwBmYKVcmW8+vN62kjJaFWhDe0Kdqu4Hqywy5bQRpsyhunqeYFd8fISy1kssEfFXuxjRrRczpxg4uOLGthZnHj27VdxAJ0sgawM7M5F9ZcYllYvRR1U0YVugXCGxd1p5GXU1s4z4VBOitHM9gh60KugT8Uh9AtEF5IwKHb+gOnolxSWj9t5hVVcUnDLPIT7OQpjEM9VMKTiMJ5XFgsDPo4DOcKIKOqSnMMqno8XsOAc3XUpTaKkHEiKVCzyF+HFCl6iQsNI+UZSEsw6k7UQXVhmEg1pFToyxHrKtlzizblJZ4brFgvNsLR8TPawkQhuxlEVxyRnSD9e0ExH4i8q8WupsMGcByz9BB3eEb8Eg92JZXuTAtZs7SzbQc0ZI2sEx+HKllugO5eKTQwpuFVg4zKymwdka4hgHJVh/ozJiL5Uxctk2wjYt1qODMorVLwSt9O1cc0syD5y+bxy67BNU58p9VfJpvBqgTWL7Ud5TuyRNfw6Fa+XcFAypubS3Cgq/Y03qXizbCcr0obDhKXcCN6Ktyl4u4p34J3sJguQUZRu52lXyLV7DImHqxZrOiVKD0bvVnEn7qIJKX9ZYFu8HM+iUHiPwMpZHqlbRvGkDOApoqRn/p5XYe9TcS/ez06QK7iznWCu2GcEwwg+gA8q+JCKD+P+GSs8gl7NHfMaDU+cYLy7O9FdhQfwoIKPqngIHxNYPa9Smg/IJs+Ij+rukMwvcxdfRGEV7sb2CD6BTyr4lIozsqHMqUmfijlYmScAjLzeZ1t9BdOMIoDrZLw/o2ISU9SjWRM0MUUbG5drw8MCka6+jkO9/T0HBg/wkOmwLRav5Ru6AtMCRwfH9FjWLliuno5xO2OM0iknpuX1WCZvZ2NpI5PR8zzJYn71bo3tlW07pplmLKtZRobHjhOzMzGXgnjGuhk7n41powR/zJCrhhMzNdLwgLxx+aN7WTB3DyeGiK0OO63LA9mw9L5CdkTPD2ojJlcihtNhZ3OmLpskL0sMQTUlp47RqyJJkLiUp1jYcG7RXYY6zajmddqekuCsW+wEpZgQffOO2P3lvPCNXL4nMdGmlh1Ja82eNc3bBFoWUdyzSK35eR2wC/mU3mlIj6pn7nlbJTmBs8+2XSJQy/Xq7piddlaF8FQEX8c3FHxTxbfwbTb7WV2GNW4f01t7PHvIoWU0CVkWdVV27tdTcw0sMvkKDmpW2tSd5h7bPlbItS/lx0LGwYmc/v9t+irL8yYW7nawbgcMFloNMozK9yK8oH5fxeN4ogY/lJ15iYjXoH9VGD+RreCnKn4m+0CIiOfxVoOfCySW4FsYCUq5owa/EkjGL21vS99baGljDZpXBfE7eVb+XsUf8BiLgBXFy/Rhwx2rkd9ql8Va6iDcHFnJQe9w4ugZo+BvPM+eUQIV/INnQHlS+u8TYztDWMGbaBD1OIsR3vDO8asC51ErHyicR+Vrwhv5PvBGPgg4KqQN4gJ/L/Krk4dYiOO6lnMQLckpKC2bp1Dd0jiF2pa64BTqHuauwGcljUe5hs2xDmGsxUpKXE2Z9fwT+BweKcms4AxoaplE3Uk0cKh+nOI48F85i/qTUAIPIlB52rNZyg55HA34vDevbKjcw3sWHkVzUebt8rXGsUNKeQKh6PozyfNo7JWfk9g4jYTANFoFNl/As8Dprgr6+Bw566jgz428bqw/i5sexc1nSkqbGESgkU+WJgZrAzZR3TZspIBN2M1nyD6uSYMqISK04wslDweKHm6T/kxi4BSu9p2MFe3x149M4oXTSFXg1BL+bvbEB1Gx1XP3i3isqOAwyWR6d5QUtPiz0eRZGKf+l5hun4npFj+mX8KXfSWije4Hufe0H9Mrk0sbfj3Xa7lv3nkvwg2nEEye8S1YnZz1uPYssmeSJXNIcxHHj0ip5+D0XcT4kXM40RaoDxRdmcLEzJwKb5vGy2UO7xBM3Gtk4l4rU/iGUgrfKFjdb5nGuypYF3dP4Z4ts8bWB6bx3kocTm6ZMTSincd90qBSONpYsPLlvwE7meFdfGa04wjzrPMJZuEG3MZyuQt7cB9fSvcz9w+hg6Dajyf5CpIhrEKwcY/4N6JirVoTkd2rmKw2FohMVlNyGh+RRTs+iXum8XGeLkfO4/ThC3hYOvHpCpwuYcnPTTM5v+IZ+FWqAa5lPr7Gte/gu/iBN/sRfoyni7Nf4JfF2a/xmyLdb/FH/MnDZiUvcevwZ2LxAd7Y/hIK46/4O/6J+v8CUEsDBBQAAAgIAAAAQQAyKgXzDQEAAG8BAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TcGVjLmNsYXNzfU+xSsRAEH172UtMLufdqa2C2NylcCuxUEQQrE4tIhZ2m9wS9jw3IcnlX/wCGxtBECwsLfwocbIE7GyGNzPvvZn3/fPxCeAYOwF6cDzwEH24DOOlbKRYSZOJm2Sp0prBPdVG12cMznR252MDvocgxAAhw95CNSItMmVEUeaNrnRuRFXLWom4UCmJZVIpQy7snoFf5AvFMJpro67Xj4kqb2WyognPclUxHEzn//udzMhlGNcyfbiSRScO4nxdpupSt43f0g7bEHyfXu1RSLrdPkuoR4hSUh1St2s3QD96B3u1xE2qrh1y+Bhh3FGPOuok+kIQvcF7gsefwZ0X6/on8zGx2Bk4561ky+63fwFQSwMEFAAACAgAAABBAEHAjwVuAwAAEwgAACUAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlLmNsYXNzpVVfUxtVHD2bhAbCpfwp/asVWtOSbEtDodBiIjRNgaJQlKTR6tOSXNOtYTfuHxxffXf01Y/hjJmOOuMH8Nmv4Vdweu4NOxvoTPuQB+6ec+7es/d3z4+bf/7/828A9/FVBgkk00gJDOGMgYmX1pFVaFtOq7B38FI2AgNnSrZjB2sGkrl8fRjDBjCCDEbTEAJjOGtgpimPCo1OSzqFjuce2b7tOgU/sAJZqKrRwJDfe07txP7VwLOdVlF5TQhMYspAqmN5/KKxrcRpgfNKHFKin8ZFA9ff8iEZBLTzM7iApFp+ReA9vG9g2D+eMZDdeff6YhofGJjU2wwDu12oeVLuWp0MrvZ8rwlcx4c8lsDt2A26ju/EL/NFXdANgZvqpaHQl56vlJxAXinpRtuWTqC1WwK3tVXLc8OOlu4IFJSUabiOw+N3e6vvCizq1X7jhTy0tHZPYFlpk578RnrSachmNZ69L/BAG+nyDqNPfiRQ7G2j56+0jwXWlHa2Z74vW7YfeD+oqYcCZTWV+tb/rj2KCh6nsSGwiS0DYyfKZhWdMCi32ww5d+pE8nXObu7t75ZrXFZxHe7JCepWO5RJdmHCwEjVbjlWEHrskccnV5febJm3xFhToRTXigYqg9g8Y2zaZWsQl4qOerupnQYqa0s1iLZ5MtCGoqbSVhuDWPVabfAtVaP2HPy4N5xmx7WPnVIVtynVP6ftyKfh4YH0atZBm0rSajZ5FeTetSfdtZmqG3oNuWmrlRmt31Fbwl2oixOYwCU8wRQMbKtOxidEvBOJDXWl6ef54yevI/3k9cHxU/3+DtHNPr5LlO/jT4lu9/E9okIf/4xosY9/TrR8ij/o4/tExT5eJVo7xcsneIKYPw0ca1T+Q5II+NV8BcOcSncxYia6GDdTXZwz/8KF569wqYvLhFcJZ7qYjWE2hnMxNGM4H8OFGC7FcCWGqzEsxXD9N33Ezzg+YjgAf9owyrDGMM5YpjnOUDcZzjJjeYhzLHQadYZk4SLauIzvcQU/MqyfdFx1fHFc+r88ChX5L+bvmL3Fvz/wKAGSLEk2InMkcxExScyIzJPMR2SBZCEiSyRLEVkhWYnIKslqREokpYisk6xrEle8CMFxhrXOsoZrmGOr3WOYZWTZSDfwNVvtBdUQOVaYx888BwNf6qCfvwZQSwMEFAAACAgAAABBALZng15DAQAACAIAACkAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlbWVudC5jbGFzc31Ru07DQBCcdR6OHSch4f0KBU2SAosCURClQUJCApogesc5zJHkbPn1XxQIRMEH8FGItYlAIRLN7O7M3eze3sfn2zuAUxyY0FDQUbRQQpnQHovUdgNPKDsI/VRG0ld2FDuxsIeBcAnlvlQyHhAKne5dFRUYOkwLVViE2qOTOnYSy6l97QQEzb8nNDvdqwX+zEAdDR0rFppoEQ7/aZnhTKiYYLIWiDCWIiI0/jjyWJEIUxESWt/S1FEeXw+l8jJVJbNRptIlwYh+XY2h9JQTJ6EgnCya9peNlpkBm1fcB+FOomRGKJ77Y5GNJ5W4yVveOqMpM+bQT0JXXMisqP886ygzxDHvQ+PfKIGwijXOCOvYyOPmvOZNMW5xrmGbs505T9m3Me5y1WGNOFq9F1DvFfozak/5qT1GM+9RRhEWM/u5U/sLUEsDBBQAAAgIAAAAQQB9MKbRTQEAABECAAAlAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Ub3BpYy5jbGFzc3VRy04CMRQ9BQRmGER8P2ELLJy4MC4gLDQxMVE3Q9yXoYw1YzspHRI/y4XRuPAD/CjjnXEDGjf3cc7pue3t59f7B4AztF0UUKyg5GEFZYbWRMz9MImE8hOj53ImtfJnllvhB4kIGcoDqaQdMhQ73bsaqnAqcD3U4DHUH/ic+6mVsX/DE4aCnjI0O93rJbzvYBWNCtY8NLHO0P5/5EgnMpsZajWVEUPjlxODm3BjpaUjM4aNHzrmKvKvlBWRMCSpGpHEMuQkaC4IgnttLNFOICPFbWoEw+my/2BRbo1UUf8vMiSPUqiTp+X551rHgquMvNATkd1dKnGbPo6FGfFxTIgb6NSE4lLmTf7W48wAJ7SgAn1PCeSJTaoYtrCdZ1oZxR2qC9ilag/7Oc6y/6N4QF2HOEbZ672C9d5QeUH9OVcdUnRz7zK5O4Qc5U6tb1BLAwQUAAAICAAAAEEAgy/IJk0BAAAAAgAAKAAAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlciRBY2wuY2xhc3N9kctKw0AUhv9p2qaN1dZ6rbdFKaIuDK5cWApSEIVSF1X303SIU9JJmJn0vVwJLnwAH0o8iQFBwc3858L55vwzH59v7wAuceChBMdFuYEKqgytOV9yP+Iq9O+ncxFYhmpfKmkHDM7J6ZOLGkN3JpZ+kIRC+YmOl9LIWPnGciv8RyN07zqIGGpamDjVgWBoj36oE6ulCq8YyoovqOcm3FqhFYMXJ0JzSyxDe3yPpFZG/kgaSwP1iQwVt6mmqd6vdv/vDYPsjufYkAOPwAtpsjWpNoxnRGiOpBLjdDEV+oFPI6p4k3zdG5kl9czIeQYlJ2Nh7C2RXHQYjv43z9C4U0roYcSNEeTEodfABVx6Z6AKQsOjiGGl0Eahq1ijs0lxCS2K1ot6u1CW/RCdG5Qd5jlQOXsFe8nbmwUeOIaDrRyzjZ1cd7FH6lHXpXgfnS9QSwMEFAAACAgAAABBAG1ffiObAQAAbgIAAC0AAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkSWRlbnRpdHkuY2xhc3N9UU1PU0EUPdOWTlteKZRv0SpKAnThiytIMCamSiQpaCy4n74OzdQy72VmWuMvcisJxMQFWxJ/lOHOtMQYEzf33I9zP+bMr98/bwDsYauCHPIchQgzKDLMD8RYxEOh+/H77kAmjqH4UmnlXjHkd3Y/lVBi4G/eHr4+a5+WUcEsRxShijmG7Z4cx0nWlzrOTDpWVqU6tk44GZ9ZabaOelI75b4yRBciy5TufxwNpWWot/9s7ThDhQM/ej7Cgp9bGghhD9VQ+uRihCWfrCXSOHWuEhrvawwL1qVGfhDWfklNb5IrtNIeQa2ttDwZXXSlORXdUDgP9aWd3X93M1Q7TiSfj0UW2BwP/xJmQmOodNKRSabby/6Jzz2JDj6R1r1LrePYZGj8XxZS40hraVpDutyrUbrXCS/gfwcogHklyGP+8QGXp1gNmCOP/o/sCkXbIQZmmz/AmnV+jfJlIK+SnYxco6ENyqxhfdq0T+ibFptXqN2iQlD/Bu6j72GDby4GyiYekOXIzbU4NpDHo0Bo4HHAJ3ga9pBC5D/D+h1QSwMEFAAACAgAAABBAJqXvkcnAQAAqgEAACoAAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkU2NyYW0uY2xhc3N9UD1PAkEQfcvHHZwoCH4WWlEohRcrC42FJEYNwQK1X44JLrnbJbsL/i4rEwt/gD/KOHeSaGUzb97Ovpc38/n1/gHgDHsRSiiHqDRQRSDQmsmljFOpp/H9eEaJFwgulFb+UqB8dPwUoibQndAyTuZT0vHcmqVyyujYeekpfnRku6PEykygnlHyLLVy3LcHv8Yjb5WengtUtMxIoDGXzr0YO7lWKdNAuTspnUDnj+bKmJSkzkV9M+FfzYHSNFxkY7IPcpzropFZ2IR+TOp5kJNcL1AbkvM3xvkQ2wKH/4fnOLdak+2nHIo4RbXYBqcI+VJABWyOiDuBtRU2VriOjQJFfkuuTWYHBQeqvTeI12Lc4hoUj02UsclYQhudArewwxjxNOR+F/vfUEsDBBQAAAgIAAAAQQBNlyR6UgIAAJQEAAAkAAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyLmNsYXNzjVTdTxNBEP9tv64f14IVP4oCghXaqhyoxY82JAZD0qTgQ9H37XVpDo+7826vxr/IV02IEh981MQ/yjh7bbBSArzszM7O/OY3szv7+8/3HwCeopFFDHENCR1JpBjme2JgmF5fOIbnuwMrsFzHCCSXwuh4wmRINS3HkpsM8Ur1bQZpZDRkdeSgnxv8JhA+Q97zLce0PG5v++4hQ7V9fkS51ROOtORHolnAlIZpHVdQZFi5ZBxDYt+yBcNMpdo+4ANu2NzpGx1JPPqNHGZwTcN1HTdwk6EQOYTSso22FUiGmLvPUK6MBb7uHghTNkZYJ64N1YhZHbdwmyEZmD6n4pYvKq6j/CIS84rBAkOxcgbyIpY03NVRxj1icxlMBt3jQfDB9XvbUfXFydqpM9y0A4bp0xkZMh2r73AZ+hS6ceq4eVFVL027sUkgqfehKzklmBpD2OEeHdX/tzQn2Y1ZXrlh1xYRZGLL7QkFaDliNzzsCn+Pd1V9uUCYvpCqWEqY70huviPg0enyRFfPyKjwsx039E0x7FlGVbOq/Ah/VwRyR6iMgYYNhqWLm0CX0HIc4W/ZdBWKVvrfo0yOrilOflintxOjYUyAqQdEGlHGCq0V0mOoklbD/ZP9A9Jo3CKdqaml9SHt5kgyksnaN7AvEcwqranIqNFqYIFClOveyLVWO4L2EwUlviJ/jKufSS39QuYYc5+QV5sj3FH2KJ3Cy0Zk11Ak4mukpREv6i2NXvGQ3jrieBRpj/FkeI46Te8i/TbALO0KZHuGElnSeE6yTvIFSn8BUEsDBBQAAAgIAAAAQQBiwAwBMQsAAAIeAAAkAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db25maWdzLmNsYXNztVkJeBvFFf5H18ryOlaEneAkhJAojizJiCRAiWWcBMdOnCjOIWOwzbWW1rZieVesJCfuTVvoSW/apk3p3ZSWlqPgRHHL0QNaoKX0oPd90fu+ICF9s1osS1rHslu+T97ZnX3vzfvfNW/Wjzx74j4AL2A+FyywCrCJsMPB4D4gjUuhpKQMh/YMHpBjGQZHa0JJZNoYrL6m3io4USXAJaIaIsPKuDweiqWGZSWkyVI6nRhWxmQlE2pXlaHEcJrBLsXHEgpDY0TVhkNSSoqNyKFRaWhUCsWSCSJNh3SK0FZ+DXPxi0TUws1gy0ykZIYLTTjVsTFVoYEvYqy1X06rWS0me3uIKyzAw3CWjiWbSSRDWzVNmogk0hkXFsNajXosEbBUxNloYKgr0LWrySSBTqiksjORkTUpo2oMS3xNkQJRlzEfrsZyrBBwjoiVOJfBU07CIIxI6W75UEY3Xz/nOE/EaqwhfIo+Xfec7BlGJ/3XFvkimtESyrCAdQzN8zKHC41o4r71M3T5FmLKSKkW4abeagTRLOB8ESFcwLCoAJzbmKBK8ThDva8cWFO/gA0MF80RDdvkdExLDMpGHO1JcZekXVgPK79cJOJiCl7UJpRYMhuXoxOKqkyMUby1+Pqb5go1c+HkzU1oERAW0YpLGbyVBCypEC+WxnCjL2IWUOEFqjVfOOS9bDITdmEztgjYKuIytFMWLUQI5f64lMzKBGpxUQbsllK0gBMdIjqxncgGJ7qlMUrWVb4SKjOuLhE7sYsSgEoGhYlvFnv1l/IK2E2KFOZ6NFmmeRciPCqc2CtiH5frfM4l1YiiR8DlInpxBUNNkTiiI/zaRFTOlMKjKYqGPl4j+ovY6IWAq4oqC0nydnA51RjANSKu5antHJYzvdxyAiSGNbNl3S7+0JnNZDWZ6x8TEQcZ0SEfoixK65apgDXMy8oAhkWM8LUdtPYuecKF63BAxCifsg5zvccY1s4RBXnvc7OpIlK4nlhTWTLPJSaZbJLbZnUsXeSyHVJ6RHeZBquHNqBxEQdxiJSWYjE5RSvt9UXOvKWEzxBgQ1lFD53QZQmiTmfHZF6jo3ihiBfhxVSLh1Stg8AzrPbNwcZr3Ca8VMTL8HKGpVRnNJmrISW3Jqm2Tyf7tvKAn6tuzOCfztVX8Fx9JcP6eTPzwLlRxE08De0Sf80Rv4an/WsZzi6K6xnJ5QHD67nx38BwwZmS1sw4At7IsK5AQ7tHLKtp3Esdh+RYltN3HOIOpRsXbsabRbwFb83nRbuUTVOQLy3a9npGNPWgNJjkO/fbGTbPFvaypqlaOnS5MqqoB5UeNZWI7dH2SlomUbSmgHeUVQrKXRdu4ZUiicM8Md7NsMVnsrvN5cC8+fWcJ88dwXsF3CrifXg/g79yVvKWXltLGwBDCyc+SPF6VdofpD8XvPiwiI/go8SVTiUTmULVnMnU1TRQPsn36o+JuA0fZ7CoQ1QEfAOz5u70Hq7Xv9tFfBKf4tkZj29NJhkaZinVTf1O3MkAznS3iE/zpsBBCaOOy7zXulfEJG+QhES6YyyVmXDiOAMLclgnREzhM7QXHFD5blrkkPYRSYvK12dlJVbUhujNFY8VE7vxfuc+Efdzb9gU2pM81N8+yAP9cwyD8y0uZtFx5tTwwIoviPgiHuLpmEolydHn+ky5Oo0bvUR9ScSX8Qi1ExToVHLlrqGtg2nSjKF91to7izjTMvwYQ7Dy2rInxQP7q7xvfJwy3STUzLrCKjyBrwv4hohv4lsMG+eznndPqkdv9x3bOiIdPR3UIs6jkE7zh7kO3xbxHa6ANdrR48Kj+B7H8X2GuNl2OmtqL2h5vm3Uo5nh6jnXyh94FtKRN/VSbLercbJWbSShyN3ZsUFZ6+EpQd1KNCPFRil4jeeqKMW4xPsEhlvN07e13JltZd2XCVElzUlrZSanBdvChUgrqy8lecngmq71aQG/ooPojPKgkGO0bCojx6eJGMbngX1B0M1RMRx83o0+28r3+OaWVhlBsZYLNJBJbBTYetVE3AgC+0GNTt50nC5rSyjuB54/TCT9htaelvLq2Va25rySNtzTU5HJdDKGQEVNf6ufRNLhxJbUD9w7Kyxtc+xo/ODDcM3/TZhpkFON55u9TEc//5nzfSYfQ9v8M7hYQG1SGhuMS978YdW7kSFaGmLz9KxJH0VRtMhYR+/GvRtoJyxbZo6gNRGznmFHpWLm2qhLZVO3tn2e34bCs5wrqDJHdYLOBN99RKOxOp8TM7gvU9VMOqNJqd1yZkSNp2sdjLmYhVkFZhOZnTnoaFZQOKGMq6NyKKLrShzSkBTLqLx3rh6b+fTYzAbFYMovsENS4kk57Y2o6mh2DoMVMZZ++qr8ZX7JM/M2lb9tl5LJKNW9sJs5S1qu2Q/cvbUCc9EJkFWL+Bf+7WY1DN5Zu7UZ0UV2r+V8bhH/wD/dzKOfZP/34Cd96rjcehH/wdNuPO5mZzM0mn0ILJ8ipZZx5uUinsFJN05S/HQpCnVZSWrV5bTA6AyxYf4NE1XJ/GA3Tl6OfLcmMC+dhiqKHIE1FvUYZqQkN0+M9XQmtwD05+GfyenOwz9p07iIjt12/JCuP6KnjfzbO421/mNg/sC9EPzBe1FzF00x/Fhns9F1OV1XoArnEPtKerMPu4iRC7iFf7SnsW8Ki/uO4azuQA51DC22BlsOyxgOo5HfrWJ4AN4We/MUGvv896CmwX4MvhwCFlxx9PSTNCPQq/UkYeOKSVyYwyVWOrC1Hce2O3UUXJUltBSwmpCtwaV0cNuPtbicxp/oqCyn4BYQFLD8aTpu/lTn+hmpuhM/J4Rc1XNp5DYR/AHrJHbcOY3RQSPgxy/0ewtuxi8NAb/WBewyBNxGI8c6NIUIadrd7Q+Qsnty2M+Qw5VFqNunUQ+02BvsOVzN7687jsHD8DbziSHdJIVXk0g8gGQOipWbJNdcAL5MXzVEwNfjAmzAFnKbRGMcF+rgF8N6CssERAn8M+h8mtjKoTxFUG7CdsNtnQSF+71xChpByewO+IMnkAXhmLCAuyOYw0ss5IMbDB/kTbVI59pEqrTQKWOzIfs39Pa3+J1hpj6a4UET9Acm8aocXs2tQzGxO2jYpj5omOa67mYyCKF96q5psC7dR9sQQIcOrhqWk9yz5NZlJrB+Twyd07AuppGzLzE8FPEHTuB1BqpAKYwd/Esw6sjDeVl/oOc4ZAPGlUSry/KTZ66w3R4hNG96EG87DLv19sD9esw4IJAuM8NzL1330ex+khUl2T06CBGW7UR5EiKnL0fxR8qtP+HPBoosmY8b8JIp3EIo3rmbG/Jd3c0PYWXzJN7zEJYG+ej5gGUSHzqOozl8gtIo6Lkjh7v4TWnk9JMuA4T5KjTgajTjGrLTtYZx2Sn+b5Q+gQ7beVX+Qqr8FX8zVNlEIwda58/hHu47gR1FleeY/zhyhWXyCRTXRQqw1HQIlJZ5cX93u3h9N8rNWiPsajiizwbzwV4oNnk5XW4L30oMlnWGMWqb/QEK0QcMZ5YytRAT1fs8E6sjNbg3dgaeqzdBKjcn8HnO/bCVpNRP4VGqWUf6mhtsD8PpueMo7A22Y/gKf6y6G187CsfdePIYvpvDDyx5JWf6uUUvQhvQhna0UhS16OCPwHaaDGwX4NTT0Zv/wSGg3oll+m8l/WjuNK/DpXRCOZ1OWlNOapsmJd+dJt3KKOwzKQQ8QZ6gTc0w6yrDsU6jbpdWwzD56ZSO+Vmc1qujjaatTGBVTDTuFrHFxt1ZbIl+t5Q1sBXsHL1M29hKNLJVWxoo9qLsPAf/LvIoW72lga1ha9k6NPwXUEsDBBQAAAgIAAAAQQCH0RzJyAsAAJIaAAAjAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db3BpZXMuY2xhc3O1WAl4XFUV/u9sL5l5TdO0gU7okqZpO9k6XSBtFtKmSUqzFpo0FarCy+QlGTIbb97ElkVREKQuKApWFBdUoogKUtIk1QqKbKLC546KCIob7htLQzznzjSTmUwW+302/Wbuu+/cc+/5/7PdeeL18ZMAtol6JyywKrCpsMMhkHu5NqR5A1qo37u353LdZwo4av0hv1knYPWUdCvIElgihWKmP+DtMnS9XYs4ocCaDRdUBYtU5GCxwMpefcjri/TrIa+ha9Govz8U1EOmtyEc8etRAVdA13p1o80fNelpcVtSKSmsYWVLVOSxpmxD9+n+Id2IurAM+QrOUnE2lgssS65pCAcCdFx/OCSQ5Td1QzPDhsBZnpJpipsT8zUuFOAcBStUrMQqgbyZIgLKgBbt0A+Z0vBLeEWhijUoErCF5PSy07qnwVWjoFhgedL0SEDz6dLu9vCQrmC9wNLkbvWGoR1mBJxYxwCuRYmKUpTRHn1GOCjgacukqjOkRaIDYbP4Qs0w/Ww04VWBjQq8KjZhs8D6hS0jrAw9EvD7NKLAcrDZia04V8F5KirJORJES/OaQ6berzMsQ1ogpu/tY2ybpwOQkCBsq1CtoEZFLc4XyElay4YSmlpvr0C+ZyZ2JZc4CYEdbMJOIiWFOl4rVe9S0YBG6RRBQrQ+EBBwe9oyeUIN01aF3SouYJYVf7QpGDEP81yzihbW4qDDkAoFbYRZ2Oj3ahHNN6B7B7W+Qc3rCweD4ZC3izzWN4UZI92hYi8uFLCb/IrOOs2YTtPwh/olIftUdKKLzhpJAi4I5FZ0c7wdYAxnrmwu6eYjXqziEhwkvPp1k/FqzuBtzNebVLwZl7LXh8xu5kY6LO3igsYc9Ai0edoWZltNOuLN6ROcAnpnpIBOnTzYB6sL/RhQ4FdxOQYFFqXENKE9qB/uZGuWpHBLU0RtkCM7lLJIqm1FhNG+Ij3gEmjxwmo21upEDEMK3qLiEA4LFGQMgZgxpNNLhySOnL4jEzQBP8lGvVpv0B/y1vNnzSwOlslDyYyrBbzzqJXAN+pRn+GPsC4nrsJbVbyNXd855S9RBW8XKF0Ye82hvjCruU7F9YyXLaQFdSeuxQ3sh5cyOe9ip7qJfD1T+GXKZu8WOHceS6b23zctzTtxBO9V8T42J4eCjKjal8g0nOvez/7/gTkit5vP/UEVH2IFVn/UUHCbwIrZgOgI95Klt+Koio9wMFj8vUzFR1V8jJOQI54sWOfHVXwCn6SpePkRKCSvmkut5PROFZ/m+mj30TKDjduRRwX0LhXD+BxNa5FIgNxqdYpf98VC0hrv7sSghim4W8UXcA9VPNojEjP15r76nighJtCQgZQ51WXMCK24IQ8CX1ZxL+4TODuoDeoN4ZBPMw/4zQEaRU0txCWX8ndzhoDKo47gLgXHUoJ8jxYdkHX+/niQH1cxijFCUVYDUrY8xfJpTDJ6J1R8lVmxRf1XEgkn8XUFD3KNeSil42gMx3oCOue6xunnik/Tuaz4JuP9sMCazDjv8qcg/YiKR/EYsRPUjX7Se2BWfOdDfJriDJjnwYYnVHwbT3JB8fn0CJG505PW0aQ9tsxiARMUC8o62o/vqvgenqLS1Rc2msg9BYo88ywr6XbseAryHyP9AxU/xI+o2+qVKCYLRKMTP8FPFTyj4mf4+ek6Lc1q10zayUbeQHbYiAwp+6yKX+I5WhvUDhGmnsbE/PM8/wLPtLSUtDjxG7yo4LfM7u9StLaFQ/3U/HhapiPIk9LSP6j4I14i7RQSAtsXxFQGKui8nV1NVJkFFfdFp509YXV2JyUnzYwZNN6dSkftzDhILVAZBOroT6B5dkWnO6K0IpFJJK7L1kD5hnthf0jviAV7dKNLkxGxbbY02TZnk00qF3Wamm+QDiY1KdwbdmZWVpux1eSulc42/0Y2mqbGoPt/r6ccDfPpV3BKoHghmql6Nh3iEIxXz0mBDcmtfJQHY4bBipsO6b4YC01JK0IIrErlxjBiEVPvnZIRGDkjA2sX3ICdSbFdEEFDZ9oEZvbX9M4ws1RJd3qzx2wL7EmfO/MAtNN9jStQnqdl5j7bZkzOHqDJhMRqcwJasKdXK5bai7cINM2X0OePfAmHmlBMTVExReM6T4Z1M/rK1GWbBNZmuDik99QUCp3hmOHTd/s5ibjirrCRhaju7gqHzahpaJF23RwI90YXO8RSp1gm8hVxlirOFnS/Lkpu4Q8NhQd1b5s8BK3Q+jQfXZOp53EFpz89Of1ciUXxDfZood4AQdkWDg/GIjWz8T1zYdfhiH5mL+Nbzr22ZObbBi0Q6PSbek0ubiJUzqHbhVihikUiJ1fk0MRqpygUaxRRRC2WWEt5aYaGuEXxrmv3aWiO/v+hSYgfnLtWppuZJdZR4RXVgmzbwMZ6VOESai79x0s0V06NhKhQxUZZ/qnNyBWb0mp0okebOZOhkcsVFE0bFlbhu2n7c/lI56kiWzhzxba0u8uckdYcCulGQ4CyoR5VyD6smOtnEWoQpnKgIujWsG5BdCliR0rZyCRKfWFcGJvppmqh3syKAvwJf6ZG/S/0ZMHTyOOfzej5r/L5b/ScN+3578imsR0O+vwHzdSQBkHf55Qehyg9AeXi48h+AM7kMPc+ei3wT/rMIWFgNbWpa0nlOpqtxb9IKSkSG0hpNr29p2wMSwXay8fgFnSJuoMGqwUexNqOE1hHKjdU2yqOwXMM5dV2t/1kpcNaqeQr+Y47sdJtz1c2Vma5bflZo9gyhu0WHLheEcOTz1eMoI7F3bYx1NOs2z6GJlbvGJ486rbx4x6aplO3XhzX3h7/uug49tN7m3UMb7DQKbaO4I1u+wguG568rPReCQlbVkpNLlBCYJaSbWXYj3IcRAV0bIQBL67GJroxbMbd2IJ/k2QV7KegKCiYJMEsBS4Fy+hJwVoFVQr+Qx0AXkbhKayg50lsgyUuQ0vjPLxMYL2CVwlQBu9FAm8RfW87AR9BpLcTiH0CYwgIdFQkkFxZkUCytdpW7raNIDwGg4wennzuBFy0LNpRWj4KcwxXClTbGCq57gUeyYVXMYQjuCYu4XA7EhIneSQlrq1WGEKWeodbGcE7Cb7qrDJ31hhuZPiOVGe7sx+ZfMydPYL3JCkYZWrl3HHcXO3klbfEN3G5XYlNingkN7m1WnU73eoIPixZvl3a8AwvuuNRON3OMXyKbvTxR8UyDJcck3ilq8Kdxdt8Jt/ldkoS64Yn3RVJHnchlz63I4sY2oZq7CAH18hLr8P5uA11dPneQRfOnXgE9XgNu4QTDaIQjcJLpmzBbnEeLpD87oc6wYwGidRXUTSBpZK/ggmsUXAVDV5Hi4JrFbQqODJBh2XWSdKT47pATGIp7ApeU9AvNfBCENcWTJBqB32/LhJ+ICwyiHriQURHs0Khb6M8jp6dHVuiV8MjiR57cKWj9BicZeQC4/gsyE8+b6U3QZr4Yr5jHF/iqbhrPMTkE023o5CW5K4kxMfxlaklVfyaI+e+KQiLCDygHWvQgfXYSzBeSKB0oAUXoQv7cAU6JUQqrKfY9cnq+vUJaziX5AhbwpqV9MS5xc6HvXcqizjk5IHEEjtNO4SSWPIsveXtbzmB+8mjH+jgQ49hhGNhaYpX75/y6qo4TKkuvXXKpSVeSkW+QqYvZsFxgRvDo/jaOL7BOHzLxjg9Pjw5nEh51TbetMJtWz2Ox1niOxa4bUkfK6AzApfROTXKDj0w4cM16MXN8EtgCmCbwHJJPvnLqrhrvIIqdoC4zVm5Tq5CiRR8lDRx9ulZXOU4bUgWR5w0ZDuPkoZkL3csw9Ol+dkydGRMnhzB92mOTPrx4Ch+UUXx+HCZ2+YsPLLcEb55FL8axa/H8HvrdJL5pwZQdrOiD610bdYwkCDVMgHVKlmto1NS+U6cshAWyVtWIoun87mPpKmzmSktE1q69F7qExZLLHLFEvreBLvIozm3KBArxSoIUZx4Xi9K5KhUlAmvHG0WW0Wl2C6tsKBCVIkagqpW1ImdcP8XUEsDBBQAAAgIAAAAQQDv5/68+AQAANILAAAiAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9NYXJrcy5jbGFzc51Wa1MTVxh+TkiyEBYJkdLGCyIGDUkwWG1rCVIRFdCgtaFY6fWQHMLCZjfdbFB6s/f/0F/g13bGy6AznX7rTKe/oj+j09t7NosJSQypk9k9m3Pe93ne9znvufz2z+OfAbyG7wPwoEOBV4UPfobgOt/kSZ0b+eT1lXWRtRn8k5qh2VMMHdHRpS50oktBQEU3VIZDObGZzBbzwkhagpdKWt4oCMNOLnBro8SgrJtly+A6w0i6alm0zE2tpJlG0h1OXqm0KYm+T0UvguRbInYyYgilq0FlbEsz8ikFIYY+p7tsa3py0RJigRcD6ENHAC9gQMGLEuclhmNtEJNVtJFkNF0lIPBUiBQ7oOIgDpEoPJsVRVJnPFpnVeu1WjacHJIXtBnTKJULwkp1YxBHFAypOIphhp5d3pT2qmld4tk1huHoHkijSwoiu2SY46U1R4Zj6AiB4YSMNspwLZpuNVGp/5mCVDimIo4Eg++2pdmCIdJEwHrYpW6cRFLBuIpTeJmhvzo+Y+r6znx3EqDFbdNiGIjWxjLv9pOGZ/CKgldVquCzVCCNJiTkGi9dE3dsp26XpceEihQmGbyG092/g11T7VRYU7sWQSUTOWfnVUzjAqEVy+R8Ntro29jThEBqd1HFJVwmqLwgqKvPVG53Mbaq4+liUddEjsKf26PiXcsAZuVKmcVVFWkskChZs7hFFRNtj6iLXK+reBM3SOkCN3he5Bh6ayYrI2yapwwWFbytYgk3d9V6Rmbu57nctE6rL1xb6tVSSI0uM0xE29o6mii2RFnNmDkh49IMca1cWBHWIl/RqaeDS96+aP0aZ+jK0Nrgdtkiq7n68cmWRU5JNTGYop8kzJFAoYbdgoK8Ed2TJN5Un2eQSUy/JQrmpmghLRn1ZGye3SBGV5Sx5rZNaaS/qvPCSo5HKLXIKWemdifXUqy6WJ5i6XpknGG+Dax26lRCBzLUmRWXNZljwNnxTko0WugXTNMu2RYvLgh7zcyVev0wAjBRVPCxCgt0hg1XiTVj09wQybQTKXnwVZ6lvYaWTXeh9t/vtSvadaoQzHEjp4tSJG2aG+VnC9TouLhVFM83WKFs7TvaODpDE5GhjTgVRFluC21td0uk3+0AHeJ3VKxBC+KTalU8x9T1KvhMon2uYhX5IO4yxFsfM/VFNW8YwprR6cATJQVf0z2krYlR8C3DYGtTWmMVYzrLOukSBXpC8lZEXyF5haHWT2ewD+/Q+xb9Oy2vWtT2xh6BxeIPoMQSD9DzE3UxLDtuXnrvp3c/uuic2IcBGnkX75GjBDhPrSQaeoK+W4+wPx27Txj30fMQ/fHHCAPbOOxB/MeniPscwjAFeICOsIN43wnzAxr9EB+5qJfJRloNP8ExQh1ZiMcSj3HcBduhSDzEaH2kRwh3iOI8TleZEy42J4sVZF3sMiH7qD33FHsbY3QfGdvGaYYfcJA+Xmf4BecmvImwl23jjQ7cvPfvH/W0nhraGNHGMY4EJjGGnJOm529QtQwqOPMnhVQJRQQ9sm5c9WUofmpTNdAzE96w91f0PMEsRTd/D51h70NcmfCFffedIN/y4GY8EfZV4qoGMuBkdZSIhxGh29Y4vScw4gSjwvMXDiuYvUhPMCAXghvCiKt0TyyeIPwqaEVUWS10wySTdYdoA7pD5UGB+mxsYsv9+hRf4EsaC5DHV/gG3yH8H1BLAwQUAAAICAAAAEEAzF6sNXENAABVIAAAIgAAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUmF0ZXMuY2xhc3O1WXlgFOUV/71kd2ez+YAQDlkQCBAg2VygnFmQhBwkYZMIgSDxwMnuJFmyF7OzSKzaau/btrYKvbWWHtailTUJrdrLWmvtaVt7196Xvau1In3f7OTa7CaBtn+Qne+b9973jt87vuHxl4YfArCZbnIhB7kKbAJ2OAgFh9WjalVIjfRWtXcf1vwGwbEtGAkalxFyS0o78+FEngKXQD4EYZZJnjCCoapWNUbIifYQ5paU+ibse/MwG3MUFAjMRSHh4oB2tMof69UiVbqmxuPB3khYixhVe1VDixNcITVudPSpulzMySBqvsACLCTY1UA4GCGs8UX13io1pvr7tKp+tadfrfKHgiwxXmVSVNXKvybrIgE3FjNrWNX7WfwyXxZdWuV7r4KLmSYLSV000hPsjedhGZYrKBJYgZWESybrEg2HoxH+keQW114tHk3ofq1430BMYx/v3Nu+u2EvYUMGU6Zj97qwBMUygKsJV5fMzBkXck5pp3ThWoESlBKUbj3ar+nsxKJsTrQ85HWijLAipKkBTa/UtVgo6FeNYDRSafTpUcMIaYFKnWPvRAVhVU80FIpeNw1hFWHkfaUaMpg6FO2tDAT1eGUwWhlWj1V2DzCYKmP8Jq6xTYF8rMclCi6VyN1AmD0GK18wzjBvKvGlY987k53xWJeSvPKgTfKUzYRNMxI6SYR081aBang5G2J6lK0wgjIbCtIpFWznhBvb3KdrWodmuLANufmoQa2CnQJ1qCcUzwQXnHABLe7Xg91aXSgRZ8cStnA+T8NbP5GHYZMIGYzLRuxS0CTQjBbG9oUI4VSNRAPS9rUZ1UiBdrdcNCaMhC6zwYdWBW0C7bic8TQDHq5tvRofNX+kco2PjgLOy/ljLq5jfPI+ozIfe7BPYD86Cc4gq6waUfbXwgn1r9naZ1xcgYMKugSuxFWEwskknFN9arxNO2aYxbZLclwjcEiaYYvwtgKVq2c2g9rYTy5cC79AAJpUKdBh6MFIb7phqV1WqBd9CoICh9E/oZZ3SGfkqoEAYUEGBJd2yYoTFoggyppxygdkeHyZfORN7wUKjkxCLO+7EJOIXY99ChIT+lBKWxeuwzEFAzKq1xNWT4OlVOUh1JRMtntaNKeYGyKGPsBougE3KrhJ4OV4BcEzc1au6qniSfBOn0HjGItTzx0mM9eCW/BKBa8SeDVeQ9h8gXI4kvUH22pbm+sOpXrNobr2tsbmXYStF6yaBNDrBF6PN0hbDcZBmLBkAvpTu9Lz/OMt5JnjTQJvxlsYNlyeGWW+afvV+GiMF92TiJgIq7pc1wKyT0iFbsXbFLxd4B24jXBRFj04NdTIQKtq+Pu4LZVMLVOmoRPvErgdd3BSxBKGrIjnUdbHb7lg4ITAu/EezvVgJKAda+eByVbSXNosX71P4P34ACEvnuiOW6m7gF9OxrCkvlPgLpm4Du1IQg3FJVLvFviwTH1bRA1rhSB8ROCj+Bi7Iqz2a+xJNulA0Ojjp7ihso95eMqYIRkPvEfgE7iXWxLz6kZcCkorECP8XVKZUwL3SWXsR9VQQpM97VMCD+A0QcgJb5/V0gnU4sKDGFQwJDCMM4SlWeeJmNkG7XpqUiwsaUkvLzJYd7r4rIcEHsYjHLG4LGarSrLPKFKmtyU1235O4POyOivBeEM4ZgzIvS8KPIovsZ9NO/jYRRMgPq7WufBlPK7gKwJP4KvsmkxEzJ9rNlrP1AVzYgv62sjEYm77orIgPolvCHwT32K8hHijU2pnNg5251P4joLvCnxPTunZ5u3W1Aycq4ZCCr4/oSo3qfE+syo/jVzpzR/JYi8K+bLwE4Gf4mfsDdXv12Ls2huzutac571pAUpbtrRM/T5jxu8MSgAnwppuxvvnAr/ALzloPVG9QZVJvTJjUo9jK+2UPvq1bH2/kThKP7VTdrjfCfxevrZfp3N3l9Xuj3Kuezb9isPtkktbLv4sXfMXcwb/LzwyE4v/JvB3qYejXxswx72n8E+B5/A8b+laOHqUgeDOhi8T6C8I/FsWj3yejQ01GInv1kywn5UN9qW0sjBVQZvN6UxEOVx0uCswnHbNsKJ70zyYIZPJJsguy67g8axdr9d6VB4JXaSQU6E8QS7KH0GtqVRzxNB65ciqmKkqa+vaacqbxcKGPEmzpES2Z95oWRnNNvN9gaC5xPdXpxHtGK3OLRknKyfNF7RAqq7Ia4rq52pso4sYILSIsDMdb1l1zIqCQthpsaAldLG8B8diIZ43lpdk5Gq0Hky1lglaTkU85vPQyL1Ma+6p7Y5zbAh1WZtaFnEZ4FAIB63klkOr0pqkZdUMW81sWi1oDa1lNPtDajDMqKrNJO18JocuFuZrqK2Xt+zCybJ4/h1pilYhdTa2+3ztByS9vb65Y3cH19kOTmQ1dWMoTruKbZss8zKvvNBPiPS2DNBLh5pka5rpNX7KzxddpXwzsdXxvUB+SAlGtLZEuFvT96ndsu3O6jBUfz8rZa1dDcdkRZc9SqFNnDpjmnOR8Cd0XUpuOKb5E5JolFqhLYRlE+3S9UTM0AKjNHLQK83uivMKqOmgmy+symSM0gwUyxhbR+pTBd9G0ttBFjDMCanh7oBanCrRxRsIXZkrwRSFYYZmy8gL6ziegIovJVw/zVnTteL/mS6XjH1tmUr4TKpHmuT15qQ3ZTGVrYaxbzHJllW8ziwv51FMMk28nD+pa1Fj0Ewms9VXSkK+ze6MRg0e6NVYq2b0RQPxOQ7a7SIftSrUJqid+IK/ckxmMHI02q9V+UwVmUPtUf1GVN4o88PjV0+MN9ViSh3QpEYCIS1e7ItG+xPTOHcCo/md74Jepo6cmrd08ts6Hj47eLryFqCfvdIhi/8+QQ3UWIB7eeOAi66ggwp1ya5yJZfdSRJSFqXuNo0jrrnj/+8ai/zKqeekdDOddDUhh7YX0KG04ST7PbJzjkKqdEy3oB1UU0ABwrYL7ocpeT1SXq+g7XQZezkoV4cF1dLOAgplnpoyZV8BXmLuqOSOCaqj+gKqd5K8U7BgTs3mSETT6/i2F9e4pxwlVJzXZ2duXqnv42L8dweF5AegGYVXoRsmtKZMpHIuMImxni86OQDysJhKqBREHl7lwMPrsnHrcl6Xj1tXolD+hwQ/F8pP4+avG4vN32p4ma5C0lEl0/L91+SZy+9G9qsg+Kpup3W8s5537oIdNv6t8TwI8gxCOY1ZnrLTmOcpP42LPGew5GDZ/Vj6IFadxhrP0uOYU+gpLC+sHMS6k3DJ50FsPI0t95nSL+G/y6Dw39UsdSVfYNagAGtZ4xIUs7Y74KFL+W0Fcs5hI2wKZiuoUfAUX8z5+RwcE/ZyzOf1bAJfCDnOUuGbeCUVbjmDbQcfxGU+zwOYN4QdhCQaktj9CPYMgeen1vIhHCAcxxJ+4Dx4BNe2lVUk0T2EnhwcOHnuGWZcU5ZE6NSo6rP5YgV2sRNVqMU6U1UO01kUKehVcMULKKINvOdg+o202XLpVv7HlxL+K/V7jGU4+ffIGcRYP72Nj9kyBA59tc1ts3TaL59MpYxqe5nbnsTRaofb8Shmux1JvOx+3Hw3FNtJ2HI3KQuUE1jENryWr1mOYbwRGMJbc1jIrAq3nYbwzlxpzcmKU2kR2MhqbGKfb2YHbkETtiLECInCa5q1AspZzFPgZLPOokKBoeCG3Bp6EUvoeeS9wKJS1lXDJcdjCy5xtk76aLvHU7A9ieO2a5N4b6unPIkPnmDMsDs/NIyT4Fh8/DjcvPwk2yR/JMVxy6Z7RjUtNEO5A7NQw0ipxTbUmNoJ2F7EalZqLqvER3vZUyn37mIOybOiiP16/20nML+sKIkkL2YN4dM5OIE8j9z5zBggXWaiNaIIu0zhNuQsto+PIyfEw6MHPM70Lv693pSbitlnZcyUopOYJ1dfIAzisUfwZBJf32znky9K4tvVyhk8zfH+QbXTCnx1nieJH3rcitu20F7kdrrzhvFjGbxnOMuZye1M4lcSg+68JH7rKTqN+z1uG6ffmOaVnEDAbg6nj5OoFevQxmFsx05cjqvQBQ1XcmZcxVG5GgO4xrSOrX0RCziw7bY0G5/Ds1YO3c4+kFHcbynv8+Tx6WUjhg7iD6csI1pNG8rKh/GnMdXXlEuFmZVR+VeZd/+w5JjLMRyuNBOhm//6OcIBrlIa7/XgUgS5Uh1mTPabKjvBsFvMKmdIrm0FObJvWPBr4rd2/l1VVjGEf+WY2V3BXpPLF3M4hr1JnEulRHr8e/noPvO4XNBKlsrdzZJ6K0sV/BvwuF1l7jw2f4hycy1p1fnu/EJPOW+TY8UgCeuVDP4gzRmieXwWU1QutI9bctDzhmmh5TIZe3f+mFpkqrWYTwX2cC3fy/nZwcjehwO4gn11sMAlu6OlXQsrbCK+4lEs95QNk5vF0lJTv/KKYVohT5ElbcziVB3bz2ydjPoDI1YXsVzum5bcInYLSe9bhfTUqGYOc7+TqXk0sqiXMbV0o6PMM0jF96TRbmVg7TKPb6Jm2U2gEOtNe2gv7adOpr3KXF9D15LfetJGn/qo33wKU4SOmNQ6GaaHcrGMEnRdjRu34AY6VuOmAXoZ3Qj3fwBQSwMEFAAACAgAAABBAEgwoe1kDAAAzR8AACoAAABkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JlYXNzaWdubWVudHMuY2xhc3O9WXlgHGUV/71kN9NshjZNm5ZN6ZWGdnN121J6ZEOvpKVLkzQkbUpbC042k2Sazc52ZrYHKKioeKKiqK2ogGhVPFoJadIi4IEHFlFBvLWKKF4o3hZKfd/sZO80aUH/yM433/He+97v9973vsmjLx1/EMBy2uFBHvIluGS4UUAo3q3sVfxhJdLj39y5Ww1ZhIJ6LaJZqwj5vsqOQkxAoQSPjCLIhIouda8/FO1RI35DVUxT64n0qxHL35byYhLcSle/FiHMb9KNHr8SVUK9qr9P6e5T/KGwJub47Rn+teI3UISJmCShWMZklLCS8SwilIU102pVDEuzND2SYUGDr3Is3U2jLm9TzVjYCngwFaUSpsmYjosJq1+mPMJFRrqRC3Iaqff36xH/JvGyIWbFDJUNKcMMCZfImIlZhHnjWMPo9aisciqryIQ4IGEOG2N3xywt7G9Woh6UY56EChmXYj5hcnJNMGKpPapBkPYq4Zi6uZswzRdMlerMYBh9qJRQJaMaNYSJSQXCNYQ8nddW+LLtcYQlptqEWCjDj0WESV2qGTK0TrVJ72nUDHZbiy9lfoMeDrMMdnlgTMQb0yUlYF6CyyQslXE5lhGWXogQghw3MyosYRsn+1I3xQ7mPc3GCoHgSo6L0Z2QjlNgBApbzEbF7LWxqkN+IVZhtYQ1MtZiHeGSZGBGw0pItaOyPaJEzV6drZM6Db1PFc4rzva1D40y1mMDYYJmqYZi6YbAOHUDQaefZ29EUMJVMjahiVCSPYWV9Spmi7rfsjPIDrGiRcZmwVxXhLslXM0cPpe9FetsawvRinYZW7CVuaN1ESgourbJuEZs2d2lmX2mcOsOGTvxKlYXjbHSFTmcO053X0u4OJdhzfpe1YNdeLUMBZ2cIkN6VFPZmyW+LO6KSOqSoaJb+DNidYiosV3B1u9CrwwNu3lDlk7wNZ3TDYlsEihEGP0SIjJ0RJk/41vGBhhqNKyFFDY1b2dQQG3IMIVpLlO73t5TTMZe7BPYKP1sZ9U5ctIW3nUoaZSHz4YDMq7HDYy5o4iwwzfe9cHxamqLy2aFYbxWxo24ic0V6PODU5G9r9eL0HoDoTQ9NyWgfSNh7jm91sjyCnEz3izjFryFJUcVq5cRThHWbhlapCcgYHybjLcLGF3dht7vwTtxq4R3yXg33jNyptqMWGsYygF2foG6J6aEuSH5dgZ3Bit3SHgvYfkYqaZF3ZfzQBGw3S6o0OnBbfiAOMo/SJjiy6RiZYcHh/AhCXeIlPzhtHDdbGcqJcwkHCMjj8y08f6ojDtxF6Eo1KvrpiqcZodBRrKr7BBx+TEZ94gsIWnm+v6odUD0fUKYskwk+E/K+BQ+TZihhDl1jHaQt2eJHrOmGF1cIuN/Bp+V8DkZnxcZf83LFcj42mejKeEoofa8SO3BfRiQcL+MQRzjyB7fYs5+lujIPOAdhgqhwzKOi0AvjI4s8uAIHhBk+SJhui97VTAoYJuIh2Q8jC8xoWxgHDsTp++mCwMkXUwCiK8IIL7KSftCZQhOfU0A+XXO3WnZOKUykPBNQmA016qGoRum35Heoltr9ypaWOkMq+v3h9Ro3HUT8C0ZJ/GYKG73KZolMmVuZSmObQgzV+xgeByNEr6TVnW1q5YIz+/JeAJPslhVhEjmwZsIPglP5WRq2hZa9FR2BiOtht5jqKaZ2IeA94cyfoQfpxRWDeGYaYkKb8XYRXNj+poEjj/FzyT8XMYvRKU83hIqTQh7IKJ3iRj6JbM6l2eLcEp48ddc7YzmhxaWIOE3WVWT7etnkO/B0/idKCm6BaJ/EJXEH0X6CmZWayV8W3pOxp/xFw5uJSTcRwinIs4iA5mv5zIrkBU2yffuWMTeoX+d1sDlY6zfrqZn468y/oa/cwLt1o31LJZQ7htjWTzz/lPGv/BvNr1PPdAu7gHp9agwVnDytIwX8CLnCEO1FC2yNszHgXe06pqvji/hrMSlLhHlEWaNchdkU7q1HvvQ28+nkGmfMOO55vCpSC6+FSXVh/RIKGYYQur6/WooJgxJxiTlU4FMEk3gOocvOw1KzFRFZktNiFt6DX2fCOWAhzxUJJEs00U0kdmfEaUEj2YGI6alREKqKCNyHIo7PFRMkyUqkWmKODgWjXUjtBNVY/JiwL5z6qRgpFs3S0BUyiSjaYQbX0luZef2sdn2OF0sk1e4ZgK7XdDB9NAMukSimTLNEsd41RjbbUtuTZS+ZhxWIXmOTHOF5Hyli8v4ylx0yPFZoLKD66sG3h6j1aRF1JZYf6dqbBFoioIzFonwzhi3BCNMiXzMy/SbqWHEopbalZjEbG9nqirxW/KezHta/Xir17H2kLNgCKziG901WemmPhuwMb9eZHLLFu1m/hoc7quzasFz3jQCmemPD6p2Swn1cdvx9wOZEutzShQ3JbbkvLS9HJdnZZFUV3boWhcbIxyz1XdhOkeuHtkArbL5WRAS+SKcUQKLgBWj9Rmd495pXPioqZjH2nKPja5hLB8JoTe80kIza6H66pSeREg62ieFlf7OLqUi7tKKxYTb/rdJ8fxjLIeZiwgD/3czLygjpeRneyOedj1mhNQNmojvkrR7zUJhBN9k1+m6ZVqGEm1WrV69y5xUQKs9tIbWSrROpgZq5Iokaa8W2av3qf4m2z+8QulWQpZucFFb1J/6djL1cHUWxRVsVCJdYdWsaNL1vlhOX4yycMuBqHphg3GV515bmT3aoITD7ZqlBoppg/iSO65vTh3sv41ceVJQpuW0opg2Ea7McRO7EGKy6GYhukWmlVRXTK2EbeP+FHO+1JGDkYhq2CEtPoMVxD/Y8dGackN1iY8DEvHsS8eFtkTXpB3euaayqvhkLOb6PY+LdGau+NcEt4q47aZyrqnm8VsVj4pxT9UxUFX1/ZCOitlUwb8Tkc+/M+HCLBRytUx0KZYh315XzVKIn1OqBiAN4yLie/mUQXgfxuwjCQEF9pR5NN9u53EhuoAquZ1HVTzCdwpH2CrHiPlC2IwhzB3CgmHU5rHMxeJ1GMvz+K5dllv+ghzy2Tyqodq4fHqCL/NF/AyeQN32Y6hvqRnAFcNoINS5vK5hXEk4iPmi1Uysp7XOXet1D6CNVYtnxzC252Pb4bNPOevrXCMNd3VcTIG3wBHziGjZYnbVSV5pENfFZ0zwTnBmRETLnlE+iNCyQq80gJ4B9JUWLlzmqS31JDfsG8YeJsg9WOF1CVGWGNyfPsVeXVo4iNcM43Wi5+YBvGnE4FvF6FtZ9oiOIbzjEGZ73ba0E7htu2i87xjeP4SDI4uWV3ldg/iI1z2Mu4W90hA+fkQgI3oOC1DuPWI7WUCwDsX8W8ssW4g18COIRWhj1kWxBLfjMtyNpRjG5XiOmfM8lpOEFQzJSoasjmoQoDrU00KWsAiFZzBFwmwJG0+j5iV47bZ4PYO5EnZx4wXsOY2801jMv1NygO6HR3xldZhdyaALUk0+gSPbqwbxBf4bmnEMJzL5s4an3Ym7HC5e5XBxbrW9/UMoE1vnlwfFzr88jEc4lL4xhEePJnwQj5P1HCMbMIcxFvvJB83JYeIi1ryYlji8nMEmStx/3KFTM6v5NqGl1mHKzFqHKPfVuWq8riF8dwSjU8KomhE44kZ9n42KR+MPRDT+xI6WU8P4VYrEthGJT6dw+ASe4cZv6wps4J8dxO+rvQXMOPdx/AmM3vN5END/gyst5vZ/8rCtyutmhhw+e2/SCUvs5LKJidDE7WYmQgti2Iwb0YpbcDXuYFrchW04wnE/iO0sdoftqOlwnRH/1YwDX/4iFtqNbTmcdxl7+CQtdYBqZfCE3+dV2Vtsqna2WFrtbLGsuWYIZ9hZzyat9NjYXotyXGdrL0Lei5BsjWU5NF7OC07iMUfjQV7sFv8ejmtsrnE0VtaMaGyptTViap2rmn1J7kEqPAT25UOHzz55lA0u4zRaTvmONbNs9EPcq3J/L1vVjQr0cNhoHC67bQsr4IpbeJanuSScksjDbxK/8Z0+/zSKORpymL6s2CPOTicYFvJoAT+nMXA0qaq6ptbrOk5THXSTKT8eEW28lg9HZ63GbhZ21jHqwzQ9j2PCddRbMEhlBzGt2uuuYc5wWhqm2cyMwyitTXSJjCr4mvR/CR8mQDvEt6UF2IqV6LB36Ua+XDaZ/Rywp9bTFcJYbq3ivvV0JV3ltJpoM13NY+UsqBWrqA1ehPnZzs+b+bkFXtpK22g7vP8FUEsDBBQAAAgIAAAAQQBkm943tQgAANwTAAAuAAAAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9UaHJvdHRsZWRSZXBsaWNhcy5jbGFzc7VYCXRUVxn+bpZ5k8kDpgOlvAoFQgqTjQGKUDOEJoSkpA6EkhiEWvVl5iUZ8ua94c2bAHWh7vu+tLgvVVyqlloCSZRSq1Vr3W3d12rrvnuOR1vrd98MWWYmAerx5Jw3d/nX7//vf/+b+/8zfgbAZvwjgDKUK6hQUQmfQPCAPqJHTN0ajHT3HzDiroBvS9JKulsFysN1fVXwo0pBQEU1VIFwwhiJxNODhhVxDD2TSQ5aKcNyI71Dju26ppHYY6TNZFzPCFSmdGeYv1fEZuHZKfejCuaTZhaSdtsaSA5mqhDEJQpCKhZikcAG2xmM6Gk9PmREhvWBYT0St1Mp2+KPJM9z7TEydtaJG7W9R9IGzent3t3VLrAxdvHc0QDmYbFE7DKBG8MlJJhJmpuJ6IlU0oq0yW/0yejJ4a2puBxPYSBcO52ME8IVs0GYx4f2LcMVCparWIGVAstmJU8nDcqrNg09YTixZMbl7JJwXczLgqybNBmVdFQasUpFLa6kESapjITAggKiaqxBWEGdino0CMybsUs+42BWNyn+0nCsMMeidfsDaMJaBREV66TFS+fKEWaibpoKNtDWKS29jmH0GK40Y6OKp2ITdQ4bR7hU6BKXiNB6XC0j+DQBLTxts902TZqUtC2iX40otihoUbEV18zwyRPr0xOJNtOcQ8J+BW0zrNyhZ4aIRwCt8tRtL/LA22tHucywa1XsQJdABSEg4GtmU1IQiBAP9tNVxLBTWhiPG2nXy9KZVBc1na5iIGt5eiPbkky3TDZlOF7su1XsxvUCyoDtdDDLBWrC52Gr65Nh71HRi2fIoCboZajQUEk0D3tVPFMSVR5ykq4h85sQ+XGDimfhRvo5QDzsQ57OOZM9r/M5Kp4rQ+9zjJQ9Ysg496uIy6QpswekO4aKAQwKqIOG2+1sNwb0rEkcry6RvSXyuXjJj6TAlbmDttbJVUWJx1r3XKk8t5rxY5jRznl0XuJqpGApsKX1PGbzp8CTx1lg08UYPMkXlWIdFRlQhJ+IO7prOwKLZxykrvw6qUdwSMFhFUdwE2NYTMK8GNIzu4zDrneP7Jccz1fxAryQ+W15y4vCJWBTcPOMS6nHdZLWoMyIF6t4CV5KbtPz87rzluFccZzufE5YtLA2+PFyAVEvk+KVKl4lq5mfRdrVk1YmBIHXqHgtXkfNriE1t4UL+OfWMHkQdjtGQsbViEpNb1DxRryJmnIZ2TUgsLLk+Zlik1XzKMKS25Gft8mD1BDihX6LiltxjKdFT6fNIwLLwyUt6MwPvPP7ThXvwrtZ13ktpbMuLWjrzxA+gfZZU2gWcSXiGEI53qvifXi/wGUpfdhgNOjE3qQ7JMuBq1vy6plxuvLYzYrm9KUQKnCLzIrbVHwIH+bBPmAnLXlN1c9dNacLkSh8RMVH5bEvJwTyjihn4sY62rZ37OlhXhfz8FI4Z3+fbmbZWFR1dsdi3Xs9hqoeVh/dzTpc75xZ17bM5um5NCpBsJV/AtdeaMMxZ59V18cEbrcThrzJCdWubKrfcHr1fpMr83pcPT5MK/PzQMdheY0Qt4yCUyxOU5byYMSzjiMFdxw24llJNEmtYIzN3JQfXRbLgZNNs4GYpGGWxlkWWSEWmHqqP6HX5ipf7VUCh/+nW6sEwhdWIiQ2Bcaw11hVIjkL794ivvXn55Mlo4hv3VTlnqOulBC8n9Hq8VrIzqQM3eKiVnytZGJR3WbbbsZ19PROwx2yE5kFPnwxgC/hywruV/EVPMDbdEp+0hqxh41IzLOSHPqAHmddZ3GpTk2fPTDd2zxTTsEO3UqYRqY2ZtvD2ZLRmYXRa4Wf1GZO5dy8dcW77Wwve3jpRYP42lTfdZ4btI/4fUP2JN9UMYHPBPFtgS2l6tmF5mAQDRT5kBT5XRX34HNBfL+gfZ4MehA/FFhdqrMuXqLQH0uhP1FxN84GcZYLPw/gF3hYwS9lif6VQG0RJjlVuardeS7Yt/7/g50nv2Fu1woD58ejrOGiRdC330hnf6viszgTxBl2dF2WZTjtJkuiwXL2R4Gmi3qasW5KIxX8hQ3dBbmv4G8zymApUl5ZOWJeOn5e4eDbRMPHcTsbjk9wVoYhzj85bX4AIfku5DgkH+PeGp9o3P+UN74DCseVOMHvnVxp4bicv1r9KXY3jSeh1E9g3r6GO7HgFC49iSUnuCnwaU9ghSTk93JUUcUSLOUOO22KlaIeoiiFvzc3jGLpzsb6u1AzhtVlOIaKE/XiJGq4ooyicdcE1u9rGgNL+Slsbq7QKhq9yRiay7B3Aq37TmFbc+UE2jnoaPaRbYlWMYrOpkatUvON4zqQdlcZpDytchR7PArfKPqkAzUnPEelxZt494Ov3UqsxELU0OJVnNUiQkBasBqd8oWCMEHciIN8Hd5EjqPYjLvI5Yd4DAsVUpzkzEeJozhNf8e9sfT3egIn+FuXc24Cy2jvvlHsl3blffUcG8WzPZIpKBfTJGALvy0I8hm5CtfQjNbpqoIBWTByURL7qErG8tF6reI09DEkynEW0WZfaCh04DTMMRwUaFY0ZQxZQcDvkaPnCdIcbfYTNP9pvKi5SqsKvWwMr5AR8R1/4kGtSvNp/nG8WsL5ekKv+UNDo3jzMSxqmKHmOHze7C3UEdACeR0tcpTXUU1Z1WN4qxRd06hVjOPtUug7PHbNr1WP4z1ygQR7jz9xd5Ok+MAkxRpSVJ3GB8dwvFzuR6ciuMFzu44g1TNGDYSrkW/YJubcWjazEdyGdbiXv/fxgDxM6kdwlRe9MPyPy3928Kkw8jiaFBzluGEbP4/Bx7V/o/VfKPsnlhNmloD8YVhBrTKi/nzu3TEZMJ+3vp7UrI7F1OtJ/bFC6nWkZoHOU69mCOVBm1/f0JhHg5G4vYCniTT3et5/Hl+QMpgi93Htq/g6vuWNvoMH8T1v9AP8CD/Fz8j3SH7+a/wOv/dOahkR+wP+1Krhz/gr/g7tv1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEAsn8C7hsAAAAZAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UF0AAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQZYAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABEAAAAAAAAAAAAQAO1BvgAAAGRldi9jcGdlbi9jb21tb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1B7QAAAGRldi9jcGdlbi9wbGFjZW1lbnQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABQAAAAAAAAAAAAQAO1BHwEAAGRldi9jcGdlbi9wcm92aXNpb24vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAAB4AAAAAAAAAAAAQAO1BUQEAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAcAAAAAAAAAAAAEADtQY0BAABkZXYvY3BnZW4vcHJvdmlzaW9uL2pvdXJuYWwvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABoAAAAAAAAAAAAQAO1BxwEAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABcAAAAAAAAAAAAQAO1B/wEAAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABkAAAAAAAAAAAAQAO1BNAIAAGRldi9jcGdlbi9wcm92aXNpb24va2luZC9QSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAAGAAAAAAAAAAAABAA7UFrAgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9ydW4vUEsBAhQDFAAACAgAAABBAM1XAjAXAgAAcAMAAB0AAAAAAAAAAAAAAKSBoQIAAGRldi9jcGdlbi9jb21tb24vQ2xpZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAIL0jkfHAAAA7gAAAB4AAAAAAAAAAAAAAKSB8wQAAGRldi9jcGdlbi9jb21tb24vUmVmdXNhbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBm7zXR9AIAABsFAAAhAAAAAAAAAAAAAACkgfYFAABkZXYvY3BnZW4vY29tbW9uL1NjcnViYmVyJDEuY2xhc3NQSwECFAMUAAAICAAAAEEANQ2NBCQOAABsGwAAHwAAAAAAAAAAAAAApIEpCQAAZGV2L2NwZ2VuL2NvbW1vbi9TY3J1YmJlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQDdkfhlGgYAAM8LAAAeAAAAAAAAAAAAAACkgYoXAABkZXYvY3BnZW4vY29tbW9uL1Ryb3VibGUuY2xhc3NQSwECFAMUAAAICAAAAEEAhPIYAYMGAADjDAAAHQAAAAAAAAAAAAAApIHgHQAAZGV2L2NwZ2VuL2NvbW1vbi9wYXR0ZXJucy50eHRQSwECFAMUAAAICAAAAEEAteCDGREEAACIBwAAHgAAAAAAAAAAAAAApIGeJAAAZGV2L2NwZ2VuL3BsYWNlbWVudC9Hb2FsLmNsYXNzUEsBAhQDFAAACAgAAABBAAsHq3VTBgAAiwoAAB4AAAAAAAAAAAAAAKSB6ygAAGRldi9jcGdlbi9wbGFjZW1lbnQvSG9zdC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBVl+1Jrw8AAAAhAAAgAAAAAAAAAAAAAACkgXovAABkZXYvY3BnZW4vcGxhY2VtZW50L0xheW91dC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAu+qoRdQMAAAAGAAAeAAAAAAAAAAAAAACkgWc/AABkZXYvY3BnZW4vcGxhY2VtZW50L01vdmUuY2xhc3NQSwECFAMUAAAICAAAAEEA9AprYnEIAACwEgAAIAAAAAAAAAAAAAAApIEYQwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9SZXNpemUuY2xhc3NQSwECFAMUAAAICAAAAEEAyQNJqhACAABDAwAAKQAAAAAAAAAAAAAApIHHSwAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCRCcm9rZXIuY2xhc3NQSwECFAMUAAAICAAAAEEA3Y6fznkBAAAkAgAAJwAAAAAAAAAAAAAApIEeTgAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TbmFwc2hvdCREaXNrLmNsYXNzUEsBAhQDFAAACAgAAABBAKeIst6OAgAAqwQAACwAAAAAAAAAAAAAAKSB3E8AAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QkUGFydGl0aW9uLmNsYXNzUEsBAhQDFAAACAgAAABBAMZAkl8rAwAAdgUAACIAAAAAAAAAAAAAAKSBtFIAAGRldi9jcGdlbi9wbGFjZW1lbnQvU25hcHNob3QuY2xhc3NQSwECFAMUAAAICAAAAEEAYG4zo8MPAAAvJQAAIAAAAAAAAAAAAAAApIEfVgAAZGV2L2NwZ2VuL3BsYWNlbWVudC9TdXJ2ZXkuY2xhc3NQSwECFAMUAAAICAAAAEEAVJiuN/QDAABhBwAAIgAAAAAAAAAAAAAApIEgZgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9TaHV0ZG93bi5jbGFzc1BLAQIUAxQAAAgIAAAAQQD4zcf3fQEAACICAAAvAAAAAAAAAAAAAACkgVRqAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9CYWNrbG9nJExhZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCp0gN8bwsAADwZAAArAAAAAAAAAAAAAACkgR5sAABkZXYvY3BnZW4vcHJvdmlzaW9uL2NvbnN1bWVycy9CYWNrbG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAO0adoiLDgAAKyIAADIAAAAAAAAAAAAAAKSB1ncAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0NvbnN1bWVyR3JvdXBzLmNsYXNzUEsBAhQDFAAACAgAAABBAEsnAsfiAQAAQwMAADcAAAAAAAAAAAAAAKSBsYYAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0dyb3VwSGlzdG9yeSRTYW1wbGUuY2xhc3NQSwECFAMUAAAICAAAAEEAPIpkD98EAADyCQAAMAAAAAAAAAAAAAAApIHoiAAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9jb25zdW1lcnMvR3JvdXBIaXN0b3J5LmNsYXNzUEsBAhQDFAAACAgAAABBAJm93oszDgAAVCYAAC8AAAAAAAAAAAAAAKSBFY4AAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL0dyb3VwUmVhZGVyLmNsYXNzUEsBAhQDFAAACAgAAABBAFJsRKyhAgAAqwQAADIAAAAAAAAAAAAAAKSBlZwAAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL1Jlam9pbnMkU2VyaWVzLmNsYXNzUEsBAhQDFAAACAgAAABBANR3838WBwAAHA8AACsAAAAAAAAAAAAAAKSBhp8AAGRldi9jcGdlbi9wcm92aXNpb24vY29uc3VtZXJzL1Jlam9pbnMuY2xhc3NQSwECFAMUAAAICAAAAEEA2bZKedAAAAD5AAAAKQAAAAAAAAAAAAAApIHlpgAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0Fib3J0ZWQuY2xhc3NQSwECFAMUAAAICAAAAEEAQjWeTpEDAABNBgAAKQAAAAAAAAAAAAAApIH8pwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0FwcGxpZWQuY2xhc3NQSwECFAMUAAAICAAAAEEAWEPHU5oTAAAhLAAAKQAAAAAAAAAAAAAApIHUqwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0pvdXJuYWwuY2xhc3NQSwECFAMUAAAICAAAAEEA384RbjsSAADTKwAAKgAAAAAAAAAAAAAApIG1vwAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL0thZmthTG9nLmNsYXNzUEsBAhQDFAAACAgAAABBAOwursAYAQAAiAEAACwAAAAAAAAAAAAAAKSBONIAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrJENsYWltLmNsYXNzUEsBAhQDFAAACAgAAABBAE7BydJlBgAAfA0AACYAAAAAAAAAAAAAAKSBmtMAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2NrLmNsYXNzUEsBAhQDFAAACAgAAABBAI2I+k/HAAAAFgEAACwAAAAAAAAAAAAAAKSBQ9oAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2ckUmVhZGVyLmNsYXNzUEsBAhQDFAAACAgAAABBADvgEw8YAQAAEQIAACUAAAAAAAAAAAAAAKSBVNsAAGRldi9jcGdlbi9wcm92aXNpb24vam91cm5hbC9Mb2cuY2xhc3NQSwECFAMUAAAICAAAAEEAl/8z7AoEAABECgAAKwAAAAAAAAAAAAAApIGv3AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9qb3VybmFsL01lbW9yeUxvZy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAS1Gk/3QMAAI8IAAAwAAAAAAAAAAAAAACkgQLhAABkZXYvY3BnZW4vcHJvdmlzaW9uL2tpbmQvU2FsdFF1ZXJ5JEZhY3RvcnkuY2xhc3NQSwECFAMUAAAICAAAAEEAjpnY4Q8GAABpDAAAKAAAAAAAAAAAAAAApIEt5QAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9raW5kL1NhbHRRdWVyeS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAM+seozQUAAMkMAAAsAAAAAAAAAAAAAACkgYLrAABkZXYvY3BnZW4vcHJvdmlzaW9uL3J1bi9UcmllZFBhc3N3b3Jkcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQAkiryoHQEAAKABAAAoAAAAAAAAAAAAAACkgZnxAABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0NsaWVudElkLmNsYXNzUEsBAhQDFAAACAgAAABBAMax40s6AQAA9AEAADcAAAAAAAAAAAAAAKSB/PIAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvQ29ubmVjdG9yJE9mZnNldFJlcXVlc3QuY2xhc3NQSwECFAMUAAAICAAAAEEAc2I8Z70BAAAKAwAAKQAAAAAAAAAAAAAApIGL9AAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Db25uZWN0b3IuY2xhc3NQSwECFAMUAAAICAAAAEEAQOAmxuEAAAAoAQAAKAAAAAAAAAAAAAAApIGP9gAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9FbmRwb2ludC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCn8RRiEQEAAJoBAAAlAAAAAAAAAAAAAACkgbb3AABkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0dyb3VwLmNsYXNzUEsBAhQDFAAACAgAAABBAN29EilWAQAAEwIAACsAAAAAAAAAAAAAAKSBCvkAAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvSW5kZXgkU2NvcGUuY2xhc3NQSwECFAMUAAAICAAAAEEAPBIssvkGAADyDwAAJQAAAAAAAAAAAAAApIGp+gAAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9JbmRleC5jbGFzc1BLAQIUAxQAAAgIAAAAQQAApPhrQwUAADMMAAAkAAAAAAAAAAAAAACkgeUBAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL0pzb24uY2xhc3NQSwECFAMUAAAICAAAAEEA2aIP8JIKAAC/FQAAJQAAAAAAAAAAAAAApIFqBwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Nb3VudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQCwC/jaHQEAAKABAAAwAAAAAAAAAAAAAACkgT8SAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NjaGVtYSRSZWZlcmVuY2UuY2xhc3NQSwECFAMUAAAICAAAAEEA6XmRG2wBAABsAgAAJgAAAAAAAAAAAAAApIGqEwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TY2hlbWEuY2xhc3NQSwECFAMUAAAICAAAAEEAZBE7zBkEAADKBwAAKgAAAAAAAAAAAAAApIFaFQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZWNyZXRGaWxlLmNsYXNzUEsBAhQDFAAACAgAAABBABsxkwYnAQAAtQEAADQAAAAAAAAAAAAAAKSBuxkBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU2V0dGluZ3MkUmVjb3JkVG9waWMuY2xhc3NQSwECFAMUAAAICAAAAEEAw1Gq0QYFAADSCgAAKAAAAAAAAAAAAAAApIE0GwEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9TZXR0aW5ncy5jbGFzc1BLAQIUAxQAAAgIAAAAQQCKI0uJKwgAAPMQAAAoAAAAAAAAAAAAAACkgYAgAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1NuYXBzaG90LmNsYXNzUEsBAhQDFAAACAgAAABBADIqBfMNAQAAbwEAACQAAAAAAAAAAAAAAKSB8SgBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3BlYy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBBwI8FbgMAABMIAAAlAAAAAAAAAAAAAACkgUAqAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1N0YXRlLmNsYXNzUEsBAhQDFAAACAgAAABBALZng15DAQAACAIAACkAAAAAAAAAAAAAAKSB8S0BAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvU3RhdGVtZW50LmNsYXNzUEsBAhQDFAAACAgAAABBAH0wptFNAQAAEQIAACUAAAAAAAAAAAAAAKSBey8BAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVG9waWMuY2xhc3NQSwECFAMUAAAICAAAAEEAgy/IJk0BAAAAAgAAKAAAAAAAAAAAAAAApIELMQEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJEFjbC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBtX34jmwEAAG4CAAAtAAAAAAAAAAAAAACkgZ4yAQBkZXYvY3BnZW4vcHJvdmlzaW9uL3N0YXRlL1VzZXIkSWRlbnRpdHkuY2xhc3NQSwECFAMUAAAICAAAAEEAmpe+RycBAACqAQAAKgAAAAAAAAAAAAAApIGENAEAZGV2L2NwZ2VuL3Byb3Zpc2lvbi9zdGF0ZS9Vc2VyJFNjcmFtLmNsYXNzUEsBAhQDFAAACAgAAABBAE2XJHpSAgAAlAQAACQAAAAAAAAAAAAAAKSB8zUBAGRldi9jcGdlbi9wcm92aXNpb24vc3RhdGUvVXNlci5jbGFzc1BLAQIUAxQAAAgIAAAAQQBiwAwBMQsAAAIeAAAkAAAAAAAAAAAAAACkgYc4AQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L0NvbmZpZ3MuY2xhc3NQSwECFAMUAAAICAAAAEEAh9EcycgLAACSGgAAIwAAAAAAAAAAAAAApIH6QwEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9Db3BpZXMuY2xhc3NQSwECFAMUAAAICAAAAEEA7+f+vPgEAADSCwAAIgAAAAAAAAAAAAAApIEDUAEAZGV2L2NwZ2VuL3JlYXNzaWdubWVudC9NYXJrcy5jbGFzc1BLAQIUAxQAAAgIAAAAQQDMXqw1cQ0AAFUgAAAiAAAAAAAAAAAAAACkgTtVAQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1JhdGVzLmNsYXNzUEsBAhQDFAAACAgAAABBAEgwoe1kDAAAzR8AACoAAAAAAAAAAAAAAKSB7GIBAGRldi9jcGdlbi9yZWFzc2lnbm1lbnQvUmVhc3NpZ25tZW50cy5jbGFzc1BLAQIUAxQAAAgIAAAAQQBkm943tQgAANwTAAAuAAAAAAAAAAAAAACkgZhvAQBkZXYvY3BnZW4vcmVhc3NpZ25tZW50L1Rocm90dGxlZFJlcGxpY2FzLmNsYXNzUEsFBgAAAABPAE8AZxkAAJl4AQAAAA==
---
# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-state-0
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"format":2,"state":"bec5f21c8b770bfe","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-orders","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "topics":{
    "orders":{"partitions":6,"config":{"retention.ms":"-1"}},
    "lines":{"partitions":1,"config":{}}
    },
    "users":{
    "User:shop":{"scram":{"mechanism":"SCRAM-SHA-512","name":"shop","passwordFile":"/etc/cpgen/logins/shop/password"},"acls":[{"resource":"topic","name":"orders","pattern":"literal","operations":["Read","Write"],"host":"*","permission":"allow"},{"resource":"group","name":"reader-","pattern":"prefixed","operations":["Read"],"host":"*","permission":"allow"}],"quotas":{"producer_byte_rate":10485760}},
    "in Secret kafka-users, key clients":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/kafka-users/clients"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]}
    },
    "connectors":{
    "lines":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.file.FileStreamSourceConnector","value.converter":"org.apache.kafka.connect.storage.StringConverter","file":"/etc/passwd","topic":"lines"},"state":"running","autoRestart":true}
    },
    "connect":{
    "main":{"url":"http://orders-connect.released.svc.cluster.local:8083"}
    }}
---
# Source: cpgen/provisioning/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-config
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=PLAIN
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
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9094,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9094,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9094
    security.protocol=SASL_PLAINTEXT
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
      while IFS= read -r line; do
        if [[ $line == ssl.truststore.password.file=* && -f ${line#*=} ]]; then
          line=ssl.truststore.password=$(escaped "$(<"${line#*=}")")
        fi
        printf '%s\n' "$line"
      done <"$1"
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
    # The program mostly waits. The second compiler, and a GC thread for each core, would take the room beside its heap.
    export KAFKA_OPTS="-XX:TieredStopAtLevel=1 -XX:ParallelGCThreads=2 ${KAFKA_OPTS:-}"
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
# Source: cpgen/provisioning-billing/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-billing-state-0
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    cpgen.dev/team: billing
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"format":2,"state":"6cfbd7ca21dea034","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-orders","leaseSeconds":30,"replicas":3},"team":"billing","deleteUnlisted":false,"owns":{"topics":["billing."]},"keep":{"topics":["*-KTABLE-FK-JOIN-SUBSCRIPTION-*","*-changelog","*-repartition","*-subscription-registration-topic","*-subscription-response-topic"],"schemas":["*-KTABLE-FK-JOIN-SUBSCRIPTION-*","*-changelog-*","*-repartition-*","*-subscription-registration-topic-*","*-subscription-response-topic-*"]}},
    "topics":{
    "billing.accounts":{"partitions":2,"config":{"cleanup.policy":"compact"}}
    }}
---
# Source: cpgen/provisioning-billing/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-billing-config
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    cpgen.dev/team: billing
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=PLAIN
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=STDOUT
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=STDOUT
    logger.0.name=org.apache.kafka
    logger.0.level=OFF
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
      while IFS= read -r line; do
        if [[ $line == ssl.truststore.password.file=* && -f ${line#*=} ]]; then
          line=ssl.truststore.password=$(escaped "$(<"${line#*=}")")
        fi
        printf '%s\n' "$line"
      done <"$1"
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
    # The program mostly waits. The second compiler, and a GC thread for each core, would take the room beside its heap.
    export KAFKA_OPTS="-XX:TieredStopAtLevel=1 -XX:ParallelGCThreads=2 ${KAFKA_OPTS:-}"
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
  name: orders-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: orders
    cpgen.dev/cluster: watcher
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  client.properties: |
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9091,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9091
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=PLAIN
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
    bootstrap.servers=orders-kafka-0.orders-kafka-headless.released.svc.cluster.local:9094,orders-kafka-1.orders-kafka-headless.released.svc.cluster.local:9094,orders-kafka-2.orders-kafka-headless.released.svc.cluster.local:9094
    security.protocol=SASL_PLAINTEXT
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
      while IFS= read -r line; do
        if [[ $line == ssl.truststore.password.file=* && -f ${line#*=} ]]; then
          line=ssl.truststore.password=$(escaped "$(<"${line#*=}")")
        fi
        printf '%s\n' "$line"
      done <"$1"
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
    # The program mostly waits. The second compiler, and a GC thread for each core, would take the room beside its heap.
    export KAFKA_OPTS="-XX:TieredStopAtLevel=1 -XX:ParallelGCThreads=2 ${KAFKA_OPTS:-}"
    attach KAFKA
    exec kafka-run-class dev.cpgen.Provision --state /etc/cpgen/state --client /tmp/client.properties "$@"
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "21db01edfd6731384b079f7314d88f8c"
---
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"bec5f21c8b770bfe","owns":[]},
    "billing":{"state":"6cfbd7ca21dea034","owns":["billing."]}
    }}
---
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: orders
    namespace: released
    kraft:
      quorum: dynamic
      storage:
        metadata:
          size: 1Gi
      resources:
        requests:
          cpu: 200m
        limits:
          memory: 640Mi
      minReadySeconds: 3
    kafka:
      storage:
        disk0:
          size: 2Gi
      listeners:
        replication:
          authentication:
            plain:
              secret: kafka-users
        internal:
          authentication:
            plain:
              secret: kafka-users
        external:
          port: 9094
          expose:
            nodePort:
              first: 31090
              advertise:
                hostIP: {}
          authentication:
            scramSha512: {}
      authorization:
        superUsers:
          - admin
      resources:
        requests:
          cpu: 20m
        limits:
          memory: 896Mi
      minReadySeconds: 3
    schemaRegistry:
      enabled: false
    connect:
      replicas: 1
      resources:
        requests:
          cpu: 20m
        limits:
          memory: 768Mi
      minReadySeconds: 3
    restProxy:
      enabled: false
    ksql:
      enabled: false
  staged-settings.v1: |
    connect.config=dbaee051
    kafka.clientListener=a1aaebe5
    kafka.config=25041511
    kafka.listeners.external=7ed712fd
    kafka.listeners.internal=2986f5a9
    kafka.listeners.replication=c6166334
    kafka.storage=6ceb6c57
    kraft.clusterId=12ae32cb
    kraft.config=56231c30
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=d437fdd2
    metadata=5221c974
    nodes=81d1188f
    security.issuer=a6336ae0
    version=2a121b08
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
  ports:
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kraft/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kraft-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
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
    cpgen.dev/platform: orders
  ports:
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
  - name: jolokia
    port: 7777
    protocol: TCP
    targetPort: jolokia
---
# Source: cpgen/kafka/service-external-0.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-0
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: NodePort
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-0
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
    nodePort: 31090
---
# Source: cpgen/kafka/service-external-1.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-1
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: NodePort
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-1
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
    nodePort: 31091
---
# Source: cpgen/kafka/service-external-2.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-external-2
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: NodePort
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    statefulset.kubernetes.io/pod-name: orders-kafka-2
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
    nodePort: 31092
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
---
# Source: cpgen/kafka/service-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: orders-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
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
    cpgen.dev/platform: orders
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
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
  name: orders-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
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
  name: orders-connect
  namespace: released
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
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
  minReadySeconds: 3
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: orders
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "0e377086ddcd2e75c437438fd2d85459"
    spec:
      serviceAccountName: orders-connect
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
                  cpgen.dev/platform: orders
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
            cpgen.dev/platform: orders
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
          value: "-Xms576m -Xmx576m"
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
        ports:
        - name: rest
          containerPort: 8083
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          httpGet:
            path: /health
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /health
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
            cpu: "20m"
            memory: "768Mi"
          limits:
            memory: "768Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: startup-agent
        configMap:
          name: orders-connect-startup-agent
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-connect-config
      - name: live
        configMap:
          name: orders-connect-live
      - name: exporter
        configMap:
          name: orders-connect-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients/sasl.jaas.config
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients/producer.sasl.jaas.config
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients/consumer.sasl.jaas.config
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients/admin.sasl.jaas.config
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
---
# Source: cpgen/provisioning-watcher/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-provisioning-watcher
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: watcher
    cpgen.dev/platform: orders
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
      cpgen.dev/platform: orders
      cpgen.dev/cluster: watcher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: watcher
        cpgen.dev/platform: orders
        cpgen.dev/cluster: watcher
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "21db01edfd6731384b079f7314d88f8c"
    spec:
      serviceAccountName: orders-provisioning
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
                  cpgen.dev/platform: orders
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
            cpgen.dev/platform: orders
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
          value: connect=orders-connect-configs connect=orders-connect-offsets connect=orders-connect-status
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: orders-provisioning-program
          - configMap:
              name: orders-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients
              optional: true
          - secret:
              name: shop
              items:
              - key: password
                path: shop/password
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: orders-provisioning-index
          - configMap:
              name: orders-provisioning-state-0
              items:
              - key: state-0.json
                path: _platform/state-0.json
          - configMap:
              name: orders-provisioning-billing-state-0
              items:
              - key: state-0.json
                path: billing/state-0.json
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-provisioning-watcher
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: kafka-users/brokers/sasl.jaas.config
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
---
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "6006c585"
spec:
  replicas: 3
  serviceName: orders-kraft-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 3
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "287f4f880da85c0521f5e0a7b07b048e"
    spec:
      serviceAccountName: orders-kraft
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
                cpgen.dev/platform: orders
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: orders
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
          value: "-Xms480m -Xmx480m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_CLUSTER_ID
          value: LNHVnzFGgxmIpVaxYmoswQ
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
        - name: controller
          containerPort: 9093
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        - name: jolokia
          containerPort: 7777
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: controller
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9093 && { [ ! -e /etc/cpgen/live/last-good.sh ] || bash /etc/cpgen/live/last-good.sh; }"
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: controller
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
            cpu: "200m"
            memory: "640Mi"
          limits:
            memory: "640Mi"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-kraft-config
      - name: live
        configMap:
          name: orders-kraft-live
      - name: exporter
        configMap:
          name: orders-kraft-exporter
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "1Gi"
---
# Source: cpgen/kafka/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "14e38ccb"
spec:
  replicas: 3
  serviceName: orders-kafka-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 3
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: c166f52bbdda1daa445770d9c03cd13e
    spec:
      serviceAccountName: orders-kafka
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
                cpgen.dev/platform: orders
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: orders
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
          value: "-Xms448m -Xmx448m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_FIRST_ID
          value: "0"
        - name: CPGEN_CLUSTER_ID
          value: LNHVnzFGgxmIpVaxYmoswQ
        - name: CPGEN_WAIT_CONTROLLERS
          value: "2"
        - name: CPGEN_ZONE
          valueFrom:
            fieldRef:
              fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
        - name: CPGEN_HOST_IP
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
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
        - name: external
          containerPort: 9094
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
            cpu: "20m"
            memory: "896Mi"
          limits:
            memory: "896Mi"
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-kafka-config
      - name: live
        configMap:
          name: orders-kafka-live
      - name: exporter
        configMap:
          name: orders-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: kafka-users/brokers/listener.name.replication.plain.sasl.jaas.config
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: kafka-users/brokers/listener.name.internal.plain.sasl.jaas.config
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: orders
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
  name: orders-provisioning-1b22db168c
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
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
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: cc9fe72748187ac3c79773ba36894d37
    spec:
      serviceAccountName: orders-provisioning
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
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: orders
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
          value: bec5f21c8b770bfe
        - name: CPGEN_SECRET_KEYS
          value: kafka-users/brokers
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: orders-provisioning-program
          - configMap:
              name: orders-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: clients
                path: kafka-users/clients
              optional: true
          - secret:
              name: shop
              items:
              - key: password
                path: shop/password
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: orders-provisioning-state-0
              optional: false
          - configMap:
              name: orders-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-provisioning-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: kafka-users/brokers/sasl.jaas.config
              optional: true
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
---
# Source: cpgen/provisioning-billing/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: orders-provisioning-billing-80a5c8092b
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    cpgen.dev/team: billing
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
        cpgen.dev/platform: orders
        cpgen.dev/team: billing
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: f817bebf7f7de4b93555fa4ff2df54f6
    spec:
      serviceAccountName: orders-provisioning-billing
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
                  cpgen.dev/platform: orders
                  cpgen.dev/team: billing
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: orders
            cpgen.dev/team: billing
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
          value: "6cfbd7ca21dea034"
        - name: CPGEN_SECRET_KEYS
          value: kafka-users/brokers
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
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: program
        projected:
          sources:
          - configMap:
              name: orders-provisioning-program
          - configMap:
              name: orders-provisioning-shared
      - name: state
        projected:
          sources:
          - configMap:
              name: orders-provisioning-billing-state-0
              optional: false
          - configMap:
              name: orders-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-provisioning-billing-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: kafka-users
              items:
              - key: brokers
                path: kafka-users/brokers/sasl.jaas.config
              optional: true
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
---
# Source: cpgen/provisioning/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: orders-provisioning
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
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
        cpgen.dev/platform: orders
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
            cpgen.dev/platform: orders
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: orders-provisioning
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
                      cpgen.dev/platform: orders
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: orders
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
              value: bec5f21c8b770bfe
            - name: CPGEN_SECRET_KEYS
              value: kafka-users/brokers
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
            - name: shared-scripts
              mountPath: /etc/cpgen/shared-scripts
              readOnly: true
          volumes:
          - name: program
            projected:
              sources:
              - configMap:
                  name: orders-provisioning-program
              - configMap:
                  name: orders-provisioning-shared
          - name: logins
            projected:
              sources:
              - secret:
                  name: kafka-users
                  items:
                  - key: clients
                    path: kafka-users/clients
                  optional: true
              - secret:
                  name: shop
                  items:
                  - key: password
                    path: shop/password
                  optional: true
          - name: state
            projected:
              sources:
              - configMap:
                  name: orders-provisioning-state-0
                  optional: false
              - configMap:
                  name: orders-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: orders-provisioning-config
          - name: secrets
            projected:
              sources:
              - secret:
                  name: kafka-users
                  items:
                  - key: brokers
                    path: kafka-users/brokers/sasl.jaas.config
                  optional: true
          - name: shared-scripts
            configMap:
              name: orders-shared-scripts
              optional: true
---
# Source: cpgen/provisioning-billing/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: orders-provisioning-billing
  namespace: released
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    cpgen.dev/team: billing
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
        cpgen.dev/platform: orders
        cpgen.dev/team: billing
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
            cpgen.dev/platform: orders
            cpgen.dev/team: billing
            app.kubernetes.io/part-of: confluent-platform
          annotations:
            kubectl.kubernetes.io/default-container: provisioning
        spec:
          serviceAccountName: orders-provisioning-billing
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
                      cpgen.dev/platform: orders
                      cpgen.dev/team: billing
                  topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: provisioning
                app.kubernetes.io/component: job
                cpgen.dev/platform: orders
                cpgen.dev/team: billing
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
              value: "6cfbd7ca21dea034"
            - name: CPGEN_SECRET_KEYS
              value: kafka-users/brokers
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
            - name: secrets
              mountPath: /etc/cpgen/secrets
              readOnly: true
            - name: shared-scripts
              mountPath: /etc/cpgen/shared-scripts
              readOnly: true
          volumes:
          - name: program
            projected:
              sources:
              - configMap:
                  name: orders-provisioning-program
              - configMap:
                  name: orders-provisioning-shared
          - name: state
            projected:
              sources:
              - configMap:
                  name: orders-provisioning-billing-state-0
                  optional: false
              - configMap:
                  name: orders-provisioning-index
          - name: tmp
            emptyDir: {}
          - name: config
            configMap:
              name: orders-provisioning-billing-config
          - name: secrets
            projected:
              sources:
              - secret:
                  name: kafka-users
                  items:
                  - key: brokers
                    path: kafka-users/brokers/sasl.jaas.config
                  optional: true
          - name: shared-scripts
            configMap:
              name: orders-shared-scripts
              optional: true
