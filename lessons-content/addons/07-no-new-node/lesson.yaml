id: no-new-node
track: addons
level: 2
minutes: 8
prerequisites: [fits-nowhere]
concepts: [cluster autoscaler, node groups, requests]
skills: [autoscaling]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl logs, kubectl -n, kubectl -o, kubectl edit], terms: [Deployment, kubectl, node, pod, event, request] }
certs: [CKA/autoscaling, CKA/clusters-and-nodes]
mode: fix
sources: ["talk 115: Autoscaler", "kubernetes/autoscaler#1607"]
world:
  cluster: "{ workers: 1, cloud: { groups: [{ name: general, maximum: 3 }, { name: large, maximum: 2, capacity: { memory: 16Gi } }] }, addons: { cloudController: true, clusterAutoscaler: true } }"
  seed: 4
  settle: 8s
  clock: "09:00"
  files: [render.yaml]
  breaks:
    - { at: 1s, run: "kubectl patch deployment cluster-autoscaler -n kube-system --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/command/-\",\"value\":\"--nodes=0:3:general\"}]'" }
    - { at: 20s, clock: "09:40", run: "kubectl apply -f render.yaml" }
    - { at: 50s, clock: "09:50" }
picture: [deployment/render, nodes, "cause:deployment/kube-system/cluster-autoscaler"]
marks: { at: deployment/kube-system/cluster-autoscaler, en: adds only 8 GB nodes; render needs 12, es: añade nodos de 8 GB; render pide 12 }
changeLog:
  - { en: "09:40 render: from today in 4K, needs 12 GB instead of 3", es: "09:40 render: desde hoy en 4K, necesita 12 GB en vez de 3" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [dead, limit, useless], answer: useless, evidence: ["didn't trigger scale-up: 1 Insufficient memory", "No pod can fit to general"], observeAt: groups } }
  - { id: groups }
  - { id: predict, ask: { options: [general, one, two], answer: two, observeAt: fix, testedBy: [{ notRun: "machines create" }] } }
  - { id: fix, goals: [rendering, whole] }
  - { id: debrief, picture: [close-up/scheduler, deployment/render] }
goals:
  rendering: { podsReady: { namespace: default, selector: app=render, count: 2, owned: true }, stableFor: 5s }
  whole: { object: { target: deployment/render, path: "spec.template.spec.containers[0].resources.requests.memory", equals: 12Gi }, stableFor: 0s }
shortCuts: { recreate: remark, untilRestart: right }   # both large nodes are full, so a surge pod finds none
hints:
  - { when: { run: "machines create general" }, say: too-small, goals: [rendering] }
  - { when: { notRun: "groups" }, say: offer, goals: [rendering] }
  - { say: knows }
  - { say: field }
solutions:
  - ["kubectl events", "kubectl patch deployment cluster-autoscaler -n kube-system --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/command/-\",\"value\":\"--nodes=0:2:large\"}]'"]
  - ["kubectl get deployment cluster-autoscaler -n kube-system -o yaml | sed '/--nodes=/d' | kubectl apply -f -"]
weak:
  - say: by-hand
    keepsOpen: rendering
    when:
      - { object: { target: deployment/kube-system/cluster-autoscaler, path: "spec.template.spec.containers[0]", has: "--nodes=" } }
      - { object: { target: deployment/kube-system/cluster-autoscaler, path: "spec.template.spec.containers[0]", has: ":large" }, met: false }
    run: ["cloud machines create large", "cloud machines create large"]
  - say: maximum
    when: [{ succeeds: "kubectl get deployment cluster-autoscaler -n kube-system -o jsonpath={.spec.template.spec.containers} | grep -qE '=[0-9]+:([2-9][0-9]|[0-9]{3,}):large'" }]
    run: ["kubectl patch deployment cluster-autoscaler -n kube-system --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/command/-\",\"value\":\"--nodes=0:200:large\"}]'"]
decoys:
  - ["cloud machines create general", "cloud machines create general"]
  - ["kubectl rollout restart deployment cluster-autoscaler -n kube-system"]
  - ["cloud quotas set machines 20"]
  - ["kubectl set resources deployment render --requests=cpu=1,memory=3Gi"]
presenter: { notes: true, checkpoints: [look, fix] }
