title: { en: "Reads work, writes fail", es: "Se puede leer, pero no escribir" }
skills: [etcd]
study: [etcd-full]
minutes: 3
draw: { quota: [2048, 4096, 8192] }
settle: 35s
breaks: |
  ssh cp-1 "sed -i 's/- --name=cp-1/&\n    - --quota-backend-bytes=<quota>/' /etc/kubernetes/manifests/etcd.yaml"
picture: [kubectl, api-server, etcd]
text:
  en: Since somebody tuned the control plane on `cp-1`, nothing can be created in this small cluster. Find out why, and repair it.
  es: Desde que alguien ajustó el control plane en `cp-1`, no se puede crear nada en este pequeño clúster. Averigua por qué y arréglalo.
goals:
  writable:
    en: The API server accepts writes again.
    es: Que el API server vuelva a aceptar escrituras.
    check: { apiWritable: true, stableFor: 5s }
hints:
  - { en: "Try to create something, and read the error. On `cp-1`, `etcdctl` has `alarm list` and `endpoint status`.", es: "Intenta crear algo y lee el error. En `cp-1`, `etcdctl` tiene `alarm list` y `endpoint status`." }
  - { en: Compare the size of the database with the quota in `/etc/kubernetes/manifests/etcd.yaml`. Its unit is bytes., es: Compara el tamaño de la base de datos con la cuota de `/etc/kubernetes/manifests/etcd.yaml`. Su unidad son bytes. }
  - { en: "An alarm survives a restart. When etcd is back, `disarm` it.", es: "Una alarma sobrevive a un reinicio. Cuando etcd vuelva, quítala con `disarm`." }
solutions:
  - |
    ssh cp-1 sed -i /quota-backend-bytes/d /etc/kubernetes/manifests/etcd.yaml
    sleep 40
    ssh cp-1 etcdctl alarm disarm
alsoWrong: { alarm disarm: alarm list }
note:
  en: The quota was <quota> bytes, not megabytes, so etcd raised the alarm `NOSPACE`. Remove the cause first, and then disarm the alarm; it never clears by itself.
  es: La cuota era de <quota> bytes, no megabytes, así que etcd activó la alarma `NOSPACE`. Quita primero la causa y luego desactiva la alarma; nunca se apaga sola.
