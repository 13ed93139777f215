# Source: cpgen/rendered-values/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: tweets-rendered-values
  namespace: tweets
  labels:
    cpgen.dev/platform: tweets
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/managed-by: cpgen
    app.kubernetes.io/name: rendered-values
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  format: "1"
  values.yaml: |
    name: tweets
    namespace: tweets
    defaults:
      placement:
        hosts: none
        zones: none
    zookeeper:
      placement:
        hosts: none
        zones: none
    kraft:
      replicas: 1
      storage:
        metadata:
          size: 1Gi
      resources:
        requests:
          cpu: 120m
        limits:
          memory: 768Mi
      heap: 256Mi
      placement:
        hosts: none
        zones: none
    kafka:
      replicas: 1
      storage:
        disk0:
          size: 2Gi
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      placement:
        hosts: none
        zones: none
      minReadySeconds: 0
    schemaRegistry:
      enabled: false
      placement:
        hosts: none
        zones: none
    connect:
      replicas: 1
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      config:
        key.converter: org.apache.kafka.connect.storage.StringConverter
        value.converter: org.apache.kafka.connect.storage.StringConverter
        scheduled.rebalance.max.delay.ms: "0"
        config.providers: env
        config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider
        config.providers.env.param.allowlist.pattern: HOSTNAME
      placement:
        hosts: none
        zones: none
      volumes:
        samples:
          mountPath: /samples
          readOnly: true
          emptyDir: {}
      sidecars:
        samples:
          image: confluentinc/cp-kafka-connect:8.3.0
          command:
            - bash
            - "-c"
          args:
            - "trap exit TERM\ntexts=(\"Rolled all brokers, nobody noticed #kafka\" \"Lunch was good\" \"Rain again\" \"Streams are tables #Kafka\")\nfor ((id = EPOCHSECONDS; ; id++)); do\n  printf '{\"id\": %d, \"created_at\": \"%(%FT%T)T\", \"text\": \"%s\", \"user\": {\"screen_name\": \"user%d\"}}\\n' \\\n    \"$id\" -1 \"${texts[id % 4]}\" \"$((id % 3))\" >>\"/samples/$HOSTNAME.json\"\n  sleep 1\ndone\n"
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: samples
              mountPath: /samples
    restProxy:
      enabled: false
      placement:
        hosts: none
        zones: none
    ksql:
      mode: headless
      queries: "(withheld)"
      storage:
        state:
          size: 1Gi
      resources:
        requests:
          cpu: 240m
        limits:
          memory: 1536Mi
      heap: 512Mi
      config:
        ksql.streams.auto.offset.reset: earliest
      placement:
        hosts: none
        zones: none
    controlCenter:
      placement:
        hosts: none
        zones: none
    provisioning:
      placement:
        hosts: none
        zones: none
  staged-settings.v1: |
    connect.config=68bf7473
    kafka.clientListener=a1aaebe5
    kafka.config=d5a7acb1
    kafka.listeners.internal=a78b540e
    kafka.listeners.replication=3aa56d12
    kafka.storage=a28b1cad
    kraft.clusterId=12ae32cb
    kraft.config=52420676
    kraft.listener=1cae7c49
    kraft.metadataVersion=0fc9e981
    kraft.storage=9fa08d50
    ksql.config=4f975da1
    ksql.storage=26f41b21
    metadata=b3a8ee7d
    nodes=0e1a7408
    security.issuer=a6336ae0
    version=2a121b08
