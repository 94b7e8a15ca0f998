# A claim gets the labels of the StatefulSet's selector.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: <spec.postgres.sidecar.storageClassName>
  resources: {requests: {storage: <spec.postgres.sidecar.storage>}}
