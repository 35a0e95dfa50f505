id: quiet-crash
track: tour
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [container, process, exit code, CrashLoopBackOff, kubectl diff]
certs: [CKAD/debugging, KCNA/debugging]
mode: faded
sources: ["stackoverflow.com/questions/41604499"]
world:
  cluster: small
  clock: "17:10"
  settle: 38s
  manifests: [lighthouse.yaml]
  timeline:
    - at: 12s
      clock: "17:40"
      run: "kubectl patch deployment lighthouse -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"lamp\",\"command\":[\"sh\",\"-c\",\"date \\\"+%T flash\\\"\"]}]}}}}'"
changeLog:
  - { en: "17:40 lighthouse: the lamp's script made shorter and tidier", es: "17:40 lighthouse: el script de la lámpara quedó más corto y ordenado" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [shine, same, dark], answer: same, observeAt: try, shownBy: ["CrashLoopBackOff", "Completed"] } }
  - { id: try }
  - { id: suspect, ask: { options: [error, killed, done], answer: done, evidence: ["Exit Code: 0", "exitCode: 0", "Completed"], observeAt: fix } }
  - { id: fix, goals: [lit] }
  - { id: debrief }
goals:
  lit: { podsReady: { namespace: default, selector: app=lighthouse, count: 1 }, stableFor: 12s }
forbid: [{ deleted: deployment/lighthouse }]
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { notRun: "diff" }, say: compare }
  - { say: loop }
  - { say: file }
solutions:
  - ["kubectl diff -f lighthouse.yaml", "kubectl apply -f lighthouse.yaml"]
  - ["kubectl rollout undo deployment lighthouse"]
  - ["kubectl patch deployment lighthouse -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"lamp\",\"command\":[\"sh\",\"-c\",\"while sleep 5; do date; done\"]}]}}}}'"]
weak:
  - say: asleep
    when: [{ run: "infinity" }]
    run: ["kubectl patch deployment lighthouse -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"lamp\",\"command\":[\"sleep\",\"infinity\"]}]}}}}'"]
decoys:
  - ["kubectl rollout restart deployment lighthouse"]
  - ["kubectl scale deployment lighthouse --replicas=3"]
  - ["kubectl delete pod -l app=lighthouse --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
