apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  name: cafe-ca
spec:
  ca:
    secretName: cafe-ca
