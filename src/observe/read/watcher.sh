# What runs in the pod of a provisioning watcher: `FILE fresh|latest`. It prints the pod's time, and a file that the watcher
# publishes. With `fresh`, it first asks for an inspection, and waits up to 45 seconds for it.
[ -e "/tmp/$1" ] || { echo 'none' && exit; }
if [ "$2" = fresh ]; then
  : >/tmp/cpgen-inspect-now
  while [ -e /tmp/cpgen-inspect-now ] && ((SECONDS < 45)); do sleep 0.2; done
fi
printf '%(%s)T\n' -1
cat "/tmp/$1"
