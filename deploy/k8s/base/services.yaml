# The Service for clients. Every node accepts reads and writes for any key.
apiVersion: v1
kind: Service
metadata:
  name: trivet
spec:
  selector: {app.kubernetes.io/name: trivet}
  ports:
    - {name: http, port: 8000, targetPort: http}
---
# Gives each worker a DNS name, such as worker-0.workers.
apiVersion: v1
kind: Service
metadata:
  name: workers
spec:
  clusterIP: None
  # Lets you reach a worker that is not ready, to diagnose it.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
  ports:
    - {name: http, port: 8000, targetPort: http}
---
# Node discovery: this name resolves to all nodes. It includes nodes that are not ready, because a node becomes ready
# only after it has found the others.
apiVersion: v1
kind: Service
metadata:
  name: members
  labels: {app.kubernetes.io/component: members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: trivet}
  ports:
    - {name: cluster, port: 5701, targetPort: cluster}
    - {name: bus, port: 5702, targetPort: bus}
    - {name: http, port: 8000, targetPort: http}
