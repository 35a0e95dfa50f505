id: after-the-power-cut
track: incidents
level: 3
minutes: 12
prerequisites: [static-pod-typo, kubelet-exits]
concepts: [static pods, kubelet, control plane, DaemonSet]
skills: [static-pods]
teaches: { commands: [ssh, journalctl, crictl ps] }
needs: { commands: [kubectl get, kubectl -n, kubectl delete], terms: [kubectl, kubelet, node, API server, control plane, CronJob, pod] }
certs: [CKA/components, CKA/high-availability, CKA/kubeadm]
mode: incident
sources:
  - "talk 23: Deployment: self-hosted (WIP)"
  - "talk 53: Deployment: DaemonSet + nodeSelector"
  - "talk 97: Deployment: Deployment"
  - "luxas/kubeadm-workshop#3"
  - "kubernetes/kubernetes#30065"
world:
  cluster: small
  clock: "Tue 10:30"
  manifests: [cellar.yaml]
  files: [move.sh]
  breaks:
    - { at: 1s, clock: "Tue 11:00", run: "bash move.sh > /dev/null; rm move.sh" }
    - { at: 75s, clock: "Sat 04:12", run: "for machine in cp-1 node-1 node-2 node-3; do ssh $machine reboot; done" }
    - { at: 140s, clock: "Sat 04:40" }
picture: [machines, deployment/cellar]
marks: { at: kube-apiserver, en: a DaemonSet cannot start it, es: un DaemonSet no lo arranca }
changeLog:
  - { en: "Tue 11:00 control plane: can be updated with kubectl now, like everything else", es: "mar 11:00 control plane: ya se puede actualizar con kubectl, como todo lo demás" }
  - { en: "Sat 04:12 thunderstorm, no power", es: "sáb 04:12 tormenta, sin luz" }
  - { en: "Sat 04:15 power is back, all four machines have started", es: "sáb 04:15 volvió la luz, las cuatro máquinas arrancaron" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [api, brain, cellar] }
  - { id: debrief }
goals:
  api: { apiWritable: true, stableFor: 5s }
  brain: { log: { pods: default/report-, has: "11 degrees" } }
  cellar: { containers: { pods: default/cellar-, count: 2 }, stableFor: 5s }
hints:
  - { when: { goal: api, met: true }, say: twice }
  - { when: { notRun: "crictl" }, say: containers, goals: [api] }
  - { when: { notRun: "etc/kubernetes/manifests" }, say: etcd, goals: [api] }
  - { say: folder, goals: [api] }
  - { say: files, goals: [api, brain] }
solutions:
  - - "ssh cp-1 'mv /root/old/*.yaml /etc/kubernetes/manifests'"
    - "sleep 60"
    - "kubectl delete daemonset/kube-apiserver deployment/kube-controller-manager deployment/kube-scheduler -n kube-system"
  - - "ssh cp-1 kubeadm init phase control-plane all --pod-network-cidr 10.244.0.0/16"
    - "sleep 60"
    - "kubectl delete daemonset/kube-apiserver deployment/kube-controller-manager deployment/kube-scheduler -n kube-system"
weak:
  - say: until-the-next
    when: [{ exists: daemonset/kube-system/kube-apiserver }]
    run: ["ssh cp-1 cp /root/old/kube-apiserver.yaml /etc/kubernetes/manifests"]
decoys:
  - ["for machine in cp-1 node-1 node-2 node-3; do ssh $machine systemctl restart kubelet; done"]
  - ["ssh cp-1 reboot"]
  - ["ssh cp-1 systemctl restart containerd"]
presenter: { notes: true, checkpoints: [page, fix] }
