# Sealed Secrets.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: sealed-secrets
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is decrypted into its Secret.
    # Source: checked against bitnami-labs/sealed-secrets at 86671a8 (2026-04-22):
    #  pkg/apis/sealedsecrets/v1alpha1/types.go, pkg/controller/controller.go.
    - target: { group: bitnami.com, kind: SealedSecret }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Synced' && c.status == 'False')
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Synced' && c.status == 'True')
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Synced' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Synced')
        ? status.conditions.filter(c, c.type == 'Synced').map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : 'condition Synced is not set'
