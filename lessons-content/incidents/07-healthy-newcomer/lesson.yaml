id: healthy-newcomer
track: incidents
level: 2
minutes: 9
prerequisites: [fits-nowhere]
concepts: [PriorityClass, preemption, requests, Events]
skills: [placement]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl -o, kubectl create, kubectl edit], terms: [Deployment, kubectl, pod] }
certs: [CKA/pod-placement, CKA/resource-usage, CKAD/resource-requirements]
mode: incident
sources: ["Grafana 2019: how a production outage was caused using Kubernetes pod priorities", "SREGym priority_preemption_cascade"]
world:
  cluster: small
  clock: "09:00"
  manifests: [tickets.yaml]
  files: [tickets.yaml, quiz.yaml, classes.yaml]
  breaks:
    - { at: 2s, clock: "13:10", run: "kubectl apply -f classes.yaml" }
    - { at: 5s, clock: "13:50", run: "kubectl apply -f quiz.yaml" }
    - { at: 25s, clock: "13:54" }
picture: [deployment/tickets, nodes, "cause:deployment/quiz"]
marks: { at: deployment/tickets, en: quiz has higher priority and preempts tickets, es: quiz tiene más prioridad y desaloja a tickets }
changeLog:
  - { en: "13:10 cluster: pods have priorities now; those that already run keep running as they are", es: "13:10 clúster: los pods ya tienen prioridades; los que ya corren siguen como están" }
  - { en: "13:30 tickets: newspaper advert for the Christmas show", es: "13:30 tickets: anuncio en el periódico del espectáculo de Navidad" }
  - { en: "13:50 quiz: new little game for the website, two pods; healthy from the start", es: "13:50 quiz: un jueguito nuevo para la web, dos pods; sano desde el principio" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [tickets] }
  - { id: debrief }
goals:
  tickets: { podsReady: { namespace: default, selector: app=tickets, count: 9, owned: true }, stableFor: 10s }
forbid: [{ deleted: deployment/quiz }, { deleted: deployment/tickets }]
shortCuts: { recreate: refuse }
hints:
  - { when: { run: "rollout restart deployment tickets", goal: tickets, met: false }, say: restarted }
  - { when: { run: "delete priorityclass", goal: tickets, met: false }, say: kept }
  - { when: { notRun: "events" }, say: outlives }
  - { say: compare }
  - { say: classes }
  - { say: ways }
solutions:
  - - "kubectl events --types=Normal | grep Preempted"
    - "kubectl create priorityclass box-office --value=1000000"
    - "kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"box-office\"}}}}'"
  - ["sed -i s/important/standard/ quiz.yaml", "kubectl apply -f quiz.yaml", "kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"important\"}}}}'"]
staysBroken: [deployment/quiz]   # it has to give way
weak:
  - say: next
    keepsOpen: tickets
    when:
      - { objects: { kind: pods, selector: app=tickets, where: { spec: { priority: { $not: { $atLeast: 100000 } } } }, count: 0 }, met: false }
      - { like: { target: priorityclass/important, has: { value: 100000, preemptionPolicy: { $not: Never } } } }
    run: ["kubectl set resources deployment quiz --requests=cpu=100m"]
  - say: highest
    when: [{ objects: { kind: pods, selector: app=tickets, where: { spec: { priority: { $atLeast: 1000000000 } } }, count: 0 }, met: false }]
    run: ["kubectl create priorityclass box-office --value=1000000000", "kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"box-office\"}}}}'"]
decoys:
  - ["kubectl rollout restart deployment tickets"]
  - ["kubectl delete priorityclass standard important"]
  - ["kubectl delete pod -l app=quiz"]
  - ["kubectl scale deployment tickets --replicas=12"]
  - ["kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"important\"}}}}'"]
  - ["kubectl set resources deployment quiz --requests=cpu=100m", "kubectl create priorityclass box-office --value=1001", "kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"box-office\"}}}}'"]
presenter: { notes: true, checkpoints: [page, fix] }
