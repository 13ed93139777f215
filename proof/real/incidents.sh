# shellcheck shell=bash disable=SC2154 # cases/incidents.rs sets kcat, node and disks
# The functions of incidents.yaml.

k() { kubectl -n streaming "$@"; }

# Runs one of Kafka's tools as the brokers' own user.
tool() {
  k exec orders-kafka-0 -- "kafka-$1" --bootstrap-server localhost:9091 \
    --command-config /etc/cpgen/live/admin.properties "${@:2}"
}

alter() { tool configs --alter "$@"; }
patch() { k patch "$1" --type=json -p "[{\"op\": \"$2\", \"path\": \"$3\", \"value\": ${4:-null}}]"; }
restore() { kubectl apply -f manifests.yaml; }
key() { k get secret "$1" -o go-template="{{index .data \"$2\" | base64decode}}"; }

# A change of a pod makes its kubelet fetch the Secrets at once.
refresh() { k annotate pods --all --overwrite "asked=$(date +%s%N)"; }
restore_secrets() { kubectl apply -f secrets-streaming && refresh; }

# produce FLAG...: an application outside the cluster, with the password and the CA that it had at first.
produce() {
  [ -e password ] || { key orders-kafka-tls ca.crt >ca.crt && key shop password >password; }
  "${kcat[@]}" -P -b "$node:31190" -t numbers -m 10 -X security.protocol=sasl_ssl -X ssl.ca.location=ca.crt \
    -X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=shop -X "sasl.password=$(<password)" "$@"
}

# Writes records of 2 KB to all partitions.
writes() {
  printf '%02000d\n' {1..40} | produce -X message.timeout.ms=15000 -X sticky.partitioning.linger.ms=0
}

# reads ISOLATION-LEVEL: prints the first partition.
reads() {
  tool console-consumer --topic numbers --partition 0 --offset earliest --isolation-level "$1" --timeout-ms 10000
}

# issue SECRET CA SUBJECT [NAMES]: replaces a certificate. Without NAMES, it keeps them. The CA `self` is the certificate itself.
issue() {
  local names signer=(-CA "secrets-streaming/ca/$2.pem" -CAkey "secrets-streaming/ca/$2.pem")
  [ "$2" != self ] || signer=()
  names=${4:-$(key "$1" tls.crt | openssl x509 -noout -ext subjectAltName | tail -n +2 | sed 's/IP Address/IP/g')}
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -subj "/CN=$3" "${signer[@]}" \
    -addext "subjectAltName=$names" -addext basicConstraints=CA:FALSE -keyout new.key -out new.crt
  k patch secret "$1" -p "{\"data\": {\"tls.crt\": \"$(base64 -w0 new.crt)\", \"tls.key\": \"$(base64 -w0 new.key)\"}}"
  refresh
}

# Prints the end of the log of each broker that has restarted.
crashes() { for pod in orders-kafka-{0..2}; do k logs "$pod" --previous --tail=25 || true; done; }

# Prints the folder with the logs of the last broker.
logs() { dirname "$(grep -rlx --include=meta.properties 'node.id=2' "${disks[@]}" | head -n 1)"; }

# signal SIGNAL: sends it to the last broker.
signal() {
  local process
  for process in $(pgrep java); do
    if grep -qxz HOSTNAME=orders-kafka-2 "/proc/$process/environ"; then kill "-$1" "$process"; fi
  done
}
