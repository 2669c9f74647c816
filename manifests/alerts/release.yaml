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

      # `for` would begin again with each other reason. A window may be closed for days, and signals have a time limit of their own.
      - record: convoy_release:waiting:max
        expr: >-
          max by (cluster, namespace, release, reason) (
          convoy_release_not_ready{state=~"Updating|Unknown", reason!="WaitingForSignals"}
          or convoy_release_not_ready{state="Waiting", reason!~"WaitingForSync|WaitingForWindow|WaitingForVerdict"})
          unless on (cluster, namespace, release) convoy_release_held
      - record: convoy_release:waiting:since
        expr: >-
          (convoy_release:waiting:since and ignoring (reason) convoy_release:waiting:max)
          or time() * group without (reason) (convoy_release:waiting:max)

      - alert: ConvoyReleaseStuck
        expr: convoy_release:waiting:max and ignoring (reason) time() - convoy_release:waiting:since >= 3600
        labels:
          severity: warning
        annotations: *release

      - alert: ConvoyWindowStaysClosed
        expr: max by (cluster, namespace, release, policy) (convoy_release_window_opens_timestamp_seconds) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A version of Release {{ $labels.release }} in {{ $labels.namespace }} waits for a window, and no opening is in sight
          description: >-
            To see which policy holds it and why: kubectl convoy release why {{ $labels.release }} -n {{ $labels.namespace }}
          runbook: docs/on-call/WaitingForWindow.md
          dashboard: /d/convoy-release?var-namespace={{ $labels.namespace }}

      # A stage stays ready while a revision waits, so no other alert sees that nothing reaches it. After a closed window, the revision
      # gets another day for the later stages. The short checks of other commits must not interrupt the alert, so only long signals count.
      - alert: ConvoyPromotionStuck
        expr: >-
          max by (cluster, namespace, release) (convoy_revision_wait_seconds) >= 86400
          unless on (cluster, namespace, release) last_over_time(convoy_release_held{by="Window"}[1d])
          unless on (cluster, namespace, release) (convoy_release_held{by="Signals"} and convoy_release_held offset 1h)
        labels:
          severity: warning
        annotations:
          summary: A revision has not reached Release {{ $labels.release }} in {{ $labels.namespace }} for a day
          description: >-
            To see what it waits for: kubectl convoy release stages {{ $labels.release }} -n {{ $labels.namespace }}
          runbook: docs/on-call/WaitingForPromotion.md

      - record: convoy_set:failing:max
        expr: >-
          max by (cluster, namespace, set, reason)
          (convoy_set_ready{reason=~"ExpansionFailed|Conflict|Rejected|RolloutStopped|WaitingForApproval|UnexpectedError"}) == 0
      - record: convoy_set:failing:since
        expr: >-
          (convoy_set:failing:since and ignoring (reason) convoy_set:failing:max)
          or time() * group without (reason) (convoy_set:failing:max)

      - alert: ConvoySetFailed
        expr: convoy_set:failing:max and ignoring (reason) time() - convoy_set:failing:since >= 900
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
          or sum by (cluster) (convoy_leader) < max by (cluster) (convoy_shards)
        for: 5m
        labels:
          severity: page
        annotations:
          summary: No controller of Convoy, or of one of its shards, is active
          description: >-
            Nothing is applied or rolled back, and the other alerts are silent. To find out why: kubectl convoy doctor
          runbook: docs/operation/controller.md
