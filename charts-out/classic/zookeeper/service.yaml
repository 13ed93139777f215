# Source: cpgen/zookeeper/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: cp-zookeeper
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: cp
  ports:
  - name: client
    port: 2181
    protocol: TCP
    targetPort: client
  - name: peer
    port: 2888
    protocol: TCP
    targetPort: peer
  - name: election
    port: 3888
    protocol: TCP
    targetPort: election
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
