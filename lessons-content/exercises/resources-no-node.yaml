title: { en: A small pod without a node, es: Un pod pequeño sin nodo }
skills: [resources]
study: [requests-and-limits]
minutes: 2
draw: { cpu: [100, 200, 250], memory: [96, 128, 160], mistake: [s/<cpu>m/<cpu>/, s/<memory>Mi/<memory>Gi/] }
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
          image: nginx:1.27
          resources:
            requests:
              cpu: <cpu>m
              memory: <memory>Mi
  EOF
  sed -i '<mistake>' <app>.yaml
  k apply -f <app>.yaml
settle: 3s
picture: [deployment/<app>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, needs only `<cpu>m` of CPU and `<memory>Mi` of memory. The node is almost idle, and yet the pod does not start. Find out why, and fix it.
  es: El Deployment `<app>`, de `<app>.yaml`, solo necesita `<cpu>m` de CPU y `<memory>Mi` de memoria. El nodo está casi ocioso, y aun así el pod no arranca. Averigua por qué y arréglalo.
goals:
  running:
    en: The pod runs, with exactly what it needs reserved.
    es: El pod en marcha, con justo lo que necesita reservado.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu>m, memory: <memory>Mi } } }] } } } } }
      stableFor: 1s
hints:
  - en: "The scheduler says in the pod's events what it lacks: `kubectl describe`."
    es: "El scheduler dice en los eventos del pod qué le falta: `kubectl describe`."
  - en: Look at the units below `requests`. Correct the file with `nano`, and apply it.
    es: Mira las unidades bajo `requests`. Corrige el archivo con `nano` y aplícalo.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -3
    sed -i 's/cpu: .*/cpu: <cpu>m/; s/memory: .*/memory: <memory>Mi/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - sed -i '/resources/,$d' <app>.yaml; kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: One request had the wrong unit. CPU without `m` counts whole CPUs, and `1Gi` is `1024Mi`. The scheduler goes by requests, not by real use.
  es: Un request tenía mal la unidad. Sin `m`, la CPU se cuenta en CPUs enteras, y `1Gi` son `1024Mi`. El scheduler se guía por los requests, no por el uso real.
