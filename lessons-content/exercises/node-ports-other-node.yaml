title: { en: A node without the pod, es: Un nodo sin el pod }
skills: [node-ports]
study: [local-only]
draw: { port: 8001..8070, nodePort: 30010..30090, policy: [Cluster, Local], called: ["<nodePort>", "<nodePort>", "<port>"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text='page of <app>'
  k create service nodeport <app> --tcp=<port>:5678 --node-port=<nodePort>
  k patch service <app> -p '{"spec":{"externalTrafficPolicy":"<policy>"}}'
picture: [service/<app>]
text:
  en: "A NodePort Service shows the ports `<port>:<nodePort>` and has `externalTrafficPolicy: <policy>`. Its only pod runs on `node-1`. From your laptop you call the other node, at `cp-1:<called>`. What do you get?"
  es: "Un Service NodePort muestra los puertos `<port>:<nodePort>` y tiene `externalTrafficPolicy: <policy>`. Su único pod corre en `node-1`. Desde tu laptop llamas al otro nodo, a `cp-1:<called>`. ¿Qué recibes?"
options:
  page: { en: The page of the pod, es: La página del pod, shows: page of <app> }
  timeout: { en: "Nothing, until you give up", es: "Nada, hasta que te rindes", shows: "(28)" }
  refused: { en: A refused connection, es: Una conexión rechazada, shows: "(7)" }
run:
  - curl -sS -m 2 cp-1:<called>
hints:
  - en: Only one of the two ports is open on the nodes. The policy says whether a node forwards to pods on other nodes.
    es: Solo uno de los dos puertos está abierto en los nodos. La política dice si un nodo reenvía a pods de otros nodos.
note:
  en: The second port is the node port; the first exists only at the Service's own address. With `Cluster` every node forwards. With `Local` a node without a pod drops the request.
  es: El segundo puerto es el de los nodos; el primero solo existe en la dirección del Service. Con `Cluster` reenvían todos los nodos. Con `Local`, un nodo sin pod descarta la petición.
