apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{% include "part/metadata.yaml" %}
spec:
  podSelector:
    matchLabels: {{ object.selector | json }}
  policyTypes: [Ingress]
  ingress: {{ object.ingress | json }}
