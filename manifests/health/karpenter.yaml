# Karpenter. Ready is Unknown while an object is not judged, and False if something is wrong.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: karpenter
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: nodes can be created from it, and have not failed to register. Ready is also False while its node
    #  class is not judged, which is no failure.
    # Source: checked against kubernetes-sigs/karpenter at 2266468 (2026-08-20): pkg/apis/v1/nodepool_status.go,
    #  pkg/controllers/nodepool/readiness/controller.go, pkg/controllers/nodeclaim/lifecycle/liveness.go.
    - target: { group: karpenter.sh, kind: NodePool }
      degraded: >-
        has(status.conditions)
        && status.conditions.exists(c, c.type in ['ValidationSucceeded', 'NodeRegistrationHealthy']
        && c.status == 'False') || has(status.conditions) && status.conditions.exists(c, c.type == 'Ready'
        && c.status == 'False') && !status.conditions.exists(c, has(c.reason)
        && c.reason == 'NodeClassReadinessUnknown')
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'NodeRegistrationHealthy'
        && c.status == 'False') ? status.conditions.filter(c, c.type == 'NodeRegistrationHealthy'
        && c.status == 'False').map(c, has(c.message) && c.message != '' ? c.message : has(c.reason)
        && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))[0] : has(status.conditions)
        && status.conditions.exists(c, c.type == 'Ready' && has(c.message) && c.message != '')
        ? status.conditions.filter(c, c.type == 'Ready')[0].message : 'by its condition Ready'

    # Healthy: its node is launched, registered and initialized.
    # Source: checked against kubernetes-sigs/karpenter at 2266468 (2026-08-20): pkg/apis/v1/nodeclaim_status.go,
    #  pkg/controllers/nodeclaim/lifecycle/registration.go.
    - target: { group: karpenter.sh, kind: NodeClaim }
      degraded: &failed >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False')
      progressing: &waiting >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      healthy: 'true'
      message: &ready >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && has(c.message)
        && c.message != '') ? status.conditions.filter(c, c.type == 'Ready')[0].message
        : 'by its condition Ready'

    # Healthy: nodes can be created from it.
    # Source: checked against aws/karpenter-provider-aws at 1d92708 (2026-08-21):
    #  pkg/apis/v1/ec2nodeclass_status.go, pkg/controllers/nodeclass/ami.go.
    - target: { group: karpenter.k8s.aws, kind: EC2NodeClass }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *ready

    # Healthy: nodes can be created from it.
    # Source: checked against Azure/karpenter-provider-azure at 352646f (2026-08-21):
    #  pkg/apis/v1beta1/aksnodeclass_status.go, pkg/controllers/nodeclass/status/images.go.
    - target: { group: karpenter.azure.com, kind: AKSNodeClass }
      degraded: *failed
      progressing: *waiting
      healthy: 'true'
      message: *ready
