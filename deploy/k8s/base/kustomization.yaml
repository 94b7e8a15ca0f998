# What every installation has. By itself it is not enough: the workers have no PostgreSQL yet. Take an overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: trivet
resources:
  - namespace.yaml
  - services.yaml
  - controllers.yaml
  - workers.yaml
  - network.yaml
labels:
  - pairs: {app.kubernetes.io/name: trivet}
    includeTemplates: true
images:
  - name: trivet
    newTag: 0.1.0
configMapGenerator:
  # The settings that all processes share; docs/operations.md lists them. A change of them restarts the pods one by one.
  - name: settings
    literals:
      - TRIVET_SEED_NODES=members:5701
      - TRIVET_BUS_PORT=5702
      - TRIVET_HTTP_HOST=0.0.0.0
      - TRIVET_LOG_FORMAT=json
      - TRIVET_REPLACE_AFTER=5m
      # Further names by which clients ask, separated by commas: that in an Ingress, for one.
      - MORE_HOSTS=
