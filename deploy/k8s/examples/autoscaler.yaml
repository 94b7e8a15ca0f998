# Scales the cluster of production.yaml by its CPU use. docs/how-to/kubernetes.md says how to use it.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec:
  scaleTargetRef: {apiVersion: trivet.io/v1alpha1, kind: TrivetCluster, name: shop}
  minReplicas: 6
  # Each worker needs its own machine.
  maxReplicas: 12
  metrics:
    # A percentage of the CPU that a worker and its PostgreSQL sidecar request together. The rest is for moves and failures.
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}
  behavior:
    scaleUp:
      # Starts and moves of replicas use CPU too. They add no worker as long as they end within this window.
      stabilizationWindowSeconds: 900
      # A new worker helps only after it has received its replicas, so wait before adding the next worker.
      policies: [{type: Pods, value: 1, periodSeconds: 1800}]
    scaleDown:
      # A removal moves replicas and deletes a disk, which is not worth it for a short drop in the load.
      stabilizationWindowSeconds: 3600
      policies: [{type: Pods, value: 1, periodSeconds: 1800}]
