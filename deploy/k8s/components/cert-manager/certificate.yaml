# Signs with the cluster's own authority, so running nodes accept the new certificate.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: trivet
spec:
  ca: {secretName: trivet-authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: trivet
spec:
  secretName: trivet-certs
  # For a new cluster, you can name your company's issuer. It must provide ca.crt.
  issuerRef: {kind: Issuer, name: trivet}
  commonName: node.trivet.internal
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  dnsNames:
    # Every certificate of the issuer with this name can join the cluster. See CLUSTER_CERT_NAME.
    - node.trivet.internal
    # These names are for HTTPS. Adapt them to your namespace, and add MORE_HOSTS.
    - localhost
    - trivet
    - trivet.trivet
    - trivet.trivet.svc
    - trivet.trivet.svc.cluster.local
    - "*.workers.trivet.svc.cluster.local"
