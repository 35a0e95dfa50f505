title: { en: Upgrade and remove Helm releases, es: Actualizar y eliminar releases de Helm }
certs: [CKA/helm-kustomize, CKAD/helm]
weight: 6
study: [first-chart, another-operation]
skills: [helm]
draw: { version: [6.9.2, 6.14.1] }
namespace: <ns>
setup: |
  helm repo add podinfo https://stefanprodan.github.io/podinfo
  helm -n <ns> install <release> podinfo/podinfo --version 6.7.1 --set ui.message=<message>
  helm -n <far> install <old> podinfo/podinfo --create-namespace
goals:
  upgraded:
    en: Upgrade the release `<release>` to version <version> of the chart `podinfo/podinfo`. It must keep its own values.
    es: Actualiza la release `<release>` a la versión <version> del chart `podinfo/podinfo`. Debe conservar sus propios values.
    check:
      succeeds: |
        seen=$(helm -n <ns> list | grep -w <release>) ||
          found "There is no release <release> in <ns>." "No existe la release <release> en <ns>."
        echo "$seen" | grep -q podinfo-<version> ||
          found "The release <release> has the chart %s, not podinfo-<version>." \
            "La release <release> tiene el chart %s, no podinfo-<version>." \
            "$(echo "$seen" | awk '{ print $(NF - 1) }')"
        seen=$(helm -n <ns> get values <release>)
        echo "$seen" | grep -q <message> ||
          found "The release lost its value ui.message=<message>: helm get values shows %s." \
            "La release perdió su valor ui.message=<message>: helm get values muestra %s." "$seen"
      and: [{ release: { name: <release>, namespace: <ns> } }]
  found:
    en: The release `<old>` is in another namespace. Write the name of that namespace to `/opt/answer`.
    es: La release `<old>` está en otro namespace. Escribe el nombre de ese namespace en `/opt/answer`.
    check: { answer: { names: [<far>] } }
  removed:
    en: Uninstall `<old>`.
    es: Desinstala `<old>`.
    check:
      object: { target: deployment/<far>/<old>-podinfo, path: metadata.name, equals: <none> }
      and:
        - succeeds: |
            ! helm -n <far> list --deployed -q | grep -q <old> ||
              found "Helm still lists the release <old> in <far> as deployed." "Helm todavía muestra la release <old> de <far> como deployed."
solutions:
  - |
    helm -n <ns> upgrade <release> podinfo/podinfo --version <version> --reuse-values
    helm list -A
    echo <far> > /opt/answer
    helm -n <far> uninstall <old>
alsoRight: { --reuse-values: --set ui.message=<message> }
alsoWrong: { --reuse-values: --reset-values, "helm -n <far> uninstall <old>": kubectl -n <far> delete deployment --all }
