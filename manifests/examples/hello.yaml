apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: hello }
spec:
  source:
    inline: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: database}
      spec:
        selector: {matchLabels: {app: database}}
        template:
          metadata: {labels: {app: database}}
          spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: frontend
        annotations:
          convoy.kumodo.io/sync-wave: "1"
          convoy.kumodo.io/sync-strategy: waitForHealthy
      data: {greeting: hello}
