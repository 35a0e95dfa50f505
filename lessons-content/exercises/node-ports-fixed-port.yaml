title: { en: The port that the firewall allows, es: El puerto que permite el firewall }
skills: [node-ports]
study: [local-only]
minutes: 2
draw: { port: 8001..8099, nodePort: 30010..30090 }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --port=<port> --target-port=5678
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [laptop, service/<app>, deployment/<app>]
text:
  en: Only pods can call the Service `<app>`. A load balancer outside the cluster will send requests to port <nodePort> of each node.
  es: Solo los pods pueden llamar al Service `<app>`. Un balanceador externo enviará peticiones al puerto <nodePort> de cada nodo.
goals:
  reached:
    en: Both nodes answer on port <nodePort>, and `client` still reaches `<app>:<port>`.
    es: Que los dos nodos respondan en el puerto <nodePort> y `client` siga llegando a `<app>:<port>`.
    check:
      reach: { from: laptop, to: "http://node-1:<nodePort>/", says: <page> }
      and:
        - reach: { from: laptop, to: "http://cp-1:<nodePort>/", says: <page> }
        - reach: { from: pod/client, to: "http://<app>:<port>/", says: <page> }
      stableFor: 1s
hints:
  - en: The Service needs another `type`. Unless you choose its port on the nodes, it gets a random one.
    es: El Service necesita otro `type`. Si no eliges su puerto en los nodos, recibe uno al azar.
  - en: "With `kubectl edit`, set `type: NodePort`, and add `nodePort` beside `port`."
    es: "Con `kubectl edit`, pon `type: NodePort` y añade `nodePort` junto a `port`."
solutions:
  - |
    kubectl patch service <app> -p '{"spec":{"type":"NodePort","ports":[{"port":<port>,"nodePort":<nodePort>}]}}'
alsoWrong: { ',"nodePort":<nodePort>': "" }
note:
  en: A NodePort Service keeps its address in the cluster, and also opens one port on every node. By default that port is between 30000 and 32767.
  es: Un Service NodePort conserva su dirección en el clúster, y además abre un puerto en todos los nodos. Por defecto, ese puerto está entre 30000 y 32767.
