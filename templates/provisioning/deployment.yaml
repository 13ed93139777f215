{% include "part/deployment.yaml" %}
