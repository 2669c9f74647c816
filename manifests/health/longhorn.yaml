# Longhorn. A volume that is not mounted is detached, and its robustness is unknown. This is normal.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: longhorn
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: it is attached with all replicas, or detached. A volume that rebuilds replicas (Longhorn calls it
    #  degraded), or is being restored or cloned, is Progressing. A faulted volume has lost all replicas.
    # Source: checked against longhorn/longhorn-manager at 5ddaa36 (2026-08-21):
    #  k8s/pkg/apis/longhorn/v1beta2/volume.go, controller/volume_controller.go.
    - target: { group: longhorn.io, kind: Volume }
      degraded: >-
        has(status.robustness) && status.robustness == 'faulted' || has(status.cloneStatus)
        && has(status.cloneStatus.state) && status.cloneStatus.state == 'failed' || has(status.conditions)
        && status.conditions.exists(c, c.type == 'BackingImageIncompatible' && c.status == 'True')
      progressing: >-
        !has(status.state) || !(status.state in ['attached', 'detached']) || status.state == 'attached'
        && (!has(status.robustness) || status.robustness in ['degraded', 'unknown', ''])
        || has(status.restoreRequired) && status.restoreRequired && !(has(status.isStandby)
        && status.isStandby) || has(status.cloneStatus) && has(status.cloneStatus.state)
        && status.cloneStatus.state in ['initiated', 'copy-completed-awaiting-healthy']
        || has(status.conditions) && status.conditions.exists(c, c.type == 'Scheduled' && c.status == 'False')
      healthy: >-
        status.state == 'detached' || status.state == 'attached' && status.robustness == 'healthy'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'BackingImageIncompatible'
        && c.status == 'True') ? status.conditions.filter(c, c.type == 'BackingImageIncompatible'
        && c.status == 'True').map(c, (has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))
        + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0] : has(status.state) ? status.state
        + (has(status.robustness) && status.robustness != '' ? ', robustness ' + status.robustness : '')
        + (has(status.restoreRequired) && status.restoreRequired && !(has(status.isStandby)
        && status.isStandby) ? ', not restored yet' : '') + (has(status.cloneStatus)
        && has(status.cloneStatus.state) && status.cloneStatus.state != ''
        ? ', clone ' + status.cloneStatus.state : '') : 'no state'

    # Healthy: the backup store can be reached, or no address is set.
    # Source: checked against longhorn/longhorn-manager at 5ddaa36 (2026-08-21):
    #  k8s/pkg/apis/longhorn/v1beta2/backuptarget.go, controller/backup_target_controller.go.
    - target: { group: longhorn.io, kind: BackupTarget }
      degraded: >-
        has(spec.backupTargetURL) && spec.backupTargetURL != '' && has(status.conditions)
        && status.conditions.exists(c, c.type == 'Unavailable' && c.status == 'True' && !(has(c.message)
        && c.message.endsWith('URL is empty')))
      progressing: >-
        has(spec.backupTargetURL) && spec.backupTargetURL != '' && !(has(status.available)
        && status.available)
      healthy: >-
        !has(spec.backupTargetURL) || spec.backupTargetURL == '' || has(status.available) && status.available
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Unavailable' && c.status == 'True'
        && has(c.message)) ? status.conditions.filter(c, c.type == 'Unavailable')[0].message
        : has(status.available) && status.available ? 'available' : 'not available'
