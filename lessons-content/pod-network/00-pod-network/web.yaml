apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  # The text reads the routes of this node.
  nodeName: node-2
  terminationGracePeriodSeconds: 1
  containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        httpGet: { path: /, port: 80 }
    - name: tools
      image: busybox:1.37
      command: [sleep, infinity]
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  # The name leads straight to the pod's address, so no visit passes kube-proxy's rules.
  clusterIP: None
  selector: { app: web }
  ports:
    - port: 80
