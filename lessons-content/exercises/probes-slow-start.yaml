title: { en: It never gets to the end of its start, es: Nunca termina de arrancar }
skills: [probes]
study: [first-probes, impatient-probe]
minutes: 3
draw: { seconds: 12..18 }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [8080], readyAfter: <seconds>s, logs: ["loading the catalogue, which takes <seconds> seconds"], http: { /: 404, /healthz: "ok\n" } }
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
              port: 8080
            periodSeconds: 2
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
            initialDelaySeconds: 1
            periodSeconds: 2
  EOF
  k apply -f <app>.yaml
settle: 15s
picture: [deployment/<app>]
text:
  en: The container of the Deployment `<app>`, from `<app>.yaml`, restarts again and again. On a laptop, the same image works. Find out why, and fix it without removing anything.
  es: El contenedor del Deployment `<app>`, de `<app>.yaml`, se reinicia una y otra vez. En una laptop, la misma imagen funciona. Averigua por qué y arréglalo sin quitar nada.
goals:
  ready:
    en: The pod is Ready, and Kubernetes still makes both of its checks.
    es: El pod listo, sin perder ninguna de sus dos comprobaciones.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ image: "shop/<app>:1.0", readinessProbe: { httpGet: { path: /healthz } }, livenessProbe: { httpGet: { path: /healthz } } }] } } } }
      and:
        - experiment:
            on: deployment/<app>
            run: |
              hang; restarts_within 300 || found \
                'In a copy of your cluster, the program hung, and five minutes later it had not been restarted.' \
                'En una copia de tu clúster, el programa se colgó, y a los cinco minutos seguía sin reiniciarse.'
      stableFor: 1s
hints:
  - en: The pod's events say who ends the container. Its log says what the program was doing.
    es: Los eventos del pod dicen quién termina el contenedor. Su log dice qué estaba haciendo el programa.
  - en: The liveness probe must wait until the start is over. Raise its `initialDelaySeconds` with `nano`, with some margin, and apply the file.
    es: La sonda de liveness debe esperar a que acabe el arranque. Sube su `initialDelaySeconds` con `nano`, con algo de margen, y aplica el archivo.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -4
    kubectl logs deployment/<app>
    sed -i 's/initialDelaySeconds: 1/initialDelaySeconds: 30/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - sed -i '/livenessProbe/,$d' <app>.yaml; kubectl apply -f <app>.yaml
  - |
    sed -i 's/initialDelaySeconds: 1/initialDelaySeconds: 99999/' <app>.yaml; kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The program needs <seconds> seconds to start, and the liveness probe gave up after about six. A `startupProbe` also fixes that, because the other probes wait for it.
  es: El programa tarda <seconds> segundos en arrancar, y la sonda de liveness se rendía tras unos seis. Una `startupProbe` también lo arregla, porque las otras sondas la esperan.
