title: { en: Install a Helm chart, es: Instalar un chart de Helm }
certs: [CKA/helm-kustomize, CKAD/helm]
weight: 5
study: [first-chart, another-operation]
skills: [helm]
draw: { version: [6.7.1, 6.9.2], count: 2..4 }
namespace: <ns>
goals:
  repository:
    en: Add the Helm repository `https://stefanprodan.github.io/podinfo` as `<repo>`.
    es: Añade el repositorio de Helm `https://stefanprodan.github.io/podinfo` como `<repo>`.
    check:
      succeeds: |
        helm show chart <repo>/podinfo ||
          found "Helm finds no chart <repo>/podinfo. helm repo list shows %s." \
            "Helm no encuentra el chart <repo>/podinfo. helm repo list muestra %s." \
            "$(helm repo list | tail -n +2)"
  release:
    en: Install version <version> of its chart `podinfo` as the release `<release>`.
    es: Instala la versión <version> de su chart `podinfo` como la release `<release>`.
    check:
      release: { name: <release>, namespace: <ns> }
      and:
        - succeeds: |
            seen=$(helm -n <ns> list | grep -w <release>)
            echo "$seen" | grep -q podinfo-<version> ||
              found "The release <release> has the chart %s, not podinfo-<version>." \
                "La release <release> tiene el chart %s, no podinfo-<version>." \
                "$(echo "$seen" | awk '{ print $(NF - 1) }')"
  values:
    en: Use the chart’s values to run <count> replicas.
    es: Usa los values del chart para tener <count> réplicas.
    check:
      like: { target: deployment/<ns>/<release>-podinfo, ready: true, has: { spec: { replicas: <count> } } }
      and:
        - succeeds: |
            seen=$(helm -n <ns> get values <release>)
            echo "$seen" | grep -q 'replicaCount.*<count>' ||
              found "The command helm get values shows %s, without replicaCount: <count>." "El comando helm get values muestra %s, sin replicaCount: <count>." "$seen"
    diagnosis: |
      values=$(helm -n <ns> get values <release>) || exit
      echo "$values" | grep -q '^replicaCount.*<count>' ||
        found "The values of the release set %s, but this chart needs replicaCount: <count>." \
          "Los values de la release definen %s, pero este chart necesita replicaCount: <count>." "$(echo "$values" | grep -vE '^(USER-SUPPLIED|null)')"
solutions:
  - |
    helm repo add <repo> https://stefanprodan.github.io/podinfo
    helm show values <repo>/podinfo
    helm -n <ns> install <release> <repo>/podinfo --version <version> --set replicaCount=<count>
alsoWrong:
  " --version <version>": ""
  " --set replicaCount=<count>": "; kubectl -n <ns> scale deployment --all --replicas=<count>"
