title: { en: A Gateway with an address and no page, es: Un Gateway con dirección y sin página }
skills: [gateways]
study: [first-gateway, gateway-no-address]
minutes: 3
find: [<service>, <port>]
draw:
  port: 8001..8099
  spec:
    - "parentRefs: [{ name: <gateway>, sectionName: https }], rules: [{ backendRefs: [{ name: <service>, port: <port> }] }]"
    - "parentRefs: [{ name: <gateway> }], rules: [{ backendRefs: [{ name: <app>, port: <port> }] }]"
    - "parentRefs: [{ name: <gateway> }], rules: [{ backendRefs: [{ name: <service>, port: 5678 }] }]"
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
breaks: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --name=<service> --port=<port> --target-port=5678
  k create -f - <<EOF
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: <gateway> }
  spec:
    gatewayClassName: traefik
    listeners: [{ name: http, port: 80, protocol: HTTP }]
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <site> }
  spec: { hostnames: [<site>.example], <spec> }
  EOF
  echo '192.168.56.240 <site>.example' >> /etc/hosts
picture: [laptop, gateway/<gateway>, deployment/<app>]
text:
  en: The Gateway `<gateway>` should serve the Deployment `<app>` at `<site>.example`. It has an address, but visitors get an error.
  es: El Gateway `<gateway>` debería servir el Deployment `<app>` en `<site>.example`. Tiene dirección, pero los visitantes reciben un error.
goals:
  reached:
    en: "`<site>.example` shows the page, through the Gateway."
    es: Que `<site>.example` muestre la página, a través del Gateway.
    check:
      reach: { from: laptop, to: "http://<site>.example/", says: <page> }
      and: [{ like: { target: gateway/<gateway>, has: { status: { listeners: [{ attachedRoutes: { $not: 0 } }] } } } }, { succeeds: "! kubectl get ingress -o name | grep -q ." }]
      stableFor: 1s
hints:
  - en: The controller writes what it thinks of a route into its `status`. Read the conditions in `kubectl describe httproute`.
    es: El controlador escribe en el `status` de una ruta lo que opina de ella. Lee las condiciones en `kubectl describe httproute`.
  - en: "`Accepted` is about `parentRefs` and the Gateway's listeners. `ResolvedRefs` is about the Service and port in `backendRefs`."
    es: "`Accepted` se refiere a `parentRefs` y a los listeners del Gateway. `ResolvedRefs`, al Service y al puerto de `backendRefs`."
solutions:
  - |
    kubectl patch httproute <site> --type=merge -p '
    spec:
      parentRefs: [{ name: <gateway> }]
      rules:
      - backendRefs: [{ name: <service>, port: <port> }]'
note:
  en: A route refers to a listener on one side, and to a Service's port on the other. The API server checks neither. The controller does, and reports it in the route's conditions.
  es: Una ruta se refiere a un listener por un lado, y al puerto de un Service por el otro. El API server no comprueba ninguno. El controlador sí, y lo indica en las condiciones de la ruta.
