# Gardener.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: gardener
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its members are ready, and neither backups nor its last operation have failed. If it is scaled to
    #  zero, its conditions keep their last values and do not count.
    # Source: checked against gardener/etcd-druid at 5b90b4a (2026-07-23): api/core/v1alpha1/etcd.go,
    #  internal/controller/etcd/reconcile_status.go, internal/health/condition/builder.go.
    - target: { group: druid.gardener.cloud, kind: Etcd }
      degraded: >-
        has(status.lastOperation) && has(status.lastOperation.state) && status.lastOperation.state == 'Error'
        || !(has(spec.replicas) && spec.replicas == 0) && has(status.conditions)
        && status.conditions.exists(c, c.type in ['Ready', 'BackupReady'] && c.status == 'False')
      progressing: >-
        !has(status.ready) || !status.ready || !(has(spec.replicas) && spec.replicas == 0)
        && has(status.conditions) && status.conditions.exists(c, c.type == 'AllMembersReady'
        && c.status == 'False')
      healthy: >-
        status.ready
      message: >-
        has(status.lastOperation) && has(status.lastOperation.state) && status.lastOperation.state == 'Error'
        && has(status.lastOperation.description) ? status.lastOperation.description : has(spec.replicas)
        && spec.replicas == 0 ? 'scaled to zero' : has(status.conditions)
        ? (status.conditions.filter(c, c.type in ['Ready', 'AllMembersReady', 'BackupReady']
        && c.status != 'True').map(c, c.reason + ': ' + c.message) + ['ready'])[0] : 'no conditions'

    # Healthy: it is installed where it is required. That it is not required somewhere is normal.
    # Source: checked against gardener/gardener at b312835 (2026-08-21):
    #  pkg/apis/operator/v1alpha1/types_extension.go,
    #  pkg/operator/controller/extension/extension/reconciler_reconcile.go.
    - target: { group: operator.gardener.cloud, kind: Extension }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, (c.type == 'Installed'
        || c.type.endsWith('Healthy')) && c.status == 'False' && !(has(c.reason) && c.reason == 'NoGardenFound'))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Installed' && c.status == 'True')
        || status.conditions.exists(c, c.type.endsWith('Healthy') && c.status != 'True')
      healthy: >-
        status.conditions.exists(c, c.type == 'Installed' && c.status == 'True')
      message: >-
        has(status.conditions) ? (status.conditions.filter(c, (c.type == 'Installed' || c.type.endsWith('Healthy'))
        && c.status != 'True').map(c, c.reason + ': ' + c.message) + ['installed'])[0] : 'no conditions'
