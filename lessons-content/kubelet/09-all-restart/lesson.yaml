id: all-restart
track: kubelet
level: 2
prerequisites: [impatient-probe]
concepts: [liveness probe, readiness probe, dependencies, CrashLoopBackOff]
skills: [probes]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, nano], terms: [Deployment, kubectl, pod, replica] }
certs: [CKA/self-healing, CKAD/probes]
mode: symptom
sources:
  - "mozmeao/infra#660"
  - "kubernetes, pkg/kubelet/prober/worker.go: doProbe"
world:
  cluster: small
  clock: "13:30"
  settle: 90s
  manifests: [orders.yaml, cafe.yaml]
  breaks:
    - { at: 15s, clock: "14:00", run: "kubectl scale deployment orders --replicas=0" }
picture: [deployment/cafe, close-up/kubelet]
marks: { at: deployment/cafe, en: "liveness probe calls orders, which is off", es: "su sonda llama a orders, que está apagado" }
changeLog:
  - { en: "14:00 orders: closed for an hour, its database is being moved; announced and agreed", es: "14:00 orders: cerrado una hora, se está mudando su base de datos; avisado y acordado" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [open, moving] }
  - { id: debrief }
goals:
  open:
    podsReady: { namespace: default, selector: app=cafe, count: 3, of: deployment/cafe, runs: httpd }
    and:
      - experiment:
          on: deployment/cafe
          run: |
            hang; restarts_within 300 || found \
              'In a copy of your cluster, a pod of cafe hung, and five minutes later it had not been restarted.' \
              'En una copia de tu clúster, un pod de cafe se colgó, y a los cinco minutos seguía sin reiniciarse.'
    stableFor: 35s
  moving: { object: { target: deployment/orders, path: spec.replicas, equals: "0" }, stableFor: 0s }
forbid: [{ deleted: deployment/orders }, { deleted: deployment/cafe }]
shortCuts: { recreate: remark }
hints:
  - { when: { goal: moving, met: false }, say: leave-it }
  - { when: { notRun: events }, say: who }
  - { say: probe }
  - { say: about-itself }
  - { say: field }
solutions:
  - ["sed -i 's#http://orders#http://localhost:8080#' cafe.yaml", "kubectl apply -f cafe.yaml"]
  - ["kubectl patch deployment cafe -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"cafe\",\"livenessProbe\":{\"exec\":null,\"httpGet\":{\"path\":\"/\",\"port\":8080}}}]}}}}'"]
staysBroken: [service/orders]   # closed for maintenance
weak:
  - say: patience
    keepsOpen: open
    when: [{ like: { target: deployment/cafe, has: { spec: { template: { spec: { containers: [{ livenessProbe: { $has: orders } }] } } } } } }]
    run: ["kubectl patch deployment cafe -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"cafe\",\"livenessProbe\":{\"failureThreshold\":40}}]}}}}'"]
decoys:
  - ["kubectl rollout restart deployment cafe"]
  - ["kubectl scale deployment cafe --replicas=6"]
  - ["kubectl scale deployment orders --replicas=1"]
  - ["kubectl patch deployment cafe --type=json -p '[{\"op\":\"move\",\"from\":\"/spec/template/spec/containers/0/livenessProbe\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
  - ["kubectl patch deployment cafe --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/livenessProbe\"}]'"]
  - ["sed -i 's#wget, .*orders\"#\"true\"#' cafe.yaml", "kubectl apply -f cafe.yaml"]
  - ["kubectl patch deployment cafe -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"cafe\",\"livenessProbe\":{\"exec\":null,\"httpGet\":{\"path\":\"/\",\"port\":8080},\"failureThreshold\":99999}}]}}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
