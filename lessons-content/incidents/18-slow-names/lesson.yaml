id: slow-names
track: incidents
level: 3
minutes: 11
prerequisites: [service-selector, sleeping-typo]
concepts: [conntrack, DNS, kube-proxy, nf_conntrack_max, kernel log]
skills: [cluster-dns]
teaches: { commands: [ssh, kubectl debug, sysctl] }
needs: { commands: [kubectl logs, kubectl -l, kubectl get, kubectl -o, kubectl rollout, kubectl -n], terms: [kubectl, pod, Service] }
certs: [CKA/services-and-networking, CKA/coredns]
mode: incident
sources:
  - "talk 45: Conntrack parameters"
  - "Preply, outage of February 2020"
world:
  cluster: small
  clock: "13:00"
  manifests: [weather.yaml]
  breaks:
    - { at: 5s, clock: "13:20", run: "for node in node-2 node-3; do ssh $node sysctl -w net.netfilter.nf_conntrack_max=60; done" }
    - { at: 30s, run: "kubectl rollout restart deployment archive" }
    - { at: 170s, run: "kubectl get pods" }
picture: [pod/forest, dns, service/archive]
marks: { at: node/node-2, en: conntrack table is full, es: tabla conntrack llena }
changeLog:
  - { en: "12:55 thermometers: one reading a second instead of one a minute", es: "12:55 termómetros: una lectura por segundo en lugar de una por minuto" }
  - { en: "13:20 node-2, node-3: got the basic settings of all small machines", es: "13:20 node-2, node-3: recibieron los ajustes básicos de todas las máquinas pequeñas" }
  - { en: "13:21 archive: restarted, because readings were missing", es: "13:21 archive: reiniciado, porque faltaban lecturas" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [forest, summit] }
  - { id: debrief }
goals:
  forest: { reach: { from: pod/forest, to: "http://archive/", status: 200 }, stableFor: 40s }
  summit: { reach: { from: pod/summit, to: "http://archive/", status: 200 }, stableFor: 40s }
forbid:
  - { deleted: pod/forest }
  - { deleted: pod/summit }
shortCuts: { recreate: remark }
hints:
  - { when: { run: "restart … coredns" }, say: restarted }
  - { when: { run: "delete … k8s-app=kube-dns" }, say: restarted }
  - { when: { notRun: "dmesg" }, say: compare }
  - { when: { notRun: "dmesg" }, say: kernel }
  - { say: limit }
  - { say: owner }
solutions:
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["kubectl delete pod -n kube-system -l k8s-app=kube-proxy"]
decoys:
  - ["kubectl rollout restart deployment coredns -n kube-system"]
  - ["kubectl scale deployment coredns -n kube-system --replicas=4"]
  - ["kubectl rollout restart deployment archive"]
presenter: { notes: true, checkpoints: [page, fix] }
