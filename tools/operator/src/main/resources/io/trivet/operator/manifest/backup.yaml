apiVersion: batch/v1
kind: CronJob
metadata:
  name: <name>-backup
spec:
  schedule: <spec.backup.schedule>
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels: <labels.backup>
    spec:
      backoffLimit: 2
      # A pod that can never start would otherwise hold up all later backups.
      activeDeadlineSeconds: 43200
      template: <pod>
