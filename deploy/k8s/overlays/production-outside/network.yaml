# Lets workers connect to PostgreSQL at any address. To restrict this, list your servers under 'to'.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: postgres
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: trivet, app.kubernetes.io/component: worker}}
  policyTypes: [Egress]
  egress:
    - ports:
        - {protocol: TCP, port: 5432}
