spec:
  containers:
    - name: <role>
      env:
        - {name: TRIVET_SITE_TOKEN_DIR, value: /secrets/site-tokens}
      volumeMounts:
        - {name: site-tokens, mountPath: /secrets/site-tokens, readOnly: true}
  volumes:
    - {name: site-tokens, secret: {secretName: <spec.sites.tokenSecret>}}
