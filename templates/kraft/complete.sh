# Functions with which a Job waits until a stage is complete.
#
# A command that fails ends a check, also inside $(...). So never call a check in a condition or a pipeline.
shopt -s inherit_errexit

# complete STAGE CHECK: returns when CHECK succeeds and prints no more reasons to wait. Prints them whenever they change.
# Ends the script if CHECK fails.
complete() {
  local found said=
  set -e
  trap 'echo "the check did not finish, so the stage counts as failed" >&2' EXIT
  while :; do
    found=$("$2")
    [ -n "$found" ] || break
    found=$(sort <<<"$found")
    if [ "$found" != "$said" ]; then
      echo "waiting:"
      echo "$found"
      said=$found
    fi
    sleep 5
  done
  trap - EXIT
  echo "$1 is complete"
}
