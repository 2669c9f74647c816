# Rules for Prometheus. prometheusrule-release.yaml has the same ones for the Prometheus Operator.
# Notifications can get lost, so these page. `runbook` is a page of the manual.
groups:
  - name: convoy-release
    rules:
      # Whatever the reason was during that time, and whichever pod of the controller served it.
      - record: convoy_release:failing:max
        expr: max by (cluster, namespace, release) (convoy_release_not_ready{state=~"Failed|Degraded"})

      - alert: ConvoyReleaseFailed
        expr: >-
          max by (cluster, namespace, release, reason) (convoy_release_not_ready{state=~"Failed|Degraded"})
          and on (cluster, namespace, release) convoy_release:failing:max offset 5m
        labels:
          severity: page
        annotations: &release
          summary: Release {{ $labels.release }} in {{ $labels.namespace }} is not ready ({{ $labels.reason }})
          description: >-
            To see why and what to do: kubectl convoy release why {{ $labels.release }} -n {{ $labels.namespace }}
          runbook: docs/on-call/{{ $labels.reason }}.md
          dashboard: /d/convoy-release?var-namespace={{ $labels.namespace }}

      # The version before it runs, so this can wait until the morning.
      - alert: ConvoyReleaseRolledBack
        expr: max by (cluster, namespace, release, reason) (convoy_release_not_ready{state="RolledBack"})
        labels:
          severity: warning
        annotations: *release

      - alert: ConvoyReleaseStuck
        expr: >-
          max by (cluster, namespace, release, reason)
          (convoy_release_not_ready{state=~"Waiting|Updating|Unknown", reason!="WaitingForSync"})
        for: 1h
        labels:
          severity: warning
        annotations: *release

      - alert: ConvoySetFailed
        expr: >-
          max by (cluster, namespace, set, reason)
          (convoy_set_ready{reason=~"ExpansionFailed|Conflict|Rejected|WaitingForApproval|UnexpectedError"}) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: ReleaseSet {{ $labels.set }} in {{ $labels.namespace }} does not get on ({{ $labels.reason }})
          description: >-
            To see why and what to do: kubectl convoy set why {{ $labels.set }} -n {{ $labels.namespace }}
          runbook: docs/reference/sets.md

      - alert: ConvoyControllerAbsent
        expr: >-
          max by (cluster) (last_over_time(convoy_leader[1d])) unless on (cluster) max by (cluster) (convoy_leader) == 1
        for: 5m
        labels:
          severity: page
        annotations:
          summary: No controller of Convoy is active
          description: >-
            Nothing is applied or rolled back, and the other alerts are silent. To find out why: kubectl convoy doctor
          runbook: docs/operation/controller.md
