apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: photos
spec:
  accessModes:
  - ReadWriteOnce    # one node at a time may use it
  resources:
    requests:
      storage: 5Gi
