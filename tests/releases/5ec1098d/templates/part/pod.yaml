    metadata:
      labels: {{ workload.podLabels | json }}
      annotations: {{ workload.podAnnotations | json }}
    spec:
      serviceAccountName: {{ workload.serviceAccount }}
      automountServiceAccountToken: {{ workload.mountToken }}
      enableServiceLinks: false
      restartPolicy: {{ workload.restartPolicy | json }}
      terminationGracePeriodSeconds: {{ workload.terminationGracePeriodSeconds }}
      priorityClassName: {{ workload.priorityClass | json }}
{% if workload.podSecurityContext %}
      securityContext: {{ workload.podSecurityContext | json }}
{% endif %}
{% if platform.pullSecrets %}
      imagePullSecrets:
{% for secret in platform.pullSecrets %}
        - name: {{ secret }}
{% endfor %}
{% endif %}
{% if workload.nodeSelector %}
      nodeSelector: {{ workload.nodeSelector | json }}
{% endif %}
{% if workload.tolerations %}
      tolerations: {{ workload.tolerations | json }}
{% endif %}
      affinity: {{ workload.affinity | json }}
{% if workload.topologySpreadConstraints %}
      topologySpreadConstraints: {{ workload.topologySpreadConstraints | json }}
{% endif %}
{% if workload.initContainers %}
      initContainers:
{% for container in workload.initContainers %}
        - {{ container | json }}
{% endfor %}
{% endif %}
      containers:
        - name: {{ workload.component }}
          image: {{ workload.image }}
          imagePullPolicy: {{ platform.pullPolicy }}
          command: ["bash", "/etc/cpgen/config/start.sh"]
{% if object.args %}
          args: {{ object.args | json }}
{% endif %}
          env: {{ workload.env | json }}
{% if workload.envFrom %}
          envFrom: {{ workload.envFrom | json }}
{% endif %}
{% if workload.ports %}
          ports:
{% for port in workload.ports %}
            - name: {{ port.name }}
              containerPort: {{ port.port }}
              protocol: TCP
{% endfor %}
{% endif %}
          startupProbe: {{ workload.startupProbe | json }}
          readinessProbe: {{ workload.readinessProbe | json }}
          livenessProbe: {{ workload.livenessProbe | json }}
          lifecycle: {{ workload.lifecycle | json }}
          resources: {{ workload.resources | json }}
{% if workload.containerSecurityContext %}
          securityContext: {{ workload.containerSecurityContext | json }}
{% endif %}
          volumeMounts: {{ workload.mounts | json }}
{% for container in workload.sidecars %}
        - {{ container | json }}
{% endfor %}
      volumes: {{ workload.volumes | json }}
