# Functions that tell whether a node has stopped.

# has_stopped HOST PORT: whether the name is gone or the connection is refused. A timeout proves nothing.
has_stopped() {
  local status=0
  is_open "$1" "$2" || status=$?
  [ "$status" = 1 ]
}
