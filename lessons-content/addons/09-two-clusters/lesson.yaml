id: two-clusters
track: addons
level: 3
minutes: 10
prerequisites: [service-selector]
concepts: [several clusters, contexts, DNS, ExternalDNS, health checks]
skills: [node-ports]
teaches: { commands: [kubectl west] }
needs: { commands: [kubectl get, kubectl logs], terms: [kubectl, pod, Service] }
certs: [KCNA/ecosystem, CKA/coredns]
mode: incident
sources: ["talk 112: Federation", "kubernetes/kubernetes#36923", "kubernetes/kubernetes#36390"]
world:
  cluster: pair
  seed: 5
  settle: 25s
  clock: "14:00"
  manifests: [tickets.yaml, visitor.yaml]
  breaks:
    - { at: 1s, run: "sed 's/identifier: east/identifier: west/' tickets.yaml | kubectl --context west apply -f -" }
    - { at: 60s, clock: "14:10", fault: partition, hosts: [west-cp-1, west-node-1] }
    - { at: 80s, clock: "14:20" }
picture: [laptop, dns/tickets.example.org, service/tickets]
marks: { at: dns, en: no health check; half go to unreachable west, es: "sin chequeo: la mitad va a west, inalcanzable" }
changeLog:
  - { en: "14:10 network provider: an excavator cut a cable in the west; repair expected tonight", es: "14:10 proveedor de red: una excavadora cortó un cable en el oeste; lo reparan esta noche" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [served] }
  - { id: debrief }
goals:
  served:
    reach: { from: laptop, to: "http://tickets.example.org/", status: 200 }
    and:
      - { reach: { from: node-1, to: "http://tickets.example.org/", status: 200 } }
    stableFor: 5s
forbid:
  - { deleted: service/tickets }
hints:
  - { when: { notRun: "cloud" }, say: local }
  - { when: { notRun: "cloud" }, say: zone }
  - { say: owner }
  - { say: record }
  - { say: check }
solutions:
  - ["dig +short tickets.example.org", "cloud dns check A tickets.example.org 80 --id west"]
  - ["cloud dns check A tickets.example.org 80/ --id west", "cloud dns check A tickets.example.org 80/ --id east"]
staysBroken: [west-cp-1]   # the second cluster stays cut off
weak:
  - say: by-hand
    when: [{ run: "dns delete" }]
    run: ["cloud dns delete A tickets.example.org --id west"]
decoys:
  - ["kubectl rollout restart deployment tickets"]
  - ["kubectl scale deployment tickets --replicas=6"]
  - ["kubectl rollout restart deployment external-dns -n kube-system"]
  - ["kubectl annotate service tickets external-dns.alpha.kubernetes.io/webhook-health-check=80"]
presenter: { notes: true, checkpoints: [page, fix] }
