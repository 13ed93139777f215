# Source: cpgen/ksql/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-ksql-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
