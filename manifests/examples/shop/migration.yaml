apiVersion: batch/v1
kind: Job
metadata:
  name: migrate-schema-v14
  namespace: shop
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '2'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
spec:
  backoffLimit: 4
  activeDeadlineSeconds: 600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: migrate
        app.kubernetes.io/part-of: shop
    spec:
      serviceAccountName: shop
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: migrate
          image: registry.example.com/shop/migrate:14.0.2
          args: [up, --to=14, --wait-for-database=2m]
          env:
            - name: DATABASE_HOST
              value: database.shop.svc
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
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
