# Source: cpgen/connect/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tweets-connect
  namespace: tweets
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: tweets
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  minReadySeconds: 30
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: tweets
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: tweets
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "8f86e302f1a1345619f1bc4bda36199c"
    spec:
      serviceAccountName: tweets-connect
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: connect
        image: confluentinc/cp-kafka-connect:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms512m -Xmx512m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CPGEN_WAIT_BROKERS
          value: "1"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
        - name: rest
          containerPort: 8083
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          httpGet:
            path: /health
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          httpGet:
            path: /health
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket:
            port: rest
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests:
            cpu: "240m"
            memory: "1536Mi"
          limits:
            memory: "1536Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: exporter
          mountPath: /etc/cpgen/exporter
          readOnly: true
        - name: samples
          mountPath: /samples
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      - name: samples
        image: confluentinc/cp-kafka-connect:8.3.0
        command:
        - bash
        - "-c"
        args:
        - |
          trap exit TERM
          texts=("Rolled all brokers, nobody noticed #kafka" "Lunch was good" "Rain again" "Streams are tables #Kafka")
          for ((id = EPOCHSECONDS; ; id++)); do
            printf '{"id": %d, "created_at": "%(%FT%T)T", "text": "%s", "user": {"screen_name": "user%d"}}\n' \
              "$id" -1 "${texts[id % 4]}" "$((id % 3))" >>"/samples/$HOSTNAME.json"
            sleep 1
          done
        resources:
          requests:
            cpu: "10m"
            memory: "16Mi"
          limits:
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: samples
          mountPath: /samples
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: tweets-connect-config
      - name: live
        configMap:
          name: tweets-connect-live
      - name: exporter
        configMap:
          name: tweets-connect-exporter
      - name: samples
        emptyDir: {}
      - name: shared-scripts
        configMap:
          name: tweets-shared-scripts
          optional: true
