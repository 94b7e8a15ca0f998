# Lets cert-manager issue and renew the nodes' certificate.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - certificate.yaml
patches:
  # Without host names, Trivet's own issuer does not write the Secret 'trivet-certs'.
  - target: {kind: Deployment, name: issuer}
    patch: |
      - {op: remove, path: /spec/template/spec/containers/0/args/1}
