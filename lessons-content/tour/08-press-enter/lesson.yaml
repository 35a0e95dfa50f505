id: press-enter
track: tour
level: 1
prerequisites: [first-look]
concepts: [kubectl apply, watch, controllers, scheduler, kubelet]
skills: [components]
teaches: { commands: [kubectl events, kubectl cordon, kubectl uncordon], terms: [etcd, watch] }
needs: { commands: [kubectl apply, kubectl get], terms: [Deployment, kubectl, pod, API server, controller, node, ReplicaSet, scheduler, container, event, kubelet] }
certs: [CKA/life-cycle, CKA/components, KCNA/core-concepts]
mode: faded
sources:
  - "talk 46: Exposes the API"
  - "talk 47: Coordinator: scheduler"
  - "talk 79: Assigns pods to nodes"
  - "kubereboot/kured#63"
  - "kubernetes/kubernetes, pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go: Filter"
world:
  cluster: small
  files: [web.yaml]
  breaks:
    - { at: 5s, run: "kubectl cordon node-1 node-2 node-3" }
picture: [machines, deployment/web]
marks: { at: node/node-2, en: all workers are cordoned, es: todos los workers acordonados }
steps:
  - { id: enter, show: [cluster, shell], creates: [deployment/web] }
  - { id: predict, ask: { options: [none, three, starting], answer: none, observeAt: hops, shownBy: ["Scaled up replica set"] } }
  - { id: hops }
  - { id: suspect, ask: { options: [manager, scheduler, kubelet], answer: scheduler, evidence: ["unschedulable", "SchedulingDisabled"], observeAt: fix } }
  - { id: fix, goals: [running] }
  - { id: debrief }
goals:
  running: { podsReady: { namespace: default, selector: app=web, count: 3, of: deployment/web }, stableFor: 2s }
hints:
  - { when: { notRun: "apply" }, say: apply }
  - { when: { notRun: "get nodes" }, say: nodes }
  - { say: command }
solutions:
  - ["kubectl apply -f web.yaml", "kubectl get nodes", "kubectl uncordon node-2"]
  - ["kubectl apply -f web.yaml", "kubectl uncordon node-1 node-2 node-3"]
staysBroken: [is cordoned]   # one node is enough
weak:
  - say: cordoned
    keepsOpen: running
    when:
      - { object: { target: node/node-1, path: spec.unschedulable, equals: "true" } }
      - { object: { target: node/node-2, path: spec.unschedulable, equals: "true" } }
      - { object: { target: node/node-3, path: spec.unschedulable, equals: "true" } }
    run: ["kubectl apply -f web.yaml", "kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node-1\"}}}}'"]
decoys:
  - ["kubectl apply -f web.yaml"]
  - ["kubectl apply -f web.yaml", "kubectl rollout restart deployment web"]
  - ["kubectl apply -f web.yaml", "kubectl delete pod -l app=web --wait=false"]
presenter: { notes: true, checkpoints: [enter, hops, fix] }
