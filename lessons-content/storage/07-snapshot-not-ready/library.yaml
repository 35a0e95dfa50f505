apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: loans
spec:
  storageClassName: csi-hostpath-sc
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: library
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: library } }
  template:
    metadata: { labels: { app: library } }
    spec:
      containers:
        - name: library
          image: nginx:1.27
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: loans
