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
        resources: [releases, releasesets]
        operations: [CREATE, UPDATE]
  variables:
    # The new spec of a Release or of a template, and the old one.
    - name: specs
      expression: >-
        [dyn(object), dyn(oldObject)].map(one, one == null ? dyn({}) : one.kind == 'Release' ? one.spec : one.spec.template.spec)
    - name: values
      expression: >-
        variables.specs.map(spec, spec.?content.?helm.?valuesSource.orValue({'inline': ''}))
    # One from before this policy can still be suspended, pinned and deleted.
    - name: isNew
      expression: >-
        oldObject == null || variables.specs[0].?source != variables.specs[1].?source || variables.values[0] != variables.values[1] ||
        dyn(object).spec.?generators != dyn(oldObject).spec.?generators
    - name: others
      expression: >-
        [variables.values[0]] + dyn(object).spec.?generators.orValue([]).map(one,
        has(one.files) ? one.files.source : has(one.folders) ? one.folders.source : has(one.image) ? dyn({}) : dyn({'inline': ''}))
  validations:
    - expression: >-
        !variables.isNew || [variables.specs[0].source].all(source,
        source.?git.verify.hasValue() || source.?oci.verify.hasValue() || source.?chart.verify.hasValue())
      message: in this namespace, spec.source must be git, oci or chart, with verify
    - expression: >-
        !variables.isNew || variables.others.all(source,
        has(source.inline) ||
        [source.?git.verify, source.?oci.verify, source.?chart.verify].exists(verify, type(verify.orValue(dyn(''))) == map) ||
        [source.?git.commit, source.?oci.digest, source.?chart.digest, source.?http.digest].exists(pin, !pin.orValue('<<').contains('<<')))
      message: in this namespace, valuesSource and the sources of generators need verify, a commit or a digest, not from an expression, and the generator image is not allowed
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
