# Source: cpgen/control-center/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-control-center
  namespace: streaming
  labels:
    app.kubernetes.io/name: control-center
    app.kubernetes.io/component: control-center
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "2.6.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/size: c0292d2d
spec:
  replicas: 1
  serviceName: orders-control-center-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 5
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: control-center
      app.kubernetes.io/component: control-center
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: control-center
        cpgen.dev/config-checksum: "23f90d0cddc48bc61011b682140d1e20"
    spec:
      serviceAccountName: orders-control-center
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: control-center
                  app.kubernetes.io/component: control-center
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: control-center
            app.kubernetes.io/component: control-center
            cpgen.dev/platform: orders
      initContainers:
      - name: share-configuration
        image: confluentinc/cp-enterprise-control-center-next-gen:2.6.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        - "cp /etc/confluent-control-center/recording_rules-generated.yml /mnt/config/ && cp -f /etc/cpgen/monitoring/*.yml /mnt/config/"
        resources:
          requests:
            cpu: "1500m"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: monitoring
          mountPath: /etc/cpgen/monitoring
          readOnly: true
        - name: shared
          mountPath: /mnt/config
      containers:
      - name: control-center
        image: confluentinc/cp-enterprise-control-center-next-gen:2.6.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms6144m -Xmx6144m"
        - name: CONTROL_CENTER_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_WAIT_BROKERS
          value: "3"
        - name: HOSTNAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CPGEN_CONFIG_CHECKSUM
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['cpgen.dev/config-checksum']"
        ports:
        - name: http
          containerPort: 9021
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 4
        livenessProbe:
          tcpSocket:
            port: http
          periodSeconds: 15
          timeoutSeconds: 5
          failureThreshold: 8
        resources:
          requests:
            cpu: "1500m"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: data
          mountPath: /var/lib/confluent-control-center
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
          readOnly: true
        - name: live
          mountPath: /etc/cpgen/live
          readOnly: true
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: monitoring
          mountPath: /etc/cpgen/monitoring
          readOnly: true
        - name: shared
          mountPath: /mnt/config
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      - name: prometheus
        image: confluentinc/cp-enterprise-prometheus:2.6.0
        imagePullPolicy: IfNotPresent
        command:
        - prometheus-start
        env:
        - name: CONFIG_PATH
          value: /mnt/config
        - name: SHOULD_LOG_TO_FILE
          value: "false"
        - name: LOG_FILE
          value: /dev/null
        - name: METRICS_RETENTION_DAYS
          value: "15d"
        ports:
        - name: prometheus
          containerPort: 9090
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /-/ready
            port: prometheus
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "500m"
            memory: "4Gi"
          limits:
            memory: "4Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: shared
          mountPath: /mnt/config
        - name: prometheus
          mountPath: /var/lib/confluent/control-center/prometheus/data
          subPath: prometheus/data
        - name: tmp-prometheus
          mountPath: /tmp
        - name: tmp-prometheus
          mountPath: /var/log/confluent/control-center
          subPath: log
      - name: alertmanager
        image: confluentinc/cp-enterprise-alertmanager:2.6.0
        imagePullPolicy: IfNotPresent
        command:
        - alertmanager-start
        env:
        - name: CONFIG_PATH
          value: /mnt/config
        - name: SHOULD_LOG_TO_FILE
          value: "false"
        - name: LOG_FILE
          value: /dev/null
        ports:
        - name: alertmanager
          containerPort: 9093
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /-/ready
            port: alertmanager
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "50m"
            memory: "256Mi"
          limits:
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: shared
          mountPath: /mnt/config
        - name: prometheus
          mountPath: /var/lib/confluent/control-center/alertmanager
          subPath: alertmanager
        - name: tmp-alertmanager
          mountPath: /tmp
        - name: tmp-alertmanager
          mountPath: /var/log/confluent/control-center
          subPath: log
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-control-center-config
      - name: live
        configMap:
          name: orders-control-center-live
      - name: secrets
        projected:
          sources:
          - secret:
              name: confluent-license
              items:
              - key: license.txt
                path: confluent-license/license.txt/confluent.license
      - name: monitoring
        configMap:
          name: orders-control-center-monitoring
      - name: shared
        emptyDir: {}
      - name: tmp-prometheus
        emptyDir: {}
      - name: tmp-alertmanager
        emptyDir: {}
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "50Gi"
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: prometheus
      labels:
        app.kubernetes.io/name: control-center
        app.kubernetes.io/component: control-center
        cpgen.dev/platform: orders
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "200Gi"
