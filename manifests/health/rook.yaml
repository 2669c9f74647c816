# Rook (Ceph).
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: rook
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is Ready (Connected, if Ceph is external) and the health of Ceph is OK, or its check is disabled.
    #  It can also be WARN if no daemons or copies of data are missing. After an error the phase stays Progressing,
    #  and the state is Error.
    # Source: checked against rook/rook at d0c3b9c (2026-08-21): pkg/apis/ceph.rook.io/v1/types.go,
    #  pkg/operator/ceph/controller/conditions.go, pkg/operator/ceph/cluster/cluster.go,
    #  pkg/operator/ceph/cluster/cephstatus.go.
    - target: { group: ceph.rook.io, kind: CephCluster }
      degraded: >-
        has(status.phase) && status.phase == 'Failure' || has(status.state) && status.state == 'Error'
        || has(status.ceph) && has(status.ceph.health) && (status.ceph.health == 'HEALTH_ERR'
        || status.ceph.health == 'HEALTH_WARN' && has(status.ceph.details)
        && status.ceph.details.exists(code, code.endsWith('_DOWN') || code.endsWith('_DEGRADED')))
      progressing: >-
        !has(status.phase) || !(status.phase in ['Ready', 'Connected']) || !(has(status.ceph)
        && has(status.ceph.health)) && !(has(spec.healthCheck) && has(spec.healthCheck.daemonHealth)
        && has(spec.healthCheck.daemonHealth.status) && has(spec.healthCheck.daemonHealth.status.disabled)
        && spec.healthCheck.daemonHealth.status.disabled)
      healthy: >-
        !has(status.ceph) || !has(status.ceph.health) || status.ceph.health in ['HEALTH_OK', 'HEALTH_WARN']
      message: >-
        has(status.phase) ? 'phase ' + status.phase + (has(status.ceph) && has(status.ceph.health)
        ? ', ' + status.ceph.health : '') + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no phase'
