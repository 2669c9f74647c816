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
    spec:
      containers:
        - name: main
          image: registry.k8s.io/pause:3.10
          envFrom: [{ configMapRef: { name: web } }]
