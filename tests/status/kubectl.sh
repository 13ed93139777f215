#!/bin/bash
# A kubectl that answers from the files in the current folder. `exec` runs its script here, with the pod's files in pods/POD and
# with no programs but those in coreutils/.
echo "$1 $2" >>calls
if [ -e "errors/$1-${2%%[.,]*}" ] || [ -e "errors/$1" ]; then
  cat "errors/$1-${2%%[.,]*}" "errors/$1" >&2 2>/dev/null
  trap 'exit 1' EXIT
  [ "$1" = get ] || exit
fi
case $1 in
  config) printf streaming ;;
  version) echo '{"serverVersion": {"gitVersion": "v1.34.0", "minor": "34"}}' ;;
  get) cat "lists/${2%%[.,]*}" ;;
  logs) { [[ $* == *--previous* ]] && cat "pods/$2/previous" || cat "pods/$2/log" || true; } 2>/dev/null ;;
  exec)
    root=$PWD/pods/$2
    while [ "$1" != -- ]; do shift; done
    shift
    for folder in /tmp/ /etc/cpgen/ /var/lib/; do set -- "${@//$folder/@ROOT@$folder}"; done
    PATH=$PWD/coreutils "${@//@ROOT@/$root}"
    ;;
  *) echo "status has called: kubectl $*" >&2 && exit 1 ;;
esac
