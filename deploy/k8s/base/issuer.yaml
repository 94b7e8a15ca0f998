# The issuer creates the token, the password and the certificates. Nodes wait for these Secrets before they start.
# It is a Deployment because it also renews the certificate, and because 'apply' cannot change the image of a Job.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: issuer
  labels: {app.kubernetes.io/component: issuer}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: trivet-issuer}
  template:
    metadata:
      # The Services and policies of the nodes must not select this pod.
      labels: {app.kubernetes.io/name: trivet-issuer}
    spec:
      serviceAccountName: issuer
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: issuer
          image: trivet
          imagePullPolicy: IfNotPresent
          args:
            - kubernetes-issuer
            # The host names that the certificate needs for HTTPS.
            - $(MORE_HOSTS),trivet,trivet.$(NAMESPACE),trivet.$(NAMESPACE).svc,trivet.$(NAMESPACE).svc.cluster.local,*.workers.$(NAMESPACE),*.workers.$(NAMESPACE).svc,*.workers.$(NAMESPACE).svc.cluster.local
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: MORE_HOSTS
              valueFrom: {configMapKeyRef: {name: settings, key: MORE_HOSTS}}
          readinessProbe:
            exec: {command: [test, -e, /tmp/ready]}
            timeoutSeconds: 4
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {cpu: "1", memory: 128Mi}
          securityContext:
            runAsUser: 10001
            runAsGroup: 10001
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        # Keeps the keys off the machine's disk.
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 4Mi}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: issuer
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: issuer
rules:
  # The names also restrict 'create', because the issuer uses server-side apply.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [trivet, trivet-authority, trivet-certs]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: issuer
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: issuer}
subjects:
  - {kind: ServiceAccount, name: issuer}
---
# Allows only the usual ports of the Kubernetes API. 'kubectl -n default get endpointslice kubernetes' shows your port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: issuer
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: trivet-issuer}}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - {protocol: TCP, port: 443}
        - {protocol: TCP, port: 6443}
        - {protocol: TCP, port: 8443}
