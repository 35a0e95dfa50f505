id: fits-nowhere
track: scheduler
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [scheduler, filters, requests, allocatable]
skills: [pending-pods]
teaches: { commands: [kubectl events], terms: [taint] }
needs: { commands: [kubectl get, kubectl -l, kubectl describe, kubectl -o, kubectl edit], terms: [Deployment, kubectl, node, pod, scheduler, event, request, rollout] }
certs: [CKA/pod-placement, CKAD/resource-requirements]
mode: fix
sources:
  - "talk 79: Assigns pods to nodes"
  - "talk 81: Resources aware"
  - "talk 91: Predicates filter"
  - "minio/minio#18991"
world:
  cluster: small
  manifests: [report.yaml]
  breaks:
    - { at: 5s, clock: "08:20", run: "kubectl set resources deployment report --requests=cpu=6,memory=256Mi" }
picture: [deployment/report, nodes]
marks: { at: deployment/report, en: requests 6 CPUs; the largest node has 4, es: pide 6 CPU; el nodo mayor tiene 4 }
changeLog:
  - { en: "08:20 report: more CPU, because it was slow", es: "08:20 report: más CPU, porque iba lento" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [wait, busy, impossible], answer: impossible, evidence: ["Insufficient cpu", 'cpu: "6"', "cpu: 6"], observeAt: event } }
  - { id: event }
  - { id: evidence, ask: { options: [start, replaced, stay], answer: replaced, observeAt: fix } }
  - { id: fix, goals: [running, rollout] }
  - { id: debrief, picture: [close-up/scheduler, deployment/report] }
goals:
  running: { podsReady: { namespace: default, selector: app=report, count: 4, of: deployment/report }, stableFor: 5s }
  rollout:
    object: { target: deployment/report, path: status.updatedReplicas, equals: "4" }
    and:
      - { like: { target: deployment/report, ready: true } }
    stableFor: 5s
shortCuts: { recreate: remark }
hints:
  - { when: { notRun: describe }, say: where, goals: [rollout] }
  - { say: arithmetic, goals: [rollout] }
  - { say: command, goals: [rollout] }
solutions:
  - ["kubectl describe pod -l app=report --show-events", "kubectl set resources deployment report --requests=cpu=500m,memory=256Mi"]
  - ["kubectl rollout undo deployment report"]
weak:
  - say: no-request
    when: [{ like: { target: deployment/report, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: { $not: { $atLeast: 10m } } } } }] } } } } } }]
    run: ["kubectl set resources deployment report --requests=cpu=1m"]
decoys:
  - ["kubectl scale deployment report --replicas=6"]
  - ["kubectl rollout restart deployment report"]
  - ["kubectl delete pod -l app=report --wait=false"]
  - ["kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane-"]
presenter: { notes: true, checkpoints: [look, fix] }
