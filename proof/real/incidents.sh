# shellcheck shell=bash disable=SC2154 # cases/incidents.rs sets kcat, node and runbooks
# The functions of incidents.yaml.

k() { kubectl -n streaming "$@"; }

# Runs one of Kafka's tools as the brokers' own user.
tool() {
  k exec orders-kafka-0 -- "kafka-$1" --bootstrap-server localhost:9091 \
    --command-config /etc/cpgen/live/admin.properties "${@:2}"
}

alter() { tool configs --alter "$@"; }
patch() { k patch "$1" --type=json -p "[{\"op\": \"$2\", \"path\": \"$3\", \"value\": ${4:-null}}]"; }
key() { k get secret "$1" -o go-template="{{index .data \"$2\" | base64decode}}"; }

# Prints the JSON of `cpgen status`, and saves its calls of kubectl for recorder.rs.
look() {
  rm -rf look && mkdir -p look/calls
  cat >look/kubectl <<END
#!/bin/bash
set -o pipefail
call=\$(mktemp -d -p "$PWD/look/calls")
cat >"\$call/input"
$(command -v kubectl) "\$@" <"\$call/input" | tee "\$call/output" && printf '%s\0' "\$@" >"\$call/arguments"
END
  chmod +x look/kubectl
  date +%s >look/time
  PATH=$PWD/look:$PATH CPGEN_KUBECTL_PROXY=off cpgen status -n streaming -o json || true
}

# reapply FLAG...: applies the running values.
reapply() {
  rm -rf again && cpgen show values --live --name orders -n streaming --output-dir again
  cpgen apply -f again/values.yaml -n streaming --yes "$@" 2>&1
}

# Runs the calls of kubectl that the fix of the finding quotes.
follow() {
  local command
  grep -o '`kubectl [^`]*' fix | cut -c 2- | bash -e || ! grep -q '`kubectl ' fix
  command=$(grep -o 'cpgen restart [^`]*--replace-disk[^`]*' fix) || return 0
  $command --yes --accept "$($command --yes 2>&1 | sed -n 's/.*pass --accept //p')"
}

# runbook HEADING: prints the commands below it.
runbook() { sed -n "/^## $1/,/^\`\`\`\$/p" "$runbooks" | sed '1,/^```/d; $d'; }

# background COMMAND...: runs it until `end_background`.
background() {
  set -m
  "$@" &>background.log </dev/null &
  echo $! >>background.groups
  set +m
}
end_background() { while read -r group; do kill -- "-$group"; done <background.groups && rm background.groups; }

# A change of a pod makes its kubelet fetch the Secrets at once.
refresh() { k annotate pods --all --overwrite "asked=$(date +%s%N)"; }
restore_secrets() { kubectl apply -f secrets-streaming && refresh; }

# client FLAG...: an application outside the cluster, with the password and the CA that it had at first.
client() {
  [ -e password ] || { key orders-kafka-tls ca.crt >ca.crt && key shop password >password; }
  "${kcat[@]}" -b "$node:31190" -m 10 -X security.protocol=sasl_ssl -X ssl.ca.location=ca.crt \
    -X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=shop -X "sasl.password=$(<password)" "$@"
}
produce() { client -P -t numbers "$@"; }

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

# The rest is about the last broker.
volume() { k get pvc disk0-orders-kafka-2 -o 'jsonpath={.spec.volumeName}'; }
logs() { kubectl get pv "$(volume)" -o 'jsonpath={.spec.local.path}/logs'; }
signal() { kill "-$1" "$(process)"; }

process() {
  local id
  for id in $(pgrep java); do
    if grep -qxz HOSTNAME=orders-kafka-2 "/proc/$id/environ"; then echo "$id" && return; fi
  done
}

# block RULE: adds a rule for what it sends.
block() {
  nsenter -t "$(process)" -n nft "add table inet cut; add chain inet cut out { type filter hook output priority 0; }; add rule inet cut out $1"
}
unblock() { nsenter -t "$(process)" -n nft delete table inet cut; }

# Opens connections to its listener `apps`, and keeps them.
leak() {
  local address _descriptor
  address=$(k get pod orders-kafka-2 -o 'jsonpath={.status.podIP}')
  for _ in {1..60}; do exec {_descriptor}<>"/dev/tcp/$address/9099"; done
  sleep 900
}

# remount OPTION: changes the file system of its disk.
remount() { mount -o "remount,$1" "$(dirname "$(dirname "$(logs)")")"; }

# Takes the lock of its disk as soon as it is free, and keeps it.
lock() {
  python3 -c 'import fcntl, sys, time; file = open(sys.argv[1], "r+"); fcntl.lockf(file, fcntl.LOCK_EX); time.sleep(900)' "$(logs)/.lock"
}

# limit_files COUNT: lowers the limit of each process that it starts. Only the same user may do that.
limit_files() {
  local id
  while sleep 1; do
    id=$(process) || continue
    setpriv --reuid "$(stat -c %u "/proc/$id")" --regid "$(stat -c %g "/proc/$id")" --clear-groups \
      prlimit --pid "$id" --nofile="$1" || true
  done
}

# Makes the Kubernetes node of its volume unknown to the scheduler.
lose_node() {
  kubectl label node "$(k get pod orders-kafka-2 -o 'jsonpath={.spec.nodeName}' | tee lost-node)" --overwrite kubernetes.io/hostname=other
  k delete pod orders-kafka-2
}
find_node() { kubectl label node "$(<lost-node)" --overwrite "kubernetes.io/hostname=$(<lost-node)"; }
