# Uses every field that the second release added to lessons.
id: new-fields
track: packaging
level: 2
minutes: 5
mode: fix
world:
  cluster: single
  clock: "Tue 09:00"
  manifests: [web.yaml]
  timeline:
    - { at: 1s, clock: "09:30", run: "kubectl scale deployment web --replicas=0" }
    - { at: 5s, clock: "09:40" }
steps:
  - { id: look, creates: [configmap/note] }
  - id: predict
    ask: { options: [one, two], answer: one, observeAt: fix, shownBy: [scaled], also: [{ answer: two, evidence: ["0/0"] }] }
  - { id: fix, goals: [pods, release, containers, file, log, room, share, answers] }
  - { id: debrief }
goals:
  pods: { podsReady: { selector: app=web, count: 1, nodes: 1 } }
  release: { release: { name: shop, namespace: default, status: deployed } }
  containers: { containers: { pods: default/web-, host: node-1, count: 1 } }
  file: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: kube-apiserver } }
  log: { log: { pods: default/web-, has: nginx } }
  room: { room: { host: node-1, path: /, kilobytes: 1 } }
  share: { share: { from: node-1, to: "http://10.96.0.80/", says: nginx, percent: 100 } }
  answers: { answers: /healthz }
forbid:
  - { orphans: default }
hints:
  - { when: { run: "delete … web" }, say: where, unasked: true }
  - { when: { podsReady: { selector: app=web, count: 2, nodes: 2 } }, say: where }
  - { when: { release: { name: shop, status: failed } }, say: where }
  - { when: { containers: { pods: default/web-, host: cp-1, count: 1 } }, say: where }
  - { when: { file: { host: node-1, path: /tmp/note, has: web } }, say: where }
  - { when: { log: { pods: default/web-, has: emerg } }, say: where }
  - { when: { room: { host: node-1, path: /, kilobytes: 1 }, met: false }, say: where }
  - { say: where }
solutions:
  - - helm create shop && helm install shop ./shop --set replicaCount=0
    - kubectl scale deployment web --replicas=1
weak:
  - say: rights
    when: [{ canI: { as: "system:serviceaccount:default:default", verb: list, resource: pods } }, { exists: rolebinding/view }]
    run:
      - helm create shop && helm install shop ./shop --set replicaCount=0
      - kubectl create rolebinding view --clusterrole=view --serviceaccount=default:default
      - kubectl scale deployment web --replicas=1
