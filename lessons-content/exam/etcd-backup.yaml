title: { en: Back up etcd, es: Hacer una copia de etcd }
certs: [CKA/life-cycle]
weight: 5
study: [good-backup, etcd-yesterday]
skills: [etcd-backup]
host: cp-1
settle: 1s
setup: k create configmap <marker>
goals:
  snapshot:
    en: Save a snapshot of the cluster’s etcd as `/opt/<name>.db`.
    es: Guarda un snapshot del etcd del clúster como `/opt/<name>.db`.
    check:
      succeeds: ssh cp-1 'etcdutl snapshot status /opt/<name>.db && grep -q configmaps/default/<marker> /opt/<name>.db'
  key:
    en: Write the path of the private key with which etcd serves its clients to `/opt/answer`.
    es: Escribe en `/opt/answer` la ruta de la clave privada con la que etcd atiende a sus clientes.
    check: { answer: { host: cp-1, is: /etc/kubernetes/pki/etcd/server.key } }
solutions:
  - |
    ssh cp-1
    grep file= /etc/kubernetes/manifests/etcd.yaml
    echo /etc/kubernetes/pki/etcd/server.key > /opt/answer
    etcdctl snapshot save /opt/<name>.db
    exit
alsoWrong: { etcdctl snapshot save: touch, server.key: peer.key }
note:
  en: Here, variables give `etcdctl` its endpoint and certificates. Elsewhere you add `--cacert`, `--cert` and `--key`.
  es: Aquí, unas variables le dan a `etcdctl` su endpoint y sus certificados. En otros sitios añades `--cacert`, `--cert` y `--key`.
