title: { en: An address for the pods, es: Una dirección para los pods }
skills: [services]
study: [first-service]
minutes: 1
draw: { port target: 8001..8099 }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<page> -listen=:<target>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The pods of the Deployment `<app>` listen on port <target>. Give them a Service of the same name, on port <port>.
  es: Los pods del Deployment `<app>` escuchan en el puerto <target>. Dales un Service con el mismo nombre, en el puerto <port>.
goals:
  reached:
    en: "The pod `client` gets an answer from `<app>:<port>`."
    es: Que el pod `client` reciba respuesta de `<app>:<port>`.
    check:
      reach: { from: pod/client, to: "http://<app>:<port>/", says: <page> }
      and: [{ endpoints: { target: service/<app>, of: [deployment/<app>] } }]
      stableFor: 1s
hints:
  - { en: "One kubectl command creates a Service for a Deployment: `expose`.", es: "Un comando de kubectl crea un Service para un Deployment: `expose`." }
  - { en: "Clients call `--port`, and the pods listen on `--target-port`.", es: "Los clientes llaman a `--port`, y los pods escuchan en `--target-port`." }
solutions:
  - kubectl expose deployment <app> --port=<port> --target-port=<target>
alsoWrong: { " --target-port=<target>": "" }
note:
  en: A Service has two ports. Without `--target-port`, it sends requests to the same port that the clients call.
  es: Un Service tiene dos puertos. Sin `--target-port`, envía las peticiones al mismo puerto al que llaman los clientes.
