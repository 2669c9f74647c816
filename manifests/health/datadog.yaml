# Datadog.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: datadog
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it gets recommendations and can apply them as far as its policy allows, or its target is scaled to 0.
    # Source: checked against DataDog/datadog-agent at 0506295:
    #  pkg/clusteragent/autoscaling/workload/model/pod_autoscaler.go. Reasons at 06e5aaa:
    #  pkg/clusteragent/autoscaling/workload/controller_horizontal.go.
    - target: { group: datadoghq.com, kind: DatadogPodAutoscaler }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Error' && c.status == 'True'
        || c.type.contains('AbleTo') && c.status == 'False' && !(has(c.reason)
        && c.reason in ['PolicyRestricted', 'ScalingDisabled', 'FallbackRestricted']))
      progressing: >-
        !has(status.conditions) || status.conditions.exists(c, c.type == 'Active' && c.status == 'True')
        && !status.conditions.exists(c, c.type.endsWith('AbleToRecommend') && c.status == 'True')
      healthy: >-
        has(status.conditions)
      message: >-
        has(status.conditions) ? (status.conditions.filter(c, (c.type == 'Error' && c.status == 'True'
        || c.type.contains('AbleTo') && c.status == 'False' && !(has(c.reason)
        && c.reason in ['PolicyRestricted', 'ScalingDisabled', 'FallbackRestricted']))).map(c, has(c.message)
        && c.message != '' ? c.message : has(c.reason) ? c.reason : c.type) + ['no errors'])[0] : 'no conditions'

    # Healthy: its query has a value, or no autoscaler uses it, so that it is not Active.
    # Source: checked against DataDog/datadog-agent at 0167253:
    #  pkg/clusteragent/externalmetrics/model/datadogmetricinternal.go.
    - target: { group: datadoghq.com, kind: DatadogMetric }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Error' && c.status == 'True')
      progressing: >-
        !has(status.conditions) || status.conditions.exists(c, c.type == 'Active' && c.status == 'True')
        && !status.conditions.exists(c, c.type == 'Valid' && c.status == 'True')
      healthy: >-
        has(status.conditions)
      message: >-
        has(status.conditions) ? (status.conditions.filter(c, c.type == 'Error' && c.status == 'True'
        && has(c.message)).map(c, c.message) + ['no errors'])[0] : 'no conditions'
