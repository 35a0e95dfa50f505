title: { en: "Running, but never Ready", es: "Corre, pero nunca está listo" }
skills: [probes]
study: [first-probes]
minutes: 2
find: [<port>]
draw: { port other: 8001..8099, mistake: [s/<port>/<other>/, s/healthz/status/] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [<port>], logs: ["listening on port <port>, health check at /healthz"], http: { /: 404, /healthz: "ok\n" } }
breaks: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: <app>
          image: shop/<app>:1.0
          readinessProbe:
            httpGet:
              path: /healthz
              port: <port>
            periodSeconds: 3
  EOF
  sed -i '<mistake>' <app>.yaml
  k apply -f <app>.yaml
picture: [deployment/<app>]
text:
  en: The pod of the Deployment `<app>`, from `<app>.yaml`, runs and logs no error, but never becomes Ready. Find out why, and fix it without removing anything.
  es: El pod del Deployment `<app>`, de `<app>.yaml`, corre y su log no tiene errores, pero nunca llega a estar listo. Averigua por qué y arréglalo sin quitar nada.
goals:
  ready:
    en: The pod is Ready, and Kubernetes still checks it over HTTP.
    es: Que el pod esté listo y Kubernetes lo siga comprobando por HTTP.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "shop/<app>:1.0", readinessProbe: { httpGet: {} } }] } } } } }
      stableFor: 1s
hints:
  - en: The pod's events say what fails. Compare them with its log.
    es: Los eventos del pod dicen qué falla. Compáralos con su log.
  - en: The probe needs the `path` and the `port` that the log names. Correct it with `nano`, and apply the file.
    es: La sonda necesita el `path` y el `port` que nombra el log. Corrígela con `nano` y aplica el archivo.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -3
    kubectl logs deployment/<app>
    sed -i 's|path: .*|path: /healthz|; s|port: .*|port: <port>|' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - sed -i '/readinessProbe/,$d' <app>.yaml; kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The program was healthy; the probe asked in the wrong place. `connection refused` points to the port, and status 404 to the path.
  es: El programa estaba sano; la sonda preguntaba en el lugar equivocado. `connection refused` apunta al puerto, y el estado 404, a la ruta.
