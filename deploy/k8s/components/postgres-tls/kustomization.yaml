# Connects workers to external PostgreSQL servers over verified TLS. You create the Secret 'postgres-ca' with the file
# ca.crt. See docs/how-to/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, name: worker}
    patch: |
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres-ca, secret: {secretName: postgres-ca}}
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: postgres-ca, mountPath: /secrets/postgres-ca, readOnly: true}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: TRIVET_POSTGRES_CA, value: /secrets/postgres-ca/ca.crt}
