id: etcd-farewell
track: etcd
level: 1
minutes: 7
prerequisites: [first-look]
concepts: [etcd, leader, elections]
skills: [etcd]
teaches: { commands: [etcdctl endpoint, ssh, crictl stop, crictl ps, etcdctl member, etcdctl move-leader], terms: [etcd, leader, certificate] }
needs: { commands: [kubectl label], terms: [control plane, container, kubectl, label, node] }
certs: [CKA/high-availability]
mode: learn
sources:
  - "talk 2: Raft based"
  - "kubernetes-sigs/cluster-api#2525, #2695"
world:
  cluster: ha
  seed: 131
  breaks:
    - { at: 2s, clock: "14:50", run: "ssh cp-1 'etcdctl move-leader $(etcdctl member list | grep cp-1 | cut -d, -f1) --endpoints=https://cp-1:2379,https://cp-2:2379,https://cp-3:2379'" }
picture: [etcd]
changeLog:
  - { en: "Today, 15:00: cp-1 gets new memory. It will be off for an hour", es: "hoy, 15:00: memoria nueva para cp-1. Estará apagado una hora" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: certificates }
  - { id: predict, ask: { options: [nothing, seconds, hour], answer: seconds, observeAt: rough, shownBy: ["real 0m0.9", "real 0m1.", "real 0m2."] } }
  - { id: fix, goals: [elsewhere, members] }
  - { id: rough }
  - { id: debrief, picture: [close-up/etcd] }
goals:
  elsewhere: { etcdLeader: { machine: cp-1, leads: false }, stableFor: 5s }
  members: { etcdHealthy: 3, stableFor: 5s }
hints:
  - { when: { failed: "move-leader" }, say: asked, goals: [elsewhere] }
  - { say: where, goals: [elsewhere] }
  - { say: id, goals: [elsewhere] }
  - { say: command, goals: [elsewhere] }
solutions:
  - ["ssh cp-1 'etcdctl move-leader $(etcdctl member list | grep cp-2 | cut -d, -f1)'"]
  - ["ssh cp-3 'etcdctl --endpoints=https://cp-1:2379,https://cp-2:2379,https://cp-3:2379 move-leader $(etcdctl member list | grep cp-3 | cut -d, -f1)'"]
weak:
  - say: stopped
    when: [{ notRun: move-leader }]
    # With a timeout, etcd hands over. A killed member is back within a second, and may win the election.
    run: ["ssh cp-1 'crictl stop --timeout 10 $(crictl ps -q --name etcd)'"]
decoys:
  - ["ssh cp-2 'etcdctl move-leader $(etcdctl member list | grep cp-2 | cut -d, -f1)'"]
  - ["ssh cp-1 systemctl restart kubelet"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
presenter: { notes: true, checkpoints: [look, fix, rough] }
