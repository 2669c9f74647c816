# In namespaces with the label signatures=required, each Release needs verify (docs/guides/signatures.md, "Require signatures").
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: convoy-require-signatures }
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [core.convoy.kumodo.io]
        apiVersions: ['*']
        resources: [releases]
        operations: [CREATE, UPDATE]
  matchConditions:
    # A Release from before this policy can still be suspended, pinned and deleted.
    - name: source-is-new
      expression: oldObject == null || object.spec.source != oldObject.spec.source
  validations:
    - expression: >-
        object.spec.source.?git.verify.hasValue() || object.spec.source.?oci.verify.hasValue() ||
        object.spec.source.?chart.verify.hasValue()
      message: in this namespace, spec.source must be git, oci or chart, with verify
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: convoy-require-signatures }
spec:
  policyName: convoy-require-signatures
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: { signatures: required }
