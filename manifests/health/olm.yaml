# Operator Lifecycle Manager, of both generations. An OperatorGroup has no health of its own.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: olm
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the operator is installed.
    # Source: checked against operator-framework/operator-lifecycle-manager at 992bb09 (2026-08-19):
    #  vendor/github.com/operator-framework/api/pkg/operators/v1alpha1/clusterserviceversion_types.go,
    #  pkg/controller/operators/olm/operator.go.
    - target: { group: operators.coreos.com, kind: ClusterServiceVersion }
      degraded: >-
        has(status.phase) && status.phase == 'Failed'
      progressing: >-
        !has(status.phase) || !(status.phase in ['Succeeded', 'Failed'])
      healthy: >-
        has(status.phase) && status.phase == 'Succeeded'
      message: >-
        has(status.phase) ? 'phase ' + status.phase + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no phase'

    # Healthy: its registry can be reached. The status has a reason only after an error.
    # Source: checked against operator-framework/operator-lifecycle-manager at 992bb09 (2026-08-19):
    #  vendor/github.com/operator-framework/api/pkg/operators/v1alpha1/catalogsource_types.go,
    #  pkg/controller/operators/catalog/operator.go.
    - target: { group: operators.coreos.com, kind: CatalogSource }
      degraded: >-
        has(status.reason) && status.reason != ''
      progressing: >-
        !has(status.connectionState) || !has(status.connectionState.lastObservedState)
        || status.connectionState.lastObservedState != 'READY'
      healthy: >-
        has(status.connectionState) && has(status.connectionState.lastObservedState)
        && status.connectionState.lastObservedState == 'READY'
      message: >-
        has(status.message) && status.message != '' ? status.message : has(status.connectionState)
        && has(status.connectionState.lastObservedState)
        ? 'connection ' + status.connectionState.lastObservedState : 'no connection'

    # Healthy: the latest version is installed, or an earlier one while the upgrade waits for approval. The first
    #  status only says that the catalogs can be reached.
    # Source: checked against operator-framework/api at 3048ccd (2026-08-03):
    #  pkg/operators/v1alpha1/subscription_types.go.
    - target: { group: operators.coreos.com, kind: Subscription }
      degraded: >-
        has(status.state) && status.state == 'UpgradeFailed' || has(status.conditions)
        && status.conditions.exists(c, c.status == 'True' && c.type.matches('(Failed|Missing|Unhealthy)$'))
      progressing: >-
        !(has(status.state) && status.state == 'AtLatestKnown') && !(has(status.installedCSV)
        && has(status.conditions) && status.conditions.exists(c, c.type == 'InstallPlanPending'
        && c.status == 'True' && has(c.reason) && c.reason == 'RequiresApproval'))
      healthy: 'true'
      message: >-
        ((has(status.conditions) ? status.conditions.filter(c, c.status == 'True'
        && c.type.matches('(Failed|Missing|Unhealthy|Pending|Unpacking)$')).map(c, c.type + (has(c.reason)
        ? ': ' + c.reason : '') + (has(c.message) ? ': ' + c.message : '')) : [])
        + [has(status.state) && status.state != '' ? 'state ' + status.state : 'no version is chosen yet'])[0]
