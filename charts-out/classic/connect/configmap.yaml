# Source: cpgen/connect/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-connect-config
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: cp
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  connect-distributed.properties: |
    bootstrap.servers=cp-kafka-0.cp-kafka-headless:9092,cp-kafka-1.cp-kafka-headless:9092,cp-kafka-2.cp-kafka-headless:9092
    group.id=cp-connect
    listeners=http://0.0.0.0:8083
    rest.advertised.port=8083
    plugin.path=/usr/share/java,/usr/share/confluent-hub-components,/usr/share/filestream-connectors
    config.storage.topic=cp-connect-configs
    config.storage.replication.factor=3
    offset.storage.topic=cp-connect-offsets
    offset.storage.replication.factor=3
    status.storage.topic=cp-connect-status
    status.storage.replication.factor=3
    key.converter=io.confluent.connect.avro.AvroConverter
    key.converter.schema.registry.url=http://cp-schema-registry:8081
    value.converter=io.confluent.connect.avro.AvroConverter
    value.converter.schema.registry.url=http://cp-schema-registry:8081
  pod.properties: |
    rest.advertised.host.name={podIP}
  libraries: |
    kafka
    confluent-common
    confluent-hub-client
    confluent-telemetry
    cp-base-*
    rest-utils
    schema-registry
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
    log4j.logger.org.reflections=ERROR
  start.sh: |
    #!/usr/bin/env bash
    # Starts one Connect worker. SIGTERM must end the script while it is still the container's first process.
    trap 'exit 143' TERM
    set -eu
    . /etc/cpgen/config/functions.sh

    # is_library FOLDER: whether the file `libraries` names it, and nobody has added a subfolder.
    is_library() {
      local pattern subfolders=("$1"/*/)
      while read -r pattern; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ ${1##*/} != $pattern || -d ${subfolders[0]} ]] || return 0
      done <"$config/libraries"
      return 1
    }

    # skip_libraries: replaces /usr/share/java in plugin.path by links to its other entries. For each entry, Connect scans its whole
    # class path again.
    skip_libraries() {
      local entry line
      rm -rf /tmp/plugins
      mkdir /tmp/plugins
      for entry in /usr/share/java/{,.[!.]}*; do
        [ ! -e "$entry" ] || is_library "$entry" || ln -s "$entry" /tmp/plugins
      done
      while IFS= read -r line; do
        [[ $line != plugin.path=/usr/share/java,* ]] || printf '%s\n' "plugin.path=/tmp/plugins,${line#*,}"
      done <"$config/connect-distributed.properties" >>/tmp/connect-distributed.properties
    }

    configure connect-distributed.properties
    [ ! -e "$config/libraries" ] || skip_libraries
    # Connect puts these into the JAAS lines of mirrors as they are.
    for file in /etc/cpgen/mirror-passwords/*/{,.[!.]}*; do
      [ -f "$file" ] || continue
      quoted=/tmp/mirror-passwords/${file#*/mirror-passwords/}
      password=$(<"$file")
      (umask 077 && mkdir -p "${quoted%/*}" && jaas_text "$password" >"$quoted")
    done
    await_brokers
    export EXTRA_ARGS='-name connectDistributed'
    # The volume of Confluent's images for JDBC drivers and the like.
    export CLASSPATH="${CLASSPATH:-/etc/kafka-connect/jars/*}"
    [ ! -e /etc/cpgen/mirror-admin/cpgen.jar ] || CLASSPATH+=:/etc/cpgen/mirror-admin/cpgen.jar
    attach KAFKA
    exec connect-distributed /tmp/connect-distributed.properties
  functions.sh: |
    # Loads the shared file. Only pods of earlier releases lack it.
    shared_scripts=/etc/cpgen/shared-scripts
    if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
    [ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
    echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
    exit 1
  checksum: "9370be1956842019e76d73dfa88b3164"
