id: zero-of-four
track: scheduler
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [labels, nodeSelector, taints, FailedScheduling]
skills: [placement]
teaches: { commands: [kubectl events], terms: [taint] }
needs: { commands: [kubectl get, kubectl label], terms: [Deployment, event, kubectl, node, pod, scheduler, label] }
certs: [CKA/pod-placement, KCNA/scheduling]
mode: fix
sources: ["talk 82: Policies aware", "dell/csm#319"]
world:
  cluster: small
  clock: "Sun 09:00"
  settle: 5s
  files: [gallery.yaml]
  breaks:
    # The nodes are tainted for a moment after the clock jumps; pods created then would get warnings with other sums.
    - { at: 15s, run: "kubectl apply -f gallery.yaml" }
picture: [deployment/gallery, nodes]
marks: { at: node/node-2, en: node-2 lacks the label disk=ssd, es: a node-2 le falta la etiqueta disk=ssd }
changeLog:
  - { en: "Fri 17:00 node-2: a fast new disk (SSD) installed for the wedding pictures", es: "Vie 17:00 node-2: instalado un disco nuevo y rápido (SSD) para las fotos de bodas" }
  - { en: "Sun 09:00 gallery: new website; must run on the node with the fast disk", es: "Dom 09:00 gallery: sitio web nuevo; tiene que correr en el nodo del disco rápido" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [full, sum, unseen], answer: unseen, evidence: ["didn't match Pod's node affinity/selector", "DISK"], observeAt: fix } }
  - { id: predict, ask: { options: [delete, apply, nothing], answer: nothing, observeAt: fix, testedBy: [{ object: { target: node/node-2, path: metadata.labels.disk, equals: ssd } }, { notRun: "delete pod" }] } }
  - { id: fix, goals: [open] }
  - { id: debrief }
goals:
  open: { podsReady: { namespace: default, selector: app=gallery, count: 2, of: deployment/gallery }, stableFor: 3s }
shortCuts: { recreate: right }
hints:
  - { when: { run: "taint" }, say: taint }
  - { when: { notRun: "-L" }, say: compare }
  - { say: sign }
  - { say: which }
solutions:
  - ["kubectl get nodes -L disk", "kubectl label node node-2 disk=ssd"]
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
decoys:
  - ["kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane-"]
  - ["kubectl rollout restart deployment gallery"]
  - ["kubectl label pods -l app=gallery disk=ssd"]
  - ["kubectl scale deployment gallery --replicas=4"]
presenter: { notes: true, checkpoints: [look, fix] }
