id: etcd-is-fine
track: etcd
level: 2
minutes: 9
prerequisites: [port-6443]
concepts: [etcd gateway, etcd-servers, gRPC]
skills: [api-server]
teaches: { commands: [etcdctl endpoint, ssh, systemctl daemon-reload, systemctl status, systemctl cat, crictl logs, crictl ps, systemctl restart], terms: [etcd] }
needs: { commands: [kubectl get, nano], terms: [kubectl, node, API server] }
certs: [CKA/components, CKA/high-availability]
mode: symptom
sources:
  - "talk 6: gRPC"
  - "talk 11: Etcd proxy"
  - "talk 55: etcd-servers"
  - "kubernetes-sigs/kubespray#4078: etcd endpoint not updated when etcd node replaced"
world:
  cluster: small
  files: [etcd-gateway.service]
  breaks:
    - { at: 2s, clock: "03:00", run: "scp -q etcd-gateway.service cp-1:/etc/systemd/system/ && ssh cp-1 'systemctl daemon-reload; systemctl enable --now etcd-gateway 2> /dev/null; sed -i s#--etcd-servers=.*#--etcd-servers=https://127.0.0.1:23790# /etc/kubernetes/manifests/kube-apiserver.yaml'" }
    - { at: 50s, clock: "03:20" }
picture: [control-plane]
marks: { at: cp-1/etcd, en: gateway has old etcd IP, es: gateway con IP vieja }
changeLog:
  - { en: "02:30 etcd moved from 192.168.56.31 to cp-1; checked, healthy", es: "02:30 etcd trasladado de 192.168.56.31 a cp-1; revisado, sano" }
  - { en: "03:00 old machine switched off", es: "03:00 máquina vieja apagada" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [writable] }
  - { id: debrief }
goals:
  writable: { apiWritable: true, stableFor: 6s }
hints:
  - { when: { run: "systemctl restart etcd-gateway" }, say: patience }
  - { say: log }
  - { say: port }
  - { say: listens }
  - { say: list }
  - { say: reload }
solutions:
  - - "ssh cp-1 systemctl status etcd-gateway --no-pager"
    - "ssh cp-1 'sed -i s/192.168.56.31/192.168.56.11/ /etc/systemd/system/etcd-gateway.service; systemctl daemon-reload; systemctl restart etcd-gateway'"
  - ["ssh cp-1 sed -i s/:23790/:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml"]
weak:
  - say: dead-address
    when:
      - { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: ":23790" } }
      - { file: { host: cp-1, path: /etc/systemd/system/etcd-gateway.service, has: 192.168.56.31 } }
    run: ["ssh cp-1 sed -i s#:23790#:23790,https://127.0.0.1:2379# /etc/kubernetes/manifests/kube-apiserver.yaml"]
decoys:
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name etcd)'"]
  - ["ssh cp-1 systemctl restart etcd-gateway"]
  - ["ssh cp-1 sed -i s/192.168.56.31/192.168.56.11/ /etc/systemd/system/etcd-gateway.service"]
  - ["ssh cp-1 kubeadm certs renew apiserver-etcd-client"]
presenter: { notes: true, checkpoints: [look, fix] }
