# Numaflow. Numaplane labels what it has tried to upgrade in vain.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: numaflow
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: all its parts run, or it is paused. A part that starts or rolls out is Progressing, and Degraded
    #  after ten minutes without news.
    # Source: checked against numaproj/numaflow at 63ba4e8 (2026-08-22):
    #  pkg/apis/numaflow/v1alpha1/pipeline_types.go, pkg/reconciler/pipeline/controller.go, pkg/reconciler/util.go.
    - target: { group: numaflow.numaproj.io, kind: Pipeline }
      degraded: &failed >-
        has(metadata.labels) && 'numaplane.numaproj.io/progressive-result-state' in metadata.labels
        && metadata.labels['numaplane.numaproj.io/progressive-result-state'] == 'failed' || has(status.phase)
        && status.phase == 'Failed' || has(status.conditions)
        && status.conditions.exists(c, c.status == 'False' && !(has(c.reason)
        && (c.reason in ['Progressing', 'GetDaemonServiceFailed', 'GetStatefulSetFailed']
        || c.reason == 'Unavailable' && c.type == 'ChildrenResourcesHealthy') && (!has(c.lastTransitionTime)
        || now < timestamp(c.lastTransitionTime) + duration('10m'))))
      progressing: &waiting >-
        !has(status.phase) || !(status.phase in ['Running', 'Paused']) || !has(status.conditions)
        || status.conditions.exists(c, c.status != 'True') || status.phase == 'Running'
        && has(status.desiredReplicas) && (has(status.readyReplicas) ? status.readyReplicas
        : 0) < status.desiredReplicas
      healthy: 'true'
      message: &unhealthy >-
        has(status.conditions) && status.conditions.exists(c, c.status != 'True' && has(c.message)
        && c.message != '') ? status.conditions.filter(c, c.status != 'True' && has(c.message)
        && c.message != '')[0].message : has(status.phase) ? 'phase ' + status.phase
        + (has(status.desiredReplicas) ? ', ' + string(has(status.readyReplicas) ? status.readyReplicas
        : 0) + ' of ' + string(status.desiredReplicas) + ' pods ready' : '') : 'no phase'

    # Healthy: all its parts run, or it is paused. A part that starts or rolls out is Progressing, and Degraded
    #  after ten minutes without news.
    # Source: checked against numaproj/numaflow at 63ba4e8 (2026-08-22):
    #  pkg/apis/numaflow/v1alpha1/mono_vertex_types.go, pkg/reconciler/monovertex/controller.go,
    #  pkg/reconciler/util.go.
    - target: { group: numaflow.numaproj.io, kind: MonoVertex }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *unhealthy

    # Healthy: all its parts run, or it is paused. A part that starts or rolls out is Progressing, and Degraded
    #  after ten minutes without news.
    # Source: checked against numaproj/numaflow at 63ba4e8 (2026-08-22): pkg/apis/numaflow/v1alpha1/vertex_types.go,
    #  pkg/reconciler/vertex/controller.go, pkg/reconciler/util.go.
    - target: { group: numaflow.numaproj.io, kind: Vertex }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *unhealthy

    # Healthy: all its parts run, or it is paused. A part that starts or rolls out is Progressing, and Degraded
    #  after ten minutes without news.
    # Source: checked against numaproj/numaflow at 63ba4e8 (2026-08-22): pkg/apis/numaflow/v1alpha1/isbsvc_types.go,
    #  pkg/reconciler/isbsvc/installer/jetstream.go, pkg/reconciler/util.go.
    - target: { group: numaflow.numaproj.io, kind: InterStepBufferService }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *unhealthy
