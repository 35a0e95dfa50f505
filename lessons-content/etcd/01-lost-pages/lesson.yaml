id: etcd-lost-pages
track: etcd
level: 2
prerequisites: [etcd]
concepts: [etcd, watch, revisions, compaction]
skills: [etcd]
teaches: { commands: [etcdctl watch, ssh, etcdctl get, etcdctl put, etcdctl del], terms: [etcd, watch] }
certs: []
mode: fix
sources:
  - "talk 7: Watch"
  - "etcd-io/etcd, server/storage/mvcc/watcher_group.go: chooseAll cancels a watch from a compacted revision"
  - "cilium/cilium#3011"
world:
  cluster: small
  breaks:
    - at: 3s
      clock: "Fri 17:00"
      run: |
        ssh cp-1 'for page in /prices /window; do etcdctl put $page/bread 2.90; etcdctl put $page/milk 1.10; etcdctl put $page/cake 4.00; done
        etcdctl put /prices/tea 2.00 -w json | grep -oE "\"revision\":[0-9]+" | grep -oE "[0-9]+" > /root/window.revision; etcdctl put /window/tea 2.00'
    - at: 20s
      clock: "Mon 08:30"
      run: |
        ssh cp-1 'etcdctl put /prices/bread 3.20; etcdctl del /prices/cake; etcdctl put /prices/tea 2.10; etcdctl put /prices/tea 1.90; etcdctl put /prices/jam 3.50
        etcdctl compaction $(etcdctl put /prices/juice 2.40 -w json | grep -oE "\"revision\":[0-9]+" | grep -oE "[0-9]+")'
picture: [close-up/etcd, revisions]
marks: { at: etcd, en: watched revision is compacted, es: su revisión ya se compactó }
changeLog:
  - { en: "Saturday: the script that copies /prices to /window crashed", es: "sábado: se cayó el script que copia /prices a /window" }
  - { en: "Monday: script restarted; it exits at once", es: "lunes: script reiniciado; termina al instante" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [all, rest, error], answer: error, observeAt: resume, shownBy: ["required revision has been compacted"] } }
  - { id: resume }
  - { id: catch-up, ask: { options: [keys, last, nothing], answer: nothing, observeAt: watch-now, shownBy: ["0 changes"] } }
  - { id: watch-now }
  - { id: list }
  - { id: fix, goals: [bread, tea, jam, juice, milk, cake] }
  - { id: debrief }
goals:
  bread: { etcdKey: { key: /window/bread, sameAs: /prices/bread }, stableFor: 3s }
  cake:
    etcdKey: { key: /window/cake, sameAs: /prices/cake }
    and:
      - succeeds: |
          products() { ssh cp-1 etcdctl get --prefix /$1/ --keys-only | grep / | cut -d/ -f3- | grep -vxE 'bread|tea|jam|juice|milk'; }
          values() { for name in $(products $1); do echo $name; ssh cp-1 etcdctl get /$1/$name --print-value-only; done; }
          [ "$(values window)" = "$(values prices)" ] || found 'Another product differs.' 'Otro producto no coincide.'
    stableFor: 3s
  tea: { etcdKey: { key: /window/tea, sameAs: /prices/tea }, stableFor: 3s }
  jam: { etcdKey: { key: /window/jam, sameAs: /prices/jam }, stableFor: 3s }
  juice: { etcdKey: { key: /window/juice, sameAs: /prices/juice }, stableFor: 3s }
  milk: { etcdKey: { key: /window/milk, sameAs: /prices/milk }, stableFor: 3s }
hints:
  - { say: compare }
  - { say: cake, goals: [cake], until: { etcdKey: { key: /window/cake, sameAs: /prices/cake } } }
  - { say: command }
solutions:
  - ["ssh cp-1 'etcdctl del --prefix /window/; etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done'"]
  - ["ssh cp-1 'etcdctl put /window/bread 3.20; etcdctl put /window/tea 1.90; etcdctl put /window/jam 3.50; etcdctl put /window/juice 2.40; etcdctl del /window/cake'"]
  - ["ssh cp-1 'etcdctl put /prices/bread 3.50; etcdctl put /prices/egg 0.40; etcdctl del --prefix /window/; etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done'"]
weak:
  - say: backwards
    keepsOpen: jam
    when: [{ etcdKey: { key: /prices/jam } }, { etcdKey: { key: /prices/juice } }]
    run: ["ssh cp-1 'etcdctl del --prefix /prices/; etcdctl get --prefix /window/ | while read key; do read value; etcdctl put /prices/${key#/window/} $value; done'"]
  - say: friday
    when: [{ succeeds: "ssh cp-1 etcdctl get --prefix /prices/ | xargs | grep -qE 'bread 2.90|tea 2.00|cake 4.00'" }]
    run: ["ssh cp-1 'etcdctl put /prices/bread 2.90; etcdctl del --prefix /window/; etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done'"]
decoys:
  - ["ssh cp-1 'etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done'"]
  - ["ssh cp-1 'timeout 3 etcdctl watch --prefix /prices/ --rev=$(cat /root/window.revision)'"]
  - ["ssh cp-1 etcdctl defrag"]
  - ["ssh cp-1 'etcdctl put /window/bread 3.20; etcdctl put /window/tea 1.90; etcdctl put /window/jam 3.50; etcdctl del /window/cake'"]
  - ["ssh cp-1 'etcdctl del --prefix /window/; etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done; etcdctl put /prices/bread 2.90'"]
  - ["ssh cp-1 'etcdctl del --prefix /window/; etcdctl get --prefix /prices/ | while read key; do read value; etcdctl put /window/${key#/prices/} $value; done; etcdctl put /prices/egg 0.40'"]
presenter: { notes: true, checkpoints: [look, fix] }
