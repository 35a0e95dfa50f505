id: local-only
track: proxy
level: 2
minutes: 8
prerequisites: [service-selector]
concepts: [NodePort, externalTrafficPolicy, kube-proxy, source address]
skills: [node-ports]
teaches: { commands: [ssh, iptables-save] }
needs: { commands: [kubectl get, kubectl -o, kubectl edit], terms: [kubectl, node, pod, Service, Deployment] }
certs: [CKA/service-types, CKAD/services]
mode: fix
sources:
  - "talk 36: Routing: out of cluster"
  - "talk 37: NodePorts"
world:
  cluster: small
  manifests: [shop.yaml]
  breaks:
    - { at: 5s, clock: "15:10", run: "kubectl patch service shop -p '{\"spec\":{\"externalTrafficPolicy\":\"Local\"}}'" }
    - { at: 7s, clock: "15:26" }
picture: [laptop, service/shop, nodes]
marks: { at: service/shop, en: node-3 has no local pod, es: node-3 sin pod local }
changeLog:
  - { en: "15:10 shop: access log shows the visitors' own addresses at last", es: "15:10 shop: el log de accesos muestra por fin las direcciones reales de los usuarios" }
  - { en: "15:25 support: “the shop only opens sometimes”", es: "15:25 soporte: «la tienda solo abre a veces»" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [three, two, one], answer: two, observeAt: knock, shownBy: ["node-1 000", "node-2 000", "node-3 000"] } }
  - { id: knock }
  - { id: suspect, ask: { options: [node, proxy, service, pods], answer: service, evidence: ["has no local endpoints", "externalTrafficPolicy: Local", "External Traffic Policy: Local"], observeAt: fix } }
  - { id: fix, goals: [one, two, three] }
  - { id: debrief }
goals:
  one: { reach: { from: laptop, to: "http://node-1:30080/", status: 200 }, stableFor: 5s }
  two: { reach: { from: laptop, to: "http://node-2:30080/", status: 200 }, stableFor: 5s }
  three: { reach: { from: laptop, to: "http://node-3:30080/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/shop }]
shortCuts: { impostor: refuse, recreate: refuse }
hints:
  - { when: { notRun: "iptables" }, say: where }
  - { say: policy }
  - { say: ways }
  - { say: command }
solutions:
  - ["kubectl patch service shop -p '{\"spec\":{\"externalTrafficPolicy\":\"Cluster\"}}'"]
  - ["kubectl patch deployment shop -p '{\"spec\":{\"replicas\":3,\"template\":{\"spec\":{\"topologySpreadConstraints\":[{\"maxSkew\":1,\"topologyKey\":\"kubernetes.io/hostname\",\"whenUnsatisfiable\":\"DoNotSchedule\",\"nodeTaintsPolicy\":\"Honor\",\"labelSelector\":{\"matchLabels\":{\"app\":\"shop\"}},\"matchLabelKeys\":[\"pod-template-hash\"]}]}}}}'"]
weak:
  - say: luck
    when:
      - { object: { target: service/shop, path: spec.externalTrafficPolicy, equals: Local } }
      - { podsReady: { namespace: default, selector: "app=shop,pod-template-hash", count: 3, nodes: 3 } }
      - { object: { target: deployment/shop, path: spec.template.spec.topologySpreadConstraints, equals: "<none>" } }
      - { object: { target: deployment/shop, path: spec.template.spec.affinity, equals: "<none>" } }
    run: ["kubectl scale deployment shop --replicas=3"]
decoys:
  - ["kubectl rollout restart deployment shop"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["ssh node-1 systemctl restart kubelet", "ssh node-2 systemctl restart kubelet", "ssh node-3 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
