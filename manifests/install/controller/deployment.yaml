apiVersion: apps/v1
kind: Deployment
metadata:
  name: convoy-controller
  namespace: convoy-system
  labels:
    app.kubernetes.io/name: convoy-controller
    app.kubernetes.io/part-of: convoy
    app.kubernetes.io/version: 0.3.0
spec:
  # One replica is active, and the other one is on standby.
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: convoy-controller }
  template:
    metadata:
      labels: { app.kubernetes.io/name: convoy-controller, app.kubernetes.io/part-of: convoy }
    spec:
      serviceAccountName: convoy-controller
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
                  matchLabels: { app.kubernetes.io/name: convoy-controller }
      containers:
        - name: controller
          image: convoy:0.3.0
          # A node would look for this name on Docker Hub. With an image in a registry, add the component ../pulled.
          imagePullPolicy: Never
          # Node would not collect the processes that git leaves behind.
          command:
            [
              tini,
              --,
              node,
              --max-semi-space-size=8,
              --heap-growing-percent=25,
              --no-sparkplug,
              controller/main.js,
            ]
          # Releases without spec.serviceAccountName act as this ServiceAccount of their namespace, and not with the rights of
          # the controller.
          args: [--leader-elect-namespace=convoy-system, --default-service-account=deployer]
          env:
            - { name: SSL_CERT_DIR, value: /etc/convoy/ca }
          # For HTTPS_PROXY and other variables that may contain a password.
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
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 50m, memory: 96Mi, ephemeral-storage: 2Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: work, mountPath: /tmp }
            - { name: convoy-ca, mountPath: /etc/convoy/ca, readOnly: true }
      volumes:
        # Fetched sources, and the files that kustomize and helm read. Usually a few MiB. The limit covers the worst
        # case: a cache of 512 MiB, 16 fetches with a repository and an archive of 256 MiB each, and the renders.
        - name: work
          emptyDir: { sizeLimit: 10Gi }
        # Private certificate authorities.
        - name: convoy-ca
          configMap: { name: convoy-ca, optional: true }
