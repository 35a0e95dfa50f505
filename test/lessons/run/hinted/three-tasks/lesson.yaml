id: three-tasks
track: tests
level: 1
minutes: 5
concepts: [hints]
mode: learn
world: { cluster: "addons: { calico: true }", manifests: [web.yaml, client.yaml] }
steps:
  - { id: four, goals: [four], solution: ["kubectl scale deployment web --replicas=4"] }
  - { id: stop, goals: [stopped], solution: ["ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root"] }
  - id: five
    goals: [five, served]
    solution: ["ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests", "kubectl scale deployment web --replicas=5"]
  - { id: debrief }
goals:
  four: { podsReady: { selector: app=web, count: 4 }, stableFor: 0s }
  stopped: { containers: { pods: kube-system/kube-scheduler-, count: 0 }, stableFor: 0s }
  five: { podsReady: { selector: app=web, count: 5 }, stableFor: 0s }
  served: { reach: { from: pod/client, to: "http://web/", status: 200 }, stableFor: 0s }
hints:
  - { when: { run: "scale replicaset" }, say: overruled, goals: [four, five], unasked: true }
  - { say: scale, goals: [four, five] }
