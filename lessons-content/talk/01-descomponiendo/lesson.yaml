id: descomponiendo
track: talk
level: 1
minutes: 40
concepts: [etcd, kubelet, kube-proxy, API server, scheduler, controller manager, add-ons]
skills: [components]
teaches: { commands: [etcdctl get, ssh, systemctl restart, systemctl stop, journalctl, iptables-save, kubectl patch, etcdctl endpoint, systemctl start], terms: [etcd, leader, watch, certificate, static pod, kube-proxy, DaemonSet, admission, kubeadm, webhook, lease, affinity, taint, add-on] }
needs: { commands: [kubectl get, kubectl describe, kubectl -n, kubectl scale, kubectl logs, kubectl auth, kubectl -o, kubectl run, kubectl -l, kubectl exec, kubectl rollout, kubectl top], terms: [kubectl, pod, Service, API server, control plane, controller, node, scheduler, manifest, container, kubelet, probe, image, volume, ConfigMap, Deployment, ServiceAccount, event, ReplicaSet, namespace, CoreDNS, Ingress, rollout] }
certs: [CKA/components]
mode: learn
sources:
  - "The meetup talk Descomponiendo Kubernetes (2016): its components, in its order"
world:
  cluster: ha
  seed: 1
  manifests: [web.yaml, visitor.yaml]
  files: [flags.sh, leader.sh, nowhere.yaml]
  settle: 40s
picture: [pod/visitor, service/web]
requests: visitor
short:
  minutes: 10
  steps: [title, site,
    etcd, etcd-predict, etcd-out, etcd-back,
    kubelet, kubelet-predict, kubelet-out, kubelet-back,
    proxy, proxy-predict, proxy-out, proxy-back,
    scheduler, scheduler-predict, scheduler-out, scheduler-back,
    debrief]
steps:
  - { id: title }
  - { id: site }
  - { id: machines, picture: [control-plane] }

  - { id: etcd, picture: [etcd] }
  - { id: etcd-does }
  - { id: etcd-flags }
  - { id: etcd-chart, picture: [chart/etcd] }
  - id: etcd-predict
    picture: [etcd]
    ask: { options: [all, api, writes], answer: api, observeAt: etcd-out, shownBy: ["Error from server", "Unable to connect to the server"] }
  - { id: etcd-out }
  - id: etcd-back
    goals: [etcd]
    solution: ["for n in 2 3; do ssh cp-$n mv /root/etcd.yaml /etc/kubernetes/manifests/; done"]
    decoys: [["ssh cp-2 systemctl restart kubelet"]]
  - { id: etcd-tips }

  - { id: kubelet, picture: [copies/kubelet] }
  - { id: kubelet-does }
  - { id: kubelet-flags }
  - { id: kubelet-chart, picture: [chart/kubelet] }
  - id: kubelet-predict
    picture: [copies/kubelet]
    ask: { options: [stops, runs, moves], answer: runs, observeAt: kubelet-out, shownBy: ["nginx -g"] }
  - { id: kubelet-out }
  - id: kubelet-back
    goals: [nodes]
    solution: ["ssh node-2 systemctl start kubelet"]
  - { id: kubelet-tips }

  - { id: proxy, picture: [copies/kube-proxy] }
  - { id: proxy-does }
  - { id: proxy-flags }
  - { id: proxy-chart, picture: [chart/kube-proxy] }
  - id: proxy-predict
    picture: [copies/kube-proxy]
    ask: { options: [at-once, later, never], answer: later, observeAt: proxy-out, shownBy: ["failed http"] }
  - { id: proxy-out }
  - id: proxy-back
    goals: [proxies]
    solution: ["kubectl -n kube-system rollout undo daemonset kube-proxy"]
    decoys: [["kubectl scale deployment web --replicas=3"]]
  - { id: proxy-tips }

  - { id: api, picture: [copies/kube-apiserver] }
  - { id: api-does }
  - { id: api-flags }
  - { id: api-chart, picture: [chart/kube-apiserver] }
  - id: api-predict
    picture: [copies/kube-apiserver]
    ask: { options: [site, both, neither], answer: both, observeAt: api-out, shownBy: ["is healthy"] }
  - { id: api-out }
  - id: api-back
    goals: [api]
    solution: ["for n in 1 2 3; do ssh cp-$n mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/; done"]
  - { id: api-tips }

  - { id: scheduler, picture: [copies/kube-scheduler] }
  - { id: scheduler-does }
  - { id: scheduler-flags }
  - { id: scheduler-chart, picture: [chart/kube-scheduler] }
  - { id: scheduler-why }
  - id: scheduler-predict
    picture: [copies/kube-scheduler]
    ask: { options: [refused, pending, none], answer: pending, observeAt: scheduler-out, shownBy: [Pending] }
  - { id: scheduler-out }
  - id: scheduler-back
    goals: [scheduled]
    solution: ["for n in 1 2 3; do ssh cp-$n mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/; done"]
  - { id: scheduler-tips }

  - { id: manager, picture: [copies/kube-controller-manager] }
  - { id: manager-does }
  - { id: manager-flags }
  - { id: manager-chart, picture: [chart/kube-controller-manager] }
  - id: manager-predict
    picture: [copies/kube-controller-manager]
    ask: { options: [refused, pending, none], answer: none, observeAt: manager-out, shownBy: ["4/6"] }
  - { id: manager-out }
  - id: manager-back
    goals: [scaled]
    solution: ["for n in 1 2 3; do ssh cp-$n mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/; done"]
  - { id: manager-tips }

  - { id: addons, picture: [deployment/kube-system/coredns] }
  - { id: addons-does }
  - { id: addons-flags }
  - { id: addons-chart, picture: [chart/coredns] }
  - id: addons-predict
    picture: [pod/visitor, dns]
    ask: { options: [address, both, neither], answer: address, observeAt: addons-out, shownBy: ["bad address"] }
  - { id: addons-out }
  - id: addons-back
    goals: [names]
    solution: ["kubectl -n kube-system scale deployment coredns --replicas=2"]
  - { id: addons-tips }

  - { id: debrief, picture: [pod/visitor, service/web] }
goals:
  etcd: { etcdHealthy: 3, and: [{ apiWritable: true }], stableFor: 5s }
  nodes: { nodesReady: 6 }
  proxies: { podsReady: { namespace: kube-system, selector: k8s-app=kube-proxy, count: 6 }, stableFor: 5s }
  api:
    apiWritable: true
    and: [{ process: { process: cp-1/kube-apiserver } }, { process: { process: cp-2/kube-apiserver } }, { process: { process: cp-3/kube-apiserver } }]
    stableFor: 10s
  scheduled:
    podsReady: { selector: app=web, count: 4, owned: true }
    and: [{ process: { process: cp-1/kube-scheduler } }, { process: { process: cp-2/kube-scheduler } }, { process: { process: cp-3/kube-scheduler } }]
  scaled:
    podsReady: { selector: app=web, count: 6, owned: true }
    and: [{ process: { process: cp-1/kube-controller-manager } }, { process: { process: cp-2/kube-controller-manager } }, { process: { process: cp-3/kube-controller-manager } }]
  names: { reach: { from: pod/visitor, to: "http://web/", status: 200 } }
hints:
  - { say: etcd, goals: [etcd] }
  - { say: kubelet, goals: [nodes] }
  - { say: proxy, goals: [proxies] }
  - { say: api, goals: [api] }
  - { say: scheduler, goals: [scheduled] }
  - { say: manager, goals: [scaled] }
  - { say: addons, goals: [names] }
presenter: { notes: true, checkpoints: [etcd, kubelet, proxy, api, scheduler, manager, addons, debrief] }
