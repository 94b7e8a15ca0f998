# Kubernetes denies all other traffic to and from the nodes, unless another policy allows it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: <name>-nodes
spec:
  podSelector: {matchLabels: <labels.nodes>}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 8000}, <consulPort>]
    - from: [{podSelector: {matchLabels: <labels.nodes>}}]
      ports: [{port: 5701}, {port: 5702}]
  egress:
    # The console's test clients use HTTP between nodes.
    - to: [{podSelector: {matchLabels: <labels.nodes>}}]
      ports: [{port: 8000}, {port: 5701}, {port: 5702}]
    - ports: [{protocol: UDP, port: 53}, {port: 53}, <postgresPort>, <sitePorts>]
