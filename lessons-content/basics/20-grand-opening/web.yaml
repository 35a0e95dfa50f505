apiVersion: v1
kind: ConfigMap
metadata:
  name: hours
data:
  OPEN: "8:00"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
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
        envFrom:
        - configMapRef:
            name: hours
        env:
        - name: WIFI_PASSWORD
          valueFrom:
            secretKeyRef:
              name: wifi
              key: password
        readinessProbe:
          httpGet:
            path: /
            port: 8080
        resources:
          limits:
            memory: 64Mi
