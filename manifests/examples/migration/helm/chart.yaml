apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: { name: shop }
spec:
  source:
    oci: { url: 'oci://registry.example.com/charts/shop', semver: 1.x }
  content:
    type: helm
    helm: { values: { currency: EUR } }
