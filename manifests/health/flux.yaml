# Flux. Ready summarizes the state, and Stalled means that retries do not help. After a failure, Reconciling is
#  True with the reason ProgressingWithRetry while Ready stays False, so the rules check Degraded first.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: flux
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the index of the repository is stored, or it is suspended and has not failed. A repository of type
    #  oci never has a status and is always Healthy.
    # Source: checked against fluxcd/source-controller at 39b711b (2026-07-02): api/v1/helmrepository_types.go,
    #  internal/controller/helmrepository_controller.go.
    - target: { group: source.toolkit.fluxcd.io, kind: HelmRepository }
      degraded: >-
        !(has(spec.type) && spec.type == 'oci') && has(self.status) && has(status.conditions)
        && (status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
        || status.conditions.exists(c, c.type == 'Ready' && c.status == 'False' && !(has(c.reason)
        && c.reason in ['Progressing'])))
      progressing: >-
        !(has(spec.suspend) && spec.suspend) && !(has(spec.type) && spec.type == 'oci')
        && (!has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
      healthy: 'true'
      message: >-
        has(spec.type) && spec.type == 'oci' ? 'of type oci, which has no status' : has(spec.suspend)
        && spec.suspend && !(has(self.status) && has(status.conditions)
        && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False')) ? 'suspended'
        : has(self.status) && has(status.conditions) && status.conditions.exists(c, c.type == 'Ready')
        ? status.conditions.filter(c, c.type == 'Ready').map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : 'condition Ready is not set'
