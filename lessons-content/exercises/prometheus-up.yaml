title: { en: One target of three, es: Un target de tres }
skills: [prometheus]
study: [silent-alert]
draw: { query: ['up{job="<app>"}', 'up{job="<app>"} == 0', 'up{job="<app>"} == 1', 'up{job="<app>s"} == 0', 'absent(up{job="<app>"})'] }
setup: |
  k create deployment <app> --image=ghcr.io/stefanprodan/podinfo:6.9.2
  for name in <first> <second>; do k expose deployment <app> --name=$name --port=9898; done
  k create service clusterip <third> --tcp=9898
  echo '{ global: { scrape_interval: 2s }, scrape_configs: [{ job_name: <app>, static_configs: [{ targets: ["<first>:9898", "<second>:9898", "<third>:9898"] }] }] }' > /tmp/prometheus.yml
  k create configmap prometheus --from-file=/tmp/prometheus.yml
  k apply -f - <<X
  { apiVersion: apps/v1, kind: Deployment, metadata: { name: prometheus }, spec: { selector: { matchLabels: { app: prometheus } }, template: { metadata: { labels: { app: prometheus } }, spec: {
    containers: [{ name: prometheus, image: "quay.io/prometheus/prometheus:v3.14.0", volumeMounts: [{ name: config, mountPath: /etc/prometheus }] }],
    volumes: [{ name: config, configMap: { name: prometheus } }] } } } }
  X
  k create service nodeport prometheus --tcp=9090 --node-port=30090
  k wait --for=condition=Available deployment --all --timeout=90s
picture: [deployment/prometheus]
text:
  en: Prometheus has one job, `<app>`, with three targets. Two answer, and one refuses connections. How many results does the query `<query>` have?
  es: Prometheus tiene un solo job, `<app>`, con tres targets. Dos responden y uno rechaza las conexiones. ¿Cuántos resultados da la consulta `<query>`?
options:
  zero: { en: "0", es: "0", shows: "results: 0" }
  one: { en: "1", es: "1", shows: "results: 1" }
  two: { en: "2", es: "2", shows: "results: 2" }
  three: { en: "3", es: "3", shows: "results: 3" }
run:
  - promtool query instant http://node-1:30090 '<query>' | tee found
  - "echo results: $(grep -c '=>' found)"
hints:
  - { en: "Each target has an `up`, also one that is down. Labels and comparisons filter them.", es: "Cada target tiene su `up`, también el que está caído. Las etiquetas y las comparaciones los filtran." }
note:
  en: A target that is down has `up` 0, and a comparison keeps only what matches. A misspelled label finds nothing, without an error. `absent` has a result only if its query has none.
  es: Un target caído tiene `up` 0, y una comparación conserva solo lo que coincide. Una etiqueta mal escrita no encuentra nada, sin dar error. `absent` solo da un resultado si su consulta no da ninguno.
