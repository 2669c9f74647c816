apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data: { greeting: hello }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations:
    convoy.kumodo.io/sync-wave: '1'
spec:
  minReadySeconds: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata:
      labels: { app: web }
      # The simulated pods of `make demo` pull no image, and fail by this annotation.
      annotations: { convoy.kumodo.io/test-fail: image-pull }
    spec:
      containers:
        - name: main
          image: registry.k8s.io/pause:does-not-exist
          envFrom: [{ configMapRef: { name: web } }]
