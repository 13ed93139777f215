# The command of each `kubectl exec`: `COUNT SECONDS`. It reads a script and its arguments from standard input, as COUNT words that
# each end with a NUL, and waits up to SECONDS for each. It counts, because some proxies never deliver the end of the input.
words=()
while ((${#words[@]} < $1)); do
  if ! IFS='' LC_ALL=C read -rd '' -t "$2" word; then
    echo 'the script has not reached the pod; a wrapper of kubectl or a proxy must pass standard input on' >&2
    exit 1
  fi
  words+=("$word")
done
set -- "${words[@]}"
unset word words
# Before `&&`, the script's `set -e` would have no effect.
(eval "shift; $1") </dev/null
status=$?
((status)) || printf '[cpgen: end of output]'
exit $status
