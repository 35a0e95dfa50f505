id: hand-pod-network
track: by-hand
level: 2
minutes: 10
prerequisites: [hand-scheduler]
concepts: [pod network, CNI, routes]
skills: [pod-network]
teaches:
  commands: [ip route, ip link]
needs:
  commands: [ssh, nano, kubectl get, kubectl delete, kubectl create, kubectl exec, kubectl describe, kubectl -o]
  terms: [CNI, bridge, node, pod, API server, Service, kubectl]
certs: [CKA/components, CKA/extension-interfaces]
mode: learn
sources: ["kelseyhightower/kubernetes-the-hard-way"]
world:
  after: hand-scheduler
  settle: 2s
  files: [far.yaml]
  breaks:
    - at: 0s
      run: |
        scp far.yaml cp-1:
        ssh cp-1 <<'END'
        rm maintenance.sh
        sed -i s/NODE/node-1/ binding.yaml; kubectl create -f binding.yaml -f far.yaml
        sh cert.sh scheduler /CN=system:kube-scheduler; sh kubeconfig.sh scheduler
        sed -i 's/kubeconfig=/&scheduler.conf/' /etc/systemd/system/kube-scheduler.service
        systemctl enable --now kube-scheduler
        kubectl scale deployment web --replicas=3; kubectl rollout status deployment web
        END
picture: [pod-network]
steps:
  - { id: look }
  - id: range
    goals: [range]
    marks: { at: node/node-2, en: same pod range as node-1, es: mismo rango que node-1 }
    solution: ["ssh node-2 sed -i s/244.1.0/244.2.0/ /etc/cni/net.d/bridge.conf"]
    decoys:
      - ["sed -i s/244.1.0/244.2.0/ bridge.conf"]
  - id: renew
    goals: [renewed]
    solution:
      - ssh node-2 ip link delete cni0
      - kubectl delete pods --field-selector spec.nodeName=node-2
      - kubectl create -f far.yaml
  - { id: call }
  - { id: route }
  - { id: predict, ask: { options: [page, timeout], answer: timeout, observeAt: try, shownBy: [timed out] } }
  - { id: try }
  - id: back
    goals: [across]
    marks: { at: node/node-2, en: no route back to node-1, es: sin ruta hacia node-1 }
    solution: [ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21]
    decoys:
      - [ip route add 10.244.1.0/24 via 192.168.56.21]
  - id: control
    goals: [control]
    solution:
      - ip route add 10.244.1.0/24 via 192.168.56.21
      - ip route add 10.244.2.0/24 via 192.168.56.22
    decoys:
      - [ip route add 10.244.2.0/24 via 192.168.56.22]
  - { id: debrief }
goals:
  range: { file: { host: node-2, path: /etc/cni/net.d/bridge.conf, has: '"10.244.2.0/24"' }, stableFor: 1s }
  renewed:
    podsReady: { selector: app=far, count: 1, runs: httpd }
    and:
      - { object: { target: pod/far, path: status.podIP, has: 10.244.2. } }
      - { objects: { kind: pods, where: { spec: { nodeName: node-2 }, status: { podIP: { $has: 10.244.1. } } }, count: 0 } }
    stableFor: 1s
  across:
    succeeds: "ssh cp-1 'kubectl exec client -- wget -qO- -T1 $(kubectl get pod far -o jsonpath={.status.podIP})'"
    stableFor: 1s
  control:
    succeeds: "ssh cp-1 'for pod in client far; do ping -c1 -W1 $(kubectl get pod $pod -o jsonpath={.status.podIP}) || exit 1; done'"
    stableFor: 1s
hints:
  - { say: subnet, goals: [range] }
  - { say: bridge, goals: [renewed] }
  - { say: answer, goals: [across] }
  - { say: mirror, goals: [across] }
  - { say: table, goals: [control] }
  - { say: two, goals: [control] }
