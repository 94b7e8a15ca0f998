spec:
  # The pods of a Deployment have no DNS names of their own, and the certificate cannot name their addresses.
  hostname: controller
  subdomain: <name>-nodes
  containers:
    - name: controller
      env:
        - {name: TRIVET_PUBLIC_URL, value: "<scheme>://controller.<domain>:8000"}
