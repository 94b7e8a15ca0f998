# Denies all traffic to and from Trivet's pods, unless another policy allows it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing-else
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: trivet}}
  policyTypes: [Ingress, Egress]
---
# Allows HTTP from anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: http
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: trivet}}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {protocol: TCP, port: 8000}
---
# Opens the cluster ports only to Trivet's pods. Also allows DNS, and HTTP between nodes for the console's test clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: members
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: trivet}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: trivet}}
      ports:
        - {protocol: TCP, port: 5701}
        - {protocol: TCP, port: 5702}
  egress:
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/name: trivet}}
      ports:
        - {protocol: TCP, port: 8000}
        - {protocol: TCP, port: 5701}
        - {protocol: TCP, port: 5702}
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
