# Lets nodes pull the image. Add this to an overlay whose `images` names your registry.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: Deployment, labelSelector: app.kubernetes.io/part-of=convoy }
    patch: '[{"op": "remove", "path": "/spec/template/spec/containers/0/imagePullPolicy"}]'
