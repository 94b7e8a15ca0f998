# Everything that a controller needs, in its own pod or in a worker's.
spec:
  containers:
    - name: <role>
      env:
        - {name: TRIVET_REPLICAS, value: <spec.replicationFactor>}
        - {name: TRIVET_PARTITIONS, value: <spec.partitions>}
        - {name: TRIVET_MAP_VOTERS, value: <mapVoters>}
        # A value in the template would restart the pods whenever the cluster is scaled.
        - name: TRIVET_BOOTSTRAP_WORKERS
          valueFrom: {configMapKeyRef: {name: <name>-bootstrap, key: workers}}
        # These three are for "kubectl exec POD -- trivet status".
        - {name: TRIVET_URL, value: "<scheme>://<name>-worker-0.<domain>:8000,<scheme>://controller.<domain>:8000"}
        - {name: TRIVET_CACERT, value: <nodeAuthority>}
        - name: TRIVET_TOKEN
          valueFrom: {secretKeyRef: {name: <name>-admin, key: token}}
