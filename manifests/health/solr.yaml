# Solr.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: solr
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it has the nodes of its spec, ready and up to date. backupRestoreReady is False without backups.
    # Source: checked against apache/solr-operator at ed5c5c7 (2026-07-20): api/v1beta1/solrcloud_types.go,
    #  controllers/solrcloud_controller.go.
    - target: { group: solr.apache.org, kind: SolrCloud }
      progressing: >-
        !has(status.replicas) || !has(status.readyReplicas) || !has(status.upToDateNodes)
        || !has(spec.replicas)
        || [status.replicas, status.readyReplicas, status.upToDateNodes].exists(n, n != spec.replicas)
      healthy: >-
        has(status.readyReplicas)
      message: >-
        has(status.readyReplicas) && has(status.upToDateNodes) ? string(status.readyReplicas) + ' nodes ready, '
        + string(status.upToDateNodes) + ' up to date' : 'no nodes'

    # Healthy: all collections are saved.
    # Source: checked against apache/solr-operator at ed5c5c7 (2026-07-20): api/v1beta1/solrbackup_types.go,
    #  controllers/solrbackup_controller.go.
    - target: { group: solr.apache.org, kind: SolrBackup }
      degraded: >-
        has(status.finished) && status.finished && !(has(status.successful) && status.successful)
      progressing: >-
        !has(status.finished) || !status.finished
      healthy: >-
        status.finished
