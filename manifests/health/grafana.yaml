# Grafana Operator.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: grafana
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: all stages of the installation are complete, or it is suspended and has not failed.
    # Source: checked against grafana/grafana-operator at 60d3ebd (2026-08-20): api/v1beta1/grafana_types.go,
    #  controllers/grafana_controller.go.
    - target: { group: grafana.integreatly.org, kind: Grafana }
      degraded: >-
        has(status.stageStatus) && status.stageStatus == 'failed'
      progressing: >-
        !(has(status.conditions) && status.conditions.exists(c, c.type == 'Suspended' && c.status == 'True'))
        && (!has(status.stage) || status.stage != 'complete' || !has(status.stageStatus)
        || status.stageStatus != 'success')
      healthy: 'true'
      message: >-
        has(status.lastMessage) && status.lastMessage != '' ? status.lastMessage : has(status.conditions)
        && status.conditions.exists(c, c.type == 'Suspended' && c.status == 'True') ? 'suspended'
        : has(status.stage) ? 'stage ' + status.stage : 'no stage'
