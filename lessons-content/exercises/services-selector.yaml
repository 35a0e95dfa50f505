title: { en: Healthy pods without requests, es: Pods sanos sin peticiones }
skills: [services]
lesson: first-service
minutes: 2
draw: { target: 8001..8099, selector: ["app=<app>s", "name=<app>", "app=<app>-v1"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<page> -listen=:<target>
  k expose deployment <app> --name=<service> --port=80 --target-port=<target>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: k set selector service <service> <selector>
settle: 5s
picture: [pod/client, service/<service>, deployment/<app>]
text:
  en: The Service `<service>` should lead to the pods of the Deployment `<app>`, but calls to it fail. Find out why, and mend it.
  es: El Service `<service>` debería llevar a los pods del Deployment `<app>`, pero las llamadas fallan. Averigua por qué y arréglalo.
goals:
  reached:
    en: "`client` gets an answer from `<service>`."
    es: "`client` recibe respuesta de `<service>`."
    check: { reach: { from: pod/client, to: "http://<service>/", says: <page> }, stableFor: 1s }
hints:
  - { en: "When a Service fails, look at its endpoints first. `describe` shows them.", es: "Cuando falla un Service, mira primero sus endpoints. `describe` los muestra." }
  - { en: "Compare its selector with the labels of the pods, and change it with `edit`.", es: "Compara su selector con los labels de los pods, y cámbialo con `edit`." }
solutions:
  - kubectl set selector service <service> app=<app>
decoys:
  - kubectl delete pods -l app=<app>
note:
  en: The selector matched no pod, so the Service had no endpoints. Kubernetes reports no error for that.
  es: El selector no coincidía con ningún pod, así que el Service no tenía endpoints. Kubernetes no avisa de eso.
