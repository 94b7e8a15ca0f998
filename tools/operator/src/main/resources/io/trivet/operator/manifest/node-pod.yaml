# Everything that workers and controllers share.
spec:
  # Covers the timeout and the linger time of /trivet/leave, plus a graceful shutdown.
  terminationGracePeriodSeconds: 330
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: <labels.own>}}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: {matchLabels: <labels.own>}
  containers:
    - name: <role>
      args: [<role>]
      env:
        - name: TRIVET_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: TRIVET_CLUSTER_HOST
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        # Kubernetes 1.35 and later copy the machine's zone to this label. Older versions leave it empty; see ZONE_FILE.
        - name: TRIVET_ZONE
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
        - {name: TRIVET_CLUSTER_NAME, value: <name>}
        - {name: TRIVET_SEED_NODES, value: "<name>-nodes:5701"}
        # The network policy names this port too.
        - {name: TRIVET_BUS_PORT, value: "5702"}
        - {name: TRIVET_CLUSTER_CERTS, value: /secrets/certs/node}
        # Keeps clusters apart even if they share an authority.
        - {name: TRIVET_CLUSTER_CERT_NAME, value: <domain>}
        - {name: TRIVET_HTTP_CERTS, value: <httpCerts>}
        - {name: TRIVET_ALLOWED_HOSTS, value: <allowedHosts>}
        - {name: TRIVET_USERS_FILE, value: /secrets/users/users.json}
        - {name: TRIVET_LOG_FORMAT, value: json}
      ports:
        - {name: http, containerPort: 8000}
        - {name: cluster, containerPort: 5701}
        - {name: bus, containerPort: 5702}
      startupProbe:
        exec: {command: [/trivet/alive]}
        timeoutSeconds: 4
        periodSeconds: 2
        failureThreshold: 90
      # Fails only if the node does not respond at all. A restart would not fix a network or database problem.
      livenessProbe:
        exec: {command: [/trivet/alive]}
        timeoutSeconds: 4
        periodSeconds: 10
        failureThreshold: 6
      readinessProbe:
        httpGet: {path: /health/ready, port: http, scheme: <probeScheme>}
        timeoutSeconds: 3
        periodSeconds: 3
        failureThreshold: 2
      # The operator asks a worker to leave before it deletes the pod. This hook covers evictions.
      lifecycle:
        preStop: {exec: {command: [/trivet/leave, "300"]}}
      resources: <own.resources>
      volumeMounts:
        - {name: certs, mountPath: /secrets/certs/node, readOnly: true}
        - {name: logins, mountPath: /secrets/users, readOnly: true}
  volumes:
    - {name: certs, secret: {secretName: <certificateSecret>}}
    - {name: logins, secret: {secretName: <name>-logins}}
