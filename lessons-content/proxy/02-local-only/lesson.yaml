id: local-only
track: proxy
level: 2
prerequisites: [kube-proxy]
concepts: [NodePort, externalTrafficPolicy, kube-proxy, source address, SNAT]
skills: [node-ports]
teaches: { commands: [ssh, iptables-save], terms: [kube-proxy] }
needs: { commands: [kubectl get, kubectl -o, kubectl edit, kubectl logs, kubectl -l], terms: [kubectl, node, pod, Service, Deployment] }
certs: [CKA/service-types, CKAD/services]
mode: fix
sources:
  - "talk 36: Routing: out of cluster"
  - "talk 37: NodePorts"
  - "kubernetes/kubernetes, pkg/proxy/iptables/proxier.go: syncProxyRules masquerades external traffic, or drops it without local endpoints"
  - "kubernetes/kubernetes, pkg/proxy/healthcheck/service_health.go: ServeHTTP"
  - "kubernetes/kubernetes, pkg/api/service/util.go: NeedsHealthCheck"
world:
  cluster: small
  manifests: [shop.yaml, whoami.yaml]
  breaks:
    # This leaves a pod of the shop on node-1 and on node-2, with every seed.
    - { at: 0s, run: "kubectl drain node-3 --ignore-daemonsets; kubectl uncordon node-3" }
    - { at: 15s, clock: "15:10", run: "kubectl patch service shop -p '{\"spec\":{\"externalTrafficPolicy\":\"Local\"}}'" }
    - { at: 17s, clock: "15:26" }
picture: [close-up/packet, laptop, service/whoami]
marks: { at: service/shop, en: one node has no local pod, es: un nodo sin pod local }
steps:
  - { id: look, show: [cluster, shell], ask: { options: [visitor, service, node], answer: node, observeAt: source, shownBy: ["RemoteAddr: 192.168.56.21:"] } }
  - { id: source }
  - { id: predict, picture: [close-up/packet, service/shop, laptop], ask: { options: [forwarded, refused, timeout], answer: timeout, observeAt: knock, shownBy: ["curl: (28)"] } }
  - { id: knock, slowly: true }
  # Without a caller, the picture stays with the node that the learner has called last.
  - { id: suspect, picture: [close-up/packet, service/shop] }
  - { id: fix, goals: [one, two, three] }
  - { id: debrief }
goals:
  one: { reach: { from: laptop, to: "http://node-1:30080/", status: 200, says: nginx }, stableFor: 5s }
  two: { reach: { from: laptop, to: "http://node-2:30080/", status: 200, says: nginx }, stableFor: 5s }
  three: { reach: { from: laptop, to: "http://node-3:30080/", status: 200, says: nginx }, stableFor: 5s }
forbid: [{ deleted: service/shop }, { deleted: deployment/shop }]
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
  - say: crowd
    when: [{ like: { target: deployment/shop, has: { spec: { replicas: { $atLeast: 10 } } } } }]
    run: ["kubectl scale deployment shop --replicas=10"]
decoys:
  - ["kubectl rollout restart deployment shop"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["ssh node-1 systemctl restart kubelet", "ssh node-2 systemctl restart kubelet", "ssh node-3 systemctl restart kubelet"]
  - ["kubectl patch service shop -p 'spec: {externalTrafficPolicy: Cluster, selector: {app: whoami}}'"]
  - ["kubectl delete deployment shop", "sed '/replicas/d; s/Deployment/DaemonSet/; /^---/,$d' shop.yaml | kubectl apply -f -"]
presenter: { notes: true, checkpoints: [look, fix] }
