title: { en: More pods with the same page, es: Más pods con la misma página }
skills: [helm]
study: [first-chart]
minutes: 2
find: [<countKey>, <textKey>, <page>]
draw: { count: 2..4, countKey: [copies, podCount, instances], textKey: [greeting, message, banner] }
setup: |
  mkdir -p <chart>/templates
  printf 'apiVersion: v2\nname: <chart>\nversion: 1.0.0\n' > <chart>/Chart.yaml
  printf '<countKey>: 1\n<textKey>: empty\n' > <chart>/values.yaml
  cat > <chart>/templates/app.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {{ .Release.Name }}
  spec:
    replicas: {{ .Values.<countKey> }}
    selector:
      matchLabels:
        app: {{ .Release.Name }}
    template:
      metadata:
        labels:
          app: {{ .Release.Name }}
      spec:
        containers:
        - name: page
          image: hashicorp/http-echo:1.0
          args: ["-text={{ .Values.<textKey> }}"]
  EOF
  helm install <app> ./<chart> --set <textKey>=<page>
settle: 5s
picture: [release/<app>, deployment/<app>]
text:
  en: A colleague installed the release `<app>` from the chart in the folder `<chart>`, with a text of their own. Now it needs <count> replicas, and must keep that text.
  es: Un colega instaló la release `<app>` con el chart de la carpeta `<chart>`, y con un texto propio. Ahora necesita <count> réplicas, y debe conservar ese texto.
goals:
  scaled:
    en: A new revision of `<app>` has <count> Ready pods, with the same text.
    es: Una revisión nueva de `<app>` con <count> pods listos y el mismo texto.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ args: [-text=<page>] }] } } } } }
      and:
        - objects: { kind: secrets, selector: "owner=helm,name=<app>,status=deployed,version!=1", count: 1 }
        - succeeds: "helm get manifest <app> | grep -q 'replicas: <count>' && helm get manifest <app> | grep -q <page>"
      stableFor: 1s
hints:
  - en: "`<chart>/values.yaml` has the names of the values. `kubectl describe` shows the text among the Deployment's arguments."
    es: "`<chart>/values.yaml` tiene los nombres de los valores. `kubectl describe` muestra el texto entre los argumentos del Deployment."
  - en: Give `helm upgrade` one `--set` for each value. If the text is lost already, `helm rollback` brings it back.
    es: Pásale a `helm upgrade` un `--set` por cada valor. Si ya se perdió el texto, `helm rollback` lo recupera.
solutions:
  - |
    cat <chart>/values.yaml
    kubectl describe deployment <app> | grep text=
    helm upgrade <app> ./<chart> --set <countKey>=<count> --set <textKey>=<page>
alsoWrong: { " --set <textKey>=<page>": "" }
note:
  en: With `--set`, an upgrade starts again from the chart's defaults. `helm get values` shows what a release was given, and `--reuse-values` keeps it.
  es: Con `--set`, un upgrade parte otra vez de los valores por defecto del chart. `helm get values` muestra los que recibió una release, y `--reuse-values` los conserva.
