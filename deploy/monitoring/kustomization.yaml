# Provides the Compose dashboard as a ConfigMap, for a Grafana on Kubernetes that watches the label below. To use it,
# add this component to an overlay in deploy/k8s.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: trivet-dashboards
    files: [dashboards/trivet.json]
    options:
      disableNameSuffixHash: true
      labels: {grafana_dashboard: "1"}
