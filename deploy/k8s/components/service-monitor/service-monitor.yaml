apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: trivet
spec:
  # The alerts need a job whose name contains "trivet".
  jobLabel: app.kubernetes.io/name
  # This Service includes pods that are not ready.
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: members}
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      authorization:
        credentials: {name: trivet-viewer, key: token}
