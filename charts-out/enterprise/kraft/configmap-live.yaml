# Source: cpgen/kraft/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-kraft-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  quorum: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
  budget: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093 controller
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093 controller
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093 controller
  members: |
    orders-kraft-0.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-1.orders-kraft-headless.streaming.svc.cluster.local:9093
    orders-kraft-2.orders-kraft-headless.streaming.svc.cluster.local:9093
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
