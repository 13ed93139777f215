apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{% include "part/metadata.yaml" %}
spec:
  selector:
    matchLabels:
      cpgen.dev/platform: {{ object.platform }}
  podMetricsEndpoints:
    - port: metrics
{% if object.interval %}
      interval: {{ object.interval }}
{% endif %}
{% if object.scrapeTimeout %}
      scrapeTimeout: {{ object.scrapeTimeout }}
{% endif %}
      # The labels are those that Confluent's dashboards expect.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          targetLabel: job
{% for one in object.jobs %}
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          regex: {{ one.component }}
          targetLabel: job
          replacement: {{ one.job }}
{% endfor %}
{% for one in object.clusters %}
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_label_cpgen_dev_cluster]
          regex: {{ one.pattern }}
          targetLabel: {{ one.label }}
{% endfor %}
        - targetLabel: env
          replacement: {{ object.environment }}
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
