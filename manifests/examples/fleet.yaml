# Releases with the label app: kura run the same version. A new one goes out in waves of accounts (docs/guides/fleet.md).
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Fleet
metadata:
  name: kura
  namespace: fleets
spec:
  version: 1.0.0
  members:
    apiVersion: core.convoy.kumodo.io/v1alpha1
    kind: Release
    selector:
      matchLabels:
        app: kura
  # These accounts get a new version first.
  ownAccounts: [account-01]
  # Short periods, so that you can watch it. Remove the rest of the file to use the defaults: 15m for the own accounts, 5m for
  # the other waves, and 60m for the deadline.
  canary:
    soak: 2s
  waves:
    - percent: 5
      soak: 2s
    - percent: 25
      soak: 2s
    - soak: 2s
  pace:
    waveDeadline: 15s
