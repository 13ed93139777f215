# Source: cpgen/schema-registry/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-schema-registry-live
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  brokers: |
    orders-kafka-0.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-1.orders-kafka-headless.streaming.svc.cluster.local:9092
    orders-kafka-2.orders-kafka-headless.streaming.svc.cluster.local:9092
