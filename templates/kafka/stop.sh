#!/usr/bin/env bash
# Before this broker stops: waits while another one is down or catches up, so that two are never away at once, whoever
# stops them. Up to Kubernetes 1.36 a StatefulSet replaces the next pod whatever state the others are in. A broker that
# serves nobody itself does not wait, and none waits for longer than CPGEN_HOLD_SECONDS.
#
# Pools roll side by side, so that their nodes get here at the same moment. They take turns by the clock, and wait for up to
# CPGEN_POOL_HOLD_SECONDS while the cluster depends on them. /tmp/hold says why a node waits, and /tmp/stop ends the wait.
set -u
. /etc/cpgen/live/gate.sh
. /etc/cpgen/live/stopping.sh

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
  ((turns <= 1 || now / 15 % turns == turn && now % 15 < 6 && SECONDS - asked < 6))
}

is_open 127.0.0.1 "$CPGEN_READY_PORT" || { await_handler; exit; }
[ -e /tmp/without-jolokia ] && exit 0
if is_planned_stop; then
  [ ! -f /etc/cpgen/live/members ] || stop_together
  exit 0
fi
[ ! -f /etc/cpgen/live/members ] || . /etc/cpgen/live/majority.sh
turn=0 turns=1 quiet=0
[ ! -f /etc/cpgen/live/turn ] || read -r turn turns quiet </etc/cpgen/live/turn
offline=$(value 127.0.0.1 kafka.log:type=LogManager,name=OfflineLogDirectoryCount)
limit=$((${CPGEN_POOL_HOLD_SECONDS:-0} + CPGEN_HOLD_SECONDS))
# Since when nothing has been in the way, and when this node was last needed.
healthy=0 needed=0
while [ "$SECONDS" -lt "$limit" ] && [ ! -e /tmp/stop ]; do
  asked=$SECONDS
  held=$(obstacles)
  if [ -n "$held" ]; then
    is_last && exit 0
    healthy=$SECONDS
  fi
  if [ -z "$held" ] || { [ -n "${CPGEN_POOL_HOLD_SECONDS:-}" ] && is_needed; }; then
    needed=$SECONDS
  fi
  if { [ -z "$held" ] && ((SECONDS - healthy >= quiet)); } || ((SECONDS - needed >= CPGEN_HOLD_SECONDS)); then
    is_turn && exit 0
  fi
  echo "${held:-waiting for the turn of this pool}" >/tmp/hold
  sleep 2
done
