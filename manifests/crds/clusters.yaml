# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusters.core.convoy.kumodo.io
  annotations:
    convoy.kumodo.io/format: "9"
spec:
  group: core.convoy.kumodo.io
  scope: Namespaced
  names:
    kind: Cluster
    listKind: ClusterList
    plural: clusters
    singular: cluster
    shortNames:
      - ccl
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
          description: Whether the API server responds
        - name: Version
          type: string
          jsonPath: .status.serverVersion
          description: Version of the API server
        - name: Releases
          type: integer
          jsonPath: .status.releases
          description: Number of Releases on this cluster
        - name: Paused
          type: boolean
          jsonPath: .spec.paused
          description: Whether all Releases on this cluster are suspended
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          description: Details of the Ready condition
      schema:
        openAPIV3Schema:
          type: object
          description: "A cluster that Releases are applied to: the one that the controller runs on, or another one through the kubeconfig in a Secret or an identity."
          properties:
            apiVersion:
              type: string
              description: Always core.convoy.kumodo.io/v1alpha1.
            kind:
              type: string
              description: Always Cluster.
            metadata:
              type: object
            spec:
              type: object
              properties:
                kubeconfig:
                  type: object
                  properties:
                    secretRef:
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          type: string
                          description: Name of the Secret, in the namespace of the Cluster.
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          maxLength: 253
                        key:
                          type: string
                          description: "The key of the Secret that contains the kubeconfig. Default: value."
                          minLength: 1
                          pattern: ^[-._a-zA-Z0-9]+$
                          maxLength: 253
                      description: The Secret that contains the kubeconfig. Exec and auth-provider plugins and references to files are not allowed in it.
                    server:
                      type: string
                      description: "Instead of a Secret: the address of the API server."
                      pattern: ^https://[^/]+.*$
                      maxLength: 2048
                    certificateAuthorityData:
                      type: string
                      description: "The authority of that server, as in a kubeconfig. Default: those of the system."
                      minLength: 1
                      maxLength: 65536
                    identity:
                      type: object
                      required:
                        - provider
                        - serviceAccountName
                      properties:
                        provider:
                          type: string
                          enum:
                            - AWS
                            - Google
                            - Azure
                            - Kubernetes
                          description: Kubernetes for its own JWT authentication, or the cloud of the cluster.
                        serviceAccountName:
                          type: string
                          description: The ServiceAccount that logs in, in the namespace of the Cluster. It must be allowed to create its own tokens.
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          maxLength: 253
                        cluster:
                          type: string
                          description: "For AWS: the ARN of the cluster."
                          minLength: 1
                          maxLength: 256
                      description: Logs in to `server` as a ServiceAccount, without a stored token.
                  description: If absent, this is the cluster that the controller runs on.
                  x-kubernetes-validations:
                    - rule: "[has(self.secretRef), has(self.server)].filter(set, set).size() == 1"
                      message: set exactly one of secretRef and server
                    - rule: has(self.server) == has(self.identity) && (has(self.server) || !has(self.certificateAuthorityData))
                      message: server needs identity, and identity and certificateAuthorityData need server
                namespaces:
                  type: array
                  items:
                    type: string
                    description: A name, or a prefix that ends in `*`.
                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?|([a-z0-9][-a-z0-9]*)?\*)$
                    maxLength: 63
                  description: Other namespaces whose Releases may use this Cluster. Whoever may create namespaces can match a prefix.
                  maxItems: 1000
                  x-kubernetes-list-type: atomic
                grants:
                  type: object
                  description: "What `cluster add` has granted to each namespace on that cluster: cluster-admin, edit or none. An edit of this field changes no rights."
                  maxProperties: 1001
                  additionalProperties:
                    type: string
                    enum:
                      - cluster-admin
                      - edit
                      - none
                paused:
                  type: boolean
                  description: "If true, all Releases on this cluster are suspended. Default: false."
              description: How to connect to the cluster.
              x-kubernetes-validations:
                - rule: "!has(self.namespaces) || has(self.kubeconfig)"
                  message: "namespaces needs kubeconfig: for the cluster of the controller, Releases need no clusterRef"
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
                server:
                  type: string
                  description: Address at which the cluster’s API server has last answered.
                  maxLength: 2048
                serverVersion:
                  type: string
                  description: Version of the cluster’s API server.
                  maxLength: 128
                user:
                  type: string
                  description: "With an identity: the user that the cluster knows the controller as."
                  maxLength: 1024
                releases:
                  type: integer
                  description: Number of Releases on this cluster.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
                secret:
                  type: string
                  description: The Secret that has Convoy’s finalizer because this Cluster uses it.
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  maxLength: 253
                lastContact:
                  type: string
                  description: Time of the last response from the API server.
                  format: date-time
                  maxLength: 64
                latencyMilliseconds:
                  type: integer
                  description: Duration of the last request to the API server, in milliseconds.
                  format: int64
                  minimum: 0
                  maximum: 9007199254740991
              description: Observed state of the cluster; written only by the controller.
