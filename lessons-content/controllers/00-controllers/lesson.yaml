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
steps:
  - { id: loop, slowly: true }
  - id: chain
    slowly: true
    goals: [four]
    solution: ["kubectl scale deployment web --replicas=4"]
    decoys: [["kubectl scale replicaset -l app=web --replicas=4"], ["kubectl scale deployment web --replicas=5"]]
  - id: stop
    introduces: [manager]
    goals: [stopped]
    solution: ["ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root"]
    decoys: [["ssh cp-1 mv /root/kube-controller-manager.yaml /tmp/kcm.yaml"]]
  - id: thrice
    goals: [asked]
    solution: ["for n in 9 1 5; do kubectl scale deployment web --replicas=$n; done"]
    decoys: [["kubectl scale deployment web --replicas=5"]]
    shortCuts: { untilRestart: right }
  - { id: missed, ask: { options: [replay, last, nothing], answer: last, observeAt: back } }
  - id: back
    slowly: true
    goals: [five]
    solution: ["ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests"]
    decoys: [["ssh cp-1 systemctl restart kubelet"]]
  - { id: refused, ask: { options: [gives-up, rolls-back, retries], answer: retries, observeAt: quota } }
  - id: quota
    slowly: true
    goals: [failing]
    solution: ["kubectl create quota small --hard=pods=7", "kubectl scale deployment web --replicas=8"]
    # The quota refuses any number above it alike.
    shortCuts: { untilRestart: right, absurdValue: right }
  - id: rest
    slowly: true
    goals: [rests]
    solution: ["kubectl scale deployment web --replicas=6"]
    decoys:
      - ["kubectl scale replicaset -l app=web --replicas=6"]
      - ["kubectl scale deployment web --replicas=7"]
      - ["kubectl delete quota small"]
      - ["kubectl scale deployment web --replicas=5", "sleep 10", "kubectl scale deployment web --replicas=6"]
      - ["kubectl delete pod visitor", "kubectl scale deployment web --replicas=7"]
      - ["kubectl delete quota small", "kubectl rollout restart deployment web", "kubectl rollout status deployment web", "kubectl scale deployment web --replicas=6", "kubectl create quota small --hard=pods=7"]
    shortCuts: { untilRestart: right }
  - { id: debrief }
goals:
  four: { like: { target: deployment/web, ready: true, has: { spec: { replicas: 4 } } }, stableFor: 1s }
  stopped:
    containers: { pods: kube-system/kube-controller-manager-, count: 0 }
    # The kubelet deletes the pod only when the file is gone.
    and:
      - { objects: { kind: pods, namespace: kube-system, selector: component=kube-controller-manager, count: 0 } }
      # A later step takes the file from there.
      - { file: { host: cp-1, path: /root/kube-controller-manager.yaml } }
    stableFor: 2s
  asked:
    object: { target: deployment/web, path: spec.replicas, equals: "5" }
    and:
      - succeeds: |
          missed=$(( $(kubectl get deployment web -o jsonpath='{.metadata.generation} - {.status.observedGeneration}') ))
          [ $missed -ge 3 ] || found "The controllers have missed $missed of 3 changes." "Los controladores se perdieron $missed de 3 cambios."
    stableFor: 0s
  five:
    process: { process: cp-1/kube-controller-manager }
    and: [{ like: { target: deployment/web, ready: true } }]
    stableFor: 1s
  failing:
    objects: { kind: resourcequotas, where: { spec: { hard: { pods: 7 } } }, count: 1 }
    and: [{ object: { target: deployment/web, path: "status.conditions[type=ReplicaFailure].status", equals: "True" } }]
    stableFor: 1s
  rests:
    like: { target: deployment/web, ready: true }
    and:
      - { podsReady: { selector: app=web, count: 6, of: deployment/web } }
      - { objects: { kind: resourcequotas, where: { spec: { hard: { pods: 7 } } }, count: 1 } }
      - { exists: pod/visitor }
      # The quota was full at its first refusal, so a younger pod has taken the place of one that was lost.
      - succeeds: |
          full=$(kubectl get events -o jsonpath='{range .items[*]}{.firstTimestamp} {.message}{"\n"}{end}' | grep 'limited: pods=7' | cut -d' ' -f1 | sort | head -1)
          born=$(kubectl get pods -l app=web -o jsonpath='{range .items[*]}{.metadata.creationTimestamp}{"\n"}{end}' | sort | tail -1)
          [[ -z $full || ! $born > $full ]] || found 'A running pod was lost and replaced. Take that back with undo.' 'Un pod en marcha se perdió y fue reemplazado. Reviértelo con deshacer.'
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
