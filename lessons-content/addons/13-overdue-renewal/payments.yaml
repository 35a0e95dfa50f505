apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: payments
spec:
  secretName: payments-tls
  dnsNames: [payments.cafe.example]
  duration: 24h
  issuerRef:
    kind: ClusterIssuer
    name: cafe-ca
