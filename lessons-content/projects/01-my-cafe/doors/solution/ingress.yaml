apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cafe
spec:
  rules:
  - host: cafe.example
    http:
      paths:
      - backend:
          service:
            name: cafe
            port:
              number: 80
        path: /
        pathType: Exact
      - backend:
          service:
            name: cafe
            port:
              number: 80
        path: /cache
        pathType: Prefix
status:
  loadBalancer: {}
