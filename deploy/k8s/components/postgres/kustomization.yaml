# Adds a PostgreSQL sidecar and a persistent volume to each worker pod.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: postgres.yaml
