id: etcd-quorum
track: etcd
level: 2
prerequisites: [etcd, static-pod-typo]
concepts: [etcd, raft, leader, quorum]
skills: [etcd]
teaches: { commands: [ssh, etcdctl endpoint], terms: [etcd, static pod] }
needs: { commands: [kubectl get, kubectl scale], terms: [control plane, Deployment, kubectl, pod, namespace, kubelet, manifest, API server] }
certs: [CKA/high-availability, CKA/components]
mode: symptom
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
picture: [control-plane, close-up/etcd]
marks: { at: etcd, en: "2 of 3 members stopped: no quorum", es: "2 de 3 detenidos: sin quórum" }
changeLog:
  - { en: "14:02 cp-2: maintenance begins; one manifest is moved aside", es: "14:02 cp-2: empieza el mantenimiento; se aparta un manifiesto" }
  - { en: "14:40 cp-3: the same", es: "14:40 cp-3: lo mismo" }
steps:
  - { id: look, show: [cluster, shell] }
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
  - ["ssh cp-1 \"sed -i 's/^    - etcd$/&\\n    - --force-new-cluster/' /etc/kubernetes/manifests/etcd.yaml\""]
presenter: { notes: true, checkpoints: [look, fix] }
