id: from-the-slides
track: incidents
level: 2
minutes: 14
prerequisites: [static-pod-typo, kubelet-exits]
concepts: [static pods, flags, API server, scheduler, kubelet]
skills: [api-server]
teaches: { commands: [ssh, crictl ps, crictl logs, kubectl events, journalctl, systemctl restart], terms: [kube-proxy] }
needs: { commands: [kubectl get, nano, kubectl logs, kubectl -n, kubectl -l, kubectl rollout], terms: [kubectl, node, pod, control plane, kubelet] }
certs: [CKA/components, CKA/life-cycle]
mode: incident
sources: ["talk 25: allow-privileged", "talk 56: storage-backend", "talk 57: allow-privileged", "talk 86: algorithm-provider=", "Azure/aks-engine#1368", "kubernetes-retired/contrib#2830"]
world:
  cluster: small
  clock: "Sat 15:50"
  settle: 8s
  manifests: [board.yaml]
  files: [timetable.yaml]
  breaks:
    - { at: 1s, fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, find: "    - --allow-privileged=true\n", replace: "" }
    - { at: 2s, fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-scheduler.yaml, find: "    - --leader-elect=true", replace: "    - --leader-elect=true\n    - --algorithm-provider=DefaultProvider" }
    - { at: 25s, run: "kubectl delete pod -n kube-system -l k8s-app=kube-proxy --wait=false; kubectl apply -f timetable.yaml" }
    - { at: 30s, run: "ssh node-3 'sed -i s/ARGS=.--/\\&allow-privileged=true\\ --/ /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'" }
    - { at: 32s, fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, find: "    - --secure-port=6443", replace: "    - --secure-port=6443\n    - --storage-backend=etcd2" }
    - { at: 50s, clock: "Sat 16:20" }
picture: [machines, deployment/timetable]
marks:
  - { at: cp-1/kube-apiserver, goal: proxies, en: "exits: etcd2 unsupported", es: "termina: no admite etcd2" }
  - { at: cp-1/kube-scheduler, goal: board, en: unknown flag, es: flag desconocido }
  - { at: node-3/kubelet, goal: kubelet, en: "kubelet: unknown flag", es: "kubelet: flag desconocido" }
changeLog:
  - { en: "15:50 control plane: settings put in order, following the club's notes from 2016", es: "15:50 control plane: ajustes puestos en orden, según los apuntes del club de 2016" }
  - { en: "15:52 kube-proxy: restarted on all nodes, as the notes recommend", es: "15:52 kube-proxy: reiniciado en todos los nodos, como recomiendan los apuntes" }
  - { en: "15:53 node-3: the same settings, as a first try", es: "15:53 node-3: los mismos ajustes, como primera prueba" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [board, proxies, kubelet] }
  - { id: debrief }
goals:
  board:
    reach: { from: pod/board, to: "http://timetable/", status: 200 }
    and:
      - { podsReady: { namespace: kube-system, selector: tier=control-plane, count: 4 } }
    stableFor: 5s
  proxies: { podsReady: { namespace: kube-system, selector: k8s-app=kube-proxy, count: 4 } }
  kubelet: { process: { process: node-3/kubelet }, stableFor: 15s }
shortCuts: { impostor: refuse }
hints:
  - { when: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: storage-backend=etcd2 }, notRun: "crictl logs" }, say: words }
  - { when: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: storage-backend=etcd2 } }, say: manifest }
  - { when: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-scheduler.yaml, has: algorithm-provider }, process: { process: cp-1/kube-apiserver } }, say: waiting }
  - { when: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: allow-privileged=true }, met: false }, say: refused }
  - { when: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: allow-privileged=true }, met: false }, say: privileged }
  - { when: { goal: kubelet, met: false }, say: silent }
  - { when: { goal: proxies, met: false }, say: patience }
solutions:
  - - "ssh cp-1 'crictl logs $(crictl ps -aq --name kube-apiserver | head -1)'"
    - "ssh cp-1 sed -i s/storage-backend=etcd2/allow-privileged=true/ /etc/kubernetes/manifests/kube-apiserver.yaml"
    - "ssh cp-1 sed -i /algorithm-provider/d /etc/kubernetes/manifests/kube-scheduler.yaml"
    - "ssh node-3 sed -i s/--allow-privileged=true// /var/lib/kubelet/kubeadm-flags.env"
    - "ssh node-3 systemctl restart kubelet"
  - - "ssh cp-1 sed -i s/=etcd2/=etcd3/ /etc/kubernetes/manifests/kube-apiserver.yaml"
    - "ssh cp-1 sed -i /algorithm-provider/d /etc/kubernetes/manifests/kube-scheduler.yaml"
    - "sleep 60"
    - "ssh cp-1 \"sed -i 's/- --secure-port=6443/- --secure-port=6443\\n    - --allow-privileged=true/' /etc/kubernetes/manifests/kube-apiserver.yaml\""
    - "ssh node-3 sed -i s/--allow-privileged=true// /var/lib/kubelet/kubeadm-flags.env"
    - "ssh node-3 systemctl restart kubelet"
decoys:
  - ["ssh cp-1 sed -i /storage-backend/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
  - ["ssh cp-1 systemctl restart kubelet", "ssh node-3 systemctl restart kubelet"]
  - ["ssh cp-1 sed -i /storage-backend/d /etc/kubernetes/manifests/kube-apiserver.yaml", "ssh cp-1 sed -i /algorithm-provider/d /etc/kubernetes/manifests/kube-scheduler.yaml"]
presenter: { notes: true, checkpoints: [page, fix] }
