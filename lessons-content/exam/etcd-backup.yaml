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
      succeeds: |
        ssh cp-1 test -e /opt/<name>.db || missing /opt/<name>.db cp-1
        ssh cp-1 etcdutl snapshot status /opt/<name>.db ||
          found "The file /opt/<name>.db is not a snapshot: etcdutl says %s." "El archivo /opt/<name>.db no es un snapshot: etcdutl dice %s."
        ssh cp-1 grep -q configmaps/default/<marker> /opt/<name>.db ||
          found "The file /opt/<name>.db does not hold the current data: it lacks the ConfigMap <marker>." \
            "El archivo /opt/<name>.db no tiene los datos actuales: le falta el ConfigMap <marker>."
  key:
    en: Write the path of the private key with which etcd serves its clients to `/opt/answer`.
    es: Escribe en `/opt/answer` la ruta de la clave privada con la que etcd atiende a sus clientes.
    check: { answer: { host: cp-1, is: /etc/kubernetes/pki/etcd/server.key } }
solutions:
  - |
    ssh cp-1
    sudo -i
    grep file= /etc/kubernetes/manifests/etcd.yaml
    echo /etc/kubernetes/pki/etcd/server.key > /opt/answer
    cd /etc/kubernetes/pki/etcd
    etcdctl snapshot save /opt/<name>.db --cacert ca.crt --cert server.crt --key server.key
    exit
    exit
alsoWrong: { 'etcdctl snapshot save /opt/<name>.db --cacert ca.crt --cert server.crt --key server.key': touch /opt/<name>.db, server.key > /opt/answer: peer.key > /opt/answer }
note:
  en: etcd accepts only clients with a certificate from its CA. Without `--cacert`, `--cert` and `--key`, `etcdctl` cannot connect. The paths are in etcd’s manifest.
  es: etcd solo acepta clientes con un certificado de su CA. Sin `--cacert`, `--cert` y `--key`, `etcdctl` no logra conectarse. Las rutas están en el manifiesto de etcd.
