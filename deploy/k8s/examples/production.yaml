# A cluster for six machines in three zones. "kubectl explain trivet.spec" describes all fields.
apiVersion: trivet.io/v1alpha1
kind: TrivetCluster
metadata: {name: shop}
spec:
  image: registry.example.com/trivet:2.1.0-SNAPSHOT
  workers:
    # With two workers in each zone, all carry the same load, and a zone can rebuild a lost worker.
    count: 6
    resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 1Gi}}
  postgres:
    sidecar:
      # Also set storageClassName, unless the default class has durable disks that honor fsync.
      storage: 50Gi
      resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}
  backup: {to: "s3://backups/shop/", secret: s3, schedule: "0 3 * * *", keep: 14}
