id: frozen-manager
track: controllers
level: 2
prerequisites: [controllers, static-pod-typo]
concepts: [controller manager, leader election, Lease, liveness]
skills: [controllers]
teaches: { commands: [ssh, systemctl status, systemctl start], terms: [lease] }
needs: { commands: [kubectl get, kubectl -n, kubectl describe], terms: [Deployment, event, kubectl, pod, ReplicaSet, controller, kubelet, probe] }
certs: [CKA/components]
mode: symptom
sources:
  - "talk 48: Coordinator: controller manager"
  - "talk 95: Control loops of built-in controllers"
  - "talk 100: --leader-elect"
  - "kubernetes/kubernetes#82960"
  - "kubernetes/kubernetes#19621, #29207: --leader-elect is added, and becomes the default"
  - "kubernetes/kubernetes, cmd/kubeadm/app/util/staticpod/utils.go: LivenessProbe"
world:
  cluster: small
  manifests: [web.yaml]
  breaks:
    - { at: 5s, clock: "22:07", run: "ssh cp-1 systemctl stop kubelet" }
    - { at: 7s, fault: pause, process: cp-1/kube-controller-manager }
    - { at: 9s, run: "kubectl scale deployment web --replicas=4" }
picture: [deployment/web, close-up/controller]
marks: { at: cp-1/kube-controller-manager, en: "frozen, and kubelet is off", es: congelado y sin kubelet }
changeLog:
  - { en: "22:07 cp-1: hypervisor maintenance; some services stopped", es: "22:07 cp-1: mantenimiento del hipervisor; algunos servicios parados" }
  - { en: "22:07 cp-1: the machine froze for a moment", es: "22:07 cp-1: la máquina se congeló un momento" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [scaled] }
  - { id: debrief }
goals:
  scaled:
    podsReady: { namespace: default, selector: app=web, count: 4, of: deployment/web }
    and:
      - { process: { process: cp-1/kubelet } }
      - { process: { process: cp-1/kube-controller-manager } }
      - { process: { process: cp-1/kube-scheduler } }
      - { process: { process: node-1/kubelet } }
      - { process: { process: node-2/kubelet } }
      - { process: { process: node-3/kubelet } }
    stableFor: 5s
hints:
  - { when: { process: { process: cp-1/kubelet } }, say: patience }
  - { when: { notRun: lease }, say: where }
  - { say: who }
  - { say: command }
solutions:
  - ["ssh cp-1 systemctl start kubelet"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'", "ssh cp-1 systemctl start kubelet"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl delete lease -n kube-system kube-controller-manager"]
  - ["kubectl delete pod -l app=web --wait=false"]
  - ["for n in 1 2; do kubectl run web-$n --image=nginx:1.27 -l app=web; done"]
  - ["ssh node-3 systemctl stop kubelet; kubectl cordon node-3", "ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager); systemctl start kubelet'"]
presenter: { notes: true, checkpoints: [look, fix] }
