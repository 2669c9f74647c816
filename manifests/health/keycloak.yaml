# Keycloak. The operator up to Keycloak 19 has the group keycloak.org. It keeps the phase reconciling when it is done.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: keycloak
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the import is done. While the import waits for Keycloak, the operator reports this as an error.
    # Source: checked against keycloak/keycloak at 0429ece:
    #  operator/src/main/java/org/keycloak/operator/controllers/KeycloakRealmImportController.java.
    - target: { group: k8s.keycloak.org, kind: KeycloakRealmImport }
      degraded: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'HasErrors'
        && string(c.status) in ['True', 'true'] && !(has(c.message) && c.message.matches('waiting for|not yet ready')))
      progressing: >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Done'
        && string(c.status) in ['True', 'true'])
      healthy: >-
        has(status.conditions)
      message: >-
        !has(status.conditions) ? 'no conditions' : status.conditions.filter(c, has(c.message)
        && c.message != '').map(c, c.message).join('; ')

    # Healthy: all of its resources are ready.
    # Source: checked against keycloak/keycloak-operator at 4b9abfb (2022-11-16):
    #  pkg/apis/keycloak/v1alpha1/keycloak_types.go, pkg/controller/keycloak/keycloak_controller.go.
    - target: { group: keycloak.org, kind: Keycloak }
      degraded: >-
        has(status.phase) && status.phase == 'failing'
      progressing: >-
        !has(status.ready) || !status.ready
      healthy: >-
        status.ready
      message: >-
        has(status.message) && status.message != '' ? status.message : has(status.ready) && status.ready
        ? 'ready' : 'not ready'

    # Healthy: the realm exists.
    # Source: checked against keycloak/keycloak-operator at 4b9abfb (2022-11-16):
    #  pkg/apis/keycloak/v1alpha1/keycloakrealm_types.go, pkg/controller/keycloakrealm/keycloakrealm_controller.go.
    - target: { group: keycloak.org, kind: KeycloakRealm }
      degraded: >-
        has(status.phase) && status.phase == 'failing'
      progressing: >-
        !has(status.ready) || !status.ready
      healthy: >-
        has(status.ready) && status.ready
      message: >-
        has(status.message) && status.message != '' ? status.message : has(status.ready) && status.ready
        ? 'ready' : 'not ready'

    # Healthy: the client exists.
    # Source: checked against keycloak/keycloak-operator at 4b9abfb (2022-11-16):
    #  pkg/apis/keycloak/v1alpha1/keycloakclient_types.go,
    #  pkg/controller/keycloakclient/keycloakclient_controller.go.
    - target: { group: keycloak.org, kind: KeycloakClient }
      degraded: >-
        has(status.phase) && status.phase == 'failing'
      progressing: >-
        !has(status.ready) || !status.ready
      healthy: >-
        status.ready
      message: >-
        has(status.message) && status.message != '' ? status.message : has(status.ready) && status.ready
        ? 'ready' : 'not ready'

    # Healthy: the backup is done.
    # Source: checked against keycloak/keycloak-operator at 4b9abfb (2022-11-16):
    #  pkg/apis/keycloak/v1alpha1/keycloakbackup_types.go,
    #  pkg/controller/keycloakbackup/keycloakbackup_controller.go.
    - target: { group: keycloak.org, kind: KeycloakBackup }
      degraded: >-
        has(status.phase) && status.phase == 'failing'
      progressing: >-
        !has(status.ready) || !status.ready
      healthy: >-
        status.ready
      message: >-
        has(status.message) && status.message != '' ? status.message : has(status.ready) && status.ready
        ? 'ready' : 'not ready'
