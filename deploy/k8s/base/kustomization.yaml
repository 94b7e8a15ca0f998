# The resources that all installations share. Apply an overlay instead, because the base has no PostgreSQL.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: trivet
resources:
  - namespace.yaml
  - issuer.yaml
  - services.yaml
  - controllers.yaml
  - workers.yaml
  - network.yaml
labels:
  - pairs: {app.kubernetes.io/name: trivet}
images:
  - name: trivet
    newTag: 1.0.0-SNAPSHOT
configMapGenerator:
  # Settings for all nodes; see docs/reference/settings.md. A change triggers a rolling restart.
  - name: settings
    literals:
      - TRIVET_SEED_NODES=members:5701
      - TRIVET_BUS_PORT=5702
      - TRIVET_CLUSTER_CERTS=/secrets/certs/node
      - TRIVET_HTTP_HOST=0.0.0.0
      - TRIVET_LOG_FORMAT=json
      - TRIVET_REPLACE_AFTER=5m
      # Extra host names that clients use, separated by commas. Add the host of your Ingress here.
      - MORE_HOSTS=
