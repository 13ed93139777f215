#!/usr/bin/env bash
# Changes the quorum, its members, or the version of the metadata, and says what it waits for. SIGTERM must end the script
# while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/functions.sh
. /etc/cpgen/config/complete.sh
. /etc/cpgen/config/stopped.sh
stage=$(<"$config/stage")
mapfile -t wanted <"$config/controllers"
: "${wanted[0]:?there is no controller}"
servers=$(IFS=, && echo "${wanted[*]}")

# ask COMMAND ARGUMENT...: prints what a command of Kafka says. If it fails, prints its first and last line.
ask() {
  local said
  if ! said=$("$1" --bootstrap-controller "$servers" "${@:2}" 2>&1); then
    [[ $said != *$'\n'* ]] || said="${said%%$'\n'*} ... ${said##*$'\n'}"
    echo "$1 $2 failed: $said"
    return 1
  fi
  echo "$said"
}

# describe: reads the level of each feature into `finalized`, and its highest into `supported`. Prints why it fails.
declare -A finalized supported
describe() {
  local features line s='[[:space:]]+' word='([^[:space:]]+)'
  local row="^Feature:$s$word.*SupportedMaxVersion:$s$word${s}FinalizedVersionLevel:$s$word"
  features=$(ask kafka-features describe) || { echo "$features" && return 1; }
  while read -r line; do
    [[ $line =~ $row ]] || continue
    supported[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
    finalized[${BASH_REMATCH[1]}]=${BASH_REMATCH[3]}
  done <<<"$features"
  [ -n "${finalized[*]:-}" ] || { echo "kafka-features describe lists no feature" && return 1; }
}

# raise FEATURE=LEVEL...: raises features. It always prints a reason to wait, so that the next round reads them back.
raise() {
  local feature flags=()
  for feature; do flags+=(--feature "$feature"); done
  echo "raising $*"
  ask kafka-features upgrade "${flags[@]}" || true
}

# quorum_upgrade: makes a static quorum dynamic.
quorum_upgrade() {
  describe || return 0
  [[ ${finalized[kraft.version]:-} == [1-9] ]] || raise kraft.version=1
}

# raise_features LEVELS: raises the features that are below their line FEATURE=LEVEL. kraft.version has a stage of its own.
raise_features() {
  local feature level behind=()
  while IFS='=' read -r feature level; do
    [[ $feature =~ ^[a-z._]+$ && $level =~ ^[0-9]+$ ]] || continue
    [[ $feature != kraft.version && $feature != *metadata.version ]] || continue
    [ "${finalized[$feature]:-0}" -ge "$level" ] || behind+=("$feature=$level")
  done <<<"$1"
  [ ${#behind[@]} = 0 ] || raise "${behind[@]}"
}

# metadata_version: raises the version of the metadata to the newest that Kafka in this image knows, and then the features
# that depend on it.
metadata_version() {
  local levels
  describe || return 0
  if [ -n "${finalized[confluent.metadata.version]:-}" ]; then
    enterprise_metadata_version
    return
  fi
  levels=$(ask kafka-features version-mapping) || { echo "$levels" && return; }
  if [[ ! $levels =~ metadata\.version=([0-9]+)\ \(([^\)]+)\) ]]; then
    echo "kafka-features does not say which version is the newest"
  elif [ "${finalized[metadata.version]:-}" != "${BASH_REMATCH[2]}" ]; then
    raise "metadata.version=${BASH_REMATCH[1]}"
  else
    raise_features "$levels"
  fi
}

# enterprise_metadata_version: the same for cp-server, which has its own feature with levels such as CP-8.3-IV0B. A dry run
# prints their numbers, also if it fails.
enterprise_metadata_version() {
  local said line levels='' feature=confluent.metadata.version release=CP-$CPGEN_PLATFORM_RELEASE-
  local level=${finalized[$feature]} highest=${supported[$feature]}
  said=$(kafka-features --bootstrap-controller "$servers" upgrade --release-version "$CPGEN_KAFKA_RELEASE" --dry-run 2>&1) ||
    true
  while read -r line; do
    if [[ $line =~ ^([a-z._]+)\ can\ be\ upgraded\ to\ ([0-9]+) || $line =~ ^Can\ not\ upgrade\ ([a-z._]+)\ to\ ([0-9]+) ]]; then
      levels+=${BASH_REMATCH[1]}=${BASH_REMATCH[2]}$'\n'
    fi
  done <<<"$said"
  if [[ ! $levels =~ "$feature"=[0-9]+ ]]; then
    echo "kafka-features does not say which version is the newest: ${said##*$'\n'}"
  elif [[ $level != "$release"* || ($highest == "$release"* && $level != "$highest") ]]; then
    raise "${BASH_REMATCH[0]}"
  else
    raise_features "$levels"
  fi
}

# quorum_members: prints why the members are not the wanted ones. Removes those that are not wanted, and have stopped.
quorum_members() {
  local table id directory role number host said found=' '
  table=$(ask kafka-metadata-quorum describe --replication) || { echo "$table" && return; }
  while read -r id directory _ _ _ _ role; do
    [[ $role == Leader || $role == Follower ]] || continue
    numbers id CPGEN_FIRST_CONTROLLER
    number=$((id - CPGEN_FIRST_CONTROLLER))
    found+="$number "
    if ((number >= 0 && number < ${#wanted[@]})); then
      continue
    fi
    # The address of another controller, with its own number.
    host=${wanted[0]%%.*}
    host=${host%-*}-$number.${wanted[0]#*.}
    if ! has_stopped "${host%:*}" "${host##*:}"; then
      echo "controller $id still runs or cannot be reached, and has to stop"
    else
      echo "controller $id has stopped, and is removed from the quorum"
      said=$(ask kafka-metadata-quorum remove-controller --controller-id "$id" --controller-directory-id "$directory") ||
        echo "$said"
    fi
  done <<<"$table"
  for number in "${!wanted[@]}"; do
    [[ $found == *" $number "* ]] || echo "controller $((CPGEN_FIRST_CONTROLLER + number)) is no member yet"
  done
}

complete "$stage" "${stage//-/_}"
