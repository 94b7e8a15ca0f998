# A production cluster with a PostgreSQL sidecar for each worker. Before you apply it, review the image, volumes and
# resource sizes. See docs/how-to/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: trivet
resources:
  - ../../base
components:
  - ../../components/postgres
  - ../../components/production
  # Uncomment these if you use the Prometheus operator, and a Grafana that loads dashboards from ConfigMaps:
  # - ../../components/service-monitor
  # - ../../../monitoring
  # See "Security" in docs/how-to/kubernetes.md:
  # - ../../components/https
  # - ../../components/users
  # - ../../components/cert-manager
patches:
  - path: sizes.yaml
images:
  - name: trivet
    newName: registry.example.com/trivet
    newTag: 1.0.0-SNAPSHOT
