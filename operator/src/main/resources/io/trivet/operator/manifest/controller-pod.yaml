spec:
  # The pods of a Deployment have no DNS names of their own, and the certificate cannot name their addresses.
  hostname: controller
  subdomain: <name>-nodes
  containers:
    - name: controller
      env:
        - {name: TRIVET_PUBLIC_URL, value: "<scheme>://controller.<domain>:8000"}
        - {name: TRIVET_REPLICAS, value: <spec.replicationFactor>}
        - {name: TRIVET_PARTITIONS, value: <spec.partitions>}
        - {name: TRIVET_MAP_VOTERS, value: <mapVoters>}
        # A value in the template would restart the controllers whenever the cluster is scaled.
        - name: TRIVET_BOOTSTRAP_WORKERS
          valueFrom: {configMapKeyRef: {name: <name>-bootstrap, key: workers}}
        # These three are for "kubectl exec POD -- trivet status".
        - {name: TRIVET_URL, value: "<scheme>://<name>-worker-0.<domain>:8000,<scheme>://controller.<domain>:8000"}
        - {name: TRIVET_CACERT, value: <nodeAuthority>}
        - name: TRIVET_TOKEN
          valueFrom: {secretKeyRef: {name: <name>-admin, key: token}}
