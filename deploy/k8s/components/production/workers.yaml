apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
spec:
  template:
    spec:
      # A worker delays its shutdown for up to this long while a quorum depends on it.
      terminationGracePeriodSeconds: 630
      affinity:
        podAntiAffinity:
          # Two workers on one machine would fail together.
          preferredDuringSchedulingIgnoredDuringExecution: null
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}
      containers:
        - name: worker
          lifecycle:
            preStop: {exec: {command: [/trivet/leave, "600"]}}
          resources:
            requests: {cpu: "1", memory: 1Gi}
            limits: {memory: 1Gi}
