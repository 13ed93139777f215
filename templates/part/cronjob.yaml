apiVersion: batch/v1
kind: CronJob
{% include "part/metadata.yaml" %}
# One space for each level, so that the pod template has the depth of other workloads.
spec:
 schedule: {{ object.schedule }}
 suspend: {{ object.suspend }}
 concurrencyPolicy: Forbid
 jobTemplate:
  metadata:
   labels: {{ object.jobLabels | json }}
  spec:
   backoffLimit: {{ object.backoffLimit }}
   ttlSecondsAfterFinished: {{ object.ttlSecondsAfterFinished }}
{% if object.activeDeadlineSeconds %}
   activeDeadlineSeconds: {{ object.activeDeadlineSeconds }}
{% endif %}
   template:
{% include "part/pod.yaml" %}
