name: shop
namespace: released
platform: { version: 8.3.0 }
security: { mode: strict }
gitops:
  runner: { tool: argocd, image: "registry.example.com/cpgen:0.6.0-runner" }
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w, replicas: 1 }
schemaRegistry: { enabled: false }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
topics:
  refunds: {}
users:
  web:
    authentication: { scramSha512: { secret: web, key: password } }
    acls: [{ topic: refunds, operations: [Write] }]
    binding: { namespace: web }
