# Image of the controller and the webhook.
image: convoy:VERSION
# Such as [{name: registry}].
imagePullSecrets: []
replicas: 2
# Manage only the Releases in the namespace of this Helm release, without rights in others.
namespaced: false
# Health rules for operators such as cert-manager (docs/health-rules.md).
healthRules: true
controller:
  # More flags (docs/operations.md), such as [--render-store=none].
  args: []
webhook:
  args: []
