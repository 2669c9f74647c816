# Keptn.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: keptn
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is completed and has passed. If it has only reached the score for a warning, it is Unknown.
    # Source: checked against keptn/lifecycle-toolkit at 40e195d (2025-08-06):
    #  metrics-operator/api/v1/analysis_types.go, metrics-operator/controllers/analysis/controller.go.
    - target: { group: metrics.keptn.sh, kind: Analysis }
      degraded: >-
        has(status.state) && status.state == 'Completed' && !(has(status.pass) && status.pass)
        && !(has(status.warning) && status.warning)
      progressing: >-
        !has(status.state) || status.state != 'Completed'
      healthy: >-
        has(status.pass) && status.pass
      message: >-
        !has(status.state) || status.state != 'Completed' ? 'not completed'
        : has(status.pass) && status.pass ? 'passed'
        : has(status.warning) && status.warning ? 'completed with a warning' : 'failed'
