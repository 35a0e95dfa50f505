id: not-valid-for
track: apiserver
level: 2
minutes: 9
prerequisites: [expired-certificates]
concepts: [TLS, names in certificates, private keys, kubeadm]
skills: [certificates]
teaches: { commands: [kubectl https, ssh, openssl, crictl logs, crictl ps], terms: [certificate, kubeconfig] }
needs: { commands: [kubectl get], terms: [API server, kubectl, node] }
certs: [CKA/components, CKA/high-availability, CKA/kubeadm]
mode: fix
sources:
  - "talk 62: tls-cert-file="
  - "talk 63: tls-private-key-file="
  - "stackoverflow.com/questions/46360361: invalid x509 certificate for kubernetes master"
  - "kubernetes-sigs/kubespray#6560: can not connect k8s cluster from out side"
world:
  cluster: small
  files: [new-certificate.sh]
  breaks:
    - { at: 2s, clock: "11:40", run: "scp -q new-certificate.sh cp-1:/root/ && ssh cp-1 'cd /root && bash new-certificate.sh 2> /dev/null && cp api.crt /etc/kubernetes/pki/apiserver.crt'" }
    - { at: 10s, clock: "11:55", run: "echo '192.168.56.11 api.radio.example' >> /etc/hosts; kubectl config set-cluster kubernetes --server=https://api.radio.example:6443" }
picture: [control-plane]
marks: { at: cp-1/kube-apiserver, en: "new certificate, old key", es: certificado sin su clave }
changeLog:
  - { en: "11:40 API server: new certificate that includes the new name", es: "11:40 API server: certificado nuevo, que incluye el nombre nuevo" }
  - { en: "11:55 all kubeconfigs: api.radio.example instead of the IP address", es: "11:55 kubeconfigs: api.radio.example en vez de la dirección IP" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [broken, works], answer: works, observeAt: try, shownBy: ["cp-1 Ready"] } }
  - { id: try }
  - { id: served }
  - { id: two, ask: { options: [dns, wrong-file, unusable, laptop], answer: unusable, evidence: ["private key does not match"], observeAt: fix } }
  - { id: fix, goals: [writable] }
  - { id: debrief }
goals:
  writable: { apiWritable: true, stableFor: 6s }
hints:
  - { when: { run: "crictl stop" }, say: down }
  - { when: { run: "init phase certs" }, say: existing }
  - { when: { notRun: "crictl logs" }, say: log }
  - { say: key }
  - { say: pair }
solutions:
  - ["ssh cp-1 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | tail -n 2'", "ssh cp-1 cp /root/api.key /etc/kubernetes/pki/apiserver.key"]
  - ["ssh cp-1 'mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/ && kubeadm init phase certs apiserver --apiserver-cert-extra-sans=api.radio.example'"]
  - ["ssh cp-1 kubeadm certs renew apiserver"]
weak:
  - say: address
    keepsOpen: writable
    when: [{ file: { host: laptop, path: /root/.kube/config, has: api.radio.example }, met: false }]
    run: ["kubectl config set-cluster kubernetes --server=https://192.168.56.11:6443"]
  - say: blindfold
    keepsOpen: writable
    when: [{ file: { host: laptop, path: /root/.kube/config, has: "insecure-skip-tls-verify: true" } }]
    run: ["kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true"]
  - say: address
    keepsOpen: writable
    when: [{ file: { host: laptop, path: /root/.kube/config, has: "tls-server-name" } }]
    run: ["kubectl config set-cluster kubernetes --tls-server-name=kubernetes"]
decoys:
  - ["ssh cp-1 kubeadm init phase certs apiserver --apiserver-cert-extra-sans=api.radio.example"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
  - ["ssh cp-1 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [look, served, fix] }
