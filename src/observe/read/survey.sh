# What `cpgen status` runs in a pod. It needs bash and coreutils, starts no JVM and writes no file.
# Each argument is a task: `FUNCTION NAME ARGUMENT`. All run at once. Each prints FUNCTION, NAME, its exit code and its output,
# and ends each of these with a NUL, which no output can contain.
export LC_ALL=C
# shellcheck disable=SC2034 # for metadata.sh and znodes.sh
properties='(leader|follower)\.replication\.throttled\.rate|replica\.alter\.log\.dirs\.io\.max\.bytes\.per\.second|cordoned\.log\.dirs'

# talk HOST PORT REQUEST...: prints the replies. It opens one connection at a time, because Jolokia lets only ten wait, and the
# kernel repeats a further one after a second.
talk() {
  # shellcheck disable=SC2016 # for the inner bash
  timeout 5 bash -c '
    for request in "${@:3}"; do
      exec 3<>"/dev/tcp/$1/$2" || exit
      printf %b "$request" >&3
      IFS= read -rN 999999999 -u 3 reply
      printf "%s\n" "$reply"
    done' - "$@"
}

# get 'HOST PORT' PATH...: fails with 90 if this pod has asked itself in vain, and has started without Jolokia.
get() {
  local status requests=("${@:2}")
  requests=("${requests[@]/#/GET }")
  talk "${1% *}" "${1#* }" "${requests[@]/%/ HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n}"
  status=$?
  [[ $status != 1 || $1 != 127.* || ! -e /tmp/without-jolokia ]] || status=90
  return "$status"
}

# jolokia 'ROLES HOST PORT': asks only for what `security.restrictJolokia` allows.
jolokia() {
  local beans=('log:type=Log,name=Size' 'log:type=LogManager,name=OfflineLogDirectoryCount')
  beans+=('server:type=MetadataLoader,name=CurrentMetadataVersion')
  [[ ${1%% *} != *b* ]] ||
    beans+=('server:type=ReplicaManager' 'server:type=KafkaServer,name=BrokerState' 'cluster:type=Partition,name=AtMinIsr')
  [[ ${1%% *} != *c* ]] ||
    beans+=('controller:type=KafkaController' 'log:type=Log,name=LogEndOffset,topic=__cluster_metadata')
  [[ ${1%% *} != *b* ]] || beans+=('log:type=LogCleaner*,name=*ount')
  beans=("${beans[@]/%/,*/Value}")
  [[ ${1%% *} != *c* ]] || beans+=('server:type=raft-metrics,*/current-state,current-leader')
  [[ ${1%% *} != *b* ]] || beans+=('cpgen:type=Clients,*/Value,Samples,Age,Span')
  beans=("${beans[@]/#//jolokia/read/kafka.}")
  get "${1#* }" "${beans[@]/%/?ignoreErrors=true}"
}

exporter() { get "$1" /metrics; }
connect() { get "$1" '/connectors?expand=status'; }
zookeeper() { talk "${1% *}" "${1#* }" 'srvr\n'; }
disk() { timeout 5 df -B1 --output=used,avail -- "$1"; }

# Prints how many files the server has open, and its limit.
files() {
  local open=(/proc/1/fd/*) line
  while read -ra line; do
    [ "${line[*]:0:3}" != 'Max open files' ] || echo "${#open[@]} ${line[3]}"
  done </proc/1/limits
}

# Prints why the preStop hook waits, and then in how many seconds it gives up, if it says so.
hold() {
  cat /tmp/hold || return
  [[ ! -s /tmp/hold || ! -s /tmp/hold-left ]] || echo "left=$(</tmp/hold-left)"
}

voters() { wc -l </etc/cpgen/live/controllers || wc -l </etc/cpgen/live/members; } 2>/dev/null
ensemble() { wc -l <"/etc/cpgen/live/$1"; }

# The addresses that the brokers of this StatefulSet advertise, as `FILE PROPERTY=VALUE`.
advertised() {
  local file line
  for file in /etc/cpgen/config/{server,pod*}.properties; do
    while IFS= read -r line; do
      case $line in
        advertised.listeners=* | controller.listener.names=* | ssl.endpoint.identification.algorithm=*) echo "${file##*/} $line" ;;
      esac
    done <"$file"
  done
}

# The flags with which Kafka's tools reach this broker.
login() {
  local first file=/etc/cpgen/live/admin.properties
  read -r first </etc/cpgen/live/brokers || return
  printf %s "--bootstrap-server localhost:${first##*:}"
  [ ! -e $file ] || printf %s " --command-config $file"
}

# Prints what keeps the server from running, if anything: `stopped` or `throttled`.
stall() {
  local process sign name count periods=0 throttled=0
  read -ra process </proc/1/stat
  [ "${process[2]}" != T ] || { echo stopped && return; }
  for sign in -1 1; do
    while read -r name count; do
      [ "$name" != nr_periods ] || ((periods += sign * count))
      [ "$name" != nr_throttled ] || ((throttled += sign * count))
    done < <(cat /sys/fs/cgroup/{,cpu/}cpu.stat 2>/dev/null)
    ((sign > 0)) || sleep 2
  done
  ((throttled * 10 <= periods * 9)) || echo throttled
}

# Why the TLS agent has refused the certificates that are mounted now.
refusals() {
  local file
  for file in /tmp/cpgen-certificate-refused-v1.*; do
    [ ! "$file" -nt /etc/cpgen/secrets/..data ] || echo "$(<"$file")"
  done
}

# certificate FILE: prints each certificate as one line. A private key in the same file stays in the pod.
certificate() {
  local line is_inside=
  while read -r line || [ -n "$line" ]; do
    case $line in
      '-----BEGIN CERTIFICATE-----'*) is_inside=1 ;;
      -----*) is_inside= && echo ;;
      *) [ -z "$is_inside" ] || printf %s "${line%$'\r'}" ;;
    esac
  done <"$1"
}

for task; do
  read -r function name argument <<<"$task"
  exec {fd}< <(
    output=$("$function" "$argument" 2>&1)
    printf '%s\0' "$function" "$name" $? "$output"
  )
  results+=("/dev/fd/$fd")
done
cat "${results[@]}" </dev/null
