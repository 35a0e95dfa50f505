title: { en: Join a worker, es: Unir un worker }
certs: [CKA/kubeadm]
weight: 5
study: [cannot-join]
skills: [kubeadm]
draw: { node: [node-1, node-2] }
cluster: "workers: 2"
host: <node>
settle: 2s
setup: |
  kubectl delete node <node>
  ssh <node> kubeadm reset -f
text:
  en: This machine is ready for kubeadm. The control plane is `cp-1`.
  es: Esta máquina está preparada para kubeadm. El control plane es `cp-1`.
goals:
  joined:
    en: Join the machine to the cluster as a worker. It must become Ready.
    es: Une la máquina al clúster como worker. Debe quedar listo.
    check: { like: { target: node/<node>, ready: true } }
  label:
    en: Give the new node the label `pool=<pool>`.
    es: Ponle al nodo nuevo la etiqueta `pool=<pool>`.
    check: { like: { target: node/<node>, has: { metadata: { labels: { pool: <pool> } } } } }
solutions:
  - |
    ssh <node> $(ssh cp-1 kubeadm token create --print-join-command)
    kubectl label node <node> pool=<pool>
decoys: [ssh <node> systemctl restart kubelet]
