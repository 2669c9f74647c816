apiVersion: v1
kind: ServiceAccount
metadata: { name: convoy-dashboard, namespace: convoy-system, labels: { app.kubernetes.io/part-of: convoy } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: convoy-dashboard }
rules:
  # Never leave this list empty: that would allow every group.
  - { apiGroups: [''], resources: [groups], resourceNames: [GROUP], verbs: [impersonate] }
  - { apiGroups: [''], resources: [users], resourceNames: ['convoy:dashboard'], verbs: [impersonate] }
  - apiGroups: [authentication.k8s.io]
    resources: [userextras/convoy.kumodo.io/person]
    verbs: [impersonate]
  # To find the namespaces in which a group may list Releases.
  - { apiGroups: [''], resources: [namespaces], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: convoy-dashboard }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: convoy-dashboard }
subjects: [{ kind: ServiceAccount, name: convoy-dashboard, namespace: convoy-system }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: convoy-dashboard, namespace: convoy-system }
rules:
  - { apiGroups: [''], resources: [secrets], resourceNames: [convoy-oidc], verbs: [get] }
  - { apiGroups: [''], resources: [secrets], resourceNames: [convoy-dashboard], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: convoy-dashboard, namespace: convoy-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: convoy-dashboard }
subjects: [{ kind: ServiceAccount, name: convoy-dashboard, namespace: convoy-system }]
---
# The dashboard writes the key of its cookies into it.
apiVersion: v1
kind: Secret
metadata: { name: convoy-dashboard, namespace: convoy-system, labels: { app.kubernetes.io/part-of: convoy } }
type: Opaque
---
apiVersion: v1
kind: Service
metadata: { name: convoy-dashboard, namespace: convoy-system, labels: { app.kubernetes.io/part-of: convoy } }
spec:
  selector: { app.kubernetes.io/name: convoy-dashboard }
  ports: [{ name: http, port: 80, targetPort: http, protocol: TCP }]
