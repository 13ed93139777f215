# Whether a quorum can do without this member. /etc/cpgen/live/members lists all of them.

# absent_members CHECK: prints the other members that fail CHECK HOST PORT, unless those that pass are a majority, or all
# that there are.
absent_members() {
  local peer others=0 absent=()
  while read -r peer; do
    [[ $peer != "$HOSTNAME".* ]] || continue
    others=$((others + 1))
    "$1" "${peer%:*}" "${peer##*:}" || absent+=("${peer%:*}: not in the quorum")
  done </etc/cpgen/live/members
  ((${#absent[@]} == 0 || others - ${#absent[@]} > (others + 1) / 2)) || printf '%s\n' "${absent[@]}"
}

# is_voting HOST PORT: whether the controller there knows a leader, and lacks at most 60 records of this one's metadata.
is_voting() {
  local own theirs leader end=kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0
  is_open "$1" "$2" || return 1
  [[ -n ${CPGEN_JOLOKIA_PORT:-} && ! -e /tmp/without-jolokia ]] || return 0
  own=$(value 127.0.0.1 "$end") || own=0
  leader=$(value "$1" kafka.server:type=raft-metrics current-leader) && theirs=$(value "$1" "$end") &&
    ((leader >= 0 && theirs >= own - 60))
}

# hold PORT CHECK [OTHER]: waits until the quorum can do without this member, and OTHER prints no reason to wait. One whose PORT is
# closed does not wait.
hold() {
  local limit held
  is_open 127.0.0.1 "$1" || { await_handler; return; }
  is_planned_stop && return 0
  read -r limit </etc/cpgen/live/hold-seconds
  while [ "$SECONDS" -lt "$limit" ]; do
    held=$("${3:-:}")
    if [ -z "$held" ]; then
      held=$(absent_members "$2")
      [ -n "$held" ] && ! is_alone /etc/cpgen/live/members || return 0
    fi
    say_hold "$held" "$limit"
    sleep 2
  done
}
