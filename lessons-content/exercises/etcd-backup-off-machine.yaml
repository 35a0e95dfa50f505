title: { en: A backup that outlives its machine, es: Una copia que sobrevive a su máquina }
skills: [etcd-backup]
study: [etcd-yesterday]
minutes: 2
settle: 1s
setup: k create configmap <marker>
picture: [api-server, etcd]
text:
  en: The disk of `cp-1` is about to be replaced. Back up the cluster's state first. On `cp-1`, `etcdctl` already knows its endpoint and certificates.
  es: Van a cambiar el disco de `cp-1`. Antes, haz una copia del estado del clúster. En `cp-1`, `etcdctl` ya conoce su endpoint y sus certificados.
goals:
  saved:
    en: "`/opt/<name>.db` on `laptop` is a valid snapshot of this cluster's etcd."
    es: "`/opt/<name>.db`, en `laptop`, es un snapshot válido del etcd de este clúster."
    check:
      succeeds: >-
        grep -q configmaps/default/<marker> /opt/<name>.db && scp /opt/<name>.db cp-1:/tmp/check.db &&
        ssh cp-1 etcdutl snapshot status /tmp/check.db
      stableFor: 1s
hints:
  - { en: "On `cp-1`, `etcdctl snapshot` can `save` the whole database to a file.", es: "En `cp-1`, `etcdctl snapshot` guarda con `save` toda la base de datos en un archivo." }
  - { en: "On `laptop`, `scp` fetches a file from `MACHINE:PATH`.", es: "En `laptop`, `scp` trae un archivo desde `MÁQUINA:RUTA`." }
solutions:
  - |
    ssh cp-1 etcdctl snapshot save /root/<name>.db
    scp cp-1:/root/<name>.db /opt/
decoys: [ssh cp-1 etcdctl get /registry --prefix --keys-only > /opt/<name>.db]
note:
  en: A snapshot on etcd's own disk is lost with that disk. It contains every Secret, so protect the copy like the cluster itself.
  es: Un snapshot en el propio disco de etcd se pierde con ese disco. Contiene todos los Secrets, así que protege la copia como el propio clúster.
