apiVersion: v1
kind: Pod
metadata: { name: hello }
spec:
  hostNetwork: true
  containers:
    - { name: web, image: "nginx:1.29" }
