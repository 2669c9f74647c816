# A controller for the Releases in one namespace, without rights in other namespaces. Install the CRDs first (manifests/crds).
# Set the namespace here, or in your own overlay that uses this folder as a resource.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: apps
resources:
  - ../controller
  - access.yaml
patches:
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: convoy-controller}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: convoy-controller}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: convoy-controller-impersonation}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: convoy-controller-impersonation}
  - target: { kind: Deployment, name: convoy-controller }
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
      - op: replace
        path: /spec/template/spec/containers/0/args
        value: [--namespace=$(POD_NAMESPACE), --default-service-account=deployer]
