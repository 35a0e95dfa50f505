title: { en: Locked out of their own node, es: Fuera de su propio nodo }
skills: [placement]
study: [zero-of-four]
minutes: 3
draw: { wrong: ["key: teams, value: <team>", "key: team, value: <other>", "key: team, value: <team>, effect: NoExecute"] }
settle: 3s
setup: |
  kubectl taint node node-1 team=<team>:NoSchedule
  k create deployment <app> --image=nginx:1.27 --replicas=0
breaks: |
  k patch deployment <app> -p 'spec: {replicas: 2, template: {spec: {tolerations: [{<wrong>}]}}}'
picture: [deployment/<app>, nodes]
text:
  en: "`node-1` is reserved for the team `<team>`, but the pods of that team's Deployment `<app>` stay Pending. Find out why, and repair it."
  es: "`node-1` está reservado para el equipo `<team>`, pero los pods de su Deployment `<app>` siguen en Pending. Averigua por qué y arréglalo."
goals:
  placed:
    en: The scheduler puts both pods of `<app>` on `node-1`, and the node stays reserved.
    es: Que el scheduler ponga los dos pods de `<app>` en `node-1` y el nodo siga reservado.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { nodeName: null } } } } }
      and:
        - containers: { pods: default/<app>-, host: node-1, count: 2 }
        - like: { target: node/node-1, has: { spec: { taints: [{ key: team, value: <team>, effect: NoSchedule }] } } }
      stableFor: 1s
hints:
  - { en: Read the scheduler's event. Then `describe` the node and a pod., es: Lee el evento del scheduler. Luego mira el nodo y un pod con `describe`. }
  - { en: "Compare the node's taint with the `tolerations` of the Deployment, and correct them with `edit`.", es: "Compara el taint del nodo con las `tolerations` del Deployment, y corrígelas con `edit`." }
solutions:
  - |
    kubectl describe node node-1 | grep Taints
    kubectl patch deployment <app> -p 'spec: {template: {spec: {tolerations: [{key: team, value: <team>, effect: NoSchedule}]}}}'
decoys: [kubectl taint node node-1 team-]
note:
  en: The toleration did not match the taint. Key and value must be equal, and so must the effect, if the toleration names one.
  es: La toleration no coincidía con el taint. La clave y el valor deben ser iguales, y también el efecto, si la toleration indica uno.
