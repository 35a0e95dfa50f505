id: new-nodes-empty
track: scheduler
level: 2
minutes: 8
prerequisites: [fits-nowhere]
concepts: [taints, cloud controller manager, routes]
skills: [placement]
teaches: { commands: [kubectl events, kubectl taint], terms: [taint, DaemonSet] }
needs: { commands: [kubectl get, kubectl -l, kubectl describe, kubectl exec, kubectl -n, kubectl apply], terms: [Deployment, event, kubectl, node, pod, scheduler, controller, manifest] }
certs: [CKA/extension-interfaces, CKA/clusters-and-nodes]
mode: fix
sources: ["talk 102: --configure-cloud-routes", "kubernetes/cloud-provider-openstack#2200"]
world:
  cluster: "{ workers: 1, cloud: {}, addons: { cloudController: true } }"
  seed: 6
  settle: 8s
  clock: "14:10"
  manifests: [count.yaml]
  breaks:
    - { at: 1s, run: "kubectl delete daemonset cloud-controller-manager -n kube-system" }
    - { at: 18s, clock: "20:00", run: "cloud machines create general && kubectl scale deployment count --replicas=6" }
    - { at: 62s, clock: "20:10" }
picture: [machines, deployment/count]
marks: { at: daemonset/kube-system/cloud-controller-manager, en: nothing sets up new nodes, es: nadie prepara nodos nuevos }
changeLog:
  - { en: "14:10 kube-system: clean-up before election night", es: "14:10 kube-system: limpieza antes de la noche electoral" }
  - { en: "20:00 count: six pods instead of three, and one more machine for them", es: "20:00 count: seis pods en vez de tres, y una máquina más para ellos" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [good, half, back], answer: half, observeAt: try, shownBy: ["download timed out"] } }
  - { id: try }
  - { id: suspect, ask: { options: [pods, range, route], answer: route, evidence: ["10.244.1.0/24 node-1"], observeAt: fix } }
  - { id: fix, goals: [counting, reached, manager] }
  - { id: debrief }
goals:
  counting: { podsReady: { namespace: default, selector: app=count, count: 6, of: deployment/count }, stableFor: 5s }
  reached: { reach: { from: pod/desk, to: "http://count/", status: 200 }, stableFor: 25s }
  manager: { like: { target: daemonset/kube-system/cloud-controller-manager, ready: true } }
shortCuts: { allRights: remark }
hints:
  - { when: { notRun: "kube-system" }, say: who }
  - { say: gone }
  - { say: manifest }
solutions:
  - ["kubectl get daemonsets -n kube-system", "kubectl apply -f http://cloud/cloud-controller-manager.yaml"]
decoys:
  - ["kubectl taint nodes general-1 node.cloudprovider.kubernetes.io/uninitialized-"]
  - ["cloud machines create general"]
  - ["kubectl rollout restart deployment count"]
  - ["ssh general-1 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
