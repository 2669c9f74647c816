# Rules for Prometheus. prometheusrule.yaml has the same ones for the Prometheus Operator.
# Prometheus pages, not Convoy: a controller that has died cannot report its own death.
groups:
  - name: convoy-fleet
    rules:
      # The last known value, whichever pod of the controller served it.
      - record: convoy_fleet:rollout_active:max
        expr: max by (cluster, namespace, fleet) (convoy_fleet_rollout_active)

      - alert: ConvoyFleetPaused
        expr: max by (cluster, namespace, fleet, version, wave) (convoy_fleet_rollout_paused) == 1
        for: 3m
        labels:
          severity: page
        annotations:
          summary: Fleet {{ $labels.fleet }} in {{ $labels.namespace }} is paused in wave {{ $labels.wave }} of {{ $labels.version }}
          description: >-
            The rollout continues only when somebody decides. To see why it is paused and what to do:
            kubectl convoy fleet why {{ $labels.fleet }} -n {{ $labels.namespace }}
          dashboard: /d/convoy-fleet?var-namespace={{ $labels.namespace }}&var-fleet={{ $labels.fleet }}

      # After a closed window, the three hours begin again.
      - alert: ConvoyFleetLong
        expr: >-
          time() - (max by (cluster, namespace, fleet) (convoy_fleet_rollout_started_timestamp_seconds) > 0) > 3 * 3600
          unless on (cluster, namespace, fleet) max_over_time(convoy_fleet_rollout_held[3h]) == 1
        labels:
          severity: warning
        annotations:
          summary: Fleet {{ $labels.fleet }} in {{ $labels.namespace }} has been updating for {{ $value | humanizeDuration }}
          description: >-
            A paused rollout may have been forgotten. To see what it waits for:
            kubectl convoy fleet why {{ $labels.fleet }} -n {{ $labels.namespace }}
          dashboard: /d/convoy-fleet?var-namespace={{ $labels.namespace }}&var-fleet={{ $labels.fleet }}

      - alert: ConvoyFleetSilent
        expr: >-
          (last_over_time(convoy_fleet:rollout_active:max[1d]) == 1)
          unless on (cluster, namespace, fleet) convoy_fleet:rollout_active:max
        for: 5m
        labels:
          severity: page
          cause: absent
        annotations: &controller
          summary: Nobody watches the rollout of Fleet {{ $labels.fleet }} in {{ $labels.namespace }}
          description: >-
            The controller does not answer, and the rollout has not ended. Nothing is updated, and nothing is checked. Look at the
            controller: kubectl -n convoy-system get pods
          dashboard: /d/convoy-fleet?var-namespace={{ $labels.namespace }}&var-fleet={{ $labels.fleet }}

      # The controller answers, but does not look at the Fleet.
      - alert: ConvoyFleetSilent
        expr: >-
          time() - max by (cluster, namespace, fleet) (convoy_fleet_last_tick_timestamp_seconds) > 120
          and on (cluster, namespace, fleet) convoy_fleet:rollout_active:max == 1
        labels:
          severity: page
          cause: hung
        annotations: *controller
