---
# Source: cpgen/kraft/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: depot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: depot
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cpgen.dev/platform: depot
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
  name: depot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kraft
      app.kubernetes.io/component: controller
      cpgen.dev/platform: depot
---
# Source: cpgen/kafka/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: depot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/component: broker
      cpgen.dev/platform: depot
---
# Source: cpgen/kraft/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: depot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/kafka/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: depot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
---
# Source: cpgen/common/configmap-scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: depot-shared-scripts
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  name: depot-kraft-config
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controller.properties: |
    process.roles=controller
    controller.quorum.voters=9990@depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093,9991@depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093,9992@depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://:9093
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
    log.dirs=/var/lib/kafka/metadata/logs
    controller.quorum.auto.join.enable=true
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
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
    <!-- Numbers may be read, nothing else: no list, no write, no operation. -->
    <restrict>
      <http>
        <method>get</method>
      </http>
      <commands>
        <command>read</command>
      </commands>
    </restrict>
  checksum: d5bd7b8b5b439a9e7a6c95bd23bf9bcd
---
# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: depot-kraft-live
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093
  brokers: |
    depot-kafka-0.depot-kafka-headless.released.svc.cluster.local:9092
    depot-kafka-1.depot-kafka-headless.released.svc.cluster.local:9092
    depot-kafka-2.depot-kafka-headless.released.svc.cluster.local:9092
  budget: |
    depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093 controller
    depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093 controller
    depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093 controller
  members: |
    depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093
  hold-seconds: |
    60
  budget.sh: |
    #!/usr/bin/env bash
    # The last step of a readiness probe: fails while lag.sh closes the disruption budget. The probe itself asks no server, so a slow
    # Jolokia cannot fail it.
    set -u
    if ! [[ $(tr '\0' ' ' <"/proc/$(</tmp/lag.pid)/cmdline") == *"/live/lag.sh "* ]] 2>/dev/null; then
      rm -f /tmp/closing
      bash /etc/cpgen/live/lag.sh </dev/null &>/dev/null &
      echo $! >/tmp/lag.pid
    fi
    read -r expiry _ reason 2>/dev/null </tmp/closing || exit 0
    IFS=. read -r uptime _ </proc/uptime
    ((uptime < expiry)) || exit 0
    echo "it has fallen behind, and closes the disruption budget, because $reason"
    exit 1
  lag.sh: |
    #!/usr/bin/env bash
    # Runs beside a broker or controller, and decides whether its pod closes the disruption budget by being not Ready. Kubernetes evicts
    # a pod only if all others are Ready. So one such pod protects all others, and two protect each other too.
    #
    # In each round, the pod closes the budget if all of this holds:
    #
    # 1. It has fallen behind. No metric names the members of an ISR, so its fetchers and its metadata offset tell.
    # 2. Its configuration is current. Kubernetes 1.37 would replace an outdated pod that is not Ready.
    # 3. No other pod is down. That one closes the budget itself, and has to stay evictable.
    # 4. It is one of the first two pods that are behind, and enough brokers stay in the bootstrap Service. All pods use the same order.
    # 5. One more stop would break the majority, or the min ISR of one of its partitions.
    #
    # It takes two rounds to close, and two to open. If 2, 3 or 4 fails without doubt, it opens at once.
    set -u
    export LC_ALL=C
    . /etc/cpgen/config/functions.sh

    # By host. A state is sound, slow, stuck, silent or down.
    declare -A roles ports replies earlier_replies states last_down
    hosts=() self='' top_offset=0 does_quorum_advance=0 witness_host='' witness_partition=''

    # ask HOST PATTERN/ATTRIBUTE...: prints Jolokia's replies. A child of the inner bash would stay as a zombie after a timeout.
    ask() {
      local host=$1
      [ "$host" != "$self" ] || host=127.0.0.1
      # shellcheck disable=SC2016 # for the inner bash
      timeout 4 bash -c '
        for path in "${@:3}"; do
          exec 3<>"/dev/tcp/$1/$2" || exit 1
          printf "GET /jolokia/read/kafka.%s?ignoreErrors=true HTTP/1.0\r\nHost: localhost\r\n\r\n" "$path" >&3
          IFS= read -rN 999999999 -u 3 reply
          printf %s "$reply"
        done' - "$host" "$CPGEN_JOLOKIA_PORT" "${@:2}" 2>/dev/null
    }

    # survey HOST...: fills in the replies that this round still lacks, all at once.
    survey() {
      local host paths
      for host; do
        [ -z "${replies[$host]+set}" ] || continue
        paths=('log:type=Log,name=LogEndOffset,topic=__cluster_metadata,*/Value')
        [[ ${roles[$host]} != *broker* ]] || paths+=('server:type=KafkaServer,name=BrokerState,*/Value'
          'server:type=Replica'{,Fetcher}'Manager,*/Value' 'server:type=replica-fetcher-metrics,*/response-total')
        { ask "$host" "${paths[@]}" >"/tmp/lag/$host" || [ $? != 124 ] || echo silent >"/tmp/lag/$host"; } &
      done
      wait
      for host; do replies[$host]=$(<"/tmp/lag/$host"); done
    }

    # gauge REPLY NAME: sets $number, to -1 if the reply lacks that metric.
    gauge() {
      number=-1
      [[ ! $1 =~ name=$2[^\"]*\":\{\"Value\":([0-9]+) ]] || number=${BASH_REMATCH[1]}
    }

    # has_any HOST NAME...: whether one of these metrics is above 0.
    has_any() {
      local name
      for name in "${@:2}"; do
        gauge "${replies[$1]}" "$name"
        ((number <= 0)) || return 0
      done
      return 1
    }

    # has_stalled_fetcher HOST: whether a fetcher has got no response since the last round. An idle one gets two each second.
    has_stalled_fetcher() {
      local rest=${replies[$1]} counter='(broker-id=[^"]*":\{"response-total":[0-9.E]+\})(.*)'
      while [[ $rest =~ $counter ]]; do
        [[ ${earlier_replies[$1]:-} != *"${BASH_REMATCH[1]}"* ]] || return 0
        rest=${BASH_REMATCH[2]}
      done
      return 1
    }

    # lacks_metadata HOST: whether it lacks a record that another node had in the last round. An idle quorum writes two each second.
    lacks_metadata() {
      gauge "${replies[$1]}" LogEndOffset
      ((does_quorum_advance && number >= 0 && number < top_offset))
    }

    # classify: sets the state of each host that has been asked. MaxLag is the distance to the high watermark, so it is 0 within an ISR.
    classify() {
      local host
      top_offset=0 does_quorum_advance=0
      for host in "${!earlier_replies[@]}"; do
        gauge "${earlier_replies[$host]}" LogEndOffset
        ((number <= top_offset)) || top_offset=$number
      done
      for host in "${!replies[@]}"; do
        gauge "${replies[$host]}" LogEndOffset
        ((number <= top_offset)) || does_quorum_advance=1
      done
      for host in "${!replies[@]}"; do
        gauge "${replies[$host]}" BrokerState
        if [ "${replies[$host]}" = silent ]; then
          states[$host]=silent
        elif [[ ${replies[$host]} != *'"Value":'[0-9]* || ${roles[$host]} == *broker* && $number != 3 ]]; then
          states[$host]=down
        elif lacks_metadata "$host" || has_stalled_fetcher "$host" ||
          has_any "$host" FailedPartitionsCount DeadThreadCount OfflineReplicaCount; then
          states[$host]=stuck
        elif has_any "$host" MaxLag; then
          states[$host]=slow
        else
          states[$host]=sound
        fi
        note_restart "$host"
      done
    }

    # note_restart HOST: keeps a restarted broker in last_down until it has been sound for as long as ready.sh waits.
    note_restart() {
      if [[ ${states[$1]} == down || -n ${last_down[$1]:-} && ${states[$1]} != sound ]]; then
        last_down[$1]=$SECONDS
      elif ((SECONDS - ${last_down[$1]:-0} >= 30)); then
        last_down[$1]=
      fi
    }

    # is_behind: asks all pods only if this one may be behind, so that the work of a healthy platform grows linearly.
    is_behind() {
      local host first_hosts=("$self")
      for host in "${hosts[@]}"; do
        [[ $host == "$self" || ${roles[$self]} != *controller* || ${roles[$host]} != *controller* ]] || first_hosts+=("$host")
      done
      survey "${first_hosts[@]}"
      classify
      [ "${states[$self]}" != sound ] || ((top_offset > 0 && !does_quorum_advance)) || return 1
      survey "${hosts[@]}"
      classify
      [ "${states[$self]}" != sound ]
    }

    # take_place: sets $place to alone, first or second, and $predecessor to the first if it is the second. Fails for any further pod.
    take_place() {
      local host stuck='' slow='' first second
      for host in "${hosts[@]}"; do
        case ${states[$host]} in
          stuck | silent) stuck+=" $host" ;;
          slow) slow+=" $host" ;;
        esac
      done
      # A rebalance makes brokers slow that are in all their ISRs.
      read -r first second _ <<<"$stuck$slow"
      place=${second:+first} predecessor=
      [ "$second" != "$self" ] || place=second predecessor=$first
      place=${place:-alone}
      [[ $first == "$self" || $second == "$self" ]]
    }

    # leaves_addresses: whether two brokers that have been in sync would stay Ready, or one that is sound and takes connections.
    leaves_addresses() {
      local host count=0 last=
      [[ ${roles[$self]} == *broker* ]] || return 0
      for host in "${hosts[@]}"; do
        [[ $host != "$self" && $host != "$predecessor" && ${roles[$host]} == *broker* && -z ${last_down[$host]:-} ]] || continue
        if [ "${states[$host]}" = sound ] || has_any "$host" LeaderCount; then count=$((count + 1)) last=$host; fi
      done
      ((count > 1)) || { [[ -n $last && ${states[$last]} == sound ]] && is_open "$last" "${ports[$last]}"; }
    }

    # partitions HOST NAME SELECTOR VALUE: prints `partition=N,topic=NAME` for each of these metrics whose value matches, sorted.
    partitions() {
      local line metric="(partition=[0-9]+,topic=[^,]+),type=Partition\":\\{\"Value\":$4"
      ask "$1" "cluster:type=Partition,name=$2,$3*/Value" | tr '}' '\n' >/tmp/lag/partitions
      while read -r line; do
        [[ ! $line =~ $metric ]] || echo "${BASH_REMATCH[1]}"
      done </tmp/lag/partitions | sort -u
    }

    # leads_endangered HOST SELECTOR: whether that broker leads a partition of this one that lacks a replica and can spare no other.
    leads_endangered() {
      local found
      has_any "$1" UnderReplicatedPartitions && has_any "$1" AtMinIsrPartitionCount UnderMinIsrPartitionCount || return 1
      partitions "$1" UnderReplicated "$2" 1 >/tmp/lag/short
      found=$(partitions "$1" '*MinIsr' "$2" 1 | comm -12 - /tmp/lag/short)
      # A frozen broker cannot list its partitions, and one with a failed disk has forgotten some.
      if [[ -n $found && ${states[$self]} != silent ]] && ! has_any "$self" OfflineReplicaCount; then
        partitions "$self" UnderReplicated "$2" . >/tmp/lag/own
        found=$(comm -12 - /tmp/lag/own <<<"$found")
      fi
      [[ $found =~ ^partition=([0-9]+),topic=([[:alnum:]._-]+) ]] || return 1
      witness_host=$1 witness_partition=${BASH_REMATCH[0]} reason="${BASH_REMATCH[2]}-${BASH_REMATCH[1]} has no replica to spare"
    }

    # endangers_partition: begins with the partition of the last round, because the full lists are long.
    endangers_partition() {
      local host
      [[ ${roles[$self]} == *broker* ]] || return 1
      [[ -n $witness_host && -n ${replies[$witness_host]:-} ]] && leads_endangered "$witness_host" "$witness_partition," && return
      for host in "${hosts[@]}"; do
        [ "$host" != "$self" ] && leads_endangered "$host" '' && return
      done
      return 1
    }

    # endangers_quorum: silence alone takes no broker out of the bootstrap Service.
    endangers_quorum() {
      local host voters=0 voting=0
      [[ ${roles[$self]} == *controller* ]] || return 1
      [[ ${roles[$self]} == controller && ${states[$self]} == silent ]] || lacks_metadata "$self" || return 1
      for host in "${hosts[@]}"; do
        [[ ${roles[$host]} == *controller* ]] || continue
        voters=$((voters + 1))
        [ "${states[$host]}" = silent ] || lacks_metadata "$host" || voting=$((voting + 1))
      done
      reason='the quorum has no voter to spare'
      ((does_quorum_advance && voting <= voters / 2 + 1))
    }

    # judge: sets $verdict to close, open, or yield if the pod has to be Ready at once.
    judge() {
      if [[ -z $self || -e /tmp/without-jolokia || $(</etc/cpgen/config/checksum) != "${CPGEN_CONFIG_CHECKSUM:-}" ]]; then
        verdict=yield
      elif ! is_behind; then
        verdict=open
      elif [[ ${states[*]} == *down* ]]; then
        verdict=yield
      elif ! take_place || ! leaves_addresses; then
        [[ ${states[*]} == *silent* ]] && verdict=open || verdict=yield
      elif endangers_quorum || endangers_partition; then
        verdict=close
      else
        verdict=open
      fi
    }

    # begin_round: reads the pods of the budget again, because the platform may have been scaled.
    begin_round() {
      local host address role
      earlier_replies=()
      for host in "${!replies[@]}"; do earlier_replies[$host]=${replies[$host]}; done
      hosts=() replies=() states=() self=
      while read -r address role; do
        host=${address%:*}
        hosts+=("$host")
        roles[$host]=$role ports[$host]=${address##*:}
        [[ $host != "$HOSTNAME".* ]] || self=$host
      done </etc/cpgen/live/budget
    }

    mkdir -p /tmp/lag
    script=$(<"$0") verdict=open
    # If this file changes, the next probe starts the new one.
    while [[ -e /etc/cpgen/live/budget && $(<"$0") == "$script" ]]; do
      earlier_verdict=$verdict
      begin_round
      judge
      if [[ $verdict == close && ($earlier_verdict == close || -e /tmp/closing) ]]; then
        IFS=. read -r uptime _ </proc/uptime
        echo "$((uptime + 30)) $place $reason" >/tmp/closing.new && mv /tmp/closing.new /tmp/closing
      elif [[ -e /tmp/closing && ($verdict == yield || $earlier_verdict != close) ]]; then
        rm /tmp/closing
      fi
      sleep 3
    done
    rm -f /tmp/closing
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
  name: depot-kraft-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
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
  name: depot-kafka-config
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  server.properties: |
    process.roles=broker
    controller.quorum.voters=9990@depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093,9991@depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093,9992@depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=REPLICATION://:9091,INTERNAL://:9092
    listener.security.protocol.map=REPLICATION:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/disk0/logs
    auto.create.topics.enable=false
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=false
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
  pod.properties: |
    node.id={id}
    advertised.listeners=REPLICATION://{pod}.depot-kafka-headless.released.svc.cluster.local:9091,INTERNAL://{pod}.depot-kafka-headless.released.svc.cluster.local:9092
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
  checksum: cc362d9081e56ddaa3795fb6dbc640c9
---
# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: depot-kafka-live
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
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
    depot-kraft-0.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-1.depot-kraft-headless.released.svc.cluster.local:9093
    depot-kraft-2.depot-kraft-headless.released.svc.cluster.local:9093
  brokers: |
    depot-kafka-0.depot-kafka-headless.released.svc.cluster.local:9091
    depot-kafka-1.depot-kafka-headless.released.svc.cluster.local:9091
    depot-kafka-2.depot-kafka-headless.released.svc.cluster.local:9091
  budget: |
    depot-kafka-0.depot-kafka-headless.released.svc.cluster.local:9092 broker
    depot-kafka-1.depot-kafka-headless.released.svc.cluster.local:9092 broker
    depot-kafka-2.depot-kafka-headless.released.svc.cluster.local:9092 broker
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
  budget.sh: |
    #!/usr/bin/env bash
    # The last step of a readiness probe: fails while lag.sh closes the disruption budget. The probe itself asks no server, so a slow
    # Jolokia cannot fail it.
    set -u
    if ! [[ $(tr '\0' ' ' <"/proc/$(</tmp/lag.pid)/cmdline") == *"/live/lag.sh "* ]] 2>/dev/null; then
      rm -f /tmp/closing
      bash /etc/cpgen/live/lag.sh </dev/null &>/dev/null &
      echo $! >/tmp/lag.pid
    fi
    read -r expiry _ reason 2>/dev/null </tmp/closing || exit 0
    IFS=. read -r uptime _ </proc/uptime
    ((uptime < expiry)) || exit 0
    echo "it has fallen behind, and closes the disruption budget, because $reason"
    exit 1
  lag.sh: |
    #!/usr/bin/env bash
    # Runs beside a broker or controller, and decides whether its pod closes the disruption budget by being not Ready. Kubernetes evicts
    # a pod only if all others are Ready. So one such pod protects all others, and two protect each other too.
    #
    # In each round, the pod closes the budget if all of this holds:
    #
    # 1. It has fallen behind. No metric names the members of an ISR, so its fetchers and its metadata offset tell.
    # 2. Its configuration is current. Kubernetes 1.37 would replace an outdated pod that is not Ready.
    # 3. No other pod is down. That one closes the budget itself, and has to stay evictable.
    # 4. It is one of the first two pods that are behind, and enough brokers stay in the bootstrap Service. All pods use the same order.
    # 5. One more stop would break the majority, or the min ISR of one of its partitions.
    #
    # It takes two rounds to close, and two to open. If 2, 3 or 4 fails without doubt, it opens at once.
    set -u
    export LC_ALL=C
    . /etc/cpgen/config/functions.sh

    # By host. A state is sound, slow, stuck, silent or down.
    declare -A roles ports replies earlier_replies states last_down
    hosts=() self='' top_offset=0 does_quorum_advance=0 witness_host='' witness_partition=''

    # ask HOST PATTERN/ATTRIBUTE...: prints Jolokia's replies. A child of the inner bash would stay as a zombie after a timeout.
    ask() {
      local host=$1
      [ "$host" != "$self" ] || host=127.0.0.1
      # shellcheck disable=SC2016 # for the inner bash
      timeout 4 bash -c '
        for path in "${@:3}"; do
          exec 3<>"/dev/tcp/$1/$2" || exit 1
          printf "GET /jolokia/read/kafka.%s?ignoreErrors=true HTTP/1.0\r\nHost: localhost\r\n\r\n" "$path" >&3
          IFS= read -rN 999999999 -u 3 reply
          printf %s "$reply"
        done' - "$host" "$CPGEN_JOLOKIA_PORT" "${@:2}" 2>/dev/null
    }

    # survey HOST...: fills in the replies that this round still lacks, all at once.
    survey() {
      local host paths
      for host; do
        [ -z "${replies[$host]+set}" ] || continue
        paths=('log:type=Log,name=LogEndOffset,topic=__cluster_metadata,*/Value')
        [[ ${roles[$host]} != *broker* ]] || paths+=('server:type=KafkaServer,name=BrokerState,*/Value'
          'server:type=Replica'{,Fetcher}'Manager,*/Value' 'server:type=replica-fetcher-metrics,*/response-total')
        { ask "$host" "${paths[@]}" >"/tmp/lag/$host" || [ $? != 124 ] || echo silent >"/tmp/lag/$host"; } &
      done
      wait
      for host; do replies[$host]=$(<"/tmp/lag/$host"); done
    }

    # gauge REPLY NAME: sets $number, to -1 if the reply lacks that metric.
    gauge() {
      number=-1
      [[ ! $1 =~ name=$2[^\"]*\":\{\"Value\":([0-9]+) ]] || number=${BASH_REMATCH[1]}
    }

    # has_any HOST NAME...: whether one of these metrics is above 0.
    has_any() {
      local name
      for name in "${@:2}"; do
        gauge "${replies[$1]}" "$name"
        ((number <= 0)) || return 0
      done
      return 1
    }

    # has_stalled_fetcher HOST: whether a fetcher has got no response since the last round. An idle one gets two each second.
    has_stalled_fetcher() {
      local rest=${replies[$1]} counter='(broker-id=[^"]*":\{"response-total":[0-9.E]+\})(.*)'
      while [[ $rest =~ $counter ]]; do
        [[ ${earlier_replies[$1]:-} != *"${BASH_REMATCH[1]}"* ]] || return 0
        rest=${BASH_REMATCH[2]}
      done
      return 1
    }

    # lacks_metadata HOST: whether it lacks a record that another node had in the last round. An idle quorum writes two each second.
    lacks_metadata() {
      gauge "${replies[$1]}" LogEndOffset
      ((does_quorum_advance && number >= 0 && number < top_offset))
    }

    # classify: sets the state of each host that has been asked. MaxLag is the distance to the high watermark, so it is 0 within an ISR.
    classify() {
      local host
      top_offset=0 does_quorum_advance=0
      for host in "${!earlier_replies[@]}"; do
        gauge "${earlier_replies[$host]}" LogEndOffset
        ((number <= top_offset)) || top_offset=$number
      done
      for host in "${!replies[@]}"; do
        gauge "${replies[$host]}" LogEndOffset
        ((number <= top_offset)) || does_quorum_advance=1
      done
      for host in "${!replies[@]}"; do
        gauge "${replies[$host]}" BrokerState
        if [ "${replies[$host]}" = silent ]; then
          states[$host]=silent
        elif [[ ${replies[$host]} != *'"Value":'[0-9]* || ${roles[$host]} == *broker* && $number != 3 ]]; then
          states[$host]=down
        elif lacks_metadata "$host" || has_stalled_fetcher "$host" ||
          has_any "$host" FailedPartitionsCount DeadThreadCount OfflineReplicaCount; then
          states[$host]=stuck
        elif has_any "$host" MaxLag; then
          states[$host]=slow
        else
          states[$host]=sound
        fi
        note_restart "$host"
      done
    }

    # note_restart HOST: keeps a restarted broker in last_down until it has been sound for as long as ready.sh waits.
    note_restart() {
      if [[ ${states[$1]} == down || -n ${last_down[$1]:-} && ${states[$1]} != sound ]]; then
        last_down[$1]=$SECONDS
      elif ((SECONDS - ${last_down[$1]:-0} >= 30)); then
        last_down[$1]=
      fi
    }

    # is_behind: asks all pods only if this one may be behind, so that the work of a healthy platform grows linearly.
    is_behind() {
      local host first_hosts=("$self")
      for host in "${hosts[@]}"; do
        [[ $host == "$self" || ${roles[$self]} != *controller* || ${roles[$host]} != *controller* ]] || first_hosts+=("$host")
      done
      survey "${first_hosts[@]}"
      classify
      [ "${states[$self]}" != sound ] || ((top_offset > 0 && !does_quorum_advance)) || return 1
      survey "${hosts[@]}"
      classify
      [ "${states[$self]}" != sound ]
    }

    # take_place: sets $place to alone, first or second, and $predecessor to the first if it is the second. Fails for any further pod.
    take_place() {
      local host stuck='' slow='' first second
      for host in "${hosts[@]}"; do
        case ${states[$host]} in
          stuck | silent) stuck+=" $host" ;;
          slow) slow+=" $host" ;;
        esac
      done
      # A rebalance makes brokers slow that are in all their ISRs.
      read -r first second _ <<<"$stuck$slow"
      place=${second:+first} predecessor=
      [ "$second" != "$self" ] || place=second predecessor=$first
      place=${place:-alone}
      [[ $first == "$self" || $second == "$self" ]]
    }

    # leaves_addresses: whether two brokers that have been in sync would stay Ready, or one that is sound and takes connections.
    leaves_addresses() {
      local host count=0 last=
      [[ ${roles[$self]} == *broker* ]] || return 0
      for host in "${hosts[@]}"; do
        [[ $host != "$self" && $host != "$predecessor" && ${roles[$host]} == *broker* && -z ${last_down[$host]:-} ]] || continue
        if [ "${states[$host]}" = sound ] || has_any "$host" LeaderCount; then count=$((count + 1)) last=$host; fi
      done
      ((count > 1)) || { [[ -n $last && ${states[$last]} == sound ]] && is_open "$last" "${ports[$last]}"; }
    }

    # partitions HOST NAME SELECTOR VALUE: prints `partition=N,topic=NAME` for each of these metrics whose value matches, sorted.
    partitions() {
      local line metric="(partition=[0-9]+,topic=[^,]+),type=Partition\":\\{\"Value\":$4"
      ask "$1" "cluster:type=Partition,name=$2,$3*/Value" | tr '}' '\n' >/tmp/lag/partitions
      while read -r line; do
        [[ ! $line =~ $metric ]] || echo "${BASH_REMATCH[1]}"
      done </tmp/lag/partitions | sort -u
    }

    # leads_endangered HOST SELECTOR: whether that broker leads a partition of this one that lacks a replica and can spare no other.
    leads_endangered() {
      local found
      has_any "$1" UnderReplicatedPartitions && has_any "$1" AtMinIsrPartitionCount UnderMinIsrPartitionCount || return 1
      partitions "$1" UnderReplicated "$2" 1 >/tmp/lag/short
      found=$(partitions "$1" '*MinIsr' "$2" 1 | comm -12 - /tmp/lag/short)
      # A frozen broker cannot list its partitions, and one with a failed disk has forgotten some.
      if [[ -n $found && ${states[$self]} != silent ]] && ! has_any "$self" OfflineReplicaCount; then
        partitions "$self" UnderReplicated "$2" . >/tmp/lag/own
        found=$(comm -12 - /tmp/lag/own <<<"$found")
      fi
      [[ $found =~ ^partition=([0-9]+),topic=([[:alnum:]._-]+) ]] || return 1
      witness_host=$1 witness_partition=${BASH_REMATCH[0]} reason="${BASH_REMATCH[2]}-${BASH_REMATCH[1]} has no replica to spare"
    }

    # endangers_partition: begins with the partition of the last round, because the full lists are long.
    endangers_partition() {
      local host
      [[ ${roles[$self]} == *broker* ]] || return 1
      [[ -n $witness_host && -n ${replies[$witness_host]:-} ]] && leads_endangered "$witness_host" "$witness_partition," && return
      for host in "${hosts[@]}"; do
        [ "$host" != "$self" ] && leads_endangered "$host" '' && return
      done
      return 1
    }

    # endangers_quorum: silence alone takes no broker out of the bootstrap Service.
    endangers_quorum() {
      local host voters=0 voting=0
      [[ ${roles[$self]} == *controller* ]] || return 1
      [[ ${roles[$self]} == controller && ${states[$self]} == silent ]] || lacks_metadata "$self" || return 1
      for host in "${hosts[@]}"; do
        [[ ${roles[$host]} == *controller* ]] || continue
        voters=$((voters + 1))
        [ "${states[$host]}" = silent ] || lacks_metadata "$host" || voting=$((voting + 1))
      done
      reason='the quorum has no voter to spare'
      ((does_quorum_advance && voting <= voters / 2 + 1))
    }

    # judge: sets $verdict to close, open, or yield if the pod has to be Ready at once.
    judge() {
      if [[ -z $self || -e /tmp/without-jolokia || $(</etc/cpgen/config/checksum) != "${CPGEN_CONFIG_CHECKSUM:-}" ]]; then
        verdict=yield
      elif ! is_behind; then
        verdict=open
      elif [[ ${states[*]} == *down* ]]; then
        verdict=yield
      elif ! take_place || ! leaves_addresses; then
        [[ ${states[*]} == *silent* ]] && verdict=open || verdict=yield
      elif endangers_quorum || endangers_partition; then
        verdict=close
      else
        verdict=open
      fi
    }

    # begin_round: reads the pods of the budget again, because the platform may have been scaled.
    begin_round() {
      local host address role
      earlier_replies=()
      for host in "${!replies[@]}"; do earlier_replies[$host]=${replies[$host]}; done
      hosts=() replies=() states=() self=
      while read -r address role; do
        host=${address%:*}
        hosts+=("$host")
        roles[$host]=$role ports[$host]=${address##*:}
        [[ $host != "$HOSTNAME".* ]] || self=$host
      done </etc/cpgen/live/budget
    }

    mkdir -p /tmp/lag
    script=$(<"$0") verdict=open
    # If this file changes, the next probe starts the new one.
    while [[ -e /etc/cpgen/live/budget && $(<"$0") == "$script" ]]; do
      earlier_verdict=$verdict
      begin_round
      judge
      if [[ $verdict == close && ($earlier_verdict == close || -e /tmp/closing) ]]; then
        IFS=. read -r uptime _ </proc/uptime
        echo "$((uptime + 30)) $place $reason" >/tmp/closing.new && mv /tmp/closing.new /tmp/closing
      elif [[ -e /tmp/closing && ($verdict == yield || $earlier_verdict != close) ]]; then
        rm /tmp/closing
      fi
      sleep 3
    done
    rm -f /tmp/closing
binaryData:
  traffic.jar: jars/7370953662af1bb7.jar
---
# Source: cpgen/kafka/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: depot-kafka-exporter
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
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
# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: depot-provisioning-index
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  name: depot-rendered-values
  namespace: released
  labels:
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: depot
    namespace: released
    kraft:
      clusterId: MkU3OEVBNTcwNTJENDM2Qg
    kafka:
      storage:
        disk0:
          class: standard
          attributesClass: gold
      rollGate:
        closeBudget: true
    schemaRegistry:
      enabled: false
    connect:
      enabled: false
    restProxy:
      enabled: false
    ksql:
      enabled: false
    gitops:
      runner:
        tool: argocd
        image: registry.example.com/cpgen:0.6.0-runner
        alwaysRoll: true
  staged-settings.v1: |
    kafka.clientListener=a1aaebe5
    kafka.config=308b3c15
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=adcc67b2
    kraft.clusterId=5f1f0224
    kraft.config=ab4ea747
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=b3c80727
    metadata=b3a8ee7d
    nodes=167096e2
    security.issuer=a6336ae0
    version=2a121b08
---
# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: depot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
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
  name: depot-kraft-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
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
    cpgen.dev/platform: depot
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
# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: depot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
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
  name: depot-kafka-headless
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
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
    cpgen.dev/platform: depot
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
# Source: cpgen/kraft/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: depot-kraft
  namespace: released
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/closes-budget: "1"
    cpgen.dev/size: c0eaf4ca
spec:
  replicas: 3
  serviceName: depot-kraft-headless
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
      cpgen.dev/platform: depot
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: depot
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kraft
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: d5bd7b8b5b439a9e7a6c95bd23bf9bcd
    spec:
      serviceAccountName: depot-kraft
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
                cpgen.dev/platform: depot
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kraft
            app.kubernetes.io/component: controller
            cpgen.dev/platform: depot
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
          value: MkU3OEVBNTcwNTJENDM2Qg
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
            - ": <>/dev/tcp/127.0.0.1/9093 && { [ ! -e /etc/cpgen/live/last-good.sh ] || bash /etc/cpgen/live/last-good.sh; } && { [ ! -e /etc/cpgen/live/budget.sh ] || bash /etc/cpgen/live/budget.sh; }"
          periodSeconds: 5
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: depot-kraft-config
      - name: live
        configMap:
          name: depot-kraft-live
      - name: exporter
        configMap:
          name: depot-kraft-exporter
      - name: shared-scripts
        configMap:
          name: depot-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: metadata
      labels:
        app.kubernetes.io/name: kraft
        app.kubernetes.io/component: controller
        cpgen.dev/platform: depot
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
  name: depot-kafka
  namespace: released
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: depot
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/closes-budget: "1"
    cpgen.dev/size: "6cc8f969"
spec:
  replicas: 3
  serviceName: depot-kafka-headless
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
      cpgen.dev/platform: depot
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: depot
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: kafka
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: cc362d9081e56ddaa3795fb6dbc640c9
    spec:
      serviceAccountName: depot-kafka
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
                cpgen.dev/platform: depot
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kafka
            app.kubernetes.io/component: broker
            cpgen.dev/platform: depot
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
          value: MkU3OEVBNTcwNTJENDM2Qg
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
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: depot-kafka-config
      - name: live
        configMap:
          name: depot-kafka-live
      - name: exporter
        configMap:
          name: depot-kafka-exporter
      - name: shared-scripts
        configMap:
          name: depot-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: disk0
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: broker
        cpgen.dev/platform: depot
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: standard
      volumeAttributesClassName: gold
      resources:
        requests:
          storage: "100Gi"
---
# Source: cpgen/runner/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: depot-runner
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  name: depot-runner
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  version: "0.6.0"
  id: "4609df071b"
binaryData:
  parcel: "7VxdV9u4Fv0rLD/e1eaGAG3JW1sKt7PKxzB07sP0rruErThqbMmV5QBlzX+ffY4kJ4QwMEMotOO+NJalo6PztbdlmcvEGVMkw0TY3KRZ8iyZiqKRdTK8TEbGlsIlw/VZY6JFKYdrmayM+6Tpoq5EihYrCylqmX3SVSEcjRx+0mtrU2lrZfRw7VVvo9f/pCdWjBzfSYumdtK+z4Zr+5OPG4fvfn1zcJKeHZz89O5gZ3/wc47OYjQR3Ll2xopc8u+1tUzVk374TYJEXQ/RRehMWCjgm4VzVp02TtZvfYfcFHzTmqLYEy4KSwtTyzdNlks3XHO2kZ90nY5lKY5lrmpnL7if1OK0kNB1JIoaXVKjtUz9ShbvWVm7I2vOl4+c1F+KpTdy5UxV8y3bQLoNCpJ/hmvePb5FlWQLmNwr2JPnoqwK2UtN+e+0yqUe9nsvev3nXowfI4ozcVEfY+1xlXB1JkeiKRw7e9KcSqsl7EVXwW9w+Hpv4yW6BnclQ90URXu5Y0qhqFe47hUmFQW6Iy7Gvu/vz5IYESRYZsp5wdC2bLRyF9zdiUw4EcUXKpW6lq0EXjErFhcNARhX4fYvMrWS1vDb/3zDkcFw6vB+dGDgCVlL7RJIqWXaWJoQckqTQXxiKkmGUHXdzBYnz50VBxTbXmgq9iQMKbziyAY4zJxYrBiSIFcKWyiEMgshLdEGS54ZO2FdFAliLz+D/tBepe4nU5iJwoK5HQPmfQGDpbIkrYNGlVWGNOdQjo0QZRqbkvBgNZPnSuezZVTGzvmsEKeyaDsLrY3jJbVNlck+XOmDhtfXu0k9nesA87NR3xrtYLg2QHCJ0JB26X2s96sxEykrUg9R4XMhGVJootrE6POy2Pve+ZWpkSbR/U5gsfQjUwgPyE7IzegFowvouwGf+8pBo32AXSa1+kquX+/vKQ7sOZMuFI3YXKO4pRDkXRvtSL+vWJEbUjik3vfRdSxF9l8sXh7qVGIuWaGwIJBQb6Pb4bMnphNZEGXCNBTdsB/iXuZkcCoeCK+PFQxJIythXUjmPofCvtAwtY/b5EhAZiELTrxx4zJzppGOSGxEhNHZsjAmD38BzvgsSKsGcgZb/ZJkFKpUvr2UpY+AdRiL1B1LUUVpn6flYRXWzrlr9EiRidHP/961pmxrBtsups1lUsgpNEblONg9xArpTpvREQ0TDmO+ufm5DedZsl2LZrqRDLc3+5tYbFPEfPWFMeb5ZTI2vG42gbIYTjmiGXQrK0fS+jYNN/5yxffOFKE4hTWL0UhxYW3nWVY+KmtOvdEBndY1MOE11UmMEsWOLMRF6zZytoRESn3fsgUlVCkRMvNNI6GKxsqTMTw8BvgmwxcYOgZMQ99WN4t4RJ0gvf7u9OtoutP8qAeL0xdqitp+r9nvvPrF2cl30pZKs/P2LILhaEH2APOhAyXtTAeaERzINhzonrss0b8U5x+1mEIPasawBVhiHGzHBHwaITsoim6rKXNYES6vIAW11dJOke6cVzeLmnV8naam8blAxNJX9msTl9TnBNiBshOLKCMSI7GeUnr7NJiaomEMZ2VUJlMRc5lc+zYi1GwJ17AKBanRr+sDo4+NwbU3LLd9hNYUen14iBv2rKEc8i2jpZdv4f9ctvzkkKXuqxp1JR1jsbWECcoK5HGkyGOXibuouGhjzQixHc8RuOjdDLCX4CeFOTuyagopuXxXg5MF8hK8nIpKnKoC8e0rQGYNdP0tef3hQ0Kup6Q81MUF6bcLIfUF2B3MSuunyZnGLwm5FQL3l8bYBlNSdQJqzJHEX1tuSgSCKjEYIRE0XgrZhfDLl+JQe/vbkEglmjglwgs19IjvROIksjewERCxZUtABGRuWy3hPoBeuHAFmPTcdXyWOZrxIut2jT3D80hbaTCohfTGjVH1sVbvlVgN4kKYHbfLIJxogFAhTkn591QG8ICmLBlve3u7TyE+ozozPv3UqIVH0b2GLXMDVL7EPwqH74OFDDoW8jRYyJ1pQEdDVkJDqHHlNMSP6VhIx0LuwEJof3BJ9KyQhQCDeBcoObVwtk3g0Ov4uwC+vD3JFS0ir4feh4fVHcwMCd4KV1hRWJQ3/xwtwmbWE6dFNCWEaFrunOKD74HPseZvOHI+zKjdvC9oLoWhc7fb5Xq5gMyvc2IXyKAPy7Z2mBhRKOITjlCuQwDnCvuN+QUXSw7ysAm+JHtmHOxZkgOWPlavR9BogS8Rlszw4RVTL1P8Z75140WfMsPKU++KK3OFEkBb7RnYSEjIsTXO8dVWf59yRp7DF5nMTkylUkpEqgtUSeR1ChlEYqVc2LhKrJhFwuBcJBnE7sMn128gk5sdmXwaZBL1ZZFNoWkJl+sPNglbH4BPLiF0RDEfkU8un/7VXyeUqAxLCOXGQxDKbl+rY5R3ZpRX3/yShFVxSaonf04Y7kVoeK7uPQqNiqAzjzDdFsY/fQuDDHYNcLr3KB3ePCreYHI6RkRDVwg0OdnofXhSXXhgBPIYWsfcOZEHxqXwMB3mvwWltvpPYZ89MTbvASoIHLzw5N3x8eExadbBVwdf3x6+lu/Adw9MHYA9LoC1Z11p8KogjE5YfnOY6h6fOvzp8Kd7fOrQ5zt6AVx/4beCKwSe8F0Av4QTYP9TejsUImP2SAV0sEFnpQFSGOJveIP5377O70dQ4OqMl3ykaYyG2UtjOuXmf/iXxoOncVzroUF3xUe8VvWs+WO+husgvYP02x4pu7PlHag/+p4onXx+i+K1UPTCBCtE+5u/Dtt6El+HoZCWErDb+GJ69TzZD84NNAJu/rvL+Y9SB/R9KzGDK/b5y5FwP3pANkPBdSWzEQ7VVWtw41741ov9oALYBlne6B1xwfX7drk3HT569dRZT3vC68enPXcG/geiPXedHy54RNrzt44edTsZHel5aqSHdgbiGee5L+N9XQlf24ULf+g9wPvCeSXfipX4t8phBO+ShOR04SAtOaiBxcNPfwr55wahEVpysm+86wWa2NtPG+NHWdvecVKU0f3WTBXhdcCChWS6H4u7em4YY4SCuYIzSjOlIrFwlDiDC2irpk36lwM+hSjOUY5kSAgUAov71h84jsoBqqTKqZxoRpQzYenodvy7FtFsvvMZxd7Sx3X/NzhaNW9D6Zv5x9b6YAb/9xXy7d6oI0dgmV6I4ORwd/f2F+qPi+i3YAm9f11RUX/QWt1V5/tV5xJFDKG0WMjabxisYLVpZ9L3pOLQXvCU82HCm8tTQX+5xsdRCLYFxhMCk58xrskAXQlakLddpER8l26LenxqhOWG2UBUdTHC48r/2/vxceA6iSio8C4h30Ry2w3IuDOLQYHh5RrFMmP/U6qR42ok33P6HxFpn/+LPqJaRdmaPQbgwpx+psM6Uy/xjB5d8Wt7u7ft3dteIDSkpnjEJacvVkk/SSIyL/i4dheMHfznlBhh+M9bRVcBYKwFAQrO4O/QvdUqrv60cqySHqkrClHKTvqjQqEThXs0MwKNcCSKkuc0RGbH/rmGS/BYphPYjqEs3U4HKaAsHWSb61vJ738A"
---
# Source: cpgen/runner/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: depot-runner
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - patch
---
# Source: cpgen/runner/rolebinding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: depot-runner
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
  name: depot-runner
subjects:
- kind: ServiceAccount
  name: depot-runner
  namespace: released
---
# Source: cpgen/runner/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: depot-runner
  namespace: released
  labels:
    cpgen.dev/platform: depot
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
        cpgen.dev/platform: depot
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
        image: registry.example.com/cpgen:0.6.0-runner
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
        - depot
        - "--runner-id"
        - "4609df071b"
      volumes:
      - name: tmp
        emptyDir: {}
      serviceAccountName: depot-runner
