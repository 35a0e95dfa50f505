apiVersion: v1
kind: Service
metadata:
  labels:
    app: cafe
  name: cafe
spec:
  ports:
  - port: 80
    protocol: TCP
    targetPort: 9898
  selector:
    app: cafe
status:
  loadBalancer: {}
