# Crossplane: packages, definitions, and managed resources of the most used providers. A Composition has no
#  status. You define the kinds of composite resources and claims. Convoy reads their conditions Ready and
#  Synced without a rule.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: crossplane
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its composite resource is served (Established) and so are its claims, if it has any (Offered).
    # Source: checked against crossplane/crossplane at 2d040d2 (2026-08-07): apis/apiextensions/v1/conditions.go,
    #  internal/controller/apiextensions/definition/reconciler.go,
    #  internal/controller/apiextensions/offered/reconciler.go.
    - target: { group: apiextensions.crossplane.io, kind: CompositeResourceDefinition }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type in ['Established', 'Offered']
        && c.status == 'False'
        && c.reason in ['TerminatingCompositeResource', 'TerminatingCompositeResourceClaim'])
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Established'
        && c.status == 'True' && (!has(c.observedGeneration)
        || c.observedGeneration >= metadata.generation)) || has(spec.claimNames)
        && !status.conditions.exists(c, c.type == 'Offered' && c.status == 'True'
        && (!has(c.observedGeneration) || c.observedGeneration >= metadata.generation))
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Established' && c.status == 'True'
        && (!has(c.observedGeneration) || c.observedGeneration >= metadata.generation))
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type in ['Established', 'Offered'])
        ? status.conditions.filter(c, c.type in ['Established', 'Offered']).map(c, (has(c.reason)
        && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != ''
        ? ': ' + c.message : ''))[0] : 'condition Established is not set'
