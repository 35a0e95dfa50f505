id: sleeping-typo
track: addons
level: 2
minutes: 8
prerequisites: [service-selector]
concepts: [DNS, CoreDNS, ConfigMap, reload]
skills: [cluster-dns]
needs: { commands: [kubectl exec, kubectl get, kubectl -o, kubectl -n, kubectl -l, kubectl logs, kubectl rollout, nano, kubectl apply], terms: [kubectl, pod, Service, CoreDNS, Deployment, ConfigMap, kubelet] }
certs: [CKA/coredns, CKA/configuration]
mode: fix
sources:
  - "talk 106: DNS"
  - "Zalando, total DNS outage of 2019-01-07"
world:
  cluster: small
  manifests: [web.yaml, client.yaml]
  files: [coredns.yaml]
  breaks:
    - { at: 5s, clock: "Tue 16:20", run: "kubectl apply -f coredns.yaml" }
    - { at: 150s, clock: "Wed 03:00", run: "kubectl delete pod -n kube-system -l k8s-app=kube-dns" }
    - { at: 180s, run: "kubectl get pods -n kube-system" }
picture: [pod/client, cause:dns, service/web]
marks: { at: configmap/kube-system/coredns, en: typo in the Corefile stops CoreDNS, es: errata en el Corefile de CoreDNS }
changeLog:
  - { en: "Tue 16:20 coredns: names of office.example added (coredns.yaml, on your laptop); tested, web still answers", es: "mar 16:20 coredns: añadidos los nombres de office.example (coredns.yaml, en tu laptop); probado, web sigue respondiendo" }
  - { en: "Wed 03:00 nodes restarted one after the other for a kernel update", es: "mié 03:00 nodos reiniciados uno tras otro por una actualización del kernel" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: ["yes", "no"], answer: "yes", observeAt: evidence, shownBy: ["Welcome to nginx!"] } }
  - { id: evidence }
  - { id: suspect, ask: { options: [kernel, file, crowd], answer: file, evidence: ["Unknown directive", "fowrard"], observeAt: debrief } }
  - { id: fix, goals: [named, serving] }
  - { id: debrief }
goals:
  named: { reach: { from: pod/client, to: "http://web/", status: 200 }, stableFor: 5s }
  serving:
    podsReady: { namespace: kube-system, selector: k8s-app=kube-dns, count: 2, runs: coredns, probe: /ready }
    and:
      - { manifest: { path: /root/coredns.yaml, target: configmap/kube-system/coredns, has: { data: { Corefile: { $has: "forward . 192.168.56.1" } } }, applied: true } }
    stableFor: 5s
forbid: [{ deleted: service/web }]
hints:
  - { when: { run: "apply … coredns.yaml" }, say: wait, goals: [serving] }
  - { when: { notRun: "logs" }, say: where, goals: [serving] }
  - { say: line, goals: [serving] }
  - { say: command, goals: [serving] }
solutions:
  - ["sed -i s/fowrard/forward/ coredns.yaml", "kubectl apply -f coredns.yaml"]
  - ["sed -i s/fowrard/forward/ coredns.yaml", "kubectl replace -f coredns.yaml", "kubectl rollout restart deployment coredns -n kube-system"]
decoys:
  - ["kubectl rollout restart deployment coredns -n kube-system"]
  - ["kubectl rollout undo deployment coredns -n kube-system"]
  - ["kubectl scale deployment coredns -n kube-system --replicas=5"]
  - ["kubectl rollout restart deployment web"]
presenter: { notes: true, checkpoints: [look, fix] }
