title: { en: "The same address, other pods", es: "La misma dirección, otros pods" }
skills: [services]
study: [first-service]
minutes: 2
find: [<after>]
draw: { host: 20..99 }
setup: |
  create() {
    k create deployment $1 --image=hashicorp/http-echo:1.0 --dry-run=client -o json -- /http-echo -text=$1 |
      jq --arg edition $2 '{ app: "<service>", edition: $edition } as $labels | .metadata.labels = $labels | .spec.selector.matchLabels = $labels | .spec.template.metadata.labels = $labels' |
      k create -f -
  }
  create <old> <before>; create <new> <after>
  k expose deployment <old> --name=<service> --port=80 --target-port=5678 --cluster-ip=10.96.0.<host>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [pod/client, service/<service>, deployment/<new>]
text:
  en: The Service `<service>` leads to the Deployment `<old>`. Its successor, `<new>`, already runs and listens on the same port. Send all requests there. Some callers have stored the Service's address.
  es: El Service `<service>` lleva al Deployment `<old>`. Su sucesor, `<new>`, ya corre y escucha en el mismo puerto. Envía allí todas las peticiones. Algunos clientes tienen guardada la dirección del Service.
goals:
  switched:
    en: Only `<new>` answers at the Service's old address, and `<old>` still runs.
    es: Que solo `<new>` responda en la dirección de siempre y `<old>` siga en marcha.
    check:
      endpoints: { target: service/<service>, of: [deployment/<new>] }
      and:
        - reach: { from: pod/client, to: "http://10.96.0.<host>/", says: <new> }
        - like: { target: deployment/<old>, ready: true }
      stableFor: 1s
hints:
  - en: A Service knows only labels. Find the one in which the pods differ, with `kubectl get pods --show-labels`.
    es: Un Service solo conoce etiquetas. Busca en cuál se diferencian los pods, con `kubectl get pods --show-labels`.
  - en: Change the selector with `kubectl edit`. A new Service would get another address; if you have deleted it, type `undo`.
    es: Cambia el selector con `kubectl edit`. Un Service nuevo recibiría otra dirección; si lo borraste, escribe `deshacer`.
solutions:
  - |
    kubectl get pods --show-labels
    kubectl set selector service <service> app=<service>,edition=<after>   # kubectl edit service <service>
alsoWrong: { ",edition=<after>": "" }
shortCuts: { recreate: right }
note:
  en: The selector alone decides who gets the requests. The address stays, and as long as the old pods run, one more edit takes you back.
  es: Solo el selector decide quién recibe las peticiones. La dirección no cambia, y mientras corran los pods viejos, basta otra edición para volver.
