apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
data:
  LOG_FORMAT: json
  LOG_LEVEL: info
  DATABASE_HOST: database.shop.svc
  CATALOG_URL: http://catalog.shop.svc
  CART_URL: http://cart.shop.svc
  CHECKOUT_URL: http://checkout.shop.svc
  PAYMENT_URL: http://payment.shop.svc
  SHIPPING_URL: http://shipping.shop.svc
  RECOMMENDATIONS_URL: http://recommendations.shop.svc
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: frontend
  namespace: shop
  labels:
    app.kubernetes.io/name: frontend
    app.kubernetes.io/part-of: shop
  annotations:
    convoy.kumodo.io/sync-wave: '4'
    convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout
    convoy.kumodo.io/sync-timeout: 5m
data:
  default.conf: |
    server {
      listen 8080;
      root /usr/share/nginx/html;
      location /healthz { return 200 "ok\n"; }
      location /api/catalog/ { proxy_pass http://catalog.shop.svc/; }
      location /api/cart/ { proxy_pass http://cart.shop.svc/; }
      location /api/checkout/ { proxy_pass http://checkout.shop.svc/; }
      location /api/recommendations/ { proxy_pass http://recommendations.shop.svc/; }
      location / { try_files $uri /index.html; }
    }
