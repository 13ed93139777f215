# An Application for values with `gitops.runner: { tool: argocd, alwaysRoll: true }`.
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
  destination:
    server: https://kubernetes.default.svc
    namespace: kafka-prod
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    syncOptions: [CreateNamespace=true]
    # Without `refresh`, a correction or a revert waits until all retries of the failed commit have failed.
    retry: { limit: 10, refresh: true, backoff: { duration: 15s, factor: 2, maxDuration: 3m } }
