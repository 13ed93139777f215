# Source: cpgen/ksql/configmap-queries.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: tweets-ksql-queries
  namespace: tweets
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: tweets
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
data:
  queries.sql: |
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
