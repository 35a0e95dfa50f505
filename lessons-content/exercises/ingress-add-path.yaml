title: { en: One name for two Services, es: Un nombre para dos Services }
skills: [ingress]
study: [first-ingress]
minutes: 2
find: [<port>]
draw: { port: 8001..8099, path: [api, shop, blog] }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <front> <back>; do k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"; done
  k expose deployment <front> --port=80 --target-port=5678
  k expose deployment <back> --port=<port> --target-port=5678
  k create ingress <site> --rule='<site>.example/*=<front>:80'
  echo '192.168.56.240 <site>.example' >> /etc/hosts
picture: [ingress/<site>, deployment/<front>, deployment/<back>]
text:
  en: "Customers use the website at `<site>.example`. The Service `<back>` is new, and must answer one part of it: `/<path>` and every path below that."
  es: "Los clientes usan el sitio web de `<site>.example`. El Service `<back>` es nuevo, y debe responder una parte: `/<path>` y todas las rutas que cuelgan de ella."
goals:
  split:
    en: "`/<path>` and the paths below it go to `<back>`, and the rest as now."
    es: Que `/<path>` y sus subrutas vayan a `<back>`, y el resto, como ahora.
    check:
      reach: { from: laptop, to: "http://<site>.example/<path>", says: page of <back> }
      and:
        - reach: { from: laptop, to: "http://<site>.example/<path>/today", says: page of <back> }
        - reach: { from: laptop, to: "http://<site>.example/news", says: page of <front> }
      stableFor: 1s
hints:
  - en: You need one more rule for the same host, in the same Ingress or in a new one. `kubectl get services` shows the port.
    es: Necesitas otra regla para el mismo host, en el mismo Ingress o en uno nuevo. `kubectl get services` muestra el puerto.
  - en: "`kubectl create ingress` takes `--rule='HOST/PATH*=SERVICE:PORT'`. The `*` includes the paths below."
    es: "`kubectl create ingress` acepta `--rule='HOST/RUTA*=SERVICE:PUERTO'`. El `*` incluye las rutas que cuelgan de ella."
solutions:
  - |
    kubectl get service <back>
    kubectl create ingress <back> --rule='<site>.example/<path>*=<back>:<port>'
alsoWrong: { "*=": "=" }
note:
  en: The controller joins the rules of all Ingresses. If several match a request, the one with the longest path wins.
  es: El controlador junta las reglas de todos los Ingresses. Si varias valen para una petición, gana la de la ruta más larga.
