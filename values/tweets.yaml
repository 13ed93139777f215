# yaml-language-server: $schema=values.schema.json
# A stream of tweets, filtered by hashtag, on a laptop's cluster. A sidecar of Connect writes sample tweets to a file,
# and headless KSQL copies the tweets about Kafka from the topic `tweets` to the topic `tweets-about-kafka`. This file
# lacks the connector that sends the file to `tweets`: docs/tweets.md has it, and the commands.
name: tweets
namespace: tweets

platform:
  version: 8.3.0

defaults:
  placement: { hosts: none, zones: none }

kraft:
  replicas: 1
  resources: { requests: { cpu: 50m }, limits: { memory: 512Mi } }
  storage: { metadata: { size: 1Gi } }

kafka:
  replicas: 1
  resources: { requests: { cpu: 100m }, limits: { memory: 1Gi } }
  storage: { disk0: { size: 2Gi } }
  minReadySeconds: 0

connect:
  replicas: 1
  resources: { requests: { cpu: 100m }, limits: { memory: 1Gi } }
  config:
    key.converter: org.apache.kafka.connect.storage.StringConverter
    value.converter: org.apache.kafka.connect.storage.StringConverter
  volumes:
    samples: { mountPath: /samples, readOnly: true, emptyDir: {} }
  sidecars:
    samples:
      image: confluentinc/cp-kafka-connect:8.3.0
      command: [bash, -c]
      args:
        - |
          trap exit TERM
          texts=("Rolled all brokers, nobody noticed #kafka" "Lunch was good" "Rain again" "Streams are tables #Kafka")
          for ((id = 1; ; id++)); do
            printf '{"id": %d, "created_at": "%(%FT%T)T", "text": "%s", "user": {"screen_name": "user%d"}}\n' \
              "$id" -1 "${texts[id % 4]}" "$((id % 3))" >>/samples/tweets.json
            sleep 1
          done
      resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts: [{ name: samples, mountPath: /samples }]

ksql:
  mode: headless
  resources: { requests: { cpu: 100m }, limits: { memory: 1Gi } }
  storage: { state: { size: 1Gi } }
  config:
    ksql.streams.auto.offset.reset: earliest # tweets that come before the query runs count too
  queries:
    inline: |
      CREATE STREAM tweets (id BIGINT, created_at VARCHAR, text VARCHAR, user STRUCT<screen_name VARCHAR>)
        WITH (KAFKA_TOPIC = 'tweets', VALUE_FORMAT = 'JSON', PARTITIONS = 1);

      CREATE STREAM tweets_about_kafka WITH (KAFKA_TOPIC = 'tweets-about-kafka') AS
        SELECT id, created_at, user->screen_name AS author, text
        FROM tweets
        WHERE LCASE(text) LIKE '%#kafka%'
        EMIT CHANGES;

schemaRegistry: { enabled: false }
restProxy: { enabled: false }
