id: silent-alert
track: addons
level: 2
minutes: 8
mode: fix
prerequisites: [first-target]
concepts: [Prometheus, alerting rules, PromQL, absent]
skills: [prometheus]
sources: ["https://robustperception.io/absent-alerting-for-jobs"]
needs: { commands: [kubectl get, kubectl apply, kubectl rollout, kubectl scale, nano], terms: [Deployment, kubectl, node, pod, replica, rollout] }
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: ["menu and metrics on port 5000"], http: { /metrics: "menu_dishes 12\n" } }
      cafe/orders:1.0: { listens: [8080], logs: ["orders and metrics on port 8080"], http: { /metrics: "orders_open 3\n" } }
  clock: "07:00"
  settle: 15s
  manifests: [rules.yaml, prometheus.yaml, menu.yaml, orders.yaml]
  breaks:
    - { at: 1s, clock: "07:30", run: "kubectl scale deployment orders --replicas=0" }
    - { at: 15s, clock: "08:30" }
changeLog:
  - { en: "07:00 prometheus: new alert OrdersDown", es: "07:00 prometheus: nueva alerta OrdersDown" }
  - { en: "07:30 a script switches off what looks unused", es: "07:30 un script apaga lo que parece no usarse" }
picture: [configmap/rules, deployment/prometheus, deployment/orders]
marks:
  - { at: configmap/rules, goal: fires, en: alert stays silent when orders has no pod, es: la alerta calla si orders no tiene pods }
  - { at: deployment/orders, goal: quiet, en: scaled to 0 replicas, es: escalado a 0 réplicas }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [zero, one, none], answer: none, observeAt: query, shownBy: ['app="menu"'] } }
  - { id: query }
  - { id: suspect, ask: { options: [waiting, empty, unloaded], answer: empty, evidence: ['app="menu"'], observeAt: rule } }
  - id: rule
    goals: [fires]
    solution:
      - "sed -i 's/== 0/== 0 or absent(up{app=\"orders\"})/' rules.yaml"
      - "kubectl apply -f rules.yaml"
      - "kubectl rollout restart deployment prometheus"
    decoys: [["sed -i 's/== 0/!= 1/' rules.yaml", "kubectl apply -f rules.yaml", "kubectl rollout restart deployment prometheus"]]
  - { id: fix, goals: [quiet] }
  - { id: debrief }
goals:
  fires:
    succeeds: "curl -s -m 2 node-1:30090/alerts | grep -A1 '^OrdersDown' | grep -q FIRING"
    and:
      - { object: { target: deployment/orders, path: spec.replicas, equals: "0" } }
      - { manifest: { path: /root/rules.yaml, target: configmap/rules, applied: true } }
    stableFor: 1s
  quiet:
    podsReady: { selector: app=orders, count: 1, owned: true }
    and:
      - { succeeds: "curl -s -m 2 node-1:30090/alerts | grep -qx 'OrdersDown (0)'" }
    stableFor: 6s
shortCuts: { recreate: remark }
hints:
  - { say: early, goals: [fires], when: { podsReady: { selector: app=orders, count: 1 } } }
  - { say: try, goals: [fires] }
  - { say: both, goals: [fires] }
  - { say: load, goals: [fires] }
  - { say: scale, goals: [quiet] }
  - { say: always, goals: [quiet] }
solutions:
  - ["kubectl scale deployment orders --replicas=1"]
weak:
  - say: only-absent
    when: [{ like: { target: configmap/rules, has: { data: { $not: { $any: [{ $has: "==" }, { $has: "!=" }, { $has: "<" }, { $has: ">" }] } } } } }]
    run: ["sed -i 's/expr: .* or /expr: /' rules.yaml", "kubectl apply -f rules.yaml", "kubectl scale deployment orders --replicas=1"]
decoys:
  - ["kubectl rollout restart deployment orders"]
