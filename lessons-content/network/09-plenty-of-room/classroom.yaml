apiVersion: apps/v1
kind: Deployment
metadata:
  name: classroom
spec:
  replicas: 8
  selector:
    matchLabels: { app: classroom }
  template:
    metadata:
      labels: { app: classroom }
    spec:
      containers:
        - name: classroom
          image: nginx:1.27
