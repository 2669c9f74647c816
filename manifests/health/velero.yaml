# Velero. Backups and restores run once. Completed is Healthy. PartiallyFailed is Degraded, because a part is
#  missing.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: velero
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the bucket can be reached.
    # Source: checked against vmware-tanzu/velero at d30d389 (2026-05-20):
    #  pkg/apis/velero/v1/backupstoragelocation_types.go, pkg/controller/backup_storage_location_controller.go.
    - target: { group: velero.io, kind: BackupStorageLocation }
      degraded: >-
        has(status.phase) && status.phase == 'Unavailable'
      progressing: >-
        !has(status.phase) || !(status.phase in ['Available', 'Unavailable'])
      healthy: >-
        has(status.phase) && status.phase == 'Available'
      message: >-
        has(status.phase) ? 'phase ' + status.phase + (has(status.message) && status.message != ''
        ? ': ' + status.message : '') : 'no phase'
