name: depot
namespace: released
platform: { version: 8.3.0 }
gitops:
  runner: { tool: argocd, image: "registry.example.com/cpgen:0.6.0-runner", alwaysRoll: true }
kraft: { clusterId: MkU3OEVBNTcwNTJENDM2Qg }
kafka: { rollGate: { closeBudget: true }, storage: { disk0: { class: standard, attributesClass: gold } } }
schemaRegistry: { enabled: false }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
