id: first-gateway
track: at-work
level: 1
mode: learn
prerequisites: [first-ingress]
minutes: 9
concepts: [Gateway API, Gateway, HTTPRoute, GatewayClass, allowedRoutes, Ingress]
skills: [gateways]
certs: [CKA/gateway-api]
teaches:
  commands: [kubectl get gateway, kubectl describe httproute]
  terms: [Gateway API]
needs:
  commands: [kubectl get, kubectl apply, kubectl describe, kubectl delete, kubectl label, kubectl logs, kubectl -n]
  terms: [Ingress, Service, namespace, label, selector, controller, pod, kubectl]
world:
  cluster: |
    workers: 1
    addons: { traefik: true, metallb: true }
    images:
      cafe/web:1.0: { listens: [8080], stopsAfter: 2s, logs: [listening on port 8080], http: { /: "Cafe Luna\n" } }
      cafe/cakes:1.0: { listens: [8080], stopsAfter: 2s, logs: [listening on port 8080], http: { /: "Sam's cakes\n" } }
  manifests: [cafe.yaml, bakery.yaml]
  files: [gateway.yaml, route.yaml, cakes.yaml, shared.yaml]
  breaks:
    - { at: 0s, run: "echo '192.168.56.240 cafe.example cakes.example' >> /etc/hosts; kubectl label namespace default door=open" }
picture: [pod/visitor, ingress/web, service/web]
controls: []
steps:
  - { id: see }
  - { id: roles, picture: [pod/visitor, ingress/web, gateway/door, httproute/web, service/web] }
  - { id: gateway, creates: [gateway/door] }
  - { id: route }
  - { id: twice, ask: { options: [refused, errors, served], answer: served, observeAt: attach } }
  - { id: attach, creates: [httproute/web] }
  - id: switch
    goals: [switched]
    solution: ["kubectl delete ingress web"]
    decoys: [["kubectl delete httproute web"], ["kubectl delete gateway door", "kubectl delete ingress web"]]
  - id: foreign
    picture: [pod/bakery/customer, ingress/bakery/cakes, gateway/door, httproute/bakery/cakes, service/bakery/cakes]
    ask: { options: [attached, error, ignored], answer: ignored, observeAt: sam, shownBy: [NotAllowedByListeners] }
  - { id: sam, creates: [httproute/bakery/cakes] }
  - { id: allow }
  - { id: move, goals: [accepted, moved] }
  - { id: debrief, picture: [pod/bakery/customer, gateway/door, httproute/bakery/cakes, service/bakery/cakes] }
goals:
  switched:
    objects: { kind: ingresses, count: 0 }
    and:
      - succeeds: >-
          ! kubectl logs visitor | grep -q failed ||
          found 'Requests have failed. Type undo until the Ingress is back.' 'Han fallado peticiones. Escribe deshacer hasta que vuelva el Ingress.'
      - { log: { pods: default/visitor, has: Cafe Luna, within: 2s } }
    stableFor: 4s
  accepted:
    like: { target: httproute/bakery/cakes, has: { status: { parents: [{ parentRef: { name: door, namespace: default }, conditions: [{ type: Accepted, status: "True" }] }] } } }
    and:
      - { like: { target: httproute/web, has: { status: { parents: [{ conditions: [{ type: Accepted, status: "True" }] }] } } } }
    stableFor: 1s
  moved:
    objects: { kind: ingresses, namespace: bakery, count: 0 }
    and:
      - succeeds: >-
          ! kubectl logs -n bakery customer | grep -q failed ||
          found 'Requests have failed. Type undo until the Ingress is back.' 'Han fallado peticiones. Escribe deshacer hasta que vuelva el Ingress.'
      - { log: { pods: bakery/customer, has: "Sam's cakes", within: 2s } }
    stableFor: 4s
hints:
  - { say: delete, goals: [switched] }
  - { say: early, goals: [accepted], when: { run: "delete ingress" }, unasked: true }
  - { say: misplaced, goals: [accepted], when: { run: "label httproute" }, unasked: true }
  - { say: order, goals: [accepted] }
  - { say: label, goals: [accepted] }
  - { say: last, goals: [moved] }
solutions:
  - ["kubectl label namespace bakery door=open", "kubectl describe httproute -n bakery | grep Reason", "kubectl delete ingress cakes -n bakery"]
weak:
  - say: all
    when: [{ like: { target: gateway/door, has: { spec: { listeners: [{ allowedRoutes: { namespaces: { from: All } } }] } } } }]
    run: ["sed -i -e 's/from: Selector/from: All/' -e '/selector:/d' shared.yaml", "kubectl apply -f shared.yaml", "sleep 2", "kubectl delete ingress cakes -n bakery"]
decoys:
  - ["kubectl delete ingress cakes -n bakery", "sleep 3", "kubectl label namespace bakery door=open"]
  - ["kubectl label httproute cakes -n bakery door=open", "kubectl delete ingress cakes -n bakery"]
  - ["kubectl label namespace bakery door=open"]
presenter: { notes: true, checkpoints: [see, twice, foreign] }
