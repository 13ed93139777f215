# Runs one of Kafka's tools in the container of a broker: `TOOL FLAG_OF_ITS_PROPERTIES ARGUMENT...`. The tool logs in as the broker
# does to other brokers. It starts only if the memory limit leaves room for it, because the kernel would kill the broker too.
set -u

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
timeout 60 "$1" --bootstrap-server "$(entry "$(setting advertised.listeners)" "$listener://")" "$2" "$properties" "${@:3}"
