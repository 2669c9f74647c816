# Only these connections are allowed: to the frontend from outside, between the services, and to the database from the
# services that use it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-ingress
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  podSelector:
    matchLabels:
      shop.example.com/tier: service
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: shop.example.com/tier, operator: In, values: [service, edge] }
      ports:
        - port: http
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: frontend
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
spec:
  podSelector:
    matchLabels:
      shop.example.com/tier: edge
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress-nginx
      ports:
        - port: http
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '1'
    convoy.kumodo.io/sync-strategy: waitForHealthy
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: database
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [catalog, checkout, shipping, migrate] }
      ports:
        - port: postgres
