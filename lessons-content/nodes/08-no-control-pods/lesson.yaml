id: no-control-pods
track: nodes
level: 2
minutes: 9
prerequisites: [kubelet-exits]
concepts: [control plane, systemd units, kube-controller-manager, kube-proxy]
skills: [controllers]
teaches: { commands: [systemctl daemon-reload, ssh, systemctl restart, systemctl list-units, journalctl] }
needs: { commands: [kubectl get, kubectl -n, nano], terms: [Deployment, kubectl, pod] }
certs: [CKA/components, CKA/infrastructure]
mode: symptom
sources:
  - "talk 38: Deployment: init system"
  - "talk 52: Deployment: init system"
  - "talk 83: Deployment: init system"
  - "talk 96: Deployment: init system"
  - "mmumshad/kubernetes-the-hard-way#66"
world:
  cluster: small
  manifests: [grades.yaml]
  settle: 10s
  breaks:
    # The control plane and kube-proxy move from pods into systemd units, as in a cluster that was set up by hand.
    - at: 1s
      run: |
        cat <<'SCRIPT' | ssh cp-1 bash
        unit() { printf '[Unit]\nDescription=%s\n\n[Service]\nExecStart=/usr/bin/%s %s\nRestart=always\nRestartSec=5\n\n[Install]\nWantedBy=multi-user.target\n' "$1" "$1" "$2"; }
        cd /etc/kubernetes/manifests
        for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
          unit $name "$(sed -n 's/^    - \(--.*\)/\1/p' $name.yaml | tr '\n' ' ')" > /etc/systemd/system/$name.service
        done
        unit kube-proxy '--kubeconfig=/etc/kubernetes/kube-proxy.conf --proxy-mode=iptables --cluster-cidr=10.244.0.0/16' > /root/kube-proxy.service
        kubeadm kubeconfig user --client-name system:kube-proxy > /root/kube-proxy.conf
        SCRIPT
        kubectl delete daemonset kube-proxy -n kube-system
        for node in cp-1 node-1 node-2 node-3; do
          ssh cp-1 cat /root/kube-proxy.conf | ssh $node 'cat > /etc/kubernetes/kube-proxy.conf'
          ssh cp-1 cat /root/kube-proxy.service | ssh $node 'cat > /etc/systemd/system/kube-proxy.service; systemctl enable --now kube-proxy'
        done
        ssh cp-1 'rm /etc/kubernetes/manifests/*.yaml /root/kube-proxy.*; sleep 21; systemctl enable --now etcd kube-apiserver kube-controller-manager kube-scheduler'
    - { at: 60s, clock: "Tue 16:10", run: "ssh cp-1 \"sed -i 's/leader-elect=true/leader-elect=ture/' /etc/systemd/system/kube-controller-manager.service; systemctl daemon-reload; systemctl restart kube-controller-manager\"" }
    - { at: 65s, clock: "Wed 08:55", run: "kubectl scale deployment grades --replicas=5" }
picture: [machines, deployment/grades]
marks: { at: cp-1/kube-controller-manager, en: "exits: --leader-elect=ture", es: "termina: --leader-elect=ture" }
changeLog:
  - { en: "Tue 16:10 control plane: flags written out, so that everybody sees them", es: "mar 16:10 control plane: flags escritos explícitamente, para que todos los vean" }
  - { en: "Wed 08:55 grades: five pods instead of two, results come out at nine", es: "mié 08:55 grades: cinco pods en vez de dos, a las nueve salen las notas" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [running] }
  - { id: debrief, picture: [close-up/controller, deployment/grades] }
goals:
  running: { podsReady: { namespace: default, selector: app=grades, count: 5, of: deployment/grades } }
hints:
  - { when: { file: { host: cp-1, path: /etc/systemd/system/kube-controller-manager.service, has: ture }, met: false }, say: reload }
  - { when: { notRun: list-units }, say: missing, until: { file: { host: cp-1, path: /etc/systemd/system/kube-controller-manager.service, has: ture }, met: false } }
  - { when: { notRun: list-units }, say: units, until: { file: { host: cp-1, path: /etc/systemd/system/kube-controller-manager.service, has: ture }, met: false } }
  - { say: journal, until: { file: { host: cp-1, path: /etc/systemd/system/kube-controller-manager.service, has: ture }, met: false } }
  - { say: flag, until: { file: { host: cp-1, path: /etc/systemd/system/kube-controller-manager.service, has: ture }, met: false } }
solutions:
  - ["ssh cp-1 sed -i s/ture/true/ /etc/systemd/system/kube-controller-manager.service", "ssh cp-1 systemctl daemon-reload", "ssh cp-1 systemctl restart kube-controller-manager"]
  - ["ssh cp-1 \"sed -i 's/--leader-elect=ture//' /etc/systemd/system/kube-controller-manager.service; systemctl daemon-reload\""]
weak:
  - say: beside
    keepsOpen: running
    when:
      - { succeeds: "! ssh cp-1 systemctl is-active kube-controller-manager" }
    run: ["ssh cp-1 kubeadm init phase control-plane controller-manager"]
decoys:
  - ["ssh cp-1 systemctl restart kube-controller-manager"]
  - ["kubectl rollout restart deployment grades"]
presenter: { notes: true, checkpoints: [look, fix] }
