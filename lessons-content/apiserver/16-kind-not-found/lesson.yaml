id: kind-not-found
track: apiserver
level: 3
minutes: 9
prerequisites: [port-6443]
concepts: [API groups and versions, runtime-config, discovery, etcd]
skills: [api-server]
teaches: { commands: [kubectl api-versions, etcdctl get, ssh] }
needs: { commands: [kubectl get, kubectl apply, nano], terms: [CronJob, kubectl, pod, manifest] }
certs: [CKA/components, CKAD/api-deprecations]
mode: symptom
sources:
  - "talk 61: runtime-config=api/all=true"
  - "kubernetes-sigs/kubespray#1485: how to enable CronJob?"
world:
  cluster: small
  clock: "Tue 23:02"
  manifests: [cheese.yaml]
  settle: 20s
  breaks:
    - { at: 5s, clock: "Tue 23:10" }
    - { at: 105s, fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, find: "    - --secure-port=6443", replace: "    - --runtime-config=batch/v1=false\n    - --secure-port=6443" }
    - { at: 145s, clock: "Wed 06:30" }
picture: [machines, pods/app=cheese]
marks: { at: cp-1/kube-apiserver, en: CronJobs' API is off, es: API de CronJobs apagada }
changeLog:
  - { en: "Tue 23:10 rehearsal for the next cluster upgrade", es: "mar 23:10 ensayo de la próxima actualización del clúster" }
  - { en: "Tue 23:40 rehearsal over, settings restored", es: "mar 23:40 fin del ensayo, configuración restaurada" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [turning] }
  - { id: debrief }
goals:
  turning:
    podsReady: { selector: app=cheese, count: 1, owned: true, runs: wheels }
    and: [{ objects: { kind: pods, selector: app=cheese, where: { metadata: { ownerReferences: [{ $not: { kind: Job } }] } }, count: 0 } }]
    stableFor: 4s
hints:
  - { say: error }
  - { say: groups }
  - { say: stored }
  - { say: who }
  - { say: flag }
solutions:
  - ["ssh cp-1 etcdctl get /registry/cronjobs --prefix --keys-only", "ssh cp-1 sed -i /runtime-config/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
  - ["ssh cp-1 sed -i s#batch/v1=false#batch/v1=true# /etc/kubernetes/manifests/kube-apiserver.yaml"]
decoys:
  - ["kubectl apply -f cheese.yaml"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'"]
  - ["ssh cp-1 sed -i s#batch/v1=false#api/all=true,batch/v1=false# /etc/kubernetes/manifests/kube-apiserver.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
