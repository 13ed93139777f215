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
