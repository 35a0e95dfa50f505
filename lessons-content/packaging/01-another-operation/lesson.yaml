id: another-operation
track: packaging
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [Helm, releases, revisions, rollback]
skills: [helm]
teaches: { commands: [helm status, helm name] }
needs: { commands: [helm upgrade, kubectl get, kubectl -l, kubectl -o, helm history, helm rollback], terms: [node, pod, kubectl, Secret] }
certs: [CKA/helm-kustomize, CKAD/helm]
mode: fix
sources: ["helm/helm#8987", "helm/helm#10599"]
world:
  cluster: small
  clock: "17:05"
  settle: 12s
  files: [Chart.yaml, values.yaml, website.yaml, premiere.yaml]
  breaks:
    - { at: 1s, run: "mkdir -p cinema/templates && mv Chart.yaml values.yaml cinema && mv website.yaml cinema/templates" }
    - { at: 2s, run: "helm install cinema ./cinema --wait" }
    - { at: 8s, clock: "17:22", run: "timeout -s KILL 1 helm upgrade cinema ./cinema --set replicas=3 --wait" }
    - { at: 12s, clock: "17:50" }
picture: [release/cinema, deployment/cinema]
marks: { at: release/cinema, en: revision 2 is stuck in pending-upgrade, es: la revisión 2 quedó en pending-upgrade }
changeLog:
  - { en: "17:22 cinema: upgrade to three pods (Nora, from the train)", es: "17:22 cinema: upgrade a tres pods (Nora, desde el tren)" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [two, three, none], answer: three, observeAt: suspect } }
  - { id: suspect, ask: { options: [colleague, pods, note], answer: note, evidence: ["pending-upgrade"], observeAt: fix } }
  - { id: secrets }
  - { id: fix, goals: [film, deployed] }
  - { id: debrief }
goals:
  film:
    object: { target: deployment/cinema, path: metadata.annotations.tonight, equals: "Night of the Penguins, 21:00, first showing" }
    and:
      - { succeeds: "helm get manifest cinema | grep -q Penguins" }
    stableFor: 3s
  deployed: { release: { name: cinema }, stableFor: 3s }
shortCuts: { recreate: remark }
hints:
  - { when: { release: { name: cinema } }, say: upgrade, goals: [film] }
  - { when: { notRun: "history" }, say: where, goals: [deployed] }
  - { say: back, goals: [deployed] }
  - { say: command, goals: [deployed] }
solutions:
  - ["helm history cinema", "helm rollback cinema 1", "helm upgrade cinema ./cinema -f premiere.yaml"]
  - ["helm rollback cinema", "helm upgrade cinema ./cinema -f premiere.yaml"]
weak:
  - say: forgotten
    when: [{ run: "delete secret" }]
    run: ["kubectl delete secret sh.helm.release.v1.cinema.v2", "helm upgrade cinema ./cinema -f premiere.yaml"]
  - say: closed
    when: [{ run: "uninstall" }]
    run: ["helm uninstall cinema", "helm install cinema ./cinema -f premiere.yaml"]
decoys:
  - ["helm upgrade cinema ./cinema -f premiere.yaml"]
  - ["helm rollback cinema 1"]
  - ["kubectl rollout restart deployment cinema", "helm upgrade cinema ./cinema -f premiere.yaml"]
  - ["kubectl patch deployment cinema --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/args/0\",\"value\":\"-text=Tonight: Night of the Penguins, 21:00, first showing\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
