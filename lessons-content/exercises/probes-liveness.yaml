title: { en: Restart it when it hangs, es: Reinícialo cuando se cuelgue }
skills: [probes]
study: [first-probes]
minutes: 2
find: [<path>, <port>, livenessProbe]
draw: { port: 8001..8099, path: [/alive, /ping, /selftest] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [<port>], unhealthyAfter: 6h, logs: ["listening on port <port>, health check at <path>"], http: { /: 404, <path>: "ok\n" } }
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
settle: 5s
picture: [deployment/<app>, probes]
text:
  en: Every few hours, the program of the Deployment `<app>`, from `<app>.yaml`, gets stuck. It still runs and accepts connections, but its health check fails. Only a restart helps, so leave that to Kubernetes.
  es: Cada pocas horas, el programa del Deployment `<app>`, de `<app>.yaml`, se atasca. Sigue corriendo y acepta conexiones, pero su comprobación de salud falla. Solo ayuda un reinicio, así que encárgaselo a Kubernetes.
goals:
  probed:
    en: The pod runs, and its container is restarted when its health check fails.
    es: Que el pod corra y su contenedor se reinicie si falla su comprobación de salud.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ livenessProbe: { $any: [{ httpGet: { path: <path>, port: <port> } }, { exec: { $has: "<port><path>" } }] } }] } } } }
      and:
        - experiment:
            on: deployment/<app>
            run: |
              hang; restarts_within 300 || found \
                'In a copy of your cluster, the program hung, and five minutes later it had not been restarted.' \
                'En una copia de tu clúster, el programa se colgó, y a los cinco minutos seguía sin reiniciarse.'
      stableFor: 1s
hints:
  - en: The program's log says where its health check is. Which kind of probe restarts a container?
    es: El log del programa dice dónde está su comprobación de salud. ¿Qué tipo de sonda reinicia un contenedor?
  - en: Add a `livenessProbe`, lined up with `image`. Below it comes `httpGet`, and below that `path` and `port`. Apply the file.
    es: Añade una `livenessProbe`, alineada con `image`. Debajo va `httpGet`, y debajo `path` y `port`. Aplica el archivo.
solutions:
  - |
    kubectl logs deployment/<app>
    cat >> <app>.yaml <<EOF
            livenessProbe:
              httpGet:
                path: <path>
                port: <port>
    EOF
    kubectl apply -f <app>.yaml
decoys:
  - |
    k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, livenessProbe: {httpGet: {path: <path>, port: <port>}, failureThreshold: 99999}}]}}}'
alsoWrong: { livenessProbe: readinessProbe }
shortCuts: { withoutFile: right }
note:
  en: Without a liveness probe, the kubelet restarts only a container that has ended. A readiness probe would keep requests away, and leave the program stuck.
  es: Sin una sonda de liveness, el kubelet solo reinicia un contenedor que ha terminado. Una sonda de readiness apartaría las peticiones, y dejaría el programa atascado.
