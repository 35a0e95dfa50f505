id: first-labels
track: basics
level: 1
mode: learn
prerequisites: [first-manifest]
minutes: 5
concepts: [labels, selector]
skills: [labels]
certs: [KCNA/core-concepts, CKAD/cli-monitoring]
teaches:
  commands: [kubectl get pods --show-labels, kubectl -l, kubectl get pods -l, kubectl label]
  terms: [label, selector]
needs:
  commands: [kubectl get, kubectl delete, kubectl apply, nano]
  terms: [pod, manifest, kubectl]
world:
  cluster: single
  manifests: [pods.yaml, menu.yaml]
picture: [labels]
controls: []
steps:
  - { id: labels }
  - { id: select }
  - id: label
    goals: [labelled]
    solution: ["kubectl label pod cache app=cache env=prod"]
    decoys: [["kubectl label pod cache app=cache"]]
  - { id: predict, ask: { options: [one, two, asks], answer: two, observeAt: clean } }
  - { id: clean }
  - id: fix
    picture: [labels, pod/menu]
    goals: [menu]
    marks: { at: pod/menu, en: "labelled env=test, so it was deleted", es: "tenía env=test, y por eso se borró" }
  - { id: debrief }
goals:
  labelled:
    object: { target: pod/cache, path: metadata.labels.app, equals: cache }
    and:
      - { object: { target: pod/cache, path: metadata.labels.env, equals: prod } }
      - { objects: { kind: pods, selector: "app=cache,env=prod", names: [cache] } }
    stableFor: 0s
  menu:
    like: { target: pod/menu, has: { metadata: { labels: { app: menu, env: prod } } }, ready: true }
    and:
      - { podsReady: { selector: "app=menu,env=prod", count: 1, runs: httpd } }
    stableFor: 1s
hints:
  - { say: two, goals: [labelled] }
  - { say: label, goals: [labelled] }
  - { say: look, goals: [menu] }
  - { say: edit, goals: [menu] }
solutions:
  - ["sed -i 's/env: test/env: prod/' menu.yaml", "kubectl apply -f menu.yaml"]
weak:
  - say: file
    keepsOpen: menu
    when: [{ manifest: { path: /root/menu.yaml, target: pod/menu, has: { metadata: { labels: { app: menu, env: prod } } } }, met: false }]
    run: ["kubectl apply -f menu.yaml", "kubectl label pod menu env=prod --overwrite"]
decoys:
  - ["kubectl apply -f menu.yaml"]
  - ["kubectl label pod web app=menu --overwrite"]
