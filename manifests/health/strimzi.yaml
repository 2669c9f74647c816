# Strimzi (Apache Kafka). An object that is not ready has the condition NotReady, with the reason Creating
#  during the deployment.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: strimzi
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it has the requested number of nodes. The Kafka object shows whether they are ready.
    # Source: checked against strimzi/strimzi-kafka-operator at 8541da1 (2026-08-22):
    #  api/src/main/java/io/strimzi/api/kafka/model/nodepool/KafkaNodePoolStatus.java,
    #  cluster-operator/src/main/java/io/strimzi/operator/cluster/model/KafkaPool.java.
    - target: { group: kafka.strimzi.io, kind: KafkaNodePool }
      progressing: >-
        !has(status.replicas) || status.replicas != spec.replicas || (has(status.nodeIds)
        ? size(status.nodeIds) : 0) != spec.replicas
      healthy: >-
        has(status.replicas) && status.replicas == spec.replicas
      message: >-
        has(status.replicas) ? string(status.replicas) + ' of ' + string(spec.replicas) + ' nodes'
        : 'no nodes'

    # Healthy: the connector and all its tasks run, or are paused or stopped. The condition Ready only says that
    #  none has failed.
    # Source: checked against strimzi/strimzi-kafka-operator at 8541da1 (2026-08-22):
    #  api/src/main/java/io/strimzi/api/kafka/model/connector/KafkaConnectorStatus.java,
    #  cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/assembly/KafkaConnectAssemblyOperator.java.
    - target: { group: kafka.strimzi.io, kind: KafkaConnector }
      degraded: >-
        has(status.conditions) && (status.conditions.exists(c, c.type == 'NotReady' && c.status == 'True'
        && !(has(c.reason) && c.reason in ['Creating'])) || has(status.connectorStatus)
        && (has(status.connectorStatus.connector) && has(status.connectorStatus.connector.state)
        && status.connectorStatus.connector.state == 'FAILED' || has(status.connectorStatus.tasks)
        && status.connectorStatus.tasks.exists(t, has(t.state) && t.state == 'FAILED')))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'ReconciliationPaused'
        && c.status == 'True') && !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
        || has(status.connectorStatus) && (has(status.connectorStatus.connector)
        && has(status.connectorStatus.connector.state)
        && status.connectorStatus.connector.state in ['UNASSIGNED', 'RESTARTING']
        || has(status.connectorStatus.tasks) && status.connectorStatus.tasks.exists(t, has(t.state)
        && t.state in ['UNASSIGNED', 'RESTARTING']))
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(status.connectorStatus) && has(status.connectorStatus.tasks)
        && status.connectorStatus.tasks.exists(t, has(t.state) && t.state == 'FAILED') ? 'a task has failed'
        : has(status.conditions)
        && status.conditions.exists(c, c.type in ['NotReady', 'ReconciliationPaused', 'Warning'])
        ? status.conditions.filter(c, c.type in ['NotReady', 'ReconciliationPaused', 'Warning']).map(c, (has(c.reason)
        && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != ''
        ? ': ' + c.message : ''))[0] : has(status.connectorStatus) && (has(status.connectorStatus.connector)
        && has(status.connectorStatus.connector.state)
        && status.connectorStatus.connector.state in ['UNASSIGNED', 'RESTARTING']
        || has(status.connectorStatus.tasks) && status.connectorStatus.tasks.exists(t, has(t.state)
        && t.state in ['UNASSIGNED', 'RESTARTING'])) ? 'the connector or a task does not run yet' : 'ready'

    # Healthy: it is Ready or paused, and no task has failed. The condition Ready only covers the connectors.
    # Source: checked against strimzi/strimzi-kafka-operator at 8541da1 (2026-08-22):
    #  cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/assembly/KafkaMirrorMaker2AssemblyOperator.java.
    - target: { group: kafka.strimzi.io, kind: KafkaMirrorMaker2 }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'NotReady' && c.status == 'True'
        && !(has(c.reason) && c.reason == 'Creating')) || has(status.connectors)
        && status.connectors.exists(c, has(c.tasks) && c.tasks.exists(t, has(t.state) && t.state == 'FAILED'))
      progressing: >-
        !has(status.conditions)
        || !status.conditions.exists(c, c.type in ['Ready', 'ReconciliationPaused'] && c.status == 'True')
      healthy: >-
        has(status.conditions)
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'NotReady' && has(c.message))
        ? status.conditions.filter(c, c.type == 'NotReady' && has(c.message))[0].message : has(status.connectors)
        && status.connectors.exists(c, has(c.tasks) && c.tasks.exists(t, has(t.state) && t.state == 'FAILED'))
        ? 'a task is FAILED' : has(status.conditions) && size(status.conditions) > 0
        ? status.conditions.map(c, c.type)[size(status.conditions) - 1] : 'no condition'

    # Healthy: the rebalance is done, or it is a template, which never gets a status. A proposal that waits for
    #  approval is Progressing.
    # Source: checked against strimzi/strimzi-kafka-operator at 8541da1 (2026-08-22):
    #  api/src/main/java/io/strimzi/api/kafka/model/rebalance/KafkaRebalanceState.java,
    #  cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/assembly/KafkaRebalanceAssemblyOperator.java.
    - target: { group: kafka.strimzi.io, kind: KafkaRebalance }
      degraded: >-
        !(has(metadata.annotations) && 'strimzi.io/rebalance-template' in metadata.annotations
        && metadata.annotations['strimzi.io/rebalance-template'] == 'true') && has(status.conditions)
        && status.conditions.exists(c, c.type == 'NotReady' && c.status == 'True')
      progressing: >-
        !(has(metadata.annotations) && 'strimzi.io/rebalance-template' in metadata.annotations
        && metadata.annotations['strimzi.io/rebalance-template'] == 'true') && (!has(status.conditions)
        || status.conditions.exists(c, c.type in ['New', 'PendingProposal', 'ProposalReady', 'Rebalancing']
        && c.status == 'True'))
      healthy: >-
        has(metadata.annotations) && 'strimzi.io/rebalance-template' in metadata.annotations
        && metadata.annotations['strimzi.io/rebalance-template'] == 'true' || has(status.conditions)
        && status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(metadata.annotations) && 'strimzi.io/rebalance-template' in metadata.annotations
        && metadata.annotations['strimzi.io/rebalance-template'] == 'true' ? 'a template'
        : has(status.conditions) && status.conditions.exists(c, c.status == 'True')
        ? status.conditions.filter(c, c.status == 'True').map(c, c.type + (has(c.message) ? ': ' + c.message
        : ''))[0] : 'no condition'
