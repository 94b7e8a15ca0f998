{{/* The settings that users may set. The operator sets the others. A test compares these lists with the code. */}}
{{- define "trivet.nodeSettings" -}}
AUDIT_FILE AUDIT_FILES AUDIT_FILE_SIZE CONTENT_TIMEOUT DOWN_AFTER EVICT_AFTER IDLE_TIMEOUT LOG_FORMAT LOG_LEVEL
LOG_SLOW_AFTER MAX_BATCH_SIZE MAX_CONNECTIONS MAX_CONNECTIONS_PER_ADDRESS MAX_REQUESTS MAX_REQUEST_BYTES MAX_VALUE_SIZE
MAX_WATCHERS OIDC_AUDIENCE OIDC_CA OIDC_CLIENT_ID OIDC_GROUPS_CLAIM OIDC_ISSUER OIDC_OTHER_PROVIDERS OIDC_SCOPE
OIDC_SUBJECT_CLAIM REPLACE_AFTER REQUEST_TIMEOUT SUSPECT_AFTER WATCH_BACKLOG WATCH_HEARTBEAT
{{- end }}
{{- define "trivet.workerSettings" -}}
AUTO_REFILL POSTGRES_ALLOW_DATA_LOSS POSTGRES_CERT POSTGRES_DISK_SIZE POSTGRES_KEY POSTGRES_LOSSLESS_FAILOVER
PURGE_AFTER STALL_LIMIT STORAGE_THREADS WATCH_HISTORY_KEYS WATCH_HISTORY_SIZE WATCH_VALUE_SIZE WORKER_CACHE_SIZE
{{- end }}
{{- define "trivet.controllerSettings" -}}
BOOTSTRAP_TIMEOUT LEADER_ZONES MAX_PARTITION_MOVES
{{- end }}

{{/* Turns a list of names into fields, so that Kubernetes refuses a misspelt setting. */}}
{{- define "trivet.settings" -}}
type: object
properties:
{{- range regexSplit "\\s+" . -1 }}
  {{ . }}: {x-kubernetes-int-or-string: true}
{{- end }}
{{- end }}

{{- define "trivet.quantity" -}}
{x-kubernetes-int-or-string: true, pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[mkMGTP])?$'}
{{- end }}

{{/* Takes the default memory. */}}
{{- define "trivet.resources" -}}
description: The requests and limits of the container. They replace the default as a whole.
type: object
default: {requests: {cpu: 100m, memory: {{ . }}}, limits: {cpu: "2", memory: {{ . }}}}
properties:
  requests: {type: object, additionalProperties: {{ include "trivet.quantity" . }}}
  limits: {type: object, additionalProperties: {{ include "trivet.quantity" . }}}
{{- end }}

{{/* Takes the name of the container. */}}
{{- define "trivet.podTemplate" -}}
description: >-
  A part of a pod template, which the operator merges into its own. Entries of lists are merged by their name.
  The container is named "{{ . }}".
type: object
properties:
  metadata:
    type: object
    properties:
      labels: {type: object, additionalProperties: {type: string}}
      annotations: {type: object, additionalProperties: {type: string}}
  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
{{- end }}

{{- define "trivet.s3Secret" -}}
description: >-
  A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION. Other providers than AWS also need
  AWS_ENDPOINT_URL.
type: string
minLength: 1
{{- end }}
