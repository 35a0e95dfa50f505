id: last-service
track: proxy
level: 3
minutes: 9
prerequisites: [service-selector]
concepts: [ClusterIP, ServiceCIDR, IPAddress, headless Service]
skills: [services]
needs: { commands: [kubectl apply, kubectl get, kubectl explain, nano], terms: [kubectl, manifest, Service] }
certs: [CKA/service-types, CKA/services-and-networking]
mode: symptom
sources: ["talk 58: service-cluster-ip-range", "Azure/AKS#1843", "kyma-project/kyma#10700"]
world:
  cluster: |
    cidrs: { services: 10.96.0.0/28 }
  seed: 83
  clock: "16:00"
  settle: 20s
  manifests: [clubs.yaml]
  files: [chess.yaml]
  breaks:
    - { at: 0s, run: "for club in archery ballet choir drama fencing fishing judo pottery rowing sailing tango yoga; do kubectl expose deployment clubs --name=$club --port=80; done" }
    - { at: 1s, clock: "17:00" }
picture: [pod/client, service/chess]
marks: { at: service/chess, en: all 14 Service IPs are taken, es: no quedan IP para Services }
changeLog:
  - { en: "09:00 new cluster, set up by an intern, only for the clubs", es: "09:00 clúster nuevo, instalado por un practicante, solo para los clubes" }
  - { en: "16:00 the websites of all twelve clubs moved in", es: "16:00 migrados los sitios web de los doce clubes" }
  - { en: "16:55 chess club founded; it needs a website too", es: "16:55 fundado el club de ajedrez; también necesita un sitio web" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [chess] }
  - { id: debrief, picture: [close-up/packet, pod/client, service/chess] }
goals:
  chess:
    reach: { from: pod/client, to: "http://chess/", status: 200 }
    and:
      - { objects: { kind: services, where: { metadata: { name: { $not: chess } }, spec: { clusterIP: { $any: [None, null] } } }, count: 0 } }
    stableFor: 3s
forbid:
  - { deleted: service/archery }
  - { deleted: service/ballet }
  - { deleted: service/choir }
  - { deleted: service/drama }
  - { deleted: service/fencing }
  - { deleted: service/fishing }
  - { deleted: service/judo }
  - { deleted: service/pottery }
  - { deleted: service/rowing }
  - { deleted: service/sailing }
  - { deleted: service/tango }
  - { deleted: service/yoga }
shortCuts: { recreate: refuse, absurdValue: refuse }
hints:
  - { when: { run: "service-cluster-ip-range" }, say: flag }
  - { say: range }
  - { say: count }
  - { say: object }
  - { say: shape }
  - { say: again }
solutions:
  - ["kubectl create -f - <<< '{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"ServiceCIDR\",\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"10.97.0.0/24\"]}}'", "sleep 2", "kubectl apply -f chess.yaml"]
  - ["kubectl create -f - <<< '{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"ServiceCIDR\",\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"10.96.0.0/16\"]}}'", "sleep 2", "kubectl apply -f chess.yaml"]
weak:
  - say: no-address
    keepsOpen: chess
    when: [{ like: { target: service/chess, has: { spec: { clusterIP: { $any: [None, null] } } } } }]
    run: ["sed -i 's/^spec:/spec:\\n  clusterIP: None/' chess.yaml", "kubectl apply -f chess.yaml"]
  - say: small
    when: [{ objects: { kind: servicecidrs, namespace: "", where: { metadata: { name: { $not: kubernetes } }, spec: { cidrs: [{ $not: { $any: [{ $has: /29 }, { $has: /30 }, { $has: /31 }, { $has: /32 }] } }] } }, count: 0 } }, { objects: { kind: servicecidrs, namespace: "", count: 1 }, met: false }]
    run: ["kubectl create -f - <<< '{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"ServiceCIDR\",\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"10.97.0.0/30\"]}}'", "sleep 2", "kubectl apply -f chess.yaml"]
decoys:
  - ["kubectl apply -f chess.yaml"]
  - ["kubectl scale deployment clubs --replicas=3", "kubectl apply -f chess.yaml"]
  - ["kubectl create service nodeport chess --tcp=80"]
  - ["ssh cp-1 sed -i s#10.96.0.0/28#10.96.0.0/20# /etc/kubernetes/manifests/kube-apiserver.yaml", "sleep 40", "kubectl apply -f chess.yaml"]
  - ["kubectl create -f - <<< '{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"ServiceCIDR\",\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"10.244.0.0/16\"]}}'", "sleep 2", "kubectl apply -f chess.yaml"]
  - ["kubectl create -f - <<< '{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"ServiceCIDR\",\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"192.168.56.128/25\"]}}'", "sleep 2", "kubectl apply -f chess.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
