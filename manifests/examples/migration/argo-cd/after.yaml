apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: shop }
spec:
  content: { compatibility: [ArgoCD] }
  source:
    inline: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: backup, annotations: {argocd.argoproj.io/hook: PreSync}}
      spec:
        template:
          spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.37", command: ["true"]}]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, annotations: {argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}}
      data: {currency: EUR}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {argocd.argoproj.io/sync-wave: "1"}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}
