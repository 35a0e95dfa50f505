id: lost-network
track: addons
level: 2
prerequisites: [pod-network]
concepts: [CNI, pod network, hostNetwork, node conditions]
skills: [pod-network]
teaches: { commands: [kubectl events, ssh], terms: [CNI] }
needs: { commands: [kubectl get, kubectl -o, kubectl describe, kubectl apply, kubectl rollout], terms: [Deployment, kubectl, label, node, pod, event, container, kubelet] }
certs: [CKA/extension-interfaces, CKA/clusters-and-nodes, CKA/pod-connectivity]
mode: fix
sources:
  - "talk 20: Network plugins"
  - "talk 29: network-plugin=cni"
  - "talk 30: Host network without CNI"
  - "Reddit, outage of 2023-03-14"
world:
  cluster: small
  manifests: [labels.yaml]
  files: [plain.yaml, host.yaml]
  breaks:
    - { at: 5s, clock: "11:10", run: "ssh node-2 mv /etc/cni/net.d/10-bridge.conflist /etc/cni/net.d/10-bridge.conflist.old" }
    - { at: 30s, clock: "11:12", run: "kubectl rollout restart deployment labels" }
picture: [machines, deployment/labels]
# The mark appears before the learner has looked at the files, so it says only what the node's condition has shown.
marks: { at: node/node-2, en: runtime finds no CNI configuration, es: el runtime no encuentra configuración CNI }
changeLog:
  - { en: "11:10 node-2: leftover files of the old network plugin renamed", es: "11:10 node-2: renombrados los archivos sobrantes del plugin de red antiguo" }
  - { en: "11:12 labels: restarted (it prints the parcel labels; the printer is connected to node-2)", es: "11:12 labels: reiniciado (imprime las etiquetas de los paquetes; la impresora está conectada a node-2)" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [both, host, none], answer: host, observeAt: evidence, shownBy: ["on-the-host 1/1 Running"] } }
  - { id: evidence }
  - { id: suspect, ask: { options: [kubelet, runtime, cable], answer: runtime, evidence: ["cni plugin not initialized", "NetworkPluginNotReady"], observeAt: fix } }
  - { id: fix, goals: [nodes, reachable] }
  - { id: debrief, picture: [close-up/pod-network, pod/client, service/labels] }
goals:
  nodes: { nodesReady: 4, stableFor: 5s }
  reachable: { reach: { from: pod/client, to: "http://labels/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/labels }]
shortCuts: { impostor: refuse }
hints:
  - { when: { goal: nodes, met: true }, say: range }
  - { when: { notRun: "net.d" }, say: where, goals: [nodes] }
  - { say: old, goals: [nodes] }
  - { say: command, goals: [nodes] }
solutions:
  - ["ssh node-2 mv /etc/cni/net.d/10-bridge.conflist.old /etc/cni/net.d/10-bridge.conflist"]
  - ["ssh node-1 cat /etc/cni/net.d/10-bridge.conflist | sed s/10.244.1/10.244.2/ | ssh node-2 'cat > /etc/cni/net.d/10-bridge.conflist'"]
weak:
  - say: moved
    keepsOpen: reachable
    when: [{ containers: { pods: default/labels-, host: node-2, count: 0 } }]
    run: ["kubectl patch deployment labels --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/nodeSelector\"}]'"]
  - say: host
    keepsOpen: reachable
    when: [{ like: { target: deployment/labels, has: { spec: { template: { spec: { hostNetwork: true } } } } } }]
    run:
      - "ssh node-1 cat /etc/cni/net.d/10-bridge.conflist | ssh node-2 'cat > /etc/cni/net.d/10-bridge.conflist'"
      - "kubectl patch deployment labels -p 'spec: {template: {spec: {hostNetwork: true}}}'"
decoys:
  - ["ssh node-2 systemctl restart kubelet"]
  - ["ssh node-2 systemctl restart containerd"]
  - ["kubectl uncordon node-2", "kubectl delete pod -l app=labels --wait=false"]
  - ["ssh node-1 cat /etc/cni/net.d/10-bridge.conflist | ssh node-2 'cat > /etc/cni/net.d/10-bridge.conflist'"]
presenter: { notes: true, checkpoints: [look, evidence, fix] }
