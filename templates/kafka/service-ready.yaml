apiVersion: v1
kind: Service
{% include "part/metadata.yaml" %}
spec:
  type: ClusterIP
  clusterIP: None
  selector: {{ object.selector | json }}
