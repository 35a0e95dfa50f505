id: two-hours-late
track: controllers
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [CronJob, Job, schedule, time zones]
skills: [jobs]
teaches: { commands: [ssh] }
needs: { commands: [kubectl get, kubectl -o, kubectl edit, kubectl label], terms: [CronJob, Job, kubectl, controller, label] }
certs: [CKAD/workload-types, KCNA/core-concepts]
mode: fix
sources: ["digitalocean/DOKS#12", "kubernetes/kubernetes#47202"]
world:
  cluster: small
  clock: "Thu 20:00"
  settle: 2s
  manifests: [bread.yaml]
  breaks:
    - { at: 0s, clock: "Fri 03:00", run: "kubectl label cronjob bread shop=harbour" }
    - { at: 4s, clock: "Sat 00:59" }
picture: [cronjob/bread]
marks: { at: cronjob/bread, en: "no timeZone, so 03:00 means UTC", es: "sin timeZone: las 03:00 son UTC" }
changeLog:
  - { en: "Thu bread: prints the bakers' orders every night at 3:00", es: "jue bread: imprime los pedidos todas las noches a las 3:00" }
  - { en: "Fri the bakers report that the list came at 5:00", es: "vie los panaderos avisan de que la lista llegó a las 5:00" }
steps:
  - { id: look, holdClock: true, show: [cluster, shell] }
  - { id: predict, holdClock: true, ask: { options: [three, five, one], answer: one, observeAt: try, shownBy: ["UTC"] } }
  - { id: try, holdClock: true }
  - { id: suspect, holdClock: true, ask: { options: [bakers, printer, both], answer: both, evidence: ["T03:00:0"], observeAt: fix } }
  - { id: fix, holdClock: true, goals: [tonight] }
  - { id: debrief }
goals:
  tonight: { object: { target: cronjob/bread, path: status.lastScheduleTime, equals: "2026-01-03T01:00:00Z" }, stableFor: 1s }
forbid: [{ deleted: cronjob/bread }]
hints:
  - { when: { run: "create job" }, say: by-hand }
  - { when: { object: { target: cronjob/bread, path: spec.timeZone, equals: Asia/Beirut } }, say: wait }
  - { say: clocks }
  - { say: field }
  - { say: name }
solutions:
  - ["kubectl patch cronjob bread -p '{\"spec\":{\"timeZone\":\"Asia/Beirut\"}}'"]
  - ["sleep 120", "kubectl patch cronjob bread -p '{\"spec\":{\"timeZone\":\"Asia/Beirut\"}}'", "kubectl label cronjob bread late=yes"]
weak:
  - say: until-march
    keepsOpen: tonight
    when: [{ like: { target: cronjob/bread, has: { spec: { schedule: { $any: ["0 3 * * *", "0 03 * * *", "00 3 * * *", "00 03 * * *"] } } } }, met: false }]
    run: ["kubectl patch cronjob bread -p '{\"spec\":{\"schedule\":\"0 1 * * *\"}}'"]
  - say: until-march
    keepsOpen: tonight
    when: [{ like: { target: cronjob/bread, has: { spec: { timeZone: Asia/Beirut } } }, met: false }]
    run: ["kubectl patch cronjob bread -p '{\"spec\":{\"timeZone\":\"Etc/GMT-2\"}}'"]
decoys:
  - ["kubectl create job now --from=cronjob/bread"]
  - ["kubectl patch cronjob bread -p '{\"spec\":{\"schedule\":\"0 5 * * *\"}}'"]
  - ["kubectl patch cronjob bread -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"list\",\"env\":[{\"name\":\"TZ\",\"value\":\"Asia/Beirut\"}]}]}}}}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
