# shellcheck shell=bash disable=SC2154 # stage.rs sets namespace, quorum and addresses
# Looks at the platform from outside its pods, without cpgen. A check ends the shell at its first line that fails.

brokers=(orders-kafka-{0..2})
voters=("orders-$quorum"-{0..2})

k() { kubectl -n "$namespace" "$@"; }
field() { k get pod "$1" -o "jsonpath={$2}"; }
readiness() { field "$1" '.status.conditions[?(@.type=="Ready")].status'; }
is_broker() { [[ $1 == orders-kafka-* ]]; }
is_voter() { [[ $1 == "orders-$quorum"-* ]]; }

# expect REGEX COMMAND...: fails unless the whole output matches.
expect() {
  local output
  output=$("${@:2}") || true
  [[ $output =~ ^($1)$ ]] || { echo "${*:2}: '$output' instead of '$1'" >&2 && return 1; }
}

# tool POD NAME ARGUMENT...: runs one of Kafka's tools.
tool() {
  k exec "$1" -- env -u JMX_PORT KAFKA_OPTS= KAFKA_HEAP_OPTS=-Xmx128m "kafka-$2" --bootstrap-server localhost:9092 "${@:3}"
}

# write POD: adds records to all partitions.
write() { tool "$1" verifiable-producer --topic orders --max-messages 60 --repeating-keys 30 --acks 1; }

make_topic() {
  tool orders-kafka-0 topics --create --topic orders --replica-assignment 0:1:2,1:2:0,2:0:1 --config min.insync.replicas=2
  write orders-kafka-0
}

# talk POD PORT REQUEST: prints the reply.
talk() {
  # shellcheck disable=SC2016 # for the inner bash
  timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2" && printf %b "$3" >&3 && cat <&3' - "${addresses[$1]}" "$2" "$3"
}

# metric POD BEAN [ATTRIBUTE]
metric() {
  talk "$1" 7777 "GET /jolokia/read/kafka.$2/${3:-Value} HTTP/1.0\r\nHost: localhost\r\n\r\n" | grep -oP '"value":"?\K[^",}]*'
}

broker_state() { metric "$1" server:type=KafkaServer,name=BrokerState; }

# under_replicated POD...: prints how many of the partitions that they lead lack a replica.
under_replicated() {
  local pod count sum=0
  for pod; do
    count=$(metric "$pod" server:type=ReplicaManager,name=UnderReplicatedPartitions) || return
    sum=$((sum + count))
  done
  echo "$sum"
}

# role VOTER: prints `leader`, `follower`, or another word for a voter that answers from outside the quorum.
role() {
  if [ "$quorum" = zookeeper ]; then
    talk "$1" 2181 'srvr\n' | sed -n 's/^Mode: //p; s/.*not currently serving.*/looking/p'
  else
    metric "$1" server:type=raft-metrics current-state
  fi
}

is_outside_quorum() { expect 'looking|unattached.*|prospective.*|candidate|resigned' role "$1"; }

leader() {
  local pod
  for pod in "${voters[@]}"; do [ "$(role "$pod")" != leader ] || echo "$pod"; done
}

# Prints the brokers that claim to be the controller.
controller() {
  local pod
  for pod in "${brokers[@]}"; do
    [ "$(metric "$pod" controller:type=KafkaController,name=ActiveControllerCount)" != 1 ] || echo "$pod"
  done
}

has_quorum() {
  local pod
  expect "orders-$quorum-." leader
  for pod in "${voters[@]}"; do
    expect 'leader|follower' role "$pod"
    expect True readiness "$pod"
  done
}

has_controller() { [ "$quorum" != zookeeper ] || expect orders-kafka-. controller; }

is_healthy() {
  local pod
  expect 0 under_replicated "${brokers[@]}"
  for pod in "${brokers[@]}"; do
    expect 1 metric "$pod" server:type=ReplicaManager,name=LeaderCount
    expect 3 broker_state "$pod"
    expect True readiness "$pod"
  done
  has_quorum
  has_controller
}

# is_settled STATE POD...: whether these pods are in the state, and the others have noticed.
is_settled() {
  local pod state=$1
  for pod in "${@:2}"; do
    "is_${state//-/_}" "$pod"
    mapfile -t brokers < <(printf '%s\n' "${brokers[@]}" | grep -vx "$pod")
    mapfile -t voters < <(printf '%s\n' "${voters[@]}" | grep -vx "$pod")
  done
  if [ "$state" = mute ]; then
    expect 0 under_replicated "${brokers[@]}"
  elif [ "$state" = lagging ]; then
    # The lagging broker still leads the third partition.
    expect 2 under_replicated "${brokers[@]}"
  elif ((${#voters[@]} == 1)); then
    is_outside_quorum "${voters[0]}"
    [ "$quorum" != zookeeper ] || expect False readiness "${voters[0]}"
    # Only ZooKeeper could tell the controller that its session has ended.
    has_controller
  else
    expect $((${#brokers[@]} < 3 ? 3 : 0)) under_replicated "${brokers[@]}"
    has_quorum
    has_controller
  fi
}
