apiVersion: v1
kind: Pod
metadata: { name: whoami, labels: { app: whoami } }
spec:
  # The text calls node-1, so the request passes to another node.
  nodeName: node-2
  containers:
    - name: whoami
      image: traefik/whoami:v1.11
---
apiVersion: v1
kind: Service
metadata: { name: whoami }
spec:
  type: NodePort
  selector: { app: whoami }
  ports: [{ port: 80, nodePort: 30090 }]
