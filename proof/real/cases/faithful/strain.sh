#!/usr/bin/env bash
# strain.sh PLATFORM TOOL_SCRIPT: puts load on each server of a platform in the current namespace. Then it does what takes further
# memory in their containers: a scrape, a console consumer, the roller's tool, `cpgen status` and a roll.
set -euo pipefail
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2' ERR
name=$1 tool_script=$2 broker=$1-kafka-0

# addresses [COMPONENT]: prints the IPs of the pods that serve metrics.
addresses() {
  kubectl get pods -l "cpgen.dev/platform=$name${1:+,app.kubernetes.io/name=$1}" --field-selector status.phase=Running -o go-template \
    --template '{{range $pod := .items}}{{range (index .spec.containers 0).ports}}{{if eq .name "metrics"}}
      {{- $pod.status.podIP}}:{{.containerPort}} {{end}}{{end}}{{end}}'
}

call() {
  curl --silent --show-error --fail --fail-early --noproxy '*' --max-time 120 "$@" >/dev/null
}

# post COMPONENT PORT PATH MEDIA BODY: curl repeats the request for a range in the path. Stand-ins take no load.
post() {
  local address
  [[ $1 == connect || -n ${CPGEN_SERVERS:-} ]] || return 0
  for address in $(addresses "$1"); do call "http://${address%:*}:$2$3" --header "Content-Type: application/$4" --data "$5"; done
}

# About 600 MB in 200 partitions, from a pod of its own.
image=$(kubectl get pod "$broker" -o 'jsonpath={.spec.containers[0].image}')
# shellcheck disable=SC2016 # for the bash in that pod
kubectl run load --image "$image" --restart Never --attach --rm --quiet --pod-running-timeout 5m --env JAVA_TOOL_OPTIONS= \
  --env 'KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1' --command -- bash -euc '
  kafka-topics --bootstrap-server "$0" --create --topic load --partitions 200
  printf "%01000d\n" 0 >/tmp/record
  kafka-run-class org.apache.kafka.tools.ProducerPerformance --topic load --num-records 600000 --payload-file /tmp/record \
    --throughput -1 --producer-props "bootstrap.servers=$0"' "$name-kafka:9092" >&2

text=org.apache.kafka.connect.storage.StringConverter
post connect 8083 /connectors json '{"name": "load", "config": {"connector.class": "FileStreamSink", "topics": "load",
  "file": "/dev/null", "key.converter": "'$text'", "value.converter": "'$text'"}}'
post schema-registry 8081 '/subjects/load-[1-1000]/versions' json '{"schema": "\"string\""}'
post rest-proxy 8082 '/topics/greetings?request=[1-1000]' vnd.kafka.json.v2+json '{"records": [{"value": {"n": 1}}]}'
if [ "$name" = tweets ]; then
  # shellcheck disable=SC2016 # for the bash in that pod
  kubectl exec deployment/tweets-connect -c samples -- bash -c 'for ((id = 0; id < 100000; id++)); do
    echo "{\"id\": $id, \"text\": \"#kafka\", \"user\": {\"screen_name\": \"load$id\"}}"; done >>"/samples/$HOSTNAME.json"'
  [ -z "${CPGEN_SERVERS:-}" ] || timeout 10m kubectl exec "$broker" -- kafka-console-consumer --bootstrap-server localhost:9092 \
    --topic tweets-by-author --from-beginning --max-messages 100000 >/dev/null
else
  post ksql 8088 /ksql json "{\"ksql\": \"CREATE STREAM greetings (n INT) WITH (KAFKA_TOPIC='greetings', VALUE_FORMAT='JSON'); \
    CREATE TABLE counts AS SELECT n, COUNT(*) AS total FROM greetings GROUP BY n;\",
    \"streamsProperties\": {\"auto.offset.reset\": \"earliest\"}}"
fi

for address in $(addresses); do call "http://$address/metrics?scrape=[1-3]"; done
timeout 5m kubectl exec "$broker" -- kafka-console-consumer --bootstrap-server localhost:9092 --topic load --from-beginning \
  --max-messages 10 >/dev/null
isrs=$(kubectl exec "$broker" -- bash -c "$(<"$tool_script")" bash kafka-topics --command-config --describe --topic load)
[ "$(grep -c 'Isr: [0-9]' <<<"$isrs")" = 200 ]
cpgen status >&2
cpgen restart kafka --yes >&2
