# EMQX. Its conditions for each step stay True after the step.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: emqx
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is Ready.
    # Source: checked against emqx/emqx-operator at 2ca6a10 (2025-06-27): apis/apps/v2beta1/status.go,
    #  controllers/apps/v2beta1/status_machine.go.
    - target: { group: apps.emqx.io, kind: EMQX }
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status == 'True')
        ? status.conditions.filter(c, c.status == 'True')[0].type : 'not started yet'
