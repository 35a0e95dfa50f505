apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
  namespace: sam
spec:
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
  namespace: sam
spec:
  selector:
    app: menu
  ports:
  - port: 80
    targetPort: 5000
