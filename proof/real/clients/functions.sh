# shellcheck shell=bash disable=SC2154 # cases/clients.rs sets java and commands, and incidents.sh has the rest
# The functions of the rounds beside this file.

repeat() { while sleep 3; do "$@" || true; done; }
screen() { cpgen status -n streaming || true; }
as_audit() { client -X sasl.username=audit -X "sasl.password=$(key audit password)" "$@"; }

# java_tool NAME 'PROPERTY=VALUE...' ARGUMENT...: runs one of Kafka's tools where `client` runs, with the same login.
java_tool() {
  local file class
  file=$(mktemp -p .) class=$(sed -n "s/^kafka-$1 //p" "$commands")
  cat >"$file" <<END
security.protocol=SASL_SSL
ssl.truststore.type=PEM
ssl.truststore.location=ca.crt
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="shop" password="$(<password)";
${2// /$'\n'}
END
  "${kcat[@]:0:${#kcat[@]}-1}" java -Xmx128m "${java[@]}" "$class" --bootstrap-server "$node:31190" --command-config "$file" "${@:3}"
}

numbers() { while sleep 0.3; do echo "$RANDOM"; done; }
steady_writes() { numbers | java_tool console-producer '' --topic app-events; }
transaction() { seq 5 | client -P -t app-events -X transactional.id=app-batch; }

# Writes, transactions, and groups of both protocols that poll and commit.
healthy_clients() {
  background steady_writes
  background repeat writes
  background repeat transaction
  background client -E -G app-classic app-events
  background java_tool console-consumer group.protocol=consumer --group app-modern --topic app-events
}

# Lets the last broker run only a fifth of the time.
stutter() {
  local id
  id=$(process)
  while kill -STOP "$id"; do sleep 2 && kill -CONT "$id" && sleep 0.5; done
}

# Gives the brokers an image that does not exist, which Kubernetes rolls out to the last one.
break_image() {
  k set image statefulset/orders-kafka kafka=localhost/none:8.3.2
  until [ "$(k get pod orders-kafka-2 -o 'jsonpath={.spec.containers[0].image}')" = localhost/none:8.3.2 ]; do sleep 3; done
}
