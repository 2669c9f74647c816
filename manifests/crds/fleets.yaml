# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fleets.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: Fleet
    listKind: FleetList
    plural: fleets
    singular: fleet
    shortNames:
      - flt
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
          description: Whether the rollout of the wanted version is recorded
        - name: Version
          type: string
          jsonPath: .status.version
          description: The wanted version
        - name: State
          type: string
          jsonPath: .status.conditions[?(@.type=="Converged")].reason
          description: State of the last rollout
        - name: Wave
          type: integer
          jsonPath: .status.wave
          description: The wave that is being updated
        - name: Updated
          type: integer
          jsonPath: .status.members.updated
          description: Number of members that run the version
        - name: Members
          type: integer
          jsonPath: .status.members.total
          description: Number of members
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Converged")].message
          description: Details of the state
          priority: 1
      schema:
        openAPIV3Schema:
          type: object
          description: Releases or other objects that run the same version, which is rolled out to them in health-gated waves.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always Fleet.
            metadata:
              type: object
            spec:
              type: object
              required:
                - members
              properties:
                version:
                  type: string
                  description: The version that the members run. A change starts a rollout. If absent, only `kubectl convoy fleet set-version` sets it.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                mode:
                  type: string
                  enum:
                    - Progressive
                    - Expedited
                  description: "Progressive: in waves. Expedited: every rollout updates all members at once, for example in staging. Default: Progressive."
                serviceAccountName:
                  type: string
                  description: "The ServiceAccount, in the namespace of the Fleet, that lists and writes the members. Default: as for a Release."
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                members:
                  type: object
                  required:
                    - apiVersion
                    - kind
                    - selector
                  properties:
                    apiVersion:
                      type: string
                      description: API version of the members.
                      minLength: 1
                      maxLength: 316
                    kind:
                      type: string
                      description: Kind of the members. Immutable.
                      minLength: 1
                      maxLength: 63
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
                      description: Selects the members by their labels.
                      minProperties: 1
                    namespaceSelector:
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
                      description: "Selects the namespaces of the members; an empty selector selects all. If absent: the namespace of the Fleet."
                    releaseSet:
                      type: string
                      description: "Set by a ReleaseSet in its own Fleet: versions are revisions of that set."
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxLength: 253
                    versionPath:
                      type: string
                      description: "The field that Convoy writes the version to. Of an image, only the tag is changed. An item of a list must exist. Default: /spec/content/variables/version."
                      pattern: ^/spec(/[^/]+)+$
                      maxLength: 512
                    observedVersionPath:
                      type: string
                      description: "The field with the version or the image that the member runs. Default: /status/report/version."
                      pattern: ^/status(/[^/]+)+$
                      maxLength: 512
                    container:
                      type: string
                      description: "For workloads: the version is the image tag of this container."
                      minLength: 1
                      maxLength: 63
                    sameImage:
                      type: boolean
                      description: "For workloads: if true, all containers and init containers with that image, in any version, get its tag. Default: false."
                    reportPath:
                      type: string
                      description: "For custom resources: the field with the combined report. Default: /status/report."
                      pattern: ^/status(/[^/]+)+$
                      maxLength: 512
                    globalRuleSetSelector:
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
                      description: "For custom resources: selects the GlobalHealthRuleSets to use. If absent: those that come with Convoy."
                    failedWhen:
                      type: string
                      description: A CEL expression that is true if an update has failed for good.
                      minLength: 1
                      maxLength: 4096
                    skipWhen:
                      type: string
                      description: "A CEL expression; while it is true, the member is left out. Default: a Release is suspended or pinned or its Cluster is paused, or a Deployment is paused."
                      minLength: 1
                      maxLength: 4096
                    regionLabel:
                      type: string
                      description: "The label with the region of a member. Default: topology.kubernetes.io/region."
                      minLength: 1
                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                      maxLength: 316
                  description: The objects that run the version.
                  x-kubernetes-validations:
                    - rule: self.kind == oldSelf.kind
                      message: "members.kind is immutable: create another Fleet for members of another kind"
                    - rule: self.kind == 'Release' || has(self.container) || (has(self.versionPath) && has(self.observedVersionPath))
                      message: members of another kind than Release need versionPath and observedVersionPath, or container
                    - rule: "!has(self.container) || (self.apiVersion == 'apps/v1' && self.kind in ['Deployment', 'StatefulSet', 'DaemonSet'] && !has(self.versionPath) && !has(self.observedVersionPath))"
                      message: container is for a Deployment, StatefulSet or DaemonSet of apps/v1, in place of both paths
                accountLabel:
                  type: string
                  description: "The label with the account of a member. A member without it is an account of its own. Default: convoy.kumodo.io/account."
                  minLength: 1
                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                  maxLength: 316
                usageAnnotation:
                  type: string
                  description: "The annotation with the usage of a member, a number. Accounts with more usage are updated later. Default: convoy.kumodo.io/usage."
                  minLength: 1
                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                  maxLength: 316
                ownAccounts:
                  type: array
                  items:
                    type: string
                    description: An account.
                    minLength: 1
                    maxLength: 253
                  description: The accounts of wave 0, which are updated first.
                  maxItems: 1000
                  x-kubernetes-list-type: set
                canary:
                  type: object
                  properties:
                    soak:
                      type: string
                      description: "How long all updated members must pass the gate without a break. Default: 15m."
                      pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: duration(self) >= duration('1s')
                          message: must be 1s or longer, for example 10m
                    approval:
                      type: string
                      enum:
                        - Required
                      description: If Required, the wave waits for an approval.
                  description: "Wave 0: the members of ownAccounts."
                waves:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: A name for messages.
                        minLength: 1
                        maxLength: 63
                      percent:
                        type: integer
                        description: "Percentage of the accounts that are not in wave 0, rounded up. With selector: of those that match, by default all."
                        format: int32
                        minimum: 1
                        maximum: 100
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
                        description: Only accounts whose members all have these labels.
                        minProperties: 1
                      soak:
                        type: string
                        description: "How long all updated members must pass the gate without a break. Default: 5m."
                        pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: duration(self) >= duration('1s')
                            message: must be 1s or longer, for example 10m
                      approval:
                        type: string
                        enum:
                          - Required
                        description: If Required, the wave waits for an approval.
                    description: "One wave. Without percent and selector: all remaining accounts."
                  description: "The waves after wave 0. Accounts in none of them form the last one. Default: 5 % and 25 %."
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: "self.map(wave, has(wave.percent) && !has(wave.selector) ? wave.percent : 0).sum() <= 100"
                      message: the percentages of all waves must not add up to more than 100
                    - rule: self.filter(wave, !has(wave.percent) && !has(wave.selector)).size() == 0 || (self.filter(wave, !has(wave.percent) && !has(wave.selector)).size() == 1 && !has(self[self.size() - 1].percent) && !has(self[self.size() - 1].selector))
                      message: "only the last wave may have neither percent nor selector: it takes all remaining accounts"
                pace:
                  type: object
                  properties:
                    maxConcurrent:
                      type: integer
                      description: "Members that are being updated, or have not passed the gate yet, at a time. Default: 100."
                      format: int32
                      minimum: 1
                      maximum: 10000
                    maxFailed:
                      description: "Members of the Fleet that may fail without a pause. Default: 0."
                      x-kubernetes-int-or-string: true
                      minimum: 0
                      pattern: ^(100|[0-9]{1,2})%$
                    maxUnreachable:
                      description: "Members of the Fleet on clusters that do not answer which a wave does not wait for. Default: 0."
                      x-kubernetes-int-or-string: true
                      minimum: 0
                      pattern: ^(100|[0-9]{1,2})%$
                    memberDeadline:
                      type: string
                      description: "Time for the update of one member. Default: 60m."
                      pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: duration(self) >= duration('1s')
                          message: must be 1s or longer, for example 10m
                    waveDeadline:
                      type: string
                      description: "Time for a wave, from its last scheduled member. Then the rollout pauses. Default: 60m."
                      pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: duration(self) >= duration('1s')
                          message: must be 1s or longer, for example 10m
                    perGroup:
                      type: object
                      required:
                        - label
                        - maxConcurrent
                      properties:
                        label:
                          type: string
                          description: The label.
                          minLength: 1
                          maxLength: 316
                        maxConcurrent:
                          type: integer
                          description: Members of one group that are updated at a time.
                          format: int64
                          minimum: 1
                          maximum: 9007199254740991
                      description: A limit for the members with the same value of a label.
                  description: How many members are updated at a time, and how long that may take.
                gate:
                  type: object
                  properties:
                    preset:
                      type: string
                      enum:
                        - Default
                        - None
                      description: "The signals that are always checked. Default: Default."
                    maxFailing:
                      description: "Updated members that may fail the gate at the same time. Default: 0."
                      x-kubernetes-int-or-string: true
                      minimum: 0
                      pattern: ^(100|[0-9]{1,2})%$
                    maxUnmeasured:
                      description: "Members of a wave whose health need not be known before their update. Default: 5%."
                      x-kubernetes-int-or-string: true
                      minimum: 0
                      pattern: ^(100|[0-9]{1,2})%$
                    sampleMaxAge:
                      type: string
                      description: "An older report counts as missing. Default: 60s."
                      pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: duration(self) >= duration('1s')
                          message: must be 1s or longer, for example 10m
                    baseline:
                      type: object
                      properties:
                        window:
                          type: string
                          description: "The baseline is the median over this time before the update. Default: the last value."
                          pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: duration(self) >= duration('1s')
                              message: must be 1s or longer, for example 10m
                        against:
                          type: string
                          enum:
                            - Before
                            - BeforeAndControl
                          description: "BeforeAndControl: a member fails only if it has also changed more than the median of the members that are not updated yet. Default: Before."
                      description: What the signals of an updated member are compared with.
                    signals:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                        properties:
                          name:
                            type: string
                            description: Its name.
                            minLength: 1
                            pattern: ^[A-Za-z]([-A-Za-z0-9_]*[A-Za-z0-9])?$
                            maxLength: 63
                          pods:
                            type: object
                            required:
                              - field
                            properties:
                              field:
                                type: string
                                description: The field.
                                pattern: ^(/[^/]+)+$
                                maxLength: 512
                              over:
                                type: string
                                enum:
                                  - Sum
                                  - Min
                                  - Max
                                  - Distinct
                                description: "How the values of several pods become one. Distinct counts the different ones. Default: Sum."
                              equals:
                                type: string
                                description: "For text: this text counts as 1, any other as 0."
                                maxLength: 128
                              levels:
                                type: array
                                items:
                                  type: string
                                  description: A text.
                                  maxLength: 128
                                description: "For text: the texts in their order; the first one counts as 0."
                                maxItems: 16
                                minItems: 2
                                x-kubernetes-list-type: atomic
                            description: A field of the JSON that the pods serve, see spec.healthAssessment.report of a Release.
                            x-kubernetes-validations:
                              - rule: "!has(self.equals) || !has(self.levels)"
                                message: set only one of equals and levels
                          member:
                            type: string
                            description: A CEL expression over the member that gives a number, or true or false, such as `status.inventory.entries`.
                            minLength: 1
                            maxLength: 4096
                          prometheus:
                            type: object
                            required:
                              - server
                              - query
                            properties:
                              server:
                                type: string
                                description: The Prometheus server, by the name that the controller was started with.
                                minLength: 1
                                maxLength: 63
                              query:
                                type: string
                                description: The query.
                                minLength: 1
                                maxLength: 4096
                              absent:
                                type: string
                                enum:
                                  - Inconclusive
                                  - Zero
                                description: "What it means that there is no result. Inconclusive: the data is missing. Default: Inconclusive."
                              scope:
                                type: string
                                enum:
                                  - Member
                                  - Fleet
                                description: "Fleet: the query has one result, which counts for every member. Default: Member."
                              join:
                                type: object
                                description: Labels of the result, and for each a CEL expression over the member that gives the same text, such as `metadata.name`.
                                maxProperties: 8
                                additionalProperties:
                                  type: string
                                  maxLength: 512
                              traffic:
                                type: object
                                required:
                                  - query
                                  - atLeast
                                properties:
                                  query:
                                    type: string
                                    description: The query for the traffic, joined in the same way. Several results are added up.
                                    minLength: 1
                                    maxLength: 4096
                                  atLeast:
                                    type: number
                                    description: A member with less is not checked.
                                description: Members without enough traffic prove nothing, and are not checked.
                            description: The result of a query, which is made every 30 seconds for all members together.
                            x-kubernetes-validations:
                              - rule: has(self.join) || (has(self.scope) && self.scope == 'Fleet')
                                message: "set join, which says to which member a result belongs, or scope: Fleet"
                          type:
                            type: string
                            enum:
                              - Level
                              - Counter
                            description: "Counter: the value only grows, and its growth since the last value is checked. Restarts of pods do not matter. Default: Level."
                          tolerance:
                            type: object
                            properties:
                              percent:
                                type: number
                                description: Percentage of the value before.
                              floor:
                                type: number
                                description: An amount.
                            description: "How much worse than before the update the value may be: the larger one of both. Without a value before, it counts from 0. For a Counter, floor is the growth that is allowed."
                          min:
                            type: number
                            description: A lower value fails.
                          max:
                            type: number
                            description: A higher value fails.
                          worse:
                            type: string
                            enum:
                              - Higher
                              - Lower
                            description: "Which direction is worse than before. Default: Higher."
                          onBreach:
                            type: string
                            enum:
                              - ResetSoak
                              - Pause
                              - Observe
                            description: "ResetSoak: the soak starts over. Pause: the rollout pauses at once. Observe: it is only shown. Default: ResetSoak."
                        description: A number of each member that the gate checks. It replaces the standard signal with the same name.
                        x-kubernetes-validations:
                          - rule: "[has(self.pods), has(self.member), has(self.prometheus)].filter(set, set).size() == 1"
                            message: set exactly one of pods, member and prometheus
                          - rule: has(self.tolerance) || has(self.min) || has(self.max)
                            message: set at least one of tolerance, min and max
                          - rule: "!has(self.type) || self.type != 'Counter' || has(self.pods) || has(self.member)"
                            message: "type: Counter needs pods or member; in a query for Prometheus, use rate() or increase()"
                      description: Signals of the application.
                      maxItems: 32
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                        - name
                  description: What updated members must pass before the next wave starts.
                  x-kubernetes-validations:
                    - rule: "!has(self.preset) || self.preset != 'None' || (has(self.signals) && self.signals.size() > 0)"
                      message: "preset: None needs signals, otherwise the gate would pass everything"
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
                  description: When members may be updated.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                requires:
                  type: array
                  items:
                    type: object
                    properties:
                      fleet:
                        type: string
                        description: Its name. Required.
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        maxLength: 253
                      completedFor:
                        type: string
                        description: For how long all its members must have been ready with the version.
                        pattern: ^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: duration(self) > duration('0s')
                            message: must be longer than 0s, for example 30s or 5m
                    description: A Fleet of the same namespace.
                  description: Fleets that must have completed the version before.
                  maxItems: 10
                  x-kubernetes-list-type: atomic
                rolloutHistoryLimit:
                  type: integer
                  description: "Number of rollouts to keep. Default: 10."
                  format: int32
                  minimum: 1
                  maximum: 50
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
                          - GitHub
                          - GitLab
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
                            - RolloutStarted
                            - RolloutPaused
                            - RolloutResumed
                            - RolloutExpedited
                            - RolloutCompleted
                            - RolloutAborted
                            - RolloutSuperseded
                            - RolloutAwaitsApproval
                            - RolloutUndone
                          description: An event.
                        description: "What it hears of. Default: all."
                        minItems: 1
                        maxItems: 9
                        x-kubernetes-list-type: atomic
                    description: A receiver of messages.
                  description: Receivers of messages about rollouts.
                  maxItems: 10
                  x-kubernetes-list-type: atomic
              description: The members, their version, and how a new one is rolled out.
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
                lease:
                  type: string
                  description: The Lease of the controller that writes this status, as namespace/name; empty if it runs without leader election.
                  maxLength: 317
                version:
                  type: string
                  description: "The wanted version: the one of the spec, or of the last set-version."
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                mode:
                  type: string
                  enum:
                    - Progressive
                    - Expedited
                  description: The mode of the spec for which a FleetAction exists.
                hold:
                  type: object
                  required:
                    - declared
                    - version
                    - action
                    - since
                  properties:
                    declared:
                      type: string
                      description: The version of the spec, which is not rolled out.
                      minLength: 1
                      pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                      maxLength: 128
                    version:
                      type: string
                      description: The version that is wanted instead.
                      minLength: 1
                      pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                      maxLength: 128
                    action:
                      type: string
                      description: The FleetAction that asked for it.
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxLength: 253
                    since:
                      type: string
                      description: When.
                      format: date-time
                      maxLength: 64
                  description: Set while another version than the one of the spec is wanted.
                lastAction:
                  type: object
                  required:
                    - name
                  properties:
                    name:
                      type: string
                      description: Its name.
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxLength: 253
                    mode:
                      type: string
                      enum:
                        - Progressive
                        - CanaryFirst
                        - Expedited
                      description: How its rollout updates the members.
                  description: The last FleetAction that started a rollout or ended the hold.
                currentVersion:
                  type: string
                  description: The version of the last completed rollout.
                  minLength: 1
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                  maxLength: 128
                rollout:
                  type: string
                  description: The last FleetRollout. If it does not exist, the controller creates it for the wanted version.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                wave:
                  type: integer
                  description: The current wave of that rollout.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                members:
                  type: object
                  required:
                    - total
                    - updated
                    - ready
                    - skipped
                  properties:
                    total:
                      type: integer
                      description: All members.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    updated:
                      type: integer
                      description: Members that run the wanted version.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    ready:
                      type: integer
                      description: Members that are healthy and ready.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    skipped:
                      type: integer
                      description: Members that are left out, see spec.members.skipWhen.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    readyUpdated:
                      type: integer
                      description: Members that run the wanted version and are ready.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    manual:
                      type: integer
                      description: Members in manual mode.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                    empty:
                      type: integer
                      description: Those of readyUpdated that have no pods.
                      format: int64
                      minimum: 0
                      maximum: 9007199254740991
                  description: Number of members.
                exceptions:
                  type: array
                  items:
                    type: string
                    enum:
                      - LeftOut
                      - Unreachable
                      - Failed
                      - NotReady
                      - RolledBack
                    description: One reason.
                  description: "After a completed rollout: why members lack the version, or are not ready with it."
                  maxItems: 5
                  x-kubernetes-list-type: atomic
                leftOut:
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
                      why:
                        type: string
                        description: Why.
                        maxLength: 63
                    description: One member.
                  description: The first members that are left out.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                manual:
                  type: array
                  items:
                    type: string
                    description: Namespace and name of the member.
                    maxLength: 317
                  description: The first members in manual mode. An update also applies the changes that they hold back.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                memberResource:
                  type: string
                  description: Plural name of the kind of the members, unless they are Releases.
                  maxLength: 63
                serviceAccountName:
                  type: string
                  description: The ServiceAccount that writes the members; empty if the controller uses its own rights.
                  maxLength: 253
                accounts:
                  type: integer
                  description: Number of accounts.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                mixedAccounts:
                  type: array
                  items:
                    type: string
                    description: An account.
                    maxLength: 317
                  description: The first accounts of which the selector of a wave matches only some members.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                missingAccounts:
                  type: array
                  items:
                    type: string
                    description: An account.
                    maxLength: 253
                  description: The first of spec.ownAccounts that no member has.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                reported:
                  type: array
                  items:
                    type: string
                    description: A name.
                    maxLength: 63
                  description: The standard signals that members have.
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                healthy:
                  type: array
                  items:
                    type: object
                    required:
                      - version
                      - seconds
                    properties:
                      version:
                        type: string
                        description: The version.
                        minLength: 1
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                        maxLength: 128
                      seconds:
                        type: integer
                        description: The time, without that after `since`.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                      since:
                        type: string
                        description: Since when all members are ready with it; absent while they are not.
                        format: date-time
                        maxLength: 64
                      movedOn:
                        type: boolean
                        description: Whether a new version has replaced it while they were.
                    description: One version.
                  description: For how long all members were ready with the last completed versions, newest first.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                versions:
                  type: array
                  items:
                    type: object
                    required:
                      - version
                      - members
                    properties:
                      version:
                        type: string
                        description: The version.
                        maxLength: 128
                      members:
                        type: integer
                        description: Number of members that run it.
                        format: int64
                        minimum: 0
                        maximum: 9007199254740991
                    description: One version.
                  description: The versions that members run, the most frequent first.
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                completedVersions:
                  type: array
                  items:
                    type: string
                    description: A version.
                    minLength: 1
                    pattern: ^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$
                    maxLength: 128
                  description: Versions whose rollout has completed, newest first.
                  maxItems: 50
                  x-kubernetes-list-type: atomic
              description: Observed state of the Fleet; written only by the controller.
