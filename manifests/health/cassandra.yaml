# Cassandra and Scylla.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: cassandra
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the operator has finished (cassandraOperatorProgress is Ready), and the datacenter is Ready and
    #  passes its quorum check. A stopped one is Healthy, with a message.
    # Source: checked against k8ssandra/cass-operator at d569729 (2026-08-21):
    #  apis/cassandra/v1beta1/cassandradatacenter_types.go, pkg/reconciliation/reconcile_racks.go.
    - target: { group: cassandra.datastax.com, kind: CassandraDatacenter }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Valid' && c.status == 'False')
        || has(status.cassandraOperatorProgress) && status.cassandraOperatorProgress == 'Ready'
        && has(status.conditions) && status.conditions.exists(c, c.type == 'Healthy' && c.status == 'False')
        && !status.conditions.exists(c, c.type == 'Stopped' && c.status == 'True')
      progressing: >-
        !has(status.cassandraOperatorProgress) || status.cassandraOperatorProgress != 'Ready'
        || !has(status.conditions) || !status.conditions.exists(c, c.type == 'Stopped'
        && c.status == 'True') && !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: >-
        has(status.cassandraOperatorProgress) && status.cassandraOperatorProgress == 'Ready'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Valid' && c.status == 'False'
        || c.type == 'Stopped' && c.status == 'True' || c.type in ['Ready', 'Healthy'] && c.status != 'True')
        ? (status.conditions.filter(c, c.type == 'Valid' && c.status == 'False')
        + status.conditions.filter(c, c.type == 'Stopped' && c.status == 'True')
        + status.conditions.filter(c, c.type in ['Ready', 'Healthy']
        && c.status != 'True')).map(c, (has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))
        + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0] : has(status.cassandraOperatorProgress)
        ? 'operator progress ' + status.cassandraOperatorProgress : 'no progress'

    # Healthy: every datacenter is initialized, is valid and passes its quorum check, and its operator has finished.
    # Source: checked against k8ssandra/k8ssandra-operator at 9e3d1b5 (2026-07-09):
    #  apis/k8ssandra/v1alpha1/k8ssandracluster_types.go, controllers/k8ssandra/k8ssandracluster_controller.go,
    #  controllers/k8ssandra/datacenters.go.
    - target: { group: k8ssandra.io, kind: K8ssandraCluster }
      degraded: >-
        has(status.error) && !(status.error in ['', 'None']) || has(status.datacenters)
        && status.datacenters.exists(d, has(status.datacenters[d].cassandra)
        && has(status.datacenters[d].cassandra.conditions)
        && (status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Valid' && c.status == 'False')
        || has(status.datacenters[d].cassandra.cassandraOperatorProgress)
        && status.datacenters[d].cassandra.cassandraOperatorProgress == 'Ready'
        && status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Healthy' && c.status == 'False')
        && !status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Stopped' && c.status == 'True')))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'CassandraInitialized'
        && c.status == 'True') || !has(status.datacenters)
        || status.datacenters.exists(d, !has(status.datacenters[d].cassandra)
        || !has(status.datacenters[d].cassandra.cassandraOperatorProgress)
        || status.datacenters[d].cassandra.cassandraOperatorProgress != 'Ready')
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'CassandraInitialized'
        && c.status == 'True')
      message: >-
        has(status.error) && !(status.error in ['', 'None']) ? status.error : has(status.datacenters)
        && status.datacenters.exists(d, has(status.datacenters[d].cassandra)
        && has(status.datacenters[d].cassandra.conditions)
        && (status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Valid' && c.status == 'False')
        || has(status.datacenters[d].cassandra.cassandraOperatorProgress)
        && status.datacenters[d].cassandra.cassandraOperatorProgress == 'Ready'
        && status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Healthy' && c.status == 'False')
        && !status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Stopped' && c.status == 'True')))
        ? 'invalid or without quorum: ' + status.datacenters.filter(d, has(status.datacenters[d].cassandra)
        && has(status.datacenters[d].cassandra.conditions)
        && (status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Valid' && c.status == 'False')
        || has(status.datacenters[d].cassandra.cassandraOperatorProgress)
        && status.datacenters[d].cassandra.cassandraOperatorProgress == 'Ready'
        && status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Healthy' && c.status == 'False')
        && !status.datacenters[d].cassandra.conditions.exists(c, c.type == 'Stopped'
        && c.status == 'True'))).join(', ') : has(status.conditions)
        && status.conditions.exists(c, c.type == 'CassandraInitialized' && c.status == 'True') ? 'initialized'
        : 'not initialized'
