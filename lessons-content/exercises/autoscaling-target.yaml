title: { en: From millicores to a target, es: De milinúcleos a un objetivo }
skills: [autoscaling]
study: [first-autoscaler, hpa-unknown]
minutes: 2
find: [<request>]
draw: { least: 2..3, most: 5..9, request: [250, 500], use: [100, 150, 200] }
cluster: "{ workers: 1, addons: { metricsServer: true } }"
settle: 5s
setup: |
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
    k set resources --local -f - --requests=cpu=<request>m --limits=cpu=1 -o yaml | k create -f -
picture: [hpa/<app>, deployment/<app>]
text:
  en: The pods of the Deployment `<app>` get slow when they use more than `<use>m` of CPU each. Give it an HPA of the same name, and keep its resources as they are. `kubectl autoscale` creates one, with `--min`, `--max` and `--cpu`.
  es: Los pods del Deployment `<app>` se vuelven lentos cuando usan más de `<use>m` de CPU cada uno. Ponle un HPA con el mismo nombre, y deja sus recursos como están. `kubectl autoscale` crea uno, con `--min`, `--max` y `--cpu`.
goals:
  range:
    en: The HPA keeps between <least> and <most> replicas.
    es: Un HPA que mantenga entre <least> y <most> réplicas.
    check:
      like: { target: hpa/<app>, has: { spec: { scaleTargetRef: { kind: Deployment, name: <app> }, minReplicas: <least>, maxReplicas: <most> } } }
      stableFor: 1s
  target:
    en: The HPA aims at an average use of `<use>m` per pod.
    es: Que el HPA busque un uso medio de `<use>m` por pod.
    check:
      like: { target: hpa/<app>, has: { spec: { metrics: [{ resource: { name: cpu } }] } } }
      and:
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <request>m }, limits: { cpu: 1 } } }] } } } } }
        - succeeds: >-
            kubectl get hpa <app> -o json |
            jq -e '.spec.metrics[].resource | select(.name == "cpu") | .target | .averageValue == "<use>m" or .averageUtilization == 100 * <use> / <request>'
      stableFor: 1s
hints:
  - en: A target in per cent refers to the container's CPU request, not to its limit. `kubectl describe deployment` shows both.
    es: Un objetivo en porcentaje se refiere al request de CPU del contenedor, no a su límite. `kubectl describe deployment` muestra los dos.
  - en: "Divide `<use>m` by the request, and give the result to `--cpu` as a percentage."
    es: "Divide `<use>m` entre el request, y pasa el resultado a `--cpu` como porcentaje."
solutions:
  - kubectl autoscale deployment <app> --min=<least> --max=<most> --cpu=$((100 * <use> / <request>))%
alsoRight: { "$((100 * <use> / <request>))%": <use>m }
alsoWrong: { "/ <request>": "/ 1000" }
note:
  en: Utilization is the use divided by the request, here `<request>m`. So a new request also moves the point at which the HPA scales. A target such as `--cpu=<use>m` does not depend on it.
  es: La utilización es el uso dividido por el request, aquí `<request>m`. Por eso, otro request mueve también el punto en que escala el HPA. Un objetivo como `--cpu=<use>m` no depende de él.
