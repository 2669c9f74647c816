# Image of the controller and the webhook.
image: IMAGE
# Those of the image; pods only run on such nodes.
architectures: [amd64, arm64]
# Such as [{name: registry}].
imagePullSecrets: []
replicas: 2
nodeSelector: {}
tolerations: []
# Manage only the Releases in the namespace of this Helm release, without rights in others.
namespaced: false
# Health rules for operators such as cert-manager (docs/reference/health-rules.md).
healthRules: true
# Private certificate authorities (PEM) of sources, registries and proxies.
ca: ''
controller:
  # More flags (docs/operation/controller.md), such as [--render-store=none].
  args: []
  # Such as [{name: HTTPS_PROXY, value: http://proxy.example:3128}].
  env: []
  volumes: []
  volumeMounts: []
  # The memory limit also sets the memory for renders (docs/operation/controller.md).
  resources:
    requests: { cpu: 50m, memory: 96Mi, ephemeral-storage: 2Gi }
    limits: { memory: 1Gi }
  podLabels: {}
  podAnnotations: {}
  priorityClassName: ''
  # Each of nodeAffinity and podAntiAffinity replaces its default, which selects Linux on `architectures`, and prefers separate nodes.
  affinity: {}
  topologySpreadConstraints: []
webhook:
  args: []
  env: []
  volumes: []
  volumeMounts: []
  resources:
    requests: { cpu: 50m, memory: 64Mi }
    limits: { memory: 1Gi }
  podLabels: {}
  podAnnotations: {}
  priorityClassName: ''
  affinity: {}
  topologySpreadConstraints: []
  # For clusters whose API server cannot reach the network of the pods. Each replica needs a node on which the port is free.
  hostNetwork: false
  # The API server has to reach it. On private GKE clusters, 10250 is open.
  port: 8443
  # Gives wave annotations to objects that other tools create. GKE Autopilot refuses it.
  syncWave: true
# The dashboard for a team (docs/guides/dashboard.md). It runs only if it has an address.
dashboard:
  url: ''
  oidcIssuer: ''
  # A Secret with client-id and client-secret.
  oidcSecret: convoy-oidc
  groups: []
  # Such as [--oidc-name-claim=preferred_username].
  args: []
  env: []
  volumes: []
  volumeMounts: []
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { memory: 1Gi }
  podLabels: {}
  podAnnotations: {}
  priorityClassName: ''
  affinity: {}
  topologySpreadConstraints: []
# One NetworkPolicy for each program. It admits connections only to the ports on which the program listens.
networkPolicy:
  enabled: false
  # Who may connect, as in `from` of a NetworkPolicy. An empty list admits everybody.
  controllerFrom: []
  # It must admit your API servers. Otherwise nobody can write a Release.
  # On GKE and AKS, their calls come from the pods konnectivity-agent in kube-system (docs/operation/install.md).
  webhookFrom: []
  dashboardFrom: []
  # Rules as in `egress` of a NetworkPolicy. An empty list allows all: Convoy needs DNS, its clusters and its sources.
  egress: []
# PodMonitors of the Prometheus operator for the controller and the webhook.
podMonitor:
  enabled: false
  # Those by which your Prometheus selects monitors, such as {release: kube-prometheus-stack}.
  labels: {}
  interval: ''
