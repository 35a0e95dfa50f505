title: { en: Deployed but not running, es: Desplegada pero sin arrancar }
skills: [helm]
study: [first-chart]
minutes: 2
find: [<tagKey>]
draw: { tagKey: [tag, imageTag, nginxVersion], typo: [v1.28, "1.82", 1-28] }
setup: |
  mkdir -p <chart>/templates
  printf 'apiVersion: v2\nname: <chart>\nversion: 1.0.0\n' > <chart>/Chart.yaml
  printf '<tagKey>: "1.27"\n' > <chart>/values.yaml
  cat > <chart>/templates/app.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {{ .Release.Name }}
  spec:
    replicas: 1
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
          image: nginx:{{ .Values.<tagKey> }}
  EOF
breaks: helm install <app> ./<chart> --set <tagKey>=<typo>
settle: 5s
picture: [release/<app>, deployment/<app>]
text:
  en: The release `<app>`, from the chart in the folder `<chart>`, should run nginx 1.28. Helm calls it deployed, but its pod has never started. Find out why, and fix the release.
  es: La release `<app>`, del chart de la carpeta `<chart>`, debería ejecutar nginx 1.28. Helm la da por desplegada, pero su pod nunca arrancó. Averigua por qué y arregla la release.
goals:
  running:
    en: "`<app>` runs nginx 1.28, as its newest revision describes it."
    es: Que `<app>` ejecute nginx 1.28, y su última revisión diga lo mismo.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: { $has: "nginx:1.28" } }] } } } } }
      and:
        - release: { name: <app> }
        - succeeds: helm get manifest <app> | grep -qF nginx:1.28
      stableFor: 1s
hints:
  - en: Read the pod's events with `kubectl describe`. Which value in `<chart>/values.yaml` fills in that field?
    es: Lee los eventos del pod con `kubectl describe`. ¿Qué valor de `<chart>/values.yaml` rellena ese campo?
  - en: There is no good revision to return to. Use `helm upgrade`, with `--set` for that value.
    es: No hay una revisión buena a la que volver. Usa `helm upgrade`, con `--set` para ese valor.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -4
    cat <chart>/values.yaml
    helm upgrade <app> ./<chart> --set <tagKey>=1.28
decoys:
  - kubectl set image deployment/<app> page=nginx:1.28
note:
  en: The release had `<tagKey>=<typo>`, and no image has that tag. `deployed` only means that the objects were accepted. After a fix with kubectl, the release would keep the wrong value.
  es: La release tenía `<tagKey>=<typo>`, y ninguna imagen tiene ese tag. `deployed` solo significa que se aceptaron los objetos. Tras un arreglo con kubectl, la release conservaría el valor equivocado.
