title: { en: Ready only when it answers, es: Listo solo cuando responde }
skills: [probes]
study: [first-probes]
minutes: 2
find: [readinessProbe]
draw: { port: 8001..8099, path: [/ready, /health, /status] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [<port>], readyAfter: 4s, logs: [listening on port <port>], http: { /: 404, <path>: "ok\n" } }
setup: |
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
  EOF
  k apply -f <app>.yaml
picture: [deployment/<app>, probes]
text:
  en: New pods of the Deployment `<app>`, from `<app>.yaml`, count as Ready before they can answer. Once the program can, it answers at `<path>` on port <port>. Make Kubernetes wait for that.
  es: Los pods nuevos del Deployment `<app>`, de `<app>.yaml`, cuentan como listos antes de poder responder. Cuando el programa ya puede, responde en `<path>`, en el puerto <port>. Haz que Kubernetes lo espere.
goals:
  probed:
    en: The pod of `<app>` is Ready, and only while `<path>` answers.
    es: Que el pod de `<app>` esté listo, y solo mientras `<path>` responda.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ readinessProbe: { $has: <path> } }] } } } } }
      and:
        - experiment:
            on: deployment/<app>
            run: |
              hang; kubectl wait pod $POD --for=condition=Ready=false --timeout=300s || found \
                'In a copy of your cluster, the program stopped answering, and five minutes later its pod was still Ready.' \
                'En una copia de tu clúster, el programa dejó de responder, y a los cinco minutos su pod seguía listo.'
      stableFor: 1s
hints:
  - en: The container needs a `readinessProbe`, lined up with `image`.
    es: El contenedor necesita una `readinessProbe`, alineada con `image`.
  - en: Below it comes `httpGet`, and below that `path` and `port`. Apply the file; the new pod needs up to 20 seconds.
    es: Debajo va `httpGet`, y debajo `path` y `port`. Aplica el archivo; el pod nuevo tarda hasta 20 segundos.
solutions:
  - |
    cat >> <app>.yaml <<EOF
            readinessProbe:
              httpGet:
                path: <path>
                port: <port>
    EOF
    kubectl apply -f <app>.yaml
decoys:
  - |
    k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, readinessProbe: {httpGet: {path: <path>, port: <port>}, failureThreshold: 99999}}]}}}'
alsoWrong: { readinessProbe: livenessProbe }
shortCuts: { withoutFile: right }
note:
  en: "A readiness probe keeps requests away from a pod until it answers. A liveness probe would not: it only restarts the container."
  es: "Una sonda de readiness aparta las peticiones de un pod hasta que responde. Una sonda de liveness no: solo reinicia el contenedor."
