id: terminating
track: controllers
level: 2
minutes: 8
prerequisites: [first-look]
concepts: [finalizers, namespaces, garbage collection, deletion]
certs: [CKA/components]
mode: fix
sources:
  - "kubernetes/kubernetes#19317, #60807: namespace stuck at Terminating"
world:
  cluster: small
  manifests: [trial.yaml]
  timeline:
    - { at: 5s, clock: "Tue 10:00", run: "kubectl delete namespace trial --wait=false" }
    - { at: 45s, clock: "Tue 10:55", run: "kubectl get namespace trial" }
picture: [namespace/trial, cause:service/trial/front]
changeLog:
  - { en: "Mon: cluster moved out of the cloud; cloud-controller-manager uninstalled", es: "lun: el clúster sale de la nube; cloud-controller-manager desinstalado" }
  - { en: "Tue 10:00 trial period is over: namespace trial deleted", es: "mar 10:00 se acabó el periodo de prueba: borrado el namespace trial" }
steps:
  - { id: look, show: [shell] }
  - { id: predict, ask: { options: [gone, pods, nothing], answer: nothing, observeAt: evidence, shownBy: ["Status: Terminating"] } }
  - { id: evidence }
  - { id: suspect, ask: { options: [slow, dead-manager, absent], answer: absent, evidence: ["service.kubernetes.io/load-balancer-cleanup", "finalizers remaining"], observeAt: fix } }
  - { id: fix, goals: [gone, clean] }
  - { id: debrief }
goals:
  gone: { object: { target: namespace/trial, path: metadata.name, equals: "<none>" }, stableFor: 3s }
  clean: { object: { target: service/trial/front, path: metadata.name, equals: "<none>" }, stableFor: 3s }
hints:
  - { when: { run: "/finalize" }, say: ghost }
  - { when: { notRun: "describe n" }, say: where, goals: [clean] }
  - { say: who, goals: [clean] }
  - { say: command, goals: [clean] }
solutions:
  - ["kubectl patch service front -n trial --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"]
  - ["kubectl patch service front -n trial --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"]
decoys:
  - ["kubectl delete namespace trial --force --grace-period=0 --wait=false"]
  - ["kubectl delete service front -n trial --force --grace-period=0 --wait=false"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'"]
  - ["kubectl get namespace trial -o json | sed 's/\"kubernetes\"//' > trial.json", "kubectl replace --raw /api/v1/namespaces/trial/finalize -f trial.json"]
presenter: { notes: true, checkpoints: [look, fix] }
