# Requires the Prometheus operator, which defines the ServiceMonitor resource. Also requires the component
# "users", and a viewer's token in the Secret 'trivet-viewer'. See docs/how-to/monitor.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
labels:
  - pairs: {app.kubernetes.io/name: trivet}
resources:
  - service-monitor.yaml
