# What the preStop hooks of brokers, controllers and ZooKeeper servers share.

# await_handler: returns when process 1 catches SIGTERM (bit 0x4000). Otherwise the kernel drops the signal, and the pod stays for
# its whole grace period. The launchers between start.sh and the JVM catch none, and start.sh may hand over to them at any moment.
await_handler() {
  local name mask
  while ((SECONDS < 60)); do
    if [[ $(tr '\0' ' ' </proc/1/cmdline) == *"/config/start.sh "* ]]; then
      kill -TERM 1
    else
      while read -r name mask; do
        [[ $name == SigCgt: ]] && ((0x$mask & 0x4000)) && return
      done </proc/1/status
    fi
    sleep 1
  done
  return 0
}

# is_planned_stop: whether a backup or `cpgen uninstall` stops all nodes at once.
is_planned_stop() {
  [ "$(cat /etc/cpgen/live/stop-until 2>/dev/null)" -gt "$(printf '%(%s)T' -1)" ] 2>/dev/null
}

# stop_together: waits for the second in which all combined nodes stop. A broker that stops after the rest of its quorum would
# wait five minutes for a controller, and kubelets start their hooks seconds apart.
stop_together() {
  local second
  second=$(cat /etc/cpgen/live/stop-at 2>/dev/null)
  while [ "$(printf '%(%s)T' -1)" -lt "$second" ] 2>/dev/null && ((SECONDS < 60)); do sleep 0.1; done
}

# is_alone FILE...: whether all other servers in these lists are gone, as when the namespace is deleted.
is_alone() {
  local peer
  while read -r peer; do
    [[ $peer == "$HOSTNAME".* ]] || ! is_open "${peer%:*}" "${peer##*:}" || return 1
  done < <(cat "$@" 2>/dev/null)
}
