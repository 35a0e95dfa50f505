apiVersion: v1
kind: Pod
metadata:
  name: menu
spec:
  containers:
    - name: menu
      image: nginx:1.27
