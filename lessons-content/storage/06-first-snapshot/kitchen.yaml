apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: recipes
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
  name: kitchen
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: kitchen } }
  template:
    metadata: { labels: { app: kitchen } }
    spec:
      containers:
        - name: kitchen
          image: nginx:1.27
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: recipes
