# Reads users from the Secret 'trivet-users', which you create. See docs/how-to/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - TRIVET_USERS_FILE=/secrets/users/users.json
patches:
  - target: {group: apps, name: controller|worker}
    patch: |
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: users, secret: {secretName: trivet-users}}
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: users, mountPath: /secrets/users, readOnly: true}
