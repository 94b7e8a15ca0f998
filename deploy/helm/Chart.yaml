apiVersion: v2
name: trivet-operator
description: The Kubernetes operator of Trivet, a fault-tolerant key-value store
version: 2.1.0-SNAPSHOT
appVersion: 2.1.0-SNAPSHOT
# Sidecar containers need 1.29.
kubeVersion: ">= 1.29.0-0"
