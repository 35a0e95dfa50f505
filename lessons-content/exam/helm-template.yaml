title: { en: Render a chart without its CRDs, es: Renderizar un chart sin sus CRDs }
certs: [CKA/helm-kustomize, CKAD/helm]
weight: 5
study: [first-chart, kind-not-found]
skills: [helm]
draw: { version: [v1.19.2, v1.20.3], count: 2..4 }
namespace: <ns>
settle: 1s
setup: |
  printf 'replicaCount: <count>\ncrds:\n  enabled: true\n' > /opt/values.yaml
text:
  en: Another team installs the manifests that you prepare. Install nothing.
  es: Otro equipo instala los manifiestos que tú preparas. No instales nada.
goals:
  repository:
    en: Add the Helm repository `https://charts.jetstack.io` as `<repo>`.
    es: Añade el repositorio de Helm `https://charts.jetstack.io` como `<repo>`.
    check:
      succeeds: |
        helm show chart <repo>/cert-manager ||
          found "Helm finds no chart <repo>/cert-manager. helm repo list shows %s." \
            "Helm no encuentra el chart <repo>/cert-manager. helm repo list muestra %s." \
            "$(helm repo list | tail -n +2)"
  rendered:
    en: Render its chart `cert-manager` <version> to `/opt/<file>.yaml`, as the release `<release>` in this namespace, with `/opt/values.yaml`.
    es: Renderiza su chart `cert-manager` <version> en `/opt/<file>.yaml`, como la release `<release>` de este namespace, con `/opt/values.yaml`.
    check:
      manifest:
        path: /opt/<file>.yaml
        target: deployment/<ns>/<release>-cert-manager
        has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: { $has: "cert-manager-controller:<version>" } }] } } } }
      and:
        - objects: { kind: deployments, namespace: "", where: { metadata: { name: { $has: cert-manager } } }, count: 0 }
  definitions:
    en: Leave the chart’s CustomResourceDefinitions out of that file.
    es: Deja fuera de ese archivo las CustomResourceDefinitions del chart.
    check:
      succeeds: |
        [ -e /opt/<file>.yaml ] || missing /opt/<file>.yaml
        grep -q '^kind: Deployment' /opt/<file>.yaml ||
          found "The file /opt/<file>.yaml is not the rendered chart: it has no Deployment." \
            "El archivo /opt/<file>.yaml no es el chart renderizado: no tiene ningún Deployment."
        ! grep -q '^kind: CustomResourceDefinition' /opt/<file>.yaml ||
          found "The file /opt/<file>.yaml still has CustomResourceDefinitions." "El archivo /opt/<file>.yaml todavía tiene CustomResourceDefinitions."
solutions:
  - |
    helm repo add <repo> https://charts.jetstack.io
    helm show values <repo>/cert-manager | grep -i -A 1 crds
    helm -n <ns> template <release> <repo>/cert-manager --version <version> -f /opt/values.yaml --set crds.enabled=false > /opt/<file>.yaml
alsoWrong: { "--set crds.enabled=false": --skip-crds, "-n <ns> ": "", "> /opt/<file>.yaml": "> /opt/<file>.yaml; kubectl apply -f /opt/<file>.yaml" }
note:
  en: "`--skip-crds` and `--include-crds` concern only a chart’s directory `crds/`. This chart has its CRDs among the templates, so a value decides."
  es: "`--skip-crds` e `--include-crds` solo afectan al directorio `crds/` de un chart. Este chart tiene sus CRDs entre las plantillas, así que lo decide un value."
