id: zero-of-four
track: scheduler
level: 1
prerequisites: [scheduler]
concepts: [labels, nodeSelector, taints, tolerations, nodeName, FailedScheduling]
skills: [placement]
teaches: { commands: [kubectl events, kubectl taint], terms: [taint, toleration] }
needs: { commands: [kubectl get, kubectl label, kubectl run, kubectl scale, kubectl edit], terms: [Deployment, event, kubectl, node, pod, scheduler, label, kubelet] }
certs: [CKA/pod-placement, KCNA/scheduling]
mode: learn
sources:
  - "talk 82: Policies aware"
  - "kubernetes, pkg/scheduler/framework/runtime/framework.go: RunFilterPlugins stops at the first refusal"
  - "kubernetes, pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go: Filter, isSchedulableAfterNodeChange"
  - "kubernetes, pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go: Filter, Score"
  - "kubernetes, pkg/scheduler/eventhandlers.go: addPod queues only pods without a node"
  - "kubernetes, pkg/kubelet/lifecycle/predicate.go: generalFilter checks only NoExecute taints"
  - "dell/csm#319"
world:
  cluster: small
  clock: "Sun 09:00"
  settle: 5s
  files: [gallery.yaml]
  breaks:
    # The nodes are tainted for a moment after the clock jumps; pods created then would get warnings with other sums.
    - { at: 15s, run: "kubectl apply -f gallery.yaml" }
picture: [close-up/scheduler]
marks: { at: node/node-2, goal: open, en: node-2 lacks the label disk=ssd, es: a node-2 le falta la etiqueta disk=ssd }
changeLog:
  - { en: "Fri 17:00 node-2: a fast new disk (SSD) installed for the wedding pictures", es: "Vie 17:00 node-2: instalado un disco nuevo y rápido (SSD) para las fotos de bodas" }
  - { en: "Sun 09:00 gallery: new website; must run on the node with the fast disk", es: "Dom 09:00 gallery: sitio web nuevo; tiene que correr en el nodo del disco rápido" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [delete, apply, nothing], answer: nothing, observeAt: fix, testedBy: [{ object: { target: node/node-2, path: metadata.labels.disk, equals: ssd } }, { notRun: "delete pod" }] } }
  - id: fix
    slowly: true
    goals: [open]
    solution: ["kubectl get nodes -L disk", "kubectl label node node-2 disk=ssd"]
    decoys:
      - ["kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane-"]
      - ["kubectl rollout restart deployment gallery"]
      - ["kubectl label pods -l app=gallery disk=ssd"]
      - ["kubectl scale deployment gallery --replicas=4"]
  - { id: named, ask: { options: [waits, rejected, runs], answer: runs, observeAt: bypass } }
  - id: bypass
    goals: [direct]
    shortCuts: { impostor: right }
    solution: ["kubectl taint node node-2 photos:NoSchedule", "kubectl run direct --image=redis --overrides='{\"spec\":{\"nodeName\":\"node-2\"}}'"]
    decoys: [["kubectl delete pod direct --ignore-not-found", "kubectl run direct --image=redis"]]
  - { id: tolerates, ask: { options: [only, prefers, any], answer: any, observeAt: guest } }
  - id: guest
    slowly: true
    goals: [guest]
    shortCuts: { impostor: right }
    solution: ["kubectl run guest --image=httpd:2.4 --overrides='{\"spec\":{\"tolerations\":[{\"key\":\"photos\"}]}}'"]
    decoys: [["kubectl delete pod guest --ignore-not-found", "kubectl run guest --image=httpd:2.4"]]
  - id: grow
    goals: [grown]
    marks: { at: deployment/gallery, en: no toleration for the taint photos, es: sin toleration para el taint photos }
    solution: ["kubectl patch deployment gallery -p 'spec: {replicas: 3, template: {spec: {tolerations: [{key: photos}]}}}'"]
    decoys:
      - ["kubectl scale deployment gallery --replicas=3"]
      - ["kubectl taint node node-2 photos-", "kubectl scale deployment gallery --replicas=3"]
      - ["kubectl patch deployment gallery -p 'spec: {replicas: 3, template: {spec: {nodeName: node-2}}}'"]
      - ["kubectl cordon node-1 node-3", "kubectl patch deployment gallery -p 'spec: {replicas: 3, template: {spec: {nodeSelector: null, tolerations: [{key: photos}]}}}'"]
  - { id: debrief }
goals:
  open: { podsReady: { namespace: default, selector: app=gallery, count: 2, of: deployment/gallery }, stableFor: 3s }
  direct:
    like: { target: node/node-2, has: { spec: { taints: [{ key: photos, effect: NoSchedule }] } } }
    and:
      - like:
          target: pod/direct
          ready: true
          has: { spec: { nodeName: node-2, nodeSelector: null, tolerations: { $not: [&photos { $any: [{ key: photos }, { key: null }] }] } } }
    stableFor: 0s
  guest:
    object: { target: pod/guest, path: "status.conditions[type=PodScheduled].status", equals: "True" }
    and: [{ like: { target: pod/guest, has: { spec: { tolerations: [*photos] } } } }]
    stableFor: 0s
  grown:
    containers: { pods: default/gallery-, host: node-2, count: 3 }
    and:
      - { like: { target: node/node-2, has: { spec: { taints: [{ key: photos, effect: NoSchedule }] } } } }
      - { like: { target: deployment/gallery, ready: true, has: { spec: { replicas: 3, template: { spec: { nodeName: null, $any: [{ nodeSelector: { $not: null } }, { affinity: { $not: null } }] } } } } } }
    stableFor: 3s
shortCuts: { recreate: right }
hints:
  - { when: { run: "taint" }, say: taint, goals: [open] }
  - { when: { notRun: "-L" }, say: compare, goals: [open] }
  - { say: sign, goals: [open] }
  - { say: which, goals: [open] }
  - { when: { exists: pod/direct }, say: direct, goals: [direct] }
  - { when: { exists: pod/guest }, say: guest, goals: [guest] }
  - { say: third, goals: [grown] }
  - { say: template, goals: [grown] }
weak:
  - say: anywhere
    keepsOpen: open
    when: [{ like: { target: deployment/gallery, has: { spec: { template: { spec: { nodeSelector: { disk: ssd } } } } } }, met: false }]
    run: ["kubectl patch deployment gallery --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/nodeSelector\"}]'"]
  - say: untrue
    keepsOpen: open
    when:
      - { like: { target: deployment/gallery, has: { spec: { template: { spec: { nodeSelector: { disk: ssd } } } } } } }
      - { objects: { kind: pods, selector: app=gallery, where: { spec: { nodeName: { $not: { $any: [node-2, null] } } } }, count: 0 }, met: false }
    run: ["kubectl label node node-3 disk=ssd"]
  - say: untrue
    keepsOpen: open
    when:
      - { like: { target: deployment/gallery, has: { spec: { template: { spec: { nodeSelector: { disk: ssd } } } } } } }
      - { objects: { kind: nodes, namespace: "", selector: disk=ssd, names: [node-2] }, met: false }
    run: ["kubectl label node node-2 disk=ssd", "sleep 15", "kubectl label node node-3 disk=ssd"]
  - say: steered
    keepsOpen: guest
    when: [{ like: { target: pod/guest, has: { spec: { $any: [{ nodeName: node-2 }, { nodeSelector: { $not: null } }, { affinity: { $not: null } }] } } } }]
    run: ["kubectl delete pod guest --ignore-not-found", "kubectl run guest --image=httpd:2.4 --overrides='{\"spec\":{\"nodeSelector\":{\"disk\":\"ssd\"},\"tolerations\":[{\"key\":\"photos\"}]}}'"]
  - say: everything
    when: [{ like: { target: deployment/gallery, has: { spec: { template: { spec: { tolerations: [{ key: null }] } } } } } }]
    run: ["kubectl patch deployment gallery -p 'spec: {replicas: 3, template: {spec: {tolerations: [{operator: Exists}]}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
