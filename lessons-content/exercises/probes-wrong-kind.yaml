title: { en: Restarts that help nobody, es: Reinicios que no sirven de nada }
skills: [probes]
study: [first-probes, all-restart]
minutes: 2
find: [readinessProbe]
draw: { port: 8001..8099, path: [/db, /backend, /deps] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [<port>], logs: [listening on port <port>], http: { /: 404, <path>: "the database answers\n" } }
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
          livenessProbe:
            httpGet:
              path: <path>
              port: <port>
            periodSeconds: 5
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [deployment/<app>, probes]
text:
  en: Kubernetes asks the Deployment `<app>`, from `<app>.yaml`, whether it reaches its database. Each night the database is away for a while, and the container is restarted in vain. Change what happens then.
  es: Kubernetes pregunta al Deployment `<app>`, de `<app>.yaml`, si llega a su base de datos. Cada noche la base de datos falta un rato, y el contenedor se reinicia en vano. Cambia lo que pasa entonces.
goals:
  spared:
    en: The pod is Ready, and a failed check stops its requests but causes no restart.
    es: El pod listo, y que una comprobación fallida lo deje sin peticiones, pero no lo reinicie.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ readinessProbe: { $has: <path> }, livenessProbe: { $not: { $has: <path> } } }] } } } }
      and:
        - experiment:
            on: deployment/<app>
            run: |
              hang; kubectl wait pod $POD --for=condition=Ready=false --timeout=300s || found \
                'In a copy of your cluster, the program stopped answering, and five minutes later its pod was still Ready.' \
                'En una copia de tu clúster, el programa dejó de responder, y a los cinco minutos su pod seguía listo.'
      stableFor: 1s
hints:
  - en: One kind of probe decides who gets restarted, and another who gets requests. Which kind does the file have?
    es: Un tipo de sonda decide quién se reinicia, y otro, quién recibe peticiones. ¿Cuál tiene el archivo?
  - en: Keep the check, but make it a `readinessProbe`. Change it with `nano`, and apply the file.
    es: Conserva la comprobación, pero conviértela en una `readinessProbe`. Cámbiala con `nano` y aplica el archivo.
solutions:
  - |
    sed -i 's/livenessProbe/readinessProbe/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - sed -i '/livenessProbe/,$d' <app>.yaml; kubectl apply -f <app>.yaml
  - |
    sed -i 's/livenessProbe/readinessProbe/; s/periodSeconds: 5/failureThreshold: 99999/' <app>.yaml; kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: A liveness probe should check only what a restart can cure. A pod that waits for something else is not broken; it is only not Ready.
  es: Una sonda de liveness solo debe comprobar lo que un reinicio puede curar. Un pod que espera a otra cosa no está roto; simplemente no está listo.
