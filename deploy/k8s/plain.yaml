# The cluster of examples/minikube.yaml, without the operator. See docs/how-to/kubernetes.md.
# ClusterManifestsTest generates this file from the operator's code.
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo"
spec:
  ports:
  - name: "http"
    port: 8000
    targetPort: "http"
  selector:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo-nodes"
spec:
  egress:
  - ports:
    - port: 8000
    - port: 5701
    - port: 5702
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "trivet"
          trivet.io/cluster: "demo"
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
  ingress:
  - ports:
    - port: 8000
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "trivet"
          trivet.io/cluster: "demo"
    ports:
    - port: 5701
    - port: 5702
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "trivet"
      trivet.io/cluster: "demo"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "nodes"
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo-nodes"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 8000
    targetPort: "http"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo-bootstrap"
data:
  workers: "4"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo-worker"
spec:
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 4
  selector:
    matchLabels:
      app.kubernetes.io/component: "worker"
      app.kubernetes.io/name: "trivet"
      trivet.io/cluster: "demo"
  serviceName: "demo-nodes"
  template:
    metadata:
      annotations:
        trivet.io/spec-hash: "01347905-a2c0-3835-8ab3-ef1f8ff50af1"
        trivet.io/zone: "default"
      labels:
        app.kubernetes.io/component: "worker"
        app.kubernetes.io/name: "trivet"
        trivet.io/cluster: "demo"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "worker"
                  app.kubernetes.io/name: "trivet"
                  trivet.io/cluster: "demo"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "server"
        env:
        - name: "NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "TRIVET_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "TRIVET_CLUSTER_HOST"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "TRIVET_ZONE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
        - name: "TRIVET_CLUSTER_NAME"
          value: "demo"
        - name: "TRIVET_SEED_NODES"
          value: "demo-nodes:5701"
        - name: "TRIVET_BUS_PORT"
          value: "5702"
        - name: "TRIVET_CLUSTER_CERTS"
          value: "/secrets/certs/node"
        - name: "TRIVET_CLUSTER_CERT_NAME"
          value: "demo-nodes.$(NAMESPACE).svc"
        - name: "TRIVET_HTTP_CERTS"
          value: "/secrets/certs/node"
        - name: "TRIVET_ALLOWED_HOSTS"
          value: "localhost,demo,demo.$(NAMESPACE),demo.$(NAMESPACE).svc,demo.$(NAMESPACE).svc.cluster.local"
        - name: "TRIVET_USERS_FILE"
          value: "/secrets/users/users.json"
        - name: "TRIVET_LOG_FORMAT"
          value: "json"
        - name: "TRIVET_PUBLIC_URL"
          value: "https://$(TRIVET_NAME).demo-nodes.$(NAMESPACE).svc:8000"
        - name: "TRIVET_POSTGRES_PASSWORD_FILE"
          value: "/secrets/postgres/password"
        - name: "ZONE_FILE"
          value: "/machine/zone"
        - name: "TRIVET_POSTGRES_DISK"
          value: "/disk"
        - name: "TRIVET_REPLICAS"
          value: "3"
        - name: "TRIVET_PARTITIONS"
        - name: "TRIVET_MAP_VOTERS"
          value: "demo-worker-0,demo-worker-1,demo-worker-2"
        - name: "TRIVET_BOOTSTRAP_WORKERS"
          valueFrom:
            configMapKeyRef:
              key: "workers"
              name: "demo-bootstrap"
        - name: "TRIVET_URL"
          value: "$(TRIVET_PUBLIC_URL)"
        - name: "TRIVET_CACERT"
          value: "/secrets/certs/node/ca.crt"
        - name: "TRIVET_TOKEN"
          valueFrom:
            secretKeyRef:
              key: "token"
              name: "demo-admin"
              optional: true
        - name: "TRIVET_REPLACE_AFTER"
          value: "45s"
        image: "trivet:2.1.0-SNAPSHOT"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            exec:
              command:
              - "/trivet/leave"
              - "300"
        livenessProbe:
          exec:
            command:
            - "/trivet/alive"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 4
        name: "worker"
        ports:
        - containerPort: 8000
          name: "http"
        - containerPort: 5701
          name: "cluster"
        - containerPort: 5702
          name: "bus"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/health/ready"
            port: "http"
            scheme: "HTTPS"
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            cpu: "2"
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "/trivet/alive"
          failureThreshold: 90
          periodSeconds: 2
          timeoutSeconds: 4
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/secrets/certs/node"
          name: "certs"
          readOnly: true
        - mountPath: "/secrets/users"
          name: "logins"
          readOnly: true
        - mountPath: "/machine"
          name: "machine-zone"
          readOnly: true
        - mountPath: "/secrets/postgres"
          name: "postgres-password"
          readOnly: true
        - mountPath: "/disk"
          name: "data"
          readOnly: true
          subPath: "empty"
      enableServiceLinks: false
      initContainers:
      - args:
        - "postgres"
        - "--listen_addresses=127.0.0.1"
        env:
        - name: "POSTGRES_USER"
          value: "trivet"
        - name: "POSTGRES_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "demo-postgres"
        - name: "POSTGRES_INITDB_ARGS"
          value: "--data-checksums"
        - name: "PGDATA"
          value: "/var/lib/postgresql/data/pgdata"
        image: "postgres:17.12-trixie"
        name: "postgres"
        resources:
          limits:
            cpu: "2"
            memory: "256Mi"
          requests:
            cpu: "100m"
            memory: "256Mi"
        restartPolicy: "Always"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 999
          runAsUser: 999
        startupProbe:
          exec:
            command:
            - "pg_isready"
            - "-q"
            - "-h"
            - "127.0.0.1"
            - "-U"
            - "trivet"
          failureThreshold: 900
          periodSeconds: 2
          timeoutSeconds: 4
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/var/lib/postgresql/data"
          name: "data"
        - mountPath: "/var/run/postgresql"
          name: "postgres-run"
        - mountPath: "/tmp"
          name: "postgres-tmp"
        - mountPath: "/dev/shm"
          name: "postgres-shm"
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 330
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "worker"
            app.kubernetes.io/name: "trivet"
            trivet.io/cluster: "demo"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "certs"
        secret:
          secretName: "demo-certs"
      - name: "logins"
        secret:
          secretName: "demo-logins"
      - downwardAPI:
          items:
          - fieldRef:
              fieldPath: "metadata.annotations['trivet.io/zone']"
            path: "zone"
        name: "machine-zone"
      - name: "postgres-password"
        secret:
          items:
          - key: "password"
            path: "password"
          secretName: "demo-postgres"
      - emptyDir:
          sizeLimit: "1Mi"
        name: "postgres-run"
      - emptyDir:
          sizeLimit: "64Mi"
        name: "postgres-tmp"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "64Mi"
        name: "postgres-shm"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "10Gi"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "trivet"
    trivet.io/cluster: "demo"
  name: "demo-worker"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "worker"
      app.kubernetes.io/name: "trivet"
      trivet.io/cluster: "demo"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
