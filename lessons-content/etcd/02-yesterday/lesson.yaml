id: etcd-yesterday
track: etcd
level: 2
prerequisites: [etcd-lost-pages]
concepts: [etcd, snapshot, revisions, watch, restore, backup]
skills: [etcd-backup]
teaches: { commands: [crictl ps, ssh, etcdctl snapshot, systemctl restart, crictl stop], terms: [etcd, watch] }
needs: { commands: [kubectl get], terms: [Deployment, kubectl, node, container, pod, API server, kubelet, controller, scheduler] }
certs: [CKA/life-cycle, CKA/components]
mode: fix
sources:
  - "talk 73: Backup etcd"
  - "kubernetes/kubernetes#107457"
  - "etcd-io/etcd#16028"
world:
  cluster: small
  manifests: [shop.yaml]
  breaks:
    - { at: 5s, clock: "13:45", run: "ssh cp-1 etcdctl snapshot save /root/etcd.db" }
    # This takes the place of a busy cluster's writes: the restored etcd needs many hours to reach these revisions again.
    - at: 6s
      run: |
        ssh cp-1 'etcdctl snapshot save /root/busy.db; mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 15; rm -r /var/lib/etcd
        etcdutl snapshot restore /root/busy.db --data-dir /var/lib/etcd --bump-revision 50000 --mark-compacted
        rm /root/busy.db; mv /root/etcd.yaml /etc/kubernetes/manifests; sleep 90'
    - { at: 8s, clock: "13:50", run: "kubectl create deployment promo --image=nginx --replicas=3" }
    - { at: 40s, clock: "14:20", run: "ssh cp-1 'mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 40; mv /var/lib/etcd /root/broken; etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd; mv /root/etcd.yaml /etc/kubernetes/manifests; sleep 30; crictl stop $(crictl ps -q --name kube-apiserver); sleep 45'" }
    - { at: 41s, clock: "14:30", run: "kubectl scale deployment shop --replicas=5" }
picture: [close-up/etcd, revisions]
marks: { at: etcd, en: restore rewound revisions, es: la revisión retrocedió }
changeLog:
  - { en: "13:50 Deployment promo created", es: "13:50 se crea el Deployment promo" }
  - { en: "14:20 etcd restored from the 13:45 snapshot, API server restarted", es: "14:20 etcd restaurado del snapshot de las 13:45, API server reiniciado" }
  - { en: "14:30 shop scaled to five: nothing happens", es: "14:30 shop escalado a cinco: no pasa nada" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: save }
  - { id: predict, ask: { options: [gone, running, back], answer: running, observeAt: ghosts, shownBy: ["promo-"] } }
  - { id: ghosts }
  - { id: suspect, ask: { options: [kept, restarted, stopped], answer: stopped, observeAt: relist, shownBy: ["promo: 0"] } }
  - { id: relist }
  - { id: fix, goals: [scaled, quiet] }
  - { id: debrief }
goals:
  scaled:
    podsReady: { selector: "app=shop", count: 5, of: deployment/shop }
    and: [{ like: { target: deployment/shop, has: { spec: { replicas: 5, template: { spec: { nodeName: null } } } } } }]
    stableFor: 20s
  quiet: { containers: { pods: default/promo-, count: 0 }, stableFor: 20s }
shortCuts: { recreate: remark }
hints:
  - { when: { notRun: crictl }, say: where, goals: [quiet] }
  - { say: who }
  - { say: revision }
  - { say: command }
solutions:
  - - ssh cp-1 'cd /etc/kubernetes/manifests; mv kube-apiserver.yaml etcd.yaml /root; sleep 40; mv /var/lib/etcd /root/first-restore; etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --name cp-1 --initial-cluster cp-1=https://192.168.56.11:2380 --initial-advertise-peer-urls https://192.168.56.11:2380 --bump-revision 1000000 --mark-compacted; mv /root/etcd.yaml /root/kube-apiserver.yaml .; sleep 90'
    - kubectl scale deployment shop --replicas=5
  - - for n in cp-1 node-1 node-2 node-3; do ssh $n systemctl restart kubelet; done
    - ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager) $(crictl ps -q --name kube-scheduler)'
decoys:
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
  - ["kubectl rollout restart deployment shop"]
  - ["kubectl delete deployment promo"]
  - ["ssh cp-1 systemctl restart kubelet"]
  - - for n in 1 2 3; do ssh node-$n systemctl restart kubelet; done
    - ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager); systemctl restart kubelet'
    - "kubectl patch deployment shop -p 'spec: {template: {spec: {nodeName: node-1}}}'"
presenter: { notes: true, checkpoints: [look, fix] }
