id: etcd
track: etcd
level: 1
prerequisites: [first-look]
concepts: [etcd, raft, leader, elections, quorum, partition]
skills: [etcd]
teaches: { commands: [ssh, fault, etcdctl get, etcdctl put, etcdctl endpoint, iptables], terms: [etcd, leader, raft] }
needs: { commands: [kubectl create], terms: [API server, ConfigMap, control plane, kubectl, pod] }
certs: [CKA/high-availability, CKA/components]
mode: learn
sources:
  - "talk 1: Distributed KV"
  - "talk 2: Raft based"
  - "etcd-io/raft, raft.go: resetRandomizedElectionTimeout, campaign, maybeCommit, MsgCheckQuorum, MsgReadIndex"
  - "etcd-io/raft, quorum/majority.go: VoteResult"
  - "etcd-io/etcd, server/etcdserver/server.go: Stop transfers the leadership"
  - "etcd-io/etcd, server/etcdserver/v3_server.go: Range, linearizableReadLoop"
  - "etcd-io/etcd, server/etcdserver/raft.go: start ticks and writes to disk in one loop; processMessages"
  - "etcd-io/raft, log.go: isUpToDate, maybeAppend"
world:
  cluster: ha
  manifests: [web.yaml, visitor.yaml]
  files: [leader.sh]
  breaks:
    # cp-3 leads with every seed. Only the leader accepts this command.
    - { at: 0s, run: "for n in 1 2; do ssh cp-$n etcdctl move-leader $(ssh cp-3 etcdctl endpoint status | cut -d, -f2); done" }
picture: [close-up/etcd]
requests: visitor
steps:
  - { id: write, slowly: true }
  - { id: who-chooses, ask: { options: [api-server, members, flags], answer: members, observeAt: elect } }
  - id: elect
    introduces: [terms]
    slowly: true
    goals: [elected]
    solution: ["fault inject power cp-3"]
    decoys: [["fault inject power cp-2"], ["fault inject power cp-1", "fault inject power cp-3"]]
  - id: what-works
    ask: { options: [nothing, website, reads], answer: website, observeAt: second, shownBy: ["Error: context deadline exceeded", "Error: etcdserver: request timed out"] }
  - { id: second, picture: [chart/etcd] }
  - id: majority
    picture: [close-up/etcd]
    slowly: true
    goals: [writable, whole]
    solution: ["fault heal power cp-3; sleep 30", "fault heal power cp-2"]
    decoys: [["ssh cp-1 systemctl restart kubelet"]]
  - { id: two-leaders, ask: { options: [both, stays, yields], answer: yields, observeAt: split } }
  - { id: split, slowly: true }
  - id: store
    slowly: true
    goals: [stored]
    solution: ["ssh $(sh leader.sh) etcdctl put answer 42"]
    decoys:
      - ["ssh cp-1 etcdctl put answer 42"]
      - ["ssh cp-1 iptables -D INPUT 1", "ssh $(sh leader.sh) etcdctl put answer 42"]
  - { id: debrief }
goals:
  elected: { etcdLeader: { machine: cp-3, leads: false }, stableFor: 1s }
  writable: { etcdHealthy: 2, stableFor: 2s }
  whole: { etcdHealthy: 3, stableFor: 2s }
  stored: { etcdKey: { key: answer, equals: "42" }, stableFor: 3s }
hints:
  - { when: { process: { process: cp-1/etcd }, met: false }, say: follower-1, goals: [elected], unasked: true }
  - { when: { process: { process: cp-2/etcd }, met: false }, say: follower-2, goals: [elected], unasked: true }
  - { when: { etcdLeader: { machine: cp-3 } }, say: leader, goals: [elected] }
  - { when: { etcdHealthy: 1, met: false }, say: no-leader, goals: [elected] }
  - { say: count, goals: [writable] }
  - { say: heal, goals: [writable, whole] }
  - { say: side, goals: [stored] }
weak:
  - say: still-runs
    keepsOpen: elected
    when: [{ process: { process: cp-3/etcd } }]
    run: ["ssh cp-3 etcdctl move-leader $(ssh cp-1 etcdctl endpoint status | cut -d, -f2)"]
  - say: joined
    keepsOpen: stored
    when:
      - { etcdKey: { machine: cp-1, key: answer, equals: "42" } }
      - { etcdKey: { machine: cp-2, key: answer, equals: "42" } }
      - { etcdKey: { machine: cp-3, key: answer, equals: "42" } }
    run: ["ssh cp-1 iptables -D INPUT 1", "sleep 20", "ssh cp-1 etcdctl put answer 42", "ssh cp-1 iptables -I INPUT -p tcp -m multiport --ports 2380 -j DROP"]
staysBroken: [cp-1]
presenter: { notes: true, checkpoints: [write, who-chooses, what-works, two-leaders] }
