id: deaf-port
track: proxy
level: 2
minutes: 8
prerequisites: [service-selector]
concepts: [kube-proxy, iptables, NodePort, hostNetwork]
skills: [node-ports, kube-proxy]
teaches: { commands: [ssh, iptables-save] }
needs: { commands: [kubectl get, kubectl -l, kubectl -n, kubectl -o, kubectl label], terms: [Deployment, kubectl, node, pod, Service] }
certs: [CKA/services-and-networking, CKA/service-types]
mode: fix
sources: ["talk 44: --cleanup-iptables", "kubernetes/kubernetes#28465", "kubernetes/kubernetes#119265"]
world:
  cluster: small
  clock: "09:00"
  settle: 4s
  manifests: [lottery.yaml]
  files: [coffee.yaml]
  breaks:
    - { at: 0s, clock: "09:10", run: "kubectl label node cp-1 node-1 node-2 services=yes; kubectl patch daemonset kube-proxy -n kube-system -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"services\":\"yes\"}}}}}'" }
    - { at: 12s, clock: "09:20", run: "kubectl delete -f lottery.yaml" }
    - { at: 14s, clock: "09:30", run: "kubectl apply -f coffee.yaml" }
    - { at: 18s, clock: "09:40" }
picture: [laptop, pods/app=coffee, nodes]
marks: { at: node-3/kube-proxy, en: old kube-proxy rule takes port 30080, es: una regla vieja de kube-proxy ocupa el 30080 }
changeLog:
  - { en: "09:10 node-3: now only for the kitchen; kube-proxy removed, it needs no Services", es: "09:10 node-3: ahora es solo para la cocina; se le quitó kube-proxy, no necesita Services" }
  - { en: "09:20 lottery: the draw is over, website deleted", es: "09:20 lottery: el sorteo terminó, sitio web borrado" }
  - { en: "09:30 coffee: new page on node-3 that shows how much is left in the pot", es: "09:30 coffee: página nueva en node-3 que dice cuánto queda en la cafetera" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [same, answers, refused], answer: same, observeAt: inside, shownBy: ["exit 7"] } }
  - { id: inside }
  - { id: suspect, ask: { options: [program, firewall, leftover], answer: leftover, evidence: ["default/lottery"], observeAt: fix } }
  - { id: fix, goals: [coffee] }
  - { id: debrief }
goals:
  coffee:
    reach: { from: laptop, to: "http://node-3:30080/", status: 200, says: coffee }
    and:
      - { succeeds: "! ssh node-3 iptables-save -t nat | grep -q lottery" }
    stableFor: 3s
forbid: [{ deleted: deployment/coffee }]
shortCuts: { recreate: refuse }
hints:
  - { when: { run: "restart … coffee" }, say: restarted }
  - { when: { notRun: "iptables" }, say: where }
  - { say: author }
  - { say: ways }
solutions:
  - ["ssh node-3 iptables-save -t nat | grep 30080", "ssh node-3 kube-proxy --cleanup"]
  - ["kubectl label node node-3 services=yes"]
staysBroken: [node-3/kube-proxy]   # the solution only removes its old rules
decoys:
  - ["kubectl rollout restart deployment coffee"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["ssh node-3 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
