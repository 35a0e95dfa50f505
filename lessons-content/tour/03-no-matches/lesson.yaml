id: no-matches
track: tour
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [apiVersion, API removals, kubectl explain, CronJob]
skills: [manifests]
teaches: { commands: [kubectl api-resources] }
needs: { commands: [kubectl apply, kubectl create, kubectl logs, kubectl explain, nano], terms: [container, CronJob, kubectl, manifest, Job] }
certs: [CKAD/api-deprecations]
mode: symptom
sources: ["hetznercloud/hcloud-cloud-controller-manager#24", "helm/helm#7219"]
world:
  cluster: small
  clock: "Mon 07:40"
  settle: 5s
  files: [bell.yaml]
picture: [cronjob/bell]
marks: { at: cronjob/bell, en: bell.yaml uses the removed batch/v1beta1, es: "bell.yaml usa batch/v1beta1, ya retirada" }
changeLog:
  - { en: "Sunday: the school has moved to a new cluster; files copied, nothing changed in them", es: "domingo: la escuela se mudó a un clúster nuevo; archivos copiados, sin cambiar nada en ellos" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [there, rings] }
  - { id: debrief }
goals:
  there:
    like: { target: cronjob/bell, has: { spec: { $any: [{ schedule: "0 8 * * 1-5" }, { schedule: "0 8 * * MON-FRI" }, { schedule: "0 8 * * mon-fri" }], suspend: false } } }
    stableFor: 1s
  rings: { log: { pods: default/, has: "RIIING" }, stableFor: 1s }
hints:
  - { when: { goal: there, met: true }, say: ring, goals: [rings] }
  - { say: kind, goals: [there] }
  - { say: ask, goals: [there] }
  - { say: compare, goals: [there] }
  - { say: line, goals: [there] }
solutions:
  - ["sed -i 's/v1beta1/v1/' bell.yaml", "kubectl apply -f bell.yaml", "kubectl create job test --from=cronjob/bell"]
weak:
  - say: file
    when: [{ manifest: { path: /root/bell.yaml, target: cronjob/bell }, met: false }]
    run: ["kubectl create cronjob bell --image=busybox:1.36 --schedule='0 8 * * 1-5' -- echo 'RIIING!'", "kubectl create job try --from=cronjob/bell"]
  - say: other
    keepsOpen: rings
    when: [{ objects: { kind: jobs, where: { metadata: { ownerReferences: [{ kind: CronJob, name: bell }] } }, count: 0 } }]
    run: ["sed -i 's/v1beta1/v1/' bell.yaml", "kubectl apply -f bell.yaml", "kubectl create job test --image=busybox:1.36 -- echo RIIING"]
decoys:
  - ["kubectl apply -f bell.yaml --validate=false"]
  - ["kubectl create -f bell.yaml"]
  - ["sed -i 's/v1beta1/v2/' bell.yaml", "kubectl apply -f bell.yaml"]
  - ["sed -i 's/v1beta1/v1/' bell.yaml", "kubectl apply -f bell.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
