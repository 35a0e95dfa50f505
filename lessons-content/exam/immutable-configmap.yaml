title: { en: Immutable ConfigMaps, es: ConfigMaps inmutables }
certs: [CKA/configuration, CKAD/configmaps]
weight: 5
study: [first-configmap, config-error]
skills: [configmaps]
draw: { workers: 2..32 }
namespace: <ns>
setup: |
  k create configmap <config> --from-literal=MODE=<old> --from-literal=WORKERS=<workers>
  k patch configmap <config> -p '{"immutable":true}'
  k create configmap <other> --from-literal=REGION=<region>
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o json |
    jq '.spec.template.spec.containers[0].envFrom = [{configMapRef: {name: "<config>"}}]' | k create -f -
goals:
  locked:
    en: Make the ConfigMap `<other>` immutable, with the data that it has.
    es: Haz inmutable el ConfigMap `<other>`, con los datos que tiene.
    check:
      like: { target: configmap/<ns>/<other>, has: { immutable: true, data: { REGION: <region> } } }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> get configmap <other> -o json | jq -r '.data | keys[]')
            [ "$seen" = REGION ] ||
              found "The ConfigMap <other> has the keys %s, not only REGION." "El ConfigMap <other> tiene las claves %s, no solo REGION." "$seen"
  changed:
    en: The ConfigMap `<config>` is immutable already. Set its key `MODE` to `<new>`. It keeps its name and its other key, and ends up immutable.
    es: El ConfigMap `<config>` ya es inmutable. Dale a su clave `MODE` el valor `<new>`. Debe conservar su nombre y su otra clave, y quedar inmutable.
    check: { like: { target: configmap/<ns>/<config>, has: { immutable: true, data: { MODE: <new>, WORKERS: "<workers>" } } } }
  used:
    en: The pod of the Deployment `<app>` gets the new value from that ConfigMap.
    es: El pod del Deployment `<app>` debe recibir el valor nuevo de ese ConfigMap.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ $has: <config>, env: { $not: [{ value: <new> }] } }] } } } } }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> exec deployment/<app> -- printenv MODE)
            echo "$seen" | grep -qx <new> ||
              found "In the running pod, printenv MODE gives %s, not <new>." \
                "En el pod en marcha, printenv MODE da %s, no <new>." "$seen"
            [ "$(kubectl -n <ns> exec deployment/<app> -- printenv MODE | wc -l)" = 1 ] ||
              found "In the running pod, MODE has a line break besides <new>." "En el pod en marcha, MODE tiene un salto de línea además de <new>."
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      read_spec 'any(.containers[].env[]?; .name == "MODE" and .value)' &&
        found "The Deployment sets MODE to a fixed value, and does not take it from the ConfigMap <config>." \
          "El Deployment da a MODE un valor fijo, y no lo toma del ConfigMap <config>."
      read_spec '.containers | tostring | contains("<config>")' && seen=$(kubectl -n <ns> exec deployment/<app> -- printenv MODE) || exit
      [ "$seen" != <new> ] && [ "$(kubectl -n <ns> get configmap <config> -o jsonpath='{.data.MODE}')" = <new> ] &&
        found "The ConfigMap has the new value, but the running pod still has %s. A pod reads its variables only when it starts." \
          "El ConfigMap tiene el valor nuevo, pero el pod en marcha todavía tiene %s. Un pod solo lee sus variables al arrancar." "$seen"
solutions:
  - |
    kubectl -n <ns> patch configmap <other> -p '{"immutable":true}'
    kubectl -n <ns> get configmap <config> -o yaml | sed 's/MODE: .*/MODE: <new>/' > config.yaml
    kubectl replace --force -f config.yaml
    kubectl -n <ns> rollout restart deployment <app>
alsoWrong: { " --force": "", rollout restart: get, '"immutable":true': '"immutable":true,"data":{"MORE":"1"}' }
note:
  en: Nobody can change the data of an immutable ConfigMap, or make it mutable again. Delete it and create it anew, and then replace its pods.
  es: Nadie puede cambiar los datos de un ConfigMap inmutable, ni volverlo mutable. Bórralo y créalo de nuevo, y luego reemplaza sus pods.
