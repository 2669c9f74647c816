# The admission webhook with certificates from cert-manager.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../webhook
  - certificate.yaml
patches:
  - target: { kind: Deployment, name: convoy-webhook }
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --given-certificates}
  - target: { group: admissionregistration.k8s.io, name: convoy }
    patch: |
      - op: add
        path: /metadata/annotations/cert-manager.io~1inject-ca-from
        value: convoy-system/convoy-webhook
  - target: { kind: ValidatingWebhookConfiguration, name: convoy }
    patch: |
      - {op: add, path: /webhooks/0/clientConfig/service/path, value: /validate}
  - target: { kind: MutatingWebhookConfiguration, name: convoy }
    patch: |
      - {op: add, path: /webhooks/0/clientConfig/service/path, value: /mutate}
      - {op: add, path: /webhooks/1/clientConfig/service/path, value: /mutate}
