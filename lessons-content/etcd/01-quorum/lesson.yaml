id: etcd-quorum
track: etcd
level: 2
minutes: 8
prerequisites: [first-look]
concepts: [etcd, raft, leader, quorum]
skills: [etcd]
teaches: { commands: [etcdctl get, ssh, etcdctl endpoint], terms: [etcd, leader, static pod] }
needs: { commands: [kubectl get, kubectl scale], terms: [control plane, Deployment, kubectl, pod, namespace, kubelet, manifest, API server] }
certs: [CKA/high-availability, CKA/components]
mode: fix
sources:
  - "talk 1: Distributed KV"
  - "k0sproject/k0smotron#1481"
world:
  cluster: ha
  seed: 3
  manifests: [web.yaml]
  breaks:
    - { at: 5s, clock: "14:02", run: "ssh cp-2 mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml" }
    - { at: 40s, clock: "14:40", run: "ssh cp-3 mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml" }
picture: [etcd]
marks: { at: etcd, en: "2 of 3 members stopped: no quorum", es: "2 de 3 detenidos: sin quórum" }
changeLog:
  - { en: "14:02 cp-2: etcd stopped for maintenance, manifest moved to /root", es: "14:02 cp-2: etcd parado por mantenimiento, manifiesto movido a /root" }
  - { en: "14:40 cp-3: the same", es: "14:40 cp-3: lo mismo" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [reads-and-writes, reads-only, nothing], answer: nothing, observeAt: read, shownBy: ["Error: context deadline exceeded", "Error: etcdserver: request timed out"] } }
  - { id: read }
  - { id: evidence, ask: { options: [data, votes, process], answer: votes, evidence: ["no leader"], observeAt: fix } }
  - { id: fix, goals: [writable, members] }
  - { id: debrief }
goals:
  writable: { apiWritable: true, stableFor: 5s }
  members: { etcdHealthy: 2, stableFor: 5s }
hints:
  - { when: { notRun: etcdctl }, say: where, goals: [members] }
  - { say: count, goals: [members] }
  - { say: parked, goals: [members] }
  - { say: command, goals: [members] }
solutions:
  - ["ssh cp-2 mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml", "ssh cp-3 mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml"]
  - ["for n in 3 2; do ssh cp-$n mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml; done"]
weak:
  - say: two
    when: [{ etcdHealthy: 3, met: false }]
    run: ["ssh cp-2 mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml"]
decoys:
  - ["ssh cp-1 systemctl restart kubelet"]
  - ["ssh cp-2 systemctl restart kubelet", "ssh cp-3 systemctl restart kubelet"]
  - ["kubectl delete pod -n kube-system etcd-cp-1 --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
