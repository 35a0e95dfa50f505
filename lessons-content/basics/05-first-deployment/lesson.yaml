id: first-deployment
track: basics
level: 1
mode: learn
prerequisites: [first-labels]
minutes: 7
concepts: [Deployment, ReplicaSet, replicas]
skills: [deployments]
certs: [CKA/self-healing, CKAD/workload-types, KCNA/core-concepts]
teaches:
  commands: [kubectl create, kubectl edit, kubectl scale, kubectl create deployment]
  terms: [Deployment, replica, ReplicaSet, controller]
needs:
  commands: [kubectl get, kubectl delete, kubectl -l, nano]
  terms: [pod, image, label, selector, manifest, kubectl, node]
world:
  cluster: small
  manifests: [menu.yaml]
picture: [deployment/menu]
steps:
  - { id: see, controls: [] }
  - { id: more, controls: [deployment/menu] }
  - id: create
    picture: [deployment/web]
    controls: []
    goals: [three]
    solution: ["kubectl create deployment web --image=nginx:1.27 --replicas=3"]
    decoys: [["kubectl create deployment web --image=nginx:1.27"], ["for n in 1 2 3; do kubectl run web-$n --image=nginx:1.27 -l app=web; done"]]
  - id: edit
    goals: [five]
    solution: ["kubectl scale deployment web --replicas=5"]
    decoys: [["for n in 1 2; do kubectl run web-$n --image=nginx:1.27 -l app=web; done"]]
  - { id: predict, picture: [deployment/menu], ask: { options: [gone, same, new], answer: new, observeAt: delete } }
  - { id: delete }
  - { id: zero, picture: [deployment/web] }
  - id: fix
    picture: [deployment/web, deployment/menu]
    goals: [open]
    marks: { at: deployment/web, en: asks for 0 replicas, es: pide 0 réplicas }
  - { id: debrief }
goals:
  three:
    exists: deployment/web
    and:
      - { podsReady: { selector: app=web, count: 3, of: deployment/web, runs: "nginx:1.27" } }
      - { object: { target: deployment/web, path: status.updatedReplicas, equals: "3" } }
      - { object: { target: deployment/web, path: status.replicas, equals: "3" } }
      - { object: { target: deployment/web, path: status.readyReplicas, equals: "3" } }
    stableFor: 1s
  five:
    podsReady: { selector: app=web, count: 5, of: deployment/web, runs: nginx }
    and:
      - { object: { target: deployment/web, path: status.updatedReplicas, equals: "5" } }
      - { object: { target: deployment/web, path: status.replicas, equals: "5" } }
      - { object: { target: deployment/web, path: status.readyReplicas, equals: "5" } }
    stableFor: 1s
  open:
    podsReady: { selector: app=web, count: 4, of: deployment/web, runs: nginx }
    and:
      - { object: { target: deployment/web, path: status.updatedReplicas, equals: "4" } }
      - { object: { target: deployment/web, path: status.replicas, equals: "4" } }
      - { object: { target: deployment/web, path: status.readyReplicas, equals: "4" } }
      - { object: { target: deployment/menu, path: status.updatedReplicas, equals: "1" } }
      - { object: { target: deployment/menu, path: status.replicas, equals: "1" } }
      - { object: { target: deployment/menu, path: status.readyReplicas, equals: "1" } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [three], when: { exists: deployment/web } }
  - { say: create, goals: [three] }
  - { say: search, goals: [five] }
  - { say: save, goals: [five] }
  - { say: both, goals: [open] }
  - { say: scale, goals: [open] }
solutions:
  - ["kubectl scale deployment web --replicas=4", "kubectl scale deployment menu --replicas=1"]
decoys:
  - ["kubectl scale deployment web --replicas=4", "kubectl delete pods -l app=menu"]
  - ["kubectl run web --image=nginx:1.27 -l app=web"]
