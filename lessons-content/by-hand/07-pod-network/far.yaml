apiVersion: v1
kind: Pod
metadata: { name: far, labels: { app: far } }
spec:
  nodeName: node-2
  containers:
    - { name: web, image: httpd:2.4 }
