id: scheduler
track: scheduler
level: 1
minutes: 10
prerequisites: [first-look]
concepts: [scheduler, filters, scores, binding, requests, allocatable, preemption, PriorityClass]
skills: [pending-pods]
teaches: { commands: [kubectl events], terms: [scheduler, taint] }
needs: { commands: [kubectl scale, kubectl describe, kubectl apply, kubectl set, kubectl delete, kubectl get, kubectl -l, kubectl -o], terms: [Deployment, event, kubectl, kubelet, node, pod, replica, request, image, container] }
certs: [CKA/pod-placement, KCNA/scheduling]
mode: learn
sources:
  - "talk 79: Assigns pods to nodes"
  - "talk 81: Resources aware"
  - "talk 91: Predicates filter"
  - "talk 92: Priorities rank"
  - "kubernetes, pkg/scheduler/schedule_one.go: schedulePod, prioritizeNodes"
  - "kubernetes, pkg/scheduler/eventhandlers.go: addPod queues only pods without a node"
  - "kubernetes, pkg/scheduler/apis/config/v1/default_plugins.go: getDefaultPlugins"
  - "kubernetes, pkg/scheduler/framework/plugins/noderesources/fit.go: fitsRequest"
  - "kubernetes, pkg/scheduler/framework/plugins/noderesources/least_allocated.go: leastRequestedScore"
  - "kubernetes, pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go: SelectVictimsOnNode, isPreemptionAllowed"
  - "kubernetes, pkg/scheduler/framework/plugins/defaultbinder/default_binder.go: Bind"
  - "kubernetes, pkg/registry/core/pod/storage/storage.go: setPodNodeAndMetadata refuses a second binding"
  - "kubernetes, pkg/scheduler/framework/plugins/queuesort/priority_sort.go: Less"
  - "kubernetes, pkg/scheduler/framework/plugins/imagelocality/image_locality.go: Score"
world:
  cluster: small
  # The neighbours give each worker another score. Every worker has the website's image, so the image decides nothing.
  manifests: [neighbours.yaml, visitor.yaml, batch.yaml, report.yaml, web.yaml]
  files: [batch.yaml, urgent.yaml]
  breaks:
    # The picture shows the latest decision, which is this one at the start and before the last task.
    - { at: 0s, run: "kubectl scale deployment report --replicas=1" }
picture: [close-up/scheduler]
requests: visitor
steps:
  - { id: place, slowly: true, goals: [placed], shortCuts: { impostor: remark }, solution: ["kubectl scale deployment batch --replicas=1"] }
  - { id: how-many, ask: { options: [idle, sum, four], answer: four, observeAt: fill } }
  - { id: fill, slowly: true, goals: [filled], solution: ["kubectl scale deployment batch --replicas=5"] }
  - { id: priority, ask: { options: [first, squeezes, evicts], answer: evicts, observeAt: preempt } }
  - { id: preempt, slowly: true, goals: [urgent], shortCuts: { impostor: right }, solution: ["kubectl apply -f urgent.yaml"] }
  - id: fit
    picture: [close-up/scheduler, deployment/batch]
    slowly: true
    goals: [fitted]
    solution: ["kubectl set resources deployment batch --requests=cpu=500m"]
    decoys: [["kubectl rollout restart deployment batch"], ["kubectl delete pod urgent shop blog"]]
  - { id: clear, picture: [close-up/scheduler], goals: [cleared], solution: ["kubectl delete pod urgent", "kubectl apply -f batch.yaml"] }
  - id: steer
    slowly: true
    goals: [steered]
    solution: ["kubectl scale deployment batch --replicas=2", "kubectl delete pod -l app=report"]
    decoys:
      - ["kubectl delete pod -l app=report"]
      - ["kubectl scale deployment batch --replicas=2"]
      - ["kubectl scale deployment report --replicas=3"]
      - ["kubectl patch deployment report -p 'spec: {template: {spec: {nodeName: node-1}}}'"]
  - { id: once, ask: { options: [evens, busy, none], answer: none, observeAt: debrief } }
  - { id: debrief }
goals:
  placed: { podsReady: { selector: app=batch, count: 1, of: deployment/batch }, stableFor: 0s }
  filled: { like: { target: deployment/batch, has: { status: { replicas: { $atLeast: 5 } } } }, stableFor: 1s }
  urgent: { like: { target: pod/urgent, ready: true }, stableFor: 0s }
  fitted:
    podsReady: { selector: app=batch, count: 5, of: deployment/batch }
    and: [{ like: { target: pod/urgent, ready: true } }]
    stableFor: 1s
  cleared:
    objects: { kind: pods, selector: app=batch, count: 0 }
    and: [{ objects: { kind: pods, where: { metadata: { name: urgent } }, count: 0 } }]
    stableFor: 0s
  steered:
    objects: { kind: pods, selector: app=report, count: 1 }
    and:
      - { objects: { kind: pods, selector: app=report, where: { spec: { nodeName: node-1 } }, count: 1 } }
      - { like: { target: deployment/report, ready: true, has: { spec: { template: { spec: { $not: { $has: node-1 } } } } } } }
    stableFor: 1s
shortCuts: { recreate: right }
hints:
  - { say: scale, goals: [placed, filled] }
  - { say: sleeps, goals: [fitted] }
  - { say: resources, goals: [fitted] }
  - { say: room, goals: [steered] }
  - { say: ballast, goals: [steered] }
  - { say: stays, goals: [steered] }
solutions:
  - ["kubectl cordon node-2 node-3", "kubectl delete pod -l app=report"]
presenter: { notes: true, checkpoints: [place, how-many, priority, clear] }
