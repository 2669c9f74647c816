# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: globalhealthrulesets.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Cluster
  names:
    kind: GlobalHealthRuleSet
    listKind: GlobalHealthRuleSetList
    plural: globalhealthrulesets
    singular: globalhealthruleset
    shortNames:
      - hrs
    categories:
      - convoy
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether all expressions are valid
        - name: Kinds
          type: string
          jsonPath: .spec.rules[*].target.kind
          description: The kinds that the rules apply to
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
      schema:
        openAPIV3Schema:
          type: object
          description: Health rules for all namespaces. A Release uses the rule sets that its healthAssessment.globalRuleSetSelector selects, or else those that come with Convoy, ordered by name.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always GlobalHealthRuleSet.
            metadata:
              type: object
            spec:
              type: object
              required:
                - rules
              properties:
                rules:
                  type: array
                  items:
                    type: object
                    required:
                      - target
                    properties:
                      target:
                        type: object
                        required:
                          - group
                          - kind
                        properties:
                          group:
                            type: string
                            description: API group; "" is the core group.
                            pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                            maxLength: 253
                          version:
                            type: string
                            description: API version. If absent, the rule applies to all versions.
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            maxLength: 63
                          kind:
                            type: string
                            description: Kind.
                            pattern: ^[A-Za-z][A-Za-z0-9]*$
                            maxLength: 63
                          name:
                            type: string
                            description: Name of the object. If absent, the rule applies to all names.
                            minLength: 1
                            maxLength: 253
                          namespace:
                            type: string
                            description: Namespace of the object. If absent, the rule applies to all namespaces.
                            minLength: 1
                            maxLength: 63
                        description: The objects that the rule applies to.
                      degraded:
                        type: string
                        description: If true, the object is Degraded.
                        minLength: 1
                        maxLength: 4096
                      progressing:
                        type: string
                        description: If true, the object is Progressing.
                        minLength: 1
                        maxLength: 4096
                      healthy:
                        type: string
                        description: If true, the object is Healthy.
                        minLength: 1
                        maxLength: 4096
                      message:
                        type: string
                        description: Returns a string that explains the state.
                        minLength: 1
                        maxLength: 4096
                    description: CEL expressions over self, metadata, spec, status, data and now. They are evaluated in the order degraded, progressing, healthy; if none is true, the state is Unknown.
                    x-kubernetes-validations:
                      - rule: has(self.degraded) || has(self.progressing) || has(self.healthy)
                        message: set at least one of degraded, progressing and healthy
                  description: Health rules; the first one that matches an object is used.
                  maxItems: 256
                  x-kubernetes-list-type: atomic
              description: The rules of the set.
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
              description: Validation result of the rules; written only by the controller.
