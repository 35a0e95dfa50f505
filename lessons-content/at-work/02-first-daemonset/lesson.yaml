id: first-daemonset
track: at-work
level: 1
mode: learn
prerequisites: [first-deployment]
minutes: 8
concepts: [DaemonSet, taints, tolerations, nodeSelector]
skills: [daemonsets]
certs: [CKA/pod-placement, CKAD/workload-types, KCNA/scheduling]
teaches:
  commands: [kubectl get daemonset, kubectl taint, kubectl label node]
  terms: [DaemonSet, taint, toleration]
needs:
  commands: [kubectl get, kubectl apply, kubectl describe, kubectl delete, kubectl label, kubectl -l, nano]
  terms: [Deployment, replica, pod, container, node, control plane, controller, scheduler, label, manifest, kubectl]
world:
  cluster: |
    workers: 3
    images:
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080] }
      cafe/monitor:1.0: { logs: [watching the disk of this machine] }
      cafe/printer:1.0: { logs: [waiting for receipts] }
  settle: 5s
  manifests: [printer.yaml]
  files: [monitor.yaml, web.yaml, join.sh]
  breaks:
    # node-3 is a new machine that has not joined yet.
    - { at: 1s, run: "kubectl delete node node-3; ssh node-3 kubeadm reset -f; kubectl delete pods -A --field-selector spec.nodeName=node-3 --force" }
    - { at: 2s, run: "ssh cp-1 kubeadm token create --ttl 0 --print-join-command | ssh node-3 'cat > /root/join-command'" }
    - { at: 5s, run: "kubectl apply -f web.yaml; kubectl rollout status deployment/web" }
picture: [daemonset/monitor, deployment/web, nodes]
controls: []
steps:
  - { id: see, creates: [daemonset/monitor] }
  - { id: count }
  - { id: predict, ask: { options: [none, monitor, both], answer: monitor, observeAt: join } }
  - { id: join }
  - { id: taint, picture: [daemonset/monitor, nodes, taints] }
  - id: tolerate
    goals: [everywhere]
    solution:
      - |-
        cat >> monitor.yaml <<EOF
              tolerations:
              - key: node-role.kubernetes.io/control-plane
                operator: Exists
        EOF
      - kubectl apply -f monitor.yaml
    decoys:
      - ["kubectl taint node cp-1 node-role.kubernetes.io/control-plane-"]
      - ["echo '      tolerations: [{ key: control-plane, operator: Exists }]' >> monitor.yaml", "kubectl apply -f monitor.yaml"]
  - { id: guess, ask: { options: [stays, goes, moves], answer: stays, observeAt: reserve } }
  - { id: reserve }
  - { id: select, picture: [daemonset/printer, nodes, taints] }
  - { id: label }
  - { id: kitchen, goals: [printing] }
  - { id: debrief }
goals:
  everywhere:
    podsReady: { selector: app=monitor, count: 4, of: daemonset/monitor }
    and:
      - { like: { target: node/cp-1, has: { spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] } } } }
      - { like: { target: daemonset/monitor, ready: true, has: { status: { desiredNumberScheduled: 4 } } } }
    stableFor: 1s
  printing:
    podsReady: { selector: app=printer, count: 2, of: daemonset/printer }
    and:
      - { objects: { kind: pods, selector: app=printer, where: { spec: { nodeName: node-3 } }, count: 1 } }
      - { objects: { kind: pods, selector: app=printer, where: { spec: { nodeName: node-1 } }, count: 1 } }
      - { like: { target: node/node-3, has: { spec: { taints: [{ key: kitchen, effect: NoSchedule }] } } } }
      - { like: { target: daemonset/printer, ready: true, has: { status: { desiredNumberScheduled: 2, numberMisscheduled: 0 } } } }
    stableFor: 1s
shortCuts: { recreate: remark, withoutFile: right }
hints:
  - say: untainted
    goals: [everywhere]
    when: { like: { target: node/cp-1, has: { spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] } } }, met: false }
    unasked: true
  - say: indent
    goals: [everywhere]
    when: { failed: "apply … monitor.yaml", object: { target: daemonset/monitor, path: "spec.template.spec.tolerations[0].operator", equals: <none> } }
    unasked: true
  - { say: where, goals: [everywhere] }
  - { say: add, goals: [everywhere] }
  - say: opened
    goals: [printing]
    when: { like: { target: node/node-3, has: { spec: { taints: [{ key: kitchen, effect: NoSchedule }] } } }, met: false }
    unasked: true
  - say: slipped
    goals: [printing]
    when:
      like: { target: node/node-3, has: { metadata: { labels: { has: printer } }, spec: { taints: [{ key: kitchen, effect: NoSchedule }] } } }
      objects: { kind: daemonsets, where: { metadata: { name: printer }, status: { desiredNumberScheduled: 1, numberMisscheduled: 1 } }, count: 1 }
    unasked: true
  - { say: two, goals: [printing] }
  - { say: label, goals: [printing], until: { like: { target: node/node-3, has: { metadata: { labels: { has: printer } } } } } }
  - { say: toleration, goals: [printing] }
solutions:
  - - kubectl label node node-3 has=printer
    - |-
      cat >> printer.yaml <<EOF
            tolerations:
            - key: kitchen
              operator: Exists
      EOF
    - kubectl apply -f printer.yaml
  - - |-
      kubectl patch daemonset printer -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"kitchen","effect":"NoSchedule"}]}}}}'
    - kubectl label node node-3 has=printer
weak:
  - say: every
    when: [{ like: { target: daemonset/printer, has: { spec: { template: { spec: { tolerations: [{ key: null, operator: Exists }] } } } } } }]
    run: ["kubectl label node node-3 has=printer", "echo '      tolerations: [{ operator: Exists }]' >> printer.yaml", "kubectl apply -f printer.yaml"]
decoys:
  - ["kubectl label node node-3 has=printer"]
  - ["echo '      tolerations: [{ key: kitchen, operator: Exists }]' >> printer.yaml", "kubectl apply -f printer.yaml"]
  - ["kubectl label node node-3 has=printer", "kubectl taint node node-3 kitchen-"]
  - ["kubectl label node node-3 has=printer", "kubectl taint node node-3 kitchen-", "sleep 10", "kubectl taint node node-3 kitchen:NoSchedule"]
  - ["sed -i '/nodeSelector/,+1d' printer.yaml", "echo '      tolerations: [{ key: kitchen, operator: Exists }]' >> printer.yaml", "kubectl apply -f printer.yaml"]
