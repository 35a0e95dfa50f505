id: expired-certificates
track: apiserver
level: 2
prerequisites: [api-server, static-pod-typo]
concepts: [certificates, TLS, kubeconfig, kubeadm]
skills: [certificates]
teaches: { commands: [kubeadm certs, ssh, crictl ps, crictl stop], terms: [certificate, kubeadm, kubeconfig] }
needs: { commands: [kubectl get, kubectl scale, kubectl logs, kubectl -n, kubectl -l], terms: [kubectl, node, pod, API server, control plane, controller, Deployment, container, kubelet, Service, scheduler, rollout, etcd] }
certs: [CKA/life-cycle, CKA/components]
mode: fix
sources:
  - "talk 62: tls-cert-file="
  - "talk 85: kubeconfig="
  - "talk 98: kubeconfig="
  - "k8s.io/apiserver, pkg/authentication/request/x509/x509.go: AuthenticateRequest, CommonNameUserConversion"
  - "k8s.io/apiserver, pkg/server/dynamiccertificates/dynamic_serving_content.go: watchCertKeyFile"
  - "k8s.io/client-go, transport/transport.go: loadTLSFiles reloads no certificate that a kubeconfig embeds"
  - "kubernetes/kubernetes, cmd/kubeadm/app/constants/constants.go: CertificateValidityPeriod, CACertificateValidityPeriod"
  - "kubernetes/kubernetes#68924: kubeadm generates certificates for one year only"
world:
  cluster: small
  manifests: [web.yaml]
  settle: 40s
  # The certificates of etcd stay valid. Without them the API server soon crashes, and a slow reader would never see the 401.
  breaks:
    - { at: 5s, clock: "2026-12-31 09:00", fault: expire-certificate, host: cp-1, path: /etc/kubernetes/pki/apiserver.crt }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/pki/apiserver-kubelet-client.crt }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/pki/front-proxy-client.crt }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/scheduler.conf }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/controller-manager.conf }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/admin.conf }
    - { at: 5s, fault: expire-certificate, host: cp-1, path: /etc/kubernetes/super-admin.conf }
    - { at: 5s, fault: expire-certificate, host: laptop, path: /root/.kube/config }
picture: [close-up/api-server]
marks:
  - { at: kube-apiserver, goal: writable, en: certificates have expired, es: certificados caducados }
  - { at: kube-controller-manager, goal: works, en: has the old certificate, es: usa el certificado viejo }
steps:
  - { id: look, show: [shell] }
  - { id: predict, ask: { options: [down, serving, soon], answer: serving, observeAt: evidence, shownBy: ["Welcome to nginx!"] } }
  - { id: evidence }
  - { id: own, ask: { options: [works, unauthorized, forbidden], answer: unauthorized, observeAt: skip-check, shownBy: ["must be logged in"] } }
  - { id: skip-check }
  - { id: renew }
  - { id: prove, goals: [writable, works] }
  - { id: debrief }
goals:
  writable:
    apiWritable: true
    and:
      - succeeds: |
          name=$(ssh cp-1 kubeadm certs check-expiration | grep -m 1 '<invalid>' | cut -d' ' -f1)
          [ -z "$name" ] || found "On cp-1, $name is still expired." "En cp-1, $name sigue caducado."
    stableFor: 3s
  works:
    podsReady: { namespace: default, selector: app=web, count: 4, of: deployment/web }
    and: [{ like: { target: deployment/web, has: { spec: { replicas: 4, template: { spec: { nodeName: null } } } } } }]
    stableFor: 3s
shortCuts: { recreate: remark }
hints:
  - { when: { goal: writable, met: true }, say: silent, goals: [works] }
  - { when: { goal: writable, met: true }, say: restart, goals: [works] }
  - { when: { run: "certs renew" }, say: copy, goals: [writable] }
  - { when: { notRun: "check-expiration" }, say: where, goals: [writable] }
  - { say: renew, goals: [writable] }
  - { say: command, goals: [writable] }
solutions:
  - - "ssh cp-1 kubeadm certs renew all"
    - "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config"
    - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler) $(crictl ps -q --name kube-controller-manager)'"
    - "kubectl scale deployment web --replicas=4"
  - - "ssh cp-1 kubeadm certs renew all"
    - "ssh cp-1 'mkdir /root/parked; mv /etc/kubernetes/manifests/* /root/parked/; sleep 40; mv /root/parked/* /etc/kubernetes/manifests/'"
    - "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config"
    - "sleep 60"
    - "kubectl scale deployment web --replicas=4"
  - ["ssh cp-1 kubeadm certs renew all", "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config", "ssh cp-1 reboot", "sleep 60", "kubectl scale deployment web --replicas=4"]
weak:
  - say: unchecked
    keepsOpen: writable
    when: [{ file: { host: laptop, path: /root/.kube/config, has: "insecure-skip-tls-verify: true" } }]
    run:
      - "ssh cp-1 kubeadm certs renew all"
      - "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config"
      - "kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true"
decoys:
  - ["ssh cp-1 systemctl restart kubelet", "kubectl scale deployment web --replicas=4"]
  - ["kubectl scale deployment web --replicas=4 --insecure-skip-tls-verify"]
  - ["ssh cp-1 kubeadm certs renew all", "kubectl scale deployment web --replicas=4"]
  - - "ssh cp-1 kubeadm certs renew all"
    - "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config"
    - "kubectl scale deployment web --replicas=4"
  - - "ssh cp-1 kubeadm certs renew all"
    - "ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config"
    - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)'"
    - "kubectl patch deployment web -p 'spec: {replicas: 4, template: {spec: {nodeName: node-1}}}'"
presenter: { notes: true, checkpoints: [look, own, renew] }
