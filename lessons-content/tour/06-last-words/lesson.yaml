id: last-words
track: tour
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [logs, restarts, kubectl logs --previous, log rotation]
skills: [logs, crashing-pods]
needs: { commands: [kubectl get, kubectl logs, kubectl describe, kubectl -l, kubectl set], terms: [container, Deployment, kubectl, pod] }
certs: [CKA/container-output, CKAD/container-logs]
mode: fix
sources: ["kubernetes/dashboard#1393", "stackoverflow.com/questions/44673957"]
world:
  cluster: small
  clock: "17:00"
  settle: 5s
  manifests: [press.yaml]
  breaks:
    - { at: 5s, clock: "17:40", run: "kubectl set env deployment press PAPER=A4 INK=blue COPIES=1200" }
    - { at: 72s, clock: "03:00", run: "kubectl get pods" }
    - { at: 85s, clock: "08:30", run: "kubectl get pods" }
picture: [deployment/press]
marks: { at: deployment/press, en: "exits, because PAPER is not A3", es: termina porque PAPER no es A3 }
changeLog:
  - { en: "17:40 press: new settings for paper, ink and number of copies", es: "17:40 press: ajustes nuevos de papel, tinta y número de ejemplares" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [killed, failed, done], answer: failed, evidence: ["Exit Code: 1", "exitCode: 1"], observeAt: predict } }
  - { id: predict, ask: { options: [above, gone, kept], answer: kept, observeAt: previous, shownBy: ["Stopping."] } }
  - { id: previous }
  - { id: fix, goals: [prints] }
  - { id: debrief }
goals:
  prints:
    like: { target: deployment/press, has: { spec: { template: { spec: { containers: [{ env: [{ name: PAPER, value: A3 }] }] } } } }, ready: true }
    and:
      - { podsReady: { selector: app=press, count: 1, of: deployment/press, runs: PAPER } }
    stableFor: 2s
forbid: [{ deleted: deployment/press }]
shortCuts: { recreate: remark }
hints:
  - { when: { run: "rollout restart" }, say: lost, unasked: true }
  - { when: { run: "delete pod" }, say: lost, unasked: true }
  - { when: { notRun: "logs … -" }, say: previous }
  - { say: setting }
  - { say: variable }
solutions:
  - ["kubectl logs deployment/press --previous", "kubectl set env deployment press PAPER=A3"]
weak:
  - say: everything-back
    keepsOpen: prints
    when: [{ like: { target: deployment/press, has: { spec: { template: { spec: { containers: [{ env: [{ name: INK, value: blue }, { name: COPIES, value: "1200" }] }] } } } } }, met: false }]
    run: ["kubectl rollout undo deployment press"]
decoys:
  - ["kubectl rollout restart deployment press"]
  - ["kubectl delete pod -l app=press --wait=false"]
  - ["kubectl set env deployment press INK=black"]
  - ["kubectl set env deployment press PAPER=A3", "kubectl scale deployment press --replicas=0"]
presenter: { notes: true, checkpoints: [look, fix] }
