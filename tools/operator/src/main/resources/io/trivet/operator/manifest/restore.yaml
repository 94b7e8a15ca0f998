apiVersion: batch/v1
kind: Job
metadata:
  name: <name>-restore
spec:
  # A further attempt continues where the last one ended.
  backoffLimit: 2
  template: <pod>
