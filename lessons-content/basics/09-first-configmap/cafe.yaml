apiVersion: v1
kind: ConfigMap
metadata:
  name: hours
data:
  OPEN: "8:00"
  CLOSE: "18:00"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: door
spec:
  replicas: 1
  selector:
    matchLabels:
      app: door
  template:
    metadata:
      labels:
        app: door
    spec:
      containers:
      - name: door
        image: hashicorp/http-echo:1.0
        args: ["-text=Open from $(OPEN) to $(CLOSE)"]
        envFrom:
        - configMapRef:
            name: hours
---
apiVersion: v1
kind: Service
metadata:
  name: door
spec:
  selector:
    app: door
  ports:
  - port: 80
    targetPort: 5678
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
    targetPort: 5678
---
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels:
    app: client
spec:
  containers:
  - name: client
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
