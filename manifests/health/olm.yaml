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
