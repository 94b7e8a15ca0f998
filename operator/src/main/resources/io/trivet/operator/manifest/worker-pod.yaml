spec:
  containers:
    - name: worker
      env:
        - {name: TRIVET_PUBLIC_URL, value: "<scheme>://$(TRIVET_NAME).<domain>:8000"}
        - {name: TRIVET_POSTGRES_PASSWORD_FILE, value: /secrets/postgres/password}
      volumeMounts:
        - {name: postgres-password, mountPath: /secrets/postgres, readOnly: true}
  volumes:
    - name: postgres-password
      secret: {secretName: <passwordSecret>, items: [{key: password, path: password}]}
