apiVersion: v1
kind: Pod
metadata:
  name: menu
spec:
  containers:
  - name: menu
    image: htpd:2.4
