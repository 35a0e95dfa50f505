title: { en: Open inside and closed outside, es: Abierto por dentro y cerrado por fuera }
skills: [ingress]
study: [first-ingress]
minutes: 2
find: [<service>, <port>]
draw:
  port target: 8001..8099
  rule: ["<site>.example/shop*=<service>:<port>", "<site>.example/*=<app>:<port>", "<site>.example/*=<service>:<target>"]
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
breaks: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page> -listen=:<target>
  k expose deployment <app> --name=<service> --port=<port> --target-port=<target>
  k create ingress <site> --rule='<rule>'
  echo '192.168.56.240 <site>.example' >> /etc/hosts
picture: [laptop, ingress/<site>, deployment/<app>]
text:
  en: Customers should see the page of the Deployment `<app>` at `<site>.example`, but they get an error. Find out why, and fix it.
  es: Los clientes deberían ver la página del Deployment `<app>` en `<site>.example`, pero reciben un error. Averigua por qué y arréglalo.
goals:
  reached:
    en: "`<site>.example` shows the page on your laptop."
    es: Que `<site>.example` muestre la página en tu laptop.
    check: { reach: { from: laptop, to: "http://<site>.example/", says: <page> }, stableFor: 1s }
hints:
  - en: Follow the request. `kubectl describe ingress` shows a path, a Service and a port. Is each of them right?
    es: Sigue la petición. `kubectl describe ingress` muestra una ruta, un Service y un puerto. ¿Están bien los tres?
  - en: Compare them with the address above and with `kubectl get services`. Change the Ingress with `kubectl edit`.
    es: Compáralos con la dirección de arriba y con `kubectl get services`. Cambia el Ingress con `kubectl edit`.
solutions:
  - |
    kubectl delete ingress <site>
    kubectl create ingress <site> --rule='<site>.example/*=<service>:<port>'
note:
  en: The rule was `<rule>`. It needs the host and path that customers call, and the name and port of the Service. Nothing checks them when you create an Ingress.
  es: La regla era `<rule>`. Necesita el host y la ruta a los que llaman los clientes, y el nombre y el puerto del Service. Nadie los comprueba al crear un Ingress.
