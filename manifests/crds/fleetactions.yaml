# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fleetactions.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: FleetAction
    listKind: FleetActionList
    plural: fleetactions
    singular: fleetaction
    shortNames:
      - fac
    categories:
      - convoy
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Fleet
          type: string
          jsonPath: .spec.fleet
          description: The Fleet
        - name: Verb
          type: string
          jsonPath: .spec.verb
          description: What to do
        - name: Version
          type: string
          jsonPath: .status.targetVersion
          description: The wanted version
        - name: Actor
          type: string
          jsonPath: .spec.actor
          description: Who
        - name: Result
          type: string
          jsonPath: .status.result
          description: The result
        - name: Reason
          type: string
          jsonPath: .spec.reason
          description: Why
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
        - name: Message
          type: string
          jsonPath: .status.message
          description: Details
          priority: 1
      schema:
        openAPIV3Schema:
          type: object
          description: "One decision about a Fleet: who, what, why, and the result. `kubectl convoy fleet` creates them."
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always FleetAction.
            metadata:
              type: object
            spec:
              type: object
              required:
                - fleet
                - verb
                - reason
              properties:
                fleet:
                  type: string
                  description: The Fleet, in the same namespace.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                rollout:
                  type: string
                  description: The FleetRollout that the action is for. It is rejected if that rollout has ended.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                verb:
                  type: string
                  enum:
                    - Pause
                    - Resume
                    - Expedite
                    - Abort
                    - SetVersion
                    - ClearHold
                    - Approve
                    - Edit
                    - Join
                  description: What to do. Only the controller uses Edit, for a change of version or mode in the spec of the Fleet, and Join, for members that lack a completed version.
                reason:
                  type: string
                  description: Why.
                  minLength: 1
                  maxLength: 1024
                actor:
                  type: string
                  description: The user who created the action. The webhook sets it and replaces any other value.
                  maxLength: 1024
                version:
                  type: string
                  description: The version, for SetVersion. Approve, Resume and Expedite are rejected if it is another one by now.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                shown:
                  type: string
                  description: "For Expedite in the Fleet of a ReleaseSet: it is rejected if the latest revision is another one. Unlike version, it rolls out nothing that is held."
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                application:
                  type: string
                  description: "For Abort, Resume, Expedite and SetVersion in the Fleet of a ReleaseSet: only this application."
                  minLength: 1
                  maxLength: 4096
                wave:
                  type: integer
                  description: The wave, for Approve.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                expedite:
                  type: boolean
                  description: "For SetVersion: update all members at once, after the canary and any approvals if the version is new to the Fleet."
                skipCanary:
                  type: boolean
                  description: "With expedite: do not wait for the canary."
                mayBypass:
                  type: boolean
                  description: Whether the user may expedite in a closed window. The webhook sets it and replaces any other value.
                acceptLevels:
                  type: boolean
                  description: "For Resume: accept the present values of the signals."
              description: What to do, and who asked for it. Immutable.
              x-kubernetes-validations:
                - rule: self == oldSelf
                  message: the spec is immutable
                - rule: self.verb != 'SetVersion' || has(self.version)
                  message: SetVersion needs version
                - rule: "!has(self.skipCanary) || !self.skipCanary || self.verb == 'Expedite' || (has(self.expedite) && self.expedite)"
                  message: "skipCanary needs the verb Expedite, or expedite: true"
            status:
              type: object
              properties:
                format:
                  type: integer
                  description: The format in which it is stored; absent before format 8.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                result:
                  type: string
                  enum:
                    - Done
                    - Refused
                  description: Whether the action was carried out.
                message:
                  type: string
                  description: What was done, or why it was rejected.
                  maxLength: 32768
                offered:
                  type: string
                  description: "If it was rejected: the revision that the message offers in its place."
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                at:
                  type: string
                  description: When.
                  format: date-time
                  maxLength: 64
                sourceVersion:
                  type: string
                  description: The version that was wanted before.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                targetVersion:
                  type: string
                  description: The version that is wanted now.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                completedBefore:
                  type: boolean
                  description: Whether the Fleet had completed a rollout of the target version before.
              description: The result; written only by the controller.
