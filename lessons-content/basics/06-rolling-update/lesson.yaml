id: rolling-update
track: basics
level: 1
mode: learn
prerequisites: [first-deployment]
minutes: 9
concepts: [Deployment, rollout, rollback, ReplicaSet]
skills: [rollouts]
certs: [CKA/rollouts, CKAD/rolling-updates, KCNA/delivery]
teaches:
  commands: [kubectl set, kubectl rollout, kubectl set image, kubectl rollout status, kubectl rollout undo]
  terms: [rollout]
needs:
  commands: [kubectl get, kubectl exec, kubectl logs, kubectl -l]
  terms: [manifest, Deployment, ReplicaSet, pod, image, container, kubectl]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [80], stopsAfter: 2s, logs: [menu 1.0 started], http: { /: "Menu 1.0: espresso, tea\n" } }
      cafe/menu:2.0: { listens: [80], stopsAfter: 2s, logs: [menu 2.0 started], http: { /: "Menu 2.0: espresso, tea, cake\n" } }
      cafe/menu:broken: { readyAfter: 5s, logs: ["fatal: this build has no menu"], exits: { code: 1, after: 1s } }
      cafe/web:1.0: { listens: [80], stopsAfter: 2s, logs: [web 1.0 started], http: { /: "Cafe Luna 1.0\n" } }
      cafe/web:2.0: { listens: [80], stopsAfter: 2s, logs: [web 2.0 started], http: { /: "Cafe Luna 2.0\n" } }
      cafe/web:3.0: { readyAfter: 5s, logs: [web 3.0 started, "fatal: this build has no index.html"], exits: { code: 1, after: 1s } }
  # The readiness probes and `stopsAfter` keep every visit from failing during a rollout.
  manifests: [cafe.yaml]
  files: [release.sh]
picture: [pod/visitor, service/menu]
controls:
  - { at: deployment/menu, en: Roll out 2.0, es: Desplegar 2.0, run: "kubectl set image deployment/menu menu=cafe/menu:2.0" }
  - { at: deployment/menu, en: Break, es: Romper, run: "kubectl set image deployment/menu menu=cafe/menu:broken" }
  - { at: deployment/menu, en: Go back, es: Volver atrás, run: "kubectl rollout undo deployment/menu" }
steps:
  - { id: see }
  - { id: meanwhile, controls: [], ask: { options: [errors, switch, both], answer: both, observeAt: update } }
  - id: update
    waitFor: { objects: { kind: pods, selector: app=menu, where: { spec: { containers: [{ image: "cafe/menu:1.0" }] } }, count: 0 }, stableFor: 1s }
  - { id: crash, ask: { options: [all, returns, stops], answer: stops, observeAt: broken } }
  - { id: broken }
  - { id: back }
  - id: release
    picture: [pod/customer, service/web]
    goals: [released]
    solution: ["kubectl set image deployment/web site=cafe/web:2.0"]
    decoys: [["kubectl rollout restart deployment/web"], ["kubectl set image deployment/web web=cafe/web:2.0"]]
  - { id: sam }
  - id: fix
    goals: [healthy]
    marks: { at: deployment/web, en: version 3.0 crashes at its start, es: la versión 3.0 falla al arrancar }
  - { id: debrief }
goals:
  released:
    podsReady: { selector: app=web, count: 1, of: deployment/web, runs: "cafe/web:2.0" }
    and:
      - { like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ image: "cafe/web:2.0" }] } } } }, ready: true } }
    stableFor: 1s
  healthy:
    podsReady: { selector: app=web, count: 1, of: deployment/web, runs: "cafe/web" }
    and:
      - { like: { target: deployment/web, ready: true } }
      - { objects: { kind: pods, selector: app=web, where: { status: { conditions: { $not: [{ type: Ready, status: "True" }] } } }, count: 0 } }
    stableFor: 3s
shortCuts: { recreate: refuse }
hints:
  - { say: pair, goals: [released] }
  - { say: set, goals: [released] }
  - { say: log, goals: [healthy] }
  - { say: build, goals: [healthy] }
  - { say: undo, goals: [healthy] }
solutions:
  - ["kubectl rollout undo deployment/web"]
  - ["kubectl set image deployment/web site=cafe/web:2.0"]
  - ["kubectl scale deployment/web --replicas=4", "kubectl rollout undo deployment/web"]
decoys:
  - ["kubectl rollout restart deployment/web"]
  - ["kubectl delete pods -l app=web"]
  - ["kubectl scale deployment/web --replicas=0"]
  - ["kubectl rollout pause deployment/web", "kubectl scale deployment/web --replicas=1"]
presenter: { notes: true, checkpoints: [see, crash, release] }
