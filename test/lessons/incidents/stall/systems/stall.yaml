title: { en: the flower stall }
about: { en: Requests pass the proxy `gate` and reach the application `flowers`. }
namespace: stall
host: stall.example
cluster: |
  workers: 1
  addons: { metallb: true, calico: true }
  images:
    registry.example/stall/flowers:1.10:
      listens: [8080]
      http: { /: three roses, /till: the takings }
roles: { door: gate, doorNamespace: stall, seller: flowers }
released: [flowers]
picture: [service/stall/gate, service/stall/flowers]
journeys:
  offer: { en: the offer, path: /, says: three roses }
fences:
  till: { en: Visitors cannot open `/till`, path: /till }
  safe: { en: The proxy cannot reach the safe, pods: app=safe, port: 6379 }
before: |
  kubectl label node node-1 pool=apps
  kubectl create configmap prices --from-literal=rose=2
after: |
  kubectl annotate configmap prices owner=florist
  curl -fsS http://stall.example/
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: flowers }
  spec:
    selector: { matchLabels: { app: flowers } }
    template:
      metadata: { labels: { app: flowers } }
      spec:
        terminationGracePeriodSeconds: 2
        containers: [{ name: flowers, image: "registry.example/stall/flowers:1.10" }]
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: flowers }
  spec: { selector: { app: flowers }, ports: [{ port: 8080 }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: gate }
  spec: { type: LoadBalancer, selector: { app: gate }, ports: [{ port: 80 }] }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: gate }
  data:
    default.conf: |
      server {
        listen 80;
        location /till { return 403; }
        location / { proxy_pass http://flowers:8080; }
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: gate }
  spec:
    selector: { matchLabels: { app: gate } }
    template:
      metadata: { labels: { app: gate } }
      spec:
        containers: [{ name: gate, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
        volumes: [{ name: config, configMap: { name: gate } }]
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: safe }
  spec:
    selector: { matchLabels: { app: safe } }
    template:
      metadata: { labels: { app: safe } }
      spec: { containers: [{ name: safe, image: "redis:7" }] }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: safe }
  spec:
    podSelector: { matchLabels: { app: safe } }
    ingress: [{ from: [{ podSelector: { matchLabels: { app: flowers } } }] }]
