image: { tag: 3.9.0-debian-12-r1 }
controller: { controllerOnly: true, replicaCount: 3, persistence: { size: 2Gi }, podAntiAffinityPreset: soft }
broker:
  replicaCount: 3
  heapOpts: -Xmx2G
  persistence: { size: 60Gi, storageClass: fast }
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 1
          podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app.kubernetes.io/component: broker } } }
listeners:
  client: { protocol: SASL_SSL, containerPort: 9192 }
  interbroker: { protocol: SSL }
  external: { protocol: SSL, sslClientAuth: requested }
sasl: { enabledMechanisms: SCRAM-SHA-512, client: { users: [miller], passwords: [hunter2] } }
externalAccess: { enabled: true, broker: { service: { type: NodePort, nodePorts: [30100, 30101, 30102], domain: mill.example.com } } }
provisioning: { enabled: true, replicationFactor: 2, topics: [{ name: sacks, partitions: 5 }] }
