apiVersion: apps/v1
kind: StatefulSet
{% include "part/metadata.yaml" %}
spec:
  replicas: {{ workload.replicas }}
  serviceName: {{ workload.headlessService }}
  podManagementPolicy: {{ workload.podManagement }}
  updateStrategy: {{ workload.updateStrategy | json }}
  minReadySeconds: {{ workload.minReadySeconds }}
  revisionHistoryLimit: {{ workload.revisionHistoryLimit }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels: {{ workload.selector | json }}
  template:
{% include "part/pod.yaml" %}
{% if workload.claims %}
  volumeClaimTemplates:
{% for claim in workload.claims %}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: {{ claim.name }}
{% if claim.labels %}
        labels: {{ claim.labels | json }}
{% endif %}
{% if claim.annotations %}
        annotations: {{ claim.annotations | json }}
{% endif %}
      spec: {{ claim.spec | json }}
{% endfor %}
{% endif %}
