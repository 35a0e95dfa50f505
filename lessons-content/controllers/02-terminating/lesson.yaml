id: terminating
track: controllers
level: 2
prerequisites: [controllers]
concepts: [finalizers, namespaces, garbage collection, deletion]
skills: [controllers]
teaches: { terms: [finalizer] }
needs: { commands: [kubectl get, kubectl -A, kubectl describe, kubectl -n, kubectl -o, kubectl edit, kubectl delete], terms: [API server, controller, kubectl, namespace, Service] }
certs: [CKA/components]
mode: fix
sources:
  - "kubernetes/kubernetes#19317, #60807: namespace stuck at Terminating"
  - "kubernetes/kubernetes, pkg/controller/namespace/deletion/namespaced_resources_deleter.go: Delete, deleteAllContent"
  - "kubernetes/apiserver, pkg/registry/generic/registry/store.go: updateForGracefulDeletionAndFinalizers, ShouldDeleteDuringUpdate"
  - "kubernetes/cloud-provider, controllers/service/controller.go: syncLoadBalancerIfNeeded"
world:
  cluster: small
  manifests: [trial.yaml]
  breaks:
    - { at: 5s, clock: "Tue 10:00", run: "kubectl delete namespace trial --wait=false" }
    - { at: 45s, clock: "Tue 10:55", run: "kubectl get namespace trial" }
picture: [close-up/controller, namespace/trial]
marks: { at: service/trial/front, en: no controller removes its finalizer, es: ningún controlador quita su finalizer }
changeLog:
  - { en: "Mon: cloud-controller-manager uninstalled; we have left the cloud", es: "lun: desinstalado cloud-controller-manager; dejamos la nube" }
  - { en: "Tue 10:00 namespace trial deleted", es: "mar 10:00 borrado el namespace trial" }
steps:
  - { id: look, show: [shell] }
  - { id: marked }
  - { id: promise, ask: { options: [gone, refused, stays], answer: stays, observeAt: force, shownBy: [LoadBalancer] } }
  - { id: force }
  - { id: fix, goals: [gone, clean] }
  - { id: short-cut, ask: { options: [with-it, collected, stored], answer: stored, observeAt: debrief } }
  - { id: debrief }
goals:
  gone: { object: { target: namespace/trial, path: metadata.name, equals: "<none>" }, stableFor: 3s }
  clean: { object: { target: service/trial/front, path: metadata.name, equals: "<none>" }, stableFor: 3s }
hints:
  - { when: { run: "/finalize" }, say: ghost }
  - { say: where, goals: [clean] }
  - { say: left, goals: [clean] }
  - { say: finalizer, goals: [clean] }
  - { say: who, goals: [clean] }
  - { say: command, goals: [clean] }
solutions:
  - ["kubectl patch service front -n trial --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"]
  - ["kubectl patch service front -n trial --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"]
weak:
  - say: etcd
    when: [{ run: "etcdctl … del" }]
    run: ["ssh cp-1 etcdctl del /registry/services/specs/trial/front"]
decoys:
  - ["kubectl delete namespace trial --force --grace-period=0 --wait=false"]
  - ["kubectl delete service front -n trial --force --grace-period=0 --wait=false"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'"]
  - ["kubectl get namespace trial -o json | sed 's/\"kubernetes\"//' > trial.json", "kubectl replace --raw /api/v1/namespaces/trial/finalize -f trial.json"]
presenter: { notes: true, checkpoints: [look, fix] }
