title: { en: Find pods by label and state, es: Buscar pods por etiqueta y estado }
certs: [CKAD/cli-monitoring]
weight: 4
study: [first-labels, first-look]
skills: [labels]
namespace: <ns>
settle: 25s
setup: |
  k run <first> --image=nginx:1.27 --labels=team=<team>,env=prod
  k run <second> --image=nginx:1.27 --labels=team=<team>,env=test
  k run <third> --image=nginx:1.27 --labels=team=<otherTeam>,env=prod
  k run <fourth> --image=nginx:1.27 --labels=team=<team>
  k run <fifth> --image=busybox:1.37 --labels=team=<otherTeam>,env=test -- sh -c 'sleep 2; exit 1'
goals:
  selected:
    en: Write the names of the pods that have `team=<team>` but not `env=test` to `/opt/pods`.
    es: Escribe en `/opt/pods` los nombres de los pods que tienen `team=<team>` pero no `env=test`.
    check: { answer: { path: /opt/pods, names: [<first>, <fourth>] } }
  restarted:
    en: Write the name of the pod with the most restarts to `/opt/answer`.
    es: Escribe en `/opt/answer` el nombre del pod con más reinicios.
    check: { answer: { names: [<fifth>] } }
  annotated:
    en: Give the pods with `env=prod`, and no others, the annotation `owner=<owner>`.
    es: Ponles a los pods con `env=prod`, y a ningún otro, la anotación `owner=<owner>`.
    check:
      succeeds: |
        seen=$(kubectl -n <ns> get pods -o json | jq -r '.items[].metadata | select(.annotations.owner == "<owner>").name' | sort)
        [ -n "$seen" ] ||
          found "No pod has the annotation owner=<owner>. It belongs on <first> and <third>." \
            "Ningún pod tiene la anotación owner=<owner>. Deben tenerla <first> y <third>."
        [ "$seen" = "$(printf '%s\n' <first> <third> | sort)" ] ||
          found "The annotation is on %s, but belongs on <first> and <third> only." \
            "La anotación está en %s, pero solo deben tenerla <first> y <third>." "$seen"
    diagnosis: |
      [ -n "$(kubectl -n <ns> get pods -l owner=<owner> -o name)" ] && [ -z "$(kubectl -n <ns> get pods -o jsonpath='{..annotations.owner}')" ] &&
        found "The pods have owner=<owner> as a label, not as an annotation." \
          "Los pods tienen owner=<owner> como etiqueta, no como anotación."
solutions:
  - |
    kubectl -n <ns> get pods -l 'team=<team>,env notin (test)' -o name > /opt/pods
    kubectl -n <ns> get pods --sort-by='.status.containerStatuses[0].restartCount' -o name | tail -n 1 > /opt/answer
    kubectl -n <ns> annotate pods -l env=prod owner=<owner>
alsoWrong: { " | tail -n 1": "", "-l env=prod": --all }
