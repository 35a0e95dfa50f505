title: { en: Create a cluster with kubeadm, es: Crear un clúster con kubeadm }
certs: [CKA/kubeadm, CKA/infrastructure]
weight: 8
study: [cannot-join, no-control-pods]
skills: [kubeadm]
draw: { pods: 20..90, services: 100..120, node: [node-1, node-2] }
cluster: bare
host: cp-1
text:
  en: The machines have containerd, the kubelet and kubeadm. Do not install a pod network.
  es: Las máquinas tienen containerd, el kubelet y kubeadm. No instales una red de pods.
goals:
  init:
    en: Create a cluster on `cp-1` with the pod range `10.<pods>.0.0/16` and the Service range `10.<services>.0.0/16`.
    es: Crea un clúster en `cp-1` con el rango de pods `10.<pods>.0.0/16` y el rango de Services `10.<services>.0.0/16`.
    check:
      like: { target: node/cp-1, has: { spec: { podCIDR: { $has: 10.<pods>. } } } }
      and:
        - like: { target: service/kubernetes, has: { spec: { clusterIP: 10.<services>.0.1 } } }
        - like: { target: configmap/kube-system/kubeadm-config, has: { data: { $has: 10.<pods>.0.0/16, ClusterConfiguration: { $has: 10.<services>.0.0/16 } } } }
        - objects: { kind: daemonsets, namespace: "", where: { metadata: { name: { $not: kube-proxy } } }, count: 0 }
  config:
    en: Make `kubectl` work for root on `cp-1`, without flags or variables.
    es: Haz que `kubectl` funcione para root en `cp-1`, sin flags ni variables.
    check:
      succeeds: |
        ssh cp-1 test -e /root/.kube/config ||
          found "There is no /root/.kube/config on cp-1." "No existe /root/.kube/config en cp-1."
        ssh cp-1 kubectl --kubeconfig /root/.kube/config get nodes ||
          found "On cp-1, kubectl says %s." "En cp-1, kubectl dice %s."
  join:
    en: Join `<node>` as a worker.
    es: Une `<node>` como worker.
    check: { exists: node/<node> }
solutions:
  - |
    ssh cp-1
    kubeadm init --pod-network-cidr 10.<pods>.0.0/16 --service-cidr 10.<services>.0.0/16
    mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config
    exit
    ssh <node> $(ssh cp-1 kubeadm token create --print-join-command)
alsoWrong: { " --service-cidr 10.<services>.0.0/16": "" }
# kubeadm binds cluster-admin by itself.
shortCuts: { allRights: right }
