# cert-manager and trust-manager. Their conditions contain the observed generation, but their status does not.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: cert-manager
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: its Secret contains a certificate that matches the spec and has not expired, also during a renewal,
    #  unless the renewal has failed. A denied request passes its own reason on to Issuing.
    # Source: checked against cert-manager/cert-manager at 2d0d7f7 (2026-08-22):
    #  pkg/apis/certmanager/v1/types_certificate.go, pkg/controller/certificates/issuing/issuing_controller.go.
    - target: { group: cert-manager.io, kind: Certificate }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Issuing' && c.status == 'False'
        && has(c.reason) && c.reason != 'Issued' && (!has(c.observedGeneration)
        || c.observedGeneration >= metadata.generation))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'
        && (!has(c.observedGeneration) || c.observedGeneration >= metadata.generation))
      healthy: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'
        && (!has(c.observedGeneration) || c.observedGeneration >= metadata.generation))
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Issuing' && c.status == 'False'
        || c.type == 'Ready') ? (status.conditions.filter(c, c.type == 'Issuing'
        && c.status == 'False') + status.conditions.filter(c, c.type == 'Ready')).map(c, (has(c.reason)
        && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != ''
        ? ': ' + c.message : ''))[0] : 'condition Ready is not set'
