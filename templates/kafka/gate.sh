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
