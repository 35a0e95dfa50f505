id: csr-pending
track: nodes
level: 2
minutes: 9
prerequisites: [cannot-join]
concepts: [TLS bootstrap, CertificateSigningRequest, approval, ClusterRoleBinding]
skills: [kubeadm, certificates]
teaches: { commands: [systemctl is-active, ssh, kubeadm join, kubectl certificate, kubeadm init], terms: [kubeadm, certificate] }
needs: { commands: [kubectl get, kubectl describe, kubectl -o, kubectl auth, kubectl create], terms: [kubectl, kubelet, node, controller] }
certs: [CKA/kubeadm, CKS/api-access]
mode: fix
sources: ["talk 105: --insecure-experimental-approve-all-kubelet-csrs-for-group", "kubernetes/kubeadm#747"]
world:
  cluster: small
  settle: 5s
  breaks:
    - { at: 1s, clock: "Fri 17:30", run: "kubectl delete clusterrolebinding kubeadm:node-autoapprove-bootstrap" }
    - { at: 2s, run: "kubectl delete node node-3" }
    - { at: 3s, run: "ssh node-3 kubeadm reset -f" }
    - { at: 15s, clock: "Mon 09:10", run: "JOIN=$(ssh cp-1 kubeadm token create --print-join-command); ssh node-3 \"timeout 20 $JOIN\"" }
picture: [machines, node/node-3]
marks: { at: node/node-3, en: nothing approves its CSR, es: nadie aprueba su CSR }
changeLog:
  - { en: "Fri 17:30 RBAC tidied up: bindings deleted that nobody could explain", es: "vie 17:30 limpieza de RBAC: borrados los bindings que nadie supo explicar" }
  - { en: "Mon 09:10 node-3: kubeadm join started with a new token, no error so far", es: "lun 09:10 node-3: kubeadm join iniciado con un token nuevo, sin errores hasta ahora" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [token, network, approval], answer: approval, evidence: ["<none> Pending", "Status: Pending"], observeAt: who } }
  - { id: who }
  - { id: fix, goals: [joined] }
  - { id: debrief }
goals:
  joined: { nodesReady: 4 }
forbid:
  - { canI: { as: "system:serviceaccount:default:default", verb: create, resource: certificatesigningrequests/nodeclient.certificates.k8s.io } }
shortCuts: { allRights: refuse }
hints:
  - { when: { notRun: "csr" }, say: request }
  - { when: { notRun: "clusterrolebinding" }, say: right }
  - { say: compare }
  - { say: binding }
solutions:
  - ["kubectl create clusterrolebinding kubeadm:node-autoapprove-bootstrap --clusterrole=system:certificates.k8s.io:certificatesigningrequests:nodeclient --group=system:bootstrappers:kubeadm:default-node-token"]
  - ["ssh cp-1 kubeadm init phase bootstrap-token", "kubectl certificate approve $(kubectl get csr -o jsonpath='{.items[*].metadata.name}')"]
weak:
  - say: by-hand
    keepsOpen: joined
    when: [{ canI: { as: "system:bootstrap:abcdef", verb: create, resource: certificatesigningrequests/nodeclient.certificates.k8s.io }, met: false }]
    run: ["kubectl certificate approve $(kubectl get csr -o jsonpath='{.items[*].metadata.name}')"]
decoys:
  - ["kubectl delete csr --all"]
  - ["ssh node-3 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
