# Open Cluster Management.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: open-cluster-management
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its API server answers. If its agent has stopped to report, it is Unknown.
    # Source: checked against open-cluster-management-io/ocm at 00f84c3 (2026-08-11):
    #  vendor/open-cluster-management.io/api/cluster/v1/types.go, pkg/registration/hub/managedcluster/controller.go,
    #  pkg/registration/hub/lease/controller.go.
    - target: { group: cluster.open-cluster-management.io, kind: ManagedCluster }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.status == 'False'
        && c.type in ['HubAcceptedManagedCluster', 'ManagedClusterConditionAvailable', 'ManagedClusterConditionClockSynced'])
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'ManagedClusterConditionAvailable')
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'ManagedClusterConditionAvailable'
        && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status == 'False'
        || c.type == 'ManagedClusterConditionAvailable') ? status.conditions.filter(c, c.status == 'False'
        || c.type == 'ManagedClusterConditionAvailable').map(c, has(c.message) ? c.message : c.type).join('; ')
        : 'has not joined yet'

    # Healthy: the hub has counted its clusters. A set may be empty.
    # Source: checked against open-cluster-management-io/ocm at 00f84c3 (2026-08-11):
    #  pkg/registration/hub/managedclusterset/controller.go.
    - target: { group: cluster.open-cluster-management.io, kind: ManagedClusterSet }
      progressing: >-
        !has(status.conditions)
      healthy: >-
        has(status.conditions)
      message: >-
        has(status.conditions) ? status.conditions.map(c, has(c.message) ? c.message : c.type).join('; ')
        : 'not counted yet'

    # Healthy: all clusters comply, or no cluster is selected, as for a DaemonSet. The field compliant is missing
    #  until all of them have answered. A disabled policy is Healthy.
    # Source: checked against open-cluster-management-io/governance-policy-propagator at 19b1b7b (2026-08-17):
    #  api/v1/policy_types.go, controllers/common/common_status_update.go.
    - target: { group: policy.open-cluster-management.io, kind: Policy }
      degraded: >-
        !(has(spec.disabled) && spec.disabled) && has(status.compliant) && status.compliant == 'NonCompliant'
      progressing: >-
        !(has(spec.disabled) && spec.disabled) && (has(status.compliant) ? status.compliant == 'Pending'
        : !has(status.placement) || has(status.status))
      healthy: >-
        has(spec.disabled) && spec.disabled || !has(status.compliant) || status.compliant == 'Compliant'
      message: >-
        has(spec.disabled) && spec.disabled ? 'disabled' : has(status.compliant) ? status.compliant
        : has(status.status) ? 'not all clusters have answered' : 'no cluster is selected'

    # Healthy: all of its policies exist and are complied with or disabled, or it has none.
    # Source: checked against open-cluster-management-io/governance-policy-propagator at 19b1b7b (2026-08-17):
    #  api/v1beta1/policyset_types.go, controllers/policyset/policyset_controller.go.
    - target: { group: policy.open-cluster-management.io, kind: PolicySet }
      degraded: >-
        !(has(spec.policies) && size(spec.policies) == 0) && has(status.compliant)
        && status.compliant == 'NonCompliant'
      progressing: >-
        !(has(spec.policies) && size(spec.policies) == 0) && (!has(status.statusMessage)
        || status.statusMessage.contains('awaiting') || status.statusMessage.contains('Deleted policies'))
      healthy: >-
        has(spec.policies) && size(spec.policies) == 0 || (has(status.compliant)
        ? status.compliant == 'Compliant' : status.statusMessage.startsWith('Disabled policies'))
      message: >-
        has(spec.policies) && size(spec.policies) == 0 ? 'no policies' : has(status.statusMessage)
        ? status.statusMessage : 'not evaluated yet'

    # Healthy: it is compliant.
    # Source: checked against open-cluster-management-io/config-policy-controller at ecf24b4 (2026-08-11):
    #  api/v1beta1/operatorpolicy_types.go, controllers/operatorpolicy_status.go.
    - target: { group: policy.open-cluster-management.io, kind: OperatorPolicy }
      degraded: >-
        has(status.compliant) && status.compliant == 'NonCompliant'
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Compliant' && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Compliant')
        ? status.conditions.filter(c, c.type == 'Compliant')[0].message : 'not evaluated yet'
