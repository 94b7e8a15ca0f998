# Trivet's image, which also contains the operator. The default is "trivet" with the chart's version as its tag.
image: ""
# Example: [{name: my-registry}]
imagePullSecrets: []

# The namespaces in which the operator runs clusters. It gets no permissions in others. Empty means all namespaces,
# which makes the operator nearly an administrator of Kubernetes. Set this in production.
namespaces: []

# Two replicas shorten the time without an operator when a machine or a zone fails. Only one of them is active.
replicas: 1
resources:
  requests: {cpu: 50m, memory: 320Mi}
  limits: {memory: 320Mi}
nodeSelector: {}
tolerations: []

# Adds the release's namespace to the output of "helm template". "helm install" has --create-namespace instead.
includeNamespace: false
