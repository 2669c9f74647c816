# RabbitMQ: the cluster operator and the topology operator.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: rabbitmq
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its last reconciliation succeeded, and it is available with all replicas ready, or scaled to zero.
    # Source: checked against rabbitmq/cluster-operator at 06cda8e (2026-08-06):
    #  api/v1beta1/rabbitmqcluster_status.go, internal/status/all_replicas_ready.go,
    #  internal/controller/rabbitmqcluster_controller.go.
    - target: { group: rabbitmq.com, kind: RabbitmqCluster }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'ReconcileSuccess'
        && c.status == 'False')
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'ReconcileSuccess'
        && c.status == 'True') || (has(spec.replicas) && spec.replicas == 0
        ? !status.conditions.exists(c, has(c.reason) && c.reason == 'ScaledToZero')
        : !status.conditions.exists(c, c.type == 'AllReplicasReady' && c.status == 'True')
        || !status.conditions.exists(c, c.type == 'ClusterAvailable' && c.status == 'True'))
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'ReconcileSuccess'
        && c.status == 'False') ? status.conditions.filter(c, c.type == 'ReconcileSuccess'
        && c.status == 'False').map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.conditions)
        && status.conditions.exists(c, c.type in ['AllReplicasReady', 'ClusterAvailable', 'ReconcileSuccess']
        && c.status != 'True')
        ? status.conditions.filter(c, c.type in ['AllReplicasReady', 'ClusterAvailable', 'ReconcileSuccess']
        && c.status != 'True').map(c, (has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))
        + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : 'all of AllReplicasReady, ClusterAvailable, ReconcileSuccess are True or not set'
