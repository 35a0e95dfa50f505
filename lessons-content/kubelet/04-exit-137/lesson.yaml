id: exit-137
track: kubelet
level: 1
minutes: 6
prerequisites: [quiet-crash]
concepts: [memory limit, requests, OOMKilled, exit code]
skills: [resources, crashing-pods]
needs: { commands: [kubectl get, kubectl logs, kubectl describe, kubectl -l, kubectl -o, kubectl edit], terms: [Deployment, kubectl, pod, container, kubelet, node, limit, request, scheduler] }
certs: [CKA/resource-usage, CKA/self-healing, CKAD/resource-requirements]
mode: fix
sources: ["operator-framework/operator-sdk-samples#156"]
world:
  cluster: small
  clock: "09:30"
  settle: 30s
  manifests: [recipes.yaml]
  breaks:
    - { at: 25s, clock: "11:00", run: "kubectl set resources deployment recipes --requests=memory=128Mi --limits=memory=128Mi" }
picture: [deployment/recipes]
marks: { at: deployment/recipes, en: memory limit is 128Mi; MySQL needs 400 MB, es: límite de 128Mi; MySQL necesita 400 MB }
changeLog:
  - { en: "11:00 everywhere: resources adjusted, to save money", es: "11:00 en todas partes: recursos ajustados, para ahorrar" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [often, few, never], answer: few, observeAt: try } }
  - { id: try }
  - { id: suspect, ask: { options: [program, probe, limit, node], answer: limit, evidence: ["OOMKilled"], observeAt: fix } }
  - { id: fix, goals: [cooking] }
  - { id: debrief }
goals:
  cooking: { podsReady: { namespace: default, selector: app=recipes, count: 1, of: deployment/recipes, runs: mysql, probe: "3306" }, stableFor: 6s }
forbid: [{ deleted: deployment/recipes }]
shortCuts: { recreate: right, absurdValue: refuse }
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { notRun: describe }, say: where }
  - { say: numbers }
  - { say: field }
solutions:
  - ["kubectl set resources deployment recipes --requests=memory=1Gi --limits=memory=1Gi"]
  - ["kubectl apply -f recipes.yaml"]
  - ["kubectl rollout undo deployment recipes"]
  - ["kubectl set resources deployment recipes --requests=memory=400M --limits=memory=2Gi"]
weak:
  - say: no-limit
    keepsOpen: cooking
    when: [{ like: { target: deployment/recipes, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: { $any: [null, 0] } } } }] } } } } } }]
    run: ["kubectl patch deployment recipes --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/resources/limits\"}]'"]
  - say: low-request
    keepsOpen: cooking
    when: [{ like: { target: deployment/recipes, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: { $not: { $any: [null, 0] } } }, requests: { memory: { $atLeast: 0, $not: { $atLeast: 390M } } } } }] } } } } } }]
    run: ["kubectl set resources deployment recipes --limits=memory=1Gi"]
  - say: high-request
    when: [{ like: { target: deployment/recipes, has: { spec: { template: { spec: { containers: [{ resources: { $any: [{ requests: { memory: { $atLeast: 4Gi } } }, { requests: { memory: null }, limits: { memory: { $atLeast: 4Gi } } }] } }] } } } } } }]
    run: ["kubectl set resources deployment recipes --requests=memory=6Gi --limits=memory=6Gi"]
decoys:
  - ["kubectl rollout restart deployment recipes"]
  - ["kubectl delete pod -l app=recipes --wait=false"]
  - ["kubectl scale deployment recipes --replicas=2"]
  - ["kubectl set resources deployment recipes --limits=memory=160Mi"]
  - ["kubectl patch deployment recipes --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/command\",\"value\":[\"sleep\",\"9999\"]},{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/args\",\"value\":[]},{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\",\"value\":null}]'"]
  - ["kubectl set resources deployment recipes --requests=memory=129Mi --limits=memory=1Gi"]
  - ["kubectl set resources deployment recipes --requests=memory=1Gi --limits=memory=100Gi"]
presenter: { notes: true, checkpoints: [look, fix] }
