#!/usr/bin/env bash
# Starts one broker. SIGTERM must end the script while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/node.sh

configure_node
if [ -n "${CPGEN_WAIT_ZOOKEEPER:-}" ]; then
  await "$CPGEN_WAIT_ZOOKEEPER" $live/zookeeper is_serving
  # A migration to KRaft that was taken back leaves its metadata. The next try must not begin with it.
  [[ $(<"$properties") == *zookeeper.metadata.migration.enable=true* ]] ||
    rm -rf /var/lib/kafka/*/logs/__cluster_metadata-0
fi
if [ -n "${CPGEN_WAIT_CONTROLLERS:-}" ]; then
  kafka-storage format --ignore-formatted --cluster-id "$CPGEN_CLUSTER_ID" --config "$properties"
  await "$CPGEN_WAIT_CONTROLLERS" $live/controllers is_open
fi
export EXTRA_ARGS='-name kafkaServer'
attach KAFKA
exec kafka-server-start "$properties"
