apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 1
  containers:
    - name: shop
      image: nginx:1.27
      resources: { requests: { cpu: 900m } }
---
apiVersion: v1
kind: Pod
metadata: { name: blog }
spec:
  nodeName: node-2
  terminationGracePeriodSeconds: 1
  containers:
    - name: blog
      image: nginx:1.27
      resources: { requests: { cpu: 500m } }
