id: first-target
track: addons
level: 1
minutes: 8
mode: learn
prerequisites: [first-service]
concepts: [Prometheus, metrics, targets, annotations]
skills: [prometheus]
teaches: { terms: [annotation] }
needs: { commands: [kubectl exec, kubectl apply, kubectl logs, kubectl edit, kubectl get, nano], terms: [Deployment, kubectl, node, pod, label] }
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: ["menu and metrics on port 5000"], http: { /metrics: "menu_dishes 12\nmenu_views_total 340\n" } }
      cafe/menu:2.0: { listens: [5050], logs: ["menu and metrics on port 5050"], http: { /metrics: "menu_dishes 14\nmenu_views_total 0\n" } }
      cafe/web:1.0: { listens: [8080], logs: ["pages and metrics on port 8080"], http: { /metrics: "web_visits_total 57\n" } }
  settle: 15s
  manifests: [prometheus.yaml, menu.yaml, web.yaml]
  files: [release.sh]
picture: [deployment/prometheus, deployment/menu]
steps:
  - { id: metrics }
  - { id: targets }
  - id: add
    picture: [deployment/prometheus, deployment/web]
    goals: [scraped]
    solution:
      - "sed -i 's|^      labels:|      annotations: { prometheus.io/scrape: \"true\", prometheus.io/port: \"8080\" }\\n&|' web.yaml"
      - "kubectl apply -f web.yaml"
    decoys: [["kubectl annotate deployment web prometheus.io/scrape=true prometheus.io/port=8080"]]
  - id: predict
    picture: [deployment/prometheus, deployment/menu]
    ask: { options: [one, zero, none], answer: zero, observeAt: release, shownBy: ["=> 0"] }
  - { id: release }
  - id: fix
    goals: [again]
    marks: { at: deployment/menu, en: Prometheus scrapes the old port, es: Prometheus consulta el puerto viejo }
    symptomOnly: true
  - { id: debrief }
goals:
  scraped:
    succeeds: "promtool query instant http://node-1:30090 'min(up{app=\"web\"})' | grep -q '=> 1'"
    and:
      - manifest:
          path: /root/web.yaml
          target: deployment/web
          has: { spec: { template: { metadata: { annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8080" } } } } }
          applied: true
    stableFor: 1s
  again:
    succeeds: "promtool query instant http://node-1:30090 'min(up{app=\"menu\"})' | grep -q '=> 1'"
    and:
      - like:
          target: deployment/menu
          has: { spec: { template: { metadata: { annotations: { prometheus.io/scrape: "true", prometheus.io/port: "5050" } }, spec: { containers: [{ image: "cafe/menu:2.0" }] } } } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: port, goals: [scraped] }
  - { say: template, goals: [scraped] }
  - { say: error, goals: [again] }
  - { say: log, goals: [again] }
  - { say: edit, goals: [again] }
solutions:
  - ["sed -i 's/5000/5050/; s/menu:1.0/menu:2.0/' menu.yaml", "kubectl apply -f menu.yaml"]
decoys:
  - ["kubectl rollout restart deployment prometheus"]
