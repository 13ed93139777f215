name: orders
namespace: streaming
platform:
  version: 8.3.0
  edition: enterprise
  license: { secret: confluent-license, key: license.txt }
kraft:
  replicas: 3
  placement: { zones: required }
  storage: { metadata: { size: 10Gi, class: fast } }
kafka:
  replicas: 3
  placement: { zones: required }
  resources: { requests: { cpu: "2" }, limits: { memory: 8Gi } }
  storage:
    disk0: { size: 500Gi, class: fast }
  listeners:
    external:
      port: 9094
      expose: { loadBalancer: { host: "b{id}.orders.example.com" } }
schemaRegistry:
  replicas: 2
connect:
  replicas: 2
restProxy:
  replicas: 2
  expose: { loadBalancer: {} }
ksql:
  replicas: 2
  placement: { zones: required }
  storage: { state: { size: 50Gi, class: fast } }
controlCenter:
  enabled: true
  expose: { loadBalancer: {} }
  storage:
    data: { size: 50Gi, class: fast }
    prometheus: { size: 200Gi, class: fast }
