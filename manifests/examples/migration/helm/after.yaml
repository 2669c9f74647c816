apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: shop }
spec:
  source:
    inline: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
        annotations: {convoy.kumodo.io/hook: preSync, convoy.kumodo.io/sync-wave: "5"}
      spec:
        template:
          spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.37", command: ["true"]}]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, annotations: {convoy.kumodo.io/prune: disabled}}
      data: {currency: EUR}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}
