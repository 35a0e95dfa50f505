apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "cafe/web:1.0" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: menu }
spec:
  selector: { matchLabels: { app: menu } }
  template:
    metadata: { labels: { app: menu } }
    spec:
      containers: [{ name: menu, image: "cafe/menu:1.0" }]
---
apiVersion: v1
kind: Service
metadata: { name: menu }
spec:
  selector: { app: menu }
  ports: [{ port: 80, targetPort: 5000 }]
