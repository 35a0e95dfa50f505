title: { en: A backup that outlives its machine, es: Una copia que sobrevive a su máquina }
skills: [etcd-backup]
study: [etcd-yesterday]
minutes: 3
settle: 1s
lacksEtcdctlSettings: true
setup: k create configmap <marker>
picture: [api-server, etcd]
text:
  en: The disk of `cp-1` is about to be replaced. Back up the cluster's state first. As on a real node, `etcdctl` on `cp-1` needs certificates. `etcdctl --help` lists the flags for them.
  es: Van a cambiar el disco de `cp-1`. Antes, haz una copia del estado del clúster. Como en un nodo real, `etcdctl` necesita certificados en `cp-1`. `etcdctl --help` lista sus flags.
goals:
  saved:
    en: "`/opt/<name>.db` on `laptop` is a valid snapshot of this cluster's etcd."
    es: Un snapshot válido del etcd de este clúster en `/opt/<name>.db`, en `laptop`.
    check:
      succeeds: >-
        grep -q configmaps/default/<marker> /opt/<name>.db && scp /opt/<name>.db cp-1:/tmp/check.db &&
        ssh cp-1 etcdutl snapshot status /tmp/check.db
      stableFor: 1s
hints:
  - { en: "On `cp-1`, `etcdctl snapshot` can `save` the whole database to a file.", es: "En `cp-1`, `etcdctl snapshot` guarda con `save` toda la base de datos en un archivo." }
  - { en: "Without `--cacert`, `--cert` and `--key`, it cannot connect. `/etc/kubernetes/manifests/etcd.yaml` names a CA, a certificate and its key.", es: "Sin `--cacert`, `--cert` y `--key`, no logra conectarse. `/etc/kubernetes/manifests/etcd.yaml` nombra una CA, un certificado y su clave." }
  - { en: "On `laptop`, `scp` fetches a file from `MACHINE:PATH`.", es: "En `laptop`, `scp` trae un archivo desde `MÁQUINA:RUTA`." }
solutions:
  - |
    ssh cp-1 grep file= /etc/kubernetes/manifests/etcd.yaml
    ssh cp-1 'cd /etc/kubernetes/pki/etcd; etcdctl snapshot save /root/<name>.db --cacert ca.crt --cert server.crt --key server.key'
    scp cp-1:/root/<name>.db /opt/
decoys:
  - ssh cp-1 'cd /etc/kubernetes/pki/etcd; etcdctl get /registry --prefix --keys-only --cacert ca.crt --cert server.crt --key server.key' > /opt/<name>.db
  - ssh cp-1 timeout 10 etcdctl snapshot save /root/<name>.db; scp cp-1:/root/<name>.db /opt/
note:
  en: etcd accepts only clients with a certificate from its CA. A snapshot on etcd's own disk is lost with that disk. It contains every Secret, so protect the copy like the cluster itself.
  es: etcd solo acepta clientes con un certificado de su CA. Un snapshot en el propio disco de etcd se pierde con ese disco. Contiene todos los Secrets, así que protege la copia como el propio clúster.
