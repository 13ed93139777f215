# yaml-language-server: $schema=values.schema.json
# A streaming demo for one small node, without TLS. A sidecar of Connect writes sample tweets to a file, and a connector
# sends them to the topic `tweets`. KSQL copies those with #kafka to `tweets-about-kafka`, and counts them in `tweets-by-author`.
name: tweets
namespace: tweets

platform:
  version: 8.3.0

defaults:
  placement: { hosts: none, zones: none }

kraft:
  replicas: 1
  resources: { requests: { cpu: 120m }, limits: { memory: 768Mi } }
  heap: 256Mi
  storage: { metadata: { size: 1Gi } }

kafka:
  replicas: 1
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi
  storage: { disk0: { size: 2Gi } }
  minReadySeconds: 0

connect:
  replicas: 1
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi
  config:
    key.converter: org.apache.kafka.connect.storage.StringConverter
    value.converter: org.apache.kafka.connect.storage.StringConverter
    scheduled.rebalance.max.delay.ms: 0 # a new pod takes the connector over at once
    config.providers: env
    config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.env.param.allowlist.pattern: HOSTNAME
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
          for ((id = EPOCHSECONDS; ; id++)); do
            printf '{"id": %d, "created_at": "%(%FT%T)T", "text": "%s", "user": {"screen_name": "user%d"}}\n' \
              "$id" -1 "${texts[id % 4]}" "$((id % 3))" >>"/samples/$HOSTNAME.json"
            sleep 1
          done
      resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts: [{ name: samples, mountPath: /samples }]

topics:
  tweets: { partitions: 1 }
  tweets-about-kafka: { partitions: 1 }
  tweets-by-author: { partitions: 1, config: { cleanup.policy: compact } }

connectors:
  tweets:
    config:
      connector.class: org.apache.kafka.connect.file.FileStreamSourceConnector
      # Connect remembers its position in each file. A new pod starts with an empty file, so that needs a new name.
      file: /samples/${env:HOSTNAME}.json
      topic: tweets

ksql:
  mode: headless
  resources: { requests: { cpu: 240m }, limits: { memory: 1536Mi } }
  heap: 512Mi
  storage: { state: { size: 1Gi } }
  config:
    ksql.streams.auto.offset.reset: earliest # tweets that come before the query runs count too
  queries:
    inline: |
      CREATE STREAM tweets (id BIGINT, created_at VARCHAR, text VARCHAR, user STRUCT<screen_name VARCHAR>)
        WITH (KAFKA_TOPIC = 'tweets', VALUE_FORMAT = 'JSON');

      CREATE STREAM tweets_about_kafka WITH (KAFKA_TOPIC = 'tweets-about-kafka') AS
        SELECT id, created_at, user->screen_name AS author, text
        FROM tweets
        WHERE LCASE(text) LIKE '%#kafka%'
        EMIT CHANGES;

      CREATE TABLE tweets_by_author WITH (KAFKA_TOPIC = 'tweets-by-author') AS
        SELECT author, AS_VALUE(author) AS screen_name, COUNT(*) AS tweet_count
        FROM tweets_about_kafka
        GROUP BY author
        EMIT CHANGES;

schemaRegistry: { enabled: false }
restProxy: { enabled: false }
