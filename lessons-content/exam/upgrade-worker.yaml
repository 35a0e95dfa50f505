title: { en: Upgrade a worker, es: Actualizar un worker }
certs: [CKA/life-cycle, CKA/kubeadm]
weight: 7
study: [upgrade-day]
skills: [kubeadm]
draw: { node other: [node-1, node-2] }
cluster: "{ kubernetesVersion: v1.36.2, workers: 2 }"
setup: |
  ssh cp-1 bash <<'EOF'
  set -e
  sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
  apt-get update
  apt-get install -y --allow-change-held-packages kubeadm='1.37.3-*'
  kubeadm upgrade apply v1.37.3 -y
  apt-get install -y --allow-change-held-packages kubelet='1.37.3-*'
  systemctl daemon-reload
  systemctl restart kubelet
  EOF
  k cordon <other>
  k create deployment <app> --image=nginx:1.27
  k rollout status deployment <app>
  k label pods -l app=<app> started=before-upgrade
  k uncordon <other>
text:
  en: The control plane runs v1.37.3. Upgrade the worker `<node>`, and no other. Its packages come from `/etc/apt/sources.list.d/kubernetes.list`.
  es: El control plane usa v1.37.3. Actualiza el worker `<node>`, y ningún otro. Sus paquetes vienen de `/etc/apt/sources.list.d/kubernetes.list`.
goals:
  configuration:
    en: Upgrade its kubeadm to v1.37.3, and with it the node’s configuration.
    es: Actualiza su kubeadm a v1.37.3, y con él la configuración del nodo.
    check:
      succeeds: |
        seen=$(ssh <node> kubeadm version -o short)
        echo "$seen" | grep -qx v1.37.3 ||
          found "On <node>, kubeadm version gives %s, not v1.37.3." "En <node>, kubeadm version da %s, no v1.37.3." "$seen"
        ssh <node> ls /etc/kubernetes/tmp | grep -q kubeadm-kubelet-config ||
          found "The command kubeadm is new, but kubeadm upgrade node has not run on <node>." \
            "El comando kubeadm es nuevo, pero no se ejecutó kubeadm upgrade node en <node>."
  drained:
    en: Evict its pods. The Deployment `<app>` must be Ready afterwards.
    es: Desaloja sus pods. Después, el Deployment `<app>` debe estar listo.
    check:
      like: { target: deployment/<app>, ready: true }
      and:
        - succeeds: |
            left=$(kubectl get pods -l started=before-upgrade -o name) && [ -z "$left" ] ||
              found "These pods were never evicted: %s." "Estos pods nunca se desalojaron: %s." "$left"
  kubelet:
    en: Upgrade its kubelet too. The node must be Ready and not cordoned.
    es: Actualiza también su kubelet. El nodo debe quedar listo y sin cordon.
    check:
      like: { target: node/<node>, ready: true, has: { spec: { unschedulable: { $not: true } }, status: { nodeInfo: { kubeletVersion: v1.37.3 } } } }
      and: [{ like: { target: node/<other>, has: { status: { nodeInfo: { kubeletVersion: v1.36.2 } } } } }]
    diagnosis: |
      running=$(kubectl get node <node> -o jsonpath='{.status.nodeInfo.kubeletVersion}') && seen=$(ssh <node> kubelet --version) || exit
      [[ $seen == *v1.37.3 ]] ||
        found "The kubelet that is installed on <node> is %s, not v1.37.3." \
          "El kubelet instalado en <node> es %s, no v1.37.3." "$seen"
      [ "$running" != v1.37.3 ] && ssh <node> systemctl is-active kubelet &&
        found "The kubelet v1.37.3 is installed on <node>, but $running still runs: it was not restarted." \
          "El kubelet v1.37.3 está instalado en <node>, pero sigue corriendo $running: no se reinició."
      kubectl get node <node> | grep -q SchedulingDisabled &&
        found "The node <node> is still cordoned." \
          "El nodo <node> sigue con cordon."
solutions:
  - |
    ssh <node>
    sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-mark unhold kubeadm kubelet kubectl
    apt-get install -y kubeadm='1.37.3-*'
    kubeadm upgrade node
    exit
    kubectl drain <node> --ignore-daemonsets
    ssh <node>
    apt-get install -y kubelet='1.37.3-*' kubectl='1.37.3-*'
    apt-mark hold kubeadm kubelet kubectl
    systemctl daemon-reload && systemctl restart kubelet
    exit
    kubectl uncordon <node>
alsoWrong: { kubeadm upgrade node: "" }
note:
  en: On a worker, `kubeadm upgrade node` fetches the kubelet’s configuration from the cluster. The new kubelet comes with its package, and runs only after `systemctl restart kubelet`.
  es: En un worker, `kubeadm upgrade node` trae del clúster la configuración del kubelet. El kubelet nuevo viene en su paquete, y solo corre tras `systemctl restart kubelet`.
