id: hand-scheduler
track: by-hand
level: 2
minutes: 10
prerequisites: [hand-node]
concepts: [scheduler, Binding, Pending]
skills: [pending-pods, controllers]
teaches:
  commands: [kube-scheduler, kubectl replace]
  terms: [scheduler]
needs:
  commands: [ssh, nano, systemctl edit, systemctl enable, systemctl restart, systemctl status, journalctl, kubectl get, kubectl create, kubectl describe, kubectl scale, systemctl daemon-reload]
  terms: [API server, kubeconfig, kubelet, node, pod, event, replica, kubectl, container, controller, Deployment]
certs: [CKA/components]
mode: learn
sources: ["kelseyhightower/kubernetes-the-hard-way"]
world:
  after: hand-node
  settle: 2s
  files: [kube-scheduler.service, client.yaml, binding.yaml, where.sh, maintenance.sh]
  breaks:
    - at: 0s
      run: |
        scp kube-scheduler.service cp-1:/etc/systemd/system
        scp client.yaml binding.yaml where.sh maintenance.sh cp-1:
        ssh node-1 "sed -i '/^Exec/s/$/ --kubeconfig=kubelet.conf/' /etc/systemd/system/kubelet.service; systemctl daemon-reload"
        ssh cp-1 <<'END'
        for node in node-1 node-2; do
          sh cert.sh $node /O=system:nodes/CN=system:node:$node; sh kubeconfig.sh $node
          scp $node.conf $node:kubelet.conf; scp bridge.conf $node:/etc/cni/net.d
          ssh -n $node 'systemctl enable kubelet; systemctl restart kubelet'
        done
        kubectl create -f client.yaml; sleep 12
        END
picture: [machine/cp-1, deployment/web]
steps:
  - { id: look }
  - id: bind
    goals: [bound]
    # The pod is replaced first, in case the learner has bound it to a wrong node.
    solution: [kubectl replace --force -f client.yaml, "sed -i s/NODE/node-1/ binding.yaml", kubectl create -f binding.yaml]
  - { id: bound }
  - id: start
    goals: [scheduled]
    solution:
      - sh cert.sh scheduler /CN=system:kube-scheduler
      - sh kubeconfig.sh scheduler
      - unit=/etc/systemd/system/kube-scheduler.service
      - sed -i 's/kubeconfig=/&scheduler.conf/' $unit
      - systemctl daemon-reload
      - systemctl enable --now kube-scheduler
    decoys:
      - - sh cert.sh scheduler /CN=scheduler
        - sh kubeconfig.sh scheduler
        - sed -i 's/kubeconfig=/&scheduler.conf/' /etc/systemd/system/kube-scheduler.service
        - systemctl enable --now kube-scheduler
  - { id: events }
  - { id: night }
  - id: repair
    goals: [three]
    marks: { at: cp-1/kube-scheduler, en: "exits: misspelled flag", es: "termina: flag mal escrito" }
    symptomOnly: true
    solution:
      - sed -i s/kube-config/kubeconfig/ /etc/systemd/system/kube-scheduler.service
      - systemctl daemon-reload
      - systemctl restart kube-scheduler
    decoys:
      - [systemctl restart kube-scheduler]
      - [kubectl delete pods --field-selector status.phase=Pending]
  - { id: debrief }
goals:
  bound:
    podsReady: { selector: app=client, count: 1, runs: sleep }
    and: [{ like: { target: pod/client, has: { spec: { nodeName: node-1 } } } }]
    stableFor: 1s
  scheduled:
    podsReady: { selector: app=web, count: 2, of: deployment/web }
    and: [{ process: { process: cp-1/kube-scheduler, state: idle } }, { succeeds: ssh cp-1 systemctl is-active kube-scheduler }]
    stableFor: 2s
  three:
    podsReady: { selector: app=web, count: 3, of: deployment/web }
    and: [{ process: { process: cp-1/kube-scheduler, state: idle } }]
    stableFor: 2s
hints:
  - { say: target, goals: [bound] }
  - { say: wrong, goals: [bound] }
  - { say: identity, goals: [scheduled] }
  - { say: unit, goals: [scheduled] }
  - { say: forbidden, goals: [scheduled] }
  - { say: events, goals: [three] }
  - { say: status, goals: [three] }
  - { say: flag, goals: [three] }
