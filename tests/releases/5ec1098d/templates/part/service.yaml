apiVersion: v1
kind: Service
{% include "part/metadata.yaml" %}
spec:
  type: {{ object.type }}
  loadBalancerClass: {{ object.loadBalancerClass | json }}
  loadBalancerSourceRanges: {{ object.loadBalancerSourceRanges | json }}
  externalTrafficPolicy: {{ object.externalTrafficPolicy | json }}
  publishNotReadyAddresses: {{ object.publishNotReadyAddresses | json }}
  selector: {{ object.selector | json }}
  ports: {{ object.ports | json }}
