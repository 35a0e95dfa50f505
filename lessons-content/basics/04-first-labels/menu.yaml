apiVersion: v1
kind: Pod
metadata:
  name: menu
  labels:
    app: menu
    env: test
spec:
  containers:
  - name: menu
    image: httpd:2.4
