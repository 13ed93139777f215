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
