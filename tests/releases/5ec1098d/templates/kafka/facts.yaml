apiVersion: v1
kind: ConfigMap
{% include "part/metadata.yaml" %}
data:
  facts: {{ platform.name ~ " " ~ platform.version ~ " " ~ workload.name ~ " " ~ workload.replicas }}
