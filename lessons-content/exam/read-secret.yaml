title: { en: Read and change a Secret, es: Leer y cambiar un Secret }
certs: [CKAD/secrets, CKA/configuration]
weight: 4
study: [first-secret, three-readers]
skills: [secrets]
draw: { old new spare: 1000..9999 }
namespace: <ns>
setup: |
  k create secret generic <spareName> --from-literal=TOKEN=<word>-<spare>
  k create secret generic <secret> --from-literal=TOKEN=<word>-<old>
  k create deployment <app> --image=nginx:1.27
  k set env deployment/<app> --from=secret/<secret>
text:
  en: The Deployment `<app>` takes the variable `TOKEN` from a Secret.
  es: El Deployment `<app>` toma la variable `TOKEN` de un Secret.
goals:
  old:
    en: Write the token’s present value, decoded, to `/opt/answer`.
    es: Escribe el valor actual del token, decodificado, en `/opt/answer`.
    check: { answer: { is: <word>-<old> } }
  changed:
    en: Change the token in that Secret to `<next>-<new>`.
    es: Cambia el token de ese Secret a `<next>-<new>`.
    check:
      like: { target: secret/<ns>/<secret>, has: { stringData: { TOKEN: <next>-<new> } } }
  used:
    en: The running pod must have the new token, still from the Secret.
    es: El pod en marcha debe tener el token nuevo y seguir tomándolo del Secret.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: <secret>, $not: { $has: <next>-<new> } } } } } } }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> exec deployment/<app> -- printenv TOKEN)
            echo "$seen" | grep -qx <next>-<new> ||
              found "In the running pod, printenv TOKEN gives %s, not <next>-<new>." \
                "En el pod en marcha, printenv TOKEN da %s, no <next>-<new>." "$seen"
            [ "$(kubectl -n <ns> exec deployment/<app> -- printenv TOKEN | wc -l)" = 1 ] ||
              found "In the running pod, TOKEN has a line break besides <next>-<new>." "En el pod en marcha, TOKEN tiene un salto de línea además de <next>-<new>."
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      read_spec 'any(.containers[].env[]?; .name == "TOKEN" and .value)' &&
        found "The Deployment sets TOKEN to a fixed value, and does not take it from the Secret <secret>." \
          "El Deployment da a TOKEN un valor fijo, y no lo toma del Secret <secret>."
      read_spec '.containers | tostring | contains("<secret>")' && seen=$(kubectl -n <ns> exec deployment/<app> -- printenv TOKEN) || exit
      [ "$seen" != <next>-<new> ] && [ "$(kubectl -n <ns> get secret <secret> -o jsonpath='{.data.TOKEN}' | base64 -d)" = <next>-<new> ] &&
        found "The Secret has the new value, but the running pod still has %s. A pod reads its variables only when it starts." \
          "El Secret tiene el valor nuevo, pero el pod en marcha todavía tiene %s. Un pod solo lee sus variables al arrancar." "$seen"
solutions:
  - |
    kubectl -n <ns> set env deployment/<app> --list
    kubectl -n <ns> get secret <secret> -o jsonpath='{.data.TOKEN}' | base64 -d > /opt/answer
    kubectl -n <ns> patch secret <secret> -p '{"stringData":{"TOKEN":"<next>-<new>"}}'
    kubectl -n <ns> rollout restart deployment <app>
alsoRight: { rollout restart deployment <app>: delete pods --all }
alsoWrong: { rollout restart: get, " | base64 -d": "" }
note:
  en: A container reads its variables only when it starts.
  es: Un contenedor solo lee sus variables al arrancar.
