//! Servers against their Java, their image, the objects beside them and their operator. Each case is one change.

use crate::changes::{COMPOSE, Change, OPERATORS, PLATFORM, check, check_in, findings, options, pod, replace, set};

/// Adds an object to `platform.yaml`.
fn object(version: &str, kind: &str, rest: &str) -> Change {
    let head = format!("apiVersion: {version}\nkind: {kind}\nmetadata: {{ name: more, namespace: shop }}");
    replace("# A platform", &format!("{head}\n{rest}\n---\n# A platform"))
}

fn probe(handler: &str) -> Change {
    replace("readinessProbe: { tcpSocket: { port: 9092 } }", &format!("readinessProbe: {{ {handler} }}"))
}

#[test]
fn options_by_version_of_java() {
    let image = |tag: &str| replace("cp-kafka:7.9.2", &format!("cp-kafka:{tag}"));
    check([
        ("java-flag", &[image("7.5.0"), options("-XX:+PrintGCDateStamps")]),
        ("java-flag", &[image("7.5.0"), set("kafka", "KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseZGC")]),
        ("java-flag", &[options("-XX:+ZGenerational")]),
        ("", &[image("8.0.0"), options("-XX:+ZGenerational")]),
        ("java-flag", &[options("-XX:+UseCompactObjectHeaders")]),
        ("java-flag", &[image("8.3.0"), options("-XX:OldSize=1g")]),
        ("", &[options("-XX:OldSize=1g -XX:MaxInlineLevel=15 -XX:+TieredCompilation")]),
        ("java-flag", &[options("-XX:+UseNothingLikeThis")]),
        ("java-flag", &[options("-XX:G1HeapRegionSize=64m")]),
        ("java-flag", &[options("-XX:InitiatingHeapOccupancyPercent=135")]),
        ("java-flag", &[options("-XX:ConcGCThreads=8 -XX:ParallelGCThreads=2")]),
        ("java-flag", &[options("-Xgc")]),
        ("java-flag", &[options("-Xlog:gc:file=/tmp/gc.log:filecount=5")]),
        ("java-flag", &[options("-Xlog:gc:file=/logs/gc.log")]),
        ("", &[options("-Xlog:gc:file=/var/log/kafka/gc.log:time:filecount=5")]),
        ("java-flag", &[options("-XX:HeapDumpPath=/var/lib/kafka/data/logs/dumps")]),
        ("java-flag", &[set("kafka", "KAFKA_JMX_OPTS", "-Dcom.sun.management.jmxremote.port=9999")]),
        ("ignored-option", &[options("-Dnetworkaddress.cache.ttl=5")]),
        ("ignored-option", &[options("-Dnum.partitions=5")]),
        ("ignored-option", &[options("-Dlog4j.configuration=/usr/log4j.properties")]),
    ]);
}

#[test]
fn too_little_memory() {
    let heap = |value: &str| replace("-Xms2g -Xmx2g", value);
    let in_memory = "volumes: [{ name: a, emptyDir: { medium: Memory, sizeLimit: 3Gi } }]";
    check([
        ("heap-size", &[heap("-XX:MaxRAMPercentage=0.5")]),
        ("heap-size", &[heap("-XX:MaxRAMPercentage=50 -XX:-UseContainerSupport")]),
        ("heap-size", &[options("-XX:MaxDirectMemorySize=4m")]),
        ("heap-size", &[options("-Xmn2g")]),
        ("heap-size", &[heap("-Xmx32g"), replace("4Gi", "96Gi")]),
        ("heap-size", &[set("connect", "KAFKA_HEAP_OPTS", "-Xmx128m")]),
        ("heap-size", &[pod(in_memory)]),
    ]);
}

#[test]
fn too_little_of_a_processor() {
    let broker = |cpu: &str| replace("memory: 4Gi", &format!("memory: 4Gi, cpu: {cpu}"));
    let worker = |cpu: &str| replace("# variables of connect", &format!("resources: {{ limits: {{ cpu: {cpu} }} }}"));
    let patient = replace("initialDelaySeconds: 120", "initialDelaySeconds: 300");
    check([
        ("impatient-probe", &[broker("20m")]),
        ("", &[broker("200m")]),
        ("impatient-probe", &[worker("150m")]),
        ("", &[worker("150m"), patient]),
        ("", &[worker("500m")]),
        (
            "",
            &[
                worker("150m"),
                replace("livenessProbe: { httpGet: { path: /health", "readinessProbe: { httpGet: { path: /health"),
            ],
        ),
    ]);
}

#[test]
fn probes_that_always_fail() {
    let run = |words: &str| probe(&format!("exec: {{ command: [{words}] }}, timeoutSeconds: 15"));
    check([
        ("", &[run("kafka-topics, --bootstrap-server, 'localhost:9092'")]),
        ("failing-probe", &[run("kafka-topics, --bootstrap-server, 'localhost:9094'")]),
        ("failing-probe", &[run("kafka-topics, --bootstrap-server, 'localhost:9093'")]),
        ("failing-probe", &[run("kafka-topics, --bootstrap-server, 'kafka:9092'")]),
        ("failing-probe", &[run("kafka-topics, --zookeeper, a")]),
        ("failing-probe", &[run("nc -z localhost 9092")]),
        ("failing-probe", &[run("curl, 'http://localhost:9092'")]),
        ("failing-probe", &[probe("tcpSocket: { port: clients }")]),
        ("failing-probe", &[probe("tcpSocket: { port: 9092, host: 127.0.0.1 }")]),
        (
            "short-grace",
            &[replace("# container of kafka", "lifecycle: { preStop: { exec: { command: [sh, -c, kill -9 1] } } }")],
        ),
    ]);
}

#[test]
fn demands_on_nodes() {
    let nodes = |expressions: &str| {
        let terms = format!("{{ nodeSelectorTerms: [{{ matchExpressions: [{expressions}] }}] }}");
        let affinity = format!("nodeAffinity: {{ requiredDuringSchedulingIgnoredDuringExecution: {terms} }}");
        replace("        podAntiAffinity:", &format!("        {affinity}\n        podAntiAffinity:"))
    };
    let beside = |labels: &str| {
        let term = format!("{{ topologyKey: kubernetes.io/hostname, labelSelector: {{ matchLabels: {labels} }} }}");
        let affinity =
            format!("affinity: {{ podAffinity: {{ requiredDuringSchedulingIgnoredDuringExecution: [{term}] }} }}");
        replace("terminationGracePeriodSeconds: 60", &affinity)
    };
    let spread = |more: &str| {
        let zones = "topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: kafka } }";
        let spread =
            format!("topologySpreadConstraints: [{{ {zones}, maxSkew: 1, whenUnsatisfiable: DoNotSchedule{more} }}]");
        pod(&format!("nodeSelector: {{ topology.kubernetes.io/zone: a }}\n      {spread}"))
    };
    let claim = [
        object("v1", "PersistentVolumeClaim", "spec: { accessModes: [ReadWriteOnce] }"),
        replace(
            "terminationGracePeriodSeconds: 60",
            "volumes: [{ name: a, persistentVolumeClaim: { claimName: more } }]",
        ),
    ];
    check([
        ("unschedulable", &[nodes("{ key: a, operator: In, values: [x] }, { key: a, operator: In, values: [z] }")]),
        ("", &[nodes("{ key: a, operator: In, values: [x, z] }, { key: a, operator: NotIn, values: [z] }")]),
        ("unschedulable", &[nodes("{ key: a, operator: DoesNotExist }"), pod("nodeSelector: { a: b }")]),
        ("anti-affinity", &[nodes("{ key: topology.kubernetes.io/zone, operator: In, values: [a, b] }")]),
        ("unschedulable", &[pod("nodeSelector: { kubernetes.io/arch: x86_64 }")]),
        ("unschedulable", &[pod("nodeSelector: { pool: a }\n      tolerations: [{ key: pool, value: b }]")]),
        ("", &[pod("nodeSelector: { pool: a }\n      tolerations: [{ key: pool, operator: Exists }]")]),
        ("anti-affinity", &[spread("")]),
        ("anti-affinity unschedulable", &[spread(", minDomains: 3")]),
        ("", &[beside("{ app: kafka }")]),
        ("unschedulable", &[beside("{ name: kafka }")]),
        ("unschedulable", &claim),
        ("unschedulable", &[object("v1", "ResourceQuota", "spec: { hard: { limits.memory: 8Gi } }")]),
        ("", &[object("v1", "ResourceQuota", "spec: { hard: { limits.memory: 80Gi } }")]),
        (
            "unschedulable",
            &[object("v1", "LimitRange", "spec: { limits: [{ type: Container, max: { memory: 2Gi } }] }")],
        ),
        ("pod-address", &[pod("hostNetwork: true")]),
    ]);
}

#[test]
fn objects_beside_the_servers() {
    let policy = |spec: &str| object("networking.k8s.io/v1", "NetworkPolicy", &format!("spec: {{ {spec} }}"));
    let from = |labels: &str| {
        policy(&format!(
            "podSelector: {{ matchLabels: {{ app: kafka }} }}, ingress: [{{ from: [{{ podSelector: {labels} }}] }}]"
        ))
    };
    let scaler = |target: &str| {
        let spec = format!("spec: {{ scaleTargetRef: {target}, targetCPUUtilizationPercentage: 50 }}");
        object("autoscaling/v1", "HorizontalPodAutoscaler", &spec)
    };
    let job = |line: &str| {
        let spec =
            format!("spec: {{ template: {{ spec: {{ containers: [{{ name: a, command: [sh, -c, '{line}'] }}] }} }} }}");
        object("batch/v1", "Job", &spec)
    };
    let monitor = "spec: { selector: { matchLabels: {} }, endpoints: [{ port: metrics }] }";
    check([
        ("", &[from("{}")]),
        ("blocked-port", &[from("{ matchLabels: { app: kafka } }")]),
        ("blocked-port", &[policy("podSelector: {}, policyTypes: [Egress], egress: [{ to: [{ podSelector: {} }] }]")]),
        ("", &[policy("podSelector: {}, policyTypes: [Egress], egress: [{ to: [{ namespaceSelector: {} }] }]")]),
        ("unmet-reference", &[scaler("{ kind: Deployment, name: connect }")]),
        ("unmet-reference", &[scaler("{ kind: Deployment, name: conect }")]),
        ("unmet-reference", &[object("monitoring.coreos.com/v1", "ServiceMonitor", monitor)]),
        ("unmet-reference", &[replace("selector: { matchLabels: { app: ksql", "selector: { matchLabels: { app: sql")]),
        ("unmet-reference", &[replace("[{ name: state, mountPath", "[{ name: states, mountPath")]),
        (
            "service-selector",
            &[object("v1", "Service", "spec: { selector: { app: kafka, a: b }, ports: [{ port: 9092 }] }")],
        ),
        ("", &[job("kafka-topics --bootstrap-server kafka:9092 --create --replication-factor 3")]),
        ("too-few-brokers", &[job("kafka-topics --bootstrap-server kafka:9092 --create --replication-factor 5")]),
        ("bootstrap-address", &[job("kafka-topics --bootstrap-server kafka:9095 --list")]),
        (
            "start-order",
            &[replace(
                "terminationGracePeriodSeconds: 60",
                "initContainers: [{ name: a, command: [sh, -c, 'until nc -z kafka 9095; do :; done'] }]",
            )],
        ),
        (
            "ephemeral-data",
            &[replace(
                "  replicas: 3\n",
                "  replicas: 3\n  persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }\n",
            )],
        ),
        ("disk-owner", &[replace("fsGroup: 1000, ", "")]),
        ("disk-space", &[replace("storage: 100Gi", "storage: 100")]),
        ("disk-space", &[set("kafka", "KAFKA_METADATA_MAX_RETENTION_BYTES", "200000000000")]),
        (
            "no-cleanup",
            &[set("kafka", "KAFKA_LOG_RETENTION_MS", "-1"), set("kafka", "KAFKA_LOG_RETENTION_BYTES", "-1")],
        ),
        ("advertised-elsewhere", &[replace("kafka-pods:9094", "kafka-pods:9095")]),
        ("single-replica", &[set("connect", "CONNECT_PRODUCER_ACKS", "1")]),
        ("connect-group", &[replace("GROUP_ID, value: connect", "GROUP_ID, value: schema-registry")]),
        ("missing-class", &[set("connect", "CONNECT_REST_EXTENSION_CLASSES", "com.example.Audit")]),
        ("missing-file", &[set("ksql", "KSQL_KSQL_EXTENSION_DIR", "/functions")]),
    ]);
}

#[test]
fn fields_of_compose() {
    let east = |field: &str| replace("    ports: [\"9094:9094\"]", &format!("    ports: [\"9094:9094\"]\n    {field}"));
    let registry = |field: &str| replace("    depends_on:", &format!("    {field}\n    depends_on:"));
    let variable = |line: &str| replace("      KAFKA_BROKER_ID: 2", &format!("      KAFKA_BROKER_ID: 2\n      {line}"));
    let health = |fields: &str| replace("test: \"nc -z localhost 9092 2>&1\"", fields);
    let application = |address: &str| {
        replace(
            "  registry:\n",
            &format!("  shop: {{ environment: {{ SPRING_KAFKA_BOOTSTRAP_SERVERS: '{address}' }} }}\n  registry:\n"),
        )
    };
    let ensemble = |list: &str| {
        replace(
            "      ZOOKEEPER_CLIENT",
            &format!("      ZOOKEEPER_SERVER_ID: 1\n      ZOOKEEPER_SERVERS: {list}\n      ZOOKEEPER_CLIENT"),
        )
    };
    check_in(
        COMPOSE,
        [
            ("busy-port", &[registry("ports: ['9094:8081']")]),
            ("closed-port", &[registry("ports: ['8081:8085']")]),
            ("blocked-port", &[registry("networks: [front]")]),
            ("", &[registry("networks: [front, default]")]),
            ("start-order", &[east("depends_on: [registry]")]),
            ("start-order", &[east("depends_on: [zookeper]")]),
            ("start-order", &[replace("service_started", "service_completed_successfully")]),
            ("impatient-probe", &[health("test: 'true', interval: 1s, retries: 2")]),
            ("", &[health("test: 'true', interval: 1s, retries: 2, start_period: 1m")]),
            ("short-grace", &[east("stop_grace_period: 1s")]),
            ("too-many-files", &[east("ulimits: { nofile: 1024 }")]),
            ("read-only-root", &[east("read_only: true")]),
            ("read-only-root", &[replace("west:/var/lib/kafka/data", "west:/var/lib/kafka/data:ro")]),
            ("disk-owner", &[variable("KAFKA_LOG_DIRS: /data"), replace("west:/var/lib/kafka/data", "west:/data")]),
            ("hidden-volume", &[registry("volumes: ['./jars:/usr/share/java']")]),
            ("advertised-elsewhere", &[replace("INSIDE://west:9092", "INSIDE://east:9092")]),
            ("advertised-elsewhere", &[replace("INSIDE://west:9092", "INSIDE://localhost:9092")]),
            ("ignored-variable", &[variable("KAFKA_CREATE_TOPICS: orders:1:1")]),
            ("image-variable", &[variable("KAFKA_LOG4J_ROOT_LOGLEVEL: WARNING")]),
            ("missing-image", &[replace("cp-zookeeper:7.9.2", "cp-zookeeper:3.8.0")]),
            ("", &[application("east:9092")]),
            ("bootstrap-address", &[application("localhost:9094")]),
            ("", &[ensemble("zookeeper:2888:3888")]),
            ("zookeeper-servers", &[ensemble("zookeeper:2181:3888")]),
            ("zookeeper-servers", &[ensemble("zookeeper:2888:3888,other:2888:3888")]),
            ("session-limit", &[replace("MAX_SESSION_TIMEOUT: 60000", "TICK_TIME: 1000")]),
        ],
    );
}

#[test]
fn resources_of_operators() {
    const RULE: &str = "operator-resource";
    let at = |mark: &str, field: &str| replace(&format!("# {mark}\n"), &format!("{field}\n"));
    let topic = |config: &str| replace("config: {} }", &format!("config: {{ {config} }} }}"));
    let without_creation = replace("config: { default.", "config: { auto.create.topics.enable: false, default.");
    check_in(
        OPERATORS,
        [
            ("", &[]),
            ("short-grace", &[at("pool", "template: { pod: { terminationGracePeriodSeconds: 0 } }")]),
            ("short-grace", &[at("brokers", "podTemplate: { terminationGracePeriodSeconds: 5 }")]),
            (
                "unschedulable",
                &[at(
                    "brokers",
                    "oneReplicaPerNode: true\n  podTemplate: { nodeSelector: { kubernetes.io/hostname: a } }",
                )],
            ),
            ("heap-size", &[replace("-Xmx: 2g", "-Xmx: 6g")]),
            ("java-flag", &[replace("-Xmx: 2g", "-XX: { PrintGCDateStamps: true }")]),
            ("java-flag", &[at("brokers", "configOverrides: { jvm: [-XX:+UseConcMarkSweepGC] }")]),
            ("impatient-probe", &[at("workers", "livenessProbe: { initialDelaySeconds: 0, periodSeconds: 2 }")]),
            (RULE, &[replace("[broker, controller]", "[broker]")]),
            (RULE, &[replace("version: 4.0.0", "version: 3.9.0")]),
            (RULE, &[replace("name: apps", "name: my-apps")]),
            (RULE, &[replace("100Gi }", "100Gi }, { id: 0, size: 100Gi }")]),
            (RULE, &[replace("persistent-claim, size: 100Gi", "ephemeral")]),
            (RULE, &[replace("topicOperator: {}, ", "")]),
            (RULE, &[replace("name: app, namespace: shop", "name: app, namespace: apps")]),
            (RULE, &[at("cluster", "logging: { loggers: { kafka.root.logger.level: WARN } }")]),
            (RULE, &[at("cluster", "template: { podDisruptionBudget: { maxUnavailable: 2 } }")]),
            (RULE, &[replace("shop-kafka-bootstrap", "shop-kafka")]),
            (RULE, &[replace("type: tls, certificateAndKey: {}", "type: scram-sha-512")]),
            (RULE, &[replace("shop-cluster-ca", "shop-clients-ca")]),
            (RULE, &[replace("config: { value.", "config: { plugin.path: /a, value.")]),
            (RULE, &[replace("image: registry.example.com/connect:1.0", "")]),
            (RULE, &[replace("cluster: workers", "cluster: shop")]),
            (RULE, &[replace("{ name: quorum } }", "{ name: kraft } }")]),
            (RULE, &[replace("controller: {}", "controller: { tls: { enabled: true, secretRef: a } }")]),
            (RULE, &[replace("9071\", tls: { enabled: true }", "9071\"")]),
            (RULE, &[replace("tls: { secretRef: certificates }", "")]),
            (RULE, &[replace("http://registry", "https://registry")]),
            ("user-rights", &[replace("name: app }, operations: [Read]", "name: app }, operations: [Describe]")]),
            ("user-rights", &[replace("topic, name: cdc.public.orders", "topic, name: cdc.*")]),
            ("user-rights", &[replace("topic, name: cdc.public.orders", "topic, name: cdc.public.order")]),
            (
                "user-rights",
                &[replace(
                    "    acls:",
                    "    acls:\n    - { resource: { type: topic, name: '*' }, operations: [All], type: deny }",
                )],
            ),
            (
                "user-rights",
                &[
                    replace("certificateAndKey: {}", "certificateAndKey: { secretName: app }"),
                    replace("config: { value.", "config: { group.id: workers, value."),
                ],
            ),
            ("user-rights", &[at("user", "quotas: { producerByteRate: 10 }")]),
            ("single-replica", &[topic("min.insync.replicas: 1")]),
            (
                "record-format",
                &[at(
                    "source",
                    "value.converter: io.confluent.connect.avro.AvroConverter\n    value.converter.schema.registry.url: http://a.example.com",
                )],
            ),
            ("server-address", &[replace("hostname: db", "hostname: localhost")]),
            (
                "insync-replicas",
                &[at(
                    "source",
                    "topic.creation.default.partitions: 1\n    topic.creation.default.replication.factor: 2",
                )],
            ),
            (
                "message-size",
                &[topic("max.message.bytes: 2000000"), at("source", "producer.override.max.request.size: 5000000")],
            ),
            ("", &[topic("max.message.bytes: 5000000"), at("source", "producer.override.max.request.size: 5000000")]),
            ("message-size", &[at("source", "producer.override.max.request.size: 5000000")]),
            (
                "heap-size",
                &[at("workers", "jvmOptions: { -Xmx: 512m }"), at("source", "max.queue.size.in.bytes: 1000000000")],
            ),
            (
                "config-provider missing-file",
                &[at("source", "database.user: ${file:/opt/kafka/external-configuration/db/a:user}")],
            ),
            ("", &[without_creation.clone(), at("source", "table.include.list: public.orders")]),
            (
                "missing-topic",
                &[without_creation.clone(), at("source", "table.include.list: public.orders,public.bills")],
            ),
            ("missing-topic", &[without_creation, at("source", "heartbeat.interval.ms: 1000")]),
        ],
    );
}

#[test]
fn files_and_ingresses() {
    let file = |text: &str| {
        [
            object("v1", "ConfigMap", &format!("data: {{ jaas.conf: '{text}' }}")),
            pod("volumes: [{ name: logins, configMap: { name: more } }]"),
            replace(
                "volumeMounts: [{ name: data,",
                "volumeMounts: [{ name: logins, mountPath: /logins }, { name: data,",
            ),
            replace("- { name: KAFKA_LISTENER_NAME_APPS_PLAIN", "# "),
            options("-Djava.security.auth.login.config=/logins/jaas.conf"),
        ]
    };
    let ingress = |port: &str| {
        let path = format!("{{ backend: {{ service: {{ name: registry, port: {{ number: {port} }} }} }} }}");
        object("networking.k8s.io/v1", "Ingress", &format!("spec: {{ rules: [{{ http: {{ paths: [{path}] }} }}] }}"))
    };
    check([
        ("", &file("KafkaServer { a.Module required; };")),
        ("login-form", &file("KafkaClient { a.Module required; };")),
        ("login-form", &file("KafkaServer { a.Module required };")),
        ("", &[ingress("8081")]),
        ("unmet-reference", &[ingress("80")]),
    ]);
}

#[test]
fn nodes_of_bitnami() {
    let node = "services:
  a:
    image: bitnamilegacy/kafka:3.9
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_CFG_PROCESS_ROLES: broker
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@a.example.com:9093,2@b.example.com:9093,3@c.example.com:9093
";
    check_in(node, [("", &[]), ("cluster-id-differs", &[replace("KAFKA_KRAFT_CLUSTER_ID", "CLUSTER_ID")])]);
}

#[test]
fn voters_that_wait_for_each_other_in_a_chain_never_start() {
    let node = |id: u32, rest: &str| {
        format!(
            "  k{id}:
    image: apache/kafka:4.1.0
    healthcheck: {{ test: 'true' }}
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k{id}:9092
    {rest}
"
        )
    };
    let after = |name: &str| format!("depends_on: {{ {name}: {{ condition: service_healthy }} }}");
    let all = format!("services:\n{}{}{}", node(1, "# first"), node(2, "# second"), node(3, &after("k2")));
    let application = replace("services:\n", &format!("services:\n  shop: {{ image: shop, {} }}\n", after("k1")));
    let impatient = replace(
        "'true' }\n    environment:\n      KAFKA_NODE_ID: 1",
        "'true', interval: 1s }\n    environment:\n      KAFKA_NODE_ID: 1",
    );
    check_in(
        &all,
        [
            ("", &[]),
            ("start-order", &[replace("# second", &after("k1"))]),
            ("impatient-probe", &[application, impatient]),
        ],
    );
}

#[test]
fn names_of_pods_that_dns_does_not_know() {
    let by_name = |variable: &str| {
        let from = |field: &str| format!("{variable}, valueFrom: {{ fieldRef: {{ fieldPath: {field}");
        replace(&from("status.podIP"), &from("metadata.name"))
    };
    check([
        ("pod-address", &[by_name("SCHEMA_REGISTRY_HOST_NAME")]),
        ("", &[by_name("SCHEMA_REGISTRY_HOST_NAME"), replace("replicas: 2", "replicas: 1")]),
        ("pod-address", &[by_name("CONNECT_REST_ADVERTISED_HOST_NAME")]),
        ("pod-address", &[replace("APPS://$(POD).kafka-pods:9094", "APPS://$(POD):9094")]),
    ]);
}

#[test]
fn classes_and_scripts_that_an_image_lacks() {
    let reporter = set("kafka", "KAFKA_METRIC_REPORTERS", "com.example.Reporter");
    let script = "command: [bash, -c, \"export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/confluent/docker/run\"]";
    let jars =
        replace("volumeMounts: [{ name: data,", "volumeMounts: [{ name: data, mountPath: /opt/libs }, { name: data,");
    let has = |rule: &str, changes: &[Change]| findings(PLATFORM, changes).iter().any(|(found, _)| *found == rule);
    assert!(has("missing-class", &[reporter.clone(), replace(script, "")]));
    assert!(!has("missing-class", &[reporter, replace(script, ""), jars]));
    assert!(has("foreign-image", &[replace("confluentinc/cp-kafka:7.9.2", "apache/kafka:3.9.0")]));
}

#[test]
fn a_huge_disk_needs_more_than_half_an_hour() {
    check([("impatient-probe", &[replace("storage: 100Gi", "storage: 8Ti")])]);
}
