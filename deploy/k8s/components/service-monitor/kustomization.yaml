# Requires the Prometheus operator, which defines the ServiceMonitor resource.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
labels:
  - pairs: {app.kubernetes.io/name: trivet}
resources:
  - service-monitor.yaml
