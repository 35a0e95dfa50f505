id: since-the-move
track: incidents
level: 2
minutes: 11
prerequisites: [kubelet-exits, service-selector]
concepts: [kubeconfig, kubelet, kube-proxy, API server]
skills: [kube-proxy, kubelet]
teaches: { commands: [ssh, journalctl, kubectl cluster-info, systemctl restart] }
needs: { commands: [kubectl exec, kubectl get, kubectl rollout, kubectl -n, nano, kubectl logs, kubectl -l, kubectl edit], terms: [kubectl, node, pod, Service] }
certs: [CKA/clusters-and-nodes, CKA/services-and-networking, CKA/infrastructure]
mode: incident
sources: ["talk 24: kubeconfig=", "talk 40: kubeconfig=", "kubernetes/kubeadm#338", "kubernetes/kubernetes#57144"]
world:
  cluster: small
  clock: "13:00"
  settle: 8s
  manifests: [museum.yaml]
  files: [dinosaurs.yaml]
  breaks:
    - { at: 1s, clock: "13:20", run: "kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/192.168.56.11:6443/192.168.56.9:6443/' | kubectl apply -f -; kubectl rollout restart daemonset kube-proxy -n kube-system" }
    - { at: 20s, clock: "13:58", run: "ssh node-2 'sed -i s/192.168.56.11:6443/192.168.56.9:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'" }
    - { at: 85s, run: "kubectl apply -f dinosaurs.yaml" }
picture: [machines, pod/entrance, pod/cafe]
marks:
  - { at: node-2/kubelet, goal: nodes, en: kubelet has old API IP, es: "kubelet: IP vieja de la API" }
  - { at: configmap/kube-system/kube-proxy, goal: entrance, en: kube-proxy has old API IP, es: "kube-proxy: IP vieja de la API" }
changeLog:
  - { en: "last night: the API server has moved to a new address; tested on all machines, all well", es: "anoche: el API server se mudó a otra dirección; probado en todas las máquinas, todo bien" }
  - { en: "13:20 network settings applied again from the repository, as every week", es: "13:20 ajustes de red aplicados de nuevo desde el repositorio, como cada semana" }
  - { en: "13:58 node-2: back with a new disk and last week's backup", es: "13:58 node-2: de vuelta con un disco nuevo y la copia de seguridad de la semana pasada" }
  - { en: "13:59 dinosaurs: new page for the screens", es: "13:59 dinosaurs: página nueva para las pantallas" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [nodes, entrance, cafe] }
  - { id: debrief }
goals:
  nodes: { nodesReady: 4 }
  entrance: { reach: { from: pod/entrance, to: "http://dinosaurs/", status: 200 }, stableFor: 5s }
  cafe: { reach: { from: pod/cafe, to: "http://dinosaurs/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/dinosaurs }, { deleted: node/node-2 }]
shortCuts: { recreate: remark }
hints:
  - { when: { object: { target: configmap/kube-system/kube-proxy, path: data, has: "192.168.56.9:" }, met: false }, say: start, goals: [entrance, cafe] }
  - { when: { notRun: "journalctl" }, say: speak, goals: [nodes] }
  - { say: address, goals: [nodes] }
  - { say: kubeconfig, goals: [nodes] }
  - { say: half, until: { object: { target: configmap/kube-system/kube-proxy, path: data, has: "192.168.56.9:" }, met: false }, goals: [entrance, cafe] }
  - { say: places, until: { object: { target: configmap/kube-system/kube-proxy, path: data, has: "192.168.56.9:" }, met: false }, goals: [entrance, cafe] }
solutions:
  - - "ssh node-2 journalctl -u kubelet -n 2"
    - "ssh node-2 sed -i s/192.168.56.9:/192.168.56.11:/ /etc/kubernetes/kubelet.conf"
    - "ssh node-2 systemctl restart kubelet"
    - "kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/192.168.56.9:/192.168.56.11:/ | kubectl apply -f -"
    - "kubectl rollout restart daemonset kube-proxy -n kube-system"
  - - "kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/192.168.56.9:/192.168.56.11:/ | kubectl replace -f -"
    - "kubectl delete pod -n kube-system -l k8s-app=kube-proxy --wait=false"
    - "ssh node-2 sed -i s/192.168.56.9:/192.168.56.11:/ /etc/kubernetes/kubelet.conf"
    - "ssh node-2 systemctl restart kubelet"
decoys:
  - ["ssh node-2 sed -i s/192.168.56.9:/192.168.56.11:/ /etc/kubernetes/kubelet.conf", "ssh node-2 systemctl restart kubelet"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system", "ssh node-2 reboot"]
  - ["kubectl delete -f dinosaurs.yaml", "kubectl apply -f dinosaurs.yaml"]
presenter: { notes: true, checkpoints: [page, fix] }
