id: big-answers-hang
track: network
level: 2
prerequisites: [pod-network]
concepts: [overlay network, VXLAN, MTU]
skills: [pod-network]
teaches: { commands: [ssh], terms: [overlay network, MTU] }
needs: { commands: [kubectl exec, kubectl get, kubectl -o], terms: [kubectl, pod, Service, node, bridge] }
certs: [CKA/pod-connectivity, CKA/extension-interfaces, CKA/services-and-networking]
mode: fix
sources: ["talk 107: Overlay", "projectcalico/calico#7651"]
world:
  cluster: "{ network: none, addons: { flannel: true } }"
  seed: 71
  clock: "09:00"
  settle: 12s
  manifests: [library.yaml]
  breaks:
    # The fault is on the receiving node: a sending kernel knows its own MTU, and adapts.
    - { at: 1s, clock: "09:30", run: "ssh node-1 ip link set eth0 mtu 1400" }
    - { at: 2s, clock: "10:15", run: "kubectl rollout restart deployment library" }
    - { at: 12s, clock: "10:40" }
picture: [close-up/pod-network, pod/ana, service/library]
marks: { at: node/node-1, en: node-1 drops packets over 1400, es: node-1 solo admite 1400 bytes }
changeLog:
  - { en: "09:30 node-1: network card prepared for the trial of the new VPN", es: "09:30 node-1: tarjeta de red preparada para la prueba de la VPN nueva" }
  - { en: "10:15 library: new edition of Moby-Dick, with 400 lines", es: "10:15 library: edición nueva de Moby Dick, con 400 líneas" }
steps:
  - { id: page, picture: [pod/ana, service/library, nodes], show: [cluster, shell] }
  - { id: predict, ask: { options: [hangs, whole, part], answer: whole, observeAt: cross, shownBy: ["Line 400:"] } }
  - { id: cross }
  - { id: tunnel, picture: [close-up/pod-network, pod/ana, service/library] }
  - { id: fix, goals: [book] }
  - { id: debrief }
goals:
  book:
    reach: { from: pod/ana, to: "http://10.96.0.60/book", status: 200, says: "Line 400" }
    and:
      - { like: { target: pod/ana, has: { spec: { nodeName: node-1 } } } }
      - { endpoints: { target: service/library, of: [deployment/library] } }
      - succeeds: |
          lines=$(kubectl exec ana -- wget -qO- -T 3 http://10.96.0.60/book | grep -c whale)
          [ $lines -ge 400 ] || found "The book has 400 lines, and ana gets $lines." "El libro tiene 400 líneas, y ana recibe $lines."
    stableFor: 5s
forbid:
  - { deleted: service/library }
hints:
  - { when: { run: "rollout" }, say: restarted }
  - { say: size }
  - { say: sum }
  - { say: node }
solutions:
  - ["ssh node-1 ip link set eth0 mtu 1500"]
weak:
  - say: moved
    keepsOpen: book
    when: [{ object: { target: deployment/library, path: spec.template.spec.nodeName, equals: node-2 }, met: false }]
    run: ["kubectl patch deployment library -p '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node-1\"}}}}'"]
  - say: one-path
    when:
      - succeeds: |
          mtu() { ssh $1 ip link show $2 | grep -o 'mtu [0-9]*' | cut -c5-; }
          most=$(($(mtu node-1 eth0) - 50))
          for node in node-2 node-3; do [ $(mtu $node flannel.1) -gt $most ] && exit 0; done; exit 1
    run: ["ssh node-2 ip link set flannel.1 mtu 1350"]
  - say: jumbo
    when: [{ succeeds: "[ $(ssh node-1 ip link show eth0 | grep -o 'mtu [0-9]*' | cut -c5-) -gt $(ssh node-3 ip link show eth0 | grep -o 'mtu [0-9]*' | cut -c5-) ]" }]
    run: ["ssh node-1 ip link set eth0 mtu 9000"]
decoys:
  - ["kubectl rollout restart deployment library"]
  - ["kubectl rollout undo deployment library"]
  - ["kubectl delete pod -n kube-flannel -l app=flannel --wait=false"]
  - ["sed -i 's/seq 400/seq 400 400/' library.yaml", "kubectl apply -f library.yaml"]
  - ["sed '/^---/,$d; s/node-2/node-1/; s/library/copy/g' library.yaml | kubectl apply -f -", "kubectl set selector service library app=copy"]
presenter: { notes: true, checkpoints: [page, fix] }
