# CloudNativePG.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: cloudnative-pg
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its phase is healthy, it is Ready, all instances are ready, and archiving does not fail. A hibernated
    #  one is Healthy, with a message.
    # Source: checked against cloudnative-pg/cloudnative-pg at a95a534 (2026-08-21): api/v1/cluster_types.go,
    #  internal/controller/cluster_controller.go, pkg/reconciler/hibernation/status.go.
    - target: { group: postgresql.cnpg.io, kind: Cluster }
      degraded: >-
        has(status.phase)
        && (status.phase in ['Failing over', 'Invalid cluster definition', 'Unable to create required cluster objects', 'Cluster has incomplete or invalid image catalog']
        || status.phase.startsWith('Cluster cannot ') || status.phase.contains('unrecoverable'))
        || has(status.conditions) && status.conditions.exists(c, c.type == 'ContinuousArchiving' && c.status == 'False')
        && !status.conditions.exists(c, c.type == 'cnpg.io/hibernation')
      progressing: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'cnpg.io/hibernation'
        && c.status == 'False') || !(has(status.conditions)
        && status.conditions.exists(c, c.type == 'cnpg.io/hibernation' && c.status == 'True'))
        && (!has(status.phase) || status.phase != 'Cluster in healthy state' || !has(status.readyInstances)
        || status.readyInstances < spec.instances || has(status.conditions)
        && status.conditions.exists(c, c.type == 'Ready' && c.status != 'True'))
      healthy: >-
        has(status.phase) && status.phase == 'Cluster in healthy state' || has(status.conditions)
        && status.conditions.exists(c, c.type == 'cnpg.io/hibernation' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'cnpg.io/hibernation'
        && c.status == 'True') ? 'hibernated' : has(status.conditions)
        && status.conditions.exists(c, c.type == 'cnpg.io/hibernation' && c.status == 'False')
        && has(status.phase) && status.phase == 'Cluster in healthy state' ? 'hibernation has begun'
        : has(status.conditions) && has(status.phase) && status.phase == 'Cluster in healthy state'
        && status.conditions.exists(c, c.type == 'ContinuousArchiving' && c.status == 'False')
        ? status.conditions.filter(c, c.type == 'ContinuousArchiving').map(c, 'archiving fails'
        + (has(c.message) ? ': ' + c.message : ''))[0]
        : has(status.phase) ? status.phase + (has(status.phaseReason) && status.phaseReason != '' ? ': '
        + status.phaseReason : '') : 'no phase'
