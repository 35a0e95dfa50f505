apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: "1" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: large }
spec:
  containers: [{ name: large, image: "nginx:1.27", resources: { requests: { cpu: "60" } } }]
