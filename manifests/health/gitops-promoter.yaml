# GitOps Promoter. Ready only says that the controller could do its work, not how far the promotion is.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: gitops-promoter
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: each environment runs the proposed commit, and its checks succeed.
    # Source: checked against argoproj-labs/gitops-promoter at 7456cfe (2026-08-22):
    #  api/v1alpha1/promotionstrategy_types.go, internal/controller/promotionstrategy_controller.go,
    #  internal/utils/utils.go.
    - target: { group: promoter.argoproj.io, kind: PromotionStrategy }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False')
        || has(status.environments) && status.environments.exists(e, has(e.active)
        && has(e.active.commitStatuses) && e.active.commitStatuses.exists(s, s.phase == 'failure')
        || has(e.proposed) && has(e.proposed.commitStatuses)
        && e.proposed.commitStatuses.exists(s, s.phase == 'failure') && !(has(e.active) && has(e.active.dry)
        && has(e.active.dry.sha) && has(e.proposed) && has(e.proposed.dry) && has(e.proposed.dry.sha)
        && e.active.dry.sha == e.proposed.dry.sha))
      progressing: >-
        !(has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
        || !has(status.environments) || status.environments.exists(e, !(has(e.active) && has(e.active.dry)
        && has(e.active.dry.sha) && has(e.proposed) && has(e.proposed.dry) && has(e.proposed.dry.sha)
        && e.active.dry.sha == e.proposed.dry.sha) || has(e.active) && has(e.active.commitStatuses)
        && e.active.commitStatuses.exists(s, s.phase != 'success'))
      healthy: >-
        status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status != 'True')
        ? status.conditions.filter(c, c.type == 'Ready' && c.status != 'True').map(c, has(c.message)
        && c.message != '' ? c.message : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is '
        + string(c.status))[0] : !has(status.environments) ? 'no environments'
        : (status.environments.filter(e, has(e.active) && has(e.active.commitStatuses)
        && e.active.commitStatuses.exists(s, s.phase == 'failure') || has(e.proposed)
        && has(e.proposed.commitStatuses) && e.proposed.commitStatuses.exists(s, s.phase == 'failure')
        && !(has(e.active) && has(e.active.dry) && has(e.active.dry.sha) && has(e.proposed)
        && has(e.proposed.dry) && has(e.proposed.dry.sha)
        && e.active.dry.sha == e.proposed.dry.sha)).map(e, 'checks of '
        + (has(e.branch) ? string(e.branch) : 'an environment') + ' have failed')
        + status.environments.filter(e, !(has(e.active) && has(e.active.dry) && has(e.active.dry.sha)
        && has(e.proposed) && has(e.proposed.dry) && has(e.proposed.dry.sha)
        && e.active.dry.sha == e.proposed.dry.sha)).map(e, 'not promoted to '
        + (has(e.branch) ? string(e.branch) : 'an environment'))
        + status.environments.filter(e, has(e.active) && has(e.active.commitStatuses)
        && e.active.commitStatuses.exists(s, s.phase != 'success')).map(e, 'checks of '
        + (has(e.branch) ? string(e.branch) : 'an environment') + ' have not succeeded') + ['promoted'])[0]

    # Healthy: the active branch has the proposed commit, and its checks succeed.
    # Source: checked against argoproj-labs/gitops-promoter at 7456cfe (2026-08-22):
    #  api/v1alpha1/changetransferpolicy_types.go, internal/utils/utils.go.
    - target: { group: promoter.argoproj.io, kind: ChangeTransferPolicy }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'False')
        || has(status.active) && has(status.active.commitStatuses)
        && status.active.commitStatuses.exists(s, s.phase == 'failure') || has(status.proposed)
        && has(status.proposed.commitStatuses) && status.proposed.commitStatuses.exists(s, s.phase == 'failure')
        && !(has(status.active) && has(status.active.dry) && has(status.active.dry.sha) && has(status.proposed)
        && has(status.proposed.dry) && has(status.proposed.dry.sha)
        && status.active.dry.sha == status.proposed.dry.sha)
      progressing: >-
        !(has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
        || !(has(status.active) && has(status.active.dry) && has(status.active.dry.sha) && has(status.proposed)
        && has(status.proposed.dry) && has(status.proposed.dry.sha)
        && status.active.dry.sha == status.proposed.dry.sha) || has(status.active)
        && has(status.active.commitStatuses) && status.active.commitStatuses.exists(s, s.phase != 'success')
      healthy: >-
        status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status != 'True')
        ? status.conditions.filter(c, c.type == 'Ready' && c.status != 'True').map(c, has(c.message)
        && c.message != '' ? c.message : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is '
        + string(c.status))[0] : has(status.active) && has(status.active.commitStatuses)
        && status.active.commitStatuses.exists(s, s.phase == 'failure') || has(status.proposed)
        && has(status.proposed.commitStatuses) && status.proposed.commitStatuses.exists(s, s.phase == 'failure')
        && !(has(status.active) && has(status.active.dry) && has(status.active.dry.sha) && has(status.proposed)
        && has(status.proposed.dry) && has(status.proposed.dry.sha)
        && status.active.dry.sha == status.proposed.dry.sha) ? 'checks have failed' : !(has(status.active)
        && has(status.active.dry) && has(status.active.dry.sha) && has(status.proposed)
        && has(status.proposed.dry) && has(status.proposed.dry.sha)
        && status.active.dry.sha == status.proposed.dry.sha) ? 'not promoted' : has(status.active)
        && has(status.active.commitStatuses) && status.active.commitStatuses.exists(s, s.phase != 'success')
        ? 'checks have not succeeded' : 'promoted'
