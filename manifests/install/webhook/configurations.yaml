# Generated from engine/admission by `node tools/generate/generate.ts`. Do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: convoy
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: validate.convoy.kumodo.io
    clientConfig:
      service:
        namespace: convoy-system
        name: convoy-webhook
    admissionReviewVersions:
      - v1
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 10
    rules:
      - apiGroups:
          - core.convoy.kumodo.io
        apiVersions:
          - v1alpha1
        resources:
          - releases
          - clusters
          - globalhealthrulesets
          - fleets
          - fleetactions
          - releasesets
          - releasepolicies
        operations:
          - CREATE
          - UPDATE
      - apiGroups:
          - core.convoy.kumodo.io
        apiVersions:
          - v1alpha1
        resources:
          - clusters
        operations:
          - DELETE
    matchConditions:
      - name: not-being-deleted
        expression: object == null || !has(object.metadata.deletionTimestamp)
      - name: not-by-the-controller
        expression: request.userInfo.username != "system:serviceaccount:convoy-system:convoy-controller"
      - name: not-restored-by-velero
        expression: "!(object != null && has(object.metadata.labels) && 'velero.io/restore-name' in object.metadata.labels && (oldObject == null || (has(object.spec) && has(oldObject.spec) && object.spec == oldObject.spec && (has(object.metadata.labels) ? object.metadata.labels : {}) == (has(oldObject.metadata.labels) ? oldObject.metadata.labels : {}) && (has(object.metadata.annotations) ? object.metadata.annotations : {}) == (has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}))) && authorizer.group('admissionregistration.k8s.io').resource('validatingwebhookconfigurations').check('delete').allowed())"
      - name: not-a-rule-set-of-the-chart
        expression: request.kind.kind != 'GlobalHealthRuleSet' || !has(object.metadata.annotations) || !('meta.helm.sh/release-namespace' in object.metadata.annotations) || object.metadata.annotations['meta.helm.sh/release-namespace'] != "convoy-system"
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: convoy
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: sync-requests.convoy.kumodo.io
    clientConfig:
      service:
        namespace: convoy-system
        name: convoy-webhook
    admissionReviewVersions:
      - v1
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    reinvocationPolicy: IfNeeded
    rules:
      - apiGroups:
          - core.convoy.kumodo.io
        apiVersions:
          - v1alpha1
        resources:
          - releases
          - fleets
          - fleetactions
          - releasesets
        operations:
          - CREATE
          - UPDATE
    matchConditions:
      - name: not-being-deleted
        expression: object == null || !has(object.metadata.deletionTimestamp)
      - name: not-by-the-controller
        expression: request.userInfo.username != "system:serviceaccount:convoy-system:convoy-controller"
      - name: not-restored-by-velero
        expression: "!(object != null && has(object.metadata.labels) && 'velero.io/restore-name' in object.metadata.labels && (oldObject == null || (has(object.spec) && has(oldObject.spec) && object.spec == oldObject.spec && (has(object.metadata.labels) ? object.metadata.labels : {}) == (has(oldObject.metadata.labels) ? oldObject.metadata.labels : {}) && (has(object.metadata.annotations) ? object.metadata.annotations : {}) == (has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}))) && authorizer.group('admissionregistration.k8s.io').resource('validatingwebhookconfigurations').check('delete').allowed())"
  - name: sync-wave.convoy.kumodo.io
    clientConfig:
      service:
        namespace: convoy-system
        name: convoy-webhook
    admissionReviewVersions:
      - v1
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 2
    reinvocationPolicy: IfNeeded
    rules:
      - apiGroups:
          - "*"
        apiVersions:
          - "*"
        resources:
          - "*"
        operations:
          - CREATE
          - UPDATE
    objectSelector:
      matchExpressions:
        - key: convoy.kumodo.io/release
          operator: Exists
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values:
            - kube-system
            - convoy-system
    matchConditions:
      - name: not-being-deleted
        expression: object == null || !has(object.metadata.deletionTimestamp)
      - name: not-applied-by-convoy
        expression: "!has(request.options.fieldManager) || request.options.fieldManager != 'convoy'"
      - name: not-made-for-an-owner
        expression: object == null || !has(object.metadata.ownerReferences) || !object.metadata.ownerReferences.exists(owner, has(owner.controller) && owner.controller)
