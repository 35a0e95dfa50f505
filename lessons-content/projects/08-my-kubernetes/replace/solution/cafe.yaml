apiVersion: apps/v1
kind: Deployment
metadata:
  name: cafe
spec:
  replicas: 2
  selector:
    matchLabels:
      app: cafe
  template:
    metadata:
      labels:
        app: cafe
    spec:
      tolerations:
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 5
      containers:
      - name: cafe
        image: ghcr.io/stefanprodan/podinfo:6.14.1
---
apiVersion: v1
kind: Service
metadata:
  name: cafe
spec:
  selector:
    app: cafe
  ports:
  - port: 80
    targetPort: 9898
