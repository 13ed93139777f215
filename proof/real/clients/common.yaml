# The faults that applications meet most often. tests/support/incident.rs describes the keys.

- name: a user has no ACL
  client: echo a | as_audit -P -t ledger -X message.timeout.ms=15000
  kind: access-denied
  words: ["User:audit", on Topic ledger, "`users.audit.acls`"]
  values: { users: { audit: { acls: [{ topic: app-events, operations: [Write] }, { topic: ledger, operations: [Write] }] } } }
- name: a password is wrong
  client: client -L -t app-events -X sasl.password=old
  kind: login-failed
  words: [listener apps, shop in Secret shop (key password)]
  corrected: client -L -t app-events -X "sasl.password=$(key shop password)"
- name: a record is too large
  client: printf '%01500000d\n' 1 | client -P -t app-pictures -X message.max.bytes=2000000
  kind: client-error
  words: [topic app-pictures, "`max.message.bytes` in `topics.app-pictures.config`"]
  values: { topics: { app-pictures: { config: { max.message.bytes: 2000000 } } } }
- name: a topic is missing
  client: echo a | java_tool console-producer '' --topic app-invoices --sync
  kind: client-error
  words: [UNKNOWN_TOPIC_OR_PARTITION, "`topics`"]
  values: { topics: { app-invoices: { partitions: 1 } } }
- name: an offset is out of range
  client: client -C -t app-events -p 0 -o 999999 -e -X auto.offset.reset=error
  kind: client-error
  words: [OFFSET_OUT_OF_RANGE, auto.offset.reset]
  corrected: client -C -t app-events -p 0 -o 999999 -e -X auto.offset.reset=earliest >/dev/null
- name: a quota is too small
  client: printf '%0200000d\n' 1 2 | as_audit -P -t app-events -p 1
  kind: client-throttled
  words: ["User:audit", "`users.audit.quotas.producerByteRate`"]
  values: { users: { audit: { quotas: { producerByteRate: 10Mi } } } }
