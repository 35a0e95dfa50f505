title: { en: Healthy pods without requests, es: Pods sanos sin peticiones }
skills: [services]
study: [first-service, service-selector]
minutes: 2
find: [<target>]
draw: { target: 8001..8099, selector: ["app=<app>s", "name=<app>", "app=<app>-v1"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<page> -listen=:<target>
  k expose deployment <app> --port=80 --target-port=<target>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: k set selector service <app> <selector>
settle: 5s
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The Service `<app>` should lead to the pods of the Deployment `<app>`, but calls to it fail. Find out why, and fix it.
  es: El Service `<app>` debería llevar a los pods del Deployment `<app>`, pero las llamadas fallan. Averigua por qué y arréglalo.
goals:
  reached:
    en: The pod `client` gets an answer from `<app>`, also after its pods are replaced.
    es: Que el pod `client` reciba respuesta de `<app>`, aunque se reemplacen sus pods.
    check:
      reach: { from: pod/client, to: "http://<app>/", says: <page> }
      and:
        - endpoints: { target: service/<app>, of: [deployment/<app>] }
        # A ReplicaSet has the labels of its template, so labels put on the pods by hand do not count.
        - succeeds: >-
            kubectl get replicasets -o name -l $(kubectl get service <app> -o wide --no-headers | awk '{print $NF}') | grep -q .
      stableFor: 1s
hints:
  - en: When a Service fails, look at its endpoints first. `describe` shows them.
    es: Cuando falla un Service, mira primero sus endpoints. `describe` los muestra.
  - en: Compare its selector with the labels of the pods. Change it with `edit`, or create the Service again.
    es: Compara su selector con las etiquetas de los pods. Cámbialo con `edit`, o crea el Service de nuevo.
solutions:
  - |
    kubectl describe service <app>
    kubectl get pods --show-labels
    kubectl delete service <app>
    kubectl expose deployment <app> --port=80 --target-port=<target>
  - kubectl set selector service <app> app=<app>
decoys:
  - kubectl delete pods -l app=<app>
shortCuts: { recreate: right }
note:
  en: The selector matched no pod, so the Service had no endpoints. Kubernetes reports no error for that. With `edit`, a Service keeps its address; a new one gets another.
  es: El selector no coincidía con ningún pod, así que el Service no tenía endpoints. Kubernetes no avisa de eso. Con `edit`, un Service conserva su dirección; uno nuevo recibe otra.
