title: { en: No privileged pods here, es: Aquí no hay pods privilegiados }
skills: [pod-security]
study: [pod-security, who-runs-this]
hardening: 2
minutes: 2
find: [<bad>]
draw:
  breach:
    - '.spec.hostPID = true'
    - '.spec.containers[0].securityContext.privileged = true'
    - '.spec.volumes = [{name: "host", hostPath: {path: "/"}}]'
namespace: <ns>
settle: 6s
setup: |
  for name in <first> <second>; do k run $name --image=nginx:1.27; done
  k run <bad> --image=nginx:1.27 --dry-run=client -o json | jq '<breach>' | k create -f -
text:
  en: The Pod Security Standard `baseline` forbids what gives a pod access to its node. A namespace chooses a standard with a label `pod-security.kubernetes.io/MODE`; the modes are `warn`, `audit` and `enforce`. Work in the namespace `<ns>`.
  es: El Pod Security Standard `baseline` prohíbe lo que da a un pod acceso a su nodo. Un namespace elige un estándar con una etiqueta `pod-security.kubernetes.io/MODO`; los modos son `warn`, `audit` y `enforce`. Trabaja en el namespace `<ns>`.
goals:
  enforced:
    en: The namespace refuses new pods that break `baseline`.
    es: Que el namespace rechace los pods nuevos que no cumplan `baseline`.
    check: { like: { target: namespace/<ns>, has: { metadata: { labels: { pod-security.kubernetes.io/enforce: { $any: [baseline, restricted] } } } } }, stableFor: 1s }
  removed:
    en: The one pod that breaks `baseline` is gone, and the others still run.
    es: Borrar el único pod que no cumple `baseline`, y que los demás sigan en marcha.
    check:
      succeeds: '! kubectl -n <ns> get pod <bad>'
      and: [{ like: { target: pod/<ns>/<first>, ready: true } }, { like: { target: pod/<ns>/<second>, ready: true } }]
      stableFor: 1s
hints:
  - en: Only `enforce` refuses pods. The value of the label is the name of the standard.
    es: Solo `enforce` rechaza pods. El valor de la etiqueta es el nombre del estándar.
  - en: When you `label` the namespace, the warning names the pod that breaks the standard. Or look for `privileged`, `hostPID` and `hostPath` in the pods' YAML.
    es: Al hacer `label` del namespace, el aviso nombra el pod que no cumple. O busca `privileged`, `hostPID` y `hostPath` en el YAML de los pods.
solutions:
  - |
    kubectl label namespace <ns> pod-security.kubernetes.io/enforce=baseline
    kubectl -n <ns> delete pod <bad>
alsoWrong: { /enforce: /warn }
note:
  en: Pod Security checks a pod when it is created, and never stops one that runs. With `--dry-run=server`, the label gives you the warnings and changes nothing.
  es: Pod Security revisa un pod cuando se crea, y nunca detiene uno que ya corre. Con `--dry-run=server`, la etiqueta te da los avisos sin cambiar nada.
