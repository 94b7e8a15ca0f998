# Adds workers when CPU usage is high, one at a time, so that each rebalance can finish. Scaling down is manual, because
# a worker must be drained first. See docs/how-to/kubernetes.md.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: worker
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: worker}
  minReplicas: 4
  # Raise this to the number of workers for which you have machines and, if they are external, databases. A worker that
  # lacks either never becomes ready, which blocks rolling updates and "kubectl drain".
  maxReplicas: 4
  metrics:
    - type: ContainerResource
      containerResource:
        container: worker
        name: cpu
        target: {type: Utilization, averageUtilization: 80}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 900}
    scaleDown:
      selectPolicy: Disabled
