id: upgrade-day
track: nodes
level: 2
minutes: 12
prerequisites: [kubelet-exits]
concepts: [version skew, kubeadm upgrade, drain, uncordon]
skills: [draining, kubeadm]
teaches: { commands: [kubectl version, kubeadm upgrade, ssh, kubectl drain, kubectl uncordon], terms: [kubeadm, drain] }
needs: { commands: [kubectl get], terms: [API server, kubectl, kubelet, node, control plane, pod] }
certs: [CKA/life-cycle, CKA/kubeadm, CKS/upgrades]
mode: faded
sources: ["kubernetes/kubernetes#127316"]
world:
  cluster: "{ kubernetesVersion: v1.36.2, workers: 2 }"
  seed: 71
  manifests: [parcels.yaml]
  files: [new-kubeadm.sh, new-kubelet.sh]
  settle: 10s
  breaks:
    - { at: 1s, clock: "Fri 16:45", run: "ssh node-2 bash < new-kubelet.sh" }
    - { at: 20s, clock: "Sat 10:00" }
picture: [machines, deployment/parcels]
marks: { at: node-2/kubelet, en: kubelet is newer than the API server, es: kubelet más nuevo que el API server }
changeLog:
  - { en: "Fri 16:45 upgrade to 1.37 begun. First machine done, no problems, rest on Monday", es: "vie 16:45 empezada la actualización a la 1.37. Primera máquina lista, sin problemas, el resto el lunes" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [fine, order, old], answer: order, evidence: ["Server Version: v1.36.2"], observeAt: predict } }
  - { id: predict, ask: { options: [nothing, minute, restart], answer: nothing, observeAt: brain, shownBy: ["1/1 Running 0"] } }
  - { id: brain }
  - { id: fix, goals: [server, first, second, third, parcels] }
  - { id: debrief }
goals:
  server:
    like: { target: pod/kube-system/kube-apiserver-cp-1, has: { spec: { containers: [{ image: "registry.k8s.io/kube-apiserver:v1.37.3" }] } } }
    and:
      - { like: { target: pod/kube-system/kube-controller-manager-cp-1, has: { spec: { containers: [{ image: "registry.k8s.io/kube-controller-manager:v1.37.3" }] } } } }
      - { like: { target: pod/kube-system/kube-scheduler-cp-1, has: { spec: { containers: [{ image: "registry.k8s.io/kube-scheduler:v1.37.3" }] } } } }
      - { like: { target: daemonset/kube-system/kube-proxy, has: { spec: { template: { spec: { containers: [{ image: "registry.k8s.io/kube-proxy:v1.37.3" }] } } } } } }
  first: { object: { target: node/cp-1, path: status.nodeInfo.kubeletVersion, equals: v1.37.3 } }
  second: { object: { target: node/node-1, path: status.nodeInfo.kubeletVersion, equals: v1.37.3 } }
  third: { object: { target: node/node-2, path: status.nodeInfo.kubeletVersion, equals: v1.37.3 } }
  parcels: { podsReady: { namespace: default, selector: app=parcels, count: 2, of: deployment/parcels } }
shortCuts: { recreate: remark, allRights: remark }
hints:
  - { when: { goal: server, met: false }, say: server }
  - { when: { goal: second, met: false }, say: drain }
  - { say: kubelet, goals: [first, second, third] }
solutions:
  - - "ssh cp-1 bash < new-kubeadm.sh"
    - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
    - "kubectl get pods"
    - "kubectl drain cp-1 --ignore-daemonsets"
    - "ssh cp-1 bash < new-kubelet.sh"
    - "kubectl uncordon cp-1"
    - "ssh node-2 bash < new-kubeadm.sh"
    - "ssh node-2 kubeadm upgrade node | tail -n 3"
    - "ssh node-2 systemctl restart kubelet"
    - "ssh node-1 bash < new-kubeadm.sh"
    - "ssh node-1 kubeadm upgrade node | tail -n 3"
    - "kubectl drain node-1 --ignore-daemonsets"
    - "ssh node-1 bash < new-kubelet.sh"
    - "kubectl uncordon node-1"
weak:
  - say: cordoned
    when: [{ objects: { kind: nodes, namespace: "", where: { spec: { unschedulable: true } }, count: 0 }, met: false }]
    run:
      - "ssh cp-1 bash < new-kubeadm.sh"
      - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
      - "kubectl drain cp-1 --ignore-daemonsets"
      - "ssh cp-1 bash < new-kubelet.sh"
      - "kubectl uncordon cp-1"
      - "ssh node-1 bash < new-kubeadm.sh"
      - "ssh node-1 kubeadm upgrade node | tail -n 3"
      - "kubectl drain node-1 --ignore-daemonsets"
      - "ssh node-1 bash < new-kubelet.sh"
  - say: old-configuration
    when: [{ succeeds: "for n in 1 2; do ssh node-$n ls /etc/kubernetes/tmp | grep -q kubeadm-kubelet-config || exit 0; done; exit 1" }]
    run:
      - "ssh cp-1 bash < new-kubeadm.sh"
      - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
      - "kubectl drain cp-1 --ignore-daemonsets"
      - "ssh cp-1 bash < new-kubelet.sh"
      - "kubectl uncordon cp-1"
      - "ssh node-1 bash < new-kubeadm.sh"
      - "ssh node-1 kubeadm upgrade node | tail -n 3"
      - "kubectl drain node-1 --ignore-daemonsets"
      - "ssh node-1 bash < new-kubelet.sh"
      - "kubectl uncordon node-1"
  - say: not-drained
    when:
      - { notRun: "drain … node-1" }
      - { notRun: "drain … $" }
    run:
      - "ssh cp-1 bash < new-kubeadm.sh"
      - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
      - "kubectl drain cp-1 --ignore-daemonsets"
      - "ssh cp-1 bash < new-kubelet.sh"
      - "kubectl uncordon cp-1"
      - "ssh node-1 bash < new-kubeadm.sh"
      - "ssh node-1 kubeadm upgrade node | tail -n 3"
      - "ssh node-1 bash < new-kubelet.sh"
  - say: not-drained
    when:
      - { notRun: "drain … cp-1" }
      - { notRun: "drain … $" }
    run:
      - "ssh cp-1 bash < new-kubeadm.sh"
      - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
      - "ssh cp-1 bash < new-kubelet.sh"
      - "ssh node-1 bash < new-kubeadm.sh"
      - "ssh node-1 kubeadm upgrade node | tail -n 3"
      - "kubectl drain node-1 --ignore-daemonsets"
      - "ssh node-1 bash < new-kubelet.sh"
      - "kubectl uncordon node-1"
  - say: workers-first
    when:
      # The new kubelet of node-1 started before `kubeadm upgrade apply` made its copy of the configuration on cp-1.
      - succeeds: >-
          started=$(ssh node-1 'echo $(($(date +%s) - $(ps -o etimes= -C kubelet)))') &&
          applied=$(ssh cp-1 'stat -c %Y /etc/kubernetes/tmp/kubeadm-kubelet-config-*/config.yaml' | head -n 1) &&
          [ "$started" -lt "$applied" ]
    run:
      - "kubectl drain node-1 --ignore-daemonsets; ssh node-1 bash < new-kubelet.sh; kubectl uncordon node-1"
      - "ssh cp-1 bash < new-kubeadm.sh"
      - "ssh cp-1 kubeadm upgrade apply v1.37.3 -y | tail -n 3"
      - "ssh cp-1 bash < new-kubelet.sh"
decoys:
  - ["ssh cp-1 bash < new-kubeadm.sh", "ssh cp-1 kubeadm upgrade apply v1.37.3 -y"]
  - ["ssh cp-1 'sed -i s/v1.36.2/v1.37.3/ /etc/kubernetes/manifests/kube-*.yaml'", "ssh cp-1 bash < new-kubelet.sh", "ssh node-1 bash < new-kubelet.sh"]
presenter: { notes: true, checkpoints: [look, fix] }
