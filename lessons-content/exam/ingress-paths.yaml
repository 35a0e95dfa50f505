title: { en: An Ingress with two paths, es: Un Ingress con dos rutas }
certs: [CKA/ingress, CKAD/ingress]
weight: 6
study: [first-ingress, ingress-404]
skills: [ingress]
draw: { port: 8001..8099 }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
namespace: <ns>
setup: |
  for app in <front> <back>; do k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text=$app; done
  k expose deployment <front> --port=80 --target-port=5678
  k expose deployment <back> --port=<port> --target-port=5678
  echo '192.168.56.240 <site>.example' >> /etc/hosts
text:
  en: The name `<site>.example` leads to the cluster’s Ingress controller.
  es: El nombre `<site>.example` lleva al Ingress controller del clúster.
goals:
  ingress:
    en: Create the Ingress `<name>` for that host only, with the controller’s IngressClass.
    es: Crea el Ingress `<name>` solo para ese host, con la IngressClass del controlador.
    check: { like: { target: ingress/<ns>/<name>, has: { spec: { ingressClassName: traefik, defaultBackend: null, rules: { $only: [{ host: <site>.example }] } } } } }
  api:
    en: The path `/<path>` and all paths below it go to the Service `<back>`.
    es: La ruta `/<path>` y todas las que cuelgan de ella deben ir al Service `<back>`.
    check:
      like:
        target: ingress/<ns>/<name>
        has: { spec: { rules: [{ http: { paths: [{ path: /<path>, pathType: { $not: Exact }, backend: { service: { name: <back> } } }] } }] } }
      and:
        - reach: { from: laptop, to: "http://<site>.example/<path>/", says: <back> }
        - reach: { from: laptop, to: "http://<site>.example/<path>/1", says: <back> }
    diagnosis: |
      kubectl -n <ns> get ingress <name> -o json | jq -r '.spec.rules[]?.http.paths[]? | select(.path == "/<path>").pathType' | xargs | grep -qx Exact &&
        found "The path /<path> has the pathType Exact, so the paths below it do not match. It needs Prefix." \
          "La ruta /<path> tiene el pathType Exact, así que no abarca las rutas que cuelgan de ella. Necesita Prefix."
      seen=$(kubectl -n <ns> get ingress <name> -o json | jq -r '.spec.rules[]?.http.paths[]?.backend.service | select(.name == "<back>").port.number // empty')
      [ -z "$seen" ] || echo "$seen" | grep -qx <port> ||
        found "The Ingress names the port %s of the Service <back>, whose port is <port>." \
          "El Ingress nombra el puerto %s del Service <back>, cuyo puerto es el <port>." "$seen"
  rest:
    en: All other paths go to the Service `<front>`.
    es: Las demás rutas deben ir al Service `<front>`.
    check: { reach: { from: laptop, to: "http://<site>.example/any/page", says: <front> } }
    diagnosis: |
      ingress=$(kubectl -n <ns> get ingress <name> -o json) || exit
      seen=$(echo "$ingress" | jq -r '[.spec.rules[]?.http.paths[]? | "\(.path) (\(.pathType)) → \(.backend.service.name)"] | join(", ")')
      echo "$seen" | grep -qE '(^| )/ .(Prefix|ImplementationSpecific). → <front>(,|$)' ||
        found "The Ingress has %s, but not / (Prefix) → <front>." \
          "El Ingress tiene %s, pero no / (Prefix) → <front>." "$seen"
solutions:
  - |
    kubectl -n <ns> get ingressclasses,services
    kubectl -n <ns> create ingress <name> --class=traefik --rule='<site>.example/<path>*=<back>:<port>' --rule='<site>.example/*=<front>:80'
alsoRight: { "/<path>*": "/<path>/*" }
alsoWrong: { "*=": "=", "<back>:<port>": "<back>:80" }
note:
  en: Kubernetes defines that the Prefix `/a/` also matches `/a`. By default Traefik compares a prefix as text, so write it without the last slash.
  es: Según Kubernetes, el Prefix `/a/` también cubre `/a`. Por defecto, Traefik compara el prefijo como texto, así que escríbelo sin la barra final.
