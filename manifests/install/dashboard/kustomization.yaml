# The dashboard for a team. Patch its address, its provider and its groups (docs/guides/dashboard.md, "A dashboard for your team").
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - access.yaml
  - deployment.yaml
