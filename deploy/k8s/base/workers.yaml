# Each worker stores its data in its own PostgreSQL.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
  labels: {app.kubernetes.io/component: worker}
spec:
  replicas: 4
  serviceName: workers
  # Workers must start in parallel, because none is ready until they have bootstrapped the cluster together. Updates
  # still replace one pod at a time. minReadySeconds gives each worker time to lead its partitions again.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  # Keep the volumes, so that a worker always returns with its own database.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8000", prometheus.io/path: /metrics}
    spec:
      automountServiceAccountToken: false
      # Service links would set variables such as TRIVET_PORT, and a node refuses to start with unknown settings.
      enableServiceLinks: false
      # Covers the timeout and the linger time of /trivet/leave, plus a graceful shutdown.
      terminationGracePeriodSeconds: 150
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
      containers:
        - name: worker
          image: trivet
          imagePullPolicy: IfNotPresent
          args: [worker]
          envFrom:
            - configMapRef: {name: settings}
          env:
            - name: TRIVET_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TRIVET_CLUSTER_HOST
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # Kubernetes 1.35 and later copy the machine's zone to this pod label. Older versions leave it empty.
            - name: TRIVET_ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # Extra host names from the overlay. Declared explicitly, because the next variable refers to them.
            - name: MORE_HOSTS
              valueFrom: {configMapKeyRef: {name: settings, key: MORE_HOSTS}}
            - name: TRIVET_ALLOWED_HOSTS
              value: $(MORE_HOSTS),localhost,trivet,trivet.$(NAMESPACE),trivet.$(NAMESPACE).svc,trivet.$(NAMESPACE).svc.cluster.local,$(TRIVET_NAME).workers,$(TRIVET_NAME).workers.$(NAMESPACE),$(TRIVET_NAME).workers.$(NAMESPACE).svc,$(TRIVET_NAME).workers.$(NAMESPACE).svc.cluster.local
            - name: TRIVET_OPERATOR_TOKEN
              valueFrom: {secretKeyRef: {name: trivet, key: token}}
            - name: TRIVET_POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: trivet, key: postgres-password}}
          ports:
            - {name: http, containerPort: 8000}
            - {name: cluster, containerPort: 5701}
            - {name: bus, containerPort: 5702}
          startupProbe:
            exec: {command: [/trivet/alive]}
            timeoutSeconds: 4
            periodSeconds: 2
            failureThreshold: 60
          # Fails only if the node does not respond at all. A restart would not fix a network or database problem.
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
            preStop: {exec: {command: [/trivet/leave, "120"]}}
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: worker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
