# Runs one of Kafka's tools in the container of a broker: `TOOL FLAG_OF_ITS_PROPERTIES ARGUMENT...`. The tool logs in as the broker
# does to other brokers. It starts only if no other tool runs and the memory limit leaves room for it, because the kernel would kill
# the broker too.
set -u

# Seconds since the script's start. With the grace for a tool that ignores SIGTERM, it ends before the TIMEOUT of tools.rs.
latest_start=30 latest_end=65 grace=3
lock=/tmp/cpgen-tool.lock

# try_lock: the images may lack `flock`. So the lock belongs to the processes that have its file open as descriptor 9: the JVM
# inherits that, and it ends with the last of them. Each script opens the file before it looks for others, so two never both win.
try_lock() {
  local descriptor
  exec 9>>$lock || exit
  for descriptor in /proc/[0-9]*/fd/9; do
    if [[ $descriptor != /proc/$BASHPID/* && $descriptor -ef $lock ]]; then
      exec 9>&-
      return 1
    fi
  done
}

# free_mebibytes: what the container's processes may still allocate, up to 1024.
free_mebibytes() {
  local folder=/sys/fs/cgroup limit name bytes used=0
  [ ! -d $folder/memory ] || folder+=/memory
  limit=$(cat $folder/memory.{max,limit_in_bytes} 2>/dev/null)
  [[ $limit =~ ^[0-9]+$ ]] || { echo 1024 && return; }
  while read -r name bytes; do
    case $name in anon | shmem | total_rss) used=$((used + bytes)) ;; esac
  done <$folder/memory.stat
  bytes=$(((limit - used) >> 20))
  echo $((bytes < 1024 ? bytes : 1024))
}

# setting NAME: the broker's value of a property, in lower case.
setting() {
  local line value=
  while IFS= read -r line; do [[ $line != "$1"=* ]] || value=${line#*=}; done </tmp/server.properties
  value=${value//[\\ ]/}
  echo "${value,,}"
}

# entry LIST PREFIX: the rest of the item with that prefix.
entry() {
  local rest=,$1
  rest=${rest#*,"$2"}
  echo "${rest%%,*}"
}

client_properties() {
  local prefix line mechanism protocol
  mechanism=$(setting sasl.mechanism.inter.broker.protocol)
  protocol=$(entry "$(setting listener.security.protocol.map)" "$listener:")
  for prefix in '' "listener.name.$listener." "listener.name.$listener.$mechanism."; do
    while IFS= read -r line; do
      case $line in
        *ssl.engine.factory.class=*) ;;
        "$prefix"ssl.* | "$prefix"sasl.* | "$prefix"config.providers*) printf '%s\n' "${line#"$prefix"}" ;;
      esac
    done </tmp/server.properties
  done
  [ -z "$mechanism" ] || echo "sasl.mechanism=${mechanism^^}"
  printf '%s\n' "security.protocol=${protocol^^}" socket.connection.setup.timeout.ms=3000 request.timeout.ms=15000
}

until try_lock; do
  ((SECONDS < latest_start)) || { echo "$1 has waited $latest_start s for another tool of cpgen to end" >&2 && exit 1; }
  # Two scripts that have seen each other must not try again together.
  sleep "0.$((100 + RANDOM % 400))"
done
free=$(free_mebibytes)
((free >= 224)) || { echo "its memory limit leaves only $free MiB for $1" >&2 && exit 1; }
listener=$(setting inter.broker.listener.name)
properties=$(mktemp) || exit
trap 'rm -f "$properties"' EXIT
client_properties >"$properties"
# The tool gets the broker's options for logins and networks, and none that opens a port.
read -ra options <<<"${KAFKA_OPTS:-} ${CPGEN_JVM_OPTS:-}"
unset JMX_PORT KAFKA_OPTS KAFKA_LOG4J_OPTS
for option in ${options[@]+"${options[@]}"}; do
  case $option in -Djava.security.* | -Djava*.net.* | -Dorg.apache.kafka.*) export KAFKA_OPTS="${KAFKA_OPTS:-} $option" ;; esac
done
export KAFKA_HEAP_OPTS=-Xmx$((free / 3))m KAFKA_JMX_OPTS=-Dcpgen.tool
export KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'
server=$(entry "$(setting advertised.listeners)" "$listener://")
seconds=$((latest_end - SECONDS))
((seconds > 0)) || { echo "no time is left for $1" >&2 && exit 1; }
{ errors=$(timeout -k $grace $seconds "$1" --bootstrap-server "$server" "$2" "$properties" "${@:3}" 2>&1 >&3); } 3>&1 && exit
status=$?
# cpgen quotes only the first lines.
((SECONDS < latest_end)) || echo "$1 has not ended within $seconds s" >&2
echo "$errors" >&2
exit $status
