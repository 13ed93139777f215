# Source: cpgen/ksql/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tweets-ksql
  namespace: tweets
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: tweets
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: e8a804fe
spec:
  replicas: 1
  serviceName: tweets-ksql-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 15
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: ksql
      app.kubernetes.io/component: server
      cpgen.dev/platform: tweets
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: tweets
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: ksql
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: bce2ff7e719a52b27a96d7edb9947f8b
    spec:
      serviceAccountName: tweets-ksql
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
      - name: ksql
        image: confluentinc/cp-ksqldb-server:8.3.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms512m -Xmx512m"
        - name: KSQL_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_WAIT_BROKERS
          value: "1"
        - name: CPGEN_QUERIES_PORT
          value: "9404"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/started.sh
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          exec:
            command:
            - bash
            - /etc/cpgen/live/ready.sh
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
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
        - name: state
          mountPath: /var/lib/kafka-streams
        - name: startup-agent
          mountPath: /etc/cpgen/startup-agent
          readOnly: true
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
        - name: queries
          mountPath: /etc/cpgen/queries
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: startup-agent
        configMap:
          name: tweets-ksql-startup-agent
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: tweets-ksql-config
      - name: live
        configMap:
          name: tweets-ksql-live
      - name: exporter
        configMap:
          name: tweets-ksql-exporter
      - name: queries
        configMap:
          name: tweets-ksql-queries
      - name: shared-scripts
        configMap:
          name: tweets-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: state
      labels:
        app.kubernetes.io/name: ksql
        app.kubernetes.io/component: server
        cpgen.dev/platform: tweets
        cpgen.dev/cluster: main
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "1Gi"
