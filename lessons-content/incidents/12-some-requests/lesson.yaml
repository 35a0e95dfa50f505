id: some-requests
track: incidents
level: 3
prerequisites: [pod-network]
concepts: [routes, pod network, Service]
skills: [pod-network]
teaches: { commands: [ssh] }
needs: { commands: [kubectl exec, kubectl get, kubectl -l, kubectl -o], terms: [kubectl, pod, Deployment, Service] }
certs: [CKA/pod-connectivity, CKA/clusters-and-nodes]
mode: incident
sources: ["Datadog 2023: multi-region infrastructure connectivity issue", "Heroku 2025: summary of the June 10 outage"]
world:
  cluster: small
  clock: "02:50"
  settle: 8s
  manifests: [cabin.yaml]
  files: [weather.yaml]
  breaks:
    - { at: 1s, clock: "03:00", run: "for net in 0 1 3; do ssh node-2 ip route del 10.244.$net.0/24; done" }
    - { at: 2s, clock: "07:30", run: "kubectl apply -f weather.yaml" }
    - { at: 12s, clock: "07:45" }
picture: [pod/cabin, service/weather, nodes]
marks: { at: node/node-2, en: node-2 lost its pod routes, es: node-2 perdió sus rutas }
changeLog:
  - { en: "03:00 node-2: security updates, as every night; no reboot needed", es: "03:00 node-2: actualizaciones de seguridad, como cada noche; sin reinicio" }
  - { en: "07:30 weather: new version, installed from scratch, with three pods", es: "07:30 weather: versión nueva, instalada desde cero, con tres pods" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [cabin, hotel] }
  # The Service might lead to a pod on the caller's own node. hotel runs on node-2, whose route back was lost.
  - { id: debrief, picture: [close-up/pod-network, pod/cabin, pod/hotel] }
goals:
  cabin: { share: { from: pod/cabin, to: "http://weather/", says: Welcome, percent: 100 }, stableFor: 5s }
  hotel: { share: { from: pod/hotel, to: "http://weather/", says: Welcome, percent: 100 }, stableFor: 5s }
forbid: [{ deleted: service/weather }, { deleted: pod/hotel }, { deleted: pod/cabin }]
shortCuts: { recreate: refuse, untilRestart: right }   # weather has one pod on each node, so a surge pod finds none
hints:
  - { when: { run: "rollout", goal: cabin, met: false }, say: application }
  - { when: { goal: cabin, met: true }, say: rest, goals: [hotel] }
  - { when: { notRun: "ip route" }, say: each }
  - { when: { notRun: "ip route" }, say: way }
  - { say: compare }
  - { say: line }
solutions:
  - ["ssh node-2 ip route add 10.244.0.0/24 via 192.168.56.11", "ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21", "ssh node-2 ip route add 10.244.3.0/24 via 192.168.56.23"]
weak:
  - say: avoided
    keepsOpen: hotel
    # Without a route of its own, a range goes to the default gateway.
    when: [{ succeeds: "for net in 0 1 3; do ssh node-2 ip route get 10.244.$net.2; done | grep -q 'via 192.168.56.1 '" }]
    run:
      - "ssh node-2 'ip route add 10.244.0.0/24 via 192.168.56.11; ip route add 10.244.1.0/24 via 192.168.56.21'"
      - "kubectl patch service weather -p 'spec: {internalTrafficPolicy: Local}'"
decoys:
  - ["kubectl rollout restart deployment weather"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
  - ["ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21"]
presenter: { notes: true, checkpoints: [page, fix] }
