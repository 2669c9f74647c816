# Numaplane. A pipeline that is paused has no health of its own, but is as it should be.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: numaplane
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its pipeline is deployed, and healthy or paused.
    # Source: checked against numaproj/numaplane at 75c9dd5 (2026-06-29):
    #  pkg/apis/numaplane/v1alpha1/status_types.go,
    #  internal/controller/pipelinerollout/pipelinerollout_controller.go.
    - target: { group: numaplane.numaproj.io, kind: PipelineRollout }
      degraded: &failed >-
        has(status.phase) && status.phase == 'Failed' || has(status.conditions)
        && status.conditions.exists(c, c.status == 'False' && !(has(c.reason)
        && c.reason in ['Progressing', 'PipelineDeleting']) && !c.type.endsWith('PausingOrPaused')
        && (!has(c.observedGeneration) || c.observedGeneration >= metadata.generation))
      progressing: &waiting >-
        !has(status.phase) || status.phase != 'Deployed' || !has(status.conditions)
        || status.conditions.exists(c, c.type.startsWith('ChildResource') && c.status == 'False'
        || has(c.reason) && c.reason == 'PipelinePausing')
        || status.conditions.exists(c, c.type.startsWith('ChildResource') && c.status != 'True')
        && !status.conditions.exists(c, c.type.endsWith('PausingOrPaused') && c.status == 'True')
      healthy: 'true'
      message: &unhealthy >-
        has(status.conditions) && status.conditions.exists(c, c.status != 'True' && has(c.message))
        ? status.conditions.filter(c, c.status != 'True' && has(c.message))[0].message
        : has(status.phase) ? 'phase ' + status.phase : 'no phase'

    # Healthy: its MonoVertex is deployed, and healthy or paused.
    # Source: checked against numaproj/numaplane at 75c9dd5 (2026-06-29):
    #  pkg/apis/numaplane/v1alpha1/status_types.go,
    #  internal/controller/monovertexrollout/monovertexrollout_controller.go.
    - target: { group: numaplane.numaproj.io, kind: MonoVertexRollout }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *unhealthy
