{% include "part/configmap.yaml" %}
