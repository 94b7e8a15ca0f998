# The base of every pod. It passes the Pod Security level "restricted".
metadata:
  labels: <labels.own>
spec:
  automountServiceAccountToken: false
  # Service links would set variables such as TRIVET_PORT, and a node refuses to start with unknown settings.
  enableServiceLinks: false
  imagePullSecrets: <spec.imagePullSecrets>
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: <role>
      image: <spec.image>
      imagePullPolicy: IfNotPresent
      # The operator copies the end of the log into the resource's status.
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {name: tmp, emptyDir: {}}
