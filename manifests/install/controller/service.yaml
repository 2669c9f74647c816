apiVersion: v1
kind: Service
metadata:
  name: convoy-controller
  namespace: convoy-system
  labels: { app.kubernetes.io/name: convoy-controller, app.kubernetes.io/part-of: convoy }
spec:
  selector: { app.kubernetes.io/name: convoy-controller }
  ports:
    - { name: http, port: 80, targetPort: http, protocol: TCP }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: convoy-controller, namespace: convoy-system }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: convoy-controller }
