title: { en: Only on the right hardware, es: Solo en el hardware adecuado }
skills: [placement]
study: [zero-of-four]
minutes: 2
cluster: small
draw: { node: [node-1, node-2, node-3], count: 2..3, key: [gpu, rack, storage] }
settle: 5s
setup: k create deployment <app> --image=nginx:1.27 --replicas=<count>
picture: [deployment/<app>, nodes]
text:
  en: The Deployment `<app>` needs hardware that only `<node>` has.
  es: El Deployment `<app>` necesita un hardware que solo tiene `<node>`.
goals:
  labelled:
    en: Only `<node>` has the label `<key>=<value>`.
    es: Que solo `<node>` tenga la etiqueta `<key>=<value>`.
    check:
      like: { target: node/<node>, has: { metadata: { labels: { <key>: <value> } } } }
      and: [{ objects: { kind: nodes, namespace: "", selector: <key>=<value>, names: [<node>] } }]
      stableFor: 1s
  placed:
    en: The <count> pods of `<app>` require `<key>=<value>`, and run on `<node>`.
    es: Que los <count> pods de `<app>` exijan `<key>=<value>` y corran en `<node>`.
    check:
      like:
        target: deployment/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                $any:
                  - nodeSelector: { <key>: <value> }
                  - affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { $has: <key> } } }
      and: [{ containers: { pods: default/<app>-, host: <node>, count: <count> } }]
      stableFor: 1s
hints:
  - { en: "`label` works on nodes as it does on pods.", es: "`label` funciona con los nodos igual que con los pods." }
  - { en: "With `edit`, add a `nodeSelector` to the pod template, beside `containers`.", es: "Con `edit`, añade un `nodeSelector` a la plantilla del pod, junto a `containers`." }
solutions:
  - |
    kubectl label node <node> <key>=<value>
    kubectl patch deployment <app> -p 'spec: {template: {spec: {nodeSelector: {<key>: <value>}}}}'
alsoWrong: { "nodeSelector: {<key>: <value>}": "nodeName: <node>" }
note:
  en: A label describes the node, and a selector says what the pod needs. Unlike a node's name, that still works when the machine is replaced.
  es: Una etiqueta describe el nodo, y un selector dice qué necesita el pod. A diferencia del nombre de un nodo, eso sigue funcionando cuando se reemplaza la máquina.
