id: service-names
track: basics
level: 1
mode: learn
prerequisites: [first-service]
minutes: 7
concepts: [DNS, Service, environment variables]
skills: [service-names]
certs: [CKA/coredns, CKAD/services, KCNA/networking]
teaches:
  commands: [nslookup, kubectl get services]
  terms: [CoreDNS]
needs:
  commands: [kubectl get, kubectl exec, kubectl logs, kubectl apply, kubectl expose, nano]
  terms: [Service, Deployment, pod, rollout, kubectl, container]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "espresso, tea\n" } }
  manifests: [menu.yaml, board.yaml]
  files: [recreate.sh, rename.sh]
picture: [dns, service/menu, addresses]
controls: []
steps:
  - { id: name }
  - { id: board, picture: [env/board/MENU_URL, addresses] }
  - id: change
    goals: [by-name]
    solution: ["sed -i 's/10.96.0.50/menu/' board.yaml", "kubectl apply -f board.yaml"]
    decoys: [["sed -i 's/10.96.0.50/menu:5000/' board.yaml", "kubectl apply -f board.yaml"]]
  - { id: predict, ask: { options: [works, restart, edit], answer: works, observeAt: recreate, shownBy: [espresso] } }
  - { id: recreate }
  - { id: rename, picture: [env/board/MENU_URL] }
  - id: fix
    symptomOnly: true
    goals: [again]
    marks: { at: deployment/board, en: it calls a name that no Service has, es: llama a un nombre que ningún Service tiene }
  - { id: debrief, picture: [env/board/MENU_URL, addresses] }
goals:
  by-name:
    like: { target: deployment/board, has: { spec: { template: { spec: { containers: [{ env: [{ name: MENU_URL, value: { $has: menu, $not: { $has: 10.96. } } }] }] } } } } }
    and:
      - { like: { target: deployment/board, ready: true } }
      - { podsReady: { selector: app=board, count: 1, of: deployment/board, runs: MENU_URL } }
      - { log: { pods: default/board-, has: espresso, within: 3s } }
      - { manifest: { path: /root/board.yaml, target: deployment/board, applied: true } }
    stableFor: 5s
  again:
    log: { pods: default/board-, has: espresso, within: 3s }
    and:
      - { like: { target: deployment/board, has: { spec: { template: { spec: { containers: [{ env: [{ name: MENU_URL, value: { $has: menu, $not: { $has: 10.96. } } }] }] } } } } } }
      - { podsReady: { selector: app=board, count: 1, of: deployment/board, runs: MENU_URL } }
    stableFor: 5s
shortCuts: { recreate: remark, impostor: refuse }
hints:
  - { say: url, goals: [by-name] }
  - { say: edit, goals: [by-name] }
  - { say: list, goals: [again] }
  - { say: either, goals: [again] }
solutions:
  - ["kubectl get services", "sed -i 's|http://menu|http://cafe-menu|' board.yaml", "kubectl apply -f board.yaml"]
  - ["kubectl expose deployment menu --port=80 --target-port=5000"]
weak:
  - say: file
    when: [{ manifest: { path: /root/board.yaml, target: deployment/board, applied: true }, met: false }]
    run: ["kubectl set env deployment/board MENU_URL=http://cafe-menu"]
decoys:
  - ["kubectl rollout restart deployment board"]
  - ["kubectl set env deployment/board MENU_URL=http://$(kubectl get service cafe-menu -o jsonpath='{.spec.clusterIP}')"]
  - ["kubectl expose deployment menu --port=80 --target-port=8080"]
