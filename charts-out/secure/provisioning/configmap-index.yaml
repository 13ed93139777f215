# Source: cpgen/provisioning/configmap-index.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-index
  namespace: streaming
  labels:
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: provisioning
  annotations:
    cpgen.dev/reload: live
data:
  index.json: |
    {"format":1,"scopes":{
    "":{"state":"9ff3bfd946f84586","owns":[]}
    }}
