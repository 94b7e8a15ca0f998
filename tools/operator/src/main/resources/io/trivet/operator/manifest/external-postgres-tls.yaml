spec:
  containers:
    - name: worker
      env:
        - {name: TRIVET_POSTGRES_CA, value: /secrets/postgres-ca/ca.crt}
      volumeMounts:
        - {name: postgres-ca, mountPath: /secrets/postgres-ca, readOnly: true}
  volumes:
    - name: postgres-ca
      secret: {secretName: <spec.postgres.external.caSecret>, items: [{key: ca.crt, path: ca.crt}]}
