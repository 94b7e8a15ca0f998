apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
spec:
  template:
    spec:
      initContainers:
        - name: postgres
          args: [postgres, -c, listen_addresses=127.0.0.1, -c, shared_buffers=512MB, -c, max_wal_size=4GB]
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        # Set storageClassName unless the default class provides durable disks that honor fsync.
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 50Gi}}
