# Source: cpgen/zookeeper/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cp-zookeeper
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
