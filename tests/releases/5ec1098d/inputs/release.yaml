# The release that cp-helm-charts renders from `release-values.yaml`. The commands are rewritten, but have the same effect. The
# PodDisruptionBudget is `policy/v1`, because Kubernetes no longer serves the chart's `policy/v1beta1`.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rel-cp-zookeeper-pdb, labels: {app: cp-zookeeper, release: rel}}
spec:
  selector: {matchLabels: {app: cp-zookeeper, release: rel}}
  maxUnavailable: 1
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-zookeeper-headless, labels: {app: cp-zookeeper, release: rel}}
spec:
  clusterIP: None
  ports: [{name: server, port: 2888}, {name: leader-election, port: 3888}]
  selector: {app: cp-zookeeper, release: rel}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-zookeeper, labels: {app: cp-zookeeper, release: rel}}
spec:
  ports: [{name: client, port: 2181}]
  selector: {app: cp-zookeeper, release: rel}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka-headless, labels: {app: cp-kafka, release: rel}}
spec:
  clusterIP: None
  ports: [{name: broker, port: 9092}]
  selector: {app: cp-kafka, release: rel}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka, labels: {app: cp-kafka, release: rel}}
spec:
  ports: [{name: broker, port: 9092}]
  selector: {app: cp-kafka, release: rel}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka-0-nodeport, labels: {app: cp-kafka, release: rel}}
spec:
  type: NodePort
  ports: [{name: external-broker, port: 19092, targetPort: 31090, nodePort: 31090}]
  selector: {app: cp-kafka, release: rel, statefulset.kubernetes.io/pod-name: rel-cp-kafka-0}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka-1-nodeport, labels: {app: cp-kafka, release: rel}}
spec:
  type: NodePort
  ports: [{name: external-broker, port: 19092, targetPort: 31091, nodePort: 31091}]
  selector: {app: cp-kafka, release: rel, statefulset.kubernetes.io/pod-name: rel-cp-kafka-1}
---
apiVersion: v1
kind: Service
metadata: {name: rel-cp-kafka-2-nodeport, labels: {app: cp-kafka, release: rel}}
spec:
  type: NodePort
  ports: [{name: external-broker, port: 19092, targetPort: 31092, nodePort: 31092}]
  selector: {app: cp-kafka, release: rel, statefulset.kubernetes.io/pod-name: rel-cp-kafka-2}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rel-cp-zookeeper, labels: {app: cp-zookeeper, release: rel}}
spec:
  selector: {matchLabels: {app: cp-zookeeper, release: rel}}
  serviceName: rel-cp-zookeeper-headless
  podManagementPolicy: OrderedReady
  replicas: 3
  updateStrategy: {type: RollingUpdate}
  template:
    metadata: {labels: {app: cp-zookeeper, release: rel}}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                labelSelector: {matchLabels: {app: cp-zookeeper, release: rel}}
                topologyKey: kubernetes.io/hostname
      containers:
        - name: cp-zookeeper-server
          image: confluentinc/cp-zookeeper:7.9.2
          securityContext: {runAsUser: 0}
          ports: [{name: client, containerPort: 2181}, {name: server, containerPort: 2888}, {name: leader-election, containerPort: 3888}]
          env:
            - {name: KAFKA_HEAP_OPTS, value: "-Xms512M -Xmx512M"}
            - {name: KAFKA_JMX_PORT, value: "5555"}
            - {name: ZOOKEEPER_TICK_TIME, value: "2000"}
            - {name: ZOOKEEPER_SYNC_LIMIT, value: "5"}
            - {name: ZOOKEEPER_INIT_LIMIT, value: "10"}
            - {name: ZOOKEEPER_MAX_CLIENT_CNXNS, value: "60"}
            - {name: ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT, value: "3"}
            - {name: ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL, value: "24"}
            - {name: ZOOKEEPER_CLIENT_PORT, value: "2181"}
            - {name: ZOOKEEPER_SERVERS, value: "rel-cp-zookeeper-0.rel-cp-zookeeper-headless.kafka:2888:3888;rel-cp-zookeeper-1.rel-cp-zookeeper-headless.kafka:2888:3888;rel-cp-zookeeper-2.rel-cp-zookeeper-headless.kafka:2888:3888"}
          command:
            - bash
            - -ec
            - |
              export ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1))
              export ZOOKEEPER_SERVERS=${ZOOKEEPER_SERVERS/$HOSTNAME.rel-cp-zookeeper-headless.kafka/0.0.0.0}
              exec /etc/confluent/docker/run
          volumeMounts: [{name: datadir, mountPath: /var/lib/zookeeper/data}, {name: datalogdir, mountPath: /var/lib/zookeeper/log}]
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, storageClassName: fast}
    - metadata: {name: datalogdir}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, storageClassName: fast}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rel-cp-kafka, labels: {app: cp-kafka, release: rel}}
spec:
  selector: {matchLabels: {app: cp-kafka, release: rel}}
  serviceName: rel-cp-kafka-headless
  podManagementPolicy: OrderedReady
  replicas: 3
  updateStrategy: {type: RollingUpdate}
  template:
    metadata: {labels: {app: cp-kafka, release: rel}}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                labelSelector: {matchLabels: {app: cp-kafka, release: rel}}
                topologyKey: kubernetes.io/hostname
      containers:
        - name: cp-kafka-broker
          image: confluentinc/cp-server:7.9.2
          securityContext: {runAsUser: 0}
          ports:
            - {name: kafka, containerPort: 9092}
            - {name: nodeport-0, containerPort: 31090}
            - {name: nodeport-1, containerPort: 31091}
            - {name: nodeport-2, containerPort: 31092}
          env:
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: KAFKA_HEAP_OPTS, value: "-Xms512M -Xmx512M"}
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "rel-cp-zookeeper-headless:2181"}
            - {name: KAFKA_LOG_DIRS, value: "/opt/kafka/data-0/logs"}
            - {name: KAFKA_METRIC_REPORTERS, value: "io.confluent.metrics.reporter.ConfluentMetricsReporter"}
            - {name: CONFLUENT_METRICS_REPORTER_BOOTSTRAP_SERVERS, value: "PLAINTEXT://rel-cp-kafka-headless:9092"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_JMX_PORT, value: "5555"}
          command:
            - bash
            - -ec
            - |
              export KAFKA_BROKER_ID=${HOSTNAME##*-}
              inside=PLAINTEXT://$HOSTNAME.rel-cp-kafka-headless.kafka:9092
              export KAFKA_ADVERTISED_LISTENERS=$inside,EXTERNAL://$HOST_IP:$((31090 + KAFKA_BROKER_ID))
              exec /etc/confluent/docker/run
          volumeMounts: [{name: datadir-0, mountPath: /opt/kafka/data-0}]
  volumeClaimTemplates:
    - metadata: {name: datadir-0}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: fast}
