# Source: cpgen/connect/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-connect
  namespace: streaming
  labels:
    app.kubernetes.io/name: connect
    app.kubernetes.io/component: worker
    cpgen.dev/platform: orders
    cpgen.dev/cluster: main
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
  minReadySeconds: 30
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: connect
      app.kubernetes.io/component: worker
      cpgen.dev/platform: orders
      cpgen.dev/cluster: main
  template:
    metadata:
      labels:
        app.kubernetes.io/name: connect
        app.kubernetes.io/component: worker
        cpgen.dev/platform: orders
        cpgen.dev/cluster: main
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: connect
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
        cpgen.dev/config-checksum: "930f87a0a0583b161d87c06a6066b200"
    spec:
      serviceAccountName: orders-connect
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
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: connect
                  app.kubernetes.io/component: worker
                  cpgen.dev/platform: orders
                  cpgen.dev/cluster: main
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: connect
            app.kubernetes.io/component: worker
            cpgen.dev/platform: orders
            cpgen.dev/cluster: main
      containers:
      - name: connect
        image: confluentinc/cp-kafka-connect:8.3.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms1536m -Xmx1536m"
        - name: KAFKA_OPTS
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
          containerPort: 8083
          protocol: TCP
        - name: metrics
          containerPort: 9404
          protocol: TCP
        - name: workers
          containerPort: 8084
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
            cpu: "500m"
            memory: "2Gi"
          limits:
            memory: "2Gi"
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
          secretName: orders-connect-users
          items:
          - key: users
            path: orders-connect-users/users/users
      - name: startup-agent
        configMap:
          name: orders-connect-startup-agent
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-connect-config
      - name: live
        configMap:
          name: orders-connect-live
      - name: exporter
        configMap:
          name: orders-connect-exporter
      - name: secrets
        projected:
          sources:
          - secret:
              name: orders-connect-tls
              items:
              - key: tls.crt
                path: orders-connect-tls/tls.crt/listeners.https.ssl.keystore.certificate.chain
          - secret:
              name: orders-connect-tls
              items:
              - key: tls.key
                path: orders-connect-tls/tls.key/listeners.https.ssl.keystore.key
          - secret:
              name: orders-connect-tls
              items:
              - key: ca.crt
                path: orders-connect-tls/ca.crt/listeners.https.ssl.truststore.location
          - secret:
              name: orders-schema-registry-tls
              items:
              - key: ca.crt
                path: orders-schema-registry-tls/ca.crt/key.converter.schema.registry.ssl.truststore.location
          - secret:
              name: orders-schema-registry-users
              items:
              - key: clients
                path: orders-schema-registry-users/clients/key.converter.basic.auth.user.info
          - secret:
              name: orders-schema-registry-tls
              items:
              - key: ca.crt
                path: orders-schema-registry-tls/ca.crt/value.converter.schema.registry.ssl.truststore.location
          - secret:
              name: orders-schema-registry-users
              items:
              - key: clients
                path: orders-schema-registry-users/clients/value.converter.basic.auth.user.info
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt/ssl.truststore.location
          - secret:
              name: orders-logins
              items:
              - key: connect
                path: orders-logins/connect/sasl.jaas.config
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt/producer.ssl.truststore.location
          - secret:
              name: orders-logins
              items:
              - key: connect
                path: orders-logins/connect/producer.sasl.jaas.config
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt/consumer.ssl.truststore.location
          - secret:
              name: orders-logins
              items:
              - key: connect
                path: orders-logins/connect/consumer.sasl.jaas.config
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt/admin.ssl.truststore.location
          - secret:
              name: orders-logins
              items:
              - key: connect
                path: orders-logins/connect/admin.sasl.jaas.config
      - name: tls-agent
        configMap:
          name: orders-connect-tls-agent
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
