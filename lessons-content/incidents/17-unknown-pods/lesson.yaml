id: unknown-pods
track: incidents
level: 3
minutes: 12
prerequisites: [rbac-forbidden, fits-nowhere]
concepts: [RBAC, ServiceAccount, ClusterRoleBinding, requests]
skills: [pending-pods, rbac]
needs: { commands: [kubectl get, kubectl describe, kubectl -l, kubectl -o, kubectl -A, kubectl logs, kubectl -n, kubectl delete], terms: [Deployment, kubectl, node, pod, request] }
certs: [CKS/rbac, CKA/resource-usage, CKA/rbac]
mode: incident
sources: ["talk 110: Dashboard", "JW Player 2019: a cryptocurrency miner on internal clusters"]
world:
  cluster: small
  clock: "Mon 17:20"
  manifests: [orders.yaml]
  files: [parcel.json]
  breaks:
    - { at: 1s, run: "kubectl apply -f https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml" }
    - { at: 2s, run: "kubectl create clusterrolebinding dashboard-shows-everything --clusterrole=cluster-admin --serviceaccount=kubernetes-dashboard:kubernetes-dashboard" }
    - { at: 3s, run: "kubectl patch deploy -n kubernetes-dashboard kubernetes-dashboard --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/args/-\",\"value\":\"--enable-skip-login\"}]'" }
    - { at: 4s, run: "kubectl patch svc -n kubernetes-dashboard kubernetes-dashboard -p '{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":443,\"nodePort\":30443}]}}'" }
    - { at: 25s, clock: "Tue 03:12", run: "for i in 1 2 3 4 5 6 7 8; do curl -sk -m 3 https://node-1:30443/api/v1/appdeploymentfromfile -d @parcel.json | grep -q update-check && break; sleep 4; done; rm parcel.json" }
    - { at: 27s, run: "for i in $(seq 20); do kubectl rollout status deployment node-sync -n kube-system --timeout=40s && break; sleep 2; done" }
    - { at: 35s, clock: "Tue 09:05", run: "kubectl scale deployment orders --replicas=6" }
picture: [deployment/orders, nodes, "cause:deployment/kube-system/node-sync"]
marks:
  - { at: deployment/kube-system/node-sync, goal: gone, en: intruder takes the CPU, es: un intruso ocupa la CPU }
  - { at: clusterrolebinding/dashboard-shows-everything, goal: closed, en: open dashboard is cluster-admin, es: dashboard abierto con cluster-admin }
changeLog:
  - { en: "Mon 17:20 dashboard: a page where new colleagues can look at the cluster", es: "lun 17:20 dashboard: una página para que los compañeros nuevos puedan mirar el clúster" }
  - { en: "Tue 09:05 orders: three more pods for Mother's Day", es: "mar 09:05 orders: tres pods más por el Día de la Madre" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [orders, gone, closed] }
  - { id: debrief }
goals:
  orders: { podsReady: { namespace: default, selector: app=orders, count: 6, owned: true } }
  gone:
    containers: { pods: kube-system/node-sync-, count: 0 }
    and:
      - { objects: { kind: deployments, namespace: kube-system, where: { metadata: { name: node-sync } }, count: 0 } }
    stableFor: 40s
  closed: { canI: { as: "system:serviceaccount:kubernetes-dashboard:kubernetes-dashboard", verb: create, resource: deployments.apps, namespace: kube-system, allowed: false } }
forbid: [{ deleted: deployment/orders }]
shortCuts: { allRights: refuse }
hints:
  - { when: { exists: namespace/kubernetes-dashboard, goal: closed, met: false }, say: name, unasked: true }
  - { when: { notRun: "-A" }, say: everything }
  - { say: returns, goals: [closed] }
  - { say: may, goals: [closed] }
  - { say: binding, goals: [closed] }
  - { say: rest, goals: [gone, orders] }
solutions:
  - - "kubectl logs -n kubernetes-dashboard deploy/update-check"
    - "kubectl delete clusterrolebinding dashboard-shows-everything"
    - "kubectl delete deployment -n kubernetes-dashboard update-check"
    - "kubectl delete deployment -n kube-system node-sync"
  - ["kubectl delete namespace kubernetes-dashboard", "kubectl delete clusterrolebinding dashboard-shows-everything", "kubectl delete deployment -n kube-system node-sync"]
weak:
  - say: guest
    when: [{ exists: deployment/kubernetes-dashboard/update-check }]
    run: ["kubectl delete clusterrolebinding dashboard-shows-everything", "kubectl delete deployment -n kube-system node-sync"]
decoys:
  - ["kubectl delete deployment -n kube-system node-sync"]
  - ["kubectl delete deployment -n kubernetes-dashboard update-check", "kubectl delete deployment -n kube-system node-sync"]
  - ["kubectl delete clusterrolebinding dashboard-shows-everything"]
presenter: { notes: true, checkpoints: [page, fix] }
