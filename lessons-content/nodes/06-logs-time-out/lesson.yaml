id: logs-time-out
track: nodes
level: 2
minutes: 8
prerequisites: [kubelet-exits]
concepts: [kubelet API, port 10250, firewall, kubectl logs]
skills: [kubelet]
teaches: { commands: [ssh, iptables] }
needs: { commands: [kubectl get, kubectl -o, kubectl logs, kubectl exec, kubectl scale], terms: [Deployment, kubectl, pod, API server, container, kubelet, node] }
certs: [CKA/infrastructure, CKA/container-output]
mode: fix
sources: ["talk 50: Fetch pod logs through kubelet", "MicrosoftDocs/azure-docs#37918"]
world:
  cluster: small
  manifests: [ferry.yaml]
  settle: 10s
  breaks:
    - { at: 1s, clock: "13:05", run: "for node in node-1 node-2 node-3; do ssh $node iptables -A INPUT -p tcp --dport 10250 -j DROP; done" }
    - { at: 5s, clock: "15:20" }
picture: [machines, deployment/ferry]
marks: { at: kubelet, en: firewall drops kubelet port 10250, es: el firewall bloquea el puerto 10250 }
changeLog:
  - { en: "13:05 node-1 to node-3: security review, ports that no application uses closed", es: "13:05 node-1 a node-3: revisión de seguridad, cerrados los puertos que no usa ninguna aplicación" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [laptop, server, container], answer: server, evidence: [":10250: i/o timeout"], observeAt: predict } }
  - { id: predict, ask: { options: [exec, start, site], answer: exec, observeAt: others, shownBy: ["error dialing backend"] } }
  - { id: others }
  - { id: fix, goals: [first, second, third, closed] }
  - { id: debrief }
goals:
  first: { answers: /api/v1/nodes/node-1/proxy/healthz }
  second: { answers: /api/v1/nodes/node-2/proxy/healthz }
  third: { answers: /api/v1/nodes/node-3/proxy/healthz }
  closed: { succeeds: "for node in node-1 node-2 node-3; do ! nc -z -w 1 $node 10250 || exit 1; done", and: [{ succeeds: "for pair in 1:2 2:3 3:1; do ! ssh node-${pair%:*} nc -z -w 1 node-${pair#*:} 10250 || found 'Another worker reaches that port.' 'Otro worker llega a ese puerto.'; done" }] }
hints:
  - { when: { goal: closed, met: false }, say: everybody }
  - { when: { notRun: "kubectl logs" }, say: message }
  - { when: { notRun: iptables }, say: node }
  - { say: rule, goals: [first, second, third] }
  - { say: narrow }
solutions:
  - ["for node in node-1 node-2 node-3; do ssh $node iptables -I INPUT -s 192.168.56.11 -p tcp --dport 10250 -j ACCEPT; done"]
decoys:
  - ["for node in node-1 node-2 node-3; do ssh $node iptables -D INPUT -p tcp --dport 10250 -j DROP; done"]
  - ["for node in node-1 node-2 node-3; do ssh $node systemctl restart kubelet; done"]
  - ["ssh cp-1 iptables -I INPUT -p tcp --dport 10250 -j ACCEPT"]
  - ["for node in node-1 node-2 node-3; do for range in 8/29 16/28; do ssh $node iptables -I INPUT -s 192.168.56.$range -p tcp --dport 10250 -j ACCEPT; done; done"]
presenter: { notes: true, checkpoints: [look, fix] }
