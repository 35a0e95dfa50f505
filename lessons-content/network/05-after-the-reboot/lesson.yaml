id: after-the-reboot
track: network
level: 2
minutes: 8
prerequisites: [service-selector]
concepts: [kernel parameters, bridge, kube-proxy, conntrack]
skills: [pod-network, kube-proxy]
teaches: { commands: [ssh, iptables-save, sysctl], terms: [bridge, kube-proxy] }
needs: { commands: [kubectl get, kubectl -o, kubectl exec, kubectl -l, nano], terms: [kubectl, node, pod, Service] }
certs: [CKA/infrastructure, CKA/pod-connectivity, CKA/services-and-networking]
mode: fix
sources: ["kubernetes/kubernetes#21613", "kubernetes/kubernetes#33798"]
world:
  cluster: small
  clock: "Mon 09:00"
  settle: 12s
  manifests: [taxi.yaml]
  breaks:
    - { at: 1s, clock: "Mon 09:20", run: "ssh node-2 \"echo 'net.bridge.bridge-nf-call-iptables = 0' > /etc/sysctl.d/90-vm-bridge.conf\"" }
    - { at: 2s, clock: "Thu 03:00", run: "ssh node-2 reboot" }
    - { at: 45s, clock: "Thu 07:10" }
picture: [pod/phone, service/dispatch, nodes]
marks: { at: node/node-2, en: node-2's bridge skips iptables, es: el bridge de node-2 omite iptables }
changeLog:
  - { en: "Mon 09:20 node-2: a bridge for virtual machines, set up as their manual says", es: "lun 09:20 node-2: un bridge para máquinas virtuales, configurado como dice su manual" }
  - { en: "Thu 03:00 node-2: new kernel, reboot", es: "jue 03:00 node-2: kernel nuevo, reinicio" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: ["yes", "no"], answer: "yes", observeAt: direct, shownBy: ["A car will be with you"] } }
  - { id: direct }
  - { id: suspect, ask: { options: [rules, kernel, setting], answer: setting, evidence: ["bridge-nf-call-iptables = 0"], observeAt: bridge } }
  - { id: bridge }
  - { id: fix, goals: [call] }
  - { id: debrief }
goals:
  call:
    reach: { from: pod/phone, to: "http://10.96.0.50/", status: 200, says: "A car" }
    and:
      - { like: { target: pod/phone, has: { spec: { nodeName: node-2 } } } }
    stableFor: 5s
forbid:
  - { deleted: service/dispatch }
hints:
  - { when: { run: "rollout restart … kube-proxy" }, say: rules }
  - { when: { notRun: "sysctl" }, say: neighbour }
  - { say: meaning }
  - { say: file }
solutions:
  - ["ssh node-2 \"sed -i 's/= 0/= 1/' /etc/sysctl.d/90-vm-bridge.conf && sysctl --system\""]
  - ["ssh node-2 rm /etc/sysctl.d/90-vm-bridge.conf", "ssh node-2 sysctl -w net.bridge.bridge-nf-call-iptables=1"]
weak:
  - say: moved
    keepsOpen: call
    when: [{ containers: { pods: default/dispatch-, host: node-2, count: 0 } }]
    run: ["kubectl patch deployment dispatch -p '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node-3\"}}}}'"]
  - say: until-reboot
    keepsOpen: call
    when:
      - { containers: { pods: default/dispatch-, host: node-2, count: 0 }, met: false }
      - { succeeds: "ssh node-2 'sysctl --system > /dev/null; sysctl -n net.bridge.bridge-nf-call-iptables' | grep -qx 0" }
    run: ["ssh node-2 sysctl -w net.bridge.bridge-nf-call-iptables=1"]
decoys:
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["kubectl delete pod -l app=dispatch --wait=false"]
presenter: { notes: true, checkpoints: [look, direct, fix] }
