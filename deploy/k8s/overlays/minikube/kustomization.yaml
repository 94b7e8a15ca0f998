# One machine, for trying things out: kubectl apply -k deploy/k8s/overlays/minikube
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: trivet
resources:
  - ../../base
components:
  - ../../components/postgres
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      # Short enough for the demo, but longer than a pod's restart on two cores (25 s), which should move no replicas.
      - TRIVET_REPLACE_AFTER=45s
