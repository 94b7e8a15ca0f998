apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: <name>-worker
spec:
  maxUnavailable: <maxUnavailable>
  unhealthyPodEvictionPolicy: <unhealthyPods>
  selector: {matchLabels: <labels.worker>}
