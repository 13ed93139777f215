# What cp-helm-charts adds to `manifest.yaml` for Connect with JSON converters.
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka-connect, labels: {app: cp-kafka-connect, release: rel}}
spec:
  ports: [{name: kafka-connect, port: 8083}]
  selector: {app: cp-kafka-connect, release: rel}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rel-cp-kafka-connect, labels: {app: cp-kafka-connect, release: rel}}
spec:
  replicas: 1
  selector: {matchLabels: {app: cp-kafka-connect, release: rel}}
  template:
    metadata: {labels: {app: cp-kafka-connect, release: rel}}
    spec:
      containers:
        - name: cp-kafka-connect-server
          image: confluentinc/cp-kafka-connect:7.9.2
          command: [/etc/confluent/docker/run]
          ports: [{name: kafka-connect, containerPort: 8083}]
          env:
            - {name: CONNECT_REST_ADVERTISED_HOST_NAME, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: CONNECT_BOOTSTRAP_SERVERS, value: "PLAINTEXT://rel-cp-kafka-headless:9092"}
            - {name: CONNECT_GROUP_ID, value: rel}
            - {name: CONNECT_CONFIG_STORAGE_TOPIC, value: rel-cp-kafka-connect-config}
            - {name: CONNECT_OFFSET_STORAGE_TOPIC, value: rel-cp-kafka-connect-offset}
            - {name: CONNECT_STATUS_STORAGE_TOPIC, value: rel-cp-kafka-connect-status}
            - {name: CONNECT_KEY_CONVERTER, value: org.apache.kafka.connect.json.JsonConverter}
            - {name: CONNECT_VALUE_CONVERTER, value: org.apache.kafka.connect.json.JsonConverter}
            - {name: KAFKA_HEAP_OPTS, value: "-Xms512M -Xmx512M"}
            - {name: KAFKA_JMX_PORT, value: "5555"}
