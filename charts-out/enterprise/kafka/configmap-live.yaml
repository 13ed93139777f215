# Source: cpgen/kafka/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kafka-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    cpgen.dev/jar-sha256: "7370953662af1bb7fa243d90db38577e54775cfc3ddf0290ebf2134c625b08ec"
    cpgen.dev/jar-source: java/src/main/java/dev/cpgen/traffic
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  controllers: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9091
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9091
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9091
  longest-hold: |
    480
  budget: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092 broker
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092 broker
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092 broker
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
    # Functions that read the MBeans of a Kafka node through Jolokia.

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
    # With closeBudget, a node whose stop would break min ISR or the quorum waits for up to live/longest-hold instead.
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

    # closes_budget PATTERN: whether this pod has such a place among those that are behind, as lag.sh says.
    closes_budget() {
      local expiry place uptime
      IFS=. read -r uptime _ </proc/uptime
      read -r expiry place _ 2>/dev/null </tmp/closing && ((uptime < expiry)) && [[ $place =~ ^$1$ ]]
    }

    # obstacles: prints why this node should not stop now.
    obstacles() {
      local reason
      # The replicas of a disk that this broker has lost come back with a new one, and not by waiting. Nobody needs the only broker
      # that is behind. But if a partition that it leads lacks a replica, a second one is behind.
      local is_behind=
      if closes_budget alone && [[ $(verdict 127.0.0.1 "$CPGEN_READY_PORT") != *under-replicated* ]]; then is_behind=1; fi
      reasons | while read -r reason; do
        [[ -z $is_behind && ${offline:-0} == 0 || $reason == *": down" ]] || continue
        # It may be behind because it cannot reach the port of a broker that runs.
        [[ -n $is_behind && $(value "${reason%%:*}" kafka.server:type=KafkaServer,name=BrokerState) == 3 ]] || echo "$reason"
      done
      [ ! -f /etc/cpgen/live/members ] || absent_members is_voting
    }

    # is_needed: whether the cluster depends on this node. One that is out of sync itself may be the fault.
    is_needed() {
      [[ $held == *"not in the quorum"* ]] || { [[ $held == *under-replicated* ]] && is_in_sync; }
    }

    # stops_writes: whether this node is not behind itself, and the quorum or a partition that lacks a replica has no other to spare.
    # Once the controllers or ZooKeeper servers are gone, as when the namespace is deleted, waiting saves no write.
    stops_writes() {
      local host reason name
      closes_budget '.+' && return 1
      [[ -s /etc/cpgen/live/controllers || -s /etc/cpgen/live/zookeeper ]] && is_alone /etc/cpgen/live/{controllers,zookeeper} && return 1
      [[ $held != *"not in the quorum"* ]] || return 0
      while IFS=: read -r host reason; do
        [[ $reason == *under-replicated* ]] || continue
        for name in AtMinIsrPartitionCount UnderMinIsrPartitionCount; do
          if [[ $(value "$host" "kafka.server:type=ReplicaManager,name=$name") == [1-9]* ]]; then
            is_in_sync
            return
          fi
        done
      done <<<"$held"
      return 1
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
    limit=$((${CPGEN_POOL_HOLD_SECONDS:-0} + CPGEN_HOLD_SECONDS)) longest=0
    [ ! -f /etc/cpgen/live/longest-hold ] || read -r longest </etc/cpgen/live/longest-hold
    # Since when nothing has been in the way, and when this node was last needed.
    healthy=0 needed=0
    while ((SECONDS < limit || SECONDS < longest)) && [ ! -e /tmp/stop ]; do
      asked=$SECONDS
      [ ! -e /tmp/turn ] || quiet=0
      held=$(obstacles)
      if [ -n "$held" ]; then
        is_last && release
        healthy=$SECONDS
      fi
      if ((longest > limit)) && [ -n "$held" ] && stops_writes; then
        # After the usual time, it takes 15 seconds without this reason to end the wait, because an answer may be late.
        needed=$((SECONDS - CPGEN_HOLD_SECONDS + 15 > needed ? SECONDS - CPGEN_HOLD_SECONDS + 15 : needed)) end=$longest
      elif [ -z "$held" ] || { [ -n "${CPGEN_POOL_HOLD_SECONDS:-}" ] && is_needed; }; then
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
  traffic.jar: UEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAATUVUQS1JTkYvUEsDBBQAAAgIAAAAQQD9UzjMQQAAAEEAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg5QooSs1NzMzTdc5JLC62UkhJLdNLLkhPzdMrKUpMS8tM1nMEckp4uXi5AFBLAwQKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAGRldi9QSwMECgAACAAAAABBAAAAAAAAAAAAAAAAAAoAAABkZXYvY3BnZW4vUEsDBAoAAAgAAAAAQQAAAAAAAAAAAAAAAAASAAAAZGV2L2NwZ2VuL3RyYWZmaWMvUEsDBBQAAAgIAAAAQQBfY0jxpAQAACQJAAAdAAAAZGV2L2NwZ2VuL3RyYWZmaWMvQWdlbnQuY2xhc3O1VUlTG0cU/ppFA8MQMIsdbAMyxgZBbDmrY2Q7YbUBIQjDEuwkppFaYmAWZaaFIft6zTn/IKcczAEoXJUfkMq/yTUV5/VI7ISkUhWpZqb77e/1917/+ufuLwBu43sdZSjXUGGgEhGG+hW+xuM2d3PxyaUVkZYMkbuWa8n7DOXdsTkNVUeEZpZ9wTMNZEs3UAODpPyCy3C+O5Y8kJouuC5fskWiCi8x1KbzOeHekD7PZq20Dg31yvs5hlj3aUqHaKb0LTeXiM0prUYDTWhmqA6EHOLC8chvRfejIvOCgZdVQpWB5L6sxkVc0nDZQCvaGFpDiwVp2fG056YLvi9cGZ+xHDFLqTJo5vDgZGrIZGhPnima0BBluJARa/EwqXgpqXg/bWQlir9Kndx3GriG6yogW4i8inRMlbOboeWkusmdvC18HT3o1fCKgRu4yXD9oBAOd3lOOCqWif3lCE9Lz9+g6ueEnLK5zHq+MzEguGsKf034DNHSsawfMXAgkWgAwy0Dr+I1qitZ6Q+SnptjuLp3nmElsgU3LS3PjSumWcjnbYt0dXThDXWSbzIMdJ/t5x+NqVPswm0Db6tTjARhQTT0MTQeVGF4PS3ySrcad3FPw30D7+DdIwA1NwIpHIKl8Cn/5qJfy4tPEZAkwUlwhwIfwKCGIQPDGDmqHeKNALHG7YKYzNIZHIZosUUSsZMIbaC2emhgFGMED4evikECD5fzllymFWHSlcExY3vYPknSkcSEhpSBSUztFeBoDhRiXu1s6oHm06zOqRaYNmAq/Nek+lOTJYzrVLpZA3OYZ6hyuespbIfNPqZgu2DgER4TGKRnCuqATFCELuVVO9U/aw4/2e8VNkq0vezmVMHKFfhJftDLkMm6pOWKVMFZEv6MauwwZuFwi2KuNSVPr07wfIlj2NxZyvBOGiadtxh00yv4aTFiKZ4eNtdNlSMd1oDnyYD6Jj8h5LKXCeoisHSsYFWDbcABGe84KIflrnmrIp4MrZMGz+71TI1zePfb4RqWlIoOHnI3Y4ugM+l5q4X8KcPp7xRnNvLivzGLLs/WjZ3kDnLbNi0pEvWIUFU+1tEOX03pSD3miVBQhDUDmXC3rmMDn2j4VKH2M4bOE/aK+RWBvD9qfvz/C1USf3x24x1PugpfMPTN90+nRlMP+qKL4YCNEjZlIViMul7UpnEj/GggRBB9usxlNE2Dh9oySmOvL8oIg6OuK/xBmweBCDR8zXDtX6Wq4VuGtrNFaaQVhWnUttOsAM3di/gAH9L3I9qV4Qkq6E2XMlEWidJKX6b6qWcb7FmowOkdCYm1qMYSpkqi90JVoOU5tIVdYqGhdpvar7diCw29Wzh/oN5AosA51NGqCY10ZzZBVxApmfqB+MpB3yZamnBlC1efo2thB7FdxIFtvD7es4W39pk/vfh9fBOJnh307+IBsIXxZ6F+jP53KCjlswNVKjioiVSLS7Rqo+zaSeIK3XcdJNeJdBhb2R9o0dD1gsKjgDXcqdcVWkuxdaA8vF71Tby3g5ktvP/zsbJcJgkRVjOLXGm/TI+HPD1qFUDS85SkP8eXyhatvsI3+A4tfwFQSwMEFAAACAgAAABBAE3+45MoDgAA/xwAAB8AAABkZXYvY3BnZW4vdHJhZmZpYy9TYW1wbGVyLmNsYXNztVkJeFTXdf6PZnmj0UOIkS1LmB1BNDMSwhgwloCANizQgpGQjLzAk/RGGjTzZph5I8Cx49jO6jjOUrcObZK2SWMl3XAcEBI4sZ22SZumS7q7TRs33de06eYk2Op/34zESBoBzfeVD2bucu65Z/nPcoevv3X5ywDukg/7UQSXBrcOD7yCspPGuFEfM6yR+u7Bk+aQLfDujlpRe6/AVRPs88OHYg1+HSXQBZXD5nj9UHLEtOrtlBGJRIfqexKZ1JBJaiMWEwRqgh0Oy4wdjdV3RNN2YzFKsVxDmY4VCAiqCrAw4smYmRJoaYdZmnIt5KLhFsGKa4v3GOnRTiPpRzlc6obbdFSiiixOR63hxGmyWJ7HgpSOHLfrWKWovHbCNmLpEqzBWg3rdKzHBsGyeQcERYkI75yn0Syjah2bFKNlppGKRc1Ur8NP7bxNRw2CvCJtpsaVUmuc42fq44ZljJhx07LrO5tMw+px9h1uYR21qBN4hmKJoTHB+rwbIxlryI4mrPqOhDXSk0km1XWNJajHVg136NiGOwVrb0AvKB4x7f1pteY49qC6doeOncQE/DEjbWedIJCDfm7draPBwcdwKpG8NxM17f6sXUuwG3s07NXxduwTlM53k8AXtc2UYSd4ZcU8y7Xn1il6E5o1tOhoRRsRs5iEXhw10l3mGduRdUCduEdHOw4K3JazfMss7zzoEiMdgtsXWTu722XEzWKiuUtHNw7ziqRh8z6LEuRx6rFTUWuk0Y9DOKJCpEdwa83i/WBfCY6iT0O/jvtwTLDqej6mhU9lzNRZJQKB2V6zGBHXZGxcvHmvOtx6JtmYb88e06Yp71fOeGAedLnhw0O0VFd3V6sPJwgrM5VKpJROgzqGMEy3EQ2HzLOH6VwzZZ8VbC6kZCG7RDCiYVRHFCfnZY8sAWFvnsowEhaYLeeg4ICG2LxjLYnMYMz0PvYGnD8Kekkdp0CbuVOmQVEbajqWSjoFTJVnx2CLH2OwdWQwrnCZblN5jQh317QEBxQUzug4i4e5YJ9Ncn3tkhdV95KAkfoIHtXwTh2PqVOrr0tNq/e2d7YeURo9ruMJPEnbxIxBU9nm0I+sUyGXjOE9Ot6L9xHT40YsY3ZHlPVb8mmzZm4M0MQf0PEUPkjxDKYGen79vCidyx5N0bbcsFFlyQ/peAYf5qm4mRqhcv0FvLvUypKMC4SwuuujOj6GH6PLqHzqLOG8MAkr6Gv4cUH5vMRc3arolWOf0/FxFeMqB0dN5qxn8ZM6fkrlD28W+cqXn9TxKeVIT3P30a5eRfQzOn5WEflI1KdMqYz7GR0/h88KSoYdIzrrTl5qUb6d0PE5fF6Vv2GCNVggjBavDLQE+3z4BfqrxxxKWMNpH35JACX5eR0vKMmLmZxS0cGMbapLXtTxRVyg8FYmPqjyybabSCHzY7lFaTyp45Kj8YH9Rw+0qmCeVsi5vCD+Z6N1MZsABC/p+BK+LLgtboyZzQlryGBtsEc5StuGZRPeu27KCgWxXIpXdLyKryhHpRKn7VFVRhYTtgRbfPhV5bpExrID7Gm+qqQa9uPX8Rsavq7jN/GN2erkHOw0FC9X3DjDUzUtZBCAC19VePsdHb+Lb3IzmbEXCL8kspeA7u/r+APFSieAulMtZsTIxGxVKv5Ixx/jT7Ib+2ddK2j+P/uxUNX703kptcvBiB+v4TMa/rxQaTrY2XpmyEyqGNTwbcHGAhRHaNdo3Mwj/Eu6fKE8TZlobFhd9rrqwnz4a5XpAj78LfuIDQpff6/jH/CPLIDERspOK6AsUVEHVH36Zx3/ouqTlrFOZRIK/BF8V8e/4d9V9jStEceJNcF25ej/0PGf+C/l1KilnNrertYj+B8db+D7jKF0ZjCdK0sVanfxrcX4Ia5qeFPHW5hhLnQIrGiifmjUSKVNm3SGNWykhpuzc4Lbc7S37fguwcqORcQ5oka/iBRp4tLFLZ7ZLGWR4OiRjlZrKDGsQthrOiPBviWjpRDvglHzumi6+KSYXJnVTYsWXFXTvJg05y7nRIk6wZa+7qYq/+xJn5TStWGflNHum7Ztpb0loEu5sDvXUmYyZqi3QEs+TyV5D7sC6jsP0fPWC6jlkwpeFfJJpXPVfiX0Sl1ul1VM0HZituGY3wnO5Sm3rGGhk7Us64ULXH55k/W6bJCNfDMMJeLMAmZ7ZP9gmoEwF6E3LGs3KGqySZfNqmUqYcK3jaiVZhFS6zW6BCVEDUdUnbtRGp4Neakt+BbL9uh+CcsWliWpz/Y6feqeO3TZpqLInY4+bCqK7WxvZYdgU80NHxsDwb4Ae+GXmMhkly53SwMbzpQ5wobfTDl9ruDIUna6fitTYLfdqSPEhBJ7ty57VC/gHTNVJ8DXh7xdl32yn0tDieRZ1evU5GvQnIjFzHmeuPaGVGo369Ki7OCnvbNPHvUKlDZdDig3eFNmPDFuKk3bdTkoh4iJjLVA13XXz9rBPvI5fKS1rf0+2mm2Ljp9g0+6+SAcMyJjxhbHdQ2q9dzTTDOzctZaPL6Hyaqzu6f3eH97V0t3f8/x7rbjPa1H2lv5FJF2Fzs4PruWdXR3HWglUcf+ptYOtcjsVdwTHbEMO5NiBNYu0H330g3n3kbBiflP3N1LZaTrESwFR16grthxk1fk96vqXFMBY+e/n2+IXuUOd7OTapd3RC0zWx97jUH12vWmc8/eZcz0Q2MULLfhn6t8aU1OzCZxR7i5HZbzmBEfHDaq2fxVb2UhXTqXzv16QNZZw7dF1T167sePLYqKdbwpkbBZtIxkp2mPJobTy70y4pdRiWpyUpcx4fNpw7U7otZ4Ysys73Ck4AkjYgzxAc22viSeP/tGvmC5Q9kL7mF9YwxUdyQSY5lkgY5jqYPOk+hH2sxeef2zwcW7zUYs1sMHXGMZvkmrJNibS1KXU6rRc6Uz8TJZ2HrmULR4pcDTiBwzfhmX05rwWfglodGqF4mQNUm2522bte3H//9tmyO///rFYaGdfPIOQZGwzD/KCJCeTNwnjxHy4jTNZRKizk+w5ZYndTFksEwGffJeZrcbpCchaNsty0w1x4x0Wv2g4c49eJ33lyZ8XG66KYto8iFmw+uTUt4sMbbycVDk/EawUjpwGCKdnBVJFyrlsNw7Nz/C/Z68eS8C6hc5jgPqVzbnewX/iRx19vs4rkTV3Lyft6zKm9/H+aYF8524C+rBBtbQY9wZ4CjD94TKxHtCl9i2TEG7iGWhKyg/dgm3XkTFteFKbq6+iI2h8EVsDtVeRChUO40tgovY/gUyELmfn5sd9uvh5tUluB0VWM3ZGqqygUpsxDZUYzcFgzwAL8WiCEW3sgX3cWVnaBK7QqELWKmuybv4ApZNgymoIzwNltBz+C4HBwSvwNeZI+si0eYrOHSs9gI6L+FemUavC9MYEDS4q9y5cyfUyDl4qMETeLDKEzg+CWMS5jkU34L4BPyh2irPJBJ3eyu9U0ifQ7jSW/rcJ7GMbE+/iHc8j5V1pJjCu9T+uy/j/eAlT7vRPzHzibppfEQW3blv7s5nGzwh8vmJKs80zqmFSJbrJ56H5p6A26U2flptjE3i05N4fmLmpYmZUmoWcgy9LxT4+cAvutdyYbv5FPdDa3O2L3Js30aAgJZ2EzY6QrgNYWwneHbT8ha24GnU47ME5Eu4Ay/TE9/BnVKO7VKBHbIOO2Ur7pId2CUPksvj0K9ivYamt7BTg0/DGo6vIqThUJvrKla6vo+KH6DoKnSuz5CZV0Mph3O0Gp5Vv9hzLcK/M2RZiMI9RyEzBHRRlgQga3mIZ9x8uX+LyD2FVA6vzxEqGr8HQ7XhC/jlSXzhYNix4sXn4QmeD89atCJUO4UpRXIZV4DgJF4+H6oN/AoP3O0pdTYv49e4UemhtV+ewtdya78FVBICLyfOzxm2gm0kaEY/9nC8F3diH2f7HUNpyggVrlUU8lV8JSdkE7HtVtGgwByuIVKm8dsu9NdwvjFc6sx/z5Vz9Mj5uejxO6miDctxgKMv4kKO36MM0Vl+m8MMuz90oavuVbx2DsvqXsFrk/izCXiJ4PNd6sPhso5x963c91/kFAk4XDqIjk6udjEmux0lVoM+XU1VmlzKU1m/HaJXIJocp1hP4MmcKN8jC2X/j1zB6wy873RSpL9yorOrLof4dF0O8JEGd7jKzQhr8FR5vgbvxMy3GXJ/M4m/Owe/iqJ/UhsuFXH/ugIzU/jeJP77RfxgigHkrS2rnRQvj4u/bI8aectlWbksn5QV5XJrudzGAfcYeE+RsOqFOW9to3rAUeKkj+mon8C/j5nvGE06gBO4H6N4AHE8iDN4iOF7HB/ECccIlXC/iYCG14nAN7ExC8uyN9BMc34On88mK7rYq5IVzlLvivBlWc0EIOuUL9c0UMbaaakuog0qnOHbivCKhCupQ90E2qu808J2q2zfp7HnioSPqcBefUnubNCqNIeGZ6q0LFKUo6s0ldDCtZdlJ8CcNi13cedavGdz7TBugYm19NU2jBCco/RvFD04SfXGqGTcUa5EwXQbA++HaJ0XWQ2zaZgx5+EY+JjSbFoac6lsLuk+Mpt0I8rnFTn1sIZ+V8RTsteBQV7qOzCX+iINnjpmt5xBJqXpUwoNrzlrrUVZdZ3sXeW5pu09RZiYuTgx8/hClZME7ikmshQ9nKaiNj8z9OM4nsFpfBRnHJVD8FxV/4XHFLbVcWY2hQWddLRxiVxT5ldNRQ7r62gf4bcvV2RemAtUr7M+DJcMObINi8nvLexSIlyLiyUpsUn7sPP5iPP5TmfvXfK4vNuZv0fexzMrGdqPwCfv31fJfLhGPuAtlqfkaXkGVf8LUEsDBBQAAAgIAAAAQQDm9VMzQgIAAEYEAAAjAAAAZGV2L2NwZ2VuL3RyYWZmaWMvU291cmNlJFR5cGUuY2xhc3OFU11vElEQPZevhe1iEWuhtUhFtEAt24q1D5CGhtBKgpCUj4T4tNCFbEOXBhYS/5XSxDYaTZ/9Uca5F7REVNjkDnM458zMzuX7j8/fABzgQIKNIXSmj9TWZUc3VauvtdtGS630hv2WHq2+v9Q9YHAocMLF4MyVa6UqQ7j4X0maa9wKPEJTLbzNn3JkSYEikJOj2kmeI/cULMPHIEXrR8VavsKw+W6BtQw/HkjwKVjBQ/JqdXumzrASixfPtZGmdjWzo5ab53rLIm4AQQlrCtbxiKrdEfLm8ILKjrTuUC+3GfZjM+pcVxsM0jNAxeobZic9W4EbCP+QgscIM7gyhmlYhwyrsXllIV53wynTxCE3PG4o/OszBc+xxYcXbQwYIrH4ovGp0C+2I9c7o8mXi4apl4YXTb1f1ZpdQlJ/6SC+0NdTMTqmZg375GCPxeu0wUyrOx1q74/RMwvsDslQngDHBu9paZIkuQ05l/SB9aY3sCS8Ygj+y4tBKZim3hcLESNz8+wuvbwA3V9Hdo1fS4CiZxoVHn3r/FoRw0l4DFvEj1MWocg/8hjeT7h/C/8HyhgSdLrEb7Qcuirbv/k2gcp+lrjB6i3YPN/Gt08n54dhpweQEtsb19j4OEd+QacNOz6ZL35aRIVDNBVwfQVr2MewVxqOMaRKwzmmVzhf0Y0kdqbi06k4+YW0/k37NZ5cwS6SiEMkkkieOkUi3yB6Be9dY36hl+EF/4t4qSk3IZM2VeyKuIeXIqawL7iMnhReZ4M/AVBLAwQUAAAICAAAAEEAq7E8DE4HAAB7DwAAHgAAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZS5jbGFzc61X+X8bxRX/ji1ba2chZpKGOBQoiYltWbIJIZCQ2JAIOTGRj0iKUye91quxvdF6V9kdGdwDWnrQk7b04OpBT3qXpjWxk5LSu01b6K/9jb+DhrZvdtexbNk5+PQHrea9ffPO73sze+E/Z88DuAf/jKOOYXNRzPSY5Unh9EjPmJiwzJ68W/FM0YwYGuJo1BGHxtBy0pgxemzDmewZHj8pTMnQuM9yLNnHUN/ROdoEhmYd66DTC194lvAZeHZpV156ljO5V8ldr2M9WhhicrYsGG7NruVDW4EEgi1cxwalOl42pBSeo3hv07FJ8ZqI5VnjFSnWYTNa49ii4ya8newE1ivSsnuylk8e17kTDLd3nMiuDGZvZ3a5bGD0Fh234h0Uj22MC5viaVkpFcdWhg1LzP2eZ8yqN824DQ0abqfNGc9zPb8J7eiIo1NHQoV+82VDZmhIDx8dKmhIMuwqGRMlo9sR8iHXK92rctabE6cqwpeDggI3/aRjTIve0M6I8PLCTCY0dCstbsWRcdyxrH5hJTTcSen0QkUa7iJpoTQ0U+B3q6Lfw1DqqC3gFYq1yoYazolaVueoqt0eHfdiLwHKKBapvh2r1Om4hl7y+8CsFP6Ao+E+Bi0ghisUxX4C4aDwfWMyfJsm5ORE2bZMQ1quE+1SpjIKI/0Mx1cx8tY4NRBSZg7pGMCD5KNFqDWk6zFs6qiWHIj4JJ3FYBxDOoYxQm7XilDYU4Y/JB6WQcsdVztyOvIoUCs5AXvjou5qxzi1+6iOY3gnw43TRkmkXYfyccySU7TypeFIwvb2VWrdWcvScJzhuiCROaHUi6KGd1Gx+g3LFsURzy1WTBHh01cpeI/K9HsJVFeV6ZoscsLjqIZxwqd0y5apgaDRUHClYWugdtYjW0cqoiI0TNHLrGuqlyep+XJi2pXEtsnpnPDLFK+IJJ1gb8jKC6eofC0rX08xPPJ/Q8VbjLkOo2piSB0VNS4aCgODmRxHvUrFw1TuQWEQvN/PcNNEkPeUUZFTwpER0FMyzM8HadJEAp5YXeQRSkNYu6w7aTm+hg8zZMKZQ3N8RnjhyPFdsyRkKmSlpqPJY5O7whFebyIZDShCgEkd6BJLw2OE/EURDR9juCFtu74oEu4cipzcIHufoJ4wLzFSppJY9O6TBPoIUxo+TYnoF9Kc0vBZ4ucWZ9cT1C6kUXqubQtvsCKDADkdYKMcDWEmn9TxpSCTB/cfPZjR8BUChJzyXCltMmZNk/qnKK8VXzn6DB0qpm1RslIWwfs5OqOqHDRMU5RlasXurzNstcqpK8p9k2FLIWIVk6cqFGfvUjo0fIvhzmvPPuU5lzlyNJMv5CmwxbYeNWyF9O8xtF/lIUItUxgeGUjnNfyAIVHryAHPLQmvoDpxxcZ4fjh9OKPsN4/khtOZfH44R0RT3pp0DFnx6FRrWwH0fbXzpY/GfyztFkl6fdZyxFBlepzsGeO2UOeCTY3MO2oahmLOS8MsDRrlSLS7RmjfmidXYLQ5XPdbave6kOhWGogaCtKkHFGXgAOuK33SUKYETLlFf30j5puxgLNxnFNj9tcU6FJcljNDGYvCCydvv2HSOJ9leLp6zESCodJDhlO0hd+Wdd1SpXz5U3XZxjUO4bWvPNUq0pTfPJ1UNOXPM+y4huqH1w4NrzDsueZtyWCwq3nxO5oQxzzyoEC9kizTcUdCGv7A0He1AFY7B/1kdLHpvTQ8/kRnVK1nTN2U/kJWV7Yko7E4QF3ppW3D99VlNqZSG8ff6QZ5VUWL41W6Ql5elNotFMYddMzF6KBuwhZ8GzpR3yGqDt8l+vtV9AtE/7CKfp7oH1XRj6JFXcJp3aIu2cH/hojeFP3TpZbkfxzI/4R+j6nbHnF+Spw80Y30vy1xBvWJrjk0JZJzuC6RmsMNidbYHDYmWhvmceMcbv4FiTH8jJ63kAL1jJHqJlJ+Pd1+N2ArWrGNnm3Q8HO8SIrJQN2z5B4Fyt48h9vGzmDb4cQ5sDHedhrbeRdPNbyMnrF6viM/FuM782ewawG763CM7+N9/H5+YB4PLOAgQ7ZrAYcZnkE3LY4wvIKewUBRkvQkz+IowFP1pOuShhf++xof4yfm8e7lCnauruB9SkEsdMbIV2m5wE0u+CS3eIlPz8O9graz8IDT8GkxQyofWuHTBT7LP1DjU88KLfxDKjuPJiN/PlLtz6uhxEcDCf7xZfr54/xT/DP8czVZu2/JADn2eWBo0dsvKG+/mOJfjgrxVVWIp6sNnufP8q9d2eVvkBr+/BouvxhgT0HnQajraTtBpAMpdOIIfR956MKTSGKeOK/Td0wjfcBsxw52iD5ZTOxkj9PXyhPYxV7C3WyBvlP+hd3s39gDBci90N9EXxyb48i+gZ0XoQeL3RexcXERcu66iK5g8cAlTtQSpwmfvwxWv8Ic/ccI5e14iVbbqTXOEPVy8PxN8Pxt8Px98Pxj8Pwz/kqy6g7XTtSF+zfjb/gHXkPr/wBQSwMEFAAACAgAAABBABc9o3urBQAA0gsAAB4AAABkZXYvY3BnZW4vdHJhZmZpYy9XaW5kb3cuY2xhc3OdVvlTE1cc/zySsJIsEBQVPEDxIIeaWm21DdpCIhUboG2oVLDVR/KIC8luutmg9L7v+66972PasZ0pCHaG6c+d/kmdTr9vEyAhwTLNTPZd3+/ne33ed/fPf64tADiCH92ogUOBU4ULtQzeCT7FQ2mup0KDYxMiYTHUdmm6Zh1ncPj8pxWsY2iyhfKWlg4NmUL086wbChx18EBVUK+iAY0MLUkxFUpkU0IPWSYfH9cSoWFNTxoXGZQcz2TTIsewIVaBFZY4TSrWYwODK5E2EpMMO0vkxvN6wtIMPRQz9FQ8n82mNWHaWhtVbMJmwtdyESOvk/NsxINWbFGwVcU2bGdo/w8chrqUsLpzcs8O+ZQEblexAzvJnXHNzElYe3eXit1y15nmOcuNvehU4FPhR4ChYTmRBShliqfzYnCcYvad8sfKj8Nu7MN+BQekdqisDFEjP5YWDBt90VKtwnZ4PVXxoIobcYic4xTCNOXK56+WrR6ttzgNy3LdpOJmHCGtjDBThD/si62sfXi1nVWB/ZUaLhR+XdJoWEUXjlEyLgiepFoz7K9idqTU/wE+paU4xSqp4cFtuF1Bt4oeydZN1cVs2ghuSotRFSfQSyy200+MaynLTsRIp0XBdw9Ook/BKRV3IsbQXE2IcHKWKXiGYWsZTmE3FLcHqgrDgIpB3MVQb1elO7dYx87q1RkyCgJLqfTgHsQVDKm4F6cZNq9ii8GT4dlFbYZe35rQq/hekChG4MF9OKNgRMUozjJsv660zIphWiK5knurIT+g4hzOEw0so9s0OXHW6fOPRt10p8akxfNuJCEUjMtapBavgw1py1MZd/lGo2sxpamYADUQRy6fse9zVLIio0KHQWu66wx7q3CwCpPlHX1QhSnhPEnb0GlJKjcs5BVMqbiIS2U3v59bF8hIRiPiuHzRqD+q4CHK5mqdsb9HcBJtGO4biA4On4ufiAwOROPUbvqIRxFDz1lct2ybDnmjqFfFtZTOrbxJlT9S2Uq7VraZygZyPMywpypnyrrriJ846IwYSTLUGNN0MZDPjAlziNukc/BkUtYwKqXWUU5tH8nnuMUTk+SILafgRYaa0SiDm0Tii68AqgmFVyu7ruxDijzLyjS440beTIheTZrwFDJ0QDpKhOgxDItKzrP9wrpgJHONtXjLjbfxjoJ3VbyH9xk6lmPV9CljUoRiPDOW5KTBx3nCMsxpeXlKV3+VEqGoVDBwkutJ8nZ3zDAm89nSPBLXtPLMlikOTWfF/zssmLy+rr/yNMLT6bhmibAXHzIcXVNXr0J2SuhHkvAfy/tzyYtPV2AV6VO5U+Ul5cXn8v1VxW600YWsF1+tOF6EIqqofbouzAi9YXMip+BbYuuaSqTge4a264sS6wrCuIE6Tw017WnUogUP4xGaP0pXrAaP0XcIfc7Q+nF7/QSt6cuE5uvlt4Y90qeBfbbbHhX6u/AkaTxFs7NwQF7WfYGrYIHfoZy5iroZuAPBGXgD22bQHAjOo4VhBm2BwG9om0HHryTP8DQ922y0JjjJv0ay1EyWW+m5CxsRJPs78AyeLVrqJSlpaa+E8RYxO2jupn/HHPZ0ziF4jULFLA4PL9tosLVaUY8t2IOt6JANuIg5QZEwGo8XYQqwzTgqCM85i1vnQR+G8nAWkXncwXAN/cA87q6hxzCjx/0MvyzZ2kL5lVFtRzsOkPeHKGNHyeIxWu/Ec5gssVtDYzgwCx4j/ObLWBdcuIz64BwS86CueiUYXHAmXemDJRHOIv0H9s0iO4fcFbskywF2EqSPwgvgeVrVoeZvNCl4oY4svoSXi3bbaJTx1kq7Cz8t+V1r74bIx1fI94JsJ+Vb7jYu5UV6IX5eoXSYlF5dUuooKtkey3JXyN9C3r5m+/463qBxE83epL0PcBmf2LPP8AW+xNcShTS+wXf4Aa3/AlBLAwQUAAAICAAAAEEAjC9b3qwAAADWAAAAIwAAAGRldi9jcGdlbi90cmFmZmljL1dpbmRvd01CZWFuLmNsYXNzTY7NDoIwEISniBTxJ7yAd73Yo2eNMdHEeDDRcy2lgdRCEPDdPPgAPpSxxYt72Elmv83M+/N8AVhiQuERTBPZMlEqaVhd8TTNBLtkJikeh7XkhsIniHPecqa5Uex4zaWoCUIl6zPXjSTozeYbgsgaJ34rtbx31o4gsNZK/Yg9AXVEyY1lT0VTCbnNtD3Gf2kLFxQQ2Be48W14HwFcCYqw0wGiTodOLTmy28P4C1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAJAAAAAAAAAAAAEADtQQAAAABNRVRBLUlORi9QSwECFAMUAAAICAAAAEEA/VM4zEEAAABBAAAAFAAAAAAAAAAAAAAApIEnAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMKAAAIAAAAAEEAAAAAAAAAAAAAAAAABAAAAAAAAAAAABAA7UGaAAAAZGV2L1BLAQIUAwoAAAgAAAAAQQAAAAAAAAAAAAAAAAAKAAAAAAAAAAAAEADtQbwAAABkZXYvY3BnZW4vUEsBAhQDCgAACAAAAABBAAAAAAAAAAAAAAAAABIAAAAAAAAAAAAQAO1B5AAAAGRldi9jcGdlbi90cmFmZmljL1BLAQIUAxQAAAgIAAAAQQBfY0jxpAQAACQJAAAdAAAAAAAAAAAAAACkgRQBAABkZXYvY3BnZW4vdHJhZmZpYy9BZ2VudC5jbGFzc1BLAQIUAxQAAAgIAAAAQQBN/uOTKA4AAP8cAAAfAAAAAAAAAAAAAACkgfMFAABkZXYvY3BnZW4vdHJhZmZpYy9TYW1wbGVyLmNsYXNzUEsBAhQDFAAACAgAAABBAOb1UzNCAgAARgQAACMAAAAAAAAAAAAAAKSBWBQAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZSRUeXBlLmNsYXNzUEsBAhQDFAAACAgAAABBAKuxPAxOBwAAew8AAB4AAAAAAAAAAAAAAKSB2xYAAGRldi9jcGdlbi90cmFmZmljL1NvdXJjZS5jbGFzc1BLAQIUAxQAAAgIAAAAQQAXPaN7qwUAANILAAAeAAAAAAAAAAAAAACkgWUeAABkZXYvY3BnZW4vdHJhZmZpYy9XaW5kb3cuY2xhc3NQSwECFAMUAAAICAAAAEEAjC9b3qwAAADWAAAAIwAAAAAAAAAAAAAApIFMJAAAZGV2L2NwZ2VuL3RyYWZmaWMvV2luZG93TUJlYW4uY2xhc3NQSwUGAAAAAAsACwD1AgAAOSUAAAAA
