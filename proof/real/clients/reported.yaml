# Faults of the protocol and of the settings of clients. A name in brackets is the public report after which one is modelled.

- name: records without a key go to a compacted topic (wurstmeister/kafka-docker#100)
  setup: tool topics --create --topic app-profiles --partitions 1 --config cleanup.policy=compact
  client: echo a | client -P -t app-profiles -X message.timeout.ms=10000
  kind: client-error
  words: [topic app-profiles, INVALID_RECORD, key]
  corrected: echo a | client -P -t app-profiles -k key
- name: a client has credentials, but no SASL (aio-libs/aiokafka#753)
  client: client -L -t app-events -X security.protocol=SSL
  kind: connection-closed
  words: [listener apps, without the SASL login]
  corrected: client -L -t app-events
- name: a client speaks no TLS
  client: client -L -t app-events -X security.protocol=SASL_PLAINTEXT
  kind: login-failed
  words: [listener apps, TLS handshake]
  corrected: client -L -t app-events
- name: a client has another mechanism
  client: client -L -t app-events -X sasl.mechanism=PLAIN
  kind: login-failed
  words: [listener apps, "`sasl.mechanism`"]
  corrected: client -L -t app-events
- name: a group has another prefix
  client: java_tool console-consumer '' --group billing --topic app-events; sleep 20
  kind: access-denied
  words: ["User:shop", on Group billing, "`users.shop.acls`"]
  corrected: java_tool console-consumer '' --group app-billing --topic app-events --from-beginning --max-messages 1 | grep -c .
- name: a transaction may take an hour
  client: echo a | client -P -t app-events -X transactional.id=app-long -X transaction.timeout.ms=3600000
  kind: client-error
  words: [INVALID_TRANSACTION_TIMEOUT, transaction.max.timeout.ms]
  corrected: echo a | client -P -t app-events -X transactional.id=app-long -X transaction.timeout.ms=60000
