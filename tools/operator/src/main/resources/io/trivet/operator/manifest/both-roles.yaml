# Changes controller-role.yaml for a worker's pod.
spec:
  containers:
    - name: worker
      args: [server]
      env:
        - {name: TRIVET_URL, value: $(TRIVET_PUBLIC_URL)}
        # A worker must also start after somebody has deleted this Secret to revoke its token.
        - {name: TRIVET_TOKEN, valueFrom: {secretKeyRef: {optional: true}}}
