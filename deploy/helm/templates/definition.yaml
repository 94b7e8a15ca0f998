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
                  {{- include "trivet.settings" (include "trivet.nodeSettings" .) | nindent 18 }}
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
                      {{- $names := cat (include "trivet.nodeSettings" .) (include "trivet.workerSettings" .) }}
                      {{- include "trivet.settings" $names | nindent 22 }}
                    resources: {{- include "trivet.resources" "512Mi" | nindent 22 }}
                    podTemplate: {{- include "trivet.podTemplate" "worker" | nindent 22 }}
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
                      {{- $names := cat (include "trivet.nodeSettings" .) (include "trivet.controllerSettings" .) }}
                      {{- include "trivet.settings" $names | nindent 22 }}
                    resources: {{- include "trivet.resources" "512Mi" | nindent 22 }}
                    podTemplate: {{- include "trivet.podTemplate" "controller" | nindent 22 }}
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
                        resources: {{- include "trivet.resources" "256Mi" | nindent 26 }}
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
                    secret: {{- include "trivet.s3Secret" . | nindent 22 }}
                    schedule:
                      description: A cron expression, in UTC.
                      type: string
                      pattern: '^(@[a-z]+|\S+( +\S+){4})$'
                      default: 0 3 * * *
                    keep: {description: The number of backups to keep., type: integer, minimum: 1, default: 14}
                    podTemplate: {{- include "trivet.podTemplate" "backup" | nindent 22 }}
                restore:
                  description: Fills a new cluster from a backup, once. The clients' Service appears afterwards.
                  type: object
                  required: [from, secret]
                  properties:
                    from:
                      description: A backup in S3. A folder that ends with a slash means its newest backup.
                      type: string
                      pattern: '^s3://[-\w.]+(/[^/]+)*/?$'
                    secret: {{- include "trivet.s3Secret" . | nindent 22 }}
                    podTemplate: {{- include "trivet.podTemplate" "restore" | nindent 22 }}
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
