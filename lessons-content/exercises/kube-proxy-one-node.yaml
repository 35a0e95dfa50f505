title: { en: A Service that one node does not know, es: Un Service que un nodo no conoce }
skills: [kube-proxy]
study: [kube-proxy, hand-services]
minutes: 3
find: [<key>]
draw: { key: [network, pool, managed-by] }
settle: 6s
setup: |
  k create deployment <app> --image=nginx:1.27
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: |
  kubectl label node cp-1 <key>=<value>
  kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {nodeSelector: {<key>: <value>}}}}'
  sleep 8
  k expose deployment <app> --port=80
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The new Service `<app>` has an endpoint, and its cluster IP answers on `cp-1`. The pod `client` on `node-1` gets no answer from it. Find out why, and repair it.
  es: El nuevo Service `<app>` tiene un endpoint, y su cluster IP responde en `cp-1`. El pod `client`, en `node-1`, no recibe respuesta. Averigua por qué y arréglalo.
goals:
  reached:
    en: "`client`, on `node-1`, gets an answer from the cluster IP of `<app>`."
    es: Que `client`, en `node-1`, reciba respuesta de la cluster IP de `<app>`.
    check:
      reach: { from: pod/client, to: "http://<app>/" }
      and:
        - like: { target: pod/client, has: { spec: { nodeName: node-1 } } }
        - like: { target: service/<app>, has: { spec: { clusterIP: { $not: None } } } }
      stableFor: 1s
hints:
  - { en: The rules of the client's node translate a cluster IP. Does the program that writes them run there?, es: Una cluster IP se traduce con las reglas del nodo del cliente. ¿Corre allí el programa que las escribe? }
  - { en: "Compare the `NODE SELECTOR` of the DaemonSet `kube-proxy`, in `kube-system`, with the labels of the nodes.", es: "Compara el `NODE SELECTOR` del DaemonSet `kube-proxy`, en `kube-system`, con las etiquetas de los nodos." }
solutions:
  - |
    kubectl -n kube-system get daemonset kube-proxy
    kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {nodeSelector: {<key>: null}}}}'
decoys: [kubectl -n kube-system rollout restart daemonset kube-proxy]
note:
  en: A `nodeSelector` kept kube-proxy off `node-1`. The old rules of that node still worked, so only new Services failed, and only from there.
  es: Un `nodeSelector` dejaba a kube-proxy fuera de `node-1`. Las reglas antiguas de ese nodo seguían funcionando, así que solo fallaban los Services nuevos, y solo desde allí.
