# In namespaces with the label signatures=required, each Release needs verify, and all else that a Release or a set fetches needs verify, a
# commit or a digest (docs/guides/signatures.md, "Require signatures").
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
  variables:
    # The new Release and the old one.
    - name: specs
      expression: '[dyn(object), dyn(oldObject)].map(one, one == null ? dyn({}) : one.spec)'
    - name: values
      expression: >-
        variables.specs.map(spec, spec.?content.?helm.?valuesSource.orValue({'inline': ''}))
    # A set resolves branches to commits. So it writes onto each of its Releases what it has read unverified.
    - name: ofSet
      expression: >-
        [dyn(object), dyn(oldObject)].map(one, one == null ? '' : string(one.metadata.?annotations[?'convoy.kumodo.io/set-unverified'].orValue('')))
    # One from before this policy can still be suspended, pinned and deleted.
    - name: isNew
      expression: >-
        oldObject == null || variables.specs[0].?source != variables.specs[1].?source || variables.values[0] != variables.values[1] ||
        variables.ofSet[0] != variables.ofSet[1]
  validations:
    - expression: >-
        !variables.isNew || [variables.specs[0].source].all(source,
        source.?git.verify.hasValue() || source.?oci.verify.hasValue() || source.?chart.verify.hasValue())
      message: in this namespace, spec.source must be git, oci or chart, with verify
    - expression: >-
        !variables.isNew || [variables.values[0]].all(source,
        has(source.inline) ||
        [source.?git.verify, source.?oci.verify, source.?chart.verify].exists(verify, verify.hasValue()) ||
        [source.?git.commit, source.?oci.digest, source.?chart.digest, source.?http.digest].exists(pin, pin.hasValue()))
      message: in this namespace, valuesSource needs verify, a commit or a digest
    - expression: "!variables.isNew || variables.ofSet[0] == ''"
      messageExpression: >-
        'in this namespace, all that a set reads needs verify, a commit or a digest. Not verified: ' + variables.ofSet[0]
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
