id: first-rollout
track: tour
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [kubectl apply, rolling update, ReplicaSet, image pull, events]
skills: [rollouts]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl apply, nano], terms: [Deployment, image, kubectl, pod, ReplicaSet, rollout, event] }
certs: [CKA/rollouts, CKAD/rolling-updates, CKAD/cli-monitoring, KCNA/delivery]
mode: faded
sources:
  - "talk 77: Operate with kubectl"
  - "bitnami/charts#35164"
  - "thingsboard/thingsboard-ce-k8s#164"
world:
  cluster: small
  manifests: [web.yaml]
  files: [new.yaml]
  breaks:
    - { at: 5s, clock: "10:20" }
picture: [service/web]
marks: { at: deployment/web, en: no image is named ngnix, es: no hay imagen ngnix }
changeLog:
  - { en: "10:20 web: version 1.28 is ready, see new.yaml on your laptop", es: "10:20 web: lista la versión 1.28, mira new.yaml en tu laptop" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [outage, some-errors, nothing], answer: nothing, observeAt: apply, shownBy: ["3 3 3"] } }
  - { id: apply, creates: [deployment/web revision 2] }
  - { id: suspect, ask: { options: [apiserver, controller, scheduler, kubelet], answer: kubelet, evidence: ["Failed to pull image", ErrImagePull, ImagePullBackOff], observeAt: fix } }
  - { id: fix, goals: [version, rollout, ready] }
  - { id: debrief }
goals:
  version: { object: { target: deployment/web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.28" }, stableFor: 2s }
  rollout:
    object: { target: deployment/web, path: status.updatedReplicas, equals: "3" }
    and:
      - { object: { target: deployment/web, path: status.replicas, equals: "3" } }
      - { object: { target: deployment/web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.28" } }
    stableFor: 2s
  ready: { podsReady: { namespace: default, selector: app=web, count: 3, owned: true }, stableFor: 2s }
shortCuts: { recreate: refuse }
hints:
  - { when: { notRun: "apply" }, say: apply, goals: [version] }
  - { say: where, goals: [version] }
  - { say: name, goals: [version] }
  - { say: command, goals: [version] }
solutions:
  - ["sed -i s/ngnix/nginx/ new.yaml", "kubectl apply -f new.yaml"]
weak:
  - say: file
    keepsOpen: version
    when: [{ manifest: { path: /root/new.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.28" }] } } } } }, met: false }]
    run: ["kubectl apply -f new.yaml", "kubectl set image deployment web web=nginx:1.28"]
decoys:
  - ["kubectl apply -f new.yaml"]
  - ["kubectl apply -f new.yaml", "kubectl rollout restart deployment web"]
  - ["kubectl apply -f new.yaml", "kubectl delete pod -l app=web --wait=false"]
  - ["kubectl apply -f new.yaml", "kubectl rollout undo deployment web"]
presenter: { notes: true, checkpoints: [look, apply, fix] }
