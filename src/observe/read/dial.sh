# The steps of a connection, each measured by itself. dial.rs reads the output.

# dial 'NAME ADDRESS all|needed PORT:LISTENER...': looks the name up, and tries the ports of the address. It prints `needed PORT` for
# those that this node uses. NetworkPolicies may keep it from the others. The listener `-` is ZooKeeper's.
dial() {
  local name address scope ports port line between_brokers=replication of_controllers=controller protocols
  read -r name address scope ports <<<"$1"
  while IFS= read -r line; do
    # As in the names of container ports.
    line=${line//[\\ ]/} && line=${line//_/-} && line=${line,,}
    case ${line%%=*} in
      inter.broker.listener.name) between_brokers=${line#*=} ;;
      controller.listener.names) of_controllers=${line#*=} ;;
      listener.security.protocol.map) protocols=,${line#*=} ;;
    esac
  done < <(cat /tmp/{server,controller}.properties 2>/dev/null)
  lookup "$name" &
  for port in $ports; do
    case ${port#*:} in
      - | "$between_brokers" | "${of_controllers%%,*}") echo "needed ${port%:*}" ;;
      *) [ "$scope" = all ] || continue ;;
    esac
    line=${protocols#*,"${port#*:}":}
    knock "$address" "${port%:*}" "${line%%,*}" &
  done
  wait
}

# barrier 'ADDRESS PORT': only connects.
barrier() { knock "${1% *}" "${1#* }" -; }

# lookup NAME: prints `lookup EXIT_CODE ERROR`. Opening a UDP socket sends nothing. A resolver repeats a query after five seconds.
lookup() {
  local said
  # shellcheck disable=SC2016 # for the inner bash
  said=$(timeout 7 bash -c ': <>"/dev/udp/$1/9"' - "$1" 2>&1)
  set -- $? "${said%%$'\n'*}"
  echo "lookup $1 ${2##*: }"
}

# knock ADDRESS PORT PROTOCOL: prints `PORT EXIT_CODE STEP ERROR`, with the last step that it has begun. The request is larger than
# a jumbo frame. If only a small one gets an answer, the step is `size`.
knock() {
  local result
  result=$(ask 5 10000 "$@")
  if [[ $result == '124 answer' && $(ask 2 0 "$@") == '0 answer' ]]; then
    # The server may only have been slow.
    result=$(ask 2 10000 "$@")
    result=${result/124 answer/124 size}
  fi
  echo "$2 $result"
}

# ask SECONDS PADDING ADDRESS PORT PROTOCOL: prints `EXIT_CODE STEP ERROR`. printf would write the padding in small pieces.
ask() {
  local said padding=''
  greeting "$5" "$2"
  (($2 == 0)) || printf -v padding "%0$(($2 - 1))d" 0
  # shellcheck disable=SC2016 # for the inner bash
  said=$(timeout "$1" bash -c '
    exec 3<>"/dev/tcp/$1/$2" || exit
    echo connected
    [ -n "$3" ] || exit 0
    printf %b "$3" >&3 && { [ -z "$4" ] || cat <<<"$4" >&3; } && read -rN 1 -u 3' - "$3" "$4" "$request" "$padding" 2>&1)
  set -- $?
  if [[ $said == connected* && -n $request ]]; then echo "$1 answer"; else echo "$1 connection ${said##*: }"; fi
}

# greeting PROTOCOL PADDING: sets `request` to what Kafka answers before a login: ApiVersions, or the ClientHello of TLS 1.2 and 1.3.
# So many bytes of any content must follow it. The wrong greeting would count as a failed login, so it is empty for an unknown protocol.
greeting() {
  local hex=''
  case $1 in
    *plaintext) printf -v hex %08x00120000010101010005637067656e $((15 + $2)) ;;
    *ssl)
      # Headers, random and cipher suites. Then the extensions for groups, signatures, versions, an empty key share, and a reserved one.
      printf -v hex 160301%04x01%06x0303%064d00000c13011302c02bc02cc02fc0300100%04x $((116 + $2)) $((112 + $2)) 0 $((59 + $2))
      hex+=000a000a0008001d001700180019000d001600140403050306030807080408050806080904010501002b00050403040303003300020000
      printf -v hex %s1a1a%04x "$hex" "$2"
      ;;
  esac
  request=
  while [ -n "$hex" ]; do request+="\\x${hex:0:2}" hex=${hex:2}; done
}

# sockets: prints the local port, the remote address, the state and the queues of each TCP socket, as the kernel writes them.
sockets() { cat /proc/net/tcp{,6} 2>/dev/null | cut -d : -f 3-5 | cut -d ' ' -f 1-4; }
