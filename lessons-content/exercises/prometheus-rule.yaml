title: { en: Down without an alert, es: Caído y sin alerta }
skills: [prometheus]
study: [silent-alert]
minutes: 3
draw: { wrong: ['up{job="<app>s"}', 'up{app="<app>"}', 'Up{job="<app>"}'] }
setup: |
  k create service clusterip <app> --tcp=8080
  echo '{ global: { scrape_interval: 2s, evaluation_interval: 2s }, rule_files: [/etc/prometheus/rules.yml], scrape_configs: [{ job_name: <app>, static_configs: [{ targets: ["<app>:8080"] }] }] }' > /tmp/prometheus.yml
breaks: |
  cat > /tmp/rules.yml <<'X'
  groups:
    - name: <app>
      rules:
        - alert: TargetDown
          expr: <wrong> == 0
  X
  k create configmap prometheus --from-file=/tmp/prometheus.yml --from-file=/tmp/rules.yml
  k apply -f - <<X
  { apiVersion: apps/v1, kind: Deployment, metadata: { name: prometheus }, spec: { selector: { matchLabels: { app: prometheus } }, template: { metadata: { labels: { app: prometheus } }, spec: {
    containers: [{ name: prometheus, image: "quay.io/prometheus/prometheus:v3.14.0", volumeMounts: [{ name: config, mountPath: /etc/prometheus }] }],
    volumes: [{ name: config, configMap: { name: prometheus } }] } } } }
  X
  k create service nodeport prometheus --tcp=9090 --node-port=30090
  k rollout status deployment prometheus
settle: 5s
picture: [deployment/prometheus]
text:
  en: The target `<app>` is down, but Prometheus, at `node-1:30090`, raises no alert. Its files are in the ConfigMap `prometheus`. Leave the target down, and fix the alert.
  es: El target `<app>` está caído, pero Prometheus, en `node-1:30090`, no genera ninguna alerta. Sus archivos están en el ConfigMap `prometheus`. Deja el target caído y arregla la alerta.
goals:
  fires:
    en: "`TargetDown` fires for the `instance` that is down, and only while it is down."
    es: Que `TargetDown` se dispare para la `instance` caída, y solo mientras lo esté.
    check:
      succeeds: "curl -s -m 2 node-1:30090/alerts | grep -A1 '^TargetDown' | grep -q 'FIRING.*instance=.<app>:8080'"
      and:
        - succeeds: >-
            kubectl run target -l app=<app> --image=ghcr.io/stefanprodan/podinfo:6.9.2 --command -- ./podinfo --port=8080 &&
            for second in $(seq 25); do sleep 1; curl -s -m 2 node-1:30090/alerts | grep -qx 'TargetDown (0)' && exit 0; done;
            echo 'TargetDown still fires when the target is up' >&2; exit 1
      stableFor: 1s
hints:
  - { en: "The page `/rules` has the rule's query. Compare it with what `promtool query instant` finds for `up`.", es: "La página `/rules` tiene la consulta de la regla. Compárala con lo que `promtool query instant` encuentra para `up`." }
  - { en: "Correct the query with `edit`. Prometheus loads it after a `rollout restart`.", es: "Corrige la consulta con `edit`. Prometheus la carga tras un `rollout restart`." }
solutions:
  - |
    kubectl get configmap prometheus -o yaml | sed 's/expr: .* == 0/expr: up == 0/' | kubectl replace -f -
    kubectl rollout restart deployment prometheus
decoys:
  - |
    kubectl get configmap prometheus -o yaml | sed 's/expr: .* == 0/expr: up/' | kubectl replace -f -
    kubectl rollout restart deployment prometheus
note:
  en: The rule asked for `<wrong>`, which does not exist. That is no error, only an empty result, so try each query before you rely on it.
  es: La regla preguntaba por `<wrong>`, que no existe. Eso no es un error, solo un resultado vacío, así que prueba cada consulta antes de confiar en ella.
