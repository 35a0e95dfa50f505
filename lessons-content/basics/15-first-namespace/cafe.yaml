apiVersion: v1
kind: Namespace
metadata:
  name: sam
---
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels:
    app: client
spec:
  containers:
  - name: client
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
