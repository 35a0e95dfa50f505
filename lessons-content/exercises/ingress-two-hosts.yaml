title: { en: Two names at one door, es: Dos nombres en una puerta }
skills: [ingress]
study: [first-ingress]
minutes: 2
find: [<frontPort>, <backPort>]
draw: { frontPort backPort: 8001..8099 }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <front> <back>; do k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"; done
  k expose deployment <front> --port=<frontPort> --target-port=5678
  k expose deployment <back> --port=<backPort> --target-port=5678
  echo '192.168.56.240 <site>.example api.<site>.example' >> /etc/hosts
picture: [deployment/<front>, deployment/<back>]
text:
  en: The names `<site>.example` and `api.<site>.example` already lead to the Ingress controller. Publish a Service at each, with an Ingress that is named like the Service.
  es: Los nombres `<site>.example` y `api.<site>.example` ya llevan al controlador de Ingress. Publica un Service en cada uno, con un Ingress que se llame como el Service.
goals:
  site:
    en: Every path of `<site>.example` goes to the Service `<front>`.
    es: Que todas las rutas de `<site>.example` vayan al Service `<front>`.
    check:
      like: { target: ingress/<front>, has: { spec: { $has: <front> } } }
      and: [{ reach: { from: laptop, to: "http://<site>.example/news", says: page of <front> } }]
      stableFor: 1s
  api:
    en: Every path of `api.<site>.example` goes to the Service `<back>`.
    es: Que todas las rutas de `api.<site>.example` vayan al Service `<back>`.
    check:
      like: { target: ingress/<back>, has: { spec: { $has: <back> } } }
      and: [{ reach: { from: laptop, to: "http://api.<site>.example/news", says: page of <back> } }]
      stableFor: 1s
hints:
  - en: A rule needs the port of its Service. `kubectl get services` shows the ports.
    es: Una regla necesita el puerto de su Service. `kubectl get services` muestra los puertos.
  - en: "`kubectl create ingress` takes `--rule='HOST/*=SERVICE:PORT'` after the name."
    es: "`kubectl create ingress` acepta `--rule='HOST/*=SERVICE:PUERTO'` después del nombre."
solutions:
  - |
    kubectl create ingress <front> --rule='<site>.example/*=<front>:<frontPort>'
    kubectl create ingress <back> --rule='api.<site>.example/*=<back>:<backPort>'
alsoWrong: { "/*=": "/=" }
note:
  en: Both names have the same address. The controller tells them apart by the host name in each request. Without the `*`, a rule matches only the path `/`.
  es: Los dos nombres tienen la misma dirección. El controlador los distingue por el host de cada petición. Sin el `*`, una regla solo vale para la ruta `/`.
