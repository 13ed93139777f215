# The examples that errors and `cpgen explain` show, and the words of other charts that lead to them.
#
#   key     the path in cpgen's values. SECTION is the component that the user writes about, and DISK its first disk
#   value   an example, or else the default. A test renders each one
#   with    what else the example needs, from the top of the file
#   only    the one section in which its words count
#   same    words whose value the key takes as it is, so that the answer repeats it
#   words   words that only lead here
#   note    what else the user has to know. Without a key, it is the reason to remove the word
#
# A word is a dotted path, in which case and separators do not count. `*` is any one step, and `=VALUE` asks for that value. The
# longest word wins, and of equal ones the first that the section takes. Keys that an importer maps need no entry here, nor do
# cpgen's own keys on a wrong level, nor the properties of a server.

# What other charts call the components. The importer of cp-helm-charts knows the names of that chart.
sections:
  zookeeper: zk
  kraft: controller controllers kraftController
  kafka: broker brokers
  schemaRegistry: registry
  connect: kafkaConnect
  restProxy: rest kafkaRest kafkaRestProxy
  ksql: ksqldb ksqlServer ksqldbServer
  controlCenter: c3

# Keys that only group settings.
wrappers: global spec template pod podTemplate metadata statefulSet deployment container kafkaContainer

# Keys of cpgen whose name alone does not say which one is meant.
ambiguous: enabled port name labels annotations from first version resources file policy schedule

recipes:
  # Pods

  - { key: SECTION.replicas, same: replicas replicaCount brokers servers count instances }
  - key: SECTION.resources
    value: { requests: { cpu: "1" }, limits: { memory: 6Gi } }
    same: resources
    words: resourcesPreset cpu memory
  - key: SECTION.heap
    value: 512Mi
    same: heap
    words: heapOpts heapOptions heapSize kafkaHeapOptions jvmOptions.xmx jvmOptions.xms jvmConfig.heapSize xmx
    note: it sets -Xms and -Xmx, and must be below the memory limit
  - key: SECTION.jvmOptions
    value: [-XX:MaxGCPauseMillis=20]
    same: jvmOptions configOverrides.jvm
    words: javaOpts jvmOpts jvmFlags javaOptions jvmConfig extraFlags jvmOptions.XX jvmOptions.javaSystemProperties
  - key: SECTION.env
    value: { TZ: UTC }
    same: env customEnv environment envVars extraEnv extraEnvs extraEnvVars
    note: properties of the server belong in `config`
  - key: SECTION.envFrom
    value: [{ secretRef: { name: my-variables } }]
    same: extraEnvFrom
    words: extraEnvVarsCM extraEnvVarsSecret
  - key: SECTION.volumes
    value:
      keys: { mountPath: /etc/keys, secret: { secretName: my-keys } }
      files: { mountPath: /etc/files, configMap: { name: my-files } }
    words: volumes volumeMounts extraVolumes extraVolumeMounts mountedSecrets mountedVolumes secrets externalConfiguration
  - key: SECTION.sidecars
    value: { helper: { image: "busybox:1.37", command: [sleep, infinity] } }
    same: sidecars containers extraContainers sidecarContainers
  - key: SECTION.initContainers
    value: { prepare: { image: "busybox:1.37", command: ["true"] } }
    same: initContainers extraInitContainers
  - key: SECTION.podSecurityContext
    value: { runAsUser: 1001, fsGroup: 1001 }
    same: securityContext podSecurityContext
  - key: SECTION.podSecurityContext
    value: { runAsUser: 0, runAsNonRoot: false }
    words: securityContext.runAsUser=0
    note: the images need no root, because `fsGroup` opens the disks
  - { key: SECTION.priorityClass, value: high }
  - { key: SECTION.podLabels, value: { team: data }, same: pod.metadata.labels podTemplate.labels }
  - { key: SECTION.podAnnotations, value: { example.com/owner: data }, same: pod.metadata.annotations podTemplate.annotations }
  - { key: defaults.labels, value: { team: data }, same: commonLabels extraLabels additionalLabels }
  - { key: defaults.annotations, value: { example.com/owner: data }, same: commonAnnotations }
  - { key: SECTION.serviceAccount.name, value: my-account, same: serviceAccount.name rbac.serviceAccountName }
  - { key: SECTION.serviceAccount.mountToken, value: true, same: automountServiceAccountToken }
  - { words: serviceAccount.create, note: each component gets a ServiceAccount unless `serviceAccount.name` names one of yours }
  - { words: rbac, note: the servers do not call the Kubernetes API }
  - { words: volumePermissions, note: "`podSecurityContext.fsGroup` opens the disks" }
  - { key: SECTION.probes.liveness, value: { failureThreshold: 10 }, same: livenessProbe probe.liveness, words: customLivenessProbe }
  - { key: SECTION.probes.readiness, value: { timeoutSeconds: 15 }, same: readinessProbe probe.readiness, words: customReadinessProbe }
  - { key: SECTION.probes.startup, value: { failureThreshold: 120 }, same: startupProbe probe.startup, words: customStartupProbe }
  - key: SECTION.disruptionBudget
    value: { maxUnavailable: 1 }
    same: pdb podDisruptionBudget
    words: disruptionBudget.minAvailable
  - { key: SECTION.rollout.strategy, value: OnDelete, same: updateStrategy.type strategy.type }
  - key: SECTION.autoscaling
    value: { maxReplicas: 6 }
    words: autoscaler hpa autoscaling.enabled autoscaling.minReplicas autoscaling.targetCPUUtilizationPercentage
    note: "`replicas` is the lowest number"

  # Placement

  - key: SECTION.placement.hosts
    value: required
    words: antiAffinity podAntiAffinity podAntiAffinityPreset affinity.podAntiAffinity oneReplicaPerNode hardAntiAffinity
    note: that is one pod for each node, and `preferred` lets pods share a node if they must
  - key: SECTION.placement.hosts
    value: preferred
    words: antiAffinity=soft podAntiAffinity=soft podAntiAffinityPreset=soft oneReplicaPerNode=false
      affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution
  - { key: SECTION.placement.hosts, value: none, words: antiAffinity=false antiAffinity=none podAntiAffinityPreset= }
  - { key: SECTION.placement.zones, value: required, words: topologySpreadConstraints zones zoneAwareness }
  - { key: SECTION.placement.nodeSelector, value: { pool: kafka }, same: nodeSelector, words: nodeAffinityPreset }
  - key: SECTION.placement.tolerations
    value: [{ key: dedicated, value: kafka, effect: NoSchedule }]
    same: tolerations
  - key: SECTION.placement.affinity
    value:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: In, values: [kafka] }] }]
    same: affinity
    words: nodeAffinity podAffinity podAffinityPreset
  - key: kafka.rack.from
    value: topologyLabel
    words: rack.topologyKey rackAssignment brokerRackAssignment brokerRackAwareness
    note: that is the default, and needs Kubernetes 1.35

  # Disks

  - key: SECTION.storage.DISK.size
    value: 50Gi
    same: persistence.size storage.size dataVolumeCapacity storage.volumes.size diskSize volume.data0
    words: persistence volumeClaimTemplates storage.type storage.volumes
  - key: SECTION.storage.DISK.class
    value: fast
    same: storageClass storageClassName storageClass.name defaultStorageClass persistence.storageClass persistence.storageClassName
      storage.class storage.storageClass storage.storageClassName storage.volumes.class
  - key: SECTION.storage.DISK.ephemeral
    value: true
    words: persistence=false persistence.enabled=false storage.enabled=false storage.type=ephemeral
    note: each pod then loses its data when it is deleted
  - { key: SECTION.storage.DISK.attributesClass, value: more-iops, same: volumeAttributesClassName }
  - { key: SECTION.storage.DISK.annotations, value: { example.com/backup: daily }, same: persistence.annotations }
  - { key: kafka.storage, value: { disk0: { size: 50Gi }, disk1: { size: 50Gi } }, words: persistence.disksPerBroker storage.type=jbod jbod }
  - { words: logPersistence, note: the pods log to standard output }
  - words: storage.deleteClaim storage.volumes.deleteClaim persistentVolumeClaimRetentionPolicy
    note: PVCs stay until `cpgen uninstall --delete-pvcs`

  # Listeners

  - key: kafka.listeners.external.expose.nodePort.first
    value: 31090
    same: nodeport.firstListenerPort external.firstListenerPort
    words: nodePort nodePorts external externalAccess.*.type=NodePort externalAccess.*.service.type=NodePort externalAccess.type=NodePort
      externalAccess.*.nodePorts externalAccess.*.service.nodePorts service.type=NodePort service.nodePort service.nodePorts
      listeners.type=nodeport listeners.*.externalAccess.type=nodePort listeners.*.nodePort listeners.*.type=nodeport expose.nodePort
    note: each further broker gets the next port
  - key: kafka.listeners.external.expose.loadBalancer
    value: { host: "b{id}.kafka.example.com" }
    words: loadBalancer externalAccess external.type=LoadBalancer service.type=LoadBalancer service.loadBalancerIP expose
      listeners.type=loadbalancer listeners.*.externalAccess listeners.*.type=loadbalancer
    note: each broker gets a load balancer, and needs a DNS name for it
  - key: kafka.listeners.external
    value: { tls: { secret: kafka-tls }, expose: { ingress: { host: "b{id}.kafka.example.com" } } }
    words: ingress listeners.type=ingress
    note: the Ingress controller must pass TLS through
  - key: kafka.listeners.external
    value: { tls: { secret: kafka-tls }, expose: { route: { host: "b{id}.apps.example.com" } } }
    words: route listeners.type=route listeners.*.externalAccess.type=route
  - key: kafka.listeners.external.expose.nodePort.advertise.host
    value: "b{id}.kafka.example.com"
    words: advertisedListeners advertisedHost externalAccess.*.domain externalAccess.*.service.domain
    note: brokers advertise their DNS names to clients in the cluster
  - key: kafka.listeners.internal.tls
    value: { secret: kafka-tls }
    words: tls ssl certificates auth.tls auth.clientProtocol=tls listeners.*.protocol=SSL listeners.*.tls.enabled
    note: the Secret has PEM files, and `security.mode` can secure all connections at once
  - { key: kafka.listeners.secure, value: { port: 9095, tls: { secret: kafka-tls } }, words: listeners.tls=true }
  - key: kafka.listeners.secure
    value: { port: 9095, tls: { secret: kafka-tls, clientAuth: required } }
    words: mtls auth.clientProtocol=mtls tls.sslClientAuth listeners.authentication.type=tls listeners.*.authentication.type=mtls
  - key: kafka.listeners.internal
    value: { tls: { secret: kafka-tls }, authentication: { plain: { secret: kafka-users } } }
    words: auth sasl authentication jaas listeners.authentication listeners.*.protocol=SASL_SSL listeners.*.authentication.type
    note: "`cpgen explain kafka.listeners.internal.authentication` describes the Secret, and `security.mode` can secure all connections at once"
  - key: kafka.listeners.internal.authentication
    value: { plain: { secret: kafka-users } }
    words: listeners.*.protocol=SASL_PLAINTEXT auth.clientProtocol=sasl
    note: without `tls`, passwords cross the network in clear text
  - key: kafka.listeners.internal.port
    value: 9092
    same: service.port service.ports.client containerPorts.client listeners.client.containerPort
  - key: kafka.listeners
    value: { internal: { port: 9092 } }
    words: listeners listenerSecurityProtocolMap
    note: each listener has a name, and is plaintext unless it has `tls` or `authentication`
  - words: allowPlaintextListener listeners.*.protocol=PLAINTEXT auth.clientProtocol=plaintext auth.interBrokerProtocol=plaintext
    note: a listener is plaintext unless it has `tls` or `authentication`
  - key: security.mode
    value: strict
    words: authorization.type acls acl authorizerClassName superUsers
    note: that is TLS, authentication and ACLs for all components, and `cpgen secrets` makes their Secrets
  - { key: security.networkPolicies, value: true, same: networkPolicies }
  - key: SECTION.networkPolicy
    value: { enabled: true, from: [{ podSelector: { matchLabels: { app: shop } } }] }
    words: networkPolicy.allowExternal networkPolicyPeers

  # HTTP interfaces

  - key: SECTION.expose.ingress
    value: { host: kafka-api.example.com }
    same: ingress
  - key: SECTION.expose.nodePort
    value: { port: 30081 }
    words: nodePort service.type=NodePort service.nodePort external.type=NodePort externalAccess.type=nodePort
  - key: SECTION.expose.loadBalancer
    value: {}
    words: loadBalancer external externalAccess service.type=LoadBalancer service.loadBalancerIP
  - key: SECTION.tls
    value: { secret: https-certificate }
    words: tls ssl https
  - { key: SECTION.authentication, value: { secret: http-users }, words: auth basicAuth authentication }

  # Properties and logs

  - key: kafka.config
    value: { log.retention.hours: 72 }
    same: config configuration configurationOverrides overrideConfiguration extraConfig extraConfigYaml properties
    words: configOverrides serverProperties envOverrides
  - key: SECTION.config
    value: {}
    same: configuration configurationOverrides overrideConfiguration extraConfig properties
    words: configOverrides envOverrides
    note: "write each property below it, as `name: value`"
  - key: SECTION.logging.level
    value: INFO
    same: logLevel
    words: logging.type=inline
    note: that is the level of the root logger, and `logging.loggers` takes only the names of other loggers
  - key: SECTION.logging.loggers
    value: { org.apache.kafka: WARN }
    words: log4j log4j2 loggers logging.type configOverrides.log4j
    note: "`logging.log4j` takes a whole file"

  # Metrics

  - key: SECTION.exporter.enabled
    value: true
    same: jmx.enabled metrics.enabled metrics.jmx.enabled prometheus.enabled jmxExporter.enabled
    words: jmx jmxExporter metrics metricsConfig prometheus
    note: each pod runs the JMX exporter by default
  - key: SECTION.exporter.extraRules
    value:
      threads:
        objectNames: ["java.lang:type=Threading"]
        rules: [{ pattern: "java.lang<type=Threading><>ThreadCount", name: java_threads }]
    words: metrics.jmx.extraRules metrics.jmx.whitelistObjectNames metrics.prometheus.rules exporter.whitelistObjectNames
  - key: monitoring.enabled
    value: true
    words: serviceMonitor podMonitor prometheusRule prometheusRules dashboards grafana metrics.serviceMonitor metrics.podMonitor
      metrics.prometheusRule prometheus.serviceMonitor prometheus.operator exporter.serviceMonitor monitoring.serviceMonitor
    note: that renders a PodMonitor, alerts and dashboards, and needs the Prometheus Operator
  - key: monitoring.podMonitors.labels
    value: { release: prometheus }
    with: { monitoring: { enabled: true } }
    same: serviceMonitor.labels metrics.serviceMonitor.labels metrics.serviceMonitor.additionalLabels
  - key: monitoring.lag.enabled
    value: true
    words: kafkaExporter metrics.kafka prometheus.kafka lagExporter
    note: that is a pod that measures consumer lag

  # Images and versions

  - key: images.registry
    value: mirror.example.com
    same: imageRegistry image.registry registry
    words: global
    note: "`defaults` has the other settings for all components"
  - { key: images.pullSecrets, value: [regcred], same: imagePullSecrets image.pullSecrets image.pullSecretRef }
  - { key: images.pullPolicy, value: Always, same: imagePullPolicy image.pullPolicy }
  - key: platform.version
    value: 8.3.2
    same: imageTag
    words: image.tag appVersion kafkaVersion
    note: that is the version of Confluent Platform, not that of Kafka
  - { key: SECTION.image.tag, value: 8.3.2-patched, same: imageTag }
  - key: SECTION.image.repository
    value: registry.example.com/my-image
    same: image
    words: image.application
    note: it must be built on Confluent's image, which `platform.version` chooses without this key
  - { key: kubernetes.version, value: "1.35", same: kubeVersion }

  # The platform

  - { key: name, value: orders, same: nameOverride fullnameOverride clusterName }
  - { key: namespace, value: streaming, same: namespaceOverride }
  - key: platform
    value: { version: 7.9.11, metadata: zookeeper }
    words: zookeeperEnabled useZookeeper
    note: this is only for a new platform
  - { key: kafka.roles, value: [broker, controller], words: controllerOnly=false processRoles combined }
  - key: external.zookeeper.connect
    value: "zk-0.example.com:2181/kafka"
    with: { platform: { version: 7.9.11 }, zookeeper: { enabled: false } }
    words: externalZookeeper zookeeperUrl
    note: this is only for a new platform
  - key: external.zookeeper.connect
    value: "zk-0.example.com:2181"
    with: { platform: { version: 7.9.11 }, zookeeper: { enabled: false } }
    only: zookeeper
    words: url host hosts endpoint connectionString
    note: this is only for a new platform
  - key: external.kafka.bootstrap
    value: "kafka.example.com:9092"
    with: { connect: { groupId: orders-connect }, ksql: { serviceId: orders-ksql } }
    words: bootstrapServers externalKafka dependencies.kafka
    note: cpgen wires the components to its own brokers without this key
  - { key: kafka.rebalance.enabled, value: true, words: cruiseControl selfBalancing autoRebalance }
  - key: extraObjects
    value: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: my-files }, data: { a.txt: text } }]
    same: extraDeploy extraManifests extraResources
  - key: patches
    value: [{ target: { kind: StatefulSet, component: kafka }, merge: { spec: { template: { spec: { runtimeClassName: gvisor } } } } }]
    words: lifecycle lifecycleHooks
    note: a patch sets any field that has no key
  - words: ui kafkaUi kafbat kafbatUi akhq kafdrop kowl
    note: a web UI is an application with a binding, as docs/web-ui.md shows for Kafbat UI
  - { words: entityOperator, note: a Job applies `topics` and `users` }

  # What runs on the platform

  - key: topics
    value: { orders: { partitions: 6, replicas: 3, config: { retention.ms: 604800000 } } }
    same: topics provisioning.topics
    words: topic kafkaTopics
  - { key: topics.orders.replicas, value: 3, same: replicationFactor }
  - { key: topics.orders.partitions, value: 6, same: partitionCount }
  - key: users
    value: { shop: { acls: [{ topic: orders, operations: [Read, Write] }], authentication: { scramSha512: { secret: shop, key: password } } } }
    with: { security: { mode: strict } }
    words: user kafkaUsers sasl.client.users auth.sasl.jaas.clientUsers
  - key: connect.plugins
    value: { my-connector: { image: "registry.example.com/my-connector:1.0", path: /plugins } }
    words: build connectPlugins confluentHub plugins
    note: "`cpgen explain connect.plugins` has the keys for a download"
  - key: connectors
    value: { heartbeats: { config: { connector.class: org.apache.kafka.connect.mirror.MirrorHeartbeatConnector, source.cluster.alias: a } } }
    words: connector connectors kafkaConnectors
  - key: ksql
    value: { mode: headless, queries: { inline: "CREATE STREAM orders (id INT) WITH (KAFKA_TOPIC = 'orders', PARTITIONS = 1, VALUE_FORMAT = 'JSON');" } }
    words: headless=true
  - { key: ksql.mode, value: interactive, words: headless }
  - key: mirrors
    value: { east: { source: { bootstrap: "kafka.east.example.com:9092" }, topics: [orders] } }
    words: mirrorMaker mirrorMaker2 mm2

  # Sections that no word leads to. `cpgen explain` shows these for them.

  - { key: kafka.pools, value: { large: { replicas: 3, nodeIds: { first: 100 }, storage: { disk0: { size: 2Ti } } } } }
  - { key: kafka.rollGate, value: { closeBudget: true }, note: node drains then wait while Kafka cannot spare a pod }
  - { key: kafka.brokers, value: { "0": { config: { num.io.threads: 16 } } } }
  - key: kafka.authorization
    value: { superUsers: [admin] }
    with: { security: { mode: strict } }
  - { key: connect.clusters, value: { cdc: { replicas: 3 } } }
  - { key: clientQuotas, value: { reports: { producerByteRate: 10Mi } } }
  - { key: groups, value: { billing: { config: { consumer.session.timeout.ms: 50000 } } } }
  - { key: schemas, value: { orders-value: { file: order.avsc, compatibility: BACKWARD } }, note: the file lies beside the values }
  - { key: teams, value: { shop: { owns: [shop.], topics: { shop.orders: { partitions: 6 } } } } }
  - { key: provisioning.schedule, value: "0 3 * * *", with: { topics: { orders: {} } } }
  - key: gitops.runner
    value: { tool: argocd, alwaysRoll: true, image: "registry.example.com/cpgen:runner" }
    with: { namespace: streaming }
