# Source: cpgen/provisioning/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tweets-provisioning
  namespace: tweets
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: tweets
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
automountServiceAccountToken: false
