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
  - { id: local, ask: { options: [one, pod, node], answer: pod, observeAt: pause, shownBy: ["<title>Welcome"] } }
  - { id: pause }
  - id: cable
    introduces: [veth]
    goals: [cut]
    solution: ["ssh node-1 ip link delete $(ssh node-1 ip link | grep -om1 'veth[0-9a-f]*')"]
    decoys: [["ssh node-1 ip route del 10.244.2.0/24"], ["kubectl delete pod visitor"], ["ssh node-1 ip link delete cni0"]]
  - id: plug
    goals: [plugged]
    marks: { at: pod/visitor, en: its sandbox has no veth, es: su sandbox no tiene veth }
    solution: ["ssh node-1 'crictl stopp $(crictl pods -q --name visitor)'"]
    decoys:
      - ["ssh node-1 'crictl stop $(crictl ps -q --name visitor)'"]
      - ["ssh node-1 systemctl restart kubelet"]
      - ["ssh node-1 systemctl restart containerd"]
      - ["kubectl delete pod visitor", "kubectl apply -f visitor.yaml"]
  - { id: route, introduces: [routes] }
  - { id: back, ask: { options: [same, repair, lost], answer: lost, observeAt: break } }
  - id: break
    slowly: true
    goals: [lost]
    solution: ["ssh node-2 ip route del 10.244.1.0/24"]
    decoys:
      - ["ssh node-1 ip route del 10.244.2.0/24"]
      - ["ssh node-2 ip route del 10.244.3.0/24"]
      - ["ssh node-2 ip route del 10.244.2.0/24", "ssh node-2 ip route del 10.244.1.0/24"]
      - ["ssh node-1 ip route del 10.244.2.0/24", "ssh node-2 ip route del 10.244.1.0/24"]
  - id: fix
    goals: [answered]
    solution: ["ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21"]
    decoys:
      - ["kubectl -n kube-system rollout restart ds kube-proxy"]
      - ["ssh node-2 systemctl restart kubelet"]
      - ["ssh node-2 ip route add $(kubectl get pod visitor -o jsonpath='{.status.podIP}') via 192.168.56.21"]
  - id: names
    picture: [close-up/pod-network, pod/visitor, service/kube-system/kube-dns]
    goals: [nameless]
    # New pods of CoreDNS run on other nodes, to which node-1 still has routes.
    shortCuts: { untilRestart: right }
    solution: ["ssh node-1 ip route del 10.244.0.0/24"]
    decoys:
      - ["ssh node-1 ip route del 10.244.2.0/24"]
      - ["kubectl -n kube-system scale deployment coredns --replicas=0"]
      - ["kubectl delete service web"]
      - ["ssh node-1 iptables -I FORWARD -p udp --dport 53 -j DROP"]
  - { id: debrief }
goals:
  cut:
    log: { pods: default/visitor, has: failed, within: 5s }
    and:
      - succeeds: |
          links=$(kubectl exec visitor -- ip link) && ! echo "$links" | grep -q eth0 ||
            found 'The visitor still has its end of the veth, eth0.' 'El visitante aún tiene su extremo del veth, eth0.'
    stableFor: 1s
  plugged:
    log: { pods: default/visitor, has: ok, within: 2s }
    and:
      - &page { reach: { from: pod/visitor, to: "http://web/", status: 200 } }
      - succeeds: |
          ssh node-1 crictl pods --name visitor --state ready -o json | grep -q '"attempt": [1-9]' ||
            found 'The pod is a new one, in its first sandbox.' 'El pod es nuevo, y está en su primer sandbox.'
    stableFor: 2s
  # 10.244.1.1 is the bridge of node-1, and 192.168.56.1 the gateway.
  lost:
    log: { pods: default/visitor, has: failed, within: 5s }
    and:
      - succeeds: |
          ssh node-2 ip route get 10.244.1.254 | grep -q 'via 192.168.56.1 ' ||
            found 'The node node-2 still has a route for 10.244.1.0/24.' 'El nodo node-2 aún tiene una ruta para 10.244.1.0/24.'
      - succeeds: |
          kubectl exec visitor -- ping -c 1 -W 1 10.244.1.1 >/dev/null 2>&1 &&
            ssh node-1 ip route get 10.244.2.254 | grep -q 192.168.56.22 &&
            ssh node-2 ip route get 10.244.2.254 | grep -q cni0 ||
            found 'The request itself no longer reaches web.' 'La propia petición ya no llega a web.'
    stableFor: 1s
  answered:
    log: { pods: default/visitor, has: ok, within: 2s }
    and:
      - *page
      - succeeds: |
          ssh node-2 ip route get 10.244.1.254 | grep -q 'via 192.168.56.[12][0-9]' ||
            found 'The node node-2 has no route for all of 10.244.1.0/24.' 'El nodo node-2 no tiene una ruta para todo 10.244.1.0/24.'
    stableFor: 2s
  nameless:
    log: { pods: default/visitor, has: ok, within: 2s }
    and:
      - { podsReady: { namespace: kube-system, selector: k8s-app=kube-dns, count: 2 } }
      - { reach: { from: pod/visitor, to: "http://web/", status: 0 } }
      - { reach: { from: pod/web, to: "http://web.default/", status: 200 } }
      - succeeds: |
          dns=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}')
          visitor=$(kubectl get pod visitor -o jsonpath='{.status.podIP}')
          ! ssh node-1 ip route get $dns 2>&1 | grep -q 192.168.56.11 || ! ssh cp-1 ip route get $visitor 2>&1 | grep -q 192.168.56.21 ||
            found 'The routes to CoreDNS and back are unchanged.' 'Las rutas de ida y vuelta a CoreDNS no han cambiado.'
    stableFor: 3s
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
