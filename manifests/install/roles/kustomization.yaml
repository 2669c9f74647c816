# Extends the Kubernetes roles view, edit and admin with rights on Releases. Do not install them if the controller runs
# with --act-as-controller: users who can write Releases could then do everything that the controller can do (docs/operation/tenancy.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - roles.yaml
