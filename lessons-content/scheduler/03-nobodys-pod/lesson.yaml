id: nobodys-pod
track: scheduler
level: 2
minutes: 7
prerequisites: [fits-nowhere]
concepts: [schedulerName, scheduler profiles, binding, events]
skills: [pending-pods]
needs: { commands: [kubectl get, kubectl -n, kubectl run, kubectl -o, kubectl edit], terms: [Deployment, event, kubectl, pod, node, scheduler] }
certs: [CKA/pod-placement]
mode: symptom
sources:
  - "talk 80: Watches pod requests"
  - "talk 89: --scheduler-name"
  - "kubernetes/website#36424"
world:
  cluster: small
  files: [report.yaml]
  breaks:
    - { at: 5s, clock: "17:30", run: "kubectl apply -f report.yaml" }
picture: [deployment/report, nodes]
marks: { at: deployment/report, en: "asks for night-scheduler, which does not exist", es: "pide night-scheduler, que no existe" }
changeLog:
  - { en: "17:30 report: new, for the night shift; the file is on your laptop", es: "17:30 report: nuevo, para el turno de noche; el archivo está en tu laptop" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [running] }
  - { id: debrief, picture: [close-up/scheduler, deployment/report] }
goals:
  running:
    podsReady: { namespace: default, selector: app=report, count: 2, of: deployment/report }
    and:
      - { like: { target: deployment/report, has: { spec: { template: { spec: { nodeName: null } } } } } }
    stableFor: 3s
shortCuts: { recreate: right }
hints:
  - { when: { notRun: "kube-system" }, say: scheduler }
  - { when: { notRun: "kubectl run" }, say: compare }
  - { when: { notRun: "schedulerName" }, say: difference }
  - { say: name }
  - { say: command }
solutions:
  - ["kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"schedulerName\":\"default-scheduler\"}}}}'"]
  - ["sed -i /schedulerName/d report.yaml", "kubectl replace -f report.yaml"]
weak:
  - say: bound
    keepsOpen: running
    when:
      - { object: { target: deployment/report, path: spec.template.spec.schedulerName, equals: night-scheduler } }
      - { exists: deployment/kube-system/night-scheduler, met: false }
      - { setting: { of: cp-1/kube-scheduler, name: --config, equals: <none> } }
    run: ["for pod in $(kubectl get pods -l app=report -o jsonpath='{.items[*].metadata.name}'); do echo '{\"apiVersion\":\"v1\",\"kind\":\"Binding\",\"metadata\":{\"name\":\"'$pod'\"},\"target\":{\"kind\":\"Node\",\"name\":\"node-1\"}}' | kubectl create --raw /api/v1/namespaces/default/pods/$pod/binding -f -; done"]
decoys:
  - ["kubectl rollout restart deployment report"]
  - ["kubectl delete pod -l app=report --wait=false"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler)'"]
  - ["kubectl scale deployment report --replicas=5"]
presenter: { notes: true, checkpoints: [look, fix] }
