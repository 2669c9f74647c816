# Vault Secrets Operator.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: vault
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the Secret contains the values from Vault, and no restart of a workload has failed. The condition
    #  Healthy decides, because SecretSynced and LeaseRenewal can stay False after a recovery. Early versions write
    #  no conditions.
    # Source: checked against hashicorp/vault-secrets-operator at 9b840a5 (2026-06-30):
    #  api/v1beta1/vaultstaticsecret_types.go, controllers/vaultstaticsecret_controller.go.
    - target: { group: secrets.hashicorp.com, kind: VaultStaticSecret }
      degraded: >-
        !(!has(status.lastGeneration) || status.lastGeneration < metadata.generation) && (has(status.error)
        && status.error != '' || has(status.conditions) && status.conditions.exists(c, c.status == 'False'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True'))))
      progressing: >-
        !has(status.lastGeneration) || status.lastGeneration < metadata.generation || has(status.conditions)
        && !status.conditions.exists(c, c.type in ['Healthy', 'SecretSynced'] && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status != 'True'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True')))
        ? status.conditions.filter(c, c.status != 'True' && (c.type in ['Healthy', 'RolloutRestart']
        || c.type == 'SecretSynced' && !status.conditions.exists(h, h.type == 'Healthy'
        && h.status == 'True'))).map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.error) && status.error != '' ? status.error : !has(status.lastGeneration)
        || status.lastGeneration < metadata.generation ? 'not synced yet' : 'synced'

    # Healthy: the Secret contains the values from Vault, and no restart of a workload has failed. The condition
    #  Healthy decides, because SecretSynced and LeaseRenewal can stay False after a recovery. Early versions write
    #  no conditions.
    # Source: checked against hashicorp/vault-secrets-operator at 9b840a5 (2026-06-30):
    #  api/v1beta1/vaultdynamicsecret_types.go, controllers/vaultdynamicsecret_controller.go.
    - target: { group: secrets.hashicorp.com, kind: VaultDynamicSecret }
      degraded: >-
        !(!has(status.lastGeneration) || status.lastGeneration < metadata.generation) && (has(status.error)
        && status.error != '' || has(status.conditions) && status.conditions.exists(c, c.status == 'False'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True'))))
      progressing: >-
        !has(status.lastGeneration) || status.lastGeneration < metadata.generation || has(status.conditions)
        && !status.conditions.exists(c, c.type in ['Healthy', 'SecretSynced'] && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status != 'True'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True')))
        ? status.conditions.filter(c, c.status != 'True' && (c.type in ['Healthy', 'RolloutRestart']
        || c.type == 'SecretSynced' && !status.conditions.exists(h, h.type == 'Healthy'
        && h.status == 'True'))).map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.error) && status.error != '' ? status.error : !has(status.lastGeneration)
        || status.lastGeneration < metadata.generation ? 'not synced yet' : 'synced'

    # Healthy: the Secret contains the values from Vault, and no restart of a workload has failed. The condition
    #  Healthy decides, because SecretSynced and LeaseRenewal can stay False after a recovery. Early versions write
    #  no conditions.
    # Source: checked against hashicorp/vault-secrets-operator at 9b840a5 (2026-06-30):
    #  api/v1beta1/vaultpkisecret_types.go, controllers/vaultpkisecret_controller.go.
    - target: { group: secrets.hashicorp.com, kind: VaultPKISecret }
      degraded: >-
        !(!has(status.lastGeneration) || status.lastGeneration < metadata.generation) && (has(status.error)
        && status.error != '' || has(status.conditions) && status.conditions.exists(c, c.status == 'False'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True'))))
      progressing: >-
        !has(status.lastGeneration) || status.lastGeneration < metadata.generation || has(status.conditions)
        && !status.conditions.exists(c, c.type in ['Healthy', 'SecretSynced'] && c.status == 'True')
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.status != 'True'
        && (c.type in ['Healthy', 'RolloutRestart'] || c.type == 'SecretSynced'
        && !status.conditions.exists(h, h.type == 'Healthy' && h.status == 'True')))
        ? status.conditions.filter(c, c.status != 'True' && (c.type in ['Healthy', 'RolloutRestart']
        || c.type == 'SecretSynced' && !status.conditions.exists(h, h.type == 'Healthy'
        && h.status == 'True'))).map(c, (has(c.reason) && c.reason != '' ? c.reason
        : c.type + ' is ' + string(c.status)) + (has(c.message) && c.message != '' ? ': ' + c.message : ''))[0]
        : has(status.error) && status.error != '' ? status.error : !has(status.lastGeneration)
        || status.lastGeneration < metadata.generation ? 'not synced yet' : 'synced'

    # Healthy: its latest generation was synced. The operator reports no failure in the status of this kind.
    # Source: checked against hashicorp/vault-secrets-operator at 9b840a5 (2026-06-30):
    #  api/v1beta1/hcpvaultsecretsapp_types.go, controllers/hcpvaultsecretsapp_controller.go.
    - target: { group: secrets.hashicorp.com, kind: HCPVaultSecretsApp }
      progressing: >-
        !has(status.lastGeneration) || status.lastGeneration < metadata.generation
      healthy: 'true'
      message: >-
        !has(status.lastGeneration) || status.lastGeneration < metadata.generation ? 'not synced yet'
        : 'synced'
