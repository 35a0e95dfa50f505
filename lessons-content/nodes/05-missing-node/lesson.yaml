id: missing-node
track: nodes
level: 2
minutes: 8
prerequisites: [kubelet-exits]
concepts: [node names, hostname-override, client certificates, NodeRestriction]
skills: [kubelet]
teaches: { commands: [systemctl is-active, ssh, systemctl restart, journalctl, systemctl status, systemctl cat] }
needs: { commands: [kubectl get, nano], terms: [kubectl, kubelet, node, pod] }
certs: [CKA/infrastructure, CKA/clusters-and-nodes]
mode: symptom
sources: ["talk 32: --hostname-override", "kubernetes/kubernetes#54482"]
world:
  cluster: small
  settle: 5s
  breaks:
    - { at: 1s, clock: "07:28", run: "ssh node-1 \"echo 'KUBELET_EXTRA_ARGS=--hostname-override=node-1 --max-pods=150' > /etc/default/kubelet; systemctl restart kubelet\"" }
    - { at: 2s, clock: "07:30", run: "ssh node-1 cat /etc/default/kubelet | ssh node-2 'cat > /etc/default/kubelet; systemctl restart kubelet'" }
    - { at: 65s, clock: "07:40" }
picture: [machines]
marks: { at: node-2/kubelet, en: kubelet poses as node-1, es: kubelet dice ser node-1 }
changeLog:
  - { en: "07:28 node-1: may run 150 pods now instead of 110. Works", es: "07:28 node-1: ahora admite 150 pods en vez de 110. Funciona" }
  - { en: "07:30 node-2: the same", es: "07:30 node-2: lo mismo" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [ready, room] }
  - { id: debrief }
goals:
  ready: { nodesReady: 4 }
  room: { object: { target: node/node-2, path: status.capacity.pods, equals: "150" } }
forbid: [{ deleted: node/node-1 }]
hints:
  - { when: { file: { host: node-2, path: /etc/default/kubelet, has: "override=node-1" }, met: false }, say: restart, goals: [ready] }
  - { when: { notRun: journalctl }, say: journal, goals: [ready] }
  - { say: identity, until: { file: { host: node-2, path: /etc/default/kubelet, has: "override=node-1" }, met: false } }
  - { say: where, until: { file: { host: node-2, path: /etc/default/kubelet, has: "override=node-1" }, met: false } }
  - { say: flag }
solutions:
  - ["ssh node-2 sed -i s/node-1/node-2/ /etc/default/kubelet", "ssh node-2 systemctl restart kubelet"]
  - ["ssh node-2 'echo KUBELET_EXTRA_ARGS=--max-pods=150 > /etc/default/kubelet; systemctl restart kubelet'"]
decoys:
  - ["ssh node-2 reboot"]
  - ["ssh node-2 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'"]
presenter: { notes: true, checkpoints: [look, fix] }
