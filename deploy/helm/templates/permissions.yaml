{{- $name := printf "%s-operator" .Release.Name }}
{{- $global := printf "%s-%s" .Release.Namespace $name }}
{{- $account := list (dict "kind" "ServiceAccount" "name" $name "namespace" .Release.Namespace) }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}, namespace: {{ .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ $global }}}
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
{{- range .Values.namespaces | default (list "") }}
---
apiVersion: rbac.authorization.k8s.io/v1
{{- if . }}
kind: RoleBinding
metadata: {name: {{ $global }}, namespace: {{ . }}}
{{- else }}
kind: ClusterRoleBinding
metadata: {name: {{ $global }}}
{{- end }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $global }}}
subjects: {{ toJson $account }}
{{- end }}
---
# The operator reads the zone of each worker's machine. Machines belong to no namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ $global }}-zones}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ $global }}-zones}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $global }}-zones}
subjects: {{ toJson $account }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $name }}-lease, namespace: {{ .Release.Namespace }}}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $name }}-lease, namespace: {{ .Release.Namespace }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-lease}
subjects: {{ toJson $account }}
---
# People who may edit a namespace may also run Trivet in it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $global }}-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
rules:
  - {apiGroups: [trivet.io], resources: [trivetclusters, trivetclusters/scale], verbs: [create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $global }}-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
  - {apiGroups: [trivet.io], resources: [trivetclusters, trivetclusters/scale], verbs: [get, list, watch]}
