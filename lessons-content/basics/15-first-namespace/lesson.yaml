id: first-namespace
track: basics
level: 1
mode: learn
prerequisites: [first-volume]
minutes: 7
concepts: [namespace, DNS]
skills: [namespaces]
certs: [KCNA/core-concepts, KCNA/administration, CKAD/services]
teaches:
  commands: [kubectl -n, kubectl -A, kubectl get pods -n, kubectl get pods -A, kubectl create namespace]
  terms: [namespace]
needs:
  commands: [kubectl get, kubectl create, kubectl apply, kubectl exec, kubectl delete, nano, kubectl -l]
  terms: [Deployment, Service, pod, CoreDNS, control plane, kubectl, manifest]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "espresso, tea, cake\n" } }
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080] }
  manifests: [web.yaml, cafe.yaml]
  files: [menu.yaml]
picture: [deployment/web, deployment/kube-system/coredns]
controls: []
steps:
  - { id: see }
  - { id: other }
  - id: copy
    picture: [service/web, service/staging/web]
    goals: [copied]
    solution: ["kubectl create namespace staging", "kubectl apply -f web.yaml -n staging"]
    decoys: [["kubectl create namespace staging", "kubectl apply -f web.yaml"]]
  - { id: names, picture: [pod/client, service/web, service/staging/web] }
  - { id: across, picture: [pod/client, service/staging/web] }
  - { id: sam, picture: [pod/client, service/staging/menu] }
  - id: fix
    symptomOnly: true
    goals: [menu]
    marks: { at: service/staging/menu, en: "menu is in namespace sam, not staging", es: "menu está en sam, no en staging" }
  - { id: debrief }
goals:
  copied:
    exists: namespace/staging
    and:
      - { podsReady: { namespace: staging, selector: app=web, count: 1, owned: true, runs: cafe/web } }
      - { reach: { from: pod/client, to: "http://web.staging/" } }
      - { podsReady: { selector: app=web, count: 1, of: deployment/web } }
      - { manifest: { path: /root/web.yaml, target: deployment/web } }
    stableFor: 1s
  menu:
    reach: { from: pod/client, to: "http://menu.staging/", says: espresso }
    and:
      - { podsReady: { namespace: staging, selector: app=menu, count: 1, owned: true, runs: cafe/menu } }
    stableFor: 1s
hints:
  - { say: first, goals: [copied] }
  - { say: flag, goals: [copied] }
  - { say: where, goals: [menu] }
  - { say: field, goals: [menu] }
  - { say: edit, goals: [menu] }
solutions:
  - ["kubectl delete deployment,service menu -n sam", "sed -i 's/namespace: sam/namespace: staging/' menu.yaml", "kubectl apply -f menu.yaml"]
weak:
  - say: leftover
    when: [{ exists: deployment/sam/menu }]
    run: ["sed -i 's/namespace: sam/namespace: staging/' menu.yaml", "kubectl apply -f menu.yaml"]
decoys:
  - ["kubectl apply -f menu.yaml -n staging"]
  - ["kubectl expose deployment web -n staging --name=menu --port=80 --target-port=8080"]
