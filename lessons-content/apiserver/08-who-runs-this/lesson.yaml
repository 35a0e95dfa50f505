id: who-runs-this
track: apiserver
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [security context, runAsNonRoot, runAsUser, CreateContainerConfigError]
skills: [pod-security]
needs: { commands: [kubectl get, kubectl logs, kubectl -l, kubectl -o, kubectl edit], terms: [Deployment, kubectl, pod] }
certs: [CKAD/security-contexts, CKAD/images]
mode: symptom
sources: ["kubernetes-sigs/external-dns#4003: container has runAsNonRoot and image will run as root"]
world:
  cluster: small
  manifests: [orders.yaml]
  breaks:
    - { at: 2s, clock: "18:30", run: "kubectl patch deployment orders -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"runAsNonRoot\":true}}}}}'" }
    - { at: 20s, clock: "05:10" }
picture: [node-1, service/orders]
marks: { at: deployment/orders, en: "root image, but runAsNonRoot", es: su imagen usa root pese a runAsNonRoot }
changeLog:
  - { en: "18:30 orders: added a security rule that the insurer asked for", es: "18:30 orders: añadida una regla de seguridad que pidió la aseguradora" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [open, nobody] }
  - { id: debrief }
goals:
  open:
    reach: { from: node-1, to: "http://node-1:30080/", status: 200, says: "Good morning" }
    and: [{ endpoints: { target: service/orders, of: [deployment/orders] } }]
    stableFor: 5s
  nobody:
    like:
      target: deployment/orders
      has: { spec: { template: { spec: { $any: [{ securityContext: { runAsNonRoot: true } }, { containers: [{ securityContext: { runAsNonRoot: true } }] }] } } } }
    stableFor: 0s
shortCuts: { recreate: right, impostor: refuse }
hints:
  - { when: { run: "runAsUser\":0" }, say: zero, goals: [open] }
  - { say: message, goals: [open] }
  - { say: rule }
  - { say: user }
  - { say: field }
solutions:
  - ["kubectl patch deployment orders -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"runAsUser\":1000}}}}}'"]
  - ["kubectl patch deployment orders --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/securityContext\",\"value\":{\"runAsUser\":65534}}]'"]
weak:
  - say: root
    keepsOpen: nobody
    when: [{ object: { target: deployment/orders, path: spec.template.spec.containers, has: '"runAsNonRoot":false' } }]
    run: ["kubectl patch deployment orders --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/securityContext\",\"value\":{\"runAsNonRoot\":false}}]'"]
decoys:
  - ["kubectl rollout restart deployment orders"]
  - ["kubectl patch deployment orders -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"runAsNonRoot\":false}}}}}'"]
  - ["kubectl patch deployment orders -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"runAsUser\":0}}}}}'"]
  - ["kubectl patch deployment orders -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"runAsGroup\":1000}}}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
