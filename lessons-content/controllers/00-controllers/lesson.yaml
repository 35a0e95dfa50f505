id: controllers
track: controllers
level: 1
prerequisites: [first-look]
concepts: [controller manager, informer, work queue, reconciliation, level-triggered, back-off, Lease]
skills: [controllers]
teaches: { commands: [ssh], terms: [watch, lease, static pod] }
needs:
  commands: [kubectl get, kubectl delete, kubectl describe, kubectl scale, kubectl create, kubectl -l, kubectl -n, kubectl -o]
  terms: [API server, controller, Deployment, event, kubectl, kubelet, manifest, namespace, pod, probe, replica, ReplicaSet]
certs: [CKA/components]
mode: learn
sources:
  - "talk 48: Coordinator: controller manager"
  - "talk 95: Control loops of built-in controllers"
  - "kubernetes/kubernetes, pkg/controller/replicaset/replica_set.go: deletePod, processNextWorkItem, syncReplicaSet"
  - "kubernetes/kubernetes, pkg/controller/deployment/sync.go: scaleReplicaSet"
  - "kubernetes/client-go, tools/cache/reflector.go: ListAndWatchWithContext"
  - "kubernetes/client-go, util/workqueue/queue.go: Add; default_rate_limiters.go: DefaultTypedControllerRateLimiter"
  - "kubernetes/client-go, tools/leaderelection/leaderelection.go: LeaderElectionConfig"
  - "kubernetes/kubernetes, cmd/kubeadm/app/util/staticpod/utils.go: LivenessProbe"
  - "kubernetes/component-base, config/v1alpha1/defaults.go: RecommendedDefaultLeaderElectionConfiguration"
  - "kubernetes/client-go, tools/leaderelection/leaderelection.go: tryAcquireOrRenew, isLeaseValid"
  - "kubernetes/kubernetes, cmd/kube-controller-manager/app/controllermanager.go: leaderElectAndRun releases the Lease only with an alpha feature gate"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
picture: [close-up/controller, deployment/web]
requests: visitor
premises:
  serving: { process: { process: cp-1/kube-apiserver }, and: [{ etcdHealthy: 1 }] }
  working: { process: { process: cp-1/kube-controller-manager }, and: [{ process: { process: cp-1/kube-scheduler } }] }
  three: { object: { target: deployment/web, path: spec.replicas, equals: "3" } }
  no-quota: { objects: { kind: resourcequotas, count: 0 } }
  static: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml }, and: [{ process: { process: cp-1/kubelet } }] }
  parked: { file: { host: cp-1, path: /root/kube-controller-manager.yaml }, and: [{ process: { process: cp-1/kubelet } }] }
  unchanged: { exists: deployment/web, and: [{ objects: { kind: pods, selector: app=web, count: 4 } }] }
  room: { exists: deployment/web, and: [{ exists: pod/visitor }], not: [{ podsReady: { selector: app=web, count: 7 } }] }
  full:
    object: { target: resourcequota/small, path: spec.hard.pods, equals: "7" }
    and: [{ objects: { kind: pods, selector: app=web, count: 6 } }, { exists: pod/visitor }]
steps:
  - { id: loop, premise: [serving, working, three], slowly: true }
  - id: chain
    premise: [serving, working, no-quota]
    slowly: true
    goals: [four]
    solution: ["kubectl scale deployment web --replicas=4"]
    decoys: [["kubectl scale replicaset -l app=web --replicas=4"]]
  - id: stop
    premise: static
    goals: [stopped]
    solution: ["ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root"]
  - id: thrice
    premise: [serving, stopped, unchanged]
    goals: [asked]
    solution: ["for n in 9 1 5; do kubectl scale deployment web --replicas=$n; done"]
    shortCuts: { untilRestart: right }
  - { id: missed, premise: [stopped, asked, unchanged], ask: { options: [replay, last, nothing], answer: last, observeAt: back } }
  - id: back
    premise: [serving, stopped, asked, unchanged, parked]
    slowly: true
    goals: [five]
    solution: ["ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests"]
    decoys: [["ssh cp-1 systemctl restart kubelet"]]
  - { id: refused, premise: working, ask: { options: [gives-up, rolls-back, retries], answer: retries, observeAt: quota } }
  - id: quota
    premise: [serving, working, no-quota, room]
    slowly: true
    goals: [failing]
    solution: ["kubectl create quota small --hard=pods=7", "kubectl scale deployment web --replicas=8"]
    shortCuts: { untilRestart: right }
  - id: rest
    premise: [serving, working, failing, full]
    slowly: true
    goals: [rests]
    solution: ["kubectl scale deployment web --replicas=6"]
    decoys:
      - ["kubectl scale replicaset -l app=web --replicas=6"]
      - ["kubectl scale deployment web --replicas=7"]
      - ["kubectl delete quota small"]
    shortCuts: { untilRestart: right }
  - { id: debrief }
goals:
  four: { podsReady: { selector: app=web, count: 4, of: deployment/web }, stableFor: 1s }
  stopped: { containers: { pods: kube-system/kube-controller-manager-, count: 0 }, stableFor: 2s }
  asked: { object: { target: deployment/web, path: spec.replicas, equals: "5" }, stableFor: 0s }
  five:
    process: { process: cp-1/kube-controller-manager }
    and: [{ podsReady: { selector: app=web, count: 5, of: deployment/web } }]
    stableFor: 1s
  failing:
    exists: resourcequota/small
    and: [{ object: { target: deployment/web, path: "status.conditions[type=ReplicaFailure].status", equals: "True" } }]
    stableFor: 1s
  rests:
    like: { target: deployment/web, ready: true }
    and:
      - { podsReady: { selector: app=web, count: 6, of: deployment/web } }
      - { object: { target: resourcequota/small, path: spec.hard.pods, equals: "7" } }
    stableFor: 2s
hints:
  - { when: { run: "scale replicaset" }, say: overruled, goals: [four, rests], unasked: true }
  - { when: { process: { process: cp-1/kube-controller-manager } }, say: running, goals: [asked], unasked: true }
  - { say: scale, goals: [four, asked] }
  - { say: away, goals: [stopped] }
  - { say: back, goals: [five], until: { process: { process: cp-1/kube-controller-manager } } }
  - { say: wait, goals: [five] }
  - { say: order, goals: [failing] }
  - { say: difference, goals: [rests] }
  - { say: wanted, goals: [rests] }
shortCuts: { recreate: remark }
presenter: { notes: true, checkpoints: [loop, stop, refused] }
