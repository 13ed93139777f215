apiVersion: apps/v1
kind: Deployment
metadata:
  name: argocd-repo-server
spec:
  template:
    spec:
      containers:
        - name: cpgen
          image: REGISTRY/cpgen:0.6.0
          command: [/var/run/argocd/argocd-cmp-server]
          securityContext:
            runAsNonRoot: true
            runAsUser: 999
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: var-files, mountPath: /var/run/argocd }
            - { name: plugins, mountPath: /home/argocd/cmp-server/plugins }
            - { name: cpgen-plugin, mountPath: /home/argocd/cmp-server/config }
            - { name: cpgen-tmp, mountPath: /tmp }
      volumes:
        - { name: cpgen-plugin, configMap: { name: cpgen-plugin } }
        - { name: cpgen-tmp, emptyDir: {} }
