id: first-job
track: basics
level: 1
mode: learn
prerequisites: [requests-and-limits]
minutes: 7
concepts: [Job, CronJob]
skills: [jobs]
certs: [CKAD/workload-types, KCNA/core-concepts]
teaches:
  commands: [kubectl create job, kubectl create cronjob]
  terms: [Job, CronJob]
needs:
  commands: [kubectl get, kubectl logs, kubectl create, kubectl apply, kubectl delete, kubectl -l, nano]
  terms: [Deployment, pod, container, image, kubectl, manifest, label]
world:
  cluster: |
    workers: 1
    images:
      cafe/backup:1.0: { logs: [saved 214 orders], exits: { after: 3s } }
      cafe/report:1.0: { logs: ["sold today: 96 espressos, 41 teas, 12 brownies"], exits: { after: 4s } }
      cafe/invoices:1.0: { needs: [MONTH], logs: [sent 7 invoices], exits: { after: 3s } }
  manifests: [backup.yaml]
  files: [invoices.yaml]
  settle: 40s
picture: [job/backup]
controls: []
steps:
  - { id: see }
  - id: create
    picture: [job/report]
    goals: [reported]
    solution: ["kubectl create job report --image=cafe/report:1.0"]
    decoys: [["kubectl run report --image=cafe/report:1.0"], ["kubectl create job report --image=cafe/backup:1.0"]]
  - { id: often, picture: [cronjob/save] }
  - id: nightly
    picture: [cronjob/nightly]
    goals: [scheduled]
    solution: ["kubectl create cronjob nightly --image=cafe/report:1.0 --schedule='30 22 * * *'"]
    decoys: [["kubectl create cronjob nightly --image=cafe/report:1.0 --schedule='22 3 * * *'"]]
  - { id: predict, picture: [job/invoices], ask: { options: [once, three, forever], answer: three, observeAt: fail } }
  - { id: fail }
  - id: fix
    goals: [sent]
    marks: { at: job/invoices, en: the variable MONTH is misspelled, es: la variable MONTH está mal escrita }
  - { id: debrief }
goals:
  reported:
    object: { target: job/report, path: "status.conditions[type=Complete].status", equals: "True" }
    and:
      - { log: { pods: default/report-, has: sold today } }
      - { like: { target: job/report, has: { spec: { template: { spec: { containers: [{ image: "cafe/report:1.0", command: null }] } } } } } }
    stableFor: 0s
  scheduled:
    like: { target: cronjob/nightly, has: { spec: { $any: [{ schedule: "30 22 * * *" }, { schedule: "30 22 * * 0-6" }, { schedule: "30 22 */1 * *" }], suspend: false } } }
    and:
      - { like: { target: cronjob/nightly, has: { spec: { jobTemplate: { spec: { template: { spec: { containers: [{ image: "cafe/report:1.0", command: null }] } } } } } } } }
    stableFor: 0s
  sent:
    object: { target: job/invoices, path: "status.conditions[type=Complete].status", equals: "True" }
    and:
      - { log: { pods: default/invoices-, has: sent 7 invoices } }
      - { like: { target: job/invoices, has: { spec: { template: { spec: { containers: [{ image: "cafe/invoices:1.0", command: null }] } } } } } }
    stableFor: 0s
hints:
  - { say: wrong, goals: [reported], when: { exists: job/report } }
  - { say: create, goals: [reported] }
  - { say: order, goals: [scheduled] }
  - { say: change, goals: [scheduled] }
  - { say: log, goals: [sent] }
  - { say: again, goals: [sent] }
solutions:
  - ["sed -i 's/MOTNH/MONTH/' invoices.yaml", "kubectl delete job invoices", "kubectl apply -f invoices.yaml"]
weak:
  - say: file
    when: [{ manifest: { path: /root/invoices.yaml, target: job/invoices, has: { spec: { template: { spec: { containers: [{ env: [{ name: MONTH }] }] } } } } }, met: false }]
    run: ["kubectl delete job invoices", "sed 's/MOTNH/MONTH/' invoices.yaml | kubectl apply -f -"]
decoys:
  - ["sed -i 's/MOTNH/MONTH/' invoices.yaml", "kubectl apply -f invoices.yaml"]
  - ["kubectl delete job invoices", "kubectl apply -f invoices.yaml"]
  - ["kubectl delete job invoices", "kubectl create job invoices --image=busybox:1.36 -- true"]
