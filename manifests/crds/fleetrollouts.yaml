# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fleetrollouts.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: FleetRollout
    listKind: FleetRolloutList
    plural: fleetrollouts
    singular: fleetrollout
    shortNames:
      - frl
    categories:
      - convoy
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Version
          type: string
          jsonPath: .spec.version
          description: The version
        - name: From
          type: string
          jsonPath: .spec.sourceVersion
          description: The version that was wanted before
        - name: State
          type: string
          jsonPath: .status.state
          description: State of the rollout
        - name: Wave
          type: integer
          jsonPath: .status.wave
          description: The current wave
        - name: Attempt
          type: integer
          jsonPath: .status.attempt
          description: The attempt
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          description: Details of the state
      schema:
        openAPIV3Schema:
          type: object
          description: "One rollout of a version to the members of a Fleet: its plan and its progress. Written by the controller."
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always FleetRollout.
            metadata:
              type: object
            spec:
              type: object
              required:
                - fleet
                - number
                - version
                - completedBefore
                - waves
              properties:
                fleet:
                  type: string
                  description: The Fleet.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                number:
                  type: integer
                  description: Number of the rollout of this Fleet, starting at 1.
                  format: int64
                  minimum: 1
                  maximum: 9007199254740991
                version:
                  type: string
                  description: The version that is rolled out.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                sourceVersion:
                  type: string
                  description: The version that was wanted before.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                completedBefore:
                  type: boolean
                  description: Whether the Fleet has completed a rollout of this version before.
                joining:
                  type: boolean
                  description: It is only for members that have joined or returned since the last one.
                waves:
                  type: array
                  items:
                    type: object
                    required:
                      - number
                      - name
                      - accounts
                      - members
                      - soak
                    properties:
                      number:
                        type: integer
                        description: Number of the wave, starting with 0 for the own accounts.
                        format: int32
                        minimum: 0
                        maximum: 22
                      name:
                        type: string
                        description: Name for messages.
                        maxLength: 63
                      percent:
                        type: integer
                        description: Its limit, as in the Fleet.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      accounts:
                        type: integer
                        description: Number of accounts.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      members:
                        type: integer
                        description: Number of members.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      soak:
                        type: string
                        description: How long the gate must hold after the wave is updated, as a duration.
                        maxLength: 32
                      approval:
                        type: string
                        enum:
                          - Required
                        description: If Required, the wave waits for an approval.
                    description: One wave.
                  description: The waves, in order.
                  maxItems: 22
                  x-kubernetes-list-type: atomic
              description: The plan of the rollout. Immutable.
              x-kubernetes-validations:
                - rule: self == oldSelf
                  message: the spec is immutable
            status:
              type: object
              properties:
                format:
                  type: integer
                  description: The format in which it is stored; absent before format 8.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                observedGeneration:
                  type: integer
                  description: The generation of the spec that this status describes.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                conditions:
                  type: array
                  items:
                    type: object
                    required:
                      - type
                      - status
                      - reason
                      - message
                      - lastTransitionTime
                    properties:
                      type:
                        type: string
                        enum:
                          - Ready
                          - Applied
                          - Healthy
                          - RolloutSucceeded
                          - RollbackReady
                          - Pruned
                          - Converged
                        description: The type of the condition.
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Whether the condition is met.
                      reason:
                        type: string
                        description: Stable UpperCamelCase name; see the list of reasons.
                        minLength: 1
                        maxLength: 1024
                        pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      message:
                        type: string
                        description: Details in human-readable form.
                        maxLength: 32768
                      lastTransitionTime:
                        type: string
                        description: When the status last changed.
                        format: date-time
                        maxLength: 64
                      observedGeneration:
                        type: integer
                        description: The generation of the spec that the condition was set for.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                    description: One condition.
                  description: The current conditions, one per type.
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                state:
                  type: string
                  enum:
                    - Running
                    - Paused
                    - Completed
                    - Aborted
                    - Superseded
                  description: State of the rollout.
                mode:
                  type: string
                  enum:
                    - Progressive
                    - CanaryFirst
                    - Expedited
                  description: "Progressive: in waves. Expedited: all at once. CanaryFirst: all at once after the canary."
                attempt:
                  type: integer
                  description: "Number of times that members were updated: each resume adds one."
                  format: int64
                  minimum: 1
                  maximum: 9007199254740991
                wave:
                  type: integer
                  description: Number of the wave, starting with 0 for the own accounts.
                  format: int32
                  minimum: 0
                  maximum: 22
                step:
                  type: string
                  enum:
                    - Waiting
                    - Updating
                    - Soaking
                  description: "Waiting: until the wave may begin. Updating: until all members run the version and pass the gate. Soaking: the gate has to hold."
                waiting:
                  type: object
                  required:
                    - for
                    - since
                    - message
                  properties:
                    for:
                      type: string
                      enum:
                        - Measurement
                        - Update
                        - Gate
                        - Soak
                        - Decision
                        - Requirement
                        - Approval
                        - Window
                        - Pods
                      description: Kind of the reason.
                    since:
                      type: string
                      description: Since when.
                      format: date-time
                      maxLength: 64
                    until:
                      type: string
                      description: When the wait ends, or else the rollout pauses. Absent if it waits for a person.
                      format: date-time
                      maxLength: 64
                    message:
                      type: string
                      description: In one sentence.
                      maxLength: 32768
                  description: What the rollout waits for.
                startedAt:
                  type: string
                  description: When the rollout started.
                  format: date-time
                  maxLength: 64
                waveStartedAt:
                  type: string
                  description: When the current wave started.
                  format: date-time
                  maxLength: 64
                healthySince:
                  type: string
                  description: Since when all updated members pass the gate.
                  format: date-time
                  maxLength: 64
                endedAt:
                  type: string
                  description: When the rollout ended.
                  format: date-time
                  maxLength: 64
                clock:
                  type: object
                  required:
                    - now
                  properties:
                    now:
                      type: number
                      description: The present reading.
                    deadlineFrom:
                      type: number
                      description: The reading from which the deadline of the wave runs.
                    healthyFrom:
                      type: number
                      description: The reading from which the gate has held. It runs on until the next wave begins.
                  description: Seconds that the rollout was running under a live controller. Soaks and deadlines are measured with it.
                canary:
                  type: object
                  required:
                    - wave
                  properties:
                    wave:
                      type: integer
                      description: "The wave that has to prove it: the first one with members."
                      format: int32
                      minimum: 0
                      maximum: 22
                    witnesses:
                      type: array
                      items:
                        type: string
                        description: A UID.
                        maxLength: 128
                      description: UIDs of its members that have held the gate since the soak began.
                      maxItems: 20
                      x-kubernetes-list-type: atomic
                    provenBy:
                      type: string
                      description: The member that has held the gate for the whole soak.
                      maxLength: 317
                    skippedBy:
                      type: string
                      description: The FleetAction that has skipped the canary.
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxLength: 253
                  description: The evidence for a version that the Fleet never completed.
                following:
                  type: integer
                  description: Members that have joined during the last wave, and get a rollout of their own.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                approved:
                  type: array
                  items:
                    type: integer
                    description: Number of the wave, starting with 0 for the own accounts.
                    format: int32
                    minimum: 0
                    maximum: 22
                  description: The waves that were approved.
                  maxItems: 22
                  x-kubernetes-list-type: atomic
                bypassesWindows:
                  type: boolean
                  description: Whether it was expedited by a user who may bypass the windows.
                lastFailed:
                  type: object
                  required:
                    - member
                    - signal
                  properties:
                    member:
                      type: string
                      description: Namespace and name of the member.
                      maxLength: 317
                    region:
                      type: string
                      description: Its region.
                      maxLength: 63
                    signal:
                      type: string
                      description: The signal that fails.
                      maxLength: 63
                    value:
                      type: number
                      description: The value of the signal.
                    baseline:
                      type: number
                      description: Its value before the update.
                  description: The member that last made the soak start over, in this wave or in the wait for it.
                idleWave:
                  type: integer
                  description: The wave that has paused for lack of traffic. A resume passes it, unless it is the canary.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                late:
                  type: array
                  items:
                    type: object
                    required:
                      - member
                      - why
                    properties:
                      member:
                        type: string
                        description: Namespace and name of the member.
                        maxLength: 317
                      region:
                        type: string
                        description: Its region.
                        maxLength: 63
                      why:
                        type: string
                        description: What the rollout waits for.
                        maxLength: 32768
                      detail:
                        type: string
                        description: What the member says.
                        maxLength: 32768
                    description: One member.
                  description: The first members that do not run the version yet, although it is their turn.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                outage:
                  type: string
                  description: "Only in a set: a member whose Cluster does not answer, if the rollout waits for nothing else."
                  maxLength: 317
                lastAction:
                  type: string
                  description: The last FleetAction that changed this rollout.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                pause:
                  type: object
                  required:
                    - by
                    - wave
                    - message
                    - at
                  properties:
                    by:
                      type: string
                      enum:
                        - Gate
                        - Operator
                      description: The gate, or a person.
                    wave:
                      type: integer
                      description: Number of the wave, starting with 0 for the own accounts.
                      format: int32
                      minimum: 0
                      maximum: 22
                    member:
                      type: string
                      description: Namespace and name of the member.
                      maxLength: 317
                    region:
                      type: string
                      description: Its region.
                      maxLength: 63
                    signal:
                      type: string
                      description: The signal that fails.
                      maxLength: 63
                    value:
                      type: number
                      description: The value of the signal.
                    baseline:
                      type: number
                      description: Its value before the update.
                    message:
                      type: string
                      description: In one sentence.
                      maxLength: 32768
                    at:
                      type: string
                      description: When.
                      format: date-time
                      maxLength: 64
                  description: Why the rollout is paused.
                waves:
                  type: array
                  items:
                    type: object
                    required:
                      - number
                      - members
                      - converged
                      - failed
                      - exempt
                      - failing
                    properties:
                      number:
                        type: integer
                        description: Number of the wave, starting with 0 for the own accounts.
                        format: int32
                        minimum: 0
                        maximum: 22
                      members:
                        type: integer
                        description: Members that exist and are not left out.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      converged:
                        type: integer
                        description: Members that run the version.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      failed:
                        type: integer
                        description: Members whose update has failed.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      unreachable:
                        type: integer
                        description: Members on clusters that do not answer.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      skipped:
                        type: integer
                        description: Members that are left out and do not run the version.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      exempt:
                        type: integer
                        description: Members that the gate does not check.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      failing:
                        type: integer
                        description: Updated members that fail the gate.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                    description: One wave.
                  description: Progress of each wave.
                  maxItems: 22
                  x-kubernetes-list-type: atomic
                signals:
                  type: integer
                  description: Number of signals that the gate checks.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                failing:
                  type: array
                  items:
                    type: object
                    required:
                      - member
                      - signal
                      - since
                    properties:
                      member:
                        type: string
                        description: Namespace and name of the member.
                        maxLength: 317
                      region:
                        type: string
                        description: Its region.
                        maxLength: 63
                      signal:
                        type: string
                        description: The signal that fails.
                        maxLength: 63
                      value:
                        type: number
                        description: The value of the signal.
                      baseline:
                        type: number
                        description: Its value before the update.
                      since:
                        type: string
                        description: Since when.
                        format: date-time
                        maxLength: 64
                      why:
                        type: string
                        description: Why it fails, if no value shows that.
                        maxLength: 32768
                    description: One member.
                  description: The updated members that fail the gate, the worst first.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
              description: Progress of the rollout; written only by the controller.
