id: nine-of-ten
track: network
level: 2
minutes: 7
prerequisites: [gateway-no-address]
concepts: [Gateway API, HTTPRoute, weights, canary]
skills: [gateways]
teaches: { commands: [kubectl patch] }
needs: { commands: [kubectl get, kubectl -o, nano, kubectl apply], terms: [Deployment, kubectl, Service, pod] }
certs: [CKA/gateway-api, CKAD/blue-green-canary]
mode: fix
sources: ["emissary-ingress/emissary#1605"]
world:
  cluster: "addons: { traefik: true, metallb: true }"
  seed: 27
  clock: "06:30"
  settle: 12s
  manifests: [anchor.yaml, route.yaml]
  breaks:
    - { at: 1s, clock: "07:15", run: "echo '192.168.56.240 anchor.example' >> /etc/hosts" }
picture: [laptop, httproute/anchor, service/new-page]
marks: { at: httproute/anchor, en: "new-page gets 90 %, not 10 %", es: "new-page recibe 90 %, no 10 %" }
changeLog:
  - { en: "06:30 anchor: trial of the new front page with one reader in ten", es: "06:30 anchor: prueba de la portada nueva con uno de cada diez lectores" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [pods, cache, route], answer: route, evidence: ["new-page 90"], observeAt: fix } }
  - { id: predict, ask: { options: [none, one, five], answer: five, observeAt: "try" } }
  - { id: "try" }
  - { id: fix, goals: [trial] }
  - { id: debrief }
goals:
  trial: { share: { from: laptop, to: "http://anchor.example/", says: "ANCHOR!", percent: 10 }, stableFor: 3s }
shortCuts: { withoutFile: right }
hints:
  - { when: { run: "scale" }, say: pods }
  - { when: { notRun: "httproute" }, say: where }
  - { say: relation }
  - { say: field }
solutions:
  - ["sed -i -e 's/weight: 10/weight: 9/' -e 's/weight: 90/weight: 1/' route.yaml", "kubectl apply -f route.yaml"]
  - ["kubectl patch httproute anchor --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/backendRefs/0/weight\",\"value\":90},{\"op\":\"replace\",\"path\":\"/spec/rules/0/backendRefs/1/weight\",\"value\":10}]'"]
decoys:
  - ["kubectl scale deployment front-page --replicas=9"]
  - ["kubectl patch httproute anchor --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/backendRefs/1/weight\",\"value\":0}]'"]
presenter: { notes: true, checkpoints: [look, try, fix] }
