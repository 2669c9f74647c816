apiVersion: v1
kind: Service
metadata:
  name: shipping
  namespace: shop
  labels:
    app.kubernetes.io/name: shipping
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '3'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
spec:
  selector:
    app.kubernetes.io/name: shipping
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shipping
  namespace: shop
  labels:
    app.kubernetes.io/name: shipping
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '3'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
spec:
  replicas: 1
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: shipping
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shipping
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
        - name: shipping
          image: registry.example.com/shop/shipping:2.0.7
          ports:
            - name: http
              containerPort: 8080
          envFrom:
            - configMapRef:
                name: settings
          env:
            - name: DATABASE_USER
              valueFrom:
                secretKeyRef:
                  name: database
                  key: username
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: database
                  key: password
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
              cpu: 50m
              memory: 96Mi
            limits:
              memory: 96Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
