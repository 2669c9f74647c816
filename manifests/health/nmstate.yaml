# NMState.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: nmstate
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: all selected nodes are configured, or no node is selected, as for a DaemonSet. It is Progressing
    #  while nodes are left out because they are not ready.
    # Source: checked against nmstate/kubernetes-nmstate at c975275 (2026-07-20):
    #  api/shared/nodenetworkconfigurationpolicy_types.go, pkg/policyconditions/conditions.go.
    - target: { group: nmstate.io, kind: NodeNetworkConfigurationPolicy }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Degraded' && c.status == 'True')
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type in ['Available', 'Ignored']
        && c.status == 'True' && !(has(c.message) && c.message.contains('NotReady')))
      healthy: >-
        has(status.conditions)
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status == 'True' && has(c.message))
        ? status.conditions.filter(c, c.status == 'True' && has(c.message)).map(c, c.message).join('; ')
        : 'no node has answered'

    # Healthy: the node has reported its network. An interface may be down.
    # Source: checked against nmstate/kubernetes-nmstate at c975275 (2026-07-20):
    #  api/shared/nodenetworkstate_types.go, pkg/client/client.go.
    - target: { group: nmstate.io, kind: NodeNetworkState }
      progressing: >-
        !has(status.currentState)
      healthy: >-
        has(status.currentState)
