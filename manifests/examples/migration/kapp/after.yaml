apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: shop }
spec:
  syncPolicy:
    defaultStrategy: waitForHealthy
  mutations:
    - type: mergePatch # the label that kapp has added to the selector, which cannot change
      target: { group: apps }
      mergePatch:
        spec:
          selector: { matchLabels: { kapp.k14s.io/app: '1700000000000000000' } }
          template: { metadata: { labels: { kapp.k14s.io/app: '1700000000000000000' } } }
  source:
    inline: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate, annotations: {convoy.kumodo.io/update-policy: Recreate}}
      spec:
        template:
          spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.37", command: ["true"]}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {convoy.kumodo.io/sync-wave: "1"}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}
