id: lost-orders
track: incidents
level: 3
minutes: 11
prerequisites: [terminating]
concepts: [StatefulSet, Terminating, fencing, kubelet]
skills: [keeping-data]
teaches: { commands: [crictl ps, ssh, crictl stop], terms: [StatefulSet] }
needs: { commands: [kubectl exec, kubectl logs, kubectl get], terms: [kubectl, node, pod, volume] }
certs: [CKA/clusters-and-nodes, CKA/self-healing, CKAD/workload-types]
mode: incident
sources: ["Gravitational 2018: running PostgreSQL on Kubernetes", "kubernetes.io: force delete StatefulSet pods"]
world:
  cluster: small
  clock: "13:00"
  settle: 5s
  files: [orders.yaml]
  breaks:
    - { at: 1s, run: "ssh node-1 'mkdir -p /srv/orders; echo \"/srv/orders *(rw,no_root_squash)\" > /etc/exports; systemctl start nfs-server'" }
    - { at: 2s, run: "kubectl apply -f orders.yaml" }
    - { at: 30s, clock: "13:10", fault: pause, process: node-2/kubelet }
    - { at: 95s, run: "kubectl delete pod orders-0 --wait=false" }
    - { at: 103s, run: "kubectl delete pod orders-0 --force --grace-period=0" }
picture: [machines, statefulset/orders]
marks: { at: node-2/kubelet, en: hangs; orders-0 runs twice, es: colgado; hay dos orders-0 }
changeLog:
  - { en: "13:10 node-2: does not answer; somebody looks at it this afternoon", es: "13:10 node-2: no contesta; alguien lo mirará esta tarde" }
  - { en: "13:11 orders-0: hung in Terminating; removed with --force, runs again on another node", es: "13:11 orders-0: se quedó en Terminating; eliminado con --force, ya corre en otro nodo" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [one, taken] }
  - { id: debrief }
goals:
  one: { containers: { pods: default/orders-, count: 1 }, stableFor: 20s }
  taken: { podsReady: { namespace: default, selector: app=orders, count: 1, owned: true, runs: /data/book } }
forbid: [{ deleted: statefulset/orders }]
shortCuts: { recreate: refuse }
hints:
  - { when: { run: "delete pod", goal: one, met: false }, say: again }
  - { when: { run: "delete node", goal: one, met: false }, say: paper }
  - { when: { notRun: "crictl" }, say: compare, goals: [one] }
  - { when: { notRun: "crictl" }, say: promise, goals: [one] }
  - { say: machine, goals: [one] }
  - { say: ways, goals: [one] }
solutions:
  - ["ssh node-2 crictl ps", "ssh node-2 systemctl restart kubelet"]
  - ["ssh node-2 'crictl stop $(crictl ps -q --name book)'"]
  - ["ssh node-2 reboot"]
decoys:
  - ["kubectl delete pod orders-0"]
  - ["kubectl scale statefulset orders --replicas=0", "sleep 10", "kubectl scale statefulset orders --replicas=1"]
  - ["kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]
  - ["kubectl delete node node-2"]
presenter: { notes: true, checkpoints: [page, fix] }
