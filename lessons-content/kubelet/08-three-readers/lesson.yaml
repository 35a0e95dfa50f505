id: three-readers
track: kubelet
level: 2
minutes: 8
prerequisites: [config-error]
concepts: [ConfigMap, environment variables, subPath, volumes, rollout restart]
skills: [configmaps]
needs: { commands: [kubectl get, kubectl -o, kubectl logs, kubectl -l, kubectl exec, kubectl apply, kubectl rollout], terms: [ConfigMap, Deployment, kubectl, pod, container, kubelet] }
certs: [CKA/configuration, CKAD/configmaps, CKAD/secrets]
mode: fix
sources: ["kubernetes/kubernetes#50345"]
world:
  cluster: small
  clock: "11:00"
  settle: 12s
  manifests: [menu.yaml, restaurant.yaml]
  breaks:
    - { at: 14s, clock: "11:30", run: "kubectl patch configmap menu -p '{\"data\":{\"soup\":\"5\"}}'" }
    - { at: 120s, clock: "12:10", run: "kubectl get pods" }
picture: [deployment/waiter, deployment/card, configmap/menu]
marks:
  - { at: deployment/waiter, goal: waiter, en: env keeps the old value, es: su variable guarda el valor viejo }
  - { at: deployment/card, goal: card, en: subPath keeps the old file, es: subPath guarda el archivo viejo }
changeLog:
  - { en: "11:30 menu: the soup costs 5 instead of 4", es: "11:30 menu: la sopa cuesta 5 en lugar de 4" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [all, files, board, none], answer: board, observeAt: compare, shownBy: ["soup: 5"] } }
  - { id: compare, ask: { options: [slow, once, rights], answer: once, evidence: ["soup: 4"], observeAt: fix } }
  - { id: links }
  - { id: fix, goals: [waiter, card] }
  - { id: debrief }
goals:
  waiter:
    log: { pods: default/waiter-, has: "soup: 5" }
    and:
      - { like: { target: deployment/waiter, has: { spec: { template: { spec: { $not: { $has: "soup: 5" } } } } } } }
    stableFor: 1s
  card:
    log: { pods: default/card-, has: "soup: 5" }
    and:
      - { like: { target: deployment/card, has: { spec: { template: { spec: { $has: '"name":"menu"', $not: { $has: "soup: 5" } } } } } } }
    stableFor: 1s
forbid: [{ deleted: configmap/menu }]
shortCuts: { recreate: remark }
hints:
  - { when: { goal: waiter, met: true }, say: card-too, goals: [card] }
  - { when: { run: "apply -f" }, say: nothing-changed }
  - { say: copies }
  - { say: start }
solutions:
  - ["kubectl rollout restart deployment waiter card"]
  - ["kubectl delete pods -l 'app in (waiter,card)'"]
  - ["kubectl rollout restart deployment waiter", "kubectl patch deployment card -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"card\",\"volumeMounts\":[{\"$patch\":\"replace\"},{\"name\":\"menu\",\"mountPath\":\"/menu\"}]}]}}}}'"]
weak:
  - say: by-hand
    keepsOpen: waiter
    when: [{ like: { target: deployment/waiter, has: { spec: { template: { spec: { containers: [{ env: [{ name: SOUP, value: "5" }] }] } } } } } }]
    run: ["kubectl set env deployment waiter SOUP=5", "kubectl rollout restart deployment card"]
decoys:
  - ["kubectl apply -f restaurant.yaml"]
  - ["kubectl rollout restart deployment board"]
  - ["kubectl annotate configmap menu reload=now"]
  - ["kubectl rollout restart deployment waiter"]
presenter: { notes: true, checkpoints: [look, fix] }
