title: { en: The API server is down, es: El API server está caído }
certs: [CKA/components]
weight: 7
study: [api-crashloop, port-6443]
skills: [api-server]
draw: { port: [2380, 2397, 2739] }
host: cp-1
settle: 60s
breaks: ssh cp-1 sed -i /etcd-servers/s/2379/<port>/ /etc/kubernetes/manifests/kube-apiserver.yaml
text:
  en: Since a change on this machine, `kubectl` gets no answer.
  es: Tras un cambio en esta máquina, `kubectl` no recibe respuesta.
goals:
  repaired:
    en: Repair the control plane, so that objects can be read and written again.
    es: Repara el control plane, de modo que se puedan volver a leer y escribir objetos.
    check: { apiWritable: true }
    diagnosis: |
      seen=$(ssh cp-1 cat /etc/kubernetes/manifests/kube-apiserver.yaml | grep -o 'etcd-servers=.*') || exit
      [[ $seen == *:2379* ]] ||
        found "The manifest of the API server has %s, but etcd serves its clients on port 2379." \
          "El manifiesto del API server tiene %s, pero etcd atiende a sus clientes en el puerto 2379." "$seen"
solutions:
  - |
    ssh cp-1
    crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1) 2>&1 | tail -n 3
    sed -i /etcd-servers/s/<port>/2379/ /etc/kubernetes/manifests/kube-apiserver.yaml
    exit
decoys: [ssh cp-1 systemctl restart kubelet]
