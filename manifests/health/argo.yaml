# Argo CD, Argo Rollouts, Argo Workflows and Argo Events. AppProject, AnalysisTemplate and WorkflowTemplate have
#  no health of their own.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: argo
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: Argo CD says Healthy and, if it syncs automatically, Synced; Suspended counts as Healthy, with a
    #  message. It must have compared the revision that the spec names.
    # Source: checked against argoproj/argo-cd at 37ee009 (2026-08-22): pkg/apis/application/v1alpha1/types.go,
    #  controller/appcontroller.go.
    - target: { group: argoproj.io, kind: Application }
      degraded: >-
        has(status.health) && has(status.health.status) && status.health.status == 'Degraded'
        || has(status.operationState) && has(status.operationState.phase)
        && status.operationState.phase in ['Failed', 'Error'] || has(status.conditions)
        && status.conditions.exists(c, c.type in ['InvalidSpecError', 'ComparisonError', 'SyncError', 'UnknownError'])
      progressing: >-
        !has(status.health) || !has(status.health.status)
        || status.health.status in ['Progressing', 'Missing', 'Unknown'] || has(status.operationState)
        && has(status.operationState.phase) && status.operationState.phase in ['Running', 'Terminating']
        || has(spec.syncPolicy) && has(spec.syncPolicy.automated) && (!has(spec.syncPolicy.automated.enabled)
        || spec.syncPolicy.automated.enabled) && (!has(status.sync) || !has(status.sync.status)
        || status.sync.status != 'Synced') || has(status.sync) && has(status.sync.comparedTo)
        && (has(spec.sources) && has(status.sync.comparedTo.sources)
        ? spec.sources.map(s, has(s.targetRevision) ? s.targetRevision : '')
        != status.sync.comparedTo.sources.map(s, has(s.targetRevision) ? s.targetRevision : '')
        : has(spec.source) && has(spec.source.targetRevision) && has(status.sync.comparedTo.source)
        && has(status.sync.comparedTo.source.targetRevision)
        && spec.source.targetRevision != status.sync.comparedTo.source.targetRevision)
      healthy: >-
        status.health.status in ['Healthy', 'Suspended']
      message: >-
        has(status.conditions)
        && status.conditions.exists(c, c.type in ['InvalidSpecError', 'ComparisonError', 'SyncError', 'UnknownError'])
        ? status.conditions.filter(c, c.type in ['InvalidSpecError', 'ComparisonError', 'SyncError', 'UnknownError'])[0].message
        : has(status.operationState) && has(status.operationState.phase)
        && status.operationState.phase != 'Succeeded' && has(status.operationState.message) ? 'sync '
        + status.operationState.phase + ': ' + status.operationState.message : has(status.health)
        && has(status.health.status) ? 'health ' + status.health.status + (has(status.sync)
        && has(status.sync.status) ? ', sync ' + status.sync.status : '') + (has(status.health.message) ? ': '
        + status.health.message : '') : 'no health'
