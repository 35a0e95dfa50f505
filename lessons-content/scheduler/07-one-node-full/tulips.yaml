apiVersion: apps/v1
kind: Deployment
metadata: { name: tulips }
spec:
  replicas: 3
  selector: { matchLabels: { app: tulips } }
  template:
    metadata: { labels: { app: tulips } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: tulips
          image: nginx:1.27
          resources: { requests: { cpu: 100m } }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app: tulips } }
