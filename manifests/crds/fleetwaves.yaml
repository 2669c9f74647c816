# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fleetwaves.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: FleetWave
    listKind: FleetWaveList
    plural: fleetwaves
    singular: fleetwave
    shortNames:
      - fwv
    categories:
      - convoy
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
      schema:
        openAPIV3Schema:
          type: object
          description: The members of one wave of a FleetRollout. Written by the controller, `<rollout>-<wave>-<part>`.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always FleetWave.
            metadata:
              type: object
            spec:
              type: object
              required:
                - members
              properties:
                format:
                  type: integer
                  description: The format in which it is stored; absent before format 8.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                members:
                  type: array
                  items:
                    type: object
                    required:
                      - namespace
                      - name
                      - uid
                      - account
                      - state
                    properties:
                      namespace:
                        type: string
                        description: Namespace of the member; empty if it has none.
                        maxLength: 63
                      name:
                        type: string
                        description: Name of the member.
                        maxLength: 253
                      uid:
                        type: string
                        description: UID of the member.
                        maxLength: 128
                      account:
                        type: string
                        description: Its account.
                        maxLength: 317
                      from:
                        type: string
                        description: The version that it had when the rollout was created.
                        maxLength: 1024
                      state:
                        type: string
                        enum:
                          - Waiting
                          - Scheduled
                          - Converged
                          - Failed
                          - Unreachable
                        description: "Waiting: not updated yet. Scheduled: being updated. Converged: runs the version. Failed: the update failed. Unreachable: its Cluster does not answer."
                      attempt:
                        type: integer
                        description: The attempt of the rollout in which it was scheduled.
                        format: int64
                        minimum: 1
                        maximum: 9007199254740991
                      clock:
                        type: number
                        description: Reading of the clock of the rollout when it was scheduled.
                      passed:
                        type: boolean
                        description: Whether it has passed the gate since its update.
                      exempt:
                        type: string
                        enum:
                          - Unhealthy
                          - Unmeasured
                        description: "Why the gate does not check it. Unhealthy: it already failed before the update. Unmeasured: its health was not known."
                      baseline:
                        type: object
                        description: Its signals before the update, by name.
                        maxProperties: 40
                        additionalProperties:
                          type: number
                      idle:
                        type: array
                        items:
                          type: string
                          description: A signal.
                          maxLength: 63
                        description: The signals for which it had too little traffic before the update.
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                      busy:
                        type: array
                        items:
                          type: string
                          description: A signal.
                          maxLength: 63
                        description: The signals for which it had traffic before the update.
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                      wasFailing:
                        type: object
                        description: The values from Prometheus that failed already when its update began.
                        maxProperties: 40
                        additionalProperties:
                          type: number
                      early:
                        type: object
                        properties:
                          approval:
                            type: string
                            description: The name of the wave whose approval it needed for that version.
                            maxLength: 63
                          hasFailed:
                            type: boolean
                            description: Whether it was seen failing with that version.
                        description: Only in rollouts of format 6 and earlier. It has no effect.
                      kept:
                        type: object
                        properties:
                          baseline:
                            type: object
                            description: Its signals.
                            maxProperties: 40
                            additionalProperties:
                              type: number
                          idle:
                            type: array
                            items:
                              type: string
                              description: A signal.
                              maxLength: 63
                            description: The signals for which it had too little traffic before the update.
                            maxItems: 32
                            x-kubernetes-list-type: atomic
                          busy:
                            type: array
                            items:
                              type: string
                              description: A signal.
                              maxLength: 63
                            description: The signals for which it had traffic before the update.
                            maxItems: 32
                            x-kubernetes-list-type: atomic
                          exempt:
                            type: string
                            enum:
                              - Unhealthy
                              - Unmeasured
                            description: Why the gate did not check it.
                          failedBefore:
                            type: boolean
                            description: Whether it had a failure.
                          render:
                            type: string
                            description: Its render, if that did not name its version.
                            maxLength: 16
                        description: "If it has a version that never completed: what it had before that one."
                      failedBefore:
                        type: boolean
                        description: It has had a failure since before its update, which does not count.
                      mustRecover:
                        type: boolean
                        description: "Its failure has to go: it was left behind, or its version never completed."
                      failedIn:
                        type: integer
                        description: The attempt in which it was last seen failing, if it has not passed since.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      failedSignal:
                        type: string
                        description: A signal that it has failed with the version, if it has not passed since.
                        maxLength: 63
                      lapse:
                        type: object
                        required:
                          - attempt
                          - wave
                        properties:
                          attempt:
                            type: integer
                            description: The attempt in which it failed.
                            format: int64
                            minimum: 0
                            maximum: 9007199254740991
                          wave:
                            type: integer
                            description: The current wave when it passed again.
                            format: int64
                            minimum: 0
                            maximum: 9007199254740991
                          clock:
                            type: number
                            description: Reading of the clock of the rollout when it passed again.
                        description: "In the canary: when it last passed again after it had got worse, until it has passed a whole soak."
                      laterIn:
                        type: integer
                        description: The attempt in which it has joined with a later version. That one does not update it.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      render:
                        type: string
                        description: The start of the digest of its render before the update, if that did not name its version.
                        maxLength: 16
                      reference:
                        type: object
                        description: "While it belongs to the control group: its signals when the rollout began."
                        maxProperties: 40
                        additionalProperties:
                          type: number
                      control:
                        type: object
                        description: How much the control group had changed when it was scheduled.
                        maxProperties: 40
                        additionalProperties:
                          type: number
                    description: One member.
                  description: The members, grouped by account.
                  maxItems: 500
                  x-kubernetes-list-type: atomic
              description: The members and the state of their updates.
