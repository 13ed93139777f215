# Every key, what it means, and what holds when it is not set. Generated from the model; take over only what
# differs. `cpgen explain KEY` says more about one.

# Name of the platform. All object names begin with it. `--name` overrides it.
name: cp

# Namespace of all objects. `-n` overrides it. Unset: the manifests name none, and `kubectl apply -n` decides.
# Brokers then advertise short names, which only pods of the same namespace can resolve.
namespace: null

# The Kubernetes cluster that the manifests are for.
kubernetes:
  # Minor version of the cluster, such as `1.34`. Some features depend on it. `--kube-version` overrides it.
  version: "1.37"
  # The only cluster that `cpgen apply` may change: the UID of its namespace `kube-system`, or the URL of its
  # API server as the kubeconfig has it. Unset: any.
  cluster: null
  # DNS domain of the cluster.
  clusterDomain: cluster.local
  # The service mesh that the pods are in. Unset: none.
  mesh: null

# Version and edition of Confluent Platform.
platform:
  # Version of Confluent Platform for all components, such as `8.3.2`. The available features depend on it.
  version: 8.3.0
  # Images of brokers, controllers and Connect. The enterprise edition needs a license after 30 days.
  edition: community
  # Where Kafka keeps its metadata. Unset: `kraft` from 8.0 on, `zookeeper` before. Do not simply change it for
  # a running cluster: `cpgen apply` and `cpgen plan change` lead from ZooKeeper to KRaft in stages.
  metadata: null
  # Secret with the license of the enterprise edition and Control Center. Unset: a trial license for 30 days.
  license: null

# Settings for all images.
images:
  # Registry for Confluent's images, such as your mirror: `mirror.example.com/proxy`. Empty: the default
  # registry of the nodes, usually Docker Hub.
  registry: ""
  # Names of the Secrets with registry credentials: `[regcred]`.
  pullSecrets: []
  # When nodes pull images (`imagePullPolicy`).
  pullPolicy: IfNotPresent

# TLS, authentication and authorization for the whole platform.
security:
  # `strict` changes the defaults of all components. `cpgen show values` prints the result, and your own values
  # win.
  mode: open
  # The issuer of cert-manager for the certificates that clients see. Unset: `cpgen secrets` or you make them.
  issuer: null
  # Further DNS names and IPs in the certificates that clients see, such as those of nodes behind node ports.
  extraNames: []
  # Raise it for a rotation of the CAs. The Secrets of certificates get new names, and a plan leads there.
  caGeneration: 1
  # For a Secret with a CA, another one whose CA is trusted too. Plans set it while they replace a CA.
  alsoTrust: {}
  # The issuer of each earlier `caGeneration` whose certificates are still in use. Plans set it while they
  # replace a CA.
  earlierIssuers: {}
  # NetworkPolicies close the ports that only the platform dials. `networkPolicy` of a component closes the
  # others.
  networkPolicies: false
  # Jolokia serves only the numbers that probes and plans read. `false`: everybody can read every MBean.
  restrictJolokia: false

# Settings for all components. A component's own settings override them.
defaults:
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement: null
  # PriorityClass of the pods.
  priorityClass: null
  # CPU and memory of all containers of cpgen, such as the limit that a ResourceQuota demands: `{ limits: { cpu:
  # 2 } }`.
  resources: null
  # Log levels.
  logging: null
  # Metrics for Prometheus.
  exporter: null
  # Labels of all objects and pods.
  labels: null
  # Annotations of all objects, but not of pods.
  annotations: null
  # Additional labels of the pods.
  podLabels: null
  # Annotations of the pods.
  podAnnotations: null
  # Environment variables of the main containers, by name: `TZ: UTC`.
  env: null
  # `securityContext` of the pods.
  podSecurityContext: null
  # `securityContext` of the main containers.
  containerSecurityContext: null

# The ZooKeeper ensemble. Deployed only if Kafka keeps its metadata in ZooKeeper.
zookeeper:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 3
  # The disks of each server: one for snapshots, one for the transaction log.
  storage:
    # Snapshots (`dataDir`).
    data:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 10Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
    # Transaction log (`dataLogDir`).
    log:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 10Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
  # How the StatefulSet starts and replaces pods.
  rollout:
    # Replace pods automatically, or only when you delete them.
    strategy: RollingUpdate
    # Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    partition: 0
    # Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    podManagement: Parallel
  # Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The
  # preStop hook then waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has
  # its whole grace period.
  shutdownNoticeSeconds: null
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 250m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 1Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: required
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 5
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 120
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 15
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# The KRaft controllers. Deployed only if Kafka keeps its metadata in KRaft.
kraft:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 3
  # Kafka's cluster id, as `kafka-storage random-uuid` prints it. It must never change. Empty: derived from the
  # namespace and name; `cpgen init` writes it to the values file.
  clusterId: ""
  # The kind of quorum. With `dynamic`, the number of controllers can change.
  quorum: static
  # The version of Kafka's metadata. With `newest`, a Job raises it, which cannot be undone: wait some days
  # after an upgrade.
  metadataVersion: keep
  # Listeners of the controllers, by name. They take `tls` and `authentication.plain`: SCRAM cannot work here.
  # On a running platform, change them with `cpgen apply` or a plan.
  listeners:
    controller:
      # Port of this listener in the pods. Each listener needs its own.
      port: 9093
      # How clients outside the cluster reach this listener: `nodePort`, `loadBalancer`, `ingress`, `route`,
      # `tlsRoute`, `clusterIP` or `portForward`. Empty: only pods in the cluster can connect.
      expose:
        # A node port for each broker, open on all nodes.
        nodePort: null
        # A load balancer for each broker.
        loadBalancer: null
        # An Ingress with a host for each broker. The listener needs `tls`, and the Ingress controller must pass
        # TLS through to the brokers.
        ingress: null
        # A Route of OpenShift for each broker. The listener needs `tls`.
        route: null
        # A TLSRoute for each broker, from version 1.5 of the Gateway API on. The listener needs `tls`.
        tlsRoute: null
        # A ClusterIP Service for each broker, behind a TCP router or proxy that you configure.
        clusterIP: null
        # A port on your own machine for each broker, which `cpgen forward` opens. No other pod can reach the
        # listener.
        portForward: null
      # TLS settings. Unset: connections are not encrypted.
      tls: null
      # The SASL mechanisms that clients may use. Unset: no SASL.
      authentication: null
  # Name of the listener that brokers and controllers dial.
  listener: controller
  # Jars for the class path of controllers, as in `kafka.plugins`. Controllers run authorizers and topic
  # policies.
  plugins: {}
  # Controller ids (`node.id`).
  nodeIds:
    # Id of the first broker or controller; the others get the next ids. Brokers and controllers must have
    # different ids.
    first: 9990
  # The disk of each controller.
  storage:
    # The metadata log.
    metadata:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 10Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
  # Protects the metadata of the cluster. A controller with an empty disk waits while other nodes hold metadata
  # and no controller leads a majority; its log says how to continue.
  formatGuard:
    # Turn this protection on. `false`: controllers format an empty disk at once.
    enabled: true
    # Port on which controllers read each other's metadata offset (Jolokia, read-only). Use the same port as
    # `kafka.rollGate`, so that brokers are asked too.
    port: 7777
  # How the StatefulSet starts and replaces pods.
  rollout:
    # Replace pods automatically, or only when you delete them.
    strategy: RollingUpdate
    # Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    partition: 0
    # Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    podManagement: Parallel
  # Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The
  # preStop hook then waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has
  # its whole grace period.
  shutdownNoticeSeconds: null
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 250m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 2Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: required
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 120
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 20
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: true
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# The Kafka brokers.
kafka:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 3
  # `process.roles`. With `[broker, controller]` these pods are combined nodes, and there are no separate
  # controllers.
  roles: ["broker"]
  # Broker ids (`node.id`).
  nodeIds:
    # Id of the first broker or controller; the others get the next ids. Brokers and controllers must have
    # different ids.
    first: 0
  # Disks by name. Each broker has a PVC for every disk and stores data on all of them (JBOD, `log.dirs`).
  # `disk0: null` removes the default disk.
  storage:
    disk0:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 100Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
  # `false`: a broker or controller whose disk has no `meta.properties` of this cluster refuses to start. A
  # takeover sets it. It restarts nothing, and has no effect with ZooKeeper.
  formatDisks: true
  # Listeners by name: the ports on which brokers accept connections. Kafka uses the name in capitals.
  listeners:
    replication:
      # Port of this listener in the pods. Each listener needs its own.
      port: 9091
      # How clients outside the cluster reach this listener: `nodePort`, `loadBalancer`, `ingress`, `route`,
      # `tlsRoute`, `clusterIP` or `portForward`. Empty: only pods in the cluster can connect.
      expose:
        # A node port for each broker, open on all nodes.
        nodePort: null
        # A load balancer for each broker.
        loadBalancer: null
        # An Ingress with a host for each broker. The listener needs `tls`, and the Ingress controller must pass
        # TLS through to the brokers.
        ingress: null
        # A Route of OpenShift for each broker. The listener needs `tls`.
        route: null
        # A TLSRoute for each broker, from version 1.5 of the Gateway API on. The listener needs `tls`.
        tlsRoute: null
        # A ClusterIP Service for each broker, behind a TCP router or proxy that you configure.
        clusterIP: null
        # A port on your own machine for each broker, which `cpgen forward` opens. No other pod can reach the
        # listener.
        portForward: null
      # TLS settings. Unset: connections are not encrypted.
      tls: null
      # The SASL mechanisms that clients may use. Unset: no SASL.
      authentication: null
    internal:
      # Port of this listener in the pods. Each listener needs its own.
      port: 9092
      # How clients outside the cluster reach this listener: `nodePort`, `loadBalancer`, `ingress`, `route`,
      # `tlsRoute`, `clusterIP` or `portForward`. Empty: only pods in the cluster can connect.
      expose:
        # A node port for each broker, open on all nodes.
        nodePort: null
        # A load balancer for each broker.
        loadBalancer: null
        # An Ingress with a host for each broker. The listener needs `tls`, and the Ingress controller must pass
        # TLS through to the brokers.
        ingress: null
        # A Route of OpenShift for each broker. The listener needs `tls`.
        route: null
        # A TLSRoute for each broker, from version 1.5 of the Gateway API on. The listener needs `tls`.
        tlsRoute: null
        # A ClusterIP Service for each broker, behind a TCP router or proxy that you configure.
        clusterIP: null
        # A port on your own machine for each broker, which `cpgen forward` opens. No other pod can reach the
        # listener.
        portForward: null
      # TLS settings. Unset: connections are not encrypted.
      tls: null
      # The SASL mechanisms that clients may use. Unset: no SASL.
      authentication: null
  # Name of the listener for connections between brokers.
  interBrokerListener: replication
  # Name of the listener that the platform's other components use.
  clientListener: internal
  # Authorization with ACLs. Unset: everybody who can connect may do everything.
  authorization: null
  # Jars that each broker installs on its class path before it starts, by name: `{ url: URL, checksum:
  # sha256:... }`. They can be reporters, authorizers or tiered storage.
  plugins: {}
  # Settings for single brokers, by broker id.
  brokers: {}
  # Further StatefulSets of nodes, by name. They inherit the settings of this section. With pools, `replicas`
  # may be 0 here.
  pools: {}
  # Rack awareness: the source of `broker.rack`. Kafka uses racks to spread replicas over zones.
  rack:
    # The source of the rack.
    from: topologyLabel
  # Protects partitions while brokers restart. A restarted broker becomes Ready only when it has caught up, and
  # a broker does not stop while another one is down.
  rollGate:
    # Turn this protection on. `false`: a broker is Ready as soon as its port is open, and a rolling update can
    # take partitions below `min.insync.replicas`.
    enabled: true
    # Port on which brokers read each other's state (Jolokia, read-only).
    port: 7777
    # Seconds after which a restarted broker becomes Ready even if partitions are still under-replicated. Unset:
    # never. Set it for the rolling update that enables this protection or changes `port`, because brokers that
    # have not restarted yet cannot answer.
    giveUpAfterSeconds: null
    # Seconds that a stopping broker waits at most for another one that is down or catching up. 0: it does not
    # wait. Keep it at least 60 seconds below `kafka.terminationGracePeriodSeconds`.
    holdSeconds: 180
    # Seconds that a stopping node of `kafka.pools` waits at most while partitions are under-replicated or the
    # quorum needs it. They are added to its grace period, unless it has `shutdownNoticeSeconds`.
    poolHoldSeconds: 3600
    # Close the PodDisruptionBudget while Kafka cannot spare a pod, so that node drains wait: a broker or
    # controller that has fallen behind turns not Ready. Changing it restarts the controllers or ZooKeeper,
    # whose probes then run every 5 seconds.
    closeBudget: false
  # Load `traffic.jar` into each broker. It keeps the last minute of the metrics about clients, from which
  # `cpgen status` finds their errors. Changing it restarts the brokers.
  trafficAgent: true
  # A Job that spreads the partitions over the brokers. Plans that move partitions take their throttle from here
  # too.
  rebalance:
    # Render a Job that runs whenever the list of brokers changes.
    enabled: false
    # When a CronJob repeats it, such as `0 3 * * 0`. Empty: never.
    schedule: ""
    # Bytes per second that each broker may send or receive for moves. A running Job follows a change.
    throttle: 50Mi
    # Topics that stay where they are, unless their broker or disk is removed. `logs.*` stands for all that
    # begin with `logs.`.
    excludedTopics: []
  # An admission policy that lets the API server refuse a scale-down of brokers that are not drained.
  scaleGuard:
    # Turn this protection on.
    enabled: false
    # Render the policy and its binding, which need cluster-wide RBAC. `false`: an administrator has applied
    # them once.
    policy: true
  # How the StatefulSet starts and replaces pods.
  rollout:
    # Replace pods automatically, or only when you delete them.
    strategy: RollingUpdate
    # Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    partition: 0
    # Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    podManagement: Parallel
    # The most brokers that cpgen stops together in `apply`, `rollback`, `restart` and the GitOps runner. The
    # live replica lists decide which brokers these are. Changing it restarts nothing.
    batch: 1
  # Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The
  # preStop hook then waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has
  # its whole grace period. Pools inherit it.
  shutdownNoticeSeconds: null
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: "1"
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 4Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: required
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 2
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 2
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 302400
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 5
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 10
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 10
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 8
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 600
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 30
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# Schema Registry.
schemaRegistry:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 2
  # TLS of the REST interface. Unset: plain HTTP.
  tls: null
  # Users of the REST interface. Unset: everybody who can connect may use it.
  authentication: null
  # How clients outside the cluster reach Schema Registry: `nodePort`, `loadBalancer` or `ingress`. Empty: only
  # pods in the cluster can connect.
  expose:
    # The same port on every node.
    nodePort: null
    # A Service of type LoadBalancer.
    loadBalancer: null
    # An Ingress.
    ingress: null
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 250m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 1Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 60
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 5
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# Kafka Connect.
connect:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 2
  # `group.id` of the workers. The names of Connect's three internal topics begin with it: after a change,
  # Connect starts without its connectors. Unset: the platform's name with `-connect`. Required if Kafka runs
  # outside this platform.
  groupId: null
  # Plugins that each worker installs before it starts, by name: `{ url: URL, checksum: sha256:... }`.
  plugins: {}
  # Let a HorizontalPodAutoscaler (HPA) choose the number of pods: `{ maxReplicas: 6 }`.
  autoscaling: null
  # TLS of the REST interface. Unset: plain HTTP.
  tls: null
  # Users of the REST interface. Unset: everybody who can connect may use it.
  authentication: null
  # How clients outside the cluster reach the REST interface: `nodePort`, `loadBalancer` or `ingress`. Empty:
  # only pods in the cluster can connect.
  expose:
    # The same port on every node.
    nodePort: null
    # A Service of type LoadBalancer.
    loadBalancer: null
    # An Ingress.
    ingress: null
  # Additional Connect clusters, by name. Each inherits the settings of this section, except `groupId` and
  # `expose`.
  clusters: {}
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 500m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 2Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers:
      org.reflections: ERROR
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 120
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 30
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# REST Proxy.
restProxy:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 1
  # Let a HorizontalPodAutoscaler (HPA) choose the number of pods: `{ maxReplicas: 6 }`.
  autoscaling: null
  # TLS of the REST interface. Unset: plain HTTP.
  tls: null
  # Users of the REST interface. Unset: everybody who can connect may use it.
  authentication: null
  # How clients outside the cluster reach REST Proxy: `nodePort`, `loadBalancer` or `ingress`. Empty: only pods
  # in the cluster can connect.
  expose:
    # The same port on every node.
    nodePort: null
    # A Service of type LoadBalancer.
    loadBalancer: null
    # An Ingress.
    ingress: null
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 250m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 1Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 60
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 5
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# ksqlDB.
ksql:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 1
  # How ksqlDB gets its queries: from clients over REST (`interactive`), or from a file (`headless`).
  mode: interactive
  # `ksql.service.id`, the prefix of ksqlDB's internal topics. After a change, ksqlDB starts without its
  # existing queries. Unset: the platform's name with `-ksql_`. Required if Kafka runs outside this platform.
  serviceId: null
  # The SQL statements of the cluster. Set one of `inline`, `file` and `configMap`. A headless cluster runs them
  # when it starts. In an interactive one a Job runs them in their order, each once: add new ones at the end.
  queries:
    # The SQL statements.
    inline: null
    # Path of a file with the statements, relative to the values file. It must be in the same folder or below;
    # `--allow-files` allows other folders.
    file: null
    # An existing ConfigMap with the statements. Only for headless clusters.
    configMap: null
  # Jars with functions (UDFs) that each server installs before it starts, by name: `{ url: URL, checksum:
  # sha256:... }`.
  extensions: {}
  # The disk of each server.
  storage:
    # State stores. If they are lost, ksqlDB rebuilds them from Kafka, which takes time.
    state:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 20Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
  # TLS of the REST interface. Unset: plain HTTP.
  tls: null
  # Users of the REST interface. Unset: everybody who can connect may use it.
  authentication: null
  # How clients outside the cluster reach the REST interface: `nodePort`, `loadBalancer` or `ingress`. Empty:
  # only pods in the cluster can connect.
  expose:
    # The same port on every node.
    nodePort: null
    # A Service of type LoadBalancer.
    loadBalancer: null
    # An Ingress.
    ingress: null
  # How the StatefulSet starts and replaces pods.
  rollout:
    # Replace pods automatically, or only when you delete them.
    strategy: RollingUpdate
    # Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    partition: 0
    # Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    podManagement: Parallel
  # Additional ksqlDB clusters, by name. Each inherits the settings of this section, except `serviceId`, `mode`,
  # `queries` and `expose`.
  clusters: {}
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 500m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 4Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: true
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 10
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 3
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 6
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 120
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 15
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# Control Center.
controlCenter:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: false
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # Number of pods.
  replicas: 1
  # The disks of Control Center.
  storage:
    # The state of Control Center.
    data:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 50Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
    # The metrics in Prometheus (from 8.0 on).
    prometheus:
      # Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
      # `cpgen plan change` grow existing disks.
      size: 100Gi
      # StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes
      # that you create yourself.
      class: null
      # The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without
      # a restart. If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
      attributesClass: null
      # Use only PersistentVolumes with these labels.
      selector: {}
      # Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow
      # a change in an existing StatefulSet.
      labels: {}
      # Annotations of the PVC, for example for backups.
      annotations: {}
      # Access mode of the PVC.
      accessMode: ReadWriteOnce
      # Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
      ephemeral: false
  # TLS of the web interface. Unset: plain HTTP.
  tls: null
  # Users of the web interface. Unset: everybody who can connect may use it.
  authentication: null
  # How clients outside the cluster reach Control Center: `nodePort`, `loadBalancer` or `ingress`. Empty: only
  # pods in the cluster can connect.
  expose:
    # The same port on every node.
    nodePort: null
    # A Service of type LoadBalancer.
    loadBalancer: null
    # An Ingress.
    ingress: null
  # Settings of next-generation Control Center, which is used from 8.0 on.
  nextGeneration:
    # Version of Control Center and of its Prometheus and Alertmanager images. cpgen warns if it is too old for
    # `platform.version`.
    version: 2.6.0
    # The Prometheus that receives the metrics of brokers and controllers.
    prometheus:
      # The image. Set it only if you do not use Confluent's.
      image:
        # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
        # Confluent's repository.
        repository: ""
        # Tag. Empty: the component's version.
        tag: ""
        # Digest (`sha256:...`). It overrides the tag.
        digest: ""
      # CPU and memory of the container.
      resources:
        # Resources that are reserved on the node. The memory request defaults to the limit.
        requests:
          cpu: 500m
        # Maximum that the container may use. There is no CPU limit by default, because throttling increases
        # latency.
        limits:
          memory: 4Gi
    # The Alertmanager that sends alerts.
    alertmanager:
      # The image. Set it only if you do not use Confluent's.
      image:
        # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
        # Confluent's repository.
        repository: ""
        # Tag. Empty: the component's version.
        tag: ""
        # Digest (`sha256:...`). It overrides the tag.
        digest: ""
      # CPU and memory of the container.
      resources:
        # Resources that are reserved on the node. The memory request defaults to the limit.
        requests:
          cpu: 50m
        # Maximum that the container may use. There is no CPU limit by default, because throttling increases
        # latency.
        limits:
          memory: 256Mi
    # Number of days for which Prometheus keeps metrics.
    retentionDays: 15
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: "1"
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 8Gi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers: {}
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
  exporter:
    # Run the JMX exporter.
    enabled: false
    # The port that Prometheus scrapes.
    port: 9404
    # The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts
    # and dashboards need. To add rules, use `extraRules`.
    rules: null
    # MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    extraRules: {}
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Startup, readiness and liveness probes.
  probes:
    # Has the process started? The other probes wait for this one, so that log recovery is not interrupted.
    startup:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 60
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Can the pod serve clients? A rolling update continues only when it can.
    readiness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 4
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
    # Is the process stuck? If so, Kubernetes restarts the container. The default never depends on other pods.
    liveness:
      # Render this probe.
      enabled: true
      # Seconds between the start of the container and the first probe.
      initialDelaySeconds: 0
      # Seconds between two probes.
      periodSeconds: 15
      # Seconds after which an unanswered probe counts as failed.
      timeoutSeconds: 5
      # Number of failed probes in a row until Kubernetes acts.
      failureThreshold: 8
      # The check itself, as in a container: `{ httpGet: { path: /, port: 8080 } }`. Unset: cpgen's own check.
      handler: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 60
  # Seconds that a new pod must be Ready before the next pod is replaced.
  minReadySeconds: 5
  # The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are drained.
  disruptionBudget:
    # Render a PodDisruptionBudget if there are at least two replicas.
    enabled: true
    # Number of pods that may be unavailable at the same time.
    maxUnavailable: 1
  # Which pods may connect to this component (NetworkPolicy).
  networkPolicy:
    # Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    enabled: false
    # Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    from: []
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels and annotations of the client Service.
  service:
    # Additional labels of the client Service.
    labels: {}
    # Additional annotations of the client Service.
    annotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all
  # capabilities.
  sidecars: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# Addresses of components that run outside this platform. An address is used only if the component is disabled
# here.
external:
  # The ZooKeeper ensemble that brokers use.
  zookeeper: null
  # The KRaft controllers that brokers use.
  kraft: null
  # The Kafka cluster that all other components use.
  kafka: null
  # The Schema Registry that all other components use.
  schemaRegistry: null
  # The Connect cluster that ksqlDB and Control Center use.
  connect: null
  # The ksqlDB cluster that Control Center shows.
  ksql: null

# The topics, by name. A topic that is not listed stays as it is.
topics: {}

# The users, by name: `shop`, or the subject of a certificate: `CN=shop`. A user that is not listed stays as it
# is.
users: {}

# Quotas by `client.id`, for clients whose user has none. `*` is the default for all client ids. `{}` removes
# the quotas, and an id that is not listed stays as it is.
clientQuotas: {}

# The properties of groups, by `group.id`. From Confluent Platform 8.0 on. A group that is not listed stays as
# it is.
groups: {}

# The connectors, by name. A connector that is not listed stays as it is.
connectors: {}

# The subjects of Schema Registry, by name. A subject that is not listed stays as it is.
schemas: {}

# Other Kafka clusters that MirrorMaker 2 copies into this one, by name: for disaster recovery, or for a
# migration.
mirrors: {}

# Teams with sections of their own, by name. Each has a Job, which leaves the entries of others alone.
teams: {}

# The Jobs that make `topics`, `users`, `connectors` and `schemas` so.
provisioning:
  # Deploy this component. `false` removes it from the manifests; its other settings may stay.
  enabled: true
  # Version of Confluent Platform for this component only. Unset: `platform.version`.
  version: null
  # The image. Set it only if you do not use Confluent's.
  image:
    # Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty:
    # Confluent's repository.
    repository: ""
    # Tag. Empty: the component's version.
    tag: ""
    # Digest (`sha256:...`). It overrides the tag.
    digest: ""
  # When the CronJob runs, such as `0 3 * * *`. Empty: only when you start it, with `kubectl create job
  # --from=cronjob/NAME NEW-NAME`.
  schedule: ""
  # Jobs and the CronJob correct drift: what others have changed. `false`: a Job applies only the entries that
  # have changed in the values, and the CronJob reports drift and fails.
  repair: false
  # Bytes per second that each broker may copy at most while replicas move.
  moveThrottle: 50Mi
  # Kubernetes ends a Job after so many seconds, also one whose pod cannot start. `cpgen apply` and the GitOps
  # runner start it again if it was making progress. With other tools, raise this before a change of `replicas`
  # that copies for longer.
  deadlineSeconds: 7200
  # A run that would delete more than this deletes nothing, and fails.
  maxDeletions: 5
  # The compacted topic that records what was applied. No two platforms may share it. Unset:
  # `__cpgen-provisioning-NAME`, on an external Kafka `__cpgen-provisioning-NAME_NAMESPACE`.
  recordTopic: null
  # What happens if a team grants access outside its prefixes.
  foreignGrants: warn
  # Quotas of the users that the platform's own servers, mirrors and Jobs log in as. They exempt these from the
  # defaults in `users` and `clientQuotas`. Unset: their quotas stay as they are.
  platformQuotas: null
  # The pod that applies a revert of the values, and a new password in a Secret.
  watcher:
    # Deploy it. `false`: a revert and a new password take effect only when a Job runs, and `restartOnFailure`
    # has no effect.
    enabled: true
    # Deploy it also if the values declare no topic, user or the like, so that `cpgen status` learns of Deny
    # ACLs, quotas and dynamic properties.
    always: false
    # CPU and memory.
    resources:
      # Resources that are reserved on the node. The memory request defaults to the limit.
      requests:
        cpu: 100m
      # Maximum that the container may use. There is no CPU limit by default, because throttling increases
      # latency.
      limits:
        memory: 512Mi
  # CPU and memory of the main container.
  resources:
    # Resources that are reserved on the node. The memory request defaults to the limit.
    requests:
      cpu: 100m
    # Maximum that the container may use. There is no CPU limit by default, because throttling increases
    # latency.
    limits:
      memory: 512Mi
  # Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to 75 %
  # of the memory limit, depending on the component.
  heap: null
  # Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for
  # a variable of `env`.
  jvmOptions: []
  # Properties of the component's configuration file. cpgen copies them unchanged.
  config: {}
  # Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
  configFromSecrets: {}
  # Log levels.
  logging:
    # Level of all loggers that `loggers` does not name.
    level: INFO
    # Levels of single loggers: `kafka.controller: TRACE`.
    loggers:
      org.apache.kafka: "OFF"
    # How each message is written. `json` needs Confluent Platform 8.0.
    format: text
    # A whole configuration file for Log4j, instead of the settings above: `--set-file
    # kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    log4j: null
  # Which nodes pods may run on, and how pods are spread over nodes and zones.
  placement:
    # Run each pod of this component on its own node (`kubernetes.io/hostname`).
    hosts: preferred
    # Spread the pods evenly over zones (`topology.kubernetes.io/zone`).
    zones: preferred
    # Labels that a node must have.
    nodeSelector: {}
    # Tolerations, as in a pod: `[{ key: dedicated, operator: Exists }]`.
    tolerations: []
    # Additional affinity, as in a pod. It is merged with the rule of `hosts`.
    affinity: null
  # PriorityClass of the pods.
  priorityClass: null
  # Seconds that a pod has to shut down. After that Kubernetes kills it.
  terminationGracePeriodSeconds: 30
  # Labels of all objects and pods of this component. They are never part of a selector.
  labels: {}
  # Annotations of all objects of this component, but not of pods.
  annotations: {}
  # Additional labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # The ServiceAccount of the pods. Its token is not mounted.
  serviceAccount:
    # Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    name: ""
    # Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    annotations: {}
    # Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    mountToken: false
  # Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom: ...
  # }`.
  env: {}
  # Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
  # }]`.
  envFrom: []
  # Additional volumes, by name. Each needs exactly one source, such as `secret`.
  volumes: {}
  # Containers that run before the main container, by name, with the same fields as in a pod. Their default
  # `securityContext` drops all capabilities.
  initContainers: {}
  # `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  # `securityContext` of the main container. Its root file system is read-only by default.
  containerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: ["ALL"]
    readOnlyRootFilesystem: true

# Objects for the Prometheus Operator and for Grafana. They restart no pods.
monitoring:
  # Render a PodMonitor, alerts and dashboards. The cluster needs the Prometheus Operator.
  enabled: false
  # How Prometheus finds the pods.
  scrape: podMonitor
  # The PodMonitor.
  podMonitors:
    # Labels by which your Prometheus selects PodMonitors: `release: prometheus`.
    labels: {}
    # Time between two scrapes. Unset or 0: that of your Prometheus.
    intervalSeconds: null
    # Time limit of one scrape, at most the interval. Unset or 0: that of your Prometheus.
    timeoutSeconds: null
  # The alerts.
  alerts:
    # Labels by which your Prometheus selects PrometheusRules: `release: prometheus`.
    labels: {}
    # Names of alerts to leave out: `[KafkaWritesSlow]`.
    disabled: []
    # Thresholds by the name of the alert: `KafkaWritesSlow: 500`.
    thresholds: {}
  # The dashboards.
  dashboards:
    # Labels by which the sidecar of Grafana finds dashboards.
    labels:
      grafana_dashboard: "1"
    # Annotations for the sidecar: `grafana_folder: Kafka`.
    annotations: {}
  # A pod that measures consumer lag, and tests the brokers. Its image, properties and all else that is not here
  # are those of `provisioning`.
  lag:
    # Deploy this pod.
    enabled: false
    # Write a small message to each broker every second, and read it back. `false`: only measure consumer
    # groups.
    probe: true
    # Report the lag of each partition too. `false`: only that of each topic, which takes fewer series and less
    # memory.
    partitions: true
    # Consumer groups to leave out. A final `*` matches any ending.
    ignoredGroups: ["console-consumer-*"]
    # CPU and memory.
    resources:
      # Resources that are reserved on the node. The memory request defaults to the limit.
      requests:
        cpu: 100m
      # Maximum that the container may use. There is no CPU limit by default, because throttling increases
      # latency.
      limits:
        memory: 512Mi
    # The port that Prometheus scrapes.
    port: 9404
  # Service level objectives (SLOs), in percent. Alerts warn before one is missed. They need `lag`.
  objectives:
    # Messages that brokers accept.
    writes: 99.9
    # Messages that consumers get.
    reads: 99.9
    # Messages that consumers get within a second.
    latency: 99.0
    # Consumer groups that are not behind. The threshold of the alert `KafkaConsumersBehind` says what that
    # means.
    lag: 99.0

# Changes in stages under Argo CD and Flux.
gitops:
  # A Job that runs `cpgen apply` before each sync, so that one merge carries out a change in stages. Unset: the
  # tool applies every change at once.
  runner: null

# Names of the rendered objects.
naming:
  # The naming scheme. Change it only before the first installation: other names create new, empty disks.
  style: cpgen
  # Name of the Helm release whose object names are kept. Unset: the platform's `name`. Only for
  # `cp-helm-charts`.
  release: null
  # `nameOverride` and `fullnameOverride` of the release, by component (`kafka`, `connect-mongo`). Only for
  # `cp-helm-charts`.
  overrides: {}
  # Names, selectors and folders of nodes that another program has made, for `kafka`, `kafka-POOL` and `kraft`.
  # `cpgen import bitnami --in-place` writes them. They must never change.
  keep: {}

# Your own manifests, such as an ExternalSecret. They are validated, labelled, patched and pruned with the
# platform. A Secret may have no data.
extraObjects: []

# Patches for rendered objects, for fields that have no setting.
patches: []

# Risks and points of no return that you have reviewed, each with your reason. `cpgen diff` prints the keys. A
# key accepts one risk, and only in the change that adds it.
accept: {}

# Your own settings for the templates of `--templates`, which see them as `platform.extra`.
extra: {}
