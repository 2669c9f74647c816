# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: releasepolicies.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: ReleasePolicy
    listKind: ReleasePolicyList
    plural: releasepolicies
    singular: releasepolicy
    shortNames:
      - relpol
    categories:
      - convoy
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Windows
          type: string
          jsonPath: .spec.windows[*].name
          description: The name of its first window
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
      schema:
        openAPIV3Schema:
          type: object
          description: Adds windows and receivers to the Releases that it selects. A new version starts only while the windows of all its policies are open.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always ReleasePolicy.
            metadata:
              type: object
            spec:
              type: object
              properties:
                selector:
                  type: object
                  properties:
                    matchLabels:
                      type: object
                      description: Labels that the object must have, with exactly these values.
                      maxProperties: 64
                      additionalProperties:
                        type: string
                        maxLength: 63
                    matchExpressions:
                      type: array
                      items:
                        type: object
                        required:
                          - key
                          - operator
                        properties:
                          key:
                            type: string
                            description: The key that the requirement applies to.
                            minLength: 1
                            maxLength: 316
                          operator:
                            type: string
                            enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                            description: How the key and the values are compared.
                          values:
                            type: array
                            items:
                              type: string
                              description: A value.
                              maxLength: 63
                            description: At least one value for In and NotIn; none for the other operators.
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                        description: One requirement.
                      description: Requirements that must all be met.
                      maxItems: 32
                      x-kubernetes-list-type: atomic
                  description: "Selects Releases by their labels. Default: all."
                namespaces:
                  type: array
                  items:
                    type: string
                    description: A name, or a prefix that ends in `*`.
                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?|([a-z0-9][-a-z0-9]*)?\*)$
                    maxLength: 63
                  description: "Only in the namespace of the controller: the namespaces of the Releases. Default: that of the policy."
                  minItems: 1
                  maxItems: 1000
                  x-kubernetes-list-type: atomic
                windows:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: A name for messages.
                        minLength: 1
                        maxLength: 63
                      kind:
                        type: string
                        enum:
                          - Allow
                          - Deny
                        description: "Allow: updates start only in such windows. Deny: never in this one. Required."
                      schedule:
                        type: string
                        description: When it begins, as five fields of cron, such as `0 9 * * 1-4`.
                        minLength: 1
                        maxLength: 128
                      duration:
                        type: string
                        description: How long it lasts each time.
                        pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: duration(self) >= duration('1s')
                            message: must be 1s or longer, for example 10m
                      timeZone:
                        type: string
                        description: "The time zone of the schedule, such as `Europe/Berlin`. Default: UTC."
                        minLength: 1
                        maxLength: 64
                      from:
                        type: string
                        description: When it begins, once.
                        format: date-time
                        maxLength: 64
                      to:
                        type: string
                        description: When it ends.
                        format: date-time
                        maxLength: 64
                    description: A period in which updates may start, or may not. It recurs by a schedule, or has fixed times.
                    x-kubernetes-validations:
                      - rule: has(self.kind) && has(self.schedule) == has(self.duration) && has(self.from) == has(self.to) && has(self.schedule) != has(self.from)
                        message: set kind, and either schedule and duration, or from and to
                  description: When new versions may start.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                notifications:
                  type: array
                  items:
                    type: object
                    required:
                      - format
                      - secretRef
                    properties:
                      format:
                        type: string
                        enum:
                          - Slack
                          - JSON
                          - Teams
                        description: The format of the messages.
                      secretRef:
                        type: object
                        required:
                          - name
                        properties:
                          name:
                            type: string
                            description: Name of the Secret, in the namespace of this object.
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            maxLength: 253
                        description: The Secret with the https URL under the key `url`, and for GitHub and GitLab a `token`. The ServiceAccount needs the right to get it.
                      events:
                        type: array
                        items:
                          type: string
                          enum:
                            - Failed
                            - Recovered
                            - Succeeded
                            - AllowedDriftEnding
                            - ApprovalNeeded
                          description: An event.
                        description: "What it hears of. Default: all but Succeeded."
                        minItems: 1
                        maxItems: 5
                        x-kubernetes-list-type: atomic
                    description: A receiver of messages.
                  description: Who hears of failures and recoveries of these Releases. The Secrets are in the namespace of the policy.
                  maxItems: 10
                  x-kubernetes-list-type: atomic
              description: The Releases, and what is added to them.
