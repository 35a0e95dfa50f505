apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  annotations:
    cert-manager.io/cluster-issuer: cafe-ca
spec:
  tls:
    - hosts: [cafe.example]
      secretName: web-tls
  rules:
    - host: cafe.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: web, port: { number: 80 } }
