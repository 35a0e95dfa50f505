title: { en: The Service has moved, es: El Service se ha mudado }
skills: [namespaces]
study: [first-namespace]
minutes: 2
find: [<there>]
setup: |
  for name in <there> <empty>; do kubectl create namespace $name; done
  sleep 1
  kubectl -n <there> create deployment <service> --image=hashicorp/http-echo:1.0 -- /http-echo -text='3 orders are waiting'
  kubectl -n <there> expose deployment <service> --port=80 --target-port=5678
breaks: |
  cat > <app>.yaml <<'EOF'
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: <app>
          image: curlimages/curl:8.11.1
          command: [sh, -c, 'while true; do curl -sS $URL; sleep 5; done']
          env:
          - name: URL
            value: http://<service>
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [deployment/<app>, service/<there>/<service>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, calls the Service `<service>` every few seconds. Since another team took that Service over, the calls fail. Fix them, and leave both where they are.
  es: El Deployment `<app>`, de `<app>.yaml`, llama al Service `<service>` cada pocos segundos. Desde que otro equipo se hizo cargo de ese Service, las llamadas fallan. Arréglalas sin mover ninguno de los dos.
goals:
  answered:
    en: "`<app>` calls `<service>` by name, and logs its answer."
    es: Que `<app>` llame a `<service>` por nombre y registre la respuesta.
    check:
      log: { pods: default/<app>-, has: orders are waiting }
      and:
        - like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: <service> } } } } } }
        - objects: { kind: deployments, names: [<app>] }
        - exists: service/<there>/<service>
      stableFor: 1s
hints:
  - en: Read the error with `kubectl logs`. Then look for the Service in all namespaces, with `-A`.
    es: Lee el error con `kubectl logs`. Después busca el Service en todos los namespaces, con `-A`.
  - en: From another namespace, a Service is called `SERVICE.NAMESPACE`. Change `URL` in the file, and apply it.
    es: Desde otro namespace, un Service se llama `SERVICE.NAMESPACE`. Cambia `URL` en el archivo y aplícalo.
solutions:
  - |
    kubectl get services -A
    sed -i 's|//<service>|//<service>.<there>|' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
alsoWrong: { "<service>.<there>": "<there>.<service>" }
shortCuts: { withoutFile: right }
note:
  en: A short name means the Service in the caller's own namespace. `<service>.<there>` works from any namespace.
  es: Un nombre corto se refiere al Service del namespace de quien llama. `<service>.<there>` funciona desde cualquier namespace.
