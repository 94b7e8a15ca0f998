spec:
  containers:
    - name: worker
      env:
        - name: ORDINAL
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
        - {name: TRIVET_POSTGRES_HOST, value: <postgresHost>}
        - {name: TRIVET_POSTGRES_PORT, value: <spec.postgres.external.port>}
        - {name: TRIVET_POSTGRES_DATABASE, value: <spec.postgres.external.database>}
        - {name: TRIVET_POSTGRES_SCHEMA, value: <spec.postgres.external.schema>}
        - {name: TRIVET_POSTGRES_USER, value: <spec.postgres.external.user>}
