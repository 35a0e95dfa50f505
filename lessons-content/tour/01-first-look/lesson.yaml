id: first-look
track: tour
level: 1
minutes: 4
concepts: [Deployment, Pod, reconciliation]
skills: [look-around]
teaches: { commands: [kubectl get, kubectl scale], terms: [kubectl, pod, Deployment, node, control plane, replica, Service] }
certs: [CKAD/workload-types, CKAD/cli-monitoring, KCNA/core-concepts]
mode: worked
sources:
  - "talk 16: Creates pods: API server"
  - "talk 77: Operate with kubectl"
  - "talk 94: Lifecycle of items"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
  breaks:
    - { at: 5s, clock: "03:10", run: "kubectl scale deployment web --replicas=0" }
    # The visitor needs this time to fill its strip.
    - { at: 7s, clock: "08:29" }
    - { at: 40s, clock: "08:30" }
picture: [nodes, service/web, deployment/web]
requests: visitor
marks: { at: deployment/web, en: scaled to 0 replicas, es: escalado a 0 réplicas }
controls: []
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [nodes, wanted, crashed], answer: wanted, evidence: ["0/0", "replicas: 0", "0 desired"] } }
  - { id: fix, goals: [running] }
  - { id: who, ask: { options: [kubectl, cluster, visit], answer: cluster, observeAt: chain } }
  - { id: chain }
  - { id: debrief }
goals:
  running:
    podsReady: { namespace: default, selector: app=web, count: 3, of: deployment/web }
    and:
      - { object: { target: deployment/web, path: status.replicas, equals: "3" } }
    stableFor: 2s
shortCuts: { recreate: refuse }
hints:
  - { say: where }
  - { when: { run: "kubectl get deployment" }, say: number }
  - { say: command }
solutions:
  - ["kubectl scale deployment web --replicas=3"]
  - ["kubectl patch deployment web -p '{\"spec\":{\"replicas\":3}}'"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl delete service web"]
  - ["kubectl scale deployment web --replicas=10"]
presenter: { notes: true, checkpoints: [look, fix] }
