apiVersion: v1
kind: Pod
metadata:
  name: till
  labels:
    app: checkout
spec:
  containers:
  - name: till
    image: curlimages/curl:8.11.1
    command: [sleep, infinity]
  terminationGracePeriodSeconds: 1
