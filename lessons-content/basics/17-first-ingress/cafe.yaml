apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
spec:
  replicas: 2
  selector:
    matchLabels:
      app: menu
  template:
    metadata:
      labels:
        app: menu
    spec:
      containers:
      - name: menu
        image: cafe/menu:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: menu
spec:
  selector:
    app: menu
  ports:
  - port: 80
    targetPort: 5000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: cafe/web:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wine
spec:
  replicas: 1
  selector:
    matchLabels:
      app: wine
  template:
    metadata:
      labels:
        app: wine
    spec:
      containers:
      - name: wine
        image: cafe/wine:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: wine
spec:
  selector:
    app: wine
  ports:
  - port: 80
    targetPort: 5000
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: menu
spec:
  rules:
  - host: menu.cafe.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: menu
            port:
              number: 80
      - path: /wine
        pathType: Prefix
        backend:
          service:
            name: wine
            port:
              number: 80
