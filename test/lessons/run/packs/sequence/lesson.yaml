id: seq
track: Mi curso
level: 1
minutes: 5
mode: learn
world: { cluster: single, settle: 2s }
picture: [deployment/web]
steps:
  - { id: intro }
  - { id: make, goals: [made], solution: ["kubectl create deployment web --image=nginx:1.29"], decoys: [["kubectl run web --image=nginx:1.29 -l app=web"]] }
  - { id: guess, ask: { options: [a, b], answer: a, observeAt: break, shownBy: [scaled] } }
  - { id: break }
  - { id: fix, goals: [again], solution: ["kubectl scale deployment web --replicas=1"], symptomOnly: true }
  - { id: debrief }
goals:
  made: { podsReady: { selector: app=web, count: 1, owned: true } }
  again: { podsReady: { selector: app=web, count: 1, owned: true } }
hints:
  - { say: one, goals: [made] }
  - { say: two, goals: [again] }
decoys: [["kubectl rollout restart deployment web"]]
