# Source: cpgen/kafka/service-external-2.yaml
apiVersion: v1
kind: Service
metadata:
  name: cp-kafka-external-2
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: NodePort
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: cp
    statefulset.kubernetes.io/pod-name: cp-kafka-2
  ports:
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
    nodePort: 31092
