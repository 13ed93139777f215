# Source: cpgen/schema-registry/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-schema-registry
  namespace: streaming
  labels:
    app.kubernetes.io/name: schema-registry
    app.kubernetes.io/component: registry
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  minReadySeconds: 5
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: schema-registry
      app.kubernetes.io/component: registry
      cpgen.dev/platform: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/name: schema-registry
        app.kubernetes.io/component: registry
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: schema-registry
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: cc4f6a5770c34a0bf6ef00ca31005228
    spec:
      serviceAccountName: orders-schema-registry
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
                  app.kubernetes.io/name: schema-registry
                  app.kubernetes.io/component: registry
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: schema-registry
            app.kubernetes.io/component: registry
            cpgen.dev/platform: orders
      containers:
      - name: schema-registry
        image: confluentinc/cp-schema-registry:8.3.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms716m -Xmx716m"
        - name: SCHEMA_REGISTRY_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_EXPORTER_PORT
          value: "9404"
        - name: CPGEN_POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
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
        - name: CPGEN_KEY_STORES
          value: "1"
        ports:
        - name: rest
          containerPort: 8081
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 60
        readinessProbe:
          tcpSocket:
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
            cpu: "250m"
            memory: "1Gi"
          limits:
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: users
          mountPath: /etc/cpgen/users
          readOnly: true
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
        - name: secrets
          mountPath: /etc/cpgen/secrets
          readOnly: true
        - name: tls-agent
          mountPath: /etc/cpgen/tls-agent
          readOnly: true
        - name: shared-scripts
          mountPath: /etc/cpgen/shared-scripts
          readOnly: true
      volumes:
      - name: users
        secret:
          secretName: orders-schema-registry-users
          items:
          - key: users
            path: orders-schema-registry-users/users/users
      - name: startup-agent
        configMap:
          name: orders-schema-registry-startup-agent
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-schema-registry-config
      - name: live
        configMap:
          name: orders-schema-registry-live
      - name: exporter
        configMap:
          name: orders-schema-registry-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: orders-schema-registry-tls
              items:
              - key: tls.crt
                path: orders-schema-registry-tls/tls.crt/ssl.keystore.certificate.chain
          - secret:
              name: orders-schema-registry-tls
              items:
              - key: tls.key
                path: orders-schema-registry-tls/tls.key/ssl.keystore.key
          - secret:
              name: orders-schema-registry-tls
              items:
              - key: ca.crt
                path: orders-schema-registry-tls/ca.crt/ssl.truststore.location
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt/kafkastore.ssl.truststore.location
          - secret:
              name: orders-logins
              items:
              - key: schema-registry
                path: orders-logins/schema-registry/kafkastore.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: orders-schema-registry-tls-agent
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
