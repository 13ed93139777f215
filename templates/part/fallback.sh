# Lets a server start with the properties that it was last Ready with. Kubernetes 1.37 replaces every old pod that is not Ready,
# even if the new template has already stopped another one. last-good.sh is the other half.
. /etc/cpgen/config/functions.sh

# configure_or_fall_back PEERS NAME [FILE...]: runs configure, with the last good properties if these have failed. PEERS lists the
# servers that this one must not be down with.
configure_or_fall_back() {
  prepare_fallback "$1" "$config/$2" "${@:3}"
  if [ -d /tmp/fallback ]; then
    echo "this server has failed to start while another one is down: it starts with the properties that it was last Ready with"
    config=/tmp/fallback configure "$2"
  else
    configure "${@:2}"
  fi
}

# prepare_fallback PEERS FILE...: copies the last good properties to /tmp/fallback if they should replace those in FILEs.
# /tmp/static.properties has no Secrets, and /tmp/last-good points to its place on the first disk.
prepare_fallback() {
  local peers=$1 static=/tmp/static.properties good=/tmp/last-good line has_failed=
  shift
  [[ ! -e $static || -e /tmp/was-ready ]] || has_failed=1
  rm -rf /tmp/fallback
  cat "$@" >$static
  while IFS= read -r line; do
    [[ $line == log.dirs=* || $line == dataDir=* ]] || continue
    line=${line#*=}
    ln -sfn "${line%%,*}/cpgen-last-good-v1.properties" $good
  done <$static
  [[ -n $has_failed && -s $good && $(<$good) != "$(<$static)" ]] || return 0
  [ "$(identity <$good)" = "$(identity <$static)" ] && is_later_peer_down "$peers" || return 0
  mkdir /tmp/fallback
  cp $good "/tmp/fallback/${1##*/}"
  [ ! -f "$config/pod.properties" ] || cp "$config/pod.properties" /tmp/fallback
}

# identity: prints the properties about roles, disks, members and metadata. A server cannot go back on those.
identity() {
  local line
  while IFS= read -r line; do
    case $line in
      process.roles=* | log.dir* | metadata.log.dir=* | zookeeper.* | controller.* | inter.broker.protocol.*) echo "$line" ;;
      dataDir=* | dataLogDir=* | server.[0-9]*) echo "$line" ;;
    esac
  done
}

# is_later_peer_down FILE: whether a server behind this one in the list is down. So of those that fail, the last stays down.
is_later_peer_down() {
  local peer is_later=
  while read -r peer; do
    [ -z "$is_later" ] || is_listening "${peer%:*}" "${peer##*:}" || return 0
    [[ $peer != "$HOSTNAME".* ]] || is_later=1
  done <"$1"
  return 1
}

# is_listening HOST PORT: whether a server there waits for a request. The proxy of a mesh accepts every connection, and closes it
# if the server behind it is down.
is_listening() {
  timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 1; read -r -t 1 -n 1 <&3; [ $? != 1 ]' - "${1//[][]/}" "$2" 2>/dev/null
}
