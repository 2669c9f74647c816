apiVersion: v1
kind: Service
metadata:
  name: convoy-webhook
  namespace: convoy-system
  labels: { app.kubernetes.io/name: convoy-webhook, app.kubernetes.io/part-of: convoy }
spec:
  selector: { app.kubernetes.io/name: convoy-webhook }
  ports:
    - { name: https, port: 443, targetPort: https, protocol: TCP }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: convoy-webhook, namespace: convoy-system }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: convoy-webhook }
