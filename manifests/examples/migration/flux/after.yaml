apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: database }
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
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: web }
spec:
  syncPolicy:
    dependsOn: [{ name: database }]
  source:
    inline: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}
