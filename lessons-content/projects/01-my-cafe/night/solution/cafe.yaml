apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: cafe
  name: cafe
spec:
  replicas: 2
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
        env:
        - name: PODINFO_CACHE_SERVER
          value: tcp://:$(DB_PASSWORD)@db:6379
        envFrom:
        - secretRef:
            name: cafe
        - configMapRef:
            name: cafe
        resources:
          limits:
            memory: 128Mi
        readinessProbe:
          httpGet:
            path: /readyz
            port: 9898
status: {}
