# A platform without mistakes. `conflicting_settings.rs` changes one thing at a time.
apiVersion: v1
kind: Service
metadata: { name: kafka-pods, namespace: shop }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: kafka }, ports: [{ port: 9092 }] }
---
apiVersion: v1
kind: Service
metadata: { name: kafka, namespace: shop }
spec: { selector: { tier: data, app: kafka }, ports: [{ port: 9092 }, { port: 9094 }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: kafka, namespace: shop }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: kafka } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kafka, namespace: shop }
spec:
  serviceName: kafka-pods
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: kafka } }
  template:
    metadata: { labels: { app: kafka, tier: data } }
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext: { fsGroup: 1000, runAsUser: 1000, runAsNonRoot: true }
      # pod of kafka
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: kafka } } }
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:7.9.2
        command: [bash, -c, "export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/confluent/docker/run"]
        env:
        - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
        - { name: CLUSTER_ID, value: MkU3OEVBNTcwNTJENDM2Qg }
        - { name: KAFKA_HEAP_OPTS, value: -Xms2g -Xmx2g }
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@kafka-0.kafka-pods:9093,1@kafka-1.kafka-pods:9093,2@kafka-2.kafka-pods:9093
        - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
        - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093,APPS://:9094" }
        - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).kafka-pods:9092,APPS://$(POD).kafka-pods:9094" }
        - { name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,APPS:SASL_PLAINTEXT" }
        - { name: KAFKA_LISTENER_NAME_APPS_SASL_ENABLED_MECHANISMS, value: PLAIN }
        - { name: KAFKA_LISTENER_NAME_APPS_PLAIN_SASL_JAAS_CONFIG, valueFrom: { secretKeyRef: { name: users, key: jaas } } }
        - { name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs }
        - { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3" }
        - { name: KAFKA_MIN_INSYNC_REPLICAS, value: "2" }
        # variables of kafka
        resources: { limits: { memory: 4Gi } }
        # container of kafka
        startupProbe: { tcpSocket: { port: 9092 }, failureThreshold: 180 }
        livenessProbe: { tcpSocket: { port: 9092 } }
        readinessProbe: { tcpSocket: { port: 9092 } }
        volumeMounts: [{ name: data, mountPath: /var/lib/kafka/data }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: registry, namespace: shop }
spec: { selector: { app: registry }, ports: [{ port: 8081, targetPort: 8081 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: registry, namespace: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: registry } }
  template:
    metadata: { labels: { app: registry, tier: data } }
    spec:
      containers:
      - name: registry
        image: confluentinc/cp-schema-registry:7.9.2
        env:
        - { name: SCHEMA_REGISTRY_HOST_NAME, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
        - { name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "kafka:9092" }
        # variables of registry
        readinessProbe: { httpGet: { path: /subjects, port: 8081 } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: connect, namespace: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: connect } }
  template:
    metadata: { labels: { app: connect } }
    spec:
      terminationGracePeriodSeconds: 60
      containers:
      - name: connect
        image: confluentinc/cp-kafka-connect:7.9.2
        env:
        - { name: CONNECT_REST_ADVERTISED_HOST_NAME, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
        - { name: CONNECT_BOOTSTRAP_SERVERS, value: "kafka.shop.svc:9092" }
        - { name: CONNECT_GROUP_ID, value: connect }
        - { name: CONNECT_CONFIG_STORAGE_TOPIC, value: configs }
        - { name: CONNECT_OFFSET_STORAGE_TOPIC, value: offsets }
        - { name: CONNECT_STATUS_STORAGE_TOPIC, value: status }
        - { name: CONNECT_KEY_CONVERTER, value: org.apache.kafka.connect.storage.StringConverter }
        - { name: CONNECT_VALUE_CONVERTER, value: io.confluent.connect.avro.AvroConverter }
        - { name: CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL, value: "http://registry:8081" }
        # variables of connect
        livenessProbe: { httpGet: { path: /health, port: 8083 }, initialDelaySeconds: 120 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ksql, namespace: shop }
spec:
  selector: { matchLabels: { app: ksql } }
  template:
    metadata: { labels: { app: ksql } }
    spec:
      containers:
      - name: ksql
        image: confluentinc/cp-ksqldb-server:7.9.2
        env:
        - { name: KSQL_BOOTSTRAP_SERVERS, value: "kafka:9094" }
        - { name: KSQL_SECURITY_PROTOCOL, value: SASL_PLAINTEXT }
        - { name: KSQL_SASL_MECHANISM, value: PLAIN }
        - { name: KSQL_SASL_JAAS_CONFIG, valueFrom: { secretKeyRef: { name: users, key: ksql } } }
        - { name: KSQL_KSQL_INTERNAL_TOPIC_REPLICAS, value: "3" }
        - { name: KSQL_KSQL_STREAMS_STATE_DIR, value: /state }
        # variables of ksql
        livenessProbe: { httpGet: { path: /info, port: 8088 }, initialDelaySeconds: 90 }
        volumeMounts: [{ name: state, mountPath: /state }]
  volumeClaimTemplates:
  - metadata: { name: state }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
