id: after-the-upgrade
track: incidents
level: 3
minutes: 13
prerequisites: [kubelet-exits, sleeping-typo]
concepts: [removed flags, node labels, DaemonSet, routes, CNI]
skills: [pod-network]
teaches: { commands: [ssh, journalctl, systemctl restart] }
needs: { commands: [kubectl exec, kubectl get, nano, kubectl describe, kubectl -n, kubectl -o, kubectl edit], terms: [kubectl, node, pod, Service] }
certs: [CKA/life-cycle, CKA/clusters-and-nodes, CKAD/api-deprecations]
mode: incident
sources:
  - "talk 29: network-plugin=cni"
  - "Reddit, outage of 2023-03-14"
world:
  cluster: "{ workers: 3, network: none, addons: { kubeRouter: true } }"
  seed: 29
  clock: "Sun 20:00"
  manifests: [ferries.yaml]
  breaks:
    # The cluster as it was: the router runs where a node is labelled master or worker, and DNS on the control plane.
    - at: 1s
      run: |
        kubectl label node cp-1 node-role.kubernetes.io/master=
        kubectl label node node-1 node-2 node-3 node-role.kubernetes.io/worker=
        kubectl patch daemonset kube-router -n kube-system -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"node-role.kubernetes.io/master","operator":"Exists"}]},{"matchExpressions":[{"key":"node-role.kubernetes.io/worker","operator":"Exists"}]}]}}}}}}}'
        kubectl patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/control-plane":""}}}}}'
    - { at: 50s, clock: "Sun 22:00", run: "kubectl label node cp-1 node-role.kubernetes.io/master-; sleep 3; ssh cp-1 reboot" }
    - { at: 90s, clock: "Sun 22:40", run: "ssh node-3 \"echo KUBELET_EXTRA_ARGS=--network-plugin=cni > /etc/default/kubelet; reboot\"" }
    - { at: 150s, clock: "Sun 23:10" }
picture: [machines, deployment/ferries]
marks:
  - { at: daemonset/kube-system/kube-router, goal: ferries, en: kube-router skips cp-1, es: kube-router omite cp-1 }
  - { at: node-3/kubelet, goal: nodes, en: "kubelet exits: unknown flag", es: "kubelet: flag desconocido" }
changeLog:
  - { en: "22:00 cp-1: reinstalled with the new version, with kubeadm's defaults", es: "22:00 cp-1: reinstalado con la versión nueva, con los valores por defecto de kubeadm" }
  - { en: "22:40 node-3: reinstalled with the new version, with our usual script", es: "22:40 node-3: reinstalado con la versión nueva, con nuestro script de siempre" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [nodes, ferries] }
  - { id: debrief }
goals:
  nodes: { nodesReady: 4, stableFor: 5s }
  ferries: { reach: { from: pod/harbour, to: "http://ferries/", status: 200 }, stableFor: 10s }
forbid: [{ deleted: service/ferries }]
shortCuts: { recreate: remark }
hints:
  - { say: journal, goals: [nodes] }
  - { say: flag, goals: [nodes] }
  - { say: where, goals: [ferries] }
  - { say: compare, goals: [ferries] }
  - { say: label, goals: [ferries] }
solutions:
  - - "ssh node-3 'sed -i s/--network-plugin=cni// /etc/default/kubelet; systemctl restart kubelet'"
    - "kubectl patch daemonset kube-router -n kube-system --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/affinity\"}]'"
  - - "ssh node-3 'rm /etc/default/kubelet; systemctl restart kubelet'"
    - "kubectl get daemonset kube-router -n kube-system -o yaml | sed s,node-role.kubernetes.io/master,node-role.kubernetes.io/control-plane, | kubectl apply -f -"
weak:
  - say: label
    when: [{ object: { target: node/cp-1, path: metadata.labels, has: node-role.kubernetes.io/master } }]
    run: ["ssh node-3 'rm /etc/default/kubelet; systemctl restart kubelet'", "kubectl label node cp-1 node-role.kubernetes.io/master="]
decoys:
  - ["ssh node-3 'rm /etc/default/kubelet; systemctl restart kubelet'"]
  - ["kubectl rollout restart deployment coredns -n kube-system"]
  - ["ssh cp-1 reboot"]
  - ["kubectl label node cp-1 node-role.kubernetes.io/master="]
presenter: { notes: true, checkpoints: [page, fix] }
