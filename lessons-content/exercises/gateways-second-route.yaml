title: { en: A second site at the Gateway, es: Otro sitio en el Gateway }
skills: [gateways]
study: [first-gateway, gateway-no-address]
minutes: 3
find: [<gateway>, <port>]
draw: { port: 8001..8099 }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <old> <app>; do k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"; done
  k expose deployment <old> --port=80 --target-port=5678
  k expose deployment <app> --port=<port> --target-port=5678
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
  metadata: { name: <old> }
  spec:
    parentRefs: [{ name: <gateway> }]
    hostnames: [<old>.example]
    rules: [{ backendRefs: [{ name: <old>, port: 80 }] }]
  EOF
  echo '192.168.56.240 <old>.example <site>.example' >> /etc/hosts
picture: [laptop, gateway/<gateway>, httproute/<app>, service/<app>]
text:
  en: The cluster's Gateway already serves `<old>.example`, which must keep working. The name `<site>.example` leads to the same address.
  es: El Gateway del clúster ya sirve `<old>.example`, que debe seguir funcionando. El nombre `<site>.example` lleva a la misma dirección.
goals:
  routed:
    en: The HTTPRoute `<app>` sends `<site>.example`, and no other host, to the Service `<app>`.
    es: Que el HTTPRoute `<app>` envíe `<site>.example`, y ningún otro host, al Service `<app>`.
    check:
      like: { target: httproute/<app>, has: { spec: { hostnames: { $only: [<site>.example] }, rules: [{ backendRefs: [{ name: <app> }] }] } } }
      and:
        - reach: { from: laptop, to: "http://<site>.example/", says: page of <app> }
        - reach: { from: laptop, to: "http://<old>.example/", says: page of <old> }
      stableFor: 1s
hints:
  - en: "A route names its Gateway, its hosts and its backends. The existing one shows how: `kubectl get httproutes -o yaml`."
    es: "Una ruta indica su Gateway, sus hosts y sus backends. La que ya existe muestra cómo: `kubectl get httproutes -o yaml`."
  - en: Keep its `parentRefs`. Change the name, `hostnames` and `backendRefs`, whose port is that of the Service.
    es: Conserva sus `parentRefs`. Cambia el nombre, `hostnames` y `backendRefs`, cuyo puerto es el del Service.
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: <app> }
    spec:
      parentRefs: [{ name: <gateway> }]
      hostnames: [<site>.example]
      rules:
      - backendRefs: [{ name: <app>, port: <port> }]
    EOF
note:
  en: The route names the Gateway, not the other way round. So a team can publish its site without changing the shared Gateway, if that allows routes from its namespace.
  es: La ruta nombra al Gateway, y no al revés. Así un equipo publica su sitio sin tocar el Gateway común, si este admite rutas de su namespace.
