title: { en: A restore beside a running etcd, es: Restaurar junto a un etcd en marcha }
skills: [etcd-backup]
study: [etcd-yesterday]
draw: { directory: [/var/lib/etcd, /var/lib/restored, /var/lib/etcd-new] }
settle: 1s
lacksEtcdctlSettings: true
setup: |
  k create configmap <app> --from-literal=colour=red
  ssh cp-1 etcdctl snapshot save /opt/backup.db
  k patch configmap <app> -p 'data: {colour: blue}'
picture: [api-server, etcd, configmap/<app>]
text:
  en: A snapshot has the ConfigMap `<app>` with `red`; now it says `blue`. etcd is running, with its data in `/var/lib/etcd`. You restore the snapshot with `--data-dir <directory>`, and do nothing else. What happens?
  es: Un snapshot tiene el ConfigMap `<app>` con `red`; ahora dice `blue`. etcd está en marcha, con sus datos en `/var/lib/etcd`. Restauras el snapshot con `--data-dir <directory>` y no haces nada más. ¿Qué pasa?
options:
  restored: { en: "The command succeeds, and kubectl shows `red`", es: "El comando funciona, y kubectl muestra `red`", shows: "succeeded: red" }
  unused: { en: "The command succeeds, but kubectl shows `blue`", es: "El comando funciona, pero kubectl muestra `blue`", shows: "succeeded: blue" }
  refused: { en: "The command fails, and kubectl shows `blue`", es: "El comando falla, y kubectl muestra `blue`", shows: "failed: blue" }
run:
  - ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir <directory> && result=succeeded || result=failed
  - "sleep 5; echo $result: $(kubectl get configmap <app> -o jsonpath='{.data.colour}')"
hints:
  - { en: "`etcdutl` works on files. It does not talk to the running etcd.", es: "`etcdutl` trabaja con archivos. No habla con el etcd en marcha." }
note:
  en: A restore only writes a new data directory, and refuses one that is not empty. The cluster changes when etcd is started on the new directory.
  es: Una restauración solo escribe un directorio de datos nuevo, y rechaza uno que no esté vacío. El clúster cambia cuando etcd arranca con el directorio nuevo.
