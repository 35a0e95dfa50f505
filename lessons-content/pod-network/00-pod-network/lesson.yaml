id: pod-network
track: pod-network
level: 1
prerequisites: [first-look]
concepts: [pod network, network namespace, pause, veth, bridge, CNI, routes]
skills: [pod-network]
teaches: { commands: [ssh, crictl pods, crictl stopp], terms: [network namespace, pause container, veth, bridge, CNI, CoreDNS] }
needs: { commands: [kubectl get, kubectl exec, kubectl describe, kubectl apply, kubectl -o, kubectl -n, kubectl -l], terms: [container, kubectl, node, pod, probe] }
certs: [CKA/pod-connectivity, CKA/extension-interfaces]
mode: learn
sources:
  - "talk 20: Network plugins"
  - "kubernetes/kubernetes, build/pause/linux/pause.c"
  - "containerd/containerd, internal/cri/server/sandbox_run.go: RunPodSandbox calls setupPodNetwork once"
  - "containernetworking/plugins, plugins/main/bridge/bridge.go: cmdAdd, setupVeth"
  - "torvalds/linux, drivers/net/veth.c: veth_dellink removes both ends"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
  files: [web.yaml, visitor.yaml]
picture: [close-up/pod-network, pod/visitor, pod/web]
requests: visitor
steps:
  - { id: local, premise: serving, ask: { options: [one, pod, node], answer: pod, observeAt: pause, shownBy: ["<title>Welcome"] } }
  - { id: pause, premise: serving }
  - id: cable
    introduces: [veth]
    premise: [serving, visited]
    goals: [cut]
    solution: ["ssh node-1 ip link delete $(ssh node-1 ip link | grep -om1 'veth[0-9a-f]*')"]
    decoys: [["ssh node-1 ip route del 10.244.2.0/24"], ["kubectl delete pod visitor"]]
  - id: plug
    premise: [serving, cut]
    goals: [plugged]
    marks: { at: pod/visitor, en: its sandbox has no veth, es: su sandbox no tiene veth }
    solution: ["ssh node-1 'crictl stopp $(crictl pods -q --name visitor)'"]
    decoys:
      - ["ssh node-1 'crictl stop $(crictl ps -q --name visitor)'"]
      - ["ssh node-1 systemctl restart kubelet"]
      - ["ssh node-1 systemctl restart containerd"]
  - { id: route, introduces: [routes], premise: [serving, visited] }
  - { id: back, premise: [serving, visited], ask: { options: [same, repair, lost], answer: lost, observeAt: break } }
  - id: break
    premise: [serving, visited]
    slowly: true
    goals: [lost]
    solution: ["ssh node-2 ip route del 10.244.1.0/24"]
    decoys: [["ssh node-1 ip route del 10.244.2.0/24"], ["ssh node-2 ip route del 10.244.3.0/24"]]
  - id: fix
    premise: [serving, lost]
    goals: [answered]
    solution: ["ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21"]
    decoys: [["kubectl -n kube-system rollout restart ds kube-proxy"], ["ssh node-2 systemctl restart kubelet"]]
  - id: names
    premise: [serving, visited, named]
    picture: [close-up/pod-network, pod/visitor, service/kube-system/kube-dns]
    goals: [nameless]
    # New pods of CoreDNS run on other nodes, to which node-1 still has routes.
    shortCuts: { untilRestart: right }
    solution: ["ssh node-1 ip route del 10.244.0.0/24"]
    decoys:
      - ["ssh node-1 ip route del 10.244.2.0/24"]
      - ["kubectl -n kube-system scale deployment coredns --replicas=0"]
      - ["kubectl delete service web"]
  - { id: debrief }
goals:
  # 10.244.1.1 is the bridge of node-1.
  cut:
    log: { pods: default/visitor, has: failed, within: 5s }
    and: [{ succeeds: "kubectl exec visitor -- sh -c '! ping -c 1 -W 1 10.244.1.1' 2>/dev/null" }]
    stableFor: 1s
  plugged: &page
    log: { pods: default/visitor, has: ok, within: 2s }
    and: [{ reach: { from: pod/visitor, to: "http://web/", status: 200 } }]
    stableFor: 2s
  lost:
    log: { pods: default/visitor, has: failed, within: 5s }
    and: [{ succeeds: "ssh node-2 '! ip route get 10.244.1.254 | grep -q 192.168.56.21'" }]
    stableFor: 1s
  answered: *page
  nameless:
    log: { pods: default/visitor, has: ok, within: 2s }
    and:
      - { podsReady: { namespace: kube-system, selector: k8s-app=kube-dns, count: 2 } }
      - { reach: { from: pod/visitor, to: "http://web/", status: 0 } }
      - { reach: { from: pod/web, to: "http://web.default/", status: 200 } }
    stableFor: 3s
premises:
  serving: { like: { target: pod/web, ready: true, has: { spec: { nodeName: node-2 } } }, and: [{ containers: { pods: default/web, host: node-2, count: 2 } }] }
  visited: { log: { pods: default/visitor, has: ok, within: 3s }, and: [{ containers: { pods: default/visitor, host: node-1, count: 1 } }] }
  named:
    containers: { pods: kube-system/coredns-, host: cp-1, count: 2 }
    and: [{ objects: { kind: pods, namespace: kube-system, selector: k8s-app=kube-dns, count: 2 } }, { reach: { from: pod/visitor, to: "http://web/", status: 200 } }]
staysBroken: [10.244.0.0/24]   # the last task deletes this route
hints:
  - { when: { exists: pod/visitor, met: false }, say: apply, goals: [cut, plugged, lost, answered, nameless] }
  - { when: { exists: pod/web, met: false }, say: apply-web, goals: [plugged, answered, nameless] }
  - { when: { run: "del … @if" }, say: at, goals: [cut], unasked: true }
  - { say: delete, goals: [cut] }
  - { say: sandbox, goals: [plugged] }
  - { say: stopp, goals: [plugged] }
  - { say: range, goals: [lost] }
  - { say: compare, goals: [answered] }
  - { say: add, goals: [answered] }
  - { say: lookup, goals: [nameless] }
  - { say: dns, goals: [nameless] }
presenter: { notes: true, checkpoints: [local, cable, route, names] }
