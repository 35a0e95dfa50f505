id: silent-node
track: kubelet
level: 2
prerequisites: [kubelet]
concepts: [Lease, NotReady, taint, NoExecute, toleration, eviction]
skills: [kubelet]
teaches: { commands: [iptables, kubectl taint], terms: [taint, toleration, lease, eviction, EndpointSlice] }
needs: { commands: [ssh, crictl ps, kubectl get, kubectl delete, kubectl describe, kubectl -n, kubectl -o, kubectl -l], terms: [API server, container, control plane, controller, kubectl, kubelet, node, pod, replica, ReplicaSet, Service] }
certs: [CKA/self-healing, CKA/components]
mode: learn
sources:
  - "kubernetes, pkg/kubelet/kubelet.go: nodeLeaseRenewIntervalFraction"
  - "kubernetes, pkg/controller/nodelifecycle/node_lifecycle_controller.go: monitorNodeHealth, tryUpdateNodeHealth, doNoExecuteTaintingPass, handleDisruption"
  - "kubernetes, pkg/controller/nodelifecycle/config/v1alpha1/defaults.go: NodeMonitorGracePeriod is 50 s"
  - "kubernetes, plugin/pkg/admission/defaulttolerationseconds/admission.go: defaultUnreachableTolerationSeconds"
  - "kubernetes, pkg/controller/tainteviction/taint_eviction.go: processPodOnNode"
  - "kubernetes, pkg/controller/controller_utils.go: IsPodActive; statefulset/stateful_set_control.go: processReplica"
  - "kubernetes, pkg/kubelet/status/status_manager.go: canBeDeleted; pkg/controller/podgc/gc_controller.go: gcTerminating"
  - "kubernetes, pkg/controller/util/node/controller_utils.go: MarkPodsNotReady"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
picture: [close-up/kubelet, node/node-2, deployment/web]
requests: visitor
steps:
  - { id: lease, ask: { options: [ready, not-ready, removed], answer: not-ready, observeAt: cut } }
  - id: cut
    premise: healthy
    holdClock: true
    slowly: true
    goals: [silent]
    solution: ["ssh node-2 iptables -I OUTPUT -p tcp --dport 6443 -j DROP; sleep 60"]
    decoys: [["ssh node-2 systemctl stop kubelet"]]
  - id: taint
    premise: [only-one, kept]
    holdClock: true
    ask: { options: [served, removed, blocked], answer: removed, observeAt: endpoints, shownBy: ["Ready: false NodeName: node-2"] }
  - { id: endpoints, premise: [only-one, kept], holdClock: true }
  - id: toleration
    premise: [only-one, kept]
    holdClock: true
    ask: { options: [two, three, four], answer: four, observeAt: evict }
  - { id: evict, premise: [only-one, kept], holdClock: true, goals: [replaced], solution: ["sleep 310; kubectl get pods -l app=web"] }
  - id: force
    ask: { options: [kills, object, waits], answer: object, observeAt: forced, shownBy: ["Running nginx"] }
  - { id: forced }
  - id: fix
    slowly: true
    goals: [three]
    solution: ["ssh node-2 iptables -D OUTPUT 1"]
    decoys:
      - ["kubectl rollout restart deployment web"]
      - ["ssh node-2 'crictl stop $(crictl ps -q --name nginx)'"]
  - id: clear
    picture: [close-up/kubelet, node/node-1]
    slowly: true
    goals: [cleared]
    solution: ["kubectl taint node node-1 repair:NoExecute"]
    decoys: [["kubectl taint node node-1 repair:NoSchedule"], ["kubectl cordon node-1"], ["ssh node-1 poweroff", "sleep 300"]]
  - { id: debrief }
premises:
  healthy: { nodesReady: 4, and: [{ podsReady: { selector: app=web, count: 3, nodes: 3 } }, { containers: { pods: default/web-, count: 3 } }] }
  only-one:
    like: { target: node/node-2, has: { spec: { taints: [{ key: node.kubernetes.io/unreachable, effect: NoExecute }] } } }
    and: [{ nodesReady: 3 }, { process: { process: node-2/kubelet } }, { containers: { pods: default/web-, host: node-2, count: 1 } }]
  kept:
    objects: { kind: pods, selector: app=web, count: 3 }
    and: [{ objects: { kind: pods, selector: app=web, where: { spec: { nodeName: node-2 } }, count: 1 } }]
goals:
  silent:
    like: { target: node/node-2, has: { spec: { taints: [{ key: node.kubernetes.io/unreachable, effect: NoExecute }] }, status: { conditions: [{ type: Ready, status: Unknown }] } } }
    and: [{ process: { process: node-2/kubelet } }]
    stableFor: 0s
  replaced:
    podsReady: { selector: app=web, count: 3, of: deployment/web }
    and:
      - { object: { target: node/node-2, path: spec.taints, has: unreachable } }
      - { objects: { kind: pods, selector: app=web, where: { spec: { nodeName: node-2 } }, count: 0 } }
      - succeeds: |
          kubectl get events | grep -q 'Marking for deletion Pod default/web-' || found \
            'The pod was deleted before the taint could evict it. undo takes that back.' \
            'El pod se borró antes de que el taint lo desalojara. undo lo deshace.'
    stableFor: 0s
  three:
    containers: { pods: default/web-, count: 3 }
    and: [{ nodesReady: 4 }, { podsReady: { selector: app=web, count: 3, of: deployment/web } }]
    stableFor: 2s
  cleared:
    containers: { pods: default/web-, host: node-1, count: 0 }
    and:
      - { object: { target: node/node-1, path: spec.taints, has: NoExecute } }
      - { nodesReady: 4 }
      - { podsReady: { selector: app=web, count: 3, of: deployment/web } }
    stableFor: 2s
shortCuts: { impostor: remark }
hints:
  - { say: wait, goals: [silent] }
  - { when: { process: { process: node-2/kubelet }, met: false }, say: stopped, goals: [silent], unasked: true }
  - { when: { nodesReady: 4 }, say: back, goals: [replaced], unasked: true }
  - { say: sleep, goals: [replaced] }
  - { say: hear, goals: [three] }
  - { say: rule, goals: [three] }
  - { when: { run: "taint … node.kubernetes.io/" }, say: own, goals: [cleared], unasked: true }
  - { say: effect, goals: [cleared] }
presenter: { notes: true, checkpoints: [lease, toleration, clear] }
