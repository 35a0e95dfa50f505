title: { en: An autoscaler without a number, es: Un autoescalado sin cifra }
skills: [autoscaling]
study: [first-autoscaler, hpa-unknown]
minutes: 3
find: [<bare>]
draw: { bare given: [web, helper] }
cluster: "{ workers: 1, addons: { metricsServer: true } }"
settle: 50s
breaks: |
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o json | jq '.spec.template.spec |= (.terminationGracePeriodSeconds = 1 | .containers = [
    { name: "web", image: "nginx:1.27" },
    { name: "helper", image: "busybox:1.37", args: ["sleep", "infinity"] }])' |
    k set resources --local -f - -c <given> --requests=cpu=100m,memory=64Mi -o json |
    k set resources --local -f - -c <bare> --requests=memory=64Mi -o json | k create -f -
  k autoscale deployment <app> --min=1 --max=4 --cpu=70%
picture: [hpa/<app>, deployment/<app>]
text:
  en: The HPA `<app>` shows no current value under `TARGETS`, so it will never scale. The HPA itself is correct, and the pod needs both of its containers.
  es: El HPA `<app>` no muestra ningún valor actual en `TARGETS`, así que nunca escalará. El HPA en sí es correcto, y el pod necesita sus dos contenedores.
goals:
  active:
    en: The HPA knows the CPU utilization of the pods.
    es: Que el HPA conozca la utilización de CPU de los pods.
    check:
      object: { target: horizontalpodautoscaler/<app>, path: "status.conditions[type=ScalingActive].status", equals: "True" }
      and:
        - like: { target: hpa/<app>, has: { spec: { metrics: [{ resource: { name: cpu, target: { type: Utilization } } }] } } }
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { containers: [{ name: web }, { name: helper }] } } } } }
      stableFor: 1s
hints:
  - en: The conditions in `kubectl describe hpa` say what it lacks, and where.
    es: Las condiciones de `kubectl describe hpa` dicen qué le falta, y dónde.
  - en: "`kubectl set resources` with `-c` changes one container. The new pod's first measurement takes up to a minute."
    es: "`kubectl set resources` con `-c` cambia un solo contenedor. La primera medición del pod nuevo tarda hasta un minuto."
solutions:
  - |
    kubectl describe hpa <app>
    kubectl set resources deployment <app> -c <bare> --requests=cpu=100m
# The HPA divides by the sum of the requests, so any request above zero lets it work.
shortCuts: { absurdValue: right }
note:
  en: The container `<bare>` had no CPU request. The HPA divides a pod's use by the sum of its requests, so every container needs one.
  es: El contenedor `<bare>` no tenía request de CPU. El HPA divide el uso de un pod por la suma de sus requests, así que todos los contenedores necesitan uno.
