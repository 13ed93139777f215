# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: tweets-kafka-live
  namespace: tweets
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: tweets
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controllers: |
    tweets-kraft-0.tweets-kraft-headless.tweets.svc.cluster.local:9093
  brokers: |
    tweets-kafka-0.tweets-kafka-headless.tweets.svc.cluster.local:9091
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this broker runs and no broker that can be reached has under-replicated partitions. Once that was so, only the
    # port counts until the process restarts; otherwise one bad broker would take all the others out of service. The port is
    # all that counts where the image has no Jolokia.
    set -u
    . /etc/cpgen/live/gate.sh
    latch=/tmp/ready.latch
    read -ra process </proc/1/stat
    started=${process[21]} # the latch belongs to this process: /tmp may outlive it

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 1
    [ -e /tmp/without-jolokia ] && exit 0
    [ "$(cat $latch 2>/dev/null)" = "$started" ] && exit 0
    if [ -n "${CPGEN_GATE_SECONDS:-}" ]; then
      read -r uptime _ </proc/uptime
      [ $((${uptime%.*} - started / 100)) -ge "$CPGEN_GATE_SECONDS" ] && echo "$started" >$latch && exit 0
    fi
    state=$(value 127.0.0.1 kafka.server:type=KafkaServer,name=BrokerState)
    [ "$state" = 3 ] || { echo "broker state is ${state:-unknown}, not 3 (running)"; exit 1; }
    # To wait for a broker that is down would block the roll that may bring it back.
    open=$(reasons | while read -r reason; do [[ $reason == *": down" ]] || echo "$reason"; done)
    [ -z "$open" ] || { echo "$open"; exit 1; }
    echo "$started" >$latch
  gate.sh: |
    # What the readiness of a broker and its farewell share: how the brokers are.
    . /etc/cpgen/config/functions.sh
    . /etc/cpgen/live/jolokia.sh

    # verdict HOST PORT: prints why the broker there is a reason to wait; nothing where it is not. One that starts answers
    # before it takes connections.
    verdict() {
      local partitions
      if ! is_open "$1" "$2"; then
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
  stop.sh: |
    #!/usr/bin/env bash
    # Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
    # stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
    # serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
    set -u
    . /etc/cpgen/live/gate.sh

    # is_last: whether all other brokers and all controllers or ZooKeeper servers are gone, as when the namespace is deleted.
    is_last() {
      local peer own=${HOSTNAME}.
      [ -s /etc/cpgen/live/controllers ] || [ -s /etc/cpgen/live/zookeeper ] || return 1
      while read -r peer; do
        [[ $peer == "$own"* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
      done < <(cat /etc/cpgen/live/{controllers,zookeeper,brokers} 2>/dev/null)
    }

    is_open 127.0.0.1 "$CPGEN_READY_PORT" || exit 0
    [ -e /tmp/without-jolokia ] && exit 0
    offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
    while [ "$SECONDS" -lt "$CPGEN_HOLD_SECONDS" ]; do
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting.
      held=$(reasons | while read -r reason; do
        if [ "${offline:-0}" = 0 ] || [[ $reason == *": down" ]]; then echo "$reason"; fi
      done)
      [ -z "$held" ] && exit 0
      is_last && exit 0
      sleep 2
    done
