id: kube-proxy
track: proxy
level: 1
prerequisites: [first-look]
concepts: [kube-proxy, iptables, DNAT, EndpointSlice, conntrack, DaemonSet]
skills: [kube-proxy]
teaches: { commands: [ssh, iptables-save, conntrack, kubectl patch], terms: [kube-proxy, DaemonSet, EndpointSlice] }
needs:
  commands: [kubectl get, kubectl scale, kubectl delete, kubectl edit, kubectl rollout, kubectl logs, kubectl -l, kubectl describe, kubectl -n]
  terms: [Deployment, kubectl, label, node, pod, replica, selector, Service, controller]
certs: [CKA/services-and-networking, CKA/components]
mode: learn
sources:
  - "talk 39: Deployment: DaemonSet"
  - "talk 41: proxy-mode=iptables"
  - "kubernetes/kubernetes, pkg/proxy/iptables/proxier.go: syncProxyRules, writeServiceToEndpointRules, computeProbability"
  - "kubernetes/kubernetes, pkg/proxy/topology.go: CategorizeEndpoints"
  - "kubernetes/kubernetes, pkg/proxy/conntrack/cleanup.go: CleanStaleEntries leaves TCP connections alone"
  - "kubernetes/kubernetes, staging/src/k8s.io/endpointslice/utils.go: podToEndpoint"
  - "kubernetes/kubernetes, cmd/kube-proxy/app/server_linux.go: platformApplyDefaults chooses iptables"
  - "torvalds/linux, net/netfilter/nf_nat_core.c: nf_nat_inet_fn consults the rules once per connection"
world:
  cluster: small
  manifests: [web.yaml, chat.yaml, visitor.yaml]
  files: [nowhere.yaml]
picture: [close-up/packet, service/web, pod/visitor]
requests: visitor
steps:
  - { id: call, slowly: true }
  - { id: choice, introduces: [chains], ask: { options: [turns, load, chance], answer: chance, observeAt: scale } }
  - id: scale
    introduces: [endpoint-slice]
    slowly: true
    goals: [three]
    solution: ["kubectl scale deployment web --replicas=3"]
    decoys:
      - ["kubectl scale deployment web --replicas=5"]
      - ["kubectl scale deployment web --replicas=2", "kubectl run extra --image=nginx:1.27 --labels=app=web"]
  - { id: odds, ask: { options: [spread, same, cut], answer: same, observeAt: conntrack, shownBy: [ESTABLISHED src=] } }
  - { id: conntrack, introduces: [conntrack] }
  - { id: without, ask: { options: [fail, expire, work], answer: work, observeAt: stop } }
  - id: stop
    slowly: true
    goals: [stopped]
    solution: ["kubectl -n kube-system patch ds kube-proxy --patch-file nowhere.yaml"]
    decoys: [["kubectl -n kube-system delete ds kube-proxy"]]
  - id: stale
    slowly: true
    goals: [failing]
    solution: ["kubectl delete $(kubectl get pods -l app=web -o name | head -1)"]
    decoys:
      - ["kubectl scale deployment web --replicas=4"]
      - ["kubectl scale deployment web --replicas=0"]
      - ["ssh node-1 iptables -t nat -F KUBE-SERVICES"]
  - id: fix
    slowly: true
    goals: [current]
    solution: ["kubectl -n kube-system rollout undo ds kube-proxy"]
    decoys: [["kubectl rollout restart deployment web"]]
  - { id: debrief }
goals:
  three: { podsReady: { selector: app=web, count: 3, of: deployment/web }, and: [{ object: { target: deployment/web, path: spec.replicas, equals: "3" } }], stableFor: 2s }
  stopped: { containers: { pods: kube-system/kube-proxy-, count: 0 }, and: [{ exists: daemonset/kube-system/kube-proxy }], stableFor: 3s }
  failing:
    log: { pods: default/visitor, has: failed, within: 20s }
    and:
      - { podsReady: { selector: app=web, count: 1, of: deployment/web } }
      - &stale
        succeeds: |
          pods=$(kubectl get pods -l app=web -o jsonpath='{range .items[*]}{.status.podIP}{"\n"}{end}')
          ssh node-1 iptables-save | grep -o 'web -> [0-9.]*' | cut -d' ' -f3 | grep -qvxF "$pods" ||
            found 'No rule of node-1 leads to a pod that is gone.' 'Ninguna regla de node-1 lleva a un pod que ya no está.'
    stableFor: 1s
  current:
    podsReady: { namespace: kube-system, selector: k8s-app=kube-proxy, count: 4, owned: true }
    and: [{ reach: { from: pod/visitor, to: "http://10.96.0.80/" } }]
    stableFor: 3s
shortCuts: { recreate: remark, impostor: right }
hints:
  - { say: scale, goals: [three] }
  - { say: stop, goals: [stopped] }
  - { say: address, goals: [failing] }
  - { say: delete, goals: [failing] }
  - { say: undo, goals: [current], until: { containers: { pods: kube-system/kube-proxy-, count: 4 } } }
  - { say: pods, goals: [current], when: { object: { target: deployment/web, path: spec.replicas, equals: "0" } } }
presenter: { notes: true, checkpoints: [call, choice, odds, without] }
