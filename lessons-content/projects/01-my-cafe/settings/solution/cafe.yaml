apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: cafe
  name: cafe
spec:
  replicas: 1
  selector:
    matchLabels:
      app: cafe
  strategy: {}
  template:
    metadata:
      labels:
        app: cafe
    spec:
      containers:
      - image: ghcr.io/stefanprodan/podinfo:6.14.1
        name: podinfo
        envFrom:
        - secretRef:
            name: cafe
        - configMapRef:
            name: cafe
        resources: {}
status: {}
