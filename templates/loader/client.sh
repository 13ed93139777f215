# Loads the shared file. Only pods of earlier releases lack it.
shared_scripts=/etc/cpgen/shared-scripts
if [ -d "${shared_scripts}" ]; then . $shared_scripts/functions.sh; return; fi
[ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
echo "this pod is of an earlier cpgen than its ConfigMap: apply all manifests, and delete the pod if it stays" >&2
exit 1
