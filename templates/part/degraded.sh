#!/usr/bin/env bash
# Succeeds if a client of Kafka may start while one broker is down. Its argument is the seconds that the client has waited.
# A new platform waits for all brokers, because internal topics get their replicas only once.
set -u
. /etc/cpgen/live/jolokia.sh

# The topic is one that its server would create with too few replicas, and that must exist therefore.
# shellcheck disable=SC2034 # jolokia.sh reads the port
read -r CPGEN_JOLOKIA_PORT topic </etc/cpgen/live/degraded
is_known=
while read -r peer; do
  value "${peer%:*}" kafka.server:type=KafkaServer,name=BrokerState >/dev/null || continue
  is_known=1
  logs=$(answer "${peer%:*}" "kafka.log:type=Log,name=Size,topic=${topic:-__consumer_offsets},partition=*")
  [[ $logs =~ \"Value\":[0-9] ]] && exit 0
done </etc/cpgen/live/brokers
[[ -z $topic || -z $is_known ]] && [ "$1" -ge 60 ]
