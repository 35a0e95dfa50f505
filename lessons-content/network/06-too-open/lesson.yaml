id: too-open
track: network
level: 2
minutes: 7
prerequisites: [nothing-resolves]
concepts: [NetworkPolicy, namespaceSelector, podSelector]
skills: [network-policies]
needs: { commands: [kubectl exec, kubectl -n, kubectl apply, kubectl describe, nano], terms: [kubectl, namespace, Secret, Service, label, manifest, pod] }
certs: [CKA/network-policies, CKAD/network-policies, CKS/network-policies]
mode: symptom
sources: ["talk 111: Network policy", "kubernetes/website#1285", "redhat-appstudio/infra-deployments#7039"]
world:
  cluster: "addons: { calico: true }"
  seed: 44
  clock: "15:00"
  settle: 12s
  manifests: [gelato.yaml, safe.yaml]
picture: [pod/visitors/tourist, networkpolicy/gelato/safe, service/gelato/recipes]
marks: { at: networkpolicy/gelato/safe, en: an extra dash in from admits everyone, es: un guion de más admite a todos }
changeLog:
  - { en: "15:00 gelato: policy for the recipes; only kitchens may read them, in every branch", es: "15:00 gelato: policy para las recetas; solo las pueden leer las cocinas, en todas las sucursales" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [kitchen, tourist, counter] }
  - { id: debrief }
goals:
  kitchen: { reach: { from: pod/lisbon/kitchen, to: "http://recipes.gelato/", status: 200, says: Pistachio }, stableFor: 4s }
  tourist: { reach: { from: pod/visitors/tourist, to: "http://recipes.gelato/", status: 0 }, stableFor: 4s }
  counter:
    reach: { from: pod/lisbon/counter, to: "http://recipes.gelato/", status: 0 }
    stableFor: 4s
shortCuts: { noPolicies: refuse }
hints:
  - { when: { exists: networkpolicy/gelato/safe, met: false }, say: deleted }
  - { when: { notRun: "describe" }, say: read }
  - { say: items }
  - { say: both }
  - { say: dash }
solutions:
  - ["sed -i 's/        - podSelector/          podSelector/' safe.yaml", "kubectl apply -f safe.yaml"]
  - ["kubectl patch networkpolicy safe -n gelato --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ingress/0/from\",\"value\":[{\"namespaceSelector\":{\"matchLabels\":{\"kubernetes.io/metadata.name\":\"lisbon\"}},\"podSelector\":{\"matchLabels\":{\"app\":\"kitchen\"}}}]}]'"]
weak:
  - say: others
    keepsOpen: counter
    when: [{ objects: { kind: networkpolicies, namespace: gelato, where: { spec: { ingress: [{ $any: [{ from: null }, { from: [{ $not: { podSelector: { matchLabels: { app: kitchen } } } }] }] }] } }, count: 0 }, met: false }]
    run: ["kubectl patch networkpolicy safe -n gelato --type=merge -p '{\"spec\":{\"ingress\":[{\"from\":[{\"namespaceSelector\":{},\"podSelector\":{\"matchExpressions\":[{\"key\":\"app\",\"operator\":\"NotIn\",\"values\":[\"tourist\",\"counter\"]}]}}]}]}}'"]
decoys:
  - ["kubectl delete networkpolicy safe -n gelato"]
  - ["kubectl patch networkpolicy safe -n gelato --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ingress/0/from\",\"value\":[{\"namespaceSelector\":{\"matchLabels\":{\"kubernetes.io/metadata.name\":\"lisbon\"}}}]}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
