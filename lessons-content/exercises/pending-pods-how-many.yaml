title: { en: How many fit on an idle node?, es: ¿Cuántos caben en un nodo ocioso? }
skills: [pending-pods]
study: [scheduler, fits-nowhere]
draw: { request: [800m, 1100m, 1500m, 2500m] }
settle: 1s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k set resources deployment <app> --requests=cpu=<request> --limits=cpu=3
picture: [deployment/<app>, nodes]
text:
  en: The only worker has 4 CPUs, and its system pods request less than `500m`. You start 4 pods that each have a CPU request of `<request>` and a limit of `3`. They use almost no CPU. How many of them run?
  es: El único worker tiene 4 CPU, y sus pods de sistema piden menos de `500m`. Arrancas 4 pods, cada uno con un request de CPU de `<request>` y un límite de `3`. Casi no usan CPU. ¿Cuántos corren?
options:
  one: { en: 1 pod, es: 1 pod, shows: "1/4" }
  two: { en: 2 pods, es: 2 pods, shows: "2/4" }
  three: { en: 3 pods, es: 3 pods, shows: "3/4" }
  four: { en: 4 pods, es: 4 pods, shows: "4/4" }
run:
  - kubectl scale deployment <app> --replicas=4
  - sleep 10; kubectl get deployment <app>
hints:
  - en: "The scheduler adds up only one of the three: the request, the limit or the use. `1000m` is one CPU."
    es: "El scheduler solo suma una de las tres cosas: el request, el límite o el uso. `1000m` es una CPU."
note:
  en: The scheduler places a pod only where the sum of all requests still fits. It ignores limits and real use, so pods can stay Pending beside an idle node.
  es: El scheduler solo coloca un pod donde todavía cabe la suma de todos los requests. No mira los límites ni el uso real, así que puede haber pods Pending junto a un nodo ocioso.
