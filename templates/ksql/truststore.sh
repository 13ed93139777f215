#!/usr/bin/env bash
# Prints the trust store properties of a ksqlDB server with TLS.
set -euo pipefail

# Without ssl.truststore.password, ksqlDB checks the store against the empty password. With it, its Kafka clients inherit the
# password and refuse their PEM files. So it gets a copy with the empty password, which keytool cannot write. The password
# of a JKS file only goes into its last 20 bytes: the SHA-1 of the password, a fixed phrase, and all bytes before.
stores=(/etc/cpgen/secrets/*/truststore.jks/ssl.truststore.location)
# The store that the pod makes from PEM files has the empty password already.
if [ -e "${stores[0]}" ]; then
  if [ "$(od -An -N4 -tx1 "${stores[0]}")" != ' fe ed fe ed' ]; then
    echo "truststore.jks is not in JKS format: create it with keytool -storetype JKS" >&2
    exit 1
  fi
  head -c -20 "${stores[0]}" >/tmp/truststore.jks
  digest=$({ printf 'Mighty Aphrodite' && cat /tmp/truststore.jks; } | sha1sum)
  for ((at = 0; at < 40; at += 2)); do printf %b "\\x${digest:at:2}"; done >>/tmp/truststore.jks
  echo "ssl.truststore.location=/tmp/truststore.jks"
fi

# Clients without a CA of their own would inherit this store. They keep Java's default CAs.
while read -r prefix; do
  if [[ "${CPGEN_JVM_OPTS:-} ${KSQL_OPTS:-}" =~ -Djavax\.net\.ssl\.trustStore=([^[:space:]]+) ]]; then
    default=${BASH_REMATCH[1]}
  else
    java=$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")
    default=${java%/bin/java}/lib/security/cacerts
  fi
  echo "${prefix}ssl.truststore.location=$default"
done </etc/cpgen/config/default-ca-clients
