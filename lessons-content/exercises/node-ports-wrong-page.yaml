title: { en: Somebody else's page, es: La página de otro }
skills: [node-ports]
study: [local-only]
minutes: 3
find: [<far>, <other>]
draw: { nodePort spare: 30010..30090 }
breaks: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text='page of <app>'
  k create service nodeport <app> --tcp=80:5678
  kubectl create namespace <far>
  sleep 1
  kubectl -n <far> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -text='test page'
  kubectl -n <far> create service nodeport <other> --tcp=80:5678 --node-port=<nodePort>
picture: [service/<app>, deployment/<app>]
text:
  en: Customers call `node-1:<nodePort>` for the Service `<app>` of the namespace `default`, but they get a test page. That page must stay open too, on port <spare>.
  es: Los clientes llaman a `node-1:<nodePort>` buscando el Service `<app>` del namespace `default`, pero reciben una página de pruebas. Esa página también debe seguir abierta, en el puerto <spare>.
goals:
  reached:
    en: "`node-1:<nodePort>` shows the page of `<app>`."
    es: Que `node-1:<nodePort>` muestre la página de `<app>`.
    check:
      like: { target: service/<app>, has: { spec: { ports: [{ nodePort: <nodePort> }] } } }
      and: [{ reach: { from: laptop, to: "http://node-1:<nodePort>/", says: page of <app> } }]
      stableFor: 1s
  moved:
    en: "`node-1:<spare>` shows the test page."
    es: Que `node-1:<spare>` muestre la página de pruebas.
    check: { reach: { from: laptop, to: "http://node-1:<spare>/", says: test page }, stableFor: 1s }
hints:
  - en: A node port belongs to one Service in the whole cluster. `kubectl get services -A` shows which.
    es: Un puerto de nodo pertenece a un solo Service en todo el clúster. `kubectl get services -A` muestra a cuál.
  - en: Change `nodePort` in both Services with `kubectl edit`. Begin with the one that holds the port now.
    es: Cambia `nodePort` en los dos Services con `kubectl edit`. Empieza por el que tiene ahora el puerto.
solutions:
  - |
    kubectl -n <far> patch service <other> -p '{"spec":{"ports":[{"port":80,"nodePort":<spare>}]}}'
    kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"nodePort":<nodePort>}]}}'
note:
  en: A Service in another namespace held the port. Namespaces do not separate node ports, so the API server gives each one out only once.
  es: El puerto lo tenía un Service de otro namespace. Los namespaces no separan los puertos de nodo, así que el API server asigna cada uno una sola vez.
