apiVersion: v1
kind: Pod
metadata: { name: client, labels: { app: client } }
spec:
  nodeName: node-2
  containers:
    - name: client
      image: busybox:1.36
      command: [sleep, "86400"]
---
apiVersion: v1
kind: Pod
metadata: { name: monitor, labels: { app: monitor } }
spec:
  nodeName: node-1
  containers:
    - name: monitor
      image: busybox:1.36
      command: [sleep, "86400"]
