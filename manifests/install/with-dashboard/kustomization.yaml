# Convoy with the dashboard for a team. Replace the addresses, and the groups in both places.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../cluster
  - ../dashboard
patches:
  - target: { kind: ClusterRole, name: convoy-dashboard }
    patch: |
      - {op: replace, path: /rules/0/resourceNames, value: [sre, shop]}
  - target: { kind: Deployment, name: convoy-dashboard }
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/args
        value:
          - --namespace=convoy-system
          - --url=https://convoy.example
          - --groups=["sre","shop"]
          - --oidc-issuer=https://login.example
          - --oidc-secret=convoy-oidc
  - target: { kind: Deployment, name: convoy-controller }
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --dashboard-url=https://convoy.example
