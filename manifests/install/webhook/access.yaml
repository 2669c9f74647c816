apiVersion: v1
kind: ServiceAccount
metadata: { name: convoy-webhook, namespace: convoy-system, labels: { app.kubernetes.io/part-of: convoy } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole

metadata: { name: convoy-webhook }
rules:
  - apiGroups: [core.convoy.kumodo.io]
    resources: [releases, fleets, fleetrollouts, fleetwaves]
    verbs: [list, watch]
  # For the labels that `members.namespaceSelector` of a Fleet selects.
  - apiGroups: ['']
    resources: [namespaces]
    verbs: [list, watch]
  # To notice if the ServiceAccount of a Fleet does not exist: RoleBindings can still name it.
  - apiGroups: ['']
    resources: [serviceaccounts]
    verbs: [get]
  # For the verbs `approve` and `bypass` on Fleets, for what a caller may be told, and for what a Fleet may write.
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  # To write the CA bundle, the users of controllers and the kinds of members into its own webhook configurations only.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
    resourceNames: [convoy]
    verbs: [list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: convoy-webhook }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: convoy-webhook }
subjects:
  - { kind: ServiceAccount, name: convoy-webhook, namespace: convoy-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: convoy-webhook, namespace: convoy-system }
rules:
  - apiGroups: ['']
    resources: [secrets]
    resourceNames: [convoy-webhook-tls]
    verbs: [list, watch, patch]
  # A create request cannot be restricted by name.
  - apiGroups: ['']
    resources: [secrets]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: convoy-webhook, namespace: convoy-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: convoy-webhook }
subjects:
  - { kind: ServiceAccount, name: convoy-webhook, namespace: convoy-system }
