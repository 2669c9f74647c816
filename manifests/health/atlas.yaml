# Atlas, which migrates the schemas of databases.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: atlas
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the schema is applied. While it waits, Ready is False with one of three
    #  reasons. All other reasons are steps that have failed.
    # Source: checked against ariga/atlas-operator at c120407 (2026-07-14): api/v1alpha1/atlasschema_types.go,
    #  api/v1alpha1/reason.go.
    - target: { group: db.atlasgo.io, kind: AtlasSchema }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False'
        && !(c.reason in ['Reconciling', 'GettingDevDB', 'ApprovalPending']))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: >-
        status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready')
        ? status.conditions.filter(c, c.type == 'Ready').map(c, c.reason + (has(c.message) && c.message != ''
        ? ': ' + c.message : ''))[0] : 'condition Ready is not set'

    # Healthy: the migrations are applied. While it waits, Ready is False with one of three
    #  reasons. All other reasons are steps that have failed.
    # Source: checked against ariga/atlas-operator at c120407 (2026-07-14): api/v1alpha1/atlasmigration_types.go,
    #  api/v1alpha1/reason.go.
    - target: { group: db.atlasgo.io, kind: AtlasMigration }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False'
        && !(c.reason in ['Reconciling', 'GettingDevDB', 'ApprovalPending']))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: >-
        status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready')
        ? status.conditions.filter(c, c.type == 'Ready').map(c, c.reason + (has(c.message) && c.message != ''
        ? ': ' + c.message : ''))[0] : 'condition Ready is not set'
