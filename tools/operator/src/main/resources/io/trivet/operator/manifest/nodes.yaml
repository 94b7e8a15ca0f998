# Node discovery: this name resolves to all nodes, and gives each worker a DNS name. It includes nodes that are not
# ready, because a node becomes ready only after it has found the others.
apiVersion: v1
kind: Service
metadata:
  name: <name>-nodes
  labels: {app.kubernetes.io/component: nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: <labels.nodes>
  ports:
    - {name: http, port: 8000, targetPort: http}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: <name>-bootstrap
data:
  workers: <spec.workers.count>
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: <name>-controller
spec:
  replicas: <controllerCount>
  # An old pod stops only after its replacement is ready.
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: <labels.controller>}
  template: <controllerPod>
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: <name>-worker
spec:
  replicas: <spec.workers.count>
  serviceName: <name>-nodes
  # No worker is ready until they have bootstrapped the cluster together.
  podManagementPolicy: Parallel
  # The operator decides when a worker restarts.
  updateStrategy: {type: OnDelete}
  # A worker must always return with its own database.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector: {matchLabels: <labels.worker>}
  template: <workerPod>
  volumeClaimTemplates: [<claim>]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: <name>-controller
spec:
  maxUnavailable: 1
  selector: {matchLabels: <labels.controller>}
