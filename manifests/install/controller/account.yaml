apiVersion: v1
kind: ServiceAccount
# Without a field that `install` manages, `uninstall` cannot tell that the object is its own.
metadata: { name: convoy-controller, namespace: convoy-system, labels: { app.kubernetes.io/part-of: convoy } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: convoy-controller, namespace: convoy-system }
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    # The names with a number are for shards (--shard-count). If you have more than four shards, add their names, also below.
    resourceNames:
      - convoy-controller
      - convoy-controller-0
      - convoy-controller-1
      - convoy-controller-2
      - convoy-controller-3
    verbs: [get, watch, patch]
  # Replicas pass pushes on to the leaders through this one.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [convoy-pushes]
    verbs: [list, watch, patch]
  # A create request cannot be restricted by name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: convoy-controller, namespace: convoy-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: convoy-controller }
subjects:
  - { kind: ServiceAccount, name: convoy-controller, namespace: convoy-system }
---
# The plugin shows a status as ready only while the controller renews its Lease.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: convoy-lease-reader, namespace: convoy-system }
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames:
      - convoy-controller
      - convoy-controller-0
      - convoy-controller-1
      - convoy-controller-2
      - convoy-controller-3
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: convoy-lease-reader, namespace: convoy-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: convoy-lease-reader }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'system:authenticated' }
