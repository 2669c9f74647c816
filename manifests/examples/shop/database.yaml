apiVersion: v1
kind: Secret
metadata:
  name: database
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '1'
    convoy.kumodo.io/sync-strategy: waitForHealthy
type: kubernetes.io/basic-auth
stringData:
  username: shop
  password: an-example-not-a-password
---
apiVersion: v1
kind: Service
metadata:
  name: database
  namespace: shop
  labels:
    app.kubernetes.io/name: database
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '1'
    convoy.kumodo.io/sync-strategy: waitForHealthy
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: database
  ports:
    - name: postgres
      port: 5432
      targetPort: postgres
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: database
  namespace: shop
  labels:
    app.kubernetes.io/name: database
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '1'
    convoy.kumodo.io/sync-strategy: waitForHealthy
spec:
  serviceName: database
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: database
  template:
    metadata:
      labels:
        app.kubernetes.io/name: database
        app.kubernetes.io/part-of: shop
    spec:
      serviceAccountName: shop
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: postgres
          image: docker.io/library/postgres:18.1
          ports:
            - name: postgres
              containerPort: 5432
          env:
            - name: POSTGRES_DB
              value: shop
            - name: POSTGRES_USER
              valueFrom:
                secretKeyRef:
                  name: database
                  key: username
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: database
                  key: password
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
          readinessProbe:
            exec:
              command: [pg_isready, --username=shop, --dbname=shop]
            periodSeconds: 5
          livenessProbe:
            tcpSocket:
              port: postgres
            initialDelaySeconds: 30
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
            - name: run
              mountPath: /var/run/postgresql
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: run
          emptyDir: {}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
