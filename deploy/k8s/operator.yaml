---
# Source: trivet-operator/templates/namespace.yaml
apiVersion: v1
kind: Namespace
metadata:
  name: trivet-system
  labels: {pod-security.kubernetes.io/enforce: restricted}

---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: v1
kind: ServiceAccount
metadata: {name: trivet-operator, namespace: trivet-system}
---
# Source: trivet-operator/templates/definition.yaml
# This is a template, because Helm never upgrades the files in crds/.
# A field that is added after a release must have no default. A default would change the spec and restart all workers.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: trivetclusters.trivet.io
  # Deleting the definition would stop every cluster.
  annotations: {helm.sh/resource-policy: keep}
spec:
  group: trivet.io
  scope: Namespaced
  names: {kind: TrivetCluster, plural: trivetclusters, singular: trivetcluster, shortNames: [trivet]}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.workers.count
          statusReplicasPath: .status.workers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
        - {name: Workers, type: string, jsonPath: .status.readyWorkers}
        - {name: Version, type: string, jsonPath: .status.version}
        - {name: Last backup, type: date, jsonPath: .status.lastBackup}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Status, type: string, jsonPath: .status.summary}
      schema:
        openAPIV3Schema:
          description: A Trivet cluster. Deleting this resource stops the cluster, but keeps its data and its Secrets.
          type: object
          required: [spec]
          properties:
            metadata:
              type: object
              properties:
                name: {type: string, maxLength: 30, pattern: '^[a-z][-a-z0-9]*$'}
            spec:
              type: object
              required: [image]
              x-kubernetes-validations:
                - rule: self.workers.count >= self.replicationFactor
                  fieldPath: .workers.count
                  message: must be at least replicationFactor, because each replica of a key needs its own worker
                - rule: "has(self.partitions) == has(oldSelf.partitions) && (!has(self.partitions) || self.partitions == oldSelf.partitions)"
                  fieldPath: .partitions
                  message: cannot be changed; restore a backup into a new cluster instead
                - rule: has(oldSelf.restore) || !has(self.restore)
                  fieldPath: .restore
                  message: is only for a new cluster; use "trivet restore" for a running one
                - rule: has(self.sites) || !has(oldSelf.sites) || size(oldSelf.sites.plan.sites) == 1
                  fieldPath: .sites
                  message: cannot be removed while its plan has other sites; to unlink, first set a plan with only this site
              properties:
                image: {description: Trivet's image. A change restarts one node at a time., type: string, pattern: '^\S+$'}
                imagePullSecrets:
                  description: The Secrets with which pods pull their images.
                  type: array
                  items: {type: object, required: [name], properties: {name: {type: string}}}
                replicationFactor:
                  description: The number of workers that store each key.
                  type: integer
                  enum: [3, 5, 7]
                  default: 3
                partitions:
                  description: The number of partitions. By default it is 128, or more if you start with over 25 workers.
                  type: integer
                  minimum: 1
                  maximum: 1024
                paused: {description: "If true, the operator only reports the status, and tells new workers their zone.", type: boolean}
                finalizeUpgradeAfter:
                  description: >-
                    The operator finalizes an upgrade once all workers have been ready for this long. You cannot go
                    back afterwards. The default is 24h. With "never", run "trivet upgrade finalize" yourself.
                  type: string
                  pattern: '^(never|[0-9]{1,5}[smhd])$'
                settings:
                  description: Settings for all nodes, as in docs/reference/settings.md. A change restarts one node at a time.
                  type: object
                  properties:
                    AUDIT_FILE: {x-kubernetes-int-or-string: true}
                    AUDIT_FILES: {x-kubernetes-int-or-string: true}
                    AUDIT_FILE_SIZE: {x-kubernetes-int-or-string: true}
                    CONTENT_TIMEOUT: {x-kubernetes-int-or-string: true}
                    DOWN_AFTER: {x-kubernetes-int-or-string: true}
                    EVICT_AFTER: {x-kubernetes-int-or-string: true}
                    IDLE_TIMEOUT: {x-kubernetes-int-or-string: true}
                    LOG_FORMAT: {x-kubernetes-int-or-string: true}
                    LOG_LEVEL: {x-kubernetes-int-or-string: true}
                    LOG_SLOW_AFTER: {x-kubernetes-int-or-string: true}
                    MAX_BATCH_SIZE: {x-kubernetes-int-or-string: true}
                    MAX_CONNECTIONS: {x-kubernetes-int-or-string: true}
                    MAX_CONNECTIONS_PER_ADDRESS: {x-kubernetes-int-or-string: true}
                    MAX_REQUESTS: {x-kubernetes-int-or-string: true}
                    MAX_REQUEST_BYTES: {x-kubernetes-int-or-string: true}
                    MAX_VALUE_SIZE: {x-kubernetes-int-or-string: true}
                    MAX_WATCHERS: {x-kubernetes-int-or-string: true}
                    OIDC_AUDIENCE: {x-kubernetes-int-or-string: true}
                    OIDC_CA: {x-kubernetes-int-or-string: true}
                    OIDC_CLIENT_ID: {x-kubernetes-int-or-string: true}
                    OIDC_GROUPS_CLAIM: {x-kubernetes-int-or-string: true}
                    OIDC_ISSUER: {x-kubernetes-int-or-string: true}
                    OIDC_OTHER_PROVIDERS: {x-kubernetes-int-or-string: true}
                    OIDC_SCOPE: {x-kubernetes-int-or-string: true}
                    OIDC_SUBJECT_CLAIM: {x-kubernetes-int-or-string: true}
                    REPLACE_AFTER: {x-kubernetes-int-or-string: true}
                    REQUEST_TIMEOUT: {x-kubernetes-int-or-string: true}
                    SUSPECT_AFTER: {x-kubernetes-int-or-string: true}
                    WATCH_BACKLOG: {x-kubernetes-int-or-string: true}
                    WATCH_HEARTBEAT: {x-kubernetes-int-or-string: true}
                workers:
                  description: The nodes that store the data.
                  type: object
                  default: {}
                  properties:
                    count:
                      description: The number of workers. The operator drains a worker before it removes it.
                      type: integer
                      minimum: 3
                      maximum: 500
                      default: 4
                    spread:
                      description: Required gives each worker its own machine. Preferred lets workers share one if they must.
                      type: string
                      enum: [Required, Preferred]
                      default: Required
                    settings:
                      description: Settings for workers. They override the settings for all nodes.
                      type: object
                      properties:
                        AUDIT_FILE: {x-kubernetes-int-or-string: true}
                        AUDIT_FILES: {x-kubernetes-int-or-string: true}
                        AUDIT_FILE_SIZE: {x-kubernetes-int-or-string: true}
                        CONTENT_TIMEOUT: {x-kubernetes-int-or-string: true}
                        DOWN_AFTER: {x-kubernetes-int-or-string: true}
                        EVICT_AFTER: {x-kubernetes-int-or-string: true}
                        IDLE_TIMEOUT: {x-kubernetes-int-or-string: true}
                        LOG_FORMAT: {x-kubernetes-int-or-string: true}
                        LOG_LEVEL: {x-kubernetes-int-or-string: true}
                        LOG_SLOW_AFTER: {x-kubernetes-int-or-string: true}
                        MAX_BATCH_SIZE: {x-kubernetes-int-or-string: true}
                        MAX_CONNECTIONS: {x-kubernetes-int-or-string: true}
                        MAX_CONNECTIONS_PER_ADDRESS: {x-kubernetes-int-or-string: true}
                        MAX_REQUESTS: {x-kubernetes-int-or-string: true}
                        MAX_REQUEST_BYTES: {x-kubernetes-int-or-string: true}
                        MAX_VALUE_SIZE: {x-kubernetes-int-or-string: true}
                        MAX_WATCHERS: {x-kubernetes-int-or-string: true}
                        OIDC_AUDIENCE: {x-kubernetes-int-or-string: true}
                        OIDC_CA: {x-kubernetes-int-or-string: true}
                        OIDC_CLIENT_ID: {x-kubernetes-int-or-string: true}
                        OIDC_GROUPS_CLAIM: {x-kubernetes-int-or-string: true}
                        OIDC_ISSUER: {x-kubernetes-int-or-string: true}
                        OIDC_OTHER_PROVIDERS: {x-kubernetes-int-or-string: true}
                        OIDC_SCOPE: {x-kubernetes-int-or-string: true}
                        OIDC_SUBJECT_CLAIM: {x-kubernetes-int-or-string: true}
                        REPLACE_AFTER: {x-kubernetes-int-or-string: true}
                        REQUEST_TIMEOUT: {x-kubernetes-int-or-string: true}
                        SUSPECT_AFTER: {x-kubernetes-int-or-string: true}
                        WATCH_BACKLOG: {x-kubernetes-int-or-string: true}
                        WATCH_HEARTBEAT: {x-kubernetes-int-or-string: true}
                        AUTO_REFILL: {x-kubernetes-int-or-string: true}
                        POSTGRES_ALLOW_DATA_LOSS: {x-kubernetes-int-or-string: true}
                        POSTGRES_CERT: {x-kubernetes-int-or-string: true}
                        POSTGRES_DISK_SIZE: {x-kubernetes-int-or-string: true}
                        POSTGRES_KEY: {x-kubernetes-int-or-string: true}
                        POSTGRES_LOSSLESS_FAILOVER: {x-kubernetes-int-or-string: true}
                        PURGE_AFTER: {x-kubernetes-int-or-string: true}
                        STALL_LIMIT: {x-kubernetes-int-or-string: true}
                        STORAGE_THREADS: {x-kubernetes-int-or-string: true}
                        WATCH_HISTORY_KEYS: {x-kubernetes-int-or-string: true}
                        WATCH_HISTORY_SIZE: {x-kubernetes-int-or-string: true}
                        WATCH_VALUE_SIZE: {x-kubernetes-int-or-string: true}
                        WORKER_CACHE_SIZE: {x-kubernetes-int-or-string: true}
                    resources:
                      description: The requests and limits of the container. They replace the default as a whole.
                      type: object
                      default: {requests: {cpu: 100m, memory: 512Mi}, limits: {cpu: "2", memory: 512Mi}}
                      properties:
                        requests: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                        limits: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                    podTemplate:
                      description: >-
                        A part of a pod template, which the operator merges into its own. Entries of lists are merged by their name.
                        The container is named "worker".
                      type: object
                      properties:
                        metadata:
                          type: object
                          properties:
                            labels: {type: object, additionalProperties: {type: string}}
                            annotations: {type: object, additionalProperties: {type: string}}
                        spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
                controllers:
                  description: The controllers manage the cluster map. They run inside the workers, or in separate pods.
                  type: object
                  default: {}
                  properties:
                    count:
                      description: >-
                        The number of separate controllers. With 0, the default, each worker also runs a controller.
                      type: integer
                      minimum: 0
                      maximum: 9
                    settings:
                      description: Settings for controllers, and for workers that run a controller. They override the settings for all nodes.
                      type: object
                      properties:
                        AUDIT_FILE: {x-kubernetes-int-or-string: true}
                        AUDIT_FILES: {x-kubernetes-int-or-string: true}
                        AUDIT_FILE_SIZE: {x-kubernetes-int-or-string: true}
                        CONTENT_TIMEOUT: {x-kubernetes-int-or-string: true}
                        DOWN_AFTER: {x-kubernetes-int-or-string: true}
                        EVICT_AFTER: {x-kubernetes-int-or-string: true}
                        IDLE_TIMEOUT: {x-kubernetes-int-or-string: true}
                        LOG_FORMAT: {x-kubernetes-int-or-string: true}
                        LOG_LEVEL: {x-kubernetes-int-or-string: true}
                        LOG_SLOW_AFTER: {x-kubernetes-int-or-string: true}
                        MAX_BATCH_SIZE: {x-kubernetes-int-or-string: true}
                        MAX_CONNECTIONS: {x-kubernetes-int-or-string: true}
                        MAX_CONNECTIONS_PER_ADDRESS: {x-kubernetes-int-or-string: true}
                        MAX_REQUESTS: {x-kubernetes-int-or-string: true}
                        MAX_REQUEST_BYTES: {x-kubernetes-int-or-string: true}
                        MAX_VALUE_SIZE: {x-kubernetes-int-or-string: true}
                        MAX_WATCHERS: {x-kubernetes-int-or-string: true}
                        OIDC_AUDIENCE: {x-kubernetes-int-or-string: true}
                        OIDC_CA: {x-kubernetes-int-or-string: true}
                        OIDC_CLIENT_ID: {x-kubernetes-int-or-string: true}
                        OIDC_GROUPS_CLAIM: {x-kubernetes-int-or-string: true}
                        OIDC_ISSUER: {x-kubernetes-int-or-string: true}
                        OIDC_OTHER_PROVIDERS: {x-kubernetes-int-or-string: true}
                        OIDC_SCOPE: {x-kubernetes-int-or-string: true}
                        OIDC_SUBJECT_CLAIM: {x-kubernetes-int-or-string: true}
                        REPLACE_AFTER: {x-kubernetes-int-or-string: true}
                        REQUEST_TIMEOUT: {x-kubernetes-int-or-string: true}
                        SUSPECT_AFTER: {x-kubernetes-int-or-string: true}
                        WATCH_BACKLOG: {x-kubernetes-int-or-string: true}
                        WATCH_HEARTBEAT: {x-kubernetes-int-or-string: true}
                        BOOTSTRAP_TIMEOUT: {x-kubernetes-int-or-string: true}
                        LEADER_ZONES: {x-kubernetes-int-or-string: true}
                        MAX_PARTITION_MOVES: {x-kubernetes-int-or-string: true}
                    resources:
                      description: The requests and limits of the container. They replace the default as a whole.
                      type: object
                      default: {requests: {cpu: 100m, memory: 512Mi}, limits: {cpu: "2", memory: 512Mi}}
                      properties:
                        requests: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                        limits: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                    podTemplate:
                      description: >-
                        A part of a pod template, which the operator merges into its own. Entries of lists are merged by their name.
                        The container is named "controller".
                      type: object
                      properties:
                        metadata:
                          type: object
                          properties:
                            labels: {type: object, additionalProperties: {type: string}}
                            annotations: {type: object, additionalProperties: {type: string}}
                        spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
                postgres:
                  description: The PostgreSQL of each worker. Set either sidecar or external.
                  type: object
                  default: {sidecar: {}}
                  x-kubernetes-validations:
                    - {rule: has(self.sidecar) != has(self.external), message: needs either sidecar or external}
                    - rule: has(self.sidecar) == has(oldSelf.sidecar)
                      message: cannot change between sidecar and external; restore a backup into a new cluster instead
                  properties:
                    sidecar:
                      description: Runs PostgreSQL in each worker's pod, on a volume of its own.
                      type: object
                      properties:
                        image:
                          description: PostgreSQL's official image, or one that behaves like it.
                          type: string
                          pattern: '^\S+$'
                          default: postgres:17.12-trixie
                        storage:
                          description: The size of each new volume. Smaller volumes grow, if their storage class allows expansion.
                          type: string
                          maxLength: 12
                          pattern: '^[0-9]+(\.[0-9]+)?[MGT]i?$'
                          default: 10Gi
                        storageClassName:
                          description: The storage class of each new volume. Its disks must honor fsync. The default is the default class.
                          type: string
                          maxLength: 253
                        settings:
                          description: PostgreSQL's own settings, such as shared_buffers.
                          type: object
                          additionalProperties: {x-kubernetes-int-or-string: true}
                        resources:
                          description: The requests and limits of the container. They replace the default as a whole.
                          type: object
                          default: {requests: {cpu: 100m, memory: 256Mi}, limits: {cpu: "2", memory: 256Mi}}
                          properties:
                            requests: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                            limits: {type: object, additionalProperties: {x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}}
                    external:
                      description: Uses one PostgreSQL server of yours for each worker. Read docs/how-to/postgresql.md first.
                      type: object
                      required: [host, passwordSecret]
                      properties:
                        host:
                          description: The host name, in which {ordinal} stands for the worker's number, from 0.
                          type: string
                          maxLength: 253
                          x-kubernetes-validations:
                            - rule: self.contains('{ordinal}')
                              message: must contain {ordinal}, because each worker needs its own server
                        port: {description: The port. The default is 5432., type: integer, minimum: 1, maximum: 65535}
                        database: {description: The database. The default is "trivet"., type: string}
                        schema: {description: The schema. The default is "public"., type: string}
                        user: {description: The user. The default is "trivet"., type: string}
                        passwordSecret: {description: A Secret with the key "password"., type: string, minLength: 1}
                        caSecret:
                          description: A Secret whose "ca.crt" has signed the servers' certificates. It turns TLS on.
                          type: string
                          minLength: 1
                http:
                  description: How clients reach the cluster.
                  type: object
                  default: {}
                  properties:
                    tls:
                      description: If false, tokens and values travel unencrypted between clients and nodes.
                      type: boolean
                      default: true
                      x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: cannot be changed; delete the resource and create it again, which keeps the data
                    hosts:
                      description: Further host names that clients use, such as that of an Ingress.
                      type: array
                      items: {type: string, maxLength: 253, pattern: '^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$'}
                    usersSecret:
                      description: A Secret whose "users.json" has further users. A change needs no restart.
                      type: string
                      minLength: 1
                teams:
                  description: The users, quotas and history rules. Editing its ConfigMap grants every right in the cluster.
                  type: object
                  required: [configMap]
                  properties:
                    configMap:
                      description: A ConfigMap whose "teams.yaml" is a file as for "trivet apply".
                      type: string
                      minLength: 1
                    prune:
                      description: If true, the operator removes the users and quotas that the file lacks.
                      type: boolean
                consul:
                  description: >-
                    If true, the Service also serves Consul's key-value API, on port 8500.
                    A change restarts one node at a time.
                  type: boolean
                certificateSecret:
                  description: >-
                    A Secret with ca.crt, tls.crt and tls.key for all nodes, such as one of cert-manager. By default,
                    the operator issues and renews the certificate.
                  type: string
                  minLength: 1
                networkPolicy: {description: "If false, the operator creates no NetworkPolicy.", type: boolean, default: true}
                monitoring:
                  description: The ServiceMonitor and the PrometheusRule, which need the Prometheus operator.
                  type: object
                  default: {}
                  properties:
                    enabled: {description: "If false, the operator creates neither.", type: boolean, default: true}
                    labels:
                      description: The labels by which your Prometheus selects them.
                      type: object
                      additionalProperties: {type: string}
                backup:
                  description: Saves all keys in S3 on a schedule.
                  type: object
                  required: [to, secret]
                  properties:
                    to:
                      description: A folder such as s3://backups/shop/. Give each cluster its own folder.
                      type: string
                      pattern: '^s3://[-\w.]+(/[^/]+)*/?$'
                    secret:
                      description: >-
                        A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION. Other providers than AWS also need
                        AWS_ENDPOINT_URL.
                      type: string
                      minLength: 1
                    schedule:
                      description: A cron expression, in UTC.
                      type: string
                      pattern: '^(@[a-z]+|\S+( +\S+){4})$'
                      default: 0 3 * * *
                    keep: {description: The number of backups to keep., type: integer, minimum: 1, default: 14}
                    podTemplate:
                      description: >-
                        A part of a pod template, which the operator merges into its own. Entries of lists are merged by their name.
                        The container is named "backup".
                      type: object
                      properties:
                        metadata:
                          type: object
                          properties:
                            labels: {type: object, additionalProperties: {type: string}}
                            annotations: {type: object, additionalProperties: {type: string}}
                        spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
                restore:
                  description: Fills a new cluster from a backup, once. The clients' Service appears afterwards.
                  type: object
                  required: [from, secret]
                  properties:
                    from:
                      description: A backup in S3. A folder that ends with a slash means its newest backup.
                      type: string
                      pattern: '^s3://[-\w.]+(/[^/]+)*/?$'
                    secret:
                      description: >-
                        A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION. Other providers than AWS also need
                        AWS_ENDPOINT_URL.
                      type: string
                      minLength: 1
                    podTemplate:
                      description: >-
                        A part of a pod template, which the operator merges into its own. Entries of lists are merged by their name.
                        The container is named "restore".
                      type: object
                      properties:
                        metadata:
                          type: object
                          properties:
                            labels: {type: object, additionalProperties: {type: string}}
                            annotations: {type: object, additionalProperties: {type: string}}
                        spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
                sites:
                  description: Shares key prefixes with other clusters. The plan takes effect once all its sites have it.
                  type: object
                  required: [name, plan]
                  properties:
                    name: {description: The name of this cluster in the plan., type: string, pattern: '^[a-z0-9][-a-z0-9]{0,31}$'}
                    plan:
                      description: The plan, as for "trivet sites apply".
                      type: object
                      required: [sites, prefixes]
                      properties:
                        sites:
                          description: The URLs of each site, by its name.
                          type: object
                          minProperties: 1
                          maxProperties: 5
                          additionalProperties:
                            type: array
                            minItems: 1
                            maxItems: 10
                            items: {type: string, pattern: '^https?://[^/@?#\s]+/?$'}
                        prefixes:
                          description: The shared prefixes.
                          type: object
                          maxProperties: 100
                          additionalProperties:
                            type: object
                            properties:
                              home: {description: "The only site that may write. By default, all sites may.", type: string}
                    keepKeys:
                      description: If true, this site shares the keys that it already has in a newly shared prefix.
                      type: boolean
                    tokenSecret:
                      description: A Secret with one key for each other site, which holds the token that this other site has issued.
                      type: string
                      minLength: 1
                    caSecret:
                      description: A Secret whose "ca.crt" has the authorities of all other sites. The default is Java's trust store.
                      type: string
                      minLength: 1
            status:
              type: object
              properties:
                observedGeneration: {type: integer, format: int64}
                workers: {description: The number of workers that exist., type: integer}
                readyWorkers: {description: "The ready workers and the wanted workers, such as 3/4.", type: string}
                selector: {description: The labels of the workers' pods., type: string}
                version: {description: The releases that the nodes run., type: string}
                lastBackup: {description: The end of the last successful backup., type: string, format: date-time}
                summary: {description: "The most important of the conditions' messages.", type: string}
                conditions:
                  description: Ready, Progressing, Degraded and Evictable. A cluster with spec.sites also has Linked, and one with spec.teams has TeamsApplied.
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status]
                    properties:
                      type: {type: string}
                      status: {type: string}
                      reason: {type: string}
                      message: {type: string}
                      observedGeneration: {type: integer, format: int64}
                      lastTransitionTime: {type: string, format: date-time}

---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: trivet-system-trivet-operator}
rules:
  - {apiGroups: [trivet.io], resources: [trivetclusters], verbs: [get, list, watch]}
  - {apiGroups: [trivet.io], resources: [trivetclusters/status], verbs: [get, patch]}
  - {apiGroups: [trivet.io], resources: [trivetclusters/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [get, list, patch, delete]}
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, create, update]}
  - {apiGroups: [""], resources: [services, configmaps], verbs: [get, create, patch]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get, create, patch, delete]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, create, patch, delete]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, create, patch, delete]}
  - {apiGroups: [batch], resources: [cronjobs, jobs], verbs: [get, list, create, patch, delete]}
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, prometheusrules]
    verbs: [get, create, patch, delete]
---
# Source: trivet-operator/templates/permissions.yaml
# The operator reads the zone of each worker's machine. Machines belong to no namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: trivet-system-trivet-operator-zones}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
# Source: trivet-operator/templates/permissions.yaml
# People who may edit a namespace may also run Trivet in it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: trivet-system-trivet-operator-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
rules:
  - {apiGroups: [trivet.io], resources: [trivetclusters, trivetclusters/scale], verbs: [create, update, patch, delete]}
---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: trivet-system-trivet-operator-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
  - {apiGroups: [trivet.io], resources: [trivetclusters, trivetclusters/scale], verbs: [get, list, watch]}

---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: trivet-system-trivet-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: trivet-system-trivet-operator}
subjects: [{"kind":"ServiceAccount","name":"trivet-operator","namespace":"trivet-system"}]
---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: trivet-system-trivet-operator-zones}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: trivet-system-trivet-operator-zones}
subjects: [{"kind":"ServiceAccount","name":"trivet-operator","namespace":"trivet-system"}]
---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: trivet-operator-lease, namespace: trivet-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch]}
---
# Source: trivet-operator/templates/permissions.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: trivet-operator-lease, namespace: trivet-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: trivet-operator-lease}
subjects: [{"kind":"ServiceAccount","name":"trivet-operator","namespace":"trivet-system"}]
---
# Source: trivet-operator/templates/operator.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: trivet-operator
  namespace: trivet-system
  labels: {"app.kubernetes.io/instance":"trivet","app.kubernetes.io/name":"trivet-operator"}
spec:
  replicas: 1
  selector:
    matchLabels: {"app.kubernetes.io/instance":"trivet","app.kubernetes.io/name":"trivet-operator"}
  template:
    metadata:
      labels: {"app.kubernetes.io/instance":"trivet","app.kubernetes.io/name":"trivet-operator"}
    spec:
      serviceAccountName: trivet-operator
      enableServiceLinks: false
      imagePullSecrets: []
      nodeSelector: {}
      tolerations: []
      # Otherwise one failure could take both replicas.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector: {matchLabels: {"app.kubernetes.io/instance":"trivet","app.kubernetes.io/name":"trivet-operator"}}
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {"app.kubernetes.io/instance":"trivet","app.kubernetes.io/name":"trivet-operator"}}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: operator
          image: "trivet:2.1.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          args:
            - operator
            - --lease=trivet-operator
          ports:
            - {name: health, containerPort: 8080}
          startupProbe:
            httpGet: {port: health}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {port: health}
            timeoutSeconds: 5
            failureThreshold: 12
          resources: {"limits":{"memory":"320Mi"},"requests":{"cpu":"50m","memory":"320Mi"}}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
