id: ingress-404
track: network
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [Ingress, IngressClass, ingress controller, Service]
skills: [ingress]
teaches: { commands: [kubectl patch], terms: [watch] }
needs: { commands: [kubectl get, kubectl describe, kubectl edit], terms: [kubectl, pod, controller, Ingress, Service] }
certs: [CKA/ingress, CKAD/ingress]
mode: faded
sources: ["talk 108: Ingress", "kubernetes/ingress-nginx#7674"]
world:
  cluster: "addons: { ingressNginx: true, metallb: true }"
  seed: 7
  clock: "05:40"
  settle: 15s
  manifests: [bakery.yaml]
  breaks:
    - { at: 1s, run: "echo '192.168.56.240 bakery.example' >> /etc/hosts" }
picture: [laptop, ingress/bakery, service/bakery]
marks: { at: ingress/bakery, en: "wrong class traefik, wrong port 3000", es: clase traefik y puerto 3000 erróneos }
changeLog:
  - { en: "05:20 bakery: new version listens on port 8080 instead of 3000", es: "05:20 bakery: la versión nueva escucha en el puerto 8080 y ya no en el 3000" }
  - { en: "05:40 bakery: moved from the Raspberry Pi under the counter to this cluster", es: "05:40 bakery: mudanza de la Raspberry Pi de debajo del mostrador a este clúster" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [page, nobody, old-home], answer: nobody, evidence: ["bakery traefik bakery.example", "ingressClassName: traefik", "Ingress Class: traefik"], observeAt: class } }
  - { id: class }
  - { id: fix, goals: [open] }
  - { id: debrief }
goals:
  open: { reach: { from: laptop, to: "http://bakery.example/", status: 200, says: "Fresh bread" }, stableFor: 5s }
forbid:
  - { deleted: ingress/bakery }
hints:
  - { when: { object: { target: ingress/bakery, path: spec.ingressClassName, equals: traefik } }, say: class }
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { notRun: "service" }, say: where, until: { object: { target: ingress/bakery, path: spec.rules, has: "3000" }, met: false } }
  - { say: port, until: { object: { target: ingress/bakery, path: spec.rules, has: "3000" }, met: false } }
solutions:
  - - "kubectl patch ingress bakery -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"
    - "kubectl patch ingress bakery --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/backend/service/port/number\",\"value\":80}]'"
  - - "sed -i -e 's/ingressClassName: traefik/ingressClassName: nginx/' -e 's/number: 3000/number: 80/' bakery.yaml"
    - "kubectl apply -f bakery.yaml"
weak:
  - say: false-name
    when: [{ exists: ingressclass/traefik }]
    run:
      - "kubectl get ingressclass nginx -o yaml | sed -e 's/name: nginx/name: traefik/' -e '/uid:/d' -e '/resourceVersion:/d' | kubectl apply -f -"
      - "sed -i 's/number: 3000/number: 80/' bakery.yaml"
      - "kubectl apply -f bakery.yaml"
  - say: other-port
    when: [{ like: { target: service/bakery, has: { spec: { ports: [{ port: 80 }] } } }, met: false }]
    run:
      - "kubectl patch ingress bakery -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"
      - "kubectl patch service bakery --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/port\",\"value\":3000}]'"
decoys:
  - ["kubectl rollout restart deployment bakery"]
  - ["kubectl patch ingress bakery -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"]
  - ["kubectl patch ingress bakery --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/backend/service/port/number\",\"value\":80}]'"]
  - ["kubectl rollout restart deployment ingress-nginx-controller -n ingress-nginx"]
presenter: { notes: true, checkpoints: [look, fix] }
