id: good-backup
track: incidents
level: 3
minutes: 13
prerequisites: [etcd-yesterday, expired-certificates]
concepts: [certificate authority, etcd snapshot, service account keys, backup]
skills: [etcd-backup, certificates]
teaches: { commands: [ssh, journalctl], terms: [etcd] }
needs: { commands: [kubectl get, kubectl -n, kubectl rollout], terms: [control plane, Deployment, kubectl, node, pod, Service] }
certs: [CKA/life-cycle, CKA/kubeadm, CKA/components]
mode: incident
sources:
  - "talk 65: client-ca-file="
  - "talk 73: Backup etcd"
  - "talk 74: Backup certificates"
  - "charmed-kubernetes/bundle#582"
  - "rancher/rke2#2602"
world:
  cluster: small
  clock: "10:00"
  manifests: [theatre.yaml]
  breaks:
    - { at: 5s, clock: "11:00", run: "ssh cp-1 etcdctl snapshot save /root/etcd.db" }
    # A new disk: etcd gets its snapshot, and everything below /etc/kubernetes is made anew.
    - at: 6s
      clock: "11:10"
      run: |
        cat <<'SCRIPT' | ssh cp-1 bash
        cd /etc/kubernetes
        mkdir -p /mnt/old-disk/etc /root/manifests
        cp -r /etc/kubernetes /mnt/old-disk/etc
        mv manifests/*.yaml /root/manifests
        sleep 45
        rm -r pki *.conf /var/lib/etcd
        kubeadm init phase certs all
        kubeadm init phase kubeconfig all
        etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted
        mv /root/manifests/*.yaml manifests
        rmdir /root/manifests
        systemctl restart kubelet
        SCRIPT
        scp -q cp-1:/etc/kubernetes/admin.conf ~/.kube/config
    - { at: 120s, clock: "11:40", run: "kubectl create deployment programme --image=nginx:1.27; kubectl expose deployment programme --port=80" }
    - { at: 130s, clock: "11:45" }
picture: [machines, deployment/programme]
marks: { at: cp-1/kube-apiserver, en: nodes distrust its new CA, es: nadie confía en su CA }
changeLog:
  - { en: "11:10 cp-1: disk failing, replaced. Control plane installed again, etcd restored from the snapshot of 11:00", es: "11:10 cp-1: disco fallando, reemplazado. Control plane instalado de nuevo, etcd restaurado del snapshot de las 11:00" }
  - { en: "11:15 laptop: new admin.conf from cp-1, kubectl works", es: "11:15 laptop: admin.conf nuevo de cp-1, kubectl funciona" }
  - { en: "11:40 programme: this evening's programme, as a new Deployment and Service", es: "11:40 programme: el programa de esta noche, como Deployment y Service nuevos" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [nodes, programme] }
  - { id: debrief }
goals:
  nodes: { nodesReady: 4, stableFor: 5s }
  programme: { reach: { from: pod/lobby, to: "http://programme/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/programme }]
shortCuts: { recreate: remark, impostor: refuse }
hints:
  - { when: { file: { host: cp-1, path: /etc/kubernetes/pki/ca.crt, has: "BEGIN" }, met: false }, say: gone }
  - { when: { goal: nodes, met: true, run: "cp … /mnt/old-disk", notRun: .kube/config }, say: laptop }
  - { when: { goal: nodes, met: true }, say: names, goals: [programme] }
  - { when: { goal: nodes, met: true }, say: pods, goals: [programme] }
  - { when: { notRun: "/mnt" }, say: journal, goals: [nodes] }
  - { when: { notRun: "/mnt" }, say: disk, goals: [nodes] }
  - { say: memory, goals: [nodes] }
  - { say: laptop, until: { run: .kube/config } }
solutions:
  - - "ssh cp-1 'cp -r /etc/kubernetes /root; cp -r /mnt/old-disk/etc/kubernetes /etc; reboot'"
    - "sleep 60"
    - "scp -q cp-1:/etc/kubernetes/admin.conf ~/.kube/config"
    - "sleep 30"
    - "kubectl rollout restart daemonset/kube-proxy deployment/coredns -n kube-system"
  - - "ssh cp-1 'cp -r /etc/kubernetes /root; cp -r /mnt/old-disk/etc/kubernetes/pki /etc/kubernetes; rm /etc/kubernetes/*.conf; kubeadm init phase kubeconfig all; reboot'"
    - "sleep 60"
    - "scp -q cp-1:/etc/kubernetes/admin.conf ~/.kube/config"
    - "sleep 30"
    - "kubectl rollout restart daemonset/kube-proxy deployment/coredns -n kube-system"
weak:
  - say: admin-kubelet
    when: [{ file: { host: node-1, path: /etc/kubernetes/kubelet.conf, has: kubernetes-admin } }]
    run:
      - "for node in node-1 node-2 node-3; do ssh cp-1 cat /etc/kubernetes/admin.conf | ssh $node 'cat > /etc/kubernetes/kubelet.conf; systemctl restart kubelet'; done"
      - "sleep 30"
      - "kubectl rollout restart daemonset/kube-proxy deployment/coredns -n kube-system"
decoys:
  - ["for node in node-1 node-2 node-3; do ssh $node systemctl restart kubelet; done"]
  - ["ssh cp-1 kubeadm certs renew all", "ssh cp-1 reboot"]
  - ["for node in node-1 node-2 node-3; do ssh cp-1 cat /etc/kubernetes/pki/ca.crt | ssh $node 'cat > /etc/kubernetes/pki/ca.crt; systemctl restart kubelet'; done"]
presenter: { notes: true, checkpoints: [page, fix] }
