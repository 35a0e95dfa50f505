id: etcd-dead-hand
track: etcd
level: 2
minutes: 9
prerequisites: [first-look]
concepts: [etcd, leases, TTL, locks]
skills: [etcd]
teaches: { commands: [etcdctl get, ssh, etcdctl lease], terms: [etcd, lease] }
certs: []
mode: fix
sources:
  - "talk 8: TTL – Leases"
  - "etcd-io/etcd#9395"
world:
  cluster: small
  breaks:
    - at: 3s
      clock: "Sun 06:00"
      run: |
        ssh cp-1 'dead=$(etcdctl lease grant 315360000 | cut -d " " -f 2); live=$(etcdctl lease grant 86400 | cut -d " " -f 2)
        etcdctl put /ci/runners/7 "node-2, since 02:10" --lease=$dead; etcdctl put /ci/locks/release "runner 7" --lease=$dead; etcdctl put /ci/claims/build-4711 "runner 7" --lease=$dead
        etcdctl put /ci/runners/8 "node-3, since 06:00" --lease=$live; etcdctl put /ci/claims/build-4720 "runner 8" --lease=$live'
picture: [none]
marks: { at: etcd, en: dead runner's lease holds the lock, es: lease de un runner caído }
changeLog:
  - { en: "Friday: the lock expired during long releases; its lifetime was raised", es: "viernes: el lock caducaba en las releases largas; se alargó su duración" }
  - { en: "Sunday, 04:30: runner 7 lost power and will not come back", es: "domingo, 04:30: el runner 7 se quedó sin corriente y no volverá" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [value, seconds, lease], answer: lease, observeAt: find, shownBy: ["/ci/claims/build-4711 /ci/locks/release"] } }
  - { id: find, ask: { options: [owner, ttl, leader], answer: ttl, evidence: ["granted with TTL(315360000s)", "TTL(315360000s)"], observeAt: fix } }
  - { id: fix, goals: [lock, claim, runner, other] }
  - { id: debrief }
goals:
  lock: { etcdKey: { machine: cp-1, key: /ci/locks/release }, stableFor: 3s }
  claim: { etcdKey: { machine: cp-1, key: /ci/claims/build-4711 }, stableFor: 3s }
  runner: { etcdKey: { machine: cp-1, key: /ci/runners/7 }, stableFor: 3s }
  other:
    etcdKey: { machine: cp-1, key: /ci/claims/build-4720, equals: runner 8 }
    and: [{ etcdKey: { machine: cp-1, key: /ci/runners/8, equals: "node-3, since 06:00" } }]
    stableFor: 3s
hints:
  - { when: { goal: other, met: false }, say: other }
  - { when: { notRun: "lease" }, say: where, goals: [lock, claim, runner] }
  - { say: keys, goals: [lock, claim, runner] }
  - { say: command, goals: [lock, claim, runner] }
solutions:
  - ["ssh cp-1 'for id in $(etcdctl lease list | tail -n +2); do etcdctl lease timetolive $id --keys | grep -q runners/7 && etcdctl lease revoke $id; done'"]
  - ["ssh cp-1 'etcdctl del /ci/locks/release; etcdctl del /ci/claims/build-4711; etcdctl del /ci/runners/7'"]
decoys:
  - ["ssh cp-1 etcdctl del /ci/locks/release"]
  - ["ssh cp-1 etcdctl del --prefix /ci/"]
  - ["ssh cp-1 'for id in $(etcdctl lease list | tail -n +2); do etcdctl lease keep-alive --once $id; done'"]
presenter: { notes: true, checkpoints: [look, fix] }
