# Altinity's operator for ClickHouse.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: altinity
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the latest reconcile is complete, and no host is counted as failed. status.errors also has the errors
    #  of earlier ones. A failure that the operator is set to ignore (onFailure) may not show in the status.
    # Source: checked against Altinity/clickhouse-operator at 50e8d04 (2025-12-17):
    #  pkg/apis/clickhouse.altinity.com/v1/type_status.go, pkg/controller/chi/worker.go.
    - target: { group: clickhouse.altinity.com, kind: ClickHouseInstallation }
      degraded: >-
        has(status.status) && status.status == 'Aborted' || has(status.error) && status.error != ''
        || has(status.hostsFailed) && status.hostsFailed > 0
      progressing: >-
        !has(status.status) || status.status != 'Completed'
      healthy: >-
        status.status == 'Completed'
      message: >-
        has(status.error) && status.error != '' ? status.error : has(status.hostsFailed)
        && status.hostsFailed > 0 ? 'hosts: ' + string(status.hostsFailed) + ' failed' : !has(status.status)
        ? 'no status' : status.status == 'Aborted' && has(status.errors) && size(status.errors) > 0
        ? status.errors[0] : status.status

    # Healthy: the latest reconcile is complete, and no host is counted as failed. status.errors also has the errors
    #  of earlier ones. A failure that the operator is set to ignore (onFailure) may not show in the status.
    # Source: checked against Altinity/clickhouse-operator at 50e8d04 (2025-12-17):
    #  pkg/apis/clickhouse-keeper.altinity.com/v1/type_status.go, pkg/controller/chk/worker.go.
    - target: { group: clickhouse-keeper.altinity.com, kind: ClickHouseKeeperInstallation }
      degraded: >-
        has(status.status) && status.status == 'Aborted' || has(status.error) && status.error != ''
        || has(status.hostsFailed) && status.hostsFailed > 0
      progressing: >-
        !has(status.status) || status.status != 'Completed'
      healthy: >-
        status.status == 'Completed'
      message: >-
        has(status.error) && status.error != '' ? status.error : has(status.hostsFailed)
        && status.hostsFailed > 0 ? 'hosts: ' + string(status.hostsFailed) + ' failed' : !has(status.status)
        ? 'no status' : status.status == 'Aborted' && has(status.errors) && size(status.errors) > 0
        ? status.errors[0] : status.status
