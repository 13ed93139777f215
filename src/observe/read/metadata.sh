# A task of survey.sh that prints `BROKER PROPERTY VALUE` for throttles and cordons, with KRaft. No metric has them, and an Admin
# client would need a JVM and a login. Other properties may be passwords, and stay in the pod.
# shellcheck disable=SC2154 # survey.sh sets $properties

# metadata MOUNT:MOUNT...: replays the ConfigRecords of the latest snapshot and of the log behind it. An empty VALUE is a removal.
metadata() {
  local mounts mount folder snapshots offset segments=() file line
  shopt -s nullglob
  IFS=: read -ra mounts <<<"$1"
  for mount in "${mounts[@]}"; do
    for file in "$mount"/{,*/}__cluster_metadata-0/*.log; do folder=${file%/*}; done
  done
  [ -n "$folder" ] || { echo 'it has no metadata log yet' && return 1; }
  cd "$folder" || return
  snapshots=(/dev/null [0-9]*.checkpoint)
  offset=${snapshots[-1]#/dev/null}
  offset=$((10#0${offset%%-*}))
  for file in *.log; do
    ((10#${file%.log} > offset)) || segments=()
    segments+=("$file")
  done
  # A record is the resource type 4 and three strings, each behind its length, between two NULs. `cut -s` stands in for grep.
  set -o pipefail
  {
    cat "${snapshots[-1]}" && tail -c "+$(($(position "${segments[0]%.log}" "$offset") + 1))" "${segments[0]}" &&
      cat /dev/null "${segments[@]:1}"
  } | tr '\n\0' '\1\n' | cut -sd $'\4' -f1- | cut -sd . -f1- | cut -sd l -f1- | cut -sd r -f1- |
    while IFS= read -r line; do
      [[ $line =~ ^$'\4'.([0-9]*).($properties)[$'\200'-$'\377']*.?(.*)$ ]] || continue
      echo "${BASH_REMATCH[1]} ${BASH_REMATCH[2]} ${BASH_REMATCH[4]}"
    done
}

# position SEGMENT OFFSET: searches the index for a byte of the segment before that offset. Unused entries are zeros.
position() {
  local low=0 high middle relative byte found=0
  high=$(($(stat -c %s "$1.log") / 4096))
  while ((low < high)); do
    middle=$(((low + high) / 2))
    read -r relative byte < <(od -An -tu4 --endian=big -j $((middle * 8)) -N 8 "$1.index" 2>/dev/null)
    if ((byte > 0 && 10#$1 + relative < $2)); then found=$byte low=$((middle + 1)); else high=$middle; fi
  done
  echo "$found"
}
