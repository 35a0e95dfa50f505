apiVersion: v1
kind: Service
metadata:
  name: tickets
spec:
  type: NodePort
  selector: { app: tickets }
  ports:
    - { port: 80, nodePort: 8080 }
