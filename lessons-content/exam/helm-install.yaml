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
    check: { succeeds: helm show chart <repo>/podinfo }
  release:
    en: Install version <version> of its chart `podinfo` as the release `<release>`.
    es: Instala la versión <version> de su chart `podinfo` como el release `<release>`.
    check:
      release: { name: <release>, namespace: <ns> }
      and: [{ succeeds: "helm -n <ns> list | grep -w <release> | grep -q podinfo-<version>" }]
  values:
    en: Use the chart’s values to run <count> replicas.
    es: Usa los values del chart para tener <count> réplicas.
    check:
      like: { target: deployment/<ns>/<release>-podinfo, ready: true, has: { spec: { replicas: <count> } } }
      and: [{ succeeds: "helm -n <ns> get values <release> | grep -q 'replicaCount.*<count>'" }]
solutions:
  - |
    helm repo add <repo> https://stefanprodan.github.io/podinfo
    helm show values <repo>/podinfo
    helm -n <ns> install <release> <repo>/podinfo --version <version> --set replicaCount=<count>
alsoWrong:
  " --version <version>": ""
  " --set replicaCount=<count>": "; kubectl -n <ns> scale deployment --all --replicas=<count>"
