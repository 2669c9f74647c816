# Agones.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: agones
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: each game server is ready or in use.
    # Source: checked against googleforgames/agones at b19d5fe (2026-03-04): pkg/apis/agones/v1/fleet.go,
    #  pkg/fleets/controller.go.
    - target: { group: agones.dev, kind: Fleet }
      progressing: >-
        !has(status.replicas) || status.replicas < (has(spec.replicas) ? spec.replicas : 0)
        || (has(status.readyReplicas) ? status.readyReplicas : 0)
        + (has(status.reservedReplicas) ? status.reservedReplicas : 0)
        + (has(status.allocatedReplicas) ? status.allocatedReplicas : 0) < status.replicas
      healthy: 'true'
      message: >-
        (has(status.readyReplicas) ? string(status.readyReplicas) : '0') + ' ready, '
        + (has(status.allocatedReplicas) ? string(status.allocatedReplicas) : '0') + ' in use'
