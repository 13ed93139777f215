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
