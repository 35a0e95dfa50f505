apiVersion: apps/v1
kind: Deployment
metadata:
  name: till
spec:
  replicas: 1
  selector:
    matchLabels:
      app: till
  template:
    metadata:
      labels:
        app: till
    spec:
      containers:
      - name: till
        image: nginx:1.27
        env:
        - name: WIFI_PASSWORD
          valueFrom:
            secretKeyRef:
              name: wifi
              key: password
