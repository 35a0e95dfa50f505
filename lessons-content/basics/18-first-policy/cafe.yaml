apiVersion: apps/v1
kind: Deployment
metadata:
  name: safe
spec:
  replicas: 1
  selector:
    matchLabels:
      app: safe
  template:
    metadata:
      labels:
        app: safe
    spec:
      containers:
      - name: safe
        image: cafe/safe:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: safe
spec:
  selector:
    app: safe
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 1
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      containers:
      - name: orders
        image: cafe/orders:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: guest
  labels:
    app: guest
spec:
  containers:
  - name: guest
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: office
  labels:
    app: office
spec:
  containers:
  - name: office
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: till
  labels:
    app: till
spec:
  containers:
  - name: till
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
