# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: tweets-provisioning-state-0
  namespace: tweets
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: tweets
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  state-0.json: |
    {"format":2,"state":"ef549767035a1cbd","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-tweets","leaseSeconds":30,"replicas":1}},
    "topics":{
    "tweets":{"partitions":1,"config":{}},
    "tweets-about-kafka":{"partitions":1,"config":{}},
    "tweets-by-author":{"partitions":1,"config":{"cleanup.policy":"compact"}}
    },
    "connectors":{
    "tweets":{"server":"main","config":{"connector.class":"org.apache.kafka.connect.file.FileStreamSourceConnector","file":"/samples/${env:HOSTNAME}.json","topic":"tweets"},"state":"running","autoRestart":true}
    },
    "connect":{
    "main":{"url":"http://tweets-connect.tweets.svc.cluster.local:8083"}
    }}
