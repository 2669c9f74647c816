apiVersion: source.toolkit.fluxcd.io/v1
kind: Bucket
metadata:
  name: shop
  namespace: shop
  generation: 2
spec:
  interval: 5m0s
  bucketName: shop
  endpoint: minio.example.com
  provider: generic
status:
  observedGeneration: 2
  conditions:
    - type: Ready
      status: 'True'
      observedGeneration: 2
      lastTransitionTime: 2026-11-30T10:00:00Z
      reason: Succeeded
      message: "stored artifact: revision 'sha256:9f86d081'"
  artifact:
    digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
    lastUpdateTime: 2026-11-30T10:00:00Z
    path: gitrepository/shop/shop/5e1b7c1f.tar.gz
    revision: main@sha1:5e1b7c1f2d3e4a5b6c7d8e9f0a1b2c3d4e5f6a7b
    url: http://source-controller.flux-system.svc.cluster.local./shop.tar.gz
