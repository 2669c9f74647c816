# OpenKruise and Kruise Game. The conditions of CloneSets and StatefulSets stay True after the problem is solved, so they only count
#  while pods are missing.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: kruise
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: all replicas are ready, and those that its partition does not hold back are updated.
    # Source: checked against openkruise/kruise at 07169cf (2026-07-02): apis/apps/v1beta1/cloneset_types.go,
    #  pkg/controller/cloneset/cloneset_status.go.
    - target: { group: apps.kruise.io, kind: CloneSet }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type.startsWith('Failed') && c.status == 'True'
        || has(c.reason) && c.reason == 'ProgressDeadlineExceeded') && (!has(status.replicas)
        || status.replicas < (has(spec.replicas) ? spec.replicas : 1) || (has(status.readyReplicas)
        ? status.readyReplicas : (has(status.updatedReadyReplicas) ? status.updatedReadyReplicas
        : 0)) < status.replicas || (has(status.updatedReadyReplicas) ? status.updatedReadyReplicas
        : 0) < (has(status.expectedUpdatedReplicas) ? status.expectedUpdatedReplicas : has(spec.updateStrategy)
        && has(spec.updateStrategy.partition) && !(string(spec.updateStrategy.partition) in ['0', '0%'])
        || has(spec.updateStrategy) && has(spec.updateStrategy.rollingUpdate)
        && has(spec.updateStrategy.rollingUpdate.partition)
        && !(string(spec.updateStrategy.rollingUpdate.partition) in ['0', '0%']) ? 0 : status.replicas))
      progressing: >-
        !has(status.replicas) || status.replicas < (has(spec.replicas) ? spec.replicas : 1)
        || (has(status.readyReplicas) ? status.readyReplicas : (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0)) < status.replicas || (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0) < (has(status.expectedUpdatedReplicas)
        ? status.expectedUpdatedReplicas : has(spec.updateStrategy) && has(spec.updateStrategy.partition)
        && !(string(spec.updateStrategy.partition) in ['0', '0%']) || has(spec.updateStrategy)
        && has(spec.updateStrategy.rollingUpdate) && has(spec.updateStrategy.rollingUpdate.partition)
        && !(string(spec.updateStrategy.rollingUpdate.partition) in ['0', '0%']) ? 0 : status.replicas)
      healthy: 'true'
      message: >-
        string(has(status.updatedReadyReplicas) ? status.updatedReadyReplicas : 0)
        + ' updated replicas are ready' + (has(status.conditions)
        && status.conditions.exists(c, c.type.startsWith('Failed') && c.status == 'True' || has(c.reason)
        && c.reason == 'ProgressDeadlineExceeded') ? ': '
        + status.conditions.filter(c, c.type.startsWith('Failed') && c.status == 'True' || has(c.reason)
        && c.reason == 'ProgressDeadlineExceeded').map(c, has(c.message) && c.message != '' ? c.message
        : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))[0] : '')

    # Healthy: all replicas are ready, and those that its partition does not hold back are updated.
    # Source: checked against openkruise/kruise at 07169cf (2026-07-02): apis/apps/v1beta1/statefulset_types.go,
    #  pkg/controller/statefulset/stateful_set_control.go.
    - target: { group: apps.kruise.io, kind: StatefulSet }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type.startsWith('Failed') && c.status == 'True')
        && (!has(status.replicas) || status.replicas < (has(spec.replicas) ? spec.replicas : 1)
        || (has(status.readyReplicas) ? status.readyReplicas : (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0)) < status.replicas || (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0) < status.replicas - (has(spec.updateStrategy)
        && has(spec.updateStrategy.rollingUpdate) && has(spec.updateStrategy.rollingUpdate.partition)
        ? spec.updateStrategy.rollingUpdate.partition : 0))
      progressing: >-
        !has(status.replicas) || status.replicas < (has(spec.replicas) ? spec.replicas : 1)
        || (has(status.readyReplicas) ? status.readyReplicas : (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0)) < status.replicas || (has(status.updatedReadyReplicas)
        ? status.updatedReadyReplicas : 0) < status.replicas - (has(spec.updateStrategy)
        && has(spec.updateStrategy.rollingUpdate) && has(spec.updateStrategy.rollingUpdate.partition)
        ? spec.updateStrategy.rollingUpdate.partition : 0)
      healthy: 'true'
      message: >-
        string(has(status.updatedReadyReplicas) ? status.updatedReadyReplicas : 0)
        + ' updated replicas are ready' + (has(status.conditions)
        && status.conditions.exists(c, c.type.startsWith('Failed') && c.status == 'True') ? ': '
        + status.conditions.filter(c, c.type.startsWith('Failed') && c.status == 'True').map(c, has(c.message)
        && c.message != '' ? c.message : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is '
        + string(c.status))[0] : '')

    # Healthy: it is in the desired state, and its pod is ready.
    # Source: checked against openkruise/kruise-game at d76ace2 (2026-04-23): apis/v1alpha1/gameserver_types.go,
    #  pkg/controllers/gameserver/gameserver_manager.go.
    - target: { group: game.kruise.io, kind: GameServer }
      degraded: >-
        has(status.currentState) && (status.currentState == 'Crash' || status.currentState == 'Ready'
        && has(status.podStatus) && has(status.podStatus.conditions)
        && status.podStatus.conditions.exists(c, c.status == 'False'))
      progressing: >-
        !has(status.currentState) || has(status.desiredState) && status.currentState != status.desiredState
      healthy: 'true'
      message: >-
        has(status.currentState) ? 'state ' + status.currentState : 'no state'
