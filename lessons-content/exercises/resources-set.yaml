title: { en: "Reserve some, allow more", es: "Reserva algo, permite más" }
skills: [resources]
study: [requests-and-limits]
minutes: 2
draw: { cpu: [50, 150, 250], request: [32, 64, 96], limit: [128, 192, 256] }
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
          image: nginx:1.27
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [deployment/<app>, resources]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, says nothing about CPU or memory. Change that, so that its pod runs with these values.
  es: El Deployment `<app>`, de `<app>.yaml`, no dice nada de CPU ni de memoria. Cámbialo para que su pod corra con estos valores.
goals:
  reserved:
    en: The container has `<cpu>m` of CPU and `<request>Mi` of memory reserved.
    es: Reservar `<cpu>m` de CPU y `<request>Mi` de memoria para el contenedor.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu>m, memory: <request>Mi } } }] } } } } }
      stableFor: 1s
  limited:
    en: The container may use at most `<limit>Mi` of memory.
    es: Que el contenedor pueda usar como máximo `<limit>Mi` de memoria.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: <limit>Mi } } }] } } } } }
      stableFor: 1s
hints:
  - en: A request reserves, and a limit is the most. Both go below `resources`, which lines up with `image`.
    es: Un request reserva, y un límite es el máximo. Ambos van bajo `resources`, que se alinea con `image`.
  - en: "`requests` has `cpu` and `memory` below it, and `limits` has `memory`. Add them with `nano`, and apply the file."
    es: Bajo `requests` van `cpu` y `memory`, y bajo `limits`, `memory`. Añádelos con `nano` y aplica el archivo.
solutions:
  - |
    cat >> <app>.yaml <<EOF
            resources:
              requests:
                cpu: <cpu>m
                memory: <request>Mi
              limits:
                memory: <limit>Mi
    EOF
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The scheduler reads the requests to choose a node. The node enforces the limit, and kills a container that needs more memory.
  es: El scheduler lee los requests para elegir un nodo. El nodo impone el límite, y mata al contenedor que necesita más memoria.
