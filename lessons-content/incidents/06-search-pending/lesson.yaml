id: search-pending
track: incidents
level: 2
minutes: 8
prerequisites: [fits-nowhere]
concepts: [CronJob, Job, requests, concurrencyPolicy]
skills: [jobs, pending-pods]
needs: { commands: [kubectl get, kubectl describe, kubectl -l, kubectl -o, kubectl logs, kubectl explain, kubectl edit, kubectl delete], terms: [Deployment, kubectl, pod, CronJob, node] }
certs: [CKA/resource-usage, CKA/pod-placement, CKAD/workload-types]
mode: incident
sources: ["Universe 2017: search and reporting outage", "Zalando 2019: CronJobs"]
world:
  cluster: small
  clock: "Sat 07:59"
  manifests: [search.yaml, index.yaml]
  settle: 10s
  breaks: [{ at: 180s, run: "kubectl scale deployment search --replicas=5" }]
picture: [deployment/search, nodes, "cause:cronjob/new-index"]
marks: { at: cronjob/new-index, en: stuck Jobs pile up and reserve all CPU, es: se acumulan Jobs atascados que reservan la CPU }
changeLog:
  - { en: "last week: a third worker node, because search had no room", es: "la semana pasada: un tercer nodo, porque search no tenía espacio" }
  - { en: "07:59 new-index: rebuilds the list of books every minute; each book can be sold only once", es: "07:59 new-index: rehace la lista de libros cada minuto; cada libro se vende una sola vez" }
  - { en: "08:00 warehouse: closed for stocktaking until Monday; its server is off", es: "08:00 warehouse: almacén cerrado por inventario hasta el lunes; su servidor está apagado" }
  - { en: "08:02 search: two more pods for Saturday", es: "08:02 search: dos pods más para el sábado" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [search] }
  - { id: debrief, picture: [close-up/scheduler, deployment/search] }
goals:
  search:
    podsReady: { namespace: default, selector: app=search, count: 5, owned: true }
    and:
      - { like: { target: cronjob/new-index, has: { spec: { schedule: { $any: ["* * * * *", "*/1 * * * *", { $has: "* * * * 1" }, { $has: "* * * * MON" }] } } } } }
      - { object: { target: cronjob/new-index, path: spec.jobTemplate, has: warehouse/books } }
    stableFor: 10s
forbid: [{ deleted: cronjob/new-index }]
hints:
  - { when: { run: "Forbid", goal: search, met: false }, say: old }
  - { when: { run: "suspend", goal: search, met: false }, say: old }
  - { when: { notRun: "describe" }, say: reason }
  - { when: { notRun: "logs" }, say: holders }
  - { say: policy }
  - { say: both }
solutions:
  - ["kubectl logs -l app=new-index --tail=1", "kubectl patch cronjob new-index -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'", "kubectl delete jobs -l app=new-index"]
  - ["kubectl delete jobs -l app=new-index", "kubectl patch cronjob new-index -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"activeDeadlineSeconds\":45}}}}'"]
staysBroken: [pod/new-index]   # the warehouse is closed until Monday
weak:
  - say: again
    keepsOpen: search
    when:
      - { object: { target: cronjob/new-index, path: spec.concurrencyPolicy, equals: Allow } }
      - { object: { target: cronjob/new-index, path: spec.suspend, equals: "false" } }
      - { like: { target: cronjob/new-index, has: { spec: { jobTemplate: { spec: { activeDeadlineSeconds: { $any: [null, { $atLeast: 301 }] } } } } } } }
      - { like: { target: cronjob/new-index, has: { spec: { jobTemplate: { spec: { template: { spec: { activeDeadlineSeconds: { $any: [null, { $atLeast: 301 }] } } } } } } } } }
      - { like: { target: cronjob/new-index, has: { spec: { schedule: { $any: ["* * * * *", "*/1 * * * *"] } } } } }
      - { objects: { kind: resourcequotas, count: 0 } }
      - { object: { target: cronjob/new-index, path: spec.jobTemplate, has: "until wget" } }
      - { object: { target: cronjob/new-index, path: spec.jobTemplate, has: priorityClassName }, met: false }
      - { object: { target: deployment/search, path: spec.template.spec.priorityClassName, equals: "<none>" } }
    run: ["kubectl delete jobs --all"]
  - say: asleep
    keepsOpen: search
    when: [{ object: { target: cronjob/new-index, path: spec.suspend, equals: "true" } }]
    run: ["kubectl patch cronjob new-index -p '{\"spec\":{\"suspend\":true}}'", "kubectl delete jobs --all"]
decoys:
  - ["kubectl patch cronjob new-index -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'"]
  - ["kubectl patch cronjob new-index -p '{\"spec\":{\"suspend\":true}}'"]
  - ["kubectl rollout restart deployment search"]
  - ["kubectl delete cronjob new-index"]
  - ["kubectl delete jobs -l app=new-index", "kubectl patch cronjob new-index -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"activeDeadlineSeconds\":3600}}}}'"]
presenter: { notes: true, checkpoints: [page, fix] }
