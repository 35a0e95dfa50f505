id: gateway-no-address
track: network
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [Gateway API, GatewayClass, Gateway, HTTPRoute]
skills: [gateways]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl describe, nano, kubectl apply], terms: [kubectl, pod, event, controller, manifest, Service] }
certs: [CKA/gateway-api]
mode: fix
sources: ["kubernetes-sigs/gateway-api#470"]
world:
  cluster: "addons: { traefik: true, metallb: true }"
  seed: 18
  clock: "09:40"
  settle: 12s
  manifests: [museum.yaml, entrance.yaml]
  breaks:
    - { at: 1s, clock: "10:30", run: "echo '192.168.56.240 museum.example' >> /etc/hosts" }
picture: [laptop, gateway/entrance, httproute/museum, service/museum]
marks: { at: gateway/entrance, en: class has no controller, es: clase sin controlador }
changeLog:
  - { en: "09:40 museum: website and Gateway created, copied from the documentation", es: "09:40 museum: web y Gateway creados, copiados de la documentación" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [many, one, none], answer: none, observeAt: try, shownBy: ["No events found"] } }
  - { id: try }
  - { id: suspect, ask: { options: [slow, route, nobody], answer: nobody, evidence: ["example.net/gateway-controller", "Waiting for controller"], observeAt: fix } }
  - { id: fix, goals: [open] }
  - { id: debrief }
goals:
  open: { reach: { from: laptop, to: "http://museum.example/", status: 200, says: dinosaurs }, stableFor: 4s }
shortCuts: { withoutFile: right }
hints:
  - { when: { notRun: "gatewayclass" }, say: where }
  - { when: { failed: "controllerName" }, say: immutable }
  - { say: accepted }
  - { say: field }
solutions:
  - ["sed -i 's/gatewayClassName: example/gatewayClassName: traefik/' entrance.yaml", "kubectl apply -f entrance.yaml"]
  - ["kubectl delete gatewayclass example", "sed -i 's#example.net/#traefik.io/#' entrance.yaml", "kubectl apply -f entrance.yaml"]
weak:
  - say: beside
    keepsOpen: open
    when: [{ object: { target: gateway/entrance, path: "status.conditions[type=Programmed].status", equals: "True" }, met: false }]
    run: ["kubectl create ingress museum --class=traefik --rule='museum.example/*=museum:80'"]
decoys:
  - ["kubectl delete gateway entrance", "kubectl apply -f entrance.yaml"]
  - ["kubectl rollout restart deployment traefik -n traefik"]
  - ["kubectl patch gatewayclass example --type=merge -p '{\"spec\":{\"controllerName\":\"traefik.io/gateway-controller\"}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
