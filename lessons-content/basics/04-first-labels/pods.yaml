apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
    env: prod
spec:
  containers:
  - name: web
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: web-test
  labels:
    app: web
    env: test
spec:
  containers:
  - name: web-test
    image: nginx:1.28
---
apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  containers:
  - name: cache
    image: redis:7
