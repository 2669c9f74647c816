# Redis operators: Redis Enterprise, OT Redis Operator, Dragonfly. Kinds without a status (RedisFailover of
#  Spotahome) need no rule.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: redis
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its pods run and replicate, or its resources are created and it has 0 replicas.
    # Source: checked against dragonflydb/dragonfly-operator at b28637d (2026-06-12):
    #  api/v1alpha1/dragonfly_types.go, internal/controller/dragonfly_controller.go,
    #  internal/controller/dragonfly_instance.go.
    - target: { group: dragonflydb.io, kind: Dragonfly }
      progressing: >-
        !has(status.phase) || !(has(spec.replicas) && spec.replicas == 0)
        && (!(status.phase in ['Ready', 'ready']) || has(status.isRollingUpdate) && status.isRollingUpdate)
      healthy: 'true'
      message: >-
        has(status.phase) ? 'phase ' + status.phase + (has(status.isRollingUpdate) && status.isRollingUpdate
        ? ', rolling update' : '') : 'no phase'
