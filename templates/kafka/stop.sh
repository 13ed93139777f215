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
