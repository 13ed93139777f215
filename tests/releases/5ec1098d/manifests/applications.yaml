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
  checksum: "308563ef821377a6f21f79c26066fd1b"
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
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
  checksum: a2bab1ca1b6486655548c053cc93da51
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
  traffic.jar: jars/7370953662af1bb7.jar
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
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
  cpgen.jar: jars/8ae9892a2dd2b299.jar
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
  libraries: |
    kafka
    confluent-common
    confluent-hub-client
    confluent-telemetry
    cp-base-*
    rest-utils
    schema-registry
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
  checksum: "6c7668ffebb694b24889f6b268b001dd"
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
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
    cpgen.dev/jar-sha256: d892b14cbab4039bd9af30b5c2bf1c501a5804e1d3ff245830eaf6f98a1c1c1b
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/provision
data: {}
binaryData:
  cpgen.jar: jars/d892b14cbab4039b.jar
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
    cpgen.dev/jar-sha256: "6ded4894fda2e3a0bb00ad8c2716d139f6be399279475ee1420b948ab5097b0e"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen
data: {}
binaryData:
  shared.jar: jars/6ded4894fda2e3a0.jar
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
  cpgen.jar: jars/a94fedb77a3e0663.jar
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
  checksum: "7e218b4627f20d320985cc94258fe2e9"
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
        cpgen.dev/config-checksum: "6c7668ffebb694b24889f6b268b001dd"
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
        cpgen.dev/config-checksum: "7e218b4627f20d320985cc94258fe2e9"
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
        cpgen.dev/config-checksum: "308563ef821377a6f21f79c26066fd1b"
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
        cpgen.dev/config-checksum: a2bab1ca1b6486655548c053cc93da51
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
  name: mill-provisioning-035909c02d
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
        cpgen.dev/config-checksum: d205088c30747a598814359acb5a890a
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
