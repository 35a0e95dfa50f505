id: static-pod-typo
track: kubelet
level: 2
prerequisites: [press-enter]
concepts: [kubelet, static pods, manifests]
skills: [static-pods]
teaches: { commands: [ssh, journalctl, crictl ps, systemctl status, systemctl start], terms: [static pod, watch] }
needs: { commands: [kubectl get, kubectl describe, kubectl -l, kubectl -n, nano], terms: [Deployment, event, kubectl, pod, node, kubelet, scheduler, manifest, container, control plane] }
certs: [CKA/components]
mode: fix
sources:
  - "talk 17: Creates pods: manifest dir"
  - "talk 28: pod-manifest-path="
  - "talk 47: Coordinator: scheduler"
  - "openshift/machine-config-operator#1074"
  - "kubernetes/kubernetes, pkg/kubelet/config/file.go: extractFromDir"
  - "kubernetes/kubernetes, pkg/controller/controller_utils.go: IsPodActive"
world:
  cluster: small
  manifests: [web.yaml]
  breaks:
    - { at: 5s, clock: "09:15", fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-scheduler.yaml, find: "kind: Pod", replace: "kind: Pdo" }
    - { at: 40s, run: "kubectl scale deployment web --replicas=4" }
picture: [machines, deployment/web]
marks: { at: cp-1/kube-scheduler, en: its static pod does not run, es: su static pod no corre }
changeLog:
  - { en: "09:15 cp-1: a file edited by hand, “just a comment”", es: "09:15 cp-1: un archivo editado a mano, «solo un comentario»" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [no-room, scheduler, images, kubelets], answer: scheduler, evidence: ["Events: <none>", 'no kind "Pdo"', "kind: Pdo"], observeAt: evidence } }
  - { id: evidence }
  - { id: returns, ask: { options: [missed, placed, replaced], answer: placed, observeAt: fix, testedBy: [{ notRun: "delete pod" }, { notRun: "rollout restart" }] } }
  - { id: fix, goals: [scheduled, scheduler] }
  - { id: debrief }
goals:
  scheduled: { podsReady: { namespace: default, selector: app=web, count: 4, of: deployment/web }, stableFor: 5s }
  scheduler:
    podsReady: { namespace: kube-system, selector: component=kube-scheduler, count: 1 }
    and:
      - { process: { process: cp-1/kube-scheduler } }
    stableFor: 5s
hints:
  - { say: events, goals: [scheduler] }
  - { when: { notRun: "kube-system" }, say: missing, goals: [scheduler] }
  - { when: { notRun: journalctl }, say: journal, goals: [scheduler] }
  - { say: command, goals: [scheduler] }
solutions:
  - ["ssh cp-1 sed -i s/Pdo/Pod/ /etc/kubernetes/manifests/kube-scheduler.yaml"]
  - ["ssh cp-1 'sed s/Pdo/Pod/ /etc/kubernetes/manifests/kube-scheduler.yaml > /root/s.yaml'", "ssh cp-1 mv /root/s.yaml /etc/kubernetes/manifests/kube-scheduler.yaml"]
  - ["ssh cp-1 kubeadm init phase control-plane scheduler"]
decoys:
  - ["ssh cp-1 systemctl restart kubelet"]
  - ["kubectl rollout restart deployment web"]
  - ["kubectl delete pod -l app=web --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
