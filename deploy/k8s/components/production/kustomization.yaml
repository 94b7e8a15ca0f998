# Production additions to the base.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
labels:
  - pairs: {app.kubernetes.io/name: trivet}
resources:
  - autoscaling.yaml
  - controllers-budget.yaml
patches:
  - path: controllers.yaml
  - path: workers.yaml
  # The autoscaler sets the number of workers. With a fixed number, each 'apply' could remove undrained workers.
  - target: {kind: StatefulSet, name: worker}
    patch: |
      - {op: remove, path: /spec/replicas}
