apiVersion: policy/v1
kind: PodDisruptionBudget
{% include "part/metadata.yaml" %}
spec:
  maxUnavailable: {{ object.maxUnavailable }}
  selector:
    matchLabels: {{ object.selector | json }}
