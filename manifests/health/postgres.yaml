# PostgreSQL operators: Zalando, Crunchy, Percona. The rules for CloudNativePG are in cloudnative-pg.yaml.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: postgres
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: each set has the instances of its spec, ready and up to date, or it is shut down and they are gone.
    #  Degraded if a volume cannot be resized.
    # Source: checked against CrunchyData/postgres-operator at 0fbac30 (2026-08-20):
    #  pkg/apis/postgres-operator.crunchydata.com/v1beta1/postgrescluster_types.go,
    #  internal/controller/postgrescluster/instance.go, internal/controller/postgrescluster/volumes.go.
    - target: { group: postgres-operator.crunchydata.com, kind: PostgresCluster }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'PersistentVolumeResizeError'
        && c.status == 'True')
      progressing: >-
        has(spec.shutdown) && spec.shutdown ? has(status.instances)
        && status.instances.exists(i, has(i.replicas) && i.replicas > 0) : !has(status.instances)
        || size(status.instances) != size(spec.instances)
        || spec.instances.exists(s, !status.instances.exists(i, (has(s.name) && s.name != '' ? i.name == s.name
        : i.name.matches('^[0-9]+$')) && [has(i.replicas) ? i.replicas : 0, has(i.readyReplicas)
        ? i.readyReplicas : 0, has(i.updatedReplicas) ? i.updatedReplicas : 0].all(n, n == (has(s.replicas)
        ? s.replicas : 1))))
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'PersistentVolumeResizeError'
        && c.status == 'True') ? status.conditions.filter(c, c.type == 'PersistentVolumeResizeError'
        && c.status == 'True').map(c, (has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))
        + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0] : has(spec.shutdown) && spec.shutdown
        ? (has(status.instances) && status.instances.exists(i, has(i.replicas) && i.replicas > 0)
        ? 'shutting down' : 'shut down') : !has(status.instances) ? 'no instances'
        : spec.instances.exists(s, !status.instances.exists(i, (has(s.name) && s.name != '' ? i.name == s.name
        : i.name.matches('^[0-9]+$')) && [has(i.replicas) ? i.replicas : 0, has(i.readyReplicas)
        ? i.readyReplicas : 0, has(i.updatedReplicas) ? i.updatedReplicas : 0].all(n, n == (has(s.replicas)
        ? s.replicas : 1))))
        ? 'instances that are not ready: ' + spec.instances.filter(s, !status.instances.exists(i, (has(s.name)
        && s.name != '' ? i.name == s.name : i.name.matches('^[0-9]+$')) && [has(i.replicas) ? i.replicas
        : 0, has(i.readyReplicas) ? i.readyReplicas : 0, has(i.updatedReplicas) ? i.updatedReplicas
        : 0].all(n, n == (has(s.replicas) ? s.replicas : 1)))).map(s, has(s.name) && s.name != '' ? s.name
        : 'the set without a name')[0] : size(status.instances) != size(spec.instances)
        ? 'a set is being removed' : 'all instances are ready'
