title: { en: Go back no further than needed, es: No retroceder más de lo necesario }
skills: [etcd-backup]
study: [etcd-yesterday]
minutes: 5
find: [<newer>]
draw: { older newer: [a, b, c, d] }
settle: 1s
lacksEtcdctlSettings: true
setup: |
  k create configmap <lost>
  ssh cp-1 'mkdir /opt/backups; etcdctl snapshot save /opt/backups/<older>.db'
  k create configmap <later>
  ssh cp-1 'etcdctl snapshot save /opt/backups/<newer>.db; touch /opt/backups/*'
breaks: |
  k delete configmap <lost> <later>
  k create configmap <junk>
picture: [api-server, etcd]
text:
  en: A faulty script has deleted and created objects. `/opt/backups` on `cp-1` has two snapshots from before that, but their file dates say nothing. Restore the cluster from the newer one. `etcdutl snapshot status -w table` describes a snapshot.
  es: Un script defectuoso ha borrado y creado objetos. `/opt/backups`, en `cp-1`, tiene dos snapshots anteriores, pero las fechas de los archivos no dicen nada. Restaura el clúster desde el más reciente. `etcdutl snapshot status -w table` describe un snapshot.
goals:
  restored:
    en: The API server serves the data of the newer snapshot.
    es: Que el API server sirva los datos del snapshot más reciente.
    check:
      succeeds: kubectl -n default get configmaps > /tmp/maps && grep -q <lost> /tmp/maps && grep -q <later> /tmp/maps && ! grep -q <junk> /tmp/maps
      # A ConfigMap that is created again by hand has another uid.
      and:
        - succeeds: >-
            uid=$(kubectl -n default get configmap <later> -o jsonpath='{.metadata.uid}') && ssh cp-1 grep -q $uid /opt/backups/<newer>.db
      stableFor: 1s
hints:
  - { en: "`etcdutl snapshot status` shows the revision of a snapshot. Revisions only grow.", es: "`etcdutl snapshot status` muestra la revisión de un snapshot. Las revisiones solo crecen." }
  - { en: "Move the manifests out of `/etc/kubernetes/manifests`, and wait until the containers have stopped: a running API server keeps its cache. Set `/var/lib/etcd` aside.", es: "Saca los manifiestos de `/etc/kubernetes/manifests` y espera a que paren los contenedores: un API server en marcha conserva su caché. Aparta `/var/lib/etcd`." }
  - { en: "`restore` with `--data-dir`, `--bump-revision` and `--mark-compacted`. Then move the manifests back.", es: "Usa `restore` con `--data-dir`, `--bump-revision` y `--mark-compacted`. Luego devuelve los manifiestos." }
solutions:
  - |
    ssh cp-1
    for file in /opt/backups/*; do echo $file; etcdutl snapshot status $file -w table; done
    mkdir /root/stopped && mv /etc/kubernetes/manifests/*.yaml /root/stopped
    sleep 40
    mv /var/lib/etcd /var/lib/etcd.old
    etcdutl snapshot restore /opt/backups/<newer>.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted
    mv /root/stopped/*.yaml /etc/kubernetes/manifests
    exit
alsoWrong: { <newer>.db: <older>.db }
decoys:
  - kubectl create configmap <lost>; kubectl create configmap <later>; kubectl delete configmap <junk>
note:
  en: The snapshot with the higher revision is the newer one. A restore takes back everything since then, and `--bump-revision` with `--mark-compacted` makes every component list its objects again.
  es: El snapshot con la revisión más alta es el más reciente. Una restauración deshace todo lo posterior, y `--bump-revision` con `--mark-compacted` hace que cada componente vuelva a listar sus objetos.
