title: { en: A node that cannot reach the API server, es: Un nodo que no llega al API server }
certs: [CKA/clusters-and-nodes]
weight: 6
study: [missing-node, port-6443]
skills: [kubelet]
draw: { node: [node-1, node-2], port: [6433, 6444, 8443] }
cluster: "workers: 2"
host: <node>
settle: 60s
breaks: ssh <node> 'sed -i s/:6443/:<port>/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
text:
  en: This node is NotReady, although its kubelet runs.
  es: Este nodo está NotReady, aunque su kubelet corre.
goals:
  ready:
    en: Make it Ready, with the credentials that it has. Do not join it again.
    es: Haz que quede listo, con las credenciales que tiene. No vuelvas a unirlo al clúster.
    check:
      nodesReady: 3
      and:
        - file: { host: <node>, path: /etc/kubernetes/kubelet.conf, has: kubelet-client-current.pem }
        - succeeds: |
            ! kubectl get csr -o jsonpath='{.items[*].spec.username}' | grep -q system:bootstrap: ||
              found 'The node has joined again: a bootstrap token asked for a new certificate.' 'El nodo se ha unido de nuevo: un token de bootstrap pidió otro certificado.'
solutions:
  - |
    ssh <node>
    journalctl -u kubelet -n 5
    sed -i s/:<port>/:6443/ /etc/kubernetes/kubelet.conf
    systemctl restart kubelet
    exit
decoys:
  - ssh <node> systemctl restart kubelet
  - ssh <node> kubeadm reset -f; kubectl delete node <node>; ssh <node> $(ssh cp-1 kubeadm token create --print-join-command)
