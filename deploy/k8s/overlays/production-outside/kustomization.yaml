# A production cluster with one external PostgreSQL server per worker: worker-0.postgres.example.com and so on.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: trivet
resources:
  - ../../base
  - network.yaml
components:
  - ../../components/production
  - ../../components/postgres-tls
patches:
  # The variable must come after TRIVET_NAME, which it refers to. Workers must not share a database, and should not
  # share a server.
  - target: {kind: StatefulSet, name: worker}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: TRIVET_POSTGRES_HOST, value: $(TRIVET_NAME).postgres.example.com}
images:
  - name: trivet
    newName: registry.example.com/trivet
    newTag: 1.0.0-SNAPSHOT
