id: two-keys
track: controllers
level: 3
minutes: 10
prerequisites: [first-look, expired-certificates]
concepts: [ServiceAccount, tokens, controller manager, authentication]
skills: [service-accounts, controllers]
teaches: { commands: [ssh, openssl, crictl stop, crictl ps], terms: [certificate] }
needs: { commands: [kubectl get, kubectl -A, kubectl logs, kubectl -n, kubectl -l], terms: [Deployment, kubectl, pod, API server, replica, controller, ServiceAccount] }
certs: [CKA/components]
mode: fix
sources:
  - "talk 64: service-account-key-file="
  - "talk 103: --service-account-private-key"
  - "apprenda/kismatic#95"
world:
  cluster: small
  manifests: [web.yaml]
  settle: 45s
  breaks:
    - { at: 5s, clock: "09:00", run: "ssh cp-1 'openssl genrsa -out /root/sa-2026.key 2048; openssl rsa -in /root/sa-2026.key -pubout -out /etc/kubernetes/pki/sa.pub'" }
    - { at: 8s, run: "ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'" }
    - { at: 40s, run: "kubectl scale deployment web --replicas=4" }
picture: [machines, deployment/web]
marks: { at: cp-1/kube-apiserver, en: sa.key and sa.pub do not match, es: sa.key y sa.pub no son pareja }
changeLog:
  - { en: "09:00 security: yearly rotation of the ServiceAccount key pair", es: "09:00 seguridad: rotación anual del par de claves de las ServiceAccounts" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [scheduler, manager, kubelet], answer: manager, observeAt: evidence, shownBy: ['err="syncing default/web: Unauthorized"'] } }
  - { id: evidence }
  - { id: suspect, ask: { options: [rights, expired, signature], answer: signature, evidence: ["invalid bearer token"], observeAt: fix } }
  - { id: keys }
  - { id: fix, goals: [web] }
  - { id: debrief }
goals:
  web: { podsReady: { namespace: default, selector: app=web, count: 4, of: deployment/web }, stableFor: 5s }
shortCuts: { allRights: refuse, recreate: right }
hints:
  - { when: { notRun: "kube-controller-manager" }, say: manager }
  - { when: { notRun: "kube-apiserver" }, say: apiserver }
  - { when: { run: "-pubout" }, say: restart }
  - { say: pair }
  - { say: command }
solutions:
  - - "ssh cp-1 cp /etc/kubernetes/pki/sa.key /root/sa.key.old"
    - "ssh cp-1 cp /root/sa-2026.key /etc/kubernetes/pki/sa.key"
    - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver) $(crictl ps -q --name kube-controller-manager)'"
    - "sleep 60"
    - "kubectl rollout restart daemonset/kube-proxy deployment/coredns -n kube-system"
  - - "ssh cp-1 'cd /etc/kubernetes/pki; openssl rsa -in sa.key -pubout >> sa.pub; cp sa.key /root/sa.key.old; cp /root/sa-2026.key sa.key'"
    - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"
    - "sleep 40"
weak:
  - say: old
    when: [{ notRun: "sa-" }, { notRun: "genrsa" }, { notRun: "init phase certs" }]
    run:
      - "ssh cp-1 openssl rsa -in /etc/kubernetes/pki/sa.key -pubout -out /etc/kubernetes/pki/sa.pub"
      - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"
      - "sleep 40"
decoys:
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'"]
  - ["ssh cp-1 kubeadm certs renew all", "ssh cp-1 systemctl restart kubelet"]
  - ["kubectl rollout restart deployment web"]
  - ["kubectl create clusterrolebinding help --clusterrole=cluster-admin --group=system:serviceaccounts"]
presenter: { notes: true, checkpoints: [look, suspect, fix] }
