title: { en: Delete the right keys, es: Borrar las claves correctas }
skills: [etcd]
study: [etcd-lost-pages]
minutes: 1
settle: 0s
setup: |
  ssh cp-1 'for key in <app>/<first> <app>/<second> <app>/jobs/<third> <app>-v2/<first> <app>-v2/<second>; do etcdctl put /$key on; done'
picture: [api-server, etcd]
text:
  en: A retired program left its keys under `/<app>/` in the etcd on `cp-1`. Its successor uses the same etcd. On that machine, `etcdctl` already knows its endpoint and its certificates. `--keys-only` leaves the values out of a list.
  es: Un programa retirado dejó sus claves bajo `/<app>/` en el etcd de `cp-1`. Su sucesor usa el mismo etcd. En esa máquina, `etcdctl` ya conoce su endpoint y sus certificados. `--keys-only` omite los valores al listar.
goals:
  cleaned:
    en: No key under `/<app>/` is left, and the successor's keys are untouched.
    es: Que no quede ninguna clave bajo `/<app>/`, sin tocar las del sucesor.
    check:
      succeeds: '[ -z "$(ssh cp-1 etcdctl get /<app>/ --prefix --keys-only)" ]'
      and:
        - etcdKey: { machine: cp-1, key: /<app>-v2/<first>, equals: "on" }
        - etcdKey: { machine: cp-1, key: /<app>-v2/<second>, equals: "on" }
      stableFor: 1s
hints:
  - { en: "Look first: `etcdctl get` with `--prefix` lists all keys that start with a text.", es: "Mira primero: `etcdctl get` con `--prefix` lista todas las claves que empiezan por un texto." }
  - { en: "`del` takes `--prefix` too. The last character of the prefix matters.", es: "`del` también acepta `--prefix`. El último carácter del prefijo importa." }
solutions:
  - |
    ssh cp-1 etcdctl get /<app> --prefix --keys-only
    ssh cp-1 etcdctl del /<app>/ --prefix
alsoWrong: { "del /<app>/": "del /<app>" }
note:
  en: etcd has no directories, only sorted keys. The prefix `/<app>` also matches `/<app>-v2`, so list a range before you delete it.
  es: etcd no tiene directorios, solo claves ordenadas. El prefijo `/<app>` también abarca `/<app>-v2`, así que lista un rango antes de borrarlo.
