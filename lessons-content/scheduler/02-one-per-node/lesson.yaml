id: one-per-node
track: scheduler
level: 2
prerequisites: [scheduler, one-node-full]
concepts: [pod anti-affinity, rolling update, maxSurge, maxUnavailable]
skills: [placement, rollouts]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl -o, kubectl edit], terms: [Deployment, kubectl, node, pod, rollout, event, scheduler] }
certs: [CKA/pod-placement, CKA/rollouts, CKAD/rolling-updates]
mode: symptom
sources:
  - "talk 82: Policies aware"
  - "talk 93: Pod affinity annotations"
  - "kubernetes, pkg/scheduler/framework/plugins/interpodaffinity/filtering.go: Filter"
  - "kubernetes, pkg/controller/deployment/util/deployment_util.go: ResolveFenceposts"
  - "iconik, outage of 2019-09-05"
world:
  cluster: small
  clock: "10:00"
  manifests: [web.yaml]
  breaks:
    - { at: 5s, clock: "10:05", run: "kubectl set image deployment web web=nginx:1.28" }
picture: [deployment/web, nodes, close-up/scheduler]
marks: { at: deployment/web, en: "one pod per node, and none may stop", es: "un pod por nodo, y ninguno puede parar" }
changeLog:
  - { en: "10:00 web: never two of its pods on one node any more", es: "10:00 web: nunca más dos de sus pods en un mismo nodo" }
  - { en: "10:05 web: version 1.28 rolled out", es: "10:05 web: desplegada la versión 1.28" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [version, rollout, ready] }
  - { id: debrief }
goals:
  version: { like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.28" }] } } } } }, stableFor: 3s }
  rollout:
    object: { target: deployment/web, path: status.updatedReplicas, equals: "3" }
    and:
      - { like: { target: deployment/web, ready: true, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.28" }] } } } } } }
    stableFor: 3s
  ready: { podsReady: { namespace: default, selector: app=web, count: 3, of: deployment/web }, stableFor: 3s }
shortCuts: { recreate: remark }
hints:
  - { when: { run: "preferred" }, say: symmetric }
  - { when: { run: "rollout undo" }, say: undo }
  - { when: { notRun: events }, say: where, goals: [rollout] }
  - { say: room, goals: [rollout] }
  - { say: command, goals: [rollout] }
solutions:
  - ["kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxSurge\":0,\"maxUnavailable\":1}}}}'"]
  - ["kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxUnavailable\":1}}}}'"]
weak:
  - say: next
    keepsOpen: rollout
    when:
      - { like: { target: deployment/web, has: { spec: { strategy: { rollingUpdate: { maxUnavailable: { $any: [0, 0%, 25%] } } } } } } }
      - { like: { target: deployment/web, has: { spec: { template: { spec: { tolerations: null, affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ matchLabelKeys: null }] } } } } } } } }
      - { like: { target: node/cp-1, has: { spec: { taints: [{ effect: NoSchedule }] } } } }
    run: ["kubectl scale deployment web --replicas=2", "kubectl rollout status deployment web --timeout=2m", "kubectl scale deployment web --replicas=3"]
  - say: all-at-once
    when: [{ like: { target: deployment/web, has: { spec: { strategy: { $any: [{ type: Recreate }, { rollingUpdate: { maxUnavailable: { $any: [100%, { $atLeast: 3 }] } } }] } } } } }]
    run: ["kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'"]
  - say: control-plane
    when: [{ like: { target: node/cp-1, has: { spec: { taints: null } } } }]
    run: ["kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane-"]
  - say: control-plane
    when: [{ like: { target: deployment/web, has: { spec: { template: { spec: { tolerations: [{ key: { $any: [null, node-role.kubernetes.io/control-plane] } }] } } } } } }]
    run: ["kubectl patch deployment web -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'"]
  - say: no-rule
    when: [{ like: { target: deployment/web, has: { spec: { template: { spec: { affinity: { podAntiAffinity: { $not: { $has: web } } }, topologySpreadConstraints: null } } } } } }]
    run: ["kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxUnavailable\":1}},\"template\":{\"spec\":{\"affinity\":null}}}}'"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl rollout undo deployment web"]
  - ["kubectl scale deployment web --replicas=4"]
  - ["kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":null,\"preferredDuringSchedulingIgnoredDuringExecution\":[{\"weight\":100,\"podAffinityTerm\":{\"topologyKey\":\"kubernetes.io/hostname\",\"labelSelector\":{\"matchLabels\":{\"app\":\"web\"}}}}]}}}}}}'"]
  - ["kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxSurge\":\"100%\"}}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
