id: db-not-found
track: addons
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [namespaces, DNS, Service]
skills: [service-names, namespaces]
needs: { commands: [kubectl get, kubectl logs, kubectl -A, kubectl exec, kubectl edit], terms: [Deployment, kubectl, pod, probe] }
certs: [CKA/coredns, CKAD/services]
mode: symptom
sources: ["talk 106: DNS", "K8sQuest 23", "K8sQuest 27"]
world:
  cluster: single
  seed: 12
  settle: 8s
  clock: "07:50"
  manifests: [db.yaml, board.yaml]
  breaks:
    - { at: 5s, run: "kubectl create namespace kitchen && kubectl delete -f db.yaml && kubectl apply -n kitchen -f db.yaml" }
    - { at: 22s, clock: "08:05" }
picture: [deployment/board, "cause:service/kitchen/db"]
marks: { at: deployment/board, en: db moved to the namespace kitchen, es: db pasó al namespace kitchen }
changeLog:
  - { en: "07:50 kitchen: tidied up, everything that belongs to it is in one place now", es: "07:50 cocina: limpieza general, ahora todo lo suyo está en un solo sitio" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [lunch] }
  - { id: debrief }
goals:
  lunch: { podsReady: { namespace: default, selector: app=board, count: 1, owned: true, runs: wget, probe: /tmp/menu }, stableFor: 8s }
forbid: [{ deleted: deployment/kitchen/db }, { deleted: service/kitchen/db }]
shortCuts: { recreate: remark }
hints:
  - { when: { notRun: "-A" }, say: where }
  - { say: search }
  - { say: name }
  - { say: field }
solutions:
  - ["kubectl get services -A", "kubectl set env deployment/board DB=db.kitchen"]
  - ["kubectl set env deployment/board DB=db.kitchen.svc.cluster.local"]
  - ["kubectl create service externalname db --external-name=db.kitchen.svc.cluster.local"]
  - ["sed -i 's/value: db }/value: db.kitchen }/' board.yaml", "kubectl apply -f board.yaml"]
weak:
  - say: address
    keepsOpen: lunch
    when: [{ object: { target: deployment/board, path: "spec.template.spec.containers[0].env[name=DB]", has: '"value":"10.' } }]
    run: ["kubectl set env deployment/board DB=$(kubectl get service db -n kitchen -o jsonpath='{.spec.clusterIP}')"]
  - say: second
    keepsOpen: lunch
    when: [{ exists: deployment/db }]
    run: ["kubectl apply -f db.yaml"]
decoys:
  - ["kubectl rollout restart deployment board"]
  - ["kubectl rollout restart deployment db -n kitchen"]
  - ["kubectl rollout restart deployment coredns -n kube-system"]
  - ["kubectl patch deployment board --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
