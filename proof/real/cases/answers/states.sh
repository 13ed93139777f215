# shellcheck shell=bash disable=SC2154 # stage.rs sets quorum
# Each state has the functions cause_STATE, is_STATE and undo_STATE, which take a pod. They build on platform.sh.

# process POD: prints the id of its server's JVM.
process() {
  local id
  for id in $(pgrep -x java); do
    if grep -qsxz "HOSTNAME=$1" "/proc/$id/environ" && grep -qsxzE 'kafka\.Kafka|.*QuorumPeerMain' "/proc/$id/cmdline"; then
      echo "$id" && return
    fi
  done
  return 1
}

signal() { kill "-$2" "$(process "$1")"; }

# disk NAME POD: prints the folder of that volume.
disk() { kubectl get pv "$(k get pvc "$1-$2" -o 'jsonpath={.spec.volumeName}')" -o 'jsonpath={.spec.local.path}'; }

# block POD HOOK RULE: adds a rule to the pod's network.
block() {
  nsenter -t "$(process "$1")" -n nft "add table inet cut; add chain inet cut $2 { type filter hook $2 priority 0; }; add rule inet cut $2 $3"
}
unblock() { nsenter -t "$(process "$1")" -n nft delete table inet cut; }

cause_pending() {
  field "$1" .spec.nodeName >"$1.node"
  kubectl cordon "$(<"$1.node")"
  k delete pod "$1"
}
is_pending() { expect Unschedulable field "$1" '.status.conditions[?(@.type=="PodScheduled")].reason'; }
undo_pending() { kubectl uncordon "$(<"$1.node")"; }

cause_missing() {
  k create quota "$1" --hard=pods=0
  k wait "quota/$1" '--for=jsonpath={.status.hard.pods}=0'
  k delete pod "$1"
}
is_missing() { [[ $(k get pod "$1" 2>&1) == *NotFound* ]]; }
undo_missing() {
  k delete quota "$1"
  # A change ends the back-off of the StatefulSets.
  k annotate statefulsets --all --overwrite "asked=$(date +%s%N)"
}

# vital_file POD: prints a path without which its server cannot start.
vital_file() {
  case $1 in
    *-zookeeper-*) echo "$(disk data "$1")/zookeeper/version-2" ;;
    *-kraft-*) echo "$(disk metadata "$1")/logs/meta.properties" ;;
    *) echo "$(disk disk0 "$1")/logs/meta.properties" ;;
  esac
}

cause_crashing() {
  chmod 000 "$(vital_file "$1")"
  signal "$1" KILL
}
is_crashing() {
  expect '[1-9]' field "$1" '.status.containerStatuses[0].lastState.terminated.exitCode'
  expect False readiness "$1"
}
undo_crashing() {
  chmod ug+rwX "$(vital_file "$1")"
  k delete pod "$1" --grace-period=1
}

cause_frozen() { signal "$1" STOP; }
is_frozen() {
  expect T ps -o state= -p "$(process "$1")"
  [[ $1 != *-zookeeper-* ]] || expect False readiness "$1"
}
undo_frozen() { signal "$1" CONT; }

# stage.rs switches the node off and on.
is_lost() {
  expect '' process "$1"
  expect False readiness "$1"
}

# The kubelet's probes still pass: they come from the first address of the node's range.
cause_cut_off() {
  local end ports=9093
  if [ "$quorum" = zookeeper ]; then
    if is_broker "$1"; then ports=2181; else ports='{ 2888, 3888 }'; fi
  fi
  for end in dport sport; do
    block "$1" output "oifname != lo ip daddr & 0.0.0.255 != 0.0.0.1 tcp $end $ports drop"
    block "$1" input "iifname != lo ip saddr & 0.0.0.255 != 0.0.0.1 tcp $end $ports drop"
  done
}
is_cut_off() {
  ! is_broker "$1" || expect 3 broker_state "$1"
  is_cut_off_voter "$1"
}
undo_cut_off() { unblock "$1"; }

# A KRaft voter that loses a pre-vote follows its last leader again, so one look at its role proves nothing.
is_cut_off_voter() {
  local deadline=$((SECONDS + 15))
  is_voter "$1" || return 0
  until is_outside_quorum "$1"; do
    ((SECONDS < deadline))
    sleep 0.3
  done
  [ "$quorum" != zookeeper ] || expect False readiness "$1"
}

# The start script of a broker waits for the quorum, so the traffic ends only once the JVM runs.
cause_starting() {
  k delete pod "$1"
  until process "$1"; do sleep 0.2; done
  signal "$1" STOP
  cause_cut_off "$1"
  signal "$1" CONT
}
is_starting() {
  expect 0 field "$1" '.status.containerStatuses[0].restartCount'
  if is_broker "$1"; then
    expect False readiness "$1"
    expect 1 broker_state "$1"
  fi
  is_cut_off_voter "$1"
}
undo_starting() { unblock "$1"; }

cause_lagging() {
  block "$1" output 'oifname != lo tcp dport 9091 reject with tcp reset'
  write "$1"
}
is_lagging() { expect 3 broker_state "$1"; }
undo_lagging() { unblock "$1"; }

# A pipe in the place of a file holds the recovery at the partition that Kafka loads last.
cause_recovering() {
  local file
  write "$1"
  file=$(find "$(disk disk0 "$1")/logs" -maxdepth 1 -name 'orders-*' | tail -n 1)/leader-epoch-checkpoint
  echo "$file" >"$1.held"
  signal "$1" KILL
  mv "$file" "$1.checkpoint"
  mkfifo -m 666 "$file"
}
is_recovering() {
  expect False readiness "$1"
  expect '[1-9]' grep -c 'Recovering unflushed segment.*orders-' <(k logs "$1")
  expect 2 grep -c 'Completed load of Log.*topic=orders' <(k logs "$1")
}
undo_recovering() {
  local file
  file=$(<"$1.held")
  exec 3<>"$file"
  mv "$1.checkpoint" "$file"
  cat "$file" >&3
}

cause_mute() { block "$1" input 'tcp dport 7777 drop'; }
is_mute() {
  expect '' talk "$1" 7777 'GET /jolokia/version HTTP/1.0\r\n\r\n'
  expect True readiness "$1"
}
undo_mute() { unblock "$1"; }
