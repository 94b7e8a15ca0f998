spec:
  containers:
    - name: worker
      env:
        - {name: TRIVET_PUBLIC_URL, value: "<scheme>://$(TRIVET_NAME).<domain>:8000"}
        - {name: TRIVET_POSTGRES_PASSWORD_FILE, value: /secrets/postgres/password}
        - {name: ZONE_FILE, value: /machine/zone}
      volumeMounts:
        - {name: machine-zone, mountPath: /machine, readOnly: true}
        - {name: postgres-password, mountPath: /secrets/postgres, readOnly: true}
  volumes:
    # The operator sets this annotation once the pod has a machine. Unlike a variable, a file follows that change.
    - name: machine-zone
      downwardAPI: {items: [{path: zone, fieldRef: {fieldPath: "metadata.annotations['trivet.io/zone']"}}]}
    - name: postgres-password
      secret: {secretName: <passwordSecret>, items: [{key: password, path: password}]}
