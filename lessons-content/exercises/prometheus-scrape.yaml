title: { en: A new target, es: Un target nuevo }
skills: [prometheus]
study: [first-target]
minutes: 2
draw: { port: 9101..9199 }
setup: |
  k create deployment <app> --image=ghcr.io/stefanprodan/podinfo:6.9.2 -- ./podinfo --port=<port>
  k create role pods --verb=list,watch --resource=pods
  k create rolebinding pods --role=pods --serviceaccount=default:default
  cat > /tmp/prometheus.yml <<'X'
  global: { scrape_interval: 2s }
  scrape_configs:
    - job_name: pods
      kubernetes_sd_configs: [{ role: pod, namespaces: { names: [default] } }]
      relabel_configs:
        - { source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], regex: "true", action: keep }
        - { source_labels: [__meta_kubernetes_pod_ip, __meta_kubernetes_pod_annotation_prometheus_io_port], regex: '(.+);(\d+)', replacement: "$1:$2", target_label: __address__ }
        - { source_labels: [__meta_kubernetes_pod_label_app], target_label: app }
  X
  k create configmap prometheus --from-file=/tmp/prometheus.yml
  k apply -f - <<X
  { apiVersion: apps/v1, kind: Deployment, metadata: { name: prometheus }, spec: { selector: { matchLabels: { app: prometheus } }, template: { metadata: { labels: { app: prometheus } }, spec: {
    containers: [{ name: prometheus, image: "quay.io/prometheus/prometheus:v3.14.0", volumeMounts: [{ name: config, mountPath: /etc/prometheus }] }],
    volumes: [{ name: config, configMap: { name: prometheus } }] } } } }
  X
  k create service nodeport prometheus --tcp=9090 --node-port=30090
picture: [deployment/prometheus, deployment/<app>]
text:
  en: The Deployment `<app>` has metrics on port <port>. Prometheus, at `node-1:30090`, finds pods by the annotations `prometheus.io/scrape` and `prometheus.io/port`.
  es: El Deployment `<app>` tiene métricas en el puerto <port>. Prometheus, en `node-1:30090`, encuentra los pods por las anotaciones `prometheus.io/scrape` y `prometheus.io/port`.
goals:
  scraped:
    en: Prometheus scrapes the pods of `<app>`, also future ones.
    es: Que Prometheus lea los pods de `<app>`, también los futuros.
    check:
      like: { target: deployment/<app>, has: { spec: { template: { metadata: { annotations: { prometheus.io/scrape: "true", prometheus.io/port: "<port>" } } } } } }
      and: [{ succeeds: "promtool query instant http://node-1:30090 'min(up{app=\"<app>\"})' | grep -q '=> 1'" }]
      stableFor: 1s
hints:
  - { en: "Prometheus reads the annotations of pods, not those of their Deployment.", es: "Prometheus lee las anotaciones de los pods, no las de su Deployment." }
  - { en: "With `edit`, add both below `spec.template.metadata`. Their values are texts, so they need quotes.", es: "Con `edit`, añade las dos bajo `spec.template.metadata`. Sus valores son textos, así que llevan comillas." }
solutions:
  - |
    kubectl patch deployment <app> -p '{"spec":{"template":{"metadata":{"annotations":{"prometheus.io/scrape":"true","prometheus.io/port":"<port>"}}}}}'
decoys:
  - kubectl annotate deployment <app> prometheus.io/scrape=true prometheus.io/port=<port>
note:
  en: Only what is in the pod template reaches the pods, and so Prometheus. Its page `/targets` shows whether a scrape works.
  es: Solo lo que está en la plantilla del pod llega a los pods, y con ello a Prometheus. Su página `/targets` muestra si un scrape funciona.
