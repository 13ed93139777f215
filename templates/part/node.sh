# What the start scripts of brokers and controllers share.
. /etc/cpgen/config/fallback.sh

# configure_node: runs configure for this Kafka node, and sets $properties to the result.
configure_node() {
  local name=server.properties own=$config/broker-${id:-}.properties pod_file=$config/pod-${id:-}.properties
  [ -f "$config/$name" ] || name=controller.properties
  [ -f "$pod_file" ] || pod_file=$config/pod.properties
  [ -f "$own" ] || own=
  # shellcheck disable=SC2034 # for the caller
  properties=/tmp/$name
  if [ "$name" = controller.properties ]; then
    configure_or_fall_back "$live/members" "$name"
  elif [ -n "${CPGEN_READY_PORT:-}" ]; then
    configure_or_fall_back "$live/brokers" "$name" ${own:+"$own"}
  else
    configure "$name" ${own:+"$own"}
  fi
  check_disks
  check_providers
  # kafka-storage loads the config providers of the server, which may need its options.
  [ -z "${CPGEN_JVM_OPTS:-}" ] || export KAFKA_OPTS="${KAFKA_OPTS:-} $CPGEN_JVM_OPTS" CPGEN_JVM_OPTS=
}

# check_disks: ends the script if Kafka would format a log directory beside the data of a node, or where data must be.
check_disks() {
  local line dirs=() dir other
  while IFS= read -r line; do
    [[ $line != log.dirs=* ]] || IFS=, read -ra dirs <<<"${line#*=}"
  done <"$properties"
  for dir in ${dirs[@]+"${dirs[@]}"}; do
    if [ -e "$live/never-format" ]; then
      for line in "cluster.id=${CPGEN_CLUSTER_ID:-}" "node.id=${id:-}"; do
        [[ -f $dir/meta.properties && $'\n'$(<"$dir/meta.properties")$'\n' == *$'\n'"$line"$'\n'* ]] && continue
        echo "ERROR: refusing to start: $dir/meta.properties is missing or lacks $line, and kafka.formatDisks is false" >&2
        exit 1
      done
    fi
    [ ! -f "$dir/meta.properties" ] || continue
    for other in "${dir%/*}"/*/meta.properties; do
      [[ -f $other && $(<"$properties") != *"${other%/*}"* ]] || continue
      echo "ERROR: refusing to format $dir beside the data in ${other%/*}: name that folder in naming.keep, or delete it" >&2
      exit 1
    done
  done
}

# check_providers: says so if a provider of tokens is down. Kafka would end with a stack trace. A proxy may still lead there.
check_providers() {
  local address
  [ -f "$config/oidc-providers" ] || return 0
  while read -r address; do
    is_open "${address%:*}" "${address##*:}" ||
      echo "WARNING: the OIDC provider $address does not answer, and a broker cannot start without its keys" >&2
  done <"$config/oidc-providers"
}

# is_formatted: whether the disk for the metadata of this controller has been formatted.
is_formatted() {
  [ -f "${CPGEN_METADATA_DIR:-/var/lib/kafka/metadata/logs}/meta.properties" ]
}
