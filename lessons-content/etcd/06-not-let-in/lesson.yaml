id: etcd-not-let-in
track: etcd
level: 2
minutes: 9
prerequisites: [etcd-quorum]
concepts: [etcd, TLS, peer certificates]
skills: [etcd, certificates]
teaches: { commands: [etcdctl endpoint, ssh, crictl logs, crictl ps, kubeadm certs], terms: [etcd, leader] }
needs: { commands: [kubectl get, kubectl -n, kubectl -l], terms: [kubectl, pod] }
certs: [CKA/high-availability, CKA/components]
mode: symptom
sources:
  - "talk 4: TLS"
  - "kubernetes-retired/etcdadm#56"
world:
  cluster: ha
  seed: 81
  breaks:
    - { at: 5s, clock: "03:10", fault: expire-certificate, host: cp-2, path: /etc/kubernetes/pki/etcd/peer.crt }
    - { at: 10s, run: "ssh cp-2 'crictl stop $(crictl ps -q --name etcd)'" }
    - { at: 30s, clock: "03:12", run: "kubectl get nodes" }
picture: [etcd]
marks: { at: cp-2/etcd, en: cp-2's peer certificate expired, es: certificado peer de cp-2 caducado }
changeLog:
  - { en: "03:10 cp-2: kernel updated, machine restarted", es: "03:10 cp-2: kernel actualizado, máquina reiniciada" }
  - { en: "03:12 cp-2: etcd “Running” again, signed off", es: "03:12 cp-2: etcd otra vez «Running», tarea cerrada" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [members] }
  - { id: debrief }
goals:
  members: { etcdHealthy: 3, stableFor: 10s }
hints:
  - { when: { run: "crictl stop" }, say: restarted }
  - { say: where }
  - { say: log }
  - { say: which }
  - { say: peer }
  - { say: command }
solutions:
  - ["ssh cp-2 kubeadm certs renew etcd-peer"]
  - ["ssh cp-2 kubeadm certs renew all", "ssh cp-2 'crictl stop $(crictl ps -q --name etcd)'"]
weak:
  - say: borrowed
    when: [{ file: { host: cp-2, path: /etc/kubernetes/manifests/etcd.yaml, has: "/etcd/peer.crt" }, met: false }]
    run: ["ssh cp-2 sed -i s#etcd/peer#etcd/server# /etc/kubernetes/manifests/etcd.yaml"]
decoys:
  - ["ssh cp-2 'crictl stop $(crictl ps -q --name etcd)'"]
  - ["ssh cp-2 kubeadm certs renew etcd-server", "ssh cp-2 'crictl stop $(crictl ps -q --name etcd)'"]
  - ["ssh cp-1 kubeadm certs renew etcd-peer"]
  - ["ssh cp-2 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
