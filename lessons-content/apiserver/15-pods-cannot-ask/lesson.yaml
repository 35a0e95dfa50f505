id: pods-cannot-ask
track: apiserver
level: 3
minutes: 10
prerequisites: [service-selector, port-6443]
concepts: [advertise-address, Service kubernetes, endpoints]
skills: [api-server]
teaches: { commands: [ssh], terms: [EndpointSlice] }
needs: { commands: [kubectl get, kubectl -l, kubectl logs, kubectl exec, kubectl -o, nano], terms: [API server, Deployment, kubectl, pod, Service, node, selector] }
certs: [CKA/components, CKA/services-and-networking]
mode: fix
sources:
  - "talk 54: advertise-address"
  - "kubernetes/kubernetes#8649: add an advertise-address flag"
  - "kubernetes-retired/contrib#700: incorrect endpoint IP of the kubernetes service"
world:
  cluster: small
  settle: 25s
  manifests: [kiosk.yaml]
  breaks:
    - { at: 2s, clock: "02:15", run: "ssh cp-1 'ip addr add 10.0.2.15/24 dev eth0; sed -i s/--advertise-address=.*/--advertise-address=10.0.2.15/ /etc/kubernetes/manifests/kube-apiserver.yaml'" }
    - { at: 60s, clock: "06:50" }
picture: [path, deployment/kiosk, service/kubernetes]
marks: { at: service/kubernetes, en: "leads to 10.0.2.15, which nodes cannot reach", es: "lleva a 10.0.2.15, que los nodos no alcanzan" }
changeLog:
  - { en: "02:15 cp-1: also connected to the backup network, 10.0.2.0/24", es: "02:15 cp-1: conectado también a la red de backups, 10.0.2.0/24" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [timeout, answer], answer: answer, observeAt: try, shownBy: ["ok 200"] } }
  - { id: try }
  - { id: way, ask: { options: [dns, rights, target, policy], answer: target, evidence: ["10.0.2.15"], observeAt: fix } }
  - { id: fix, goals: [ready] }
  - { id: debrief }
goals:
  ready: { podsReady: { selector: app=kiosk, count: 2, of: deployment/kiosk, runs: curl, probe: /tmp/ready }, stableFor: 20s }
hints:
  - { when: { run: "edit endpoint" }, say: overwritten }
  - { when: { run: "patch endpoint" }, say: overwritten }
  - { when: { notRun: "endpointslice" }, say: links }
  - { say: who }
  - { say: flag }
solutions:
  - ["kubectl get endpointslices kubernetes", "ssh cp-1 sed -i s/--advertise-address=.*/--advertise-address=192.168.56.11/ /etc/kubernetes/manifests/kube-apiserver.yaml"]
  - ["ssh cp-1 sed -i /--advertise-address=/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
weak:
  - say: direct
    keepsOpen: ready
    when:
      - { object: { target: endpointslice/kubernetes, path: endpoints, has: 10.0.2.15 } }
      - { object: { target: deployment/kiosk, path: spec.template.spec.containers, has: 192.168.56.11 } }
    run: ["kubectl get deployment kiosk -o json | sed s/kubernetes.default.svc/192.168.56.11:6443/g | kubectl replace -f -"]
decoys:
  - ["kubectl rollout restart deployment kiosk"]
  - ["kubectl rollout restart deployment -n kube-system coredns"]
  - ["kubectl patch endpointslice kubernetes --type=json -p '[{\"op\":\"replace\",\"path\":\"/endpoints/0/addresses/0\",\"value\":\"192.168.56.11\"}]'"]
  - ["kubectl delete service kubernetes"]
  - ["kubectl patch deployment kiosk --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
presenter: { notes: true, checkpoints: [look, way, fix] }
