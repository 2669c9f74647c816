# The shop as a Release written by hand; `kubectl convoy apply shop -f manifests/examples/shop` needs none.
# Its manifests are in a ConfigMap, which you create from the files in manifests/examples/shop:
#   kubectl create configmap shop --from-file=manifests/examples/shop --dry-run=client -o yaml |
#     kubectl apply --server-side -f -
#   kubectl label configmap shop example.com/content=shop
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata:
  name: shop
spec:
  source:
    configMap:
      selector:
        matchLabels:
          example.com/content: shop
  # The annotations of the manifests set the waves. Objects without them are in wave 0: the namespace, types, accounts, settings and
  # network policies.
  mutations:
    # A mutation sets a wave without an annotation: whatever else is named database is in the wave of the database, too.
    - type: syncWave
      target:
        name: database
      waveStrategy: { wave: 1, strategy: waitForHealthy }
