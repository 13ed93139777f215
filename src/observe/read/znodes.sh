# A task of survey.sh that prints `BROKER PROPERTY VALUE` for throttles and cordons, with ZooKeeper. No metric has them, and an Admin
# client would need a JVM and a login. Other properties may be passwords, and stay in the pod.
# shellcheck disable=SC2154 # survey.sh sets $properties

# znodes 'BROKER...': reads /config/brokers/BROKER from the ZooKeeper of this broker, in ZooKeeper's own protocol.
znodes() {
  local line servers root broker brokers path request piece number=-1
  read -ra brokers <<<"$1"
  while IFS= read -r line; do [[ $line != zookeeper.connect=* ]] || servers=${line#*=}; done </tmp/server.properties
  servers=${servers//\\/}
  root=${servers#"${servers%%/*}"}
  # A new session, a getData with the id `ZNOD` for each broker, and the end of the session.
  request='\0\0\0\x2c'$(printf '\\0%.0s' {1..14})'\x13\x88'$(printf '\\0%.0s' {1..11})'\x10'$(printf '\\0%.0s' {1..16})
  for broker in "${brokers[@]}"; do
    path=${root%/}/config/brokers/$broker
    request+=$(printf '\\0\\0\\0\\x%02xZNOD\\0\\0\\0\\x04\\0\\0\\0\\x%02x%s\\0' $((${#path} + 13)) ${#path} "$path")
  done
  request+='\0\0\0\x08DONE\xff\xff\xff\xf5'
  IFS=, read -ra servers <<<"${servers%%/*}"
  for line in "${servers[@]}"; do
    piece=$(talk "${line%:*}" "${line##*:}" "$request" 2>/dev/null)
    [[ $piece != *DONE* ]] || break
  done
  [[ $piece == *DONE* ]] || { echo 'ZooKeeper opens no session, or none without TLS or a login' && return 1; }
  # The error NoAuth.
  [[ $piece != *$'\377\377\377\232'* ]] || { echo 'ZooKeeper does not show them without a login' && return 1; }
  while IFS= read -r line; do
    [[ $line != ZNOD* ]] || number=$((number + 1))
    [[ $line =~ \"($properties)\":\"([^\"]*) ]] || continue
    echo "${brokers[number]#<default>} ${BASH_REMATCH[1]} ${BASH_REMATCH[3]}"
  done < <(tr , '\n' <<<"${piece//ZNOD/,ZNOD}")
}
