title: { en: The site gets a new name, es: El sitio cambia de nombre }
skills: [ingress]
study: [first-ingress]
minutes: 2
find: [<ingress>]
draw: { frontPort backPort: 8001..8099 }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <front> <back>; do k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"; done
  k expose deployment <front> --port=<frontPort> --target-port=5678
  k expose deployment <back> --port=<backPort> --target-port=5678
  k create ingress <ingress> --rule='<old>.example/*=<front>:<frontPort>' --rule='<old>.example/<path>*=<back>:<backPort>'
  echo '192.168.56.240 <old>.example <site>.example' >> /etc/hosts
picture: [deployment/<front>, deployment/<back>]
text:
  en: The website at `<old>.example` moves to `<site>.example`. The new name already leads to the Ingress controller, which answers it with 404.
  es: El sitio web de `<old>.example` se muda a `<site>.example`. El nombre nuevo ya lleva al controlador de Ingress, que le responde con 404.
goals:
  moved:
    en: Every path shows at `<site>.example` what it showed at the old name.
    es: Que cada ruta muestre en `<site>.example` lo que mostraba con el nombre viejo.
    check:
      reach: { from: laptop, to: "http://<site>.example/news", says: page of <front> }
      and: [{ reach: { from: laptop, to: "http://<site>.example/<path>/today", says: page of <back> } }]
      stableFor: 1s
  closed:
    en: "`<old>.example` answers with 404."
    es: Que `<old>.example` responda con 404.
    check:
      reach: { from: laptop, to: "http://<old>.example/", status: 404 }
      and: [{ reach: { from: laptop, to: "http://<old>.example/<path>", status: 404 } }]
      stableFor: 1s
hints:
  - en: "`kubectl describe ingress` shows the host, and each path with its Service."
    es: "`kubectl describe ingress` muestra el host, y cada ruta con su Service."
  - en: Change `host` with `kubectl edit`. Then the paths stay as they are.
    es: Cambia `host` con `kubectl edit`. Así las rutas se quedan como están.
solutions:
  - |
    kubectl describe ingress
    kubectl get ingress <ingress> -o yaml | sed 's/<old>/<site>/' | kubectl replace -f -   # kubectl edit ingress <ingress>
decoys:
  - |
    kubectl delete ingress <ingress>
    kubectl create ingress <ingress> --rule='<site>.example/*=<front>:<frontPort>'
note:
  en: The host had a second path, `/<path>`, with its own Service. A new name needs a change only in the Ingress; Services and pods do not know it.
  es: El host tenía una segunda ruta, `/<path>`, con su propio Service. Un nombre nuevo solo exige cambiar el Ingress; los Services y los pods no lo conocen.
