id: first-ingress
track: basics
level: 1
mode: learn
prerequisites: [first-role]
minutes: 7
concepts: [Ingress, ingress controller, Service]
skills: [ingress]
certs: [CKA/ingress, CKAD/ingress, KCNA/networking]
teaches:
  commands: [kubectl create ingress, kubectl describe ingress]
  terms: [Ingress]
needs:
  commands: [kubectl get, kubectl create, kubectl describe, kubectl edit, kubectl delete, kubectl -n]
  terms: [Service, pod, controller, kubectl]
world:
  cluster: |
    workers: 1
    addons: { traefik: true, metallb: true }
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "tea, cake\n" } }
      cafe/wine:1.0: { listens: [5000], logs: [listening on port 5000], http: { /wine: "red, white\n" } }
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "Welcome to Cafe Luna\n" } }
  manifests: [cafe.yaml]
  files: [ports.sh]
  breaks:
    - { at: 0s, run: "echo '192.168.56.240 cafe.example menu.cafe.example' >> /etc/hosts" }
picture: [laptop, ingress/menu, service/menu, service/wine]
controls: []
steps:
  - { id: see }
  - { id: controller }
  - id: create
    picture: [laptop, ingress/web, service/web]
    goals: [public]
    solution: ["kubectl create ingress web --rule='cafe.example/*=web:80'"]
    decoys: [["kubectl create ingress web --rule='cafe.example/*=web:8080'"], ["kubectl create ingress web --rule='cafe.example/*=menu:80'"], ["kubectl create ingress web --rule='cafe.example/=web:80'"]]
  - { id: predict, ask: { options: [web, menu, error], answer: error, observeAt: address, shownBy: ["404"] } }
  - { id: address }
  - { id: sam, picture: [laptop, ingress/web, service/web] }
  - id: fix
    symptomOnly: true
    goals: [again]
    marks: { at: ingress/web, en: Service web has no port 80, es: el Service web no tiene el puerto 80 }
  - { id: debrief }
goals:
  public:
    reach: { from: laptop, to: "http://cafe.example/", says: Cafe Luna }
    and:
      - { like: { target: ingress/web, has: { spec: { rules: [{ host: cafe.example, http: { paths: [{ backend: { service: { name: web } } }] } }] } } } }
      - succeeds: >-
          kubectl get ingress web -o jsonpath='{.spec.rules[*].http.paths[*].pathType}' | grep -qE 'Prefix|Specific' ||
          found 'Without the *, the rule matches only the path / itself.' 'Sin el *, la regla solo vale para la ruta / exacta.'
    stableFor: 1s
  again:
    reach: { from: laptop, to: "http://cafe.example/", says: Cafe Luna }
    and:
      - { endpoints: { target: service/web, of: [deployment/web] } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: port, goals: [public] }
  - { say: create, goals: [public] }
  - { say: compare, goals: [again] }
  - { say: edit, goals: [again] }
solutions:
  - ["kubectl get service web", "kubectl delete ingress web", "kubectl create ingress web --rule='cafe.example/*=web:8080'"]
  - ["kubectl patch service web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/port\",\"value\":80}]'"]
decoys:
  - ["kubectl rollout restart deployment/web"]
  - ["kubectl delete ingress web", "kubectl create ingress web --rule='cafe.example/*=web:80'"]
