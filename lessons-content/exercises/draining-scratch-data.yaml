title: { en: Empty a node, es: Vaciar un nodo }
skills: [draining]
study: [drain-hangs]
minutes: 2
cluster: small
draw: { node: [node-1, node-2, node-3], count: 2..3 }
settle: 5s
setup: |
  kubectl cordon -l 'kubernetes.io/hostname notin (cp-1,<node>)'
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k patch deployment <app> -p 'spec: {replicas: <count>, template: {spec: {volumes: [{name: cache, emptyDir: {}}]}}}'
  sleep 2
  kubectl uncordon node-1 node-2 node-3
picture: [deployment/<app>, nodes]
text:
  en: "`<node>` gets a new kernel tonight. The Deployment `<app>` runs there, and keeps a cache in an `emptyDir`, which may be lost. The flag `--delete-emptydir-data` allows that."
  es: "`<node>` recibe un kernel nuevo esta noche. Allí corre el Deployment `<app>`, que guarda una caché en un `emptyDir`; se puede perder. El flag `--delete-emptydir-data` lo permite."
goals:
  closed:
    en: "`<node>` is marked as unschedulable."
    es: Marcar `<node>` como no planificable.
    check: { like: { target: node/<node>, has: { spec: { unschedulable: true } } }, stableFor: 1s }
  moved:
    en: The <count> pods of `<app>` are Ready on other nodes.
    es: Los <count> pods de `<app>` listos en otros nodos.
    check:
      containers: { pods: default/<app>-, host: <node>, count: 0 }
      and: [{ podsReady: { selector: app=<app>, count: <count>, of: deployment/<app> } }]
      stableFor: 1s
hints:
  - { en: "One command closes a node and evicts its pods: `drain`.", es: "Un solo comando cierra un nodo y desaloja sus pods: `drain`." }
  - { en: "If it refuses, its error names a flag for each kind of pod that is in the way.", es: "Si se niega, su error nombra un flag por cada tipo de pod que se lo impide." }
solutions:
  - kubectl drain <node> --ignore-daemonsets --delete-emptydir-data
alsoWrong: { " --delete-emptydir-data": "" }
note:
  en: An `emptyDir` is deleted with its pod, so a drain needs your consent. A drain that refuses has already cordoned the node.
  es: Un `emptyDir` se borra con su pod, así que el drain necesita tu permiso. Un drain que se niega ya ha acordonado el nodo.
