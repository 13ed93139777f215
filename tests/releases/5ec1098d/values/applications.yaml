name: mill
namespace: released
platform: { version: 8.4.0 }
security: { mode: strict }
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }
kafka: { listeners: { apps: { port: 9099, tls: { clientAuth: required } } } }
schemaRegistry: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
provisioning: { deadlineSeconds: 600, watcher: { always: true } }
users:
  CN=reports:
    acls: [{ topic: orders, operations: [Read] }, { group: reports, operations: [Read] }]
    binding: { namespace: web }
connectors:
  orders: { state: absent, offsets: { id: retire-1, delete: true } }
