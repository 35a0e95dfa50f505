apiVersion: v1
kind: Pod
metadata: { name: client, labels: { app: client } }
spec:
  containers:
    - name: client
      image: busybox:1.36
      command: [sleep, "86400"]
