title: { en: Killed on an empty node, es: Muere en un nodo vacío }
skills: [resources]
study: [requests-and-limits]
minutes: 2
draw: { need: [310, 420, 540, 660], limit: [128, 192, 256] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [8080], logs: [index loaded], memory: <need>Mi }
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
          resources:
            requests:
              cpu: 100m
              memory: 96Mi
            limits:
              cpu: 500m
              memory: <limit>Mi
  # This version keeps an index of <need>Mi in memory.
  EOF
  k apply -f <app>.yaml
settle: 15s
picture: [deployment/<app>]
text:
  en: The container of the Deployment `<app>`, from `<app>.yaml`, does not stay up, although its node is almost empty. Find out why, and fix it without removing anything.
  es: El contenedor del Deployment `<app>`, de `<app>.yaml`, no se mantiene en marcha, aunque su nodo está casi vacío. Averigua por qué y arréglalo sin quitar nada.
goals:
  running:
    en: The pod stays up, and what it may take from its node is still capped.
    es: Que el pod no se caiga y siga teniendo tope lo que toma del nodo.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ image: "shop/<app>:1.0", resources: { limits: { cpu: { $not: null }, memory: { $not: { $any: [null, <limit>Mi] } } } } }] } } } }
      stableFor: 10s
hints:
  - en: How did the container end? Look for `Reason` in `kubectl describe`, and read the file to its end.
    es: ¿Cómo terminó el contenedor? Busca `Reason` en `kubectl describe`, y lee el archivo hasta el final.
  - en: "`OOMKilled` means that it went above its memory limit. Raise that with `nano`, with some margin, and apply the file."
    es: "`OOMKilled` significa que superó su límite de memoria. Súbelo con `nano`, con algo de margen, y aplica el archivo."
solutions:
  - |
    kubectl describe pods -l app=<app> | grep Reason
    tail <app>.yaml
    sed -i 's/memory: .*/memory: 768Mi/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
alsoWrong: { "s/memory: .*/memory: 768Mi/": "s/memory: <limit>Mi/memory: 300Mi/" }
shortCuts: { withoutFile: right }
note:
  en: The program needs <need>Mi, and its limit was <limit>Mi. Free memory on the node does not help. Raise the request too, so that the scheduler knows the real use.
  es: El programa necesita <need>Mi, y su límite era de <limit>Mi. La memoria libre del nodo no ayuda. Sube también el request, para que el scheduler conozca el uso real.
