# Source: cpgen/kraft/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: cp-kraft
  labels:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.2"
    app.kubernetes.io/managed-by: cpgen
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kraft
    app.kubernetes.io/component: controller
    cpgen.dev/platform: cp
  ports:
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
