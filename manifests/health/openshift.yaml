# OpenShift.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: openshift
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its rollout is complete, and all replicas are updated and available. With spec.test, no replica is
    #  left.
    # Source: checked against openshift/openshift-controller-manager at 26d20fe (2026-03-08):
    #  vendor/github.com/openshift/api/apps/v1/types.go, pkg/apps/deploymentconfig/deploymentconfig_controller.go.
    - target: { group: apps.openshift.io, kind: DeploymentConfig }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Progressing' && c.status == 'False'
        && has(c.reason)
        && c.reason in ['ProgressDeadlineExceeded', 'ReplicationControllerCreateError', 'RolloutCancelled'])
      progressing: >-
        !has(status.replicas) || !has(spec.replicas) || [status.replicas, has(status.updatedReplicas)
        ? status.updatedReplicas : 0, has(status.availableReplicas) ? status.availableReplicas
        : 0].exists(n, n != (has(spec.test) && spec.test ? 0 : spec.replicas)) || has(spec.test) && spec.test
        && !(has(status.latestVersion) && status.latestVersion > 0) || has(status.conditions)
        && status.conditions.exists(c, c.type == 'Progressing' && !(has(c.reason)
        && c.reason in ['NewReplicationControllerAvailable', 'DeploymentConfigPaused']))
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Progressing'
        && c.status == 'False') ? status.conditions.filter(c, c.type == 'Progressing'
        && c.status == 'False').map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.availableReplicas) ? string(status.availableReplicas) + ' available replicas'
        : 'no replica is available'
