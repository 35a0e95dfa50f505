title: { en: Upgrade the control plane, es: Actualizar el control plane }
certs: [CKA/life-cycle, CKA/kubeadm]
weight: 8
study: [upgrade-day]
skills: [kubeadm]
cluster: "{ kubernetesVersion: v1.36.2, workers: 1 }"
host: cp-1
text:
  en: The cluster runs v1.36.2. Its packages come from `/etc/apt/sources.list.d/kubernetes.list`. Leave the worker as it is.
  es: El clúster usa v1.36.2. Sus paquetes vienen de `/etc/apt/sources.list.d/kubernetes.list`. No toques el worker.
goals:
  components:
    en: Upgrade the control plane to v1.37.3 with kubeadm.
    es: Actualiza el control plane a v1.37.3 con kubeadm.
    check:
      like: { target: pod/kube-system/kube-apiserver-cp-1, ready: true, has: { spec: { containers: [{ image: { $has: v1.37.3 } }] } } }
      and: [{ like: { target: configmap/kube-system/kubeadm-config, has: { data: { $has: v1.37.3 } } } }]
  kubelet:
    en: Upgrade the kubelet of `cp-1` to the same version. The node must be Ready and not cordoned.
    es: Actualiza el kubelet de `cp-1` a la misma versión. El nodo debe quedar listo y sin cordon.
    check:
      like: { target: node/cp-1, ready: true, has: { spec: { unschedulable: { $not: true } }, status: { nodeInfo: { kubeletVersion: v1.37.3 } } } }
      and: [{ like: { target: node/node-1, has: { spec: { unschedulable: false }, status: { nodeInfo: { kubeletVersion: v1.36.2 } } } } }]
    diagnosis: |
      running=$(kubectl get node cp-1 -o jsonpath='{.status.nodeInfo.kubeletVersion}') && seen=$(ssh cp-1 kubelet --version) || exit
      [[ $seen == *v1.37.3 ]] ||
        found "The kubelet that is installed on cp-1 is %s, not v1.37.3." \
          "El kubelet instalado en cp-1 es %s, no v1.37.3." "$seen"
      [ "$running" != v1.37.3 ] && ssh cp-1 systemctl is-active kubelet &&
        found "The kubelet v1.37.3 is installed on cp-1, but $running still runs: it was not restarted." \
          "El kubelet v1.37.3 está instalado en cp-1, pero sigue corriendo $running: no se reinició."
      kubectl get node cp-1 | grep -q SchedulingDisabled &&
        found "The node cp-1 is still cordoned." \
          "El nodo cp-1 sigue con cordon."
solutions:
  - |
    ssh cp-1
    sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-mark unhold kubeadm kubelet kubectl
    apt-get install -y kubeadm='1.37.3-*'
    kubeadm upgrade plan
    kubeadm upgrade apply v1.37.3 -y
    kubectl drain cp-1 --ignore-daemonsets
    apt-get install -y kubelet='1.37.3-*' kubectl='1.37.3-*'
    apt-mark hold kubeadm kubelet kubectl
    systemctl daemon-reload && systemctl restart kubelet
    kubectl uncordon cp-1
    exit
alsoWrong: { "kubeadm upgrade apply v1.37.3 -y": "" }
# kubeadm writes its own bindings again.
shortCuts: { allRights: right }
