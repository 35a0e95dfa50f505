title: { en: Pods that avoid pods, es: Pods que evitan a otros }
skills: [placement]
study: [one-node-full]
cluster: small
draw: { count: 4..5, avoided: [<app>, <other>] }
settle: 5s
setup: |
  k create deployment <other> --image=nginx:1.27
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k patch deployment <app> -p 'spec: {template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: <avoided>}}}]}}}}}'
picture: [close-up/scheduler]
text:
  en: One of 3 workers runs a pod of `<other>`. The pods of `<app>` have a required anti-affinity, per node, against the pods of `<avoided>`. You scale `<app>` from 0 to <count>. How many of its pods run?
  es: En uno de los 3 workers corre un pod de `<other>`. Los pods de `<app>` tienen una antiafinidad obligatoria, por nodo, con los pods de `<avoided>`. Escalas `<app>` de 0 a <count>. ¿Cuántos de sus pods corren?
options:
  two: { en: 2 pods, es: 2 pods, shows: " 2/" }
  three: { en: 3 pods, es: 3 pods, shows: " 3/" }
  four: { en: 4 pods, es: 4 pods, shows: " 4/" }
  five: { en: 5 pods, es: 5 pods, shows: " 5/" }
run:
  - kubectl scale deployment <app> --replicas=<count>
  - sleep 15; kubectl get deployment <app>
hints:
  - { en: Place the pods one by one. Which nodes does the filter drop for each?, es: Coloca los pods de uno en uno. ¿Qué nodos descarta el filtro para cada uno? }
note:
  en: Required anti-affinity drops each node that has a matching pod. Against the pod's own labels, it allows one replica per node. Against other labels, replicas can share the remaining nodes.
  es: La antiafinidad obligatoria descarta cada nodo con un pod que coincida. Con las etiquetas del propio pod, permite una réplica por nodo. Con otras etiquetas, las réplicas pueden compartir los nodos restantes.
