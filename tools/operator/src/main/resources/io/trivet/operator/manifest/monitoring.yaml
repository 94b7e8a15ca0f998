apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: <name>-nodes
  labels: <spec.monitoring.labels>
spec:
  # This Service includes pods that are not ready.
  selector:
    matchLabels: {trivet.io/cluster: <name>, app.kubernetes.io/component: nodes}
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      scheme: <scheme>
      tlsConfig: <scrapeTls>
      authorization:
        credentials: {name: <name>-monitoring, key: token}
      relabelings:
        - {action: replace, targetLabel: job, replacement: trivet-<name>}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: <name>-alerts
  labels: <spec.monitoring.labels>
spec: <alerts>
