id: every-third-call
track: proxy
level: 2
minutes: 9
prerequisites: [service-selector]
concepts: [hairpin traffic, CNI configuration, bridge, Service]
skills: [pod-network]
teaches: { commands: [ssh], terms: [CNI, bridge, kube-proxy] }
needs: { commands: [kubectl get, kubectl -l, kubectl exec, kubectl delete, nano], terms: [kubectl, pod, Service, node] }
certs: [CKA/services-and-networking, CKA/extension-interfaces]
mode: fix
sources: ["talk 31: --hairpin-mode", "kubernetes/kubernetes#20475"]
world:
  cluster: small
  clock: "08:30"
  settle: 20s
  files: [desk.yaml]
  breaks:
    - { at: 0s, run: "for node in node-1 node-2 node-3; do ssh $node sed -i /hairpinMode/d /etc/cni/net.d/10-bridge.conflist; done" }
    - { at: 1s, clock: "09:00", run: "kubectl apply -f desk.yaml" }
    - { at: 6s, clock: "09:20" }
picture: [pod/desk-0, service/politics]
marks: { at: node/node-1, en: "pod cannot call itself: no hairpinMode", es: sin hairpinMode no puede llamarse }
changeLog:
  - { en: "08:30 nodes: network files tidied; lines that nobody could explain removed", es: "08:30 nodos: limpieza en los archivos de red; fuera las líneas que nadie supo explicar" }
  - { en: "09:00 desk: new, the three desks of the newspaper pass articles to each other", es: "09:00 desk: nuevo, las tres mesas del periódico se pasan los artículos" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [column, row, diagonal], answer: diagonal, observeAt: table, shownBy: ["200 200 000"] } }
  - { id: table }
  - { id: path }
  - { id: suspect, ask: { options: [pods, proxy, bridge], answer: bridge, evidence: ['"type": "bridge"'], observeAt: fix } }
  - { id: fix, goals: [zero, one, two, nodes] }
  - { id: debrief }
goals:
  zero:
    reach: { from: pod/desk-0, to: "http://politics/", status: 200 }
    and:
      - { endpoints: { target: service/politics, of: [pod/desk-0] } }
    stableFor: 2s
  one:
    reach: { from: pod/desk-1, to: "http://sports/", status: 200 }
    and:
      - { endpoints: { target: service/sports, of: [pod/desk-1] } }
    stableFor: 2s
  two:
    reach: { from: pod/desk-2, to: "http://culture/", status: 200 }
    and:
      - { endpoints: { target: service/culture, of: [pod/desk-2] } }
    stableFor: 2s
  nodes:
    setting: { of: node-1/containerd, name: cni.bridge.hairpinMode, equals: "true" }
    and:
      - { setting: { of: node-2/containerd, name: cni.bridge.hairpinMode, equals: "true" } }
      - { setting: { of: node-3/containerd, name: cni.bridge.hairpinMode, equals: "true" } }
    stableFor: 0s
hints:
  - { when: { file: { host: node-1, path: /etc/cni/net.d/10-bridge.conflist, has: '"hairpinMode": true' } }, say: cables }
  - { when: { notRun: "cni" }, say: where, until: { file: { host: node-3, path: /etc/cni/net.d/10-bridge.conflist, has: hairpinMode } } }
  - { say: word, until: { file: { host: node-3, path: /etc/cni/net.d/10-bridge.conflist, has: hairpinMode } } }
  - { say: line }
solutions:
  - - "for node in node-1 node-2 node-3; do ssh $node \"sed -i 's/\\\"isGateway\\\": true,/\\\"isGateway\\\": true, \\\"hairpinMode\\\": true,/' /etc/cni/net.d/10-bridge.conflist\"; done"
    - "kubectl delete pod -l app=desk"
decoys:
  - ["kubectl rollout restart statefulset desk"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["for node in node-1 node-2 node-3; do ssh $node \"sed -i 's/\\\"isGateway\\\": true,/\\\"isGateway\\\": true, \\\"hairpinMode\\\": true,/' /etc/cni/net.d/10-bridge.conflist\"; done"]
  - ["for node in node-1 node-2 node-3; do ssh $node 'echo hairpinMode: hairpin-veth >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'; done", "kubectl delete pod -l app=desk"]
  # In the wrong plugin, the line does nothing.
  - - |
      ssh node-1 "sed -i 's/\"isGateway\": true,/& \"hairpinMode\": true,/' /etc/cni/net.d/10-bridge.conflist"
      for node in node-2 node-3; do ssh $node "sed -i 's/\"portmap\",/& \"hairpinMode\": true,/' /etc/cni/net.d/10-bridge.conflist"; done
    - "kubectl cordon node-2 node-3; kubectl delete pod -l app=desk"
presenter: { notes: true, checkpoints: [look, table, fix] }
