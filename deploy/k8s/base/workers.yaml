# Workers store the data, each in a PostgreSQL of its own.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
  labels: {app.kubernetes.io/component: worker}
spec:
  replicas: 4
  serviceName: workers
  # They are ready only when they have founded a cluster together, so none can wait for another. An update still takes
  # one at a time, and the next one only when the one before has led again what is its own.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  # A database must never come back in another's place, and is worth keeping when its worker goes.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/component: worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8000", prometheus.io/path: /metrics}
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes would set TRIVET_PORT and the like, which are no settings, and stop the start.
      enableServiceLinks: false
      # What /trivet/leave may take, what it lingers, and what an end in order takes.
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
            # The node's zone, which Kubernetes copies to the pod's labels from 1.35 on; not set otherwise.
            - name: TRIVET_ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # An overlay's names, from the ConfigMap: what comes by envFrom alone cannot be referred to.
            - name: MORE_HOSTS
              valueFrom: {configMapKeyRef: {name: settings, key: MORE_HOSTS}}
            - name: TRIVET_ALLOWED_HOSTS
              value: $(MORE_HOSTS),localhost,trivet,trivet.$(NAMESPACE),trivet.$(NAMESPACE).svc,trivet.$(NAMESPACE).svc.cluster.local,$(TRIVET_NAME).workers,$(TRIVET_NAME).workers.$(NAMESPACE),$(TRIVET_NAME).workers.$(NAMESPACE).svc,$(TRIVET_NAME).workers.$(NAMESPACE).svc.cluster.local
            - name: TRIVET_TOKEN
              valueFrom: {secretKeyRef: {name: trivet, key: token, optional: true}}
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
          # Only of one that answers nothing at all. Neither being cut off nor a slow PostgreSQL is a reason.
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
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: worker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
