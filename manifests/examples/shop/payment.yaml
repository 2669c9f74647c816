apiVersion: v1
kind: Service
metadata:
  name: payment
  namespace: shop
  labels:
    app.kubernetes.io/name: payment
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '3'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
spec:
  selector:
    app.kubernetes.io/name: payment
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payment
  namespace: shop
  labels:
    app.kubernetes.io/name: payment
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '3'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: payment
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: payment
        app.kubernetes.io/part-of: shop
        shop.example.com/tier: service
    spec:
      serviceAccountName: shop
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: payment
          image: registry.example.com/shop/payment:1.19.3
          ports:
            - name: http
              containerPort: 8080
          envFrom:
            - configMapRef:
                name: settings
          readinessProbe:
            httpGet:
              path: /ready
              port: http
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /live
              port: http
            initialDelaySeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
