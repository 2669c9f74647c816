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
webhook:
  args: []
  env: []
  volumes: []
  volumeMounts: []
  # The API server has to reach it. On private GKE clusters, 10250 is open.
  port: 8443
  # Gives wave annotations to objects that other tools create. GKE Autopilot refuses it.
  syncWave: true
# The dashboard for a team (docs/guides/shared-dashboard.md). It runs only if it has an address.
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
