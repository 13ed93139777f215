# Argo CD applies what was rendered into the branch `rendered`.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: kafka-prod
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://git.example.com/team/kafka.git
    targetRevision: rendered
    path: prod
    # With the plugin in argocd-plugin/, Argo CD renders values.yaml itself:
    #   targetRevision: main
    #   path: environments/prod
    #   plugin: { name: cpgen }
  destination:
    server: https://kubernetes.default.svc
    namespace: kafka-prod
  syncPolicy:
    automated: { prune: true }
    syncOptions: [CreateNamespace=true]
    # Without `refresh`, a correction or a revert waits until all retries of the failed commit have failed.
    retry: { limit: 5, refresh: true }
