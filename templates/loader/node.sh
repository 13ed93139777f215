# Loads the shared file. Only pods of earlier releases lack it: the rest serves their probes, hooks and restarts.
shared_scripts=/etc/cpgen/shared-scripts
if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
is_open() { timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "${1//[][]/}" "$2" 2>/dev/null; }
is_serving() { [[ $(timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' - "${1//[][]/}" "$2" 2>/dev/null) == *"Mode: "* ]]; }
[[ $0 == */start.sh ]] || return 0
[ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
# Without a copy, the server starts with the properties of its last start, and formats nothing.
config=/etc/cpgen/config logging=-Dlog4j2.configurationFile=/etc/cpgen/config/log4j2.properties
[ -e $config/log4j2.properties ] || logging=-Dlog4j.configuration=file:$config/log4j.properties
[ ! -e /etc/cpgen/tls-agent/cpgen.jar ] || KAFKA_OPTS+=" -javaagent:/etc/cpgen/tls-agent/cpgen.jar"
for jar in /usr/share/java/cp-base-*/jolokia-{jvm-*,agent-jvm-*-javaagent}.jar; do
  [[ -f $jar && -n ${CPGEN_JOLOKIA_PORT:-} ]] || continue
  KAFKA_OPTS+=" -javaagent:$jar=host=0.0.0.0,port=$CPGEN_JOLOKIA_PORT,discoveryEnabled=false,policyLocation=file://$config/jolokia-access.xml"
  break
done
export KAFKA_OPTS KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:-${CPGEN_HEAP_OPTS:-}} KAFKA_LOG4J_OPTS=${KAFKA_LOG4J_OPTS:-$logging}
[ ! -s /tmp/zookeeper.properties ] || EXTRA_ARGS='-name zookeeper' exec zookeeper-server-start /tmp/zookeeper.properties
for file in /tmp/{server,controller}.properties; do
  [ ! -s "$file" ] || EXTRA_ARGS='-name kafkaServer' exec kafka-server-start "$file"
done
exit 1
