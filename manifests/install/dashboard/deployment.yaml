apiVersion: apps/v1
kind: Deployment
metadata:
  name: convoy-dashboard
  namespace: convoy-system
  labels:
    app.kubernetes.io/name: convoy-dashboard
    app.kubernetes.io/part-of: convoy
    app.kubernetes.io/version: 0.3.0
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: convoy-dashboard }
  template:
    metadata:
      labels: { app.kubernetes.io/name: convoy-dashboard, app.kubernetes.io/part-of: convoy }
    spec:
      serviceAccountName: convoy-dashboard
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - { key: kubernetes.io/os, operator: NotIn, values: [windows] }
                  - { key: kubernetes.io/arch, operator: In, values: [amd64, arm64] }
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: convoy-dashboard }
      containers:
        - name: dashboard
          image: convoy:0.3.0
          imagePullPolicy: Never
          command: [tini, --, node, --max-semi-space-size=4, --heap-growing-percent=25, dashboard/main.js]
          args: [--namespace=convoy-system]
          env:
            - { name: SSL_CERT_DIR, value: /etc/convoy/ca }
          envFrom:
            - secretRef: { name: convoy-environment, optional: true }
          ports:
            - { name: http, containerPort: 8080, protocol: TCP }
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: work, mountPath: /tmp }
            - { name: convoy-ca, mountPath: /etc/convoy/ca, readOnly: true }
      volumes:
        - name: work
          emptyDir: { sizeLimit: 2Gi }
        - name: convoy-ca
          configMap: { name: convoy-ca, optional: true }
