title: { en: One failure from an outage, es: A un fallo de la caída }
skills: [etcd]
study: [etcd]
cluster: ha
minutes: 2
find: [<machine>]
draw: { machine: [cp-2, cp-3], folder: [/root, /tmp, /etc/kubernetes] }
settle: 25s
breaks: ssh <machine> mv /etc/kubernetes/manifests/etcd.yaml <folder>/etcd.yaml
picture: [close-up/etcd]
text:
  en: kubectl works, but the next failure would stop etcd. During maintenance, a colleague moved a file from `/etc/kubernetes/manifests` to `<folder>` on one machine. Ask etcd on `cp-1` which one, and repair it.
  es: kubectl funciona, pero el próximo fallo detendría etcd. En un mantenimiento, un colega movió un archivo de `/etc/kubernetes/manifests` a `<folder>` en una máquina. Pregunta a etcd en `cp-1` en cuál, y repárala.
goals:
  whole:
    en: All three members of etcd are healthy.
    es: Los tres miembros de etcd sanos.
    check: { etcdHealthy: 3, stableFor: 2s }
hints:
  - en: "`etcdctl endpoint status --cluster` asks every member. One does not answer."
    es: "`etcdctl endpoint status --cluster` pregunta a todos los miembros. Uno no responde."
  - en: etcd is a static pod. On that member's machine, move its manifest back.
    es: etcd es un static pod. En la máquina de ese miembro, devuelve su manifiesto a su sitio.
solutions:
  - ssh <machine> mv <folder>/etcd.yaml /etc/kubernetes/manifests
decoys: [ssh <machine> systemctl restart kubelet]
note:
  en: Two of three members still made a majority, so no request failed. The leader sent the returning member the entries that it had missed.
  es: Dos de tres miembros seguían siendo mayoría, así que no falló ninguna petición. El líder envió al miembro que volvió las entradas que le faltaban.
