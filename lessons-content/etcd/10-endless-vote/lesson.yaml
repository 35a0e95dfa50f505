id: etcd-endless-vote
track: etcd
level: 3
minutes: 12
prerequisites: [etcd-quorum]
concepts: [etcd, elections, heartbeat, fsync]
skills: [etcd]
teaches: { commands: [etcdctl endpoint, ssh, crictl logs, crictl ps], terms: [etcd, raft, leader] }
needs: { commands: [kubectl get, nano], terms: [kubectl, node] }
certs: [CKA/high-availability, CKA/components]
mode: fix
sources:
  - "talk 2: Raft based"
  - "etcd-io/etcd#7970"
world:
  cluster: ha
  seed: 121
  breaks:
    - { at: 5s, clock: "09:00", fault: slow-disk, host: cp-1, fsyncMs: 1200 }
    - { at: 5s, fault: slow-disk, host: cp-2, fsyncMs: 1200 }
    - { at: 5s, fault: slow-disk, host: cp-3, fsyncMs: 1200 }
    - { at: 70s, clock: "09:50", run: "kubectl get nodes" }
picture: [etcd]
marks: { at: etcd, en: "slow disk, no leader", es: "disco lento, sin líder" }
changeLog:
  - { en: "09:00 control plane machines moved to cheaper storage, for good", es: "09:00 el control plane pasa a un almacenamiento más barato, sin vuelta atrás" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [slow, elections, data], answer: elections, observeAt: suspect, shownBy: ["slow fdatasync"] } }
  - { id: suspect, ask: { options: [network, patience, members, certificates], answer: patience, evidence: ["slow fdatasync"], observeAt: fix } }
  - { id: fix, goals: [leader] }
  - { id: debrief, picture: [close-up/etcd] }
goals:
  leader:
    etcdHealthy: 3
    and:
      - { setting: { of: cp-1/etcd, name: --election-timeout, not: 1000 } }
      - { setting: { of: cp-2/etcd, name: --election-timeout, sameAs: cp-1/etcd } }
      - { setting: { of: cp-3/etcd, name: --election-timeout, sameAs: cp-1/etcd } }
      - { setting: { of: cp-2/etcd, name: --heartbeat-interval, sameAs: cp-1/etcd } }
      - { setting: { of: cp-3/etcd, name: --heartbeat-interval, sameAs: cp-1/etcd } }
    stableFor: 60s
hints:
  - { when: { notRun: crictl }, say: where }
  - { when: { run: "election-timeout" }, say: everywhere }
  - { say: numbers }
  - { say: flags }
  - { say: command }
solutions:
  - ["for h in cp-1 cp-2 cp-3; do ssh $h 'sed -i \"s/^    - --snapshot-count/    - --heartbeat-interval=1000\\n    - --election-timeout=10000\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'; done"]
  - ["for h in cp-3 cp-2 cp-1; do ssh $h 'sed -i \"s/^    - --snapshot-count/    - --heartbeat-interval=500\\n    - --election-timeout=15000\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'; done"]
staysBroken: [cp-1, cp-2, cp-3]   # their disks stay slow
weak:
  - say: patient
    when: [{ setting: { of: cp-1/etcd, name: --election-timeout, atLeast: 30000 } }]
    run: ["for h in cp-1 cp-2 cp-3; do ssh $h 'sed -i \"s/^    - --snapshot-count/    - --heartbeat-interval=1000\\n    - --election-timeout=30000\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'; done"]
decoys:
  - ["for h in cp-1 cp-2 cp-3; do ssh $h 'crictl stop $(crictl ps -q --name etcd)'; done"]
  - ["for h in cp-1 cp-2 cp-3; do ssh $h 'crictl stop $(crictl ps -q --name kube-apiserver)'; done"]
  - ["for h in cp-1 cp-2 cp-3; do ssh $h 'sed -i \"s/^    - --snapshot-count/    - --heartbeat-interval=20\\n    - --snapshot-count/\" /etc/kubernetes/manifests/etcd.yaml'; done"]
presenter: { notes: true, checkpoints: [look, fix] }
