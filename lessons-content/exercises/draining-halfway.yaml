title: { en: A drain that stopped halfway, es: Un drain a medias }
skills: [draining]
study: [drain-hangs]
minutes: 3
find: [<second>, <third>]
cluster: small
draw: { node second third: [node-1, node-2, node-3] }
settle: 6s
setup: |
  kubectl cordon <second> <third>
  k create deployment <app> --image=nginx:1.27 --replicas=3
  k create pdb <app> --selector=app=<app> --max-unavailable=1
breaks: kubectl drain <node> --ignore-daemonsets --pod-selector=app=<app> --timeout=3s || true
picture: [deployment/<app>, nodes]
text:
  en: "`<node>` is the last worker that needs maintenance, but its drain timed out after one pod of `<app>`. Find out why, and finish the drain."
  es: "`<node>` es el último worker que necesita mantenimiento, pero su drain se agotó tras un solo pod de `<app>`. Averigua por qué y termina el drain."
goals:
  moved:
    en: "`<node>` stays cordoned, and the 3 pods of `<app>` are Ready on other nodes, with the same budget."
    es: Los 3 pods de `<app>` listos en otros nodos, con `<node>` aún cerrado y el mismo presupuesto.
    check:
      containers: { pods: default/<app>-, host: <node>, count: 0 }
      and:
        - podsReady: { selector: app=<app>, count: 3, of: deployment/<app> }
        - like: { target: poddisruptionbudget/<app>, has: { spec: { maxUnavailable: 1, selector: { matchLabels: { app: <app> } } } } }
        - like: { target: node/<node>, has: { spec: { unschedulable: true } } }
      stableFor: 1s
hints:
  - { en: The budget waits for the replacement of the first pod. Why does that not start?, es: El presupuesto espera al reemplazo del primer pod. ¿Por qué no arranca? }
  - { en: Look at the `STATUS` of the other nodes. `uncordon` opens a node again., es: Mira el `STATUS` de los otros nodos. `uncordon` vuelve a abrir un nodo. }
solutions:
  - |
    kubectl get nodes
    kubectl uncordon <second> <third>
    kubectl drain <node> --ignore-daemonsets
decoys:
  - kubectl drain <node> --ignore-daemonsets --disable-eviction
note:
  en: The other workers were still cordoned from their own maintenance. The replacement had no node, so the budget allowed no second eviction, and kept the application up.
  es: Los otros workers seguían acordonados tras su mantenimiento. El reemplazo no tenía nodo, así que el presupuesto no permitió otro desalojo y mantuvo la aplicación en pie.
