spec:
  containers:
    - name: <role>
      env:
        - {name: TRIVET_SITE_CA, value: /secrets/site-ca/ca.crt}
      volumeMounts:
        - {name: site-ca, mountPath: /secrets/site-ca, readOnly: true}
  volumes:
    - name: site-ca
      secret: {secretName: <spec.sites.caSecret>, items: [{key: ca.crt, path: ca.crt}]}
