apiVersion: apps/v1
kind: Deployment
metadata:
  name: convoy-webhook
  namespace: convoy-system
  labels: { app.kubernetes.io/name: convoy-webhook, app.kubernetes.io/part-of: convoy }
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: convoy-webhook }
  template:
    metadata:
      labels: { app.kubernetes.io/name: convoy-webhook, app.kubernetes.io/part-of: convoy }
    spec:
      serviceAccountName: convoy-webhook
      terminationGracePeriodSeconds: 30
      # No user id: the image names one, and OpenShift chooses its own.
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
                  matchLabels: { app.kubernetes.io/name: convoy-webhook }
      containers:
        - name: webhook
          image: convoy:0.3.0
          # A node would look for this name on Docker Hub. With an image in a registry, add the component ../pulled.
          imagePullPolicy: Never
          command: [node, --max-semi-space-size=2, --heap-growing-percent=25, --no-sparkplug, webhook/main.js]
          args: [--namespace=convoy-system]
          ports:
            - { name: https, containerPort: 8443, protocol: TCP }
          # The webhook starts to listen when it has its certificate.
          startupProbe:
            httpGet: { path: /healthz, port: https, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /healthz, port: https, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: https, scheme: HTTPS }
            periodSeconds: 5
            timeoutSeconds: 5
          # Wait until the Service no longer sends requests to this pod.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
