id: half-done
track: proxy
level: 1
minutes: 5
concepts: [Deployment]
mode: fix
world:
  cluster: single
  manifests: [web.yaml]
  settle: 5s
steps:
  - { id: look }
  - { id: guess, ask: { options: [none, one], answer: none } }
  - { id: name, goals: [named] }
  - { id: scale, goals: [scaled] }
  - { id: debrief }
goals:
  named: { exists: configmap/mine }
  scaled: { podsReady: { namespace: default, selector: app=web, count: 1 } }
hints:
  - { say: where }
solutions:
  - - kubectl create configmap mine
    - kubectl scale deployment web --replicas=1
decoys:
  - ["kubectl rollout restart deployment web"]
