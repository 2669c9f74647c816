# Cluster API: core, bootstrap, control planes, add-ons, the operator, and the infrastructure of the most used
#  providers. The rules read both contracts: that of v1beta1 (status.ready, failureReason, conditions with a
#  severity) and that of v1beta2 (status.initialization, conditions without).
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: cluster-api
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its last operation succeeded, and it is provisioned, or available with nothing to install.
    # Source: checked against metal3-io/baremetal-operator at 02aa505 (2026-08-20):
    #  apis/metal3.io/v1alpha1/baremetalhost_types.go, internal/controller/metal3.io/baremetalhost_controller.go.
    - target: { group: metal3.io, kind: BareMetalHost }
      degraded: >-
        has(status.operationalStatus) && status.operationalStatus == 'error'
      progressing: >-
        !has(status.provisioning) || !has(status.provisioning.state)
        || !(status.provisioning.state in ['available', 'ready', 'provisioned', 'externally provisioned', 'unmanaged'])
        || has(status.operationalStatus) && status.operationalStatus in ['servicing', 'delayed']
        || status.provisioning.state in ['available', 'ready'] && has(spec.online) && spec.online
        && (has(spec.image) && has(spec.image.url) && spec.image.url != '' || has(spec.customDeploy)
        && has(spec.customDeploy.method) && spec.customDeploy.method != '')
      healthy: >-
        status.provisioning.state in ['available', 'ready', 'provisioned', 'externally provisioned', 'unmanaged']
      message: >-
        has(status.errorMessage) && status.errorMessage != '' ? status.errorMessage
        : has(status.operationalStatus) && status.operationalStatus in ['servicing', 'delayed']
        ? status.operationalStatus : has(status.provisioning) && has(status.provisioning.state) ? 'state '
        + status.provisioning.state : 'no state'

    # Healthy: its machines are as many as the MachineHealthCheck expects, and healthy.
    # Source: checked against kubernetes-sigs/cluster-api at ae7ff04 (2026-08-21):
    #  api/core/v1beta2/machinehealthcheck_types.go,
    #  core/reconcilers/machinehealthcheck/machinehealthcheck_controller.go.
    - target: { group: cluster.x-k8s.io, kind: MachineHealthCheck }
      degraded: >-
        has(status.expectedMachines) && (has(status.currentHealthy) ? status.currentHealthy : 0) < status.expectedMachines
        || has(status.conditions) && status.conditions.exists(c, c.type == 'RemediationAllowed' && c.status == 'False')
      progressing: >-
        !has(status.expectedMachines) && !(has(status.conditions)
        && status.conditions.exists(c, c.type == 'RemediationAllowed'))
      healthy: 'true'
      message: >-
        has(status.currentHealthy) ? string(status.currentHealthy) + ' healthy machines' : 'no healthy machine'

    # Healthy: it is Ready. In v1beta2, this condition is in status.deprecated.v1beta1. The phase Scaling does not
    #  count, because an autoscaler may change the size at any time.
    # Source: checked against kubernetes-sigs/cluster-api at ae7ff04 (2026-08-21):
    #  api/core/v1beta2/machinepool_types.go, core/reconcilers/machinepool/machinepool_controller.go,
    #  core/reconcilers/machinepool/machinepool_controller_phases.go.
    - target: { group: cluster.x-k8s.io, kind: MachinePool }
      degraded: >-
        has(status.phase) && status.phase == 'Failed' || ((has(status.conditions) ? status.conditions : [])
        + (has(status.deprecated) && has(status.deprecated.v1beta1) && has(status.deprecated.v1beta1.conditions)
        ? status.deprecated.v1beta1.conditions : [])).exists(c, c.type == 'Ready' && c.status == 'False'
        && has(c.severity) && c.severity == 'Error')
      progressing: >-
        !((has(status.conditions) ? status.conditions : []) + (has(status.deprecated)
        && has(status.deprecated.v1beta1) && has(status.deprecated.v1beta1.conditions)
        ? status.deprecated.v1beta1.conditions : [])).exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.phase) ? 'phase ' + status.phase : 'no phase'
