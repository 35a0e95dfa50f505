title: { en: Return to an earlier revision, es: Volver a una revisión anterior }
certs: [CKA/rollouts, CKAD/rolling-updates]
weight: 5
study: [rolling-update, first-rollout]
skills: [rollouts]
draw: { wanted: 1..3, first second third fourth: 100..999 }
namespace: <ns>
settle: 5s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml | k set env --local -f - BUILD=<first> -o yaml | k create -f -
  for build in <second> <third> <fourth>; do k rollout status deployment <app>; k set env deployment/<app> BUILD=$build; done
  k rollout status deployment <app>
text:
  en: Each revision of the Deployment `<app>` has another value in the variable `BUILD`.
  es: Cada revisión del Deployment `<app>` tiene otro valor en la variable `BUILD`.
goals:
  build:
    en: Write the value of `BUILD` in revision 3 to `/opt/answer`.
    es: Escribe en `/opt/answer` el valor de `BUILD` en la revisión 3.
    check: { answer: { is: <third> } }
  back:
    en: Roll back to revision <wanted>, without deleting the Deployment. All pods must be Ready.
    es: Vuelve a la revisión <wanted>, sin borrar el Deployment. Todos los pods deben quedar listos.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { replicas: 2 } } }
      and:
        - succeeds: |
            set -- <first> <second> <third>
            seen=$(kubectl -n <ns> exec deployment/<app> -- printenv BUILD)
            echo "$seen" | grep -qx $<wanted> ||
              found "In the pods, printenv BUILD gives %s, but revision <wanted> had $<wanted>." \
                "En los pods, printenv BUILD da %s, pero la revisión <wanted> tenía $<wanted>." "$seen"
solutions:
  - |
    kubectl -n <ns> rollout history deployment <app> --revision=3
    echo <third> > /opt/answer
    kubectl -n <ns> rollout undo deployment <app> --to-revision=<wanted>
alsoWrong: { "echo <third>": echo <first> <second> <third>, "undo deployment <app> --to-revision=<wanted>": restart deployment <app> }
shortCuts: { recreate: refuse }
