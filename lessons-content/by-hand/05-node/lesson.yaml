id: hand-node
track: by-hand
level: 2
minutes: 10
prerequisites: [hand-controller-manager]
concepts: [Node, kubelet, CNI]
skills: [kubelet]
teaches:
  commands: [scp]
  terms: [CNI, bridge]
needs:
  commands: [ssh, systemctl edit, systemctl enable, systemctl restart, journalctl, kubectl get, kubectl describe, openssl, systemctl status, systemctl daemon-reload]
  terms: [API server, certificate, kubeconfig, kubelet, containerd, static pod, node, pod, kubectl, container]
certs: [CKA/components, CKA/extension-interfaces]
mode: learn
sources: ["kelseyhightower/kubernetes-the-hard-way"]
world:
  after: hand-controller-manager
  settle: 2s
  files: [bridge.conf]
  breaks:
    - at: 0s
      run: |
        ssh cp-1 <<'END'
        sh cert.sh manager /CN=system:kube-controller-manager; sh kubeconfig.sh manager
        sed -i 's/kubeconfig=/&manager.conf/' /etc/systemd/system/kube-controller-manager.service
        systemctl enable --now kube-controller-manager
        kubectl create deployment web --image=nginx --replicas=2; sleep 3
        END
        scp bridge.conf cp-1:
        ssh node-1 mkdir -p /etc/cni/net.d
        sed '/^Exec/s/$/ --kubeconfig=kubelet.conf/' kubelet.service |
          ssh node-2 'cat > /etc/systemd/system/kubelet.service; systemctl daemon-reload; mkdir -p /etc/cni/net.d'
picture: [machine/node-1, deployment/web]
steps:
  - { id: look }
  - id: identity
    goals: [identity]
    solution:
      - sh cert.sh node-1 /O=system:nodes/CN=system:node:node-1
      - sh kubeconfig.sh node-1
      - scp node-1.conf node-1:kubelet.conf
  - id: register
    goals: [registered]
    solution:
      - unit=/etc/systemd/system/kubelet.service
      - ssh node-1 "sed -i '/^Exec/s/$/ --kubeconfig=kubelet.conf/' $unit"
      - ssh node-1 systemctl daemon-reload
      - ssh node-1 systemctl restart kubelet
    decoys:
      - [ssh node-1 systemctl restart kubelet]
  - { id: status }
  - id: network
    goals: [ready]
    solution: ["scp bridge.conf node-1:/etc/cni/net.d"]
  - { id: predict, ask: { options: [pending, running], answer: pending, observeAt: pods, shownBy: [Pending] } }
  - { id: pods }
  - id: second
    picture: [machine/node-2, deployment/web]
    goals: [both]
    solution:
      - sh cert.sh node-2 /O=system:nodes/CN=system:node:node-2
      - sh kubeconfig.sh node-2
      - scp node-2.conf node-2:kubelet.conf
      - scp bridge.conf node-2:/etc/cni/net.d
      - ssh node-2 systemctl enable --now kubelet
    decoys:
      - [ssh node-2 systemctl enable --now kubelet]
      - - sh cert.sh node-2 /O=system:nodes/CN=system:node:node-2
        - sh kubeconfig.sh node-2
        - scp node-2.conf node-2:kubelet.conf
        - ssh node-2 systemctl enable --now kubelet
      - - scp node-1.conf node-2:kubelet.conf
        - scp bridge.conf node-2:/etc/cni/net.d
        - ssh node-2 systemctl enable --now kubelet
  - { id: debrief }
goals:
  identity:
    succeeds: "ssh node-1 kubectl --kubeconfig kubelet.conf auth whoami | xargs | grep 'system:node:node-1 .*system:nodes'"
    stableFor: 1s
  registered: { exists: node/node-1, stableFor: 1s }
  ready:
    like: { target: node/node-1, ready: true }
    stableFor: 1s
  both:
    nodesReady: 2
    and: [{ succeeds: "ssh node-2 kubectl --kubeconfig kubelet.conf auth whoami | grep -w system:node:node-2" }]
    stableFor: 1s
hints:
  - { say: subject, goals: [identity] }
  - { say: log, goals: [registered] }
  - { say: restart, goals: [registered] }
  - { say: folder, goals: [ready] }
  - { say: three, goals: [both] }
  - { say: name, goals: [both] }
  - { say: copy, goals: [both] }
staysBroken: [kube-scheduler]   # a later lesson starts it
