# Controllers are stateless. Any of them can become the active controller.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller
  labels: {app.kubernetes.io/component: controller}
spec:
  replicas: 1
  # An old pod stops only after its replacement is ready.
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: controller}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8000", prometheus.io/path: /metrics}
    spec:
      automountServiceAccountToken: false
      # Service links would set variables such as TRIVET_PORT, and a node refuses to start with unknown settings.
      enableServiceLinks: false
      # Covers the timeout and the linger time of /trivet/leave, plus a graceful shutdown.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: controller
          image: trivet
          imagePullPolicy: IfNotPresent
          args: [controller]
          envFrom:
            - configMapRef: {name: settings}
          env:
            - name: TRIVET_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TRIVET_CLUSTER_HOST
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # Extra host names from the overlay. Declared explicitly, because the next variable refers to them.
            - name: MORE_HOSTS
              valueFrom: {configMapKeyRef: {name: settings, key: MORE_HOSTS}}
            - name: TRIVET_ALLOWED_HOSTS
              value: $(MORE_HOSTS),localhost,trivet,trivet.$(NAMESPACE),trivet.$(NAMESPACE).svc,trivet.$(NAMESPACE).svc.cluster.local
            - name: TRIVET_OPERATOR_TOKEN
              valueFrom: {secretKeyRef: {name: trivet, key: token}}
            # These workers store the cluster map. Scaling down removes the lowest numbers last.
            - {name: TRIVET_MAP_VOTERS, value: "worker-0,worker-1,worker-2"}
            - {name: TRIVET_BOOTSTRAP_WORKERS, value: "4"}
          ports:
            - {name: http, containerPort: 8000}
            - {name: cluster, containerPort: 5701}
            - {name: bus, containerPort: 5702}
          startupProbe:
            exec: {command: [/trivet/alive]}
            timeoutSeconds: 4
            periodSeconds: 2
            failureThreshold: 60
          # Fails only if the node does not respond at all. A restart would not fix a network partition.
          livenessProbe:
            exec: {command: [/trivet/alive]}
            timeoutSeconds: 4
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            timeoutSeconds: 3
            periodSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop: {exec: {command: [/trivet/leave, "15"]}}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {cpu: "2", memory: 512Mi}
          securityContext:
            runAsUser: 10001
            runAsGroup: 10001
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: certs, mountPath: /secrets/certs/node, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        - name: certs
          secret: {secretName: trivet-certs}
