id: only-the-root
track: network
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [Ingress, path types]
skills: [ingress]
needs: { commands: [kubectl exec, kubectl get, kubectl -o, kubectl explain, nano, kubectl apply], terms: [manifest] }
certs: [CKA/ingress, CKAD/ingress]
mode: symptom
sources: ["talk 108: Ingress"]
world:
  cluster: "addons: { traefik: true, metallb: true }"
  seed: 23
  clock: "10:50"
  settle: 12s
  manifests: [toys.yaml, door.yaml]
  breaks:
    - { at: 1s, run: "echo '192.168.56.240 toys.example' >> /etc/hosts" }
    - { at: 2s, clock: "11:15", run: "sed -i 's/ImplementationSpecific/Exact/' door.yaml && kubectl apply -f door.yaml" }
picture: [laptop, ingress/toys, service/toys]
marks: { at: ingress/toys, en: Exact matches only /, es: Exact solo acepta / }
changeLog:
  - { en: "11:15 manifests: the linter complained that they are not portable; fixed", es: "11:15 manifiestos: el linter se quejaba de que no son portables; corregido" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [cart, checkout] }
  - { id: debrief }
goals:
  cart: { reach: { from: laptop, to: "http://toys.example/cart", status: 200, says: "Your cart" }, stableFor: 3s }
  checkout: { reach: { from: laptop, to: "http://toys.example/checkout", status: 200, says: "Cash or card" }, stableFor: 3s }
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { notRun: "ingress" }, say: inside }
  - { when: { notRun: "pathType" }, say: where }
  - { say: explain }
  - { say: type }
solutions:
  - ["sed -i 's/Exact/Prefix/' door.yaml", "kubectl apply -f door.yaml"]
  - ["kubectl patch ingress toys --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/pathType\",\"value\":\"ImplementationSpecific\"}]'"]
weak:
  - say: one-by-one
    when:
      - objects:
          kind: ingresses
          where: { spec: { $any: [{ defaultBackend: {} }, { rules: [{ http: { paths: [{ path: /, pathType: { $not: Exact } }] } }] }] } }
          count: 0
    run:
      - "kubectl patch ingress toys --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/rules/0/http/paths/-\",\"value\":{\"path\":\"/cart\",\"pathType\":\"Exact\",\"backend\":{\"service\":{\"name\":\"toys\",\"port\":{\"number\":80}}}}}]'"
      - "kubectl patch ingress toys --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/rules/0/http/paths/-\",\"value\":{\"path\":\"/checkout\",\"pathType\":\"Exact\",\"backend\":{\"service\":{\"name\":\"toys\",\"port\":{\"number\":80}}}}}]'"
decoys:
  - ["kubectl rollout restart deployment toys"]
  - ["kubectl patch ingress toys --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/path\",\"value\":\"/cart\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
