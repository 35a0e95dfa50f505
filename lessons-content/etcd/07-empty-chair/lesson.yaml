id: etcd-empty-chair
track: etcd
level: 3
minutes: 11
prerequisites: [etcd-quorum]
concepts: [etcd, membership, quorum, learners]
skills: [etcd]
teaches: { commands: [crictl logs, crictl ps, ssh, etcdctl member], terms: [etcd] }
needs: { commands: [kubectl get, kubectl create, nano], terms: [ConfigMap, kubectl, node, container, API server] }
certs: [CKA/high-availability, CKA/life-cycle]
mode: fix
sources:
  - "etcd-io/etcd#3505"
world:
  cluster: small
  breaks:
    - { at: 3s, clock: "10:00", run: "ssh cp-1 etcdctl snapshot save /root/etcd.db" }
    - { at: 10s, clock: "10:05", run: "ssh cp-1 etcdctl member add cp-2 --peer-urls=https://192.168.56.12:2380" }
    - { at: 15s, run: "kubectl get nodes" }
picture: [etcd]
marks: { at: etcd, en: "new member never started: no quorum", es: "miembro nuevo ausente: sin quórum" }
changeLog:
  - { en: "10:05 cp-2 added as a member of etcd. The machine arrives on Thursday", es: "10:05 cp-2 añadido como miembro de etcd. La máquina llega el jueves" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [one, two, none], answer: two, observeAt: suspect, shownBy: ["sent MsgPreVote request"] } }
  - { id: suspect, ask: { options: [overload, vote, certificate, disk], answer: vote, evidence: ["sent MsgPreVote request", "starting a new election", "ETCD_INITIAL_CLUSTER", "unstarted"], observeAt: fix } }
  - { id: fix, goals: [writable] }
  - { id: debrief, picture: [close-up/etcd] }
goals:
  writable:
    apiWritable: true
    and: [{ exists: deployment/kube-system/coredns }]
    stableFor: 20s
hints:
  - { when: { failed: "member remove" }, say: remove }
  - { when: { notRun: crictl }, say: where }
  - { say: majority }
  - { say: flag }
  - { say: command }
solutions:
  - - "ssh cp-1 cp -r /var/lib/etcd /root/etcd-data"
    - "ssh cp-1 'sed -i \"s/^    - --snapshot-count/    - --force-new-cluster\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'"
    - "sleep 40"
    - "ssh cp-1 sed -i /force-new-cluster/d /etc/kubernetes/manifests/etcd.yaml"
  - ["ssh cp-1 'cd /etc/kubernetes/manifests; mv kube-apiserver.yaml etcd.yaml /root; sleep 40; mv /var/lib/etcd /root/two-members; etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --name cp-1 --initial-cluster cp-1=https://192.168.56.11:2380 --initial-advertise-peer-urls https://192.168.56.11:2380 --bump-revision 1000000 --mark-compacted; mv /root/etcd.yaml /root/kube-apiserver.yaml .'"]
weak:
  - say: flag
    when: [{ file: { host: cp-1, path: /etc/kubernetes/manifests/etcd.yaml, has: "- --force-new-cluster" } }]
    run: ["ssh cp-1 'sed -i \"s/^    - --snapshot-count/    - --force-new-cluster\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'"]
decoys:
  - ["ssh cp-1 etcdctl member remove $(ssh cp-1 etcdctl member list | grep cp-2 | cut -d, -f1)"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name etcd)'"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
presenter: { notes: true, checkpoints: [look, fix] }
