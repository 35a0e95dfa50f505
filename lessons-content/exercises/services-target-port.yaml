title: { en: "Endpoints, but no answer", es: "Hay endpoints, pero no respuesta" }
skills: [services]
study: [first-service, wrong-door]
minutes: 2
find: [<target>]
draw: { target wrong: 8001..8099 }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [<target>], logs: [listening on port <target>], http: { /: "<page>\n" } }
setup: |
  k create deployment <app> --image=shop/<app>:1.0
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: k expose deployment <app> --port=80 --target-port=<wrong>
settle: 5s
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The Service `<app>` has found the pod of the Deployment `<app>`, and that pod is healthy. Still, every call to the Service fails. Find out why, and fix it.
  es: El Service `<app>` ha encontrado el pod del Deployment `<app>`, y ese pod está sano. Aun así, todas las llamadas al Service fallan. Averigua por qué y arréglalo.
goals:
  reached:
    en: The pod `client` gets an answer from `<app>`, on port 80.
    es: Que el pod `client` reciba respuesta de `<app>`, en el puerto 80.
    check:
      reach: { from: pod/client, to: "http://<app>/", says: <page> }
      and: [{ endpoints: { target: service/<app>, of: [deployment/<app>] } }]
      stableFor: 1s
hints:
  - en: To which port does the Service send requests? Compare `kubectl describe service` with the pod's log.
    es: ¿A qué puerto envía las peticiones el Service? Compara `kubectl describe service` con el log del pod.
  - en: "`targetPort` must be the port on which the program listens. Change it with `kubectl edit`, or create the Service again."
    es: "`targetPort` debe ser el puerto en el que escucha el programa. Cámbialo con `kubectl edit`, o crea el Service de nuevo."
solutions:
  - |
    kubectl describe service <app>
    kubectl logs deployment/<app>
    kubectl delete service <app>
    kubectl expose deployment <app> --port=80 --target-port=<target>
alsoWrong: { "--port=80 --target-port=": "--port=" }
shortCuts: { recreate: right }
note:
  en: The Service sent requests to port <wrong>, and the program listens on <target>. Kubernetes does not check that anything listens on a `targetPort`.
  es: El Service enviaba las peticiones al puerto <wrong>, y el programa escucha en el <target>. Kubernetes no comprueba que algo escuche en un `targetPort`.
