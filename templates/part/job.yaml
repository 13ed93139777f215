apiVersion: batch/v1
kind: Job
{% include "part/metadata.yaml" %}
spec:
  backoffLimit: {{ object.backoffLimit }}
  ttlSecondsAfterFinished: {{ object.ttlSecondsAfterFinished }}
{% if object.activeDeadlineSeconds %}
  activeDeadlineSeconds: {{ object.activeDeadlineSeconds }}
{% endif %}
  template:
{% include "part/pod.yaml" %}
