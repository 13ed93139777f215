#!/usr/bin/env bash
# Fails if the staged settings that run differ from those of the revision. The template has the same rule for upgrades.
set -euf
changed='' derived=''
for line in ${RUNNING:-}; do
  subject=${line%=*}
  if [[ $'\n'$WANTED != *$'\n'"$line"$'\n'* && ($'\n'$WANTED == *$'\n'"$subject="* || $subject == kafka.listeners.*) ]]; then
    if [[ $subject == *.config ]]; then derived+=", $subject"; else changed+=", $subject"; fi
  fi
done
# Properties follow from other settings too, so they are named only if nothing else is.
changed=${changed:-$derived}
if [ -z "${RUNNING:-}" ]; then
  echo "The cluster does not say which settings run, so this rollback may need stages. Nothing has changed."
elif [ -n "$changed" ]; then
  echo "This rollback may need stages, because it changes ${changed#, }. Nothing has changed."
else
  exit 0
fi
echo "Run this with the values of that revision, and then the same helm rollback again:"
echo "  cpgen apply -f VALUES --accept other-owner --field-manager helm"
echo "Until then, Helm refuses upgrades. To give up the rollback, delete its revision:"
echo "  kubectl delete secret --namespace @NAMESPACE@ --selector owner=helm,name=@RELEASE@,status=pending-rollback"
exit 1
