# Source: cpgen/provisioning/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: orders-provisioning-19c64e0a1d
  namespace: streaming
  labels:
    app.kubernetes.io/name: provisioning
    app.kubernetes.io/component: job
    cpgen.dev/platform: orders
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/run: on-change
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  backoffLimit: 6
  ttlSecondsAfterFinished: 86400
  activeDeadlineSeconds: 7200
  template:
    metadata:
      labels:
        app.kubernetes.io/name: provisioning
        app.kubernetes.io/component: job
        cpgen.dev/platform: orders
        app.kubernetes.io/part-of: confluent-platform
      annotations:
        kubectl.kubernetes.io/default-container: provisioning
        cpgen.dev/config-checksum: "3b5e8bf1239dd6e827cb6ea134bab9bc"
    spec:
      serviceAccountName: orders-provisioning
      automountServiceAccountToken: false
      enableServiceLinks: false
      restartPolicy: Never
      terminationGracePeriodSeconds: 30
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
                  app.kubernetes.io/name: provisioning
                  app.kubernetes.io/component: job
                  cpgen.dev/platform: orders
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: provisioning
            app.kubernetes.io/component: job
            cpgen.dev/platform: orders
      containers:
      - name: provisioning
        image: confluentinc/cp-kafka:8.3.2
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /etc/cpgen/config/start.sh
        env:
        - name: LOG_DIR
          value: /tmp
        - name: CPGEN_HEAP_OPTS
          value: "-Xms358m -Xmx358m"
        - name: KAFKA_OPTS
          value: "-XX:+ExitOnOutOfMemoryError"
        - name: CPGEN_REVISION
          value: "9ff3bfd946f84586"
        - name: CPGEN_SECRET_KEYS
          value: orders-node-tls/ca.crt orders-node-tls/tls.crt orders-node-tls/tls.key
        resources:
          requests:
            cpu: "100m"
            memory: "512Mi"
          limits:
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: program
          mountPath: /etc/cpgen/program
          readOnly: true
        - name: logins
          mountPath: /etc/cpgen/logins
          readOnly: true
        - name: state
          mountPath: /etc/cpgen/state
          readOnly: true
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /etc/cpgen/config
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
      - name: program
        projected:
          sources:
          - configMap:
              name: orders-provisioning-program
          - configMap:
              name: orders-provisioning-kinds
          - configMap:
              name: orders-provisioning-shared
      - name: logins
        projected:
          sources:
          - secret:
              name: orders-kafka-tls
              items:
              - key: ca.crt
                path: orders-kafka-tls/ca.crt
              optional: true
          - secret:
              name: orders-logins
              items:
              - key: connect
                path: orders-logins/connect
              optional: true
          - secret:
              name: orders-logins
              items:
              - key: schema-registry
                path: orders-logins/schema-registry
              optional: true
      - name: state
        projected:
          sources:
          - configMap:
              name: orders-provisioning-state-0
              optional: false
          - configMap:
              name: orders-provisioning-index
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: orders-provisioning-config
      - name: secrets
        projected:
          sources:
          - secret:
              name: orders-node-tls
              items:
              - key: tls.crt
                path: orders-node-tls/tls.crt/ssl.keystore.certificate.chain
              optional: true
          - secret:
              name: orders-node-tls
              items:
              - key: tls.key
                path: orders-node-tls/tls.key/ssl.keystore.key
              optional: true
          - secret:
              name: orders-node-tls
              items:
              - key: ca.crt
                path: orders-node-tls/ca.crt/ssl.truststore.location
              optional: true
      - name: tls-agent
        configMap:
          name: orders-provisioning-tls-agent
      - name: shared-scripts
        configMap:
          name: orders-shared-scripts
          optional: true
