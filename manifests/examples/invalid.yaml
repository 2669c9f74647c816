# Only the webhook finds this error: two objects of the source are the same one.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata:
  name: invalid
spec:
  source:
    inline: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: greeting}
      data: {text: hello}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: greeting}
      data: {text: goodbye}
