id: scheduler
track: scheduler
level: 1
prerequisites: [first-look]
concepts: [scheduler, filters, scores, binding, requests, allocatable, preemption, PriorityClass]
skills: [pending-pods]
teaches: { commands: [kubectl events, kubectl top, kubectl uncordon], terms: [scheduler, taint] }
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
  cluster: |
    capacity: { worker: { cpu: "6" } }
    addons: { metricsServer: true }
  # The neighbours give the workers different scores. With metrics-server, they request 1.5 CPUs.
  # Every worker has the website's image, so the image decides nothing.
  manifests: [neighbours.yaml, visitor.yaml, batch.yaml, web.yaml]
  files: [batch.yaml, urgent.yaml]
  breaks:
    - { at: 0s, run: "kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data" }
picture: [close-up/scheduler, deployment/batch, pod/urgent]
requests: visitor
steps:
  - { id: place, slowly: true, goals: [placed], shortCuts: { impostor: remark }, solution: ["kubectl scale deployment batch --replicas=1"], decoys: [["kubectl scale deployment batch --replicas=5"]] }
  - { id: how-many, ask: { options: [idle, sum, four], answer: four, observeAt: fill } }
  - { id: fill, slowly: true, goals: [filled], solution: ["kubectl scale deployment batch --replicas=5"], decoys: [["kubectl scale deployment batch --replicas=6"]] }
  - { id: priority, ask: { options: [first, squeezes, evicts], answer: evicts, observeAt: preempt } }
  - { id: preempt, slowly: true, goals: [urgent], shortCuts: { impostor: right }, solution: ["kubectl apply -f urgent.yaml"], decoys: [["kubectl run urgent --image=nginx:1.27"], ["grep -v resources urgent.yaml | kubectl apply -f -"]] }
  - id: fit
    picture: [close-up/scheduler, deployment/batch]
    slowly: true
    goals: [fitted]
    solution: ["kubectl set resources deployment batch --requests=cpu=1"]
    # The pods only sleep, so the smallest request is true.
    shortCuts: { absurdValue: right }
    decoys:
      - ["kubectl rollout restart deployment batch"]
      - ["kubectl delete pod urgent shop blog"]
      - ["kubectl uncordon node-3"]
      - ["kubectl delete pod shop blog", "kubectl delete deployment metrics-server -n kube-system"]
  - id: once
    picture: [nodes, deployment/batch]
    ask: { options: [evens, busy, none], answer: none, observeAt: empty, shownBy: ["No resources found in default namespace"] }
  - { id: empty }
  - id: steer
    picture: [close-up/scheduler, deployment/batch]
    slowly: true
    goals: [steered]
    solution: ["kubectl rollout restart deployment batch"]
    decoys:
      - ["kubectl cordon node-1"]
      - ["kubectl scale deployment batch --replicas=6"]
      - ["kubectl patch deployment batch -p 'spec: {template: {spec: {nodeName: node-3}}}'"]
      - ["kubectl patch deployment batch -p 'spec: {template: {spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-1, node-2]}]}}]}}}}}'"]
  - { id: debrief }
goals:
  placed:
    podsReady: { selector: app=batch, count: 1, of: deployment/batch }
    and: [{ object: { target: deployment/batch, path: spec.replicas, equals: "1" } }]
    stableFor: 0s
  filled: { like: { target: deployment/batch, has: { spec: { replicas: 5 }, status: { replicas: 5 } } }, stableFor: 1s }
  urgent: { like: { target: pod/urgent, ready: true, has: { spec: { priority: 1000, containers: [{ resources: { requests: { cpu: 2 } } }] } } }, stableFor: 0s }
  fitted:
    podsReady: { selector: app=batch, count: 5, of: deployment/batch }
    and:
      - { object: { target: deployment/batch, path: spec.replicas, equals: "5" } }
      - { like: { target: pod/urgent, ready: true } }
      - { objects: { kind: pods, where: { spec: { nodeName: { $any: [node-3, cp-1] } } }, count: 0 } }
      - { exists: pod/shop }
      - { exists: pod/blog }
    stableFor: 1s
  steered:
    podsReady: { selector: app=batch, count: 5, nodes: 3, of: deployment/batch }
    and:
      - { like: { target: deployment/batch, has: { spec: { replicas: 5, template: { spec: { $not: { $any: [{ $has: node-1 }, { $has: node-2 }, { $has: node-3 }] } } } } } } }
    stableFor: 1s
shortCuts: { recreate: right }
hints:
  - { say: scale, goals: [placed, filled] }
  - { say: sleeps, goals: [fitted] }
  - { say: resources, goals: [fitted] }
  - { say: room, goals: [steered] }
  - { say: stays, goals: [steered] }
weak:
  - say: no-victim
    keepsOpen: urgent
    when: [{ objects: { kind: events, where: { reason: Preempted }, count: 0 } }]
    run: ["echo '  tolerations: [{operator: Exists}]' >> urgent.yaml", "kubectl apply -f urgent.yaml"]
solutions:
  - ["kubectl delete pods -l app=batch"]
presenter: { notes: true, checkpoints: [place, how-many, priority, once] }
