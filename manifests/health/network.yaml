# Networking: Cilium, Calico (Tigera operator), External DNS, Contour, NGINX, Kong. The kinds of MetalLB have no
#  health of their own.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: network
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its addresses are not in another pool. The condition for conflicts keeps its generation until a
    #  conflict begins or ends, so the other conditions tell whether a change was seen.
    # Source: checked against cilium/cilium at 0267401 (date not known): operator/pkg/lbipam/lbipam.go; at 0c7848d:
    #  pkg/k8s/apis/cilium.io/v2alpha1/lbipam_types.go.
    - target: { group: cilium.io, kind: CiliumLoadBalancerIPPool }
      degraded: >-
        has(status.conditions)
        && status.conditions.exists(c, c.type in ['cilium.io/PoolConflict', 'io.cilium/conflict']
        && c.status == 'True')
      progressing: >-
        !(has(status.conditions)
        && status.conditions.exists(c, c.type in ['cilium.io/PoolConflict', 'io.cilium/conflict']
        && c.status == 'False'))
      healthy: 'true'
      message: >-
        has(status.conditions)
        && status.conditions.exists(c, c.type in ['cilium.io/PoolConflict', 'io.cilium/conflict']
        && c.status == 'True')
        ? status.conditions.filter(c, c.type in ['cilium.io/PoolConflict', 'io.cilium/conflict']
        && c.status == 'True').map(c, (has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))
        + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0] : 'no conflict is known'

    # Healthy: it is Valid. With a Warning, all or a part of it is not served: it is Degraded if it was refused, as
    #  when its host is taken, and otherwise Progressing, because what it refers to may still come.
    # Source: checked against nginx/kubernetes-ingress at 0eb3072 (2026-08-21): pkg/apis/configuration/v1/types.go,
    #  internal/k8s/controller.go, internal/k8s/configuration.go.
    - target: { group: k8s.nginx.org, kind: VirtualServer }
      degraded: >-
        has(status.state) && (status.state == 'Invalid' || status.state == 'Warning' && has(status.reason)
        && status.reason in ['Rejected', 'InvalidConfiguration', 'BundleFetchFailed'])
      progressing: >-
        !has(status.state) || status.state != 'Valid'
      healthy: 'true'
      message: >-
        has(status.state) ? 'state ' + status.state + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no state'

    # Healthy: it is Valid. With a Warning, all or a part of it is not served: it is Degraded if it was refused, as
    #  when its host is taken, and otherwise Progressing, because what it refers to may still come.
    # Source: checked against nginx/kubernetes-ingress at 0eb3072 (2026-08-21): pkg/apis/configuration/v1/types.go,
    #  internal/k8s/controller.go, internal/k8s/configuration.go.
    - target: { group: k8s.nginx.org, kind: VirtualServerRoute }
      degraded: >-
        has(status.state) && (status.state == 'Invalid' || status.state == 'Warning' && has(status.reason)
        && status.reason in ['Rejected', 'InvalidConfiguration', 'BundleFetchFailed'])
      progressing: >-
        !has(status.state) || status.state != 'Valid'
      healthy: 'true'
      message: >-
        has(status.state) ? 'state ' + status.state + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no state'

    # Healthy: it is Valid. With a Warning, all or a part of it is not served: it is Degraded if it was refused, as
    #  when its host is taken, and otherwise Progressing, because what it refers to may still come.
    # Source: checked against nginx/kubernetes-ingress at 0eb3072 (2026-08-21): pkg/apis/configuration/v1/types.go,
    #  internal/k8s/transport_server.go, internal/k8s/configuration.go.
    - target: { group: k8s.nginx.org, kind: TransportServer }
      degraded: >-
        has(status.state) && (status.state == 'Invalid' || status.state == 'Warning' && has(status.reason)
        && status.reason in ['Rejected', 'InvalidConfiguration', 'BundleFetchFailed'])
      progressing: >-
        !has(status.state) || status.state != 'Valid'
      healthy: 'true'
      message: >-
        has(status.state) ? 'state ' + status.state + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no state'

    # Healthy: it is Valid. With a Warning, all or a part of it is not served: it is Degraded if it was refused, as
    #  when its host is taken, and otherwise Progressing, because what it refers to may still come.
    # Source: checked against nginx/kubernetes-ingress at 0eb3072 (2026-08-21): pkg/apis/configuration/v1/types.go,
    #  internal/k8s/policy.go.
    - target: { group: k8s.nginx.org, kind: Policy }
      degraded: >-
        has(status.state) && (status.state == 'Invalid' || status.state == 'Warning' && has(status.reason)
        && status.reason in ['Rejected', 'InvalidConfiguration', 'BundleFetchFailed'])
      progressing: >-
        !has(status.state) || status.state != 'Valid'
      healthy: 'true'
      message: >-
        has(status.state) ? 'state ' + status.state + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no state'
