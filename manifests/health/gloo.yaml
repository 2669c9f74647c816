# Gloo Gateway. Early versions write the state as a number, and one status instead of one for each namespace.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: gloo
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07): projects/gateway/pkg/translator/translator.go;
    #  solo-io/solo-kit at 0860a88 (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: Gateway }
      degraded: &refused >-
        has(status.statuses) ? status.statuses.exists(by, has(status.statuses[by].state)
        && status.statuses[by].state in [2, 3, 'Rejected', 'Warning']) : has(status.state)
        && status.state in [2, 3, 'Rejected', 'Warning']
      progressing: &waiting >-
        has(status.statuses) ? size(status.statuses) == 0
        || status.statuses.exists(by, !has(status.statuses[by].state)
        || !(status.statuses[by].state in [1, 'Accepted'])) : !has(status.state)
        || !(status.state in [1, 'Accepted'])
      healthy: &accepted >-
        has(status.statuses) ? status.statuses.all(by, has(status.statuses[by].state)
        && status.statuses[by].state in [1, 'Accepted'])
        : has(status.state) && status.state in [1, 'Accepted']
      message: &reason >-
        has(status.statuses) && status.statuses.exists(by, has(status.statuses[by].reason))
        ? status.statuses.filter(by, has(status.statuses[by].reason)).map(by, status.statuses[by].reason)[0]
        : has(status.reason) ? status.reason : 'judged by Gloo'

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07): projects/gateway/pkg/translator/translator.go;
    #  solo-io/solo-kit at 0860a88 (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: VirtualService }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07): projects/gateway/pkg/translator/translator.go;
    #  solo-io/solo-kit at 0860a88 (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: RouteTable }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gateway2/translator/plugins/routeoptions/route_options_plugin.go; solo-io/solo-kit at 0860a88
    #  (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: RouteOption }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gateway2/translator/plugins/virtualhostoptions/virtualhost_options_plugin.go; solo-io/solo-kit at
    #  0860a88 (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: VirtualHostOption }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: unchecked: https://docs.solo.io/gloo-edge/latest/.
    - target: { group: gateway.solo.io, kind: MatchableHttpGateway }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: unchecked: https://docs.solo.io/gloo-edge/latest/.
    - target: { group: gateway.solo.io, kind: MatchableTcpGateway }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: unchecked: https://docs.solo.io/gloo-edge/latest/.
    - target: { group: gateway.solo.io, kind: HttpListenerOption }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gateway2/translator/plugins/listeneroptions/listener_options_plugin.go; solo-io/solo-kit at 0860a88
    #  (2025-09-19): api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gateway.solo.io, kind: ListenerOption }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gloo/pkg/syncer/envoy_translator_syncer.go; solo-io/solo-kit at 0860a88 (2025-09-19):
    #  api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gloo.solo.io, kind: Proxy }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: unchecked: https://docs.solo.io/gloo-edge/latest/.
    - target: { group: gloo.solo.io, kind: Settings }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gloo/pkg/syncer/envoy_translator_syncer.go; solo-io/solo-kit at 0860a88 (2025-09-19):
    #  api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gloo.solo.io, kind: Upstream }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gloo/pkg/syncer/envoy_translator_syncer.go; solo-io/solo-kit at 0860a88 (2025-09-19):
    #  api/v1/status.proto, pkg/api/v2/reporter/reporter.go.
    - target: { group: gloo.solo.io, kind: UpstreamGroup }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. Degraded with warnings, because a part of the configuration does not work.
    # Source: unchecked: https://docs.solo.io/gloo-edge/latest/.
    - target: { group: enterprise.gloo.solo.io, kind: AuthConfig }
      degraded: *refused
      progressing: *waiting
      healthy: *accepted
      message: *reason

    # Healthy: Gloo has accepted it. This kind has a status of its own, with states in capitals.
    # Source: checked against solo-io/gloo at 8d57572 (2026-08-07):
    #  projects/gloo/api/external/solo/ratelimit/rate_limit_config.go.
    - target: { group: ratelimit.solo.io, kind: RateLimitConfig }
      degraded: >-
        has(status.state) && status.state in [2, 'REJECTED']
      progressing: >-
        !has(status.state) || !(status.state in [1, 'ACCEPTED'])
      healthy: 'true'
      message: >-
        has(status.message) ? status.message : 'judged by Gloo'
