# Source: cpgen/provisioning/configmap-state-0.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-provisioning-state-0
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
data:
  state-0.json: |
    {"format":2,"state":"9ff3bfd946f84586","parts":1,"part":0,"settings":{"moveThrottle":52428800,"maxDeletions":5,"waitSeconds":600,"headStartSeconds":20,"repair":false,"record":{"topic":"__cpgen-provisioning-orders","leaseSeconds":30,"replicas":3},"logins":{"SCRAM-SHA-512":"/tmp/login-SCRAM-SHA-512.properties"}},
    "users":{
    "User:orders-schema-registry":{"scram":{"mechanism":"SCRAM-SHA-512","name":"orders-schema-registry","passwordFile":"/etc/cpgen/logins/orders-logins/schema-registry","isJaas":true}},
    "User:orders-connect":{"scram":{"mechanism":"SCRAM-SHA-512","name":"orders-connect","passwordFile":"/etc/cpgen/logins/orders-logins/connect","isJaas":true}},
    "in Secret orders-logins, key schema-registry":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/orders-logins/schema-registry"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]},
    "in Secret orders-logins, key connect":{"principalFrom":{"jaasFile":"/etc/cpgen/logins/orders-logins/connect"},"acls":[{"resource":"topic","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"group","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"transactionalId","name":"*","pattern":"literal","operations":["All"],"host":"*","permission":"allow"},{"resource":"cluster","name":"kafka-cluster","pattern":"literal","operations":["Create","Describe","DescribeConfigs","IdempotentWrite"],"host":"*","permission":"allow"}]}
    }}
