# Loads the shared file. Only pods of earlier releases lack it.
shared_scripts=/etc/cpgen/shared-scripts
if [ -e "${shared_scripts}/functions.sh" ]; then . $shared_scripts/functions.sh; return; fi
[ ! -d /tmp/config ] || exec bash /tmp/config/start.sh "$@"
echo "the shared scripts are missing, or this pod is of an earlier cpgen: apply all manifests, and delete the pod if it stays" >&2
exit 1
