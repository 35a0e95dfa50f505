id: two-idle-schedulers
track: scheduler
level: 3
minutes: 10
prerequisites: [nobodys-pod, rbac-forbidden]
concepts: [leader election, Lease, second scheduler, RBAC]
skills: [controllers]
needs: { commands: [kubectl describe, kubectl get, kubectl -n, kubectl -l, kubectl logs, kubectl -o, kubectl create], terms: [Deployment, kubectl, pod, scheduler, Secret] }
certs: [CKA/components, CKA/pod-placement, CKA/rbac]
mode: symptom
sources: ["talk 84: Deployment: Deployment", "talk 87: --leader-elect", "pingcap/tidb-operator#1413"]
world:
  cluster: small
  clock: "21:00"
  settle: 4s
  files: [star-scheduler.yaml, nebula.yaml]
  breaks:
    - { at: 0s, run: "kubectl apply -f star-scheduler.yaml" }
    - { at: 10s, clock: "22:00", run: "kubectl apply -f nebula.yaml" }
    - { at: 14s, clock: "22:10" }
picture: [deployment/nebula, deployment/kube-system/star-scheduler]
marks: { at: deployment/kube-system/star-scheduler, en: "may not read its Lease: no leader", es: "no puede leer su Lease: sin líder" }
changeLog:
  - { en: "21:00 observatory: a scheduler of its own for pictures of the sky; two pods, for safety", es: "21:00 observatorio: un scheduler propio para las fotos del cielo; dos pods, por seguridad" }
  - { en: "22:00 nebula: first clear night in weeks", es: "22:00 nebula: primera noche despejada en semanas" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [running] }
  - { id: debrief }
goals:
  running:
    podsReady: { namespace: default, selector: app=nebula, count: 2, of: deployment/nebula }
    and:
      - { rights: { as: "system:serviceaccount:kube-system:star-scheduler", about: [secrets], only: [] } }
    stableFor: 3s
forbid:
  - { canI: { as: "system:serviceaccount:kube-system:star-scheduler", verb: get, resource: secrets, namespace: kube-system } }
shortCuts: { allRights: refuse }
hints:
  - { when: { run: "restart" }, say: restarted }
  - { when: { notRun: "logs" }, say: where }
  - { say: leader }
  - { say: rights }
  - { say: lease }
  - { say: role }
solutions:
  - - "kubectl create role star-lease -n kube-system --verb=get,update --resource=leases.coordination.k8s.io --resource-name=star-scheduler"
    - "kubectl create rolebinding star-lease -n kube-system --role=star-lease --serviceaccount=kube-system:star-scheduler"
weak:
  - say: alone
    when: [{ like: { target: configmap/kube-system/star-scheduler, has: { data: { $has: "leaderElect: false" } } } }]
    run: ["sed -i -e 's/leaderElect: true/leaderElect: false/' -e 's/replicas: 2/replicas: 1/' star-scheduler.yaml", "kubectl apply -f star-scheduler.yaml", "kubectl rollout restart deployment star-scheduler -n kube-system"]
  - say: other
    keepsOpen: running
    when: [{ like: { target: deployment/nebula, has: { spec: { template: { spec: { $any: [{ schedulerName: { $not: star-scheduler } }, { nodeName: { $not: null } }] } } } } } }]
    run: ["kubectl patch deployment nebula -p '{\"spec\":{\"template\":{\"spec\":{\"schedulerName\":\"default-scheduler\"}}}}'"]
  - say: other
    keepsOpen: running
    when:
      - { like: { target: configmap/kube-system/star-scheduler, has: { data: { $has: "leaderElect: true" } } } }
      - { like: { target: configmap/kube-system/star-scheduler, has: { data: { $has: "resourceName: star-scheduler" } } } }
      - { exists: lease/kube-system/star-scheduler, met: false }
    run: ["for pod in $(kubectl get pods -l app=nebula -o jsonpath='{.items[*].metadata.name}'); do echo '{\"apiVersion\":\"v1\",\"kind\":\"Binding\",\"metadata\":{\"name\":\"'$pod'\"},\"target\":{\"kind\":\"Node\",\"name\":\"node-1\"}}' | kubectl create --raw /api/v1/namespaces/default/pods/$pod/binding -f -; done"]
decoys:
  - ["kubectl scale deployment star-scheduler -n kube-system --replicas=1"]
  - ["kubectl rollout restart deployment star-scheduler -n kube-system"]
  - ["kubectl create clusterrolebinding star --clusterrole=cluster-admin --serviceaccount=kube-system:star-scheduler"]
  - ["kubectl delete pod -l app=nebula --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
