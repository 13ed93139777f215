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
  get) if [[ $* == *go-template* ]]; then cat "outlines/${2/#-f/secret}"; else cat "lists/${2%%[.,]*}"; fi ;;
  logs) { [[ $* == *--previous* ]] && cat "pods/$2/previous" || cat "pods/$2/log" || true; } 2>/dev/null ;;
  exec)
    root=$PWD/pods/$2
    # bash reads a pipe byte by byte, which would take most of the time of these tests. `scripts::receiver` has real pipes.
    input=input-$$
    words=()
    while [ "$1" != -- ]; do
      [ "$1" != --stdin ] || { cat >"$input" && mapfile -td '' words <"$input"; }
      shift
    done
    # The script and its arguments are the input of the command, or else the command itself.
    command=("${@:2}")
    if ((${#words[@]})); then set -- "${words[@]}"; else shift; fi
    for folder in /tmp/ /etc/cpgen/ /var/lib/ /proc/1/fd /proc/1/limits; do set -- "${@//$folder/@ROOT@$folder}"; done
    # A watcher has always inspected Kafka a moment ago.
    [ "${*: -1}" != fresh ] || set -- "${@:1:$#-1}" latest
    [ "${*: -1}" != --describe ] || set -- 'cat topics' "${@:2}"
    # The names of pods are the loopback address, or nothing if DNS is down. A pod with the file `cut-off` dials the others in vain.
    name=$(cat "$root/address" 2>/dev/null || cat address 2>/dev/null || echo 127.0.0.1)
    dial='^dial ([^ ]+) [^ ]+\.svc ([^ ]+)( .*)'
    changed=()
    for word; do
      if [[ $word =~ $dial ]]; then
        address=${BASH_REMATCH[2]}
        [[ ! -e $root/cut-off || $root == */"${BASH_REMATCH[1]}" ]] || address=127.0.0.2
        word="dial ${BASH_REMATCH[1]} $name $address${BASH_REMATCH[3]}"
      fi
      changed+=("${word//@ROOT@/$root}")
    done
    ((${#words[@]})) || PATH=$PWD/coreutils exec "${changed[@]}"
    printf '%s\0' "${changed[@]}" >"$input"
    PATH=$PWD/coreutils exec "${command[@]}" <"$input"
    ;;
  *) echo "status has called: kubectl $*" >&2 && exit 1 ;;
esac
