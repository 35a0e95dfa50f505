title: { en: Which rule takes the request?, es: ¿Qué regla toma la petición? }
skills: [ingress]
study: [first-ingress]
draw: { url: ["<site>.example/api/users", "<site>.example/docs/api", "www.<site>.example/api/users"] }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <front> <back>; do
    k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"
    k expose deployment $app --port=80 --target-port=5678
  done
  k create ingress <site> --rule='<site>.example/*=<front>:80' --rule='<site>.example/api*=<back>:80'
  echo '192.168.56.240 <site>.example www.<site>.example' >> /etc/hosts
picture: [ingress/<site>]
text:
  en: An Ingress has two rules for the host `<site>.example`. The first sends `/*` to `<front>`, and the second `/api*` to `<back>`. A request for `<url>` reaches the controller. Who answers it?
  es: Un Ingress tiene dos reglas para el host `<site>.example`. La primera envía `/*` a `<front>`, y la segunda, `/api*` a `<back>`. Al controlador le llega una petición para `<url>`. ¿Quién responde?
options:
  front: { en: "A pod of `<front>`", es: "Un pod de `<front>`", shows: page of <front> }
  back: { en: "A pod of `<back>`", es: "Un pod de `<back>`", shows: page of <back> }
  controller: { en: "The controller, with 404", es: "El controlador, con un 404", shows: "404" }
run:
  - curl -sS <url>
hints:
  - en: The controller compares the whole host name first, and then how the path begins.
    es: El controlador compara primero el nombre de host completo, y después cómo empieza la ruta.
note:
  en: A host without a wildcard must match exactly, or the controller answers 404. Among the rules that match the start of the path, the longest wins. Their order does not matter.
  es: Un host sin comodín debe coincidir exactamente; si no, el controlador responde 404. Entre las reglas que coinciden con el inicio de la ruta gana la más larga. Su orden no importa.
