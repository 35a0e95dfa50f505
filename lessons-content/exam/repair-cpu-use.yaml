title: { en: Find and limit the busiest pod, es: Encontrar y limitar el pod que más CPU consume }
certs: [CKA/resource-usage, CKAD/cli-monitoring]
weight: 5
study: [top-says-nothing, pods-sent-away]
skills: [autoscaling]
draw: { cpu: [100, 200, 250] }
cluster: "{ workers: 1, addons: { metricsServer: true } }"
namespace: <ns>
settle: 45s
breaks: |
  for app in $(printf '%s\n' <busy> <first> <second> <third> | sort); do
    k create configmap $app --from-literal=run.sh="$([ $app = <busy> ] && echo 'while true; do :; done' || echo 'sleep infinity')"
    k create deployment $app --image=busybox:1.37 --dry-run=client -o json -- sh /app/run.sh |
      jq ".spec.template.spec |= (.volumes = [{name: \"app\", configMap: {name: \"$app\"}}] | .containers[0].volumeMounts = [{name: \"app\", mountPath: \"/app\"}])" | k create -f -
  done
text:
  en: One application uses a whole CPU core.
  es: Una aplicación ocupa un núcleo de CPU entero.
goals:
  found:
    en: Write the name of its Deployment to `/opt/answer`.
    es: Escribe el nombre de su Deployment en `/opt/answer`.
    check: { answer: { names: [<busy>] } }
  limited:
    en: Limit that Deployment’s container, and no other, to `<cpu>m` of CPU. Its pod must be Ready.
    es: Limita el contenedor de ese Deployment, y ningún otro, a `<cpu>m` de CPU. Su pod debe quedar listo.
    check:
      like: { target: deployment/<ns>/<busy>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { limits: { cpu: <cpu>m } } }] } } } } }
      and:
        - succeeds: |
            for other in <first> <second> <third>; do
              limits=$(kubectl -n <ns> get deployment $other -o jsonpath='{.spec.template.spec.containers[*].resources.limits}') ||
                found "The Deployment $other is gone." "El Deployment $other ya no existe."
              [ -z "$limits" ] || found "The Deployment $other has a limit too." "El Deployment $other también tiene un límite."
            done
solutions:
  - |
    kubectl -n <ns> top pods --sort-by=cpu
    echo <busy> > /opt/answer
    kubectl -n <ns> set resources deployment <busy> --limits=cpu=<cpu>m
alsoRight: { <cpu>m: "0.<cpu>" }
alsoWrong: { echo <busy>: kubectl -n <ns> get deployments -o name, deployment <busy>: deployment <busy> <third> }
