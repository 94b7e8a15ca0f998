# Runs "trivet backup" or "trivet restore".
spec:
  restartPolicy: Never
  containers:
    - name: <role>
      args: <args>
      envFrom:
        - secretRef: {name: <own.secret>}
      env:
        # Several workers, so that one may be down. During a restore, the clients' Service does not exist yet.
        - {name: TRIVET_URL, value: <workerUrls>}
        - {name: TRIVET_CACERT, value: <clientAuthority>}
        - name: TRIVET_TOKEN
          valueFrom: {secretKeyRef: {name: <login>, key: token}}
      resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 768Mi}}
      volumeMounts:
        - {name: login, mountPath: /secrets/login, readOnly: true}
  volumes:
    - {name: login, secret: {secretName: <login>}}
