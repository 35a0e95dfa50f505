id: first-service
track: basics
level: 1
mode: learn
prerequisites: [rolling-update]
minutes: 8
concepts: [Service, selector, endpoints]
skills: [services]
certs: [CKA/service-types, CKAD/services, KCNA/networking]
teaches:
  commands: [kubectl expose, kubectl describe service]
  terms: [Service]
needs:
  commands: [kubectl get, kubectl exec, kubectl describe, kubectl edit, kubectl delete, kubectl -l, kubectl -o, kubectl logs, kubectl set]
  terms: [Deployment, pod, label, selector, kubectl]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000] }
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "Welcome to Cafe Luna\n" } }
  manifests: [cafe.yaml]
  files: [tidy.sh]
picture: [pod/client, service/menu, addresses]
controls: []
steps:
  - { id: see }
  - { id: call }
  - { id: replace }
  - id: expose
    picture: [pod/client, service/web, addresses]
    goals: [exposed]
    shortCuts: { recreate: right }
    solution: ["kubectl expose deployment web --port=80 --target-port=8080"]
    decoys: [["kubectl expose deployment web --port=80"], ["kubectl expose deployment menu --name=web --port=80 --target-port=5000"]]
  - { id: endpoints, picture: [pod/client, service/web, labels] }
  - { id: predict, ask: { options: [refused, keeps, empty], answer: empty, observeAt: tidy, shownBy: ["Failed to connect"] } }
  - { id: tidy }
  - id: fix
    goals: [back]
    marks: { at: service/web, en: no pod has app=website, es: ningún pod tiene app=website }
  - { id: debrief }
goals:
  exposed:
    reach: { from: pod/client, to: "http://web/", says: Cafe Luna }
    and:
      - { endpoints: { target: service/web, of: [deployment/web] } }
    stableFor: 1s
  back:
    reach: { from: pod/client, to: "http://web/", says: Cafe Luna }
    and:
      - { endpoints: { target: service/web, of: [deployment/web] } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [exposed], when: { exists: service/web } }
  - { say: port, goals: [exposed] }
  - { say: expose, goals: [exposed] }
  - { say: compare, goals: [back] }
  - { say: edit, goals: [back] }
solutions:
  - ["kubectl set selector service web app=web"]
weak:
  - say: hash
    when: [{ object: { target: service/web, path: spec.selector.pod-template-hash, equals: <none> }, met: false }]
    run: ["kubectl set selector service web pod-template-hash=$(kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl label pods -l app=web app=website --overwrite"]
