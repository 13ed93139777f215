# Source: cpgen/kafka/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: cp-kafka
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: broker
    cpgen.dev/platform: cp
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: internal
    port: 9092
    protocol: TCP
    targetPort: internal
  - name: external
    port: 9094
    protocol: TCP
    targetPort: external
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
