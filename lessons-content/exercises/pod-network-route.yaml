title: { en: A route to another node's pods, es: Una ruta a los pods de otro nodo }
skills: [pod-network]
study: [pod-network, hand-pod-network]
minutes: 2
cluster: small
draw: { node other: [node-1, node-2, node-3] }
settle: 6s
setup: |
  k run <app> --image=nginx:1.27 --overrides='{"spec":{"nodeName":"<other>"}}'
  k run client --image=curlimages/curl:8.11.1 --overrides='{"spec":{"nodeName":"<node>"}}' --command -- sleep infinity
  ssh <node> ip route del $(kubectl get node <other> -o jsonpath='{.spec.podCIDR}')
picture: [pod/client, pod/<app>, nodes]
text:
  en: This pod network uses plain routes between the nodes. `<node>` lacks the route to the pods of `<other>`. Add it; it need not survive a reboot.
  es: Esta red de pods usa rutas normales entre los nodos. A `<node>` le falta la ruta a los pods de `<other>`. Añádela; no hace falta que sobreviva a un reinicio.
goals:
  routed:
    en: "`<node>` has a route to the whole pod range of `<other>`, and `client` reaches the pod `<app>`."
    es: Que `<node>` tenga una ruta a todo el rango de pods de `<other>` y `client` llegue al pod `<app>`.
    check:
      succeeds: >-
        ssh <node> ip route | grep -qF "$(kubectl get node <other> -o jsonpath='{.spec.podCIDR}')" &&
        kubectl exec client -- curl -sm 1 $(kubectl get pod <app> -o jsonpath='{.status.podIP}')
      stableFor: 1s
hints:
  - { en: "`describe` shows the `PodCIDR` and the `InternalIP` of a node.", es: "`describe` muestra el `PodCIDR` y la `InternalIP` de un nodo." }
  - { en: "On `<node>`, `ip route` lists the routes. Add one like those to the other nodes, with `add` and `via`.", es: "En `<node>`, `ip route` lista las rutas. Añade una como las de los otros nodos, con `add` y `via`." }
solutions:
  - |
    range=$(kubectl get node <other> -o jsonpath='{.spec.podCIDR}')
    address=$(kubectl get node <other> -o jsonpath='{.status.addresses[0].address}')
    ssh <node> ip route add $range via $address
note:
  en: Each node owns a range of pod addresses, and is the router for it. Every other node needs a route to that range, also for its replies.
  es: Cada nodo tiene un rango de direcciones de pods y es su router. Los demás nodos necesitan una ruta a ese rango, también para sus respuestas.
