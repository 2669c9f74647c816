# MinIO operator.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: minio
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is Initialized, and its health is green or not reported. Yellow (a drive or server is missing, or
    #  drives heal) is Progressing. Red is Degraded, except while the servers start. A spec that the operator
    #  refuses is Degraded.
    # Source: checked against minio/operator at 0ee2c25 (2025-10-03): pkg/apis/minio.min.io/v2/types.go,
    #  pkg/controller/main-controller.go, pkg/controller/monitoring.go.
    - target: { group: minio.min.io, kind: Tenant }
      degraded: >-
        has(status.currentState)
        && (status.currentState in ['Statefulset not controlled by operator', 'Pool Decommissioning Not Allowed']
        || status.currentState.matches('^(Another MinIO Tenant|Different versions|Can.t modify server count|Unable to get)')
        || status.currentState.matches('credentials|^pool #|^pools must|^(a )?volume |^plea?se set')
        || has(status.healthStatus) && status.healthStatus == 'red' && (status.currentState == 'Initialized'
        || status.currentState == 'Waiting for Tenant to be healthy' && has(status.drivesOffline)
        && status.drivesOffline > 0))
      progressing: >-
        !has(status.currentState) || status.currentState != 'Initialized' || has(status.healthStatus)
        && !(status.healthStatus in ['green', ''])
      healthy: 'true'
      message: >-
        has(status.currentState) ? status.currentState + (has(status.healthStatus)
        && status.healthStatus != '' ? ', health ' + status.healthStatus : '') + (has(status.healthMessage)
        && status.healthMessage != '' ? ': ' + status.healthMessage : '') : 'no state'
