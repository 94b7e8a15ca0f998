apiVersion: v1
kind: Namespace
metadata:
  name: trivet
  labels:
    # Rejects pods that request more privileges than Trivet needs.
    pod-security.kubernetes.io/enforce: restricted
