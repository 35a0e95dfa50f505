# The gallery. It serves about 300Mi of photos, all from memory.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: photos
spec:
  replicas: 1
  selector:
    matchLabels:
      app: photos
  template:
    metadata:
      labels:
        app: photos
    spec:
      containers:
      - name: photos
        image: cafe/photos:1.0
        resources:
          requests:
            memory: 128Mi
          limits:
            memory: 128Mi
