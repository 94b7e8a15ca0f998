# A cluster for one machine. docs/how-to/kubernetes.md says how to use it.
apiVersion: trivet.io/v1alpha1
kind: TrivetCluster
metadata: {name: demo}
spec:
  image: trivet:2.1.0-SNAPSHOT
  workers: {count: 4, spread: Preferred}
  # Short enough for a demonstration, but longer than the restart of a pod, which should move no replicas.
  settings: {REPLACE_AFTER: 45s}
