title: { en: "Does that name work?", es: "¿Funciona ese nombre?" }
skills: [service-names]
study: [service-names]
draw: { name: [<app>, <service>, <service>.default.svc.cluster.local, "<service>:5000"] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "12 items in stock\n" } }
setup: |
  k create deployment <app> --image=shop/<app>:1.0
  k expose deployment <app> --name=<service> --port=80 --target-port=5000
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [dns, service/<service>]
text:
  en: The pods of the Deployment `<app>` listen on port 5000. The Service `<service>` leads to them from its port 80. The pod `client` calls `http://<name>`. What happens?
  es: Los pods del Deployment `<app>` escuchan en el puerto 5000. El Service `<service>` lleva a ellos desde su puerto 80. El pod `client` llama a `http://<name>`. ¿Qué pasa?
options:
  answered: { en: a pod answers the request, es: un pod responde a la petición, shows: "in stock" }
  unknown: { en: DNS does not know the name, es: el DNS no conoce el nombre, shows: "Could not resolve" }
  silent: { en: "DNS knows it, but nobody answers", es: "el DNS lo conoce, pero nadie responde", shows: "curl: (28)" }
run:
  - kubectl exec client -- curl -sS -m 3 http://<name>
hints:
  - en: Which object gets a name in DNS? And which port belongs to that object?
    es: ¿Qué objeto recibe un nombre en el DNS? ¿Y qué puerto es el de ese objeto?
note:
  en: DNS knows a Service by its short and its full name, and knows no Deployment. The address of a Service answers only on the Service's own port.
  es: El DNS conoce un Service por su nombre corto y por el completo, y no conoce ningún Deployment. La dirección de un Service solo responde en el puerto del Service.
