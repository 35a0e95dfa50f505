apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: db
        image: redis:7
        volumeMounts:
        - name: data
          mountPath: /data
        args: [--appendonly, "yes", --requirepass, $(DB_PASSWORD)]
        envFrom:
        - secretRef:
            name: cafe
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: db
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: db
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector:
    app: db
  ports:
  - port: 6379
