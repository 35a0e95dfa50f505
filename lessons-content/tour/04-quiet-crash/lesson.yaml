id: quiet-crash
track: tour
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [container, process, exit code, CrashLoopBackOff, kubectl diff]
skills: [crashing-pods]
teaches: { commands: [kubectl diff] }
needs: { commands: [kubectl get, kubectl logs, kubectl delete, kubectl -l, kubectl describe, kubectl edit, kubectl apply], terms: [container, Deployment, kubectl, pod] }
certs: [CKAD/debugging, KCNA/debugging]
mode: faded
sources: ["kubernetes/kubernetes#76589"]
world:
  cluster: small
  clock: "17:10"
  settle: 520s
  manifests: [lighthouse.yaml]
  breaks:
    - at: 12s
      clock: "17:40"
      run: "kubectl patch deployment lighthouse -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"lamp\",\"command\":[\"sh\",\"-c\",\"date \\\"+%T flash\\\"\"]}]}}}}'"
picture: [deployment/lighthouse]
marks: { at: deployment/lighthouse, en: "command has no loop, so it exits", es: el comando no tiene bucle y termina }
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
  lit: { podsReady: { namespace: default, selector: app=lighthouse, count: 1, of: deployment/lighthouse }, stableFor: 15s }
forbid: [{ deleted: deployment/lighthouse }]
shortCuts: { recreate: remark }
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
    keepsOpen: lit
    when: [{ log: { pods: default/lighthouse-, has: "", within: 12s }, met: false }]
    run: ["kubectl patch deployment lighthouse -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"lamp\",\"command\":[\"sleep\",\"infinity\"]}]}}}}'"]
decoys:
  - ["kubectl rollout restart deployment lighthouse"]
  - ["kubectl scale deployment lighthouse --replicas=3"]
  - ["kubectl delete pod -l app=lighthouse --wait=false"]
  - ["kubectl patch deployment lighthouse --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/command\",\"value\":[\"sh\",\"-c\",\"date \\\"+%T flash\\\"; tail -f /dev/null\"]}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
