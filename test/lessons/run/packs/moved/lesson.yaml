id: moved
track: Mi curso
level: 1
minutes: 5
mode: fix
world: { cluster: single, settle: 2s }
changeLog: [{ en: Nothing has changed }]
steps: [{ id: move }, { id: fix, goals: [runs] }]
goals:
  runs: { podsReady: { selector: run=web, count: 1 } }
solutions: [["ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/"]]
