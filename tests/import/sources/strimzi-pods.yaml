apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: mill }
spec:
  kafka:
    version: 3.9.0
    replicas: 3
    storage: { type: persistent-claim, size: 20Gi }
    listeners: [{ name: plain, port: 9092, type: internal, tls: false }]
    readinessProbe: { initialDelaySeconds: 20, timeoutSeconds: 7 }
    template:
      pod:
        metadata: { labels: { team: mill } }
        priorityClassName: high
        securityContext: { runAsUser: 1001, fsGroup: 1001 }
        tolerations: [{ key: dedicated, operator: Equal, value: kafka, effect: NoSchedule }]
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { strimzi.io/name: mill-kafka } } }
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            labelSelector: { matchExpressions: [{ key: strimzi.io/name, operator: In, values: [mill-kafka] }] }
  zookeeper: { replicas: 3, storage: { type: persistent-claim, size: 5Gi } }
