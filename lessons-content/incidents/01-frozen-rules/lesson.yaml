id: frozen-rules
track: incidents
level: 3
prerequisites: [kube-proxy, silent-node]
concepts: [kube-proxy, iptables, DNAT, EndpointSlice]
skills: [kube-proxy]
teaches: { commands: [ssh, iptables-save, iptables] }
needs: { commands: [kubectl exec, kubectl get, kubectl -o, kubectl describe, kubectl -n, kubectl edit, kubectl -l], terms: [kubectl, node, pod, Deployment, Service] }
certs: [CKA/services-and-networking, CKA/service-types]
mode: incident
sources:
  - "talk 41: proxy-mode=iptables"
  - "kubernetes/kubernetes, pkg/proxy/iptables/proxier.go: syncProxyRules rewrites only its own chains, and keeps a jump to them where it is"
  - "kubernetes/kubernetes#28674"
world:
  cluster: small
  manifests: [web.yaml, client.yaml]
  breaks:
    - { at: 5s, clock: "13:40", run: "ssh node-2 iptables -t nat -I PREROUTING -d 10.96.0.80 -p tcp --dport 80 -j DNAT --to-destination $(kubectl get pods -l app=web -o jsonpath='{.items[0].status.podIP}'):80" }
    - { at: 20s, clock: "14:02", run: "kubectl rollout restart deployment web" }
    - { at: 45s, clock: "14:03" }
picture: [pod/client, service/web, close-up/packet]
marks: { at: node/node-2, en: a hand-made rule names a deleted pod, es: una regla manual nombra un pod borrado }
changeLog:
  - { en: "13:40 web: a slow page investigated; nothing found", es: "13:40 web: investigada una página lenta; sin hallazgos" }
  - { en: "14:02 web: restarted for new certificates", es: "14:02 web: reiniciado para renovar certificados" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [reachable] }
  - { id: debrief }
goals:
  reachable:
    reach: { from: pod/client, to: "http://web/", status: 200 }
    and:
      - { podsReady: { namespace: kube-system, selector: k8s-app=kube-proxy, count: 4, owned: true } }
    stableFor: 10s
forbid: [{ deleted: service/web }]
shortCuts: { recreate: refuse }
hints:
  - { when: { containers: { pods: kube-system/kube-proxy-, count: 0 } }, say: stopped }
  - { when: { run: "iptables -t nat -F" }, say: flushed }
  - { when: { run: "restart deployment web" }, say: restarted }
  - { when: { run: "restart … kube-proxy" }, say: rewritten }
  - { when: { notRun: iptables }, say: direct }
  - { say: where }
  - { say: who }
  - { say: command }
solutions:
  - ["ssh node-2 iptables -t nat -S PREROUTING", "ssh node-2 iptables -t nat -D PREROUTING 1"]
weak:
  - say: leftover
    keepsOpen: reachable
    when: [{ succeeds: "ssh node-2 iptables -t nat -S PREROUTING | grep -q 'j DNAT'" }]
    run: ["ssh node-2 iptables -t nat -R PREROUTING 1 -d 10.96.0.80 -p tcp --dport 80 -j DNAT --to-destination $(kubectl get pods -l app=web -o jsonpath='{.items[0].status.podIP}'):80"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["kubectl rollout restart deployment coredns -n kube-system"]
  - ["ssh node-2 systemctl restart kubelet"]
  - ["kubectl delete service web", "kubectl expose deployment web --port=80", "ssh node-2 iptables -t nat -D PREROUTING 1"]
presenter: { notes: true, checkpoints: [page, fix] }
