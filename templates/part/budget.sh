#!/usr/bin/env bash
# The last step of a readiness probe: fails while lag.sh closes the disruption budget. The probe itself asks no server, so a slow
# Jolokia cannot fail it.
set -u
if ! [[ $(tr '\0' ' ' <"/proc/$(</tmp/lag.pid)/cmdline") == *"/live/lag.sh "* ]] 2>/dev/null; then
  rm -f /tmp/closing
  bash /etc/cpgen/live/lag.sh </dev/null &>/dev/null &
  echo $! >/tmp/lag.pid
fi
read -r expiry _ reason 2>/dev/null </tmp/closing || exit 0
IFS=. read -r uptime _ </proc/uptime
((uptime < expiry)) || exit 0
echo "it has fallen behind, and closes the disruption budget, because $reason"
exit 1
