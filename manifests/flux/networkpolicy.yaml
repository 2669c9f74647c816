# Lets Convoy download the artifacts of Flux, whose own policies keep other namespaces from them.
# Change the namespaces if Flux or Convoy is installed in another one.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-convoy
  namespace: flux-system
spec:
  podSelector:
    matchLabels: { app: source-controller }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: convoy-system }
          podSelector:
            matchLabels: { app.kubernetes.io/name: convoy-controller }
      ports:
        - { protocol: TCP, port: 9090 }
