#!/usr/bin/env bash
# Starts one KRaft controller of a dynamic quorum, which may be a broker too. SIGTERM must end the script while it is
# still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/node.sh
. /etc/cpgen/config/jolokia.sh

# claims: prints why a new cluster could replace one that exists. Fails if a controller leads.
claims() {
  local peer host leader offset end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
  while read -r peer; do
    host=${peer%:*}
    [[ $host != "$HOSTNAME".* ]] || continue
    if ! leader=$(value "$host" kafka.server:type=raft-metrics current-leader) || ! offset=$(value "$host" "$end"); then
      echo "$host does not answer"
      continue
    fi
    [ "$leader" -lt 0 ] || return 1
    [ "$offset" -eq 0 ] || echo "$host holds metadata up to offset $offset"
  done <"$live/quorum"
  while read -r peer; do
    host=${peer%:*}
    offset=$(value "$host" "$end") || continue
    [ "$offset" -eq 0 ] || echo "$host holds metadata up to offset $offset"
  done <"$live/brokers"
}

configure_node
# A controller with an empty disk joins the cluster that is there. It cannot vote before it has all metadata.
member=--no-initial-controllers
# Only the first one can begin a new cluster. For that, all others must say that they are empty too.
if [ "$ordinal" = 0 ] && [ -z "${CPGEN_ONLY_JOINS:-}" ] && ! is_formatted; then
  said=
  while found=$(claims); do
    if [ -z "$found" ] || [ -e /tmp/format ]; then
      member=--standalone
      break
    fi
    if [ "$said" != "$found" ]; then
      echo "waiting: a new cluster begins when all controllers have said that they hold no metadata"
      echo "$found"
      echo "Only if no metadata can come back, begin it now: kubectl exec $HOSTNAME -- touch /tmp/format"
      said=$found
    fi
    sleep 2
  done
fi
kafka-storage format --ignore-formatted "$member" --cluster-id "$CPGEN_CLUSTER_ID" --config "$properties"
export EXTRA_ARGS='-name kafkaServer'
attach KAFKA
[ ! -e "$live/stopping.jar" ] || KAFKA_OPTS+=" -javaagent:$live/stopping.jar=/tmp/all-stop"
exec kafka-server-start "$properties"
