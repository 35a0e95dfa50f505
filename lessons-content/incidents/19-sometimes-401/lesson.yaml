id: sometimes-401
track: incidents
level: 3
minutes: 12
prerequisites: [one-in-three, two-keys]
concepts: [ServiceAccount, tokens, high availability, authentication]
skills: [service-accounts]
teaches: { commands: [ssh] }
needs: { commands: [kubectl logs, kubectl get, kubectl -n, kubectl -l, kubectl rollout], terms: [ConfigMap, Deployment, kubectl, API server, Service] }
certs: [CKA/high-availability, CKA/components]
mode: incident
sources:
  - "kubernetes/kops#9531"
  - "kubernetes/kubernetes#43793"
world:
  cluster: ha
  manifests: [board.yaml]
  breaks:
    - { at: 15s, clock: "10:30", run: "ssh cp-2 'cd /etc/kubernetes/pki; rm sa.key sa.pub; kubeadm init phase certs sa; crictl stop $(crictl ps -q --name kube-apiserver)'" }
    - { at: 50s, clock: "10:45" }
picture: [machines, deployment/board]
marks: { at: cp-2/kube-apiserver, en: cp-2 has a different ServiceAccount key, es: cp-2 tiene otra clave de ServiceAccount }
changeLog:
  - { en: "10:30 a control plane node: files lost in a disk check were created again", es: "10:30 un nodo del control plane: regenerados unos archivos perdidos al revisar el disco" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [screens, servers] }
  - { id: debrief }
goals:
  screens:
    log: { pods: default/board-, has: "10 of 10", within: 8s }
    and:
      - { podsReady: { selector: app=board, count: 1, owned: true, runs: "Authorization: Bearer" } }
      - { podsReady: { selector: app=board, count: 1, runs: "URL=https://kubernetes.default.svc/" } }
    stableFor: 25s
  servers:
    podsReady: { namespace: kube-system, selector: component=kube-apiserver, count: 3 }
    and:
      - { object: { target: endpoints/kubernetes, path: subsets, has: '192.168.56.12"' } }
      - { process: { process: cp-2/kube-apiserver } }
forbid: [{ deleted: deployment/board }]
hints:
  - { when: { run: "rolebinding" }, say: rights }
  - { say: which, goals: [screens] }
  - { say: signature, goals: [screens] }
  - { say: compare, goals: [screens] }
  - { say: copy, goals: [screens] }
  - { say: token, goals: [screens] }
solutions:
  - - "scp cp-1:/etc/kubernetes/pki/sa.key cp-1:/etc/kubernetes/pki/sa.pub ."
    - "scp sa.key sa.pub cp-2:/etc/kubernetes/pki/"
    - "rm sa.key sa.pub"
    - "ssh cp-2 'crictl stop $(crictl ps -q --name kube-apiserver) $(crictl ps -q --name kube-controller-manager)'"
    - "sleep 30"
  - - "for h in cp-1 cp-2; do ssh $h cat /etc/kubernetes/pki/sa.pub; done > both.pub"
    - "for h in cp-1 cp-2 cp-3; do scp both.pub $h:/etc/kubernetes/pki/sa.pub; ssh $h 'crictl stop $(crictl ps -q --name kube-apiserver)'; sleep 30; done"
decoys:
  - ["kubectl rollout restart deployment board"]
  - ["kubectl create clusterrolebinding board --clusterrole=cluster-admin --serviceaccount=default:default"]
  - ["ssh cp-2 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
  - ["ssh cp-2 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/"]
  - ["ssh cp-1 cat /etc/kubernetes/pki/sa.pub | ssh cp-2 'cat > /etc/kubernetes/pki/sa.pub'"]
presenter: { notes: false, checkpoints: [page, fix] }
