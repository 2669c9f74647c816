# Batch, data and machine learning: Spark, Flink, Kueue, JobSet, LeaderWorkerSet, Volcano, Ray, Kubeflow,
#  KServe, VerticalPodAutoscaler.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: batch
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its job runs or has finished, its session cluster is ready, or it is suspended as its spec says.
    #  STABLE alone is not enough, because it stays while a job restarts.
    # Source: checked against apache/flink-kubernetes-operator at 6e9caeb (2026-07-20):
    #  flink-kubernetes-operator-api/src/main/java/org/apache/flink/kubernetes/operator/api/status/CommonStatus.java,
    #  flink-kubernetes-operator/src/main/java/org/apache/flink/kubernetes/operator/reconciler/ReconciliationUtils.java.
    - target: { group: flink.apache.org, kind: FlinkDeployment }
      degraded: >-
        has(status.lifecycleState) && status.lifecycleState in ['FAILED', 'ROLLED_BACK']
        || has(status.jobManagerDeploymentStatus) && status.jobManagerDeploymentStatus == 'ERROR'
        || has(status.reconciliationStatus) && has(status.reconciliationStatus.state)
        && status.reconciliationStatus.state == 'ROLLED_BACK' || !has(status.lifecycleState)
        && has(status.jobStatus) && has(status.jobStatus.state) && status.jobStatus.state == 'FAILED'
        || has(status.error) && status.error.contains('ValidationException')
      progressing: >-
        has(status.error) && status.error != '' || has(status.lifecycleState)
        && !(status.lifecycleState in ['STABLE', 'SUSPENDED']) && !(status.lifecycleState == 'DEPLOYED'
        && has(spec.job) && has(status.jobStatus) && has(status.jobStatus.state)
        && status.jobStatus.state == 'FINISHED') || has(status.reconciliationStatus)
        && has(status.reconciliationStatus.state)
        && status.reconciliationStatus.state in ['UPGRADING', 'ROLLING_BACK'] || !(has(spec.job)
        && has(spec.job.state) && spec.job.state == 'suspended' ? (has(status.lifecycleState)
        ? status.lifecycleState == 'SUSPENDED' : has(status.jobStatus) && has(status.jobStatus.state)
        && status.jobStatus.state in ['FINISHED', 'CANCELED', 'SUSPENDED']) : has(status.lifecycleState)
        && status.lifecycleState == 'SUSPENDED' ? false : has(spec.job) ? has(status.jobStatus)
        && has(status.jobStatus.state) && status.jobStatus.state == 'FINISHED' || has(status.jobStatus)
        && has(status.jobStatus.state) && status.jobStatus.state == 'RUNNING'
        && (!has(status.jobManagerDeploymentStatus) || status.jobManagerDeploymentStatus == 'READY')
        : has(status.jobManagerDeploymentStatus) && status.jobManagerDeploymentStatus == 'READY')
      healthy: 'true'
      message: >-
        has(status.error) && status.error != '' ? status.error : (has(status.lifecycleState) ? 'state '
        + status.lifecycleState : 'no state') + (has(status.jobStatus) && has(status.jobStatus.state) ? ', job '
        + status.jobStatus.state : '') + (has(status.jobManagerDeploymentStatus) ? ', JobManager '
        + status.jobManagerDeploymentStatus : '')

    # Healthy: it has a recommendation, or no pod matches, for example because the target is scaled to zero.
    #  Then a message says so.
    # Source: checked against kubernetes/autoscaler at 55c37cd (2026-08-22):
    #  vertical-pod-autoscaler/pkg/apis/autoscaling.k8s.io/v1/types.go,
    #  vertical-pod-autoscaler/pkg/recommender/model/vpa.go.
    - target: { group: autoscaling.k8s.io, kind: VerticalPodAutoscaler }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'ConfigUnsupported'
        && c.status == 'True')
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'RecommendationProvided'
        && c.status == 'True') && !status.conditions.exists(c, c.type == 'NoPodsMatched'
        && c.status == 'True')
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'RecommendationProvided'
        && c.status == 'True') || has(status.conditions) && status.conditions.exists(c, c.type == 'NoPodsMatched'
        && c.status == 'True')
      message: >-
        has(status.conditions)
        && status.conditions.exists(c, c.type in ['ConfigUnsupported', 'NoPodsMatched', 'ConfigDeprecated', 'LowConfidence']
        && c.status == 'True' || c.type == 'RecommendationProvided' && c.status != 'True')
        ? (status.conditions.filter(c, c.type in ['ConfigUnsupported', 'NoPodsMatched', 'ConfigDeprecated', 'LowConfidence']
        && c.status == 'True') + status.conditions.filter(c, c.type == 'RecommendationProvided'
        && c.status != 'True')).map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.conditions) ? 'there is a recommendation' : 'no condition'

    # Healthy: its runs are scheduled, or it is suspended. Each run is a separate SparkApplication.
    # Source: checked against kubeflow/spark-operator at 38082f3 (2026-08-21):
    #  api/v1beta2/scheduledsparkapplication_types.go, internal/controller/scheduledsparkapplication/controller.go.
    - target: { group: sparkoperator.k8s.io, kind: ScheduledSparkApplication }
      degraded: >-
        has(self.status) && has(status.scheduleState) && status.scheduleState == 'FailedValidation'
      progressing: >-
        !(has(spec.suspend) && spec.suspend) && (!has(status.scheduleState)
        || status.scheduleState != 'Scheduled')
      healthy: 'true'
      message: >-
        has(self.status) && has(status.scheduleState) && status.scheduleState == 'FailedValidation'
        && has(status.reason) ? status.reason : has(spec.suspend) && spec.suspend ? 'suspended'
        : has(self.status) && has(status.scheduleState) ? status.scheduleState : 'not scheduled yet'

    # Healthy: it runs with all of its executors, or its last attempt has succeeded. At the end, its state only says
    #  that its pods are deleted. So the state before tells whether it has succeeded.
    # Source: checked against apache/spark-kubernetes-operator at d5acafd (2026-08-18):
    #  spark-operator-api/src/main/java/org/apache/spark/k8s/operator/status/ApplicationStateSummary.java,
    #  spark-operator-api/src/main/java/org/apache/spark/k8s/operator/status/ApplicationStatus.java.
    - target: { group: spark.apache.org, kind: SparkApplication }
      degraded: >-
        has(status.currentState) && (status.currentState.currentStateSummary.matches('Fail|TimedOut|Evicted')
        || status.currentState.currentStateSummary.contains('Release') && !(has(status.stateTransitionHistory)
        && status.stateTransitionHistory.exists(i, status.stateTransitionHistory[i].currentStateSummary == 'Succeeded'
        && (!(string(int(i) + 1) in status.stateTransitionHistory) || status.stateTransitionHistory[string(int(i)
        + 1)].currentStateSummary.contains('Release')))))
      progressing: >-
        !has(status.currentState)
        || !status.currentState.currentStateSummary.matches('RunningHealthy|Succeeded|Release')
      healthy: >-
        has(status.currentState)
      message: >-
        !has(status.currentState) ? 'no state' : status.currentState.currentStateSummary
        + (has(status.currentState.message) ? ': ' + status.currentState.message : '')

    # Healthy: it runs.
    # Source: checked against apache/spark-kubernetes-operator at d5acafd (2026-08-18):
    #  spark-operator-api/src/main/java/org/apache/spark/k8s/operator/status/ClusterStateSummary.java,
    #  spark-operator/src/main/java/org/apache/spark/k8s/operator/reconciler/reconcilesteps/ClusterInitStep.java.
    - target: { group: spark.apache.org, kind: SparkCluster }
      degraded: >-
        has(status.currentState) && status.currentState.currentStateSummary.contains('Fail')
      progressing: >-
        !has(status.currentState) || status.currentState.currentStateSummary != 'RunningHealthy'
      healthy: >-
        has(status.currentState)
      message: >-
        !has(status.currentState) ? 'no state' : status.currentState.currentStateSummary
        + (has(status.currentState.message) ? ': ' + status.currentState.message : '')
