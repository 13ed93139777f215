---
# Source: cpgen/kraft/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: spot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: spot
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: spot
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
  name: spot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: spot
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: spot
    ports:
    - port: 7777
    - port: 9091
    - port: 4143
  - ports:
    - port: 9092
    - port: 9094
    - port: 9404
    - port: 4143
---
# Source: cpgen/kraft/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: spot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: spot
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: spot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: spot
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: spot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: spot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: spot-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: spot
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
  name: spot-kraft-config
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.voters=9990@spot-kraft-0.spot-kraft-headless.released.svc.cluster.local:9090,9991@spot-kraft-1.spot-kraft-headless.released.svc.cluster.local:9090,9992@spot-kraft-2.spot-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listeners=QUORUM://:9090
    listener.security.protocol.map=QUORUM:SSL
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=spot-node$/cpgen-node/,DEFAULT
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:cpgen-node
  pod.properties: |
    node.id={id}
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
    <!-- Only what probes, start scripts, the Jobs of plans and `cpgen status` read. -->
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
          <name>kafka.cluster:type=Partition,name=Under*,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.controller:type=KafkaController,name=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.cpgen:type=Clients,*</name>
          <attribute mode="read">*</attribute>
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
          <name>kafka.server:type=ReplicaFetcherManager,name=*,clientId=Replica</name>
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
          <name>kafka.server:type=replica-fetcher-metrics,*</name>
          <attribute mode="read">response-total</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: "4b309119b4cc64bf7aafd0ee2ce5cd29"
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: spot-kraft-live
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    spot-kraft-0.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-1.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-2.spot-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    spot-kafka-0.spot-kafka-headless.released.svc.cluster.local:9092
    spot-kafka-1.spot-kafka-headless.released.svc.cluster.local:9092
    spot-kafka-2.spot-kafka-headless.released.svc.cluster.local:9092
  members: |
    spot-kraft-0.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-1.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-2.spot-kraft-headless.released.svc.cluster.local:9090
  hold-seconds: |
    60
  hook-seconds: |
    40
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
  name: spot-kraft-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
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
  name: spot-kraft-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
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
  name: spot-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=9990@spot-kraft-0.spot-kraft-headless.released.svc.cluster.local:9090,9991@spot-kraft-1.spot-kraft-headless.released.svc.cluster.local:9090,9992@spot-kraft-2.spot-kraft-headless.released.svc.cluster.local:9090
    controller.listener.names=QUORUM
    listener.name.quorum.ssl.keystore.type=PEM
    listener.name.quorum.ssl.truststore.type=PEM
    listener.name.quorum.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.quorum.ssl.client.auth=required
    listener.name.quorum.ssl.principal.mapping.rules=RULE:^CN=spot-node$/cpgen-node/,DEFAULT
    listeners=REPLICATION://:9091,INTERNAL://:9092,EXTERNAL://:9094
    listener.security.protocol.map=REPLICATION:SSL,INTERNAL:SASL_SSL,EXTERNAL:SASL_SSL,QUORUM:SSL
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    listener.name.replication.ssl.keystore.type=PEM
    listener.name.replication.ssl.truststore.type=PEM
    listener.name.replication.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.replication.ssl.client.auth=required
    listener.name.replication.ssl.principal.mapping.rules=RULE:^CN=spot-node$/cpgen-node/,DEFAULT
    listener.name.internal.ssl.keystore.type=PEM
    listener.name.internal.ssl.truststore.type=PEM
    listener.name.internal.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.internal.ssl.client.auth=none
    listener.name.internal.sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    listener.name.external.ssl.keystore.type=PEM
    listener.name.external.ssl.truststore.type=PEM
    listener.name.external.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
    listener.name.external.ssl.client.auth=none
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
    super.users=User:cpgen-node
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.spot-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.spot-kafka-headless.released.svc.cluster.local:9092,EXTERNAL://:9094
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
  pod-0.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.spot-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.spot-kafka-headless.released.svc.cluster.local:9092,EXTERNAL://203.0.113.10:9094
    broker.rack={zone}
  pod-1.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.spot-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.spot-kafka-headless.released.svc.cluster.local:9092,EXTERNAL://203.0.113.11:9094
    broker.rack={zone}
  pod-2.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.spot-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.spot-kafka-headless.released.svc.cluster.local:9092,EXTERNAL://203.0.113.12:9094
    broker.rack={zone}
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
    <!-- Only what probes, start scripts, the Jobs of plans and `cpgen status` read. -->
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
          <name>kafka.cluster:type=Partition,name=Under*,topic=*,partition=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.controller:type=KafkaController,name=*</name>
          <attribute mode="read">Value</attribute>
        </mbean>
        <mbean>
          <name>kafka.cpgen:type=Clients,*</name>
          <attribute mode="read">*</attribute>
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
          <name>kafka.server:type=ReplicaFetcherManager,name=*,clientId=Replica</name>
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
          <name>kafka.server:type=replica-fetcher-metrics,*</name>
          <attribute mode="read">response-total</attribute>
        </mbean>
        <mbean>
          <name>kafka.server:type=socket-server-metrics,*</name>
          <attribute mode="read">*</attribute>
        </mbean>
      </allow>
    </restrict>
  checksum: bbd8d0a89d1628f2af5fcbd1c93d2546
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: spot-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    cpgen.dev/jar-sha256: "7370953662af1bb7fa243d90db38577e54775cfc3ddf0290ebf2134c625b08ec"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/traffic
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  admin.properties: |
    security.protocol=SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.endpoint.identification.algorithm=
    ssl.keystore.type=PEM
    ssl.truststore.type=PEM
    ssl.keystore.certificate.chain=${dir:/etc/cpgen/secrets/spot-node-tls/tls.crt:listener.name.replication.ssl.keystore.certificate.chain}
    ssl.keystore.key=${dir:/etc/cpgen/secrets/spot-node-tls/tls.key:listener.name.replication.ssl.keystore.key}
    ssl.truststore.location=/etc/cpgen/secrets/spot-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
  controllers: |
    spot-kraft-0.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-1.spot-kraft-headless.released.svc.cluster.local:9090
    spot-kraft-2.spot-kraft-headless.released.svc.cluster.local:9090
  brokers: |
    spot-kafka-0.spot-kafka-headless.released.svc.cluster.local:9091
    spot-kafka-1.spot-kafka-headless.released.svc.cluster.local:9091
    spot-kafka-2.spot-kafka-headless.released.svc.cluster.local:9091
  hook-seconds: |
    40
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
  name: spot-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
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
  name: spot-kafka-tls-agent
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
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
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: spot-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    }}
---
# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: spot-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: spot
    namespace: released
    kubernetes:
      mesh: linkerd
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
            secret: spot-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=spot-node
        controller: null
      listener: quorum
      shutdownNoticeSeconds: 120
    kafka:
      listeners:
        replication:
          tls:
            secret: spot-node-tls
            clientAuth: required
            reload: true
            nodeSubject: CN=spot-node
        internal:
          tls:
            secret: spot-kafka-tls
            reload: true
          authentication:
            scramSha512:
              secret: spot-logins
              perComponent: true
        external:
          expose:
            loadBalancer:
              bootstrapIP: 203.0.113.9
          tls:
            secret: spot-kafka-tls
            reload: true
          authentication:
            scramSha512: {}
      authorization: {}
      brokers:
        0:
          advertise:
            external:
              loadBalancerIP: 203.0.113.10
        1:
          advertise:
            external:
              loadBalancerIP: 203.0.113.11
        2:
          advertise:
            external:
              loadBalancerIP: 203.0.113.12
      rollout:
        batch: 2
      shutdownNoticeSeconds: 120
    schemaRegistry:
      enabled: false
      tls:
        secret: spot-schema-registry-tls
      authentication:
        secret: spot-schema-registry-users
    connect:
      enabled: false
      tls:
        secret: spot-connect-tls
      authentication:
        secret: spot-connect-users
    restProxy:
      enabled: false
      tls:
        secret: spot-rest-proxy-tls
      authentication:
        secret: spot-rest-proxy-users
    ksql:
      enabled: false
      tls:
        secret: spot-ksql-tls
      authentication:
        secret: spot-ksql-users
        clients: clients
    controlCenter:
      tls:
        secret: spot-control-center-tls
      authentication:
        secret: spot-control-center-users
  staged-settings.v1: |
    kafka.clientListener=a1aaebe5
    kafka.config=78156152
    kafka.listeners.external=6ecb543b
    kafka.listeners.internal=4d4a83eb
    kafka.listeners.replication=76f4c1db
    kafka.storage=7ba27dcd
    kraft.clusterId=43ddcda0
    kraft.config=81fca7c9
    kraft.listener=4a366bd1
    kraft.metadataVersion=0fc9e981
    kraft.storage=8fd8362c
    metadata=b3a8ee7d
    nodes=97fce46b
    security.issuer=a6336ae0
    version=2a121b08
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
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
  name: spot-kraft-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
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
    cpgen.dev/platform: spot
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
# Source: cpgen/kafka/service-external-bootstrap.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kafka-external-bootstrap
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  loadBalancerIP: "203.0.113.9"
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service-external-0.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kafka-external-0
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  loadBalancerIP: "203.0.113.10"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    statefulset.kubernetes.io/pod-name: spot-kafka-0
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service-external-1.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kafka-external-1
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  loadBalancerIP: "203.0.113.11"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    statefulset.kubernetes.io/pod-name: spot-kafka-1
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service-external-2.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kafka-external-2
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: LoadBalancer
  loadBalancerIP: "203.0.113.12"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    statefulset.kubernetes.io/pod-name: spot-kafka-2
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
---
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: spot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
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
  name: spot-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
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
    cpgen.dev/platform: spot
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
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: spot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: "6c62c278"
spec:
  replicas: 3
  serviceName: spot-kraft-headless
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
      cpgen.dev/platform: spot
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: spot
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.beta.linkerd.io/proxy-enable-native-sidecar: "true"
        config.linkerd.io/opaque-ports: "9090,7777"
        cpgen.dev/config-checksum: "4b309119b4cc64bf7aafd0ee2ce5cd29"
    spec:
      serviceAccountName: spot-kraft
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
                cpgen.dev/platform: spot
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: spot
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
          failureThreshold: 60
          periodSeconds: 10
          timeoutSeconds: 5
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9090 || : <>/dev/tcp/$HOSTNAME/9090"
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
          failureThreshold: 6
          periodSeconds: 15
          timeoutSeconds: 5
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9090 || : <>/dev/tcp/$HOSTNAME/9090"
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
          name: spot-kraft-config
      - name: live
        configMap:
          name: spot-kraft-live
      - name: exporter
        configMap:
          name: spot-kraft-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: spot-node-tls
              items:
              - key: tls.crt
                path: spot-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: spot-node-tls
              items:
              - key: tls.key
                path: spot-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: spot-node-tls
              items:
              - key: ca.crt
                path: spot-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: spot-kraft-tls-agent
      - name: shared-scripts
        configMap:
          name: spot-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: spot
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
  name: spot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: spot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/roll-batch: "2"
    cpgen.dev/size: "5ca37336"
spec:
  replicas: 3
  serviceName: spot-kafka-headless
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
      cpgen.dev/platform: spot
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: spot
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.beta.linkerd.io/proxy-enable-native-sidecar: "true"
        config.linkerd.io/opaque-ports: "9091,9092,9094,7777"
        cpgen.dev/config-checksum: bbd8d0a89d1628f2af5fcbd1c93d2546
    spec:
      serviceAccountName: spot-kafka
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
                cpgen.dev/platform: spot
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: spot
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
          failureThreshold: 302400
          periodSeconds: 2
          timeoutSeconds: 2
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9092 || : <>/dev/tcp/$HOSTNAME/9092"
        readinessProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/ready.sh
          periodSeconds: 5
          timeoutSeconds: 10
          failureThreshold: 3
        livenessProbe:
          failureThreshold: 8
          periodSeconds: 15
          timeoutSeconds: 10
          exec:
            command:
            - bash
            - "-c"
            - ": <>/dev/tcp/127.0.0.1/9092 || : <>/dev/tcp/$HOSTNAME/9092"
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
          name: spot-kafka-config
      - name: live
        configMap:
          name: spot-kafka-live
      - name: exporter
        configMap:
          name: spot-kafka-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: spot-node-tls
              items:
              - key: tls.crt
                path: spot-node-tls/tls.crt/listener.name.replication.ssl.keystore.certificate.chain
          - secret:
              name: spot-node-tls
              items:
              - key: tls.key
                path: spot-node-tls/tls.key/listener.name.replication.ssl.keystore.key
          - secret:
              name: spot-node-tls
              items:
              - key: ca.crt
                path: spot-node-tls/ca.crt/listener.name.replication.ssl.truststore.location
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.crt
                path: spot-kafka-tls/tls.crt/listener.name.internal.ssl.keystore.certificate.chain
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.key
                path: spot-kafka-tls/tls.key/listener.name.internal.ssl.keystore.key
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.crt
                path: spot-kafka-tls/tls.crt/listener.name.internal.ssl.truststore.location
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.crt
                path: spot-kafka-tls/tls.crt/listener.name.external.ssl.keystore.certificate.chain
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.key
                path: spot-kafka-tls/tls.key/listener.name.external.ssl.keystore.key
          - secret:
              name: spot-kafka-tls
              items:
              - key: tls.crt
                path: spot-kafka-tls/tls.crt/listener.name.external.ssl.truststore.location
          - secret:
              name: spot-node-tls
              items:
              - key: tls.crt
                path: spot-node-tls/tls.crt/listener.name.quorum.ssl.keystore.certificate.chain
          - secret:
              name: spot-node-tls
              items:
              - key: tls.key
                path: spot-node-tls/tls.key/listener.name.quorum.ssl.keystore.key
          - secret:
              name: spot-node-tls
              items:
              - key: ca.crt
                path: spot-node-tls/ca.crt/listener.name.quorum.ssl.truststore.location
      - name: tls-agent
        configMap:
          name: spot-kafka-tls-agent
      - name: shared-scripts
        configMap:
          name: spot-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: spot
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "100Gi"
