title: { en: Defaults for the forgetful, es: Valores por defecto para despistados }
skills: [quotas]
study: [must-specify]
minutes: 3
draw: { request: [32, 64, 96], limit: [128, 192, 256] }
namespace: <ns>
settle: 2s
setup: |
  k create quota <quota> --hard=requests.memory=1Gi,limits.memory=2Gi
picture: [resourcequota/<ns>/<quota>, pod/<ns>/<app>]
text:
  en: The quota of the namespace `<ns>` refuses every pod that says nothing about memory. Keep the quota, and give such pods defaults.
  es: La cuota del namespace `<ns>` rechaza todo pod que no diga nada sobre la memoria. Conserva la cuota, y dales a esos pods valores por defecto.
goals:
  defaults:
    en: The LimitRange `<range>` gives a request of `<request>Mi` and a limit of `<limit>Mi`.
    es: Un LimitRange `<range>` que ponga un request de `<request>Mi` y un límite de `<limit>Mi`.
    check:
      like:
        target: limitrange/<ns>/<range>
        has: { spec: { limits: [{ type: Container, defaultRequest: { memory: <request>Mi } }, { default: { memory: <limit>Mi } }] } }
      and: [{ like: { target: resourcequota/<ns>/<quota>, has: { spec: { hard: { requests.memory: 1Gi, limits.memory: 2Gi } } } } }]
      stableFor: 1s
  admitted:
    en: A new pod `<app>` of `nginx:1.27` runs with the values of `<range>`.
    es: Un pod nuevo, `<app>`, de `nginx:1.27`, en marcha con los valores de `<range>`.
    check:
      like:
        target: pod/<ns>/<app>
        ready: true
        has: { spec: { containers: [{ image: "nginx:1.27", resources: { requests: { memory: <request>Mi }, limits: { memory: <limit>Mi } } }] } }
      stableFor: 1s
hints:
  - en: A LimitRange needs a manifest. `kubectl explain limitrange.spec.limits` lists its fields.
    es: Un LimitRange necesita un manifiesto. `kubectl explain limitrange.spec.limits` lista sus campos.
  - en: "One item in `limits` is enough, with `type: Container`. `defaultRequest` is the request, and `default` the limit. Create the pod afterwards."
    es: "Basta un elemento en `limits`, con `type: Container`. `defaultRequest` es el request, y `default`, el límite. Crea el pod después."
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: LimitRange
    metadata: { name: <range> }
    spec:
      limits:
      - type: Container
        defaultRequest: { memory: <request>Mi }
        default: { memory: <limit>Mi }
    EOF
    kubectl -n <ns> run <app> --image=nginx:1.27
alsoWrong: { "defaultRequest:": "min:" }
note:
  en: The API server fills in the defaults when a pod is created, before it checks the quota. Pods that already exist do not change.
  es: El API server pone los valores por defecto al crear un pod, antes de comprobar la cuota. Los pods que ya existen no cambian.
