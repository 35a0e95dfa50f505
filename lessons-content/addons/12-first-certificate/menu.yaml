apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: menu
spec:
  tls:
    - hosts: [menu.cafe.example]
      secretName: menu-tls
  rules:
    - host: menu.cafe.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: menu, port: { number: 80 } }
