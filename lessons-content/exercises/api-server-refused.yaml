title: { en: Connection refused, es: Conexión rechazada }
skills: [api-server]
study: [port-6443]
minutes: 3
find: [<wrong>]
draw: { wrong: [RBCA, rbac, RABC] }
settle: 35s
breaks: ssh cp-1 sed -i s/Node,RBAC/Node,<wrong>/ /etc/kubernetes/manifests/kube-apiserver.yaml
picture: [kubectl, api-server, etcd]
text:
  en: Since somebody worked on `cp-1`, kubectl cannot connect. Find out why on that machine, and repair it.
  es: Desde que alguien trabajó en `cp-1`, kubectl no puede conectarse. Averigua por qué en esa máquina y arréglalo.
goals:
  writable:
    en: The API server serves you and the kubelets, and still refuses users without rights.
    es: Que el API server te atienda a ti y a los kubelets, y siga rechazando a quien no tiene permisos.
    check:
      apiWritable: true
      and:
        - succeeds: kubectl get secrets --as nobody 2>&1 | grep -q Forbidden
        - succeeds: kubectl get node node-1 --as system:node:node-1 --as-group system:nodes
      stableFor: 1s
hints:
  - { en: "`crictl ps -a` also lists containers that have exited, and `crictl logs` shows why they did.", es: "`crictl ps -a` lista también los contenedores que terminaron, y `crictl logs` muestra por qué." }
  - { en: "Correct the value that the log names, in `/etc/kubernetes/manifests/kube-apiserver.yaml`. Capitals matter.", es: "Corrige el valor que nombra el log, en `/etc/kubernetes/manifests/kube-apiserver.yaml`. Las mayúsculas importan." }
solutions:
  - |
    ssh cp-1 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1)'
    ssh cp-1 sed -i s/Node,<wrong>/Node,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
decoys: [ssh cp-1 sed -i /authorization-mode/d /etc/kubernetes/manifests/kube-apiserver.yaml]
note:
  en: "`--authorization-mode` named `<wrong>` instead of `RBAC`, so the API server exited. Deleting that flag also starts it, but then every user may do everything."
  es: "`--authorization-mode` decía `<wrong>` en vez de `RBAC`, así que el API server terminaba. Borrar ese flag también lo arranca, pero entonces cualquier usuario puede hacerlo todo."
