# Serves HTTPS on port 8000 with the nodes' certificate. List this component after service-monitor.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - TRIVET_HTTP_CERTS=/secrets/certs/node
patches:
  - target: {group: apps, name: controller|worker}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/readinessProbe/httpGet/scheme, value: HTTPS}
      - {op: add, path: /spec/template/metadata/annotations/prometheus.io~1scheme, value: https}
  - target: {kind: ServiceMonitor}
    patch: |
      - {op: add, path: /spec/endpoints/0/scheme, value: https}
      - op: add
        path: /spec/endpoints/0/tlsConfig
        value: {serverName: node.trivet.internal, ca: {secret: {name: trivet-certs, key: ca.crt}}}
